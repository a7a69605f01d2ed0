"""Build a batch's answer from its summary. The question is a world, a crisis that an author has added, or another change."""

from collections.abc import Iterator, Sequence

from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.crisis import CrisisWords
from sim.experiments.batch.answers.front import front_of
from sim.experiments.batch.answers.parts import Answer, Figure
from sim.experiments.batch.answers.questions import as_sentences, changing_overrides, in_sentence, open_questions, own_questions
from sim.experiments.batch.answers.warnings import VOID, is_void, warnings_of
from sim.experiments.batch.council import findings
from sim.experiments.batch.council.crises_block import crisis_title
from sim.experiments.batch.council.findings import Data
from sim.experiments.batch.request import sampled_inputs
from sim.experiments.formatting.numbers import percentage
from sim.experiments.formatting.tables import Block
from sim.utils.intervals import share

CRISES = {"drawn": "generated crises", "both": "with generated crises too"}
SAMPLED = {"coding": "coded quantities sampled", "parameters": "decision weights sampled"}
OLD_COUNTS = ("appeals", "granted_force")
MOST_CHANGES = 2
MOST_ENDINGS = 2


def batch_answer(summary: Data) -> Answer:
    """Return the answer of a batch, given its summary as `read_summary` returns it for any release."""
    runs, title = findings.completed_runs(summary), summary["scenario"]["title"]
    if summary.get("first_day", "")[:4] not in title:  # a title may name only the years of interest
        title += f", from {summary['first_day'][:4]}"
    if not runs:
        return Answer(_question(title, summary), "No run completed.", warnings=[*warnings_of(summary)])
    answer = Answer(_question(title, summary), _appeals_sentence(summary), chance=chance_sentence(runs))
    questions = as_sentences([(one["meaning"], one["value"]) for one in open_questions(summary)])
    answer = answer._replace(warnings=[*warnings_of(summary)], questions=questions, own_questions=own_questions(summary))
    if not findings.has_findings(summary):
        return answer._replace(closing=[findings.ending_text(summary)])
    crises = [CrisisWords(summary, course) for course in summary["crisis_courses"]]
    own = [one for one in crises if one.course["event"] in summary.get("own", {}).get("events", ())]
    caveats = [*filter(None, [findings.nuclear_text(summary)])]
    answer = answer._replace(measures=findings.measure_texts(summary, with_inherited=False), closing=caveats)
    if fronts := [*map(front_of, own)]:
        answer = answer._replace(advance=fronts[0].sentence if fronts[0] else "", fronts=[*filter(None, fronts)])
    if len(own) == 1:
        return _about_crisis(answer, own[0])
    answer = _about_world(answer, summary, crises)
    if own:
        return _about_several_crises(answer, own)
    if is_void(summary):
        return answer._replace(sentence=VOID, changed=changed_sentence(summary["variant"]["changes"]), facts=[answer.sentence])
    if variant := summary.get("variant", {}):  # without its parent's runs, a batch cannot say what a change causes
        return (
            answer._replace(changed=changed_sentence(variant["changes"]), parent=variant["parent"])
            if variant["changes"]
            else answer
        )
    return _about_invented_world(answer, summary)


def _question(title: str, summary: Data) -> str:
    """Return a title with the number of runs, the voting rule and every option that changes the results."""
    rule = summary.get("charter", {}).get("voting", "").partition(": ")[2].removesuffix(".")
    parts = [words.counted(findings.completed_runs(summary), "run")]
    parts += [f"without {summary['counts']['faulted']:,} that failed"] if summary["counts"]["faulted"] else []
    parts += [rule if rule.startswith("the ") else f"voting by {rule}"] if rule else []
    parts += [f"as recorded until {summary['record_until']}"] if "record_until" in summary else []
    parts += [CRISES[summary["crises"]]] if summary["crises"] in CRISES else []
    parts += [SAMPLED[name] for name in sampled_inputs(summary)]
    parts += [f"with {', '.join(overrides)}"] if (overrides := changing_overrides(summary)) else []
    parts += [f"agents {', '.join(agent_options(summary))}"] if agent_options(summary) else []
    return f"{words.short_title(title)}: {', '.join(parts)}"


def chance_sentence(runs: int) -> str:
    """Return how far chance may move a share of so many runs: half of the widest 95 % interval."""
    if runs == 1:
        return "A simulation, not a record. One run says nothing about what is likely."
    widest = share(runs // 2, runs)
    points = words.counted(round(50 * (widest.high - widest.low)) or 1, "point")
    return f"A simulation, not a record. Chance may move a share of runs by {points}."


def _appeals_sentence(summary: Data) -> str:
    """Return how often states appeal and get troops. Before format 3, results count only the council's answers."""
    if "gravest_appeals" not in summary:
        appeals, troops = (next(one["value"] for one in summary["statistics"] if one["name"] == name) for name in OLD_COUNTS)
        asked, sent = "the council answers an appeal", "grants troops"
    else:
        runs = findings.completed_runs(summary)
        appeals = sum(one["appeals"] for one in summary["gravest_appeals"]) / runs
        troops = sum(one["troops_arrived"] + one.get("own_help_only", 0) for one in summary["gravest_appeals"]) / runs
        asked, sent = "states ask for help", "get troops"
    if not appeals:
        return "No state asks the alliance for help."
    return (
        f"In an average run, {asked} {words.times(appeals)} and {f'{sent} {words.times(troops)}' if troops else f'never {sent}'}."
    )


def _about_crisis(answer: Answer, crisis: CrisisWords) -> Answer:
    year = crisis.row().year
    title = f"{crisis.title}, {year}" if year not in crisis.title else crisis.title
    return answer._replace(
        changed=f"The crisis: {title}.",
        sentence=crisis.sentence(),
        figures=[*crisis.steps()],
        facts=[*crisis.facts()],
        members=crisis.members(),
        ends=[*crisis.ends()],
        examples=[*crisis.examples()],
    )


def _about_several_crises(answer: Answer, own: Sequence[CrisisWords]) -> Answer:
    """Lead with the first of an author's crises, and say of each figure which of them it counts."""
    title = words.short_title(own[0].title)
    return answer._replace(
        sentence=f"{title}. {own[0].sentence()}",
        advance=f"In that war, {in_sentence(answer.advance)}" if answer.advance else "",
        figures=[one._replace(caption=f"{one.caption}, in any crisis") for one in answer.figures],
        figures_text=f"Counting every crisis of a run: {answer.figures_text}" if answer.figures_text else "",
    )


def _about_world(answer: Answer, summary: Data, crises: Sequence[CrisisWords]) -> Answer:
    has_questions = answer.questions or answer.own_questions
    is_covered = has_questions and findings.is_historical(summary)  # history's questions say more than its endings
    examples = ([example for example in one.examples() if example.is_grave] for one in crises)
    return answer._replace(
        figures=[*_council_figures(summary)],
        figures_text=findings.defence_text(summary),
        crises=[one.row() for one in crises],
        closing=[f"{findings.members_text(summary)}." if is_covered else findings.ending_text(summary), *answer.closing],
        examples=max(examples, key=len, default=[]),
    )


def _about_invented_world(answer: Answer, summary: Data) -> Answer:
    """Lead with the fate of a world whose record is a story: its first question, and its likeliest endings."""
    endings = sorted((one for one in summary["endings"] if one["value"]), key=lambda one: -one["value"])
    if len(endings) < 2 or not summary["record"] or findings.is_historical(summary):
        return answer
    first, second = endings[:MOST_ENDINGS]
    sentence = f"This world ends as “{first['meaning']}” {words.in_runs(first['value'])}{findings.meaning_of(first)}"
    other = f"The ending “{second['meaning']}” comes in {percentage(second['value'])} %{findings.meaning_of(second)}"
    closing = [findings.ending_text(summary, with_ending=False), *answer.closing[1:]]
    if not (asked := open_questions(summary)):
        return answer._replace(sentence=sentence, facts=[other], closing=closing, measures=findings.measure_texts(summary))
    fate = f"{asked[0]['meaning']} {words.in_runs(asked[0]['value'])}."
    questions = as_sentences([(one["meaning"], one["value"]) for one in asked[1:]])
    return answer._replace(sentence=f"{fate} {sentence}", facts=[other], closing=closing, questions=questions)


def _council_figures(summary: Data) -> Iterator[Figure]:
    runs, counts = findings.completed_runs(summary), findings.defence_counts(summary)
    article = findings.article_name(summary)
    captions = {
        "invoked": f"of runs see {article}{', the promise of collective defence,' * article.startswith('Article')} invoked",
        "adopted": "see it adopted",
        "deployed": f"of runs see the {findings.rapid_force_words(summary)} deployed",
    }
    return (Figure(f"{percentage(count / runs)} %", captions[name]) for name, count in counts.items())


def changed_sentence(changes: Sequence[str]) -> str:
    """Return the first few of some changes as one sentence."""
    rest = [f"and {len(changes) - MOST_CHANGES:,} more"] if changes[MOST_CHANGES:] else []
    return f"Changed: {'; '.join([*changes[:MOST_CHANGES], *rest]).removesuffix('.')}."


def own_crisis_block(summary: Data) -> Block:
    """Return the votes in the author's crisis as a table, without rows if there is none."""
    head, own = ("state", "yes", "abstains", "no", "its usual reason"), summary.get("own_crisis", {}).get("event")
    course = next((one for one in summary.get("crisis_courses", ()) if own and one["event"] == own), None)
    if course is None:
        return Block("The added crisis", "", head, [])
    crisis, rows = CrisisWords(summary, course), []
    for member in crisis.members():
        shares = {one.label: one.value for one in member.ballots}
        rows.append((member.name, *(f"{percentage(shares.get(ballot, 0.0))} %" for ballot in head[1:4]), member.reason))
    part = crisis.entry["runs"] / findings.completed_runs(summary)
    title = crisis_title(summary, crisis.entry) + f", in {percentage(part)} % of runs" * (part < 1.0)
    note = "Votes are the last on the commonest request, or on the ruling that it needs."
    return Block(title, note, head, rows or [("nobody votes", "", "", "", "")], texts=(0, 4))
