# yaml-language-server: $schema=../scenario.schema.json
# The Dominican Republic's cards: two patrons, the secretary general and the voters. All are invented.
cards:
  congress-and-the-treaty:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2010-03-01
    until: 2011-06-30
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    when: "member(DOM, CSTO)"
    title: {en: "A reservation in Congress", ru: "Оговорка в конгрессе"}
    text: {en: "The opposition has a bill: no Dominican soldier to serve abroad. It would leave the alliance your flag and little else. The mothers in the gallery have brought their knitting and will wait.", ru: "У оппозиции законопроект: ни одного доминиканского солдата за границей. Союзу останется ваш флаг и почти ничего больше. Матери на галёрке принесли вязанье и готовы ждать."}
    stake: {en: "Your sons, or your standing", ru: "Сыновья или вес в союзе"}
    answers:
      accept:
        title: {en: "Withdraw the peacekeeping company", ru: "Отозвать миротворческую роту"}
        act: law
        works:
          says: {en: "The company is disbanded. Managua takes it personally.", ru: "Рота расформирована. Манагуа принимает это на свой счёт."}
          do: [{disband_unit: {unit: dominican-company}}, {shift: {legitimacy: me, by: 0.05}}, {shift: {grievance: [NIC, me], by: 0.2}}, {shift: {affinity: [me, SIB], by: -0.05}}]
      defeat:
        title: {en: "Defeat the bill", ru: "Провалить законопроект"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "It fails by two votes. The allies are obliged to you.", ru: "Не хватило двух голосов. Союзники вам обязаны."}
          do: [{shift: {debt: [SIB, me], by: 0.25}}, {shift: {debt: [NIC, me], by: 0.25}}, {shift: {legitimacy: me, by: -0.03}}]
    leave: {says: {en: "The bill stays in committee.", ru: "Законопроект лежит в комитете."}, do: [{shift: {opinion: [me, CSTO], by: -0.04}}]}

  the-corner-office:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2012-01-01
    rate: 0.15
    place: Krasnoyarsk
    speaker: {office: foreign minister}
    when: "member(DOM, CSTO) and not heads(DOM, CSTO)"
    title: {en: "The corner office", ru: "Угловой кабинет"}
    text: {en: "The secretary general signs the convoy timetable, and he is not a Dominican. He is also tired of the winters. A villa at Samaná might persuade him to retire; the alliance would then fill the post by its own rules.", ru: "Расписание конвоев подписывает генеральный секретарь, и он не доминиканец. А ещё он устал от зим. Вилла в Самане может склонить его к отставке, и тогда союз заполнит пост по своим правилам."}
    stake: {en: "The secretary general", ru: "Пост генерального секретаря"}
    answers:
      villa:
        title: {en: "Offer him the villa", ru: "Предложить ему виллу"}
        act: money
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "He retires. The post goes to the state in the chair.", ru: "Он уходит. Пост достаётся государству-председателю."}
          do: [{vacancy: {organisation: alliance, office: secretary}}]
      canvass:
        title: {en: "Collect favours for later", ru: "Копить услуги на будущее"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Cuba and Nicaragua owe you something.", ru: "Куба и Никарагуа вам кое-чем обязаны."}
          do: [{shift: {debt: [CUB, me], by: 0.2}}, {shift: {debt: [NIC, me], by: 0.2}}]
    leave: {says: {en: "He stays, and orders another stove.", ru: "Он остаётся и заказывает ещё одну печку."}}

  our-man-on-the-yenisei:
    bookmark: an-ocean-away
    seats: [DOM]
    rate: 0.08
    place: Krasnoyarsk
    speaker: {office: secretary general}
    when: "heads(DOM, CSTO) and member(DOM, CSTO) and supply(dominican-oil) > 0"
    title: {en: "The timetable", ru: "Расписание"}
    text: {en: "The secretary general is a Dominican, and the convoy timetable crosses his desk. One stroke of the pen would send a Cuban tanker to Haina. His office is supposed to be impartial.", ru: "Генеральный секретарь доминиканец, и расписание конвоев идёт через его стол. Один росчерк, и кубинский танкер пойдёт в Хайну. Его должность считается беспристрастной."}
    stake: {en: "What the office is for", ru: "Зачем нужен этот пост"}
    answers:
      divert:
        title: {en: "Ask for the tanker", ru: "Попросить танкер"}
        act: money
        works:
          says: {en: "You gain a month of fuel and Cuba loses it. Cuba can read timetables.", ru: "У вас на месяц больше топлива, у Кубы меньше. Куба умеет читать расписания."}
          do: [{shift: {stock: dominican-fuel, by: 1}}, {shift: {stock: cuba-fuel, by: -1}}, {shift: {grievance: [CUB, me], by: 0.2}}]
      fair:
        title: {en: "Have the timetable published", ru: "Велеть опубликовать расписание"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Everyone can plan now. Your voters ask what he is there for.", ru: "Теперь все могут планировать. Избиратели спрашивают, зачем он там."}
          do: [{shift: {cohesion: alliance, by: 0.06}}, {shift: {variable: common-plans, by: 1}}, {shift: {affinity: [me, SIB], by: 0.08}}, {shift: {legitimacy: me, by: -0.02}}]
    leave: {says: {en: "He signs what is put before him.", ru: "Он подписывает, что принесут."}}

  rum-for-the-politburo:
    bookmark: an-ocean-away
    seats: [DOM]
    rate: 0.3
    place: Krasnoyarsk
    speaker: {office: ambassador}
    when: "member(DOM, CSTO) and member(SIB, CSTO) and (year == 2011 and month >= 9 or stock_use(dominican-fuel) == 0 and affinity(DOM, SIB) < 0.45)"
    title: {en: "Rum for the Politburo", ru: "Ром для Политбюро"}
    text: {en: "In Krasnoyarsk they say that you are already half Brazilian. If it ever comes to a vote on your seat, you will need friends there. New Year is coming, and nobody in Siberia has seen a pineapple.", ru: "В Красноярске говорят, что вы уже наполовину бразильцы. Если дойдёт до голосования о вашем месте, там понадобятся друзья. Скоро Новый год, а в Сибири никто не видел ананаса."}
    stake: {en: "Friends before a vote", ru: "Друзья перед голосованием"}
    answers:
      gifts:
        title: {en: "Send rum and pineapples", ru: "Послать ром и ананасы"}
        act: money
        costs: {treasury: 1}
        works:
          says: {en: "Every member of the Politburo has a crate, and a better opinion of you.", ru: "У каждого члена Политбюро по ящику и лучшее мнение о вас."}
          do: [{shift: {affinity: [me, SIB], by: 0.12}}, {shift: {variable: politburo, by: 3}}]
      word:
        title: {en: "Promise to stay in the alliance", ru: "Обещать остаться в союзе"}
        act: pledge
        promise: {to: SIB, give: stay, months: 24}
        works:
          says: {en: "You have given your word. Brasília has heard.", ru: "Вы дали слово. В Бразилиа услышали."}
          do: [{shift: {affinity: [me, SIB], by: 0.1}}, {shift: {affinity: [me, BRA], by: -0.08}}]
    leave: {says: {en: "The talk goes on.", ru: "Разговоры продолжаются."}, do: [{shift: {affinity: [me, SIB], by: -0.04}}]}

  the-second-offer:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2013-06-01
    rate: 0.1
    place: capital
    speaker: {office: ambassador, of: BRA}
    when: "stock_use(dominican-fuel) > 0 and fired(southern-offer)"
    title: {en: "The offer still stands", ru: "Предложение в силе"}
    text: {en: "The Brazilian ambassador has rented a house with a view of your fuel depot. He mentions that the contract is still in his desk. The price has gone up since you refused.", ru: "Бразильский посол снял дом с видом на вашу нефтебазу. Он замечает, что контракт всё ещё лежит у него в столе. После вашего отказа цена выросла."}
    stake: {en: "Whose oil you burn", ru: "Чью нефть жечь"}
    answers:
      sign:
        title: {en: "Sign for southern oil", ru: "Подписать контракт"}
        act: money
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "Your oil comes from the South now, and you depend on it.", ru: "Теперь нефть идёт с Юга, и вы от него зависите."}
          do: [{set: {stock_use: dominican-fuel, to: 0}}, {shift: {stock: dominican-fuel, by: 4}}, {set: {supply: dominican-oil, to: 0}}, {shift: {dependence: [me, BRA], by: 0.25, lasting: true}}, {shift: {dependence: [me, SIB], by: -0.2, lasting: true}}]
      show:
        title: {en: "Show the draft to Siberia", ru: "Показать проект Сибири"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "An extra tanker comes. Neither ambassador trusts you as before.", ru: "Приходит лишний танкер. Оба посла верят вам меньше."}
          do: [{shift: {stock: dominican-fuel, by: 1.5}}, {shift: {affinity: [me, BRA], by: -0.1}}, {shift: {affinity: [me, SIB], by: -0.04}}]
    leave: {says: {en: "He renews his lease.", ru: "Он продлевает аренду."}}

  cane-in-the-carburettor:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2010-10-01
    rate: 0.12
    once: true
    place: Barahona
    speaker: {office: minister of energy}
    when: "stock_use(dominican-fuel) > 0.5"
    title: {en: "Cane in the carburettor", ru: "Тростник в карбюраторе"}
    text: {en: "Brazil has run its cars on cane alcohol since before the war, and will sell you the stills. Your own mechanics say that a rum distillery can do the same, with some explosions.", ru: "Бразилия ещё до войны ездила на тростниковом спирте и готова продать установки. Ваши механики уверяют, что то же может и ромовый завод, пусть и со взрывами."}
    stake: {en: "Less need for the convoy", ru: "Меньше зависеть от конвоя"}
    answers:
      buy:
        title: {en: "Buy Brazilian stills", ru: "Купить бразильские установки"}
        act: money
        costs: {treasury: 2}
        days: 90
        works:
          says: {en: "You burn a third less oil, and need Brazilian spare parts.", ru: "Нефти уходит на треть меньше, зато нужны бразильские запчасти."}
          do: [{shift: {stock_use: dominican-fuel, by: -0.3}}, {shift: {dependence: [me, BRA], by: 0.08, lasting: true}}]
      rum:
        title: {en: "Convert the distilleries", ru: "Переделать ромовые заводы"}
        act: home
        days: 60
        works:
          says: {en: "You burn a little less oil. Rum is rationed.", ru: "Нефти уходит чуть меньше. Ром по карточкам."}
          do: [{shift: {stock_use: dominican-fuel, by: -0.15}}, {shift: {legitimacy: me, by: -0.04}}]
    leave: {says: {en: "The cane stays sugar.", ru: "Тростник остаётся сахаром."}}

  the-river-at-dajabon:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2011-02-01
    rate: 0.06
    calls: threat
    place: Dajabón
    speaker: {office: commander}
    title: {en: "The ford at Dajabón", ru: "Брод в Дахабоне"}
    text: {en: "The harvest has failed in Haiti again, and twenty thousand people are standing in the river. The only trained troops that you have are the regiment that you lend to the alliance.", ru: "На Гаити снова неурожай, и в реке стоят двадцать тысяч человек. Обучен у вас только полк, отданный союзу."}
    stake: {en: "The border, and your regiment", ru: "Граница и ваш полк"}
    answers:
      recall:
        title: {en: "Take the regiment back", ru: "Забрать полк"}
        act: arms
        when: "formed(brigade-3-dominican)"
        works:
          says: {en: "It guards the river and will fight nobody's wars. The alliance is weaker.", ru: "Он стережёт реку и в чужих войнах не участвует. Союз стал слабее."}
          do: [{disband_unit: {unit: brigade-3-dominican}}, {shift: {stability: me, by: 0.04}}, {shift: {credibility: alliance, by: -0.05}}, {shift: {affinity: [me, CUB], by: -0.1}}]
      feed:
        title: {en: "Open kitchens on the bank", ru: "Открыть кухни на берегу"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "Nobody starves. The League and the South take note.", ru: "Никто не умер с голоду. Лига и Юг это отметили."}
          do: [{shift: {affinity: [me, BRA], by: 0.08}}, {shift: {stability: me, by: 0.02}}]
      cuba:
        title: {en: "Ask Cuba for doctors", ru: "Попросить у Кубы врачей"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "The cholera stops at the river. You owe Cuba.", ru: "Холера остановлена у реки. Вы в долгу у Кубы."}
          do: [{shift: {debt: [me, CUB], by: 0.25}}, {shift: {opinion: [me, CSTO], by: 0.06}}]
    leave: {says: {en: "They cross by night.", ru: "Они переходят по ночам."}, do: [{shift: {stability: me, by: -0.04}}]}

  election-year:
    bookmark: an-ocean-away
    seats: [DOM]
    rate: 0.6
    calls: home
    place: Santiago de los Caballeros
    speaker: {office: chief of staff}
    when: "member(DOM, CSTO) and (year == 2012 or year == 2016 or year == 2020) and month <= 4"
    title: {en: "The only ballot in the bloc", ru: "Единственные выборы в блоке"}
    text: {en: "You are the one leader in the alliance who is used to being voted on, and the opposition's poster shows you in a fur hat. Siberia offers to help. Its consultants ask how many votes you would like.", ru: "В союзе вы один привыкли к выборам, и на плакате оппозиции вы в ушанке. Сибирь предлагает помочь. Её советники спрашивают, сколько голосов вы хотели бы."}
    stake: {en: "The voters, or the allies", ru: "Избиратели или союзники"}
    answers:
      against:
        title: {en: "Campaign against Krasnoyarsk", ru: "Вести кампанию против Красноярска"}
        act: home
        works:
          says: {en: "You burn a fur hat in Santiago. It works here, and is noted there.", ru: "Вы сожгли ушанку в Сантьяго. Здесь помогло, там запомнили."}
          do: [{shift: {legitimacy: me, by: 0.07}}, {shift: {opinion: [me, CSTO], by: -0.1}}, {shift: {affinity: [me, SIB], by: -0.1}}]
      petrol:
        title: {en: "Hand out Siberian petrol", ru: "Раздать сибирский бензин"}
        act: money
        when: "stock_use(dominican-fuel) > 0 and stock(dominican-fuel) > 2"
        works:
          says: {en: "Every moped in the country is running. So is your reserve.", ru: "Поехали все мопеды в стране. Запас тоже уехал."}
          do: [{shift: {legitimacy: me, by: 0.06}}, {shift: {opinion: [me, CSTO], by: 0.05}}, {shift: {stock: dominican-fuel, by: -1.5}}]
      defend:
        title: {en: "Defend the treaty", ru: "Защищать договор"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "You explain it in forty towns. Some are convinced.", ru: "Вы объяснили его в сорока городах. Кое-кого убедили."}
          do: [{shift: {opinion: [me, CSTO], by: 0.1}}, {shift: {debt: [SIB, me], by: 0.15}}]
    leave: {says: {en: "The poster is everywhere.", ru: "Плакат висит повсюду."}, do: [{shift: {legitimacy: me, by: -0.04}}]}

  the-caribbean-series:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2013-11-01
    rate: 0.08
    once: true
    calls: home
    place: capital
    speaker: {office: minister}
    title: {en: "The World Series", ru: "Мировая серия"}
    text: {en: "With the major leagues gone, the best baseball on earth is played in San Pedro de Macorís. You propose to revive the World Series. Cuba will not come if Venezuela does, because its players would stay there.", ru: "Высших лиг больше нет, и лучший бейсбол на земле теперь в Сан-Педро-де-Макорис. Вы хотите возродить Мировую серию. Куба не приедет, если будет Венесуэла: её игроки там останутся."}
    stake: {en: "Who is the world", ru: "Кого считать миром"}
    answers:
      cuba:
        title: {en: "Invite Cuba and Nicaragua", ru: "Позвать Кубу и Никарагуа"}
        act: talk
        costs: {treasury: 1}
        works:
          says: {en: "Cuba wins in seven. Siberia sends a team, which brings skates.", ru: "Куба побеждает в седьмой игре. Сибирь прислала команду с коньками."}
          do: [{shift: {affinity: [me, CUB], by: 0.15}}, {shift: {affinity: [me, NIC], by: 0.1}}, {shift: {opinion: [me, CSTO], by: 0.06}}]
      venezuela:
        title: {en: "Invite Venezuela", ru: "Позвать Венесуэлу"}
        act: money
        works:
          says: {en: "Southern radio pays for everything. Cuba jams the broadcast.", ru: "Южное радио оплатило всё. Куба глушит трансляцию."}
          do: [{shift: {affinity: [me, BRA], by: 0.12}}, {shift: {legitimacy: me, by: 0.04}}, {shift: {affinity: [me, CUB], by: -0.15}}]
    leave: {says: {en: "San Pedro plays Santiago, as usual.", ru: "Сан-Педро, как обычно, играет с Сантьяго."}}

  the-honest-broker:
    bookmark: an-ocean-away
    seats: [DOM]
    rate: 0.15
    place: capital
    speaker: {office: foreign minister}
    when: "variable(canal-quarrel) >= 3 and affinity(DOM, BRA) > 0"
    title: {en: "A word in Brasília", ru: "Слово в Бразилиа"}
    text: {en: "The Confederation is counting Siberian hulls in the canal and talking about repairs. You are the one friend of Siberia whom Brasília receives. You could calm it, or tell it what is in the holds.", ru: "Конфедерация считает сибирские суда в канале и заговаривает о ремонте. Из друзей Сибири в Бразилиа принимают только вас. Можно её успокоить, а можно рассказать, что в трюмах."}
    stake: {en: "The canal", ru: "Канал"}
    answers:
      calm:
        title: {en: "Mediate", ru: "Выступить посредником"}
        act: talk
        costs: {influence: 3}
        works:
          says: {en: "The quarrel cools. Siberia and Cuba owe you for it.", ru: "Спор остывает. Сибирь и Куба вам обязаны."}
          do: [{shift: {variable: canal-quarrel, by: -2}}, {shift: {debt: [SIB, me], by: 0.25}}, {shift: {debt: [CUB, me], by: 0.2}}]
      sell:
        title: {en: "Sell them the manifests", ru: "Продать им накладные"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Brasília pays well, and is angrier than before.", ru: "Бразилиа хорошо платит и злится ещё больше."}
          do: [{shift: {variable: canal-quarrel, by: 1}}, {shift: {affinity: [me, BRA], by: 0.1}}, {shift: {grievance: [SIB, me], by: 0.1}}]
    leave: {says: {en: "You keep out of it.", ru: "Вы не вмешиваетесь."}}

  a-cuban-in-the-embassy:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2015-03-01
    rate: 0.08
    once: true
    place: capital
    speaker: {office: ambassador, of: CUB}
    when: "allied(DOM, CUB)"
    title: {en: "The navigator", ru: "Штурман"}
    text: {en: "A Cuban pilot of the joint force has landed at San Isidro and asked for asylum. Cuba wants him and the helicopter back under the treaty. Your newspapers have already given him a column.", ru: "Кубинский лётчик объединённых сил сел в Сан-Исидро и попросил убежища. Куба по договору требует вернуть и его, и вертолёт. Ваши газеты уже дали ему колонку."}
    stake: {en: "An ally, or your own laws", ru: "Союзник или свои законы"}
    answers:
      keep:
        title: {en: "Return only the helicopter", ru: "Вернуть только вертолёт"}
        act: law
        works:
          says: {en: "He stays. Cuba will remember it in the council.", ru: "Он остаётся. Куба припомнит это в совете."}
          do: [{shift: {legitimacy: me, by: 0.05}}, {shift: {grievance: [CUB, me], by: 0.25}}]
      return:
        title: {en: "Return both", ru: "Вернуть обоих"}
        act: pledge
        works:
          says: {en: "Cuba owes you. His column appears as a blank space.", ru: "Куба вам обязана. На месте его колонки белое пятно."}
          do: [{shift: {debt: [CUB, me], by: 0.35}}, {shift: {legitimacy: me, by: -0.06}}]
    leave: {says: {en: "The courts take their time.", ru: "Суды не торопятся."}, do: [{shift: {grievance: [CUB, me], by: 0.1}}]}

  the-price-of-sugar:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2016-06-01
    rate: 0.12
    place: Barahona
    speaker: {office: ambassador, of: BRA}
    when: "dependence(DOM, BRA) >= 0.2"
    title: {en: "The small print", ru: "Мелкий шрифт"}
    text: {en: "Brazil has had a record harvest and no longer needs your sugar. The oil must now be paid for in money, or with the lease of the port of Haina. The ambassador is sincerely sorry.", ru: "В Бразилии рекордный урожай, и ваш сахар ей больше не нужен. За нефть теперь надо платить деньгами или арендой порта Хайна. Посол искренне сожалеет."}
    stake: {en: "How much of you they own", ru: "Сколько вас им принадлежит"}
    answers:
      pay:
        title: {en: "Pay in money", ru: "Платить деньгами"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "It hurts, and you owe them less.", ru: "Это больно, зато вы должны им меньше."}
          do: [{shift: {dependence: [me, BRA], by: -0.12, lasting: true}}]
      lease:
        title: {en: "Lease the port", ru: "Сдать порт"}
        act: pledge
        works:
          says: {en: "The cranes at Haina speak Portuguese. Siberia protests.", ru: "Краны в Хайне заговорили по-португальски. Сибирь протестует."}
          do: [{shift: {dependence: [me, BRA], by: 0.15, lasting: true}}, {shift: {grievance: [SIB, me], by: 0.15}}, {shift: {legitimacy: me, by: 0.02}}]
    leave: {says: {en: "The debt grows.", ru: "Долг растёт."}, do: [{shift: {dependence: [me, BRA], by: 0.08, lasting: true}}, {shift: {legitimacy: me, by: -0.03}}]}

  the-gold-of-pueblo-viejo:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2014-04-01
    rate: 0.12
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "The gold of Pueblo Viejo", ru: "Золото Пуэбло-Вьехо"}
    text: {en: "The old mine has more gold than anybody thought, locked in sulphur. Siberia's engineers know how to get it out and will take it as a share in a common bank. Brazil's know too, and pay in advance.", ru: "В старом руднике золота больше, чем думали, но оно заперто в сере. Сибирские инженеры умеют его извлекать и зачтут как пай в общем банке. Бразильские тоже умеют и платят вперёд."}
    stake: {en: "Which bloc you are invested in", ru: "В какой блок вы вложились"}
    answers:
      siberia:
        title: {en: "Put it into the common bank", ru: "Внести в общий банк"}
        act: pledge
        when: "member(DOM, CSTO)"
        works:
          says: {en: "You are the alliance's second shareholder. No money comes yet.", ru: "Вы второй пайщик союза. Денег пока нет."}
          do: [{shift: {variable: common-plans, by: 2}}, {shift: {affinity: [me, SIB], by: 0.12}}, {shift: {variable: politburo, by: 3}}]
      brazil:
        title: {en: "Sell the concession to Brazil", ru: "Продать концессию Бразилии"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The money arrives, and the river turns orange.", ru: "Деньги пришли, река стала оранжевой."}
          do: [{shift: {dependence: [me, BRA], by: 0.12, lasting: true}}, {shift: {legitimacy: me, by: -0.03}}]
      leave-it:
        title: {en: "Leave it in the ground", ru: "Оставить в земле"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "The rice farmers downstream put up your portrait.", ru: "Рисоводы ниже по реке вешают ваш портрет."}
          do: [{shift: {legitimacy: me, by: 0.04}}]
    leave: {says: {en: "The concession is not awarded.", ru: "Концессию никому не дают."}}

  washington-heights:
    bookmark: an-ocean-away
    seats: [DOM]
    since: 2018-02-01
    rate: 0.12
    once: true
    calls: home
    place: Santiago de los Caballeros
    speaker: {office: chief of staff}
    title: {en: "A ship to New York", ru: "Судно в Нью-Йорк"}
    text: {en: "Every family here had somebody in Washington Heights. After thirty-five years they want a ship sent to look, and to bring back some earth. Only Siberia's navy has the suits and the counters.", ru: "У каждой здешней семьи кто-то жил в Вашингтон-Хайтс. Спустя тридцать пять лет люди просят послать судно: посмотреть и привезти земли. Защитные костюмы и счётчики есть только у сибирского флота."}
    stake: {en: "Asking the people who did it", ru: "Просить тех, кто это сделал"}
    answers:
      ask:
        title: {en: "Ask Siberia for a ship", ru: "Попросить судно у Сибири"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "The Siberian crew stands bareheaded in the Hudson. People here notice.", ru: "Сибирский экипаж стоит в Гудзоне с непокрытыми головами. Здесь это оценили."}
          do: [{shift: {opinion: [me, CSTO], by: 0.12}}, {shift: {debt: [me, SIB], by: 0.2}}]
      own:
        title: {en: "Send your own, in raincoats", ru: "Послать своё, в дождевиках"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "They bring the earth. Everybody remembers whose missiles they were.", ru: "Землю привезли. Все вспомнили, чьи это были ракеты."}
          do: [{shift: {legitimacy: me, by: 0.07}}, {shift: {opinion: [me, CSTO], by: -0.08}}]
    leave: {says: {en: "They throw flowers into the sea, as every year.", ru: "Цветы, как каждый год, бросают в море."}}
