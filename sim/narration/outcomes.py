"""What each outcome of a fight is called, in the chronicle, the article, the window and a batch's answer."""

import re
from typing import NamedTuple

import numpy as np

from sim.rules.vocab import kinds, theatre
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.utils.language.messages import Message, translatable

(
    CALM, PASSED, STAND_OFF, REPELLED, PREVAILED, TRUCE, PUT_DOWN, QUIET, KEPT, LOST_AGAIN, IN_POWER, TOPPLED, COMPROMISE,
    WAR_WON,
) = range(len(theatre.OUTCOMES), len(theatre.OUTCOMES) + 14)  # fmt: skip
"""Additional endings, used where the wording of a theatre outcome would be misleading.

A government that survives unrest has not "held ground". Without deaths there was a danger or a stand-off, not a fight. An
unsuccessful attacker has failed, however far the defender advanced, and after more than a year the defender has won a war.
Winning undelimited territory does not take land from the other side. A border clash ends in a truce, not a settlement. After a
coup, the defenders are those who seized power. A government whose successor has been reported is not reported to fall again.
"""


class Ending(NamedTuple):
    """How a fight ended, in untranslated words.

    Attributes:
        id: The key of the article's clause, after "end".
        templates: The chronicle's sentences. The first whose placeholders can be filled is used.
        title: Its label. An additional ending without one has that of the outcome which it rewords.
        tone: The colour of that label on a page.
        past: The label of an outcome in a review of a whole history.
    """

    id: str
    templates: tuple[str, ...]
    title: str = ""
    tone: str = ""
    past: str = ""

    @property
    def brief(self) -> str:
        """The English label as an item of a list, such as "front freezes"."""
        return re.sub("^(the|a) ", "", self.title.lower())


ENDINGS = {
    theatre.RUNNING: Ending("running", (), Message("The fighting goes on"), "words", Message("Still under way")),
    theatre.HELD_OUT: Ending(
        "held", translatable(("{who} holds its ground",), context="chronicle"),
        Message("The government holds"), "good", Message("The defenders held"),
    ),
    theatre.SETTLED: Ending("settled", translatable((
        "a settlement ends the fighting between {whom} and {who}", "a settlement ends the fighting in {who}",
    ), context="chronicle"), Message("A settlement"), "mission", Message("Settled by talks")),
    theatre.FROZEN_LINE: Ending("frozen", translatable((
        "the fighting between {whom} and {who} stops where the troops stand",
        "the fighting in {who} stops where the troops stand",
    ), context="chronicle"), Message("The front freezes"), "partly", Message("The front froze")),
    theatre.TERRITORY_LOST: Ending(
        "lost", translatable(("{who} loses territory to {whom}", "{who} loses territory"), context="chronicle"),
        Message("Land is ceded"), "bad", Message("Land was ceded"),
    ),
    theatre.GOVERNMENT_FALLEN: Ending(
        "fallen", translatable(("the government of {who} falls",), context="chronicle"),
        Message("The government falls"), "worst", Message("The government fell"),
    ),
    CALM: Ending("calm", translatable(("order returns in {who}",), context="chronicle"), Message("Order returns"), "good"),
    REPELLED: Ending(
        "repelled", translatable(("the attack by {whom} fails", "{who} holds its ground"), context="chronicle"),
        Message("The attack fails"), "good",
    ),
    KEPT: Ending(
        "kept", translatable(("those who seized power in {who} keep it",), context="chronicle"), Message("The coup stands"), "bad"
    ),
    LOST_AGAIN: Ending(
        "lost again", translatable(("those who seized power in {who} lose it",), context="chronicle"),
        Message("The coup is undone"), "good",
    ),
    COMPROMISE: Ending("compromise", translatable(("a compromise ends the unrest in {who}",), context="chronicle")),
    PASSED: Ending("passed", translatable(("the danger to {who} passes",), context="chronicle")),
    STAND_OFF: Ending("stand-off", translatable(("the stand-off between {whom} and {who} calms down",), context="chronicle")),
    WAR_WON: Ending("repelled", translatable(("{who} wins the war with {whom}", "{who} holds its ground"), context="chronicle")),
    PREVAILED: Ending("prevailed", translatable(("{whom} prevails", "{who} loses"), context="chronicle")),
    PUT_DOWN: Ending("put down", translatable(("the government of {who} prevails",), context="chronicle")),
    QUIET: Ending("quiet", translatable(("the attacks in {who} end",), context="chronicle")),
    TOPPLED: Ending("fallen", translatable(("the struggle in {who} ends with the old government gone",), context="chronicle")),
    IN_POWER: Ending("in power", translatable(("the government of {who} stays in power",), context="chronicle")),
    TRUCE: Ending("truce", translatable(
        ("a truce ends the fighting between {whom} and {who}", "a truce ends the fighting in {who}"), context="chronicle"
    )),
}  # fmt: skip
"""The words for each of `theatre.OUTCOMES`, and for each additional ending."""
BY_KIND = {
    theatre.HELD_OUT: {
        kinds.UNREST: CALM, kinds.INSURGENCY: PUT_DOWN, kinds.AGGRESSION: REPELLED, kinds.TERROR: QUIET, kinds.COUP: KEPT,
        kinds.ATROCITIES: IN_POWER,
    },
    theatre.SETTLED: {kinds.BORDER_CLASH: TRUCE, kinds.UNREST: COMPROMISE, kinds.TERROR: QUIET},
    theatre.GOVERNMENT_FALLEN: {kinds.COUP: LOST_AGAIN},
}  # fmt: skip
"""The ending that rewords an outcome in a kind of crisis."""


def outcome_label(outcome: int, kind: int = kinds.NO_CRISIS) -> Ending:
    """Return the ending whose title labels one of `theatre.OUTCOMES` in a kind of crisis."""
    kind = kinds.AGGRESSION if kind == kinds.BORDER_CLASH else kind  # no government is at stake in either
    ending = ENDINGS[BY_KIND.get(outcome, {}).get(kind, outcome)]
    return ending if ending.title else ENDINGS[outcome]


def ending_of(begun: np.record, ended: np.record, is_open_land: bool = False) -> int:
    """Return the key in `ENDINGS` for a crisis, given the chronicle's rows of its outbreak and of its outcome.

    `is_open_land` is true if the territory belongs to no member and has no agreed border.
    """
    outcome = int(ended.detail)
    ending = BY_KIND.get(outcome, {}).get(int(begun.detail), outcome)
    if ending == REPELLED and ended.day - begun.day > DAYS_IN_YEAR:
        return WAR_WON
    if ended.value < 1.0:
        ending = {PUT_DOWN: PASSED, TRUCE: STAND_OFF}.get(ending, ending)
    return PREVAILED if outcome == theatre.TERRITORY_LOST and is_open_land else ending
