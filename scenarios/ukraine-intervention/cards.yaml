# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of February 2022: Kazakhstan. The requests for troops are choices in roles.yaml.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  a-favour-is-remembered:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    until: 2022-03-31
    opens: true
    when: "crisis_open(invasion_2022) and member(KAZ, CSTO)"
    once: true
    place: capital
    speaker: {office: ambassador, of: RUS}
    title: {en: "January's bill", ru: "Счёт за январь"}
    text:
      en: "In January Russian troops saved your government. Now Russia has invaded Ukraine, and its ambassador mentions January in every sentence. A request for soldiers is coming. You could settle the debt first, in another currency."
      ru: "В январе российские войска спасли вашу власть. Теперь Россия вторглась на Украину, и её посол поминает январь в каждой фразе. Скоро попросят солдат. Можно успеть вернуть долг другой валютой."
    stake: {en: "What you owe, and how you pay", ru: "Что вы должны и чем заплатите"}
    answers:
      kitchens:
        title: {en: "Pay in fuel and field kitchens", ru: "Расплатиться топливом и полевыми кухнями"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "You owe Moscow much less. Washington has counted the kitchens.", ru: "Вы должны Москве гораздо меньше. Вашингтон пересчитал кухни."}
          do:
            - shift: {debt: [KAZ, RUS], by: -0.3}
            - shift: {affinity: [KAZ, USA], by: -0.06}
      "no":
        title: {en: "Say that you owe the alliance, not Russia", ru: "Сказать, что вы должны союзу, а не России"}
        act: talk
        works:
          says: {en: "Your people and Washington approve. Moscow resents it.", ru: "Ваши граждане и Вашингтон довольны. Москва обижена."}
          home: 5
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
      lawyers:
        title: {en: "Assure him of your gratitude", ru: "Заверить его в своей благодарности"}
        act: pledge
        works:
          says: {en: "Moscow is content for now. The debt has grown.", ru: "Пока Москва довольна. Долг вырос."}
          home: -3
          do:
            - shift: {debt: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [RUS, KAZ], by: -0.08}
    leave: {says: {en: "Ministers will assure him of your gratitude.", ru: "Министры решат заверить его в своей благодарности."}, answer: lawyers}

  a-second-name-for-the-war:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2022-04-01
    opens: true
    when: 'crisis_open(invasion_2022) and status(KAZ, CSTO) == "member"'
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "A fence round the treaty", ru: "Забор вокруг договора"}
    text:
      en: "Moscow may try to bring the alliance into its war. Your lawyers suggest limiting every mandate to two weeks, so that no troops can be kept at a front. Your diplomats would rather agree quietly with the other small members to say no."
      ru: "Москва может попытаться втянуть союз в свою войну. Юристы предлагают ограничить любой мандат двумя неделями, чтобы войска нельзя было держать на фронте. Дипломаты предпочли бы тихо договориться с другими малыми участниками об отказе."
    stake: {en: "Keeping the alliance out of the war", ru: "Удержать союз вне войны"}
    answers:
      limit:
        title: {en: "Propose mandates of fourteen days", ru: "Предложить мандаты на четырнадцать дней"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Moscow knows why.", ru: "Ваша поправка внесена в совет. Москва знает зачем."}
          do:
            - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
      bloc:
        title: {en: "Lend money to Bishkek and Dushanbe", ru: "Дать взаймы Бишкеку и Душанбе"}
        act: aid
        costs: {treasury: 3}
        works:
          says: {en: "Both owe you, and depend less on Moscow when they vote.", ru: "Оба вам обязаны и при голосовании меньше зависят от Москвы."}
          do:
            - shift: {debt: [KGZ, KAZ], by: 0.25}
            - shift: {debt: [TJK, KAZ], by: 0.25}
            - shift: {dependence: [KGZ, RUS], by: -0.08}
            - shift: {dependence: [TJK, RUS], by: -0.08}
    leave: {says: {en: "You trust to luck.", ru: "Вы положитесь на удачу."}}

  blue-caps-for-kyiv:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2022-05-01
    when: "crisis_open(invasion_2022) and not flag(guards_KAZ) and not flag(truce)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "A go-between", ru: "Посредник"}
    text:
      en: "You are one of the few whom both Moscow and Kyiv still answer. If there is ever a truce, Ukraine might accept monitors from Central Asia, provided that it trusts you. Earning that trust will annoy Moscow."
      ru: "Вы из немногих, кому ещё отвечают и Москва, и Киев. Если когда-нибудь будет перемирие, Украина может принять наблюдателей из Центральной Азии, если будет вам доверять. Это доверие рассердит Москву."
    stake: {en: "A role in the peace", ru: "Роль в будущем мире"}
    answers:
      monitors:
        title: {en: "Send Ukraine generators and doctors", ru: "Послать Украине генераторы и врачей"}
        act: aid
        costs: {treasury: 2}
        works:
          says: {en: "Kyiv trusts you much more. Moscow resents it.", ru: "Киев доверяет вам гораздо больше. Москва обижена."}
          do:
            - shift: {affinity: [KAZ, UKR], by: 0.3, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      york:
        title: {en: "Offer to mediate", ru: "Предложить посредничество"}
        act: talk
        costs: {influence: 1}
        order: {kind: mediate, of: invasion_2022}
        works:
          says: {en: "You have offered to mediate. An armistice is a little easier to imagine.", ru: "Вы предложили посредничество. Перемирие чуть легче представить."}
          do:
            - shift: {variable: war_weariness, by: 0.1}
      later:
        title: {en: "Keep out of it", ru: "Не вмешиваться"}
        act: talk
        works:
          says: {en: "Moscow is content. Kyiv stops calling.", ru: "Москва довольна. Киев перестаёт звонить."}
          do:
            - shift: {affinity: [KAZ, UKR], by: -0.1}
            - shift: {grievance: [RUS, KAZ], by: -0.05}
    leave: {says: {en: "Ministers will keep out of it.", ru: "Министры решат не вмешиваться."}, answer: later}

  the-pipe-through-the-war:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2022-04-01
    when: "crisis_open(invasion_2022) and grievance(RUS, KAZ) > 0.05"
    once: true
    place: Atyrau
    speaker: {office: minister of energy}
    title: {en: "The pipeline is shut", ru: "Труба закрыта"}
    text:
      en: "Most of your oil leaves through a Russian port, which has developed faults ever since you displeased Moscow. A route across the Caspian would cost dearly. The less you depend on Russia, the easier it is to refuse it soldiers."
      ru: "Почти вся ваша нефть уходит через российский порт, где начались неполадки с тех пор, как вы рассердили Москву. Путь через Каспий обойдётся дорого. Чем меньше вы зависите от России, тем легче отказать ей в солдатах."
    stake: {en: "Who controls your income", ru: "В чьих руках ваши доходы"}
    answers:
      baku:
        title: {en: "Build up the route through Baku", ru: "Развивать маршрут через Баку"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "You depend much less on Russia, and are closer to Azerbaijan.", ru: "Вы гораздо меньше зависите от России и ближе к Азербайджану."}
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1}
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
      moscow:
        title: {en: "Promise Moscow your next vote", ru: "Обещать Москве свой следующий голос"}
        act: pledge
        promise: {to: RUS, give: support, months: 12}
        works:
          says: {en: "Moscow's resentment fades. You have promised to back its next motion.", ru: "Обида Москвы стихает. Вы обещали поддержать её следующее предложение."}
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.15}
    leave: {says: {en: "Ministers will promise Moscow your next vote.", ru: "Министры решат обещать Москве свой следующий голос."}, answer: moscow}

  washing-machines-for-omsk:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2022-06-01
    when: "crisis_open(invasion_2022)"
    once: true
    place: Petropavl
    speaker: {office: envoy, of: USA}
    title: {en: "A boom in washing machines", ru: "Бум стиральных машин"}
    text:
      en: "Your exports of washing machines to Russia have soared, although you make none. Russia needs the chips inside. An American envoy has brought a list of the goods, and a second list with your banks on it."
      ru: "Ваш экспорт стиральных машин в Россию взлетел, хотя вы их не производите. России нужны микросхемы из них. Американский посланник привёз список товаров и второй список, с вашими банками."
    stake: {en: "Easy money, and whose friend you are", ru: "Лёгкие деньги и выбор друзей"}
    answers:
      pass:
        title: {en: "Let the lorries through", ru: "Пропускать грузовики"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "The treasury gains and Moscow owes you. Washington is much colder.", ru: "Казна в плюсе, Москва вам обязана. Вашингтон сильно охладел."}
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {dependence: [KAZ, RUS], by: 0.04}
            - shift: {affinity: [KAZ, USA], by: -0.15, lasting: true}
      stop:
        title: {en: "Enforce the sanctions", ru: "Соблюдать санкции"}
        act: law
        costs: {treasury: 1}
        works:
          says: {en: "Washington is much warmer. Moscow resents it.", ru: "Вашингтон сильно потеплел. Москва обижена."}
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.18}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
    leave: {says: {en: "Ministers will let the lorries through.", ru: "Министры решат пропускать грузовики."}, answer: pass}

  maps-on-television:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: threat
    since: 2022-05-01
    when: "crisis_open(invasion_2022) and grievance(RUS, KAZ) > 0.06"
    once: true
    place: Petropavl
    speaker: {office: minister}
    title: {en: "Your north on their television", ru: "Ваш север в их телевизоре"}
    text:
      en: "A deputy in Moscow has called northern Kazakhstan a gift that Russia might ask back. People in Petropavl watched it on the same channel as you. China would speak up for your borders, at a price."
      ru: "Московский депутат назвал север Казахстана подарком, который Россия может попросить назад. В Петропавловске это смотрели по тому же каналу, что и вы. Китай вступится за ваши границы, но не даром."
    stake: {en: "Protection from your protector", ru: "Защита от защитника"}
    answers:
      brigade:
        title: {en: "Station a brigade in the north", ru: "Разместить на севере бригаду"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your army is readier. Officially it is there for floods.", ru: "Ваша армия готова лучше. Официально она там из-за паводков."}
          home: 2
          do:
            - shift: {readiness: KAZ, by: 0.08}
            - shift: {grievance: [RUS, KAZ], by: 0.06}
      guests:
        title: {en: "Turn to Beijing", ru: "Обратиться к Пекину"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "You lean on China now, and less on Russia, which is a little warier.", ru: "Теперь вы опираетесь на Китай, а на Россию меньше. Она чуть осторожнее."}
          home: -2
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.18, lasting: true}
            - shift: {dependence: [KAZ, CHN], by: 0.1}
            - shift: {dependence: [KAZ, RUS], by: -0.06}
            - shift: {boldness: RUS, by: -0.05}
      note:
        title: {en: "Pretend not to have heard", ru: "Сделать вид, что не слышали"}
        act: talk
        works:
          says: {en: "Moscow is mollified. Your people trust the alliance less.", ru: "Москва смягчилась. Граждане меньше верят союзу."}
          home: -4
          do:
            - shift: {grievance: [RUS, KAZ], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: -0.04}
    leave: {says: {en: "Ministers will pretend not to have heard.", ru: "Министры решат сделать вид, что не слышали."}, answer: note}

  a-company-of-volunteers:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: home
    since: 2022-07-01
    when: "crisis_open(invasion_2022) and not flag(guards_KAZ)"
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Recruiters in the north", ru: "Вербовщики на севере"}
    text:
      en: "Russian recruiters are signing up young men in your northern towns, and the first has come home in a sealed coffin. Fighting abroad is a crime under your law. Moscow would count it as help if you did not enforce it."
      ru: "Российские вербовщики набирают молодых людей в ваших северных городах, и первый уже вернулся в запаянном гробу. По вашему закону воевать за границей преступление. Москва сочтёт помощью, если вы о нём забудете."
    stake: {en: "Soldiers by the back door", ru: "Солдаты через чёрный ход"}
    answers:
      law:
        title: {en: "Prosecute the recruiters", ru: "Судить вербовщиков"}
        act: law
        works:
          says: {en: "Mothers and Kyiv thank you. Moscow resents it.", ru: "Матери и Киев вам благодарны. Москва обижена."}
          home: 3
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {affinity: [KAZ, UKR], by: 0.1}
      quiet:
        title: {en: "Look the other way", ru: "Закрыть на это глаза"}
        act: talk
        works:
          says: {en: "A thousand of your citizens join Russia's war. You owe Moscow less.", ru: "Тысяча ваших граждан уходит на войну России. Вы меньше должны Москве."}
          home: -4
          do:
            - enlist: {of: invasion_2022, men: 1000, side: challenger}
            - shift: {debt: [KAZ, RUS], by: -0.2}
            - shift: {affinity: [KAZ, UKR], by: -0.15}
    leave: {says: {en: "Ministers will look the other way.", ru: "Министры решат закрыть на это глаза."}, answer: quiet}

  a-coffin-with-your-flag:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: home
    opens: true
    when: "flag(guards_KAZ) and crisis_open(invasion_2022)"
    once: true
    place: capital
    speaker: {office: commander}
    title: {en: "Your battalion under fire", ru: "Ваш батальон под огнём"}
    text:
      en: "The battalion that you sent to guard Russia's rear has been shelled, and the coffins are arriving. Its commander asks for armour. The families ask why it is there."
      ru: "Батальон, который вы послали охранять российский тыл, обстрелян, и домой идут гробы. Командир просит бронетехнику. Семьи спрашивают, зачем он там."
    stake: {en: "Deeper in, or towards the door", ru: "Глубже в войну или ближе к выходу"}
    answers:
      armour:
        title: {en: "Send the armour", ru: "Послать бронетехнику"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "More of your army is tied down. Moscow owes you; Washington is colder still.", ru: "Связана ещё часть вашей армии. Москва вам обязана; Вашингтон ещё холоднее."}
          home: -3
          do:
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {engaged: KAZ, by: 0.08}
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
      blame:
        title: {en: "Blame the alliance in public", ru: "Публично обвинить союз"}
        act: home
        works:
          says: {en: "The anger turns on the alliance. You are a long step closer to leaving.", ru: "Гнев обращается на союз. Вы на большой шаг ближе к выходу."}
          home: 4
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: 0.25}
            - shift: {opinion: [KAZ, CSTO], by: -0.1}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
    leave: {says: {en: "Ministers will blame the alliance in public.", ru: "Министры решат публично обвинить союз."}, answer: blame}

  trains-in-september:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: home
    since: 2022-10-01
    until: 2022-12-31
    when: "fired(mobilisation_2022) and crisis_open(invasion_2022)"
    once: true
    place: Uralsk
    speaker: {office: minister}
    title: {en: "Russians at the border", ru: "Россияне на границе"}
    text:
      en: "Russia has begun to mobilise, and its young men are arriving in Uralsk with laptops and cats. The cinema has let them sleep in the stalls. They bring money, and rents have doubled. Moscow would like a list of them."
      ru: "Россия начала мобилизацию, и её молодые мужчины едут в Уральск с ноутбуками и котами. Кинотеатр пустил их ночевать в зале. Они привозят деньги, а аренда подорожала вдвое. Москва хотела бы получить их список."
    stake: {en: "Guests whom your ally wants back", ru: "Гости, которых союзник хочет вернуть"}
    answers:
      welcome:
        title: {en: "Let them stay and work", ru: "Разрешить им жить и работать"}
        act: aid
        costs: {treasury: -1}
        works:
          says: {en: "The treasury gains and tenants grumble. Moscow, short of men, resents it.", ru: "Казна в плюсе, квартиранты ворчат. Москва, которой не хватает людей, обижена."}
          home: -3
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
            - shift: {variable: war_weariness, by: 0.05}
      list:
        title: {en: "Shorten their stay, and share the list", ru: "Сократить срок пребывания и отдать список"}
        act: law
        works:
          says: {en: "Moscow owes you a favour. Washington disapproves.", ru: "Москва вам обязана. Вашингтон недоволен."}
          home: 2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.25}
            - shift: {affinity: [KAZ, USA], by: -0.1}
    leave: {says: {en: "Ministers will let them stay and work.", ru: "Министры решат разрешить им жить и работать."}, answer: welcome}

  a-call-from-yerevan:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    comes: 2022-09-13
    when: "crisis_open(armenia_attacked_2022) and member(ARM, CSTO) and member(KAZ, CSTO)"
    place: Yerevan
    speaker: {office: ambassador, of: ARM}
    title: {en: "An ally, and a brother nation", ru: "Союзник и братский народ"}
    text:
      en: "Azerbaijan is shelling towns inside Armenia, and Russia is busy in Ukraine. Armenia is your ally, and your best partner in keeping the alliance out of that war. Azerbaijan carries the oil that you send round Russia."
      ru: "Азербайджан обстреливает города в самой Армении, а Россия занята на Украине. Армения ваш союзник и лучший партнёр в том, чтобы удержать союз вне той войны. Через Азербайджан идёт нефть, которую вы шлёте в обход России."
    stake: {en: "Whether Armenia has a reason to stay", ru: "Будет ли у Армении причина остаться"}
    answers:
      ally:
        title: {en: "Move a statement that names Azerbaijan", ru: "Внести заявление с осуждением Баку"}
        act: pledge
        costs: {influence: 1}
        works:
          says: {en: "Your text is before the council. Armenia owes you, and Baku is offended.", ru: "Ваш текст внесён в совет. Армения вам обязана, а Баку оскорблён."}
          home: -3
          do:
            - propose: {organisation: CSTO, by: KAZ, matter: statement, about: ARM, names: AZE, falls_short: 0.1}
            - shift: {debt: [ARM, KAZ], by: 0.3}
            - shift: {affinity: [KAZ, AZE], by: -0.25, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: -0.1}
      brother:
        title: {en: "Rule out sending troops", ru: "Исключить отправку войск"}
        act: talk
        works:
          says: {en: "Baku is pleased. Armenia is a step closer to leaving.", ru: "Баку доволен. Армения на шаг ближе к выходу."}
          home: 2
          do:
            - shift: {affinity: [KAZ, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, KAZ], by: 0.25}
            - shift: {grievance_with: [ARM, CSTO], by: 0.12}
    leave: {says: {en: "Ministers will rule out sending troops.", ru: "Министры решат исключить отправку войск."}, answer: brother}

  a-bridge-for-tanks:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2023-01-01
    when: "crisis_open(invasion_2022) and base_open(baikonur)"
    once: true
    place: edge
    speaker: {office: commander}
    title: {en: "Missiles on your ranges", ru: "Ракеты на ваших полигонах"}
    text:
      en: "Russia tests on its leased ranges in Kazakhstan the missiles that it fires at Ukraine. Kyiv and Washington ask you to stop it. The lease, which includes Baikonur, is your strongest tie to Moscow."
      ru: "На арендованных полигонах в Казахстане Россия испытывает ракеты, которыми бьёт по Украине. Киев и Вашингтон просят это прекратить. Аренда, куда входит и Байконур, крепче всего связывает вас с Москвой."
    stake: {en: "Russia's foothold in your country", ru: "Опора России в вашей стране"}
    answers:
      end:
        title: {en: "End the lease", ru: "Расторгнуть аренду"}
        act: law
        costs: {influence: 3, treasury: 2}
        works:
          says: {en: "The ranges are closed. Washington applauds, and Moscow will not forgive it soon.", ru: "Полигоны закрыты. Вашингтон аплодирует, а Москва простит не скоро."}
          home: 6
          do:
            - base: {base: baikonur, state: close}
            - shift: {grievance: [RUS, KAZ], by: 0.45}
            - shift: {affinity: [KAZ, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.2, lasting: true}
            - shift: {grievance_with: [KAZ, CSTO], by: 0.15}
      rent:
        title: {en: "Raise the rent", ru: "Поднять арендную плату"}
        act: money
        costs: {treasury: -2}
        works:
          says: {en: "You have the money. Neither side thinks well of you.", ru: "Деньги у вас. Хорошо о вас не думает ни одна сторона."}
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.12}
            - shift: {affinity: [KAZ, UKR], by: -0.1}
      keep:
        title: {en: "Say that a lease is a lease", ru: "Сказать, что договор есть договор"}
        act: pledge
        works:
          says: {en: "Moscow owes you a favour. Washington is colder.", ru: "Москва вам обязана. Вашингтон охладел."}
          home: -2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {affinity: [KAZ, USA], by: -0.08}
    leave: {says: {en: "Ministers will say that a lease is a lease.", ru: "Министры решат сказать, что договор есть договор."}, answer: keep}

  a-dinner-with-the-other-one:
    bookmark: behind-the-war
    seats: [KAZ]
    calls: trust
    since: 2023-04-01
    opens: true
    when: 'status(KAZ, CSTO) == "member" and (grievance_with(KAZ, CSTO) > 0.2 or grievance(RUS, KAZ) > 0.3) and crisis_open(invasion_2022)'
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Is the alliance worth it?", ru: "Стоит ли оставаться в союзе?"}
    text:
      en: "Your ministers say that the alliance now brings more danger than it keeps off. You could step back from it, as Uzbekistan did in 2012. The next time that Almaty rises, nobody would come."
      ru: "Министры говорят, что союз теперь приносит больше опасностей, чем отводит. Можно отойти от него, как Узбекистан в 2012 году. Когда Алматы восстанет снова, никто не придёт."
    stake: {en: "Your membership", ru: "Ваше членство"}
    answers:
      suspend:
        title: {en: "Ask to suspend your membership", ru: "Просить приостановить членство"}
        act: law
        costs: {influence: 2}
        order: {kind: membership, option: suspend}
        works:
          says: {en: "You have asked to step back. Washington and Beijing are warmer, and Moscow is furious.", ru: "Вы попросили о приостановке. Вашингтон и Пекин потеплели, а Москва в ярости."}
          home: 4
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.35}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
      notice:
        title: {en: "Give notice to leave", ru: "Уведомить о выходе"}
        act: law
        costs: {influence: 2}
        order: {kind: membership, option: give_notice}
        works:
          says: {en: "You have given notice. Washington and Beijing are warmer, and Moscow is furious.", ru: "Уведомление отправлено. Вашингтон и Пекин потеплели, а Москва в ярости."}
          home: 6
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.4}
            - shift: {affinity: [KAZ, USA], by: 0.15, lasting: true}
            - shift: {affinity: [KAZ, CHN], by: 0.1, lasting: true}
      stay:
        title: {en: "Stay, and say so in Moscow", ru: "Остаться и сказать об этом в Москве"}
        act: pledge
        works:
          says: {en: "Moscow is mollified. Washington is disappointed.", ru: "Москва смягчилась. Вашингтон разочарован."}
          home: -4
          do:
            - shift: {grievance_with: [KAZ, CSTO], by: -0.15}
            - shift: {grievance: [RUS, KAZ], by: -0.15}
            - shift: {affinity: [KAZ, USA], by: -0.08}
    leave: {says: {en: "Ministers will stay, and say so in Moscow.", ru: "Министры решат остаться и сказать об этом в Москве."}, answer: stay}
