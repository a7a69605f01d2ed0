"""An update of any catalogue keeps all that people wrote, and gives a file that the game and gettext read alike."""

import gettext
import re
import subprocess
import warnings
from itertools import count

import pytest
from babel.messages.catalog import Catalog
from hypothesis import given, settings
from hypothesis import strategies as st

from sim.authoring.catalogue_update import update_scenario_catalogue
from sim.gui.catalogue_update import update_catalogue
from sim.utils.language.po_editor import PoError
from sim.utils.language.po_files import decode_po, split_blocks
from sim.utils.language.translation import read_catalogue

pytestmark = pytest.mark.extended

WORLD = "format: 3\nid: pact\ntitle: Pact\nsummary: Treaty\n"
USED = ("Pact", "Treaty")
# Each @ becomes a word of its own, which must survive.
HEADERS = (
    "",
    '# @ charset=ascii\n#. @\n#, fuzzy, @\nmsgid ""\nmsgstr ""\n"X-Tool: @\\n"\n"X-Tool: @\\n"\n"X-Last: @"',
    'msgid ""\nmsgstr "PO-Revision-Date: 2026-12-01 10:00:00+0100 @\\nPOT-Creation-Date: \\nContent-Type: text/plain\\n"',
)
COMMENTS = ("# @", "#@", "#. e.g. @", "#: notes.txt:1@", "#, fuzzy", "#,@,fuzzy", "#, @", "#~ @", "")
PREVIOUS = ("", '#| msgid "@"', '#~| msgctxt "@"\n#~| msgid ""\n#~| "@"', '#| msgid "@ cut in\n#| mid-string @"')
BODIES = (
    'msgid "%s"\nmsgstr "@"',
    'msgid"%s"\nmsgstr"@ \\"ü\\" \\\\"',
    '  msgid\t""\n"%s"\n\nmsgstr ""\n  "@\\n"\n"@"',
    'msgctxt "@"\nmsgid "%s"\nmsgstr "@"',
    'msgid "%s"\nmsgstr ""',
)
ENDINGS = ("", "# @", "#, fuzzy, @", '#~ msgid "@', '#~ msgid "Year"\n#~ msgid_plural "@"\n#~ msgstr[0] "@"\n#~ msgstr[1] "@"')


@st.composite
def catalogues(draw):
    """Return an odd catalogue that the game reads. An English text has at most one entry that is not obsolete."""
    encoding = draw(st.sampled_from(["utf-8", "utf-8-sig", "utf-16", "latin-1"]))
    header = draw(st.sampled_from(HEADERS))
    if encoding == "latin-1":
        header = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=ISO-8859-1\\n"'
    blocks = [header]
    english = st.sampled_from([*USED, "Gone"])
    active = [(text, "") for text in draw(st.lists(english, min_size=1, unique=True))]
    obsolete = [(text, "#~ ") for text in draw(st.lists(english, max_size=3))]
    for text, prefix in draw(st.permutations(active + obsolete)):
        blocks += draw(st.lists(st.sampled_from(COMMENTS), max_size=3))
        blocks.append(draw(st.sampled_from(PREVIOUS)))
        blocks += [prefix + line for line in (draw(st.sampled_from(BODIES)) % text).split("\n")]
    blocks += ["# The end.", draw(st.sampled_from(ENDINGS))]
    numbers = count()
    content = re.sub("@", lambda _: f"word{next(numbers)}x", "\n".join(blocks))
    return content.replace("\n", draw(st.sampled_from(["\n", "\r\n", "\r"]))).encode(encoding)


def update_interface(path):
    messages = Catalog()
    for text in (*USED, ("{n} day", "{n} days")):
        messages.add(text)
    update_catalogue(path, messages)


def update_scenario(path):
    (path.parents[1] / "scenario.yaml").write_text(WORLD, encoding="utf-8")
    update_scenario_catalogue(str(path.parents[1]), "de")


def read_as_game(path):
    with warnings.catch_warnings(action="ignore"):
        return read_catalogue(path).texts


def list_drafts(content):
    return {text for entry in split_blocks(decode_po(content)) if entry.is_fuzzy for text in entry.translations}


@pytest.fixture(scope="module")
def path(tmp_path_factory):
    folder = tmp_path_factory.mktemp("pact") / "translations"
    folder.mkdir()
    return folder / "de.po"


@pytest.mark.parametrize("update", [update_interface, update_scenario])
@settings(max_examples=60, deadline=None)
@given(catalogues())
def test_an_update_loses_nothing_approves_nothing_and_settles(path, update, content):
    path.write_bytes(content)
    before = read_as_game(path)
    update(path)
    updated, after = path.read_bytes(), read_as_game(path)
    for word in re.findall(r"word\d+x|ü", decode_po(content)):
        assert word in updated.decode()
    assert all(after[key] == before[key] for key in before if key[1] in USED and not key[0])
    assert not list_drafts(content) & {*after.values()}
    update(path)
    assert path.read_bytes() == updated


@pytest.mark.needs("msgfmt")
@pytest.mark.parametrize("update", [update_interface, update_scenario])
@settings(max_examples=30, deadline=None)
@given(catalogues())
def test_gettext_reads_an_updated_catalogue_as_the_game_does(path, update, content):
    path.write_bytes(content)
    update(path)
    compiled = path.with_suffix(".mo")
    result = subprocess.run(["msgfmt", "--check", "-o", compiled, path], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    with compiled.open("rb") as file:
        translations = gettext.GNUTranslations(file)
    assert [translations.gettext(text) for text in USED] == [read_as_game(path).get(("", text), text) for text in USED]


def test_flags_on_several_lines_are_joined_unchanged(path):
    path.write_text('#, fuzzy\n#, regex:"a,b c"\nmsgid "Pact"\nmsgstr "Entwurf"\n', encoding="utf-8")
    update_interface(path)
    assert '\n#, fuzzy, regex:"a,b c"\nmsgid "Pact"' in path.read_text(encoding="utf-8")


def test_a_translation_whose_text_gets_a_plural_is_kept_for_review(path):
    path.write_text('msgid "{n} day"\nmsgstr "{n} Tag"\n', encoding="utf-8")
    update_interface(path)
    entry = '#, fuzzy\nmsgid "{n} day"\nmsgid_plural "{n} days"\nmsgstr[0] "{n} Tag"\nmsgstr[1] ""\n'
    assert entry in path.read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("content", "message"),
    [(b'msgid "Pact"\nmsgstr "Pakt\n', "de.po:2: "), (b'\nmsgid "Pact"\n', "de.po:2: "), (b"# \xfc", "Save it as UTF-8")],
)
def test_a_malformed_catalogue_of_the_interface_is_refused_and_left_alone(path, content, message):
    path.write_bytes(content)
    with pytest.raises(PoError, match=message):
        update_interface(path)
    assert path.read_bytes() == content
