"""Parameters of wars between states: what a state has at stake in an ally, what fighting costs, and how far armies reach."""

from sim.rules.world.params.definition import Parameter, assumed

WAR_PARAMETERS: tuple[Parameter, ...] = (
    assumed("vote_stake", 9.0, 0.0, 15.0, "logit", "a fighter's motive per unit of intensity and of stake beyond the usual one",
            "judgement: half of the usual stake outweighs a clear legal case"),
    assumed("stake_of_leader", 0.8, 0.5, 1.0, "index", "the leading power's usual stake in an ally",
            "judgement: about Russia's in Armenia and Tajikistan, on whose appeals the other weights were set"),
    assumed("stake_of_member", 0.5, 0.0, 1.0, "index", "any other member's usual stake in an ally",
            "judgement: about that between two small members of the CSTO"),
    assumed("stake_of_border", 0.3, 0.0, 0.8, "index", "the stake that a state has in any neighbour"),
    assumed("word_years", 10.0, 1.0, 30.0, "years", "membership after which a newcomer counts as much as a founder"),
    assumed("great_power_danger", 3.0, 1.0, 10.0, "factor", "cost of fighting a great power, relative to another army as large"),
    assumed("war_army", 40000.0, 10000.0, 500000.0, "persons", "ready troops of an army that no state can fight cheaply"),
    assumed("contribute_abandoned", 10.0, 0.0, 20.0, "logit", "reluctance to fight, per unit of grievance with the alliance",
            "judgement: a fresh refusal, at 0.3 to 0.6, outweighs a member's usual reasons to come"),
    assumed("relief_days", 30.0, 5.0, 180.0, "days", "days of transport within which troops count as help in a war",
            "judgement: NATO's follow-on forces have 10 to 30 days' notice"),
    assumed("own_help", 1.0, 0.0, 1.0, "share", "share of what it can spare and carry that a patron sends without its council"),
    assumed("patron_price", 0.15, 0.0, 0.5, "index", "dependence that a patron asks for being an ally's only help; 0 for none"),
    assumed("price_waived_stake", 0.9, 0.0, 1.0, "index", "stake in an ally from which a patron asks no price",
            "judgement: a dependent neighbour, such as Belarus is to Russia"),
    assumed("price_need", 8.0, 0.0, 20.0, "logit", "readiness to pay a patron, per unit of the invader's share of all power"),
    assumed("price_aversion", 25.0, 0.0, 100.0, "logit", "reluctance to pay a patron, per unit of dependence"),
    assumed("lost_town_evidence", 0.1, 0.0, 1.0, "index", "clarity that a lost town adds to a second appeal in a war"),
    assumed("second_appeal_hope", 0.3, 0.01, 1.0, "share", "chance of troops below which a state is less ready to ask again"),
    assumed("second_appeal_face", 1.5, 0.0, 4.0, "logit", "reluctance to uphold a claim that the member has vetoed before",
            "judgement: half of `ruling_commitment`, since the new facts give an excuse"),
    assumed("second_refusal", 0.06, 0.0, 0.5, "index", "legitimacy that a government loses when it is refused troops twice"),
    assumed("reinforcement", 1000.0, 100.0, 10000.0, "persons per day", "troops that a large army brings up against an incursion",
            "judgement: Russia gathered about 50,000 at Kursk in two months of 2024; model-labelled, from memory"),
)  # fmt: skip
