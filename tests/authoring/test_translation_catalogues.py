"""A scenario's catalogues give its texts the values that inline translations would, or say why they do not."""

import codecs
import json
from pathlib import Path

import pytest

from sim.authoring.catalogue_update import update_scenario_catalogue
from sim.authoring.checks.check import report
from sim.authoring.new_scenario import create_scenario
from sim.authoring.pack import pack_world
from sim.cli import main
from sim.game.core.objectives import localised_text
from sim.game.session import Game
from sim.game.storage import saves
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine, load, load_text
from sim.scenario.merging.resolve import resolve
from sim.scenario.models.translations import find_texts, remove_translations
from sim.scenario.reader.languages import is_by_language
from sim.scenario.watched_files import WatchedFiles
from sim.utils.placeholders import fill_placeholders, measure_text

WORLD = """\
format: 3
id: pact
title: The Pact
span: {from: 2000-01-01, to: 2001-01-01}
focus: PACT
states:
  NRD: {name: Nordia, capital: {name: Nor, latitude: 50, longitude: 10}, population: 5e6, gdp: 9e9, active_military: 9000}
  SUD: {name: Sudia, capital: {name: Sud, latitude: 45, longitude: 10}, population: 5e6, gdp: 9e9, active_military: 9000}
organisations:
  PACT: {name: The Pact, short: {2000: the Pact}, members: {NRD: {}, SUD: {}}}
templates:
  feast:
    title: "{it} feasts"
    do: [{message: {text: Bells ring.}}]
    then: {end: {title: The feast ends, do: [{shift: {stability: it, by: 0.01}}]}}
events:
  north: {like: feast, with: {it: NRD}, at: 2000-06-01}
"""
GERMAN = {"The Pact": "Der Pakt", "Nordia": "Nordien", "{it} feasts": "{it} feiert", "The feast ends": "Das Fest endet"}


def po(entries):
    lines = ['msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n']
    for key, translation in entries.items():
        context, english = key if isinstance(key, tuple) else ("", key)
        lines.append((f'msgctxt "{context}"\n' if context else "") + f'msgid "{english}"\nmsgstr "{translation}"\n')
    return "\n".join(lines)


def write(folder, text=WORLD, catalogue=GERMAN):
    (folder / "translations").mkdir(parents=True, exist_ok=True)
    (folder / "scenario.yaml").write_text(text, encoding="utf-8")
    if catalogue is not None:
        content = po(catalogue) if isinstance(catalogue, dict) else catalogue
        (folder / "translations" / "de.po").write_bytes(content if isinstance(content, bytes) else content.encode())
    return folder


def about_catalogues(scenario):
    faults = [finding.fault for finding in report(scenario).findings if finding.fault.place.file.endswith(".po")]
    assert all(fault.severity == "warning" and fault.suggestion for fault in faults)
    return faults


def test_a_catalogue_reaches_templates_and_follow_ups_and_changes_no_run(tmp_path):
    loaded = load(write(tmp_path))
    assert loaded.scenario.events["north"].title == {"en": "Nordia feasts", "de": "Nordien feiert"}
    assert loaded.scenario.events["north-end"].title["de"] == "Das Fest endet"
    assert loaded.scenario.states["SUD"].name == {"en": "Sudia"}
    english = load_text(WORLD)
    assert build(loaded).digest == build(english).digest
    assert remove_translations(loaded.scenario.model_dump(by_alias=True)) == english.scenario.model_dump(by_alias=True)


def test_a_title_that_replaces_its_templates_does_not_keep_the_templates_translation(tmp_path):
    text = WORLD.replace("at: 2000-06-01", "at: 2000-06-01, title: {en: Lent, fr: Carême}")
    assert load(write(tmp_path, text)).scenario.events["north"].title == {"en": "Lent", "fr": "Carême"}


def test_inline_wins_over_a_context_which_wins_over_the_general_entry(tmp_path):
    entries = GERMAN | {("organisations.PACT.name", "The Pact"): "Der Bund", ("states.NRD.name", "Nordia"): "Nordland"}
    scenario = load(write(tmp_path, WORLD.replace("name: Nordia", "name: {en: Nordia, de: Norden}"), entries)).scenario
    texts = (scenario.title, scenario.organisations["PACT"].name, scenario.states["NRD"].name)
    assert [text["de"] for text in texts] == ["Der Pakt", "Der Bund", "Norden"]


def test_a_child_inherits_and_overrides_its_parents_entries(tmp_path):
    write(tmp_path / "base")
    child = write(tmp_path, "format: 3\nid: child\ntitle: The Pact\nextends: base\n", {"Nordia": "Nordland"})
    scenario = load(child).scenario
    assert (scenario.title["de"], scenario.events["north"].title["de"]) == ("Der Pakt", "Nordland feiert")
    assert load(tmp_path / "base").scenario.states["NRD"].name["de"] == "Nordien"
    steps = resolve(child).why("states.NRD.name.de")
    assert [(Path(step.where).parts[-3], step.stands) for step in steps] == [("base", False), (tmp_path.name, True)]
    assert not about_catalogues(child)


def test_set_changes_one_language_or_the_whole_text(tmp_path):
    changes = ["title.de=Das Bündnis", "states.NRD.name=Borea", "states.SUD.name.de=Südien"]
    scenario = load(write(tmp_path), changes).scenario
    assert scenario.title == {"en": "The Pact", "de": "Das Bündnis"}
    assert [state.name for state in scenario.states.values()] == [{"en": "Borea"}, {"en": "Sudia", "de": "Südien"}]


def test_translations_travel_with_a_single_file(tmp_path):
    file = tmp_path / "pact.yaml"
    file.write_text(WORLD, encoding="utf-8")
    (tmp_path / "pact.de.po").write_text(po(GERMAN), encoding="utf-8")
    (tmp_path / "pact.old.de.po").write_text(po({"Sudia": "Another scenario's"}), encoding="utf-8")
    copies = (
        load(pack_world(str(file), tmp_path / "pact.article4world").file),
        load(create_scenario("child", str(file), tmp_path / "new").folder),
        load_text(resolve(file).text()),
    )
    for copy in copies:
        assert [state.name.get("de") for state in copy.scenario.states.values()] == ["Nordien", None]


def test_a_new_or_edited_catalogue_is_noticed_by_the_caches_and_by_live_reload(tmp_path):
    padding = "# A file of this size is cached on disk.\n" * 120
    assert "de" not in load(write(tmp_path, catalogue=None)).scenario.title
    for title in ("Der Pakt", "Der Bund"):
        watched = WatchedFiles([str(tmp_path)])
        assert not watched.have_changed()
        (tmp_path / "translations" / "de.po").write_text(padding + po({"The Pact": title}), encoding="utf-8")
        assert watched.have_changed()
        assert load(tmp_path).scenario.title["de"] == title


def test_a_shipped_scenario_is_translated_in_the_users_own_folder(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_TEXTS", str(tmp_path))
    file = update_scenario_catalogue("tutorial", "de").file
    assert file == tmp_path / "tutorial.de.po"
    text = file.read_text(encoding="utf-8")
    assert "(max 40)" in text
    file.write_text(text.replace('"The Compact"\nmsgstr ""', '"The Compact"\nmsgstr "Der Bund"'), encoding="utf-8")
    assert load("tutorial").scenario.title == {"en": "The Compact", "de": "Der Bund", "ru": "Договор шести"}


@pytest.mark.parametrize(
    ("entry", "code", "cause"),
    [
        ('msgid "{it} feasts"\nmsgstr "Ein Fest"', "bad-translation", "lacks {it}"),
        ('msgid "{it} feasts"\nmsgstr "{es} feiert"', "bad-translation", "has no {es}"),
        ('msgid "{it} feasts"\nmsgstr "{it} feiert {whom}"', "bad-translation", "has no {whom}"),
        ('msgid "{it} feasts"\nmsgstr "{it}\u2028feiert"', "bad-translation", "U+2028"),
        ('#, fuzzy\nmsgid "{it} feasts"\nmsgstr "{it} feiert"', "fuzzy-translation", "fuzzy"),
        ('msgid "{it} feasts"\nmsgstr "{it} feiert', "bad-catalogue", "is not PO syntax"),
        ('msgid "{it} dines"\nmsgstr "{it} feiert"', "stale-translation", "no text has this English"),
        ('msgctxt "events.x.title"\nmsgid "{it} feasts"\nmsgstr "{it} feiert"', "stale-translation", "not at events.x.title"),
    ],
)
def test_an_unusable_entry_is_reported_and_the_others_are_used(tmp_path, entry, code, cause):
    content = po({"The Pact": "Der Pakt"}) + f"\n{entry}\n"
    (fault,) = about_catalogues(write(tmp_path, catalogue=content))
    assert (fault.key, cause in fault.message, '"{it} ' in fault.message) == (code, True, True)
    assert content.split("\n")[fault.place.line - 1].startswith(('msgid "{it}', "msgctxt"))
    scenario = load(tmp_path).scenario
    assert (scenario.title["de"], scenario.events["north"].title) == ("Der Pakt", {"en": "Nordia feasts"})


def test_check_reports_every_bad_entry_and_a_run_none(tmp_path):
    write(tmp_path, catalogue={f"{{it}} {number}": "Nichts" for number in range(5)})
    assert "bad-translation" not in {fault.key for fault in load(tmp_path).warnings} and len(about_catalogues(tmp_path)) == 5


def test_a_translation_that_does_not_fit_its_card_is_left_out(tmp_path):
    title = next(iter(load("tutorial").scenario.cards.values())).title
    mod = write(tmp_path, "format: 3\nid: mod\ntitle: Mod\nextends: tutorial\n", {title["en"]: "x" * 41})
    loaded = load(mod)
    assert next(iter(loaded.scenario.cards.values())).title == title
    assert "room for 40" in examine(mod).faults[0].message


@pytest.mark.parametrize("content", [b"", b"\x89PNG\r\n", b"The Pact;Der Pakt\n", po({"The Pact": "Bündnis"}).encode("cp1252")])
def test_an_unreadable_catalogue_is_reported_and_never_overwritten(tmp_path, content):
    assert [fault.key for fault in about_catalogues(write(tmp_path, catalogue=content))] == ["bad-catalogue"]
    with pytest.raises(ScenarioError, match=r"de\.po"):
        update_scenario_catalogue(str(tmp_path), "de")
    assert (tmp_path / "translations" / "de.po").read_bytes() == content


def test_a_misnamed_or_linked_catalogue_is_reported(tmp_path):
    folder = write(tmp_path / "pact", catalogue=None) / "translations"
    (folder / "de_DE.po").write_text(po(GERMAN), encoding="utf-8")
    (tmp_path / "de.po").write_text(po(GERMAN), encoding="utf-8")
    (folder / "de.po").symlink_to(tmp_path / "de.po")
    assert [fault.key for fault in about_catalogues(folder.parent)] == ["bad-catalogue"] * 2
    assert load(folder.parent).scenario.title == {"en": "The Pact"}


@pytest.mark.parametrize("content", [codecs.BOM_UTF8 + po(GERMAN).replace("\n", "\r\n").encode(), po(GERMAN).encode("utf-16")])
def test_a_catalogue_from_notepad_is_read_and_updated(tmp_path, content):
    assert not about_catalogues(write(tmp_path, catalogue=content))
    update_scenario_catalogue(str(tmp_path), "de")
    assert load(tmp_path).scenario.title["de"] == "Der Pakt"


def test_check_reports_the_texts_that_a_mostly_complete_catalogue_lacks(tmp_path):
    write(tmp_path, catalogue=GERMAN | {"Nor": "Nor", "Sud": "Süd", "Sudia": "Südien", "the Pact": "der Pakt"})
    (fault,) = [finding.fault for finding in report(tmp_path).findings if finding.fault.key == "missing-translation"]
    assert fault.source_line.strip() == "do: [{message: {text: Bells ring.}}]"


def test_an_update_keeps_the_translators_work(tmp_path, capsys):
    write(tmp_path, catalogue=po(GERMAN).replace('msgid "Nordia"', '# Not Nordland!\nmsgid "Nordia"'))
    file = update_scenario_catalogue(str(tmp_path), "de").file
    first = file.read_text(encoding="utf-8")
    assert '# Not Nordland!\n#. states.NRD.name\n#: scenario.yaml\nmsgid "Nordia"' in first
    write(tmp_path, WORLD.replace("The feast ends", "It is over"), None)
    assert main(["translate", "de", str(tmp_path)]) == 0
    assert capsys.readouterr().out.endswith("9 entries, 5 untranslated, 1 fuzzy\n")
    assert '#, fuzzy\n#| msgid "The feast ends"\nmsgid "It is over"\nmsgstr "Das Fest endet"' in file.read_text(encoding="utf-8")
    write(tmp_path, WORLD, None)
    update_scenario_catalogue(str(tmp_path), "de")
    assert load(tmp_path).scenario.events["north-end"].title["de"] == "Das Fest endet"


def test_a_draft_stays_a_draft_while_its_text_is_away(tmp_path):
    long_title = "The feast ends and within a year each of the guests has to decide what it meant by coming"
    write(tmp_path, WORLD.replace("The feast ends", long_title), {long_title: "Das Fest endet"})
    for title in (long_title, "It is over", "It goes on", "It is over"):
        write(tmp_path, WORLD.replace("The feast ends", title), None)
        file = update_scenario_catalogue(str(tmp_path), "de").file
    assert f'#, fuzzy\n#| msgid "{long_title}"\nmsgid "It is over"\n' in file.read_text(encoding="utf-8")
    assert "de" not in load(tmp_path).scenario.events["north-end"].title


def test_the_general_entry_stays_in_use_while_that_of_the_place_is_a_draft(tmp_path):
    write(tmp_path, catalogue=po(GERMAN) + '\n#, fuzzy\nmsgctxt "states.NRD.name"\nmsgid "Nordia"\nmsgstr "Entwurf"\n')
    update_scenario_catalogue(str(tmp_path), "de")
    assert load(tmp_path).scenario.states["NRD"].name["de"] == "Nordien"


def test_moving_keeps_the_draft_that_it_replaces_and_leaves_what_msgfmt_refuses(tmp_path):
    text = WORLD.replace("name: Nordia", "name: {en: Nordia, de: Norden}") + 'summary: {en: "Two\\n", de: Zwei}\n'
    write(tmp_path, text, '#, fuzzy, mine\nmsgid "Nordia"\nmsgstr "Entwurf"\n')
    update = update_scenario_catalogue(str(tmp_path), "de", move=True)
    assert (update.moved, update.inline) == (1, 1)
    entry = '# msgstr "Entwurf"\n#. states.NRD.name\n#: scenario.yaml\n#, mine\nmsgid "Nordia"\nmsgstr "Norden"'
    assert entry in update.file.read_text(encoding="utf-8")


def test_a_mod_lists_inherited_texts_on_request(tmp_path):
    write(tmp_path / "base", catalogue=None)
    mod = str(write(tmp_path, "format: 3\nid: mod\ntitle: Mod\nextends: base\n", None))
    assert [update_scenario_catalogue(mod, "de", inherited=wanted).entries for wanted in (False, True, False)] == [1, 10, 10]


LAYOUTS = {
    '{en: "A: b", de: Eins}  # kept': '"A: b"  # kept',
    "{de: Zwei, en: Two}": "Two",
    "{en: Three}": "Three",
    "{en: Two, de: Zwo, fr: Deux}": "{en: Two, fr: Deux}",
    "&four {en: 50% of it, de: Die Hälfte}": "&four 50% of it",
    "*four": "*four",
    "\n    en: Five  # first\n    de: Fünf": "Five  # first",
    "  # why\n    en: Six\n    de: Sechs": "  # why\n    Six",
    '\n    en: >\n      Seven "and"\n      more\n    de: |\n      Sieben\n      und \\ mehr': '>\n      Seven "and"\n      more',
    '{en: "{it} is", de: Fehlt}': '{en: "{it} is", de: Fehlt}',
    "{en: Eight,  # why\n    de: Acht}": "{en: Eight,  # why\n    de: Acht}",
}


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_moving_keeps_every_text_and_comment(tmp_path, line_end):
    def source(texts):
        words = "".join(f"  w{index}: {text}\n\n" for index, text in enumerate(texts)).replace(": \n", ":\n")
        flags = ", ".join(f"w{index}: false" for index in range(len(texts)))
        return f"{WORLD}flags: {{{flags}}}\nwords:\n{words}".encode()

    file = tmp_path / "pact.yaml"
    file.write_bytes(source(LAYOUTS).replace(b"\n", line_end.encode()))
    before = load(file).scenario
    update = update_scenario_catalogue(str(file), "de", move=True)
    assert (update.moved, update.inline) == (8, 2)
    assert file.read_bytes() == source(LAYOUTS.values())
    assert load(file).scenario == before
    assert not about_catalogues(file)
    content = update.file.read_text(encoding="utf-8")
    assert content.count('\nmsgctxt "') == 1
    assert "python-format" not in content


def count_texts(node):
    if is_by_language(node):
        return 1
    return sum(map(count_texts, node.values() if isinstance(node, dict) else node)) if isinstance(node, dict | list) else 0


@pytest.mark.parametrize("name", ["tutorial", pytest.param("preserved-ussr", marks=pytest.mark.release)])
def test_every_text_that_the_schema_knows_is_found(name):
    data = json.loads(load(name).scenario.model_dump_json(by_alias=True))
    assert len(find_texts(data)) == count_texts(data) > 100


def test_a_translation_inflects_the_name_that_a_template_fills_in(tmp_path):
    write(tmp_path, catalogue={"{it} feasts": "Fest {it:gen}"})
    (tmp_path / "translations" / "ru.po").write_text(po({"Nordia": "Нордия", "{it} feasts": "Пир {it:in}"}), encoding="utf-8")
    assert load(tmp_path).scenario.events["north"].title == {"en": "Nordia feasts", "ru": "Пир в Нордии"}
    assert ["`gen`" in fault.message for fault in about_catalogues(tmp_path)] == [True]


def test_a_cards_text_inflects_in_its_own_language():
    text = {"en": "{whom:gen} {x:gen} {whom:>9}", "ru": "{whom} {whom:sg=ждёт|pl=ждут} помощи для {whom:gen}"}
    assert fill_placeholders(localised_text(text, "", "de:ru"), {"whom": "Грузия"}) == "Грузия ждёт помощи для Грузии"
    assert "ждут помощи для Нидерландов" in fill_placeholders(localised_text(text, "", "ru"), {"whom": "Нидерланды"})
    assert fill_placeholders(localised_text(text, "", "de"), {"whom": "Georgia"}) == "Georgia {x:gen} {whom:>9}"
    assert measure_text(text["ru"]) == len("{whom} ждёт помощи для {whom}")


def test_a_save_opens_in_every_language_without_the_catalogue(tmp_path):
    write(tmp_path / "pact")
    saved = saves.save(Game.start(str(tmp_path / "pact"), 1), tmp_path / "game.article4")
    (tmp_path / "pact" / "translations" / "de.po").unlink()
    assert saves.load(saved).scenario.events["north"].title["de"] == "Nordien feiert"
