# yaml-language-server: $schema=../scenario.schema.json
# Six convoys, the routes to the allies and the allies' fuel. Only the geography is from the source; every number is a judgement.
# Stocks are in months of the use of 2009. A state whose `stock_use` is 0 buys its oil from the Confederation.

states:
  SIB: {lift: 6}
  BRA: {lift: 3}
  CUB: {lift: 3}
  DOM: {lift: 1}

routes:
  pacific: {name: {en: "The Pacific route", ru: "Тихоокеанский путь"}, from: SIB, to: [NIC, CRI], days: 25}
  canal: {name: {en: "The Panama Canal", ru: "Панамский канал"}, from: SIB, to: [CUB, DOM], days: 35, through: [BRA], condition: "not flag(canal-closed)"}
  railway: {name: {en: "The Nicaraguan railway", ru: "Никарагуанская железная дорога"}, from: SIB, to: [CUB, DOM], days: 38, through: [NIC], condition: "flag(railway-open) and flag(railway-siberian)"}
  horn: {name: {en: "The route around Cape Horn", ru: "Путь вокруг мыса Горн"}, from: SIB, to: [CUB, DOM], days: 70, lift_factor: 2}
  # The islands' own coasters. Without these routes their troops would be flown, by aircraft from Siberia.
  cuban-coasters: {name: {en: "The sea route from Cuba", ru: "Морской путь с Кубы"}, from: CUB, to: [NIC, CRI, DOM], days: 4}
  dominican-coasters: {name: {en: "The sea route from Santo Domingo", ru: "Морской путь из Санто-Доминго"}, from: DOM, to: [NIC, CRI], days: 5}

stocks:
  cuba-fuel: {name: {en: "Cuba's fuel", ru: "Топливо Кубы"}, state: CUB, amount: 4, capacity: 4, use: 1}
  nicaragua-fuel: {name: {en: "Nicaragua's fuel", ru: "Топливо Никарагуа"}, state: NIC, amount: 4, capacity: 4, use: 1}
  dominican-fuel: {name: {en: "Dominican fuel", ru: "Доминиканское топливо"}, state: DOM, amount: 4, capacity: 4, use: 1}

# Served in this order, so the Dominicans are the first to go short.
supplies:
  manchurian-front: {name: {en: "The Manchurian front", ru: "Маньчжурский фронт"}, from: SIB, lift: 3, condition: "flag(convoys-recalled)"}
  rivas-stores: {name: {en: "Stores for the Rivas garrison", ru: "Снабжение гарнизона в Ривасе"}, from: SIB, to: NIC, lift: 1, condition: "base_open(garrison-rivas)"}
  brigade-stores: {name: {en: "Stores for the Siberian command", ru: "Снабжение сибирского командования"}, from: SIB, lift: 1, condition: "flag(siberian-command)"}
  rails: {name: {en: "Rails for Nicaragua", ru: "Рельсы для Никарагуа"}, from: SIB, to: NIC, lift: 1, condition: "flag(railway-siberian) and not flag(railway-open)"}
  cuba-oil: {name: {en: "Oil for Cuba", ru: "Нефть для Кубы"}, from: SIB, to: CUB, lift: 2, stock: cuba-fuel, delivers: 0.6}
  nicaragua-oil: {name: {en: "Oil for Nicaragua", ru: "Нефть для Никарагуа"}, from: SIB, to: NIC, lift: 1, stock: nicaragua-fuel, delivers: 1.2}
  dominican-oil: {name: {en: "Oil for the Dominican Republic", ru: "Нефть для Доминиканской Республики"}, from: SIB, to: DOM, lift: 1, stock: dominican-fuel, delivers: 1.2}
  sugar: {name: {en: "The sugar convoy", ru: "Сахарный конвой"}, from: SIB, to: DOM, lift: 1, condition: "flag(sugar-convoy)"}
  african-arms: {name: {en: "Arms for Africa", ru: "Оружие для Африки"}, from: SIB, lift: 1, condition: "flag(african-convoy)"}
  southern-oil-cuba: {name: {en: "Southern oil for Cuba", ru: "Нефть Юга для Кубы"}, from: BRA, lift: 1, stock: cuba-fuel, delivers: 4, condition: "stock_use(cuba-fuel) == 0"}
  southern-oil-nicaragua: {name: {en: "Southern oil for Nicaragua", ru: "Нефть Юга для Никарагуа"}, from: BRA, lift: 1, stock: nicaragua-fuel, delivers: 4, condition: "stock_use(nicaragua-fuel) == 0"}
  southern-oil-dominican: {name: {en: "Southern oil for the Dominican Republic", ru: "Нефть Юга для Доминиканской Республики"}, from: BRA, lift: 1, stock: dominican-fuel, delivers: 4, condition: "stock_use(dominican-fuel) == 0"}

indicators:
  convoys: {label: {en: "Convoys wanted", ru: "Нужно конвоев"}, expression: "lift_wanted(SIB)", out_of: "lift(SIB)", states: [SIB, CUB, DOM, NIC], text: {en: "Oil, garrisons and troops share Siberia's convoys. When there are too few, the Dominicans go short first.", ru: "Нефть, гарнизоны и войска делят сибирские конвои. Когда их не хватает, первыми страдают доминиканцы."}}
  politburo: {label: {en: "Politburo", ru: "Политбюро"}, expression: "variable(politburo)", states: [SIB], warn_below: 40, text: {en: "Falls with subsidies, casualties and lost land. Below 30 the leader is replaced.", ru: "Падает из-за субсидий, потерь и утраты земель. Ниже 30 руководителя снимают."}}
  oil-convoys: {label: {en: "Oil convoys", ru: "Конвои с нефтью"}, expression: "supply(cuba-oil) + supply(nicaragua-oil) + supply(dominican-oil)", states: [SIB], text: {en: "With more than two, the Politburo's support falls every November.", ru: "Если их больше двух, поддержка Политбюро падает каждый ноябрь."}}
  allied-fuel: {label: {en: "Lowest allied fuel", ru: "Мин. запас союзников"}, expression: "min(stock(cuba-fuel), min(stock(nicaragua-fuel), stock(dominican-fuel)))", unit: {en: "months", ru: "мес."}, states: [SIB], warn_below: 2, text: {en: "The smallest reserve among Cuba, Nicaragua and the Dominican Republic. Below one month the lights go out, and that ally may sign for southern oil.", ru: "Наименьший запас у Кубы, Никарагуа и Доминиканской Республики. Когда топлива меньше чем на месяц, гаснет свет, и союзник может подписать контракт на нефть Юга."}}
  cuba-fuel: {label: {en: "Fuel", ru: "Топливо"}, expression: "stock(cuba-fuel)", out_of: "stock_capacity(cuba-fuel)", unit: {en: "months", ru: "мес."}, states: [CUB], warn_below: 2, text: {en: "Below one month the lights go out.", ru: "Когда остаётся меньше месяца, гаснет свет."}}
  nicaragua-fuel: {label: {en: "Fuel", ru: "Топливо"}, expression: "stock(nicaragua-fuel)", out_of: "stock_capacity(nicaragua-fuel)", unit: {en: "months", ru: "мес."}, states: [NIC], warn_below: 2, text: {en: "Below one month the lights go out.", ru: "Когда остаётся меньше месяца, гаснет свет."}}
  dominican-fuel: {label: {en: "Fuel", ru: "Топливо"}, expression: "stock(dominican-fuel)", out_of: "stock_capacity(dominican-fuel)", unit: {en: "months", ru: "мес."}, states: [DOM], warn_below: 2, text: {en: "Below one month the lights go out.", ru: "Когда остаётся меньше месяца, гаснет свет."}}
  canal-quarrel: {label: {en: "Canal quarrel", ru: "Спор о канале"}, expression: "variable(canal-quarrel)", states: [SIB, CUB, DOM], text: {en: "From 2 points the Confederation may close the canal. Each further point makes it likelier.", ru: "Начиная с 2 очков Конфедерация может закрыть канал. С каждым очком это вероятнее."}}
  canal-open: {label: {en: "Canal open", ru: "Канал открыт"}, expression: "not flag(canal-closed)", states: [SIB, CUB, DOM], warn_below: 1, text: {en: "While it is closed, oil for the islands goes by Siberia's railway across Nicaragua if there is one, or else around Cape Horn in twice the ships.", ru: "Пока он закрыт, нефть идёт на острова по сибирской железной дороге через Никарагуа, если она есть, а иначе вокруг мыса Горн на вдвое большем числе судов."}}
  nicoya-trust: {label: {en: "Trust in Nicoya", ru: "Доверие Никои"}, expression: "variable(nicoya-trust)", states: [CRI, NIC], text: {en: "With 4 points Nicoya accepts autonomy within Costa Rica. It also makes raids rarer.", ru: "При 4 очках Никоя согласится на автономию в составе Коста-Рики. Набеги тоже становятся реже."}}

templates:
  tanks:
    hazard: {per_year: 12, if: "stock(tank) < 1 and stock_use(tank) > 0"}
    once: false
    cooldown: 300
    do:
      - {shift: {readiness: it, by: -0.15}}
      - {shift: {legitimacy: it, by: -0.05}}
      - {shift: {opinion: [it, CSTO], by: -0.08}}
      - {shift: {variable: blackouts, by: 1}}
      - choice:
          state: it
          title: {en: "Less than a month of fuel", ru: "Топлива меньше чем на месяц"}
          text: {en: "The power stations run four hours a day and the army's lorries stand on blocks. Venezuelan tankers could be here in a week, on a twenty-year contract with the Confederation.", ru: "Электростанции работают по четыре часа в день, армейские грузовики стоят на колодках. Венесуэльские танкеры придут за неделю, но по двадцатилетнему контракту с Конфедерацией."}
          options:
            ration:
              title: {en: "Ration fuel for good", ru: "Ввести карточки навсегда"}
              condition: "stock_use(tank) > 0.55"
              weight: "3 * max(0.1, affinity(it, SIB)) * min(1, 0.2 + supply(oil))"
              do: [{shift: {stock_use: tank, by: -0.25}}, {shift: {stock: tank, by: 1}}, {shift: {legitimacy: it, by: -0.04}}]
            contract:
              title: {en: "Sign for southern oil", ru: "Подписать контракт с Югом"}
              weight: "max(0.1, 0.3 + 2 * affinity(it, BRA) + 2 * grievance_with(it, CSTO))"
              do: [{set: {stock_use: tank, to: 0}}, {shift: {stock: tank, by: 4}}, {set: {supply: oil, to: 0}}, {shift: {dependence: [it, BRA], by: 0.25, lasting: true}}, {shift: {dependence: [it, SIB], by: -0.2, lasting: true}}, {shift: {affinity: [it, BRA], by: 0.15, lasting: true}}]
            wait:
              title: {en: "Wait, and blame Krasnoyarsk", ru: "Ждать и винить Красноярск"}
              weight: "0.6 * supply(oil)"
              do: [{shift: {grievance_with: [it, CSTO], by: 0.15}}, {shift: {grievance: [it, SIB], by: 0.1}}, {shift: {legitimacy: it, by: 0.02}}]
  riots:
    hazard: {per_year: 0.5, if: "stock(tank) < 0.5 and stock_use(tank) > 0"}
    once: false
    cooldown: 730
    crisis: {kind: unrest, target: it, intensity: {value: 0.5, range: [0.35, 0.7]}, external: 0.1, clarity: 0.6, decay: 0.15}

events:

  blackout-cuba: {like: tanks, with: {it: CUB, tank: cuba-fuel, oil: cuba-oil}, title: {en: "The lights go out in Cuba", ru: "На Кубе гаснет свет"}}
  blackout-nicaragua: {like: tanks, with: {it: NIC, tank: nicaragua-fuel, oil: nicaragua-oil}, title: {en: "The lights go out in Nicaragua", ru: "В Никарагуа гаснет свет"}}
  blackout-dominican: {like: tanks, with: {it: DOM, tank: dominican-fuel, oil: dominican-oil}, title: {en: "The lights go out in Santo Domingo", ru: "В Санто-Доминго гаснет свет"}}
  cuban-congress:
    title: {en: "The Cuban Party holds its congress by candlelight", ru: "Кубинская партия проводит съезд при свечах"}
    after: blackout-cuba
    delay: 60
    requires: "not flag(cuba-opened) and not overthrown(CUB)"
    do:
      - choice:
          state: CUB
          title: {en: "A congress by candlelight", ru: "Съезд при свечах"}
          text: {en: "The bargain was obedience in return for light, and the Party has not kept its half. The provincial secretaries want to share the blame with somebody, even an opposition.", ru: "Уговор был такой: послушание в обмен на свет, и свою часть партия не выполнила. Провинциальные секретари хотят с кем-нибудь разделить вину, хоть с оппозицией."}
          options:
            open: {title: {en: "Allow other parties", ru: "Разрешить другие партии"}, weight: "max(0.1, affinity(CUB, BRA) + grievance_with(CUB, CSTO))", do: [{set: {flag: cuba-opened, to: true}}, {shift: {legitimacy: CUB, by: 0.18}}, {shift: {affinity: [CUB, BRA], by: 0.25, lasting: true}}, {shift: {affinity: [CUB, SIB], by: -0.15}}]}
            hold: {title: {en: "Close ranks", ru: "Сомкнуть ряды"}, weight: "1.5 * stability(CUB)", do: [{shift: {stability: CUB, by: 0.04}}, {shift: {legitimacy: CUB, by: -0.06}}]}
  unrest-cuba: {like: riots, with: {it: CUB, tank: cuba-fuel}, title: {en: "Blackout riots in Cuba", ru: "Бунты в темноте на Кубе"}}
  unrest-nicaragua: {like: riots, with: {it: NIC, tank: nicaragua-fuel}, title: {en: "Blackout riots in Managua", ru: "Бунты в темноте в Манагуа"}}
  unrest-dominican: {like: riots, with: {it: DOM, tank: dominican-fuel}, title: {en: "Blackout riots in Santo Domingo", ru: "Бунты в темноте в Санто-Доминго"}}

  nicaragua-restocks:
    note: "Bookkeeping, and so untitled: a Nicaragua that runs on steam refills its small tanks by itself."
    when: "stock(nicaragua-fuel) < 2.5 and stock_use(nicaragua-fuel) > 0 and stock_use(nicaragua-fuel) < 0.05"
    once: false
    do: [{shift: {stock: nicaragua-fuel, by: 4}}]

  troops-or-oil:
    title: {en: "Siberia has no ships for its troops", ru: "У Сибири нет судов для войск"}
    on: {what: deployment_sent}
    delay: 1
    requires: "member(SIB, CSTO) and lift_wanted(SIB) > lift(SIB) and not at_war(IMC, SIB) and not flag(cuban-tankers-taken) and not flag(dominican-tankers-taken) and (supply(cuba-oil) >= 1 or supply(dominican-oil) >= 1)"
    once: false
    cooldown: 120
    do:
      - choice:
          state: SIB
          title: {en: "Troops or oil", ru: "Войска или нефть"}
          text: {en: "The council has voted troops, and every convoy is taken. Soldiers can sail on the decks of tankers, but those tankers will carry no oil for ten weeks.", ru: "Совет постановил послать войска, а все конвои заняты. Солдат можно везти на палубах танкеров, но десять недель эти танкеры не будут возить нефть."}
          days: 1
          recorded: cuba
          options:
            cuba:
              title: {en: "Take a convoy from Cuba", ru: "Забрать конвой у Кубы"}
              condition: "supply(cuba-oil) >= 1"
              weight: "stock(cuba-fuel) * supply(cuba-oil) / 2 - variable(cuban-clause)"
              do: [{set: {flag: cuban-tankers-taken, to: true}}, {shift: {supply: cuba-oil, by: -1}}, {shift: {grievance: [CUB, SIB], by: 0.1}}]
            dominican:
              title: {en: "Take the Dominican convoy", ru: "Забрать доминиканский конвой"}
              condition: "supply(dominican-oil) >= 1"
              weight: "stock(dominican-fuel) / 8"
              do: [{set: {flag: dominican-tankers-taken, to: true}}, {shift: {supply: dominican-oil, by: -1}}, {shift: {grievance: [DOM, SIB], by: 0.15}}]
            sugar:
              title: {en: "End the sugar convoy", ru: "Отменить сахарный конвой"}
              condition: "flag(sugar-convoy)"
              weight: "1.2 - affinity(SIB, DOM)"
              do: [{set: {flag: sugar-convoy, to: false}}, {shift: {grievance_with: [DOM, CSTO], by: 0.25}}, {shift: {grievance: [DOM, SIB], by: 0.2}}]
            oil:
              title: {en: "The oil comes first", ru: "Нефть важнее"}
              weight: "max(0.2, (65 - variable(politburo)) / 15)"
              do: [{shift: {credibility: CSTO, by: -0.04}}]
  cuban-tankers-return:
    title: {en: "Cuba's tankers carry oil again", ru: "Кубинские танкеры снова возят нефть"}
    when: "flag(cuban-tankers-taken) and days_since(troops-or-oil) > 70 and stock_use(cuba-fuel) > 0 and not flag(subsidies-ended)"
    once: false
    do: [{set: {flag: cuban-tankers-taken, to: false}}, {shift: {supply: cuba-oil, by: 1}}]
  dominican-tankers-return:
    title: {en: "The Dominican tankers carry oil again", ru: "Доминиканские танкеры снова возят нефть"}
    when: "flag(dominican-tankers-taken) and days_since(troops-or-oil) > 70 and stock_use(dominican-fuel) > 0 and not flag(subsidies-ended)"
    once: false
    do: [{set: {flag: dominican-tankers-taken, to: false}}, {shift: {supply: dominican-oil, by: 1}}]
  oil-clause-broken:
    title: {en: "Cuba quotes the oil clause at Siberia", ru: "Куба напоминает Сибири статью о нефти"}
    when: "variable(cuban-clause) > 0 and supply(cuba-oil) < 2 and stock_use(cuba-fuel) > 0.7 and member(CUB, CSTO) and member(SIB, CSTO)"
    once: false
    cooldown: 700
    do: [{shift: {grievance_with: [CUB, CSTO], by: 0.15}}, {shift: {credibility: CSTO, by: -0.03}}]

  overstretch:
    title: {en: "Siberia has promised more convoys than it has", ru: "Сибирь обещала больше конвоев, чем у неё есть"}
    hazard: {per_year: 2, if: "lift_wanted(SIB) > lift(SIB) + 0.5 and (flag(sugar-convoy) or supply(dominican-oil) > 0) and not flag(canal-closed) and not flag(convoys-recalled) and troops_abroad(SIB) == 0"}
    once: false
    cooldown: 540
    do:
      - choice:
          state: SIB
          title: {en: "One convoy short", ru: "Не хватает конвоя"}
          text: {en: "A convoy for Santo Domingo has not sailed, because everyone else was ahead of it. The only other seaworthy hulls carry the winter's coal to Magadan and Kamchatka.", ru: "Конвой в Санто-Доминго не вышел: все остальные оказались в очереди раньше. Других годных судов нет, кроме тех, что везут зимний уголь в Магадан и на Камчатку."}
          options:
            colliers: {title: {en: "Take the northern colliers", ru: "Забрать северные угольщики"}, condition: "lift(SIB) < 8", weight: "max(0, variable(politburo) - 40) / 10", do: [{shift: {lift: SIB, by: 1}}, {shift: {variable: politburo, by: -10}}, {shift: {legitimacy: SIB, by: -0.03}}]}
            cuba: {title: {en: "Halve Cuba's oil", ru: "Вдвое урезать нефть Кубе"}, condition: "supply(cuba-oil) >= 2", weight: "1 - 0.35 * variable(cuban-clause)", do: [{shift: {supply: cuba-oil, by: -1}}, {shift: {grievance: [CUB, SIB], by: 0.2}}]}
            queue: {title: {en: "Let the Dominicans wait", ru: "Пусть доминиканцы ждут"}, weight: "1.2 - affinity(SIB, DOM)", do: [{shift: {grievance: [DOM, SIB], by: 0.15}}]}

  # The Confederation must admit every flag except in war. Repairs to the locks are its way round that.
  canal-question:
    title: {en: "The Confederation debates Siberia's use of the canal", ru: "Конфедерация обсуждает проход сибирских судов"}
    hazard: {per_year: 0.07, if: "year >= 2012 and variable(canal-quarrel) >= 2 and not flag(canal-closed) and member(SIB, CSTO) and supply(cuba-oil) + supply(dominican-oil) > 0", times: "variable(canal-quarrel)"}
    once: false
    cooldown: 1100
    do:
      - choice:
          state: BRA
          title: {en: "Siberian ships in the canal", ru: "Сибирские суда в канале"}
          text: {en: "Siberian tankers pass through your canal to supply a rival bloc. The Confederation wants an answer.", ru: "Сибирские танкеры идут через ваш канал и снабжают чужой блок. Конфедерация ждёт ответа."}
          options:
            close: {title: {en: "Close the locks to tankers", ru: "Закрыть шлюзы для танкеров"}, weight: "variable(canal-quarrel) / 2", do: [{set: {flag: canal-closed, to: true}}]}
            inspect: {title: {en: "Inspect every hold", ru: "Досматривать каждый трюм"}, weight: 1, do: [{set: {route_days: canal, to: 55}}, {shift: {stock: cuba-fuel, by: -1}}, {shift: {stock: dominican-fuel, by: -1}}, {shift: {variable: canal-quarrel, by: 1}}]}
  canal-answer:
    title: {en: "Siberia's tankers lie at anchor off Balboa", ru: "Сибирские танкеры стоят на якоре у Бальбоа"}
    when: "flag(canal-closed)"
    once: false
    do:
      - choice:
          state: SIB
          title: {en: "The canal is closed", ru: "Канал закрыт"}
          text: {en: "The Confederation says that the locks need a year of repairs. Only your ships are turned back. Around Cape Horn each cargo takes twice the hulls. For a toll and an apology the repairs could end tomorrow.", ru: "Конфедерация заявляет, что шлюзам нужен год ремонта. Разворачивают только ваши суда. Вокруг мыса Горн на каждый груз нужно вдвое больше судов. За пошлину и извинения ремонт кончится завтра."}
          days: 14
          options:
            horn: {title: {en: "Sit out the year", ru: "Переждать год"}, weight: "1 + lift_free(SIB)", do: [{shift: {credibility: CSTO, by: 0.02}}, {shift: {affinity: [SIB, BRA], by: -0.1}}]}
            toll: {title: {en: "Pay and apologise", ru: "Заплатить и извиниться"}, weight: "max(0, variable(politburo) - 40) / 15", do: [{set: {flag: canal-closed, to: false}}, {set: {route_days: canal, to: 35}}, {set: {variable: canal-quarrel, to: 0}}, {shift: {variable: politburo, by: -12}}, {shift: {credibility: CSTO, by: -0.05}}]}
            force:
              title: {en: "Send the fleet to the locks", ru: "Послать флот к шлюзам"}
              condition: "engaged(SIB) < 0.2"
              weight: "0.15 + lift_wanted(SIB) / 40 + grievance(SIB, BRA)"
              do:
                - {set: {flag: bloc-war, to: true}}
                - {shift: {variable: politburo, by: 5}}
                - crisis: {kind: border_clash, target: BRA, aggressor: SIB, intensity: 0.65, external: 1.0, clarity: 0.9, men: 3000, holders: 5000, places: {balboa: {kind: port, name: {en: "Balboa", ru: "Бальбоа"}, at: [-79.57, 8.95]}, miraflores: {kind: crossing, name: {en: "Miraflores", ru: "Мирафлорес"}, at: [-79.59, 9.0]}}}
  canal-reopens:
    title: {en: "The repairs to the locks are declared complete", ru: "Ремонт шлюзов объявлен оконченным"}
    when: "flag(canal-closed) and fired(canal-answer) and days_since(canal-question) > 365"
    once: false
    do: [{set: {flag: canal-closed, to: false}}, {set: {route_days: canal, to: 35}}, {shift: {variable: canal-quarrel, by: -2}}]
  canal-blackout:
    title: {en: "The closed canal has emptied an island's tanks", ru: "Из-за закрытого канала на острове опустели резервуары"}
    when: "flag(canal-closed) and (stock(cuba-fuel) < 1 and supplied(cuba-oil) < 1 or stock(dominican-fuel) < 1 and supplied(dominican-oil) < 1)"
    do: [{shift: {credibility: CSTO, by: -0.05}}]
