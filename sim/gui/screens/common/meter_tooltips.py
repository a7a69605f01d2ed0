"""The tooltips of Threat, Home and Trust: what each measures, what it is made of, what changed it, and each ally's ledger."""

from functools import partial

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.meter_causes import of_level, since
from sim.game.core.meters import Cause, causes_of, explain_meters
from sim.game.core.trust_ledger import AllyAccount, TrustLedger, trust_ledger
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.card_text import LEVEL_WORDS
from sim.gui.screens.common.cause_text import cause_words, labelled, shared_out, weightiest
from sim.gui.screens.common.icons import TERM_WORDS, signed
from sim.orders.meter_readings import risk_of
from sim.report.claims import motive_name
from sim.vocab import history
from sim.vocab.cards import LEVELS
from sim.vocab.number_format import percent

SEEN = 0.05
"""Logits below which a motive of an ally is not listed."""


def risk_words(points: float) -> str:
    """Format the yearly risk behind a reading of Threat, or behind 100 less Home."""
    risk = risk_of(points)
    return percent(risk, 1 if risk < 0.1 else 0)


def meter_tip(cabinet: Cabinet, level: str) -> Tip:
    """Return a meter's tooltip. Its rows add up to the reading, and the last one opens the changes since last month."""
    game, ledger, name = cabinet.game, cabinet.ledger, translate(LEVEL_WORDS[level])
    if ledger.is_recorded:
        return Tip(name, note=translate("Recorded by an earlier version. It is converted when you play on."))
    place, trust = LEVELS.index(level), trust_ledger(game.space, game.setting, game.names, cabinet.state)
    reading = round(ledger.levels[place])
    found = of_level(causes_of(explain_meters(game.space, game.setting, game.names, cabinet.state)), level)
    accounts = {ally.state: ally for ally in trust.allies} if level == "trust" else {}
    found += [Cause(level, "ally", ally, 0.0) for ally in accounts if all(cause[1:3] != ("ally", ally) for cause in found)]
    rows = [
        TipRow(
            cause_words(cabinet, cause), signed(by, 0),
            tip=partial(ally_tip, cabinet, accounts[cause.about], trust.upheld is not None) if cause.sort == "ally" else None,
        )
        for cause, by in zip(found, shared_out(found, reading), strict=True) if by or cause.sort == "ally" or not reading
    ]  # fmt: skip
    moved = reading - round(ledger.past[max(0, len(ledger.past) - 2)][1][place])
    if moved:
        words = translate("change since last month: {by}", by=signed(moved, 0))
        rows.append(TipRow(words, tip=partial(change_tip, cabinet, level, moved)))
    return Tip(name, translate("what it is made of"), rows, meaning(cabinet, level, trust), total=(name, str(reading)))


def meaning(cabinet: Cabinet, level: str, trust: TrustLedger) -> str:
    """Return what a meter measures, with today's probability."""
    levels, names = cabinet.ledger.levels, cabinet.game.names
    if level == "trust":
        if not trust.organisation:
            return translate("The chance that allies send troops if you are attacked. You have no allies.")
        if not trust.attacker:
            words = translate("The chance, in per cent, that your allies grant and send troops if armed groups attack you.")
            ruling = translate("The council would first have to rule that they are directed from abroad.")
        else:
            words = translate(
                "The chance, in per cent, that your allies grant and send troops if {state} attacks you.",
                state=names.text("states", names.state(trust.attacker)),
            )
            ruling = translate("The council would first have to rule that it is an armed attack, not a border incident.")
        return f"{words} {ruling}" if trust.upheld is not None else words
    if level == "threat":
        words = translate(
            "The risk of an invasion or a rising within a year, with the fighting under way: {risk}.",
            risk=risk_words(levels.threat),
        )
    else:
        words = translate(
            "Your hold on power. The risk of being overthrown or voted out within a year is {risk}.",
            risk=risk_words(100.0 - levels.home),
        )
        if (day := next_election(cabinet)) is not None:
            words += " " + translate("Your term ends with an election on {date}.", date=format_day(day))
    words += " " + translate("50 points are a risk of 1 in 20, and twice the risk is about 10 points.")
    if cabinet.game.setting.history["mode"][0] == history.SCRIPTED:
        words += " " + translate("This scenario follows its script, so the risk is only an estimate.")
    return words


def next_election(cabinet: Cabinet) -> int | None:
    """Return the day of the next regular election in the player's state, or None if it holds none."""
    game = cabinet.game
    if game.setting.history["mode"][0] != history.LIVING:
        return None
    government = game.space.world.governments[game.names.state(cabinet.state)]
    return int(government["next_election"]) if government["regime"] == history.DEMOCRACY else None


def change_tip(cabinet: Cabinet, level: str, moved: int) -> Tip:
    """Return the causes of a meter's change since the start of last month."""
    shares = weightiest(labelled(cabinet, of_level(since(cabinet), level), moved))
    rows = [TipRow(words, signed(by, 0)) for words, by in shares]
    total = translate("since last month"), signed(moved, 0)
    return Tip(translate(LEVEL_WORDS[level]), translate("what changed it"), rows, total=total)


def ally_tip(cabinet: Cabinet, ally: AllyAccount, is_ruling: bool = False) -> Tip:
    """Return an ally's ledger: every motive of its vote on troops or their ruling, and what lies behind the personal ones."""
    names = cabinet.game.names
    terms = sorted(((motive_name(name, is_ruling), by) for name, by in ally.terms.items()), key=lambda term: -abs(term[1]))
    rows = [TipRow(translate(TERM_WORDS.get(name, name)), signed(by, 1)) for name, by in terms if abs(by) >= SEEN]
    note = translate(
        "Out of 100: relations {affinity}, favours that it owes you {debt}, its grudge against you {grievance}.",
        affinity=signed(100 * ally.affinity, 0), debt=signed(100 * ally.debt, 0), grievance=f"{100 * ally.grievance:.0f}",
    )  # fmt: skip
    note += " " + translate("Your votes, troops, money and promises change them.")
    if ally.blocks > 0.0:
        note += " " + translate("The chance that it blocks this is {chance}.", chance=percent(ally.blocks))
    title, total = names.text("states", names.state(ally.state)), (translate("chance of a yes"), percent(ally.yes))
    about = translate("its vote on a ruling for you" if is_ruling else "its vote on the strongest force for you")
    return Tip(title, about, rows, note, total=total)
