"""Run the council and the raising of troops ahead of the fighting, for forecasts of what they would change."""

from sim.bargaining.keeping import answer_deals
from sim.bargaining.troop_bids import bid_for_troops
from sim.charter import enact as charter
from sim.compiler import entry, rule
from sim.dynamics import logistics
from sim.judgement.answers import answer_due
from sim.judgement.arrangements import arrange_new_forces
from sim.theatre.briefing import brief
from sim.vocab import kinds
from sim.world.row_types import SettingRows, WorldRows

LONGEST = 120
"""Days after which an answer that is still pending is left out of a forecast."""


@rule
def is_pending(world: WorldRows, serial: int) -> bool:
    """Return True while a motion, a host's consent or a request for contingents is open in the crisis with this serial."""
    now = world.now[0]
    for motion in range(now.proposals_used):
        if world.proposals[motion].serial > 0 and world.proposals[motion].crisis == serial:
            return True
    for question in range(now.decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONSENT and decision.organisation >= 0 and decision.subject == serial:
            return True
    for force in range(now.deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == serial and deployment.stage == kinds.MOBILISING:
            return True
    return False


@entry
def answer_ahead(world: WorldRows, setting: SettingRows, crisis: int) -> None:
    """Decide everything that is pending in a crisis on its due day, tell the theatre, and turn the clock back to today.

    The theatre then holds the future dates of the answer and of each arrival. Call this on a copy of the world.
    """
    now, record = world.now[0], world.crises[crisis]
    today = now.day
    while is_pending(world, record.serial) and now.day < today + LONGEST:
        answer_deals(world, setting)
        answer_due(world, setting)
        charter.enact(world, setting)
        logistics.move(world, setting)
        arrange_new_forces(world, setting)
        bid_for_troops(world, setting)
        brief(world, setting, record.theatre, crisis)
        now.chronicle_drained, now.rulings_drained = now.chronicle_written, now.rulings_written
        now.day += 1
    now.day = today
