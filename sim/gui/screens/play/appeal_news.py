"""What a calendar of appeals adds to the beats: where an answer leaves the player, and why an ally votes as it does."""

from sim.game.briefs.chapters import WELCOME, brigade_reading, deeds_for, help_reading, memory_of
from sim.game.briefs.wording import help_arrows, help_change
from sim.game.view.appeals import Appeals
from sim.gui.i18n import translate
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch.beats import Beat


class AppealNews:
    """Remembers what one question before the player's own crisis has promised."""

    def __init__(self, calendar: Appeals) -> None:
        self._calendar, self._before = calendar, calendar.position().help
        ballots = (preview for preview in calendar.previews().values() if preview.order.kind == "vote")
        self._promised = {preview.order.option: preview.cases[0].help for preview in ballots}
        self._appeal = len(calendar.appeals()) - 1

    def with_aftermath(self, beat: Beat) -> Beat:
        """Return a beat with where it leaves the player, while its own crisis is still to come."""
        if self._calendar.stage != "open":
            return beat
        help, brigade = help_reading(self._calendar), brigade_reading(self._calendar)
        if self._was_bloodless():
            brigade = brigade._replace(detail=f"{translate('Worn by the tour; nobody fell')}\n{brigade.detail}".strip())
        blocks = Block(*help[:3], self._change(), level=help.level), Block(*brigade[:4])
        return beat._replace(stage=beat.stage._replace(aftermath=blocks))

    def _was_bloodless(self) -> bool:
        """Return whether the answer sent the brigade to a crisis that has since closed without casualties for it."""
        if not self._promised or self._calendar.game.space.world.calendar["chapter"].item(0) == self._appeal:
            return False
        tour = self._calendar.appeals()[self._appeal]
        return tour.sent > 0.0 and not tour.casualties

    def _change(self) -> str:
        """Repeat the answer's preview. The vote, the fight and the passing weeks move the chance too, and stand apart."""
        calendar = self._calendar
        now = calendar.position().help
        promised = self._promised.get(calendar.appeals()[self._appeal].choice, now) if self._promised else now
        if not (later := help_arrows(promised, now)):
            return help_change(self._before, promised, calendar.game.names.language).text
        if own := help_arrows(self._before, promised):
            return translate("Your answer {own}, events beyond your control {later}", own=own, later=later)
        return translate("Events beyond your control {later}", later=later)

    def with_objector(self, beat: Beat) -> Beat:
        """Return a roll call in which the objector gives its own reason, since its motives did not decide."""
        if not self._promised or not (appeal := self._calendar.appeals()[self._appeal]).objector:
            return beat
        reason = self._calendar.say(appeal.entry.objectors[appeal.objector])
        stances = {seat.state: (seat.stance, reason) for seat in beat.stage.seats if seat.state == appeal.objector}
        return beat._replace(stage=beat.stage.with_stances(stances))


def with_memories(calendar: Appeals, beat: Beat) -> Beat:
    """Return the roll call in the player's own crisis. An ally cites a deed of the player if that fits its vote."""
    stances = {}
    for seat in beat.stage.seats:
        helps = seat.stance is not None and seat.stance.tone == "good"
        if seat.stance is not None and any((deed in WELCOME) == helps for deed in deeds_for(calendar, seat.state)):
            _, bracket, remark = seat.reason.partition(" (")
            stances[seat.state] = seat.stance, memory_of(calendar, seat.state, helps) + bracket + remark
    return beat._replace(stage=beat.stage.with_stances(stances))
