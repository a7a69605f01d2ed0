# yaml-language-server: $schema=../scenario.schema.json
# Nicaragua, Nicoya and Costa Rica: the rebels, the relief of the garrison, the railway and the future of Nicoya.
# The source tells of the rebels, the drug route and the relief in May 2011. The rest, and all numbers, are judgements.

templates:
  offensive:
    crisis:
      kind: insurgency
      target: NIC
      aggressor: NCY
      aim: power
      intensity: {value: 0.7, range: [0.6, 0.8]}
      external: 0.75
      clarity: 0.8
      men: 2200
      troops: militia
      cause: 0.5
      holders: 3000
      fire: 1.0
      places:
        sapoa: {kind: crossing, name: {en: "Sapoá", ru: "Сапоа"}, at: [-85.62, 11.24], status: contested}
        cardenas: {kind: villages, name: {en: "Cárdenas", ru: "Карденас"}, at: [-85.5, 11.2]}
        rivas-town: {kind: town, name: {en: "Rivas", ru: "Ривас"}, at: [-85.83, 11.44], behind: sapoa}
        granada: {kind: city, name: {en: "Granada", ru: "Гранада"}, at: [-85.96, 11.93], behind: rivas-town}
  invasion:
    crisis:
      kind: aggression
      target: NCY
      aggressor: it
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      men: 5500
      troops: regulars
      cause: 0.62
      holders: 2500
      loyalty: 0.4
      fire: 1.0
      places:
        la-cruz: {kind: crossing, name: {en: "La Cruz", ru: "Ла-Крус"}, at: [-85.5, 10.75], status: contested}
        liberia: {kind: town, name: {en: "Liberia", ru: "Либерия"}, at: [-85.44, 10.63], inhabitants: 9000, behind: la-cruz}

events:

  rebel-answer:
    title: {en: "Three thousand rebels gather in Nicoya", ru: "В Никое собираются три тысячи мятежников"}
    at: 2010-03-22
    do:
      - choice:
          state: NIC
          title: {en: "The camps in Nicoya", ru: "Лагеря в Никое"}
          text: {en: "The sons of the Contras will cross when the rains begin. Siberia is 25 days away. You can dig in and call for help, strike first into land that the world calls Costa Rican, or buy half of them off with a free election.", ru: "Сыновья контрас перейдут границу с первыми дождями. До Сибири 25 суток. Можно окопаться и звать на помощь, ударить первыми по земле, которую мир считает костариканской, или разоружить половину ценой свободных выборов."}
          recorded: dig-in
          options:
            dig-in: {title: {en: "Dig in and rely on allies", ru: "Окопаться и ждать союзников"}, weight: "1 + members(CSTO)", do: [{shift: {readiness: NIC, by: 0.05}}, {shift: {opinion: [NIC, CSTO], by: 0.05}}]}
            invade: {title: {en: "Invade Nicoya", ru: "Вторгнуться в Никою"}, text: {en: "Victory brings the land, and Costa Rica's enmity.", ru: "Победа даст землю и вражду Коста-Рики."}, weight: "2 * readiness(NIC)", do: [{set: {flag: invasion-ordered, to: true}}, {shift: {grievance: [CRI, NIC], by: 0.3}}, {shift: {variable: nicoya-trust, by: -2}}]}
            amnesty: {title: {en: "Amnesty and elections", ru: "Амнистия и выборы"}, text: {en: "Half disarm. You face the voters in 2011 and 2016.", ru: "Половина разоружится. Выборы в 2011 и 2016 годах."}, weight: "2.5 * democracy(NIC)", do: [{set: {flag: amnesty, to: true}}, {shift: {variable: nicoya-trust, by: 4}}, {shift: {legitimacy: NIC, by: 0.05}}, {shift: {affinity: [NIC, CRI], by: 0.2, lasting: true}}]}

  nicaragua-invades:
    like: invasion
    with: {it: NIC}
    title: {en: "Nicaragua invades Nicoya", ru: "Никарагуа вторгается в Никою"}
    when: "flag(invasion-ordered) and present(NCY)"
    once: false
    do: [{set: {flag: invasion-ordered, to: false}}, {shift: {variable: canal-quarrel, by: 1}}]
  nicoya-annexed:
    title: {en: "Nicaragua annexes Nicoya", ru: "Никарагуа присоединяет Никою"}
    on: {what: territory_lost, state: NCY, other: NIC}
    do: [{merge: {state: NCY, into: NIC, seats: false}}, {set: {flag: nicoya-nicaraguan, to: true}}, {shift: {legitimacy: NIC, by: 0.08}}, {shift: {affinity: [NIC, CRI], by: -0.4, lasting: true}}, {shift: {affinity: [CRI, BRA], by: 0.15, lasting: true}}, {shift: {variable: canal-quarrel, by: 1}}]

  rebels-nicaragua:
    like: offensive
    title: {en: "Rebels of Nicoya cross into Nicaragua", ru: "Мятежники Никои переходят в Никарагуа"}
    at: 2010-05-10
    requires: "not at_war(NIC, NCY)"
    source: "siberian.yaml, operations: first joint operation, by context after April 2010 and before the force"
  rebels-main-body:
    title: {en: "The rebels' main body crosses into Nicaragua", ru: "Главные силы мятежников входят в Никарагуа"}
    after: rebels-nicaragua
    delay: 14
    requires: "crisis_open(rebels-nicaragua) and not flag(amnesty)"
    do: [enlist: {of: rebels-nicaragua, side: challenger, men: 1500}]
  pursuit:
    title: {en: "The beaten rebels fall back into Nicoya", ru: "Разбитые мятежники отходят в Никою"}
    on: {what: government_held, state: NIC, crisis: rebels-nicaragua}
    requires: "present(NCY) and not flag(amnesty) and not fired(league-truce)"
    do:
      - choice:
          state: NIC
          title: {en: "Stop at the border?", ru: "Остановиться на границе?"}
          text: {en: "The rebels are running for Liberia, and your commanders want to finish it. The treaty covers nothing south of the border stones. Costa Rica calls that land its own, and the keepers of the canal agree.", ru: "Мятежники бегут к Либерии, и ваши командиры хотят довести дело до конца. Южнее пограничных столбов договор не действует. Коста-Рика считает эту землю своей, и хозяева канала с ней согласны."}
          recorded: stop
          options:
            stop: {title: {en: "Stop", ru: "Остановиться"}, weight: "1.5 + affinity(NIC, CRI)", do: [{shift: {affinity: [NIC, CRI], by: 0.05, lasting: true}}]}
            pursue: {title: {en: "March on Liberia", ru: "Идти на Либерию"}, weight: "1.3 * readiness(NIC)", do: [{set: {flag: invasion-ordered, to: true}}, {shift: {grievance: [CRI, NIC], by: 0.3}}, {shift: {variable: nicoya-trust, by: -2}}]}
  rebels-return:
    like: offensive
    title: {en: "The rebels of Nicoya are back", ru: "Мятежники Никои вернулись"}
    hazard: {per_year: 0.04, if: "year >= 2012 and present(NCY) and not crisis_open(rebels-nicaragua) and not crisis_open(rebels-return) and not flag(rebels-govern) and not at_war(NIC, NCY) and not at_war(CRI, NCY)", times: "max(0, 5 - variable(nicoya-trust))"}
    once: false
    cooldown: 900
  league-truce:
    title: {en: "The League's mediators end the long war in Nicaragua", ru: "Посредники Лиги прекращают затянувшуюся войну в Никарагуа"}
    when: "crisis_open(rebels-nicaragua) and days_since(rebels-nicaragua) > 540 or crisis_open(rebels-return) and days_since(rebels-return) > 540"
    once: false
    do: [{end_crisis: {of: rebels-nicaragua}}, {end_crisis: {of: rebels-return}}, {shift: {variable: nicoya-trust, by: 1}}]
  rebels-in-managua:
    title: {en: "The rebels enter Managua and send the Siberians home", ru: "Мятежники входят в Манагуа и высылают сибиряков"}
    when: "outcome(rebels-nicaragua) == 'government_fallen' or outcome(rebels-return) == 'government_fallen'"
    do:
      - {set: {flag: rebels-govern, to: true}}
      - {set: {flag: railway-siberian, to: false}}
      - base: {base: garrison-rivas, state: close}
      - base: {base: advisers-nicaragua, state: close}
      - base: {base: penas-blancas, state: close}
      - {shift: {affinity: [NIC, SIB], by: -0.5, lasting: true}}
      - {shift: {affinity: [NIC, BRA], by: 0.3, lasting: true}}
      - {shift: {affinity: [NIC, NCY], by: 0.9, lasting: true}}
      - {shift: {variable: nicoya-trust, by: 2}}
      - {shift: {variable: politburo, by: -8}}
      - settle: {between: [NIC, NCY]}
  rebels-and-the-treaty:
    title: {en: "Nicaragua's new rulers review the treaty", ru: "Новые власти Никарагуа пересматривают договор"}
    after: rebels-in-managua
    delay: 30
    requires: "member(NIC, CSTO)"
    do:
      - choice:
          state: NIC
          title: {en: "The old government's treaty", ru: "Договор прежней власти"}
          text: {en: "The alliance stood with the people whom you overthrew. Its tankers are also all the oil there is.", ru: "Союз был на стороне тех, кого вы свергли. Но другой нефти, кроме как в его танкерах, нет."}
          options:
            leave: {title: {en: "Leave, and lose the oil", ru: "Выйти и остаться без нефти"}, weight: "2 - affinity(NIC, SIB)", do: [{leave: {organisation: CSTO, state: NIC}}, {set: {supply: nicaragua-oil, to: 0}}]}
            stay: {title: {en: "Stay for the oil", ru: "Остаться ради нефти"}, weight: "dependence(NIC, SIB)", do: [{shift: {legitimacy: NIC, by: -0.05}}]}

  rebels-costa-rica:
    title: {en: "Rebels of Nicoya raid Costa Rica", ru: "Мятежники Никои нападают на Коста-Рику"}
    at: 2010-05-20
    requires: "not at_war(NIC, NCY)"
    crisis:
      kind: insurgency
      target: CRI
      aggressor: NCY
      aim: raid
      intensity: {value: 0.6, range: [0.45, 0.7]}
      external: 0.6
      clarity: 0.7
      men: 1000
      holders: 1200
      fire: 0.3
      places:
        upala: {kind: villages, name: {en: "Upala", ru: "Упала"}, at: [-85.02, 10.9], status: contested}
        arenal: {kind: dam, name: {en: "Arenal Dam", ru: "Плотина Ареналь"}, at: [-84.76, 10.47]}
    source: "siberian.yaml, operations: help went to both sides of the border"
  offer-to-costa-rica:
    title: {en: "The organisation offers Costa Rica peacekeepers, and turns to the League", ru: "Организация предлагает Коста-Рике миротворцев и обращается к Лиге"}
    after: rebels-costa-rica
    delay: 6
    requires: "in_force(CSTO) and crisis_open(rebels-costa-rica) and not member(CRI, CSTO)"
    do: [offer_peacekeepers: {organisation: CSTO, crisis: rebels-costa-rica}]
    source: "siberian.yaml, internal_tensions: help goes to an observer although the charter protects signatories; so it needs the host and the League"

  drug-route:
    title: {en: "The cross-border area has become a drug route", ru: "Приграничье стало дорогой наркотиков"}
    at: 2011-04-11
    crisis: {kind: trafficking, target: NIC, intensity: {value: 0.75, range: [0.65, 0.85]}, external: 0.8, clarity: 0.8, decay: 0.012}
    source: "siberian.yaml, timeline 2011-05 and operations: stop the traffic out of the border area"
  hand-over:
    title: {en: "The force relieves the Siberian garrison", ru: "Силы сменяют сибирский гарнизон"}
    on: {what: deployment_arrived, other: NIC, instrument: rapid_reaction_force}
    delay: 18
    requires: 'member(NIC, CSTO) and base_open(garrison-rivas) and granted(drug-route) >= "rapid_reaction_force"'
    do:
      - base: {base: garrison-rivas, state: close}
      - base: {base: penas-blancas, state: open}
      - {set: {channel: CSTO, to: 0.5}}
      - {shift: {stability: NIC, by: 0.03}}
      - {shift: {opinion: [NIC, CSTO], by: 0.04}}
      - {shift: {variable: politburo, by: 5}}
      - message: {text: {en: "Brigades of the organisation relieve the Siberian garrison at Rivas. The convoy that fed it is free again.", ru: "Бригады организации сменяют сибирский гарнизон в Ривасе. Конвой, который его снабжал, свободен."}}
    source: "siberian.yaml, timeline 2011-05 and operations"
  garrison-stays:
    title: {en: "Nobody relieves the Siberian garrison", ru: "Сибирский гарнизон никто не сменяет"}
    at: 2011-09-01
    requires: "base_open(garrison-rivas) and not fired(hand-over)"
    do: [{shift: {variable: brigades-overseas, by: 1}}, {shift: {variable: politburo, by: -4}}]

  election:
    title: {en: "Nicaragua holds the election that it promised", ru: "В Никарагуа проходят обещанные выборы"}
    when: "flag(amnesty) and not flag(rebels-govern) and not fired(election-lost) and month == 11 and (year == 2011 or year == 2016)"
    once: false
    do: [{shift: {affinity: [NIC, CRI], by: 0.05}}]
  election-lost:
    title: {en: "The opposition wins in Nicaragua", ru: "В Никарагуа побеждает оппозиция"}
    after: election
    requires: "home_meter(NIC) < 45 or stock(nicaragua-fuel) < 2"
    do: [{leader: {state: NIC, how: voted_out, regime: democracy}}, {shift: {affinity: [NIC, SIB], by: -0.3, lasting: true}}, {shift: {affinity: [NIC, BRA], by: 0.25, lasting: true}}, {shift: {variable: nicoya-trust, by: 1}}]

  railway:
    title: {en: "Engineers survey a railway across Nicaragua", ru: "Инженеры размечают железную дорогу через Никарагуа"}
    at: 2011-07-04
    do:
      - choice:
          state: NIC
          title: {en: "From Corinto to Bluefields", ru: "От Коринто до Блуфилдса"}
          text: {en: "Four hundred kilometres of track would join the oceans and end the canal's monopoly. Siberia has rails and no spare ships. The Confederation has money, and wants no Siberian soldier or cargo near the line.", ru: "Четыреста километров пути соединят океаны и покончат с монополией канала. У Сибири есть рельсы и нет лишних судов. У Конфедерации есть деньги, но сибирских солдат и грузов она на дороге не потерпит."}
          days: 14
          options:
            siberian: {title: {en: "Ask Siberia for rails", ru: "Просить рельсы у Сибири"}, condition: "not flag(rebels-govern)", weight: "max(0, 3 * affinity(NIC, SIB))", do: [{shift: {affinity: [NIC, BRA], by: -0.05}}]}
            southern:
              title: {en: "Take southern money", ru: "Взять деньги Юга"}
              text: {en: "The Siberians must leave. It opens in 2013.", ru: "Сибиряки должны уйти. Откроется в 2013 году."}
              weight: "max(0, 0.4 + 2 * affinity(NIC, BRA) + grievance_with(NIC, CSTO))"
              do: [{set: {flag: railway-southern, to: true}}, {base: {base: garrison-rivas, state: close}}, {base: {base: advisers-nicaragua, state: close}}, {shift: {dependence: [NIC, BRA], by: 0.35, lasting: true}}, {shift: {affinity: [NIC, BRA], by: 0.35, lasting: true}}, {shift: {affinity: [NIC, SIB], by: -0.2, lasting: true}}, {shift: {variable: canal-quarrel, by: -1}}]
            decline: {title: {en: "Keep the mules", ru: "Обойтись мулами"}, weight: "1.2 - stability(NIC)", do: [{shift: {treasury: NIC, by: 15}}, {shift: {affinity: [NIC, CRI], by: 0.05}}]}
  railway-funding:
    title: {en: "Nicaragua asks Siberia for a railway", ru: "Никарагуа просит у Сибири железную дорогу"}
    on: {what: option_chosen, crisis: railway}
    requires: "chosen(railway) == 'siberian'"
    do:
      - choice:
          state: SIB
          title: {en: "Rails for Nicaragua", ru: "Рельсы для Никарагуа"}
          text: {en: "Lifted from the dead lines west of the Urals, the rails cost nothing but a convoy until late 2013. After that your oil could reach the islands without the canal. The Confederation knows it.", ru: "Рельсы, снятые с мёртвых линий за Уралом, стоят только одного конвоя до конца 2013 года. Потом нефть пойдёт на острова в обход канала. Конфедерация это понимает."}
          options:
            fund: {title: {en: "Ship the rails", ru: "Отправить рельсы"}, weight: "variable(politburo) / 40 + lift_free(SIB)", do: [{set: {flag: railway-siberian, to: true}}, {shift: {variable: canal-quarrel, by: 2}}, {shift: {variable: politburo, by: -4}}, {shift: {variable: common-plans, by: 2}}, {shift: {dependence: [NIC, SIB], by: 0.1, lasting: true}}]}
            refuse: {title: {en: "There are no ships", ru: "Судов нет"}, weight: "lift_wanted(SIB) / 8", do: [{shift: {grievance: [NIC, SIB], by: 0.15}}, {shift: {affinity: [NIC, BRA], by: 0.1, lasting: true}}]}
  railway-begun-late:
    title: {en: "Brazilian engineers begin the railway across Nicaragua", ru: "Бразильские инженеры начинают дорогу через Никарагуа"}
    when: "flag(railway-late)"
    do: [{shift: {affinity: [NIC, BRA], by: 0.2, lasting: true}}]
  railway-opens:
    title: {en: "The first train runs from Corinto to Bluefields", ru: "Первый поезд идёт из Коринто в Блуфилдс"}
    when: "(flag(railway-siberian) or flag(railway-southern)) and min(days_since(railway), days_since(railway-begun-late)) > 820 + 30 * variable(railway-delay) and not crisis_open(rebels-nicaragua) and not crisis_open(rebels-return)"
    do: [{set: {flag: railway-open, to: true}}, {shift: {legitimacy: NIC, by: 0.06}}, {shift: {stability: NIC, by: 0.05}}]

  nicoya-question:
    title: {en: "Costa Rica debates the future of Nicoya", ru: "Коста-Рика решает судьбу Никои"}
    when: "(year == 2013 or year == 2018) and month == 2 and present(NCY) and not flag(nicoya-recognised) and not member(CRI, SAC) and not member(CRI, CSTO)"
    once: false
    do:
      - choice:
          state: CRI
          title: {en: "The lost province", ru: "Потерянная провинция"}
          text: {en: "A generation in Nicoya has never seen a Costa Rican teacher. The League would guarantee autonomy, if Managua agrees and Nicoya trusts you. Either bloc would arm you to take it, as a member.", ru: "В Никое выросло поколение, не видевшее костариканского учителя. Лига гарантирует автономию, если согласится Манагуа и Никоя вам поверит. Любой из блоков вооружит вас для похода, но только как участника."}
          days: 21
          options:
            autonomy: {title: {en: "Offer autonomy", ru: "Предложить автономию"}, text: {en: "Needs 4 points of trust. Managua's consent adds 2.", ru: "Нужно 4 очка доверия. Согласие Манагуа даёт 2."}, weight: "max(0.2, 0.5 + 0.4 * variable(nicoya-trust))", do: [{shift: {variable: nicoya-trust, by: 1}}, {shift: {legitimacy: CRI, by: -0.03}}]}
            south: {title: {en: "Join the South, then attack", ru: "Вступить в блок Юга и напасть"}, weight: "max(0, 2 * affinity(CRI, BRA))", do: [{sign: {organisation: SAC, states: [CRI]}}, {set: {flag: reconquest-planned, to: true}}, {shift: {readiness: CRI, by: 0.2}}]}
            north: {title: {en: "Join Siberia, then attack", ru: "Вступить в союз и напасть"}, condition: "in_force(CSTO) and member(SIB, CSTO)", weight: "max(0, 6 * affinity(CRI, SIB))", do: [{shift: {opinion: [CRI, CSTO], by: 0.3}}, {shift: {affinity: [CRI, SIB], by: 0.3, lasting: true}}, {shift: {dependence: [CRI, SIB], by: 0.3, lasting: true}}, {shift: {dependence: [CRI, BRA], by: -0.2, lasting: true}}, {shift: {affinity: [CRI, BRA], by: -0.25, lasting: true}}, {sign: {organisation: CSTO, states: [CRI]}}, {set: {flag: reconquest-planned, to: true}}, {shift: {readiness: CRI, by: 0.2}}]}
            recognise: {title: {en: "Recognise Nicoya", ru: "Признать Никою"}, text: {en: "The raids stop. The province is gone for good.", ru: "Набеги кончатся. Провинция потеряна навсегда."}, weight: "1 - stability(CRI)", do: [{set: {flag: nicoya-recognised, to: true}}, {settle: {between: [CRI, NCY]}}, {shift: {variable: nicoya-trust, by: 2}}, {shift: {legitimacy: CRI, by: -0.06}}]}
  nicoya-talks:
    title: {en: "The League asks Nicaragua to guarantee Nicoya's autonomy", ru: "Лига просит Никарагуа гарантировать автономию Никои"}
    on: {what: option_chosen, crisis: nicoya-question}
    requires: "chosen(nicoya-question) == 'autonomy'"
    once: false
    do:
      - choice:
          state: NIC
          title: {en: "Peace, for Costa Rica's gain", ru: "Мир в пользу Коста-Рики"}
          text: {en: "If Nicoya returns to Costa Rica, the camps close and the raids end. So does every Nicaraguan claim to the province. Without your signature the rebels will hardly dare to disarm.", ru: "Если Никоя вернётся в Коста-Рику, лагеря закроются и набеги кончатся. Кончатся и все притязания Никарагуа на провинцию. Без вашей подписи мятежники вряд ли решатся разоружиться."}
          options:
            agree: {title: {en: "Sign the guarantee", ru: "Подписать гарантию"}, weight: "max(0, 1 + 3 * affinity(NIC, CRI))", do: [{shift: {variable: nicoya-trust, by: 2}}, {shift: {affinity: [NIC, CRI], by: 0.1, lasting: true}}, {shift: {legitimacy: NIC, by: -0.03}}]}
            refuse: {title: {en: "Keep the claim", ru: "Сохранить притязания"}, weight: "0.3 + 2 * grievance(NIC, NCY)", do: [{shift: {variable: nicoya-trust, by: -1}}, {shift: {grievance: [CRI, NIC], by: 0.15}}]}
  nicoya-returns:
    title: {en: "Nicoya returns to Costa Rica as an autonomous province", ru: "Никоя возвращается в Коста-Рику как автономная провинция"}
    when: "fired(nicoya-talks) and days_since(nicoya-talks) > 90 and days_since(nicoya-talks) < 730 and variable(nicoya-trust) >= 4 and present(NCY) and not at_war(NIC, NCY)"
    do: [{settle: {between: [NIC, NCY]}}, {merge: {state: NCY, into: CRI, seats: false}}, {set: {flag: nicoya-costa-rican, to: true}}, {shift: {legitimacy: CRI, by: 0.1}}, {shift: {stability: NIC, by: 0.05}}]
  autonomy-rejected:
    title: {en: "Nicoya's commanders turn autonomy down, for now", ru: "Командиры Никои пока отвергают автономию"}
    after: nicoya-talks
    delay: 100
    requires: "present(NCY)"
    once: false
    do: [{shift: {legitimacy: CRI, by: -0.02}}]
  costa-rica-invades:
    like: invasion
    with: {it: CRI}
    title: {en: "Costa Rica marches into Nicoya", ru: "Коста-Рика вводит войска в Никою"}
    hazard: {per_year: 2, if: "flag(reconquest-planned) and present(NCY) and (member(CRI, SAC) or member(CRI, CSTO)) and not at_war(NIC, NCY)"}
  nicoya-retaken:
    title: {en: "Costa Rica takes Nicoya back", ru: "Коста-Рика возвращает Никою"}
    on: {what: territory_lost, state: NCY, other: CRI}
    do: [{settle: {between: [NIC, NCY]}}, {merge: {state: NCY, into: CRI, seats: false}}, {set: {flag: nicoya-costa-rican, to: true}}, {shift: {legitimacy: CRI, by: 0.08}}]

  guanacaste-claim:
    title: {en: "Costa Rica demands Nicoya back from Nicaragua", ru: "Коста-Рика требует у Никарагуа вернуть Никою"}
    hazard: {per_year: 0.7, if: "flag(nicoya-nicaraguan) and days_since(nicoya-annexed) > 500 and not at_war(CRI, NIC) and not allied(CRI, NIC)"}
    once: false
    cooldown: 1800
    do:
      - choice:
          state: CRI
          title: {en: "Another flag over Liberia", ru: "Чужой флаг над Либерией"}
          text: {en: "Nicaraguan conscripts hold a province that every map in the League shows as yours. The League's court has no soldiers. The Confederation has plenty, for its members.", ru: "Никарагуанские призывники стоят в провинции, которая на всех картах Лиги ваша. У суда Лиги нет солдат. У Конфедерации их много, но только для своих."}
          options:
            court: {title: {en: "Go to the League's court", ru: "Обратиться в суд Лиги"}, weight: "2 * democracy(CRI)", do: [{shift: {affinity: [NIC, BRA], by: -0.1}}, {shift: {legitimacy: NIC, by: -0.04}}]}
            war: {title: {en: "Join the South and fight", ru: "Вступить в блок Юга и воевать"}, weight: "affinity(CRI, BRA) + grievance(CRI, NIC)", do: [{sign: {organisation: SAC, states: [CRI]}}, {shift: {readiness: CRI, by: 0.25}}, {shift: {variable: canal-quarrel, by: 1}}]}
  court-ruling:
    title: {en: "The League's court finds for Costa Rica", ru: "Суд Лиги решает в пользу Коста-Рики"}
    after: guanacaste-claim
    delay: 240
    requires: "chosen(guanacaste-claim) == 'court' and flag(nicoya-nicaraguan)"
    once: false
    do:
      - choice:
          state: NIC
          title: {en: "The ruling on Nicoya", ru: "Решение по Никое"}
          text: {en: "Eleven judges say that the province is Costa Rican. If you keep it, the Confederation will take it out on the alliance's ships.", ru: "Одиннадцать судей постановили, что провинция костариканская. Если вы её не отдадите, Конфедерация отыграется на судах союза."}
          options:
            comply: {title: {en: "Hand it over", ru: "Отдать"}, weight: "1.2 * democracy(NIC)", do: [{cede: {piece: CR-GUANACASTE, to: CRI}}, {settle: {between: [NIC, CRI]}}, {set: {flag: nicoya-nicaraguan, to: false}}, {set: {flag: nicoya-costa-rican, to: true}}, {shift: {affinity: [NIC, CRI], by: 0.4, lasting: true}}, {shift: {legitimacy: NIC, by: -0.08}}]}
            keep: {title: {en: "Keep it", ru: "Оставить себе"}, weight: "0.5 + 2 * credibility(CSTO)", do: [{shift: {variable: canal-quarrel, by: 2}}, {shift: {grievance: [CRI, NIC], by: 0.3}}]}
  guanacaste-war:
    title: {en: "Costa Rica attacks the Nicaraguan posts in Nicoya", ru: "Коста-Рика атакует никарагуанские посты в Никое"}
    after: guanacaste-claim
    delay: 270
    requires: "chosen(guanacaste-claim) == 'war' and flag(nicoya-nicaraguan) and not allied(CRI, NIC)"
    once: false
    crisis:
      kind: aggression
      target: NIC
      aggressor: CRI
      aim: land
      intensity: 0.62
      external: 1.0
      clarity: 0.5
      delimited: false
      men: 6500
      troops: regulars
      cause: 0.65
      holders: 3500
      fire: 1.0
      places:
        tempisque: {kind: crossing, name: {en: "Tempisque Ferry", ru: "Паром на Темписке"}, at: [-85.25, 10.25], status: contested}
        liberia: {kind: town, name: {en: "Liberia", ru: "Либерия"}, at: [-85.44, 10.63], inhabitants: 9000, behind: tempisque}
  guanacaste-lost:
    title: {en: "Nicaragua gives up Nicoya", ru: "Никарагуа оставляет Никою"}
    on: {what: territory_lost, state: NIC, other: CRI}
    requires: "flag(nicoya-nicaraguan)"
    do: [{cede: {piece: CR-GUANACASTE, to: CRI}}, {set: {flag: nicoya-nicaraguan, to: false}}, {set: {flag: nicoya-costa-rican, to: true}}, {shift: {legitimacy: CRI, by: 0.08}}]
