"""Inflect names by the rules of a grammar file. The file of Russian, `assets/texts/grammar.ru.yaml`, explains the format."""

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

PLURAL = "pl"
NOMINATIVE = "nom"
WORD = re.compile(r"(\w[\w'\u2019-]*)")


class GrammarError(ValueError):
    """A grammar file cannot be used."""


class Person(str):
    """A person's name, of which every word inflects. `gender` is one of the grammar's, or "" to infer it from the name."""

    gender: str

    def __new__(cls, name: str, gender: str = "") -> "Person":
        person = super().__new__(cls, name)
        person.gender = gender
        return person


class NameList(str):
    """Several names with the words between them. Each name inflects, and the whole is plural."""

    names: tuple[str, ...]
    separators: tuple[str, ...]
    """The text before each name."""


def join_names(names: Iterable[str], separators: Iterable[str]) -> NameList:
    """Return the names as one text, each after its separator."""
    names, separators = tuple(names), tuple(separators)
    joined = NameList("".join(separator + name for separator, name in zip(separators, names, strict=True)))
    joined.names, joined.separators = names, separators
    return joined


class Paradigm(NamedTuple):
    """How a class of words inflects: `cut` letters give way to the ending of the form. Without endings the word is fixed."""

    gender: str = ""
    cut: int = 0
    endings: Mapping[str, str] = {}
    is_modifier: bool = False
    """The word agrees with a noun that follows it."""
    is_animate: bool = False

    def inflect(self, word: str, form: str) -> str:
        """Return a word of this class in a form."""
        return word[: len(word) - self.cut] + self.endings[form] if form in self.endings else word


class Paradigms:
    """The classes of one kind of word, found by the whole word or else by its longest listed ending."""

    def __init__(self, rules: Iterable[Mapping[str, Any]], forms: tuple[str, ...]) -> None:
        self.by_word: dict[str, Paradigm] = {}
        self.by_ending: dict[str, Paradigm] = {}
        self.find = lru_cache(maxsize=4096)(self._find)
        for rule in rules:
            added = [ending.strip("-") for ending in rule.get("add", "").split()]
            if added and len(added) != len(forms):
                raise GrammarError(f"`add: {rule['add']}` has {len(added)} endings for {len(forms)} forms")
            endings = dict(zip(forms, added, strict=False))
            paradigm = Paradigm(
                rule.get("gender", ""), int(rule.get("cut", 0)), endings, bool(rule.get("modifier")), bool(rule.get("animate"))
            )
            self.by_word.update(dict.fromkeys(rule.get("words", "").lower().split(), paradigm))
            self.by_ending.update(dict.fromkeys(rule.get("endings", "").split(), paradigm))

    def _find(self, word: str) -> Paradigm:
        """Return the class of a word. An abbreviation in capitals has no ending."""
        endings = (self.by_ending.get(word[start:]) for start in range(1, len(word)))
        return self.by_word.get(word.lower()) or next(filter(None, endings), Paradigm())


class Preposition(NamedTuple):
    """A preposition with the form that it governs."""

    word: str
    form: str
    variants: tuple[tuple[re.Pattern[str], str], ...]
    """Other words, each for the names whose nominative begins with a pattern."""


class Grammar:
    """The forms, genders and inflection rules of a language. Without data, names do not inflect and only lists are plural."""

    def __init__(self, data: Mapping[str, Any]) -> None:
        cases = tuple(data.get("forms", ()))
        self.genders: tuple[str, ...] = tuple(data.get("genders", ()))
        self.animate_forms: dict[str, str] = dict(data.get("animate", {}))
        self.conjunctions = frozenset(data.get("conjunctions", ()))
        self.things = Paradigms(data.get("things", ()), cases)
        self.persons = {gender: Paradigms(rules, cases) for gender, rules in data.get("persons", {}).items()}
        self.person_genders = {gender: re.compile(pattern) for gender, pattern in data.get("person_genders", {}).items()}
        self.exceptions = {name: dict(forms) for name, forms in data.get("exceptions", {}).items()}
        self.prepositions = {
            key: Preposition(
                rule["word"], rule["form"], tuple((re.compile(start), word) for word, start in rule.get("variants", {}).items())
            )
            for key, rule in data.get("prepositions", {}).items()
        }
        self.forms = frozenset((NOMINATIVE, *cases, *self.prepositions))
        if unknown := [rule.form for rule in self.prepositions.values() if rule.form not in cases]:
            raise GrammarError(f"a preposition governs `{unknown[0]}`, which is not among the `forms`")

    def gender(self, name: str) -> str:
        """Return the gender of a name, `PLURAL` for a list or a plural, or "" if it is unknown."""
        if isinstance(name, NameList):
            return PLURAL
        if gender := self.exceptions.get(name.partition(" (")[0], {}).get("gender"):
            return gender
        if isinstance(name, Person):
            inferred = (gender for gender, pattern in self.person_genders.items() if pattern.search(name))
            return name.gender or next(inferred, next(iter(self.persons), ""))
        groups = self._find_noun_groups(WORD.split(name))
        return groups[0][-1][1].gender if groups else ""

    def inflect(self, name: str, form: str) -> str:
        """Return a name, given in the nominative, in one of `forms`. The form of a preposition includes that word."""
        if form == NOMINATIVE or not name:
            return name
        if form in self.exceptions.get(name, ()):
            return self.exceptions[name][form]
        if form in self.prepositions:
            return self._add_preposition(name, self.prepositions[form])
        if isinstance(name, NameList):
            return join_names((self.inflect(one, form) for one in name.names), name.separators)
        stem, bracket, remark = name.partition(" (")
        if bracket:
            return self.inflect(stem, form) + bracket + remark
        pieces = WORD.split(name)  # the words have the odd indices
        if isinstance(name, Person):
            if paradigms := self.persons.get(self.gender(name)):
                pieces[1::2] = [paradigms.find(word).inflect(word, form) for word in pieces[1::2]]
            return "".join(pieces)
        for group in self._find_noun_groups(pieces):
            group_form = self.animate_forms.get(form, form) if group[-1][1].is_animate else form
            for index, paradigm in group:
                pieces[index] = paradigm.inflect(pieces[index], group_form)
        return "".join(pieces)

    def _find_noun_groups(self, pieces: list[str]) -> list[list[tuple[int, Paradigm]]]:
        """Return the words that inflect, by index: the first noun with its modifiers, and names joined to it by a conjunction."""
        groups: list[list[tuple[int, Paradigm]]] = []
        is_open = False
        for index in range(1, len(pieces), 2):
            word = pieces[index]
            if pieces[index - 1] not in (("",) if index == 1 else (" ", ", ") if is_open else (" ",)):
                break
            if groups and word in self.conjunctions:
                continue
            if not is_open:
                if groups and not (pieces[index - 2] in self.conjunctions and word[0].isupper()):
                    break
                groups.append([])
            paradigm = self.things.find(word)
            groups[-1].append((index, paradigm))
            is_open = paradigm.is_modifier
        return groups

    def _add_preposition(self, name: str, preposition: Preposition) -> str:
        """Put a preposition before a name. A list repeats it only if its names take different words."""
        names, separators = (name.names, name.separators) if isinstance(name, NameList) else ((name,), ("",))
        words = [next((word for start, word in preposition.variants if start.match(one)), preposition.word) for one in names]
        if len(set(words)) == 1:
            return f"{words[0]} {self.inflect(name, preposition.form)}"
        return join_names(
            (f"{word} {self.inflect(one, preposition.form)}" for word, one in zip(words, names, strict=True)), separators
        )


def read_grammar(path: Path) -> Grammar:
    """Read a grammar file.

    Raises:
        GrammarError: The file is unreadable or malformed.
    """
    import yaml  # English needs none of this

    try:
        return Grammar(yaml.load(path.read_bytes(), yaml.CSafeLoader) or {})
    except KeyError as error:
        raise GrammarError(f"a preposition lacks {error}") from error
    except (OSError, yaml.YAMLError, re.error, AttributeError, TypeError, ValueError) as error:
        raise GrammarError(" ".join(str(error).split())) from error
