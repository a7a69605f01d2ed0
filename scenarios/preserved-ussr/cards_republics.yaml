# yaml-language-server: $schema=../scenario.schema.json
# Cards of Kazakhstan and Uzbekistan, and those that any republic of the Union may be dealt.

cards:

  steppe-missiles:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    opens: true
    calls: threat
    once: true
    place: Semipalatinsk
    speaker: {office: chief of staff}
    title: {en: "A hundred and four missiles", ru: "Сто четыре ракеты"}
    text: {en: "They stand in your steppe, point at America and obey the Kremlin. The test site next door has poisoned three generations. You can ask for rent, or for them to go.", ru: "Они стоят в вашей степи, целят в Америку и подчиняются Кремлю. Полигон по соседству отравил три поколения. Можно просить аренду, а можно их вывоза."}
    stake: {en: "What the Union owes the steppe", ru: "Что Союз должен степи"}
    answers:
      rent:
        title: {en: "Charge the Union rent", ru: "Брать с Союза аренду"}
        act: money
        works:
          says: {en: "The Union pays you 20 million more each month, out of a short budget.", ru: "Союз платит вам на 20 миллионов в месяц больше из своего тощего бюджета."}
          do:
            - shift: {transfer: [KAZ, union], by: 20}
            - shift: {opinion: [KAZ, USS], by: 0.03}
      remove:
        title: {en: "Have them removed", ru: "Потребовать вывоза"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "The silos are emptied. Your people and Washington approve.", ru: "Шахты пустеют. Ваш народ и Вашингтон одобряют."}
          do:
            - shift: {legitimacy: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {opinion: [KAZ, USS], by: -0.03}
    leave:
      says: {en: "The missiles stay.", ru: "Ракеты остаются."}

  go-between:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    rate: 0.6
    when: "present(UNI) and member(KAZ, USS) and withheld(RUS, union) >= 0.5"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Both of them have telephoned", ru: "Позвонили оба"}
    text: {en: "The two presidents in Moscow are not speaking, and each has asked you to explain the other's folly. The army's wages are due.", ru: "Два президента в Москве не разговаривают, и каждый просит вас объяснить другому его глупость. Подходит срок армейского жалованья."}
    stake: {en: "Whether the Union is paid", ru: "Получит ли Союз деньги"}
    answers:
      mediate:
        title: {en: "Invite both to Medeo", ru: "Позвать обоих на Медео"}
        act: talk
        costs: {influence: 3}
        works:
          says: {en: "After two days in the mountains they are speaking again.", ru: "После двух дней в горах они снова разговаривают."}
          do:
            - shift: {affinity: [RUS, UNI], by: 0.2, lasting: true}
            - shift: {grievance: [UNI, RUS], by: -0.3}
            - shift: {grievance: [RUS, UNI], by: -0.2}
            - shift: {opinion: [RUS, USS], by: 0.03}
      lend:
        title: {en: "Pay a year's contribution early", ru: "Внести взнос за год вперёд"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The Union has 400 million more, and owes you for it.", ru: "У Союза на 400 миллионов больше, и он вам обязан."}
          do:
            - shift: {balance: union, by: 400}
            - shift: {debt: [UNI, KAZ], by: 0.3}
      russia:
        title: {en: "Side with Russia", ru: "Встать на сторону России"}
        act: pledge
        works:
          says: {en: "Russia owes you a favour. The Union looks finished.", ru: "Россия вам обязана. Союз выглядит конченым."}
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {variable: goodwill, by: -0.02}
    leave:
      says: {en: "You are out hunting.", ru: "Вы на охоте."}

  state-language:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1992-06-01
    calls: home
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister}
    title: {en: "The language law", ru: "Закон о языке"}
    text: {en: "Kazakhs are two fifths of Kazakhstan, and many of your ministers cannot read the bill in Kazakh. The writers' union wants one state language. The northern mines want two.", ru: "Казахов в Казахстане две пятых, и многие ваши министры не прочтут законопроект по-казахски. Союз писателей хочет один государственный язык. Северные шахты два."}
    stake: {en: "The south's pride or the north's loyalty", ru: "Гордость юга или верность севера"}
    answers:
      one:
        title: {en: "Kazakh alone", ru: "Только казахский"}
        act: home
        works:
          says: {en: "The south cheers. Russia takes offence, and the Union loses ground.", ru: "Юг ликует. Россия обижена, Союз теряет опору."}
          do:
            - shift: {legitimacy: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {opinion: [KAZ, USS], by: -0.05}
            - shift: {opinion: [RUS, USS], by: -0.02}
      two:
        title: {en: "Both languages", ru: "Оба языка"}
        act: law
        works:
          says: {en: "The north is reassured, and so is Russia. The writers call you Moscow's man.", ru: "Север спокоен, Россия тоже. Писатели зовут вас человеком Москвы."}
          do:
            - shift: {legitimacy: KAZ, by: -0.03}
            - shift: {stability: KAZ, by: 0.04}
            - shift: {opinion: [RUS, USS], by: 0.03}
    leave:
      says: {en: "The bill goes back for translation.", ru: "Законопроект возвращают на перевод."}

  baikonur-rent:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    rate: 0.02
    since: 1993-06-01
    when: "present(UNI) and member(KAZ, USS)"
    place: Baikonur
    speaker: {office: minister}
    title: {en: "A rocket in the pasture", ru: "Ракета на пастбище"}
    text: {en: "Another Proton stage has come down among the sheep, with its fuel. The cosmodrome is Union property and pays nothing. You could close it for a month.", ru: "Очередная ступень «Протона» упала среди овец вместе с топливом. Космодром принадлежит Союзу и ничего не платит. Его можно закрыть на месяц."}
    stake: {en: "Compensation or influence", ru: "Компенсация или влияние"}
    answers:
      close:
        title: {en: "Close it until they pay", ru: "Закрыть, пока не заплатят"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "The Union pays from its till, and resents it.", ru: "Союз платит из своей кассы и обижается."}
          do:
            - shift: {balance: union, by: -200}
            - shift: {grievance: [UNI, KAZ], by: 0.15}
            - shift: {legitimacy: KAZ, by: 0.03}
      favour:
        title: {en: "Let it pass, and say so in Moscow", ru: "Простить и сказать об этом в Москве"}
        act: talk
        works:
          says: {en: "The Kremlin and Russia both owe you. The herdsmen get nothing.", ru: "Вам обязаны и Кремль, и Россия. Чабанам не достаётся ничего."}
          do:
            - shift: {debt: [UNI, KAZ], by: 0.25}
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {legitimacy: KAZ, by: -0.02}
    leave:
      says: {en: "The herdsmen sell the titanium.", ru: "Чабаны продают титан."}

  take-turns:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1995-06-01
    rate: 0.05
    when: "present(UNI) and member(KAZ, USS) and clause(USS, chair_months) == 0 and not flag(elected) and not flag(marshals)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Why always a Russian?", ru: "Почему всегда русский?"}
    text: {en: "Nothing in the treaty says that the Union's president must come from Russia. The southern republics would back a rotation. Russia can veto it, and Russians would like the Union less.", ru: "В договоре не сказано, что президент Союза должен быть из России. Южные республики поддержат очерёдность. Россия может наложить вето, а россияне к Союзу охладеют."}
    stake: {en: "A turn in the Kremlin", ru: "Очередь в Кремль"}
    answers:
      table:
        title: {en: "Propose a rotating presidency", ru: "Предложить очерёдность"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the Union's council.", ru: "Ваша поправка внесена в совет Союза."}
          do: [{propose_amendment: {organisation: USS, by: KAZ, set: {organs: {chair: {months: 24}}}}}]
      court:
        title: {en: "Win Russia over first", ru: "Сначала расположить Россию"}
        act: talk
        costs: {treasury: 2}
        works:
          says: {en: "Cheap Kazakh grain goes north. Russia owes you a favour.", ru: "Дешёвое казахстанское зерно идёт на север. Россия вам обязана."}
          do:
            - shift: {debt: [RUS, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, RUS], by: 0.08}
    leave:
      says: {en: "You keep the thought to yourself.", ru: "Вы оставляете эту мысль при себе."}

  wavering-neighbour:
    bookmark: the-union-that-stayed
    seats: [KAZ, RUS, UNI]
    whom: TKM
    rate: 0.07
    when: "member(me, USS) and member(TKM, USS) and (opinion(TKM, USS) + variable(goodwill)) < 0.48"
    place: capital
    speaker: {office: envoy}
    title: {en: "An empty chair from Ashgabat", ru: "Пустое кресло Ашхабада"}
    text: {en: "Turkmenistan's president has missed three councils. He has worked out what his gas would fetch in dollars, and is having a new flag embroidered.", ru: "Президент Туркменистана пропустил три совета. Он подсчитал, сколько стоил бы его газ в долларах, и заказал вышивку нового флага."}
    stake: {en: "The eighth republic", ru: "Восьмая республика"}
    answers:
      buy:
        title: {en: "Pay dollars for his gas", ru: "Платить за его газ долларами"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "He is back in his chair, and Turkmen support for the Union rises.", ru: "Он снова в своём кресле, и поддержка Союза в Туркменистане растёт."}
          do: [{shift: {opinion: [TKM, USS], by: 0.14}}]
      visit:
        title: {en: "Go and admire his horses", ru: "Съездить полюбоваться его конями"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "It takes three days. He thinks a little better of the Union.", ru: "На это уходит три дня. О Союзе он думает чуть лучше."}
          do:
            - shift: {opinion: [TKM, USS], by: 0.07}
            - shift: {affinity: [me, TKM], by: 0.08}
    leave:
      says: {en: "The embroidery goes on.", ru: "Вышивка продолжается."}

  baku-wavers:
    bookmark: the-union-that-stayed
    seats: [KAZ, RUS, UNI]
    whom: AZE
    rate: 0.07
    when: "member(me, USS) and member(AZE, USS) and (opinion(AZE, USS) + variable(goodwill)) < 0.48"
    place: Baku
    speaker: {office: envoy}
    title: {en: "Baku asks what it gets", ru: "Баку спрашивает, что ему с того"}
    text: {en: "Azerbaijan has refugees in railway wagons, and a Union whose members are allied with Armenia. It wants somebody to say aloud that Karabakh is Azerbaijani.", ru: "У Азербайджана беженцы в вагонах и Союз, члены которого в договоре с Арменией. Он хочет, чтобы кто-нибудь сказал вслух, что Карабах азербайджанский."}
    stake: {en: "Azerbaijan's seat or Armenia's trust", ru: "Место Азербайджана или доверие Армении"}
    answers:
      say:
        title: {en: "Say it", ru: "Сказать"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Baku's support for the Union rises. Armenia is bitter.", ru: "Поддержка Союза в Баку растёт. Армения оскорблена."}
          do:
            - shift: {opinion: [AZE, USS], by: 0.13}
            - shift: {grievance: [ARM, me], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
      houses:
        title: {en: "Build houses for the refugees", ru: "Построить беженцам дома"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "The wagons empty, and the Union gets some credit.", ru: "Вагоны пустеют, и Союзу достаётся часть благодарности."}
          do: [{shift: {opinion: [AZE, USS], by: 0.09}}]
    leave:
      says: {en: "Ankara says it instead.", ru: "Вместо вас это говорит Анкара."}
      do: [{shift: {opinion: [AZE, USS], by: -0.02}}]

  tengiz-contract:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1993-01-01
    until: 1999-12-31
    once: true
    rate: 0.08
    when: "present(UNI) and member(KAZ, USS) and variable(resources-clause) > 0"
    place: Tengiz
    speaker: {office: minister of energy}
    title: {en: "Who signs for Tengiz?", ru: "Кто подписывает за Тенгиз?"}
    text: {en: "An American oil company has a contract ready and two lines for signatures. The Union's ministry says that the second line is its own.", ru: "У американской нефтяной компании готов контракт и две строки для подписей. Союзное министерство считает вторую своей."}
    stake: {en: "The first oil money", ru: "Первые нефтяные деньги"}
    answers:
      alone:
        title: {en: "Sign alone", ru: "Подписать одному"}
        act: money
        costs: {influence: 2, treasury: -3}
        works:
          says: {en: "The bonus is yours. The Kremlin and Russia are both offended.", ru: "Бонус ваш. Обижены и Кремль, и Россия."}
          do:
            - shift: {grievance: [UNI, KAZ], by: 0.2}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {variable: goodwill, by: -0.02}
            - shift: {affinity: [KAZ, USA], by: 0.1, lasting: true}
      joint:
        title: {en: "Sign together", ru: "Подписать вместе"}
        act: pledge
        works:
          says: {en: "The Union earns 30 million a month, and looks like a going concern.", ru: "Союз получает 30 миллионов в месяц и выглядит живым предприятием."}
          do:
            - shift: {revenue: union, by: 30}
            - shift: {variable: goodwill, by: 0.02}
    leave:
      says: {en: "The Americans wait in their hotel.", ru: "Американцы ждут в гостинице."}

  capital-north:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    since: 1996-01-01
    calls: home
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister}
    title: {en: "A capital in the north", ru: "Столица на севере"}
    text: {en: "The northern provinces watch Russian television and set their clocks by Moscow. Moving the government there would hold them. The Union, for its part, is looking for a seat outside Russia.", ru: "Северные области смотрят российское телевидение и живут по московским часам. Стройка новой столицы удержала бы их. А Союз ищет себе резиденцию вне России."}
    stake: {en: "The north, and where the Union meets", ru: "Север и место союзных встреч"}
    answers:
      build:
        title: {en: "Build your own ministries there", ru: "Строить там свои министерства"}
        act: home
        costs: {treasury: 4}
        works:
          says: {en: "Cranes stand over the steppe, and the north is firmly yours.", ru: "Над степью стоят краны, и север прочно ваш."}
          do:
            - shift: {stability: KAZ, by: 0.08}
            - shift: {legitimacy: KAZ, by: 0.03}
      host:
        title: {en: "Offer the site to the Union", ru: "Предложить место Союзу"}
        act: pledge
        when: "present(UNI) and member(KAZ, USS)"
        costs: {influence: 1, treasury: 2}
        works:
          says: {en: "The Union's court moves to the steppe. It looks less Russian, to Russians too.", ru: "Союзный суд переезжает в степь. Союз выглядит менее русским, и для русских тоже."}
          do:
            - shift: {variable: goodwill, by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.05}
    leave:
      says: {en: "The ministers keep their apple orchards.", ru: "Министры остаются при своих яблонях."}

  oil-fund:
    bookmark: the-union-that-stayed
    seats: [KAZ]
    rate: 0.1
    once: true
    when: "variable(oil-price) == 1 and present(UNI) and member(KAZ, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "From recipient to donor", ru: "Из получателей в доноры"}
    text: {en: "With oil this dear, the Kremlin has noticed that Kazakhstan still draws transfers. Kyrgyzstan has noticed too.", ru: "При такой цене нефти Кремль заметил, что Казахстан всё ещё получает дотации. Заметил и Кыргызстан."}
    stake: {en: "What the Union is worth to you", ru: "Сколько для вас стоит Союз"}
    answers:
      pay:
        title: {en: "Give up the transfers", ru: "Отказаться от дотаций"}
        act: aid
        works:
          says: {en: "Russians see that somebody else pays too. Kazakhs are less pleased.", ru: "Россияне видят, что платит кто-то ещё. Казахстанцы рады меньше."}
          do:
            - set: {transfer: [KAZ, union], to: 0}
            - shift: {opinion: [RUS, USS], by: 0.05}
            - shift: {opinion: [KAZ, USS], by: -0.05}
      hide:
        title: {en: "Keep the oil money abroad", ru: "Держать нефтяные деньги за границей"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "Your fund grows out of the Union's sight. The others draw conclusions.", ru: "Ваш фонд растёт вдали от союзных глаз. Остальные делают выводы."}
          do:
            - shift: {variable: goodwill, by: -0.03}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave:
      says: {en: "Your accounts are late this year.", ru: "Ваш отчёт в этом году запаздывает."}

  latin-alphabet:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    since: 2006-01-01
    calls: home
    once: true
    rate: 0.08
    when: "member(me, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "Which alphabet?", ru: "Какой алфавит?"}
    text: {en: "Your language has been written in three alphabets within a century. The young text in Latin letters already. Their grandparents' pensions come in Cyrillic.", ru: "Ваш язык за столетие писали тремя алфавитами. Молодые уже переписываются латиницей. Пенсии их бабушкам приходят на кириллице."}
    stake: {en: "Which way the young will look", ru: "Куда будут смотреть молодые"}
    answers:
      latin:
        title: {en: "Change to Latin", ru: "Перейти на латиницу"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "The signs are repainted. Moscow seems further away.", ru: "Вывески перекрашены. Москва кажется дальше."}
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {opinion: [me, USS], by: -0.07}
            - shift: {affinity: [me, TUR], by: 0.1, lasting: true}
      keep:
        title: {en: "Keep Cyrillic", ru: "Оставить кириллицу"}
        act: pledge
        works:
          says: {en: "Russia is pleased, and the students mock you.", ru: "Россия довольна, студенты над вами смеются."}
          do:
            - shift: {legitimacy: me, by: -0.03}
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {debt: [RUS, me], by: 0.15}
    leave:
      says: {en: "Both are used, often in one word.", ru: "Пишут обоими, часто в одном слове."}

  water-for-coal:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    whom: KGZ
    since: 1994-01-01
    rate: 0.02
    when: "member(me, USS) and member(KGZ, USS) and present(UNI)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Water in January", ru: "Вода в январе"}
    text: {en: "Kyrgyzstan is emptying the Toktogul reservoir to heat its flats. Your fields flood in winter and dry out in July. The old plan paid it in coal to wait.", ru: "Кыргызстан спускает Токтогульское водохранилище, чтобы греть квартиры. Ваши поля тонут зимой и сохнут в июле. Прежний план платил ему углём за терпение."}
    stake: {en: "The summer's water", ru: "Летняя вода"}
    answers:
      coal:
        title: {en: "Send the fuel yourself", ru: "Послать топливо самим"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "The water waits for summer, and Bishkek owes you.", ru: "Вода ждёт лета, и Бишкек вам обязан."}
          do:
            - shift: {debt: [KGZ, me], by: 0.2}
            - shift: {legitimacy: me, by: 0.03}
      union:
        title: {en: "Have the Union pay", ru: "Пусть платит Союз"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The water waits. It costs the Union 10 million a month, and both of you value it more.", ru: "Вода ждёт. Союзу это стоит 10 миллионов в месяц, и оба вы цените его больше."}
          do:
            - shift: {transfer: [KGZ, union], by: 10}
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {opinion: [KGZ, USS], by: 0.04}
    leave:
      says: {en: "The harvest is poor.", ru: "Урожай плох."}
      do: [{shift: {legitimacy: me, by: -0.03}}]

  conscripts-abroad:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    calls: home
    once: true
    rate: 0.08
    when: "present(UNI) and member(me, USS) and commands(UNI, russian-districts)"
    place: capital
    speaker: {office: commander}
    title: {en: "The soldiers' mothers", ru: "Солдатские матери"}
    text: {en: "Your conscripts serve in Union construction battalions in the Arctic, and eleven came home in zinc this year. Their mothers are outside, and want sons to serve at home.", ru: "Ваши призывники служат в союзных стройбатах в Заполярье, и одиннадцать в этом году вернулись в цинке. Их матери стоят у дверей и хотят, чтобы сыновья служили дома."}
    stake: {en: "Your sons or the Union's army", ru: "Ваши сыновья или союзная армия"}
    answers:
      home:
        title: {en: "Keep the conscripts at home", ru: "Оставить призывников дома"}
        act: home
        works:
          says: {en: "The mothers thank you. The Kremlin calls it desertion by decree.", ru: "Матери благодарят. Кремль зовёт это дезертирством по указу."}
          do:
            - shift: {legitimacy: me, by: 0.05}
            - shift: {opinion: [me, USS], by: -0.04}
            - shift: {grievance: [UNI, me], by: 0.15}
      inspect:
        title: {en: "Send your own inspectors north", ru: "Послать на север своих инспекторов"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "The barracks improve, and the Union's name with them.", ru: "В казармах становится лучше, и имя Союза от этого выигрывает."}
          do:
            - shift: {opinion: [me, USS], by: 0.04}
            - shift: {legitimacy: me, by: 0.01}
    leave:
      says: {en: "The mothers stay at the gate.", ru: "Матери остаются у ворот."}
      do: [{shift: {legitimacy: me, by: -0.03}}]

  outside-now:
    bookmark: the-union-that-stayed
    seats: [KAZ, UZB]
    rate: 0.2
    once: true
    when: "not member(me, USS)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "The morning after", ru: "Наутро"}
    text: {en: "You are outside the Union. Your railway timetable is made in Moscow, your air traffic is guided from Rostov, and you have eleven diplomats.", ru: "Вы вне Союза. Ваше расписание поездов составляют в Москве, самолёты ведут из Ростова, а дипломатов у вас одиннадцать."}
    stake: {en: "On whom to lean", ru: "На кого опереться"}
    answers:
      russia:
        title: {en: "Ask Russia to keep things running", ru: "Просить Россию оставить всё как есть"}
        act: pledge
        promise: {to: RUS, give: support, months: 24}
        works:
          says: {en: "The trains run, and Russia has your word on its next motion.", ru: "Поезда ходят, а у России есть ваше слово на её следующее предложение."}
          do:
            - shift: {affinity: [me, RUS], by: 0.15, lasting: true}
            - shift: {stability: me, by: 0.04}
      china:
        title: {en: "Borrow from China and build your own", ru: "Занять у Китая и строить своё"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "You depend less on Russia, and more on China.", ru: "Вы меньше зависите от России и больше от Китая."}
          do:
            - shift: {dependence: [me, RUS], by: -0.1, lasting: true}
            - shift: {dependence: [me, CHN], by: 0.12, lasting: true}
            - shift: {affinity: [me, CHN], by: 0.1, lasting: true}
    leave:
      says: {en: "The trains are late.", ru: "Поезда опаздывают."}
      do: [{shift: {stability: me, by: -0.03}}]


  cotton-price:
    bookmark: the-union-that-stayed
    seats: [UZB]
    opens: true
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "The price of cotton", ru: "Цена хлопка"}
    text: {en: "The Union takes your cotton at a third of the world price, and sends transfers that it calls generosity. A broker from Liverpool is in town.", ru: "Союз забирает ваш хлопок за треть мировой цены и шлёт дотации, которые зовёт щедростью. В городе брокер из Ливерпуля."}
    stake: {en: "Dollars or transfers", ru: "Доллары или дотации"}
    answers:
      sell:
        title: {en: "Sell it abroad", ru: "Продать за границу"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "You have dollars. The Union cuts your transfers by 20 million a month.", ru: "У вас доллары. Союз урезает дотации на 20 миллионов в месяц."}
          do:
            - shift: {transfer: [UZB, union], by: -20}
            - shift: {opinion: [UZB, USS], by: -0.03}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      bargain:
        title: {en: "Show Moscow the broker's offer", ru: "Показать Москве предложение брокера"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Your transfers rise by 20 million a month. Russians read about it.", ru: "Дотации растут на 20 миллионов в месяц. Россияне читают об этом в газетах."}
          do:
            - shift: {transfer: [UZB, union], by: 20}
            - shift: {opinion: [RUS, USS], by: -0.02}
    leave:
      says: {en: "The cotton goes to Ivanovo, as always.", ru: "Хлопок, как всегда, уходит в Иваново."}

  namangan-vigilantes:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.2
    until: 1996-12-31
    calls: home
    once: true
    place: Namangan
    speaker: {office: minister}
    title: {en: "Order in Namangan", ru: "Порядок в Намангане"}
    text: {en: "Young men from the mosques patrol Namangan, and theft has stopped. They have now occupied the party building and ask you to come and hear their terms.", ru: "Молодые люди из мечетей патрулируют Наманган, и кражи прекратились. Теперь они заняли здание обкома и зовут вас выслушать их условия."}
    stake: {en: "Who rules the valley", ru: "Кто правит долиной"}
    answers:
      arrest:
        title: {en: "Arrest them all", ru: "Арестовать всех"}
        act: arms
        works:
          says: {en: "The town is quiet and sullen. The leaders have fled to Afghanistan.", ru: "Город тих и угрюм. Вожаки бежали в Афганистан."}
          do:
            - shift: {stability: UZB, by: 0.07}
            - shift: {legitimacy: UZB, by: -0.05}
            - shift: {boldness: AFG, by: 0.1}
      jobs:
        title: {en: "Open a factory there", ru: "Открыть там завод"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Most of the patrols go to work.", ru: "Большая часть патрульных идёт работать."}
          do: [{shift: {legitimacy: UZB, by: 0.06}}]
    leave:
      says: {en: "The patrols spread to Andijan.", ru: "Патрули появляются в Андижане."}
      do: [{shift: {stability: UZB, by: -0.04}}]

  turkestan-officers:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.05
    calls: threat
    when: "present(UNI) and commands(UNI, turkestan-district) and pays(UNI, turkestan-district)"
    place: capital
    speaker: {office: commander}
    title: {en: "The district's paymaster", ru: "Казначей округа"}
    text: {en: "The largest army in Central Asia has its headquarters across the square and takes its orders from Moscow. Its officers like your climate and need flats.", ru: "Штаб крупнейшей армии Средней Азии стоит через площадь, а приказы получает из Москвы. Его офицерам нравится ваш климат и нужны квартиры."}
    stake: {en: "An army of your own, or your transfers", ru: "Своя армия или дотации"}
    answers:
      pay:
        title: {en: "Put them on your payroll", ru: "Взять их на своё довольствие"}
        act: money
        costs: {influence: 1, treasury: 4}
        works:
          says: {en: "In six months the district will obey you. The Kremlin will cut your transfers for it.", ru: "Через полгода округ подчинится вам. Кремль за это урежет дотации."}
          do:
            - garrison: {id: turkestan-district, payer: UZB}
            - shift: {grievance: [UNI, UZB], by: 0.25}
      rent:
        title: {en: "Bill the Union for their barracks", ru: "Выставить Союзу счёт за казармы"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Your transfers rise by 10 million a month.", ru: "Дотации растут на 10 миллионов в месяц."}
          do:
            - shift: {transfer: [UZB, union], by: 10}
            - shift: {opinion: [RUS, USS], by: -0.01}
    leave:
      says: {en: "The district stays Moscow's.", ru: "Округ остаётся московским."}

  aral-sea:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1993-01-01
    once: true
    rate: 0.08
    when: "present(UNI) and member(UZB, USS)"
    place: Muynak
    speaker: {office: minister}
    title: {en: "Ships in the sand", ru: "Корабли в песке"}
    text: {en: "The port of Muynak is a hundred kilometres from the water. The Union's planners drained the sea for cotton, so you could send them the bill. You could also grow less cotton.", ru: "Порт Муйнак стоит в ста километрах от воды. Море осушили ради хлопка союзные плановики, так что счёт можно послать им. А можно сеять меньше хлопка."}
    stake: {en: "Who pays for the Aral Sea", ru: "Кто платит за Арал"}
    answers:
      bill:
        title: {en: "Send the Union the bill", ru: "Послать счёт Союзу"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Your transfers rise by 30 million a month. Russia resents it.", ru: "Дотации растут на 30 миллионов в месяц. Россия недовольна."}
          do:
            - shift: {transfer: [UZB, union], by: 30}
            - shift: {opinion: [RUS, USS], by: -0.03}
      wheat:
        title: {en: "Plant wheat instead", ru: "Сеять пшеницу"}
        act: home
        costs: {treasury: 3}
        works:
          says: {en: "You feed yourself, and need Russia less.", ru: "Вы кормите себя сами и меньше нуждаетесь в России."}
          do:
            - shift: {legitimacy: UZB, by: 0.05}
            - shift: {dependence: [UZB, RUS], by: -0.08, lasting: true}
    leave:
      says: {en: "The salt blows over Nukus.", ru: "Соль летит на Нукус."}
      do: [{shift: {legitimacy: UZB, by: -0.02}}]

  union-prosecutor:
    bookmark: the-union-that-stayed
    seats: [UZB]
    since: 1995-01-01
    calls: home
    once: true
    rate: 0.08
    when: "present(UNI) and member(UZB, USS)"
    place: capital
    speaker: {office: envoy}
    title: {en: "A prosecutor from Moscow", ru: "Прокурор из Москвы"}
    text: {en: "Your opposition has fled to Moscow and petitioned the Union's court. A prosecutor wants to see your prisons. The last one who came, about cotton, jailed half the government.", ru: "Ваша оппозиция бежала в Москву и подала в союзный суд. Прокурор хочет осмотреть ваши тюрьмы. Прошлый, приезжавший по хлопку, посадил полправительства."}
    stake: {en: "Your grip or your transfers", ru: "Ваша хватка или дотации"}
    answers:
      admit:
        title: {en: "Let him in", ru: "Впустить"}
        act: law
        works:
          says: {en: "Some prisoners go free. People think better of you and of the Union; your police do not.", ru: "Часть заключённых выходит. Люди лучше думают о вас и о Союзе, а ваша милиция хуже."}
          do:
            - shift: {legitimacy: UZB, by: 0.05}
            - shift: {stability: UZB, by: -0.06}
            - shift: {opinion: [UZB, USS], by: 0.05}
      refuse:
        title: {en: "Turn his plane round", ru: "Развернуть его самолёт"}
        act: arms
        works:
          says: {en: "Your officials feel safe. The Union withholds 15 million a month.", ru: "Чиновники чувствуют себя в безопасности. Союз удерживает 15 миллионов в месяц."}
          do:
            - shift: {stability: UZB, by: 0.05}
            - shift: {transfer: [UZB, union], by: -15}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: {en: "He is shown Samarkand.", ru: "Ему показывают Самарканд."}

  khujand-asks:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.5
    calls: threat
    once: true
    when: "crisis_open(tajik-war)"
    place: edge
    speaker: {office: commander}
    title: {en: "The war next door", ru: "Война по соседству"}
    text: {en: "The Tajik government is losing, and the Union's division in Dushanbe is waiting for its wages. Your guard could be there in two days. So could the war, here.", ru: "Таджикское правительство проигрывает, а союзная дивизия в Душанбе ждёт жалованья. Ваша гвардия была бы там через два дня. Но и война может прийти сюда."}
    stake: {en: "Your southern border", ru: "Ваша южная граница"}
    answers:
      send:
        title: {en: "Send the guard", ru: "Послать гвардию"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "3,000 men join the Tajik government's side. Dushanbe is in your debt.", ru: "3000 человек встают на сторону таджикского правительства. Душанбе у вас в долгу."}
          do:
            - enlist: {of: tajik-war, men: 3000}
            - shift: {debt: [TJK, UZB], by: 0.4}
            - shift: {legitimacy: UZB, by: -0.02}
      seal:
        title: {en: "Seal the border", ru: "Закрыть границу"}
        act: home
        works:
          says: {en: "Your side is quiet. Tajikistan will remember the closed bridges.", ru: "На вашей стороне тихо. Таджикистан запомнит закрытые мосты."}
          do:
            - shift: {stability: UZB, by: 0.04}
            - shift: {grievance: [TJK, UZB], by: 0.25}
    leave:
      says: {en: "The refugees come over the hills.", ru: "Беженцы идут через холмы."}
      do: [{shift: {stability: UZB, by: -0.03}}]

  termez-bridge:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.15
    calls: threat
    once: true
    when: "fired(kabul-falls) and present(UNI) and member(UZB, USS)"
    place: Termez
    speaker: {office: foreign minister}
    title: {en: "The bridge at Termez", ru: "Мост в Термезе"}
    text: {en: "The Taliban have reached the far end of the Friendship Bridge. You now guard the whole Union's frontier, and could say so in Moscow. Washington would like an airfield.", ru: "Талибы вышли к дальнему концу моста Дружбы. Теперь вы охраняете границу всего Союза и могли бы напомнить об этом Москве. Вашингтону нужен аэродром."}
    stake: {en: "Who pays for the frontier", ru: "Кто платит за границу"}
    answers:
      union:
        title: {en: "Ask the Union for a frontier allowance", ru: "Просить у Союза пограничную надбавку"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Your transfers rise by 25 million a month.", ru: "Дотации растут на 25 миллионов в месяц."}
          do:
            - shift: {transfer: [UZB, union], by: 25}
            - shift: {opinion: [UZB, USS], by: 0.04}
            - shift: {opinion: [RUS, USS], by: -0.01}
      america:
        title: {en: "Talk to the Americans", ru: "Говорить с американцами"}
        act: arms
        costs: {treasury: -2}
        works:
          says: {en: "They pay and train your guard. Russia is angry.", ru: "Они платят и обучают вашу гвардию. Россия сердится."}
          do:
            - shift: {readiness: UZB, by: 0.08}
            - shift: {affinity: [UZB, USA], by: 0.2, lasting: true}
            - shift: {grievance: [RUS, UZB], by: 0.2}
            - shift: {opinion: [UZB, USS], by: -0.04}
    leave:
      says: {en: "You put concrete blocks on the bridge.", ru: "Вы ставите на мост бетонные блоки."}

  valley-bazaars:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.02
    calls: home
    when: "not member(UZB, USS) or transfer(UZB, union) <= 65"
    place: Namangan
    speaker: {office: minister}
    title: {en: "No pensions in the valley", ru: "В долине нет пенсий"}
    text: {en: "Without the Union's money, Andijan's pensions are paid in cooking oil. The traders who lend to everybody have started a charity, and it has more members than your party.", ru: "Без союзных денег пенсии в Андижане выдают хлопковым маслом. Торговцы, у которых все в долгу, завели благотворительное общество, и членов в нём больше, чем в вашей партии."}
    stake: {en: "The next rising", ru: "Следующее восстание"}
    answers:
      pay:
        title: {en: "Pay the pensions yourself", ru: "Платить пенсии самим"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "The valley is calmer.", ru: "В долине спокойнее."}
          do: [{shift: {legitimacy: UZB, by: 0.07}}]
      jail:
        title: {en: "Put the traders on trial", ru: "Судить торговцев"}
        act: arms
        works:
          says: {en: "Nobody dares to speak, and nobody forgives.", ru: "Никто не смеет говорить, и никто не прощает."}
          do:
            - shift: {stability: UZB, by: 0.07}
            - shift: {legitimacy: UZB, by: -0.04}
      beg:
        title: {en: "Warn Moscow of what is coming", ru: "Предупредить Москву, чем это кончится"}
        act: talk
        when: "present(UNI) and member(UZB, USS)"
        costs: {influence: 3}
        works:
          says: {en: "Your transfers rise by 25 million a month. Russians object.", ru: "Дотации растут на 25 миллионов в месяц. Россияне против."}
          do:
            - shift: {transfer: [UZB, union], by: 25}
            - shift: {opinion: [RUS, USS], by: -0.03}
    leave:
      says: {en: "The charity opens a school.", ru: "Общество открывает школу."}
      do: [{shift: {legitimacy: UZB, by: -0.03}}]

  moscow-markets:
    bookmark: the-union-that-stayed
    seats: [UZB]
    rate: 0.02
    since: 2004-01-01
    calls: home
    when: "member(UZB, USS) and member(RUS, USS)"
    place: capital
    speaker: {office: ambassador}
    title: {en: "Two million in Russia", ru: "Два миллиона в России"}
    text: {en: "Your young men build Moscow, and send home more than the Union does. Last week a mob wrecked the market where they sleep. They carry the same passport as the mob.", ru: "Ваши молодые мужчины строят Москву и шлют домой больше, чем Союз. На прошлой неделе толпа разгромила рынок, где они ночуют. Паспорт у них тот же, что у толпы."}
    stake: {en: "Dignity or remittances", ru: "Достоинство или переводы"}
    answers:
      sue:
        title: {en: "Take Russia to the Union's court", ru: "Подать на Россию в союзный суд"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Your people are proud of you. Russians ask why there is such a court.", ru: "Ваш народ вами гордится. Россияне спрашивают, зачем нужен такой суд."}
          do:
            - shift: {legitimacy: UZB, by: 0.06}
            - shift: {opinion: [RUS, USS], by: -0.04}
            - shift: {grievance: [RUS, UZB], by: 0.1}
      quiet:
        title: {en: "Ask quietly for more work permits", ru: "Тихо попросить больше разрешений"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "More money comes home, and you depend more on Russia.", ru: "Домой приходит больше денег, а вы сильнее зависите от России."}
          do:
            - shift: {dependence: [UZB, RUS], by: 0.08, lasting: true}
            - shift: {legitimacy: UZB, by: -0.03}
    leave:
      says: {en: "Your television reports on the harvest.", ru: "Ваше телевидение рассказывает об урожае."}

  clans-and-heirs:
    bookmark: the-union-that-stayed
    seats: [UZB, KAZ]
    since: 2010-01-01
    calls: home
    once: true
    rate: 0.08
    when: "present(UNI) and member(me, USS)"
    place: capital
    speaker: {office: minister}
    title: {en: "Heirs fly to Moscow", ru: "Наследники летают в Москву"}
    text: {en: "Three men expect to follow you, and each has been seen at the Kremlin. In the old days Moscow chose. Some of your ministers would find that restful.", ru: "Вам рассчитывают наследовать трое, и каждого видели в Кремле. Раньше выбирала Москва. Некоторым вашим министрам так было бы спокойнее."}
    stake: {en: "Who settles the succession", ru: "Кто решит вопрос о преемнике"}
    answers:
      kremlin:
        title: {en: "Let the Union guarantee the handover", ru: "Пусть передачу гарантирует Союз"}
        act: pledge
        works:
          says: {en: "The clans stop arming. People say that nothing has changed since 1985.", ru: "Кланы перестают вооружаться. Люди говорят, что с 1985 года ничего не изменилось."}
          do:
            - shift: {stability: me, by: 0.08}
            - shift: {legitimacy: me, by: -0.04}
            - shift: {opinion: [me, USS], by: 0.03}
      ground:
        title: {en: "Dismiss all three", ru: "Уволить всех троих"}
        act: home
        costs: {influence: 2}
        works:
          says: {en: "It is popular, and their clans are restless.", ru: "Это популярно, а их кланы неспокойны."}
          do:
            - shift: {legitimacy: me, by: 0.06}
            - shift: {stability: me, by: -0.05}
            - shift: {opinion: [me, USS], by: -0.03}
    leave:
      says: {en: "The flights continue.", ru: "Полёты продолжаются."}
      do: [{shift: {stability: me, by: -0.02}}]
