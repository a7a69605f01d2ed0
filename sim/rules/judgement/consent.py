"""Whether a host admits foreign troops: for a base, for transit, or as a force on its territory."""

from sim.rules.compiler import rule
from sim.rules.vocab import questions
from sim.rules.vocab.arithmetic import logistic
from sim.rules.world.consultation import noted
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.rng import L_CONSENT, derive_key, random_uniform


@rule
def consent_utility(world, setting, host, guest, need):
    """Return the net utility of consenting, in logits. `need` is the intensity of the host's crisis; 0 for a peacetime base."""
    p = setting.parameters[0]
    utility = noted(world, questions.HABIT, p.consent_habit) + noted(world, questions.NEED, p.consent_need * need)
    if guest >= 0 and guest != host:
        pair = world.pairs[host, guest]
        relations = p.consent_affinity * pair.affinity - p.consent_fear * pair.threat + p.consent_reward * pair.pressure
        utility += noted(world, questions.RELATIONS, relations)
        if at_war_with(world, host, guest):
            utility += noted(world, questions.ENEMY, -p.consent_enemy)
    return utility


@rule
def judge_consent(world, setting, host, guest, need, subject, attempt):
    """Return (option, probability of consenting), where option 1 is consent. `subject` keys the random number."""
    probability = logistic(consent_utility(world, setting, host, guest, need))
    guest_number = world.states[guest].number if guest >= 0 else world.states[host].number
    u = random_uniform(world.now[0].seed, L_CONSENT, derive_key(subject, 0, attempt), world.states[host].number, guest_number)
    return (1 if u < probability else 0), probability
