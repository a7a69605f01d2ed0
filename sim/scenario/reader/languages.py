"""The languages in which a scenario's texts may be written."""

_CODES = """
en ru aa ab ae af ak am an ar as av ay az ba be bg bi bm bn bo br bs ca ce ch co cr cs cu cv cy da de dv dz ee el eo es et eu
fa ff fi fj fo fr fy ga gd gl gn gu gv ha he hi ho hr ht hu hy hz ia id ie ig ii ik io is it iu ja jv ka kg ki kj kk kl km kn
ko kr ks ku kv kw ky la lb lg li ln lo lt lu lv mg mh mi mk ml mn mr ms mt my na nb nd ne ng nl nn no nr nv ny oc oj om or os
pa pi pl ps pt qu rm rn ro rw sa sc sd se sg si sk sl sm sn so sq sr ss st su sv sw ta te tg th ti tk tl tn to tr ts tt tw ty
ug uk ur uz ve vi vo wa wo xh yi yo za zh zu
"""
LANGUAGE_CODES = tuple(_CODES.split())
"""The two-letter codes of ISO 639-1."""
_KNOWN = frozenset(LANGUAGE_CODES)


def is_by_language(node: object) -> bool:
    """Return whether a value is a text written by language, such as `{en: The Pact, de: Der Pakt}`."""
    return isinstance(node, dict) and bool(node) and _KNOWN.issuperset(node) and all(type(text) is str for text in node.values())
