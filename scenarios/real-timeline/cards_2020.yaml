# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of September 2020: Armenia, Russia and Belarus. Those of 2022 that list it under `also` continue it.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  # Armenia
  asked-appeal-yerevan:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    until: 2020-09-30
    when: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    once: true
    place: Stepanakert
    speaker: {office: foreign minister, line: {en: "Our allies ask for the coordinates. To the second.", ru: "Союзники просят координаты. До секунды."}}
    title: {en: "Does the treaty cover Karabakh?", ru: "Покрывает ли договор Карабах?"}
    text:
      en: "Azerbaijan has attacked in Karabakh, which no ally recognises as yours. The treaty covers only Armenia itself, and several allies are friends of Baku. You can ask for troops and risk a refusal, ask for less, or fight alone."
      ru: "Азербайджан наступает в Карабахе, который ни один союзник не признаёт вашим. Договор покрывает только саму Армению, а несколько союзников дружат с Баку. Можно просить войск и рискнуть отказом, просить меньшего или воевать одним."
    stake: {en: "Help, or proof that there is none", ru: "Помощь или доказательство, что её нет"}
    answers:
      troops:
        title: {en: "Ask for peacekeepers", ru: "Просить миротворцев"}
        act: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: {en: "The council has granted your request.", ru: "Совет удовлетворил вашу просьбу."}
          home: 3
        fails:
          says: {en: "The council has not granted peacekeepers.", ru: "Совет не дал миротворцев."}
          home: -3
      aid:
        title: {en: "Ask only for supplies", ru: "Просить только снабжения"}
        act: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: material_aid}
        works:
          says: {en: "The council has granted supplies.", ru: "Совет согласился помочь снабжением."}
          home: 1
        fails:
          says: {en: "The council has not granted even supplies.", ru: "Совет не дал даже снабжения."}
          home: -2
      alone:
        title: {en: "Ask nobody, and mobilise", ru: "Никого не просить и объявить мобилизацию"}
        act: arms
        costs: {treasury: 2}
        order: {kind: appeal, option: none}
        works:
          says: {en: "8,000 reservists go to the front. The council is not called.", ru: "На фронт уходят 8000 резервистов. Совет не созывается."}
          home: -2
          do:
            - enlist: {of: karabakh_2020, men: 8000}
    leave: {says: {en: "The foreign minister decides whom to ask.", ru: "Кого просить, решит министр иностранных дел."}, threat: 3}

  sixteen-year-olds-at-the-station:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    until: 2020-11-09
    opens: true
    when: "crisis_open(karabakh_2020)"
    once: true
    place: Yerevan
    speaker: {office: envoy, called: {en: "Grandmother at the station", ru: "Бабушка на вокзале"}, line: {en: "He is sixteen. He says eighteen, and stands on his toes.", ru: "Ему шестнадцать. Говорит, восемнадцать, и встаёт на цыпочки."}}
    title: {en: "What to tell the country", ru: "Что сказать стране"}
    text:
      en: "Drones are destroying your armour, while television says that you are winning. Good news brings volunteers. The truth would bring fewer, but it would prepare people for a peace that you may have to sign."
      ru: "Дроны уничтожают вашу технику, а телевидение говорит, что вы побеждаете. Хорошие новости приводят добровольцев. Правда приведёт меньше, зато подготовит людей к миру, который вам, возможно, придётся подписать."
    stake: {en: "Volunteers now, or forgiveness later", ru: "Добровольцы сейчас или прощение потом"}
    answers:
      cheer:
        title: {en: "Say that you are winning", ru: "Сказать, что вы побеждаете"}
        act: home
        works:
          says: {en: "5,000 volunteers go to the front. A defeat would now shake the country harder.", ru: "На фронт уходят 5000 добровольцев. Теперь поражение потрясёт страну сильнее."}
          home: 4
          do:
            - enlist: {of: karabakh_2020, men: 5000}
            - shift: {stability: ARM, by: -0.04}
      truth:
        title: {en: "Say how it stands", ru: "Сказать, как есть"}
        act: home
        works:
          says: {en: "1,500 volunteers still come. The country is sobered, and could bear a compromise.", ru: "1500 добровольцев всё же приходят. Страна отрезвела и сможет вынести компромисс."}
          home: -5
          do:
            - enlist: {of: karabakh_2020, men: 1500}
            - shift: {stability: ARM, by: 0.05}
    leave: {says: {en: "Ministers will say that you are winning.", ru: "Министры решат сказать, что вы побеждаете."}, answer: cheer}

  a-timetable-please:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    comes: 2020-10-05
    when: "crisis_open(karabakh_2020)"
    place: Baku
    speaker: {office: envoy, of: AZE}
    title: {en: "Baku wants a timetable", ru: "Баку требует график"}
    text:
      en: "Baku says it will stop if you give dates for leaving the seven districts around Karabakh, held since the 1990s. It may not keep its word while it is winning. Your generals would rather bring down the troops who guard the north."
      ru: "Баку обещает остановиться, если вы назовёте даты ухода из семи районов вокруг Карабаха, занятых с 1990-х. Побеждая, он может и не сдержать слова. Ваши генералы предпочли бы перебросить войска, охраняющие север."
    stake: {en: "Land now, or lives later", ru: "Земля сейчас или жизни потом"}
    answers:
      seven:
        title: {en: "Offer the seven districts", ru: "Предложить семь районов"}
        act: talk
        costs: {influence: 2}
        chance: 0.5
        works:
          says: {en: "The war is over. The districts pass to Azerbaijan, and Karabakh itself is spared.", ru: "Война окончена. Районы переходят к Азербайджану, сам Карабах уцелел."}
          home: -16
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
            - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
        fails:
          says: {en: "Baku now wants more. The war goes on, and your offer has leaked.", ru: "Теперь Баку хочет большего. Война идёт, а о вашем предложении узнали."}
          home: -6
          do:
            - shift: {affinity: [ARM, AZE], by: 0.1}
      north:
        title: {en: "Refuse, and bring down the northern corps", ru: "Отказать и перебросить северный корпус"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "9,000 men join the front. The rest of your army is stretched thin.", ru: "На фронт прибывают 9000 человек. Остальная армия растянута."}
          do:
            - enlist: {of: karabakh_2020, men: 9000}
            - shift: {readiness: ARM, by: -0.05}
    leave: {says: {en: "Ministers will refuse, and bring down the northern corps.", ru: "Министры решат отказать и перебросить северный корпус."}, answer: north}

  a-ceasefire-at-noon:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    comes: 2020-10-10
    when: "crisis_open(karabakh_2020)"
    place: Moscow
    speaker: {office: foreign minister, of: RUS}
    title: {en: "A ceasefire of five minutes", ru: "Перемирие на пять минут"}
    text:
      en: "The truce signed in Moscow last night broke down at five past noon. Your generals want to answer with missiles on Ganja, a city far from the front. Holding fire would cost you at home, but allies help a victim more readily."
      ru: "Перемирие, подписанное ночью в Москве, рухнуло в пять минут первого. Генералы хотят ответить ракетами по Гяндже, городу вдали от фронта. Сдержанность дорого обойдётся дома, но жертве союзники помогают охотнее."
    stake: {en: "Revenge, or sympathy", ru: "Месть или сочувствие"}
    answers:
      dead:
        title: {en: "Keep the truce for a day, alone", ru: "Сутки соблюдать перемирие в одиночку"}
        act: talk
        works:
          says: {en: "The fighting slackens. Moscow owes you for honouring its truce, and other allies are warmer.", ru: "Бои стихают. Москва обязана вам за верность её перемирию, другие союзники потеплели."}
          home: -4
          do:
            - intensify: {of: karabakh_2020, by: -0.1}
            - shift: {debt: [RUS, ARM], by: 0.25}
            - shift: {affinity: [ARM, KAZ], by: 0.08}
            - shift: {affinity: [ARM, BLR], by: 0.08}
      strike:
        title: {en: "Strike Ganja", ru: "Ударить по Гяндже"}
        act: arms
        works:
          says: {en: "Civilians are killed in their beds. The war grows fiercer, and your allies recoil.", ru: "Мирные жители гибнут в своих постелях. Война ожесточается, союзники отшатнулись."}
          home: 5
          do:
            - intensify: {of: karabakh_2020, by: 0.1}
            - shift: {readiness: AZE, by: -0.03}
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {affinity: [ARM, KAZ], by: -0.12}
            - shift: {affinity: [ARM, KGZ], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.12}
      film:
        title: {en: "Complain to Paris and Washington", ru: "Жаловаться Парижу и Вашингтону"}
        act: talk
        works:
          says: {en: "Washington sympathises. Moscow dislikes the competition.", ru: "Вашингтон сочувствует. Москве конкуренты не нравятся."}
          do:
            - shift: {affinity: [ARM, USA], by: 0.05}
            - shift: {grievance: [RUS, ARM], by: 0.05}
    leave: {says: {en: "Ministers will complain to Paris and Washington.", ru: "Министры решат жаловаться Парижу и Вашингтону."}, answer: film}

  stop-where-you-stand:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    comes: 2020-10-19
    past: {stands: [shusha]}
    when: "crisis_open(karabakh_2020)"
    place: Stepanakert
    speaker: {office: envoy, of: RUS, called: {en: "Envoy from Moscow", ru: "Посланник из Москвы"}, line: {en: "He would stop tonight. Tomorrow he will not.", ru: "Сегодня он бы остановился. Завтра уже нет."}}
    title: {en: "Moscow's plan for a ceasefire", ru: "Московский план перемирия"}
    text:
      en: "Moscow has a plan that Baku would accept: both armies stop where they stand, Russian peacekeepers come in, and Azerbaijani refugees return to Shusha. You still hold the town. Accepting would be called treason."
      ru: "У Москвы есть план, на который Баку готов: обе армии стоят, где стоят, входят российские миротворцы, а азербайджанские беженцы возвращаются в Шушу. Город пока ваш. Согласие назовут изменой."
    stake: {en: "Shusha, and your government", ru: "Шуша и ваше правительство"}
    answers:
      accept:
        title: {en: "Accept: the country knows the truth", ru: "Согласиться: страна знает правду"}
        past: {answered: {sixteen-year-olds-at-the-station: truth}}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The war stops on today's line. People grieve, but they understand. You depend more on Russia.", ru: "Война остановлена на нынешней линии. Люди горюют, но понимают. Вы больше зависите от России."}
          home: -9
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - shift: {dependence: [ARM, RUS], by: 0.08}
      shock:
        title: {en: "Accept, after promising victory", ru: "Согласиться, хотя обещали победу"}
        past: {answered: {sixteen-year-olds-at-the-station: cheer}}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The war stops on today's line. People who were told of victory fill the square.", ru: "Война остановлена на нынешней линии. Те, кому обещали победу, заполняют площадь."}
          home: -20
          do:
            - open_end: {of: karabakh_2020}
            - ceasefire: {between: [ARM, AZE]}
            - set: {flag: line-of-october, to: true}
            - shift: {dependence: [ARM, RUS], by: 0.08}
            - shift: {stability: ARM, by: -0.05}
      refuse:
        title: {en: "Refuse, and fight on", ru: "Отказаться и воевать дальше"}
        act: arms
        works:
          says: {en: "2,000 more men go to the front. Moscow resents the fate of its plan.", ru: "На фронт уходят ещё 2000 человек. Москва обижена за свой план."}
          home: 3
          do:
            - enlist: {of: karabakh_2020, men: 2000}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: {en: "Ministers will refuse, and fight on.", ru: "Министры решат отказаться и воевать дальше."}, answer: refuse}

  nine-points-at-midnight:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    comes: 2020-11-09
    when: "crisis_open(karabakh_2020)"
    place: Yerevan
    speaker: {office: envoy, of: RUS, called: {en: "Envoy from Moscow", ru: "Посланник из Москвы"}, line: {en: "Nine points. You may change the commas.", ru: "Девять пунктов. Запятые можете менять."}}
    title: {en: "Nine points at midnight", ru: "Девять пунктов в полночь"}
    text:
      en: "Moscow has drafted nine points, and Baku will sign. You would give up the districts around Karabakh and all that you have lost in it; Russian peacekeepers would guard the rest. If you refuse, the armies will decide."
      ru: "Москва составила девять пунктов, и Баку готов подписать. Вы отдаёте районы вокруг Карабаха и всё, что потеряли в нём самом; остальное охраняют российские миротворцы. Если отказаться, всё решат армии."
    stake: {en: "A defeat now, or the risk of a worse one", ru: "Поражение сейчас или риск худшего"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: law
        works:
          says: {en: "The war is over and the land is lost. You depend on Russia more than ever.", ru: "Война окончена, земля потеряна. Вы зависите от России как никогда."}
          home: -10
          do:
            - ceasefire: {between: [ARM, AZE], ends: territory_lost}
            - shift: {dependence: [ARM, RUS], by: 0.08}
      wait:
        title: {en: "Refuse, and fight to the end", ru: "Отказаться и воевать до конца"}
        act: arms
        works:
          says: {en: "There is no ceasefire. The fighting will decide, and Moscow resents your refusal.", ru: "Перемирия нет. Исход решат бои, а Москва обижена отказом."}
          home: 3
          do:
            - open_end: {of: karabakh_2020}
            - shift: {grievance: [RUS, ARM], by: 0.2}
    leave: {says: {en: "Ministers will sign.", ru: "Министры решат подписать."}, answer: sign}

  visitors-in-your-office:
    bookmark: forty-four-days
    seats: [ARM]
    calls: home
    since: 2020-11-10
    until: 2021-02-28
    opens: true
    when: 'outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)'
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Somebody must be to blame", ru: "Кто-то должен быть виноват"}
    text:
      en: "A crowd has broken into your office and wants to know who gave the land away. You can take the blame, put it on the generals, or put it on allies who sent nothing. Whichever you choose, people will believe it for years."
      ru: "Толпа ворвалась в ваш кабинет и хочет знать, кто отдал землю. Можно взять вину на себя, свалить её на генералов или на союзников, которые ничего не прислали. Что бы вы ни выбрали, в это будут верить годами."
    stake: {en: "What Armenia learns from the war", ru: "Какой урок Армения вынесет из войны"}
    answers:
      own:
        title: {en: "Take the blame, and thank Russia", ru: "Взять вину на себя, поблагодарить Россию"}
        act: home
        works:
          says: {en: "The country is calmer and you are less loved. Moscow owes you.", ru: "В стране спокойнее, а вас любят меньше. Москва вам обязана."}
          home: -6
          do:
            - shift: {stability: ARM, by: 0.05}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: 0.05}
      generals:
        title: {en: "Blame the generals", ru: "Обвинить генералов"}
        act: arms
        works:
          says: {en: "Your standing recovers. The army is demoralised.", ru: "Ваше положение улучшилось. Армия деморализована."}
          home: 4
          do:
            - shift: {readiness: ARM, by: -0.07}
            - shift: {stability: ARM, by: -0.02}
      allies:
        title: {en: "Blame the allies", ru: "Обвинить союзников"}
        act: talk
        works:
          says: {en: "The anger turns on the alliance. Moscow resents it.", ru: "Гнев обращается на союз. Москва обижена."}
          home: 7
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {opinion: [ARM, CSTO], by: -0.12}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: {en: "Ministers will blame the generals.", ru: "Министры решат обвинить генералов."}, answer: generals}

  letters-from-baku:
    bookmark: forty-four-days
    seats: [ARM]
    calls: home
    since: 2020-12-01
    until: 2021-10-31
    when: "fired(karabakh_2020) and not crisis_open(karabakh_2020) and disputed(ARM, AZE)"
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Prisoners and minefields", ru: "Пленные и минные поля"}
    text:
      en: "Azerbaijan still holds your prisoners of war. You hold the maps of the minefields in the districts that it claims, where its people are being killed. Your generals call the maps their last card."
      ru: "Азербайджан всё ещё держит ваших пленных. У вас карты минных полей в районах, которые он считает своими и где гибнут его люди. Генералы называют эти карты последним козырем."
    stake: {en: "A first step towards peace", ru: "Первый шаг к миру"}
    answers:
      maps:
        title: {en: "Hand over the maps", ru: "Передать карты"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Relations with Baku improve a little. Some call you naive.", ru: "Отношения с Баку немного лучше. Кое-кто зовёт вас наивным."}
          home: -2
          threat: -3
          do:
            - shift: {affinity: [ARM, AZE], by: 0.18, lasting: true}
            - shift: {boldness: AZE, by: -0.05}
      moscow:
        title: {en: "Ask Moscow to plead for the prisoners", ru: "Просить Москву заступиться за пленных"}
        act: pledge
        works:
          says: {en: "The families are grateful that you tried. You owe Moscow a favour.", ru: "Семьи благодарны за попытку. Вы обязаны Москве."}
          home: 3
          do:
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {dependence: [ARM, RUS], by: 0.03}
      keep:
        title: {en: "Keep the maps", ru: "Оставить карты у себя"}
        act: arms
        works:
          says: {en: "Baku is angrier, and readier to use force.", ru: "Баку злее и охотнее пустит в ход силу."}
          do:
            - shift: {affinity: [ARM, AZE], by: -0.08, lasting: true}
            - shift: {boldness: AZE, by: 0.08}
    leave: {says: {en: "Ministers will keep the maps.", ru: "Министры решат оставить карты у себя."}, answer: keep}

  forty-generals:
    bookmark: forty-four-days
    seats: [ARM]
    calls: home
    comes: 2021-02-25
    when: 'outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)'
    place: capital
    speaker: {office: commander}
    title: {en: "Forty officers sign a letter", ru: "Письмо сорока офицеров"}
    text:
      en: "The chief of the general staff and some forty senior officers demand your resignation. They have moved no tanks yet. You can dismiss them, let the voters decide between you, or ask Moscow to have a word with them."
      ru: "Начальник генштаба и около сорока старших офицеров требуют вашей отставки. Танков они пока не выводили. Можно уволить их, дать избирателям рассудить вас или попросить Москву поговорить с ними."
    stake: {en: "Who commands the army", ru: "Кто командует армией"}
    answers:
      dismiss:
        title: {en: "Dismiss them all", ru: "Уволить всех"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The army obeys you, and has lost its most experienced officers.", ru: "Армия вам подчиняется, но потеряла самых опытных офицеров."}
          do:
            - shift: {stability: ARM, by: 0.05}
            - shift: {readiness: ARM, by: -0.08}
      election:
        title: {en: "Appeal to the voters", ru: "Обратиться к избирателям"}
        act: home
        costs: {treasury: 2, influence: 2}
        works:
          says: {en: "The campaign restores your standing. Baku sees a country busy with itself.", ru: "Кампания укрепляет ваше положение. Баку видит страну, занятую собой."}
          home: 8
          do:
            - shift: {stability: ARM, by: 0.03}
            - shift: {boldness: AZE, by: 0.08}
      moscow:
        title: {en: "Ask Moscow to call them off", ru: "Просить Москву их унять"}
        act: pledge
        works:
          says: {en: "The barracks are calmer. You owe Moscow, and depend on it more.", ru: "В казармах спокойнее. Вы обязаны Москве и больше от неё зависите."}
          do:
            - shift: {stability: ARM, by: 0.04}
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {dependence: [ARM, RUS], by: 0.06}
    leave: {says: {en: "Ministers will ask Moscow to call them off.", ru: "Министры решат просить Москву их унять."}, answer: moscow}

  a-road-through-the-south:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    since: 2021-01-01
    until: 2021-05-10
    opens: true
    when: 'outcome(karabakh_2020) == "territory_lost" and disputed(ARM, AZE)'
    once: true
    place: edge
    speaker: {office: foreign minister}
    title: {en: "A road through Syunik", ru: "Дорога через Сюник"}
    text:
      en: "Azerbaijan demands a road to Nakhchivan across your southern province, without your customs, and hints that it could take one. Russia offers to guard the road. Your border there has never been marked or fortified."
      ru: "Азербайджан требует дорогу в Нахичевань через вашу южную область, без вашей таможни, и намекает, что может взять её сам. Россия предлагает эту дорогу охранять. Граница там никогда не была ни размечена, ни укреплена."
    stake: {en: "Whether Baku tries force this spring", ru: "Применит ли Баку силу этой весной"}
    answers:
      open:
        title: {en: "Offer the road, under your own law", ru: "Предложить дорогу, но по своим законам"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Baku has less reason to use force. The opposition says that you are selling Syunik.", ru: "У Баку меньше причин применять силу. Оппозиция говорит, что вы продаёте Сюник."}
          home: -8
          do:
            - shift: {affinity: [ARM, AZE], by: 0.25, lasting: true}
            - shift: {boldness: AZE, by: -0.2}
            - shift: {affinity: [ARM, TUR], by: 0.1}
      russians:
        title: {en: "Invite Russian border guards", ru: "Позвать российских пограничников"}
        act: pledge
        works:
          says: {en: "Baku is warier and Moscow owes you. You depend on it much more.", ru: "Баку осторожнее, а Москва вам обязана. Вы гораздо больше от неё зависите."}
          home: -3
          do:
            - shift: {dependence: [ARM, RUS], by: 0.1}
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {boldness: AZE, by: -0.12}
      fortify:
        title: {en: "Refuse, and fortify the border", ru: "Отказать и укрепить границу"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your army is readier. Baku is impatient.", ru: "Ваша армия готова лучше. Баку теряет терпение."}
          home: 3
          do:
            - shift: {readiness: ARM, by: 0.08}
            - shift: {boldness: AZE, by: 0.05}
    leave:
      says: {en: "Baku takes your silence for weakness.", ru: "Баку примет молчание за слабость."}
      do:
        - shift: {boldness: AZE, by: 0.1}

  asked-appeal-black-lake:
    bookmark: forty-four-days
    seats: [ARM]
    calls: threat
    since: 2021-05-12
    until: 2021-05-20
    when: "crisis_open(syunik_2021) and member(ARM, CSTO)"
    once: true
    place: Jermuk
    speaker: {office: commander, line: {en: "They have put up tents. On our side of the lake.", ru: "Они поставили палатки. На нашем берегу."}}
    title: {en: "Soldiers at the Black Lake", ru: "Солдаты у Чёрного озера"}
    text:
      en: "Azerbaijani troops have walked three kilometres into Armenia and pitched tents. This time it is your own soil. But the border was never marked, so troops can come only if the council first rules that this is an attack."
      ru: "Азербайджанские войска зашли на три километра в Армению и поставили палатки. На этот раз земля ваша собственная. Но граница не размечена, и войска придут, только если совет сначала признает это нападением."
    stake: {en: "A test of the treaty", ru: "Проверка договора"}
    answers:
      soldiers:
        title: {en: "Ask for peacekeepers", ru: "Просить миротворцев"}
        act: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: peacekeepers}
        works:
          says: {en: "The council has granted your request.", ru: "Совет удовлетворил вашу просьбу."}
          home: 3
        fails:
          says: {en: "The council has not granted peacekeepers.", ru: "Совет не дал миротворцев."}
          home: -3
      observers:
        title: {en: "Ask only for observers", ru: "Просить только наблюдателей"}
        act: appeal
        days: 3
        chance: judged
        order: {kind: appeal, option: mission}
        works:
          says: {en: "The council has agreed to send observers.", ru: "Совет согласился послать наблюдателей."}
          home: 1
        fails:
          says: {en: "The council has not granted even observers.", ru: "Совет не дал даже наблюдателей."}
          home: -2
      stand:
        title: {en: "Ask nobody, and send your own men", ru: "Никого не просить, послать своих"}
        act: arms
        costs: {treasury: 1}
        order: {kind: appeal, option: none}
        works:
          says: {en: "600 men take up positions by the lake. The council is not called.", ru: "600 человек занимают позиции у озера. Совет не созывается."}
          do:
            - enlist: {of: syunik_2021, men: 600}
    leave: {says: {en: "The foreign minister decides whom to ask.", ru: "Кого просить, решит министр иностранных дел."}, threat: 3}

  a-third-friend:
    bookmark: forty-four-days
    seats: [ARM]
    calls: trust
    since: 2021-09-01
    until: 2021-12-31
    opens: true
    when: 'status(ARM, CSTO) == "member" and fired(karabakh_2020) and not crisis_open(karabakh_2020) and not troops_allowed(CSTO, border)'
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "What Armenia wants changed", ru: "Что Армения хочет изменить"}
    text:
      en: "This autumn is your best chance to set the alliance's agenda. Troops for an unmarked border need a ruling of the council, and you could propose to drop it. Or you could stop hoping, and spend the year on Paris, Delhi and Washington."
      ru: "Эта осень даёт вам лучший шанс задать повестку союза. Для войск на неразмеченной границе совет должен признать нападение, и это условие можно предложить снять. А можно перестать надеяться и посвятить год Парижу, Дели и Вашингтону."
    stake: {en: "Mend the alliance, or replace it", ru: "Чинить союз или искать замену"}
    answers:
      clause:
        title: {en: "Propose troops for border attacks", ru: "Предложить войска при атаках на границе"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          do:
            - propose_amendment: {organisation: CSTO, by: ARM, set: {in_case_of: {border: force}}}
      court:
        title: {en: "Do favours for the smaller allies first", ru: "Сначала оказать услуги малым союзникам"}
        act: talk
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "Four allies owe you a favour, which counts when you next need their votes.", ru: "Четыре союзника вам обязаны, и это скажется, когда понадобятся их голоса."}
          do:
            - shift: {debt: [KAZ, ARM], by: 0.2}
            - shift: {debt: [KGZ, ARM], by: 0.2}
            - shift: {debt: [BLR, ARM], by: 0.2}
            - shift: {debt: [TJK, ARM], by: 0.2}
      west:
        title: {en: "Look for other friends", ru: "Искать других друзей"}
        act: talk
        works:
          says: {en: "You are closer to the West and freer of Russia, which resents it.", ru: "Вы ближе к Западу и свободнее от России, а она обижена."}
          home: 3
          do:
            - shift: {affinity: [ARM, USA], by: 0.18, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.06}
            - shift: {grievance: [RUS, ARM], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.06}
    leave: {says: {en: "The autumn passes in ceremonies.", ru: "Осень пройдёт в церемониях."}}

  # Russia
  both-are-your-customers:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    until: 2020-11-08
    opens: true
    when: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Both are your customers", ru: "Оба ваши покупатели"}
    text:
      en: "Armenia, your ally, is losing a war in Karabakh to Azerbaijan, which pays full price for your weapons and has Turkey behind it. The treaty does not cover Karabakh. Armenia will judge the alliance by what you do all the same."
      ru: "Ваш союзник Армения проигрывает в Карабахе Азербайджану, который платит за ваше оружие полную цену и за которым стоит Турция. Карабах договором не покрыт. Но Армения всё равно будет судить о союзе по вашим делам."
    stake: {en: "An ally, or a partner", ru: "Союзник или партнёр"}
    answers:
      arm:
        title: {en: "Fly in jammers and air defence", ru: "Перебросить средства РЭБ и ПВО"}
        act: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "Armenia's army is much stronger, and its people grateful. Baku and Ankara are angry.", ru: "Армия Армении гораздо сильнее, народ благодарен. Баку и Анкара злы."}
          do:
            - shift: {readiness: ARM, by: 0.15}
            - shift: {debt: [ARM, RUS], by: 0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.12}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
            - shift: {affinity: [RUS, TUR], by: -0.1}
      neutral:
        title: {en: "Say that the treaty does not apply", ru: "Заявить, что договор здесь не действует"}
        act: talk
        works:
          says: {en: "Baku is grateful. Armenia begins to doubt the alliance.", ru: "Баку благодарен. Армения начинает сомневаться в союзе."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
            - shift: {opinion: [ARM, CSTO], by: -0.08}
            - shift: {affinity: [RUS, AZE], by: 0.12, lasting: true}
      mediate:
        title: {en: "Summon both to Moscow", ru: "Вызвать обоих в Москву"}
        act: talk
        order: {kind: mediate, of: karabakh_2020}
        works:
          says: {en: "You have offered to mediate. Armenia had hoped for an ally, not a referee.", ru: "Вы предложили посредничество. Армения ждала союзника, а не судью."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.05}
    leave: {says: {en: "Ministers will say that the treaty does not apply.", ru: "Министры решат заявить, что договор здесь не действует."}, answer: neutral}

  a-helicopter-over-the-wrong-valley:
    bookmark: forty-four-days
    seats: [RUS]
    calls: threat
    comes: 2020-10-28
    when: "crisis_open(karabakh_2020) and base_open(gyumri) and member(ARM, CSTO)"
    place: edge
    speaker: {office: commander}
    title: {en: "The war nears Armenia's border", ru: "Война у границ Армении"}
    text:
      en: "Azerbaijan's advance has reached Armenia's own border, where the treaty does apply. Yerevan asks what you will do if it is crossed. A few tents under your flag would deter Baku, and commit you if it is not deterred."
      ru: "Наступление Азербайджана дошло до границы самой Армении, где договор действует. Ереван спрашивает, что вы сделаете, если её перейдут. Несколько палаток под вашим флагом сдержат Баку, а если не сдержат, то обяжут вас."
    stake: {en: "Where your red line runs", ru: "Где проходит ваша красная линия"}
    answers:
      posts:
        title: {en: "Put Russian posts on the border", ru: "Выставить на границе российские посты"}
        act: arms
        costs: {treasury: 1, influence: 1}
        works:
          says: {en: "Baku is much warier of Armenia itself. The alliance is more credible.", ru: "Баку гораздо осторожнее с самой Арменией. Союзу больше верят."}
          do:
            - shift: {boldness: AZE, by: -0.25}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {engaged: RUS, by: 0.03}
            - shift: {affinity: [RUS, AZE], by: -0.1}
      vague:
        title: {en: "Promise all necessary assistance", ru: "Пообещать необходимое содействие"}
        act: talk
        works:
          says: {en: "Nobody knows what that means. Baku is bolder, and Armenia doubtful.", ru: "Что это значит, не знает никто. Баку смелеет, Армения сомневается."}
          do:
            - shift: {boldness: AZE, by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
    leave: {says: {en: "Ministers will promise all necessary assistance.", ru: "Министры решат пообещать необходимое содействие."}, answer: vague}

  two-thousand-men-by-morning:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    comes: 2020-11-09
    when: "crisis_open(karabakh_2020) and member(ARM, CSTO)"
    place: Stepanakert
    speaker: {office: chief of staff, line: {en: "They sit in the aircraft. They have done so since Monday.", ru: "Сидят в самолётах. С понедельника."}}
    title: {en: "Who will keep the peace?", ru: "Кто будет хранить мир?"}
    text:
      en: "A ceasefire in Karabakh is near, and somebody must guard it. Your own 2,000 men would give you a hold on both sides, and the blame for whatever follows. You could offer the task to the alliance instead, or stay out."
      ru: "Перемирие в Карабахе близко, и кто-то должен его охранять. Ваши 2000 человек дадут вам рычаг на обе стороны и вину за всё, что случится потом. Можно предложить эту задачу союзу или остаться в стороне."
    stake: {en: "A foothold in Karabakh", ru: "Опора в Карабахе"}
    answers:
      alone:
        title: {en: "Ready your own brigade", ru: "Готовить собственную бригаду"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "Your brigade stands by. Both sides depend more on you; your allies were not asked.", ru: "Бригада наготове. Обе стороны больше зависят от вас; союзников не спросили."}
          home: 3
          do:
            - shift: {dependence: [ARM, RUS], by: 0.08}
            - shift: {dependence: [AZE, RUS], by: 0.05}
            - shift: {engaged: RUS, by: 0.03}
            - shift: {cohesion: CSTO, by: -0.03}
      centre:
        title: {en: "Offer the alliance's peacekeepers", ru: "Предложить миротворцев союза"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The offer goes to Armenia and the council. Baku dislikes it.", ru: "Предложение уходит Армении и совету. Баку оно не нравится."}
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: karabakh_2020}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
            - shift: {affinity: [RUS, AZE], by: -0.15}
      wait:
        title: {en: "Send nobody", ru: "Никого не посылать"}
        act: talk
        works:
          says: {en: "There will be no Russian peacekeepers. Baku is bolder, and Armenia feels abandoned.", ru: "Российских миротворцев не будет. Баку смелеет, Армения чувствует себя брошенной."}
          home: -3
          do:
            - cancel: {event: karabakh_peacekeepers_2020}
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
            - shift: {affinity: [AZE, TUR], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.15}
    leave: {says: {en: "Ministers will ready your own brigade.", ru: "Министры решат готовить собственную бригаду."}, answer: alone}

  a-protest-with-a-long-breath:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    until: 2021-01-31
    opens: true
    when: "member(BLR, CSTO) and fired(minsk_2020)"
    once: true
    place: Minsk
    speaker: {office: ambassador}
    title: {en: "The price of saving Minsk", ru: "Цена спасения Минска"}
    text:
      en: "Belarus's president has faced mass protests since his rigged election, and has nobody left but you. You can save him and collect, or press him to hand over power to someone whom Belarusians would not hate you for."
      ru: "После подтасованных выборов против президента Беларуси идут массовые протесты, и кроме вас у него никого нет. Можно спасти его и получить своё, а можно подтолкнуть к передаче власти тому, за кого белорусы вас не возненавидят."
    stake: {en: "A ruler's loyalty, or a people's", ru: "Верность правителя или народа"}
    answers:
      save:
        title: {en: "Send money and a police reserve", ru: "Дать деньги и резерв силовиков"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "His rule is steadier and he owes you everything. Belarusians like the alliance less.", ru: "Его власть устойчивее, и он обязан вам всем. Белорусам союз нравится меньше."}
          do:
            - shift: {stability: BLR, by: 0.08}
            - shift: {debt: [BLR, RUS], by: 0.35}
            - shift: {dependence: [BLR, RUS], by: 0.05}
            - shift: {opinion: [BLR, CSTO], by: -0.1}
            - shift: {affinity: [RUS, USA], by: -0.05}
      press:
        title: {en: "Press him to share power", ru: "Заставить его поделиться властью"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "He resents it. Belarusians think better of the alliance.", ru: "Он обижен. Белорусы лучше думают о союзе."}
          do:
            - shift: {grievance: [BLR, RUS], by: 0.25}
            - shift: {opinion: [BLR, CSTO], by: 0.12}
            - shift: {stability: BLR, by: 0.03}
            - shift: {affinity: [RUS, USA], by: 0.05}
      wait:
        title: {en: "Wait and see who wins", ru: "Подождать, кто победит"}
        act: talk
        works:
          says: {en: "Belarus is less stable, and its president will remember your silence.", ru: "Беларусь менее устойчива, а её президент запомнит ваше молчание."}
          do:
            - shift: {stability: BLR, by: -0.05}
            - shift: {grievance: [BLR, RUS], by: 0.1}
    leave: {says: {en: "Ministers will wait and see who wins.", ru: "Министры решат подождать, кто победит."}, answer: wait}

  a-coup-in-bishkek:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    since: 2020-10-17
    until: 2021-02-28
    when: "fired(japarov_2020) and member(KGZ, CSTO)"
    once: true
    place: Bishkek
    speaker: {office: ambassador}
    title: {en: "From prison to the presidency", ru: "Из тюрьмы в президенты"}
    text:
      en: "A crowd in Bishkek has freed a politician from prison, and ten days later he runs Kyrgyzstan. He says that he is your friend. His treasury is empty. Rewarding him buys a vote; it also tells every ally how power can be won."
      ru: "Толпа в Бишкеке освободила политика из тюрьмы, и через десять дней он правит Кыргызстаном. Он называет себя вашим другом. Его казна пуста. Наградив его, вы купите голос и покажете всем союзникам, как можно взять власть."
    stake: {en: "A vote in the council", ru: "Голос в совете"}
    answers:
      pay:
        title: {en: "Fund his budget", ru: "Оплатить его бюджет"}
        act: aid
        order: {kind: pay, option: aid, whom: KGZ, value: 0.5}
        works:
          says: {en: "Kyrgyzstan is in your debt. Its neighbours dislike the example.", ru: "Кыргызстан у вас в долгу. Соседям пример не нравится."}
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.05}
            - shift: {grievance: [TJK, RUS], by: 0.08}
      freeze:
        title: {en: "Freeze your aid", ru: "Заморозить помощь"}
        act: talk
        costs: {treasury: -1}
        works:
          says: {en: "You save money. Bishkek resents it and turns towards China.", ru: "Вы сэкономили. Бишкек обижен и поворачивается к Китаю."}
          do:
            - shift: {grievance: [KGZ, RUS], by: 0.15}
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [TJK, RUS], by: 0.05}
    leave: {says: {en: "Ministers will freeze your aid.", ru: "Министры решат заморозить помощь."}, answer: freeze}

  the-second-ampoule:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    since: 2021-01-01
    until: 2021-09-30
    when: "members(CSTO) >= 4 and member(RUS, CSTO)"
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Who gets the vaccine?", ru: "Кому достанется вакцина?"}
    text:
      en: "Your vaccine works, and your factories make far too little of it. Your own regions are waiting. So are your allies, to whom China is offering its own, with a photographer at the airport."
      ru: "Ваша вакцина работает, но заводы выпускают её слишком мало. Ждут ваши регионы. Ждут и союзники, которым Китай уже предлагает свою, с фотографом в аэропорту."
    stake: {en: "Your clinics, or your allies", ru: "Ваши больницы или ваши союзники"}
    answers:
      allies:
        title: {en: "Supply the allies first", ru: "Сначала снабдить союзников"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Four allies owe you a favour. Your own governors are furious.", ru: "Четыре союзника вам обязаны. Ваши губернаторы в ярости."}
          home: -5
          do:
            - shift: {debt: [KAZ, RUS], by: 0.15}
            - shift: {debt: [KGZ, RUS], by: 0.15}
            - shift: {debt: [TJK, RUS], by: 0.15}
            - shift: {debt: [ARM, RUS], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: 0.05}
      home:
        title: {en: "Keep it for Russia", ru: "Оставить её России"}
        act: home
        works:
          says: {en: "Russians are served first. Central Asia moves towards China.", ru: "Россияне получат её первыми. Центральная Азия сближается с Китаем."}
          home: 4
          do:
            - shift: {affinity: [KGZ, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [TJK, CHN], by: 0.08, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.06, lasting: true}
    leave: {says: {en: "Ministers will keep it for Russia.", ru: "Министры решат оставить её России."}, answer: home}

  a-camera-on-a-pole:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    comes: 2021-04-29
    when: "crisis_open(kyrgyz_tajik_2021) and member(KGZ, CSTO) and member(TJK, CSTO)"
    place: Batken
    speaker: {office: foreign minister}
    title: {en: "Two allies and a sluice", ru: "Два союзника и один шлюз"}
    text:
      en: "Kyrgyzstan and Tajikistan are fighting over a water intake, while the alliance's security chiefs meet in Dushanbe. The border was never drawn. Your archives hold the Soviet maps, and a serious effort now might prevent a larger war."
      ru: "Кыргызстан и Таджикистан воюют из-за водозабора, пока в Душанбе заседают секретари советов безопасности союза. Границу так и не провели. Советские карты лежат в ваших архивах, и серьёзные усилия сейчас могут предотвратить большую войну."
    stake: {en: "The next war between your allies", ru: "Следующая война между союзниками"}
    answers:
      maps:
        title: {en: "Fund a border commission, and chair it", ru: "Оплатить и возглавить комиссию по границе"}
        act: talk
        costs: {influence: 3, treasury: 2}
        works:
          says: {en: "The fighting slackens and their relations improve greatly. Each suspects you of bias.", ru: "Бои стихают, их отношения намного лучше. Каждый подозревает вас в пристрастии."}
          do:
            - shift: {affinity: [KGZ, TJK], by: 0.4, lasting: true}
            - intensify: {of: kyrgyz_tajik_2021, by: -0.2}
            - shift: {grievance: [TJK, RUS], by: 0.1}
            - shift: {grievance: [KGZ, RUS], by: 0.05}
      clause:
        title: {en: "Propose peacekeepers for such quarrels", ru: "Предложить миротворцев для таких ссор"}
        when: "not troops_allowed(CSTO, quarrel)"
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your amendment is before the council. Dushanbe is offended.", ru: "Ваша поправка внесена в совет. Душанбе оскорблён."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {quarrel: peacekeepers}}}
            - shift: {grievance: [TJK, RUS], by: 0.1}
      theirs:
        title: {en: "Leave it to them", ru: "Оставить это им самим"}
        act: talk
        works:
          says: {en: "Bishkek doubts the alliance. Dushanbe is bolder.", ru: "Бишкек сомневается в союзе. Душанбе смелеет."}
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.1}
            - shift: {boldness: TJK, by: 0.1}
    leave: {says: {en: "Ministers will leave it to them.", ru: "Министры решат оставить это им самим."}, answer: theirs}

  a-map-from-your-archive:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    comes: 2021-05-14
    when: "crisis_open(syunik_2021) and member(ARM, CSTO)"
    place: edge
    speaker: {office: foreign minister}
    title: {en: "Tents inside Armenia", ru: "Палатки внутри Армении"}
    text:
      en: "Azerbaijani troops have camped three kilometres inside Armenia. Your general staff's Soviet maps show the ground as Armenian. Saying so would commit the alliance. If you call the border unclear, Baku will try again, further in."
      ru: "Азербайджанские войска встали лагерем в трёх километрах от границы, внутри Армении. На советских картах вашего генштаба эта земля армянская. Сказать это значит связать союз. Если назвать границу неясной, Баку попробует снова, глубже."
    stake: {en: "Whether the treaty has a border", ru: "Есть ли у договора граница"}
    answers:
      publish:
        title: {en: "Publish the maps, and name the intruder", ru: "Опубликовать карты и назвать нарушителя"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your text is before the council. Armenia is reassured; Baku is warier, and offended.", ru: "Ваш текст внесён в совет. Армения успокоена; Баку осторожнее и оскорблён."}
          do:
            - propose: {organisation: CSTO, by: RUS, matter: statement, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: -0.15}
            - shift: {boldness: AZE, by: -0.15}
            - shift: {affinity: [RUS, AZE], by: -0.2, lasting: true}
      unclear:
        title: {en: "Call the border unclear", ru: "Назвать границу неясной"}
        act: talk
        works:
          says: {en: "Baku is grateful, and bolder. Armenia doubts the alliance.", ru: "Баку благодарен и смелеет. Армения сомневается в союзе."}
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
            - shift: {boldness: AZE, by: 0.12}
            - shift: {affinity: [RUS, AZE], by: 0.1}
    leave: {says: {en: "Ministers will call the border unclear.", ru: "Министры решат назвать границу неясной."}, answer: unclear}

  a-thousand-over-the-river:
    bookmark: forty-four-days
    seats: [RUS]
    calls: threat
    comes: 2021-07-07
    when: "crisis_open(tajik_afghan_2021) and member(TJK, CSTO) and base_open(base-201)"
    place: Dushanbe
    speaker: {office: commander}
    title: {en: "The Taliban reach the river", ru: "Талибы вышли к реке"}
    text:
      en: "A thousand Afghan soldiers have fled into Tajikistan, and the Taliban hold the far bank of the Panj. Dushanbe asks what your base is for. Washington, on its way out of Kabul, is asking Dushanbe for an airfield."
      ru: "Тысяча афганских солдат бежала в Таджикистан, а дальний берег Пянджа заняли талибы. Душанбе спрашивает, для чего ваша база. Вашингтон, уходя из Кабула, просит у Душанбе аэродром."
    stake: {en: "Who protects Central Asia", ru: "Кто защищает Центральную Азию"}
    answers:
      division:
        title: {en: "Move your troops to the river", ru: "Выдвинуть свои войска к реке"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "Tajikistan is safer and owes you. The alliance looks useful, even from Tashkent.", ru: "Таджикистан в большей безопасности и обязан вам. Союз выглядит полезным даже из Ташкента."}
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {engaged: RUS, by: 0.04}
            - shift: {credibility: CSTO, by: 0.05}
            - shift: {debt: [TJK, RUS], by: 0.3}
            - shift: {opinion: [UZB, CSTO], by: 0.06}
      post:
        title: {en: "Call an allied exercise on the border", ru: "Созвать учения союза на границе"}
        act: arms
        costs: {treasury: 1, influence: 1}
        works:
          says: {en: "The exercise is called. Each ally decides whether to come.", ru: "Учения объявлены. Каждый союзник решит, приезжать ли."}
          do:
            - exercise: {organisation: CSTO, host: TJK, troops: 2500}
            - intensify: {of: tajik_afghan_2021, by: -0.05}
      guests:
        title: {en: "Receive the Taliban in Moscow", ru: "Принять талибов в Москве"}
        act: talk
        works:
          says: {en: "The border is calmer. Dushanbe resents it and turns towards China.", ru: "На границе спокойнее. Душанбе обижен и поворачивается к Китаю."}
          do:
            - intensify: {of: tajik_afghan_2021, by: -0.15}
            - shift: {affinity: [RUS, AFG], by: 0.15}
            - shift: {grievance: [TJK, RUS], by: 0.2}
            - shift: {affinity: [TJK, CHN], by: 0.08, lasting: true}
    leave: {says: {en: "Ministers will receive the Taliban in Moscow.", ru: "Министры решат принять талибов в Москве."}, answer: guests}

  a-base-in-belarus:
    bookmark: forty-four-days
    seats: [RUS]
    calls: trust
    since: 2021-10-01
    until: 2022-02-09
    when: "member(BLR, CSTO) and affinity(BLR, RUS) > 0.4 and disputed(RUS, UKR)"
    once: true
    place: Minsk
    speaker: {office: commander}
    title: {en: "Calling in Minsk's debt", ru: "Пора взыскать долг с Минска"}
    text:
      en: "Belarus's president owes you his office. Your staff wants his territory for an exercise in February, a short drive from Kyiv. Your economists would rather take his refineries. Your diplomats would save the debt for a vote."
      ru: "Президент Беларуси обязан вам властью. Штабу нужна его территория для учений в феврале, совсем близко от Киева. Экономисты предпочли бы его нефтезаводы. Дипломаты приберегли бы долг до голосования."
    stake: {en: "What you use Belarus for", ru: "Для чего вам Беларусь"}
    answers:
      staging:
        title: {en: "Plan on using his territory", ru: "Рассчитывать на его территорию"}
        act: arms
        works:
          says: {en: "Your army is better placed. Minsk's debt is largely spent, and Belarusians are uneasy.", ru: "Ваша армия в лучшем положении. Долг Минска почти исчерпан, а белорусам тревожно."}
          do:
            - shift: {readiness: RUS, by: 0.05}
            - shift: {debt: [BLR, RUS], by: -0.25}
            - shift: {opinion: [BLR, CSTO], by: -0.08}
            - shift: {affinity: [BLR, UKR], by: -0.2}
      refineries:
        title: {en: "Take the refineries instead", ru: "Взять вместо этого нефтезаводы"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "No troops will be staged in Belarus. It depends on you more, and resents it.", ru: "Войск в Беларуси не будет. Она больше зависит от вас и тяготится этим."}
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {dependence: [BLR, RUS], by: 0.08}
            - shift: {grievance: [BLR, RUS], by: 0.2}
      save:
        title: {en: "Ask for nothing yet", ru: "Пока ничего не просить"}
        act: talk
        works:
          says: {en: "No troops will be staged in Belarus. Minsk owes you all the more.", ru: "Войск в Беларуси не будет. Минск обязан вам ещё больше."}
          home: -2
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {opinion: [BLR, CSTO], by: 0.05}
    leave: {says: {en: "Ministers will plan on using his territory.", ru: "Министры решат рассчитывать на его территорию."}, answer: staging}

  # Belarus
  sunday-in-minsk:
    bookmark: forty-four-days
    seats: [BLR]
    calls: home
    until: 2020-12-31
    opens: true
    when: "fired(minsk_2020)"
    once: true
    place: Minsk
    speaker: {office: envoy, called: {en: "Woman with a flower", ru: "Женщина с цветком"}, line: {en: "I have counted your police. I have more neighbours.", ru: "Я пересчитала ваших милиционеров. Соседей у меня больше."}}
    title: {en: "Sunday, at two o'clock", ru: "В воскресенье в два часа"}
    text:
      en: "Every Sunday a hundred thousand people march against your rigged election. They take off their shoes before standing on a bench. Crushing them would leave you no friend but Moscow. Talking to them might be the beginning of your end."
      ru: "Каждое воскресенье сто тысяч человек выходят против ваших подтасованных выборов. Вставая на скамейку, они снимают обувь. Раздавив их, вы останетесь без друзей, кроме Москвы. Разговор с ними может стать началом вашего конца."
    stake: {en: "Your power, and your room to manoeuvre", ru: "Ваша власть и свобода манёвра"}
    answers:
      vans:
        title: {en: "Arrest them by the thousand", ru: "Арестовывать тысячами"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "The streets are quieter. The West is closed to you, and you depend more on Russia.", ru: "На улицах тише. Запад для вас закрыт, и вы больше зависите от России."}
          home: -5
          do:
            - shift: {stability: BLR, by: 0.08}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.06}
      count:
        title: {en: "Free the prisoners, and open talks", ru: "Освободить заключённых и начать переговоры"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Your grip is looser and your standing higher. The West is listening; Moscow is suspicious.", ru: "Хватка слабее, а уважения больше. Запад прислушивается; Москва настороже."}
          home: 9
          do:
            - shift: {stability: BLR, by: -0.06}
            - shift: {affinity: [BLR, USA], by: 0.25, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.05}
            - shift: {grievance: [RUS, BLR], by: 0.15}
      constitution:
        title: {en: "Promise a new constitution, some day", ru: "Пообещать новую конституцию, когда-нибудь"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "It buys a little calm. The idea was Moscow's, and you owe it for that.", ru: "Это даёт немного покоя. Идея московская, и вы за неё обязаны."}
          home: 2
          do:
            - shift: {stability: BLR, by: 0.02}
            - shift: {debt: [BLR, RUS], by: 0.1}
    leave: {says: {en: "Ministers will arrest them by the thousand.", ru: "Министры решат арестовывать тысячами."}, answer: vans}

  a-hand-from-the-east:
    bookmark: forty-four-days
    seats: [BLR]
    calls: trust
    until: 2021-01-31
    opens: true
    when: "member(BLR, CSTO) and affinity(BLR, RUS) > 0.3"
    once: true
    place: capital
    speaker: {office: ambassador, of: RUS}
    title: {en: "A reserve that waits at Smolensk", ru: "Резерв, который ждёт в Смоленске"}
    text:
      en: "Russia has a reserve of riot police ready for you, and will roll over your debts. In return it expects your vote when it next needs one. You could rely on the whole alliance instead, but its troops may stay for only a month."
      ru: "Россия держит для вас резерв силовиков и готова отсрочить ваши долги. Взамен она ждёт вашего голоса, когда тот понадобится. Можно опереться на весь союз, но его войска вправе остаться лишь на месяц."
    stake: {en: "Who guarantees your rule", ru: "Кто гарантирует вашу власть"}
    answers:
      accept:
        title: {en: "Accept, and promise Moscow your vote", ru: "Согласиться и обещать Москве свой голос"}
        act: pledge
        costs: {treasury: -2}
        promise: {to: RUS, give: support, months: 12}
        works:
          says: {en: "Your rule is steadier. You have promised to back Russia's next motion.", ru: "Ваша власть устойчивее. Вы обещали поддержать следующее предложение России."}
          home: -3
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {dependence: [BLR, RUS], by: 0.05}
      clause:
        title: {en: "Propose mandates of half a year", ru: "Предложить мандаты на полгода"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          do:
            - propose_amendment: {organisation: CSTO, by: BLR, set: {mandate_days: 180}}
      alone:
        title: {en: "Pay your own police and your own debts", ru: "Самим платить и милиции, и по долгам"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "It is expensive. You owe Moscow less, and depend on it less.", ru: "Это дорого. Вы меньше должны Москве и меньше от неё зависите."}
          home: 2
          do:
            - shift: {dependence: [BLR, RUS], by: -0.05}
            - shift: {debt: [BLR, RUS], by: -0.15}
    leave: {says: {en: "Ministers will accept, and promise Moscow your vote.", ru: "Министры решат согласиться и обещать Москве свой голос."}, answer: accept}

  rockets-for-baku:
    bookmark: forty-four-days
    seats: [BLR]
    calls: trust
    since: 2020-10-01
    until: 2020-11-09
    opens: true
    when: "crisis_open(karabakh_2020) and member(BLR, CSTO) and member(ARM, CSTO)"
    once: true
    place: capital
    speaker: {office: ambassador, of: ARM}
    title: {en: "Your rockets, your ally", ru: "Ваши ракеты, ваш союзник"}
    text:
      en: "Azerbaijan is at war with your ally Armenia, and some of its rocket launchers were made in Belarus. Baku pays on time and sends oil when Moscow will not. It has ordered spare parts. Armenia's ambassador has the order form."
      ru: "Азербайджан воюет с вашим союзником Арменией, и часть его ракетных установок сделана в Беларуси. Баку платит вовремя и шлёт нефть, когда Москва отказывает. Он заказал запчасти. Бланк заказа в руках у посла Армении."
    stake: {en: "A customer, or an ally", ru: "Покупатель или союзник"}
    answers:
      deliver:
        title: {en: "Deliver", ru: "Поставить"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Baku pays and is your friend. Armenia resents you, and the alliance with you.", ru: "Баку платит и дружит с вами. Армения обижена на вас, а заодно на союз."}
          do:
            - shift: {readiness: AZE, by: 0.03}
            - shift: {affinity: [BLR, AZE], by: 0.15, lasting: true}
            - shift: {grievance: [ARM, BLR], by: 0.3}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      halt:
        title: {en: "Halt deliveries", ru: "Остановить поставки"}
        act: pledge
        costs: {treasury: 1}
        works:
          says: {en: "Armenia owes you a favour. You have lost a good customer.", ru: "Армения вам обязана. Вы потеряли хорошего покупателя."}
          do:
            - shift: {debt: [ARM, BLR], by: 0.3}
            - shift: {affinity: [BLR, AZE], by: -0.2, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: -0.05}
    leave: {says: {en: "Ministers will deliver.", ru: "Министры решат поставить."}, answer: deliver}

  two-thousand-desks:
    bookmark: forty-four-days
    seats: [BLR]
    calls: home
    since: 2020-12-01
    until: 2021-08-31
    when: "fired(minsk_2020)"
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "The programmers are leaving", ru: "Программисты уезжают"}
    text:
      en: "Software is your one export that does not go through Russia, and the people who write it marched against you. They are moving to Vilnius, an office at a time. They would stay if your police left them alone."
      ru: "Программы остаются единственным вашим экспортом, который идёт мимо России, а те, кто их пишет, выходили против вас. Они переезжают в Вильнюс целыми офисами. Они бы остались, если бы милиция оставила их в покое."
    stake: {en: "An economy of your own", ru: "Собственная экономика"}
    answers:
      amnesty:
        title: {en: "Call off the police", ru: "Отозвать милицию"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "You depend less on Russia. Your opponents have jobs and time.", ru: "Вы меньше зависите от России. У ваших противников есть работа и время."}
          home: 3
          do:
            - shift: {dependence: [BLR, RUS], by: -0.06}
            - shift: {stability: BLR, by: -0.03}
            - shift: {affinity: [BLR, USA], by: 0.08}
      raid:
        title: {en: "Let them go, and search their offices", ru: "Отпустить их и обыскать офисы"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "The country is quieter and poorer. You depend more on Russia.", ru: "Страна тише и беднее. Вы больше зависите от России."}
          do:
            - shift: {dependence: [BLR, RUS], by: 0.05}
            - shift: {stability: BLR, by: 0.03}
    leave: {says: {en: "Ministers will let them go, and search their offices.", ru: "Министры решат отпустить их и обыскать офисы."}, answer: raid}

  a-lecture-on-bees:
    bookmark: forty-four-days
    seats: [BLR]
    calls: home
    since: 2021-03-01
    until: 2021-09-30
    minor: true
    when: "fired(minsk_2020)"
    once: true
    place: Minsk
    speaker: {office: envoy, called: {en: "Mistress of a dance group in a courtyard", ru: "Руководительница дворовых танцев"}, line: {en: "We only danced. They filmed it from a helicopter.", ru: "Мы просто танцевали. Снимали с вертолёта."}}
    title: {en: "Spring in the courtyards", ru: "Весна во дворах"}
    text:
      en: "The great marches are over, but neighbours still meet in their courtyards for tea, a concert or a lecture on bees. Your security service calls it preparatory activity. The lecture on bees was very well attended."
      ru: "Большие марши закончились, но соседи всё ещё собираются во дворах на чай, концерт или лекцию о пчёлах. Ваша спецслужба называет это подготовительной деятельностью. Лекция о пчёлах собрала полный двор."
    stake: {en: "How afraid you are of bees", ru: "Насколько вы боитесь пчёл"}
    answers:
      bees:
        title: {en: "Fine the whole courtyard", ru: "Оштрафовать весь двор"}
        act: law
        costs: {treasury: -1}
        works:
          says: {en: "The treasury gains. The lecturer has moved on to wasps.", ru: "Казна в плюсе. Лектор перешёл к осам."}
          home: -3
      official:
        title: {en: "Pay for official courtyard festivals", ru: "Оплатить официальные праздники двора"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "There is a stage, a mascot and free sausage.", ru: "Есть сцена, талисман и бесплатная колбаса."}
          home: 3
    leave: {says: {en: "The service opens a file on bees.", ru: "Спецслужба заведёт дело о пчёлах."}, home: -1}

  an-aeroplane-lands-in-minsk:
    bookmark: forty-four-days
    seats: [BLR]
    calls: home
    comes: 2021-05-23
    when: "fired(minsk_2020)"
    place: capital
    speaker: {office: commander}
    title: {en: "An airliner overhead", ru: "Лайнер над головой"}
    text:
      en: "An opposition journalist is aboard a flight from Athens to Vilnius, now crossing your airspace. Your service proposes a false bomb warning to make it land. Europe would close its skies to you, leaving only the road to Moscow."
      ru: "На борту рейса из Афин в Вильнюс, который сейчас летит над вами, находится оппозиционный журналист. Спецслужба предлагает посадить самолёт ложным сообщением о бомбе. Европа закроет для вас небо, и останется только дорога в Москву."
    stake: {en: "One arrest, and your last door west", ru: "Один арест и последняя дверь на Запад"}
    answers:
      land:
        title: {en: "Force it down", ru: "Посадить самолёт"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "Your opponents are frightened. You are an outcast in the West, and depend more on Russia.", ru: "Ваши противники напуганы. На Западе вы изгой и больше зависите от России."}
          do:
            - shift: {stability: BLR, by: 0.06}
            - shift: {affinity: [BLR, USA], by: -0.25, lasting: true}
            - shift: {affinity: [BLR, UKR], by: -0.15, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.08}
      pass:
        title: {en: "Let it fly on", ru: "Пусть летит"}
        act: talk
        works:
          says: {en: "He goes on writing, and your service sulks. The door west stays ajar.", ru: "Он продолжает писать, а спецслужба дуется. Дверь на Запад остаётся приоткрытой."}
          home: -2
          do:
            - shift: {stability: BLR, by: -0.03}
            - shift: {affinity: [BLR, USA], by: 0.05}
    leave: {says: {en: "Ministers will let it fly on.", ru: "Министры решат пропустить самолёт."}, answer: pass}

  tents-in-the-forest:
    bookmark: forty-four-days
    seats: [BLR]
    calls: threat
    since: 2021-08-01
    until: 2021-12-31
    when: "affinity(BLR, USA) < 0 and member(BLR, CSTO)"
    once: true
    place: edge
    speaker: {office: commander}
    title: {en: "Migrants as a weapon", ru: "Мигранты как оружие"}
    text:
      en: "To punish Europe for its sanctions, your service proposes to fly in migrants from Iraq and lead them to the Polish fence. Winter is coming. If Poland sends its army, you could ask your allies to call that a threat to them all."
      ru: "Чтобы наказать Европу за санкции, спецслужба предлагает завозить мигрантов из Ирака и вести их к польскому забору. Скоро зима. Если Польша выведет армию, можно просить союзников назвать это угрозой для всех."
    stake: {en: "Dragging the alliance into your quarrel", ru: "Втянуть союз в свою ссору"}
    answers:
      push:
        title: {en: "Do it, and ask the allies to back you", ru: "Сделать это и просить поддержки союзников"}
        act: arms
        costs: {influence: 1}
        works:
          says: {en: "People freeze at the fence. Your text is before the council, and two allies resent it.", ru: "Люди замерзают у забора. Ваш текст внесён в совет, и двое союзников этим недовольны."}
          home: 2
          do:
            - propose: {organisation: CSTO, by: BLR, matter: statement, about: BLR, names: USA, falls_short: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.04}
            - shift: {grievance: [KAZ, BLR], by: 0.1}
            - shift: {grievance: [ARM, BLR], by: 0.1}
      bargain:
        title: {en: "Offer Europe a quiet border instead", ru: "Предложить Европе спокойную границу"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Relations with the West thaw a little. Moscow is suspicious.", ru: "Отношения с Западом немного теплеют. Москва настороже."}
          home: -2
          do:
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.04}
            - shift: {grievance: [RUS, BLR], by: 0.1}
    leave: {says: {en: "The plan stays in a drawer.", ru: "План останется в столе."}}

  twenty-eight-programmes:
    bookmark: forty-four-days
    seats: [BLR]
    calls: trust
    since: 2021-09-01
    until: 2022-01-31
    opens: true
    when: "affinity(BLR, RUS) > 0.3"
    once: true
    place: capital
    speaker: {office: envoy, of: RUS}
    title: {en: "Twenty-eight programmes", ru: "Двадцать восемь программ"}
    text:
      en: "Moscow offers cheap gas if you sign 28 programmes that merge your taxes, customs and energy markets with Russia's. You have dodged this for twenty years. After it you would hardly be able to refuse Moscow anything."
      ru: "Москва даёт дешёвый газ, если вы подпишете 28 программ, которые сольют ваши налоги, таможню и энергорынки с российскими. Вы уклонялись от этого двадцать лет. После подписи вы едва ли сможете в чём-то отказать Москве."
    stake: {en: "A partner, or a province", ru: "Партнёр или провинция"}
    answers:
      sign:
        title: {en: "Sign all twenty-eight", ru: "Подписать все двадцать восемь"}
        act: pledge
        costs: {treasury: -3}
        works:
          says: {en: "The money is here, and the country is steadier. You depend on Russia for almost everything.", ru: "Деньги пришли, страна устойчивее. Вы зависите от России почти во всём."}
          home: -2
          do:
            - shift: {dependence: [BLR, RUS], by: 0.1}
            - shift: {grievance: [RUS, BLR], by: -0.15}
            - shift: {stability: BLR, by: 0.03}
      stall:
        title: {en: "Sign, and lose them in committees", ru: "Подписать и утопить в комиссиях"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "You have kept your freedom for now. Moscow knows this trick.", ru: "Свободу вы пока сохранили. Москва этот приём знает."}
          do:
            - shift: {grievance: [RUS, BLR], by: 0.1}
            - shift: {dependence: [BLR, RUS], by: -0.02}
      china:
        title: {en: "Refuse, and borrow from China", ru: "Отказаться и занять у Китая"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "It is costly, and you depend much less on Russia. Moscow resents it.", ru: "Это дорого, зато от России вы зависите гораздо меньше. Москва обижена."}
          home: 2
          do:
            - shift: {dependence: [BLR, RUS], by: -0.12}
            - shift: {affinity: [BLR, CHN], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.25}
    leave: {says: {en: "Ministers will sign all twenty-eight.", ru: "Министры решат подписать все двадцать восемь."}, answer: sign}

  a-call-from-almaty:
    bookmark: forty-four-days
    seats: [BLR]
    calls: trust
    comes: 2022-01-05
    when: "crisis_open(kazakhstan_2022) and member(BLR, CSTO) and member(KAZ, CSTO)"
    place: Almaty
    speaker: {office: ambassador, of: KAZ}
    title: {en: "Another president in trouble", ru: "Ещё один президент в беде"}
    text:
      en: "Kazakhstan's government faces the kind of rising that you faced in 2020. If the alliance saves it, there is a precedent for saving you. If you speak first and loudest, Kazakhstan will owe you as well as Moscow."
      ru: "Против властей Казахстана поднялось такое же восстание, как против вас в 2020 году. Если союз их спасёт, появится прецедент и для вашего спасения. Если выступить первым и громче всех, Казахстан будет обязан не только Москве, но и вам."
    stake: {en: "A precedent that you may need", ru: "Прецедент, который вам пригодится"}
    answers:
      alert:
        title: {en: "Put your peacekeepers on alert", ru: "Поднять своих миротворцев по тревоге"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Your troops are readier to move. Kazakhstan owes you a favour.", ru: "Ваши войска готовы выступить быстрее. Казахстан вам обязан."}
          home: -2
          do:
            - shift: {debt: [KAZ, BLR], by: 0.3}
            - shift: {readiness: BLR, by: 0.04}
      plot:
        title: {en: "Move a statement that blames the West", ru: "Внести заявление с обвинением Запада"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your text is before the council. Moscow is obliged to you, and Washington colder.", ru: "Ваш текст внесён в совет. Москва вам обязана, а Вашингтон охладел."}
          home: 2
          do:
            - propose: {organisation: CSTO, by: BLR, matter: statement, about: KAZ, names: USA, falls_short: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
            - shift: {debt: [RUS, BLR], by: 0.15}
    leave: {says: {en: "You leave the talking to Moscow.", ru: "Говорить будет Москва."}}

  other-peoples-tanks:
    bookmark: forty-four-days
    seats: [BLR]
    calls: threat
    comes: 2022-01-18
    when: "affinity(BLR, RUS) > 0.4 and disputed(RUS, UKR) and not fired(belarus_staging_2022)"
    place: Gomel
    speaker: {office: chief of staff}
    title: {en: "Thirty thousand guests", ru: "Тридцать тысяч гостей"}
    text:
      en: "Russia wants to bring 30,000 troops to your border with Ukraine for an exercise, with bridges and field hospitals. If they march on Kyiv from your land, you will share the blame. You can refuse only if you can live without Moscow's money."
      ru: "Россия хочет привести на вашу границу с Украиной 30 тысяч солдат на учения, с мостами и госпиталями. Если они пойдут на Киев с вашей земли, вина ляжет и на вас. Отказать можно, только если вы проживёте без московских денег."
    stake: {en: "Whether Belarus becomes a launching pad", ru: "Станет ли Беларусь плацдармом"}
    answers:
      exercise:
        title: {en: "Let them come", ru: "Пустить их"}
        act: pledge
        works:
          says: {en: "Moscow owes you a great deal. Kyiv and Washington treat you as its accomplice.", ru: "Москва вам многим обязана. Киев и Вашингтон считают вас её сообщником."}
          home: -4
          do:
            - shift: {debt: [RUS, BLR], by: 0.35}
            - shift: {affinity: [BLR, UKR], by: -0.3, lasting: true}
            - shift: {affinity: [BLR, USA], by: -0.15, lasting: true}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
      refuse:
        title: {en: "Refuse: you can afford to", ru: "Отказать: вы можете себе это позволить"}
        when: "dependence(BLR, RUS) < 0.8"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "No Russian army will be staged in Belarus. Kyiv is grateful, and Moscow furious.", ru: "Российской армии в Беларуси не будет. Киев благодарен, Москва в ярости."}
          home: 7
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {grievance: [RUS, BLR], by: 0.35}
            - shift: {affinity: [BLR, UKR], by: 0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
      defy:
        title: {en: "Refuse, though you live on its money", ru: "Отказать, хотя вы живёте на её деньги"}
        when: "dependence(BLR, RUS) >= 0.8"
        act: law
        costs: {influence: 3, treasury: 3}
        works:
          says: {en: "No Russian army will be staged in Belarus. Moscow is furious, and your rule is shaken.", ru: "Российской армии в Беларуси не будет. Москва в ярости, а ваша власть пошатнулась."}
          home: 4
          do:
            - cancel: {event: belarus_staging_2022}
            - shift: {grievance: [RUS, BLR], by: 0.5}
            - shift: {stability: BLR, by: -0.1}
            - shift: {affinity: [BLR, UKR], by: 0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.2, lasting: true}
    leave: {says: {en: "Ministers will let them come.", ru: "Министры решат пустить их."}, answer: exercise}

  a-sentence-is-taken-out:
    bookmark: forty-four-days
    seats: [BLR]
    calls: trust
    since: 2022-02-01
    until: 2022-06-30
    when: "member(BLR, CSTO) and base_open(hantsavichy)"
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Neutral and non-nuclear?", ru: "Нейтральная и безъядерная?"}
    text:
      en: "Your constitution says that Belarus aims to be neutral and free of nuclear weapons. Moscow would like that sentence gone from the new draft. You could also take it seriously: the leases of Russia's two stations are up for renewal."
      ru: "Ваша конституция говорит, что Беларусь стремится быть нейтральной и безъядерной. Москва хотела бы убрать эту фразу из нового проекта. А можно принять её всерьёз: аренду двух российских станций как раз пора продлевать."
    stake: {en: "What kind of ally you are", ru: "Какой вы союзник"}
    answers:
      delete:
        title: {en: "Delete the sentence", ru: "Убрать эту фразу"}
        act: pledge
        works:
          says: {en: "Moscow owes you, and the joint air defence is stronger. The West is alarmed.", ru: "Москва вам обязана, общая ПВО сильнее. Запад встревожен."}
          home: -3
          do:
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {dependence: [BLR, RUS], by: 0.04}
            - shift: {air_defence: CSTO, by: 0.05}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
      keep:
        title: {en: "Keep the sentence", ru: "Оставить эту фразу"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Belarusians are relieved. Moscow is annoyed.", ru: "Белорусы вздохнули с облегчением. Москва раздражена."}
          home: 3
          do:
            - shift: {grievance: [RUS, BLR], by: 0.12}
            - shift: {affinity: [BLR, USA], by: 0.08}
      close:
        title: {en: "Close the Russian stations", ru: "Закрыть российские станции"}
        act: law
        costs: {influence: 3, treasury: 2}
        works:
          says: {en: "The stations are closed. Much less now ties you to the alliance, and Moscow is furious.", ru: "Станции закрыты. С союзом вас связывает гораздо меньше, а Москва в ярости."}
          home: 5
          do:
            - base: {base: hantsavichy, state: close}
            - shift: {grievance: [RUS, BLR], by: 0.5}
            - shift: {affinity: [BLR, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.25, lasting: true}
            - shift: {dependence: [BLR, RUS], by: -0.1}
            - shift: {opinion: [BLR, CSTO], by: -0.1}
    leave: {says: {en: "Ministers will delete the sentence.", ru: "Министры решат убрать эту фразу."}, answer: delete}

  the-river-wants-two-regiments:
    bookmark: forty-four-days
    seats: [BLR]
    calls: threat
    since: 2022-03-01
    opens: true
    when: "crisis_open(ukraine_2022) and member(BLR, CSTO)"
    once: true
    place: Mozyr
    speaker: {office: commander}
    title: {en: "Moscow wants your army", ru: "Москве нужна ваша армия"}
    text:
      en: "Russia's war is going badly, and it would like your brigades to join in. Your officers say that the men would not go, and somebody is already burning railway signals. You could offer a negotiating table instead."
      ru: "Война у России идёт плохо, и она хотела бы, чтобы в неё вступили ваши бригады. Офицеры говорят, что солдаты не пойдут, а кто-то уже жжёт релейные шкафы на железной дороге. Вместо этого можно предложить стол переговоров."
    stake: {en: "Belarusian lives in Russia's war", ru: "Жизни белорусов на войне России"}
    answers:
      join:
        title: {en: "Send the brigades", ru: "Послать бригады"}
        act: arms
        works:
          says: {en: "10,000 Belarusians join the war. Moscow is in your debt; your country and your allies are appalled.", ru: "На войну идут 10 тысяч белорусов. Москва у вас в долгу; страна и союзники в ужасе."}
          home: -14
          do:
            - enlist: {of: ukraine_2022, men: 10000, side: challenger}
            - shift: {engaged: BLR, by: 0.4}
            - shift: {debt: [RUS, BLR], by: 0.5}
            - shift: {stability: BLR, by: -0.08}
            - shift: {affinity: [BLR, UKR], by: -0.5, lasting: true}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.1}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      shells:
        title: {en: "Send shells, but no men", ru: "Послать снаряды, но не людей"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Moscow owes you a little. Your own depots are empty.", ru: "Москва вам немного обязана. Ваши склады пусты."}
          do:
            - shift: {readiness: BLR, by: -0.06}
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, UKR], by: -0.1}
      talks:
        title: {en: "Refuse, and offer to host talks", ru: "Отказать и предложить переговоры у себя"}
        act: talk
        order: {kind: mediate, of: ukraine_2022}
        works:
          says: {en: "You have offered to mediate. Moscow had asked for soldiers.", ru: "Вы предложили посредничество. Москва просила солдат."}
          home: 4
          do:
            - shift: {grievance: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, UKR], by: 0.1}
    leave: {says: {en: "Ministers will send shells, but no men.", ru: "Министры решат послать снаряды, но не людей."}, answer: shells}
