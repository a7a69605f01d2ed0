"""An agent can tell a ruling from a vote on troops, and decides an attacker's reaction."""

from game.contested import WORLD

from sim.model import AllianceModel, State


def test_an_agent_votes_on_a_ruling_and_reacts_to_the_answer():
    asked, heard = [], []

    class Watcher(State):
        decides = ("vote", "escalate")

        def decide(self, decision):
            asked.append(decision)
            return "stand_down" if decision.relief is not None else None

        def on_ruling(self, ruling):
            heard.append((ruling.claim, ruling.instrument))

    model = AllianceModel(WORLD, rng=1, state_class={"BOR": Watcher, "EST": Watcher})
    model.go_to("2000-03-01")
    ruling, troops, *_, reaction = asked
    assert (str(ruling), ruling.motion.claim, troops.motion.claim) == ("vote on a claim of attack (DUN)", "attack", None)
    assert heard[0] == ("attack", "none")
    assert reaction.state == "EST" and reaction.relief.troops > 1000
    assert "attacker withdrew" in [event.kind for event in model.chronicle]
