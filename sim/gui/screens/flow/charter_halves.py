"""The two halves of a campaign's ending: its last crisis under the player's charter, and under the first."""

from typing import NamedTuple

from sim.game.review.charter_replay import Replay, replay_last_crisis
from sim.game.session import Game
from sim.game.storage.copies import restarted
from sim.game.view.campaign import Campaign
from sim.game.watch.played import PlayedStory
from sim.gui.i18n import translate
from sim.gui.kit.tooltips import Tip
from sim.gui.screens.play.plates import Chip, plates_of
from sim.gui.screens.scene.stage import Block, Stage, Stance
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.gui.screens.watch.fighting import fighting_beat, mornings_of
from sim.gui.screens.watch.outcome import outcome_beat
from sim.narration.crises import CrisisRecord, is_about_troops
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds

CLOSE_KM = 220.0


class Half(NamedTuple):
    """One course of the last crisis: the charter's chips, the map, the council's answer with its flags, and the result."""

    chips: tuple[Chip, ...]
    stage: Stage
    council: Block
    ending: str
    kept: float
    at_home: int
    is_helped: bool


class Verdict(NamedTuple):
    """Both halves, and the score of the same draw if ministers answer everything."""

    own: Half
    first: Half
    ministers: float


def verdict_of(game: Game, seat: str, palette: str) -> Verdict:
    """Replay the last crisis, and the whole campaign without the player. That takes a second: do it outside a frame."""
    idle = restarted(game, game.setup.seed)
    while not idle.is_over:
        idle.pass_time(idle.last_day + 1, answers=False)
    own, first = (_half_of(replay, seat, palette) for replay in replay_last_crisis(game, seat))
    return Verdict(own, first, idle.score(seat))


def headline_of(verdict: Verdict, place: str) -> str:
    """Say which charter did better."""
    own, first = verdict.own, verdict.first
    if own.chips == first.chips:
        return translate("{place}: you fought under the charter that you began with", place=place)
    if own.kept == first.kept:
        return translate("{place}: the old charter would have done as well", place=place)
    if own.kept < first.kept:
        return translate("{place}: the old charter would have done better", place=place)
    if own.is_helped and not first.is_helped:
        return translate("{place}: your charter brought help. Under the old one, nobody came", place=place)
    return translate("{place}: your charter did better than the old one", place=place)


def _half_of(replay: Replay, seat: str, palette: str) -> Half:
    seen = Campaign(replay.game, seat)
    last = seen.results()[-1]
    story = PlayedStory(replay.game, last.day.toordinal())
    story.involved.add(last.serial)
    record = next(one for one in story.episodes if one.serial == last.serial)
    scene, end = CrisisScene(story, record, palette), mornings_of(story, record)[-1]
    stage, fight = outcome_beat(scene).stage, fighting_beat(scene, end - 1, end, seat)
    view, spot = stage.map, stage.spots[0]._replace(label=seen.say(last.crisis.label), detail="")
    if fight is not None and (war := fight.stage.war) is not None:
        occupied = ((war.geography, tuple(war.days[-1].places["gained"].tolist())),) if war.days[-1].is_front else ()
        view = view._replace(occupied=occupied, subject=tuple(town.at for town in war.geography.towns), narrowest=CLOSE_KM)
        spot = spot._replace(at=next((town.at for town in war.geography.towns if town.called == spot.label), spot.at))
    chips = tuple(chip for plate in plates_of(seen, replay.in_force) for chip in plate.chips if chip.holds)
    council = _council_of(scene, record)
    stage = stage._replace(map=view, spots=(spot,))
    return Half(chips, stage, council, stage.card.title, replay.kept, replay.at_home, bool(record.arrived))


def _council_of(scene: CrisisScene, record: CrisisRecord) -> Block:
    """Return the vote on troops, and who came."""
    chamber, vote = scene.chamber, record.deciding_vote
    is_voted = vote is not None and is_about_troops(vote) and vote.ruling.verdict != kinds.WITHDRAWN
    stances = {
        kinds.YES: Stance(translate("Yes"), "check", "good"), kinds.NO: Stance(translate("No"), "x", "danger"),
        kinds.ABSTAIN: Stance(translate("Abstains"), "minus", "gold"),
    }  # fmt: skip
    flags = []
    for state in (state for state in chamber.attending if state != record.target):
        stance = stances.get(record.choice_of(state) if is_voted else -1, Stance(translate("No vote"), "minus", "third"))
        flags.append((chamber.flag_of(state), stance, Tip(sentence_case(chamber.name_of(state)), stance.label)))
    if record.contingents:
        day = min(one.first_day for one in record.contingents) - record.day
        came = translate("Allied troops: {n:,.0f}, from day {day}", n=sum(one.troops for one in record.contingents), day=day)
        return Block("", translate("Troops are voted"), detail=came, flags=tuple(flags))
    if record.granted in kinds.TROOPS:
        return Block("", translate("Troops are voted"), detail=translate("None arrive in time"), flags=tuple(flags))
    if record.answer == "ruled out":
        return Block("", translate("No vote on troops"), detail=translate("The treaty does not cover this"), flags=tuple(flags))
    detail = translate("The vote fails" if is_voted else "The motion has too little support")
    return Block("", translate("The council sends no troops"), detail=detail, flags=tuple(flags))
