"""Does the installed Article 4 keep what earlier releases promised?

    python check.py RELEASE [PART ...] [-v] [-kTEXT ...] [-xTEXT ...]

RELEASE is a folder written by `freeze.py`. PARTs: surface programs commands saves settings worlds results (all by default).
-kTEXT keeps only checks whose name holds TEXT, and -xTEXT leaves them out. Works on a copy in a temp folder.
Prints what fails (-v: everything), then PASS or FAIL with the count; exits 0 or 1.
"""

import gc
import json
import os
import shlex
import shutil
import sys
import tempfile
from datetime import timedelta
from functools import partial
from pathlib import Path

os.environ.setdefault("SDL_VIDEODRIVER", "dummy")
os.environ.setdefault("SDL_AUDIODRIVER", "dummy")
os.environ.setdefault("PYGAME_HIDE_SUPPORT_PROMPT", "1")

import reading
import surface
from reading import cli


def demand(holds, otherwise):
    if not holds:
        raise AssertionError(otherwise)


def must(*arguments):
    code, out, err = cli(*arguments)
    demand(code == 0, f"exit {code}: {' '.join((err + out).split())}")
    return out


def is_fuller(facts):
    """Whether a corpus has the further facts that are noted since 7c13c6b."""
    return "tables" in facts


def missing(was, now, path=""):
    """Where facts differ. What a later version shows in addition is no fault."""
    if isinstance(was, dict) and isinstance(now, dict):
        return [line for key in was for line in missing(was[key], now.get(key), f"{path}/{key}")]
    if isinstance(was, list) and isinstance(now, list) and len(was) == len(now) and was and isinstance(was[0], dict):
        return [line for place, one in enumerate(was) for line in missing(one, now[place], f"{path}/{place}")]
    return [] if was == now else [f"{path}: was {was}, is {now}"]


def calls_lost(was, now):
    """Why a call that fitted the old signature may not fit the new one."""
    if not was or now is None:
        return []
    ordered = [[name for name, kind, _ in one if kind.startswith("POSITIONAL")] for one in (was, now)]
    known = {name: default for name, _, default in now}
    lost = [f"argument {name} is gone" for name, _, _ in was if name not in known]
    lost += ["positional arguments have moved"] if not lost and ordered[1][: len(ordered[0])] != ordered[0] else []
    before = {name: default for name, _, default in was}
    needed = [name for name, kind, default in now if default is None and not kind.startswith("VAR")]
    return lost + [f"{name} is now required" for name in needed if before.get(name, "") is not None]


def flags_kept(was, now):
    demand(now is not None, "the command is gone")
    faults, places = [], [one for one in now if not one["flags"]]
    for place, one in enumerate(one for one in was if not one["flags"]):
        if place >= len(places) or (places[place]["required"] and not one["required"]) or one["many"] > places[place]["many"]:
            faults.append(f"argument {one['name']} is gone or stricter")
    by_flag = {flag: one for one in now for flag in one["flags"]}
    for one in was:
        for flag in one["flags"]:
            found = by_flag.get(flag)
            if found is None:
                faults.append(f"{flag} is gone")
            elif found["takes_value"] != one["takes_value"]:
                faults.append(f"{flag} {'now needs a value' if found['takes_value'] else 'takes no value now'}")
            elif found["choices"] and set(one["choices"]) - set(found["choices"]):
                faults.append(f"{flag} has lost choices")
    demand(not faults, "; ".join(faults))


def name_kept(was, now):
    demand(now is not None, "the name is gone")
    faults = calls_lost(was["signature"], now["signature"])
    gone = [name for name in was.get("members", ()) if name not in now.get("members", ())]
    faults += [f"members gone: {', '.join(gone)}"] if gone else []
    for name, given in was.get("members", {}).items():
        faults += [f"{name}(): {one}" for one in calls_lost(given, now.get("members", {}).get(name))]
    if was.get("fields", []) != now.get("fields", [])[: len(was.get("fields", []))]:
        faults.append("the fields of the tuple have moved")
    demand(not faults, "; ".join(faults))


def words_kept(was, now):
    gone = [word for word in was if word not in now or (isinstance(was, dict) and was[word] != now[word])]
    demand(not gone, f"{len(gone)} of {len(was)} gone or of another type: {', '.join(gone)}")


def surface_checks(facts):
    if not Path("surface.json").is_file():  # only the latest release has one
        return
    was = json.loads(Path("surface.json").read_text())
    must("batch", "real-timeline", "--runs", "2", "--series", "--jobs", "1", "--quiet", "--out", "columns")
    now = surface.surface("columns")
    for part, kept in {"commands": flags_kept, "python": name_kept, "vocabulary": words_kept, "columns": words_kept}.items():
        for name, one in was[part].items():
            yield f"{part} {name}", partial(kept, one, now[part].get(name, None if kept is not words_kept else ()))


def programs_checks(facts):
    def runs(script):
        try:
            reading.program(script)
        except AssertionError as error:
            # The last line of ad70412's read_results.py expects `false`. It is a list since e06bd7f, and the later release wins.
            if str(error) != "card.json: uncertain is []":
                raise

    for script in sorted(Path("programs").glob("*.py")):
        yield script.name, partial(runs, script)


def commands_checks(facts):
    def works(one):
        out = must(*shlex.split(one["line"]))
        if one["json"]:
            now = reading.shape(out)
            # Keys below the first level can depend on what happened in a run: only a changed type counts there.
            names = {key.partition(":")[0] for key in now}
            lost = [key for key in one["json"] if key not in now and ("." not in key or key.partition(":")[0] in names)]
            lost = [key for key in lost if not key.endswith("uncertain:bool")]  # a list since e06bd7f, and the later release wins
            demand(not lost, f"JSON keys gone or of another type: {', '.join(lost)}")

    promised = Path("commands.txt").read_text().splitlines()
    yield from ((one["line"], partial(works, one)) for one in facts["commands"] if one["line"] in promised)


def saves_checks(facts):
    from sim.game.storage import saves

    morning = reading.fuller_morning if is_fuller(facts) else reading.morning

    def whole(path, was):
        before = Path(path).read_bytes()
        game = saves.load(path)
        lost = missing(was, json.loads(json.dumps(reading.game_facts(game, morning))))
        demand(not lost, f"opens, but {len(lost)} facts differ: {lost[0] if lost else ''}")
        day, past = game.today, [(one.day, one.kind) for one in game.events]
        game.advance(day + timedelta(days=70), answers=False)
        demand(game.today > day or game.is_over, "time does not pass")
        demand([(one.day, one.kind) for one in game.events[: len(past)]] == past, "playing on has changed the past")
        again = saves.load(saves.save(game, "again/again.article4"))
        demand(morning(again) == morning(game), "played on and saved, it loads as another game")
        demand(Path(path).read_bytes() == before, "opening has changed the user's file")

    def at_its_question(path, was):
        from sim.game.turns.table import Table

        table = Table.load(path)
        if was["question"] and was["question"]["kind"] in ("fight", "reserves", "terms"):  # a plan has replaced these kinds
            was = was | {"question": was["question"] | {"kind": "plan", "answers": {}}}
        lost = missing(was, json.loads(json.dumps(reading.table_facts(table))))
        if position := facts.get("positions", {}).get(path):
            lost += missing(position, json.loads(json.dumps(reading.position_facts(table))))
        demand(not lost, f"{len(lost)} facts differ: {lost[0] if lost else ''}")
        for _ in range(2):
            if table.question is not None:
                table.play(table.question.answers[-1])
        table.game.close()

    def keeps_standings(path, was):
        lost = missing(was, reading.standings(saves.load(path)))
        demand(not lost, f"{len(lost)} results differ: {lost[0] if lost else ''}")

    kinds = {
        "standings": (" keeps its goals, scores and meters", keeps_standings),
        "tables": (" goes on at its question", at_its_question),
    }
    # Save by save, so that its scenario is built once. `whole` comes last, because its second save displaces that scenario.
    for path in dict.fromkeys(path for kind in ("saves", *kinds) for path in facts.get(kind, ())):
        for kind, (claim, test) in kinds.items():
            if path in facts.get(kind, ()):
                yield f"{path}{claim}", partial(test, path, facts[kind][path])
        if path in facts.get("articles", ()):
            yield f"{path}: article", partial(must, "article", path, "--out", "article.html")
            yield f"{path}: replay", partial(must, "replay", path, "--decisions")
        if path in facts.get("saves", ()):
            yield path, partial(whole, path, facts["saves"][path])


def settings_checks(facts):
    def kept():
        now = reading.settings_in("settings")
        now.setdefault("sound", now.get("volume", 0) > 0)
        lost = missing(facts["settings"], now)
        demand(not lost, "; ".join(lost))

    def log_is_read():
        from sim.model import AllianceModel

        text = Path("orders.json").read_text(encoding="utf-8")
        orders = type(AllianceModel("tutorial", rng=1).orders).from_json(text)
        demand(list(orders) == json.loads(text)["orders"], "orders are lost")

    yield "settings/settings.json", kept
    yield "orders.json", log_is_read


def worlds_checks(facts):
    def runs(path, was):
        must("run", path, "--quiet")
        now = (reading.fuller_world_facts if is_fuller(facts) else reading.world_facts)(path)
        if "variant" not in path:  # a variant follows the shipped world that it extends
            lost = [f"{key} {name}" for key in was if key != "id" for name in was[key] if name not in now[key]]
            demand(not lost, f"gone: {', '.join(lost)}")

    def upgraded(path, was):
        copy = Path("upgraded", Path(path).name)
        copy.parent.mkdir(exist_ok=True)
        (shutil.copytree if Path(path).is_dir() else shutil.copy)(path, copy)
        must("upgrade", copy)
        runs(copy.as_posix(), was)

    def is_played(path, bookmark, seat):
        from sim.game.turns.table import Table

        table = Table.start(path, seat, bookmark, ask=("hand", "card", "decision"))
        for _ in range(3):
            if table.question is not None:
                table.play(table.question.answers[-1])
        must("check", path)

    for path, bookmark, seat in facts.get("starts", ()):
        yield f"{path} passes `check`, and {seat} can be played", partial(is_played, path, bookmark, seat)
    for path, was in facts["worlds"].items():
        yield f"{path} runs as it is", partial(runs, path, was)
        if not path.endswith((".article4world", ".zip")):
            yield f"{path} runs after `upgrade`", partial(upgraded, path, was)


def results_checks(facts):

    def read(was, folder):
        lost = missing({key: was[key] for key in ("runs", "members_end")}, reading.result_facts(folder))
        demand(not lost, "; ".join(lost))

    def packed(path):
        must("pack", path, "--out", f"{path}.zip")

    def goes_on(was):
        must(*was["command"])
        demand(reading.result_facts(was["command"][-1])["runs"] == was["runs"], "runs are missing")

    def unpacked(path, was):
        folder = f"{path}-unpacked"
        must("unpack", path, "--out", folder)
        read(was, f"{folder}/results")
        must("report", f"{folder}/results")
        must("run", f"{folder}/worlds/scenario.yaml", "--quiet")

    def in_lab(path, was):
        lost = missing(was, reading.lab_facts(path))
        demand(not lost, "; ".join(lost))

    def reported(path):
        before = reading.files_in(path)
        must("report", path, "--out", f"{path}.html", "--tables", f"{path}-tables", "--rows", f"{path}-rows")
        demand(reading.files_in(path) == before, "the report has changed the folder")

    def unpacks_whole(path, was):
        must("unpack", path, "--out", f"{path}-unpacked")
        now = reading.files_in(f"{path}-unpacked")
        demand(set(was) <= set(now), f"not unpacked: {', '.join(sorted(set(was) - set(now)))}")
        must("report", f"{path}-unpacked/results")
        for world in Path(f"{path}-unpacked/worlds").rglob("*.yaml"):
            if "record" not in world.parts:  # a historical record is no scenario
                must("run", world, "--quiet")

    def merged(path, runs):
        must("merge", path, "--quiet")
        demand(reading.result_facts(path)["runs"] == runs, "runs are missing")

    for path, was in facts.get("lab", {}).items():
        yield f"{path} opens in sim.lab", partial(in_lab, path, was)
    for path in facts.get("studies", ()):
        yield f"{path}: report with tables and rows", partial(reported, path)
        yield f"{path}: pack", partial(packed, path)
    for path, was in facts.get("packed", {}).items():
        yield f"{path} unpacks whole and its worlds run", partial(unpacks_whole, path, was)
    for path, runs in facts.get("partitions", {}).items():
        yield f"{path}: merge", partial(merged, path, runs)
    for line in facts.get("on_results", ()):
        yield line, partial(must, *shlex.split(line))
    for path, was in facts["results"].items():
        yield f"{path} is read", partial(read, was, was["table"])
        yield f"{path}: report", partial(must, "report", path)
        yield f"{path}: pack", partial(packed, path)
    if "interrupted" in facts:
        yield "an interrupted batch goes on", partial(goes_on, facts["interrupted"])
    for path, was in facts.get("archives", {}).items():
        yield f"{path} opens and its world runs", partial(unpacked, path, was)


PARTS = {name.removesuffix("_checks"): made for name, made in [*globals().items()] if name.endswith("_checks")}


def migrated_facts(corpus):
    """Return a corpus's facts, with the exact new values that `migrated.json` accepts in place of the old ones."""
    text = (corpus / "facts.json").read_text(encoding="utf-8")
    for migration in json.loads(Path(__file__).with_name("migrated.json").read_bytes()).get(corpus.name, ()):
        for was, now in migration["digests"].items():
            text = text.replace(was, now)
    return json.loads(text)


def main(arguments):
    gc.set_threshold(200_000)  # the default would scan the loaded scenarios again and again
    release, *parts = [one for one in arguments if not one.startswith("-")]
    wanted = [one[2:] for one in arguments if one.startswith("-k")] or [""]
    unwanted = [one[2:] for one in arguments if one.startswith("-x")]
    root = Path(release) if Path(release).is_dir() else Path(__file__).parent / release
    root = root.resolve()
    facts, passed, failed = migrated_facts(root), 0, 0
    if (more := root.with_name(f"{root.name}.json")).is_file():  # facts that the release wrote after its corpus was frozen
        facts |= json.loads(more.read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as temp:
        for part in parts or PARTS:
            os.chdir(shutil.copytree(root, Path(temp, part)))
            os.environ["ARTICLE4_HOME"] = str(Path(temp, "home"))
            for name, test in PARTS[part](facts):
                if not any(text in name for text in wanted) or any(text in name for text in unwanted):
                    continue
                began = sum(os.times()[:4])
                try:
                    test()
                    passed += 1
                    if "-v" in arguments:
                        print(f"ok     {part}: {name} ({sum(os.times()[:4]) - began:.1f} CPU s)", flush=True)
                except Exception as error:
                    failed += 1
                    kind = "" if isinstance(error, AssertionError) else f"{type(error).__name__}: "
                    print(f"BROKEN {part}: {name}: {kind}{' '.join(str(error).split())[:600]}", flush=True)
        os.chdir(root)
    print(f"{'FAIL' if failed else 'PASS'} {passed} of {passed + failed} kept ({root.name}: {' '.join(parts or PARTS)})")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
