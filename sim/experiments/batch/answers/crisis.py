"""Word what happens in one crisis of a batch: appeal, vote, troops and outcome."""

from collections import Counter
from collections.abc import Iterator

from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.parts import Crisis, End, Example, Figure, Member, Share
from sim.experiments.batch.council import findings
from sim.experiments.batch.council.crisis_tables import BALLOTS, KEY
from sim.experiments.batch.council.findings import OFTEN, Data
from sim.experiments.formatting.numbers import humanise, percentage
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article
from sim.narration.positions.reasons import usual_reason
from sim.narration.refusals import Ground, ground_of
from sim.rules.vocab.kinds import VERDICTS

DIVIDED = 0.25
"""The share of other ballots from which their reason is given in place of that for a state's usual yes."""
SEATED = 0.5
"""The share of the votes in which a state must take part to be shown among the members."""
ALWAYS = 0.99
"""The share of runs from which an answer does not say how often a crisis happens."""
BALLOT_WORDS = {"yes": ("yes", "good"), "abstain": ("abstains", "nothing"), "no": ("no", "bad")}
LOSSES = ("frozen_line", "territory_lost", "government_fallen")


def help_shares(entry: Data, total: int) -> list[Share]:
    """Return what comes in an item of `crisis_totals` from any organisation, strongest first, as shares of `total`."""
    counts = Counter[str]()
    for name, count in entry["answers"].items():
        kind = name.removeprefix("others_")
        counts["nothing" if kind == "talks" else kind] += count
    return [Share(label, counts[name] / total, name) for name, label in words.HELP.items() if counts[name]]


class CrisisWords:
    """The sentences and shares about an item of a summary's `crisis_courses`. Shares are of the times that it happens."""

    def __init__(self, summary: Data, course: Data) -> None:
        self.summary, self.course = summary, course
        self.entry = next(one for one in summary["crisis_totals"] if all(one[key] == course[key] for key in KEY))
        self.total: int = self.entry["crises"]
        self.target, self.outcomes = self.name(course["target"]), words.outcome_words(course["kind"])
        self.council: Data = summary.get("councils", {}).get(course["council"], {})
        self.absences = Counter[str](course["absences"])
        self.is_in_every_run = self.total == self.entry["runs"] == findings.completed_runs(summary)
        self.title: str = summary["names"]["events"].get(course["event"]) or self._generated_title()

    def _generated_title(self) -> str:
        kind = self.course["kind"]
        return f"Attack on {self.target}" if kind == "aggression" else sentence_case(f"{humanise(kind)} in {self.target}")

    def name(self, state: str) -> str:
        """Return the name that a state has at the time of the crisis, as it stands inside a sentence."""
        return with_article(findings.name_on(self.summary, state, self.entry["date"]))

    def _called(self, organisation: str) -> str:
        names = self.summary.get("councils", {}).get(organisation, {}).get("names", {"": organisation})
        return names[max(day for day in names if day <= self.entry["date"])]

    def _among(self, count: int) -> str:
        return words.in_runs(count / self.total, "run" if self.is_in_every_run else "case")

    def row(self) -> Crisis:
        """Return the crisis as one of several."""
        entry, share = self.entry, self.entry["runs"] / findings.completed_runs(self.summary)
        has_year = entry["event"] and entry["in_that_year"] >= findings.MOSTLY * self.total
        recorded = findings.recorded_answer(self.summary, entry)
        ends = [str(Share(self.outcomes[name][0], count / self.total, "")) for name, count in entry["outcomes"].items()]
        return Crisis(
            year=entry["date"][:4] if has_year else "",
            day=entry["date"],
            title=self.title,
            target=entry["target"],
            happens=words.in_runs(share) if share < ALWAYS else "",
            appeal=sentence_case(f"{self._request(words.how_often(self.course['appeals'] / self.total))}."),
            vote=self._vote(),
            is_own=entry["event"] in self.summary.get("own", {}).get("events", ()),
            members=self.members(),
            help=self.help(),
            end=next(iter(ends), ""),
            recorded=recorded and f"{findings.record_label(self.summary, 'story')}: {words.HELP.get(recorded, recorded)}",
        )

    def help(self) -> list[Share]:
        """Return what comes, with the patron and peacekeepers by name."""
        alone = f"{self._patron()} on its own"
        are_peacekeepers = self.entry["forces"].keys() == {"peacekeepers"}
        labels = {"own_help": alone} | ({"troops": "peacekeepers"} if are_peacekeepers else {})
        return [one._replace(label=labels.get(one.tone, one.label)) for one in help_shares(self.entry, self.total)]

    def _patron(self) -> str:
        return self.name(next(iter(self.course["patrons"]))) if len(self.course["patrons"]) == 1 else "a patron"

    def _request(self, adverb: str = "") -> str:
        council, request = self.course["council"], self.course["request"]
        if council is None:
            return f"{self.target} appeals to no alliance"
        whom = "" if council == self.summary["focus"] else f"{self._called(council)} "
        return f"{self.target} {adverb}asks {whom}for {words.REQUESTS.get(request, request)}"

    def _vote(self) -> str:
        """Return the commonest answer to the usual request, or "" if there is no request."""
        if not self.course["answers"]:
            return ""
        answer, count = next(iter(self.course["answers"].items()))
        adverb = words.how_often(count / self.course["appeals"])
        if answer != "granted":
            return sentence_case(f"{self._refusal(answer, count / self.course['appeals'])}.")
        if self.absences.total() >= DIVIDED * count:
            return f"The council {adverb}agrees, but {self._absence(count)}."
        for other, failed in [*self.course["answers"].items()][1:2]:
            if failed >= DIVIDED * self.course["appeals"]:
                return f"The council {adverb}agrees, but {self._refusal(other, failed / self.course['appeals'])}."
        senders = sorted(self.course["senders"].items(), key=lambda item: -item[1]["troops"])
        usual = [self.name(state) for state, sent in senders if 2 * sent["count"] > count and self.course["request"] == "troops"]
        return f"The council {adverb}agrees" + (f"; {words.briefly(usual)} come{'s' * (len(usual) == 1)}." if usual else ".")

    def _absence(self, cases: int) -> str:
        """Return a clause on the commonest reason why a granted force does not come, in a sentence about so many cases."""
        ground, count = self.absences.most_common(1)[0]
        usual = [state for state, stayed in self.course["absentees"].items() if 2 * stayed > count]
        names = [self.name(state) for state in sorted(usual, key=lambda state: state != self.council.get("leader"))]
        states, verb = words.briefly(names) or "every member", "stay" if names[1:] else "stays"
        return words.ABSENCES[ground].format(states=states, often=words.how_often(count / cases), stay=verb)

    def _refusal(self, answer: str, share: float) -> str:
        """Return a clause on what stops the request, which happens in `share` of the cases that the sentence is about."""
        if answer == "charter":
            bar = humanise(next(iter(self.course["bars"])))
            return f"the charter {words.how_often(share)}rules it out: {words.BARS.get(bar, bar)}"
        course = self.course
        if answer == "noes":
            noes = {state: course["votes"][state]["no"] | {"count": count} for state, count in course["blockers"].items()}
            ground = ground_of(VERDICTS.index(next(iter(course["verdicts"]))), has_noes=True)
            verb = "votes it down" if ground is Ground.OUTVOTED else "blocks"
            return self._objection(noes, course["answers"][answer], share, verb)
        if answer == "withdrawn" and course["opponents"]:
            objection = self._objection(course["opponents"], course["answers"][answer], 1.0, "objects")
            return f"the request is {words.how_often(share)}dropped before a vote, as {objection}"
        return words.OBSTACLES[answer].format(often=words.how_often(share))

    def _objection(self, noes: Data, refusals: int, share: float, verb: str) -> str:
        """Return who stands in the way and why, given each state's `count` and `motive` in so many refusals, commonest first."""
        first, leader = next(iter(noes)), self.council.get("leader", "")
        if leader in noes and noes[leader]["count"] >= words.NEARLY_ALWAYS * noes[first]["count"]:
            first = leader  # the others follow it, so its no says more than theirs
        first = self.course["aggressor"] if noes.get(self.course["aggressor"], {}).get("count") == refusals else first
        others = [self.name(state) for state, one in noes.items() if state != first and 2 * one["count"] > refusals]
        company = f", with {others[0] if len(others) == 1 else f'{len(others)} others'}" if others else ""
        reason, adverb = (
            self._words_for(first, noes[first].get("reason", noes[first]["motive"]), False),
            words.how_often(share * noes[first]["count"] / refusals),
        )
        return f"{self.name(first)} {adverb}{verb}{company}" + (f": {reason}" if reason else "")

    def _reason(self, state: str, ballot: str) -> str:
        votes = self.course["votes"][state][ballot]
        return self._words_for(state, votes.get("reason", votes["motive"]), ballot == "yes")  # earlier summaries lack it

    def _words_for(self, state: str, motive: str | None, is_for: bool) -> str:
        enemy, leader = self.course["aggressor"], self.council.get("leader", "")
        names = {"target": self.target, "aggressor": self.name(enemy) if enemy else "", "voter": self.name(state)}
        patron = self.name(leader) if leader in (*self.course["votes"], *self.course["opponents"]) else "the leading power"
        return (
            usual_reason(humanise(motive), is_for, self.course["kind"] in words.ATTACKS, patron=patron, **names) if motive else ""
        )

    def members(self) -> list[Member]:
        """Return the voters and senders other than the target: the leading power, and then by their noes and their troops."""
        votes, senders = self.course["votes"], self.course["senders"]
        held = {state: sum(one["count"] for one in ballots.values()) for state, ballots in votes.items()}
        # A motion that is nearly always dropped reaches a vote only in untypical runs, whose votes would mislead.
        states = {state for state, count in held.items() if count >= OFTEN * max(self.course["appeals"], *held.values())}
        states |= {state for state, sent in senders.items() if sent["count"] >= OFTEN * self.total}
        states -= {state for state in states - senders.keys() if held[state] < SEATED * max(held.values())}
        members = [self._member(state) for state in sorted(states - {self.course["target"]})]

        def rank(one: Member) -> tuple[bool, float, float]:
            blocks = round(self.course["blockers"].get(one.state, 0) / self.total, 1)
            return one.state != self.council.get("leader"), -blocks, -one.sends * one.troops

        return sorted(members, key=rank)

    def _member(self, state: str) -> Member:
        votes, sent = self.course["votes"].get(state, {}), self.course["senders"].get(state, {"count": 0, "troops": 0})
        held = sum(one["count"] for one in votes.values())
        shares = {ballot: votes[ballot]["count"] / held for ballot in BALLOTS if ballot in votes}
        yes, reason = shares.get("yes", 0.0), ""
        if yes > 1.0 - DIVIDED:
            reason = self._reason(state, "yes")
        elif shares:
            ballot = max((ballot for ballot in shares if ballot != "yes"), key=shares.__getitem__)
            reason = self._reason(state, ballot)
            reason = reason and f"{BALLOT_WORDS[ballot][0]}: {reason}"
        ballots = [Share(BALLOT_WORDS[ballot][0], share, BALLOT_WORDS[ballot][1]) for ballot, share in shares.items()]
        name = findings.name_on(self.summary, state, self.entry["date"])
        return Member(state, name, ballots, reason, sent["count"] / self.total, sent["troops"])

    def _fate(self) -> tuple[str, int] | None:
        """Return the commoner of a fight's good and bad ends as a clause with its count, or None if nobody fights."""
        counts = Counter[str](self.entry["outcomes"])
        if self.course["kind"] == "coup":
            fates = {"the coup stands": counts["held"], "the coup is undone": counts["government_fallen"]}
            fates["the coup ends in a settlement"] = counts["settled"]
        else:
            is_war = self.course["kind"] in words.ATTACKS
            safe = f"{self.target} keeps its land" if is_war else f"the government of {self.target} survives"
            fates = {
                safe: counts["held"] + counts["settled"] if is_war else counts.total() - counts["government_fallen"],
                f"{self.target} loses land": sum(map(counts.__getitem__, LOSSES[:2])),
            }
            fates[f"the government of {self.target} falls"] = counts["government_fallen"]
            if not is_war and 2 * fates[f"{self.target} loses land"] > fates[safe]:  # its survival would hide the defeat
                del fates[safe]
        if 2 * counts["running"] > counts.total():
            return "the fighting outlasts the run", counts["running"]
        fates["the fighting outlasts the run"] = counts["running"]
        return max(fates.items(), key=lambda item: item[1]) if counts else None

    def sentence(self) -> str:
        """Return who comes and how it ends."""
        voted, alone = (self.entry["answers"].get(name, 0) for name in ("troops", "own_help"))
        if alone > voted:
            text = f"{self._patron()} sends troops without the alliance {self._among(alone)}"
        elif voted:
            sender, count = next(iter(self.course["sent_by"].items()))
            text = f"{self._called(sender)} sends troops {self._among(count)}"
            text += f" ({self._patron()} alone in another {percentage(alone / self.total)} %)" if alone else ""
        else:
            text = "no ally sends troops"
        fate = self._fate()
        return sentence_case(f"{text}, and {fate[0]} {self._among(fate[1])}." if fate else f"{text}.")

    def steps(self) -> Iterator[Figure]:
        """Yield the appeal, the vote, the troops and the outcome."""

        def step(name: str, count: int, caption: str) -> Figure:
            return Figure(f"{percentage(count / self.total)} %", caption, name, count / self.total)

        course, request = self.course, self._request()
        if course["council"] is None:
            yield step("Appeal", 0, f"{self.target} asks an alliance for help")
        else:
            is_cited = course["council"] == self.summary["focus"] and [*course["measures"]] == ["collective_defence"]
            article = findings.article_name(self.summary) if is_cited else ""
            yield step("Appeal", course["appeals"], f"{request} under {article}" if article.startswith("Article") else request)
            yield step("Vote", course["answers"].get("granted", 0), "the council agrees")
        came = sum(self.entry["answers"].get(name, 0) for name in ("troops", "own_help"))
        size = f": about {words.roughly(course['troops'])}, the first on day {course['days'] + 1}" if came else ""
        yield step("Troops", came, f"troops come{size}")
        if fate := self._fate():
            yield step("Outcome", fate[1], fate[0])

    def refusal(self) -> Iterator[str]:
        """Yield what most often stops the request, and why a granted force does not come, unless either is rare."""
        course = self.course
        refusals = {answer: count for answer, count in course["answers"].items() if answer != "granted"}
        if (refused := sum(refusals.values())) >= OFTEN * self.total:
            answer, count = next(iter(refusals.items()))
            condition = f"the request fails {self._among(refused)}. In those, " * (
                refused < words.NEARLY_ALWAYS * course["appeals"]
            )
            yield sentence_case(f"{condition}{self._refusal(answer, count / refused)}.")
        yield from self.absence()

    def absence(self) -> Iterator[str]:
        """Yield how often a force is granted but never comes, and why, unless that is rare."""
        if (count := self.absences.total()) >= OFTEN * self.total:
            yield f"The force is granted but never comes {self._among(count)}: {self._absence(count)}."

    def help_alone(self) -> Iterator[str]:
        """Yield how often only the patron's own troops come, if they ever do."""
        if alone := self.entry["answers"].get("own_help"):
            yield sentence_case(f"{self._patron()} comes without the alliance {self._among(alone)}.")

    def facts(self) -> Iterator[str]:
        """Yield what stops the request, how the force and the coalition fare, and what else comes. The last matter least."""
        course = self.course
        if self.entry["runs"] < (runs := findings.completed_runs(self.summary)):
            yield f"The crisis happens {words.in_runs(self.entry['runs'] / runs)}; shares are of those cases."
        yield from self.refusal()
        if count := course["rapid_force"].get(self.summary["focus"]):
            yield f"The {findings.rapid_force_words(self.summary)} is deployed {self._among(count)}."
        voted, alone = (self.entry["answers"].get(name, 0) for name in ("troops", "own_help"))
        if 0 < voted < alone:
            yield f"An alliance's troops come {self._among(voted)}."
        yield from self._coalition()
        lesser = [one for one in self.help() if one.tone not in ("troops", "own_help", "nothing") and one.value >= OFTEN]
        if lesser:
            yield f"Help short of troops: {', '.join(map(str, lesser))}."
        if 2 * self.entry["outcomes"].get("running", 0) > self.total:
            yield "To see the end, give the scenario a later `span.to`."
        if (added := self.entry["forces"].get("own_help", 0) - alone) >= OFTEN * self.total:
            yield sentence_case(f"{self._patron()} sends more than its contingent {self._among(added)}.")
        if bought := course.get("help_bought"):
            yield sentence_case(f"{self._patron()} is paid for its own troops, in independence, {self._among(bought)}.")

    def _coalition(self) -> Iterator[str]:
        """Yield how long the war lasts and how its coalition holds, if a council decides again or an ally leaves."""
        counts = self.course.get("coalition", {})
        if counts and self.course["length"]:
            yield f"The fighting usually lasts {self.course['length']:,} days."
        verbs = {"renewals": "is renewed", "mandate_lapsed": "lapses"}
        if votes := [f"{verb} {self._among(counts[name])}" for name, verb in verbs.items() if name in counts]:
            yield f"The mandate {', and '.join(votes)}."
        if "departures" in counts:
            yield f"An ally goes home early {self._among(counts['departures'])}."

    def ends(self) -> Iterator[End]:
        """Yield how the fighting ends with troops and without, where either happens."""
        for key, title in (("with_troops", "With troops"), ("without_troops", "Without troops")):
            counts = self.course[key]["outcomes"]
            if total := sum(counts.values()):
                shares = [
                    Share(label, counts[name] / total, tone) for name, (label, tone) in self.outcomes.items() if name in counts
                ]
                cases = words.counted(total, "run" if self.total == self.entry["runs"] else "case")
                yield End(f"{title} ({cases})", shares, f"about {words.roughly(self.course[key]['dead'])} dead")

    def examples(self) -> Iterator[Example]:
        """Yield a run of the commonest course, and one of the commonest with other help, or else with any other course."""
        usual, *others = self.course["courses"]
        rare = sorted(others, key=lambda one: (not self._is_shown(one), one["help"] == usual["help"]))[:1]
        appeals = {"granted": "the request is granted", "no_appeal": "no appeal is made"}
        troops = {"troops": "troops come", "own_help": f"{self._patron()} comes on its own", "none": "no troops come"}
        for title, one in zip(("The commonest course", "A rarer course"), (usual, *rare), strict=False):
            end = f" ({self.outcomes[one['outcome']][0]})" if one["outcome"] else ""
            text = f"{appeals.get(one['answer'], 'the request fails')}, and {troops[one['help']]}{end}"
            yield Example(one["seed"], f"{title} of “{self.title}”: {text}", self._is_shown(one))

    def _is_shown(self, course: Data) -> bool:
        """Return whether `watch` shows a course for certain, as it does any request for troops to the alliance in focus."""
        return (course["council"], course["request"]) == (self.summary["focus"], "troops")
