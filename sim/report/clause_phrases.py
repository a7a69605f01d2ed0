"""Titles of charter clauses and sentences for their values, in each language. `sim.report.names` assembles them.

Tables are keyed by the clause's field. In templates, `{n}` is the value and `{on}` the matter, case or measure concerned.
"""

from typing import NamedTuple


class Phrase(NamedTuple):
    """A text in English and Russian."""

    en: str
    ru: str

    def of(self, language: str) -> str:
        """Return the text in a language, or in English if there is none."""
        return self.ru if language == "ru" else self.en


MATTERS = {
    "use_of_force": Phrase("on the use of force", "о применении силы"), "aid": Phrase("on aid", "о помощи"),
    "statement": Phrase("on statements", "о заявлениях"), "membership": Phrase("on membership", "о членстве"),
    "amendment": Phrase("on amendments", "о поправках"), "procedure": Phrase("on procedure", "о процедуре"),
    "recognition": Phrase("on recognition", "о признании"), "foreign_base": Phrase("on foreign bases", "об иностранных базах"),
    "sanctions": Phrase("on sanctions", "о санкциях"), "suspension": Phrase("on suspension", "о приостановке членства"),
}  # fmt: skip
CASES = {
    "attack": Phrase("against an attack", "при нападении"), "border": Phrase("in a border war", "при боях на спорной границе"),
    "quarrel": Phrase("in a war between members", "при войне между членами"),
    "meddling": Phrase("in foreign-backed unrest", "при беспорядках с поддержкой извне"),
    "revolt": Phrase("in a revolt", "при беспорядках"), "terror": Phrase("against terrorism", "против терроризма"),
    "trafficking": Phrase("against trafficking", "против наркоторговли"), "disaster": Phrase("in a disaster", "при бедствии"),
    "pressure": Phrase("against outside pressure", "при давлении извне"), "abroad": Phrase("abroad", "за границей"),
    "coup": Phrase("after a coup", "при перевороте"), "atrocities": Phrase("against atrocities", "при массовых расправах"),
    "breach": Phrase("after a breach of the charter", "при нарушении устава"),
    "otherwise": Phrase("in other cases", "в остальных случаях"),
}  # fmt: skip
NEEDS = (Phrase("a request", "просьба"), Phrase("the host's consent", "согласие страны"), Phrase("a mandate", "мандат"))
"""One for each of `sim.vocab.law.NEEDS`."""

CONTESTABLE = {
    "border": Phrase("a border incident is an armed attack", "пограничный инцидент вооружённым нападением"),
    "revolt": Phrase("a revolt is directed from abroad", "беспорядки вмешательством извне"),
    "terror": Phrase("terror is directed from abroad", "террор вмешательством извне"),
}
"""What a council may rule, for each case in `sim.vocab.law.GRAVER`."""

TITLES = {
    "other_alliances": Phrase("other alliances", "другие союзы"), "peace": Phrase("peace among members", "мир между членами"),
    "evidence": Phrase("evidence of foreign backing", "доказательства вмешательства"),
    "arbiter": Phrase("who issues mandates", "кто выдаёт мандат"),
    "base_consent": Phrase("consent to foreign bases", "согласие на иностранные базы"),
    "term_years": Phrase("term of the treaty", "срок договора"),
    "renewed_by_signature": Phrase("renewal by signature", "продление по подписи"),
    "exit_months": Phrase("notice of withdrawal", "срок уведомления о выходе"),
    "ratification_months": Phrase("time to ratify", "срок ратификации"),
    "ratification_needed": Phrase("ratifications needed", "число ратификаций"),
    "open_to_others": Phrase("new members", "новые члены"), "may_freeze": Phrase("freezing membership", "заморозка участия"),
    "arrears_years": Phrase("unpaid dues", "долги по взносам"),
    "days": Phrase("time to consider a request", "срок рассмотрения просьбы"),
    "mandate_days": Phrase("length of a mandate", "срок мандата"),
    "chair_months": Phrase("term of the chair", "срок председательства"),
    "secretary_years": Phrase("term of the secretary general", "срок генерального секретаря"),
    "session_month": Phrase("month of the yearly session", "месяц ежегодной сессии"),
    "leader_pays": Phrase("cost share of the leading power", "доля ведущей державы"),
    "contestable": Phrase("cases open to a ruling", "случаи, которые совет может пересмотреть"),
    "no_exit": Phrase("ban on withdrawal", "запрет выхода"),
    "observers_may": Phrase("what observers may ask for", "права наблюдателей"),
    "partners_may": Phrase("what partners may ask for", "права партнёров"),
    "needs": Phrase("conditions of help {on}", "условия помощи {on}"),
    "rule": Phrase("voting rule {on}", "порядок решений {on}"),
    "majority": Phrase("majority {on}", "большинство в решениях {on}"), "quorum": Phrase("quorum {on}", "кворум в решениях {on}"),
    "limited_format": Phrase("opting out {on}", "неучастие в решениях {on}"),
    "absence_blocks": Phrase("absence as a veto {on}", "неявка как вето в решениях {on}"),
    "parties_vote": Phrase("votes of the parties {on}", "голоса сторон в решениях {on}"),
    "abstention_counts": Phrase("abstentions {on}", "воздержавшиеся в решениях {on}"),
    "veto": Phrase("veto {on}", "вето в решениях {on}"),
    "great_powers_veto": Phrase("great powers' veto {on}", "вето великих держав в решениях {on}"),
    "aggressor_barred": Phrase("aggressor barred {on}", "агрессор без голоса в решениях {on}"),
    "organ": Phrase("who decides {on}", "кто решает {on}"), "measures": Phrase("what is allowed {on}", "что разрешено {on}"),
    "rung": Phrase("rank of a measure: {on}", "ступень меры: {on}"),
}  # fmt: skip

SENTENCES = {
    "evidence": Phrase("a threat counts as foreign above {n} evidence", "угроза считается внешней при доказанности выше {n}"),
    "arbiter": Phrase("mandates are issued by {n}", "мандаты выдаёт: {n}"),
    "ratification_needed": Phrase("the treaty needs {n} ratifications", "число ратификаций для вступления в силу: {n}"),
    "session_month": Phrase("the yearly session is held in month {n}", "ежегодная сессия проходит в {n}-м месяце"),
    "contestable": Phrase("the council may rule that {n}", "совет может признать {n}"),
    "leader_pays": Phrase("the leading power pays {n} of a deployment", "ведущая держава оплачивает {n} операции"),
    "observers_may": Phrase("observers may ask for {n}", "наблюдатели могут просить: {n}"),
    "partners_may": Phrase("partners may ask for {n}", "партнёры могут просить: {n}"),
    "needs": Phrase("help {on} requires {n}", "для помощи {on} требуется: {n}"),
    "majority": Phrase("a ballot {on} needs {n} of the votes", "для решения {on} нужно {n} голосов"),
    "quorum": Phrase("{n} of members must attend a vote {on}", "кворум для решений {on}: {n}"),
    "veto": Phrase("{n} has a veto {on}", "право вето в решениях {on}: {n}"),
    "organ": Phrase("organ {n} decides {on}", "{on} решает орган {n}"),
    "rung": Phrase("{on} is step {n} on the ladder of measures", "{on}: ступень {n} среди мер"),
}
"""Sentences for clauses that hold a number, a name or a list."""
UNSET = {
    "contestable": Phrase("the facts alone decide what a crisis is", "характер кризиса определяют только факты"),
    "arbiter": Phrase("no organisation issues mandates", "мандаты никто не выдаёт"),
    "veto": Phrase("no state has a veto of its own {on}", "особого права вето в решениях {on} нет ни у кого"),
    "organ": Phrase("the usual organ decides {on}", "{on} решает обычный орган"),
    "needs": Phrase("the usual conditions of help apply {on}", "{on} действуют обычные условия помощи"),
    "measures": Phrase("the general rule applies {on}", "{on} действует общее правило"),
    "rung": Phrase("{on} is not among the council's measures", "{on}: такой меры у совета нет"),
}
"""Sentences for the value that stands for none or for the default."""
ALL_DECIDE = Phrase("all members decide {on}", "{on} решают все члены")
NOTHING = Phrase("nothing", "ничего")
TROOPS = (Phrase("no troops {on}", "без войск {on}"), Phrase("troops may be sent {on}", "войска разрешены {on}"))
ALLOWED = Phrase("{troops} (allowed: {n})", "{troops} (можно: {n})")

OPTIONS = {
    "rule": (
        Phrase("decisions {on} are taken by consensus", "решения {on} принимаются консенсусом"),
        Phrase("decisions {on} must be unanimous", "решения {on} принимаются единогласно"),
        Phrase("a simple majority decides {on}", "решения {on} принимаются простым большинством"),
        Phrase("a large majority decides {on}", "решения {on} принимаются квалифицированным большинством"),
        Phrase("weighted votes decide {on}", "решения {on} принимаются взвешенным голосованием"),
        Phrase("the leading power decides {on}", "решения {on} принимает ведущая держава"),
    ),
    "limited_format": (
        Phrase("a decision {on} binds all members", "решение {on} связывает всех членов"),
        Phrase("{on}, members that agree may act alone", "решение {on} согласные члены могут исполнять одни"),
    ),
    "absence_blocks": (
        Phrase("an absent member does not block a decision {on}", "неявка не блокирует решение {on}"),
        Phrase("an absent member blocks a decision {on}", "неявка блокирует решение {on}"),
    ),
    "parties_vote": (
        Phrase("parties to a dispute do not vote {on}", "стороны спора не участвуют в решениях {on}"),
        Phrase("parties to a dispute vote {on}", "стороны спора участвуют в решениях {on}"),
    ),
    "abstention_counts": (
        Phrase("abstentions are ignored in a ballot {on}", "в решениях {on} воздержавшиеся не учитываются"),
        Phrase("abstentions count in a ballot {on}", "в решениях {on} воздержавшиеся учитываются"),
    ),
    "great_powers_veto": (
        Phrase("great powers have no veto {on}", "у великих держав нет вето в решениях {on}"),
        Phrase("each great power has a veto {on}", "у каждой великой державы есть вето в решениях {on}"),
    ),
    "aggressor_barred": (
        Phrase("an aggressor keeps its vote {on}", "агрессор сохраняет голос в решениях {on}"),
        Phrase("an aggressor has no vote {on}", "агрессор не имеет голоса в решениях {on}"),
    ),
}
"""Sentences for the council's enumerated clauses, one per value."""
