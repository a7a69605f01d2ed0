"""The key `voting`, which gives the organisation in focus one rule for its votes in a crisis.

It overrules what the file that has it inherits. The amendments of that file stand, and so does whatever a later file writes.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from sim.rules.vocab import kinds
from sim.scenario.errors import Diagnostic, did_you_mean, quote
from sim.scenario.merging.authorship import OPTION, file_of, files_in
from sim.scenario.reader.document import Document, KeyPath, as_mapping, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

CRISIS_MATTERS = ("use_of_force", "aid", "statement")
"""The matters on which a council decides in a crisis."""
AMENDMENT = "voting-rule"
"""The id of the event that brings in the rule of `voting` on the day of `start`."""
RULES = {
    "consensus": "consensus", "ballot": "majority", "majority": "majority", "simple majority": "majority",
    "unanimity": "unanimity", "unanimous": "unanimity", "two thirds": "2/3", "three quarters": "3/4", "three fourths": "3/4",
}  # fmt: skip
"""The charter's rule for each value of `voting` that is no fraction."""
DOUBLE = re.compile(f"(?:ballot|(?:simple )?majority) and (.+) of (?:the )?({'|'.join(kinds.SECOND_MAJORITIES)})")
SHARES = {"half": "1/2", "two thirds": "2/3", "three quarters": "3/4"}
TWO_MEANINGS = {
    "double majority": "write `ballot and 2/3 of population`, or of `gdp`, `army` or `weight`",
    "veto": "write `consensus` if a no blocks, or `unanimity` if an abstention blocks too",
    "qualified majority": "write `2/3` or `3/4`",
    "supermajority": "write `2/3` or `3/4`",
}


def rule_for(voting: str) -> str | None:
    """Return the charter's rule for a value of `voting`, or None."""
    words = _plain(voting)
    if double := DOUBLE.fullmatch(words):
        share = SHARES.get(double[1], double[1].replace(" ", "").replace("%", "/100"))
        over, _, under = share.partition("/")
        return (
            f"majority and {share} of {double[2]}"
            if over.isdigit() and under.isdigit() and 0 < int(over) <= int(under) <= 100
            else None
        )
    words = words.removesuffix(" majority") if re.match(r"two|three|[0-9]", words) else words
    fraction = re.fullmatch(r"([0-9]{1,2}) ?/ ?([0-9]{1,2})", words)
    if fraction is None:
        return RULES.get(words)
    over, under = map(int, fraction.groups())
    return f"{over}/{under}" if under / 2 < over <= under else None


def _plain(voting: str) -> str:
    return re.sub(r"[\s_\u2010-\u2015-]+", " ", voting.strip().lower())


def apply_voting(written: MergedSource, layers: Sequence[MergedSource], start: str | None) -> list[Diagnostic]:
    """Replace `voting` by the amendments or clauses that it stands for, in place.

    Args:
        written: The merged scenario, with its overrides.
        layers: What each of its main files writes, base first.
        start: The day on which runs begin, if the scenario has one.

    Returns:
        An error if the rule is unknown, or a warning for each amendment that overrules a rule given by `--set`.
    """
    voting = written.data.get("voting")
    if voting is None or isinstance(voting, dict | list):  # validation reports the type
        return []
    file, rule = file_of(written, ("voting",)), rule_for(str(voting))
    origin, faults = written.origin(("voting",)), [] if rule else [unknown_rule(written, ("voting",))]
    written.drop(("voting",))  # a flat copy has the result, and must not apply it again
    if rule is None:
        return faults
    later, own = later_layers(layers, file)
    focus = written.data.get("focus")
    matters = [matter for matter in CRISIS_MATTERS if not _is_rewritten(written, later, file, matter)]
    for name, event in mapping_entries(written.data.get("events")):
        amended = list(_amended_votes(event.get("do"), focus)) if str(event.get("at") or "9") >= (start or "") else []
        if amended and (name == AMENDMENT or file_of(written, ("events", name, "do")) not in own):
            for votes in amended:
                _restate(votes, matters, rule)
        elif file == OPTION and name != AMENDMENT and any(_gives_rule(votes, one) for votes in amended for one in matters):
            faults.append(_overruled(written, origin[0], name, str(voting)))
    if start is not None and matters:
        amendment = {"amend": {"organisation": focus, "set": {"votes": {matter: {"rule": rule} for matter in matters}}}}
        if isinstance(events := written.data.setdefault("events", {}), dict):
            events[AMENDMENT] = {"at": start, "do": [amendment]}
            written.origins[("events", AMENDMENT)] = origin
    elif isinstance(charter := written.value(("organisations", str(focus), "charter")), dict):
        if isinstance(given := charter.get("votes", {}), dict):
            charter["votes"] = {matter: {} for matter in matters} | given
            _restate(charter["votes"], matters, rule, is_forced=True)
    return faults


def later_layers(layers: Sequence[MergedSource], file: str) -> tuple[Sequence[MergedSource], set[str]]:
    """Return the layers after that of a lever's file, and the files whose amendments the lever does not overrule."""
    depth = next((index for index, layer in enumerate(layers) if file in files_in([layer])), len(layers) - 1)
    return layers[depth + 1 :], files_in(layer for layer in layers[depth:] if "extends" in layer.data) | {OPTION}


def unknown_rule(written: MergedSource, path: KeyPath) -> Diagnostic:
    """Return the error for the value of `voting` at a path, for which `rule_for` has no rule."""
    known = "write `consensus`, `ballot` (a simple majority), `unanimity`, a fraction above half such as `2/3`, or "
    known += "a double majority such as `ballot and 65% of population`"
    voting = str(written.value(path))
    hint = TWO_MEANINGS.get(_plain(voting))
    key, cause = ("ambiguous-name", "has two meanings") if hint else ("unknown-name", "is no voting rule")
    return written.fault(key, path, f"voting: {quote(voting)} {cause}", hint or did_you_mean(voting, RULES) or known)


def _overruled(written: MergedSource, override: Document, event: str, voting: str) -> Diagnostic:
    when = f"from {day}" if (day := written.value(("events", event, "at"))) else "once it happens"
    message = f"events.{event} amends the voting rule, so {when} the council votes by that amendment and not by `{voting}`"
    hint = "delete the amendment if the rule is to hold throughout"
    return override.fault("rule-amended", (), message, hint, severity="warning")


def _is_rewritten(written: MergedSource, later: Sequence[MergedSource], file: str, matter: str) -> bool:
    """Return whether one of the `later` files, or an override, gives the charter a rule on a matter."""
    path = ("organisations", str(written.data.get("focus")), "charter", "votes")
    if any(_gives_rule(as_mapping(layer.value(path)), matter) for layer in later):
        return True
    votes = as_mapping(written.value(path))
    ruling = (*path, matter, "rule") if isinstance(votes.get(matter), dict) else (*path, matter)
    return file != OPTION and written.value(ruling) is not None and file_of(written, ruling) == OPTION


def _amended_votes(node: Any, focus: Any) -> Iterator[dict[str, Any]]:
    """Yield the `votes` of every amendment to an organisation among some effects."""
    return (votes for changes in amendments_in(node, focus) if isinstance(votes := changes.get("votes"), dict))


def amendments_in(node: Any, organisation: Any) -> Iterator[dict[str, Any]]:
    """Yield the `set` of every amendment to an organisation among some effects, however deeply they are nested."""
    if isinstance(node, dict) and node.get("organisation") == organisation and isinstance(changes := node.get("set"), dict):
        yield changes
    for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        yield from amendments_in(child, organisation)


def _gives_rule(votes: dict[str, Any], matter: str) -> bool:
    given = votes.get(matter)
    return "default" in votes or ("rule" in given if isinstance(given, dict) else given is not None)


def _restate(votes: dict[str, Any], matters: Sequence[str], rule: str, is_forced: bool = False) -> None:
    """Give some matters the `rule` wherever `votes` would give them one, or everywhere if it `is_forced`."""
    for matter in matters:
        if is_forced or _gives_rule(votes, matter):
            votes[matter] = {key: value for key, value in as_mapping(votes.get(matter)).items() if key != "majority"} | {
                "rule": rule
            }
