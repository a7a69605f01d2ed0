"""What a campaign adds to the beats: each act's announcement and result, and the reasons at a summit's vote."""

from collections.abc import Iterator, Sequence

from sim.game.briefs.campaigns import announcement, points
from sim.game.briefs.summits import reform_title, stands_on
from sim.game.view.summit import Summit
from sim.game.watch.story import Story
from sim.gui.i18n import translate
from sim.gui.screens.play.prompts import stage_of
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch.beats import OUTCOME, Beat
from sim.rules.vocab.calendars import FULL

NEWS = "news"
"""The name of a beat that belongs to no crisis."""


class CampaignNews:
    """Follows a seat's campaign from the present day on."""

    def __init__(self, seen: Summit) -> None:
        self.seen, self._act = seen, seen.act
        self._titles: dict[int, str] = {}
        self._reasons: dict[int, dict[tuple[str, bool], str]] = {}
        """For each summit's motion by serial, a member's reason if it votes yes, and if it does not."""

    def crises(self) -> list[int]:
        """Return the serials of the announced crises that have begun."""
        return [*filter(None, map(self.seen.serial_of, self.seen.entry.pool))]

    def note_motion(self) -> int:
        """Remember the motion that has just been tabled, and return its serial or 0. Call this before time passes."""
        seen, world = self.seen, self.seen.game.space.world
        if serial := world.calendar["motion"].item(0):
            reform = seen.reform(seen.tabled)
            reasons = {(state, stand.tone == "good"): stand.reason for state, stand in stands_on(seen, reform).items()}
            paid = (state for state in reform.members if world.outcomes["is_paid"][seen.game.names.state(state)])
            self._titles[serial] = reform_title(seen, reform)
            self._reasons[serial] = reasons | {(state, True): translate("Gets its price") for state in paid}
        return serial

    def as_summit_vote(self, beat: Beat, motion: int) -> Beat:
        """Return a roll call with the proposal's own title and the reasons that the summit gave, if it is a summit's."""
        if motion not in self._titles:
            return beat
        stage, reasons, title = beat.stage, self._reasons[motion], self._titles[motion]
        stances = {
            seat.state: (seat.stance, reasons.get((seat.state, seat.stance.tone == "good"), ""))
            for seat in stage.seats
            if seat.stance is not None
        }
        before = stage.card_before and stage.card_before._replace(title=title, text="")
        stage = stage.with_stances(stances)._replace(card=stage.card._replace(title=title, text=""), card_before=before)
        return beat._replace(stage=stage)

    def opening(self, palette: str) -> Beat:
        """Return the announcement of the present act."""
        seen, game = self.seen, self.seen.game
        stage = stage_of(game, seen.seat, announcement(seen), palette)
        summits = sum(step.summit is not None for step in seen.entry.acts[seen.act].steps)
        blocks = (
            Block(translate("Summits before it"), str(summits), "gold", translate("Each can change one thing in the charter.")),
            Block(
                seen.say(seen.tokens.title), f"{seen.at_home()} / {seen.tokens.count}", "gold",
                translate("Any that you lend, or tie to the alliance, is missing on the day."),
            ),
        )  # fmt: skip
        return Beat(NEWS, stage._replace(aftermath=blocks), game.day, game.day)

    def with_acts(self, beats: Sequence[Beat], story: Story, palette: str) -> Iterator[Beat]:
        """Yield some beats with each act's result at the foot of its outcome, and then the announcement of a new act."""
        seen, results = self.seen, {one.serial: one for one in self.seen.results()}
        for beat in beats:
            if beat.name == OUTCOME and (result := results.get(beat.crisis)):
                at_home = seen.at_home(story.morning(result.day.toordinal()).space.world)
                kept = translate("You keep {share}", share=points(result.kept))
                blocks = (
                    Block(seen.say(result.crisis.label), kept, "gold", level=result.kept / FULL),
                    Block(seen.say(seen.tokens.title), f"{at_home} / {seen.tokens.count}", "gold"),
                )
                beat = beat._replace(stage=beat.stage._replace(aftermath=blocks))
            yield beat
        if seen.act != self._act and seen.stage == "open":
            self._act = seen.act
            yield self.opening(palette)
