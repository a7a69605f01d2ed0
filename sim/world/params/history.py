"""Parameters of `sim.living`. The coefficients that were fitted on public datasets are in `sim.living.coefficients`."""

from sim.world.params.definition import Parameter, assumed

CALIBRATED = "judgement: calibrated on the regional rates of 1992 to 2024"
FIGHTS = "judgement: fitted to 248 model-labelled fights, and weakly determined by them"
UNSUPPORTED = "judgement: an assumption; the datasets show no such effect or say nothing about it"

HISTORY_ASSUMPTIONS: tuple[Parameter, ...] = (
    assumed("deterrence_weight", 1.2, 0.0, 2.4, "logit", "how much allies with all the strength and a usual reputation deter war",
           "judgement: the fit gives 1.2 with a standard error of 0.54, from 16 wars"),
    assumed("deterrence_usual_belief", 0.2, 0.05, 0.6, "probability", "the belief that a typical ally sends troops", UNSUPPORTED),
    assumed("orientation_after_fall", 0.2, 0.0, 0.6, "index",
           "standard deviation of the change in orientation after a government falls", UNSUPPORTED),
    assumed("orientation_after_succession", 0.05, 0.0, 0.2, "index", "the same after a regular succession", UNSUPPORTED),
    assumed("hold_legitimacy", 6.0, 0.0, 12.0, "logit",
           "effect of legitimacy below its usual level on a fall, a rising, a coup and a lost election", UNSUPPORTED),
    assumed("hold_stability", 2.0, 0.0, 6.0, "logit", "effect of stability below its usual level on a fall, a rising and a coup",
           UNSUPPORTED),
    assumed("attack_tension", 3.0, 0.0, 6.0, "logit", "effect of a dispute's tension above its usual level on the use of force",
           UNSUPPORTED),
    assumed("election_share", 0.35, 0.05, 0.8, "share", "share of a democracy's successions that are lost elections",
           UNSUPPORTED),
    assumed("war_lasting_affinity", 0.5, 0.0, 1.0, "index", "affinity that a generated war of full intensity costs for good"),
    assumed("dispute_end_rate", 0.025, 0.0, 0.1, "per year", "mean rate at which a dispute is settled, off the record",
           "judgement: the rate at which strategic rivalries end"),
    assumed("estrangement_force", 4.0, 0.0, 8.0, "logit", "what full estrangement adds to a patron's use of force", UNSUPPORTED),
    assumed("estrangement_war", 3.0, 0.0, 8.0, "logit", "what it adds to the log-odds that force becomes war", UNSUPPORTED),
    assumed("estrangement_sanctions", 1.0, 0.0, 1.0, "probability",
           "chance that a fully estranged patron answers a new government with a trade ban", UNSUPPORTED),
    assumed("full_turn", 0.3, 0.1, 1.0, "index", "the turn between the patrons that counts as a defection", UNSUPPORTED),
    assumed("habituation_rate", 0.067, 0.02, 0.3, "per year", "how fast others get used to a state's position and strength",
           UNSUPPORTED),
    assumed("course_tolerance", 0.25, 0.1, 1.0, "index", "lasting turn between the patrons that ends a recorded course",
           UNSUPPORTED),
    assumed("course_contagion", 0.1, 0.0, 0.5, "per year",
           "rate at which a state leaves its recorded course if it depends fully on a patron that has left its own", UNSUPPORTED),
    assumed("tie_turn", 4.0, 0.0, 8.0, "logit", "attachment that a member loses by turning from the leading power", UNSUPPORTED),
    assumed("tie_decline", 3.0, 0.0, 8.0, "logit", "attachment that members lose when the leading power collapses", UNSUPPORTED),
    assumed("stakes_power_share", 0.1, 0.0, 0.3, "share",
           "share of both strengths below which a state presses a dispute by force less and less", UNSUPPORTED),
)  # fmt: skip
"""Links that the data do not establish. `--uncertain parameters` samples them."""

HISTORY_PARAMETERS: tuple[Parameter, ...] = (
    *HISTORY_ASSUMPTIONS,
    assumed("attack_dispute", 2.6, 0.0, 4.0, "logit", "what the gravest dispute adds to the log-odds of using force", CALIBRATED),
    assumed("war_dispute", 1.2, 0.0, 3.0, "logit", "what it adds to the fitted log-odds that force becomes war", CALIBRATED),
    assumed("feud_cap", 0.6, 0.0, 10.0, "years", "the most past attacks that count towards another one", CALIBRATED),
    assumed("great_power_reach", 3000.0, 500.0, 20000.0, "km", "distance from which a great power's cost of help stops rising",
           "judgement: Moscow to Dushanbe, the longest distance in the leading power's recorded votes"),
    assumed("rivalry_after_clash", 0.08, 0.0, 0.5, "probability", "chance that a clash with deaths makes two states rivals",
           "judgement: the frequency in the data on strategic rivalries"),
    assumed("protest_topples", 0.44, 0.05, 1.0, "share", "share of generated uprisings in which the government falls",
           "judgement: measured in free runs of the real timeline"),
    assumed("rising_topples", 0.08, 0.0, 1.0, "share", "share of generated armed risings in which the government falls",
           "judgement: measured in free runs of the real timeline"),
    assumed("smallest_rising", 0.01, 0.001, 1.0, "share", "fighters of the smallest generated rising, against the largest",
           "judgement: calibrated on the battle deaths of 113 episodes of armed conflict since 1991 (UCDP)"),
    assumed("coup_holds", 0.29, 0.05, 1.0, "share", "share of generated seizures of power that are not reversed",
           "judgement: measured in free runs of the real timeline"),
    assumed("coup_succeeds", 0.52, 0.0, 1.0, "share", "share of coup attempts that succeed",
           "judgement: 34 of 65 attempts since 1992 in Powell and Thyne's data"),
    assumed("resolve_personal_rule", 0.12, 0.0, 0.3, "index", "resolve that a personal ruler's troops lack in an armed fight",
           FIGHTS),
    assumed("resolve_party_rule", 0.08, 0.0, 0.3, "index", "resolve that a ruling party's troops gain in an armed fight", FIGHTS),
    assumed("resolve_disputed_land", 0.11, 0.0, 0.3, "index", "resolve that defenders gain where the border is not agreed",
           FIGHTS),
    assumed("fall_stability", 0.1, 0.0, 0.4, "index", "stability that a state loses when its government falls",
           "judgement: as for the recorded falls of the real timeline"),
)  # fmt: skip
