"""Word an item as past-tense clauses, without its date. A kind of event that has no clause here is not part of the history."""

from collections import Counter
from collections.abc import Callable, Iterable

import numpy as np

from sim.game.article.appeals import WITHOUT_NAMES, appeal_clauses
from sim.game.article.items import AUTHORED, LEADER_CHANGES, Collector, Item
from sim.game.article.roster import Roster
from sim.game.article.timeline import Timeline
from sim.game.article.words import say
from sim.narration.appeals import ADOPTED, objectors
from sim.narration.deals import payment_words, term_words
from sim.narration.front_captures import CAPTURES, find_place, name_place
from sim.narration.history_phrases import MOTIVES, OF_LIVING_HISTORY
from sim.narration.motions import AGAINST
from sim.narration.names import FIRST_DECLARED, describe_clause
from sim.narration.narrator import strongest_motives
from sim.narration.outcomes import ENDINGS, ending_of
from sim.narration.phrases import with_article
from sim.narration.refusals import MANY
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.contingents import AFTER_LOSSES
from sim.scenario.models.effects import bodies, unconditional
from sim.scenario.models.effects.diplomacy import Leader
from sim.utils.language.grammar import Person
from sim.utils.language.translation import format_number, get_language, list_names, translate
from sim.utils.placeholders import fill_placeholders

PLAIN = {
    kinds.E_SIGNED: "signed treaty", kinds.E_NOT_SIGNED: "not signed", kinds.E_IN_FORCE: "in force", kinds.E_JOINED: "joined",
    kinds.E_INVITATION_DECLINED: "declined", kinds.E_RENEWED: "renewed", kinds.E_NOT_RENEWED: "let lapse",
    kinds.E_NOTICE: "notice", kinds.E_LEFT: "left it", kinds.E_FROZE: "froze", kinds.E_UNFROZE: "unfroze",
    kinds.E_SUSPENDED: "was suspended", kinds.E_EXPELLED: "was expelled", kinds.E_STOPPED_DUES: "stopped dues",
    kinds.E_VOTE_LOST: "lost vote", kinds.E_OBSERVER: "observer", kinds.E_PARTNER: "partner", kinds.E_SEAT_INHERITED: "inherited",
    kinds.E_FORCE_CREATED: "force created", kinds.E_BASE_OPENED: "base opened", kinds.E_BASE_CLOSED: "base closed",
    kinds.E_BASE_REFUSED: "base refused", kinds.E_APPEARED: "appeared", kinds.E_SPLIT: "split", kinds.E_MERGED: "merged",
    kinds.E_DISSOLVED: "ceased", kinds.E_DISPUTE_SETTLED: "settled", kinds.E_COUP_FAILED: "coup failed",
    kinds.E_REALIGNED: "realigned", kinds.E_NO_APPEAL: "no appeal", kinds.E_MEDIATED: "mediated", kinds.E_ESCALATED: "escalated",
    kinds.E_CEASEFIRE: "ceasefire", kinds.E_RUPTURE: "rupture", kinds.E_ATTACKER_WITHDREW: "backed down",
    kinds.E_BROUGHT_HOME: "brought home", kinds.E_GONE: "withdrew", kinds.E_TROOPS_RETURNED: "expedition home",
    kinds.E_OCCUPIED: "country occupied", kinds.E_LIBERATED: "country liberated",
    kinds.E_PLOT_SUCCEEDED: "plot", kinds.E_WENT_ABROAD: "went abroad", kinds.E_FAVOUR_CALLED: "favour called",
    kinds.E_HELP_BOUGHT: "price of help", kinds.E_CAVEAT_BOUGHT: "price of attack", kinds.E_ALLY_KEPT: "price of staying",
    kinds.E_ALLY_UNPAID: "price refused",
}  # fmt: skip
"""The kinds whose clause needs only the names in their rows."""
OF_A_CALENDAR = {
    kinds.E_PLEDGED: "pledged", kinds.E_PLEDGE_KEPT: "pledge kept", kinds.E_PLEDGE_BROKEN: "pledge broken",
    kinds.E_SUMMIT_PASSED: "summit passed", kinds.E_SUMMIT_FAILED: "summit failed", kinds.E_PRICE_PAID: "price paid",
}  # fmt: skip
"""The kinds whose clause includes the author's words for what was pledged, proposed or paid."""
ROUTINE_ORDERS = {
    kinds.E_LIFT_ADDED: "more convoys", kinds.E_LIFT_WITHDRAWN: "fewer convoys", kinds.E_GARRISON_REDUCED: "garrison reduced",
    kinds.E_PAY_ADVANCED: "pay advanced", kinds.E_GARRISON_PAID: "garrison paid", kinds.E_TRANSFER_RAISED: "transfer raised",
    kinds.E_TRANSFER_CUT: "transfer cut", kinds.E_CONTRIBUTION_WITHHELD: "withheld", kinds.E_CONTRIBUTION_RESUMED: "resumed",
}  # fmt: skip
"""Orders for convoys, garrisons and budgets, which a government may give many times over."""
WITH_SECOND_STATE = ("base", "split", "merged", "settled", "realigned", "escalated", "ceasefire", "backed", "price")
RATIFICATIONS = {kinds.E_RENEWED: "ratified", kinds.E_NOT_RENEWED: "not ratified"}
BETWEEN_STATES = (kinds.AGGRESSION, kinds.BORDER_CLASH)
WAR = 1000.0
"""Deaths from which a conflict is called a war."""
FEW_DEAD = 10.0
"""Deaths below which a crisis has no toll in the text."""
FOUNDING = 366
"""Days after a treaty takes effect within which a signatory is said to ratify it rather than to join."""
HANDOVER = 31
"""Days after a war within which land that passes to the attacker is its result."""
MOST_SENDERS = 5
"""The most contingents that a sentence names. The table has them all."""
MOST_CLAUSES = 2
"""The most amendments of a day that a sentence spells out. The table has them all."""


class Wording:
    """Words the items of one timeline. It remembers what has been written, to vary its words and to shorten names."""

    def __init__(self, timeline: Timeline, roster: Roster, collector: Collector) -> None:
        """Begin after the premise, which may have introduced leaders."""
        self.timeline, self.roster, self.collector, self.language = timeline, roster, collector, timeline.language
        self.written = collector.narratives.premise
        self.named_in_period = ""
        self.proposed: set[str] = set()
        """The levels of clauses that the last sentence has proposed, as `clause/index`."""
        self.uses: Counter[int] = Counter()
        self.by_kind: dict[int, Callable[[Item], list[str]]] = {
            kinds.E_CRISIS_OPENED: lambda item: [self.outbreak(item.first)], kinds.E_OUTCOME: self._outcome,
            kinds.E_MOBILISED: self._force, kinds.E_DEAL: self._deal, kinds.E_AMENDED: self._amendment,
            kinds.E_GARRISON_CHANGED: self._garrisons, kinds.E_LAND: self._land, kinds.E_SECRETARY: self._secretary,
            kinds.E_REGIME: lambda item: [self._say("regime", item, regime=self._regime(item.first))],
            **dict.fromkeys((kinds.E_PASSED, kinds.E_FAILED), self._vote), **dict.fromkeys(LEADER_CHANGES, self._leader_change),
            **dict.fromkeys(OF_A_CALENDAR, self._calendar), **dict.fromkeys(ROUTINE_ORDERS, self._order),
            **dict.fromkeys((kinds.E_TROOPS_SENT, kinds.E_FIGHT_JOINED), self._expedition), kinds.E_RENAMED: self._renaming,
            **dict.fromkeys(CAPTURES, self._capture), kinds.E_WAVE_ARRIVED: self._wave,
        }  # fmt: skip

    def clauses(self, item: Item) -> list[str]:
        """Return the clauses of an item, each of which makes a sentence, or none if it is not worth one."""
        if item.kind in AUTHORED:
            return [self._narrative(item)] if item.narrative else []
        if (appeal := item.matter.appeal) is not None:
            turn = self.uses[kinds.E_APPEAL]
            asker = self.leader(appeal.who, item) if turn % 3 == 1 else appeal.state(appeal.who)
            return appeal_clauses(appeal, asker, turn, appeal.granted_on >= self.timeline.replayed_until)
        if item.kind in self.by_kind:
            return self.by_kind[item.kind](item)
        key = PLAIN.get(item.kind, "")
        if not key or (key.startswith(WITH_SECOND_STATE) and item.first["whom"] < 0):
            return []
        if item.kind in RATIFICATIONS and item.day in self.collector.ratification_days:
            key = RATIFICATIONS[item.kind]
        if item.kind == kinds.E_TROOPS_RETURNED and item.first["detail"] == AFTER_LOSSES:
            key = "expedition worn out"
        is_founder = not item.covered and item.day - self.roster.in_force <= FOUNDING
        if item.kind == kinds.E_JOINED and is_founder and all(row["subject"] == kinds.SIGNATORY for row in item.rows):
            key = "ratified treaty"
        return [self._say(key, item)]

    def note(self, item: Item, text: str) -> None:
        """Record that an item has been written."""
        self.written += f" {text}"
        self.named_in_period += f" {text}"
        self.uses[item.kind] += 1

    def _say(self, key: str, item: Item, **fields: object) -> str:
        names, row, day = self.timeline.names, item.first, item.day
        organisation = int(row["organisation"]) if row["organisation"] >= 0 else self.timeline.focus
        is_introduced = organisation == self.timeline.focus and self.uses.total() > 0
        treaty = say(self.language, "the treaty") if is_introduced else names.treaty(organisation, day, self.language)
        known = {
            "who": self._states((one["who"] for one in item.rows if one["kind"] == item.kind), day),
            "whom": self.timeline.the_state(row["whom"], day), "whose": names.called(organisation, day),
            "treaty": treaty, "rival": names.words("calendar", "rival", self.language),
        }  # fmt: skip
        return say(self.language, key, **(known | fields))

    def _renaming(self, item: Item) -> list[str]:
        former = self.timeline.last_names.on(item.day, int(item.first["serial"]) - 1).text("states", item.who)
        return [self._say("state renamed", item, former=with_article(former, self.language))]

    def _states(self, states: Iterable[int], day: int) -> str:
        return list_names(dict.fromkeys(self.timeline.the_state(state, day) for state in states), self.language)

    # -- people ---------------------------------------------------------------------------------------------------------
    def leader(self, state: int, item: Item) -> str:
        """Return how to call a state's leader: with the state at first, in full once in a period, and then by surname.

        Without a known name, it is the state's name.
        """
        name, of_state = self.collector.leader(state, item.serial - 1), self.timeline.the_state(state, item.day)
        if not name:
            return of_state
        forms, words = self.timeline.inflections(name), name.split()
        if any(form in self.named_in_period for form in forms) and len(words) == 2:  # longer names do not end in the surname
            return self._person(words[1], name)
        if any(form in self.written for form in forms):
            return name
        if state in self.roster.own_governments:
            return self._person(say(self.language, "own leader", name=name, whose=self.timeline.called(item.day)), name)
        return self._person(say(self.language, "leader of", name=name, state=of_state), name)

    def _person(self, text: str, name: str) -> Person:
        return Person(text, get_language(self.language).grammar.gender(name))

    def _narrative(self, item: Item) -> str:
        if item.kind != kinds.E_CHOSEN:
            return item.narrative
        values = {"state": self.timeline.the_state(item.who, item.day), "leader": self.leader(item.who, item)}
        if item.card is not None:
            values["whom"] = self.timeline.the_state(item.card.whom, item.day)
        return fill_placeholders(item.narrative, values)

    def change_of_leader(self, item: Item) -> tuple[str, str]:
        """Return the names of the leaders before and after a change. Either is "" if it is not known."""
        before, after = (self.collector.leader(item.who, item.serial - back) for back in (1, 0))
        return before, after if after != before else ""

    def manner_of_exit(self, item: Item) -> int:
        """Return how a leader left (`kinds.EXITS`). The row of a scripted overthrow does not say it, but its effect does."""
        how, state = int(item.first["detail"]), self.timeline.names.states[item.who]
        is_scripted = item.kind == kinds.E_LEADER and how == kinds.NO_EXIT
        entry = self.collector.narratives.entry(int(item.first["subject"])) if is_scripted else None
        for body in bodies(unconditional(entry.do)) if entry is not None else ():
            if isinstance(body, Leader) and body.state == state and body.how in ("ousted", "deposed"):
                return kinds.EXITS.index(body.how)
        return how

    def _leader_change(self, item: Item) -> list[str]:
        (before, after), how = self.change_of_leader(item), self.manner_of_exit(item)
        is_own = item.who in self.roster.own_governments
        who = self.timeline.called(item.day) if is_own else self.timeline.the_state(item.who, item.day)
        if (item.kind == kinds.E_LEADER and how not in (kinds.OUSTED, kinds.DEPOSED)) or (how == kinds.TERM_ENDED and after):
            key = "succeeded" if before else "elected" if how == kinds.VOTED_OUT and not is_own else "took office"
            first = say(self.language, key, name=after, former=before, who=who) if after else ""
        else:
            leader = self.leader(item.who, item) if before else Person(say(self.language, "nameless leader", who=who), "m")
            first = say(self.language, f"exit {'none' if how == kinds.TERM_ENDED else kinds.EXITS[how]}", leader=leader)
            first = say(self.language, "successor", exit=first, name=after) if after else first
        course: dict[str, str] = {}
        for row in item.rows[1:]:
            if row["kind"] == kinds.E_REGIME:
                course["regime"] = self._regime(row)
            elif row["kind"] == kinds.E_REALIGNED:
                course["patron"] = self.timeline.the_state(row["whom"], item.day)
        sequel = [say(self.language, f"new {' and '.join(sorted(course, reverse=True))}", **course)] if course else []
        return [first, *sequel] if first else []

    def _regime(self, row: np.record) -> str:
        return translate(OF_LIVING_HISTORY["regime"][row["detail"]], self.language)

    def _secretary(self, item: Item) -> list[str]:
        name = self.collector.secretary(item.serial) if item.first["organisation"] == self.timeline.focus else ""
        return [self._say("secretary appointed", item, name=name)] if name else []

    # -- crises ---------------------------------------------------------------------------------------------------------
    def _parties(self, opened: np.record) -> dict[str, str]:
        return {side: self.timeline.the_state(opened[side], int(opened["day"])) for side in ("who", "whom")}

    def crisis_name(self, opened: np.record, dead: float, is_over: bool = True) -> str:
        """Return a noun phrase for a crisis, as a heading."""
        kind, key = int(opened["detail"]), kinds.CRISIS_KINDS[opened["detail"]]
        if kind in BETWEEN_STATES and opened["whom"] >= 0:
            key = "war" if dead >= WAR or (kind == kinds.AGGRESSION and not is_over) else "clash"
        elif kind in (kinds.INSURGENCY, kinds.UNREST, kinds.COUP) and self.timeline.is_landless(int(opened["who"])):
            key = "revolt"
        elif kind == kinds.INSURGENCY and dead >= WAR:
            key = "internal war"
        elif kind in (*BETWEEN_STATES, kinds.ATROCITIES) or key == "pressure":
            key = "crisis"
        return say(self.language, f"name {key}", **self._parties(opened))

    def outbreak(self, opened: np.record) -> str:
        """Return how a crisis began, with the model's reason if it was generated."""
        kind, parties = kinds.CRISIS_KINDS[opened["detail"]], self._parties(opened)
        is_by = opened["whom"] >= 0 and kind in ("aggression", "border_clash", "insurgency", "pressure")
        text = say(self.language, f"open {kind} by" if is_by else f"open {kind}", **parties)
        if int(opened["subject"]) not in self.collector.weighed:
            return text
        risk, *terms = self.collector.weighed[int(opened["subject"])]
        if opened["whom"] >= 0:
            motives = (MOTIVES[one] for one in strongest_motives(int(risk["detail"]), terms))
            reasons = [translate(one, self.language, attacker=parties["whom"], target=parties["who"]) for one in motives]
        else:
            reasons = [translate(OF_LIVING_HISTORY["cause"][one["detail"]], self.language) for one in terms if one["detail"] > 0]
        key = "prompted" if opened["whom"] >= 0 else "against background"
        return say(self.language, key, text=text, reasons=list_names(reasons, self.language)) if reasons else text

    def _outcome(self, item: Item) -> list[str]:
        row, serial = item.first, int(item.first["subject"])
        if item.matter.is_folded:
            return [say(self.language, "widens")]
        if (opened := self.collector.crises.get(serial)) is None:
            return []
        key = ENDINGS[ending_of(opened, row, serial in self.collector.fought_over)].id
        is_between = opened["detail"] in BETWEEN_STATES and opened["whom"] >= 0
        if key == "running" or (key == "passed" and row["value"] < 1.0):
            return []
        key = "lost" if key == "prevailed" and not is_between else key
        if self._is_retold(item, key):
            dead = format_number(row["value"], self.language)
            return [say(self.language, "toll", dead=dead)] if row["value"] >= FEW_DEAD else []
        key += " between" if is_between and key in ("truce", "settled", "frozen", "lost") else ""
        text = say(self.language, f"end {key}", **self._parties(opened))
        if row["value"] >= FEW_DEAD:
            dead = format_number(row["value"], self.language)
            text = say(self.language, f"dead {self.uses[kinds.E_OUTCOME] % 3}", text=text, dead=dead)
        return [text]

    def _is_retold(self, outcome: Item, ending: str) -> bool:
        """Return whether other sentences say how a crisis ended: a leader's fall, or a gain of land that is no stalemate."""
        opened = self.collector.crises[int(outcome.first["subject"])]
        if ending == "fallen":
            narrated = {one.day for one in self.collector.items if one.narrative and opened["day"] <= one.day <= outcome.day}
            changes = (row for row in self.timeline.rows if row["kind"] in LEADER_CHANGES and row["who"] == opened["who"])
            return any(int(row["day"]) in {outcome.day, *narrated} for row in changes)
        gains = (row for row in self.timeline.rows if row["kind"] == kinds.E_LAND and row["who"] == opened["whom"])
        return ending == "frozen" and any(opened["day"] <= row["day"] <= outcome.day + HANDOVER for row in gains)

    def _force(self, item: Item) -> list[str]:
        force = self.roster.forces[int(item.first["subject"])]
        item.rows[1:] = force.arrivals
        if not (parts := force.contingents):
            refusal, names = item.matter.refusal, self.timeline.names.on(item.day)
            if refusal is not None and refusal.states:
                return [self._say("stayed home", item, states=refusal.state_names(names, self.language))]
            key = "nobody went" if refusal is None else WITHOUT_NAMES[refusal.ground]
            return [self._say("raises" if force.gone is None else key, item)]
        troops, senders = format_number(force.troops, self.language), [one.state for one in parts]
        is_one_army = all(state in item.matter.unions or state in self.roster.own_governments for state in senders)
        names, organisation = self.timeline.names, int(item.first["organisation"])
        is_treaty = names.treaty(organisation, item.day, self.language) == names.called(organisation, item.day)
        variant = 1 if is_treaty else self.uses[kinds.E_MOBILISED] % 2  # a treaty cannot be said to send anybody
        sent = self._say(f"sent {variant}", item, troops=troops)
        if is_one_army or senders[0] in self.roster.own_governments:
            return [sent]
        if len(parts) > MOST_SENDERS and parts[0].troops <= force.troops / 2:
            return [self._say("sent widely", item, force=sent, n=len(parts))]
        key = "sent alone" if len(parts) == 1 else "sent mostly" if parts[0].troops > force.troops / 2 else "sent jointly"
        return [
            self._say(key, item, force=sent, state=self._states(senders[:1], item.day), states=self._states(senders, item.day))
        ]

    def _capture(self, item: Item) -> list[str]:
        names = self.timeline.names
        found = (find_place(names, int(row["detail"]), int(row["value"]), int(row["who"])) for row in item.rows)
        places = [name_place(names, place, item.day, self.language) for place in found if place is not None]
        key = "retook" if item.kind == kinds.E_PLACE_RETAKEN else "captured" if item.first["whom"] >= 0 else "lost places"
        return [self._say(key, item, places=list_names(places, self.language))] if places else []

    def _wave(self, item: Item) -> list[str]:
        troops = format_number(item.first["value"], self.language)
        return [self._say("wave", item, troops=troops)] if item.who >= 0 else []

    def _expedition(self, item: Item) -> list[str]:
        key = "expedition to" if item.kind == kinds.E_TROOPS_SENT else "expedition against"
        return [self._say(key, item, troops=format_number(sum(row["value"] for row in item.rows), self.language))]

    def _calendar(self, item: Item) -> list[str]:
        key, deed = OF_A_CALENDAR[item.kind], self.collector.narratives.of_calendar(item.first)
        if not deed:
            return [self._say(f"{key} plain", item)]
        if item.kind == kinds.E_PLEDGED:
            return [self._say(f"{key} {self.uses[item.kind] % 2}", item, deed=deed, leader=self.leader(item.who, item))]
        return [self._say(key, item, deed=deed)]

    def _order(self, item: Item) -> list[str]:
        receivers = [row["whom"] for row in item.rows if row["whom"] >= 0]
        is_stopped = item.kind == kinds.E_LIFT_WITHDRAWN and all(row["value"] <= 0.0 for row in item.rows)
        key = "no convoys" if is_stopped else ROUTINE_ORDERS[item.kind]
        if item.kind == kinds.E_GARRISON_PAID and item.who in receivers:  # its commander pays it again
            return []
        return [self._say(key, item, whom=self._states(receivers, item.day))] if receivers else []

    def _deal(self, item: Item) -> list[str]:
        payment, request = divmod(int(item.first["detail"]), deals.TERM_BASE)
        if request == deals.TROOPS:
            return [self._say("paid for troops", item, states=self._states((row["whom"] for row in item.rows), item.day))]
        if item.is_bought_vote:
            terms = (int(row["detail"]) // deals.TERM_BASE for row in item.rows)
            paid = dict.fromkeys(term_words(max(one, deals.MONEY), self.language) for one in terms)
            voters = self._states((row["whom"] for row in item.rows), item.day)
            return [self._say("bought votes", item, states=voters, payment=list_names(paid, self.language))]
        given = payment_words(payment, float(item.first["value"]), self.language)
        return [self._say("deal" if request else "gift", item, payment=given, request=term_words(request, self.language))]

    # -- the organisation and the map -----------------------------------------------------------------------------------
    def _amendment(self, item: Item) -> list[str]:
        names = self.timeline.names
        clauses = dict.fromkeys(
            describe_clause(int(row["detail"]), float(row["value"]), names, self.language, is_brief=True) for row in item.rows
        )
        key = "amended" if len(clauses) <= MOST_CLAUSES else "revised"
        return [say(self.language, key, clauses=list_names(clauses, self.language))]

    def _vote(self, item: Item) -> list[str]:
        """Word a vote outside a crisis. One whose result has a row of its own, such as an amendment, is left to that row."""
        if (one := self.collector.rulings.get(int(item.first["subject"]))) is None:
            return []
        row, key = one.ruling, ""
        is_adopted, what = row.verdict in ADOPTED, self.collector.writer.wanted.get((int(row.organisation), int(row.target)), "")
        if row.matter == kinds.RECOGNITION and what:
            key = "recognised" if is_adopted else "not recognised"
        elif row.matter == kinds.AMENDMENT:
            clause = self.timeline.names.clauses[row.subject - FIRST_DECLARED] if row.subject >= FIRST_DECLARED else ""
            key = (
                "" if is_adopted else "proposal failed" if {f"{clause}/{int(row.value)}"} == self.proposed else "amendment failed"
            )
            what = describe_clause(int(row.subject), float(row.value), self.timeline.names, self.language, is_brief=True)
        elif row.matter == kinds.MEMBERSHIP:
            seats = {kinds.SUSPENDED: "was suspended", kinds.EXPELLED: "was expelled", kinds.OBSERVER: "observer"}
            key = (seats | {kinds.PARTNER: "partner"} if is_adopted else {kinds.MEMBER: "not admitted"}).get(int(row.subject), "")
        elif row.instrument in AGAINST:
            adopted = {kinds.SUSPENSION: "was suspended", kinds.EXPULSION: "was expelled"}.get(int(row.instrument), "sanction")
            key = adopted if is_adopted else "no sanction"
        if not key:
            return []
        text = self._say(key, item, who=self.timeline.the_state(row.target, item.day), what=what)
        against = objectors(one, self.timeline.names.on(item.day), self.language)
        if is_adopted or not 0 < len(against) <= MANY:
            return [text]
        if row.matter == kinds.AMENDMENT:
            return [say(self.language, f"{key} over", what=what, states=list_names(against, self.language))]
        return [say(self.language, "over objections", text=text, states=list_names(against, self.language))]

    def is_defection(self, item: Item) -> bool:
        """Return whether each of an item's garrisons passes to the state in which it stands."""
        return all(self.timeline.world.garrisons["location"][row["subject"]] == row["who"] for row in item.rows)

    def _garrisons(self, item: Item) -> list[str]:
        takers, losers = (self._states((row[side] for row in item.rows), item.day) for side in ("who", "whom"))
        troops = sum(float(row["value"]) for row in item.rows)
        key = "garrisons defected" if self.is_defection(item) else "garrisons"
        text = say(self.language, key, former=losers, states=takers, troops=format_number(troops, self.language))
        return [text] if troops >= 1.0 else []

    def _land(self, item: Item) -> list[str]:
        names, piece = self.timeline.names, int(item.first["subject"])
        is_known = item.who >= 0 and 0 <= piece < len(names.pieces)
        return [self._say("land", item, piece=names.text("pieces", piece))] if is_known else []
