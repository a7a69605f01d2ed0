"""Check the scene's beats, in English, against their run and against each other.

`contradictions(story, beats)` serves a watched `History` and a game's last `PlayedStory` alike. The beats are in the order in
which they were shown. Each check yields one message for each contradiction.
"""

import re
from datetime import date
from itertools import pairwise

import numpy as np

from sim.game.briefs.war_reports import rounded
from sim.gui.map.territory_styles import membership
from sim.gui.screens.scene.chamber import TARGET
from sim.gui.screens.scene.war.panels import troops_landed
from sim.gui.screens.watch.beats import BETWEEN_STATES, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.rules.vocab import deeds, kinds
from sim.rules.vocab.theatre import LOST, RUNNING

SENDS, SENT = ("Sends troops", "Comes on its own"), ("Came", "Came on its own", "Sent troops")
CITED = {"Voted yes": ("Yes",), "Voted no": ("No",), "Stood aside": ("Abstains",), "Stayed away": ("Stays away",)}
ALLIED = (TARGET.key, membership()["member"].key)


def contradictions(story, beats):
    """Return the messages of all checks."""
    return [f"{check.__name__}: {message}" for check in CHECKS for message in check(story, beats)]


def labels(beat):
    return {seat.state: seat.stance.label for seat in beat.stage.seats if seat.stance is not None}


def texts(beat):
    stage = beat.stage
    blocks = [text for block in (*stage.tally, *stage.aftermath) for text in (block.heading, block.result, block.detail)]
    return [stage.card.kicker, stage.card.title, stage.card.text, stage.card.note, *blocks, *(one.reason for one in stage.seats)]


def troops_in(blocks):
    return sum(int(figure.replace(",", "")) for block in blocks for figure in re.findall(r"([\d,]+) troops", block.result))


def where(beat):
    return f"{beat.name} of {date.fromordinal(beat.day)}"


def with_episodes(story, beats, *names):
    """Yield the beats of these names that belong to a crisis, each with its episode and the beats before it."""
    episodes = {one.serial: one for one in story.episodes}
    for index, beat in enumerate(beats):
        if beat.name in names and beat.crisis in episodes:
            yield beat, episodes[beat.crisis], beats[:index]


def senders_in_run(story, episode, until):
    """Return the states whose troops the run logs or credits, in the forces ordered by a day. This reads no contingent."""
    events, senders = story.events, set()
    for order in (one for one in episode.forces if one["day"] <= until):
        senders |= {*events["who"][(events["kind"] == kinds.E_ARRIVED) & (events["subject"] == order["subject"])].tolist()}
        world = story.morning(int(order["day"]) + 2).space.world
        for positions in world.positions[world.crises["serial"] == episode.serial]:
            senders |= {*np.flatnonzero(positions["deed"] == deeds.SENT_TROOPS).tolist()}
        ledger = world.pairs[episode.target]
        senders |= {*np.flatnonzero((ledger["deed"] == deeds.SENT_TROOPS) & (ledger["deed_day"] >= order["day"])).tolist()}
    if episode.patron_sent is not None and episode.patron_sent["day"] <= until:
        senders.add(int(episode.patron_sent["who"]))
    return {story.names.states[state] for state in senders}


def troops_shown_were_sent(story, beats):
    for beat, episode, _ in with_episodes(story, beats, DEPLOYMENT, OUTCOME):
        ever, so_far = (senders_in_run(story, episode, day) for day in (story.last_day, beat.day))
        for state, label in labels(beat).items():
            if (label in (*SENDS, *SENT) and state not in ever) or (label == "Sends none" and state in so_far):
                yield f"{where(beat)}: {state} is shown as {label!r}"


def one_force_has_one_size(story, beats):
    """A total may grow only by what the deployment could not know: a later force, or troops that waited for ships."""
    for beat, episode, before in with_episodes(story, beats, OUTCOME):
        for sent in [one for one in before if (one.name, one.crisis) == (DEPLOYMENT, beat.crisis)][-1:]:
            first, last = troops_in(sent.stage.tally), troops_in(beat.stage.tally[:1])
            first = rounded(first) if beat.stage.tally[0].result.startswith("About") else first
            orders = [one for one in (*episode.forces, episode.patron_sent) if one is not None]
            may_grow = "Waits for ships" in labels(sent).values() or any(one["day"] > sent.last_day for one in orders)
            if last and first != last and not (may_grow and first < last):
                yield f"{where(beat)}: {first} troops have become {last}"
            for state, label in labels(beat).items():
                if labels(sent).get(state) in SENDS and label not in SENT:
                    yield f"{where(beat)}: {state} sent troops, and is shown as {label!r}"
    for beat, _, _ in with_episodes(story, beats, DEPLOYMENT):
        tags = [one.troops.replace(",", "") for one in beat.stage.journeys]
        if all(tags) and sum(map(int, tags)) != troops_in(beat.stage.tally):
            yield f"{where(beat)}: the contingents {tags} do not add up"


def dates_run_forward(story, beats):
    """A beat that looks ahead has a delay in place of its date."""
    yield from (f"{where(one)} runs back" for one in beats if one.last_day < one.day or (one.ahead or 0) < 0)
    for earlier, later in pairwise(one for one in beats if one.ahead is None):
        if later.day < earlier.last_day:
            yield f"{where(later)} follows {earlier.name} of {date.fromordinal(earlier.last_day)}"


def cited_votes_were_shown(story, beats):
    for beat in beats:
        yield from (f"{where(beat)}: {text!r}" for text in texts(beat) if re.search("Next, the council|its vote on the", text))
    for beat, episode, before in with_episodes(story, beats, OUTCOME):
        votes = [labels(one) for one in before if one.name == ROLL_CALL and one.day >= episode.day]
        for state, label in labels(beat).items():
            if label in CITED and episode.day >= story.first_day and not any(one.get(state) in CITED[label] for one in votes):
                yield f"{where(beat)}: {state} {label!r} in no roll call"


def reasons_fit_deeds(story, beats):
    for beat, episode, _ in with_episodes(story, beats, DEPLOYMENT):
        is_played = story.morning(beat.day).space.world.states["played"]
        for seat in (one for one in beat.stage.seats if one.stance is not None):
            state, label = story.names.state(seat.state), seat.stance.label
            is_yes = episode.choice_of(state) == kinds.YES
            if label == "Sends none" and not (seat.reason or is_played[state]):
                yield f"{where(beat)}: {seat.state} sends none without a reason"
            if label == "Sends troops" and is_yes == ("all the same" in seat.reason):
                yield f"{where(beat)}: {seat.state} sends troops with {seat.reason!r}"
            if seat.reason == ("It chooses to stay out" if is_yes else "It gives only its vote"):
                yield f"{where(beat)}: {seat.state} voted otherwise than {seat.reason!r}"
    for beat in beats:
        if "Not put to the vote" in texts(beat) and re.search("council (votes|refuses)|The vote on|Roll call", str(texts(beat))):
            yield f"{where(beat)}: it is a vote and no vote"


def no_enemy_is_an_ally(story, beats):
    episodes, states = {one.serial: one for one in story.episodes}, story.names.states
    for beat in (one for one in beats if one.crisis in episodes):
        episode, ground = episodes[beat.crisis], beat.stage.map.ground
        worlds = [story.morning(day).space.world for day in (episode.day + 1, beat.day + 2)]
        votes = (one.ruling for one in story.rulings if beat.name == ROLL_CALL)  # a player may vote in another council
        councils = {episode.council, *(one.organisation for one in votes if (one.crisis, one.day) == (beat.crisis, beat.day))}
        seated = np.isin(
            [world.seats["status"][one] for world in worlds for one in councils], (*kinds.BELONGING, kinds.SIGNATORY)
        )
        others = {states[state] for state in np.flatnonzero(~seated.any(axis=0))}
        if episode.kind in BETWEEN_STATES and (attacker := int(episode.opening["whom"])) >= 0:
            others.add(states[episode.target if worlds[0].states["played"][attacker] else attacker])
        yield from (f"{where(beat)}: {state} is blue" for state, look in ground.looks if look.key in ALLIED and state in others)


def fight_contradictions(story, fight, serial):
    """Check one morning of the war screen against the run's world and its log."""
    world, when = story.morning(fight.day).space.world, date.fromordinal(fight.day)
    for slot in np.flatnonzero(world.theatres["crisis"] == serial) if fight.outcome == RUNNING else ():
        units, sent = world.formations[slot], world.contingents[world.deployments["crisis"] == serial]
        for one in fight.forces:
            if one.men > units["men"][one.row] or (one.is_guest and units["arrives"][one.row] > fight.day):
                yield f"{when}: force {one.row} is drawn, and is not there"
        if any(not one.there <= one.troops <= sent["troops"][:, one.state].sum() + 1.0 for one in fight.help):
            yield f"{when}: help is shown that was not sent"
        drawn = sum(one.men for one in (*fight.forces, *fight.waiting) if one.is_guest and not one.is_stationed)
        if sum(troops_landed(fight, one)[0] for one in fight.help) > drawn + 1.0:
            yield f"{when}: the panel counts more allies than the map"
        if fight.lost != {place for place in fight.towns if world.theatre_places["status"][slot, place] == LOST}:
            yield f"{when}: other places are lost"
        if (fight.sides["will"] != world.theatre_sides["will"][slot]).any():
            yield f"{when}: the will is another"
    orders = (order for episode in story.episodes if episode.serial == serial for order in episode.forces)
    if fight.outcome == RUNNING and fight.answer != "granted" and any(order["day"] < fight.day for order in orders):
        yield f"{when}: troops were voted, and the answer is {fight.answer!r}"


def fights_are_those_of_the_run(story, beats):
    for beat in (one for one in beats if one.stage.war is not None):
        days = beat.stage.war.days
        for fight in (days[len(days) // 2], days[-1]):
            yield from fight_contradictions(story, fight, beat.crisis)


CHECKS = (
    troops_shown_were_sent, one_force_has_one_size, dates_run_forward, cited_votes_were_shown, reasons_fit_deeds,
    no_enemy_is_an_ally, fights_are_those_of_the_run,
)  # fmt: skip
