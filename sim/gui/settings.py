"""The player's settings, stored in the platform's preferences directory.

An invalid value is replaced by its default. A file that is not JSON, or is from a later version, is renamed and the defaults are
used. Bad settings therefore never stop the game from starting, and nothing in them is lost.
"""

import json
from contextlib import suppress
from pathlib import Path
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, ValidationError, model_validator

from sim.scenario.errors import did_you_mean, quote
from sim.utils.atomic_files import copy_atomically, rewrite_file
from sim.utils.escaping import for_terminal
from sim.utils.input_warnings import warn_about_input
from sim.utils.text_layout import decode
from sim.utils.translation import languages
from sim.utils.user_folder import user_folder

FILE = "settings.json"
FORMAT = 2
"""The file format number. A higher one was written by a later version."""
"""The environment variable that overrides the directory for settings and saves."""


class StartRecord(BaseModel):
    """What the player has reached in a start with a calendar: the best score, and the ids of the endings in the order found."""

    best: float = Field(0.0, ge=0.0, le=100.0)
    endings: list[str] = Field(default_factory=list)

    def with_game(self, score: float, ending: str | None) -> "StartRecord":
        """Return the record after one more game."""
        found = [ending] if ending is not None and ending not in self.endings else []
        return StartRecord(best=min(100.0, max(self.best, score)), endings=[*self.endings, *found])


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
    nightly_orders: bool = False
    """Whether the player commands every fight turn by turn, instead of being asked about reserves and terms."""
    tutorial_done: bool = False
    rivals: str = ""
    """The last selected AI difficulty (`sim.game.core.players.DIFFICULTIES`); empty for the default."""
    last_save: str = ""
    won: dict[str, int] = Field(default_factory=dict)
    """The most goals reached in a game, by scenario, bookmark and state (see `won_on`)."""
    records: dict[str, StartRecord] = Field(default_factory=dict)
    """The records of starts with a calendar, under the same keys."""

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
    try:
        path = home() / FILE
        content = path.read_bytes()
    except OSError:
        return Settings()
    try:
        data = json.loads(decode(content))
    except (ValueError, RecursionError) as error:
        return _set_aside(path, ".damaged", f"is not valid JSON in UTF-8 ({error})")
    if not isinstance(data, dict):
        return _set_aside(path, ".damaged", "is not a JSON object")
    if isinstance(data.get("format"), int) and data["format"] > FORMAT:
        return _set_aside(path, f".format-{data['format']}", "was written by a later version")
    if isinstance(data.get("language"), str):
        data["language"] = data["language"].strip().lower()
    problems = _problems(data)
    if problems:
        with suppress(OSError):  # the next save drops these values
            copy_atomically(path, path.with_suffix(".damaged"))
    for key, problem in problems.items():
        warn_about_input(for_terminal(f"{path}: warning: {quote(key)} is ignored: {problem}"))
    return Settings.model_validate({key: value for key, value in data.items() if key not in problems})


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


def _set_aside(path: Path, suffix: str, cause: str) -> Settings:
    """Rename an unusable settings file, warn about it and return the defaults."""
    kept = path
    with suppress(OSError):
        kept = path.replace(path.with_suffix(suffix))
    warn_about_input(for_terminal(f"{path}: warning: the file {cause}, so the defaults are used; it is kept as {kept.name}"))
    return Settings()


def save_settings(settings: Settings) -> bool:
    """Write the settings atomically. Return False if writing fails; they still apply until the game quits."""
    try:
        rewrite_file(home() / FILE, settings.model_copy(update={"format": FORMAT}).model_dump_json(indent=2).encode())
    except OSError:
        return False
    return True
