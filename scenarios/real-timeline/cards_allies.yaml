# yaml-language-server: $schema=../scenario.schema.json
# Cards that several members face, 2021 to 2023: the war in Ukraine, and a return of Uzbekistan.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  three-buttons-in-new-york:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [KAZ, KGZ, ARM, BLR]
    calls: trust
    since: 2022-03-01
    until: 2022-04-30
    opens: true
    when: "crisis_open(ukraine_2022) and member(me, CSTO) and member(RUS, CSTO)"
    once: true
    place: capital
    speaker: {office: ambassador, called: {en: "Your ambassador in New York", ru: "Ваш посол в Нью-Йорке"}, line: {en: "I have three buttons, and two telephones that ring.", ru: "У меня три кнопки и два звонящих телефона."}}
    title: {en: "Three buttons in New York", ru: "Три кнопки в Нью-Йорке"}
    text:
      en: "The UN General Assembly is voting on a demand that Russia leave Ukraine. Russia is your ally and your largest market. Ukraine has done nothing to you, and you have borders of your own. Your ambassador has three buttons."
      ru: "Генассамблея ООН голосует за требование к России уйти с Украины. Россия ваш союзник и крупнейший рынок. Украина вам ничего не сделала, и границы есть у вас самих. Перед вашим послом три кнопки."
    stake: {en: "Whose side you are seen on", ru: "На чьей стороне вас увидят"}
    answers:
      red:
        title: {en: "Vote with Russia", ru: "Голосовать вместе с Россией"}
        act: pledge
        works:
          says: {en: "Moscow owes you. Washington and Kyiv count you on its side.", ru: "Москва вам обязана. Вашингтон и Киев числят вас на её стороне."}
          home: -4
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.15, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.2, lasting: true}
      white:
        title: {en: "Abstain", ru: "Воздержаться"}
        act: talk
        works:
          says: {en: "Nobody thanks you. Moscow is a little disappointed.", ru: "Никто вас не благодарит. Москва слегка разочарована."}
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
      green:
        title: {en: "Vote against Russia", ru: "Голосовать против России"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Washington and Kyiv are your friends now. Moscow resents it deeply.", ru: "Вашингтон и Киев теперь ваши друзья. Москва глубоко обижена."}
          home: 3
          do:
            - shift: {grievance: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: 0.2, lasting: true}
            - shift: {affinity: [me, UKR], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.05}
    leave: {says: {en: "Ministers will abstain.", ru: "Министры решат воздержаться."}, answer: white}

  other-peoples-chips:
    bookmark: bloody-january
    seats: [KAZ, KGZ, ARM]
    calls: trust
    since: 2022-08-01
    when: "crisis_open(ukraine_2022)"
    once: true
    place: edge
    speaker: {office: envoy, of: USA}
    title: {en: "A boom in washing machines", ru: "Бум стиральных машин"}
    text:
      en: "Your exports of washing machines to Russia have soared, although you make none. Russia needs the chips inside, and the duty is good money. An American envoy has brought a list of the goods, and a second list with your banks on it."
      ru: "Ваш экспорт стиральных машин в Россию взлетел, хотя вы их не производите. России нужны микросхемы из них, а пошлина приносит хорошие деньги. Американский посланник привёз список товаров и второй список, с вашими банками."
    stake: {en: "Easy money, and whose friend you are", ru: "Лёгкие деньги и выбор друзей"}
    answers:
      pass:
        title: {en: "Let the lorries through", ru: "Пропускать грузовики"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "The treasury gains and Moscow owes you. Washington is much colder.", ru: "Казна в плюсе, Москва вам обязана. Вашингтон сильно охладел."}
          do:
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {dependence: [me, RUS], by: 0.04}
            - shift: {affinity: [me, USA], by: -0.15, lasting: true}
      stop:
        title: {en: "Enforce the sanctions", ru: "Соблюдать санкции"}
        act: law
        costs: {treasury: 1}
        works:
          says: {en: "Washington is much warmer. Moscow resents it.", ru: "Вашингтон сильно потеплел. Москва обижена."}
          do:
            - shift: {grievance: [RUS, me], by: 0.18}
            - shift: {affinity: [me, USA], by: 0.15, lasting: true}
            - shift: {dependence: [me, RUS], by: -0.03}
    leave: {says: {en: "Ministers will let the lorries through.", ru: "Министры решат пропускать грузовики."}, answer: pass}

  queue-at-the-border:
    bookmark: bloody-january
    seats: [KAZ, KGZ, ARM]
    calls: home
    since: 2022-10-01
    until: 2022-12-31
    when: "fired(mobilisation_2022) and crisis_open(ukraine_2022)"
    once: true
    place: edge
    speaker: {office: minister}
    title: {en: "Russians at the border", ru: "Россияне на границе"}
    text:
      en: "Russia has begun to mobilise, and tens of thousands of its young men are arriving with laptops and cats. They bring money and skills, and rents have doubled. Moscow would like a list of them."
      ru: "Россия начала мобилизацию, и десятки тысяч её молодых мужчин едут к вам с ноутбуками и котами. Они привозят деньги и навыки, а аренда жилья подорожала вдвое. Москва хотела бы получить их список."
    stake: {en: "Guests whom your ally wants back", ru: "Гости, которых союзник хочет вернуть"}
    answers:
      welcome:
        title: {en: "Let them stay and work", ru: "Разрешить им жить и работать"}
        act: aid
        costs: {treasury: -1}
        works:
          says: {en: "The treasury gains and tenants grumble. Moscow resents it.", ru: "Казна в плюсе, квартиранты ворчат. Москва обижена."}
          home: -3
          do:
            - shift: {grievance: [RUS, me], by: 0.12}
            - shift: {affinity: [me, USA], by: 0.05}
            - shift: {opinion: [me, CSTO], by: -0.04}
      list:
        title: {en: "Shorten their stay, and share the list", ru: "Сократить срок пребывания и отдать список"}
        act: law
        works:
          says: {en: "Moscow owes you a favour. Washington disapproves.", ru: "Москва вам обязана. Вашингтон недоволен."}
          home: 2
          do:
            - shift: {debt: [RUS, me], by: 0.25}
            - shift: {affinity: [me, USA], by: -0.1}
    leave: {says: {en: "Ministers will let them stay and work.", ru: "Министры решат разрешить им жить и работать."}, answer: welcome}

  a-chair-for-tashkent:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS, KAZ]
    calls: trust
    since: 2021-08-15
    until: 2023-06-30
    calm: true
    when: 'fired(taliban_2021) and status(me, CSTO) == "member" and not member(UZB, CSTO)'
    once: true
    place: Tashkent
    speaker: {office: foreign minister}
    title: {en: "A chair for Uzbekistan", ru: "Кресло для Узбекистана"}
    text:
      en: "With the Taliban in Kabul, Uzbekistan is worried about its southern border. It has walked out of the alliance twice, and its law forbids military blocs. A long courtship might bring back the region's largest army."
      ru: "С приходом талибов в Кабул Узбекистан тревожится за южную границу. Из союза он уходил дважды, а его закон запрещает военные блоки. Долгое ухаживание может вернуть крупнейшую армию региона."
    stake: {en: "One more member", ru: "Ещё один участник"}
    answers:
      court:
        title: {en: "Offer arms at members' prices, and invite it", ru: "Дать оружие по своим ценам и пригласить"}
        act: money
        costs: {treasury: 3, influence: 2}
        chance: 0.3
        works:
          says: {en: "The invitation has reached the president's desk. Whether to accept is up to Tashkent.", ru: "Приглашение легло на стол президента. Принимать ли его, решит Ташкент."}
          do:
            - shift: {opinion: [UZB, CSTO], by: 0.1}
            - shift: {affinity: [UZB, me], by: 0.15, lasting: true}
            - shift: {dependence: [UZB, RUS], by: 0.08}
            - invite: {organisation: CSTO, state: UZB}
        fails:
          says: {en: "The talks never get as far as an invitation. Relations are a little warmer.", ru: "До приглашения переговоры не дошли. Отношения чуть потеплели."}
          do:
            - shift: {affinity: [UZB, me], by: 0.08, lasting: true}
      drills:
        title: {en: "Train with its army, outside the alliance", ru: "Учиться с его армией, но вне союза"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "You are closer to Uzbekistan. Others see that one can have the benefits without joining.", ru: "Вы ближе к Узбекистану. Другие видят, что выгоды можно получить и без членства."}
          do:
            - shift: {affinity: [UZB, me], by: 0.1, lasting: true}
            - shift: {opinion: [UZB, CSTO], by: 0.05}
            - shift: {readiness: me, by: 0.02}
            - shift: {cohesion: CSTO, by: -0.02}
    leave: {says: {en: "Uzbekistan stays where it is.", ru: "Узбекистан останется там, где он есть."}}
