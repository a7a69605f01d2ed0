"""The seat protocol as JSON lines: one object in, one object out."""

import json
from collections.abc import Iterator
from typing import Any, BinaryIO

from sim.seats.protocol import Reply, SeatServer
from sim.utils.escaping import as_json

LONGEST_LINE = 2**16
"""Bytes. The longest message needs less than half."""
EXAMPLE = '{"do": "play", "move": "pass"}'


def serve(server: SeatServer, source: BinaryIO, sink: BinaryIO) -> None:
    """Answer each line of `source` with one line on `sink`, until the input ends or nobody reads. Blank lines are skipped."""
    for number, line in enumerate(lines_of(source), 1):
        if line is None or line.strip():
            try:
                sink.write(f"{as_json(answer(server, number, line))}\n".encode())
                sink.flush()
            except BrokenPipeError:
                return


def lines_of(source: BinaryIO) -> Iterator[bytes | None]:
    """Yield each line, or None for one that is too long, without holding that in memory."""
    while line := source.readline(LONGEST_LINE + 1):
        is_too_long = len(line) > LONGEST_LINE
        while is_too_long and line and not line.endswith(b"\n"):
            line = source.readline(LONGEST_LINE)
        yield None if is_too_long else line


def parse(line: bytes | None) -> dict[str, Any]:
    """Return the object on a line. Raises ValueError that says what is wrong with it."""
    if line is None:
        raise ValueError(f"it is longer than {LONGEST_LINE:,} bytes")
    try:
        data = json.loads(line.decode("utf-8-sig").rstrip())
    except UnicodeDecodeError:
        raise ValueError("it is not UTF-8") from None
    except json.JSONDecodeError as error:
        raise ValueError(f"it is not JSON ({error.msg.lower().removesuffix(' at')} at column {error.colno})") from None
    except (RecursionError, ValueError):
        raise ValueError("it is nested too deeply, or has a number with too many digits") from None
    if not isinstance(data, dict) or not isinstance(data.get("do"), str):
        raise ValueError('it is not an object with the name of a request under "do"')
    if not isinstance(data.get("id", ""), str | int):
        raise ValueError('its "id" is neither a string nor an integer')
    return data


def answer(server: SeatServer, number: int, line: bytes | None) -> dict[str, Any]:
    """Return the reply to the line with this number. A request's `id` is sent back."""
    echo = {}
    try:
        data = parse(line)
    except ValueError as error:
        reply = Reply(f"line {number} was ignored: {error}. Send one object a line, such as {EXAMPLE}", {}, "bad_request")
    else:
        echo = {"id": data.pop("id")} if "id" in data else {}
        reply = server.handle(data.pop("do"), data)
    return {**echo, "ok": not reply.error, **({"error": reply.error} if reply.error else {}), "text": reply.text, **reply.fields}
