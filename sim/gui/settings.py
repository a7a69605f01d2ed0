"""The player's settings, stored in the platform's preferences directory.

An invalid value is replaced by its default. A file that is not JSON, or is from a later version, is renamed and the defaults are
used. Bad settings therefore never stop the game from starting, and nothing in them is lost.

Several windows share the file, so each writes only what it has changed.
"""

import json
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, PrivateAttr, ValidationError, model_validator

from sim.scenario.errors import did_you_mean, quote
from sim.utils.atomic_files import copy_atomically, rewrite_file
from sim.utils.escaping import for_terminal
from sim.utils.file_locks import file_build_lock
from sim.utils.input_warnings import warn_about_input
from sim.utils.language.translation import languages
from sim.utils.text_layout import decode
from sim.utils.user_folder import user_folder

FILE = "settings.json"
FORMAT = 2
"""The file format number. A higher one was written by a later version."""


class StartRecord(BaseModel):
    """What the player has reached in a start with a calendar: the best score, and the ids of the endings in the order found."""

    best: float = Field(0.0, ge=0.0, le=100.0)
    endings: list[str] = Field(default_factory=list)

    def with_game(self, score: float, ending: str | None) -> "StartRecord":
        """Return the record after one more game."""
        found = [ending] if ending is not None and ending not in self.endings else []
        return StartRecord(best=min(100.0, max(self.best, score)), endings=[*self.endings, *found])


@dataclass(frozen=True)
class _Baseline:
    """The values that settings had when they were last loaded or saved, if ever. It does not affect their equality."""

    values: dict[str, Any] | None = field(default=None, compare=False)


class Settings(BaseModel):
    """All settings; a scale of 0 follows the window's height."""

    model_config = ConfigDict(extra="ignore", validate_assignment=True)

    format: int = Field(FORMAT, ge=1)
    scale: float = Field(0.0, ge=0.0, le=2.0)
    text_factor: float = Field(1.0, ge=1.0, le=1.3)
    palette: Literal["standard", "red-green", "blue-yellow", "high contrast"] = "standard"
    reduced_motion: bool = False
    volume: float = Field(0.6, ge=0.0, le=1.0)
    full_screen: bool = False
    tooltip_delay: float = Field(0.35, ge=0.0, le=2.0)
    language: str = "en"
    scenario_language: str = ""
    """A language without an interface translation, used for the texts of scenarios that have it."""
    keys: dict[str, str] = Field(default_factory=dict)
    policies: dict[str, Literal["log", "note", "pause"]] = Field(default_factory=dict)
    snoozed: list[str] = Field(default_factory=list)
    """Like `policies`, it is only kept for releases up to 0.3.0, which may share the file."""
    nightly_orders: bool = False
    """Whether the player is asked at every turn of a fight, not only at its turning points."""
    tutorial_done: bool = False
    rivals: str = ""
    """The last selected AI difficulty (`sim.game.core.players.DIFFICULTIES`); empty for the default."""
    last_save: str = ""
    won: dict[str, int] = Field(default_factory=dict)
    """The most goals reached in a game, by scenario, bookmark and state (see `won_on`)."""
    records: dict[str, StartRecord] = Field(default_factory=dict)
    """The records of starts with a calendar, under the same keys."""
    _baseline: _Baseline = PrivateAttr(_Baseline())

    @model_validator(mode="before")
    @classmethod
    def _migrate_sound(cls, data: Any) -> Any:
        """Turn the first release's `sound: false` into a volume of 0."""
        if isinstance(data, dict) and data.get("sound") is False and "volume" not in data:
            return {**data, "volume": 0.0}
        return data


def won_on(world: str, bookmark: str, state: str) -> str:
    """Return the key in `Settings.won` and `Settings.records` for a scenario, bookmark and state."""
    return f"{world}/{bookmark}/{state}"


def home() -> Path:
    """Return the directory for settings and saves, creating it if needed.

    Raises:
        OSError: If the user has no such directory, as in some services and containers.
    """
    folder = user_folder()
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def load_settings() -> Settings:
    """Load the stored settings, with defaults for what is missing or unusable. Issues an `InputWarning` for the latter."""
    settings = Settings()
    with suppress(OSError):
        path = home() / FILE
        if (data := _read(path)) is not None:
            settings, problems = _usable(path, data)
            for key, problem in problems.items():
                warn_about_input(for_terminal(f"{path}: warning: {quote(key)} is ignored: {problem}"))
    settings._baseline = _Baseline(settings.model_dump())
    return settings


def _read(path: Path) -> dict[str, Any] | None:
    """Return the content of a settings file, or None if there is none or it had to be set aside. Raises OSError."""
    try:
        data = json.loads(decode(path.read_bytes()))
    except FileNotFoundError:
        return None
    except (ValueError, RecursionError) as error:
        return _set_aside(path, ".damaged", f"is not valid JSON in UTF-8 ({error})")
    if not isinstance(data, dict):
        return _set_aside(path, ".damaged", "is not a JSON object")
    if isinstance(data.get("format"), int) and data["format"] > FORMAT:
        return _set_aside(path, f".format-{data['format']}", "was written by a later version")
    if isinstance(data.get("language"), str):
        data["language"] = data["language"].strip().lower()
    return data


def _usable(path: Path, data: dict[str, Any]) -> tuple[Settings, dict[str, str]]:
    """Return the usable settings in a file's content, and what is wrong with the others. A file with such errors is copied."""
    problems = _problems(data)
    if problems:
        with suppress(OSError):  # the next save drops these values
            copy_atomically(path, path.with_suffix(".damaged"))
    return Settings.model_validate({key: value for key, value in data.items() if key not in problems}), problems


def _problems(data: dict[str, Any]) -> dict[str, str]:
    """Return what is wrong with each unusable setting, by key."""
    known = Settings.model_fields
    unknown = [key for key in data if key not in known and key != "sound"]
    problems = {key: f"there is no such setting; {did_you_mean(key, known) or 'remove it'}" for key in unknown}
    try:
        Settings.model_validate(data)
    except ValidationError as error:
        problems |= {str(issue["loc"][0]): issue["msg"] for issue in error.errors()}
    if data.get("language", "en") not in languages():
        problems["language"] = f"it must be one of {', '.join(languages())}"
    return problems


def _set_aside(path: Path, suffix: str, cause: str) -> None:
    """Rename an unusable settings file and warn about it."""
    kept = path
    with suppress(OSError):
        kept = path.replace(path.with_suffix(suffix))
    warn_about_input(for_terminal(f"{path}: warning: the file {cause}, so it is ignored; it is kept as {kept.name}"))


def save_settings(settings: Settings) -> bool:
    """Merge the changes since the settings were loaded or last saved into the stored file.

    Args:
        settings: If they were neither loaded nor saved before, all their values count as changes. Of two scores, the better
            one is stored.

    Returns:
        False if the file cannot be read or written. The settings still apply, and the next call stores their changes.
    """
    values, baseline = settings.model_dump(), settings._baseline.values
    try:
        path = home() / FILE
        with file_build_lock(path):
            data = _read(path)
            stored = settings if data is None else _usable(path, data)[0]
            merged = values if baseline is None else _with_changes(stored.model_dump(), baseline, values)
            result = Settings.model_validate(merged | _best_scores(stored, settings) | {"format": FORMAT})
            rewrite_file(path, result.model_dump_json(indent=2).encode())
    except OSError:
        return False
    settings._baseline = _Baseline(values)
    return True


def _with_changes(stored: Any, old: Any, new: Any) -> Any:
    """Return a stored value with the changes from `old` to `new`. Mappings change by key, and lists by member."""
    if new == old:
        return stored
    if isinstance(new, dict) and isinstance(old, dict) and isinstance(stored, dict):
        remaining = {key: value for key, value in stored.items() if key in new or key not in old}
        changed = [key for key in new if new[key] != old.get(key)]
        return remaining | {key: _with_changes(stored.get(key), old.get(key), new[key]) for key in changed}
    if isinstance(new, list) and isinstance(old, list) and isinstance(stored, list):
        added = [item for item in new if item not in old and item not in stored]
        return [item for item in stored if item in new or item not in old] + added
    return new


def _best_scores(stored: Settings, own: Settings) -> dict[str, Any]:
    """Return `won` and `records` with the better score of each start, and with the endings that either has found."""
    won = stored.won | {start: max(goals, stored.won.get(start, 0)) for start, goals in own.won.items()}
    records = dict(stored.records)
    for start, record in own.records.items():
        other = records.get(start, StartRecord())
        endings = list(dict.fromkeys(other.endings + record.endings))
        records[start] = StartRecord(best=max(other.best, record.best), endings=endings)
    return {"won": won, "records": records}
