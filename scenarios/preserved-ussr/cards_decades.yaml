# yaml-language-server: $schema=../scenario.schema.json
# The five states' own affairs over 33 years. Most of these cards are dealt whether or not the Union has lasted.

cards:

  vouchers:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1992-08-01
    rate: 0.2
    once: true
    calls: home
    when: "present(UNI)"
    place: capital
    speaker: {office: minister}
    title: {en: "Whose factories to sell?", ru: "Чьи заводы продавать?"}
    text: {en: "You mean to give every Russian a voucher for a share of industry. The best plants belong to Union ministries, and Belarusians and Kazakhs helped to build them.", ru: "Вы хотите выдать каждому россиянину ваучер на долю в промышленности. Лучшие заводы принадлежат союзным министерствам, и строили их в том числе белорусы и казахи."}
    stake: {en: "Property, and who inherits it", ru: "Собственность и её наследники"}
    answers:
      seize:
        title: {en: "Sell the Union's plants too", ru: "Продавать и союзные заводы"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Russians get more. The Union loses 20 million a month.", ru: "Россиянам достаётся больше. Союз теряет 20 миллионов в месяц."}
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {revenue: union, by: -20}
            - shift: {grievance: [UNI, RUS], by: 0.2}
      share:
        title: {en: "Honour every republic's vouchers", ru: "Принимать ваучеры всех республик"}
        act: pledge
        works:
          says: {en: "The republics have a stake in Russia. Your voters have a smaller one.", ru: "У республик появляется доля в России. У ваших избирателей она меньше."}
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {legitimacy: RUS, by: -0.04}
    leave:
      says: {en: "The directors privatise the plants themselves.", ru: "Директора приватизируют заводы сами."}
      do: [{shift: {legitimacy: RUS, by: -0.02}}]

  kuril-offer:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-06-01
    rate: 0.1
    once: true
    when: "present(UNI)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Two islands", ru: "Два острова"}
    text: {en: "Japan would pay well for two small Kuril islands. The border is the Union's business and the islands are Russia's, so Tokyo has written to both of you.", ru: "Япония хорошо заплатит за два малых Курильских острова. Граница в ведении Союза, а острова российские, поэтому Токио написал вам обоим."}
    stake: {en: "Money, and who speaks for Russia", ru: "Деньги и право говорить за Россию"}
    answers:
      talk:
        title: {en: "Take a loan and open talks", ru: "Взять кредит и начать переговоры"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The loan arrives. Patriots look to the Kremlin to stop you.", ru: "Кредит получен. Патриоты ждут, что Кремль вас остановит."}
          do:
            - shift: {legitimacy: RUS, by: -0.06}
            - shift: {opinion: [RUS, USS], by: 0.03}
      veto:
        title: {en: "Forbid the Kremlin to discuss it", ru: "Запретить Кремлю это обсуждать"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "Russians cheer. The Union's foreign ministry is humiliated.", ru: "Россияне рукоплещут. Союзный МИД унижен."}
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {grievance: [UNI, RUS], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.02}
    leave:
      says: {en: "Both letters go unanswered.", ru: "Оба письма остаются без ответа."}

  loans-for-shares:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1995-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Seven bankers", ru: "Семь банкиров"}
    text: {en: "The treasury is empty and an election is near. Seven bankers offer a loan and their television stations. As security they would like the nickel and the oil, and they do not expect to be repaid.", ru: "Казна пуста, выборы близко. Семь банкиров предлагают заём и свои телеканалы. В залог они хотят никель и нефть и на возврат долга не рассчитывают."}
    stake: {en: "This election or the next decade", ru: "Эти выборы или следующее десятилетие"}
    answers:
      take:
        title: {en: "Take the loan", ru: "Взять заём"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "Television adores you. The state is weaker.", ru: "Телевидение вас обожает. Государство слабеет."}
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {stability: RUS, by: -0.07}
      auction:
        title: {en: "Hold an open auction", ru: "Провести открытый аукцион"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "The state keeps its authority. Television discovers your faults.", ru: "Государство сохраняет власть. Телевидение находит у вас недостатки."}
          do:
            - shift: {stability: RUS, by: 0.05}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
    leave:
      says: {en: "Wages are late again.", ru: "Зарплаты снова задерживают."}
      do: [{shift: {legitimacy: RUS, by: -0.03}}]

  nato-answer:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1999-04-01
    rate: 0.1
    once: true
    calls: threat
    place: capital
    speaker: {office: chief of staff}
    title: {en: "NATO at Brest", ru: "НАТО под Брестом"}
    text: {en: "Poland is in NATO. The general staff wants missiles in Belarus. The foreign ministry has been offered a council in Brussels, with a chair but no vote.", ru: "Польша в НАТО. Генштаб хочет поставить ракеты в Белоруссии. МИДу предложили совет в Брюсселе, с креслом, но без голоса."}
    stake: {en: "Deterrence or a hearing", ru: "Сдерживание или право быть услышанным"}
    answers:
      missiles:
        title: {en: "Rearm the western border", ru: "Укрепить западную границу"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your army is readier, and NATO closes ranks.", ru: "Армия боеспособнее, а НАТО смыкает ряды."}
          do:
            - shift: {readiness: RUS, by: 0.06}
            - shift: {legitimacy: RUS, by: 0.03}
            - shift: {variable: nato_weight, by: 0.06}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      council:
        title: {en: "Take the chair", ru: "Занять кресло"}
        act: talk
        works:
          says: {en: "Washington is friendlier. Your generals call it surrender.", ru: "Вашингтон дружелюбнее. Генералы зовут это капитуляцией."}
          do:
            - shift: {affinity: [RUS, USA], by: 0.15, lasting: true}
            - shift: {variable: nato_weight, by: -0.04}
            - shift: {legitimacy: RUS, by: -0.03}
    leave:
      says: {en: "You protest.", ru: "Вы выражаете протест."}

  governors:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2001-01-01
    rate: 0.1
    once: true
    calls: home
    when: "not present(TAT)"
    place: capital
    speaker: {office: minister}
    title: {en: "Eighty-nine little presidents", ru: "Восемьдесят девять президентов"}
    text: {en: "Your governors have their own laws, police and foreign trips. You could appoint them instead. Kazan would call that what you once called the Kremlin's behaviour.", ru: "У ваших губернаторов свои законы, милиция и зарубежные визиты. Их можно назначать. Казань назовёт это так же, как вы когда-то называли поведение Кремля."}
    stake: {en: "Order or consent", ru: "Порядок или согласие"}
    answers:
      appoint:
        title: {en: "Appoint them", ru: "Назначать"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "The provinces obey. Tatarstan resents it, and the neighbours take note.", ru: "Регионы слушаются. Татарстан обижен, соседи делают выводы."}
          do:
            - shift: {stability: RUS, by: 0.08}
            - shift: {variable: tatar-ambition, by: 0.15}
            - shift: {variable: goodwill, by: -0.02}
      treaties:
        title: {en: "Sign a treaty with each", ru: "Подписать договор с каждым"}
        act: talk
        costs: {treasury: 2}
        works:
          says: {en: "Kazan is calmer. Russia is harder to govern.", ru: "Казань спокойнее. Россией труднее управлять."}
          do:
            - shift: {variable: tatar-ambition, by: -0.15}
            - shift: {stability: RUS, by: -0.04}
    leave:
      says: {en: "Kalmykia opens an embassy.", ru: "Калмыкия открывает посольство."}
      do: [{shift: {variable: tatar-ambition, by: 0.05}}]

  oil-baron:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2003-01-01
    rate: 0.1
    once: true
    when: "present(UNI) and member(RUS, USS)"
    place: Tyumen
    speaker: {office: minister of energy}
    title: {en: "An oilman changes address", ru: "Нефтяник меняет адрес"}
    text: {en: "Your richest oilman has registered his company under Union law, and pays for a party that wants a stronger Kremlin. His aircraft is refuelling in Siberia.", ru: "Ваш богатейший нефтяник перерегистрировал компанию по союзному закону и содержит партию, которая хочет сильного Кремля. Его самолёт заправляется в Сибири."}
    stake: {en: "Whose law protects property", ru: "Чей закон защищает собственность"}
    answers:
      arrest:
        title: {en: "Arrest him", ru: "Арестовать"}
        act: arms
        costs: {treasury: -3}
        works:
          says: {en: "The company is yours. Investors and the Kremlin are appalled.", ru: "Компания ваша. Инвесторы и Кремль в ужасе."}
          do:
            - shift: {grievance: [UNI, RUS], by: 0.25}
            - shift: {affinity: [RUS, USA], by: -0.15, lasting: true}
            - shift: {variable: goodwill, by: -0.02}
      court:
        title: {en: "Sue him in the Union's court", ru: "Судиться в союзном суде"}
        act: law
        works:
          says: {en: "The Union gains 20 million a month and some respect. You look weak.", ru: "Союз получает 20 миллионов в месяц и немного уважения. Вы выглядите слабым."}
          do:
            - shift: {revenue: union, by: 20}
            - shift: {variable: goodwill, by: 0.03}
            - shift: {legitimacy: RUS, by: -0.04}
    leave:
      says: {en: "The aircraft takes off.", ru: "Самолёт взлетает."}

  baltic-pipe:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2006-01-01
    rate: 0.1
    once: true
    when: "not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "A pipe under the Baltic", ru: "Труба по дну Балтики"}
    text: {en: "Germany would take your gas by sea, past Ukraine and Belarus. Both live on the transit fees, and both have used the valve to argue with you.", ru: "Германия готова брать ваш газ морем, в обход Украины и Белоруссии. Обе живут на плату за транзит, и обе спорили с вами с помощью вентиля."}
    stake: {en: "Freedom from your neighbours", ru: "Свобода от соседей"}
    answers:
      build:
        title: {en: "Lay it", ru: "Проложить"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "Ukraine's debt grows without the fees. Belarus feels betrayed.", ru: "Без платы за транзит долг Украины растёт. Белоруссия чувствует себя преданной."}
          do:
            - shift: {variable: gas-debt, by: 0.2}
            - shift: {grievance: [BLR, RUS], by: 0.15}
            - shift: {opinion: [BLR, USS], by: -0.06}
            - shift: {legitimacy: RUS, by: 0.04}
      land:
        title: {en: "Repair the pipes on land", ru: "Чинить сухопутные трубы"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Both neighbours are reassured, and owe you.", ru: "Оба соседа успокоены и вам обязаны."}
          do:
            - shift: {debt: [UKR, RUS], by: 0.2}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {affinity: [UKR, RUS], by: 0.08, lasting: true}
    leave:
      says: {en: "The survey ships go home.", ru: "Изыскательские суда уходят."}

  gas-for-china:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2012-01-01
    rate: 0.1
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Beijing names a price", ru: "Пекин называет цену"}
    text: {en: "China will buy Siberian gas for thirty years, cheaply. It has mentioned that Turkmenistan would sell for less, and that the pipe from there is shorter.", ru: "Китай готов тридцать лет покупать сибирский газ, но дёшево. Он упомянул, что Туркмения уступит ещё и что труба оттуда короче."}
    stake: {en: "A customer or a neighbour", ru: "Покупатель или сосед"}
    answers:
      sign:
        title: {en: "Undercut the Turkmens", ru: "Сбить цену туркменам"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The advance is paid. You need China more, and Ashgabat is bitter.", ru: "Аванс получен. Китай вам нужнее, а Ашхабад озлоблен."}
          do:
            - shift: {dependence: [RUS, CHN], by: 0.1, lasting: true}
            - shift: {grievance: [TKM, RUS], by: 0.2}
            - shift: {opinion: [TKM, USS], by: -0.08}
      cartel:
        title: {en: "Bargain together with them", ru: "Торговаться вместе с ними"}
        act: talk
        costs: {influence: 3}
        works:
          says: {en: "Ashgabat sees a use for Moscow. Beijing is cooler.", ru: "Ашхабад видит в Москве пользу. Пекин холоднее."}
          do:
            - shift: {opinion: [TKM, USS], by: 0.1}
            - shift: {affinity: [TKM, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [RUS, CHN], by: -0.08, lasting: true}
    leave:
      says: {en: "The talks enter their tenth year.", ru: "Переговорам идёт десятый год."}

  pension-age:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2017-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Five more years of work", ru: "Ещё пять лет работы"}
    text: {en: "The pension fund is empty. You can raise the age, or let several million Central Asians work legally and pay in. Your voters have told pollsters that they want neither.", ru: "Пенсионный фонд пуст. Можно поднять возраст или разрешить миллионам выходцев из Средней Азии работать легально и платить взносы. Избиратели не хотят ни того ни другого."}
    stake: {en: "Which anger to face", ru: "Какой гнев выбрать"}
    answers:
      age:
        title: {en: "Raise the age", ru: "Поднять возраст"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The fund is sound, and you are not forgiven.", ru: "Фонд спасён, а вас не простили."}
          do: [{shift: {legitimacy: RUS, by: -0.08}}]
      migrants:
        title: {en: "Register the migrants", ru: "Легализовать приезжих"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The south is tied closer to you. Russians grumble about it.", ru: "Юг привязан к вам крепче. Россияне на него ворчат."}
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [TJK, RUS], by: 0.08, lasting: true}
            - shift: {variable: goodwill, by: 0.02}
            - shift: {opinion: [RUS, USS], by: -0.06}
            - shift: {legitimacy: RUS, by: -0.02}
    leave:
      says: {en: "Pensions fall behind prices.", ru: "Пенсии отстают от цен."}
      do: [{shift: {legitimacy: RUS, by: -0.04}}]

  minsk-proposes:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    once: true
    when: "flag(union-ended)"
    place: Minsk
    speaker: {office: envoy}
    title: {en: "A Union for two", ru: "Союз на двоих"}
    text: {en: "Belarus misses the Union, and proposes a small one with you. It has in mind Russian gas prices, Russian subsidies and an equal vote.", ru: "Белоруссия скучает по Союзу и предлагает вам маленький, на двоих. Она имеет в виду российские цены на газ, российские дотации и равный голос."}
    stake: {en: "A loyal neighbour and its upkeep", ru: "Верный сосед и его содержание"}
    answers:
      pay:
        title: {en: "Pay for the friendship", ru: "Заплатить за дружбу"}
        act: pledge
        costs: {treasury: 3}
        works:
          says: {en: "Belarus is bound closer to you, and nostalgic Russians are pleased.", ru: "Белоруссия привязана крепче, а тоскующие по Союзу россияне довольны."}
          do:
            - shift: {affinity: [BLR, RUS], by: 0.15, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.08, lasting: true}
            - shift: {legitimacy: RUS, by: 0.03}
      pipes:
        title: {en: "Ask for its pipelines first", ru: "Сначала попросить её трубы"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "You get the transit fees. Minsk starts to learn Polish.", ru: "Транзит ваш. Минск начинает учить польский."}
          do:
            - shift: {grievance: [BLR, RUS], by: 0.25}
            - shift: {affinity: [BLR, USA], by: 0.1, lasting: true}
    leave:
      says: {en: "A commission designs a flag.", ru: "Комиссия рисует флаг."}

  germans-leave:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1992-10-01
    rate: 0.15
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The Germans are packing", ru: "Немцы пакуют вещи"}
    text: {en: "Nearly a million Germans, deported here in 1941, have been offered passports by Bonn. They run your best farms. As many Kazakhs live in China and Mongolia, and would come if asked.", ru: "Почти миллиону немцев, высланных сюда в 1941 году, Бонн предложил паспорта. На них держатся лучшие хозяйства. Столько же казахов живёт в Китае и Монголии и приедет, если позвать."}
    stake: {en: "Who will live on the steppe", ru: "Кто будет жить в степи"}
    answers:
      stay:
        title: {en: "Give them land to stay", ru: "Дать им землю, чтобы остались"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Many stay. The north is steadier, and trusts you.", ru: "Многие остаются. Север спокойнее и доверяет вам."}
          do:
            - shift: {stability: KAZ, by: 0.06}
            - shift: {opinion: [KAZ, USS], by: 0.02}
      call:
        title: {en: "Call the Kazakhs home", ru: "Позвать казахов домой"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "The south cheers. Russians in the north wonder whether they are next.", ru: "Юг ликует. Русские на севере гадают, не их ли очередь следом."}
          do:
            - shift: {legitimacy: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
            - shift: {opinion: [KAZ, USS], by: -0.03}
    leave:
      says: {en: "The villages empty.", ru: "Сёла пустеют."}
      do: [{shift: {stability: KAZ, by: -0.03}}]

  cossack-circle:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1994-01-01
    rate: 0.02
    calls: threat
    place: edge
    speaker: {office: commander}
    title: {en: "Cossacks on parade", ru: "Казаки на параде"}
    text: {en: "Men in their grandfathers' uniforms are drilling in the northern towns, and say that the border was drawn by mistake. Their sabres are tin. Their friends in the Russian parliament are real.", ru: "В северных городах маршируют люди в дедовских мундирах и говорят, что границу провели по ошибке. Шашки у них жестяные. Друзья в российском парламенте настоящие."}
    stake: {en: "The north", ru: "Север"}
    answers:
      arrest:
        title: {en: "Arrest the atamans", ru: "Арестовать атаманов"}
        act: arms
        works:
          says: {en: "The drilling stops. Russia takes offence.", ru: "Учения прекращаются. Россия оскорблена."}
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.02}
      moscow:
        title: {en: "Ask Moscow to disown them", ru: "Просить Москву от них отречься"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "It does, and you owe it a favour.", ru: "Она отрекается, и вы ей обязаны."}
          do:
            - shift: {stability: KAZ, by: 0.04}
            - shift: {debt: [KAZ, RUS], by: 0.2}
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
    leave:
      says: {en: "They parade again on Sunday.", ru: "В воскресенье снова парад."}
      do: [{shift: {stability: KAZ, by: -0.03}}]
    again:
      - text: {en: "A Russian deputy has called your northern provinces a gift that can be taken back. In Petropavl, the Cossack circle has had the speech framed.", ru: "Российский депутат назвал ваши северные области подарком, который можно забрать. Казачий круг Петропавловска вставил речь в рамку."}

  irtysh:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1999-01-01
    rate: 0.1
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "A canal on the Black Irtysh", ru: "Канал на Чёрном Иртыше"}
    text: {en: "China is diverting the river that feeds your east and then flows on to Omsk. It will talk to you alone, pleasantly. With Russia at the table it would have to listen.", ru: "Китай отводит реку, которая поит ваш восток и течёт дальше к Омску. С вами одними он готов любезно беседовать. С Россией за столом ему пришлось бы слушать."}
    stake: {en: "Water, and whose help to need", ru: "Вода и чья помощь нужна"}
    answers:
      together:
        title: {en: "Go to Beijing with Russia", ru: "Ехать в Пекин вместе с Россией"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Both your peoples see the use of standing together. China is cooler.", ru: "Оба народа видят пользу единства. Китай холоднее."}
          do:
            - shift: {opinion: [KAZ, USS], by: 0.04}
            - shift: {opinion: [RUS, USS], by: 0.03}
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: -0.1, lasting: true}
      alone:
        title: {en: "Take compensation", ru: "Взять компенсацию"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "China pays. Your farmers and Omsk go short.", ru: "Китай платит. Вашим крестьянам и Омску не хватает воды."}
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
            - shift: {legitimacy: KAZ, by: -0.03}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave:
      says: {en: "The river is lower each year.", ru: "Река с каждым годом мельче."}
      do: [{shift: {legitimacy: KAZ, by: -0.02}}]

  kashagan:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 2002-01-01
    rate: 0.1
    once: true
    place: Tengiz
    speaker: {office: minister of energy}
    title: {en: "Oil under the shallows", ru: "Нефть под мелководьем"}
    text: {en: "The largest field found in thirty years lies under your corner of the Caspian. Western firms can drill it. Russian firms cannot, and expect a share.", ru: "В вашем углу Каспия найдено крупнейшее за тридцать лет месторождение. Западные фирмы умеют его бурить. Российские не умеют и рассчитывают на долю."}
    stake: {en: "The best price or the nearest partner", ru: "Лучшая цена или ближайший партнёр"}
    answers:
      west:
        title: {en: "Sell to the highest bidder", ru: "Продать тому, кто даст больше"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The bonus is large. Russians ask what they get from you.", ru: "Бонус велик. Россияне спрашивают, какой им от вас прок."}
          do:
            - shift: {affinity: [KAZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [RUS, USS], by: -0.03}
      russia:
        title: {en: "Give Russia a quarter", ru: "Отдать России четверть"}
        act: pledge
        works:
          says: {en: "Russia has a stake in your quiet. Your patriots have a grievance.", ru: "России выгодно ваше спокойствие. У ваших патриотов есть повод для обиды."}
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {legitimacy: KAZ, by: -0.04}
    leave:
      says: {en: "The seals keep it for now.", ru: "Пока оно остаётся тюленям."}

  oil-strike:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 2008-01-01
    rate: 0.05
    calls: home
    when: "month >= 8"
    place: Aktau
    speaker: {office: minister}
    title: {en: "The oilmen sit down", ru: "Нефтяники садятся на площади"}
    text: {en: "The men who pump the country's wealth have been on the square of their desert town since May. They earn a third of what the foreigners beside them do. The police have asked for live rounds.", ru: "Люди, качающие богатство страны, с мая сидят на площади своего городка в пустыне. Они получают втрое меньше иностранцев рядом. Полиция просит боевые патроны."}
    stake: {en: "Wages or order", ru: "Зарплаты или порядок"}
    answers:
      pay:
        title: {en: "Make up their wages", ru: "Доплатить им"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "They go back to work, and think better of you.", ru: "Они выходят на работу и думают о вас лучше."}
          do: [{shift: {legitimacy: KAZ, by: 0.06}}]
      clear:
        title: {en: "Clear the square", ru: "Очистить площадь"}
        act: arms
        works:
          says: {en: "It is cleared, and people are dead. Nobody strikes now.", ru: "Площадь очищена, есть погибшие. Больше никто не бастует."}
          do:
            - shift: {stability: KAZ, by: 0.06}
            - shift: {legitimacy: KAZ, by: -0.09}
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
    leave:
      says: {en: "The strike spreads along the coast.", ru: "Забастовка идёт вдоль побережья."}
      do: [{shift: {stability: KAZ, by: -0.04}}]
    again:
      - text: {en: "The price of motor gas has doubled in the province that produces it. The oil towns have blocked the highway, and the slogans are no longer about gas.", ru: "Автогаз подорожал вдвое в области, где его добывают. Нефтяные города перекрыли трассу, и лозунги уже не о газе."}

  land-leases:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    since: 2015-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "A million hectares", ru: "Миллион гектаров"}
    text: {en: "A Chinese company would rent idle land for twenty-five years and bring its own workers. The rumour has reached the bazaars, where it is a sale and for ever.", ru: "Китайская компания хочет арендовать пустующую землю на двадцать пять лет и привезти своих рабочих. Слух дошёл до базаров, и там это уже продажа, и навсегда."}
    stake: {en: "Rent or calm", ru: "Арендная плата или покой"}
    answers:
      lease:
        title: {en: "Sign the lease", ru: "Подписать аренду"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The rent is paid in advance. There are crowds in five towns.", ru: "Плата внесена вперёд. В пяти городах толпы."}
          do:
            - shift: {legitimacy: me, by: -0.07}
            - shift: {dependence: [me, CHN], by: 0.08, lasting: true}
      ban:
        title: {en: "Ban foreign tenants", ru: "Запретить аренду иностранцам"}
        act: law
        works:
          says: {en: "It is popular, and Beijing is offended.", ru: "Это популярно, а Пекин обижен."}
          do:
            - shift: {legitimacy: me, by: 0.04}
            - shift: {affinity: [me, CHN], by: -0.12, lasting: true}
    leave:
      says: {en: "The rumour grows.", ru: "Слух растёт."}
      do: [{shift: {legitimacy: me, by: -0.02}}]

  union-dues:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    since: 1994-01-01
    rate: 0.03
    when: "present(UNI) and member(me, USS) and contribution(me, union) >= 15"
    place: capital
    speaker: {office: minister}
    title: {en: "Your line in the budget", ru: "Ваша строка в бюджете"}
    text: {en: "The Union's budget is being drafted, and your vote is needed. You could sell it for a lower contribution. Russians read these tables more closely than anybody.", ru: "Верстается союзный бюджет, и нужен ваш голос. Его можно продать за снижение взноса. Россияне читают эти таблицы внимательнее всех."}
    stake: {en: "Your money or Russia's patience", ru: "Ваши деньги или терпение России"}
    answers:
      less:
        title: {en: "Hold out for a rebate", ru: "Добиваться скидки"}
        act: money
        costs: {influence: 2}
        works:
          says: {en: "Your contribution falls by 15 million a month. Russians notice.", ru: "Вы платите на 15 миллионов в месяц меньше. Россияне замечают."}
          do:
            - shift: {contribution: [me, union], by: -15}
            - shift: {opinion: [me, USS], by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.03}
      more:
        title: {en: "Offer to pay more", ru: "Предложить платить больше"}
        act: pledge
        works:
          says: {en: "Your contribution rises by 15 million a month. Russians notice that too.", ru: "Вы платите на 15 миллионов в месяц больше. Россияне замечают и это."}
          do:
            - shift: {contribution: [me, union], by: 15}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {legitimacy: me, by: -0.02}
    leave:
      says: {en: "You vote with the majority.", ru: "Вы голосуете с большинством."}
    again:
      - text: {en: "Russian television has worked out what each of your citizens costs each of its viewers. The new budget is due, and the Kremlin asks for a gesture.", ru: "Российское телевидение подсчитало, во что каждый ваш гражданин обходится каждому его зрителю. Близок новый бюджет, и Кремль просит сделать жест."}

  muruntau:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1992-09-01
    rate: 0.15
    once: true
    when: "present(UNI) and member(UZB, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "The gold flight", ru: "Золотой рейс"}
    text: {en: "Every month an aircraft takes the gold of Muruntau to the Union's vault. Until recently your government was not told how much. It could be sent to Zurich instead.", ru: "Каждый месяц самолёт увозит золото Мурунтау в союзное хранилище. До недавних пор вашему правительству не сообщали сколько. Его можно отправить в Цюрих."}
    stake: {en: "Gold or transfers", ru: "Золото или дотации"}
    answers:
      keep:
        title: {en: "Keep the gold", ru: "Оставить золото себе"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "You have a reserve of your own. The Union cuts 20 million a month.", ru: "У вас свой запас. Союз урезает 20 миллионов в месяц."}
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [UZB, USS], by: -0.04}
            - shift: {legitimacy: UZB, by: 0.03}
      publish:
        title: {en: "Send it, and publish the weight", ru: "Отправить и объявить вес"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Russians learn that the south pays too.", ru: "Россияне узнают, что юг тоже платит."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {debt: [UNI, UZB], by: 0.2}
    leave:
      says: {en: "The aircraft leaves on time.", ru: "Самолёт улетает по расписанию."}

  empty-plinth:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1994-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Who replaces Marx?", ru: "Кто вместо Маркса?"}
    text: {en: "The plinth in Tashkent's central square has held a tsarist general, Stalin and Marx. Your historians propose Timur, on a horse. He is remembered less fondly by the neighbours.", ru: "На постаменте в центре Ташкента стояли царский генерал, Сталин и Маркс. Историки предлагают Тимура на коне. Соседи вспоминают его не так тепло."}
    stake: {en: "A nation of your own", ru: "Собственная нация"}
    answers:
      timur:
        title: {en: "Timur", ru: "Тимур"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "The country has a past that does not lead to Moscow.", ru: "У страны есть прошлое, которое не ведёт в Москву."}
          do:
            - shift: {legitimacy: UZB, by: 0.06}
            - shift: {opinion: [UZB, USS], by: -0.05}
            - shift: {grievance: [TJK, UZB], by: 0.1}
      quake:
        title: {en: "The rebuilders of 1966", ru: "Строители 1966 года"}
        act: pledge
        works:
          says: {en: "It honours all who rebuilt the city after the earthquake. Russia is touched.", ru: "Это память обо всех, кто отстроил город после землетрясения. Россия тронута."}
          do:
            - shift: {affinity: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {legitimacy: UZB, by: -0.02}
    leave:
      says: {en: "A flower bed is planted.", ru: "Разбивают клумбу."}

  two-rates:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1997-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Two prices for a dollar", ru: "Две цены доллара"}
    text: {en: "Dollars cost three times more in the bazaar than at the state bank. The difference keeps your ministers loyal and foreign investors away.", ru: "На базаре доллар втрое дороже, чем в госбанке. На этой разнице держится верность министров, и из-за неё же не идут инвесторы."}
    stake: {en: "The elite or the economy", ru: "Элита или экономика"}
    answers:
      free:
        title: {en: "Allow one price", ru: "Разрешить одну цену"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Traders bless you. Some powerful families do not.", ru: "Торговцы вас благословляют. Некоторые влиятельные семьи нет."}
          do:
            - shift: {legitimacy: UZB, by: 0.07}
            - shift: {stability: UZB, by: -0.06}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
      raid:
        title: {en: "Raid the money changers", ru: "Устроить облаву на менял"}
        act: arms
        costs: {treasury: -2}
        works:
          says: {en: "The state has their dollars, and the bazaar has a grudge.", ru: "Доллары у государства, обида у базара."}
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {legitimacy: UZB, by: -0.05}
    leave:
      says: {en: "Wages are carried home in sacks.", ru: "Зарплату носят домой мешками."}

  cotton-children:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2005-01-01
    rate: 0.3
    once: true
    when: "month >= 9 and month <= 11"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "School closes in September", ru: "В сентябре школы закрыты"}
    text: {en: "A million pupils pick your cotton each autumn, and Western shops have begun a boycott. Paid pickers would eat the profit. Russian mills ask no questions, and pay less.", ru: "Каждую осень миллион школьников собирает хлопок, и западные магазины начали бойкот. Наёмные сборщики съедят прибыль. Российские фабрики вопросов не задают и платят меньше."}
    stake: {en: "The harvest and who gathers it", ru: "Урожай и кто его собирает"}
    answers:
      pay:
        title: {en: "Pay adults to pick", ru: "Платить взрослым сборщикам"}
        act: aid
        costs: {treasury: 4}
        works:
          says: {en: "Parents are grateful, and the boycott ends.", ru: "Родители благодарны, бойкот снят."}
          do:
            - shift: {legitimacy: UZB, by: 0.07}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
      russia:
        title: {en: "Sell it all to Russia", ru: "Продать всё России"}
        act: pledge
        works:
          says: {en: "The crop is sold, and you depend more on the buyer.", ru: "Урожай продан, и вы сильнее зависите от покупателя."}
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: UZB, by: -0.02}
    leave:
      says: {en: "The bales wait in the port.", ru: "Кипы лежат в порту."}
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  rogun:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2008-01-01
    rate: 0.1
    once: true
    calls: threat
    place: Dushanbe
    speaker: {office: minister of energy}
    title: {en: "The tallest dam in the world", ru: "Самая высокая плотина в мире"}
    text: {en: "Tajikistan has resumed work on the Rogun dam, upstream of your cotton. Every sack of its cement crosses your railways.", ru: "Таджикистан возобновил стройку Рогунской плотины, выше ваших хлопковых полей. Каждый мешок цемента для неё идёт по вашим железным дорогам."}
    stake: {en: "Your water and your neighbour", ru: "Ваша вода и ваш сосед"}
    answers:
      block:
        title: {en: "Hold the wagons", ru: "Задержать вагоны"}
        act: arms
        works:
          says: {en: "Your farmers approve. Tajikistan will not forget.", ru: "Ваши дехкане одобряют. Таджикистан не забудет."}
          do:
            - shift: {legitimacy: UZB, by: 0.04}
            - shift: {grievance: [TJK, UZB], by: 0.3}
            - shift: {opinion: [TJK, USS], by: -0.05}
      buy:
        title: {en: "Buy a share in the dam", ru: "Купить долю в плотине"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "You have a say in the sluices, and a friend in Dushanbe.", ru: "У вас есть голос у затворов и друг в Душанбе."}
          do:
            - shift: {affinity: [TJK, UZB], by: 0.2, lasting: true}
            - shift: {stability: UZB, by: 0.03}
    leave:
      says: {en: "The wall rises.", ru: "Стена растёт."}
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  nukus:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 2018-01-01
    rate: 0.1
    once: true
    calls: home
    place: Nukus
    speaker: {office: minister}
    title: {en: "Nukus has read the constitution", ru: "В Нукусе прочли конституцию"}
    text: {en: "Your constitution lets Karakalpakstan leave by referendum. Nobody minded until gas was found under the dry bed of the Aral Sea. Your lawyers suggest removing the clause quietly.", ru: "Ваша конституция позволяет Каракалпакстану выйти по референдуму. Никто не возражал, пока под высохшим дном Арала не нашли газ. Юристы советуют тихо убрать эту статью."}
    stake: {en: "A right of exit, at home", ru: "Право выхода у себя дома"}
    answers:
      strike:
        title: {en: "Remove the clause", ru: "Убрать статью"}
        act: law
        chance: 0.5
        days: 30
        works:
          says: {en: "It passes unnoticed among two hundred amendments.", ru: "Она теряется среди двухсот поправок."}
          do: [{shift: {stability: UZB, by: 0.06}}]
        fails:
          says: {en: "Nukus riots, and the clause is put back.", ru: "В Нукусе беспорядки, статью возвращают."}
          do:
            - shift: {stability: UZB, by: -0.06}
            - shift: {legitimacy: UZB, by: -0.05}
      share:
        title: {en: "Leave it a share of the gas", ru: "Оставить им долю газа"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Nukus gets clean water, and forgets the clause.", ru: "Нукус получает чистую воду и забывает о статье."}
          do: [{shift: {legitimacy: UZB, by: 0.05}}]
    leave:
      says: {en: "The clause stays.", ru: "Статья остаётся."}

  coupons:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1992-06-01
    until: 1997-12-31
    rate: 0.25
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Coupons by the kilogram", ru: "Купоны на вес"}
    text: {en: "Your temporary money loses a third of its value every month, because you print it to pay the mines and farms. Stopping would close them. Moscow still takes roubles for gas.", ru: "Ваши временные деньги теряют треть цены каждый месяц, потому что вы печатаете их для шахт и колхозов. Остановиться значит закрыть их. Москва по-прежнему берёт за газ рубли."}
    stake: {en: "Prices or jobs", ru: "Цены или рабочие места"}
    answers:
      stop:
        title: {en: "Stop the presses", ru: "Остановить станок"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Prices steady, and the West approves. The east is out of work.", ru: "Цены успокаиваются, Запад одобряет. Восток без работы."}
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {legitimacy: UKR, by: -0.05}
            - shift: {affinity: [UKR, USA], by: 0.1, lasting: true}
      roubles:
        title: {en: "Borrow roubles in Moscow", ru: "Занять рубли в Москве"}
        act: pledge
        works:
          says: {en: "Wages are paid, and the loan is added to your gas debt.", ru: "Зарплаты выплачены, заём приписан к газовому долгу."}
          do:
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {variable: gas-debt, by: 0.12}
    leave:
      says: {en: "Everybody is a millionaire.", ru: "Все стали миллионерами."}
      do: [{shift: {legitimacy: UKR, by: -0.04}}]

  two-languages:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1994-01-01
    rate: 0.02
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The language of the forms", ru: "Язык бланков"}
    text: {en: "Half of the country speaks Russian at home and fills in its forms in Ukrainian. An election is near, and each half has been told that it is about to be silenced.", ru: "Полстраны говорит дома по-русски, а бланки заполняет по-украински. Близятся выборы, и каждой половине сказали, что ей вот-вот заткнут рот."}
    stake: {en: "The west's votes or the south's calm", ru: "Голоса запада или покой юга"}
    answers:
      regions:
        title: {en: "Let each region choose", ru: "Пусть решает каждая область"}
        act: law
        works:
          says: {en: "Crimea and the east relax. Lviv does not.", ru: "Крым и восток успокаиваются. Львов нет."}
          do:
            - shift: {variable: crimean-unrest, by: -0.12}
            - shift: {legitimacy: UKR, by: -0.04}
      one:
        title: {en: "One state language", ru: "Один государственный язык"}
        act: home
        works:
          says: {en: "Your own voters are delighted. Crimea is not.", ru: "Ваши избиратели в восторге. Крым нет."}
          do:
            - shift: {legitimacy: UKR, by: 0.06}
            - shift: {variable: crimean-unrest, by: 0.12}
    leave:
      says: {en: "Officials speak a mixture.", ru: "Чиновники говорят на суржике."}
    again:
      - text: {en: "A bill would have every film dubbed into Ukrainian. The cinemas of Odesa and Simferopol say that they will close, and the writers that the language will die.", ru: "Законопроект требует дублировать все фильмы на украинский. Кинотеатры Одессы и Симферополя грозят закрыться, а писатели говорят, что иначе умрёт язык."}

  tanks-for-pakistan:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1996-01-01
    rate: 0.1
    once: true
    place: Kharkiv
    speaker: {office: minister}
    title: {en: "Three hundred tanks", ru: "Триста танков"}
    text: {en: "Pakistan wants to buy Kharkiv's tanks. Their guns are made in Russia, which sells to India and refuses to deliver. You could learn to make the guns.", ru: "Пакистан хочет купить харьковские танки. Пушки для них делают в России, а она торгует с Индией и поставлять отказывается. Пушки можно научиться делать самим."}
    stake: {en: "An industry of your own", ru: "Собственная промышленность"}
    answers:
      own:
        title: {en: "Make the guns and sell", ru: "Сделать пушки и продать"}
        act: arms
        costs: {influence: 2, treasury: -2}
        works:
          says: {en: "Pakistan pays, and you need Russia less. It is annoyed.", ru: "Пакистан платит, и Россия нужна вам меньше. Она раздражена."}
          do:
            - shift: {dependence: [UKR, RUS], by: -0.06, lasting: true}
            - shift: {grievance: [RUS, UKR], by: 0.15}
      drop:
        title: {en: "Drop the order for a gas discount", ru: "Отказаться ради скидки на газ"}
        act: pledge
        works:
          says: {en: "Your gas debt falls. Kharkiv works three days a week.", ru: "Газовый долг снижается. Харьков работает три дня в неделю."}
          do:
            - shift: {variable: gas-debt, by: -0.18}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: {en: "Pakistan asks China.", ru: "Пакистан обращается к Китаю."}

  sevastopol-lease:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1997-01-01
    rate: 0.015
    when: "not commands(UKR, black-sea-fleet) and not flag(crimea-lost)"
    place: Sevastopol
    speaker: {office: foreign minister}
    title: {en: "The lease on the bays", ru: "Аренда бухт"}
    text: {en: "Moscow wants a long lease on Sevastopol's bays for its fleet, and would pay in gas. Every year of it is a year in which the city's wages come from Moscow.", ru: "Москва хочет надолго арендовать севастопольские бухты для флота и заплатит газом. Каждый год аренды означает год, когда зарплаты городу идут из Москвы."}
    stake: {en: "Gas now or Crimea later", ru: "Газ сейчас или Крым потом"}
    answers:
      long:
        title: {en: "Sign a long lease", ru: "Подписать долгую аренду"}
        act: money
        works:
          says: {en: "Your gas debt falls sharply. Sevastopol looks to Moscow.", ru: "Газовый долг резко падает. Севастополь смотрит на Москву."}
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {variable: crimean-unrest, by: 0.1}
            - shift: {legitimacy: UKR, by: -0.03}
      short:
        title: {en: "One year at a time", ru: "Продлевать на год"}
        act: law
        costs: {treasury: 2}
        works:
          says: {en: "You start to find the city other work. Russia is offended.", ru: "Вы начинаете искать городу другую работу. Россия обижена."}
          do:
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {grievance: [RUS, UKR], by: 0.15}
    leave:
      says: {en: "The fleet stays, and pays nothing.", ru: "Флот остаётся и не платит."}

  gas-middleman:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2000-01-01
    rate: 0.1
    once: true
    calls: home
    when: "not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "A company in Zug", ru: "Фирма из Цуга"}
    text: {en: "All your gas is bought through a Swiss company with three employees. It keeps a fifth of the price, and pays for a third of your majority in parliament.", ru: "Весь ваш газ закупается через швейцарскую фирму с тремя сотрудниками. Она оставляет себе пятую часть цены и содержит треть вашего большинства в парламенте."}
    stake: {en: "The gas bill or your majority", ru: "Счёт за газ или ваше большинство"}
    answers:
      cut:
        title: {en: "Buy directly", ru: "Покупать напрямую"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Your gas debt falls. Your majority wobbles.", ru: "Газовый долг снижается. Большинство шатается."}
          do:
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {stability: UKR, by: -0.05}
            - shift: {legitimacy: UKR, by: 0.03}
      share:
        title: {en: "Ask for the state's share", ru: "Потребовать долю для казны"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The treasury gains, and the debt goes on growing.", ru: "Казна выигрывает, а долг растёт дальше."}
          do:
            - shift: {variable: gas-debt, by: 0.12}
            - shift: {stability: UKR, by: 0.03}
    leave:
      says: {en: "The company hires a fourth.", ru: "Фирма нанимает четвёртого."}
      do: [{shift: {variable: gas-debt, by: 0.05}}]

  tuzla:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2003-01-01
    rate: 0.1
    once: true
    calls: threat
    when: "not flag(crimea-lost) and not at_war(RUS, UKR) and not member(UKR, USS)"
    place: Sevastopol
    speaker: {office: commander}
    title: {en: "A causeway in the strait", ru: "Дамба в проливе"}
    text: {en: "Russian lorries are tipping rock into the Kerch Strait, towards a sandbank that is yours. Whoever has the sandbank has the shipping channel. Moscow says that it is a local initiative.", ru: "Российские самосвалы сыплют камень в Керченский пролив, в сторону вашей косы. Чья коса, того и фарватер. Москва называет это местной инициативой."}
    stake: {en: "A sandbank and a precedent", ru: "Коса и прецедент"}
    answers:
      stand:
        title: {en: "Put border guards on it", ru: "Поставить на косе пограничников"}
        act: arms
        chance: 0.7
        days: 30
        works:
          says: {en: "The lorries stop a hundred metres short. The country is proud.", ru: "Самосвалы встают за сто метров. Страна горда."}
          do:
            - shift: {legitimacy: UKR, by: 0.07}
            - shift: {grievance: [RUS, UKR], by: 0.15}
        fails:
          says: {en: "The lorries keep coming, and Crimea enjoys the sight.", ru: "Самосвалы идут дальше, и Крым любуется зрелищем."}
          do:
            - shift: {variable: crimean-unrest, by: 0.12}
            - shift: {grievance: [RUS, UKR], by: 0.15}
      share:
        title: {en: "Offer to share the channel", ru: "Предложить общий фарватер"}
        act: talk
        works:
          says: {en: "Russia is content, and lowers your debt. Kyiv calls it a retreat.", ru: "Россия довольна и снижает долг. В Киеве говорят об отступлении."}
          do:
            - shift: {variable: gas-debt, by: -0.1}
            - shift: {affinity: [UKR, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: UKR, by: -0.05}
    leave:
      says: {en: "The sandbank becomes a peninsula.", ru: "Коса становится полуостровом."}
      do: [{shift: {legitimacy: UKR, by: -0.04}}]

  feodosia:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2006-01-01
    rate: 0.1
    once: true
    calls: threat
    when: "not flag(crimea-lost) and not member(UKR, USS)"
    place: Sevastopol
    speaker: {office: chief of staff}
    title: {en: "Marines at Feodosia", ru: "Морпехи в Феодосии"}
    text: {en: "An American ship has come for an exercise, and Crimean pensioners have blocked the port gates. Your army learns more in these two weeks than in the rest of the year.", ru: "На учения пришёл американский корабль, и крымские пенсионеры перекрыли ворота порта. За эти две недели ваша армия узнаёт больше, чем за весь остальной год."}
    stake: {en: "Training or quiet", ru: "Выучка или покой"}
    answers:
      hold:
        title: {en: "Hold the exercise", ru: "Провести учения"}
        act: arms
        works:
          says: {en: "Your army is readier, and Crimea angrier.", ru: "Армия боеспособнее, а Крым злее."}
          do:
            - shift: {readiness: UKR, by: 0.07}
            - shift: {affinity: [UKR, USA], by: 0.1, lasting: true}
            - shift: {variable: crimean-unrest, by: 0.12}
      move:
        title: {en: "Move it to the mainland", ru: "Перенести их на материк"}
        act: talk
        costs: {treasury: 2}
        works:
          says: {en: "It is smaller and dearer. Crimea feels heard.", ru: "Они скромнее и дороже. Крым чувствует, что его услышали."}
          do:
            - shift: {readiness: UKR, by: 0.03}
            - shift: {variable: crimean-unrest, by: -0.05}
    leave:
      says: {en: "The ship sails home unloaded.", ru: "Корабль уходит, не разгрузившись."}
      do: [{shift: {affinity: [UKR, USA], by: -0.05, lasting: true}}]

  shale:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2012-01-01
    rate: 0.1
    once: true
    place: Donetsk
    speaker: {office: minister of energy}
    title: {en: "Gas of your own", ru: "Собственный газ"}
    text: {en: "Western firms think that there is gas in the shale under the Donbas. The miners fear for their water. Insulating the country's flats would save as much, and bore everybody.", ru: "Западные фирмы считают, что в сланцах под Донбассом есть газ. Шахтёры боятся за воду. Утепление домов сберегло бы столько же, но это всем скучно."}
    stake: {en: "A smaller gas bill", ru: "Счёт за газ поменьше"}
    answers:
      drill:
        title: {en: "Let them drill", ru: "Разрешить бурение"}
        act: money
        costs: {influence: 2}
        chance: 0.45
        days: 30
        works:
          says: {en: "There is gas, and you need much less of Russia's.", ru: "Газ есть, и российского нужно гораздо меньше."}
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {dependence: [UKR, RUS], by: -0.12, lasting: true}
        fails:
          says: {en: "The wells are dry, and the east is angry.", ru: "Скважины сухие, а восток зол."}
          do: [{shift: {stability: UKR, by: -0.04}}]
      insulate:
        title: {en: "Insulate the flats", ru: "Утеплить дома"}
        act: aid
        costs: {treasury: 4}
        works:
          says: {en: "The bill falls, a little and for certain.", ru: "Счёт уменьшается, понемногу, зато наверняка."}
          do:
            - shift: {variable: gas-debt, by: -0.15}
            - shift: {dependence: [UKR, RUS], by: -0.05, lasting: true}
    leave:
      says: {en: "People regulate the heat by opening windows.", ru: "Отопление регулируют форточкой."}

  own-church:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2016-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: envoy}
    title: {en: "A letter from Constantinople", ru: "Письмо из Константинополя"}
    text: {en: "The Ecumenical Patriarch would recognise a Ukrainian church independent of Moscow's. Twelve thousand parishes would have to choose, and those of Crimea have chosen already.", ru: "Вселенский патриарх готов признать украинскую церковь, независимую от московской. Двенадцати тысячам приходов придётся выбирать, а крымские уже выбрали."}
    stake: {en: "The last tie to Moscow", ru: "Последняя связь с Москвой"}
    answers:
      ask:
        title: {en: "Ask for it", ru: "Попросить об этом"}
        act: home
        costs: {influence: 2}
        works:
          says: {en: "Bells ring in Kyiv. Russia and Crimea are outraged.", ru: "В Киеве звонят колокола. Россия и Крым возмущены."}
          do:
            - shift: {legitimacy: UKR, by: 0.08}
            - shift: {grievance: [RUS, UKR], by: 0.2}
            - shift: {variable: crimean-unrest, by: 0.12}
      neutral:
        title: {en: "Keep the state out of it", ru: "Не вмешивать государство"}
        act: law
        works:
          says: {en: "The south is reassured. Your patriots are disappointed.", ru: "Юг успокоен. Патриоты разочарованы."}
          do:
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: {en: "The letter waits.", ru: "Письмо ждёт."}

  black-earth:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2019-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Black earth for sale", ru: "Чернозём на продажу"}
    text: {en: "Seven million Ukrainians own farmland that they are forbidden to sell. Western lenders will clear much of your gas debt if the ban ends. The villages expect to be bought by foreigners.", ru: "Семь миллионов украинцев владеют землёй, которую запрещено продавать. Западные кредиторы погасят немалую часть газового долга, если запрет снимут. Сёла ждут, что их скупят иностранцы."}
    stake: {en: "Credit or the villages", ru: "Кредит или село"}
    answers:
      open:
        title: {en: "End the ban", ru: "Снять запрет"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The loan arrives. Tractors block the road to parliament.", ru: "Кредит получен. Тракторы перекрывают дорогу к парламенту."}
          do:
            - shift: {variable: gas-debt, by: -0.25}
            - shift: {legitimacy: UKR, by: -0.06}
      keep:
        title: {en: "Extend it again", ru: "Снова продлить"}
        act: home
        works:
          says: {en: "The villages are relieved, and the lenders leave.", ru: "Сёла вздыхают с облегчением, кредиторы уезжают."}
          do:
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {affinity: [UKR, USA], by: -0.08, lasting: true}
    leave:
      says: {en: "The ban extends itself.", ru: "Запрет продлевается сам."}

  earthquake-zone:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1993-01-01
    rate: 0.15
    once: true
    calls: home
    when: "present(UNI)"
    place: Gyumri
    speaker: {office: minister}
    title: {en: "The cranes have gone", ru: "Краны уехали"}
    text: {en: "Moscow promised to rebuild the earthquake zone in two years. Its builders left when you declined the Union treaty, and Gyumri still lives in shipping containers.", ru: "Москва обещала отстроить зону землетрясения за два года. Строители уехали, когда вы отказались от союзного договора, и Гюмри до сих пор живёт в контейнерах."}
    stake: {en: "Homes or trenches", ru: "Дома или окопы"}
    answers:
      ask:
        title: {en: "Hold the Union to the promise", ru: "Напомнить Союзу об обещании"}
        act: talk
        costs: {influence: 3}
        works:
          says: {en: "Some cranes return, at the Union's expense. Baku objects.", ru: "Часть кранов возвращается за счёт Союза. Баку возражает."}
          do:
            - shift: {balance: union, by: -150}
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {opinion: [AZE, USS], by: -0.03}
            - shift: {debt: [ARM, UNI], by: 0.2}
      own:
        title: {en: "Use the army's cement", ru: "Отдать армейский цемент"}
        act: aid
        works:
          says: {en: "Gyumri gets flats, and Karabakh fewer bunkers.", ru: "Гюмри получает квартиры, а Карабах меньше дотов."}
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {variable: karabakh-defences, by: -0.08}
    leave:
      says: {en: "The containers rust.", ru: "Контейнеры ржавеют."}
      do: [{shift: {legitimacy: ARM, by: -0.03}}]

  veterans:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1995-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The veterans want ministries", ru: "Ветераны хотят министерств"}
    text: {en: "The volunteers' commanders have come home with their rifles, and have taken over the petrol trade. They would now like the interior ministry. They are also your reserve.", ru: "Командиры добровольцев вернулись с автоматами и прибрали к рукам торговлю бензином. Теперь они хотят МВД. Они же и ваш резерв."}
    stake: {en: "Who governs, and who fights", ru: "Кто правит и кто воюет"}
    answers:
      admit:
        title: {en: "Bring them into the government", ru: "Ввести их в правительство"}
        act: pledge
        works:
          says: {en: "The front is well manned. Voters see who really rules.", ru: "На фронте хватает людей. Избиратели видят, кто правит на деле."}
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {legitimacy: ARM, by: -0.06}
      disarm:
        title: {en: "Disarm them", ru: "Разоружить"}
        act: law
        costs: {influence: 3}
        chance: 0.65
        days: 30
        works:
          says: {en: "They hand in most of it. The state is master again.", ru: "Они сдают почти всё. Государство снова хозяин."}
          do:
            - shift: {stability: ARM, by: 0.08}
            - shift: {legitimacy: ARM, by: 0.03}
        fails:
          says: {en: "They refuse, and the police back down.", ru: "Они отказываются, и полиция отступает."}
          do: [{shift: {stability: ARM, by: -0.07}}]
    leave:
      says: {en: "Petrol is dear.", ru: "Бензин дорог."}
      do: [{shift: {stability: ARM, by: -0.03}}]

  snipers:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1995-01-01
    rate: 0.025
    calls: threat
    when: "disputed(ARM, AZE) and not at_war(AZE, ARM) and not flag(karabakh-lost)"
    place: edge
    speaker: {office: commander}
    title: {en: "A conscript a week", ru: "По призывнику в неделю"}
    text: {en: "The trenches are fifty metres apart in places, and snipers kill a conscript most weeks. The commanders want to take the next hill. The mediators want both sides to pull the snipers back.", ru: "Окопы местами в пятидесяти метрах друг от друга, и почти каждую неделю снайпер убивает призывника. Командиры хотят взять соседнюю высоту. Посредники просят отвести снайперов."}
    stake: {en: "A better line or a quieter one", ru: "Линия получше или потише"}
    answers:
      hill:
        title: {en: "Take the hill", ru: "Взять высоту"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "The line is stronger, and Baku angrier.", ru: "Линия крепче, а Баку злее."}
          do:
            - shift: {variable: karabakh-defences, by: 0.08}
            - shift: {grievance: [AZE, ARM], by: 0.15}
      back:
        title: {en: "Pull yours back first", ru: "Отвести своих первыми"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Fewer die, and tempers cool. The line is a little weaker.", ru: "Гибнет меньше людей, страсти остывают. Линия чуть слабее."}
          do:
            - shift: {grievance: [AZE, ARM], by: -0.15}
            - shift: {affinity: [ARM, AZE], by: 0.05, lasting: true}
            - shift: {variable: karabakh-defences, by: -0.04}
    leave:
      says: {en: "The funerals go on.", ru: "Похороны продолжаются."}
      do: [{shift: {legitimacy: ARM, by: -0.02}}]
    again:
      - text: {en: "Azerbaijan has moved a post forward in the night, and it now overlooks a village school. The local commander has a plan. The mediators have a telephone line that nobody uses.", ru: "Ночью Азербайджан выдвинул пост, и теперь тот нависает над сельской школой. У командира есть план. У посредников есть прямая линия, которой никто не пользуется."}

  one-way-tickets:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1998-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "One-way tickets", ru: "Билеты в один конец"}
    text: {en: "The census is late because nobody dares to publish it. A quarter of the country works in Russia. Their money keeps the villages alive, and their sons are not here for the call-up.", ru: "Перепись задерживают: никто не решается её опубликовать. Четверть страны работает в России. Их деньги кормят сёла, а их сыновей нет на призыве."}
    stake: {en: "Soldiers or remittances", ru: "Солдаты или переводы"}
    answers:
      serve:
        title: {en: "No passport before army service", ru: "Без службы нет паспорта"}
        act: law
        works:
          says: {en: "The trenches are manned. Families are furious.", ru: "В окопах есть люди. Семьи в ярости."}
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {legitimacy: ARM, by: -0.05}
      permits:
        title: {en: "Ask Russia for work permits", ru: "Просить у России разрешений на работу"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "More money comes home, and you depend more on Russia.", ru: "Домой приходит больше денег, и вы сильнее зависите от России."}
          do:
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {dependence: [ARM, RUS], by: 0.08, lasting: true}
    leave:
      says: {en: "The flights are full.", ru: "Рейсы полны."}
      do: [{shift: {variable: karabakh-defences, by: -0.03}}]

  iranian-gas:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2004-01-01
    rate: 0.1
    once: true
    place: capital
    speaker: {office: minister of energy}
    title: {en: "The width of a pipe", ru: "Диаметр трубы"}
    text: {en: "Iran will lay a gas pipe to Armenia. A wide one would free you from Russia and could go on to Europe. Russia offers a discount if it is narrow.", ru: "Иран проложит газопровод в Армению. Широкий освободил бы вас от России и мог бы пойти дальше в Европу. Россия предлагает скидку, если он будет узким."}
    stake: {en: "A second supplier", ru: "Второй поставщик"}
    answers:
      wide:
        title: {en: "Build it wide", ru: "Строить широкий"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "You depend less on Russia, which is displeased.", ru: "Вы меньше зависите от России, и она недовольна."}
          do:
            - shift: {dependence: [ARM, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [ARM, IRN], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.2}
      narrow:
        title: {en: "Build it narrow", ru: "Строить узкий"}
        act: pledge
        costs: {treasury: -2}
        works:
          says: {en: "You have the discount and Russia's goodwill, and need both.", ru: "У вас есть скидка и расположение России, и без них вам не обойтись."}
          do:
            - shift: {affinity: [ARM, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
    leave:
      says: {en: "The pipe stops at the river.", ru: "Труба доходит до реки."}

  football-visit:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2008-01-01
    rate: 0.1
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "A football match", ru: "Футбольный матч"}
    text: {en: "Armenia has drawn Turkey in the World Cup qualifiers, and you could invite its president. Ankara might soften. The diaspora will ask what you said about 1915.", ru: "В отборе к чемпионату мира Армении досталась Турция, и можно пригласить её президента. Анкара может смягчиться. Диаспора спросит, что вы сказали о 1915 годе."}
    stake: {en: "A neighbour or the diaspora", ru: "Сосед или диаспора"}
    answers:
      invite:
        title: {en: "Invite him", ru: "Пригласить"}
        act: talk
        costs: {influence: 2}
        chance: 0.5
        days: 30
        works:
          says: {en: "He comes. Turkey is friendlier, and Baku feels deserted.", ru: "Он приезжает. Турция дружелюбнее, а Баку чувствует себя брошенным."}
          do:
            - shift: {affinity: [ARM, TUR], by: 0.25, lasting: true}
            - shift: {affinity: [AZE, TUR], by: -0.1, lasting: true}
            - shift: {legitimacy: ARM, by: -0.02}
        fails:
          says: {en: "Baku objects, and he stays away. You are blamed for asking.", ru: "Баку возражает, и он не едет. Вас винят за приглашение."}
          do: [{shift: {legitimacy: ARM, by: -0.05}}]
      diaspora:
        title: {en: "Invite the diaspora instead", ru: "Пригласить вместо него диаспору"}
        act: home
        costs: {treasury: -2}
        works:
          says: {en: "The donations are generous. Turkey is colder.", ru: "Пожертвования щедры. Турция холоднее."}
          do:
            - shift: {affinity: [ARM, TUR], by: -0.1, lasting: true}
            - shift: {legitimacy: ARM, by: 0.02}
    leave:
      says: {en: "Armenia loses two-nil.", ru: "Армения проигрывает ноль-два."}

  electric-yerevan:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2014-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister of energy}
    title: {en: "The electricity bill", ru: "Счёт за свет"}
    text: {en: "The Russian company that owns your grid has raised its prices to cover its managers' cars. Students are sitting on the avenue outside your office. Moscow television calls it a Western plot.", ru: "Российская компания, владеющая вашими сетями, подняла тариф, чтобы оплатить машины своих начальников. Студенты сидят на проспекте у вашей резиденции. Московское ТВ видит заговор Запада."}
    stake: {en: "Your street or your ally", ru: "Ваша улица или ваш союзник"}
    answers:
      audit:
        title: {en: "Audit the company", ru: "Провести аудит компании"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The students go home pleased. Russia is not.", ru: "Студенты расходятся довольные. Россия недовольна."}
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {grievance: [RUS, ARM], by: 0.2}
      subsidy:
        title: {en: "Pay the difference yourself", ru: "Оплатить разницу из казны"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "Everybody is calm, and you are poorer.", ru: "Все спокойны, а вы беднее."}
          do:
            - shift: {legitimacy: ARM, by: 0.03}
            - shift: {stability: ARM, by: 0.03}
    leave:
      says: {en: "The water cannon come at dawn.", ru: "На рассвете приезжают водомёты."}
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  programmers:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 2017-01-01
    rate: 0.1
    once: true
    when: "not flag(karabakh-lost)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "Programmers or infantry", ru: "Программисты или пехота"}
    text: {en: "Yerevan's software firms lose their best people to the call-up. They offer to build drones if the army leaves them alone. The generals say that hills are held by men.", ru: "Ереванские программисты уходят по призыву. Их фирмы предлагают делать беспилотники, если армия оставит их в покое. Генералы говорят, что высоты держат люди."}
    stake: {en: "The next war's weapons", ru: "Оружие следующей войны"}
    answers:
      drones:
        title: {en: "Order the drones", ru: "Заказать беспилотники"}
        act: arms
        costs: {treasury: 3}
        chance: 0.6
        days: 30
        works:
          says: {en: "They fly, and the line is much stronger.", ru: "Они летают, и линия намного крепче."}
          do: [{shift: {variable: karabakh-defences, by: 0.2}}]
        fails:
          says: {en: "The prototypes look well at a parade, and nowhere else.", ru: "Образцы хороши на параде и больше нигде."}
          do: [{shift: {legitimacy: ARM, by: -0.02}}]
      draft:
        title: {en: "End all exemptions", ru: "Отменить все отсрочки"}
        act: law
        works:
          says: {en: "The line has more men. The firms move to California.", ru: "На линии больше людей. Фирмы переезжают в Калифорнию."}
          do:
            - shift: {variable: karabakh-defences, by: 0.08}
            - shift: {legitimacy: ARM, by: -0.04}
    leave:
      says: {en: "The generals buy more boots.", ru: "Генералы закупают сапоги."}

  karabakh-refugees:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.5
    once: true
    calls: home
    when: "flag(karabakh-lost)"
    place: capital
    speaker: {office: minister}
    title: {en: "The road from Stepanakert", ru: "Дорога из Степанакерта"}
    text: {en: "Karabakh's people have arrived with what fits on a car roof. They need homes, and their leaders want a government in exile, which Baku would call a claim.", ru: "Люди из Карабаха приехали с тем, что поместилось на крыше машины. Им нужно жильё, а их лидеры хотят правительства в изгнании, которое Баку сочтёт претензией."}
    stake: {en: "Peace or the hope of return", ru: "Мир или надежда вернуться"}
    answers:
      settle:
        title: {en: "House them for good", ru: "Расселить их насовсем"}
        act: aid
        costs: {treasury: 4}
        works:
          says: {en: "They become citizens. Baku has less to complain of.", ru: "Они становятся гражданами. У Баку меньше поводов для жалоб."}
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {grievance: [AZE, ARM], by: -0.3}
      exile:
        title: {en: "Recognise their government", ru: "Признать их правительство"}
        act: home
        works:
          says: {en: "The country feels less beaten. Baku is enraged.", ru: "Страна меньше чувствует себя побеждённой. Баку в ярости."}
          do:
            - shift: {legitimacy: ARM, by: 0.07}
            - shift: {grievance: [AZE, ARM], by: 0.3}
    leave:
      says: {en: "They winter in school gyms.", ru: "Они зимуют в школьных спортзалах."}
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  failed-harvest:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    since: 1995-01-01
    rate: 0.04
    calls: home
    when: "month >= 7 and month <= 9"
    place: capital
    speaker: {office: minister}
    title: {en: "No rain since April", ru: "С апреля ни капли"}
    text: {en: "The harvest has failed, and bread will double by winter. You can buy grain abroad, or forbid anybody to take food over the border, as your neighbours fear you will.", ru: "Урожай погиб, и к зиме хлеб подорожает вдвое. Можно купить зерно за границей или запретить вывоз продовольствия, чего и боятся соседи."}
    stake: {en: "Bread", ru: "Хлеб"}
    answers:
      buy:
        title: {en: "Buy grain abroad", ru: "Купить зерно за границей"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Bread stays cheap, and people know why.", ru: "Хлеб не дорожает, и люди знают почему."}
          do: [{shift: {legitimacy: me, by: 0.04}}]
      ban:
        title: {en: "Close the border to food exports", ru: "Закрыть вывоз продовольствия"}
        act: law
        works:
          says: {en: "Your shops are stocked. Across the border, they blame the open market.", ru: "Ваши магазины полны. За границей винят общий рынок."}
          do:
            - shift: {stability: me, by: 0.03}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "Bread doubles.", ru: "Хлеб дорожает вдвое."}
      do: [{shift: {legitimacy: me, by: -0.05}}]

  customs-posts:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, RUS]
    rate: 0.15
    once: true
    when: "flag(union-ended)"
    place: capital
    speaker: {office: minister}
    title: {en: "A border through the kitchen", ru: "Граница через кухню"}
    text: {en: "The line between two republics was drawn by a surveyor who did not expect it to matter. It now runs through villages, and one railway crosses it four times.", ru: "Линию между республиками провёл землемер, не думавший, что она будет что-то значить. Теперь она идёт через сёла, а одна железная дорога пересекает её четырежды."}
    stake: {en: "Revenue or neighbours", ru: "Доходы или соседи"}
    answers:
      fence:
        title: {en: "Fence it and charge duty", ru: "Огородить и брать пошлину"}
        act: arms
        costs: {treasury: -2}
        works:
          says: {en: "The duties come in. Families need visas for funerals.", ru: "Пошлины поступают. На похороны к родне нужна виза."}
          do:
            - shift: {legitimacy: me, by: -0.04}
            - shift: {stability: me, by: 0.03}
      open:
        title: {en: "Leave it open", ru: "Оставить открытой"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "People are grateful, and so are the smugglers.", ru: "Люди благодарны, контрабандисты тоже."}
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {stability: me, by: -0.03}
    leave:
      says: {en: "Each post makes its own rules.", ru: "На каждом посту свои правила."}
      do: [{shift: {legitimacy: me, by: -0.02}}]

  nostalgia:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, RUS]
    rate: 0.02
    calls: home
    when: "flag(union-ended) and days_since(union-ends) > 1500"
    place: capital
    speaker: {office: minister}
    title: {en: "They miss it", ru: "По нему скучают"}
    text: {en: "Most of your people now tell pollsters that ending the Union was a mistake. A party has been founded to say so. You can borrow its songs, or open the archives.", ru: "Большинство ваших граждан теперь говорит социологам, что распускать Союз было ошибкой. Ради этого основана партия. Можно позаимствовать её песни или открыть архивы."}
    stake: {en: "What the past is for", ru: "Для чего нужно прошлое"}
    answers:
      songs:
        title: {en: "Bring back the parades", ru: "Вернуть парады"}
        act: home
        works:
          says: {en: "The old are happy. Washington and Kyiv are uneasy.", ru: "Старики счастливы. Вашингтон и Киев встревожены."}
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {affinity: [me, USA], by: -0.08, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.05, lasting: true}
      archives:
        title: {en: "Open the archives", ru: "Открыть архивы"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The party loses its voice. Some of your own officials are in the files.", ru: "Партия умолкает. В папках нашлись и ваши чиновники."}
          do:
            - shift: {legitimacy: me, by: 0.03}
            - shift: {stability: me, by: -0.03}
            - shift: {affinity: [me, USA], by: 0.08, lasting: true}
    leave:
      says: {en: "The party enters parliament.", ru: "Партия проходит в парламент."}
      do: [{shift: {legitimacy: me, by: -0.03}}]

  phones-on-the-square:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    since: 2011-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Everybody has a camera", ru: "У каждого камера"}
    text: {en: "A film of your minister's palace, shot from a toy aircraft, has been watched by a third of the country. The security service has a Chinese catalogue of remedies.", ru: "Фильм о дворце вашего министра, снятый с игрушечного вертолёта, посмотрела треть страны. У службы безопасности есть китайский каталог средств от этого."}
    stake: {en: "The minister or the network", ru: "Министр или сеть"}
    answers:
      sack:
        title: {en: "Put the minister on trial", ru: "Отдать министра под суд"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The public is delighted. Your other ministers are not.", ru: "Публика в восторге. Остальные министры нет."}
          do:
            - shift: {legitimacy: me, by: 0.07}
            - shift: {stability: me, by: -0.05}
      filter:
        title: {en: "Buy the filter", ru: "Купить фильтр"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "The film is hard to find, and everybody knows why.", ru: "Фильм трудно найти, и все знают почему."}
          do:
            - shift: {stability: me, by: 0.06}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {dependence: [me, CHN], by: 0.04, lasting: true}
    leave:
      says: {en: "There is a second episode.", ru: "Выходит вторая серия."}
      do: [{shift: {legitimacy: me, by: -0.04}}]

  epidemic:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB, UKR, ARM, RUS]
    since: 2020-01-01
    rate: 0.15
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The wards are full", ru: "Палаты переполнены"}
    text: {en: "A new fever has come along the railways, and the hospitals are short of oxygen. Closing the cities would save lives, if people were paid to stay at home.", ru: "По железным дорогам пришла новая лихорадка, и в больницах не хватает кислорода. Закрытие городов спасёт жизни, если людям заплатят за то, что они сидят дома."}
    stake: {en: "Lives and livelihoods", ru: "Жизни и заработки"}
    answers:
      pay:
        title: {en: "Close the cities and pay", ru: "Закрыть города и платить"}
        act: aid
        costs: {treasury: 4}
        works:
          says: {en: "Fewer die, and people give you the credit.", ru: "Умирает меньше людей, и это ставят вам в заслугу."}
          do: [{shift: {legitimacy: me, by: 0.06}}]
      china:
        title: {en: "Ask China for help", ru: "Попросить помощи у Китая"}
        act: pledge
        works:
          says: {en: "The oxygen comes with a camera crew. You owe Beijing.", ru: "Кислород привозят вместе со съёмочной группой. Вы обязаны Пекину."}
          do:
            - shift: {legitimacy: me, by: 0.02}
            - shift: {dependence: [me, CHN], by: 0.06, lasting: true}
            - shift: {debt: [me, CHN], by: 0.3}
    leave:
      says: {en: "The statistics show pneumonia.", ru: "В статистике значится пневмония."}
      do: [{shift: {legitimacy: me, by: -0.05}}]

  winter-contract:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1994-01-01
    rate: 0.25
    when: "month >= 11 and status(UKR, USS) == 'outside'"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Next year's price", ru: "Цена на будущий год"}
    text: {en: "The gas contract ends on 31 December, and Moscow has doubled its price. It would keep the old one for a friend. It has a list of what friends do.", ru: "Газовый контракт истекает 31 декабря, и Москва удвоила цену. Для друга она сохранила бы прежнюю. У неё есть список того, как ведут себя друзья."}
    stake: {en: "What the gas is paid with", ru: "Чем платить за газ"}
    answers:
      market:
        title: {en: "Pay what you can", ru: "Платить, сколько можете"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "You owe no favours, and a little more money.", ru: "Вы не должны услуг, только ещё немного денег."}
          do: [{shift: {variable: gas-debt, by: 0.08}}]
      friend:
        title: {en: "Sign the list", ru: "Подписать список"}
        act: pledge
        works:
          says: {en: "The price holds. Russian banks and broadcasters move into Crimea.", ru: "Цена прежняя. В Крым приходят российские банки и телеканалы."}
          do:
            - shift: {variable: crimean-unrest, by: 0.12}
            - shift: {dependence: [UKR, RUS], by: 0.04, lasting: true}
      siphon:
        title: {en: "Take it from the transit pipe", ru: "Отбирать из транзитной трубы"}
        act: arms
        chance: 0.5
        days: 30
        works:
          says: {en: "Europe complains to Moscow, which settles.", ru: "Европа жалуется Москве, и та уступает."}
          do:
            - shift: {grievance: [RUS, UKR], by: 0.1}
            - shift: {legitimacy: UKR, by: 0.03}
        fails:
          says: {en: "The meters are read, and the gas is added to your debt.", ru: "Счётчики проверяют, и газ приписывают к долгу."}
          do:
            - shift: {variable: gas-debt, by: 0.25}
            - shift: {affinity: [UKR, USA], by: -0.08, lasting: true}
    leave:
      says: {en: "The new price applies.", ru: "Вступает в силу новая цена."}
      do: [{shift: {variable: gas-debt, by: 0.18}}]
    again:
      - text: {en: "Your delegation has been in Moscow for nine days. The price on the table rises every morning, and falls every evening when the talk turns to politics.", ru: "Ваша делегация девятый день в Москве. Цена на столе растёт каждое утро и падает каждый вечер, когда разговор заходит о политике."}
      - text: {en: "Russia's gas company has shown on television how it would close your valve. The contract has a week to run, and the forecast is for frost.", ru: "Российская газовая компания показала по телевизору, как будет перекрывать ваш вентиль. Контракту осталась неделя, обещают морозы."}

  crimea-votes:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1994-01-01
    rate: 0.025
    calls: home
    when: "not flag(crimea-lost) and not crisis_open(crimean-rising) and not member(UKR, USS)"
    place: Sevastopol
    speaker: {office: envoy}
    title: {en: "Crimea goes to the polls", ru: "Крым идёт на выборы"}
    text: {en: "A bloc called Russia leads in Crimea, with money from across the strait. The only people who can beat it are the local bosses, who will want the coast in return.", ru: "В Крыму лидирует блок «Россия», на деньги из-за пролива. Обойти его могут только местные хозяева, а они захотят за это побережье."}
    stake: {en: "Who runs the peninsula", ru: "Кто правит полуостровом"}
    answers:
      bosses:
        title: {en: "Back the bosses", ru: "Поддержать местных хозяев"}
        act: pledge
        works:
          says: {en: "They win, and fence off the beaches. The country sees whom you deal with.", ru: "Они побеждают и огораживают пляжи. Страна видит, с кем вы водитесь."}
          do:
            - shift: {variable: crimean-unrest, by: -0.04}
            - shift: {legitimacy: UKR, by: -0.06}
      roads:
        title: {en: "Campaign with roads and water", ru: "Агитировать дорогами и водой"}
        act: aid
        costs: {influence: 1, treasury: 4}
        works:
          says: {en: "The separatists gain less than they hoped.", ru: "Сепаратисты получают меньше, чем надеялись."}
          do: [{shift: {variable: crimean-unrest, by: 0.04}}]
    leave:
      says: {en: "The bloc wins.", ru: "Блок побеждает."}
      do: [{shift: {variable: crimean-unrest, by: 0.15}}]
    again:
      - text: {en: "Crimea's pensioners have compared their pensions with those across the strait, and an election is due. The separatists have printed the two figures on a poster.", ru: "Крымские пенсионеры сравнили свои пенсии с теми, что за проливом, а скоро выборы. Сепаратисты напечатали обе цифры на плакате."}

  east-or-west:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1998-01-01
    rate: 0.02
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "A majority from somewhere", ru: "Откуда взять большинство"}
    text: {en: "The election has split the map along the Dnipro again. The steel owners of the east offer you a quiet parliament. The reformers of the west offer a noisy one, and Western loans.", ru: "Выборы снова раскололи карту по Днепру. Хозяева восточных заводов предлагают вам тихий парламент. Реформаторы с запада предлагают шумный и западные кредиты."}
    stake: {en: "Which half governs", ru: "Какая половина правит"}
    answers:
      east:
        title: {en: "Govern with the east", ru: "Править с востоком"}
        act: pledge
        works:
          says: {en: "Parliament and Crimea are quiet. The factories do not pay for their gas.", ru: "В парламенте и в Крыму тихо. Заводы не платят за газ."}
          do:
            - shift: {stability: UKR, by: 0.04}
            - shift: {variable: crimean-unrest, by: -0.08}
            - shift: {variable: gas-debt, by: 0.12}
      west:
        title: {en: "Govern with the west", ru: "Править с западом"}
        act: law
        works:
          says: {en: "The bills are collected. Crimea feels occupied.", ru: "По счетам начинают платить. Крым чувствует себя оккупированным."}
          do:
            - shift: {variable: gas-debt, by: -0.12}
            - shift: {variable: crimean-unrest, by: 0.1}
            - shift: {affinity: [UKR, USA], by: 0.05, lasting: true}
    leave:
      says: {en: "The deputies fight with umbrellas.", ru: "Депутаты дерутся зонтиками."}
      do: [{shift: {stability: UKR, by: -0.04}}]
    again:
      - text: {en: "Your coalition has collapsed over who gets the customs service. The east's party and the west's each have a list of ministers ready.", ru: "Коалиция развалилась из-за того, кому достанется таможня. У партии востока и у партии запада готовы списки министров."}

  ageing-guns:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1997-01-01
    rate: 0.03
    calls: threat
    when: "not flag(karabakh-lost) and disputed(ARM, AZE)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The guns are wearing out", ru: "Орудия изнашиваются"}
    text: {en: "Karabakh is defended with what the Soviet Army left behind, and the shells are past their date. Russia would replace them for a factory or two.", ru: "Карабах защищён тем, что оставила Советская армия, и у снарядов вышел срок. Россия заменит их за завод-другой."}
    stake: {en: "The line, and who owns Armenia", ru: "Линия и кому принадлежит Армения"}
    answers:
      tax:
        title: {en: "Buy new ones", ru: "Купить новые"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "The line holds its strength. Schools go unheated.", ru: "Линия не слабеет. Школы стоят без отопления."}
          do:
            - shift: {variable: karabakh-defences, by: 0.02}
            - shift: {legitimacy: ARM, by: -0.02}
      assets:
        title: {en: "Pay with factories", ru: "Расплатиться заводами"}
        act: pledge
        works:
          says: {en: "The line is stronger, and Russia owns more of Armenia.", ru: "Линия крепче, а России принадлежит ещё часть Армении."}
          do:
            - shift: {variable: karabakh-defences, by: 0.07}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
            - shift: {legitimacy: ARM, by: -0.04}
    leave:
      says: {en: "One shell in three is a dud.", ru: "Каждый третий снаряд не взрывается."}
      do: [{shift: {variable: karabakh-defences, by: -0.1}}]
    again:
      - text: {en: "An inspection has found that a third of Karabakh's tanks cannot leave their sheds. Moscow has spares, and has asked about your railways.", ru: "Проверка показала, что треть карабахских танков не может выехать из боксов. У Москвы есть запчасти, и она интересовалась вашей железной дорогой."}

  the-count:
    bookmark: the-union-that-stayed
    seats: [ARM, KAZ, UZB, RUS]
    since: 1996-01-01
    rate: 0.015
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Election night", ru: "Ночь выборов"}
    text: {en: "The first returns from the capital are worse than anybody dared to tell you. The governors are waiting by their telephones to hear what the provinces have voted.", ru: "Первые итоги из столицы хуже, чем вам решались докладывать. Губернаторы ждут у телефонов, чтобы узнать, как проголосовала провинция."}
    stake: {en: "A weaker parliament or a weaker claim", ru: "Слабее парламент или слабее мандат"}
    answers:
      count:
        title: {en: "Let them count", ru: "Пусть считают"}
        act: law
        works:
          says: {en: "The opposition has seats, and people believe the result.", ru: "У оппозиции есть места, и люди верят результату."}
          do:
            - shift: {legitimacy: me, by: 0.06}
            - shift: {stability: me, by: -0.05}
      ring:
        title: {en: "Telephone the governors", ru: "Позвонить губернаторам"}
        act: home
        works:
          says: {en: "Parliament is yours. Nobody believes it, at home or in Washington.", ru: "Парламент ваш. В это не верят ни дома, ни в Вашингтоне."}
          do:
            - shift: {stability: me, by: 0.06}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {affinity: [me, USA], by: -0.05, lasting: true}
    leave:
      says: {en: "The governors guess, and overdo it.", ru: "Губернаторы угадывают и перегибают."}
      do: [{shift: {legitimacy: me, by: -0.04}}]

  southern-border:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1999-01-01
    rate: 0.025
    calls: threat
    when: "fired(kabul-falls)"
    place: Termez
    speaker: {office: commander}
    title: {en: "Men in the mountains", ru: "Люди в горах"}
    text: {en: "Shepherds have seen armed men above the valley, some of them born in Namangan. The paths come through Tajikistan and Kyrgyzstan, whose posts are empty.", ru: "Пастухи видели над долиной вооружённых людей, и некоторые из них родом из Намангана. Тропы идут через Таджикистан и Киргизию, где заставы пусты."}
    stake: {en: "Your border or your neighbours", ru: "Ваша граница или ваши соседи"}
    answers:
      mine:
        title: {en: "Mine the paths", ru: "Заминировать тропы"}
        act: arms
        works:
          says: {en: "Nobody crosses. The mines kill your neighbours' shepherds.", ru: "Никто не проходит. На минах гибнут пастухи соседей."}
          do:
            - shift: {stability: UZB, by: 0.06}
            - shift: {grievance: [TJK, UZB], by: 0.15}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
      posts:
        title: {en: "Pay for their border posts", ru: "Оплатить их заставы"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "The posts are manned, and both neighbours owe you.", ru: "На заставах есть люди, и оба соседа вам обязаны."}
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {debt: [TJK, UZB], by: 0.15}
            - shift: {debt: [KGZ, UZB], by: 0.15}
    leave:
      says: {en: "Leaflets appear in the bazaars.", ru: "На базарах появляются листовки."}
      do: [{shift: {stability: UZB, by: -0.04}}]
    again:
      - text: {en: "A police post in the hills has been burned, and the tracks lead over the Tajik border. Dushanbe says that it has no men to follow them.", ru: "В горах сожжён милицейский пост, следы ведут через таджикскую границу. Душанбе говорит, что идти по ним некому."}

  transfers-reviewed:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1996-01-01
    rate: 0.03
    when: "present(UNI) and member(UZB, USS) and transfer(UZB, union) >= 40"
    place: capital
    speaker: {office: envoy}
    title: {en: "Auditors from Moscow", ru: "Ревизоры из Москвы"}
    text: {en: "The Union's auditors have counted the clinics that its transfers built, and found about half. They propose a cut. They also have a list of names, most of them related to your ministers.", ru: "Союзные ревизоры пересчитали больницы, построенные на дотации, и нашли примерно половину. Они предлагают сокращение. У них есть и список имён, в основном родни ваших министров."}
    stake: {en: "The money or the families", ru: "Деньги или семьи"}
    answers:
      names:
        title: {en: "Hand over some names", ru: "Выдать несколько имён"}
        act: law
        works:
          says: {en: "The transfers are safe. The families are frightened, and talking to each other.", ru: "Дотации целы. Семьи напуганы и сговариваются."}
          do:
            - shift: {stability: UZB, by: -0.05}
            - shift: {legitimacy: UZB, by: 0.03}
      build:
        title: {en: "Build the clinics by spring", ru: "Достроить больницы к весне"}
        act: aid
        costs: {treasury: 4}
        works:
          says: {en: "The auditors are satisfied, and so are the patients.", ru: "Ревизоры довольны, пациенты тоже."}
          do: [{shift: {legitimacy: UZB, by: 0.03}}]
    leave:
      says: {en: "Your transfers are cut by 15 million a month.", ru: "Дотации урезают на 15 миллионов в месяц."}
      do: [{shift: {transfer: [UZB, union], by: -15}}]

  samara-quota:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1994-01-01
    rate: 0.025
    when: "not flag(kazakh-oil)"
    place: Tengiz
    speaker: {office: minister of energy}
    title: {en: "No room in the pipe", ru: "В трубе нет места"}
    text: {en: "Russia has found too much sulphur in your oil, and has cut your share of its pipeline. The sulphur was first noticed on the day after you disagreed with it in council.", ru: "Россия нашла в вашей нефти слишком много серы и урезала вашу долю в трубе. Серу заметили на следующий день после того, как вы возразили ей на совете."}
    stake: {en: "Exports or a free hand", ru: "Экспорт или свобода рук"}
    answers:
      yield:
        title: {en: "Come round to Russia's view", ru: "Согласиться с Россией"}
        act: pledge
        works:
          says: {en: "The sulphur goes away. Your ministers know why.", ru: "Сера исчезает. Ваши министры знают почему."}
          do:
            - shift: {affinity: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {legitimacy: KAZ, by: -0.03}
      barges:
        title: {en: "Ship it to Baku in barges", ru: "Возить баржами в Баку"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "It is dear, and you need Russia a little less.", ru: "Это дорого, зато Россия нужна вам чуть меньше."}
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [KAZ, AZE], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.08}
    leave:
      says: {en: "Wells are shut in, and wages are late.", ru: "Скважины глушат, зарплаты задерживают."}
      do: [{shift: {legitimacy: KAZ, by: -0.04}}]

  union-reform:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 2000-01-01
    rate: 0.025
    when: "present(UNI) and member(KAZ, USS)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Your speech in Moscow", ru: "Ваша речь в Москве"}
    text: {en: "You are to address the Union's parliament, where you are the one president whom everybody still hears out. You can tell Russians what they gain, or say aloud what the south endures.", ru: "Вам выступать в союзном парламенте, где вы единственный президент, которого ещё дослушивают. Можно объяснить россиянам, что они выигрывают, или сказать вслух, что терпит юг."}
    stake: {en: "Which end of the Union to hold", ru: "За какой конец держать Союз"}
    answers:
      russia:
        title: {en: "Speak to Russians", ru: "Обратиться к россиянам"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "They are moved. At home you are called more Soviet than Moscow.", ru: "Они тронуты. Дома говорят, что вы советский больше самой Москвы."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {legitimacy: KAZ, by: -0.03}
      south:
        title: {en: "Speak for the south", ru: "Говорить от имени юга"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The south feels heard. Russians feel lectured.", ru: "Юг чувствует, что его услышали. Россияне чувствуют, что их отчитали."}
          do:
            - shift: {opinion: [UZB, USS], by: 0.05}
            - shift: {opinion: [TKM, USS], by: 0.05}
            - shift: {opinion: [AZE, USS], by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: {en: "You speak about the harvest.", ru: "Вы говорите об урожае."}
