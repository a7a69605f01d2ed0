"""The page between a calendar's last fight and its ending: how the fight ended and why, and what that has cost."""

from functools import partial

from sim.game.review.calendar_review import CalendarResult, Expectation, cost_in_office
from sim.game.review.crisis_account import CrisisAccount
from sim.game.session import Game
from sim.game.view.battlefield import end_title
from sim.game.view.calendar import Calendar
from sim.game.view.calendar_records import ENOUGH
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.number_format import format_number
from sim.gui.screens.common.battle_result_text import story_words
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.screens.summit.tiles import GAP, Tile, draw_tile
from sim.gui.screens.war.gauges import ROOM, Part, draw_parts
from sim.gui.screens.war.page import FOOT, MARGIN
from sim.gui.screens.war.places import PlaceCard, draw_place, scenes_of, shares_of, whole_parts
from sim.report.names import sentence_case
from sim.vocab.number_format import percent

HEAD, TILES = 180.0, 148.0
"""The heights of the headline's picture and of the tiles."""
CLOSE = 10.0
"""The points of security around `ENOUGH` within which an unfinished fight has no leader."""
TERMS_WORDS = {
    "accepted": "They accepted your offer of terms.",
    "refused": "They did not accept your offer of terms.",
    "withdrawn": "You offered terms, and withdrew them before they were accepted.",
}
FATE_WORDS = {
    "held": "Held or retaken", "returned": "Occupied, then given back", "lost": "Lost",
    "given_up": "Given up at the end", "contested": "Split by the front line",
}  # fmt: skip
COST_WORDS = {
    (True, True): "for reserves and the ruling", (True, False): "for reserves", (False, True): "for the rejected ruling",
    (False, False): "for other causes",
}  # fmt: skip
"""What else has cost office, by whether reserves were called up and whether the ruling was rejected."""
FATE_HUES = {"held": "good", "returned": "good", "lost": "danger", "given_up": "danger", "contested": "gold"}


class AccountPage:
    """The account of the fight, for a game that is over."""

    def __init__(self, game: Game, seat: str, account: CrisisAccount, result: CalendarResult) -> None:
        """Present an account."""
        self.game, self.seat, self.account, self.result = game, seat, account, result
        self.outcomes = Calendar(game, seat).outcomes()
        self.cost_of_defeat = cost_in_office(game, self.outcomes.security)

    def draw(self, ui: Ui, morning: Expectation | None) -> bool:
        """Draw the page, and return whether the player has left it. `morning` is None until it has been rehearsed."""
        canvas, seen = Canvas(ui), self.account.seen
        page = canvas.page.inset(MARGIN, 0)
        row = Box(page.x, page.h - FOOT - TILES, page.w, TILES)
        places = Box(page.x, HEAD + 4, page.w, row.y - HEAD - 4 - GAP).columns(len(seen.places), GAP)
        left, right = row.columns(2, GAP)
        parts = [
            partial(self.draw_head, canvas),
            *(partial(draw_place, canvas, card, box) for card, box in zip(self.cards(canvas), places, strict=True)),
            partial(self.draw_security, canvas, left),
            partial(self.draw_office, canvas, right, morning),
        ]
        ui.fill(ui.screen, NIGHT)
        for draw in parts[: ui.unfold("account", 1 + len(parts)) - 1]:  # each picture has a frame to itself
            draw()
        if morning is not None:
            words = translate(
                "As the crisis began, an appeal for troops gave a mean forecast of security {n}.",
                n=round(morning.outcomes.security),
            )
            canvas.text(Box(row.x, row.bottom + 10, row.w - 360, 42), words, 17, canvas.colours.second)
        is_pressed = canvas.button("account.on", Box(row.right - 340, row.bottom + 10, 340, 42), translate("Go on"), True)
        return is_pressed or bool(ui.take("escape") or ui.take("space"))

    def story(self) -> tuple[str, str]:
        """Return the headline, and who gave way and why."""
        account, after = self.account, self.account.after
        terms = [translate(TERMS_WORDS[account.terms])] if account.terms else []
        if after is None:
            lead = self.outcomes.security - ENOUGH
            title = translate("You have the upper hand" if lead > 0 else "They have the upper hand")
            title = translate("Neither side has the upper hand") if abs(lead) < CLOSE else title
            title = translate("The government falls") if self.result.has_fallen else title
            return title, " ".join([*terms, translate("The fighting goes on, and is counted as it stands today.")])
        # A place that is held at the end may have been lost and retaken, so the headline names none as having held.
        fates = tuple("returned" if fate == "held" else fate for fate in after.fates)
        title = end_title(after.seen, after.end, False, fates, self.game.names.language)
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
        canvas.text(line._replace(y=48, h=62), title, 48, c.good if self.outcomes.security >= ENOUGH else c.text, "bold")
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

    def draw_security(self, canvas: Canvas, box: Box) -> None:
        """Draw the sum that leads from 100 to the security that is scored."""
        security, dead = round(self.outcomes.security), round(self.account.seen.dead)
        ground, lives, earlier = whole_parts(self.account.loss, 100 - security)
        parts = [
            Part(security, translate("remain"), "good"), Part(ground, translate("for lost ground"), "danger"),
            Part(lives, translate("for the dead"), "violet"), Part(earlier, translate("for earlier fights"), "second"),
        ]  # fmt: skip
        words = [translate_plural("{n} person was killed.", "{n} people were killed.", dead, n=format_number(dead))]
        if self.account.after is not None and self.account.after.end == "government_fallen":
            words.append(translate("A government that falls loses all its ground, whatever its forces still hold."))
        elif {"held", "returned"}.issuperset(self.account.fates):
            words.append(translate("You have all your ground. Your own dead count as a share of your population."))
        elif self.account.shares_power:
            words.append(translate("The settlement lets your enemies govern what they held. A split place counts half."))
        else:
            words.append(translate("Ground counts by its share of what the enemy came for. A split place counts half."))
        draw_tile(canvas, Tile(translate("Why security is {n}", n=security), " ".join(words), ROOM, hue="good"), box, False)
        draw_parts(canvas, parts, box)

    def draw_office(self, canvas: Canvas, box: Box, morning: Expectation | None) -> None:
        """Draw the sum that leads from the office on the morning of the crisis to that which is scored."""
        office, safe = round(self.outcomes.office), round(self.game.setting.parameters["calendar_safe"].item(0))
        rule = translate("Security below {n} costs office, and so do reserves and a rejected ruling.", n=safe)
        words, parts = [rule], [Part(office, translate("remain"), "gold")]
        if morning is not None:
            words.insert(0, translate("You had {n} as the crisis began.", n=round(morning.standing.office)))
            lost = max(0, round(morning.standing.office) - office)
            other = lost - round(self.cost_of_defeat)
            other = other if other > 1 and not self.result.has_fallen else 0  # a single point may be rounding
            label = translate("for the government's fall" if self.result.has_fallen else "for the fight")
            cause = translate(COST_WORDS[self.account.has_called_up, self.account.is_rejected])
            parts += [Part(lost - other, label, "danger"), Part(other, cause, "violet")]
        draw_tile(canvas, Tile(translate("Why office is {n}", n=office), " ".join(words), ROOM, hue="gold"), box, False)
        draw_parts(canvas, parts, box)
