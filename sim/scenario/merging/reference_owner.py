"""Decide whose history a scenario's reference describes: its own, or that of a parent of which it is a what-if."""

from sim.scenario.merging.extends import Layer
from sim.scenario.reader.merged_source import MergedSource

OWN, NONE = "own", "none"
"""The words of the key `reference`: measure this scenario, or let its history run free."""
MEASURED_FROM_FORMAT = 4
"""Files of earlier formats run free unless they write a reference, as they did when they were released."""


def settle_reference(written: MergedSource, layers: tuple[Layer, ...]) -> int:
    """Make the default of `reference` explicit, so that a flattened copy means the same. Call it before any override.

    Args:
        written: The merged scenario, whose `reference` may be set to `OWN`.
        layers: Its files, base first.

    Returns:
        The index of the layer whose unchanged history is the record.
    """
    owner, reference, first_day = len(layers) - 1, None, None
    for index, layer in enumerate(layers):
        own, begins = layer.written.data, layer.written.value(("span", "from"))
        if "reference" in own or any(cut.path == ("reference",) for cut in layer.cuts):
            owner, reference = index, own.get("reference") or NONE
        elif reference is None and own.get("history") == "living":
            owner, reference = index, OWN if is_measured_by_default(layer.written) else NONE
        elif reference not in (None, NONE) and begins not in (None, first_day) and is_measured_by_default(layer.written):
            owner, reference = index, OWN  # feuds and heat depend on where a run begins
        first_day = begins or first_day
    if reference == OWN:
        written.data["reference"] = OWN
    return owner


def mark_free_history(written: MergedSource) -> None:
    """Set `reference` to null where living history runs free, lest a flattened copy be measured. Call it after the overrides."""
    if written.data.get("history") == "living":
        written.data.setdefault("reference", None)


def is_measured_by_default(written: MergedSource) -> bool:
    """Return whether the format of a main file, as it is written, has the reference measured without being asked."""
    number = written.origins[()][0].data.get("format")
    return isinstance(number, int) and number >= MEASURED_FROM_FORMAT
