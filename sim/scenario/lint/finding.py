"""A finding: a diagnostic with its layer, its confidence and its consequences.

The passes also report likely and possible problems, and their consequences are folded into their root cause.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from sim.scenario.diagnostic_codes import layer_of, link_to
from sim.scenario.errors import Diagnostic
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.error_grouping import file_order

LAYERS = ("syntax", "schema", "meaning", "dynamic")
"""The layers in the order they are checked. Each requires the previous one to pass."""
CERTAIN, LIKELY, POSSIBLE = "certain", "likely", "possible"
SHOWN_FOLLOWERS = 4
"""Maximum number of consequences listed. The rest are counted."""


@dataclass(frozen=True)
class Finding:
    """One result of `article4 check`.

    `about` and `because` are scenario paths. A finding whose `because` equals another's `about` is folded into that one.
    """

    fault: Diagnostic
    confidence: str = CERTAIN
    about: KeyPath = ()
    because: KeyPath | None = None
    follows: tuple[str, ...] = field(default=())
    is_shipped: bool = False
    """Whether it lies in a shipped file that a user's scenario extends."""

    @property
    def layer(self) -> str:
        """The layer of checks that reports it."""
        return layer_of(self.fault.key)

    @property
    def guide(self) -> str:
        """The link to its entry in the guide."""
        return link_to(self.fault.key)

    def render(self) -> str:
        """Format the finding like a compiler message, with its confidence, its consequences and the link to the guide."""
        lines = self.fault.render("" if self.confidence == CERTAIN else self.confidence).split("\n")
        if self.follows:
            shown = [*self.follows[:SHOWN_FOLLOWERS]]
            if len(self.follows) > SHOWN_FOLLOWERS:
                shown.append(f"{len(self.follows) - SHOWN_FOLLOWERS} more")
            lines.append(f"  consequences: {'; '.join(shown)}")
        lines.append(f"  guide: {self.guide}")
        return "\n".join(lines)

    def as_values(self, scenario: str) -> dict[str, Any]:
        """Return the finding as JSON-compatible values, for `--json`."""
        place = self.fault.place
        return {
            "scenario": scenario,
            "layer": self.layer,
            "severity": self.fault.severity,
            "confidence": self.confidence,
            "key": self.fault.key,
            "file": place.file if place else None,
            "line": place.line if place else None,
            "column": place.column if place else None,
            "message": self.fault.message,
            "suggestion": self.fault.suggestion,
            "follows": list(self.follows),
            "guide": self.guide,
        }


def finding_of(fault: Diagnostic) -> Finding:
    """Return the finding for a diagnostic of loading. Those that rest on the map are only likely, since a world may redraw it."""
    return Finding(fault, LIKELY if fault.key in ("misplaced", "swapped-coordinates") else CERTAIN)


class Report(NamedTuple):
    """The findings, the layers that were checked and the files that were read. A failed layer prevents the later ones."""

    findings: tuple[Finding, ...]
    layers: tuple[str, ...]
    files: tuple[str, ...]
    notes: tuple[str, ...] = ()
    """What became of inherited bookmarks and cards that do not fit, and which games were played. These are not problems."""
    brief_notes: tuple[str, ...] = ()
    """The same, with all that was left out in one note, and without that on bookmarks after the first change."""

    @property
    def errors(self) -> int:
        """The number of errors."""
        return sum(finding.fault.severity == "error" for finding in self.findings)

    @property
    def warnings(self) -> int:
        """The number of warnings."""
        return len(self.findings) - self.errors


def folded(findings: Iterable[Finding]) -> list[Finding]:
    """Return the root causes with their consequences folded in: errors first, then by file, then by layer."""
    given = list(findings)
    roots = {finding.about: place for place, finding in reversed(list(enumerate(given))) if finding.about}
    followers: dict[int, list[str]] = {}
    kept: list[int] = []
    for place, finding in enumerate(given):
        root = _root_of(place, given, roots)
        if root == place:
            kept.append(place)
        else:
            followers.setdefault(root, []).append(finding.fault.message)
    found = [replace(given[place], follows=(*given[place].follows, *followers.get(place, ()))) for place in kept]
    found.sort(key=lambda one: (one.fault.severity != "error", LAYERS.index(one.layer)))
    by_file = file_order(one.fault for one in found)
    return sorted(found, key=lambda one: (one.fault.severity != "error", by_file(one.fault)))


def _root_of(place: int, given: list[Finding], roots: dict[KeyPath, int]) -> int:
    """Return the index of a finding's root cause, or its own index if it has none."""
    seen = [place]
    while (because := given[place].because) is not None and because in roots:
        place = roots[because]
        if place in seen:
            return min(seen[seen.index(place) :])
        seen.append(place)
    return place
