"""The flag of a state: bands or a picture of its author's, a shipped one, else a shield; in pictures nothing but shapes."""

import re
from pathlib import Path

import pytest

from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_text
from sim.scenario.models.flags import svg_of

MINIMAL = (Path(__file__).resolve().parents[1] / "worlds/minimal.yaml").read_text(encoding="utf-8")
CAPITAL = re.search(r"^ +capital:", MINIMAL, re.MULTILINE)


def with_flag(flag: str) -> str:
    """The smallest world, its first state with a flag."""
    assert CAPITAL
    indent = CAPITAL.group().replace("capital:", "")
    return MINIMAL[: CAPITAL.start()] + f"{indent}flag: {flag}\n" + MINIMAL[CAPITAL.start() :]


def drawn(flag: str) -> str:
    """The flag of the first state as a picture."""
    return svg_of(next(iter(load_text(with_flag(flag)).scenario.states.values())).flag)


def test_bands_and_pictures_are_drawn_as_written():
    assert re.findall("fill='#(.{6})'", drawn("{bands: [white, '#0050A0', red]}")) == ["ffffff", "0050A0", "c8102e"]
    assert "width='4'" in drawn("{bands: [white, red]}") and "width='4'" not in drawn("{bands: [white, red], upright: true}")
    picture = '<svg viewBox="0 0 4 3"><path d="M0 0L4 3" stroke="#ff0000"/><circle r="1" fill="blue"/></svg>'
    assert drawn(f"{{picture: '{picture}'}}") == picture


@pytest.mark.parametrize(
    ("flag", "told"),
    [
        ("{bands: [wihte]}", 'did you mean "white"'),
        ("{bands: ['0050a0']}", "'#0050a0', in quotes"),
        ("{upright: true}", "either `bands` or a `picture`"),
        ("{bands: [red], picture: '<svg/>'}", "either `bands` or a `picture`"),
        ("{picture: 'red and blue'}", "invalid SVG"),
        ("""{picture: "<svg><image href='/etc/passwd'/></svg>"}""", "a picture cannot contain <image>"),
        ("""{picture: "<svg><script>1</script></svg>"}""", "a picture cannot contain <script>"),
        ("""{picture: "<svg><rect fill='url(file:///etc/passwd)'/></svg>"}""", "<rect> does not accept fill="),
        ("""{picture: "<svg onload='x'/>"}""", "<svg> does not accept onload="),
        ("""{picture: "<!DOCTYPE a [<!ENTITY b 'c'>]><svg>&b;</svg>"}""", "contain only shapes"),
    ],
)
def test_what_is_no_flag_is_refused_with_what_to_do(flag, told):
    with pytest.raises(ScenarioError) as caught:
        load_text(with_flag(flag))
    assert told in str(caught.value)
