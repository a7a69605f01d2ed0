# yaml-language-server: $schema=../scenario.schema.json
# Six seats. Each goal is judged on the last day of the game, whatever its length.

bookmarks:
  the-union-that-stayed:
    day: 1991-12-09
    until: 1999-12-31
    evening: 2024-12-31
    title: "The Union That Stayed"
    summary: "One army, two presidents in Moscow. Who pays?"
    briefing: >-
      Eight republics have signed a Union instead of ending one. It has a president, a million soldiers and cash for a year.
      Russia collects most of the taxes. A garrison that goes unpaid for six months will obey whoever feeds it.
    picture: square
    difficulty: middling
    generic_share: 0.4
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
        summary: "An army, a palace and no taxpayers."
        goals:
          six:
            title: "Six republics stay"
            text: "The Union has a president of its own and at least six republics."
            condition: "present(UNI) and count(members(USS), population(it) > 1000000) >= 6"
            at: 2024-12-31
            won: "The map has kept its colour."
            lost: "Too few stayed, or nobody was left to preside."
            headline: "The Union holds"
            missed: "A president of less and less"
          tax:
            title: "A tax of your own"
            text: "The Union levies its own tax, and no marshals govern it."
            condition: "present(UNI) and variable(tax-clause) == 2 and not flag(marshals)"
            at: 2024-12-31
            won: "The Union no longer asks for its wages."
            lost: "No civilian Union has an income of its own."
          button:
            title: "The nuclear briefcase"
            text: "The Union commands the Strategic Rocket Forces."
            condition: "present(UNI) and commands(UNI, rocket-forces)"
            at: 2024-12-31
            won: "Washington still telephones the Kremlin."
            lost: "The briefcase has changed hands."
      RUS:
        summary: "You pay for a Union that gives you orders."
        goals:
          oil:
            title: "The oil is Russia's"
            text: "Oil belongs to the republics, there is no Union tax, and five republics or more remain."
            condition: >-
              variable(resources-clause) == 0 and variable(tax-clause) < 2 and count(members(USS), population(it) > 1000000) >= 5
            at: 2024-12-31
            won: "Russia has its oil, and still has a Union."
            lost: "You could not have both the money and the Union."
            headline: "Master in its own house"
            missed: "The bill for an empire"
          button:
            title: "The nuclear briefcase"
            text: "Russia commands the Strategic Rocket Forces."
            condition: "commands(RUS, rocket-forces)"
            at: 2024-12-31
            won: "The missiles obey the country that they stand in."
            lost: "Somebody else commands the missiles in your forests."
          whole:
            title: "Tatarstan and Chechnya stay"
            text: "Neither has left Russia."
            condition: "not present(TAT) and not flag(chechnya-lost)"
            at: 2024-12-31
            won: "Sovereignty stopped at Russia's own door."
            lost: "Your own republics learned from you."
      KAZ:
        summary: "You wanted the Union most. You also have oil."
        goals:
          table:
            title: "A Union of eight, not of one"
            text: "You are a full member of the Union, and it has eight republics or more."
            condition: "status(KAZ, USS) == 'member' and count(members(USS), population(it) > 1000000) >= 8"
            at: 2024-12-31
            won: "There are still eight chairs at the table, and yours is one."
            lost: "The Union that you wanted has an empty chair."
            headline: "A Union of eight"
            missed: "An empty chair"
          oil:
            title: "A pipeline of your own"
            text: "Your oil has a route to China, which Russia cannot close."
            condition: "flag(kazakh-oil)"
            at: 2024-12-31
            won: "No Russian hand is on your valve."
            lost: "Your oil leaves by Russia's permission."
          turn:
            title: "A turn in the Kremlin"
            text: "You are in the Union, and its presidency rotates among the republics."
            condition: "present(UNI) and member(KAZ, USS) and variable(presidency-clause) == 2 and not flag(marshals)"
            at: 2024-12-31
            won: "The Kremlin is no longer reserved for Russians."
            lost: "Your turn never came."
      UZB:
        summary: "You want Moscow's money without its soldiers."
        goals:
          regime:
            title: "The government stands"
            text: "Your government has not been overthrown."
            condition: "not overthrown(UZB)"
            at: 2024-12-31
            won: "Tashkent is still governed from your office."
            lost: "Your government has fallen."
            headline: "Order in Tashkent"
            missed: "Tashkent changes hands"
          money:
            title: "Moscow pays"
            text: "You receive more from the Union's budget than you pay in."
            condition: "present(UNI) and member(UZB, USS) and transfer(UZB, union) > contribution(UZB, union)"
            at: 2024-12-31
            won: "The money still flows south."
            lost: "Nobody pays for Uzbekistan but Uzbekistan."
          army:
            title: "An army of your own"
            text: "The Turkestan Military District obeys you."
            condition: "commands(UZB, turkestan-district)"
            at: 2024-12-31
            won: "The headquarters across the square takes your calls."
            lost: "The army in your capital is somebody else's."
      UKR:
        summary: "Outside the Union, with its fleet and its gas."
        goals:
          free:
            title: "Independent"
            text: "You are neither a member nor an associate of the Union."
            condition: "not member(UKR, USS) and status(UKR, USS) != 'observer'"
            at: 2024-12-31
            won: "Kyiv has no chair in Moscow, and wants none."
            lost: "Ukraine has a chair in Moscow."
            headline: "Outside, for good"
            missed: "In Moscow's orbit"
          crimea:
            title: "Crimea stays, and is calm"
            text: "You hold Crimea, and separatism there is below 40."
            condition: "not flag(crimea-lost) and variable(crimean-unrest) < 0.4"
            at: 2024-12-31
            won: "Crimea lives on Kyiv time."
            lost: "Crimea looks to Moscow."
          gas:
            title: "The gas never stops"
            text: "Russia has never cut off your gas over its debt."
            condition: "not flag(gas-cut)"
            at: 2024-12-31
            won: "The stoves stayed warm every winter."
            lost: "One January the gas stopped."
      ARM:
        summary: "Your ally shares a Union with your enemy."
        goals:
          karabakh:
            title: "Karabakh holds"
            text: "Azerbaijan has not taken Stepanakert."
            condition: "not flag(karabakh-lost)"
            at: 2024-12-31
            won: "Stepanakert has not fallen."
            lost: "Stepanakert has fallen."
            headline: "The mountains held"
            missed: "The road from Karabakh"
          ally:
            title: "An alliance without Baku"
            text: "You are in the security treaty, and Azerbaijan is not."
            condition: "member(ARM, CSTO) and not member(AZE, CSTO)"
            at: 2024-12-31
            won: "Article 4 covers you and not your enemy."
            lost: "The treaty is no longer your advantage."
          railway:
            title: "The blockade ends"
            text: "Azerbaijan has agreed to reopen the railway."
            condition: "flag(railway-open)"
            at: 2024-12-31
            won: "Baku agreed to let the trains through."
            lost: "Grass grows between the rails."
