"""Add the keys of the shipped scenarios to the record of released keys. Run it for each release.

python packaging/record_released_keys.py
"""

import json
import lzma

from sim.scenario.merging.released_keys import RECORD, add_keys, read_record
from sim.scenario.merging.vanished_entries import collect_keys
from sim.scenario.reader.discovery import shipped


def main() -> None:
    """Rewrite the record. Nothing is ever removed from it."""
    trees = {name: json.loads(text) for name, text in read_record().items()} if RECORD.exists() else {}
    for name in shipped():
        add_keys(trees.setdefault(name, {}), collect_keys(name))
    lines = (f"{name} {json.dumps(tree, separators=(',', ':'))}\n" for name, tree in sorted(trees.items()))
    RECORD.write_bytes(lzma.compress("".join(lines).encode()))


if __name__ == "__main__":
    main()
