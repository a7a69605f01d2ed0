"""Phrases and sentence templates for each language of the chronicle.

Names of states and organisations are never declined, so Russian sentences keep them in the nominative. Other words are declined,
so each instrument has three Russian forms: as requested, as received, and as the subject of a sentence.
"""

from sim.vocab import kinds, theatre

LANGUAGES = ("en", "ru")

ASKED = {
    "en": {
        kinds.CONSULTATION: "consultations", kinds.STATEMENT: "a statement", kinds.MISSION: "a mission",
        kinds.MATERIAL_AID: "material aid", kinds.PEACEKEEPERS: "peacekeepers",
        kinds.RAPID_REACTION_FORCE: "the rapid reaction force", kinds.COLLECTIVE_DEFENCE: "collective defence",
        kinds.MEDIATION: "mediation", kinds.AWARD: "an award",
    },
    "ru": {
        kinds.CONSULTATION: "консультаций", kinds.STATEMENT: "заявления", kinds.MISSION: "миссии",
        kinds.MATERIAL_AID: "материальной помощи", kinds.PEACEKEEPERS: "миротворцев",
        kinds.RAPID_REACTION_FORCE: "сил оперативного реагирования", kinds.COLLECTIVE_DEFENCE: "коллективной обороны",
        kinds.MEDIATION: "посредничества", kinds.AWARD: "решения суда",
    },
}  # fmt: skip
"""Instruments as the object of "asks for" and "просит"."""

GOT = {
    "en": ASKED["en"],
    "ru": {
        kinds.CONSULTATION: "консультации", kinds.STATEMENT: "заявление", kinds.MISSION: "миссию",
        kinds.MATERIAL_AID: "материальную помощь", kinds.PEACEKEEPERS: "миротворцев",
        kinds.RAPID_REACTION_FORCE: "силы оперативного реагирования", kinds.COLLECTIVE_DEFENCE: "коллективную оборону",
        kinds.MEDIATION: "посредничество", kinds.AWARD: "решение суда",
    },
}  # fmt: skip
"""Instruments as the object of "gets" and "получает"."""

NAMED = {
    "en": ASKED["en"],
    "ru": GOT["ru"] | {kinds.MISSION: "миссия", kinds.MATERIAL_AID: "материальная помощь", kinds.PEACEKEEPERS: "миротворцы",
                       kinds.COLLECTIVE_DEFENCE: "коллективная оборона"},
}  # fmt: skip
"""Instruments as the subject of a sentence."""

SEVERAL = (kinds.CONSULTATION, kinds.PEACEKEEPERS)
"""Instruments that take a plural verb in English."""

DECIDED = {
    "en": {
        kinds.CONSULTATION: "holds consultations", kinds.STATEMENT: "issues a statement", kinds.MISSION: "sends a mission",
        kinds.MATERIAL_AID: "sends material aid", kinds.PEACEKEEPERS: "sends peacekeepers",
        kinds.RAPID_REACTION_FORCE: "sends the rapid reaction force", kinds.COLLECTIVE_DEFENCE: "comes to the defence",
        kinds.MEDIATION: "mediates", kinds.AWARD: "gives its award",
    },
    "ru": {
        kinds.CONSULTATION: "проводит консультации", kinds.STATEMENT: "принимает заявление", kinds.MISSION: "посылает миссию",
        kinds.MATERIAL_AID: "посылает материальную помощь", kinds.PEACEKEEPERS: "посылает миротворцев",
        kinds.RAPID_REACTION_FORCE: "посылает силы оперативного реагирования", kinds.COLLECTIVE_DEFENCE: "встаёт на защиту члена",
        kinds.MEDIATION: "посредничает", kinds.AWARD: "выносит решение",
    },
}  # fmt: skip
"""Verb phrases for what an organisation does on its own initiative."""

TOWARDS = {
    kinds.CONSULTATION: "on", kinds.STATEMENT: "on", kinds.COLLECTIVE_DEFENCE: "of", kinds.MEDIATION: "in", kinds.AWARD: "on",
}  # fmt: skip
"""The preposition between a `DECIDED` phrase and the state concerned, where it is not "to"."""

BECAUSE = {
    "en": {
        kinds.NOT_IN_FORCE: "the treaty is not in force", kinds.NOT_A_MEMBER: "it is not a member",
        kinds.NO_REQUEST: "it has not asked for this", kinds.DOMESTIC_AFFAIR: "this is its domestic affair",
        kinds.OFF_TERRITORY: "this is not a member's territory", kinds.BORDER_INCIDENT: "this counts as a border incident",
        kinds.QUARREL_BETWEEN_MEMBERS: "members fight each other here", kinds.NO_MANDATE: "there is no mandate",
        kinds.NO_SUCH_INSTRUMENT: "the treaty does not provide for this", kinds.NO_HOST_CONSENT: "the host does not consent",
        kinds.VOTE_LOST_BY_ARREARS: "it has lost its vote for unpaid dues", kinds.PARTICIPATION_FROZEN: "it is not participating",
        kinds.TARGET_IS_AGGRESSOR: "it began the fighting itself", kinds.TASK_NOT_OF_THE_FORCE: "the force has no such task",
        kinds.NOT_ALL_CONSENT: "not all members consent", kinds.DIRECTED_AGAINST_A_MEMBER: "it would be aimed at a member",
        kinds.NOTICE_RUNNING: "its notice is still running", kinds.OBLIGATIONS_OPEN: "it has obligations to settle",
        kinds.NOT_OPEN_TO_THIS_STATE: "the treaty is not open to it", kinds.NO_ARMED_ATTACK: "there is no armed attack",
        kinds.UNKNOWN_TO_THE_CHARTER: "the law does not provide for this", kinds.OWN_CASE: "this is its own case",
        kinds.PARTY_TO_THE_DISPUTE: "it is a party to the dispute", kinds.HEARD_ELSEWHERE: "another organisation hears it",
    },
    "ru": {
        kinds.NOT_IN_FORCE: "договор не действует", kinds.NOT_A_MEMBER: "это не член организации",
        kinds.NO_REQUEST: "просьбы не было", kinds.DOMESTIC_AFFAIR: "это внутреннее дело",
        kinds.OFF_TERRITORY: "это не территория члена", kinds.BORDER_INCIDENT: "это считается пограничным инцидентом",
        kinds.QUARREL_BETWEEN_MEMBERS: "воюют между собой члены", kinds.NO_MANDATE: "нет мандата",
        kinds.NO_SUCH_INSTRUMENT: "договор этого не знает", kinds.NO_HOST_CONSENT: "нет согласия принимающей стороны",
        kinds.VOTE_LOST_BY_ARREARS: "голос потерян за неуплату взносов", kinds.PARTICIPATION_FROZEN: "участие заморожено",
        kinds.TARGET_IS_AGGRESSOR: "бои начала сама пострадавшая сторона", kinds.TASK_NOT_OF_THE_FORCE: "это не задача этих сил",
        kinds.NOT_ALL_CONSENT: "согласны не все члены", kinds.DIRECTED_AGAINST_A_MEMBER: "это было бы направлено против члена",
        kinds.NOTICE_RUNNING: "срок уведомления не истёк", kinds.OBLIGATIONS_OPEN: "обязательства не выполнены",
        kinds.NOT_OPEN_TO_THIS_STATE: "договор для этого государства закрыт", kinds.NO_ARMED_ATTACK: "нет вооружённого нападения",
        kinds.UNKNOWN_TO_THE_CHARTER: "закон этого не знает", kinds.OWN_CASE: "это собственное дело",
        kinds.PARTY_TO_THE_DISPUTE: "это сторона спора", kinds.HEARD_ELSEWHERE: "этим занимается другая организация",
    },
}  # fmt: skip
"""Reasons for inadmissibility, to follow "since" and "так как"."""

CRISES = {
    "en": {
        "aggression": ("{whom} attacks {who}", "{who} is attacked"),
        "border_clash": ("a clash begins between {whom} and {who}", "fighting begins on the border of {who}"),
        "unrest": ("unrest breaks out in {who}",),
        "insurgency": ("armed men from {whom} enter {who}", "armed groups rise in {who}"),
        "terror": ("terrorists strike in {who}",),
        "trafficking": ("drugs from {whom} pour into {who}", "drugs pour through {who}"),
        "disaster": ("disaster strikes {who}",),
        "pressure": ("{whom} puts {who} under pressure", "{who} comes under pressure"),
        "coup": ("power is seized in {who}",),
        "atrocities": ("the government of {who} turns on its own people",),
    },
    "ru": {
        "aggression": ("{whom} начинает войну ({who})", "{who} подвергается нападению"),
        "border_clash": ("{whom} и {who}: вооружённое столкновение", "{who}: бои на границе"),
        "unrest": ("{who}: начинаются беспорядки",),
        "insurgency": ("{who}: вторжение вооружённых групп ({whom})", "{who}: мятеж вооружённых групп"),
        "terror": ("{who}: теракты",),
        "trafficking": ("{who}: поток наркотиков ({whom})", "{who}: поток наркотиков"),
        "disaster": ("{who}: стихийное бедствие",),
        "pressure": ("{whom} начинает давить ({who})", "{who} под давлением"),
        "coup": ("{who}: захват власти",),
        "atrocities": ("{who}: правительство убивает собственных граждан",),
    },
}
"""Templates for the start of a crisis, by kind (`kinds.CRISIS_KINDS`). The first one whose fields are all known is used.

A clash between two states names no border, because they may have none: Russia and Moldova, or two states across a sea.
"""

OVER = {
    "en": {
        "aggression": ("the fighting between {whom} and {who} ends", "the fighting in {who} ends"),
        "border_clash": ("the clash between {whom} and {who} ends", "the fighting on the border of {who} ends"),
        "unrest": ("{who} is calm again",),
        "insurgency": ("the fighting in {who} dies down",),
        "terror": ("the attacks in {who} end",),
        "trafficking": ("fewer drugs pass through {who}",),
        "disaster": ("{who} has dealt with the disaster",),
        "pressure": ("the pressure on {who} ends",),
        "coup": ("the struggle for power in {who} ends",),
        "atrocities": ("the killing in {who} ends",),
    },
    "ru": {
        "aggression": ("{whom} и {who}: бои прекращаются", "{who}: бои прекращаются"),
        "border_clash": ("{whom} и {who}: столкновения прекращаются", "{who}: бои на границе прекращаются"),
        "unrest": ("{who}: снова спокойно",),
        "insurgency": ("{who}: бои затихают",),
        "terror": ("{who}: теракты прекращаются",),
        "trafficking": ("{who}: поток наркотиков слабеет",),
        "disaster": ("{who}: последствия бедствия преодолены",),
        "pressure": ("{who}: давление прекращается",),
        "coup": ("{who}: борьба за власть окончена",),
        "atrocities": ("{who}: убийства прекращаются",),
    },
}
"""Templates for the end of a crisis, by kind."""

CALM, PASSED, STAND_OFF, REPELLED, PREVAILED, TRUCE, PUT_DOWN, QUIET, KEPT, LOST_AGAIN, IN_POWER, TOPPLED, COMPROMISE = range(
    len(theatre.OUTCOMES), len(theatre.OUTCOMES) + 13
)
"""Additional endings, used where the wording of a theatre outcome would be misleading.

A government that survives unrest has not "held ground". Without deaths there was a danger or a stand-off, not a fight. An
unsuccessful attacker has failed, however far the defender advanced. Winning undelimited territory does not take land from the
other side. A border clash ends in a truce, not a settlement. After a coup, the defenders are those who seized power. A government
whose successor has been reported is not reported to fall again.
"""
ENDINGS = {
    "en": {
        theatre.HELD_OUT: ("{who} holds its ground",),
        CALM: ("order returns in {who}",),
        COMPROMISE: ("a compromise ends the unrest in {who}",),
        PASSED: ("the danger to {who} passes",),
        STAND_OFF: ("the stand-off between {whom} and {who} calms down",),
        REPELLED: ("the attack by {whom} fails", "{who} holds its ground"),
        PREVAILED: ("{whom} prevails", "{who} loses"),
        PUT_DOWN: ("the government of {who} prevails",),
        QUIET: ("the attacks in {who} end",),
        KEPT: ("those who seized power in {who} keep it",),
        LOST_AGAIN: ("those who seized power in {who} lose it",),
        TOPPLED: ("the struggle in {who} ends with the old government gone",),
        IN_POWER: ("the government of {who} stays in power",),
        TRUCE: ("a truce ends the fighting between {whom} and {who}", "a truce ends the fighting in {who}"),
        theatre.SETTLED: ("a settlement ends the fighting between {whom} and {who}", "a settlement ends the fighting in {who}"),
        theatre.FROZEN_LINE: (
            "the fighting between {whom} and {who} stops where the troops stand",
            "the fighting in {who} stops where the troops stand",
        ),
        theatre.TERRITORY_LOST: ("{who} loses territory to {whom}", "{who} loses territory"),
        theatre.GOVERNMENT_FALLEN: ("the government of {who} falls",),
    },
    "ru": {
        theatre.HELD_OUT: ("{who} удерживает позиции",),
        CALM: ("{who}: порядок восстановлен",),
        COMPROMISE: ("{who}: беспорядки заканчиваются компромиссом",),
        PASSED: ("{who}: опасность миновала",),
        STAND_OFF: ("{whom} и {who}: противостояние стихает",),
        REPELLED: ("{whom}: наступление проваливается", "{who} удерживает позиции"),
        PREVAILED: ("{whom} берёт верх", "{who} терпит поражение"),
        PUT_DOWN: ("{who}: правительство берёт верх",),
        QUIET: ("{who}: теракты прекращаются",),
        KEPT: ("{who}: захватившие власть её удерживают",),
        LOST_AGAIN: ("{who}: захватившие власть её теряют",),
        TOPPLED: ("{who}: борьба кончается сменой власти",),
        IN_POWER: ("{who}: правительство остаётся у власти",),
        TRUCE: ("{whom} и {who}: бои прекращает перемирие", "{who}: бои прекращает перемирие"),
        theatre.SETTLED: ("{whom} и {who}: бои прекращает соглашение", "{who}: бои прекращает соглашение"),
        theatre.FROZEN_LINE: ("{whom} и {who}: бои замирают там, где стоят войска", "{who}: бои замирают там, где стоят войска"),
        theatre.TERRITORY_LOST: ("{who} теряет часть территории, её занимает {whom}", "{who} теряет часть территории"),
        theatre.GOVERNMENT_FALLEN: ("{who}: правительство свергнуто",),
    },
}  # fmt: skip
"""Templates for each outcome of a crisis fought in a theatre."""

FOLDED = {
    "en": (
        "the earlier fighting between {whom} and {who} becomes part of this war[ ({troops} dead so far)]",
        "the earlier fighting in {who} becomes part of this war[ ({troops} dead so far)]",
    ),
    "ru": (
        "{whom} и {who}: прежние бои становятся частью этой войны[ (погибших до неё: {troops})]",
        "{who}: прежние бои становятся частью этой войны[ (погибших до неё: {troops})]",
    ),
}
"""Templates for a conflict that is absorbed into a larger one between the same two states."""
RATIFIED = {
    "en": {
        kinds.E_RENEWED: "{who} <ratifies|ratify> the new law",
        kinds.E_NOT_RENEWED: "{who} <does|do> not ratify the new law and <leaves|leave> {organisation}",
    },
    "ru": {
        kinds.E_RENEWED: "{who}: новый закон ратифицирован",
        kinds.E_NOT_RENEWED: "{who}: новый закон не ратифицирован, участие прекращено ({organisation})",
    },
}
"""Templates for members' responses to a new charter that excludes those who do not ratify it."""
NOBODY_WENT = {
    "en": "no member sends troops to {who} after all, and the decision of {whose} is not carried out",
    "ru": "войск никто не посылает ({who}), и решение остаётся на бумаге ({whose})",
}
"""Templates for a force that was approved but received no troops."""
BETWEEN = {"en": "{broker} mediates between {whom} and {who}", "ru": "{broker} посредничает ({whom} и {who})"}
"""Templates for a government mediating between two others."""
OWN_TALKS = {"en": "{broker} seeks talks with {other}", "ru": "{broker} предлагает переговоры ({other})"}
"""Templates for a government whose mediation concerns a conflict of its own."""

SPOKE = {
    "en": {
        kinds.MEDIATION: ("mediates between {who} and {whom}", "mediates in {who}"),
        kinds.STATEMENT: ("issues a statement on {who} and {whom}", "issues a statement on {who}"),
    },
    "ru": {
        kinds.MEDIATION: ("посредничает ({who} и {whom})", "посредничает ({who})"),
        kinds.STATEMENT: ("делает заявление ({who} и {whom})", "делает заявление ({who})"),
    },
}
"""Templates for what an office holder does on their own initiative."""

CONCERNS = {
    "en": ("", "both are members", "a member is attacked", "many are dying"),
    "ru": ("", "обе стороны - члены", "напали на члена", "гибнет много людей"),
}
"""Reasons for acting without a request, indexed by `kinds.CONCERNS`."""

EXITS = {
    "en": {kinds.DIED: "dies in office", kinds.RESIGNED: "resigns", kinds.OUSTED: "is ousted", kinds.DEPOSED: "is deposed",
           kinds.VOTED_OUT: "is voted out"},
    "ru": {kinds.DIED: "умирает", kinds.RESIGNED: "уходит в отставку", kinds.OUSTED: "свергнут", kinds.DEPOSED: "смещён",
           kinds.VOTED_OUT: "проигрывает выборы"},
}  # fmt: skip
CLAIMS = {
    "en": {kinds.OWNER: "now belongs to", kinds.CONTROL: "comes under the control of"},
    "ru": {kinds.OWNER: "переходит в собственность", kinds.CONTROL: "переходит под контроль"},
}

CLAUSES = {
    "en": {
        "mandate_days": "a mandate lasts {n} days", "days": "a request is considered for {n} days",
        "chair_months": "the chair passes after {n} months", "secretary_years": "a secretary general serves for {n} years",
        "exit_months": "withdrawal requires {n} months' notice", "term_years": "the treaty runs for {n} years at a time",
        "arrears_years": "a member loses its vote after {n} years of unpaid dues",
        "ratification_months": "a signatory is expected to ratify within {n} months",
    },
    "ru": {
        "mandate_days": "мандат действует {n} дн.", "days": "просьба рассматривается {n} дн.",
        "chair_months": "председательство переходит через {n} мес.", "secretary_years": "срок генерального секретаря - {n} г.",
        "exit_months": "о выходе уведомляют за {n} мес.", "term_years": "срок договора - {n} г.",
        "arrears_years": "за неуплату взносов в течение {n} г. теряют голос",
        "ratification_months": "подписавшие ратифицируют договор за {n} мес.",
    },
}  # fmt: skip
"""Templates for numeric charter clauses, by name (`sim.world.tables.polity.CHARTERS`)."""

SETTLED = {
    "en": {
        "other_alliances": (
            "members may join any other alliance", "members may join other alliances that are not aimed at a member",
            "members may join no other alliance",
        ),
        "peace": ("members no longer renounce force against each other", "members renounce force against each other"),
        "base_consent": ("a foreign base needs no consent", "a foreign base needs the consent of all members"),
        "renewed_by_signature": ("the treaty renews automatically", "a member that does not sign the renewal leaves"),
        "open_to_others": ("no other state may join", "others may join"),
        "may_freeze": ("no member may freeze its participation", "a member may freeze its participation"),
        "no_exit": ("members may leave", "no member may leave"),
    },
    "ru": {
        "other_alliances": (
            "члены могут вступать в любые другие союзы", "члены могут вступать в другие союзы, не направленные против члена",
            "члены не могут вступать в другие союзы",
        ),
        "peace": ("члены больше не отказываются от силы друг против друга", "члены отказываются от силы друг против друга"),
        "base_consent": ("иностранная база не требует согласия", "иностранная база требует согласия всех членов"),
        "renewed_by_signature": ("договор продлевается сам", "кто не подпишет продление, выбывает"),
        "open_to_others": ("новые члены не принимаются", "новые члены принимаются"),
        "may_freeze": ("участие нельзя заморозить", "участие можно заморозить"),
        "no_exit": ("члены могут выйти", "выйти нельзя"),
    },
}  # fmt: skip
"""Sentences for enumerated clauses, one per value."""

MEASURES = {
    kinds.CONSULTATION: "консультации", kinds.STATEMENT: "заявление", kinds.MISSION: "миссия",
    kinds.MATERIAL_AID: "материальная помощь", kinds.PEACEKEEPERS: "миротворцы",
    kinds.RAPID_REACTION_FORCE: "силы быстрого реагирования", kinds.COLLECTIVE_DEFENCE: "коллективная оборона",
    kinds.MEDIATION: "посредничество", kinds.AWARD: "решение суда", kinds.ENVOYS_RECALLED: "отзыв послов",
    kinds.TRAVEL_BAN: "запрет на въезд", kinds.ARMS_BAN: "оружейное эмбарго", kinds.BAN_ON_TRADE: "запрет торговли",
    kinds.SUSPENSION: "приостановка членства", kinds.EXPULSION: "исключение",
}  # fmt: skip
"""Russian names of all council measures. The state follows in brackets, because names are not declined."""

RUSSIAN = {
    "yes": "за", "no": "против", "abstain": "воздержание", "absent": "отсутствие", "barred": "без голоса",
    "price discount": "скидка", "aid": "помощь", "gas cut": "отключение газа", "trade ban": "запрет торговли",
    "won": "победа", "lost": "поражение", "drawn": "ничья",
}  # fmt: skip
"""Russian translations of other identifiers used in sentences."""


def with_article(name: str) -> str:
    """Add the English article to a state's name where it needs one: "the United States", but "Russia"."""
    if name.startswith("The "):
        return f"the {name.removeprefix('The ')}"
    is_described = name.startswith("United ") or name.endswith((" Republic", " Union", " Federation", " States", " Emirates"))
    return f"the {name}" if is_described else name


def listed(names: list[str], language: str = "en") -> str:
    """Join names into a list: "Armenia, Belarus and Russia"."""
    if len(names) < 2:
        return "".join(names)
    return f"{', '.join(names[:-1])} {'and' if language == 'en' else 'и'} {names[-1]}"
