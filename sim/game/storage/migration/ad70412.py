"""Convert the tables of ad70412 (revision 1), whose charter was a list of 34 switches, to law that is written case by case."""

from typing import Any

import numpy as np

from sim.game.storage.contents import Index
from sim.game.storage.migration.before_meters import MigrationBeforeMeters
from sim.game.storage.migration.layout import Tables
from sim.rules.charter.powers import owes_help
from sim.rules.compiler import call
from sim.rules.vocab import kinds, law
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.law import CLAUSE, NUMBER
from sim.scenario.build import Start
from sim.scenario.migration import format1_law
from sim.scenario.models.charters import Charter
from sim.scenario.tables.law import law_of

RENAMED = {
    "exclusivity": "other_alliances", "no_force_between_members": "peace", "external_evidence": "evidence",
    "renewal_by_signature": "renewed_by_signature", "notice_months": "exit_months", "ratifications_needed": "ratification_needed",
    "open_to_accession": "open_to_others", "freeze_known": "may_freeze", "consideration_days": "days",
    "leading_cost_share": "leader_pays",
}  # fmt: skip
"""Clauses that have a new name and the same values."""
REPLACED = {
    "consultation": "ladder.consultation.rung", "stability_threats": "in_case_of.revolt.measures",
    "collective_defence": "in_case_of.attack.measures", "scope_internal": "in_case_of.revolt.measures",
    "request_needed": "needs", "treaty_territory_only": "in_case_of.abroad.measures",
    "border_incidents_excluded": "in_case_of.border.measures", "members_attack_excluded": "in_case_of.quarrel.measures",
    "mandate_off_territory": "in_case_of.abroad.needs", "tasks": "in_case_of.terror.measures",
    "instruments": "in_case_of.attack.measures", "suspension_known": "in_case_of.breach.measures",
    "breaches_to_expel": "in_case_of.breach.measures", "observers_known": "observers_may", "partners_known": "partners_may",
}  # fmt: skip
"""Switches that now affect several clauses, each with the main one. The chronicle and pending motions name that one."""
ARTICLES = np.array((
    law.NO_FUNCTION, law.PEACE, law.CONSULTATION, law.ATTACK, law.ABROAD, law.TERM, law.FOREIGN_BASE, law.VOTES, law.SESSION,
    law.SECRETARY, law.ACCESSION, law.SUSPENSION, law.FRIENDS, law.BUDGET, law.ARREARS, law.AMENDMENT, law.MANDATE, law.LADDER,
))  # fmt: skip
"""Rulings cited the CSTO's articles by number. This is the function of law that each article had."""
EXCLUSIVITY = ("none", "directed_against_a_member", "strict")
REBUILT = ("charters", "stretches", "pair_stretches")
"""Tables whose old values are not copied. The last two cache the scenario's series, and are looked up again."""


class MigrationAd70412(MigrationBeforeMeters):
    """Also converts the charter, and fills the fields that e06bd7f added and that depend on what has happened."""

    def __init__(self, index: Index, start: Start, fresh: StateBuffer, same_rules: bool) -> None:
        """See `LayoutMigration`."""
        super().__init__(index, start, fresh, same_rules)
        self._first: np.ndarray | None = None
        self._charters = np.zeros(0)
        self._clauses: dict[tuple[int, bytes], list[float]] = {}
        self._amendments: dict[tuple[int, int, float], float] = {}

    def convert(self, tables: Tables, space: StateBuffer) -> None:
        """Fill `space` from the old tables. The first call must be for the first day."""
        self._charters = tables["charters"]
        self._first = self._charters if self._first is None else self._first
        super().convert({name: table for name, table in tables.items() if name not in REBUILT}, space)
        world, today = space.world, int(space.world.now["day"][0])
        for organisation in range(len(self.start.names.organisations)):
            first, now = (self._law(organisation, rows[organisation]) for rows in (self._first, self._charters))
            # Only what was amended is written: the upgraded scenario knows the rest of its law better than this conversion.
            for (table, row, field, _), before, value in zip(CLAUSE, first, now, strict=True):
                if value != before and table.name != "procedures":
                    getattr(world, table.name)[field.name][(organisation, row)[: len(table.shape)]] = value
        for field in ("since", "until"):  # they were documentation, and now open and close the base
            world.bases[field] = self.fresh.world.bases[field]
        for field in ("wake", "script_due", "events_due"):
            world.now[field] = today
        world.now["reading_due"] = max(today, int(self.fresh.world.now["reading_due"][0]))
        world.now["pressed"] = (world.pairs["pressure"] != 0).any()
        world.grants["granted"][:, int(world.now["focus"][0])] = world.events["granted"]
        for crisis in np.flatnonzero((world.crises["serial"] > 0) & (world.crises["organisation"] >= 0)):
            world.crises["owed"][crisis] = call(owes_help, world, int(world.crises["organisation"][crisis]), int(crisis))

    def copy_table(self, name: str, old: np.ndarray, new: np.ndarray) -> None:
        """Also renumber the cited articles. Rulings did not record their subject, so it stays unknown."""
        super().copy_table(name, old, new)
        if name in ("proposals", "rulings"):
            new["article"] = ARTICLES[new["article"]]
        if name == "rulings":
            new["subject"] = -1

    def clause(self, organisation: int, number: int, value: float) -> tuple[int, float]:
        """Return the clause and value that an amendment of an old switch amounts to."""
        name = self.index.clauses[number]
        if name not in REPLACED:
            return NUMBER[RENAMED.get(name, name)], value
        # The first checkpoint that shows an amendment has the charter of its time.
        if (organisation, number, value) not in self._amendments:
            charter = self._charters[organisation].copy()
            charter[name] = value
            self._amendments[organisation, number, value] = _effective(self._law(organisation, charter), REPLACED[name])
        return NUMBER[REPLACED[name]], self._amendments[organisation, number, value]

    def _law(self, organisation: int, row: np.void) -> list[float]:
        """Return the value of every installed clause for an old charter row, by way of the scenario upgrade."""
        key = (organisation, row.tobytes())
        if key not in self._clauses:
            old: dict[str, Any] = {
                name: type(format1_law.DEFAULTS[name])(row[name])
                for name in row.dtype.names or ()
                if isinstance(format1_law.DEFAULTS.get(name), bool | int | float)
            }
            old["exclusivity"] = EXCLUSIVITY[row["exclusivity"]]
            old["scope"] = ["external", "internal"] if row["scope_internal"] else ["external"]
            old["arbiter"] = self.start.names.organisations[row["arbiter"]] if row["arbiter"] >= 0 else None
            for field, words in (("tasks", kinds.TASKS), ("instruments", kinds.INSTRUMENTS)):
                old[field] = [word for bit, word in enumerate(words) if bit and int(row[field]) >> bit & 1]
            rungs = self.fresh.world.rungs["rung"][organisation]
            later = [kinds.INSTRUMENTS[one] for one in (kinds.PEACEKEEPERS, kinds.RAPID_REACTION_FORCE) if rungs[one]]
            charter = Charter.model_validate(format1_law.written(format1_law.full(old, later)))
            self._clauses[key] = law_of(charter, self.start.names).clauses()
        return self._clauses[key]


def _effective(clauses: list[float], name: str) -> float:
    """Return the value of a clause. A case that the charter does not list has the measures of the wider case."""
    group, _, rest = name.partition(".")
    case, _, field = rest.partition(".")
    if group == "in_case_of" and field == "measures" and case in format1_law.CASES:
        for one in (case, law.WIDER.get(case, case), "otherwise"):
            if measures := clauses[NUMBER[f"in_case_of.{one}.measures"]]:
                return measures
    return clauses[NUMBER[name]]
