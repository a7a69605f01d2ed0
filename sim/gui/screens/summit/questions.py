"""What the calendar's screen asks at each kind of decision and on a card, and what it says between them."""

from sim.game.cards.hand import DealtCard
from sim.game.view.calendar import Answer, AskView
from sim.gui.date_format import format_day, format_with_pattern, short_day
from sim.gui.i18n import translate, translate_term
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.summit.agenda import describe_agenda, plot_tile, pose_summit
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.cards import option_tile, scene_tile
from sim.gui.screens.summit.figures import parameter, reply_label, ruling_figure, ruling_figures, yes_figures
from sim.gui.screens.summit.members import ally_scene, line_of, quote
from sim.gui.screens.summit.slips import phone_slip, warnings_of
from sim.gui.screens.summit.tiles import Question, Tile
from sim.gui.view_state import View
from sim.vocab.number_format import percent

WIDE = 2.2
"""The weight of a tile with a member's speech."""


def pose_question(view: View, board: Board, member: str, selected: Answer | None) -> Question:
    """Return the open decision, or what comes next. `member` is the one whose card was pressed last, or ""."""
    if board.card is not None:
        return pose_card(view, board, board.card, selected)
    if board.kind == "visit":
        return pose_visit(view, board, member, selected)
    if board.kind == "phone":
        return pose_phone(view, board, member, selected)
    if board.call is not None:
        return pose_call(view, board, *board.call, selected)
    if board.kind == "summit":
        return pose_summit(view, board, selected)
    return describe_interval(view, board, member)


def describe_threat(view: View, board: Board) -> str:
    """Say whom the rival is courting, and what getting there first costs."""
    if not (courted := board.courted()) or not board.readings.answers:
        return ""
    values = {"rival": board.rival(), "state": view.the_state(courted)}
    if board.approach(courted) is None:
        return translate("{rival} is courting {state}, and you cannot prevent it.", **values)
    threat = translate("{rival} is courting {state}, and wins it unless you go there now.", **values)
    if board.is_night:
        threat = translate("{rival} is ringing {state}, and wins it unless you ring first.", **values)
    if board.is_night and board.allies[courted].relation == "friend":
        return threat
    more = percent(parameter(view, "calendar_outbid") - 1.0)
    return f"{threat} {translate('With two suitors, it charges {share} more.', share=more)}"


def member_tile(view: View, board: Board, member: str) -> Tile:
    """Return a member's own words about its ask. At a visit it is also the answer that pledges the ask."""
    ask, say, answer = board.main_ask(member), board.calendar.say, board.answer(f"visit:pledge:{member}")
    if ask is None:
        return Tile(view.state_name(member), line_of(board, member), weight=WIDE)
    heading = f"{view.state_name(member)}: {say(ask.entry.title)}"
    if ask.status not in ("offered", "owed"):
        after = {"taken": ask.entry.taken, "kept": ask.entry.kept, "broken": ask.entry.broken}.get(ask.status)
        return Tile(heading, say(after) or translate("It voted against you, so you owe it nothing."), weight=WIDE)
    months = ", ".join(format_with_pattern(day, "LLL y") for day in ask.occasions)
    figures = [(months, translate("may be called"))] if months else []
    if answer is None or board.readings.outlook is None:
        return Tile(heading, quote(say(ask.entry.text)), figures, weight=WIDE)
    if answer.if_kept is not None:
        figures.insert(0, (percent(answer.if_kept.ruling), translate("once it is kept")))
    figures = [*yes_figures(view, board, answer, member), *ruling_figures(board, answer), *figures]
    return Tile(heading, quote(say(ask.entry.text)), figures, answer.id, weight=WIDE)


def describe_jealousy(view: View, board: Board) -> str:
    """Say who resents a visit to the outside power: the leading power if it is an ally, or else all allies."""
    leading = next((state for state, ally in board.allies.items() if ally.is_leading and board.members[state]), "")
    return translate("Angers: {state}", state=view.state_name(leading)) if leading else translate("Annoys every ally")


def pose_visit(view: View, board: Board, member: str, selected: Answer | None) -> Question:
    """Return a visit. The members' cards select its pledges."""
    calendar, abroad, stay = board.calendar, board.answer("visit:abroad"), board.answer("visit:stay")
    advice = translate(
        "Each ally shows its gain over staying at home. You pay only if it calls the pledge ({chance} on each occasion).",
        chance=percent(parameter(view, "calendar_call")),
    )  # fmt: skip
    if board.readings.answers and not any(map(board.approach, board.members)):
        advice = translate("No ally has an open ask.")
    prompt = Tile(translate("Make a pledge"), advice, warning=describe_threat(view, board), weight=WIDE)
    tiles = [member_tile(view, board, member) if member else prompt]
    if board.plot is not None:  # the other answers keep their places when a member is chosen
        plot = plot_tile(board, board.plot)
        tiles = [tiles[0]._replace(weight=2 * plot.weight)] if member else [prompt._replace(weight=plot.weight), plot]
    if abroad is not None and (entry := calendar.entry.abroad) is not None:
        gain = text.format_points((stay or abroad).outcomes.independence, abroad.outcomes.independence)
        figures = [ruling_figure(board, abroad), (gain, translate("Independence").lower())]
        jealousy = describe_jealousy(view, board)
        tiles.append(Tile(calendar.say(entry.title), calendar.say(entry.text), figures, abroad.id, jealousy, weight=1.2))
    elif stay is not None and (entry := calendar.entry.abroad) is not None:
        tiles.append(Tile(calendar.say(entry.title), translate_term(calendar.why_not_abroad()), weight=1.2, hue="third"))
    if stay is not None:
        words = translate("You pledge nothing, and lose the visit.")
        tiles.append(
            Tile(translate("Stay at home"), words, [ruling_figure(board, stay, reply_label(board))], stay.id, weight=0.8)
        )
    button = next((tile.heading for tile in tiles[1:] if selected and tile.move == selected.id), translate("Give your word"))
    heading = translate("You may make one visit")
    return Question(heading, tiles, describe_threat(view, board) if member else describe_agenda(board), button)


def phone_tile(view: View, board: Board, member: str) -> Tile:
    """Return what a member would say on the telephone. It is also the answer that dials it, if it would answer."""
    answer, ally, name = board.approach(member), board.allies[member], view.state_name(member)
    if answer is None:
        return Tile(f"{name}: {phone_slip(view, board, member).label}", line_of(board, member), weight=WIDE)
    figures, phone = yes_figures(view, board, answer, member), board.calendar.entry.allies[member].phone
    assert phone is not None
    if ally.relation == "friend":
        heading, words = translate("Call in the favour"), line_of(board, member)
        figures += yes_figures(view, board, answer, ally.sways)
    else:
        heading, words = board.calendar.say(phone.title), quote(board.calendar.say(phone.text))
    return Tile(f"{name}: {heading}", words, [*figures, *ruling_figures(board, answer)], answer.id, weight=WIDE)


def pose_phone(view: View, board: Board, member: str, selected: Answer | None) -> Question:
    """Return a telephone call of the last night. The members' cards select whom to dial."""
    advice = translate("Choose an ally above. One to whom you kept your word helps for nothing. The others want payment tonight.")
    prompt = Tile(translate("Pick up the telephone"), advice, warning=describe_threat(view, board), weight=WIDE)
    tiles = [phone_tile(view, board, member) if member else prompt]
    if (wait := board.answer("phone:wait")) is not None:
        words = translate("You pay nothing, and lose the call.")
        tiles.append(Tile(translate("Call nobody"), words, [ruling_figure(board, wait, reply_label(board))], wait.id, weight=0.8))
    button = translate("Call nobody") if selected is not None and not selected.order.whom else translate("Dial")
    left = sum(step.kind == "phone" and not step.is_past for step in board.steps)
    heading = translate("You have one call left") if left == 1 else translate("You may make two telephone calls")
    return Question(heading, tiles, describe_threat(view, board) if member else "", button)


def describe_breach(view: View, board: Board, ask: AskView) -> str:
    """Say what the holder will do if a pledge is broken."""
    state = ask.entry.holder
    ally, parts = board.allies[state], []
    if ask.has_outbid:
        parts.append(translate("It takes the rival's offer after all."))
    owes_more = any(one != ask and one.entry.holder == state and one.status == "owed" and one.occasions for one in board.asks)
    if ally.price is not None and (owes_more or board.steps_left("visit")):
        parts.append(translate("It takes no call in the last night, unless you keep a later pledge."))
    elif ally.price is not None:
        parts.append(translate("It takes no call in the last night."))
    if ally.sways:
        parts.append(translate("{state} cools too.", state=view.state_name(ally.sways)))
    return " ".join(parts)


def pose_call(view: View, board: Board, ask: AskView, scene: str, selected: Answer | None) -> Question:
    """Return a call: its scene, and what keeping and breaking the pledge do."""
    holder, keep, refuse = view.state_name(ask.entry.holder), board.answer("call:keep"), board.answer("call:break")
    picture = ally_scene(board, ask.entry.holder)
    tiles = [Tile(f"{holder}: {board.calendar.say(ask.entry.title)}", scene, weight=1.35, hue="violet", scene=picture)]
    if keep is not None and refuse is not None:
        broken = [
            translate("Breaks your word to: {state}", state=view.state_name(state)) for state in dict.fromkeys(ask.conflicts)
        ]
        warning = " · ".join((*warnings_of(view, board, ask._replace(conflicts=())), *broken))
        words, ally = text.describe_cost(board.calendar, ask) + ".", board.allies[ask.entry.holder]
        has = board.calendar.outcomes()
        if ask.bill.office > has.office or ask.bill.independence > has.independence:
            words += " " + translate("What one outcome cannot cover is taken from the other.")
        if ally.price is not None and ally.relation != "friend":
            words += " " + translate("It will owe you a favour in the last night.")
        tiles.append(Tile(translate("Keep your word"), words, [ruling_figure(board, keep)], keep.id, warning))
        figures = [ruling_figure(board, refuse), *yes_figures(view, board, refuse, ask.entry.holder)]
        later = describe_breach(view, board, ask)
        tiles.append(
            Tile(translate("Break your word"), "" if later else translate("You pay nothing."), figures, refuse.id, later)
        )
    button = next((tile.heading for tile in tiles if selected and tile.move == selected.id), translate("Give your answer"))
    rule = translate("A thing that is pledged twice can be delivered only once.") if ask.conflicts else ""
    return Question(translate("{state} calls in your pledge", state=holder), tiles, rule, button)


def pose_card(view: View, board: Board, card: DealtCard, selected: Answer | None) -> Question:
    """Return a card: its scene, and what each answer moves."""
    tiles = [scene_tile(view, card), *(option_tile(view, board, card, option) for option in board.options)]
    button = next((tile.heading for tile in tiles if selected and tile.move == selected.id), translate("Give your answer"))
    return Question(card.say(card.entry.stake), tiles, "", button)


def describe_interval(view: View, board: Board, member: str) -> Question:
    """Return what is shown between decisions: a member's words or the latest news, and the pledges that may be called."""
    say, step = board.calendar.say, text.next_step(board.calendar)
    news = "  ·  ".join(message.text for message in view.messages[-3:]) or translate("Choose an ally above to hear it.")
    tiles = [member_tile(view, board, member) if member else Tile(translate("News"), news, weight=WIDE)]
    if step is None:
        return Question(translate("The crisis has begun"), tiles, "", translate("Back to the map"))
    owed = sorted((ask.occasions[0], say(ask.entry.title)) for ask in board.asks if ask.status == "owed" and ask.occasions)
    words = " · ".join(f"{title} ({short_day(day)})" for day, title in owed) or translate("Nothing that you owe can be called.")
    tiles.append(Tile(translate("May be called"), words, weight=1.8, hue="violet"))
    heading = translate("Next: {step}, {day}", step=step.title or translate(text.STEP_WORDS[step.kind]), day=format_day(step.day))
    button = translate("Pause") if view.running else translate("Go on")
    return Question(heading, tiles, translate("Time stops when you are needed."), button)
