"""How many more troops a patron would send to a war in which it already fights. It compares as the principals do.

As theirs, its stake is a multiple of its first force: here by the odds of its `stake_in` the ally. So it adds to what a council
and its own first decision have sent, and does not make up for them whatever they are.
"""

import numpy as np

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.entry_points import is_cut_off
from sim.rules.fights.front.comparison import LEAST, burden_of, price_of_soldier, prospects_of, zeal_of
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.crises.patrons import patron_of_war
from sim.rules.world.crises.rounds import is_round
from sim.rules.world.crises.stakes import stake_in_war, waives_price
from sim.rules.world.journeys import staging_state
from sim.rules.world.military.arrivals import extend_flow
from sim.rules.world.military.belligerents import fighters_sent, free_for_war
from sim.rules.world.military.reach import relief_from
from sim.rules.world.pools import crisis_slot, deployment_slot
from sim.rules.world.queries import strength
from sim.rules.world.row_types import FormationRow, SettingRows, WorldRows

PATRON = 2
"""The patron's number among the parties, after the two sides."""
PARTS = (0.25, 0.5, 1.0)
"""The shares of its spare troops that a patron considers sending."""
ALONE = 2.0
"""How much more a raise must gain without a council's mandate, which shares the blame for a war. An assumption."""
WORTH_RAISING = 0.25
"""The least reinforcement that it sends, relative to its troops in the war."""


@rarely_called
@rule
def note_patron(world: WorldRows, setting: SettingRows, theatre: int, crisis: int) -> None:
    """Tell a theatre who its patron is, and what that state has free, has at stake and can carry."""
    contest, record, patron = world.theatres[theatre], world.crises[crisis], patron_of_war(world, setting, crisis)
    contest.patron_lift = 0.0
    if patron < 0 or world.positions[crisis, patron].asked_alone >= contingents.HAS_REFUSED:
        return
    sent = fighters_sent(world, record, patron)[0]
    contest.patron, contest.patron_army = (
        patron,
        sent + strength(world, patron) * free_for_war(world, setting, patron, record.aggressor),
    )
    contest.patron_first = contest.patron_first if contest.has_patron_raised == 1 else max(contest.patron_first, sent)
    contest.patron_stake = stake_in_war(world, setting, record.organisation, patron, record)
    if not is_cut_off(world, theatre) or staging_state(world, setting, patron, record.target) >= 0:
        contest.patron_lift = relief_from(world, setting, record.organisation, patron, record.target)


@rule
def is_of_patron(world: WorldRows, theatre: int, guest: FormationRow) -> bool:
    """Return True for a formation that the patron has sent to fight."""
    is_sent = guest.deployment > 0 and guest.men > 0.0 and guest.opposes == 0 and guest.side == words.HOLDER
    return is_sent and guest.owner == world.theatres[theatre].patron and guest.caveat != contingents.NO_COMBAT


@rule
def is_under_mandate(world: WorldRows, guest: FormationRow) -> bool:
    """Return True for a formation of a council's force."""
    force = deployment_slot(world, guest.deployment)
    return force >= 0 and world.deployments[force].organisation >= 0


@rarely_called
@rule
def troops_to_raise(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> float:
    """Return the troops that the patron would add in today's round; 0 until all that it has sent before are there."""
    contest, troops, lost, skill, has_mandate = world.theatres[theatre], 0.0, 0.0, 0.0, False
    if contest.patron_lift <= 0.0 or not is_round(contest, world.now[0].day):
        return 0.0
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if is_of_patron(world, theatre, guest):
            if guest.complete > world.now[0].day:
                return 0.0
            troops, lost, skill = troops + guest.men, lost + guest.lost, guest.skill
            has_mandate = has_mandate or is_under_mandate(world, guest)
    spare = setting.parameters[0].own_help * min(contest.patron_lift, contest.patron_stake * contest.patron_army - troops)
    least = max(setting.parameters[0].first_echelon, WORTH_RAISING * troops)
    if troops <= 0.0 or spare < least:
        return 0.0
    stake = burden_of(contest.patron_first, contest.patron_army) * zeal_of(world, theatre, PATRON, seed)
    stake *= contest.patron_stake / max(LEAST, 1.0 - contest.patron_stake) / (1.0 if has_mandate else ALONE)
    price, best, added = price_of_soldier(world, setting, theatre, contest.patron, ratio(lost, lost + troops)), 0.0, 0.0
    for option in range(1 + len(PARTS)):
        more = 0.0 if option == 0 else PARTS[option - 1] * spare
        if option == 0 or more >= least:
            worth = stake * prospects_of(world, setting, theatre, words.HOLDER, more * skill)
            worth -= price * burden_of(troops + more, contest.patron_army)
            if option == 0 or worth > best:
                best, added = worth, more
    return added


@rule
def expect_raise(world: WorldRows, setting: SettingRows, theatre: int, seed: int | np.uint64) -> None:
    """In a forecast, add `troops_to_raise` to the patron's formation, unless a player would have to send them or pay for them."""
    contest = world.theatres[theatre]
    troops = troops_to_raise(world, setting, theatre, seed)
    if troops <= 0.0 or world.states[contest.patron].played == 1:
        return
    crisis = crisis_slot(world, contest.crisis)
    is_free = crisis >= 0 and waives_price(world, setting, world.crises[crisis], contest.patron)
    if world.theatre_sides[theatre, words.HOLDER].is_led == 1 and not is_free:
        return
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        if troops > 0.0 and is_of_patron(world, theatre, guest):
            extend_flow(setting, guest, world.now[0].day, sent=guest.men + guest.lost, troops=troops, lift=contest.patron_lift)
            guest.men, troops = guest.men + troops, 0.0
