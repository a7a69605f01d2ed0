"""The brief of a turning point: what has happened, how the race stands, and what each answer costs and is expected to bring."""

from collections.abc import Iterator, Sequence
from datetime import date

import numpy as np

from sim.game.battles.plan_outlook import FEW_DEATHS, NOTICED, PlanOutlook
from sim.game.battles.war_plans import UNCHANGED, Plan, WarPlans
from sim.game.briefs import wording
from sim.game.briefs.prices import price_words
from sim.game.briefs.records import Brief, Caption, Effect
from sim.game.briefs.votes import SURE
from sim.game.briefs.war_reports import in_sentence, rounded
from sim.game.briefs.war_texts import (
    CALLS,
    GAINS,
    HEADLINES,
    HOLDS,
    ICONS,
    MEANINGS,
    RENEWING,
    RETURNS,
    STANDS,
    STOPS,
    TERMS,
    TITLES,
    WHOLE,
)
from sim.game.forecasting.fight_scores import scores_of
from sim.game.view.fights import Fights
from sim.narration.names import sentence_case
from sim.rules.compiler import call
from sim.rules.fights.main_fight import cost_of_dead
from sim.rules.fights.turn import REFUSED_OFFER
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.number_format import percent
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.gauges import has_gauges
from sim.utils.dates import format_date
from sim.utils.language.messages import Message, translatable
from sim.utils.language.translation import list_names, translate, translate_message, translate_plural

DAY = Message("{d} {MMMM}", context="date")
FAR_OFF = 60
"""The days beyond which the date of a fall is too uncertain to give."""
NEARER = 0.25
"""What a place's being in danger counts towards naming it, beside the difference that the answers make to its chances."""


class PlanWords:
    """Words a seat's plans. All answers to one question speak of the same place and the same stake, so that they compare."""

    def __init__(self, war: WarPlans) -> None:
        """Word them in the game's language."""
        self.war, self.fight, self.language = war, war.fight, war.game.names.language
        self.field = Fights(war.game, war.battle.state).battlefield(war.battle.serial)

    def brief(self) -> Brief:
        """Return the question. Its speaker is the government that asks, or "" for the General Staff."""
        war, names, speaker = self.war, self.war.game.names, self._speaker()
        kicker = names.text("states", speaker) if speaker >= 0 else translate("The General Staff", self.language)
        brief = Brief(kicker, self._headline(), self.report(UNCHANGED), self._ask(), self.captions(war.plans))
        return brief._replace(crisis=war.battle.serial, speaker=names.states[speaker] if speaker >= 0 else "")

    @property
    def _bargain(self) -> str:
        """What a price is asked for: a `tired` ally, lifting a `caveat`, troops that are `staying`, or more (`price`)."""
        crises = self.war.game.space.world.crises
        crisis = crises[crises["serial"] == self.war.battle.serial]
        if self.war.tired_ally >= 0:
            return "tired"
        return "caveat" if crisis["is_price_of_caveat"].any() else "staying" if crisis["force_at_a_price"].any() else "price"

    def _speaker(self) -> int:
        """Return who asks: an ally with a price, an enemy with terms, or the leader of the seat's side; -1 for the staff."""
        war, sides = self.war, self.fight.sides["state"].tolist()
        if war.is_of_staff:
            return -1
        if war.request is not None and war.request.kind == "price":
            rows = war.game.space.world.decisions
            return int(rows["whom"][rows["serial"] == war.request.serial][0])
        other = sides[1 - war.battle.side] if war.point.kind in ("terms", "rejected") else sides[war.battle.side]
        return other if other >= 0 else war.battle.place

    def taken(self, plan: Plan) -> tuple[str, str]:
        """Return the title of an answer that ministers give, and why they do not ask."""
        title = self.title(plan)
        if self.war.call is not None and plan.kind == "wait":
            title = translate("No price is paid" if self.war.call.kind == "price" else "No second appeal", self.language)
        if self.war.point.is_repeated:
            return title, translate("Your ministers decide: you have just declined this twice.", self.language)
        return title, translate("Your ministers decide: no other answer would gain anything.", self.language)

    def report(self, plan: Plan) -> str:
        """Return what the staff expects under a plan. News of help give the two armies only if nothing else can be said."""
        race, decision = [*self._race(self.war.outlook(plan))], self.war.request
        if decision is not None:
            template = CALLS[self._bargain if decision.kind == "price" else decision.kind]
            request = translate(template, self.language, n=rounded(decision.value), day=self._date(self.fight.renewal))
            return request if self.war.tired_ally >= 0 else " ".join((request, *race[:1]))
        if self.war.point.kind == "wave" and (wave := self.fight.wave) is not None:
            coming = translate(
                "They gather {fewest:,.0f} to {most:,.0f} more troops, due on {day}.", self.language, fewest=wave.fewest,
                most=wave.most, day=self._date(wave.due),
            )  # fmt: skip
            return f"{coming} {self._armies()}"
        is_help_news = self.war.point.kind == "answer" and self.fight.help
        return " ".join(race if race and is_help_news else (self._armies(), *race))

    def _date(self, day: int) -> str:
        return format_date(date.fromordinal(day), DAY, self.language) if day < NEVER else ""

    def title(self, plan: Plan) -> str:
        """Return the title of an answer."""
        template, is_lost = TITLES[plan.kind], plan.place in self.fight.lost
        if plan.kind == "hold" and (is_lost or self.fight.sides["shown"][words.CHALLENGER] < 0 < self.fight.theatre["turn"]):
            return self._fill(translatable("Fight on near {place}"), self.fight.town_near(plan.place))
        if plan.kind == "hold" and self.war.flank not in (plan.place, *self.fight.lost):
            template = translatable("Defend {place} and {other}")
        elif plan.kind == "hold" and any((one.kind, one.place) == ("fall_back", plan.place) for one in self.war.plans):
            template = translatable("Meet them before {place}")
        elif plan.kind == "hold" and self.war.outlook(plan).falls[plan.place] > wording.BANDS[-1]:
            is_ahead = self.fight.town_near(plan.place) != plan.place
            template = translatable("Delay them before {place}") if is_ahead else translatable("Delay them at {place}")
        elif plan.kind == "fall_back" and plan.place == self.war.line:
            template = translatable("Dig in at {place}")
        elif plan.kind == "guard" and plan.unit < 0 and self.fight.is_front:
            row = int(plan.orders[-1].value) // words.PACKED
            is_there = any((one.row, one.goal) == (row, plan.place) for one in self.war.own)
            template = translatable("Keep guarding {place}") if is_there else translatable("Shift troops to {place}")
        elif plan.kind == "reserves" and self.war.tired_ally >= 0:
            template = translatable("Relieve them with {n:,.0f}")
        elif plan.kind == "wait" and self.war.tired_ally >= 0:
            template = translatable("Offer nothing")
        elif plan.kind == "reserves" and self._is_wave:
            template = translatable("Gather {n:,.0f} more")
        elif plan.kind == "pay" and self._bargain != "price":
            template = translatable("Pay for their attack") if self._bargain == "caveat" else translatable("Pay to keep them")
        elif plan.kind == "attack" and self.war.renews(plan):
            template = translatable("Keep attacking at {place}")
        elif plan.kind == "attack" and is_lost and not self.field.is_challenger:
            template = translatable("Storm {place} now")
        elif plan.kind == "offer" and self.fight.theatre["aim"] not in (words.LAND, words.CLASH):
            template = translatable("Offer talks")
        elif self._sues(plan):
            template = translatable("Sue for peace")
        other = in_sentence(self.field.location_name(self.war.flank), self.language)
        return self._fill(template, plan.place, n=plan.orders[-1].value, other=other)

    def unit_name(self, row: int) -> str:
        """Return the name of one of the seat's units."""
        return translate_message(self.field.unit_name(row), self.language)

    def captions(self, plans: Sequence[Plan]) -> dict[str, Caption]:
        """Return the captions of some answers by move id."""
        fight, outlooks = self.fight, [self.war.outlook(plan) for plan in plans]
        is_for_power = fight.theatre["aim"] in (words.POWER, words.PROTEST)
        if not fight.is_front or fight.places["kind"][fight.theatre["objective"]] == words.CAPITAL:
            is_for_power |= np.ptp([one.ousted for one in outlooks]) > max(NOTICED, np.ptp([one.whole for one in outlooks]))
        named = self._places_to_name(outlooks, bool(is_for_power))
        if is_for_power or not fight.is_front or any(plan.kind in ("offer", "accept") for plan in plans):
            named = named[:1]  # the second line has the end of the fight
        rows = [[*self._effects(*one, sorted(named), bool(is_for_power))] for one in zip(plans, outlooks, strict=True)]
        return {
            plan.id: Caption(
                self.title(plan), ICONS[plan.kind], tuple(row), self._price(plan), figures=(*self._figures(plan, outlook),),
                note=self._meaning(plan),
            )
            for plan, outlook, row in zip(plans, outlooks, rows, strict=True)
        }  # fmt: skip

    @property
    def _is_wave(self) -> bool:
        """Whether the seat's call-up would have to gather first."""
        return self.field.is_challenger and bool(call(has_rounds, self.war.game.space.world.theatres[self.war.battle.slot]))

    def _sues(self, plan: Plan) -> bool:
        is_for_land = self.fight.is_front and self.fight.theatre["aim"] == words.LAND
        is_with_state = self.fight.sides["state"][words.CHALLENGER] >= 0
        return bool(plan.kind == "offer" and is_for_land and is_with_state and self.fight.lost and not self.field.is_challenger)

    def _fill(self, template: str, place: int = -1, n: float = 0.0, other: str = "") -> str:
        name = in_sentence(self.field.location_name(place), self.language) if place >= 0 else ""
        return sentence_case(translate(template, self.language, place=name, n=n, other=other))

    def _headline(self) -> str:
        war = self.war
        kind = self.fight.answer if war.point.kind == "answer" else war.point.kind
        kind = "fell" if war.call is not None and war.request is None else kind
        kind = self._bargain if kind == "price" else kind
        kind = "alone" if kind == "refused" and self.fight.help else kind
        kind = "appeal later" if kind == "appeal" and war.point.place < 0 else kind
        if kind == "tired":
            unpaid = war.coalition(war.plans[-1])
            is_firm = unpaid is not None and any(one.state == war.tired_ally and one.yes >= SURE for one in unpaid.allies)
            return translate(
                HEADLINES["tiring" if is_firm else kind], self.language, state=war.game.names.text("states", war.tired_ally)
            )
        role = "enemy" if self.field.is_challenger else ""
        template = HEADLINES.get(f"{role} {kind}") or HEADLINES.get(kind)
        if template is None or ("{place}" in template and war.point.place < 0):
            return wording.crisis_title(war.game.space, war.game.names, war.battle.serial)
        return self._fill(template, war.point.place)

    def _ask(self) -> str:
        war, kinds = self.war, {plan.kind for plan in self.war.plans}
        if war.tired_ally >= 0:
            return translate("Pay to keep them?", self.language)
        if "accept" in kinds:
            return translate("Do you stop here?", self.language)
        if not war.battle.is_party:
            return translate("Do your troops stay?", self.language)
        if not war.is_of_staff:
            return translate("What will you pay?", self.language)
        return translate("Where do you make your stand?" if "fall_back" in kinds else "What are your orders?", self.language)

    def _armies(self) -> str:
        attackers = sum(one.men for one in self.fight.forces if one.side == words.CHALLENGER)
        counts = rounded(sum(one.men for one in self.fight.forces) - attackers), rounded(attackers)
        own, enemy = counts[::-1] if self.field.is_challenger else counts
        return translate("Your side has about {own:,.0f} against {enemy:,.0f}.", self.language, own=own, enemy=enemy)

    def _race(self, outlook: PlanOutlook) -> Iterator[str]:
        fight, line, language = self.fight, self.war.line, self.language
        if fight.is_front and line not in fight.lost and outlook.falls_in[line] < FAR_OFF:
            yield translate_plural(
                "{place} can hold for about {n} day.", "{place} can hold for about {n} days.", outlook.falls_in[line] + 1,
                language, place=sentence_case(self.field.location_name(line)),
            )  # fmt: skip
        if 0 < outlook.relieved_in < NEVER and fight.help:
            yield translate_plural(
                "The allies need {n} day to come in strength.", "The allies need {n} days to come in strength.",
                outlook.relieved_in + 1, language,
            )  # fmt: skip
        objective = int(fight.theatre["objective"])
        if fight.is_front and fight.places["kind"][objective] == words.CAPITAL and objective not in fight.lost:
            if outlook.falls[objective] >= NOTICED:
                yield self._fill(translatable("If {place} is lost, so is the government."), objective)

    def keeps(self, outlook: PlanOutlook, place: int) -> float:
        """Return the chance that the holder never loses a place or, if it is lost, has it back at the end."""
        return 1.0 - float((outlook.stays_lost if place in self.fight.lost else outlook.falls)[place])

    def _odds(self, templates: Sequence[str], chance: float, place: int = -1) -> Effect:
        band = int(np.searchsorted(wording.BANDS, chance, side="right"))
        is_reversed = self.field.is_challenger and templates is not STOPS
        return Effect(self._fill(templates[band], place), wording.TONES[-1 - band if is_reversed else band])

    def _places_to_name(self, outlooks: Sequence[PlanOutlook], is_for_power: bool) -> list[int]:
        """Return the one or two places at which most is at stake between some answers, the graver first."""
        fight = self.fight
        keeps = np.array([[self.keeps(one, place) for place in range(words.PLACES)] for one in outlooks])
        is_open = np.where(fight.places["status"] == words.LOST, keeps.max(axis=0) > NEARER, keeps.min(axis=0) < 1.0 - NEARER)
        is_open[self.war.line] = True
        stakes = fight.places["worth"] * (np.ptp(keeps, axis=0).round(1) + NEARER * is_open)
        if is_for_power and fight.is_front and self.war.line != fight.theatre["objective"]:
            stakes[fight.places["kind"] == words.CAPITAL] = -1.0  # the government's line has its fate
        first, *others = sorted(fight.towns, key=lambda place: -stakes[place])
        if self.war.point.kind == "besieged":  # the headline names it
            first, *others = dict.fromkeys((self.war.point.place, first, *others))
        aims = {plan.place for plan in self.war.plans if plan.kind in ("guard", "attack")}
        others.sort(key=lambda place: place not in aims or np.ptp(keeps[:, place]) < NOTICED)  # an answer shows what it is for
        return [first, *(place for place in others[:1] if stakes[place] > 0.0)]

    def _fate(self, outlook: PlanOutlook, place: int) -> Effect:
        if self.fight.is_front and place not in self.fight.lost and outlook.ousted > 0.5 > outlook.falls[place]:
            text = self._fill(translatable("The war ends before {place} falls"), place)  # it is not saved: the government is lost
            return Effect(text, "good" if self.field.is_challenger else "bad")
        odds = self._odds(RETURNS if place in self.fight.lost else HOLDS, self.keeps(outlook, place), place)
        if not self.fight.is_front or place in self.fight.lost or (days := outlook.falls_in[place] + 1) > FAR_OFF:
            return odds
        name = sentence_case(self.field.location_name(place))
        text = translate_plural(
            "{place} falls in about {n} day", "{place} falls in about {n} days", days, self.language, place=name
        )
        return Effect(text, odds.tone) if self.keeps(outlook, place) < wording.BANDS[0] else odds

    def _effects(self, plan: Plan, outlook: PlanOutlook, places: Sequence[int], is_for_power: bool) -> Iterator[Effect]:
        is_peace = plan.kind in ("offer", "accept")
        is_political = plan.kind == "appeal" or self.war.coalition(plan) is not None
        if plan.kind == "appeal":
            yield wording.odds_words(wording.PASSING, self.war.chance_of_troops, self.language)
        elif is_political:
            yield wording.odds_words(RENEWING, self.war.chance_of_renewal(plan), self.language)
        else:
            yield self._odds(STOPS, outlook.stops) if is_peace else self._fate(outlook, places[0])
        if is_peace and self.fight.theatre["aim"] == words.LAND and outlook.stops > 0.0:
            yield self._terms(outlook)
        elif len(places) > 1 or is_political:
            yield self._fate(outlook, places[0 if is_political else -1])
        elif is_for_power:
            yield self._odds(STANDS, 1.0 - outlook.ousted)
        elif count := int((outlook.stays_lost[self.fight.towns] > 0.5).sum()):
            text = translate_plural(
                "Expect {n} place to stay occupied", "Expect {n} places to stay occupied", count, self.language
            )
            yield Effect(text, "good" if self.field.is_challenger else "bad")
        elif self.fight.theatre["aim"] != words.RAID:
            yield self._odds(GAINS if self.field.is_challenger else WHOLE, outlook.whole)
        if plan.kind == "home":
            yield Effect(translate("Your ally will not forget it", self.language), "bad")
        elif outlook.dead < FEW_DEATHS:
            yield Effect(
                translate("Few more people die" if outlook.counts_all_dead else "Few of your soldiers die", self.language)
            )
        elif outlook.counts_all_dead:
            yield Effect(translate("About {n:,.0f} more people die", self.language, n=rounded(outlook.dead)))
        else:
            yield Effect(translate("About {n:,.0f} more of your soldiers die", self.language, n=rounded(outlook.dead)))

    def _terms(self, outlook: PlanOutlook) -> Effect:
        """Return the land that a peace would leave in the challenger's hands. Places may still fall before it comes."""
        unlikely, sure = wording.BANDS[0], wording.BANDS[-1]
        kept, open_ = (
            [place for place in self.fight.towns if low <= outlook.ceded[place] < high]
            for low, high in ((sure, 2.0), (unlikely, sure))
        )
        if kept or open_:
            terms = "keep and perhaps" if kept and open_ else "keep" if kept else "may keep"
        elif outlook.whole_at_peace < sure:
            terms = "keep ground" if outlook.whole_at_peace < unlikely else "may keep ground"
        else:
            terms, kept = "give up" if self.fight.lost else "leave", sorted(self.fight.lost)
        land, more = (
            list_names([in_sentence(self.field.location_name(one), self.language) for one in places], self.language)
            for places in (kept, open_)
        )
        text = translate(TERMS[terms][self.field.is_challenger], self.language, land=land, more=more)
        is_returned = terms in ("give up", "leave")
        return Effect(
            text, ("bad" if is_returned else "good") if self.field.is_challenger else "good" if is_returned else "danger"
        )

    def points(self, plan: Plan) -> dict[str, float]:
        """Return what a plan costs, by currency."""
        war, battle, world = self.war, self.war.battle, self.war.battle.space.world
        counted = tuple(one for one in plan.orders if one.kind == "command" and words.COMMANDS.index(one.option) < words.LEAD)
        points = war.price(plan)._asdict() | {"influence": battle.price(counted)}
        if plan.kind == "stay" and world.main_fight["has_gauges"].any() and battle.serial in world.main_fight["crisis"]:
            dead = float(world.setbacks["fight_soldiers_lost"][battle.place])
            today, later = (call(cost_of_dead, world, battle.setting, dead + more) for more in (0.0, war.outlook(plan).dead))
            points["office"] += later - today
        return points

    def _price(self, plan: Plan) -> str:
        """Return a plan's price. With gauges, what it does to the army shows in its forecast instead."""
        war, battle, points = self.war, self.war.battle, self.points(plan)
        is_gauged = bool(call(has_gauges, battle.space.world, battle.place))
        prices = [
            price_words({id: n for id, n in points.items() if not (is_gauged and id in ("morale", "readiness"))}, self.language)
        ]
        if plan.kind == "appeal":
            risk = price_words({"office" if is_gauged else "legitimacy": war.price_of_refusal}, self.language)
        else:
            will = min(REFUSED_OFFER, float(self.fight.sides["will"][battle.side]))
            risk = price_words({"morale": 100.0 * will * (plan.kind == "offer")}, self.language)
        prices.append(risk and translate("{price} if refused", self.language, price=risk))
        return " · ".join(filter(None, prices))

    def _meaning(self, plan: Plan) -> str:
        meaning, days = translate(MEANINGS[plan.kind], self.language), self.war.order_days
        if plan.kind == "reserves" and self._is_wave:
            notice = int(self.war.battle.setting.parameters["notice_of_others"][0])
            meaning = translate(
                "They arrive on {day}, and the enemy sees them gather.", self.language, day=self._date(self.fight.day + notice)
            )
        elif plan.kind == "reserves" and self.war.tired_ally >= 0:
            meaning = translate("Your reservists join at once, and take a part of the ally's burden.", self.language)
        if self._sues(plan):
            meaning += " " + translate("The more they hold, the likelier they are to settle for it.", self.language)
        lasts = translate_plural("The order stands for {n} day.", "The order stands for {n} days.", days, self.language)
        is_posted = plan.kind == "guard" and self.fight.is_front and self.war.battle.is_party and not self.field.is_challenger
        if is_posted and self.fight.places["status"][plan.place] == words.CONTESTED:
            lasts = translate("The order stands until you change it, or the fight for this place is over.", self.language)
        return f"{meaning} {lasts}" if plan.orders[-1].option in words.FORMATION_TASKS else meaning

    def _figures(self, plan: Plan, outlook: PlanOutlook) -> Iterator[tuple[str, str]]:
        if (coalition := self.war.coalition(plan)) is not None:
            yield translate("Renewal, if voted on today", self.language), percent(round(coalition.chance, 2))
        for place in self.fight.towns:
            template = translatable("{place} is freed") if place in self.fight.lost else translatable("{place} holds")
            yield self._fill(template, place), percent(round(self.keeps(outlook, place), 2))
        yield translate("The government survives", self.language), percent(round(1.0 - outlook.ousted, 2))
        war, world = self.war, self.war.game.space.world
        if war.last_day < NEVER:
            security = world.outcomes["security"][war.battle.place] * outlook.security
            office = scores_of(outlook.rollouts, war.battle.setting).office.mean()
            yield translate("Expected security", self.language), f"{security:.0f}"
            yield translate("Expected office, after any defeat", self.language), f"{office:.0f}"
        elif (
            world.main_fight["has_gauges"].any()
            and war.battle.serial in world.main_fight["crisis"]
            and not self.field.is_challenger
        ):
            yield translate("Expected security", self.language), f"{100.0 * outlook.security:.0f}"
