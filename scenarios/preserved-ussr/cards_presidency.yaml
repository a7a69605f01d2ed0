# yaml-language-server: $schema=../scenario.schema.json
# The presidency's business over 33 years. Most answers trade the till, Russia's support and that of the other republics.

cards:

  soviet-debt:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-02-01
    rate: 0.3
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "The creditors' question", ru: "Вопрос кредиторов"}
    text: {en: "The Soviet Union borrowed about 70 billion dollars, and the banks would like to know who it is now. You can sign for all of it, or send each republic its share.", ru: "Советский Союз занял около 70 миллиардов долларов, и банки хотят знать, кто он теперь. Можно подписаться под всем долгом или разослать республикам их доли."}
    stake: {en: "The Union's credit or its budget", ru: "Репутация Союза или его бюджет"}
    answers:
      all:
        title: {en: "Sign for the whole debt", ru: "Подписаться под всем долгом"}
        act: pledge
        works:
          says: {en: "The republics are relieved. The interest costs 25 million a month.", ru: "Республики вздыхают с облегчением. Проценты стоят 25 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 25}
            - shift: {variable: goodwill, by: 0.04}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      shares:
        title: {en: "Send each republic its share", ru: "Разослать республикам их доли"}
        act: money
        works:
          says: {en: "They pay 15 million a month between them, and ask what else the Union is for.", ru: "Вместе они платят 15 миллионов в месяц и спрашивают, зачем ещё нужен Союз."}
          do:
            - shift: {revenue: union, by: 15}
            - shift: {variable: goodwill, by: -0.03}
    leave:
      says: {en: "The banks add the question to the interest.", ru: "Банки прибавляют вопрос к процентам."}
      do: [{shift: {balance: union, by: -100}}]

  barcelona:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-04-01
    until: 1992-07-01
    rate: 0.4
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "One team for Barcelona", ru: "Одна команда на Барселону"}
    text: {en: "The Union could win more Olympic medals than America this summer. Its wrestlers and gymnasts have asked which anthem will be played for them.", ru: "Этим летом Союз может взять больше олимпийских медалей, чем Америка. Борцы и гимнастки спрашивают, какой гимн будет звучать в их честь."}
    stake: {en: "Whose victories they are", ru: "Чьи это победы"}
    answers:
      red:
        title: {en: "One flag and one anthem", ru: "Один флаг и один гимн"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "Russians watch with pride. Baku and Tashkent notice whose anthem it is.", ru: "Россияне смотрят с гордостью. В Баку и Ташкенте замечают, чей это гимн."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [AZE, USS], by: -0.03}
            - shift: {opinion: [UZB, USS], by: -0.03}
      own:
        title: {en: "Raise each winner's own flag", ru: "Поднимать флаг республики победителя"}
        act: talk
        works:
          says: {en: "The small republics are delighted. Russians find it silly.", ru: "Малые республики в восторге. Россиянам это кажется нелепым."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.05}
    leave:
      says: {en: "The team marches under the five rings.", ru: "Команда идёт под пятью кольцами."}

  baltic-barracks:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1992-09-01
    until: 1995-12-31
    rate: 0.15
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "The last trains from Riga", ru: "Последние эшелоны из Риги"}
    text: {en: "The Baltic states are gone, and your troops are still in them. The West will pay for a quick withdrawal. Russians in Narva and Riga, who have not been given citizenship, beg you to wait.", ru: "Прибалтика ушла, а ваши войска ещё там. Запад заплатит за быстрый вывод. Русские в Нарве и Риге, не получившие гражданства, просят подождать."}
    stake: {en: "Western money or Russian opinion", ru: "Западные деньги или мнение россиян"}
    answers:
      leave:
        title: {en: "Withdraw this year", ru: "Вывести в этом году"}
        act: money
        works:
          says: {en: "The till holds 400 million more. Russians feel that you sold their cousins.", ru: "В кассе на 400 миллионов больше. Россияне считают, что вы продали их родню."}
          do:
            - shift: {balance: union, by: 400}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      wait:
        title: {en: "Wait for the citizenship laws", ru: "Ждать законов о гражданстве"}
        act: arms
        works:
          says: {en: "Russians approve. The West stops lending, and NATO gains friends.", ru: "Россияне одобряют. Запад прекращает кредиты, а у НАТО прибавляется друзей."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {variable: nato_weight, by: 0.05}
            - set: {flag: western-loans, to: false}
    leave:
      says: {en: "The trains leave when there are wagons.", ru: "Эшелоны уходят, когда находятся вагоны."}

  russia-at-the-door:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.5
    calls: threat
    when: "member(RUS, USS) and (opinion(RUS, USS) + variable(goodwill)) < 0.43 and not flag(marshals)"
    place: capital
    speaker: {office: envoy}
    title: {en: "Russia is reaching for its coat", ru: "Россия берётся за пальто"}
    text: {en: "Signatures for leaving the Union are being collected outside every metro station. If Russia goes, there is no Union. Its government hints that it could be talked round, at a price.", ru: "У каждой станции метро собирают подписи за выход из Союза. Если уйдёт Россия, Союза не будет. Её правительство намекает, что его можно уговорить, но не даром."}
    stake: {en: "Whether there is a Union next year", ru: "Будет ли Союз в следующем году"}
    answers:
      refund:
        title: {en: "Cut Russia's contribution", ru: "Снизить взнос России"}
        act: money
        works:
          says: {en: "Russia pays 80 million less each month, and thinks again.", ru: "Россия платит на 80 миллионов в месяц меньше и задумывается."}
          do:
            - shift: {contribution: [RUS, union], by: -80}
            - shift: {opinion: [RUS, USS], by: 0.1}
        when: "contribution(RUS, union) >= 80"
      posts:
        title: {en: "Give Russia the great ministries", ru: "Отдать России главные министерства"}
        act: pledge
        costs: {influence: 3}
        works:
          says: {en: "Russians like the Union better. Everybody else likes it less.", ru: "Россиянам Союз нравится больше, всем остальным меньше."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.13}
            - shift: {variable: goodwill, by: -0.04}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
      debate:
        title: {en: "Debate its president on television", ru: "Вызвать её президента на теледебаты"}
        act: talk
        costs: {influence: 1}
        chance: 0.5
        days: 30
        works:
          says: {en: "You know the figures, and it shows.", ru: "Вы знаете цифры, и это заметно."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {grievance: [RUS, UNI], by: 0.1}
        fails:
          says: {en: "You talk for fifty minutes. The petition grows.", ru: "Вы говорите пятьдесят минут. Подписей становится больше."}
          do: [{shift: {opinion: [RUS, USS], by: -0.03}}]
    leave:
      says: {en: "The tables stay outside the metro.", ru: "Столики у метро остаются."}
    again:
      - text: {en: "A party whose whole programme is leaving the Union leads the polls in Russia. Its government asks what it can show the voters.", ru: "В России лидирует партия, вся программа которой сводится к выходу из Союза. Правительство спрашивает, что ему показать избирателям."}

  budget-round:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1993-10-01
    rate: 0.035
    when: "member(RUS, USS) and member(KAZ, USS) and withheld(RUS, union) < 0.5"
    place: capital
    speaker: {office: minister}
    title: {en: "Budget night", ru: "Бюджетная ночь"}
    text: {en: "The republics' finance ministers have been locked in since Friday. They agree that the Union needs more money, and each has brought a table showing who should pay it.", ru: "Министры финансов республик заперты с пятницы. Все согласны, что Союзу нужны деньги, и каждый привёз таблицу, из которой видно, кому платить."}
    stake: {en: "Who pays for the next years", ru: "Кто платит в ближайшие годы"}
    answers:
      russia:
        title: {en: "Lean on Russia", ru: "Надавить на Россию"}
        act: money
        costs: {influence: 2}
        works:
          says: {en: "Russia pays 40 million more each month, and resents it.", ru: "Россия платит на 40 миллионов в месяц больше и обижается."}
          do:
            - shift: {contribution: [RUS, union], by: 40}
            - shift: {opinion: [RUS, USS], by: -0.04}
      oil:
        title: {en: "Lean on the Caspian republics", ru: "Надавить на каспийские республики"}
        act: money
        costs: {influence: 1}
        works:
          says: {en: "Oil and gas bring 25 million more each month. The Caspian cools.", ru: "Нефть и газ дают на 25 миллионов в месяц больше. Каспий охладевает."}
          do:
            - shift: {revenue: union, by: 25}
            - shift: {opinion: [KAZ, USS], by: -0.04}
            - shift: {opinion: [AZE, USS], by: -0.05}
            - shift: {opinion: [TKM, USS], by: -0.05}
      own:
        title: {en: "Start with your own office", ru: "Начать с собственного аппарата"}
        act: home
        costs: {treasury: 3}
        works:
          says: {en: "The Kremlin sells its dachas. It brings in little, and is noticed.", ru: "Кремль продаёт дачи. Выручка невелика, но это замечают."}
          do:
            - shift: {balance: union, by: 150}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: {en: "Last year's budget is extended.", ru: "Прошлогодний бюджет продлевают."}
    again:
      - text: {en: "The budget is three months late. The donors have formed a club and the recipients another, and they now lunch separately.", ru: "Бюджет опаздывает на три месяца. Доноры создали свой клуб, получатели свой, и обедают они теперь порознь."}
      - text: {en: "The Union's auditors have published who pays and who receives, per head. Every republic has found a column in which it is robbed.", ru: "Союзные ревизоры опубликовали, кто сколько платит и получает на душу. Каждая республика нашла столбец, в котором её грабят."}

  payday:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.4
    calls: threat
    when: "most_back_pay(UNI) >= 2"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "Officers who drive taxis", ru: "Офицеры за рулём такси"}
    text: {en: "The furthest garrisons have not been paid for months, and local ministers have started to visit them. The depots hold enough tanks for three wars, and there are buyers.", ru: "Дальние гарнизоны месяцами не видят жалованья, и к ним зачастили местные министры. На складах танков на три войны, и покупатели есть."}
    stake: {en: "Whom the garrisons will obey", ru: "Кому подчинятся гарнизоны"}
    answers:
      iran:
        title: {en: "Sell tanks to Iran", ru: "Продать танки Ирану"}
        act: arms
        works:
          says: {en: "The till holds 600 million more. The West stops lending.", ru: "В кассе на 600 миллионов больше. Запад прекращает кредиты."}
          do:
            - shift: {balance: union, by: 600}
            - shift: {affinity: [UNI, USA], by: -0.15, lasting: true}
            - set: {flag: western-loans, to: false}
      own:
        title: {en: "Empty the president's reserve", ru: "Опустошить президентский резерв"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "The till holds 300 million more.", ru: "В кассе на 300 миллионов больше."}
          do: [{shift: {balance: union, by: 300}}]
    leave:
      says: {en: "The officers keep their second jobs.", ru: "Офицеры остаются на второй работе."}

  warhead-treaty:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1993-01-01
    rate: 0.02
    when: "commands(UNI, rocket-forces) and not flag(marshals)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Counting warheads", ru: "Счёт боеголовок"}
    text: {en: "Washington offers deep cuts on both sides, and would pay for the scrapping. The missiles are the main reason why it still talks to you and not to Russia.", ru: "Вашингтон предлагает глубокие взаимные сокращения и оплатит утилизацию. Ракеты остаются главной причиной, по которой он говорит с вами, а не с Россией."}
    stake: {en: "Money or rank", ru: "Деньги или статус"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The till holds 400 million more, and the West lends. Russians feel smaller.", ru: "В кассе на 400 миллионов больше, Запад даёт кредиты. Россияне чувствуют себя слабее."}
          do:
            - shift: {balance: union, by: 400}
            - shift: {opinion: [RUS, USS], by: -0.03}
            - set: {flag: western-loans, to: true}
      parade:
        title: {en: "Order a new missile instead", ru: "Заказать вместо этого новую ракету"}
        act: arms
        works:
          says: {en: "The Urals have work. It costs 25 million a month.", ru: "У Урала есть работа. Это стоит 25 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 25}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {affinity: [UNI, USA], by: -0.1, lasting: true}
    leave:
      says: {en: "The delegations stay in Geneva.", ru: "Делегации остаются в Женеве."}
    again:
      - text: {en: "The last arms treaty is running out, and half of your missiles are older than their crews. Washington would pay to have fewer of them.", ru: "Договор о вооружениях истекает, а половина ваших ракет старше своих расчётов. Вашингтон заплатит за то, чтобы их стало меньше."}

  one-tariff:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1994-06-01
    rate: 0.1
    once: true
    when: "member(KGZ, USS) and member(KAZ, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "The hole in the border", ru: "Дыра в границе"}
    text: {en: "Chinese goods enter Kyrgyzstan free of duty and are in Moscow by Thursday. Russia's mills want one high tariff round the whole Union. Half of Bishkek lives on the trade.", ru: "Китайские товары входят в Киргизию без пошлины и к четвергу уже в Москве. Российские фабрики хотят единого высокого тарифа. Половина Бишкека живёт этой торговлей."}
    stake: {en: "Russia's mills or the south's bazaars", ru: "Российские фабрики или южные базары"}
    answers:
      high:
        title: {en: "One high tariff", ru: "Единый высокий тариф"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Customs bring 35 million a month. The south pays more for everything.", ru: "Таможня приносит 35 миллионов в месяц. Юг платит дороже за всё."}
          do:
            - shift: {revenue: union, by: 35}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {opinion: [KGZ, USS], by: -0.1}
            - shift: {opinion: [KAZ, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.04}
      low:
        title: {en: "One low tariff", ru: "Единый низкий тариф"}
        act: talk
        works:
          says: {en: "The bazaars thrive, and Ivanovo's mills close.", ru: "Базары процветают, а ивановские фабрики закрываются."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.06}
    leave:
      says: {en: "The customs officers build large houses.", ru: "Таможенники строят большие дома."}

  court-rules:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1996-01-01
    rate: 0.1
    once: true
    when: "member(KAZ, USS) and member(RUS, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "The court finds against Russia", ru: "Суд решил против России"}
    text: {en: "The Union's court has ruled that Russia may not keep Kazakh coal off its railways. Russia has ignored it. The court has nine judges, and you are its only bailiff.", ru: "Союзный суд постановил, что Россия не вправе не пускать казахстанский уголь на свои дороги. Россия не заметила. В суде девять судей, а пристав один: вы."}
    stake: {en: "Whether Union law binds Russia", ru: "Обязателен ли союзный закон для России"}
    answers:
      enforce:
        title: {en: "Insist on the judgment", ru: "Настоять на решении"}
        act: law
        costs: {influence: 3}
        chance: 0.6
        days: 30
        works:
          says: {en: "The coal moves. The republics have seen Russia lose a case.", ru: "Уголь пошёл. Республики увидели, что и Россия может проиграть."}
          do:
            - shift: {variable: goodwill, by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.06}
            - shift: {grievance: [RUS, UNI], by: 0.1}
        fails:
          says: {en: "The coal stays in the sidings, and everybody has seen that too.", ru: "Уголь стоит в тупиках, и это тоже видели все."}
          do:
            - shift: {variable: goodwill, by: -0.03}
            - shift: {grievance: [RUS, UNI], by: 0.1}
      pay:
        title: {en: "Compensate Kazakhstan yourself", ru: "Возместить Казахстану самим"}
        act: money
        works:
          says: {en: "The till pays 250 million. Russia finds you reasonable.", ru: "Касса платит 250 миллионов. Россия находит вас разумным."}
          do:
            - shift: {balance: union, by: -250}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
    leave:
      says: {en: "The judgment is printed and bound.", ru: "Решение печатают и переплетают."}
      do: [{shift: {opinion: [KAZ, USS], by: -0.04}}]

  mausoleum:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1997-06-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The tenant of Red Square", ru: "Жилец Красной площади"}
    text: {en: "The Union pays for Lenin's upkeep, and Russia owns the ground under him. The Church offers a funeral. The pensioners who vote for the Union promise to lie down in front of the hearse.", ru: "Ленина содержит Союз, а земля под ним российская. Церковь предлагает похороны. Пенсионеры, голосующие за Союз, обещают лечь перед катафалком."}
    stake: {en: "An old Union or a new one", ru: "Старый Союз или новый"}
    answers:
      bury:
        title: {en: "Bury him", ru: "Похоронить"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The Union looks less like its predecessor. Its oldest friends are hurt.", ru: "Союз меньше похож на предшественника. Его старейшие друзья обижены."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.05}
            - shift: {opinion: [BLR, USS], by: -0.07}
            - shift: {affinity: [UNI, USA], by: 0.1, lasting: true}
      keep:
        title: {en: "Restore the mausoleum", ru: "Отреставрировать мавзолей"}
        act: home
        works:
          says: {en: "The old are grateful. In Baku and Tashkent it confirms a suspicion.", ru: "Старики благодарны. В Баку и Ташкенте утверждаются в подозрениях."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [BLR, USS], by: 0.05}
            - shift: {opinion: [AZE, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: {en: "It is closed for repairs.", ru: "Его закрывают на ремонт."}

  submarine:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2000-01-01
    rate: 0.05
    once: true
    calls: threat
    when: "commands(UNI, rocket-forces)"
    place: capital
    speaker: {office: commander}
    title: {en: "Knocking from the seabed", ru: "Стук со дна"}
    text: {en: "A submarine lies on the floor of the Barents Sea with men alive in her stern. The fleet's rescue craft were sold for wages years ago. Norway has divers, and the admirals have secrets.", ru: "Подлодка лежит на дне Баренцева моря, в корме живые люди. Спасательные аппараты флота давно проданы ради жалованья. У Норвегии есть водолазы, у адмиралов секреты."}
    stake: {en: "Lives and the navy's pride", ru: "Жизни и гордость флота"}
    answers:
      norway:
        title: {en: "Call the Norwegians tonight", ru: "Позвать норвежцев сегодня же"}
        act: aid
        chance: 0.6
        days: 30
        works:
          says: {en: "Some of the crew come up alive. People remember who decided.", ru: "Часть экипажа поднимают живыми. Люди помнят, кто принял решение."}
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {legitimacy: UNI, by: 0.05}
        fails:
          says: {en: "The divers are too late, and film the state of your navy.", ru: "Водолазы опаздывают и снимают на плёнку, во что превратился флот."}
          do: [{shift: {opinion: [RUS, USS], by: -0.03}}]
      fleet:
        title: {en: "Refuse, and promise a new rescue service", ru: "Отказать и обещать новую службу спасения"}
        act: arms
        works:
          says: {en: "Nobody is saved. Russia's shipyards get orders for 15 million a month.", ru: "Никого не спасают. Российские верфи получают заказы на 15 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 15}
            - shift: {affinity: [RUS, UNI], by: 0.1, lasting: true}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "The knocking stops while you are on holiday.", ru: "Стук стихает, пока вы в отпуске."}
      do: [{shift: {variable: goodwill, by: -0.04}}]

  geneva-seat:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2002-01-01
    rate: 0.1
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "One seat in Geneva", ru: "Одно место в Женеве"}
    text: {en: "The World Trade Organization will admit the Union as one market, if you can answer for the tariffs of all its republics. Russia's car plants would not survive it. The south's cotton and metal would sell.", ru: "ВТО примет Союз как единый рынок, если вы отвечаете за тарифы всех республик. Российские автозаводы этого не переживут. Хлопок и металл юга найдут сбыт."}
    stake: {en: "Trade or Togliatti", ru: "Торговля или Тольятти"}
    answers:
      join:
        title: {en: "Sign as one market", ru: "Подписать как единый рынок"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Trade brings 30 million a month. The republics gain, and Russia's factory towns lose.", ru: "Торговля даёт 30 миллионов в месяц. Республики выигрывают, российские моногорода теряют."}
          do:
            - shift: {revenue: union, by: 30}
            - shift: {variable: goodwill, by: 0.03}
            - shift: {opinion: [RUS, USS], by: -0.07}
      each:
        title: {en: "Let each republic apply alone", ru: "Пусть каждая вступает сама"}
        act: talk
        works:
          says: {en: "Russia's government is obliged. The others learn to negotiate without you.", ru: "Правительство России признательно. Остальные учатся договариваться без вас."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {variable: goodwill, by: -0.03}
    leave:
      says: {en: "The working party meets again next year.", ru: "Рабочая группа соберётся через год."}

  end-the-draft:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2005-01-01
    rate: 0.1
    once: true
    calls: home
    when: "commands(UNI, moscow-district)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The spring call-up", ru: "Весенний призыв"}
    text: {en: "One young man in ten answers the Union's call-up, and the rest have a doctor's note. Volunteers would have to be paid. The barracks are also the last place where a Tajik meets a Belarusian.", ru: "По союзной повестке приходит один из десяти, у остальных справка. Добровольцам придётся платить. Но казарма осталась последним местом, где таджик встречает белоруса."}
    stake: {en: "The cost of a willing army", ru: "Цена добровольной армии"}
    answers:
      pay:
        title: {en: "Pay volunteers", ru: "Платить добровольцам"}
        act: money
        works:
          says: {en: "Every mother in the Union approves. It costs 45 million a month.", ru: "Одобряет каждая мать в Союзе. Это стоит 45 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 45}
            - shift: {variable: goodwill, by: 0.05}
      sell:
        title: {en: "Sell exemptions openly", ru: "Открыто продавать отсрочки"}
        act: law
        works:
          says: {en: "It brings 25 million a month. Only the poor south serves.", ru: "Это даёт 25 миллионов в месяц. Служит только бедный юг."}
          do:
            - shift: {revenue: union, by: 25}
            - shift: {opinion: [TJK, USS], by: -0.07}
            - shift: {opinion: [KGZ, USS], by: -0.07}
            - shift: {opinion: [UZB, USS], by: -0.05}
    leave:
      says: {en: "The doctors prosper.", ru: "Врачи богатеют."}

  windfall:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.06
    when: "variable(oil-price) == 1 and balance(union) >= 600"
    place: capital
    speaker: {office: minister}
    title: {en: "Fat years", ru: "Тучные годы"}
    text: {en: "Oil is dear, and for once the till is not empty. The railways want a fast line from Minsk to Tashkent. Your finance minister wants to pay off the Western banks before the price falls.", ru: "Нефть дорога, и касса в кои-то веки не пуста. Железнодорожники хотят скоростную линию от Минска до Ташкента. Министр финансов хочет расплатиться с банками, пока цена не упала."}
    stake: {en: "Something to show, or something saved", ru: "Что показать или что сберечь"}
    answers:
      build:
        title: {en: "Build", ru: "Строить"}
        act: aid
        works:
          says: {en: "It costs 600 million, and has the Union's name on every station.", ru: "Это стоит 600 миллионов, зато имя Союза на каждом вокзале."}
          do:
            - shift: {balance: union, by: -600}
            - shift: {variable: goodwill, by: 0.04}
      repay:
        title: {en: "Repay the banks", ru: "Расплатиться с банками"}
        act: money
        works:
          says: {en: "It costs 600 million, and saves 15 million a month.", ru: "Это стоит 600 миллионов и сберегает 15 миллионов в месяц."}
          do:
            - shift: {balance: union, by: -600}
            - shift: {spending: union, by: -15}
        when: "spending(union) >= 15"
      return:
        title: {en: "Hand it back to Russia", ru: "Вернуть России"}
        act: pledge
        works:
          says: {en: "It costs 400 million. Russia's government is astonished.", ru: "Это стоит 400 миллионов. Правительство России изумлено."}
          do:
            - shift: {balance: union, by: -400}
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.03}
    leave:
      says: {en: "The money stays in the till.", ru: "Деньги остаются в кассе."}

  steppe-banks:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2007-01-01
    rate: 0.08
    once: true
    when: "member(KAZ, USS) and variable(oil-price) == 0"
    place: capital
    speaker: {office: minister}
    title: {en: "Queues in Alma-Ata", ru: "Очереди в Алма-Ате"}
    text: {en: "Kazakhstan's banks borrowed dollars and lent them for flats that nobody has finished. The savers' books have the Union's crest on the cover. Russians ask why that is their problem.", ru: "Банки Казахстана заняли доллары и раздали их на недостроенные квартиры. На сберкнижках вкладчиков герб Союза. Россияне спрашивают, при чём тут они."}
    stake: {en: "What the crest is worth", ru: "Чего стоит герб"}
    answers:
      rescue:
        title: {en: "Guarantee every deposit", ru: "Гарантировать все вклады"}
        act: aid
        works:
          says: {en: "It costs 700 million. Savers everywhere take note, and so do Russian taxpayers.", ru: "Это стоит 700 миллионов. Вкладчики повсюду это запомнят, как и российские налогоплательщики."}
          do:
            - shift: {balance: union, by: -700}
            - shift: {opinion: [KAZ, USS], by: 0.08}
            - shift: {variable: goodwill, by: 0.02}
            - shift: {opinion: [RUS, USS], by: -0.04}
      refuse:
        title: {en: "Let Kazakhstan pay", ru: "Пусть платит Казахстан"}
        act: law
        works:
          says: {en: "Russians approve. Kazakhstan borrows from China.", ru: "Россияне одобряют. Казахстан занимает у Китая."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.03}
            - shift: {opinion: [KAZ, USS], by: -0.08}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
    leave:
      says: {en: "The queues go round the block.", ru: "Очереди огибают квартал."}
      do: [{shift: {opinion: [KAZ, USS], by: -0.05}}]

  dot-su:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2010-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "Who holds the switch?", ru: "У кого рубильник?"}
    text: {en: "The Union's internet is one network, and the southern presidents are mocked on it daily from Moscow. They want a switch each. The young, who like little else about the Union, like this.", ru: "Интернет в Союзе общий, и южных президентов в нём ежедневно высмеивают из Москвы. Каждый хочет свой рубильник. Молодёжи в Союзе мало что нравится, а это нравится."}
    stake: {en: "The presidents or their young", ru: "Президенты или их молодёжь"}
    answers:
      open:
        title: {en: "Keep one open network", ru: "Сохранить единую открытую сеть"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The young are grateful. Tashkent and Ashgabat are angry and less secure.", ru: "Молодёжь благодарна. Ташкент и Ашхабад злятся и теряют уверенность."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {stability: UZB, by: -0.05}
            - shift: {grievance: [UZB, UNI], by: 0.2}
            - shift: {grievance: [TKM, UNI], by: 0.2}
      switch:
        title: {en: "Give each its switch", ru: "Дать каждому по рубильнику"}
        act: pledge
        works:
          says: {en: "The southern governments owe you. Their students do not.", ru: "Южные правительства вам обязаны. Их студенты нет."}
          do:
            - shift: {debt: [UZB, UNI], by: 0.3}
            - shift: {debt: [TKM, UNI], by: 0.3}
            - shift: {debt: [TJK, UNI], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "The cable to Ashgabat is cut by a digger.", ru: "Кабель на Ашхабад перерубает экскаватор."}

  world-cup:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2014-01-01
    rate: 0.1
    once: true
    calls: home
    place: capital
    speaker: {office: envoy}
    title: {en: "Eleven stadiums", ru: "Одиннадцать стадионов"}
    text: {en: "The Union can have the football World Cup. Russia has the cities and the hotels. Every other republic has a president who has already chosen his seat.", ru: "Союз может получить чемпионат мира по футболу. У России есть города и гостиницы. В каждой другой республике есть президент, уже выбравший себе ложу."}
    stake: {en: "A month of being one country", ru: "Месяц жизни одной страной"}
    answers:
      all:
        title: {en: "A stadium in every republic", ru: "По стадиону каждой республике"}
        act: aid
        works:
          says: {en: "It costs 900 million, and for a month everybody waves the same flag.", ru: "Это стоит 900 миллионов, и целый месяц все машут одним флагом."}
          do:
            - shift: {balance: union, by: -900}
            - shift: {variable: goodwill, by: 0.06}
      russia:
        title: {en: "Let Russia host and pay", ru: "Пусть принимает и платит Россия"}
        act: talk
        works:
          says: {en: "Russians enjoy it. The others watch on television.", ru: "Россияне довольны. Остальные смотрят по телевизору."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "The bid arrives a day late.", ru: "Заявка опаздывает на день."}

  arctic-shelf:
    bookmark: the-union-that-stayed
    seats: [UNI, RUS]
    since: 2016-01-01
    rate: 0.1
    once: true
    when: "present(UNI) and member(RUS, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Gas beyond the shore", ru: "Газ за линией берега"}
    text: {en: "The treaty deals with what lies under the republics, and says nothing of the seabed. The ice is retreating from a great deal of gas. Both governments in Moscow have drafted a licence.", ru: "Договор говорит о недрах республик и молчит о морском дне. Лёд отступает, открывая очень много газа. Лицензию подготовили оба московских правительства."}
    stake: {en: "The last undivided property", ru: "Последнее неподелённое имущество"}
    answers:
      union:
        title: {en: "Call the seabed the Union's", ru: "Признать дно союзным"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The Union earns 60 million a month. Russians feel robbed.", ru: "Союз получает 60 миллионов в месяц. Россияне чувствуют себя ограбленными."}
          do:
            - shift: {revenue: union, by: 60}
            - shift: {opinion: [RUS, USS], by: -0.07}
            - shift: {legitimacy: RUS, by: -0.03}
      russia:
        title: {en: "Call it Russia's", ru: "Признать его российским"}
        act: pledge
        works:
          says: {en: "Russians are content. The republics without a coast are not.", ru: "Россияне довольны. Республики без побережья нет."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.07}
            - shift: {variable: goodwill, by: -0.03}
            - shift: {legitimacy: RUS, by: 0.03}
    leave:
      says: {en: "Two licences are issued for the same field.", ru: "На одно месторождение выданы две лицензии."}
      do: [{shift: {grievance: [RUS, UNI], by: 0.1}}]

  vaccine:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2020-01-01
    rate: 0.15
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The first million doses", ru: "Первый миллион доз"}
    text: {en: "An epidemic has closed the borders between the republics for the first time. A Union institute in Moscow has a vaccine, and enough of it for one republic or for everybody's doctors.", ru: "Эпидемия впервые закрыла границы между республиками. У союзного института в Москве есть вакцина, и её хватит либо на одну республику, либо на врачей во всех."}
    stake: {en: "Who comes first", ru: "Кто первый"}
    answers:
      heads:
        title: {en: "Share it by population", ru: "Делить по числу жителей"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "The republics will remember it. Muscovites wait, and complain.", ru: "Республики это запомнят. Москвичи ждут и жалуются."}
          do:
            - shift: {variable: goodwill, by: 0.05}
            - shift: {opinion: [RUS, USS], by: -0.07}
      russia:
        title: {en: "Russia first, since it paid", ru: "Сначала России: она платила"}
        act: pledge
        works:
          says: {en: "Russians approve. The south buys Chinese.", ru: "Россияне одобряют. Юг покупает китайскую."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {variable: goodwill, by: -0.04}
    leave:
      says: {en: "It goes to those who know somebody.", ru: "Она достаётся тем, у кого есть знакомые."}
      do: [{shift: {variable: goodwill, by: -0.02}}]

  tashkent-wavers:
    bookmark: the-union-that-stayed
    seats: [UNI, KAZ, RUS]
    rate: 0.08
    when: "member(me, USS) and member(UZB, USS) and (opinion(UZB, USS) + variable(goodwill)) < 0.5"
    place: Tashkent
    speaker: {office: envoy}
    title: {en: "Tashkent does its sums", ru: "Ташкент считает"}
    text: {en: "Uzbekistan's newspapers have started to print what its gold and cotton would earn abroad. Nothing appears in them by accident. If it leaves, the Union loses the heart of Central Asia.", ru: "Газеты Узбекистана стали печатать, сколько принесли бы его золото и хлопок за границей. Случайно там не печатают ничего. С его уходом Союз потеряет сердце Средней Азии."}
    stake: {en: "The largest republic of the south", ru: "Крупнейшая республика юга"}
    answers:
      buy:
        title: {en: "Buy its cotton at the world price", ru: "Купить хлопок по мировой цене"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The articles stop.", ru: "Статьи прекращаются."}
          do: [{shift: {opinion: [UZB, USS], by: 0.11}}]
      office:
        title: {en: "Back an Uzbek as Union premier", ru: "Поддержать узбека в премьеры Союза"}
        act: pledge
        costs: {influence: 2}
        works:
          says: {en: "Tashkent is flattered. Russians are not.", ru: "Ташкент польщён. Россияне нет."}
          do:
            - shift: {opinion: [UZB, USS], by: 0.12}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: {en: "The articles get longer.", ru: "Статьи становятся длиннее."}

  kyiv-discount:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1995-01-01
    rate: 0.015
    when: "status(UKR, USS) == 'outside' and variable(gas-debt) > 0.4"
    place: Kyiv
    speaker: {office: minister of energy}
    title: {en: "Kyiv cannot pay", ru: "Киеву нечем платить"}
    text: {en: "Ukraine is behind with its gas bill again, and asks the Kremlin to speak to Russia. The republics that stayed are watching to see whether leaving costs anything.", ru: "Украина снова задолжала за газ и просит Кремль поговорить с Россией. Оставшиеся республики смотрят, стоит ли чего-нибудь уход."}
    stake: {en: "The price of being outside", ru: "Цена жизни снаружи"}
    answers:
      cover:
        title: {en: "Pay part of it", ru: "Оплатить часть долга"}
        act: aid
        works:
          says: {en: "It costs 300 million. Ukrainians think better of the Union.", ru: "Это стоит 300 миллионов. Украинцы думают о Союзе лучше."}
          do:
            - shift: {balance: union, by: -300}
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {opinion: [UKR, USS], by: 0.08}
            - shift: {debt: [UKR, UNI], by: 0.3}
      example:
        title: {en: "Make an example of it", ru: "Сделать из неё пример"}
        act: law
        works:
          says: {en: "The republics count their blessings. Kyiv will not forget.", ru: "Республики ценят то, что имеют. Киев не забудет."}
          do:
            - shift: {variable: goodwill, by: 0.02}
            - shift: {grievance: [UKR, UNI], by: 0.3}
            - shift: {variable: nato_weight, by: 0.04}
    leave:
      says: {en: "You say that it is a commercial matter.", ru: "Вы говорите, что это спор хозяйствующих субъектов."}
