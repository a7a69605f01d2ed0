# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Six Signatures": Armenia, Russia and Tajikistan, September 1992 to August 1994.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  the-road-through-lachin:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    until: 1992-11-30
    when: 'crisis_open(karabakh_1992_94)'
    opens: true
    once: true
    place: Lachin
    speaker: {office: chief of staff, line: {en: "Who has the heights in October has them in April.", ru: "У кого высоты в октябре, у того они и в апреле."}}
    title: {en: "The road through Lachin", ru: "Дорога через Лачин"}
    text: {en: "Azerbaijan is attacking the only road to Karabakh. Whoever holds the heights when the snow comes holds the road until April. You can send your last reserve, or take the fuel and shells that Russian officers are offering.", ru: "Азербайджан наступает на единственную дорогу в Карабах. Кто удержит высоты до снега, удержит дорогу до апреля. Можно послать последний резерв или взять горючее и снаряды, которые предлагают российские офицеры."}
    stake: {en: "Your own men, or a debt to Moscow", ru: "Свои люди или долг перед Москвой"}
    answers:
      reserve:
        title: {en: "Send the reserve", ru: "Послать резерв"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "3,000 reservists have gone to the front, in summer boots. Their families blame you.", ru: "3000 резервистов ушли на фронт в летних ботинках. Их семьи винят вас."}
          home: -4
          do:
            - enlist: {of: karabakh_1992_94, men: 3000}
      allies:
        title: {en: "Take the Russian supplies", ru: "Взять российское снабжение"}
        act: aid
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your army is better supplied. You owe Moscow, and Baku resents Moscow for it.", ru: "Армия снабжена лучше. Вы в долгу у Москвы, а Баку на неё в обиде."}
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
            - shift: {grievance: [AZE, RUS], by: 0.1}
      hold:
        title: {en: "Hold with what is there", ru: "Держаться тем, что есть"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The garrison is using up its stores. Baku grows bolder.", ru: "Гарнизон проедает запасы. Баку смелеет."}
          do:
            - shift: {readiness: ARM, by: -0.03}
            - shift: {boldness: AZE, by: 0.05}
    leave: {answer: hold, says: {en: "Hold with what is there.", ru: "Держаться тем, что есть."}}

  a-winter-without-gas:
    bookmark: six-signatures
    seats: [ARM]
    calls: home
    since: 1992-10-01
    until: 1993-02-28
    once: true
    place: Ashgabat
    speaker: {office: minister of energy, line: {en: "I can offer four hours of light. Which four?", ru: "Могу предложить четыре часа света. Какие?"}}
    title: {en: "A winter without gas", ru: "Зима без газа"}
    text: {en: "Your only gas pipe runs through Georgia and keeps being blown up. In Yerevan, professors are burning the park benches. Moscow offers fuel oil on credit. Tbilisi would guard the pipe, for a fee.", ru: "Единственный газопровод идёт через Грузию, и его то и дело взрывают. В Ереване профессора жгут парковые скамейки. Москва предлагает мазут в кредит. Тбилиси готов охранять трубу, но за плату."}
    stake: {en: "Who keeps Yerevan warm", ru: "Кто согреет Ереван"}
    answers:
      credit:
        title: {en: "Take Moscow's fuel on credit", ru: "Взять у Москвы мазут в кредит"}
        act: aid
        costs: {}
        days: 0
        works:
          says: {en: "Russian fuel is arriving. You depend more on Moscow, and you owe it.", ru: "Российское топливо пошло. Вы больше зависите от Москвы и должны ей."}
          home: 4
          do:
            - pressure: {kind: aid, from: RUS, on: ARM, strength: 0.3}
            - shift: {dependence: [ARM, RUS], by: 0.06, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
      guard:
        title: {en: "Pay Georgia to guard the pipe", ru: "Заплатить Грузии за охрану трубы"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The country is calmer, and relations with Georgia are better.", ru: "В стране спокойнее, отношения с Грузией лучше."}
          home: 4
          do:
            - shift: {affinity: [ARM, GEO], by: 0.12, lasting: true}
            - shift: {stability: ARM, by: 0.03}
      ration:
        title: {en: "Ration light to two hours a day", ru: "Давать свет два часа в сутки"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "You owe nobody anything. The country is cold, angry and less stable.", ru: "Вы никому не должны. Страна мёрзнет, злится и теряет устойчивость."}
          home: -5
          do:
            - shift: {stability: ARM, by: -0.04}
    leave: {answer: ration, says: {en: "Ration light to two hours a day.", ru: "Давать свет два часа в сутки."}}

  a-garrison-for-gyumri:
    bookmark: six-signatures
    seats: [ARM]
    calls: trust
    since: 1992-11-01
    until: 1994-08-31
    when: 'base_open(gyumri-before) and not base_open(gyumri)'
    once: true
    place: Gyumri
    speaker: {office: ambassador, of: RUS, line: {en: "Twenty-five years. It passes quickly.", ru: "Двадцать пять лет. Они быстро проходят."}}
    title: {en: "A garrison for Gyumri", ru: "Гарнизон для Гюмри"}
    text: {en: "The Russian division at Gyumri has no legal status. Moscow wants a lease of 25 years, rent free. Its troops face the Turkish border and tie Russia to your defence. Ankara and Washington would rather see them go.", ru: "У российской дивизии в Гюмри нет правового статуса. Москва хочет аренду на 25 лет, и бесплатно. Её войска стоят у турецкой границы и привязывают Россию к вашей обороне. Анкара и Вашингтон предпочли бы их уход."}
    stake: {en: "A protector, or an open door to the West", ru: "Защитник или открытая дверь на Запад"}
    answers:
      lease:
        title: {en: "Sign for 25 years", ru: "Подписать на 25 лет"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Gyumri is now a Russian base by treaty. Moscow owes you. Relations with Turkey are worse.", ru: "В Гюмри теперь российская база по договору. Москва вам обязана. Отношения с Турцией хуже."}
          home: -4
          do:
            - base: {base: gyumri-before, state: close}
            - base: {base: gyumri, state: open}
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {affinity: [ARM, TUR], by: -0.1, lasting: true}
      close:
        title: {en: "Send the division home", ru: "Отправить дивизию домой"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The garrison is closed. You are further from Moscow and closer to Ankara. Baku grows bolder.", ru: "Гарнизон закрыт. Вы дальше от Москвы и ближе к Анкаре. Баку смелеет."}
          home: 5
          do:
            - base: {base: gyumri-before, state: close}
            - cancel: {event: gyumri_1995}
            - shift: {affinity: [ARM, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.25, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
      wait:
        title: {en: "Put off the answer", ru: "Отложить ответ"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The division stays without a treaty. Moscow resents the delay.", ru: "Дивизия остаётся без договора. Москва недовольна задержкой."}
          do:
            - shift: {grievance: [RUS, ARM], by: 0.08}
    leave: {answer: wait, says: {en: "Put off the answer.", ru: "Отложить ответ."}}

  who-signed-for-you:
    bookmark: six-signatures
    seats: [ARM, TJK]
    calls: trust
    since: 1992-10-01
    until: 1993-03-31
    when: 'status(me, CSTO) == "signatory"'
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "The treaty awaits ratification", ru: "Договор ждёт ратификации"}
    text: {en: "Your country signed the Collective Security Treaty in May, but parliament has not ratified it. Moscow wants a quick vote. The opposition says that you have only just left one union, and wants the signature withdrawn.", ru: "В мае ваша страна подписала Договор о коллективной безопасности, но парламент его не ратифицировал. Москва торопит. Оппозиция напоминает, что из одного союза вы только что вышли, и требует отозвать подпись."}
    stake: {en: "Whether you join the alliance at all", ru: "Быть ли вам в союзе вообще"}
    answers:
      ratify:
        title: {en: "Push the ratification through", ru: "Провести ратификацию"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have ratified the treaty early. Moscow owes you a favour. The opposition is angry.", ru: "Вы досрочно ратифицировали договор. Москва вам обязана. Оппозиция в гневе."}
          home: -4
          do:
            - join: {organisation: CSTO, state: me}
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {credibility: CSTO, by: 0.03}
      withdraw:
        title: {en: "Withdraw the signature", ru: "Отозвать подпись"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "You are outside the treaty. Relations with Moscow are much worse, and with Washington better.", ru: "Вы вне договора. Отношения с Москвой намного хуже, с Вашингтоном лучше."}
          home: 6
          do:
            - lapse: {organisation: CSTO, state: me}
            - shift: {affinity: [me, RUS], by: -0.2, lasting: true}
            - shift: {affinity: [me, USA], by: 0.1, lasting: true}
      wait:
        title: {en: "Let parliament take its time", ru: "Не торопить парламент"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your signature stands. Moscow resents your lack of haste.", ru: "Подпись остаётся в силе. Москва недовольна вашей медлительностью."}
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
    leave: {answer: wait, says: {en: "Let parliament take its time.", ru: "Не торопить парламент."}}

  tashkent-asks-who-pays:
    bookmark: six-signatures
    seats: [ARM, TJK]
    calls: trust
    since: 1993-02-01
    until: 1994-08-31
    past: {member: true}
    once: true
    place: Tashkent
    speaker: {office: secretary general, of: UZB, line: {en: "Six flags. One of them is on loan.", ru: "Шесть флагов. Один взят напрокат."}}
    title: {en: "Who pays for the joint staff?", ru: "Кто платит за общий штаб?"}
    text: {en: "The treaty's joint staff has six floors, no troops and no money. Russia and Uzbekistan ask you to pay a share and to send officers. You need both the money and the officers at home.", ru: "У объединённого штаба шесть этажей, но нет ни войск, ни денег. Россия и Узбекистан просят внести долю и прислать офицеров. И деньги, и офицеры нужны вам дома."}
    stake: {en: "Goodwill that you may need in a vote", ru: "Расположение, которое пригодится при голосовании"}
    answers:
      pay:
        title: {en: "Pay your share", ru: "Внести свою долю"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Moscow and Tashkent each owe you a favour.", ru: "Москва и Ташкент вам обязаны."}
          do:
            - shift: {debt: [RUS, me], by: 0.12}
            - shift: {debt: [UZB, me], by: 0.15}
      officers:
        title: {en: "Send officers instead of money", ru: "Послать офицеров вместо денег"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The allied armies work together better. Your own is less ready.", ru: "Армии союзников взаимодействуют лучше. Ваша готова хуже."}
          do:
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {readiness: me, by: -0.04}
            - shift: {debt: [RUS, me], by: 0.08}
      refuse:
        title: {en: "Plead poverty", ru: "Сослаться на бедность"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You keep your money and your officers. Moscow and Tashkent resent it.", ru: "Деньги и офицеры остались при вас. Москва и Ташкент недовольны."}
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
            - shift: {grievance: [UZB, me], by: 0.08}
    leave: {answer: refuse, says: {en: "Plead poverty.", ru: "Сослаться на бедность."}}

  dushanbe-asks-for-a-company:
    bookmark: six-signatures
    seats: [ARM]
    calls: trust
    since: 1993-01-01
    until: 1994-06-30
    when: 'crisis_open(tajik_civil_war)'
    past: {member: true}
    once: true
    place: Dushanbe
    speaker: {office: foreign minister, of: TJK, line: {en: "You will want our vote one day.", ru: "Однажды вам понадобится наш голос."}}
    title: {en: "Dushanbe asks for a company", ru: "Душанбе просит роту"}
    text: {en: "Tajikistan asks every ally for troops against its rebels. Even 120 men would be noticed in Central Asia, whose votes you will need for Karabakh. You need the same 120 men at your own front.", ru: "Таджикистан просит у всех союзников войска против мятежников. Даже 120 человек заметят в Средней Азии, чьи голоса понадобятся вам по Карабаху. Те же 120 человек нужны на вашем фронте."}
    stake: {en: "Central Asia's votes", ru: "Голоса Средней Азии"}
    answers:
      send:
        title: {en: "Send the company", ru: "Послать роту"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "120 of your men have joined the Tajik army's fight. Dushanbe and Tashkent owe you.", ru: "120 ваших солдат воюют на стороне таджикской армии. Душанбе и Ташкент вам обязаны."}
          home: -4
          do:
            - enlist: {of: tajik_civil_war, men: 120}
            - shift: {debt: [TJK, ARM], by: 0.3}
            - shift: {debt: [UZB, ARM], by: 0.15}
      refuse:
        title: {en: "Say that you have a war of your own", ru: "Ответить, что у вас своя война"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your men stay at home. Dushanbe will remember it when you ask for help.", ru: "Ваши солдаты остались дома. Душанбе вспомнит об этом, когда помощи попросите вы."}
          home: 2
          do:
            - shift: {grievance: [TJK, ARM], by: 0.12}
    leave: {answer: refuse, says: {en: "Say that you have a war of your own.", ru: "Ответить, что у вас своя война."}}

  volunteers-want-rifles:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    since: 1992-10-01
    until: 1994-03-31
    when: 'crisis_open(karabakh_1992_94)'
    once: true
    place: Goris
    speaker: {office: armed, called: {en: "Leader of the volunteers", ru: "Вожак добровольцев"}, line: {en: "We go anyway. With rifles we come back.", ru: "Мы пойдём и так. С ружьями мы вернёмся."}}
    title: {en: "Volunteers want rifles", ru: "Добровольцы просят винтовки"}
    text: {en: "Volunteers in every sort of trousers have gathered at Goris. They know each path in the mountains and obey only their own commanders. You can arm them as they are, or make soldiers of those who accept orders.", ru: "В Горисе собрались добровольцы в штанах всех фасонов. Они знают каждую тропу и слушаются только своих командиров. Можно вооружить их как есть или сделать солдатами тех, кто согласен подчиняться."}
    stake: {en: "More fighters now, or one army later", ru: "Больше бойцов сейчас или единая армия потом"}
    answers:
      arm:
        title: {en: "Arm them as they are", ru: "Вооружить как есть"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "2,000 volunteers have joined the fighting. Private armies make the country less stable.", ru: "2000 добровольцев вступили в бой. Частные армии расшатывают страну."}
          do:
            - enlist: {of: karabakh_1992_94, men: 2000}
            - shift: {stability: ARM, by: -0.05}
      drill:
        title: {en: "Put them under army command", ru: "Подчинить их армии"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Only 800 have joined on those terms, but your army is better organised.", ru: "На таких условиях пришли только 800, зато армия организована лучше."}
          do:
            - enlist: {of: karabakh_1992_94, men: 800}
            - shift: {readiness: ARM, by: 0.06}
    leave: {answer: arm, says: {en: "Arm them as they are.", ru: "Вооружить как есть."}}

  wheat-from-ankara:
    bookmark: six-signatures
    seats: [ARM]
    calls: home
    since: 1992-10-01
    until: 1993-03-31
    once: true
    place: Gyumri
    speaker: {office: envoy, of: TUR, line: {en: "It is only wheat. History is another department.", ru: "Это просто пшеница. История в другом отделе."}}
    title: {en: "Wheat through Turkey", ru: "Пшеница через Турцию"}
    text: {en: "Europe has given you 100,000 tons of wheat, and Turkey is willing to carry it by rail. Ankara expects you to drop the campaign for recognition of the genocide. The diaspora would call that treason.", ru: "Европа выделила вам 100 000 тонн пшеницы, и Турция готова доставить её по железной дороге. Анкара ждёт, что вы свернёте кампанию за признание геноцида. Диаспора назовёт это изменой."}
    stake: {en: "Bread and a neighbour, or national memory", ru: "Хлеб и сосед или национальная память"}
    answers:
      accept:
        title: {en: "Take the wheat on Ankara's terms", ru: "Принять пшеницу на условиях Анкары"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Bread calms the country, and relations with Turkey are better. Nationalists turn against you.", ru: "Хлеб успокоил страну, отношения с Турцией лучше. Националисты отвернулись от вас."}
          home: -6
          do:
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {stability: ARM, by: 0.04}
      refuse:
        title: {en: "Refuse the condition", ru: "Отвергнуть условие"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "People are proud of you, and hungry. The country is less stable, and Ankara is offended.", ru: "Люди гордятся вами и голодают. Страна менее устойчива, Анкара обижена."}
          home: 4
          do:
            - shift: {grievance: [TUR, ARM], by: 0.1}
            - shift: {stability: ARM, by: -0.03}
    leave: {answer: refuse, says: {en: "Refuse the condition.", ru: "Отвергнуть условие."}}

  kelbajar:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    comes: 1993-03-27
    when: 'crisis_open(karabakh_1992_94)'
    place: Kelbajar
    speaker: {office: commander, line: {en: "It is one valley. It would take a week.", ru: "Это одна долина. Это на неделю."}}
    title: {en: "Kelbajar", ru: "Кельбаджар"}
    text: {en: "Karabakh's commanders want your troops for an attack on Kelbajar, an Azerbaijani district of 60,000 people. It would give them a second road to Armenia. Turkey says that it will close its border if you attack.", ru: "Карабахские командиры просят ваши войска для удара по Кельбаджару, азербайджанскому району с 60 000 жителей. Это дало бы вторую дорогу в Армению. Турция предупреждает, что в ответ закроет границу."}
    stake: {en: "A stronger front, or a chance of peace", ru: "Прочный фронт или шанс на мир"}
    answers:
      take:
        title: {en: "Commit the troops", ru: "Дать войска"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "5,000 men have joined a fiercer war. Turkey has cut off trade. Baku will not forgive this.", ru: "5000 человек вступили в разгоревшуюся войну. Турция прекратила торговлю. Баку этого не простит."}
          home: 6
          do:
            - enlist: {of: karabakh_1992_94, men: 5000}
            - intensify: {of: karabakh_1992_94, by: 0.1}
            - pressure: {kind: trade_ban, from: TUR, on: ARM, strength: 0.5}
            - shift: {grievance: [AZE, ARM], by: 0.25}
      forbid:
        title: {en: "Forbid the attack", ru: "Запретить наступление"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Relations with Baku and Ankara are less bitter. Your own commanders call you a coward.", ru: "Отношения с Баку и Анкарой стали мягче. Ваши командиры зовут вас трусом."}
          home: -7
          do:
            - shift: {affinity: [ARM, AZE], by: 0.12, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.12, lasting: true}
    leave: {answer: forbid, says: {en: "Forbid the attack.", ru: "Запретить наступление."}}

  stepanakert-says-no:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    since: 1993-06-01
    until: 1993-10-31
    when: 'crisis_open(karabakh_1992_94) and at_war(ARM, AZE)'
    opens: true
    once: true
    place: Stepanakert
    speaker: {office: armed, called: {en: "Chairman in Stepanakert", ru: "Председатель из Степанакерта"}}
    title: {en: "Stepanakert says no", ru: "Степанакерт против"}
    text: {en: "Russia, Turkey and the United States propose a ceasefire. Baku has accepted. Karabakh's leaders refuse, because they think that they are winning. Only you can make them sign, by threatening to cut off their fuel.", ru: "Россия, Турция и США предлагают перемирие. Баку согласился. Руководители Карабаха отказываются: они считают, что побеждают. Заставить их подписать можете только вы, пригрозив оставить без горючего."}
    stake: {en: "Ending the war a year early", ru: "Закончить войну на год раньше"}
    answers:
      force:
        title: {en: "Make them sign", ru: "Заставить подписать"}
        act: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The war has stopped on today's lines. Baku is less hostile. At home you are called a traitor.", ru: "Война остановлена на нынешних рубежах. Баку менее враждебен. Дома вас зовут предателем."}
          home: -12
          do:
            - ceasefire: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {stability: ARM, by: -0.04}
      back:
        title: {en: "Stand by Stepanakert", ru: "Поддержать Степанакерт"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The war grows fiercer. Moscow resents the snub, and Washington has cooled.", ru: "Война ожесточается. Москва задета отказом, Вашингтон охладел."}
          home: 4
          do:
            - intensify: {of: karabakh_1992_94, by: 0.08}
            - shift: {grievance: [RUS, ARM], by: 0.08}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
    leave: {answer: back, says: {en: "Stand by Stepanakert.", ru: "Поддержать Степанакерт."}}

  the-reactor:
    bookmark: six-signatures
    seats: [ARM]
    calls: home
    since: 1993-03-01
    until: 1994-08-31
    once: true
    place: Metsamor
    speaker: {office: minister of energy, line: {en: "It is safe, as far as anybody has looked.", ru: "Он безопасен, насколько кто-либо смотрел."}}
    title: {en: "The reactor at Metsamor", ru: "Реактор в Мецаморе"}
    text: {en: "The nuclear plant was shut after the earthquake of 1988. Restarting it would end the blackouts. Only Russia will lend the money and supply the fuel. Washington offers aid if the plant stays shut.", ru: "Атомную станцию остановили после землетрясения 1988 года. Её запуск покончил бы с отключениями. Деньги и топливо готова дать только Россия. Вашингтон предлагает помощь, если станция останется закрытой."}
    stake: {en: "Light from Moscow, or aid from Washington", ru: "Свет от Москвы или помощь от Вашингтона"}
    answers:
      restart:
        title: {en: "Restart it with a Russian loan", ru: "Запустить на российский кредит"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Work has begun, and the country is calmer. You depend more on Russia and are in its debt.", ru: "Работы начались, в стране спокойнее. Вы больше зависите от России и должны ей."}
          home: 7
          do:
            - shift: {dependence: [ARM, RUS], by: 0.1, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [RUS, ARM], by: -0.15}
            - shift: {stability: ARM, by: 0.05}
      shut:
        title: {en: "Keep it shut and take the aid", ru: "Оставить закрытой и взять помощь"}
        act: aid
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Relations with Washington are better. People blame you for the dark evenings.", ru: "Отношения с Вашингтоном лучше. В тёмных вечерах люди винят вас."}
          home: -5
          do:
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
    leave: {answer: shut, says: {en: "Keep it shut and take the aid.", ru: "Оставить закрытой и взять помощь."}}

  a-bridge-at-meghri:
    bookmark: six-signatures
    seats: [ARM]
    calls: trust
    since: 1993-01-01
    until: 1994-08-31
    once: true
    place: Meghri
    speaker: {office: envoy, of: IRN, line: {en: "We are neighbours. You have few of those who trade.", ru: "Мы соседи. Торгующих у вас немного."}}
    title: {en: "A bridge to Iran", ru: "Мост в Иран"}
    text: {en: "Of your four neighbours only Iran has both peace and an open border. Tehran offers a permanent bridge over the Araks if you share the cost. Washington, which sends you wheat, asks you not to build it.", ru: "Из четырёх ваших соседей только у Ирана есть и мир, и открытая граница. Тегеран предлагает постоянный мост через Аракс, если вы разделите расходы. Вашингтон, который шлёт вам пшеницу, просит его не строить."}
    stake: {en: "A trade route that Moscow does not control", ru: "Торговый путь, неподвластный Москве"}
    answers:
      build:
        title: {en: "Build the bridge", ru: "Строить мост"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You are closer to Iran and depend less on Russia. Washington has cooled.", ru: "Вы ближе к Ирану и меньше зависите от России. Вашингтон охладел."}
          do:
            - shift: {affinity: [ARM, IRN], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.06, lasting: true}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
            - shift: {stability: ARM, by: 0.03}
      decline:
        title: {en: "Keep Washington happy", ru: "Не сердить Вашингтон"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Relations with Washington are better, with Tehran worse. Traders are disappointed.", ru: "Отношения с Вашингтоном лучше, с Тегераном хуже. Торговцы разочарованы."}
          home: -2
          do:
            - shift: {affinity: [ARM, USA], by: 0.08, lasting: true}
            - shift: {affinity: [ARM, IRN], by: -0.1, lasting: true}
    leave: {answer: decline, says: {en: "Keep Washington happy.", ru: "Не сердить Вашингтон."}}

  the-enemy-has-joined:
    bookmark: six-signatures
    seats: [ARM]
    calls: trust
    since: 1993-10-01
    until: 1994-08-31
    when: '(member(AZE, CSTO) or status(AZE, CSTO) == "signatory") and disputed(ARM, AZE)'
    past: {member: true}
    once: true
    place: Moscow
    speaker: {office: secretary general}
    title: {en: "Your enemy has signed too", ru: "Ваш враг тоже подписал"}
    text: {en: "Azerbaijan has signed the same treaty as you, so your allies are now its allies too. Moscow asks you to accept this quietly, and offers arms in return. Your parliament wants a public protest.", ru: "Азербайджан подписал тот же договор, что и вы, и ваши союзники теперь и его союзники. Москва просит принять это молча и предлагает взамен оружие. Парламент требует публичного протеста."}
    stake: {en: "What the treaty is still worth to you", ru: "Чего теперь стоит для вас договор"}
    answers:
      arms:
        title: {en: "Keep quiet and take the arms", ru: "Промолчать и взять оружие"}
        act: aid
        costs: {}
        days: 0
        works:
          says: {en: "Your army is stronger. Baku resents Moscow, and your public thinks less of the treaty.", ru: "Ваша армия сильнее. Баку в обиде на Москву, а ваши граждане хуже думают о договоре."}
          home: -3
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {grievance: [AZE, RUS], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
      protest:
        title: {en: "Protest in public", ru: "Протестовать публично"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The protest is popular. Moscow resents it, and the alliance is more divided.", ru: "Протест популярен. Москва недовольна, в союзе меньше единства."}
          home: 6
          do:
            - shift: {grievance: [RUS, ARM], by: 0.12}
            - shift: {cohesion: CSTO, by: -0.04}
      leave:
        title: {en: "Walk out of the treaty", ru: "Выйти из договора"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "You have left the treaty. Relations with Moscow are much worse, and Baku grows bolder.", ru: "Вы вышли из договора. Отношения с Москвой намного хуже, Баку смелеет."}
          home: 4
          do:
            - leave: {organisation: CSTO, state: ARM}
            - shift: {affinity: [ARM, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
    leave: {answer: arms, says: {en: "Keep quiet and take the arms.", ru: "Промолчать и взять оружие."}}

  men-in-between:
    bookmark: six-signatures
    seats: [ARM]
    calls: trust
    since: 1994-01-01
    until: 1994-04-30
    when: 'crisis_open(karabakh_1992_94) and member(ARM, CIS) and granted(karabakh_1992_94) < "peacekeepers"'
    once: true
    place: Moscow
    speaker: {office: chief of staff, of: RUS, line: {en: "Eighteen hundred men, in between. Ours, of course.", ru: "Тысяча восемьсот человек посередине. Наши, конечно."}}
    title: {en: "Peacekeepers for Karabakh", ru: "Миротворцы для Карабаха"}
    text: {en: "Moscow wants to place Commonwealth troops between the two armies, and asks you to support the plan. It would need a vote of the council. Washington wants an international force instead, but has no soldiers to offer.", ru: "Москва хочет поставить между двумя армиями войска Содружества и просит поддержать план. Потребуется голосование совета. Вашингтон предпочёл бы международные силы, но солдат не предлагает."}
    stake: {en: "Whose troops stand on the line", ru: "Чьи войска встанут на линии фронта"}
    answers:
      cis:
        title: {en: "Back Moscow's plan", ru: "Поддержать план Москвы"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have backed Commonwealth peacekeepers. Moscow owes you. Washington has cooled.", ru: "Вы поддержали миротворцев Содружества. Москва вам обязана. Вашингтон охладел."}
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: karabakh_1992_94}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {affinity: [ARM, USA], by: -0.08, lasting: true}
      west:
        title: {en: "Wait for an international force", ru: "Ждать международных сил"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Relations with Washington are better. Moscow resents your choice.", ru: "Отношения с Вашингтоном лучше. Москва недовольна вашим выбором."}
          do:
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.12}
    leave: {answer: west, says: {en: "Wait for an international force.", ru: "Ждать международных сил."}}

  four-signatures-by-fax:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    comes: 1994-05-09
    when: 'crisis_open(karabakh_1992_94) and at_war(ARM, AZE)'
    place: Moscow
    speaker: {office: envoy, of: RUS, called: {en: "Envoy from Moscow", ru: "Посланник из Москвы"}, line: {en: "Nobody has to meet anybody. It goes by fax.", ru: "Никому ни с кем встречаться не надо. Всё по факсу."}}
    title: {en: "A ceasefire by fax", ru: "Перемирие по факсу"}
    text: {en: "Both armies are exhausted. Moscow has drafted a ceasefire, and Baku has signed its copy and sent it by fax. It freezes the front and settles nothing. Your generals want one more summer of fighting.", ru: "Обе армии измотаны. Москва составила текст перемирия, Баку подписал свой экземпляр и отправил по факсу. Оно замораживает фронт и ничего не решает. Ваши генералы просят ещё одно лето войны."}
    stake: {en: "A frozen front, or a war with no end date", ru: "Замороженный фронт или война без срока"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: pledge
        costs: {}
        days: 0
        works:
          says: {en: "The guns are silent. The dispute remains, and you owe Moscow for its mediation.", ru: "Пушки молчат. Спор остаётся, а вы обязаны Москве за посредничество."}
          home: 5
          do:
            - ceasefire: {between: [ARM, AZE]}
            - shift: {debt: [ARM, RUS], by: 0.1}
            - shift: {debt: [RUS, ARM], by: -0.1}
      fight:
        title: {en: "Fight on", ru: "Воевать дальше"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The war goes on with 4,000 more of your men. Moscow is angry, and so are their mothers.", ru: "Война продолжается, на фронте ещё 4000 ваших солдат. Москва в гневе, их матери тоже."}
          home: -7
          do:
            - open_end: {of: karabakh_1992_94}
            - enlist: {of: karabakh_1992_94, men: 4000}
            - shift: {grievance: [RUS, ARM], by: 0.2}
    leave: {answer: sign, says: {en: "Sign.", ru: "Подписать."}}

  land-for-peace:
    bookmark: six-signatures
    seats: [ARM]
    calls: threat
    since: 1993-11-01
    until: 1994-08-31
    when: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    once: true
    place: Stepanakert
    speaker: {office: envoy, of: AZE}
    title: {en: "Land for peace", ru: "Земля в обмен на мир"}
    text: {en: "With the guns silent, mediators propose a treaty: the districts around Karabakh for Azerbaijan, self-rule and a guarded road for Karabakh. Baku will listen only if you showed restraint at Kelbajar. Your veterans oppose any deal.", ru: "Пушки молчат, и посредники предлагают договор: районы вокруг Карабаха Азербайджану, Карабаху самоуправление и охраняемая дорога. Баку станет слушать, только если вы сдержались в Кельбаджаре. Ветераны против любой сделки."}
    stake: {en: "Whether the next generation fights again", ru: "Придётся ли воевать следующему поколению"}
    answers:
      treaty:
        title: {en: "Offer the treaty", ru: "Предложить договор"}
        act: pledge
        costs: {influence: 3}
        days: 14
        chance: judged
        past: {answered: {kelbajar: forbid}}
        works:
          says: {en: "The dispute with Azerbaijan is settled. The veterans are in the streets against you.", ru: "Спор с Азербайджаном урегулирован. Ветераны вышли против вас на улицы."}
          home: -14
          do:
            - settle: {between: [ARM, AZE]}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.4, lasting: true}
            - shift: {stability: ARM, by: -0.08}
        fails:
          says: {en: "The dispute remains open. Your offer has leaked, and the veterans are furious.", ru: "Спор не решён. О вашем предложении узнали, ветераны в ярости."}
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.05, lasting: true}
      prisoners:
        title: {en: "Begin with an exchange of prisoners", ru: "Начать с обмена пленными"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Relations with Baku are a little less bitter. The dispute remains.", ru: "Отношения с Баку чуть мягче. Спор остаётся."}
          threat: -5
          do:
            - shift: {affinity: [ARM, AZE], by: 0.08, lasting: true}
      dig:
        title: {en: "Dig in", ru: "Окапываться"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is better prepared. Baku's resentment grows.", ru: "Ваша армия готова лучше. Обида Баку растёт."}
          home: 3
          do:
            - shift: {readiness: ARM, by: 0.06}
            - shift: {grievance: [AZE, ARM], by: 0.12}
    leave: {answer: dig, says: {en: "Dig in.", ru: "Окапываться."}}

  two-hundred-and-fifty-grams:
    bookmark: six-signatures
    seats: [ARM]
    calls: home
    since: 1992-12-01
    until: 1994-03-31
    when: 'month >= 11 or month <= 3'
    once: true
    minor: true
    place: Yerevan
    speaker: {office: envoy, called: {en: "Woman at the bakery", ru: "Женщина у пекарни"}, line: {en: "I have numbers on both hands. This one is for my neighbour.", ru: "У меня номера на обеих руках. Этот соседкин."}}
    title: {en: "250 grams a day", ru: "250 граммов в день"}
    text: {en: "Bread is rationed to a quarter of a kilo a head. People queue from four in the morning, with their number inked on the back of a hand. The bakers' cellars hold more flour than their books do.", ru: "Хлеба дают по четверти кило на человека. Очередь занимают с четырёх утра, номер пишут на руке. В подвалах у пекарей муки больше, чем в их отчётах."}
    stake: {en: "Who eats, and who sells", ru: "Кто ест, а кто торгует"}
    answers:
      cellars:
        title: {en: "Search the bakers' cellars", ru: "Обыскать подвалы пекарей"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The raid is popular. It found nine hundred sacks and one member of parliament.", ru: "Облава всем по душе. Нашли девятьсот мешков и одного депутата."}
          home: 4
      double:
        title: {en: "Double the ration until spring", ru: "Удвоить норму до весны"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The ration is half a kilo, and your government is more popular.", ru: "Норма теперь полкило, правительство стало популярнее."}
          home: 7
    leave: {answer: cellars, says: {en: "Search the bakers' cellars.", ru: "Обыскать подвалы пекарей."}}

  two-armies-one-square:
    bookmark: six-signatures
    seats: [TJK]
    calls: threat
    until: 1992-11-30
    when: 'crisis_open(tajik_civil_war)'
    opens: true
    once: true
    place: Dushanbe
    speaker: {office: commander, line: {en: "On the left square they pray. On the right one they load.", ru: "На левой площади молятся. На правой заряжают."}}
    title: {en: "Two halves of one country", ru: "Две половины одной страны"}
    text: {en: "The rival rallies in Dushanbe have become a civil war, and you have hardly any army. The Kulob militia will fight for you if you arm it. The opposition would lower its guns for a share of the ministries.", ru: "Два митинга в Душанбе переросли в гражданскую войну, а армии у вас почти нет. Кулябское ополчение будет воевать за вас, если его вооружить. Оппозиция готова стрелять меньше за долю в министерствах."}
    stake: {en: "Win the war, or limit it", ru: "Выиграть войну или сдержать её"}
    answers:
      militia:
        title: {en: "Arm the Kulob militia", ru: "Вооружить кулябское ополчение"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "3,000 militiamen have joined your side. The war is fiercer.", ru: "На вашу сторону встали 3000 ополченцев. Война стала ожесточённее."}
          do:
            - enlist: {of: tajik_civil_war, men: 3000}
            - intensify: {of: tajik_civil_war, by: 0.08}
      share:
        title: {en: "Give the opposition ministries", ru: "Дать оппозиции министерства"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The fighting has eased. Your own camp feels betrayed, and Tashkent is alarmed.", ru: "Бои поутихли. Ваш лагерь считает себя преданным, Ташкент встревожен."}
          home: -5
          do:
            - intensify: {of: tajik_civil_war, by: -0.15}
            - shift: {affinity: [TJK, UZB], by: -0.1, lasting: true}
    leave: {answer: militia, says: {en: "Arm the Kulob militia.", ru: "Вооружить кулябское ополчение."}}

  a-palace-on-a-cotton-farm:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    comes: 1992-11-16
    when: 'crisis_open(tajik_civil_war)'
    place: Khujand
    speaker: {office: envoy, called: {en: "Chairman of a cotton farm", ru: "Председатель колхоза"}, line: {en: "I had it built from a postcard of Peterhof.", ru: "Построил по открытке. На открытке был Петергоф."}}
    title: {en: "Parliament meets on a farm", ru: "Парламент заседает в колхозе"}
    text: {en: "The capital is unsafe, so parliament meets in a collective farm's palace near Khujand. Kulob has the guns and wants the key posts. Khujand has the factories and Tashkent's support, and wants the same posts.", ru: "В столице стреляют, и парламент собрался в колхозном дворце под Худжандом. У Куляба есть оружие, и он хочет главные посты. У Худжанда есть заводы и поддержка Ташкента, и он хочет те же посты."}
    stake: {en: "Which region your government rests on", ru: "На какой регион опирается власть"}
    answers:
      kulob:
        title: {en: "Give the posts to Kulob", ru: "Отдать посты Кулябу"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "2,000 more fighters are on your side. Tashkent resents the snub to its friends.", ru: "На вашей стороне ещё 2000 бойцов. Ташкент обижен за своих друзей."}
          do:
            - enlist: {of: tajik_civil_war, men: 2000}
            - shift: {grievance: [UZB, TJK], by: 0.15}
      khujand:
        title: {en: "Give the posts to Khujand", ru: "Отдать посты Худжанду"}
        act: home
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Tashkent owes you a favour. The armed south is restless.", ru: "Ташкент вам обязан. Вооружённый юг ропщет."}
          do:
            - shift: {debt: [UZB, TJK], by: 0.25}
            - shift: {affinity: [TJK, UZB], by: 0.1, lasting: true}
            - shift: {stability: TJK, by: -0.04}
      both:
        title: {en: "Invent enough posts for both", ru: "Придумать посты для всех"}
        act: home
        costs: {influence: 2, treasury: 1}
        days: 0
        works:
          says: {en: "You have eleven deputy prime ministers, and the country is a little steadier.", ru: "У вас одиннадцать вице-премьеров, и страна чуть устойчивее."}
          home: 2
          do:
            - shift: {stability: TJK, by: 0.05}
    leave: {answer: kulob, says: {en: "Give the posts to Kulob.", ru: "Отдать посты Кулябу."}}

  your-sons-his-boots:
    bookmark: six-signatures
    seats: [TJK]
    calls: trust
    since: 1992-10-01
    until: 1994-08-31
    when: 'base_open(base-201) and crisis_open(tajik_civil_war)'
    once: true
    place: Kulob
    speaker: {office: commander, of: RUS}
    title: {en: "The 201st Division", ru: "201-я дивизия"}
    text: {en: "Russia's 201st Division is the only real army in the country. It will guard your dams and airport if it may stay for good and recruit your young men. Tehran, which has the opposition's ear, wants it gone.", ru: "Российская 201-я дивизия — единственная настоящая армия в стране. Она возьмёт под охрану плотины и аэропорт, если сможет остаться навсегда и набирать вашу молодёжь. Тегеран, к которому прислушивается оппозиция, хочет её ухода."}
    stake: {en: "Russian protection, at Russia's price", ru: "Российская защита по российской цене"}
    answers:
      stay:
        title: {en: "Accept its terms", ru: "Принять её условия"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "2,500 of its men guard your side. Moscow owes you, but your own army has fewer recruits.", ru: "2500 её солдат охраняют ваши объекты. Москва вам обязана, но вашей армии не хватает призывников."}
          home: -3
          do:
            - enlist: {of: tajik_civil_war, men: 2500}
            - shift: {debt: [RUS, TJK], by: 0.2}
            - shift: {readiness: TJK, by: -0.05}
      go:
        title: {en: "Order the division out", ru: "Потребовать вывода дивизии"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "The base is closed, and the fighting eases. You have lost Moscow's friendship and gained Tehran's.", ru: "База закрыта, бои стихают. Вы потеряли дружбу Москвы и приобрели дружбу Тегерана."}
          home: 4
          do:
            - base: {base: base-201, state: close}
            - intensify: {of: tajik_civil_war, by: -0.15}
            - shift: {affinity: [TJK, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [TJK, IRN], by: 0.25, lasting: true}
      wait:
        title: {en: "Sign nothing", ru: "Ничего не подписывать"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The division stays in its barracks. Moscow resents your silence.", ru: "Дивизия остаётся в казармах. Москва недовольна вашим молчанием."}
          do:
            - shift: {grievance: [RUS, TJK], by: 0.08}
    leave: {answer: wait, says: {en: "Sign nothing.", ru: "Ничего не подписывать."}}

  helicopters-of-no-country:
    bookmark: six-signatures
    seats: [TJK]
    calls: threat
    since: 1992-12-01
    until: 1993-09-30
    when: 'crisis_open(tajik_civil_war)'
    once: true
    place: Gharm
    speaker: {office: commander, of: UZB, called: {en: "Colonel from Tashkent", ru: "Полковник из Ташкента"}, line: {en: "They are not ours. They will need our kerosene.", ru: "Они не наши. Керосин им нужен наш."}}
    title: {en: "Unmarked helicopters", ru: "Вертолёты без знаков"}
    text: {en: "Uzbekistan offers helicopters and troops, without markings, against the rebels in Gharm. It wants you to win before the passes open. In return it expects a say in who your ministers are.", ru: "Узбекистан предлагает вертолёты и солдат без опознавательных знаков против мятежников в Гарме. Он хочет, чтобы вы победили до открытия перевалов. Взамен он ждёт права голоса при выборе ваших министров."}
    stake: {en: "A quicker victory, and a second patron", ru: "Быстрая победа и второй покровитель"}
    answers:
      accept:
        title: {en: "Accept the help", ru: "Принять помощь"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "1,500 Uzbek soldiers fight on your side. You owe Tashkent, and your people dislike it.", ru: "На вашей стороне воюют 1500 узбекских солдат. Вы должны Ташкенту, и людям это не нравится."}
          home: -6
          do:
            - enlist: {of: tajik_civil_war, men: 1500}
            - shift: {debt: [TJK, UZB], by: 0.25}
            - shift: {debt: [UZB, TJK], by: -0.25}
            - shift: {affinity: [TJK, UZB], by: 0.08, lasting: true}
      refuse:
        title: {en: "Decline politely", ru: "Вежливо отказаться"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You choose your own ministers. Tashkent resents the refusal.", ru: "Министров вы выбираете сами. Ташкент обижен отказом."}
          home: 3
          do:
            - shift: {grievance: [UZB, TJK], by: 0.15}
    leave: {answer: refuse, says: {en: "Decline politely.", ru: "Вежливо отказаться."}}

  he-has-won-your-war:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    since: 1993-02-01
    until: 1994-08-31
    when: 'crisis_open(tajik_civil_war)'
    once: true
    place: Kulob
    speaker: {office: armed, called: {en: "A man with a people's front", ru: "Человек с народным фронтом"}, line: {en: "I learned to govern in prison. It is a good school.", ru: "Править я научился в тюрьме. Хорошая школа."}}
    title: {en: "The warlord's list", ru: "Список полевого командира"}
    text: {en: "Your strongest field commander has 8,000 fighters and a list of demands: the interior ministry and the cotton trade. You can pay his price, or pay his men to join the regular army.", ru: "У вашего сильнейшего полевого командира 8000 бойцов и список требований: МВД и торговля хлопком. Можно заплатить его цену или заплатить его людям, чтобы они перешли в регулярную армию."}
    stake: {en: "Who commands your forces", ru: "Кто командует вашими силами"}
    answers:
      ministry:
        title: {en: "Give him the ministry", ru: "Отдать ему министерство"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "He has sent 2,000 more men to the front. The state is weaker and less respected.", ru: "Он отправил на фронт ещё 2000 человек. Государство слабее, и его меньше уважают."}
          home: -3
          do:
            - enlist: {of: tajik_civil_war, men: 2000}
            - shift: {stability: TJK, by: -0.05}
      army:
        title: {en: "Buy his men for the army", ru: "Переманить его людей в армию"}
        act: arms
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: {en: "Your army is better organised, and the country is more stable.", ru: "Армия организована лучше, страна устойчивее."}
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {stability: TJK, by: 0.04}
    leave: {answer: ministry, says: {en: "Give him the ministry.", ru: "Отдать ему министерство."}}

  over-the-panj:
    bookmark: six-signatures
    seats: [TJK]
    calls: threat
    since: 1992-12-01
    until: 1994-02-28
    when: 'crisis_open(tajik_civil_war)'
    once: true
    place: Panj
    speaker: {office: commander, of: RUS, line: {en: "They swim over at night, on inner tubes. With their cows.", ru: "Плывут по ночам на камерах от шин. С коровами."}}
    title: {en: "Refugees across the Panj", ru: "Беженцы за Пянджем"}
    text: {en: "Some 60,000 people have fled to Afghanistan, where the rebels recruit their sons. An amnesty would bring many home and prepare the ground for peace talks. Your fighters have moved into their houses.", ru: "Около 60 000 человек бежали в Афганистан, где мятежники вербуют их сыновей. Амнистия вернула бы многих и подготовила бы почву для переговоров. В их домах уже живут ваши бойцы."}
    stake: {en: "Whether peace is possible later", ru: "Будет ли потом возможен мир"}
    answers:
      word:
        title: {en: "Declare an amnesty", ru: "Объявить амнистию"}
        act: pledge
        costs: {influence: 1, treasury: 1}
        days: 0
        works:
          says: {en: "The fighting has eased, and a peace treaty is now possible. Your fighters are angry.", ru: "Бои поутихли, мирный договор стал возможен. Ваши бойцы злы."}
          home: -5
          do:
            - intensify: {of: tajik_civil_war, by: -0.12}
            - shift: {affinity: [TJK, AFG], by: 0.08, lasting: true}
      seal:
        title: {en: "Seal the river", ru: "Закрыть реку"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your own camp approves. 1,500 refugees have joined the rebels.", ru: "Ваш лагерь доволен. 1500 беженцев ушли к мятежникам."}
          home: 4
          do:
            - enlist: {of: tajik_civil_war, side: challenger, men: 1500}
    leave: {answer: seal, says: {en: "Seal the river.", ru: "Закрыть реку."}}

  a-child-on-a-fish-scale:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    since: 1992-12-01
    until: 1994-03-31
    when: 'crisis_open(tajik_civil_war)'
    once: true
    place: Khorog
    speaker: {office: envoy, called: {en: "Doctor in Khorog", ru: "Врач из Хорога"}, line: {en: "The scale is for trout. It is accurate.", ru: "Весы для форели. Они точные."}}
    title: {en: "Hunger in the Pamirs", ru: "Голод на Памире"}
    text: {en: "The Pamirs sided with the opposition, and your commanders have closed the road there. Now 200,000 people are running out of flour. Kyrgyzstan offers its own road for relief convoys if you agree.", ru: "Памир поддержал оппозицию, и ваши командиры перекрыли туда дорогу. У 200 000 человек кончается мука. Кыргызстан предлагает свою дорогу для конвоев с помощью, если вы согласны."}
    stake: {en: "Feeding a province that opposed you", ru: "Кормить ли область, которая была против вас"}
    answers:
      open:
        title: {en: "Let the convoys through", ru: "Пропустить конвои"}
        act: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The fighting has eased, and relations with Bishkek are better. Your commanders grumble.", ru: "Бои поутихли, отношения с Бишкеком лучше. Ваши командиры ворчат."}
          home: -2
          do:
            - intensify: {of: tajik_civil_war, by: -0.08}
            - shift: {affinity: [TJK, KGZ], by: 0.12, lasting: true}
      closed:
        title: {en: "Keep the blockade", ru: "Сохранить блокаду"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "800 Pamiris have joined the rebels. Bishkek is appalled.", ru: "800 памирцев ушли к мятежникам. Бишкек возмущён."}
          home: 2
          do:
            - enlist: {of: tajik_civil_war, side: challenger, men: 800}
            - shift: {grievance: [KGZ, TJK], by: 0.12}
    leave: {answer: closed, says: {en: "Keep the blockade.", ru: "Сохранить блокаду."}}

  four-flags-for-the-river:
    bookmark: six-signatures
    seats: [TJK]
    calls: trust
    since: 1992-10-01
    until: 1993-07-31
    when: 'crisis_open(tajik_civil_war) and member(TJK, CIS) and granted(tajik_civil_war) < "peacekeepers"'
    opens: true
    once: true
    place: Tashkent
    speaker: {office: secretary general, line: {en: "Four states will send a battalion. Two have found it.", ru: "Четыре страны пошлют по батальону. Нашли две."}}
    title: {en: "Four flags for the river", ru: "Четыре флага на реке"}
    text: {en: "Russia, Uzbekistan, Kazakhstan and Kyrgyzstan are discussing a Commonwealth force for your country. Tashkent is eager; Almaty and Bishkek hesitate. You can press for a decision now, or first win over the doubters.", ru: "Россия, Узбекистан, Казахстан и Кыргызстан обсуждают силы Содружества для вашей страны. Ташкент за, Алма-Ата и Бишкек колеблются. Можно добиваться решения сейчас или сперва убедить сомневающихся."}
    stake: {en: "Peacekeepers soon, or surer votes later", ru: "Миротворцы скорее или голоса вернее"}
    answers:
      now:
        title: {en: "Press for a decision now", ru: "Добиваться решения сейчас"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have raised the question of peacekeepers. The opposition says that you have sold the country.", ru: "Вы поставили вопрос о миротворцах. Оппозиция говорит, что вы продали страну."}
          home: -3
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: tajik_civil_war}
      court:
        title: {en: "Send aluminium to the doubters", ru: "Послать сомневающимся алюминий"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Almaty and Bishkek each owe you a favour.", ru: "Алма-Ата и Бишкек вам обязаны."}
          do:
            - shift: {debt: [KAZ, TJK], by: 0.25}
            - shift: {debt: [KGZ, TJK], by: 0.25}
      wait:
        title: {en: "Leave it to them", ru: "Оставить решение им"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You look independent. Tashkent resents doing your lobbying for you.", ru: "Вы выглядите независимо. Ташкенту надоело хлопотать за вас."}
          home: 2
          do:
            - shift: {grievance: [UZB, TJK], by: 0.08}
    leave: {answer: wait, says: {en: "Leave it to them.", ru: "Оставить решение им."}}

  paid-in-cartridges:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    since: 1993-08-01
    until: 1994-08-31
    once: true
    place: Dushanbe
    speaker: {office: minister, called: {en: "Head of the central bank", ru: "Глава центрального банка"}, line: {en: "Moscow has called in the rouble. We have kept the old ones.", ru: "Москва отозвала рубль. Старые остались у нас."}}
    title: {en: "The last Soviet roubles", ru: "Последние советские рубли"}
    text: {en: "Your neighbours are printing their own money, and their old roubles arrive here by the wagon. Moscow will supply its new rouble if you pledge your dams and factories as security. A currency of your own would be costly.", ru: "Соседи печатают свои деньги, а их старые рубли везут к вам вагонами. Москва даст новый рубль под залог ваших плотин и заводов. Собственная валюта обойдётся дорого."}
    stake: {en: "Stable prices, or economic independence", ru: "Стабильные цены или экономическая независимость"}
    answers:
      rouble:
        title: {en: "Take the Russian rouble", ru: "Перейти на российский рубль"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "The country is steadier. You depend much more on Moscow and are in its debt.", ru: "Страна устойчивее. Вы намного больше зависите от Москвы и должны ей."}
          do:
            - shift: {dependence: [TJK, RUS], by: 0.12, lasting: true}
            - shift: {debt: [TJK, RUS], by: 0.2}
            - shift: {debt: [RUS, TJK], by: -0.2}
            - shift: {stability: TJK, by: 0.04}
      own:
        title: {en: "Print your own money", ru: "Напечатать свои деньги"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You depend less on Moscow. People like the notes, but the economy is shaken.", ru: "Вы меньше зависите от Москвы. Купюры людям нравятся, но экономику трясёт."}
          home: 6
          do:
            - shift: {dependence: [TJK, RUS], by: -0.1, lasting: true}
            - shift: {stability: TJK, by: -0.03}
    leave: {answer: rouble, says: {en: "Take the Russian rouble.", ru: "Перейти на российский рубль."}}

  a-battalion-would-like-to-know:
    bookmark: six-signatures
    seats: [TJK]
    calls: trust
    since: 1993-03-01
    until: 1994-08-31
    when: 'crisis_open(tajik_civil_war) and affinity(TJK, KGZ) > 0'
    once: true
    place: Khorog
    speaker: {office: commander, of: KGZ, called: {en: "Captain of the battalion from Bishkek", ru: "Капитан батальона из Бишкека"}, line: {en: "We hold the road. For whom, may I ask?", ru: "Дорогу мы держим. Можно узнать, для кого?"}}
    title: {en: "A battalion without coats", ru: "Батальон без шинелей"}
    text: {en: "Kyrgyzstan offers 300 men to guard the Pamir road. They have summer tents and one warm coat for every two soldiers. Bishkek's parliament will let them go only if you house and feed them.", ru: "Кыргызстан предлагает 300 человек для охраны памирской дороги. У них летние палатки и одна шинель на двоих. Парламент в Бишкеке отпустит их, только если кров и еду дадите вы."}
    stake: {en: "A small ally's willingness to help", ru: "Готовность малого союзника помогать"}
    answers:
      supply:
        title: {en: "House and feed them", ru: "Разместить и кормить"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "300 Kyrgyz soldiers have joined your side, and relations with Bishkek are better.", ru: "К вам присоединились 300 киргизских солдат, отношения с Бишкеком лучше."}
          do:
            - enlist: {of: tajik_civil_war, men: 300}
            - shift: {affinity: [TJK, KGZ], by: 0.12, lasting: true}
      no:
        title: {en: "Say that allies pay their own way", ru: "Ответить, что союзники платят сами"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You have saved the money. Bishkek resents you and thinks less of the alliance.", ru: "Деньги сэкономлены. Бишкек обижен на вас и хуже думает о союзе."}
          do:
            - shift: {grievance: [KGZ, TJK], by: 0.1}
            - shift: {opinion: [KGZ, CSTO], by: -0.05}
    leave: {answer: no, says: {en: "Say that allies pay their own way.", ru: "Ответить, что союзники платят сами."}}

  a-train-at-termez:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    since: 1993-04-01
    until: 1994-08-31
    once: true
    place: Tashkent
    speaker: {office: minister, of: UZB, called: {en: "Minister of Railways of Uzbekistan", ru: "Министр путей сообщения Узбекистана"}, line: {en: "Your only railway is a branch of mine.", ru: "Ваша единственная дорога – моя ветка."}}
    title: {en: "Your wheat is stuck at Termez", ru: "Ваша пшеница застряла в Термезе"}
    text: {en: "All your food comes by rail through Uzbekistan. Forty wagons of wheat have stood at Termez for two weeks. Tashkent wants a transit fee, and wants you to stop speaking of Samarkand as a Tajik city.", ru: "Всё продовольствие идёт к вам по железной дороге через Узбекистан. Сорок вагонов пшеницы две недели стоят в Термезе. Ташкент хочет плату за транзит и чтобы вы перестали называть Самарканд таджикским городом."}
    stake: {en: "Bread, pride and a neighbour's vote", ru: "Хлеб, гордость и голос соседа"}
    answers:
      pay:
        title: {en: "Pay, and drop the subject", ru: "Заплатить и закрыть тему"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Relations with Tashkent are better. Your poets are outraged.", ru: "Отношения с Ташкентом лучше. Ваши поэты возмущены."}
          home: -3
          do:
            - shift: {affinity: [TJK, UZB], by: 0.12, lasting: true}
      moscow:
        title: {en: "Complain to Moscow", ru: "Пожаловаться Москве"}
        act: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "You have used up a favour in Moscow. Tashkent resents both of you.", ru: "Вы потратили услугу Москвы. Ташкент обижен на вас обоих."}
          home: 4
          do:
            - shift: {debt: [TJK, RUS], by: 0.1}
            - shift: {debt: [RUS, TJK], by: -0.1}
            - shift: {grievance: [UZB, TJK], by: 0.1}
            - shift: {grievance: [UZB, RUS], by: 0.08}
    leave: {answer: pay, says: {en: "Pay, and drop the subject.", ru: "Заплатить и закрыть тему."}}

  you-know-the-man-opposite:
    bookmark: six-signatures
    seats: [TJK]
    calls: threat
    comes: 1994-04-05
    when: 'crisis_open(tajik_civil_war)'
    place: Moscow
    speaker: {office: armed, called: {en: "Man from the other bank", ru: "Человек с того берега"}, line: {en: "You printed my first poem. You cut the last verse.", ru: "Вы напечатали мои первые стихи. Без последней строфы."}}
    title: {en: "Peace talks in Moscow", ru: "Переговоры в Москве"}
    text: {en: "After two years of war you face the opposition across a table. It asks for a third of all government posts. It will trust a treaty only if you have already declared an amnesty for the refugees. Tashkent opposes any deal.", ru: "После двух лет войны вы сидите с оппозицией за одним столом. Она просит треть постов в правительстве. Договору она поверит, только если вы уже объявили амнистию беженцам. Ташкент против любой сделки."}
    stake: {en: "Ending the civil war three years early", ru: "Закончить гражданскую войну на три года раньше"}
    answers:
      peace:
        title: {en: "Share power", ru: "Разделить власть"}
        act: pledge
        costs: {influence: 3}
        days: 0
        past: {answered: {over-the-panj: word}}
        works:
          says: {en: "The civil war is over. Your commanders feel robbed, and Tashkent is angry.", ru: "Гражданская война окончена. Ваши командиры считают себя обобранными, Ташкент в гневе."}
          home: -10
          do:
            - end_crisis: {of: tajik_civil_war}
            - shift: {stability: TJK, by: 0.08}
            - shift: {grievance: [UZB, TJK], by: 0.25}
      truce:
        title: {en: "Offer only a truce", ru: "Предложить только перемирие"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The fighting has eased, but the war goes on.", ru: "Бои поутихли, но война продолжается."}
          home: -2
          do:
            - intensify: {of: tajik_civil_war, by: -0.12}
      walk:
        title: {en: "Walk out", ru: "Уйти с переговоров"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The war is fiercer. Moscow resents the wasted effort; Tashkent approves.", ru: "Война ожесточилась. Москве жаль потраченных сил, Ташкент одобряет."}
          home: 3
          do:
            - intensify: {of: tajik_civil_war, by: 0.1}
            - shift: {grievance: [RUS, TJK], by: 0.12}
            - shift: {affinity: [TJK, UZB], by: 0.08, lasting: true}
    leave: {answer: walk, says: {en: "Walk out.", ru: "Уйти с переговоров."}}

  the-lion-of-dushanbe:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    until: 1993-06-30
    when: 'crisis_open(tajik_civil_war)'
    once: true
    minor: true
    place: Dushanbe
    speaker: {office: envoy, called: {en: "Keeper at the zoo", ru: "Смотритель зоопарка"}, line: {en: "He is called Murad. He eats what I eat. It is not much.", ru: "Его зовут Мурад. Ест, что и я. Это немного."}}
    title: {en: "The lion of Dushanbe", ru: "Душанбинский лев"}
    text: {en: "The zoo lies between the front lines. The deer have been eaten, by both sides. Only the lion is left, with a keeper who brings him half of his own ration. The whole city asks after the lion each morning.", ru: "Зоопарк оказался между позициями. Оленей съели, причём обе стороны. Остался только лев и смотритель, который отдаёт ему половину пайка. Весь город каждое утро спрашивает, как там лев."}
    stake: {en: "The one thing on which the city agrees", ru: "Единственное, в чём город согласен"}
    answers:
      ration:
        title: {en: "Put the lion on army rations", ru: "Поставить льва на довольствие"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "He is listed as a captain. It is your most popular decree.", ru: "Он числится капитаном. Это ваш самый популярный указ."}
          home: 4
      hour:
        title: {en: "Arrange a daily truce for feeding", ru: "Договориться о перемирии на кормёжку"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Nobody shoots at noon, and you get the credit.", ru: "В полдень никто не стреляет, и это ставят в заслугу вам."}
          home: 3
    leave: {answer: hour, says: {en: "Arrange a daily truce for feeding.", ru: "Договориться о перемирии на кормёжку."}}

  an-army-without-a-country:
    bookmark: six-signatures
    seats: [RUS]
    calls: threat
    until: 1993-03-31
    opens: true
    once: true
    place: Gyumri
    speaker: {office: minister, called: {en: "Minister of Defence", ru: "Министр обороны"}}
    title: {en: "An army stranded abroad", ru: "Армия, оставшаяся за границей"}
    text: {en: "Half a million of your soldiers woke up in foreign countries, with their tanks and families. Keeping them there costs money and keeps the neighbours dependent. Bringing those in Georgia home would end a quarrel and a hold on Tbilisi.", ru: "Полмиллиона ваших солдат проснулись за границей, с танками и семьями. Содержать их там дорого, зато соседи от вас зависят. Вывод войск из Грузии снимет повод для ссоры, но и рычаг влияния на Тбилиси."}
    stake: {en: "Your military presence in the south", ru: "Ваше военное присутствие на юге"}
    answers:
      stay:
        title: {en: "Pay to keep them all in place", ru: "Оставить всех на местах и платить"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Armenia and Tajikistan owe you for the protection. Georgia resents the garrisons.", ru: "Армения и Таджикистан обязаны вам за защиту. Грузию гарнизоны раздражают."}
          do:
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
            - shift: {grievance: [GEO, RUS], by: 0.1}
      home:
        title: {en: "Withdraw from Georgia", ru: "Вывести войска из Грузии"}
        act: arms
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your bases in Georgia are closed, and relations are much better. The officers are bitter.", ru: "Ваши базы в Грузии закрыты, отношения намного лучше. Офицеры озлоблены."}
          home: -6
          do:
            - base: {base: georgian-bases, state: close}
            - shift: {affinity: [RUS, GEO], by: 0.3, lasting: true}
            - shift: {dependence: [GEO, RUS], by: -0.1, lasting: true}
      drift:
        title: {en: "Let them fend for themselves", ru: "Пусть выживают сами"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Unpaid garrisons sell their weapons. Your army is less ready, and Baku is bolder.", ru: "Гарнизоны без жалованья распродают оружие. Армия готова хуже, Баку смелеет."}
          do:
            - shift: {readiness: RUS, by: -0.06}
            - shift: {boldness: AZE, by: 0.08}
    leave: {answer: drift, says: {en: "Let them fend for themselves.", ru: "Пусть выживают сами."}}

  four-lines:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1992-10-01
    until: 1993-08-31
    when: 'crisis_open(karabakh_1992_94)'
    past: {member: true}
    once: true
    place: Yerevan
    speaker: {office: foreign minister, of: ARM, line: {en: "It is four lines long. We have read them to the soldiers.", ru: "Там четыре строчки. Мы прочли их солдатам."}}
    title: {en: "Does Article 4 cover Karabakh?", ru: "Касается ли статья 4 Карабаха?"}
    text: {en: "The treaty that you drafted says that an attack on one is an attack on all. Armenia is at war and asks whether you meant it. Azerbaijan, which you hope to bring into the treaty, is waiting for the same answer.", ru: "В договоре, который вы написали, сказано: нападение на одного есть нападение на всех. Армения воюет и спрашивает, всерьёз ли это. Азербайджан, который вы надеетесь привлечь в договор, ждёт того же ответа."}
    stake: {en: "An ally you have, or one you want", ru: "Союзник, который есть, или тот, которого хочется"}
    answers:
      armenia:
        title: {en: "Arm Armenia", ru: "Вооружить Армению"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Armenia's army is stronger, and the treaty more credible. Baku has turned away from you.", ru: "Армия Армении сильнее, договору больше верят. Баку отвернулся от вас."}
          do:
            - shift: {readiness: ARM, by: 0.1}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {debt: [ARM, RUS], by: 0.2}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
      neutral:
        title: {en: "Say that Karabakh is not covered", ru: "Заявить, что Карабаха это не касается"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Relations with Baku are better. Armenia is disappointed in the treaty, which is less credible.", ru: "Отношения с Баку лучше. Армения разочарована в договоре, ему меньше верят."}
          do:
            - shift: {affinity: [RUS, AZE], by: 0.15, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {credibility: CSTO, by: -0.05}
      both:
        title: {en: "Sell arms to both", ru: "Продавать оружие обоим"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "The war is fiercer and profitable. Both sides resent you.", ru: "Война стала ожесточённее и приносит доход. Обе стороны на вас в обиде."}
          do:
            - intensify: {of: karabakh_1992_94, by: 0.1}
            - shift: {grievance: [ARM, RUS], by: 0.12}
            - shift: {grievance: [AZE, RUS], by: 0.12}
    leave: {answer: neutral, says: {en: "Say that Karabakh is not covered.", ru: "Заявить, что Карабаха это не касается."}}

  one-rouble-fifteen-hands:
    bookmark: six-signatures
    seats: [RUS]
    calls: home
    since: 1993-02-01
    until: 1993-11-30
    once: true
    place: Moscow
    speaker: {office: minister, called: {en: "Head of the central bank", ru: "Глава центрального банка"}, line: {en: "I print the money. Fourteen others lend it out.", ru: "Деньги печатаю я. В долг дают ещё четырнадцать."}}
    title: {en: "One rouble, many central banks", ru: "Один рубль и много центробанков"}
    text: {en: "The former republics issue credit in your roubles, and your prices rise by a quarter each month. Your bankers want to push them out of the rouble zone. Kazakhstan and Uzbekistan ask to stay in.", ru: "Бывшие республики выдают кредиты в ваших рублях, и цены у вас растут на четверть в месяц. Банкиры хотят вытолкнуть их из рублёвой зоны. Казахстан и Узбекистан просят их оставить."}
    stake: {en: "Your inflation, or their loyalty", ru: "Ваша инфляция или их лояльность"}
    answers:
      expel:
        title: {en: "End the rouble zone", ru: "Покончить с рублёвой зоной"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Russia is steadier. Almaty and Tashkent resent being pushed out.", ru: "Россия устойчивее. Алма-Ата и Ташкент обижены тем, что их вытолкнули."}
          home: 3
          do:
            - shift: {stability: RUS, by: 0.04}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.2}
      keep:
        title: {en: "Keep them in, at your expense", ru: "Оставить их за свой счёт"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Kazakhstan and Uzbekistan are closer to you. Your pensioners pay for it.", ru: "Казахстан и Узбекистан стали к вам ближе. Платят за это ваши пенсионеры."}
          home: -6
          do:
            - shift: {affinity: [RUS, KAZ], by: 0.12, lasting: true}
            - shift: {affinity: [RUS, UZB], by: 0.15, lasting: true}
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
    leave: {answer: expel, says: {en: "End the rouble zone.", ru: "Покончить с рублёвой зоной."}}

  peacekeepers-with-an-interest:
    bookmark: six-signatures
    seats: [RUS]
    calls: threat
    since: 1992-10-01
    until: 1993-08-31
    when: 'fired(abkhazia_1992) and not fired(sukhumi_1993)'
    once: true
    place: Sukhumi
    speaker: {office: envoy, of: GEO, line: {en: "Your peacekeepers shoot very well. That is our complaint.", ru: "Ваши миротворцы отлично стреляют. На это и жалуемся."}}
    title: {en: "Whose aircraft over Abkhazia?", ru: "Чьи самолёты над Абхазией?"}
    text: {en: "Unmarked aircraft from your airfield have bombed Georgian positions. Your generals are helping the Abkhaz without orders. A beaten Georgia would need you, and hate you. Stopping the generals means a fight with your own army.", ru: "Самолёты без знаков с вашего аэродрома бомбили грузинские позиции. Ваши генералы помогают абхазам без приказа. Разбитая Грузия будет в вас нуждаться и вас ненавидеть. Остановить генералов значит поссориться со своей армией."}
    stake: {en: "Georgia as a friend, or as a dependant", ru: "Грузия как друг или как зависимый"}
    answers:
      stop:
        title: {en: "Ground the aircraft", ru: "Запретить вылеты"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Georgia is steadier and much friendlier. Your nationalists are furious.", ru: "Грузия устойчивее и намного дружелюбнее. Ваши националисты в ярости."}
          home: -6
          do:
            - cancel: {event: sukhumi_1993}
            - shift: {stability: GEO, by: 0.08}
            - shift: {affinity: [RUS, GEO], by: 0.2, lasting: true}
      allow:
        title: {en: "Look the other way", ru: "Закрыть глаза"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Georgia is weaker, more dependent on you and more resentful.", ru: "Грузия слабее, больше от вас зависит и сильнее обижена."}
          home: 2
          do:
            - shift: {stability: GEO, by: -0.06}
            - shift: {dependence: [GEO, RUS], by: 0.1, lasting: true}
            - shift: {grievance: [GEO, RUS], by: 0.15}
    leave: {answer: allow, says: {en: "Look the other way.", ru: "Закрыть глаза."}}

  three-hundred-ships:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1992-11-01
    until: 1994-08-31
    when: 'base_open(sevastopol)'
    once: true
    place: Sevastopol
    speaker: {office: commander, called: {en: "Captain of half a frigate", ru: "Капитан половины фрегата"}, line: {en: "The bow has sworn to Kyiv. I sleep astern.", ru: "Нос присягнул Киеву. Я сплю на корме."}}
    title: {en: "Who owns the Black Sea Fleet?", ru: "Чей Черноморский флот?"}
    text: {en: "Russia and Ukraine both claim the fleet at Sevastopol. Kyiv offers to divide the ships and lease you the port if you write off its gas debt. Your parliament wants to declare the city Russian.", ru: "На флот в Севастополе претендуют и Россия, и Украина. Киев предлагает поделить корабли и сдать вам порт в аренду, если вы спишете долг за газ. Ваш парламент хочет объявить город российским."}
    stake: {en: "Relations with Ukraine for decades", ru: "Отношения с Украиной на десятилетия"}
    answers:
      lease:
        title: {en: "Divide the fleet and lease the port", ru: "Поделить флот и арендовать порт"}
        act: money
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: {en: "Relations with Ukraine are much better. Parliament accuses you of selling Sevastopol.", ru: "Отношения с Украиной намного лучше. Парламент обвиняет вас в продаже Севастополя."}
          home: -6
          do:
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {debt: [UKR, RUS], by: 0.15}
      yours:
        title: {en: "Let parliament claim the city", ru: "Позволить парламенту заявить права"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The claim is popular. Ukraine has turned away, and Kazakhstan fears for its own north.", ru: "Заявление популярно. Украина отвернулась, а Казахстан боится за свой север."}
          home: 6
          do:
            - shift: {affinity: [RUS, UKR], by: -0.2, lasting: true}
            - shift: {grievance: [UKR, RUS], by: 0.15}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
    leave: {answer: yours, says: {en: "Let parliament claim the city.", ru: "Позволить парламенту заявить права."}}

  a-general-on-the-radio:
    bookmark: six-signatures
    seats: [RUS]
    calls: threat
    since: 1993-01-01
    until: 1994-08-31
    when: 'disputed(RUS, MDA)'
    once: true
    place: Tiraspol
    speaker: {office: commander, called: {en: "General on the Dniester", ru: "Генерал на Днестре"}, line: {en: "I obey Moscow. I am waiting for it to say something.", ru: "Москве я подчиняюсь. Жду, когда она что-нибудь скажет."}}
    title: {en: "The 14th Army on the Dniester", ru: "14-я армия на Днестре"}
    text: {en: "Your general in Transnistria stopped a war without asking you and is now more popular than you are. Moldova offers a full settlement if his army leaves. He says on the radio that it will not.", ru: "Ваш генерал в Приднестровье остановил войну, не спросив вас, и теперь популярнее вас. Молдова предлагает полное урегулирование, если его армия уйдёт. Он говорит по радио, что она не уйдёт."}
    stake: {en: "A settled dispute, or a foothold", ru: "Решённый спор или плацдарм"}
    answers:
      withdraw:
        title: {en: "Recall him and settle with Moldova", ru: "Отозвать его и договориться"}
        act: law
        costs: {influence: 2, treasury: 1}
        days: 0
        works:
          says: {en: "The dispute with Moldova is settled, and relations are much better. The army resents you.", ru: "Спор с Молдовой урегулирован, отношения намного лучше. Армия вами недовольна."}
          home: -8
          do:
            - settle: {between: [RUS, MDA]}
            - shift: {affinity: [RUS, MDA], by: 0.3, lasting: true}
      keep:
        title: {en: "Promote him and keep the army there", ru: "Повысить его и оставить армию"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The decision is popular. Moldova and Ukraine resent it.", ru: "Решение популярно. Молдова и Украина недовольны."}
          home: 3
          do:
            - shift: {grievance: [MDA, RUS], by: 0.15}
            - shift: {grievance: [UKR, RUS], by: 0.06}
    leave: {answer: keep, says: {en: "Promote him and keep the army there.", ru: "Повысить его и оставить армию."}}

  twenty-five-on-the-panj:
    bookmark: six-signatures
    seats: [RUS]
    calls: threat
    comes: 1993-07-14
    when: 'fired(tajik_border_1993) and crisis_open(tajik_civil_war)'
    place: Panj
    speaker: {office: commander, line: {en: "They came at four, over the river. We had sixty rounds each.", ru: "Пришли в четыре, через реку. У нас было по шестьдесят патронов."}}
    title: {en: "Border post 12", ru: "Двенадцатая застава"}
    text: {en: "Fighters from Afghanistan have attacked a Russian border post in Tajikistan and killed 25 men. Your public asks why its sons guard another country's river. Central Asia is watching whether you stay.", ru: "Боевики из Афганистана напали на российскую заставу в Таджикистане и убили 25 человек. Дома спрашивают, почему наши сыновья охраняют чужую реку. Средняя Азия смотрит, останетесь ли вы."}
    stake: {en: "Whether Russia defends Central Asia", ru: "Защищает ли Россия Среднюю Азию"}
    answers:
      reinforce:
        title: {en: "Send 4,000 more troops", ru: "Послать ещё 4000 солдат"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "4,000 troops have joined the Tajik government's side. The treaty is more credible.", ru: "4000 солдат встали на сторону таджикского правительства. Договору больше верят."}
          home: -4
          do:
            - enlist: {of: tajik_civil_war, men: 4000}
            - shift: {credibility: CSTO, by: 0.06}
            - shift: {debt: [TJK, RUS], by: 0.25}
            - shift: {engaged: RUS, by: 0.05}
      share:
        title: {en: "Ask the Commonwealth to share the load", ru: "Предложить Содружеству разделить ношу"}
        act: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "You have proposed a joint force. Almaty and Bishkek resent being pressed.", ru: "Вы предложили общие силы. Алма-Ата и Бишкек недовольны нажимом."}
          do:
            - offer_peacekeepers: {organisation: CIS, crisis: tajik_civil_war}
            - shift: {grievance: [KAZ, RUS], by: 0.06}
            - shift: {grievance: [KGZ, RUS], by: 0.06}
      leave:
        title: {en: "Bring everybody home", ru: "Вернуть всех домой"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your base in Tajikistan is closed. Dushanbe and Tashkent have lost faith in the treaty.", ru: "Ваша база в Таджикистане закрыта. Душанбе и Ташкент разуверились в договоре."}
          home: 8
          do:
            - base: {base: base-201, state: close}
            - shift: {grievance_with: [TJK, CSTO], by: 0.35}
            - shift: {grievance_with: [UZB, CSTO], by: 0.2}
            - shift: {credibility: CSTO, by: -0.1}
    leave: {answer: share, says: {en: "Ask the Commonwealth to share the load.", ru: "Предложить Содружеству разделить ношу."}}

  a-price-for-baku:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1993-07-01
    until: 1993-09-30
    when: 'status(AZE, CSTO) == "outside" and fired(aliyev_1993)'
    opens: true
    once: true
    place: Baku
    speaker: {office: ambassador, of: AZE}
    title: {en: "Baku names its price", ru: "Баку называет цену"}
    text: {en: "Azerbaijan's new leader is considering your treaty, and you plan to invite him in September. He wants Russia to stop supplying Armenia. Yerevan asks you not to invite its enemy at all.", ru: "Новый руководитель Азербайджана присматривается к вашему договору, и в сентябре вы собираетесь его пригласить. Он хочет, чтобы Россия перестала снабжать Армению. Ереван просит вовсе не приглашать его врага."}
    stake: {en: "Azerbaijan's signature", ru: "Подпись Азербайджана"}
    answers:
      court:
        title: {en: "Cut supplies to Armenia", ru: "Урезать поставки Армении"}
        act: pledge
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Baku is much friendlier. Armenia's army is weaker, and Yerevan resents you.", ru: "Баку намного дружелюбнее. Армия Армении слабее, Ереван на вас в обиде."}
          do:
            - shift: {affinity: [RUS, AZE], by: 0.25, lasting: true}
            - shift: {readiness: ARM, by: -0.08}
            - shift: {grievance: [ARM, RUS], by: 0.2}
      drop:
        title: {en: "Withdraw the invitation", ru: "Отказаться от приглашения"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Baku will not be invited, and moves closer to Turkey. Armenia owes you.", ru: "Баку не пригласят, и он сближается с Турцией. Армения вам обязана."}
          do:
            - cancel: {event: aze_invited_1993}
            - shift: {affinity: [AZE, TUR], by: 0.15, lasting: true}
            - shift: {affinity: [RUS, AZE], by: -0.12, lasting: true}
            - shift: {debt: [ARM, RUS], by: 0.25}
      plain:
        title: {en: "Invite him, and promise nothing", ru: "Пригласить, ничего не обещая"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Both Baku and Yerevan are a little disappointed in you.", ru: "И Баку, и Ереван слегка в вас разочарованы."}
          do:
            - shift: {grievance: [AZE, RUS], by: 0.06}
            - shift: {grievance: [ARM, RUS], by: 0.06}
    leave: {answer: plain, says: {en: "Invite him, and promise nothing.", ru: "Пригласить, ничего не обещая."}}

  a-signature-from-tbilisi:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1993-10-01
    until: 1993-11-30
    when: 'status(GEO, CSTO) == "outside"'
    opens: true
    once: true
    place: Tbilisi
    speaker: {office: president, of: GEO, called: {en: "Envoy from Tbilisi", ru: "Посланник из Тбилиси"}, line: {en: "We are on our knees. From here one sees your boots.", ru: "Мы на коленях. Отсюда видно ваши сапоги."}}
    title: {en: "Georgia asks for rescue", ru: "Грузия просит о спасении"}
    text: {en: "Rebels loyal to Georgia's ousted president have cut the railway to Tbilisi. The government asks for your marines, and hints that it could sign your treaty. Washington is watching what you charge.", ru: "Мятежники, верные свергнутому президенту Грузии, перерезали железную дорогу на Тбилиси. Правительство просит вашу морскую пехоту и намекает, что может подписать договор. Вашингтон следит, какую цену вы назначите."}
    stake: {en: "Georgia's signature, and how long it lasts", ru: "Подпись Грузии и надолго ли она"}
    answers:
      help:
        title: {en: "Help first, then invite", ru: "Сначала помочь, потом пригласить"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Georgia is steadier and friendlier, and has your invitation to the treaty.", ru: "Грузия устойчивее, дружелюбнее и получила приглашение в договор."}
          do:
            - shift: {stability: GEO, by: 0.08}
            - shift: {affinity: [RUS, GEO], by: 0.2, lasting: true}
            - invite: {organisation: CSTO, state: GEO}
      terms:
        title: {en: "Demand the signature first", ru: "Сначала потребовать подпись"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Georgia has your invitation. It depends on you more and resents it. Washington has cooled.", ru: "Грузия получила приглашение. Она больше зависит от вас и обижена. Вашингтон охладел."}
          do:
            - shift: {dependence: [GEO, RUS], by: 0.2, lasting: true}
            - shift: {grievance: [GEO, RUS], by: 0.12}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
            - invite: {organisation: CSTO, state: GEO}
      refuse:
        title: {en: "Stay out of it", ru: "Не вмешиваться"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Georgia is less stable, and will not be invited this winter.", ru: "Грузия менее устойчива, и этой зимой её не пригласят."}
          home: 2
          do:
            - shift: {stability: GEO, by: -0.06}
            - cancel: {event: geo_invited_1993}
    leave: {answer: refuse, says: {en: "Stay out of it.", ru: "Не вмешиваться."}}

  minsk-waits-for-an-answer:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1993-04-01
    until: 1993-12-31
    when: 'status(BLR, CSTO) == "outside"'
    once: true
    place: Minsk
    speaker: {office: foreign minister, of: BLR}
    title: {en: "Belarus wants to stay neutral", ru: "Беларусь хочет нейтралитета"}
    text: {en: "Belarus has declared neutrality and has not signed your treaty. Its prime minister would sign to get cheap gas for the factories; the head of its parliament is against. Belarus is already behind with its gas bill.", ru: "Беларусь объявила нейтралитет и не подписала ваш договор. Премьер подписал бы ради дешёвого газа для заводов, глава парламента против. За газ Беларусь уже задолжала."}
    stake: {en: "Belarus's signature", ru: "Подпись Беларуси"}
    answers:
      gas:
        title: {en: "Offer cheap gas and invite it", ru: "Дать дешёвый газ и пригласить"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Belarus has cheap gas and your invitation to the treaty.", ru: "У Беларуси дешёвый газ и приглашение в договор."}
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {affinity: [RUS, BLR], by: 0.1, lasting: true}
            - invite: {organisation: CSTO, state: BLR}
      bill:
        title: {en: "Collect the gas debt", ru: "Взыскать долг за газ"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "You have cut the gas. Minsk resents it.", ru: "Вы урезали газ. Минск обижен."}
          do:
            - pressure: {kind: gas_cut, from: RUS, on: BLR, strength: 0.4}
            - shift: {grievance: [BLR, RUS], by: 0.15}
    leave: {answer: bill, says: {en: "Collect the gas debt.", ru: "Взыскать долг за газ."}}

  the-parliament-has-a-kitchen:
    bookmark: six-signatures
    seats: [RUS]
    calls: home
    comes: 1993-09-23
    place: Moscow
    speaker: {office: president, called: {en: "Speaker of the parliament", ru: "Спикер парламента"}, line: {en: "You have dissolved us. We have dissolved you. It is raining.", ru: "Вы распустили нас. Мы вас. Идёт дождь."}}
    title: {en: "Two governments in Moscow", ru: "Две власти в Москве"}
    text: {en: "You have dissolved parliament, and parliament has deposed you. Its defenders are armed. The army will act only on a written order. The regions propose early elections for both sides.", ru: "Вы распустили парламент, а парламент отрешил вас. Его защитники вооружены. Армия выступит только по письменному приказу. Регионы предлагают досрочные выборы для обеих сторон."}
    stake: {en: "What you will owe the generals", ru: "Чем вы будете обязаны генералам"}
    answers:
      tanks:
        title: {en: "Give the army its written order", ru: "Дать армии письменный приказ"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The generals now have a say, and Russia is readier to use force. Many voters will not forgive you.", ru: "Теперь у генералов есть голос, и Россия охотнее применяет силу. Многие избиратели вас не простят."}
          home: -8
          do:
            - shift: {boldness: RUS, by: 0.2}
            - shift: {stability: RUS, by: 0.04}
      vote:
        title: {en: "Accept elections for both", ru: "Согласиться на выборы для всех"}
        act: law
        costs: {influence: 3}
        days: 0
        works:
          says: {en: "You have gained respect at home and in Washington. The state is weaker for now.", ru: "Вас больше уважают дома и в Вашингтоне. Государство пока слабее."}
          home: 8
          do:
            - cancel: {event: moscow_1993}
            - shift: {stability: RUS, by: -0.04}
            - shift: {boldness: RUS, by: -0.1}
            - shift: {affinity: [RUS, USA], by: 0.1, lasting: true}
    leave: {answer: tanks, says: {en: "Give the army its written order.", ru: "Дать армии письменный приказ."}}

  rent-for-the-sky:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1993-09-01
    until: 1994-08-31
    when: 'base_open(baikonur)'
    once: true
    place: Baikonur
    speaker: {office: envoy, of: KAZ, called: {en: "Envoy from Almaty", ru: "Посланник из Алма-Аты"}, line: {en: "The steppe is ours. Your sky begins at the gate.", ru: "Степь наша. Ваше небо начинается за воротами."}}
    title: {en: "Rent for Baikonur", ru: "Аренда Байконура"}
    text: {en: "Your spaceport is now in Kazakhstan, which asks for 115 million dollars a year. You could pay, or set the rent against Kazakhstan's debts and pay nothing. Almaty is your most important vote in the council.", ru: "Ваш космодром теперь в Казахстане, и тот просит 115 миллионов долларов в год. Можно платить, а можно зачесть аренду в счёт казахстанских долгов и не платить ничего. Голос Алма-Аты в совете для вас самый важный."}
    stake: {en: "Kazakhstan's goodwill", ru: "Расположение Казахстана"}
    answers:
      pay:
        title: {en: "Pay the rent", ru: "Платить аренду"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Kazakhstan is closer to you and owes you a favour.", ru: "Казахстан стал ближе и обязан вам."}
          do:
            - shift: {affinity: [RUS, KAZ], by: 0.12, lasting: true}
            - shift: {debt: [KAZ, RUS], by: 0.2}
      offset:
        title: {en: "Set it against their debts", ru: "Зачесть в счёт долгов"}
        act: money
        costs: {}
        days: 0
        works:
          says: {en: "You pay nothing. Kazakhstan resents it and looks to Washington.", ru: "Вы ничего не платите. Казахстан обижен и смотрит на Вашингтон."}
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {affinity: [KAZ, USA], by: 0.08, lasting: true}
    leave: {answer: offset, says: {en: "Set it against their debts.", ru: "Зачесть в счёт долгов."}}

  a-marshal-without-an-army:
    bookmark: six-signatures
    seats: [RUS]
    calls: trust
    since: 1993-06-01
    until: 1994-03-31
    past: {member: true}
    once: true
    place: Moscow
    speaker: {office: commander, called: {en: "Marshal of the Commonwealth", ru: "Маршал Содружества"}, line: {en: "I command everybody. Please tell somebody.", ru: "Я командую всеми. Передайте кому-нибудь."}}
    title: {en: "A marshal without an army", ru: "Маршал без армии"}
    text: {en: "The Commonwealth's joint command has a marshal, a building and no troops. He asks for a real joint staff, paid for by Russia. Your own defence ministry wants the money and the building. Tashkent distrusts any command in Moscow.", ru: "У объединённого командования Содружества есть маршал и здание, но нет войск. Он просит настоящий общий штаб за счёт России. Ваше министерство обороны хочет и деньги, и здание. Ташкент не доверяет командованию в Москве."}
    stake: {en: "A joint army, or a Russian one", ru: "Общая армия или российская"}
    answers:
      staff:
        title: {en: "Pay for a joint staff", ru: "Оплатить общий штаб"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "The allied armies work together better, and the treaty is more credible. Tashkent is uneasy.", ru: "Армии союзников взаимодействуют лучше, договору больше верят. Ташкент встревожен."}
          do:
            - shift: {interoperability: CSTO, by: 0.1}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {grievance_with: [UZB, CSTO], by: 0.08}
      abolish:
        title: {en: "Abolish the command", ru: "Упразднить командование"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Your own army is readier. The allied armies are drifting apart.", ru: "Ваша армия готова лучше. Армии союзников расходятся."}
          do:
            - shift: {readiness: RUS, by: 0.04}
            - shift: {interoperability: CSTO, by: -0.08}
            - shift: {cohesion: CSTO, by: -0.04}
    leave: {answer: abolish, says: {en: "Abolish the command.", ru: "Упразднить командование."}}

  who-may-say-no:
    bookmark: six-signatures
    seats: [RUS, ARM, TJK]
    calls: trust
    since: 1994-05-01
    until: 1994-08-31
    when: 'in_force(CSTO) and member(me, CSTO)'
    once: true
    place: Moscow
    speaker: {office: foreign minister}
    title: {en: "The treaty is in force", ru: "Договор вступил в силу"}
    text: {en: "The treaty now binds its members, but any one of them can block the sending of troops. You could propose majority voting. Every member would lose its veto, including you, and Uzbekistan values its veto most.", ru: "Договор теперь обязателен, но любой участник может заблокировать отправку войск. Можно предложить голосование большинством. Вето потеряют все, включая вас, а больше всех им дорожит Узбекистан."}
    stake: {en: "Whether one member can block all help", ru: "Может ли один участник заблокировать помощь"}
    answers:
      majority:
        title: {en: "Propose majority voting", ru: "Предложить решать большинством"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Tashkent resents it.", ru: "Ваша поправка внесена в совет. Ташкент недоволен."}
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [UZB, me], by: 0.1}
      veto:
        title: {en: "Speak up for the veto", ru: "Выступить за право вето"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent owes you a favour. The treaty looks less credible.", ru: "Ташкент вам обязан. Договору меньше верят."}
          do:
            - shift: {debt: [UZB, me], by: 0.12}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {answer: veto, says: {en: "Speak up for the veto.", ru: "Выступить за право вето."}}
