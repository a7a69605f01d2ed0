"""Forms on disk are read by the compiler that made them alone: after an update the old ones are passed over, not misread."""

import shutil
from pathlib import Path

from sim.rules.compiler import ir_cache as forms
from sim.rules.compiler.registry import RULES
from sim.rules.world import rng


def test_forms_of_another_compiler_are_passed_over(tmp_path, monkeypatch):
    other = tmp_path / "compiler"
    shutil.copytree(Path(forms.__file__).parent, other, ignore=shutil.ignore_patterns("__pycache__", "*.program"))
    assert forms.own_digest(other) == forms.own_digest(Path(forms.__file__).parent)
    with (other / "pointers.py").open("a") as file:
        file.write("WORDS_PER_TABLE = 7\n")
    rule = next(key for key in RULES if key.endswith(rng.splitmix64.__name__))
    now = forms.file_name(rule, ("u8",))
    monkeypatch.setattr(forms, "__file__", str(other / "ir_cache.py"))
    forms._compiler.cache_clear()
    try:
        assert forms.file_name(rule, ("u8",)) != now
    finally:
        forms._compiler.cache_clear()
