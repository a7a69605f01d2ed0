"""A data collector whose model rows know their step, so that they line up with the agents' rows after `go_to`."""

from typing import Any

from sim.agents.compat import DataCollector
from sim.agents.reporters import AgentReporter
from sim.results.counts import CHAIN


class ClockedCollector(DataCollector):
    """Mesa's `DataCollector`, with the model's table indexed by Mesa's clock."""

    def __init__(self, model_reporters: dict[str, Any], agent_reporters: dict[str, Any] | None) -> None:
        """Take the reporters as `DataCollector` does."""
        self._tolerant = {name: AgentReporter(one) for name, one in (agent_reporters or {}).items()}
        super().__init__(model_reporters, dict(self._tolerant) or None)
        self._steps: list[float] = []
        # Mesa copies each reporter's value, which for these would take a third of a step.
        self._chain = {name: list[float]() for name in (*CHAIN, "members_end") if name not in model_reporters}
        self.model_vars.update(self._chain)

    def collect(self, model: Any) -> None:
        """Record the reporters and the time. Raises AttributeError for an agent reporter that has worked for no agent."""
        time = model.time
        self._steps.append(int(time) if time == int(time) else time)
        super().collect(model)
        counts = model.chain
        for name, values in self._chain.items():
            values.append(counts[name])
        for reporter in self._tolerant.values():
            reporter.require_known()

    def get_model_vars_dataframe(self) -> Any:
        """Return a pandas DataFrame with a column for each model reporter, indexed by `Step`."""
        import pandas as pd  # a dependency of Mesa

        columns = {name: [*values] for name, values in self.model_vars.items()}
        rows = max(map(len, columns.values()))
        return pd.DataFrame(columns, pd.Index(self._steps[len(self._steps) - rows :], name="Step"))
