"""The article's own sentences, labels, dates and numbers, in English and Russian.

As in the chronicle, Russian sentences keep names in the nominative. `<a|b>` chooses a form by the field `n`: English has one and
many, Russian one, few and many; with two forms, the first is for exactly one.
"""

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from sim.report.phrases import LANGUAGES

MONTHS = {
    "en": "January February March April May June July August September October November December",
    "ru": "января февраля марта апреля мая июня июля августа сентября октября ноября декабря",
    "ru in": "январе феврале марте апреле мае июне июле августе сентябре октябре ноябре декабре",
}
# fmt: off
TEXTS = {
    # Labels
    "subtitle": ("From the timeline “{title}”", "Из хроники мира «{title}»"),
    "contents": ("Contents", "Содержание"), "history": ("History", "История"), "operations": ("Operations", "Операции"),
    "charter": ("Changes of the charter", "Изменения устава"), "membership": ("Membership", "Состав"),
    "members": ("Members", "Члены"), "former": ("Former members", "Бывшие члены"),
    "signatories": ("Signatories", "Подписавшие договор"), "associates": ("Observers and partners", "Наблюдатели и партнёры"),
    "secretaries": ("Secretaries general", "Генеральные секретари"),
    "secretary": ("Secretary general", "Генеральный секретарь"), "sources": ("Sources", "Источники"),
    "founded": ("Founded", "Основание"), "treaty signed": ("Treaty signed", "Договор подписан"),
    "dissolved on": ("Dissolved", "Распад"), "aftermath": ("Aftermath", "После распада"),
    "garrison table": ("Garrisons on the last day", "Гарнизоны на последний день"), "garrison": ("Garrison", "Гарнизон"),
    "commander": ("Obeys", "Кому подчиняется"), "wasteland": ("Wasteland", "Пустошь"),
    "seat": ("Seat", "Штаб-квартира"),
    "leading": ("Leading power", "Ведущая держава"), "ending": ("Outcome", "Итог"), "as of": ("As of", "По состоянию на"),
    "state": ("State", "Государство"), "since": ("Since", "С"), "from": ("From", "С"), "until": ("Until", "По"),
    "status": ("Status", "Статус"), "reason": ("Reason", "Причина"), "date": ("Date", "Дата"), "change": ("Change", "Изменение"),
    "occasion": ("Occasion", "Основание"), "host": ("Place", "Место"), "force": ("Force", "Силы"),
    "troops": ("Troops", "Численность"), "contingents": ("Contingents", "Контингенты"),
    "nationality": ("Nominated by", "Страна"), "note": ("Note", "Примечание"), "none": ("None", "Нет"),
    "map": ("The organisation on {date}", "Организация на {date}"), "not founded": ("Not founded", "Не основана"),
    "from state": ("From {state}", "{state}"),
    "by": ("{year} or earlier", "{year} или ранее"), "present": ("present", "наст. время"),
    "background": ("Other events", "Другие события"),
    "council vote": ("Vote of the council, {yes} to {no}", "Голосование совета: {yes} за, {no} против"),
    "status member": ("Member", "Член"), "status leaving": ("Has given notice", "Заявлено о выходе"),
    "status frozen": ("Participation frozen", "Участие заморожено"), "status suspended": ("Suspended", "Членство приостановлено"),
    "status observer": ("Observer", "Наблюдатель"), "status partner": ("Partner", "Партнёр"),
    "inactive": ("Frozen or suspended", "Участие приостановлено"),
    "left": ("Withdrew", "Выход"), "not renewed": ("Did not renew or ratify", "Отказ от продления или ратификации"),
    "expelled": ("Expelled", "Исключение"), "ended": ("Ceased to exist", "Государство прекратило существование"),
    # The lead
    "alliance": ("an alliance", "союз"), "union": ("a union", "союз"), "organisation": ("an organisation", "организация"),
    "is": (
        "{name} is {kind} of {n} <state|states>: {states}.",
        "{name} — {kind} из {n} <государства|государств|государств>: {states}.",
    ),
    "is large": ("{name} is {kind} of {n} states.", "{name} — {kind} из {n} <государства|государств|государств>."),
    "is rump": ("{name} is {kind} whose only member is {states}.", "{name} — {kind} с единственным членом: {states}."),
    "was": ("{name} was {kind} that has no members left.", "{name} — {kind}; членов не осталось."),
    "dissolved": (
        "{name} was {kind} of {n} <state|states> that lasted until {date}.",
        "{name} — {kind} из {n} <государства|государств|государств>; история этого объединения закончилась {date}.",
    ),
    "members were": ("Its <only member was|members were> {states}.", "В его состав <входило государство|входили>: {states}."),
    "proposed": (
        "{name} is a proposed organisation whose treaty had not taken effect by {date}.",
        "{name} — проект организации, договор о которой не вступил в силу на {date}.",
    ),
    "signed": (
        "Its treaty was first signed on {date}, by {states}.", "Первые подписи под договором поставлены {date}: {states}.",
    ),
    "took effect": ("The treaty took effect on {date}.", "Договор вступил в силу {date}."),
    "has left": ("{states} <is a former member|are former members>.", "<Бывший член|Бывшие члены>: {states}."),
    "is suspended": ("The membership of {states} is suspended.", "Членство приостановлено: {states}."),
    "is frozen": ("{states} <has frozen its|have frozen their> participation.", "Участие заморожено: {states}."),
    "appeals": (
        "Since {year} it has been asked for help in <one crisis|{n} crises>.",
        "С {year} года за помощью к организации обращались в {n} <кризисе|кризисах|кризисах>.",
    ),
    "no appeals": ("Since {year} no state has asked it for help.", "С {year} года за помощью к организации никто не обращался."),
    "appeals then": (
        "From {year} it was asked for help in <one crisis|{n} crises>.",
        "С {year} года за помощью к организации обращались в {n} <кризисе|кризисах|кризисах>.",
    ),
    "no appeals then": ("From {year} no state asked it for help.", "С {year} года за помощью к организации никто не обращался."),
    "no troops": ("It sent no troops in that time.", "Войска за это время не направлялись."),
    "one force": (
        "It sent troops once: {troops} to {state} in {year}.",
        "Войска направлялись один раз: {state}, {year} год, {troops} чел.",
    ),
    "forces": (
        "It sent troops {n} times; the largest force, of {troops}, went to {state} in {year}.",
        "Войска направлялись {n} <раз|раза|раз>; крупнейшая операция — {state}, {year} год, {troops} чел.",
    ),
    "deadliest": (
        "Of the finished conflicts of its members, the deadliest involved {state} in {years} and left {dead} dead.",
        "Самый кровопролитный из завершившихся конфликтов с участием её членов: {state}, {years}, погибших — {dead}.",
    ),
    "outcome": ("This history ends as “{title}”.", "Итог этой истории — «{title}»."),
    # The history
    "uneventful": ("Nothing of note is recorded in this time.", "Заметных событий за это время не было."),
    "on": ("On {date}", "{date}"), "in": ("In {date}", "В {date}"), "same day": ("The same day", "В тот же день"),
    "next day": ("The next day", "На следующий день"), "same month": ("That month", "В том же месяце"),
    "chooses": ("{state} decides: “{option}”.", "{state} решает: «{option}»."),
    "choose": ("{states} <decides|decide>: “{option}”.", "{states} <решает|решают>: «{option}»."),
    "choose too": (
        "Faced with the same, {states} <decides|decide>: “{option}”.",
        "В таком же положении {states} <решает|решают>: «{option}».",
    ),
    "decision": ("Its decision is: “{option}”.", "Решение: «{option}»."),
    "garrisons": (
        "{former} loses command of {n} garrisons with {troops} troops to {states}",
        "{former} теряет командование гарнизонами ({n}, всего {troops} чел.), теперь ими распоряжаются: {states}",
    ),
    "garrisons taken": (
        "{states} takes command of {n} garrisons with {troops} troops from {former}",
        "{states} принимает командование гарнизонами ({n}, всего {troops} чел.), прежде ими распоряжались: {former}",
    ),
    "no appeal": ("{state} does not ask for help.", "{state} за помощью не обращается."),
    "tally": ("The vote is {yes} to {no}.", "Итог голосования: {yes} за, {no} против."),
    "tally abstaining": (
        "The vote is {yes} to {no}, with {n} <abstention|abstentions>.",
        "Итог голосования: {yes} за, {no} против, воздержавшихся — {n}.",
    ),
    "sends": (
        "{whose} sends {troops} troops to {state}", "{whose} направляет войска ({state}) общей численностью {troops} чел.",
    ),
    "contingents are": ("They come from {parts}.", "Контингенты выделяют {parts}."),
    "contingent is": ("All of them come from {state}.", "Все войска выделяет {state}."),
    "raises": ("{whose} begins to raise a force for {state}", "{whose} начинает собирать силы ({state})"),
    "withdraws": ("{whose} completes its withdrawal from {state}", "{whose} завершает вывод войск ({state})"),
    "deal": ("{giver} gives {payments} in return for {request}", "{giver} договаривается: {payments}, взамен — {request}"),
    "payment": ("{taker} {payment}", "{taker} получает {payment}"),
    "widens": ("this fighting becomes part of a new war", "эти бои становятся частью новой войны"),
    "goes on": ("The crisis is not over on {date}.", "На {date} кризис не завершён."),
    "amends": ("{whose} amends its rules: {clauses}", "{whose} меняет правила: {clauses}"),
    "exercise": (
        "The organisation holds one exercise in this period, in {state} in {year}, with {troops} troops.",
        "За этот период проходят одни учения: {state}, {year} год, {troops} чел.",
    ),
    "exercises": (
        "The organisation holds {n} exercises in this period; the largest, in {state} in {year}, has {troops} troops.",
        "За этот период учения проходят {n} <раз|раза|раз>; крупнейшие — {state}, {year} год, {troops} чел.",
    ),
    "dissolution": ("dissolution", "распад"),
    "foundation": ("foundation", "основание"), "enlargement": ("enlargement", "расширение"),
    "departure": ("departure of {state}", "{state} выходит"), "departures": ("departures", "выход участников"),
    "operation": ("operation in {state}", "операция ({state})"), "conflict": ("conflict in {state}", "конфликт ({state})"),
    "war": ("conflict between {other} and {state}", "конфликт ({other} и {state})"),
    "reform": ("changes of the charter", "изменения устава"),
    # The sources
    "simulated": (
        "This is an alternate history, simulated by Article 4 from the scenario “{title}” with seed {seed}. Every statement "
        "comes from that scenario or that run; none is a source for real events.",
        "Это альтернативная история, которую программа Article 4 смоделировала по сценарию «{title}» с зерном {seed}. Все "
        "утверждения взяты из сценария или этого прогона и не служат источником о реальных событиях.",
    ),
    "replayed": (
        "The time before {date} is replayed from the scenario's record. What the record does not fix, such as the "
        "exact requests and the numbers of troops and dead, is the model's.",
        "Время до {date} воспроизведено по данным сценария. То, чего в них нет, например точные просьбы, численность "
        "войск и число погибших, рассчитано моделью.",
    ),
    "begins late": (
        "The history begins on {date}, because this version does not reproduce the earlier years of the saved game.",
        "История начинается {date}: эта версия программы не воспроизводит более ранние годы сохранённой игры.",
    ),
    "played": ("Governed by a player from {date}: {states}.", "Под управлением игрока с {date}: {states}."),
}
"""Each text in the order of `LANGUAGES`."""
# fmt: on
FORMS = re.compile(r"<([^<>]*)>")


def say(language: str, key: str, **fields: Any) -> str:
    """Return one of `TEXTS` with its fields filled in. The fields are never read as templates."""
    n = int(fields.get("n", 0))

    def form(found: re.Match[str]) -> str:
        forms = found[1].split("|")
        if len(forms) == 2:
            return forms[n != 1]
        last = 0 if 11 <= n % 100 <= 14 else n % 10
        return forms[0 if last == 1 else 1 if 2 <= last <= 4 else 2]

    return FORMS.sub(form, TEXTS[key][LANGUAGES.index(language)]).format(**fields)


def year_of(day: int) -> int:
    """Return the year of an ordinal day."""
    return date.fromordinal(int(day)).year


def years(first: int, last: int) -> str:
    """Format the years between two days as a range, or as one year."""
    return "\u2013".join(dict.fromkeys(str(year_of(day)) for day in (first, last)))


def long_date(language: str, day: int, with_year: bool = True) -> str:
    """Format a day for a sentence: "6 January 2022"."""
    when = date.fromordinal(int(day))
    return f"{when.day} {MONTHS[language].split()[when.month - 1]}" + _year(language, when, with_year)


def month_date(language: str, day: int, with_year: bool = True) -> str:
    """Format a month to follow "in": "January 2022"."""
    when = date.fromordinal(int(day))
    return MONTHS["ru in" if language == "ru" else language].split()[when.month - 1] + _year(language, when, with_year)


def _year(language: str, when: date, is_wanted: bool) -> str:
    return "" if not is_wanted else f" {when.year} года" if language == "ru" else f" {when.year}"


def table_date(language: str, day: int) -> str:
    """Format a day for a table."""
    return long_date(language, day).removesuffix(" года")


def number(language: str, value: float) -> str:
    """Format a whole number with the language's thousands separator."""
    return f"{value:,.0f}".replace(",", "\u00a0" if language == "ru" else ",")


def in_language(text: Mapping[Any, str] | None, language: str) -> str:
    """Return a scenario's text in a language, or in its first one, or "" if there is none."""
    return (text.get(language) or next(iter(text.values()), "")) if text else ""
