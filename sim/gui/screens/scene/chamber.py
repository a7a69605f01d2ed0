"""A council on one day, from which stages are built: its members with their faces, its law in words, and its map."""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from functools import cached_property

from sim.game.briefs.wording import article_words, states_words
from sim.game.core.snapshot import Snapshot
from sim.gui.i18n import chosen
from sim.gui.kit.portrait_drawing import Mood
from sim.gui.kit.tooltips import Tip
from sim.gui.leader_portraits import incumbent_in
from sim.gui.map import adapter
from sim.gui.map.base_layer import BaseLayer
from sim.gui.map.blocs import in_union, united_in
from sim.gui.map.framing import MIDDLE, framing_of
from sim.gui.map.marker_data import Place
from sim.gui.map.projections import Albers, degrees_apart, projection
from sim.gui.map.territory import Territory
from sim.gui.map.territory_styles import WASTELAND, Look, membership
from sim.gui.place_names import capitals_on
from sim.gui.portrait_choice import government_under
from sim.gui.screens.scene.sites import Site, site_of
from sim.gui.screens.scene.stage import MapView, Seat, Spot
from sim.narration.invented_names import Name, spell
from sim.narration.names import sentence_case
from sim.narration.script import narrated_wars
from sim.narration.war_fronts import Wars, open_wars
from sim.rules.compiler import call
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.queries import power_in
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.countries.flags import flag_code

ENEMY = Look("enemy", "", (176, 58, 48))
FADED_ENEMY = Look("enemy", "", (136, 72, 70))
FADED_ALLY = Look("member", "", (74, 92, 118))
TARGET = Look("target", "", (104, 168, 240))
OUTSIDER = Look("outsider", "", (168, 160, 148))
PLAYED = Look("played", "", (196, 160, 72))
CRISIS_ICONS = {
    kinds.UNREST: "flame", kinds.TERROR: "bomb", kinds.TRAFFICKING: "package", kinds.DISASTER: "waves", kinds.PRESSURE: "zap",
}  # fmt: skip
NEIGHBOURS = 3
"""The states that are named on the map beside the parties."""
UPRIGHT = 70.0
"""Degrees from its central meridian beyond which a conic map lies on its side."""


class Chamber:
    """What the scene reads of one organisation on one morning.

    Attributes:
        council: The organisation's index.
        names: The names of that day, in the language of the screens.
        breaches: `Story.breaches`, if the council is part of a story.
    """

    def __init__(
        self, scenario: Scenario, names: Names, space: StateBuffer, setting: Setting, council: int,
        leader_name: Callable[[int], Name | None], breaches: Callable[[int, int], dict[int, int]] = lambda day, motion: {},
    ) -> None:  # fmt: skip
        """Read `space`, which must not change while this is in use. `leader_name` takes a state's index."""
        self.scenario, self.space, self.setting, self.council = scenario, space, setting, council
        self.day = int(space.world.now["day"][0])
        self.names, self._leader_name = names.on(self.day), leader_name
        self.breaches = breaches
        self.snapshot = Snapshot(space, self.names)
        self.capitals = capitals_on(scenario, date.fromordinal(self.day))
        self._territory = Territory(scenario.map, names.states)

    # -- words --
    def name_of(self, state: int) -> str:
        """Return a state's name, as a label."""
        return self.names.text("states", state)

    def in_sentence(self, *states: int) -> str:
        """Return the names of some states for the middle of a sentence."""
        return states_words(self.names, *states)

    def flag_of(self, state: int) -> str:
        """Return the code of a state's flag."""
        code = self.names.states[state]
        return flag_code(code, self.names.words("flags", code), date.fromordinal(self.day))

    @property
    def called(self) -> str:
        """The organisation's name for the middle of a sentence."""
        return self.names.called(self.council, self.day)

    @property
    def article(self) -> str:
        """The name of the article on collective defence, such as "Article 4"; a description if the charter cites none."""
        return article_words(self.names, self.council, self.day)

    def allows_defence(self, case: int) -> bool:
        """Return whether the charter allows collective defence in a legal case (`sim.rules.vocab.law`)."""
        return bool(self.measures_in(case) >> kinds.COLLECTIVE_DEFENCE & 1)

    def measures_in(self, case: int) -> int:
        """Return the measures that the charter allows in a legal case, as a bit mask."""
        world = self.space.world
        return int(world.powers["measures"][self.council, call(power_in, world, self.council, case)])

    # -- members --
    @property
    def members(self) -> tuple[int, ...]:
        """The members; before the treaty takes effect, the signatories too."""
        status, present = self.space.world.seats["status"][self.council], self.space.world.states["present"]
        is_in_force = self.space.world.organisations["in_force"][self.council] <= self.day
        seated = kinds.BELONGING if is_in_force else (*kinds.BELONGING, kinds.SIGNATORY)
        return tuple(state for state, seat in enumerate(status) if present[state] and seat in seated)

    @property
    def attending(self) -> tuple[int, ...]:
        """The `members` that are not away."""
        return tuple(state for state in self.members if not self.is_away(state))

    def companions_of(self, state: int) -> set[int]:
        """Return who sits with a state outside a session of this council: usually those `attending`.

        An outsider sits with its own alliance if that shares no member with this one, and never with an enemy's allies.
        A government without territory sits with the union that it belongs to.
        """
        members, world = {*self.members}, self.space.world
        if state < 0 or state in members:
            return {*self.attending}
        is_landless = not self.scenario.states[self.names.states[state]].territory
        for index, entry in enumerate(self.scenario.organisations.values()):
            seats = enumerate(world.seats["status"][index])
            own = {one for one, status in seats if status in kinds.BELONGING and world.states["present"][one]}
            fits = (entry.kind == "alliance" and own.isdisjoint(members)) or (entry.kind == "union" and is_landless)
            if fits and world.organisations["present"][index] and state in own:
                return own
        is_at_war = any(state in parties and not members.isdisjoint(parties) for parties in self.wars.values())
        return set() if is_at_war else {*self.attending}

    def seats(self, states: Iterable[int], moods: Mapping[int, Mood], worried: int = -1) -> tuple[Seat, ...]:
        """Return the seats of some states, with the `moods` that go with their stances. One state may be `worried` throughout."""
        return tuple(
            self._seat(state, *(("worried", "worried") if state == worried else ("neutral", moods.get(state, "neutral"))))
            for state in states
        )

    def _seat(self, state: int, before: Mood, after: Mood) -> Seat:
        code, name = self.names.states[state], self._leader_name(state)
        leader = incumbent_in(self.space.world, self.scenario, state, name)
        (face, hue), (face_after, _) = (government_under(self.scenario, code, leader, mood) for mood in (before, after))
        tip = Tip(" · ".join(filter(None, (self.name_of(state), spell(name, chosen["language"])))), flag=self.flag_of(state))
        if self.is_away(state):
            face = face_after = ""
        return Seat(code, sentence_case(self.name_of(state)), self.flag_of(state), face, face_after, hue, tip)

    def is_away(self, state: int) -> bool:
        """Return whether a member has frozen its seat or is suspended."""
        return self.space.world.seats["status"][self.council, state] in (kinds.FROZEN, kinds.SUSPENDED)

    # -- the map --
    def capital_of(self, state: int) -> Place:
        """Return where a state's capital is."""
        return self.capitals[self.names.states[state]][1]

    def spots_of(self, crisis: int, target: int, enemy: int, kind: int) -> tuple[Spot, ...]:
        """Return the place of the crisis with this serial, or else its target's capital, and the capitals around it."""
        site = site_of(self.scenario, self.names, self.space.world, crisis) or Site(self._marker_of(crisis, target), "", "")
        at, label = site.at, site.town or sentence_case(self.name_of(target))
        place = Spot(at, label, CRISIS_ICONS.get(kind, "swords"), "danger", site.standing)
        present, ground = self.space.world.states["present"], self.scenario.states
        others = [state for state, code in enumerate(self.names.states) if present[state] and ground[code].territory]
        others = sorted(set(others) - {target, enemy}, key=lambda state: degrees_apart(at, self.capital_of(state)))[:NEIGHBOURS]
        hostile, parties = self._enemies(target, enemy), [enemy] * (enemy >= 0) + [target] * bool(site.town)
        tones = {state: "danger" if state in hostile else "text" for state in parties}
        tones |= dict.fromkeys(others, "second")
        return (
            place,
            *(Spot(self.capital_of(state), sentence_case(self.name_of(state)), tone=tone) for state, tone in tones.items()),
        )

    def _marker_of(self, crisis: int, target: int) -> Place:
        countries, placed = self.snapshot.crisis_countries(self.setting), adapter.with_places(self.scenario)
        markers = adapter.crisis_markers(self.snapshot, self._territory, self.capitals, placed, countries)
        return next((marker.at for marker in markers if marker.id == str(crisis)), self.capital_of(target))

    def alliance_map(self, palette: str, enemy: int = -1) -> MapView:
        """Return the map that shows all members, or all states if there are none."""
        capitals = [self.capital_of(state) for state in self.members or range(len(self.names.states))]
        return self.map_of(capitals, palette, enemy=enemy)

    @cached_property
    def wars(self) -> Wars:
        """The wars that are being fought. Those that the scenario only narrates have negative keys."""
        narrated = narrated_wars(self.scenario, self.names, self.space.world)
        return open_wars(self.space.world) | dict(enumerate(narrated, -len(narrated)))

    def _enemies(self, target: int, attacker: int) -> set[int]:
        """Return the states at war with a player and the attacker in a crisis; its target instead, if a player attacks."""
        played = {state for state, is_played in enumerate(self.space.world.states["played"]) if is_played}
        at_war = (state for parties in self.wars.values() if parties & played for state in parties)
        return {*at_war, target if attacker in played else attacker} - played - {-1}

    def map_of(
        self, subject: Iterable[Place], palette: str, target: int = -1, enemy: int = -1, is_fight: bool = False
    ) -> MapView:
        """Return the map around some places, in which `enemy` attacks `target`. Only members that are no enemies are blue.

        The map of a fight needs gold and red for its marks, so its target is blue, even for a player, and others are faded.
        """
        looks, states, entry = membership(palette), self.names.states, self.scenario.map
        hostile = self._enemies(target, enemy)
        allied = frozenset(states[state] for state in self.attending if state not in hostile)
        styles = dict.fromkeys(entry.wastelands, WASTELAND) | dict.fromkeys(allied, FADED_ALLY if is_fight else looks["member"])
        united = united_in(self.snapshot, self._territory.union)
        if not hostile and not is_fight:  # beside an enemy, red means only that
            styles |= {state: in_union(styles.get(state, looks["neutral"])) for state in united}
        styles |= {states[target]: TARGET if target in self.members else OUTSIDER} if target >= 0 else {}
        styles |= {states[state]: FADED_ENEMY if is_fight else ENEMY for state in hostile}
        styles |= {state: PLAYED for state, is_played in zip(states, self.space.world.states["played"], strict=True) if is_played}
        styles |= {states[target]: looks["member"]} if is_fight and target not in hostile else {}
        ground = BaseLayer(
            *self._territory.in_run(self.snapshot), tuple(sorted(styles.items())), looks["neutral"], allied,
            regions=entry.regions, united=united,
        )  # fmt: skip
        kind, subject = framing_of(self.scenario).kind, tuple(subject)
        if isinstance(kind, Albers) and any(degrees_apart((kind.middle, 0.0), (x, 0.0)) > UPRIGHT for x, _ in subject):
            kind = projection("natural_earth", middle=MIDDLE)
        return MapView(kind, ground, subject)
