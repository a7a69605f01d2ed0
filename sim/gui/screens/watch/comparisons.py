"""Compare a watched history with others: its crisis under the other voting rule or with other draws, and its source."""

from sim.game.watch.history import History
from sim.game.watch.what_if import CONTINUATIONS
from sim.gui.i18n import translate
from sim.gui.screens.scene.stage import Block, Card, Stage
from sim.gui.screens.scene.war_records import Advance
from sim.gui.screens.watch import results
from sim.gui.screens.watch.fighting import occupied_words
from sim.gui.screens.watch.programme import Act, Replay
from sim.narration.crises import CrisisRecord
from sim.rules.vocab.number_format import percent


def with_samples(stage: Stage, samples: tuple[CrisisRecord, ...] | None) -> Stage:
    """Return a stage that says how its crisis ends with other draws. `samples` is None while they are simulated."""
    text = translate("The same crisis, simulated {n} times from its outbreak with other random numbers.", n=CONTINUATIONS)
    tally = results.shares_of(samples) if samples else (Block(translate("Simulating …")),)
    card = Card(stage.card.picture, translate("What if"), translate("How usual is this?"), text, tone="blue")
    return stage._replace(card=card, tally=tally, call_order=(), journeys=())


def with_both_rules(stage: Stage, replay: Replay, is_by_ballot: bool, has_variant: bool) -> Stage:
    """Return the outcome of a replay beside the original one."""
    rules = (translate("Under consensus"), translate("Under majority vote"))
    new, old = (rules[::-1] if is_by_ballot else rules) if replay.after is not None else (rules if is_by_ballot else rules[::-1])
    tally = [results.compared_result(replay.before, old)]
    tally += [] if replay.after is None else [results.compared_result(replay.after, new)]
    card = stage.card._replace(kicker=new, text=results.difference_words(replay.before, replay.after), tone="blue")
    note = translate("Only the rule differs, not the random numbers. Continue, or undo the replay.")
    if has_variant:
        note = translate("No refusal of troops in this history had a majority in favour. In a variant, the rule decides.")
    spots = tuple(spot._replace(detail="") for spot in stage.spots)  # the tally has the dead
    return stage._replace(card=card._replace(note=note), tally=tuple(tally), spots=spots)


def is_same_war(original: Act, replayed: Act) -> bool:
    """Return whether two acts show a war with the same end, and the same ground, forces and dead on the mornings of both."""
    first, second = (
        {
            day.day: (day.outcome, day.dead, day.forces, day.places["gained"].tolist())
            for beat in act.beats
            for day in (beat.stage.war.days if beat.stage.war else ())
        }
        for act in (original, replayed)
    )
    return (
        bool(first and second) and max(first) == max(second) and all(first[day] == second[day] for day in first.keys() & second)
    )


def with_same_war(comparison: Stage) -> Stage:
    """Return a comparison that says why its war was not shown again."""
    return comparison._replace(card=comparison.card._replace(title=translate("Nothing differs in the war")))


def with_fronts(comparison: Stage, original: Act | None, replayed: Act) -> Stage:
    """Return a comparison on the map of the front, if there is one under both rules.

    It has the lines at the end or, if no ground stays occupied under either rule, those of the furthest advance.
    """
    fronts = [(beat.stage, war) for one in (original, replayed) if one for beat in one.beats if (war := beat.stage.war)]
    fronts = [(stage, war) for stage, war in fronts if war.advances]
    if len(comparison.tally) < 2 or len(fronts) < 2:
        return comparison
    ends = [war.days[-1] for _, war in fronts]
    lines = [Advance(tuple(end.places["gained"].tolist()), "", translate("The final front")) for end in ends]
    lines = lines if any(any(line.gained) for line in lines) else [war.advances[0] for _, war in fronts]
    advances = tuple(
        line._replace(tone=tone, label=f"{line.label}: {block.heading.lower()}")
        for line, block, tone in zip(lines, comparison.tally, ("gold", "text"), strict=True)
    )
    tally = tuple(
        block._replace(detail=f"{block.detail}\n{occupied_words(end)}") for block, end in zip(comparison.tally, ends, strict=True)
    )
    (stage, war), card = fronts[1], comparison.card._replace(title=occupied_words(ends[1]))
    if ends[0].outcome == ends[1].outcome and ends[0].lost != ends[1].lost:
        card = card._replace(text=translate("The rule changes where the front stops."))
    war = war._replace(days=(ends[1]._replace(forces=(), landing=-1),), advances=advances)
    return comparison._replace(card=card, tally=tally, map=stage.map, war=war)


def source_block(history: History, follows_source: bool, share: float | None) -> Block:
    """Return whether a history follows the scenario's source, and the `share` that do once it is known."""
    if any(occasion.is_historical for occasion in history.record.values()):
        result = translate("Follows the record" if follows_source else "Leaves the record")
    else:
        result = translate("Follows the story that this world is based on" if follows_source else "Goes its own way")
    detail = ""
    if share is not None:
        alike = percent(round(share if follows_source else 1.0 - share, 2))
        detail = translate("So do {share} of simulated histories.", share=alike)
    detail = f"{detail} {translate('Single crises and votes can differ.')}".strip() if follows_source else detail
    return Block(translate("In its main facts, this history"), result, "gold", detail)
