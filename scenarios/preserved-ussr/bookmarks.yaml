# yaml-language-server: $schema=../scenario.schema.json
# Six seats. Each goal is judged on the last day of the game, whatever its length.

bookmarks:
  the-union-that-stayed:
    day: 1991-12-09
    until: 1999-12-31
    evening: 2024-12-31
    title: {en: "The Union That Stayed", ru: "Союз, который остался"}
    line: {en: "One army, two presidents in Moscow. Who pays?", ru: "Одна армия, два президента в Москве. Кто платит?"}
    story: {en: "Eight republics have signed a Union instead of ending one. It has a president, a million soldiers and cash for a year. Russia collects most of the taxes. A garrison that goes unpaid for six months will obey whoever feeds it.", ru: "Восемь республик подписали Союз, вместо того чтобы покончить с прежним. У него есть президент, миллион солдат и денег на год. Почти все налоги собирает Россия. Гарнизон, полгода не видевший жалованья, подчинится тому, кто его накормит."}
    scene: square
    heat: 2
    more_share: 0.4
    places:
      Semipalatinsk: [80.25, 50.41]
      Kazan: [49.12, 55.79]
      Tyumen: [65.53, 57.15]
      Grozny: [45.7, 43.3]
      Sevastopol: [33.5, 44.6]
      Baikonur: [63.3, 45.6]
      Tengiz: [53.4, 46.15]
      Muynak: [59.0, 43.77]
    seats:
      UNI:
        line: {en: "An army, a palace and no taxpayers.", ru: "Армия, дворец и ни одного налогоплательщика."}
        office: president
        aims:
          six:
            title: {en: "Six republics stay", ru: "Шесть республик остаются"}
            text: {en: "The Union has a president of its own and at least six republics.", ru: "У Союза есть свой президент и не меньше шести республик."}
            condition: "present(UNI) and count(members(USS), population(it) > 1000000) >= 6"
            day: 2024-12-31
            won: {en: "The map has kept its colour.", ru: "Карта сохранила свой цвет."}
            lost: {en: "Too few stayed, or nobody was left to preside.", ru: "Осталось слишком мало, или стало некому председательствовать."}
            headline: {en: "The Union holds", ru: "Союз устоял"}
            missed: {en: "A president of less and less", ru: "Президент всё меньшего"}
          tax:
            title: {en: "A tax of your own", ru: "Собственный налог"}
            text: {en: "The Union levies its own tax, and no marshals govern it.", ru: "Союз собирает собственный налог, и правят им не маршалы."}
            condition: "present(UNI) and variable(tax-clause) == 2 and not flag(marshals)"
            day: 2024-12-31
            won: {en: "The Union no longer asks for its wages.", ru: "Союз больше не выпрашивает жалованье."}
            lost: {en: "No civilian Union has an income of its own.", ru: "Своего дохода у гражданского Союза нет."}
          button:
            title: {en: "The nuclear briefcase", ru: "Ядерный чемоданчик"}
            text: {en: "The Union commands the Strategic Rocket Forces.", ru: "Союз командует ракетными войсками."}
            condition: "present(UNI) and commands(UNI, rocket-forces)"
            day: 2024-12-31
            won: {en: "Washington still telephones the Kremlin.", ru: "Вашингтон по-прежнему звонит в Кремль."}
            lost: {en: "The briefcase has changed hands.", ru: "Чемоданчик сменил хозяина."}
      RUS:
        line: {en: "You pay for a Union that gives you orders.", ru: "Вы платите за Союз, который вами командует."}
        office: president
        aims:
          oil:
            title: {en: "The oil is Russia's", ru: "Нефть принадлежит России"}
            text: {en: "Oil belongs to the republics, there is no Union tax, and five republics or more remain.", ru: "Нефть принадлежит республикам, союзного налога нет, и в Союзе не меньше пяти республик."}
            condition: "variable(resources-clause) == 0 and variable(tax-clause) < 2 and count(members(USS), population(it) > 1000000) >= 5"
            day: 2024-12-31
            won: {en: "Russia has its oil, and still has a Union.", ru: "У России есть и нефть, и Союз."}
            lost: {en: "You could not have both the money and the Union.", ru: "Сохранить и деньги, и Союз не вышло."}
            headline: {en: "Master in its own house", ru: "Хозяйка в своём доме"}
            missed: {en: "The bill for an empire", ru: "Счёт за империю"}
          button:
            title: {en: "The nuclear briefcase", ru: "Ядерный чемоданчик"}
            text: {en: "Russia commands the Strategic Rocket Forces.", ru: "Россия командует ракетными войсками."}
            condition: "commands(RUS, rocket-forces)"
            day: 2024-12-31
            won: {en: "The missiles obey the country that they stand in.", ru: "Ракеты подчиняются стране, в которой стоят."}
            lost: {en: "Somebody else commands the missiles in your forests.", ru: "Ракетами в ваших лесах командует кто-то другой."}
          whole:
            title: {en: "Tatarstan and Chechnya stay", ru: "Татарстан и Чечня остаются"}
            text: {en: "Neither has left Russia.", ru: "Ни тот, ни другая не вышли из России."}
            condition: "not present(TAT) and not flag(chechnya-lost)"
            day: 2024-12-31
            won: {en: "Sovereignty stopped at Russia's own door.", ru: "Суверенитет остановился у порога самой России."}
            lost: {en: "Your own republics learned from you.", ru: "Ваши республики научились у вас."}
      KAZ:
        line: {en: "You wanted the Union most. You also have oil.", ru: "Вы хотели Союза больше всех. Ещё у вас нефть."}
        office: president
        aims:
          table:
            title: {en: "A Union of eight, not of one", ru: "Союз восьми, а не одного"}
            text: {en: "You are a full member of the Union, and it has eight republics or more.", ru: "Вы полноправный член Союза, и в нём не меньше восьми республик."}
            condition: "status(KAZ, USS) == 'member' and count(members(USS), population(it) > 1000000) >= 8"
            day: 2024-12-31
            won: {en: "There are still eight chairs at the table, and yours is one.", ru: "За столом по-прежнему восемь кресел, и одно из них ваше."}
            lost: {en: "The Union that you wanted has an empty chair.", ru: "В Союзе, которого вы хотели, пустует кресло."}
            headline: {en: "A Union of eight", ru: "Союз восьми"}
            missed: {en: "An empty chair", ru: "Пустое кресло"}
          oil:
            title: {en: "A pipeline of your own", ru: "Собственная труба"}
            text: {en: "Your oil has a route to China, which Russia cannot close.", ru: "У вашей нефти есть путь в Китай, который Россия не перекроет."}
            condition: "flag(kazakh-oil)"
            day: 2024-12-31
            won: {en: "No Russian hand is on your valve.", ru: "На вашем вентиле нет русской руки."}
            lost: {en: "Your oil leaves by Russia's permission.", ru: "Ваша нефть уходит с разрешения России."}
          turn:
            title: {en: "A turn in the Kremlin", ru: "Очередь в Кремль"}
            text: {en: "You are in the Union, and its presidency rotates among the republics.", ru: "Вы в Союзе, и пост его президента переходит от республики к республике."}
            condition: "present(UNI) and member(KAZ, USS) and clause(USS, chair_months) > 0 and not flag(marshals)"
            day: 2024-12-31
            won: {en: "The Kremlin is no longer reserved for Russians.", ru: "Кремль больше не только для русских."}
            lost: {en: "Your turn never came.", ru: "Ваша очередь так и не пришла."}
      UZB:
        line: {en: "You want Moscow's money without its soldiers.", ru: "Вам нужны деньги Москвы без её солдат."}
        office: president
        aims:
          regime:
            title: {en: "The government stands", ru: "Власть устояла"}
            text: {en: "Your government has not been overthrown.", ru: "Ваше правительство не свергнуто."}
            condition: "not overthrown(UZB)"
            day: 2024-12-31
            won: {en: "Tashkent is still governed from your office.", ru: "Ташкентом по-прежнему правят из вашего кабинета."}
            lost: {en: "Your government has fallen.", ru: "Ваше правительство пало."}
            headline: {en: "Order in Tashkent", ru: "Порядок в Ташкенте"}
            missed: {en: "Tashkent changes hands", ru: "Ташкент меняет хозяина"}
          money:
            title: {en: "Moscow pays", ru: "Платит Москва"}
            text: {en: "You receive more from the Union's budget than you pay in.", ru: "Вы получаете из союзного бюджета больше, чем вносите."}
            condition: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > contribution(UZB, union)"
            day: 2024-12-31
            won: {en: "The money still flows south.", ru: "Деньги по-прежнему текут на юг."}
            lost: {en: "Nobody pays for Uzbekistan but Uzbekistan.", ru: "За Узбекистан платит только Узбекистан."}
          army:
            title: {en: "An army of your own", ru: "Своя армия"}
            text: {en: "The Turkestan Military District obeys you.", ru: "Туркестанский военный округ подчиняется вам."}
            condition: "commands(UZB, turkestan-district)"
            day: 2024-12-31
            won: {en: "The headquarters across the square takes your calls.", ru: "Штаб через площадь отвечает на ваши звонки."}
            lost: {en: "The army in your capital is somebody else's.", ru: "Армия в вашей столице чужая."}
      UKR:
        line: {en: "Outside the Union, with its fleet and its gas.", ru: "Вне Союза, но с его флотом и газом."}
        office: president
        aims:
          free:
            title: {en: "Independent", ru: "Независимость"}
            text: {en: "You are neither a member nor an associate of the Union.", ru: "Вы не член Союза, ни полный, ни ассоциированный."}
            condition: "not member(UKR, USS) and status(UKR, USS) != 'observer'"
            day: 2024-12-31
            won: {en: "Kyiv has no chair in Moscow, and wants none.", ru: "У Киева нет кресла в Москве, и оно ему не нужно."}
            lost: {en: "Ukraine has a chair in Moscow.", ru: "У Украины есть кресло в Москве."}
            headline: {en: "Outside, for good", ru: "Снаружи, насовсем"}
            missed: {en: "In Moscow's orbit", ru: "На орбите Москвы"}
          crimea:
            title: {en: "Crimea stays, and is calm", ru: "Крым остаётся и спокоен"}
            text: {en: "You hold Crimea, and separatism there is below 40.", ru: "Крым ваш, и сепаратизм там ниже 40."}
            condition: "not flag(crimea-lost) and variable(crimean-unrest) < 0.4"
            day: 2024-12-31
            won: {en: "Crimea lives on Kyiv time.", ru: "Крым живёт по киевскому времени."}
            lost: {en: "Crimea looks to Moscow.", ru: "Крым смотрит на Москву."}
          gas:
            title: {en: "The gas never stops", ru: "Газ не перекрывают"}
            text: {en: "Russia has never cut off your gas over its debt.", ru: "Россия ни разу не перекрыла вам газ за долги."}
            condition: "not flag(gas-cut)"
            day: 2024-12-31
            won: {en: "The stoves stayed warm every winter.", ru: "Плиты грели каждую зиму."}
            lost: {en: "One January the gas stopped.", ru: "Однажды в январе газ кончился."}
      ARM:
        line: {en: "Your ally shares a Union with your enemy.", ru: "Ваш союзник в одном Союзе с вашим врагом."}
        office: president
        aims:
          karabakh:
            title: {en: "Karabakh holds", ru: "Карабах держится"}
            text: {en: "Azerbaijan has not taken Stepanakert.", ru: "Азербайджан не взял Степанакерт."}
            condition: "not flag(karabakh-lost)"
            day: 2024-12-31
            won: {en: "Stepanakert has not fallen.", ru: "Степанакерт не пал."}
            lost: {en: "Stepanakert has fallen.", ru: "Степанакерт пал."}
            headline: {en: "The mountains held", ru: "Горы устояли"}
            missed: {en: "The road from Karabakh", ru: "Дорога из Карабаха"}
          ally:
            title: {en: "An alliance without Baku", ru: "Договор без Баку"}
            text: {en: "You are in the security treaty, and Azerbaijan is not.", ru: "Вы в договоре о безопасности, а Азербайджан нет."}
            condition: "member(ARM, CSTO) and not member(AZE, CSTO)"
            day: 2024-12-31
            won: {en: "Article 4 covers you and not your enemy.", ru: "Статья 4 защищает вас, а не вашего врага."}
            lost: {en: "The treaty is no longer your advantage.", ru: "Договор больше не ваше преимущество."}
          railway:
            title: {en: "The blockade ends", ru: "Блокада снята"}
            text: {en: "Azerbaijan has agreed to reopen the railway.", ru: "Азербайджан согласился открыть железную дорогу."}
            condition: "flag(railway-open)"
            day: 2024-12-31
            won: {en: "Baku agreed to let the trains through.", ru: "Баку согласился пропускать поезда."}
            lost: {en: "Grass grows between the rails.", ru: "Между рельсами растёт трава."}
