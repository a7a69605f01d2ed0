"""The brief of a vote on whether a council's force stays in a fight."""

from sim.game.briefs import wording
from sim.game.briefs.records import Brief, Effect
from sim.game.diplomacy.motion_view import MotionReading
from sim.game.view.council import Council
from sim.rules.orders.prices import open_motion_index
from sim.utils.language.translation import translate


def as_renewal(council: Council, motion: MotionReading, brief: Brief) -> Brief:
    """Return the `brief` of a vote, reworded for a renewal. A member that has troops there learns what becomes of them."""
    game, captions = council.game, dict(brief.captions)
    names, language, world = game.names, game.names.language, game.space.world
    force = world.deployments["serial"] == world.proposals["value"][open_motion_index(game.space, motion.serial)]
    own = float(world.contingents["troops"][force, names.state(council.seat)].sum()) if council.seat else 0.0
    if council.seat and council.seat != motion.target:
        captions["vote:yes"] = captions["vote:yes"]._replace(title=translate("Renew the mandate", language))
    for id in ("vote:yes", "vote:abstain", "vote:no") if own >= 1.0 else ():
        fate = translate("Your troops go home" if id == "vote:no" else "If so, your troops stay", language)
        memory = [Effect(translate("Your ally will not forget it", language), "bad")] * (id == "vote:no")
        captions[id] = captions[id]._replace(effects=(captions[id].effects[0], Effect(fate), *captions[id].effects[1:], *memory))
    return brief._replace(
        kicker=translate("The mandate ends", language), captions=captions,
        title=wording.question_words(names, "renewal", names.state(motion.target)),
        text=translate("Without a new mandate, the joint force goes home.", language),
    )  # fmt: skip
