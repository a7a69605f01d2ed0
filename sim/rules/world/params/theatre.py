"""Parameters of `sim.rules.fights`.

Those marked "searched" were fitted jointly to eleven documented crises (`tests/rules/fights/documented.yaml`). A second search
found different values with nearly the same fit, so individual values are poorly identified.
"""

from sim.rules.world.params.definition import Parameter, assumed

SEARCHED = "searched: eleven documented crises, 1990 to 2022"

COUPS = (
    "estimate: so that about half of all attempts succeed (Powell and Thyne, 2011), most of the bloodless and few of the bloody"
)
CROWDS = (
    "estimate: so that small protests topple no government, and serious ones in a capital about as often as not (Chenoweth, 2011)"
)
REBELS = "estimate: so that rebels lose in two of five wars for power, and win or settle in the others (Toft, 2010)"
ARMIES = "estimate: so that unequal wars are over in days, and equal ones rarely move a border (Zacher, 2001)"
TOLLS = "estimate: so that six recorded wars keep their totals, and about a third of the dead are civilians"

ENDS: tuple[Parameter, ...] = (
    assumed(
        "coup_even", 0.36, 0.05, 1.0, "index", "intensity of a coup at which supporters and opponents are equal in number", COUPS
    ),
    assumed("coup_sway", 0.6, 0.0, 2.0, "a day", "will and personnel that a side in a coup gains from a complete lead", COUPS),
    assumed("coup_luck", 0.5, 0.0, 2.0, "index", "noise in what garrisons learn about each other", COUPS),
    assumed("coup_received", 0.3, 0.0, 1.0, "a week", "probability that neighbours accept a consolidated junta"),
    assumed(
        "coup_isolation",
        0.3,
        0.0,
        2.0,
        "a week",
        "will that a junta loses under full pressure from all the states that it depends on",
    ),
    assumed(
        "loyalists_stability",
        0.3,
        0.0,
        1.0,
        "index",
        "determination that full stability adds to forces loyal to the old government",
    ),
    assumed("crowd_anger", 0.25, 0.0, 1.0, "index", "determination of a crowd, per unit of stability below 0.5", CROWDS),
    assumed(
        "crowd_growth",
        0.14,
        0.0,
        1.0,
        "a day",
        "share of potential protesters who are encouraged by seeing others protest",
        CROWDS,
    ),
    assumed("crowd_daring", 0.38, 0.0, 1.0, "index", "determination of a crowd at which half of a city would turn out", CROWDS),
    assumed("crowd_contagion", 5.4, 0.0, 20.0, "factor", "increase in turnout per unit of determination", CROWDS),
    assumed(
        "crowd_spread", 0.3, 0.0, 1.0, "share", "how far the capital joins an uprising that began elsewhere, after a week", CROWDS
    ),
    assumed("crowd_weary", 0.5, 0.0, 1.0, "share", "share of a crowd's dispersal that is independent of the police", CROWDS),
    assumed("crowd_patient", 0.4, 0.0, 1.0, "factor", "how readily a crowd disperses while it still holds streets", CROWDS),
    assumed(
        "crowd_heard", 0.12, 0.0, 1.0, "a day", "probability that a democracy makes concessions that let it stay in power", CROWDS
    ),
    assumed("heard_unfree", 0.12, 0.0, 1.0, "index", "share of that probability in a state without elections", CROWDS),
    assumed(
        "heard_of_power",
        0.18,
        0.0,
        1.0,
        "factor",
        "share of that probability when the crowd demands the government's removal",
        CROWDS,
    ),
    assumed("modest_fall", 0.18, 0.0, 1.0, "factor", "how readily a government falls when the demands are limited", CROWDS),
    assumed("police_doubt", 15.0, 0.1, 100.0, "factor", "how sharply obedience depends on determination", CROWDS),
    assumed(
        "police_elected", 0.2, 0.0, 2.0, "index", "determination that police lose against a crowd in a full democracy", CROWDS
    ),
    assumed(
        "aged_ruler", 0.37, 0.0, 1.0, "index", "determination that police lose when the ruler is not expected to last", CROWDS
    ),
    assumed(
        "ruler_dropped",
        0.1,
        0.0,
        1.0,
        "a day",
        "probability that parliament removes a head of government who has no majority",
        CROWDS,
    ),
    assumed(
        "dropped_by_majority", 0.2, 0.0, 1.0, "factor", "share of that probability when the government has a majority", CROWDS
    ),
    assumed("crowd_tired", 0.11, 0.0, 1.0, "a day", "probability that a crowd disperses once it holds no streets", CROWDS),
    assumed("united_cause", 0.03, 0.0, 1.0, "index", "determination that a crowd gains when several parties organise it", CROWDS),
    assumed(
        "united_reserve",
        3.0,
        0.0,
        100.0,
        "factor",
        "additional protesters that those parties can mobilise, per initial protester",
        CROWDS,
    ),
    assumed("police_paid", 1.1, 0.0, 2.0, "index", "determination that good pay adds to unpaid police", CROWDS),
    assumed(
        "police_pay",
        5.4,
        0.1,
        1000.0,
        "USD a year",
        "military pay per inhabitant that gives half of that effect",
        CROWDS,
    ),
    assumed("police_partisan", 1.5, 0.0, 2.0, "index", "determination that the army of a ruling party adds", CROWDS),
    assumed("police_firm", 0.55, 0.0, 1.0, "index", "determination at which police wavering is halved", CROWDS),
    assumed(
        "police_refusal",
        0.95,
        0.0,
        100.0,
        "a day",
        "probability that police with no will refuse orders when the capital is full of protesters",
        CROWDS,
    ),
    assumed("rebels_to_soldiers", 0.25, 0.0, 5.0, "ratio", "maximum fighters in an uprising, per soldier of the state", REBELS),
    assumed(
        "rebels_broken",
        0.25,
        0.0,
        5.0,
        "in 28 days",
        "probability that rebels with no cause or patron are defeated at odds of 2",
        REBELS,
    ),
    assumed("rebels_backed", 0.3, 0.0, 1.0, "factor", "share of that probability when the rebels have a patron", REBELS),
    assumed("rebels_hidden", 0.2, 0.0, 1.0, "factor", "share of that probability when the rebels hold hills or forest", REBELS),
    assumed(
        "rebels_for_power",
        0.5,
        0.0,
        1.0,
        "factor",
        "share of that probability when the rebels fight for the government nationwide",
        REBELS,
    ),
    assumed(
        "rebels_at_home",
        0.6,
        0.0,
        1.0,
        "factor",
        "share of that probability when the rebels fight for a people and its homeland",
        REBELS,
    ),
    assumed(
        "talks_without_land",
        0.5,
        0.0,
        1.0,
        "factor",
        "willingness to negotiate with rebels who have no territory that could be ceded",
        REBELS,
    ),
    assumed("rebels_match", 1.0, 0.1, 20.0, "ratio", "odds against rebels up to which they are not outmatched", REBELS),
    assumed(
        "talks_for_power",
        0.1,
        0.0,
        1.0,
        "factor",
        "initial willingness to negotiate of a side that fights for power unaided",
        REBELS,
    ),
    assumed("talks_of_the_weary", 0.015, 0.0, 1.0, "in 28 days", "probability of an agreement in any war that is two months old"),
    assumed(
        "talks_of_others", 0.1, 0.0, 1.0, "a turn", "probability that third parties stop the smallest interstate war", ARMIES
    ),
    assumed(
        "talks_of_mutineers", 3.0, 1.0, 10.0, "factor", "additional willingness to negotiate of mutineers, who want to be heard"
    ),
    assumed(
        "will_domino",
        3.0,
        0.0,
        10.0,
        "factor",
        "additional will that a holder loses with its last place, compared with its first",
        REBELS,
    ),
    assumed(
        "assault_overruns",
        0.9,
        0.5,
        1.0,
        "share",
        "assault success probability above which a place is taken in one attack",
        ARMIES,
    ),
    assumed("rout_scatters", 0.5, 0.1, 1.0, "a turn", "share of a beaten army that leaves the field"),
    assumed("talks_odds", 4.0, 1.0, 10.0, "ratio", "odds beyond which an invader has less and less reason to talk", ARMIES),
    assumed("rear_guard", 0.1, 0.0, 0.3, "share", "least share of its power with which an attacker defends captured land"),
    assumed("army_of_giants", 8.0, 1.0, 100.0, "ratio", "ratio of enemy to own army above which a state despairs", ARMIES),
    assumed(
        "despair", 0.35, 0.0, 1.0, "index", "determination that an army without allies loses against a far stronger enemy", ARMIES
    ),
    assumed(
        "defence_recruits", 0.06, 0.0, 0.5, "per week", "recruits of an army at home, as a share of its initial strength", ARMIES
    ),
    assumed(
        "cause_of_failure", 0.05, 0.0, 1.0, "a turn", "cause that an invader loses if it holds nothing after two months", ARMIES
    ),
)
"""Parameters for ending a conflict short of defeat. They largely decide the outcome when a scenario gives few details."""

SIDES: tuple[Parameter, ...] = (
    assumed("skill_unready", 0.3, 0.0, 1.0, "factor", "combat value of a soldier at zero readiness"),
    assumed(
        "skill_great_power", 1.6, 1.0, 3.0, "factor", "combat value that aircraft and artillery add to a great power's soldier"
    ),
    assumed("war_recruits", 0.02, 0.0, 0.2, "per week", "recruits of an army at war, as a share of its initial strength"),
    assumed("cause_of_stability", 0.4, 0.0, 1.0, "index", "determination that full stability adds to a government's forces"),
    assumed("police_cause", 0.36, 0.0, 1.0, "index", "determination of the police of an unstable state against a crowd"),
    assumed("police_recruits", 0.2, 0.0, 1.0, "per week", "police reinforcements, as a share of the initial strength"),
    assumed("crowd_cause", 0.38, 0.0, 1.0, "index", "determination of a crowd"),
    assumed("clash_cause", 0.5, 0.0, 1.0, "index", "determination of defending border troops"),
    assumed("clash_cause_attacker", 0.4, 0.0, 1.0, "index", "determination of border troops that started the clash"),
    assumed("clash_odds", 1.2, 0.5, 3.0, "factor", "personnel of the side that started a clash, per opposing soldier"),
    assumed("clash_recruits", 0.1, 0.0, 1.0, "per week", "border reinforcements, as a share of the initial strength"),
    assumed("clash_reserve", 2000.0, 0.0, 20000.0, "persons", "personnel near a border available as reinforcements"),
    assumed(
        "army_at_front",
        0.7,
        0.1,
        1.0,
        "share",
        "share of an army that fights in an interstate war; the rest guards the territory",
    ),
    assumed("defence_cause", 0.5, 0.0, 1.0, "index", "determination of an unstable state's defenders against another state"),
    assumed("attack_odds", 3.0, 0.5, 10.0, "factor", "maximum soldiers that an attacker sends, per defending soldier"),
    assumed("attack_cause", 0.7, 0.0, 1.0, "index", "determination of a state that attacks"),
    assumed("skill_of_income", 0.1, 0.0, 0.3, "elasticity", "rise of a soldier's combat value with income per head"),
    assumed(
        "junta_cause", 0.45, 0.0, 1.0, "index", "determination of coup leaders or perpetrators of atrocities in an unstable state"
    ),
    assumed("junta_stability", 0.3, 0.0, 1.0, "index", "determination that full stability adds to coup leaders or perpetrators"),
    assumed("loyalists_cause", 0.35, 0.0, 1.0, "index", "determination of troops loyal to an overthrown government"),
    assumed("persecuted_cause", 0.7, 0.0, 1.0, "index", "determination of people who take up arms against their killers"),
    assumed("persecuted_recruits", 0.05, 0.0, 0.5, "per week", "recruits who join them, as a share of their initial strength"),
    assumed("skill_persecuted", 0.4, 0.0, 2.0, "factor", "combat value of one such fighter"),
    assumed("army_at_home", 0.6, 0.1, 1.0, "share", "share of an army that can be sent against an uprising"),
    assumed("soldiers_a_fighter", 3.0, 0.5, 20.0, "factor", "soldiers that a government sends for each fighter"),
    assumed("order_cause", 0.55, 0.0, 1.0, "index", "determination of an unstable government's forces against an uprising"),
    assumed("skill_at_home", 0.8, 0.1, 1.0, "factor", "combat value of a soldier against fighters who hide among civilians"),
    assumed("raiders_cause", 0.45, 0.0, 1.0, "index", "determination of hit-and-run raiders"),
    assumed("rising_cause", 0.8, 0.0, 1.0, "index", "determination of an insurgency that aims to take power"),
    assumed("skill_fighters", 0.55, 0.0, 2.0, "factor", "combat value of an insurgent"),
    assumed("unpaid_recruits", 0.01, 0.0, 0.2, "per week", "recruits of an armed group without a sponsor"),
    assumed("rested_first", 0.8, 0.0, 1.0, "share", "initial readiness of both sides"),
    assumed("rest_in_streets", 0.4, 0.0, 1.0, "a day", "recovery rate of crowds and police, who sleep at home"),
    assumed("rest_unskilled", 0.03, 0.0, 1.0, "a day", "recovery rate of untrained fighters in the field"),
    assumed("rest_of_skill", 0.1, 0.0, 1.0, "a day", "recovery rate added per unit of skill squared"),
)
"""Default initial values for each side of a crisis, used where the scenario gives none."""

THEATRE_PARAMETERS: tuple[Parameter, ...] = (
    *SIDES,
    *ENDS,
    assumed("assault_even", 0.60, 0.1, 5.0, "ratio", "odds at which an assault on open ground succeeds half the time", SEARCHED),
    assumed("assault_dare", 0.25, 0.0, 1.0, "share", "success probability below which no side attacks", SEARCHED),
    assumed("assault_wear", 0.80, 0.0, 1.0, "share", "readiness that an assault costs", SEARCHED),
    assumed("assault_ready", 0.85, 0.0, 1.0, "share", "readiness that an assault needs", SEARCHED),
    assumed("advance_speed", 30.0, 1.0, 200.0, "km a day", "speed of an unopposed advance over open ground, on a front"),
    assumed("march_speed", 80.0, 10.0, 500.0, "km a day", "speed of troops that march behind their own line, on a front"),
    assumed("fortification", 1.0, 0.0, 3.0, "factor", "cover that full fortifications add, relative to the terrain's"),
    assumed("broken_power", 0.4, 0.0, 1.0, "share", "power that an army keeps on a front without any will"),
    assumed("march_wear", 0.25, 0.0, 1.0, "share", "readiness that a march costs"),
    assumed("fight_losses", 0.0411, 0.0, 0.5, "a turn", "losses per unit of opposing power in an even fight", SEARCHED),
    assumed("skirmish_losses", 0.0693, 0.0, 1.0, "share", "share of those losses when there is no assault", SEARCHED),
    assumed("civilian_losses", 6.90, 0.0, 40.0, "factor", "civilians killed per fighter where all are exposed", SEARCHED),
    assumed("war_losses", 2.4, 0.5, 6.0, "factor", "soldiers' losses in a war between armies, relative to other fights", TOLLS),
    assumed(
        "war_civilian_losses", 1.4, 0.0, 40.0, "factor", "civilians killed per soldier in such a war, if all are exposed", TOLLS
    ),
    assumed("will_losses", 3.40, 0.0, 20.0, "index", "will lost per share of personnel lost", SEARCHED),
    assumed("will_place", 0.230, 0.0, 2.0, "index", "will lost with a place that represents the whole stake", SEARCHED),
    assumed("will_return", 0.231, 0.0, 1.0, "in 28 days", "share of the gap to its cause that will recovers", SEARCHED),
    assumed("will_dread", 0.0984, 0.0, 1.0, "a turn", "will lost to a hopeless outlook", SEARCHED),
    assumed("will_help", 0.355, 0.0, 2.0, "index", "will gained from help equal to the enemy's strength", SEARCHED),
    assumed(
        "cause_weary",
        0.00203,
        0.0,
        0.1,
        "a turn",
        "cause lost by a side that has none; a fully committed side loses none",
        SEARCHED,
    ),
    assumed("talks_ripe", 0.897, 0.0, 2.0, "a turn", "probability of an agreement when both sides have no will left", SEARCHED),
    assumed("talks_stalemate", 0.400, 0.0, 2.0, "factor", "probability of an agreement added by a stalemate", SEARCHED),
    assumed("fear_of_guests", 0.678, 0.0, 1.0, "share", "how much the troops of a credible alliance deter assaults", SEARCHED),
    assumed("target_spread", 0.749, 0.0, 1.0, "share", "randomness in the choice of a target", SEARCHED),
    assumed("reports_right", 0.65, 0.0, 1.0, "share", "share of reports on enemy plans that are correct"),
    assumed(
        "reports_watched", 0.2, 0.0, 0.35, "share", "additional share of correct reports when third parties observe and mediate"
    ),
    assumed("talks_fighting", 0.3, 0.0, 1.0, "share", "ripeness for talks of a crisis with ongoing assaults"),
    assumed("talks_offered", 3.0, 1.0, 10.0, "factor", "how much an offer by one side helps talks"),
    assumed("tired_worth", 0.4, 0.0, 1.0, "share", "combat value of an exhausted soldier relative to a rested one"),
    assumed("patrol_guard", 0.7, 0.0, 1.0, "share", "share of its power with which a patrol defends its place"),
    assumed(
        "relief_guard", 0.4, 0.0, 1.0, "share", "share of their power with which relief and training units defend their place"
    ),
    assumed(
        "smuggled", 0.25, 0.0, 1.0, "share", "recruits and supplies that get through when the holder controls all supply routes"
    ),
    assumed("will_repulsed", 0.3, 0.0, 1.0, "share", "will lost in a failed assault, as a share of the place's value"),
    assumed("separation", 4.0, 0.0, 20.0, "factor", "how far troops between two sides calm them, per share of both sides' power"),
    assumed("intensity_of_quiet", 0.3, 0.0, 1.0, "share", "share of a crisis's intensity that is removed once attacks stop"),
    assumed("intensity_of_land", 0.5, 0.0, 2.0, "share", "intensity added when the challenger takes all its objectives"),
    assumed("skill_of_drill", 0.3, 0.0, 1.0, "factor", "combat value that full joint training adds to an allied soldier"),
    assumed("guests_rested", 0.9, 0.0, 1.0, "share", "initial readiness of allied troops"),
    assumed("guests_rest", 0.1, 0.0, 1.0, "a day", "recovery rate of allied troops"),
    assumed(
        "patience_unfree", 1.5, 1.0, 3.0, "factor", "multiplier of tolerated losses for a government that cannot be voted out"
    ),
    assumed(
        "patience",
        0.10,
        0.0,
        1.0,
        "share",
        "share of its contingent that a moderately democratic government will tolerate losing",
    ),
    assumed("mark_held", 0.05, 0.0, 0.5, "index", "stability gained by a government that holds out"),
    assumed("mark_settled", 0.10, 0.0, 0.5, "index", "stability gained from a settlement"),
    assumed("mark_lost", 0.15, 0.0, 0.5, "index", "stability lost with territory"),
    assumed("mark_fled", 1.0, 0.0, 5.0, "index", "stability lost if the whole population flees"),
    assumed("mark_grievance", 0.10, 0.0, 1.0, "index", "grievance that lost territory adds against allies that did not help"),
    assumed("mark_affinity", 0.20, 0.0, 1.0, "index", "affinity of a new government with its backer"),
    assumed(
        "mark_credibility",
        0.03,
        0.0,
        0.3,
        "index",
        "credibility that an alliance gains when its force succeeds, or loses when it fails",
    ),
    assumed("mark_tension", 0.7, 0.0, 1.0, "index", "minimum tension of a dispute after territory is taken by force"),
    assumed("mark_severity", 1.0, 0.0, 10.0, "factor", "severity of the new dispute created when territory is taken by force"),
    assumed("mark_ousted", 0.3, 0.0, 1.0, "share", "probability that a leader who cedes territory loses office"),
    assumed(
        "mark_sheltered", 0.3, 0.0, 1.0, "share", "minimum share of its fighters that an armed group with a sanctuary retains"
    ),
    assumed("hidden_spread", 0.35, 0.0, 1.0, "share", "spread of the uncertainty about whether the police will stay loyal"),
)
