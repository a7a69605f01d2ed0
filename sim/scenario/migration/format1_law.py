"""Convert format-1 charters (35 keys modelled on one treaty) to format 2, which is organised by case.

Only the migration knows the old keys. They are first expanded to a full form with one value per current setting. A whole
charter then omits the defaults, and an amendment contains only what differs from the law before it.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from sim.rules.vocab import law

DEFAULTS: dict[str, Any] = {
    "exclusivity": "none", "no_force_between_members": True, "consultation": True, "stability_threats": False,
    "collective_defence": True, "scope": ["external"], "request_needed": True, "treaty_territory_only": True,
    "external_evidence": 0.5, "border_incidents_excluded": True, "members_attack_excluded": True, "mandate_off_territory": True,
    "arbiter": None, "base_consent": False, "tasks": [], "instruments": [], "term_years": 0.0, "renewal_by_signature": False,
    "notice_months": 6.0, "ratification_months": 12.0, "ratifications_needed": 0, "open_to_accession": True,
    "freeze_known": False, "suspension_known": True, "breaches_to_expel": 0,
    "observers_known": True, "partners_known": False, "arrears_years": 2.0,
    "consideration_days": 3.0, "mandate_days": 180.0, "chair_months": 12.0, "secretary_years": 3.0, "session_month": 12,
    "leading_cost_share": 0.5, "council": {},
}  # fmt: skip
"""The defaults of a format-1 charter: the practice of the CSTO."""
OLD_KEYS = frozenset(DEFAULTS) - {"arbiter", "arrears_years", "mandate_days", "session_month"}
"""Keys that identify a format-1 charter; the other four are the same in both formats."""

HELP = ("consultation", "statement", "mission", "aid", "peacekeepers", "force", "defence")
SHORT = {"material_aid": "aid", "rapid_reaction_force": "force", "collective_defence": "defence"}
FOUNDED = ("peacekeepers", "force")
AGAINST = ("suspension", "expulsion")
TASK = {
    "attack": "repel_aggression", "border": "repel_aggression", "quarrel": "repel_aggression", "revolt": "guard",
    "terror": "counter_terror", "trafficking": "crime_and_drugs", "disaster": "disaster_relief", "meddling": "counter_terror",
}  # fmt: skip
"""The rapid reaction task that each case required."""
CASES = ("attack", "border", "quarrel", "meddling", "revolt", "terror", "trafficking", "disaster", "pressure")
RULES = {"simple_majority": "majority", "consensus": "consensus", "unanimity": "unanimity", "leader": "leader"}
ALLIANCES = {"none": "free", "directed_against_a_member": "not_against_members", "strict": "none"}
MATTERS = ("use_of_force", "aid", "statement", "membership", "amendment", "procedure", "recognition", "foreign_base")
VOTE = {"rule": "consensus", "quorum": 0.5, "weighted": False, "without": "nobody", "veto": [], "binds": "all", "against": []}

Charter = Mapping[str, Any]


def full(old: Charter, later: Iterable[str] = ()) -> dict[str, Any]:
    """Expand a format-1 charter to the full form. `later` lists rungs that stay inactive until events add them."""
    charter = DEFAULTS | dict(old)
    ladder = ladder_of(charter, later)
    found: dict[str, Any] = {
        "other_alliances": ALLIANCES[charter["exclusivity"]],
        "peace": charter["no_force_between_members"],
        "ladder": ladder,
        "in_case_of": {case: up_to(allowed(charter, case, ladder), ladder) for case in CASES},
        "needs": ["request"] if charter["request_needed"] else [],
        "arbiter": charter["arbiter"],
        "evidence": charter["external_evidence"],
        "votes": votes_of(charter),
        "organs": {"chair": {"months": charter["chair_months"]}, "secretary": {"months": 12.0 * charter["secretary_years"]}},
        "open_to": "everyone" if charter["open_to_accession"] else "nobody",
        "friends": friends_of(charter, ladder),
        "may_freeze": charter["freeze_known"],
        "term": {"years": charter["term_years"], "renewed_by": "signature" if charter["renewal_by_signature"] else "itself"},
        "exit_months": charter["notice_months"],
        "ratification": {"months": charter["ratification_months"], "needed": charter["ratifications_needed"]},
        "arrears_years": charter["arrears_years"],
        "days": charter["consideration_days"],
        "mandate_days": charter["mandate_days"],
        "session_month": charter["session_month"],
        "leader_pays": charter["leading_cost_share"],
    }
    abroad = [one for one in ladder if one == "peacekeepers"]
    if not charter["treaty_territory_only"]:
        abroad = allowed(charter, "attack", ladder)
    if abroad:
        needs = ["consent", "mandate"] if charter["mandate_off_territory"] else ["consent"]
        found["in_case_of"]["abroad"] = {"may": abroad, "needs": needs}
    found["in_case_of"]["breach"] = [*AGAINST] if charter["suspension_known"] else "nothing"
    return found


def ladder_of(charter: Charter, later: Iterable[str]) -> list[str]:
    """Return an organisation's measures, mildest first."""
    known = {SHORT.get(one, one) for one in (*charter["instruments"], *later)}
    if charter["consultation"]:
        known.add("consultation")
    if not charter["collective_defence"]:
        known.discard("defence")
    if charter["suspension_known"]:
        known.update(AGAINST)
    return [one for one in (*HELP, *AGAINST) if one in known]


def allowed(charter: Charter, case: str, ladder: list[str]) -> list[str]:
    """Return the rungs that format 1 allowed in a case."""
    found = {"consultation", "statement", "mission", "aid"}
    violent = case in ("attack", "meddling") or (case in ("revolt", "terror") and "internal" in charter["scope"])
    if case in ("revolt", "terror") and not charter["stability_threats"]:
        found.discard("mission")
    if case == "border":
        violent = not charter["border_incidents_excluded"]
    if case == "quarrel":
        violent = not charter["members_attack_excluded"]
        if not violent:
            found.discard("aid")
    if violent:
        found.add("peacekeepers")
        if case not in ("revolt", "terror"):
            found.add("defence")
    if TASK.get(case) in charter["tasks"] and (violent or case in ("terror", "trafficking", "disaster")):
        found.add("force")
    return [one for one in ladder if one in found]


def up_to(measures: list[str], ladder: list[str]) -> str | list[str]:
    """Abbreviate a list of rungs to the highest one, if the list is a prefix of the ladder."""
    if not measures:
        return "nothing"
    return measures[-1] if measures == ladder[: ladder.index(measures[-1]) + 1] else measures


def friends_of(charter: Charter, ladder: list[str]) -> dict[str, str]:
    """Return what observers and partners could request."""
    found = {}
    for who, top in (("observer", "mission"), ("partner", "aid")):
        open_to_them = [one for one in ladder if one in HELP[: HELP.index(top) + 1]]
        found[who] = open_to_them[-1] if charter[f"{who}s_known"] and open_to_them else "nothing"
    return found


def votes_of(charter: Charter) -> dict[str, Any]:
    """Convert the council's procedures to votes. Unanimous consent to bases is included only if the charter requires it."""
    found = {}
    for matter in MATTERS:
        procedure = charter["council"].get(matter, {})
        if matter != "foreign_base" or charter["base_consent"]:
            found["accession" if matter == "membership" else matter] = vote_of(procedure)
    return found


def vote_of(procedure: Mapping[str, Any]) -> dict[str, Any]:
    """Convert one procedure to a vote with all keys."""
    rule, majority = procedure.get("rule", "consensus"), procedure.get("majority", 0.5)
    if rule == "ballot":
        rule = "qualified_majority" if majority > 0.5 else "simple_majority"
    rule = "simple_majority" if rule == "weighted_majority" and majority == 0.5 else rule
    plain = RULES.get(rule) if rule != "simple_majority" or majority == 0.5 else None
    against = {"absent": procedure.get("absence_blocks"), "abstaining": procedure.get("abstention_counts")}
    return {
        "rule": plain or fraction(majority),
        "quorum": procedure.get("quorum", 0.5),
        "weighted": procedure.get("rule") == "weighted_majority",
        "without": "nobody" if procedure.get("parties_vote", True) else "parties",
        "veto": [procedure["veto"]] if procedure.get("veto") else [],
        "binds": "willing" if procedure.get("limited_format") else "all",
        "against": [word for word, counts in against.items() if counts],
    }


def fraction(share: float) -> str:
    """Format a share as a fraction: 0.66 and 0.667 become two thirds."""
    ways = ((over, under) for under in (2, 3, 4, 5, 10, 20, 100) for over in range(1, under + 1))
    over, under = next(((o, u) for o, u in ways if abs(o / u - share) < 0.01), (round(100 * share), 100))
    return f"{over}/{under}"


# -- the short form that is written to the file ---------------------------------------------------------------------------

ANYWAY: dict[str, Any] = {
    "other_alliances": "free", "peace": False, "needs": [], "arbiter": None, "evidence": 0.5, "may_freeze": False,
    "open_to": "nobody", "arrears_years": 0.0, "days": 3.0, "mandate_days": 180.0, "session_month": 12, "leader_pays": 0.5,
    "term": {"years": 0.0, "renewed_by": "itself"}, "ratification": {"months": 12.0, "needed": 0},
}  # fmt: skip
"""The defaults of a format-2 charter."""


def written(charter: Mapping[str, Any], has_council: bool = True, said: Iterable[str] = ()) -> dict[str, Any]:
    """Return a charter as an author would write it. One without a council needs no terms of office.

    `said` lists the keys that the author wrote. They are preserved even if they equal the default.
    """
    found: dict[str, Any] = {}
    for key, value in charter.items():
        if key in ("in_case_of", "votes", "friends") or (key in ANYWAY and value == ANYWAY[key] and key not in said):
            continue
        found[key] = short(value, ANYWAY[key]) or value if isinstance(ANYWAY.get(key), dict) else value
    if not has_council:
        del found["organs"]
    found["in_case_of"] = cases_written(charter["in_case_of"])
    found["votes"] = {matter: in_a_word(vote, VOTE) for matter, vote in charter["votes"].items()
                      if vote != VOTE or matter == "foreign_base"} or {"default": "consensus"}  # fmt: skip
    found["friends"] = {who: top for who, top in charter["friends"].items() if top != "nothing"}
    if not found["friends"] and "friends" in said:
        found["friends"] = {"observer": "nothing"}
    order = [key for key in charter if key in found]
    return {key: found[key] for key in order if found[key] not in ({}, None)}


def short(value: Mapping[str, Any], anyway: Mapping[str, Any]) -> dict[str, Any]:
    """Return the entries of a mapping that differ from the defaults."""
    return {key: part for key, part in value.items() if part != anyway[key]}


def in_a_word(vote: Mapping[str, Any], before: Mapping[str, Any]) -> Any:
    """Return the keys in which a vote differs from `before`; just the rule's name if only that differs."""
    found = short(vote, before)
    return found["rule"] if list(found) == ["rule"] else found or vote["rule"]


def cases_written(cases: Mapping[str, Any]) -> dict[str, Any]:
    """Return the cases, omitting those that equal a broader case or `otherwise`."""
    free = [power for case, power in cases.items() if case in CASES and case != "attack"]
    usual = max(free, key=lambda power: (free.count(power), str(power)))
    found: dict[str, Any] = {"otherwise": usual} if usual != "nothing" else {}
    for case, power in cases.items():
        wider = law.WIDER.get(case)
        if holding(found, case) != power or (wider and wider not in found and cases[wider] != usual):
            found[case] = power
    ordered = [
        case for case in cases if case in found and holding({k: v for k, v in found.items() if k != case}, case) != found[case]
    ]
    return {case: found[case] for case in ordered} | ({"otherwise": usual} if usual != "nothing" else {})


def holding(cases: Mapping[str, Any], case: str) -> Any:
    """Return the value that applies to a case."""
    if case in cases:
        return cases[case]
    if case in CASES:
        return cases.get(law.WIDER.get(case, ""), cases.get("otherwise", "nothing"))
    return "nothing"


def change(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the amendment that turns one charter into another; empty if they are equal."""
    found: dict[str, Any] = {}
    for key, value in after.items():
        if value == before[key]:
            continue
        if key == "in_case_of":
            found[key] = cases_changed(before[key], value)
        elif key == "votes":
            found[key] = {
                matter: in_a_word(vote, before[key].get(matter, {}) or dict.fromkeys(VOTE) | {"quorum": 0.5, "weighted": False,
                    "without": "nobody", "veto": [], "binds": "all", "against": []})
                for matter, vote in value.items() if vote != before[key].get(matter)
            }  # fmt: skip
        elif isinstance(value, dict):
            found[key] = short(value, before[key])
        else:
            found[key] = value
    return found


def cases_changed(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return the cases that must be rewritten, broader ones first, because the others inherit from them."""
    now = cases_written(before)
    found: dict[str, Any] = {}
    for case in sorted(after, key=lambda one: one in law.WIDER):
        if holding(now, case) != after[case]:
            found[case] = now[case] = after[case]
    return found


# -- the reverse, for a format-1 scenario that extends a format-2 one --------------------------------------------------------


def old_of(charter: Mapping[str, Any]) -> dict[str, Any]:
    """Approximate a format-2 charter in the keys of format 1."""
    ladder = charter.get("ladder", [])
    cases = {case: in_full(holding(charter.get("in_case_of", {}), case), ladder) for case in (*CASES, "breach")}
    abroad = charter.get("in_case_of", {}).get("abroad", {"needs": ["mandate"]})
    friends = charter.get("friends", {})
    organs, term, ratification = (charter.get(key) or {} for key in ("organs", "term", "ratification"))
    long = {short: name for name, short in SHORT.items()}
    found = {
        "exclusivity": {new: old for old, new in ALLIANCES.items()}[charter.get("other_alliances", "free")],
        "no_force_between_members": charter.get("peace", False),
        "consultation": "consultation" in ladder,
        "stability_threats": "mission" in cases["revolt"],
        "collective_defence": "defence" in ladder,
        "scope": ["external", "internal"] if {*FOUNDED} & {*cases["revolt"]} else ["external"],
        "request_needed": "request" in charter.get("needs", []),
        "treaty_territory_only": "defence" not in in_full(abroad, ladder),
        "border_incidents_excluded": not {"defence", "peacekeepers"} & {*cases["border"]},
        "members_attack_excluded": "aid" not in cases["quarrel"],
        "mandate_off_territory": "mandate" in abroad.get("needs", []) if isinstance(abroad, dict) else False,
        "base_consent": "foreign_base" in charter.get("votes", {}),
        "tasks": tasks_of(cases),
        "instruments": [long.get(one, one) for one in ladder if one in HELP],
        "term_years": term.get("years", 0.0),
        "renewal_by_signature": term.get("renewed_by") == "signature",
        "notice_months": charter.get("exit_months") or 0.0,
        "ratification_months": ratification.get("months", 12.0),
        "ratifications_needed": ratification.get("needed", 0),
        "open_to_accession": charter.get("open_to", "nobody") not in ("nobody", []),
        "freeze_known": charter.get("may_freeze", False),
        "suspension_known": "suspension" in cases["breach"],
        "observers_known": friends.get("observer", "nothing") != "nothing",
        "partners_known": friends.get("partner", "nothing") != "nothing",
        "consideration_days": charter.get("days", 3.0),
        "chair_months": organs.get("chair", {}).get("months", 12.0),
        "secretary_years": organs.get("secretary", {}).get("months", 36.0) / 12.0,
        "leading_cost_share": charter.get("leader_pays", 0.5),
        "external_evidence": charter.get("evidence", 0.5),
        "council": {matter: procedure_of(vote) for matter, vote in votes_in_full(charter.get("votes", {})).items()},
    }
    return found | {key: charter.get(key, ANYWAY[key]) for key in ("arbiter", "arrears_years", "mandate_days", "session_month")}


def tasks_of(cases: Mapping[str, list[str]]) -> list[str]:
    """Derive the rapid reaction force's tasks from the cases in which it may be sent.

    If no troops at all may be sent to a revolt, that says nothing about guarding: a counter-terrorism force could do it.
    """
    found = [task for case, task in TASK.items() if "force" in cases[case]]
    if TASK["terror"] in found and not {*FOUNDED} & {*cases["revolt"]}:
        found.append(TASK["revolt"])
    return list(dict.fromkeys(found))


def in_full(may: Any, ladder: list[str]) -> list[str]:
    """List the measures that a case allows."""
    may = may.get("may", []) if isinstance(may, dict) else may
    if isinstance(may, list):
        return may
    return ladder[: ladder.index(may) + 1] if may in ladder else []


def votes_in_full(votes: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the complete vote for each format-1 matter."""

    def said(matter: str) -> dict[str, Any]:
        written = votes.get(matter, {})
        return dict(written) if isinstance(written, dict) else {"rule": written}

    names = {matter: "accession" if matter == "membership" else matter for matter in MATTERS}
    return {matter: VOTE | said("default") | said(name) for matter, name in names.items()}


def procedure_of(vote: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a vote to a format-1 procedure."""
    over, _, under = str(vote["rule"]).partition("/")
    words = {new: old for old, new in RULES.items()} | {"silence": "consensus"}
    rule = "weighted_majority" if vote["weighted"] else words.get(vote["rule"], "qualified_majority")
    found = {"rule": rule, "majority": int(over) / int(under) if under else 0.5, "quorum": vote["quorum"]}
    if isinstance(vote["veto"], list) and vote["veto"]:
        found["veto"] = vote["veto"][0]
    return found | {
        "limited_format": vote["binds"] == "willing", "parties_vote": vote["without"] != "parties",
        "absence_blocks": "absent" in vote["against"], "abstention_counts": "abstaining" in vote["against"],
    }  # fmt: skip
