# yaml-language-server: $schema=../scenario.schema.json
# The dates on which a game can start. Until then the run follows the record (`record/decisions.yaml`).

bookmarks:
  six-signatures:
    day: 1992-09-08  # the day after Tajikistan's president was forced out, which would end that seat
    until: 1994-08-31
    title: "Six Signatures"
    summary: "A treaty, an empty till, and a war in the valley."
    briefing: >-
      Six states signed at Tashkent in May. The ink is dry, the staff has a telephone, and the first winter comes early. Everybody
      who has called for help so far has been told that the line is very good.
    picture: pass
    difficulty: easy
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
        summary: "One road, four hours of light, and a neighbour at war."
        goals:
          door:
            title: "In the treaty, and Baku outside it"
            text: "Armenia is a member of the treaty, and Azerbaijan is not."
            condition: 'member(ARM, CSTO) and not member(AZE, CSTO)'
            at: 1994-08-31
            won: "You have allies, and your enemy does not have the same ones."
            lost: "The treaty does not take your side against Baku."
            headline: "A treaty of your own"
            missed: "The treaty takes no side"
          call:
            title: "When you call, an ally sends arms"
            text: "A council grants material aid, or more, for the war in Karabakh."
            condition: 'granted(karabakh_1992_94) >= "aid"'
            by: 1994-05-31
            won: "You called, and this time the council answered with more than words."
            lost: "No council voted you a cartridge. The line was very good."
          road:
            title: "The Lachin road and the government hold"
            text: "Lachin is held, and the government has not been overthrown."
            condition: 'place_held(lachin) and not overthrown(ARM)'
            at: 1994-05-31
            won: "The road is yours, and so is the office. Neither is heated."
            lost: "You had a road and a government to keep, and did not keep both."
      RUS:
        summary: "Everybody calls you. You are owed three months' pay."
        goals:
          signatures:
            title: "Nine signatures instead of six"
            text: "The treaty has at least nine members, Azerbaijan and Georgia among them."
            condition: 'members(CSTO) >= 9 and member(AZE, CSTO) and member(GEO, CSTO)'
            at: 1994-08-31
            won: "Baku and Tbilisi are in. The last page had to be retyped."
            lost: "There is room left on the last page."
            headline: "Nine signatures"
            missed: "Room on the last page"
          neutral:
            title: "The alliance stays out of Karabakh"
            text: "No council grants aid or troops for the war in Karabakh."
            condition: 'granted(karabakh_1992_94) < "aid"'
            at: 1994-05-31
            always: true
            won: "Officially you helped neither side. Both have your telephone number."
            lost: "A council took a side in Karabakh, and Baku has read the minutes."
          borders:
            title: "Hold Dushanbe without an expedition"
            text: "Dushanbe has not fallen, and no council has granted more than peacekeepers."
            condition: 'outcome(tajik_civil_war) != "government_fallen" and granted(tajik_civil_war) < "force"'
            at: 1994-08-31
            won: "Dushanbe is held, and nobody has had to say \"Afghanistan\"."
            lost: "You wanted Dushanbe, and you wanted it cheaply. That was too much."
      TJK:
        summary: "Your capital has two armies. Neither is yours."
        goals:
          guests:
            title: "Allies who fight, not only watch"
            text: "A council grants a fighting force, not only peacekeepers, for the civil war."
            condition: 'granted(tajik_civil_war) >= "force"'
            by: 1994-08-31
            won: "The council has voted you soldiers who may shoot."
            lost: "No council voted you soldiers who may shoot."
            headline: "Allies who fight"
            missed: "They only watched"
          neighbours:
            title: "Three neighbours stay to the end"
            text: "Kazakh, Kyrgyz and Uzbek troops all serve in the country."
            condition: 'troops_sent(KAZ, TJK) > 0 and troops_sent(KGZ, TJK) > 0 and troops_sent(UZB, TJK) > 0'
            at: 1994-08-31
            won: "Three neighbours stand guard together, and argue about the recipe for plov."
            lost: "At the roll call a neighbour was missing."
          capital:
            title: "Dushanbe, Kurgan-Tyube and Gharm"
            text: "You hold all three towns, uncontested."
            condition: 'place_held(dushanbe) and place_held(kurgan-tyube) and place_held(gharm)'
            at: 1993-12-31
            won: "Your decrees reach all three towns. Some are read."
            lost: "There is a town where your decrees are used to light the stove."

  who-renews:
    day: 1999-04-02
    until: 2001-03-31
    title: "Who Renews?"
    summary: "Nine masts, six flags, and fighters at Batken."
    briefing: >-
      The treaty has run for five years. On the twentieth of April nine governments are asked for five more, and yours is one of
      them. Three are said to have lost their pens. In the mountains south of Osh somebody has begun to count the paths.
    picture: masts
    difficulty: middling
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
        summary: "Eleven paths lead into your valley. You watch two."
        goals:
          batken:
            title: "Real help for Batken"
            text: "A council grants material aid, or more, against the raid on Batken."
            condition: 'granted(batken_1999) >= "aid"'
            by: 1999-12-31
            won: "The allies voted you more than sympathy."
            lost: "The year ended without a crate from the council."
          law:
            title: "Troops may come against rebels"
            text: "You are a member, and the treaty allows troops in a revolt without a ruling."
            condition: 'member(KGZ, CSTO) and troops_allowed(CSTO, revolt)'
            at: 2001-03-31
            won: "Next time nobody need ask which side of the border the raiders were born on."
            lost: "Against your own rebels the treaty promises you no soldiers."
            headline: "The small print is rewritten"
            missed: "The small print stays"
          allies:
            title: "One of the three finds its pen"
            text: "You are a member, and so is Uzbekistan, Georgia or Azerbaijan."
            condition: 'member(KGZ, CSTO) and (member(UZB, CSTO) or member(GEO, CSTO) or member(AZE, CSTO))'
            at: 2001-03-31
            won: "A lost pen was found. It had been in the pocket all along."
            lost: "You share no treaty with any of the three."
      UZB:
        summary: "Sign again or leave, and see who still calls."
        goals:
          friends:
            title: "Leave, and not alone"
            text: "Uzbekistan, Georgia and Azerbaijan are all outside the treaty."
            condition: 'not member(UZB, CSTO) and not member(GEO, CSTO) and not member(AZE, CSTO)'
            at: 2001-03-31
            won: "Three chairs are empty, so nobody stares at yours."
            lost: "The three of you did not all get through the door."
            headline: "Three empty chairs"
            missed: "The door was narrow"
          valley:
            title: "No allied army in the valley"
            text: "No collective force enters Kyrgyzstan, and troops against a revolt still need a ruling."
            condition: 'troops_hosted(KGZ) < 1 and not troops_allowed(CSTO, revolt)'
            at: 2001-03-31
            always: true
            won: "The largest army in the valley is still yours."
            lost: "The allies have found a way into the valley."
          bombs:
            title: "No Russian division next door"
            text: "Russia's base in Tajikistan is closed, and your government has not been overthrown."
            condition: 'not base_open(base-201) and not overthrown(UZB)'
            at: 2001-03-31
            won: "The division has gone north, and you are still here to wave."
            lost: "You meant to outlast that division, and did not."
      GEO:
        summary: "Sign, or leave the room. The bases stay."
        goals:
          bases:
            title: "The Russian bases close"
            text: "Russia's bases in Georgia are closed."
            condition: 'not base_open(georgian-bases)'
            at: 2001-03-31
            won: "They took the radiators with them, but they went."
            lost: "The bases stay. Talks on the timetable of the talks continue."
            headline: "The barracks are empty"
            missed: "The bases stay"
          friends:
            title: "Out with Baku, and no feud"
            text: "Georgia and Azerbaijan are outside the treaty, and Russia's grievance is below 0.2."
            condition: 'not member(GEO, CSTO) and not member(AZE, CSTO) and grievance(RUS, GEO) < 0.2'
            at: 2001-03-31
            won: "You both left, and Moscow only sighed."
            lost: "Leaving together, and politely, proved too much to arrange."
          gorge:
            title: "The war stays behind the pass"
            text: "There is no fighting with Russia, and no war costs you land."
            condition: 'not at_war(GEO, RUS) and not lost_land(GEO)'
            at: 2001-03-31
            always: true
            won: "No war with the north, and the map is no smaller."
            lost: "The war did not stay where you had left it."

  five-days-in-august:
    day: 2008-08-10
    until: 2010-07-31
    title: "Five Days in August"
    summary: "Two members look away. Will you be the third?"
    briefing: >-
      On Friday the shelling began, on Saturday the columns were through the tunnel. Moscow would like a word of support from its
      allies, in public, and soon. The allies have gone on holiday.
    picture: column
    difficulty: middling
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
        summary: "You won in five days. Now explain it for two years."
        goals:
          word:
            title: "An ally backs you out loud"
            text: "A member besides Russia recognises Abkhazia and South Ossetia."
            condition: >-
              recognised(ARM, RUS) or recognised(BLR, RUS) or recognised(KAZ, RUS) or recognised(KGZ, RUS) or recognised(TJK, RUS)
              or recognised(UZB, RUS)
            by: 2010-07-31
            won: "An ally has said it aloud, and has asked when the loan is due."
            lost: "The allies are still on holiday."
            headline: "Somebody said it aloud"
            missed: "The allies are on holiday"
          force:
            title: "A majority can send the force"
            text: "The council decides on troops by majority."
            condition: 'by_ballot(CSTO, use_of_force)'
            at: 2010-07-31
            won: "One no is now one vote."
            lost: "Any one of them can still ground your aircraft."
          manas:
            title: "The Americans leave Manas"
            text: "The American base in Kyrgyzstan is closed."
            condition: 'not base_open(manas)'
            at: 2010-07-31
            won: "There is no American air base at Manas any more."
            lost: "Manas is open. The rent has gone up."
      BLR:
        summary: "Your ambassador has found no words. He is paid by the month."
        goals:
          milk:
            title: "Recognise nobody, offend nobody"
            text: "You have not recognised the two republics, and Russia's grievance is below 0.1."
            condition: 'not recognised(BLR, RUS) and grievance(RUS, BLR) < 0.1'
            at: 2010-07-31
            won: "Parliament is still studying the question, and Moscow is still polite."
            lost: "You could not keep both your silence and Moscow's good humour."
          seat:
            title: "Your no still counts"
            text: "You are a member, and no majority can decide on troops."
            condition: 'member(BLR, CSTO) and not by_ballot(CSTO, use_of_force)'
            at: 2010-07-31
            won: "Nothing flies without you. You mention it often."
            lost: "They can send the troops without asking you."
          square:
            title: "The treaty guards palaces too"
            text: "You are a member, and the charter allows troops in a revolt without a ruling."
            condition: 'member(BLR, CSTO) and troops_allowed(CSTO, revolt)'
            at: 2010-07-31
            won: "The alliance may now defend a president against his own square."
            lost: "If your square fills, you will be alone with it."
            headline: "Insurance for the palace"
            missed: "Alone with the square"
      KAZ:
        summary: "Everybody wants your signature. You collect pens."
        goals:
          north:
            title: "No ally blesses new borders"
            text: "None of Russia's five old allies recognises Abkhazia and South Ossetia."
            condition: >-
              not recognised(KAZ, RUS) and not recognised(KGZ, RUS) and not recognised(TJK, RUS) and not recognised(BLR, RUS) and
              not recognised(ARM, RUS)
            at: 2010-07-31
            won: "Borders are still sacred among Moscow's old allies. So is your northern one."
            lost: "An ally has agreed that borders can move. You have a long one."
            headline: "The borders stay put"
            missed: "A precedent next door"
          doors:
            title: "Two great powers, and your veto"
            text: "The American base at Manas is open, and no majority can decide on troops."
            condition: 'base_open(manas) and not by_ballot(CSTO, use_of_force)'
            at: 2010-07-31
            won: "Two great powers court the region, and neither can outvote you."
            lost: "The region has tilted towards Moscow."
          neighbour:
            title: "No revolution here or next door"
            text: "Neither the Kazakh nor the Kyrgyz government is overthrown."
            condition: 'not overthrown(KGZ) and not overthrown(KAZ)'
            at: 2010-07-31
            always: true
            won: "Nobody climbed a palace fence, here or in Bishkek."
            lost: "A government fell, and it was on every television in the country."

  four-nights-in-june:
    day: 2010-06-12
    until: 2012-05-31
    title: "Four Nights in June"
    summary: "Osh burns. The council reads the small print."
    briefing: >-
      It began on Thursday evening at a casino. By Saturday whole streets burn, and the interim government has one battalion that
      it trusts. There is a treaty. It speaks of attacks from outside.
    picture: night
    difficulty: hard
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
        summary: "Two months in office, and your second city is on fire."
        goals:
          osh:
            title: "Allied troops come to the south"
            text: "A collective force arrives in Kyrgyzstan."
            condition: 'troops_hosted(KGZ) > 0'
            by: 2011-06-30
            won: "The alliance has soldiers after all, and they came."
            lost: "You asked for much, or for little. No soldier came."
            headline: "The soldiers came"
            missed: "Nobody came to Osh"
          handover:
            title: "A president leaves by the front door"
            text: "Osh and Jalal-Abad are held, and the government has not been overthrown."
            condition: 'place_held(osh) and place_held(jalal-abad) and not overthrown(KGZ)'
            at: 2011-11-30
            won: "The south is still yours to hand over, and so is the office."
            lost: "There was less to hand over than you had been given."
          rents:
            title: "Two bases, two rents"
            text: "Manas and Kant are both open, and you are a member."
            condition: 'base_open(manas) and base_open(kant) and member(KGZ, CSTO)'
            at: 2012-05-31
            won: "Two air forces, thirty kilometres apart, and both pay you."
            lost: "You had to choose, and the budget has noticed."
      UZB:
        summary: "A hundred thousand people stand at your fence."
        goals:
          fence:
            title: "No allied army at your fence"
            text: "No collective force enters Kyrgyzstan."
            condition: 'troops_hosted(KGZ) < 1'
            at: 2011-06-30
            always: true
            won: "The valley has seen much this year, but no allied army."
            lost: "Allied soldiers came to the valley, and looked over your fence."
          word:
            title: "Your no is respected"
            text: "You are a member, and no majority can decide on troops."
            condition: 'member(UZB, CSTO) and not by_ballot(CSTO, use_of_force)'
            at: 2012-05-31
            won: "You sit at the table, and nobody can outvote you there."
            lost: "The alliance can now act without your consent."
          valley:
            title: "Home affairs stay at home"
            text: "Troops against a revolt still need a ruling. Expect an amendment in December 2010."
            condition: 'not troops_allowed(CSTO, revolt)'
            at: 2012-05-31
            won: "What happens in Andijan is nobody's business, and the charter agrees."
            lost: "The charter lets allied troops into a member's own troubles."
            headline: "Nobody's business"
            missed: "The charter looks inward"
      RUS:
        summary: "They ask for troops. Your lawyers ask for a week."
        goals:
          force:
            title: "A force that flies when asked"
            text: "The council decides on troops by majority."
            condition: 'by_ballot(CSTO, use_of_force)'
            at: 2012-05-31
            won: "One no is now one vote. Tashkent has been told."
            lost: "The force is ready to fly, as soon as everybody agrees."
            headline: "One no is one vote"
            missed: "Waiting for everybody"
          kant:
            title: "Kant stays, Manas goes"
            text: "Your base at Kant is open, and the American one at Manas is closed."
            condition: 'base_open(kant) and not base_open(manas)'
            at: 2012-05-31
            won: "There is one foreign air base near Bishkek, and it is yours."
            lost: "The sky over Bishkek is not yours alone."
          tashkent:
            title: "Tashkent stays, Bishkek stands"
            text: "Uzbekistan is a full member, and the Kyrgyz government has not been overthrown."
            condition: 'status(UZB, CSTO) == "member" and not overthrown(KGZ)'
            at: 2012-05-31
            won: "Both neighbours are where you left them."
            lost: "You had two plates to keep spinning, and one is on the floor."

  forty-four-days:
    day: 2020-09-28
    until: 2022-08-31
    title: "Forty-four Days"
    summary: "The war is one valley away from your oath."
    briefing: >-
      The drones came on Sunday at seven. The front runs through land that no treaty covers, one valley away from land that yours
      does. Your allies study the map with great care.
    picture: drones
    difficulty: hard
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
        summary: "Is the valley inside the treaty? Ask quickly."
        goals:
          ceasefire:
            title: "More than words for Karabakh"
            text: "A council grants material aid, or more, for the war in Karabakh."
            condition: 'granted(karabakh_2020) >= "aid"'
            by: 2020-11-30
            won: "The allies put down the map and voted you something that can be loaded."
            lost: "The allies studied the map until the snow came."
          treaty:
            title: "The oath covers Syunik"
            text: "You are a member, and the charter allows troops on an unagreed border without a ruling."
            condition: 'member(ARM, CSTO) and troops_allowed(CSTO, border)'
            at: 2022-08-31
            won: "An unmarked border is now a border too."
            lost: "Your border will be defended as soon as somebody has drawn it."
            headline: "The oath covers Syunik"
            missed: "The oath stops short"
          square:
            title: "The government and the Goris road"
            text: "The Goris road is held, and the government has not been overthrown."
            condition: 'place_held(goris-road) and not overthrown(ARM)'
            at: 2021-12-31
            won: "You are still in office, and can still drive south."
            lost: "You had an office and a road to keep, and did not keep both."
      RUS:
        summary: "Two allies, one war. You sell to both."
        goals:
          corridor:
            title: "Stay out of Karabakh, keep Armenia"
            text: "No council grants aid or troops for Karabakh, and Armenia is a full member."
            condition: 'granted(karabakh_2020) < "aid" and status(ARM, CSTO) == "member"'
            at: 2022-08-31
            won: "The alliance sent nothing, and Yerevan still comes to its meetings."
            lost: "You could not have both Baku's thanks and Yerevan's chair."
          word:
            title: "A majority can send the force"
            text: "The council decides on troops by majority."
            condition: 'by_ballot(CSTO, use_of_force)'
            at: 2022-08-31
            won: "One no is now one vote."
            lost: "Any one of them can still ground your aircraft."
            headline: "One no is one vote"
            missed: "Waiting for everybody"
          palaces:
            title: "Minsk, Astana and Yerevan stand"
            text: "The governments of Belarus, Kazakhstan and Armenia are not overthrown."
            condition: 'not overthrown(BLR) and not overthrown(KAZ) and not overthrown(ARM)'
            at: 2022-08-31
            always: true
            won: "Three palaces, and the same three voices on the telephone."
            lost: "One of the three numbers was answered by a stranger."
      BLR:
        summary: "Your own square is full. Who comes to help you?"
        goals:
          sundays:
            title: "An ordinary Sunday"
            text: "No crisis is open in the country, and the government has not been overthrown."
            condition: 'not overthrown(BLR) and crises(BLR) == 0'
            at: 2021-12-31
            won: "It is Sunday, and the avenue is full of cars."
            lost: "Sundays are not what they were."
          border:
            title: "No war for other people's borders"
            text: "You are a member, no majority can decide on troops, and an unagreed border still needs a ruling."
            condition: 'member(BLR, CSTO) and not by_ballot(CSTO, use_of_force) and not troops_allowed(CSTO, border)'
            at: 2022-08-31
            won: "No Belarusian can be voted to a mountain that nobody has surveyed."
            lost: "The alliance's rules are no longer yours to block."
          partner:
            title: "A partner, not a province"
            text: "You are a member, and no Russian army is staged in Belarus."
            condition: 'not base_open(belarus-staging) and member(BLR, CSTO)'
            at: 2022-08-31
            won: "You are an ally, and your fields have only tractors in them."
            lost: "An ally without lodgers: Moscow did not offer that."
            headline: "A partner, not a province"
            missed: "No ally without lodgers"

  bloody-january:
    day: 2022-01-05
    until: 2023-12-31
    evening: 2026-12-31
    title: "Bloody January"
    summary: "You are the one who calls. Mind who answers."
    briefing: >-
      The price of gas doubled on Saturday. By Wednesday the airport is gone and the telephones are dead. There is a treaty for
      this. Nobody has ever used it.
    picture: square
    difficulty: middling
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
        summary: "You call. Then you must get them home again."
        goals:
          order:
            title: "They come, and they go home"
            text: "The council has granted troops, they are gone again, and the government stands."
            condition: 'granted(kazakhstan_2022) >= "peacekeepers" and not overthrown(KAZ) and troops_hosted(KAZ) < 1'
            at: 2022-03-31
            won: "The council said yes, the guests are gone, and the office is yours."
            lost: "Call them, survive, and see them off: one of the three went wrong."
            headline: "The guests went home"
            missed: "January went another way"
          friends:
            title: "No war for Yerevan or Moscow"
            text: "No collective force enters Armenia, and no Kazakh troops serve in one in Russia."
            condition: 'troops_hosted(ARM) < 1 and troops_sent(KAZ, RUS) < 1'
            at: 2023-12-31
            always: true
            won: "The alliance has not sent your soldiers to return a favour."
            lost: "January's bill arrived, and it was made out in soldiers."
          reforms:
            title: "Nobody can outvote you"
            text: "You are a full member, and no majority can decide on troops."
            condition: 'status(KAZ, CSTO) == "member" and not by_ballot(CSTO, use_of_force)'
            at: 2023-12-31
            won: "You owe them much, but not your veto."
            lost: "Your no has stopped being the end of the matter."
      RUS:
        summary: "You can be there by morning. Should you?"
        goals:
          home:
            title: "Every flag in Almaty"
            text: "Belarus, Armenia, Kyrgyzstan and Tajikistan all have troops in Kazakhstan."
            condition: >-
              troops_sent(BLR, KAZ) > 0 and troops_sent(ARM, KAZ) > 0 and troops_sent(KGZ, KAZ) > 0 and troops_sent(TJK, KAZ) > 0
            by: 2022-02-28
            won: "Every ally sent somebody. The photograph took an hour to arrange."
            lost: "There was no photograph with all the flags in it."
          force:
            title: "A majority can send the force"
            text: "The council decides on troops by majority."
            condition: 'by_ballot(CSTO, use_of_force)'
            at: 2023-12-31
            won: "One no is now one vote."
            lost: "Any one of them can still ground your aircraft."
            headline: "One no is one vote"
            missed: "Waiting for everybody"
          allies:
            title: "Armenia still believes in it"
            text: "Armenia is a full member, and its disappointment with the alliance is below 0.3."
            condition: 'status(ARM, CSTO) == "member" and grievance_with(ARM, CSTO) < 0.3'
            at: 2023-12-31
            won: "Yerevan keeps its chair, and does not sit on the edge of it."
            lost: "Yerevan has stopped expecting anything of you."
      KGZ:
        summary: "Your parliament remembers June 2010."
        goals:
          vote:
            title: "Stay at home, and stay friends"
            text: "No Kyrgyz troops go to Kazakhstan, and Russia's grievance stays below 0.1."
            condition: 'troops_sent(KGZ, KAZ) < 1 and grievance(RUS, KGZ) < 0.1'
            at: 2022-03-31
            always: true
            won: "Your men stayed at home, and Moscow let it pass."
            lost: "It was your men or Moscow's good humour, and you paid."
          border:
            title: "Observers at the water pump"
            text: "The council answers this year's clash with Tajikistan with a mission, or the dispute is settled."
            condition: 'granted(kyrgyz_tajik_sept_2022) >= "mission" or not disputed(KGZ, TJK)'
            by: 2022-12-31
            won: "You are no longer left alone with your neighbour and a pump."
            lost: "The pump is still a matter between the two of you."
          passports:
            title: "Peacekeepers between allies"
            text: "You are a member, and the charter allows troops when one member attacks another."
            condition: 'member(KGZ, CSTO) and troops_allowed(CSTO, quarrel)'
            at: 2023-12-31
            won: "The alliance may now protect you from your ally."
            lost: "The treaty protects you from everybody but the one who shoots."
            headline: "Protected from an ally"
            missed: "Allies may shoot"
      ARM:
        summary: "You chair the council that once looked away."
        goals:
          chair:
            title: "They come for you too"
            text: "A collective force arrives in Armenia."
            condition: 'troops_hosted(ARM) > 0'
            by: 2022-12-31
            won: "The alliance found Armenia on the map, and came."
            lost: "The year ended without an allied force in Armenia."
            headline: "The favour is returned"
            missed: "Nobody came to Jermuk"
          september:
            title: "Jermuk is a spa again"
            text: "Jermuk and its heights are held, and the government has not been overthrown."
            condition: 'place_held(jermuk) and place_held(jermuk-heights) and not overthrown(ARM)'
            at: 2023-06-30
            won: "The only thing on the heights above Jermuk is the cable car."
            lost: "You had the heights and an office to keep, and did not keep both."
          road:
            title: "Baku's friends lose their veto"
            text: "You are a member, and the council decides on troops by majority."
            condition: 'member(ARM, CSTO) and by_ballot(CSTO, use_of_force)'
            at: 2023-12-31
            won: "One friend of Baku is no longer enough to stop the council."
            lost: "You have no council in which a majority could send you help."
