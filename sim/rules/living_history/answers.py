"""The rule of reaction: a state answers a change in what it holds or fears in another, in proportion to its stake.

The answer is a lasting change of their affinity and, from a patron, perhaps a ban on trade. It is no turn between the patrons, so
it estranges nobody, and is not itself answered. All sizes are assumptions.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.character import new_since
from sim.rules.living_history.course import review_course, shift_without_turning
from sim.rules.living_history.holdings import alliance_led, menace_of
from sim.rules.living_history.sanctions import consider_ban
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.world.alignment import is_patron, noticed_turn, resentment, rival_of
from sim.rules.world.chronicle import log_event
from sim.rules.world.crises.stakes import stake_in, weight_of_bases
from sim.rules.world.disputes import dispute_between
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.queries import allied, governs_no_land, is_in_alliance, strength
from sim.rules.world.row_types import SettingRows, WorldRows

CONQUEST = 2.0
"""How many wars' worth of alarm an annexation or an imposed government causes."""
SETTLED_AFFINITY = 0.8
"""Beyond this affinity, either way, no menace or favour changes a mind: a friend excuses it, and an enemy expects it."""
WELCOME = 0.5
"""What a change for the better is worth, relative to the same change for the worse."""
NOTICED = 0.04
"""The smallest change of affinity that is an answer."""


@rule
def graver(change: float, cause: int, other_change: float, other_cause: int) -> tuple[float, int]:
    """Return the worse of two changes, with its cause."""
    return (other_change, other_cause) if other_change < change else (change, cause)


@rule
def gains_in(world: WorldRows, setting: SettingRows, holder: int, state: int) -> tuple[float, float]:
    """Return what a holder has gained in a state today: as an ally, and in bases. One that has left loses no ally."""
    noted, alliance = world.feuds[holder, state], alliance_led(world, holder, state)
    ally = 1.0 if noted.alliance < 0 <= alliance else 0.0
    if alliance < 0 <= noted.alliance and is_in_alliance(world, noted.alliance, holder):
        ally = -1.0
    return ally, weight_of_bases(world, setting, holder, state) - noted.bases


@rule
def change_in_holdings(world: WorldRows, setting: SettingRows, holder: int, state: int, rival: int) -> tuple[float, int]:
    """Return what a holder has gained in a state today, from -1 to 1, and its worst loss. A `rival`'s gain is a loss."""
    ally, base = gains_in(world, setting, holder, state)
    worst, cause = graver(ally, history.OF_EXIT, base, history.OF_BASE)
    total = ally + base
    if rival >= 0 and rival != state:
        ally, base = gains_in(world, setting, rival, state)
        # A change of its own relation needs no answer, so only the state's distance from the rival counts.
        moved = world.feuds[rival, state].affinity - world.pairs[rival, state].affinity
        side = noticed_turn(setting.parameters[0], moved) - noticed_turn(setting.parameters[0], -moved)
        has_rival_moved = new_since(world, rival) == world.now[0].day != new_since(world, state)
        was_foe = side < 0.0 and world.feuds[holder, state].affinity < 0.0  # and so was not its to lose
        side = 0.0 if has_rival_moved or was_foe or governs_no_land(world, setting, state) else side
        worst, cause = graver(worst, cause, -ally, history.OF_RIVAL_ALLIANCE)
        worst, cause = graver(worst, cause, -base, history.OF_RIVAL_BASE)
        worst, cause = graver(worst, cause, side, history.OF_TURN)
        total += side - ally - base
    return clamp(total, -1.0, 1.0), cause


@rule
def stake_before(world: WorldRows, setting: SettingRows, holder: int, state: int) -> float:
    """Return a holder's stake in a state, with the bases and the word of an ally that it may have lost today."""
    noted = world.feuds[holder, state]
    word = world.organisations[noted.alliance].credibility if noted.alliance >= 0 else 0.0
    return max(noted.bases, word, stake_in(world, setting, -1, holder, state))


@rule
def alarm_of_deed(world: WorldRows, setting: SettingRows, observer: int, state: int) -> float:
    """Return how far a state's war or conquest shows that an observer next to either side could be next, in wars."""
    government = world.governments[state]
    victim = government.victim
    if government.deed == history.NO_ALARM or observer == victim or dispute_between(world, observer, victim) >= 0:
        return 0.0
    is_near = setting.roads[state, observer].neighbours == 1 or setting.roads[victim, observer].neighbours == 1
    weakness = ratio(strength(world, state), strength(world, state) + strength(world, observer))
    sympathy = share(1.0 + 2.0 * world.pairs[observer, victim].affinity)  # the victim's enemies have none
    return (1.0 if government.deed == history.OF_WAR else CONQUEST) * weakness * sympathy if is_near else 0.0


@rule
def change_in_safety(world: WorldRows, setting: SettingRows, observer: int, state: int) -> tuple[float, int]:
    """Return how much less an observer has to fear from a state since today, in wars, and the worst change."""
    if world.states[observer].great_power == 1 or governs_no_land(world, setting, observer):
        return 0.0, history.NO_ALARM
    government, menace = world.governments[state], menace_of(world, setting, state, observer)
    army, deed = min(0.0, world.feuds[observer, state].menace - menace), -alarm_of_deed(world, setting, observer, state)
    character = menace * (government.noted_hardness - history.HARDNESS[government.character])
    worst, cause = graver(army, history.OF_ARMY, character, history.OF_CHARACTER)
    return army + character + deed, graver(worst, cause, deed, government.deed)[1]


@rule
def outrage_of(world: WorldRows, setting: SettingRows, patron: int, state: int, rival: int) -> float:
    """Return what a state's deed puts at stake for a patron, from 0 to 1: all in a conquest, and half in its rival's war."""
    government = world.governments[state]
    is_old_ally = allied(world, patron, state) and gains_in(world, setting, patron, state)[0] <= 0.0  # not by its victim's seat
    if government.deed == history.NO_ALARM or government.victim == patron or is_old_ally:
        return 0.0
    return 1.0 if government.deed != history.OF_WAR else 1.0 / CONQUEST if state == rival else 0.0


@rule
def log_answer(world: WorldRows, observer: int, state: int, cause: int, about: int, shift: float) -> None:
    """Log an answer by its sign and its main cause. `about` is the third state of that cause."""
    if shift > 0.0:
        log_event(world, kinds.E_COURTED, who=observer, whom=state, value=shift)
    elif cause == history.OF_EXIT:
        organisation = world.feuds[observer, state].alliance
        log_event(world, kinds.E_EXIT_RESENTED, who=observer, whom=state, organisation=organisation, value=shift)
    elif cause == history.OF_BASE:  # no effect says which of the two has closed it, and either may resent that
        log_event(world, kinds.E_BASE_MISSED, who=observer, whom=state, value=shift)
    else:
        kind = kinds.E_RESENTED if history.OF_TURN <= cause <= history.OF_RIVAL_BASE else kinds.E_ALARMED
        log_event(world, kind, who=observer, whom=state, subject=about, detail=cause, value=shift)


@rarely_called
@rule
def weigh_answer(world: WorldRows, setting: SettingRows, observer: int, state: int) -> float:
    """Log an observer's answer to today's changes in a state, and return its change of their affinity."""
    p, government = setting.parameters[0], world.governments[state]
    rival = rival_of(setting, observer) if is_patron(setting, observer) else -1
    rival = -1 if rival >= 0 and allied(world, observer, rival) else rival
    gain, loss = change_in_holdings(world, setting, observer, state, rival)
    gain = gain if government.deed == history.NO_ALARM else min(0.0, gain)  # what a conqueror inherits is no gift
    safety, danger = change_in_safety(world, setting, observer, state)
    if gain != 0.0:
        stake = stake_before(world, setting, observer, state)
        gain *= max(stake, stake_before(world, setting, rival, state)) if gain > 0.0 and rival >= 0 else stake
    is_settled = abs(world.pairs[observer, state].affinity) > SETTLED_AFFINITY
    held, feared = p.exit_resentment * gain, 0.0 if is_settled else p.alarm_affinity * safety
    shift = held + feared if held + feared < 0.0 else 0.0 if is_settled else WELCOME * (held + feared)
    is_noticed = abs(shift) >= NOTICED
    if is_noticed:
        cause, about = (loss, rival) if held < feared else (danger, government.victim)
        log_answer(world, observer, state, cause=cause, about=about, shift=shift)
        government.defected_from = world.states[observer].number if cause == history.OF_EXIT else government.defected_from
    if is_patron(setting, observer):
        outrage = outrage_of(world, setting, observer, state, rival)
        resented = share(-gain) * resentment(world, setting, observer) if is_noticed and loss != history.OF_BASE else 0.0
        cause, about = (government.deed, government.victim) if outrage > resented else (loss, rival)
        consider_ban(world, setting, observer, state, resented=max(outrage, resented), cause=cause, about=about)
    return shift if is_noticed else 0.0


@rarely_called
@rule
def answer_changes(world: WorldRows, setting: SettingRows) -> None:
    """Let all others answer each state that is watched, and review its course. Nobody answers an enemy in the field.

    A new government does not answer on its first day, as the changes of that day are taken to be its own.
    """
    today, count = world.now[0].day, world.states.shape[0]
    for state in range(count):
        is_watched = world.governments[state].is_watched == 1 and world.states[state].present == 1
        if is_watched:
            review_course(world, setting, state)
        for observer in range(count if is_watched else 0):
            is_other = observer != state and world.states[observer].present == 1 and new_since(world, observer) < today
            if is_other and not at_war_with(world, observer, state):
                shift = weigh_answer(world, setting, observer, state)
                if shift != 0.0:
                    shift_without_turning(world, setting, state, observer, shift)
        world.governments[state].is_watched = 0
    world.now[0].is_watching = 0
