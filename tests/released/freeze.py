"""Write the corpus of the installed version. Run it once for each release and never edit what it wrote.

    python freeze.py NEW [PART ...]

NEW is a folder named after the release. It already holds what a person writes: `plan.json` (the games and experiments),
`commands.txt`, `programs/`, `worlds/` and `agents/`; copy them from the latest corpus and add what is new. PARTs: worlds saves
settings results surface commands (all by default). Finished parts are noted in `facts.partial.json`, so a run that fails can
be continued. `facts.json` is written last, and a folder that has one is never written again.
"""

import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from random import Random

os.environ.setdefault("SDL_VIDEODRIVER", "dummy")
os.environ.setdefault("SDL_AUDIODRIVER", "dummy")
os.environ.setdefault("PYGAME_HIDE_SUPPORT_PROMPT", "1")

import reading
import surface
from reading import cli

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.seats.session import SeatSession

ARTICLE4 = [sys.executable, "-m", "sim.cli"]
WITHOUT_FIGHTS = ("hand", "card", "decision", "vote")


def must(*arguments):
    code, out, err = cli(*arguments)
    assert code == 0, (arguments, err, out)
    return out


def owes_a_vote(table):
    """The player is asked for a vote, and a promise binds somebody's vote on that motion."""
    question, game = table.question, table.game
    return question.kind == "vote" and any(game.promises_on(question.turn.subject, state) for state in game.snapshot.members())


def has_a_sealed_ballot(table):
    """The second player is asked for a vote."""
    return table.question.kind == "vote" and table.question.seat == table.game.seats.people[1]


def stop_at(prefix: str) -> Callable[[Table], bool]:
    """Return a stop at the first question with an answer whose id begins with `prefix`."""
    return lambda table: table.question is not None and any(move.id.startswith(prefix) for move in table.question.answers)


STOPS = {
    **{step: stop_at(f"{step}:") for step in ("visit", "call", "summit", "phone", "appeal", "reserves", "terms")},
    "promise": owes_a_vote,
    "sealed ballot": has_a_sealed_ballot,
    "fight": lambda table: table.question.kind == "fight",
    "answer pending": lambda table: bool(table.game.cabinet.ledger.due),
    "end": lambda table: False,
    "": lambda table: True,
}


def play(session, dice, moves, stop="", bargains=False, judges=False):
    """Play at least `moves` answers, then go on until the stop.

    They are random, or with `judges` those of the baseline `judgement`. With `bargains`, try the likeliest offer before a vote.
    """
    table, tried = session.table, set()
    for made in range(600):
        question = table.question
        if question is None or (made >= moves and STOPS[stop](table)):
            assert question is not None or stop in ("", "end"), f"the game ended before: {stop}"
            return
        move = judgement(table) if judges else dice.choice(question.answers[1:])
        if bargains and question.kind == "vote" and (question.day, question.turn) not in tried:
            tried.add((question.day, question.turn))
            offers = [one for one in question.moves if one.category == "offer" and "acceptance" in one.numbers]
            move = max(offers, key=lambda one: one.numbers["acceptance"], default=move)
        assert session.play(move.id).is_legal, move.id
    raise AssertionError(f"never reached: {stop}")


def at_a_table(plan, path):
    options = {key: plan[key] for key in ("bookmark", "seed", "length", "overrides") if key in plan}
    ask = (*WITHOUT_FIGHTS, *(["fight"] if plan.get("stop") == "fight" else ["reserves", "terms"]))
    table, dice = Table.start(plan["scenario"], plan["seats"], ask=ask, **options), Random(plan["seed"])
    session, game = SeatSession(table), table.game
    for move in plan.get("first", ()):
        played = session.play(move)
        assert played.is_legal, played.text
    play(session, dice, plan["moves"], plan.get("stop", ""), plan.get("bargains", False), plan.get("judges", False))
    for number in range(plan.get("branches", 0)):
        game.rewind(game.day - (game.day - game.first_day) // 3)
        game.branch_here(f"what if {number + 1} (если)")
        table.refresh()
        session = SeatSession(table)
        play(session, dice, plan["moves"] // 2)
    if plan.get("say"):
        session.say(plan["say"], seat=session.seats[0])
    session.save(path, plan.get("title", path.stem))


def over_json_lines(plan, path):
    """The save that `article4 seat` keeps of a program's game."""
    with tempfile.TemporaryDirectory() as folder:
        line = [*ARTICLE4, "seat", plan["scenario"], "--jsonl", "--saves", folder, *plan["options"]]
        with subprocess.Popen(line, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as server:
            request = {"do": "start"}
            for _ in range(plan["moves"]):
                print(json.dumps(request), file=server.stdin, flush=True)
                reply = json.loads(server.stdout.readline())
                request = {"do": "play", "move": reply["moves"][min(1, len(reply["moves"]) - 1)]}
            server.communicate(json.dumps({"do": "say", "text": "A note that the program keeps."}) + "\n")
        shutil.copy(Path(folder, "game-001.article4"), path)


def without_cards(plan, path):
    game = Game.start(plan["scenario"], plan["seed"], plan["governors"], crises=plan.get("crises", "scripted"))
    game.advance(game.today + timedelta(days=plan["days"]), answers=False)
    saves.save(game, path, path.stem)


def worlds_part(plan, facts):
    for line in plan.get("make_worlds", ()):
        must(*shlex.split(line))
    for schema in Path("worlds").rglob("scenario.schema.json"):  # for editors only, and large
        schema.unlink()
    for world in sorted(Path("worlds").iterdir()):
        must("run", world, "--quiet")
        facts["worlds"][world.as_posix()] = reading.fuller_world_facts(world)
    facts["starts"] = plan.get("starts", [])


def saves_part(plan, facts):
    Path("saves").mkdir(exist_ok=True)
    for name, game in plan["games"].items():
        path = Path("saves", f"{name}.article4")
        if path.as_posix() in facts["saves"]:
            continue
        (over_json_lines if "options" in game else without_cards if "governors" in game else at_a_table)(game, path)
        if "governors" not in game:
            facts["tables"][path.as_posix()] = reading.table_facts(Table.load(path))
            if position := reading.position_facts(Table.load(path)):
                facts.setdefault("positions", {})[path.as_posix()] = position
        facts["saves"][path.as_posix()] = reading.game_facts(saves.load(path), reading.fuller_morning)
        facts.setdefault("standings", {})[path.as_posix()] = reading.standings(saves.load(path))
        print(path, path.stat().st_size // 1024, "kB", flush=True)
    facts["articles"] = [f"saves/{name}.article4" for name, game in plan["games"].items() if game.get("article")]


def settings_part(plan, facts):
    from sim.gui import settings
    from sim.model import AllianceModel

    home, os.environ["ARTICLE4_HOME"] = os.environ["ARTICLE4_HOME"], "settings"
    assert settings.save_settings(settings.Settings(**plan["settings"]))
    facts["settings"], os.environ["ARTICLE4_HOME"] = plan["settings"], home
    log = plan["orders"]
    model = AllianceModel(log["scenario"], rng=1, policies={log["state"]: lambda model, decision: decision.options[0]})
    model.states[0].stability = 0.25
    model.go_to(log["until"])
    Path("orders.json").write_text(model.orders.to_json(), encoding="utf-8")


def interrupted(folder, runs):
    """A batch that is stopped by Ctrl-C once some pieces are finished."""
    line = ["batch", "tutorial", "--runs", str(runs), "--chunk", "10", "--jobs", "1", "--quiet", "--out", folder]
    batch = subprocess.Popen([*ARTICLE4, *line], preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
    while batch.poll() is None and len([*Path(folder, ".shards").glob("*[0-9]*.zip")]) < 2:
        time.sleep(0.005)
    batch.send_signal(signal.SIGINT)
    batch.wait()
    assert not Path(folder, "card.json").exists(), "it was not interrupted"
    Path(folder, ".shards", "lock").unlink(missing_ok=True)
    return line


def results_part(plan, facts):
    shutil.rmtree("results", ignore_errors=True)
    for line in plan["experiments"]:
        must(*shlex.split(line))
    for path, line in plan.get("printed", {}).items():
        Path(path).write_text(must(*shlex.split(line)), encoding="utf-8")
    facts["lab"] = {path: reading.lab_facts(path) for path in plan["batches"]}
    facts |= {key: plan[key] for key in ("studies", "partitions", "on_results") if key in plan}
    facts["packed"] = {}
    for archive in sorted(Path().glob("archive*.zip")):
        with tempfile.TemporaryDirectory() as temp:
            must("unpack", archive, "--out", Path(temp, "all"))
            facts["packed"][archive.name] = sorted(reading.files_in(Path(temp, "all")))
    if "interrupted" in plan:
        facts["interrupted"] = {"command": interrupted("results/interrupted", plan["interrupted"]), "runs": plan["interrupted"]}
    for folder in plan.get("discard", ()):
        shutil.rmtree(folder)


def surface_part(plan, facts):
    with tempfile.TemporaryDirectory() as temp:
        must("batch", "real-timeline", "--runs", "2", "--series", "--jobs", "1", "--quiet", "--out", temp)
        Path("surface.json").write_text(json.dumps(surface.fuller_surface(temp), indent=1, sort_keys=True) + "\n")


def commands_part(plan, facts):
    root, facts["commands"] = Path.cwd(), []
    with tempfile.TemporaryDirectory() as temp:
        os.chdir(shutil.copytree(root, Path(temp, "copy")))
        try:
            for line in Path("commands.txt").read_text().splitlines():
                out = must(*shlex.split(line))
                facts["commands"].append({"line": line, "json": reading.shape(out) if "--json" in line.split() else None})
        finally:
            os.chdir(root)


PARTS = {name.removesuffix("_part"): made for name, made in [*globals().items()] if name.endswith("_part")}


def main(new, *parts):
    os.chdir(new)
    if Path("facts.json").exists():
        sys.exit(f"{new} already holds a corpus, which is never written again: name a new folder")
    plan, partial = json.loads(Path("plan.json").read_text(encoding="utf-8")), Path("facts.partial.json").resolve()
    facts = {"done": [], "saves": {}, "tables": {}, "worlds": {}, "results": {}, "commands": []}
    facts = json.loads(partial.read_text(encoding="utf-8")) if partial.exists() else facts
    wanted = plan.get("parts", list(PARTS))
    with tempfile.TemporaryDirectory() as home:
        os.environ["ARTICLE4_HOME"] = home
        try:
            for part in parts or [part for part in wanted if part not in facts["done"]]:
                PARTS[part](plan, facts)
                facts["done"].append(part)
        finally:
            partial.write_text(json.dumps(facts, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
    if not parts:
        del facts["done"]
        Path("facts.json").write_text(json.dumps(facts, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
        partial.unlink()
        print(f"wrote {new}; now run check.py on it")


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    main(*sys.argv[1:])
