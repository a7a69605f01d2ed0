"""Programs that play a campaign of reforms at a `Table`. Each differs from Reader in one habit."""

from functools import cache, partial
from typing import NamedTuple
from unittest.mock import patch

from sim.game.forecasting import act_rehearsals
from sim.game.forecasting.act_rehearsals import prospect_of
from sim.game.review.charter_replay import replay_last_crisis
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.game.view.summit import Summit
from sim.rules.engine import calendar_forecasts, campaign_forecasts
from sim.rules.vocab import calendars, kinds
from sim.scenario.load import load

NOTHING = "summit:nothing"
SEARCH_SEEDS = 500_000
IN_THE_WINDOW = act_rehearsals.REHEARSALS
UNKNOWN = ((0.7, 0),)
"""The chance and the price that Planner assumes for a step that cannot be tabled today."""


def summit_of(table):
    return Summit(table.game, table.question.seat)


def is_proposal(table):
    return table.question.move(NOTHING) is not None


def is_payment(table):
    return table.question.move("summit:call_vote") is not None


def reader(table):
    """Take the best preview. A proposal must beat proposing nothing."""
    return judgement(table).id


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


def kept_under(seen, charter, lent, crisis):
    """Return the forecast of a crisis of the pools under the steps of a charter, with so many tokens lent."""
    me, tokens = seen.game.names.state(seen.seat), max(0, seen.tokens.count - tied(seen, charter) - lent)

    def change(world, setting):
        for step in (*sorted(seen.in_force() - charter, reverse=True), *sorted(charter - seen.in_force())):
            campaign_forecasts.suppose_reform(world, setting, step, 0)
        world.outcomes["tokens"][me], world.calendar["announced"] = tokens, crisis

    return prospect_of(seen.rehearsals().results(change)).kept


def tied(seen, charter):
    return sum(seen.entry.plate_steps[step][2].ties for step in charter)


@cache
def other_game(scenario):
    return summit_of(start(scenario, SEARCH_SEEDS))


@cache
def remembered(scenario, charter, lent, crisis):
    """Return `kept_under` as a player knows it from another game. It is the same for all seeds, which saves most rehearsals.

    It has as many rehearsals as the window, since the best of many noisy values is mostly noise.
    """
    with patch.object(act_rehearsals, "REHEARSALS", IN_THE_WINDOW):
        return kept_under(other_game(scenario), charter, lent, crisis)


def planner(table):
    """Count each promise as a lent token, and plan the remaining summits of this act, and of the next once that is announced.

    It expects every later vote to have today's chances and prices.
    """
    seen = summit_of(table)
    if not (is_proposal(table) or is_payment(table)):
        return reader(table)
    entry, later, owed = seen.entry, seen.next_crisis(), sum(appeal.is_promised for appeal in seen.coming_appeals())
    days = [[step.summit.day for step in act.steps if step.summit] for act in entry.acts]
    announced, left = entry.pool.index(seen.crisis), sum(day > table.question.day for day in days[seen.act])
    needs, recall = seen.game.setting.step_definitions["needs"].tolist(), partial(remembered, seen.game.setup.scenario)

    @cache
    def terms(step):
        if step in seen.in_force() or (needs[step] >= 0 and needs[step] not in seen.in_force()):
            return UNKNOWN
        return [(one.passes, len(one.payees)) for one in seen.reform(step).payments.values()]

    @cache
    def planned(summits, charter, lent, crisis):
        if not summits:
            return recall(charter, lent, crisis)
        failed = best = planned(summits - 1, charter, lent, crisis)
        for step, after in ((step, charter ^ {step}) for step in range(len(needs))):
            for passes, price in terms(step) if all(needs[one] < 0 or needs[one] in after for one in after) else ():
                if tied(seen, after) + lent + price <= seen.tokens.count:
                    best = max(best, failed + passes * (planned(summits - 1, after, lent + price, crisis) - failed))
        return best

    @cache
    def worth(charter, more):
        lent = seen.tokens.count - tied(seen, seen.in_force()) - seen.at_home() + owed + more
        now = planned(left, charter, lent, announced) if left else kept_under(seen, charter, lent, announced)
        return now + (0.0 if later is None else planned(len(days[seen.act + 1]), charter, 0, entry.pool.index(later)))

    def gains_by_payment(index):
        charter, today = seen.in_force() ^ {index}, worth(seen.in_force(), 0)
        payments = seen.reform(index).payments.items() if worth(charter, 0) > today else ()
        return {option: one.passes * (worth(charter, len(one.payees)) - today) for option, one in payments} or {"call_vote": -1.0}

    if is_payment(table):
        gains = gains_by_payment(seen.tabled)
        return f"summit:{max(gains, key=gains.__getitem__)}"
    steps = table.question.answers[1:-1]
    gains = {move.id: max(gains_by_payment(calendars.SUMMITS.index(move.option) - 1).values()) for move in steps}
    return max((NOTHING, *gains), key=lambda id: gains.get(id, 0.0))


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
                last[seen.act] += (1.0 - facts["price"]["chance"]) * (seen.prospect().kept - last[seen.act])
        table.play(move)
    steps = [seen.entry.plate_steps[index] for index in sorted(seen.in_force())]
    return Played(
        table.score(seen.seat), tuple(step[1] for step in steps), frozenset(changed | {step[0] for step in steps}), unpaid,
        [(last[act], one.kept) for act, one in enumerate(seen.results()) if act in last], questions, len(seen.lost_allies()),
        tuple(one.kept for one in replay_last_crisis(table.game, seen.seat)) if is_replayed else None,
    )  # fmt: skip
