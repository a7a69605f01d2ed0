"""The flag of a state: bands or a picture of its author's, a shipped one, else a shield."""

import base64
import io
import re
from pathlib import Path

import pytest
from PIL import Image

from sim.gui.kit import shapes
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine, load, load_text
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
        ("{picture: '<html/>'}", "download the picture itself"),
        ("""{picture: "<svg width='0' height='0'/>"}""", "cannot be drawn"),
        ("""{picture: "<svg><image href='data:image/png;base64,AAAA'/></svg>"}""", "damaged"),
        pytest.param(f"{{picture: '<svg>{'<g>' * 99}{'</g>' * 99}</svg>'}}", "ungroup", id="deep"),
    ],
)
def test_what_is_no_flag_is_refused_with_what_to_do(flag, told):
    with pytest.raises(ScenarioError) as caught:
        load_text(with_flag(flag))
    assert told in str(caught.value)


def red_png() -> bytes:
    Image.new("RGB", (4, 3), "red").save(content := io.BytesIO(), "PNG")
    return content.getvalue()


def with_file(folder: Path, svg: str, encoding: str = "utf-8") -> Path:
    (folder / "flag.svg").write_text(svg, encoding=encoding)
    (folder / "scenario.yaml").write_text(with_flag("{picture: flag.svg}"), encoding="utf-8")
    return folder


OPEN = '<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" viewBox="0 0 4 3">'
FIELD = '<rect id="a" width="100%" height="100%" fill="red"/>'
RED_FLAGS = {
    "reused shape": f'{OPEN}<title>Флаг</title><defs>{FIELD}</defs><use xlink:href="#a"/></svg>',
    "style sheet": f'{OPEN}<style><![CDATA[svg > rect.a {{fill: red}}]]></style><rect class="a" width="4" height="3"/></svg>',
    "entities": '<?xml version="1.0"?><!-- Illustrator --><!DOCTYPE svg [<!ENTITY ns "http://www.w3.org/2000/svg">]>'
    f'<svg xmlns="&ns;" viewBox="0 0 1.4 1">{FIELD}</svg>',
    "millimetres": f'<svg xmlns:i="urn:editor" width="90mm" height="60mm" i:version="1"><i:view/>{FIELD}</svg>',
    "image": f'{OPEN}<image width="4" height="3" href="data:image/png;base64,{base64.encodebytes(red_png()).decode()}"/></svg>',
    "text": f'{OPEN}<text x="-1" y="5" font-size="10" font-family="Missing" fill="red">█</text></svg>',
}


@pytest.mark.parametrize("kind", RED_FLAGS)
def test_an_svg_as_programs_write_it_fills_the_flag(kind, tmp_path):
    pictures = [drawn(f"{{picture: '{' '.join(RED_FLAGS[kind].split())}'}}")]
    for encoding in ("utf-8-sig", "utf-16"):
        states = load(with_file(tmp_path, RED_FLAGS[kind], encoding)).scenario.states
        pictures.append(svg_of(next(iter(states.values())).flag))
    for picture in pictures:
        for corner in ((2, 2), (77, 57)):
            assert tuple(shapes.flag(picture, 60).get_at(corner)) == pytest.approx((255, 0, 0, 255), abs=4)


@pytest.mark.parametrize("link", ["image href", "image xlink:href", "feImage href", "use href"])
def test_a_link_to_another_file_is_refused(link, tmp_path):
    (tmp_path / "arms.png").write_bytes(red_png())
    (fault,) = examine(with_file(tmp_path, f'{OPEN}<{link}="{tmp_path / "arms.png"}"/></svg>')).faults
    assert fault.key == "bad-picture" and "links are not followed" in fault.message


def test_an_entity_from_another_file_is_refused(tmp_path):
    (tmp_path / "field.xml").write_text(FIELD)
    svg = f'<!DOCTYPE svg [<!ENTITY field SYSTEM "{(tmp_path / "field.xml").as_uri()}">]>{OPEN}&field;</svg>'
    assert [fault.key for fault in examine(with_file(tmp_path, svg)).faults] == ["bad-picture"]
