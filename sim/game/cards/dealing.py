"""Choose the cards dealt on the first of a month, and their wording.

Each card whose facts hold comes with a monthly chance, so the number of cards follows the state of the world. Nothing is dealt
to fill a hand, and a card that returns must say something new.
"""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from functools import partial

from sim.game.cards.catalog import hottest
from sim.game.cards.evaluation import Advisers
from sim.game.cards.generic_cards import CHOICE
from sim.game.cards.meters import draw_for_cards
from sim.game.cards.roles import Roles
from sim.game.core.position import next_month
from sim.rules.orders.card_actions import KIND, Act
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.cards import LEFT, WHOM
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.scenario.models.card_logic.card_conditions import SENT, split_condition
from sim.scenario.models.cards import CardEntry

HAND = 3
"""The most cards that are dealt in a month."""
WRITTEN, GENERIC, MINOR = 0.3, 0.07, 0.04
"""The monthly chance of a card whose facts hold: one written for the start, a generic one and a minor matter."""
GENERIC_ONLY = 0.15
"""The monthly chance of a generic card for a seat that has no written ones, so that its game is about as busy."""
SEEN = 0.5
"""Factor on the chance of a card that the player saw in a recent game."""
REAL = 0.8
"""A minor card is dealt only if this share of all answers dealt still gives an order or has an effect."""
URGENT = 0.4
"""The monthly chance from which a generic card is dealt even if generic cards have had their share (`generic_share`)."""
GAP_REWORDED, GAP_OTHER = 12, 36
"""Months until a seat's own card may return: with an `again` text, and without."""
FORGOTTEN = 3652
"""Days after which a generic card that is not rationed may say the same again. A seat without own cards has nothing else."""
GAP_SELDOM = 120
"""Months until a generic card may return. It must also be urgent or have an unused text."""
GAP_GUESTS = 6
"""Months between two cards on allied troops that have outstayed a fight."""


def chosen(cabinet: Advisers) -> list[tuple[str, str]]:
    """Return this month's cards, the most pressing first, each with the state that it is about."""
    game, today, names, drawn = cabinet.game, cabinet.game.today, available_cards(cabinet), []
    if cabinet.bookmark == ADDED_CRISIS and game.is_in_story:  # routine waits for the story
        names = [name for name in names if name in cabinet.own]
    draws = draw_for_cards(game.setup.seed, f"deal {cabinet.state} {cabinet.card_log.month}", names)
    for name, draw in zip(names, draws, strict=True):
        card, chance = cabinet.cards[name], monthly_chance(cabinet, name, today)
        if draw < chance:
            drawn.append((not opens(cabinet, card), name not in cabinet.own, draw / chance if not card.opens else 0.0, name))
    hand: list[tuple[str, str]] = []
    roles = Roles(game.space.world, game.setting, cabinet.state_index)
    for *_, name in sorted(drawn, key=lambda one: one[:3]):
        if len(hand) == HAND:
            break
        if cabinet.cards[name].minor and not has_room_for_minor(cabinet, [name, *(other for other, _ in hand)]):
            continue
        if not has_room_for_generic(cabinet, name, [other for other, _ in hand]):
            continue
        whom = cabinet.find_subject(name, roles, unless=partial(is_repetition, cabinet, name))
        if whom is not None:
            hand.append((name, whom))
    return hand


def available_cards(cabinet: Advisers) -> list[str]:
    """Return the dealable cards that are within their period and have not been dealt too recently."""
    today, dealt = cabinet.game.today, cabinet.card_log.dealt
    names = (name for name, card in cabinet.dealable.items() if in_time(card, today))
    return [name for name in names if name not in dealt or not is_too_recent(cabinet, name)]


def monthly_chance(cabinet: Advisers, name: str, today: date) -> float:
    """Return the chance that a card is dealt this month if its facts hold. It is certain in the last month of its period."""
    card = cabinet.cards[name]
    if opens(cabinet, card):
        return 1.0
    if card.minor:
        return card.rate or MINOR
    if card.until is not None and card.until.toordinal() < next_month(today.toordinal()):
        return 1.0
    usual = card.rate or (WRITTEN if name in cabinet.own else GENERIC if cabinet.own else GENERIC_ONLY)
    return usual * (SEEN if usual < 1.0 and name in cabinet.game.setup.known else 1.0)


def has_room_for_minor(cabinet: Advisers, more: list[str]) -> bool:
    """Return whether the answers dealt so far and those of the cards `more` are mostly real ones (`REAL`)."""
    real = total = 0
    for name, times in (*cabinet.card_log.times.items(), *((name, 1) for name in more)):
        answers = cabinet.cards[name].answers.values() if name in cabinet.cards else ()
        real, total = real + times * sum(one.is_real for one in answers), total + times * len(answers)
    return real >= REAL * total


def _is_rationed(cabinet: Advisers, name: str) -> bool:
    """Return whether a card counts against a bookmark's limit on generic cards. Seats without own cards have no limit."""
    is_generic = bool(cabinet.own) and name not in cabinet.own and (cabinet.cards[name].rate or 0.0) < URGENT
    return is_generic and cabinet.game.scenario.bookmarks[cabinet.bookmark].more_share < 1.0


def has_room_for_generic(cabinet: Advisers, name: str, hand: list[str]) -> bool:
    """Return whether a card may join a hand under the bookmark's limit on generic cards."""
    if not _is_rationed(cabinet, name):
        return True
    dealt = Counter(cabinet.card_log.times) + Counter([name, *hand])
    generic = sum(times for other, times in dealt.items() if other not in cabinet.own and not other.startswith(CHOICE))
    return generic <= cabinet.game.scenario.bookmarks[cabinet.bookmark].more_share * dealt.total()


def in_time(card: CardEntry, day: date) -> bool:
    """Return whether a day is within a card's period."""
    return (card.since is None or day >= card.since) and (card.until is None or day <= card.until)


def fits(cabinet: Advisers, name: str) -> bool:
    """Return whether a card's dates, condition and history requirements hold today."""
    return in_time(cabinet.cards[name], cabinet.game.today) and cabinet.find_subject(name) is not None


def calls(cabinet: Advisers) -> Iterator[tuple[int, str]]:
    """Yield (day, card) for the dated and follow-up cards that have not appeared yet."""
    log = cabinet.card_log
    yield from ((day, name) for day, name in cabinet.calls if name not in log.dealt)
    for name, follows in cabinet.sequels:
        went = follows.went is None or log.went.get(follows.card, LEFT) in (follows.went, LEFT)  # or not known yet
        is_void = log.went.get(follows.card) == "dropped"
        if name not in log.dealt and went and not is_void and log.answers.get(follows.card) in follows.after:
            yield log.answered_on[follows.card][0] + follows.days, name


def called(cabinet: Advisers) -> str:
    """Return a card that appears by itself today and has not done so yet, or ""."""
    return next((name for name in list_due(cabinet) if cabinet.find_subject(name) is not None), "")


def list_due(cabinet: Advisers) -> list[str]:
    """Return the cards that appear by themselves today if their facts hold."""
    today = cabinet.game.day
    return [*(name for day, name in calls(cabinet) if day == today), *list_triggered(cabinet), *after_fight(cabinet)]


def list_triggered(cabinet: Advisers) -> list[str]:
    """Return the cards whose trigger has come today, within their period, unless they have come too recently."""
    names = (name for name, _ in cabinet.triggered if in_time(cabinet.cards[name], cabinet.game.today))
    return [name for name in names if name not in cabinet.card_log.dealt or not is_too_recent(cabinet, name)]


def sent_to(card: CardEntry) -> list[str]:
    """Return the host countries from which the state's troops must have returned for a card to appear after a fight."""
    return [sent[1] for part in split_condition(card.guard) if (sent := SENT.fullmatch(part))]


def after_fight(cabinet: Advisers) -> list[str]:
    """Return the cards that are due because allied troops have outstayed a fight, or one's own have come home."""
    if not cabinet.history.has_guests_or_sent_troops():  # this is asked before every turn, and reading all of `past` is costly
        return []
    past, log, world = cabinet.past, cabinet.card_log, cabinet.game.space.world
    cards = {name: cabinet.cards[name] for name in cabinet.aftermaths}
    returns = {
        name: [cabinet.script.state(host, cabinet.whom_of(name) if host == WHOM else "") for host in hosts]
        for name, card in cards.items()
        if (hosts := sent_to(card))
    }
    guests = [name for name in cards if name not in returns]
    is_serving = (world.deployments["serial"] > 0) & (world.contingents["troops"][:, cabinet.state_index] > 0.0)
    abroad = {cabinet.game.names.states[host] for host in world.deployments["host"][is_serving]}
    due = [name for name, hosts in returns.items() if name not in log.dealt and abroad.isdisjoint(hosts)]
    is_fresh = all(log.month - log.dealt[name] >= GAP_GUESTS for name in guests if name in log.dealt)
    return due + guests if past.guests and is_fresh and hottest(world, cabinet.state_index) == 0.0 else due


def next_call(cabinet: Advisers) -> int:
    """Return the next day on which a dated or follow-up card may appear, or `NEVER`."""
    today = cabinet.game.day
    return min((day for day, _ in calls(cabinet) if day > today), default=NEVER)


def is_too_recent(cabinet: Advisers, name: str) -> bool:
    """Return whether a card that has been dealt may not return yet."""
    log, card = cabinet.card_log, cabinet.cards[name]
    if not card.once and (card.cooldown or card.is_triggered):
        entries = (one for one in reversed(cabinet.game.branch.entries[: log.orders_read]) if one["kind"] == KIND)
        last = next(one["day"] for one in entries if (one["state"], one["card"], one["part"]) == (cabinet.state, name, "dealt"))
        return (cabinet.game.today - date.fromisoformat(last)).days < max(1, card.cooldown)
    is_reworded = log.times[name] <= len(card.again)
    if name not in cabinet.own:
        months = GAP_SELDOM if is_reworded or (card.rate or 0.0) >= URGENT else NEVER
    else:
        months = GAP_REWORDED if is_reworded else GAP_OTHER
    return cabinet.cards[name].once or log.month - log.dealt[name] < months


def _is_routine(cabinet: Advisers, name: str) -> bool:
    """Return whether a card is generic and not rationed. Such cards are a seat's regular business, and may come again."""
    return name not in cabinet.own and not _is_rationed(cabinet, name)


def is_repetition(cabinet: Advisers, name: str, whom: str) -> bool:
    """Return whether a card would say what it has said before in this game: the same wording, about the same state.

    An urgent generic card is never a repetition, because it comes with a new war or a new pressure. Nor is one whose author
    has set a `cooldown`.
    """
    log, is_routine = cabinet.card_log, _is_routine(cabinet, name)
    if name not in log.dealt or cabinet.cards[name].cooldown or (is_routine and (cabinet.cards[name].rate or 0.0) >= URGENT):
        return False
    since = date.fromordinal(cabinet.game.day - FORGOTTEN).isoformat() if is_routine else ""
    entries = (entry for entry in cabinet.game.branch.entries[: log.orders_read] if entry["kind"] == KIND)
    acts = (Act.of(entry) for entry in entries if entry["card"] == name and entry["day"] > since)
    words = wording(cabinet, name, whom)
    return any((act.state, act.part, act.answer, act.whom) == (cabinet.state, "dealt", words, whom) for act in acts)


def wording(cabinet: Advisers, name: str, whom: str) -> str:
    """Return the wording to deal: the first variant that fits this game, otherwise the next in rotation."""
    card, log = cabinet.cards[name], cabinet.card_log
    for number in range(len(card.variants)):
        if cabinet.script.holds(name, whom, ("variants", str(number))):
            return f"variants {number}"
    time = log.times.get(name, 0) % (1 + len(card.again))
    return f"again {time - 1}" if time else ""


def opens(cabinet: Advisers, card: CardEntry) -> bool:
    """Return whether an opening card is due: in the first month of the game or of the card's period."""
    if not card.opens:
        return False
    past = cabinet.card_log.past
    return len(past) == 1 or (card.since is not None and card.since.toordinal() > past[-2][0])
