"""Replay a format-1 save with the release that wrote it, and write it in format 2.

    python export.py RELEASE_FOLDER OLD_SAVE NEW_SAVE FOLDER_OF_THE_SAVE

This runs against the code of ad70412 or e06bd7f, not the installed version, so it has its own writer and imports nothing of the
installed version. It is frozen with those releases: later formats migrate its output.
"""

import hashlib
import importlib
import json
import sys
import zlib
from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import Any

import numpy as np

SCENARIO_MISSING, SCENARIO_CHANGED, OTHER_RESULT = 3, 4, 5
SAMPLE_GROUPS = ("states", "seats", "organisations", "world")
LOGS = ("events", "rulings", "samples")


def old(module: str) -> Any:
    """Import a module of the frozen release."""
    return importlib.import_module(f"sim.{module}")


def open_game(path: Path, folder: Path) -> tuple[Any, dict[str, Any]]:
    """Replay a save as its release does. Exits with one of the codes above if that is not possible."""
    saves = old("game.saves")
    # e06bd7f wrote scenarios into saves that were larger than its reader allowed.
    old("scenario.yaml_tree").MAX_NODES = 400_000
    header, content = old("game.save_file").read_file(path)
    if "rules" not in header and header["scenario"] not in old("scenario.find").shipped():
        named = Path(header["scenario"].replace("\\", "/"))
        found = [one for one in (named, folder / named, folder / named.name, folder.parent / named) if one.exists()]
        if not found:
            sys.exit(SCENARIO_MISSING)
        header["scenario"] = str(found[0].resolve())
    if header.get("bookmark"):
        # A bookmark's digest covers the last bits of the world on that day, which differ between systems. The scenario is in
        # the save or in the frozen release, and the replayed state is still compared with the saved one.
        old("game.setup").Beginning.digest = header["scenario_digest"]
    saves.read_file = lambda _: (header, SavedState(content))
    try:
        return saves.load(path), header
    except saves.SaveError as error:
        sys.exit(SCENARIO_CHANGED if "scenario" in str(error) else OTHER_RESULT)


class SavedState(bytes):
    """A saved world state that also equals one whose floats differ only in their last bits.

    Both releases computed distances with the system's sine and cosine, so a save from another system replays slightly off.
    """

    __hash__ = bytes.__hash__

    def __getitem__(self, part: Any) -> Any:
        piece = bytes(self)[part]
        return SavedState(piece) if isinstance(part, slice) and part.stop is None else piece

    def __ne__(self, other: Any) -> bool:
        if len(self) != len(other):
            return True
        differs = np.frombuffer(self, "<u8") != np.frombuffer(other, "<u8")
        mine, its = np.frombuffer(self, "<f8")[differs], np.frombuffer(other, "<f8")[differs]
        are_integers = np.maximum(np.abs(mine), np.abs(its)) < sys.float_info.min  # small integers read as subnormal floats
        return bool(are_integers.any()) or not np.allclose(mine, its, rtol=1e-9, atol=1e-12)


def to_json(value: Any) -> Any:
    """Return a part of a ledger, or a card, as JSON."""
    if isinstance(value, str | int | float | None):
        return value
    if hasattr(value, "model_dump"):
        return value.model_dump(mode="json", by_alias=True, exclude_unset=True)
    if hasattr(value, "_asdict"):
        return {name: to_json(part) for name, part in value._asdict().items()}
    if isinstance(value, list | tuple):
        return [to_json(part) for part in value]
    return to_json([*value.items()]) if isinstance(value, Mapping) else value.item()


def ledger_changes(now: dict[str, Any], before: dict[str, Any]) -> dict[str, Any]:
    """Return the fields of a ledger that have changed."""
    changes = {}
    for name, value in now.items():
        earlier = before.get(name)
        if name in before and value == earlier:
            continue
        if isinstance(value, list | dict):
            keep = len(earlier) if isinstance(value, list) and earlier and value[: len(earlier)] == earlier else 0
            changes[name] = {"keep": keep, "add": to_json(value[keep:] if isinstance(value, list) else value)}
        else:
            changes[name] = to_json(value)
    return changes


class Exporter:
    """Visits every month of every branch."""

    def __init__(self, game: Any, header: dict[str, Any]) -> None:
        self.game, self.header = game, header
        self.cabinets = getattr(game, "cabinets", {})
        self.blocks: dict[bytes, int] = {}
        first = game.course.samples[0]
        self.columns = [(group, name, np.size(one)) for group in SAMPLE_GROUPS for name, one in getattr(first, group).items()]
        self.present = self.checkpoint(None)
        self.checkpoints: list[list[dict[str, Any]]] = []

    def add(self, block: bytes) -> int:
        """Store a block and return its number."""
        return self.blocks.setdefault(block, len(self.blocks))

    def checkpoint(self, base: tuple[int, bytes] | None) -> dict[str, Any]:
        """Return the present position, with its world state whole or as changes from `base`."""
        game, content = self.game, self.game.space.content()
        if base is None:
            block = zlib.compress(content, 1)
        else:
            words = np.frombuffer(content, "<u8")
            changed = np.flatnonzero(words != np.frombuffer(base[1], "<u8"))
            block = words[changed].tobytes() + changed.astype("<u4").tobytes()
        ledgers = [
            {name: one.copy() if isinstance(one, list | dict) else one for name, one in vars(cabinet.ledger).items()}
            for cabinet in self.cabinets.values()
        ]
        return {
            "day": game.day, "given": game.given_today, **{log: getattr(game, f"seen_{log}") for log in LOGS},
            "world": self.add(block), "base": base and base[0], "ledgers": ledgers, "other_rules": False,
        }  # fmt: skip

    def branch(self, number: int) -> dict[str, Any]:
        """Replay a branch from the month in which it left its parent, and return what it adds."""
        game, course = self.game, self.game.courses[number]
        frames = []
        if course.parent is not None:
            parent = game.courses[course.parent]
            frames = [one for one in self.checkpoints[course.parent] if (one["day"], one["given"]) <= (course.forked_on, 0)]
            # The months before the fork have been replayed already.
            course.keyframes = [one for one in parent.keyframes if one.day <= course.forked_on]
            course.events, course.rulings, course.samples = (
                getattr(parent, log)[: getattr(course.keyframes[-1], log)] for log in LOGS
            )
        shared = {"checkpoints": len(frames), **{log: frames[-1][log] if frames else 0 for log in LOGS}}
        course.tip = course.tip._replace(content=b"")  # makes `switch` replay up to it, which fills the logs
        game.course, tip, base = course, course.tip.day, None
        game.rewind(frames[-1]["day"] if frames else game.first_day)
        if not frames:
            frames.append(self.checkpoint(None))
        while (day := old("game.lived").next_month(game.day)) <= tip:
            while game.day < day:
                if game._go_on(day, answers=False, daily=False) == "fault":
                    sys.exit(OTHER_RESULT)
            base = None if date.fromordinal(day).month == 1 else base
            frames.append(self.checkpoint(base))
            base = base or (frames[-1]["world"], game.space.content())
        game.switch(number)
        others = [self.checkpoint(base), *([self.present] if number == self.header["branch"] else [])]
        by_position = {(one["day"], one["given"]): one for one in (*others, *frames)}
        frames = [by_position[position] for position in sorted(by_position)]
        self.checkpoints.append(frames)
        return self.stored(course, frames, shared)

    def stored(self, course: Any, frames: list[dict[str, Any]], shared: dict[str, int]) -> dict[str, Any]:
        """Return the index's entry for a branch."""
        events, rulings, samples = (getattr(course, log)[shared[log] : frames[-1][log]] for log in LOGS)
        rows = [
            np.concatenate([[one.day], *(np.ravel(getattr(one, group)[name]) for group, name, _ in self.columns)], dtype="<f8")
            for one in samples
        ]
        earlier = [[{}] * len(self.cabinets), *(one["ledgers"] for one in frames)]
        return {
            "shared": shared,
            "events": self.add(b"".join(row.tobytes() for row in events)),
            "rulings": self.add(b"".join(one.ruling.tobytes() for one in rulings)),
            "votes": self.add(b"".join(one.votes.tobytes() for one in rulings)),
            "samples": self.add(b"".join(row.tobytes() for row in rows)),
            "wars": [{serial: war._asdict() for serial, war in getattr(one, "waged", {}).items()} for one in samples],
            "checkpoints": [
                frame | {"ledgers": [*map(ledger_changes, frame["ledgers"], earlier[index])]}
                for index, frame in enumerate(frames)
                if index >= shared["checkpoints"]
            ],
        }

    def cards(self, cabinet: Any) -> dict[str, Any]:
        """Return the generic cards that were dealt, and those that they refer to."""
        generic = {name: card for name, card in cabinet.cards.items() if name not in cabinet.own}
        pending, result = [entry.get("card") for course in self.game.courses for entry in course.entries], {}
        while pending:
            name = pending.pop()
            if name in generic and name not in result:
                card, result[name] = generic[name], to_json(generic[name])
                pasts = [card.past, *(one.past for one in card.variants), *(one.past for one in card.answers.values())]
                pending += [other for past in pasts if past is not None for other in past.answered]
                pending += [card.follows.card] if card.follows is not None else []
        return result

    def content(self) -> bytes:
        """Return the content of the save in format 2."""
        game, law = self.game, old("world.law")
        begun = getattr(game.beginning, "begun", None)
        scenario = game.scenario.model_dump(
            mode="json", by_alias=True, exclude_unset=True, exclude={"include", "extends", "remove", "replace"}
        )
        index = {
            "revision": 2 if "rules" in self.header else 1,
            "layout": [
                {"name": one.name, "shape": getattr(game.space.world, one.name).shape, "fields": [f[:2] for f in one.fields]}
                for one in game.space.drawn.tables
            ],
            "vocabularies": {
                name: words
                for name, words in vars(old("words.kinds")).items()
                if name.isupper() and isinstance(words, tuple) and words and all(isinstance(word, str) for word in words)
            },
            "clauses": [law.clause_name(number) for number in range(law.CLAUSES)],
            "ids": {sort: getattr(game.names, sort) for sort in old("scenario.names").SORTS},
            "scenario": self.add(json.dumps(scenario, ensure_ascii=False).encode()),
            "scenario_digest": "",  # no later version has these rules
            "start": self.add(zlib.compress(game.beginning.start.space.content(), 1)) if begun else None,
            "treasuries": dict(begun.treasuries) if begun else {},
            "cards": {state: self.cards(cabinet) for state, cabinet in self.cabinets.items()},
            "sample_columns": self.columns,
            "branches": [self.branch(number) for number in range(len(game.courses))],
        }
        text = json.dumps(index | {"blocks": [len(block) for block in self.blocks]}, ensure_ascii=False).encode()
        return b"".join([len(text).to_bytes(8, "little"), text, *self.blocks])


def main(release: str, source: str, target: str, folder: str) -> None:
    """Convert one save."""
    sys.path.insert(0, release)
    game, header = open_game(Path(source), Path(folder))
    content = Exporter(game, header).content()
    if header["scenario"] not in old("scenario.find").shipped():
        header["scenario"] = game.scenario.id
    text = json.dumps(header | {"world_bytes": 0}, ensure_ascii=False, separators=(",", ":")).encode()
    body = b"article4 saved game, format 2\n" + len(text).to_bytes(8, "little") + text + zlib.compress(content, 6)
    Path(target).write_bytes(body + hashlib.sha256(body).digest())


if __name__ == "__main__":
    main(*sys.argv[1:])
