"""The chronicle for a person: one line for what belongs together, names as they were on the day, no terms of the engine."""

import re
from functools import cache

import pytest

from sim.cli import main
from sim.narration.chronicle import Chronicler, Line
from sim.narration.phrases import CRISES, OVER
from sim.narration.sentences import line
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import Start, build
from sim.scenario.load import load
from sim.utils.language.translation import names_in

pytestmark = pytest.mark.extended

SEEDS = range(1, 7)
ENGINE = re.compile(
    r"\b(intensity|burden|peak|now holds|becomes \d|consideration|scope|limited format|[a-z]+_[a-z]+|CIS|EU)\b|[{}<>|]"
)
"""Words that only those know who have read the engine, ids, and what a sentence leaves of its own pattern."""


@cache
def world(name: str = "real-timeline") -> Start:
    return build(load(name))


@cache
def told(seed: int = 1, language: str = "en", name: str = "real-timeline") -> tuple[Line, ...]:
    """The chronicle of a run, a year at a time, as the command line tells it."""
    start = world(name)
    run, chronicler, lines = Run(start, seed), Chronicler(start.scenario, start.names, language), []
    while run.day <= run.last_day:
        for part in run.live(min(run.last_day + 1, run.day + 365)):
            lines += chronicler.tell(part.events, part.rulings)
    return (*lines, *chronicler.rest())


def years(lines: tuple[Line, ...]) -> list[str]:
    return [str(one) for one in lines]


@pytest.mark.parametrize("seed", SEEDS)
def test_lines_are_in_the_order_of_their_days_and_speak_no_engine(seed):
    lines = told(seed)
    assert [one.day for one in lines] == sorted(one.day for one in lines)
    assert not [text for text in years(lines) if ENGINE.search(text[12:])]
    assert 200 < len(lines) < 420


@pytest.mark.parametrize("seed", SEEDS)
def test_one_appeal_is_one_line(seed):
    """Each appeal that the engine reports has its line, and a refused rung none of its own."""
    run = Run(world(), seed)
    events, _ = run.finish()
    appeals = int((events["kind"] == kinds.E_APPEAL).sum())
    lines = [one.text for one in told(seed)]
    assert sum("to consultations" in text or (" asks " in text and " for " in text) for text in lines) >= appeals > 5
    assert not any(text.startswith(("Peacekeepers are", "Material aid is", "Troops are")) for text in lines)
    assert all(text.count("not a member") <= 1 for text in lines)


def test_an_organisation_has_the_name_of_the_day():
    for seed in SEEDS:
        for text in years(told(seed)):
            assert text >= "2002-10-07" or "CSTO" not in text
            assert text < "2002-10-08" or "members of the Collective Security Treaty" not in text


def test_no_alliance_has_an_organ_that_it_never_had():
    assert not [text for seed in SEEDS for text in years(told(seed)) if "chair of NATO" in text or "session of NATO" in text]


def test_leaders_are_named_with_how_they_came():
    lines = [text for text in years(told(1)) if text.startswith("2020-10-16")]
    assert lines == ["2020-10-16  Sadyr Japarov becomes president of Kyrgyzstan after unrest over an election"]
    assert not [text for seed in SEEDS for text in years(told(seed)) if "has a new leader" in text]


def test_who_would_not_have_come_to_office_is_not_named():
    """Without the rising of April 2010 Bakiyev stays: neither Otunbayeva comes nor those who were elected after her."""
    start = build(load("real-timeline", ['events.kyrgyz_april_2010.if="stability(KGZ) > 2"']))
    run, chronicler = Run(start, 1), Chronicler(start.scenario, start.names)
    events, rulings = run.finish()
    text = " ".join(one.text for one in (*chronicler.tell(events, rulings), *chronicler.rest()))
    assert "Bakiyev takes over" in text
    assert not any(name in text for name in ("Otunbayeva", "Atambayev", "Jeenbekov", "Japarov"))


def test_what_a_government_chooses_is_told_as_it_was_written():
    """A choice may begin with a name, which has its capital everywhere."""
    chosen = [text.partition(" chooses: ")[2] for text in years(told(name="ukraine-intervention")) if " chooses: " in text]
    assert chosen and all(words[0].isupper() for words in chosen)


def test_it_is_told_in_russian_line_by_line():
    english, russian = told(1), told(1, "ru")
    assert [one.day for one in english] == [one.day for one in russian]
    assert not [one.text for one in russian if re.search(r"[A-Za-z{}<>|]", one.text)]


def test_every_kind_of_crisis_begins_and_ends_in_words():
    for table in (CRISES, OVER):
        assert set(kinds.CRISIS_KINDS[1:]) <= set(table)


def test_the_steps_are_still_told_one_by_one():
    start = world()
    events, _ = Run(start, 1).finish()
    said = {line(event, start.names)[12:] for event in events if event["kind"] == kinds.E_SIGNED}
    assert "Armenia signs the Collective Security Treaty" in said


def test_what_an_organisation_does_of_its_own_accord_has_its_own_preposition():
    said = "\n".join(line.text for seed in (1, 2) for line in told(seed, "en", "ecowas"))
    assert "mediates in" in said
    assert not re.search(r"(mediates|defence|award) to ", said)


def test_what_a_larger_war_swallows_does_not_end():
    """The line in the Donbas goes up in the invasion of 24 February 2022."""
    lines = [text for seed in SEEDS for text in years(told(seed)) if "2022-02-20" < text < "2022-03-10" and "fighting" in text]
    assert len(lines) == len(SEEDS)
    assert all("earlier fighting between Russia and Ukraine becomes part of this war (" in text for text in lines)


def test_help_that_comes_after_the_fight_is_told_so():
    """The riots in Osh end before the council sends aid. In September 2022 the attacker waits for the council's answer."""
    lines, late = [text for seed in SEEDS for text in years(told(seed))], ", after the crisis has ended"
    osh = [text for text in lines if text.startswith("2010-06-12  Kyrgyzstan asks") and "refuses to rule" in text]
    september = [text for text in lines if text.startswith("2022-09-13  Armenia asks") and "refuses to rule" in text]
    assert any(late in text for text in osh)
    assert september and not any(late in text for text in september)


def test_where_nobody_fought_nobody_holds_his_ground():
    """The Taliban stood at the border in 1998 and 2021, and never crossed it."""
    text = "\n".join(line for seed in SEEDS for line in years(told(seed)))
    assert "The danger to Uzbekistan passes" in text and "Uzbekistan holds its ground" not in text


def test_new_law_is_ratified_and_the_term_runs_on():
    text = "\n".join(years(told(3)))
    assert "2012-06-21  Uzbekistan does not ratify the new law and leaves the CSTO" in text
    assert "2014-04-20  The Collective Security Treaty is extended for 5 more years" in text


@pytest.mark.parametrize("name", ["ecowas", "fourteen-votes"])
def test_a_russian_chronicle_has_no_english_in_it(name):
    start = world(name)
    run, chronicler = Run(start, 1), Chronicler(start.scenario, start.names.in_language("ru", names_in("ru")), "ru")
    lines = [*chronicler.tell(*run.finish()), *chronicler.rest()]
    assert len(lines) > 20 and [str(one) for one in lines if re.search(r"[A-Za-z]{3}", str(one))] == []


def lines_on(day: str, seeds: range = SEEDS) -> list[str]:
    return [text[12:] for seed in seeds for text in years(told(seed)) if text.startswith(day)]


def test_who_attacked_in_vain_has_failed_and_who_won_open_land_has_taken_none_of_the_others():
    """One read that the victors of 1994 and 2008 "hold their ground", and that Armenia lost land that was not its own."""
    assert sum(text.startswith("Armenia wins the war with Azerbaijan (") for text in lines_on("1994-05-12")) == len(SEEDS)
    wars = sum(text.startswith("War of Russia and Georgia") for text in lines_on("2008-08-07"))
    assert sum(text.startswith("The attack by Georgia fails (") for text in lines_on("2008-08-16")) == wars > 0
    assert sum(text.startswith("Azerbaijan prevails (") for text in lines_on("2020-11-10")) == len(SEEDS)


def test_a_government_falls_once():
    """Bakiyev had fled and his successor was in office when "the government falls" stood there, a day later."""
    text = "\n".join(line for seed in SEEDS for line in years(told(seed)))
    assert "Kurmanbek Bakiyev flees" in text and "The government of Kyrgyzstan falls" not in text


def test_no_order_returns_where_a_government_has_fallen():
    ends = [text for text in lines_on("2010-04-08") if " dead)" in text]
    assert ends and all(text.startswith("The struggle in Kyrgyzstan ends with the old government gone (") for text in ends)


def test_an_offer_that_is_accepted_is_told_with_what_came_of_it():
    """Georgia "would let peacekeepers in", and the Commonwealth made a statement instead: nobody learned why."""
    answers = [text for text in lines_on("1994-07-23", range(1, 31)) if "agrees to let" in text]
    assert any(text.endswith("the Commonwealth approves them 4 weeks later") for text in answers)
    assert all(text.count(";") > 1 for text in answers if text.endswith("instead"))


def test_no_member_is_said_to_be_attacked_where_its_land_is_not():
    """Not over South Ossetia or Karabakh, nor when the Taliban only stood at the border."""
    days = ("1998-10", "2008-08", "2020-09", "2021-07", "2023-09")
    assert not [text for day in days for text in lines_on(day) if "a member is attacked" in text]


def test_no_exercise_is_held_twice():
    for seed in SEEDS:
        held = re.findall(r"holds the exercise (\S+(?: \S+)?-\d{4})", "\n".join(years(told(seed))))
        assert len(held) == len(set(held)) > 15


def test_no_danger_passes_while_it_grows():
    """The Taliban stood at the border in July 2021 and took Kabul in August."""
    passed = [text for seed in SEEDS for text in years(told(seed)) if "The danger to Tajikistan passes" in text]
    assert len(passed) == len(SEEDS) and min(passed) > "2021-08-15"


def test_a_contingent_of_nobody_is_not_told():
    """Shares of a small force are parts of a man: Luxembourg sent 0 troops to the United States."""
    text = "\n".join(years(told(name="nato")))
    assert "sends " in text and not re.search(r"[a-z] 0\b", text)


def test_one_country_alone_is_named_without_its_number():
    sent = [text for seed in range(1, 31) for text in years(told(seed)) if " troops to " in text and "sends" in text]
    alone = [text for text in sent if ": " not in text]
    assert alone and all(text.endswith(", all from Russia") for text in alone)


def test_after_a_coup_it_is_the_new_men_who_hold():
    """Colonels took Bamako, and a month later "Mali holds its ground"."""
    text = "\n".join(line for name in ("ecowas", "fourteen-votes") for line in years(told(name=name)))
    assert "Those who seized power in Mali keep it" in text and "The government of the Dominican Republic stays in power" in text
    assert not re.search("(Mali|Niger|Guinea|Dominican Republic) holds its ground", text)


def test_run_takes_any_language_that_has_a_catalogue(tmp_path, monkeypatch, capsys):
    arguments = ["run", "tests/worlds/six.yaml", "--all", "--language", "fr"]
    assert main(arguments) == 2 and "has no catalogue" in capsys.readouterr().err
    (tmp_path / "fr.po").write_text('msgctxt "chronicle"\nmsgid "{who} votes no"\nmsgstr "{who} vote contre"\n')
    monkeypatch.setenv("ARTICLE4_TEXTS", str(tmp_path))
    assert main(arguments) == 0 and " vote contre\n" in capsys.readouterr().out
