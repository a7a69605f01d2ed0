"""An organisation's members and charter as a seat reads them."""

from sim.game.turns.questions import Description
from sim.game.turns.situation import state_name
from sim.game.view.law import Law
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.utils.language.translation import translate, translate_message


def describe_law(law: Law, organisation: str) -> Description:
    """Describe the members, voting rules, powers and general clauses of an organisation that exists today."""
    game, language = law.game, law.game.names.language
    statuses, charter = law.statuses(organisation), law.charter(organisation)
    name = translate_message(organisation, language)
    lines = [translate("The law of the {organisation} on {day}.", language, organisation=name, day=game.today)]
    lines += [] if law.is_in_force(organisation) else [translate("Its treaty is not yet in force.", language)]
    lines.append(translate("States:", language))
    for status in kinds.SEAT_STATUSES:
        if states := [state_name(game, state) for state in statuses if statuses[state] == status]:
            lines.append(f"- {sentence_case(translate_message(status, language))}: {', '.join(states)}")
    lines += charter.format_sections(language)
    return Description("\n".join(lines), {"organisation": organisation, "states": statuses, **charter._asdict()})
