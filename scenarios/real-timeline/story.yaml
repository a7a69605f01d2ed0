# yaml-language-server: $schema=../scenario.schema.json
# What those who play are after, what each run leaves as numbers, and the story as a test: the shares that history's own simulation gives.
# The shares named beside the expectations were found in 1,000 runs; the bounds are older, and leave a margin for tuning.

briefing:
  en: "One state has become fifteen, and six of them sign a treaty: an attack on one is an attack on all. You govern one of them for thirty-two years. The crises come as they came. Who asks, who votes how, who sends whom and who stays is yours and theirs."
  ru: "Из одного государства стало пятнадцать, и шесть из них подписывают договор: нападение на одного есть нападение на всех. Вы правите одним из них тридцать два года. Кризисы приходят, как приходили. Кто просит, кто как голосует, кто кого посылает и кто остаётся, решаете вы и они."

states:

  RUS:
    difficulty: easy
    briefing: {en: "You lead: half the budget is yours, most of the lift, and every pair of eyes. Members who are refused remember you, not the article that refused them. Keep them in without buying each vote twice.", ru: "Вы ведёте: половина бюджета ваша, почти вся авиация ваша, и все смотрят на вас. Тот, кому отказали, запомнит вас, а не статью, по которой отказано. Удержите их, не покупая каждый голос дважды."}
    objectives:
      six_in: {title: {en: "Six members at the end", ru: "Шесть членов в конце"}, condition: "members(CSTO) >= 6", at: end, weight: 2}
      believed: {title: {en: "The alliance is believed", ru: "Союзу верят"}, score: "credibility(CSTO)", at: end}
      no_rival_base: {title: {en: "Armenia does not turn away", ru: "Армения не отворачивается"}, condition: "status(ARM, CSTO) == \"member\"", at: end}
      tashkent_back: {title: {en: "Uzbekistan a member at the end", ru: "Узбекистан в союзе в конце"}, condition: "member(UZB, CSTO)", at: end}

  ARM:
    difficulty: hard
    briefing: {en: "Two borders are closed and a third is a front. You joined for Article 4; the land you fear for most is not covered by it. Make the alliance care about you before the day comes, or find someone else in time.", ru: "Две границы закрыты, третья - фронт. Вы вступили ради Статьи 4, но земля, за которую вы боитесь больше всего, под неё не подпадает. Заставьте союз думать о вас до того, как придёт этот день, или вовремя найдите другого."}
    objectives:
      heard_in_2022: {title: {en: "Autumn 2022 brings more than words", ru: "Осень 2022 года приносит больше, чем слова"}, condition: "granted(armenia_sept_2022) >= \"mission\"", by: 2022-12-31, weight: 2}
      believed: {title: {en: "Azerbaijan has to reckon with the alliance", ru: "Азербайджану приходится считаться с союзом"}, score: "credibility(CSTO)", at: 2020-09-26}
      in_good_faith: {title: {en: "Still a member, and no bitterness left", ru: "Всё ещё в союзе, и обиды не осталось"}, condition: "status(ARM, CSTO) == \"member\" and grievance_with(ARM, CSTO) < 0.15", at: end, weight: 2}

  KAZ:
    difficulty: middling
    briefing: {en: "A long border to the north, another to the east, and friends in each direction. Be a good ally without becoming anyone's province; and one January you may need them all.", ru: "Длинная граница на севере, ещё одна на востоке и друзья с каждой стороны. Будьте хорошим союзником, не становясь ничьей провинцией; а в одном январе вам могут понадобиться все."}
    objectives:
      order_restored: {title: {en: "January 2022 brings troops", ru: "В январе 2022 года приходят войска"}, condition: "granted(kazakhstan_2022) >= \"peacekeepers\"", by: 2022-12-31, weight: 2}
      own_support: {title: {en: "The alliance has friends at home", ru: "У союза есть друзья дома"}, condition: "opinion(KAZ, CSTO) > 0.55", at: end}
      own_people: {title: {en: "Standing with your own people", ru: "Доверие своего народа"}, score: "legitimacy(KAZ)", at: 2022-12-31}
      in: {title: {en: "A member throughout", ru: "Всё время в союзе"}, condition: "member(KAZ, CSTO) or year < 1994", always: true}

  KGZ:
    difficulty: hard
    briefing: {en: "A small state with a long memory of revolts, two foreign air bases to let and fighters in the passes. In 1999, in 2010, in 2021 and 2022 you will want help. The law will say that some of it is your own affair.", ru: "Малое государство с долгой памятью о бунтах, две чужие авиабазы и боевики на перевалах. В 1999, 2010, 2021 и 2022 годах вам понадобится помощь. Закон скажет, что часть этого - ваше внутреннее дело."}
    objectives:
      helped_in_2010: {title: {en: "Osh 2010: material aid at least", ru: "Ош 2010: хотя бы материальная помощь"}, condition: "granted(kyrgyz_june_2010) >= \"material_aid\"", by: 2010-12-31, weight: 2}
      batken_1999: {title: {en: "Batken 1999: material aid at least", ru: "Баткен 1999: хотя бы материальная помощь"}, condition: "granted(batken_1999) >= \"material_aid\"", by: 1999-12-31}
      tajik_border: {title: {en: "Tajik border, 2021 and 2022: heard at least once", ru: "Таджикская граница, 2021 и 2022: услышаны хотя бы раз"}, condition: "granted(kyrgyz_tajik_2021) >= \"mission\" or granted(kyrgyz_tajik_sept_2022) >= \"mission\"", by: 2022-12-31, weight: 2}
      good_terms: {title: {en: "A member without bitterness", ru: "Член союза без обиды"}, condition: "member(KGZ, CSTO) and grievance_with(KGZ, CSTO) < 0.1", at: end}

  BLR:
    difficulty: middling
    briefing: {en: "Moscow pays for your gas and wants to be thanked. Quarrel about milk, boycott a summit, come back: you are indispensable as long as you are not swallowed.", ru: "Москва платит за ваш газ и хочет благодарности. Ссорьтесь из-за молока, пропускайте саммиты, возвращайтесь: вы незаменимы, пока вас не проглотили."}
    objectives:
      own_master: {title: {en: "Your army stays out of other people's wars", ru: "Ваша армия не участвует в чужих войнах"}, condition: "troops_abroad(BLR) < 1000 and engaged(BLR) < 0.2", always: true}
      fed: {title: {en: "An ally on good terms with Moscow", ru: "Союзник в хороших отношениях с Москвой"}, condition: "member(BLR, CSTO) and grievance(BLR, RUS) < 0.05", at: end}
      word_counts: {title: {en: "A word that counts among the members", ru: "Слово, которое среди членов чего-то стоит"}, score: "reputation(BLR)", at: end}

  TJK:
    difficulty: hard
    briefing: {en: "You begin in a civil war, with an Afghan border and a Russian division on your soil. Everything that helps you also stays.", ru: "Вы начинаете с гражданской войны, афганской границы и российской дивизии на своей земле. Всё, что вам помогает, ещё и остаётся."}
    objectives:
      guarded: {title: {en: "Peacekeepers in the civil war", ru: "Миротворцы в гражданской войне"}, condition: "granted(tajik_civil_war) >= \"peacekeepers\"", by: 1993-12-31, weight: 2}
      rasht: {title: {en: "Rasht 2010: material aid at least", ru: "Рашт 2010: хотя бы материальная помощь"}, condition: "granted(rasht_2010) >= \"material_aid\"", by: 2010-12-31}
      border: {title: {en: "Help against the Taliban in 2021", ru: "Помощь против талибов в 2021 году"}, condition: "granted(tajik_afghan_2021) >= \"mission\"", by: 2021-12-31}
      not_in_debt: {title: {en: "Not in Moscow's debt", ru: "Не в долгу у Москвы"}, score: "1 - 5 * debt(TJK, RUS)", at: end}

measures:
  members_2000: {title: {en: "Members at the end of 2000", ru: "Членов в конце 2000 года"}, unit: count, expression: "members(CSTO)", when: 2000-12-31}
  uzbekistan_2000: {title: {en: "Uzbekistan a member at the end of 2000", ru: "Узбекистан в союзе в конце 2000 года"}, unit: share, expression: "member(UZB, CSTO)", when: 2000-12-31}
  georgia_2000: {title: {en: "Georgia a member at the end of 2000", ru: "Грузия в союзе в конце 2000 года"}, unit: share, expression: "member(GEO, CSTO)", when: 2000-12-31}
  azerbaijan_2000: {title: {en: "Azerbaijan a member at the end of 2000", ru: "Азербайджан в союзе в конце 2000 года"}, unit: share, expression: "member(AZE, CSTO)", when: 2000-12-31}
  troops_to_osh: {title: {en: "Troops of the alliance for Osh, June 2010", ru: "Войска союза для Оша, июнь 2010"}, unit: share, expression: "granted(kyrgyz_june_2010, CSTO) >= \"peacekeepers\"", given: "fired(kyrgyz_june_2010)"}
  troops_to_almaty: {title: {en: "Troops of the alliance for Kazakhstan, January 2022", ru: "Войска союза для Казахстана, январь 2022"}, unit: share, expression: "granted(kazakhstan_2022, CSTO) >= \"peacekeepers\"", given: "fired(kazakhstan_2022)"}
  more_than_words_2022: {title: {en: "More than words for Armenia, September 2022", ru: "Больше, чем слова, для Армении, сентябрь 2022"}, unit: share, definition: {en: "a mission or more was granted", ru: "предоставлена миссия или больше"}, expression: "granted(armenia_sept_2022) >= \"mission\"", given: "fired(armenia_sept_2022)"}
  credibility_2021: {title: {en: "Credibility before January 2022", ru: "Доверие к союзу перед январём 2022"}, unit: index, expression: "credibility(CSTO)", when: 2021-12-31}
  credibility_mean: {title: {en: "Credibility, mean over all weeks", ru: "Доверие к союзу, среднее по неделям"}, unit: index, expression: "credibility(CSTO)", when: mean}
  armenian_support_2024: {title: {en: "Support in Armenia at the poll of July 2024", ru: "Поддержка в Армении в июле 2024"}, unit: share, definition: {en: "polled: 16.9 percent for membership", ru: "по опросу 16,9 % за членство"}, expression: "opinion(ARM, CSTO)", when: 2024-07-06}
  armenian_bitterness: {title: {en: "Armenia's disappointment with the alliance at the end", ru: "Обида Армении на союз в конце"}, unit: index, expression: "grievance_with(ARM, CSTO)"}

expect:
  almaty_sends: {title: {en: "January 2022 brings troops", ru: "Январь 2022 года приводит войска"}, measure: troops_to_almaty, at_least: 0.50, because: {en: "found 0.82: asked for in 0.84, and seldom refused", ru: "найдено 0,82"}}
  osh_alone: {title: {en: "June 2010 brings no troops", ru: "Июнь 2010 года не приводит войск"}, measure: troops_to_osh, at_most: 0.03, because: {en: "found 0; the law calls it a domestic affair", ru: "найдено 0; по закону это внутреннее дело"}}
  osh_aid: {title: {en: "but material aid", ru: "но материальную помощь"}, share: "granted(kyrgyz_june_2010) == \"material_aid\"", at_least: 0.30, because: {en: "found 0.35; else words: somebody has to pay", ru: "найдено 0,44; иначе слова: кто-то должен платить"}}
  mission_for_armenia: {title: {en: "September 2022: whoever asked mostly gets a mission", ru: "Сентябрь 2022 года: попросивший чаще всего получает миссию"}, share: "granted(armenia_sept_2022) == \"mission\"", given: "granted(armenia_sept_2022) >= \"consultation\"", at_least: 0.5, at_most: 0.92, because: {en: "found 0.71; aid for which nobody pays is none", ru: "найдено 0,71"}}
  no_troops_for_armenia: {title: {en: "and never troops", ru: "и никогда войска"}, share: "granted(armenia_sept_2022) >= \"peacekeepers\"", at_most: 0.02}
  uzbekistan_drops_out: {title: {en: "Uzbekistan is out by the end of 2000", ru: "Узбекистан вне союза к концу 2000 года"}, measure: uzbekistan_2000, at_most: 0.40, because: {en: "found 0.03", ru: "найдено 0,03"}}
  georgia_drops_out: {title: {en: "so is Georgia", ru: "и Грузия"}, measure: georgia_2000, at_most: 0.48, because: {en: "found 0.08", ru: "найдено 0,08"}}
  azerbaijan_drops_out: {title: {en: "and Azerbaijan", ru: "и Азербайджан"}, measure: azerbaijan_2000, at_most: 0.58, because: {en: "found 0.01", ru: "найдено 0,01"}}
  the_others_stay: {title: {en: "Kazakhstan, Belarus, Kyrgyzstan and Tajikistan are in at the end", ru: "Казахстан, Беларусь, Кыргызстан и Таджикистан в союзе в конце"}, share: "member(KAZ, CSTO) and member(BLR, CSTO) and member(KGZ, CSTO) and member(TJK, CSTO)", at_least: 0.80}
  armenia_cools: {title: {en: "Armenia's part is frozen, or it is on its way out", ru: "Участие Армении заморожено или она уходит"}, share: "status(ARM, CSTO) != \"member\"", at_least: 0.42, because: {en: "found 0.71", ru: "найдено 0,71"}}
  armenians_turn_away: {title: {en: "Support in Armenia falls to a fifth or a quarter", ru: "Поддержка в Армении падает до четверти или пятой части"}, measure: armenian_support_2024, at_least: 0.12, at_most: 0.34, because: {en: "found 0.21; polled 0.169", ru: "найдено 0,21; по опросу 0,169"}}
  kursk_unanswered: {title: {en: "Kursk: words at most", ru: "Курск: в лучшем случае слова"}, share: "granted(kursk_2024) < \"mission\"", at_least: 0.90}
  donbas_without_mandate: {title: {en: "No peacekeepers in the Donbas", ru: "Миротворцев в Донбассе нет"}, share: "granted(donbas_2022) >= \"peacekeepers\"", at_most: 0.03}
