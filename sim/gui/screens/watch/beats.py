"""A crisis in four beats: the appeal, the roll call, the deployment and the outcome."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.compiler import call
from sim.engine.run import Ruling
from sim.game.watch.episodes import MUSTER, Contingent, Episode
from sim.game.watch.senders import force_index
from sim.game.watch.story import Story
from sim.gui.date_format import format_day
from sim.gui.i18n import chosen, translate, translate_plural
from sim.gui.illustration_choice import in_climate
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.map.adapter import VEHICLES
from sim.gui.map.marker_data import Place
from sim.gui.map.sea_lanes import course_of
from sim.gui.number_format import format_number
from sim.gui.place_names import translated
from sim.gui.screens.scene.chamber import Chamber
from sim.gui.screens.scene.roll_call import leaning_of, roll_call_stage
from sim.gui.screens.scene.stage import Block, Card, Journey, Stage, Stance
from sim.gui.screens.watch import results
from sim.gui.screens.watch.non_senders import stance_at_home
from sim.report.appeals import MANY
from sim.report.names import instrument_words, sentence_case
from sim.report.phrases import BECAUSE
from sim.report.positions.reasons import DEEDS
from sim.report.ruling_view import RulingView, decided
from sim.report.rulings import leanings
from sim.report.script import crises_off_land, outcome_to_tell
from sim.report.sentences import EventContext, describe_event
from sim.report.wars.fronts import front_words, open_wars
from sim.scenario.models.name_index import Names
from sim.utils.messages import translatable
from sim.vocab import contingents, deeds, kinds, law
from sim.vocab.theatre import HELD_OUT, SETTLED
from sim.world.crises.cases import case_of, measures_in_crisis

BRIDGE, APPEAL, ROLL_CALL, DEPLOYMENT, OUTCOME = "bridge", "appeal", "roll call", "deployment", "outcome"
PICTURES = {
    kinds.AGGRESSION: "column", kinds.BORDER_CLASH: "border", kinds.UNREST: "square", kinds.INSURGENCY: "pass",
    kinds.TRAFFICKING: "border", kinds.DISASTER: "ward", kinds.PRESSURE: "pipes", kinds.COUP: "square",
}  # fmt: skip
BETWEEN_STATES = (kinds.AGGRESSION, kinds.BORDER_CLASH, kinds.PRESSURE)
TROOP_MEASURES = sum(1 << measure for measure in kinds.TROOPS)
MOST_MEMORIES, LEAST_MEMORY = 3, 0.25
"""How many members' memories of the target an appeal shows, and the least entry in a ledger that counts as one."""
OPEN_DAYS = 14
"""The days after an outbreak in which a council may still decide on lesser help."""
MOST_FIGURES = 8
"""The room for figures on contingents. Their troops come first; days that do not fit are put in words."""
WAITS = {2: translatable("Within two days"), 4: translatable("Within four days"), 7: translatable("Within a week"),
         14: translatable("Within two weeks"), 30: translatable("Within a month")}  # fmt: skip


class Beat(NamedTuple):
    """A stage with its name and its days. The date runs from `day` to `last_day` while the stage plays.

    Attributes:
        opened: The first day of its crisis, if a game tells it; else 0.
        ahead: If it looks ahead, past the next crisis's appeal, the days since the beat before it; else None.
        crisis: The serial of its crisis, or 0.
    """

    name: str
    stage: Stage
    day: int
    last_day: int
    opened: int = 0
    ahead: int | None = None
    crisis: int = 0


def chamber_on(history: Story, day: int, council: int) -> Chamber:
    """Return a council on the morning of a day of a history."""
    space, setting, leaders = history.morning(day)
    return Chamber(history.scenario, translated(history.names), space, setting, council, leaders.__getitem__, history.breaches)


def shown_ruling(vote: Ruling, names: Names) -> RulingView:
    """Return a vote for the roll call. A motion that was withdrawn shows the members' leanings."""
    ruling = decided(vote, names)
    return ruling._replace(votes=tuple(leanings(vote, names))) if ruling.verdict == "withdrawn" else ruling


def wait_words(days: int, is_exact: bool) -> str:
    """Return how long a contingent takes to arrive, without a figure unless it `is_exact`."""
    if days <= 0:
        return translate("Already there")
    if is_exact:
        return translate_plural("{n} day's travel", "{n} days' travel", days)
    return next((translate(words) for most, words in WAITS.items() if days <= most), translate("Over a month away"))


class EpisodeBeats:
    """Builds the beats of one crisis. That simulates its days again, so do it outside a frame."""

    def __init__(self, history: Story, episode: Episode, palette: str) -> None:
        self.history, self.episode, self.palette = history, episode, palette
        self.chamber = chamber = chamber_on(history, episode.day + 1, episode.council)
        crises = chamber.space.world.crises
        self.slot = next(iter(np.flatnonzero(crises["serial"] == episode.serial).tolist()), -1)
        self.event = int(crises["event"][self.slot]) if self.slot >= 0 else -1
        self.occasion = history.record.get(history.names.events[self.event]) if self.event >= 0 else None
        is_fiction = any(not occasion.is_historical for occasion in history.record.values())
        if is_fiction and history.scenario.calendar is not None:  # its crises are its own, whatever ids they share
            self.occasion = None
        self.origin = results.origin_words(episode, self.event >= 0, self.occasion, is_fiction)
        self.enemy = int(episode.opening["whom"]) if episode.kind in BETWEEN_STATES else -1
        self.spots = chamber.spots_of(episode.serial, episode.target, self.enemy, episode.kind)
        self.view = chamber.map_of([self.spots[0].at], palette, episode.target, self.enemy)
        self.target = chamber.in_sentence(episode.target)
        self.picture = in_climate(PICTURES.get(episode.kind, "night"), self.spots[0].at[1])

    def __iter__(self) -> Iterator[Beat]:
        """Yield the beats that the crisis has."""
        return filter(None, map(self.beat, (APPEAL, ROLL_CALL, DEPLOYMENT, OUTCOME)))

    def beat(self, name: str) -> Beat | None:
        """Return one of the four beats. There is no roll call without a vote on help, and no deployment without troops."""
        if (name == ROLL_CALL and self.episode.answer == "no appeal") or (name == DEPLOYMENT and not self.episode.helpers):
            return None
        beat = {APPEAL: self._appeal, ROLL_CALL: self._roll_call, DEPLOYMENT: self._deployment, OUTCOME: self._outcome}[name]()
        return beat and beat._replace(crisis=self.episode.serial)

    def _sentence(self, row: np.record) -> str:
        return sentence_case(describe_event(EventContext(row, self.chamber.names, language=chosen["language"])))

    @property
    def title(self) -> str:
        """The name of the crisis, or the sentence of its outbreak."""
        return self.chamber.names.title(self.event, is_plain=self._is_plain()) or self._sentence(self.episode.opening)

    # -- the appeal --
    def _appeal(self) -> Beat:
        episode, chamber = self.episode, self.chamber
        values = {"state": self.target, "organisation": chamber.called}
        if episode.appeal is None:
            kicker, stance = translate("No appeal"), Stance(translate("Does not ask"), "minus", "second")
            text = translate("{state} does not ask {organisation} for help.", **values)
        else:
            kicker, stance = translate("{state} appeals", **values), Stance(translate("Asks for help"), "megaphone", "blue")
            if episode.asked == kinds.COLLECTIVE_DEFENCE:
                kicker = translate("{state} invokes {article}", state=self.target, article=chamber.article)
            text = translate("{state} asks {organisation} for {help}.", help=results.measure_words(episode.asked), **values)
        sentences = [self._treaty_to_come(), text, self._proposal()]
        text = " ".join(sentence_case(sentence) for sentence in sentences if sentence)
        kicker = translate("Outside the alliance") if episode.appeal is None and episode.target not in chamber.members else kicker
        card = Card(self.picture, kicker, self.title, sentence_case(text), sentence_case(self._law()))
        seats = chamber.seats(chamber.attending, {}, worried=episode.target)
        stage = Stage(card, self.view, seats, (Block("", detail=self.origin),) if self.origin else (), self.spots)
        day = episode.asked_on
        memories, stances = self._memories(), self._leanings()
        stances = {state: (stances.get(state), memories.get(state, "")) for state in stances.keys() | memories.keys()}
        stances[chamber.names.states[episode.target]] = stance, ""
        return Beat(APPEAL, stage.with_stances(stances), day, day)

    def _treaty_to_come(self) -> str:
        """Return why another council than the alliance's hears this crisis, if its treaty is yet to take effect; else ""."""
        focus, day = self.history.focus, self.episode.day
        if self.episode.council == focus or self.chamber.space.world.organisations["in_force"][focus] <= day:
            return ""
        return translate("{treaty} is not yet in force.", treaty=self.chamber.names.treaty(focus, day))

    def _proposal(self) -> str:
        """Return a sentence if the council votes on troops for which the target has not asked; else ""."""
        vote = self.episode.roll_call
        if vote is None or self.episode.asked in kinds.TROOPS or vote.ruling.instrument not in kinds.TROOPS:
            return ""
        return translate("Troops are proposed all the same.")

    def _leanings(self) -> dict[str, Stance]:
        """Return how the members lean before they vote, if that vote has been held."""
        vote = self.episode.roll_call if self.episode.answer != "no appeal" else None
        if vote is None:
            return {}
        votes = [one for one in shown_ruling(vote, self.chamber.names).votes if one.choice not in ("absent", "barred")]
        is_played = self.chamber.space.world.states["played"]
        return {one.state: leaning_of(one) for one in votes if not is_played[self.chamber.names.state(one.state)]}

    def _memories(self) -> dict[str, str]:
        """Return what the members remember of the target, for those in whose ledger it weighs most."""
        ledger = self.chamber.space.world.pairs[:, self.episode.target]
        members = [state for state in self.chamber.members if ledger["deed"][state] in DEEDS and self.episode.appeal is not None]
        members = [state for state in members if abs(ledger["deed_worth"][state]) >= LEAST_MEMORY]
        words = {}
        for state in sorted(members, key=lambda state: -abs(ledger["deed_worth"][state]))[:MOST_MEMORIES]:
            year = date.fromordinal(int(ledger["deed_day"][state])).year
            memory = translate(DEEDS[int(ledger["deed"][state])], state=self.target, year=year)
            words[self.chamber.names.states[state]] = sentence_case(memory)
        return words

    def _is_plain(self) -> bool:
        """Return whether what the title of the crisis's event presumes was false on its day."""
        events = self.history.events
        is_own = (events["kind"] == kinds.E_HAPPENED) & (events["subject"] == self.event) & (events["day"] <= self.episode.day)
        return bool(events["detail"][is_own][-1:].any())

    def _law(self) -> str:
        """Return what the charter says of troops in this crisis."""
        chamber, world, council = self.chamber, self.chamber.space.world, self.episode.council
        if self.slot < 0:
            return ""
        case = call(case_of, world, council, self.slot)
        lawful, if_ruled = call(measures_in_crisis, world, council, self.slot)
        if self.episode.target not in chamber.members and (lawful & TROOP_MEASURES or self.episode.granted in kinds.TROOPS):
            return translate("{article} protects only members, but the council may send a force abroad.", article=chamber.article)
        if self.episode.target not in chamber.members:
            return translate("{article} protects only members.", article=chamber.article)
        if not world.crises["treaty_territory"][self.slot] and not chamber.allows_defence(law.ABROAD):
            return translate("{article} covers the members' own territory. This fight is outside it.", article=chamber.article)
        if case == law.ATTACK and chamber.allows_defence(case):
            return translate("{article} says that an attack on one member is an attack on all.", article=chamber.article)
        if lawful & TROOP_MEASURES and self._is_new_law(case):
            return translate("The charter has changed: it now allows troops in such a case.")
        if lawful & TROOP_MEASURES:
            return translate("The charter allows troops in such a case, if the council agrees.")
        if if_ruled & TROOP_MEASURES and case == law.BORDER:
            return translate(
                "Under {article}, an attack on one is an attack on all. A border incident is not.", article=chamber.article
            )
        if if_ruled & TROOP_MEASURES:
            return translate(
                "Under {article}, an attack on one is an attack on all, if it comes from abroad.", article=chamber.article
            )
        return translate("The charter allows no troops in such a case.")

    def _is_new_law(self, case: int) -> bool:
        """Return whether the charter allowed no troops in a legal case at one of this council's last three crises."""
        earlier = [one.day for one in self.history.episodes if one.council == self.episode.council and one.day < self.episode.day]
        return any(
            not chamber_on(self.history, day, self.episode.council).measures_in(case) & TROOP_MEASURES for day in earlier[-3:]
        )

    # -- the roll call --
    def _roll_call(self) -> Beat | None:
        if (vote := self.episode.roll_call) is None:
            return None
        day = int(vote.ruling.day)
        chamber = chamber_on(self.history, max(day, self.episode.day + 1), self.episode.council)
        ruling = shown_ruling(vote, chamber.names)
        stage = roll_call_stage(chamber, ruling, self.view, self.spots, self._what_follows(ruling.passed))
        if self.episode.answer == "ruled out":
            text = translate("Troops are ruled out, because {reason}.", reason=BECAUSE[self.episode.bar])
            stage = stage._replace(card_before=stage.card_before and stage.card_before._replace(text=text))
            stage = stage._replace(card=stage.card._replace(note=text, note_icon="ban"))
        return Beat(ROLL_CALL, stage, day, day)

    def _what_follows(self, is_adopted: bool) -> Block | None:
        episode = self.episode
        if episode.answer == "promised":
            return Block(translate("What follows"), results.absence_words(episode), "bad")
        if is_adopted or (episode.ending is None and not episode.granted and self.history.last_day <= episode.day + OPEN_DAYS):
            return None  # in a game, the council may still be weighing lesser help
        help = results.measure_words(episode.granted) if episode.granted else translate("nothing")
        row, heading = (
            None if episode.roll_call is None else episode.roll_call.ruling,
            translate("Instead, {state} gets", state=self.target),
        )
        if episode.kind == kinds.AGGRESSION:  # a patron may still come on its own
            heading = translate("From the council, {state} gets", state=self.target)
        has_majority = row is not None and row.verdict == kinds.OBJECTION and 2 * row.yes > len(self.chamber.members)
        return Block(heading, sentence_case(help), detail=translate("A majority was in favour.") if has_majority else "")

    # -- the deployment --
    def _deployment(self) -> Beat:
        episode, vote = self.episode, self.episode.roll_call
        day = max(int(self._order_of(episode.helpers[0])["day"]), episode.asked_on)
        day = day if vote is None or episode.answer == "no appeal" else max(day, int(vote.ruling.day))
        seen_on = max(int(self._order_of(one)["day"]) for one in episode.helpers) + MUSTER
        chamber, last_day = chamber_on(self.history, seen_on, episode.council), max(one.first_day for one in episode.helpers)
        last_day = max(day, last_day if episode.ending is None else min(last_day, int(episode.ending["day"])))
        journeys = [self._journey(chamber, one, day, last_day, index < MOST_FIGURES) for index, one in enumerate(episode.helpers)]
        entry = self.history.scenario.organisations[chamber.names.organisations[episode.council]]
        stances = {
            chamber.names.states[state]: stance_at_home(chamber.space.world, episode, state)
            for state in chamber.members
            if not entry.one_army
        }
        stances[chamber.names.states[episode.target]] = Stance(translate("Waits for them"), "hourglass", "blue"), ""
        for one in reversed(episode.helpers):  # a patron's seat shows its contingent, if it has one
            reason = wait_words(one.first_day - day, is_exact=2 * len(journeys) <= MOST_FIGURES)
            if one is not episode.own_help and episode.choice_of(one.state) in (kinds.NO, kinds.ABSTAIN, kinds.ABSENT):
                reason = translate("The decision binds it too")
            label = translate("Comes on its own" if one is episode.own_help else "Sends troops")
            stances[chamber.names.states[one.state]] = Stance(label, "check", "good"), reason
        tips = {chamber.names.states[one.state]: way.tip for one, way in [*zip(episode.helpers, journeys, strict=True)][::-1]}
        seats = tuple(
            seat._replace(tip=tips.get(seat.state, seat.tip))
            for seat in chamber.seats(chamber.attending, {}, worried=episode.target)
        )
        picture = in_climate("harbour" if journeys[0].icon == "ship" else "airfield", self.spots[0].at[1])
        texts, tally = zip(*self._forces_told(chamber, entry.rapid_force or ""), strict=True)
        card = Card(picture, translate("Deployment"), translate("They are coming"), " ".join(texts), tone="good")
        view = chamber.map_of([place for one in journeys for place in one.course], self.palette, episode.target, self.enemy)
        stage = Stage(card, view, seats, tally, (self.spots[0]._replace(detail=""),), tuple(journeys))
        return Beat(DEPLOYMENT, stage.with_stances(stances), day, min(last_day, self.history.last_day))

    def _forces_told(self, chamber: Chamber, rapid_force: str) -> Iterator[tuple[str, Block]]:
        """Yield a sentence and a count for the council's force, and then for the patron's own troops."""
        episode, values = self.episode, {"organisation": chamber.called, "state": self.target}
        if episode.contingents:
            measure = int(episode.forces[0]["detail"])
            heading = help = instrument_words(measure, chosen["language"])
            if measure == kinds.RAPID_REACTION_FORCE and rapid_force:
                heading, help = rapid_force, f"{help} ({rapid_force})"
            elif measure == kinds.COLLECTIVE_DEFENCE:
                help = translate("troops", context="instrument")
            text = sentence_case(translate("{organisation} sends {help} to {state}.", help=help, **values))
            if episode.has_rapid_force:
                force = rapid_force or instrument_words(kinds.RAPID_REACTION_FORCE, chosen["language"])
                text += " " + sentence_case(translate("{force} goes first.", force=force))
            yield text, Block(sentence_case(heading), results.troops_words(results.troops_of(episode)), "good")
        if episode.own_help is not None:
            patron = chamber.in_sentence(episode.own_help.state)
            text = (
                translate("{patron} adds troops of its own.", patron=patron)
                if episode.contingents
                else translate("{patron} sends troops of its own to {state}, outside {organisation}.", patron=patron, **values)
            )
            heading = sentence_case(translate("{patron} on its own", patron=patron))
            yield sentence_case(text), Block(heading, results.troops_words(round(episode.own_help.troops)), "good")

    def _order_of(self, contingent: Contingent) -> np.record:
        """Return the chronicle's row that sent some troops."""
        sent = self.episode.patron_sent
        return sent if sent is not None and contingent is self.episode.own_help else self.episode.forces[0]

    def _journey(self, chamber: Chamber, contingent: Contingent, day: int, last_day: int, has_number: bool) -> Journey:
        world, state = chamber.space.world, contingent.state
        force = force_index(world, self._order_of(contingent))
        route, unit = (int(world.contingents[field][force, state]) if force >= 0 else -1 for field in ("route", "unit"))
        home = int(world.units["home"][unit]) if unit >= 0 else -1
        origin = self.episode.target if route == contingents.IN_COUNTRY else home if home >= 0 else state
        course = (self._sea_lane(origin) if route == contingents.SEA else ()) or (chamber.capital_of(origin),)
        rows = [
            TipRow(translate("Troops"), format_number(contingent.troops)),
            TipRow(translate("The first arrive"), format_day(contingent.first_day)),
            TipRow(translate("The last arrive"), format_day(contingent.last_day)),
        ]
        return Journey(
            chamber.flag_of(state),
            format_number(contingent.troops) if has_number else "",
            "truck" if route == contingents.IN_COUNTRY else VEHICLES.get(route, "plane"),
            (*course, self.spots[0].at),
            max(1, contingent.first_day - day) / max(1, last_day - day),
            Tip(chamber.name_of(state), rows=rows, flag=chamber.flag_of(state)),
        )

    def _sea_lane(self, origin: int) -> tuple[Place, ...]:
        """Return the waypoints of the quickest route between a state and the host, if the scenario draws one."""
        ends = [self.history.names.states[state] for state in (origin, self.episode.target)]
        routes = [one for one in self.history.scenario.routes.values() if one.carrier in ends and {*ends} & {*one.to}]
        return course_of(min(routes, key=lambda one: one.days), *ends) if routes else ()

    # -- the outcome --
    def outcome_title(self, later: Chamber) -> str:
        """Return how the crisis ended. `later` is a day after that, on which another war of the same states may go on."""
        episode, history = self.episode, self.history
        if episode.ending is None:
            return translate("The crisis is not over when this history ends")
        if episode.outcome is None:
            return self._sentence(episode.ending)
        is_open_land = crises_off_land(history.scenario, history.names).get(self.event) is False
        row = outcome_to_tell(episode.opening, episode.ending, is_open_land)
        row.value = 0.0  # the deaths stand on the map
        context = EventContext(episode.ending, later.names, language=chosen["language"])
        return sentence_case(front_words(open_wars(later.space.world), context)) or self._sentence(row)

    def _outcome(self) -> Beat:
        episode, history = self.episode, self.history
        day = history.last_day if episode.ending is None else int(episode.ending["day"])
        day = max([day, *(int(one.ruling.day) for one in episode.rulings)])
        chamber = chamber_on(history, day + 2, episode.council)
        card = Card(self.picture, translate("Outcome"), self.outcome_title(chamber), self._memory(chamber), tone="gold")
        tally = [results.result_of(episode, translate("In this history"))]
        tally += [
            Block("", detail=self.origin) if self.occasion is None else results.recorded_result(self.occasion, episode.kind)
        ]
        members = [state for state in self.chamber.attending if chamber.space.world.states["present"][state]]
        view = chamber.map_of([self.spots[0].at], self.palette, episode.target, self.enemy)
        tone = {HELD_OUT: "good", SETTLED: "blue", None: "blue"}.get(episode.outcome, "danger")
        dead = "" if episode.ending is None or episode.outcome is None else results.dead_words(float(episode.ending["value"]))
        if dead and self.occasion is not None and self.occasion.is_historical:
            dead = translate("{dead} (simulated)", dead=dead)
        place = self.spots[0]._replace(detail=dead)
        place = place if episode.ending is None else place._replace(icon="flag", tone=tone)
        stage = Stage(card, view, chamber.seats(members, {}), tuple(tally), (place, *self.spots[1:]))
        return Beat(OUTCOME, stage.with_stances(self._deeds()), day, day)

    def _deeds(self) -> dict[str, tuple[Stance, str]]:
        """Return what each member did: it sent troops, or how it voted."""
        words = {
            kinds.YES: Stance(translate("Voted yes"), "check", "second"),
            kinds.NO: Stance(translate("Voted no"), "x", "danger"),
            kinds.ABSTAIN: Stance(translate("Stood aside"), "minus", "second"),
            kinds.ABSENT: Stance(translate("Stood aside"), "minus", "second"),
        }
        vote = self.episode.roll_call if self.episode.answer != "no appeal" else None
        choices = [] if vote is None else vote.votes["choice"].tolist()
        stances = {state: (words[choice], "") for state, choice in enumerate(choices) if choice in words}
        for one in reversed(self.episode.helpers):
            if one.state in self.episode.arrived:
                label = translate("Came on its own" if one is self.episode.own_help else "Came")
                stances[one.state] = Stance(label, "plane-landing", "good"), ""
            else:
                reason = "" if self.episode.ending is None else translate("Over before they came")
                stances[one.state] = Stance(translate("Sent troops"), "plane", "good"), reason
        return {self.history.names.states[state]: deed for state, deed in stances.items() if state != self.episode.target}

    def _memory(self, chamber: Chamber) -> str:
        """Return what the target remembers of this crisis, if that now weighs most in its ledger for some member."""
        ledger = chamber.space.world.pairs[self.episode.target]
        is_recent = (ledger["deed_day"] >= self.episode.day) & (self.episode.answer != "no appeal")
        vote = self.episode.roll_call
        noes = [] if vote is None else np.flatnonzero(vote.votes["choice"] == kinds.NO).tolist()
        against = [state for state in noes if is_recent[state] and ledger["deed"][state] == deeds.VOTED_AGAINST]
        if against and against == noes and len(noes) <= MANY:
            memory = translate(
                "{state} will remember that {states} said no.", state=self.target, states=chamber.in_sentence(*noes)
            )
        elif against:
            memory = translate("{state} will remember who voted against it.", state=self.target)
        elif self.episode.helpers and (is_recent & (ledger["deed"] == deeds.SENT_TROOPS)).any():
            memory = translate("{state} will remember who sent troops.", state=self.target)
        else:
            memory = ""
        return sentence_case(memory)
