"""Compiled queries about a calendar, for views and planners. They modify the world, so call them on a copy."""

from sim.rules.calendars import chapters, motions, pledges, schedule
from sim.rules.calendars.advice import advise, advise_position
from sim.rules.calendars.decisions import follow_advice, let_rival_move, make_own_move, pending_decision, settle
from sim.rules.calendars.outlook import attends, chance_of_rescue, imagine_announced, poll_first_vote, troops_in_prospect
from sim.rules.compiler import entry, rule
from sim.rules.engine.crisis_rollouts import Words
from sim.rules.engine.day import AT_AN_ERROR, OF_NOBODY, simulate_until
from sim.rules.engine.motions import Shares
from sim.rules.judgement.headcount import has_a_say
from sim.rules.judgement.vote import HAND, leaning_of, odds, vote_uniform, weigh
from sim.rules.living_history.deterrence import forget_attack
from sim.rules.vocab import calendars, kinds
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.pools import IMAGINED, close_decision, proposal_slot
from sim.rules.world.row_types import SettingRows, WorldRows

CHANCE, SECURITY, OFFICE, INDEPENDENCE, TROOPS_AWAY = range(5)
"""The columns of a result of `try_futures` or `rehearse_crisis`."""
COLUMNS = 5
COUNCIL_AGREES = 0.8
"""The chance that `try_futures` gives a later appeal of an ally, if the state backs it."""


@rule
def write_odds(world: WorldRows, setting: SettingRows, row: int, into: Shares) -> None:
    """Write each voter's chances of a yes and of a no on the motion in a row. Other states get -1."""
    for state in range(world.states.shape[0]):
        into[state, 0] = -1.0
        into[state, 1] = -1.0
        if row >= 0 and has_a_say(world, row, state):
            yes, bearable = odds(world, setting, row, state, world.votes[row, state].utility)
            into[state, 0] = yes
            into[state, 1] = 1.0 - bearable


@entry
def read_outlook(world: WorldRows, setting: SettingRows, into: Shares) -> tuple[float, float]:
    """Return the chances of the ruling and of troops if the crisis came today, and write the voters' odds on the ruling.

    Their motives stay in the first free row of `votes`.
    """
    row, troops = world.now[0].proposals_used, chance_of_rescue(world, setting)
    crisis = imagine_announced(world, setting) if row < world.proposals.shape[0] else -1
    if crisis < 0:
        write_odds(world, setting, -1, into)
        return 0.0, 0.0
    ruling = poll_first_vote(world, setting, crisis)
    world.proposals[row].serial = IMAGINED
    write_odds(world, setting, row, into)
    world.proposals[row].serial = 0
    forget_attack(world, crisis)
    return ruling, troops


@entry
def read_summit(world: WorldRows, setting: SettingRows, motion: int, into: Shares) -> float:
    """Return the chance that a summit today adopts a motion, and write the voters' odds on it."""
    chance = motions.chance_at_summit(world, setting, motion)
    write_odds(world, setting, motions.poll_summit(world, setting, motion), into)
    return chance


@entry
def suppose(world: WorldRows, setting: SettingRows, kind: int, option: int, ask: int, whom: int) -> None:
    """Apply an answer without what follows by chance or reply: a motion passes, and the rival does not move."""
    if kind == kinds.CALL:
        pledges.answer_call(world, setting, ask, option == calendars.KEEP)
    elif kind == kinds.SUMMIT and option != calendars.NOTHING:
        motions.adopt(world, setting, option - 1)
    else:
        make_own_move(world, setting, kind, option, whom)


@entry
def suppose_reply(world: WorldRows, setting: SettingRows, kind: int, option: int, whom: int) -> None:
    """Apply the rival's move after `suppose`. It has shown that move, so this reveals nothing."""
    let_rival_move(world, setting, kind, option, whom)


@entry
def read_allied_troops(world: WorldRows, setting: SettingRows) -> float:
    """Return the allied troops to expect if the crisis came today and the council agreed."""
    return troops_in_prospect(world, setting)[0]


@entry
def read_position_due(world: WorldRows, setting: SettingRows) -> int:
    """Return `position_due`, without changing the world."""
    return chapters.position_due(world, setting)


@entry
def read_appeal(world: WorldRows, setting: SettingRows, choice: int) -> float:
    """Return the chance that the open chapter's appeal passes with this ballot of the state. Its position must be due."""
    return chapters.chance_of_appeal(world, setting, chapters.position_due(world, setting), choice)


@entry
def suppose_ballot(world: WorldRows, setting: SettingRows, choice: int, is_granted: int) -> None:
    """Call `suppose_position`."""
    chapters.suppose_position(world, setting, choice, is_granted == 1)


@entry
def read_relation(world: WorldRows, setting: SettingRows, member: int) -> int:
    """Return a member's `relation_of`, without changing the world."""
    return pledges.relation_of(world, setting, member)


@entry
def read_attendance(world: WorldRows, member: int) -> bool:
    """Return whether a member `attends`, without changing the world."""
    return attends(world, member)


@entry
def read_bill_factor(world: WorldRows, setting: SettingRows, ask: int) -> float:
    """Return an ask's `bill_factor`, without changing the world."""
    return pledges.bill_factor(world, setting, ask)


@entry
def read_advice(world: WorldRows, setting: SettingRows, resolve: float) -> tuple[int, int]:
    """Return the result of `advise` for the open decision, or (-1, -1) if there is none."""
    question = max(pending_decision(world), chapters.position_due(world, setting))
    if question < 0:
        return -1, -1
    return advise(world, setting, question, resolve)


@rule
def start_future(world: WorldRows, here: Words, origin: Words, seed: int) -> None:
    """Overwrite the world, whose buffer is `here`, with `origin`, and give it a seed."""
    for word in range(origin.shape[0]):
        here[word] = origin[word]
    world.now[0].seed = seed
    discard_events(world)


@rule
def discard_events(world: WorldRows) -> None:
    """Empty the ring buffers."""
    now = world.now[0]
    now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written


@rule
def write_result(world: WorldRows, chance: float, results: Shares, run: int) -> None:
    """Write one row of results."""
    outcomes = world.outcomes[world.calendar[0].state]
    results[run, CHANCE] = chance
    results[run, SECURITY] = outcomes.security
    results[run, OFFICE] = outcomes.office
    results[run, INDEPENDENCE] = outcomes.independence
    results[run, TROOPS_AWAY] = outcomes.troops_away


@rule
def imagine_chapter(world: WorldRows, setting: SettingRows, choice: int, passes: float) -> None:
    """Play the open chapter with a ballot, and a drawn answer of the council."""
    is_granted = chapters.draw_for_chapter(world, world.calendar[0].chapter, chapters.VERDICT) < passes
    chapters.suppose_position(world, setting, choice, is_granted)


@entry
def try_futures(
    world: WorldRows, setting: SettingRows, here: Words, origin: Words, seed: int, option: int, whom: int, resolve: float,
    results: Shares,
) -> None:  # fmt: skip
    """Answer the open decision, then follow the rule of thumb to the morning of the crisis, once for each row of `results`.

    Only the calendar moves: the rest of the world stays as it is today, and every occasion of a call is taken to be possible.
    """
    for run in range(results.shape[0]):
        start_future(world, here, origin, seed + run)
        calendar, question = world.calendar[0], pending_decision(world)
        if question >= 0:
            world.decisions[question].option, world.decisions[question].whom = option, whom
            settle(world, setting, question)
        elif chapters.position_due(world, setting) >= 0:
            passes = chapters.chance_of_appeal(world, setting, chapters.position_due(world, setting), option)
            imagine_chapter(world, setting, option, passes)
        while setting.calendar_steps[calendar.next_step].kind != calendars.CRISIS:
            discard_events(world)
            schedule.begin_step(world, setting, 0)
            if calendar.chapter >= 0:
                imagine_chapter(world, setting, advise_position(world, setting, COUNCIL_AGREES, resolve), COUNCIL_AGREES)
            question = pending_decision(world)
            if question >= 0:
                follow_advice(world, setting, question, resolve)
                settle(world, setting, question)
        write_result(world, chance_of_rescue(world, setting), results, run)


@rule
def force_votes(world: WorldRows, setting: SettingRows, crisis: int, is_helped: bool) -> None:
    """Cast today's votes on troops for the crisis with this serial: all noes, or what members do if nobody objects."""
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        is_due = decision.serial > 0 and decision.kind == kinds.VOTE and decision.deadline <= world.now[0].day
        motion = proposal_slot(world, decision.subject) if is_due else -1
        if motion >= 0 and world.proposals[motion].crisis == crisis and world.proposals[motion].matter == kinds.USE_OF_FORCE:
            utility = weigh(world, setting, motion, decision.state, leaning_of(world, setting, motion, decision.state))
            yes, bearable = odds(world, setting, motion, decision.state, utility)
            agrees = vote_uniform(world, motion, decision.state, HAND) * bearable <= yes
            decision.option = kinds.NO if not is_helped else kinds.YES if agrees else kinds.ABSTAIN
            decision.chosen_by = kinds.BY_POLICY


@entry
def rehearse_crisis(
    world: WorldRows, setting: SettingRows, here: Words, origin: Words, seed: int, is_helped: int, results: Shares
) -> None:
    """Fight the announced crisis from today, with troops voted or refused, once for each row of `results`.

    `origin` must be a fork without the script's crises. The fight lasts at most as long as the calendar allows it.
    """
    plan = setting.crisis_definitions[0]
    longest = plan.last_day - plan.day
    for run in range(results.shape[0]):
        start_future(world, here, origin, seed + run)
        now, calendar, question = world.now[0], world.calendar[0], pending_decision(world)
        if question >= 0:
            close_decision(world, question)
        calendar.pending, calendar.due, last = 0, now.day, min(plan.last_day, now.day + longest)
        schedule.begin_crisis(world, setting)
        schedule_wakeup(world, now.day)
        while calendar.stage == calendars.IN_CRISIS and now.day <= last:
            force_votes(world, setting, world.events[plan.event].crisis, is_helped == 1)
            discard_events(world)
            if simulate_until(world, setting, now.day + 1, OF_NOBODY) == AT_AN_ERROR:  # pyrefly: ignore[bad-argument-type]
                break
        if calendar.stage == calendars.IN_CRISIS:
            schedule.close_calendar(world, setting)
        write_result(world, float(is_helped), results, run)
