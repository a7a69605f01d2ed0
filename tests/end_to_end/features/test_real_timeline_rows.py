"""Each system that the sources demand acts in the real timeline: outcomes change with it, and it can be seen.

One table, `ROWS`, at the end, names the tests of each row. Shares were measured over seeds 1 to 200; what is asserted
leaves a wide margin around them, so that tuning may move them and a broken system may not.
"""

import re
import sys
from collections import Counter

import numpy as np
import pytest
from end_to_end.features.branching import mean, share
from end_to_end.features.rows import (
    CSTO,
    PAIRED_SEEDS,
    Life,
    adopted,
    answered,
    as_it_was,
    both,
    branched,
    branches,
    council,
    day,
    event,
    law,
    lives,
    names,
    organisation,
    parameters,
    start,
    state,
    trunk,
    votes_of,
    without,
)

from sim.narration.sentences import line
from sim.rules.compiler import call
from sim.rules.judgement.contribution import contribution_utility
from sim.rules.script.opcodes import DELIMITED
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.history import SCRIPTED
from sim.rules.vocab.law import ATTACK, MEDDLING, SECRETARY

pytestmark = pytest.mark.extended

FOUNDERS = {"ARM", "KAZ", "KGZ", "RUS", "TJK", "UZB"}
LATE = {"AZE", "GEO", "BLR"}
INSTRUMENTS_OF_FORCE = (kinds.PEACEKEEPERS, kinds.RAPID_REACTION_FORCE, kinds.COLLECTIVE_DEFENCE)


def ids(rows: np.ndarray, field: str = "who") -> set[str]:
    """The states that some entries of the chronicle speak of."""
    return {names().states[int(place)] for place in rows[field] if place >= 0}


def like_the_record(happened: str = "armenia_sept_2022") -> int:
    """A seed in which an event happened and the members in 2020 are those of the record.

    So a crisis with Azerbaijan is none between members.
    """
    members = FOUNDERS - {"UZB"} | {"BLR"}
    return next(
        life.seed
        for life in lives()
        if life.world.events["fired"][event(happened)] and {name for name in names().states if life.is_in(name, 2020)} == members
    )


def test_the_focus_stands_first() -> None:
    assert names().organisations[CSTO] == "CSTO" == names().organisations[int(start().space.world.now["focus"][0])]


# ------------------------------------------------------------------------------------------------------ R1: the treaty


def test_r1_six_sign_in_1992_and_three_accede() -> None:
    acceded = Counter()
    for life in lives():
        signed = life.told(kinds.E_SIGNED)
        assert ids(signed[signed["day"] == day("1992-05-15")]) == FOUNDERS
        in_force = life.told(kinds.E_IN_FORCE)
        assert len(in_force) == 1 and day("1993-12-01") <= in_force["day"][0] <= day("1994-04-20")
        acceded.update(ids(signed[(signed["day"] >= day("1993-09-21")) & (signed["day"] < day("1994-04-20"))]) & LATE)
    assert all(acceded[name] > 0.6 * len(lives()) for name in LATE), acceded


def test_r1_each_member_decides_whether_to_renew_in_1999() -> None:
    kept, asked = Counter(), 0
    for life in lives():
        answers = life.told(kinds.E_RENEWED), life.told(kinds.E_NOT_RENEWED)
        renewed, gone = (ids(rows[np.abs(rows["day"] - day("1999-04-20")) <= 1]) for rows in answers)
        members = {name for name in names().states if life.is_in(name, 1998)}
        assert not renewed & gone
        moved = (renewed | gone) ^ members  # who came or went in the first months of 1999
        asked += not moved
        kept.update(renewed)
    runs = len(lives())
    assert asked > 0.95 * runs, "every member is asked, and nobody else"
    assert all(kept[name] < 0.5 * runs for name in ("AZE", "GEO", "UZB")), kept
    assert all(kept[name] > 0.7 * runs for name in ("RUS", "ARM", "BLR", "KAZ", "KGZ", "TJK")), kept


def test_r1_where_no_signature_is_needed_nobody_drops_out() -> None:
    lost = 0
    for real, prolonged in branches("1999-03-20", [as_it_was, law(renewed_by_signature=0)], "1999-05-01"):
        lost += len(real.told(kinds.E_NOT_RENEWED))
        assert len(prolonged.told(kinds.E_NOT_RENEWED)) == 0
        assert list(prolonged.told(kinds.E_RENEWED)["who"]) == [-1]
    assert lost > PAIRED_SEEDS


# --------------------------------------------------------------------------------------------------- R2: Article 4


NO_RULINGS = law(contestable=0)
"""The charter's cases as a fixed filter. With rulings, a council that votes yes to everything would lift it."""
TRIGGERS = {
    "territory": ("karabakh_2020", "2020-09-27", "2020-12-01", "ARM",
                  law({"abroad": {"may": "defence", "needs": "request"}}), as_it_was,
                  kinds.OFF_TERRITORY),
    "border": ("armenia_sept_2022", "2022-09-12", "2022-11-01", "ARM", law({"border": "defence"}), NO_RULINGS,
               kinds.BORDER_INCIDENT),
    "outside hand": ("kazakhstan_2022", "2022-01-04", "2022-02-01", "KAZ", as_it_was, law({"revolt": "aid"}, contestable=0),
                     kinds.DOMESTIC_AFFAIR),
}  # fmt: skip


@pytest.mark.parametrize("trigger", TRIGGERS)
def test_r2_the_trigger_looks_at_cause_territory_and_border(trigger: str) -> None:
    name, on, until, target, lifted, standing, reason = TRIGGERS[trigger]
    stem = trunk(like_the_record(), on)
    sought = kinds.PEACEKEEPERS if target == "KAZ" else kinds.COLLECTIVE_DEFENCE
    appeal = {(kinds.APPEAL, target): sought, **votes_of(kinds.YES)}
    refused = answered(branched(stem, standing), appeal, until)
    heard = answered(branched(stem, lifted), appeal, until)
    assert reason in refused.reasons(name, kinds.PEACEKEEPERS)
    assert reason not in heard.reasons(name)
    assert refused.granted(name) < kinds.PEACEKEEPERS
    if trigger != "territory":  # off member land a mandate is still lacking
        assert heard.granted(name) == sought
        assert len(heard.told(kinds.E_CASUS_FOEDERIS, target)) == 1
        assert len(heard.told(kinds.E_CASUS_FOEDERIS, target, organisation=organisation("UN"))) == 1


def test_r2_help_waits_for_the_request_of_the_victim() -> None:
    stem = trunk(1, "2024-08-06")
    silent = {(kinds.APPEAL, "RUS"): kinds.NO_INSTRUMENT}
    asked = answered(branched(stem, as_it_was), silent, "2024-09-01")
    unasked = answered(branched(stem, law(needs=0)), silent, "2024-09-01")
    assert len(asked.told(kinds.E_NO_APPEAL, "RUS")) == 1 and not asked.ruled("kursk_2024")
    assert unasked.ruled("kursk_2024"), "the council takes up an attack on a member by itself"


def test_r2_an_attack_on_one_binds_every_other_member() -> None:
    stem = trunk(like_the_record(), "2022-09-12")
    answers = {(kinds.APPEAL, "ARM"): kinds.COLLECTIVE_DEFENCE, **votes_of(kinds.YES)}
    world = answered(branched(stem, law({"border": "defence"})), answers, "2022-09-17").world
    (force,) = np.flatnonzero((world.deployments["serial"] > 0) & (world.deployments["host"] == state("ARM")))
    answering = {names().states[int(one)] for one in np.flatnonzero(world.contingents["answer"][force])}
    assert answering == FOUNDERS - {"UZB", "ARM"} | {"BLR"}, "each is asked for troops and sends them or refuses"


# ---------------------------------------------------------------------------------------------------- R3: the ladder


def test_r3_september_2022_ends_mostly_in_a_mission() -> None:
    answers = Counter()
    for life in lives():
        asked_for = [one for one in life.ruled("armenia_sept_2022") if int(one.ruling.sought) == kinds.COLLECTIVE_DEFENCE]
        voted = [one for one in asked_for if int(one.ruling.article) != SECRETARY]
        assert not any(one.ruling.claim for one in voted[1:]), "a ruling comes before all rungs"
        rungs = [int(one.ruling.instrument) for one in voted if not one.ruling.claim]
        assert rungs == sorted(rungs, reverse=True), "one rung after the other, downwards"
        if rungs:
            assert rungs[0] == kinds.COLLECTIVE_DEFENCE and len(life.told(kinds.E_APPEAL, "ARM")) > 0
            answers[life.granted("armenia_sept_2022")] += 1
    asked = sum(answers.values())
    assert asked > 0.5 * len(lives())
    assert answers.most_common(1)[0][0] == kinds.MISSION, answers
    assert answers[kinds.MISSION] > 0.4 * asked
    assert sum(answers[rung] for rung in INSTRUMENTS_OF_FORCE) == 0


def test_r3_without_the_rung_of_missions_there_is_none() -> None:
    no_missions = law(ladder=["consultation", "statement", "aid", "peacekeepers", "force", "defence"])
    granted = Counter(), Counter()
    for pair in branches("2022-09-12", [as_it_was, no_missions], "2022-10-15"):
        for counter, life in zip(granted, pair, strict=True):
            counter[life.granted("armenia_sept_2022")] += 1
    assert granted[0][kinds.MISSION] > 0.2 * PAIRED_SEEDS
    assert granted[1][kinds.MISSION] == 0
    words = [counter[kinds.STATEMENT] + counter[kinds.CONSULTATION] for counter in granted]
    assert words[1] > words[0], "what would have been a mission ends in words"


def test_r3_every_rung_below_troops_is_granted_somewhere() -> None:
    granted = {int(one.ruling.instrument) for life in lives() for one in life.ruled() if adopted(one)}
    assert {kinds.CONSULTATION, kinds.STATEMENT, kinds.MISSION, kinds.MATERIAL_AID, kinds.PEACEKEEPERS} <= granted


def declaration_of_2022(life: Life):
    """The ruling on the declaration of Yerevan, None where Armenia was no voting member to put it to."""
    for one in life.ruled(None):
        if int(one.ruling.matter) == kinds.DECLARATION and int(one.ruling.day) == day("2022-11-23"):
            if int(one.votes["choice"][state("ARM")]) in (kinds.YES, kinds.NO, kinds.ABSTAIN):
                return one
    return None


def test_r6_armenia_will_not_sign_a_declaration_that_names_nobody() -> None:
    put = [one for one in map(declaration_of_2022, lives()) if one is not None]
    assert len(put) > 0.3 * len(lives())
    refused = [one for one in put if int(one.votes["choice"][state("ARM")]) == kinds.NO]
    assert len(refused) > 0.4 * len(put)
    assert all(int(one.ruling.verdict) == kinds.OBJECTION for one in refused), "one refusal to sign blocks it"


# ------------------------------------------------------------------------------------- R4: internal or external (2010)


def test_r4_june_2010_brings_no_troops_of_the_alliance() -> None:
    refused = 0
    for life in lives():
        assert life.granted("kyrgyz_june_2010") not in INSTRUMENTS_OF_FORCE
        assert len(life.forces_for("kyrgyz_june_2010")) == 0
        reasons = life.reasons("kyrgyz_june_2010", kinds.PEACEKEEPERS)
        if reasons:
            assert reasons == {kinds.DOMESTIC_AFFAIR}
            refused += 1
    assert refused > 0.7 * len(lives())


def test_r4_the_same_crisis_after_the_amendment_is_admissible() -> None:
    amended = law({"revolt": "force", "terror": "force"}, days=1)
    with_troops = 0
    for before, after in branches("2010-06-11", [as_it_was, amended], "2010-08-01"):
        if any(one.ruling.sought >= kinds.PEACEKEEPERS for one in before.ruled("kyrgyz_june_2010")):
            assert before.ruled("kyrgyz_june_2010")[0].ruling.claim == MEDDLING
            assert kinds.DOMESTIC_AFFAIR in before.reasons("kyrgyz_june_2010", kinds.PEACEKEEPERS)
            assert not after.reasons("kyrgyz_june_2010", kinds.PEACEKEEPERS)
            voted = [one for one in after.ruled("kyrgyz_june_2010") if one.ruling.matter == kinds.USE_OF_FORCE]
            assert voted and not any(one.ruling.claim for one in voted)
            assert voted[0].ruling.yes + voted[0].ruling.no + voted[0].ruling.abstain > 0
            with_troops += after.granted("kyrgyz_june_2010") in INSTRUMENTS_OF_FORCE
    assert with_troops > 0.2 * PAIRED_SEEDS


def test_r4_the_amendment_of_december_2010_is_what_opens_january_2022() -> None:
    """Without it, troops need a ruling that the unrest is foreign meddling, and come less often."""
    ruled, sent = 0, [0, 0]
    for real, never in branches("2010-12-01", [as_it_was, without("amendments_2010")], "2022-02-01", seeds=12):
        assert len(real.told(kinds.E_AMENDED)) > len(never.told(kinds.E_AMENDED))
        sent = [count + bool(len(life.forces_for("kazakhstan_2022"))) for count, life in zip(sent, (real, never), strict=True)]
        claims = [one for one in never.ruled("kazakhstan_2022") if one.ruling.claim == MEDDLING]
        ruled += bool(claims)
        if not any(map(adopted, claims)):
            assert len(never.forces_for("kazakhstan_2022")) == 0
            assert not claims or never.reasons("kazakhstan_2022", kinds.PEACEKEEPERS) == {kinds.DOMESTIC_AFFAIR}
    assert ruled > 6, "mostly Kazakhstan asks for troops"
    assert sent[1] < 0.7 * sent[0]


# ------------------------------------------------------------------------------------------------- R5: border incidents


@pytest.mark.parametrize(("name", "on", "until"), [
    ("syunik_2021", "2021-05-13", "2021-07-01"), ("armenia_sept_2022", "2022-09-12", "2022-11-01")
])  # fmt: skip
def test_r5_an_undelimited_border_makes_a_border_incident(name: str, on: str, until: str) -> None:
    stem = trunk(like_the_record(name), on)
    answers = {(kinds.APPEAL, "ARM"): kinds.COLLECTIVE_DEFENCE, **votes_of(kinds.YES)}

    def agreed(world, setting) -> None:
        place = int(setting.script["effects"][event(name)])
        assert not int(setting.instructions["b"][place + 1]) & DELIMITED
        setting.instructions["b"][place + 1] |= DELIMITED

    incident = answered(branched(stem, NO_RULINGS), answers, until)
    upheld = answered(branched(stem, as_it_was), answers, until)
    attack = answered(branched(stem, agreed), answers, until)
    assert incident.reasons(name, kinds.PEACEKEEPERS) == {kinds.BORDER_INCIDENT}
    assert incident.granted(name) == kinds.MATERIAL_AID
    assert attack.granted(name) == upheld.granted(name) == kinds.COLLECTIVE_DEFENCE
    assert [[int(one.ruling.claim) for one in life.ruled(name) if one.ruling.claim] for life in (attack, upheld)] == [
        [],
        [ATTACK],
    ]


def test_r5_no_run_answers_the_border_of_2022_with_troops() -> None:
    for life in lives():
        reasons = life.reasons("armenia_sept_2022", kinds.PEACEKEEPERS)
        assert reasons <= {kinds.BORDER_INCIDENT, kinds.QUARREL_BETWEEN_MEMBERS}
        told = [line(one, names()) for one in life.told(kinds.E_INADMISSIBLE, "ARM")]
        assert not reasons or any("border incident" in text or "members fight each other" in text for text in told)


# ------------------------------------------------------------------------------------- R6, R7: consensus and its rivals


def test_r6_votes_are_kept_with_reasons_that_add_up() -> None:
    seen = 0
    for life in lives()[:40]:
        crises = set()
        for one in life.rulings:
            cast = one.votes[np.isin(one.votes["choice"], (kinds.YES, kinds.NO, kinds.ABSTAIN))]
            terms = sum(cast[f"term_{name}"] for name in kinds.VOTE_TERMS)
            assert np.allclose(terms, cast["utility"], atol=1e-9)
            if one.ruling.crisis not in crises:  # later chances in a crisis are conditional on the earlier votes
                assert np.allclose(cast["probability"], 1.0 / (1.0 + np.exp(-cast["utility"])), atol=1e-9)
            crises |= {int(one.ruling.crisis)} - {0} if len(cast) else set()
            seen += len(cast)
    assert seen > 1000


def test_r6_one_objection_is_enough() -> None:
    objections = 0
    for life in lives():
        for one in life.ruled():
            ballot_free = one.ruling.matter in (kinds.USE_OF_FORCE, kinds.AID, kinds.DECLARATION)
            if int(one.ruling.verdict) == kinds.NO_VERDICT:
                continue  # help for a government that had fallen by then is not decided on
            if ballot_free and int(one.ruling.no) > 0:
                assert int(one.ruling.verdict) in (kinds.OBJECTION, kinds.NO_QUORUM)
                objections += 1
            elif ballot_free and int(one.ruling.verdict) == kinds.OBJECTION:
                raise AssertionError("an objection that nobody made")
    assert objections > len(lives()) / 2


def declaration(stem, edit, **votes: int) -> Life:
    """September 2022 in a council whose last rungs are a statement and a consultation; votes as given, yes otherwise."""
    rungs = law(ladder=["consultation", "statement"])
    words = both(rungs, parameters(voice_habit=-9.0))  # no office speaks where the council does not
    answers = {(kinds.APPEAL, "ARM"): kinds.STATEMENT, **votes_of(kinds.YES, **votes)}
    return answered(branched(stem, both(words, edit)), answers, "2022-10-15")


def test_r6_a_refusal_to_sign_blocks_a_declaration() -> None:
    stem = trunk(like_the_record(), "2022-09-12")
    signed = declaration(stem, as_it_was)
    refused = declaration(stem, as_it_was, ARM=kinds.NO)
    assert signed.granted("armenia_sept_2022") == kinds.STATEMENT
    assert refused.granted("armenia_sept_2022") == kinds.CONSULTATION
    verdict = next(one for one in refused.ruled("armenia_sept_2022") if one.ruling.instrument == kinds.STATEMENT)
    assert int(verdict.ruling.verdict) == kinds.OBJECTION and int(verdict.ruling.no) == 1
    assert "ARM" in ids(refused.told(kinds.E_VOTE)), "who did not say yes is told"


BALLOT = council(rule=kinds.SIMPLE_MAJORITY, majority=0.5, limited_format=0)
FULL_CONSENSUS = council(rule=kinds.CONSENSUS, limited_format=0)


def test_r7_the_same_votes_end_otherwise_by_ballot_and_in_the_limited_format() -> None:
    stem = trunk(like_the_record(), "2022-09-12")
    one_no, two_out = {"KAZ": kinds.NO}, {"KAZ": kinds.ABSTAIN, "KGZ": kinds.ABSENT}
    verdicts = {
        (kind, votes_name): int(next(
            one.ruling.verdict for one in declaration(stem, edit, **votes).ruled("armenia_sept_2022")
            if one.ruling.instrument == kinds.STATEMENT
        ))
        for kind, edit in (("consensus", FULL_CONSENSUS), ("limited", council(limited_format=1)), ("ballot", BALLOT))
        for votes_name, votes in (("one no", one_no), ("two out", two_out))
    }  # fmt: skip
    assert verdicts == {
        ("consensus", "one no"): kinds.OBJECTION,
        ("limited", "one no"): kinds.OBJECTION,
        ("ballot", "one no"): kinds.ADOPTED,
        ("consensus", "two out"): kinds.ADOPTED,
        ("limited", "two out"): kinds.ADOPTED_LIMITED,
        ("ballot", "two out"): kinds.ADOPTED,
    }


def test_r7_paired_runs_by_consensus_and_by_ballot() -> None:
    changed, rungs = 0, ([], [])
    for consensus, ballot in branches("2022-09-01", [FULL_CONSENSUS, BALLOT], "2022-11-01", seeds=4 * PAIRED_SEEDS):
        first, second = (life.ruled("armenia_sept_2022") for life in (consensus, ballot))
        for one, other in zip(first, second, strict=False):
            if int(one.ruling.instrument) != int(other.ruling.instrument) or int(one.ruling.verdict) == kinds.NO_VERDICT:
                continue
            same = np.array_equal(one.votes["choice"], other.votes["choice"])
            changed += same and int(one.ruling.verdict) == kinds.OBJECTION and adopted(other)
        if first and second:  # the ballot also deters some attacks
            rungs[0].append(consensus.granted("armenia_sept_2022"))
            rungs[1].append(ballot.granted("armenia_sept_2022"))
    assert changed >= 3, "the same votes, another verdict"
    assert mean(rungs[1]) > mean(rungs[0]), "a majority grants more than the lowest common denominator"


def test_r7_the_limited_format_binds_only_those_who_take_part() -> None:
    stem = trunk(1, "2022-01-04")
    answers = {(kinds.APPEAL, "KAZ"): kinds.PEACEKEEPERS, **votes_of(kinds.YES, ARM=kinds.ABSTAIN)}
    asked = []
    for edit in (council(limited_format=1), council(limited_format=0)):
        life = answered(branched(stem, edit), answers, "2022-01-20")
        assert life.granted("kazakhstan_2022") == kinds.PEACEKEEPERS
        asked.append("ARM" in ids(life.told(kinds.E_CONTRIBUTION_REFUSED)) | ids(life.told(kinds.E_ARRIVED)))
    assert asked == [False, True]


# --------------------------------------------------------------------------------------------- R8: rapid reaction force


def force_used(stem, edit, kind: int = kinds.INSURGENCY, until: str = "2021-09-01") -> Life:
    """July 2021 at the Tajik border, asked for the rapid reaction force, all in favour, as a crisis of some kind."""

    def of_kind(world, setting) -> None:
        setting.instructions["a"][int(setting.script["effects"][event("tajik_afghan_2021")])] = kind

    answers = {(kinds.APPEAL, "TJK"): kinds.RAPID_REACTION_FORCE, **votes_of(kinds.YES)}
    return answered(branched(stem, both(edit, of_kind)), answers, until)


CASES = {
    kinds.AGGRESSION: "attack", kinds.INSURGENCY: "meddling", kinds.TERROR: "meddling", kinds.TRAFFICKING: "trafficking",
    kinds.DISASTER: "disaster",
}  # fmt: skip
"""What the law sees in each kind of crisis at that border, where the hand of an outsider is plain."""
TASKS = {
    kinds.AGGRESSION: kinds.REPEL_AGGRESSION,
    kinds.INSURGENCY: kinds.COUNTER_TERROR,
    kinds.TERROR: kinds.COUNTER_TERROR,
    kinds.TRAFFICKING: kinds.CRIME_AND_DRUGS,
    kinds.DISASTER: kinds.DISASTER_RELIEF,
}


@pytest.mark.parametrize("kind", TASKS)
def test_r8_each_task_of_the_force_has_its_crises(kind: int) -> None:
    stem = trunk(1, "2021-07-06")
    used = force_used(stem, as_it_was, kind, "2021-07-12")
    idle = force_used(stem, law({CASES[kind]: ["consultation", "statement", "mission", "aid", "peacekeepers"]}), kind)
    assert used.granted("tajik_afghan_2021") == kinds.RAPID_REACTION_FORCE
    assert list(used.forces_for("tajik_afghan_2021")["detail"]) == [kinds.RAPID_REACTION_FORCE]
    forces = used.world.deployments
    assert list(forces["task"][forces["instrument"] == kinds.RAPID_REACTION_FORCE]) == [TASKS[kind]]
    unlawful = {kinds.TASK_NOT_OF_THE_FORCE, kinds.DOMESTIC_AFFAIR}  # a rising at home is no attack either, without the task
    assert idle.reasons("tajik_afghan_2021", kinds.RAPID_REACTION_FORCE) & unlawful
    assert idle.granted("tajik_afghan_2021") != kinds.RAPID_REACTION_FORCE


def test_r8_contributors_and_units() -> None:
    units = start().space.world.units
    force = units[(units["force"] == kinds.RAPID_REACTION_FORCE) & (units["organisation"] == CSTO)]
    by_owner = {name: float(force["personnel"][force["owner"] == state(name)].sum()) for name in ids(force, "owner")}
    assert by_owner.keys() == {"RUS", "KAZ", "BLR", "ARM", "KGZ", "TJK"}
    assert by_owner["RUS"] == max(by_owner.values()) and by_owner["RUS"] > 0.5 * sum(by_owner.values())
    stem = trunk(1, "2021-07-06")
    signed = force_used(stem, as_it_was)
    answering = ids(signed.told(kinds.E_ARRIVED, whom="TJK")) | ids(signed.told(kinds.E_CONTRIBUTION_REFUSED))
    members = {name for name in names().states if signed.is_in(name, 2020)}
    signatories = {name for name in members if bool(stem.space.world.seats["signed_force"][CSTO, state(name)])}
    assert {"RUS", "BLR", "KAZ"} <= signatories
    assert answering - {"UZB"} == signatories - {"TJK"}

    def unsigned(world, setting) -> None:
        world.seats["signed_force"][CSTO, state("KAZ")] = 0

    fewer = force_used(stem, unsigned)
    assert "KAZ" not in ids(fewer.told(kinds.E_ARRIVED)) | ids(fewer.told(kinds.E_CONTRIBUTION_REFUSED))


def test_r8_belarus_reserves_each_use_and_uzbekistan_comes_ad_hoc() -> None:
    for seed in range(1, 6):
        june, november = (trunk(seed, on).space.world.seats[CSTO] for on in ("2009-07-01", "2009-11-01"))
        if lives()[seed - 1].is_in("BLR", 2009):
            assert june["case_by_case"][state("BLR")] == 0 and november["case_by_case"][state("BLR")] == 1
        if lives()[seed - 1].is_in("UZB", 2009):
            assert june["case_by_case"][state("UZB")] == 1

    def unpaid(world, setting) -> None:
        setting.parameters["bargaining"] = 0.0  # the leading power would pay for a doubtful contingent

    def without_reserve(world, setting) -> None:
        unpaid(world, setting)
        world.seats["case_by_case"][CSTO] = 0

    stem = trunk(like_the_record(), "2021-07-06")
    support = []
    for edit in (unpaid, without_reserve):
        world = force_used(stem, edit, until="2021-07-12").world
        slot = int(np.flatnonzero(world.deployments["serial"] > 0)[0])
        support.append(call(contribution_utility, world, stem.setting, slot, state("BLR")))
    assert support[0] < support[1] - 0.5, "a decision at home makes it less willing, so that its caveat is tighter"


def test_r8_the_arms_programme_of_2014_shows() -> None:
    for real, poor in branches("2013-12-15", [as_it_was, without("ksor_arms_2013")], "2015-01-02", seeds=6):
        assert real.of_year("interoperability", 2014) > poor.of_year("interoperability", 2014) + 0.02


def test_r8_without_the_signing_there_is_no_force() -> None:
    real, never = next(branches("2009-06-01", [as_it_was, without("ksor_signed_2009")], "2009-07-01", seeds=1))
    assert kinds.RAPID_REACTION_FORCE in set(real.told(kinds.E_FORCE_CREATED)["detail"])
    assert len(never.told(kinds.E_FORCE_CREATED)) == 0


# ----------------------------------------------------------------------------------------- R9: peacekeepers, January 2022


def test_r9_january_2022_brings_troops_for_two_weeks() -> None:
    in_january = day("2022-01-06")
    sent = [life for life in lives() if in_january in life.forces_for("kazakhstan_2022")["day"]]
    late = [life for life in lives() if len(life.forces_for("kazakhstan_2022")) and life not in sent]
    assert len(sent) > 0.6 * len(lives()) and len(late) < 0.05 * len(lives())
    assert share(set(life.forces_for("kazakhstan_2022")["detail"]) == {kinds.PEACEKEEPERS} for life in sent) > 0.8
    stays = []
    for life in sent:
        force = life.forces_for("kazakhstan_2022")
        assert list(force["day"]) == [in_january]
        assert day("2022-01-05") in set(life.told(kinds.E_APPEAL, "KAZ")["day"])
        subject = int(force["subject"][0])
        leaving, gone = (rows[rows["subject"] == subject] for rows in map(life.told, (kinds.E_LEAVING, kinds.E_GONE)))
        if not len(leaving):
            assert list(gone["value"]) == [0.0], "only what nobody joined has never left"
            continue
        stays.append((int(leaving["day"][0]), int(gone["day"][0])))
    assert share(day("2022-01-10") <= leaving <= day("2022-01-25") for leaving, _ in stays) > 0.95
    assert share(day("2022-01-13") <= gone <= day("2022-02-01") for _, gone in stays) > 0.95


def test_r9_russia_is_for_the_mission_that_it_leads() -> None:
    on_troops = [one for life in lives() for one in life.ruled("kazakhstan_2022") if one.ruling.matter == kinds.USE_OF_FORCE]
    said = [int(one.votes["choice"][state("RUS")]) for one in on_troops if one.ruling.verdict != kinds.NO_VERDICT]
    assert len(said) > 0.5 * len(lives())
    assert share(choice == kinds.YES for choice in said) > 0.9


def test_r9_the_force_of_january_2022_is_as_large_as_the_record_has_it() -> None:
    forces = [force for life in lives() if len(force := life.forces_for("kazakhstan_2022"))]
    assert 1800 <= float(np.median([float(force["value"][0]) for force in forces])) <= 2800


def test_r9_the_peacekeepers_stand_guard() -> None:
    stem = trunk(1, "2022-01-04")
    answers = {(kinds.APPEAL, "KAZ"): kinds.PEACEKEEPERS, **votes_of(kinds.YES)}
    life = answered(branched(stem, as_it_was), answers, "2022-01-12")
    force = life.world.deployments[life.world.deployments["serial"] > 0]
    assert [int(task) for task in force["task"]] == [kinds.GUARD] and force["host"][0] == state("KAZ")
    assert int(force["stage"][0]) in (kinds.MOVING, kinds.IN_PLACE, kinds.WITHDRAWING)


def test_r9_troops_end_the_unrest_sooner() -> None:
    sooner = []
    for helped, alone in branches("2022-01-04", [as_it_was, law(ladder=["consultation"])], "2022-06-01"):
        if len(helped.forces_for("kazakhstan_2022")):
            ended = (life.told(kinds.E_CRISIS_ENDED, "KAZ", organisation=None)["day"] for life in (helped, alone))
            ends = [min([*days, day("2022-06-01")]) for days in ended]
            sooner.append(int(ends[1] - ends[0]))
    assert len(sooner) > 0.5 * PAIRED_SEEDS and mean(sooner) > 2
    assert min(sooner) >= -1, "with help it ends on the recorded day; what is fought out alone may do so on the eve"


def test_r9_donbas_offers_fail_for_want_of_a_mandate() -> None:
    for name in ("donbas_2014", "donbas_2022"):
        offered = [life for life in lives() if life.ruled(name)]
        assert len(offered) > 0.9 * len(lives())
        sent = {life.seed for life in offered if len(life.forces_for(name))}
        mandated = {life.seed for life in offered if len(life.told(kinds.E_MANDATE_GRANTED, "UKR", organisation=None))}
        assert len(sent) < 0.03 * len(offered) and sent <= mandated, "never without a mandate"
        assert share(kinds.NO_MANDATE in life.reasons(name, kinds.PEACEKEEPERS) for life in offered) > 0.9


def test_r9_with_a_mandate_and_the_hosts_consent_they_could_go() -> None:
    stem = trunk(1, "2015-03-19")
    consent = {(kinds.CONSENT, "UKR"): 1, **votes_of(kinds.YES)}
    mandate_needed = {**consent, (kinds.VOTE, "USA"): kinds.NO}
    vetoed = answered(branched(stem, as_it_was), mandate_needed, "2015-06-01")
    granted = answered(branched(stem, as_it_was), consent, "2015-06-01")
    unwanted = answered(branched(stem, as_it_was), {**consent, (kinds.CONSENT, "UKR"): 0}, "2015-06-01")
    by_consent_alone = law({"abroad": {"may": ["peacekeepers"], "needs": "consent"}})
    no_need = answered(branched(stem, by_consent_alone), mandate_needed, "2015-06-01")
    assert len(granted.told(kinds.E_MANDATE_GRANTED, organisation=None)) == 1
    assert granted.granted("donbas_2014") == no_need.granted("donbas_2014") == kinds.PEACEKEEPERS
    assert len(vetoed.told(kinds.E_MANDATE_REFUSED, organisation=None)) == 1
    assert vetoed.granted("donbas_2014") == unwanted.granted("donbas_2014") == kinds.NO_INSTRUMENT


# ------------------------------------------------------------------------------------------------------- R10: bases


def asked_for_base(edit, **votes: int) -> Life:
    """The American question of 2021: Tajikistan would let them in, members vote as given, yes otherwise."""
    stem = trunk(1, "2021-05-10")
    return answered(branched(stem, edit), {(kinds.CONSENT, "TJK"): 1, **votes_of(kinds.YES, **votes)}, "2021-06-15")


def test_r10_one_objection_blocks_a_base_of_an_outside_power() -> None:
    open_, refused, before_2011 = (
        asked_for_base(as_it_was), asked_for_base(as_it_was, KGZ=kinds.NO), asked_for_base(law(base_consent=0), KGZ=kinds.NO)
    )  # fmt: skip
    base = names().base("transit-2021")
    for life, opened in ((open_, True), (refused, False), (before_2011, True)):
        told = life.told(kinds.E_BASE_OPENED if opened else kinds.E_BASE_REFUSED, "TJK", organisation=None)
        assert list(told["subject"]) == [base]
    assert int(refused.told(kinds.E_BASE_REFUSED, "TJK")["detail"][0]) == kinds.NOT_ALL_CONSENT
    by_ballot = asked_for_base(council(rule=kinds.SIMPLE_MAJORITY), KGZ=kinds.NO)
    assert len(by_ballot.told(kinds.E_BASE_REFUSED, "TJK")) == 1, "the rule of 2011 needs all, whatever the procedure"


def test_r10_the_american_question_of_2021_is_refused_and_2001_was_the_hosts_own() -> None:
    assert share(len(life.told(kinds.E_BASE_REFUSED, "TJK", organisation=None)) > 0 for life in lives()) > 0.8
    in_2001 = [set(life.told(kinds.E_BASE_OPENED, organisation=None)["subject"]) for life in lives()]
    assert share(names().base("manas") in opened for opened in in_2001) > 0.3
    for name in ("gyumri", "kant"):
        assert share(names().base(name) in opened for opened in in_2001) > 0.5
    assert start().space.world.bases["status"][names().base("base-201")] == 1


def test_r10_a_base_of_the_leading_power_holds_its_host() -> None:
    def closed(world, setting) -> None:
        world.bases["status"][world.bases["holder"] == state("RUS")] = 2

    reluctant = parameters(renew_habit=-3.0)
    hosting, rid = renewals(reluctant, both(reluctant, closed), of={"ARM", "TJK", "KAZ", "BLR"})
    assert hosting > rid


# ----------------------------------------------------------------------------------------- R11: no other alliances


def invited_elsewhere(edit, into: str = "GUAM") -> Life:
    """April 1999: Uzbekistan, which has renewed, is invited elsewhere, would go, and would be taken."""

    def invitation(world, setting) -> None:
        place = int(setting.script["effects"][event("uzb_invited_to_guam_1999")])
        assert int(setting.instructions["b"][place]) == organisation("GUAM")
        setting.instructions["b"][place] = organisation(into)

    answers = {
        (kinds.RENEW, "UZB"): 1, (kinds.CHANGE_MEMBERSHIP, "UZB"): kinds.APPLY, **votes_of(kinds.YES),
    }  # fmt: skip
    return answered(branched(trunk(1, "1999-04-01"), both(invitation, edit)), answers, "2001-06-01")


@pytest.mark.parametrize("into", ["GUAM", "NATO"])
def test_r11_a_member_may_not_join_another_alliance(into: str) -> None:
    free = invited_elsewhere(both(law(other_alliances=kinds.ANY_ALLIANCE), no_exclusion_by(into)), into)
    strict = invited_elsewhere(law(other_alliances=kinds.NO_OTHER_ALLIANCE), into)
    place = organisation(into)
    assert int(free.world.seats["status"][place, state("UZB")]) == kinds.MEMBER
    assert int(strict.world.seats["status"][place, state("UZB")]) not in (kinds.MEMBER, kinds.SIGNATORY, kinds.APPLICANT)
    refused = strict.told(kinds.E_INADMISSIBLE, "UZB", organisation=place)
    assert kinds.NOT_OPEN_TO_THIS_STATE in set(refused["detail"])


def no_exclusion_by(other: str):
    """The other alliance lets its members join any, too."""

    def edit(world, setting) -> None:
        world.charters["other_alliances"][organisation(other)] = kinds.ANY_ALLIANCE

    return edit


def test_r11_guam_and_the_two_readings_of_the_treaty() -> None:
    guam, directed = organisation("GUAM"), kinds.DIRECTED_AGAINST_A_MEMBER
    bound = invited_elsewhere(law(other_alliances=kinds.NOT_AGAINST_MEMBERS))
    assert directed in bound.told(kinds.E_INADMISSIBLE, "UZB", organisation=guam)["detail"]
    joined = share(len(life.told(kinds.E_JOINED, "UZB", organisation=guam)) > 0 for life in lives())
    refused = share(directed in life.told(kinds.E_INADMISSIBLE, "UZB", organisation=guam)["detail"] for life in lives())
    assert joined > 0.05 and 0.0 < refused < joined, "it depends on whether Uzbekistan has renewed, which it seldom does"


# -------------------------------------------------------------------------------- R12: chair, secretariat, observers


def test_r12_the_chair_goes_round_by_year() -> None:
    """In the years from 2006 on the record says who is in the chair: here it is silent."""
    undocumented = without(*(f"chair_{year}" for year in range(2006, 2021)))
    for (life,) in branches("1993-01-01", [undocumented], "2021-09-01", seeds=40):
        chairs = life.told(kinds.E_CHAIR)
        years = Counter(np.diff(chairs["day"]) // 300)
        assert len(chairs) > 25 and years[1] > 0.9 * (len(chairs) - 1)
        assert ids(chairs) >= {"RUS", "ARM", "BLR", "KAZ"}
        assert all(first != second for first, second in zip(chairs["who"], chairs["who"][1:], strict=False))
    yearly, longer = next(branches("2000-01-01", [undocumented, both(undocumented, law(chair_months=36))], seeds=1))
    assert len(yearly.told(kinds.E_CHAIR)) > 2 * len(longer.told(kinds.E_CHAIR))


@pytest.mark.parametrize(
    ("on", "name"),
    [("2008-08-08", "KGZ"), ("2010-06-12", "RUS"), ("2014-08-29", "RUS"), ("2020-09-28", "RUS"), ("2021-04-29", "TJK")],
)
def test_r12_who_presides_in_a_crisis_is_who_did(on: str, name: str) -> None:
    """In one history in six Belarus spoke from the chair for Armenia in September 2020; Russia was in it."""
    in_the_chair = [
        int(chairs["who"][chairs["day"] < day(on)][-1]) == state(name)
        for life in lives()
        if life.status(name, int(on[:4]) - 1) == kinds.MEMBER
        for chairs in [life.told(kinds.E_CHAIR)]
    ]
    assert share(in_the_chair) > 0.95


def test_r12_a_chair_that_freezes_its_part_passes_on_at_once() -> None:
    def keep_the_chair(world, setting) -> None:
        world.organisations["chair_until"][CSTO] = day("2016-01-01")

    def freeze_the_chair(world, setting) -> None:
        keep_the_chair(world, setting)
        world.seats["status"][CSTO, int(world.organisations["chair"][CSTO])] = kinds.FROZEN

    kept, passed = next(branches("2015-06-01", [keep_the_chair, freeze_the_chair], "2015-07-01", seeds=1))
    assert len(kept.told(kinds.E_CHAIR)) == 0 and len(passed.told(kinds.E_CHAIR)) == 1


def test_r12_observers_come_and_become_members() -> None:
    for life in lives()[:40]:
        shanghai = names().organisation("SCO")
        watched, joined = (life.told(kind, "IRN", organisation=shanghai) for kind in (kinds.E_OBSERVER, kinds.E_JOINED))
        assert (list(watched["day"]), list(joined["day"])) == ([day("2005-07-05")], [day("2023-07-04")])


def test_r12_who_watches_from_the_assembly_has_no_seat_in_the_organisation() -> None:
    for life in lives()[:20]:
        happened = set(life.told(kinds.E_HAPPENED, organisation=None)["subject"])
        assert {event("pa_observers_2013"), event("serbia_observes_2013"), event("union_state_observes_2010")} <= happened
        assert life.status("SRB", 2024) == life.status("AFG", 2024) == kinds.OUTSIDE
        assert len(life.told(kinds.E_OBSERVER)) == 0


def test_r12_an_observer_may_be_heard_where_a_stranger_is_not() -> None:
    def afghan_trouble(status: int):
        def edit(world, setting) -> None:
            world.seats["status"][CSTO, state("AFG")] = status
            place = int(setting.script["effects"][event("donbas_2022")])
            setting.instructions["b"][place] = state("AFG")
            setting.instructions["c"][place] = -1

        return edit

    stem = trunk(1, "2022-02-17")
    answers = {(kinds.CONSENT, "AFG"): 1, **votes_of(kinds.YES, USA=kinds.NO)}
    observer, stranger = (
        answered(branched(stem, afghan_trouble(status)), answers, "2022-04-01") for status in (kinds.OBSERVER, kinds.OUTSIDE)
    )
    assert observer.granted("donbas_2022") > stranger.granted("donbas_2022") == kinds.NO_INSTRUMENT


# ----------------------------------------------------------------------------------------------------- R13: exercises


def exercises() -> tuple[str, ...]:
    """The events of the script that plan an exercise."""

    def plans_one(effects) -> bool:
        return any("exercise" in effect.model_dump(exclude_unset=True) for effect in effects)

    return tuple(name for name, entry in start().scenario.events.items() if plans_one(entry.do))


def test_r13_exercises_make_the_forces_work_together() -> None:
    assert len(exercises()) > 25
    for life in lives()[:20]:
        held = life.told(kinds.E_EXERCISE)
        assert len(held) > 0.7 * len(exercises()) and held["value"].max() >= 10_000
    for practised, idle in branches("2004-08-01", [as_it_was, without(*exercises())], seeds=6):
        assert len(idle.told(kinds.E_EXERCISE)) == 0
        assert practised.of_year("interoperability", 2024) > idle.of_year("interoperability", 2024) + 0.05


def test_r13_after_september_2022_armenia_stays_away() -> None:
    calm = parameters(refused_grievance=0.0, silent_grievance=0.0)
    away = [0, 0]
    for pair in branches("2022-09-12", [as_it_was, calm]):
        for place, life in enumerate(pair):
            away[place] += len(life.told(kinds.E_EXERCISE_BOYCOTTED, "ARM")) + len(life.told(kinds.E_EXERCISE_CANCELLED, "ARM"))
    assert away[0] > PAIRED_SEEDS and away[1] < 0.95 * away[0]
    cancelled = Counter(name for life in lives() for name in ids(life.told(kinds.E_EXERCISE_CANCELLED)))
    assert cancelled["ARM"] > 0.2 * len(lives()) and cancelled["KGZ"] > 0.1 * len(lives())


def test_r13_staying_away_costs_cohesion() -> None:
    def absent(world, setting) -> None:
        world.seats["boycott"][CSTO] = 1.0
        world.seats["boycott_until"][CSTO] = day("2016-12-31")

    for present, empty in branches("2015-01-02", [as_it_was, absent], "2017-01-02", seeds=4):
        assert empty.of_year("cohesion", 2015) < present.of_year("cohesion", 2015) - 0.03
        assert len(empty.told(kinds.E_SESSION_BOYCOTTED)) > len(present.told(kinds.E_SESSION_BOYCOTTED))


# ----------------------------------------------------------------------------------------------------- R14: membership


def test_r14_uzbekistan_is_asked_back_and_returns() -> None:
    outside = [life for life in lives() if not life.is_in("UZB", 2005)]
    assert share(life.is_in("UZB", 2007) for life in outside) > 0.4
    back = [0, 0]
    for pair in branches("2006-06-23", [as_it_was, without("uzb_invited_2006")], "2008-01-02"):
        for place, life in enumerate(pair):
            back[place] += len(life.told(kinds.E_APPLIED, "UZB")) > 0
    assert back[0] > 0.3 * PAIRED_SEEDS and back[1] < 0.5 * back[0]


def test_r14_suspension_needs_a_charter_that_knows_it() -> None:
    eager = parameters(exit_rate=0.2, occasion_days=20_000.0)  # who has no quarrel needs no new leader as an occasion
    moved, unknown = 0, 0
    for known, not_known in branches("2005-01-02", [eager, both(eager, law({"breach": "nothing"}))], seeds=12):
        suspended = ids(known.told(kinds.E_SUSPENDED))
        moved += len(suspended)
        granted = {int(one.ruling.target) for one in known.ruled() if one.ruling.matter == kinds.MEMBERSHIP and adopted(one)}
        assert {state(name) for name in suspended} <= granted, "the council agrees to each"
        assert not ids(not_known.told(kinds.E_SUSPENDED))
        unknown += kinds.UNKNOWN_TO_THE_CHARTER in set(not_known.told(kinds.E_INADMISSIBLE)["detail"])
    assert moved > 0 and unknown > 0
    assert any(len(life.told(kinds.E_SUSPENDED)) for life in lives()), "rare, and never without an occasion"


def test_r14_armenia_freezes_its_part_and_stops_its_dues() -> None:
    frozen = share(life.status("ARM", 2024) == kinds.FROZEN for life in lives())
    assert frozen > 0.4
    freezing, paying = [0, 0], [0, 0]
    for pair in branches("2022-09-12", [as_it_was, parameters(freeze_rate=0.0, stop_dues_rate=0.0)], seeds=12):
        for place, life in enumerate(pair):
            freezing[place] += len(life.told(kinds.E_FROZE, "ARM"))
            paying[place] += len(life.told(kinds.E_STOPPED_DUES, "ARM"))
    assert freezing[0] >= 2 and paying[0] >= 1 and freezing[1] == paying[1] == 0


def frozen_armenia(edit) -> Life:
    """January 2022 while Armenia's part is frozen and its dues are unpaid since 2019."""

    def frozen(world, setting) -> None:
        seat = world.seats[CSTO, state("ARM")]
        seat.status, seat.pays, seat.arrears = kinds.FROZEN, 0, 1.0

    answers = {(kinds.APPEAL, "KAZ"): kinds.PEACEKEEPERS, **votes_of(kinds.YES, ARM=kinds.NO)}
    return answered(branched(trunk(like_the_record(), "2021-12-15"), both(frozen, edit)), answers, "2022-01-20")


def test_r14_the_charter_knows_no_frozen_membership() -> None:
    unknown, known = frozen_armenia(law(arrears_years=0)), frozen_armenia(law(arrears_years=0, may_freeze=1))
    choices = [
        int(life.ruled("kazakhstan_2022")[0].votes["choice"][state("ARM")]) for life in (unknown, known)
    ]  # fmt: skip
    assert choices == [kinds.NO, kinds.BARRED], "where the charter does not know the freeze, its vote still counts"
    assert unknown.granted("kazakhstan_2022") < kinds.PEACEKEEPERS == known.granted("kazakhstan_2022")


def test_r14_two_years_of_arrears_cost_the_vote() -> None:
    owing, free = frozen_armenia(law(arrears_years=2)), frozen_armenia(law(arrears_years=0))
    assert len(owing.told(kinds.E_VOTE_LOST, "ARM")) == 1 and len(free.told(kinds.E_VOTE_LOST)) == 0
    assert int(owing.ruled("kazakhstan_2022")[0].votes["choice"][state("ARM")]) == kinds.BARRED


@pytest.mark.parametrize("months", [6, 12])
def test_r14_notice_runs_before_a_member_is_out(months: int) -> None:
    gone = 0
    bitter = parameters(
        exit_rate=0.2, exit_slope=0.3, freeze_grievance=0.1, freeze_rate=0.0, claim_at_home=1, claim_off_territory=1
    )
    restless = both(bitter, law(exit_months=months))
    for (life,) in branches("2021-01-02", [restless], seeds=16):
        for left in life.told(kinds.E_LEFT):
            notices = life.told(kinds.E_NOTICE, names().states[int(left["who"])])
            if len(notices):
                assert months * 30 <= int(left["day"]) - int(notices["day"][-1]) <= (months + 6) * 31
                gone += 1
    assert gone > 0


def test_r14_a_remark_invites_nobody() -> None:
    assert all(len(life.told(kinds.E_APPLIED, "IRN")) == 0 for life in lives())


# ------------------------------------------------------------------------------------- R15: quarrels between members


def test_r15_the_milk_war_and_the_gas_quarrels_are_told_and_remembered() -> None:
    for quarrel, peace in branches("2009-06-05", [as_it_was, without("milk_war_2009", "gas_cut_2010")], "2010-08-02", seeds=8):
        pressed = quarrel.told(kinds.E_PRESSURE, "RUS", "BLR", organisation=None)
        assert {kinds.TRADE_BAN, kinds.GAS_CUT} <= set(pressed["detail"])
        pairs = [life.world.pairs[state("BLR"), state("RUS")] for life in (quarrel, peace)]
        assert pairs[0]["affinity"] < pairs[1]["affinity"] and pairs[0]["grievance"] > pairs[1]["grievance"]


def ban(strength: float):
    """Russia presses Belarus with a strength, which fades."""

    def edit(world, setting) -> None:
        world.pairs["pressure"][state("BLR"), state("RUS")] = -strength

    return edit


def test_r15_pressure_has_its_price_for_both() -> None:
    for quarrel, peace in branches("2009-05-30", [ban(1.0), ban(0.0)], "2009-06-02", seeds=4):
        treasuries = [life.world.states["treasury"] for life in (quarrel, peace)]
        for name in ("BLR", "RUS"):
            assert treasuries[0][state(name)] < treasuries[1][state(name)], name
        assert quarrel.world.states["stability"][state("BLR")] < peace.world.states["stability"][state("BLR")]


def test_r15_a_member_under_pressure_stays_away() -> None:
    boycotts = [0, 0]
    for pair in branches("2009-05-30", [ban(1.0), ban(0.0)], "2009-10-05"):
        for place, life in enumerate(pair):
            boycotts[place] += int(life.world.seats["boycott_until"][CSTO, state("BLR")]) > day("2009-06-01")
    assert boycotts[0] > boycotts[1] + 0.2 * PAIRED_SEEDS


def test_r15_the_leading_power_decides_to_press_who_drifts_away() -> None:
    pressed = [0, 0]
    for pair in branches("2022-10-01", [as_it_was, parameters(press_rate=0.0)], seeds=12):
        for place, life in enumerate(pair):
            told = life.told(kinds.E_PRESSURE, "RUS", "ARM", organisation=None)
            pressed[place] += int((told["detail"] == kinds.GAS_CUT).sum())
    assert pressed[0] >= 2 and pressed[1] == 0


def test_r15_no_side_is_taken_between_members() -> None:
    stem = trunk(like_the_record(), "2022-09-14")
    answers = {(kinds.APPEAL, "KGZ"): kinds.COLLECTIVE_DEFENCE, **votes_of(kinds.YES)}
    agreed = law({"border": "defence"})
    quarrel = answered(branched(stem, agreed), answers, "2022-11-01")
    sides = answered(branched(stem, both(agreed, law({"quarrel": "defence"}))), answers, "2022-11-01")
    name = "kyrgyz_tajik_sept_2022"
    assert kinds.QUARREL_BETWEEN_MEMBERS in quarrel.reasons(name, kinds.MATERIAL_AID)
    assert quarrel.granted(name) == kinds.MISSION and sides.granted(name) == kinds.COLLECTIVE_DEFENCE
    before = int(stem.space.world.seats["breaches"][CSTO, state("TJK")])
    assert int(quarrel.world.seats["breaches"][CSTO, state("TJK")]) == before + 1, "force between members is a breach"


# --------------------------------------------------------------------------------- R16, R17: opinion, dependence


def test_r16_polls_follow_what_the_alliance_did() -> None:
    documented = (day("2017-09-14"), day("2022-11-12"), day("2024-02-28"), day("2024-07-06"))
    polls = {
        one: mean(float(poll["value"]) for life in lives() for poll in life.told(kinds.E_POLL, "ARM") if poll["day"] == one)
        for one in documented
    }
    assert list(polls.values()) == sorted(polls.values(), reverse=True) and polls[day("2024-07-06")] < 0.35
    deaf = parameters(refused_opinion=0.0, opinion_grievance=0.0)
    found = [], []
    for pair in branches("2022-09-12", [as_it_was, deaf], "2024-07-08", seeds=12):
        for values, life in zip(found, pair, strict=True):
            polled = life.told(kinds.E_POLL, "ARM")
            values.append(float(polled["value"][polled["day"] == day("2024-07-06")][0]))
    assert mean(found[0]) < mean(found[1]) - 0.02


def renewals(*edits, of: set[str] = FOUNDERS | LATE, seeds: int = PAIRED_SEEDS) -> list[int]:
    """How many members sign in April 1999 with each edit, over all seeds."""
    kept = [0] * len(edits)
    for lived in branches("1999-03-20", list(edits), "1999-05-01", seeds):
        for place, life in enumerate(lived):
            kept[place] += len(ids(life.told(kinds.E_RENEWED)) & of)
    return kept


def test_r16_opinion_weighs_on_staying() -> None:
    def support(value: float):
        def edit(world, setting) -> None:
            world.seats["opinion"][CSTO] = value

        return edit

    hated, loved = renewals(support(0.02), support(0.98))
    assert hated < loved


def test_r16_protest_follows_lost_standing_and_shakes_a_government() -> None:
    def disowned(world, setting) -> None:
        world.states["legitimacy"][state("BLR")] = 0.0

    angry = parameters(protest_discontent=5.0)
    for calm, anger in branches("2020-01-02", [angry, both(angry, disowned)], "2021-01-02", seeds=4):
        assert len(anger.told(kinds.E_PROTEST, "BLR", organisation=None)) == 1
        assert len(calm.told(kinds.E_PROTEST, "BLR", organisation=None)) == 0
        assert anger.world.states["stability"][state("BLR")] < calm.world.states["stability"][state("BLR")] - 0.02


def test_r16_foreign_troops_at_home_cost_standing() -> None:
    seen = 0
    prices = [parameters(intervention_host_cost=cost) for cost in (0.0, 0.5)]
    for free, dear in branches("2022-01-04", prices, "2022-01-20", seeds=8):
        if (free.told(kinds.E_ARRIVED, whom="KAZ")["day"] < day("2022-01-10")).any():  # while there is unrest
            standing = [float(life.world.states["legitimacy"][state("KAZ")]) for life in (free, dear)]
            assert standing[1] < standing[0] - 0.05
            seen += 1
    assert seen > 3


def test_r17_dependence_holds_members_in() -> None:
    none, some, much = renewals(*(parameters(tie_dependence=weight) for weight in (0.0, 3.2, 8.0)))
    assert none < some < much


def test_r17_the_exit_rate_falls_with_dependence() -> None:
    leaving = [0, 0]
    for pair in branches("2004-01-02", [parameters(exit_rate=0.1, tie_dependence=weight) for weight in (0.0, 8.0)], seeds=12):
        for place, life in enumerate(pair):
            leaving[place] += len(life.told(kinds.E_SUSPENDED)) + len(life.told(kinds.E_NOTICE))
    assert leaving[0] > 1.5 * leaving[1]


# ------------------------------------------------------------------------------------------------- R18: credibility


def test_r18_a_kept_word_is_believed_and_a_broken_one_is_not() -> None:
    kept, broken = [], []
    for helped, refused in branches("2022-01-04", [as_it_was, law(ladder=["consultation"])], "2022-02-20"):
        if len(helped.forces_for("kazakhstan_2022")):
            kept.append(float(helped.world.organisations["credibility"][CSTO]))
            broken.append(float(refused.world.organisations["credibility"][CSTO]))
    assert mean(kept) > mean(broken) + 0.05


def test_r18_the_paper_tiger_loses_its_name_by_refusals() -> None:
    forgiven = parameters(credibility_refused=0.0, credibility_silent=0.0)
    found = [], []
    for pair in branches("2020-09-01", [as_it_was, forgiven], seeds=12):
        for values, life in zip(found, pair, strict=True):
            values.append(life.of_year("credibility", 2024))
    assert mean(found[0]) < mean(found[1])
    course = {year: mean(life.of_year("credibility", year) for life in lives()) for year in (2015, 2024)}
    assert course[2024] < course[2015] - 0.03


def test_r18_who_is_not_believed_does_not_deter() -> None:
    def believed(value: float):
        def edit(world, setting) -> None:
            world.organisations["credibility"][CSTO] = value

        return edit

    probes = [0, 0]
    for pair in branches("2021-05-12", [believed(0.05), believed(1.0)], "2021-05-20"):
        for place, life in enumerate(pair):
            probes[place] += int(life.world.events["fired"][event("syunik_2021")]) > 0
    assert probes[0] > probes[1] + 0.2 * PAIRED_SEEDS


# ---------------------------------------------------------------------------------- R19: the leading power's own war


def test_r19_the_war_leaves_less_to_send() -> None:
    peace = without("ukraine_2022", "mobilisation_2022", "war_goes_on_2024")
    burden, chance = ([], []), ([], [])
    for pair in branches("2022-02-24", [as_it_was, peace], "2022-10-20"):
        for place, life in enumerate(pair):
            motions = [one for one in life.ruled("armenia_sept_2022") if one.ruling.instrument == kinds.MATERIAL_AID]
            votes = [one.votes[state("RUS")] for one in motions if one.ruling.reason == kinds.NO_REASON]
            burden[place].extend(float(vote["term_overstretch"]) for vote in votes)
            chance[place].extend(float(vote["probability"]) for vote in votes)
    assert mean(burden[0]) < mean(burden[1]) - 0.3
    assert mean(chance[0]) < mean(chance[1])


def test_r19_troops_are_fewer_when_forces_are_bound() -> None:
    def at_war(world, setting) -> None:
        world.states["engaged"][state("RUS")] = 0.9

    sent = [0, 0]
    for pair in branches("2022-01-04", [as_it_was, at_war], "2022-02-10"):
        for place, life in enumerate(pair):
            sent[place] += float(life.told(kinds.E_ARRIVED, whom="KAZ")["value"].sum())
    assert sent[1] < 0.95 * sent[0]


def test_r19_no_member_joins_the_war_and_kursk_goes_unanswered() -> None:
    unanswered = []
    for life in lives():
        late = life.told(kinds.E_MOBILISED)
        late = late[~np.isin(late["subject"], life.forces_for("wagner_2023")["subject"])]  # a mutiny is not the war
        assert not ids(late[late["day"] >= day("2022-02-24")]) & {"UKR", "RUS"}
        asked = life.told(kinds.E_APPEAL, "RUS")
        unanswered.append(not (asked["day"] >= day("2024-08-06")).any())
    assert share(unanswered) > 0.85
    bold = parameters(appeal_self_inflicted=0.0, appeal_pride=0.0)
    asked = [0, 0]
    for pair in branches("2024-08-06", [as_it_was, bold], "2024-09-01"):
        for place, life in enumerate(pair):
            asked[place] += len(life.told(kinds.E_APPEAL, "RUS"))
    assert asked[1] > asked[0] + 0.2 * PAIRED_SEEDS


def test_r19_belarus_lends_its_land() -> None:
    place = names().base("belarus-staging")
    opened = share(place in life.told(kinds.E_BASE_OPENED, "BLR", organisation=None)["subject"] for life in lives())
    assert opened > 0.8


# --------------------------------------------------------------------------------------------------- R20: outsiders


def test_r20_patrons_outside_pull_members_away() -> None:
    pulled, free = renewals(parameters(tie_patron=8.0), parameters(tie_patron=0.0))
    assert pulled < free


def test_r20_azerbaijan_decides_whether_to_probe() -> None:
    def boldness(value: float):
        def edit(world, setting) -> None:
            world.states["boldness"][state("AZE")] = value

        return edit

    probes = [0, 0]
    for pair in branches("2021-05-12", [boldness(-1.0), boldness(1.0)], "2021-05-20"):
        for place, life in enumerate(pair):
            probes[place] += int(life.world.events["fired"][event("syunik_2021")]) > 0
    assert probes[1] > probes[0] + 0.2 * PAIRED_SEEDS
    assert 0.2 < share(int(life.world.events["fired"][event("syunik_2021")]) > 0 for life in lives()) <= 1.0


def test_r20_great_powers_answer_for_the_arbiter() -> None:
    willing = {(kinds.CONSENT, "UKR"): 1, **votes_of(kinds.YES, USA=kinds.NO)}
    (asked,) = intervention(as_it_was, willing).ruled("donbas_2022", organisation("UN"))
    assert int(asked.ruling.verdict) == kinds.VETOED


def test_r20_a_change_of_rule_in_kabul_changes_its_neighbours() -> None:
    for real, never in branches("2021-08-14", [as_it_was, without("taliban_2021")], "2021-10-02", seeds=4):
        affinity = [float(life.world.pairs["affinity"][state("AFG"), state("TJK")]) for life in (real, never)]
        threat = [float(life.world.pairs["threat"][state("TJK"), state("AFG")]) for life in (real, never)]
        assert affinity[0] < affinity[1] - 0.3 and threat[0] > threat[1]


def test_r20_the_other_blocs_have_their_members() -> None:
    seats = start().space.world.seats["status"].copy()
    life = lives()[0]
    last = life.world.seats["status"]
    for bloc, member in (("SCO", "CHN"), ("SCO", "IRN"), ("GUAM", "AZE"), ("UNION_STATE", "BLR")):
        place = organisation(bloc), state(member)
        assert seats[place] != kinds.MEMBER and last[place] == kinds.MEMBER, (bloc, member)
    assert last[organisation("NATO"), state("TUR")] == kinds.MEMBER and last[organisation("EU"), state("UKR")] == kinds.PARTNER


# ----------------------------------------------------------------------- R21: crime, terror, disasters; drawn crises


def test_r21_the_standing_operation_seizes_drugs() -> None:
    def closed(world, setting) -> None:
        world.organisations["channel"][CSTO] = 0.0

    in_2005 = mean(life.of_year("drugs_seized", 2005) for life in lives())
    assert 4.0 < in_2005 < 14.0, "about nine tonnes"
    running, none = next(branches("2004-01-02", [as_it_was, closed], "2008-01-02", seeds=1))
    assert len(running.told(kinds.E_SEIZED)) == 4 and len(none.told(kinds.E_SEIZED)) == 0
    assert running.of_year("drugs_seized", 2005) > 0 == none.of_year("drugs_seized", 2005)


def test_r21_it_prevents_trafficking() -> None:
    def channel(value: float):
        def edit(world, setting) -> None:
            world.organisations["channel"][CSTO] = value

        return edit

    opened = [0, 0]
    edits = [both(parameters(hazard_channel=1.0), channel(value)) for value in (0.0, 1.0)]
    for pair in branches("1994-06-01", edits, seeds=10, crises="both"):
        for place, life in enumerate(pair):
            crises = life.told(kinds.E_CRISIS_OPENED, organisation=None)
            opened[place] += int((crises["detail"] == kinds.TRAFFICKING).sum())
    assert opened[0] > 1.3 * opened[1]


def test_r21_crises_without_a_state_behind_them_are_answered() -> None:
    met, answered_ = Counter(), Counter()
    for life in lives(24, "both"):
        met.update(int(kind) for kind in life.told(kinds.E_CRISIS_OPENED, organisation=None)["detail"])
        answered_.update(int(one.ruling.crisis_kind) for one in life.ruled() if adopted(one))
    for kind in (kinds.TERROR, kinds.TRAFFICKING, kinds.DISASTER, kinds.INSURGENCY):
        assert met[kind] > 0 and answered_[kind] > 0, kinds.CRISIS_KINDS[kind]


# ----------------------------------------------------------------------------------------------------- R22: capabilities


def test_r22_air_defence_and_command_deter() -> None:
    def shield(value: float):
        def edit(world, setting) -> None:
            world.organisations["air_defence"][CSTO] = value
            # Air defence deters the clashes that hazards generate; living history has its own rule for attacks.
            setting.history["mode"], world.now["history_due"] = SCRIPTED, NEVER

        return edit

    strong = parameters(deterrence_air_defence=2.0)
    attacks, credibility = [0, 0], ([], [])
    for pair in branches("1994-06-01", [both(strong, shield(value)) for value in (0.0, 1.0)], seeds=12, crises="both"):
        for place, life in enumerate(pair):
            crises = life.told(kinds.E_CRISIS_OPENED, organisation=None)
            drawn = crises[np.isin(crises["detail"], (kinds.AGGRESSION, kinds.BORDER_CLASH))]
            attacks[place] += len(drawn)
            credibility[place].append(life.of_year("credibility", 2010))
    assert attacks[1] < attacks[0]
    assert mean(credibility[1]) > mean(credibility[0])


def test_r22_cheap_arms_make_readier_forces_at_the_leading_powers_cost() -> None:
    def discount(value: float):
        def edit(world, setting) -> None:
            world.organisations["arms_discount"][CSTO] = value

        return edit

    for dear, cheap in branches("2005-01-02", [discount(0.0), discount(1.0)], "2010-01-02", seeds=3):
        readiness = [float(life.world.states["readiness"][state("ARM")]) for life in (dear, cheap)]
        assert readiness[1] > readiness[0] + 0.05


def test_r22_the_201st_is_there_already() -> None:
    def away(world, setting) -> None:
        world.bases["status"][names().base("base-201")] = 2

    stem = trunk(like_the_record(), "2021-07-06")
    days, slow = [], parameters(lift_speed=600.0)
    for edit in (slow, both(slow, away)):
        arrived = force_used(stem, edit).told(kinds.E_ARRIVED, "RUS", "TJK")
        days.append(int(arrived["day"][0]))
    assert days[0] < days[1]


# ---------------------------------------------------------------------------------- R23: what if partners intervene


def intervention(edit, answers: dict, until: str = "2022-03-20") -> Life:
    """February 2022: the Secretary General's offer of peacekeepers for the Donbas, under other conditions."""
    return answered(branched(trunk(like_the_record(), "2022-02-17"), edit), answers, until)


def test_r23_mandate_host_and_all_members_are_needed() -> None:
    willing = {(kinds.CONSENT, "UKR"): 1, **votes_of(kinds.YES)}
    went = intervention(as_it_was, willing, "2022-02-24")
    assert went.granted("donbas_2022") == kinds.PEACEKEEPERS
    force = went.forces_for("donbas_2022")
    assert ids(force) == {"UKR"} and set(force["detail"]) == {kinds.PEACEKEEPERS}
    assert int(went.world.deployments["task"][went.world.deployments["serial"] == force["subject"][0]][0]) == kinds.GUARD
    for missing in ({(kinds.CONSENT, "UKR"): 0}, {(kinds.VOTE, "USA"): kinds.NO}, {(kinds.VOTE, "KAZ"): kinds.NO}):
        assert intervention(as_it_was, {**willing, **missing}).granted("donbas_2022") == kinds.NO_INSTRUMENT


def test_r23_what_each_member_fears_is_on_record() -> None:
    life = intervention(as_it_was, {(kinds.CONSENT, "UKR"): 1, **votes_of(kinds.YES)})
    motion = next(one for one in life.ruled("donbas_2022") if one.ruling.matter == kinds.USE_OF_FORCE and not one.ruling.reason)
    cast = {name: motion.votes[state(name)] for name in ("ARM", "BLR", "KAZ", "KGZ", "TJK")}
    for name, vote in cast.items():
        assert vote["term_ties_to_aggressor"] < 0, f"{name}: troops against a friend"
        assert vote["term_legality"] < 0 and vote["term_cost"] < 0, name
    fears = [sum(float(vote[f"term_{term}"]) for term in ("cost", "overstretch", "legality")) for vote in cast.values()]
    assert len(set(fears)) > 1, "members differ"


# ------------------------------------------------------------------------------------------------- R24: recognition


def recognisers(life: Life) -> set[str]:
    """Who has recognised what Russia asked for, Russia left out."""
    return {name for name in names().states if life.world.pairs["recognition"][state(name), state("RUS")]} - {"RUS"}


def test_r24_allies_evade_recognition() -> None:
    put = [life for life in lives() if any(int(one.ruling.matter) == kinds.RECOGNITION for one in life.ruled())]
    assert len(put) > 0.5 * len(lives())
    assert share(bool(recognisers(life)) for life in put) < 0.5
    assert mean(len(recognisers(life)) for life in put) < 1.0


def test_r24_the_precedent_is_what_holds_them_back_and_a_yes_binds_only_its_voter() -> None:
    recognised = [0, 0]
    for pair in branches("2008-08-28", [as_it_was, parameters(vote_recognition_precedent=0.0)], "2008-10-01"):
        for place, life in enumerate(pair):
            for one in life.ruled():
                if int(one.ruling.matter) == kinds.RECOGNITION:
                    yes = {name for name in names().states if one.votes["choice"][state(name)] == kinds.YES} - {"RUS"}
                    assert recognisers(life) == yes
                    recognised[place] += len(yes)
    assert recognised[1] > recognised[0] + PAIRED_SEEDS


# --------------------------------------------------------------------------------------------------------- headlines


def test_headlines_of_2024() -> None:
    for name in ("RUS", "BLR", "KAZ", "KGZ", "TJK"):
        assert share(life.is_in(name, 2024) for life in lives()) > 0.8, name
    for name in ("AZE", "GEO", "UZB"):
        assert share(life.is_in(name, 2000) for life in lives()) < 0.5, name


# ------------------------------------------------------------------------------------------------------------- the table


def test_r8_belarus_signs_the_rapid_reaction_force_in_october_2009() -> None:
    june, november = (trunk(1, on).space.world.seats["signed_force"][CSTO] for on in ("2009-07-01", "2009-11-01"))
    assert june[state("BLR")] == 0 and november[state("BLR")] == 1
    assert june[state("UZB")] == 0, "Uzbekistan never signed, it comes ad hoc"


def test_r8_who_signed_without_reserve_and_voted_yes_must_march() -> None:
    """The law leaves no other option (RR.2): even an utterly unwilling member sends its units."""
    stem = trunk(like_the_record(), "2021-07-06")
    life = force_used(stem, parameters(contribute_habit=-30.0))
    assert "RUS" in ids(life.told(kinds.E_ARRIVED)) and "RUS" not in ids(life.told(kinds.E_CONTRIBUTION_REFUSED))


def test_r12_the_post_of_secretary_general_goes_round_from_2017() -> None:
    for life in lives()[:20]:
        told = life.told(kinds.E_SECRETARY)
        assert len(told) >= 3
        assert told["day"].min() >= day("2017-01-01")


def test_r15_the_milk_war_may_make_belarus_stay_away() -> None:
    boycotts = [0, 0]
    for pair in branches("2009-06-05", [as_it_was, without("milk_war_2009")], "2009-10-01", seeds=100):
        for place, life in enumerate(pair):
            boycotts[place] += int(life.world.seats["boycott_until"][CSTO, state("BLR")]) > day("2009-06-06")
    assert boycotts[0] > boycotts[1]


def test_r16_protest_is_told() -> None:
    assert any(len(life.told(kinds.E_PROTEST, organisation=None)) for life in lives()[:60])


def test_r21_nothing_is_seized_before_the_operation_exists() -> None:
    for life in lives()[:5]:
        told = life.told(kinds.E_SEIZED)
        assert len(told) > 10 and told["day"].min() >= day("2003-11-01")


ROWS = {
    f"R{number}": tuple(
        test for name, test in sorted(globals().items()) if re.match(rf"test_r{number}_", name)
    )
    for number in range(1, 25)
}  # fmt: skip
"""The tests of each row; a row without one fails below."""


@pytest.mark.parametrize("number", range(1, 25))
def test_every_row_is_shown(number: int) -> None:
    assert ROWS[f"R{number}"], f"R{number} has no test"
    assert all(test.__module__ == __name__ for test in ROWS[f"R{number}"])


def test_no_test_stands_outside_the_table() -> None:
    rows = {name for name in vars(sys.modules[__name__]) if re.match(r"test_r\d", name)}
    assert rows == {test.__name__ for tests in ROWS.values() for test in tests}
