"""A question as the scene shows it: a stage and some answers for each of its briefs."""

from dataclasses import replace
from typing import NamedTuple

from sim.game.briefs.records import Brief, Caption
from sim.game.session import Game
from sim.game.turns.questions import Move, Question
from sim.game.watch.story import Story
from sim.gui.i18n import translate
from sim.gui.illustration_choice import in_climate, scene_of
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.place_names import translate_place
from sim.gui.screens.play.answers import Tile
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.stage import Block, Card, MapView, Spot, Stage, Stance
from sim.gui.screens.watch.beats import BETWEEN_STATES, PICTURES, chamber_on
from sim.orders.prices import open_crisis_index
from sim.report.names import sentence_case


class Page(NamedTuple):
    """One matter of a question: its stage, what it asks, its answers, and the member that raises it or ""."""

    stage: Stage
    ask: str
    tiles: tuple[Tile, ...]
    speaker: str


class Prompt(NamedTuple):
    """A question with its pages, and the members under which there are bargains."""

    question: Question
    pages: tuple[Page, ...]
    partners: frozenset[str]


def partner_of(question: Question, move: Move) -> str:
    """Return the member under which a bargain is offered: the other party, or else the player's own seat."""
    return (move.order and move.order.whom) or question.seat


def bargains_with(question: Question, state: str) -> list[Move]:
    """Return the bargains that are offered under a member."""
    return [move for move in question.moves[len(question.answers) :] if partner_of(question, move) == state]


def tiles_of(question: Question, captions: dict[str, Caption]) -> tuple[Tile, ...]:
    """Return the tiles for those of some captions whose moves are open."""
    moves = {move.id: move for move in question.moves}
    return tuple(Tile(id, caption, sentence_case(moves[id].text)) for id, caption in captions.items() if id in moves)


def prompt_of(story: Story, game: Game, question: Question, palette: str) -> Prompt:
    """Return how a question is shown. That takes up to a second, so do it outside a frame."""
    pages = tuple(
        Page(_stage(story, game, question.seat, brief, palette), brief.ask, tiles_of(question, {**brief.captions}), brief.speaker)
        for brief in question.briefs
    )
    return Prompt(question, pages, frozenset(partner_of(question, move) for move in question.moves[len(question.answers) :]))


def _stage(story: Story, game: Game, seat: str, brief: Brief, palette: str) -> Stage:
    names = game.names
    chamber = chamber_on(story, game.day, names.organisation(brief.organisation) if brief.organisation else story.focus)
    picture, spots, view, worried = _setting(chamber, game, seat, brief, palette)
    moods: dict[int, Mood] = {names.state(state): "angry" for state, stand in brief.stands.items() if stand.tone == "danger"}
    seats = []
    for one in chamber.seats(sorted({*chamber.members, names.state(seat)}), moods, worried):
        if (stand := brief.stands.get(one.state)) is not None:
            tip = replace(one.tip, badge=stand.label, note=f"{stand.reason}\n{stand.figures}".strip())
            one = one._replace(stance=Stance(stand.label, stand.icon, stand.tone), reason=stand.reason, tip=tip)
        elif one.state == seat:
            one = one._replace(stance=Stance(translate("You"), "user-round", "gold"))
        seats.append(one)
    card = Card(picture, brief.kicker, brief.title, brief.text, brief.note, tone="danger" if brief.crisis else "gold")
    return Stage(card, view, tuple(seats), tuple(Block(*reading) for reading in brief.readings), spots)


def _setting(chamber: Chamber, game: Game, seat: str, brief: Brief, palette: str) -> tuple[str, tuple[Spot, ...], MapView, int]:
    """Return a brief's picture, places and map, and the state in crisis or -1."""
    if brief.crisis and (slot := open_crisis_index(game.space, brief.crisis)) >= 0:
        target, kind, enemy = (int(game.space.world.crises[field][slot]) for field in ("target", "kind", "aggressor"))
        enemy = enemy if kind in BETWEEN_STATES else -1
        spots = chamber.spots_of(brief.crisis, target, enemy, kind)
        picture = in_climate(PICTURES.get(kind, "night"), spots[0].at[1])
        return picture, spots, chamber.map_of([spots[0].at], palette, target, enemy), target
    if not brief.card:
        return "hall", (), chamber.alliance_map(palette), -1
    card = game.cabinets[seat].dealt(brief.card, game.cabinets[seat].card_log.whom[brief.card], False)
    entry, spot = card.entry, Spot((card.spot.longitude, card.spot.latitude), translate_place(card.spot.name), "map-pin", "blue")
    picture = entry.picture or scene_of(entry.title, entry.text, entry.calls, card.name, game.today.year, card.spot)
    return picture, (spot,), chamber.map_of([spot.at], palette), -1
