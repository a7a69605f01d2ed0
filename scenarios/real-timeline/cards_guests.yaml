# yaml-language-server: $schema=../scenario.schema.json
# Cards that follow a fight in which allied troops took part.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  the-guests-have-packed:
    bookmark: bloody-january
    seats: [KAZ]
    calls: home
    after_fight: true
    when: "member(KAZ, CSTO)"
    once: true
    place: Almaty
    speaker: {office: commander, of: RUS, line: {en: "We can go on Thursday. We can also stay.", ru: "Можем уехать в четверг. Можем и остаться."}}
    title: {en: "Your guests have packed", ru: "Ваши гости собрались"}
    text:
      en: "The streets are quiet, and allied soldiers still guard your airport and bakeries. If they stay, they will help in the next fight, and every week your people will ask who governs. Their general can be gone by Thursday."
      ru: "На улицах тихо, а союзные солдаты всё ещё охраняют ваш аэропорт и хлебозаводы. Если они останутся, то помогут в следующем бою, а люди каждую неделю будут спрашивать, кто здесь правит. Их генерал может уехать к четвергу."
    stake: {en: "Safety, or being master in your house", ru: "Безопасность или власть в своём доме"}
    answers:
      airport:
        title: {en: "Pay their bill, and hold a farewell parade", ru: "Оплатить счёт и устроить прощальный парад"}
        act: talk
        costs: {treasury: 2}
        works:
          says: {en: "They are asked to leave, with flowers. You owe Moscow a little less.", ru: "Их провожают с цветами. Вы должны Москве немного меньше."}
          home: 2
          do:
            - guests: {in: KAZ, do: leave}
            - shift: {debt: [KAZ, RUS], by: -0.1}
            - shift: {opinion: [KAZ, CSTO], by: 0.05}
      stay:
        title: {en: "Ask them to stay out their mandate", ru: "Просить остаться до конца мандата"}
        act: pledge
        works:
          says: {en: "They stay. The country is steadier, and you depend more on Russia.", ru: "Они остаются. Страна устойчивее, а вы больше зависите от России."}
          home: -5
          do:
            - guests: {in: KAZ, do: stay}
            - shift: {dependence: [KAZ, RUS], by: 0.08}
            - shift: {stability: KAZ, by: 0.05}
      tonight:
        title: {en: "Send them home tonight", ru: "Отправить их домой сегодня же"}
        act: home
        works:
          says: {en: "They are told to leave. Your people cheer, and Moscow resents it.", ru: "Им велено уезжать. Граждане рады, Москва обижена."}
          home: 6
          do:
            - guests: {in: KAZ, do: leave}
            - shift: {grievance: [RUS, KAZ], by: 0.15}
    leave: {says: {en: "Ministers will pay their bill, and hold a farewell parade.", ru: "Министры решат оплатить счёт и устроить прощальный парад."}, answer: airport}

  the-guests-of-osh:
    bookmark: four-nights-in-june
    seats: [KGZ]
    calls: home
    after_fight: true
    when: "member(KGZ, CSTO)"
    once: true
    place: Osh
    speaker: {office: commander, of: RUS, line: {en: "The old women bring us apricots. Both sorts.", ru: "Старухи носят нам абрикосы. И те и другие."}}
    title: {en: "Soldiers between two streets", ru: "Солдаты между двумя улицами"}
    text:
      en: "The killing has stopped, and allied soldiers stand between the Kyrgyz and Uzbek quarters. The Uzbeks do not trust your police. Nationalists in Bishkek want the foreigners out before the election."
      ru: "Убийства прекратились, и союзные солдаты стоят между кыргызскими и узбекскими кварталами. Узбеки не верят вашей милиции. Националисты в Бишкеке требуют убрать иностранцев до выборов."
    stake: {en: "Calm in the south, or votes in the north", ru: "Покой на юге или голоса на севере"}
    answers:
      stay:
        title: {en: "Ask them to stay out their mandate", ru: "Просить остаться до конца мандата"}
        act: pledge
        works:
          says: {en: "They stay. The south is calmer and Tashkent relieved. You depend more on Russia.", ru: "Они остаются. На юге спокойнее, Ташкент доволен. Вы больше зависите от России."}
          home: -5
          do:
            - guests: {in: KGZ, do: stay}
            - shift: {dependence: [KGZ, RUS], by: 0.05}
            - shift: {stability: KGZ, by: 0.05}
            - shift: {affinity: [KGZ, UZB], by: 0.08}
      tonight:
        title: {en: "Send them home", ru: "Отправить их домой"}
        act: home
        works:
          says: {en: "They are asked to leave. Bishkek applauds; the south and Tashkent do not.", ru: "Их просят уехать. Бишкек аплодирует, а юг и Ташкент нет."}
          home: 5
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {stability: KGZ, by: -0.03}
            - shift: {grievance: [UZB, KGZ], by: 0.1}
    leave: {says: {en: "Ministers will send them home.", ru: "Министры решат отправить их домой."}, answer: tonight}

  the-guests-of-batken:
    bookmark: who-renews
    seats: [KGZ]
    calls: threat
    after_fight: true
    when: "member(KGZ, CSTO)"
    once: true
    place: Batken
    speaker: {office: commander, of: RUS, line: {en: "Snow closes the passes in three weeks. Us in, or out.", ru: "Снег закроет перевалы через три недели. С нами или без."}}
    title: {en: "Allies on the passes", ru: "Союзники на перевалах"}
    text:
      en: "The raiders are gone, but they may be back when the snow melts. Allied troops could hold the passes until their mandate ends, if you feed them. Or you could use the winter to train your own."
      ru: "Боевики ушли, но могут вернуться, когда сойдёт снег. Союзные войска могли бы держать перевалы до конца мандата, если вы будете их кормить. А можно за зиму обучить своих."
    stake: {en: "Who meets the next raid", ru: "Кто встретит следующий набег"}
    answers:
      stay:
        title: {en: "Ask them to stay", ru: "Просить их остаться"}
        act: pledge
        costs: {treasury: 1}
        works:
          says: {en: "They stay. You depend more on Russia.", ru: "Они остаются. Вы больше зависите от России."}
          home: -2
          do:
            - guests: {in: KGZ, do: stay}
            - shift: {dependence: [KGZ, RUS], by: 0.05}
      own:
        title: {en: "Send them home, and train your own", ru: "Отправить их домой и обучить своих"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "They are asked to leave. Your own army is readier.", ru: "Их просят уехать. Ваша армия готова лучше."}
          home: 2
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {readiness: KGZ, by: 0.08}
      down:
        title: {en: "Send them home, and hope", ru: "Отправить их домой и надеяться"}
        act: talk
        works:
          says: {en: "They are asked to leave. The empty passes are noticed in Afghanistan.", ru: "Их просят уехать. Пустые перевалы заметили в Афганистане."}
          do:
            - guests: {in: KGZ, do: leave}
            - shift: {boldness: AFG, by: 0.05}
    leave: {says: {en: "Ministers will send them home, and hope.", ru: "Министры решат отправить их домой и надеяться."}, answer: down}

  the-guests-of-dushanbe:
    bookmark: six-signatures
    seats: [TJK]
    calls: home
    after_fight: true
    when: "present(TJK)"
    once: true
    place: Dushanbe
    speaker: {office: commander, of: RUS, line: {en: "My men have begun to marry here.", ru: "Мои люди уже женятся здесь."}}
    title: {en: "Who holds the bridges?", ru: "Кто держит мосты?"}
    text:
      en: "The shooting has stopped. Foreign troops hold the bridges, the bakery and the only working petrol pump. Your government may not last without them, and will not be taken seriously with them."
      ru: "Стрельба стихла. Иностранные войска держат мосты, хлебозавод и единственную работающую бензоколонку. Без них ваше правительство может не устоять, а с ними его не примут всерьёз."
    stake: {en: "Survival, or independence", ru: "Выживание или независимость"}
    answers:
      stay:
        title: {en: "Ask them to stay out their mandate", ru: "Просить остаться до конца мандата"}
        act: pledge
        works:
          says: {en: "They stay. The country is steadier, and you depend more on Russia.", ru: "Они остаются. Страна устойчивее, а вы больше зависите от России."}
          home: -4
          do:
            - guests: {in: TJK, do: stay}
            - shift: {dependence: [TJK, RUS], by: 0.08}
            - shift: {stability: TJK, by: 0.05}
      keys:
        title: {en: "Ask for the keys back", ru: "Попросить вернуть ключи"}
        act: home
        works:
          says: {en: "They are asked to leave. The peace is shakier, and Moscow resents it.", ru: "Их просят уехать. Мир стал более шатким, а Москва обижена."}
          home: 5
          do:
            - guests: {in: TJK, do: leave}
            - shift: {stability: TJK, by: -0.03}
            - shift: {grievance: [RUS, TJK], by: 0.1}
    leave: {says: {en: "Ministers will ask them to stay out their mandate.", ru: "Министры решат просить остаться до конца мандата."}, answer: stay}

  everybody-is-back:
    bookmark: bloody-january
    also: [forty-four-days]
    seats: [RUS, KGZ, ARM, BLR]
    calls: trust
    after_fight: true
    past: {sent: [KAZ]}
    when: "member(me, CSTO) and present(KAZ)"
    once: true
    place: capital
    speaker: {office: commander, line: {en: "Everybody is here. I have counted twice.", ru: "Все здесь. Я пересчитал дважды."}}
    title: {en: "Home from Kazakhstan", ru: "Домой из Казахстана"}
    text:
      en: "Your soldiers are back from Kazakhstan. For once the alliance was called and came. You can give it the credit, keep the glory for yourself, or make sure that Kazakhstan remembers who helped."
      ru: "Ваши солдаты вернулись из Казахстана. На этот раз союз позвали, и он пришёл. Можно отдать заслугу ему, оставить славу себе или позаботиться, чтобы Казахстан помнил, кто помог."
    stake: {en: "What you make of a success", ru: "Как распорядиться успехом"}
    answers:
      allies:
        title: {en: "Give the alliance the credit", ru: "Отдать заслугу союзу"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "The alliance is more credible, and more popular with your people.", ru: "Союзу больше верят, и у ваших граждан он популярнее."}
          do:
            - shift: {credibility: CSTO, by: 0.04}
            - shift: {opinion: [me, CSTO], by: 0.06}
            - shift: {cohesion: CSTO, by: 0.04}
      medals:
        title: {en: "Hand out medals at home", ru: "Раздать медали дома"}
        act: home
        works:
          says: {en: "Your people are proud. Kazakhs dislike being somebody's victory.", ru: "Ваши граждане горды. Казахстанцам не нравится быть чьей-то победой."}
          home: 4
          do:
            - shift: {opinion: [KAZ, CSTO], by: -0.04}
      nothing:
        title: {en: "Remind Kazakhstan of its debt", ru: "Напомнить Казахстану о долге"}
        act: talk
        works:
          says: {en: "Kazakhstan owes you a favour, and dislikes being told so.", ru: "Казахстан вам обязан, и напоминание ему неприятно."}
          do:
            - shift: {debt: [KAZ, me], by: 0.25}
            - shift: {grievance: [KAZ, me], by: 0.08}
    leave: {says: {en: "Ministers will hand out medals at home.", ru: "Министры решат раздать медали дома."}, answer: medals}
