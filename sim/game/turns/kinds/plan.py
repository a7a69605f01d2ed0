"""A turning point of a fight: where to stand, what to pay for help, and whether to stop."""

from collections.abc import Iterable, Iterator
from functools import cached_property, partial

from sim.game.battles.battle import fights_of
from sim.game.battles.war_plans import Plan, WarPlans
from sim.game.briefs.records import Brief
from sim.game.briefs.war_plans import PlanWords
from sim.game.forecasting.fight_scores import scores_of
from sim.game.session import Game
from sim.game.turns.calendar_facts import score_facts
from sim.game.turns.kinds.base import Kind
from sim.game.turns.memory import Memory
from sim.game.turns.questions import FIGHT, PLAN, Description, Facts, Move, Turn
from sim.game.view.calendar import Outcomes
from sim.game.view.fights import Fights
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate

STATUSES = ("the enemy's", "contested", "yours")
"""Who controls a place, by its status for the seat."""


class TurningPoint(Kind):
    """A choice of up to three plans. Orders to single units are further moves."""

    name, passing = PLAN, Message("leave the whole fight to the General Staff")

    @classmethod
    def turns(cls, memory: Memory) -> Iterator[Turn]:
        """Yield each running fight of the players."""
        game = memory.game
        for seat in memory.seats if game.space.world.theatres["crisis"].any() else ():
            for serial in game.cached((fights_of, seat), partial(fights_of, game.space, game.names.state(seat))):
                yield Turn(seat, PLAN, serial)

    @classmethod
    def next_day(cls, memory: Memory) -> int:
        """Return the next morning on which a fight may have a turning point."""
        days = (memory.wars.next_day(turn) for turn in cls.turns(memory) if memory.wars.is_played(turn))
        return max(memory.game.day + 1, min(days, default=NEVER))

    @cached_property
    def war(self) -> WarPlans:
        """What the seat can decide."""
        return self.memory.wars.plans(self.turn)

    def is_due(self) -> bool:
        """Return whether the fight is at a turning point."""
        return self.memory.wars.is_due(self.turn)

    def may_come_early(self) -> bool:
        """Return whether the seat has anything to command today."""
        return self.memory.wars.takes_orders(self.turn)

    def answers(self) -> Iterator[Move]:
        """Yield the plans, unless one is best on every count."""
        if len(self.war.plans) > 1 or self.turn == self.memory.early or self.memory.wars.asks_every_turn:
            for plan in self.war.plans:
                yield self.answer(plan.id, FIGHT, partial(self.war.adopt, plan), partial(self._plan_facts, plan))

    def further_moves(self) -> Iterable[Move]:
        """Return the orders to single units. They are many, and so they have no forecast."""
        war = self.war
        return (
            Move(one.id, FIGHT, partial(war.adopt, one), partial(self._unit_order, one), ends_turn=True) for one in war.unit_moves
        )

    def _unit_order(self, plan: Plan) -> Description:
        said, language = PlanWords(self.war), self.game.names.language
        template = Message("{unit} attacks {place}") if plan.kind == "attack" else Message("{unit} guards {place}")
        text = translate(template, language, unit=said.unit_name(plan.unit), place=said.field.location_name(plan.place))
        facts = {"plan": plan.kind, "unit": plan.unit, "place": plan.place, "influence": self.war.battle.price(plan.orders)}
        return Description(text, facts)

    def _plan_facts(self, plan: Plan) -> Facts:
        war, outlook, said = self.war, self.war.outlook(plan), PlanWords(self.war)
        expected: dict[str, object] = {
            "ground": round(outlook.ground if war.battle.side == words.HOLDER else 1.0 - outlook.ground, 3),
            "dead": round(outlook.dead), "settled": round(outlook.settled, 3), "whole": round(outlook.whole, 3),
            "ousted": round(outlook.ousted, 3), "stops": round(outlook.stops, 3),
            "places": [
                {"place": int(one), "holds": round(said.keeps(outlook, one), 3), "ceded": round(float(outlook.ceded[one]), 3)}
                for one in war.fight.towns
            ],
        }  # fmt: skip
        if war.last_day < NEVER:
            scores = scores_of(outlook.rollouts, self.game.setting)
            expected |= score_facts(Outcomes(*(float(one.mean()) for one in scores)))
        bill = {name: round(float(points), 1) for name, points in said.points(plan).items()}
        facts = {"plan": plan.kind, "influence": bill.pop("influence"), "bill": bill, "outlook": expected}
        facts |= {"place": int(plan.place)} if plan.place >= 0 else {}
        if plan.kind == "appeal" or war.coalition(plan) is not None:
            return facts | {"chance": round(war.chance_of_troops if plan.kind == "appeal" else war.chance_of_renewal(plan), 3)}
        return facts

    def brief(self) -> Iterator[Brief]:
        """Yield the turning point's."""
        yield PlanWords(self.war).brief()

    def facts(self) -> Facts:
        """Return the `war`."""
        return war_facts(self.game, self.seat, int(self.turn.subject), self.war.point.kind)

    def leave(self) -> None:
        """Ask no more about this fight."""
        self.memory.wars.leave_to_staff(self.turn)

    def skip(self) -> None:
        """Let ministers give the only answer."""
        self.memory.wars.take_only_answer(self.turn)

    def close(self) -> None:
        """Note that today's news need no further answer."""
        self.memory.wars.note_review(self.turn)


def war_facts(game: Game, seat: str, crisis: int, topic: str) -> Facts:
    """Return a crisis under the key `war`. If it is being fought, that has its places and the units of the seat's side."""
    facts: dict[str, object] = {"topic": topic, "crisis": crisis}
    if theatre_of(game.space, crisis) >= 0:
        field = Fights(game, seat).battlefield(crisis)
        places = [
            {"place": place, "name": field.location_name(place), "status": STATUSES[one.status], "enemy": round(one.enemies)}
            | {"threatened": place == field.target}
            for place, one in field.locations.items()
        ]
        units = [
            {"unit": one.row, "owner": one.state or None, "men": round(one.men), "place": one.place, "task": one.task}
            | {"has_arrived": one.arrives == 0}
            for one in field.units
        ]
        facts |= {"defends": not field.is_challenger, "dead": round(field.dead), "places": places, "units": units}
        facts["standoff"] = field.theatre.standoff and field.theatre.standoff.awaits
    return {"war": facts}
