# yaml-language-server: $schema=../scenario.schema.json
# Where a game starts: Kazakhstan, on the day on which the Union is signed.

bookmarks:
  the-union-that-stayed:
    day: 1991-12-09
    until: 1993-11-30
    title: {en: "The Union That Stayed", ru: "Союз, который остался"}
    line: {en: "Eight republics sign, and mean it.", ru: "Восемь республик подписывают, и всерьёз."}
    story: {en: "Nobody went hunting this weekend. Eight presidents have signed a Union in which each may do as he likes and all pay together. Moscow keeps the rockets, you keep a palace, and on Thursday the bread prices are to be freed.", ru: "В эти выходные никто не поехал на охоту. Восемь президентов подписали Союз, где каждый волен делать что хочет, а платят все вместе. Москве остаются ракеты, вам дворец, а в четверг отпускают цены на хлеб."}
    scene: masts
    heat: 1
    places:
      Semey: [80.25, 50.41]
    seats:
      KAZ:
        line: {en: "You wanted the Union most. Now it rings daily.", ru: "Вы хотели Союза больше всех. Теперь он звонит."}
        office: president
        aims:
          table:
            title: {en: "A Union of eight, not of one", ru: "Союз восьми, а не одного"}
            text: {en: "You are a full member of the Union, it has eight or more, and none is on its way out.", ru: "Вы полноправный член Союза, в нём не меньше восьми республик, и никто не выходит."}
            condition: 'status(KAZ, USS) == "member" and members(USS) >= 8 and departures(USS) == 0'
            day: 1993-11-30
            won: {en: "The table is still round, and nobody has asked for his coat.", ru: "Стол по-прежнему круглый, и никто не просит пальто."}
            lost: {en: "The Union that you wanted has a chair too many.", ru: "В Союзе, которого вы хотели, оказалось лишнее кресло."}
            headline: {en: "A Union of eight", ru: "Союз восьми"}
            missed: {en: "A chair too many", ru: "Лишнее кресло"}
          steppe:
            title: {en: "No war rides into the steppe", ru: "Война не приходит в степь"}
            text: {en: "The Tajik government stands, and fewer than 5 of your soldiers have been killed.", ru: "Таджикское правительство устояло, погибло меньше 5 ваших солдат."}
            condition: 'not overthrown(TJK) and soldiers_lost(KAZ) < 5'
            day: 1993-11-30
            won: {en: "Dushanbe stands, and the steppe has hardly heard of it.", ru: "Душанбе устоял, а в степи об этом почти не слышали."}
            lost: {en: "The war in the mountains has sent you its bill.", ru: "Война в горах прислала вам счёт."}
          bread:
            title: {en: "Minsk and Kyiv in one treaty", ru: "Минск и Киев в одном договоре"}
            text: {en: "Kazakhstan, Belarus and Ukraine are all members of the security treaty.", ru: "Казахстан, Белоруссия и Украина участвуют в договоре о безопасности."}
            condition: 'member(KAZ, CSTO) and member(BLR, CSTO) and member(UKR, CSTO)'
            day: 1993-11-30
            won: {en: "From Lviv to the Altai it is one treaty. It was your idea.", ru: "От Львова до Алтая один договор. Идея была ваша."}
            lost: {en: "The treaty has a gap in it, the size of a republic.", ru: "В договоре прореха размером с республику."}
