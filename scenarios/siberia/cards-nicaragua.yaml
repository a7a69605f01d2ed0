# yaml-language-server: $schema=../scenario.schema.json
# Nicaragua's cards: the rebels, Nicoya and the railway. All are invented.
cards:
  twenty-five-days:
    bookmark: an-ocean-away
    seats: [NIC]
    opens: true
    until: 2010-04-30
    once: true
    calls: threat
    place: Rivas
    speaker: {office: commander}
    title: {en: "The first twenty-four days", ru: "Первые двадцать четыре дня"}
    text: {en: "The envoy from Krasnoyarsk says that help would take twenty-five days. Your general asks what he is to do for the first twenty-four. His rifles were old in 1979, and the coffee is ripe.", ru: "Посланник из Красноярска говорит, что помощь придёт за двадцать пять суток. Ваш генерал спрашивает, что ему делать первые двадцать четыре. Его винтовки были старыми ещё в 1979 году, а кофе уже поспел."}
    stake: {en: "Holding out alone", ru: "Продержаться одним"}
    answers:
      drill:
        title: {en: "Drill the coffee pickers", ru: "Поставить сборщиков в строй"}
        act: arms
        works:
          says: {en: "The army is readier. Half the coffee rots.", ru: "Армия готова лучше. Половина кофе сгнила."}
          do: [{shift: {readiness: me, by: 0.12}}, {shift: {legitimacy: me, by: -0.04}}]
      cuba:
        title: {en: "Court Cuba, which is near", ru: "Задобрить Кубу, она близко"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Cuba is four days away, and now feels obliged.", ru: "До Кубы четыре дня, и теперь она чувствует себя обязанной."}
          do: [{shift: {debt: [CUB, me], by: 0.3}}, {shift: {affinity: [me, CUB], by: 0.08}}]
    leave: {says: {en: "The coffee is picked.", ru: "Кофе собран."}}

  rebels-in-the-south:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 1
    once: true
    calls: threat
    place: Rivas
    speaker: {office: commander}
    when: "crisis_open(rebels-nicaragua)"
    title: {en: "The road to Rivas", ru: "Дорога на Ривас"}
    text: {en: "The rebels have American rifles older than they are, and new boots from the cocaine trade. The general wants the reserves. The students of León would go too, and not all would come back.", ru: "У мятежников американские винтовки старше их самих и новые ботинки на кокаиновые деньги. Генерал просит резервистов. Пошли бы и студенты Леона, но вернутся не все."}
    stake: {en: "Rivas", ru: "Ривас"}
    answers:
      reserves:
        title: {en: "Call up the reserves", ru: "Призвать резервистов"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "1,200 reservists have joined the fighting.", ru: "В бой вступили 1200 резервистов."}
          do: [{enlist: {of: rebels-nicaragua, men: 1200}}]
      students:
        title: {en: "Close the university", ru: "Закрыть университет"}
        act: home
        works:
          says: {en: "800 volunteers have joined the fighting. León is in mourning already.", ru: "В бой вступили 800 добровольцев. Леон уже в трауре."}
          do: [{enlist: {of: rebels-nicaragua, men: 800}}, {shift: {legitimacy: me, by: -0.06}}]
    leave: {says: {en: "The general makes do.", ru: "Генерал обходится тем, что есть."}}

  boats-on-the-lake:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 1
    calls: threat
    place: San Carlos
    speaker: {office: commander}
    when: "crisis_open(rebels-return)"
    title: {en: "Boats on the lake", ru: "Лодки на озере"}
    text: {en: "The rebels are back, and the fishermen of Solentiname know where they land. They will fight if they get outboard motors and petrol. The ranchers will send their hands if the land reform is forgotten.", ru: "Мятежники вернулись, и рыбаки Солентинаме знают, где они высаживаются. Они будут драться за моторы и бензин. Скотоводы дадут своих людей, если забыть о земельной реформе."}
    stake: {en: "Men, this week", ru: "Люди, на этой неделе"}
    answers:
      boats:
        title: {en: "Fuel the fishermen", ru: "Заправить рыбаков"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "1,000 volunteers have joined the fighting, with a month of your fuel.", ru: "В бой вступила 1000 добровольцев, с месячным запасом вашего топлива."}
          do: [{enlist: {of: rebels-return, men: 1000}}, {shift: {stock: nicaragua-fuel, by: -1}}]
      ranchers:
        title: {en: "Deal with the ranchers", ru: "Договориться со скотоводами"}
        act: pledge
        works:
          says: {en: "1,200 men ride in. The cooperatives feel betrayed.", ru: "Прискакали 1200 человек. Кооперативы считают себя преданными."}
          do: [{enlist: {of: rebels-return, men: 1200}}, {shift: {legitimacy: me, by: -0.06}}]
    leave: {says: {en: "The army fights alone.", ru: "Армия воюет одна."}}

  the-road-to-liberia:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2011-09-01
    rate: 0.3
    calls: threat
    place: Peñas Blancas
    speaker: {office: commander}
    when: "present(NCY) and not crisis_open(rebels-nicaragua) and not crisis_open(rebels-return) and not at_war(NIC, NCY) and (month >= 11 or month <= 2) and not at_war(CRI, NCY) and not flag(rebels-govern)"
    title: {en: "Seventy kilometres", ru: "Семьдесят километров"}
    text: {en: "It is seventy kilometres from the border to Liberia, and the dry season has begun. Guanacaste was Nicaraguan until 1824. No treaty covers a war that you start, and the keepers of the canal are Costa Rica's friends.", ru: "От границы до Либерии семьдесят километров, и начался сухой сезон. До 1824 года Гуанакасте был никарагуанским. На войну, начатую вами, договор не действует, а хозяева канала дружат с Коста-Рикой."}
    stake: {en: "Nicoya", ru: "Никоя"}
    answers:
      march:
        title: {en: "Invade", ru: "Вторгнуться"}
        act: arms
        costs: {treasury: 2, influence: 2}
        when: "stock(nicaragua-fuel) > 2"
        works:
          says: {en: "The order is given. The columns take a month and a half of fuel.", ru: "Приказ отдан. Колонны забирают топливо на полтора месяца."}
          do: [{set: {flag: invasion-ordered, to: true}}, {shift: {stock: nicaragua-fuel, by: -1.5}}, {shift: {grievance: [CRI, me], by: 0.3}}, {shift: {variable: nicoya-trust, by: -2}}]
      market:
        title: {en: "Open a border market instead", ru: "Открыть приграничный рынок"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Nicoya comes to buy salt. Your officers are disgusted.", ru: "Никоя ходит за солью. Офицерам это противно."}
          do: [{shift: {variable: nicoya-trust, by: 1}}, {shift: {stability: me, by: -0.02}}]
    leave: {says: {en: "The plan goes back in the safe.", ru: "План возвращается в сейф."}}

  a-toll-with-an-eagle:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2010-08-01
    rate: 0.12
    once: true
    place: Peñas Blancas
    speaker: {office: minister}
    when: "present(NCY) and not at_war(NIC, NCY)"
    title: {en: "A stamp with an eagle", ru: "Печать с орлом"}
    text: {en: "Whoever drives south pays Nicoya two sacks of beans and gets a stamp with an American eagle. Nicoya's commanders still date their orders by the Reagan administration. They offer to share the toll.", ru: "Кто едет на юг, платит Никое два мешка фасоли и получает печать с американским орлом. Командиры Никои до сих пор датируют приказы по администрации Рейгана. Они предлагают делить пошлину."}
    stake: {en: "Money, or the principle", ru: "Деньги или принцип"}
    answers:
      share:
        title: {en: "Take your share", ru: "Взять свою долю"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "The road is quiet. Siberia asks what it is protecting you from.", ru: "На дороге тихо. Сибирь спрашивает, от кого она вас защищает."}
          do: [{shift: {variable: nicoya-trust, by: 1}}, {shift: {affinity: [me, SIB], by: -0.08}}]
      close:
        title: {en: "Close the road", ru: "Закрыть дорогу"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Nicoya goes hungry and sells its rifles. So do your drivers.", ru: "Никоя голодает и продаёт винтовки. Ваши шофёры тоже голодают."}
          do: [{shift: {readiness: NCY, by: -0.15}}, {shift: {variable: nicoya-trust, by: -1}}, {shift: {legitimacy: me, by: -0.02}}]
    leave: {says: {en: "The drivers go on paying.", ru: "Шофёры платят дальше."}}

  white-cargo:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.6
    once: true
    place: Bluefields
    speaker: {office: commander}
    when: "crisis_open(drug-route)"
    title: {en: "Four tonnes, white", ru: "Четыре тонны белого"}
    text: {en: "The coastguard has taken a schooner with four tonnes of cocaine, bound for Australia. It is worth a year of the health ministry. Siberia's hospitals, which have no anaesthetic, would also like it.", ru: "Береговая охрана взяла шхуну с четырьмя тоннами кокаина для Австралии. Это годовой бюджет минздрава. Не отказались бы и сибирские больницы, где нет обезболивающего."}
    stake: {en: "What becomes of the cargo", ru: "Куда денется груз"}
    answers:
      lose:
        title: {en: "Let it go missing", ru: "Дать ему пропасть"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The treasury is fuller. The traffickers now know your price.", ru: "Казна пополнилась. Торговцы теперь знают вашу цену."}
          do: [{intensify: {of: drug-route, by: 0.1}}, {shift: {stability: me, by: -0.05}}]
      hospitals:
        title: {en: "Ship it to Siberia's surgeons", ru: "Отправить сибирским хирургам"}
        act: aid
        works:
          says: {en: "Krasnoyarsk is grateful. Your own hospitals ask why not them.", ru: "Красноярск благодарен. Ваши больницы спрашивают, почему не им."}
          do: [{shift: {debt: [SIB, me], by: 0.3}}, {shift: {variable: politburo, by: 3}}, {shift: {legitimacy: me, by: -0.02}}]
      burn:
        title: {en: "Burn it before the League's envoy", ru: "Сжечь при посланнике Лиги"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The smoke is seen in San José and Brasília.", ru: "Дым видели в Сан-Хосе и в Бразилиа."}
          do: [{intensify: {of: drug-route, by: -0.1}}, {shift: {affinity: [me, CRI], by: 0.1}}, {shift: {affinity: [me, BRA], by: 0.08}}]
    leave: {says: {en: "The evidence shrinks.", ru: "Вещественное доказательство усыхает."}, do: [{shift: {stability: me, by: -0.02}}]}

  the-miskito-line:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.25
    once: true
    calls: home
    place: Bluefields
    speaker: {office: minister}
    when: "(flag(railway-siberian) or flag(railway-southern)) and not flag(railway-open)"
    title: {en: "Pegs in the Rama forest", ru: "Колышки в лесу рама"}
    text: {en: "The straight line to Bluefields runs through the land of the Rama and the Miskito, who pull up the surveyors' pegs each night. They remember the resettlements of 1982. The way round takes five months longer.", ru: "Прямая на Блуфилдс идёт через земли рама и мискито, и они каждую ночь выдёргивают колышки. Они помнят переселения 1982 года. В обход на пять месяцев дольше."}
    stake: {en: "Time, or the coast's loyalty", ru: "Время или верность побережья"}
    answers:
      straight:
        title: {en: "Build straight, under guard", ru: "Строить напрямик, под охраной"}
        act: arms
        works:
          says: {en: "The work gains two months. The coast hates you again.", ru: "Стройка выигрывает два месяца. Побережье снова вас ненавидит."}
          do: [{shift: {variable: railway-delay, by: -2}}, {shift: {stability: me, by: -0.07}}]
      share:
        title: {en: "Give them a share of the tolls", ru: "Дать им долю сборов"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The pegs stay in. The work goes on as planned.", ru: "Колышки стоят. Стройка идёт по плану."}
          do: [{shift: {stability: me, by: 0.03}}]
    leave: {says: {en: "The engineers take the way round.", ru: "Инженеры идут в обход."}, do: [{shift: {variable: railway-delay, by: 5}}]}

  five-feet:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.15
    once: true
    place: Corinto
    speaker: {office: ambassador, of: SIB}
    when: "flag(railway-siberian) and not flag(railway-open)"
    title: {en: "Rails that tick", ru: "Рельсы, которые щёлкают"}
    text: {en: "The rails come from the dead lines near Sverdlovsk, and a schoolteacher has held a counter to them. Siberia says that the dose is small, by its standards. The track gangs have sat down.", ru: "Рельсы сняты с мёртвых линий под Свердловском, и один учитель поднёс к ним счётчик. Сибирь говорит, что по её меркам доза мала. Путейцы сели и не встают."}
    stake: {en: "The timetable, or the men", ru: "Сроки или люди"}
    answers:
      sort:
        title: {en: "Send the worst ones back", ru: "Худшие отправить обратно"}
        act: law
        works:
          says: {en: "The work loses three months. Siberia is embarrassed.", ru: "Стройка теряет три месяца. Сибири неловко."}
          do: [{shift: {variable: railway-delay, by: 3}}, {shift: {legitimacy: me, by: 0.04}}, {shift: {debt: [SIB, me], by: 0.1}}]
      bonus:
        title: {en: "Pay danger money", ru: "Платить за вредность"}
        act: money
        costs: {treasury: 1}
        works:
          says: {en: "The gangs go back, in gloves.", ru: "Бригады выходят на работу, в перчатках."}
          do: [{shift: {legitimacy: me, by: -0.03}}]
    leave: {says: {en: "The strike drags on.", ru: "Забастовка затягивается."}, do: [{shift: {variable: railway-delay, by: 4}}]}

  a-second-survey:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2012-06-01
    rate: 0.12
    place: Corinto
    speaker: {office: ambassador, of: BRA}
    when: "fired(railway) and not flag(railway-siberian) and not flag(railway-southern)"
    title: {en: "The drawings are still good", ru: "Чертежи ещё годятся"}
    text: {en: "A Brazilian consortium has bought the survey of your railway from an unpaid engineer. It can build the line in about two years. Its condition has not changed: no Siberians in uniform.", ru: "Бразильский консорциум купил изыскания вашей дороги у инженера, которому не заплатили. Он построит её года за два. Условие прежнее: никаких сибиряков в форме."}
    stake: {en: "The railway", ru: "Железная дорога"}
    answers:
      accept:
        title: {en: "Accept", ru: "Согласиться"}
        act: money
        costs: {treasury: 2, influence: 2}
        works:
          says: {en: "Work begins. The Siberians pack.", ru: "Стройка начинается. Сибиряки пакуют вещи."}
          do: [{set: {flag: railway-southern, to: true}}, {set: {flag: railway-late, to: true}}, {base: {base: garrison-rivas, state: close}}, {base: {base: advisers-nicaragua, state: close}}, {shift: {dependence: [me, BRA], by: 0.25, lasting: true}}, {shift: {affinity: [me, SIB], by: -0.2, lasting: true}}]
      expel:
        title: {en: "Expel them as spies", ru: "Выслать их как шпионов"}
        act: arms
        works:
          says: {en: "Krasnoyarsk approves. Brasília takes it out on the ships.", ru: "Красноярск одобряет. Бразилиа отыгрывается на судах."}
          do: [{shift: {debt: [SIB, me], by: 0.2}}, {shift: {variable: canal-quarrel, by: 1}}]
    leave: {says: {en: "The consortium waits.", ru: "Консорциум ждёт."}}

  freight-rates:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.1
    place: Bluefields
    speaker: {office: minister}
    when: "flag(railway-open)"
    title: {en: "What the line may charge", ru: "Почём возить"}
    text: {en: "Your railway is the only way between the oceans that does not belong to the Confederation. Undercut the canal, and the world's freight comes to you. Brasília proposes a gentlemen's agreement on rates.", ru: "Ваша дорога единственный путь между океанами, не принадлежащий Конфедерации. Сбейте цену, и грузы всего мира пойдут к вам. Бразилиа предлагает джентльменское соглашение о тарифах."}
    stake: {en: "Revenue, or a quiet canal", ru: "Доход или спокойный канал"}
    answers:
      undercut:
        title: {en: "Undercut the canal", ru: "Сбить цену"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Australian wool crosses Nicaragua. The Confederation is furious.", ru: "Через Никарагуа идёт австралийская шерсть. Конфедерация в ярости."}
          do: [{shift: {legitimacy: me, by: 0.04}}, {shift: {variable: canal-quarrel, by: 2}}]
      agree:
        title: {en: "Fix the rates together", ru: "Договориться о тарифах"}
        act: talk
        works:
          says: {en: "The quarrel cools. Half your wagons stand idle.", ru: "Спор остывает. Половина вагонов простаивает."}
          do: [{shift: {variable: canal-quarrel, by: -2}}, {shift: {affinity: [me, BRA], by: 0.1}}, {shift: {legitimacy: me, by: -0.02}}]
    leave: {says: {en: "The rates stay as they are.", ru: "Тарифы остаются прежними."}}

  governing-liberia:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.15
    calls: home
    place: Peñas Blancas
    speaker: {office: minister}
    when: "flag(nicoya-nicaraguan)"
    title: {en: "Governing Liberia", ru: "Управлять Либерией"}
    text: {en: "Nicoya turns out to be twenty-five thousand people, no school and nine airstrips. The old commanders offer to keep order if they keep the airstrips. Costa Rica is collecting statements for the League.", ru: "Никоя оказалась двадцатью пятью тысячами человек без единой школы и с девятью аэродромами. Прежние командиры обещают порядок, если аэродромы оставят им. Коста-Рика собирает показания для Лиги."}
    stake: {en: "Keeping what you took", ru: "Удержать взятое"}
    answers:
      schools:
        title: {en: "Send teachers and plough the strips", ru: "Послать учителей, полосы распахать"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "The League's inspectors find little to report.", ru: "Инспекторам Лиги почти нечего доложить."}
          do: [{shift: {grievance: [CRI, me], by: -0.2}}, {shift: {variable: canal-quarrel, by: -1}}]
      commanders:
        title: {en: "Hire the commanders", ru: "Нанять командиров"}
        act: arms
        works:
          says: {en: "Your army gains guides. The airstrips are busy at night.", ru: "У армии появились проводники. По ночам садятся самолёты."}
          do: [{shift: {readiness: me, by: 0.1}}, {shift: {grievance: [CRI, me], by: 0.15}}, {shift: {stability: me, by: -0.03}}]
    leave: {says: {en: "The garrison governs as it likes.", ru: "Гарнизон правит как хочет."}, do: [{shift: {grievance: [CRI, me], by: 0.1}}]}

  the-promised-ballot:
    bookmark: an-ocean-away
    seats: [NIC]
    rate: 0.7
    calls: home
    place: León
    speaker: {office: chief of staff}
    when: "flag(amnesty) and (year == 2011 or year == 2016) and month >= 6 and month <= 10 and not fired(election-lost)"
    title: {en: "The election that you promised", ru: "Обещанные выборы"}
    text: {en: "The amnestied rebels have a party, a song and a southern printing press. You will lose in November if your Home meter is below 45, or if less than two months of fuel are left.", ru: "У амнистированных мятежников есть партия, песня и южная типография. В ноябре вы проиграете, если показатель «Дом» будет ниже 45 или топлива останется меньше чем на два месяца."}
    stake: {en: "November", ru: "Ноябрь"}
    answers:
      roofs:
        title: {en: "Hand out tin roofs", ru: "Раздать кровельное железо"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "It is loud in the rain, and everyone knows who sent it.", ru: "В дождь оно гремит, и все помнят, от кого."}
          do: [{shift: {legitimacy: me, by: 0.08}}]
      cancel:
        title: {en: "Cancel the election", ru: "Отменить выборы"}
        act: arms
        costs: {influence: 2}
        works:
          says: {en: "There will be no vote. The amnestied dig up their rifles.", ru: "Выборов не будет. Амнистированные откапывают винтовки."}
          do: [{set: {flag: amnesty, to: false}}, {shift: {variable: nicoya-trust, by: -3}}, {shift: {legitimacy: me, by: -0.08}}, {shift: {affinity: [me, DOM], by: -0.15}}]
    leave: {says: {en: "You stand on your record.", ru: "Вы идёте на выборы с тем, что есть."}}

  weddings-at-the-fence:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2014-02-01
    rate: 0.06
    once: true
    place: Rivas
    speaker: {office: ambassador, of: SIB}
    when: "affinity(NIC, SIB) > 0.2"
    title: {en: "Blond children in Rivas", ru: "Светлые дети Риваса"}
    text: {en: "There are three hundred children in Rivas with Siberian fathers. Krasnoyarsk, which is short of healthy children, has declared them its citizens and offers to send a ship.", ru: "В Ривасе триста детей от сибирских отцов. Красноярск, где здоровых детей не хватает, объявил их своими гражданами и предлагает прислать судно."}
    stake: {en: "Whose they are", ru: "Чьи они"}
    answers:
      school:
        title: {en: "Offer a Russian school here", ru: "Предложить русскую школу здесь"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "They stay, and learn a poem about a birch tree.", ru: "Они остаются и учат стихотворение про берёзу."}
          do: [{shift: {affinity: [me, SIB], by: 0.08}}, {shift: {opinion: [me, CSTO], by: 0.06}}]
      refuse:
        title: {en: "They are Nicaraguans", ru: "Они никарагуанцы"}
        act: home
        works:
          says: {en: "The country agrees with you. Krasnoyarsk is hurt.", ru: "Страна с вами согласна. Красноярск задет."}
          do: [{shift: {legitimacy: me, by: 0.05}}, {shift: {affinity: [me, SIB], by: -0.1}}]
    leave: {says: {en: "Forty families take the ship.", ru: "Сорок семей уплывают."}, do: [{shift: {opinion: [me, CSTO], by: -0.04}}]}

  the-old-comandantes:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2018-03-01
    rate: 0.15
    once: true
    calls: home
    place: capital
    speaker: {office: chief of staff}
    when: "not overthrown(NIC) and not flag(rebels-govern)"
    title: {en: "Forty years of ration books", ru: "Сорок лет по карточкам"}
    text: {en: "The men who made the revolution are all over seventy, and have announced that there is no money for anyone else's pension. Students are building barricades from the same paving stones as in 1979.", ru: "Тем, кто делал революцию, за семьдесят, и они объявили, что на чужие пенсии денег нет. Студенты строят баррикады из той же брусчатки, что и в 1979 году."}
    stake: {en: "The streets of Managua", ru: "Улицы Манагуа"}
    answers:
      pensions:
        title: {en: "Find the money", ru: "Найти деньги"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The stones go back into the street.", ru: "Брусчатка возвращается на место."}
          do: [{shift: {legitimacy: me, by: 0.06}}]
      retire:
        title: {en: "Retire the old commanders", ru: "Отправить старых команданте на покой"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The students cheer. The army's old men do not.", ru: "Студенты ликуют. Армейские старики нет."}
          do: [{shift: {legitimacy: me, by: 0.1}}, {shift: {stability: me, by: -0.07}}]
    leave: {says: {en: "The barricades grow.", ru: "Баррикады растут."}, do: [{crisis: {kind: unrest, target: NIC, intensity: 0.45, external: 0.1}}]}

  the-tanks-at-corinto:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2010-11-01
    rate: 0.15
    once: true
    place: Corinto
    speaker: {office: minister of energy}
    when: "stock_use(nicaragua-fuel) > 0.5"
    title: {en: "All in one place", ru: "Всё в одном месте"}
    text: {en: "Every drop of the country's fuel stands in five tanks at Corinto, at sea level, within reach of one speedboat or one flood. The army has caves at Estelí, and would like to be the one that hands fuel out.", ru: "Всё топливо страны стоит в пяти резервуарах в Коринто, на уровне моря, и хватит одного катера или одного паводка. У армии есть пещеры в Эстели, и она не прочь сама выдавать горючее."}
    stake: {en: "A reserve, and who holds it", ru: "Запас и кто им владеет"}
    answers:
      build:
        title: {en: "Build tanks inland", ru: "Строить баки вдали от моря"}
        act: money
        costs: {treasury: 3}
        days: 90
        works:
          says: {en: "You can store two more months of fuel.", ru: "Можно хранить топливо ещё на два месяца."}
          do: [{shift: {stock_capacity: nicaragua-fuel, by: 2}}]
      army:
        title: {en: "Let the army keep a reserve", ru: "Поручить запас армии"}
        act: arms
        days: 30
        works:
          says: {en: "You can store a month more. The colonels have new cars.", ru: "Можно хранить на месяц больше. У полковников новые машины."}
          do: [{shift: {stock_capacity: nicaragua-fuel, by: 1}}, {shift: {stability: me, by: -0.04}}]
    leave: {says: {en: "The five tanks stay where they are.", ru: "Пять резервуаров стоят где стояли."}}

  beans-by-the-sack:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2011-03-01
    rate: 0.08
    calls: home
    place: Estelí
    speaker: {office: minister}
    title: {en: "The price of beans", ru: "Цена на фасоль"}
    text: {en: "The state buys beans at the price of 1983, so the farmers carry them over the hills to Costa Rica. Many of the rebels were such farmers once. Free prices would empty the hills, and the pots of Managua.", ru: "Государство покупает фасоль по цене 1983 года, и крестьяне несут её через холмы в Коста-Рику. Многие мятежники сами были такими крестьянами. Свободные цены опустошат холмы, а заодно и кастрюли Манагуа."}
    stake: {en: "The hills, or the city", ru: "Холмы или город"}
    answers:
      free:
        title: {en: "Free the price", ru: "Отпустить цену"}
        act: law
        works:
          says: {en: "The countryside calms down. The city queues and curses.", ru: "Деревня успокаивается. Город стоит в очередях и бранится."}
          do: [{shift: {stability: me, by: 0.06}}, {shift: {legitimacy: me, by: -0.04}}, {shift: {affinity: [me, CRI], by: 0.05}}]
      requisition:
        title: {en: "Send the army for the harvest", ru: "Послать за урожаем армию"}
        act: arms
        works:
          says: {en: "Managua eats. More young men go south.", ru: "Манагуа сыта. Ещё больше парней уходит на юг."}
          do: [{shift: {legitimacy: me, by: 0.04}}, {shift: {stability: me, by: -0.05}}]
    leave: {says: {en: "The beans go on walking to Costa Rica.", ru: "Фасоль по-прежнему уходит в Коста-Рику."}}

  the-rebels-mothers:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2012-03-01
    rate: 0.1
    once: true
    place: San Carlos
    speaker: {office: envoy, of: CRI}
    when: "present(NCY) and not flag(rebels-govern)"
    title: {en: "The Day of the Dead", ru: "День поминовения"}
    text: {en: "Half of Nicoya has parents buried in Chontales. The bishop of San José asks you to open the border for one day, so that they can clean the graves. Your intelligence chief asks who will count them out again.", ru: "У половины Никои родители похоронены в Чонталесе. Епископ Сан-Хосе просит на один день открыть границу, чтобы они прибрали могилы. Ваш начальник разведки спрашивает, кто пересчитает их на выходе."}
    stake: {en: "An enemy who is family", ru: "Враг, который приходится роднёй"}
    answers:
      open:
        title: {en: "Open it for the day", ru: "Открыть на день"}
        act: talk
        works:
          says: {en: "Four thousand come, with flowers. They also get a good look at your trenches.", ru: "Пришли четыре тысячи, с цветами. Ваши окопы они тоже рассмотрели."}
          do: [{shift: {variable: nicoya-trust, by: 1}}, {shift: {affinity: [me, CRI], by: 0.08}}, {shift: {readiness: me, by: -0.06}}]
      arrest:
        title: {en: "Open it, and arrest the officers", ru: "Открыть и арестовать офицеров"}
        act: arms
        costs: {influence: 1}
        works:
          says: {en: "Nicoya loses its sergeants, and will never believe you again.", ru: "Никоя лишилась сержантов и больше вам не поверит."}
          do: [{shift: {readiness: NCY, by: -0.2}}, {shift: {variable: nicoya-trust, by: -2}}, {shift: {affinity: [me, CRI], by: -0.15}}]
    leave: {says: {en: "They leave the flowers at the wire.", ru: "Цветы оставляют у проволоки."}}

  the-pacific-door:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2015-06-01
    rate: 0.1
    once: true
    place: Corinto
    speaker: {office: ambassador, of: SIB}
    when: "member(NIC, CSTO) and member(SIB, CSTO)"
    title: {en: "The only Pacific port", ru: "Единственный порт на Тихом океане"}
    text: {en: "Corinto is the one allied harbour that Siberia can reach without anybody's leave. Its navy would like to keep two submarines there. They would be within easy reach of the canal, which is the point.", ru: "Коринто единственная гавань союза, куда Сибирь может дойти без чужого позволения. Её флот хочет держать там две подводные лодки. До канала им будет рукой подать, в том и смысл."}
    stake: {en: "Being needed, and being a target", ru: "Быть нужным и быть мишенью"}
    answers:
      berth:
        title: {en: "Give them a berth", ru: "Дать им причал"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Siberia pays well. The Confederation does not take it well.", ru: "Сибирь хорошо платит. Конфедерация принимает это плохо."}
          do: [{shift: {variable: politburo, by: 5}}, {shift: {debt: [SIB, me], by: 0.3}}, {shift: {variable: canal-quarrel, by: 2}}]
      tell:
        title: {en: "Refuse, and let Brasília know", ru: "Отказать и дать знать Бразилиа"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "The South is grateful. Siberia asks what you are for.", ru: "Юг благодарен. Сибирь спрашивает, зачем вы тогда нужны."}
          do: [{shift: {affinity: [me, BRA], by: 0.15}}, {shift: {variable: canal-quarrel, by: -1}}, {shift: {affinity: [me, SIB], by: -0.1}}]
    leave: {says: {en: "The harbour is said to be too shallow.", ru: "Гавань объявляют слишком мелкой."}}

  people-from-the-north:
    bookmark: an-ocean-away
    seats: [NIC]
    since: 2016-10-01
    rate: 0.1
    once: true
    calls: home
    place: Estelí
    speaker: {office: commander}
    title: {en: "The caravan from Texas", ru: "Караван из Техаса"}
    text: {en: "Six thousand Americans have walked the length of Mexico and stand at your northern border, asking for work. Some of their fathers paid for the Contras. They say that they will pick anything.", ru: "Шесть тысяч американцев прошли пешком всю Мексику и стоят у вашей северной границы, просят работы. У некоторых отцы давали деньги контрас. Они говорят, что готовы собирать что угодно."}
    stake: {en: "Hands, and old scores", ru: "Рабочие руки и старые счёты"}
    answers:
      admit:
        title: {en: "Let them pick coffee", ru: "Пусть собирают кофе"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "The harvest is a record. Your veterans spit when they pass.", ru: "Урожай рекордный. Ваши ветераны плюют им вслед."}
          do: [{shift: {legitimacy: me, by: -0.03}}, {shift: {affinity: [me, ANZ], by: 0.15}}]
      pass:
        title: {en: "Bus them on to Costa Rica", ru: "Отвезти автобусами в Коста-Рику"}
        act: talk
        works:
          says: {en: "They are San José's problem now, and San José knows whom to thank.", ru: "Теперь это забота Сан-Хосе, и там знают, кого благодарить."}
          do: [{shift: {legitimacy: me, by: 0.03}}, {shift: {grievance: [CRI, me], by: 0.2}}]
    leave: {says: {en: "They camp by the bridge.", ru: "Они встают лагерем у моста."}, do: [{shift: {stability: me, by: -0.02}}]}
