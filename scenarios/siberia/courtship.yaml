# yaml-language-server: $schema=../scenario.schema.json
# The South American Confederation courts the Caribbean, and both blocs court Costa Rica. The source says only that Costa Rica balances.

templates:
  breach:
    when: "stock_use(tank) == 0 and flag(blocs-banned) and not flag(subsidies-ended) and member(it, CSTO) and member(SIB, CSTO)"
    do:
      - choice:
          state: SIB
          title: {en: "A breach of the treaty", ru: "Нарушение договора"}
          text: {en: "An ally has bound itself to the Confederation for its oil. That frees your ships, and it is exactly what the treaty forbids. The Politburo expects an example to be made.", ru: "Союзник связал себя с Конфедерацией ради нефти. Это освобождает ваши суда, и именно это запрещает договор. Политбюро ждёт показательной меры."}
          options:
            suspend: {title: {en: "Move to suspend it", ru: "Предложить приостановку"}, weight: "(80 - variable(politburo)) / 30", do: [{propose: {organisation: CSTO, by: SIB, measure: suspension, about: it}}, {shift: {variable: politburo, by: 3}}, {shift: {grievance: [it, SIB], by: 0.2}}]}
            overlook: {title: {en: "Look the other way", ru: "Закрыть глаза"}, weight: "max(0.2, 3 * affinity(SIB, it))", do: [{shift: {variable: politburo, by: -5}}, {shift: {cohesion: CSTO, by: -0.05}}]}
  courted:
    hazard: {per_year: 0.8, if: "year >= 2013 and dependence(it, BRA) >= 0.25 and status(it, SAC) == 'outside'", times: "dependence(it, BRA)"}
    once: false
    cooldown: 1500
    do:
      - choice:
          state: it
          title: {en: "A seat in Montevideo", ru: "Место в Монтевидео"}
          text: {en: "The Confederation already holds your debts. It now offers a seat, open markets and a navy that is a week away. Its charter allows no other alliance.", ru: "Ваши долги уже у Конфедерации. Теперь она предлагает место за столом, открытые рынки и флот в неделе пути. Других союзов её устав не допускает."}
          days: 21
          options:
            join: {title: {en: "Join the Confederation", ru: "Вступить в Конфедерацию"}, weight: "max(0, 0.6 + 1.5 * affinity(it, BRA) - affinity(it, SIB) + grievance_with(it, CSTO))", do: [{leave: {organisation: CSTO, state: it}}, {sign: {organisation: SAC, states: [it]}}, {set: {supply: oil, to: 0}}, {set: {stock_use: tank, to: 0}}, {shift: {stock: tank, by: 4}}, {shift: {affinity: [it, SIB], by: -0.3, lasting: true}}]}
            stay: {title: {en: "Remain a customer", ru: "Остаться покупателем"}, weight: "0.2 + credibility(CSTO) + opinion(it, CSTO)", do: [{shift: {affinity: [it, BRA], by: -0.05}}, {shift: {opinion: [it, CSTO], by: 0.03}}]}

events:

  southern-trade:
    title: {en: "As the treaty allows, southern banks open in Santo Domingo and Managua", ru: "Как и разрешает договор, в Санто-Доминго и Манагуа открываются банки Юга"}
    at: 2011-01-17
    requires: "not flag(blocs-banned)"
    do: [{shift: {dependence: [DOM, BRA], by: 0.2, lasting: true}}, {shift: {dependence: [NIC, BRA], by: 0.25, lasting: true}}, {shift: {affinity: [DOM, BRA], by: 0.2, lasting: true}}, {shift: {affinity: [NIC, BRA], by: 0.2, lasting: true}}, {shift: {legitimacy: DOM, by: 0.04}}, {shift: {legitimacy: NIC, by: 0.04}}, {shift: {variable: canal-quarrel, by: -1}}]

  southern-offer:
    title: {en: "The Confederation makes Santo Domingo an offer", ru: "Конфедерация делает предложение Санто-Доминго"}
    at: 2012-05-07
    requires: "stock_use(dominican-fuel) > 0"
    do:
      - choice:
          state: DOM
          title: {en: "Oil from four days away", ru: "Нефть в четырёх днях пути"}
          text: {en: "Your oil comes 35 days from Siberia, last in the queue. The Confederation offers Venezuelan crude for sugar, with or without a seat in Montevideo. Krasnoyarsk might pay to hear you say no.", ru: "Ваша нефть идёт из Сибири 35 суток, и в очереди вы последние. Конфедерация предлагает венесуэльскую в обмен на сахар, с местом в Монтевидео или без. Красноярск, возможно, заплатит за ваш отказ."}
          days: 21
          options:
            trade: {title: {en: "Trade, and keep your seat", ru: "Торговать, не меняя союза"}, text: {en: "A breach, if the treaty bans trade pacts.", ru: "Нарушение, если договор запрещает такие сделки."}, weight: "max(0.1, 3 * affinity(DOM, BRA) + (4 - stock(dominican-fuel)) / 2)", do: [{set: {stock_use: dominican-fuel, to: 0}}, {shift: {stock: dominican-fuel, by: 4}}, {set: {supply: dominican-oil, to: 0}}, {shift: {dependence: [DOM, BRA], by: 0.25, lasting: true}}, {shift: {dependence: [DOM, SIB], by: -0.2, lasting: true}}, {shift: {affinity: [DOM, BRA], by: 0.1, lasting: true}}, {shift: {legitimacy: DOM, by: 0.04}}]}
            refuse: {title: {en: "Refuse, for a price", ru: "Отказать, но не даром"}, weight: "max(0.1, 3 * affinity(DOM, SIB))", do: [{shift: {affinity: [DOM, BRA], by: -0.1, lasting: true}}, {shift: {variable: canal-quarrel, by: 1}}]}
            defect: {title: {en: "Join the Confederation", ru: "Вступить в Конфедерацию"}, weight: "max(0, 0.1 + grievance_with(DOM, CSTO) + grievance(DOM, SIB))", do: [{leave: {organisation: CSTO, state: DOM}}, {sign: {organisation: SAC, states: [DOM]}}, {set: {stock_use: dominican-fuel, to: 0}}, {shift: {stock: dominican-fuel, by: 4}}, {set: {supply: dominican-oil, to: 0}}, {set: {flag: sugar-convoy, to: false}}, {shift: {dependence: [DOM, BRA], by: 0.3, lasting: true}}, {shift: {dependence: [DOM, SIB], by: -0.3, lasting: true}}, {shift: {affinity: [DOM, SIB], by: -0.3, lasting: true}}, {shift: {affinity: [DOM, BRA], by: 0.3, lasting: true}}]}
  sugar-price:
    title: {en: "Santo Domingo sends Siberia the bill for its loyalty", ru: "Санто-Доминго выставляет Сибири счёт за верность"}
    on: {what: option_chosen, crisis: southern-offer}
    requires: "chosen(southern-offer) == 'refuse' and member(DOM, CSTO)"
    do:
      - choice:
          state: SIB
          title: {en: "The bill for loyalty", ru: "Счёт за верность"}
          text: {en: "The Dominicans have turned the Confederation down, and still have a harvest to sell. They want a sugar convoy for the next two years.", ru: "Доминиканцы отказали Конфедерации, а урожай продавать надо. Они хотят сахарный конвой на два года."}
          options:
            pay: {title: {en: "Commit a convoy", ru: "Выделить конвой"}, weight: "1 + 2 * lift_free(SIB)", do: [{set: {flag: sugar-convoy, to: true}}, {shift: {variable: politburo, by: -3}}, {shift: {variable: common-plans, by: 1}}, {shift: {opinion: [DOM, CSTO], by: 0.1}}, {shift: {dependence: [DOM, SIB], by: 0.1, lasting: true}}]}
            refuse: {title: {en: "Send thanks", ru: "Выразить благодарность"}, weight: "lift_wanted(SIB) / 8", do: [{shift: {grievance_with: [DOM, CSTO], by: 0.25}}, {shift: {affinity: [DOM, BRA], by: 0.2, lasting: true}}, {shift: {dependence: [DOM, BRA], by: 0.15, lasting: true}}]}

  breach-dominican: {like: breach, with: {it: DOM, tank: dominican-fuel}, title: {en: "The Dominican oil contract breaks the treaty", ru: "Доминиканский нефтяной контракт нарушает договор"}}
  breach-cuba: {like: breach, with: {it: CUB, tank: cuba-fuel}, title: {en: "Cuba's oil contract breaks the treaty", ru: "Нефтяной контракт Кубы нарушает договор"}}
  breach-nicaragua: {like: breach, with: {it: NIC, tank: nicaragua-fuel}, title: {en: "Nicaragua's oil contract breaks the treaty", ru: "Нефтяной контракт Никарагуа нарушает договор"}}
  courted-dominican: {like: courted, with: {it: DOM, tank: dominican-fuel, oil: dominican-oil}, title: {en: "Montevideo invites the Dominican Republic", ru: "Монтевидео зовёт Доминиканскую Республику"}}
  courted-cuba: {like: courted, with: {it: CUB, tank: cuba-fuel, oil: cuba-oil}, title: {en: "Montevideo invites Cuba", ru: "Монтевидео зовёт Кубу"}}
  courted-nicaragua: {like: courted, with: {it: NIC, tank: nicaragua-fuel, oil: nicaragua-oil}, title: {en: "Montevideo invites Nicaragua", ru: "Монтевидео зовёт Никарагуа"}}

  sac-trade-2010:
    title: {en: "The Confederation opens its markets to Costa Rica", ru: "Конфедерация открывает свои рынки Коста-Рике"}
    at: 2010-09-01
    requires: "not member(CRI, CSTO)"
    do: [pressure: {kind: aid, from: BRA, on: CRI, strength: 0.35, days: 365}]
    source: "siberian.yaml, observers: balances between the socialist bloc and the nearby confederation"
  sac-invites:
    title: {en: "Montevideo invites Costa Rica", ru: "Монтевидео зовёт Коста-Рику"}
    hazard: {per_year: 0.12, if: "year >= 2014 and status(CRI, SAC) == 'outside' and not member(CRI, CSTO) and not flag(nicoya-costa-rican)"}
    do: [invite: {organisation: SAC, state: CRI}]
  chose-the-south:
    title: {en: "Costa Rica has chosen the Confederation", ru: "Коста-Рика выбрала Конфедерацию"}
    when: "member(CRI, SAC)"
    do: [{lapse: {organisation: CSTO, state: CRI}}, {base: {base: limon-station, state: open}}, {shift: {affinity: [CRI, SIB], by: -0.15, lasting: true}}]
  chose-the-north:
    title: {en: "The alliance now reaches to the edge of the canal zone", ru: "Союз теперь доходит до зоны канала"}
    when: "member(CRI, CSTO)"
    do: [{shift: {affinity: [CRI, BRA], by: -0.25, lasting: true}}, {shift: {variable: canal-quarrel, by: 2}}, {shift: {variable: politburo, by: 6}}]
