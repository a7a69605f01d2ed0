"""Worker processes end with their parent."""

import subprocess
import sys

import psutil

PARENT = """
import os, time
from sim.utils.worker_processes import worker_pool

pool = worker_pool(1)
print(pool.submit(os.getpid).result(), flush=True)
time.sleep(60)
"""


def test_a_worker_ends_when_its_parent_is_killed():
    with subprocess.Popen([sys.executable, "-c", PARENT], stdout=subprocess.PIPE) as parent:
        worker = psutil.Process(int(parent.stdout.readline()))
        parent.kill()
    left = [one for one in psutil.wait_procs([worker], timeout=10)[1] if one.status() != psutil.STATUS_ZOMBIE]
    for process in left:
        process.kill()
    assert left == []


def test_a_pool_runs_no_file_of_the_current_folder(tmp_path):
    for name in ("queue", "loky", "multiprocessing", "signal"):
        (tmp_path / f"{name}.py").write_text("open('ran', 'w').close()\n")
    code = "import os; from sim.utils.worker_processes import worker_pool as pool\n"
    code += "with pool(1) as one: print(one.submit(os.getenv, 'PYTHONSAFEPATH').result(), os.getenv('PYTHONSAFEPATH'))"
    assert subprocess.check_output([sys.executable, "-P", "-c", code], cwd=tmp_path, text=True).split() == ["None", "None"]
    assert not (tmp_path / "ran").exists()
