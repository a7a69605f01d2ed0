"""Tooltips that explain a number as a sum of named causes, and show how it has changed.

The parts are the terms of the function that computes the number (`sim.dynamics.relations.cohesion_of_members`,
`sim.dynamics.economy`), read from the same columns.
"""

from collections.abc import Callable, Sequence

import numpy as np

from sim.compiler import call
from sim.dynamics.economy import influence_cap, influence_income
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.number_format import format_number
from sim.gui.screens.common.icons import money, signed
from sim.gui.view_state import View
from sim.vocab.number_format import percent


def causes(view: View, id: str, name: str, past: Sequence[float]) -> Tip:
    """The tooltip of a number of the top bar."""
    tell: dict[str, Callable[[View], Tip]] = {
        "cohesion": cohesion, "readiness": readiness, "tension": tension, "influence": influence, "treasury": treasury,
        "credibility": credibility, "support": support,
    }  # fmt: skip
    tip = tell[id](view)
    tip.title = name
    if len(past) > 12:
        tip.note = (tip.note + "\n" if tip.note else "") + translate("A year ago: {value}", value=format_number(past[-13]))
    return tip


def hundredths(value: float) -> str:
    """A part of an index in hundredths, with its sign."""
    return signed(100 * value, 1)


def member_rows(view: View, column: str, seat: bool = False, tone: int = 1) -> list[TipRow]:
    """What each member adds to a mean."""
    snapshot = view.snapshot
    members = snapshot.members()
    read = snapshot.seat if seat else snapshot.state
    parts = sorted(((code, read(column, code)) for code in members), key=lambda part: -part[1])
    rows = [TipRow(view.state_name(code), hundredths(tone * value / max(1, len(members)))) for code, value in parts[:10]]
    if len(parts) > 10:
        rest = sum(value for _, value in parts[10:])
        rows.append(TipRow(translate_plural("{n} other", "{n} others", len(parts) - 10), hundredths(tone * rest / len(members))))
    return rows


def cohesion(view: View) -> Tip:
    """Explain the value that cohesion tends towards: ties between members, minus absences and grievances."""
    snapshot, p = view.snapshot, view.game.setting.parameters[0]
    places = np.array([view.game.names.state(code) for code in snapshot.members()], np.int64)
    if len(places) < 2:
        return Tip("", note=translate("Needs at least two members."))
    affinity = snapshot.world.pairs["affinity"][np.ix_(places, places)]
    upper = affinity[np.tril_indices(len(places), -1)]
    ties = float(np.mean(0.5 * (1.0 + upper)))
    seats = snapshot.world.seats[snapshot.focus]
    absence = float(p.cohesion_boycott) * float(np.mean(seats["boycott"][places]))
    hurt = float(p.cohesion_grievance) * float(np.mean(seats["grievance"][places]))
    closest = tie_rows(view, places, affinity)
    rows = [
        TipRow(
            translate("ties between members"),
            hundredths(ties),
            tip=lambda: Tip(translate("Ties between members"), translate("strongest and weakest"), closest),
        ),
        TipRow(
            translate("absences"),
            hundredths(-absence),
            tip=lambda: Tip(translate("Absences"), rows=member_rows(view, "boycott", True, -1)),
        ),
        TipRow(
            translate("disappointment"),
            hundredths(-hurt),
            tip=lambda: Tip(translate("Disappointment"), rows=member_rows(view, "grievance", True, -1)),
        ),
    ]
    target = min(1.0, max(0.0, ties - absence - hurt))
    now = snapshot.organisation("cohesion")
    note = translate("Now {now}; each month it moves part of the way.", now=f"{100 * now:.0f}")
    return Tip("", translate("sum of causes"), rows, note, total=(translate("long-term value"), f"{100 * target:.0f}"))


def tie_rows(view: View, places: np.ndarray, affinity: np.ndarray) -> list[TipRow]:
    """The three closest and the three most distant pairs of members."""
    pairs = sorted(
        ((float(affinity[a, b]), int(places[a]), int(places[b])) for a in range(len(places)) for b in range(a)), reverse=True
    )
    chosen = pairs if len(pairs) <= 6 else pairs[:3] + pairs[-3:]
    return [
        TipRow(f"{view.state_name(view.code(a))} – {view.state_name(view.code(b))}", signed(100 * tie, 0)) for tie, a, b in chosen
    ]


def readiness(view: View) -> Tip:
    """The mean over the members of the share of forces that is fit to move."""
    mean = float(np.mean([view.snapshot.state("readiness", code) for code in view.snapshot.members()] or [0.0]))
    return Tip(
        "",
        translate("what each member adds"),
        member_rows(view, "readiness"),
        total=(translate("member average"), f"{100 * mean:.0f}"),
    )


def support(view: View) -> Tip:
    """What the people of its members think of the organisation, on average."""
    mean = float(np.mean([view.snapshot.seat("opinion", code) for code in view.snapshot.members()] or [0.0]))
    return Tip(
        "",
        translate("what each member adds"),
        member_rows(view, "opinion", True),
        total=(translate("member average"), f"{100 * mean:.0f}"),
    )


def sides(view: View, rows: np.ndarray, place: int) -> str:
    """The two sides of a dispute."""
    return " – ".join(view.state_name(view.code(rows[side][place])) for side in ("first", "second"))


def tension(view: View) -> Tip:
    """List the most tense declared disputes."""
    rows = view.snapshot.world.disputes
    order = np.argsort(-rows["tension"], kind="stable")[:8]
    told = [
        TipRow(f"{sides(view, rows, p)}", f"{100 * float(rows['tension'][p]):.0f}") for p in order if rows["tension"][p] > 0.005
    ]  # fmt: skip
    return Tip("", translate("declared disputes"), told, translate("The number shown is the most intense of them."))


def influence(view: View) -> Tip:
    """Explain influence: points available, monthly gain and typical costs."""
    world, setting, state = view.game.space.world, view.game.setting, view.game.names.state(view.seat)
    p, most = setting.parameters[0], float(call(influence_cap, world, setting, state))
    rows = [
        TipRow(translate("available today"), f"{view.free()[0]:.1f}"),
        TipRow(translate("monthly recovery"), signed(float(call(influence_income, world, setting, state)))),
        TipRow(translate("cap, set by the size of the economy"), f"{most:.0f}"),
        TipRow(translate("lobbying one vote"), signed(-float(p.lobby_cost), 0)),
        TipRow(translate("one mediation"), signed(-float(p.mediation_cost), 0)),
    ]
    return Tip("", translate("points"), rows)


def treasury(view: View) -> Tip:
    """Explain the foreign-policy budget: funds available, income and typical costs."""
    p, code = view.game.setting.parameters[0], view.seat or ""
    yearly = float(p.treasury_share) * view.snapshot.state("gdp", code) / 1e6
    rows = [
        TipRow(translate("available today"), money(view.free()[1])),
        TipRow(translate("monthly income from the economy"), "+" + money(yearly / 12)),
        TipRow(translate("treasury cap"), money(float(p.treasury_years) * yearly)),
        TipRow(translate("full aid, as a share of the recipient's GDP"), f"−{percent(float(p.reward_share), 1)}"),
    ]
    return Tip("", translate("million USD"), rows, translate("Pays for troops abroad, aid and readiness."))


def credibility(view: View) -> Tip:
    """Explain what the organisation's credibility depends on."""
    snapshot = view.snapshot
    rows = [
        TipRow(translate("cohesion"), f"{100 * snapshot.organisation('cohesion'):.0f}"),
        TipRow(translate("forces that work together"), f"{100 * snapshot.organisation('interoperability'):.0f}"),
        TipRow(translate("joint air defence"), f"{100 * snapshot.organisation('air_defence'):.0f}"),
    ]
    return Tip("", translate("contributing factors"), rows, translate("Help delivered raises it; a refused appeal lowers it."))
