# Generic cards about one's own government, army and treasury.

an-army-on-paper:
  whom: rival
  when: readiness(me) < 0.45 and threat(me, whom) > 0.15
  calls: threat
  calm: true
  speaker: {office: chief of staff, line: {en: "All the tanks are there. Some of them start.", ru: "Все танки на месте. Некоторые заводятся."}}
  title: {en: "An army on paper", ru: "Армия на бумаге"}
  text: {en: "Less than half of your army could move today, and {whom} can count. Readiness can be bought with money, or with your young men's time.", ru: "Сегодня выступить может меньше половины армии, а {whom} умеет считать. Боеготовность покупают деньгами или временем ваших молодых людей."}
  stake: {en: "What an attack on you would cost", ru: "Чего будет стоить нападение на вас"}
  answers:
    pay:
      title: {en: "Spend on readiness", ru: "Вложиться в боеготовность"}
      act: arms
      order: {kind: budget, value: 3}
      works: {says: {en: "The army has its money.", ru: "Армия получила деньги."}}
    draft:
      title: {en: "Lengthen military service", ru: "Продлить срок службы"}
      act: law
      days: 60
      works:
        says: {en: "The army is readier. The mothers are not with you.", ru: "Армия подготовлена лучше. Матери против вас."}
        do: [shift: {readiness: me, by: 0.1}, shift: {legitimacy: me, by: -0.05}]
  leave: &nothing {says: {en: "You do nothing about it.", ru: "Вы ничего не предпринимаете."}}

loan:
  whom: patron
  when: treasury(me) < gdp(me) / 1000000000 and not at_war(me, whom)
  rate: 0.2
  calls: home
  speaker: {office: minister, line: {en: "We have enough for this month, if it is February.", ru: "На этот месяц хватит, если он февраль."}}
  title: {en: "The treasury is nearly empty", ru: "Казна почти пуста"}
  text: {en: "There is little left for anything that was not planned. {whom} would lend, and would remember it. Otherwise the money has to come from your people or your army.", ru: "На незапланированное почти ничего не осталось. {whom} даст в долг и не забудет об этом. Иначе деньги придётся взять у народа или у армии."}
  stake: {en: "Who pays", ru: "Кто заплатит"}
  answers:
    borrow:
      title: {en: "Borrow abroad", ru: "Занять за границей"}
      act: money
      costs: {treasury: -3}
      works:
        says: {en: "You have the money. You depend more on {whom}, and owe it a favour.", ru: "Деньги получены. {whom}: вы зависимы и в долгу."}
        do: [shift: {dependence: [me, whom], by: 0.1, lasting: true}, shift: {debt: [me, whom], by: 0.3}]
    tax:
      title: {en: "Raise the price of fuel", ru: "Поднять цену на топливо"}
      act: home
      costs: {treasury: -3}
      works:
        says: {en: "You have the money. Every driver knows where from.", ru: "Деньги получены. Каждый водитель знает, откуда."}
        do: [shift: {legitimacy: me, by: -0.06}]
    army:
      title: {en: "Cancel this year's manoeuvres", ru: "Отменить учения этого года"}
      act: arms
      when: readiness(me) > 0.15
      costs: {treasury: -2}
      works:
        says: {en: "You have the money. The army is less ready.", ru: "Деньги получены. Армия подготовлена хуже."}
        do: [shift: {readiness: me, by: -0.1}]
  leave: *nothing

the-square-fills:
  when: crises(me) == 0 and (protest(me) > 0.2 or legitimacy(me) < 0.38)
  rate: 0.15
  calls: home
  calm: true
  place: capital
  speaker: {office: minister, line: {en: "We counted two thousand. So there were ten.", ru: "Мы насчитали две тысячи. Значит, было десять."}}
  title: {en: "The square is filling", ru: "Площадь заполняется"}
  text: {en: "Your government is unpopular, and people have begun to say so together. You can buy time, give ground, or clear the square.", ru: "Ваше правительство непопулярно, и люди начали говорить об этом хором. Можно купить время, уступить или очистить площадь."}
  stake: &office {en: "Your hold on power", ru: "Ваша власть"}
  answers:
    pensions:
      title: {en: "Raise pensions", ru: "Поднять пенсии"}
      act: money
      costs: {treasury: 3}
      works:
        says: {en: "Your government is more popular.", ru: "Ваше правительство стало популярнее."}
        do: [shift: {legitimacy: me, by: 0.08}]
    dismiss:
      title: {en: "Dismiss the interior minister", ru: "Уволить министра внутренних дел"}
      act: home
      works:
        says: {en: "The square cheers. The police do not.", ru: "Площадь ликует. Полиция нет."}
        do: [shift: {legitimacy: me, by: 0.07}, shift: {stability: me, by: -0.04}]
    clear:
      title: {en: "Clear the square", ru: "Очистить площадь"}
      act: arms
      chance: 0.75
      works:
        says: {en: "The square is empty. You are obeyed more, and liked less.", ru: "Площадь пуста. Вас больше слушаются и меньше любят."}
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.04}]
      fails:
        says: {en: "Somebody fired. There is unrest in the capital.", ru: "Кто-то выстрелил. В столице беспорядки."}
        do: [crisis: {kind: unrest, target: me, intensity: 0.35, external: 0.0}, shift: {legitimacy: me, by: -0.06}]
  leave: {says: {en: "You hope for rain.", ru: "Вы надеетесь на дождь."}}

the-colonels-dine:
  when: stability(me) < 0.35 and democracy(me) < 0.7
  calls: home
  calm: true
  speaker: {office: minister, line: {en: "Six colonels, one table, no wives.", ru: "Шесть полковников, один стол, без жён."}}
  title: {en: "The colonels dine together", ru: "Полковники ужинают вместе"}
  text: {en: "Your control of the country is weak, and the officers have noticed. You can pay for their loyalty, or replace them with men who are loyal and nothing else.", ru: "Страну вы держите слабо, и офицеры это заметили. Можно оплатить их верность или заменить их людьми, у которых есть только она."}
  stake: *office
  answers:
    pay:
      title: {en: "Give the officers flats", ru: "Дать офицерам квартиры"}
      act: money
      costs: {treasury: 2}
      works:
        says: {en: "Your control of the country is firmer.", ru: "Вы держите страну крепче."}
        do: [shift: {stability: me, by: 0.06}]
    purge:
      title: {en: "Replace them with your own people", ru: "Заменить их своими людьми"}
      act: law
      works:
        says: {en: "Your control is firmer. The army is less ready.", ru: "Вы держите страну крепче. Армия подготовлена хуже."}
        do: [shift: {stability: me, by: 0.07}, shift: {readiness: me, by: -0.1}]
    advisers:
      title: {en: "Borrow your protector's bodyguards", ru: "Одолжить охрану у своего защитника"}
      act: pledge
      when: member(me, alliance) and not leads(me, alliance) and affinity(me, leader) > 0.4
      works:
        says: {en: "Your control is firmer. You depend more on the leading power.", ru: "Вы держите страну крепче и больше зависите от ведущей державы."}
        do: [shift: {stability: me, by: 0.06}, shift: {dependence: [me, leader], by: 0.08, lasting: true}, shift: {debt: [me, leader], by: 0.2}]
  leave: *nothing

who-comes-after:
  when: leader_days(me) > 4400 and democracy(me) < 0.5
  rate: 0.05
  once: true
  calls: home
  calm: true
  speaker: {office: minister, line: {en: "Nobody is asking. That is what worries me.", ru: "Никто не спрашивает. Это меня и тревожит."}}
  title: {en: "Who comes after you?", ru: "Кто после вас?"}
  text: {en: "You have ruled for more than twelve years, and everybody in the palace is quietly choosing a successor. An heir would calm the palace. A promised election would please the street.", ru: "Вы правите больше двенадцати лет, и во дворце каждый тихо выбирает преемника. Наследник успокоит дворец. Обещание выборов понравится улице."}
  stake: {en: "The palace or the street", ru: "Дворец или улица"}
  answers:
    heir:
      title: {en: "Name an heir", ru: "Назвать наследника"}
      act: law
      works:
        says: {en: "The palace is calm. The street has not been asked.", ru: "Дворец спокоен. Улицу не спросили."}
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.05}]
    open:
      title: {en: "Say that the voters will decide", ru: "Сказать, что решат избиратели"}
      act: home
      works:
        says: {en: "You are more popular. The palace has begun to split.", ru: "Вы стали популярнее. Дворец начал раскалываться."}
        do: [shift: {legitimacy: me, by: 0.09}, shift: {stability: me, by: -0.05}]
  leave: {says: {en: "You feel very well, thank you.", ru: "Вы прекрасно себя чувствуете, спасибо."}}

the-first-visit:
  whom: patron
  when: leader_days(me) < 100 and member(me, alliance) and not leads(me, alliance)
  rate: 0.4
  calm: true
  speaker: {office: foreign minister, line: {en: "It is only a flight. They will study it for years.", ru: "Это просто перелёт. Изучать его будут годами."}}
  title: {en: "Where do you fly first?", ru: "Куда лететь сначала?"}
  text: {en: "Your government is new, and its first visit will be read as its programme. The alliance's leading power expects you. So does {whom}.", ru: "Ваше правительство новое, и первый визит прочтут как программу. Вас ждёт ведущая держава союза. {whom} тоже."}
  stake: {en: "Which way the country faces", ru: "Куда смотрит страна"}
  answers:
    leader:
      title: {en: "To the leading power", ru: "К ведущей державе"}
      works:
        says: {en: "You are closer to the leading power, and further from {whom}.", ru: "К ведущей державе вы ближе. {whom}: отношения холоднее."}
        do: [shift: {affinity: [me, leader], by: 0.1, lasting: true}, shift: {affinity: [me, whom], by: -0.06}]
    patron:
      title: {en: "To {whom}", ru: "Туда: {whom}"}
      works:
        says: {en: "You are closer to {whom}, and further from the leading power.", ru: "{whom}: отношения теснее. От ведущей державы вы дальше."}
        do: [shift: {affinity: [me, whom], by: 0.12, lasting: true}, shift: {affinity: [me, leader], by: -0.08}]
    provinces:
      title: {en: "To your own provinces", ru: "В свою провинцию"}
      act: home
      costs: {influence: 1}
      works:
        says: {en: "You are more popular at home.", ru: "Дома вы стали популярнее."}
        do: [shift: {legitimacy: me, by: 0.04}]
  leave: {says: {en: "You stay at your desk.", ru: "Вы остаётесь за столом."}}

the-home-front:
  past: {fight: "on"}
  rate: 0.5
  calls: home
  speaker: {office: minister, line: {en: "I can keep order, or keep them fond of you.", ru: "Я могу сохранить порядок или их любовь к вам."}}
  title: {en: "The home front", ru: "Тыл"}
  text: {en: "{trouble}. Behind the fighting there are queues and rumours. Emergency rule would hold the country together by force; sharing power might do it by consent.", ru: "{trouble}. В тылу очереди и слухи. Чрезвычайное положение удержит страну силой; раздел власти может удержать её согласием."}
  stake: *office
  answers:
    emergency:
      title: {en: "Declare a state of emergency", ru: "Ввести чрезвычайное положение"}
      act: law
      works:
        says: {en: "Your control is firmer. Your government is less popular.", ru: "Вы держите страну крепче. Правительство менее популярно."}
        do: [shift: {stability: me, by: 0.08}, shift: {legitimacy: me, by: -0.05}]
    unity:
      title: {en: "Bring the opposition into government", ru: "Позвать оппозицию в правительство"}
      act: home
      costs: {influence: 2}
      works:
        says: {en: "More of the country is behind your government.", ru: "За вашим правительством теперь больше людей."}
        do: [shift: {legitimacy: me, by: 0.07}]
  leave: *nothing

after-the-defeat:
  past: {fight: lost}
  rate: 0.8
  calls: home
  speaker: {office: chief of staff, line: {en: "My resignation is typed. The date is blank.", ru: "Мой рапорт напечатан. Дата не проставлена."}}
  title: {en: "After the defeat", ru: "После поражения"}
  text: {en: "You have lost, and {dead} people are dead. The country wants to know whose fault it was, and the army whether there will be a next time.", ru: "Вы проиграли. Погибших: {dead}. Страна хочет знать, кто виноват, а армия, будет ли следующий раз."}
  stake: *office
  answers:
    generals:
      title: {en: "Blame the generals", ru: "Обвинить генералов"}
      act: home
      works:
        says: {en: "The public accepts it. The officers do not.", ru: "Народ это принял. Офицеры нет."}
        do: [shift: {legitimacy: me, by: 0.07}, shift: {stability: me, by: -0.04}, shift: {readiness: me, by: -0.04}]
    rebuild:
      title: {en: "Take the blame, and rebuild the army", ru: "Взять вину на себя и восстановить армию"}
      act: arms
      order: {kind: budget, value: 2}
      works:
        says: {en: "The army has its money, and stands by you. The public does not.", ru: "Армия получила деньги и стоит за вас. Народ нет."}
        do: [shift: {stability: me, by: 0.05}, shift: {legitimacy: me, by: -0.03}]
  leave: {says: {en: "A commission is appointed.", ru: "Назначена комиссия."}}

letters-from-the-front:
  when: troops_abroad(me) > 100 and member(me, alliance)
  rate: 0.2
  calls: home
  calm: true
  speaker: {office: minister, line: {en: "The mothers have found the ministry on the map.", ru: "Матери нашли министерство на карте."}}
  title: {en: "Why are our sons there?", ru: "Зачем там наши сыновья?"}
  text: {en: "Your soldiers serve abroad in a collective force, and their families want to know why. You can pay them for it, or say that the alliance left you no choice.", ru: "Ваши солдаты служат за границей в коллективных силах, и семьи хотят знать зачем. Можно им заплатить или сказать, что союз не оставил выбора."}
  stake: {en: "Support for the alliance", ru: "Поддержка союза"}
  answers:
    pay:
      title: {en: "Double their pay", ru: "Удвоить им жалованье"}
      act: money
      costs: {treasury: 1}
      works:
        says: {en: "The families think better of the alliance.", ru: "Семьи лучше думают о союзе."}
        do: [shift: {opinion: [me, alliance], by: 0.06}]
    blame:
      title: {en: "Say that you had no choice", ru: "Сказать, что выбора не было"}
      act: home
      works:
        says: {en: "They blame the alliance instead of you.", ru: "Они винят союз, а не вас."}
        do: [shift: {legitimacy: me, by: 0.03}, shift: {opinion: [me, alliance], by: -0.07}]
  leave: *nothing
