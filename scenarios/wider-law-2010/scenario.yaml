# yaml-language-server: $schema=../scenario.schema.json
# One thing changed: the treaty covers threats from within a month before Osh. The council still decides by consensus.
format: 2
id: wider-law-2010
title: {en: "June 2010 under the wider law", ru: "Июнь 2010 года при расширенном договоре"}
summary:
  en: "The amendments of December 2010 come in May. Everybody must still agree. Then Osh burns."
  ru: "Поправки декабря 2010 года приходят в мае. Согласны по-прежнему должны быть все. Потом горит Ош."
extends: real-timeline
remove: [events.amendments_2010]
replace: [expect]

briefing:
  en: "As the real timeline until the spring of 2010. Then the presidents, with Bishkek's April before their eyes, open the treaty to threats from within. How they vote stays as it was."
  ru: "Как в действительности до весны 2010 года. Затем президенты, помня бишкекский апрель, открывают договор для внутренних угроз. Голосуют по-прежнему."
events:
  new_law_2012: {requires: "fired(wider_law_2010)"}  # this law has to be ratified too, on the same day
  wider_law_2010:
    title: {en: "Amended in May 2010: threats to stability, by consensus", ru: "Поправки в мае 2010 года: угрозы изнутри, решения консенсусом"}
    at: 2010-05-08
    requires: "in_force(CSTO)"
    do:
      - amend:
          organisation: CSTO
          set:
            in_case_of: {revolt: force, terror: force}
            votes: {use_of_force: {binds: willing}, aid: {binds: willing}, statement: {binds: willing}}
            days: 1
            session_month: 12
      - shift: {grievance_with: [UZB, CSTO], by: 0.10}
    source: "half of the change in ballot-2010, which names its sources; which half does the work is the question of this world"
measures:
  osh_troops: {title: {en: "Troops of the alliance for Osh", ru: "Войска союза для Оша"}, unit: share, expression: "granted(kyrgyz_june_2010, CSTO) >= \"peacekeepers\"", given: "fired(kyrgyz_june_2010)"}
  kyrgyz_bitterness_2011: {title: {en: "Kyrgyzstan's disappointment at the end of 2011", ru: "Обида Кыргызстана в конце 2011 года"}, unit: index, expression: "grievance_with(KGZ, CSTO)", when: 2011-12-31}

expect:
  osh_gets_troops: {measure: osh_troops, at_least: 0.5}
  kyrgyzstan_less_bitter: {measure: kyrgyz_bitterness_2011, at_most: 0.25}
