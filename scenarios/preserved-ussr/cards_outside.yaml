# yaml-language-server: $schema=../scenario.schema.json
# Cards of Ukraine and Armenia, which have Union garrisons and no vote on them.

cards:

  fleet-oath:
    bookmark: the-union-that-stayed
    seats: [UKR]
    opens: true
    calls: threat
    once: true
    when: "commands(UNI, black-sea-fleet)"
    place: Sevastopol
    speaker: {office: commander}
    title: {en: "Two oaths on one deck", ru: "Две присяги на одной палубе"}
    text: {en: "The Black Sea Fleet lies in your harbours and obeys the Kremlin. A third of its officers would swear to Ukraine for a regular wage. Sevastopol would take it badly.", ru: "Черноморский флот стоит в ваших гаванях и подчиняется Кремлю. Треть его офицеров присягнула бы Украине за исправное жалованье. Севастополь примет это плохо."}
    stake: {en: "A navy or a quiet Crimea", ru: "Флот или спокойный Крым"}
    answers:
      pay:
        title: {en: "Start paying the fleet", ru: "Начать платить флоту"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "In nine months the fleet will obey you. Crimea and Russia are angry.", ru: "Через девять месяцев флот подчинится вам. Крым и Россия в гневе."}
          do:
            - garrison: {id: black-sea-fleet, payer: UKR}
            - shift: {variable: crimean-unrest, by: 0.15}
            - shift: {grievance: [RUS, UKR], by: 0.15}
            - shift: {legitimacy: UKR, by: 0.05}
      rent:
        title: {en: "Set its rent against your gas bill", ru: "Зачесть аренду в счёт газа"}
        act: talk
        works:
          says: {en: "Your gas debt falls. Lviv calls it an occupation by lease.", ru: "Долг за газ снижается. Львов зовёт это оккупацией по договору аренды."}
          do:
            - shift: {variable: gas-debt, by: -0.15}
            - shift: {legitimacy: UKR, by: -0.03}
    leave:
      says: {en: "Each ship flies the flag that its captain prefers.", ru: "Каждый корабль несёт флаг по вкусу командира."}

  crimean-autonomy:
    bookmark: the-union-that-stayed
    seats: [UKR]
    rate: 0.06
    calls: home
    when: "variable(crimean-unrest) > 0.35 and not flag(crimea-lost) and not crisis_open(crimean-rising)"
    place: Sevastopol
    speaker: {office: minister}
    title: {en: "Crimea sets its clocks", ru: "Крым переводит часы"}
    text: {en: "Crimea's parliament has moved to Moscow time and wants a treaty of its own with Moscow. It also needs your water, your electricity and your tourists.", ru: "Парламент Крыма перешёл на московское время и хочет собственный договор с Москвой. Ещё ему нужны ваша вода, ваш свет и ваши курортники."}
    stake: {en: "The peninsula", ru: "Полуостров"}
    answers:
      autonomy:
        title: {en: "Grant a wider autonomy", ru: "Дать широкую автономию"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Crimea calms down. Your patriots do the opposite.", ru: "Крым успокаивается. Ваши патриоты наоборот."}
          do:
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {legitimacy: UKR, by: -0.04}
      dismiss:
        title: {en: "Dissolve its parliament", ru: "Распустить его парламент"}
        act: arms
        chance: 0.55
        days: 20
        works:
          says: {en: "The deputies go home, and the clocks go back.", ru: "Депутаты расходятся, часы переводят обратно."}
          do:
            - shift: {variable: crimean-unrest, by: -0.25}
            - shift: {legitimacy: UKR, by: 0.04}
        fails:
          says: {en: "The police in Simferopol refuse the order.", ru: "Милиция в Симферополе не выполняет приказ."}
          do:
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {grievance: [RUS, UKR], by: 0.15}
    leave:
      says: {en: "Crimea stays an hour ahead.", ru: "Крым остаётся на час впереди."}
      do: [{shift: {variable: crimean-unrest, by: 0.05}}]

  gas-arrears:
    bookmark: the-union-that-stayed
    seats: [UKR]
    rate: 0.12
    when: "variable(gas-debt) > 0.4 and not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "The gas bill", ru: "Счёт за газ"}
    text: {en: "The neighbours that stayed with Moscow pay a third of what you do for the same gas. Your debt is growing, and Moscow has mentioned the winter.", ru: "Соседи, оставшиеся с Москвой, платят за тот же газ втрое меньше вас. Долг растёт, и Москва уже упомянула зиму."}
    stake: {en: "Heat in January", ru: "Тепло в январе"}
    answers:
      pay:
        title: {en: "Pay in cash", ru: "Заплатить деньгами"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "Much of the debt is paid.", ru: "Большая часть долга выплачена."}
          do: [{shift: {variable: gas-debt, by: -0.25}}]
      tariff:
        title: {en: "Double household tariffs", ru: "Удвоить тарифы для населения"}
        act: home
        works:
          says: {en: "The debt falls, and so does your popularity.", ru: "Долг падает, ваша популярность тоже."}
          do:
            - shift: {variable: gas-debt, by: -0.25}
            - shift: {legitimacy: UKR, by: -0.07}
      shares:
        title: {en: "Pay with shares in the pipeline", ru: "Заплатить долей в трубе"}
        act: pledge
        works:
          says: {en: "The debt falls. You depend more on Russia, and Crimea feels closer to it.", ru: "Долг падает. Вы сильнее зависите от России, а Крым чувствует себя к ней ближе."}
          do:
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {dependence: [UKR, RUS], by: 0.1, lasting: true}
            - shift: {variable: crimean-unrest, by: 0.12}
    leave:
      says: {en: "The debt grows.", ru: "Долг растёт."}
      do: [{shift: {variable: gas-debt, by: 0.04}}]

  donbas-miners:
    bookmark: the-union-that-stayed
    seats: [UKR]
    rate: 0.02
    since: 1993-01-01
    calls: home
    when: "present(UNI) and not member(UKR, USS)"
    place: Donetsk
    speaker: {office: minister}
    title: {en: "Helmets on the pavement", ru: "Каски на мостовой"}
    text: {en: "The miners of Donetsk have marched to Kyiv. Across the border, their cousins' pits still have Union orders. They want wages, or a referendum on joining.", ru: "Шахтёры Донецка пришли в Киев. За границей у шахт их родни по-прежнему союзные заказы. Они хотят зарплату или референдум о вступлении."}
    stake: {en: "The east's patience", ru: "Терпение востока"}
    answers:
      wages:
        title: {en: "Find the wages", ru: "Найти зарплату"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "The miners go home, and stop talking about the Union.", ru: "Шахтёры уезжают и больше не говорят о Союзе."}
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {opinion: [UKR, USS], by: -0.05}
      trade:
        title: {en: "Ask the Union for free trade", ru: "Просить у Союза свободной торговли"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "The pits have orders again, and you depend more on Russia.", ru: "У шахт снова есть заказы, а вы сильнее зависите от России."}
          do:
            - shift: {stability: UKR, by: 0.05}
            - shift: {dependence: [UKR, RUS], by: 0.08, lasting: true}
            - shift: {opinion: [RUS, USS], by: 0.02}
            - shift: {variable: gas-debt, by: -0.05}
    leave:
      says: {en: "The helmets go on banging.", ru: "Каски продолжают стучать."}
      do:
        - shift: {stability: UKR, by: -0.05}
        - shift: {variable: crimean-unrest, by: 0.05}

  rocket-factory:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1994-01-01
    once: true
    rate: 0.08
    when: "present(UNI) and commands(UNI, rocket-forces)"
    place: capital
    speaker: {office: minister}
    title: {en: "The Union's missiles are yours", ru: "Ракеты Союза делаете вы"}
    text: {en: "Only the engineers of Dnipropetrovsk can service the Union's heaviest missiles. The Kremlin needs them every year. Washington would pay them to build something else.", ru: "Обслуживать самые тяжёлые ракеты Союза умеют только инженеры Днепропетровска. Кремлю они нужны каждый год. Вашингтон заплатил бы им за что-нибудь другое."}
    stake: {en: "Your one lever in Moscow", ru: "Ваш единственный рычаг в Москве"}
    answers:
      service:
        title: {en: "Service them in exchange for gas", ru: "Обслуживать в обмен на газ"}
        act: money
        works:
          says: {en: "Your gas debt falls. Washington is cooler.", ru: "Долг за газ снижается. Вашингтон холоднее."}
          do:
            - shift: {variable: gas-debt, by: -0.2}
            - shift: {affinity: [UKR, USA], by: -0.1}
      convert:
        title: {en: "Build satellite launchers for America", ru: "Строить носители для Америки"}
        act: talk
        costs: {treasury: -2}
        works:
          says: {en: "Dollars come in. The Union pays to train its own engineers.", ru: "Приходят доллары. Союз тратится на собственных инженеров."}
          do:
            - shift: {affinity: [UKR, USA], by: 0.15, lasting: true}
            - shift: {spending: union, by: 10}
            - shift: {grievance: [RUS, UKR], by: 0.1}
    leave:
      says: {en: "The factory makes trolleybuses.", ru: "Завод делает троллейбусы."}

  tatars-return:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1993-06-01
    calls: home
    once: true
    rate: 0.08
    when: "not flag(crimea-lost)"
    place: Sevastopol
    speaker: {office: envoy}
    title: {en: "The Crimean Tatars come home", ru: "Крымские татары возвращаются"}
    text: {en: "A quarter of a million deportees and their children have come from Uzbekistan, and live in huts beside their old villages. No one in Crimea wants Moscow less.", ru: "Четверть миллиона высланных и их детей приехали из Узбекистана и живут во времянках у своих прежних сёл. Никто в Крыму не хочет Москвы меньше."}
    stake: {en: "Allies on the peninsula", ru: "Союзники на полуострове"}
    answers:
      land:
        title: {en: "Give them land and seats", ru: "Дать им землю и места в парламенте"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Ukraine has a party in Crimea now.", ru: "Теперь у Украины в Крыму есть своя партия."}
          do:
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {affinity: [UKR, TUR], by: 0.1}
      union:
        title: {en: "Make the Union pay for 1944", ru: "Пусть Союз заплатит за 1944 год"}
        act: talk
        when: "present(UNI)"
        costs: {influence: 2}
        works:
          says: {en: "The Union pays for some houses. Russia resents the reminder.", ru: "Союз оплачивает часть домов. Россию напоминание злит."}
          do:
            - shift: {balance: union, by: -150}
            - shift: {variable: crimean-unrest, by: -0.1}
            - shift: {grievance: [RUS, UKR], by: 0.1}
    leave:
      says: {en: "The huts stay.", ru: "Времянки стоят."}

  chornobyl-roof:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1996-01-01
    once: true
    rate: 0.08
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Whose reactor was it?", ru: "Чей это был реактор?"}
    text: {en: "The shelter at Chornobyl is cracking. Moscow built the reactor and ran it, and says that it stands abroad. Europe will pay for a new roof if you close the other units.", ru: "Укрытие в Чернобыле трескается. Москва строила реактор и управляла им, а теперь говорит, что он за границей. Европа оплатит новую крышу, если закрыть остальные блоки."}
    stake: {en: "A roof, and more gas to buy", ru: "Крыша и лишний газ"}
    answers:
      europe:
        title: {en: "Close the plant for Europe's money", ru: "Закрыть станцию за деньги Европы"}
        act: law
        works:
          says: {en: "The West is pleased. You burn more gas.", ru: "Запад доволен. Вы сжигаете больше газа."}
          do:
            - shift: {affinity: [UKR, USA], by: 0.12, lasting: true}
            - shift: {legitimacy: UKR, by: 0.04}
            - shift: {variable: gas-debt, by: 0.12}
      moscow:
        title: {en: "Set the cost against your gas debt", ru: "Зачесть расходы в счёт долга за газ"}
        act: talk
        costs: {influence: 3}
        chance: 0.5
        days: 60
        works:
          says: {en: "Moscow's accountants give way, and your debt falls.", ru: "Московские бухгалтеры уступают, долг снижается."}
          do: [{shift: {variable: gas-debt, by: -0.25}}]
        fails:
          says: {en: "Moscow sends a bill for the helicopters.", ru: "Москва присылает счёт за вертолёты."}
          do: [{shift: {grievance: [UKR, RUS], by: 0.15}}]
    leave:
      says: {en: "The rain gets in.", ru: "Дождь течёт внутрь."}
      do: [{shift: {legitimacy: UKR, by: -0.02}}]

  reverse-flow:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2003-01-01
    once: true
    rate: 0.08
    when: "not member(UKR, USS)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Gas from the wrong direction", ru: "Газ с другой стороны"}
    text: {en: "Your engineers can make the pipe from Slovakia run backwards. The molecules would still be Siberian, but the invoice would not.", ru: "Ваши инженеры могут пустить трубу из Словакии в обратную сторону. Молекулы останутся сибирскими, а счёт нет."}
    stake: {en: "Freedom from the valve", ru: "Свобода от вентиля"}
    answers:
      build:
        title: {en: "Build the compressors", ru: "Построить компрессоры"}
        act: money
        costs: {influence: 1, treasury: 4}
        works:
          says: {en: "You depend much less on Russia, which is annoyed.", ru: "Вы намного меньше зависите от России, и её это злит."}
          do:
            - shift: {dependence: [UKR, RUS], by: -0.2, lasting: true}
            - shift: {variable: gas-debt, by: -0.3}
            - shift: {grievance: [RUS, UKR], by: 0.1}
      threaten:
        title: {en: "Only show Moscow the drawings", ru: "Только показать Москве чертежи"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "You get a discount, for now.", ru: "Вам дают скидку, пока что."}
          do: [{shift: {variable: gas-debt, by: -0.15}}]
    leave:
      says: {en: "The drawings are filed.", ru: "Чертежи сдают в архив."}

  second-thoughts:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 1998-01-01
    rate: 0.03
    when: "present(UNI) and status(UKR, USS) == 'outside' and variable(gas-debt) > 0.3 and chosen(warheads) == 'disarm'"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "The Union is still there", ru: "Союз всё ещё стоит"}
    text: {en: "You were told that it would not last five years. Its offer of association is still open: cheap gas, and a chair by the wall.", ru: "Вам говорили, что он не протянет и пяти лет. Предложение об ассоциации всё ещё в силе: дешёвый газ и стул у стены."}
    stake: {en: "Independence or cheap gas", ru: "Независимость или дешёвый газ"}
    answers:
      associate:
        title: {en: "Take the chair by the wall", ru: "Занять стул у стены"}
        act: pledge
        works:
          says: {en: "You are an associate of the Union, and your gas debt is cancelled. Lviv is on strike.", ru: "Вы ассоциированный член Союза, долг за газ списан. Львов бастует."}
          do:
            - observer: {organisation: USS, state: UKR}
            - set: {variable: gas-debt, to: 0}
            - shift: {variable: crimean-unrest, by: -0.2}
            - shift: {opinion: [RUS, USS], by: 0.08}
            - shift: {legitimacy: UKR, by: -0.08}
      never:
        title: {en: "Rule it out in a speech", ru: "Исключить это в речи"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "Kyiv applauds. Crimea does not.", ru: "Киев аплодирует. Крым нет."}
          do:
            - shift: {legitimacy: UKR, by: 0.05}
            - shift: {variable: crimean-unrest, by: 0.1}
    leave:
      says: {en: "You neither accept nor refuse.", ru: "Вы не соглашаетесь и не отказываетесь."}

  the-square:
    bookmark: the-union-that-stayed
    seats: [UKR]
    since: 2000-01-01
    rate: 0.04
    calls: home
    when: "present(UNI) and status(UKR, USS) == 'observer'"
    place: capital
    speaker: {office: minister}
    title: {en: "Tents on the square", ru: "Палатки на площади"}
    text: {en: "Students who have never lived in the Union are camping in Kyiv against the association. They have worked out what the cheap gas costs.", ru: "Студенты, никогда не жившие в Союзе, разбили в Киеве лагерь против ассоциации. Они подсчитали, во что обходится дешёвый газ."}
    stake: {en: "The association", ru: "Ассоциация"}
    answers:
      end:
        title: {en: "End the association", ru: "Прекратить ассоциацию"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "The square celebrates. The gas debt returns, and Crimea is restless.", ru: "Площадь празднует. Долг за газ возвращается, Крым неспокоен."}
          do:
            - lapse: {organisation: USS, state: UKR}
            - shift: {legitimacy: UKR, by: 0.1}
            - shift: {variable: gas-debt, by: 0.35}
            - shift: {variable: crimean-unrest, by: 0.2}
            - shift: {opinion: [RUS, USS], by: -0.06}
      heat:
        title: {en: "Cut heating bills and wait", ru: "Снизить плату за тепло и ждать"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The parents call the students home.", ru: "Родители зовут студентов домой."}
          do: [{shift: {stability: UKR, by: 0.04}}]
    leave:
      says: {en: "The tents stay until spring.", ru: "Палатки стоят до весны."}
      do: [{shift: {legitimacy: UKR, by: -0.04}}]

  own-warheads:
    bookmark: the-union-that-stayed
    seats: [UKR]
    rate: 0.06
    calls: threat
    when: "chosen(warheads) == 'keep' and commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "Warheads do not keep", ru: "Боеголовки не хранятся вечно"}
    text: {en: "The warheads need servicing every few years, and the plant that does it is in the Urals. Building your own would cost more than the schools. Washington's offer stands.", ru: "Боеголовкам раз в несколько лет нужно обслуживание, а завод для этого на Урале. Свой обойдётся дороже школ. Предложение Вашингтона в силе."}
    stake: {en: "The deterrent", ru: "Сдерживание"}
    answers:
      plant:
        title: {en: "Pay for their upkeep", ru: "Оплатить их содержание"}
        act: arms
        costs: {treasury: 4}
        works:
          says: {en: "The deterrent works. The gas goes unpaid.", ru: "Сдерживание работает. За газ не заплачено."}
          do:
            - shift: {variable: gas-debt, by: 0.12}
            - shift: {legitimacy: UKR, by: 0.03}
      sell:
        title: {en: "Give them up after all", ru: "Всё же отдать их"}
        act: money
        costs: {treasury: -3}
        works:
          says: {en: "The warheads leave, and the West lends again.", ru: "Боеголовки вывозят, Запад снова даёт в долг."}
          do:
            - garrison: {id: ukrainian-rockets, troops: 0}
            - shift: {affinity: [UKR, USA], by: 0.4, lasting: true}
            - set: {flag: western-loans, to: true}
            - shift: {variable: gas-debt, by: -0.2}
    leave:
      says: {en: "The storage bunkers grow warm.", ru: "В хранилищах становится тепло."}
      do: [{shift: {legitimacy: UKR, by: -0.03}}]


  seventh-army:
    bookmark: the-union-that-stayed
    seats: [ARM]
    opens: true
    calls: threat
    once: true
    when: "commands(UNI, yerevan-army)"
    place: capital
    speaker: {office: commander}
    title: {en: "The depots of the 7th Army", ru: "Склады 7-й армии"}
    text: {en: "You did not sign the Union treaty, and a Union army is still in your barracks. It is last on Moscow's payroll. Its quartermasters are open to offers.", ru: "Союзный договор вы не подписали, а союзная армия всё ещё в ваших казармах. В московской ведомости она последняя. Её интенданты открыты для предложений."}
    stake: {en: "Arms for Karabakh", ru: "Оружие для Карабаха"}
    answers:
      buy:
        title: {en: "Buy what falls off the lorries", ru: "Купить то, что упало с грузовиков"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "Karabakh has artillery. The Kremlin has the serial numbers.", ru: "У Карабаха есть артиллерия. У Кремля есть её номера."}
          do:
            - shift: {variable: karabakh-defences, by: 0.15}
            - shift: {grievance: [UNI, ARM], by: 0.2}
            - shift: {opinion: [AZE, USS], by: -0.03}
      pay:
        title: {en: "Pay the whole army", ru: "Платить всей армии"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "In nine months the 7th Army will obey you.", ru: "Через девять месяцев 7-я армия подчинится вам."}
          do:
            - garrison: {id: yerevan-army, payer: ARM}
            - shift: {legitimacy: ARM, by: -0.02}
    leave:
      says: {en: "Baku's buyers call on the 4th Army.", ru: "Покупатели из Баку заходят в 4-ю армию."}
      do: [{shift: {variable: karabakh-defences, by: -0.05}}]

  dark-winter:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.2
    since: 1992-11-01
    calls: home
    once: true
    when: "not flag(railway-open)"
    place: capital
    speaker: {office: minister of energy}
    title: {en: "One hour of electricity", ru: "Час электричества"}
    text: {en: "Your gas came through Azerbaijan, a republic of the Union, which has shut it off. Yerevan is burning its park benches. The reactor at Metsamor has been closed since the earthquake.", ru: "Ваш газ шёл через Азербайджан, союзную республику, и тот его перекрыл. Ереван жжёт парковые скамейки. Реактор в Мецаморе закрыт со времён землетрясения."}
    stake: {en: "Getting through the winter", ru: "Как пережить зиму"}
    answers:
      reactor:
        title: {en: "Restart the reactor with Russian fuel", ru: "Запустить реактор на российском топливе"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "The lights come on, and you depend more on Russia.", ru: "Свет загорается, а вы сильнее зависите от России."}
          do:
            - shift: {legitimacy: ARM, by: 0.06}
            - shift: {dependence: [ARM, RUS], by: 0.1, lasting: true}
      iran:
        title: {en: "Build a bridge to Iran", ru: "Построить мост в Иран"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Lorries bring kerosene over the Araks. Washington frowns.", ru: "Грузовики везут керосин через Аракс. Вашингтон хмурится."}
          do:
            - shift: {legitimacy: ARM, by: 0.03}
            - shift: {affinity: [ARM, IRN], by: 0.15, lasting: true}
            - shift: {affinity: [ARM, USA], by: -0.1}
    leave:
      says: {en: "Those who can leave do so.", ru: "Кто может, уезжает."}
      do: [{shift: {legitimacy: ARM, by: -0.05}}]

  diaspora-telethon:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1993-06-01
    rate: 0.025
    when: "not flag(karabakh-lost)"
    place: capital
    speaker: {office: envoy}
    title: {en: "A telethon in Los Angeles", ru: "Телемарафон в Лос-Анджелесе"}
    text: {en: "The diaspora has raised more in a night than Moscow lends you in a year. It would like a road to Karabakh with its name on. Your teachers would like wages.", ru: "Диаспора за ночь собрала больше, чем Москва одалживает вам за год. Она хочет дорогу в Карабах со своим именем. Ваши учителя хотят зарплату."}
    stake: {en: "Karabakh or Armenia", ru: "Карабах или Армения"}
    answers:
      road:
        title: {en: "Build the road", ru: "Строить дорогу"}
        act: arms
        works:
          says: {en: "Karabakh is easier to defend. Baku protests in Moscow.", ru: "Карабах легче оборонять. Баку протестует в Москве."}
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {grievance: [AZE, ARM], by: 0.08}
      schools:
        title: {en: "Pay the teachers", ru: "Заплатить учителям"}
        act: home
        works:
          says: {en: "Fewer of them emigrate. The donors are offended.", ru: "Уезжает их меньше. Жертвователи обижены."}
          do:
            - shift: {legitimacy: ARM, by: 0.05}
            - shift: {variable: karabakh-defences, by: -0.03}
    leave:
      says: {en: "The money builds a cathedral.", ru: "На эти деньги строят собор."}

  baku-at-the-door:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1994-01-01
    rate: 0.03
    when: "member(ARM, CSTO) and member(AZE, USS) and not member(AZE, CSTO)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Baku has read Article 4", ru: "Баку прочёл статью 4"}
    text: {en: "Azerbaijan argues that a republic of the Union can hardly be kept out of the Union's alliance. In Moscow, several ministries agree.", ru: "Азербайджан доказывает, что союзную республику нельзя держать вне союзного же договора. В Москве с этим согласны несколько министерств."}
    stake: {en: "Whose alliance it is", ru: "Чей это договор"}
    answers:
      lobby:
        title: {en: "Remind Moscow of Baku's Turkish friends", ru: "Напомнить Москве о турецких друзьях Баку"}
        act: talk
        costs: {influence: 2, treasury: 1}
        works:
          says: {en: "Russia and Azerbaijan draw apart.", ru: "Россия и Азербайджан отдаляются."}
          do:
            - shift: {affinity: [AZE, RUS], by: -0.12, lasting: true}
            - shift: {opinion: [AZE, USS], by: -0.04}
      loyal:
        title: {en: "Promise Russia your vote", ru: "Обещать России свой голос"}
        act: pledge
        promise: {to: RUS, give: support, months: 24}
        works:
          says: {en: "Russia values you more, and has your word.", ru: "Россия ценит вас больше и получила ваше слово."}
          do: [{shift: {affinity: [ARM, RUS], by: 0.08, lasting: true}}]
    leave:
      says: {en: "Azerbaijan's envoy stays in Moscow.", ru: "Посланник Азербайджана остаётся в Москве."}
      do: [{shift: {affinity: [AZE, RUS], by: 0.08}}]

  border-guards:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1993-01-01
    calls: threat
    once: true
    rate: 0.08
    when: "member(ARM, CSTO)"
    place: capital
    speaker: {office: commander}
    title: {en: "The fence on the Araks", ru: "Забор на Араксе"}
    text: {en: "Moscow's border guards still watch your frontier with Turkey. They will stay if you pay half. Your own men are all needed in the east.", ru: "Вашу границу с Турцией по-прежнему стерегут московские пограничники. Они останутся, если платить половину. Все ваши люди нужны на востоке."}
    stake: {en: "Men for Karabakh, or your own border", ru: "Люди для Карабаха или своя граница"}
    answers:
      stay:
        title: {en: "Keep Moscow's guards", ru: "Оставить московских пограничников"}
        act: pledge
        costs: {treasury: 1}
        works:
          says: {en: "Your men go east, and you depend more on Russia.", ru: "Ваши люди уходят на восток, а вы сильнее зависите от России."}
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {dependence: [ARM, RUS], by: 0.08, lasting: true}
      own:
        title: {en: "Guard it yourself", ru: "Охранять самим"}
        act: home
        costs: {treasury: 2}
        works:
          says: {en: "Your flag stands opposite Ararat. The east is thinner.", ru: "Ваш флаг стоит напротив Арарата. На востоке людей меньше."}
          do:
            - shift: {legitimacy: ARM, by: 0.06}
            - shift: {variable: karabakh-defences, by: -0.05}
    leave:
      says: {en: "The guards stay, unpaid.", ru: "Пограничники остаются, без жалованья."}

  union-invites-yerevan:
    bookmark: the-union-that-stayed
    seats: [ARM]
    since: 1997-01-01
    once: true
    rate: 0.08
    when: "present(UNI) and member(AZE, USS) and not flag(railway-open) and not at_war(AZE, ARM)"
    place: capital
    speaker: {office: ambassador}
    title: {en: "The Union's freight", ru: "Союзные грузы"}
    text: {en: "The Kremlin could label your imports as supplies for Union installations, which Azerbaijan is bound to let through. In return it wants your power stations.", ru: "Кремль мог бы оформлять ваш импорт как грузы для союзных объектов, которые Азербайджан обязан пропускать. Взамен он хочет ваши электростанции."}
    stake: {en: "A way round the blockade", ru: "Путь в обход блокады"}
    answers:
      accept:
        title: {en: "Hand over the power stations", ru: "Отдать электростанции"}
        act: pledge
        works:
          says: {en: "A little freight gets through. Baku is furious with the Union.", ru: "Часть грузов проходит. Баку в ярости на Союз."}
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {dependence: [ARM, RUS], by: 0.12, lasting: true}
            - shift: {opinion: [AZE, USS], by: -0.08}
            - shift: {revenue: union, by: 5}
      georgia:
        title: {en: "Mend the road through Georgia", ru: "Починить дорогу через Грузию"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "It is slow and dear, and your own.", ru: "Она медленная и дорогая, зато своя."}
          do:
            - shift: {stability: ARM, by: 0.03}
            - shift: {affinity: [ARM, GEO], by: 0.15, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05, lasting: true}
    leave:
      says: {en: "The wagons wait at the border.", ru: "Вагоны ждут на границе."}

  oil-buys-drones:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.07
    calls: threat
    when: "variable(oil-price) == 1 and disputed(ARM, AZE) and not flag(karabakh-lost)"
    place: capital
    speaker: {office: chief of staff}
    title: {en: "Baku's defence budget", ru: "Военный бюджет Баку"}
    text: {en: "With oil so dear, Azerbaijan spends more on its army than you spend on everything. Much of it goes to factories in Russia, your ally.", ru: "При такой цене нефти Азербайджан тратит на армию больше, чем вы на всё. Немалая часть уходит заводам России, вашей союзницы."}
    stake: {en: "The next war", ru: "Следующая война"}
    answers:
      arm:
        title: {en: "Buy what you can", ru: "Купить, что по силам"}
        act: arms
        costs: {treasury: 4}
        works:
          says: {en: "Karabakh's defences are stronger. Pensions are frozen.", ru: "Оборона Карабаха крепче. Пенсии заморожены."}
          do:
            - shift: {variable: karabakh-defences, by: 0.15}
            - shift: {legitimacy: ARM, by: -0.02}
      credit:
        title: {en: "Ask Russia for the same on credit", ru: "Просить у России то же в кредит"}
        act: pledge
        when: "member(ARM, CSTO)"
        costs: {influence: 2}
        works:
          says: {en: "The arms come, and you owe Russia.", ru: "Оружие приходит, а вы должны России."}
          do:
            - shift: {variable: karabakh-defences, by: 0.1}
            - shift: {debt: [ARM, RUS], by: 0.3}
    leave:
      says: {en: "The gap widens.", ru: "Разрыв растёт."}
      do: [{shift: {variable: karabakh-defences, by: -0.08}}]

  azerbaijan-has-left:
    bookmark: the-union-that-stayed
    seats: [ARM]
    rate: 0.2
    once: true
    when: "present(UNI) and not member(AZE, USS)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Baku has left the Union", ru: "Баку вышел из Союза"}
    text: {en: "The Kremlin no longer owes Azerbaijan anything, and no longer restrains it. Its ministers are suddenly friendly, and have surplus tanks.", ru: "Кремль больше ничего не должен Азербайджану и больше его не сдерживает. Союзные министры вдруг стали приветливы, и у них есть лишние танки."}
    stake: {en: "A friend gained, a restraint lost", ru: "Друг найден, узда потеряна"}
    answers:
      tanks:
        title: {en: "Take the tanks", ru: "Взять танки"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Karabakh's defences are stronger. Baku turns to Ankara.", ru: "Оборона Карабаха крепче. Баку поворачивается к Анкаре."}
          do:
            - shift: {variable: karabakh-defences, by: 0.2}
            - shift: {affinity: [AZE, TUR], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.05}
      direct:
        title: {en: "Talk to Baku without Moscow", ru: "Говорить с Баку без Москвы"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Relations ease a little. Moscow is suspicious.", ru: "Отношения чуть теплеют. Москва насторожена."}
          do:
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {grievance: [AZE, ARM], by: -0.2}
            - shift: {affinity: [ARM, RUS], by: -0.08}
    leave:
      says: {en: "The tanks are scrapped.", ru: "Танки идут на лом."}

  europe-calls:
    bookmark: the-union-that-stayed
    seats: [ARM, UKR]
    since: 2008-01-01
    once: true
    rate: 0.08
    when: "present(UNI) and not member(me, USS)"
    place: capital
    speaker: {office: ambassador}
    title: {en: "Two sets of standards", ru: "Два набора стандартов"}
    text: {en: "Brussels offers free trade if your sockets, sausages and courts meet its rules. The Union still uses the rules that your factories were built for. You cannot follow both.", ru: "Брюссель предлагает свободную торговлю, если ваши розетки, колбаса и суды отвечают его правилам. В Союзе действуют те, под которые строили ваши заводы. Следовать обоим нельзя."}
    stake: {en: "Which market", ru: "Какой рынок"}
    answers:
      europe:
        title: {en: "Adopt Europe's", ru: "Принять европейские"}
        act: law
        costs: {treasury: 2}
        works:
          says: {en: "The young approve. Russia takes it as a slight.", ru: "Молодые одобряют. Россия считает это обидой."}
          do:
            - partner: {organisation: EU, state: me}
            - shift: {legitimacy: me, by: 0.05}
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
      union:
        title: {en: "Keep the Union's", ru: "Оставить союзные"}
        act: pledge
        works:
          says: {en: "The factories are safe, and Russia is friendlier. The young emigrate.", ru: "Заводы целы, Россия дружелюбнее. Молодые уезжают."}
          do:
            - shift: {affinity: [me, RUS], by: 0.1, lasting: true}
            - shift: {stability: me, by: 0.03}
            - shift: {legitimacy: me, by: -0.03}
    leave:
      says: {en: "Every appliance is sold with an adaptor.", ru: "Каждый прибор продают с переходником."}

  flag-comes-down:
    bookmark: the-union-that-stayed
    seats: [ARM, UKR]
    rate: 0.4
    once: true
    when: "flag(union-ended)"
    place: capital
    speaker: {office: foreign minister}
    title: {en: "You were right, too early", ru: "Вы были правы, но рано"}
    text: {en: "The Union that you refused to join is over. Its embassies, ships and debts are being divided among those who stayed. You once paid for a share of them too.", ru: "Союза, в который вы отказались вступать, больше нет. Его посольства, корабли и долги делят те, кто оставался. Когда-то и вы оплатили свою долю."}
    stake: {en: "A share of the estate", ru: "Доля в наследстве"}
    answers:
      claim:
        title: {en: "Claim your share", ru: "Потребовать свою долю"}
        act: money
        costs: {influence: 2, treasury: -3}
        works:
          says: {en: "You get some money and a building in Ulaanbaatar. Russia is irritated.", ru: "Вам достаются деньги и здание в Улан-Баторе. Россия раздражена."}
          do: [{shift: {grievance: [RUS, me], by: 0.2}}]
      waive:
        title: {en: "Waive it for Russia's goodwill", ru: "Отказаться ради дружбы России"}
        act: pledge
        works:
          says: {en: "Russia owes you a favour.", ru: "Россия вам обязана."}
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, RUS], by: 0.1, lasting: true}
    leave:
      says: {en: "The lawyers will be busy for thirty years.", ru: "Юристам хватит на тридцать лет."}
