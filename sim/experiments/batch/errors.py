"""The user-facing exceptions of a batch."""


class BatchError(Exception):
    """A batch cannot start or continue. The message gives the cause and the remedy. Exported as `sim.lab.BatchError`."""


class Interrupted(Exception):
    """The user stopped the batch. Finished runs are saved."""

    def __init__(self, done: int, wanted: int):
        super().__init__(f"interrupted after {done} of {wanted} runs; run the same command again to resume")
