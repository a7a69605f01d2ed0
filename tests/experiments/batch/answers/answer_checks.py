"""Recount an answer's sentences and bars from the Parquet files, row by row and without the program's own totals."""

import html
import re
from collections import Counter
from statistics import median_low
from xml.etree import ElementTree

import polars as pl
import pytest

from sim.cli import main
from sim.experiments.batch.answers.batch import batch_answer
from sim.experiments.batch.answers.crisis import CrisisWords
from sim.experiments.batch.council.crisis_tables import HELP
from sim.experiments.batch.metadata_reader import read_summary
from sim.utils.escaping import columns, for_markdown

CLASS_OF = {measure: name for name, measures in HELP.items() for measure in measures}
RANK = {measure: [*HELP].index(name) for measure, name in CLASS_OF.items()}
ADVERBS = {None: (0.9, 1.0), "usually": (0.5, 0.9), "often": (0.3, 0.5), "sometimes": (0.1, 0.3), "seldom": (0.0, 0.1)}
ADVERB = "(?:(usually|often|sometimes|seldom) )?"
SHARE = r"in (no|every|[\d.]+)(?: % of)? (?:run|case)"
FATES = {
    "keeps its land": ("held", "settled"),
    "survives": ("held", "settled", "running", "frozen_line", "territory_lost"),
    "loses land": ("frozen_line", "territory_lost"),
    "falls|is undone": ("government_fallen",),
    "coup stands": ("held",),
    "ends in a settlement": ("settled",),
    "outlasts the run": ("running",),
}


def screen(capsys, *arguments):
    """Run a command into the folder `out`, and return its one screen as one line."""
    capsys.readouterr()
    assert main([*map(str, arguments), "--jobs", "1", "--out", "out"]) == 0
    printed = capsys.readouterr().out
    assert len(printed.splitlines()) <= 24 and max(map(columns, printed.splitlines())) <= 80, printed
    return " ".join(printed.split())


def page_text(folder):
    page = re.sub(r"<style>.*?</style>", "", (folder / "report.html").read_text(encoding="utf-8"), flags=re.DOTALL)
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", page)).split())


def assert_share(text, words, share):
    """Check the share that follows some words, if the text has them."""
    for number in re.findall(f"(?:{words}) {SHARE}", text):
        exact = {"no": 0.0, "every": 1.0}
        assert share == exact[number] if number in exact else abs(float(number) - 100 * share) <= 0.501, text


def assert_adverb(text, verb, share):
    low, high = ADVERBS[re.search(ADVERB + verb, text)[1]]
    assert share > 0.0 and low - 1e-9 <= share <= high + 1e-9, (text, share)


def assert_true_of_the_tables(folder):
    """Check a batch's answer against its tables, its page and its Markdown, and return it."""
    summary = read_summary(folder)
    answer, page = batch_answer(summary), page_text(folder)
    runs, *tables = (pl.read_parquet(folder / f"{name}.parquet") for name in ("runs", "crises", "decisions", "deployments"))
    appeals = tables[0].filter("appealed", organisation=summary["focus"])
    helped = (appeals["troops_arrived"] | appeals["own_help_arrived"]).sum()
    for words, count in (("ask for help", len(appeals)), ("get troops", helped)):
        for number in re.findall(rf"{words} (once|twice|[\d.]+)", " ".join([answer.sentence, *answer.facts]).removesuffix(".")):
            assert float({"once": 1, "twice": 2}.get(number, number)) == pytest.approx(count / len(runs), abs=0.051, rel=0.051)
    assert "never get" not in answer.sentence or not helped
    assert "No state asks" not in answer.sentence or appeals.is_empty()
    for words, column in (("is invoked", "defence_invoked"), ("is deployed", "rapid_force_served")):
        assert_share(answer.figures_text, words, (runs[column] > 0).mean())
    for ending in summary.get("endings", ()):
        assert_share(answer.sentence, f"ends as “{re.escape(ending['meaning'])}”", runs[f"ending_{ending['name']}"].mean())
    for course in summary["crisis_courses"]:
        assert_crisis(CrisisWords(summary, course), *tables)
    assert_fronts(folder, summary, answer, tables[0])
    markdown = (folder / "summary.md").read_text(encoding="utf-8")
    bars = [str(share) for crisis in answer.crises for share in crisis.help]
    bars += [str(share) for member in answer.members for share in member.ballots]
    for text in (answer.sentence, *answer.facts, *answer.measures, *answer.closing, *(one.vote for one in answer.crises), *bars):
        assert " ".join(text.split()) in page and for_markdown(text) in markdown
    return answer


def assert_fronts(folder, summary, answer, crises):
    """Check each front's sentence, and the labels, pies and table rows of its map."""
    sections = re.findall(r'<div class="front">(<svg.*?</svg>)(.*?)</section>', (folder / "report.html").read_text("utf-8"))
    for front, (drawing, beside) in zip(answer.fronts, sections, strict=True):
        event = next(one["event"] for one in summary["fronts"] if one["map"] is front.map)
        wars, drawing = crises.filter(event=event).drop_nulls("advance"), ElementTree.fromstring(drawing)
        km = re.search(r"about ([\d,]+) km|$", front.sentence)[1] or "0"
        assert float(km.replace(",", "")) == pytest.approx(median_low(wars["advance"]), rel=0.05, abs=0.55)
        fallen, retaken = (Counter(" ".join(wars[name].drop_nulls()).split()) for name in ("places_fallen", "places_retaken"))
        assert {*fallen, *retaken} <= {town.place["id"] for town in front.towns}
        labels, pies = (drawing.findall(f".//*[@class='{name}']") for name in ("town", "fallen"))
        for town, label, pie, row in zip(front.towns, labels, pies, beside.split('scope="row"')[1:], strict=True):
            falls, back = (100 * counts[town.place["id"]] / len(wars) for counts in (fallen, retaken))
            cells = re.findall(r"([\d.]+)&#160;%</td>", row)
            assert float(cells[-1]) == pytest.approx(back, abs=0.501) and town.name[-3:] in label.text
            if not town.place["starts_lost"]:
                shown = [cells[0], label.text.split()[-2], pie.get("stroke-dasharray").split()[0]]
                shown += re.findall(rf"and {re.escape(town.name)} in ([\d.]+)", front.sentence.replace("in none.", "in 0"))
                assert [*map(float, shown)] == pytest.approx([falls] * len(shown), abs=0.501)
                assert_share(front.sentence, f"{re.escape(town.name)} falls", falls / 100)


def what_came(row):
    if row["troops_arrived"] or row["own_help_arrived"]:
        return "troops" if row["troops_arrived"] else "own_help"
    name = CLASS_OF.get(row["best_response"], "nothing")
    return {"troops": "troops_promised", "talks": "nothing"}.get(name, name)


def assert_crisis(words, crises, decisions, forces):
    course, row = words.course, words.row()
    crises = crises.filter(pl.col("event").eq_missing(course["event"]), kind=course["kind"], target=course["target"])
    cases, total = crises.to_dicts(), len(crises)
    came = Counter(map(what_came, cases))
    assert {one.tone: round(one.value * total) for one in row.help} == came
    forces = forces.drop_nulls("arrived").join(crises, on=["seed", "crisis"], how="semi")
    told = " ".join([words.sentence(), *words.facts()])
    assert_share(told, "without the alliance", came["own_help"] / total)
    for number in re.findall(r"alone in another ([\d.]+)", told):
        assert float(number) == pytest.approx(100 * came["own_help"] / total, abs=0.501)
    if came["troops"]:
        by_council = forces.drop_nulls("organisation").unique(["seed", "crisis", "organisation"])["organisation"]
        assert_share(told, "sends troops", max(Counter(by_council).values()) / total)
    assert ("No ally sends troops" in told) == forces.is_empty()
    for verbs, outcomes in FATES.items():
        assert_share(told, verbs, sum(case["outcome"] in outcomes for case in cases) / total)
    for end in words.ends():
        own = [case for case in cases if (what_came(case) in ("troops", "own_help")) == end.title.startswith("With ")]
        counts = Counter(words.outcomes[case["outcome"]][0] for case in own if case["outcome"])
        assert {one.label: round(one.value * counts.total()) for one in end.outcomes} == counts
    for member in row.members:
        sent = [one for one in forces.group_by("seed", "crisis").agg(pl.sum(f"sent_{member.state}"))[:, -1] if one > 0]
        assert (member.sends, member.troops) == (len(sent) / total, round(median_low(sent or [0])))
    for example in words.examples():
        has_troops = {what_came(case) in ("troops", "own_help") for case in cases if case["seed"] == example.seed}
        assert ("no troops come" not in example.text) in has_troops
    if course["council"] is None:
        assert "appeals to no alliance" in row.appeal and not crises["appealed"].any()
    else:
        assert_vote(words, cases, decisions.filter(organisation=course["council"]))


def assert_vote(words, cases, decisions):
    course, row = words.course, words.row()
    appeals = [
        one for one in cases if (one["organisation"], CLASS_OF.get(one["sought"])) == (course["council"], course["request"])
    ]
    assert_adverb(row.appeal, "asks", len(appeals) / len(cases))
    granted, ballots, blocked, dropped = 0, Counter(), Counter(), []
    for case in appeals:
        motions = decisions.filter(seed=case["seed"], crisis=case["crisis"]).to_dicts()
        motions = [one for one in motions if one["business"] != "renewal"]
        motions = [one for one in motions if one["claim"] or CLASS_OF.get(one["instrument"]) == course["request"]]
        is_granted = RANK.get(case["response"], -1) >= RANK[case["sought"]]
        lost = [
            one for one in motions if not is_granted and one["no"] and one["verdict"] in ("objection", "vetoed", "not_enough_yes")
        ]
        granted += is_granted
        dropped += [one["opponents"] or "" for one in motions if one["verdict"] == "withdrawn" and not is_granted and not lost][
            :1
        ]
        for motion in (lost or [one for one in motions if one["yes"] + one["no"] + one["abstain"]])[-1:]:
            ballots.update((state, motion[f"vote_{state}"]) for state in course["votes"])
            blocked.update(words.name(state).lower() for state in course["votes"] if lost and motion[f"vote_{state}"] == "no")
    assert [one.share for one in words.steps()][:2] == [len(appeals) / len(cases), granted / len(cases)]
    if "agrees" in row.vote:
        assert_adverb(row.vote, "agrees", granted / len(appeals))
    if objector := re.search(f", as (.*?) {ADVERB}objects", row.vote):
        state = next(state for state in course["opponents"] if words.name(state) == objector[1])
        assert_adverb(row.vote, "dropped", len(dropped) / len(appeals))
        assert_adverb(row.vote, "objects", sum(f"{state}:" in one for one in dropped) / len(dropped))
    if blocker := re.match(f"(?:.*, but )?(.*?) {ADVERB}(blocks|votes it down)", row.vote):
        assert_adverb(row.vote, blocker[3], blocked[blocker[1].lower()] / len(appeals))
    for member in row.members:
        counts = [count for ballot in ("yes", "abstain", "no") if (count := ballots[member.state, ballot])]
        assert [one.value for one in member.ballots] == [count / sum(counts) for count in counts]
        assert member.sends or sum(counts) >= 0.1 * len(appeals)
