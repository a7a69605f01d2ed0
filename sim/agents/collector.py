"""A data collector whose model rows know their step, so that they line up with the agents' rows after `go_to`."""

from bisect import bisect_right
from typing import Any

from sim.agents.compat import DataCollector, clock_of
from sim.agents.reporters import AgentReporter


class ValuesByStep(list):
    """A reporter's values. A non-negative index is a step, and gives None if that step was skipped."""

    def __init__(self, steps: list[float]) -> None:
        """Share the collector's list of steps."""
        super().__init__()
        self.steps = steps

    def __getitem__(self, index: Any) -> Any:
        """Return the last value of a step. Slices and negative indices count rows."""
        if isinstance(index, slice) or index < 0 or not self.steps or self.steps[-1] < len(self.steps):  # nothing was skipped
            return super().__getitem__(index)
        row = bisect_right(self.steps, index) - 1
        return super().__getitem__(row) if row >= 0 and self.steps[row] == index else None


class ClockedCollector(DataCollector):
    """Mesa's `DataCollector`, with the model's table indexed by Mesa's clock."""

    def __init__(self, model_reporters: dict[str, Any], agent_reporters: dict[str, Any] | None) -> None:
        """Take the reporters as `DataCollector` does."""
        self._tolerant = {name: AgentReporter(one) for name, one in (agent_reporters or {}).items()}
        super().__init__(model_reporters, dict(self._tolerant) or None)
        self._steps: list[float] = []
        if not hasattr(self, "_collection_steps"):  # the `batch_run` of Mesa 3.3 reads `model_vars[name][step]`
            self.model_vars = {name: ValuesByStep(self._steps) for name in self.model_vars}

    def collect(self, model: Any) -> None:
        """Record the reporters and the time. Raises AttributeError for an agent reporter that has worked for no agent."""
        time = clock_of(model)
        self._steps.append(int(time) if time == int(time) else time)
        super().collect(model)
        for reporter in self._tolerant.values():
            reporter.require_known()

    def get_model_vars_dataframe(self) -> Any:
        """Return a pandas DataFrame with a column for each model reporter, indexed by `Step`."""
        import pandas as pd  # a dependency of Mesa

        columns = {name: [*values] for name, values in self.model_vars.items()}
        rows = max(map(len, columns.values()))
        return pd.DataFrame(columns, pd.Index(self._steps[len(self._steps) - rows :], name="Step"))
