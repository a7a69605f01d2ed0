"""The three questions of a war and their answers, as a text seat reads them. Forecasts are under the key `outlook`."""

from typing import Any

from sim.game.turns.calendar_descriptions import outcome_facts
from sim.game.turns.fight_descriptions import STATUSES
from sim.game.turns.questions import Description
from sim.game.view.fights import Fights
from sim.game.view.wars import HEADINGS, WarAnswer, Wars
from sim.rules.orders.troop_orders import theatre_of
from sim.utils.language.messages import Message, join_messages
from sim.utils.language.translation import translate_message


def describe_question(seen: Wars, topic: str, crisis: int) -> Description:
    """Describe one of a war's questions, after the state of its front if it has one."""
    game, lines = seen.game, []
    facts: dict[str, Any] = {"topic": topic, "crisis": crisis}
    if theatre_of(game.space, crisis) >= 0:
        field = Fights(game, seen.seat).battlefield(crisis)
        places = {field.location_name(place): STATUSES[one.status] for place, one in field.locations.items()}
        lines = [field.summary, join_messages(" ", [Message("{}: {}.", name, status) for name, status in places.items()])]
        lines += [Message("Standoff: {}.", field.theatre.standoff.text)] if field.theatre.standoff is not None else []
        facts |= {"dead": round(field.dead), "places": [{"name": name, "status": str(one)} for name, one in places.items()]}
    return Description(translate_message(join_messages("\n", [*lines, HEADINGS[topic]]), game.names.language), {"war": facts})


def describe_answer(seen: Wars, topic: str, answer: WarAnswer) -> Description:
    """Describe an answer with its price and its forecast."""
    forecast, language = seen.rehearse(topic, answer.order.subject).result()[answer.id], seen.game.names.language
    outlook = {"ground": round(forecast.ground, 3), "dead": round(forecast.dead), "settled": round(forecast.settled, 3)}
    facts: dict[str, Any] = {"outlook": outlook}
    effects = []
    if forecast.granted is not None:
        facts["chance"] = round(forecast.granted, 3)
        effects.append(Message("The chance that you get it is {:.0%}.", forecast.granted))
    if forecast.granted is not None and forecast.stakes is not None:
        effects.append(
            Message("Security is {:.0f} after a refusal and {:.0f} with allied troops, as the fight has begun.", *forecast.stakes)
        )
    if (outcomes := forecast.outcomes) is not None:
        outlook |= {**outcome_facts(outcomes), "score": round(outcomes.score, 1)}
        sentence = Message("Expected: security {:.0f}, office {:.0f}, independence {:.0f}; score {:.1f}.")
        effects.append(sentence.fill(*outcomes, outcomes.score))
    else:
        sentence = Message("Expected: {:.0%} of the ground is yours, after {:,.0f} further deaths. A settlement: {:.0%}.")
        effects.append(sentence.fill(forecast.ground, forecast.dead, forecast.settled))
    plain = translate_message(Message("{}. {}", answer.title, answer.text), language)
    return Description(f"{plain} {translate_message(join_messages(' ', effects), language)}", facts, plain)
