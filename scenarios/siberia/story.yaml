# yaml-language-server: $schema=../scenario.schema.json
# Playable states with their objectives for games from the first day, the story's own variables, the measures and the targets.

variables: {politburo: 60, canal-quarrel: 0, nicoya-trust: 1, common-plans: 0, brigades-overseas: 0, cuban-clause: 0, refusals: 0, china-emboldened: 0, railway-delay: 0, blackouts: 0}
flags:
  blocs-banned: false
  americas-only: false
  sugar-convoy: false
  african-convoy: false
  convoys-recalled: false
  cuban-tankers-taken: false
  dominican-tankers-taken: false
  canal-closed: false
  bloc-war: false
  amnesty: false
  invasion-ordered: false
  rebels-govern: false
  railway-siberian: false
  railway-southern: false
  railway-late: false
  railway-open: false
  reconquest-planned: false
  nicoya-recognised: false
  nicoya-costa-rican: false
  nicoya-nicaraguan: false
  manchuria-lost: false
  songhua-fortified: false
  chinese-pact: false
  allies-called: false
  aleutians-given: false
  subsidies-ended: false
  economic-union: false
  cuban-command: false
  cuban-bid: false
  siberian-command: false
  cuba-opened: false

words:
  politburo: {en: "Politburo support", ru: "поддержка Политбюро"}
  canal-quarrel: {en: "quarrel over the canal", ru: "спор о канале"}
  nicoya-trust: {en: "trust in Nicoya", ru: "доверие Никои"}
  common-plans: {en: "groundwork for an economic union", ru: "задел для экономического союза"}
  brigades-overseas: {en: "Siberian brigades overseas", ru: "сибирские бригады за океаном"}
  china-emboldened: {en: "temptation for Imperial China", ru: "соблазн для Императорского Китая"}
  cuban-clause: {en: "Cuba's oil is in the treaty", ru: "нефть для Кубы вписана в договор"}
  railway-delay: {en: "months of delay on the railway", ru: "месяцы задержки на стройке"}
  blocs-banned: {en: "trade pacts with other blocs are banned", ru: "торговые союзы с другими блоками запрещены"}
  americas-only: {en: "the treaty does not cover Manchuria", ru: "договор не действует в Маньчжурии"}
  sugar-convoy: {en: "one convoy carries sugar", ru: "один конвой возит сахар"}
  african-convoy: {en: "one convoy carries arms to Africa", ru: "один конвой возит оружие в Африку"}
  convoys-recalled: {en: "three convoys serve the Manchurian front", ru: "три конвоя работают на маньчжурский фронт"}
  canal-closed: {en: "the canal is closed", ru: "канал закрыт"}
  bloc-war: {en: "war between the blocs", ru: "война между блоками"}
  amnesty: {en: "amnesty and free elections", ru: "амнистия и свободные выборы"}
  invasion-ordered: {en: "the army invades Nicoya", ru: "армия вторгается в Никою"}
  railway-siberian: {en: "Siberia builds the railway", ru: "дорогу строит Сибирь"}
  railway-southern: {en: "the Confederation builds the railway", ru: "дорогу строит Конфедерация"}
  reconquest-planned: {en: "an attack on Nicoya, once admitted", ru: "поход на Никою после вступления"}
  nicoya-recognised: {en: "Nicoya is recognised", ru: "Никоя признана"}
  nicoya-costa-rican: {en: "Costa Rica governs Nicoya", ru: "Никоей управляет Коста-Рика"}
  nicoya-nicaraguan: {en: "Nicaragua holds Nicoya", ru: "Никою держит Никарагуа"}
  manchuria-lost: {en: "Manchuria is lost", ru: "Маньчжурия потеряна"}
  songhua-fortified: {en: "15,000 more defenders in a Manchurian war", ru: "ещё 15 000 защитников в маньчжурской войне"}
  chinese-pact: {en: "Imperial China will not attack", ru: "Императорский Китай не нападёт"}
  allies-called: {en: "collective defence will be invoked", ru: "будет запрошена коллективная оборона"}
  aleutians-given: {en: "the Aleutians go to Alaska", ru: "Алеуты отходят Аляске"}
  subsidies-ended: {en: "no more oil, advisers or garrisons", ru: "больше ни нефти, ни советников, ни гарнизонов"}
  cuban-bid: {en: "the council votes on a Cuban commander", ru: "совет голосует о кубинском командующем"}
  cuban-command: {en: "Cuba commands the joint force", ru: "объединёнными силами командует Куба"}
  cuba-opened: {en: "one-party rule ends", ru: "конец однопартийной власти"}

states:
  SIB:
    playable: true
    difficulty: hard
    briefing: {en: "You have six convoys, three allies a month away and a Politburo that counts every tanker. Get the treaty signed, and keep an eye on Manchuria.", ru: "У вас шесть конвоев, три союзника в месяце пути и Политбюро, которое считает каждый танкер. Добейтесь подписей и не спускайте глаз с Маньчжурии."}
    objectives:
      whole: {title: {en: "Four members at the end", ru: "В конце четверо участников"}, condition: "member(SIB, CSTO) and members(CSTO) >= 4", weight: 2}
      manchuria: {title: {en: "Manchuria is held", ru: "Маньчжурия удержана"}, condition: "not flag(manchuria-lost)", always: true, weight: 2}
      thrift: {title: {en: "At most two oil convoys", ru: "Не больше двух конвоев с нефтью"}, condition: "supply(cuba-oil) + supply(nicaragua-oil) + supply(dominican-oil) <= 2", weight: 2}
      believed: {title: {en: "An alliance that is believed", ru: "Союз, которому верят"}, score: "credibility(CSTO)", at: end}
  DOM:
    playable: true
    difficulty: middling
    briefing: {en: "You are the democracy among the signatories and the last in the queue for oil. The Confederation is four days away and would like your sugar.", ru: "Среди подписавших вы единственная демократия и последние в очереди за нефтью. Конфедерация в четырёх днях пути и не прочь покупать ваш сахар."}
    objectives:
      head: {title: {en: "A Dominican secretary general", ru: "Генеральный секретарь из Доминиканы"}, condition: "heads(DOM, CSTO) and member(DOM, CSTO)"}
      both: {title: {en: "Southern oil, and still a member", ru: "Нефть Юга и место в союзе"}, condition: "member(DOM, CSTO) and stock_use(dominican-fuel) == 0"}
      sons: {title: {en: "No soldier is killed", ru: "Ни один солдат не погиб"}, condition: "soldiers_lost(DOM) < 1"}
  CUB:
    playable: true
    difficulty: middling
    briefing: {en: "Havana is a crater and Nueva Gerona is the capital. The Party lasts as long as the lights stay on, and the oil comes through somebody else's canal.", ru: "На месте Гаваны воронка, столица теперь Нуэва-Херона. Партия держится, пока горит свет, а нефть идёт через чужой канал."}
    objectives:
      party: {title: {en: "One-party rule survives", ru: "Однопартийная власть устояла"}, condition: "not overthrown(CUB) and not flag(cuba-opened)", always: true}
      lights: {title: {en: "The lights never go out", ru: "Свет не гаснет ни разу"}, condition: "not fired(blackout-cuba)", always: true}
      command: {title: {en: "Cuba commands the joint force", ru: "Куба командует объединёнными силами"}, condition: "member(CUB, CSTO) and flag(cuban-command)"}
  NIC:
    playable: true
    difficulty: hard
    briefing: {en: "The sons of the Contras hold Nicoya and will cross with the rains. Your ally is 25 days away. You have the only coast that it can reach without the canal.", ru: "Сыновья контрас держат Никою и придут с дождями. До союзника 25 суток. Только к вашему берегу он может дойти без канала."}
    objectives:
      survives: {title: {en: "The government survives", ru: "Правительство устояло"}, condition: "not overthrown(NIC) and not fired(election-lost)", always: true}
      nicoya: {title: {en: "Nicoya is Nicaraguan", ru: "Никоя принадлежит Никарагуа"}, condition: "flag(nicoya-nicaraguan)"}
      railway: {title: {en: "A railway joins the oceans", ru: "Железная дорога соединяет океаны"}, condition: "flag(railway-open)"}
  CRI:
    playable: true
    difficulty: middling
    briefing: {en: "Rebels hold a province, two blocs court you, and your army is an afterthought. Get Nicoya back without belonging to anybody.", ru: "Мятежники держат провинцию, за вами ухаживают два блока, а армии почти нет. Верните Никою, не став ничьими."}
    objectives:
      nicoya: {title: {en: "Costa Rica governs Nicoya", ru: "Никоей управляет Коста-Рика"}, condition: "flag(nicoya-costa-rican)"}
      free: {title: {en: "In no alliance", ru: "Ни в одном союзе"}, condition: "not member(CRI, CSTO) and not member(CRI, SAC)", always: true}
      no-troops: {title: {en: "No foreign troops", ru: "Никаких чужих войск"}, condition: "troops_hosted(CRI) == 0 and not base_open(limon-station)", always: true}

measures:
  founded: {title: "Days from the proposal to the treaty in force", unit: days, definition: "from 12 December 2009; none where the treaty never takes effect", expression: "in_force(CSTO)", when: first}
  signatories: {title: "Members at the end of 2010", unit: members, expression: "members(CSTO)", when: 2010-12-31}
  observer-2011: {title: "Costa Rica still an observer at the end of 2011", unit: share, expression: 'status(CRI, CSTO) == "observer"', when: 2011-12-31}
  dominican-head: {title: "A Dominican head at the end of 2011", unit: share, expression: "heads(DOM, CSTO)", when: 2011-12-31}
  joint-operation: {title: "Troops against the rebels of 2010", unit: share, expression: 'granted(rebels-nicaragua) >= "peacekeepers"'}
  hand-over: {title: "Days from the proposal to the relief of the garrison", unit: days, definition: "none where the garrison is never relieved", expression: "fired(hand-over)", when: first}
  belief: {title: "Credibility of the alliance, mean of the years", unit: index, expression: "credibility(CSTO)", when: mean}
  members-2020: {title: "Members at the end of 2020", unit: members, expression: "members(CSTO)"}
  blackouts: {title: "Blackouts among the allies", unit: blackouts, expression: "variable(blackouts)"}
  overdrawn: {title: "Most convoys in use beyond those that exist", unit: convoys, expression: "lift_used(SIB) - lift(SIB)", when: highest}

expect:
  founded: {title: "The treaty usually takes effect, but can fail", share: "fired(fireworks)", at_least: 0.85, at_most: 0.95, runs: 1000}
  founded-in-time: {title: "It does so about 2 March 2010, 80 days after the proposal", measure: founded, at_least: 70, at_most: 100, runs: 1000, because: "siberian.yaml, timeline"}
  source-course: {title: "The alliance is founded and relieves the garrison in Nicaragua in two runs of three", share: "fired(fireworks) and fired(hand-over)", at_least: 0.667, runs: 1000, because: "the source's course stays the likeliest"}
  hand-over-in-2011: {title: "The relief comes about May 2011", measure: hand-over, at_least: 505, at_most: 580, runs: 1000, because: "siberian.yaml, timeline 2011-05 (days 505 to 536 of the span)"}
  succession: {title: "A Dominican heads the organisation after September 2011 in most runs", measure: dominican-head, at_least: 0.6, runs: 1000, because: "siberian.yaml, timeline 2011-09"}
  still-an-observer: {title: "Costa Rica observes to the end of 2011 in most runs", measure: observer-2011, at_least: 0.6, runs: 1000, because: "siberian.yaml, observers"}
  neutral: {title: "Costa Rica often ends in no alliance", share: "not member(CRI, CSTO) and not member(CRI, SAC)", at_least: 0.3, at_most: 0.55, runs: 1000}
  convoys-add-up: {title: "No more convoys are used than exist", measure: overdrawn, at_most: 0.001, runs: 1000}
  closure-darkens: {title: "With both islands on Siberian oil and no railway, a year's closure of the canal puts out the lights", share: "fired(canal-blackout)", given: "chosen(canal-answer) == 'horn' and days_since(canal-answer) > 365", at_least: 0.7, runs: 1000, set: [choices.railway=decline, choices.southern-offer=refuse, choices.canal-question=close, choices.canal-answer=horn]}
  railway-spares: {title: "With the railway it seldom does", share: "fired(canal-blackout)", given: "chosen(canal-answer) == 'horn' and days_since(canal-answer) > 365", at_most: 0.25, runs: 1000, set: [flags.railway-open=true, flags.railway-siberian=true, choices.southern-offer=refuse, choices.canal-question=close, choices.canal-answer=horn]}
  rebels-stay-home: {title: "Victorious rebels never rise against themselves", share: "days_since(rebels-return) > days_since(rebels-in-managua) - 1", given: "flag(rebels-govern)", at_least: 1.0, runs: 1000}
  one-nicoya: {title: "Nicaragua and Costa Rica never both have Nicoya", share: "flag(nicoya-nicaraguan) and flag(nicoya-costa-rican)", at_most: 0.0, runs: 1000}
  partners-limited: {title: "A partner gets no more than material aid", share: 'granted(war-in-sudan) <= "material_aid"', at_least: 1.0, runs: 1000, because: "siberian.yaml, regional_partners: without larger military duty"}
  # Every ending is seen, and none is the rule.
  ending-unsigned: {title: "Ending: Unsigned", share: "ending(unsigned)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-war-of-the-blocs: {title: "Ending: War of the Blocs", share: "ending(war-of-the-blocs)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-home-front: {title: "Ending: The Home Front Breaks", share: "ending(home-front)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-caribbean-league: {title: "Ending: Caribbean League", share: "ending(caribbean-league)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-ships-stop: {title: "Ending: The Ships Stop", share: "ending(ships-stop)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-southern-tide: {title: "Ending: Southern Tide", share: "ending(southern-tide)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-common-market: {title: "Ending: Common Market", share: "ending(common-market)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-red-isthmus: {title: "Ending: Red Isthmus", share: "ending(red-isthmus)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-peace-of-nicoya: {title: "Ending: Peace of Nicoya", share: "ending(peace-of-nicoya)", at_least: 0.03, at_most: 0.4, runs: 1000}
  ending-long-watch: {title: "Ending: The Long Watch", share: "ending(long-watch)", at_least: 0.03, at_most: 0.4, runs: 1000}
