"""Follow a run day by day, to keep what its logs lack: the facts behind each ruling, and how each attacker came to react."""

from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.narration.claims import Claim, read_claim
from sim.narration.standoffs import REACTIONS, Relief, read_relief
from sim.narration.treaty_effects import treaty_effects
from sim.rules.engine.run import Ruling, Run
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.number_format import percent
from sim.scenario.models.name_index import Names

CHOICES = {kinds.E_ATTACKER_WITHDREW: "stand_down", kinds.E_ATTACKER_HELD: "hold", kinds.E_ESCALATED: "escalate"}
DEEDS = {"stand_down": "withdraws", "hold": "holds", "escalate": "presses on"}
COUNTED = "   (all allies there or on their way that day, with any from local bases; a force's own total counts its arrivals)"


class Reaction(NamedTuple):
    """An attacker's reaction to the final answer of its target's allies.

    Attributes:
        crisis: The serial of the crisis.
        expected: The chance of allied troops that the attacker assumed before the answer; None if that came at once.
        odds: The probability of each option under the built-in judgement (`standoffs.REACTIONS`).
        choice: The option taken; "" until it is known.
    """

    day: date
    crisis: int
    attacker: str
    target: str
    expected: float | None
    relief: Relief
    odds: dict[str, float]
    choice: str = ""

    def describe(self) -> list[str]:
        """Return a heading, and lines on what the attacker expected and faced."""
        expected = "" if self.expected is None else f"it gave allied troops a chance of {percent(self.expected)}; "
        odds = ", ".join(f"{REACTIONS[option]} {percent(chance)}" for option, chance in self.odds.items())
        return [
            f"{self.day}  {self.attacker} {DEEDS[self.choice]} after the answer to {self.target}",
            f"   {expected}{self.relief.text}",
            *([COUNTED] if self.relief.troops >= 1.0 else []),
            f"   odds, from how far that differs from what it feared: {odds}",
        ]

    def as_values(self) -> dict[str, Any]:
        """Return the reaction as JSON values."""
        return {
            "date": self.day.isoformat(), "attacker": self.attacker, "choice": self.choice, "expected": self.expected,
            "troops": round(self.relief.troops), "days_away": self.relief.days_away, "odds": self.odds,
        }  # fmt: skip


def days_of_crises(rulings: list[Ruling], events: np.ndarray) -> range:
    """Return the days from the first to the last of the crises that some rulings of a finished run are about."""
    crises = {int(ruling.ruling.crisis) for ruling in rulings}
    rows = events[np.isin(events["subject"], [*crises])]
    opened, ended = (rows["day"][rows["kind"] == kind].tolist() for kind in (kinds.E_CRISIS_OPENED, kinds.E_CRISIS_ENDED))
    days = [*opened, *ended, *(int(ruling.ruling.day) for ruling in rulings)]
    return range(min(days), max(days) + 1 if len(ended) >= len(opened) else NEVER)


class CrisisTrace:
    """A finished run: its `events` and `rulings`, the `claims` and `effects` by their motion's serial, and the `reactions`."""

    def __init__(self, run: Run, names: Names, days: range = range(NEVER)) -> None:
        """Simulate the run to its end. Claims and reactions are noted only on `days`, which take longer."""
        self.rulings: list[Ruling] = []
        self.claims: dict[int, Claim] = {}
        self.effects: dict[int, list[str]] = {}
        self.reactions: list[Reaction] = []
        self._run, self._names = run, names
        self._expected: dict[int, float] = {}
        self._due: dict[int, Reaction] = {}
        events = []
        while (today := run.day) <= run.last_day:
            world = run.space.world
            claims, motions, reacts_on = world.proposals["claim"], world.proposals["serial"], world.theatres["reacts_on"]
            for slot in (claims * motions).nonzero()[0]:
                if (claim := read_claim(world, run.setting, world.proposals[slot])) is not None:
                    self.claims[int(motions[slot])] = claim
            for slot in reacts_on.nonzero()[0]:
                self._note_attacker(int(slot))
            stop = max(today + 1, days.start) if today < days.stop else NEVER
            for part in run.live(min(stop, run.last_day + 1)):
                events.append(part.events.tobytes())
                self.rulings += part.rulings
                self.effects |= {int(one.ruling.serial): [*treaty_effects(one, world, names)] for one in part.rulings}
                for row in part.events if self._due else ():
                    if int(row["kind"]) in CHOICES and (due := self._due.pop(int(row["subject"]), None)) is not None:
                        self.reactions.append(due._replace(choice=CHOICES[int(row["kind"])]))
            self._due.clear()
            if run.day == today:  # a fault, or an ending of the scenario
                break
        self.events = np.frombuffer(b"".join(events), run.space.world.chronicle.dtype)

    def _note_attacker(self, slot: int) -> None:
        world = self._run.space.world
        theatre = world.theatres[slot]
        serial = int(theatre["crisis"])
        if theatre["reacts_on"] == NEVER:
            self._expected[serial] = float(theatre["feared"])
            return
        target, attacker = (self._names.states[state] for state in world.theatre_sides["state"][slot])
        withdraws, presses = float(theatre["withdraws"]), float(theatre["presses"])
        odds = dict(zip(REACTIONS, (withdraws, max(0.0, 1.0 - withdraws - presses), presses), strict=True))
        self._due[serial] = Reaction(
            date.fromordinal(self._run.day), serial, attacker, target, self._expected.pop(serial, None),
            read_relief(world, serial), odds,
        )  # fmt: skip
