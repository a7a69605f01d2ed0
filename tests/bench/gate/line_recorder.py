"""Record which lines of `sim` each test reaches, also in its child processes. `line_map.py` loads this into every process.

`sys.monitoring` (Python 3.12) reports each line once for each test, so the suite runs at nearly its usual speed.
"""

import inspect
import os
import sys
from contextlib import suppress

FOLDER, PACKAGE = os.environ["LINE_MAP_FOLDER"], os.environ["LINE_MAP_PACKAGE"] + os.sep
TOOL = 3
monitoring = sys.monitoring
pending = []
is_pytest = False


def write(test):
    """Append a heading with the test's id, and the pending lines, to this process's file."""
    text, pending[:] = f"#{test}\n{''.join(pending)}", []
    with suppress(OSError):  # some tests forbid a process to write
        file = os.open(os.path.join(FOLDER, f"{os.getpid()}.txt"), os.O_WRONLY | os.O_CREAT | os.O_APPEND)
        try:
            os.write(file, text.encode())
        finally:
            os.close(file)


def watch_function(code, offset):
    if code.co_filename.startswith(PACKAGE) and code.co_flags & inspect.CO_OPTIMIZED:
        monitoring.set_local_events(TOOL, code, monitoring.events.LINE)
    return monitoring.DISABLE


def record_line(code, number):
    pending.append(f"{code.co_filename.removeprefix(PACKAGE)}:{number}\n")
    if not is_pytest:  # a child process may be killed at any moment
        write(os.environ.get("PYTEST_CURRENT_TEST", "").rpartition(" (")[0])
    return monitoring.DISABLE


def pytest_collection():
    global is_pytest
    is_pytest = True


def pytest_collection_finish():
    write("collect")


def pytest_runtest_logstart():
    monitoring.restart_events()


def pytest_runtest_logfinish(nodeid):
    if pending:
        write(nodeid)


monitoring.use_tool_id(TOOL, "line_recorder")
monitoring.register_callback(TOOL, monitoring.events.PY_START, watch_function)
monitoring.register_callback(TOOL, monitoring.events.LINE, record_line)
monitoring.set_events(TOOL, monitoring.events.PY_START)
