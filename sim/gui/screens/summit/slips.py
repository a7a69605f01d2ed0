"""The box on a member's card: what it asks or is owed, or in the last night what it would say on the telephone."""

from typing import NamedTuple

from sim.game.view.calendar import AskView
from sim.game.view.calendar_indicators import describe_changes
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import mix_colours
from sim.gui.screens.common.calendar_text import describe_bill, describe_cost, format_gain
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.view_state import View
from sim.vocab.number_format import percent

STATUS_WORDS = {
    "offered": "Asks", "owed": "You pledged", "kept": "You kept your word", "broken": "You broke your word",
    "released": "No longer owed",
}  # fmt: skip
STATUS_HUES = {"offered": "second", "owed": "violet", "kept": "good", "broken": "danger", "taken": "bad", "released": "third"}


class Slip(NamedTuple):
    """The contents of the box. `hue` is the name of a colour, which also fills the box if it `is_marked`."""

    label: str
    hue: str
    title: str = ""
    detail: str = ""
    warning: str = ""
    is_live: bool = False
    is_marked: bool = False


def warnings_of(view: View, board: Board, ask: AskView) -> list[str]:
    """Return whose red line keeping an ask crosses, and whose pledge it would break."""
    offended = [ask.entry.offends] if board.members.get(ask.entry.offends or "") else []
    others = ", ".join(map(view.state_name, dict.fromkeys(ask.conflicts)))
    return [
        *(translate("Offends: {state}", state=view.state_name(state)) for state in offended),
        *([translate("Clashes with your pledge to: {states}", states=others)] if others else []),
    ]


def is_wanted_twice(board: Board, ask: AskView) -> bool:
    """Return whether another member asks for, or is owed, the same thing and can still call for it."""
    live = (one for one in board.asks if one.status in ("offered", "owed") and (one.occasions or one in (board.call or ())))
    return any(one.entry.thing == ask.entry.thing and one != ask for one in live)


def ask_slip(view: View, board: Board, state: str) -> Slip:
    """Return what a member asks or is owed, with its bill."""
    ask, say = board.main_ask(state), board.calendar.say
    if ask is None:
        return Slip("", "third", translate("Asks for nothing"))
    title, hue = say(ask.entry.title), STATUS_HUES[ask.status]
    if ask.status == "taken":
        return Slip(translate("Taken by {rival}", rival=board.rival()), hue, title, say(ask.entry.taken))
    slip = Slip(translate(STATUS_WORDS[ask.status]), hue, title)
    if ask.status not in ("offered", "owed"):
        return slip
    if ask.status == "offered" and not any(step.kind == "visit" and not step.is_past for step in board.steps):
        return slip._replace(label=translate("Never pledged"), hue="third")
    slip = slip._replace(is_live=True, is_marked=ask.status == "owed")
    if not ask.occasions and (board.call is None or board.call[0] != ask):
        unless = (
            translate("It still expects that nobody else gets this") if ask.entry.thing and is_wanted_twice(board, ask) else ""
        )
        return slip._replace(detail=translate("Its occasions have passed: you pay nothing"), warning=unless)
    return slip._replace(detail=describe_cost(board.calendar, ask), warning=" · ".join(warnings_of(view, board, ask)))


def phone_slip(view: View, board: Board, state: str) -> Slip:
    """Return what telephoning a member would cost."""
    ally = board.allies[state]
    if ally.has_spoken:
        return Slip(translate("You have spoken"), "good", translate("It takes no second call"))
    if ally.relation == "betrayed":
        return Slip(translate("Does not answer"), "danger", translate("You broke your word"))
    if ally.price is None or not board.members[state] or (phone := board.calendar.entry.allies[state].phone) is None:
        return Slip(translate("Does not answer"), "third")
    if ally.relation == "friend":
        also = translate("It will also speak to: {state}", state=view.state_name(ally.sways)) if ally.sways else ""
        return Slip(translate("You kept your word"), "good", translate("Owes you a favour"), also, is_live=True, is_marked=True)
    cost = ", ".join((describe_bill(ally.price), *describe_changes(board.calendar.phone_changes(state), view.game.names)))
    return Slip(translate("Its price"), "second", board.calendar.say(phone.title), cost, is_live=True)


def read_slip(view: View, board: Board, state: str) -> Slip:
    """Return the box of a member, marked if the rival is courting it."""
    if board.allies[state].is_boycotting:
        words = translate("It has quarrelled with the alliance. Until it returns, it neither helps nor blocks you.")
        return Slip(translate("Boycott"), "third", translate("Takes no visit or call"), words)
    slip = phone_slip(view, board, state) if board.is_night and board.call is None else ask_slip(view, board, state)
    if board.courted() != state:
        return slip
    return slip._replace(label=translate("{rival} is bidding", rival=board.rival()), hue="bad", is_marked=True)


def describe_result(board: Board, state: str) -> str:
    """Say what going to a member adds to the ruling's chance; "" if the player cannot go there.

    The comparison is with going to nobody. Against today's chance, the rival's move would make a useful pledge look harmful.
    """
    answer, idle = board.approach(state), board.answer("visit:stay") or board.answer("phone:wait")
    if answer is None or idle is None:
        return ""
    gain = format_gain(idle.after.ruling, answer.after.ruling)
    if answer.if_kept is None:
        # Beside a likelier veto a gain can vanish, since an opponent also objects more readily as the others come round.
        noes = {member: odds.no for member, odds in idle.after.odds.items()}
        is_blocked = any(no >= 0.5 for member, no in noes.items() if member != state)
        if percent(idle.after.ruling) == percent(answer.after.ruling) and is_blocked:
            return translate("{gain}: another ally blocks", gain=gain)
        return translate("Ruling {gain}", gain=gain)
    return translate("Ruling {gain}, {kept} if kept", gain=gain, kept=format_gain(idle.after.ruling, answer.if_kept.ruling))


def draw_slip(canvas: Canvas, slip: Slip, result: str, box: Box) -> None:
    """Draw the box, with the line of `describe_result` at its foot."""
    c, inner, hue = canvas.colours, box.inset(9, 4), getattr(canvas.colours, slip.hue)
    canvas.box(box, mix_colours(c.bar, hue, 0.16) if slip.is_marked else c.bar, 6, hue if slip.is_marked else c.edge)
    canvas.text(inner._replace(h=17), slip.label.upper(), 12, hue, "bold")
    if result:
        inner = inner._replace(h=inner.h - 16)
        canvas.text(inner._replace(y=inner.bottom, h=17), result, 15, c.gold, "bold")
    title = slip.title, 17, c.text if slip.is_live else c.third, "medium"
    body = Box(inner.x, inner.y + 17, inner.w, inner.h - 16)
    canvas.paragraphs(body, title, (slip.detail, 16, c.second, "regular"), (slip.warning, 15, c.bad, "regular"))
