# yaml-language-server: $schema=../scenario.schema.json
# The game starts on the day after the record ends.

bookmarks:
  the-empty-chair:
    day: 2026-03-11
    until: 2028-03-10
    title: {en: "The Empty Chair", ru: "Пустое кресло"}
    line: {en: "The record ends here. Nobody knows what comes next.", ru: "Известная история кончилась. Что дальше, не знает никто."}
    story: {en: "The war in Ukraine is in its fifth year, and Iran is being bombed. Armenia has initialled a peace and has not sat in its chair at the alliance for two years. It has not given the chair back, either.", ru: "Война на Украине идёт пятый год, Иран бомбят. Армения парафировала мир и два года не садится в своё кресло в союзе. Но и кресло не отдаёт."}
    scene: night
    heat: 2
    places:
      Meghri: [46.24, 38.90]
      Metsamor: [44.15, 40.18]
    seats:
      ARM:
        line: {en: "Half out of the door, with a peace not yet signed.", ru: "Одной ногой за дверью, а мир ещё не подписан."}
        office: president
        aims:
          peace:
            title: {en: "The peace is signed", ru: "Мир подписан"}
            text: {en: "The dispute with Azerbaijan is settled.", ru: "Спор с Азербайджаном урегулирован."}
            condition: 'not disputed(ARM, AZE)'
            by: 2028-02-29
            won: {en: "The initials have grown into signatures.", ru: "Инициалы выросли в подписи."}
            lost: {en: "The peace is still initialled.", ru: "Мир по-прежнему парафирован."}
            headline: {en: "The peace is signed", ru: "Мир подписан"}
            missed: {en: "Initials only", ru: "Только инициалы"}
          door:
            title: {en: "Out, and the door is not slammed", ru: "Выйти, не хлопнув дверью"}
            text: {en: "You have left the alliance, and Russia's grievance is below 0.3.", ru: "Вы вышли из союза, а обида России ниже 0,3."}
            condition: 'not member(ARM, CSTO) and grievance(RUS, ARM) < 0.3'
            day: 2028-02-29
            won: {en: "You gave the chair back, and Moscow signed for it.", ru: "Вы вернули кресло, и Москва расписалась в получении."}
            lost: {en: "There was no quiet way out of that door.", ru: "Тихо выйти в эту дверь не получилось."}
          mandate:
            title: {en: "The country stays with you, whole", ru: "Страна остаётся с вами, и целой"}
            text: {en: "The government is not overthrown, and no war costs you land.", ru: "Правительство не свергнуто, и ни одна война не стоит вам земли."}
            condition: 'not overthrown(ARM) and not lost_land(ARM)'
            day: 2028-02-29
            always: true
            won: {en: "The same government, and the same map behind it.", ru: "То же правительство, и та же карта за его спиной."}
            lost: {en: "The map or the portrait beside it had to be changed.", ru: "Пришлось менять карту или портрет рядом с ней."}
      TJK:
        line: {en: "A long river, and shots from the other bank.", ru: "Длинная река и выстрелы с того берега."}
        office: commander
        aims:
          river:
            title: {en: "Allies may guard the river", ru: "Союзники могут охранять реку"}
            text: {en: "You are a member, and the charter allows troops on an unagreed border without a ruling.", ru: "Вы в союзе, и устав разрешает войска на несогласованной границе без признания нападения."}
            condition: 'member(TJK, CSTO) and troops_allowed(CSTO, border)'
            day: 2028-02-29
            won: {en: "Shots across the river are now the alliance's business.", ru: "Выстрелы из-за реки теперь дело всего союза."}
            lost: {en: "The river is long, and it is yours alone.", ru: "Река длинная, и она только ваша."}
            headline: {en: "A river for six", ru: "Река на всех"}
            missed: {en: "Alone on the river", ru: "Одни на реке"}
          guards:
            title: {en: "The border guards come home", ru: "Пограничники возвращаются домой"}
            text: {en: "Fewer than 20 of your soldiers are killed, and no war costs you land.", ru: "Погибает меньше 20 ваших солдат, и ни одна война не стоит вам земли."}
            condition: 'soldiers_lost(TJK) < 20 and not lost_land(TJK)'
            day: 2028-02-29
            always: true
            won: {en: "The posts are where they were, and nearly all who manned them are well.", ru: "Заставы стоят где стояли, и почти все, кто на них служил, живы."}
            lost: {en: "The border cost more than you had promised.", ru: "Граница обошлась дороже, чем вы обещали."}
          order:
            title: {en: "The capital stays calm", ru: "В столице спокойно"}
            text: {en: "No crisis is open in the country, and the government has not been overthrown.", ru: "В стране нет кризиса, правительство не свергнуто."}
            condition: 'crises(TJK) == 0 and not overthrown(TJK)'
            day: 2028-02-29
            won: {en: "The loudest thing in Dushanbe is still the flag.", ru: "Громче всего в Душанбе по-прежнему хлопает флаг."}
            lost: {en: "It is not calm, whatever the television says.", ru: "Неспокойно, что бы ни говорил телевизор."}
      KAZ:
        line: {en: "On good terms with everybody, which is a full-time job.", ru: "Со всеми в ладах, и это отдельная работа."}
        office: foreign minister
        aims:
          allies:
            title: {en: "Six chairs stay at the table", ru: "За столом остаются шесть кресел"}
            text: {en: "Kazakhstan and Armenia are both members, even if frozen.", ru: "Казахстан и Армения состоят в союзе, хотя бы и с замороженным участием."}
            condition: 'member(KAZ, CSTO) and member(ARM, CSTO)'
            day: 2028-02-29
            won: {en: "Armenia's chair is still there. With it the room is less Russian.", ru: "Кресло Армении на месте. С ним в комнате не так тесно от России."}
            lost: {en: "A chair has been carried out, and Moscow's looks larger.", ru: "Одно кресло вынесли, и московское кажется больше."}
            headline: {en: "Six chairs", ru: "Шесть кресел"}
            missed: {en: "A chair is carried out", ru: "Кресло вынесли"}
          veto:
            title: {en: "No new duties", ru: "Никаких новых обязанностей"}
            text: {en: "You are a member, no majority can decide on troops, and an unagreed border still needs a ruling.", ru: "Вы в союзе, большинство не решает вопрос о войсках, а на несогласованной границе совет сначала должен признать нападение."}
            condition: 'member(KAZ, CSTO) and not by_ballot(CSTO, use_of_force) and not troops_allowed(CSTO, border)'
            day: 2028-02-29
            won: {en: "The alliance asks no more soldiers of you than it did.", ru: "Солдат союз просит у вас не больше прежнего."}
            lost: {en: "The alliance is no longer the comfortable one that you knew.", ru: "Союз уже не тот удобный, к которому вы привыкли."}
          january:
            title: {en: "No second January", ru: "Без второго января"}
            text: {en: "No crisis is open in the country, and the government has not been overthrown.", ru: "В стране нет кризиса, правительство не свергнуто."}
            condition: 'crises(KAZ) == 0 and not overthrown(KAZ)'
            day: 2028-02-29
            won: {en: "The country is quiet, and January is a month again.", ru: "В стране тихо, и январь снова просто месяц."}
            lost: {en: "People have begun to say \"January\" in that voice again.", ru: "Слово «январь» опять произносят тем самым голосом."}
