"""Choose the cards dealt on the first of a month, and their wording.

A meter in a bad state attracts its own cards, bookmark cards precede generic ones, and a card whose answers barely affect any
goal is dealt only if there is nothing better.
"""

from collections.abc import Iterator

import numpy as np

from sim.game.cards.catalog import IN_TROUBLE, WORD, hottest
from sim.game.cards.collapse import BRINKS
from sim.game.cards.generic_cards import ASKED, Binding, bindings, is_needed
from sim.game.cards.goal_odds import open_aims
from sim.game.cards.ledger import SEASON
from sim.game.cards.meters import unit
from sim.game.cards.protocols import AdvisersView
from sim.game.core.clock import next_month
from sim.scenario.models.cards import CardEntry
from sim.vocab.calendar import NEVER
from sim.vocab.cards import LEFT, LEVELS

HAND, LEAST = 5, 3
"""The maximum hand size, and the minimum while cards are available."""
BEYOND = 2
"""Cards dealt beyond those that the player has time for, if available, so that there is a choice."""
STAKE = 0.03
"""The minimum spread in a goal's probability across a card's answers."""
RESTS, BACK, ANEW = 6, 9, 36
"""Cooldowns in months: for any card or answer, for a card left to ministers, and for an answered card with no new wording."""
OF_ANY_STATE, PUT_OFF = 0.5, 0.2
"""Weight factors for a generic card, and for a card unrelated to danger during fighting."""
NEWS = 2.0
"""Weight factor for a card about the consequences of leaving an alliance."""
AIMED_AT = 1.5
"""Weight factor for a card on the next goal's meter, so that the player gets a way to reach it."""
AFFAIR = 1.8
"""Weight factor for a card that has a follow-up within weeks, so that answers often have later consequences."""
FOR_CALM_DAYS = 0.01
"""Weight factor for a peacetime card during fighting at home, if it is dealt at all."""
OF_THE_FIGHT = 1.7
"""Weight factor for a card about a fight or its aftermath, which brings it close to a bookmark card."""
SEEN = 0.6
"""Weight factor for a bookmark card that the player saw in a recent game."""
OF_HERE = 2
"""The number of unseen bookmark cards that lead each hand, so that the story does not stall at its climax."""
ALIKE = 2
"""The maximum number of cards per meter in a hand, while others are available."""


def candidates(cabinet: AdvisersView) -> list[tuple[str, Binding]]:
    """Return the cards that may be dealt this month, each with its binding."""
    asked_for = {(one.kind, option) for one in cabinet.waiting() for option in one.options}
    found = []
    for name, card in cabinet.cards.items():
        if card.is_by_itself or name.startswith(ASKED):
            continue
        if rests(cabinet, name) or not fits(cabinet, name):
            continue
        orders = [(one.order.kind, one.order.option) for one in card.answers.values() if one.order is not None]
        if orders and not any(order in asked_for for order in orders):
            continue
        found += [(name, binding) for binding in bindings(cabinet, name)]
    return found


def fits(cabinet: AdvisersView, name: str) -> bool:
    """Return whether a card's dates, condition and history requirements hold today."""
    card, day = cabinet.cards[name], cabinet.game.today
    in_time = (card.since is None or day >= card.since) and (card.until is None or day <= card.until)
    return in_time and holds(cabinet, name, "") and cabinet.past.has(card.past, cabinet.ledger.answers)


def calls(cabinet: AdvisersView) -> Iterator[tuple[int, str]]:
    """Yield (day, card) for the dated and follow-up cards that have not appeared yet."""
    ledger = cabinet.ledger
    yield from ((day, name) for day, name in cabinet.calls if name not in ledger.dealt)
    for name, follows in cabinet.sequels:
        went = follows.went is None or ledger.went.get(follows.card, LEFT) in (follows.went, LEFT)  # or not known yet
        if name not in ledger.dealt and went and ledger.answers.get(follows.card) in follows.after:
            yield ledger.answered_on[follows.card][0] + follows.days, name


def called(cabinet: AdvisersView) -> str:
    """Return a dated or follow-up card that is due today and has not appeared yet, or ""."""
    past = cabinet.past
    for day, name in calls(cabinet):
        card = cabinet.cards[name]
        if day == cabinet.game.day and holds(cabinet, name, "") and past.has(card.past, cabinet.ledger.answers):
            if not (card.calm and past.fight == "on"):
                return name
    return ""


def next_call(cabinet: AdvisersView) -> int:
    """Return the next day on which a dated or follow-up card may appear, or `NEVER`."""
    return min((day for day, _ in calls(cabinet) if day > cabinet.game.day), default=NEVER)


def rests(cabinet: AdvisersView, name: str) -> bool:
    """Return whether a card is on cooldown. An answered wording waits three years; a card left to ministers returns sooner."""
    ledger, card = cabinet.ledger, cabinet.cards[name]
    last = ledger.dealt.get(name)
    if last is None or name == WORD or name in BRINKS:
        return False
    was_left = ledger.answers.get(name) == LEFT
    rest = RESTS if not is_stale(cabinet, name) else BACK if was_left else ANEW
    return card.once or ledger.month - last < rest


def is_known(cabinet: AdvisersView, name: str) -> bool:
    """Return whether the player saw this generic card in a recent game."""
    return name in cabinet.game.setup.known and name not in cabinet.own and not is_needed(name)


def times_shown(cabinet: AdvisersView, name: str) -> int:
    """Return how often the player has seen a card in this game, plus one if it is known from another."""
    return cabinet.ledger.times.get(name, 0) + is_known(cabinet, name)


def is_stale(cabinet: AdvisersView, name: str) -> bool:
    """Return whether the player has seen every wording of a card."""
    told = times_shown(cabinet, name)
    return told > 0 and told % (1 + len(cabinet.cards[name].again)) == 0


def holds(cabinet: AdvisersView, name: str, words: str) -> bool:
    """Return whether the condition of a card, or of one of its variants, holds."""
    return cabinet.script.holds(name, cabinet.whom_of(name), tuple(words.split()))


def wording(cabinet: AdvisersView, name: str) -> str:
    """Return the wording to deal: the first variant that fits this game, otherwise the next in rotation."""
    card, ledger = cabinet.cards[name], cabinet.ledger
    for place, variant in enumerate(card.variants):
        if holds(cabinet, name, f"variants {place}") and cabinet.past.has(variant.past, ledger.answers):
            return f"variants {place}"
    time = times_shown(cabinet, name) % (1 + len(card.again))
    return f"again {time - 1}" if time else ""


def chosen(cabinet: AdvisersView) -> list[tuple[str, Binding]]:
    """Return this month's cards, favouring the meters in the worst state and the cards with something at stake.

    There are always more than the player has time for. Low-stakes cards fill the hand if needed, and cards already seen come
    last.
    """
    ledger, seed, month = cabinet.ledger, cabinet.game.setup.seed, cabinet.ledger.month
    trouble = (ledger.levels.threat / 50, (100 - ledger.levels.home) / 50, (100 - ledger.levels.trust) / 50)
    known = frozenset(cabinet.game.setup.known)
    order = {name: place for place, name in enumerate(cabinet.cards)}
    is_troubled = hottest(cabinet.game.space.world, cabinet.place) >= IN_TROUBLE
    # Deal one card fewer if a dated card is due this month, which also varies the months.
    is_busy = next_call(cabinet) < next_month(cabinet.game.day)
    fewest = min(HAND, max(LEAST, cabinet.attention + BEYOND - is_busy))
    # Only a season's first month gets an extra card; one every month would leave too much unanswered.
    room = min(HAND, fewest + (ledger.month % SEASON == 0))

    affairs = {follows.card for _, follows in cabinet.sequels}
    nearest = min(open_aims(ledger).values(), key=lambda aim: aim.day, default=None)

    def weight(one: tuple[str, Binding]) -> float:
        name, card = one[0], cabinet.cards[one[0]]
        if is_urgent(cabinet, name):
            return 1000.0 - order[name]
        own = 1.0 if name in cabinet.own else OF_ANY_STATE
        own *= NEWS if card.past is not None and card.past.left else 1.0
        own *= OF_THE_FIGHT if is_of_the_fight(card) else 1.0
        own *= AFFAIR if name in affairs else 1.0
        own *= AIMED_AT if nearest is not None and nearest.level == card.calls else 1.0
        if is_troubled:
            own *= FOR_CALM_DAYS if card.calm else PUT_OFF if is_light(cabinet, name) else 1.0
        if name in known and name in cabinet.own:
            own *= SEEN
        return own * trouble[LEVELS.index(card.calls)] * (0.5 + unit(seed, "deal", month, name))

    found: list[tuple[str, Binding]] = []
    candidates_now = sorted(in_tune(cabinet, candidates(cabinet), fewest), key=lambda one: -weight(one))
    here = [one for one in candidates_now if one[0] in cabinet.own and not times_shown(cabinet, one[0])][:OF_HERE]
    urgent = [one for one in candidates_now if is_urgent(cabinet, one[0])]
    candidates_now = [*dict.fromkeys((*urgent, *here, *candidates_now))]
    for is_old in (False, True):
        spare: list[tuple[str, Binding]] = []
        for one in candidates_now:
            name, card = one[0], cabinet.cards[one[0]]
            if is_urgent(cabinet, name):
                found += [one] if not is_old and len(found) < HAND else []
            elif (times_shown(cabinet, name) > 0) == is_old:  # another wording has the same answers, which players recognise
                alike = sum(1 for other, _ in found if cabinet.cards[other].calls == card.calls)
                fits = alike < ALIKE and not (is_troubled and card.calm)  # avoid light-hearted cards during a war
                # at most one multi-part story a month
                fits = fits and not (name in affairs and any(other in affairs for other, _ in found))
                is_called_for = not is_old and len(found) < room and fits and stake(cabinet, name) >= STAKE
                (found if is_called_for else spare).append(one)
        found += spare[: max(0, fewest - len(found))]
    if nearest is not None and all(cabinet.cards[name].calls != nearest.level for name, _ in found):
        late = [one for one in candidates_now if cabinet.cards[one[0]].calls == nearest.level]
        found = [*found[: HAND - 1], *late[:1]]
    return found


def in_tune(cabinet: AdvisersView, found: list[tuple[str, Binding]], fewest: int) -> list[tuple[str, Binding]]:
    """Drop peacetime cards during a fight at home and after a lost one, unless fewer than `fewest` would remain."""
    if cabinet.past.fight not in ("on", "lost"):
        return found
    grave = [one for one in found if not cabinet.cards[one[0]].calm]
    return grave if len(grave) >= fewest else found


def is_of_the_fight(card: CardEntry) -> bool:
    """Return whether a card concerns a current or recent fight at home, or a fallen location."""
    return card.past is not None and (card.past.fight is not None or bool(card.past.fallen))


def is_light(cabinet: AdvisersView, name: str) -> bool:
    """Return whether a card is out of place during fighting: generic, and about neither a threat nor the fight."""
    card = cabinet.cards[name]
    return name not in cabinet.own and card.calls != "threat" and not is_of_the_fight(card)


def is_urgent(cabinet: AdvisersView, name: str) -> bool:
    """Return whether a card is mandatory: a due promise, a collapse card or an opening card."""
    return name == WORD or name in BRINKS or opens(cabinet, cabinet.cards[name])


def opens(cabinet: AdvisersView, card: CardEntry) -> bool:
    """Return whether an opening card is due: in the first month of the game or of the card's period."""
    past = cabinet.ledger.past
    begins = len(past) == 1 or (card.since is not None and card.since.toordinal() > past[-2][0])
    return card.opens and begins


def stake(cabinet: AdvisersView, name: str) -> float:
    """Return the largest spread in a goal's probability across a card's answers, or 1 without an outlook."""
    if cabinet.outlook is None:
        return 1.0
    table = np.array([cabinet.odds(name, answer) for answer in (*cabinet.answers(name), None)])
    return float((table.max(axis=0) - table.min(axis=0)).max()) if table.size else 0.0
