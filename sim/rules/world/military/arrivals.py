"""The troops of a force that have arrived, and the log of their arrival."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event
from sim.rules.world.military.flows import NO_STREAM, flow_after, store_flow
from sim.rules.world.row_types import ContingentRow, FormationRow, SettingRows, WorldRows


@rule
def troops_there(contingent: ContingentRow, day: int) -> float:
    """Return the troops of a contingent that are in place on a day, as far as is known today."""
    if contingent.answer != 1 or day < contingent.arrives:
        return 0.0
    return (
        contingent.troops
        if day >= contingent.complete
        else min(contingent.troops, flow_after(contingent, day - contingent.arrives))
    )


@rule
def force_there(world: WorldRows, force: int, day: int) -> float:
    """Return the troops of a force that are in place on a day."""
    total = 0.0
    for state in range(world.states.shape[0]):
        total += troops_there(world.contingents[force, state], day)
    return total


@rarely_called
@rule
def day_of_half_strength(world: WorldRows, force: int) -> int:
    """Return the day on which half of the troops that have set out are in place; `NEVER` if none have."""
    early, late, troops = NEVER, 0, 0.0
    for state in range(world.states.shape[0]):
        contingent = world.contingents[force, state]
        if contingent.troops > 0.0 and contingent.arrives < NEVER:
            early, late, troops = min(early, contingent.arrives), max(late, contingent.complete), troops + contingent.troops
    while early < late:
        middle = (early + late) // 2
        early, late = (early, middle) if force_there(world, force, middle) >= 0.5 * troops else (middle + 1, late)
    return early


@rule
def log_contingent(world: WorldRows, force: int, state: int, kind: int, troops: float) -> None:
    """Log `E_ARRIVED` or `E_BROUGHT_HOME`. An expedition has kinds of its own, so that it never counts as an alliance's help."""
    deployment = world.deployments[force]
    if deployment.organisation < 0:
        own = kinds.E_TROOPS_ARRIVED if kind == kinds.E_ARRIVED else kinds.E_TROOPS_RETURNED
        log_event(world, own, who=state, whom=deployment.host, crisis=deployment.crisis, value=troops)
    else:
        log_event(
            world, kind, who=state, whom=deployment.host, organisation=deployment.organisation, subject=deployment.serial,
            crisis=deployment.crisis, detail=deployment.instrument, value=troops,
        )  # fmt: skip


@rule
def log_arrivals(world: WorldRows, force: int, state: int) -> None:
    """Log the troops of a contingent that have arrived since they were last logged."""
    contingent, today = world.contingents[force, state], world.now[0].day
    coming = contingent.troops - troops_there(contingent, today)
    deployment = world.deployments[force]
    if contingent.unreported > coming and world.states[state].present == 1 and world.states[deployment.host].present == 1:
        deployment.peak += contingent.unreported - coming if deployment.organisation >= 0 else 0.0
        log_contingent(world, force, state, kinds.E_ARRIVED, contingent.unreported - coming)
        contingent.unreported = coming


@rule
def log_half_strength(world: WorldRows, force: int) -> None:
    """Log once, on or after that day, how many days after the decision half of a council's force was in place."""
    deployment = world.deployments[force]
    if deployment.organisation >= 0 and deployment.is_half_there == 0:
        day = day_of_half_strength(world, force)
        if day <= world.now[0].day:
            deployment.is_half_there = 1
            log_event(
                world, kinds.E_HALF_STRENGTH, who=deployment.host, organisation=deployment.organisation,
                subject=deployment.serial, crisis=deployment.crisis, value=float(day - deployment.decided),
            )  # fmt: skip


@rarely_called
@rule
def stop_flow(world: WorldRows, force: int, state: int) -> None:
    """Keep at home the troops of a contingent that have not arrived yet."""
    contingent, deployment, today = world.contingents[force, state], world.deployments[force], world.now[0].day
    if contingent.troops <= 0.0 or contingent.complete < today or contingent.arrives == NEVER:
        return
    log_arrivals(world, force, state)
    coming = contingent.troops - troops_there(contingent, today)
    world.states[state].troops_abroad = max(0.0, world.states[state].troops_abroad - coming)
    contingent.troops, deployment.troops = contingent.troops - coming, max(0.0, deployment.troops - coming)
    contingent.complete, contingent.unreported = max(today, contingent.arrives), 0.0


@rule
def extend_flow(
    setting: SettingRows, flow: ContingentRow | FormationRow, today: int, sent: float, troops: float, lift: float
) -> None:
    """Let more troops follow those that have all arrived, after the usual notice. `lift` of them can come in `relief_days`."""
    p = setting.parameters[0]
    store_flow(flow, (0.0, (0.0, sent, sent, lift / p.relief_days, 0.0, 0.0), 0.0, NO_STREAM))
    flow.notice = today + int(p.notice_of_others) - flow.arrives
    flow.complete = today + int(p.notice_of_others) + 1 + int(ratio(troops, flow.rate))
