"""Lasting consequences of a theatre's outcome: territory, bases, disputes, leaders, relations, credibility and refugees.

The magnitudes are assumptions (the `mark_...` parameters).
"""

from sim.rules.compiler import rule
from sim.rules.fights.armistice import stand_armies_down
from sim.rules.fights.axes import fallen_places
from sim.rules.fights.fallen_governments import chance_of_ousting, change_government, oust
from sim.rules.fights.prospects import LONG_HELD
from sim.rules.fights.setup import ground_of
from sim.rules.fights.standoff import has_enough
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.bases import clear_bases
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.expeditions import charge_staged_troops
from sim.rules.world.crises.occupation import country_of, holder_of, review_occupation
from sim.rules.world.disputes import leave_dispute
from sim.rules.world.memberships import move_credibility, raise_grievance, register_for_decay
from sim.rules.world.row_types import CrisisRow, WorldRows

FLED_CONTESTED, FLED_LOST = 1.0 / 3.0, 2.0 / 3.0
"""Share of a location's exposed population that flees if it is contested or lost."""


@rule
def count_fled(world, theatre):
    """Return the number of people displaced from the locations. It scales with the level of fire, so protests displace few."""
    fled = 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        part = FLED_CONTESTED if place.status == words.CONTESTED else 0.0
        fled += place.inhabitants * place.people * (FLED_LOST if place.status == words.LOST else part)
    return fled * world.theatres[theatre].fire


@rule
def final_status(world, theatre, index):
    """Return a location's final status (`theatre.STATUSES`), which can differ from its status when the fighting stopped.

    A challenger that gave up has left, and one that took power has everything. A holder that cedes territory also loses wanted
    locations that are contested or tied to a map piece, even if unoccupied. A recorded end transfers only what was captured,
    and so does the peace on a front.
    """
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    if contest.outcome == words.HELD_OUT or contest.outcome == words.SETTLED:
        return words.HELD
    if contest.outcome == words.GOVERNMENT_FALLEN:
        return words.LOST
    if contest.outcome != words.TERRITORY_LOST or place.status == words.LOST or contest.is_front == 1:
        return place.status
    is_signed_away = place.wanted == 1 and (place.piece >= 0 or place.status == words.CONTESTED)
    return words.LOST if contest.ends != words.TERRITORY_LOST and is_signed_away else words.HELD


@rule
def hold_piece(world, index, holder, is_news):
    """Set a map piece's controller to a state, or to local rulers (-1), overriding the scenario's dates from now on."""
    piece = world.pieces[index]
    is_dated = piece.control < -1
    if piece.control != holder and (is_news or not is_dated):
        piece.held_since = world.now[0].day
        log_event(world, kinds.E_LAND, who=holder, subject=index, detail=kinds.CONTROL, value=-1.0)
    piece.control = holder
    review_occupation(world, index)


@rule
def liberate(world: WorldRows, theatre: int, country: int) -> None:
    """Give an occupied country back to its government if its occupier has lost the war there, or most of the ground."""
    contest, occupier = world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER].state
    is_beaten = contest.outcome == words.TERRITORY_LOST or contest.outcome == words.GOVERNMENT_FALLEN
    if is_beaten or (contest.outcome == words.FROZEN_LINE and contest.taken >= LONG_HELD * contest.wanted):
        for piece in range(world.pieces.shape[0]):
            if world.pieces[piece].number == world.states[country].number and holder_of(world, piece) == occupier:
                hold_piece(world, piece, country, True)
                clear_bases(world, piece, country)


@rule
def take_land(world, setting, theatre, ground):
    """Give control of each map piece to the side that ends up with its location. Legal ownership is unchanged.

    The scenario's dated control still applies where rebels retain what they had, or the holder does so under a recorded end. A
    holder that holds out contrary to the record retains its territory beyond the historical date of its loss.
    """
    target, winner = world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state
    group = world.theatre_sides[theatre, 1].actor
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.kind == words.NO_PLACE or place.piece < 0:  # rows may be empty
            continue
        was_lost, status = setting.ground_places[ground, index].status == words.LOST, final_status(world, theatre, index)
        if status == words.LOST and (winner >= 0 or not was_lost):
            hold_piece(world, place.piece, winner, True)
            clear_bases(world, place.piece, world.actors[group].sponsor if winner < 0 and group >= 0 else winner)
        elif was_lost and status == words.HELD:
            hold_piece(world, place.piece, target, True)
            clear_bases(world, place.piece, target)
        elif not was_lost and world.theatres[theatre].ends == words.RUNNING:
            hold_piece(world, place.piece, target, False)


@rule
def take_claim(world: WorldRows, crisis: CrisisRow, winner: int) -> None:
    """Give the winner of a generated war the piece of the map that it claims. A written war names its own places."""
    dispute = world.disputes[max(0, crisis.dispute)]
    if crisis.dispute >= 0 and crisis.event < 0 and crisis.kind == kinds.AGGRESSION and dispute.first == winner:
        for piece in range(world.pieces.shape[0]):
            if dispute.piece != 0 and world.pieces[piece].number == dispute.piece:
                hold_piece(world, piece, winner, True)
                clear_bases(world, piece, winner)


@rule
def blame(world, setting, theatre, crisis):
    """Adjust the alliance's credibility by its force's success, or add grievance if territory was lost and no troops came."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    if crisis.organisation < 0 or crisis.appeals == 0:
        return
    came = crisis.granted >= kinds.PEACEKEEPERS
    won = contest.outcome == words.HELD_OUT or contest.outcome == words.SETTLED
    if came:
        if contest.against == 1:
            won = contest.outcome == words.SETTLED or contest.outcome == words.GOVERNMENT_FALLEN
        sign = 1.0 if won else -1.0
        move_credibility(world, crisis.organisation, sign * p.mark_credibility * crisis.peak)
    elif contest.outcome == words.TERRITORY_LOST:
        raise_grievance(world, crisis.organisation, crisis.target, p.mark_grievance * crisis.peak)


@rule
def make_peace(world, target, winner):
    """Halve the two sides' mutual grievances after a settlement."""
    if winner >= 0 and winner != target:
        world.pairs[target, winner].grievance *= 0.5
        world.pairs[winner, target].grievance *= 0.5
        register_for_decay(world, target, winner)


@rule
def go_home(world, setting, theatre, actor):
    """Store an armed group's remaining strength. After a settlement or a victory it ceases to be an armed group."""
    contest, group, side = world.theatres[theatre], world.actors[actor], world.theatre_sides[theatre, 1]
    sheltered = group.refuge >= 0 and group.refuge != world.theatre_sides[theatre, 0].state
    group.men = max(side.men, setting.parameters[0].mark_sheltered * side.start) if sheltered else side.men
    group.last = world.now[0].day
    if contest.outcome == words.SETTLED or contest.outcome == words.GOVERNMENT_FALLEN:
        group.until = min(group.until, world.now[0].day)


@rule
def apply_theatre_consequences(world, setting, theatre, crisis):
    """Apply all lasting consequences of a theatre that has just ended."""
    p, contest = setting.parameters[0], world.theatres[theatre]
    target, winner, outcome = world.theatre_sides[theatre, 0].state, world.theatre_sides[theatre, 1].state, contest.outcome
    state, country = world.states[target], country_of(setting, crisis)
    fled = ratio(count_fled(world, theatre), state.population) if country == target else 0.0
    change = -p.mark_fled * fled
    if outcome == words.HELD_OUT:
        change += p.mark_held
    elif outcome == words.SETTLED:
        change += p.mark_settled
        make_peace(world, target, winner)
    elif outcome == words.GOVERNMENT_FALLEN:
        change_government(world, setting, theatre, crisis, winner)
    elif outcome == words.TERRITORY_LOST:
        change -= p.mark_lost
    if outcome == words.TERRITORY_LOST or outcome == words.FROZEN_LINE:
        oust(world, setting, theatre, words.HOLDER, chance_of_ousting(world, setting, theatre))
    if country != target:
        liberate(world, theatre, country)
    elif outcome == words.TERRITORY_LOST or (outcome == words.FROZEN_LINE and contest.taken > 0.0):
        leave_dispute(world, setting, target, winner)
    has_gained = outcome == words.FROZEN_LINE and (fallen_places(world, theatre) != 0 or has_enough(contest))
    if outcome == words.TERRITORY_LOST or outcome == words.GOVERNMENT_FALLEN or has_gained:
        take_claim(world, crisis, winner)
    if outcome != words.GOVERNMENT_FALLEN:
        take_land(world, setting, theatre, ground_of(setting, crisis))
    state.stability = share(state.stability + contest.level * change)
    blame(world, setting, theatre, crisis)
    stand_armies_down(world, setting, theatre, crisis)
    charge_staged_troops(world, setting, world.theatre_sides[theatre, words.CHALLENGER], country)
    if world.theatre_sides[theatre, 1].actor >= 0:
        go_home(world, setting, theatre, world.theatre_sides[theatre, 1].actor)
