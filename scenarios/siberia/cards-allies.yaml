# yaml-language-server: $schema=../scenario.schema.json
# Cards for several seats: the council, the anniversary of the war and the long wait for ships. All are invented.
cards:
  the-twenty-sixth:
    bookmark: an-ocean-away
    seats: [SIB, CUB, DOM, NIC, CRI]
    since: 2013-08-01
    until: 2013-09-30
    once: true
    calls: home
    place: capital
    speaker: {office: chief of staff}
    title: {en: "Thirty years", ru: "Тридцать лет"}
    text: {en: "On 26 September it will be thirty years since a Soviet computer mistook sunlight on clouds for missiles. The League asks every government to sign a text that says so. Krasnoyarsk has always said that America fired first.", ru: "26 сентября исполнится тридцать лет с того дня, когда советская ЭВМ приняла блики на облаках за ракеты. Лига просит все правительства подписать текст, где так и сказано. Красноярск всегда утверждал, что первой ударила Америка."}
    stake: {en: "Whose fault it was", ru: "Кто виноват"}
    answers:
      sign:
        title: {en: "Sign it", ru: "Подписать"}
        act: law
        works:
          says: {en: "The South is moved. The Politburo's old men are beside themselves.", ru: "Юг тронут. Старики в Политбюро вне себя."}
          do: [{shift: {affinity: [me, BRA], by: 0.12}}, {shift: {affinity: [me, ANZ], by: 0.15}}, {shift: {variable: canal-quarrel, by: -1}}, {shift: {variable: politburo, by: -6}}]
      silence:
        title: {en: "A minute's silence, and no text", ru: "Минута молчания, без текста"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "The sirens sound. Abroad, your silence is heard too.", ru: "Воют сирены. За границей ваше молчание тоже услышали."}
          do: [{shift: {legitimacy: me, by: 0.03}}, {shift: {variable: politburo, by: 3}}, {shift: {affinity: [me, ANZ], by: -0.1}}]
    leave: {says: {en: "The day passes.", ru: "День проходит."}}

  a-council-by-radio:
    bookmark: an-ocean-away
    seats: [SIB, CUB, DOM, NIC]
    since: 2011-06-01
    rate: 0.04
    once: true
    place: capital
    speaker: {office: foreign minister}
    when: "member(me, alliance) and members(alliance) >= 3 and not by_ballot(alliance, use_of_force)"
    title: {en: "Say again, Krasnoyarsk", ru: "Повторите, Красноярск"}
    text: {en: "The council meets by short wave, twelve time zones apart. Last time a Dominican no turned out to be a thunderstorm. While every member has a veto on troops, one bad night can block them.", ru: "Совет заседает по коротким волнам, через двенадцать часовых поясов. В прошлый раз доминиканское «нет» оказалось грозой. Пока у каждого есть вето на отправку войск, её может сорвать одна плохая ночь."}
    stake: {en: "The veto, yours included", ru: "Вето, включая ваше"}
    answers:
      majority:
        title: {en: "Propose majority votes on troops", ru: "Предложить решать большинством"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          do: [{propose_amendment: {organisation: alliance, by: me, set: {votes: {use_of_force: majority}}}}]
      masts:
        title: {en: "Pay for better masts", ru: "Оплатить новые мачты"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "Now everybody can hear what the others think of them.", ru: "Теперь всем слышно, что о них думают остальные."}
          do: [{shift: {cohesion: alliance, by: 0.06}}, {shift: {interoperability: alliance, by: 0.05}}]
    leave: {says: {en: "The static goes on.", ru: "Помехи продолжаются."}}

  felt-boots:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC]
    since: 2010-06-01
    rate: 0.05
    once: true
    place: capital
    speaker: {office: commander}
    when: "member(me, alliance) and member(SIB, alliance)"
    title: {en: "Nine thousand felt boots", ru: "Девять тысяч валенок"}
    text: {en: "This year's military aid has arrived. It was loaded according to a mobilisation plan for Norway, and includes felt boots, skis and two snowploughs. The rifles at the bottom are excellent.", ru: "Прибыла военная помощь за этот год. Грузили по мобилизационному плану для Норвегии: валенки, лыжи и два снегоочистителя. Винтовки на дне трюма превосходны."}
    stake: {en: "Gratitude, or a better list", ru: "Благодарность или новый список"}
    answers:
      thank:
        title: {en: "Parade in the boots", ru: "Пройти парадом в валенках"}
        act: talk
        works:
          says: {en: "The Politburo is shown the film and weeps. Your own people laugh.", ru: "Политбюро смотрит хронику и плачет. Ваш народ смеётся."}
          do: [{shift: {variable: politburo, by: 4}}, {shift: {debt: [SIB, me], by: 0.15}}, {shift: {legitimacy: me, by: -0.02}}]
      list:
        title: {en: "Demand what you need", ru: "Потребовать нужное"}
        act: arms
        costs: {influence: 2}
        works:
          says: {en: "Mosquito nets and radios follow, with a cold note.", ru: "Следом идут сетки от комаров, рации и холодная нота."}
          do: [{shift: {readiness: me, by: 0.1}}, {shift: {affinity: [me, SIB], by: -0.06}}]
    leave: {says: {en: "The boots are used as flowerpots.", ru: "Валенки идут на цветочные горшки."}}

  the-siberian-winter:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC]
    since: 2012-01-01
    rate: 0.2
    place: Krasnoyarsk
    speaker: {office: ambassador, of: SIB}
    when: "member(me, alliance) and member(SIB, alliance) and variable(politburo) < 48 and not flag(subsidies-ended)"
    title: {en: "What do we get for it?", ru: "А что нам с этого?"}
    text: {en: "The ambassador speaks privately. His leader is losing the Politburo, and the next one may stop the oil. It would help if Siberians saw something come back in the tankers, preferably before New Year.", ru: "Посол говорит неофициально. Его руководитель теряет Политбюро, а следующий может перекрыть нефть. Было бы полезно, если бы сибиряки увидели, что танкеры возвращаются не пустыми, и лучше до Нового года."}
    stake: {en: "Your patron's chair", ru: "Кресло вашего покровителя"}
    answers:
      fruit:
        title: {en: "Fill the ships with fruit", ru: "Загрузить суда фруктами"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "Every child in Krasnoyarsk gets an orange. Yours get fewer.", ru: "Каждый ребёнок в Красноярске получил апельсин. Вашим досталось меньше."}
          do: [{shift: {variable: politburo, by: 8}}, {shift: {legitimacy: me, by: -0.02}}]
      hedge:
        title: {en: "Call on the Brazilian ambassador", ru: "Навестить бразильского посла"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "He was expecting you. Siberia hears of it.", ru: "Он вас ждал. В Сибири об этом узнали."}
          do: [{shift: {affinity: [me, BRA], by: 0.15, lasting: true}}, {shift: {variable: politburo, by: -3}}]
    leave: {says: {en: "The tankers go back empty.", ru: "Танкеры возвращаются пустыми."}}

  songhua-volunteers:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC]
    rate: 0.9
    once: true
    calls: threat
    place: Qiqihar
    speaker: {office: ambassador, of: SIB}
    when: "member(me, alliance) and fired(manchuria) and days_since(manchuria) < 100 and not flag(manchuria-lost)"
    title: {en: "Now it is Siberia that asks", ru: "Теперь просит Сибирь"}
    text: {en: "Imperial China is on the Songhua. For years the ships have come one way, and the ambassador does not know how to put it. Anything would help: blood plasma, surgeons, a voice on the radio.", ru: "Императорский Китай стоит на Сунгари. Много лет суда шли в одну сторону, и посол не знает, как об этом сказать. Пригодится всё: плазма, хирурги, голос по радио."}
    stake: {en: "Whether the treaty runs both ways", ru: "Работает ли договор в обе стороны"}
    answers:
      surgeons:
        title: {en: "Send surgeons and plasma", ru: "Послать хирургов и плазму"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "They reach Siberia in tropical coats. It is not forgotten.", ru: "Они добрались до Сибири в тропических плащах. Этого не забудут."}
          do: [{shift: {variable: politburo, by: 6}}, {shift: {opinion: [SIB, CSTO], by: 0.1}}, {shift: {debt: [SIB, me], by: 0.3}}]
      rally:
        title: {en: "Hold a rally", ru: "Провести митинг"}
        act: home
        works:
          says: {en: "Your people are glad that it is only a rally. Siberia is not.", ru: "Ваш народ рад, что дело ограничилось митингом. Сибирь не рада."}
          do: [{shift: {legitimacy: me, by: 0.03}}, {shift: {opinion: [SIB, CSTO], by: -0.05}}, {shift: {grievance: [SIB, me], by: 0.1}}]
    leave: {says: {en: "He leaves without having asked.", ru: "Он уходит, так и не попросив."}, do: [{shift: {grievance: [SIB, me], by: 0.15}}]}

  ships-of-our-own:
    bookmark: an-ocean-away
    seats: [CUB, DOM, NIC]
    since: 2014-06-01
    rate: 0.05
    once: true
    place: capital
    speaker: {office: minister}
    when: "member(me, alliance) and member(SIB, alliance) and not flag(subsidies-ended)"
    title: {en: "A fleet in the mangroves", ru: "Флот в мангровых зарослях"}
    text: {en: "A dozen American tankers ran for the Caribbean in 1983 and have lain in the mangroves since. With Siberian engines they would make a convoy for the alliance. The South would buy them as scrap.", ru: "В 1983 году дюжина американских танкеров ушла на Карибы и с тех пор стоит в манграх. С сибирскими машинами из них выйдет конвой для союза. Юг купит их на лом."}
    stake: {en: "A convoy for everybody", ru: "Конвой для всех"}
    answers:
      refit:
        title: {en: "Refit them for the alliance", ru: "Отремонтировать для союза"}
        act: money
        costs: {treasury: 4}
        days: 120
        works:
          says: {en: "The alliance has another convoy, and its first common property.", ru: "У союза ещё один конвой и первая общая собственность."}
          do: [{shift: {lift: SIB, by: 1}}, {shift: {variable: common-plans, by: 2}}, {shift: {debt: [SIB, me], by: 0.3}}]
      scrap:
        title: {en: "Sell them for scrap", ru: "Продать на лом"}
        act: home
        costs: {treasury: -2}
        works:
          says: {en: "The money is welcome. Krasnoyarsk had counted on those hulls.", ru: "Деньги кстати. Красноярск рассчитывал на эти корпуса."}
          do: [{shift: {affinity: [me, SIB], by: -0.08}}, {shift: {variable: politburo, by: -2}}]
    leave: {says: {en: "The herons keep them.", ru: "Они остаются цаплям."}}

  smoke-on-the-horizon:
    bookmark: an-ocean-away
    seats: [DOM, NIC]
    rate: 0.4
    calls: home
    place: capital
    speaker: {office: minister of energy}
    when: "flag(canal-closed) or flag(convoys-recalled)"
    title: {en: "No smoke on the horizon", ru: "На горизонте нет дыма"}
    text: {en: "Siberia's ships are all on longer errands, and a boy has been posted on the cathedral tower to watch for them. The bus drivers are filling bathtubs with diesel. People want to be told whose fault it is.", ru: "Все сибирские суда ушли в дальние рейсы, и на колокольню посадили мальчика высматривать дым. Водители автобусов запасают солярку в ваннах. Люди хотят знать, кто виноват."}
    stake: {en: "Who gets the blame", ru: "Кого винить"}
    answers:
      enemies:
        title: {en: "Blame Siberia's enemies", ru: "Винить врагов Сибири"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "People close ranks. Brasília objects to your language.", ru: "Люди сплотились. Бразилиа возражает против ваших выражений."}
          do: [{shift: {opinion: [me, CSTO], by: 0.1}}, {shift: {affinity: [me, BRA], by: -0.1}}]
      siberia:
        title: {en: "Blame Siberia", ru: "Винить Сибирь"}
        act: home
        works:
          says: {en: "It is not your fault, then. The alliance loses friends here.", ru: "Значит, виноваты не вы. Союз теряет здесь друзей."}
          do: [{shift: {legitimacy: me, by: 0.05}}, {shift: {opinion: [me, CSTO], by: -0.1}}, {shift: {affinity: [me, SIB], by: -0.06}}]
    leave: {says: {en: "They blame you.", ru: "Винят вас."}, do: [{shift: {legitimacy: me, by: -0.04}}]}

  the-last-signature:
    bookmark: an-ocean-away
    seats: [SIB, CUB, DOM, NIC]
    since: 2019-11-01
    until: 2020-03-31
    once: true
    place: Krasnoyarsk
    speaker: {office: secretary general}
    when: "member(me, alliance) and members(alliance) >= 2"
    title: {en: "Ten years of the treaty", ru: "Десять лет договору"}
    text: {en: "There will be fireworks over the Yenisei again in March. The secretariat has drafted a jubilee protocol under which nobody could leave at less than two years' notice. It is looking for a sponsor.", ru: "В марте над Енисеем снова будет салют. Секретариат составил юбилейный протокол: выйти из союза можно будет, лишь предупредив за два года. Нужен тот, кто его внесёт."}
    stake: {en: "How easy it is to leave", ru: "Легко ли уйти"}
    answers:
      bind:
        title: {en: "Sponsor the protocol", ru: "Внести протокол"}
        act: law
        costs: {influence: 2}
        when: "clause(alliance, exit_months) < 24"
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          do: [{propose_amendment: {organisation: alliance, by: me, set: {exit_months: 24}}}]
      feast:
        title: {en: "Pay for the fireworks instead", ru: "Лучше оплатить салют"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "They are seen in four countries, on film.", ru: "Его увидят все участники, в кинохронике."}
          do: [{shift: {opinion: [me, CSTO], by: 0.06}}, {shift: {cohesion: alliance, by: 0.04}}]
    leave: {says: {en: "You send a telegram.", ru: "Вы шлёте телеграмму."}}
