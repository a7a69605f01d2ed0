"""The first screen of a campaign's summit: the charter's plates, and for each one the change that is on offer."""

from sim.game.briefs.records import Brief, Reading
from sim.game.briefs.summits import move_id, stands_on
from sim.game.turns.questions import Question
from sim.game.view.summit import Summit
from sim.gui.i18n import translate
from sim.gui.screens.play.plates import Plate, SummitPage, plates_of
from sim.gui.screens.play.prompts import Page, Prompt, stage_of, tiles_of
from sim.gui.screens.scene.stage import Stage


def _with_moves(seen: Summit, question: Question) -> tuple[Plate, ...]:
    plates, indices = [], iter(range(len(seen.entry.plate_steps)))
    for plate in plates_of(seen, seen.in_force()):
        chips = [plate.chips[0]]
        for chip, index in zip(plate.chips[1:], indices, strict=False):
            if question.move(id := move_id(reform := seen.reform(index))):
                after = seen.preview(reform)
                gain = round(reform.price.passes * max(0, round(after.kept) - round(seen.prospect().kept)))
                merit = gain, reform.price.passes > 0.5, round(after.help, 1), after.kept
                chips.append(chip._replace(move=id, kept=after.kept, merit=merit))
            elif chip.holds:
                chips.append(chip._replace(hint=translate("A later step rests on it.")))
            elif seen.at_home() < seen.entry.plate_steps[index][2].ties:
                chips.append(chip._replace(hint=translate("You have nothing left to tie to the alliance.")))
            else:
                chips.append(chip._replace(hint=translate("Adopt “{step}” first.", step=chips[-1].label)))
        plates.append(plate._replace(chips=tuple(chips)))
    return tuple(plates)


def _stage(seen: Summit, brief: Brief, palette: str) -> Stage:
    """Return a stage that leaves room for the plates: without the player's own chair, and with a short card."""
    kicker = brief.kicker if seen.crisis.recorded else translate("{summit} · an invented crisis", summit=brief.kicker)
    later = seen.next_crisis()
    readings = (*brief.readings, *([Reading(translate("In the next act"), "", detail=seen.say(later.title))] if later else ()))
    stage = stage_of(seen.game, seen.seat, brief._replace(kicker=kicker, note="", lines=(), readings=readings), palette)
    return stage._replace(seats=tuple(seat for seat in stage.seats if seat.state != seen.seat))


def summit_prompt(seen: Summit, question: Question, palette: str) -> Prompt:
    """Return how the choice of a step is shown. Each step's preview has the members' stands on it. Do it outside a frame."""
    (brief,), plates = question.briefs, _with_moves(seen, question)
    reforms = (seen.reform(index) for index in range(len(seen.entry.plate_steps)))
    previews = {
        move_id(reform): _stage(seen, brief._replace(stands=stands_on(seen, reform)), palette)
        for reform in reforms
        if question.move(move_id(reform))
    }
    best = max((chip for plate in plates for chip in plate.chips if chip.move), key=lambda chip: chip.merit)
    page = Page(previews[best.move], brief.ask, tiles_of(question, {**brief.captions}), "", previews)
    return Prompt(question, (page,), frozenset(), summit=SummitPage(plates, seen.prospect().kept))
