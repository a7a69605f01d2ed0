# yaml-language-server: $schema=../scenario.schema.json
# Where a game starts: Kazakhstan, on the first day of the war next door.

bookmarks:
  behind-the-war:
    day: 2022-02-24
    until: 2024-01-31
    title: {en: "Behind the War", ru: "За спиной войны"}
    line: {en: "The front is elsewhere. The coffins are not.", ru: "Фронт не здесь. Гробы здесь."}
    story: {en: "Five weeks ago your ally's soldiers guarded your power stations and went home on time. This morning they are in Ukraine. Moscow has not asked you for anything yet. It has asked when you would be at home.", ru: "Пять недель назад солдаты союзника охраняли ваши электростанции и ушли вовремя. Сегодня утром они в Украине. Москва вас пока ни о чём не просила. Она спросила, когда вы будете дома."}
    scene: drones
    heat: 3
    places:
      Petropavl: [69.14, 54.87]
      Atyrau: [51.88, 47.11]
      Uralsk: [51.37, 51.23]
    seats:
      KAZ:
        line: {en: "They came when you called. Now the phone rings.", ru: "Они пришли на ваш зов. Теперь звонят вам."}
        office: president
        aims:
          soldiers:
            title: {en: "No soldier of yours in their war", ru: "Ни одного вашего солдата на их войне"}
            text: {en: "You send no guards to Ukraine and no contingent to Russia.", ru: "Вы не посылаете ни охрану на Украину, ни контингент в Россию."}
            condition: 'not flag(guards_KAZ) and troops_sent(KAZ, RUS) < 1'
            day: 2024-01-31
            always: true
            won: {en: "Your army spent the war on exercises, at home.", ru: "Ваша армия провела войну на учениях, дома."}
            lost: {en: "Your soldiers went. The word used was \"guards\".", ru: "Ваши солдаты поехали. Это назвали словом «охрана»."}
            headline: {en: "Nobody went", ru: "Никто не поехал"}
            missed: {en: "They were called guards", ru: "Это назвали охраной"}
          shops:
            title: {en: "The alliance stays out of the war", ru: "Союз остаётся вне войны"}
            text: {en: "The council grants no troops for Belgorod or against partisans, and at most one ally sends guards.", ru: "Совет не даёт войск для Белгорода и против партизан, а охрану шлёт не больше одного союзника."}
            condition: 'granted(belgorod_2023) < "peacekeepers" and granted(partisans_2022) < "peacekeepers" and variable(guards_abroad) < 2'
            day: 2024-01-31
            won: {en: "It remained Moscow's war, and never became the alliance's.", ru: "Война осталась войной Москвы и не стала войной союза."}
            lost: {en: "The war has the alliance's name on it, and yours is in the alliance's.", ru: "На войне стоит имя союза, а в союзе стоит ваше."}
          ally:
            title: {en: "An ally, and not an offender", ru: "Союзник, а не обидчик"}
            text: {en: "You are a full member, and Russia's grievance is below 0.06.", ru: "Вы полноправный член союза, а обида России ниже 0,06."}
            condition: 'status(KAZ, CSTO) == "member" and grievance(RUS, KAZ) < 0.06'
            day: 2024-01-31
            won: {en: "Moscow still sends a card at New Year.", ru: "Москва по-прежнему присылает открытку к Новому году."}
            lost: {en: "Moscow's television has begun to discuss your northern provinces.", ru: "Московское телевидение принялось обсуждать ваши северные области."}
