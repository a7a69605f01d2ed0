"""The Security Council hears of an alliance's measures; it does not declare them."""

from sim import lab


def test_the_arbiter_is_informed_and_the_alliance_declares():
    events = lab.run("real-timeline", 2, until="2022-02-01").filter(kind="casus foederis")
    texts = dict(zip(events["organisation"], events["text"], strict=True))
    assert "is informed of the collective measures" in texts["UN"] and "concerns all members" in texts["CSTO"]
