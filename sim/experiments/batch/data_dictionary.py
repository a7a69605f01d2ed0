"""The data dictionary: the unit, meaning and values of each result column. It is embedded in the Parquet files."""

import json
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from sim.experiments.batch.measures import COLUMN, ENDING, QUESTION
from sim.experiments.batch.statistics import STATISTICS
from sim.experiments.batch.yearly_totals import QUANTITIES
from sim.rules.vocab import deals, history, kinds, law, theatre
from sim.rules.world.tables.log import YEARS
from sim.rules.world.uncertainty import drawn_parameters

KEY = "article4:columns"
"""The Parquet metadata key of the dictionary, which is JSON mapping each column to its unit, meaning and values."""


class Column(NamedTuple):
    """The description of a column."""

    unit: str
    meaning: str


RUN = {
    "seed": Column("", "the run's random seed; it identifies the run in every table and pairs it across scenarios"),
    "faulted": Column("", "before 0.8.0: the run ended with an error and is in no mean. Such a run now ends its batch"),
}
RUNS = RUN | {
    "fault": Column("", "the error that ended the run early"),
    "fault_day": Column("date", "date of that error"),
    "last_day": Column("date", "the last day that was simulated"),
    "lost_deployments": Column("count", "before 0.8.0: deployments omitted because the run's list was full"),
    "lost_deals": Column("count", "offers and deals omitted because the run's list was full"),
}
CRISES = RUN | {
    "crisis": Column("", "number of the crisis within its run, as in `decisions` and `deployments`"),
    "date": Column("date", "its first day; a recorded war and its sequels may be moved from the date of their event"),
    "event": Column("", "the scripted event behind it; null for a randomly generated crisis"),
    "kind": Column("", "its kind when it began; a border clash may grow into aggression"),
    "target": Column("", "the state in crisis, whether or not it belongs to an alliance"),
    "aggressor": Column("", "the state named as the aggressor"),
    "intensity": Column("index", "intensity on the first day, from 0 to 1"),
    "peak": Column("index", "highest intensity"),
    "risk": Column("", "the risk that living history weighed: force, clash, war, fall, rising or coup; null if it weighed none"),
    "chance": Column("share", "the yearly chance of that risk on the first day, before the record is taken into account"),
    "expected_troops": Column(
        "share", "the attacker's chance that allies would send troops; null unless it weighed a war on an ally"
    ),
    "appealed": Column("", "the target asked an organisation for help; offers and officials' remarks are no appeals"),
    "organisation": Column(
        "", "the one in focus if the target appealed to it; else the first that it appealed to; else the first that acted unasked"
    ),
    "also_asked": Column("", "other organisations that the target appealed to, separated by spaces"),
    "sought": Column("", "the highest measure asked of `organisation`; null without an appeal"),
    "ruling": Column(
        "", "`upheld` if its council ever ruled the crisis an attack or meddling, else `rejected`; null without a vote"
    ),
    "response": Column("", "the strongest measure that `organisation` took; null without an organisation"),
    "best_response": Column("", "the strongest measure that any organisation took"),
    "troops_arrived": Column("", "a force in `deployments` arrived for this crisis, from any organisation"),
    "own_help_arrived": Column("", "troops arrived that an alliance's leading power sent on its own"),
    "rapid_force_arrived": Column("", "units of a rapid reaction force arrived, under whichever measure"),
    "days_to_half": Column("days", "from its first day until half of a council's force was in place; null if none ever was"),
    "help_bought": Column("", "the target paid a price in independence for a leading power's own troops"),
    "renewals": Column("count", "votes that kept a council's force in the fight for another term"),
    "mandate_lapsed": Column("", "a vote on such a renewal failed while the fighting went on"),
    "departures": Column("count", "allies that left a war on a front out of weariness, or any fight after being outvoted"),
    "price_paid": Column("index", "the dependence that the target took on for such troops, or for the lifting of caveats"),
    "reaction": Column(
        "", "the attacker's last reaction to an answer on troops: withdrew, held or pressed_on; null if it had none"
    ),
    "ended": Column("date", "its last day; null if it outlasted the run"),
    "outcome": Column("", "how the fighting ended, or `running`; null for a crisis without fighting"),
    "lost": Column("", "the target lost land or its government; null for a crisis without fighting"),
    "dead": Column("persons", "fighters and civilians killed; null for a crisis without fighting"),
    **{
        f"motive_{name}": Column("logit", f"the attacker's motive `{name}`; null unless `risk` is force, clash or war")
        for name in history.ATTACK_MOTIVES
    },
    "advance": Column("km", "the attacker's furthest advance along its road; null unless the crisis is fought on a front"),
    "places_fallen": Column("", "ids of the places that the attacker captured on a front, in order and separated by spaces"),
    "places_retaken": Column("", "the same for the places that the defender won back by fighting, and not at the peace"),
}
DECISIONS = RUN | {
    "date": Column("date", "date of the decision"),
    "organisation": Column("", "the organisation whose council decided"),
    "event": Column("", "the scripted event behind the motion; null for a randomly generated crisis"),
    "crisis": Column("", "number of the crisis within its run; 0 for a motion unrelated to a crisis"),
    "crisis_kind": Column("", "kind of the crisis"),
    "target": Column("", "the state that the motion concerns"),
    "aggressor": Column("", "the state named as the aggressor"),
    "matter": Column("", "the subject of the vote"),
    "motion": Column("", "number of the motion within its run"),
    "business": Column("", "the kind of routine business, or `renewal` of a mandate; null for any other motion"),
    "seat": Column("", "the status that a membership motion would grant"),
    "asked_on": Column("date", "date on which the matter first came before the council"),
    "asked": Column("", "the measure originally requested"),
    "claim": Column("", "in a ruling, what the crisis is claimed to be: `attack` or `meddling`; null for any other motion"),
    "instrument": Column("", "the measure put to this vote; null in a ruling"),
    "granted": Column("", "the measure granted; `none` if the motion failed; null in a ruling, which grants nothing"),
    "verdict": Column("", "result of the vote; null if the motion was inadmissible"),
    "reason": Column("", "why the motion was inadmissible"),
    "article": Column("", "the deciding article, as the organisation cites it on that date"),
    "function": Column("", "the legal function of that article"),
    "holdout": Column("", "the member for whose vote the request was reduced; null if it was not"),
    "attempt": Column("count", "number of earlier votes on this measure"),
    "last": Column("", "no further vote follows: this is the answer to the appeal"),
    "yes": Column("count", "votes in favour"),
    "no": Column("count", "votes against"),
    "abstain": Column("count", "abstentions"),
    "absent": Column("count", "members that were absent"),
    "barred": Column("count", "members without a vote on this matter"),
    "opponents": Column("", "in a withdrawn motion, the members that were unlikely to vote yes, each as `STATE:motive`"),
    "stated_reasons": Column("", "in a crisis, what most sets each voter apart from the other side, as `STATE:motive`"),
}
DEPLOYMENTS = RUN | {
    "organisation": Column("", "the organisation that sent the force; null for a patron's own help"),
    "instrument": Column("", "kind of force; null for a patron's own help"),
    "host": Column("", "the host state"),
    "event": Column("", "the scripted event behind the deployment; null for a randomly generated crisis"),
    "crisis": Column("", "number of the crisis within its run, as in `crises`"),
    "decided": Column("date", "date of the decision"),
    "arrived": Column("date", "date on which the first troops arrived; null if none did"),
    "half_strength": Column("date", "date on which half of the troops that set out were in place; null if they never were"),
    "left": Column("date", "date of the withdrawal order; null if the force is still deployed"),
    "gone": Column("date", "date on which the withdrawal was complete"),
    "planned": Column("persons", "planned strength"),
    "troops": Column("persons", "troops that arrived"),
    "rapid_force_troops": Column(
        "persons", "in collective defence, the units of the rapid reaction force that set out; else null"
    ),
    "days_in_place": Column("days", "from the first arrival to the withdrawal order, or to the end of the scenario"),
    "days_until_gone": Column("days", "from the first arrival to the completed withdrawal"),
    "still_there": Column("", "in place on the last day"),
}
DEALS = RUN | {
    "date": Column("date", "date of the offer"),
    "organisation": Column("", "the organisation concerned"),
    "giver": Column("", "the state that pays"),
    "taker": Column("", "the state that is paid"),
    "proposer": Column("", "the one of the two that proposed it"),
    "give": Column("", "what the giver hands over or promises"),
    "money": Column("million USD", "what the giver spends at once"),
    "get": Column("", "what the taker promises; null for a one-sided promise"),
    "motion": Column("", "number of the motion on which a vote is bought, as in `decisions`"),
    "accepted": Column("", "the offer became a deal"),
    "probability": Column("share", "the probability of acceptance; 1 for a scripted deal"),
    "give_status": Column("", "the giver's side at the end: owed, kept, broken or lapsed; null without a deal"),
    "get_status": Column("", "the same for the taker's side"),
    "finished": Column("date", "date on which it was refused, or nothing was owed any more"),
    "motive_worth": Column("logit", "what the answering state would gain"),
    "motive_reluctance": Column("logit", "what it would give up"),
    "motive_leverage": Column("logit", "the rent for a pivotal vote"),
    "motive_relations": Column("logit", "its goodwill towards the other state"),
}
SUMMED_YEARS = {
    "year": Column("", "the year; values refer to its last day"),
    "quantity": Column("", "the quantity reported; `member`: the share of runs in which the state is a member"),
    "state": Column("", "the state; null for a quantity of the organisation"),
    "n": Column("count", "runs that reached this day"),
    "value": Column("", "mean or proportion over those runs"),
    "low": Column("", "lower end of its 95 % interval"),
    "high": Column("", "upper end of its 95 % interval"),
}
A_YEAR = RUN | {field.name: Column(field.unit, field.meaning) for field in YEARS.fields}
TABLES: Mapping[str, Mapping[str, Column]] = {
    "runs": RUNS | {statistic.name: Column(statistic.unit, statistic.meaning) for statistic in STATISTICS},
    "crises": CRISES,
    "decisions": DECISIONS,
    "deployments": DEPLOYMENTS,
    "deals": DEALS,
    "series": A_YEAR,
    "years": SUMMED_YEARS,
    "draws": {
        "first_seed": Column("", "seed of the first run with this parameter sample"),
        "last_seed": Column("", "seed of the last run with this parameter sample"),
        **{parameter.name: Column(parameter.unit, parameter.meaning) for parameter in drawn_parameters()},
    },
}
"""The columns that do not depend on the scenario, by table."""
OF_A_STATE = {
    "member": Column("", "the state is a member of the organisation in focus at the end"),
    "status": Column("", "the state's membership status in the organisation in focus; `ended` if it no longer exists"),
    "refusal": Column("share", "the chance that the state would refuse the terms at the end, in place of a plain treaty"),
    "vote": Column("", "the state's vote; null if it was not on the council"),
    "p": Column("share", "the probability that the state would vote yes"),
    "why": Column("", "the motive that explains the state's vote; null if the built-in judgement did not cast one"),
    "sent": Column("persons", "the state's troops that arrived"),
    "agent": Column("", "the state's agent cast the vote; `p` is then what the built-in judgement would have done"),
    "motive": Column("logit", "the named motive that the state's agent added to its vote"),
    "opinion": Column("share", "domestic support for the organisation in focus on 31 December"),
    "grievance": Column("index", "disappointment with the organisation in focus on 31 December"),
    "stability": Column("index", "stability of the state on 31 December"),
}
"""Prefixes of the per-state columns, such as `member_KAZ`."""
REACTIONS = ("none", "withdrew", "held", "pressed_on")


def _but(words: Sequence[str], none: int) -> tuple[str, ...]:
    return tuple(word for place, word in enumerate(words) if place != none)


VALUES: Mapping[tuple[str, ...], Sequence[str]] = {
    ("kind", "crisis_kind"): _but(kinds.CRISIS_KINDS, kinds.NO_CRISIS),
    ("sought", "response", "best_response", "asked", "instrument", "granted"): kinds.INSTRUMENTS,
    ("outcome",): theatre.OUTCOMES,
    ("verdict",): _but(kinds.VERDICTS, kinds.NO_VERDICT),
    ("reason",): _but(kinds.REASONS, kinds.NO_REASON),
    ("risk",): _but(history.RISKS, history.NO_RISK),
    ("ruling",): _but(law.RULINGS, law.UNRULED),
    ("reaction",): _but(REACTIONS, kinds.NO_ESCALATION),
    ("matter",): kinds.MATTERS,
    ("business",): _but(deals.BUSINESS, deals.NO_BUSINESS),
    ("claim",): law.CASES,
    ("function",): law.FUNCTIONS,
    ("give", "get"): deals.TERMS,
    ("give_status", "get_status"): _but(deals.STATUSES, deals.NOT_OWED),
    ("seat", "status_STATE"): kinds.SEAT_STATUSES,
    ("vote_STATE",): _but(kinds.CHOICES, kinds.NO_CHOICE),
    ("why_STATE",): kinds.VOTE_TERMS,
    ("fault",): _but(kinds.FAULTS, kinds.NO_FAULT),
    ("quantity",): (*QUANTITIES, "member"),
}
"""The words that some columns can hold. Other texts are ids of the scenario."""


def column(table: str, name: str, measures: Mapping[str, Column] | None = None) -> Column:
    """Return the description of a column. Raises KeyError if there is none."""
    if name in TABLES[table]:
        return TABLES[table][name]
    if name.startswith(COLUMN):
        return (measures or {}).get(name) or Column("", "a measure defined in the scenario's `measures` section")
    if name.startswith(QUESTION):
        return (measures or {}).get(name) or Column("share", "1 if the statement of one of the `questions` is true, and else 0")
    if name == ENDING:
        return Column("", "the first of the scenario's `endings` that holds on the last day; empty if none does")
    if name.startswith(f"{ENDING}_"):
        return Column("", f"whether the run has the ending `{name.removeprefix(f'{ENDING}_')}`")
    return OF_A_STATE[name.partition("_")[0]]


def metadata(table: str, names: Iterable[str], measures: Mapping[str, Column]) -> dict[str, str]:
    """Return the Parquet metadata that describes the named columns of a table."""
    told: dict[str, dict[str, object]] = {name: column(table, name, measures)._asdict() for name in names}
    for name, entry in told.items():
        key = name if name in TABLES[table] else f"{name.partition('_')[0]}_STATE"
        if words := next((words for columns, words in VALUES.items() if key in columns), None):
            entry["values"] = words
    return {KEY: json.dumps(told, ensure_ascii=False)}
