# yaml-language-server: $schema=../scenario.schema.json
# Cards of the start of March 2026: Armenia, Tajikistan and Kazakhstan.
# Occasions follow the record where there is one. The speakers' words, the alternatives and the sizes of effects are invented.

cards:
  the-invoice:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: trust
    opens: true
    when: 'status(ARM, CSTO) == "frozen" and arrears(ARM, CSTO) > 0'
    once: true
    place: capital
    speaker: {office: secretary general}
    title: {en: "The alliance sends its bill", ru: "Союз прислал счёт"}
    text:
      en: "You froze your membership in 2024 and have paid no dues since. The alliance has sent the bill again, and mentions the article on arrears twice. Paying would be a first step back. Publishing it would be a step out."
      ru: "В 2024 году вы заморозили членство и с тех пор не платите взносов. Союз снова прислал счёт и дважды упомянул статью о долгах. Оплата станет первым шагом назад. Публикация станет шагом к выходу."
    stake: {en: "Back in, or further out", ru: "Назад в союз или дальше от него"}
    answers:
      pay:
        title: {en: "Pay two years' dues", ru: "Заплатить взносы за два года"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "Your arrears fall, and a return is easier. Your voters ask what they have bought.", ru: "Долг уменьшился, вернуться стало проще. Избиратели спрашивают, что они купили."}
          home: -4
          do:
            - shift: {arrears: [ARM, CSTO], by: -2}
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {grievance: [RUS, ARM], by: -0.1}
      publish:
        title: {en: "Publish it beside your appeal of 2022", ru: "Опубликовать рядом с просьбой 2022 года"}
        act: home
        works:
          says: {en: "Armenians like the alliance even less. Moscow resents it.", ru: "Армянам союз нравится ещё меньше. Москва обижена."}
          home: 4
          do:
            - shift: {opinion: [ARM, CSTO], by: -0.06}
            - shift: {grievance_with: [ARM, CSTO], by: 0.08}
            - shift: {grievance: [RUS, ARM], by: 0.1}
    leave: {says: {en: "Ministers will publish it beside your appeal of 2022.", ru: "Министры решат опубликовать рядом с просьбой 2022 года."}, answer: publish}

  an-invitation:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: trust
    since: 2026-05-01
    when: "member(ARM, CSTO)"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "Two summits on one day", ru: "Два саммита в один день"}
    text:
      en: "Moscow and Brussels have invited you for the same day, and both call it a coincidence. Moscow would talk about why the alliance failed you. Brussels would talk about visas and markets, but not about soldiers."
      ru: "Москва и Брюссель пригласили вас на один и тот же день, и обе стороны зовут это совпадением. Москва готова говорить о том, почему союз вас подвёл. Брюссель готов говорить о визах и рынках, но не о солдатах."
    stake: {en: "Which way you face", ru: "Куда вы повернётесь"}
    answers:
      east:
        title: {en: "Fly to Moscow", ru: "Лететь в Москву"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "You are less bitter about the alliance, and a return is easier.", ru: "Обида на союз слабеет, вернуться стало проще."}
          home: -4
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.2}
            - shift: {opinion: [ARM, CSTO], by: 0.06}
            - shift: {affinity: [ARM, RUS], by: 0.1, lasting: true}
      west:
        title: {en: "Fly to Brussels", ru: "Лететь в Брюссель"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "You are closer to the West and a little freer of Russia, which resents it.", ru: "Вы ближе к Западу и чуть свободнее от России, а она обижена."}
          home: 4
          do:
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.05}
            - shift: {grievance: [RUS, ARM], by: 0.15}
    leave: {says: {en: "You have a cold that day.", ru: "В этот день у вас простуда."}}

  the-empty-chair:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: trust
    since: 2026-11-01
    opens: true
    when: 'status(ARM, CSTO) == "frozen"'
    once: true
    place: capital
    speaker: {office: secretary general}
    title: {en: "The empty chair", ru: "Пустое кресло"}
    text:
      en: "The allies ask you to make up your mind before their summit. You can return only if your government has got over its grievance, and give notice only if it has not. Nobody else has offered you a guarantee."
      ru: "Союзники просят вас определиться до саммита. Вернуться можно, только если ваше правительство забыло обиду, а уведомить о выходе, только если не забыло. Других гарантий вам никто не предлагал."
    stake: {en: "Your membership", ru: "Ваше членство"}
    answers:
      return:
        title: {en: "Take your seat again", ru: "Снова занять своё место"}
        act: pledge
        costs: {influence: 1}
        order: {kind: membership, option: unfreeze}
        works:
          says: {en: "You are a full member again, and Moscow owes you for it.", ru: "Вы снова полноправный участник, и Москва вам за это обязана."}
          home: -7
          do:
            - shift: {debt: [RUS, ARM], by: 0.35}
            - shift: {boldness: AZE, by: -0.05}
      notice:
        title: {en: "Give notice to leave", ru: "Уведомить о выходе"}
        act: law
        costs: {influence: 2}
        order: {kind: membership, option: give_notice}
        works:
          says: {en: "You have given notice. Washington is interested, and Moscow is furious.", ru: "Уведомление отправлено. Вашингтон заинтересован, Москва в ярости."}
          home: 6
          do:
            - shift: {grievance: [RUS, ARM], by: 0.35}
            - shift: {affinity: [ARM, USA], by: 0.12, lasting: true}
      part:
        title: {en: "Leave as friends: pay up, keep the base", ru: "Уйти мирно: заплатить, оставить базу"}
        when: "base_open(gyumri)"
        act: law
        costs: {influence: 2, treasury: 3}
        order: {kind: membership, option: give_notice}
        works:
          says: {en: "You have given notice. Moscow keeps its base, and takes it fairly well.", ru: "Уведомление отправлено. Москва сохраняет базу и принимает это довольно спокойно."}
          home: 2
          do:
            - shift: {grievance: [RUS, ARM], by: 0.1}
            - shift: {dependence: [ARM, RUS], by: 0.05}
      wait:
        title: {en: "Leave the chair empty", ru: "Оставить кресло пустым"}
        act: talk
        works:
          says: {en: "Nothing is decided. Moscow is losing patience.", ru: "Ничего не решено. Москва теряет терпение."}
          home: -2
          do:
            - shift: {grievance: [RUS, ARM], by: 0.08}
            - shift: {cohesion: CSTO, by: -0.03}
    leave: {says: {en: "Ministers will leave the chair empty.", ru: "Министры решат оставить кресло пустым."}, answer: wait}

  the-lease:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: trust
    since: 2026-08-01
    when: "base_open(gyumri)"
    once: true
    place: Gyumri
    speaker: {office: minister}
    title: {en: "The base at Gyumri", ru: "База в Гюмри"}
    text:
      en: "Your own deputies ask what the Russian base at Gyumri is for. Your generals say that it is there against Turkey, and that it should go only after peace with both neighbours. The lease runs until 2044."
      ru: "Ваши собственные депутаты спрашивают, зачем нужна российская база в Гюмри. Генералы отвечают, что она стоит против Турции и уйти должна только после мира с обоими соседями. Аренда действует до 2044 года."
    stake: {en: "Your last tie to Moscow", ru: "Ваша последняя связь с Москвой"}
    answers:
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 3}
        works:
          says: {en: "The base is closed. You are far freer of Russia, and Baku is much bolder.", ru: "База закрыта. Вы гораздо свободнее от России, а Баку гораздо смелее."}
          home: 6
          do:
            - base: {base: gyumri, state: close}
            - shift: {grievance: [RUS, ARM], by: 0.5}
            - shift: {affinity: [ARM, RUS], by: -0.3, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.15}
            - shift: {affinity: [ARM, USA], by: 0.15, lasting: true}
            - shift: {boldness: AZE, by: 0.2}
      disown:
        title: {en: "Say that the lease stands", ru: "Заявить, что аренда в силе"}
        act: pledge
        works:
          says: {en: "Moscow is mollified. Your voters are not.", ru: "Москва смягчилась. Ваши избиратели нет."}
          home: -4
          do:
            - shift: {grievance: [RUS, ARM], by: -0.15}
            - shift: {debt: [RUS, ARM], by: 0.15}
            - shift: {grievance_with: [ARM, CSTO], by: -0.08}
    leave: {says: {en: "Ministers will say that the lease stands.", ru: "Министры решат заявить, что аренда в силе."}, answer: disown}

  the-road-south:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: threat
    opens: true
    when: "disputed(ARM, AZE) and not at_war(ARM, AZE)"
    once: true
    place: Meghri
    speaker: {office: envoy, of: USA}
    title: {en: "The road to Nakhchivan", ru: "Дорога в Нахичевань"}
    text:
      en: "An American company is to run the road from Azerbaijan to Nakhchivan across your land. Baku wants its drivers never to meet your officers. Russia and Iran want no Americans on that border at all."
      ru: "Дорогой из Азербайджана в Нахичевань через вашу землю должна управлять американская компания. Баку хочет, чтобы его водители не встречали ваших офицеров. Россия и Иран вообще не хотят американцев на этой границе."
    stake: {en: "A step towards peace, and who guards it", ru: "Шаг к миру и кто его охраняет"}
    answers:
      scanners:
        title: {en: "Accept, with scanners instead of officers", ru: "Согласиться на сканеры вместо офицеров"}
        act: talk
        costs: {treasury: 1}
        works:
          says: {en: "Baku and Washington are warmer, and a treaty is nearer. Moscow and Tehran are not pleased.", ru: "Баку и Вашингтон потеплели, договор ближе. Москва и Тегеран недовольны."}
          home: -4
          do:
            - shift: {affinity: [ARM, AZE], by: 0.25, lasting: true}
            - shift: {affinity: [ARM, USA], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, ARM], by: 0.12}
            - shift: {affinity: [ARM, IRN], by: -0.15}
      russians:
        title: {en: "Give Russia a share in the road", ru: "Дать России долю в дороге"}
        act: pledge
        works:
          says: {en: "Moscow owes you, and you depend on it more. Washington is annoyed.", ru: "Москва вам обязана, а вы больше от неё зависите. Вашингтон раздражён."}
          home: -3
          do:
            - shift: {debt: [RUS, ARM], by: 0.3}
            - shift: {grievance_with: [ARM, CSTO], by: -0.1}
            - shift: {dependence: [ARM, RUS], by: 0.06}
            - shift: {affinity: [ARM, USA], by: -0.15}
      flag:
        title: {en: "Insist on your own checkpoint", ru: "Настоять на собственном посте"}
        act: home
        works:
          says: {en: "The flag looks well on television. Baku is losing patience.", ru: "Флаг хорошо смотрится по телевизору. Баку теряет терпение."}
          home: 4
          do:
            - shift: {affinity: [ARM, AZE], by: -0.12, lasting: true}
            - shift: {boldness: AZE, by: 0.1}
    leave: {says: {en: "Ministers will insist on your own checkpoint.", ru: "Министры решат настоять на собственном посте."}, answer: flag}

  the-preamble:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: home
    since: 2026-09-01
    opens: true
    when: "disputed(ARM, AZE) and not at_war(ARM, AZE) and affinity(ARM, AZE) > -0.3"
    once: true
    place: capital
    speaker: {office: foreign minister}
    title: {en: "One line in the constitution", ru: "Одна строка в конституции"}
    text:
      en: "Baku will sign the peace treaty once your constitution no longer refers to union with Karabakh. Only a referendum can remove the line, and you might lose it. With peace you would hardly need an alliance."
      ru: "Баку подпишет мирный договор, когда из вашей конституции исчезнет отсылка к объединению с Карабахом. Убрать её может только референдум, и его можно проиграть. С миром союз вам будет почти не нужен."
    stake: {en: "Peace with Azerbaijan", ru: "Мир с Азербайджаном"}
    answers:
      campaign:
        title: {en: "Call the referendum, and campaign hard", ru: "Назначить референдум и бороться за него"}
        act: law
        costs: {influence: 3, treasury: 3}
        chance: 0.75
        works:
          says: {en: "The referendum passes, and the dispute with Azerbaijan is over. You need Russia less.", ru: "Референдум выигран, спор с Азербайджаном окончен. Россия вам нужна меньше."}
          home: -4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.08}
        fails:
          says: {en: "The voters say no. Baku is colder, and bolder.", ru: "Избиратели сказали «нет». Баку холоднее и смелее."}
          home: -10
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2}
            - shift: {boldness: AZE, by: 0.1}
      draft:
        title: {en: "Call it, and keep your distance", ru: "Назначить его и держаться в стороне"}
        act: law
        costs: {influence: 1}
        chance: 0.45
        works:
          says: {en: "The referendum passes, and the dispute with Azerbaijan is over. You need Russia less.", ru: "Референдум выигран, спор с Азербайджаном окончен. Россия вам нужна меньше."}
          home: -4
          do:
            - settle: {between: [ARM, AZE]}
            - shift: {affinity: [ARM, AZE], by: 0.2, lasting: true}
            - shift: {affinity: [ARM, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [ARM, RUS], by: -0.08}
        fails:
          says: {en: "The voters say no. Baku is colder, and bolder.", ru: "Избиратели сказали «нет». Баку холоднее и смелее."}
          home: -5
          do:
            - shift: {affinity: [ARM, AZE], by: -0.2}
            - shift: {boldness: AZE, by: 0.1}
      court:
        title: {en: "Refuse to rewrite it for Baku", ru: "Отказаться переписывать её ради Баку"}
        act: home
        works:
          says: {en: "Your people approve. Peace is further off.", ru: "Граждане довольны. Мир стал дальше."}
          home: 3
          do:
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.08}
    leave: {says: {en: "Ministers will refuse to rewrite it for Baku.", ru: "Министры решат отказаться переписывать её ради Баку."}, answer: court}

  the-marker:
    bookmark: the-empty-chair
    seats: [ARM]
    calls: home
    when: "disputed(ARM, AZE) and not at_war(ARM, AZE)"
    once: true
    place: edge
    speaker: {office: minister}
    title: {en: "An orchard on the wrong side", ru: "Сад не с той стороны"}
    text:
      en: "The border commission has reached a village whose orchard lies on Azerbaijan's side of the Soviet map. The villagers are sitting in the orchard. Baku is watching to see whether you mean what you sign."
      ru: "Комиссия по границе дошла до села, чей сад по советской карте лежит на стороне Азербайджана. Сельчане сидят в саду. Баку смотрит, выполняете ли вы то, что подписываете."
    stake: {en: "Apricots, or a treaty", ru: "Абрикосы или договор"}
    answers:
      yield:
        title: {en: "Follow the map, and compensate them", ru: "Следовать карте и заплатить сельчанам"}
        act: money
        costs: {treasury: 2}
        works:
          says: {en: "Baku trusts you more, and a treaty is nearer.", ru: "Баку верит вам больше, договор ближе."}
          home: -3
          do:
            - shift: {affinity: [ARM, AZE], by: 0.18, lasting: true}
      stop:
        title: {en: "Halt the commission", ru: "Остановить комиссию"}
        act: home
        works:
          says: {en: "The village keeps its apricots. Baku is colder.", ru: "Абрикосы остаются селу. Баку охладел."}
          home: 3
          do:
            - shift: {affinity: [ARM, AZE], by: -0.1, lasting: true}
            - shift: {boldness: AZE, by: 0.05}
    leave: {says: {en: "Ministers will halt the commission.", ru: "Министры решат остановить комиссию."}, answer: stop}

  the-reactor:
    bookmark: the-empty-chair
    seats: [ARM, KAZ]
    calls: home
    since: 2027-01-01
    calm: true
    when: "dependence(me, RUS) > 0.1"
    once: true
    place: capital
    speaker: {office: minister of energy}
    title: {en: "Who builds the reactor?", ru: "Кто построит реактор?"}
    text:
      en: "You need another nuclear power station. Russia would build it on credit and supply its fuel for sixty years. The Americans want cash. Either offer comes with sixty years of friendship."
      ru: "Вам нужна ещё одна атомная станция. Россия построит её в кредит и будет шестьдесят лет поставлять топливо. Американцы хотят живых денег. К каждому предложению прилагаются шестьдесят лет дружбы."
    stake: {en: "Sixty years of dependence", ru: "Шестьдесят лет зависимости"}
    answers:
      repair:
        title: {en: "Take the Russian offer", ru: "Принять российское предложение"}
        act: pledge
        works:
          says: {en: "Moscow is pleased. You depend on it much more.", ru: "Москва довольна. Вы гораздо больше от неё зависите."}
          home: 2
          do:
            - shift: {dependence: [me, RUS], by: 0.1}
            - shift: {grievance: [RUS, me], by: -0.15}
      tender:
        title: {en: "Pay for the American one", ru: "Заплатить за американскую"}
        act: money
        costs: {treasury: 4}
        works:
          says: {en: "You depend much less on Russia, which resents it.", ru: "Вы гораздо меньше зависите от России, а она обижена."}
          do:
            - shift: {dependence: [me, RUS], by: -0.1}
            - shift: {affinity: [me, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.15}
    leave: {says: {en: "Ministers will take the Russian offer.", ru: "Министры решат принять российское предложение."}, answer: repair}

  shots-across-the-panj:
    bookmark: the-empty-chair
    seats: [TJK]
    calls: threat
    opens: true
    when: "member(TJK, CSTO) and disputed(AFG, TJK)"
    once: true
    place: edge
    speaker: {office: commander}
    title: {en: "Shots across the Panj", ru: "Выстрелы из-за Пянджа"}
    text:
      en: "Gunmen from Afghanistan have killed Chinese workers on your side of the river. Beijing wants to guard its people itself. The alliance has promised you a fortified border since 2013, and has so far delivered a plan."
      ru: "Боевики из Афганистана убили китайских рабочих на вашем берегу. Пекин хочет сам охранять своих людей. Союз обещает вам укреплённую границу с 2013 года и пока поставил только план."
    stake: {en: "Who guards your border", ru: "Кто охраняет вашу границу"}
    answers:
      china:
        title: {en: "Let China man the posts", ru: "Пустить на посты китайцев"}
        act: pledge
        works:
          says: {en: "Your border is better guarded. You depend on China, and Moscow resents it.", ru: "Граница охраняется лучше. Вы зависите от Китая, а Москва обижена."}
          home: -2
          do:
            - shift: {readiness: TJK, by: 0.08}
            - shift: {dependence: [TJK, CHN], by: 0.12}
            - shift: {affinity: [TJK, CHN], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, TJK], by: 0.18}
      allies:
        title: {en: "Call the allies to exercise on the river", ru: "Позвать союзников на учения у реки"}
        act: appeal
        costs: {influence: 1, treasury: 1}
        works:
          says: {en: "The exercise is called. Each ally decides whether to come.", ru: "Учения объявлены. Каждый союзник решит, приезжать ли."}
          do:
            - exercise: {organisation: CSTO, host: TJK, troops: 3000}
            - shift: {dependence: [TJK, RUS], by: 0.04}
      clause:
        title: {en: "Propose troops for border attacks", ru: "Предложить войска при атаках на границе"}
        when: "not troops_allowed(CSTO, border)"
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council. Kazakhstan fears the bill.", ru: "Ваша поправка внесена в совет. Казахстан боится счёта."}
          do:
            - propose_amendment: {organisation: CSTO, by: TJK, set: {in_case_of: {border: force}}}
            - shift: {grievance: [KAZ, TJK], by: 0.05}
      taliban:
        title: {en: "Talk to the Taliban at last", ru: "Наконец заговорить с талибами"}
        act: talk
        works:
          says: {en: "Relations with Kabul improve. You had sworn never to do this.", ru: "Отношения с Кабулом лучше. Вы клялись никогда этого не делать."}
          home: -4
          do:
            - shift: {affinity: [TJK, AFG], by: 0.25, lasting: true}
            - shift: {boldness: AFG, by: -0.1}
    leave: {says: {en: "Ministers will talk to the Taliban at last.", ru: "Министры решат наконец заговорить с талибами."}, answer: taliban}

  raids-on-the-hostels:
    bookmark: the-empty-chair
    seats: [TJK]
    calls: home
    since: 2026-06-01
    when: "dependence(TJK, RUS) > 0.2 and base_open(base-201)"
    once: true
    place: capital
    speaker: {office: ambassador}
    title: {en: "Raids on the hostels", ru: "Облавы в общежитиях"}
    text:
      en: "Russian police are raiding Tajik workers' hostels and offering a choice between deportation and the army. Their wages keep your country fed. Your one lever is Russia's largest base abroad, which stands on your soil."
      ru: "Российская полиция устраивает облавы в общежитиях таджикских рабочих и предлагает выбор: высылка или армия. На их заработки живёт ваша страна. Ваш единственный рычаг: крупнейшая зарубежная база России стоит на вашей земле."
    stake: {en: "Your workers, and Russia's base", ru: "Ваши рабочие и российская база"}
    answers:
      protest:
        title: {en: "Protest, and question the lease", ru: "Протестовать и усомниться в аренде"}
        act: talk
        costs: {influence: 1}
        works:
          says: {en: "Your people are proud of you, and cooler towards the alliance. Moscow resents it.", ru: "Граждане горды вами и холоднее к союзу. Москва обижена."}
          home: 5
          do:
            - shift: {grievance: [RUS, TJK], by: 0.18}
            - shift: {opinion: [TJK, CSTO], by: -0.08}
            - shift: {grievance_with: [TJK, CSTO], by: 0.1}
      close:
        title: {en: "Close the base", ru: "Закрыть базу"}
        act: law
        costs: {influence: 3, treasury: 2}
        works:
          says: {en: "The base is closed and Moscow is furious. You face Afghanistan with fewer friends.", ru: "База закрыта, Москва в ярости. Перед Афганистаном у вас стало меньше друзей."}
          home: 4
          do:
            - base: {base: base-201, state: close}
            - shift: {grievance: [RUS, TJK], by: 0.5}
            - shift: {affinity: [TJK, RUS], by: -0.3, lasting: true}
            - shift: {affinity: [TJK, CHN], by: 0.15, lasting: true}
            - shift: {stability: TJK, by: -0.05}
            - shift: {boldness: AFG, by: 0.2}
      quiet:
        title: {en: "Say nothing", ru: "Промолчать"}
        act: pledge
        works:
          says: {en: "Moscow owes you a favour. Every family has noticed your silence.", ru: "Москва вам обязана. Ваше молчание заметила каждая семья."}
          home: -5
          do:
            - shift: {debt: [RUS, TJK], by: 0.25}
    leave: {says: {en: "Ministers will say nothing.", ru: "Министры решат промолчать."}, answer: quiet}

  before-the-succession:
    bookmark: the-empty-chair
    seats: [TJK, KAZ]
    calls: home
    since: 2026-10-01
    opens: true
    when: 'status(me, CSTO) == "member" and not by_ballot(CSTO, use_of_force)'
    once: true
    place: capital
    speaker: {office: minister}
    title: {en: "Insurance for a succession", ru: "Страховка на время транзита"}
    text:
      en: "Power here will change hands before long, and that is when risings happen. Allied troops could come, unless one member objects. You can try to end that veto, yours included, or pay for a guard of your own."
      ru: "Власть у вас скоро перейдёт в другие руки, а восстания случаются именно тогда. Союзные войска придут, если не возразит ни один участник. Можно попытаться отменить это вето, включая ваше, или заплатить за собственную гвардию."
    stake: {en: "Who would save your heir", ru: "Кто спасёт вашего преемника"}
    answers:
      troops:
        title: {en: "Propose majority voting on troops", ru: "Предложить решать о войсках большинством"}
        act: law
        costs: {influence: 2}
        works:
          says: {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
          home: -3
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {votes: {use_of_force: majority}}}
      guard:
        title: {en: "Build up your own guard", ru: "Усилить собственную гвардию"}
        act: arms
        costs: {treasury: 3}
        works:
          says: {en: "Your rule is steadier, and your troops readier.", ru: "Ваша власть устойчивее, а войска готовы лучше."}
          do:
            - shift: {stability: me, by: 0.05}
            - shift: {readiness: me, by: 0.04}
    leave: {says: {en: "You leave the succession to chance.", ru: "Транзит останется делом случая."}}

  a-bridge-to-yerevan:
    bookmark: the-empty-chair
    seats: [KAZ, TJK]
    calls: trust
    since: 2026-04-01
    opens: true
    when: 'status(ARM, CSTO) == "frozen" and status(me, CSTO) == "member"'
    once: true
    place: Yerevan
    speaker: {office: secretary general}
    title: {en: "What to do about Armenia", ru: "Что делать с Арменией"}
    text:
      en: "Armenia has not attended or paid for two years. It might return if an ally admitted that it was attacked in 2022 and left alone. Saying so would offend Azerbaijan, whose ports carry Central Asia's trade to the west."
      ru: "Армения два года не приезжает и не платит. Она могла бы вернуться, если бы кто-то из союзников признал, что в 2022 году на неё напали, а её бросили. Это оскорбит Азербайджан, через чьи порты Центральная Азия торгует с Западом."
    stake: {en: "Six members, or five", ru: "Шесть участников или пять"}
    answers:
      admit:
        title: {en: "Say that the alliance failed Armenia", ru: "Сказать, что союз подвёл Армению"}
        act: talk
        costs: {influence: 2}
        works:
          says: {en: "Armenia is much less bitter. Baku is offended, and Moscow embarrassed.", ru: "Армения заметно смягчилась. Баку оскорблён, а Москве неловко."}
          home: -2
          do:
            - shift: {grievance_with: [ARM, CSTO], by: -0.3}
            - shift: {opinion: [ARM, CSTO], by: 0.1}
            - shift: {debt: [ARM, me], by: 0.25}
            - shift: {affinity: [me, AZE], by: -0.25, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.08}
      push:
        title: {en: "Tell it to pay or go", ru: "Велеть ей платить или уходить"}
        act: talk
        works:
          says: {en: "Baku is pleased. Armenia is closer to leaving.", ru: "Баку доволен. Армения ближе к выходу."}
          home: 2
          do:
            - shift: {grievance_with: [ARM, CSTO], by: 0.15}
            - shift: {opinion: [ARM, CSTO], by: -0.05}
            - shift: {affinity: [me, AZE], by: 0.12, lasting: true}
            - shift: {grievance: [ARM, me], by: 0.2}
    leave: {says: {en: "The chair stays empty.", ru: "Кресло останется пустым."}}

  an-army-of-turkic-states:
    bookmark: the-empty-chair
    seats: [KAZ]
    calls: trust
    since: 2026-07-01
    when: "member(KAZ, CSTO) and present(TUR)"
    once: true
    place: capital
    speaker: {office: envoy, of: TUR}
    title: {en: "An offer from Ankara", ru: "Предложение из Анкары"}
    text:
      en: "Turkey proposes joint exercises of the Turkic states, and a drone factory in Kazakhstan. It is a NATO member, and Moscow would see the beginnings of a rival alliance. Your generals have seen what those drones can do."
      ru: "Турция предлагает совместные учения тюркских государств и завод дронов в Казахстане. Она состоит в НАТО, и Москва увидит в этом зачаток союза-соперника. Ваши генералы видели, на что способны эти дроны."
    stake: {en: "A second alliance", ru: "Второй союз"}
    answers:
      both:
        title: {en: "Accept both", ru: "Принять и то и другое"}
        act: arms
        costs: {treasury: 2, influence: 1}
        works:
          says: {en: "Your army is much readier, and freer of Russia. Moscow resents it.", ru: "Ваша армия гораздо лучше готова и свободнее от России. Москва обижена."}
          home: 3
          do:
            - shift: {readiness: KAZ, by: 0.1}
            - shift: {affinity: [KAZ, TUR], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.07}
            - shift: {grievance: [RUS, KAZ], by: 0.22}
            - shift: {opinion: [KAZ, CSTO], by: -0.08}
      factory:
        title: {en: "Buy the factory, and skip the exercises", ru: "Купить завод, но без учений"}
        act: money
        costs: {treasury: 3}
        works:
          says: {en: "Your army is readier. Moscow grumbles.", ru: "Ваша армия готова лучше. Москва ворчит."}
          do:
            - shift: {readiness: KAZ, by: 0.06}
            - shift: {grievance: [RUS, KAZ], by: 0.06}
      decline:
        title: {en: "Decline, and tell Moscow so", ru: "Отказаться и сообщить об этом Москве"}
        act: talk
        works:
          says: {en: "Moscow owes you a favour. Ankara is cooler.", ru: "Москва вам обязана. Анкара охладела."}
          home: -2
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {affinity: [KAZ, TUR], by: -0.1}
    leave: {says: {en: "Ministers will decline, and tell Moscow so.", ru: "Министры решат отказаться и сообщить об этом Москве."}, answer: decline}
