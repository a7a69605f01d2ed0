# yaml-language-server: $schema=../scenario.schema.json
# Cards for events that a game reaches late, or only when it goes on beyond its two years.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  osh-has-burned-for-two-nights:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    comes: 2010-06-13
    when: "crisis_open(kyrgyz_june_2010) and member(KGZ, CSTO) and member(RUS, CSTO)"
    place: Osh
    speaker: {office: commander}
    title: {en: "Osh is burning", ru: "Ош горит"}
    text:
      en: "Mobs are killing Uzbeks in southern Kyrgyzstan, and its interim president asks you for troops. The treaty covers only attacks from outside. Your paratroopers could be there in six hours, without the council, and Uzbekistan would object."
      ru: "На юге Кыргызстана толпы убивают узбеков, и временный президент просит у вас войск. Договор покрывает только нападения извне. Ваш десант может быть там через шесть часов, без совета, и Узбекистан будет против."
    stake: {en: "Lives, and a precedent", ru: "Жизни и прецедент"}
    answers:
      paratroopers:
        title: {en: "Send paratroopers without the council", ru: "Послать десант без совета"}
        act: arms
        costs: {treasury: 2}
        works:
          says: {en: "1,500 Russians join the police. Bishkek owes you; Tashkent is closer to leaving the alliance.", ru: "К милиции присоединяются 1500 россиян. Бишкек вам обязан; Ташкент ближе к выходу из союза."}
          home: -2
          do:
            - enlist: {of: kyrgyz_june_2010, men: 1500}
            - shift: {debt: [KGZ, RUS], by: 0.3}
            - shift: {grievance: [UZB, RUS], by: 0.2}
            - shift: {grievance_with: [UZB, CSTO], by: 0.15}
            - shift: {cohesion: CSTO, by: -0.04}
      clause:
        title: {en: "Propose troops for internal crises", ru: "Предложить войска для внутренних кризисов"}
        when: "not troops_allowed(CSTO, revolt)"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Tashkent dislikes it.", ru: "Ваша поправка внесена в совет. Ташкенту она не нравится."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {in_case_of: {revolt: force}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.1}
      lawyers:
        title: {en: "Call it an internal affair", ru: "Назвать это внутренним делом"}
        act: talk
        works:
          says: {en: "Bishkek thinks less of the alliance, and so do others.", ru: "Бишкек хуже думает о союзе, и не он один."}
          do:
            - shift: {grievance_with: [KGZ, CSTO], by: 0.1}
            - shift: {credibility: CSTO, by: -0.03}
    leave: {says: {en: "Ministers will call it an internal affair.", ru: "Министры решат назвать это внутренним делом."}, answer: lawyers}

  men-without-badges:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [RUS]
    calls: threat
    comes: 2014-02-26
    when: "fired(maidan_2014) and not fired(crimea_2014) and affinity(RUS, UKR) < 0.6"
    place: Sevastopol
    speaker: {office: chief of staff, line: {en: "They have no badges. They are very polite.", ru: "Опознавательных знаков нет. Они очень вежливы."}}
    title: {en: "Crimea", ru: "Крым"}
    text:
      en: "Ukraine's president has fled, and your general has a plan to seize Crimea with unmarked troops. It would be wildly popular at home. In 1994 you guaranteed Ukraine's borders, and every ally with Russian speakers will think of its own."
      ru: "Президент Украины бежал, и у вашего генерала есть план захвата Крыма войсками без знаков различия. Дома это вызовет восторг. В 1994 году вы гарантировали границы Украины, и каждый союзник с русскоязычными подумает о своих."
    stake: {en: "A peninsula, and everybody's trust", ru: "Полуостров и всеобщее доверие"}
    answers:
      go:
        title: {en: "Approve the plan", ru: "Утвердить план"}
        act: arms
        works:
          says: {en: "You have approved the plan. Kazakhstan and Belarus are afraid of you.", ru: "Вы утвердили план. Казахстан и Беларусь вас боятся."}
          home: 10
          do:
            - shift: {boldness: RUS, by: 0.1}
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {grievance: [BLR, RUS], by: 0.1}
      harbour:
        title: {en: "Keep the troops in their base", ru: "Оставить войска на базе"}
        act: talk
        works:
          says: {en: "Crimea stays Ukrainian. Your nationalists will not forgive you.", ru: "Крым остаётся украинским. Ваши националисты вам не простят."}
          home: -8
          do:
            - set: {flag: no-walk-in-crimea, to: true}
            - shift: {affinity: [RUS, UKR], by: 0.1}
    leave: {says: {en: "Ministers will approve the plan.", ru: "Министры решат утвердить план."}, answer: go}

  a-peninsula-in-new-york:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [BLR, KAZ, KGZ, UZB, ARM, TJK]
    calls: trust
    comes: 2014-03-27
    when: "fired(sevastopol_2014)"
    place: capital
    speaker: {office: ambassador}
    title: {en: "A vote on Crimea", ru: "Голосование по Крыму"}
    text:
      en: "Russia has annexed Crimea, and the UN General Assembly is voting on whose it is. You have a border that somebody could redraw, and you need Moscow's goodwill."
      ru: "Россия аннексировала Крым, и Генассамблея ООН голосует о том, чей он. У вас тоже есть граница, которую кто-то может перекроить, и вам нужно расположение Москвы."
    stake: {en: "Moscow's favour, or the rule on borders", ru: "Милость Москвы или нерушимость границ"}
    answers:
      red:
        title: {en: "Vote with Russia", ru: "Голосовать вместе с Россией"}
        act: pledge
        works:
          says: {en: "Moscow owes you. Washington and Kyiv are colder.", ru: "Москва вам обязана. Вашингтон и Киев охладели."}
          home: -2
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.12, lasting: true}
            - shift: {affinity: [me, UKR], by: -0.2, lasting: true}
      yellow:
        title: {en: "Abstain", ru: "Воздержаться"}
        act: talk
        works:
          says: {en: "Moscow is a little disappointed.", ru: "Москва слегка разочарована."}
          do:
            - shift: {grievance: [RUS, me], by: 0.05}
      green:
        title: {en: "Vote for Ukraine's borders", ru: "Голосовать за границы Украины"}
        act: law
        costs: {influence: 1}
        works:
          says: {en: "Washington and Kyiv are warmer. Moscow resents it deeply.", ru: "Вашингтон и Киев потеплели. Москва глубоко обижена."}
          home: 2
          do:
            - shift: {grievance: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: 0.15, lasting: true}
            - shift: {affinity: [me, UKR], by: 0.2}
    leave: {says: {en: "Ministers will abstain.", ru: "Министры решат воздержаться."}, answer: yellow}

  the-fleet-stays-a-tenant:
    bookmark: five-days-in-august
    also: [four-nights-in-june, six-signatures]
    seats: [RUS]
    calls: trust
    comes: 2014-03-18
    when: "flag(no-walk-in-crimea)"
    place: Sevastopol
    speaker: {office: foreign minister}
    title: {en: "The fleet stays a tenant", ru: "Флот остаётся арендатором"}
    text:
      en: "Crimea is still Ukrainian, and Kyiv's new government has not forgotten how close it came. The ministry sees a chance to buy some goodwill. Your hawks want the gas price raised instead."
      ru: "Крым остался украинским, и новое правительство в Киеве помнит, как близко всё было. МИД видит шанс купить немного доверия. Ястребы требуют вместо этого поднять цену на газ."
    stake: {en: "A neighbour's goodwill", ru: "Расположение соседа"}
    answers:
      discount:
        title: {en: "Keep the gas discount", ru: "Сохранить скидку на газ"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "Relations with Kyiv improve, and it depends on you more.", ru: "Отношения с Киевом лучше, и он сильнее зависит от вас."}
          home: -3
          do: [{shift: {affinity: [RUS, UKR], by: 0.15, lasting: true}}, {shift: {dependence: [UKR, RUS], by: 0.08, lasting: true}}]
      market:
        title: {en: "Charge the market price", ru: "Брать рыночную цену"}
        act: money
        costs: {treasury: -1}
        works:
          says: {en: "Kyiv resents you and depends on you less.", ru: "Киев обижен и меньше зависит от вас."}
          home: 3
          do: [{shift: {grievance: [UKR, RUS], by: 0.15}}, {shift: {dependence: [UKR, RUS], by: -0.08, lasting: true}}]
    leave: {says: {en: "You leave the price as it is.", ru: "Вы оставляете цену прежней."}}

  an-ambush-in-rasht:
    bookmark: four-nights-in-june
    seats: [RUS]
    calls: trust
    comes: 2010-09-21
    when: "crisis_open(rasht_2010) and member(TJK, CSTO)"
    whom: TJK
    place: Dushanbe
    speaker: {office: commander}
    title: {en: "An ambush in Rasht", ru: "Засада в Раште"}
    text:
      en: "Armed groups are fighting the Tajik army in the Rasht Valley. Your largest base abroad is a day's drive away. You can help Dushanbe now, or let it feel how much it needs you."
      ru: "В Раштской долине вооружённые группы воюют с таджикской армией. Ваша крупнейшая база за рубежом в дне пути. Можно помочь Душанбе сейчас или дать ему почувствовать, как вы ему нужны."
    stake: {en: "An ally's gratitude or its need", ru: "Благодарность союзника или его нужда"}
    answers:
      supply:
        title: {en: "Send spares and instructors", ru: "Послать запчасти и инструкторов"}
        act: aid
        costs: {treasury: 1}
        works:
          says: {en: "Tajikistan's army is readier, and Dushanbe owes you a favour.", ru: "Армия Таджикистана готова лучше, и Душанбе у вас в долгу."}
          do: [{shift: {readiness: TJK, by: 0.05}}, {shift: {debt: [TJK, RUS], by: 0.15}}]
      wait:
        title: {en: "Let Dushanbe ask twice", ru: "Пусть Душанбе попросит дважды"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Dushanbe depends on you more, and resents it.", ru: "Душанбе сильнее зависит от вас и обижен этим."}
          do: [{shift: {dependence: [TJK, RUS], by: 0.05, lasting: true}}, {shift: {grievance: [TJK, RUS], by: 0.1}}]
    leave: {says: {en: "You treat it as a domestic matter.", ru: "Вы считаете это внутренним делом."}}

  the-last-day-of-karabakh:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS]
    calls: trust
    comes: 2023-09-20
    when: "fired(karabakh_2023) and member(ARM, CSTO)"
    whom: ARM
    place: Yerevan
    speaker: {office: foreign minister}
    title: {en: "Baku strikes in Karabakh", ru: "Баку наносит удар в Карабахе"}
    text:
      en: "Azerbaijan has attacked Nagorno-Karabakh. The treaty does not cover it, but every Armenian is watching what Moscow says. So is Baku."
      ru: "Азербайджан напал на Нагорный Карабах. Договор на него не распространяется, но вся Армения ждёт, что скажет Москва. Баку тоже ждёт."
    stake: {en: "Yerevan or Baku", ru: "Ереван или Баку"}
    answers:
      condemn:
        title: {en: "Condemn Baku in public", ru: "Публично осудить Баку"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Armenia resents the alliance less. Relations with Baku suffer.", ru: "Армения меньше обижена на союз. Отношения с Баку хуже."}
          do: [{shift: {grievance_with: [ARM, CSTO], by: -0.1}}, {shift: {affinity: [RUS, AZE], by: -0.15, lasting: true}}]
      blame:
        title: {en: "Blame Yerevan's government", ru: "Обвинить власти Еревана"}
        act: talk
        works:
          says: {en: "Baku is pleased. Armenia resents you and the alliance.", ru: "Баку доволен. Армения обижена на вас и на союз."}
          do:
            - shift: {affinity: [RUS, AZE], by: 0.08}
            - shift: {grievance: [ARM, RUS], by: 0.2}
            - shift: {grievance_with: [ARM, CSTO], by: 0.1}
    leave: {says: {en: "Moscow calls on both sides to stop.", ru: "Москва призывает обе стороны остановиться."}}
