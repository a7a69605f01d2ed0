# yaml-language-server: $schema=../scenario.schema.json
# Cards of "Bloody January": Kazakhstan, Russia, Kyrgyzstan and Armenia, January 2022 to December 2023.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  # Kazakhstan
  the-airport-is-gone:
    bookmark: bloody-january
    seats: [KAZ]
    calls: threat
    until: 2022-01-31
    opens: true
    when: "crisis_open(kazakhstan_2022) and member(KAZ, CSTO)"
    once: true
    place: Almaty
    speaker: {office: commander, line: {en: "I have forty men, and a very large airport.", ru: "У меня сорок человек и очень большой аэропорт."}}
    title: {en: "The airport is gone", ru: "Аэропорт захвачен"}
    text:
      en: "Protests over fuel prices have become a rising. Armed men are in Almaty's airport, and some police have gone home. The alliance has never sent troops to anyone. You can ask for them tonight, but you would owe your office to Moscow."
      ru: "Протесты из-за цен на газ стали восстанием. В аэропорту Алматы вооружённые люди, часть полиции разошлась по домам. Союз ещё никому не посылал войск. Их можно попросить сегодня, но властью вы будете обязаны Москве."
    stake: {en: "Your government, or your independence", ru: "Ваша власть или ваша независимость"}
    answers:
      call:
        title: {en: "Call the council, ask for peacekeepers", ru: "Позвонить в совет и просить миротворцев"}
        act: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: {en: "The council has granted your request. You owe Moscow a large favour.", ru: "Совет удовлетворил вашу просьбу. Вы в большом долгу перед Москвой."}
          home: -3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.25}
            - shift: {dependence: [KAZ, RUS], by: 0.04}
        fails:
          says: {en: "The council has not granted peacekeepers. Your government will remember it.", ru: "Совет не дал миротворцев. Ваше правительство это запомнит."}
          home: -3
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
      words:
        title: {en: "Ask for a statement of support only", ru: "Просить только заявления о поддержке"}
        act: appeal
        days: 2
        chance: judged
        order: {kind: appeal, option: statement}
        works:
          says: {en: "The council has backed you in words. The rising has lost a little heat.", ru: "Совет поддержал вас словом. Восстание немного остыло."}
          do:
            - intensify: {of: kazakhstan_2022, by: -0.05}
        fails:
          says: {en: "The council could not agree even on words.", ru: "Совет не договорился даже о словах."}
          home: -2
      alone:
        title: {en: "Call nobody, and send your own guard", ru: "Никого не звать, послать свою гвардию"}
        act: arms
        costs: {treasury: 2}
        order: {kind: appeal, option: none}
        works:
          says: {en: "3,000 guardsmen join the fighting. You have asked nobody and owe nobody.", ru: "В бой вступают 3000 гвардейцев. Вы никого не просили и никому не должны."}
          home: 3
          do:
            - enlist: {of: kazakhstan_2022, men: 3000}
            - shift: {readiness: KAZ, by: -0.03}
    leave: {says: {en: "The foreign minister decides whom to call.", ru: "Кому звонить, решит министр иностранных дел."}, threat: 4}

  the-order:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    until: 2022-01-31
    opens: true
    when: "crisis_open(kazakhstan_2022)"
    once: true
    place: Taraz
    speaker: {office: commander, line: {en: "Three nights, if I may leave out the warning.", ru: "Три ночи, если можно без предупреждения."}}
    title: {en: "Fire without warning?", ru: "Стрелять без предупреждения?"}
    text:
      en: "Your commander wants an order to shoot without warning. It would empty the streets, and it would kill people who only went for bread. The protesters' first demand was cheap gas, and you could still pay for that."
      ru: "Командующий просит приказа стрелять без предупреждения. Улицы опустеют, но погибнут и те, кто просто вышел за хлебом. Сначала протестующие требовали дешёвого газа, и за это ещё можно заплатить."
    stake: {en: "A quick end, and who pays for it", ru: "Быстрый конец и его цена"}
    answers:
      hold:
        title: {en: "Read out the order on television", ru: "Зачитать приказ по телевидению"}
        act: arms
        works:
          says: {en: "The rising weakens sharply. Washington is appalled, and so are many of your people.", ru: "Восстание резко слабеет. Вашингтон потрясён, как и многие ваши граждане."}
          home: -8
          do:
            - intensify: {of: kazakhstan_2022, by: -0.2}
            - shift: {affinity: [KAZ, USA], by: -0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.04}
      speak:
        title: {en: "Cap the price of gas, and offer an amnesty", ru: "Заморозить цену на газ, объявить амнистию"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Those who came for cheap gas are going home. Those with rifles are not.", ru: "Те, кто пришёл за дешёвым газом, расходятся. Те, кто с винтовками, нет."}
          home: 4
          do:
            - intensify: {of: kazakhstan_2022, by: -0.1}
      back:
        title: {en: "Keep the rules, and double the patrols", ru: "Сохранить правила, удвоить патрули"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "1,500 soldiers join the patrols. The army is less ready for anything else.", ru: "В патрули выходят 1500 солдат. Ко всему остальному армия готова хуже."}
          home: -1
          do:
            - enlist: {of: kazakhstan_2022, men: 1500}
            - shift: {readiness: KAZ, by: -0.03}
    leave: {says: {en: "Ministers will keep the rules, and double the patrols.", ru: "Министры решат сохранить правила, удвоить патрули."}, answer: back}

  the-service-that-slept:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    comes: 2022-01-06
    when: "crisis_open(kazakhstan_2022)"
    place: capital
    speaker: {office: minister}
    title: {en: "The service that slept", ru: "Спецслужба, которая проспала"}
    text:
      en: "Your security service left its armouries open and warned you of nothing. Its chiefs belong to the former president's circle. You can arrest them in mid-crisis and lose their officers, or buy their loyalty by leaving the family its fortune."
      ru: "Спецслужба оставила арсеналы открытыми и ни о чём не предупредила. Её начальники из круга прежнего президента. Можно арестовать их в разгар кризиса и потерять их офицеров или купить верность, оставив семье её состояние."
    stake: {en: "Whose state it is afterwards", ru: "Чьим будет государство потом"}
    answers:
      arrest:
        title: {en: "Arrest the chiefs for treason", ru: "Арестовать начальников за измену"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The state is more firmly yours. This week, with nobody in command, the rising grows.", ru: "Государство теперь крепче в ваших руках. Но командовать некому, и восстание растёт."}
          home: 6
          do:
            - shift: {stability: KAZ, by: 0.05}
            - intensify: {of: kazakhstan_2022, by: 0.06}
            - shift: {readiness: KAZ, by: -0.04}
      bargain:
        title: {en: "Strike a bargain with the family", ru: "Договориться с семьёй"}
        act: talk
        works:
          says: {en: "2,500 men of the service report for duty. The old clan keeps its hold on the state.", ru: "На службу являются 2500 сотрудников. Старый клан сохраняет влияние."}
          home: -6
          do:
            - enlist: {of: kazakhstan_2022, men: 2500}
            - shift: {stability: KAZ, by: -0.04}
      vet:
        title: {en: "Have Russian officers vet the service", ru: "Поручить проверку российским офицерам"}
        act: pledge
        works:
          says: {en: "The service is more reliable. Moscow now has a copy of every file.", ru: "Спецслужба стала надёжнее. У Москвы теперь есть копия каждого дела."}
          home: -2
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {dependence: [KAZ, RUS], by: 0.06}
    leave: {says: {en: "Ministers will strike a bargain with the family.", ru: "Министры решат договориться с семьёй."}, answer: bargain}

  nobody-came:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2022-02-01
    until: 2022-09-30
    opens: true
    past: {member: true, called: true, stayed_away: [RUS, BLR]}
    when: 'fired(kazakhstan_2022) and granted(kazakhstan_2022) < "peacekeepers" and not by_ballot(CSTO, use_of_force)'
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Nobody came", ru: "Никто не пришёл"}
    text:
      en: "In January you called the alliance, and no soldier came. Any one member can stop troops from being sent. You can try to end that veto, or conclude that the treaty is worth little and look to Beijing and Ankara."
      ru: "В январе вы позвали союз, и ни один солдат не пришёл. Любой участник может запретить отправку войск. Можно попытаться отменить это вето или решить, что договор мало стоит, и обратиться к Пекину и Анкаре."
    stake: {en: "Mend the alliance, or outgrow it", ru: "Чинить союз или перерасти его"}
    answers:
      mend:
        title: {en: "Propose majority voting on troops", ru: "Предложить решать о войсках большинством"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {votes: {use_of_force: majority}}}
      say:
        title: {en: "Say it aloud, and find other friends", ru: "Сказать это вслух и искать других друзей"}
        act: talk
        works:
          says: {en: "You are closer to Beijing and Ankara, and much closer to the door. Moscow resents it.", ru: "Вы ближе к Пекину и Анкаре и гораздо ближе к выходу. Москва обижена."}
          home: 5
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.3}
            - shift: {opinion: [KAZ, CSTO], by: -0.15}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
            - shift: {affinity: [KAZ, TUR], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
      smile:
        title: {en: "Smile for the photograph", ru: "Улыбнуться для фотографии"}
        act: talk
        works:
          says: {en: "You let it pass. Moscow owes you for your silence.", ru: "Вы промолчали. Москва обязана вам за это."}
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {grievance_with: [KAZ, CSTO], by: -0.1}
    leave: {says: {en: "Ministers will smile for the photograph.", ru: "Министры решат улыбнуться для фотографии."}, answer: smile}

  the-guests-have-gone:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2022-02-01
    until: 2022-12-31
    past: {member: true, came: [RUS]}
    when: "fired(kazakhstan_2022) and not crisis_open(kazakhstan_2022) and not by_ballot(CSTO, use_of_force)"
    once: true
    place: capital
    speaker: {office: secretary general}
    title: {en: "The January precedent", ru: "Январский прецедент"}
    text:
      en: "Allied troops came to you in January because every member agreed. Moscow would like a majority to be enough next time, which would end your veto too. Your diplomats fear the next visit, and would cut every mandate to two weeks."
      ru: "В январе к вам пришли союзные войска, потому что согласились все. Москва хочет, чтобы впредь хватало большинства, а это отменит и ваше вето. Ваши дипломаты боятся следующего визита и сократили бы любой мандат до двух недель."
    stake: {en: "How easily troops come, and how soon they go", ru: "Легко ли войска придут и скоро ли уйдут"}
    answers:
      rule:
        title: {en: "Propose majority voting on troops", ru: "Предложить решать о войсках большинством"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your amendment is before the council. It repays part of what you owe Moscow.", ru: "Ваша поправка внесена в совет. Этим вы вернули Москве часть долга."}
          home: -4
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {votes: {use_of_force: majority}}}
            - shift: {debt: [KAZ, RUS], by: -0.2}
      limit:
        title: {en: "Propose mandates of fourteen days", ru: "Предложить мандаты на четырнадцать дней"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your amendment is before the council. Moscow finds it ungrateful.", ru: "Ваша поправка внесена в совет. Москва считает это неблагодарностью."}
          home: 4
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      thanks:
        title: {en: "Pay for the airlift, and change nothing", ru: "Оплатить перелёты и ничего не менять"}
        act: money
        costs: {treasury: 1}
        works:
          says: {en: "You have paid the bill, and owe Moscow a little less.", ru: "Вы оплатили счёт и должны Москве немного меньше."}
          do:
            - shift: {debt: [KAZ, RUS], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: 0.04}
    leave: {says: {en: "Ministers will pay for the airlift, and change nothing.", ru: "Министры решат оплатить перелёты и ничего не менять."}, answer: thanks}

  names-of-the-dead:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    since: 2022-02-01
    until: 2022-10-31
    past: {dead: 30}
    when: "fired(kazakhstan_2022) and not crisis_open(kazakhstan_2022)"
    once: true
    place: Almaty
    speaker: {office: minister}
    title: {en: "The names of the dead", ru: "Имена погибших"}
    text:
      en: "{dead} people died in January, and their families want the list published. It would show that hardly any were foreign terrorists. That is awkward: you blamed an attack from abroad, and Moscow has repeated it ever since."
      ru: "В январе погибших было {dead}, и семьи требуют опубликовать список. Он покажет, что иностранных террористов среди них почти нет. Это неудобно: вы объявили о нападении извне, и Москва с тех пор это повторяет."
    stake: {en: "The truth, or the official story", ru: "Правда или официальная версия"}
    answers:
      read:
        title: {en: "Publish every name", ru: "Опубликовать все имена"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "The story of a foreign attack is dead. Your people think more of you and less of the alliance.", ru: "Версия о нападении извне рухнула. Люди лучше думают о вас и хуже о союзе."}
          home: 7
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {credibility: CSTO, by: -0.03}
            - shift: {affinity: [KAZ, USA], by: 0.06}
      sealed:
        title: {en: "Keep to the story of foreign terrorists", ru: "Держаться версии об иностранных террористах"}
        act: talk
        works:
          says: {en: "Moscow is obliged to you. The families still come every Monday.", ru: "Москва вам обязана. Семьи по-прежнему приходят каждый понедельник."}
          home: -5
          do:
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [KAZ, CSTO], by: 0.03}
      pay:
        title: {en: "Pay pensions, and publish nothing", ru: "Назначить пенсии и ничего не публиковать"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "Policemen's widows and rioters' mothers share a queue. The country is calmer.", ru: "Вдовы полицейских и матери бунтовщиков стоят в одной очереди. В стране спокойнее."}
          home: 2
          do:
            - shift: {stability: KAZ, by: 0.03}
    leave: {says: {en: "Ministers will keep to the story of foreign terrorists.", ru: "Министры решат держаться версии об иностранных террористах."}, answer: sealed}

  an-empty-desk-in-taraz:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    since: 2022-02-01
    until: 2022-08-31
    past: {answered: {the-order: hold}}
    when: "not crisis_open(kazakhstan_2022)"
    once: true
    place: Taraz
    speaker: {office: envoy, called: {en: "Teacher in Taraz", ru: "Учительница из Тараза"}, line: {en: "He had gone for bread. It was his turn.", ru: "Он вышел за хлебом. Была его очередь."}}
    title: {en: "An empty desk", ru: "Пустая парта"}
    text:
      en: "Your order to fire without warning is still in force. A school class in Taraz has written to you about its empty desk. Putting the patrol on trial would satisfy them and the West. Your officers say that they only obeyed you."
      ru: "Ваш приказ стрелять без предупреждения всё ещё действует. Школьный класс из Тараза написал вам о пустой парте. Суд над патрулём успокоил бы и их, и Запад. Офицеры говорят, что лишь выполняли ваш приказ."
    stake: {en: "Justice, or an army that obeys next time", ru: "Правосудие или послушная армия"}
    answers:
      court:
        title: {en: "Put the patrol on trial", ru: "Отдать патруль под суд"}
        act: law
        works:
          says: {en: "Your order is read out in evidence. Washington approves; the army will be slower next time.", ru: "Ваш приказ зачитан как улика. Вашингтон доволен; армия в другой раз спешить не станет."}
          home: 6
          do:
            - shift: {readiness: KAZ, by: -0.06}
            - shift: {affinity: [KAZ, USA], by: 0.08}
      answer:
        title: {en: "Grant the soldiers an amnesty", ru: "Объявить солдатам амнистию"}
        act: arms
        works:
          says: {en: "The army trusts you more. The class has not written again.", ru: "Армия доверяет вам больше. Класс больше не писал."}
          home: -5
          do:
            - shift: {readiness: KAZ, by: 0.04}
            - shift: {affinity: [KAZ, USA], by: -0.04}
    leave: {says: {en: "Ministers will grant the soldiers an amnesty.", ru: "Министры решат объявить солдатам амнистию."}, answer: answer}

  a-word-on-the-war:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2022-03-01
    until: 2022-08-31
    opens: true
    past: {member: true}
    when: "crisis_open(ukraine_2022)"
    once: true
    place: Moscow
    speaker: {office: ambassador, of: RUS, line: {en: "You were alone in January. We admired it. Now we call.", ru: "В январе вы были одни. Мы восхищались. Теперь звоним мы."}}
    title: {en: "Moscow wants a battalion", ru: "Москве нужен батальон"}
    text:
      en: "Russia has invaded Ukraine and would like five hundred of your engineers behind its front. The treaty does not oblige you. Sending them would put Moscow in your debt and cost you the West, which buys your oil."
      ru: "Россия вторглась на Украину и хотела бы получить пятьсот ваших сапёров в свой тыл. Договор вас не обязывает. Если послать, Москва будет вам должна, но вы потеряете Запад, который покупает вашу нефть."
    stake: {en: "Your ally, or your customers", ru: "Ваш союзник или ваши покупатели"}
    answers:
      battalion:
        title: {en: "Send the battalion", ru: "Послать батальон"}
        act: arms
        works:
          says: {en: "Moscow owes you a great deal. Washington and Kyiv count you as its accomplice.", ru: "Москва вам многим обязана. Вашингтон и Киев считают вас её сообщником."}
          home: -8
          do:
            - shift: {debt: [RUS, KAZ], by: 0.4}
            - shift: {affinity: [KAZ, USA], by: -0.25, lasting: true}
            - shift: {affinity: [KAZ, UKR], by: -0.4, lasting: true}
            - shift: {engaged: KAZ, by: 0.08}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      rations:
        title: {en: "Send medicine to both sides instead", ru: "Послать вместо него лекарства обеим сторонам"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Kyiv is grateful. Moscow had not asked for aspirin.", ru: "Киев благодарен. Москва аспирина не просила."}
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.06}
            - shift: {affinity: [KAZ, UKR], by: 0.05}
      form:
        title: {en: "Refuse in public", ru: "Отказать публично"}
        act: talk
        works:
          says: {en: "Washington is warmer, and so are your people. Moscow resents it.", ru: "Вашингтон потеплел, ваши граждане тоже. Москва обижена."}
          home: 5
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
      january:
        title: {en: "Remind Moscow that it did not come", ru: "Напомнить Москве, что она не пришла"}
        past: {called: true, stayed_away: [RUS]}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Moscow has no ground to resent this refusal. Washington is warmer.", ru: "На такой отказ Москве не за что обижаться. Вашингтон потеплел."}
          home: 5
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
    leave: {says: {en: "Ministers will send medicine to both sides instead.", ru: "Министры решат послать вместо него лекарства обеим сторонам."}, answer: rations}
    variants:
      - {past: {came: [RUS]}, stake: {en: "What January cost you", ru: "Во что вам обошёлся январь"}, line: {en: "In January you called us. Now we call you.", ru: "В январе звонили вы. Теперь звоним мы."}}
      - {past: {stayed_away: [RUS]}, line: {en: "In January we were in a meeting. That was January.", ru: "В январе у нас было совещание. Так то в январе."}}

  the-pipeline-is-shut:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2022-04-01
    until: 2023-06-30
    when: "crisis_open(ukraine_2022) and grievance(RUS, KAZ) > 0.03"
    once: true
    place: Novorossiysk
    speaker: {office: minister of energy}
    title: {en: "The pipeline is shut", ru: "Труба закрыта"}
    text:
      en: "Four fifths of your oil exports leave through Russia's port of Novorossiysk. Since you displeased Moscow, the port has suffered a storm, then old mines, then paperwork. A route across the Caspian would cost dearly, and free you for good."
      ru: "Четыре пятых вашего нефтяного экспорта идёт через Новороссийск. С тех пор как вы рассердили Москву, порту мешают то шторм, то старые мины, то бумаги. Путь через Каспий обойдётся дорого, зато освободит вас надолго."
    stake: {en: "Who controls your income", ru: "В чьих руках ваши доходы"}
    answers:
      baku:
        title: {en: "Build up the route through Baku", ru: "Развивать маршрут через Баку"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "You depend much less on Russia, and are closer to Azerbaijan. Armenia has noticed.", ru: "Вы гораздо меньше зависите от России и ближе к Азербайджану. Армения это заметила."}
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1}
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, KAZ], by: 0.08}
      moscow:
        title: {en: "Promise Moscow your next vote", ru: "Обещать Москве свой следующий голос"}
        act: talk
        promise: {to: RUS, give: support, months: 12}
        works:
          says: {en: "Moscow's resentment fades, like the storm. You have promised to back its next motion.", ru: "Обида Москвы стихает, как и шторм. Вы обещали поддержать её следующее предложение."}
          home: -4
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.15}
      ahead:
        title: {en: "Sell next year's oil to China", ru: "Продать Китаю нефть будущего года"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "The money is here. You depend a little less on Russia, and more on China.", ru: "Деньги пришли. Вы чуть меньше зависите от России и больше от Китая."}
          home: -3
          do:
            - shift: {dependence: [KAZ, CHN], by: 0.1}
            - shift: {dependence: [KAZ, RUS], by: -0.04}
            - shift: {affinity: [KAZ, CHN], by: 0.06}
    leave: {says: {en: "Ministers will promise Moscow your next vote.", ru: "Министры решат обещать Москве свой следующий голос."}, answer: moscow}

  a-question-on-a-stage:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    comes: 2022-06-17
    when: "crisis_open(ukraine_2022)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "A question on a stage", ru: "Вопрос на сцене"}
    text:
      en: "At a forum in St Petersburg, seated beside Russia's president, you are asked whether you will recognise the republics of Donetsk and Luhansk. Your own north has many Russian speakers, and the broadcast is live."
      ru: "На форуме в Петербурге, рядом с президентом России, вас спрашивают, признаете ли вы Донецкую и Луганскую республики. На вашем собственном севере много русскоязычных, а эфир прямой."
    stake: {en: "Borders, including yours", ru: "Границы, в том числе ваши"}
    answers:
      refuse:
        title: {en: "Say no, to his face", ru: "Сказать «нет» ему в лицо"}
        act: talk
        works:
          says: {en: "The clip is on every phone at home. Beijing and Washington approve. Moscow resents it deeply.", ru: "Ролик в каждом телефоне. Пекин и Вашингтон довольны. Москва глубоко обижена."}
          home: 7
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.08, lasting: true}
            - shift: {cohesion: CSTO, by: -0.04}
      evade:
        title: {en: "Talk about something else for ten minutes", ru: "Десять минут говорить о другом"}
        act: talk
        works:
          says: {en: "Moscow is mollified. Washington wonders where you stand.", ru: "Москва смягчилась. Вашингтон гадает, на чьей вы стороне."}
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.05}
            - shift: {affinity: [KAZ, USA], by: -0.05}
      side:
        title: {en: "Say that Russia has a case", ru: "Сказать, что у России есть основания"}
        act: pledge
        works:
          says: {en: "Moscow owes you a great deal. Your people and Washington are alarmed.", ru: "Москва вам многим обязана. Ваши граждане и Вашингтон встревожены."}
          home: -9
          do:
            - shift: {debt: [RUS, KAZ], by: 0.35}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, USA], by: -0.2, lasting: true}
    leave: {says: {en: "Ministers will talk about something else for ten minutes.", ru: "Министры решат десять минут говорить о другом."}, answer: evade}

  water-for-taraz:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    since: 2022-06-01
    until: 2023-09-30
    when: "present(KGZ) and month >= 5 and month <= 9"
    once: true
    place: Taraz
    speaker: {office: minister}
    title: {en: "Water for Taraz", ru: "Вода для Тараза"}
    text:
      en: "The fields round Taraz are drying out, and the reservoir that waters them is in Kyrgyzstan. Bishkek is short of electricity and sends its lorries through your customs. You can pay for the water, or squeeze it out."
      ru: "Поля вокруг Тараза сохнут, а водохранилище, которое их питает, находится в Кыргызстане. Бишкеку не хватает электричества, а его грузовики идут через вашу таможню. За воду можно заплатить, а можно её выжать."
    stake: {en: "A harvest, and a vote in the council", ru: "Урожай и голос в совете"}
    answers:
      light:
        title: {en: "Offer electricity for water", ru: "Предложить электричество за воду"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "Bishkek owes you a favour, which counts when you need its vote.", ru: "Бишкек вам обязан, и это скажется, когда понадобится его голос."}
          home: 2
          do:
            - shift: {debt: [KGZ, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, KGZ], by: 0.08}
      lorries:
        title: {en: "Hold Kyrgyz lorries at the border", ru: "Задержать кыргызские грузовики на границе"}
        act: law
        order: {kind: press, option: trade_ban, whom: KGZ, value: 0.3}
        works:
          says: {en: "The queue is ten kilometres long. Your farmers cheer; Bishkek will remember it.", ru: "Очередь растянулась на десять километров. Ваши фермеры рады; Бишкек это запомнит."}
          home: 4
          do:
            - shift: {grievance: [KGZ, KAZ], by: 0.1}
    leave: {says: {en: "The onions dry out, and the farmers blame you.", ru: "Лук сохнет, и фермеры винят вас."}, home: -4}

  two-allies-shoot:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    comes: 2022-09-16
    when: "crisis_open(kyrgyz_tajik_sept_2022) and member(KAZ, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO) and not troops_allowed(CSTO, quarrel)"
    place: Batken
    speaker: {office: foreign minister}
    title: {en: "Two allies at war", ru: "Два союзника воюют"}
    text:
      en: "Kyrgyzstan and Tajikistan, both your allies, are shelling each other's villages. For a quarrel between members the charter offers only observers. If Moscow does not lead, you could, and both would remember how."
      ru: "Кыргызстан и Таджикистан, оба ваши союзники, обстреливают сёла друг друга. На случай ссоры между участниками устав предлагает только наблюдателей. Если не вмешается Москва, могли бы вы, и оба запомнят, как именно."
    stake: {en: "Who leads in Central Asia", ru: "Кто главный в Центральной Азии"}
    answers:
      mediate:
        title: {en: "Mediate, without Moscow", ru: "Посредничать без Москвы"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The fighting slackens. Both owe you a favour, and Moscow feels passed over.", ru: "Бои стихают. Оба вам обязаны, а Москва чувствует себя обойдённой."}
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.2}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
            - shift: {debt: [TJK, KAZ], by: 0.15}
            - shift: {grievance: [RUS, KAZ], by: 0.05}
      clause:
        title: {en: "Propose peacekeepers for such quarrels", ru: "Предложить миротворцев для таких ссор"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your amendment is before the council. Dushanbe takes it personally.", ru: "Ваша поправка внесена в совет. Душанбе принял её на свой счёт."}
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, KAZ], by: 0.1}
      quiet:
        title: {en: "Call on both sides to show restraint", ru: "Призвать обе стороны к сдержанности"}
        act: talk
        works:
          says: {en: "Bishkek had expected more of a neighbour. The alliance is looser.", ru: "Бишкек ждал от соседа большего. Союз стал рыхлее."}
          do:
            - shift: {cohesion: CSTO, by: -0.04}
            - shift: {grievance: [KGZ, KAZ], by: 0.1}
    leave: {says: {en: "Ministers will call on both sides to show restraint.", ru: "Министры решат призвать обе стороны к сдержанности."}, answer: quiet}

  yerevan-calls:
    bookmark: bloody-january
    seats: [KAZ, KGZ]
    calls: trust
    comes: 2022-09-13
    when: "crisis_open(armenia_sept_2022) and member(ARM, CSTO) and member(me, CSTO)"
    place: Yerevan
    speaker: {office: ambassador, of: ARM}
    title: {en: "An ally, and a brother nation", ru: "Союзник и братский народ"}
    text:
      en: "Azerbaijan is shelling towns inside Armenia. Armenia is your ally by treaty; Azerbaijan is your partner in the Organization of Turkic States. Both ambassadors are in your waiting room, at opposite ends of the sofa."
      ru: "Азербайджан обстреливает города в самой Армении. Армения ваш союзник по договору, Азербайджан ваш партнёр по Организации тюркских государств. Оба посла сидят у вас в приёмной, на разных концах дивана."
    stake: {en: "Whether Armenia has a reason to stay", ru: "Будет ли у Армении причина остаться"}
    answers:
      ally:
        title: {en: "Move a statement that names Azerbaijan", ru: "Внести заявление с осуждением Баку"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Your text is before the council. Armenia owes you; Baku and Ankara are offended.", ru: "Ваш текст внесён в совет. Армения вам обязана; Баку и Анкара оскорблены."}
          home: -3
          do:
            - propose: {organisation: CSTO, by: me, matter: statement, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {debt: [ARM, me], by: 0.3}
            - shift: {affinity: [me, AZE], by: -0.25, lasting: true}
            - shift: {affinity: [me, TUR], by: -0.1}
            - shift: {grievance_with: [ARM, CSTO], by: -0.08}
      brother:
        title: {en: "Rule out sending troops, in public", ru: "Публично исключить отправку войск"}
        act: talk
        works:
          says: {en: "Baku and Ankara are pleased. Armenia is a step closer to leaving.", ru: "Баку и Анкара довольны. Армения на шаг ближе к выходу."}
          home: 2
          do:
            - shift: {affinity: [me, AZE], by: 0.12, lasting: true}
            - shift: {affinity: [me, TUR], by: 0.08}
            - shift: {grievance: [ARM, me], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
      tents:
        title: {en: "Send tents, and say nothing", ru: "Послать палатки и промолчать"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Armenia thanks you for the tents, and thinks a little less of the alliance.", ru: "Армения благодарит за палатки и думает о союзе чуть хуже."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.04}
            - shift: {debt: [ARM, me], by: 0.08}
    leave: {says: {en: "Ministers will send tents, and say nothing.", ru: "Министры решат послать палатки и промолчать."}, answer: tents}

  a-guest-from-beijing:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2022-09-01
    until: 2023-06-30
    when: "affinity(KAZ, CHN) > 0"
    once: true
    place: capital
    speaker: {office: envoy, of: CHN}
    title: {en: "A guest from Beijing", ru: "Гость из Пекина"}
    text:
      en: "China offers public support for your borders, which everyone will read as a warning to Moscow. It wants a second railway and long leases along the line. Your farmers have rioted over land leases before."
      ru: "Китай готов публично поддержать ваши границы, и все прочтут это как предупреждение Москве. Взамен он хочет вторую железную дорогу и долгую аренду земли вдоль неё. Из-за аренды земли ваши фермеры уже бунтовали."
    stake: {en: "A second protector", ru: "Второй покровитель"}
    answers:
      lease:
        title: {en: "Grant the railway and the leases", ru: "Дать и дорогу, и аренду"}
        act: pledge
        costs: {treasury: -2}
        works:
          says: {en: "You lean on China now, and less on Russia. Moscow and your farmers both resent it.", ru: "Теперь вы опираетесь на Китай, а на Россию меньше. Обижены и Москва, и фермеры."}
          home: -7
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, CHN], by: 0.12}
            - shift: {dependence: [KAZ, RUS], by: -0.08}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
      rails:
        title: {en: "Build the railway with your own money", ru: "Построить дорогу на свои деньги"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "You are closer to China and a little freer of Russia. The land stays yours.", ru: "Вы ближе к Китаю и чуть свободнее от России. Земля остаётся вашей."}
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.04}
      tea:
        title: {en: "Thank him, and show him the river", ru: "Поблагодарить и показать ему реку"}
        act: talk
        works:
          says: {en: "Beijing is cooler. Moscow is reassured.", ru: "Пекин охладел. Москва успокоилась."}
          do:
            - shift: {affinity: [KAZ, CHN], by: -0.06}
            - shift: {grievance: [RUS, KAZ], by: -0.08}
    leave: {says: {en: "Ministers will thank him, and show him the river.", ru: "Министры решат поблагодарить и показать ему реку."}, answer: tea}

  minus-thirty:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    since: 2022-12-01
    until: 2023-03-31
    when: "affinity(KAZ, RUS) > 0.2"
    once: true
    place: Ekibastuz
    speaker: {office: minister of energy}
    title: {en: "Minus thirty", ru: "Минус тридцать"}
    text:
      en: "The heating plant at Ekibastuz has failed at thirty below zero, and the others are just as old. Russia, which has gas to spare, proposes a gas union. It would be cheap, and the tap would be in Moscow."
      ru: "ТЭЦ в Экибастузе встала в тридцатиградусный мороз, а остальные не моложе. Россия, у которой есть лишний газ, предлагает газовый союз. Выйдет дёшево, но кран будет в Москве."
    stake: {en: "Warm homes, and who holds the tap", ru: "Тепло в домах и рука на кране"}
    answers:
      union:
        title: {en: "Join the gas union", ru: "Вступить в газовый союз"}
        act: pledge
        works:
          says: {en: "The north is warm. You depend much more on Russia, and will feel it in every vote.", ru: "На севере тепло. Вы гораздо больше зависите от России и ощутите это на каждом голосовании."}
          home: 5
          do:
            - shift: {dependence: [KAZ, RUS], by: 0.12}
            - shift: {grievance: [RUS, KAZ], by: -0.1}
      rebuild:
        title: {en: "Rebuild the plants yourself", ru: "Перестроить станции своими силами"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "It costs a fortune. The country is steadier and a little freer of Russia.", ru: "Это стоит целое состояние. Страна устойчивее и чуть свободнее от России."}
          home: 3
          do:
            - shift: {stability: KAZ, by: 0.03}
            - shift: {dependence: [KAZ, RUS], by: -0.03}
    leave: {says: {en: "The governor is dismissed. It is no warmer.", ru: "Акима уволят. Теплее не станет."}, home: -6}

  a-bailiff-at-the-launch-pad:
    bookmark: bloody-january
    seats: [KAZ]
    calls: trust
    since: 2023-03-01
    opens: true
    when: "base_open(baikonur)"
    once: true
    place: Baikonur
    speaker: {office: minister}
    title: {en: "A bailiff at the launch pad", ru: "Пристав на космодроме"}
    text:
      en: "Russia's space agency owes you two billion roubles, and your bailiff has impounded its property at Baikonur. The lease of the cosmodrome and the missile ranges is your strongest tie to Moscow. Your ministers ask how far you want to go."
      ru: "Российское космическое ведомство должно вам два миллиарда рублей, и ваш пристав арестовал его имущество на Байконуре. Аренда космодрома и полигонов крепче всего связывает вас с Москвой. Министры спрашивают, как далеко вы пойдёте."
    stake: {en: "Russia's foothold in your country", ru: "Опора России в вашей стране"}
    answers:
      end:
        title: {en: "End the lease", ru: "Расторгнуть аренду"}
        act: law
        costs: {influence: 3, treasury: 2}
        works:
          says: {en: "Russia's ranges are closed and the rent is lost. Moscow will not forgive it soon.", ru: "Российские полигоны закрыты, арендной платы больше нет. Москва простит не скоро."}
          home: 6
          do:
            - base: {base: baikonur, state: close}
            - shift: {grievance: [RUS, KAZ], by: 0.45}
            - shift: {affinity: [KAZ, RUS], by: -0.25, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.08}
      crane:
        title: {en: "Auction what the bailiff has seized", ru: "Продать арестованное с торгов"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "You have your money, and somebody has a rocket crane. Moscow resents it.", ru: "У вас есть деньги, а у кого-то ракетный кран. Москва обижена."}
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      forgive:
        title: {en: "Forgive the debt", ru: "Простить долг"}
        act: talk
        works:
          says: {en: "Moscow owes you a favour instead of money.", ru: "Теперь Москва должна вам не деньги, а услугу."}
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
    leave: {says: {en: "Ministers will forgive the debt.", ru: "Министры решат простить долг."}, answer: forgive}

  two-million-antelopes:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    since: 2023-01-01
    minor: true
    once: true
    place: Uralsk
    speaker: {office: minister, called: {en: "Farmer in the west", ru: "Фермер с запада"}, line: {en: "They eat standing. Then they lie down on what is left.", ru: "Едят стоя. Потом ложатся на то, что осталось."}}
    title: {en: "Two million antelopes", ru: "Два миллиона сайгаков"}
    text:
      en: "Twenty years ago only twenty thousand saiga were left. Protection has worked: two million are now eating their way across the wheat of the west. The farmers want rifles or compensation."
      ru: "Двадцать лет назад сайгаков оставалось двадцать тысяч. Охрана помогла: теперь два миллиона объедают пшеницу на западе страны. Фермеры требуют ружей или компенсации."
    stake: {en: "The price of a success", ru: "Цена успеха"}
    answers:
      shoot:
        title: {en: "Sell hunting permits", ru: "Продавать лицензии на отстрел"}
        act: law
        costs: {treasury: -1}
        works:
          says: {en: "The treasury gains. A film star has cried about you.", ru: "Казна в плюсе. Кинозвезда из-за вас расплакалась."}
          home: -3
      pay:
        title: {en: "Pay for the wheat", ru: "Заплатить за пшеницу"}
        act: money
        costs: {treasury: 1}
        works:
          says: {en: "Going by the claims, the saiga ate more than was sown.", ru: "Судя по заявкам, сайгаки съели больше, чем было посеяно."}
          home: 4
    leave: {says: {en: "The saiga go on eating.", ru: "Сайгаки продолжат есть."}, home: -2}

  # Russia
  a-day-for-going-home:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    until: 2022-01-31
    opens: true
    when: "crisis_open(kazakhstan_2022) and member(KAZ, CSTO)"
    once: true
    place: Almaty
    speaker: {office: commander}
    title: {en: "Your terms for Kazakhstan", ru: "Ваши условия Казахстану"}
    text:
      en: "Kazakhstan's government is fighting a rising and may need the alliance's troops. It fears that yours would never leave. You can reassure it, or name a price while it cannot refuse. Your general has packed for a whole season."
      ru: "Правительство Казахстана борется с восстанием, и ему могут понадобиться войска союза. Оно боится, что ваши уже не уйдут. Можно успокоить его или назвать цену, пока оно не может отказать. Ваш генерал собрал вещи на целый сезон."
    stake: {en: "Gratitude, or leverage", ru: "Благодарность или рычаг"}
    answers:
      day:
        title: {en: "Offer help without conditions", ru: "Предложить помощь без условий"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Kazakhs think better of Russia and of the alliance. You have asked for nothing.", ru: "В Казахстане лучше думают о России и о союзе. Вы ничего не попросили."}
          do:
            - shift: {opinion: [KAZ, CSTO], by: 0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
            - shift: {credibility: CSTO, by: 0.03}
      stay:
        title: {en: "Make clear that help has a price", ru: "Дать понять, что у помощи есть цена"}
        act: talk
        works:
          says: {en: "Kazakhstan is in your debt, and resents it.", ru: "Казахстан у вас в долгу и тяготится этим."}
          home: 3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.3}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      needed:
        title: {en: "Say nothing, and ready the aircraft", ru: "Промолчать и готовить самолёты"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Your troops are ready to move sooner.", ru: "Ваши войска готовы выступить быстрее."}
          do:
            - shift: {readiness: RUS, by: 0.04}
    leave: {says: {en: "Ministers will say nothing, and ready the aircraft.", ru: "Министры решат промолчать и готовить самолёты."}, answer: needed}

  a-treaty-signed-by-one:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    since: 2022-01-01
    until: 2022-02-15
    opens: true
    when: "disputed(RUS, UKR) and not fired(ukraine_2022)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Talks in Geneva", ru: "Переговоры в Женеве"}
    text:
      en: "You have demanded that NATO withdraw to where it stood in 1997. Washington refuses, but offers limits on missiles and exercises. Your army is gathering near Ukraine. A small bargain now would let you send it home without losing face."
      ru: "Вы потребовали, чтобы НАТО отошла к рубежам 1997 года. Вашингтон отказывает, но предлагает ограничить ракеты и учения. Ваша армия собирается у границ Украины. Малая сделка сейчас позволит вернуть её домой, не потеряв лица."
    stake: {en: "A way back from the brink", ru: "Путь назад от края"}
    answers:
      second:
        title: {en: "Take the talks on missiles", ru: "Согласиться на переговоры о ракетах"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Relations with Washington improve. In February you will have something to call a victory.", ru: "Отношения с Вашингтоном лучше. В феврале вам будет что назвать победой."}
          home: -3
          do:
            - shift: {affinity: [RUS, USA], by: 0.15, lasting: true}
            - shift: {boldness: RUS, by: -0.1}
      all:
        title: {en: "Demand all of it or nothing", ru: "Требовать всё или ничего"}
        act: talk
        works:
          says: {en: "Relations with Washington worsen. Backing down will now cost you more.", ru: "Отношения с Вашингтоном хуже. Отступить теперь будет дороже."}
          home: 3
          do:
            - shift: {affinity: [RUS, USA], by: -0.1}
            - shift: {boldness: RUS, by: 0.1}
      exercise:
        title: {en: "Drill the army while they read", ru: "Провести учения, пока они читают"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "Your army is readier. Ukraine, forewarned, is readier too.", ru: "Ваша армия готова лучше. Предупреждённая Украина тоже."}
          do:
            - shift: {readiness: RUS, by: 0.06}
            - shift: {readiness: UKR, by: 0.04}
            - shift: {affinity: [RUS, USA], by: -0.1}
    leave: {says: {en: "Ministers will demand all of it or nothing.", ru: "Министры решат требовать всё или ничего."}, answer: all}

  a-date-without-a-year:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    comes: 2022-02-21
    when: 'fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled" and affinity(RUS, UKR) < 0.2 and not member(UKR, NATO) and not flag(no-order-of-february)'
    place: Moscow
    speaker: {office: chief of staff, line: {en: "Three days. A week, if they are rude.", ru: "Три дня. Неделя, если будут грубить."}}
    title: {en: "The order to invade", ru: "Приказ о вторжении"}
    text:
      en: "190,000 men stand at Ukraine's border. The plan ends with a parade and has no page for a long war. A war would tie down the army on which your allies rely, and none of them has been asked. Calling it off would humiliate you."
      ru: "У границы Украины стоят 190 тысяч человек. План кончается парадом, страницы о долгой войне в нём нет. Война свяжет армию, на которую рассчитывают союзники, а их никто не спросил. Отмена станет для вас унижением."
    stake: {en: "A war, and the alliance behind you", ru: "Война и союз за вашей спиной"}
    answers:
      sign:
        title: {en: "Sign the order", ru: "Подписать приказ"}
        act: arms
        works:
          says: {en: "The invasion is set for 24 February. Your allies will learn of it from the news, and resent that.", ru: "Вторжение назначено на 24 февраля. Союзники узнают о нём из новостей и не простят этого."}
          home: 5
          do:
            - shift: {boldness: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {opinion: [KAZ, CSTO], by: -0.05}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
            - shift: {cohesion: CSTO, by: -0.05}
      barracks:
        title: {en: "Send the army back to barracks", ru: "Вернуть армию в казармы"}
        act: home
        works:
          says: {en: "There will be no invasion. Your hawks call it surrender, and your hold on power is weaker.", ru: "Вторжения не будет. Ястребы зовут это капитуляцией, и ваша власть слабеет."}
          home: -14
          do:
            - set: {flag: no-order-of-february, to: true}
            - shift: {stability: RUS, by: -0.04}
            - shift: {boldness: RUS, by: -0.15}
            - shift: {affinity: [RUS, UKR], by: 0.1}
      letter:
        title: {en: "Declare victory in Geneva, and stand down", ru: "Объявить о победе в Женеве и дать отбой"}
        past: {answered: {a-treaty-signed-by-one: second}}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "There will be no invasion. Television explains that this was always the plan.", ru: "Вторжения не будет. Телевидение объясняет, что так и было задумано."}
          home: -4
          do:
            - set: {flag: no-order-of-february, to: true}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
            - shift: {affinity: [RUS, UKR], by: 0.15}
    leave: {says: {en: "Ministers will sign the order.", ru: "Министры решат подписать приказ."}, answer: sign}

  a-page-from-istanbul:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    comes: 2022-03-30
    past: {stands: [kyiv]}
    when: "crisis_open(ukraine_2022)"
    place: Istanbul
    speaker: {office: envoy, of: TUR, line: {en: "I have ordered lunch for both. Neither has left yet.", ru: "Обед я заказал обоим. Пока никто не ушёл."}}
    title: {en: "A draft from Istanbul", ru: "Проект из Стамбула"}
    text:
      en: "Kyiv has not fallen. In Istanbul its negotiators offer neutrality if you withdraw to the lines of February. Guarantees are still unsettled, so the draft may fail. Your generals ask for another month; your television has promised victory."
      ru: "Киев не пал. В Стамбуле его переговорщики предлагают нейтралитет, если вы отойдёте на февральские рубежи. О гарантиях не договорились, и проект может сорваться. Генералы просят ещё месяц, а телевидение обещало победу."
    stake: {en: "The last cheap way out", ru: "Последний дешёвый выход"}
    answers:
      lines:
        title: {en: "Accept the draft", ru: "Принять проект"}
        act: talk
        costs: {influence: 3}
        chance: 0.5
        works:
          says: {en: "The war is over, and your army is freer to help allies. At home the hawks speak of treason.", ru: "Война окончена, и армия свободнее для помощи союзникам. Дома ястребы говорят об измене."}
          home: -10
          do:
            - ceasefire: {between: [RUS, UKR], ends: settled}
            - shift: {engaged: RUS, by: -0.3}
            - shift: {opinion: [KAZ, CSTO], by: 0.05}
        fails:
          says: {en: "The talks have failed over the guarantees. The war goes on.", ru: "Переговоры сорвались из-за гарантий. Война продолжается."}
          home: -4
          do:
            - shift: {affinity: [RUS, TUR], by: 0.05}
      month:
        title: {en: "Give the generals their month", ru: "Дать генералам их месяц"}
        act: arms
        works:
          says: {en: "More of your army is tied down. The generals have asked for a second month.", ru: "Связана ещё большая часть армии. Генералы попросили второй месяц."}
          home: 2
          do:
            - shift: {engaged: RUS, by: 0.1}
            - shift: {grievance: [UKR, RUS], by: 0.2}
    leave: {says: {en: "Ministers will give the generals their month.", ru: "Министры решат дать генералам их месяц."}, answer: month}

  a-street-in-a-suburb:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    comes: 2022-04-04
    past: {stands: [kyiv]}
    when: "crisis_open(ukraine_2022) and member(KAZ, CSTO)"
    place: Kyiv
    speaker: {office: foreign minister, of: KAZ, line: {en: "We have seen it too. What shall I tell them at home?", ru: "Мы тоже это видели. Что мне сказать дома?"}}
    title: {en: "The dead of Bucha", ru: "Убитые в Буче"}
    text:
      en: "Your troops have left Bucha, near Kyiv. Civilians lie dead in the street, some with their hands tied. Your ministry calls it staged; satellite pictures show the bodies there while you held the town. Your allies are asked what they think."
      ru: "Ваши войска ушли из Бучи под Киевом. На улице лежат убитые жители, у некоторых связаны руки. Министерство зовёт это постановкой; на снимках со спутника тела лежат там, когда город был вашим. Союзников спрашивают, что они думают."
    stake: {en: "Whether allies can be seen with you", ru: "Смогут ли союзники стоять рядом с вами"}
    answers:
      actors:
        title: {en: "Stand by the denial", ru: "Настаивать на отрицании"}
        act: talk
        works:
          says: {en: "In Kazakhstan, Armenia and Kyrgyzstan fewer people want to be your allies.", ru: "В Казахстане, Армении и Кыргызстане всё меньше людей хотят быть вашими союзниками."}
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
            - shift: {opinion: [KGZ, CSTO], by: -0.04}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      court:
        title: {en: "Recall the brigade and put it on trial", ru: "Отозвать бригаду и отдать под суд"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The trial admits the crime. Your army is shaken; Kazakhstan finds it easier to stand beside you.", ru: "Суд означает признание. Армия потрясена; Казахстану легче стоять рядом с вами."}
          home: -7
          do:
            - shift: {readiness: RUS, by: -0.05}
            - shift: {grievance: [UKR, RUS], by: -0.1}
            - shift: {affinity: [KAZ, RUS], by: 0.04}
    leave: {says: {en: "Ministers will stand by the denial.", ru: "Министры решат настаивать на отрицании."}, answer: actors}

  the-lifts-of-kyiv:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    since: 2022-03-01
    past: {fallen: [kyiv]}
    when: "crisis_open(ukraine_2022)"
    once: true
    place: Kyiv
    speaker: {office: commander, called: {en: "Colonel in the town hall", ru: "Полковник в ратуше"}, line: {en: "I was trained for bridges. They ask me about lifts.", ru: "Меня учили брать мосты. Спрашивают про лифты."}}
    title: {en: "Holding Kyiv", ru: "Удержать Киев"}
    text:
      en: "You hold Kyiv: two million people without water, and officials who have gone home with the keys. A garrison for the city must come from somewhere. The nearest spare troops are those that guard your allies."
      ru: "Вы заняли Киев: два миллиона человек без воды, а чиновники ушли домой с ключами. Гарнизон для города надо откуда-то взять. Ближайшие свободные войска охраняют ваших союзников."
    stake: {en: "An occupation, or an alliance", ru: "Оккупация или союз"}
    answers:
      curfew:
        title: {en: "Strip the southern garrisons", ru: "Снять южные гарнизоны"}
        act: arms
        works:
          says: {en: "More of your army is tied down. The alliance is less credible, and Baku bolder.", ru: "Связана ещё большая часть армии. Союзу верят меньше, а Баку смелеет."}
          do:
            - shift: {engaged: RUS, by: 0.15}
            - shift: {credibility: CSTO, by: -0.06}
            - shift: {boldness: AZE, by: 0.1}
      officials:
        title: {en: "Recruit at home, at double pay", ru: "Набрать людей дома за двойную плату"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "20,000 more men join the war. Their families had been told that it was over.", ru: "На войну идут ещё 20 тысяч человек. Их семьям говорили, что она окончена."}
          home: -6
          do:
            - enlist: {of: ukraine_2022, men: 20000, side: challenger}
    leave: {says: {en: "Ministers will strip the southern garrisons.", ru: "Министры решат снять южные гарнизоны."}, answer: curfew}

  he-speaks-from-another-city:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    since: 2022-03-01
    opens: true
    past: {fallen: [kyiv]}
    when: "crisis_open(ukraine_2022)"
    once: true
    place: Lviv
    speaker: {office: foreign minister}
    title: {en: "The war goes on without Kyiv", ru: "Война идёт и без Киева"}
    text:
      en: "You have taken Kyiv, but Ukraine's government has moved west and fights on. You could offer a ceasefire while you are ahead. Or you could install a government of your own, which would show your allies what can happen to theirs."
      ru: "Вы взяли Киев, но правительство Украины переехало на запад и продолжает войну. Можно предложить перемирие, пока вы впереди. А можно посадить своё правительство и показать союзникам, что может случиться с их собственными."
    stake: {en: "An end to the war, or a warning to allies", ru: "Конец войны или урок союзникам"}
    answers:
      offer:
        title: {en: "Offer a ceasefire on the present line", ru: "Предложить перемирие по нынешней линии"}
        act: talk
        costs: {influence: 3}
        chance: 0.4
        works:
          says: {en: "The war stops on today's line, and your army is freer. Your hawks wanted more.", ru: "Война остановлена на нынешней линии, и армия свободнее. Ястребы хотели большего."}
          home: -4
          do:
            - ceasefire: {between: [RUS, UKR]}
            - shift: {engaged: RUS, by: -0.2}
        fails:
          says: {en: "There is no ceasefire. The war goes on.", ru: "Перемирия нет. Война продолжается."}
          home: -2
          do:
            - shift: {affinity: [RUS, TUR], by: 0.05}
      other:
        title: {en: "Appoint an occupation government", ru: "Назначить оккупационное правительство"}
        act: law
        works:
          says: {en: "Guarding it ties down more of your army. Kazakhs and Armenians fear the alliance more.", ru: "Его охрана связывает ещё больше войск. В Казахстане и Армении союза боятся сильнее."}
          home: 3
          do:
            - shift: {engaged: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.2}
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
    leave: {says: {en: "Ministers will appoint an occupation government.", ru: "Министры решат назначить оккупационное правительство."}, answer: other}

  an-aeroplane-one-may-not-keep:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    since: 2022-04-01
    until: 2022-12-31
    when: "crisis_open(ukraine_2022) and member(KAZ, CSTO) and member(ARM, CSTO)"
    once: true
    place: capital
    speaker: {office: envoy, flag: ie, called: {en: "Lessor from Dublin", ru: "Арендодатель из Дублина"}, line: {en: "I have five hundred aeroplanes with you. I miss them.", ru: "У вас пятьсот моих самолётов. Я скучаю."}}
    title: {en: "Five hundred leased airliners", ru: "Пятьсот чужих лайнеров"}
    text:
      en: "Your airlines fly five hundred aircraft that belong to leasing firms, mostly in Dublin, and sanctions require their return. If you keep them, your allies must either impound them or risk sanctions by letting them land."
      ru: "Ваши авиакомпании летают на пятистах самолётах лизинговых фирм, в основном дублинских, и санкции требуют их вернуть. Если оставить их себе, союзникам придётся либо арестовывать их, либо рисковать санкциями, разрешая посадку."
    stake: {en: "Making your allies choose", ru: "Поставить союзников перед выбором"}
    answers:
      keep:
        title: {en: "Keep them, by law", ru: "Оставить их себе, по закону"}
        act: law
        works:
          says: {en: "Russians can still fly. Kazakhstan and Armenia resent being made accomplices.", ru: "Россияне по-прежнему летают. Казахстану и Армении не нравится роль сообщников."}
          home: 3
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.12}
            - shift: {grievance: [ARM, RUS], by: 0.08}
            - shift: {affinity: [RUS, USA], by: -0.05, lasting: true}
      pay:
        title: {en: "Buy out those that fly to your allies", ru: "Выкупить те, что летают к союзникам"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Kazakhstan and Armenia are spared the choice, and owe you for it.", ru: "Казахстан и Армения избавлены от выбора и обязаны вам за это."}
          do:
            - shift: {debt: [KAZ, RUS], by: 0.12}
            - shift: {debt: [ARM, RUS], by: 0.12}
    leave: {says: {en: "Ministers will keep them, by law.", ru: "Министры решат оставить их себе, по закону."}, answer: keep}

  astana-has-a-cold:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    since: 2022-05-01
    until: 2023-06-30
    when: "crisis_open(ukraine_2022) and member(KAZ, CSTO)"
    once: true
    place: Astana
    speaker: {office: ambassador}
    title: {en: "Kazakhstan keeps its distance", ru: "Казахстан держит дистанцию"}
    text:
      en: "Your war makes Kazakhstan nervous about its own north, and it is courting China and the West. Most of its oil leaves through your port at Novorossiysk, where an inspector can always find something."
      ru: "Из-за вашей войны Казахстан тревожится за свой север и сближается с Китаем и Западом. Почти вся его нефть уходит через ваш Новороссийск, где инспектор всегда что-нибудь найдёт."
    stake: {en: "Obedience now, or an ally later", ru: "Послушание сейчас или союзник потом"}
    answers:
      port:
        title: {en: "Close the port for inspection", ru: "Закрыть порт на проверку"}
        act: law
        order: {kind: press, option: trade_ban, whom: KAZ, value: 0.5}
        works:
          says: {en: "Kazakhstan is losing money. It resents you and moves towards China.", ru: "Казахстан теряет деньги. Он обижен на вас и сближается с Китаем."}
          home: 2
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.08, lasting: true}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      border:
        title: {en: "Reaffirm its borders, and curb your pundits", ru: "Подтвердить его границы, унять пропаганду"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Kazakhstan is reassured. Your nationalists are not.", ru: "Казахстан успокоен. Ваши националисты нет."}
          home: -4
          do:
            - shift: {grievance: [KAZ, RUS], by: -0.15}
            - shift: {affinity: [KAZ, RUS], by: 0.06, lasting: true}
            - shift: {opinion: [KAZ, CSTO], by: 0.06}
      gas:
        title: {en: "Sell it cheap gas", ru: "Продавать ему дешёвый газ"}
        act: money
        order: {kind: pay, option: price_discount, whom: KAZ, value: 0.3}
        works:
          says: {en: "Kazakhstan depends more on you, and has more reason to vote your way.", ru: "Казахстан больше зависит от вас, и у него больше причин голосовать с вами."}
          do:
            - shift: {dependence: [KAZ, RUS], by: 0.06}
    leave: {says: {en: "Your pundits go on discussing its north.", ru: "Ваши телеведущие продолжат обсуждать его север."}, trust: -4}

  jermuk-under-fire:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    comes: 2022-09-13
    when: "crisis_open(armenia_sept_2022) and member(ARM, CSTO) and base_open(gyumri)"
    place: Jermuk
    speaker: {office: commander}
    title: {en: "Article 4, by name", ru: "Статья 4, дословно"}
    text:
      en: "Azerbaijan is shelling Jermuk, Goris and Sotk: not disputed Karabakh, but Armenia itself. If the council calls it an attack, Article 4 binds you. You have a regiment at Gyumri, and you need Baku and Ankara for your trade. Four other allies are watching."
      ru: "Азербайджан обстреливает Джермук, Горис и Сотк: не спорный Карабах, а саму Армению. Если совет признает это нападением, вас обязывает статья 4. У вас полк в Гюмри, а Баку и Анкара нужны вам для торговли. За вами следят ещё четыре союзника."
    stake: {en: "Armenia's faith in the treaty", ru: "Вера Армении в договор"}
    answers:
      regiment:
        title: {en: "Send the regiment from Gyumri", ru: "Послать полк из Гюмри"}
        act: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "2,500 Russians join the defence. Armenia believes in the treaty again; Baku and Ankara are furious.", ru: "В оборону встают 2500 россиян. Армения снова верит в договор; Баку и Анкара в ярости."}
          do:
            - enlist: {of: armenia_sept_2022, men: 2500}
            - shift: {engaged: RUS, by: 0.05}
            - shift: {grievance_with: [ARM, CSTO], by: -0.25}
            - shift: {opinion: [ARM, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.3, lasting: true}
            - shift: {affinity: [RUS, TUR], by: -0.15}
      baku:
        title: {en: "Lean on Baku in private", ru: "Негласно надавить на Баку"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The fighting slackens. You owe Baku a favour, and Armenia has seen nothing of your help.", ru: "Бои стихают. Вы обязаны Баку, а Армения вашей помощи не увидела."}
          do:
            - intensify: {of: armenia_sept_2022, by: -0.25}
            - shift: {debt: [RUS, AZE], by: 0.2}
            - shift: {grievance_with: [ARM, CSTO], by: 0.05}
      delegation:
        title: {en: "Say that the border is unclear", ru: "Заявить, что граница не определена"}
        act: talk
        works:
          says: {en: "Baku is grateful, and bolder. Armenia is much closer to leaving.", ru: "Баку благодарен и смелеет. Армения гораздо ближе к выходу."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
            - shift: {affinity: [RUS, AZE], by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: {en: "Ministers will say that the border is unclear.", ru: "Министры решат заявить, что граница не определена."}, answer: delegation}

  both-of-them-are-yours:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    comes: 2022-09-16
    when: "crisis_open(kyrgyz_tajik_sept_2022) and member(KGZ, CSTO) and member(TJK, CSTO)"
    place: Batken
    speaker: {office: foreign minister}
    title: {en: "Both are your allies", ru: "Оба ваши союзники"}
    text:
      en: "Kyrgyz and Tajik troops are fighting over a road and a water intake. Both countries are your allies, and both presidents are at the same summit as you today. Forcing a truce would use up favours; taking a side would cost you the other."
      ru: "Кыргызские и таджикские войска воюют за дорогу и водозабор. Обе страны ваши союзники, и оба президента сегодня на одном саммите с вами. За перемирие придётся платить услугами, а поддержав одного, вы потеряете другого."
    stake: {en: "An alliance whose members shoot at each other", ru: "Союз, в котором стреляют друг в друга"}
    answers:
      table:
        title: {en: "Put both at your table tonight", ru: "Сегодня же усадить обоих за свой стол"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The fighting slackens, and Bishkek thinks better of the alliance. You owe Dushanbe.", ru: "Бои стихают, и Бишкек лучше думает о союзе. Вы обязаны Душанбе."}
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.3}
            - shift: {debt: [RUS, TJK], by: 0.15}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.1}
            - shift: {cohesion: CSTO, by: 0.04}
      observers:
        title: {en: "Propose peacekeepers for such quarrels", ru: "Предложить миротворцев для таких ссор"}
        when: "not troops_allowed(CSTO, quarrel)"
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your amendment is before the council. Dushanbe thinks that you have taken sides.", ru: "Ваша поправка внесена в совет. Душанбе считает, что вы выбрали сторону."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, RUS], by: 0.12}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.05}
      theirs:
        title: {en: "Say that it is between the two of them", ru: "Сказать, что это их дело"}
        act: talk
        works:
          says: {en: "Bishkek asks what the alliance is for.", ru: "Бишкек спрашивает, зачем тогда нужен союз."}
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.15}
            - shift: {opinion: [KGZ, CSTO], by: -0.08}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {says: {en: "Ministers will say that it is between the two of them.", ru: "Министры решат сказать, что это их дело."}, answer: theirs}

  men-from-osh-in-uniform:
    bookmark: bloody-january
    seats: [RUS]
    calls: threat
    since: 2022-10-01
    until: 2023-12-31
    when: "crisis_open(ukraine_2022) and fired(mobilisation_2022) and base_open(base-201)"
    once: true
    place: capital
    speaker: {office: commander}
    title: {en: "The front needs men", ru: "Фронту нужны люди"}
    text:
      en: "Mobilisation has not filled the ranks. The staff sees three sources: your garrisons in Tajikistan and Armenia, migrant workers from Central Asia who want a passport, or a second call-up in your own cities."
      ru: "Мобилизация не заполнила строй. Штаб видит три источника: ваши гарнизоны в Таджикистане и Армении, трудовых мигрантов из Центральной Азии, которым нужен паспорт, или второй призыв в ваших городах."
    stake: {en: "Who pays for your war", ru: "Кто платит за вашу войну"}
    answers:
      garrisons:
        title: {en: "Thin out the bases abroad", ru: "Проредить базы за рубежом"}
        act: arms
        works:
          says: {en: "4,000 men go to the front. Your allies feel unguarded, and Baku is bolder.", ru: "На фронт уходят 4000 человек. Союзники чувствуют себя без защиты, а Баку смелеет."}
          do:
            - enlist: {of: ukraine_2022, men: 4000, side: challenger}
            - shift: {credibility: CSTO, by: -0.08}
            - shift: {boldness: AZE, by: 0.12}
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
      migrants:
        title: {en: "Press migrants to enlist", ru: "Принуждать мигрантов к контракту"}
        act: law
        costs: {treasury: 1}
        works:
          says: {en: "10,000 men go to the front. Kyrgyzstan and Tajikistan resent every one.", ru: "На фронт уходят 10 тысяч человек. Кыргызстан и Таджикистан не простят ни одного."}
          do:
            - enlist: {of: ukraine_2022, men: 10000, side: challenger}
            - shift: {grievance: [KGZ, RUS], by: 0.2}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.08}
            - shift: {opinion: [TJK, CSTO], by: -0.08}
      cities:
        title: {en: "Call up your own cities", ru: "Призвать собственные города"}
        act: home
        costs: {treasury: 2}
        works:
          says: {en: "40,000 men go to the front. The war has reached Moscow's kitchens.", ru: "На фронт уходят 40 тысяч человек. Война дошла до московских кухонь."}
          home: -9
          do:
            - enlist: {of: ukraine_2022, men: 40000, side: challenger}
            - shift: {stability: RUS, by: -0.03}
    leave: {says: {en: "Ministers will thin out the bases abroad.", ru: "Министры решат проредить базы за рубежом."}, answer: garrisons}

  a-camera-on-the-lachin-road:
    bookmark: bloody-january
    seats: [RUS]
    calls: trust
    since: 2022-12-13
    until: 2023-09-01
    opens: true
    when: "base_open(karabakh-peacekeepers) and affinity(ARM, AZE) < 0.2 and member(ARM, CSTO) and not fired(karabakh_2023)"
    once: true
    place: Lachin
    speaker: {office: commander}
    title: {en: "Your peacekeepers' road", ru: "Дорога ваших миротворцев"}
    text:
      en: "Azerbaijani activists have blocked the only road to Karabakh, which your peacekeepers are there to keep open. Food is running short behind them. Clearing the road would be easy. Baku would treat it as a hostile act."
      ru: "Азербайджанские активисты перекрыли единственную дорогу в Карабах, которую должны держать открытой ваши миротворцы. За ней кончаются продукты. Расчистить дорогу нетрудно. Баку сочтёт это враждебным актом."
    stake: {en: "Armenia, or Azerbaijan", ru: "Армения или Азербайджан"}
    answers:
      clear:
        title: {en: "Clear the road", ru: "Расчистить дорогу"}
        act: arms
        costs: {influence: 2, treasury: 1}
        works:
          says: {en: "Armenians trust the alliance more. Baku is more cautious, and no longer your friend.", ru: "Армяне больше верят союзу. Баку осторожнее и больше вам не друг."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.15}
            - shift: {boldness: AZE, by: -0.2}
            - shift: {affinity: [RUS, AZE], by: -0.25, lasting: true}
            - shift: {engaged: RUS, by: 0.03}
      watch:
        title: {en: "Stand by and watch", ru: "Стоять и наблюдать"}
        act: talk
        works:
          says: {en: "Baku is grateful, and bolder. Armenia blames you by name.", ru: "Баку благодарен и смелеет. Армения винит именно вас."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
            - shift: {affinity: [RUS, AZE], by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
      leave:
        title: {en: "Withdraw the peacekeepers", ru: "Вывести миротворцев"}
        act: law
        works:
          says: {en: "Your post in Karabakh is closed. Baku is delighted; Armenia feels betrayed.", ru: "Ваш пост в Карабахе закрыт. Баку в восторге; Армения считает себя преданной."}
          home: -3
          do:
            - base: {base: karabakh-peacekeepers, state: close}
            - shift: {engaged: RUS, by: -0.03}
            - shift: {grievance_with: [ARM, CSTO], by: 0.25}
            - shift: {grievance: [ARM, RUS], by: 0.3}
            - shift: {affinity: [RUS, AZE], by: 0.25, lasting: true}
    leave: {says: {en: "Ministers will stand by and watch.", ru: "Министры решат стоять и наблюдать."}, answer: watch}

  yerevan-asks-where-you-are:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    since: 2021-06-01
    opens: true
    when: "member(ARM, CSTO) and grievance_with(ARM, CSTO) > 0.42"
    once: true
    place: Yerevan
    speaker: {office: ambassador}
    title: {en: "Armenia is slipping away", ru: "Армения ускользает"}
    text:
      en: "Your ambassador reports that Armenia may freeze its membership. It wants the treaty to cover its border without a ruling, and the weapons that it has paid for. You could also remind it who sells it gas."
      ru: "Посол докладывает, что Армения может заморозить членство. Она хочет, чтобы договор покрывал её границу без оговорок, и ждёт оплаченного оружия. А можно напомнить ей, кто продаёт ей газ."
    stake: {en: "Six members, or five", ru: "Шесть участников или пять"}
    answers:
      border:
        title: {en: "Propose troops for border attacks", ru: "Предложить войска при атаках на границе"}
        when: "not troops_allowed(CSTO, border)"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Armenia is less bitter; Baku is offended.", ru: "Ваша поправка внесена в совет. Армения смягчилась; Баку оскорблён."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {border: force}}}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}
      arms:
        title: {en: "Deliver the weapons from your own stocks", ru: "Поставить оружие из своих запасов"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Armenia is better armed and less bitter. Your own army goes short.", ru: "Армения лучше вооружена и смягчилась. Вашей армии достанется меньше."}
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {readiness: RUS, by: -0.03}
            - shift: {grievance_with: [ARM, CSTO], by: -0.15}
            - shift: {dependence: [ARM, RUS], by: 0.05}
      gas:
        title: {en: "Cut its gas", ru: "Урезать ей газ"}
        act: money
        order: {kind: press, option: gas_cut, whom: ARM, value: 0.5}
        works:
          says: {en: "Armenia learns what depending on you means, and resents it.", ru: "Армения узнаёт, что значит зависеть от вас, и не простит этого."}
          home: 2
          do:
            - shift: {opinion: [ARM, CSTO], by: -0.1}
    leave: {says: {en: "Your ambassador writes another report.", ru: "Посол напишет ещё один доклад."}, trust: -4}

  the-cook-turns-round:
    bookmark: bloody-january
    seats: [RUS]
    calls: home
    comes: 2023-06-25
    when: "fired(wagner_2023)"
    place: Rostov-on-Don
    speaker: {office: chief of staff, line: {en: "He had two hundred kilometres to go. The road is very good.", ru: "Ему оставалось двести километров. Дорога очень хорошая."}}
    title: {en: "After the mutiny", ru: "После мятежа"}
    text:
      en: "The Wagner mercenaries took Rostov and drove towards Moscow, and no ally offered you a soldier. Their chief, once your caterer, still has 25,000 men. Belarus is willing to take them off your hands, and will not let you forget it."
      ru: "Наёмники «Вагнера» взяли Ростов и пошли на Москву, и ни один союзник не предложил вам ни солдата. У их главы, бывшего вашего повара, остаётся 25 тысяч человек. Беларусь готова их забрать и не даст вам об этом забыть."
    stake: {en: "Your authority, at home and among allies", ru: "Ваш авторитет дома и среди союзников"}
    answers:
      minsk:
        title: {en: "Let them go to Belarus", ru: "Отпустить их в Беларусь"}
        act: talk
        works:
          says: {en: "Russia is calmer. You owe Minsk a great deal, and your allies have seen you bargain.", ru: "В России спокойнее. Вы многим обязаны Минску, а союзники видели, как вы торгуетесь."}
          home: -4
          do:
            - shift: {debt: [RUS, BLR], by: 0.35}
            - shift: {credibility: CSTO, by: -0.04}
            - shift: {stability: RUS, by: 0.03}
      contract:
        title: {en: "Buy his men, one contract at a time", ru: "Перекупить его людей по одному"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Your army gains hardened soldiers, at their price.", ru: "Армия получает опытных бойцов по их цене."}
          do:
            - shift: {readiness: RUS, by: 0.04}
            - shift: {stability: RUS, by: 0.02}
      clause:
        title: {en: "Demand an end to the allies' veto on troops", ru: "Потребовать отмены вето на отправку войск"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Kazakhstan does not want your quarrels.", ru: "Ваша поправка внесена в совет. Казахстану ваши распри не нужны."}
          home: 2
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [KAZ, RUS], by: 0.08}
    leave: {says: {en: "Ministers will let them go to Belarus.", ru: "Министры решат отпустить их в Беларусь."}, answer: minsk}

  an-army-with-time:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    comes: 2022-03-01
    when: "flag(no-order-of-february) and member(ARM, CSTO)"
    place: capital
    speaker: {office: commander}
    title: {en: "An army with time to spare", ru: "У армии появилось время"}
    text:
      en: "The army that did not invade Ukraine is home, trained and idle. The staff proposes to use it on the alliance: a brigade on Armenia's border, or joint drills with everybody. The finance ministry proposes to stop paying for it."
      ru: "Армия, которая не вторглась на Украину, вернулась домой, обучена и ничем не занята. Штаб предлагает обратить её на пользу союза: бригада на границе Армении или общие учения. Минфин предлагает перестать за неё платить."
    stake: {en: "What peace is good for", ru: "На что годится мир"}
    answers:
      armenia:
        title: {en: "Guard Armenia's border", ru: "Взять под охрану границу Армении"}
        act: arms
        costs: {treasury: 3, influence: 1}
        works:
          says: {en: "Armenia is readier and trusts the alliance more. Baku is warier, and hostile.", ru: "Армения готова лучше и больше верит союзу. Баку осторожнее и враждебнее."}
          do:
            - shift: {boldness: AZE, by: -0.3}
            - shift: {readiness: ARM, by: 0.06}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
            - shift: {engaged: RUS, by: 0.05}
      drills:
        title: {en: "Train the joint force properly", ru: "Всерьёз обучить общие силы"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "The allied contingents work much better together.", ru: "Союзные контингенты гораздо лучше действуют вместе."}
          do:
            - shift: {interoperability: CSTO, by: 0.12}
            - shift: {credibility: CSTO, by: 0.04}
      save:
        title: {en: "Cut the budget and raise pensions", ru: "Урезать бюджет и поднять пенсии"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Pensioners are pleased. The army is less ready.", ru: "Пенсионеры довольны. Армия готова хуже."}
          home: 4
          do:
            - shift: {readiness: RUS, by: -0.06}
    leave: {says: {en: "Ministers will cut the budget and raise pensions.", ru: "Министры решат урезать бюджет и поднять пенсии."}, answer: save}

  the-line-in-the-donbas:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: threat
    since: 2022-07-01
    when: "flag(no-order-of-february) and disputed(RUS, UKR) and not at_war(RUS, UKR)"
    once: true
    place: edge
    speaker: {office: foreign minister}
    title: {en: "The line in the Donbas", ru: "Линия в Донбассе"}
    text:
      en: "There was no invasion, but the old front in the Donbas still ties down your troops and worries your allies. Paris and Berlin propose a withdrawal of heavy guns. Your nationalists want the two republics recognised by the whole alliance."
      ru: "Вторжения не было, но старый фронт в Донбассе по-прежнему связывает войска и тревожит союзников. Париж и Берлин предлагают отвести тяжёлые орудия. Ваши националисты хотят, чтобы обе республики признал весь союз."
    stake: {en: "A frozen war, and nervous allies", ru: "Замороженная война и нервные союзники"}
    answers:
      guns:
        title: {en: "Pull back the guns", ru: "Отвести орудия"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Relations with Kyiv thaw a little. Your army is freer, and Kazakhstan calmer.", ru: "Отношения с Киевом чуть теплеют. Армия свободнее, а Казахстан спокойнее."}
          home: -5
          do:
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {engaged: RUS, by: -0.06}
            - shift: {opinion: [KAZ, CSTO], by: 0.06}
            - shift: {affinity: [KAZ, RUS], by: 0.05}
      recognise:
        title: {en: "Ask the allies to recognise the republics", ru: "Просить союзников признать республики"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your request is before the council. Kazakhstan thinks of its own north.", ru: "Ваша просьба внесена в совет. Казахстан думает о собственном севере."}
          home: 5
          do:
            - propose: {organisation: CSTO, by: RUS, matter: statement, about: RUS, names: UKR}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
    leave: {says: {en: "The line stays, and so does the shelling.", ru: "Линия останется, обстрелы тоже."}, threat: 3}

  # Kyrgyzstan
  a-hundred-and-fifty-men:
    bookmark: bloody-january
    seats: [KGZ]
    calls: trust
    until: 2022-01-31
    opens: true
    when: "crisis_open(kazakhstan_2022) and member(KGZ, CSTO) and member(KAZ, CSTO)"
    once: true
    place: Bishkek
    speaker: {office: president, called: {en: "Deputy of the opposition", ru: "Депутат оппозиции"}, line: {en: "In June 2010 nobody flew. I was there. I have a question.", ru: "В июне 2010 года никто не прилетел. Я там был. У меня вопрос."}}
    title: {en: "Soldiers against neighbours?", ru: "Солдаты против соседей?"}
    text:
      en: "Kazakhstan is in revolt, and the alliance may want your soldiers there. Protesters outside parliament recall 2010, when you asked for help and got none. But your trade runs through Kazakhstan, and its government will remember this week."
      ru: "В Казахстане восстание, и союзу могут понадобиться там ваши солдаты. Пикет у парламента напоминает про 2010 год, когда вы просили помощи и не получили. Но ваша торговля идёт через Казахстан, и его власти запомнят эту неделю."
    stake: {en: "A favour from your richest neighbour", ru: "Услуга самому богатому соседу"}
    answers:
      station:
        title: {en: "Put a company on alert, and tell Kazakhstan", ru: "Поднять роту по тревоге и сообщить Казахстану"}
        act: pledge
        works:
          says: {en: "Your troops are readier to move. Kazakhstan owes you a favour.", ru: "Ваши войска готовы выступить быстрее. Казахстан вам обязан."}
          home: -5
          do:
            - shift: {debt: [KAZ, KGZ], by: 0.3}
            - shift: {readiness: KGZ, by: 0.04}
      debate:
        title: {en: "Let parliament debate it at length", ru: "Дать парламенту вволю поспорить"}
        act: home
        works:
          says: {en: "Your people approve. Kazakhstan resents the speeches, and your troops stand down.", ru: "Граждане довольны. Казахстан обижен речами, а ваши войска расслабились."}
          home: 4
          do:
            - shift: {grievance: [KAZ, KGZ], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
            - shift: {readiness: KGZ, by: -0.03}
      buses:
        title: {en: "Send buses for your own citizens", ru: "Послать автобусы за своими гражданами"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Your people come home. Kazakhstan notes whom you chose to rescue.", ru: "Ваши люди возвращаются. Казахстан отметил, кого вы решили спасать."}
          home: 3
          do:
            - shift: {grievance: [KAZ, KGZ], by: 0.05}
            - shift: {stability: KGZ, by: 0.02}
    leave: {says: {en: "Ministers will let parliament debate it at length.", ru: "Министры решат дать парламенту вволю поспорить."}, answer: debate}

  a-pump-at-golovnoi:
    bookmark: bloody-january
    seats: [KGZ]
    calls: threat
    since: 2022-02-01
    until: 2022-08-31
    opens: true
    when: "disputed(KGZ, TJK) and not at_war(KGZ, TJK)"
    once: true
    place: Batken
    speaker: {office: commander, line: {en: "Four cameras, one pump. Each films the other camera.", ru: "Четыре камеры, один насос. Каждая снимает другую камеру."}}
    title: {en: "The water intake at Golovnoi", ru: "Водозабор Головной"}
    text:
      en: "Last April dozens of your people died in a clash with Tajikistan over this sluice. Both sides are digging in again. Sharing it would anger Batken but open the way to a border treaty. Turkish drones would prepare you for the next round."
      ru: "В прошлом апреле десятки ваших людей погибли в столкновении с Таджикистаном из-за этого шлюза. Обе стороны снова окапываются. Общий шлюз разозлит Баткен, но откроет путь к договору о границе. Турецкие дроны подготовят вас к новому бою."
    stake: {en: "Prepare for peace, or for war", ru: "Готовиться к миру или к войне"}
    answers:
      pump:
        title: {en: "Offer to run the sluice jointly", ru: "Предложить управлять шлюзом вместе"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Relations with Dushanbe improve. A border treaty has become thinkable.", ru: "Отношения с Душанбе лучше. О договоре о границе уже можно думать."}
          home: -4
          threat: -4
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.22, lasting: true}
      drones:
        title: {en: "Buy drones in Ankara", ru: "Купить дроны в Анкаре"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your army is much readier, and closer to Turkey. Dushanbe is alarmed.", ru: "Ваша армия готова гораздо лучше и ближе к Турции. Душанбе встревожен."}
          home: 3
          do:
            - shift: {readiness: KGZ, by: 0.12}
            - shift: {affinity: [KGZ, TUR], by: 0.12, lasting: true}
            - shift: {affinity: [KGZ, TJK], by: -0.1}
      fifth:
        title: {en: "Ask Moscow to warn Dushanbe", ru: "Просить Москву предостеречь Душанбе"}
        act: talk
        costs: {influence: 1}
        promise: {to: RUS, give: support, months: 12}
        works:
          says: {en: "Dushanbe is more cautious. In return you have promised to back Russia's next motion.", ru: "Душанбе осторожнее. Взамен вы обещали поддержать следующее предложение России."}
          do:
            - shift: {boldness: TJK, by: -0.15}
    leave: {says: {en: "Both sides go on digging.", ru: "Обе стороны продолжат копать."}, threat: 4}

  ninety-per-cent-of-a-border:
    bookmark: bloody-january
    seats: [KGZ]
    calls: threat
    since: 2022-06-01
    opens: true
    when: "disputed(KGZ, TJK) and affinity(KGZ, TJK) > 0.17 and not at_war(KGZ, TJK)"
    once: true
    place: Batken
    speaker: {office: envoy, of: TJK}
    title: {en: "A border treaty within reach", ru: "Договор о границе близок"}
    text:
      en: "Relations with Tajikistan are good enough to draw the border at last. It would mean swapping villages and sharing the road to Vorukh. Governments here have fallen over less, and Dushanbe may still refuse."
      ru: "Отношения с Таджикистаном позволяют наконец провести границу. Придётся обменяться сёлами и разделить дорогу на Ворух. Правительства здесь падали и из-за меньшего, а Душанбе ещё может отказать."
    stake: {en: "Peace, for a few villages", ru: "Мир за несколько сёл"}
    answers:
      half:
        title: {en: "Offer the swap", ru: "Предложить обмен"}
        act: law
        costs: {influence: 2}
        chance: judged
        works:
          says: {en: "The border is settled, and the dispute with Tajikistan is over. Batken calls you a traitor.", ru: "Граница согласована, спор с Таджикистаном окончен. Баткен зовёт вас предателем."}
          home: -10
          do:
            - settle: {between: [KGZ, TJK]}
            - cancel: {event: kyrgyz_tajik_sept_2022}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
            - shift: {cohesion: CSTO, by: 0.05}
        fails:
          says: {en: "Dushanbe wants more. The dispute stays open.", ru: "Душанбе хочет большего. Спор не закрыт."}
          home: -4
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05}
      buy:
        title: {en: "Offer it, and rehouse every family", ru: "Предложить обмен и дать дом каждой семье"}
        act: money
        costs: {influence: 2, treasury: 4}
        chance: judged
        works:
          says: {en: "The dispute with Tajikistan is over. The families took their doors with them.", ru: "Спор с Таджикистаном окончен. Семьи увезли с собой свои двери."}
          home: -3
          do:
            - settle: {between: [KGZ, TJK]}
            - cancel: {event: kyrgyz_tajik_sept_2022}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
            - shift: {cohesion: CSTO, by: 0.05}
        fails:
          says: {en: "Dushanbe wants more. The dispute stays open, and the money is spent.", ru: "Душанбе хочет большего. Спор не закрыт, а деньги потрачены."}
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05}
      whole:
        title: {en: "Give up not one metre", ru: "Не уступать ни метра"}
        act: home
        works:
          says: {en: "Batken cheers. Dushanbe concludes that talking is useless.", ru: "Баткен ликует. Душанбе делает вывод, что говорить бесполезно."}
          home: 4
          do:
            - shift: {affinity: [KGZ, TJK], by: -0.15, lasting: true}
            - shift: {boldness: TJK, by: 0.08}
    leave: {says: {en: "Ministers will give up not one metre.", ru: "Министры решат не уступать ни метра."}, answer: whole}

  a-classroom-without-a-wall:
    bookmark: bloody-january
    seats: [KGZ]
    calls: threat
    comes: 2022-09-15
    when: "crisis_open(kyrgyz_tajik_sept_2022)"
    place: Batken
    speaker: {office: commander}
    title: {en: "Batken under fire", ru: "Баткен под огнём"}
    text:
      en: "Tajik armour has crossed the border, and Batken is being shelled. Volunteers are gathering in Bishkek and demanding rifles. They would strengthen the line and make the fighting harder to stop. Your villagers need buses."
      ru: "Таджикская техника перешла границу, Баткен обстреливают. В Бишкеке собираются добровольцы и требуют винтовок. Они укрепят оборону, но остановить бои станет труднее. Сельчанам нужны автобусы."
    stake: {en: "Villages, and the peace afterwards", ru: "Сёла и мир после боёв"}
    answers:
      arm:
        title: {en: "Arm the volunteers", ru: "Вооружить добровольцев"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "2,000 volunteers join the line. The fighting grows fiercer.", ru: "В строй встают 2000 добровольцев. Бои ожесточаются."}
          home: 4
          do:
            - enlist: {of: kyrgyz_tajik_sept_2022, men: 2000}
            - intensify: {of: kyrgyz_tajik_sept_2022, by: 0.1}
            - shift: {affinity: [KGZ, TJK], by: -0.15}
      evacuate:
        title: {en: "Evacuate, and fire only in reply", ru: "Вывезти людей и стрелять только в ответ"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "The fighting slackens, and talks stay possible. The volunteers call you a coward.", ru: "Бои стихают, переговоры ещё возможны. Добровольцы зовут вас трусом."}
          home: -4
          do:
            - intensify: {of: kyrgyz_tajik_sept_2022, by: -0.2}
            - shift: {affinity: [KGZ, TJK], by: 0.1}
    leave: {says: {en: "Ministers will evacuate, and fire only in reply.", ru: "Министры решат вывезти людей и стрелять только в ответ."}, answer: evacuate}

  an-exercise-on-monday:
    bookmark: bloody-january
    seats: [KGZ]
    calls: trust
    comes: 2022-10-07
    when: "fired(kyrgyz_tajik_sept_2022) and member(TJK, CSTO) and member(KGZ, CSTO)"
    place: Balykchy
    speaker: {office: secretary general, line: {en: "The exercise is called Indestructible Brotherhood.", ru: "Учения называются «Нерушимое братство»."}}
    title: {en: "Indestructible Brotherhood", ru: "Нерушимое братство"}
    text:
      en: "Next week you are to host the alliance's exercise, Indestructible Brotherhood. Among the guests is the Tajik army, which was here three weeks ago without an invitation. Batken is still burying its dead."
      ru: "На следующей неделе вы принимаете учения союза «Нерушимое братство». Среди гостей таджикская армия, которая была здесь три недели назад без приглашения. Баткен ещё хоронит погибших."
    stake: {en: "Your place in the alliance", ru: "Ваше место в союзе"}
    answers:
      cancel:
        title: {en: "Refuse to host it", ru: "Отказаться их принимать"}
        act: home
        works:
          says: {en: "Your people approve. You are further from the alliance, and Moscow resents it.", ru: "Граждане довольны. Вы дальше от союза, и Москва обижена."}
          home: 6
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.2}
            - shift: {opinion: [KGZ, CSTO], by: -0.1}
            - shift: {interoperability: CSTO, by: -0.04}
            - shift: {grievance: [RUS, KGZ], by: 0.1}
      host:
        title: {en: "Offer to host it all the same", ru: "Всё равно предложить их принять"}
        act: pledge
        works:
          says: {en: "Moscow owes you a favour, and Dushanbe is less hostile. Batken will not forgive it.", ru: "Москва вам обязана, Душанбе менее враждебен. Баткен не простит."}
          home: -7
          do:
            - shift: {debt: [RUS, KGZ], by: 0.3}
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {affinity: [KGZ, TJK], by: 0.12}
      clause:
        title: {en: "Demand peacekeepers for such quarrels", ru: "Потребовать миротворцев для таких ссор"}
        when: "not troops_allowed(CSTO, quarrel)"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Dushanbe knows whom you mean.", ru: "Ваша поправка внесена в совет. Душанбе знает, о ком речь."}
          home: 2
          do:
            - propose_amendment: {organisation: CSTO, by: KGZ, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, KGZ], by: 0.1}
    leave: {says: {en: "Ministers will refuse to host it.", ru: "Министры решат отказаться их принимать."}, answer: cancel}

  parcels-from-moscow:
    bookmark: bloody-january
    seats: [KGZ]
    calls: home
    since: 2022-04-01
    when: "crisis_open(ukraine_2022)"
    once: true
    place: Osh
    speaker: {office: envoy, called: {en: "Postwoman in a village", ru: "Почтальонка в селе"}, line: {en: "I used to bring money. Now some of it comes with a uniform.", ru: "Раньше я носила деньги. Теперь иногда к ним форма."}}
    title: {en: "Your workers in Russia's war", ru: "Ваши работники на чужой войне"}
    text:
      en: "A million Kyrgyz work in Russia, and their wages are nearly a third of your economy. Russian recruiters now offer them a passport for a year at the front. The first coffin has come home as freight."
      ru: "Миллион кыргызстанцев работает в России, их переводы дают почти треть вашей экономики. Теперь российские вербовщики предлагают им паспорт за год на фронте. Первый гроб пришёл домой грузом."
    stake: {en: "Lives, or remittances", ru: "Жизни или переводы"}
    answers:
      warn:
        title: {en: "Prosecute those who enlist", ru: "Судить тех, кто завербовался"}
        act: law
        works:
          says: {en: "Mothers thank you. Moscow resents it.", ru: "Матери вам благодарны. Москва обижена."}
          home: 4
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.18}
            - shift: {affinity: [KGZ, USA], by: 0.06}
            - shift: {opinion: [KGZ, CSTO], by: -0.04}
      work:
        title: {en: "Pay for jobs in the south", ru: "Оплатить рабочие места на юге"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Some workers come home. You depend less on Russia.", ru: "Часть работников возвращается. Вы меньше зависите от России."}
          home: 2
          do:
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {stability: KGZ, by: 0.02}
      quiet:
        title: {en: "Look the other way", ru: "Закрыть на это глаза"}
        act: talk
        works:
          says: {en: "Moscow owes you a favour. The families have noticed your silence.", ru: "Москва вам обязана. Семьи заметили ваше молчание."}
          home: -4
          do:
            - shift: {debt: [RUS, KGZ], by: 0.2}
    leave: {says: {en: "Ministers will look the other way.", ru: "Министры решат закрыть на это глаза."}, answer: quiet}

  a-lake-for-a-border:
    bookmark: bloody-january
    seats: [KGZ]
    calls: home
    since: 2022-10-15
    until: 2023-01-30
    opens: true
    when: "disputed(KGZ, UZB)"
    once: true
    place: Uzgen
    speaker: {office: envoy, called: {en: "Farmer by the reservoir", ru: "Крестьянин у водохранилища"}, line: {en: "We dug it. They drink from it. Now they own it?", ru: "Копали мы. Пьют они. И теперь оно их?"}}
    title: {en: "A reservoir for a border", ru: "Водохранилище за границу"}
    text:
      en: "Uzbekistan offers to settle the whole border: it gets the Kempir-Abad reservoir, and you get four times as much pasture. The villages by the water are protesting, and the opposition has joined them."
      ru: "Узбекистан предлагает закрыть весь вопрос о границе: ему водохранилище Кемпир-Абад, вам вчетверо больше пастбищ. Сёла у воды протестуют, и оппозиция с ними."
    stake: {en: "One neighbour fewer to fear", ru: "Одним опасным соседом меньше"}
    answers:
      jail:
        title: {en: "Sign, and jail the protest leaders", ru: "Подписать и посадить вожаков протеста"}
        act: law
        works:
          says: {en: "The dispute with Uzbekistan is over. Washington asks about the prisoners.", ru: "Спор с Узбекистаном окончен. Вашингтон спрашивает об арестованных."}
          home: -8
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.06}
      fish:
        title: {en: "Sign, and compensate the villages", ru: "Подписать и заплатить сёлам"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The dispute with Uzbekistan is over. Two inspectors will count the fish.", ru: "Спор с Узбекистаном окончен. Рыбу будут считать два инспектора."}
          home: -2
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
      map:
        title: {en: "Refuse to sign", ru: "Отказаться подписывать"}
        act: home
        works:
          says: {en: "The villages cheer. Tashkent resents it.", ru: "Сёла ликуют. Ташкент обижен."}
          home: 5
          do:
            - shift: {affinity: [KGZ, UZB], by: -0.25, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.25}
    leave: {says: {en: "Ministers will sign, and jail the protest leaders.", ru: "Министры решат подписать и посадить вожаков протеста."}, answer: jail}

  who-opens-the-gate-at-kant:
    bookmark: bloody-january
    seats: [KGZ]
    calls: trust
    since: 2023-02-01
    opens: true
    when: "base_open(kant)"
    once: true
    place: Kant
    speaker: {office: ambassador, of: RUS}
    title: {en: "The air base at Kant", ru: "Авиабаза в Канте"}
    text:
      en: "Russia wants more land for its air base at Kant, and a joint air defence, and offers to write off debt. Some deputies ask what the base has ever done for Kyrgyzstan. Without it, much less would hold you in the alliance."
      ru: "Россия хочет больше земли для авиабазы в Канте и общую ПВО, а взамен готова списать долг. Часть депутатов спрашивает, что эта база вообще дала Кыргызстану. Без неё вас будет гораздо меньше держать в союзе."
    stake: {en: "Russia's foothold in your country", ru: "Опора России в вашей стране"}
    answers:
      enlarge:
        title: {en: "Grant the land and the air defence", ru: "Дать землю и согласиться на общую ПВО"}
        act: pledge
        costs: {treasury: -2}
        works:
          says: {en: "The joint air defence is stronger. You depend more on Moscow, and it owes you.", ru: "Общая ПВО сильнее. Вы больше зависите от Москвы, а она вам обязана."}
          home: -3
          do:
            - shift: {dependence: [KGZ, RUS], by: 0.08}
            - shift: {air_defence: CSTO, by: 0.08}
            - shift: {debt: [RUS, KGZ], by: 0.2}
            - shift: {grievance_with: [KGZ, CSTO], by: -0.1}
      rent:
        title: {en: "Triple the rent", ru: "Утроить арендную плату"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "You have the money. Moscow resents it.", ru: "Деньги у вас. Москва обижена."}
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.2}
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Kant is closed. You are freer of Russia, and can expect little from it.", ru: "База в Канте закрыта. Вы свободнее от России, но ждать от неё почти нечего."}
          home: 4
          do:
            - base: {base: kant, state: close}
            - shift: {grievance: [RUS, KGZ], by: 0.45}
            - shift: {affinity: [KGZ, RUS], by: -0.25, lasting: true}
            - shift: {dependence: [KGZ, RUS], by: -0.1}
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
    leave: {says: {en: "Ministers will grant the land and the air defence.", ru: "Министры решат дать землю и согласиться на общую ПВО."}, answer: enlarge}

  a-railway-after-twenty-six-years:
    bookmark: bloody-january
    seats: [KGZ]
    calls: home
    since: 2022-09-01
    when: "affinity(KGZ, CHN) > 0"
    once: true
    place: capital
    speaker: {office: envoy, of: CHN}
    title: {en: "A railway from China", ru: "Железная дорога из Китая"}
    text:
      en: "After a quarter of a century of talks, China is ready to build a railway across your mountains to Uzbekistan, bypassing Russia. You cannot afford your share. Beijing would lend it, and it already holds much of your debt."
      ru: "После четверти века переговоров Китай готов строить железную дорогу через ваши горы в Узбекистан, в обход России. Своя доля вам не по карману. Пекин даст взаймы, а ему и так принадлежит большая часть вашего долга."
    stake: {en: "Which giant you depend on", ru: "От какого гиганта зависеть"}
    answers:
      borrow:
        title: {en: "Borrow, and build", ru: "Занять и строить"}
        act: pledge
        works:
          says: {en: "You depend less on Russia and much more on China. Moscow has noticed.", ru: "Вы меньше зависите от России и гораздо больше от Китая. Москва это заметила."}
          home: 3
          do:
            - shift: {dependence: [KGZ, CHN], by: 0.15}
            - shift: {dependence: [KGZ, RUS], by: -0.1}
            - shift: {affinity: [KGZ, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.08}
      gold:
        title: {en: "Pay your share from the gold mine", ru: "Оплатить свою долю золотом Кумтора"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "The treasury pays. You depend less on Russia, and owe China nothing new.", ru: "Платит казна. Вы меньше зависите от России и ничего нового не должны Китаю."}
          home: 2
          do:
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      wait:
        title: {en: "Order another feasibility study", ru: "Заказать ещё одно обоснование"}
        act: talk
        works:
          says: {en: "Moscow is obliged to you. Beijing is tired of you.", ru: "Москва вам обязана. Пекин от вас устал."}
          home: -2
          do:
            - shift: {debt: [RUS, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, CHN], by: -0.08}
    leave: {says: {en: "Ministers will order another feasibility study.", ru: "Министры решат заказать ещё одно обоснование."}, answer: wait}

  the-sun-looks-like-a-sunflower:
    bookmark: bloody-january
    seats: [KGZ]
    calls: home
    since: 2023-09-01
    until: 2023-12-31
    minor: true
    once: true
    place: Bishkek
    speaker: {office: president, called: {en: "Speaker of the parliament", ru: "Спикер парламента"}, line: {en: "A sunflower turns with the sun. We turn as well.", ru: "Подсолнух вертится за солнцем. И мы вертимся."}}
    title: {en: "The sun looks like a sunflower", ru: "Солнце похоже на подсолнух"}
    text:
      en: "On your flag the sun has wavy rays. A deputy has found that it looks like a sunflower, and that this is why the country always turns with somebody. With straight rays it would at last become independent. A tailor has offered to change all flags, at cost price."
      ru: "На вашем флаге у солнца волнистые лучи. Один депутат заметил, что это подсолнух и что поэтому страна вечно за кем-то поворачивается. С прямыми лучами она станет наконец независимой. Портной готов переделать все флаги по себестоимости."
    stake: {en: "Forty rays", ru: "Сорок лучей"}
    answers:
      straight:
        title: {en: "Straighten the rays", ru: "Выпрямить лучи"}
        act: law
        costs: {treasury: 1}
        works:
          says: {en: "They are straight. Strangers take it for a cogwheel.", ru: "Лучи прямые. Иностранцы думают, что это шестерёнка."}
          home: 3
      tailor:
        title: {en: "Sell the tailor the contract", ru: "Продать портному подряд"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "The treasury gains. The tailor turns out to be the deputy's brother.", ru: "Казна в плюсе. Портной оказался братом депутата."}
          home: -3
    leave: {says: {en: "Parliament debates it until spring.", ru: "Парламент будет спорить до весны."}, home: -1}

  # Armenia
  four-in-the-morning:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: trust
    until: 2022-01-31
    opens: true
    when: "crisis_open(kazakhstan_2022) and member(ARM, CSTO) and member(KAZ, CSTO) and chairs(ARM, CSTO)"
    once: true
    place: Yerevan
    speaker: {office: secretary general, line: {en: "You chair us. It is your signature, and their aircraft.", ru: "Председатель вы. Подпись ваша, самолёты их."}}
    title: {en: "You are in the chair", ru: "Председатель сейчас вы"}
    text:
      en: "Kazakhstan is in revolt, and you chair the alliance. If Kazakhstan asks for troops, you must announce the answer. You came to power through street protests, and the alliance has never sent you a soldier. This is the moment to name a price."
      ru: "В Казахстане восстание, а в союзе председательствуете вы. Если Казахстан попросит войск, ответ объявлять вам. Вы сами пришли к власти с улицы, а вам союз не прислал ни одного солдата. Сейчас самое время назвать цену."
    stake: {en: "A favour to call in when you are attacked", ru: "Долг, который пригодится при нападении"}
    answers:
      sign:
        title: {en: "Sign a pledge of support to Kazakhstan", ru: "Подписать обещание поддержать Казахстан"}
        act: pledge
        works:
          says: {en: "Kazakhstan and Russia owe you a favour. Your own voters are ashamed of you.", ru: "Казахстан и Россия вам обязаны. Вашим избирателям за вас стыдно."}
          home: -5
          do:
            - shift: {debt: [KAZ, ARM], by: 0.3}
            - shift: {debt: [RUS, ARM], by: 0.15}
      minutes:
        title: {en: "Demand troops for border attacks too", ru: "Потребовать войск и при атаках на границе"}
        when: "not troops_allowed(CSTO, border)"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Kazakhstan dislikes your timing.", ru: "Ваша поправка внесена в совет. Казахстану не нравится выбранный момент."}
          do:
            - propose_amendment: {organisation: CSTO, by: ARM, set: {in_case_of: {border: force}}}
            - shift: {grievance: [KAZ, ARM], by: 0.08}
      ask:
        title: {en: "Call it Kazakhstan's internal affair", ru: "Назвать это внутренним делом Казахстана"}
        act: talk
        works:
          says: {en: "Armenians enjoy the revenge. Kazakhstan and Moscow will remember it.", ru: "Армяне рады реваншу. Казахстан и Москва это запомнят."}
          home: 5
          do:
            - shift: {grievance: [KAZ, ARM], by: 0.25}
            - shift: {grievance: [RUS, ARM], by: 0.1}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
    leave: {says: {en: "Ministers will sign a pledge of support to Kazakhstan.", ru: "Министры решат подписать обещание поддержать Казахстан."}, answer: sign}

  five-principles:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: threat
    since: 2022-03-01
    until: 2022-08-31
    opens: true
    when: "disputed(ARM, AZE) and not crisis_open(karabakh_2020) and not crisis_open(armenia_sept_2022) and fired(karabakh_2020)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Baku's five principles", ru: "Пять принципов Баку"}
    text:
      en: "Azerbaijan proposes a peace in which each side recognises the other's territory. That means Karabakh is theirs. A border commission would be the first step. If you refuse, your generals expect an attack within the year."
      ru: "Азербайджан предлагает мир, по которому каждый признаёт территорию другого. Это значит, что Карабах его. Первым шагом стала бы комиссия по границе. Если отказать, ваши генералы ждут нападения в течение года."
    stake: {en: "Prepare for peace, or for war", ru: "Готовиться к миру или к войне"}
    answers:
      commission:
        title: {en: "Accept them as a basis for talks", ru: "Принять их за основу переговоров"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Relations with Baku improve, and a treaty is thinkable. The opposition pitches tents.", ru: "Отношения с Баку лучше, о договоре можно думать. Оппозиция ставит палатки."}
          home: -6
          threat: -4
          do:
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      dig:
        title: {en: "Refuse, and fortify the heights", ru: "Отказать и укрепить высоты"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your army is much readier for the attack that it expects.", ru: "Ваша армия гораздо лучше готова к нападению, которого ждёт."}
          home: 2
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {affinity: [ARM, AZE], by: -0.05}
      moscow:
        title: {en: "Leave the talks to Moscow", ru: "Оставить переговоры Москве"}
        act: pledge
        works:
          says: {en: "Moscow is obliged to you, and you depend on it more. Baku is losing patience.", ru: "Москва вам обязана, а вы зависите от неё больше. Баку теряет терпение."}
          do:
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {dependence: [ARM, RUS], by: 0.06}
            - shift: {boldness: AZE, by: 0.05}
    leave: {says: {en: "Ministers will leave the talks to Moscow.", ru: "Министры решат оставить переговоры Москве."}, answer: moscow}

  the-treaty-on-the-table:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: threat
    since: 2022-08-01
    until: 2023-09-01
    opens: true
    when: "disputed(ARM, AZE) and affinity(ARM, AZE) > -0.65 and not crisis_open(armenia_sept_2022) and not crisis_open(karabakh_2020)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Peace, without Karabakh", ru: "Мир без Карабаха"}
    text:
      en: "The talks have produced a draft. Armenia's own border would be recognised; Karabakh would be Azerbaijan's, with promises for its Armenians. Signing could bring down your government, and Baku may yet raise its price."
      ru: "Переговоры дали проект договора. Граница самой Армении будет признана; Карабах отойдёт Азербайджану, с обещаниями для его армян. Подпись может стоить вам власти, а Баку ещё может поднять цену."
    stake: {en: "Your border, or Karabakh", ru: "Ваша граница или Карабах"}
    answers:
      sign:
        title: {en: "Offer to sign", ru: "Предложить подписать"}
        act: law
        costs: {influence: 3}
        chance: 0.6
        works:
          says: {en: "The dispute is over, and Karabakh passes to Azerbaijan. You need Russia less. Yerevan is in uproar.", ru: "Спор окончен, Карабах переходит к Азербайджану. Россия вам нужна меньше. Ереван бурлит."}
          home: -18
          do:
            - ceasefire: {between: [ARM, AZE]}
            - settle: {between: [ARM, AZE]}
            - cancel: {event: armenia_sept_2022}
            - cancel: {event: karabakh_2023}
            - occupy: {piece: AZ-KARABAKH, by: AZE}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.12}
            - shift: {stability: ARM, by: -0.05}
        fails:
          says: {en: "Baku now wants a corridor as well. There is no treaty, and your offer has leaked.", ru: "Теперь Баку хочет ещё и коридор. Договора нет, а о вашем предложении узнали."}
          home: -7
          do:
            - shift: {boldness: AZE, by: 0.05}
      refuse:
        title: {en: "Refuse to abandon Karabakh", ru: "Отказаться бросать Карабах"}
        act: home
        works:
          says: {en: "The country rallies to you. Baku concludes that force is quicker.", ru: "Страна сплотилась вокруг вас. Баку делает вывод, что силой быстрее."}
          home: 5
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2, lasting: true}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: {en: "Ministers will refuse to abandon Karabakh.", ru: "Министры решат отказаться бросать Карабах."}, answer: refuse}

  jermuk-in-the-night:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: threat
    comes: 2022-09-13
    when: "crisis_open(armenia_sept_2022)"
    place: Jermuk
    speaker: {office: commander}
    title: {en: "Jermuk under fire", ru: "Джермук под огнём"}
    text:
      en: "Azerbaijan is shelling three of your towns and advancing on the heights above Jermuk. This is not Karabakh: it is Armenia itself. Whatever your allies do will take days. Washington could lean on Baku tonight, and Moscow would take offence."
      ru: "Азербайджан обстреливает три ваших города и наступает на высоты над Джермуком. Это не Карабах, а сама Армения. Что бы ни решили союзники, на это уйдут дни. Вашингтон мог бы надавить на Баку сегодня, но Москва оскорбится."
    stake: {en: "The heights, and whom you rely on", ru: "Высоты и выбор защитника"}
    answers:
      dig:
        title: {en: "Call up the reserves", ru: "Призвать резервистов"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "3,000 reservists join the defence.", ru: "В оборону встают 3000 резервистов."}
          home: -2
          do:
            - enlist: {of: armenia_sept_2022, men: 3000}
      europe:
        title: {en: "Ask Washington to lean on Baku", ru: "Просить Вашингтон надавить на Баку"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The fighting slackens. You are closer to Washington, and Moscow resents it.", ru: "Бои стихают. Вы ближе к Вашингтону, и Москва обижена."}
          do:
            - intensify: {of: armenia_sept_2022, by: -0.25}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.15}
      tea:
        title: {en: "Offer Moscow control of the southern road", ru: "Предложить Москве контроль над дорогой на юге"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Moscow owes you, which counts in the council. You depend on it more.", ru: "Москва вам обязана, и в совете это зачтётся. Вы зависите от неё больше."}
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {dependence: [ARM, RUS], by: 0.08}
    leave: {says: {en: "Ministers will call up the reserves.", ru: "Министры решат призвать резервистов."}, answer: dig}

  a-declaration-without-an-attacker:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: trust
    comes: 2022-11-21
    when: 'fired(armenia_sept_2022) and status(ARM, CSTO) == "member" and granted(armenia_sept_2022) < "peacekeepers"'
    place: capital
    speaker: {office: secretary general}
    title: {en: "A text without an attacker", ru: "Текст без нападавшего"}
    text:
      en: "The allies are coming to Yerevan for their summit. Their draft on September's attack offers you aid and does not say who attacked. You can swallow that, force a vote on a text that names Azerbaijan, or tell your people what you think."
      ru: "Союзники едут в Ереван на саммит. Их проект о сентябрьском нападении обещает вам помощь и не говорит, кто напал. Можно стерпеть, добиться голосования по тексту с именем Азербайджана или сказать своему народу, что вы думаете."
    stake: {en: "Whether you still belong here", ru: "Ваше ли это ещё место"}
    answers:
      name:
        title: {en: "Move a text that names Azerbaijan", ru: "Внести текст с именем Азербайджана"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your text is before the council. Kazakhstan and Minsk resent having to choose.", ru: "Ваш текст внесён в совет. Казахстану и Минску не нравится, что надо выбирать."}
          home: 2
          do:
            - propose: {organisation: CSTO, by: ARM, matter: statement, about: ARM, names: AZE, falls_short: 0.0}
            - shift: {grievance: [KAZ, ARM], by: 0.08}
            - shift: {grievance: [BLR, ARM], by: 0.08}
      swallow:
        title: {en: "Take the aid, and keep quiet", ru: "Взять помощь и промолчать"}
        act: talk
        works:
          says: {en: "Your army gets some equipment, and Moscow owes you. Your people feel humiliated.", ru: "Армия получает кое-какую технику, Москва вам обязана. Народ чувствует унижение."}
          home: -6
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {readiness: ARM, by: 0.04}
      denounce:
        title: {en: "Denounce the draft on television", ru: "Осудить проект по телевидению"}
        act: home
        works:
          says: {en: "Armenians agree with you. You are a long step closer to leaving.", ru: "Армяне с вами согласны. Вы на большой шаг ближе к выходу."}
          home: 6
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
            - shift: {grievance: [RUS, ARM], by: 0.12}
    leave: {says: {en: "Ministers will denounce the draft on television.", ru: "Министры решат осудить проект по телевидению."}, answer: denounce}

  the-road-is-shut:
    bookmark: bloody-january
    seats: [ARM]
    calls: home
    since: 2022-12-13
    until: 2023-08-31
    opens: true
    when: "disputed(ARM, AZE) and base_open(karabakh-peacekeepers) and affinity(ARM, AZE) < 0.2"
    once: true
    place: Lachin
    speaker: {office: minister}
    title: {en: "The Lachin road is shut", ru: "Лачинская дорога закрыта"}
    text:
      en: "Azerbaijan has blocked the only road to Karabakh, and Russia's peacekeepers are standing by. Bread is rationed there. Baku would talk if you acknowledged its borders. Your people want somebody blamed."
      ru: "Азербайджан перекрыл единственную дорогу в Карабах, а российские миротворцы стоят в стороне. Хлеб там по карточкам. Баку готов говорить, если вы признаете его границы. Ваши граждане хотят, чтобы назвали виноватого."
    stake: {en: "The people behind the roadblock", ru: "Люди по ту сторону заслона"}
    answers:
      blame:
        title: {en: "Blame Russia in public", ru: "Публично обвинить Россию"}
        act: talk
        works:
          says: {en: "Armenians turn against the alliance. You and Moscow resent each other.", ru: "Армяне отворачиваются от союза. Вы с Москвой обижены друг на друга."}
          home: 5
          do:
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {grievance: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.1}
      concede:
        title: {en: "Acknowledge Azerbaijan's borders", ru: "Признать границы Азербайджана"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Relations with Baku improve, and a treaty is nearer. Karabakh feels abandoned.", ru: "Отношения с Баку лучше, договор ближе. Карабах чувствует себя брошенным."}
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
      convoys:
        title: {en: "Pay the Russians to carry in food", ru: "Платить россиянам за подвоз еды"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "Moscow is mollified. You depend on it for every sack of flour.", ru: "Москва смягчилась. От неё зависит каждый мешок муки."}
          home: 2
          do:
            - shift: {dependence: [ARM, RUS], by: 0.05}
            - shift: {grievance: [RUS, ARM], by: -0.1}
    leave: {says: {en: "Ministers will blame Russia in public.", ru: "Министры решат публично обвинить Россию."}, answer: blame}

  paid-and-not-delivered:
    bookmark: bloody-january
    seats: [ARM]
    calls: threat
    since: 2022-10-01
    when: "crisis_open(ukraine_2022) and dependence(ARM, RUS) > 0.3"
    once: true
    place: Gyumri
    speaker: {office: minister, of: RUS}
    title: {en: "Paid for, not delivered", ru: "Оплачено, но не поставлено"}
    text:
      en: "You paid Russia 400 million dollars for weapons, and it now needs them for its own war. Every month it sends the same photograph of a crate. India would deliver, if you can pay a second time."
      ru: "Вы заплатили России 400 миллионов долларов за оружие, а теперь оно нужно ей самой. Каждый месяц она присылает одну и ту же фотографию ящика. Индия поставит, если вы сможете заплатить второй раз."
    stake: {en: "Who arms you", ru: "Кто вас вооружает"}
    answers:
      delhi:
        title: {en: "Buy again, in India", ru: "Купить заново, в Индии"}
        act: arms
        costs: {treasury: 4}
        works:
          says: {en: "Your army is much readier, and you depend much less on Russia.", ru: "Ваша армия готова гораздо лучше, а от России вы зависите гораздо меньше."}
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {dependence: [ARM, RUS], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.08}
      offset:
        title: {en: "Deduct it from your debt to Russia", ru: "Вычесть из своего долга России"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "You have some money back, and no guns.", ru: "Часть денег вернулась, а орудий нет."}
          do:
            - shift: {readiness: ARM, by: -0.04}
            - shift: {grievance: [ARM, RUS], by: 0.1}
      remind:
        title: {en: "Wait, and keep the receipt", ru: "Ждать и хранить квитанцию"}
        act: talk
        works:
          says: {en: "Moscow owes you a favour. Your army goes short.", ru: "Москва вам обязана. Вашей армии не хватает оружия."}
          home: -2
          do:
            - shift: {debt: [RUS, ARM], by: 0.25}
            - shift: {readiness: ARM, by: -0.03}
    leave: {says: {en: "Ministers will wait, and keep the receipt.", ru: "Министры решат ждать и хранить квитанцию."}, answer: remind}

  blue-waistcoats-at-the-pass:
    bookmark: bloody-january
    seats: [ARM]
    calls: threat
    since: 2023-01-01
    until: 2023-10-31
    when: "fired(armenia_sept_2022) and member(ARM, CSTO) and disputed(ARM, AZE)"
    once: true
    place: edge
    speaker: {office: foreign minister}
    title: {en: "Whose observers?", ru: "Чьи наблюдатели?"}
    text:
      en: "The European Union would send a hundred unarmed observers to your border. The alliance, which will not say where that border runs, offers a mission of its own. Moscow warns that you cannot have both."
      ru: "Евросоюз готов прислать на вашу границу сотню безоружных наблюдателей. Союз, который не хочет говорить, где эта граница проходит, предлагает свою миссию. Москва предупреждает, что обе сразу не получится."
    stake: {en: "Binoculars, and a direction", ru: "Бинокли и выбор курса"}
    answers:
      europe:
        title: {en: "Choose the Europeans", ru: "Выбрать европейцев"}
        act: pledge
        works:
          says: {en: "Baku is a little warier. You are closer to the West, and Moscow resents it.", ru: "Баку чуть осторожнее. Вы ближе к Западу, и Москва обижена."}
          home: 3
          do:
            - shift: {boldness: AZE, by: -0.08}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.18}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
      allies:
        title: {en: "Give the alliance another chance", ru: "Дать союзу ещё один шанс"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "You are more firmly in the alliance, and Moscow owes you. Your voters are doubtful.", ru: "Вы прочнее в союзе, и Москва вам обязана. Избиратели сомневаются."}
          home: -4
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {credibility: CSTO, by: 0.03}
    leave: {says: {en: "Ministers will choose the Europeans.", ru: "Министры решат выбрать европейцев."}, answer: europe}

  a-court-that-would-arrest-your-ally:
    bookmark: bloody-january
    seats: [ARM]
    calls: trust
    since: 2023-04-01
    until: 2023-12-31
    when: "crisis_open(ukraine_2022) and member(ARM, CSTO)"
    once: true
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: {en: "The court in The Hague", ru: "Суд в Гааге"}
    text:
      en: "Joining the International Criminal Court would let you bring cases against Azerbaijan. But the court has issued a warrant for Russia's president, and every member must arrest him at the airport. He likes visiting you."
      ru: "Вступив в Международный уголовный суд, вы сможете подавать дела против Азербайджана. Но суд выдал ордер на президента России, и каждый участник обязан арестовать его в аэропорту. А он любит к вам приезжать."
    stake: {en: "A court, or an ally", ru: "Суд или союзник"}
    answers:
      join:
        title: {en: "Ratify the statute", ru: "Ратифицировать статут"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Moscow takes it as a hostile act. You are closer to the West, and Baku is slightly warier.", ru: "Москва считает это враждебным шагом. Вы ближе к Западу, а Баку чуть осторожнее."}
          home: 4
          do:
            - shift: {grievance: [RUS, ARM], by: 0.3}
            - shift: {affinity: [ARM, RUS], by: -0.15, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      later:
        title: {en: "Leave it in committee", ru: "Оставить в комитете"}
        act: talk
        works:
          says: {en: "Moscow is mollified, and owes you a favour.", ru: "Москва смягчилась и обязана вам."}
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.2}
            - shift: {grievance: [RUS, ARM], by: -0.1}
    leave: {says: {en: "Ministers will leave it in committee.", ru: "Министры решат оставить в комитете."}, answer: later}

  a-hundred-thousand-in-a-week:
    bookmark: bloody-january
    seats: [ARM]
    calls: home
    comes: 2023-09-28
    when: 'outcome(karabakh_2023) == "territory_lost"'
    place: edge
    speaker: {office: minister}
    title: {en: "A hundred thousand in a week", ru: "Сто тысяч за неделю"}
    text:
      en: "Karabakh has fallen, and its entire Armenian population is on the road to Goris. They need homes before winter. Crowds in Yerevan want to know who is to blame: you, or the ally whose peacekeepers watched."
      ru: "Карабах пал, и всё его армянское население едет по дороге в Горис. До зимы им нужно жильё. Толпы в Ереване хотят знать, кто виноват: вы или союзник, чьи миротворцы смотрели со стороны."
    stake: {en: "Your government, or your alliance", ru: "Ваше правительство или ваш союз"}
    answers:
      house:
        title: {en: "House them all, and blame nobody", ru: "Расселить всех и никого не винить"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "It takes all that you can spare. The country is steadier.", ru: "На это уходит всё, что есть. Страна устойчивее."}
          home: 4
          do:
            - shift: {stability: ARM, by: 0.05}
      blame:
        title: {en: "Say that Russia failed you", ru: "Сказать, что Россия вас подвела"}
        act: talk
        works:
          says: {en: "The anger turns on Moscow. Very little now holds you in the alliance.", ru: "Гнев обращается на Москву. В союзе вас теперь почти ничто не держит."}
          home: 7
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.2}
            - shift: {affinity: [ARM, RUS], by: -0.12, lasting: true}
      west:
        title: {en: "Appeal to Western donors", ru: "Обратиться к западным донорам"}
        act: aid
        costs: {treasury: -1, influence: 1}
        works:
          says: {en: "Aid arrives. You lean more on the West and less on Russia.", ru: "Помощь приходит. Вы больше опираетесь на Запад и меньше на Россию."}
          do:
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05}
            - shift: {grievance: [RUS, ARM], by: 0.1}
    leave: {says: {en: "Ministers will say that Russia failed you.", ru: "Министры решат сказать, что Россия вас подвела."}, answer: blame}

  the-lease-of-gyumri:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [ARM]
    calls: trust
    since: 2021-01-01
    when: 'base_open(gyumri) and (grievance(ARM, RUS) > 0.25 or status(ARM, CSTO) != "member")'
    once: true
    place: Gyumri
    speaker: {office: minister}
    title: {en: "The base at Gyumri", ru: "База в Гюмри"}
    text:
      en: "Deputies ask why 3,500 Russian soldiers are stationed at Gyumri if you cannot rely on Russia. Your generals answer that the base is there against Turkey, and that nobody has offered to replace it."
      ru: "Депутаты спрашивают, зачем в Гюмри стоят 3500 российских солдат, если на Россию нельзя положиться. Генералы отвечают, что база стоит против Турции и заменить её никто не предлагал."
    stake: {en: "Your last tie to Moscow", ru: "Ваша последняя связь с Москвой"}
    answers:
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "The base is closed. You are far freer of Russia, and Baku is much bolder.", ru: "База закрыта. Вы гораздо свободнее от России, а Баку гораздо смелее."}
          home: 6
          do:
            - base: {base: gyumri, state: close}
            - shift: {grievance: [RUS, ARM], by: 0.5}
            - shift: {affinity: [ARM, RUS], by: -0.3, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.15}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.2}
      guards:
        title: {en: "Keep it, but take over the border posts", ru: "Оставить базу, но забрать погранпосты"}
        act: law
        costs: {influence: 1, treasury: 1}
        works:
          says: {en: "Your own guards stamp the passports. You depend a little less on Russia.", ru: "Паспорта проверяют ваши пограничники. Вы чуть меньше зависите от России."}
          home: 3
          do:
            - shift: {dependence: [ARM, RUS], by: -0.06}
            - shift: {grievance: [RUS, ARM], by: 0.12}
      keep:
        title: {en: "Say that the lease stands", ru: "Заявить, что аренда в силе"}
        act: pledge
        works:
          says: {en: "Moscow is mollified. Your voters are not.", ru: "Москва смягчилась. Ваши избиратели нет."}
          home: -4
          do:
            - shift: {grievance: [RUS, ARM], by: -0.2}
            - shift: {debt: [RUS, ARM], by: 0.15}
    leave: {says: {en: "Ministers will say that the lease stands.", ru: "Министры решат заявить, что аренда в силе."}, answer: keep}
