"""The law of each organisation as it stands today. It is public, so every seat sees the same."""

from collections.abc import Iterable

from sim.game.diplomacy.actions import AmendableClause
from sim.game.diplomacy.tabling import KEY_CLAUSES
from sim.game.view.subject import Subject
from sim.narration.law import CharterDescriber, CharterText
from sim.rules.vocab import kinds, law
from sim.utils.language.messages import Message


class Law(Subject):
    """The organisations and their charters, with the amendments of this game. Methods take an organisation's id."""

    def organisations(self) -> list[str]:
        """Return the ids of the organisations that exist today."""
        present = self.game.space.world.organisations["present"]
        return [id for index, id in enumerate(self.game.names.organisations) if present[index]]

    def is_in_force(self, organisation: str) -> bool:
        """Return whether the treaty has entered into force."""
        return bool(self.game.snapshot.organisation("in_force", organisation) <= self.game.day)

    def statuses(self, organisation: str) -> dict[str, str]:
        """Return the status (`kinds.SEAT_STATUSES`) of each existing state that has or had one, by id."""
        names, world = self.game.names, self.game.space.world
        rows = zip(names.states, world.seats["status"][names.organisation(organisation)], world.states["present"], strict=True)
        return {state: kinds.SEAT_STATUSES[status] for state, status, present in rows if present and status != kinds.OUTSIDE}

    def voting_rule(self, organisation: str, matter: int) -> tuple[Message, str]:
        """Return how the council votes on one of `kinds.MATTERS`, and the article that says so."""
        describer = self._describer(organisation)
        return describer.describe_voting(matter), self.game.names.article(describer.index, law.OF_MATTER[matter], self.game.day)

    def charter(self, organisation: str) -> CharterText:
        """Return the whole charter in the game's language."""
        return self._describer(organisation).describe()

    def _describer(self, organisation: str) -> CharterDescriber:
        game = self.game
        return CharterDescriber(game.space, game.scenario, game.names, game.names.organisation(organisation), game.day)


def sort_clauses(clauses: Iterable[AmendableClause]) -> list[AmendableClause]:
    """Return clauses with those that matter most at the top."""
    return sorted(clauses, key=lambda one: KEY_CLAUSES.index(one.name) if one.name in KEY_CLAUSES else len(KEY_CLAUSES))
