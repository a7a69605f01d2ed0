"""The assignment of convoys as moves, and the fleet as text and data."""

from collections.abc import Callable, Iterator
from datetime import date
from functools import partial

from sim.game.turns.questions import Description, Facts, Move
from sim.game.view.convoy_text import describe_change, describe_stock, describe_trend
from sim.game.view.convoys import RESERVE, Convoys, Fleet, Line
from sim.game.view.situation import format_points, localise
from sim.utils.language.translation import translate


def convoy_moves(seen: Convoys) -> Iterator[Move]:
    """Yield today's lawful assignments, with ids such as `assign:cuba-oil:1`, `assign:cuba-oil:ministers` and `reserve:1`."""
    for line, convoys in seen.choices():
        order = seen.order(line, convoys)
        id = f"reserve:{convoys}" if line == RESERVE else f"assign:{line}:{'ministers' if convoys is None else convoys}"
        numbers = partial(dict, line=line or None, convoys=convoys, influence=0.0, million=0.0)
        describe = partial(_describe_move, seen, line, convoys, numbers())
        yield Move(id, "decision", partial(seen.game.give, order), describe, order, estimate=numbers)


def assignment_label(seen: Convoys, line: str, convoys: int | None) -> str:
    """Return the name of one of `Convoys.choices`."""
    names = seen.game.names
    if line == RESERVE:
        return translate("convoys kept for troops: {n}", names.language, n=convoys)
    name = localise(names, seen.game.scenario.supplies[line].name)
    if convoys is None:
        return translate("{line}: leave it to ministers", names.language, line=name)
    return translate("{line}: hold its convoys at {n}", names.language, line=name, n=convoys)


def assignment_effects(seen: Convoys, line: str, convoys: int) -> list[str]:
    """Return what one of `Convoys.choices` would change."""
    fleet, names = seen.fleet(), seen.game.names
    assert fleet is not None
    effects = describe_change(fleet, seen.preview(line, convoys), names)
    if line != RESERVE and convoys != fleet.count(line):
        effects.append(translate("days before it can be changed again: {n}", names.language, n=fleet.line(line).commitment))
    return effects


def _describe_move(seen: Convoys, line: str, convoys: int | None, numbers: Facts) -> Description:
    label = assignment_label(seen, line, convoys)
    if convoys is None:
        return Description(label, numbers)
    effects = assignment_effects(seen, line, convoys)
    return Description(f"{label} ({'; '.join(effects)})" if effects else label, {**numbers, "effects": effects}, label)


def describe_fleet(seen: Convoys, fleet: Fleet) -> Description:
    """Describe what a fleet's convoys carry, and the stocks that they fill."""
    names = seen.game.names
    amounts = {
        "total": fleet.total, "with_troops": fleet.with_troops, "reserved": fleet.reserved, "idle": fleet.idle,
        "awaited": fleet.awaited,
    }  # fmt: skip
    head = translate(
        "Convoys of {state}: {total} in all, {with_troops} with troops, {reserved} kept for troops, {idle} idle, "
        "{awaited} awaited by troops.",
        names.language, state=names.text("states", names.state(fleet.state)),
        **{key: format_points(round(amount, 3), names.language) for key, amount in amounts.items()},
    )  # fmt: skip
    facts = {"state": fleet.state, **{key: round(amount, 2) for key, amount in amounts.items()}}
    text = "\n".join([head, *(f"  {line.name}: {line_status(line, names.language)}." for line in fleet.lines)])
    return Description(text, {"convoys": facts | {"lines": [_line_facts(line) for line in fleet.lines]}})


def line_status(line: Line, language: str, format_day: Callable[[date], str] | None = None) -> str:
    """Describe a supply line's convoys, its stock and who assigns it."""
    counts = {key: format_points(getattr(line, key), language) for key in ("assigned", "sailing", "promised")}
    parts = [translate("{assigned} assigned, {sailing} sailing, {promised} promised", language, **counts)]
    if line.stock is not None and line.is_assignable:
        parts += [describe_stock(line.stock, language), describe_trend(line.stock, language)]
    if not line.is_assignable:
        parts.append(translate("cannot be reassigned", language))
    elif line.locked_until is not None:
        parts.append(
            translate("at sea until {day}", language, day=format_day(line.locked_until) if format_day else line.locked_until)
        )
    elif not line.is_manual:
        parts.append(translate("left to ministers", language))
    return "; ".join(parts)


def _line_facts(line: Line) -> Facts:
    stock = line.stock and {key: round(value, 2) for key, value in line.stock._asdict().items()}
    return {
        "id": line.id, "to": line.receiver or None, "route": line.route or None,
        **{key: round(getattr(line, key), 2) for key in ("assigned", "promised", "sailing", "shipped")},
        "assignable": line.is_assignable, "manual": line.is_manual,
        "locked_until": line.locked_until and line.locked_until.isoformat(), "stock": stock,
    }  # fmt: skip
