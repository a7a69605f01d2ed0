"""The chronicle's words for living history. Risks, motives and regimes are in the order of `sim.vocab.history`."""

from sim.vocab import history, kinds

SUCCESSION = {
    "en": "the leader of {who} {exit|leaves office}, and a successor takes over",
    "ru": "{who}: глава государства {exit|покидает пост}, власть переходит к преемнику",
}
"""Templates for a generated change of leader. A scripted exit may leave the office vacant."""
LEADER_CHANGE = {
    "en": {
        "leader": "the leader of {who}, {name},", "nameless leader": "the leader of {who}",
        "none": "leaves office", "died": "dies in office", "resigned": "resigns", "ousted": "is overthrown",
        "term_ended": "leaves office", "deposed": "is deposed in a coup", "voted_out": "is voted out",
        "defeated": "falls after the defeat",
        "succeeds": "{name} takes over", "nameless successor": "a successor takes over",
        "arrives": "the new leader of {who} is {name}", "restored": "the leader of {who}, {name}, returns to office",
        "regime": ", bringing {regime}", "turn": ", and turns towards {patron}",
    },
    "ru": {
        "leader": "{who}: {name}", "nameless leader": "{who}: глава государства",
        "none": "покидает пост", "died": "умирает", "resigned": "уходит в отставку", "ousted": "теряет власть",
        "term_ended": "покидает пост", "deposed": "теряет власть в результате переворота", "voted_out": "проигрывает выборы",
        "defeated": "теряет власть после поражения",
        "succeeds": "к власти приходит {name}", "nameless successor": "власть переходит к преемнику",
        "arrives": "{who}: к власти приходит {name}", "restored": "{who}: {name} возвращается к власти",
        "regime": "; в стране теперь {regime}", "turn": "; новый ориентир - {patron}",
    },
}  # fmt: skip
"""The parts of a sentence on a change of leader. The Russian ones are in the present tense, which has no gender."""
PLACED = {
    "en": {
        "aggression": "{whom} attacks {who} near {place}", "border_clash": "a clash begins between {whom} and {who} near {place}",
        "unrest": "unrest breaks out in {place}, the capital of {who}", "insurgency": "armed groups rise in {who} near {place}",
        "terror": "terrorists strike in {who} near {place}", "coup": "a coup begins in {place}, the capital of {who}",
        "war abroad": "{whom} attacks the troops of {who} in disputed land beyond its borders",
        "failed coup": "a coup attempt fails in {place}, the capital of {who}",
    },
    "ru": {
        "aggression": "{whom} начинает войну: {who} подвергается нападению в районе города {place}",
        "border_clash": "{whom} и {who}: вооружённое столкновение в районе города {place}",
        "unrest": "{who}: в столице ({place}) начинаются беспорядки",
        "insurgency": "{who}: мятеж вооружённых групп в районе города {place}",
        "terror": "{who}: теракты в районе города {place}",
        "war abroad": "{whom} начинает войну: {who} подвергается нападению на спорной территории за своими границами",
        "coup": "{who}: захват власти в столице ({place})",
        "failed coup": "{who}: попытка переворота в столице ({place}) провалилась",
    },
}  # fmt: skip
"""Templates for the start of a generated crisis at a known place."""
PROMPTED = {
    "en": ("{text}, against a background of {reasons}", "{text}, prompted by {reasons}"),
    "ru": ("{text}; причина - {reasons}", "{text}; в числе мотивов - {reasons}"),
}
"""Templates that add the cause of a crisis at home, and the motives of an attack."""
MOTIVES = {
    "en": {
        history.REACH: "friction between neighbours", history.RANK: "great-power politics", history.ENMITY: "their old rivalry",
        history.STAKES: "their unsettled dispute", history.PROSPECTS: "the weakness of {target}",
        history.FEUD: "their earlier clashes", history.SPILLOVER: "the fighting inside {attacker}",
        history.OPENING: "the turmoil in {target}", history.ESTRANGEMENT: "the turn of {target} towards a rival power",
    },
    "ru": {
        history.REACH: "трения между соседями", history.RANK: "великодержавная политика", history.ENMITY: "давняя вражда",
        history.STAKES: "неурегулированный спор", history.PROSPECTS: "слабость противника",
        history.FEUD: "прежние столкновения", history.SPILLOVER: "война на собственной территории",
        history.OPENING: "смута у противника", history.ESTRANGEMENT: "поворот соседа к державе-сопернице",
    },
}  # fmt: skip
"""The motives that can explain an attack, in plain words."""
MOVED = {"en": "{title} (in history this came on {date})", "ru": "{title} (в реальной истории - {date})"}
"""Templates for a recorded war on another day than its own."""
POSTPONED = {
    "en": "averted for now, unlike in history: {event|a crisis}",
    "ru": "в этой истории пока не происходит: {event|кризис}",
}
"""Templates for a recorded attack that does not come on its date. A war may still come later."""
SETTLEMENTS = {
    "en": {
        history.AFTER_NEW_GOVERNMENT: "{who}, under a new government, settles its dispute with {whom}",
        history.AFTER_DEFEAT: "{who} and {whom} settle their dispute, which their war has decided",
        history.AFTER_MEDIATION: "{who} and {whom} settle their dispute after mediation",
    },
    "ru": {
        history.AFTER_NEW_GOVERNMENT: "{who} и {whom} завершают спор после смены правительства ({who})",
        history.AFTER_DEFEAT: "{who} и {whom} завершают спор, исход которого решила война",
        history.AFTER_MEDIATION: "{who} и {whom} завершают спор при помощи посредников",
    },
}
"""Templates for a generated settlement, by its reason."""
ALIENATED = {
    "en": {
        history.OWN_TURN: "{who} has turned away from {whom}",
        history.LEADERS_DECLINE: "{whom} has grown weak",
    },
    "ru": {history.OWN_TURN: "{who} отдаляется от ведущей державы", history.LEADERS_DECLINE: "{whom} теряет прежнюю силу"},
}
"""Templates for the motive of a member that goes."""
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
            "", "undemocratic rule", "half-free politics", "poverty", "recession", "armed conflict", "earlier upheavals",
            "lost trust in the government", "recent disorder",
        ),
        "ru": (
            "", "недемократическое правление", "половинчатая демократия", "бедность", "спад в экономике", "вооружённый конфликт",
            "прежние потрясения", "утрата доверия к власти", "недавние беспорядки",
        ),
    },
    "course": {
        "en": (
            "", "it has another kind of regime", "its government has fallen, unlike in history",
            "a government that fell in history has not fallen",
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
