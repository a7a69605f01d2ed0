"""A question as the scene shows it: a stage and some answers for each of its briefs."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from sim.game.battles.war_plans import WarPlans
from sim.game.briefs.calendars import NOTICED
from sim.game.briefs.goals import goal_effect
from sim.game.briefs.records import Brief, Caption, Reading, Way
from sim.game.briefs.war_plans import PlanWords
from sim.game.briefs.wording import BANDS
from sim.game.session import Game
from sim.game.turns.bargain_wording import bargain_captions
from sim.game.turns.questions import VOTE, Move, Question
from sim.game.view.situation import gauges_of
from sim.gui.i18n import translate
from sim.gui.illustration_choice import in_climate, scene_of
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.kit.tooltips import Tip
from sim.gui.place_names import towns_in, translate_place
from sim.gui.portrait_choice import face_of, local_face
from sim.gui.screens.play.answers import Tile, count_words
from sim.gui.screens.play.plates import SummitPage
from sim.gui.screens.play.war_page import previews_of, turning_point_stage
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.roll_call import without_long_remarks
from sim.gui.screens.scene.stage import Block, Card, Journey, MapView, Spot, Stage, Stance
from sim.gui.screens.scene.war.marks import UNIT
from sim.gui.screens.watch.beats import BETWEEN_STATES, PICTURES
from sim.narration.names import sentence_case
from sim.rules.orders.prices import open_crisis_index
from sim.rules.vocab.contingents import CAVEATS
from sim.rules.vocab.theatre import HOLDER

REASON_WORDS = 24
"""The room for the members' reasons beside a row of answers."""
CARD_WORDS = 120
"""The room for a card, the news, the members and the answers. A speaker's line is left out sooner than an effect."""
Offers = tuple[tuple[Tile, ...], Mapping[str, Stage]]
"""Some answers, and their previews by move id."""


class Page(NamedTuple):
    """One matter of a question: its stage, what it asks, its answers, and the member that raises it or "".

    Its `previews` are the stages to show while an answer is pointed at, by move id.
    """

    stage: Stage
    ask: str
    tiles: tuple[Tile, ...]
    speaker: str
    previews: Mapping[str, Stage]


class Prompt(NamedTuple):
    """A question with its pages, and the members under which there are bargains."""

    question: Question
    pages: tuple[Page, ...]
    partners: frozenset[str]
    plans: WarPlans | None = None
    """What can be decided, if it is a turning point of a fight. Its partners are then the player's units."""
    summit: SummitPage | None = None
    """The plates, if it is the choice of a step at a campaign's summit."""


def partner_of(question: Question, move: Move) -> str:
    """Return the member under which a bargain is offered: the other party, or else the player's own seat."""
    return (move.order and move.order.whom) or question.seat


def bargains_with(question: Question, state: str) -> list[Move]:
    """Return the bargains that are offered under a member."""
    return [move for move in _bargains(question) if partner_of(question, move) == state]


def _bargains(question: Question) -> Sequence[Move]:
    """Return a question's bargains, without those for a no to the player's own motion, or for a ballot against its goals."""
    moves = question.moves[len(question.answers) :]
    if any(move.id.startswith("send:") for move in question.answers):  # they set the caveat
        return [move for move in moves if move.order and move.order.option not in CAVEATS]
    if question.kind == VOTE and moves:
        sponsor = question.numbers["motion"]["target" if question.briefs[0].crisis else "proposer"]
        if sponsor == question.seat:
            return [move for move in moves if not move.id.endswith("_for_no")]
        gain, captions = goal_effect(True, question.language), question.briefs[0].captions
        unwanted = tuple(end for id, end in (("vote:yes", "_for_no"), ("vote:no", "_for_yes")) if gain in captions[id].effects)
        return [move for move in moves if not (move.id.startswith("offer:") and move.id.endswith(unwanted))]
    return moves


def tiles_of(question: Question, captions: dict[str, Caption]) -> tuple[Tile, ...]:
    """Return the tiles for those of some captions whose moves are open."""
    moves = {move.id: move for move in question.moves if move.id in captions}
    terms = {id: sentence_case(move.text) for id, move in moves.items() if move not in question.answers and not move.ends_turn}
    return tuple(Tile(id, caption, terms.get(id, "")) for id, caption in captions.items() if id in moves)


def prompt_of(game: Game, question: Question, palette: str, headlines: str = "") -> Prompt:
    """Return how a question is shown, a card with the `headlines` beside it. That takes up to a second: do it outside a frame."""
    news = (Reading(translate("Meanwhile"), "", detail=headlines),) if headlines else ()
    briefs = [brief._replace(readings=brief.readings or news) if brief.card else brief for brief in question.briefs]
    pages = tuple(_page_of(game, question, brief, palette) for brief in briefs)
    partners = frozenset(partner_of(question, move) for move in _bargains(question))
    if question.kind == VOTE and sum(not tile.caption.whom for tile in pages[0].tiles) == 1:
        ask = translate("Do you bargain before the vote?" if partners - {question.seat} else "Only the vote is left")
        pages = (pages[0]._replace(ask=ask, tiles=(*pages[0].tiles, *_offers_to_doubter(game, question, partners))),)
    return Prompt(question, pages, partners)


def _offers_to_doubter(game: Game, question: Question, partners: frozenset[str]) -> tuple[Tile, ...]:
    """Return the two most useful offers to the member that is least likely to vote yes, if the seat's gauges price them."""
    leanings = {state: yes for state, yes in question.numbers["motion"]["yes"].items() if state in partners - {question.seat}}
    if not leanings or not gauges_of(game, question.seat):
        return ()
    offers = (one for one in bargains_with(question, min(leanings, key=leanings.__getitem__)) if one.id.startswith("offer:"))
    likely = (one for one in offers if one.facts["acceptance"] >= BANDS[1])
    useful = [one for one in likely if one.facts["gain"] * one.facts["acceptance"] >= NOTICED]
    return tiles_of(question, bargain_captions(useful, question.language))[:2]


def war_prompt(question: Question, plans: WarPlans, palette: str, report: str) -> Prompt:
    """Return how a turning point is shown, with a `report` on the days before it."""
    (brief,), fight = question.briefs, plans.fight
    picture = in_climate(PICTURES.get(int(fight.theatre["kind"]), "night"), fight.places["latitude"][0])
    card = Card(picture, brief.kicker, brief.title, brief.text, report, "history")
    chamber = _chamber_of(plans.game, brief)
    if brief.speaker:
        state = chamber.names.state(brief.speaker)
        (leader,) = chamber.seats([state], {}, worried=int(fight.sides["state"][HOLDER]))
        card = card._replace(picture="office", kicker=leader.tip.title, face=leader.face, flag=leader.flag, is_close=True)
    stage = turning_point_stage(chamber, plans, card, palette)
    page = Page(stage, brief.ask, tiles_of(question, {**brief.captions}), "", previews_of(stage, plans, plans.plans))
    return Prompt(question, (page,), frozenset(f"{UNIT}{plan.unit}" for plan in plans.unit_moves), plans)


def offers_under(prompt: Prompt, partner: str) -> Offers:
    """Return the tiles and previews of a member's bargains, or of a unit's moves. Do it outside a frame."""
    question, plans = prompt.question, prompt.plans
    if plans is None:
        return tiles_of(question, bargain_captions(bargains_with(question, partner), question.language)), {}
    moves = [plan for plan in plans.unit_moves if f"{UNIT}{plan.unit}" == partner]
    return tiles_of(question, PlanWords(plans).captions(moves)), previews_of(prompt.pages[0].stage, plans, moves)


def _page_of(game: Game, question: Question, brief: Brief, palette: str) -> Page:
    chamber = _chamber_of(game, brief)
    stage, previews = _with_quote(_stage_in(chamber, game, question.seat, brief, palette), brief), {}
    for id, caption in brief.captions.items():
        if caption.reading is not None:
            shown = stage._replace(tally=(_block_of(chamber, caption.reading),))  # the others would read as forecasts too
            previews[id] = _with_ways(shown, chamber, [caption.way] if caption.way else [])
    tiles = tiles_of(question, {**brief.captions})
    return Page(stage, brief.ask, tiles, brief.speaker, previews)


def _with_quote(stage: Stage, brief: Brief) -> Stage:
    """Return a stage with the line of its card's speaker, if there is room for it."""
    texts = [brief.kicker, brief.title, brief.text, brief.note, brief.quote, *(block.detail for block in stage.tally)]
    texts += [f"{seat.name} {seat.stance.label if seat.stance else ''} {seat.reason}" for seat in stage.seats]
    for caption in brief.captions.values():
        texts += [caption.title, caption.price, *(effect.text for effect in caption.effects[:2])]
    if not brief.quote or count_words(" ".join(texts)) > CARD_WORDS:
        return stage
    return stage._replace(card=stage.card._replace(lines=(("message-square", translate("“{line}”", line=brief.quote)),)))


def _chamber_of(game: Game, brief: Brief) -> Chamber:
    names, space = game.names, game.space.fork()
    council = names.organisation(brief.organisation) if brief.organisation else int(space.world.now["focus"][0])
    return Chamber(game.scenario, names, space, game.setting, council, lambda state: game.leader_name(names.states[state]))


def _block_of(chamber: Chamber, reading: Reading) -> Block:
    flags = []
    for code, stand in reading.stands.items():
        state = chamber.names.state(code)
        tip = Tip(sentence_case(chamber.name_of(state)), stand.label, note=stand.figures, flag=chamber.flag_of(state))
        flags.append((chamber.flag_of(state), Stance(stand.label, stand.icon, stand.tone), tip))
    return Block(reading.heading, reading.result, reading.tone, reading.detail, flags=tuple(flags), level=reading.level)


def stage_of(game: Game, seat: str | None, brief: Brief, palette: str) -> Stage:
    """Return a brief as a player's `seat` sees it today, or as a spectator does."""
    return _stage_in(_chamber_of(game, brief), game, seat, brief, palette)


def _stage_in(chamber: Chamber, game: Game, seat: str | None, brief: Brief, palette: str) -> Stage:
    names = game.names
    picture, spots, view, worried = _setting(chamber, game, str(seat), brief, palette)
    moods: dict[int, Mood] = {names.state(state): "angry" for state, stand in brief.stands.items() if stand.tone == "danger"}
    others = {*chamber.attending} if brief.organisation else chamber.companions_of(names.state(seat))
    others |= {state for state in chamber.attending if names.states[state] in brief.stands}
    seats, present = [], others | {names.state(seat)} - {-1}
    for one in chamber.seats(sorted(present), moods, worried):
        if (stand := brief.stands.get(one.state)) is not None:
            tip = replace(one.tip, badge=stand.label, note="\n".join(filter(None, (stand.reason, stand.demand, stand.figures))))
            stance = Stance(stand.label, stand.icon, stand.tone)
            one = one._replace(stance=stance, reason=stand.reason, demand=stand.demand, tip=tip)
        elif one.state == seat:
            one = one._replace(stance=Stance(translate("You"), "user-round", "gold"))
        seats.append(one)
    card = Card(
        picture, brief.kicker, brief.title, brief.text, brief.note, tone="danger" if brief.crisis else "gold", lines=brief.lines
    )
    if brief.card:
        cabinet = game.cabinets[str(seat)]
        speaker = cabinet.cards[brief.card].speaker
        country = brief.speaker or cabinet.state
        flag = speaker.flag
        if flag is None:
            flag = "" if speaker.office == "secretary general" else chamber.flag_of(names.state(country))
        card = card._replace(face=local_face(game.scenario, face_of(speaker), country), flag=flag)
    tally = tuple(_block_of(chamber, reading) for reading in brief.readings)
    stage, ways = Stage(card, view, without_long_remarks(seats, REASON_WORDS), tally, spots), brief.ways
    if not ways and spots and brief.crisis and any(caption.icon == "send" for caption in brief.captions.values()):
        ways = (Way(translate("Your troops"), "send", "gold", str(seat), str(seat)),)
    stage = _with_ways(stage, chamber, ways)
    possible = _with_ways(stage, chamber, [caption.way for caption in brief.captions.values() if caption.way])
    subject = tuple(place for journey in possible.journeys for place in journey.course)
    return stage._replace(map=view._replace(subject=subject)) if subject else stage


def _with_ways(stage: Stage, chamber: Chamber, ways: Sequence[Way]) -> Stage:
    """Return a stage with more planned journeys, and with the states at which they end."""
    for way in ways:
        origin, to, owner = (chamber.names.state(state or None) for state in (way.origin, way.to, way.flag))
        goal = Spot(chamber.capital_of(to), sentence_case(chamber.name_of(to))) if way.to else stage.spots[0]
        course = (chamber.capital_of(origin), goal.at) if way.origin else (goal.at,)
        journey = Journey(way.flag and chamber.flag_of(owner), way.label, way.icon, course, 0.0, Tip(way.label), way.tone)
        stage = stage._replace(journeys=(*stage.journeys, journey), spots=tuple(dict.fromkeys((*stage.spots, goal))))
    return stage


def _setting(chamber: Chamber, game: Game, seat: str, brief: Brief, palette: str) -> tuple[str, tuple[Spot, ...], MapView, int]:
    """Return a brief's picture, places and map, and the state in crisis or -1."""
    if brief.crisis and (slot := open_crisis_index(game.space, brief.crisis)) >= 0:
        target, kind, enemy = (int(game.space.world.crises[field][slot]) for field in ("target", "kind", "aggressor"))
        enemy = enemy if kind in BETWEEN_STATES else -1
        spots = chamber.spots_of(brief.crisis, target, enemy, kind)
        picture = in_climate(PICTURES.get(kind, "night"), spots[0].at[1])
        spots = tuple(spot for spot in spots if spot.tone != "second")  # the answers need the words more than neighbours do
        spots = (spots[0]._replace(detail=""), *spots[1:]) if brief.ways else spots
        return picture, spots, chamber.map_of([spots[0].at], palette, target, enemy), target
    if brief.about:
        state = game.names.state(brief.about)
        spot = Spot(chamber.capital_of(state), sentence_case(chamber.name_of(state)))
        if brief.threatened is not None:
            spot = Spot(brief.threatened[1], brief.threatened[0], "swords", "danger")
        picture = in_climate(brief.picture or "hall", spot.at[1])
        return picture, (spot,), chamber.map_of([spot.at], palette, state), -1
    if not brief.card:
        rival = next((game.names.state(way.flag) for way in brief.ways if way.tone == "danger" and way.flag), -1)
        return brief.picture or "hall", (), chamber.alliance_map(palette, rival), -1
    card = game.cabinets[seat].dealt(brief.card, game.cabinets[seat].card_log.whom[brief.card], False)
    label = towns_in(game.scenario).get(card.spot.name) or translate_place(card.spot.name)
    entry, spot = card.entry, Spot((card.spot.longitude, card.spot.latitude), label, "map-pin", "blue")
    picture = entry.picture or scene_of(entry.title, entry.text, entry.calls, card.name, game.today.year, card.spot)
    return picture, (spot,), chamber.map_of([spot.at], palette), -1
