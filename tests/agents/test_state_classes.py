"""Subclasses of State decide, add a motive and hear news, and the order log still determines the run."""

import copy
import math
import pickle
from collections import Counter
from datetime import date, timedelta
from functools import cache

import numpy as np
import pytest
from replaying import replay
from worlds.many_states import many_states

from sim.agents.decisions import KINDS
from sim.model import AgentError, AllianceModel, State, start_of
from sim.rules.engine.run import Run
from sim.rules.orders.order_log import Orders
from sim.rules.vocab import kinds, questions

pytestmark = pytest.mark.extended

END = date(2100, 1, 1)


@cache
def opening(world="real-timeline", crises="scripted"):
    return start_of(world, crises)


def finished(state_class, seed=1, world="real-timeline", crises="scripted", until=END):
    model = AllianceModel(opening(world, crises), seed, collect=False, state_class=state_class)
    model.go_to(until)
    return model


class Observer(State):
    """Reads everything and leaves everything to the built-in judgement."""

    def __init__(self, model, index):
        super().__init__(model, index)
        self.asked, self.heard = [], []

    def decide(self, decision):
        assert (decision.state, decision.date) == (self.code, self.model.date)
        assert sum(decision.probabilities.values()) == pytest.approx(1.0)
        self.asked.append(decision)

    def motive(self, decision):
        return 0.0

    def on_ruling(self, ruling):
        assert ruling.date + timedelta(1) == self.model.date
        self.heard.append(ruling)

    def on_crisis(self, crisis):
        assert crisis.opened + timedelta(1) == self.model.date
        self.heard.append(crisis)

    def on_offer(self, offer):
        assert self.code in (offer.giver, offer.taker) and offer.accepted is not None
        self.heard.append(offer)


class Erratic(State):
    """Answers everything at random, but seldom attacks or changes its membership."""

    def __init__(self, model, index):
        super().__init__(model, index)
        self.answered = Counter()

    def decide(self, decision):
        if decision.kind in ("attack", "membership", "renew", "sign") and self.random.random() < 0.9:
            return None
        self.answered[decision.kind] += 1
        return self.random.choice(decision.options)

    def motive(self, decision):
        return self.random.gauss(0.0, 1.0)


def asked_in(model, kind):
    return [decision for state in model.states for decision in state.asked if decision.kind == kind]


@cache
def observed():
    return finished(Observer)


WORLDS = [("real-timeline", "scripted"), ("real-timeline", "drawn"), ("siberia", "scripted"), ("ecowas", "both")]


@pytest.mark.parametrize(("world", "crises"), WORLDS)
def test_agents_that_return_none_give_the_digest_of_the_compiled_run(world, crises):
    for seed in (1, 2):
        plain = Run(opening(world, crises), seed)
        plain.finish()
        model = finished(Observer, seed, world, crises)
        assert model.digest() == plain.space.digest() and len(model.orders) == 0


def test_every_option_that_is_offered_is_accepted_and_the_log_replays_it():
    answered = Counter()
    for world, crises in WORLDS:
        for seed in (1, 2, 3):
            model = finished(Erratic, seed, world, crises)
            assert model.fault is None
            assert replay(model.start, seed, Orders.from_json(model.orders.to_json())).digest() == model.digest()
            answered += sum((state.answered for state in model.states), Counter())
    assert set(KINDS) - set(answered) <= {"keep", "sign", "own_help", "price"}  # too rare here; see the tests of fights


def test_steps_give_the_same_run_as_go_to():
    until = date(1999, 6, 1)
    stepped = AllianceModel(opening(), 4, collect=False, state_class=Erratic)
    while stepped.date < until:
        stepped.step()
    jumped = finished(Erratic, 4, until=until)
    assert len(jumped.orders) > 20 and stepped.orders == jumped.orders and stepped.digest() == jumped.digest()


@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda model: pickle.loads(pickle.dumps(model))])
def test_a_copy_continues_like_the_original(duplicate):
    model = finished(Erratic, 2, until=date(2001, 1, 1))
    twin = duplicate(model)
    for one in (model, twin):
        one.go_to(END)
    assert twin.digest() == model.digest()


def test_a_vote_shows_the_probability_and_motives_that_the_ruling_records():
    model = observed()
    cast = {ruling.serial: ruling for ruling in model.rulings}
    votes = [vote for vote in asked_in(model, "vote") if vote.state in cast[vote.subject].voted("yes")]
    assert len(votes) > 50
    for vote in votes:
        row = cast[vote.subject].votes[model.state(vote.state).index]
        assert vote.probabilities["yes"] == pytest.approx(row["probability"])
        assert sum(vote.motives.values()) == pytest.approx(row["utility"])
        assert vote.other == vote.motion.target


def test_every_vote_that_was_cast_was_asked():
    model = observed()
    asked = {(vote.subject, vote.state) for vote in asked_in(model, "vote")}
    cast = {(ruling.serial, state) for ruling in model.rulings for side in ("yes", "no") for state in ruling.voted(side)}
    assert cast <= asked


@pytest.mark.parametrize(("kind", "passive"), [("appeal", "none"), ("consent", "no")])
def test_the_motives_add_up_to_the_probability(kind, passive):
    free = [one for one in asked_in(observed(), kind) if 0.0 < one.probabilities.get(passive, 0.0) < 1.0]
    assert free
    for decision in free:
        assert 1.0 - decision.probabilities[passive] == pytest.approx(1.0 / (1.0 + math.exp(-sum(decision.motives.values()))))


def test_the_probabilities_of_attacks_predict_how_many_the_built_in_judgement_makes():
    expected = made = 0.0
    for seed in range(1, 7):
        model = finished(Observer, seed, crises="drawn")
        # Attacks without a dispute are asked only when they happen, so they cannot test a forecast.
        days = {(one.state, one.other, one.date): one for one in asked_in(model, "attack")}
        often = Counter(key[:2] for key in days)
        days = {key: one for key, one in days.items() if often[key[:2]] > 10}
        expected += sum(1.0 - one.probabilities["hold"] for one in days.values())
        made += sum((event.whom, event.who, event.date) in days for event in model.chronicle if event.kind == "crisis opened")
    assert expected > 30 and abs(made - expected) < 3.5 * math.sqrt(expected)


def attacks_by(model, code):
    opened = [event for event in model.chronicle if event.kind == "crisis opened" and event.whom == code]
    return [(event.who, event.date.year) for event in opened if event.detail == kinds.AGGRESSION]


def test_a_peaceful_agent_averts_recorded_attacks_and_a_warlike_one_makes_new_ones():
    class Dove(State):
        decides = "attack"

        def decide(self, decision):
            return "hold"

    class Hawk(State):
        decides = "attack"

        def decide(self, decision):
            return "war" if decision.other == "GEO" and decision.date.year == 2000 else None

    assert ("UKR", 2022) in attacks_by(observed(), "RUS") and ("GEO", 2000) not in attacks_by(observed(), "RUS")
    assert attacks_by(finished({"RUS": Dove}), "RUS") == []
    assert ("GEO", 2000) in attacks_by(finished({"RUS": Hawk}), "RUS")
    played = AllianceModel(opening(), 1, collect=False, state_class={"RUS": Hawk})
    played.state("RUS").played = True
    played.go_to(date(2001, 1, 1))
    assert attacks_by(played, "RUS") == [("GEO", 2000)]


@pytest.mark.parametrize("answer", ["yes", "no"])
def test_offers_of_computer_states_are_put_to_the_agent(answer):
    class Trader(Observer):
        def decide(self, decision):
            return answer if decision.kind == "deal" else None

    states = [state for seed in range(1, 13) for state in finished(Trader, seed).states]
    offers = [one for state in states for one in state.heard if hasattr(one, "give")]
    assert len(offers) > 4 and {offer.accepted for offer in offers} == {answer == "yes"}


def test_an_offer_that_one_agent_makes_is_put_to_the_other():
    class Seller(State):
        def decide(self, decision):
            if decision.kind == "deal":
                self.seen = decision.offer
                return "yes"

    model = finished({"KGZ": Seller}, until=date(2005, 1, 1))
    assert model.state("RUS").order("offer", "money_for_support", value=0.01, whom="KGZ") is None
    offer = model.state("KGZ").seen
    assert (offer.proposer, offer.give, offer.get, offer.money) == ("RUS", "money", "support", 0.01)
    assert model.chronicle[-1].kind == kinds.EVENT_KINDS[kinds.E_DEAL]
    assert replay(model.start, 1, model.orders, model.day).digest() == model.digest()


def test_an_agent_calls_off_planned_membership_moves_and_makes_its_own():
    class Loyal(State):
        def decide(self, decision):
            return "stay" if decision.kind == "membership" and self.is_member else None

    class Leaver(State):
        def decide(self, decision):
            return "give_notice" if decision.kind == "membership" and decision.date == date(2005, 1, 1) else None

    def frozen(model):
        return [event.who for event in model.chronicle if event.kind == kinds.EVENT_KINDS[kinds.E_FROZE]]

    seed = next(seed for seed in range(1, 20) if frozen(finished(State, seed)))
    assert frozen(finished(Loyal, seed)) == []
    events = finished({"KAZ": Leaver}, until=date(2006, 1, 1)).chronicle
    assert [event.date.year for event in events if (event.who, event.kind) == ("KAZ", kinds.EVENT_KINDS[kinds.E_LEFT])] == [2005]


def test_a_choice_of_the_scenario_has_the_ids_of_its_options():
    class Chooser(Observer):
        def decide(self, decision):
            super().decide(decision)
            return decision.options[-1] if decision.kind == "choose" else None

    model = finished(Chooser, world="siberia")
    last = asked_in(model, "choose")[-1]
    assert not any(option.startswith("option_") for option in last.options)
    assert model.space.world.events["chosen"][model.names.event(last.event)] == last.numbers[last.options[-1]]


def test_a_motive_shifts_the_vote_by_its_weight():
    class Sceptic(Observer):
        def motive(self, decision):
            return -2.0

    model = finished({"BLR": Sceptic})
    rows = {ruling.serial: ruling.votes[model.state("BLR").index] for ruling in model.rulings if "BLR" in ruling.choices}
    votes = [vote for vote in model.state("BLR").asked if vote.kind == "vote" and vote.subject in rows]
    assert len(votes) > 10
    for vote in votes:
        assert rows[vote.subject]["own_motive"] == -2.0
        assert rows[vote.subject]["utility"] == pytest.approx(sum(vote.motives.values()) - 2.0)


def test_step_is_called_on_every_day_that_the_state_exists():
    class Daily(State):
        days = 0

        def step(self):
            self.days += 1
            self.readiness = 0.9

    model = finished({"KAZ": Daily}, until=date(1992, 6, 15))
    assert model.state("KAZ").days == model.tick == len(model.orders) > 20


def test_a_day_may_have_more_questions_than_the_table_has_rows(tmp_path):
    (tmp_path / "large.yaml").write_text(many_states(120))
    model = finished(Observer, world=tmp_path / "large.yaml", until=date(2004, 1, 1))
    ruling = next(one for one in model.rulings if len(one.voted("yes")) + len(one.voted("no")) > questions.ROWS)
    assert {vote.state for vote in asked_in(model, "vote") if vote.subject == ruling.serial} >= {*ruling.voted("yes")}
    plain = Run(model.start, 1)
    list(plain.live(model.day))
    assert plain.space.digest() == model.digest()


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (lambda self, decision: {}["key"], r"raised KeyError: 'key' \(test_state_classes.py, line \d+\)"),
        (lambda self, decision: "maybe", "returned 'maybe'; return one of 'yes', 'no', 'abstain', 'absent', or None"),
        (lambda self, decision: True, "returned True; return one of"),
        (lambda self, decision: next(one for one in iter(int, 1) if one), "did not return within 0.2 s"),
        (lambda self, decision: self.model.step(), "cannot step the model that calls it"),
    ],
)
def test_a_failure_names_the_agent_the_seed_the_day_and_the_decision(body, message):
    faulty = type("Faulty", (State,), {"decides": "vote", "time_limit": 0.2, "decide": body})
    place = r"Faulty.decide \(state KAZ, seed 7, 199\d-\d\d-\d\d, decision: vote on \w+ \(\w+\)\) "
    with pytest.raises(AgentError, match=f"{place}.*{message}"):
        finished({"KAZ": faulty}, 7)


@pytest.mark.parametrize("weight", [math.nan, "strong", 1e6])
def test_a_motive_must_be_a_number_in_range(weight):
    with pytest.raises(AgentError, match=r"Faulty.motive \(state"):
        finished(type("Faulty", (State,), {"motive": lambda self, decision: weight}))


def test_numpy_values_serve_as_answers():
    class Numeric(State):
        decides = "vote"

        def motive(self, decision):
            return np.float32(0.5)

        def decide(self, decision):
            return self.rng.choice(decision.options)

    assert Orders.from_json(finished(Numeric, until=date(1994, 1, 1)).orders.to_json()).entries


@pytest.mark.parametrize(
    ("state_class", "error", "message"),
    [
        (dict, TypeError, "dict is not a subclass of sim.model.State"),
        ({"XXX": State}, ValueError, "there is no 'XXX' among the states"),
        (type("Odd", (State,), {"decides": ("votes",)}), ValueError, "Odd.decides has 'votes'"),
        (type("Odd", (State,), {"deside": lambda self, decision: None}), TypeError, "did you mean decide"),
        (type("Odd", (State,), {"__init__": lambda self, model, index: None}), AgentError, r"must call super\(\).__init__"),
    ],
)
def test_an_unusable_class_is_refused(state_class, error, message):
    with pytest.raises(error, match=message):
        AllianceModel(opening(), 1, state_class=state_class)
