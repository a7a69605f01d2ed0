"""What agents hear of: a council's rulings, new crises and answered offers, with ids and names instead of indices."""

import datetime
import math
from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

import numpy as np

from sim.agents.records import Crisis, crisis_from_row
from sim.narration.claims import case_name
from sim.narration.rulings import article_of, headline
from sim.rules.engine.run import Ruling
from sim.rules.vocab import deals, kinds, questions
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names


class CouncilRuling(Ruling):
    """A council's ruling. `ruling` and `votes` hold its raw rows."""

    names: Names

    @classmethod
    def of(cls, raw: Ruling, names: Names) -> "CouncilRuling":
        """Return a ruling that reads its ids from `names`."""
        named = cls(*raw)
        named.names = names
        return named

    def _id(self, field: str, ids: Sequence[str]) -> str | None:
        place = int(self.ruling[field])
        return ids[place] if place >= 0 else None

    @property
    def serial(self) -> int:
        """The serial of its motion."""
        return int(self.ruling["serial"])

    @property
    def date(self) -> datetime.date:
        """The day of the ruling."""
        return datetime.date.fromordinal(int(self.ruling["day"]))

    @property
    def organisation(self) -> str:
        """The id of the organisation whose council ruled."""
        return self.names.organisations[self.ruling["organisation"]]

    @property
    def event(self) -> str | None:
        """The id of the scripted event behind it."""
        return self._id("event", self.names.events)

    @property
    def crisis(self) -> int:
        """The serial of its crisis; 0 if it has none."""
        return int(self.ruling["crisis"])

    @cached_property
    def target(self) -> str | None:
        """The id of the state concerned."""
        return self._id("target", self.names.states)

    @property
    def aggressor(self) -> str | None:
        """The id of the aggressor."""
        return self._id("aggressor", self.names.states)

    @property
    def matter(self) -> str:
        """What kind of motion it was (`kinds.MATTERS`)."""
        return kinds.MATTERS[self.ruling["matter"]]

    @property
    def sought(self) -> str:
        """The measure that was first asked for (`kinds.INSTRUMENTS`)."""
        return kinds.INSTRUMENTS[self.ruling["sought"]]

    @property
    def instrument(self) -> str:
        """The measure that was put to the vote."""
        return kinds.INSTRUMENTS[self.ruling["instrument"]]

    @property
    def claim(self) -> str | None:
        """For a ruling on what a crisis is, the case claimed (`attack` or `meddling`); its `instrument` is then "none"."""
        return case_name(self.ruling["claim"])

    @property
    def verdict(self) -> str:
        """The result (`kinds.VERDICTS`)."""
        return kinds.VERDICTS[self.ruling["verdict"]]

    @property
    def adopted(self) -> bool:
        """Whether the motion passed, for all members or for those that agreed."""
        return int(self.ruling["verdict"]) in (kinds.ADOPTED, kinds.ADOPTED_LIMITED)

    @property
    def reason(self) -> str | None:
        """Why the motion was inadmissible."""
        return kinds.REASONS[self.ruling["reason"]] if self.ruling["reason"] else None

    @property
    def article(self) -> str:
        """The deciding article."""
        return article_of(self, self.names)

    @cached_property
    def choices(self) -> dict[str, str]:
        """Each member's vote by id: yes, no, abstain, absent or barred. Empty if there was no vote."""
        votes = zip(self.names.states, self.votes["choice"].tolist(), strict=True)
        return {state: kinds.CHOICES[choice] for state, choice in votes if choice != kinds.NO_CHOICE}

    def voted(self, choice: str) -> list[str]:
        """Return the ids of the members that voted `choice`. Raises ValueError if that is not in `kinds.CHOICES`."""
        if choice not in kinds.CHOICES[1:]:
            raise ValueError(f"a vote is one of {', '.join(kinds.CHOICES[1:])}, not {choice!r}")
        return [state for state, own in self.choices.items() if own == choice]

    def __repr__(self) -> str:
        """Return the ruling in one line."""
        return f"<{headline(self, self.names, self.article)}>"


class Offer(NamedTuple):
    """A proposed deal: `giver` pays with `give` and `money` (million USD) and gets `get` from `taker` (`deals.TERMS`)."""

    number: int
    proposer: str
    giver: str
    taker: str
    give: str
    get: str
    money: float
    accepted: bool | None
    """None while it is unanswered."""


def offer_from_rows(deal: np.record, sides: np.ndarray, names: Names) -> Offer:
    """Convert a row of the deals table and its two promises to an `Offer`."""
    parties = (names.states[deal[party]] for party in ("proposer", "giver", "taker"))
    give, get = (deals.TERMS[term] for term in sides["term"].tolist())
    accepted = None if deal["stage"] == deals.OFFERED else bool(deal["stage"] != deals.REFUSED)
    return Offer(int(deal["number"]), *parties, give, get, float(deal["money"]), accepted)  # type: ignore[bad-argument-count]


News = CouncilRuling | Crisis | Offer


def news_of(space: StateBuffer, names: Names, events: np.ndarray, rulings: Sequence[Ruling], watched: int) -> list[News]:
    """Return the news in events and rulings that were just drained from `space`, in order of days.

    `watched` selects the kinds of news, as the bits of `sim.rules.vocab.questions`.
    """
    found: list[tuple[int, News]] = []
    world, kind = space.world, events["kind"]
    if watched & questions.CRISES:
        found += [(int(event["day"]), _crisis(space, names, event)) for event in events[kind == kinds.E_CRISIS_OPENED]]
    if watched & questions.DEALS:
        for event in events[(kind == kinds.E_DEAL) | (kind == kinds.E_DEAL_REFUSED)]:
            for row in np.flatnonzero(world.deals["number"] == event["subject"]):
                found.append((int(event["day"]), offer_from_rows(world.deals[row], world.promises[row], names)))
    if watched & questions.RULINGS:
        found += [(int(raw.ruling["day"]), CouncilRuling.of(raw, names)) for raw in rulings]
    return [item for _, item in sorted(found, key=lambda dated: dated[0])]


def _crisis(space: StateBuffer, names: Names, event: np.record) -> Crisis:
    """Return the crisis that an event opened. If it is over already, its foreign involvement and clarity are NaN."""
    rows = space.world.crises
    for row in np.flatnonzero(rows["serial"] == event["subject"]):
        return crisis_from_row(rows[row], names)
    _, day, _, target, aggressor, _, serial, kind, intensity, *_ = event.item()
    parties = names.states[target], names.states[aggressor] if aggressor >= 0 else None
    opened = datetime.date.fromordinal(day)
    return Crisis(serial, kinds.CRISIS_KINDS[kind], *parties, intensity, math.nan, math.nan, opened, "none")
