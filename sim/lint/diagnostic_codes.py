"""The catalogue of diagnostic codes, with the layer, meaning and remedy of each. The guide's table is generated from it."""

from typing import NamedTuple

GUIDE = "docs/reference/diagnostics.md"
"""The guide for scenario authors."""


class CodeInfo(NamedTuple):
    """The description of one diagnostic code."""

    key: str
    layer: str
    meaning: str
    remedy: str


ENTRIES: tuple[CodeInfo, ...] = (
    CodeInfo(
        "missing-file",
        "syntax",
        "a referenced file does not exist",
        "check the name; files under `include` must be in the scenario's folder",
    ),
    CodeInfo("bad-attachment", "syntax", "a file of borders or a picture has the wrong place or type", "copy it into the folder"),
    CodeInfo("bad-picture", "syntax", "a picture is damaged, or exceeds 4 MB or 25 megapixels", "save it again, smaller"),
    CodeInfo("bad-border", "syntax", "a border is not a valid GeoJSON polygon on land", "correct the feature that is named"),
    CodeInfo("overlapping-borders", "meaning", "two regions of `map.borders` take the same land", "redraw one of them"),
    CodeInfo("not-a-file", "syntax", "the path is a folder or device, not a file", "name a file"),
    CodeInfo("unreadable-file", "syntax", "the file cannot be opened", "check its permissions"),
    CodeInfo(
        "unknown-scenario",
        "syntax",
        "there is no such scenario, shipped or as a path",
        "`article4 scenarios` lists what is shipped",
    ),
    CodeInfo(
        "not-a-world",
        "syntax",
        "a packed scenario is damaged or contains unexpected files",
        "pack the scenario again, or ask for a new copy",
    ),
    CodeInfo(
        "bad-table",
        "syntax",
        "a table for `article4 new` has a cell, row or heading that cannot be used",
        "see the message for the location",
    ),
    CodeInfo("no-main-file", "syntax", "the folder has no `scenario.yaml`", "name the main file `scenario.yaml`"),
    CodeInfo("no-scenarios", "syntax", "the shipped scenarios are missing", "reinstall article4"),
    CodeInfo(
        "too-large",
        "syntax",
        "the file or the scenario exceeds a size limit",
        "use fewer states, fewer dates in a series or smaller pools",
    ),
    CodeInfo("not-utf8", "syntax", "the file is not UTF-8", "save it as UTF-8"),
    CodeInfo("byte-order-mark", "syntax", "a byte-order mark after the start of the file", "delete this invisible character"),
    CodeInfo("forbidden-character", "syntax", "the file contains a control character", "remove it"),
    CodeInfo("empty-file", "syntax", "the file contains no data", "start with `article4 new`"),
    CodeInfo("second-document", "syntax", "a line `---` begins a second document", "use one document per file"),
    CodeInfo("directive", "syntax", "a line begins with `%`", "remove it"),
    CodeInfo("tab-indentation", "syntax", "the indentation contains a tab", "indent with spaces"),
    CodeInfo(
        "syntax", "syntax", "invalid YAML: a quotation mark, bracket, colon or indent is wrong", "compare with the line above"
    ),
    CodeInfo("tag", "syntax", "a text begins with `!`", "put it in quotes"),
    CodeInfo("merge-key", "syntax", "`<<` is not part of YAML 1.2", "write the keys out, or let a scenario extend another"),
    CodeInfo("bad-key", "syntax", "this cannot be a key", "put it in quotes if it is a text"),
    CodeInfo("duplicate-key", "syntax", "a key is given twice", "keep one of the two"),
    CodeInfo("duplicate-anchor", "syntax", "an anchor `&name` is given twice", "rename one of them"),
    CodeInfo("unknown-anchor", "syntax", "an alias `*name` has no anchor above it", "write the anchor `&name` first"),
    CodeInfo("recursive-alias", "syntax", "an alias is inside the value that it refers to", "write the value out"),
    CodeInfo("number-not-finite", "syntax", "the number is infinite or NaN", "write a finite number"),
    CodeInfo("number-too-large", "syntax", "the number does not fit in 64 bits", "write a smaller number"),
    CodeInfo("text-too-long", "syntax", "a text of more than 100,000 characters", "shorten it"),
    CodeInfo("too-deep", "syntax", "collections are nested more than 64 levels deep", "flatten it"),
    CodeInfo("too-many-nodes", "syntax", "more keys and values than a scenario may have", "divide or shorten it"),
    CodeInfo("too-many-faults", "syntax", "too many errors; the rest are not shown", "fix the first ones"),
    CodeInfo(
        "bad-include", "syntax", "`include` lists an invalid file name", "list plain names of files in the same folder, each once"
    ),
    CodeInfo("nested-include", "syntax", "an included file includes others", "list all files in `scenario.yaml`"),
    CodeInfo("endless-extends", "syntax", "scenarios extend each other in a cycle", "remove one of the `extends` links"),
    CodeInfo("bad-group", "syntax", "a group has the same name as a state", "give it a name of its own"),
    CodeInfo("endless-group", "syntax", "a group contains itself", "take it out of its own list"),
    CodeInfo("word-missing", "syntax", "an event omits a placeholder of its template", "give its value under `with`"),
    CodeInfo("short-within-short", "syntax", "a follow-up event uses `like` or `for`", "write the event in full"),
    CodeInfo("too-many-layers", "syntax", "too many scenarios are extended", "extend fewer"),
    CodeInfo("removed-and-given", "syntax", "an entry is both removed and defined", "use `replace`, or keep one of the two"),
    CodeInfo(
        "empty-replacement",
        "syntax",
        "`replace` lists an entry that is not inherited or has no replacement",
        "fix the path under `replace`",
    ),
    CodeInfo("empty-removal", "syntax", "`remove` lists an entry that is not inherited", "fix the path under `remove`"),
    CodeInfo("removed-and-used", "meaning", "an inherited entry still references a removed one", "remove that too"),
    CodeInfo("nothing-inherited", "syntax", "`remove` or `replace` without a parent", "add `extends`"),
    CodeInfo("unknown-format", "schema", "the file is written for another version", "convert it with `article4 upgrade`"),
    CodeInfo("unknown-key", "schema", "there is no such key here", "the reference lists the keys of every mapping"),
    CodeInfo("missing-key", "schema", "a required key is missing", "add it"),
    CodeInfo("wrong-type", "schema", "the value has the wrong type", "see the reference: number, text, list or mapping"),
    CodeInfo("wrong-length", "schema", "a list has too few or too many items", "see the reference"),
    CodeInfo("bad-id", "schema", "the id is not valid", "a letter first, then letters, digits, `_` and `-`"),
    CodeInfo("bad-value", "schema", "the value violates a constraint", "see the message for the location"),
    CodeInfo("out-of-range", "schema", "a number is outside its range", "the reference gives the range"),
    CodeInfo("unknown-name", "schema", "the value is not one of the allowed options", "the message lists them"),
    CodeInfo("bad-override", "schema", "a `--set` that is not `path=value`", "write `--set states.KGZ.stability=0.3`"),
    CodeInfo(
        "unknown-path",
        "schema",
        "a `--set` names a key that is not there",
        "write the keys as they appear in the file, joined by dots",
    ),
    CodeInfo("unknown-state", "meaning", "there is no such state", "declare it under `states`, or fix the spelling"),
    CodeInfo(
        "unknown-organisation",
        "meaning",
        "there is no such organisation",
        "declare it under `organisations`, or fix the spelling",
    ),
    CodeInfo("unknown-event", "meaning", "there is no such event", "declare it under `events`, or fix the spelling"),
    CodeInfo(
        "unknown-town",
        "meaning",
        "a card's location is not a capital or town of the scenario",
        "name a capital, or declare the town under `towns` of its state",
    ),
    CodeInfo(
        "effect-on-a-card",
        "meaning",
        "an answer on a card has an effect that only events can have",
        "set a flag on the card, and write an event with `when: flag(...)`",
    ),
    CodeInfo(
        "later-in-option",
        "meaning",
        "an option of a choice has an effect that expires",
        "write an event with `on: option_chosen`",
    ),
    CodeInfo(
        "two-choices",
        "meaning",
        "an event offers two choices",
        "write a second event `after` it",
    ),
    CodeInfo(
        "bad-date",
        "meaning",
        "a date in an expression is not a valid date",
        "write it as '2010-06-11'",
    ),
    CodeInfo(
        "unknown-land",
        "meaning",
        "the map has no piece of this id, so it cannot be drawn",
        "name one of the pieces of the map (they are listed above); it may have a `name` of its own",
    ),
    CodeInfo(
        "no-map",
        "meaning",
        "the map file is missing or damaged, so `check` cannot verify territory and `play` cannot draw it",
        "reinstall Article 4",
    ),
    CodeInfo(
        "no-land",
        "meaning",
        "a state in a playable scenario has no territory on the map",
        "give it pieces of the map under `map.shown_as`",
    ),
    CodeInfo(
        "land-never-got",
        "meaning",
        "a condition asks whether a state holds or owns a piece that no event gives it",
        "`holds` and `owns` test only changes made by events of the run: use `not holds(OTHER, PIECE)` to test "
        "that it is not lost",
    ),
    CodeInfo(
        "borrowed-land",
        "meaning",
        "the id of a state is the code of another country, whose land it gets on the map",
        "use another id, or give it pieces of its own under `map.shown_as`",
    ),
    CodeInfo(
        "unknown-piece",
        "meaning",
        "there is no such piece of the map",
        "declare it under `map.pieces`",
    ),
    CodeInfo(
        "unknown-actor",
        "meaning",
        "a crisis names an unknown challenger",
        "write a state, or declare the armed group under `actors`",
    ),
    CodeInfo(
        "unknown-place",
        "meaning",
        "`behind` or a card refers to a place that no matching crisis has",
        "name a place of the crisis",
    ),
    CodeInfo(
        "unknown-unit",
        "meaning",
        "there is no such unit",
        "declare it under `units`",
    ),
    CodeInfo(
        "unknown-measure",
        "meaning",
        "there is no such measure",
        "declare it under `measures`",
    ),
    CodeInfo("unknown-base", "meaning", "there is no such base", "declare it under `bases`"),
    CodeInfo("unknown-flag", "meaning", "there is no such flag", "declare it under `flags` with its first value"),
    CodeInfo("unknown-variable", "meaning", "there is no such variable", "declare it under `variables` with its first value"),
    CodeInfo("retired-parameter", "meaning", "an earlier release had this parameter; it has no effect now", "remove it"),
    CodeInfo("unknown-parameter", "meaning", "there is no such parameter", "`article4 rules --numbers` lists them"),
    CodeInfo("unknown-function", "meaning", "conditions have no such function", "the reference lists the functions"),
    CodeInfo("unknown-word", "meaning", "a condition uses an undefined name", "a function needs its brackets"),
    CodeInfo(
        "unknown-status",
        "meaning",
        "the charter does not define this membership status",
        "change the charter or the member's status",
    ),
    CodeInfo("condition-syntax", "meaning", "the condition has a syntax error", "compare with the examples of the reference"),
    CodeInfo("empty-condition", "meaning", "the condition is empty", "remove the key"),
    CodeInfo("long-condition", "meaning", "a condition of more than 2,000 characters", "let an earlier event set a flag"),
    CodeInfo("deep-condition", "meaning", "a condition nested too deeply", "let an earlier event set a flag"),
    CodeInfo("wrong-operands", "meaning", "a function has the wrong arguments", "the reference shows how it is written"),
    CodeInfo(
        "wrong-sort",
        "meaning",
        "an expression has the wrong type, such as a number where a condition is needed",
        "compare numbers with numbers",
    ),
    CodeInfo("bad-pair", "meaning", "the key of a pair is two states joined by a hyphen", "write `KGZ-RUS`"),
    CodeInfo("self-pair", "meaning", "a state is paired with itself", "remove the pair"),
    CodeInfo("duplicate-pair", "meaning", "the same two states twice", "one entry covers both directions"),
    CodeInfo("duplicate-date", "meaning", "a day twice in one series", "keep one value"),
    CodeInfo(
        "too-many-dates",
        "meaning",
        "a series has too many dates",
        "remove some; values between two dates are interpolated linearly",
    ),
    CodeInfo("ambiguous-holder", "meaning", "a state and an organisation have the same id", "rename one"),
    CodeInfo("backward-period", "meaning", "it ends before it begins", "swap the dates"),
    CodeInfo("base-at-home", "meaning", "a foreign base on its holder's own land", "name another host"),
    CodeInfo("dues", "meaning", "the shares of the budget add up to more than 1", "lower some"),
    CodeInfo("duplicate-dispute", "meaning", "one dispute declared twice", "keep one, with its severity"),
    CodeInfo(
        "early-crisis", "meaning", "a crisis starts before one of its sides exists", "use a later date, or an earlier `appears`"
    ),
    CodeInfo(
        "early-member",
        "meaning",
        "a membership starts before the state or organisation exists",
        "add the member with an event (`join`, `sign`)",
    ),
    CodeInfo("early-treaty", "meaning", "a treaty in force before its organisation appears", "use a later `in_force`"),
    CodeInfo("absent-state", "meaning", "a state ends, splits or inherits before it exists", "use a later date"),
    CodeInfo("ended-state", "meaning", "an effect on a state that has certainly ended", "name its heir, or write `drop_later`"),
    CodeInfo("undeclared-successor", "meaning", "a successor of a split exists from the first day", "give it `appears`"),
    CodeInfo("endless-chain", "meaning", "events follow each other in a cycle", "give one of them a date or a condition"),
    CodeInfo("focus-no-alliance", "meaning", "the organisation in focus is not an alliance", "name an alliance under `focus`"),
    CodeInfo(
        "neutral-member",
        "meaning",
        "a neutral state in an alliance, or asked to join one",
        "set `neutral: false`, or remove the membership",
    ),
    CodeInfo("no-aggressor", "meaning", "an attack without an attacker", "name the `aggressor`"),
    CodeInfo(
        "no-arbiter", "meaning", "a mandate is needed, but no organisation can grant one", "add an organisation of kind `arbiter`"
    ),
    CodeInfo("bad-conditioned", "meaning", "a conditioned event without a date or a risk", "give it `at` and `risk`"),
    CodeInfo("no-reference", "meaning", "living history lacks the chances of the unchanged scenario", "run `article4 reference`"),
    CodeInfo("no-decider", "meaning", "`occurs: decided` without a decider", "name the state under `decider`"),
    CodeInfo("no-disputes", "meaning", "a hazard by dispute, and there are no disputes", "declare disputes"),
    CodeInfo("no-ladder", "meaning", "an alliance that can do nothing", "list its measures under `ladder`"),
    CodeInfo("no-case", "meaning", "a force that no case allows", "name it under `in_case_of`, and on the `ladder`"),
    CodeInfo("no-term", "meaning", "a renewal without a term", "give `term` its `years`"),
    CodeInfo("no-units", "meaning", "a force without units", "assign units, or remove the instrument"),
    CodeInfo("no-weights", "meaning", "a weighted vote in which all weights are 0", "give weights"),
    CodeInfo("number-collision", "meaning", "two ids would share random numbers", "rename one"),
    CodeInfo("office-of-outsider", "meaning", "an office held by a state that is not a member", "name a member"),
    CodeInfo("one-sided-border", "meaning", "only one of two neighbours names the other", "add the other side"),
    CodeInfo("outside-span", "meaning", "a date is outside the scenario's span", "move the date or widen the span"),
    CodeInfo("repeated-neighbour", "meaning", "a neighbour is listed twice", "keep one"),
    CodeInfo("rule-and-majority", "meaning", "a majority that does not fit the rule of the vote", "the message says why"),
    CodeInfo("rule-and-presence", "meaning", "a quorum or abstention that does not fit the rule", "remove it"),
    CodeInfo("self-aggression", "meaning", "a state attacks itself", "name another side"),
    CodeInfo("self-dispute", "meaning", "a state in dispute with itself", "name another side"),
    CodeInfo("self-neighbour", "meaning", "a state borders on itself", "remove it"),
    CodeInfo("stray-key", "meaning", "a key that requires another key", "add the other or remove it"),
    CodeInfo(
        "two-alliances",
        "meaning",
        "a member of two alliances of which one excludes the other",
        "end one membership or relax `other_alliances`",
    ),
    CodeInfo("unit-of-outsider", "meaning", "a unit belongs to a non-member", "make the state a member, or give the unit a date"),
    CodeInfo("capacity", "meaning", "pools are too small", "increase the numbers under `capacity`"),
    CodeInfo(
        "not-playable",
        "meaning",
        "objectives or a verdict for a state that is not playable",
        "set playable: true, or remove them",
    ),
    CodeInfo("flag-never-set", "meaning", "a flag is read and no event ever sets it", "set it somewhere, or drop the condition"),
    CodeInfo(
        "flag-never-read", "meaning", "a flag or variable is set and nothing ever reads it", "read it in a condition, or drop it"
    ),
    CodeInfo("flag-unused", "meaning", "a flag or variable that is neither set nor read", "remove it"),
    CodeInfo("event-cannot-fire", "meaning", "the event can never be triggered", "the message names the clause that cannot hold"),
    CodeInfo("goal-never-holds", "meaning", "a goal can never be won", "change its condition or its date"),
    CodeInfo("condition-always-true", "meaning", "a condition is always true", "remove or fix it"),
    CodeInfo(
        "effect-ruled-out",
        "meaning",
        "an effect changes nothing under its event's conditions, such as `leave` for a non-member",
        "invert the condition, or remove the effect",
    ),
    CodeInfo(
        "crisis-cannot-begin",
        "meaning",
        "the attacker has no army, has a doctrine that keeps its troops at home, or is an armed group that does "
        "not exist on that day",
        "name another attacker or another day, or change `active_military`, `troops_at_home`, or the dates of the group",
    ),
    CodeInfo(
        "presumed-outcome",
        "meaning",
        "an event or a map date presumes how a crisis ends, and can contradict the simulated outcome",
        'make it depend on the outcome: `requires: outcome(war) == "territory_lost"`',
    ),
    CodeInfo(
        "wrong-unit",
        "meaning",
        "a GDP in billions or a population in millions, where plain USD and persons are needed",
        "write the number in full, as shown in the message",
    ),
    CodeInfo(
        "swapped-coordinates",
        "meaning",
        "the latitude and longitude of a capital are swapped: it is outside its own land",
        "swap them",
    ),
    CodeInfo("land-of-two", "meaning", "a map piece is assigned to two states", "assign it to only one"),
    CodeInfo("shift-of-nothing", "meaning", "an effect that changes nothing", "give it an amount, or remove it"),
    CodeInfo(
        "amends-nothing",
        "meaning",
        "an amendment repeats what the charter already says",
        "remove it, or change the charter of the first day",
    ),
    CodeInfo("default-given", "meaning", "a parameter is set to the value it already has", "remove it"),
    CodeInfo("rate-of-nothing", "meaning", "a hazard that never occurs", "give it a rate"),
    CodeInfo("clause-without-use", "meaning", "a clause of the charter that nothing can use", "remove it, or add what it needs"),
    CodeInfo("never-a-member", "meaning", "an event treats a state as a member before it has joined", "make it a member first"),
    CodeInfo("no-seat-to-leave", "meaning", "an event ends a membership that the state does not have", "check the dates"),
    CodeInfo(
        "card-never-dealt",
        "meaning",
        "a card has no dealing day (the bookmark's date, or the first of a later month), or waits for an impossible answer",
        "extend `until` to the first of the next month, or correct `past` or `follows`",
    ),
    CodeInfo(
        "card-claim",
        "meaning",
        "a card's result names troops, a base, a treaty, land, money or a council's decision that no effect brings about",
        "add the effect, state the fact under the outcome's `when`, or reword the result",
    ),
    CodeInfo("card-part-unused", "meaning", "an answer or wording of a card waits for an impossible answer", "correct `past`"),
    CodeInfo("no-crisis", "meaning", "a crisis is referenced by an event that opens none", "name the event that does"),
    CodeInfo("no-choice", "meaning", "a choice is referenced by an event that offers none", "name the event that does"),
    CodeInfo("not-included", "meaning", "a file of the folder that `include` does not list", "list it, or move it elsewhere"),
    CodeInfo("empty-text", "meaning", "a player-facing text is empty, so its button or name would be blank", "write it"),
    CodeInfo("same-answer", "meaning", "two options of a choice have the same title", "give each a distinct title"),
    CodeInfo("missing-translation", "meaning", "a text lacks a language that most others have", "add it"),
    CodeInfo("no-english", "meaning", "a text without English, which readers of other languages fall back to", "add `en`"),
    CodeInfo("bad-ignore", "meaning", "an ignore comment names an unknown diagnostic code", "use a code from this table"),
    CodeInfo("ignore-without-reason", "meaning", "an ignore comment gives no reason", "write the reason after the bracket"),
    CodeInfo("unused-ignore", "meaning", "an ignore comment no longer matches a warning", "remove the comment"),
    CodeInfo(
        "pass-failed",
        "meaning",
        "a check crashed; this is a bug in Article 4",
        "please report it; the other checks still ran",
    ),
    CodeInfo(
        "never-fires",
        "dynamic",
        "the event happened in none of the runs",
        "`article4 why-not EVENT` shows which clause was false",
    ),
    CodeInfo(
        "always-fires",
        "dynamic",
        "an uncertain event happened in every run",
        "check whether the condition is too weak or the rate too high",
    ),
    CodeInfo("never-decided", "dynamic", "its decider never goes through with it", "raise its boldness, or lower what deters it"),
    CodeInfo("option-never-taken", "dynamic", "the option was never chosen", "review its `weight` and its condition"),
    CodeInfo(
        "instrument-never-used",
        "dynamic",
        "no appeal ever led to this instrument",
        "check whether a crisis of a matching kind is missing",
    ),
    CodeInfo(
        "stuck-at-bound",
        "dynamic",
        "a quantity reaches its bound and stays there",
        "weaken what drives it, or add an opposing effect",
    ),
    CodeInfo("run-failed", "dynamic", "a run failed with an error", "increase the pool size under `capacity`, or report it"),
)
"""All diagnostic codes, by layer."""
KEYS = {entry.key: entry for entry in ENTRIES}


def layer_of(key: str) -> str:
    """Return the layer of a diagnostic code, or "meaning" for an unlisted one."""
    return KEYS[key].layer if key in KEYS else "meaning"


def link_to(key: str) -> str:
    """Return the link to a diagnostic code in the guide."""
    return f"{GUIDE}#{key}" if key in KEYS else GUIDE
