"""Write the terms of one member's vote on one motion, and sum them. `sim.rules.judgement.vote` turns the sum into a choice."""

from sim.rules.compiler import rule
from sim.rules.compiler.row_views import reals_at
from sim.rules.judgement import interests, position, terms, war_terms
from sim.rules.judgement.beneficiary import concerned, outlay, service
from sim.rules.judgement.character import character_term
from sim.rules.judgement.ratification import weigh_amendment
from sim.rules.vocab import deals, deeds, kinds
from sim.rules.vocab.arithmetic import logistic, ratio
from sim.rules.world.aid_costs import part_of_bill
from sim.rules.world.calendars import has_calendar
from sim.rules.world.crises.appeals import is_second_appeal
from sim.rules.world.military.means import leadership_lacking
from sim.rules.world.pools import crisis_slot
from sim.rules.world.promises import pull_on_vote
from sim.rules.world.queries import has_limited_format, is_ruling
from sim.rules.world.row_types import CrisisRow, SettingRows, VoteRow, WorldRows
from sim.rules.world.tables.vote_terms import FIRST_TERM, TERMS

COMMITTED = 12.0
"""The logits by which a state backs the appeal for which it has campaigned through a calendar."""


@rule
def weigh_motives(world: WorldRows, setting: SettingRows, motion: int, voter: int, leaning: float) -> None:
    """Write a vote's terms, utility and probability of yes into `votes[motion, voter]`. For `leaning`, see `vote.weigh`."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    crisis, is_contested = crisis_slot(world, proposal.crisis), is_ruling(proposal)
    weight, kind, external = terms.weight_of(setting, proposal.matter, proposal.instrument), kinds.NO_CRISIS, 0.0
    if crisis >= 0:
        record = world.crises[crisis]
        weight = position.exposure(world, setting, record, proposal.matter, proposal.instrument)
        is_contested, kind, external = position.is_contested(record, proposal), record.kind, record.external
    state, served = concerned(world, motion), service(world, motion, crisis, voter)
    weigh_relations(world, setting, motion, voter, state=state, served=served, weight=weight)
    weigh_following(world, setting, motion, voter, leaning)
    if crisis >= 0:
        weigh_case(world, setting, motion, voter, world.crises[crisis], weight=weight)
        weigh_fight(world, setting, motion, voter, world.crises[crisis], weight=weight)
    else:
        weigh_without_crisis(world, setting, motion, voter, weight)
    leading = world.organisations[proposal.organisation].leading
    vote.term_sovereignty = terms.sovereignty(
        world, setting, voter, leading=leading, matter=proposal.matter, subject=proposal.subject, crisis_kind=kind,
        external=external, weight=weight,
    )  # fmt: skip
    weigh_amendment(world, setting, motion, voter)
    sum_terms(world, setting, motion, voter, is_contested)
    vote.probability = position.given_its_votes(world, crisis, voter, logistic(vote.utility))


@rule
def weigh_relations(
    world: WorldRows, setting: SettingRows, motion: int, voter: int, state: int, served: float, weight: float
) -> None:
    """Write the terms that every motion has: what it demands, and the voter's relations with the `state` that it serves."""
    proposal, vote, burden = world.proposals[motion], world.votes[motion, voter], outlay(world, motion, served)
    organisation = proposal.organisation
    vote.term_habit = terms.habit(setting, weight)
    if proposal.proposer == voter:  # a proposer supports its own motion, whatever the target
        vote.term_solidarity = terms.solidarity(world, setting, voter, state=voter, served=1.0)
    else:
        vote.term_solidarity = terms.solidarity(world, setting, voter, state, served)
    vote.term_cost = terms.cost(world, setting, voter, target=proposal.target, weight=weight, burden=burden)
    if is_billed(world, motion, voter):
        vote.term_cost += terms.price(setting, part_of_bill(world, organisation, voter, proposal.target), burden)
    vote.term_overstretch = terms.overstretch(world, setting, voter, weight, proposal.burden)
    vote.term_opinion = terms.home_opinion(world, setting, organisation, voter, weight)
    vote.term_reciprocity = terms.reciprocity(
        world, setting, organisation, voter=voter, state=state, served=served, lobbied=vote.lobbied
    )
    vote.term_interest = interests.interest(world, setting, motion, voter, served)
    vote.term_character = character_term(world, setting, proposal, voter, state=state, served=served)
    vote.term_promises = pull_on_vote(world, setting, motion, voter)
    vote.pays = 1.0 if vote.term_promises > 0.0 and is_billed(world, motion, voter) else 0.0  # a bought aye includes its share
    if state >= 0:
        vote.term_promises += world.pairs[voter, state].stance * served
    note_circumstances(world, setting, motion, voter, state if served > 0.0 else -1)


@rule
def is_billed(world: WorldRows, motion: int, voter: int) -> bool:
    """Return True if a yes asks the voter for its share of material aid to another state in a crisis."""
    proposal = world.proposals[motion]
    return proposal.instrument == kinds.MATERIAL_AID and voter != proposal.target and crisis_slot(world, proposal.crisis) >= 0


@rule
def weigh_following(world: WorldRows, setting: SettingRows, motion: int, voter: int, leaning: float) -> None:
    """Write the terms by which a voter follows the leading power and anticipates the voting rule."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    organisation, matter = proposal.organisation, proposal.matter
    vote.term_patrons_pull = terms.patrons_pull(world, setting, voter, world.organisations[organisation].leading, leaning)
    vote.term_anticipation = terms.anticipation(world, setting, organisation, matter=matter, voter=voter, leaning=leaning)
    # Members tend to admit a state that they invited. Under unanimity even an invitation is reconsidered.
    is_unanimous = world.procedures[organisation, matter].rule == kinds.UNANIMITY
    if matter == kinds.MEMBERSHIP and proposal.value == kinds.ASKED_IN and not is_unanimous:
        vote.term_anticipation += setting.parameters[0].vote_plainly


@rule
def weigh_case(world: WorldRows, setting: SettingRows, motion: int, voter: int, crisis: CrisisRow, weight: float) -> None:
    """Write the terms that come from a crisis's parties and its legal case."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    organisation, is_contested = proposal.organisation, position.is_contested(crisis, proposal)
    vote.term_shared_threat = terms.shared_threat(world, setting, voter, crisis)
    vote.term_ties_to_aggressor = terms.ties_to_aggressor(world, setting, voter, crisis, weight)
    if is_contested:
        vote.term_legality = terms.merits(world, setting, crisis)
    else:
        vote.term_legality = terms.legality(world, setting, crisis, proposal.instrument, weight)
    if world.organisations[organisation].help_habit != 0.0 and terms.is_attack_on_member(world, organisation, crisis):
        vote.term_habit += world.organisations[organisation].help_habit
    vote.term_credibility = terms.credibility(world, setting, organisation, voter, crisis)
    word = terms.commitment(world, setting, organisation, voter, crisis)
    if word > 0.0 or (word < 0.0 and is_contested):  # a no to the claim is no refusal of lesser help
        vote.term_anticipation += word
        vote.on_claim = kinds.YES if word > 0.0 else kinds.NO
    elif is_ruling(proposal) and is_second_appeal(crisis):
        if world.positions[crisis_slot(world, crisis.serial), voter].deed == deeds.VOTED_AGAINST:  # it has denied this in public
            vote.term_anticipation -= setting.parameters[0].second_appeal_face
            vote.on_claim = kinds.NO


@rule
def weigh_fight(world: WorldRows, setting: SettingRows, motion: int, voter: int, crisis: CrisisRow, weight: float) -> None:
    """Write the terms that come from what the help would face. The leading power weighs troops as one that would fight."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    organisation, instrument = proposal.organisation, proposal.instrument
    leading = world.organisations[organisation].leading
    vote.term_prospects, vote.term_entrapment = terms.idle(setting, crisis, leading, instrument, weight), 0.0
    vote.term_weariness = war_terms.weariness(world, setting, voter, crisis) if proposal.business == deals.RENEWAL else 0.0
    if terms.is_troops(instrument):  # all know if nobody would command or carry them
        burden = 1.0 if voter == leading else weight  # which the leader would have to do for the lightest force too
        vote.term_prospects -= setting.parameters[0].contribute_unled * burden * leadership_lacking(world, organisation)
    if instrument < kinds.MATERIAL_AID:
        return
    vote.term_prospects += war_terms.prospects(
        world, setting, organisation, voter=voter, crisis=crisis, instrument=instrument, weight=weight
    )
    if voter == leading and war_terms.would_fight(world, crisis, instrument, voter):
        stake, vote.term_entrapment = war_terms.stake_and_price(world, setting, organisation, voter, crisis, weight=weight)
        vote.term_solidarity += stake
    else:
        vote.term_entrapment = war_terms.entrapment(world, setting, voter, crisis, instrument=instrument, weight=weight)


@rule
def weigh_without_crisis(world: WorldRows, setting: SettingRows, motion: int, voter: int, weight: float) -> None:
    """Clear the terms of a crisis. In a declaration, the state that the text names stands for the aggressor."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    vote.term_shared_threat, vote.term_ties_to_aggressor, vote.term_legality = 0.0, 0.0, 0.0
    vote.term_credibility, vote.term_prospects, vote.term_entrapment, vote.term_weariness = 0.0, 0.0, 0.0, 0.0
    if proposal.matter == kinds.DECLARATION:
        vote.term_shared_threat = terms.fear_of_named(world, setting, voter, proposal.subject, proposal.value)
        vote.term_ties_to_aggressor = terms.named_in_text(
            world, setting, voter, named=proposal.subject, shortfall=proposal.value, weight=weight
        )


@rule
def sum_terms(world: WorldRows, setting: SettingRows, motion: int, voter: int, is_contested: bool) -> None:
    """Apply the leading power's resolve and the commitments that it does not scale, and write the utility."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    plainness = terms.resolve(setting, proposal.matter, voter, world.organisations[proposal.organisation].leading)
    if plainness != 1.0:
        scale_terms(vote, plainness)
    if may_not_abstain(world, motion, voter) and not is_contested:  # a contested case needs its active support
        # Without an objection, it votes yes. It cannot opt out, so the room that others have to do so is nothing to it.
        vote.term_anticipation += setting.parameters[0].vote_abstain_band
    if proposal.proposer == voter and proposal.target == voter and has_calendar(world, voter):
        vote.term_anticipation += COMMITTED  # the others follow its leaning, which leaves this term out
    vote.utility = total(vote)


@rule
def note_circumstances(world: WorldRows, setting: SettingRows, motion: int, voter: int, beneficiary: int) -> None:
    """Store with a vote what its reason may name. A deed is named only if it makes up half of the voter's reciprocity."""
    proposal, vote = world.proposals[motion], world.votes[motion, voter]
    vote.front, vote.patron = world.states[voter].front, world.organisations[proposal.organisation].leading
    vote.beneficiary = voter if proposal.proposer == voter else beneficiary
    vote.deed, vote.on_claim = deeds.NO_DEED, kinds.NO_CHOICE
    if vote.beneficiary >= 0:
        pair = world.pairs[voter, vote.beneficiary]
        if ratio(setting.parameters[0].vote_reciprocity * pair.deed_worth, vote.term_reciprocity) >= 0.5:
            vote.deed, vote.deed_day = pair.deed, pair.deed_day


@rule
def scale_terms(vote: VoteRow, plainness: float) -> None:
    """Multiply every term of a vote by `plainness`, except promises, whose price already reflects it."""
    values = reals_at(vote, FIRST_TERM, TERMS)
    for term in range(TERMS):
        values[term] *= 1.0 if term == kinds.T_PROMISES else plainness


@rule
def abstention_band(world: WorldRows, setting: SettingRows, motion: int) -> float:
    """Return the width of the abstention band in logits. It is wider when only those that vote yes must send troops."""
    p, proposal = setting.parameters[0], world.proposals[motion]
    if proposal.matter == kinds.USE_OF_FORCE and has_limited_format(world, motion):
        return p.vote_abstain_band + p.vote_unbound
    return p.vote_abstain_band


@rule
def may_not_abstain(world: WorldRows, motion: int, voter: int) -> bool:
    """Return True for the leading power in a ruling, or in a vote on troops that are owed: no force exists without it."""
    proposal = world.proposals[motion]
    if proposal.matter != kinds.USE_OF_FORCE or world.organisations[proposal.organisation].leading != voter:
        return False
    crisis = crisis_slot(world, proposal.crisis)
    return crisis >= 0 and (world.crises[crisis].owed == 1 or is_ruling(proposal))


@rule
def total(vote: VoteRow) -> float:
    """Return the sum of a vote's terms and an agent's own motive."""
    values, utility = reals_at(vote, FIRST_TERM, TERMS), 0.0
    for term in range(TERMS):
        utility += values[term]
    return utility + vote.own_motive
