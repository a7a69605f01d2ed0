"""Programs that play a campaign of reforms at a `Table`. Each differs from Reader in one habit."""

from typing import NamedTuple

from sim.game.forecasting.act_rehearsals import prospect_of
from sim.game.review.charter_replay import replay_last_crisis
from sim.game.turns.table import Table
from sim.game.view.summit import Summit
from sim.rules.engine import calendar_forecasts, campaign_forecasts
from sim.rules.vocab import calendars, kinds
from sim.scenario.load import load

NOTHING = "summit:nothing"


def summit_of(table):
    return Summit(table.game, table.question.seat)


def is_proposal(table):
    return table.question.move(NOTHING) is not None


def is_payment(table):
    return table.question.move("summit:call_vote") is not None


def reader(table):
    """Take the best preview. A proposal must beat proposing nothing."""
    return max(reversed(table.question.answers[1:]), key=lambda move: move.facts["outlook"]["score"]).id


def never(table):
    return NOTHING if is_proposal(table) else reader(table)


def deepest(table):
    """Adopt a step on the plate that has the fewest, while any can be afforded."""
    if not is_proposal(table):
        return reader(table)
    seen = summit_of(table)
    plates = [seen.entry.plate_steps[index][0] for index in seen.in_force()]
    steps = [move.id for move in table.question.answers if move.id.startswith("summit:adopt:")]
    return min(steps, key=lambda id: plates.count(id.split(":")[2]), default=NOTHING)


def always_pays(table):
    return table.question.answers[1].id if is_payment(table) else reader(table)


def never_pays(table):
    return "summit:call_vote" if is_payment(table) else reader(table)


def misled(table):
    """Take the best preview of the next crisis in the same pool."""
    seen, other = summit_of(table), table.clone()
    pool = [seen.entry.pool.index(crisis) for crisis in seen.entry.acts[seen.act].crises]
    announced = other.game.space.world.calendar["announced"]
    announced[0] = pool[(pool.index(announced[0]) + 1) % len(pool)]
    return reader(other)


def by_rule_of_thumb(table):
    """Answer as the computer does, without any forecast."""
    game = table.game
    option, _ = calendar_forecasts.read_advice(game.space.fork().world, game.setting, 0.0)
    if table.question.kind == "vote":
        return f"vote:{kinds.CHOICES[option]}"
    return next((move.id for move in table.question.answers if move.option == calendars.SUMMITS[option]), "pass")


def blind(proposals, otherwise=reader):
    """Return a player with one proposal for each summit. It proposes nothing where that cannot be tabled."""

    def play(table):
        if not is_proposal(table):
            return otherwise(table)
        id = proposals[sum(summit.day < table.question.day for summit in summit_of(table).entry.summits)]
        return id if table.question.move(id) else NOTHING

    return play


def planner(table):
    """Add the forecast of the next act's crisis once it is announced, and count each promise as a lent token."""
    seen, question = summit_of(table), table.question
    later, owed = seen.next_crisis(), sum(appeal.is_promised for appeal in seen.coming_appeals())
    if question.kind != "vote" and not (is_proposal(table) or is_payment(table)):
        return reader(table)

    def worth(change=lambda world, setting: None, promises=0):
        def now(world, setting):
            change(world, setting)
            world.outcomes["tokens_lent"][world.calendar["state"][0]] += owed + promises

        def next_act(world, setting):
            change(world, setting)
            world.outcomes["tokens_lent"], world.calendar["announced"] = 0, seen.entry.pool.index(later)

        return sum(prospect_of(seen.rehearsals().results(one)).kept for one in ((now, next_act) if later else (now,)))

    def after_payment(reform, payment):
        promises = len(payment.payees) - payment.tokens
        passed = worth(lambda world, setting: campaign_forecasts.suppose_reform(world, setting, reform.index, payment.tokens), promises)
        return payment.passes * (passed - today)

    if question.kind == "vote":
        return reader(table)
    today = worth()
    if is_payment(table):
        reform = seen.reform(seen.tabled)
        return "summit:" + max(reform.payments, key=lambda option: after_payment(reform, reform.payments[option]))
    gains = {NOTHING: 0.0}
    for move in question.answers[1:-1]:
        reform = seen.reform(calendars.SUMMITS.index(move.option) - 1)
        gains[move.id] = after_payment(reform, reform.payments["call_vote"])
        if gains[move.id] > 0.0:
            gains[move.id] = max(after_payment(reform, payment) for payment in reform.payments.values())
    return max(gains, key=gains.__getitem__)


PLAYERS = {one.__name__: one for one in (reader, never, deepest, misled, always_pays, never_pays, planner)}


class Played(NamedTuple):
    """What one game has shown.

    Attributes:
        changed: The plates on which a motion passed.
        unpaid: The chance of each proposal without any payment.
        forecasts: For each act, its last forecast and its result.
        replay: What the last crisis left, and what it leaves under the first charter.
    """

    score: float
    charter: tuple[str, ...]
    changed: frozenset[str]
    unpaid: list[float]
    forecasts: list[tuple[float, float]]
    questions: int
    lost: int
    replay: tuple[float, float] | None


def start(scenario, seed, **options):
    entry = load(scenario).scenario
    return Table.start(scenario, entry.calendar.state, next(iter(entry.bookmarks)), seed, **options)


def play(table, player, is_observed=False, is_replayed=False):
    """Play a game to its end. The forecasts and chances are read only if it `is_observed`."""
    seen, changed, unpaid, last, questions = summit_of(table), set(), [], {}, 0
    while (question := table.question) is not None:
        changed |= {seen.entry.plate_steps[index][0] for index in seen.in_force()}
        move, questions = question.move(player(table)), questions + 1
        if is_observed:
            facts = move.facts
            last[seen.act] = facts["outlook"]["score"]
            if "step" in facts:
                unpaid.append(facts["chance"])
                last[seen.act] += (1.0 - facts["chance"]) * (seen.prospect().kept - last[seen.act])
        table.play(move)
    steps = [seen.entry.plate_steps[index] for index in sorted(seen.in_force())]
    return Played(
        table.score(seen.seat), tuple(step[1] for step in steps), frozenset(changed | {step[0] for step in steps}), unpaid,
        [(last[act], one.kept) for act, one in enumerate(seen.results()) if act in last], questions, len(seen.lost_allies()),
        tuple(one.kept for one in replay_last_crisis(table.game, seen.seat)) if is_replayed else None,
    )  # fmt: skip
