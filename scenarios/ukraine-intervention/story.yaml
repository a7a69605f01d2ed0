# yaml-language-server: $schema=../scenario.schema.json
# Objectives, the measures of each run, and expected outcomes.

states:

  RUS:
    playable: true
    difficulty: hard
    briefing: {en: "You are at war and would rather not be alone in it. Ask for guards, not for soldiers; ask each by himself, not the council; pay or press. Each ally who says no in public costs you more than his battalion was worth.", ru: "Вы воюете и не хотели бы воевать в одиночку. Просите охрану, а не солдат; просите каждого отдельно, а не совет; платите или нажимайте. Союзник, который сказал «нет» при всех, обходится вам дороже, чем стоил его батальон."}
    objectives:
      company: {title: {en: "Guards of at least two allies behind the lines", ru: "В тылу охрана хотя бы двух союзников"}, condition: "variable(guards_abroad) >= 2", by: 2025-12-31, weight: 2}
      six: {title: {en: "No member leaves", ru: "Никто не уходит"}, condition: "members(CSTO) >= 6", at: end}
      friends: {title: {en: "Kazakhstan stays a friend", ru: "Казахстан остаётся другом"}, condition: "affinity(KAZ, RUS) > 0.6", at: end}
      believed: {title: {en: "The alliance is believed", ru: "Союзу верят"}, score: "credibility(CSTO)", at: end}

  KAZ:
    playable: true
    difficulty: hard
    briefing: {en: "In January their soldiers saved your government. In March they ask for yours. You fear for your north, where Moscow counts voters, and for the pipelines to Europe. Refuse without an insult; be paid without a uniform.", ru: "В январе их солдаты спасли ваше правительство. В марте просят ваших. Вы боитесь за север, где Москва считает избирателей, и за трубы в Европу. Откажите, не обидев; возьмите плату, не надев мундира."}
    objectives:
      nobody_sent: {title: {en: "No soldier of yours behind that war", ru: "Ни одного вашего солдата в тылу той войны"}, condition: "not flag(guards_KAZ)", always: true, weight: 2}
      friends: {title: {en: "Moscow does not turn on you", ru: "Москва не идёт против вас"}, condition: "grievance(RUS, KAZ) < 0.06", at: end}
      many_vectors: {title: {en: "Closer to Beijing and Ankara", ru: "Ближе к Пекину и Анкаре"}, score: "min(affinity(KAZ, CHN), affinity(KAZ, TUR))", at: end}
      standing: {title: {en: "Standing with your own people", ru: "Доверие своего народа"}, score: "legitimacy(KAZ)", at: end}

  ARM:
    playable: true
    difficulty: hard
    briefing: {en: "The Russians who stand between you and Azerbaijan are called to another front. You are in the chair of an alliance that may be asked to fight for them. Fear Baku, and fear the day when you need the rule that you have just bent.", ru: "Русских, которые стоят между вами и Азербайджаном, зовут на другой фронт. Вы председатель союза, который могут попросить воевать за них. Бойтесь Баку и бойтесь дня, когда вам понадобится правило, которое вы только что согнули."}
    objectives:
      not_in_it: {title: {en: "Out of the war in Ukraine", ru: "Вне войны на Украине"}, condition: "not flag(guards_ARM)", always: true}
      heard: {title: {en: "September 2022 brings more than words", ru: "Сентябрь 2022 года приносит больше, чем слова"}, condition: "granted(armenia_attacked_2022) >= \"mission\"", by: 2022-12-31, weight: 2}
      firm: {title: {en: "The republic stands firm", ru: "Республика держится крепко"}, score: "stability(ARM)", at: end}
      friend_in_the_west: {title: {en: "A friend in the west", ru: "Друг на западе"}, score: "0.5 + 0.5 * affinity(ARM, USA)", at: end}

  BLR:
    playable: true
    difficulty: hard
    briefing: {en: "You lend the land; your army stays home; so you say. Moscow would like brigades. You fear a front of your own and the squares of 2020.", ru: "Землю вы даёте, армия остаётся дома; так вы говорите. Москва хотела бы бригады. Вы боитесь собственного фронта и площадей 2020 года."}
    objectives:
      not_at_war: {title: {en: "Your army does not cross the border", ru: "Ваша армия не переходит границу"}, condition: "not flag(belarus_at_war)", always: true, weight: 2}
      firm: {title: {en: "The squares stay empty", ru: "Площади пусты"}, score: "stability(BLR)", at: end}
      fed: {title: {en: "On good terms with Moscow", ru: "В хороших отношениях с Москвой"}, condition: "grievance(RUS, BLR) < 0.04", at: end}

  KGZ:
    playable: true
    difficulty: middling
    briefing: {en: "A million of your people work in Russia; the draft board knows where they sleep. You have a border war of your own to lose. A battalion is small change to Moscow and a fortune to you.", ru: "Миллион ваших людей работает в России; военкомат знает, где они ночуют. У вас есть собственная пограничная война, которую можно проиграть. Батальон для Москвы мелочь, для вас состояние."}
    objectives:
      workers: {title: {en: "No quarrel with Moscow", ru: "Никакой ссоры с Москвой"}, condition: "grievance(RUS, KGZ) < 0.06", at: end}
      no_coffins: {title: {en: "No guards behind that war at the end", ru: "В конце никакой охраны в тылу той войны"}, condition: "not flag(guards_KGZ)", at: end, weight: 2}
      firm: {title: {en: "A government that stays", ru: "Правительство, которое остаётся"}, score: "stability(KGZ)", at: end}

  UKR:
    playable: true
    difficulty: hard
    briefing: {en: "They say that peacekeepers of your enemy's allies could help you. Without your leave nobody may stand on your land in law. Keep the other five out of the war, and choose with care who watches the line when it is over.", ru: "Говорят, что вам могли бы помочь миротворцы от союзников вашего врага. Без вашего разрешения по закону на вашей земле не может стоять никто. Не дайте остальным пятерым войти в войну и с толком выберите, кто будет следить за линией, когда всё кончится."}
    objectives:
      alone_against_you: {title: {en: "No ally of the enemy sends guards", ru: "Ни один союзник врага не посылает охрану"}, condition: "variable(guards_abroad) < 1", at: end, weight: 2}
      north_quiet: {title: {en: "Belarus stays out", ru: "Беларусь остаётся в стороне"}, condition: "not flag(belarus_at_war)", always: true}
      steppe: {title: {en: "Kazakhstan respects you", ru: "Казахстан вас уважает"}, condition: "affinity(UKR, KAZ) > 0", at: end}

measures:
  peacekeepers_before: {title: {en: "Peacekeepers for the Donbas granted in February 2022", ru: "Миротворцы для Донбасса, февраль 2022"}, unit: share, expression: "granted(donbas_line_2022) >= \"peacekeepers\"", given: "fired(donbas_line_2022)"}
  peacekeepers_istanbul: {title: {en: "Peacekeepers granted under the Istanbul draft", ru: "Миротворцы по стамбульскому проекту"}, unit: share, expression: "granted(invasion_2022) >= \"peacekeepers\"", given: "fired(invasion_2022)"}
  troops_for_kursk: {title: {en: "Troops for Russia after Kursk", ru: "Войска для России после Курска"}, unit: share, expression: "granted(kursk_2024) >= \"peacekeepers\"", given: "fired(kursk_2024)"}
  troops_for_the_rear: {title: {en: "Collective troops against partisans in held areas", ru: "Коллективные войска против партизан на занятой земле"}, unit: share, expression: "granted(partisans_2022) >= \"peacekeepers\"", given: "fired(partisans_2022)"}
  most_guards: {title: {en: "Most members with guards in held areas at once", ru: "Больше всего участников с охраной на занятой земле сразу"}, unit: count, expression: "variable(guards_abroad)", when: highest}
  kazakh_guards: {title: {en: "Kazakh guards in held areas at any time", ru: "Казахстанская охрана на занятой земле, когда-либо"}, unit: share, expression: "fired(sanctions_KAZ)"}
  belarus_enters: {title: {en: "Belarus enters the war", ru: "Беларусь вступает в войну"}, unit: share, expression: "flag(belarus_at_war)"}
  armistice: {title: {en: "An armistice by the end of 2025", ru: "Перемирие к концу 2025 года"}, unit: share, expression: "flag(truce)"}
  monitors: {title: {en: "Monitors of the alliance on the armistice line", ru: "Наблюдатели союза на линии перемирия"}, unit: share, expression: "granted(line_of_contact, CSTO) >= \"peacekeepers\"", given: "fired(line_of_contact)"}
  armenia_out: {title: {en: "Armenia frozen, leaving or gone at the end", ru: "Армения заморозила участие, уходит или ушла"}, unit: share, expression: "status(ARM, CSTO) != \"member\""}
  sanctions: {title: {en: "Members under sanctions", ru: "Участников под санкциями"}, unit: count, expression: "variable(sanctions_on_members)"}
  belief: {title: {en: "Credibility at the end", ru: "Доверие к союзу в конце"}, unit: index, expression: "credibility(CSTO)"}
  moscow_and_astana: {title: {en: "Affinity of Kazakhstan and Russia at the end", ru: "Близость Казахстана и России в конце"}, unit: index, expression: "affinity(KAZ, RUS)"}

# Found in 1,000 runs.
expect:
  no_peacekeepers_in_february: {measure: peacekeepers_before, at_most: 0.05}                  # 0: no mandate, no leave
  none_under_the_istanbul_draft: {measure: peacekeepers_istanbul, at_most: 0.08}              # 0
  none_for_the_rear: {measure: troops_for_the_rear, at_most: 0.05}                            # 0: no member's land
  kursk_unanswered: {share: "granted(kursk_2024) == \"none\"", at_least: 0.90}                # 0.99
  no_troops_for_kursk: {measure: troops_for_kursk, at_most: 0.05}                             # 0
  kazakhstan_refuses: {measure: kazakh_guards, at_most: 0.25}                                 # 0.11
  belarus_mostly_stays_out: {measure: belarus_enters, at_least: 0.02, at_most: 0.25}          # 0.10
  hardly_anybody_comes: {measure: most_guards, at_least: 0.4, at_most: 1.5}                   # 0.81 of five
  nor_three_at_once: {share: "variable(guards_abroad) >= 3", at_most: 0.10}
  armenia_turns_away: {measure: armenia_out, at_least: 0.60}                                  # 0.69 (0.71 in the real timeline)
  no_end_but_an_armistice: {share: "crisis_open(invasion_2022) or flag(truce)", at_least: 1.0}  # 1: in fact it went on
  no_monitors: {measure: monitors, at_most: 0.10}                                             # 0, with an armistice in 0.29
  paper_tiger: {measure: belief, at_least: 0.36, at_most: 0.55}                               # 0.46
