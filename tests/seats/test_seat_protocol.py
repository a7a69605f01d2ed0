"""`article4 seat`: the requests, JSON lines and MCP through real processes, and the saves that they leave."""

import io
import json
import os
import re
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import anyio
import pytest

from sim.cli import main
from sim.game.storage import saves
from sim.game.turns.table import Table
from sim.seats import json_lines
from sim.seats.protocol import REQUESTS, Options, SeatServer
from sim.seats.session import SeatSession

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
JANUARY = ["real-timeline", "--as", "KAZ", "--bookmark", "bloody-january", "--no-fights"]
APPEAL = "the-airport-is-gone:call"


def server_in(folder: Path, **options) -> SeatServer:
    options = {"seats": ("KAZ",), "bookmark": "bloody-january", "ask": ("hand", "card", "decision", "vote"), **options}
    return SeatServer(Options("real-timeline", folder, **options), lambda _: None)


def command(*arguments) -> list[str]:
    return [sys.executable, "-m", "sim.cli", "seat", *map(str, arguments)]


def test_bad_lines_get_one_error_each_and_the_game_goes_on(tmp_path):
    bad = {
        b'{"do": "look"}': "call `start` first",
        b'{"do": "start", "seed": -1}': '"seed": input should be greater than or equal to 0',
        b'{"do": "start", "seats": ["RUS"]}': "the user has fixed `seats`",
        b'{"do": "play", "move": ': "line 4 was ignored: it is not JSON (expecting value at column 23)",
        b"\xff\xfe": "not UTF-8",
        b"[1]": 'under "do"',
        b"[" * 50_000: "nested too deeply",
        b"x" * 200_000: "longer than 65,536 bytes",
        b'{"do": "look", "id": NaN}': '"id" is neither',
        b'{"do": "resign"}': "the requests are start, look, play",
        b'{"do": "play", "move": 3}': '"move": input should be a valid string',
        b'{"do": "save", "path": "elsewhere"}': "its arguments are title",
        b'{"do": "play", "move": ' + b"[" * 30_000 + b"]" * 30_000 + b"}": "nested too deeply",
        b'{"do": "look", "id": ' + b"1" * 5_000 + b"}": "a number with too many digits",
    }
    sink = io.BytesIO()
    source = io.BytesIO(b"\n".join([*bad, b"", b'{"do": "start", "id": "\\ud800"}']))
    usual = threading.stack_size(2**20)  # how deep Python parses depends on the stack
    try:
        with ThreadPoolExecutor(1) as thread:
            thread.submit(json_lines.serve, server_in(tmp_path), source, sink).result()
    finally:
        threading.stack_size(usual)
    *errors, last = map(json.loads, sink.getvalue().splitlines())
    for reply, message in zip(errors, bad.values(), strict=True):
        assert not reply["ok"] and message in reply["text"]
    assert last["ok"] and last["id"] == "\ud800" and APPEAL in last["moves"]


def test_a_deeply_nested_argument_is_refused_on_a_large_stack_too(tmp_path):
    line, sink = b'{"do": "play", "move": ' + b"[" * 30_000 + b"]" * 30_000 + b"}", io.BytesIO()
    json_lines.serve(server_in(tmp_path), io.BytesIO(line), sink)
    reply = json.loads(sink.getvalue())
    assert not reply["ok"] and re.search('nested too deeply|"move": input should be a valid string', reply["text"])


def test_a_client_chooses_what_the_user_left_open(tmp_path):
    server = server_in(tmp_path, seats=(), bookmark=None)
    assert re.search(r"bloody-january \(2022-01-05\): KAZ", server.handle("start", {}).text)
    assert server.handle("start", {"seats": ["XYZ"]}).error == "refused" and not [*tmp_path.iterdir()]
    assert server.handle("start", {"seats": ["RUS"], "bookmark": "bloody-january", "seed": 5}).fields["seats"] == ("RUS",)
    assert server.session.game.setup.seed == 5 and "in progress" in server.handle("start", {"seats": ["KAZ"]}).text
    masked = server_in(tmp_path, names="masked")
    assert masked.handle("start", {"seats": ["KAZ"]}) == masked.handle("start", {"seats": ["RUS"]})


def test_no_request_writes_outside_the_folder_or_over_another_game(tmp_path):
    folder = tmp_path / "saves"
    folder.mkdir()
    (folder / "game-001.article4").write_text("an earlier game")
    server = server_in(folder)
    server.handle("start", {})
    server.handle("play", {"move": APPEAL})
    path = Path(server.handle("save", {"title": "../outside"}).fields["path"])
    server.handle("start", {"restart": True})
    names = ["game-001", "game-002-move-0001", "game-002", "game-003"]
    assert sorted(tmp_path.rglob("*.*")) == [folder / f"{name}.article4" for name in names]
    assert saves.info(path).title == "../outside" and (folder / "game-001.article4").read_text() == "an earlier game"
    assert SeatSession(Table.load(folder / "game-002.article4")).counts().moves == 1


def test_a_save_that_fails_is_reported_and_the_game_goes_on(tmp_path):
    server, notices = server_in(tmp_path / "saves"), []
    server.handle("start", {})
    server.notify = notices.append
    (tmp_path / "saves").rename(tmp_path / "moved")
    (tmp_path / "saves").write_text("a file in the folder's place")
    assert server.handle("save", {}).error == "not_saved" and not server.handle("play", {"move": APPEAL}).error
    assert not server.close() and "was not saved" in notices[-1]


def test_a_reply_to_a_named_seat_never_shows_the_next_seats_question(tmp_path):
    server = server_in(tmp_path, seats=("KAZ", "RUS"))
    server.handle("start", {})
    assert server.handle("play", {"move": "pass", "seat": "RUS"}).text == "it is the turn of KAZ, not of RUS"
    first, second = (server.handle("play", {"move": "resign", "seat": "KAZ"}) for _ in range(2))
    assert (first.error, first.fields["passed"], APPEAL in first.fields["moves"]) == ("illegal_move", False, True)
    assert second.fields["passed"] and second.fields["counts"]["illegal"] == 2
    assert (second.fields["turn"], second.fields["moves"]) == ("RUS", ()) and "Card [" not in second.text
    assert "Card [" in server.handle("look", {"seat": "RUS"}).text


@pytest.mark.parametrize(
    ("arguments", "code", "message"),
    [
        (["real-timeline"], 2, "--jsonl or --mcp"),
        (["real-timeline", "--jsonl", "--masked"], 2, "--masked needs --as"),
        (["real-timeline", "--jsonl", "--length", "week"], 2, "hour, evening, campaign"),
        (["real-timeline", "--jsonl", "--bookmark", "june"], 1, "no bookmark 'june'"),
        (["real-timeline", "--jsonl", "--as", "XYZ"], 1, "XYZ"),
        (["no-such-world", "--jsonl"], 1, "no-such-world"),
        (["missing.article4", "--jsonl"], 1, "cannot read missing.article4"),
        (["missing.article4", "--jsonl", "--seed", "2"], 2, "a save has its own"),
        (["real-timeline", "--mcp"], 1, '--mcp needs the package mcp: pip install ".[mcp]" in a clone'),
    ],
)
def test_a_wrong_command_line_gets_one_message_on_standard_error(arguments, code, message, tmp_path, capsys, monkeypatch):
    monkeypatch.setitem(sys.modules, "mcp", None)
    assert main(["seat", *arguments, "--saves", str(tmp_path)]) == code
    printed = capsys.readouterr()
    assert message in printed.err and not printed.out


def test_json_lines_lose_nothing_at_a_signal_or_at_the_end_of_input(tmp_path):
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "cwd": ROOT}
    environment = os.environ | {"ARTICLE4_HOME": str(tmp_path)}
    with subprocess.Popen(command(*JANUARY, "--jsonl"), env=environment, **pipes) as process:
        for line in ('{"do": "start"}', "oops", json.dumps({"do": "play", "move": APPEAL})):
            print(line, file=process.stdin, flush=True)
        replies = [json.loads(process.stdout.readline()) for _ in range(3)]
        process.send_signal(signal.SIGTERM)
        assert process.wait(60) == 130 and process.stdout.read() == ""
    assert [reply["ok"] for reply in replies] == [True, False, True]

    lines = '{"do": "start"}\n{"do": "play", "move": "the-order:speak"}'
    resume = command(tmp_path / "program-saves" / "game-001.article4", "--jsonl", "--saves", tmp_path)
    done = subprocess.run(resume, input=lines, capture_output=True, text=True, cwd=ROOT, timeout=120)
    started, played = map(json.loads, done.stdout.splitlines())
    assert done.returncode == 0 and started["facts"] == replies[2]["facts"] and played["counts"]["moves"] == 2
    answers = saves.replay(tmp_path / "game-001.article4").game.cabinets["KAZ"].ledger.answers
    assert answers == {"the-airport-is-gone": "call", "the-order": "speak"}


def test_an_mcp_client_plays_a_whole_game_with_a_deal(tmp_path):
    from mcp import Client, MCPError, StdioServerParameters  # deferred: it would slow down every collection

    program, *arguments = command(*JANUARY, "--mcp", "--saves", tmp_path)
    texts = []

    async def play() -> None:
        async with Client(StdioServerParameters(command=program, args=arguments, env=dict(os.environ), cwd=ROOT)) as client:

            async def call(tool: str, is_error: bool = False, **given) -> str:
                result = await client.call_tool(tool, given)
                assert result.is_error == is_error, result.content[0].text
                texts.append(result.content[0].text)
                return texts[-1]

            assert [tool.name for tool in (await client.list_tools()).tools] == [*REQUESTS]
            with pytest.raises(MCPError, match=r"there is no request .invade.; the requests are start") as unknown:
                await client.call_tool("invade", {})
            assert unknown.value.code == -32602
            await call("start")
            assert "Legal moves: pass" in await call("play", is_error=True, move="invade")
            assert "consensus" in await call("law") and "Recorded" in await call("say", text="Nobody reads this.")
            text = await call("play", move=APPEAL)
            while "The game is over" not in text:
                offers = re.findall(r"^- (offer:\S+_for_yes): .*accepts 9\d%", text, re.MULTILINE)
                if offers and not any("Agreed: Kazakhstan gives" in one for one in texts):
                    assert "Motives:" in await call("explain")
                    text = await call("play", move=offers[0])
                else:
                    text = await call("play", move="vote:yes" if "- vote:yes" in text else "pass")

    anyio.run(play)
    game = saves.replay(tmp_path / "game-001.article4").game
    assert game.is_over and f"(KAZ): {round(game.score('KAZ'), 1):g} of 100" in texts[-1]
    assert any(event.kind == "deal made" and event.who == "KAZ" for event in game.events)
    assert any((entry["kind"], entry["state"], entry.get("by")) == ("offer", "KAZ", "person") for entry in game.branch.entries)
    assert [message["text"] for message in game.notes["seats"]["messages"]] == ["Nobody reads this."]


def test_mcp_answers_a_line_that_is_not_json_and_saves_at_a_signal(tmp_path):
    hello = {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}
    calls = [{"name": "start", "arguments": {}}, {"name": "play", "arguments": {"move": APPEAL}}]
    messages = [{"id": 0, "method": "initialize", "params": hello}, {"method": "notifications/initialized"}]
    messages += [{"id": number, "method": "tools/call", "params": call} for number, call in enumerate(calls, 1)]
    lines = ['{"jsonrpc": ', *(json.dumps({"jsonrpc": "2.0", **message}) for message in messages)]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "cwd": ROOT}
    with subprocess.Popen(command(*JANUARY, "--mcp", "--saves", tmp_path), **pipes) as process:
        print(*lines, sep="\n", file=process.stdin, flush=True)
        first, *_, last = (json.loads(process.stdout.readline()) for _ in range(4))
        process.send_signal(signal.SIGINT)
        assert process.wait(60) == 130 and process.stdout.read() == ""
    assert "not JSON" in first["error"]["message"] and (last["id"], last["result"]["isError"]) == (2, False)
    assert saves.load(tmp_path / "game-001.article4").cabinets["KAZ"].ledger.answers == {"the-airport-is-gone": "call"}


def test_a_closed_terminal_stops_neither_play_nor_the_last_save(tmp_path):
    def write_to_closed_terminal(_message: str) -> None:
        raise OSError("Input/output error")

    server = SeatServer(server_in(tmp_path).options, write_to_closed_terminal)
    assert not server.handle("start", {}).error and not server.handle("play", {"move": APPEAL}).error
    assert server.close()
    assert saves.load(tmp_path / "game-001.article4").cabinets["KAZ"].ledger.answers == {"the-airport-is-gone": "call"}
