"""Does it pay to lead a fight oneself? Habits, the General Staff, and a rule that weighs chances, over the fights of the
bookmarks.

Points are those by which orders are weighed (`sim.game.battles.outlook.Outlook.points`): what the end is worth, the ground that
was held on the way, the dead, and the influence that was spent. Who does nothing leaves it to the commanders on the spot; a habit
gives the same order every turn where it may.
"""

from collections.abc import Callable
from statistics import fmean

from bench.measures.figure import Figure, mean_difference, scaled, table

from sim.game.battles.battle import INFLUENCE, Battle, fight, led_by, next_turn
from sim.game.battles.outlook import GROUND, LIFE, WORTHS
from sim.game.session import Game
from sim.orders.order import Order
from sim.orders.troop_orders import theatre_of
from sim.vocab import kinds
from sim.vocab import theatre as words

FIGHTS = (("bloody-january", "KAZ"), ("four-nights-in-june", "KGZ"), ("forty-four-days", "ARM"), ("six-signatures", "ARM"))
TURNS = 12
"""Turns after which a fight that still runs is judged as it stands."""
Rule = Callable[[Battle], tuple[Order, ...]]


def always(*options: str) -> Rule:
    """The first order of these kinds that may be given, at the worthiest place."""

    def choose(battle: Battle) -> tuple[Order, ...]:
        worth = battle.space.world.theatre_places["worth"][battle.slot]
        found = [order for order in battle.choices() if order.option in options]
        return tuple(sorted(found, key=lambda order: -float(worth[int(order.value) % words.PACKED % words.PLACES]))[:1])

    return choose


def weigh(battle: Battle) -> tuple[Order, ...]:
    """The order that promises most, where it beats the staff's plan."""
    order, gain = battle.best()
    return (order,) if order is not None and gain > 1.0 else ()


RULES: dict[str, Rule] = {
    "General Staff": lambda battle: (),
    "Weigh every order": weigh,
    "Always guard": always("guard"),
    "Always attack": always("assault"),
    "Always evacuate": always("evacuate"),
    "Always reinforce": always("reinforce"),
    "Always assign": always("assign"),
    "Always bring home": always("recall", "withdraw"),
    "Always offer talks": always("talks"),
}


def play(bookmark: str, seat: str, seed: int, rule: Rule) -> tuple[float, float, float]:
    """Lead a fight by a rule. Returns the worth of its end, the ground on the way (0 to 100), and the dead."""
    game = Game.start("real-timeline", seed, {seat: "person"}, bookmark=bookmark)
    serial = led_by(game, seat)[0]
    side = Battle(game, serial, seat).side
    dead_before = game.space.world.theatres[theatre_of(game.space, serial)]
    spent, dead, before, ground = 0, 0.0, float(dead_before.dead + dead_before.civilians), []
    for _ in range(TURNS):
        game.advance(max(game.day, next_turn(game, serial)), answers=False)
        slot = theatre_of(game.space, serial)
        if slot < 0:
            break
        battle = Battle(game, serial, seat)
        orders = rule(battle)
        spent += battle.price(orders)
        fight(game, serial, seat, orders)
        game.advance(game.day + 1, answers=False)
        slot = theatre_of(game.space, serial)
        if slot >= 0:
            rows, theatre = game.space.world.theatre_places[slot], game.space.world.theatres[slot]
            held = 50.0 * float((rows["worth"] * rows["status"]).sum() / rows["worth"].sum())
            ground.append(held if side == words.HOLDER else 100.0 - held)
            dead = float(theatre.dead + theatre.civilians) - before
    end = "running"
    for row in game.course.events:
        if int(row["kind"]) == kinds.E_OUTCOME and int(row["subject"]) == serial:
            end, dead = words.OUTCOMES[int(row["detail"])], float(row["value"]) - before
    worth = 100.0 * WORTHS[end][side]
    return worth - INFLUENCE * spent / (1.0 - GROUND), fmean(ground) if ground else worth, dead


def measure_battles(scale: float) -> dict[str, Figure]:
    """Lead each fight by every rule, with the same seeds."""
    seeds = range(501, 501 + scaled(12, scale, least=1))
    points: dict[str, list[float]] = {name: [] for name in RULES}
    for bookmark, seat in FIGHTS:
        games = {name: [play(bookmark, seat, seed, rule) for seed in seeds] for name, rule in RULES.items()}
        usual = max(1.0, fmean(dead for _, _, dead in games["General Staff"]))
        for name, results in games.items():
            points[name] += [(1 - GROUND) * worth + GROUND * held - LIFE * dead / (dead + usual) for worth, held, dead in results]
    rows = []
    for name, own in sorted(points.items(), key=lambda item: -fmean(item[1])):
        gains = [one - staffs for one, staffs in zip(own, points["General Staff"], strict=True)]
        rows.append((name, f"{fmean(own):.0f}", "" if name == "General Staff" else mean_difference(gains, 1)))
    method = f"{len(seeds) * len(FIGHTS)} games of each strategy, in the battles of {len(FIGHTS)} bookmarks; 95 % intervals."
    return {"battles": Figure(table(("Strategy", "Points", "Against the General Staff"), rows), method)}
