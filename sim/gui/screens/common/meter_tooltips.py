"""The tooltips of Threat, Home and Trust: what each measures, what it is made of, what changed it, and each ally's ledger."""

from functools import partial

from sim.game.core.trust_ledger import AllyAccount
from sim.game.view.meters import METER_NAMES, describe_cause
from sim.game.view.situation import (
    Situation,
)
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.cause_text import change_tip
from sim.gui.screens.common.icons import motive_label, signed
from sim.narration.claims import motive_name
from sim.rules.orders.meter_readings import risk_of
from sim.rules.vocab import history
from sim.rules.vocab.deeds import MOST_FAVOURS
from sim.rules.vocab.number_format import percent
from sim.scenario.models.name_index import Names

SEEN = 0.05
"""Logits below which a motive of an ally is not listed."""


def risk_words(points: float) -> str:
    """Format the yearly risk behind a reading of Threat, or behind 100 less Home."""
    risk = risk_of(points)
    return percent(risk, 1 if risk < 0.1 else 0)


def meter_tip(situation: Situation, level: str) -> Tip:
    """Return a meter's tooltip. Its rows add up to the reading, and the last one opens the changes since last month."""
    names, name = situation.game.names, translate(METER_NAMES[level])
    if situation.game.cabinets[situation.state].ledger.is_recorded:
        return Tip(name, note=translate("Recorded by an earlier version. It is converted when you play on."))
    trust, reading = situation.trust_ledger(), round(situation.meters()[level])
    accounts = {ally.state: partial(ally_tip, names, ally, trust.upheld is not None) for ally in trust.allies}
    rows = [
        TipRow(translate_term(describe_cause(names, cause)), signed(by, 0), tip=accounts[cause.about] if is_ally else None)
        for cause, by in situation.meter_causes(level)
        if (is_ally := cause.sort == "ally") or by or not reading
    ]
    if (change := situation.recent_change(level)).by:
        label = translate("change since last month: {by}", by=signed(change.by, 0))
        rows.append(TipRow(label, tip=partial(change_tip, change, translate("since last month"))))
    return Tip(name, translate("what it is made of"), rows, describe_meter(situation, level), total=(name, str(reading)))


def describe_meter(situation: Situation, level: str) -> str:
    """Return what a meter measures, with today's probability."""
    meters, trust, names = situation.meters(), situation.trust_ledger(), situation.game.names
    if level == "trust":
        if not trust.organisation:
            return translate("The chance that allies send troops if you are attacked. You have no allies.")
        words = translate(
            "The chance, in per cent, that your allies grant and send troops if you are attacked. "
            "Each attacker counts by its risk."
        )
        if not trust.attacker:
            votes = translate("The votes shown are for an attack by armed groups.")
            ruling = translate("The council would first have to rule that they are directed from abroad.")
        else:
            attacker = names.text("states", names.state(trust.attacker))
            votes = translate("The votes shown are for an attack by {state}.", state=attacker)
            ruling = translate("The council would first have to rule that it is an armed attack, not a border incident.")
        if situation.is_appealing():
            words += " " + translate("This is about a future attack. Your present appeal has its own chance.")
        return " ".join([words, *([votes] if trust.allies else []), *([ruling] if trust.upheld is not None else [])])
    if level == "threat":
        words = translate(
            "The risk of an invasion or a rising within a year, with the fighting under way: {risk}.",
            risk=risk_words(meters["threat"]),
        )
    else:
        words = translate(
            "Your hold on power. The risk of losing office within a year is {risk}.",
            risk=risk_words(100.0 - meters["home"]),
        )
        if (day := next_election(situation)) is not None:
            words += " " + translate("Your term ends with an election on {date}.", date=format_day(day))
    words += " " + translate("50 points are a risk of 1 in 20, and twice the risk is about 10 points.")
    if situation.game.setting.history["mode"][0] == history.SCRIPTED:
        words += " " + translate("This scenario follows its script, so the risk is only an estimate.")
    return words


def next_election(situation: Situation) -> int | None:
    """Return the day of the next regular election in the player's state, or None if it holds none."""
    game = situation.game
    if game.setting.history["mode"][0] != history.LIVING:
        return None
    government = game.space.world.governments[game.names.state(situation.state)]
    return int(government["next_election"]) if government["regime"] == history.DEMOCRACY else None


def ally_tip(names: Names, ally: AllyAccount, is_ruling: bool = False) -> Tip:
    """Return an ally's ledger: every motive of its vote on troops or their ruling, and what lies behind the personal ones."""
    terms = sorted(((motive_name(name, is_ruling), by) for name, by in ally.terms.items()), key=lambda term: -abs(term[1]))
    rows = [TipRow(motive_label(name), signed(by, 1)) for name, by in terms if abs(by) >= SEEN]
    note = translate(
        "Out of 100: relations {affinity}, favours that it owes you {debt}, its grudge against you {grievance}.",
        affinity=signed(100 * ally.affinity, 0), debt=signed(100 * ally.debt / MOST_FAVOURS, 0),
        grievance=f"{100 * ally.grievance:.0f}",
    )  # fmt: skip
    note += " " + translate("Your votes, troops, money and promises change them.")
    if ally.blocks > 0.0:
        note += " " + translate("The chance that it blocks this is {chance}.", chance=percent(ally.blocks))
    title, total = names.text("states", names.state(ally.state)), (translate("chance of a yes"), percent(ally.yes))
    about = translate("its vote on a ruling for you" if is_ruling else "its vote on the strongest force for you")
    return Tip(title, about, rows, note, total=total)
