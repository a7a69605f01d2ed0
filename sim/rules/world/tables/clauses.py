"""Layout of the treaty clauses and the risks to office that a scenario declares.

Their expressions are evaluated by `sim.rules.script`, and read by the vote model and the meters, which lie below it. The results
are therefore kept in the world state.
"""

from sim.rules.world.fields import UNIT, Table, day, flag, identity, index, integer, real

# Mutable state (World)

CLAUSES = Table(
    "clauses",
    ("clauses",),
    "A clause that the scenario declares. Its level is the value of a variable.",
    (
        index("organisation", "the organisation to whose treaty it belongs; -1 in the placeholder row"),
        index("variable", "the variable that holds its level"),
        integer("levels", "0..", "how many levels it has"),
        integer("open_levels", "0..", "bit set of the levels whose conditions held when they were last evaluated"),
        day("closed_until", "first day on which a government may table it again of its own accord"),
    ),
)

CLAUSE_INTERESTS = Table(
    "clause_interests",
    ("clauses", "clause_levels", "S"),
    "What a level of a declared clause is worth to a state, as last evaluated.",
    (real("worth", "logit", "", "only differences between levels matter"),),
)

OFFICE_RISKS = Table(
    "office_risks",
    ("office_risks",),
    "A scenario's own way for a government to lose office.",
    (index("state", "the state; -1 in the placeholder row"), real("chance", "share", UNIT, "its chance within a year")),
)

# Static definitions (Setting)

CLAUSE_DEFINITIONS = Table(
    "clause_definitions",
    ("clauses",),
    "The static attributes of a declared clause.",
    (
        identity("number", "stable hash of its id"),
        integer("condition", "0..", "first instruction of the condition for amending it; 0 for none"),
        real("initiative", "per year", "0..", "how often computer states consider tabling it"),
        integer("pause", "0..", "time after a motion before a government may table it again", "days"),
    ),
)

CLAUSE_LEVELS = Table(
    "clause_levels",
    ("clauses", "clause_levels"),
    "The static attributes of a level of a declared clause.",
    (
        flag("is_votable", "whether a motion can ask for it"),
        integer("condition", "0..", "first instruction of the condition for tabling it; 0 for none"),
    ),
)

CLAUSE_STAKES = Table(
    "clause_stakes",
    ("clauses", "clause_levels", "S"),
    "A state's part in a level of a declared clause.",
    (
        flag("may_table", "whether the state may table it while a member"),
        integer("interest", "0..", "first instruction of what it is worth to the state; 0 for nothing"),
    ),
)

OFFICE_RISK_DEFINITIONS = Table(
    "office_risk_definitions",
    ("office_risks",),
    "How the chance of a risk to office is computed.",
    (
        index("event", "the event, triggered by a hazard, that can end the government; -1 for none"),
        integer("options", "0..", "bit set of the options of its choice that do so; 0 if the event itself does"),
        integer("chance", "0..", "first instruction of a further chance within a year; 0 for none"),
    ),
)

WORLD_TABLES = (CLAUSES, CLAUSE_INTERESTS, OFFICE_RISKS)
SETTING_TABLES = (CLAUSE_DEFINITIONS, CLAUSE_LEVELS, CLAUSE_STAKES, OFFICE_RISK_DEFINITIONS)
