"""The third beat of a crisis: who sends troops, and their ways to it."""

from collections.abc import Iterator

import numpy as np

from sim.game.watch.senders import force_index
from sim.gui.date_format import format_day
from sim.gui.i18n import chosen, translate, translate_plural
from sim.gui.illustration_choice import in_climate
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.map.adapter import VEHICLES
from sim.gui.map.marker_data import Place
from sim.gui.map.sea_lanes import course_of
from sim.gui.number_format import format_number
from sim.gui.place_names import localised_name
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, Journey, Stage, Stance
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import DEPLOYMENT, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.non_senders import stance_at_home
from sim.narration.crises import MUSTER, Contingent
from sim.narration.names import instrument_words, sentence_case
from sim.rules.vocab import contingents, kinds
from sim.utils.language.messages import translatable

MOST_FIGURES = 8
"""The room for figures on contingents. Their troops come first; days that do not fit are put in words."""
WAITS = {2: translatable("Within two days"), 4: translatable("Within four days"), 7: translatable("Within a week"),
         14: translatable("Within two weeks"), 30: translatable("Within a month")}  # fmt: skip


def wait_words(days: int, is_exact: bool) -> str:
    """Return how long a contingent takes to arrive, without a figure unless it `is_exact`."""
    if days <= 0:
        return translate("Already there")
    if is_exact:
        return translate_plural("{n} day's travel", "{n} days' travel", days)
    return next((translate(words) for most, words in WAITS.items() if days <= most), translate("Over a month away"))


def deployment_beat(scene: CrisisScene) -> Beat:
    """Return the deployment. Some troops must have been sent."""
    episode, vote = scene.episode, scene.episode.roll_call
    day = max(int(_order_of(scene, episode.helpers[0])["day"]), episode.asked_on)
    day = day if vote is None or episode.answer == "no appeal" else max(day, int(vote.ruling.day))
    seen_on = max(int(_order_of(scene, one)["day"]) for one in episode.helpers) + MUSTER
    chamber, last_day = chamber_on(scene.history, seen_on, episode.council), max(one.first_day for one in episode.helpers)
    last_day = max(day, last_day if episode.ending is None else min(last_day, int(episode.ending["day"])))
    journeys = [_journey(scene, chamber, one, day, last_day, index < MOST_FIGURES) for index, one in enumerate(episode.helpers)]
    entry = scene.history.scenario.organisations[chamber.names.organisations[episode.council]]
    stances = {
        chamber.names.states[state]: stance_at_home(chamber.space.world, episode, state)
        for state in chamber.members
        if not entry.one_army
    }
    stances[chamber.names.states[episode.target]] = Stance(translate("Waits for them"), "hourglass", "blue"), ""
    for one in reversed(episode.helpers):  # a patron's seat shows its contingent, if it has one
        reason = wait_words(one.first_day - day, is_exact=2 * len(journeys) <= MOST_FIGURES)
        if one is not episode.own_help and episode.choice_of(one.state) in (kinds.NO, kinds.ABSTAIN, kinds.ABSENT):
            reason = translate("It takes part all the same")
        label = translate("Comes on its own" if one is episode.own_help else "Sends troops")
        stances[chamber.names.states[one.state]] = Stance(label, "check", "good"), reason
    tips = {chamber.names.states[one.state]: way.tip for one, way in [*zip(episode.helpers, journeys, strict=True)][::-1]}
    seats = tuple(
        seat._replace(tip=tips.get(seat.state, seat.tip)) for seat in chamber.seats(chamber.attending, {}, worried=episode.target)
    )
    picture = in_climate("harbour" if journeys[0].icon == "ship" else "airfield", scene.spots[0].at[1])
    texts, tally = zip(*_force_texts(scene, chamber, localised_name(entry.rapid_force)), strict=True)
    card = Card(picture, translate("Deployment"), translate("They are coming"), " ".join(texts), tone="good")
    view = chamber.map_of([place for one in journeys for place in one.course], scene.palette, episode.target, scene.enemy)
    stage = Stage(card, view, seats, tally, (scene.spots[0]._replace(detail=""),), tuple(journeys))
    return Beat(DEPLOYMENT, stage.with_stances(stances), day, min(last_day, scene.history.last_day))


def _force_texts(scene: CrisisScene, chamber: Chamber, rapid_force: str) -> Iterator[tuple[str, Block]]:
    """Yield a sentence and a count for the council's force, and then for the patron's own troops."""
    episode, values = scene.episode, {"organisation": chamber.called, "state": scene.target}
    if episode.contingents:
        measure = int(episode.forces[0]["detail"])
        heading = help = instrument_words(measure, chosen["language"])
        if measure == kinds.RAPID_REACTION_FORCE and rapid_force:
            heading, help = rapid_force, f"{help} ({rapid_force})"
        elif measure == kinds.COLLECTIVE_DEFENCE:
            help = translate("troops", context="instrument")
        text = sentence_case(translate("{organisation} sends {help} to {state}.", help=help, **values))
        if episode.has_rapid_force:
            force = instrument_words(kinds.RAPID_REACTION_FORCE, chosen["language"])
            force += f" ({rapid_force})" if rapid_force else ""
            text += " " + sentence_case(translate("{force} goes first.", force=force))
        yield text, Block(sentence_case(heading), results.troops_words(results.troops_of(episode)), "good")
    if episode.own_help is not None:
        patron = chamber.in_sentence(episode.own_help.state)
        text = (
            translate("{patron} adds troops of its own.", patron=patron)
            if episode.contingents
            else translate("{patron} sends troops of its own to {state}, outside {organisation}.", patron=patron, **values)
        )
        text += " " + translate("The price is a lasting dependence on it.") if episode.is_bought else ""
        heading = sentence_case(translate("{patron} on its own", patron=patron))
        yield sentence_case(text), Block(heading, results.troops_words(round(episode.own_help.troops)), "good")


def _order_of(scene: CrisisScene, contingent: Contingent) -> np.record:
    """Return the chronicle's row that sent some troops."""
    sent = scene.episode.patron_sent
    return sent if sent is not None and contingent is scene.episode.own_help else scene.episode.forces[0]


def _journey(scene: CrisisScene, chamber: Chamber, contingent: Contingent, day: int, last_day: int, has_number: bool) -> Journey:
    world, state = chamber.space.world, contingent.state
    force = force_index(world, _order_of(scene, contingent))
    route, origin = (int(world.contingents[field][force, state]) if force >= 0 else -1 for field in ("route", "origin"))
    origin = scene.episode.target if route == contingents.IN_COUNTRY else origin - 1 if origin > 0 else state
    course = (_sea_lane(scene, origin) if route == contingents.SEA else ()) or (chamber.capital_of(origin),)
    rows = [
        TipRow(translate("Troops"), format_number(contingent.troops)),
        TipRow(translate("The first arrive"), format_day(contingent.first_day)),
        TipRow(translate("The last arrive"), format_day(contingent.last_day)),
    ]
    return Journey(
        chamber.flag_of(state),
        format_number(contingent.troops) if has_number else "",
        "truck" if route == contingents.IN_COUNTRY else VEHICLES.get(route, "plane"),
        (*course, scene.spots[0].at),
        max(1, contingent.first_day - day) / max(1, last_day - day),
        Tip(chamber.name_of(state), rows=rows, flag=chamber.flag_of(state)),
    )


def _sea_lane(scene: CrisisScene, origin: int) -> tuple[Place, ...]:
    """Return the waypoints of the quickest route between a state and the host, if the scenario draws one."""
    ends = [scene.history.names.states[state] for state in (origin, scene.episode.target)]
    routes = [one for one in scene.history.scenario.routes.values() if one.carrier in ends and {*ends} & {*one.to}]
    return course_of(min(routes, key=lambda one: one.days), *ends) if routes else ()
