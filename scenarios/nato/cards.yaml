# yaml-language-server: $schema=../scenario.schema.json
# "The Bronze Soldier": Estonia, April 2007 to March 2009. Occasions are from the history of these months (background); people, words and numbers
# on the cards are invented. Meter changes are estimates.

bookmarks:
  bronze-soldier:
    day: 2007-04-27
    until: 2009-03-31
    title: {en: "The Bronze Soldier", ru: "Бронзовый солдат"}
    line: {en: "A statue moves two kilometres. The banks stop.", ru: "Памятник переезжает на два километра. Банки встают."}
    story: {en: "You have moved a Soviet soldier of bronze from a bus stop to a cemetery. Last night they broke windows for him. This morning the ministries are offline, and a bank. The treaty speaks of armed attacks. Are a million letters a second armed?", ru: "Вы перенесли бронзового советского солдата с автобусной остановки на кладбище. Ночью из-за него били витрины. Утром не отвечают министерства и один банк. В договоре сказано о вооружённом нападении. Вооружён ли миллион писем в секунду?"}
    scene: masts
    heat: 2
    places:
      Paldiski: [24.05, 59.36]
      Ämari: [24.21, 59.26]
      Tartu: [26.72, 58.38]
      Luhamaa: [27.47, 57.6]
    seats:
      EST:
        line: {en: "The smallest army at the table, and the fastest form.", ru: "Самая маленькая армия за столом и самый быстрый бланк."}
        office: president
        aims:
          network:
            title: {en: "The allies send their experts", ru: "Союзники присылают специалистов"}
            text: {en: "The council answers the attack on your networks with a mission, or more.", ru: "На атаку против ваших сетей совет отвечает хотя бы миссией."}
            condition: 'granted(tallinn-2007) >= "mission"'
            by: 2007-07-31
            won: {en: "The council sent people with laptops. It is a beginning.", ru: "Совет прислал людей с ноутбуками. Для начала неплохо."}
            lost: {en: "The council sent nobody. You restarted the servers yourselves.", ru: "Совет никого не прислал. Серверы вы перезапустили сами."}
          article:
            title: {en: "No single ally can refuse you", ru: "Один союзник не может вам отказать"}
            text: {en: "You are a member, and the council decides on troops by majority.", ru: "Вы в союзе, и совет решает вопрос о войсках большинством."}
            condition: 'member(EST, NATO) and by_ballot(NATO, use_of_force)'
            day: 2009-03-31
            won: {en: "Your defence no longer waits for the ally with the most gas contracts.", ru: "Ваша оборона больше не ждёт союзника с самыми большими газовыми контрактами."}
            lost: {en: "Article 5 still needs every single nod.", ru: "Для статьи 5 по-прежнему нужен кивок каждого."}
            headline: {en: "A majority is enough", ru: "Хватит большинства"}
            missed: {en: "Every single nod", ru: "Кивок каждого"}
          door:
            title: {en: "The door opens for Skopje", ru: "Дверь открывается для Скопье"}
            text: {en: "Macedonia signs the treaty or becomes a member.", ru: "Македония подписывает договор или становится членом союза."}
            condition: 'member(MKD, NATO) or status(MKD, NATO) == "signatory"'
            by: 2009-03-31
            won: {en: "The door that let you in has opened again, whatever the name on it.", ru: "Дверь, в которую вошли вы, открылась снова, как бы ни звали гостя."}
            lost: {en: "Skopje waits outside, until it is called something else.", ru: "Скопье ждёт за дверью, пока его не назовут иначе."}

cards:
  million-letters:
    bookmark: bronze-soldier
    seats: [EST]
    calls: threat
    until: 2007-05-31
    when: 'crisis_open(tallinn-2007)'
    opens: true
    once: true
    place: Tallinn
    speaker: {office: commander, called: {en: "A man in a cardigan", ru: "Человек в кардигане"}, line: {en: "It is a siege. They use refrigerators.", ru: "Это осада. Осаждают холодильниками."}}
    title: {en: "An attack through the wires", ru: "Атака по проводам"}
    text: {en: "Since you moved a Soviet war memorial, floods of traffic have been shutting down your ministries and banks. Some of it comes from Russia, but you cannot prove who ordered it. No ally has ever treated such a thing as an attack.", ru: "После переноса советского памятника потоки запросов выводят из строя ваши министерства и банки. Часть идёт из России, но доказать, кто отдал приказ, нельзя. Ни один союзник ещё не считал такое нападением."}
    stake: {en: "Whether the alliance names Russia", ru: "Назовёт ли союз Россию"}
    answers:
      name:
        title: {en: "Ask the allies to blame Russia", ru: "Просить союзников обвинить Россию"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your statement is before the council. Berlin resents it, and Moscow much more.", ru: "Ваше заявление внесено в совет. Берлин недоволен, Москва тем более."}
          home: 4
          do:
            - propose: {organisation: NATO, by: EST, matter: statement, about: EST, names: RUS}
            - shift: {grievance: [DEU, EST], by: 0.08}
            - shift: {grievance: [RUS, EST], by: 0.15}
      mission:
        title: {en: "Ask NATO to send a mission", ru: "Просить НАТО прислать миссию"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your request for a mission is before the council. Moscow resents it.", ru: "Ваша просьба о миссии внесена в совет. Москва недовольна."}
          do:
            - propose: {organisation: NATO, by: EST, measure: mission, crisis: tallinn-2007}
            - shift: {grievance: [RUS, EST], by: 0.08}
      unplug:
        title: {en: "Cut the country off for a few days", ru: "Отключить страну на несколько дней"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The attack is losing force. Businesses are angry.", ru: "Атака выдыхается. Бизнес зол."}
          home: -4
          do:
            - intensify: {of: tallinn-2007, by: -0.1}
      experts:
        title: {en: "Hire Finnish and Swedish experts", ru: "Нанять финских и шведских специалистов"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The attack is losing force, and both neighbours are closer to you.", ru: "Атака выдыхается, оба соседа стали к вам ближе."}
          do:
            - intensify: {of: tallinn-2007, by: -0.08}
            - shift: {affinity: [EST, FIN], by: 0.08, lasting: true}
            - shift: {affinity: [EST, SWE], by: 0.08, lasting: true}
    leave: {answer: unplug, says: {en: "Cut the country off for a few days.", ru: "Отключить страну на несколько дней."}}

  flowers-at-the-cemetery:
    bookmark: bronze-soldier
    seats: [EST]
    calls: home
    until: 2007-06-30
    opens: true
    once: true
    place: Tallinn
    speaker: {office: minister, called: {en: "A grandmother with carnations", ru: "Бабушка с гвоздиками"}, line: {en: "He is not a statue. He is where I meet people.", ru: "Он не памятник. Я там встречаюсь с людьми."}}
    title: {en: "The Bronze Soldier", ru: "Бронзовый солдат"}
    text: {en: "Moving the statue has caused two nights of riots. To Estonians it means occupation; to your Russian speakers, victory over Hitler. Berlin urges you to lay a wreath at its new site. Your own voters want the rioters prosecuted.", ru: "Перенос памятника вызвал две ночи беспорядков. Для эстонцев он означает оккупацию, для русскоязычных — победу над Гитлером. Берлин советует возложить венок на новом месте. Ваши избиратели требуют судить погромщиков."}
    stake: {en: "One country, or two communities", ru: "Одна страна или две общины"}
    answers:
      wreath:
        title: {en: "Lay a wreath", ru: "Возложить венок"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The country is calmer, Berlin owes you, and Moscow is less angry. Your voters are not pleased.", ru: "В стране спокойнее, Берлин вам обязан, Москва менее зла. Ваши избиратели недовольны."}
          home: -5
          do:
            - shift: {stability: EST, by: 0.05}
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: -0.08}
      trials:
        title: {en: "Prosecute the rioters", ru: "Судить погромщиков"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The trials are popular. The east is restless, and Moscow angrier.", ru: "Процессы популярны. Восток неспокоен, Москва злее."}
          home: 5
          do:
            - shift: {stability: EST, by: -0.04}
            - shift: {grievance: [RUS, EST], by: 0.12}
    leave: {answer: trials, says: {en: "Prosecute the rioters.", ru: "Судить погромщиков."}}

  trains-stand-still:
    bookmark: bronze-soldier
    seats: [EST]
    calls: home
    since: 2007-06-01
    until: 2008-03-31
    when: 'fired(tallinn-2007)'
    once: true
    place: Narva
    speaker: {office: minister, called: {en: "Minister of Transport", ru: "Министр транспорта"}, line: {en: "Their bridge is being repaired. All of their bridges.", ru: "У них ремонт моста. Всех мостов."}}
    title: {en: "The Russian trains have stopped", ru: "Российские поезда встали"}
    text: {en: "Russia has discovered that the railway to your ports needs repairs, and the oil transit has stopped. It hints that the repairs would go faster if you stopped criticising it in Brussels. Finding other cargo will be expensive.", ru: "Россия обнаружила, что железной дороге к вашим портам нужен ремонт, и транзит нефти встал. Она намекает, что ремонт пойдёт быстрее, если вы перестанете критиковать её в Брюсселе. Найти другие грузы будет дорого."}
    stake: {en: "Your ports, or your voice", ru: "Ваши порты или ваш голос"}
    answers:
      quiet:
        title: {en: "Lower your voice", ru: "Сбавить тон"}
        act: talk
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Moscow is less hostile. Poland and Lithuania feel let down.", ru: "Москва менее враждебна. Польша и Литва считают, что вы их подвели."}
          home: -3
          do:
            - shift: {affinity: [EST, RUS], by: 0.12, lasting: true}
            - shift: {grievance: [POL, EST], by: 0.1}
            - shift: {grievance: [LTU, EST], by: 0.1}
      west:
        title: {en: "Rebuild the ports for Western cargo", ru: "Перестроить порты под западные грузы"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "You depend much less on Russia and are closer to Finland.", ru: "Вы намного меньше зависите от России и ближе к Финляндии."}
          do:
            - shift: {dependence: [EST, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [EST, FIN], by: 0.08, lasting: true}
      bear:
        title: {en: "Bear the loss", ru: "Терпеть убытки"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Russia's embargo is hurting your economy.", ru: "Российское эмбарго бьёт по вашей экономике."}
          do:
            - pressure: {kind: trade_ban, from: RUS, on: EST, strength: 0.4}
    leave: {answer: bear, says: {en: "Bear the loss.", ru: "Терпеть убытки."}}

  a-platoon-in-the-sand:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    since: 2007-07-01
    until: 2008-12-31
    once: true
    place: Tallinn
    speaker: {office: ambassador, of: USA, called: {en: "Ambassador of the United States", ru: "Посол Соединённых Штатов"}, line: {en: "You send one in ten thousand. We notice.", ru: "Вы прислали одного на десять тысяч. Мы заметили."}}
    title: {en: "More soldiers for Helmand", ru: "Ещё солдаты для Гильменда"}
    text: {en: "Britain and the United States ask for a second company in the most dangerous province of Afghanistan, without restrictions. Larger allies have refused. Your army is so small that it would be missed at home.", ru: "Британия и США просят вторую роту в самую опасную провинцию Афганистана, без ограничений. Союзники покрупнее отказались. Ваша армия так мала, что дома эту роту будет некем заменить."}
    stake: {en: "Credit with the allies who would come", ru: "Кредит у союзников, которые придут"}
    answers:
      send:
        title: {en: "Send the company", ru: "Послать роту"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "London and Washington owe you a large favour. Your army is stretched, and families are afraid.", ru: "Лондон и Вашингтон вам крупно обязаны. Армия перенапряжена, семьи боятся."}
          home: -5
          do:
            - shift: {debt: [GBR, EST], by: 0.3}
            - shift: {debt: [USA, EST], by: 0.25}
            - shift: {engaged: EST, by: 0.08}
      refuse:
        title: {en: "Keep it at home", ru: "Оставить её дома"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your army is readier at home. London is disappointed in you.", ru: "Дома армия готова лучше. Лондон в вас разочарован."}
          do:
            - shift: {readiness: EST, by: 0.03}
            - shift: {grievance: [GBR, EST], by: 0.1}
    leave: {answer: refuse, says: {en: "Keep it at home.", ru: "Оставить её дома."}}

  pipe-in-the-sea:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    since: 2007-08-01
    until: 2008-02-29
    once: true
    place: Paldiski
    speaker: {office: ambassador, of: DEU, called: {en: "Ambassador of Germany", ru: "Посол Германии"}, line: {en: "It is only a pipe. It lies quite still.", ru: "Это всего лишь труба. Она лежит и молчит."}}
    title: {en: "A pipeline past your coast", ru: "Труба мимо вашего берега"}
    text: {en: "Germany and Russia want to survey your seabed for a gas pipeline that bypasses Poland and the Baltic states. Warsaw asks you to refuse. Germany is the ally most likely to hesitate if you ever call for help.", ru: "Германия и Россия хотят обследовать ваше морское дно под газопровод в обход Польши и стран Балтии. Варшава просит отказать. Германия — тот союзник, который скорее всех заколеблется, если вы позовёте на помощь."}
    stake: {en: "Germany's vote, or Poland's friendship", ru: "Голос Германии или дружба Польши"}
    answers:
      allow:
        title: {en: "Allow the survey", ru: "Разрешить изыскания"}
        act: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Berlin owes you a large favour. Warsaw resents it, and so do your voters.", ru: "Берлин вам крупно обязан. Варшава недовольна, ваши избиратели тоже."}
          home: -4
          do:
            - shift: {debt: [DEU, EST], by: 0.3}
            - shift: {affinity: [EST, RUS], by: 0.05, lasting: true}
            - shift: {grievance: [POL, EST], by: 0.15}
      refuse:
        title: {en: "Refuse", ru: "Отказать"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Warsaw is closer, and voters approve. Berlin and Moscow resent it.", ru: "Варшава ближе, избиратели одобряют. Берлин и Москва недовольны."}
          home: 4
          do:
            - shift: {affinity: [EST, POL], by: 0.12, lasting: true}
            - shift: {grievance: [DEU, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: 0.08}
    leave: {answer: refuse, says: {en: "Refuse.", ru: "Отказать."}}

  a-border-without-a-line:
    bookmark: bronze-soldier
    seats: [EST]
    calls: threat
    since: 2007-09-01
    until: 2009-03-31
    once: true
    place: Luhamaa
    speaker: {office: commander, line: {en: "The treaty is signed. The preamble is not.", ru: "Договор подписан. Преамбула нет."}}
    title: {en: "A border without a treaty", ru: "Граница без договора"}
    text: {en: "Russia withdrew from your border treaty because parliament added a reference to the peace of 1920, which gave Estonia more land. Moscow will sign again if the sentence goes. To many Estonians it is the state's birth certificate.", ru: "Россия отозвала подпись под договором о границе, потому что парламент добавил ссылку на мир 1920 года, по которому у Эстонии было больше земли. Москва подпишет снова, если убрать эту фразу. Для многих эстонцев она — свидетельство о рождении государства."}
    stake: {en: "A recognised border, or a principle", ru: "Признанная граница или принцип"}
    answers:
      drop:
        title: {en: "Drop the sentence", ru: "Убрать фразу"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "Relations with Moscow are much better, and Berlin and Paris approve. Patriots are outraged.", ru: "Отношения с Москвой намного лучше, Берлин и Париж одобряют. Патриоты возмущены."}
          home: -9
          do:
            - shift: {affinity: [EST, RUS], by: 0.25, lasting: true}
            - shift: {affinity: [EST, DEU], by: 0.08, lasting: true}
            - shift: {affinity: [EST, FRA], by: 0.08, lasting: true}
      keep:
        title: {en: "Keep it", ru: "Оставить её"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The stand is popular. Moscow resents it, and Paris finds you difficult.", ru: "Позиция популярна. Москва недовольна, Париж считает вас трудным партнёром."}
          home: 3
          do:
            - shift: {grievance: [RUS, EST], by: 0.1}
            - shift: {grievance: [FRA, EST], by: 0.06}
    leave: {answer: keep, says: {en: "Keep it.", ru: "Оставить её."}}

  house-of-cardigans:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    since: 2007-10-01
    until: 2008-10-31
    when: 'fired(tallinn-2007)'
    once: true
    place: Tallinn
    speaker: {office: commander, called: {en: "A man in a cardigan", ru: "Человек в кардигане"}, line: {en: "We have the barracks. We need flags, and coffee.", ru: "Казарма у нас есть. Нужны флаги и кофе."}}
    title: {en: "A centre for cyber defence", ru: "Центр киберобороны"}
    text: {en: "You are the only ally that has been attacked through its computers, and the others want to learn from you. Germany, Italy and Spain would join a centre in Tallinn if you pay for it. Your army wants the money for anti-tank missiles.", ru: "Вы единственный союзник, которого атаковали через компьютеры, и остальные хотят у вас учиться. Германия, Италия и Испания войдут в центр в Таллине, если вы его оплатите. Армия хочет эти деньги на противотанковые ракеты."}
    stake: {en: "Friends among the distant allies", ru: "Друзья среди дальних союзников"}
    answers:
      centre:
        title: {en: "Found the centre", ru: "Основать центр"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Germany, Italy and Spain each owe you a favour.", ru: "Германия, Италия и Испания вам обязаны."}
          do:
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {debt: [ITA, EST], by: 0.2}
            - shift: {debt: [ESP, EST], by: 0.2}
      missiles:
        title: {en: "Buy the missiles", ru: "Купить ракеты"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is much readier.", ru: "Ваша армия готова намного лучше."}
          do:
            - shift: {readiness: EST, by: 0.1}
      save:
        title: {en: "Save the money", ru: "Сэкономить"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "The budget is healthier. Your army is a little less ready.", ru: "Бюджет здоровее. Армия готова чуть хуже."}
          do:
            - shift: {readiness: EST, by: -0.03}
    leave: {answer: save, says: {en: "Save the money.", ru: "Сэкономить."}}

  a-door-for-georgia:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    comes: 2008-04-03
    when: 'member(EST, NATO) and not member(GEO, NATO) and status(GEO, NATO) != "applicant"'
    place: Tallinn
    speaker: {office: ambassador, of: GEO}
    title: {en: "A door for Georgia", ru: "Дверь для Грузии"}
    text: {en: "At the Bucharest summit Washington wants a path to membership for Georgia. Germany and France are against. Tbilisi asks you to urge it to apply now, which would force a vote that needs every ally. Moscow calls that a direct threat.", ru: "На саммите в Бухаресте Вашингтон хочет открыть Грузии путь к членству. Германия и Франция против. Тбилиси просит поддержать немедленную заявку: тогда придётся голосовать, и нужны голоса всех. Москва называет это прямой угрозой."}
    stake: {en: "The alliance's next member", ru: "Следующий член союза"}
    answers:
      sponsor:
        title: {en: "Sponsor Georgia", ru: "Поддержать Грузию"}
        act: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "Georgia is invited to apply. Washington owes you. Berlin, Paris and Moscow resent you.", ru: "Грузии предложено подать заявку. Вашингтон вам обязан. Берлин, Париж и Москва недовольны."}
          do:
            - invite: {organisation: NATO, state: GEO}
            - shift: {debt: [USA, EST], by: 0.2}
            - shift: {grievance: [DEU, EST], by: 0.15}
            - shift: {grievance: [FRA, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: 0.2}
      someday:
        title: {en: "Settle for a promise without a date", ru: "Согласиться на обещание без даты"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Berlin and Paris owe you a favour. Tbilisi feels let down.", ru: "Берлин и Париж вам обязаны. Тбилиси считает, что вы его подвели."}
          do:
            - shift: {debt: [DEU, EST], by: 0.12}
            - shift: {debt: [FRA, EST], by: 0.12}
            - shift: {grievance: [GEO, EST], by: 0.15}
    leave: {answer: someday, says: {en: "Settle for a promise without a date.", ru: "Согласиться на обещание без даты."}}

  four-borrowed-aeroplanes:
    bookmark: bronze-soldier
    seats: [EST]
    calls: threat
    since: 2007-11-01
    until: 2009-03-31
    when: 'member(EST, NATO)'
    once: true
    place: Ämari
    speaker: {office: chief of staff, line: {en: "We own two biplanes. One of them flies.", ru: "У нас два биплана. Один летает."}}
    title: {en: "An airfield for the allies", ru: "Аэродром для союзников"}
    text: {en: "Four allied fighters in Lithuania guard all three Baltic states. If you rebuild the Soviet airfield at Ämari, allies could exercise here and reinforce you. Lithuania does not want to share the mission, and Moscow will object.", ru: "Небо всех трёх стран Балтии охраняют четыре истребителя союзников в Литве. Если восстановить советский аэродром Эмари, союзники смогут проводить здесь учения и перебрасывать подкрепления. Литва не хочет делиться миссией, а Москва будет против."}
    stake: {en: "A place where help can land", ru: "Место, куда сможет сесть помощь"}
    answers:
      build:
        title: {en: "Rebuild Ämari", ru: "Восстановить Эмари"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Your forces are readier, and allied troops could now be based here. Vilnius and Moscow resent it.", ru: "Ваши силы готовы лучше, и здесь можно размещать союзников. Вильнюс и Москва недовольны."}
          do:
            - shift: {readiness: EST, by: 0.08}
            - shift: {air_defence: NATO, by: 0.02}
            - shift: {grievance: [LTU, EST], by: 0.08}
            - shift: {grievance: [RUS, EST], by: 0.1}
      share:
        title: {en: "Support the Lithuanian base", ru: "Поддержать базу в Литве"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Lithuania owes you a favour. Your voters feel unprotected.", ru: "Литва вам обязана. Ваши избиратели чувствуют себя без защиты."}
          home: -2
          do:
            - shift: {debt: [LTU, EST], by: 0.2}
    leave: {answer: share, says: {en: "Support the Lithuanian base.", ru: "Поддержать базу в Литве."}}

  five-days-further-south:
    bookmark: bronze-soldier
    seats: [EST]
    calls: threat
    comes: 2008-08-12
    when: 'member(EST, NATO) and not member(GEO, NATO) and not base_open(tapa)'
    place: Tallinn
    speaker: {office: ambassador, of: GBR}
    title: {en: "After Georgia", ru: "После Грузии"}
    text: {en: "Russia has sent its army into Georgia, and NATO has no plan for defending you. You can call for an exercise here. If you have rebuilt Ämari, you can ask Britain to station a battalion. Berlin warns against provoking Moscow.", ru: "Россия ввела армию в Грузию, а плана вашей обороны у НАТО нет. Можно призвать провести здесь учения. Если вы восстановили Эмари, можно попросить Британию разместить батальон. Берлин просит не провоцировать Москву."}
    stake: {en: "Allied soldiers on your soil", ru: "Солдаты союзников на вашей земле"}
    answers:
      battalion:
        title: {en: "Ask for a British battalion", ru: "Просить британский батальон"}
        act: appeal
        costs: {influence: 3, treasury: 1}
        days: 14
        chance: judged
        past: {answered: {four-borrowed-aeroplanes: build}}
        works:
          says: {en: "A British battalion is based at Tapa. Moscow is furious, and Berlin resents it.", ru: "В Тапе размещён британский батальон. Москва в ярости, Берлин недоволен."}
          home: 6
          do:
            - base: {base: tapa, state: open}
            - shift: {grievance: [RUS, EST], by: 0.25}
            - shift: {grievance: [DEU, EST], by: 0.12}
        fails:
          says: {en: "No battalion is coming. Moscow and Berlin resent your asking.", ru: "Батальона не будет. Москва и Берлин недовольны самой просьбой."}
          home: -3
          do:
            - shift: {grievance: [RUS, EST], by: 0.1}
            - shift: {grievance: [DEU, EST], by: 0.08}
      exercise:
        title: {en: "Host an allied exercise", ru: "Принять учения союзников"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You have called an exercise of 3,000 troops. Moscow resents it.", ru: "Вы назначили учения на 3000 человек. Москва недовольна."}
          home: 3
          do:
            - exercise: {organisation: NATO, host: EST, troops: 3000}
            - shift: {grievance: [RUS, EST], by: 0.1}
      calm:
        title: {en: "Follow Berlin's advice", ru: "Последовать совету Берлина"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Berlin owes you a favour. Your public has less faith in the alliance.", ru: "Берлин вам обязан. Ваши граждане меньше верят в союз."}
          home: -3
          do:
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {opinion: [EST, NATO], by: -0.06}
    leave: {answer: calm, says: {en: "Follow Berlin's advice.", ru: "Последовать совету Берлина."}}

  clerk-with-a-second-wage:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    since: 2008-09-01
    until: 2009-03-31
    once: true
    place: Tallinn
    speaker: {office: chief of staff, called: {en: "Head of your security police", ru: "Начальник полиции безопасности"}, line: {en: "He has a villa. I have his payslip.", ru: "У него вилла. У меня его расчётный листок."}}
    title: {en: "A spy in the ministry", ru: "Шпион в министерстве"}
    text: {en: "The official who guards NATO's secrets in your defence ministry has been selling them to Russia for years. You can tell the allies everything that he took, or retire him quietly and hope that they never find out.", ru: "Чиновник, охранявший секреты НАТО в вашем министерстве обороны, годами продавал их России. Можно рассказать союзникам обо всём, что он вынес, или тихо отправить его на пенсию и надеяться, что они не узнают."}
    stake: {en: "Your allies' confidence", ru: "Доверие союзников"}
    answers:
      tell:
        title: {en: "Arrest him and tell the allies", ru: "Арестовать и рассказать союзникам"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Washington and London respect your honesty. At home it is a scandal.", ru: "Вашингтон и Лондон ценят вашу честность. Дома скандал."}
          home: -6
          do:
            - shift: {affinity: [EST, USA], by: 0.08, lasting: true}
            - shift: {affinity: [EST, GBR], by: 0.08, lasting: true}
      hide:
        title: {en: "Retire him quietly", ru: "Тихо отправить на пенсию"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "There is no scandal. Your defence plans stay compromised, and Washington suspects it.", ru: "Скандала нет. Ваши планы обороны остаются раскрытыми, и Вашингтон это подозревает."}
          do:
            - shift: {readiness: EST, by: -0.07}
            - shift: {grievance: [USA, EST], by: 0.12}
    leave: {answer: hide, says: {en: "Retire him quietly.", ru: "Тихо отправить на пенсию."}}

  price-of-a-flat:
    bookmark: bronze-soldier
    seats: [EST]
    calls: home
    since: 2008-10-01
    until: 2009-03-31
    once: true
    place: Tallinn
    speaker: {office: minister, called: {en: "Minister of Finance", ru: "Министр финансов"}, line: {en: "In spring it was a million. Now it is a flat.", ru: "Весной она стоила миллион. Теперь это просто квартира."}}
    title: {en: "The boom is over", ru: "Бум закончился"}
    text: {en: "The property bubble has burst, and the budget must be cut by a tenth. You promised the allies to raise defence spending to two per cent of output. Keeping that promise means cutting pensions and wages.", ru: "Пузырь недвижимости лопнул, и бюджет нужно урезать на десятую часть. Вы обещали союзникам довести оборонные расходы до двух процентов ВВП. Сдержать обещание значит урезать пенсии и зарплаты."}
    stake: {en: "Your promise to the allies, or your voters", ru: "Обещание союзникам или ваши избиратели"}
    answers:
      wages:
        title: {en: "Cut wages and protect defence", ru: "Урезать зарплаты, сохранить оборону"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Washington owes you for keeping your word. Voters are angry, and the country less stable.", ru: "Вашингтон обязан вам за верность слову. Избиратели злы, страна менее устойчива."}
          home: -7
          do:
            - shift: {debt: [USA, EST], by: 0.2}
            - shift: {stability: EST, by: -0.03}
      army:
        title: {en: "Cut defence", ru: "Урезать оборону"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Your army is much less ready, and Washington is disappointed.", ru: "Армия готова намного хуже, Вашингтон разочарован."}
          do:
            - shift: {readiness: EST, by: -0.1}
            - shift: {grievance: [USA, EST], by: 0.1}
    leave: {answer: army, says: {en: "Cut defence.", ru: "Урезать оборону."}}

  one-ally-can-say-no:
    bookmark: bronze-soldier
    seats: [EST]
    calls: trust
    since: 2008-09-01
    until: 2009-02-28
    when: 'member(EST, NATO)'
    once: true
    place: Tallinn
    speaker: {office: foreign minister}
    title: {en: "One ally can say no", ru: "Хватит одного голоса против"}
    text: {en: "Your generals think that Tallinn could hold for three days. Any one ally could delay NATO's decision for longer than that. You can propose majority voting on troops. The large allies do not want to be outvoted into a war.", ru: "Ваши генералы считают, что Таллин продержится три дня. Любой союзник способен задержать решение НАТО на больший срок. Можно предложить решать вопрос о войсках большинством. Крупные союзники не хотят, чтобы их втянули в войну чужими голосами."}
    stake: {en: "Whether your defence can be vetoed", ru: "Можно ли наложить вето на вашу оборону"}
    answers:
      majority:
        title: {en: "Propose majority voting", ru: "Предложить решать большинством"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Paris and Berlin resent it.", ru: "Ваша поправка внесена в совет. Париж и Берлин недовольны."}
          do:
            - propose_amendment: {organisation: NATO, by: EST, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [FRA, EST], by: 0.12}
            - shift: {grievance: [DEU, EST], by: 0.12}
      reserve:
        title: {en: "Train more reservists instead", ru: "Лучше обучить больше резервистов"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is readier. The call-ups are unpopular.", ru: "Армия готова лучше. Сборы непопулярны."}
          home: -3
          do:
            - shift: {readiness: EST, by: 0.1}
      trust:
        title: {en: "Say that you trust the allies", ru: "Заявить, что вы верите союзникам"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Paris owes you a favour. Your public has less faith in the alliance.", ru: "Париж вам обязан. Ваши граждане меньше верят в союз."}
          do:
            - shift: {debt: [FRA, EST], by: 0.1}
            - shift: {opinion: [EST, NATO], by: -0.04}
    leave: {answer: trust, says: {en: "Say that you trust the allies.", ru: "Заявить, что вы верите союзникам."}}
