"""The first beat of a crisis: who asks for what, what the charter says, and which members waver."""

from datetime import date

from sim.gui.i18n import translate
from sim.gui.screens.scene.stage import Block, Card, Stage, Stance
from sim.gui.screens.watch import results
from sim.gui.screens.watch.beats import APPEAL, Beat, chamber_on, shown_ruling
from sim.gui.screens.watch.crisis_scene import CrisisScene
from sim.narration.names import sentence_case
from sim.narration.positions.reasons import CLOSE, DEEDS
from sim.rules.compiler import call
from sim.rules.vocab import kinds, law
from sim.rules.world.crises.cases import case_of, measures_in_crisis

TROOP_MEASURES = sum(1 << measure for measure in kinds.TROOPS)
MOST_MEMORIES, LEAST_MEMORY = 3, 0.25
"""How many members' memories of the target an appeal shows, and the least entry in a ledger that counts as one."""


def appeal_beat(scene: CrisisScene) -> Beat:
    """Return the appeal, or the outbreak if the target does not ask."""
    episode, chamber = scene.episode, scene.chamber
    values = {"state": scene.target, "organisation": chamber.called}
    if episode.appeal is None:
        kicker, stance = translate("No appeal"), Stance(translate("Does not ask"), "minus", "second")
        text = translate("{state} does not ask {organisation} for help.", **values)
    else:
        kicker, stance = translate("{state} appeals", **values), Stance(translate("Asks for help"), "megaphone", "blue")
        if episode.asked == kinds.COLLECTIVE_DEFENCE:
            kicker = translate("{state} invokes {article}", state=scene.target, article=chamber.article)
        text = translate("{state} asks {organisation} for {help}.", help=results.measure_words(episode.asked), **values)
    sentences = [_treaty_to_come(scene), text, _proposal(scene)]
    text = " ".join(sentence_case(sentence) for sentence in sentences if sentence)
    kicker = translate("Outside the alliance") if episode.appeal is None and episode.target not in chamber.members else kicker
    card = Card(scene.picture, kicker, scene.title, sentence_case(text), sentence_case(_law(scene)))
    seats = chamber.seats(chamber.attending, {}, worried=episode.target)
    origin = (Block("", detail=scene.origin),) if scene.origin else ()
    stage = Stage(card, scene.view, seats, (*scene.stakes, *origin), scene.spots)
    day = episode.asked_on
    memories, stances = _memories(scene), _waverers(scene)
    stances = {state: (stances.get(state), memories.get(state, "")) for state in stances.keys() | memories.keys()}
    stances[chamber.names.states[episode.target]] = stance, ""
    return Beat(APPEAL, stage.with_stances(stances), day, day)


def _treaty_to_come(scene: CrisisScene) -> str:
    """Return why another council than the alliance's hears this crisis, if its treaty is yet to take effect; else ""."""
    focus, day = scene.history.focus, scene.episode.day
    if scene.episode.council == focus or scene.chamber.space.world.organisations["in_force"][focus] <= day:
        return ""
    return translate("{treaty} is not yet in force.", treaty=scene.chamber.names.treaty(focus, day))


def _proposal(scene: CrisisScene) -> str:
    """Return a sentence if the council votes on troops for which the target has not asked; else ""."""
    vote = scene.episode.roll_call
    if vote is None or scene.episode.asked in kinds.TROOPS or vote.ruling.instrument not in kinds.TROOPS:
        return ""
    return translate("Troops are proposed all the same.")


def _waverers(scene: CrisisScene) -> dict[str, Stance]:
    """Return the members that are in doubt before they vote. How the others lean would give the result away."""
    vote = scene.episode.roll_call if scene.episode.answer != "no appeal" else None
    if vote is None:
        return {}
    votes = [one for one in shown_ruling(vote, scene.chamber.names).votes if one.choice not in ("absent", "barred")]
    is_played = scene.chamber.space.world.states["played"]
    states = (one.state for one in votes if abs(one.utility) < CLOSE and not is_played[scene.chamber.names.state(one.state)])
    return dict.fromkeys(states, Stance(translate("Wavering"), "circle-help", "gold"))


def _memories(scene: CrisisScene) -> dict[str, str]:
    """Return what the members remember of the target, for those in whose ledger it weighs most."""
    ledger = scene.chamber.space.world.pairs[:, scene.episode.target]
    members = [state for state in scene.chamber.members if ledger["deed"][state] in DEEDS and scene.episode.appeal is not None]
    members = [state for state in members if abs(ledger["deed_worth"][state]) >= LEAST_MEMORY]
    members = [state for state in members if scene.history.shows_deed(state, int(ledger["deed_day"][state]))]
    words = {}
    for state in sorted(members, key=lambda state: -abs(ledger["deed_worth"][state]))[:MOST_MEMORIES]:
        year = date.fromordinal(int(ledger["deed_day"][state])).year
        memory = translate(DEEDS[int(ledger["deed"][state])], state=scene.target, year=year)
        words[scene.chamber.names.states[state]] = sentence_case(memory)
    return words


def _law(scene: CrisisScene) -> str:
    """Return what the charter says of troops in this crisis."""
    chamber, world, council = scene.chamber, scene.chamber.space.world, scene.episode.council
    if scene.slot < 0:
        return ""
    case = call(case_of, world, council, scene.slot)
    lawful, if_ruled = call(measures_in_crisis, world, council, scene.slot)
    may_send = scene.episode.granted in kinds.TROOPS or (lawful & TROOP_MEASURES and scene.episode.answer != "ruled out")
    if scene.episode.target not in chamber.members and may_send:
        return translate("{article} protects only members, but the council may send a force abroad.", article=chamber.article)
    if scene.episode.target not in chamber.members:
        return translate("{article} protects only members.", article=chamber.article)
    if not world.crises["treaty_territory"][scene.slot] and not chamber.allows_defence(law.ABROAD):
        return translate("{article} covers the members' own territory. This fight is outside it.", article=chamber.article)
    if case == law.ATTACK and chamber.allows_defence(case):
        return translate("{article} says that an attack on one member is an attack on all.", article=chamber.article)
    if lawful & TROOP_MEASURES and _is_new_law(scene, case):
        return translate("The charter has changed: it now allows troops in such a case.")
    if lawful & TROOP_MEASURES and council != scene.history.focus:
        return translate("{organisation} may send troops in such a case, if its members agree.", organisation=chamber.called)
    if lawful & TROOP_MEASURES:
        return translate("The charter allows troops in such a case, if the council agrees.")
    if if_ruled & TROOP_MEASURES and case == law.BORDER:
        return translate(
            "Under {article}, an attack on one is an attack on all. A border incident is not.", article=chamber.article
        )
    if if_ruled & TROOP_MEASURES:
        return translate(
            "Under {article}, an attack on one is an attack on all, if it comes from abroad.", article=chamber.article
        )
    return translate("The charter allows no troops in such a case.")


def _is_new_law(scene: CrisisScene, case: int) -> bool:
    """Return whether the charter allowed no troops in a legal case at one of this council's last three crises."""
    earlier = [one.day for one in scene.history.episodes if one.council == scene.episode.council and one.day < scene.episode.day]
    return any(
        not chamber_on(scene.history, day, scene.episode.council).measures_in(case) & TROOP_MEASURES for day in earlier[-3:]
    )
