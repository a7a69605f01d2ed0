"""Every dialog of every shipped world, read: no placeholder and no id reaches the player, and a scripted choice has its words."""

import re
from functools import cache

import pygame
import pytest
from project.gate.cases import MULTI_FILE_SCENARIOS

from sim.game.briefs.decisions import ASKS, decision_brief
from sim.game.briefs.votes import vote_brief
from sim.game.core.setup import start_of
from sim.game.session import Game
from sim.game.view.calendar import DECISIONS
from sim.gui.app import App
from sim.gui.screens.flow.dialogs import DIALOGS, draw_dialogs
from sim.gui.settings import Settings
from sim.gui.view_state import View
from sim.narration.choices import scripted_choice
from sim.rules.orders.dispatch import ANSWERS
from sim.rules.vocab import deals, kinds
from sim.scenario.models.effects import choice_in
from sim.scenario.models.name_index import SORTS

pytestmark = pytest.mark.extended

PLACEHOLDER = re.compile(r"\b[Oo]ption[ _]?\d|^[Cc]hoose$|TODO|\w_\w|\{\w*\}|\bNone\b|\bnan\b")
"""What no sentence for a player holds: a numbered option, a name of the code, a value that was not filled in."""
TITLE, TEXT, LINE = 32, 260, 60
"""Letters of a title, of a text and of a line on an event card: the words are to move there unchanged."""


class Read:
    """A game whose dialogs are drawn without the map below them, and read."""

    def __init__(self, world: str, state: str) -> None:
        self.game = Game.start(world, 1, {state: "person"})
        self.game.space.world.states["present"][self.game.names.state(state)] = 1
        self.app = App((1280, 800), headless=True, settings=Settings(reduced_motion=True))
        self.view = View(self.app, self.game)
        self.state = state

    def words(self, dialog: str, about: object = None) -> list[str]:
        """What can be read in a dialog."""
        if dialog == "decision":
            return self.brief(about)
        self.view.dialog = (dialog, about)
        ui = self.app.ui
        for _ in range(2):
            ui.begin([], 10.0)
            draw_dialogs(ui, self.view)
            ui.end()
        assert self.view.dialog is not None, f"{dialog} about {about} closed by itself"
        return ui.texts()

    def brief(self, serial: int) -> list[str]:
        """What the council scene says of a decision."""
        decision = next(one for one in self.game.decisions_of(self.state) if one.serial == serial)
        is_vote = decision.kind == "vote"
        brief = vote_brief(self.view.seen.council, decision.subject) if is_vote else decision_brief(self.game, decision)
        captions = [(one.title, one.price, *(effect.text for effect in one.effects)) for one in brief.captions.values()]
        assert brief.ask and captions and all(title for title, *_ in captions)
        return [brief.kicker, brief.title, brief.text, brief.ask, brief.note, *(text for texts in captions for text in texts)]

    def asked(self, kind: int, subject: int, organisation: int = -1, legal: int = 3, value: float = 0.0) -> int:
        """The serial of a decision that the state is asked to take."""
        world, serial = self.game.space.world, 900_000 + kind
        row = world.decisions[0]
        row.serial, row.state, row.kind, row.subject = serial, self.game.names.state(self.state), kind, subject
        row.organisation, row.legal, row.value, row.option = organisation, legal, value, -1
        row.opened, row.deadline, row.chosen_by = self.game.day, self.game.day + 7, 0
        world.now["decisions_used"] = max(1, int(world.now["decisions_used"][0]))
        self.game._moved()
        return serial


@cache
def ids(world: str) -> frozenset[str]:
    """What the scenario calls things by, where that is no word: `KAZ`, `own_KAZ`, `osh-2010`. Organisations go by theirs."""
    names = start_of(world, (), "scripted", False).names
    every = {name for sort in SORTS if sort != "organisations" for name in getattr(names, sort)}
    return frozenset(name for name in every if name.isupper() or re.search(r"[_\d-]", name))


def test_every_decision_that_a_government_owes_has_a_title_and_answers_in_words():
    assert {kinds.DECISION_KINDS[kind] for kind in (*ANSWERS, kinds.CHANGE_MEMBERSHIP)} | {"ratify"} == ASKS.keys()


def unfit(world: str, words: list[str]) -> list[str]:
    """The texts that hold an id or a placeholder."""
    return [text for text in words if PLACEHOLDER.search(text) or ids(world) & set(re.findall(r"[\w-]+", text))]


def scripted(world: str) -> list[tuple[str, str]]:
    """The events of a world that put a choice, and whom they ask."""
    events = start_of(world, (), "scripted", False).scenario.events
    return [(name, choice.state) for name, event in events.items() if (choice := choice_in(event.do)) is not None]


@pytest.mark.parametrize("world", MULTI_FILE_SCENARIOS)
def test_every_scripted_choice_is_read_with_its_words_and_what_it_does(world):
    for state in dict(map(reversed, scripted(world))):
        read = Read(world, state)
        setting, names = read.game.setting, read.game.names
        for event in [name for name, whom in scripted(world) if whom == state]:
            place = names.event(event)
            choice = scripted_choice(read.game.space, setting, names, place)
            words = read.words("decision", read.asked(kinds.CHOOSE, place, legal=(1 << len(choice.answers)) - 1))
            assert not unfit(world, words), event
            said = " ".join(words).replace("\u00a0", " ").casefold()
            assert choice.title and len(choice.title) <= TITLE and choice.title.casefold() in said, event
            assert choice.text and len(choice.text) <= TEXT and choice.text.casefold() in said, event
            written = next(effect.body() for effect in read.game.scenario.events[event].do if effect.key() == "choice")
            for answer, option in zip(choice.answers, written.options.values(), strict=True):
                assert answer.title and len(answer.title) <= TITLE and answer.title.casefold() in said, event
                assert len(answer.text) <= LINE and answer.text.casefold() in said, event
                assert answer.effects or not option.do, f"{event}: nobody is told what “{answer.title}” changes"
                assert all(effect.casefold() in said for effect in answer.effects), event


@pytest.mark.parametrize("world", MULTI_FILE_SCENARIOS)
def test_no_dialog_shows_a_placeholder_or_an_id(world):
    scenario = start_of(world, (), "scripted", False).scenario
    focus = scenario.organisations[scenario.focus]
    playable = [name for name, state in scenario.states.items() if state.playable and state.appears is None]
    read = Read(world, next((name for name in playable if name in focus.members), playable[0]))
    game, view = read.game, read.view
    seen = {
        "decision": [words for kind in ASKS if kind not in ("choose", "ratify", *DECISIONS) for words in decisions(read, kind)]
    }
    actions = view.seen.council.actions()
    seen["sure"] = [word for action in actions for word in read.words("sure", action)]
    seen["amend"] = []
    # Clauses are called the same in every world: one world shows them all, the others a few with their own states in them.
    for clause in view.seen.council.clauses(scenario.focus)[:: 1 if world == "tutorial" else 9]:
        read.app.ui.memory["amend.clause"] = clause.clause
        seen["amend"] += read.words("amend", scenario.focus)
    for name in DIALOGS.keys() - seen.keys():
        seen[name] = read.words(name)
    assert game.day == game.first_day and seen.keys() == {"decision", *DIALOGS}
    assert {name: bad for name, words in seen.items() if (bad := unfit(world, list(dict.fromkeys(words))))} == {}
    pygame.event.clear()


def decisions(read: Read, kind: str) -> list[str]:
    """The words of a decision of a kind, on each sort of thing that it may be about."""
    world, number = read.game.space.world, kinds.DECISION_KINDS.index(kind)
    focus, state = int(world.now["focus"][0]), read.game.names.state(read.state)
    crisis, found = 800_000, []
    row = world.crises[0]
    row.serial, row.stage, row.target, row.organisation, row.intensity = crisis, kinds.CRISIS_OPEN, state, focus, 0.6
    row.kind = kinds.UNREST
    every = (1 << len(kinds.INSTRUMENTS)) - 1
    if kind in ("appeal", "escalate"):
        for sort in range(1, len(kinds.CRISIS_KINDS)):
            row.kind, row.event, row.aggressor = sort, -1, (state + 1) % len(world.states) if sort <= 2 else -1
            found += read.words("decision", read.asked(number, crisis, focus, every if kind == "appeal" else 0b1110))
        return found
    if kind in ("deal", "keep"):
        deal, sides, other = world.deals[0], world.promises[0], (state + 1) % len(world.states)
        deal.number, deal.stage, deal.giver, deal.proposer, deal.taker = 1, deals.OFFERED, other, other, state
        deal.opened, deal.money = read.game.day, 5.0
        sides["term"], sides["due"] = (deals.MONEY, deals.STAY), read.game.day + 7
        return read.words("decision", read.asked(number, 1, focus))
    if kind == "vote":
        serial = motion(read)
        return read.words("decision", read.asked(number, serial, focus, 0b11110))
    if kind == "contribute":
        force = world.deployments[0]
        force.serial, force.stage, force.host, force.organisation = 700_000, kinds.MOBILISING, state, focus
        world.contingents["asked"][0, state] = 400.0
        world.contingents["unit"][0], world.contingents["lifter"][0] = -1, -1
        return read.words("decision", read.asked(number, 700_000, focus, value=400.0))
    if kind == "own_help":
        others = [one for one in range(len(world.states)) if one != state]
        row.kind, row.target, row.aggressor = kinds.AGGRESSION, *others[:2]
        return read.words("decision", read.asked(number, crisis, focus, value=4000.0))
    if kind == "consent":
        found = read.words("decision", read.asked(number, crisis, focus))
        for base in range(len(read.game.names.bases)):
            found += read.words("decision", read.asked(number, base))
        return found
    return read.words("decision", read.asked(number, state, focus, 0b110 if kind == "membership" else 0b11))


def motion(read: Read) -> int:
    """The serial of a motion of the state before the council of the organisation in focus."""
    world, serial = read.game.space.world, 600_000
    row = world.proposals[0]
    row.serial, row.stage, row.organisation, row.matter = serial, kinds.PROPOSAL_OPEN, int(world.now["focus"][0]), kinds.AID
    row.instrument = row.sought = kinds.MATERIAL_AID
    row.crisis, row.target, row.proposer, row.burden = 0, *([read.game.names.state(read.state)] * 2), 1.0
    row.opened, row.deadline = read.game.day, read.game.day + 7
    world.now["proposals_used"] = max(1, int(world.now["proposals_used"][0]))
    read.game._moved()
    return serial
