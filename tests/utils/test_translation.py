"""Catalogues are checked entry by entry, and translations decline names by the rules of a grammar file."""
# ruff: noqa: RUF001

import copy
import pickle
import subprocess
import sys
import warnings

import pytest

from sim.utils.input_warnings import InputWarning
from sim.utils.language.grammar import Person
from sim.utils.language.messages import Message, list_messages
from sim.utils.language.translation import (
    format_number,
    get_language,
    languages,
    list_names,
    read_catalogue,
    translate,
    translate_message,
    translate_person,
    translate_plural,
)

HEADER = 'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=UTF-8\\n"\n"Plural-Forms: nplurals=2; plural=n > 1;\\n"\n\n'
GOOD = 'msgid "Council"\nmsgstr "Conseil é"\n\n'
SIGNS = 'msgid "{state} signs"\nmsgstr "%s"\n'
YEARS = 'msgid "{n} year"\nmsgid_plural "{n} years"\nmsgstr[0] "{n} an"\n'


@pytest.fixture
def install(tmp_path, monkeypatch):
    """Add French as files in a folder of the user's."""
    monkeypatch.setenv("ARTICLE4_TEXTS", str(tmp_path))

    def write(content, grammar=""):
        (tmp_path / "fr.po").write_bytes(content if isinstance(content, bytes) else content.encode())
        if grammar:
            (tmp_path / "grammar.fr.yaml").write_text(grammar, encoding="utf-8")

    return write


def one_warning(read):
    with warnings.catch_warnings(record=True, action="always") as issued:
        result = read()
    assert [warning.category for warning in issued] == [InputWarning]
    return result, str(issued[0].message)


@pytest.mark.parametrize(
    ("entry", "cause"),
    [
        (SIGNS % "signe", "lacks {state}"),
        (SIGNS % "{state:sg=signe|pl=signent}", "lacks {state}"),
        (SIGNS % "{état} signe", "has no {état}"),
        (SIGNS % "{state} signe {n}", "has no {n}"),
        (SIGNS % "{state signe", "braces are malformed"),
        (SIGNS % "{state}} signe", "braces are malformed"),
        (SIGNS % "{state.__class__} signe", "not a plain name"),
        (SIGNS % "{state[0]} signe", "not a plain name"),
        (SIGNS % "{state!r} signe", "!r"),
        (SIGNS % "{state:gen} signe", "none of the forms"),
        (SIGNS % "{state:>999999999} signe", "none of the forms"),
        (SIGNS % "{state:{state}} signe", "none of the forms"),
        (SIGNS % "{state} {state:m=signé|f=signée}", "no gender or number"),
        ("#, fuzzy\n" + SIGNS % "{state} signe", "fuzzy"),
        ('msgid "{state} signs"\nmsgstr "{state} signe\n', "double quotes"),
        ('msgid "{state} signs"\n', "msgstr is missing"),
        (YEARS, "1 plural forms instead of 2"),
        (YEARS + 'msgstr[1] ""\n', "1 plural forms instead of 2"),
        (YEARS + 'msgstr[1] "{n} ans"\nmsgstr[2] "{n} ans"\n', "3 plural forms instead of 2"),
        (YEARS + 'msgstr[1] "des ans"\n', "lacks {n}"),
    ],
)
def test_a_bad_entry_gets_one_warning_and_the_english_text(install, entry, cause):
    install(f"{HEADER}{entry}\n{GOOD}")
    texts, warning = one_warning(
        lambda: (translate("{state} signs", "fr", state="Mali"), translate_plural("{n} year", "{n} years", 2, "fr"))
    )
    assert texts == ("Mali signs", "2 years") and translate("Council", "fr") == "Conseil é"
    assert "fr.po:" in warning and cause in warning and ("'{state} signs'" in warning or "'{n} year'" in warning)


@pytest.mark.parametrize(
    "content",
    [
        b'{"Council": "Conseil"}\n\n[1]',
        (HEADER + GOOD).encode("latin-1"),
        (HEADER.replace("UTF-8", "klingon") + GOOD).encode(),
        (HEADER.replace("n > 1", "n +") + GOOD).encode(),
        (HEADER.replace("n > 1", "n") + GOOD).encode(),
        (HEADER.replace("n > 1", "1 / n") + GOOD).encode(),
    ],
)
def test_an_unusable_file_gets_one_warning(install, content):
    install(content)
    text, warning = one_warning(lambda: translate("Council", "fr"))
    assert text == "Council" and "fr.po: not a usable PO file" in warning


@pytest.mark.parametrize(
    "content",
    [
        (HEADER + GOOD).encode("utf-8-sig"),
        GOOD.encode("utf-8-sig"),
        (HEADER + GOOD).replace("\n", "\r\n").encode("utf-16"),
        (HEADER.replace("UTF-8", "ISO-8859-1") + GOOD).encode("latin-1"),
        f'#, fuzzy\n{HEADER}#, fuzzy\n#~ msgid "Old"\n#~ msgstr "Vieux"\nmsgid ""\n"Coun"\n"cil"\nmsgstr "Conseil é"'.encode(),
    ],
)
def test_a_catalogue_is_read_as_editors_save_it(install, content):
    install(content)
    with warnings.catch_warnings(action="error"):
        assert translate("Council", "fr") == "Conseil é"


def test_a_language_is_only_files(install):
    assert "fr" not in languages()
    install(
        f'{HEADER}{YEARS}msgstr[1] "{{n}} ans"\n\nmsgctxt "verb"\nmsgid "vote"\nmsgstr "voter"\n\n'
        'msgid "{} leaves {}"\nmsgstr "{1:Nom} : {0} est {0:m=parti|f=partie}"\n',
        "genders: [m, f]\nthings: [{gender: f, endings: e}]\n",
    )
    assert "fr" in languages()
    assert [translate_plural("{n} year", "{n} years", count, "fr") for count in (0, 2)] == ["0 an", "2 ans"]
    assert (translate("vote", "fr"), translate("vote", "fr", context="verb")) == ("vote", "voter")
    assert translate_message(Message("vote", context="verb"), "fr") == "voter"
    assert translate_message(Message("{} leaves {}", "Russia", "pact"), "fr") == "Pact : Russie est partie"
    assert format_number(1234.5, "fr", 1) == "1\N{NARROW NO-BREAK SPACE}234,5"
    assert translate_person("Andrei Gorelov", "fr") == "Andrei Gorelov"


@pytest.mark.parametrize(
    "grammar", ["forms: [", "things: 3", "forms: [gen]\nthings: [{add: a b}]", "prepositions: {in: {word: en}}"]
)
def test_a_bad_grammar_gets_one_warning(install, grammar):
    install(HEADER + GOOD + SIGNS % "{state:gen} signe", grammar)
    text, warning = one_warning(lambda: translate("Council", "fr"))
    assert text == "Council" and "grammar.fr.yaml" in warning


def test_a_scenario_text_may_have_any_braces(tmp_path):
    path = tmp_path / "cards.ru.po"
    path.write_text('msgid "{a} :-{"\nmsgstr "{a} :-}"\n\nmsgid "{a} }"\nmsgstr "{b} }"\n', encoding="utf-8")
    catalogue, warning = one_warning(lambda: read_catalogue(path))
    assert catalogue.texts == {("", "{a} :-{"): "{a} :-}"} and "'{a} }'" in warning


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Франция", "во Франции, из Франции, с Францией, о Франции, Францию: была"),
        ("Куба", "на Кубе, с Кубы, с Кубой, о Кубе, Кубу: была"),
        ("Словакия", "в Словакии, из Словакии, со Словакией, о Словакии, Словакию: была"),
        ("Египет", "в Египте, из Египта, с Египтом, о Египте, Египет: был"),
        ("Южная Эскария", "в Южной Эскарии, из Южной Эскарии, с Южной Эскарией, о Южной Эскарии, Южную Эскарию: была"),
        ("Союз Рек", "в Союзе Рек, из Союза Рек, с Союзом Рек, о Союзе Рек, Союз Рек: был"),
        ("Нидерланды", "в Нидерландах, из Нидерландов, с Нидерландами, о Нидерландах, Нидерланды: были"),
        (
            "Гвинея-Бисау (2)",
            "в Гвинее-Бисау (2), из Гвинеи-Бисау (2), с Гвинеей-Бисау (2), о Гвинее-Бисау (2), Гвинею-Бисау (2): была",
        ),
        ("ОДКБ", "в ОДКБ, из ОДКБ, с ОДКБ, об ОДКБ, ОДКБ: была"),
        ("Atlantis", "в Atlantis, из Atlantis, с Atlantis, о Atlantis, Atlantis: был"),
        ("новые члены", "в новых членах, из новых членов, с новыми членами, о новых членах, новых членов: были"),
        (("Иран", "Куба"), "в Иране и на Кубе, из Ирана и с Кубы, с Ираном и Кубой, об Иране и о Кубе, Иран и Кубу: были"),
    ],
)
def test_a_russian_name_is_declined_from_its_nominative(name, expected):
    template = "{x:in}, {x:from}, {x:with}, {x:about}, {x:acc}: {x:m=был|f=была|n=было|pl=были}"
    assert get_language("ru").fill(template, {"x": name if isinstance(name, str) else list_names(name, "ru")}) == expected


@pytest.mark.parametrize(
    ("name", "gender", "expected"),
    [
        ("Владимир Путин", "", "с Владимиром Путиным"),
        ("Роза Отунбаева", "", "с Розой Отунбаевой"),
        ("Маргарет Тэтчер", "", "с Маргарет Тэтчер"),
        ("Анаит Есаян", "f", "с Анаит Есаян"),
        ("Пётр Лучинский", "", "с Петром Лучинским"),
    ],
)
def test_each_word_of_a_person_is_declined_by_gender(name, gender, expected):
    assert get_language("ru").fill("{x:with}", {"x": Person(name, gender)}) == expected


def test_words_agree_with_a_number_as_it_is_shown():
    template = "{n} {n:one=день|few=дня|many=дней|other=дня}"
    shown = [
        get_language("ru").fill(template, {"n": n}) for n in (21, "3", format_number(1011, "ru"), format_number(1.5, "ru", 1))
    ]
    assert shown == ["21 день", "3 дня", "1\N{NO-BREAK SPACE}011 дней", "1,5 дня"]


def test_english_verbs_agree_with_a_list():
    shown = [translate("{x} {x:sg=signs|pl=sign}", "en", x=list_names("ABC"[:count], "en")) for count in (1, 3)]
    assert shown == ["A signs", "A, B and C sign"]


def test_a_message_is_translated_alike_after_copying():
    message = Message("mediate between {}", list_messages(["Armenia", "Azerbaijan"]))
    assert message == "mediate between Armenia and Azerbaijan"
    for same in (message, copy.deepcopy(message), pickle.loads(pickle.dumps(message))):
        assert translate_message(same, "ru") == "посредничать между Арменией и Азербайджаном"
    assert pickle.loads(pickle.dumps(Message("vote", context="verb"))).context == "verb"


def test_english_loads_no_catalogue_and_no_babel():
    program = (
        "import sys; from sim.utils.language.translation import *;"
        "from sim.utils.language import translation; translation.load_catalogue = None;"
        "translate('{x} {x:sg=a|pl=b}', 'en', x=list_names('AB', 'en')); translate_plural('a', 'b', 2, 'en');"
        "format_number(1.5, 'en'); names_in('en'); translate_person('A B', 'en');"
        "sys.exit(bool({'babel', 'yaml'} & {*sys.modules}))"
    )
    assert subprocess.run([sys.executable, "-c", program], check=False).returncode == 0


@pytest.mark.parametrize(
    ("charset", "written", "read"),
    [
        ("UTF-8", r"h\303\244lt \xc3\xa4\101\x42", "hält äAB"),
        ("ISO-8859-1", r"h\344lt", "hält"),
        ("UTF-8", r"C:\\303 \\\303\244 l\'an", "C:\\303 \\ä l'an"),
    ],
)
def test_escaped_bytes_are_read_in_the_declared_encoding(tmp_path, charset, written, read):
    path = tmp_path / "fr.po"
    path.write_text(HEADER.replace("UTF-8", charset) + f'#: C:\\2024\\377\nmsgid "Council"\nmsgstr "{written}"\n')
    assert read_catalogue(path).texts == {("", "Council"): read}


@pytest.mark.parametrize("written", [r"h\344lt", r"\q", r"\777", r"\x", r"\8"])
def test_an_escape_that_cannot_be_read_costs_only_its_entry(tmp_path, written):
    path = tmp_path / "fr.po"
    path.write_text(f'{HEADER}msgid "Vote"\nmsgstr "{written}"\n\n{GOOD}', encoding="utf-8")
    catalogue, warning = one_warning(lambda: read_catalogue(path))
    assert catalogue.texts == {("", "Council"): "Conseil é"} and "line 7" in warning and "unknown escape" in warning


@pytest.mark.parametrize(
    ("rule", "forms", "singular"),
    [
        ("n==0 ? 0 : n==1 ? 1 : 2", ("{n} zero", "one", "{n} many"), "one"),
        ("n==1 ? 0 : n==2 ? 1 : 2", ("one", "two", "{n} many"), "one"),
        ("n%10==1 ? 0 : n<5 ? 1 : 2", ("one", "{n} few", "{n} many"), None),
    ],
)
def test_only_a_plural_form_for_a_single_number_may_omit_it(tmp_path, rule, forms, singular):
    path = tmp_path / "fr.po"
    entry = 'msgid "a day"\nmsgid_plural "{n} days"\n' + "".join(f'msgstr[{at}] "{form}"\n' for at, form in enumerate(forms))
    path.write_text(HEADER.replace("2; plural=n > 1", f"3; plural={rule}") + entry)
    if singular is None:
        catalogue, warning = one_warning(lambda: read_catalogue(path))
        assert not catalogue.plurals and "lacks {n}" in warning
    else:
        assert read_catalogue(path).texts == {("", "a day"): singular}
