"""The latest news, below the month box while time passes. Quiet months go by too quickly for notifications alone."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.notification_rules import kinds_with_policy
from sim.gui.screens.cards.card_history import draw_events
from sim.gui.view_state import View
from sim.report.events import ChronicleEvent

SHOWN = 5
DAYS = 300
"""How long an event stays in the box. Its date is shown without the year."""
LEAST = 150.0
"""The height below which the box is left out."""
ROUTINE = ("proposal opened", "force mobilised", "force arrived", "troops arrived", "appeal inadmissible")
"""Steps on the way to a result that is reported itself."""


def latest_news(view: View) -> list[ChronicleEvent]:
    """Return the most recent events since the game began that are set to notify, oldest first."""
    policies = view.app.settings.policies
    wanted = {*kinds_with_policy(policies, "note"), *kinds_with_policy(policies, "pause")} - set(ROUTINE)
    since = max(view.game.first_day, view.game.day - DAYS)

    def find() -> list[ChronicleEvent]:
        recent = view.headlines([one for one in view.events() if one.day >= since])
        return [one for one in recent if one.kind in wanted and not one.is_quiet][-SHOWN:]

    return view.read(("news", frozenset(wanted), view.count is None), find)


def news_box(ui: Ui, news: list[ChronicleEvent], box: Box) -> None:
    """Draw the news as a short timeline."""
    draw_events(ui, news, box, translate("News"), "table.news")
