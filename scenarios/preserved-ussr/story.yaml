# yaml-language-server: $schema=../scenario.schema.json
# Endings, the measures of each run, and the targets. The targets were written before the scenario was tuned.

endings:
  war-of-the-garrisons:
    title: {en: "The War of the Garrisons", ru: "Война гарнизонов"}
    text: {en: "Men in the same uniform killed each other over which president paid them. Whatever flag flies now, that is what the Union is remembered for.", ru: "Люди в одной форме убивали друг друга из-за того, какой президент им платит. Какой бы флаг ни висел теперь, Союз запомнили этим."}
    condition: "fired(garrison-war)"
  russia-divided:
    title: {en: "Russia Divided", ru: "Разделённая Россия"}
    text: {en: "Russia claimed sovereignty from the Union, and Kazan used the same words on Russia. The train to Siberia now stops at two borders.", ru: "Россия потребовала суверенитета у Союза, а Казань теми же словами у России. Поезд в Сибирь теперь стоит на двух границах."}
    condition: "present(TAT)"
  late-divorce:
    title: {en: "A Late Divorce", ru: "Поздний развод"}
    text: {en: "The Union outlived 1991, but not its own accounts. The republics parted, and kept the security treaty.", ru: "Союз пережил 1991 год, но не собственную бухгалтерию. Республики разошлись, сохранив договор о безопасности."}
    condition: "flag(union-ended) and members(CSTO) > 3"
  separate-ways:
    title: {en: "Separate Ways", ru: "Каждый своей дорогой"}
    text: {en: "The Union is gone, and hardly anybody stayed for the alliance. The old internal borders have watchtowers.", ru: "Союза нет, и в военном договоре почти никто не остался. На бывших внутренних границах стоят вышки."}
    condition: "flag(union-ended)"
  marshals:
    title: {en: "The Marshals", ru: "Маршалы"}
    text: {en: "The army has settled the question of who pays it. The Union stands, and the evening news is read in uniform.", ru: "Армия сама решила, кто ей платит. Союз стоит, а вечерние новости читают в мундире."}
    condition: "flag(marshals)"
  greater-russia:
    title: {en: "Greater Russia", ru: "Большая Россия"}
    text: {en: "Moscow had one president too many. The Union keeps its name and its anthem, and is run from a department of the Russian government.", ru: "В Москве был лишний президент. У Союза остались имя и гимн, а управляет им департамент российского правительства."}
    condition: "flag(merged)"
  renewed-federation:
    title: {en: "A Renewed Federation", ru: "Обновлённая федерация"}
    text: {en: "One tax, one army and a president whom the voters chose. The treaty of 1991 has become a country.", ru: "Один налог, одна армия и президент, которого выбрал народ. Договор 1991 года стал страной."}
    condition: "count(members(USS), population(it) > 1000000) >= 6 and variable(tax-clause) == 2 and variable(army-clause) == 2 and flag(elected)"
  russias-six:
    title: {en: "Russia's Six", ru: "Российская шестёрка"}
    text: {en: "The Union survives, loosely. What counts is the alliance: Russia, Armenia, Belarus, Kazakhstan, Kyrgyzstan and Tajikistan.", ru: "Союз уцелел, хоть и некрепкий. Вес имеет военный договор: Россия, Армения, Беларусь, Казахстан, Кыргызстан и Таджикистан."}
    condition: "members(CSTO) == 6 and member(RUS, CSTO) and member(ARM, CSTO) and member(BLR, CSTO) and member(KAZ, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO)"
  common-market:
    title: {en: "A Common Market", ru: "Общий рынок"}
    text: {en: "Each republic has its own army, and pays it in the same roubles. Nobody would die for this Union, and few want to leave it.", ru: "У каждой республики своя армия, и платят ей одними и теми же рублями. За такой Союз никто не умрёт, но и уходить из него незачем."}
    condition: "count(members(USS), population(it) > 1000000) >= 5 and variable(currency-clause) == 2 and variable(army-clause) < 2 and commands(RUS, russian-districts)"
  permanent-negotiation:
    title: {en: "The Permanent Negotiation", ru: "Вечные переговоры"}
    text: {en: "Nothing has been settled, and the Union is still there. The presidents meet again in spring.", ru: "Ничего не решено, а Союз всё ещё стоит. Весной президенты соберутся снова."}

states:
  UNI: {playable: true, difficulty: hard, briefing: {en: "You have the Kremlin, the army and the nuclear codes, and not one taxpayer.", ru: "У вас Кремль, армия и ядерные коды, и ни одного налогоплательщика."}}
  RUS:
    playable: true
    difficulty: middling
    briefing: {en: "You pay three fifths of a Union whose president gives orders from your capital.", ru: "Вы оплачиваете три пятых Союза, чей президент командует из вашей столицы."}
    objectives:
      whole: {title: {en: "Tatarstan and Chechnya stay", ru: "Татарстан и Чечня остаются"}, condition: "not present(TAT) and not flag(chechnya-lost)", at: end}
      believed: {title: {en: "The alliance is believed", ru: "Военному союзу верят"}, score: "credibility(CSTO)", at: end}
  KAZ: {playable: true, difficulty: middling, briefing: {en: "Your north is Russian, your oil has no outlet, and the Union was your idea.", ru: "Ваш север русский, вашей нефти некуда течь, а Союз был вашей идеей."}}
  UZB: {playable: true, difficulty: middling, briefing: {en: "Union money keeps the Fergana valley quiet. A Union army watches you spend it.", ru: "Союзные деньги держат Фергану в покое. Союзная армия смотрит, как вы их тратите."}}
  UKR: {playable: true, difficulty: hard, briefing: {en: "The Union's fleet and missiles are on your land, and its gas is in your stoves.", ru: "Флот и ракеты Союза стоят на вашей земле, а его газ горит в ваших плитах."}}
  ARM: {playable: true, difficulty: hard, briefing: {en: "You chose the alliance and not the Union. Your enemy did the reverse.", ru: "Вы выбрали военный договор, а не Союз. Ваш враг поступил наоборот."}}

measures:
  republics: {title: {en: "Republics in the Union at the end", ru: "Республик в Союзе в конце"}, unit: count, expression: "count(members(USS), population(it) > 1000000)"}
  left_the_union: {title: {en: "Republics that left a standing Union", ru: "Республик, вышедших из живого Союза"}, unit: count, expression: "variable(left_the_union)"}
  union_ended: {title: {en: "The Union has ended", ru: "Союз распался"}, unit: share, expression: "flag(union-ended)"}
  first_exit: {title: {en: "Days to the first exit from the Union", ru: "Дней до первого выхода из Союза"}, unit: days, expression: "variable(left_the_union) >= 1", when: first}
  members_1995: {title: {en: "Members of the alliance at the end of 1995", ru: "Участников договора в конце 1995 года"}, unit: count, expression: "members(CSTO)", when: 1995-12-31}
  members_at_end: {title: {en: "Members of the alliance at the end", ru: "Участников договора в конце"}, unit: count, expression: "members(CSTO)"}
  interventions: {title: {en: "Interventions in unrest", ru: "Вмешательств в беспорядки"}, unit: count, expression: "variable(domestic_interventions)"}
  founders_gone: {title: {en: "Both founding presidents are gone by 2005", ru: "Оба президента-основателя ушли к 2005 году"}, unit: share, expression: "leader_days(RUS) < 4700 and (not present(UNI) or leader_days(UNI) < 4700)", when: 2005-01-01}

expect:
  union-ends: {share: "flag(union-ended)", at_least: 0.25, at_most: 0.333, margin: 0.04, because: "the design asks for 25 to 40 %, and the source's course must hold in two runs of three"}
  russia-withholds: {share: "flag(russia-withheld)", at_least: 0.5, at_most: 0.8}
  a-tax-holds-it-together: {share: "flag(union-ended)", set: [choices.taxes=concede], at_most: 0.15, margin: 0.03, because: "15 points below the usual share"}
  founders-go: {measure: founders_gone, at_least: 0.9}
  ukraine-comes-closer: {share: "chosen(warheads) == 'associate'", at_least: 0.15, at_most: 0.35}
  # No ending above 40 %, and these above 3 %.
  late-divorce: {share: "ending(late-divorce)", at_least: 0.03, at_most: 0.4}
  separate-ways: {share: "ending(separate-ways)", at_least: 0.03, at_most: 0.4, margin: 0.015}
  greater-russia: {share: "ending(greater-russia)", at_least: 0.03, at_most: 0.4}
  renewed-federation: {share: "ending(renewed-federation)", at_least: 0.03, at_most: 0.4}
  russias-six: {share: "ending(russias-six)", at_least: 0.03, at_most: 0.4}
  common-market: {share: "ending(common-market)", at_least: 0.03, at_most: 0.4}
  permanent-negotiation: {share: "ending(permanent-negotiation)", at_least: 0.03, at_most: 0.4}
  # The rare ones must still happen.
  war-of-the-garrisons: {share: "ending(war-of-the-garrisons)", at_least: 0.025, at_most: 0.075, margin: 0.015}
  russia-divided: {share: "ending(russia-divided)", at_least: 0.01, at_most: 0.08, margin: 0.01}
  marshals: {share: "ending(marshals)", at_least: 0.01, at_most: 0.08, margin: 0.01}
