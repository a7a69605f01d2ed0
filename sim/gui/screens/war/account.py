"""The page between a calendar's last fight and its ending: how the fight ended and why, and what that has cost."""

from functools import partial
from typing import NamedTuple

from sim.game.review.calendar_review import CalendarResult, Expectation
from sim.game.review.crisis_account import CrisisAccount
from sim.game.session import Game
from sim.game.view.battlefield import end_title
from sim.game.view.calendar import Calendar
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.number_format import format_number
from sim.gui.screens.common.battle_result_text import story_words
from sim.gui.screens.common.calendar_text import OUTCOME_WORDS, UNKNOWN, format_points
from sim.gui.screens.common.icons import signed
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.tiles import GAP, Tile, draw_tile, place_tiles
from sim.gui.screens.war.page import FOOT, MARGIN
from sim.gui.screens.war.places import PlaceCard, draw_place, scenes_of, shares_of, whole_parts
from sim.report.names import sentence_case
from sim.vocab.number_format import percent

HEAD, TILES = 190.0, 176.0
"""The heights of the headline's picture and of the tiles."""
SURPRISE = 15.0
"""The points of security by which a result must miss its forecast to be called a surprise."""
TERMS_WORDS = {
    "accepted": "They accepted your offer of terms.",
    "refused": "They did not accept your offer of terms.",
    "withdrawn": "You offered terms, and withdrew them before they were accepted.",
}
FATE_WORDS = {
    "held": "Held", "returned": "Lost, and yours again", "lost": "Lost", "given_up": "Lost without being captured",
    "contested": "Split by the front line",
}  # fmt: skip
FATE_HUES = {"held": "good", "returned": "good", "lost": "danger", "given_up": "danger", "contested": "gold"}


class Foresight(NamedTuple):
    """The forecast of the answer that the player gave last: its day, the security, and the chance of losing all office."""

    day: int
    security: float
    falls: float


class AccountPage:
    """The account of the fight, for a game that is over."""

    def __init__(self, game: Game, seat: str, account: CrisisAccount, result: CalendarResult) -> None:
        """Present an account. `foresight` may be set afterwards."""
        self.game, self.seat, self.account, self.result = game, seat, account, result
        self.outcomes = Calendar(game, seat).outcomes()
        self.foresight: Foresight | None = None

    def draw(self, ui: Ui, morning: Expectation | None) -> bool:
        """Draw the page, and return whether the player has left it. `morning` is None until it has been rehearsed."""
        canvas, seen = Canvas(ui), self.account.seen
        page = canvas.page.inset(MARGIN, 0)
        row = Box(page.x, page.h - FOOT - TILES, page.w, TILES)
        places = Box(page.x, HEAD + 4, page.w, row.y - HEAD - 4 - GAP).columns(len(seen.places), GAP)
        tiles = [self.security_tile(), self.forecast_tile(morning)]
        parts = [
            partial(self.draw_head, canvas),
            *(partial(draw_place, canvas, card, box) for card, box in zip(self.cards(canvas), places, strict=True)),
            *(partial(draw_tile, canvas, tile, box, False) for tile, box in zip(tiles, place_tiles(tiles, row), strict=True)),
        ]
        ui.fill(ui.screen, NIGHT)
        for draw in parts[: ui.unfold("account", 1 + len(parts)) - 1]:  # each picture has a frame to itself
            draw()
        is_pressed = canvas.button("account.on", Box(row.right - 340, row.bottom + 10, 340, 42), translate("Go on"), True)
        return is_pressed or bool(ui.take("escape") or ui.take("space"))

    def story(self) -> tuple[str, str]:
        """Return the headline, and who gave way and why."""
        account, after = self.account, self.account.after
        terms = [translate(TERMS_WORDS[account.terms])] if account.terms else []
        if after is None:
            title = translate("The government falls") if self.result.has_fallen else translate("No end in sight")
            return title, " ".join([*terms, translate("The fighting goes on, and is counted as it stands today.")])
        title = end_title(after.seen, after.end, False, after.fates, self.game.names.language)
        if after.end == "held":
            terms.append(translate("In the end they gave way."))
        if after.stopped == "spent":
            terms.append(translate("Your forces could not go on." if account.is_spent else "The enemy could not go on."))
        if account.terms == "accepted" or after.stopped == "spent":
            after = after._replace(stopped="")  # it has been said more exactly
        return title, " ".join([*terms, story_words(after)])

    def draw_head(self, canvas: Canvas) -> None:
        """Draw the headline and the story on the start's picture."""
        c, game, (title, story) = canvas.colours, self.game, self.story()
        canvas.scene(bookmark_scene(game.scenario, game.setup.bookmark, self.seat), canvas.page._replace(h=HEAD), 0.5, 0, NIGHT)
        line = Box(MARGIN, 20, canvas.page.w - 2 * MARGIN, 22)
        canvas.text(line, f"{self.account.seen.title} · {format_day(game.day - 1)}".upper(), 15, c.text, "medium")
        canvas.text(line._replace(y=48, h=62), title, 48, c.text, "bold")
        canvas.paragraph(line._replace(y=118, w=min(line.w, 1100.0), h=HEAD - 118), story, 20, c.text)

    def cards(self, canvas: Canvas) -> list[PlaceCard]:
        """Return the locations with their fates."""
        seen, label = self.account.seen, translate("Share of what is at stake")
        return [
            PlaceCard(
                sentence_case(place.name), scene, translate(FATE_WORDS[fate]), getattr(canvas.colours, FATE_HUES[fate]),
                [(label, percent(share))],
            )
            for place, fate, scene, share in zip(seen.places, self.account.fates, scenes_of(seen), shares_of(seen), strict=True)
        ]  # fmt: skip

    def security_tile(self) -> Tile:
        """Return the sum that leads from 100 to the security that is scored."""
        security, dead = round(self.outcomes.security), round(self.account.seen.dead)
        losses = whole_parts(self.account.loss, 100 - security)
        ground, lives, earlier = (signed(-points, 0) if points else "0" for points in losses)
        figures = [("100", translate("at most")), (ground, translate("for lost ground")), (lives, translate("for the dead"))]
        figures += [(earlier, translate("for earlier fights"))] if earlier != "0" else []
        words = [translate_plural("{n} person was killed.", "{n} people were killed.", dead, n=format_number(dead))]
        if self.account.after is not None and self.account.after.end == "government_fallen":
            words.append(translate("A government that falls loses all its ground, whatever its forces still hold."))
        elif {"held", "returned"}.issuperset(self.account.fates):
            words.append(translate("Only the ground that you lack at the end counts, and you have all of it."))
        else:
            words.append(translate("Ground counts by its share of what the enemy came for. A split place counts half."))
        heading = translate("Why security is {n}", n=security)
        return Tile(heading, " ".join(words), [*figures, (f"= {security}", translate("security"))], hue="gold")

    def forecast_tile(self, morning: Expectation | None) -> Tile:
        """Return the result beside its last forecast, and what the crisis has done to the other outcomes."""
        known, security = self.foresight, self.outcomes.security
        if known is None and morning is not None:
            known = Foresight(morning.day, morning.outcomes.security, 0.0)
        figures = [
            (format_points(getattr(morning.standing, name), getattr(self.outcomes, name)) if morning else UNKNOWN,
             translate("{outcome} in the crisis", outcome=translate(label)).lower())
            for name, label in OUTCOME_WORDS.items() if name != "security"
        ]  # fmt: skip
        if known is None:
            return Tile(translate("What it cost"), "", figures)
        words = [translate("On {day} the forecast was security {n}.", day=format_day(known.day, False), n=round(known.security))]
        if known.falls >= 0.05:
            words.append(translate("The chance of losing all office was {chance}.", chance=percent(known.falls)))
        title, hue = translate("Much as expected"), "text"
        if known.falls >= 0.5 and self.outcomes.office <= 0.0:
            title, hue = translate("As feared"), "bad"
        elif abs(security - known.security) >= SURPRISE:
            is_better = security > known.security
            title, hue = (translate("Better than expected"), "good") if is_better else (translate("Worse than expected"), "bad")
            if is_better and known.falls >= 0.5 and self.outcomes.office > 0.0 and not self.account.was_commanded:
                title = translate("A lucky escape")
            if not self.account.was_commanded and self.foresight is not None:
                words.append(translate("You gave no answer after that: the difference is chance."))
        return Tile(title, " ".join(words), figures, hue=hue)
