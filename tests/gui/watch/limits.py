"""The limits of the council scene on words, numbers and type."""

import re

from sim.gui.kit.painter import CUT

MOST_WORDS, MOST_NUMBERS, LEAST_LINE = 160, 16, 18.0
"""A line of type of 14 pixels is 18 high."""


def assert_readable(stage):
    notes = [note for note in stage.ui.notes if note.kind == "text"]
    text = " ".join(note.text for note in notes)
    assert len(re.findall(r"[^\W\d_][\w'’-]*", text)) <= MOST_WORDS, text
    assert len(re.findall(r"\d+(?:[.,\xa0]\d+)*", text)) <= MOST_NUMBERS, text
    spoilt = [
        note for note in notes if note.state == CUT or note.box.h < LEAST_LINE or note.box.within(stage.ui.screen) != note.box
    ]
    assert not spoilt, [note.text for note in spoilt]
    cores = [note.box.inset(1.0, 4.0) for note in notes]
    assert not [notes[i].text for i, a in enumerate(cores) for b in cores[:i] if a.common(b).w and a.common(b).h]
    assert not [note.text for note in notes if note.text.startswith(("“", "«"))], "nobody is quoted"
