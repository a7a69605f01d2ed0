# yaml-language-server: $schema=../scenario.schema.json
# NATO, China and Turkey. NATO's enlargement keeps its real dates, which the map shows; force used by Moscow adds to its reach.

events:

  nato_1999:
    title: {en: "NATO takes in Poland, Czechia and Hungary", ru: "НАТО принимает Польшу, Чехию и Венгрию"}
    at: 1999-03-12
    do:
      - shift: {variable: nato_weight, by: 0.12}
      - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
      - shift: {grievance: [RUS, USA], by: 0.10}
  nato_2004:
    title: {en: "NATO takes in seven more, three of them once Soviet republics", ru: "НАТО принимает ещё семерых, из них три бывшие советские республики"}
    at: 2004-03-29
    do:
      - shift: {variable: nato_weight, by: 0.18}
      - shift: {affinity: [RUS, USA], by: -0.15, lasting: true}
      - shift: {grievance: [RUS, USA], by: 0.10}
  ranks_close:
    title: {en: "As NATO comes nearer, the allies join their air defences", ru: "НАТО всё ближе, и союзники объединяют противовоздушную оборону"}
    when: "variable(nato_weight) > 0.5 and in_force(CSTO) and members(CSTO) >= 4"
    do:
      - shift: {air_defence: CSTO, by: 0.10}
      - shift: {cohesion: CSTO, by: 0.03}
      - shift: {opinion: [RUS, USS], by: 0.03}
  ukraine-courted:
    title: {en: "Alarmed by Moscow, NATO makes Ukraine a partner", ru: "Встревоженное Москвой, НАТО делает Украину партнёром"}
    hazard: 0.3
    when: "variable(nato_weight) > 0.65 and chosen(warheads) == 'disarm' and not member(UKR, USS) and not member(UKR, CSTO)"
    do:
      - partner: {organisation: NATO, state: UKR}
      - shift: {grievance: [RUS, UKR], by: 0.15}
      - shift: {variable: crimean-unrest, by: 0.1}

  shanghai_2001:
    title: {en: "The Shanghai Cooperation Organisation is founded", ru: "Основана Шанхайская организация сотрудничества"}
    at: 2001-06-15
    do:
      - create: {organisation: SCO}
      - join: {organisation: SCO, state: RUS}
      - join: {organisation: SCO, state: CHN}
      - join: {organisation: SCO, state: KAZ}
      - join: {organisation: SCO, state: KGZ}
      - join: {organisation: SCO, state: TJK}
      - join: {organisation: SCO, state: UZB}
  turkic_council_2009:
    title: {en: "Turkey invites the republics of the steppe and the Caspian to a Turkic Council", ru: "Турция зовёт республики степи и Каспия в Тюркский совет"}
    at: 2009-10-03
    do:
      - create: {organisation: TURKIC}
      - join: {organisation: TURKIC, state: TUR}
      - invite: {organisation: TURKIC, state: KAZ}
      - invite: {organisation: TURKIC, state: KGZ}
      - invite: {organisation: TURKIC, state: AZE}

  china-offers:
    for: [KAZ, KGZ, UZB, TKM]
    title: {en: "{it} receives an offer of credit from Beijing", ru: "{it} получает из Пекина предложение кредита"}
    hazard: 0.08
    when: "year >= 1999"
    once: false
    cooldown: 3600
    do:
      - choice:
          state: it
          title: {en: "An offer from Beijing", ru: "Предложение Пекина"}
          text: {en: "China would build in two years the railway that Moscow has been planning for twenty. It asks for gas and minerals in return.", ru: "Китай за два года построит железную дорогу, которую Москва планирует двадцать лет. Взамен он просит газ и руду."}
          days: 14
          options:
            take:
              title: {en: "Take the credit", ru: "Взять кредит"}
              text: {en: "The railway is built, and Moscow matters less.", ru: "Дорога построена, а Москва значит меньше."}
              weight: "0.7 + affinity(it, CHN) + 1.5 * grievance(it, RUS)"
              do:
                - shift: {affinity: [it, CHN], by: 0.1, lasting: true}
                - shift: {dependence: [it, RUS], by: -0.05, lasting: true}
                - shift: {opinion: [it, USS], by: -0.04}
                - shift: {legitimacy: it, by: 0.04}
            decline:
              title: {en: "Wait for Moscow", ru: "Ждать Москву"}
              text: {en: "Russia owes you a favour.", ru: "Россия вам обязана."}
              weight: "0.5 + affinity(it, RUS) + 0.5 * dependence(it, RUS)"
              do: [{shift: {debt: [RUS, it], by: 0.1}}]

  turkey-offers:
    for: [AZE, KAZ, UZB]
    title: {en: "{it} receives an offer of schools and arms from Ankara", ru: "{it} получает из Анкары предложение школ и оружия"}
    hazard: 0.08
    when: "year >= 1993"
    once: false
    cooldown: 4500
    do:
      - choice:
          state: it
          title: {en: "An offer from Ankara", ru: "Предложение Анкары"}
          text: {en: "Turkey would train your officers and send schoolbooks in the Latin alphabet. In twenty years their readers will vote.", ru: "Турция готова учить ваших офицеров и прислать учебники на латинице. Через двадцать лет их читатели пойдут голосовать."}
          days: 14
          options:
            take:
              title: {en: "Accept", ru: "Принять"}
              text: {en: "Better officers, who think less of Moscow.", ru: "Офицеры лучше и меньше оглядываются на Москву."}
              weight: "0.6 + affinity(it, TUR) + 1.5 * grievance(it, RUS)"
              do:
                - shift: {affinity: [it, TUR], by: 0.1, lasting: true}
                - shift: {readiness: it, by: 0.04}
                - shift: {opinion: [it, USS], by: -0.04}
            decline:
              title: {en: "Decline with thanks", ru: "Вежливо отказаться"}
              text: {en: "Russia owes you a favour.", ru: "Россия вам обязана."}
              weight: "0.5 + affinity(it, RUS) + 0.5 * dependence(it, RUS)"
              do: [{shift: {debt: [RUS, it], by: 0.1}}]
