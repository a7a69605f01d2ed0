"""The CSTO articles that the simulation implements, with their titles and clause texts.

Compiled code and rulings refer to legal functions (`sim.rules.vocab.law`), which each organisation maps to its own articles. An
article's text is the docstring of its module. Each clause starts with its number (`4.1`). A clause that is not implemented says
"Not modelled" and gives the reason.
"""

import ast
from pathlib import Path
from typing import NamedTuple

STATUSES = ("verified_text", "verified_by_report", "background_unverified")
"""How well an article's wording is sourced: from the text itself, from a report, or from general knowledge."""


class Article(NamedTuple):
    """An article's label and title, the module that implements it, and its source status."""

    label: str
    title: str
    module: str
    status: str


ARTICLES: tuple[Article, ...] = (
    Article("Treaty 1", "No force, no alliances", "treaty_01_no_force_no_alliances", "verified_text"),
    Article("Treaty 2", "Consultation", "treaty_02_consultation", "verified_text"),
    Article("Treaty 4", "Collective defence", "treaty_04_collective_defence", "verified_text"),
    Article("Treaty 6", "Use of force", "treaty_06_use_of_force", "verified_by_report"),
    Article("Treaty 11", "Term and entry into force", "treaty_11_term_and_renewal", "background_unverified"),
    Article("Charter 7", "Joint measures, bases", "charter_07_joint_measures_and_bases", "verified_by_report"),
    Article("Charter 12", "Decisions of the council", "charter_12_decisions", "verified_by_report"),
    Article("Charter 13", "The council: sessions and chair", "charter_13_council", "verified_by_report"),
    Article("Charter 17", "The secretary general", "charter_17_secretariat", "verified_by_report"),
    Article("Charter 19", "Membership", "charter_19_membership", "verified_by_report"),
    Article("Charter 20", "Suspension and expulsion", "charter_20_suspension", "verified_by_report"),
    Article("Charter 21", "Observers and partners", "charter_21_observers_and_partners", "verified_text"),
    Article("Charter 24", "Budget", "charter_24_budget", "verified_text"),
    Article("Charter 25", "Arrears", "charter_25_arrears", "verified_text"),
    Article("Charter 27", "Amendment", "charter_27_amendment", "verified_by_report"),
    Article("Peacekeeping Agreement", "Peacekeepers", "agreement_peacekeeping", "verified_by_report"),
    Article("Rapid Reaction Agreement", "The force", "agreement_rapid_reaction", "verified_by_report"),
)  # fmt: skip

WITHOUT_A_FILE: tuple[tuple[str, str], ...] = (
    ("Treaty 3", "the council of heads of state: Charter 13. The commander's seat (until 2010) is not modelled"),
    ("Treaty 5", "the council and its bodies coordinate: Charter 13; the bodies are not modelled (13.8)"),
    ("Treaty 7", "facilities of the collective security system: not modelled (7.5)"),
    ("Treaty 8", "other treaties remain valid, none may conflict with this one: only alliances are modelled (1.7)"),
    ("Treaty 9", "amendments by mutual consent: Charter 27. Disputes over interpretation are not modelled"),
    ("Treaty 10", "open to states that share the aims: Charter 19"),
    ("Charter 1", "sets up the organisation: a dated event in a scenario"),
    ("Charter 2", "decisions bind members: Charter 12"),
    ("Charter 3", "aims: not modelled, they create no obligations by themselves"),
    ("Charter 4", "cooperation with non-members: partners, Charter 21"),
    ("Charter 5", "voluntary participation, non-interference: see Treaty 2 and 4 and in each member's contribution"),
    ("Charter 6", "rights and duties under other treaties are unaffected: not modelled"),
    ("Charter 8", "joint action on terrorism, drugs, crime: tasks of the force, Rapid Reaction Agreement"),
    ("Charter 9", "coordinated foreign policy: not modelled"),
    ("Charter 10", "harmonised national laws: not modelled"),
    ("Charter 11", "the bodies: Charter 13; those below the council are not modelled (13.8)"),
    ("Charter 14", "foreign ministers: not modelled (13.8)"),
    ("Charter 15", "defence ministers: not modelled (13.8)"),
    ("Charter 16", "secretaries of security councils: not modelled (13.8)"),
    ("Charter 18", "Joint Staff: not modelled (17.3)"),
    ("Charter 22", "legal capacity: not modelled"),
    ("Charter 23", "seat and privileges: not modelled"),
    ("Charter 26", "ratification and entry into force: Treaty 11"),
    ("Charter 28", "registration: not modelled (11.8)"),
    ("Charter 29", "the text and its depositary: not modelled (11.8)"),
)
"""The remaining articles of the Treaty and the Charter, each with a summary and where it is implemented, if at all."""


def source_of(article: Article) -> Path:
    """Return the path of an article's module."""
    return Path(__file__).with_name(f"{article.module}.py")


def text_of(article: Article) -> str:
    """Return an article's paraphrased text, which is its module docstring."""
    return ast.get_docstring(ast.parse(source_of(article).read_text(encoding="utf-8"))) or ""


def other_articles() -> str:
    """Return a text listing of the articles that have no module of their own."""
    return "The other articles\n\n" + "\n".join(f"{label}: {what}." for label, what in WITHOUT_A_FILE)
