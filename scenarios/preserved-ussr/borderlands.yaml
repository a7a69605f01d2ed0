# yaml-language-server: $schema=../scenario.schema.json
# Ukraine, the Caspian, the Caucasus and Russia's own republics: turning points and crises that arise from the state of the Union.

events:

  # Ukraine

  warheads:
    title: {en: "Moscow and Washington ask Kyiv about the missiles on its soil", ru: "Москва и Вашингтон спрашивают Киев о ракетах на его земле"}
    hazard: 2
    when: "(not present(UNI) or (fired(taxes) and days_since(taxes) > 330)) and not member(UKR, USS)"
    do:
      - choice:
          state: UKR
          title: {en: "Warheads and gas", ru: "Боеголовки и газ"}
          text: {en: "You host 176 missiles that you cannot fire, and burn gas that you cannot pay for. Moscow offers to settle both matters. The Americans offer to settle one.", ru: "У вас 176 ракет, которые вы не можете запустить, и газ, за который не можете заплатить. Москва предлагает решить оба вопроса. Американцы только один."}
          days: 14
          recorded: disarm
          options:
            associate:
              title: {en: "Associate with the Union", ru: "Стать ассоциированным членом Союза"}
              text: {en: "Cheap gas and a shared fleet. The warheads leave.", ru: "Дешёвый газ и общий флот. Боеголовки вывозят. Россияне видят в Союзе смысл."}
              condition: "not flag(union-ended)"
              weight: "0.2 + variable(gas-debt) + variable(goodwill)"
              do:
                - observer: {organisation: USS, state: UKR}
                - garrison: {id: ukrainian-rockets, troops: 0}
                - set: {variable: gas-debt, to: 0}
                - shift: {variable: crimean-unrest, by: -0.2}
                - shift: {opinion: [RUS, USS], by: 0.12}
                - shift: {variable: goodwill, by: 0.03}
                - shift: {revenue: union, by: 40}
                - shift: {affinity: [UKR, RUS], by: 0.25, lasting: true}
                - shift: {legitimacy: UKR, by: -0.08}
            trade:
              title: {en: "Trade them to Russia for gas", ru: "Обменять их у России на газ"}
              text: {en: "The warheads leave, and the debt is cancelled.", ru: "Боеголовки вывозят, долг списывают."}
              condition: "flag(union-ended)"
              weight: "0.5 + variable(gas-debt)"
              do:
                - garrison: {id: ukrainian-rockets, troops: 0}
                - set: {variable: gas-debt, to: 0}
                - shift: {affinity: [UKR, RUS], by: 0.15, lasting: true}
                - shift: {dependence: [UKR, RUS], by: 0.1, lasting: true}
                - shift: {legitimacy: UKR, by: -0.05}
            disarm:
              title: {en: "Disarm for Western guarantees", ru: "Разоружиться под гарантии Запада"}
              text: {en: "Warheads leave, dollars come, and gas is at world prices.", ru: "Боеголовки вывозят, приходят доллары. За газ вы платите по мировой цене."}
              weight: "1.2 + affinity(UKR, USA)"
              do:
                - garrison: {id: ukrainian-rockets, troops: 0}
                - set: {flag: western-loans, to: true}
                - shift: {affinity: [UKR, USA], by: 0.25, lasting: true}
                - shift: {variable: gas-debt, by: -0.1}
                - shift: {opinion: [RUS, USS], by: -0.02}
            keep:
              title: {en: "Keep the warheads", ru: "Оставить боеголовки"}
              text: {en: "Nobody will back a rising against you, or lend to you.", ru: "Мятеж против вас не поддержит никто. Но и в долг никто не даст."}
              weight: "0.25 + grievance(UKR, RUS)"
              do:
                - garrison: {id: ukrainian-rockets, commander: UKR}
                - shift: {legitimacy: UKR, by: 0.05}
                - shift: {variable: gas-debt, by: 0.2}
                - shift: {affinity: [UKR, RUS], by: -0.2, lasting: true}

  loose-warheads:
    title: {en: "Loose warheads: the 43rd Rocket Army swears an oath to Kyiv, and Washington stops all lending", ru: "Боеголовки без хозяина: 43-я ракетная армия присягает Киеву, Вашингтон прекращает кредиты"}
    when: "(present(UNI) or chosen(warheads) == 'keep') and commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0"
    do:
      - set: {flag: western-loans, to: false}
      - shift: {affinity: [UKR, USA], by: -0.35, lasting: true}
      - shift: {opinion: [RUS, USS], by: -0.07}
      - shift: {legitimacy: UNI, by: -0.08}

  ukraine-accedes:
    title: {en: "Eastern Ukraine petitions for full membership of the Union", ru: "Восток Украины просит полного членства в Союзе"}
    hazard: 0.1
    when: "present(UNI) and status(UKR, USS) == 'observer' and variable(goodwill) > -0.03 and not flag(marshals)"
    once: false
    cooldown: 2500
    do:
      - choice:
          state: UKR
          title: {en: "The ninth chair", ru: "Девятое кресло"}
          text: {en: "Donetsk and Kharkiv sell everything that they make to the Union and have no vote in it. Lviv promises a general strike if you sign.", ru: "Донецк и Харьков продают Союзу всё, что делают, и не имеют в нём голоса. Львов обещает всеобщую забастовку, если вы подпишете."}
          days: 14
          recorded: wait
          options:
            join:
              title: {en: "Join", ru: "Вступить"}
              text: {en: "You get a vote and pay a contribution.", ru: "Вы получаете голос и платите взнос."}
              weight: "0.4 + 0.2 * variable(currency-clause)"
              do:
                - join: {organisation: USS, state: UKR}
                - shift: {opinion: [UKR, USS], by: 0.1}
                - shift: {opinion: [RUS, USS], by: 0.06}
                - shift: {stability: UKR, by: -0.06}
            wait:
              title: {en: "Stay an associate", ru: "Остаться ассоциированным членом"}
              text: {en: "The east is disappointed.", ru: "Восток разочарован."}
              weight: 1.0
              do: [{shift: {variable: crimean-unrest, by: 0.1}}]

  gas-bill:
    hazard: 0.3
    when: "status(UKR, USS) != 'observer' and not member(UKR, USS) and variable(gas-debt) < 1"
    once: false
    do: [{shift: {variable: gas-debt, by: 0.08}}]

  # What Kyiv buys off returns, so a few good years do not settle the next thirty.
  gas-paid-off: {when: "variable(gas-debt) < 0", once: false, do: [{set: {variable: gas-debt, to: 0}}]}
  crimea-calm: {when: "variable(crimean-unrest) < 0", once: false, do: [{set: {variable: crimean-unrest, to: 0}}]}
  gas-debt-returns:
    when: "month == 1 and status(UKR, USS) == 'outside' and variable(gas-debt) < 0.25"
    once: false
    do: [{shift: {variable: gas-debt, by: 0.1}}]
  crimea-stirs:
    when: "month == 1 and status(UKR, USS) == 'outside' and variable(crimean-unrest) < 0.28"
    once: false
    do: [{shift: {variable: crimean-unrest, by: 0.08}}]

  gas-valve:
    title: {en: "Ukraine's gas debt falls due in midwinter", ru: "Срок украинского долга за газ приходится на середину зимы"}
    hazard: 1.2
    when: "month == 1 and variable(gas-debt) > 0.5 and not member(UKR, USS)"
    once: false
    cooldown: 1400
    do:
      - choice:
          state: RUS
          title: {en: "The valve", ru: "Вентиль"}
          text: {en: "Kyiv has not paid for a year. The same pipe carries your gas to Germany, and the Germans will notice.", ru: "Киев не платит уже год. По той же трубе ваш газ идёт в Германию, и немцы заметят."}
          days: 14
          options:
            cut:
              title: {en: "Close the valve", ru: "Перекрыть вентиль"}
              text: {en: "Ukraine freezes and pays. The West takes its side.", ru: "Украина мёрзнет и платит. Запад встаёт на её сторону."}
              weight: "0.8 + variable(nationalists)"
              do:
                - set: {flag: gas-cut, to: true}
                - set: {variable: gas-debt, to: 0.2}
                - shift: {affinity: [RUS, USA], by: -0.1}
            wait:
              title: {en: "Reschedule the debt", ru: "Отсрочить долг"}
              text: {en: "Kyiv owes you a favour, and your voters notice.", ru: "Киев вам обязан, а ваши избиратели всё видят."}
              weight: "0.8 + affinity(RUS, UKR)"
              do:
                - shift: {variable: gas-debt, by: -0.2}
                - shift: {debt: [UKR, RUS], by: 0.2}
                - shift: {legitimacy: RUS, by: -0.02}

  gas-stops:
    on: {what: option_chosen, crisis: gas-valve}
    once: false
    requires: "chosen(gas-valve) == 'cut'"
    do: [{pressure: {kind: gas_cut, from: RUS, on: UKR, strength: 0.6, days: 40}}]

  crimea:
    title: {en: "Crimea's parliament asks to join Russia", ru: "Парламент Крыма просится в Россию"}
    hazard: 0.15
    when: "variable(nationalists) == 1 and variable(crimean-unrest) > 0.4 and not member(UKR, USS) and not flag(crimea-lost) and not (commands(UKR, ukrainian-rockets) and garrison_troops(ukrainian-rockets) > 0)"
    once: false
    cooldown: 2500
    do:
      - choice:
          state: RUS
          title: {en: "An appeal from Simferopol", ru: "Обращение из Симферополя"}
          text: {en: "Your coalition has promised to protect Russians everywhere, and Crimea has taken it at its word. Kazakhstan is listening as closely as Ukraine.", ru: "Ваша коалиция обещала защищать русских повсюду, и Крым поймал её на слове. Казахстан слушает так же внимательно, как Украина."}
          days: 14
          recorded: refuse
          options:
            back:
              title: {en: "Send arms and volunteers", ru: "Послать оружие и добровольцев"}
              text: {en: "A rising begins. Western loans stop. Republics draw away.", ru: "Начинается мятеж. Западные кредиты прекращаются, республики отдаляются."}
              weight: "0.4 + variable(crimean-unrest) + boldness(RUS)"
              do:
                - set: {flag: western-loans, to: false}
                - shift: {variable: goodwill, by: -0.05}
                - shift: {opinion: [KAZ, USS], by: -0.08}
                - shift: {affinity: [RUS, UKR], by: -0.4, lasting: true}
                - shift: {affinity: [RUS, USA], by: -0.25}
                - shift: {legitimacy: RUS, by: 0.06}
            refuse:
              title: {en: "Respect the border", ru: "Уважать границу"}
              text: {en: "The nationalists call it treason.", ru: "Националисты зовут это изменой."}
              weight: "1.0 + affinity(RUS, UKR)"
              do:
                - shift: {legitimacy: RUS, by: -0.05}
                - shift: {variable: crimean-unrest, by: -0.2}
  crimean-rising:
    title: {en: "Armed men seize Crimea's airfields", ru: "Вооружённые люди захватывают аэродромы Крыма"}
    on: {what: option_chosen, crisis: crimea}
    once: false
    requires: "chosen(crimea) == 'back'"
    crisis:
      kind: insurgency
      target: UKR
      aggressor: RUS
      aim: land
      intensity: 0.6
      external: 0.8
      men: 14000
      holders: 18000
      troops: regulars
      places:
        simferopol: {kind: town, name: {en: "Simferopol", ru: "Симферополь"}, at: [34.1, 44.95], worth: 0.6, piece: UA-CRIMEA}
        sevastopol: {kind: town, name: {en: "Sevastopol", ru: "Севастополь"}, at: [33.5, 44.6], worth: 0.4}
  crimea-lost:
    title: {en: "Ukraine has lost Crimea", ru: "Украина потеряла Крым"}
    when: "not place_held(simferopol) and not crisis_open(crimean-rising)"
    do:
      - set: {flag: crimea-lost, to: true}
      - occupy: {piece: UA-CRIMEA, by: RUS}

  # Kazakhstan and Uzbekistan

  caspian-oil:
    title: {en: "The Tengiz field is ready to export, and has no pipeline", ru: "Тенгиз готов к экспорту, а трубы нет"}
    hazard: 0.5
    when: "year >= 1996"
    do:
      - choice:
          state: KAZ
          title: {en: "Which way does the oil go?", ru: "Куда пойдёт нефть?"}
          text: {en: "A pipe to the north is cheap, pays Moscow a fee, and has a Russian hand on the valve. A pipe to China means five years of debt, and then you need nobody.", ru: "Труба на север дёшева, приносит Москве плату за транзит, а на вентиле русская рука. Труба в Китай означает пять лет долгов, зато потом вам никто не нужен."}
          days: 14
          recorded: north
          options:
            north:
              title: {en: "North, through Russia", ru: "На север, через Россию"}
              text: {en: "Moscow earns the fees, and Russia has a stake in it.", ru: "Плату за транзит получает Москва, и у России появляется свой интерес."}
              weight: "0.3 + (opinion(KAZ, USS) + variable(goodwill)) + affinity(KAZ, RUS)"
              do:
                - shift: {revenue: union, by: 50}
                - shift: {opinion: [RUS, USS], by: 0.07}
                - shift: {opinion: [KAZ, USS], by: 0.05}
                - shift: {dependence: [KAZ, RUS], by: 0.1, lasting: true}
            east:
              title: {en: "East, to China", ru: "На восток, в Китай"}
              text: {en: "The oil is yours. People ask what Moscow is for.", ru: "Нефть ваша. Люди спрашивают, зачем нужна Москва."}
              weight: "0.7 + affinity(KAZ, CHN) + grievance(KAZ, RUS)"
              do:
                - set: {flag: kazakh-oil, to: true}
                - shift: {legitimacy: KAZ, by: -0.04}
                - shift: {opinion: [RUS, USS], by: -0.07}
                - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
                - shift: {grievance: [RUS, KAZ], by: 0.15}
  eastern-pipeline:
    title: {en: "Kazakh oil reaches China, and the debt is paid", ru: "Казахстанская нефть доходит до Китая, долг выплачен"}
    after: caspian-oil
    delay: 1825
    requires: "chosen(caspian-oil) == 'east'"
    do:
      - shift: {opinion: [KAZ, USS], by: -0.18}
      - shift: {dependence: [KAZ, RUS], by: -0.2, lasting: true}
      - shift: {legitimacy: KAZ, by: 0.08}

  northern-rising:
    title: {en: "Cossacks proclaim a republic in northern Kazakhstan", ru: "Казаки провозглашают республику на севере Казахстана"}
    hazard: 0.06
    when: "variable(nationalists) == 1 and not member(KAZ, USS) and affinity(KAZ, RUS) < 0.35"
    crisis:
      kind: insurgency
      target: KAZ
      aggressor: RUS
      aim: land
      intensity: 0.5
      external: 0.6
      places:
        petropavl: {kind: town, name: {en: "Petropavl", ru: "Петропавловск"}, at: [69.15, 54.87], worth: 0.5}
        oskemen: {kind: town, name: {en: "Ust-Kamenogorsk", ru: "Усть-Каменогорск"}, at: [82.6, 49.95], worth: 0.5}

  uzbek-army-bill:
    title: {en: "The Union deducts Uzbekistan's new army from its transfers", ru: "Союз вычитает новую узбекскую армию из дотаций"}
    when: "present(UNI) and member(UZB, USS) and commands(UZB, turkestan-district)"
    do: [{shift: {transfer: [UZB, union], by: -30}}]
  tashkent-treaty:
    title: {en: "Uzbekistan, with an army of its own, doubts the security treaty", ru: "Узбекистан со своей армией сомневается в договоре о безопасности"}
    hazard: 0.12
    when: "year >= 1997 and member(UZB, CSTO) and commands(UZB, turkestan-district)"
    once: false
    cooldown: 3000
    do:
      - choice:
          state: UZB
          title: {en: "A treaty named for your capital", ru: "Договор с именем вашей столицы"}
          text: {en: "You have the strongest army in Central Asia, and the treaty would send it to other people's wars. It would also bring other people's armies to yours.", ru: "У вас сильнейшая армия Средней Азии, и договор пошлёт её на чужие войны. Но он же приведёт чужие армии на вашу."}
          days: 14
          recorded: quit
          options:
            stay:
              title: {en: "Stay in the alliance", ru: "Остаться в договоре"}
              text: {en: "The guarantee stands.", ru: "Гарантия остаётся."}
              weight: "0.3 + affinity(UZB, RUS) + crises(UZB)"
              do: [{shift: {debt: [RUS, UZB], by: 0.1}}]
            quit:
              title: {en: "Leave the alliance", ru: "Выйти из договора"}
              text: {en: "Washington is pleased. Nobody is bound to help you.", ru: "Вашингтон доволен. Помогать вам никто не обязан."}
              weight: "0.9 + grievance(UZB, RUS)"
              do:
                - leave: {organisation: CSTO, state: UZB}
                - shift: {affinity: [UZB, RUS], by: -0.2, lasting: true}
                - shift: {affinity: [UZB, USA], by: 0.2}
                - shift: {grievance_with: [UZB, CSTO], by: 0.3}
                - shift: {legitimacy: UZB, by: 0.04}

  fergana-rising:
    title: {en: "The Fergana valley rises over unpaid pensions", ru: "Ферганская долина восстаёт из-за невыплаченных пенсий"}
    hazard: {per_year: 0.07, times: "2.2 - 2.5 * legitimacy(UZB)"}
    when: "not member(UZB, USS) or transfer(UZB, union) <= 55"
    once: false
    cooldown: 3600
    crisis: {kind: unrest, target: UZB, intensity: 0.6, external: 0.2, clarity: 0.4, decay: 0.3}

  # Karabakh

  karabakh-war:
    title: {en: "Azerbaijan opens an offensive in Karabakh", ru: "Азербайджан начинает наступление в Карабахе"}
    hazard: 4
    when: "fired(treaty_signed_1992) and year < 1995 and affinity(ARM, AZE) < 0.2"
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: 0.5
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      men: 20000
      holders: 18000
      troops: militia
      loyalty: 0.8
      places:
        martakert: {kind: town, name: {en: "Martakert", ru: "Мартакерт"}, at: [46.8, 40.2], worth: 0.25}
        lachin: {kind: corridor, name: {en: "Lachin corridor", ru: "Лачинский коридор"}, at: [46.5, 39.6], worth: 0.25}
        stepanakert: {kind: capital, name: {en: "Stepanakert", ru: "Степанакерт"}, at: [46.75, 39.82], worth: 0.5, cover: 2.0, piece: AZ-KARABAKH}
  two-guarantees:
    title: {en: "Baku and Yerevan both call on the Union's army", ru: "Баку и Ереван зовут одну и ту же союзную армию"}
    after: karabakh-war
    delay: 20
    requires: "present(UNI) and member(AZE, USS) and crisis_open(karabakh-war)"
    do:
      - choice:
          state: UNI
          title: {en: "Two guarantees", ru: "Две гарантии"}
          text: {en: "The Union treaty promises Azerbaijan its borders. The security treaty promises Armenia help. Both capitals have sent the relevant page to the same general.", ru: "Союзный договор обещает Азербайджану его границы. Договор о безопасности обещает Армении помощь. Обе столицы прислали нужную страницу одному и тому же генералу."}
          days: 14
          recorded: between
          options:
            baku:
              title: {en: "Stand by the Union's republic", ru: "Поддержать союзную республику"}
              text: {en: "The 4th Army lends Azerbaijan 5,000 men.", ru: "4-я армия даёт Азербайджану 5000 человек."}
              condition: "commands(UNI, baku-army)"
              weight: 0.8
              do:
                - enlist: {of: karabakh-war, side: challenger, men: 5000}
                - shift: {opinion: [AZE, USS], by: 0.1}
                - shift: {grievance_with: [ARM, CSTO], by: 0.2}
                - shift: {grievance: [ARM, UNI], by: 0.3}
            between:
              title: {en: "Pay for posts between them", ru: "Оплатить линию постов между ними"}
              text: {en: "The fighting slackens, and the posts stay in the budget.", ru: "Бои стихают, а посты остаются в бюджете."}
              weight: 1.0
              do:
                - intensify: {of: karabakh-war, by: -0.3}
                - shift: {spending: union, by: 15}
                - shift: {opinion: [AZE, USS], by: -0.05}
            neither:
              title: {en: "Stay out", ru: "Не вмешиваться"}
              text: {en: "Azerbaijan asks what the Union is for.", ru: "Азербайджан спрашивает, зачем тогда Союз."}
              weight: 0.8
              do:
                - shift: {opinion: [AZE, USS], by: -0.15}
                - shift: {credibility: USS, by: -0.08}

  railway-talks:
    title: {en: "Mediators in Moscow offer Armenia a way out of the blockade", ru: "Посредники в Москве предлагают Армении выход из блокады"}
    hazard: 0.15
    when: "year >= 1995 and not flag(railway-open) and not flag(karabakh-lost) and not at_war(AZE, ARM)"
    once: false
    cooldown: 1800
    do:
      - choice:
          state: ARM
          title: {en: "Districts for a railway", ru: "Районы за железную дорогу"}
          text: {en: "You would return the districts around Karabakh, and Azerbaijan would reopen the railway. Those districts are Karabakh's trenches. Your generals come from there.", ru: "Вы вернули бы районы вокруг Карабаха, а Азербайджан открыл бы железную дорогу. Эти районы и есть окопы Карабаха. Ваши генералы родом оттуда."}
          days: 14
          recorded: dig
          options:
            offer:
              title: {en: "Offer the districts", ru: "Предложить районы"}
              text: {en: "Baku will decide. Your veterans are outraged either way.", ru: "Решать будет Баку. Ваши ветераны возмущены в любом случае."}
              weight: "1.0 - stability(ARM)"
              do: [{shift: {legitimacy: ARM, by: -0.05}}]
            dig:
              title: {en: "Dig in instead", ru: "Вместо этого окопаться"}
              text: {en: "The line is stronger, and Baku angrier.", ru: "Линия крепче, Баку злее."}
              weight: "0.5 + grievance(ARM, AZE)"
              do:
                - shift: {variable: karabakh-defences, by: 0.1}
                - shift: {grievance: [AZE, ARM], by: 0.1}
  railway-offer:
    title: {en: "Armenia offers the districts around Karabakh for an open railway", ru: "Армения предлагает районы вокруг Карабаха за открытую железную дорогу"}
    on: {what: option_chosen, crisis: railway-talks}
    requires: "chosen(railway-talks) == 'offer'"
    once: false
    do:
      - choice:
          state: AZE
          title: {en: "Districts for a railway", ru: "Районы за железную дорогу"}
          text: {en: "Half a million refugees could go home. Karabakh itself would stay as it is.", ru: "Полмиллиона беженцев могли бы вернуться домой. Сам Карабах останется как есть."}
          days: 14
          options:
            accept:
              title: {en: "Accept", ru: "Согласиться"}
              text: {en: "The trains run. Karabakh loses its buffer.", ru: "Поезда идут. Карабах теряет буфер."}
              weight: "0.5 + (opinion(AZE, USS) + variable(goodwill)) + variable(karabakh-defences)"
              do:
                - set: {flag: railway-open, to: true}
                - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
                - shift: {variable: karabakh-defences, by: -0.25}
                - shift: {affinity: [ARM, AZE], by: 0.3, lasting: true}
                - shift: {stability: ARM, by: 0.08}
                - shift: {legitimacy: AZE, by: 0.05}
            refuse:
              title: {en: "All or nothing", ru: "Всё или ничего"}
              text: {en: "The blockade goes on.", ru: "Блокада продолжается."}
              weight: "0.6 + variable(oil-price) + grievance(AZE, ARM)"
              do: [{shift: {grievance: [ARM, AZE], by: 0.1}}]

  baku-decides:
    title: {en: "Oil has bought Azerbaijan a new army", ru: "Нефть купила Азербайджану новую армию"}
    hazard: 0.15
    when: "variable(oil-price) == 1 and commands(AZE, baku-army) and disputed(ARM, AZE) and not flag(karabakh-lost) and not at_war(AZE, ARM)"
    once: false
    cooldown: 2500
    do:
      - choice:
          state: AZE
          title: {en: "Karabakh, again", ru: "Снова Карабах"}
          text: {en: "The general staff says that it can be done in six weeks, if nobody comes to Armenia's help.", ru: "Генштаб говорит, что хватит шести недель, если Армении никто не поможет."}
          days: 14
          recorded: wait
          options:
            attack:
              title: {en: "Attack", ru: "Наступать"}
              text: {en: "It is war.", ru: "Это война."}
              weight: "1.6 - variable(karabakh-defences) - credibility(CSTO) + boldness(AZE)"
              do: [{shift: {opinion: [AZE, USS], by: -0.1}}]
            wait:
              title: {en: "Wait", ru: "Ждать"}
              text: {en: "The refugees wait too.", ru: "Беженцы тоже ждут."}
              weight: "0.3 + (opinion(AZE, USS) + variable(goodwill))"
              do: [{shift: {legitimacy: AZE, by: -0.03}}]
  karabakh_again:
    title: {en: "Azerbaijan goes to war for Karabakh once more", ru: "Азербайджан снова воюет за Карабах"}
    on: {what: option_chosen, crisis: baku-decides}
    once: false
    requires: "chosen(baku-decides) == 'attack'"
    crisis:
      kind: aggression
      target: ARM
      aggressor: AZE
      intensity: 0.75
      external: 1.0
      clarity: 0.6
      treaty_territory: false
      delimited: false
      men: 45000
      holders: 25000
      places:
        fuzuli: {kind: town, name: {en: "Fuzuli", ru: "Физули"}, at: [47.15, 39.6], worth: 0.25}
        shusha: {kind: town, name: {en: "Shusha", ru: "Шуша"}, at: [46.75, 39.76], worth: 0.35}
        stepanakert: {kind: capital, name: {en: "Stepanakert", ru: "Степанакерт"}, at: [46.75, 39.82], worth: 0.4, piece: AZ-KARABAKH}
  karabakh-falls:
    title: {en: "Azerbaijan takes Karabakh, and its Armenians flee", ru: "Азербайджан берёт Карабах, его армяне бегут"}
    when: "not place_held(stepanakert) and not crisis_open(karabakh-war) and not crisis_open(karabakh_again)"
    do:
      - set: {flag: karabakh-lost, to: true}
      - occupy: {piece: AZ-KARABAKH, by: AZE}
      - occupy: {piece: AZ-AROUND-KARABAKH, by: AZE}
      - shift: {legitimacy: ARM, by: -0.1}
      - shift: {grievance_with: [ARM, CSTO], by: 0.2}
  karabakh-manned:
    title: {en: "Armenia's reservists man the prepared lines", ru: "Армянские резервисты занимают подготовленные рубежи"}
    after: karabakh_again
    delay: 1
    once: false
    requires: "variable(karabakh-defences) > 0.6 and crisis_open(karabakh_again)"
    do: [{enlist: {of: karabakh_again, men: 15000}}]

  # Russia's own republics

  chechnya:
    title: {en: "Chechnya declares that it is no part of Russia", ru: "Чечня объявляет, что не входит в Россию"}
    hazard: 0.35
    when: "year >= 1993"
    do:
      - choice:
          state: RUS
          title: {en: "Grozny", ru: "Грозный"}
          text: {en: "Chechnya says that if Russia could claim sovereignty from the Union, it can claim the same from Russia. Tatarstan is waiting to hear your answer.", ru: "Чечня говорит: раз Россия потребовала суверенитета у Союза, она может потребовать того же у России. Татарстан ждёт вашего ответа."}
          days: 14
          recorded: treaty
          options:
            treaty:
              title: {en: "Sign a treaty of autonomy", ru: "Подписать договор об автономии"}
              text: {en: "No war, and Kazan will want more.", ru: "Войны не будет, а Казань захочет большего."}
              weight: 1.2
              do:
                - shift: {variable: tatar-ambition, by: 0.15}
                - shift: {legitimacy: RUS, by: -0.04}
            war:
              title: {en: "Send troops", ru: "Ввести войска"}
              text: {en: "Kazan takes the warning. The war may be lost.", ru: "Казань поймёт намёк. Войну можно и проиграть."}
              weight: "0.5 + variable(nationalists) + troops_commanded(RUS) / 1000000"
              do:
                - shift: {variable: tatar-ambition, by: -0.15}
                - shift: {variable: goodwill, by: -0.03}
                - shift: {variable: nato_weight, by: 0.04}
            release:
              title: {en: "Let Chechnya go", ru: "Отпустить Чечню"}
              text: {en: "Russia is smaller, and others have seen it.", ru: "Россия стала меньше, и другие это видели."}
              weight: 0.07
              do:
                - set: {flag: chechnya-lost, to: true}
                - occupy: {piece: RU-CE, by: null}
                - shift: {variable: tatar-ambition, by: 0.5}
  chechen-war:
    title: {en: "Battle for Grozny", ru: "Бои за Грозный"}
    on: {what: option_chosen, crisis: chechnya}
    requires: "chosen(chechnya) == 'war'"
    crisis:
      kind: insurgency
      target: RUS
      aim: land
      intensity: 0.6
      men: 25000
      troops: regulars
      cause: 0.8
      holders: 32000
      loyalty: 0.4
      places:
        grozny: {kind: town, name: {en: "Grozny", ru: "Грозный"}, at: [45.7, 43.3], worth: 0.6, piece: RU-CE}
        gudermes: {kind: town, name: {en: "Gudermes", ru: "Гудермес"}, at: [46.1, 43.35], worth: 0.4}
  chechnya-lost:
    title: {en: "Russia withdraws from Chechnya, which now governs itself", ru: "Россия уходит из Чечни, и та правит собой сама"}
    when: "not place_held(grozny) and not crisis_open(chechen-war)"
    do:
      - set: {flag: chechnya-lost, to: true}
      - occupy: {piece: RU-CE, by: null}
      - shift: {variable: tatar-ambition, by: 0.3}

  kazan:
    title: {en: "Tatarstan votes to become a republic of the Union", ru: "Татарстан голосует за статус союзной республики"}
    hazard: 0.15
    when: "present(UNI) and year >= 1993 and variable(tatar-ambition) > 0.55 and not present(TAT)"
    once: false
    cooldown: 1800
    do:
      - choice:
          state: RUS
          title: {en: "Kazan", ru: "Казань"}
          text: {en: "Tatarstan has its own oil, its own flag and an invitation from the Kremlin. It lies across your railways to Siberia.", ru: "У Татарстана своя нефть, свой флаг и приглашение из Кремля. Через него идут ваши железные дороги в Сибирь."}
          days: 14
          recorded: buy
          options:
            buy:
              title: {en: "Let it keep all its taxes", ru: "Оставить ему все налоги"}
              text: {en: "It stays in Russia. Russians blame the Union for the price.", ru: "Он остаётся в России. За цену россияне винят Союз."}
              weight: "0.5 + variable(oil-price)"
              do:
                - shift: {variable: tatar-ambition, by: -0.25}
                - shift: {legitimacy: RUS, by: -0.05}
                - shift: {opinion: [RUS, USS], by: -0.05}
            release:
              title: {en: "Accept the vote", ru: "Признать итог"}
              text: {en: "Tatarstan leaves Russia and takes a seat in the Union.", ru: "Татарстан выходит из России и получает место в Союзе."}
              weight: "0.4 + variable(tatar-ambition)"
              do:
                - split: {state: RUS, into: {RUS: 0.975, TAT: 0.025}, pieces: {TAT: [RU-TA]}}
                - join: {organisation: USS, state: TAT}
                - shift: {legitimacy: RUS, by: -0.08}
                - shift: {opinion: [RUS, USS], by: -0.05}
