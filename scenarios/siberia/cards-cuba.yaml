# yaml-language-server: $schema=../scenario.schema.json
# Cuba's cards: fuel, the Party and the joint force. All are invented.
cards:
  the-tanks-at-cienfuegos:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2010-03-01
    once: true
    place: Cienfuegos
    speaker: {office: minister of energy}
    title: {en: "Two months more", ru: "Ещё два месяца"}
    text: {en: "The Soviet refinery at Cienfuegos was never finished, and so was never bombed. Its tanks could hold two more months of oil. The welders are the ones who are building flats for Havana's refugees.", ru: "Советский завод в Сьенфуэгосе не достроили и поэтому не бомбили. В его резервуары войдёт нефти ещё на два месяца. Но сварщики сейчас строят дома для беженцев из Гаваны."}
    stake: {en: "A reserve against bad luck", ru: "Запас на чёрный день"}
    answers:
      tanks:
        title: {en: "Weld the tanks", ru: "Варить резервуары"}
        act: money
        costs: {treasury: 2}
        days: 90
        works:
          says: {en: "You can store two more months of fuel. The refugees wait.", ru: "Можно хранить топливо ещё на два месяца. Беженцы ждут."}
          do: [{shift: {stock_capacity: cuba-fuel, by: 2}}, {shift: {legitimacy: me, by: -0.03}}]
      flats:
        title: {en: "Finish the flats", ru: "Достроить дома"}
        act: home
        costs: {treasury: 1}
        works:
          says: {en: "Six hundred families leave their tents after twenty-six years.", ru: "Шестьсот семей через двадцать шесть лет покидают палатки."}
          do: [{shift: {legitimacy: me, by: 0.06}}]
    leave: {says: {en: "The tanks go on rusting.", ru: "Резервуары ржавеют дальше."}}

  oxen:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2011-01-01
    rate: 0.1
    calls: home
    place: Batabanó
    speaker: {office: minister}
    when: "stock_use(cuba-fuel) > 0.55"
    title: {en: "The year of the ox", ru: "Год вола"}
    text: {en: "The tractors burn a fifth of your oil. Oxen burn none, but peasants will raise them only on land of their own. The Party's ideologists ask what the bombs were survived for.", ru: "Тракторы сжигают пятую часть вашей нефти. Волам она не нужна, но крестьяне станут растить их только на своей земле. Идеологи спрашивают, ради чего тогда пережили бомбы."}
    stake: {en: "Fuel, or the state farms", ru: "Топливо или госхозы"}
    answers:
      lease:
        title: {en: "Lease out the land", ru: "Раздать землю в аренду"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "You burn less oil. The villages no longer need the Party secretary.", ru: "Нефти уходит меньше. Сёлам больше не нужен секретарь парткома."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.2}}, {shift: {stability: me, by: -0.07}}]
      brigades:
        title: {en: "Send the cities to cut cane", ru: "Послать горожан рубить тростник"}
        act: home
        works:
          says: {en: "You burn a little less oil. Dentists have blisters.", ru: "Нефти уходит чуть меньше. У дантистов мозоли."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.1}}, {shift: {legitimacy: me, by: -0.04}}]
    leave: {says: {en: "The tractors drive on.", ru: "Тракторы работают как раньше."}}

  a-cuban-general:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2011-02-01
    rate: 0.15
    place: capital
    speaker: {office: commander}
    when: "member(CUB, CSTO) and fired(command) and not flag(cuban-command) and not flag(cuban-bid)"
    title: {en: "Veterans of Angola", ru: "Ветераны Анголы"}
    text: {en: "Your generals won wars in Africa when the Siberian ones were cadets, and they know what a hurricane is. They want the joint force. The council would have to agree, and Krasnoyarsk would be hurt.", ru: "Ваши генералы побеждали в Африке, когда сибирские были курсантами, и знают, что такое ураган. Они хотят командовать объединёнными силами. Нужно согласие совета, а Красноярск обидится."}
    stake: {en: "Command of the joint force", ru: "Командование объединёнными силами"}
    answers:
      bid:
        title: {en: "Ask the council for the command", ru: "Просить у совета командование"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "Your motion is before the council. Siberia resents it.", ru: "Ваше предложение внесено в совет. Сибирь недовольна."}
          do: [{set: {flag: cuban-bid, to: true}}, {shift: {affinity: [me, SIB], by: -0.15}}, {propose: {organisation: alliance, by: me, about: me, burden: 2, text: {en: "A Cuban general is to command the joint force", ru: "Объединёнными силами командует кубинский генерал"}}}]
      academy:
        title: {en: "Open a staff college first", ru: "Сначала открыть академию"}
        act: arms
        costs: {treasury: 1}
        works:
          says: {en: "Nicaraguan and Dominican majors now owe you their careers.", ru: "Никарагуанские и доминиканские майоры обязаны вам карьерой."}
          do: [{shift: {debt: [NIC, me], by: 0.2}}, {shift: {debt: [DOM, me], by: 0.2}}]
    leave: {says: {en: "The generals grumble.", ru: "Генералы ворчат."}, do: [{shift: {stability: me, by: -0.02}}]}

  the-brigades-drink:
    bookmark: an-ocean-away
    seats: [CUB]
    rate: 0.12
    once: true
    place: La Fe
    speaker: {office: commander}
    when: "flag(cuban-command) and stock_use(cuba-fuel) > 0"
    title: {en: "Who fuels the brigades", ru: "Кто заправляет бригады"}
    text: {en: "Three brigades train on your island under your general, and it turns out that the commander's country fills the tanks. Without fuel they will practise on foot, and everyone will see it.", ru: "Три бригады учатся на вашем острове под началом вашего генерала, и выясняется, что заправляет их страна командующего. Без топлива они будут учиться пешком, и это увидят все."}
    stake: {en: "The price of command", ru: "Цена командования"}
    answers:
      fuel:
        title: {en: "Give them the fuel", ru: "Дать топливо"}
        act: arms
        works:
          says: {en: "The force drills well. You burn more oil every month.", ru: "Силы учатся как следует. Нефти каждый месяц уходит больше."}
          do: [{shift: {stock_use: cuba-fuel, by: 0.15}}, {shift: {interoperability: alliance, by: 0.1}}]
      resign:
        title: {en: "Give up the command", ru: "Отказаться от командования"}
        act: talk
        works:
          says: {en: "Your general resigns. The buses keep their diesel.", ru: "Ваш генерал уходит. Солярка остаётся автобусам."}
          do: [{set: {flag: cuban-command, to: false}}, {shift: {stock: cuba-fuel, by: 1}}, {shift: {legitimacy: me, by: 0.03}}]
      walk:
        title: {en: "Let them march", ru: "Пусть ходят пешком"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "The drivers shout engine noises. Siberia's attaché takes notes.", ru: "Водители изображают мотор голосом. Сибирский атташе записывает."}
          do: [{shift: {interoperability: alliance, by: -0.08}}, {shift: {affinity: [me, SIB], by: -0.08}}]
    leave: {says: {en: "The quartermasters take what they need.", ru: "Интенданты берут сколько нужно."}, do: [{shift: {stock: cuba-fuel, by: -1}}]}

  copper-from-havana:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2012-02-01
    rate: 0.08
    calls: home
    place: Havana
    speaker: {office: minister}
    when: "stock_use(cuba-fuel) > 0"
    title: {en: "The copper of Havana", ru: "Медь Гаваны"}
    text: {en: "The ruins are full of cable, and a Brazilian trader will give a tanker of oil for it. The counters still click in Vedado. Men will go in for double rations; prisoners would go for nothing.", ru: "В руинах полно кабеля, и бразильский торговец даёт за него танкер нефти. В Ведадо всё ещё трещат счётчики. За двойной паёк люди пойдут, а заключённые пойдут даром."}
    stake: {en: "Oil, out of a grave", ru: "Нефть из могилы"}
    answers:
      volunteers:
        title: {en: "Pay volunteers", ru: "Платить добровольцам"}
        act: money
        costs: {treasury: 1}
        days: 45
        works:
          says: {en: "A month and a half of fuel. The trader will call again.", ru: "Топлива на полтора месяца. Торговец ещё зайдёт."}
          do: [{shift: {stock: cuba-fuel, by: 1.5}}, {shift: {dependence: [me, BRA], by: 0.05, lasting: true}}]
      prisoners:
        title: {en: "Send prisoners", ru: "Послать заключённых"}
        act: arms
        days: 45
        works:
          says: {en: "Two months of fuel. Their families know where they were.", ru: "Топлива на два месяца. Их семьи знают, где они были."}
          do: [{shift: {stock: cuba-fuel, by: 2}}, {shift: {legitimacy: me, by: -0.07}}]
      shrine:
        title: {en: "Declare the city a war grave", ru: "Объявить город братской могилой"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "Nobody digs. People come to the fence with flowers.", ru: "Никто не копает. К ограде приходят с цветами."}
          do: [{shift: {legitimacy: me, by: 0.05}}]
    leave: {says: {en: "Thieves take the copper.", ru: "Медь достаётся ворам."}}

  rafts-from-florida:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2010-09-01
    rate: 0.08
    once: true
    calls: home
    place: Havana
    speaker: {office: commander}
    title: {en: "The rafts come south", ru: "Плоты идут на юг"}
    text: {en: "Three thousand people have crossed from what was Florida. Their grandparents left on rafts the other way. They have mechanics among them, and opinions, and some ask about houses that they used to own.", ru: "Из бывшей Флориды приплыли три тысячи человек. Их деды уплывали на плотах в другую сторону. Среди них есть механики, есть и свои мнения, а кое-кто спрашивает про бывшие дома."}
    stake: {en: "Skills, and opinions", ru: "Умелые руки и чужие мнения"}
    answers:
      admit:
        title: {en: "Let them land", ru: "Пустить на берег"}
        act: aid
        costs: {treasury: 1}
        when: "stock_use(cuba-fuel) > 0.5"
        works:
          says: {en: "They retune the power stations, and talk in the queues.", ru: "Они наладили электростанции и разговорились в очередях."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.1}}, {shift: {stability: me, by: -0.05}}]
      tow:
        title: {en: "Tow them to Santo Domingo", ru: "Отбуксировать в Санто-Доминго"}
        act: arms
        works:
          says: {en: "The Party is spared. The Dominicans are furious.", ru: "Партия избавлена от хлопот. Доминиканцы в ярости."}
          do: [{shift: {stability: me, by: 0.03}}, {shift: {grievance: [DOM, me], by: 0.2}}]
    leave: {says: {en: "They land anyway, at night.", ru: "Они всё равно высаживаются, ночью."}, do: [{shift: {stability: me, by: -0.02}}]}

  doctors-for-oil:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2013-03-01
    rate: 0.1
    place: capital
    speaker: {office: ambassador, of: BRA}
    when: "stock_use(cuba-fuel) > 0"
    title: {en: "Doctors by the barrel", ru: "Врачи за баррели"}
    text: {en: "Nobody knows radiation sickness as your doctors do. The Confederation offers oil for two thousand of them. Siberia has asked for the same doctors, and offers gratitude.", ru: "Лучевую болезнь никто не знает так, как ваши врачи. Конфедерация предлагает за две тысячи из них нефть. Сибирь просит тех же врачей и предлагает благодарность."}
    stake: {en: "Who owes you", ru: "Кто будет вам должен"}
    answers:
      south:
        title: {en: "Send them south", ru: "Отправить на Юг"}
        act: money
        works:
          says: {en: "Two months of fuel, and a calmer canal. Your clinics are short-handed.", ru: "Два месяца топлива, и у канала спокойнее. В ваших больницах не хватает рук."}
          do: [{shift: {stock: cuba-fuel, by: 2}}, {shift: {variable: canal-quarrel, by: -1}}, {shift: {dependence: [me, BRA], by: 0.1, lasting: true}}, {shift: {legitimacy: me, by: -0.03}}]
      siberia:
        title: {en: "Send them to Siberia", ru: "Отправить в Сибирь"}
        act: aid
        works:
          says: {en: "The Politburo has Cuban doctors now. Your clinics are short-handed.", ru: "Политбюро теперь лечат кубинцы. В ваших больницах не хватает рук."}
          do: [{shift: {variable: politburo, by: 8}}, {shift: {debt: [SIB, me], by: 0.2}}, {shift: {legitimacy: me, by: -0.03}}]
    leave: {says: {en: "The doctors stay at home.", ru: "Врачи остаются дома."}}

  heavy-oil:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2014-03-01
    rate: 0.1
    once: true
    place: Havana
    speaker: {office: minister of energy}
    when: "stock_use(cuba-fuel) > 0.45"
    title: {en: "Oil under Varadero", ru: "Нефть под Варадеро"}
    text: {en: "There is oil under the north coast, thick as tar and full of sulphur. Siberian rigs might reach it. Brazilian ones would for certain, for a share and a say.", ru: "Под северным берегом есть нефть, густая, как гудрон, и сернистая. Сибирские буровые, может быть, до неё дойдут. Бразильские дойдут наверняка, за долю и право голоса."}
    stake: {en: "Oil of your own", ru: "Своя нефть"}
    answers:
      siberian:
        title: {en: "Drill with Siberian rigs", ru: "Бурить сибирскими станками"}
        act: money
        costs: {treasury: 3}
        days: 120
        chance: 0.6
        works:
          says: {en: "It stinks, and it burns. You need much less from abroad.", ru: "Она воняет, но горит. Ввозить нужно гораздо меньше."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.35}}]
        fails:
          says: {en: "The bit is lost at two thousand metres.", ru: "Долото потеряно на двух тысячах метров."}
          do: [{shift: {legitimacy: me, by: -0.02}}]
      brazilian:
        title: {en: "Call the Brazilians", ru: "Позвать бразильцев"}
        act: pledge
        costs: {influence: 1}
        days: 120
        works:
          says: {en: "The wells flow. Siberia notices whose flag is on them.", ru: "Скважины дают нефть. Сибирь заметила, чей на них флаг."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.35}}, {shift: {dependence: [me, BRA], by: 0.2, lasting: true}}, {shift: {affinity: [me, SIB], by: -0.15}}, {shift: {stability: me, by: -0.03}}]
    leave: {says: {en: "The oil stays in the ground.", ru: "Нефть остаётся в земле."}}

  guantanamo-keys:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2015-06-01
    rate: 0.08
    once: true
    place: capital
    speaker: {office: envoy, of: ANZ}
    title: {en: "A cheque for Guantánamo", ru: "Чек за Гуантанамо"}
    text: {en: "Australia and New Zealand, as heirs to the United States Navy, have sent thirty-two years of rent for Guantánamo: 4,085 dollars a year. They would add fuel, if their ships could anchor there again.", ru: "Австралия и Новая Зеландия как наследники флота США прислали аренду за Гуантанамо за тридцать два года, по 4085 долларов в год. Добавят и топлива, если их кораблям снова разрешат там стоять."}
    stake: {en: "An old lease, a new enemy", ru: "Старая аренда, новый враг"}
    answers:
      anchor:
        title: {en: "Let them take on water", ru: "Разрешить им брать воду"}
        act: money
        works:
          says: {en: "They leave three months of fuel. Krasnoyarsk is appalled.", ru: "Они оставили топлива на три месяца. Красноярск потрясён."}
          do: [{shift: {stock: cuba-fuel, by: 3}}, {shift: {affinity: [me, ANZ], by: 0.3, lasting: true}}, {shift: {grievance: [SIB, me], by: 0.25}}, {shift: {variable: politburo, by: -5}}]
      frame:
        title: {en: "Put the cheque in the museum", ru: "Отдать чек в музей"}
        act: home
        costs: {influence: 1}
        works:
          says: {en: "It hangs with the others. The queue to see it is long.", ru: "Он висит рядом с прежними. Очередь посмотреть длинная."}
          do: [{shift: {legitimacy: me, by: 0.05}}, {shift: {affinity: [me, ANZ], by: -0.1}}]
    leave: {says: {en: "The cheque goes into the drawer.", ru: "Чек ложится в ящик стола."}}

  the-second-list:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2012-06-01
    rate: 0.2
    calls: home
    place: capital
    speaker: {office: chief of staff}
    when: "not flag(cuba-opened) and not overthrown(CUB) and (home_meter(CUB) < 55 or year >= 2018)"
    title: {en: "A second list", ru: "Второй список"}
    text: {en: "People born after the bombs are now the majority. They have collected eleven thousand signatures, by candlelight, for a second list at the next election. The constitution says that ten thousand are enough.", ru: "Родившихся после бомб теперь большинство. Они при свечах собрали одиннадцать тысяч подписей за второй список на выборах. По конституции хватает десяти тысяч."}
    stake: {en: "One-party rule", ru: "Однопартийная власть"}
    answers:
      allow:
        title: {en: "Allow it", ru: "Разрешить"}
        act: law
        works:
          says: {en: "The Party is no longer alone. People breathe out, and the South applauds.", ru: "Партия больше не одна. Люди выдохнули, Юг аплодирует."}
          do: [{set: {flag: cuba-opened, to: true}}, {shift: {legitimacy: me, by: 0.18}}, {shift: {affinity: [me, BRA], by: 0.25, lasting: true}}, {shift: {affinity: [me, SIB], by: -0.15}}]
      arrest:
        title: {en: "Visit the signatories", ru: "Обойти подписавших"}
        act: arms
        costs: {influence: 1}
        works:
          says: {en: "Two thousand withdraw their names. Nobody forgets.", ru: "Две тысячи отозвали подписи. Никто не забыл."}
          do: [{shift: {stability: me, by: 0.06}}, {shift: {legitimacy: me, by: -0.06}}, {shift: {affinity: [me, DOM], by: -0.1}}]
      light:
        title: {en: "Give them light all night", ru: "Дать свет на всю ночь"}
        act: money
        when: "stock(cuba-fuel) > 2"
        works:
          says: {en: "There is dancing. It costs a month and a half of fuel.", ru: "Все танцуют. Это стоит топлива на полтора месяца."}
          do: [{shift: {stock: cuba-fuel, by: -1.5}}, {shift: {legitimacy: me, by: 0.06}}]
    leave: {says: {en: "The petition is not answered.", ru: "Петиция остаётся без ответа."}, do: [{shift: {legitimacy: me, by: -0.04}}]}

  the-gauge-falls:
    bookmark: an-ocean-away
    seats: [CUB]
    rate: 0.9
    calls: threat
    place: capital
    speaker: {office: minister of energy}
    when: "stock(cuba-fuel) < 2.2 and stock_use(cuba-fuel) > 0"
    title: {en: "The bottom of the tanks", ru: "Дно резервуаров"}
    text: {en: "The dipstick at Cienfuegos comes up with sludge on it. The army has a reserve for the invasion that it has expected since 1961. Smugglers from Maracaibo have one too.", ru: "Щуп в Сьенфуэгосе выходит с осадком. У армии есть запас на случай вторжения, которого она ждёт с 1961 года. У контрабандистов из Маракайбо тоже есть запас."}
    stake: {en: "The lights", ru: "Свет"}
    answers:
      army:
        title: {en: "Open the army's reserve", ru: "Вскрыть армейский запас"}
        act: arms
        works:
          says: {en: "A month and a half of fuel. The army cannot move.", ru: "Топлива на полтора месяца. Армия стоит."}
          do: [{shift: {stock: cuba-fuel, by: 1.5}}, {shift: {readiness: me, by: -0.15}}]
      smugglers:
        title: {en: "Pay the smugglers", ru: "Заплатить контрабандистам"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Two months of fuel, in drums marked as molasses.", ru: "Топлива на два месяца, в бочках с надписью «патока»."}
          do: [{shift: {stock: cuba-fuel, by: 2}}]
    leave: {says: {en: "Everybody watches the horizon.", ru: "Все смотрят на горизонт."}}

  juragua:
    bookmark: an-ocean-away
    seats: [CUB]
    since: 2016-09-01
    rate: 0.12
    once: true
    place: Cienfuegos
    speaker: {office: ambassador, of: SIB}
    when: "stock_use(cuba-fuel) > 0.35 and affinity(CUB, SIB) > 0.2"
    title: {en: "The dome at Juraguá", ru: "Купол Хурагуа"}
    text: {en: "Work on the nuclear power station stopped in the autumn of 1983. Siberia has a spare reactor from an icebreaker. Nobody on this island can hear the word atom without looking towards Havana.", ru: "Стройка атомной станции встала осенью 1983 года. У Сибири есть лишний реактор с ледокола. На этом острове при слове «атом» все оборачиваются в сторону Гаваны."}
    stake: {en: "Power without tankers", ru: "Ток без танкеров"}
    answers:
      build:
        title: {en: "Install it", ru: "Установить"}
        act: money
        costs: {treasury: 3}
        days: 120
        works:
          says: {en: "You need much less oil. Cienfuegos is half empty.", ru: "Нефти нужно гораздо меньше. Сьенфуэгос наполовину опустел."}
          do: [{shift: {stock_use: cuba-fuel, by: -0.3}}, {shift: {legitimacy: me, by: -0.09}}, {shift: {dependence: [me, SIB], by: 0.1, lasting: true}}]
      never:
        title: {en: "Swear off the atom", ru: "Отречься от атома"}
        act: home
        works:
          says: {en: "The vow is popular. The Siberian engineers sail home offended.", ru: "Клятва всем по душе. Сибирские инженеры уплывают обиженными."}
          do: [{shift: {legitimacy: me, by: 0.05}}, {shift: {affinity: [me, SIB], by: -0.1}}]
    leave: {says: {en: "Goats go on living in the dome.", ru: "Под куполом по-прежнему живут козы."}}
