"""Summarise an organisation's charter in sentences, for the command line and the handbook."""

from collections.abc import Iterator

from sim.report.clause_phrases import CONTESTABLE
from sim.report.names import display_name
from sim.scenario.models.charters import Charter, Vote
from sim.scenario.models.name_index import Names
from sim.vocab import law

MEANING = {
    "attack": "a non-member attacks a member's territory",
    "border": "the same on a border that was never agreed",
    "quarrel": "one member attacks another",
    "meddling": "internal violence with foreign backing",
    "revolt": "unrest or insurgency at home",
    "terror": "terror at home",
    "trafficking": "smuggling of drugs and arms",
    "disaster": "flood, earthquake, epidemic",
    "pressure": "a gas cut, a blockade, a threat",
    "abroad": "troops would be deployed outside the members' territory",
    "coup": "power is taken or kept against the constitution",
    "atrocities": "a government kills its own people",
    "breach": "a member breaks the charter",
}
OTHERWISE = "otherwise"
HOW = {
    "consensus": "by consensus", "silence": "unless a member objects in time", "unanimity": "unanimously",
    "majority": "by majority", "leader": "by the leading power",
}  # fmt: skip
MATTER = {
    **dict.fromkeys(("statement",), "statement"), **dict.fromkeys(("mission", "aid", "mediation"), "aid"),
    **dict.fromkeys(("peacekeepers", "force", "defence"), "use_of_force"), "award": "procedure",
    **dict.fromkeys(("envoys_recalled", "travel_ban", "arms_ban", "trade_ban"), "sanctions"),
    **dict.fromkeys(("suspension", "expulsion"), "suspension"),
}  # fmt: skip
"""The voting matter of each measure. A consultation needs no vote."""


def how(vote: Vote, charter: Charter, organ: str | None = None) -> str:
    """Describe a vote's decision rule, the organ that takes it and who has a veto."""
    body = charter.organs.get(organ or vote.by or "")
    words = HOW.get(vote.rule, f"by {vote.rule}")
    if body is not None:
        words += f" of the {(body.name or display_name(organ or vote.by or '')).removeprefix('The ')}"
    if vote.veto:
        holders = ["each great power"] if isinstance(vote.veto, str) else vote.veto
        words += f", with a veto for {' and '.join(holders)}"
    return words + (", binding only those who vote yes" if vote.binds == "willing" else "")


def describe_habits(appeal: float, help: float) -> list[str]:
    """Return a sentence on an alliance's habits, given in logits; none if it has the scenario's usual ones."""
    text = f"by habit, not law: when an outside state attacks a member, appeals get {appeal:+g} and help {help:+g} logits"
    return [text] if appeal or help else []


def sentences(charter: Charter, names: Names, organisation: str, day: int) -> Iterator[str]:
    """Yield one sentence per clause of a charter, each citing the article in force on `day`."""
    place = names.organisation(organisation)

    def cited(function: str) -> str:
        return f"[{names.article(place, law.FUNCTIONS.index(function) + 1, day)}]"

    for case, meaning in (MEANING | {OTHERWISE: "any other crisis in a member state"}).items():
        measures = charter.measures_in(case)
        if not measures or case not in charter.in_case_of:
            continue
        top, power = measures[-1], charter.power_in(case)
        up_to = f"up to {display_name(top)}" if power and isinstance(power.may, str) else ", ".join(map(display_name, measures))
        needs = charter.needs_in(case)
        after = f", after {' and '.join(needs)}" if needs else ""
        decided = how(charter.vote_on(MATTER[top]), charter, power.by if power else None) if top in MATTER else "on request"
        yield f"{meaning}: {up_to}, {decided}{after}" + ("" if case == OTHERWISE else f" {cited(case)}")
    for case in charter.contestable:
        graver = law.GRAVER[case]
        power, rule = charter.power_in(graver), charter.vote_on("use_of_force").model_copy(update={"binds": "all"})
        decided = how(rule, charter, power.by if power else None)
        yield f"to make troops lawful, the council may rule that {CONTESTABLE[case].en}, {decided} {cited(graver)}"
    for matter, vote in charter.votes.items():
        if vote.veto:  # also where no case above leads to such a vote
            yield f"{'any other matter' if matter == 'default' else display_name(matter)}: {how(vote, charter)}"
    yield f"other alliances: {display_name(charter.other_alliances)} {cited('other_alliances')}"
    if charter.peace:
        yield f"no force among members {cited('peace')}"
    who = charter.open_to if isinstance(charter.open_to, str) else ", ".join(charter.open_to)
    yield f"open to {who}, {how(charter.vote_on('accession'), charter)} {cited('accession')}"
    for friend, top in charter.friends.items():
        yield f"{'an' if friend == 'observer' else 'a'} {friend} may ask for up to {display_name(top)} {cited('friends')}"
    leaving = (
        "no member may leave" if charter.exit_months is None else f"withdrawal requires {charter.exit_months:g} months' notice"
    )
    yield f"{leaving} {cited('exit')}"
    if charter.term:
        signed = "renewed by each member" if charter.term.renewed_by == "signature" else "renews automatically"
        yield f"a term of {charter.term.years:g} years, {signed} {cited('term')}"
    if charter.arrears_years:
        yield f"{charter.arrears_years:g} years of arrears cost the vote {cited('arrears')}"
    for name, organ in charter.organs.items():
        if organ.seats or organ.may:
            seats = f" of {organ.seats} members" if organ.seats else ""
            term = f", for {organ.months:g} months" if organ.months else ""
            own = f", may on its own initiative: {', '.join(map(display_name, organ.may))}" if organ.may else ""
            yield f"{organ.name or display_name(name)}{seats}{term}{own}"
