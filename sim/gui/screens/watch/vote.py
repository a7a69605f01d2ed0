"""The second beat of a crisis: the council's vote, and what follows from it."""

from datetime import date

from sim.game.briefs.wording import states_words
from sim.game.watch.story import Story
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.place_names import translated
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.roll_call import choice_of, roll_call_stage, sequel_words
from sim.gui.screens.scene.stage import Block, Stage
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import BETWEEN_STATES, RENEWAL, ROLL_CALL, Beat, chamber_on, shown_ruling
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.narration.crises import ADOPTED, CrisisRecord, has_stands, is_about_troops
from sim.narration.names import sentence_case
from sim.narration.phrases import BECAUSE
from sim.narration.positions.motives import MOTIVES
from sim.narration.positions.reasons import DEEDS
from sim.narration.refusals import BLOCKS, MANY, ground_of
from sim.narration.rulings import VoteReason
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds
from sim.scenario.models.name_index import Names

OPEN_DAYS = 14
"""The days after an outbreak in which a council may still decide on lesser help."""


def roll_call_beat(scene: CrisisScene) -> Beat | None:
    """Return the roll call, or None if the council took no vote."""
    if (vote := scene.episode.roll_call) is None:
        return None
    day = int(vote.ruling.day)
    chamber = chamber_on(scene.history, max(day, scene.episode.day + 1), scene.episode.council)
    ruling = shown_ruling(vote, chamber.names)
    ruling = ruling._replace(votes=tuple(_without_unseen_deed(scene, chamber, vote, one) for one in ruling.votes))
    spots = chamber.spots_of(scene.episode.serial, scene.episode.target, scene.enemy, scene.episode.kind)
    spots = spots if spots[0].detail else (scene.spots[0]._replace(detail=""), *scene.spots[1:])  # the fight may be over
    stage = roll_call_stage(
        chamber, ruling, scene.view._replace(subject=(spots[0].at,)), spots, _what_follows(scene, ruling.passed)
    )
    stage = stage._replace(tally_before=(*stage.tally_before, *scene.stakes))
    if (first := scene.episode.first_refusal) is not None and first.ruling.day < day:
        refused = translate("Refused on {day}", day=format_day(int(first.ruling.day), year=False))
        again = Block(translate("The first appeal"), refused, "second")
        stage = stage._replace(tally_before=(*stage.tally_before, again), tally=(*stage.tally, again))
    if scene.episode.answer == "ruled out":
        text = translate("Troops are ruled out, because {reason}.", reason=BECAUSE[scene.episode.bar])
        stage = stage._replace(card_before=stage.card_before and stage.card_before._replace(text=text))
        stage = stage._replace(card=stage.card._replace(note=text, note_icon="ban"))
    return Beat(ROLL_CALL, stage, day, day)


def with_dropped_objections(stage: Stage, before: CrisisRecord, after: CrisisRecord, names: Names) -> Stage:
    """Return the roll call of a replay by majority, which names the members whose veto has become an abstention."""
    states = (names.state(seat.state) for seat in stage.seats)
    yielding = [state for state in states if (before.choice_of(state), after.choice_of(state)) == (kinds.NO, kinds.ABSTAIN)]
    if after.replayed is None or not 0 < len(yielding) <= MANY:
        return stage
    who = states_words(translated(names).on(int(after.replayed.ruling.day)), *yielding)
    text = translate("With no veto to cast, {states} {states:sg=abstains|pl=abstain}.", states=who)
    return stage._replace(card=stage.card._replace(text=f"{stage.card.text} {text}"))


def _without_unseen_deed(scene: CrisisScene, chamber: Chamber, ruling: Ruling, vote: VoteReason) -> VoteReason:
    """Return a vote whose reason is a plain favour or grudge, if it cited a deed in a crisis that is not shown."""
    voter = chamber.names.state(vote.state)
    deed, day, doer = (int(ruling.votes[field][voter]) for field in ("deed", "deed_day", "beneficiary"))
    if deed not in DEEDS or scene.history.shows_deed(voter, day):
        return vote
    cited, motive = (
        translate(DEEDS[deed], state=chamber.in_sentence(doer), year=date.fromordinal(day).year),
        MOTIVES["reciprocity"],
    )
    general = motive.in_favour if choice_of(vote) in ("yes", "for") else motive.against
    return vote._replace(reason=vote.reason.replace(cited, translate(general)))


def _what_follows(scene: CrisisScene, is_adopted: bool) -> Block | None:
    episode = scene.episode
    if episode.answer == "promised":
        return Block(translate("What follows"), results.absence_words(episode), "bad")
    deciding = episode.deciding_vote
    is_replaced = deciding is not None and deciding is not episode.roll_call and is_about_troops(deciding)
    if is_replaced and (is_adopted or episode.granted in kinds.TROOPS):
        sequel = translate("Troops are agreed" if episode.granted in kinds.TROOPS else "Troops are refused")
        return Block(translate("In another vote"), sequel, "good" if episode.granted in kinds.TROOPS else "bad")
    if is_adopted or (episode.ending is None and not episode.granted and scene.history.last_day <= episode.day + OPEN_DAYS):
        return None  # in a game, the council may still be weighing lesser help
    help = results.measure_words(episode.granted) if episode.granted else translate("nothing")
    row, heading = (
        None if episode.roll_call is None else episode.roll_call.ruling,
        translate("Instead, {state} gets", state=scene.target),
    )
    grants = [one for one in episode.rulings if one.ruling.verdict in ADOPTED and one.ruling.instrument == episode.granted > 0]
    if grants and row is not None and (day := int(grants[0].ruling.day)) > row.day:
        if not scene.is_watched:
            return None  # a player has yet to see the days until then
        heading = translate("Later, on {day}, {state} gets", day=format_day(day, year=False), state=scene.target)
    elif episode.kind == kinds.AGGRESSION and all(map(has_stands, grants)):  # a patron may still come on its own
        heading = translate("From the council, {state} gets", state=scene.target)
    detail = ""
    if row is not None and ground_of(int(row.verdict), row.no > 0) in BLOCKS and row.yes > row.no:
        detail = translate("The vetoed motion had {yes} votes to {no}.", yes=int(row.yes), no=int(row.no))
    return Block(heading, sentence_case(help), detail=detail)


def roll_call_of(story: Story, vote: Ruling, palette: str) -> Beat:
    """Return the beat of any vote that has been held."""
    row = vote.ruling
    day, crisis, target, kind = int(row.day), int(row.crisis), int(row.target), int(row.crisis_kind)
    chamber, enemy = chamber_on(story, day, int(row.organisation)), int(row.aggressor) if kind in BETWEEN_STATES else -1
    spots = chamber.spots_of(crisis, target, enemy, kind) if crisis > 0 and target >= 0 else ()
    view = chamber.map_of([spots[0].at], palette, target, enemy) if spots else chamber.alliance_map(palette)
    ruling = shown_ruling(vote, chamber.names)
    follows = Block(translate("What follows"), detail=sequel_words(chamber.names, ruling))
    return Beat(ROLL_CALL, roll_call_stage(chamber, ruling, view, spots, follows), day, day, crisis=max(0, crisis))


def is_contested_renewal(vote: Ruling) -> bool:
    """Return whether a vote was on a new mandate, and failed or had opponents."""
    return bool(
        vote.ruling.business == deals.RENEWAL and has_stands(vote) and (vote.ruling.no or vote.ruling.verdict not in ADOPTED)
    )


def renewal_beats(scene: CrisisScene) -> list[Beat]:
    """Return the roll calls of a crisis's contested renewals."""
    votes = (one for one in scene.history.rulings if one.ruling.crisis == scene.episode.serial and is_contested_renewal(one))
    return [roll_call_of(scene.history, one, scene.palette)._replace(name=RENEWAL) for one in votes]
