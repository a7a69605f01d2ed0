# Generic cards about other states: rivals, neighbours, patrons and the holders of bases.

the-line-heats-up:
  whom: flashpoint
  when: not at_war(me, whom)
  rate: 0.2
  calls: threat
  place: edge
  speaker: {office: chief of staff, line: {en: "We can see what they have for breakfast.", ru: "Нам видно, что у них на завтрак."}}
  title: {en: "Tension with {whom}", ru: "{whom}: напряжение"}
  text: {en: "Your dispute with {whom} is tense, and both sides are digging. More readiness makes an attack dearer. Restraint makes one less likely, and looks weak at home.", ru: "{whom}: спор обострился, обе стороны роют окопы. Боеготовность делает нападение дороже. Сдержанность делает его менее вероятным, но дома выглядит слабостью."}
  stake: {en: "The next clash", ru: "Следующее столкновение"}
  answers:
    arm:
      title: &readiness {en: "Spend on readiness", ru: "Вложиться в боеготовность"}
      act: arms
      order: {kind: budget, value: 2}
      works:
        says: {en: "The army has its money. {whom} has noticed.", ru: "Армия получила деньги. {whom} это видит."}
        do: [shift: {grievance: [whom, me], by: 0.03}]
    restrain:
      title: {en: "Forbid your posts to answer fire", ru: "Запретить постам отвечать на огонь"}
      works:
        says: {en: "The line is calmer. The opposition calls you a coward.", ru: "На линии спокойнее. Оппозиция зовёт вас трусом."}
        threat: -8
        do: [shift: {boldness: me, by: -0.1}, shift: {legitimacy: me, by: -0.03}]
    hotline:
      title: {en: "Propose a hotline", ru: "Предложить прямую линию"}
      costs: {influence: 2}
      days: 20
      chance: judged
      works:
        says: {en: "The commanders now telephone before they shoot.", ru: "Теперь командиры звонят, прежде чем стрелять."}
        when: not at_war(me, whom)
        threat: -12
        do: [shift: {grievance: [whom, me], by: -0.08}]
      fails: {says: {en: "Nobody picks up.", ru: "Трубку никто не берёт."}}
  leave: &nothing {says: {en: "You do nothing about it.", ru: "Вы ничего не предпринимаете."}}

two-maps:
  whom: disputant
  when: not at_war(me, whom) and affinity(me, whom) > -0.4
  calls: threat
  calm: true
  place: edge
  speaker: {office: foreign minister, line: {en: "Both maps are official.", ru: "Обе карты официальные."}}
  title: {en: "Two maps of one border", ru: "Две карты одной границы"}
  text: {en: "Your dispute with {whom} could be ended by a compromise. Talks take months, may fail, and any concession will be called treason at home.", ru: "{whom}: спор можно закончить компромиссом. Переговоры займут месяцы и могут сорваться, а любую уступку дома назовут изменой."}
  stake: {en: "An end to the dispute", ru: "Конец спора"}
  answers:
    settle:
      title: {en: "Offer a final settlement", ru: "Предложить окончательное решение"}
      act: law
      costs: {influence: 3, treasury: 2}
      days: 120
      chance: judged
      works:
        says: {en: "The dispute with {whom} is settled. You pay for it at home.", ru: "{whom}: спор урегулирован. Дома вы за это платите."}
        when: disputed(me, whom)
        do: [settle: {between: [me, whom]}, shift: {legitimacy: me, by: -0.1}, shift: {stability: me, by: -0.04}]
      fails:
        says: {en: "The talks have failed, and your concessions have leaked.", ru: "Переговоры сорвались, а о ваших уступках узнали."}
        do: [shift: {legitimacy: me, by: -0.04}]
    market:
      title: {en: "Open a market on the border", ru: "Открыть рынок на границе"}
      act: money
      costs: {treasury: 1}
      days: 30
      works:
        says: {en: "Both sides trade there. Your ties with {whom} are closer.", ru: "Там торгуют обе стороны. {whom}: отношения теплее."}
        when: not at_war(me, whom)
        do: [shift: {affinity: [me, whom], by: 0.08, lasting: true}]
    claim:
      title: {en: "Print your map in the schoolbooks", ru: "Напечатать свою карту в учебниках"}
      act: home
      works:
        says: {en: "It is popular at home. {whom} resents it.", ru: "Дома это нравится. {whom} этого не забудет."}
        threat: 6
        do: [shift: {legitimacy: me, by: 0.04}, shift: {grievance: [whom, me], by: 0.1}]
  leave: {says: {en: "Both maps stay official.", ru: "Обе карты остаются официальными."}}

a-note-with-a-date:
  whom: rival
  when: threat(me, whom) > 0.4 and grievance(whom, me) > 0.2 and not at_war(me, whom) and active_military(whom) > active_military(me)
  rate: 0.12
  calls: threat
  speaker: {office: envoy, of: whom, line: {en: "It is not an ultimatum. It merely has a date.", ru: "Это не ультиматум. Просто там стоит дата."}}
  title: {en: "Demands from {whom}", ru: "{whom} требует"}
  text: {en: "{whom} has the larger army and a list of grievances. It wants an apology and compensation. Giving way would calm it and humiliate you.", ru: "{whom}: армия больше вашей, и есть список обид. Там хотят извинений и возмещения. Уступка успокоит их и унизит вас."}
  stake: {en: "Peace or pride", ru: "Мир или гордость"}
  answers:
    yield:
      title: {en: "Apologise and pay", ru: "Извиниться и заплатить"}
      act: money
      costs: {treasury: 2}
      works:
        says: {en: "{whom} has less against you. Your people have more.", ru: "{whom}: претензий к вам меньше. У вашего народа больше."}
        threat: -10
        do: [shift: {grievance: [whom, me], by: -0.2}, shift: {legitimacy: me, by: -0.07}]
    defy:
      title: {en: "Reject it, and arm", ru: "Отвергнуть и вооружаться"}
      act: arms
      order: {kind: budget, value: 2}
      works:
        says: {en: "The country rallies behind you. {whom} is angrier.", ru: "Страна сплотилась вокруг вас. {whom}: там злятся сильнее."}
        threat: 6
        do: [shift: {legitimacy: me, by: 0.05}, shift: {grievance: [whom, me], by: 0.08}]
    protector:
      title: {en: "Show the note to your protector", ru: "Показать ноту своему защитнику"}
      when: member(me, alliance) and not leads(me, alliance) and not leads(whom, alliance)
      costs: {influence: 2}
      works:
        says: {en: "The leading power is cooler towards {whom}. You owe it a favour.", ru: "Ведущая держава охладела к этой стране ({whom}). Вы у неё в долгу."}
        do: [shift: {affinity: [leader, whom], by: -0.1}, shift: {debt: [me, leader], by: 0.2}]
  leave:
    says: {en: "The date passes. The grievance grows.", ru: "Срок проходит. Обида растёт."}
    do: [shift: {grievance: [whom, me], by: 0.04}]

the-generals-have-a-plan:
  whom: disputant
  when: active_military(me) > 1.3 * active_military(whom) and affinity(me, whom) < -0.3 and not at_war(me, whom) and not allied(me, whom)
  calls: threat
  calm: true
  place: edge
  speaker: {office: chief of staff, line: {en: "Two weeks. Three if it rains.", ru: "Две недели. Три, если дожди."}}
  title: {en: "The generals have a plan", ru: "У генералов есть план"}
  text: {en: "Your army is larger than that of {whom}, and the staff would settle your dispute by force. Its allies may see it differently, and yours owe an attacker nothing.", ru: "{whom}: ваша армия больше, и штаб решил бы спор силой. Их союзники могут думать иначе, а ваши нападающему ничего не должны."}
  stake: {en: "War or peace", ru: "Война или мир"}
  answers:
    squeeze:
      title: {en: "Try a blockade instead", ru: "Попробовать блокаду"}
      act: law
      order: {kind: press, option: trade_ban}
      works: {says: {en: "You have banned trade with {whom}.", ru: "{whom}: вы запретили торговлю."}}
    attack:
      title: {en: "Attack", ru: "Напасть"}
      button: {en: "Go to war", ru: "Начать войну"}
      act: arms
      costs: {influence: 2, treasury: 3}
      works:
        says: {en: "You have attacked {whom}.", ru: "{whom}: вы начали войну."}
        do: [war: {from: me, "on": whom, intensity: 0.6}]
    retire:
      title: {en: "Retire the author of the plan", ru: "Отправить автора плана в отставку"}
      act: home
      works:
        says: {en: "The staff is more cautious, and less loyal.", ru: "Штаб стал осторожнее и менее предан."}
        do: [shift: {boldness: me, by: -0.2}, shift: {stability: me, by: -0.02}, shift: {affinity: [me, whom], by: 0.05}]
  leave: {says: {en: "The plan goes back into the safe.", ru: "План возвращается в сейф."}}

a-war-next-door:
  whom: party_to_a_war
  rate: 0.5
  calm: true
  speaker: {office: foreign minister, line: {en: "Both sides still take our calls.", ru: "Обе стороны пока берут трубку."}}
  title: {en: "{whom} is under fire", ru: "{whom} под огнём"}
  text: {en: "{trouble}. You are no party to the fighting, so you could mediate. You could also take the side of {whom}, which would remember it.", ru: "{trouble}. Вы в боях не участвуете и можете стать посредником. А можно встать на сторону атакованных ({whom}), и там это запомнят."}
  stake: {en: "How long the fighting lasts", ru: "Сколько продлятся бои"}
  answers:
    mediate:
      title: {en: "Offer to mediate", ru: "Предложить посредничество"}
      order: {kind: mediate}
      works: {says: {en: "Your envoy is on the way to both capitals.", ru: "Ваш посланник едет в обе столицы."}}
    side:
      title: {en: "Send aid to the side attacked", ru: "Послать помощь атакованным"}
      act: aid
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have sent aid. {whom} owes you a favour.", ru: "Вы послали помощь. {whom} у вас в долгу."}
        do: [shift: {debt: [whom, me], by: 0.15}]
  leave: {says: {en: "You call on both sides to show restraint.", ru: "Вы призываете обе стороны к сдержанности."}}

people-at-the-bridge:
  whom: neighbour
  when: crises(whom) > 0 and stability(whom) < 0.3 and not at_war(me, whom)
  calls: home
  calm: true
  place: edge
  speaker: {office: commander, line: {en: "They have brought the children and the door keys.", ru: "Они взяли с собой детей и ключи от дома."}}
  title: {en: "People at the border", ru: "Люди на границе"}
  text: {en: "{trouble}. Families from {whom} are waiting at your border. Taking them in costs money and strains your towns. Turning them back will not be forgotten there.", ru: "{trouble}. На границе ждут семьи из соседней страны ({whom}). Принять их дорого и тяжело для городов. Отказа там не забудут."}
  stake: {en: "A neighbour's gratitude", ru: "Благодарность соседа"}
  answers:
    open:
      title: {en: "Let them in", ru: "Впустить"}
      act: aid
      costs: {treasury: 1}
      works:
        says: {en: "They sleep in your schools. {whom} owes you for it.", ru: "Они ночуют в ваших школах. {whom} у вас в долгу."}
        do: [shift: {affinity: [me, whom], by: 0.1}, shift: {debt: [whom, me], by: 0.15}, shift: {stability: me, by: -0.02}]
    close:
      title: {en: "Close the border", ru: "Закрыть границу"}
      act: law
      works:
        says: {en: "Your towns stay quiet. {whom} resents it.", ru: "В ваших городах тихо. {whom} этого не забудет."}
        do: [shift: {stability: me, by: 0.02}, shift: {grievance: [whom, me], by: 0.1}]
  leave: {says: {en: "Each border post decides for itself.", ru: "Каждая застава решает сама."}}

pressure:
  whom: presser
  rate: 0.4
  calls: home
  speaker: {office: envoy, of: whom, line: {en: "We have nothing against you. It is about the beetle.", ru: "Против вас мы ничего не имеем. Дело в жуке."}}
  title: {en: "{whom} turns the screw", ru: "{whom} закручивает гайки"}
  text: {en: "The inspectors of {whom} have found a beetle in your fruit, and your trade is suffering. Nobody says why. Everybody knows. The pressure bites as long as you depend on it.", ru: "{whom}: инспекторы нашли в ваших фруктах жука, и торговля страдает. Почему, никто не говорит. Все знают. Давление действует, пока вы зависимы."}
  stake: {en: "Your freedom to say no", ru: "Свобода говорить «нет»"}
  answers:
    elsewhere:
      title: {en: "Find other markets", ru: "Найти другие рынки"}
      act: money
      costs: {treasury: 2}
      days: 45
      works:
        says: &less {en: "You depend less on {whom}.", ru: "{whom}: ваша зависимость меньше."}
        do: [shift: {dependence: [me, whom], by: -0.12, lasting: true}]
    yield:
      title: {en: "Ring up and say sorry", ru: "Позвонить и извиниться"}
      works:
        says: {en: "{whom} has less against you. At home it looks like kneeling.", ru: "{whom}: претензий меньше. Дома это выглядит как поклон."}
        do: [shift: {grievance: [whom, me], by: -0.15}, shift: {affinity: [me, whom], by: 0.08}, shift: {legitimacy: me, by: -0.04}]
    tat:
      title: {en: "Find a beetle in their fruit, too", ru: "Найти жука и в их фруктах"}
      act: law
      order: {kind: press, option: trade_ban}
      works:
        says: {en: "You have banned their goods. It is popular at home.", ru: "Вы запретили их товары. Дома это нравится."}
        do: [shift: {legitimacy: me, by: 0.03}]
  leave: {says: {en: "Your fruit stands at the border, and ripens.", ru: "Ваши фрукты стоят на границе и зреют."}}

one-pipe:
  whom: leader
  when: dependence(me, whom) > 0.35 and not at_war(me, whom)
  calls: home
  calm: true
  speaker: {office: minister of energy, line: {en: "We have one pipe, and they have the tap.", ru: "Труба у нас одна, а кран у них."}}
  title: {en: "One supplier", ru: "Один поставщик"}
  text: {en: "Your energy, arms and wages from abroad come largely from {whom}. It would pay well for your grid. A second supplier would be dear, and would make its pressure weaker.", ru: "Энергия, оружие и заработки идут в основном из одной страны ({whom}). Она хорошо заплатит за ваши сети. Второй поставщик дорог, зато давить на вас будет труднее."}
  stake: {en: "Money now or freedom later", ru: "Деньги сейчас или свобода потом"}
  answers:
    sell:
      title: {en: "Sell it your grid", ru: "Продать ей свои сети"}
      act: money
      costs: {treasury: -3}
      works:
        says: {en: "You have the money. You depend more on {whom}, and your people mind.", ru: "Деньги получены. {whom}: зависимость больше, и народ недоволен."}
        do: [shift: {dependence: [me, whom], by: 0.1, lasting: true}, shift: {affinity: [me, whom], by: 0.04}, shift: {legitimacy: me, by: -0.04}]
    second:
      title: {en: "Pay for a second supplier", ru: "Заплатить за второго поставщика"}
      act: money
      costs: {treasury: 3}
      days: 90
      works:
        says: *less
        do: [shift: {dependence: [me, whom], by: -0.12, lasting: true}, shift: {affinity: [me, whom], by: -0.03}]
  leave: *nothing

another-suitor:
  whom: patron
  when: member(me, alliance) and not leads(me, alliance) and affinity(whom, leader) < 0.3 and not at_war(me, whom)
  calm: true
  speaker: {office: envoy, of: whom, line: {en: "We do not ask you to choose. Not this year.", ru: "Мы не просим вас выбирать. В этом году."}}
  title: {en: "{whom} comes courting", ru: "{whom} ухаживает"}
  text: {en: "{whom} offers grants, or training for your officers. It is no friend of your alliance's leading power, which will hear of your answer the same day.", ru: "{whom} предлагает гранты или обучение офицеров. С ведущей державой вашего союза эта страна не дружит, и там узнают о вашем ответе в тот же день."}
  stake: {en: "A second friend, or the first", ru: "Второй друг или первый"}
  answers:
    money:
      title: {en: "Take the grants", ru: "Взять гранты"}
      act: money
      costs: {treasury: -2}
      works:
        says: {en: "You are closer to {whom}. The leading power is cooler.", ru: "{whom}: отношения теснее. Ведущая держава охладела."}
        do: [shift: {affinity: [me, whom], by: 0.1, lasting: true}, shift: {dependence: [me, whom], by: 0.05, lasting: true}, shift: {affinity: [me, leader], by: -0.08}]
    officers:
      title: {en: "Take the training", ru: "Принять обучение"}
      act: arms
      days: 60
      works:
        says: {en: "Your army is readier. The leading power resents its teachers.", ru: "Армия подготовлена лучше. Ведущей державе не нравятся учителя."}
        do: [shift: {readiness: me, by: 0.08}, shift: {affinity: [me, whom], by: 0.06}, shift: {grievance: [leader, me], by: 0.1}]
    refuse:
      title: {en: "Refuse, and let it be known", ru: "Отказать, и чтобы все узнали"}
      act: pledge
      works:
        says: {en: "The leading power owes you a favour. {whom} is cooler.", ru: "Ведущая держава у вас в долгу. {whom}: отношения холоднее."}
        do: [shift: {debt: [leader, me], by: 0.2}, shift: {affinity: [me, whom], by: -0.1}]
  leave: {says: {en: "The offer is being studied.", ru: "Предложение изучается."}}

alone-in-the-world:
  whom: patron
  when: not member(me, alliance) and affinity(me, whom) > 0.05 and not at_war(me, whom)
  calls: threat
  speaker: {office: envoy, of: whom, line: {en: "We do not sign guarantees. We do sell things.", ru: "Гарантий мы не даём. Но кое-что продаём."}}
  title: {en: "A partner, not an ally", ru: "Партнёр, но не союзник"}
  text: {en: "{whom} will not promise to defend you. It would equip your army on credit, or simply be seen with you more often.", ru: "{whom} не обещает вас защищать. Но может оснастить вашу армию в кредит или просто чаще появляться рядом с вами."}
  stake: {en: "Whom you lean on", ru: "На кого опереться"}
  answers:
    credit: &credit
      title: {en: "Take equipment on credit", ru: "Взять технику в кредит"}
      act: arms
      days: 20
      works:
        says: {en: "Your army is readier. You depend on {whom}, and owe it a favour.", ru: "Армия подготовлена лучше. {whom}: вы зависимы и в долгу."}
        do: [shift: {readiness: me, by: 0.1}, shift: {dependence: [me, whom], by: 0.1, lasting: true}, shift: {debt: [me, whom], by: 0.25}]
    seen:
      title: {en: "Sign a partnership", ru: "Подписать соглашение о партнёрстве"}
      costs: {influence: 2}
      works:
        says: {en: "Your ties with {whom} are closer for good.", ru: "{whom}: отношения надолго стали теснее."}
        do: [shift: {affinity: [me, whom], by: 0.12, lasting: true}]
  leave: *nothing

the-lease:
  whom: guest
  when: base_open(base) and not at_war(me, whom)
  calm: true
  place: capital
  speaker: {office: minister, line: {en: "They pay less for it than I do for my flat.", ru: "Они платят за неё меньше, чем я за квартиру."}}
  title: {en: "The price of a base", ru: "Цена базы"}
  text: {en: "{whom} holds a base on your land: {base}. It gives its holder a reason to defend you, and the opposition a subject. You can charge more for it, confirm it or close it.", ru: "{whom} держит у вас базу: {base}. Владельцу она даёт причину вас защищать, а оппозиции тему. Можно поднять плату, подтвердить аренду или закрыть базу."}
  stake: {en: "A garrison on your land", ru: "Гарнизон на вашей земле"}
  answers:
    rent:
      title: {en: "Charge it for land and water", ru: "Выставить счёт за землю и воду"}
      act: money
      costs: {treasury: -2}
      works:
        says: {en: "You have the money. {whom} resents the bill.", ru: "Деньги получены. {whom} этого счёта не забудет."}
        do: [shift: {grievance: [whom, me], by: 0.1}, shift: {affinity: [me, whom], by: -0.04}]
    confirm:
      title: {en: "Confirm the lease, free of charge", ru: "Подтвердить аренду, бесплатно"}
      act: pledge
      works:
        says: {en: "{whom} owes you a favour. The opposition has its subject.", ru: "{whom} у вас в долгу. У оппозиции есть тема."}
        do: [shift: {debt: [whom, me], by: 0.25}, shift: {legitimacy: me, by: -0.03}]
    close:
      title: {en: "Close the base", ru: "Закрыть базу"}
      act: home
      costs: {influence: 2}
      days: 90
      works:
        says: {en: "The base is closed. You are more popular. {whom} will not forget it.", ru: "База закрыта. Вы стали популярнее. {whom} этого не забудет."}
        do: [base: {base: base, state: close}, shift: {legitimacy: me, by: 0.07}, shift: {affinity: [me, whom], by: -0.2}, shift: {grievance: [whom, me], by: 0.15}]
  leave: {says: {en: "The lease runs on.", ru: "Аренда продолжается."}}

trouble-at-the-gate:
  whom: host
  when: base_open(base) and not at_war(me, whom) and (opinion(whom, alliance) < 0.55 or affinity(me, whom) < 0.5)
  calm: true
  speaker: {office: commander, line: {en: "They come every Sunday. They bring their own eggs.", ru: "Приходят каждое воскресенье. Яйца приносят свои."}}
  title: {en: "A crowd at your base", ru: "Толпа у вашей базы"}
  text: {en: "Your base in {whom} is unpopular there: {base}. Its government asks what it gets for the trouble.", ru: "{whom}: вашу базу там не любят ({base}). Правительство спрашивает, что оно получает за эти хлопоты."}
  stake: {en: "Your foothold there", ru: "Ваша опора в этой стране"}
  answers:
    pay:
      title: {en: "Pay the host more", ru: "Платить хозяевам больше"}
      act: aid
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have sent aid to {whom}. The crowd is smaller.", ru: "{whom} получает помощь. Толпа поредела."}
        do: [shift: {opinion: [whom, alliance], by: 0.04}]
    close:
      title: {en: "Close the base, and save the money", ru: "Закрыть базу и сэкономить"}
      act: home
      costs: {treasury: -1}
      works:
        says: {en: "The base is closed. {whom} depends on you less.", ru: "База закрыта. {whom} меньше от вас зависит."}
        do: [base: {base: base, state: close}, shift: {dependence: [whom, me], by: -0.08, lasting: true}]
  leave: {says: {en: "The gate is washed on Mondays.", ru: "Ворота моют по понедельникам."}}

a-new-face:
  whom: neighbour
  when: leader_days(whom) < 75 and not at_war(me, whom)
  rate: 0.3
  calm: true
  speaker: {office: foreign minister, line: {en: "The first telegram is remembered. So is the last.", ru: "Первую телеграмму помнят. Последнюю тоже."}}
  title: {en: "A new leader in {whom}", ru: "{whom}: новая власть"}
  text: {en: "{whom} has a new government that is not yet sure of its friends. Help given now counts for more than it will next year.", ru: "{whom}: новое правительство ещё не знает, кто ему друг. Помощь сейчас ценится выше, чем через год."}
  stake: {en: "A fresh start with a neighbour", ru: "Новое начало с соседом"}
  answers:
    visit:
      title: {en: "Be the first to visit", ru: "Приехать первым"}
      costs: {influence: 1}
      works:
        says: {en: "Old quarrels with {whom} count for less.", ru: "{whom}: старые ссоры значат меньше."}
        do: [shift: {affinity: [me, whom], by: 0.08}, shift: {grievance: [whom, me], by: -0.1}]
    aid:
      title: {en: "Help it through its first winter", ru: "Помочь пережить первую зиму"}
      act: aid
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have sent aid. The new government is steadier, and owes you.", ru: "Вы послали помощь. Новая власть держится крепче и у вас в долгу."}
        do: [shift: {stability: whom, by: 0.03}, shift: {debt: [whom, me], by: 0.2}]
  leave: {says: {en: "You send the usual telegram.", ru: "Вы шлёте обычную телеграмму."}}

a-poet-in-exile:
  whom: neighbour
  when: democracy(whom) < 0.35 and legitimacy(whom) < 0.55 and not at_war(me, whom)
  rate: 0.04
  calm: true
  speaker: {office: ambassador, of: whom, line: {en: "He is not even a good poet.", ru: "Он даже не очень хороший поэт."}}
  title: {en: "A poet in exile", ru: "Поэт в изгнании"}
  text: {en: "A critic of the government of {whom} lives in your capital and will not stop writing. The ambassador wants him back. Your students know his verses by heart.", ru: "В вашей столице живёт и пишет критик соседнего правительства ({whom}). Посол требует его выдать. Ваши студенты знают его стихи наизусть."}
  stake: {en: "A neighbour or your good name", ru: "Сосед или доброе имя"}
  answers:
    hand:
      title: {en: "Hand him over", ru: "Выдать"}
      act: law
      works:
        says: {en: "{whom} owes you a favour. Your students will not forgive it.", ru: "{whom} у вас в долгу. Студенты вам этого не простят."}
        do: [shift: {debt: [whom, me], by: 0.3}, shift: {legitimacy: me, by: -0.05}]
    asylum:
      title: {en: "Grant him asylum", ru: "Дать убежище"}
      act: home
      works:
        says: {en: "You are better liked at home. {whom} resents it.", ru: "Дома вас любят больше. {whom} этого не забудет."}
        do: [shift: {legitimacy: me, by: 0.04}, shift: {grievance: [whom, me], by: 0.12}]
  leave: {says: {en: "His file is mislaid.", ru: "Его дело затерялось."}}

shells-for-ten-days:
  whom: patron
  when: affinity(me, whom) > 0.0 and not at_war(me, whom)
  past: {fight: "on"}
  rate: 0.6
  calls: threat
  speaker: {office: chief of staff, line: {en: "I need shells. I do not mind what is written on them.", ru: "Мне нужны снаряды. Что на них написано, неважно."}}
  title: {en: "The depots are emptying", ru: "Склады пустеют"}
  text: {en: "The fighting uses more than the staff had planned for. You can pay for supplies yourself, or take them on credit from {whom}.", ru: "Бои съедают больше, чем рассчитывал штаб. Можно оплатить снабжение самим или взять в кредит ({whom})."}
  stake: {en: "How long your army can fight", ru: "Сколько сможет воевать армия"}
  answers:
    pay:
      title: *readiness
      act: arms
      order: {kind: budget, value: 2}
      works: {says: {en: "The army has its money.", ru: "Армия получила деньги."}}
    credit: *credit
  leave: {says: {en: "The army makes do.", ru: "Армия обходится тем, что есть."}}

trading-with-the-enemy:
  whom: attacker
  rate: 0.5
  calls: threat
  speaker: {office: minister, line: {en: "They shell us by day. The lorries cross by night.", ru: "Днём они стреляют. Ночью идут фуры."}}
  title: {en: "At war with {whom}", ru: "{whom}: война"}
  text: {en: "{whom} is attacking you. Your people want every tie cut. Your diplomats want one left, for the day when you have to talk.", ru: "{whom} нападает на вас. Народ требует порвать все связи. Дипломаты просят оставить одну на день, когда придётся говорить."}
  stake: {en: "The war, and the peace after it", ru: "Война и мир после неё"}
  answers:
    cut:
      title: {en: "Cut every tie", ru: "Порвать все связи"}
      act: law
      order: {kind: press, option: trade_ban, value: 0.8}
      works:
        says: {en: "You have banned all trade with {whom}. The country approves.", ru: "{whom}: вся торговля запрещена. Страна одобряет."}
        do: [shift: {legitimacy: me, by: 0.04}]
    channel:
      title: {en: "Keep a back channel open", ru: "Сохранить тайный канал"}
      costs: {influence: 2}
      works:
        says: {en: "The two governments still talk. There are rumours of it at home.", ru: "Правительства всё ещё разговаривают. Дома об этом ходят слухи."}
        threat: -6
        do: [shift: {grievance: [whom, me], by: -0.1}, shift: {legitimacy: me, by: -0.02}]
  leave: *nothing
