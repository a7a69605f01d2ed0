"""Ordinary mistakes in a subclass of State get a message, and no answer of an agent is lost."""

import dataclasses
from datetime import date, timedelta
from functools import cache

import pytest
from replaying import replay

from sim.model import AgentError, AllianceModel, State, start_of
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

DEAL = kinds.EVENT_KINDS[kinds.E_DEAL]
OFFERED_TREATY = """
format: 3
id: offered
title: A treaty on offer
extends: real-timeline
events:
  offer:
    at: 1993-01-01
    do:
      # article4: ignore[neutral-member] an agent decides for Turkmenistan
      - found: {organisation: CSTO, signatories: [TKM], days: 10}
"""


@cache
def opening():
    return start_of("real-timeline")


def model_with(state_class, seed=1, until=None):
    model = AllianceModel(opening(), seed, collect=False, state_class=state_class)
    if until is not None:
        model.go_to(until)
    return model


def setting(name, value):
    class Setting(State):
        def __init__(self, model, index):
            super().__init__(model, index)
            setattr(self, name, value)

    return Setting


def test_a_constructor_reads_and_writes_the_whole_world():
    class Informed(State):
        def __init__(self, model, index):
            super().__init__(model, index)
            self.trust = {other.code: self.affinity_to(other.code) for other in model.states}
            self.was_member, self.opinion = self.is_member, 0.25

    model, plain = model_with(Informed), model_with(State)
    assert model.state("RUS").trust["KAZ"] == plain.state("RUS").affinity_to("KAZ") and model.state("KAZ").opinion == 0.25
    assert [agent.code for agent in model.agents] == [*model.names.states, *model.names.organisations]
    assert model.agents.get("unique_id") == plain.agents.get("unique_id")


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("reputation", {}, "reputation is a variable of the world .* give an attribute of your own another name"),
        ("grievance", [], "grievance is a variable of the world"),
        ("index", 3, "State uses the name 'index' itself"),
        ("order", [], "State uses the name 'order' itself"),
        ("status", "rising", "State uses the name 'status' itself"),
        ("decides", ("vote",), "reads decides from the class"),
        ("decide", lambda decision: "no", "reads decide from the class"),
    ],
)
def test_an_attribute_that_collides_is_refused(name, value, message):
    with pytest.raises(AgentError, match=message):
        model_with(setting(name, value))


def generator(self, ruling):
    yield


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ({"played": True}, "Odd.played hides a variable of the world without changing it; set `self.played` in `__init__`"),
        ({"code": "x"}, "Odd.code hides a name that State uses"),
        ({"motive": 2.0}, "Odd.motive must be a method"),
        ({"on_ruling": generator}, "Odd.on_ruling would never run"),
        ({"on_rulling": lambda self, ruling: None}, "did you mean on_ruling"),
        ({"motive_name": 3}, "motive_name must be a name"),
        ({"motive_name": "shared threat"}, "the name of a built-in motive"),
        ({"time_limit": "5"}, "time_limit must be a positive number"),
    ],
)
def test_what_would_be_ignored_in_a_class_is_refused(body, message):
    with pytest.raises((TypeError, ValueError), match=message):
        model_with(type("Odd", (State,), {"decide": lambda self, decision: None, **body}))


def test_a_helper_may_be_named_like_a_method():
    class Helped(State):
        def motives(self):
            return []

        def decide(self, decision):
            return next((self.motives() for _ in ()), None)

    assert model_with(Helped).running


def test_a_dataclass_works_as_its_message_says():
    def weighted():
        return type("Weighted", (State,), {"__annotations__": {"weight": float}, "weight": 1.0})

    for options in ({}, {"eq": False}, {"init": False}):
        with pytest.raises(TypeError, match=r"write @dataclass\(init=False, eq=False\)"):
            model_with(dataclasses.dataclass(**options)(weighted()))
    assert model_with(dataclasses.dataclass(init=False, eq=False)(weighted())).state("KAZ").weight == 1.0


def test_an_attack_is_no_initiative():
    with pytest.raises(ValueError, match="return it from `decide`"):
        model_with(State).state("RUS").order("attack", "war", whom="GEO")


def eve_of_vote(classes):
    """Return a model on the last day of a vote in which ARM and RUS take part, and the vote's serial."""
    model = model_with(classes, until="1996-01-01")
    while True:
        due = [one for one in model.open_decisions("ARM") if one.kind == "vote" and one.deadline == model.date]
        if due and model.motions()[0].proposer == "RUS":
            return model, due[0].subject
        model.step()


def ballot(model, serial):
    model.step()
    assert replay(model.start, 1, model.orders, model.day).digest() == model.digest()
    return next(one for one in model.rulings if one.serial == serial).choices["ARM"]


class Abstainer(State):
    decides, sold = ("vote", "deal"), None

    def decide(self, decision):
        if decision.kind == "vote":
            return "abstain"
        self.sold = decision.offer
        return "yes" if decision.offer.give == "support" else "no"


@pytest.mark.parametrize("is_played", [False, True])
def test_a_vote_that_is_bought_on_its_day_is_still_the_agents_decision(is_played):
    class Buyer(State):  # asked after ARM
        wanted = 0

        def decide(self, decision):
            if decision.kind == "vote" and decision.subject == self.wanted:
                assert self.model.order("RUS", "offer", self.wanted, "support_for_yes", 0.0, "ARM") is None

    model, serial = eve_of_vote({"KAZ": Buyer, "ARM": Abstainer})
    model.state("KAZ").wanted, model.state("ARM").played = serial, is_played
    assert ballot(model, serial) == "abstain" and model.state("ARM").sold.give == "support"


def test_a_vote_that_the_built_in_judgement_buys_later_in_the_day_is_still_the_agents_decision():
    class Demanding(Abstainer):
        def step(self):
            for one in self.model.open_decisions(self):
                if one.kind == "vote" and one.deadline == self.model.date:
                    self.order("demand", "money_for_yes", one.subject, 0.001, "RUS")

    model = model_with({"ARM": Demanding, "RUS": setting("played", True)}, until="2004-01-01")
    assert any((event.kind, {event.who, event.whom}) == (DEAL, {"ARM", "RUS"}) for event in model.chronicle)
    assert {ruling.choices.get("ARM") for ruling in model.rulings} <= {"abstain", "barred", None}
    assert replay(model.start, 1, model.orders, model.day).digest() == model.digest()


@pytest.mark.parametrize("answer", ["yes", "no"])
def test_a_promised_base_is_closed_only_if_the_agent_keeps_its_word(answer):
    class Host(State):
        def decide(self, decision):
            if decision.kind == "keep":
                self.promised = decision.offer.get
            return {"deal": "yes", "keep": answer}.get(decision.kind)

    model = model_with({"KGZ": Host}, until="2005-01-01")
    manas = model.names.bases.index("manas")
    assert model.state("RUS").order("offer", "money_for_base_closed", manas, 1.0, "KGZ") is None
    model.go_to(next(one for one in model.open_decisions("KGZ") if one.kind == "keep").deadline + timedelta(1))
    assert model.state("KGZ").promised == "base_closed"
    assert (model.space.world.bases["status"][manas] == kinds.BASE_OPEN) == (answer == "no")


@pytest.mark.parametrize("answer", ["yes", "no"])
def test_an_agent_decides_whether_to_sign_a_treaty(tmp_path, answer):
    class Founder(State):
        def decide(self, decision):
            return answer if decision.kind == "sign" and decision.organisation == "CSTO" else None

    (tmp_path / "offered.yaml").write_text(OFFERED_TREATY)
    model = AllianceModel(tmp_path / "offered.yaml", 1, collect=False, state_class={"TKM": Founder})
    model.go_to("1993-03-01")
    assert (model.state("TKM").status == "outside") == (answer == "no")


def test_a_counter_offer_cannot_take_the_answer_to_an_offer():
    class Haggler(State):
        def decide(self, decision):
            if decision.kind == "deal":
                self.refusal = self.order("offer", "money_for_support", value=0.01, whom="KAZ")
                return "yes"

        def on_offer(self, offer):
            self.last = offer

    model = model_with({"KGZ": Haggler}, until="2005-01-01")
    assert model.state("RUS").order("offer", "money_for_support", value=0.01, whom="KGZ") is None
    model.step()
    own = model.state("KGZ")
    assert "counter-offer in `on_offer`" in str(own.refusal.text) and (own.last.proposer, own.last.accepted) == ("RUS", True)


def test_accepting_an_offer_that_has_become_impossible_refuses_it():
    class Willing(setting("played", True)):
        def decide(self, decision):
            return "yes" if decision.kind == "deal" else None

        def on_offer(self, offer):
            if offer.proposer == "RUS":
                self.last = offer

    model = model_with({"KGZ": Willing, "RUS": setting("played", True)}, until="2005-01-01")
    assert model.state("RUS").order("offer", "money_for_support", value=1.0, whom="KGZ") is None
    while date(2005, 3, 1) > model.date and model.open_decisions("KGZ"):
        model.state("RUS").treasury = 0.0
        model.step()
    assert model.state("KGZ").last.accepted is False
