"""Check the use of the map: unknown pieces and states without territory."""

import re
from collections.abc import Iterator
from datetime import date
from typing import Any

from sim.scenario.errors import did_you_mean, nearest, quote
from sim.scenario.geography.map_regions import Lands, lands
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, POSSIBLE
from sim.scenario.models.common import first_day_of
from sim.scenario.models.effects import EffectBody, bodies
from sim.scenario.models.effects.states import Dissolve, Merge, Split
from sim.scenario.reader.document import KeyPath

SHOWN = 6
"""Maximum number of states without land that are listed. The rest are counted."""


def lands_of_the_map(view: LintContext) -> None:
    """Report references to pieces that the map does not have.

    A custom piece (an islet missing from the map) gets only advice: it can be held, ceded and tested in a run, but not drawn.
    """
    if not view.examines("map"):
        return
    held = lands()
    if held is None:
        message = "the map of this installation cannot be read, so territory is not checked"
        view.tell("no-map", ("map",), message, "reinstall Article 4", confidence=CERTAIN)
        return
    held = held.with_regions(view.scenario.map.regions)
    known = held.known()
    for path, name in _drawn(view):
        if name not in known:
            view.tell("unknown-land", path, f"the map has no piece {quote(name)}", _meant(name, held), confidence=CERTAIN)
    owners = {*known, *view.scenario.states, *view.scenario.map.lands}
    for name in view.scenario.map.pieces:
        for path in (("map", "pieces", name, key) for key in ("owner", "control")):  # loading checks those with dates
            if isinstance(owner := view.written.value(path), str) and owner not in owners:
                hint = did_you_mean(owner, view.scenario.states) or "name a state of the scenario"
                view.tell("unknown-land", path, f"there is no state or country {quote(owner)}", hint, confidence=CERTAIN)
        if name not in known and name not in view.scenario.states:
            message = "the map has no such piece: events can transfer it, but it is not shown in `play` and `shot`"
            view.tell("undrawn-piece", ("map", "pieces", name), message, _meant(name, held), confidence=CERTAIN, at_key=True)


def _drawn(view: LintContext) -> Iterator[tuple[KeyPath, str]]:
    """Yield every piece that is named only for drawing, with its path."""
    yield from ((path, piece) for path, _, piece in _assigned(view))
    for organisation, told in view.scenario.map.background.items():
        for moment, pieces in told.accessions.items():
            for index, piece in enumerate(pieces):
                yield ("map", "background", organisation, "accessions", moment, index), piece


def _assigned(view: LintContext) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the path, the owner and the id of every piece that is given to a state or to another land."""
    for state, pieces in view.scenario.map.shown_as.items():
        for index, piece in enumerate(pieces):
            yield ("map", "shown_as", state, index), state, piece
    for name, land in view.scenario.map.lands.items():
        for index, piece in enumerate(land.pieces):
            yield ("map", "lands", name, "pieces", index), name, piece


def _meant(name: str, held: Lands) -> str:
    """Suggest the intended piece, or say where the pieces are listed."""
    called = held.called(name)
    return f"write {called}" if called else did_you_mean(name, held.known()) or "the guide lists the pieces of the map"


def land_of_two_states(view: LintContext) -> None:
    """Report a piece that is assigned to two states, of which the last would silently win.

    Assigning a whole country to one state and a part of it to another is allowed: the part takes precedence.
    """
    first: dict[str, tuple[str, KeyPath]] = {}
    for path, state, piece in _assigned(view):
        other, there = first.setdefault(piece, (state, path))
        if other != state:
            message = f"{piece} is assigned to both {other} and {state}: it is shown only as {state}'s"
            hint = f"remove it from one of the two: {there[1]}.{other} or {path[1]}.{state}"
            view.tell("land-of-two", path, message, hint, confidence=CERTAIN)


def land_that_nobody_gets(view: LintContext) -> None:
    """Report `holds` and `owns` conditions that no event can make true.

    These functions test transfers made during the run. Authors often expect them to reflect the declared ownership, which they
    ignore.
    """
    for path, text in view.gathered.with_brackets:
        for asked in _OF_LAND.finditer(text):
            function, state, piece = asked.groups()
            effect, to = GIVES_LAND[function]
            known = state in view.scenario.states and piece in view.scenario.map.pieces
            if (function == "holds" and (state, piece) in _fought_over(view)) or _may_inherit(view, state):
                continue
            if function == "holds" and state == piece and any(body.get("in") == piece for _, body in view.of_all_events):
                continue  # a war may liberate it
            if known and not any(
                place[-1] == effect and (body.get("piece"), body.get(to)) == (piece, state) for place, body in view.of_all_events
            ):
                message = f"no event has the effect `{effect}` of {piece} {to} {state}"
                hint = "on the first day no state holds or owns it in this sense: test `not holds` for the state that may take it"
                code, where = "own-land" if owner_of(view, piece, None) == state else "land-never-got", (text, asked.start(1))
                view.tell(code, path, f"{message}, so this is never true", hint, confidence=CERTAIN, inside=where)


def owner_of(view: LintContext, piece: str, day: date | None) -> str | None:
    """Return the owner that the map gives a piece on a day, by default the first."""
    scenario, owner = view.scenario, None
    if (atlas := lands()) is not None and piece in (atlas := atlas.with_regions(scenario.map.regions)).pieces:
        owner = atlas.owners[atlas.pieces.index(piece)]
    for name in (owner, piece):  # the assignment of a piece takes precedence over that of its country
        owner = next((state for state, pieces in scenario.map.shown_as.items() if name in pieces), owner)
    entry = scenario.map.pieces.get(piece)
    for moment in sorted(dated := (entry and entry.owner) or {}, key=first_day_of):
        owner = dated[moment] if first_day_of(moment) <= (day or scenario.span.first) else owner
    return owner


def _effects(view: LintContext) -> Iterator[EffectBody]:
    return (body for event in view.scenario.events.values() for body in bodies(event.do))


def _split_off(view: LintContext) -> set[tuple[str, str]]:
    """Return the (successor, piece) pairs of every split."""
    splits = [body for body in _effects(view) if isinstance(body, Split)]
    return {(state, piece) for split in splits for state, pieces in split.pieces.items() for piece in pieces}


def _may_inherit(view: LintContext, state: str) -> bool:
    """Return whether a state can get land as an heir or a successor."""
    return any(
        (isinstance(body, Split) and state in body.shares())
        or (isinstance(body, Merge) and body.into == state)
        or (isinstance(body, Dissolve) and body.heir == state)
        for body in _effects(view)
    )


def _fought_over(view: LintContext) -> set[tuple[Any, Any]]:
    """Return the (state, piece) pairs where the piece is tied to a location of a crisis that the state is a party to.

    So is a piece that the state claims in a dispute.
    """
    claimed = {(dispute.between[0], dispute.piece) for dispute in view.scenario.disputes.values()}
    return claimed | {
        (body.get(party), place.get("piece"))
        for path, body in view.of_all_events
        if path[-1] == "crisis"
        for place in (body.get("places") or {}).values()
        for party in ("target", "aggressor", "by")
    }


_OF_LAND = re.compile(r"\b(holds|owns)\s*\(\s*([A-Za-z][A-Za-z0-9_-]*)\s*,\s*([A-Za-z][A-Za-z0-9_-]*)\s*\)")
GIVES_LAND = {"holds": ("occupy", "by"), "owns": ("cede", "to")}
"""For each land predicate, the effect that makes it true and that effect's key for the state."""


def land_of_another_country(view: LintContext) -> None:
    """Report a state whose id is the code of an unrelated country, which gives it that country's territory."""
    held, states = lands(), view.scenario.states
    if held is None or not any(state.playable for state in states.values()):
        return
    for name, state in states.items():
        country = held.name_of(name)
        if country is None or name in view.scenario.map.shown_as or any(_alike(told, country) for told in state.name.values()):
            continue
        message = f"{name} is the code of {country}, so it gets that country's territory on the map; check that this is intended"
        view.tell("borrowed-land", ("states", name), message, "use another id", confidence=POSSIBLE, at_key=True)


def _alike(name: str, country: str) -> bool:
    """Return whether two names are similar or share a word: `Türkiye` and `Turkey`, `The Republic of Cuba` and `Cuba`."""
    words = [{word.casefold() for word in re.findall(r"\w{4,}", text)} for text in (name, country)]
    return (name[0].casefold() == country[0].casefold() and bool(nearest(name, [country]))) or bool(words[0] & words[1])


def states_without_land(view: LintContext) -> None:
    """Report states of a playable scenario that have neither a country's code nor any pieces of the map."""
    held, states = lands(), view.scenario.states
    if held is None or not any(state.playable for state in states.values()):
        return
    if any(fault.key == "bad-border" for fault in view.written.warnings):
        return  # the land may be in the outlines that could not be read
    entry, known = view.scenario.map, held.with_regions(view.scenario.map.regions).known()
    owners = {owner for name, piece in entry.pieces.items() if name in known for owner in (piece.owner or {}).values()}
    seen = known | set(entry.shown_as) | owners | {state for state, piece in _split_off(view) if piece in known}
    without = [name for name, state in states.items() if name not in seen and state.territory]
    if not without:
        return
    shown = ", ".join(without[:SHOWN]) + (f" and {len(without) - SHOWN} more" if len(without) > SHOWN else "")
    message = f"the map has no territory for {shown}: only the capital is shown"
    hint = f"give each some pieces of the map: map: {{shown_as: {{{without[0]}: [...]}}}}"
    if spare := [region.id for region in entry.regions if region.owner not in states and region.id not in held.known()]:
        hint = f"if the outline {spare[0]} is meant for {without[0]}, give it that id; otherwise {hint}"
    view.tell("no-land", ("states", without[0]), message, hint, confidence=POSSIBLE, at_key=True)
