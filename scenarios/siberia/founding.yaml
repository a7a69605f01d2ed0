# yaml-language-server: $schema=../scenario.schema.json
# The treaty, clause by clause. Siberia drafts two clauses and each ally may demand one. Each government then decides whether to sign.
# Without three ratifications by the end of 2010 the treaty lapses. The dates of the proposal and the visits are from the source.

events:

  announced:
    title: {en: "Krasnoyarsk: Tuleyev proposes a treaty of collective security", ru: "Красноярск: Тулеев предлагает договор о коллективной безопасности"}
    at: 2009-12-12
    do:
      - sign: {organisation: CSTO, states: [SIB]}
      - message: {text: {en: "In Krasnoyarsk Aman Tuleyev proposes a treaty that would bind the remaining socialist states together, and in time their economies too.", ru: "В Красноярске Аман Тулеев предлагает договор, который связал бы уцелевшие социалистические государства, а со временем и их хозяйства."}}
    source: "siberian.yaml, timeline 2009-12-12"

  terms:
    title: {en: "The drafters debate whether members may deal with other blocs", ru: "Составители договора спорят, можно ли участникам иметь дело с другими блоками"}
    at: 2009-12-14
    do:
      - choice:
          state: SIB
          title: {en: "No other bloc", ru: "Никаких других блоков"}
          text: {en: "The draft forbids members to join any other group of states. The Politburo wants that. Santo Domingo sells its sugar to whoever has ships, and will name a price for giving that up.", ru: "Проект запрещает участникам вступать в любые другие объединения. Этого хочет Политбюро. Санто-Доминго продаёт сахар всякому, у кого есть суда, и за отказ от этого назначит цену."}
          recorded: ban-blocs
          options:
            ban-blocs: {title: {en: "Ban trade pacts too", ru: "Запретить и торговые союзы"}, text: {en: "A contract with the South will be a breach.", ru: "Контракт с Югом станет нарушением договора."}, weight: "variable(politburo) / 20", do: [{set: {flag: blocs-banned, to: true}}, {shift: {variable: politburo, by: 4}}, {shift: {variable: canal-quarrel, by: 1}}, {shift: {opinion: [DOM, CSTO], by: -0.1}}]}
            allow-trade: {title: {en: "Allow trade with the South", ru: "Разрешить торговлю с Югом"}, text: {en: "Members may buy southern oil, and drift south.", ru: "Можно покупать нефть у Юга и дрейфовать к нему."}, weight: "2 * affinity(SIB, DOM)", do: [{shift: {variable: politburo, by: -4}}, {shift: {opinion: [DOM, CSTO], by: 0.08}}, {shift: {affinity: [DOM, BRA], by: 0.15, lasting: true}}, {shift: {affinity: [NIC, BRA], by: 0.1, lasting: true}}]}
    source: "siberian.yaml, charter: no other alliances or groups of states"

  guarantee:
    title: {en: "The drafters debate where the treaty applies", ru: "Составители договора спорят, где он действует"}
    at: 2009-12-28
    do:
      - choice:
          state: SIB
          title: {en: "An attack on one, but where?", ru: "Нападение на одного, но где?"}
          text: {en: "Siberia has held northern Manchuria since 1995, and Imperial China wants it back. The Caribbean delegates have found it on the map and ask whether their sons are to die there.", ru: "Сибирь держит Северную Маньчжурию с 1995 года, и Императорский Китай хочет её вернуть. Карибские делегаты нашли её на карте и спрашивают, там ли умирать их сыновьям."}
          recorded: everywhere
          options:
            everywhere: {title: {en: "Everywhere, Manchuria too", ru: "Везде, и в Маньчжурии"}, text: {en: "You may call on the allies against China.", ru: "Союзников можно будет позвать против Китая."}, weight: "variable(politburo) / 20", do: [{shift: {opinion: [DOM, CSTO], by: -0.06}}, {shift: {opinion: [CUB, CSTO], by: -0.06}}, {shift: {opinion: [NIC, CSTO], by: -0.06}}]}
            americas: {title: {en: "Only in the Americas", ru: "Только в Америке"}, text: {en: "Signatures come easily. China will be tempted.", ru: "Подпишут охотно. У Китая появится соблазн."}, weight: 0.8, do: [{set: {flag: americas-only, to: true}}, {shift: {variable: china-emboldened, by: 1}}, {shift: {variable: politburo, by: -6}}, {shift: {opinion: [DOM, CSTO], by: 0.1}}, {shift: {opinion: [CUB, CSTO], by: 0.1}}, {shift: {opinion: [NIC, CSTO], by: 0.1}}]}
    source: "siberian.yaml, charter: aggression against one is aggression against all"

  cuban-demand:
    title: {en: "Cuba reads the draft treaty", ru: "Куба читает проект договора"}
    at: 2010-01-04
    do:
      - choice:
          state: CUB
          title: {en: "Oil in writing", ru: "Нефть на бумаге"}
          text: {en: "Two Siberian convoys keep the island lit, on nothing firmer than habit. You could have them written into the treaty. If Krasnoyarsk refuses, the Party will know what its friendship is worth.", ru: "Два сибирских конвоя дают острову свет, и держится это на одной привычке. Можно потребовать вписать их в договор. Если Красноярск откажет, партия узнает цену этой дружбе."}
          recorded: trust
          options:
            demand: {title: {en: "Demand an oil clause", ru: "Потребовать статью о нефти"}, weight: "2 * dependence(CUB, SIB)", do: [{shift: {affinity: [CUB, SIB], by: -0.03}}]}
            trust: {title: {en: "Take Siberia's word", ru: "Поверить Сибири на слово"}, weight: "affinity(CUB, SIB)", do: [{shift: {debt: [SIB, CUB], by: 0.15}}, {shift: {legitimacy: CUB, by: -0.02}}]}
  oil-clause:
    title: {en: "Cuba wants its oil in the treaty", ru: "Куба хочет вписать нефть в договор"}
    on: {what: option_chosen, crisis: cuban-demand}
    requires: "chosen(cuban-demand) == 'demand'"
    do:
      - choice:
          state: SIB
          title: {en: "Two convoys, for ever", ru: "Два конвоя навсегда"}
          text: {en: "Cuba wants a third of your merchant fleet pledged by treaty. Any later cut would be a breach. The other two allies are watching how you bargain.", ru: "Куба хочет закрепить за собой по договору треть вашего торгового флота. Любое сокращение станет нарушением. Два других союзника смотрят, как вы торгуетесь."}
          recorded: grant
          options:
            grant: {title: {en: "Write it in", ru: "Вписать"}, weight: "4 * affinity(SIB, CUB)", do: [{shift: {variable: cuban-clause, by: 2}}, {shift: {variable: politburo, by: -3}}, {shift: {opinion: [CUB, CSTO], by: 0.08}}]}
            refuse: {title: {en: "The text is final", ru: "Текст окончательный"}, weight: "(100 - variable(politburo)) / 35", do: [{shift: {variable: refusals, by: 1}}, {shift: {variable: politburo, by: 4}}, {shift: {grievance_with: [CUB, CSTO], by: 0.45}}, {shift: {grievance: [CUB, SIB], by: 0.35}}]}

  dominican-demand:
    title: {en: "The Dominican Republic reads the draft treaty", ru: "Доминиканская Республика читает проект договора"}
    at: 2010-01-13
    do:
      - choice:
          state: DOM
          title: {en: "The price of a signature", ru: "Цена подписи"}
          text: {en: "The warehouses at Barahona are full of sugar, and Congress asks what this treaty is for. Siberia has one spare convoy. It could carry your harvest for two years.", ru: "Склады в Бараоне полны сахара, и конгресс спрашивает, зачем нужен этот договор. У Сибири есть один свободный конвой. Он мог бы два года возить ваш урожай."}
          recorded: demand
          options:
            demand: {title: {en: "Demand the spare convoy", ru: "Потребовать свободный конвой"}, weight: "max(0.1, 10 * (0.7 - opinion(DOM, CSTO)))", do: [{shift: {affinity: [DOM, SIB], by: -0.03}}]}
            trust: {title: {en: "Ask for nothing yet", ru: "Пока ничего не просить"}, weight: "affinity(DOM, SIB)", do: [{shift: {debt: [SIB, DOM], by: 0.15}}, {shift: {legitimacy: DOM, by: -0.02}}]}
  sugar-clause:
    title: {en: "Santo Domingo wants a convoy for its sugar", ru: "Санто-Доминго хочет конвой для сахара"}
    on: {what: option_chosen, crisis: dominican-demand}
    requires: "chosen(dominican-demand) == 'demand'"
    do:
      - choice:
          state: SIB
          title: {en: "The spare convoy", ru: "Свободный конвой"}
          text: {en: "The Dominicans want your only spare convoy for two years. Siberia would have sugar in the shops for the first time since 1983, and no ships for troops.", ru: "Доминиканцы хотят на два года ваш единственный свободный конвой. В сибирских магазинах впервые с 1983 года появится сахар, но для войск судов не останется."}
          recorded: grant
          options:
            grant: {title: {en: "Send it for the sugar", ru: "Послать его за сахаром"}, weight: "5 * affinity(SIB, DOM)", do: [{set: {flag: sugar-convoy, to: true}}, {shift: {opinion: [DOM, CSTO], by: 0.2}}, {shift: {dependence: [DOM, SIB], by: 0.1, lasting: true}}, {shift: {legitimacy: DOM, by: 0.03}}]}
            refuse: {title: {en: "The text is final", ru: "Текст окончательный"}, weight: "0.4 + 7 * variable(refusals)", do: [{shift: {variable: refusals, by: 1}}, {shift: {variable: politburo, by: 3}}, {shift: {grievance_with: [DOM, CSTO], by: 0.4}}, {shift: {grievance: [DOM, SIB], by: 0.3}}]}
  sugar-ends:
    title: {en: "The sugar convoy sails for the last time", ru: "Сахарный конвой делает последний рейс"}
    when: "flag(sugar-convoy) and days_since(sugar-clause) > 730 and days_since(sugar-price) > 730"
    once: false
    do: [{set: {flag: sugar-convoy, to: false}}]

  nicaraguan-demand:
    title: {en: "Nicaragua reads the draft treaty", ru: "Никарагуа читает проект договора"}
    at: 2010-01-22
    do:
      - choice:
          state: NIC
          title: {en: "Do rebels count?", ru: "Мятежники в счёт?"}
          text: {en: "The draft promises troops against a foreign attack. Your enemies were born in Nicaragua and sleep in Nicoya. A clause on revolts would cover them whoever pays them, and any crowd in Managua too.", ru: "Проект обещает войска при нападении извне. Ваши враги родились в Никарагуа, а ночуют в Никое. Статья о мятежах покрыла бы их, кто бы им ни платил, а заодно и любую толпу в Манагуа."}
          recorded: trust
          options:
            demand: {title: {en: "Demand a clause on revolts", ru: "Потребовать статью о мятежах"}, weight: "2 * (1 - stability(NIC))", do: [{shift: {affinity: [NIC, SIB], by: -0.03}}]}
            trust: {title: {en: "Rely on the text as it is", ru: "Положиться на этот текст"}, weight: "2 * affinity(NIC, SIB)", do: [{shift: {debt: [SIB, NIC], by: 0.15}}]}
  rebel-clause:
    title: {en: "Nicaragua wants the treaty to cover revolts", ru: "Никарагуа хочет распространить договор на мятежи"}
    on: {what: option_chosen, crisis: nicaraguan-demand}
    requires: "chosen(nicaraguan-demand) == 'demand'"
    do:
      - choice:
          state: SIB
          title: {en: "Troops against revolts", ru: "Войска против мятежей"}
          text: {en: "Managua wants the alliance to fight its rebels as if they were invaders. The Dominicans, who hold elections, do not like the sound of it.", ru: "Манагуа хочет, чтобы союз воевал с его мятежниками как с интервентами. Доминиканцам, у которых бывают выборы, это не по душе."}
          recorded: grant
          options:
            grant: {title: {en: "Write it in", ru: "Вписать"}, weight: "5 * affinity(SIB, NIC)", do: [{amend: {organisation: CSTO, set: {in_case_of: {revolt: force}}}}, {shift: {opinion: [NIC, CSTO], by: 0.1}}, {shift: {opinion: [DOM, CSTO], by: -0.06}}]}
            refuse: {title: {en: "The text is final", ru: "Текст окончательный"}, weight: "0.2 + 5 * variable(refusals)", do: [{shift: {variable: refusals, by: 1}}, {shift: {variable: politburo, by: 3}}, {shift: {grievance_with: [NIC, CSTO], by: 0.45}}, {shift: {grievance: [NIC, SIB], by: 0.35}}]}

  visit-cuba:
    title: {en: "Tuleyev visits Nueva Gerona", ru: "Тулеев приезжает в Нуэва-Херону"}
    at: 2010-02-03
    do: [invite: {organisation: CSTO, state: CUB}]
    source: "siberian.yaml, timeline 2010-02: visits to the allies; the days are judgements"
  visit-dominican:
    title: {en: "Tuleyev visits Santo Domingo", ru: "Тулеев приезжает в Санто-Доминго"}
    at: 2010-02-05
    do: [invite: {organisation: CSTO, state: DOM}]
  visit-nicaragua:
    title: {en: "Tuleyev visits Managua", ru: "Тулеев приезжает в Манагуа"}
    at: 2010-02-08
    do: [invite: {organisation: CSTO, state: NIC}]
  visit-costa-rica:
    title: {en: "Tuleyev visits San José", ru: "Тулеев приезжает в Сан-Хосе"}
    at: 2010-02-10
    do: [{shift: {affinity: [CRI, SIB], by: 0.03}}]
    source: "siberian.yaml, others_say (author discussion, 2010-02-17): an observer and not a member"

  ratified-as-recorded:
    title: {en: "The treaty is ratified", ru: "Договор ратифицирован"}
    at: 2010-03-02
    requires: "members(CSTO) >= 3 and not in_force(CSTO)"
    do: [in_force: {organisation: CSTO}]
    note: "Only in a replay of the record, which seats the members on this day without their ratifications."
    source: "siberian.yaml, timeline 2010-03-02"

  second-thoughts:
    title: {en: "One refusal gives the other capitals second thoughts", ru: "Один отказ заставляет задуматься остальных"}
    on: {what: invitation_declined, organisation: CSTO}
    requires: "not in_force(CSTO) and year == 2010 and month == 2"
    do: [{shift: {credibility: CSTO, by: -0.2}}, {shift: {opinion: [DOM, CSTO], by: -0.25}}, {shift: {opinion: [NIC, CSTO], by: -0.25}}]

  second-round:
    title: {en: "The treaty still lacks its third ratification", ru: "Договору всё ещё не хватает третьей ратификации"}
    at: 2010-07-05
    requires: "not in_force(CSTO)"
    do:
      - choice:
          state: SIB
          title: {en: "Six months left", ru: "Осталось полгода"}
          text: {en: "The treaty lapses on New Year's Eve. You could go back to the Caribbean with softer words and a year's debts forgiven. The Politburo would call it begging.", ru: "В новогоднюю ночь договор потеряет силу. Можно снова поехать на Карибы с мягкими словами и простить долги за год. Политбюро назовёт это попрошайничеством."}
          options:
            sweeten:
              title: {en: "Ask them again", ru: "Просить ещё раз"}
              weight: "max(0.2, 1.5 - variable(refusals))"
              do: [{shift: {variable: politburo, by: -10}}, {shift: {grievance_with: [CUB, CSTO], by: -0.3}}, {shift: {grievance_with: [DOM, CSTO], by: -0.3}}, {shift: {grievance_with: [NIC, CSTO], by: -0.3}}, {invite: {organisation: CSTO, state: CUB}}, {invite: {organisation: CSTO, state: DOM}}, {invite: {organisation: CSTO, state: NIC}}]
            wait: {title: {en: "They know the address", ru: "Адрес они знают"}, weight: 1, do: [{shift: {variable: politburo, by: 3}}, {shift: {credibility: CSTO, by: -0.15}}]}
  treaty-lapses:
    title: {en: "The treaty lapses; the oil agreements remain", ru: "Договор теряет силу, соглашения о нефти остаются"}
    at: 2010-12-31
    requires: "not in_force(CSTO)"
    do:
      - amend: {organisation: CSTO, set: {open_to: nobody}}
      - leave: {organisation: CSTO, state: SIB}
      - leave: {organisation: CSTO, state: CUB}
      - leave: {organisation: CSTO, state: DOM}
      - leave: {organisation: CSTO, state: NIC}
      - {set: {flag: sugar-convoy, to: false}}
      - {shift: {variable: politburo, by: -10}}

  fireworks:
    title: {en: "Fireworks in Krasnoyarsk", ru: "Салют в Красноярске"}
    when: "in_force(CSTO)"
    do:
      - {shift: {cohesion: CSTO, by: 0.05}}
      - message: {text: {en: "The treaty is in force. There are fireworks over the Yenisei; the seat of the organisation is Krasnoyarsk.", ru: "Договор вступил в силу. Над Енисеем салют; организация разместится в Красноярске."}}
    source: "siberian.yaml, timeline 2010-03-02: ratified, celebrations"

  observer-question:
    title: {en: "Costa Rica is offered an observer's chair", ru: "Коста-Рике предлагают место наблюдателя"}
    after: fireworks
    requires: 'status(CRI, CSTO) == "outside" and not member(CRI, SAC)'
    do:
      - choice:
          state: CRI
          title: {en: "A chair by the wall", ru: "Стул у стены"}
          text: {en: "An observer signs nothing, may ask the alliance for a mission, and hears what Managua says about Nicoya. The Confederation, which buys your coffee, will notice.", ru: "Наблюдатель ничего не подписывает, может просить у союза миссию и слышит, что Манагуа говорит о Никое. Конфедерация, которая покупает ваш кофе, это заметит."}
          days: 3
          recorded: observe
          options:
            observe: {title: {en: "Send an observer", ru: "Послать наблюдателя"}, weight: "max(0, 1 + 10 * affinity(CRI, SIB) + 10 * threat(CRI, NCY))", do: [{shift: {affinity: [CRI, BRA], by: -0.03}}]}
            decline: {title: {en: "Stay away", ru: "Остаться в стороне"}, weight: "affinity(CRI, BRA)", do: [{shift: {affinity: [CRI, BRA], by: 0.1, lasting: true}}, {shift: {affinity: [CRI, SIB], by: -0.1, lasting: true}}]}
  observer-costa-rica:
    title: {en: "Costa Rica becomes an observer", ru: "Коста-Рика становится наблюдателем"}
    on: {what: option_chosen, crisis: observer-question}
    requires: "chosen(observer-question) == 'observe'"
    do: [observer: {organisation: CSTO, state: CRI}]
    source: "siberian.yaml, observers"

  partner-africa:
    title: {en: "The Confederation of African Marxist Countries becomes a regional partner", ru: "Конфедерация африканских марксистских стран становится региональным партнёром"}
    at: 2010-04-13
    requires: "in_force(CSTO)"
    do:
      - partner: {organisation: CSTO, state: ETH}
      - partner: {organisation: CSTO, state: ERI}
      - partner: {organisation: CSTO, state: SSD}
      - {shift: {credibility: CSTO, by: 0.01}}
    source: "siberian.yaml, timeline 2010-04-13; its three members stand for it"

  force-created:
    title: {en: "The first brigade of the rapid reaction force is formed", ru: "Сформирована первая бригада сил быстрого реагирования"}
    at: 2010-10-01
    requires: "in_force(CSTO) and member(SIB, CSTO)"
    do:
      - force: {organisation: CSTO, kind: rapid_reaction_force, signed_by: [SIB, CUB, DOM, NIC]}
      - {shift: {interoperability: CSTO, by: 0.05}}
    source: "siberian.yaml, ksor: four tasks, first brigade October 2010"
  base-asked:
    title: {en: "The organisation asks for a permanent base in Cuba", ru: "Организация просит у Кубы постоянную базу"}
    after: force-created
    requires: "member(CUB, CSTO)"
    do: [ask_base: {base: nueva-gerona}]
    source: "siberian.yaml, ksor: base Nueva Gerona"
  brigades-complete:
    title: {en: "The rapid reaction force reaches three brigades", ru: "В силах быстрого реагирования уже три бригады"}
    at: 2011-04-01
    requires: "fired(force-created) and member(CUB, CSTO)"
    do: [{shift: {interoperability: CSTO, by: 0.06}}, {shift: {credibility: CSTO, by: 0.02}}]
    source: "siberian.yaml, timeline: two more brigades since"

  command:
    title: {en: "The joint force needs a commander", ru: "Объединённым силам нужен командующий"}
    after: force-created
    delay: 30
    do:
      - choice:
          state: SIB
          title: {en: "Who commands the brigades?", ru: "Кто командует бригадами?"}
          text: {en: "An order from Krasnoyarsk reaches Nueva Gerona when the ionosphere allows. A Siberian staff there needs a convoy and an end to the veto. A Cuban staff could one day do without you. The council must agree to either.", ru: "Приказ из Красноярска доходит до Нуэва-Хероны, когда позволяет ионосфера. Сибирскому штабу там нужны конвой и отмена вето. Кубинский штаб однажды обойдётся без вас. На любой из них нужно согласие совета."}
          recorded: cuban
          options:
            cuban:
              title: {en: "Propose a Cuban commander", ru: "Предложить кубинца"}
              condition: "member(CUB, CSTO)"
              weight: "3 * affinity(SIB, CUB) - lift_free(SIB)"
              do: [{set: {flag: cuban-bid, to: true}}]
            siberian:
              title: {en: "Propose Siberian command", ru: "Предложить сибирский штаб"}
              text: {en: "Troops would be sent by majority vote.", ru: "Войска будут посылать большинством голосов."}
              weight: "0.5 + lift_free(SIB)"
              do: [{propose_amendment: {organisation: CSTO, by: SIB, set: {votes: {use_of_force: majority}}}}]
            national: {title: {en: "Each commands its own", ru: "Каждый командует своими"}, weight: 0.5, do: [{shift: {variable: politburo, by: 4}}, {shift: {interoperability: CSTO, by: -0.15}}, {shift: {credibility: CSTO, by: -0.08}}]}
  cuban-candidate:
    title: {en: "Siberia nominates a Cuban general to command the joint force", ru: "Сибирь выдвигает кубинского генерала в командующие объединёнными силами"}
    on: {what: option_chosen, crisis: command}
    requires: "chosen(command) == 'cuban'"
    do: [propose: {organisation: CSTO, by: SIB, about: CUB, text: {en: "A Cuban general is to command the joint force", ru: "Объединёнными силами командует кубинский генерал"}}]
  cuban-own-bid:
    title: {en: "Cuba asks the council for the command of the joint force", ru: "Куба просит у совета командование объединёнными силами"}
    when: "flag(cuba-asks-command)"
    once: false
    do: [{set: {flag: cuba-asks-command, to: false}}, {set: {flag: cuban-bid, to: true}}, {propose: {organisation: CSTO, by: CUB, about: CUB, burden: 2, text: {en: "A Cuban general is to command the joint force", ru: "Объединёнными силами командует кубинский генерал"}}}]
  cuban-general:
    title: {en: "A Cuban general takes command of the joint force", ru: "Объединённые силы возглавил кубинский генерал"}
    on: {what: vote_passed, state: CUB, matter: statement, organisation: CSTO}
    requires: "flag(cuban-bid)"
    once: false
    do: [{set: {flag: cuban-command, to: true}}, {set: {flag: cuban-bid, to: false}}, {set: {flag: siberian-command, to: false}}, {shift: {interoperability: CSTO, by: 0.08}}, {shift: {opinion: [CUB, CSTO], by: 0.1}}, {shift: {affinity: [CUB, NIC], by: 0.1, lasting: true}}]
  cuban-bid-fails:
    title: {en: "The council does not give Cuba the command", ru: "Совет не отдаёт командование Кубе"}
    on: {what: vote_failed, state: CUB, matter: statement, organisation: CSTO}
    requires: "flag(cuban-bid)"
    once: false
    do: [{set: {flag: cuban-bid, to: false}}, {shift: {grievance_with: [CUB, CSTO], by: 0.05}}]
  siberian-general:
    title: {en: "A Siberian staff takes command of the joint force", ru: "Объединённые силы возглавил сибирский штаб"}
    when: "chosen(command) == 'siberian' and by_ballot(CSTO, use_of_force) and not flag(cuban-command)"
    do: [{set: {flag: siberian-command, to: true}}, {shift: {variable: brigades-overseas, by: 1}}, {shift: {variable: canal-quarrel, by: 1}}, {shift: {variable: politburo, by: 4}}, {shift: {interoperability: CSTO, by: 0.15}}, {shift: {credibility: CSTO, by: 0.08}}, {shift: {grievance_with: [CUB, CSTO], by: 0.1}}]
