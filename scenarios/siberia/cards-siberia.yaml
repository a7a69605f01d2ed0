# yaml-language-server: $schema=../scenario.schema.json
# Siberia's cards: ships, the Politburo and Manchuria. All are invented.
cards:
  the-frozen-fleet:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2010-03-01
    once: true
    place: Sovetskaya Gavan
    speaker: {office: minister}
    title: {en: "Hulls in the ice", ru: "Корпуса во льдах"}
    text: {en: "Nine freighters have lain in the Sea of Okhotsk since 1983, with their crews. The yard could make one convoy of them, if it gets the steel that was promised to Krasnoyarsk's housing.", ru: "Девять сухогрузов стоят в Охотском море с 1983 года, вместе с экипажами. Верфь соберёт из них один конвой, если получит сталь, обещанную красноярским новостройкам."}
    stake: {en: "A seventh convoy", ru: "Седьмой конвой"}
    answers:
      refit:
        title: {en: "Refit them", ru: "Отремонтировать"}
        act: money
        costs: {treasury: 3}
        days: 120
        works:
          says: {en: "One more convoy is afloat. Families stay in their barracks another winter.", ru: "На плаву ещё один конвой. Семьи зимуют в бараках ещё год."}
          do: [{shift: {lift: SIB, by: 1}}, {shift: {variable: politburo, by: -6}}, {shift: {legitimacy: me, by: -0.03}}]
      scrap:
        title: {en: "Cut them up for housing", ru: "Пустить на металл для жилья"}
        act: home
        works:
          says: {en: "The crews are buried and the steel goes into flats. The allies hear of it.", ru: "Экипажи похоронены, сталь пошла на дома. Союзники об этом узнали."}
          do: [{shift: {variable: politburo, by: 6}}, {shift: {credibility: alliance, by: -0.03}}]
    leave: {says: {en: "The ships stay in the ice.", ru: "Суда остаются во льдах."}}

  the-songhua-line:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2011-01-01
    rate: 0.15
    calls: threat
    place: Qiqihar
    speaker: {office: commander}
    when: "not flag(songhua-fortified) and not flag(manchuria-lost) and not fired(manchuria)"
    title: {en: "Bunkers or barracks", ru: "Доты или казармы"}
    text: {en: "The Manchurian command wants concrete, and land for veterans who would man it. The cement is already on the quay, addressed to the alliance's barracks in Cuba.", ru: "Маньчжурское командование просит бетон и землю для ветеранов, которые сядут в доты. Цемент уже на причале, но адресован казармам союза на Кубе."}
    stake: {en: "Which frontier gets the cement", ru: "Какой границе достанется цемент"}
    answers:
      fortify:
        title: {en: "Build the Songhua line", ru: "Строить Сунгарийскую линию"}
        act: arms
        costs: {treasury: 2}
        days: 90
        works:
          says: {en: "The line is built and settled. The joint force stays in tents.", ru: "Линия построена и заселена. Объединённые силы остаются в палатках."}
          do: [{set: {flag: songhua-fortified, to: true}}, {shift: {interoperability: alliance, by: -0.06}}, {shift: {affinity: [me, CUB], by: -0.05}}]
      cuba:
        title: {en: "Let it sail", ru: "Пусть плывёт"}
        act: aid
        works:
          says: {en: "The cement sails. The Manchurian secretaries complain to the Politburo.", ru: "Цемент уплыл. Маньчжурские секретари жалуются в Политбюро."}
          do: [{shift: {interoperability: alliance, by: 0.08}}, {shift: {affinity: [me, CUB], by: 0.05}}, {shift: {variable: politburo, by: -3}}]
    leave: {says: {en: "The cement sets on the quay.", ru: "Цемент каменеет на причале."}}

  an-envoy-in-yellow:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2013-06-01
    rate: 0.08
    once: true
    calls: threat
    place: Qiqihar
    speaker: {office: envoy, of: IMC}
    when: "not fired(manchuria)"
    title: {en: "The Emperor's terms", ru: "Условия императора"}
    text: {en: "Imperial China would leave the border alone for half of Daqing's oil. That half is what you send to Cuba. Your ministers cannot agree whether this is a treaty or a tribute.", ru: "Императорский Китай оставит границу в покое за половину нефти Дацина. Именно эту половину вы шлёте на Кубу. Министры спорят, договор это или дань."}
    stake: {en: "Manchuria, or Cuba's oil", ru: "Маньчжурия или нефть для Кубы"}
    answers:
      share:
        title: {en: "Share the oilfield", ru: "Поделить промыслы"}
        act: money
        costs: {influence: 2}
        when: "supply(cuba-oil) >= 2"
        works:
          says: {en: "China will not attack. Cuba loses a convoy, and the Politburo its temper.", ru: "Китай не нападёт. Куба теряет конвой, а Политбюро терпение."}
          do: [{set: {flag: chinese-pact, to: true}}, {settle: {between: [IMC, SIB]}}, {shift: {supply: cuba-oil, by: -1}}, {shift: {grievance: [CUB, me], by: 0.25}}, {shift: {variable: politburo, by: -10}}]
      parade:
        title: {en: "Show him a parade", ru: "Показать ему парад"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "He counted the tanks, and which of them were towed.", ru: "Он сосчитал танки, и отдельно те, что шли на буксире."}
          do: [{shift: {readiness: me, by: 0.05}}, {shift: {variable: politburo, by: 4}}, {shift: {grievance: [IMC, me], by: 0.15}}]
    leave: {says: {en: "The envoy goes home.", ru: "Посланник уезжает."}}

  diesel-for-the-harvest:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2011-07-01
    calls: home
    place: Abakan
    speaker: {office: minister of energy}
    when: "month >= 7 and month <= 9 and supply(cuba-oil) > 0"
    title: {en: "Wheat under the snow", ru: "Пшеница под снегом"}
    text: {en: "Summers have been short since the war. The combines in Khakassia have diesel for nine days, and the harvest takes twenty. A full tanker is about to leave for Cuba.", ru: "После войны лето короткое. У комбайнов в Хакасии солярки на девять дней, а уборка идёт двадцать. На Кубу вот-вот уйдёт полный танкер."}
    stake: {en: "Bread here, or light there", ru: "Хлеб здесь или свет там"}
    answers:
      unload:
        title: {en: "Pump it back ashore", ru: "Слить обратно"}
        act: home
        works:
          says: {en: "The harvest is in. Cuba is a month's fuel short.", ru: "Урожай убран. У Кубы на месяц меньше топлива."}
          do: [{shift: {stock: cuba-fuel, by: -1}}, {shift: {variable: politburo, by: 6}}, {shift: {grievance: [CUB, me], by: 0.1}}]
      scythes:
        title: {en: "Send students with scythes", ru: "Послать студентов с косами"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "The tanker sails. The students will remember this autumn.", ru: "Танкер ушёл. Студенты эту осень запомнят."}
          do: [{shift: {legitimacy: me, by: -0.03}}, {shift: {debt: [CUB, me], by: 0.15}}]
    leave: {says: {en: "The tanker sails and the snow comes.", ru: "Танкер ушёл, снег выпал."}, do: [{shift: {variable: politburo, by: -4}}]}

  world-prices:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2012-09-01
    rate: 0.12
    place: capital
    speaker: {office: minister of energy}
    when: "supply(cuba-oil) >= 2"
    title: {en: "An audit of friendship", ru: "Ревизия дружбы"}
    text: {en: "Gosplan has worked out what Cuba pays for its oil: one orange for each barrel, and the oranges arrive rotten. The island could burn cane waste instead, if somebody gave it boilers.", ru: "Госплан подсчитал, сколько Куба платит за нефть: по апельсину за баррель, и апельсины приходят гнилыми. Остров мог бы жечь жмых тростника, если дать ему котлы."}
    stake: {en: "One of Cuba's two convoys", ru: "Один из двух кубинских конвоев"}
    answers:
      boilers:
        title: {en: "Send boilers, then halve the oil", ru: "Дать котлы и урезать нефть вдвое"}
        act: money
        costs: {treasury: 3}
        when: "stock_use(cuba-fuel) > 0.8"
        days: 120
        works:
          says: {en: "Cuba burns cane and can just live on one convoy.", ru: "Куба жжёт тростник и едва обходится одним конвоем."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.4}}, {shift: {supply: cuba-oil, by: -1}}, {shift: {dependence: [CUB, me], by: -0.15, lasting: true}}]
      cut:
        title: {en: "Just halve the oil", ru: "Просто урезать вдвое"}
        act: home
        works:
          says: {en: "One convoy is free. Cuba must find the difference itself.", ru: "Один конвой свободен. Разницу Куба пусть ищет сама."}
          do: [{shift: {supply: cuba-oil, by: -1}}, {shift: {variable: politburo, by: 6}}, {shift: {grievance_with: [CUB, CSTO], by: 0.2}}, {shift: {grievance: [CUB, me], by: 0.2}}]
    leave: {says: {en: "The audit circulates in the Politburo.", ru: "Ревизия ходит по Политбюро."}, do: [{shift: {variable: politburo, by: -2}}]}

  steam-from-momotombo:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2014-01-01
    rate: 0.1
    place: Managua
    speaker: {office: ambassador, of: NIC}
    when: "supply(nicaragua-oil) > 0 and stock_use(nicaragua-fuel) > 0"
    title: {en: "Steam from Momotombo", ru: "Пар Момотомбо"}
    text: {en: "Your engineers from Kamchatka say that Nicaragua's volcanoes could power the whole country. It would take every turbine that you build this year, and a Nicaragua that needs no tankers needs you less.", ru: "Ваши камчатские инженеры говорят, что вулканы Никарагуа дадут ток всей стране. На это уйдут все турбины этого года, а Никарагуа без танкеров будет меньше нуждаться в вас."}
    stake: {en: "A convoy freed, a client lost", ru: "Свободный конвой, свободный клиент"}
    answers:
      turbines:
        title: {en: "Send the turbines", ru: "Отправить турбины"}
        act: money
        costs: {treasury: 4}
        days: 120
        works:
          says: {en: "Nicaragua runs on steam. Its convoy is free.", ru: "Никарагуа живёт на паре. Её конвой свободен."}
          do: [{set: {stock_use: nicaragua-fuel, to: 0.01}}, {set: {supply: nicaragua-oil, to: 0}}, {shift: {dependence: [NIC, me], by: -0.3, lasting: true}}, {shift: {affinity: [me, NIC], by: 0.1}}]
      irkutsk:
        title: {en: "Install them in Irkutsk", ru: "Поставить их в Иркутске"}
        act: home
        works:
          says: {en: "Irkutsk has trams again. Managua has the brochure.", ru: "В Иркутске снова ходят трамваи. В Манагуа остался проспект."}
          do: [{shift: {variable: politburo, by: 4}}, {shift: {affinity: [me, NIC], by: -0.08}}]
    leave: {says: {en: "The study is filed.", ru: "Доклад подшит в дело."}}

  arms-for-addis:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2011-03-01
    rate: 0.08
    place: Addis Ababa
    speaker: {office: ambassador, of: ETH}
    when: "status(ETH, CSTO) == 'partner' and not flag(african-convoy)"
    title: {en: "Coffee for tanks", ru: "Кофе за танки"}
    text: {en: "The African Marxists want two hundred of the tanks that were parked for a war in Germany. They will pay in gold and coffee. Massawa is a long way, and it would take a convoy for about a year.", ru: "Африканские марксисты просят двести танков из тех, что берегли для войны в Германии. Платят золотом и кофе. До Массауа далеко, конвой уйдёт примерно на год."}
    stake: {en: "Money, for a convoy", ru: "Деньги в обмен на конвой"}
    answers:
      sell:
        title: {en: "Ship the tanks", ru: "Отправить танки"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "A convoy is assigned to Africa. The Politburo has real coffee.", ru: "Конвой выделен для Африки. В Политбюро пьют настоящий кофе."}
          do: [{set: {flag: african-convoy, to: true}}, {shift: {variable: politburo, by: 5}}, {shift: {readiness: ETH, by: 0.1}}]
      manuals:
        title: {en: "Send instructors only", ru: "Послать только инструкторов"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Twelve instructors go, with pictures of tanks.", ru: "Едут двенадцать инструкторов с плакатами танков."}
          do: [{shift: {affinity: [me, ETH], by: 0.05}}, {shift: {readiness: SSD, by: 0.05}}]
    leave: {says: {en: "Addis Ababa is offended.", ru: "Аддис-Абеба обижена."}, do: [{shift: {affinity: [me, ETH], by: -0.1}}]}

  the-lock-keepers:
    bookmark: an-ocean-away
    seats: [SIB]
    rate: 0.15
    place: capital
    speaker: {office: ambassador, of: BRA}
    when: "variable(canal-quarrel) >= 2 and not flag(canal-closed)"
    title: {en: "What is under the tarpaulin", ru: "Что под брезентом"}
    text: {en: "A pilot in the Panama Canal lifted a tarpaulin marked as farm machinery and found a howitzer. The Confederation wants its own inspectors on board from Balboa to Colón.", ru: "Лоцман в Панамском канале приподнял брезент с надписью «сельхозтехника» и нашёл гаубицу. Конфедерация хочет держать на борту своих инспекторов от Бальбоа до Колона."}
    stake: {en: "The canal", ru: "Канал"}
    answers:
      inspectors:
        title: {en: "Let them aboard", ru: "Пустить их на борт"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The quarrel cools. The navy calls it a humiliation.", ru: "Спор остывает. Флот называет это унижением."}
          do: [{shift: {variable: canal-quarrel, by: -2}}, {shift: {variable: politburo, by: -5}}]
      furs:
        title: {en: "Pay higher tolls, in sable", ru: "Платить больше, соболями"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The pilots stop lifting things.", ru: "Лоцманы перестали заглядывать под брезент."}
          do: [{shift: {variable: canal-quarrel, by: -1}}]
      refuse:
        title: {en: "It is farm machinery", ru: "Это сельхозтехника"}
        act: arms
        works:
          says: {en: "The Politburo laughs. Brasília does not.", ru: "Политбюро смеётся. Бразилиа нет."}
          do: [{shift: {variable: canal-quarrel, by: 1}}, {shift: {variable: politburo, by: 4}}]
    leave: {says: {en: "The note goes unanswered.", ru: "Нота остаётся без ответа."}, do: [{shift: {variable: canal-quarrel, by: 1}}]}

  counting-hands:
    bookmark: an-ocean-away
    seats: [SIB]
    rate: 0.5
    calls: home
    place: capital
    speaker: {office: chief of staff}
    when: "variable(politburo) < 42"
    title: {en: "Counting hands", ru: "Подсчёт рук"}
    text: {en: "Five of the eleven have been to the same dacha on the Mana. They say that you care more for Cubans than for Kuzbass miners. Six hands are enough to retire you.", ru: "Пятеро из одиннадцати побывали на одной и той же даче на Мане. Говорят, кубинцы вам дороже кузбасских шахтёров. Для вашей отставки хватит шести рук."}
    stake: {en: "Your office", ru: "Ваш пост"}
    answers:
      shops:
        title: {en: "Fill the shops in their regions", ru: "Наполнить магазины в их областях"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Sausage appears in five regions.", ru: "В пяти областях появилась колбаса."}
          do: [{shift: {variable: politburo, by: 10}}]
      speech:
        title: {en: "Promise that Siberia comes first", ru: "Обещать: сначала Сибирь"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "The hall applauds. The allies read the speech too.", ru: "Зал аплодирует. Союзники тоже прочли речь."}
          do: [{shift: {variable: politburo, by: 10}}, {shift: {credibility: alliance, by: -0.08}}, {shift: {grievance_with: [CUB, CSTO], by: 0.1}}, {shift: {grievance_with: [NIC, CSTO], by: 0.1}}, {shift: {grievance_with: [DOM, CSTO], by: 0.1}}]
      embassies:
        title: {en: "Make two of them ambassadors", ru: "Отправить двоих послами"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "They sail for Asmara. The apparatus is frightened.", ru: "Они отплыли в Асмэру. Аппарат напуган."}
          do: [{shift: {variable: politburo, by: 12}}, {shift: {stability: me, by: -0.05}}]
    leave: {says: {en: "They meet again.", ru: "Они собираются снова."}, do: [{shift: {variable: politburo, by: -2}}]}

  the-transferable-rouble:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2013-03-01
    rate: 0.12
    once: true
    place: capital
    speaker: {office: minister}
    when: "member(SIB, CSTO) and not fired(succession)"
    title: {en: "Eleven tonnes of nickel", ru: "Одиннадцать тонн никеля"}
    text: {en: "Trade in the alliance is barter: a lathe costs eleven tonnes of nickel or a ship's hold of bananas. A clearing bank would be a first step to an economic union, and Siberia would have to stand behind it.", ru: "Торговля в союзе меновая: станок стоит одиннадцать тонн никеля или трюм бананов. Расчётный банк стал бы шагом к экономическому союзу, но отвечать по его долгам будет Сибирь."}
    stake: {en: "The union promised in 2009", ru: "Союз, обещанный в 2009 году"}
    answers:
      bank:
        title: {en: "Found the bank", ru: "Учредить банк"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The bank opens on Yakutian gold. The allies are in its debt at once.", ru: "Банк открыт на якутское золото. Союзники сразу у него в долгу."}
          do: [{shift: {variable: common-plans, by: 2}}, {shift: {debt: [CUB, me], by: 0.2}}, {shift: {debt: [DOM, me], by: 0.2}}, {shift: {debt: [NIC, me], by: 0.2}}, {shift: {variable: politburo, by: -3}}]
      barter:
        title: {en: "Raise the price of lathes", ru: "Поднять цену на станки"}
        act: home
        works:
          says: {en: "A lathe now costs fourteen tonnes.", ru: "Станок теперь стоит четырнадцать тонн."}
          do: [{shift: {treasury: me, by: 150}}, {shift: {opinion: [DOM, CSTO], by: -0.06}}, {shift: {opinion: [NIC, CSTO], by: -0.06}}]
    leave: {says: {en: "The bananas keep coming.", ru: "Бананы продолжают поступать."}}

  the-letter-from-rivas:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2011-10-01
    rate: 0.15
    place: Rivas
    speaker: {office: commander}
    when: "base_open(garrison-rivas)"
    title: {en: "Four years in Rivas", ru: "Четыре года в Ривасе"}
    text: {en: "The garrison was sent for eighteen months. Its men have malaria, Nicaraguan wives and no boots. Their mothers have written to the Politburo, and the convoy that feeds them is needed elsewhere.", ru: "Гарнизон посылали на полтора года. У солдат малярия, никарагуанские жёны и нет сапог. Их матери написали в Политбюро, а конвой, который их кормит, нужен в другом месте."}
    stake: {en: "A convoy, and Nicaragua's faith", ru: "Конвой и доверие Никарагуа"}
    answers:
      home:
        title: {en: "Bring them home", ru: "Вернуть их домой"}
        act: home
        works:
          says: {en: "The garrison is gone and its convoy is free. Managua feels deserted.", ru: "Гарнизон ушёл, конвой свободен. Манагуа чувствует себя брошенной."}
          do: [{base: {base: garrison-rivas, state: close}}, {shift: {variable: brigades-overseas, by: -1}}, {shift: {variable: politburo, by: 5}}, {shift: {grievance_with: [NIC, CSTO], by: 0.2}}]
      rotate:
        title: {en: "Send fresh men and quinine", ru: "Послать смену и хинин"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "The garrison stays. Other mothers begin to write.", ru: "Гарнизон остаётся. Писать начинают другие матери."}
          do: [{shift: {opinion: [NIC, CSTO], by: 0.08}}, {shift: {variable: politburo, by: -2}}]
    leave: {says: {en: "The letters pile up.", ru: "Письма копятся."}, do: [{shift: {variable: politburo, by: -3}}]}

  a-boat-in-the-bay:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2015-02-01
    rate: 0.08
    once: true
    calls: threat
    place: Sovetskaya Gavan
    speaker: {office: commander}
    when: "not flag(bloc-war)"
    title: {en: "The last missile boat", ru: "Последний ракетоносец"}
    text: {en: "One submarine never received its order in 1983. It still has twelve missiles, and a reactor that could power the shipyard for twenty years. Australia offers to pay for taking it apart.", ru: "Одна подводная лодка в 1983 году так и не получила приказа. На ней двенадцать ракет и реактор, который двадцать лет мог бы питать верфь. Австралия готова оплатить разделку."}
    stake: {en: "What Siberia is feared for", ru: "То, за что Сибирь боятся"}
    answers:
      dismantle:
        title: {en: "Give the reactor to the yard", ru: "Отдать реактор верфи"}
        act: law
        costs: {influence: 2}
        days: 120
        works:
          says: {en: "The yard launches a convoy. The marshals do not come to the launch.", ru: "Верфь спускает на воду конвой. Маршалы на спуск не пришли."}
          do: [{shift: {lift: SIB, by: 1}}, {shift: {affinity: [me, ANZ], by: 0.2}}, {shift: {variable: politburo, by: -12}}]
      patrol:
        title: {en: "Send it past Panama, surfaced", ru: "Провести её мимо Панамы"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Everybody has seen it. The allies cheer, and the South is alarmed.", ru: "Её видели все. Союзники ликуют, Юг встревожен."}
          do: [{shift: {credibility: alliance, by: 0.1}}, {shift: {variable: politburo, by: 6}}, {shift: {variable: canal-quarrel, by: 2}}]
    leave: {says: {en: "It stays at its pier.", ru: "Она остаётся у пирса."}}

  children-of-the-ash:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2017-06-01
    rate: 0.15
    once: true
    calls: home
    place: Irkutsk
    speaker: {office: minister}
    when: "member(CUB, CSTO)"
    title: {en: "Children of the fallout", ru: "Дети осадков"}
    text: {en: "In the villages downwind of Novosibirsk one child in nine has a scar on the throat. Cuba offers beaches and surgeons for ten thousand a year. It would like this remembered when oil is discussed.", ru: "В сёлах с подветренной стороны Новосибирска у каждого девятого ребёнка шрам на горле. Куба предлагает пляжи и хирургов для десяти тысяч в год. И просит помнить об этом, когда зайдёт речь о нефти."}
    stake: {en: "What the alliance gives back", ru: "Что союз даёт взамен"}
    answers:
      send:
        title: {en: "Send the children", ru: "Отправить детей"}
        act: pledge
        promise: {to: CUB, give: support, months: 24}
        works:
          says: {en: "They come back brown. For once the alliance is popular.", ru: "Они возвращаются загорелыми. Союз впервые популярен."}
          do: [{shift: {opinion: [me, CSTO], by: 0.15}}, {shift: {variable: politburo, by: 6}}]
      clinic:
        title: {en: "Build a clinic on Baikal", ru: "Построить клинику на Байкале"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The clinic opens, and you owe nobody.", ru: "Клиника открыта, и вы никому не должны."}
          do: [{shift: {legitimacy: me, by: 0.05}}]
    leave: {says: {en: "The children stay at home.", ru: "Дети остаются дома."}, do: [{shift: {legitimacy: me, by: -0.02}}]}

  the-road-west:
    bookmark: an-ocean-away
    seats: [SIB]
    since: 2018-09-01
    rate: 0.15
    once: true
    calls: home
    place: capital
    speaker: {office: commander}
    title: {en: "A light beyond the Urals", ru: "Огонь за Уралом"}
    text: {en: "Scouts have found forty thousand people living in the salt mines near Perm. They ask whether the war is over. Bringing them in would take the fuel set aside for the allies this winter.", ru: "Разведчики нашли в соляных шахтах под Пермью сорок тысяч человек. Те спрашивают, кончилась ли война. Чтобы их вывезти, нужно топливо, отложенное на эту зиму для союзников."}
    stake: {en: "Your own people, or your allies", ru: "Свои или союзники"}
    answers:
      fetch:
        title: {en: "Send the trains", ru: "Послать поезда"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "They blink on the platform at Omsk. Each ally is a month's fuel short.", ru: "Они щурятся на перроне в Омске. У каждого союзника на месяц меньше топлива."}
          do: [{shift: {variable: politburo, by: 10}}, {shift: {legitimacy: me, by: 0.06}}, {shift: {stock: cuba-fuel, by: -1}}, {shift: {stock: nicaragua-fuel, by: -1}}, {shift: {stock: dominican-fuel, by: -1}}]
      drop:
        title: {en: "Send flour and a radio", ru: "Послать муку и рацию"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "They will last until spring. The story gets out.", ru: "До весны они продержатся. История выходит наружу."}
          do: [{shift: {variable: politburo, by: -2}}, {shift: {credibility: alliance, by: 0.03}}]
    leave: {says: {en: "The report is made secret.", ru: "Доклад засекречен."}, do: [{shift: {variable: politburo, by: -5}}]}
