"""The words of an answer for frequencies, kinds of help and the ends of fights."""

from collections.abc import Sequence

from rich.cells import cell_len, set_cell_size

from sim.experiments.formatting.numbers import percentage
from sim.narration.outcomes import outcome_label
from sim.rules.vocab.kinds import CRISIS_KINDS
from sim.rules.vocab.theatre import OUTCOMES

NEARLY_ALWAYS = 0.9
"""The share from which a sentence needs no adverb."""
LONGEST_TITLE = 78
REQUESTS = {"words": "a statement", "mission": "a mission"}
"""The classes of measures that need other words after "asks for"."""
HELP = {
    "troops": "troops", "own_help": "its patron's own troops", "troops_promised": "granted, none arrive", "aid": "aid",
    "sanctions": "sanctions", "mission": "a mission", "words": "only words", "nothing": "nothing",
}  # fmt: skip
"""What may come, strongest first."""
OBSTACLES = {
    "too_few_ayes": "too few members {often}vote for it",
    "no_payers": "too few members are {often}willing to pay",
    "withdrawn": "the motion is {often}withdrawn for lack of support",
    "delay": "the council {often}does not decide in time",
    "no_vote": "the request is {often}not put to a vote",
}
ABSENCES = {
    "stayed_home": "{states} {often}{stay} at home",
    "overtaken": "the crisis {often}ends before any troops arrive",
    "called_off": "the force is {often}called off before it arrives",
}
"""Why a granted force does not come, by the name of the `Ground`."""
BARS = {
    "domestic affair": "it is a domestic matter",
    "outside treaty territory": "the treaty does not cover that land",
    "border incident": "it is only a border incident",
    "quarrel between members": "both sides are members",
    "no mandate of the arbiter": "it lacks an international mandate",
    "no such instrument": "the alliance has no such force",
    "target took part as aggressor": "that state began the war",
    "not a member": "that state is no member",
    "no armed attack": "it is no armed attack",
}
"""The legal refusals whose stored names do not read as a reason."""
OUTCOME_ORDER = ("held", "settled", "running", "frozen_line", "territory_lost", "government_fallen")
ATTACKS = ("aggression", "border_clash")


def outcome_words(kind: str) -> dict[str, tuple[str, str]]:
    """Return the label and the tone of each outcome in a kind of crisis, from the best for the side that holds."""
    labels = {name: outcome_label(OUTCOMES.index(name), CRISIS_KINDS.index(kind)) for name in OUTCOME_ORDER}
    return {name: (label.brief, label.tone) for name, label in labels.items()}


def how_often(share: float) -> str:
    """Return the adverb for a share above 0 with a space after it, or "" from `NEARLY_ALWAYS` on."""
    if share > 0.5:
        return "" if share >= NEARLY_ALWAYS else "usually "
    return "often " if share >= 0.3 else "sometimes " if share >= 0.1 else "seldom "


def in_runs(share: float, noun: str = "run") -> str:
    """Return a share of runs as a phrase, such as "in 12 % of runs" or "in no run"."""
    return f"in no {noun}" if share == 0.0 else f"in every {noun}" if share == 1.0 else f"in {percentage(share)} % of {noun}s"


def times(mean: float) -> str:
    """Return a mean count above 0 as a phrase, such as "once" or "2.5 times"."""
    number = f"{mean:,.0f}" if mean >= 9.95 else f"{mean:.1f}".removesuffix(".0") if mean >= 0.1 else f"{mean:.1g}"
    return {"1": "once", "2": "twice"}.get(number, f"{number} times")


def counted(number: int, noun: str) -> str:
    """Return a number with a noun whose plural ends in s."""
    return f"{number:,} {noun}{'s' * (number != 1)}"


def roughly(number: float) -> str:
    """Return a simulated number of persons to two digits."""
    return f"{float(f'{number:.2g}'):,.0f}"


def briefly(names: Sequence[str]) -> str:
    """Return one or two names, or the first with the number of the others."""
    return " and ".join(names) if len(names) <= 2 else f"{names[0]} and {len(names) - 1} others"


def short_title(title: str, room: int = LONGEST_TITLE) -> str:
    """Return a text that takes at most `room` columns, cut at a word if it is longer."""
    if cell_len(title) <= room:
        return title
    start = set_cell_size(title, room - 2)
    return (start.rpartition(" ")[0].rstrip(" ,:;") or start[:-1]) + "..."
