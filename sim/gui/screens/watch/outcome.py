"""The last beat of a crisis: how it ended, and what each member did."""

import numpy as np

from sim.gui.i18n import chosen, translate
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, Stage, Stance
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import OUTCOME, Beat, chamber_on
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.narration.appeals import format_delay
from sim.narration.crises import is_about_troops
from sim.narration.names import sentence_case
from sim.narration.refusals import MANY
from sim.narration.script import crises_off_land, outcome_to_tell
from sim.narration.sentences import EventContext
from sim.narration.war_fronts import civil_wars, front_words
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.theatre import HELD_OUT, SETTLED


def outcome_title(scene: CrisisScene, later: Chamber) -> str:
    """Return how the crisis ended. `later` is a day after that, on which another war of the same states may go on."""
    episode, history = scene.episode, scene.history
    if episode.ending is None:
        return translate("The crisis is not over when this history ends")
    if episode.outcome is None:
        return scene.sentence(episode.ending)
    is_open_land = crises_off_land(history.scenario, history.names).get(scene.event) is False
    row = outcome_to_tell(episode.opening, episode.ending, is_open_land)
    row.value = 0.0  # the deaths stand on the map
    context = EventContext(episode.ending, later.names, language=chosen["language"])
    return sentence_case(front_words(later.wars | civil_wars(later.space.world), context)) or scene.sentence(row)


def outcome_beat(scene: CrisisScene) -> Beat:
    """Return the outcome, beside that on record."""
    episode, history = scene.episode, scene.history
    day = history.last_day if episode.ending is None else int(episode.ending["day"])
    day = max([day, *(int(one.ruling.day) for one in episode.rulings)])
    chamber = chamber_on(history, day + 2, episode.council)
    text = " ".join(filter(None, (_after_refusal(scene), _memory(scene, chamber))))
    card = Card(scene.picture, translate("Outcome"), outcome_title(scene, chamber), text, tone="gold")
    tally = [results.result_of(episode, translate("In this history"))]
    tally += [Block("", detail=scene.origin) if scene.occasion is None else results.recorded_result(scene.occasion, episode.kind)]
    members = [state for state in scene.chamber.attending if chamber.space.world.states["present"][state]]
    is_repelled = _is_repelled(scene, chamber)
    view = chamber.map_of([scene.spots[0].at], scene.palette, episode.target, -1 if is_repelled else scene.enemy)
    around = [spot._replace(tone="text") if is_repelled and spot.tone == "danger" else spot for spot in scene.spots[1:]]
    tone = {HELD_OUT: "good", SETTLED: "blue", None: "blue"}.get(episode.outcome, "danger")
    dead = results.dead_words(episode.dead)
    if dead and scene.occasion is not None and scene.occasion.is_historical:
        dead = translate("{dead} (simulated)", dead=dead)
    place = scene.spots[0]._replace(detail=dead)
    place = place if episode.ending is None else place._replace(icon="flag", tone=tone)
    stage = Stage(card, view, chamber.seats(members, {}), tuple(tally), (place, *around))
    return Beat(OUTCOME, stage.with_stances(_deeds(scene)), day, day)


def _is_repelled(scene: CrisisScene, later: Chamber) -> bool:
    """Return whether an outsider's attack has failed and left no war. Its land in red would then read as a conquest."""
    world, parties = later.space.world, {scene.episode.target, scene.enemy}
    is_outsider = scene.enemy >= 0 and scene.enemy not in later.members and not world.states["played"][scene.enemy]
    return is_outsider and scene.episode.outcome in (HELD_OUT, SETTLED) and parties not in later.wars.values()


def _after_refusal(scene: CrisisScene) -> str:
    """Return for a spectator how long a fight went on after troops were refused; "" if they were not, or it did not."""
    episode, vote = scene.episode, scene.episode.roll_call
    if not scene.is_watched or vote is None or episode.ending is None or episode.answer != "blocked" or episode.helpers:
        return ""
    days = int(episode.ending["day"] - vote.ruling.day)
    if days <= 0 or not is_about_troops(vote) or vote is not episode.deciding_vote:
        return ""
    return translate("The council refused troops. The crisis ended {later}.", later=format_delay(days, chosen["language"]))


def _deeds(scene: CrisisScene) -> dict[str, tuple[Stance, str]]:
    """Return what each member did: it sent troops, or how it voted."""
    words = {
        kinds.YES: Stance(translate("Voted yes"), "check", "second"),
        kinds.NO: Stance(translate("Voted no"), "x", "danger"),
        kinds.ABSTAIN: Stance(translate("Stood aside"), "minus", "second"),
        kinds.ABSENT: Stance(translate("Stayed away"), "door-open", "second"),
    }
    vote = scene.episode.roll_call if scene.episode.answer != "no appeal" else None
    choices = [] if vote is None else vote.votes["choice"].tolist()
    stances = {state: (words[choice], "") for state, choice in enumerate(choices) if choice in words}
    for one in reversed(scene.episode.helpers):
        if one.state in scene.episode.arrived:
            label = translate("Came on its own" if one is scene.episode.own_help else "Came")
            has_abstained = vote is not None and choices[one.state] == kinds.ABSTAIN
            reason = translate("Although it abstained") if has_abstained else ""
            stances[one.state] = Stance(label, "plane-landing", "good"), reason
        else:
            reason = "" if scene.episode.ending is None else translate("Over before they came")
            stances[one.state] = Stance(translate("Sent troops"), "plane", "good"), reason
    return {scene.history.names.states[state]: deed for state, deed in stances.items() if state != scene.episode.target}


def _memory(scene: CrisisScene, chamber: Chamber) -> str:
    """Return what the target remembers of this crisis, if that now weighs most in its ledger for some member."""
    ledger = chamber.space.world.pairs[scene.episode.target]
    is_recent = (ledger["deed_day"] >= scene.episode.day) & (scene.episode.answer != "no appeal")
    vote = scene.episode.roll_call
    noes = [] if vote is None else np.flatnonzero(vote.votes["choice"] == kinds.NO).tolist()
    against = [state for state in noes if is_recent[state] and ledger["deed"][state] == deeds.VOTED_AGAINST]
    if against and against == noes and len(noes) <= MANY:
        memory = translate("{state} will remember that {states} said no.", state=scene.target, states=chamber.in_sentence(*noes))
    elif against:
        memory = translate("{state} will remember who voted against it.", state=scene.target)
    elif scene.episode.helpers and (is_recent & (ledger["deed"] == deeds.SENT_TROOPS)).any():
        memory = translate("{state} will remember who sent troops.", state=scene.target)
    else:
        memory = ""
    return sentence_case(memory)
