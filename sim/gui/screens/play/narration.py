"""What has happened since a game's last question, as the beats that a spectator would have seen."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from sim.game.briefs.records import Brief
from sim.game.core.goals import Goal
from sim.game.review.calendar_review import graded_seat
from sim.game.review.crisis_account import account_of
from sim.game.session import Game
from sim.game.turns.questions import PLAN, VOTE, Question
from sim.game.view.appeals import Appeals, calendar_of
from sim.game.view.calendar import Calendar
from sim.game.view.situation import gauges_of
from sim.game.view.summit import Summit
from sim.game.watch.played import PlayedStory
from sim.gui.headlines import CHOSEN, HAPPENED, headlines
from sim.gui.i18n import translate
from sim.gui.screens.play import news
from sim.gui.screens.play.answers import count_words
from sim.gui.screens.play.appeal_news import AppealNews, with_memories
from sim.gui.screens.play.beat_queue import BeatQueue
from sim.gui.screens.play.campaign_news import NEWS, CampaignNews
from sim.gui.screens.play.fight_news import FightNews, cut_short
from sim.gui.screens.play.meter_news import NOTABLE, Shift, record_meters, shifts_between, shifts_block
from sim.gui.screens.play.notices import in_pages, notices
from sim.gui.screens.play.prompts import Page, stage_of
from sim.gui.screens.scene.stage import Block
from sim.gui.screens.watch.beats import BRIDGE, DEPLOYMENT, FIGHTING, OUTCOME, ROLL_CALL, Beat
from sim.gui.screens.watch.bridges import bridge_between
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.fighting import LostLand
from sim.gui.screens.watch.vote import is_contested_renewal, roll_call_of
from sim.narration.crises import CrisisRecord, has_stands
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.rules.vocab.cards import LEVELS

HEADLINE_WORDS, ASIDE_WORDS = 20, 26
"""The room beside a card for the scenario's events, or else for a result."""
LINE_WORDS = 10
"""The room beside any question for a single line of news."""


class Report(NamedTuple):
    """What has happened between two questions.

    Attributes:
        current: The index of the first beat for which today's gauges are true.
        aside: News that stands beside the next question, since it is too slight for a beat.
        shifts: How the meters of the seat that is asked have moved since its last question.
    """

    beats: list[Beat]
    current: int
    aside: tuple[Block, ...]
    shifts: tuple[Shift, ...]


class Narration:
    """Follows a game from the present day on.

    Attributes:
        story: The game as of the last call of `catch_up`.
    """

    def __init__(self, game: Game) -> None:
        self.game, self.story = game, PlayedStory(game, game.day)
        self._day, self._rulings, self._events = game.day, game.seen_rulings, game.seen_events
        self._noticed = game.seen_events
        self.fights, self._lost_land = FightNews(game.last_day), LostLand()
        for entry in (entry for entry in game.past_orders if (entry["kind"], entry["by"]) == ("command", "person")):
            self.fights.seats[entry["subject"]] = entry["state"]
        self._motions: set[int] = set()
        """The serials of the motions that were put to a player."""
        self._queue = BeatQueue(game, self.story)
        self._results = {state: len(cabinet.ledger.told) for state, cabinet in game.cabinets.items()}
        self._goals = {key for key, _ in self._decided_goals()}
        self._asked: tuple[str, int, int] | None = None
        """The seat and day of the last question, and how many consequences of its calendar had been shown by then."""
        self._present: AppealNews | None = None
        self._earlier: AppealNews | None = None
        """What the open question and the one before have promised, in a calendar of appeals."""
        self._has_account = game.is_over
        self._visit = ""
        """What the last answer has done, if it was a visit. Its preview has shown the rest."""
        self._meters = {seat: record_meters(game, seat) for seat, cabinet in game.cabinets.items() if not cabinet.has_calendar}
        self._question: Question | None = None
        """The question that the last report led up to."""
        summits = (Summit(game, seat) for seat in game.seats.people)
        self._campaign = next((CampaignNews(seen) for seen in summits if seen.exists), None)

    def note(self, question: Question) -> None:
        """Note a question that is being put. It stands in for its crisis's appeal, and its vote will be shown."""
        self._queue.skip_appeals(brief.crisis for brief in question.briefs)
        self.story.involved.update(brief.crisis for brief in question.briefs)
        if question.kind == PLAN:
            self.fights.seats[int(question.turn.subject)] = question.seat
        elif any(move.id.startswith("send:") for move in question.answers):  # an ally may never be asked for a plan
            self.fights.seats[question.briefs[0].crisis] = question.seat
        if question.kind == VOTE:
            self._motions.add(int(question.turn.subject))
        calendar = calendar_of(self.game, question.seat)
        self._asked = (question.seat, self.game.day, len(calendar.consequences())) if calendar.exists else None
        self._present = AppealNews(calendar) if isinstance(calendar, Appeals) and calendar.stage == "open" else None

    def answered(self, palette: str) -> list[Beat]:
        """Return what the answer to the last question has done to a calendar. Call this before time passes."""
        asked, self._asked, self._earlier = self._asked, None, self._present
        if self._campaign is not None and (motion := self._campaign.note_motion()):
            self._motions.add(motion)
        if asked is None or asked[1] != self.game.day:
            return []
        calendar = calendar_of(self.game, asked[0])
        followed = calendar.consequences()[asked[2] :]
        if isinstance(calendar, Appeals):
            self._visit = news.visit_text(calendar, followed)
            return []
        brief = news.calendar_news(calendar, followed)
        return [] if brief is None else [self._news_beat(asked[0], brief, palette)]

    def with_lost_land(self, page: Page) -> Page:
        """Return a page of today's question with the land that earlier wars have left occupied."""
        stage = self._lost_land.drawn_on(page.stage, self.story, self.game.day)
        return page._replace(stage=stage, previews={id: one._replace(map=stage.map) for id, one in page.previews.items()})

    def _with_aftermath(self, beat: Beat) -> Beat:
        return beat if self._earlier is None else self._earlier.with_aftermath(beat)

    def _with_reasons(self, beat: Beat, target: int) -> Beat:
        """Return a beat of a crisis. A roll call gets the reasons that only a calendar of appeals knows."""
        entry = self.game.scenario.calendar
        if beat.name != ROLL_CALL or entry is None or not entry.appeals or entry.state not in self.game.cabinets:
            return beat
        if target == self.game.names.state(entry.state):
            return with_memories(Appeals(self.game, entry.state), beat)
        return beat if self._earlier is None else self._earlier.with_objector(beat)

    def opening(self, palette: str) -> list[Beat]:
        """Return a campaign's announcement, or the goals of a lone player without a calendar, on its first morning."""
        game, cabinets = self.game, [*self.game.cabinets.values()]
        if self._campaign is not None and game.day == game.first_day:
            return [self._campaign.opening(palette)]
        if len(cabinets) != 1 or game.day > game.first_day or cabinets[0].has_calendar or not game.goals(cabinets[0].state):
            return []
        beat = self._news_beat(cabinets[0].state, news.opening_news(game, cabinets[0]), palette)
        return [beat._replace(stage=beat.stage._replace(aftermath=news.goal_terms(game, cabinets[0].state)))]

    def headlines(self, seat: str) -> str:
        """Return the latest of the scenario's own events since the last call, as far as a few words allow."""
        game, heard, self._events = self.game, self._events, self.game.seen_events
        texts = [
            one.text for one in headlines(game.events[heard:], game.scenario, game.names, seat) if one.kind in (HAPPENED, CHOSEN)
        ]
        while len(" ".join(texts).split()) > HEADLINE_WORDS:
            del texts[0]
        return "\n".join(map(sentence_case, texts))

    def _news_beat(self, seat: str, brief: Brief, palette: str) -> Beat:
        game, is_shared = self.game, len(self.game.seats.people) > 1
        if is_shared:  # another player may be at the screen, so the seat is named and nobody is "you"
            brief = brief._replace(kicker=game.names.text("states", game.names.state(seat)))
        return Beat(NEWS, stage_of(game, None if is_shared else seat, brief, palette), game.day, game.day)

    def _decided_goals(self) -> list[tuple[tuple[str, str], Goal]]:
        """Return the players' decided goals by seat and name. Those of a calendar are the matter of its ending."""
        seats = [seat for seat in self.game.cabinets if not Calendar(self.game, seat).exists]
        return [((seat, goal.name), goal) for seat in seats for goal in self.game.goals(seat) if not goal.is_open]

    def _goal_beats(self, palette: str) -> Iterator[Beat]:
        """Yield the goals that have not been shown, each on the day that decided it."""
        game = self.game
        for key, goal in self._decided_goals() if not game.is_over else ():
            if key not in self._goals:
                self._goals.add(key)
                day = (goal.decided or goal.day).toordinal()
                yield self._news_beat(key[0], news.goal_news(game, goal), palette)._replace(day=day, last_day=day)

    def _account_beats(self, palette: str) -> Iterator[Beat]:
        """Yield the end of a calendar, once."""
        game = self.game
        if game.is_over and not self._has_account and (seat := graded_seat(game)) and (account := account_of(game, seat)):
            self._has_account = True
            office = self.story.morning(game.day - 1).space.world.outcomes["office"].item(game.names.state(seat))
            calendar = Calendar(game, seat)
            self.fights.seats[calendar.crisis()] = seat
            yield self._news_beat(seat, news.account_news(calendar, account, office), palette)._replace(crisis=calendar.crisis())

    def catch_up(self, question: Question | None, answer: str, palette: str) -> Report:
        """Return what has happened from the `answer` with this title until a question, in order of time.

        That simulates days again, so do it outside a frame.
        """
        game, shifts = self.game, self._shifts(question)
        notable = [shift for shift in shifts if shift.size >= NOTABLE]
        happenings: list[Beat | news.Item] = [
            *self._new_results(),
            *self._crisis_beats(answer, palette),
            *self._goal_beats(palette),
        ]
        happenings.sort(key=lambda one: one.day)
        aside: tuple[Block, ...] = ()
        if happenings and not notable and isinstance(last := happenings[-1], news.Item) and self._fits_beside(question, last):
            if len(happenings) == 1 or isinstance(happenings[-2], Beat):
                aside = (Block(translate("What came of it"), last.title, "gold", last.text),)
                happenings.pop()
        beats = [*self._gathered(happenings, palette)]
        if self._visit and question is not None and Calendar(game, question.seat).exists:
            aside, self._visit = (Block(translate("Earlier"), detail=self._visit),), ""
        account = [*self._account_beats(palette)]
        pages = [] if account else self._meanwhile(question, palette)
        lines = [line for page in pages for _, line in page.stage.card.lines]
        if question is not None and len(lines) == 1 and not notable and count_words(lines[0]) <= LINE_WORDS:
            aside = (*aside, Block("", detail=lines[0]))
        else:
            beats += pages
        is_current = bool(beats) and beats[-1].name == NEWS and beats[-1].day == game.day
        if notable and beats and beats[-1].name in (NEWS, BRIDGE, OUTCOME) and beats[-1].day >= game.day - 1:
            beats[-1], is_current = _with_shifts(beats[-1], notable), True
        elif notable:
            aside = (shifts_block(notable),)
        asked = account[0].crisis if account else question.briefs[0].crisis if question is not None and question.briefs else 0
        beats = self.fights.among(beats, self.story, self._day, asked or self._unfinished_fight(), palette)
        if game.is_over and beats:
            beats[-1] = cut_short(beats[-1])
        is_current = is_current and beats[-1].name != FIGHTING
        if self._campaign is not None:
            beats = [*self._campaign.with_acts(beats, self.story, palette)]
            is_current = bool(beats) and beats[-1].name == NEWS
        if account and beats and beats[-1].name == FIGHTING:  # the account stands on the map of its fight
            fight, closing = beats.pop(), account[0].stage
            account = [
                fight._replace(
                    stage=fight.stage._replace(card=closing.card._replace(note_icon="heart-pulse"), tally=closing.tally)
                )
            ]
        shown = [
            beat._replace(stage=self._lost_land.drawn_on(beat.stage, self.story, beat.day))
            for beat in _in_sequence([*beats, *account], self._day, game.day)
        ]
        self._day, self._question = game.day, question
        return Report(shown, len(beats) - is_current, aside, shifts)

    def _meanwhile(self, question: Question | None, palette: str) -> list[Beat]:
        """Return the warnings since the last call, and who has joined, left or lost office. A fight is not interrupted."""
        game = self.game
        bridge = bridge_between(self.story, self._day, game.day, palette) if self._day < game.day else None
        lines = [*bridge.stage.card.lines] if bridge is not None else []
        if question is not None and question.kind != PLAN:
            heard, self._noticed = self._noticed, game.seen_events
            for seat in game.seats.people:
                lines += [line for line in notices(self.story, game.events[heard:], seat) if line not in lines]
        if not lines or (bridge is not None and len(lines) == len(bridge.stage.card.lines)):
            return [*filter(None, [bridge])]
        assert question is not None
        briefs = (Brief(translate("Meanwhile"), "", "", "", {}, lines=page, picture="hall") for page in in_pages(lines))
        return [
            Beat(BRIDGE, stage_of(game, None if len(game.seats.people) > 1 else question.seat, one, palette), game.day, game.day)
            for one in briefs
        ]

    def _unfinished_fight(self) -> int:
        """Return the serial of a player's crisis that has outlasted the game, and follow its fight; else 0."""
        story, seats = self.story, self.fights.seats
        running = [one.serial for one in story.episodes if one.ending is None and self.game.is_over]
        serial = max((one for one in running if one in seats or one in story.involved), key=seats.__contains__, default=0)
        if serial:
            seats.setdefault(serial, next(iter(self.game.seats.people), ""))
        return serial

    def _shifts(self, question: Question | None) -> tuple[Shift, ...]:
        if question is None or question.kind == PLAN or (before := self._meters.get(question.seat)) is None:
            return ()
        if gauges_of(self.game, question.seat):  # they take the place of the meters
            return ()
        self._meters[question.seat] = record_meters(self.game, question.seat)
        return tuple(shifts_between(self.game, before, self._meters[question.seat]))

    def _new_results(self) -> Iterator[news.Item]:
        for seat, cabinet in self.game.cabinets.items():
            results, self._results[seat] = cabinet.ledger.told[self._results[seat] :], len(cabinet.ledger.told)
            yield from news.result_items(cabinet, results)

    def _fits_beside(self, question: Question | None, item: news.Item) -> bool:
        """Return whether a question of the same seat in a campaign leaves room for a result."""
        if question is None or question.kind == PLAN or question.seat != item.seat or item.seat not in self._meters:
            return False
        brief = question.briefs[0]
        room = 0 if brief.readings else ASIDE_WORDS if brief.card else LINE_WORDS
        return len(f"{item.title} {item.text}".split()) <= room

    def _gathered(self, happenings: Sequence[Beat | news.Item], palette: str) -> Iterator[Beat]:
        """Yield the beats, and between them one for every few consecutive results of a seat."""
        for seat, group in groupby(happenings, key=lambda one: one.seat if isinstance(one, news.Item) else ""):
            run = [*group]
            yield from (one for one in run if isinstance(one, Beat))
            items = [one for one in run if isinstance(one, news.Item)]
            for first in range(0, len(items), news.MOST_RESULTS):
                few = items[first : first + news.MOST_RESULTS]
                day = self.game.day if few[-1] is happenings[-1] and not self.game.is_over else few[-1].day
                yield self._news_beat(seat, news.results_news(few), palette)._replace(day=day, last_day=day)

    def _with_answer(self, beat: Beat, answer: str, crisis: int, motion: int = -1) -> Beat:
        """Return a beat of a campaign with the last answer at its foot, if that was about its crisis or its motion."""
        asked = self._question
        if asked is None or not answer or [*self._meters] != [asked.seat]:
            return beat
        is_answered = (asked.kind, asked.turn.subject) == (VOTE, motion) or crisis in (brief.crisis for brief in asked.briefs)
        return beat._replace(stage=beat.stage._replace(aftermath=(answer_block(answer),))) if is_answered else beat

    def _crisis_beats(self, answer: str, palette: str) -> list[Beat]:
        """Return the beats of the votes and crises since the last call."""
        for serial in self._campaign.crises() if self._campaign is not None else ():
            self.story.involved.add(serial)
            self.fights.seats[serial] = self.game.names.states[self.game.space.world.calendar["state"].item(0)]
        story = self.story = self.story.today()
        beats, tabled = [], story.events[story.events["kind"] == kinds.E_PROPOSAL_OPENED]
        own = {row["subject"] for seat in self._meters for row in tabled[tabled["who"] == story.names.state(seat)]}
        for vote in story.rulings[self._rulings :]:
            is_own = vote.ruling.crisis <= 0 and vote.ruling.serial in own
            is_own = is_own or (is_contested_renewal(vote) and story.names.states[vote.ruling.target] in self.game.seats.people)
            if (is_own or vote.ruling.serial in self._motions) and has_stands(vote):
                beat = self._with_reasons(roll_call_of(story, vote, palette), int(vote.ruling.target))
                beat = beat if self._campaign is None else self._campaign.as_summit_vote(beat, int(vote.ruling.serial))
                beats.append(self._with_answer(beat, answer, -1, int(vote.ruling.serial)))
        for episode in story.episodes:
            if due := self._queue.take(story, episode):
                if episode.roll_call is not None and episode.roll_call.ruling.serial in self._motions:
                    due = [name for name in due if name != ROLL_CALL]
                due = [name for name in due if name != self._superfluous(episode, due)]
                for beat in filter(None, map(EpisodeBeats(story, episode, palette).beat, due)):
                    beat = self._with_reasons(beat._replace(opened=episode.day), episode.target)
                    beats.append(self._with_answer(beat, answer, episode.serial))
        self._rulings = len(story.rulings)
        return [self._with_aftermath(one) if one.name == OUTCOME else one for one in beats]

    def _superfluous(self, episode: CrisisRecord, due: Sequence[str]) -> str:
        """Return the beat of a crisis that the next one would repeat in a game with a calendar, or ""."""
        game, seat = self.game, graded_seat(self.game)
        if not seat or OUTCOME not in due:
            return ""
        calendar = Calendar(game, seat)
        if calendar.stage != "open" and episode.serial == calendar.crisis():
            return OUTCOME if game.is_over and account_of(game, seat) else ""
        return DEPLOYMENT if calendar.entry.appeals else ""  # the outcome says who came


def _in_sequence(beats: Sequence[Beat], since: int, until: int) -> Iterator[Beat]:
    """Yield the beats between two questions with dates that run forward. Late news has the date on which it is shown."""
    for beat, following in zip(beats, [*(one.day for one in beats[1:]), until], strict=False):
        day = max(since, min(beat.day, until))
        since = max(day, min(beat.last_day, following, until))
        # Troops cover only a part of their way if the next screen comes before they arrive.
        slower = max(1, beat.last_day - beat.day) / max(0.5, since - beat.day) if since < beat.last_day else 1.0
        journeys = tuple(one._replace(arrives=one.arrives * slower) for one in beat.stage.journeys)
        yield beat._replace(day=day, last_day=since, stage=beat.stage._replace(journeys=journeys))


def _with_shifts(beat: Beat, shifts: Sequence[Shift]) -> Beat:
    """Return a beat with changes of the meters at its foot."""
    blocks = (*beat.stage.aftermath, *(shift.block() for shift in shifts))
    return beat._replace(stage=beat.stage._replace(aftermath=blocks[-len(LEVELS) :]))


def answer_block(title: str) -> Block:
    """Return the reminder of the player's last answer."""
    return Block(translate("Your last answer"), title, "gold")
