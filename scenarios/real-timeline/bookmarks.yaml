# yaml-language-server: $schema=../scenario.schema.json
# The dates on which a game can start. Until then the run follows the record (`record/decisions.yaml`).

bookmarks:
  six-signatures:
    day: 1992-09-08  # the day after Tajikistan's president was forced out, which would end that seat
    until: 1994-08-31
    title: {en: "Six Signatures", ru: "Шесть подписей"}
    line: {en: "A treaty, an empty till, and a war in the valley.", ru: "Договор, пустая касса и война в долине."}
    story: {en: "Six states signed at Tashkent in May. The ink is dry, the staff has a telephone, and the first winter comes early. Everybody who has called for help so far has been told that the line is very good.", ru: "В мае в Ташкенте подписали шесть государств. Чернила высохли, у штаба есть телефон, а первая зима приходит рано. Всем, кто до сих пор просил помощи, отвечали, что связь отличная."}
    scene: pass
    heat: 1
    places:
      Lachin: [46.55, 39.64]
      Meghri: [46.24, 38.90]
      Metsamor: [44.15, 40.18]
      Spitak: [44.27, 40.83]
      Kelbajar: [46.04, 40.10]
      Kazbegi: [44.64, 42.66]
      Sevan: [44.95, 40.55]
      Akhalkalaki: [43.49, 41.41]
      Stepanakert: [46.75, 39.82]
      Nurek: [69.35, 38.38]
      Tursunzade: [68.23, 38.51]
      Sevastopol: [33.53, 44.60]
      Baikonur: [63.32, 45.95]
      Murmansk: [33.08, 68.97]
      Kazan: [49.11, 55.79]
      Yekaterinburg: [60.61, 56.84]
    seats:
      ARM:
        line: {en: "One road, four hours of light, and a neighbour at war.", ru: "Одна дорога, четыре часа света, сосед воюет."}
        office: president
        aims:
          door:
            title: {en: "In the treaty, and Baku outside it", ru: "Мы в договоре, а Баку нет"}
            text: {en: "Armenia is a member of the treaty, and Azerbaijan is not.", ru: "Армения участвует в договоре, а Азербайджан нет."}
            condition: 'member(ARM, CSTO) and not member(AZE, CSTO)'
            day: 1994-08-31
            won: {en: "You have allies, and your enemy does not have the same ones.", ru: "У вас есть союзники, и у вашего врага они не те же самые."}
            lost: {en: "The treaty does not take your side against Baku.", ru: "Против Баку договор не на вашей стороне."}
            headline: {en: "A treaty of your own", ru: "Свой договор"}
            missed: {en: "The treaty takes no side", ru: "Договор ни на чьей стороне"}
          call:
            title: {en: "When you call, an ally sends arms", ru: "На ваш зов присылают оружие"}
            text: {en: "A council grants material aid, or more, for the war in Karabakh.", ru: "Совет выделяет на войну в Карабахе хотя бы материальную помощь."}
            condition: 'granted(karabakh_1992_94) >= "material_aid"'
            by: 1994-05-31
            won: {en: "You called, and this time the council answered with more than words.", ru: "Вы позвонили, и на этот раз совет ответил не только словами."}
            lost: {en: "No council voted you a cartridge. The line was very good.", ru: "Ни один совет не выделил вам и патрона. Связь была отличная."}
          road:
            title: {en: "The Lachin road and the government hold", ru: "Устоят Лачин и правительство"}
            text: {en: "Lachin is held, and the government has not been overthrown.", ru: "Лачин удержан, правительство не свергнуто."}
            condition: 'place_held(lachin) and not overthrown(ARM)'
            day: 1994-05-31
            won: {en: "The road is yours, and so is the office. Neither is heated.", ru: "Дорога ваша, кабинет тоже. Не топят ни там, ни там."}
            lost: {en: "You had a road and a government to keep, and did not keep both.", ru: "Надо было удержать дорогу и власть. И то и другое не вышло."}
      RUS:
        line: {en: "Everybody calls you. You are owed three months' pay.", ru: "Все звонят вам. Вам не платили три месяца."}
        office: minister
        aims:
          signatures:
            title: {en: "Nine signatures instead of six", ru: "Девять подписей вместо шести"}
            text: {en: "The treaty has at least nine members, Azerbaijan and Georgia among them.", ru: "В договоре не меньше девяти участников, среди них Азербайджан и Грузия."}
            condition: 'members(CSTO) >= 9 and member(AZE, CSTO) and member(GEO, CSTO)'
            day: 1994-08-31
            won: {en: "Baku and Tbilisi are in. The last page had to be retyped.", ru: "Баку и Тбилиси вошли. Последнюю страницу пришлось перепечатать."}
            lost: {en: "There is room left on the last page.", ru: "На последней странице осталось место."}
            headline: {en: "Nine signatures", ru: "Девять подписей"}
            missed: {en: "Room on the last page", ru: "Место на последней странице"}
          neutral:
            title: {en: "The alliance stays out of Karabakh", ru: "Союз не вмешивается в Карабах"}
            text: {en: "No council grants aid or troops for the war in Karabakh.", ru: "Ни один совет не выделяет на войну в Карабахе ни помощи, ни войск."}
            condition: 'granted(karabakh_1992_94) < "material_aid"'
            day: 1994-05-31
            always: true
            won: {en: "Officially you helped neither side. Both have your telephone number.", ru: "Официально вы не помогали никому. Ваш телефон есть у обеих сторон."}
            lost: {en: "A council took a side in Karabakh, and Baku has read the minutes.", ru: "Совет встал в Карабахе на одну сторону, и в Баку прочли протокол."}
          borders:
            title: {en: "Hold Dushanbe without an expedition", ru: "Удержать Душанбе без экспедиции"}
            text: {en: "Dushanbe is held, and no council has granted more than peacekeepers.", ru: "Душанбе удержан, и ни один совет не выделил больше, чем миротворцев."}
            condition: 'place_held(dushanbe) and granted(tajik_civil_war) < "rapid_reaction_force"'
            day: 1994-08-31
            won: {en: "Dushanbe is held, and nobody has had to say \"Afghanistan\".", ru: "Душанбе удержан, и слово «Афганистан» произносить не пришлось."}
            lost: {en: "You wanted Dushanbe, and you wanted it cheaply. That was too much.", ru: "Вы хотели удержать Душанбе, и недорого. Оказалось, это слишком."}
      TJK:
        line: {en: "Your capital has two armies. Neither is yours.", ru: "В столице две армии. Ни одна не ваша."}
        office: commander
        aims:
          guests:
            title: {en: "Allies who fight, not only watch", ru: "Союзники воюют, а не наблюдают"}
            text: {en: "A council grants a fighting force, not only peacekeepers, for the civil war.", ru: "Совет выделяет на гражданскую войну боевые силы, а не только миротворцев."}
            condition: 'granted(tajik_civil_war) >= "rapid_reaction_force"'
            by: 1994-08-31
            won: {en: "The council has voted you soldiers who may shoot.", ru: "Совет выделил вам солдат, которым можно стрелять."}
            lost: {en: "No council voted you soldiers who may shoot.", ru: "Солдат, которым можно стрелять, вам не выделил ни один совет."}
            headline: {en: "Allies who fight", ru: "Союзники, которые воюют"}
            missed: {en: "They only watched", ru: "Они только смотрели"}
          neighbours:
            title: {en: "Three neighbours stay to the end", ru: "Три соседа остаются до конца"}
            text: {en: "Kazakh, Kyrgyz and Uzbek troops all serve in the country.", ru: "В стране служат казахские, киргизские и узбекские войска."}
            condition: 'troops_sent(KAZ, TJK) > 0 and troops_sent(KGZ, TJK) > 0 and troops_sent(UZB, TJK) > 0'
            day: 1994-08-31
            won: {en: "Three neighbours stand guard together, and argue about the recipe for plov.", ru: "Три соседа вместе стоят в карауле и спорят, как готовить плов."}
            lost: {en: "At the roll call a neighbour was missing.", ru: "На перекличке недосчитались соседа."}
          capital:
            title: {en: "Dushanbe, Kurgan-Tyube and Gharm", ru: "Душанбе, Курган-Тюбе и Гарм"}
            text: {en: "You hold all three towns, uncontested.", ru: "Все три города ваши, и за них не идут бои."}
            condition: 'place_held(dushanbe) and place_held(kurgan-tyube) and place_held(gharm)'
            day: 1993-12-31
            won: {en: "Your decrees reach all three towns. Some are read.", ru: "Ваши указы доходят до всех трёх городов. Некоторые читают."}
            lost: {en: "There is a town where your decrees are used to light the stove.", ru: "Есть город, где вашими указами растапливают печь."}

  who-renews:
    day: 1999-04-02
    until: 2001-03-31
    title: {en: "Who Renews?", ru: "Кто продлит?"}
    line: {en: "Nine masts, six flags, and fighters at Batken.", ru: "Девять мачт, шесть флагов и бойцы в Баткене."}
    story: {en: "The treaty has run for five years. On the twentieth of April nine governments are asked for five more, and yours is one of them. Three are said to have lost their pens. In the mountains south of Osh somebody has begun to count the paths.", ru: "Договор действует пять лет. Двадцатого апреля девять правительств спросят, нужны ли ещё пять, и ваше тоже. Трое, говорят, потеряли ручки. А в горах к югу от Оша кто-то уже считает тропы."}
    scene: masts
    heat: 2
    places:
      Pankisi: [45.28, 42.12]
      Omalo: [45.63, 42.37]
      Vaziani: [45.05, 41.63]
      Supsa: [41.83, 42.02]
      Batumi: [41.64, 41.65]
      Kodori: [41.75, 43.10]
      Kazbegi: [44.64, 42.66]
      Akhaltsikhe: [42.99, 41.64]
      Vozrozhdeniye: [59.10, 45.15]
    seats:
      KGZ:
        line: {en: "Eleven paths lead into your valley. You watch two.", ru: "В вашу долину ведут одиннадцать троп. Видны две."}
        office: minister
        aims:
          batken:
            title: {en: "Real help for Batken", ru: "Настоящая помощь Баткену"}
            text: {en: "A council grants material aid, or more, against the raid on Batken.", ru: "Совет выделяет против набега на Баткен хотя бы материальную помощь."}
            condition: 'granted(batken_1999) >= "material_aid"'
            by: 1999-12-31
            won: {en: "The allies voted you more than sympathy.", ru: "Союзники выделили вам не только сочувствие."}
            lost: {en: "The year ended without a crate from the council.", ru: "Год кончился, а от совета не пришло ни ящика."}
          law:
            title: {en: "Troops may come against rebels", ru: "Против мятежников можно звать войска"}
            text: {en: "You are a member, and the treaty allows troops in a revolt without a ruling.", ru: "Вы в договоре, и он разрешает войска при любом мятеже."}
            condition: 'member(KGZ, CSTO) and troops_allowed(CSTO, revolt)'
            day: 2001-03-31
            won: {en: "Next time nobody need ask which side of the border the raiders were born on.", ru: "В следующий раз не придётся выяснять, по какую сторону границы родились боевики."}
            lost: {en: "Against your own rebels the treaty promises you no soldiers.", ru: "Против своих мятежников договор солдат вам не обещает."}
            headline: {en: "The small print is rewritten", ru: "Мелкий шрифт переписан"}
            missed: {en: "The small print stays", ru: "Мелкий шрифт остался"}
          allies:
            title: {en: "One of the three finds its pen", ru: "Один из трёх находит ручку"}
            text: {en: "You are a member, and so is Uzbekistan, Georgia or Azerbaijan.", ru: "Вы в договоре, и в нём же Узбекистан, Грузия или Азербайджан."}
            condition: 'member(KGZ, CSTO) and (member(UZB, CSTO) or member(GEO, CSTO) or member(AZE, CSTO))'
            day: 2001-03-31
            won: {en: "A lost pen was found. It had been in the pocket all along.", ru: "Потерянная ручка нашлась. Она всё время была в кармане."}
            lost: {en: "You share no treaty with any of the three.", ru: "Ни с одним из трёх у вас нет общего договора."}
      UZB:
        line: {en: "Sign again or leave, and see who still calls.", ru: "Подписать снова или выйти и посмотреть, кто позвонит."}
        office: minister
        aims:
          friends:
            title: {en: "Leave, and not alone", ru: "Уйти, и не в одиночку"}
            text: {en: "Uzbekistan, Georgia and Azerbaijan are all outside the treaty.", ru: "Узбекистан, Грузия и Азербайджан вне договора."}
            condition: 'not member(UZB, CSTO) and not member(GEO, CSTO) and not member(AZE, CSTO)'
            day: 2001-03-31
            won: {en: "Three chairs are empty, so nobody stares at yours.", ru: "Пустуют три кресла, и на ваше никто не косится."}
            lost: {en: "The three of you did not all get through the door.", ru: "В дверь прошли не все трое."}
            headline: {en: "Three empty chairs", ru: "Три пустых кресла"}
            missed: {en: "The door was narrow", ru: "Дверь оказалась узкой"}
          valley:
            title: {en: "No allied army in the valley", ru: "Никакой союзной армии в долине"}
            text: {en: "No collective force enters Kyrgyzstan, and troops against a revolt still need a ruling.", ru: "В Кыргызстан не входят коллективные силы, а войска при мятеже требуют признать вмешательство извне."}
            condition: 'troops_hosted(KGZ) < 1 and not troops_allowed(CSTO, revolt)'
            day: 2001-03-31
            always: true
            won: {en: "The largest army in the valley is still yours.", ru: "Самая большая армия в долине по-прежнему ваша."}
            lost: {en: "The allies have found a way into the valley.", ru: "Союзники нашли дорогу в долину."}
          bombs:
            title: {en: "No Russian division next door", ru: "Без российской дивизии по соседству"}
            text: {en: "Russia's base in Tajikistan is closed, and your government has not been overthrown.", ru: "Российская база в Таджикистане закрыта, ваше правительство не свергнуто."}
            condition: 'not base_open(base-201) and not overthrown(UZB)'
            day: 2001-03-31
            won: {en: "The division has gone north, and you are still here to wave.", ru: "Дивизия ушла на север, а вы на месте и можете помахать вслед."}
            lost: {en: "You meant to outlast that division, and did not.", ru: "Вы собирались пересидеть эту дивизию, но не вышло."}
      GEO:
        line: {en: "Sign, or leave the room. The bases stay.", ru: "Подпишите или выйдите. Базы остаются."}
        office: foreign minister
        aims:
          bases:
            title: {en: "The Russian bases close", ru: "Российские базы закрываются"}
            text: {en: "Russia's bases in Georgia are closed.", ru: "Российские базы в Грузии закрыты."}
            condition: 'not base_open(georgian-bases)'
            day: 2001-03-31
            won: {en: "They took the radiators with them, but they went.", ru: "Батареи они увезли с собой, но ушли."}
            lost: {en: "The bases stay. Talks on the timetable of the talks continue.", ru: "Базы остаются. Переговоры о графике переговоров продолжаются."}
            headline: {en: "The barracks are empty", ru: "Казармы пусты"}
            missed: {en: "The bases stay", ru: "Базы остаются"}
          friends:
            title: {en: "Out with Baku, and no feud", ru: "Выйти вместе с Баку и без ссоры"}
            text: {en: "Georgia and Azerbaijan are outside the treaty, and Russia's grievance is below 0.2.", ru: "Грузия и Азербайджан вне договора, а обида России ниже 0,2."}
            condition: 'not member(GEO, CSTO) and not member(AZE, CSTO) and grievance(RUS, GEO) < 0.2'
            day: 2001-03-31
            won: {en: "You both left, and Moscow only sighed.", ru: "Вы оба ушли, и Москва только вздохнула."}
            lost: {en: "Leaving together, and politely, proved too much to arrange.", ru: "Уйти вместе, да ещё и вежливо, не получилось."}
          gorge:
            title: {en: "The war stays behind the pass", ru: "Война остаётся за перевалом"}
            text: {en: "There is no fighting with Russia, and no war costs you land.", ru: "С Россией нет боёв, и ни одна война не стоит вам земли."}
            condition: 'not at_war(GEO, RUS) and not lost_land(GEO)'
            day: 2001-03-31
            always: true
            won: {en: "No war with the north, and the map is no smaller.", ru: "Войны с севером нет, и карта не стала меньше."}
            lost: {en: "The war did not stay where you had left it.", ru: "Война не осталась там, где вы её оставили."}

  five-days-in-august:
    day: 2008-08-10
    until: 2010-07-31
    title: {en: "Five Days in August", ru: "Пять дней в августе"}
    line: {en: "Two members look away. Will you be the third?", ru: "Двое членов отвернулись. Вы будете третьим?"}
    story: {en: "On Friday the shelling began, on Saturday the columns were through the tunnel. Moscow would like a word of support from its allies, in public, and soon. The allies have gone on holiday.", ru: "В пятницу начался обстрел, в субботу колонны прошли тоннель. Москва хотела бы услышать от союзников слово поддержки, вслух и поскорее. Союзники уехали в отпуск."}
    scene: column
    heat: 2
    places:
      Sevastopol: [33.53, 44.60]
      Kaliningrad: [20.51, 54.71]
      Smolensk: [32.05, 54.78]
      Grozny: [45.69, 43.32]
      Sayanogorsk: [91.45, 53.10]
      Astravets: [25.96, 54.61]
      Petropavl: [69.14, 54.87]
      Semey: [80.25, 50.41]
      Aralsk: [61.67, 46.80]
      Baikonur: [63.32, 45.95]
      Zhanaozen: [52.86, 43.34]
      Uralsk: [51.37, 51.23]
    seats:
      RUS:
        line: {en: "You won in five days. Now explain it for two years.", ru: "Вы победили за пять дней. Объясняйте это два года."}
        office: foreign minister
        aims:
          word:
            title: {en: "An ally backs you out loud", ru: "Союзник поддерживает вас вслух"}
            text: {en: "A member besides Russia recognises Abkhazia and South Ossetia.", ru: "Абхазию и Южную Осетию признаёт ещё один член союза, кроме России."}
            condition: 'recognised(ARM, RUS) or recognised(BLR, RUS) or recognised(KAZ, RUS) or recognised(KGZ, RUS) or recognised(TJK, RUS) or recognised(UZB, RUS)'
            by: 2010-07-31
            won: {en: "An ally has said it aloud, and has asked when the loan is due.", ru: "Союзник сказал это вслух и спросил, когда придёт кредит."}
            lost: {en: "The allies are still on holiday.", ru: "Союзники всё ещё в отпуске."}
            headline: {en: "Somebody said it aloud", ru: "Кто-то сказал это вслух"}
            missed: {en: "The allies are on holiday", ru: "Союзники в отпуске"}
          force:
            title: {en: "A majority can send the force", ru: "Войска может послать большинство"}
            text: {en: "The council decides on troops by majority.", ru: "Совет решает вопрос о войсках большинством."}
            condition: 'by_ballot(CSTO, use_of_force)'
            day: 2010-07-31
            won: {en: "One no is now one vote.", ru: "Одно «нет» теперь просто один голос."}
            lost: {en: "Any one of them can still ground your aircraft.", ru: "Любой из них по-прежнему может оставить ваши самолёты на земле."}
          manas:
            title: {en: "The Americans leave Manas", ru: "Американцы уходят из Манаса"}
            text: {en: "The American base in Kyrgyzstan is closed.", ru: "Американская база в Кыргызстане закрыта."}
            condition: 'not base_open(manas)'
            day: 2010-07-31
            won: {en: "There is no American air base at Manas any more.", ru: "Чужой авиабазы в Манасе больше нет."}
            lost: {en: "Manas is open. The rent has gone up.", ru: "Манас открыт. Аренда подорожала."}
      BLR:
        line: {en: "Your ambassador has found no words. He is paid by the month.", ru: "Ваш посол не нашёл слов. Платят ему помесячно."}
        office: ambassador
        aims:
          milk:
            title: {en: "Recognise nobody, offend nobody", ru: "Никого не признать и не обидеть"}
            text: {en: "You have not recognised the two republics, and Russia's grievance is below 0.1.", ru: "Вы не признали две республики, а обида России ниже 0,1."}
            condition: 'not recognised(BLR, RUS) and grievance(RUS, BLR) < 0.1'
            day: 2010-07-31
            won: {en: "Parliament is still studying the question, and Moscow is still polite.", ru: "Парламент всё ещё изучает вопрос, а Москва всё ещё вежлива."}
            lost: {en: "You could not keep both your silence and Moscow's good humour.", ru: "Сохранить и молчание, и доброе настроение Москвы не удалось."}
          seat:
            title: {en: "Your no still counts", ru: "Ваше «нет» по-прежнему в силе"}
            text: {en: "You are a member, and no majority can decide on troops.", ru: "Вы в союзе, и большинство не может решать вопрос о войсках."}
            condition: 'member(BLR, CSTO) and not by_ballot(CSTO, use_of_force)'
            day: 2010-07-31
            won: {en: "Nothing flies without you. You mention it often.", ru: "Без вас ничего не полетит. Вы часто об этом напоминаете."}
            lost: {en: "They can send the troops without asking you.", ru: "Войска могут послать, не спросив вас."}
          square:
            title: {en: "The treaty guards palaces too", ru: "Договор охраняет и дворцы"}
            text: {en: "You are a member, and the charter allows troops in a revolt without a ruling.", ru: "Вы в союзе, и устав разрешает войска при любом мятеже."}
            condition: 'member(BLR, CSTO) and troops_allowed(CSTO, revolt)'
            day: 2010-07-31
            won: {en: "The alliance may now defend a president against his own square.", ru: "Теперь союз может защитить президента от его собственной площади."}
            lost: {en: "If your square fills, you will be alone with it.", ru: "Если ваша площадь заполнится, вы останетесь с ней наедине."}
            headline: {en: "Insurance for the palace", ru: "Страховка для дворца"}
            missed: {en: "Alone with the square", ru: "Наедине с площадью"}
      KAZ:
        line: {en: "Everybody wants your signature. You collect pens.", ru: "Всем нужна ваша подпись. Вы собираете ручки."}
        office: foreign minister
        aims:
          north:
            title: {en: "No ally blesses new borders", ru: "Никто не признаёт новых границ"}
            text: {en: "None of Russia's five old allies recognises Abkhazia and South Ossetia.", ru: "Никто из пяти давних союзников России не признаёт Абхазию и Южную Осетию."}
            condition: 'not recognised(KAZ, RUS) and not recognised(KGZ, RUS) and not recognised(TJK, RUS) and not recognised(BLR, RUS) and not recognised(ARM, RUS)'
            day: 2010-07-31
            won: {en: "Borders are still sacred among Moscow's old allies. So is your northern one.", ru: "Для давних союзников Москвы границы по-прежнему святы. Ваша северная тоже."}
            lost: {en: "An ally has agreed that borders can move. You have a long one.", ru: "Один из союзников согласился, что границы можно двигать. У вас она длинная."}
            headline: {en: "The borders stay put", ru: "Границы на месте"}
            missed: {en: "A precedent next door", ru: "Прецедент по соседству"}
          doors:
            title: {en: "Two great powers, and your veto", ru: "Две державы и ваше вето"}
            text: {en: "The American base at Manas is open, and no majority can decide on troops.", ru: "Американская база в Манасе открыта, а большинство не может решать вопрос о войсках."}
            condition: 'base_open(manas) and not by_ballot(CSTO, use_of_force)'
            day: 2010-07-31
            won: {en: "Two great powers court the region, and neither can outvote you.", ru: "За регионом ухаживают две державы, и ни одна вас не переголосует."}
            lost: {en: "The region has tilted towards Moscow.", ru: "Регион накренился в сторону Москвы."}
          neighbour:
            title: {en: "No revolution here or next door", ru: "Без революций у нас и у соседа"}
            text: {en: "Neither the Kazakh nor the Kyrgyz government is overthrown.", ru: "Ни казахское, ни киргизское правительство не свергнуто."}
            condition: 'not overthrown(KGZ) and not overthrown(KAZ)'
            day: 2010-07-31
            always: true
            won: {en: "Nobody climbed a palace fence, here or in Bishkek.", ru: "Через дворцовую ограду не лезли ни здесь, ни в Бишкеке."}
            lost: {en: "A government fell, and it was on every television in the country.", ru: "Правительство пало, и это показали по всем телевизорам страны."}

  four-nights-in-june:
    day: 2010-06-12
    until: 2012-05-31
    title: {en: "Four Nights in June", ru: "Четыре ночи в июне"}
    line: {en: "Osh burns. The council reads the small print.", ru: "Горит Ош. Совет читает мелкий шрифт."}
    story: {en: "It began on Thursday evening at a casino. By Saturday whole streets burn, and the interim government has one battalion that it trusts. There is a treaty. It speaks of attacks from outside.", ru: "Началось в четверг вечером у казино. К субботе горят целые улицы, а у временного правительства есть один батальон, которому оно верит. Договор есть. В нём говорится о нападениях извне."}
    scene: night
    heat: 3
    places:
      Kant: [74.85, 42.89]
      Uzgen: [73.30, 40.77]
      Kara-Suu: [72.87, 40.70]
      Mailuu-Suu: [72.45, 41.27]
      Balykchy: [76.19, 42.46]
      Sokh: [71.13, 39.96]
      Kazan: [49.11, 55.79]
      Baikonur: [63.31, 45.62]
      Toktogul: [72.94, 41.87]
      Ulyanovsk: [48.40, 54.32]
      Sochi: [39.72, 43.60]
    seats:
      KGZ:
        line: {en: "Two months in office, and your second city is on fire.", ru: "Два месяца у власти, и второй город горит."}
        office: president
        aims:
          osh:
            title: {en: "Allied troops come to the south", ru: "Союзники приходят на юг"}
            text: {en: "A collective force arrives in Kyrgyzstan.", ru: "В Кыргызстан прибывают коллективные силы."}
            condition: 'troops_hosted(KGZ) > 0'
            by: 2011-06-30
            won: {en: "The alliance has soldiers after all, and they came.", ru: "У союза всё-таки есть солдаты, и они пришли."}
            lost: {en: "You asked for much, or for little. No soldier came.", ru: "Просили вы много или мало, ни один солдат не пришёл."}
            headline: {en: "The soldiers came", ru: "Солдаты пришли"}
            missed: {en: "Nobody came to Osh", ru: "В Ош никто не пришёл"}
          handover:
            title: {en: "A president leaves by the front door", ru: "Президент уходит через парадную дверь"}
            text: {en: "Osh and Jalal-Abad are held, and the government has not been overthrown.", ru: "Ош и Джалал-Абад удержаны, правительство не свергнуто."}
            condition: 'place_held(osh) and place_held(jalal-abad) and not overthrown(KGZ)'
            day: 2011-11-30
            won: {en: "The south is still yours to hand over, and so is the office.", ru: "И юг, и должность по-прежнему ваши, есть что передать."}
            lost: {en: "There was less to hand over than you had been given.", ru: "Передавать пришлось меньше, чем вы приняли."}
          rents:
            title: {en: "Two bases, two rents", ru: "Две базы, две аренды"}
            text: {en: "Manas and Kant are both open, and you are a member.", ru: "Открыты и Манас, и Кант, а вы в союзе."}
            condition: 'base_open(manas) and base_open(kant) and member(KGZ, CSTO)'
            day: 2012-05-31
            won: {en: "Two air forces, thirty kilometres apart, and both pay you.", ru: "Две авиабазы в тридцати километрах друг от друга, и обе платят вам."}
            lost: {en: "You had to choose, and the budget has noticed.", ru: "Пришлось выбирать, и бюджет это заметил."}
      UZB:
        line: {en: "A hundred thousand people stand at your fence.", ru: "У вашего забора стоят сто тысяч человек."}
        office: minister
        aims:
          fence:
            title: {en: "No allied army at your fence", ru: "Никакой союзной армии у забора"}
            text: {en: "No collective force enters Kyrgyzstan.", ru: "В Кыргызстан не входят коллективные силы."}
            condition: 'troops_hosted(KGZ) < 1'
            day: 2011-06-30
            always: true
            won: {en: "The valley has seen much this year, but no allied army.", ru: "Долина многое повидала за этот год, но не союзную армию."}
            lost: {en: "Allied soldiers came to the valley, and looked over your fence.", ru: "Союзные солдаты пришли в долину и заглянули через ваш забор."}
          word:
            title: {en: "Your no is respected", ru: "Ваше «нет» уважают"}
            text: {en: "You are a member, and no majority can decide on troops.", ru: "Вы в союзе, и большинство не может решать вопрос о войсках."}
            condition: 'member(UZB, CSTO) and not by_ballot(CSTO, use_of_force)'
            day: 2012-05-31
            won: {en: "You sit at the table, and nobody can outvote you there.", ru: "Вы сидите за столом, и переголосовать вас там нельзя."}
            lost: {en: "The alliance can now act without your consent.", ru: "Теперь союз может действовать без вашего согласия."}
          valley:
            title: {en: "Home affairs stay at home", ru: "Внутренние дела остаются внутренними"}
            text: {en: "Troops against a revolt still need a ruling. Expect an amendment in December 2010.", ru: "Войска при мятеже требуют признать вмешательство извне. В декабре 2010 года ждите поправки."}
            condition: 'not troops_allowed(CSTO, revolt)'
            day: 2012-05-31
            won: {en: "What happens in Andijan is nobody's business, and the charter agrees.", ru: "Что бывает в Андижане, никого не касается, и устав с этим согласен."}
            lost: {en: "The charter lets allied troops into a member's own troubles.", ru: "Устав пускает союзные войска во внутренние беды членов союза."}
            headline: {en: "Nobody's business", ru: "Никого не касается"}
            missed: {en: "The charter looks inward", ru: "Устав смотрит внутрь"}
      RUS:
        line: {en: "They ask for troops. Your lawyers ask for a week.", ru: "Они просят войска. Юристы просят неделю."}
        office: chief of staff
        aims:
          force:
            title: {en: "A force that flies when asked", ru: "Силы, которые летят по вызову"}
            text: {en: "The council decides on troops by majority.", ru: "Совет решает вопрос о войсках большинством."}
            condition: 'by_ballot(CSTO, use_of_force)'
            day: 2012-05-31
            won: {en: "One no is now one vote. Tashkent has been told.", ru: "Одно «нет» теперь просто один голос. Ташкенту сообщили."}
            lost: {en: "The force is ready to fly, as soon as everybody agrees.", ru: "Силы готовы к вылету, как только согласятся все."}
            headline: {en: "One no is one vote", ru: "Одно «нет» стало одним голосом"}
            missed: {en: "Waiting for everybody", ru: "В ожидании всех"}
          kant:
            title: {en: "Kant stays, Manas goes", ru: "Кант остаётся, Манас уходит"}
            text: {en: "Your base at Kant is open, and the American one at Manas is closed.", ru: "Ваша база в Канте открыта, американская в Манасе закрыта."}
            condition: 'base_open(kant) and not base_open(manas)'
            day: 2012-05-31
            won: {en: "There is one foreign air base near Bishkek, and it is yours.", ru: "Под Бишкеком одна иностранная авиабаза, и она ваша."}
            lost: {en: "The sky over Bishkek is not yours alone.", ru: "Небо над Бишкеком не только ваше."}
          tashkent:
            title: {en: "Tashkent stays, Bishkek stands", ru: "Ташкент остаётся, Бишкек стоит"}
            text: {en: "Uzbekistan is a full member, and the Kyrgyz government has not been overthrown.", ru: "Узбекистан полноправный член союза, киргизское правительство не свергнуто."}
            condition: 'status(UZB, CSTO) == "member" and not overthrown(KGZ)'
            day: 2012-05-31
            won: {en: "Both neighbours are where you left them.", ru: "Оба соседа там, где вы их оставили."}
            lost: {en: "You had two plates to keep spinning, and one is on the floor.", ru: "Надо было крутить две тарелки, и одна уже на полу."}

  forty-four-days:
    day: 2020-09-28
    until: 2022-08-31
    title: {en: "Forty-four Days", ru: "Сорок четыре дня"}
    line: {en: "The war is one valley away from your oath.", ru: "До вашей клятвы от войны одна долина."}
    story: {en: "The drones came on Sunday at seven. The front runs through land that no treaty covers, one valley away from land that yours does. Your allies study the map with great care.", ru: "Дроны прилетели в воскресенье в семь. Фронт идёт по земле, которой не знает ни один договор, в одной долине от той, которую знают. Союзники очень внимательно изучают карту."}
    scene: drones
    heat: 3
    places:
      Stepanakert: [46.75, 39.82]
      Shusha: [46.75, 39.76]
      Kelbajar: [46.04, 40.11]
      Sotk: [45.87, 40.20]
      Soligorsk: [27.54, 52.79]
      Ostrovets: [26.09, 54.76]
      Zhodino: [28.33, 54.10]
      Mozyr: [29.25, 52.05]
      Warsaw: [21.01, 52.23]
      Sochi: [39.72, 43.60]
      Sevastopol: [33.53, 44.60]
      Saratov: [46.03, 51.53]
      Kazan: [49.11, 55.79]
      Khabarovsk: [135.07, 48.48]
      Yakutsk: [129.73, 62.03]
      Novosibirsk: [82.92, 55.03]
      Metsamor: [44.15, 40.18]
    seats:
      ARM:
        line: {en: "Is the valley inside the treaty? Ask quickly.", ru: "Входит ли долина в договор? Спросите быстро."}
        office: president
        aims:
          ceasefire:
            title: {en: "More than words for Karabakh", ru: "Для Карабаха не только слова"}
            text: {en: "A council grants material aid, or more, for the war in Karabakh.", ru: "Совет выделяет на войну в Карабахе хотя бы материальную помощь."}
            condition: 'granted(karabakh_2020) >= "material_aid"'
            by: 2020-11-30
            won: {en: "The allies put down the map and voted you something that can be loaded.", ru: "Союзники отложили карту и выделили вам то, что можно погрузить."}
            lost: {en: "The allies studied the map until the snow came.", ru: "Союзники изучали карту до самого снега."}
          treaty:
            title: {en: "The oath covers Syunik", ru: "Клятва распространяется на Сюник"}
            text: {en: "You are a member, and the charter allows troops on an unagreed border without a ruling.", ru: "Вы в союзе, и устав разрешает войска на несогласованной границе без признания нападения."}
            condition: 'member(ARM, CSTO) and troops_allowed(CSTO, border)'
            day: 2022-08-31
            won: {en: "An unmarked border is now a border too.", ru: "Неразмеченная граница теперь тоже граница."}
            lost: {en: "Your border will be defended as soon as somebody has drawn it.", ru: "Вашу границу защитят, как только её кто-нибудь проведёт."}
            headline: {en: "The oath covers Syunik", ru: "Клятва дошла до Сюника"}
            missed: {en: "The oath stops short", ru: "Клятва не дошла до границы"}
          square:
            title: {en: "The government and the Goris road", ru: "Правительство и дорога на Горис"}
            text: {en: "The Goris road is held, and the government has not been overthrown.", ru: "Дорога на Горис удержана, правительство не свергнуто."}
            condition: 'place_held(goris-road) and not overthrown(ARM)'
            day: 2021-12-31
            won: {en: "You are still in office, and can still drive south.", ru: "Вы по-прежнему у власти и по-прежнему можете проехать на юг."}
            lost: {en: "You had an office and a road to keep, and did not keep both.", ru: "Надо было удержать власть и дорогу. И то и другое не вышло."}
      RUS:
        line: {en: "Two allies, one war. You sell to both.", ru: "Два союзника, одна война. Вы продаёте обоим."}
        office: envoy
        aims:
          corridor:
            title: {en: "Stay out of Karabakh, keep Armenia", ru: "Не войти в Карабах, удержать Армению"}
            text: {en: "No council grants aid or troops for Karabakh, and Armenia is a full member.", ru: "Совет не даёт Карабаху ни помощи, ни войск, а Армения полноправный член союза."}
            condition: 'granted(karabakh_2020) < "material_aid" and status(ARM, CSTO) == "member"'
            day: 2022-08-31
            won: {en: "The alliance sent nothing, and Yerevan still comes to its meetings.", ru: "Союз ничего не послал, а Ереван по-прежнему приезжает на заседания."}
            lost: {en: "You could not have both Baku's thanks and Yerevan's chair.", ru: "Получить и благодарность Баку, и кресло Еревана не удалось."}
          word:
            title: {en: "A majority can send the force", ru: "Войска может послать большинство"}
            text: {en: "The council decides on troops by majority.", ru: "Совет решает вопрос о войсках большинством."}
            condition: 'by_ballot(CSTO, use_of_force)'
            day: 2022-08-31
            won: {en: "One no is now one vote.", ru: "Одно «нет» теперь просто один голос."}
            lost: {en: "Any one of them can still ground your aircraft.", ru: "Любой из них по-прежнему может оставить ваши самолёты на земле."}
            headline: {en: "One no is one vote", ru: "Одно «нет» стало одним голосом"}
            missed: {en: "Waiting for everybody", ru: "В ожидании всех"}
          palaces:
            title: {en: "Minsk, Astana and Yerevan stand", ru: "Минск, Астана и Ереван устоят"}
            text: {en: "The governments of Belarus, Kazakhstan and Armenia are not overthrown.", ru: "Правительства Беларуси, Казахстана и Армении не свергнуты."}
            condition: 'not overthrown(BLR) and not overthrown(KAZ) and not overthrown(ARM)'
            day: 2022-08-31
            always: true
            won: {en: "Three palaces, and the same three voices on the telephone.", ru: "Три дворца, и в трубке те же три голоса."}
            lost: {en: "One of the three numbers was answered by a stranger.", ru: "По одному из трёх номеров ответил незнакомый голос."}
      BLR:
        line: {en: "Your own square is full. Who comes to help you?", ru: "Ваша площадь полна. Кто поможет вам?"}
        office: president
        aims:
          sundays:
            title: {en: "An ordinary Sunday", ru: "Обычное воскресенье"}
            text: {en: "No crisis is open in the country, and the government has not been overthrown.", ru: "В стране нет кризиса, правительство не свергнуто."}
            condition: 'not overthrown(BLR) and crises(BLR) == 0'
            day: 2021-12-31
            won: {en: "It is Sunday, and the avenue is full of cars.", ru: "Воскресенье, и на проспекте одни машины."}
            lost: {en: "Sundays are not what they were.", ru: "Воскресенья уже не те."}
          border:
            title: {en: "No war for other people's borders", ru: "Не воевать за чужие границы"}
            text: {en: "You are a member, no majority can decide on troops, and an unagreed border still needs a ruling.", ru: "Вы в союзе, большинство не решает вопрос о войсках, а на несогласованной границе совет сначала должен признать нападение."}
            condition: 'member(BLR, CSTO) and not by_ballot(CSTO, use_of_force) and not troops_allowed(CSTO, border)'
            day: 2022-08-31
            won: {en: "No Belarusian can be voted to a mountain that nobody has surveyed.", ru: "Ни одного белоруса нельзя отправить голосованием на гору, которую никто не размечал."}
            lost: {en: "The alliance's rules are no longer yours to block.", ru: "Правила союза вам больше не остановить."}
          partner:
            title: {en: "A partner, not a province", ru: "Партнёр, а не губерния"}
            text: {en: "You are a member, and no Russian army is staged in Belarus.", ru: "Вы в союзе, и российская армия в Беларуси не развёрнута."}
            condition: 'not base_open(belarus-staging) and member(BLR, CSTO)'
            day: 2022-08-31
            won: {en: "You are an ally, and your fields have only tractors in them.", ru: "Вы союзник, и на ваших полях одни тракторы."}
            lost: {en: "An ally without lodgers: Moscow did not offer that.", ru: "Быть союзником без постояльцев Москва не предлагала."}
            headline: {en: "A partner, not a province", ru: "Партнёр, а не губерния"}
            missed: {en: "No ally without lodgers", ru: "Союзника без постояльцев не бывает"}

  bloody-january:
    day: 2022-01-05
    until: 2023-12-31
    title: {en: "Bloody January", ru: "Кровавый январь"}
    line: {en: "You are the one who calls. Mind who answers.", ru: "Звонить вам. Смотрите, кто ответит."}
    story: {en: "The price of gas doubled on Saturday. By Wednesday the airport is gone and the telephones are dead. There is a treaty for this. Nobody has ever used it.", ru: "В субботу газ подорожал вдвое. К среде нет аэропорта, а телефоны молчат. На этот случай есть договор. Им ещё никто не пользовался."}
    scene: square
    heat: 2
    places:
      Zhanaozen: [52.86, 43.34]
      Ekibastuz: [75.32, 51.72]
      Semey: [80.25, 50.41]
      Petropavl: [69.14, 54.87]
      Uralsk: [51.37, 51.23]
      Khorgos: [80.42, 44.21]
      Ulken: [73.97, 45.21]
      Novorossiysk: [37.77, 44.72]
      Temirtau: [72.95, 50.06]
      Taldykorgan: [78.37, 45.02]
      Baikonur: [63.31, 45.62]
      Engels: [46.12, 51.48]
      Saratov: [46.03, 51.53]
      Chelyabinsk: [61.40, 55.16]
      Samara: [50.15, 53.20]
      Tula: [37.62, 54.19]
      Kherson: [32.60, 46.60]
      Bakhmut: [38.00, 48.60]
      Lachin: [46.55, 39.64]
      Balykchy: [76.19, 42.46]
      Uzgen: [73.30, 40.77]
      Kant: [74.85, 42.89]
      Vardenis: [45.73, 40.18]
      Sevastopol: [33.53, 44.60]
      Sevan: [44.95, 40.55]
    seats:
      KAZ:
        line: {en: "You call. Then you must get them home again.", ru: "Вы позовёте. Потом их надо проводить домой."}
        office: president
        aims:
          order:
            title: {en: "They come, and they go home", ru: "Они приходят и уходят домой"}
            text: {en: "The council has granted troops, they are gone again, and the government stands.", ru: "Совет выделил войска, их уже нет в стране, правительство устояло."}
            condition: 'granted(kazakhstan_2022) >= "peacekeepers" and not overthrown(KAZ) and troops_hosted(KAZ) < 1'
            day: 2022-03-31
            won: {en: "The council said yes, the guests are gone, and the office is yours.", ru: "Совет сказал «да», гостей уже нет, а кабинет ваш."}
            lost: {en: "Call them, survive, and see them off: one of the three went wrong.", ru: "Позвать, устоять и проводить: одно из трёх не вышло."}
            headline: {en: "The guests went home", ru: "Гости уехали домой"}
            missed: {en: "January did not end", ru: "Январь не кончился"}
          friends:
            title: {en: "No war for Yerevan or Moscow", ru: "Не воевать за Ереван и Москву"}
            text: {en: "No collective force enters Armenia, and no Kazakh troops go to Russia.", ru: "В Армению не входят коллективные силы, а казахские войска не идут в Россию."}
            condition: 'troops_hosted(ARM) < 1 and troops_sent(KAZ, RUS) < 1'
            day: 2023-12-31
            always: true
            won: {en: "You were helped, and have not had to return the favour with soldiers.", ru: "Вам помогли, а отдавать долг солдатами не пришлось."}
            lost: {en: "January's bill arrived, and it was made out in soldiers.", ru: "Пришёл счёт за январь, и выставлен он в солдатах."}
          reforms:
            title: {en: "Nobody can outvote you", ru: "Вас нельзя переголосовать"}
            text: {en: "You are a full member, and no majority can decide on troops.", ru: "Вы полноправный член союза, и большинство не может решать вопрос о войсках."}
            condition: 'status(KAZ, CSTO) == "member" and not by_ballot(CSTO, use_of_force)'
            day: 2023-12-31
            won: {en: "You owe them much, but not your veto.", ru: "Вы им многим обязаны, но не своим вето."}
            lost: {en: "Your no has stopped being the end of the matter.", ru: "Ваше «нет» перестало быть последним словом."}
      RUS:
        line: {en: "You can be there by morning. Should you?", ru: "К утру вы можете быть там. А надо ли?"}
        office: chief of staff
        aims:
          home:
            title: {en: "Every flag in Almaty", ru: "Все флаги в Алма-Ате"}
            text: {en: "Belarus, Armenia, Kyrgyzstan and Tajikistan all have troops in Kazakhstan.", ru: "В Казахстане стоят войска Беларуси, Армении, Кыргызстана и Таджикистана."}
            condition: 'troops_sent(BLR, KAZ) > 0 and troops_sent(ARM, KAZ) > 0 and troops_sent(KGZ, KAZ) > 0 and troops_sent(TJK, KAZ) > 0'
            by: 2022-02-28
            won: {en: "Every ally sent somebody. The photograph took an hour to arrange.", ru: "Каждый союзник кого-нибудь прислал. Для фотографии строились час."}
            lost: {en: "There was no photograph with all the flags in it.", ru: "Фотографии со всеми флагами не получилось."}
          force:
            title: {en: "A majority can send the force", ru: "Войска может послать большинство"}
            text: {en: "The council decides on troops by majority.", ru: "Совет решает вопрос о войсках большинством."}
            condition: 'by_ballot(CSTO, use_of_force)'
            day: 2023-12-31
            won: {en: "One no is now one vote.", ru: "Одно «нет» теперь просто один голос."}
            lost: {en: "Any one of them can still ground your aircraft.", ru: "Любой из них по-прежнему может оставить ваши самолёты на земле."}
            headline: {en: "One no is one vote", ru: "Одно «нет» стало одним голосом"}
            missed: {en: "Waiting for everybody", ru: "В ожидании всех"}
          allies:
            title: {en: "Armenia still believes in it", ru: "Армения всё ещё верит в союз"}
            text: {en: "Armenia is a full member, and its disappointment with the alliance is below 0.3.", ru: "Армения полноправный член союза, и её разочарование в нём ниже 0,3."}
            condition: 'status(ARM, CSTO) == "member" and grievance_with(ARM, CSTO) < 0.3'
            day: 2023-12-31
            won: {en: "Yerevan keeps its chair, and does not sit on the edge of it.", ru: "Ереван сохраняет своё кресло и сидит не на краешке."}
            lost: {en: "Yerevan has stopped expecting anything of you.", ru: "Ереван перестал от вас чего-либо ждать."}
      KGZ:
        line: {en: "Your parliament remembers June 2010.", ru: "Ваш парламент помнит июнь 2010 года."}
        office: president
        aims:
          vote:
            title: {en: "Stay at home, and stay friends", ru: "Остаться дома и остаться друзьями"}
            text: {en: "No Kyrgyz troops go to Kazakhstan, and Russia's grievance stays below 0.1.", ru: "Киргизские войска не идут в Казахстан, а обида России остаётся ниже 0,1."}
            condition: 'troops_sent(KGZ, KAZ) < 1 and grievance(RUS, KGZ) < 0.1'
            day: 2022-03-31
            always: true
            won: {en: "Your men stayed at home, and Moscow let it pass.", ru: "Ваши люди остались дома, и Москва это стерпела."}
            lost: {en: "It was your men or Moscow's good humour, and you paid.", ru: "Платить надо было людьми или настроением Москвы, и вы заплатили."}
          border:
            title: {en: "Observers at the water pump", ru: "Наблюдатели у водокачки"}
            text: {en: "The council answers this year's clash with Tajikistan with a mission, or the dispute is settled.", ru: "На стычку с Таджикистаном совет отвечает миссией, либо спор урегулирован."}
            condition: 'granted(kyrgyz_tajik_sept_2022) >= "mission" or not disputed(KGZ, TJK)'
            by: 2022-12-31
            won: {en: "You are no longer left alone with your neighbour and a pump.", ru: "Вы больше не один на один с соседом и водокачкой."}
            lost: {en: "The pump is still a matter between the two of you.", ru: "Водокачка по-прежнему дело вас двоих."}
          passports:
            title: {en: "Peacekeepers between allies", ru: "Миротворцы между союзниками"}
            text: {en: "You are a member, and the charter allows troops when one member attacks another.", ru: "Вы в союзе, и устав разрешает войска, когда один его член нападает на другого."}
            condition: 'member(KGZ, CSTO) and troops_allowed(CSTO, quarrel)'
            day: 2023-12-31
            won: {en: "The alliance may now protect you from your ally.", ru: "Теперь союз может защитить вас от вашего союзника."}
            lost: {en: "The treaty protects you from everybody but the one who shoots.", ru: "Договор защищает вас от всех, кроме того, кто стреляет."}
            headline: {en: "Protected from an ally", ru: "Защита от союзника"}
            missed: {en: "Allies may shoot", ru: "Союзникам стрелять можно"}
      ARM:
        line: {en: "You chair the council that once looked away.", ru: "Вы ведёте совет, который однажды отвернулся."}
        office: secretary general
        aims:
          chair:
            title: {en: "They come for you too", ru: "К вам тоже приходят"}
            text: {en: "A collective force arrives in Armenia.", ru: "В Армению прибывают коллективные силы."}
            condition: 'troops_hosted(ARM) > 0'
            by: 2022-12-31
            won: {en: "The alliance found Armenia on the map, and came.", ru: "Союз нашёл Армению на карте и пришёл."}
            lost: {en: "The year ended without an allied force in Armenia.", ru: "Год кончился, а союзных сил в Армении не было."}
            headline: {en: "The favour is returned", ru: "Долг возвращён"}
            missed: {en: "Nobody came to Jermuk", ru: "В Джермук никто не пришёл"}
          september:
            title: {en: "Jermuk is a spa again", ru: "Джермук снова курорт"}
            text: {en: "Jermuk and its heights are held, and the government has not been overthrown.", ru: "Джермук и его высоты удержаны, правительство не свергнуто."}
            condition: 'place_held(jermuk) and place_held(jermuk-heights) and not overthrown(ARM)'
            day: 2023-06-30
            won: {en: "The only thing on the heights above Jermuk is the cable car.", ru: "На высотах над Джермуком только канатная дорога."}
            lost: {en: "You had the heights and an office to keep, and did not keep both.", ru: "Надо было удержать высоты и власть. И то и другое не вышло."}
          road:
            title: {en: "Baku's friends lose their veto", ru: "Друзья Баку теряют вето"}
            text: {en: "You are a member, and the council decides on troops by majority.", ru: "Вы в союзе, и совет решает вопрос о войсках большинством."}
            condition: 'member(ARM, CSTO) and by_ballot(CSTO, use_of_force)'
            day: 2023-12-31
            won: {en: "One friend of Baku is no longer enough to stop the council.", ru: "Одного друга Баку больше не хватит, чтобы остановить совет."}
            lost: {en: "You have no council in which a majority could send you help.", ru: "У вас нет совета, где большинство могло бы послать вам помощь."}
