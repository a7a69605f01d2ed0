"""The effect that puts one of the scenario's own clauses to a vote."""

from pydantic import Field

from sim.rules.script import opcodes
from sim.rules.world.law import FIRST_DECLARED
from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.organisations import describe_amendment
from sim.scenario.models.encoder import ScriptError


class ProposeClause(EffectBody):
    """A member asks the council for a level of one of the scenario's `clauses`, unless that is in force, pending or closed."""

    key = "propose_clause"
    example = "propose_clause: {clause: dues, level: doubled, by: KAZ}"
    op = opcodes.PROPOSE_AMENDMENT
    describe = staticmethod(describe_amendment)
    clause: Identifier = Field(description="the clause")
    level: Identifier = Field(description="the level that the motion asks for")
    by: Identifier = Field(description="the member that proposes it")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""

        def refuse(code: str, key: str, message: str, hint: str) -> None:
            encoder.lookup.missteps.append(ScriptError(code, (*encoder.path, key), message, hint))

        clauses, proposer = encoder.lookup.scenario.clauses, encoder.state(self.by, "by")
        clause, by = clauses.get(self.clause), encoder.lookup.aliases.get(("state", self.by), self.by)
        if clause is None:
            hint = did_you_mean(self.clause, clauses) or "declare it under `clauses`"
            refuse("unknown-name", "clause", f"there is no clause {quote(self.clause)}", hint)
        elif self.level not in clause.levels:
            hint = did_you_mean(self.level, clause.levels) or f"one of {', '.join(clause.levels)}"
            refuse("unknown-name", "level", f"{self.clause} has no level {quote(self.level)}", hint)
        elif not clause.levels[self.level].votable:
            refuse("bad-value", "level", f"no motion can ask for {self.level}", "remove `votable: false` from that level")
        elif proposer >= 0 and clause.tabled_by is not None and by not in clause.tabled_by:
            refuse("bad-value", "by", f"{by} may not table {self.clause}", f"add it to clauses.{self.clause}.tabled_by")
        else:
            organisation = encoder.lookup.number("organisation", clause.organisation)
            number = FIRST_DECLARED + [*clauses].index(self.clause)
            encoder.add(self.op, organisation, number, proposer, [*clause.levels].index(self.level))
