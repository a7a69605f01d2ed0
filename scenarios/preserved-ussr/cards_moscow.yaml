# yaml-language-server: $schema=../scenario.schema.json
# Cards of the two governments in Moscow. They prepare what the turning points test: cash, back pay, support and friends in the council.

cards:

  nuclear-briefcase:
    bookmark: the-union-that-stayed
    seats: [UNI]
    opens: true
    calls: threat
    once: true
    when: "commands(UNI, rocket-forces)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The second briefcase", ru: "Второй чемоданчик"}
    text: {en: "There is one briefcase with the launch codes, and you have it. Russia's president asks for a copy, since the silos are in his forests. Washington asks for one telephone number.", ru: "Чемоданчик с кодами один, и он у вас. Президент России просит копию: шахты стоят в его лесах. Вашингтон просит один номер телефона."}
    stake: {en: "Russia's goodwill or America's money", ru: "Дружба России или деньги Америки"}
    answers:
      share:
        title: {en: "Give Russia a copy", ru: "Дать России копию"}
        act: pledge
        works:
          says: {en: "Russia's president has a briefcase too, and thinks better of you. You look smaller.", ru: "У президента России тоже есть чемоданчик, и он к вам добрее. Вы стали меньше ростом."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {legitimacy: UNI, by: -0.05}
      keep:
        title: {en: "Keep the only one", ru: "Оставить единственный"}
        act: law
        works:
          says: {en: "America pays to guard the warheads. Russia resents being left out.", ru: "Америка платит за охрану боеголовок. Россия обижена, что её обошли."}
          do:
            - shift: {balance: union, by: 300}
            - shift: {grievance: [RUS, UNI], by: 0.15}
    leave:
      says: {en: "The question stays open.", ru: "Вопрос остаётся открытым."}

  diamond-fund:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.3
    once: true
    when: "balance(union) < 500"
    place: capital
    speaker: {office: minister}
    title: {en: "What is left in the vault", ru: "Что осталось в хранилище"}
    text: {en: "The state bank has counted the gold, and there is less than anybody thought. Sold in Zurich, it would pay the army for a few months. The republics consider it theirs.", ru: "Госбанк пересчитал золото, и его меньше, чем все думали. Если продать его в Цюрихе, армии хватит на несколько месяцев. Республики считают его своим."}
    stake: {en: "Cash now, or the republics' trust", ru: "Деньги сейчас или доверие республик"}
    answers:
      sell:
        title: {en: "Sell the gold", ru: "Продать золото"}
        act: money
        works:
          says: {en: "The till holds 700 million more. The republics learn of it from the Swiss press.", ru: "В кассе на 700 миллионов больше. Республики узнают об этом из швейцарских газет."}
          do:
            - shift: {balance: union, by: 700}
            - shift: {variable: goodwill, by: -0.03}
      audit:
        title: {en: "Let the republics count it", ru: "Пустить республики пересчитать"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Eight auditors sign one page. The Union is poor, and believed.", ru: "Восемь ревизоров подписывают одну страницу. Союз беден, зато ему верят."}
          do: [{shift: {variable: goodwill, by: 0.03}}]
    leave:
      says: {en: "The gold stays where it is.", ru: "Золото остаётся на месте."}

  officers-in-tents:
    bookmark: the-union-that-stayed
    seats: [UNI]
    calls: home
    once: true
    rate: 0.08
    when: "commands(UNI, moscow-district)"
    place: capital
    speaker: {office: commander}
    title: {en: "Home from Germany", ru: "Домой из Германии"}
    text: {en: "The divisions withdrawn from Germany are wintering in tents near Smolensk with their families. Bonn has sent money for flats. Your finance minister has other plans for it.", ru: "Выведенные из Германии дивизии зимуют с семьями в палатках под Смоленском. Бонн прислал деньги на квартиры. У вашего министра финансов на них другие планы."}
    stake: {en: "The loyalty of the Moscow district", ru: "Верность Московского округа"}
    answers:
      flats:
        title: {en: "Build the flats", ru: "Построить квартиры"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "The officers move in, and Russians give the Union the credit.", ru: "Офицеры въезжают, и россияне благодарят Союз."}
          do:
            - set: {back_pay: moscow-district, to: 0}
            - shift: {opinion: [RUS, USS], by: 0.03}
      till:
        title: {en: "Put the money in the till", ru: "Положить деньги в кассу"}
        act: money
        works:
          says: {en: "The till holds 600 million more. The Moscow district counts two months as owed.", ru: "В кассе на 600 миллионов больше. Московский округ считает, что ему должны за два месяца."}
          do:
            - shift: {balance: union, by: 600}
            - shift: {back_pay: moscow-district, by: 2}
    leave:
      says: {en: "The tents stay, and Russian television films them.", ru: "Палатки стоят, и их снимает российское телевидение."}
      do: [{shift: {opinion: [RUS, USS], by: -0.02}}]

  channel-one:
    bookmark: the-union-that-stayed
    seats: [UNI]
    calls: home
    since: 1992-09-01
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister}
    title: {en: "Whose evening news?", ru: "Чьи вечерние новости?"}
    text: {en: "Ostankino still reaches every kitchen from Brest to Kamchatka. Russia's government wants the tower, which stands in its capital. The other republics want an hour each.", ru: "Останкино по-прежнему слышно на каждой кухне от Бреста до Камчатки. Правительство России хочет башню: она стоит в его столице. Остальные республики хотят по часу эфира."}
    stake: {en: "Who hears the Union's case", ru: "Кто услышит доводы Союза"}
    answers:
      hours:
        title: {en: "Give each republic an hour", ru: "Дать каждой республике час"}
        act: talk
        costs: {treasury: 1}
        works:
          says: {en: "The Union gains everywhere but in Russia, which has lost its serials.", ru: "Союз выигрывает везде, кроме России: она осталась без сериалов."}
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.05}
      russia:
        title: {en: "Give Russia the tower", ru: "Отдать башню России"}
        act: pledge
        works:
          says: {en: "Russia's government is obliged to you. The others switch to their own channels.", ru: "Правительство России вам обязано. Остальные переключаются на свои каналы."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "Ostankino shows ballet.", ru: "Останкино показывает балет."}

  washington-terms:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.02
    since: 1993-01-01
    when: "flag(western-loans) and variable(inflation) > 0.25"
    place: capital
    speaker: {office: ambassador, of: USA}
    title: {en: "The Fund's conditions", ru: "Условия Фонда"}
    text: {en: "The International Monetary Fund will lend a billion if the Union stops subsidising bread. Its mission has asked three times which of the eight governments should sign.", ru: "Международный валютный фонд даст миллиард, если Союз перестанет дотировать хлеб. Его миссия трижды спрашивала, какое из восьми правительств должно подписать."}
    stake: {en: "A billion dollars against the price of bread", ru: "Миллиард долларов против цены хлеба"}
    answers:
      sign:
        title: {en: "Sign for all of them", ru: "Подписать за всех"}
        act: money
        works:
          says: {en: "The loan arrives and inflation eases. Dear bread is blamed on the Union.", ru: "Заём получен, инфляция слабеет. В дорогом хлебе винят Союз."}
          do:
            - shift: {balance: union, by: 1000}
            - shift: {variable: inflation, by: -0.15}
            - shift: {variable: goodwill, by: -0.04}
      refuse:
        title: {en: "Keep bread cheap", ru: "Оставить хлеб дешёвым"}
        act: home
        works:
          says: {en: "People are grateful, and the subsidy stays in your budget.", ru: "Люди благодарны, а дотация остаётся в вашем бюджете."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {spending: union, by: 20}
    leave:
      says: {en: "The mission flies home.", ru: "Миссия улетает домой."}

  regional-governors:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.4
    when: "withheld(RUS, union) >= 0.5"
    place: capital
    speaker: {office: envoy}
    title: {en: "The governors telephone", ru: "Звонят губернаторы"}
    text: {en: "Three Siberian governors offer to send their taxes straight to the Kremlin, past the Russian government. They would like export licences in return.", ru: "Три сибирских губернатора предлагают слать налоги прямо в Кремль, минуя российское правительство. Взамен им нужны экспортные лицензии."}
    stake: {en: "Money, at the price of Russia's unity", ru: "Деньги ценой единства России"}
    answers:
      take:
        title: {en: "Take their money", ru: "Взять их деньги"}
        act: money
        works:
          says: {en: "The till holds 500 million more. Russia is furious, and Kazan takes note.", ru: "В кассе на 500 миллионов больше. Россия в ярости, Казань мотает на ус."}
          do:
            - shift: {balance: union, by: 500}
            - shift: {grievance: [RUS, UNI], by: 0.2}
            - shift: {variable: tatar-ambition, by: 0.2}
      tell:
        title: {en: "Tell Russia's president", ru: "Рассказать президенту России"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "He knows now who was disloyal, and that you were not.", ru: "Теперь он знает, кто его предал и что это были не вы."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UNI], by: -0.15}
    leave:
      says: {en: "You do not return the calls.", ru: "Вы не перезваниваете."}

  carrier-for-sale:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.3
    once: true
    when: "most_back_pay(UNI) >= 2 and commands(UNI, black-sea-fleet)"
    place: capital
    speaker: {office: commander}
    title: {en: "A carrier, nearly finished", ru: "Авианосец, почти готовый"}
    text: {en: "The Varyag lies two-thirds built at Mykolaiv while the fleet goes unpaid. A company from Macau says that it needs a floating casino.", ru: "Недостроенный «Варяг» стоит в Николаеве, а флоту не платят. Фирма из Макао говорит, что ей нужно плавучее казино."}
    stake: {en: "The fleet's wages or its pride", ru: "Жалованье флота или его гордость"}
    answers:
      sell:
        title: {en: "Sell her", ru: "Продать"}
        act: money
        works:
          says: {en: "The fleet's back pay is cleared. Russians take the sale badly.", ru: "Долг флоту погашен. Россияне принимают продажу тяжело."}
          do:
            - set: {back_pay: black-sea-fleet, to: 0}
            - shift: {balance: union, by: 200}
            - shift: {opinion: [RUS, USS], by: -0.03}
            - shift: {affinity: [UNI, CHN], by: 0.1}
      own:
        title: {en: "Pay the fleet from your own funds", ru: "Заплатить флоту из своих средств"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The fleet's back pay is cleared, and the hull goes on rusting.", ru: "Долг флоту погашен, корпус ржавеет дальше."}
          do: [{set: {back_pay: black-sea-fleet, to: 0}}]
    leave:
      says: {en: "The sailors sell the brass fittings themselves.", ru: "Латунь моряки продают сами."}

  fewer-divisions:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1994-01-01
    once: true
    rate: 0.08
    when: "commands(UNI, russian-districts)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "An army for another war", ru: "Армия для другой войны"}
    text: {en: "The districts still stand ready to reach the Rhine in a week. Retiring a third of their officers would balance the budget. Each of them has a pistol and a vote.", ru: "Округа по-прежнему готовы за неделю выйти к Рейну. Увольнение трети офицеров сведёт бюджет. У каждого из них есть пистолет и голос."}
    stake: {en: "The deficit or the officers", ru: "Дефицит или офицеры"}
    answers:
      cut:
        title: {en: "Retire them", ru: "Уволить"}
        act: money
        costs: {influence: 2}
        works:
          says: {en: "The districts shrink, and sales of surplus bring 50 million a month. The officers blame you.", ru: "Округа сокращены, продажа излишков даёт 50 миллионов в месяц. Офицеры винят вас."}
          do:
            - garrison: {id: russian-districts, troops: 350000}
            - shift: {revenue: union, by: 50}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {legitimacy: UNI, by: -0.04}
      keep:
        title: {en: "Promise to keep every division", ru: "Обещать сохранить все дивизии"}
        act: arms
        works:
          says: {en: "The garrison towns are yours, and the budget grows.", ru: "Гарнизонные города за вас, а бюджет растёт."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {spending: union, by: 25}
    leave:
      says: {en: "A commission is appointed.", ru: "Назначена комиссия."}

  union-passport:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1996-01-01
    once: true
    rate: 0.08
    when: "count(members(USS), population(it) > 1000000) >= 4"
    place: capital
    speaker: {office: minister}
    title: {en: "The red passport", ru: "Красный паспорт"}
    text: {en: "The old passports have run out. A Union one would let any citizen work in any republic. Tajikistan has a million men ready to go. Moscow's mayor has heard.", ru: "Старые паспорта кончились. Союзный позволил бы любому гражданину работать в любой республике. В Таджикистане готов ехать миллион мужчин. Мэр Москвы уже слышал."}
    stake: {en: "The south's support or Russia's", ru: "Поддержка юга или России"}
    answers:
      one:
        title: {en: "One passport, work anywhere", ru: "Один паспорт, работа везде"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The trains north are full. The south warms to the Union, and Russia cools.", ru: "Поезда на север полны. Юг теплеет к Союзу, Россия остывает."}
          do:
            - shift: {opinion: [UZB, USS], by: 0.08}
            - shift: {opinion: [TJK, USS], by: 0.08}
            - shift: {opinion: [KGZ, USS], by: 0.08}
            - shift: {opinion: [AZE, USS], by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
      own:
        title: {en: "Let each republic set quotas", ru: "Пусть республики вводят квоты"}
        act: home
        works:
          says: {en: "Russians approve. The south queues for permits.", ru: "Россияне одобряют. Юг стоит в очередях за разрешениями."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {opinion: [UZB, USS], by: -0.05}
            - shift: {opinion: [TJK, USS], by: -0.05}
    leave:
      says: {en: "The old passports are extended by a stamp.", ru: "Старые паспорта продлевают штампом."}

  summer-tour:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.06
    when: "(opinion(RUS, USS) + variable(goodwill)) < 0.5 and member(RUS, USS)"
    place: capital
    speaker: {office: envoy}
    title: {en: "Russia is tired of you", ru: "Россия от вас устала"}
    text: {en: "In the Urals they think that the Union is an office which sends their money to Tashkent. You could go and argue, or make it less true.", ru: "На Урале считают, что Союз есть контора по отправке их денег в Ташкент. Можно поехать и поспорить, а можно сделать это менее верным."}
    stake: {en: "Russia's support for the Union", ru: "Поддержка Союза в России"}
    answers:
      tour:
        title: {en: "Tour the factory towns", ru: "Объехать заводские города"}
        act: talk
        costs: {influence: 2, treasury: 2}
        chance: 0.65
        days: 30
        works:
          says: {en: "They shout, and then they listen. Russia's support rises.", ru: "Сперва кричат, потом слушают. Поддержка в России растёт."}
          do: [{shift: {opinion: [RUS, USS], by: 0.05}}]
        fails:
          says: {en: "You are whistled off the stage at Nizhny Tagil.", ru: "В Нижнем Тагиле вас освистали."}
          do: [{shift: {legitimacy: UNI, by: -0.04}}]
      cut:
        title: {en: "Send less to Tashkent", ru: "Слать в Ташкент меньше"}
        act: money
        when: "transfer(UZB, union) >= 30 and member(UZB, USS)"
        works:
          says: {en: "The Urals approve. Uzbekistan does not.", ru: "Урал одобряет. Узбекистан нет."}
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [RUS, USS], by: 0.04}
            - shift: {opinion: [UZB, USS], by: -0.07}
    leave:
      says: {en: "You stay in Moscow.", ru: "Вы остаётесь в Москве."}

  tax-bargain:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.05
    since: 1993-06-01
    when: "variable(tax-clause) < 2 and withheld(RUS, union) == 0 and affinity(RUS, UNI) > 0.25"
    place: capital
    speaker: {office: minister}
    title: {en: "A price for the tax", ru: "Цена налога"}
    text: {en: "Russia's finance minister is in a good mood. He might put a Union tax to his government if Russia got the oil for good. He promises only to ask.", ru: "Российский министр финансов в хорошем настроении. Он мог бы предложить своему правительству союзный налог, если нефть навсегда достанется России. Обещает только спросить."}
    stake: {en: "An income of your own", ru: "Собственный доход"}
    answers:
      offer:
        title: {en: "Make the offer", ru: "Сделать предложение"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Your offer goes to the Russian government.", ru: "Ваше предложение уходит российскому правительству."}
          do: [{set: {flag: tax-offered, to: true}}]
      favour:
        title: {en: "Ask for nothing yet", ru: "Пока ничего не просить"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Russia's government finds you easy to live with.", ru: "Российскому правительству с вами легко."}
          do: [{shift: {affinity: [RUS, UNI], by: 0.06, lasting: true}}]
    leave:
      says: {en: "The mood passes.", ru: "Настроение проходит."}

  mir-station:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 1998-01-01
    calls: home
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister}
    title: {en: "The station is getting old", ru: "Станция стареет"}
    text: {en: "Mir is built in Russia, launched from Kazakhstan and guided from Crimea. It is the one thing that every republic calls ours. It also leaks.", ru: "«Мир» строят в России, запускают из Казахстана и ведут из Крыма. Это единственное, что все республики зовут нашим. И он протекает."}
    stake: {en: "A shared pride and its monthly cost", ru: "Общая гордость и её цена"}
    answers:
      build:
        title: {en: "Build a second station", ru: "Строить вторую станцию"}
        act: aid
        works:
          says: {en: "Children in every republic know the crew's names. It costs 40 million a month.", ru: "Дети во всех республиках знают экипаж по именам. Это стоит 40 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 40}
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [KAZ, USS], by: 0.04}
      rent:
        title: {en: "Rent the seats to Americans", ru: "Сдавать места американцам"}
        act: money
        works:
          says: {en: "The rent brings 25 million a month. The labels are now in English.", ru: "Аренда даёт 25 миллионов в месяц. Надписи теперь по-английски."}
          do:
            - shift: {revenue: union, by: 25}
            - shift: {variable: goodwill, by: -0.02}
            - shift: {affinity: [UNI, USA], by: 0.1}
    leave:
      says: {en: "The crew patches it again.", ru: "Экипаж снова её латает."}

  marshals-timetable:
    bookmark: the-union-that-stayed
    seats: [UNI]
    rate: 0.1
    calls: home
    when: "flag(marshals)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The committee's timetable", ru: "График комитета"}
    text: {en: "The marshals are tired of reading harvest reports. Some would go back to barracks for an amnesty and a pension. The others want a longer curfew.", ru: "Маршалы устали читать сводки об урожае. Одни вернулись бы в казармы за амнистию и пенсию. Другие хотят продлить комендантский час."}
    stake: {en: "Who governs the Union", ru: "Кто правит Союзом"}
    answers:
      amnesty:
        title: {en: "Offer the amnesty", ru: "Предложить амнистию"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Civilians govern again, and pay the marshals' pensions.", ru: "Снова правят гражданские и платят маршалам пенсии."}
          do:
            - set: {flag: marshals, to: false}
            - shift: {spending: union, by: 30}
            - shift: {variable: goodwill, by: 0.05}
            - leader: {state: UNI, regime: party}
      curfew:
        title: {en: "Extend the curfew", ru: "Продлить комендантский час"}
        act: arms
        works:
          says: {en: "The taxes come in on time. The republics hate it.", ru: "Налоги поступают вовремя. Республики это ненавидят."}
          do:
            - shift: {balance: union, by: 500}
            - shift: {variable: goodwill, by: -0.04}
    leave:
      says: {en: "The committee sits on.", ru: "Комитет заседает дальше."}

  born-after:
    bookmark: the-union-that-stayed
    seats: [UNI]
    since: 2012-01-01
    calls: home
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister}
    title: {en: "Born after the treaty", ru: "Рождённые после договора"}
    text: {en: "This year's students never lived in the Soviet Union. In Baku and Tashkent half of them cannot read your speeches. Scholarships might keep a few.", ru: "Нынешние студенты не жили в Советском Союзе. В Баку и Ташкенте половина из них не может прочесть ваши речи. Стипендии удержали бы некоторых."}
    stake: {en: "The next generation", ru: "Следующее поколение"}
    answers:
      grants:
        title: {en: "Pay for a year in another republic", ru: "Оплатить год в другой республике"}
        act: aid
        works:
          says: {en: "They come home with friends and spouses. It costs 35 million a month.", ru: "Они возвращаются с друзьями и супругами. Это стоит 35 миллионов в месяц."}
          do:
            - shift: {spending: union, by: 35}
            - shift: {variable: goodwill, by: 0.05}
      languages:
        title: {en: "Make all eight languages official", ru: "Сделать официальными все восемь языков"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The south is pleased. Russians object to the new banknotes.", ru: "Юг доволен. Россиянам не нравятся новые надписи."}
          do:
            - shift: {opinion: [AZE, USS], by: 0.08}
            - shift: {opinion: [UZB, USS], by: 0.08}
            - shift: {opinion: [KAZ, USS], by: 0.06}
            - shift: {opinion: [TKM, USS], by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
    leave:
      says: {en: "They learn English and Turkish.", ru: "Они учат английский и турецкий."}
      do: [{shift: {variable: goodwill, by: -0.02}}]


  free-prices:
    bookmark: the-union-that-stayed
    seats: [RUS]
    opens: true
    calls: home
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Prices, on 2 January", ru: "Цены, со 2 января"}
    text: {en: "Your economists want to free prices at New Year. If the other republics keep theirs fixed, their shops will be emptied into yours. They ask for six months.", ru: "Ваши экономисты хотят отпустить цены с Нового года. Если другие республики оставят свои твёрдыми, их магазины вывезут в ваши. Они просят полгода."}
    stake: {en: "Russia's reform or the Union's pace", ru: "Реформа России или темп Союза"}
    answers:
      alone:
        title: {en: "Free them now, alone", ru: "Отпустить сейчас, в одиночку"}
        act: home
        works:
          says: {en: "Russian shops fill and prices leap. The other republics feel robbed.", ru: "Российские магазины полны, цены взлетают. Остальные чувствуют себя ограбленными."}
          do:
            - shift: {variable: inflation, by: 0.15}
            - shift: {variable: goodwill, by: -0.03}
            - shift: {stability: RUS, by: 0.04}
            - shift: {affinity: [RUS, USA], by: 0.1}
      together:
        title: {en: "Wait for the others", ru: "Подождать остальных"}
        act: talk
        works:
          says: {en: "The republics are grateful. Russians queue through another winter.", ru: "Республики благодарны. Россияне стоят в очередях ещё одну зиму."}
          do:
            - shift: {variable: goodwill, by: 0.03}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {debt: [KAZ, RUS], by: 0.15}
    leave:
      says: {en: "The decree stays in the drawer.", ru: "Указ остаётся в столе."}

  moscow-wages:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    calls: threat
    once: true
    when: "present(UNI) and pays(UNI, moscow-district) and commands(UNI, moscow-district) and variable(army-clause) < 2"
    place: capital
    speaker: {office: commander}
    title: {en: "A bonus for the Taman Division", ru: "Премия Таманской дивизии"}
    text: {en: "The tanks nearest to your office belong to the Union. Their commander mentions that Russia could pay them directly, and that soldiers remember who does.", ru: "Ближайшие к вашему кабинету танки принадлежат Союзу. Их командир замечает, что Россия могла бы платить им напрямую и что солдаты такое помнят."}
    stake: {en: "Whom the capital's garrison obeys", ru: "Кому подчинится столичный гарнизон"}
    answers:
      pay:
        title: {en: "Take over their wages", ru: "Взять их жалованье на себя"}
        act: money
        costs: {influence: 1, treasury: 3}
        works:
          says: {en: "Russia now pays the Moscow district. In six months it will obey you.", ru: "Московскому округу теперь платит Россия. Через полгода он подчинится вам."}
          do:
            - garrison: {id: moscow-district, payer: RUS}
            - shift: {grievance: [UNI, RUS], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
      report:
        title: {en: "Report him to the Kremlin", ru: "Сообщить о нём в Кремль"}
        act: talk
        works:
          says: {en: "The Union's president is in your debt.", ru: "Президент Союза у вас в долгу."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
            - shift: {debt: [UNI, RUS], by: 0.3}
    leave:
      says: {en: "You did not hear him.", ru: "Вы его не расслышали."}

  rocket-wages:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.06
    calls: threat
    when: "present(UNI) and commands(UNI, rocket-forces) and pays(UNI, rocket-forces) and commands(RUS, moscow-district) and variable(tax-clause) < 2"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "The lights go out at the silos", ru: "В шахтах гаснет свет"}
    text: {en: "A Russian power company has cut off the rocket forces' headquarters for unpaid bills. You could take over their whole budget. Washington would want to know who has the codes.", ru: "Российская энергокомпания отключила штаб ракетных войск за неуплату. Можно взять на себя весь их бюджет. Вашингтон захочет знать, у кого коды."}
    stake: {en: "The nuclear command", ru: "Ядерное командование"}
    answers:
      pay:
        title: {en: "Pay the rocket forces yourself", ru: "Платить ракетчикам самим"}
        act: money
        costs: {influence: 2, treasury: 4}
        works:
          says: {en: "In nine months they will obey you. The West stops lending to the Union.", ru: "Через девять месяцев они подчинятся вам. Запад перестаёт кредитовать Союз."}
          do:
            - garrison: {id: rocket-forces, payer: RUS}
            - set: {flag: western-loans, to: false}
            - shift: {grievance: [UNI, RUS], by: 0.4}
            - shift: {variable: goodwill, by: -0.04}
      bill:
        title: {en: "Settle the electricity bill", ru: "Оплатить счёт за свет"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "The lights are on, and the Kremlin owes you a favour.", ru: "Свет горит, и Кремль вам обязан."}
          do:
            - shift: {debt: [UNI, RUS], by: 0.2}
            - shift: {affinity: [RUS, UNI], by: 0.1}
    leave:
      says: {en: "The generators run on diesel.", ru: "Генераторы работают на солярке."}

  tatar-treaty:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.08
    calls: home
    when: "variable(tatar-ambition) > 0.3 and not present(TAT)"
    place: Kazan
    speaker: {office: envoy}
    title: {en: "Kazan copies your homework", ru: "Казань списывает у вас"}
    text: {en: "Tatarstan has passed your own declaration of sovereignty, with the names changed. It has stopped forwarding taxes, citing your example.", ru: "Татарстан принял вашу же декларацию о суверенитете, заменив названия. Он перестал перечислять налоги, ссылаясь на ваш пример."}
    stake: {en: "Russia's own unity", ru: "Единство самой России"}
    answers:
      oil:
        title: {en: "Let it keep its oil", ru: "Оставить ему нефть"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Kazan is quieter, and other provinces are jealous.", ru: "Казань притихла, другие области завидуют."}
          do:
            - shift: {variable: tatar-ambition, by: -0.25}
            - shift: {legitimacy: RUS, by: -0.02}
      squeeze:
        title: {en: "Close its pipeline for repairs", ru: "Закрыть его трубу на ремонт"}
        act: arms
        costs: {influence: 1}
        chance: 0.55
        days: 45
        works:
          says: {en: "The taxes arrive again.", ru: "Налоги снова поступают."}
          do: [{shift: {variable: tatar-ambition, by: -0.3}}]
        fails:
          says: {en: "Kazan fills with green flags.", ru: "Казань заполняется зелёными флагами."}
          do:
            - shift: {variable: tatar-ambition, by: 0.2}
            - shift: {stability: RUS, by: -0.03}
    leave:
      says: {en: "Bashkiria asks for a copy.", ru: "Башкирия просит экземпляр."}
      do: [{shift: {variable: tatar-ambition, by: 0.08}}]

  tyumen-decree:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-01-01
    once: true
    rate: 0.08
    when: "present(UNI) and variable(resources-clause) == 1"
    place: Tyumen
    speaker: {office: minister of energy}
    title: {en: "The Tyumen decree", ru: "Тюменский указ"}
    text: {en: "The Union ministry still signs the export contracts for Siberian oil. A decree on your desk would transfer the wells to Russia. Every republic with a well would copy it.", ru: "Экспортные контракты на сибирскую нефть всё ещё подписывает союзное министерство. Указ на вашем столе передаёт скважины России. Его скопирует каждая республика, где есть скважина."}
    stake: {en: "The resources clause", ru: "Статья о недрах"}
    answers:
      sign:
        title: {en: "Sign it", ru: "Подписать"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Oil and gas now belong to the republics. The Kremlin will remember.", ru: "Нефть и газ теперь принадлежат республикам. Кремль этого не забудет."}
          do:
            - set: {variable: resources-clause, to: 0}
            - shift: {grievance: [UNI, RUS], by: 0.25}
            - shift: {variable: goodwill, by: -0.03}
      trade:
        title: {en: "Shelve it for a lower contribution", ru: "Отложить в обмен на меньший взнос"}
        act: money
        when: "contribution(RUS, union) > 60"
        works:
          says: {en: "Russia pays the Union 50 million less each month.", ru: "Россия платит Союзу на 50 миллионов в месяц меньше."}
          do:
            - shift: {contribution: [RUS, union], by: -50}
            - shift: {legitimacy: RUS, by: 0.03}
    leave:
      says: {en: "The decree is not signed.", ru: "Указ не подписан."}

  two-parliaments:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1993-03-01
    until: 1999-12-31
    calls: home
    once: true
    rate: 0.08
    when: "present(UNI)"
    place: capital
    speaker: {office: minister}
    title: {en: "Your deputies go to the Kremlin", ru: "Ваши депутаты идут в Кремль"}
    text: {en: "Russia's parliament has turned against your reforms and has asked the Union's president to arbitrate. He would be delighted to.", ru: "Парламент России восстал против ваших реформ и просит союзного президента стать арбитром. Тот был бы счастлив."}
    stake: {en: "Who is master in Russia", ru: "Кто хозяин в России"}
    answers:
      arbiter:
        title: {en: "Accept his arbitration", ru: "Принять его арбитраж"}
        act: talk
        works:
          says: {en: "There is a compromise and no shooting. Russians see a use for the Union.", ru: "Компромисс найден, стрельбы нет. Россияне видят, на что годится Союз."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.06}
            - shift: {legitimacy: RUS, by: -0.04}
            - shift: {stability: RUS, by: 0.04}
      dissolve:
        title: {en: "Dissolve parliament", ru: "Распустить парламент"}
        act: home
        costs: {influence: 2}
        chance: 0.65
        days: 20
        works:
          says: {en: "The deputies go home, and you govern by decree.", ru: "Депутаты расходятся, вы правите указами."}
          do:
            - shift: {legitimacy: RUS, by: 0.08}
            - shift: {opinion: [RUS, USS], by: -0.04}
        fails:
          says: {en: "The deputies barricade themselves in, and the Kremlin sends them food.", ru: "Депутаты баррикадируются, а Кремль шлёт им еду."}
          do:
            - shift: {legitimacy: RUS, by: -0.08}
            - shift: {stability: RUS, by: -0.06}
            - shift: {grievance: [RUS, UNI], by: 0.2}
    leave:
      says: {en: "Two sets of laws are in force.", ru: "Действуют два набора законов."}
      do: [{shift: {stability: RUS, by: -0.03}}]

  sevastopol-day:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 1994-01-01
    once: true
    rate: 0.08
    when: "not member(UKR, USS) and not flag(crimea-lost)"
    place: Sevastopol
    speaker: {office: commander}
    title: {en: "Navy Day in Sevastopol", ru: "День флота в Севастополе"}
    text: {en: "Moscow's mayor is building flats for sailors in a Ukrainian city and calling it Russian. He invites you to the parade. Kyiv invites you to sign a border treaty instead.", ru: "Мэр Москвы строит морякам дома в украинском городе и зовёт его русским. Он приглашает вас на парад. Киев приглашает вместо этого подписать договор о границе."}
    stake: {en: "Crimea or Kyiv", ru: "Крым или Киев"}
    answers:
      parade:
        title: {en: "Take the salute", ru: "Принять парад"}
        act: home
        works:
          says: {en: "Russia cheers, and so does Crimea. Kyiv does not.", ru: "Россия ликует, Крым тоже. Киев нет."}
          do:
            - shift: {legitimacy: RUS, by: 0.05}
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {grievance: [UKR, RUS], by: 0.2}
      border:
        title: {en: "Recognise the border", ru: "Признать границу"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The dispute with Ukraine is settled. Your nationalists are livid.", ru: "Спор с Украиной улажен. Ваши националисты вне себя."}
          do:
            - settle: {between: [RUS, UKR]}
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {legitimacy: RUS, by: -0.05}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: {en: "You send a telegram to both.", ru: "Вы шлёте телеграммы обоим."}

  grozny-rebuilt:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.02
    since: 1997-01-01
    when: "fired(chechnya) and not flag(chechnya-lost) and not crisis_open(chechen-war)"
    place: Grozny
    speaker: {office: envoy}
    title: {en: "The Chechen bill", ru: "Чеченский счёт"}
    text: {en: "Grozny will stay in Russia for a yearly sum and no auditors. Your finance minister suggests taking the sum out of what Russia sends to the Union.", ru: "Грозный останется в России за ежегодную сумму и без ревизоров. Ваш министр финансов предлагает вычесть её из того, что Россия шлёт Союзу."}
    stake: {en: "Quiet in the Caucasus", ru: "Покой на Кавказе"}
    answers:
      own:
        title: {en: "Pay it from Russia's budget", ru: "Платить из бюджета России"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The Caucasus is quieter. Kazan has seen the sum.", ru: "На Кавказе тише. Казань видела сумму."}
          do:
            - shift: {stability: RUS, by: 0.06}
            - shift: {variable: tatar-ambition, by: 0.08}
      union:
        title: {en: "Deduct it from the Union", ru: "Вычесть у Союза"}
        act: money
        when: "present(UNI) and contribution(RUS, union) > 50"
        works:
          says: {en: "The Caucasus is quieter. The Union gets 40 million less each month.", ru: "На Кавказе тише. Союз получает на 40 миллионов в месяц меньше."}
          do:
            - shift: {stability: RUS, by: 0.06}
            - shift: {contribution: [RUS, union], by: -40}
            - shift: {grievance: [UNI, RUS], by: 0.1}
    leave:
      says: {en: "The trains through Gudermes are robbed again.", ru: "Поезда через Гудермес снова грабят."}
      do: [{shift: {stability: RUS, by: -0.03}}]

  feeding-the-south:
    bookmark: the-union-that-stayed
    seats: [RUS]
    since: 2003-01-01
    rate: 0.03
    calls: home
    when: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > 40"
    place: capital
    speaker: {office: minister}
    title: {en: "Stop feeding Asia", ru: "Хватит кормить Азию"}
    text: {en: "A march in Moscow carries the Union budget on placards, line by line. The figures are correct. They leave out the cotton, the uranium and the men who sweep the street.", ru: "Марш в Москве несёт союзный бюджет на плакатах, строка за строкой. Цифры верны. В них нет хлопка, урана и людей, которые метут эту улицу."}
    stake: {en: "Your popularity or the Union's", ru: "Ваша популярность или союзная"}
    answers:
      join:
        title: {en: "Say that they have a point", ru: "Сказать, что они правы"}
        act: home
        works:
          says: {en: "You are more popular. The Union is less so, in Russia and in Tashkent.", ru: "Вы популярнее. Союз наоборот, и в России, и в Ташкенте."}
          do:
            - shift: {legitimacy: RUS, by: 0.06}
            - shift: {opinion: [RUS, USS], by: -0.05}
            - shift: {opinion: [UZB, USS], by: -0.05}
      answer:
        title: {en: "Publish the other column", ru: "Опубликовать вторую колонку"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Some are persuaded. Nobody thanks you.", ru: "Кого-то это убеждает. Спасибо не говорят."}
          do:
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {legitimacy: RUS, by: -0.03}
    leave:
      says: {en: "They will march again next year.", ru: "Через год они выйдут снова."}
      do: [{shift: {opinion: [RUS, USS], by: -0.02}}]

  minsk-refineries:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.02
    since: 2000-01-01
    when: "member(BLR, USS)"
    place: Minsk
    speaker: {office: minister of energy}
    title: {en: "Belarus, oil exporter", ru: "Беларусь, экспортёр нефти"}
    text: {en: "Belarus has almost no oil, and exports a great deal. It buys yours at the Union price and sells it to Poland at the world's.", ru: "Нефти у Беларуси почти нет, а вывозит она много. Она покупает вашу по союзной цене и продаёт Польше по мировой."}
    stake: {en: "Money or your most loyal neighbour", ru: "Деньги или самый верный сосед"}
    answers:
      charge:
        title: {en: "Charge the world price", ru: "Брать мировую цену"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Your treasury gains. Belarus wonders what the Union is for.", ru: "Казна в выигрыше. Беларусь гадает, зачем ей Союз."}
          do:
            - shift: {opinion: [BLR, USS], by: -0.1}
            - shift: {grievance: [BLR, RUS], by: 0.2}
      allow:
        title: {en: "Call it the price of friendship", ru: "Считать это ценой дружбы"}
        act: pledge
        costs: {treasury: 1}
        works:
          says: {en: "Belarus is content, and owes you a favour.", ru: "Беларусь довольна и вам обязана."}
          do:
            - shift: {opinion: [BLR, USS], by: 0.08}
            - shift: {debt: [BLR, RUS], by: 0.3}
    leave:
      says: {en: "The tankers roll west.", ru: "Цистерны идут на запад."}

  one-desk:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    once: true
    when: "flag(merged) and member(KAZ, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "Two offices, one desk", ru: "Два поста, один стол"}
    text: {en: "Since you took the Union presidency, the other presidents wait in your anteroom like governors. Kazakhstan's has started to send a deputy.", ru: "С тех пор как вы стали президентом Союза, остальные президенты ждут в вашей приёмной, как губернаторы. Казахстанский стал присылать заместителя."}
    stake: {en: "Whether they stay", ru: "Останутся ли они"}
    answers:
      premier:
        title: {en: "Make a Kazakh the Union's premier", ru: "Сделать казаха союзным премьером"}
        act: pledge
        costs: {influence: 2}
        works:
          says: {en: "The republics feel less like provinces. Russians grumble.", ru: "Республики меньше чувствуют себя провинциями. Россияне ворчат."}
          do:
            - shift: {variable: goodwill, by: 0.06}
            - shift: {opinion: [KAZ, USS], by: 0.06}
            - shift: {legitimacy: RUS, by: -0.04}
      governors:
        title: {en: "Treat them as governors", ru: "Держать их за губернаторов"}
        act: home
        works:
          says: {en: "Russians like it. The republics look for the door.", ru: "Россиянам нравится. Республики ищут выход."}
          do:
            - shift: {legitimacy: RUS, by: 0.07}
            - shift: {variable: goodwill, by: -0.05}
    leave:
      says: {en: "The anteroom empties.", ru: "Приёмная пустеет."}
      do: [{shift: {variable: goodwill, by: -0.02}}]

  stranded-russians:
    bookmark: the-union-that-stayed
    seats: [RUS]
    rate: 0.1
    once: true
    when: "not member(KAZ, USS) or not member(UZB, USS)"
    place: capital
    speaker: {office: envoy}
    title: {en: "Foreigners since Tuesday", ru: "Иностранцы со вторника"}
    text: {en: "Millions of Russians now live outside the Union without having moved. Some ask for a railway container. Others ask for Russian passports, where they are.", ru: "Миллионы русских оказались вне Союза, никуда не переезжая. Одни просят железнодорожный контейнер. Другие российский паспорт, прямо на месте."}
    stake: {en: "Compatriots and neighbours", ru: "Соотечественники и соседи"}
    answers:
      settle:
        title: {en: "Bring them to Russia", ru: "Перевезти их в Россию"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Empty villages fill again, and the neighbours relax.", ru: "Пустые деревни оживают, соседи спокойнее."}
          do:
            - shift: {legitimacy: RUS, by: 0.04}
            - shift: {affinity: [KAZ, RUS], by: 0.08}
            - shift: {affinity: [UZB, RUS], by: 0.08}
      passports:
        title: {en: "Hand out passports", ru: "Раздать паспорта"}
        act: law
        works:
          says: {en: "It is popular at home, and alarms Kazakhstan and Ukraine.", ru: "Дома это популярно, а Казахстан и Украина встревожены."}
          do:
            - shift: {legitimacy: RUS, by: 0.06}
            - shift: {grievance: [KAZ, RUS], by: 0.2}
            - shift: {variable: crimean-unrest, by: 0.15}
    leave:
      says: {en: "They manage by themselves.", ru: "Они справляются сами."}
      do: [{shift: {legitimacy: RUS, by: -0.02}}]
