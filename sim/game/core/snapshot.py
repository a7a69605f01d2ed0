"""A copy of one day's world state, which screens can read while the simulation continues."""

import datetime

import numpy as np

from sim.game.core.monthly_samples import are_in
from sim.narration.levers import units_today
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World
from sim.rules.world.units import standing_force
from sim.scenario.models.name_index import Names


class Snapshot:
    """The read-only tables of a world state: `snapshot.world.states["stability"]` is a column."""

    def __init__(self, space: StateBuffer, names: Names) -> None:
        """Copy the world state."""
        kept = space.fork().read_only()
        self.world: World = kept.world
        self.names = names
        self.day = int(kept.world.now["day"][0])
        self.focus = int(kept.world.now["focus"][0])
        self._members: dict[int, tuple[str, ...]] = {}
        self._open_rows: dict[str, np.ndarray] = {}

    @property
    def date(self) -> datetime.date:
        """The day of the snapshot."""
        return datetime.date.fromordinal(self.day)

    def state(self, column: str, code: str) -> float:
        """Return a field of the state with the id `code` (`sim.rules.world.tables.polity.STATES`)."""
        return self.world.states[column][self.names.state(code)].item()

    def seat(self, column: str, code: str, organisation: str | None = None) -> float:
        """Return a field of a state's membership in an organisation, by default the one in focus (`polity.SEATS`)."""
        place = self.focus if organisation is None else self.names.organisation(organisation)
        return self.world.seats[column][place, self.names.state(code)].item()

    def organisation(self, column: str, code: str | None = None) -> float:
        """Return a field of an organisation, by default the one in focus (`polity.ORGANISATIONS`)."""
        return self.world.organisations[column][self.focus if code is None else self.names.organisation(code)].item()

    def members(self, organisation: str | None = None) -> tuple[str, ...]:
        """Return the ids of an organisation's members, by default of the one in focus."""
        place = self.focus if organisation is None else self.names.organisation(organisation)
        if place not in self._members:
            found = np.flatnonzero(are_in(self.world.seats["status"][place]))
            self._members[place] = tuple(self.names.states[state] for state in found)
        return self._members[place]

    def open_rows(self, table: str) -> np.ndarray:
        """Return the row indices of the open crises, proposals or deployments, ordered by serial."""
        if table in self._open_rows:  # screens call this several times per frame
            return self._open_rows[table]
        rows = getattr(self.world, table)
        if table == "crises":
            found = np.flatnonzero(rows["stage"] == kinds.CRISIS_OPEN)
        elif table == "proposals":
            found = np.flatnonzero((rows["serial"] > 0) & (rows["stage"] == kinds.PROPOSAL_OPEN))
        else:
            found = np.flatnonzero(rows["serial"] > 0)
        found = self._open_rows[table] = found[np.argsort(rows["serial"][found], kind="stable")]
        found.flags.writeable = False
        return found

    def is_arriving(self, force: int) -> bool:
        """Return whether the first troops of the deployment with this index are in place, and others still on their way."""
        rows = self.world.contingents[force]
        is_coming = (rows["troops"] > 0) & (rows["complete"] > self.day)
        return bool(self.world.deployments["stage"][force] == kinds.IN_PLACE and is_coming.any())

    def sender_label(self, force: int) -> str:
        """Return the id of a deployment's organisation; for an expedition, its largest sender and the number of others."""
        organisation, troops = int(self.world.deployments["organisation"][force]), self.world.contingents["troops"][force]
        if organisation >= 0:
            return self.names.organisations[organisation]
        others = np.count_nonzero(troops) - 1
        return self.names.text("states", int(troops.argmax())) + (f" +{others}" if others > 0 else "")

    def crisis_countries(self, setting: Setting) -> dict[int, str]:
        """Map the serial of each open crisis to the state in which it is fought, as `occupation.country_of` has it."""
        countries = {}
        for row in self.world.crises[self.open_rows("crises")]:
            named = int(setting.grounds["country"][row["ground"]]) if row["ground"] >= 0 else 0
            countries[int(row["serial"])] = self.names.states[named - 1 if named else row["target"]]
        return countries

    def units(self) -> np.ndarray:
        """Return the table of units with the men, readiness and station that they have today."""
        return units_today(self.world)

    def assigned_units(self) -> np.ndarray:
        """Return for each unit whether an existing state has assigned it to the organisation in focus today."""
        rows = self.units()
        has_owner = (rows["owner"] >= 0) & (self.world.states["present"][rows["owner"]] == 1)
        return has_owner & (rows["organisation"] == self.focus) & (rows["personnel"] > 0.0)

    def is_disarmed(self, state: int) -> bool:
        """Return whether the state with this index has no army to field, as under occupation."""
        return bool(self.world.states["occupied"][state] or self.world.states["active_military"][state] <= 0.0)

    def units_away(self) -> dict[int, int]:
        """Map the index of each deployed unit of the organisation in focus to the index of its deployment.

        Governments send troop numbers, not named units. A contingent is filled, in order, from the sender's units for that kind
        of force.
        """
        rows, found = self.units(), dict[int, int]()
        here = self.assigned_units()
        for force in self.open_rows("deployments"):
            organisation, instrument = (int(self.world.deployments[column][force]) for column in ("organisation", "instrument"))
            if organisation < 0:  # an expedition takes none of them
                continue
            sort = call(standing_force, self.world, organisation, instrument)
            contingents = self.world.contingents[force]
            for sender in np.flatnonzero((contingents["arrives"] < NEVER) & (contingents["troops"] > 0)):
                left = float(contingents["troops"][sender])
                for unit in np.flatnonzero(here & (rows["owner"] == sender) & (rows["force"] == sort)):
                    if left > 0 and int(unit) not in found:
                        found[int(unit)] = int(force)
                        left -= float(rows["personnel"][unit])
        return found
