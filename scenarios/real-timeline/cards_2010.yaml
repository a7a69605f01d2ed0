# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Four Nights in June": Kyrgyzstan, Uzbekistan and Russia, June 2010 to May 2012.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  osh-burns:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: threat
    until: 2010-06-30
    when: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    once: true
    place: Osh
    speaker: {office: commander, line: {en: "I have one battalion, and two halves of a city.", ru: "У меня один батальон и две половины города."}}
    title: {en: "Osh burns", ru: "Ош горит"}
    text: {en: "Kyrgyz and Uzbek crowds are killing each other in Osh, and your army cannot separate them. The treaty promises troops only against an attack from outside. You can ask for peacekeepers anyway, ask for equipment, or rely on your own reservists.", ru: "В Оше киргизские и узбекские толпы убивают друг друга, и ваша армия не может их развести. Договор обещает войска только при нападении извне. Можно всё же просить миротворцев, просить технику или положиться на своих резервистов."}
    stake: {en: "Whether anybody comes to Osh", ru: "Придёт ли кто-нибудь в Ош"}
    answers:
      call:
        title: {en: "Ask the council for peacekeepers", ru: "Просить у совета миротворцев"}
        act: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "peacekeepers"}
        works:
          says: {en: "The council has voted for your request.", ru: "Совет проголосовал за вашу просьбу."}
        fails:
          says: {en: "The council has not granted peacekeepers.", ru: "Совет не дал миротворцев."}
      aid:
        title: {en: "Ask only for helicopters and fuel", ru: "Просить только вертолёты и топливо"}
        act: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "material_aid"}
        works:
          says: {en: "The council has voted for your request.", ru: "Совет проголосовал за вашу просьбу."}
        fails:
          says: {en: "The council has not granted the aid.", ru: "Совет не дал помощи."}
      volunteers:
        title: {en: "Call up reservists instead", ru: "Вместо этого призвать резервистов"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "2,000 reservists are in the streets. They are nearly all Kyrgyz, and Tashkent resents it.", ru: "На улицах 2000 резервистов. Почти все они киргизы, и Ташкент недоволен."}
          do:
            - enlist: {of: kyrgyz_june_2010, men: 2000}
            - shift: {grievance: [UZB, KGZ], by: 0.12}
    leave: {answer: call, says: {en: "Ask the council for peacekeepers.", ru: "Просить у совета миротворцев."}}

  a-vote-in-the-ashes:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    comes: 2010-06-20
    when: 'outcome(kyrgyz_april_2010) == "government_fallen"'
    place: Bishkek
    speaker: {office: president, called: {en: "Chair of the election board", ru: "Глава избиркома"}, line: {en: "In the south we have ballot boxes, and no streets.", ru: "На юге есть урны, но нет улиц."}}
    title: {en: "A referendum in the ashes", ru: "Референдум на пепелище"}
    text: {en: "Nobody elected your government. A referendum next week would make it lawful and create the region's first parliamentary republic. The south is still smoking. Moscow and Astana think that parliaments cause chaos, and advise you to wait.", ru: "Ваше правительство никто не избирал. Референдум на следующей неделе узаконит его и создаст первую в регионе парламентскую республику. Юг ещё дымится. Москва и Астана считают, что от парламентов один хаос, и советуют подождать."}
    stake: {en: "A lawful government, or your allies' approval", ru: "Законная власть или одобрение союзников"}
    answers:
      hold:
        title: {en: "Hold the referendum", ru: "Провести референдум"}
        act: law
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your government has gained authority and Washington's favour. Moscow and Astana disapprove.", ru: "Правительство обрело авторитет и расположение Вашингтона. Москва и Астана недовольны."}
          home: 10
          do:
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.08}
            - shift: {grievance: [KAZ, KGZ], by: 0.08}
      decree:
        title: {en: "Postpone it and rule by decree", ru: "Отложить и править декретами"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Moscow and Astana are closer. Your government's authority is ebbing.", ru: "Москва и Астана ближе. Авторитет правительства тает."}
          home: -6
          do:
            - shift: {affinity: [KGZ, RUS], by: 0.08, lasting: true}
            - shift: {affinity: [KGZ, KAZ], by: 0.08, lasting: true}
    leave: {answer: hold, says: {en: "Hold the referendum.", ru: "Провести референдум."}}

  the-mayor-of-osh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    since: 2010-08-01
    until: 2011-06-30
    when: 'fired(kyrgyz_june_2010)'
    once: true
    place: Osh
    speaker: {office: minister, called: {en: "Mayor of Osh", ru: "Мэр Оша"}, line: {en: "Your decrees have no force in the south.", ru: "Ваши указы на юге силы не имеют."}}
    title: {en: "The mayor of Osh", ru: "Мэр Оша"}
    text: {en: "The nationalist mayor of Osh has a boxing club, thousands of followers and no intention of obeying you. The city's Uzbeks are afraid of him, and Tashkent wants him gone. Removing him could set off new riots.", ru: "У мэра-националиста Оша есть боксёрский клуб, тысячи сторонников и никакого желания вам подчиняться. Узбеки города его боятся, Ташкент хочет его ухода. Отставка может вызвать новые беспорядки."}
    stake: {en: "Who governs the south", ru: "Кто правит югом"}
    answers:
      dismiss:
        title: {en: "Dismiss him", ru: "Снять его"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Relations with Tashkent are much better. His followers make the south less stable.", ru: "Отношения с Ташкентом намного лучше. Его сторонники раскачивают юг."}
          home: -3
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.18, lasting: true}
            - shift: {stability: KGZ, by: -0.05}
      keep:
        title: {en: "Leave him in office", ru: "Оставить его на посту"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The south is quieter. Tashkent resents it, and you look weak.", ru: "На юге тише. Ташкент недоволен, а вы выглядите слабо."}
          home: -3
          do:
            - shift: {stability: KGZ, by: 0.03}
            - shift: {grievance: [UZB, KGZ], by: 0.15}
    leave: {answer: keep, says: {en: "Leave him in office.", ru: "Оставить его на посту."}}

  roofs-before-october:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    since: 2010-07-01
    until: 2010-12-31
    when: 'fired(kyrgyz_june_2010) and not crisis_open(kyrgyz_june_2010)'
    once: true
    place: Jalal-Abad
    speaker: {office: minister, called: {en: "Minister of Housing", ru: "Министр строительства"}, line: {en: "Two rooms each. They had eleven, and a courtyard.", ru: "По две комнаты. Было одиннадцать и двор."}}
    title: {en: "Two thousand roofs", ru: "Две тысячи крыш"}
    text: {en: "Two thousand burnt houses, most of them Uzbek, have no roofs, and the frost comes in October. The mayor wants to clear them for blocks of flats. The owners sleep in the ruins to stop him. Tashkent is watching.", ru: "Две тысячи сожжённых домов, в основном узбекских, стоят без крыш, а в октябре ударят морозы. Мэр хочет снести их под многоэтажки. Хозяева ночуют в руинах, чтобы ему помешать. Ташкент наблюдает."}
    stake: {en: "Whether Osh's Uzbeks stay", ru: "Останутся ли узбеки в Оше"}
    answers:
      tents:
        title: {en: "Hand out tents", ru: "Раздать палатки"}
        act: aid
        costs: {}
        days: 0
        works:
          says: {en: "Families face the winter in tents. The south is less stable.", ru: "Семьи встречают зиму в палатках. Юг менее устойчив."}
          do:
            - shift: {stability: KGZ, by: -0.03}
      build:
        title: {en: "Build two rooms for each family", ru: "Построить каждой семье две комнаты"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The south is steadier, and relations with Tashkent are better.", ru: "Юг устойчивее, отношения с Ташкентом лучше."}
          home: 3
          do:
            - shift: {stability: KGZ, by: 0.05}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      bank:
        title: {en: "Ask Western donors to pay", ru: "Попросить денег у западных доноров"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The south is steadier. You are closer to Washington, which Moscow resents.", ru: "Юг устойчивее. Вы ближе к Вашингтону, и Москве это не нравится."}
          do:
            - shift: {stability: KGZ, by: 0.04}
            - shift: {affinity: [KGZ, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.06}
      flats:
        title: {en: "Let the mayor build, for a share", ru: "Разрешить мэру стройку за долю"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "The Uzbek quarters are being cleared. Tashkent is furious, and the south less stable.", ru: "Узбекские кварталы сносят. Ташкент в ярости, юг менее устойчив."}
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.25}
            - shift: {stability: KGZ, by: -0.04}
    leave: {answer: tents, says: {en: "Hand out tents.", ru: "Раздать палатки."}}

  foreign-police-for-the-south:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: threat
    since: 2010-07-01
    until: 2010-09-30
    when: 'crisis_open(kyrgyz_police_2010)'
    opens: true
    once: true
    place: Osh
    speaker: {office: commander}
    title: {en: "Foreign police for the south?", ru: "Иностранная полиция для юга?"}
    text: {en: "Unrest is flaring again, and the south's Uzbeks do not trust your police. The OSCE offers 52 unarmed officers. Nationalists say that this is how Kosovo began. Moscow offers riot gear and instructors instead.", ru: "Беспорядки вспыхивают снова, а узбеки юга не верят вашей милиции. ОБСЕ предлагает 52 невооружённых полицейских. Националисты говорят, что так начиналось Косово. Москва предлагает вместо них спецсредства и инструкторов."}
    stake: {en: "Who keeps order in Osh", ru: "Кто следит за порядком в Оше"}
    answers:
      osce:
        title: {en: "Admit the OSCE police", ru: "Пустить полицию ОБСЕ"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The unrest has eased, and Washington is closer. Nationalists are marching against you.", ru: "Беспорядки поутихли, Вашингтон ближе. Националисты выходят против вас."}
          home: -6
          do:
            - intensify: {of: kyrgyz_police_2010, by: -0.15}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
      russia:
        title: {en: "Take Russia's equipment", ru: "Взять российское снаряжение"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "500 more police are equipped and on the streets. You owe Moscow a favour.", ru: "Ещё 500 милиционеров экипированы и вышли на улицы. Вы обязаны Москве."}
          do:
            - enlist: {of: kyrgyz_police_2010, men: 500}
            - shift: {debt: [KGZ, RUS], by: 0.12}
            - shift: {debt: [RUS, KGZ], by: -0.12}
    leave: {answer: russia, says: {en: "Take Russia's equipment.", ru: "Взять российское снаряжение."}}

  june-arrives-in-october:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: trust
    since: 2010-09-01
    until: 2011-03-31
    when: 'fired(kyrgyz_june_2010) and granted(kyrgyz_june_2010) < "peacekeepers" and status(KGZ, CSTO) == "member"'
    past: {member: true}
    once: true
    place: Bishkek
    speaker: {office: ambassador, of: RUS, line: {en: "Better late. In Russian that is a whole sentence.", ru: "Лучше поздно. Дальше у нас обычно не договаривают."}}
    title: {en: "What is the alliance for?", ru: "Зачем нужен союз?"}
    text: {en: "No allied soldier came when Osh burned. Parliament asks why you pay dues to such an alliance. Moscow, embarrassed, offers armoured cars if you let the matter rest. Washington suggests that you have other friends.", ru: "Когда горел Ош, не пришёл ни один солдат союзников. Парламент спрашивает, зачем платить взносы такому союзу. Москве неловко, и она предлагает бронемашины, если вы закроете тему. Вашингтон намекает, что у вас есть и другие друзья."}
    stake: {en: "Your place in the alliance", ru: "Ваше место в союзе"}
    answers:
      cars:
        title: {en: "Take the armoured cars", ru: "Взять бронемашины"}
        act: aid
        costs: {}
        days: 0
        works:
          says: {en: "Your forces are readier. Your public thinks less of you and of the alliance.", ru: "Ваши силы готовы лучше. Граждане хуже думают о вас и о союзе."}
          home: -3
          do:
            - shift: {readiness: KGZ, by: 0.08}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
      dues:
        title: {en: "Stop paying dues", ru: "Перестать платить взносы"}
        act: law
        costs: {treasury: -1}
        days: 0
        order: {kind: membership, option: "stop_dues"}
        works:
          says: {en: "You have stopped paying. It is popular. Moscow resents it.", ru: "Вы перестали платить. Это популярно. Москва недовольна."}
          home: 5
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.15}
      leave:
        title: {en: "Give notice to leave", ru: "Заявить о выходе"}
        act: law
        costs: {influence: 3}
        days: 0
        order: {kind: membership, option: "give_notice"}
        works:
          says: {en: "You have given notice. You are much further from Moscow and closer to Washington.", ru: "Вы заявили о выходе. Вы намного дальше от Москвы и ближе к Вашингтону."}
          do:
            - shift: {affinity: [KGZ, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.2, lasting: true}
            - shift: {stability: KGZ, by: -0.04}
    leave: {answer: cars, says: {en: "Take the armoured cars.", ru: "Взять бронемашины."}}

  the-small-print:
    bookmark: four-nights-in-june
    seats: [KGZ, RUS]
    calls: trust
    since: 2010-08-01
    until: 2010-11-30
    when: 'fired(kyrgyz_june_2010) and not fired(amendments_2010) and member(me, CSTO)'
    past: {member: true}
    opens: true
    once: true
    place: Yerevan
    speaker: {office: secretary general, called: {en: "Secretary General of the alliance", ru: "Генеральный секретарь союза"}, line: {en: "We were not idle in June. We were reading.", ru: "В июне мы не бездельничали. Мы читали."}}
    title: {en: "The gap in the treaty", ru: "Пробел в договоре"}
    text: {en: "When Osh burned, the treaty allowed no troops without proof of a foreign hand. A draft for the December summit would change that. You can put it to the vote now, or go further and propose to end the veto. Uzbekistan opposes both.", ru: "Когда горел Ош, договор не позволял ввести войска, не доказав вмешательства извне. Проект к декабрьскому саммиту это меняет. Можно поставить его на голосование сейчас или пойти дальше и предложить отменить вето. Узбекистан против и того и другого."}
    stake: {en: "Who comes next time, and who can stop them", ru: "Кто придёт в следующий раз и кто сможет помешать"}
    answers:
      now:
        title: {en: "Propose troops for internal crises", ru: "Предложить войска при внутренних кризисах"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Tashkent resents it.", ru: "Ваша поправка внесена в совет. Ташкент недоволен."}
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
            - shift: {grievance: [UZB, me], by: 0.1}
      majority:
        title: {en: "Propose majority voting on troops", ru: "Предложить решать о войсках большинством"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Uzbekistan is deeply disappointed in the alliance.", ru: "Ваша поправка внесена в совет. Узбекистан глубоко разочарован в союзе."}
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.2}
      wait:
        title: {en: "Wait for December", ru: "Ждать декабря"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent is a little friendlier. The alliance looks less credible.", ru: "Ташкент чуть дружелюбнее. Союзу меньше верят."}
          do:
            - shift: {affinity: [me, UZB], by: 0.05, lasting: true}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: wait, says: {en: "Wait for December.", ru: "Ждать декабря."}}

  a-president-in-minsk:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: trust
    since: 2010-08-01
    until: 2011-10-31
    when: 'member(BLR, CSTO) and outcome(kyrgyz_april_2010) == "government_fallen"'
    past: {member: true}
    once: true
    calm: true
    place: Minsk
    speaker: {office: ambassador, of: BLR, line: {en: "He is our guest. He likes the potatoes.", ru: "Он наш гость. Картошка ему нравится."}}
    title: {en: "Your ex-president in Minsk", ru: "Ваш экс-президент в Минске"}
    text: {en: "The president whom you overthrew lives in a villa in Belarus, your ally, which refuses to hand him over. The families of those shot in April demand that you expel its ambassador. Belarus has a veto on any help for you.", ru: "Свергнутый вами президент живёт на вилле в союзной Беларуси, и та отказывается его выдать. Семьи расстрелянных в апреле требуют выслать её посла. У Беларуси право вето на любую помощь вам."}
    stake: {en: "Justice, or Minsk's vote", ru: "Справедливость или голос Минска"}
    answers:
      expel:
        title: {en: "Expel the ambassador", ru: "Выслать посла"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The families are with you. Relations with Minsk are much worse.", ru: "Семьи на вашей стороне. Отношения с Минском намного хуже."}
          home: 7
          do:
            - shift: {affinity: [KGZ, BLR], by: -0.2, lasting: true}
            - shift: {grievance: [BLR, KGZ], by: 0.2}
      drop:
        title: {en: "Try him in his absence", ru: "Судить его заочно"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Minsk owes you a favour. The families feel betrayed.", ru: "Минск вам обязан. Семьи считают, что их предали."}
          home: -4
          do:
            - shift: {debt: [BLR, KGZ], by: 0.2}
    leave: {answer: drop, says: {en: "Try him in his absence.", ru: "Судить его заочно."}}

  a-finn-counts-the-dead:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    since: 2011-05-01
    until: 2011-10-31
    when: 'fired(kyrgyz_june_2010)'
    once: true
    place: Osh
    speaker: {office: secretary general, called: {en: "Head of the inquiry", ru: "Глава комиссии"}}
    title: {en: "The report on Osh", ru: "Доклад об Оше"}
    text: {en: "An international inquiry has found that most of June's dead were Uzbeks, and that some of your soldiers handed weapons to the crowds. Parliament wants its Finnish chairman banned. Tashkent wants prosecutions.", ru: "Международная комиссия установила, что большинство погибших в июне были узбеками и что часть ваших солдат раздавала толпе оружие. Парламент требует запретить въезд её финскому председателю. Ташкент требует судов."}
    stake: {en: "Reconciliation, or the majority's pride", ru: "Примирение или гордость большинства"}
    answers:
      accept:
        title: {en: "Accept it and prosecute", ru: "Принять доклад и судить виновных"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Tashkent and Washington are closer. Your army and the nationalists resent you.", ru: "Ташкент и Вашингтон ближе. Армия и националисты вами недовольны."}
          home: -7
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.2, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
            - shift: {readiness: KGZ, by: -0.03}
      ban:
        title: {en: "Ban the chairman", ru: "Запретить въезд председателю"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The ban is popular. Tashkent resents it, and Washington has cooled.", ru: "Запрет популярен. Ташкент недоволен, Вашингтон охладел."}
          home: 5
          do:
            - shift: {grievance: [UZB, KGZ], by: 0.15}
            - shift: {affinity: [KGZ, USA], by: -0.08, lasting: true}
    leave: {answer: ban, says: {en: "Ban the chairman.", ru: "Запретить въезд председателю."}}

  fuel-for-the-other-base:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: trust
    since: 2010-11-01
    until: 2012-05-31
    when: 'base_open(manas)'
    once: true
    place: Bishkek
    speaker: {office: envoy, of: USA, called: {en: "Colonel from Manas", ru: "Полковник из Манаса"}, line: {en: "We pay by the gallon. To whom, this time?", ru: "Мы платим за галлон. Кому на этот раз?"}}
    title: {en: "The American base at Manas", ru: "Американская база в Манасе"}
    text: {en: "The American air base pays a good part of your budget. Moscow wants it closed and offers to write off your debts. Washington offers a higher rent for a longer lease. Your last president sold both answers at once, and is now in exile.", ru: "Американская авиабаза даёт заметную часть вашего бюджета. Москва хочет её закрыть и предлагает списать долги. Вашингтон предлагает больше платить за долгую аренду. Прошлый президент продал оба ответа сразу и теперь в изгнании."}
    stake: {en: "Choosing between two patrons", ru: "Выбор между двумя покровителями"}
    answers:
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Manas is closed. Moscow owes you a large favour and sends aid. Washington has turned away.", ru: "Манас закрыт. Москва вам крупно обязана и шлёт помощь. Вашингтон отвернулся."}
          do:
            - base: {base: manas, state: close}
            - shift: {debt: [RUS, KGZ], by: 0.35}
            - pressure: {kind: aid, from: RUS, on: KGZ, strength: 0.4}
            - shift: {affinity: [KGZ, USA], by: -0.25, lasting: true}
      extend:
        title: {en: "Extend the lease", ru: "Продлить аренду"}
        act: money
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: {en: "The base stays for good, and Washington is closer. Moscow is furious.", ru: "База остаётся насовсем, Вашингтон ближе. Москва в ярости."}
          do:
            - cancel: {event: manas_closes_2014}
            - shift: {affinity: [KGZ, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, KGZ], by: 0.25}
      fuel:
        title: {en: "Give Russia the fuel contract", ru: "Отдать России контракт на топливо"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The base stays, on Russian fuel. You depend more on Moscow.", ru: "База остаётся, на российском топливе. Вы больше зависите от Москвы."}
          do:
            - shift: {dependence: [KGZ, RUS], by: 0.06, lasting: true}
            - shift: {debt: [RUS, KGZ], by: 0.08}
            - shift: {affinity: [KGZ, USA], by: -0.05, lasting: true}
    leave: {answer: fuel, says: {en: "Give Russia the fuel contract.", ru: "Отдать России контракт на топливо."}}

  gas-is-turned-off:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    since: 2010-11-01
    until: 2012-02-29
    when: 'month >= 11 or month <= 2'
    once: true
    place: Osh
    speaker: {office: minister of energy, line: {en: "Tashkent has closed it for repairs. It is repairing us.", ru: "Ташкент закрыл на ремонт. Ремонтирует нас."}}
    title: {en: "No gas in Osh", ru: "В Оше нет газа"}
    text: {en: "Uzbekistan has cut off the south's gas over unpaid bills, in the first frost. Gazprom offers to buy your whole gas network for one dollar, debts included, and to deal with Tashkent itself.", ru: "С первыми морозами Узбекистан отключил югу газ за долги. «Газпром» предлагает купить всю вашу газовую сеть за один доллар вместе с долгами и сам разобраться с Ташкентом."}
    stake: {en: "Which neighbour holds the valve", ru: "У кого из соседей вентиль"}
    answers:
      pay:
        title: {en: "Pay Tashkent", ru: "Заплатить Ташкенту"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Relations with Tashkent are better, and the south is grateful.", ru: "Отношения с Ташкентом лучше, юг благодарен."}
          home: 4
          do:
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
      sell:
        title: {en: "Sell the network for a dollar", ru: "Продать сеть за доллар"}
        act: money
        costs: {}
        days: 0
        works:
          says: {en: "Gas is cheaper. You depend much more on Russia, and Tashkent resents the deal.", ru: "Газ дешевле. Вы намного больше зависите от России, Ташкент недоволен сделкой."}
          home: 2
          do:
            - pressure: {kind: price_discount, from: RUS, on: KGZ, strength: 0.3}
            - shift: {dependence: [KGZ, RUS], by: 0.12, lasting: true}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
      coal:
        title: {en: "Tell people to burn coal", ru: "Посоветовать топить углём"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The south is without gas, and blames you.", ru: "Юг остаётся без газа и винит вас."}
          home: -5
          do:
            - pressure: {kind: gas_cut, from: UZB, on: KGZ, strength: 0.4}
    leave: {answer: coal, says: {en: "Tell people to burn coal.", ru: "Посоветовать топить углём."}}

  forty-seconds:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: threat
    since: 2011-01-01
    until: 2011-05-31
    once: true
    place: Bishkek
    speaker: {office: commander, line: {en: "I am inside in forty seconds. She cannot be outside.", ru: "Я войду за сорок секунд. Она за столько не выйдет."}}
    title: {en: "A siege near Bishkek", ru: "Осада под Бишкеком"}
    text: {en: "Militants have shot three policemen in the capital. Your special unit has surrounded their house; the mother of one of them is inside, cooking. Moscow offers a permanent team of advisers if you treat this as international terrorism.", ru: "Боевики застрелили в столице трёх милиционеров. Спецназ окружил их дом; внутри мать одного из них, она готовит обед. Москва предлагает постоянных советников, если вы объявите это международным терроризмом."}
    stake: {en: "A war on terror, or a police matter", ru: "Война с террором или дело полиции"}
    answers:
      storm:
        title: {en: "Storm it, and take the advisers", ru: "Штурмовать и принять советников"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Nobody inside survived. Your forces are better trained, and you owe Moscow.", ru: "Внутри никто не выжил. Ваши силы обучены лучше, а вы обязаны Москве."}
          home: -4
          do:
            - shift: {readiness: KGZ, by: 0.05}
            - shift: {debt: [KGZ, RUS], by: 0.1}
            - shift: {debt: [RUS, KGZ], by: -0.1}
      bread:
        title: {en: "Negotiate through the mother", ru: "Вести переговоры через мать"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "People respect your patience, and the country is calmer. Moscow thinks you soft.", ru: "Люди ценят ваше терпение, в стране спокойнее. Москва считает вас мягкотелым."}
          home: 3
          do:
            - shift: {stability: KGZ, by: 0.03}
            - shift: {grievance: [RUS, KGZ], by: 0.05}
    leave: {answer: storm, says: {en: "Storm it, and take the advisers.", ru: "Штурмовать и принять советников."}}

  trousers-by-weight:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: trust
    since: 2011-04-01
    until: 2012-05-31
    once: true
    calm: true
    place: Bishkek
    speaker: {office: envoy, called: {en: "Woman in container 1142", ru: "Женщина из контейнера 1142"}, line: {en: "I was a physicist. Now I know what a zip weighs.", ru: "Я была физиком. Теперь знаю, сколько весит молния."}}
    title: {en: "The bazaar or the customs union", ru: "Базар или таможенный союз"}
    text: {en: "Half of Central Asia buys Chinese trousers at your Dordoi bazaar. Joining Russia's customs union would ruin that trade. Staying out puts at risk the work permits of half a million Kyrgyz in Russia.", ru: "Пол-Средней Азии покупает китайские брюки на вашем рынке «Дордой». Вступление в таможенный союз с Россией погубит эту торговлю. Отказ поставит под угрозу разрешения на работу для полумиллиона киргизов в России."}
    stake: {en: "Traders, or migrants", ru: "Торговцы или мигранты"}
    answers:
      join:
        title: {en: "Ask to join the union", ru: "Попроситься в союз"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Moscow and Astana are closer, and you depend more on Russia. The traders are protesting.", ru: "Москва и Астана ближе, вы больше зависите от России. Торговцы протестуют."}
          home: -5
          do:
            - shift: {affinity: [KGZ, RUS], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, KAZ], by: 0.1, lasting: true}
            - shift: {dependence: [KGZ, RUS], by: 0.08, lasting: true}
      out:
        title: {en: "Protect the bazaar", ru: "Защитить базар"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "You are closer to China. Moscow's restrictions are hurting your migrants.", ru: "Вы ближе к Китаю. Московские ограничения бьют по вашим мигрантам."}
          home: 2
          do:
            - shift: {affinity: [KGZ, CHN], by: 0.1, lasting: true}
            - pressure: {kind: trade_ban, from: RUS, on: KGZ, strength: 0.25}
    leave: {answer: out, says: {en: "Protect the bazaar.", ru: "Защитить базар."}}

  a-line-through-vorukh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: threat
    since: 2011-03-01
    until: 2012-05-31
    when: 'disputed(KGZ, TJK) and not at_war(KGZ, TJK)'
    once: true
    place: Batken
    speaker: {office: envoy, of: TJK}
    title: {en: "A line through Vorukh", ru: "Линия через Ворух"}
    text: {en: "Kyrgyz and Tajik villagers are throwing stones over a canal near Vorukh. Half of the border is unmarked, and each side has its own Soviet map. You can offer to swap land and share the water. Batken's deputies would call it treason.", ru: "Под Ворухом киргизские и таджикские сельчане кидаются камнями из-за канала. Половина границы не размечена, и у каждой стороны своя советская карта. Можно предложить обмен землёй и раздел воды. Депутаты Баткена назовут это изменой."}
    stake: {en: "Stones now, or artillery in ten years", ru: "Камни сейчас или артиллерия через десять лет"}
    answers:
      swap:
        title: {en: "Offer a land swap", ru: "Предложить обмен землёй"}
        act: pledge
        costs: {influence: 3, treasury: 1}
        days: 14
        chance: judged
        works:
          says: {en: "The border dispute with Tajikistan is settled. Batken is in uproar.", ru: "Пограничный спор с Таджикистаном урегулирован. Баткен бурлит."}
          home: -9
          do:
            - settle: {between: [KGZ, TJK]}
            - shift: {affinity: [KGZ, TJK], by: 0.3, lasting: true}
        fails:
          says: {en: "The dispute remains open, and Batken knows what you offered.", ru: "Спор не решён, а в Баткене знают, что вы предлагали."}
          home: -5
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.05, lasting: true}
      road:
        title: {en: "Build a road around Vorukh", ru: "Построить дорогу в обход Воруха"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The road is popular, and your troops can move faster. Dushanbe resents it.", ru: "Дорога популярна, войска движутся быстрее. Душанбе недоволен."}
          home: 5
          do:
            - shift: {readiness: KGZ, by: 0.04}
            - shift: {grievance: [TJK, KGZ], by: 0.2}
      commission:
        title: {en: "Leave it to the commission", ru: "Оставить это комиссии"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The commission meets for the fortieth time. Relations with Dushanbe are a little worse.", ru: "Комиссия собирается в сороковой раз. Отношения с Душанбе чуть хуже."}
          do:
            - shift: {affinity: [KGZ, TJK], by: -0.05, lasting: true}
    leave: {answer: commission, says: {en: "Leave it to the commission.", ru: "Оставить это комиссии."}}

  a-rent-in-arrears:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: trust
    since: 2011-12-01
    until: 2012-05-31
    when: 'base_open(kant)'
    once: true
    place: Kant
    speaker: {office: commander, of: RUS, line: {en: "Money is a detail. We have defended you for eight years.", ru: "Деньги – мелочь. Мы вас восемь лет защищаем."}}
    title: {en: "Four years' rent for Kant", ru: "Аренда Канта за четыре года"}
    text: {en: "Russia has not paid for its military sites in your country for four years. It offers to settle up if the air base at Kant may stay until 2032. Some of your deputies ask what the base did for Osh.", ru: "Россия четыре года не платит за свои военные объекты в вашей стране. Она готова рассчитаться, если авиабаза в Канте останется до 2032 года. Некоторые депутаты спрашивают, чем база помогла Ошу."}
    stake: {en: "Russia's base in your country", ru: "Российская база в вашей стране"}
    answers:
      extend:
        title: {en: "Extend the lease", ru: "Продлить аренду"}
        act: pledge
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Moscow has paid, and owes you a favour. Tashkent and Washington are uneasy.", ru: "Москва заплатила и обязана вам. Ташкент и Вашингтон встревожены."}
          do:
            - shift: {debt: [RUS, KGZ], by: 0.2}
            - shift: {grievance: [UZB, KGZ], by: 0.08}
            - shift: {affinity: [KGZ, USA], by: -0.05, lasting: true}
      demand:
        title: {en: "Demand the money in public", ru: "Потребовать деньги публично"}
        act: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: {en: "Your boldness is popular. Moscow has paid a part, and resents it.", ru: "Ваша смелость популярна. Москва заплатила часть и обиделась."}
          home: 5
          do:
            - shift: {grievance: [RUS, KGZ], by: 0.15}
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "Kant is closed. Relations with Moscow are much worse, with Tashkent and Washington better.", ru: "Кант закрыт. Отношения с Москвой намного хуже, с Ташкентом и Вашингтоном лучше."}
          do:
            - base: {base: kant, state: close}
            - shift: {affinity: [KGZ, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [KGZ, UZB], by: 0.1, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.15, lasting: true}
    leave: {answer: extend, says: {en: "Extend the lease.", ru: "Продлить аренду."}}

  seven-rams:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    since: 2011-04-01
    until: 2011-09-30
    once: true
    calm: true
    minor: true
    place: Bishkek
    speaker: {office: president, called: {en: "Speaker of the parliament", ru: "Спикер парламента"}, line: {en: "We have tried everything else. Well, not work.", ru: "Всё остальное пробовали. Кроме работы."}}
    title: {en: "Seven rams", ru: "Семь баранов"}
    text: {en: "After a spring of fistfights, the deputies have sacrificed seven rams outside parliament to drive out evil spirits. The public has suggestions about where the evil spirits sit. The meat is still on the lawn.", ru: "После весны, полной драк, депутаты принесли в жертву семь баранов у парламента, чтобы изгнать злых духов. У граждан есть догадки, где эти духи заседают. Мясо всё ещё лежит на газоне."}
    stake: {en: "The dignity of the republic", ru: "Достоинство республики"}
    answers:
      feast:
        title: {en: "Add rice and feed the orphanages", ru: "Добавить рис и накормить детдома"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "It is the first thing from this parliament that anybody has liked.", ru: "Это первое, что кому-то понравилось в работе этого парламента."}
          home: 5
      fine:
        title: {en: "Fine the deputies for each fight", ru: "Штрафовать депутатов за каждую драку"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The fines are popular.", ru: "Штрафы всем по душе."}
          home: 3
    leave: {answer: fine, says: {en: "Fine the deputies for each fight.", ru: "Штрафовать депутатов за каждую драку."}}

  a-hundred-thousand-at-the-wire:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: threat
    until: 2010-06-30
    when: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    once: true
    place: Andijan
    speaker: {office: minister, called: {en: "Minister of Emergencies", ru: "Министр по чрезвычайным ситуациям"}, line: {en: "We have beds for ten thousand. They say thank you for each.", ru: "Коек на десять тысяч. За каждую благодарят."}}
    title: {en: "Uzbeks are dying in Osh", ru: "В Оше гибнут узбеки"}
    text: {en: "Ethnic Uzbeks are being killed across the border, and 100,000 are at your fence. Your generals could be in Osh in two hours. That would be an attack on an ally. Opening the border brings in people whom your police do not know.", ru: "По ту сторону границы убивают узбеков, и 100 000 человек стоят у вашего забора. Ваши генералы могут быть в Оше через два часа. Это было бы нападением на союзника. Открыть границу значит впустить людей, которых ваша милиция не знает."}
    stake: {en: "A war between two allies", ru: "Война между двумя союзниками"}
    answers:
      open:
        title: {en: "Take in the refugees, and stay out", ru: "Принять беженцев и не вмешиваться"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The violence has eased. Bishkek and Washington are grateful. Your own valley is less calm.", ru: "Насилие пошло на убыль. Бишкек и Вашингтон благодарны. В вашей долине менее спокойно."}
          do:
            - intensify: {of: kyrgyz_june_2010, by: -0.08}
            - shift: {debt: [KGZ, UZB], by: 0.25}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
            - shift: {stability: UZB, by: -0.03}
      seal:
        title: {en: "Seal the border", ru: "Закрыть границу"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your side of the valley is quiet. Your people are ashamed, and Washington has cooled.", ru: "На вашей стороне долины тихо. Людям стыдно, Вашингтон охладел."}
          home: -7
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {affinity: [UZB, USA], by: -0.08, lasting: true}
      march:
        title: {en: "Send the army into Osh", ru: "Ввести армию в Ош"}
        act: arms
        costs: {influence: 2, treasury: 2}
        days: 0
        works:
          says: {en: "You are at war with Kyrgyzstan. Your people cheer. Moscow and Astana have turned against you.", ru: "Вы воюете с Кыргызстаном. Ваш народ ликует. Москва и Астана настроены против вас."}
          home: 12
          do:
            - war: {from: UZB, on: KGZ, intensity: 0.5}
            - shift: {affinity: [UZB, KGZ], by: -0.5, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [UZB, KAZ], by: -0.2, lasting: true}
    leave: {answer: open, says: {en: "Take in the refugees, and stay out.", ru: "Принять беженцев и не вмешиваться."}}

  back-by-sunday:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    comes: 2010-06-22
    when: 'not at_war(UZB, KGZ)'
    past: {answered: {a-hundred-thousand-at-the-wire: open}}
    place: Andijan
    speaker: {office: ambassador, of: KGZ, line: {en: "Until Sunday they are voters. After that, refugees.", ru: "До воскресенья это избиратели. Потом беженцы."}}
    title: {en: "Buses at the border", ru: "Автобусы у границы"}
    text: {en: "Bishkek wants the refugees back before its referendum on Sunday, and has sent buses. Your police want them gone too. Many have no house to return to, and the United Nations asks you to let them stay.", ru: "Бишкек хочет вернуть беженцев до воскресного референдума и прислал автобусы. Ваша милиция тоже хочет от них избавиться. Многим некуда возвращаться, и ООН просит позволить им остаться."}
    stake: {en: "A calm valley, or a good name", ru: "Спокойная долина или доброе имя"}
    answers:
      send:
        title: {en: "Put them on the buses", ru: "Посадить их в автобусы"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Your valley is calmer, and Bishkek owes you. Washington is disappointed.", ru: "В вашей долине спокойнее, Бишкек вам обязан. Вашингтон разочарован."}
          home: -3
          do:
            - shift: {stability: UZB, by: 0.03}
            - shift: {debt: [KGZ, UZB], by: 0.12}
            - shift: {affinity: [UZB, USA], by: -0.05, lasting: true}
      keep:
        title: {en: "Let them stay until spring", ru: "Оставить их до весны"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Southern Kyrgyzstan is calmer. Washington and your own people approve.", ru: "На юге Кыргызстана спокойнее. Вашингтон и ваш народ одобряют."}
          home: 5
          do:
            - shift: {stability: KGZ, by: 0.04}
            - shift: {affinity: [UZB, USA], by: 0.1, lasting: true}
    leave: {answer: send, says: {en: "Put them on the buses.", ru: "Посадить их в автобусы."}}

  a-dam-that-would-drown-you:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: threat
    since: 2010-07-01
    until: 2011-10-31
    when: 'disputed(TJK, UZB) and not fired(rogun_2011)'
    once: true
    place: Termez
    speaker: {office: chief of staff, line: {en: "It would be the tallest in the world. We are below it.", ru: "Она была бы самой высокой в мире. Мы под ней."}}
    title: {en: "The Rogun dam", ru: "Рогунская плотина"}
    text: {en: "Tajikistan is building the world's tallest dam on the river that waters your cotton. All its cement arrives on your railway. You can stop the trains, or accept an independent study and the risk that it approves the dam.", ru: "Таджикистан строит самую высокую в мире плотину на реке, которая поит ваш хлопок. Весь цемент идёт по вашей железной дороге. Можно остановить поезда или согласиться на независимую экспертизу, рискуя, что она одобрит плотину."}
    stake: {en: "Your water, or peace with a neighbour", ru: "Ваша вода или мир с соседом"}
    answers:
      trains:
        title: {en: "Stop the trains", ru: "Остановить поезда"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Tajikistan is under blockade and resents you bitterly. Your farmers approve.", ru: "Таджикистан в блокаде и горько обижен. Ваши крестьяне одобряют."}
          home: 4
          do:
            - pressure: {kind: trade_ban, from: UZB, on: TJK, strength: 0.5}
            - shift: {grievance: [TJK, UZB], by: 0.25}
      study:
        title: {en: "Accept an independent study", ru: "Согласиться на экспертизу"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "There will be no blockade. Dushanbe is friendlier, and a treaty is possible. Farmers are worried.", ru: "Блокады не будет. Душанбе дружелюбнее, возможен договор. Крестьяне встревожены."}
          home: -4
          do:
            - cancel: {event: rogun_2011}
            - shift: {affinity: [UZB, TJK], by: 0.15, lasting: true}
    leave: {answer: trains, says: {en: "Stop the trains.", ru: "Остановить поезда."}}

  a-smelter-goes-cold:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    since: 2012-01-01
    until: 2012-05-31
    when: 'disputed(TJK, UZB)'
    opens: true
    once: true
    place: Dushanbe
    speaker: {office: ambassador, of: TJK, line: {en: "One cannot warm up aluminium again. It is a statue then.", ru: "Алюминий заново не согреешь. Он застынет в памятник."}}
    title: {en: "Gas for Tajikistan", ru: "Газ для Таджикистана"}
    text: {en: "Your gas contract with Tajikistan is ending, and China pays more. Without it, Dushanbe's one big factory stops. If you accepted the study of its dam, Dushanbe will now trade water guarantees for gas and settle the border too.", ru: "Газовый контракт с Таджикистаном истекает, а Китай платит больше. Без газа встанет единственный крупный завод Душанбе. Если вы согласились на экспертизу плотины, Душанбе готов обменять гарантии по воде на газ и заодно решить вопрос границы."}
    stake: {en: "Ending a twenty-year feud", ru: "Конец двадцатилетней вражды"}
    answers:
      treaty:
        title: {en: "Sign a treaty on gas and water", ru: "Подписать договор о газе и воде"}
        act: pledge
        costs: {influence: 2, treasury: 1}
        days: 0
        past: {answered: {a-dam-that-would-drown-you: study}}
        works:
          says: {en: "The dispute with Tajikistan is settled. Your hawks call it weakness.", ru: "Спор с Таджикистаном урегулирован. Ваши ястребы называют это слабостью."}
          home: -4
          do:
            - settle: {between: [TJK, UZB]}
            - shift: {affinity: [UZB, TJK], by: 0.25, lasting: true}
      renew:
        title: {en: "Renew for one year", ru: "Продлить на год"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Dushanbe owes you a favour. Beijing is disappointed.", ru: "Душанбе вам обязан. Пекин разочарован."}
          do:
            - shift: {debt: [TJK, UZB], by: 0.2}
            - shift: {affinity: [UZB, CHN], by: -0.05, lasting: true}
      china:
        title: {en: "Sell the gas to China", ru: "Продать газ Китаю"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Tajikistan is without your gas and resents you. You are closer to China.", ru: "Таджикистан без вашего газа и обижен. Вы ближе к Китаю."}
          do:
            - pressure: {kind: gas_cut, from: UZB, on: TJK, strength: 0.6}
            - shift: {grievance: [TJK, UZB], by: 0.2}
            - shift: {affinity: [UZB, CHN], by: 0.08, lasting: true}
    leave: {answer: china, says: {en: "Sell the gas to China.", ru: "Продать газ Китаю."}}

  troops-for-internal-crises:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    since: 2010-10-01
    until: 2010-11-30
    when: 'member(UZB, CSTO) and not fired(amendments_2010)'
    past: {member: true}
    opens: true
    once: true
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: {en: "Troops for internal crises", ru: "Войска для внутренних кризисов"}
    text: {en: "In December the allies mean to allow troops for crises inside a member state, and to act without those who object. You fear Russian soldiers in the Fergana Valley. Until then you still have a veto. Moscow will pay for your silence.", ru: "В декабре союзники хотят разрешить ввод войск при кризисах внутри страны и действовать без несогласных. Вы опасаетесь российских солдат в Ферганской долине. Пока у вас есть право вето. Москва готова заплатить за ваше молчание."}
    stake: {en: "The alliance's biggest reform", ru: "Главная реформа союза"}
    answers:
      veto:
        title: {en: "Veto the reform", ru: "Наложить вето на реформу"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The December reform is blocked. Moscow is furious, and Bishkek and Astana resent you.", ru: "Декабрьская реформа заблокирована. Москва в ярости, Бишкек и Астана обижены."}
          home: 4
          do:
            - cancel: {event: amendments_2010}
            - shift: {grievance: [RUS, UZB], by: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.15}
            - shift: {grievance: [KAZ, UZB], by: 0.1}
      price:
        title: {en: "Accept it, for a better gas price", ru: "Согласиться за лучшую цену на газ"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Moscow is closer and owes you. Your country is more reconciled to the alliance.", ru: "Москва ближе и обязана вам. Ваша страна терпимее к союзу."}
          home: -4
          do:
            - shift: {affinity: [UZB, RUS], by: 0.12, lasting: true}
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {grievance_with: [UZB, CSTO], by: -0.15}
      absent:
        title: {en: "Neither sign nor block it", ru: "Не подписывать и не мешать"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You stand aside. Moscow is irritated, and your public thinks less of the alliance.", ru: "Вы в стороне. Москва раздражена, граждане хуже думают о союзе."}
          do:
            - shift: {grievance: [RUS, UZB], by: 0.06}
            - shift: {opinion: [UZB, CSTO], by: -0.05}
    leave: {answer: absent, says: {en: "Neither sign nor block it.", ru: "Не подписывать и не мешать."}}

  twenty-five-men-in-uniform:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: threat
    since: 2010-09-01
    until: 2011-01-31
    when: 'crisis_open(rasht_2010)'
    once: true
    place: Dushanbe
    speaker: {office: chief of staff}
    title: {en: "Fighting in the Rasht Valley", ru: "Бои в Раштской долине"}
    text: {en: "Islamist fighters, some of them Uzbek, have ambushed the Tajik army in the Rasht Valley. Your intelligence service knows their camps. Sharing that would help a government that you would like to see weakened.", ru: "Исламисты, среди которых есть узбеки, устроили засаду таджикской армии в Раштской долине. Ваша разведка знает их лагеря. Поделиться сведениями значит помочь правительству, которое вы хотели бы видеть слабее."}
    stake: {en: "A common enemy, or an old rival", ru: "Общий враг или старый соперник"}
    answers:
      share:
        title: {en: "Share what you know", ru: "Поделиться сведениями"}
        act: aid
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The insurgency is losing force. Dushanbe is friendlier and owes you.", ru: "Мятеж выдыхается. Душанбе дружелюбнее и обязан вам."}
          do:
            - intensify: {of: rasht_2010, by: -0.15}
            - shift: {affinity: [UZB, TJK], by: 0.1, lasting: true}
            - shift: {debt: [TJK, UZB], by: 0.2}
      seal:
        title: {en: "Close the border and watch", ru: "Закрыть границу и наблюдать"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your own country is more secure. Dushanbe resents you.", ru: "Ваша страна защищена лучше. Душанбе на вас в обиде."}
          do:
            - shift: {stability: UZB, by: 0.02}
            - shift: {grievance: [TJK, UZB], by: 0.12}
    leave: {answer: seal, says: {en: "Close the border and watch.", ru: "Закрыть границу и наблюдать."}}

  a-bride-in-a-washtub:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: home
    since: 2010-09-01
    until: 2011-12-31
    when: 'fired(kyrgyz_june_2010) and not at_war(UZB, KGZ)'
    once: true
    calm: true
    place: Kara-Suu
    speaker: {office: commander, called: {en: "Sergeant at the bridge", ru: "Сержант у моста"}, line: {en: "I have confiscated the tub. They have more tubs.", ru: "Корыто я изъял. У них ещё есть."}}
    title: {en: "The bridge at Kara-Suu", ru: "Мост в Кара-Суу"}
    text: {en: "The valley's largest bazaar lies on both banks of a border canal, and you have kept the bridge shut since Osh. Goods now cross on ropes, and last week a bride crossed in a washtub. Your police like the bridge shut.", ru: "Крупнейший базар долины лежит на обоих берегах пограничного канала, а мост вы держите закрытым со времён Оша. Товары переправляют на верёвках, а на прошлой неделе невесту перевезли в корыте. Милиции закрытый мост по душе."}
    stake: {en: "Trade, or control", ru: "Торговля или контроль"}
    answers:
      open:
        title: {en: "Open the bridge", ru: "Открыть мост"}
        act: talk
        costs: {influence: 1, treasury: -1}
        days: 0
        works:
          says: {en: "Kyrgyzstan is steadier and friendlier, and a border treaty is possible. Your grip is looser.", ru: "Кыргызстан устойчивее и дружелюбнее, возможен договор о границе. Ваша хватка слабее."}
          home: 4
          do:
            - shift: {affinity: [UZB, KGZ], by: 0.15, lasting: true}
            - shift: {stability: KGZ, by: 0.03}
            - shift: {stability: UZB, by: -0.03}
      shut:
        title: {en: "Dig a ditch as well", ru: "Выкопать ещё и ров"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your grip is firmer. The closure hurts Kyrgyzstan, which resents it.", ru: "Ваша хватка крепче. Закрытие бьёт по Кыргызстану, и он обижен."}
          home: -3
          do:
            - shift: {stability: UZB, by: 0.03}
            - pressure: {kind: trade_ban, from: UZB, on: KGZ, strength: 0.3}
            - shift: {grievance: [KGZ, UZB], by: 0.12}
    leave: {answer: shut, says: {en: "Dig a ditch as well.", ru: "Выкопать ещё и ров."}}

  an-island-without-a-sea:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: threat
    since: 2011-06-01
    until: 2012-05-31
    when: 'disputed(KGZ, UZB) and not at_war(UZB, KGZ)'
    once: true
    place: Sokh
    speaker: {office: envoy, called: {en: "Elder from Sokh", ru: "Старейшина из Соха"}, line: {en: "We are Uzbekistan. On clear days one can see it.", ru: "Мы Узбекистан. В ясный день его отсюда видно."}}
    title: {en: "The enclave of Sokh", ru: "Анклав Сох"}
    text: {en: "Sixty thousand of your citizens live in Sokh, surrounded by Kyrgyzstan, and villagers keep blocking their only road. If you have reopened the bridge at Kara-Suu, Bishkek will fix the whole border. Your generals prefer armoured cars.", ru: "Шестьдесят тысяч ваших граждан живут в Сохе, в окружении Кыргызстана, и сельчане то и дело перекрывают их единственную дорогу. Если вы открыли мост в Кара-Суу, Бишкек готов закрепить всю границу. Генералы предпочитают бронемашины."}
    stake: {en: "A settled border, or a show of force", ru: "Решённая граница или демонстрация силы"}
    answers:
      treaty:
        title: {en: "Trade pastures for a border treaty", ru: "Отдать пастбища за договор о границе"}
        act: pledge
        costs: {influence: 3}
        days: 0
        past: {answered: {a-bride-in-a-washtub: open}}
        works:
          says: {en: "The border dispute with Kyrgyzstan is settled. Your herders resent the lost land.", ru: "Пограничный спор с Кыргызстаном урегулирован. Ваши скотоводы жалеют о земле."}
          home: -6
          do:
            - settle: {between: [KGZ, UZB]}
            - shift: {affinity: [UZB, KGZ], by: 0.2, lasting: true}
      armour:
        title: {en: "Send armour into Sokh", ru: "Ввести в Сох бронетехнику"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The move is popular, and your generals are bolder. Bishkek resents it deeply.", ru: "Шаг популярен, генералы осмелели. Бишкек глубоко обижен."}
          home: 5
          do:
            - shift: {boldness: UZB, by: 0.15}
            - shift: {grievance: [KGZ, UZB], by: 0.25}
      wait:
        title: {en: "Send a note of protest", ru: "Послать ноту протеста"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Relations with Bishkek are a little worse, and Sokh feels forgotten.", ru: "Отношения с Бишкеком чуть хуже, а Сох чувствует себя забытым."}
          home: -2
          do:
            - shift: {affinity: [UZB, KGZ], by: -0.05, lasting: true}
    leave: {answer: wait, says: {en: "Send a note of protest.", ru: "Послать ноту протеста."}}

  turkeys-for-a-war:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    since: 2010-09-01
    until: 2011-09-30
    once: true
    calm: true
    place: Termez
    speaker: {office: envoy, of: USA, called: {en: "Colonel with a timetable", ru: "Полковник с расписанием"}, line: {en: "On your line we lose the fewest turkeys.", ru: "На вашей дороге у нас пропадает меньше всего индеек."}}
    title: {en: "The railway to Afghanistan", ru: "Железная дорога в Афганистан"}
    text: {en: "America supplies its war in Afghanistan through Termez: cement, fuel and frozen turkeys. It wants to double the traffic, and will stop mentioning Andijan if you agree. Moscow wants such deals to go through the alliance.", ru: "Америка снабжает войну в Афганистане через Термез: цемент, топливо, мороженые индейки. Она хочет удвоить перевозки и в случае согласия перестанет вспоминать Андижан. Москва хочет, чтобы такие сделки шли через союз."}
    stake: {en: "Your own deal, or the alliance's", ru: "Своя сделка или общая"}
    answers:
      alone:
        title: {en: "Deal with Washington directly", ru: "Договориться с Вашингтоном напрямую"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "You are much closer to Washington. Moscow resents being bypassed.", ru: "Вы намного ближе к Вашингтону. Москва обижена, что её обошли."}
          do:
            - shift: {affinity: [UZB, USA], by: 0.18, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.12}
      joint:
        title: {en: "Go through the alliance", ru: "Действовать через союз"}
        act: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Moscow owes you a favour, and the alliance is more united.", ru: "Москва вам обязана, союз сплочённее."}
          do:
            - shift: {debt: [RUS, UZB], by: 0.2}
            - shift: {cohesion: CSTO, by: 0.04}
    leave: {answer: alone, says: {en: "Deal with Washington directly.", ru: "Договориться с Вашингтоном напрямую."}}

  the-second-pipe:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: home
    since: 2010-10-01
    until: 2012-03-31
    once: true
    calm: true
    place: Tashkent
    speaker: {office: minister of energy, line: {en: "It is cold in Tashkent, and warm in Shanghai. Same gas.", ru: "В Ташкенте холодно, в Шанхае тепло. Газ один."}}
    title: {en: "Three buyers for your gas", ru: "Три покупателя вашего газа"}
    text: {en: "You have promised gas to Russia and to China, and there is not enough for both. Your own villages, which were promised it first, are burning dung. Somebody must go without this winter.", ru: "Вы пообещали газ и России, и Китаю, а на обоих не хватает. Ваши собственные кишлаки, которым его обещали первыми, топят кизяком. Этой зимой кто-то останется без газа."}
    stake: {en: "Which customer you disappoint", ru: "Кого из покупателей обидеть"}
    answers:
      china:
        title: {en: "Put China first", ru: "Сначала Китаю"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "You are closer to China and depend less on Russia, which resents it.", ru: "Вы ближе к Китаю и меньше зависите от России, которая этим недовольна."}
          home: -3
          do:
            - shift: {affinity: [UZB, CHN], by: 0.12, lasting: true}
            - shift: {dependence: [UZB, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      russia:
        title: {en: "Put Russia first", ru: "Сначала России"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. The villages are cold and angry.", ru: "Москва вам обязана. В кишлаках холодно, люди злы."}
          home: -3
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
      home:
        title: {en: "Put the villages first", ru: "Сначала кишлакам"}
        act: home
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The country is steadier and grateful. Both customers have cooled.", ru: "Страна устойчивее и благодарна. Оба покупателя охладели."}
          home: 6
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {affinity: [UZB, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [UZB, CHN], by: -0.05, lasting: true}
    leave: {answer: russia, says: {en: "Put Russia first.", ru: "Сначала России."}}

  a-host-needs-six-signatures:
    bookmark: four-nights-in-june
    seats: [UZB, KGZ]
    calls: trust
    since: 2011-10-01
    until: 2011-11-30
    when: 'member(me, CSTO) and not fired(bases_rule_2011)'
    past: {member: true}
    opens: true
    once: true
    place: Moscow
    speaker: {office: ambassador, of: RUS}
    title: {en: "A veto on foreign bases", ru: "Вето на иностранные базы"}
    text: {en: "Moscow wants the December summit to rule that no member may host a foreign base without the consent of all. That gives Russia a veto over any deal that you make with Washington. You can still block the rule.", ru: "Москва хочет, чтобы декабрьский саммит запретил участникам размещать иностранные базы без согласия всех. Это даст России право вето на любую вашу сделку с Вашингтоном. Пока это правило ещё можно заблокировать."}
    stake: {en: "Who decides on bases in your country", ru: "Кто решает о базах в вашей стране"}
    answers:
      block:
        title: {en: "Block the rule", ru: "Заблокировать правило"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The rule is blocked. Washington is closer. Moscow is furious.", ru: "Правило заблокировано. Вашингтон ближе. Москва в ярости."}
          home: 3
          do:
            - cancel: {event: bases_rule_2011}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.25}
      accept:
        title: {en: "Accept the rule", ru: "Принять правило"}
        act: pledge
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. Washington has cooled.", ru: "Москва вам обязана. Вашингтон охладел."}
          home: -2
          do:
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {affinity: [me, USA], by: -0.08, lasting: true}
    leave: {answer: accept, says: {en: "Accept the rule.", ru: "Принять правило."}}

  something-with-a-battery:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    since: 2011-09-01
    until: 2012-05-31
    when: 'not base_open(k2) and affinity(UZB, USA) > 0'
    once: true
    place: Tashkent
    speaker: {office: envoy, of: USA, line: {en: "We may not sell you weapons. This is a pair of glasses.", ru: "Оружие продавать вам нельзя. Это очки."}}
    title: {en: "Washington wants to return", ru: "Вашингтон хочет вернуться"}
    text: {en: "You expelled the Americans from Khanabad in 2005. Now they are leaving Afghanistan and want the airfield back, in return for armoured vehicles. If the alliance has adopted its rule on bases, every member must consent.", ru: "В 2005 году вы выдворили американцев из Ханабада. Теперь они уходят из Афганистана и хотят вернуть аэродром в обмен на бронетехнику. Если союз принял правило о базах, потребуется согласие всех участников."}
    stake: {en: "An American base, and Moscow's anger", ru: "Американская база и гнев Москвы"}
    answers:
      base:
        title: {en: "Invite a formal request", ru: "Предложить подать официальный запрос"}
        act: pledge
        costs: {influence: 2, treasury: -1}
        days: 0
        works:
          says: {en: "Washington has asked for the base and is much closer to you. Moscow is furious.", ru: "Вашингтон запросил базу и стал намного ближе. Москва в ярости."}
          do:
            - ask_base: {base: k2}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.25}
      vehicles:
        title: {en: "Buy the vehicles, and offer no base", ru: "Купить технику, базу не давать"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is stronger. Moscow is a little jealous.", ru: "Ваша армия сильнее. Москва слегка ревнует."}
          do:
            - shift: {readiness: UZB, by: 0.07}
            - shift: {grievance: [RUS, UZB], by: 0.05}
      refuse:
        title: {en: "Refuse, and tell Moscow", ru: "Отказать и сообщить Москве"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. Washington has cooled.", ru: "Москва вам обязана. Вашингтон охладел."}
          do:
            - shift: {debt: [RUS, UZB], by: 0.15}
            - shift: {affinity: [UZB, USA], by: -0.1, lasting: true}
    leave: {answer: refuse, says: {en: "Refuse, and tell Moscow.", ru: "Отказать и сообщить Москве."}}

  a-coat-on-your-chair:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: trust
    comes: 2011-12-21
    when: 'status(UZB, CSTO) == "member"'
    past: {member: true}
    place: Moscow
    speaker: {office: secretary general, line: {en: "There is a coat on your chair. Whose is it?", ru: "На вашем стуле пальто. Чьё оно?"}}
    title: {en: "Sign, or go", ru: "Подписывайте или уходите"}
    text: {en: "You belong to the alliance but attend none of its exercises and have not joined its force. At today's summit Belarus said that those who sign nothing should leave. Moscow did not disagree. Washington is ready with aid.", ru: "Вы состоите в союзе, но не ездите на учения и не вошли в его силы. На сегодняшнем саммите Беларусь заявила, что тем, кто ничего не подписывает, лучше уйти. Москва не возразила. Вашингтон готов помочь."}
    stake: {en: "Your membership", ru: "Ваше членство"}
    answers:
      all:
        title: {en: "Join the force in full", ru: "Войти в силы полностью"}
        act: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have joined the force. Moscow is much closer and owes you. At home it is unpopular.", ru: "Вы вошли в силы. Москва намного ближе и обязана вам. Дома это непопулярно."}
          home: -7
          do:
            - sign_force: {organisation: CSTO, state: UZB}
            - shift: {affinity: [UZB, RUS], by: 0.15, lasting: true}
            - shift: {debt: [RUS, UZB], by: 0.25}
            - shift: {grievance_with: [UZB, CSTO], by: -0.2}
      go:
        title: {en: "Ask to suspend your membership", ru: "Просить о приостановке членства"}
        act: law
        costs: {influence: 1}
        days: 0
        order: {kind: membership, option: "suspend"}
        works:
          says: {en: "You have asked to be suspended. You are closer to Washington and further from Moscow.", ru: "Вы попросили приостановить членство. Вы ближе к Вашингтону и дальше от Москвы."}
          home: 5
          do:
            - shift: {affinity: [UZB, USA], by: 0.15, lasting: true}
            - shift: {affinity: [UZB, RUS], by: -0.15, lasting: true}
      one:
        title: {en: "Sign the paper on floods", ru: "Подписать бумагу о паводках"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You remain half in. Moscow and Minsk resent it.", ru: "Вы остаётесь в союзе наполовину. Москва и Минск недовольны."}
          do:
            - shift: {grievance: [RUS, UZB], by: 0.08}
            - shift: {grievance: [BLR, UZB], by: 0.12}
    leave: {answer: one, says: {en: "Sign the paper on floods.", ru: "Подписать бумагу о паводках."}}

  they-leave-in-2014:
    bookmark: four-nights-in-june
    seats: [KGZ, UZB, RUS]
    calls: threat
    since: 2011-07-01
    until: 2012-05-31
    when: 'member(me, CSTO) and member(TJK, CSTO)'
    past: {member: true}
    once: true
    place: Termez
    speaker: {office: ambassador, of: AFG, line: {en: "They have watches. The others have time.", ru: "У этих часы. У тех время."}}
    title: {en: "America is leaving Afghanistan", ru: "Америка уходит из Афганистана"}
    text: {en: "Washington will withdraw from Afghanistan by 2014. Everybody expects the Taliban back at the river. Tajikistan, with the longest border and the least money, asks its allies to share the cost of guarding it.", ru: "Вашингтон уйдёт из Афганистана к 2014 году. Все ждут, что талибы вернутся к реке. Таджикистан, у которого самая длинная граница и меньше всего денег, просит союзников разделить расходы на её охрану."}
    stake: {en: "A common border, or your own", ru: "Общая граница или своя"}
    answers:
      share:
        title: {en: "Help guard the Tajik border", ru: "Помочь охранять таджикскую границу"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Tajikistan's forces are readier, and it owes you. The alliance is more credible.", ru: "Силы Таджикистана готовы лучше, и он вам обязан. Союзу больше верят."}
          do:
            - shift: {readiness: TJK, by: 0.1}
            - shift: {debt: [TJK, me], by: 0.25}
            - shift: {credibility: CSTO, by: 0.03}
      own:
        title: {en: "Strengthen your own forces", ru: "Усилить собственные войска"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is readier. Dushanbe resents being left alone.", ru: "Ваша армия готова лучше. Душанбе обижен, что остался один."}
          do:
            - shift: {readiness: me, by: 0.05}
            - shift: {grievance: [TJK, me], by: 0.08}
      wait:
        title: {en: "Call a conference", ru: "Созвать конференцию"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The conference has expressed concern. Tajikistan is disappointed in the alliance.", ru: "Конференция выразила озабоченность. Таджикистан разочарован в союзе."}
          do:
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
    leave: {answer: wait, says: {en: "Call a conference.", ru: "Созвать конференцию."}}

  nine-hundred-guests:
    bookmark: four-nights-in-june
    seats: [UZB]
    calls: home
    since: 2010-09-01
    until: 2012-05-31
    once: true
    calm: true
    minor: true
    place: Samarkand
    speaker: {office: envoy, called: {en: "Father of four daughters", ru: "Отец четырёх дочерей"}, line: {en: "For the first I sold the car. The fourth is nineteen.", ru: "Ради первой я продал машину. Четвёртой девятнадцать."}}
    title: {en: "Nine hundred wedding guests", ru: "Девятьсот гостей на свадьбе"}
    text: {en: "A respectable wedding means plov for nine hundred, three singers and five years of debt. Everybody longs to hold a smaller one, and nobody dares to be first. The elders beg you to forbid large weddings.", ru: "Приличная свадьба — это плов на девятьсот человек, три певца и пять лет долгов. Все мечтают сыграть поскромнее, но никто не решается быть первым. Старейшины умоляют вас запретить большие свадьбы."}
    stake: {en: "Every father's savings", ru: "Сбережения каждого отца"}
    answers:
      limit:
        title: {en: "Limit weddings to 200 guests", ru: "Ограничить свадьбы 200 гостями"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Fathers complain loudly, and are secretly grateful.", ru: "Отцы громко жалуются и втайне благодарны."}
          home: 3
      halls:
        title: {en: "Open free wedding halls", ru: "Открыть бесплатные залы для свадеб"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The halls are booked for two years, and your government is more popular.", ru: "Залы расписаны на два года вперёд, правительство стало популярнее."}
          home: 5
    leave: {answer: limit, says: {en: "Limit weddings to 200 guests.", ru: "Ограничить свадьбы 200 гостями."}}

  a-call-from-osh:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: threat
    until: 2010-06-30
    when: 'crisis_open(kyrgyz_june_2010)'
    opens: true
    once: true
    place: Osh
    speaker: {office: ambassador, of: KGZ, line: {en: "We ask for soldiers. It is a new sentence for us.", ru: "Мы просим солдат. Для нас это новая фраза."}}
    title: {en: "Bishkek asks for paratroopers", ru: "Бишкек просит десант"}
    text: {en: "Kyrgyzstan cannot stop the killing in Osh and asks for Russian troops. The treaty covers riots only if the council finds a foreign hand. You can ask it, or go alone. Uzbekistan wants no Russian soldiers on its border, and your public wants none in Osh.", ru: "Кыргызстан не может остановить резню в Оше и просит российские войска. Беспорядки подпадают под договор, только если совет увидит чужую руку. Можно пойти в совет или действовать в одиночку. Узбекистан не хочет российских солдат у своей границы, а ваши граждане не хотят их в Оше."}
    stake: {en: "Whether the alliance is worth calling", ru: "Стоит ли вообще звать союз"}
    answers:
      ring:
        title: {en: "Call for alliance peacekeepers", ru: "Призвать миротворцев союза"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have called for peacekeepers. Bishkek owes you. Tashkent resents it.", ru: "Вы призвали послать миротворцев. Бишкек вам обязан. Ташкент недоволен."}
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: kyrgyz_june_2010}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.12}
      alone:
        title: {en: "Send paratroopers on your own", ru: "Послать десант самим"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "2,000 paratroopers are in Osh. Bishkek owes you much. Uzbekistan is losing faith in the alliance.", ru: "2000 десантников в Оше. Бишкек вам многим обязан. Узбекистан теряет веру в союз."}
          home: -5
          do:
            - enlist: {of: kyrgyz_june_2010, men: 2000}
            - shift: {debt: [KGZ, RUS], by: 0.4}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      lawyers:
        title: {en: "Call it an internal matter", ru: "Назвать это внутренним делом"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent owes you. Kyrgyzstan is disappointed in the alliance, which is less credible.", ru: "Ташкент вам обязан. Кыргызстан разочарован в союзе, ему меньше верят."}
          do:
            - shift: {debt: [UZB, RUS], by: 0.12}
            - shift: {grievance_with: [KGZ, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: -0.05}
    leave: {answer: lawyers, says: {en: "Call it an internal matter.", ru: "Назвать это внутренним делом."}}

  the-fence-at-kant:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2010-08-01
    until: 2011-08-31
    when: 'base_open(kant) and member(KGZ, CSTO) and member(UZB, CSTO)'
    once: true
    place: Osh
    speaker: {office: chief of staff}
    title: {en: "More troops for Kyrgyzstan?", ru: "Ещё войска в Кыргызстан?"}
    text: {en: "Bishkek invites you to keep a battalion in the south, as well as your aircraft at Kant. It would steady the country and let you act within hours. It would also stand at Uzbekistan's border, and Tashkent says that it would leave the alliance.", ru: "Бишкек предлагает держать на юге батальон вдобавок к вашей авиации в Канте. Это укрепит страну и позволит действовать за считаные часы. Но стоять он будет у границы Узбекистана, и Ташкент грозит выйти из союза."}
    stake: {en: "Kyrgyzstan's safety, or Uzbekistan's membership", ru: "Безопасность Кыргызстана или членство Узбекистана"}
    answers:
      send:
        title: {en: "Station the battalion", ru: "Разместить батальон"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Kyrgyzstan is steadier and owes you. Uzbekistan is deeply disappointed in the alliance.", ru: "Кыргызстан устойчивее и обязан вам. Узбекистан глубоко разочарован в союзе."}
          do:
            - shift: {stability: KGZ, by: 0.08}
            - shift: {debt: [KGZ, RUS], by: 0.25}
            - shift: {engaged: RUS, by: 0.02}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      decline:
        title: {en: "Decline, and tell Tashkent", ru: "Отказаться и сообщить Ташкенту"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Uzbekistan is closer and more content with the alliance. Bishkek looks to Washington.", ru: "Узбекистан ближе и больше доволен союзом. Бишкек смотрит на Вашингтон."}
          do:
            - shift: {affinity: [RUS, UZB], by: 0.1, lasting: true}
            - shift: {grievance_with: [UZB, CSTO], by: -0.1}
            - shift: {affinity: [KGZ, USA], by: 0.1, lasting: true}
    leave: {answer: decline, says: {en: "Decline, and tell Tashkent.", ru: "Отказаться и сообщить Ташкенту."}}

  one-customs-for-three:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2010-07-01
    until: 2010-12-31
    when: 'member(BLR, CSTO)'
    past: {member: true}
    once: true
    place: Minsk
    speaker: {office: minister, of: BLR, called: {en: "Minister of Finance of Belarus", ru: "Министр финансов Беларуси"}, line: {en: "One union, one tariff. On oil there are two.", ru: "Один союз, один тариф. На нефть их два."}}
    title: {en: "Minsk wants duty-free oil", ru: "Минск хочет нефть без пошлины"}
    text: {en: "Belarus will join your customs union only if it gets oil free of duty, which costs you four billion dollars a year. Its president faces an election in December. Your television has a hostile film about him ready.", ru: "Беларусь войдёт в таможенный союз, только если получит нефть без пошлины, а это четыре миллиарда долларов в год. В декабре у её президента выборы. У вашего телевидения уже готов разоблачительный фильм о нём."}
    stake: {en: "The price of Belarus's loyalty", ru: "Цена верности Беларуси"}
    answers:
      oil:
        title: {en: "Give him the oil", ru: "Дать ему нефть"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Belarus has cheap oil, resents you less, and owes you a favour.", ru: "У Беларуси дешёвая нефть, она меньше обижена и обязана вам."}
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {grievance: [BLR, RUS], by: -0.15}
            - shift: {debt: [BLR, RUS], by: 0.2}
      film:
        title: {en: "Show the film", ru: "Показать фильм"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Belarus is less stable. Its president resents you and looks to the West.", ru: "Беларусь менее устойчива. Её президент обижен и смотрит на Запад."}
          home: 2
          do:
            - shift: {stability: BLR, by: -0.04}
            - shift: {grievance: [BLR, RUS], by: 0.2}
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
    leave: {answer: film, says: {en: "Show the film.", ru: "Показать фильм."}}

  grain-with-your-stamp:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: home
    since: 2010-08-01
    until: 2010-12-31
    once: true
    place: Rostov-on-Don
    speaker: {office: ambassador, of: ARM, line: {en: "We can pay. We cannot eat the contract.", ru: "Заплатить мы можем. Съесть договор не можем."}}
    title: {en: "Drought and bread", ru: "Засуха и хлеб"}
    text: {en: "Drought and fires have destroyed a third of your harvest. Banning grain exports would hold down the price of bread at home. Armenia, Kyrgyzstan and Tajikistan live on that grain and ask to be exempted.", ru: "Засуха и пожары погубили треть урожая. Запрет на вывоз зерна сдержит цены на хлеб в стране. Армения, Кыргызстан и Таджикистан живут на этом зерне и просят сделать для них исключение."}
    stake: {en: "Your bread prices, or your allies'", ru: "Цены на хлеб у вас или у союзников"}
    answers:
      ban:
        title: {en: "Ban all exports", ru: "Запретить весь вывоз"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The ban is popular. Kyrgyzstan and Tajikistan are less stable, and Armenia resents you.", ru: "Запрет популярен. Кыргызстан и Таджикистан менее устойчивы, Армения обижена."}
          home: 5
          do:
            - shift: {stability: KGZ, by: -0.04}
            - shift: {stability: TJK, by: -0.04}
            - shift: {grievance: [ARM, RUS], by: 0.1}
      exempt:
        title: {en: "Exempt the allies", ru: "Исключить союзников"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "All three owe you a favour. Bread is dearer at home.", ru: "Все трое вам обязаны. Дома хлеб подорожал."}
          home: -4
          do:
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
    leave: {answer: ban, says: {en: "Ban all exports.", ru: "Запретить весь вывоз."}}

  gyumri-until-2044:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2010-08-01
    until: 2011-04-30
    when: 'base_open(gyumri) and member(ARM, CSTO) and disputed(ARM, AZE)'
    once: true
    place: Gyumri
    speaker: {office: ambassador, of: ARM}
    title: {en: "Gyumri until 2044", ru: "Гюмри до 2044 года"}
    text: {en: "Armenia will extend your base at Gyumri to 2044 if you pledge to defend all its borders, not only the Turkish one. Azerbaijan is about to place a large order for your missiles, and would cancel it.", ru: "Армения продлит срок вашей базы в Гюмри до 2044 года, если вы обязуетесь защищать все её границы, а не только турецкую. Азербайджан готовит крупный заказ на ваши ракеты и в этом случае его отменит."}
    stake: {en: "A real guarantee, or a good customer", ru: "Настоящая гарантия или хороший покупатель"}
    answers:
      pledge:
        title: {en: "Give the guarantee", ru: "Дать гарантию"}
        act: pledge
        costs: {influence: 1}
        days: 0
        promise: {to: ARM, give: troops, months: 24}
        works:
          says: {en: "You have promised Armenia troops, and it trusts the alliance more. Baku is more cautious, and colder.", ru: "Вы обещали Армении войска, и она больше верит союзу. Баку осторожнее и холоднее."}
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {boldness: AZE, by: -0.15}
            - shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}
      both:
        title: {en: "Sign vaguely, and sell the missiles", ru: "Подписать расплывчато и продать ракеты"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Azerbaijan is stronger and bolder. Armenia is losing faith in the alliance.", ru: "Азербайджан сильнее и смелее. Армения теряет веру в союз."}
          do:
            - shift: {readiness: AZE, by: 0.08}
            - shift: {boldness: AZE, by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
    leave: {answer: both, says: {en: "Sign vaguely, and sell the missiles.", ru: "Подписать расплывчато и продать ракеты."}}

  a-summit-in-kazan:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: threat
    comes: 2011-06-24
    when: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    place: Kazan
    speaker: {office: foreign minister}
    title: {en: "A Karabakh summit in Kazan", ru: "Саммит по Карабаху в Казани"}
    text: {en: "The Armenian and Azerbaijani presidents are closer to a deal than ever, and each wants the other to move first. Armenia would risk it only with your guarantee for Gyumri behind it. A settlement would also leave both needing you less.", ru: "Президенты Армении и Азербайджана близки к соглашению как никогда, но каждый ждёт первого шага от другого. Армения рискнёт, только имея вашу гарантию по Гюмри. После мира вы будете меньше нужны обоим."}
    stake: {en: "Preventing the next Karabakh war", ru: "Предотвратить новую войну в Карабахе"}
    answers:
      press:
        title: {en: "Press both sides for a treaty", ru: "Добиваться договора от обеих сторон"}
        act: pledge
        costs: {influence: 3, treasury: 2}
        days: 0
        past: {answered: {gyumri-until-2044: pledge}}
        chance: 0.35
        works:
          says: {en: "The dispute is settled. Armenia is shaken and depends less on you.", ru: "Спор урегулирован. Армения потрясена и меньше от вас зависит."}
          home: 4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {stability: ARM, by: -0.06}
            - shift: {dependence: [ARM, RUS], by: -0.1, lasting: true}
        fails:
          says: {en: "The dispute remains open, and both sides resent your pressure.", ru: "Спор не решён, и обе стороны обижены вашим нажимом."}
          do:
            - shift: {grievance: [ARM, RUS], by: 0.1}
            - shift: {grievance: [AZE, RUS], by: 0.1}
      snipers:
        title: {en: "Settle for a pullback of snipers", ru: "Ограничиться отводом снайперов"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The two are a little less hostile. The dispute remains.", ru: "Стороны чуть менее враждебны. Спор остаётся."}
          do:
            - shift: {affinity: [ARM, AZE], by: 0.06, lasting: true}
      photo:
        title: {en: "Settle for a photograph", ru: "Ограничиться фотографией"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Baku concludes that talks are useless, and grows bolder.", ru: "Баку решает, что переговоры бесполезны, и смелеет."}
          do:
            - shift: {boldness: AZE, by: 0.1}
    leave: {answer: photo, says: {en: "Settle for a photograph.", ru: "Ограничиться фотографией."}}

  boots-for-the-panj:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: threat
    since: 2011-02-01
    until: 2011-10-31
    when: 'member(TJK, CSTO) and base_open(base-201)'
    past: {member: true}
    once: true
    calm: true
    place: Panj
    speaker: {office: envoy, of: TJK, called: {en: "Sergeant on the Panj", ru: "Сержант с Пянджа"}, line: {en: "In spring we were given boots. All of them left ones.", ru: "Весной нам дали сапоги. Все левые."}}
    title: {en: "Back to the Panj?", ru: "Снова на Пяндж?"}
    text: {en: "Afghan heroin crosses Tajikistan on its way to your cities. You want your border guards back on the river. Dushanbe refuses, and asks for rent for your base instead. A million Tajiks work in Russia.", ru: "Афганский героин идёт в ваши города через Таджикистан. Вы хотите вернуть своих пограничников на реку. Душанбе отказывается и вместо этого просит платить за вашу базу. В России работает миллион таджиков."}
    stake: {en: "Paying an ally, or squeezing it", ru: "Заплатить союзнику или надавить"}
    answers:
      equip:
        title: {en: "Equip the Tajik guards", ru: "Оснастить таджикских пограничников"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Joint work against drugs has improved. Tajikistan's forces are readier, and it owes you.", ru: "Совместная борьба с наркотиками идёт лучше. Силы Таджикистана готовы лучше, и он вам обязан."}
          do:
            - shift: {channel: CSTO, by: 0.1}
            - shift: {readiness: TJK, by: 0.08}
            - shift: {debt: [TJK, RUS], by: 0.2}
      squeeze:
        title: {en: "Start deporting Tajik workers", ru: "Начать высылку таджикских рабочих"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The deportations are popular. Tajikistan is hurting, resents you, and turns to China.", ru: "Высылки популярны. Таджикистану больно, он обижен и поворачивается к Китаю."}
          home: 5
          do:
            - pressure: {kind: trade_ban, from: RUS, on: TJK, strength: 0.4}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {affinity: [TJK, CHN], by: 0.1, lasting: true}
      drop:
        title: {en: "Let the matter drop", ru: "Закрыть вопрос"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Joint work against drugs is slipping, and your public notices.", ru: "Совместная борьба с наркотиками слабеет, и ваши граждане это замечают."}
          home: -2
          do:
            - shift: {channel: CSTO, by: -0.05}
    leave: {answer: drop, says: {en: "Let the matter drop.", ru: "Закрыть вопрос."}}

  would-you-abstain:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2011-04-01
    until: 2011-11-30
    when: 'member(KAZ, CSTO) and member(BLR, CSTO)'
    past: {member: true}
    once: true
    place: Astana
    speaker: {office: foreign minister, of: KAZ, line: {en: "He had a tent. We have palaces. Is that safer?", ru: "У него был шатёр. У нас дворцы. Это надёжнее?"}}
    title: {en: "After the Arab Spring", ru: "После арабской весны"}
    text: {en: "Arab presidents are falling, and you did not veto the bombing of Libya. Your allies' presidents have been in office about as long. Minsk and Astana want your word that you would save them from their own crowds.", ru: "Арабские президенты теряют власть, а вы не наложили вето на бомбардировки Ливии. Президенты ваших союзников правят примерно столько же. Минск и Астана хотят вашего слова, что вы спасёте их от собственной толпы."}
    stake: {en: "An alliance of states, or of presidents", ru: "Союз государств или союз президентов"}
    answers:
      word:
        title: {en: "Give them your word", ru: "Дать им слово"}
        act: pledge
        costs: {influence: 1}
        days: 0
        promise: {to: KAZ, give: troops, months: 24}
        works:
          says: {en: "You owe both your support, and the alliance is more credible. Washington has cooled.", ru: "Вы обязаны поддерживать обоих, союзу больше верят. Вашингтон охладел."}
          do:
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
      reform:
        title: {en: "Advise them to reform", ru: "Посоветовать им реформы"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier. Minsk and Astana are disappointed in the alliance.", ru: "Вашингтон дружелюбнее. Минск и Астана разочарованы в союзе."}
          do:
            - shift: {affinity: [RUS, USA], by: 0.08, lasting: true}
            - shift: {grievance_with: [BLR, CSTO], by: 0.12}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
    leave: {answer: reform, says: {en: "Advise them to reform.", ru: "Посоветовать им реформы."}}

  a-pipe-from-minsk:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2011-06-01
    until: 2011-12-31
    when: 'member(BLR, CSTO)'
    once: true
    place: Minsk
    speaker: {office: minister, of: BLR, called: {en: "Minister of Finance of Belarus", ru: "Министр финансов Беларуси"}, line: {en: "It is our last silver. Please use it carefully.", ru: "Это наше последнее серебро. Обращайтесь бережно."}}
    title: {en: "Belarus runs out of money", ru: "У Беларуси кончились деньги"}
    text: {en: "The Belarusian rouble has collapsed, and people are buying refrigerators as savings. Minsk asks for a rescue. You can make it a gift, or demand the rest of its gas pipelines, its last hold over you.", ru: "Белорусский рубль рухнул, люди скупают холодильники как сбережения. Минск просит о спасении. Можно сделать ему подарок или потребовать остаток его газопроводов, последний рычаг против вас."}
    stake: {en: "A grateful ally, or a dependent one", ru: "Благодарный союзник или зависимый"}
    answers:
      gift:
        title: {en: "Lend without conditions", ru: "Дать кредит без условий"}
        act: aid
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Belarus is steadier and owes you a large favour.", ru: "Беларусь устойчивее и крупно вам обязана."}
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {debt: [BLR, RUS], by: 0.35}
      pipes:
        title: {en: "Buy the pipelines", ru: "Купить газопроводы"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Belarus is steadier, depends much more on you, and resents it.", ru: "Беларусь устойчивее, намного больше зависит от вас и обижена этим."}
          do:
            - shift: {stability: BLR, by: 0.04}
            - shift: {dependence: [BLR, RUS], by: 0.15, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.12}
      wait:
        title: {en: "Let it wait", ru: "Пусть подождёт"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Belarus is less stable and turns to China.", ru: "Беларусь менее устойчива и поворачивается к Китаю."}
          do:
            - shift: {stability: BLR, by: -0.06}
            - shift: {affinity: [BLR, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.1}
    leave: {answer: wait, says: {en: "Let it wait.", ru: "Пусть подождёт."}}

  an-ally-who-signs-nothing:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2011-09-01
    until: 2012-05-31
    when: 'status(UZB, CSTO) == "member"'
    past: {member: true}
    once: true
    place: Tashkent
    speaker: {office: foreign minister}
    title: {en: "An ally who signs nothing", ru: "Союзник, который ничего не подписывает"}
    text: {en: "Uzbekistan skips the exercises, signs no decisions and is talking to Washington. Minsk wants it pushed out. Keeping it would take arms at Russian prices and your opposition to Tajikistan's dam.", ru: "Узбекистан пропускает учения, не подписывает решений и ведёт переговоры с Вашингтоном. Минск хочет его вытолкнуть. Чтобы его удержать, нужны оружие по российским ценам и ваш голос против таджикской плотины."}
    stake: {en: "A larger alliance, or a more united one", ru: "Союз побольше или посплочённее"}
    answers:
      keep:
        title: {en: "Pay to keep Uzbekistan", ru: "Заплатить, чтобы удержать Узбекистан"}
        act: money
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: {en: "Uzbekistan is much closer and more content with the alliance. Tajikistan resents it.", ru: "Узбекистан намного ближе и больше доволен союзом. Таджикистан обижен."}
          do:
            - shift: {affinity: [RUS, UZB], by: 0.2, lasting: true}
            - shift: {grievance_with: [UZB, CSTO], by: -0.25}
            - pressure: {kind: price_discount, from: RUS, on: UZB, strength: 0.4}
            - shift: {grievance: [TJK, RUS], by: 0.2}
      push:
        title: {en: "Tell it to sign or go", ru: "Потребовать: подписывай или уходи"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The others are more united. Uzbekistan is bitterly disappointed in the alliance.", ru: "Остальные сплочённее. Узбекистан горько разочарован в союзе."}
          do:
            - shift: {grievance_with: [UZB, CSTO], by: 0.35}
            - shift: {cohesion: CSTO, by: 0.06}
            - shift: {debt: [BLR, RUS], by: 0.1}
      wait:
        title: {en: "Leave its chair empty", ru: "Оставить его кресло пустым"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Uzbekistan drifts towards Washington, and the alliance is less united.", ru: "Узбекистан дрейфует к Вашингтону, в союзе меньше единства."}
          do:
            - shift: {affinity: [UZB, USA], by: 0.08, lasting: true}
            - shift: {cohesion: CSTO, by: -0.03}
    leave: {answer: wait, says: {en: "Leave its chair empty.", ru: "Оставить его кресло пустым."}}

  they-practise-june:
    bookmark: four-nights-in-june
    seats: [KGZ, RUS]
    calls: threat
    since: 2011-06-01
    until: 2011-10-31
    when: 'member(me, CSTO) and member(KGZ, CSTO) and fired(kyrgyz_june_2010)'
    past: {member: true}
    once: true
    place: Balykchy
    speaker: {office: secretary general, line: {en: "In the plan it is over by breakfast.", ru: "По плану к завтраку всё кончено."}}
    title: {en: "Rehearsing for another Osh", ru: "Репетиция нового Оша"}
    text: {en: "The staff wants to rehearse in Kyrgyzstan what it could not do in 2010: separating crowds in a burning town. You would pay for it. Uzbekistan regards the exercise as practice for entering its side of the valley.", ru: "Штаб хочет отработать в Кыргызстане то, чего не смог в 2010 году: развести толпы в горящем городе. Платить будете вы. Узбекистан считает эти учения тренировкой перед входом на его сторону долины."}
    stake: {en: "A force that is ready next time", ru: "Силы, готовые к следующему разу"}
    answers:
      hold:
        title: {en: "Hold the exercise", ru: "Провести учения"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You have called an exercise of 3,000 troops. Tashkent resents it.", ru: "Вы назначили учения на 3000 человек. Ташкент недоволен."}
          do:
            - exercise: {organisation: CSTO, host: KGZ, troops: 3000}
            - shift: {grievance: [UZB, me], by: 0.1}
      maps:
        title: {en: "Rehearse on maps only", ru: "Отработать только на картах"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent is reassured. The allied armies work together less well.", ru: "Ташкент успокоен. Армии союзников взаимодействуют хуже."}
          do:
            - shift: {affinity: [me, UZB], by: 0.05, lasting: true}
            - shift: {interoperability: CSTO, by: -0.03}
    leave: {answer: maps, says: {en: "Rehearse on maps only.", ru: "Отработать только на картах."}}

  a-hundred-and-forty-six-per-cent:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: home
    comes: 2011-12-11
    place: Moscow
    speaker: {office: envoy, called: {en: "Teacher with a calculator", ru: "Учительница с калькулятором"}, line: {en: "I have told them for thirty years: one hundred.", ru: "Тридцать лет твержу: в сумме сто."}}
    title: {en: "146 per cent", ru: "146 процентов"}
    text: {en: "State television showed election results that added up to 146 per cent. Tens of thousands are protesting in Moscow. You can offer reforms, or blame Washington and make arrests. Your allies' presidents are watching for a sign of weakness.", ru: "Государственное телевидение показало итоги выборов, в сумме давшие 146 процентов. В Москве протестуют десятки тысяч. Можно предложить реформы или обвинить Вашингтон и начать аресты. Президенты-союзники ждут, не дадите ли вы слабину."}
    stake: {en: "Russia's course for a decade", ru: "Курс России на десятилетие"}
    answers:
      reform:
        title: {en: "Offer reforms", ru: "Предложить реформы"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Voters and Washington respect you more. Your grip is looser, and Minsk is alarmed.", ru: "Избиратели и Вашингтон уважают вас больше. Хватка слабее, Минск встревожен."}
          home: 8
          do:
            - shift: {affinity: [RUS, USA], by: 0.12, lasting: true}
            - shift: {stability: RUS, by: -0.03}
            - shift: {grievance_with: [BLR, CSTO], by: 0.08}
      blame:
        title: {en: "Blame Washington", ru: "Обвинить Вашингтон"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your grip is firmer, and Russia readier to use force. Relations with Washington are much worse.", ru: "Хватка крепче, Россия охотнее применяет силу. Отношения с Вашингтоном намного хуже."}
          home: -4
          do:
            - shift: {affinity: [RUS, USA], by: -0.2, lasting: true}
            - shift: {stability: RUS, by: 0.04}
            - shift: {boldness: RUS, by: 0.1}
    leave: {answer: blame, says: {en: "Blame Washington.", ru: "Обвинить Вашингтон."}}

  a-uniform-by-a-couturier:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: home
    since: 2010-12-01
    until: 2011-03-31
    once: true
    calm: true
    minor: true
    place: Saint Petersburg
    speaker: {office: envoy, called: {en: "Mother of a recruit", ru: "Мать призывника"}, line: {en: "I have knitted him something. It is against regulations.", ru: "Я ему связала. Не по уставу."}}
    title: {en: "A uniform by a couturier", ru: "Форма от кутюрье"}
    text: {en: "The army's new uniform was drawn by a fashion designer and looks splendid. It is thirty below, and half a regiment is in hospital with pneumonia. The soldiers' mothers have brought a uniform to your office, with a thermometer in it.", ru: "Новую форму для армии нарисовал модельер, и выглядит она прекрасно. На улице минус тридцать, и полполка лежит с воспалением лёгких. Солдатские матери принесли форму к вам в приёмную, с градусником внутри."}
    stake: {en: "The soldiers' mothers", ru: "Солдатские матери"}
    answers:
      coats:
        title: {en: "Reissue the old sheepskins", ru: "Выдать старые тулупы"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The army looks like 1941 and is warm. The mothers thank you.", ru: "Армия выглядит как в 1941 году, и ей тепло. Матери вас благодарят."}
          home: 5
      generals:
        title: {en: "Make the generals wear it", ru: "Одеть в неё генералов"}
        act: home
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The order is popular. A warmer design was ready within a week.", ru: "Приказ всем понравился. Тёплый вариант разработали за неделю."}
          home: 3
    leave: {answer: generals, says: {en: "Make the generals wear it.", ru: "Одеть в неё генералов."}}

  a-duty-on-kyrgyz-fuel:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    since: 2010-11-01
    until: 2012-03-31
    when: 'base_open(manas) and member(KGZ, CSTO)'
    once: true
    place: Bishkek
    speaker: {office: ambassador, of: KGZ}
    title: {en: "The Americans at Manas", ru: "Американцы в Манасе"}
    text: {en: "Kyrgyzstan's new leaders have kept the American air base, whose aircraft fly on Russian fuel. You can offer to write off their debts if they close it. Whether they agree depends on your relations. A duty on fuel would hurt them and the base alike.", ru: "Новые власти Кыргызстана сохранили американскую авиабазу, самолёты которой летают на российском топливе. Можно предложить списать долги в обмен на её закрытие. Согласятся ли они, зависит от ваших отношений. Пошлина на топливо ударит и по ним, и по базе."}
    stake: {en: "An American base inside your alliance", ru: "Американская база внутри вашего союза"}
    answers:
      offer:
        title: {en: "Offer debt relief for its closure", ru: "Предложить списание долга за закрытие"}
        act: money
        costs: {influence: 2, treasury: 3}
        days: 14
        chance: judged
        works:
          says: {en: "The base at Manas is closed. Relations with Washington are worse.", ru: "База в Манасе закрыта. Отношения с Вашингтоном хуже."}
          do:
            - base: {base: manas, state: close}
            - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.15, lasting: true}
        fails:
          says: {en: "The base stays open, and Bishkek is a little friendlier for your money.", ru: "База остаётся, а Бишкек за ваши деньги стал чуть дружелюбнее."}
          home: -3
          do:
            - shift: {affinity: [RUS, KGZ], by: 0.05, lasting: true}
      duty:
        title: {en: "Put a duty on fuel", ru: "Ввести пошлину на топливо"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Kyrgyzstan is less stable and resents you. The base stays.", ru: "Кыргызстан менее устойчив и обижен на вас. База остаётся."}
          home: 2
          do:
            - pressure: {kind: trade_ban, from: RUS, on: KGZ, strength: 0.3}
            - shift: {stability: KGZ, by: -0.05}
            - shift: {grievance: [KGZ, RUS], by: 0.15}
      leave:
        title: {en: "Tolerate the base", ru: "Терпеть базу"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier, and Bishkek moves closer to it.", ru: "Вашингтон дружелюбнее, и Бишкек сближается с ним."}
          do:
            - shift: {affinity: [RUS, USA], by: 0.08, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
    leave: {answer: leave, says: {en: "Tolerate the base.", ru: "Терпеть базу."}}
