# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Who Renews?": Kyrgyzstan, Uzbekistan and Georgia, April 1999 to March 2001.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  asked-renew-bishkek:
    bookmark: who-renews
    seats: [KGZ]
    calls: trust
    until: 1999-12-31
    opens: true
    once: true
    place: Bishkek
    speaker: {office: commander, line: {en: "They send what fits into a crate. Men do not.", ru: "Присылают то, что влезает в ящик. Люди не влезают."}}
    title: {en: "Five more years?", ru: "Ещё на пять лет?"}
    text: {en: "The treaty expires unless you sign again. It has never sent anybody a soldier, but it sells you cheap arms, and armed bands are gathering beyond your southern passes. Tashkent suggests that you rely on Uzbekistan instead.", ru: "Договор истечёт, если не подписать его снова. Солдат он ещё никому не посылал, зато даёт дешёвое оружие, а за южными перевалами собираются отряды боевиков. Ташкент предлагает положиться на Узбекистан."}
    stake: {en: "Whom you can call this summer", ru: "Кого вы сможете позвать этим летом"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "You can ask the council for troops.", ru: "Вы сможете просить у совета войска."}
        works:
          says: {en: "You have signed, and Moscow owes you a favour. Tashkent resents it.", ru: "Вы подписали, и Москва вам обязана. Ташкент недоволен."}
          do:
            - shift: {debt: [RUS, KGZ], by: 0.15}
            - shift: {grievance: [UZB, KGZ], by: 0.06}
      instructors:
        title: {en: "Sign, and ask for instructors", ru: "Подписать и попросить инструкторов"}
        act: arms
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "Better soldiers, but less credit in Moscow.", ru: "Солдаты лучше, но кредит в Москве меньше."}
        works:
          says: {en: "You have signed, and your army is better trained. You owe Moscow for it.", ru: "Вы подписали, и ваша армия обучена лучше. За это вы должны Москве."}
          do:
            - shift: {readiness: KGZ, by: 0.08}
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
      silence:
        title: {en: "Let the treaty lapse", ru: "Не продлевать договор"}
        act: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "No ally is obliged to help you.", ru: "Никто не обязан вам помогать."}
        works:
          says: {en: "You have not signed. You are further from Moscow and closer to Washington.", ru: "Вы не подписали. Вы дальше от Москвы и ближе к Вашингтону."}
          home: 4
          do:
            - shift: {affinity: [KGZ, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
      tashkent:
        title: {en: "Leave, and rely on Uzbekistan", ru: "Выйти и положиться на Узбекистан"}
        act: pledge
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "A calmer border, and no council to call.", ru: "Граница спокойнее, но звать будет некого."}
        works:
          says: {en: "You have not signed. You are much closer to Tashkent, and further from Moscow.", ru: "Вы не подписали. Вы намного ближе к Ташкенту и дальше от Москвы."}
          home: -4
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.25, lasting: true}
            - shift: {affinity: [KGZ, RUS], by: -0.15, lasting: true}
    leave: {answer: sign, says: {en: "Sign.", ru: "Подписать."}}

  asked-renew-tashkent:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    until: 1999-12-31
    opens: true
    once: true
    place: Tashkent
    speaker: {office: foreign minister, line: {en: "Two invitations. Both want an answer in April.", ru: "Два приглашения. Ответить на оба надо в апреле."}}
    title: {en: "Five more years?", ru: "Ещё на пять лет?"}
    text: {en: "The treaty expires unless you sign again. Inside it you get cheap arms and a veto over what Russia does in Central Asia. Outside it you are free to deal with Washington, which offers instructors but no guarantee.", ru: "Договор истечёт, если не подписать его снова. В нём у вас дешёвое оружие и право вето на действия России в Средней Азии. Вне его вы свободны договариваться с Вашингтоном, который предлагает инструкторов, но не гарантии."}
    stake: {en: "A veto inside, or a free hand outside", ru: "Вето внутри или свобода рук снаружи"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "You keep your vote and your veto.", ru: "У вас остаются голос и право вето."}
        works:
          says: {en: "You have signed. Moscow owes you a favour. At home it looks like a retreat.", ru: "Вы подписали. Москва вам обязана. Дома это выглядит отступлением."}
          home: -5
          do:
            - shift: {debt: [RUS, UZB], by: 0.25}
            - shift: {affinity: [UZB, RUS], by: 0.08, lasting: true}
      helicopters:
        title: {en: "Sign, in return for helicopters", ru: "Подписать в обмен на вертолёты"}
        act: arms
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "You keep your veto. Moscow supplies the spare parts.", ru: "Вето остаётся у вас, запчасти у Москвы."}
        works:
          says: {en: "You have signed, and your army is stronger. You depend more on Russia.", ru: "Вы подписали, и ваша армия сильнее. Вы больше зависите от России."}
          home: -5
          do:
            - shift: {readiness: UZB, by: 0.1}
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
      silence:
        title: {en: "Let the treaty lapse quietly", ru: "Тихо не продлевать договор"}
        act: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "You lose your vote in the council.", ru: "Вы теряете голос в совете."}
        works:
          says: {en: "You have not signed. Relations with Moscow are a little worse.", ru: "Вы не подписали. Отношения с Москвой немного хуже."}
          home: 4
          do:
            - shift: {affinity: [UZB, RUS], by: -0.08, lasting: true}
      aloud:
        title: {en: "Leave loudly, and call Washington", ru: "Громко выйти и позвонить в Вашингтон"}
        act: talk
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "Washington may ask for an airfield.", ru: "Вашингтон может попросить аэродром."}
        works:
          says: {en: "You have not signed. You are much closer to Washington and further from Moscow.", ru: "Вы не подписали. Вы намного ближе к Вашингтону и дальше от Москвы."}
          home: 6
          do:
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
    leave: {answer: silence, says: {en: "Let the treaty lapse quietly.", ru: "Тихо не продлевать договор."}}

  asked-renew-tbilisi:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    until: 1999-12-31
    opens: true
    once: true
    place: Tbilisi
    speaker: {office: foreign minister, line: {en: "Four bases. Nobody has asked them to sign.", ru: "Четыре базы. Их подписи никто не просит."}}
    title: {en: "Five more years?", ru: "Ещё на пять лет?"}
    text: {en: "The treaty expires unless you sign again. In five years it has not returned Abkhazia or South Ossetia to you. Moscow offers cheap gas if you stay, and its four bases remain either way. Washington offers ten old helicopters.", ru: "Договор истечёт, если не подписать его снова. За пять лет он не вернул вам ни Абхазию, ни Южную Осетию. Москва предлагает дешёвый газ, если вы останетесь; её четыре базы не уйдут в любом случае. Вашингтон предлагает десять старых вертолётов."}
    stake: {en: "Peace with Russia, or a road to the West", ru: "Мир с Россией или дорога на Запад"}
    answers:
      sign:
        title: {en: "Sign, and take the gas", ru: "Подписать и взять газ"}
        act: pledge
        costs: {}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "A settlement with Russia stays within reach.", ru: "Договориться с Россией ещё возможно."}
        works:
          says: {en: "You have signed. Gas is cheaper and Moscow friendlier. Your voters are angry.", ru: "Вы подписали. Газ дешевле, Москва дружелюбнее. Избиратели в гневе."}
          home: -8
          do:
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
      date:
        title: {en: "Sign, and ask a favour for it", ru: "Подписать в обмен на услугу"}
        act: talk
        costs: {influence: 2}
        days: 0
        order: {kind: renew, option: "yes"}
        later: {en: "Moscow is likelier to back you in the council.", ru: "Москва скорее поддержит вас в совете."}
        works:
          says: {en: "You have signed, and Moscow owes you a large favour. Your voters are uneasy.", ru: "Вы подписали, и Москва вам крупно обязана. Избиратели встревожены."}
          home: -4
          do:
            - shift: {debt: [RUS, GEO], by: 0.35}
      silence:
        title: {en: "Let the treaty lapse quietly", ru: "Тихо не продлевать договор"}
        act: talk
        costs: {}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "You lose your vote in the council.", ru: "Вы теряете голос в совете."}
        works:
          says: {en: "You have not signed. Relations with Moscow are a little worse.", ru: "Вы не подписали. Отношения с Москвой немного хуже."}
          home: 5
          do:
            - shift: {affinity: [GEO, RUS], by: -0.08, lasting: true}
      aloud:
        title: {en: "Leave loudly, and take the helicopters", ru: "Громко выйти и взять вертолёты"}
        act: talk
        costs: {influence: 1}
        days: 0
        order: {kind: renew, option: "no"}
        later: {en: "A step towards NATO, and towards a quarrel with Russia.", ru: "Шаг к НАТО и к ссоре с Россией."}
        works:
          says: {en: "You have not signed. Your army is stronger and Washington closer. Moscow has turned cold.", ru: "Вы не подписали. Армия сильнее, Вашингтон ближе. Москва охладела."}
          home: 6
          do:
            - shift: {affinity: [GEO, USA], by: 0.15, lasting: true}
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {readiness: GEO, by: 0.04}
    leave: {answer: silence, says: {en: "Let the treaty lapse quietly.", ru: "Тихо не продлевать договор."}}

  asked-membership-guam:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    until: 1999-06-30
    opens: true
    once: true
    place: Tashkent
    speaker: {office: foreign minister, of: UKR, line: {en: "We have kept you the seat beside the host.", ru: "Мы держим для вас место рядом с хозяином."}}
    title: {en: "An invitation to GUAM", ru: "Приглашение в ГУАМ"}
    text: {en: "Georgia, Ukraine, Azerbaijan and Moldova invite you into their group, GUAM. It has no army, no budget and no office. Joining would please Washington and annoy Moscow, which buys your cotton.", ru: "Грузия, Украина, Азербайджан и Молдова зовут вас в свою группу, ГУАМ. У неё нет ни армии, ни бюджета, ни офиса. Вступление порадует Вашингтон и рассердит Москву, которая покупает ваш хлопок."}
    stake: {en: "Washington's smile, or Moscow's custom", ru: "Улыбка Вашингтона или закупки Москвы"}
    answers:
      smile:
        title: {en: "Apply to join", ru: "Подать заявку"}
        act: pledge
        costs: {}
        days: 0
        order: {kind: membership, option: "apply"}
        later: {en: "The four members vote on your application.", ru: "Четыре участника проголосуют по заявке."}
        works:
          says: {en: "You have applied. You are closer to Washington and further from Moscow.", ru: "Вы подали заявку. Вы ближе к Вашингтону и дальше от Москвы."}
          do:
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.08, lasting: true}
      call:
        title: {en: "Apply, but warn Moscow first", ru: "Подать заявку, предупредив Москву"}
        act: talk
        costs: {influence: 2}
        days: 0
        order: {kind: membership, option: "apply"}
        later: {en: "The four members vote on your application.", ru: "Четыре участника проголосуют по заявке."}
        works:
          says: {en: "You have applied, and Washington is a little friendlier.", ru: "Вы подали заявку, и Вашингтон чуть дружелюбнее."}
          do:
            - shift: {affinity: [UZB, USA], by: 0.05, lasting: true}
      cotton:
        title: {en: "Decline, and tell Moscow so", ru: "Отказаться и сообщить Москве"}
        act: talk
        costs: {}
        days: 0
        order: {kind: membership, option: "stay"}
        later: {en: "You stay outside GUAM.", ru: "Вы остаётесь вне ГУАМ."}
        works:
          says: {en: "You have declined. Moscow owes you a favour. Kyiv and Washington have cooled.", ru: "Вы отказались. Москва вам обязана. Киев и Вашингтон охладели."}
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
            - shift: {affinity: [UZB, UKR], by: -0.08, lasting: true}
            - shift: {affinity: [UZB, USA], by: -0.05, lasting: true}
    leave: {answer: smile, says: {en: "Apply to join.", ru: "Подать заявку."}}

  eleven-paths:
    bookmark: who-renews
    seats: [KGZ]
    calls: threat
    since: 1999-05-01
    until: 1999-07-31
    when: 'not fired(batken_1999)'
    opens: true
    once: true
    place: Batken
    speaker: {office: commander, line: {en: "In winter there are two. In August there are eleven.", ru: "Зимой их две. В августе одиннадцать."}}
    title: {en: "Eleven paths into Batken", ru: "Одиннадцать троп в Баткен"}
    text: {en: "Shepherds report armed men from the Islamic Movement of Uzbekistan on the passes from Tajikistan. Eleven paths lead into Batken, and you have boots for the guards of two. Tashkent offers its own border troops.", ru: "Пастухи видят на перевалах из Таджикистана вооружённых людей из Исламского движения Узбекистана. В Баткен ведут одиннадцать троп, а сапог хватает на охрану двух. Ташкент предлагает своих пограничников."}
    stake: {en: "How ready you are in August", ru: "Насколько вы будете готовы в августе"}
    answers:
      train:
        title: {en: "Raise a mountain battalion", ru: "Создать горный батальон"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is much readier for a fight.", ru: "Ваша армия намного лучше готова к бою."}
          do:
            - shift: {readiness: KGZ, by: 0.12}
      uzbek:
        title: {en: "Let Uzbek guards help", ru: "Пустить узбекских пограничников"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your forces are readier, and Tashkent is closer. The south fears that the guards will stay.", ru: "Ваши силы готовы лучше, Ташкент ближе. На юге боятся, что пограничники останутся."}
          home: -5
          do:
            - shift: {readiness: KGZ, by: 0.06}
            - shift: {affinity: [KGZ, UZB], by: 0.08, lasting: true}
      wait:
        title: {en: "Spend the money on pensions", ru: "Потратить деньги на пенсии"}
        act: home
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Pensioners are grateful. Your army is less ready, and Tashkent calls you careless.", ru: "Пенсионеры благодарны. Армия готова хуже, Ташкент зовёт вас беспечным."}
          home: 3
          do:
            - shift: {readiness: KGZ, by: -0.04}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
    leave: {answer: wait, says: {en: "Spend the money on pensions.", ru: "Потратить деньги на пенсии."}}

  four-geologists:
    bookmark: who-renews
    seats: [KGZ]
    calls: threat
    comes: 1999-08-24
    when: 'crisis_open(batken_1999)'
    place: Batken
    speaker: {office: envoy, flag: jp, called: {en: "Ambassador from Tokyo", ru: "Посол из Токио"}, line: {en: "They were looking for gold. They are geologists.", ru: "Они искали золото. Они геологи."}}
    title: {en: "Hostages in Batken", ru: "Заложники в Баткене"}
    text: {en: "Fighters have crossed from Tajikistan and seized four Japanese geologists and one of your generals. They want money and free passage to Uzbekistan. Tashkent demands that you attack them instead.", ru: "Боевики пришли из Таджикистана и захватили четырёх японских геологов и вашего генерала. Они требуют денег и прохода в Узбекистан. Ташкент требует, чтобы вы их атаковали."}
    stake: {en: "Five lives, and Tashkent's anger", ru: "Пять жизней и гнев Ташкента"}
    answers:
      ransom:
        title: {en: "Pay a ransom", ru: "Заплатить выкуп"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The fighting has eased. Tashkent is furious that you have financed its enemies.", ru: "Бои поутихли. Ташкент в ярости: вы оплатили его врагов."}
          home: 2
          do:
            - intensify: {of: batken_1999, by: -0.2}
            - shift: {grievance: [UZB, KGZ], by: 0.2}
      fight:
        title: {en: "Call up the hunters and reservists", ru: "Призвать охотников и резервистов"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "1,200 men have joined the fighting. Tashkent owes you. The hostages' families blame you.", ru: "В бой вступили 1200 человек. Ташкент вам обязан. Семьи заложников винят вас."}
          home: -4
          do:
            - enlist: {of: batken_1999, men: 1200}
            - shift: {debt: [UZB, KGZ], by: 0.15}
      pass:
        title: {en: "Let them pass into Uzbekistan", ru: "Пропустить их в Узбекистан"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The fighting in Batken is over. Uzbekistan is shaken and now treats you as an enemy.", ru: "Бои в Баткене окончены. Узбекистан потрясён и теперь считает вас врагом."}
          do:
            - end_crisis: {of: batken_1999}
            - shift: {stability: UZB, by: -0.06}
            - shift: {affinity: [KGZ, UZB], by: -0.35, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.35}
            - shift: {grievance: [RUS, KGZ], by: 0.1}
    leave: {answer: fight, says: {en: "Call up the hunters and reservists.", ru: "Призвать охотников и резервистов."}}

  the-wrong-village:
    bookmark: who-renews
    seats: [KGZ]
    calls: threat
    since: 1999-09-01
    until: 1999-10-31
    when: 'crisis_open(batken_1999)'
    opens: true
    once: true
    place: Batken
    speaker: {office: envoy, called: {en: "Mayor of a mountain village", ru: "Староста горной деревни"}, line: {en: "We waved. We thought they were ours.", ru: "Мы махали. Мы думали, это наши."}}
    title: {en: "Bombs on the wrong village", ru: "Бомбы не на то село"}
    text: {en: "Uzbek aircraft hunting the fighters have bombed one of your villages and killed four people. Tashkent speaks of a technical fault and offers to go on flying. You have almost no air force of your own.", ru: "Узбекские самолёты, охотясь за боевиками, разбомбили ваше село и убили четверых. Ташкент говорит о технической ошибке и готов летать дальше. Своей авиации у вас почти нет."}
    stake: {en: "Air support, or control of your own sky", ru: "Поддержка с воздуха или власть над своим небом"}
    answers:
      fly:
        title: {en: "Let them keep flying", ru: "Разрешить летать дальше"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The raid is losing force, and Tashkent owes you for your silence. The south is outraged.", ru: "Набег выдыхается, Ташкент обязан вам за молчание. Юг возмущён."}
          home: -7
          do:
            - intensify: {of: batken_1999, by: -0.12}
            - shift: {debt: [UZB, KGZ], by: 0.15}
      protest:
        title: {en: "Close your airspace", ru: "Закрыть воздушное пространство"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The protest is popular. Tashkent resents it.", ru: "Протест популярен. Ташкент недоволен."}
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
    leave: {answer: protest, says: {en: "Close your airspace.", ru: "Закрыть воздушное пространство."}}

  they-were-given-a-lift:
    bookmark: who-renews
    seats: [KGZ]
    calls: trust
    since: 1999-11-01
    until: 2000-07-31
    when: 'fired(batken_1999) and not crisis_open(batken_1999)'
    once: true
    place: Dushanbe
    speaker: {office: minister, of: TJK, called: {en: "Minister of Emergencies of Tajikistan", ru: "Министр по чрезвычайным ситуациям Таджикистана"}}
    title: {en: "The raiders' winter quarters", ru: "Зимние квартиры боевиков"}
    text: {en: "The men who raided Batken are wintering in Tajikistan, in a valley that Dushanbe hardly governs. Tashkent wants you to join it in accusing the Tajik government. Dushanbe asks for patience and petrol.", ru: "Те, кто напал на Баткен, зимуют в Таджикистане, в долине, которой Душанбе почти не управляет. Ташкент зовёт вас вместе обвинить таджикское правительство. Душанбе просит терпения и бензина."}
    stake: {en: "Which neighbour you side with", ru: "На стороне какого соседа быть"}
    answers:
      accuse:
        title: {en: "Accuse Dushanbe", ru: "Обвинить Душанбе"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You are closer to Tashkent. Dushanbe resents you, and the alliance is more divided.", ru: "Вы ближе к Ташкенту. Душанбе на вас в обиде, в союзе меньше единства."}
          home: 3
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {grievance: [TJK, KGZ], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.03}
      help:
        title: {en: "Send Dushanbe the petrol", ru: "Послать Душанбе бензин"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Tajikistan is steadier and closer to you. Tashkent resents it.", ru: "Таджикистан устойчивее и ближе к вам. Ташкент недоволен."}
          do:
            - shift: {stability: TJK, by: 0.04}
            - shift: {affinity: [KGZ, TJK], by: 0.15, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
    leave: {answer: accuse, says: {en: "Accuse Dushanbe.", ru: "Обвинить Душанбе."}}

  southern-shield:
    bookmark: who-renews
    seats: [KGZ, UZB]
    calls: trust
    since: 1999-11-01
    until: 2000-10-31
    when: 'fired(batken_1999) and member(me, CSTO)'
    past: {member: true}
    once: true
    place: Osh
    speaker: {office: chief of staff, of: RUS, line: {en: "The enemy is imaginary. The mud will be real.", ru: "Противник условный. Грязь настоящая."}}
    title: {en: "Southern Shield", ru: "Южный щит"}
    text: {en: "After the raid on Batken, Moscow proposes a joint exercise in the Fergana Valley, with Russian radios and Russian commanders. The host pays for the fuel. Washington offers a smaller exercise and pays for everything.", ru: "После набега на Баткен Москва предлагает совместные учения в Ферганской долине, с российскими рациями и российскими командирами. Топливо за счёт хозяина. Вашингтон предлагает учения поменьше и платит за всё."}
    stake: {en: "Whose army yours learns to fight beside", ru: "С чьей армией научится воевать ваша"}
    answers:
      host:
        title: {en: "Host the alliance's exercise", ru: "Принять учения союза"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You have called an exercise of 4,000 troops. Moscow owes you a favour.", ru: "Вы назначили учения на 4000 человек. Москва вам обязана."}
          do:
            - exercise: {organisation: CSTO, host: me, troops: 4000}
            - shift: {debt: [RUS, me], by: 0.15}
      west:
        title: {en: "Train with the Americans", ru: "Учиться с американцами"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your army is readier and Washington friendlier. Moscow resents it.", ru: "Армия готова лучше, Вашингтон дружелюбнее. Москва недовольна."}
          do:
            - shift: {readiness: me, by: 0.05}
            - shift: {affinity: [me, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.1}
    leave: {answer: west, says: {en: "Train with the Americans.", ru: "Учиться с американцами."}}

  the-second-page:
    bookmark: who-renews
    seats: [KGZ, UZB, GEO]
    calls: trust
    since: 1999-11-01
    until: 2001-03-31
    when: 'member(me, CSTO) and in_force(CSTO) and fired(batken_1999)'
    past: {member: true}
    once: true
    place: Moscow
    speaker: {office: foreign minister}
    title: {en: "One veto stops all help", ru: "Одно вето останавливает помощь"}
    text: {en: "Since the raid on Batken, members are asking how help could come faster. Any one of them can block the sending of troops. You can propose majority voting, which also ends your own veto, or that troops may be sent against a revolt at home.", ru: "После набега на Баткен участники спрашивают, как помогать быстрее. Любой из них может заблокировать отправку войск. Можно предложить голосование большинством, потеряв и своё вето, или разрешить ввод войск при внутреннем мятеже."}
    stake: {en: "How the alliance decides on troops", ru: "Как союз решает вопрос о войсках"}
    answers:
      majority:
        title: {en: "Propose majority voting", ru: "Предложить решать большинством"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. At home it is called a loss of sovereignty.", ru: "Ваша поправка внесена в совет. Дома её называют утратой суверенитета."}
          home: -4
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
      revolts:
        title: {en: "Propose troops against revolts", ru: "Предложить войска против мятежей"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. The opposition says that it is aimed at them.", ru: "Ваша поправка внесена в совет. Оппозиция считает, что она направлена против неё."}
          home: -3
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
      veto:
        title: {en: "Defend the veto", ru: "Защищать право вето"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your stand is popular. The alliance looks less credible.", ru: "Ваша позиция популярна. Союзу меньше верят."}
          home: 2
          do:
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: veto, says: {en: "Defend the veto.", ru: "Защищать право вето."}}

  a-runway-at-kant:
    bookmark: who-renews
    seats: [KGZ]
    calls: trust
    since: 2000-03-01
    until: 2001-03-31
    when: 'member(KGZ, CSTO) and fired(batken_1999) and not base_open(kant)'
    past: {member: true}
    once: true
    place: Bishkek
    speaker: {office: ambassador, of: RUS}
    title: {en: "A Russian airfield at Kant", ru: "Российский аэродром в Канте"}
    text: {en: "Russia offers to station aircraft at Kant, near Bishkek, in case the raiders return. It will pay no rent. Uzbekistan does not want Russian aircraft so near the Fergana Valley, and Washington would prefer you unattached.", ru: "Россия предлагает разместить самолёты в Канте под Бишкеком на случай новых набегов. Платить за аренду она не будет. Узбекистан не хочет российской авиации рядом с Ферганской долиной, а Вашингтон предпочёл бы видеть вас свободным."}
    stake: {en: "A Russian base in your country", ru: "Российская база в вашей стране"}
    answers:
      open:
        title: {en: "Give Russia the airfield", ru: "Отдать России аэродром"}
        act: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The base at Kant is open. Moscow owes you a large favour. Tashkent resents it.", ru: "База в Канте открыта. Москва вам крупно обязана. Ташкент недоволен."}
          do:
            - base: {base: kant, state: open}
            - shift: {debt: [RUS, KGZ], by: 0.35}
            - shift: {grievance: [UZB, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, USA], by: -0.06, lasting: true}
      never:
        title: {en: "Rule out a Russian base", ru: "Исключить российскую базу"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "There will be no base at Kant. Tashkent and Washington are closer; Moscow resents it.", ru: "Базы в Канте не будет. Ташкент и Вашингтон ближе, Москва недовольна."}
          do:
            - cancel: {event: kant_2003}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.2}
      later:
        title: {en: "Ask for time", ru: "Попросить время"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The airfield stays empty for now. Moscow is a little impatient.", ru: "Аэродром пока пустует. Москва слегка раздражена."}
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.05}
    leave: {answer: later, says: {en: "Ask for time.", ru: "Попросить время."}}

  gas-for-water:
    bookmark: who-renews
    seats: [KGZ]
    calls: home
    since: 1999-10-01
    until: 2001-02-28
    when: 'month >= 10 or month <= 2'
    once: true
    place: Tashkent
    speaker: {office: minister, of: UZB, called: {en: "Minister of Energy of Uzbekistan", ru: "Министр энергетики Узбекистана"}, line: {en: "You owe us a winter. We shall take a summer.", ru: "Вы должны нам зиму. Мы возьмём летом."}}
    title: {en: "Gas for water", ru: "Газ за воду"}
    text: {en: "Uzbekistan has cut your gas over unpaid bills. You can make electricity by emptying the Toktogul reservoir this winter, but then Uzbek and Kazakh cotton will have no water in summer.", ru: "Узбекистан отключил вам газ за долги. Можно выработать электричество, спустив зимой Токтогульское водохранилище, но тогда летом узбекский и казахский хлопок останется без воды."}
    stake: {en: "A warm winter, or two friendly neighbours", ru: "Тёплая зима или два дружелюбных соседа"}
    answers:
      dam:
        title: {en: "Open the dam", ru: "Открыть плотину"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Your people are warm and grateful. Tashkent and Astana resent you.", ru: "Людям тепло, и они благодарны. Ташкент и Астана на вас в обиде."}
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.2}
            - shift: {grievance: [KAZ, KGZ], by: 0.1}
      pay:
        title: {en: "Pay the gas bill", ru: "Оплатить счёт за газ"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Relations with Tashkent are better, and Astana owes you for the water.", ru: "Отношения с Ташкентом лучше, а Астана обязана вам за воду."}
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.12, lasting: true}
            - shift: {debt: [KAZ, KGZ], by: 0.12}
    leave: {answer: dam, says: {en: "Open the dam.", ru: "Открыть плотину."}}

  mines-without-a-map:
    bookmark: who-renews
    seats: [KGZ]
    calls: threat
    since: 2000-03-01
    until: 2001-03-31
    when: 'disputed(KGZ, UZB) and fired(batken_1999)'
    once: true
    place: Batken
    speaker: {office: envoy, called: {en: "Shepherd with one boot", ru: "Пастух в одном сапоге"}, line: {en: "Nobody told the sheep, either.", ru: "Овцам тоже никто не сказал."}}
    title: {en: "Mines without a map", ru: "Мины без карты"}
    text: {en: "Uzbekistan has mined the undefined border against raiders, and your shepherds are dying on the mines. Tashkent offers to clear them and fix the whole border if you grant it a road to Sokh, its enclave in Batken.", ru: "Узбекистан заминировал неразмеченную границу от боевиков, и на минах гибнут ваши пастухи. Ташкент готов снять их и закрепить всю границу, если вы дадите ему дорогу в Сох, его анклав в Баткене."}
    stake: {en: "A settled border, at the price of a road", ru: "Решённая граница ценой одной дороги"}
    answers:
      road:
        title: {en: "Grant the road and fix the border", ru: "Дать дорогу и закрепить границу"}
        act: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The border dispute with Uzbekistan is settled. The south says that you have sold its land.", ru: "Пограничный спор с Узбекистаном урегулирован. Юг говорит, что вы продали его землю."}
          home: -10
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {stability: KGZ, by: -0.05}
      clear:
        title: {en: "Clear the mines yourself", ru: "Снять мины своими силами"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The south is grateful. Tashkent says that you have opened the way for its enemies.", ru: "Юг благодарен. Ташкент говорит, что вы открыли дорогу его врагам."}
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
      signs:
        title: {en: "Put up warning signs", ru: "Поставить таблички"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent owes you for your silence. The south feels abandoned.", ru: "Ташкент обязан вам за молчание. Юг чувствует себя брошенным."}
          home: -4
          do:
            - shift: {debt: [UZB, KGZ], by: 0.1}
    leave: {answer: signs, says: {en: "Put up warning signs.", ru: "Поставить таблички."}}

  half-a-glacier:
    bookmark: who-renews
    seats: [KGZ]
    calls: home
    since: 1999-08-01
    until: 2000-12-31
    when: 'disputed(KGZ, CHN)'
    once: true
    calm: true
    place: Karakol
    speaker: {office: envoy, of: CHN, called: {en: "Envoy from Peking", ru: "Посланник из Пекина"}, line: {en: "It is only ice. We should like it in writing.", ru: "Это всего лишь лёд. Нам бы его в письменном виде."}}
    title: {en: "A border with China", ru: "Граница с Китаем"}
    text: {en: "China offers to end an old border dispute if it gets a third of the contested land, most of it ice and wild sheep. It would add military aid. The opposition has discovered a deep love of that glacier.", ru: "Китай предлагает закрыть старый пограничный спор, если получит треть спорной земли, в основном лёд и горных баранов. В придачу он даст военную помощь. Оппозиция внезапно горячо полюбила этот ледник."}
    stake: {en: "A quiet border and a second friend", ru: "Спокойная граница и второй друг"}
    answers:
      sign:
        title: {en: "Sign the border treaty", ru: "Подписать договор о границе"}
        act: pledge
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: {en: "The dispute with China is settled, and your army is better equipped. Protests have begun.", ru: "Спор с Китаем урегулирован, армия оснащена лучше. Начались протесты."}
          home: -8
          do:
            - settle: {between: [KGZ, CHN]}
            - shift: {affinity: [KGZ, CHN], by: 0.15, lasting: true}
            - shift: {readiness: KGZ, by: 0.04}
      refuse:
        title: {en: "Give up nothing", ru: "Не уступать ничего"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The refusal is popular. Relations with China are worse.", ru: "Отказ популярен. Отношения с Китаем хуже."}
          home: 4
          do:
            - shift: {affinity: [KGZ, CHN], by: -0.15, lasting: true}
    leave: {answer: refuse, says: {en: "Give up nothing.", ru: "Не уступать ничего."}}

  biscuits-at-kordai:
    bookmark: who-renews
    seats: [KGZ]
    calls: trust
    since: 1999-05-01
    until: 2001-03-31
    once: true
    calm: true
    place: Almaty
    speaker: {office: minister, of: KAZ, called: {en: "Minister of Trade of Kazakhstan", ru: "Министр торговли Казахстана"}, line: {en: "We are allies. Your biscuits are not.", ru: "Мы союзники. Ваше печенье нет."}}
    title: {en: "A tariff on your biscuits", ru: "Пошлина на ваше печенье"}
    text: {en: "You joined the World Trade Organization before your neighbours, and Kazakhstan has answered with a tariff of 200 per cent. It will relent if you cede four holiday resorts on Lake Issyk-Kul that it has long claimed.", ru: "Вы вступили в ВТО раньше соседей, и Казахстан ответил пошлиной в 200 процентов. Он смягчится, если вы уступите четыре пансионата на Иссык-Куле, на которые он давно претендует."}
    stake: {en: "Kazakhstan's market, and its vote", ru: "Рынок Казахстана и его голос"}
    answers:
      resorts:
        title: {en: "Hand over the resorts", ru: "Отдать пансионаты"}
        act: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: {en: "Kazakhstan is closer and owes you a favour. Parliament is indignant.", ru: "Казахстан ближе и обязан вам. Парламент негодует."}
          home: -5
          do:
            - shift: {affinity: [KGZ, KAZ], by: 0.1, lasting: true}
            - shift: {debt: [KAZ, KGZ], by: 0.2}
      refuse:
        title: {en: "Keep the beaches", ru: "Оставить пляжи себе"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The refusal is popular. Kazakhstan's tariff stays and hurts your trade.", ru: "Отказ популярен. Казахстанская пошлина остаётся и бьёт по торговле."}
          home: 3
          do:
            - pressure: {kind: trade_ban, from: KAZ, on: KGZ, strength: 0.3}
            - shift: {grievance: [KAZ, KGZ], by: 0.1}
    leave: {answer: refuse, says: {en: "Keep the beaches.", ru: "Оставить пляжи себе."}}

  seven-hundred-in-a-cupboard:
    bookmark: who-renews
    seats: [KGZ]
    calls: home
    comes: 2000-10-12
    place: Jalal-Abad
    speaker: {office: envoy, called: {en: "Headmistress with a key", ru: "Директор школы с ключом"}, line: {en: "I was looking for chalk.", ru: "Я искала мел."}}
    title: {en: "Ballots in a cupboard", ru: "Бюллетени в шкафу"}
    text: {en: "Two weeks before the election, a headmistress looking for chalk has found 700 ballots already marked for you. Western observers want an inquiry. Moscow's observers have already drafted their praise.", ru: "За две недели до выборов директор школы искала мел и нашла 700 бюллетеней, уже заполненных за вас. Западные наблюдатели требуют расследования. Московские уже написали хвалебный отчёт."}
    stake: {en: "Your officials, or your reputation", ru: "Ваши чиновники или ваша репутация"}
    answers:
      inquiry:
        title: {en: "Dismiss the governor", ru: "Уволить губернатора"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Voters and Washington respect you more. Your officials are less loyal, and the state is shakier.", ru: "Избиратели и Вашингтон уважают вас больше. Чиновники менее верны, государство шатается."}
          home: 7
          do:
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {stability: KGZ, by: -0.04}
      governor:
        title: {en: "Transfer the headmistress", ru: "Перевести директора в другую школу"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "You owe Moscow for its praise. Washington has cooled, and so have the voters.", ru: "Вы обязаны Москве за похвалу. Вашингтон охладел, избиратели тоже."}
          home: -5
          do:
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
            - shift: {affinity: [KGZ, USA], by: -0.1, lasting: true}
            - shift: {stability: KGZ, by: 0.03}
    leave: {answer: governor, says: {en: "Transfer the headmistress.", ru: "Перевести директора в другую школу."}}

  the-country-knits:
    bookmark: who-renews
    seats: [KGZ]
    calls: home
    since: 1999-09-01
    until: 1999-12-31
    when: 'fired(batken_1999)'
    once: true
    calm: true
    minor: true
    place: Bishkek
    speaker: {office: minister, called: {en: "Woman who reads the news", ru: "Ведущая вечерних новостей"}, line: {en: "He stood on a glacier, in galoshes. We showed it.", ru: "Он стоял на леднике в галошах. Мы это показали."}}
    title: {en: "The country knits", ru: "Страна вяжет"}
    text: {en: "Television has shown your soldiers on the passes, some in galoshes and one in his mother's scarf. Since then the whole country has been knitting. Nine tons of socks are waiting in Bishkek.", ru: "Телевидение показало ваших солдат на перевалах: кто в галошах, кто в мамином шарфе. С тех пор вяжет вся страна. В Бишкеке ждут отправки девять тонн носков."}
    stake: {en: "Nine tons of goodwill", ru: "Девять тонн доброй воли"}
    answers:
      fly:
        title: {en: "Fly the socks south", ru: "Отправить носки самолётом"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Every soldier has eleven pairs, and your government is more popular.", ru: "У каждого солдата по одиннадцать пар, а правительство стало популярнее."}
          home: 5
      knit:
        title: {en: "Knit a pair on television", ru: "Связать пару в прямом эфире"}
        act: home
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "They are of different lengths. People like you for it.", ru: "Носки вышли разной длины. Людям это понравилось."}
          home: 3
    leave: {answer: knit, says: {en: "Knit a pair on television.", ru: "Связать пару в прямом эфире."}}

  he-still-rings-at-nine:
    bookmark: who-renews
    seats: [KGZ, UZB, GEO]
    calls: trust
    since: 1999-10-01
    until: 2001-03-31
    when: 'in_force(CSTO) and not member(me, CSTO) and status(me, CSTO) != "applicant" and status(me, CSTO) != "signatory"'
    past: {left: true}
    once: true
    place: Moscow
    speaker: {office: commander, of: RUS, called: {en: "Duty officer of the alliance", ru: "Дежурный офицер союза"}, line: {en: "Testing the line. How do you hear me?", ru: "Проверка связи. Как слышите?"}}
    title: {en: "The door is still open", ru: "Дверь ещё открыта"}
    text: {en: "The alliance's duty officer still rings every evening to test the line; nobody has told him that you left. Now Moscow rings too. Since you left you pay full price for spare parts. It suggests that you apply again.", ru: "Дежурный офицер союза по-прежнему звонит каждый вечер проверить связь: ему не сказали, что вы вышли. Теперь звонит и Москва. После выхода вы платите за запчасти полную цену. Она предлагает снова подать заявку."}
    stake: {en: "Returning to the alliance", ru: "Возвращение в союз"}
    answers:
      apply:
        title: {en: "Apply to rejoin", ru: "Подать заявку на возвращение"}
        act: pledge
        costs: {influence: 1}
        days: 0
        order: {kind: membership, option: "apply"}
        works:
          says: {en: "You have applied. Moscow is friendlier and Washington cooler. At home it looks like defeat.", ru: "Вы подали заявку. Москва дружелюбнее, Вашингтон холоднее. Дома это выглядит поражением."}
          home: -6
          do:
            - shift: {affinity: [me, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [me, USA], by: -0.1, lasting: true}
      west:
        title: {en: "Buy Western equipment instead", ru: "Купить западную технику"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You depend less on Russia and are closer to Washington.", ru: "Вы меньше зависите от России и ближе к Вашингтону."}
          do:
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
            - shift: {readiness: me, by: 0.03}
      out:
        title: {en: "Stay out and make do", ru: "Остаться вне союза и обходиться"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your army is short of spare parts and less ready.", ru: "Армии не хватает запчастей, и она готова хуже."}
          do:
            - shift: {readiness: me, by: -0.05}
    leave: {answer: out, says: {en: "Stay out and make do.", ru: "Остаться вне союза и обходиться."}}

  six-bombs-in-february:
    bookmark: who-renews
    seats: [UZB]
    calls: home
    until: 1999-07-31
    when: 'fired(tashkent_1999)'
    once: true
    place: Tashkent
    speaker: {office: minister, called: {en: "Head of your security", ru: "Глава безопасности"}}
    title: {en: "After the February bombs", ru: "После февральских взрывов"}
    text: {en: "Six car bombs in Tashkent nearly killed you. Your security service wants to arrest thousands of devout Muslims. Washington warns that mass arrests will cost you its friendship and send young men to the rebels.", ru: "Шесть заминированных машин в Ташкенте едва вас не убили. Служба безопасности хочет арестовать тысячи верующих мусульман. Вашингтон предупреждает, что это будет стоить вам его дружбы и толкнёт молодёжь к мятежникам."}
    stake: {en: "Order now, or fewer enemies later", ru: "Порядок сейчас или меньше врагов потом"}
    answers:
      sweep:
        title: {en: "Order mass arrests", ru: "Начать массовые аресты"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The country is quiet and resentful. Washington has cooled; Moscow approves.", ru: "Страна притихла и озлобилась. Вашингтон охладел, Москва одобряет."}
          home: -6
          do:
            - shift: {stability: UZB, by: 0.05}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.05, lasting: true}
      trial:
        title: {en: "Try only the suspects", ru: "Судить только подозреваемых"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "People and Washington respect your restraint. Your grip on the country is looser.", ru: "Люди и Вашингтон ценят вашу сдержанность. Ваша хватка слабее."}
          home: 5
          do:
            - shift: {stability: UZB, by: -0.03}
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
    leave: {answer: sweep, says: {en: "Order mass arrests.", ru: "Начать массовые аресты."}}

  the-general-next-door:
    bookmark: who-renews
    seats: [UZB]
    calls: threat
    since: 1999-06-01
    until: 2001-03-31
    when: 'fired(taliban_1998)'
    once: true
    place: Termez
    speaker: {office: armed, called: {en: "General on the other bank", ru: "Генерал с того берега"}, line: {en: "They are at my gate. Then they are at yours.", ru: "Они у моих ворот. Потом у ваших."}}
    title: {en: "The Taliban at the bridge", ru: "Талибы у моста"}
    text: {en: "The Taliban hold the far end of the bridge at Termez and shelter your Islamist rebels. Russia and Iran ask you to help arm their Afghan opponents. The Taliban offer a quiet border if you stay out.", ru: "Талибы стоят на том конце моста в Термезе и укрывают ваших исламистов. Россия и Иран просят помочь вооружить их афганских противников. Талибы предлагают спокойную границу, если вы не вмешаетесь."}
    stake: {en: "A common front, or a separate peace", ru: "Общий фронт или сепаратный мир"}
    answers:
      arm:
        title: {en: "Arm the Northern Alliance", ru: "Вооружить Северный альянс"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The Taliban are more tied down and more hostile. Moscow and Dushanbe are closer.", ru: "Талибы сильнее скованы и более враждебны. Москва и Душанбе ближе."}
          do:
            - shift: {engaged: AFG, by: 0.15}
            - shift: {affinity: [UZB, AFG], by: -0.1, lasting: true}
            - shift: {affinity: [UZB, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
      deal:
        title: {en: "Talk to the Taliban", ru: "Договориться с талибами"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The Taliban are less hostile. Moscow and Dushanbe feel betrayed.", ru: "Талибы менее враждебны. Москва и Душанбе считают это предательством."}
          do:
            - shift: {affinity: [UZB, AFG], by: 0.25, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.12}
            - shift: {grievance: [TJK, UZB], by: 0.12}
    leave: {answer: deal, says: {en: "Talk to the Taliban.", ru: "Договориться с талибами."}}

  he-has-your-number:
    bookmark: who-renews
    seats: [UZB]
    calls: threat
    comes: 1999-09-09
    when: 'crisis_open(batken_1999)'
    place: Batken
    speaker: {office: minister, of: KGZ, called: {en: "Minister of Defence in Bishkek", ru: "Министр обороны в Бишкеке"}}
    title: {en: "Your rebels are in Batken", ru: "Ваши мятежники в Баткене"}
    text: {en: "Uzbek Islamists hold villages in Kyrgyzstan and want to march on to you. Bishkek's army is struggling and asks for help. Your air force would rather bomb their camps in Tajikistan, without asking Dushanbe.", ru: "Узбекские исламисты заняли сёла в Кыргызстане и хотят идти дальше, к вам. Киргизская армия не справляется и просит помощи. Ваша авиация предпочла бы разбомбить их лагеря в Таджикистане, не спрашивая Душанбе."}
    stake: {en: "Helping a neighbour, or acting alone", ru: "Помочь соседу или действовать в одиночку"}
    answers:
      troops:
        title: {en: "Send troops under Kyrgyz command", ru: "Послать войска под киргизское командование"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "1,500 of your soldiers have joined the defence. Bishkek is closer and owes you.", ru: "1500 ваших солдат вступили в оборону. Бишкек ближе и обязан вам."}
          do:
            - enlist: {of: batken_1999, men: 1500}
            - shift: {debt: [KGZ, UZB], by: 0.3}
            - shift: {affinity: [UZB, KGZ], by: 0.12, lasting: true}
      bomb:
        title: {en: "Bomb the camps in Tajikistan", ru: "Разбомбить лагеря в Таджикистане"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The raid is losing force. Dushanbe is outraged, and Moscow resents it.", ru: "Набег выдыхается. Душанбе возмущён, Москва недовольна."}
          home: 4
          do:
            - intensify: {of: batken_1999, by: -0.2}
            - shift: {affinity: [UZB, TJK], by: -0.2, lasting: true}
            - shift: {grievance: [TJK, UZB], by: 0.25}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      seal:
        title: {en: "Seal your own border", ru: "Закрыть свою границу"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The closed border hurts Kyrgyz trade. Bishkek resents being left alone.", ru: "Закрытая граница бьёт по киргизской торговле. Бишкек обижен, что его бросили."}
          home: 2
          do:
            - pressure: {kind: trade_ban, from: UZB, on: KGZ, strength: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
    leave: {answer: seal, says: {en: "Seal your own border.", ru: "Закрыть свою границу."}}

  a-border-drawn-with-a-plough:
    bookmark: who-renews
    seats: [UZB]
    calls: threat
    since: 1999-10-01
    until: 2000-10-31
    when: 'fired(batken_1999) and disputed(KGZ, UZB)'
    once: true
    place: Andijan
    speaker: {office: minister, of: KGZ, called: {en: "Governor of Osh", ru: "Губернатор Оша"}}
    title: {en: "Mines along the border", ru: "Мины вдоль границы"}
    text: {en: "Your generals want to mine the mountain borders before the raiders return. Nobody has agreed where those borders run, so some mines would lie in Kyrgyz and Tajik pastures. Joint patrols would be slower and dearer.", ru: "Генералы хотят заминировать горные границы, пока боевики не вернулись. Где эти границы проходят, не согласовано, так что часть мин ляжет на киргизские и таджикские пастбища. Совместные патрули медленнее и дороже."}
    stake: {en: "Your safety, at your neighbours' expense", ru: "Ваша безопасность за счёт соседей"}
    answers:
      mines:
        title: {en: "Lay the mines", ru: "Поставить мины"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your country is more secure. Both neighbours resent you deeply.", ru: "Ваша страна защищена лучше. Оба соседа глубоко обижены."}
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {grievance: [KGZ, UZB], by: 0.2}
            - shift: {grievance: [TJK, UZB], by: 0.2}
      patrols:
        title: {en: "Pay for joint patrols", ru: "Оплатить совместные патрули"}
        act: talk
        costs: {influence: 1, treasury: 1}
        days: 0
        works:
          says: {en: "Bishkek and Dushanbe are closer, and a border treaty with Kyrgyzstan is now possible.", ru: "Бишкек и Душанбе ближе, стал возможен договор о границе с Кыргызстаном."}
          do:
            - shift: {affinity: [UZB, KGZ], by: 0.12, lasting: true}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
            - shift: {engaged: UZB, by: 0.04}
    leave: {answer: mines, says: {en: "Lay the mines.", ru: "Поставить мины."}}

  an-island-in-their-mountains:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    since: 2000-06-01
    until: 2001-03-31
    when: 'disputed(KGZ, UZB)'
    once: true
    place: Batken
    speaker: {office: commander, line: {en: "We are surrounded by a friendly country. And by others.", ru: "Мы окружены дружественной страной. И не только ею."}}
    title: {en: "A road to Sokh", ru: "Дорога в Сох"}
    text: {en: "Your enclave of Sokh lies wholly inside Kyrgyzstan, and you want a road to it. Bishkek will trade land for one and fix the whole border, but only if you chose joint patrols over mines. You could also turn off its gas.", ru: "Ваш анклав Сох целиком лежит внутри Кыргызстана, и вам нужна дорога к нему. Бишкек готов обменять землю и закрепить всю границу, но только если вы выбрали патрули, а не мины. Ещё можно отключить ему газ."}
    stake: {en: "A settled border, or a frightened neighbour", ru: "Решённая граница или запуганный сосед"}
    answers:
      swap:
        title: {en: "Trade good land for the road", ru: "Отдать за дорогу хорошую землю"}
        act: pledge
        costs: {influence: 2, treasury: 1}
        days: 0
        past: {answered: {a-border-drawn-with-a-plough: patrols}}
        works:
          says: {en: "The border dispute with Kyrgyzstan is settled. Your farmers resent the lost land.", ru: "Пограничный спор с Кыргызстаном урегулирован. Ваши крестьяне жалеют о земле."}
          home: -6
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [UZB, KGZ], by: 0.2, lasting: true}
      gas:
        title: {en: "Turn off Kyrgyzstan's gas", ru: "Отключить Кыргызстану газ"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Kyrgyzstan is without your gas. It resents you and moves closer to Moscow.", ru: "Кыргызстан без вашего газа. Он обижен и сближается с Москвой."}
          home: 3
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KGZ, strength: 0.6}
            - shift: {grievance: [KGZ, UZB], by: 0.2}
            - shift: {affinity: [KGZ, RUS], by: 0.08, lasting: true}
      drop:
        title: {en: "Drop the demand", ru: "Снять требование"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Bishkek owes you a favour. The people of Sokh feel forgotten.", ru: "Бишкек вам обязан. Жители Соха чувствуют себя забытыми."}
          home: -3
          do:
            - shift: {debt: [KGZ, UZB], by: 0.1}
    leave: {answer: drop, says: {en: "Drop the demand.", ru: "Снять требование."}}

  a-colonel-takes-the-waters:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    since: 1999-05-01
    until: 2001-03-31
    when: 'disputed(TJK, UZB) and fired(khujand_1998)'
    once: true
    place: Samarkand
    speaker: {office: ambassador, of: TJK, line: {en: "He took our north for a week. He is said to have a cough.", ru: "Он неделю держал наш север. Говорят, у него кашель."}}
    title: {en: "A Tajik colonel in hiding", ru: "Таджикский полковник в бегах"}
    text: {en: "A rebel colonel raided northern Tajikistan last year and then vanished in your direction. Officially you have never heard of him. Dushanbe offers to settle all its quarrels with you if you hand him over and reopen the railway.", ru: "Мятежный полковник в прошлом году напал на север Таджикистана и исчез в вашем направлении. Официально вы о нём не слышали. Душанбе готов уладить все споры, если вы его выдадите и откроете железную дорогу."}
    stake: {en: "A hold on Tajikistan, or peace with it", ru: "Рычаг против Таджикистана или мир с ним"}
    answers:
      hand:
        title: {en: "Hand him over", ru: "Выдать его"}
        act: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The dispute with Tajikistan is settled. Your security service feels betrayed.", ru: "Спор с Таджикистаном урегулирован. Ваша служба безопасности считает это предательством."}
          home: -5
          do:
            - settle: {between: [TJK, UZB]}
            - shift: {affinity: [UZB, TJK], by: 0.25, lasting: true}
            - shift: {stability: UZB, by: -0.04}
      keep:
        title: {en: "Keep him in reserve", ru: "Придержать его"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Tajikistan is less stable, resents you, and moves closer to Moscow.", ru: "Таджикистан менее устойчив, обижен на вас и сближается с Москвой."}
          do:
            - shift: {stability: TJK, by: -0.03}
            - shift: {grievance: [TJK, UZB], by: 0.15}
            - shift: {affinity: [TJK, RUS], by: 0.06, lasting: true}
    leave: {answer: keep, says: {en: "Keep him in reserve.", ru: "Придержать его."}}

  almaty-is-cold:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    since: 1999-11-01
    until: 2001-02-28
    when: 'month >= 11 or month <= 2'
    once: true
    place: Almaty
    speaker: {office: minister of energy, of: KAZ, line: {en: "We shall pay. We only need to be warm enough to count.", ru: "Заплатим. Вот согреемся и посчитаем."}}
    title: {en: "Kazakhstan has not paid", ru: "Казахстан не заплатил"}
    text: {en: "Southern Kazakhstan runs on your gas and has not paid since summer. It is twenty below in Almaty. Your treasury wants the valve shut. Astana asks for credit until spring, as one regional leader to another.", ru: "Юг Казахстана живёт на вашем газе и не платит с лета. В Алматы минус двадцать. Ваше казначейство требует закрыть вентиль. Астана просит отсрочки до весны, как один лидер региона у другого."}
    stake: {en: "Money now, or a friend in the region", ru: "Деньги сейчас или друг в регионе"}
    answers:
      shut:
        title: {en: "Shut the valve until they pay", ru: "Закрыть вентиль до оплаты"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "You have cut the gas. Kazakhstan resents it.", ru: "Вы отключили газ. Казахстан обижен."}
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KAZ, strength: 0.4}
            - shift: {grievance: [KAZ, UZB], by: 0.15}
      credit:
        title: {en: "Give credit until spring", ru: "Дать отсрочку до весны"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Kazakhstan is closer and owes you a favour.", ru: "Казахстан ближе и обязан вам."}
          do:
            - shift: {affinity: [UZB, KAZ], by: 0.1, lasting: true}
            - shift: {debt: [KAZ, UZB], by: 0.25}
    leave: {answer: shut, says: {en: "Shut the valve until they pay.", ru: "Закрыть вентиль до оплаты."}}

  a-guest-with-spare-parts:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    comes: 2000-05-18
    when: 'fired(putin_2000)'
    place: Tashkent
    speaker: {office: ambassador, of: RUS, line: {en: "He will not mention the treaty. He will mention rotors.", ru: "О договоре он не скажет. Скажет о лопастях."}}
    title: {en: "Russia's new president calls", ru: "Визит нового президента России"}
    text: {en: "Russia's new president has made Tashkent one of his first visits. He offers helicopters and ammunition at Russian prices. He wants joint air defence in return, and no American soldiers on your soil.", ru: "Новый президент России одним из первых посетил Ташкент. Он предлагает вертолёты и боеприпасы по российским ценам. Взамен он хочет общую ПВО и чтобы на вашей земле не было американских солдат."}
    stake: {en: "Moscow's arms, or Washington's interest", ru: "Оружие Москвы или интерес Вашингтона"}
    answers:
      accept:
        title: {en: "Accept his terms", ru: "Принять его условия"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your army is stronger, and Moscow much closer. You have ruled out an American base.", ru: "Армия сильнее, Москва намного ближе. Американскую базу вы исключили."}
          do:
            - shift: {readiness: UZB, by: 0.08}
            - shift: {affinity: [UZB, RUS], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
            - base: {base: k2, state: close}
            - cancel: {event: us_bases_uzbekistan_2001}
      buy:
        title: {en: "Pay full price, without conditions", ru: "Заплатить полную цену без условий"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is stronger, and you have promised nothing.", ru: "Армия сильнее, и вы ничего не обещали."}
          do:
            - shift: {readiness: UZB, by: 0.07}
      decline:
        title: {en: "Give him dinner and nothing else", ru: "Угостить ужином, и только"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow resents the refusal. Washington is friendlier.", ru: "Москва обижена отказом. Вашингтон дружелюбнее."}
          do:
            - shift: {grievance: [RUS, UZB], by: 0.12}
            - shift: {affinity: [UZB, USA], by: 0.06, lasting: true}
    leave: {answer: decline, says: {en: "Give him dinner and nothing else.", ru: "Угостить ужином, и только."}}

  a-man-with-a-tape-measure:
    bookmark: who-renews
    seats: [UZB]
    calls: trust
    since: 2000-07-01
    until: 2001-03-31
    when: 'not base_open(k2) and affinity(UZB, USA) > 0'
    once: true
    place: Tashkent
    speaker: {office: envoy, of: USA, called: {en: "Man with a tape measure", ru: "Человек с рулеткой"}, line: {en: "Just out of interest. How long is it when it rains?", ru: "Просто интересно. А в дождь она какой длины?"}}
    title: {en: "Americans at Khanabad", ru: "Американцы в Ханабаде"}
    text: {en: "An American in shorts is measuring your runway at Khanabad. Washington wants to watch Afghanistan from there, and will pay and train your troops. Moscow regards any American base in Central Asia as a hostile act.", ru: "Американец в шортах измеряет вашу полосу в Ханабаде. Вашингтон хочет следить оттуда за Афганистаном, готов платить и обучать ваши войска. Москва считает любую американскую базу в Средней Азии враждебным шагом."}
    stake: {en: "The first American base in Central Asia", ru: "Первая американская база в Средней Азии"}
    answers:
      open:
        title: {en: "Lease the airfield", ru: "Сдать аэродром"}
        act: pledge
        costs: {influence: 2, treasury: -2}
        days: 0
        works:
          says: {en: "The American base is open, and your army is readier. Relations with Moscow are much worse.", ru: "Американская база открыта, армия готова лучше. Отношения с Москвой намного хуже."}
          do:
            - base: {base: k2, state: open}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {readiness: UZB, by: 0.05}
            - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.15}
      refuse:
        title: {en: "Refuse, and tell Moscow", ru: "Отказать и сообщить Москве"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. Washington has cooled.", ru: "Москва вам обязана. Вашингтон охладел."}
          do:
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {affinity: [UZB, USA], by: -0.08, lasting: true}
    leave: {answer: refuse, says: {en: "Refuse, and tell Moscow.", ru: "Отказать и сообщить Москве."}}

  the-best-school-in-samarkand:
    bookmark: who-renews
    seats: [UZB]
    calls: home
    since: 1999-06-01
    until: 2000-12-31
    once: true
    calm: true
    place: Samarkand
    speaker: {office: ambassador, of: TUR, line: {en: "They win your physics olympiads. Is that the charge?", ru: "Они выигрывают ваши олимпиады по физике. В этом вина?"}}
    title: {en: "The Turkish schools", ru: "Турецкие школы"}
    text: {en: "Turkey shelters your best-known opponent and refuses to extradite him. Your security service wants to close the Turkish schools in reply. They are the best in the country, and your ministers' children attend them.", ru: "Турция приютила вашего самого известного противника и не выдаёт его. Служба безопасности предлагает в ответ закрыть турецкие школы. Они лучшие в стране, и в них учатся дети ваших министров."}
    stake: {en: "A friend outside Moscow's circle", ru: "Друг вне московского круга"}
    answers:
      close:
        title: {en: "Close the schools", ru: "Закрыть школы"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Your grip is firmer. Relations with Turkey are much worse, and parents are angry.", ru: "Ваша хватка крепче. Отношения с Турцией намного хуже, родители злы."}
          home: -3
          do:
            - shift: {affinity: [UZB, TUR], by: -0.2, lasting: true}
            - shift: {stability: UZB, by: 0.03}
      keep:
        title: {en: "Keep them, and ask for army training", ru: "Оставить и попросить обучить армию"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Turkey is closer, and your army better trained. Moscow resents it.", ru: "Турция ближе, армия обучена лучше. Москва недовольна."}
          do:
            - shift: {affinity: [UZB, TUR], by: 0.12, lasting: true}
            - shift: {readiness: UZB, by: 0.04}
            - shift: {grievance: [RUS, UZB], by: 0.06}
    leave: {answer: close, says: {en: "Close the schools.", ru: "Закрыть школы."}}

  the-cabinet-plays-tennis:
    bookmark: who-renews
    seats: [UZB]
    calls: home
    since: 1999-06-01
    until: 2001-03-31
    once: true
    calm: true
    minor: true
    place: Tashkent
    speaker: {office: minister, called: {en: "Minister of Agriculture, in shorts", ru: "Министр сельского хозяйства в шортах"}, line: {en: "I have a backhand. I no longer have any wheat.", ru: "Бэкхенд у меня есть. Пшеницы больше нет."}}
    title: {en: "The cabinet plays tennis", ru: "Кабинет играет в теннис"}
    text: {en: "You play tennis, so the whole government does. Every governor has built a floodlit court, in some towns next to a school without a roof. The newspapers may not mention it, but everybody does.", ru: "Вы играете в теннис, а значит, играет всё правительство. Каждый хоким построил корт с прожекторами, кое-где рядом со школой без крыши. Газетам об этом писать нельзя, но говорят все."}
    stake: {en: "What people say at the bazaar", ru: "Что говорят на базаре"}
    answers:
      roofs:
        title: {en: "Pay for the school roofs", ru: "Оплатить школьные крыши"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The schools have roofs, and your government is more popular.", ru: "У школ есть крыши, правительство стало популярнее."}
          home: 5
      children:
        title: {en: "Open the courts to schoolchildren", ru: "Открыть корты для школьников"}
        act: home
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Parents are pleased. Governors now lose to twelve-year-olds.", ru: "Родители довольны. Хокимы теперь проигрывают двенадцатилетним."}
          home: 3
    leave: {answer: children, says: {en: "Open the courts to schoolchildren.", ru: "Открыть корты для школьников."}}

  a-mistake-over-omalo:
    bookmark: who-renews
    seats: [GEO]
    calls: threat
    comes: 1999-08-11
    place: Omalo
    speaker: {office: envoy, called: {en: "Shepherd from Omalo", ru: "Пастух из Омало"}, line: {en: "If it was not there, who pays for the cheese?", ru: "Если их не было, кто заплатит за сыр?"}}
    title: {en: "Russian bombs near Omalo", ru: "Российские бомбы под Омало"}
    text: {en: "Russian aircraft on their way to Dagestan have dropped mines on a Georgian village. Moscow first denied it and now offers a quiet apology. Parliament wants you to take the fragments to Washington.", ru: "Российские самолёты по пути в Дагестан сбросили мины на грузинское село. Москва сначала всё отрицала, а теперь предлагает тихо извиниться. Парламент хочет, чтобы вы отвезли осколки в Вашингтон."}
    stake: {en: "A favour in Moscow, or sympathy in the West", ru: "Услуга Москве или сочувствие Запада"}
    answers:
      quiet:
        title: {en: "Accept the apology", ru: "Принять извинения"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. At home you look weak.", ru: "Москва вам обязана. Дома вы выглядите слабым."}
          home: -4
          do:
            - shift: {debt: [RUS, GEO], by: 0.15}
            - shift: {affinity: [GEO, RUS], by: 0.05, lasting: true}
      protest:
        title: {en: "Make it an international case", ru: "Поднять международный скандал"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Washington is friendlier, and so are your voters. Moscow resents it.", ru: "Вашингтон дружелюбнее, избиратели тоже. Москва недовольна."}
          home: 4
          do:
            - shift: {affinity: [GEO, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.12}
    leave: {answer: quiet, says: {en: "Accept the apology.", ru: "Принять извинения."}}

  seven-thousand-guests:
    bookmark: who-renews
    seats: [GEO]
    calls: threat
    since: 1999-10-01
    until: 2000-09-30
    when: 'fired(chechnya_1999)'
    once: true
    place: Pankisi
    speaker: {office: envoy, called: {en: "Head of a village school", ru: "Директор сельской школы"}, line: {en: "We had forty pupils. Some of the new ones shave.", ru: "Было сорок учеников. Некоторые новые бреются."}}
    title: {en: "Chechens in the Pankisi Gorge", ru: "Чеченцы в Панкисском ущелье"}
    text: {en: "Seven thousand Chechen refugees have crossed into the Pankisi Gorge, with some hundreds of fighters among them. Moscow demands that you clear the gorge. Your police have not dared to enter it for months.", ru: "В Панкисское ущелье пришли семь тысяч чеченских беженцев, среди них несколько сотен боевиков. Москва требует очистить ущелье. Ваша полиция уже несколько месяцев не решается туда войти."}
    stake: {en: "Whether Russia has a reason to cross the border", ru: "Будет ли у России повод перейти границу"}
    answers:
      clear:
        title: {en: "Send in the army", ru: "Ввести армию"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Relations with Moscow are much better. Part of your army is tied down in the gorge.", ru: "Отношения с Москвой намного лучше. Часть армии скована в ущелье."}
          home: -3
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {engaged: GEO, by: 0.08}
      monitors:
        title: {en: "Invite Western border monitors", ru: "Позвать западных наблюдателей"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Washington is closer, and Moscow is less ready to use force, though it resents the witnesses.", ru: "Вашингтон ближе. Москва менее готова применить силу, хотя свидетели её раздражают."}
          do:
            - shift: {affinity: [GEO, USA], by: 0.08, lasting: true}
            - shift: {boldness: RUS, by: -0.06}
            - shift: {grievance: [RUS, GEO], by: 0.05}
      deny:
        title: {en: "Deny that there are any fighters", ru: "Отрицать, что там есть боевики"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow's anger is growing, and your country is less stable.", ru: "Гнев Москвы растёт, страна менее устойчива."}
          do:
            - shift: {grievance: [RUS, GEO], by: 0.2}
            - shift: {stability: GEO, by: -0.03}
    leave: {answer: deny, says: {en: "Deny that there are any fighters.", ru: "Отрицать, что там есть боевики."}}

  one-road-please:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    comes: 1999-11-06
    when: 'fired(chechnya_1999) and base_open(georgian-bases)'
    place: Kazbegi
    speaker: {office: ambassador, of: RUS, line: {en: "Only through. We would wipe our boots.", ru: "Только насквозь. Сапоги вытрем."}}
    title: {en: "Moscow asks for a road", ru: "Москва просит дорогу"}
    text: {en: "Russia wants to attack Chechnya from the south, using its bases in Georgia and one of your mountain roads. It offers cheap gas and a new attitude to Abkhazia. The Chechens would treat you as an enemy.", ru: "Россия хочет ударить по Чечне с юга, со своих баз в Грузии и по одной из ваших горных дорог. Она предлагает дешёвый газ и новый подход к Абхазии. Чеченцы сочтут вас врагом."}
    stake: {en: "Russia's friendship, at the price of its war", ru: "Дружба России ценой её войны"}
    answers:
      road:
        title: {en: "Open the road", ru: "Открыть дорогу"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Moscow is much closer, and gas is cheaper. Georgia is less stable, and Washington has cooled.", ru: "Москва намного ближе, газ дешевле. Грузия менее устойчива, Вашингтон охладел."}
          home: -7
          do:
            - shift: {affinity: [GEO, RUS], by: 0.3, lasting: true}
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {stability: GEO, by: -0.06}
            - shift: {affinity: [GEO, USA], by: -0.1, lasting: true}
      refuse:
        title: {en: "Refuse", ru: "Отказать"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The refusal is popular, and Washington approves. Moscow will not forget it.", ru: "Отказ популярен, Вашингтон одобряет. Москва этого не забудет."}
          home: 5
          do:
            - shift: {grievance: [RUS, GEO], by: 0.2}
            - shift: {affinity: [GEO, USA], by: 0.06, lasting: true}
    leave: {answer: refuse, says: {en: "Refuse.", ru: "Отказать."}}

  walnuts-at-vaziani:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    since: 1999-12-01
    until: 2000-10-31
    when: 'base_open(georgian-bases)'
    opens: true
    once: true
    place: Vaziani
    speaker: {office: commander, of: RUS, line: {en: "We are leaving. These bear fruit in ten years.", ru: "Мы уходим. А эти дадут урожай через десять лет."}}
    title: {en: "Four Russian bases", ru: "Четыре российские базы"}
    text: {en: "At the Istanbul summit Russia agreed to negotiate on its four bases in Georgia. You can insist that all of them close now, and Moscow says that you will pay for it in gas. It offers to write off your debts for a long lease.", ru: "На саммите в Стамбуле Россия согласилась обсуждать судьбу четырёх баз в Грузии. Можно потребовать закрыть все сейчас, и Москва предупреждает, что вы заплатите за это газом. За долгую аренду она готова списать ваши долги."}
    stake: {en: "Russian troops on your soil", ru: "Российские войска на вашей земле"}
    answers:
      close:
        title: {en: "Close all four now", ru: "Закрыть все четыре сейчас"}
        act: law
        costs: {influence: 3, treasury: 1}
        days: 0
        works:
          says: {en: "The bases are closed. Moscow has cut your gas, and relations are much worse.", ru: "Базы закрыты. Москва урезала газ, отношения намного хуже."}
          home: 9
          do:
            - base: {base: georgian-bases, state: close}
            - pressure: {kind: gas_cut, from: RUS, on: GEO, strength: 0.5}
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {affinity: [GEO, USA], by: 0.1, lasting: true}
      lease:
        title: {en: "Grant a long lease", ru: "Дать долгую аренду"}
        act: pledge
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: {en: "The bases stay for good, and Moscow is much closer. Your voters are furious.", ru: "Базы остаются насовсем, Москва намного ближе. Избиратели в ярости."}
          home: -10
          do:
            - cancel: {event: georgian_bases_close_2007}
            - shift: {affinity: [GEO, RUS], by: 0.25, lasting: true}
            - shift: {debt: [RUS, GEO], by: 0.2}
      talks:
        title: {en: "Let the talks take years", ru: "Пусть переговоры идут годами"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The bases stay for now. Washington is disappointed, and so are your voters.", ru: "Базы пока остаются. Вашингтон разочарован, избиратели тоже."}
          home: -2
          do:
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
    leave: {answer: talks, says: {en: "Let the talks take years.", ru: "Пусть переговоры идут годами."}}

  pipe-past-the-spring:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    since: 1999-10-01
    until: 2000-12-31
    once: true
    place: Tbilisi
    speaker: {office: envoy, of: USA, called: {en: "Envoy from Washington", ru: "Посланник из Вашингтона"}, line: {en: "It is signed. Now we need somewhere to put it.", ru: "Подписали. Теперь надо где-то проложить."}}
    title: {en: "A pipeline around Russia", ru: "Труба в обход России"}
    text: {en: "Washington, Baku and Ankara want to pipe Caspian oil through Georgia to the Mediterranean, avoiding Russia. You would earn fees and powerful friends. Moscow asks you to refuse, and Armenia fears being left out.", ru: "Вашингтон, Баку и Анкара хотят качать каспийскую нефть через Грузию к Средиземному морю, в обход России. Вы получите плату за транзит и сильных друзей. Москва просит отказаться, Армения боится остаться в стороне."}
    stake: {en: "A Western stake in your survival", ru: "Интерес Запада к вашему выживанию"}
    answers:
      sign:
        title: {en: "Sign for the pipeline", ru: "Подписать соглашение о трубе"}
        act: pledge
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "You are closer to Washington and Baku and depend less on Russia, which resents it.", ru: "Вы ближе к Вашингтону и Баку и меньше зависите от России, которая этим недовольна."}
          do:
            - shift: {affinity: [GEO, USA], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, AZE], by: 0.12, lasting: true}
            - shift: {dependence: [GEO, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.15}
      refuse:
        title: {en: "Refuse the route", ru: "Отказать в маршруте"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Moscow and Yerevan are closer. Washington has turned away.", ru: "Москва и Ереван ближе. Вашингтон отвернулся."}
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {affinity: [GEO, ARM], by: 0.1, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.15, lasting: true}
    leave: {answer: sign, says: {en: "Sign for the pipeline.", ru: "Подписать соглашение о трубе."}}

  a-knock-in-five-years:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    since: 2001-01-01
    until: 2001-03-31
    when: 'not member(GEO, CSTO) and not member(GEO, NATO) and status(GEO, NATO) != "applicant"'
    once: true
    place: Tbilisi
    speaker: {office: envoy, flag: be, called: {en: "Envoy from Brussels", ru: "Посланник из Брюсселя"}}
    title: {en: "Knocking on NATO's door", ru: "Стук в дверь НАТО"}
    text: {en: "You told a newspaper that Georgia would knock on NATO's door in 2005. Parliament asks why not now. NATO will not consider a country with Russian bases or an open dispute over its land. Moscow would take even an application as a threat.", ru: "Вы сказали газете, что в 2005 году Грузия постучится в дверь НАТО. Парламент спрашивает, почему не сейчас. НАТО не станет рассматривать страну с российскими базами или нерешённым спором о земле. Москва сочтёт угрозой уже саму заявку."}
    stake: {en: "A guarantee, or a quarrel without one", ru: "Гарантия или ссора без гарантии"}
    answers:
      apply:
        title: {en: "Apply now", ru: "Подать заявку сейчас"}
        act: pledge
        costs: {influence: 2}
        days: 0
        when: 'not base_open(georgian-bases) and not disputed(RUS, GEO)'
        order: {kind: membership, option: "apply", organisation: NATO}
        works:
          says: {en: "You have applied to NATO. Relations with Moscow are much worse.", ru: "Вы подали заявку в НАТО. Отношения с Москвой намного хуже."}
          home: 6
          do:
            - shift: {affinity: [GEO, RUS], by: -0.2, lasting: true}
            - shift: {grievance: [RUS, GEO], by: 0.15}
      reform:
        title: {en: "Reform the army first", ru: "Сначала реформировать армию"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is readier, and Washington is closer.", ru: "Армия готова лучше, Вашингтон ближе."}
          do:
            - shift: {readiness: GEO, by: 0.08}
            - shift: {affinity: [GEO, USA], by: 0.1, lasting: true}
      neutral:
        title: {en: "Speak of neutrality instead", ru: "Заговорить о нейтралитете"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow is friendlier. Washington and your voters are disappointed.", ru: "Москва дружелюбнее. Вашингтон и избиратели разочарованы."}
          home: -4
          do:
            - shift: {affinity: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.08, lasting: true}
    leave: {answer: neutral, says: {en: "Speak of neutrality instead.", ru: "Заговорить о нейтралитете."}}

  half-a-million-stamps:
    bookmark: who-renews
    seats: [GEO]
    calls: home
    since: 2000-11-01
    until: 2001-03-31
    when: 'affinity(GEO, RUS) < 0.2'
    once: true
    place: Moscow
    speaker: {office: minister, of: RUS, called: {en: "Head of the visa office", ru: "Начальник визового отдела"}, line: {en: "It is not against you. The form is the same for all. Nearly.", ru: "Это не против вас. Анкета одна для всех. Почти."}}
    title: {en: "Visas for Georgians", ru: "Визы для грузин"}
    text: {en: "Half a million Georgians work in Russia and send home more than you collect in taxes. Moscow will require visas of them, though not of Abkhazians, unless you accept Russian guards on the Chechen border.", ru: "Полмиллиона грузин работают в России и присылают домой больше, чем вы собираете налогов. Москва введёт для них визы (но не для абхазов), если вы не пустите российских пограничников на границу с Чечнёй."}
    stake: {en: "Your people's income, or your own border", ru: "Доходы граждан или собственная граница"}
    answers:
      guards:
        title: {en: "Accept joint border posts", ru: "Согласиться на совместные посты"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Moscow is closer, and you depend on it more. The opposition calls it surrender.", ru: "Москва ближе, и вы больше от неё зависите. Оппозиция называет это капитуляцией."}
          home: -6
          do:
            - shift: {affinity: [GEO, RUS], by: 0.15, lasting: true}
            - shift: {dependence: [GEO, RUS], by: 0.06, lasting: true}
      visas:
        title: {en: "Refuse, and bear the visas", ru: "Отказать и терпеть визы"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Russia's restrictions are hurting your economy. Washington sympathises.", ru: "Российские ограничения бьют по экономике. Вашингтон сочувствует."}
          home: 2
          do:
            - pressure: {kind: trade_ban, from: RUS, on: GEO, strength: 0.4}
            - shift: {affinity: [GEO, USA], by: 0.05, lasting: true}
    leave: {answer: visas, says: {en: "Refuse, and bear the visas.", ru: "Отказать и терпеть визы."}}

  light-from-seven-to-nine:
    bookmark: who-renews
    seats: [GEO]
    calls: home
    since: 1999-11-01
    until: 2001-02-28
    when: 'month >= 11 or month <= 2'
    once: true
    place: Tbilisi
    speaker: {office: minister of energy, line: {en: "They have sent bills. People are beside themselves.", ru: "Они прислали счета. Люди вне себя."}}
    title: {en: "Light from seven to nine", ru: "Свет с семи до девяти"}
    text: {en: "Tbilisi has electricity for two hours a day, and you owe Russia for last winter's gas. A Russian company will forgive the debt in return for your gas network. The American owners of the grid want you to make people pay their bills.", ru: "В Тбилиси свет дают на два часа в день, а за прошлогодний газ вы должны России. Российская компания простит долг в обмен на газовые сети. Американские владельцы электросетей хотят, чтобы вы заставили людей платить."}
    stake: {en: "Who owns your winter", ru: "Кому принадлежит ваша зима"}
    answers:
      sell:
        title: {en: "Hand over the gas network", ru: "Отдать газовые сети"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Gas is cheaper, and people are grateful. You depend much more on Russia.", ru: "Газ дешевле, люди благодарны. Вы намного больше зависите от России."}
          home: 5
          do:
            - pressure: {kind: price_discount, from: RUS, on: GEO, strength: 0.3}
            - shift: {dependence: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
      bills:
        title: {en: "Make everybody pay", ru: "Заставить всех платить"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "You depend less on Russia, and Washington approves. People are burning tyres in the streets.", ru: "Вы меньше зависите от России, Вашингтон одобряет. На улицах жгут покрышки."}
          home: -7
          do:
            - shift: {dependence: [GEO, RUS], by: -0.06, lasting: true}
            - shift: {affinity: [GEO, USA], by: 0.06, lasting: true}
    leave: {answer: bills, says: {en: "Make everybody pay.", ru: "Заставить всех платить."}}

  the-lord-of-the-harbour:
    bookmark: who-renews
    seats: [GEO]
    calls: home
    since: 1999-05-01
    until: 2001-03-31
    once: true
    calm: true
    place: Batumi
    speaker: {office: envoy, called: {en: "The lord of the harbour", ru: "Хозяин порта"}, line: {en: "I would visit you. I have heard about your roads.", ru: "Я бы приехал. Но слышал о ваших дорогах."}}
    title: {en: "The lord of Batumi", ru: "Хозяин Батуми"}
    text: {en: "The ruler of Adjara keeps Batumi's customs revenue, a private army and forty dogs. He is on good terms with Moscow. He offers you his region's votes if you leave him alone. Your treasury needs his customs.", ru: "Правитель Аджарии оставляет себе таможенные доходы Батуми, держит личную армию и сорок собак. С Москвой он в ладу. Он обещает вам голоса своего края, если его не трогать. Вашей казне нужна его таможня."}
    stake: {en: "Revenue, or quiet", ru: "Доходы или покой"}
    answers:
      customs:
        title: {en: "Take over the customs", ru: "Забрать таможню"}
        act: law
        costs: {influence: 2, treasury: -3}
        days: 0
        works:
          says: {en: "The treasury is fuller. The country is less stable, and Moscow resents the blow to its friend.", ru: "Казна полнее. Страна менее устойчива, Москва обижена за своего друга."}
          home: 3
          do:
            - shift: {stability: GEO, by: -0.05}
            - shift: {grievance: [RUS, GEO], by: 0.1}
      deal:
        title: {en: "Leave him alone", ru: "Оставить его в покое"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The country is steadier. Voters see that the law stops at Batumi.", ru: "Страна устойчивее. Избиратели видят, что закон кончается у Батуми."}
          home: -4
          do:
            - shift: {stability: GEO, by: 0.04}
    leave: {answer: deal, says: {en: "Leave him alone.", ru: "Оставить его в покое."}}

  a-legion-that-is-not-there:
    bookmark: who-renews
    seats: [GEO]
    calls: threat
    since: 1999-05-01
    until: 2000-10-31
    when: 'disputed(RUS, GEO)'
    once: true
    place: Zugdidi
    speaker: {office: armed, called: {en: "Commander of a legion", ru: "Командир легиона"}, line: {en: "We do not exist. We need batteries.", ru: "Нас не существует. Нам нужны батарейки."}}
    title: {en: "Partisans across the Inguri", ru: "Партизаны за Ингури"}
    text: {en: "Georgian partisans are mining roads in Abkhazia and have killed Russian peacekeepers. You tell the United Nations that you do not know them, but your interior ministry pays them. Moscow will not discuss Abkhazia until they stop.", ru: "Грузинские партизаны минируют дороги в Абхазии, погибли российские миротворцы. В ООН вы говорите, что не знаете их, но платит им ваше МВД. Москва не станет обсуждать Абхазию, пока это не прекратится."}
    stake: {en: "Whether a settlement is possible", ru: "Возможно ли урегулирование"}
    answers:
      disband:
        title: {en: "Disband them", ru: "Распустить их"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Moscow is friendlier, and a settlement is now possible. The refugees feel abandoned.", ru: "Москва дружелюбнее, урегулирование стало возможным. Беженцы чувствуют себя брошенными."}
          home: -5
          do:
            - shift: {affinity: [GEO, RUS], by: 0.12, lasting: true}
            - shift: {boldness: GEO, by: -0.1}
      pay:
        title: {en: "Go on not knowing them", ru: "И дальше их не знать"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The refugees are with you. Moscow's anger grows, and your own hawks are bolder.", ru: "Беженцы на вашей стороне. Гнев Москвы растёт, ваши ястребы смелеют."}
          home: 3
          do:
            - shift: {grievance: [RUS, GEO], by: 0.15}
            - shift: {boldness: GEO, by: 0.1}
    leave: {answer: pay, says: {en: "Go on not knowing them.", ru: "И дальше их не знать."}}

  eight-sentences:
    bookmark: who-renews
    seats: [GEO]
    calls: threat
    since: 2000-11-01
    until: 2001-03-31
    when: 'disputed(RUS, GEO)'
    opens: true
    once: true
    place: Sukhumi
    speaker: {office: ambassador, of: RUS}
    title: {en: "A plan for Abkhazia", ru: "План для Абхазии"}
    text: {en: "A UN envoy proposes that Abkhazia be a self-governing state within Georgia. It needs Moscow to press the Abkhaz. Moscow will consider it only if you have disbanded the partisans, and its answer depends on your relations.", ru: "Посланник ООН предлагает сделать Абхазию самоуправляемым государством в составе Грузии. Для этого Москва должна надавить на абхазов. Она рассмотрит план, только если вы распустили партизан, а ответ зависит от ваших отношений."}
    stake: {en: "Ending the dispute that leads to war", ru: "Закрыть спор, который ведёт к войне"}
    answers:
      offer:
        title: {en: "Offer a federation", ru: "Предложить федерацию"}
        act: pledge
        costs: {influence: 3}
        days: 14
        chance: judged
        past: {answered: {a-legion-that-is-not-there: disband}}
        works:
          says: {en: "The dispute with Russia is settled. Nationalists say that you have given Abkhazia away.", ru: "Спор с Россией урегулирован. Националисты говорят, что вы отдали Абхазию."}
          home: -10
          do:
            - settle: {between: [RUS, GEO]}
            - shift: {affinity: [GEO, RUS], by: 0.35, lasting: true}
        fails:
          says: {en: "The dispute remains open, and nationalists know what you offered.", ru: "Спор не решён, а националисты знают, что вы предлагали."}
          home: -6
          do:
            - shift: {affinity: [GEO, RUS], by: 0.04, lasting: true}
      army:
        title: {en: "Build an army to retake it", ru: "Строить армию для возвращения Абхазии"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is readier and your government bolder. Moscow resents it.", ru: "Армия готова лучше, правительство смелее. Москва недовольна."}
          home: 4
          do:
            - shift: {readiness: GEO, by: 0.1}
            - shift: {boldness: GEO, by: 0.15}
            - shift: {grievance: [RUS, GEO], by: 0.12}
      wait:
        title: {en: "Send the plan to a commission", ru: "Передать план в комиссию"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The dispute stays frozen. Washington is disappointed.", ru: "Спор остаётся замороженным. Вашингтон разочарован."}
          do:
            - shift: {affinity: [GEO, USA], by: -0.05, lasting: true}
    leave: {answer: wait, says: {en: "Send the plan to a commission.", ru: "Передать план в комиссию."}}

  ankara-mends-your-runway:
    bookmark: who-renews
    seats: [GEO]
    calls: trust
    since: 2000-01-01
    until: 2001-03-31
    once: true
    calm: true
    place: Tbilisi
    speaker: {office: ambassador, of: TUR, line: {en: "It had grass on it. And two cows, from the Soviet Union.", ru: "На ней росла трава. И стояли две советские коровы."}}
    title: {en: "Turkey offers a runway", ru: "Турция предлагает полосу"}
    text: {en: "Hay has been made on your airfield at Marneuli for eight years. Turkey will rebuild it for nothing if its own aircraft may land there. Armenia, a short flight away, asks you to refuse.", ru: "На вашем аэродроме в Марнеули восемь лет косят сено. Турция бесплатно его восстановит, если там смогут садиться её самолёты. Армения, до которой несколько минут лёта, просит отказаться."}
    stake: {en: "Turkey's help, or Armenia's trust", ru: "Помощь Турции или доверие Армении"}
    answers:
      accept:
        title: {en: "Accept the offer", ru: "Принять предложение"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your forces are readier and Turkey is closer. Yerevan and Moscow resent it.", ru: "Ваши силы готовы лучше, Турция ближе. Ереван и Москва недовольны."}
          do:
            - shift: {readiness: GEO, by: 0.06}
            - shift: {affinity: [GEO, TUR], by: 0.15, lasting: true}
            - shift: {grievance: [ARM, GEO], by: 0.15}
            - shift: {grievance: [RUS, GEO], by: 0.08}
      refuse:
        title: {en: "Keep the hay", ru: "Оставить сено"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Armenia is closer and owes you a favour. Turkey has cooled.", ru: "Армения ближе и обязана вам. Турция охладела."}
          do:
            - shift: {affinity: [GEO, ARM], by: 0.1, lasting: true}
            - shift: {debt: [ARM, GEO], by: 0.2}
            - shift: {affinity: [GEO, TUR], by: -0.08, lasting: true}
    leave: {answer: accept, says: {en: "Accept the offer.", ru: "Принять предложение."}}

  seven-dollars:
    bookmark: who-renews
    seats: [GEO]
    calls: home
    since: 1999-05-01
    until: 2001-03-31
    once: true
    calm: true
    minor: true
    place: Tbilisi
    speaker: {office: envoy, called: {en: "Retired conductor of an orchestra", ru: "Дирижёр на пенсии"}, line: {en: "It was paid in March. It was the one for November.", ru: "Заплатили в марте. За ноябрь."}}
    title: {en: "Seven dollars a month", ru: "Семь долларов в месяц"}
    text: {en: "Six hundred pensioners are sitting on the tramlines in Tbilisi. They are owed five months' pension, at seven dollars a month. No policeman dares to move them: each has recognised a former teacher.", ru: "Шестьсот пенсионеров сидят на трамвайных путях в Тбилиси. Им должны пенсию за пять месяцев, по семь долларов в месяц. Ни один полицейский не решается их тронуть: каждый узнал свою учительницу."}
    stake: {en: "The patience of the old", ru: "Терпение стариков"}
    answers:
      pay:
        title: {en: "Pay the arrears", ru: "Выплатить долг"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The pensions are paid, and your government is more popular.", ru: "Пенсии выплачены, правительство стало популярнее."}
          home: 7
      sit:
        title: {en: "Go and sit with them", ru: "Прийти и сесть рядом"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "They scolded you for two hours and think a little better of you.", ru: "Вас отчитывали два часа и теперь думают о вас чуть лучше."}
          home: 3
    leave: {answer: sit, says: {en: "Go and sit with them.", ru: "Прийти и сесть рядом."}}
