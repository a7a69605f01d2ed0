"""The chronicle's words for living history. Risks, motives and regimes are in the order of `sim.vocab.history`."""

from sim.vocab import history, kinds

SUCCESSION = {
    "en": "the leader of {who} {exit|leaves office}, and a successor takes over",
    "ru": "{who}: глава государства {exit|покидает пост}, власть переходит к преемнику",
}
"""Templates for a generated change of leader. A scripted exit may leave the office vacant."""
FALL_AFTER_DEFEAT = {
    "en": "the government of {who} falls after the defeat",
    "ru": "{who}: после поражения правительство свергнуто",
}
"""Templates for a leader who is ousted after losing territory."""
REWORDED = {
    "en": {
        kinds.E_LEADER_LEFT: ("the leader of {who} {exit|leaves office}",),
        kinds.E_DISPUTE_OPENED: ("a lasting dispute opens between {whom} and {who}",),
        kinds.E_AVERTED: ("averted, unlike in history: {event|a crisis}",),
    },
    "ru": {
        kinds.E_LEADER_LEFT: ("{who}: глава государства {exit|покидает пост}",),
        kinds.E_DISPUTE_OPENED: ("{whom} и {who}: начинается затяжной спор",),
        kinds.E_AVERTED: ("в этой истории не происходит: {event|кризис}",),
        kinds.E_REALIGNED: ("{who}: новое правительство меняет курс, его ориентир - {whom}",),
    },
}
"""Templates that take the place of those in `sim.vocab.events`, by kind of event."""

OF_LIVING_HISTORY = {
    "risk": {
        "en": (
            "", "a use of force", "a deadly clash", "a war", "the fall of the government", "an armed rising", "a coup attempt",
            "a regular succession", "the leader's death", "a settlement",
        ),
        "ru": (
            "", "применение силы", "столкновение с жертвами", "война", "падение правительства", "вооружённое восстание",
            "попытка переворота", "обычная смена власти", "смерть главы", "урегулирование",
        ),
    },
    "motive": {
        "en": history.ATTACK_MOTIVES,
        "ru": (
            "привычка", "досягаемость", "статус", "вражда", "предмет спора", "шансы на успех", "прошлые нападения", "годы мира",
            "сдержанность", "война дома", "слабость противника", "сдерживание", "отчуждение",
        ),
    },
    "cause": {
        "en": (
            "", "its type of regime", "half-free politics", "poverty", "a recession", "an armed conflict", "earlier upheavals",
            "the government's lost standing", "recent disorder",
        ),
        "ru": (
            "", "тип режима", "половинчатая демократия", "бедность", "спад в экономике", "вооружённый конфликт",
            "прежние потрясения", "утрата доверия к власти", "недавние беспорядки",
        ),
    },
    "course": {
        "en": (
            "", "it has another kind of regime", "its government has fallen", "its government has not fallen",
            "it has turned between the patrons", "its patron has changed course",
        ),
        "ru": (
            "", "здесь другой режим", "правительство пало", "правительство устояло", "внешняя политика изменилась",
            "покровитель сменил курс",
        ),
    },
    "alienation": {
        "en": ("", "its turn from the leading power", "the leading power's decline"),
        "ru": ("", "отход от ведущей державы", "упадок ведущей державы"),
    },
    "regime": {
        "en": (
            "", "a democratic government", "personal rule", "one-party rule", "a military government", "a monarchy",
            "an interim government",
        ),
        "ru": (
            "", "демократическое правительство", "режим личной власти", "однопартийный режим", "военное правительство",
            "монархия", "временное правительство",
        ),
    },
}  # fmt: skip
