# yaml-language-server: $schema=../scenario.schema.json
# "The Bronze Soldier": Estonia, April 2007 to March 2009. Occasions are from the history of these months (background); people,
# words and numbers
# on the cards are invented. Meter changes are estimates.

bookmarks:
  bronze-soldier:
    day: 2007-04-27
    until: 2009-03-31
    title: "The Bronze Soldier"
    summary: "A statue moves two kilometres. The banks stop."
    briefing: >-
      You have moved a Soviet soldier of bronze from a bus stop to a cemetery. Last night they broke windows for him. This morning
      the ministries are offline, and a bank. The treaty speaks of armed attacks. Are a million letters a second armed?
    picture: masts
    difficulty: middling
    places:
      Paldiski: [24.05, 59.36]
      Ämari: [24.21, 59.26]
      Tartu: [26.72, 58.38]
      Luhamaa: [27.47, 57.6]
    seats:
      EST:
        summary: "The smallest army at the table, and the fastest form."
        goals:
          network:
            title: "The allies send their experts"
            text: "The council answers the attack on your networks with a mission, or more."
            condition: 'granted(tallinn-2007) >= "mission"'
            by: 2007-07-31
            won: "The council sent people with laptops. It is a beginning."
            lost: "The council sent nobody. You restarted the servers yourselves."
          article:
            title: "No single ally can refuse you"
            text: "You are a member, and the council decides on troops by majority."
            condition: 'member(EST, NATO) and by_ballot(NATO, use_of_force)'
            at: 2009-03-31
            won: "Your defence no longer waits for the ally with the most gas contracts."
            lost: "Article 5 still needs every single nod."
            headline: "A majority is enough"
            missed: "Every single nod"
          door:
            title: "The door opens for Skopje"
            text: "Macedonia signs the treaty or becomes a member."
            condition: 'member(MKD, NATO) or status(MKD, NATO) == "signatory"'
            by: 2009-03-31
            won: "The door that let you in has opened again, whatever the name on it."
            lost: "Skopje waits outside, until it is called something else."

cards:
  million-letters:
    bookmark: bronze-soldier
    seats: [EST]
    meter: threat
    until: 2007-05-31
    if: 'crisis_open(tallinn-2007)'
    opens: true
    presumes: "fact(allies)"
    place: Tallinn
    speaker: {office: commander, title: "A man in a cardigan", line: "It is a siege. They use refrigerators."}
    title: "An attack through the wires"
    text: >-
      Since you moved a Soviet war memorial, floods of traffic have been shutting down your ministries and banks. Some of it comes
      from Russia, but you cannot prove who ordered it. No ally has ever treated such a thing as an attack.
    stake: "Whether the alliance names Russia"
    answers:
      name:
        title: "Ask the allies to blame Russia"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "Your statement is before the council. Berlin resents it, and Moscow much more."
          narrative: "Estonia asked its allies to blame Russia for the cyberattacks"
          home: 4
          do:
            - propose: {organisation: NATO, by: EST, about: EST, names: RUS}
            - shift: {grievance: [DEU, EST], by: 0.08}
            - shift: {grievance: [RUS, EST], by: 0.15}
      mission:
        title: "Ask NATO to send a mission"
        icon: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: "Your request for a mission is before the council. Moscow resents it."
          narrative: "Estonia asked for a NATO mission against the cyberattacks"
          do:
            - propose: {organisation: NATO, by: EST, measure: mission, crisis: tallinn-2007}
            - shift: {grievance: [RUS, EST], by: 0.08}
      unplug:
        title: "Cut the country off for a few days"
        icon: arms
        costs: {}
        days: 0
        works:
          says: "The attack is losing force. Businesses are angry."
          narrative: "Estonia cut itself off from the internet for several days"
          home: -4
          do:
            - intensify: {of: tallinn-2007, by: -0.1}
      experts:
        title: "Hire Finnish and Swedish experts"
        icon: aid
        costs: {treasury: 1}
        days: 0
        works:
          says: "The attack is losing force, and both neighbours are closer to you."
          narrative: "Estonia hired Finnish and Swedish experts against the cyberattacks"
          do:
            - intensify: {of: tallinn-2007, by: -0.08}
            - shift: {affinity: [EST, FIN], by: 0.08, lasting: true}
            - shift: {affinity: [EST, SWE], by: 0.08, lasting: true}
    leave: {answer: unplug, says: "Cut the country off for a few days."}

  flowers-at-the-cemetery:
    bookmark: bronze-soldier
    seats: [EST]
    meter: home
    until: 2007-06-30
    opens: true
    place: Tallinn
    speaker: {office: minister, title: "A grandmother with carnations", line: "He is not a statue. He is where I meet people."}
    title: "The Bronze Soldier"
    text: >-
      Moving the statue has caused two nights of riots. To Estonians it means occupation; to your Russian speakers, victory over
      Hitler. Berlin urges you to lay a wreath at its new site. Your own voters want the rioters prosecuted.
    stake: "One country, or two communities"
    answers:
      wreath:
        title: "Lay a wreath"
        icon: talk
        costs: {influence: 1}
        days: 0
        works:
          says: "The country is calmer, Berlin owes you, and Moscow is less angry. Your voters are not pleased."
          narrative: "{leader} calmed the riots by laying a wreath at the relocated memorial"
          home: -5
          do:
            - shift: {stability: EST, by: 0.05}
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: -0.08}
      trials:
        title: "Prosecute the rioters"
        icon: law
        costs: {}
        days: 0
        works:
          says: "The trials are popular. The east is restless, and Moscow angrier."
          narrative: "Estonia prosecuted those who had rioted over the memorial"
          home: 5
          do:
            - shift: {stability: EST, by: -0.04}
            - shift: {grievance: [RUS, EST], by: 0.12}
    leave: {answer: trials, says: "Prosecute the rioters."}

  trains-stand-still:
    bookmark: bronze-soldier
    seats: [EST]
    meter: home
    since: 2007-06-01
    until: 2008-03-31
    if: 'fired(tallinn-2007)'
    place: Narva
    speaker: {office: minister, title: "Minister of Transport", line: "Their bridge is being repaired. All of their bridges."}
    title: "The Russian trains have stopped"
    text: >-
      Russia has discovered that the railway to your ports needs repairs, and the oil transit has stopped. It hints that the
      repairs would go faster if you stopped criticising it in Brussels. Finding other cargo will be expensive.
    stake: "Your ports, or your voice"
    answers:
      quiet:
        title: "Lower your voice"
        icon: talk
        costs: {treasury: -2}
        days: 0
        works:
          says: "Moscow is less hostile. Poland and Lithuania feel let down."
          narrative: "Estonia muted its criticism of Russia to restore the oil transit"
          home: -3
          do:
            - shift: {affinity: [EST, RUS], by: 0.12, lasting: true}
            - shift: {grievance: [POL, EST], by: 0.1}
            - shift: {grievance: [LTU, EST], by: 0.1}
      west:
        title: "Rebuild the ports for Western cargo"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "You depend much less on Russia and are closer to Finland."
          narrative: "Estonia rebuilt its ports for Western cargo after Russia had stopped the oil transit"
          do:
            - shift: {dependence: [EST, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [EST, FIN], by: 0.08, lasting: true}
      bear:
        title: "Bear the loss"
        icon: home
        costs: {}
        days: 0
        works:
          says: "Russia's embargo is hurting your economy."
          narrative: "Estonia bore the loss of Russia's oil transit"
          do:
            - pressure: {kind: trade_ban, from: RUS, on: EST, strength: 0.4}
    leave: {answer: bear, says: "Bear the loss."}

  a-platoon-in-the-sand:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    since: 2007-07-01
    until: 2008-12-31
    presumes: "fact(allies)"
    place: Tallinn
    speaker:
      office: ambassador
      of: USA
      title: "Ambassador of the United States"
      line: "You send one in ten thousand. We notice."
    title: "More soldiers for Helmand"
    text: >-
      Britain and the United States ask for a second company in the most dangerous province of Afghanistan, without restrictions.
      Larger allies have refused. Your army is so small that it would be missed at home.
    stake: "Credit with the allies who would come"
    answers:
      send:
        title: "Send the company"
        icon: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: "London and Washington owe you a large favour. Your army is stretched, and families are afraid."
          narrative: "Estonia sent a second company to Afghanistan"
          home: -5
          do:
            - shift: {debt: [GBR, EST], by: 0.3}
            - shift: {debt: [USA, EST], by: 0.25}
            - shift: {engaged: EST, by: 0.08}
      refuse:
        title: "Keep it at home"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Your army is readier at home. London is disappointed in you."
          narrative: "Estonia refused a second company for Afghanistan"
          do:
            - shift: {readiness: EST, by: 0.03}
            - shift: {grievance: [GBR, EST], by: 0.1}
    leave: {answer: refuse, says: "Keep it at home."}

  pipe-in-the-sea:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    since: 2007-08-01
    until: 2008-02-29
    place: Paldiski
    speaker: {office: ambassador, of: DEU, title: "Ambassador of Germany", line: "It is only a pipe. It lies quite still."}
    title: "A pipeline past your coast"
    text: >-
      Germany and Russia want to survey your seabed for a gas pipeline that bypasses Poland and the Baltic states. Warsaw asks you
      to refuse. Germany is the ally most likely to hesitate if you ever call for help.
    stake: "Germany's vote, or Poland's friendship"
    answers:
      allow:
        title: "Allow the survey"
        icon: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: "Berlin owes you a large favour. Warsaw resents it, and so do your voters."
          narrative: "Estonia let Germany and Russia survey its seabed for a pipeline"
          home: -4
          do:
            - shift: {debt: [DEU, EST], by: 0.3}
            - shift: {affinity: [EST, RUS], by: 0.05, lasting: true}
            - shift: {grievance: [POL, EST], by: 0.15}
      refuse:
        title: "Refuse"
        icon: law
        costs: {}
        days: 0
        works:
          says: "Warsaw is closer, and voters approve. Berlin and Moscow resent it."
          narrative: "Estonia barred a German and Russian pipeline from its seabed"
          home: 4
          do:
            - shift: {affinity: [EST, POL], by: 0.12, lasting: true}
            - shift: {grievance: [DEU, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: 0.08}
    leave: {answer: refuse, says: "Refuse."}

  a-border-without-a-line:
    bookmark: bronze-soldier
    seats: [EST]
    meter: threat
    since: 2007-09-01
    until: 2009-03-31
    place: Luhamaa
    speaker: {office: commander, line: "The treaty is signed. The preamble is not."}
    title: "A border without a treaty"
    text: >-
      Russia withdrew from your border treaty because parliament added a reference to the peace of 1920, which gave Estonia more
      land. Moscow will sign again if the sentence goes. To many Estonians it is the state's birth certificate.
    stake: "A recognised border, or a principle"
    answers:
      drop:
        title: "Drop the sentence"
        icon: law
        costs: {influence: 3}
        days: 0
        works:
          says: "Relations with Moscow are much better, and Berlin and Paris approve. Patriots are outraged."
          narrative: "Estonia dropped the peace of 1920 from its border treaty with Russia"
          home: -9
          do:
            - shift: {affinity: [EST, RUS], by: 0.25, lasting: true}
            - shift: {affinity: [EST, DEU], by: 0.08, lasting: true}
            - shift: {affinity: [EST, FRA], by: 0.08, lasting: true}
      keep:
        title: "Keep it"
        icon: home
        costs: {}
        days: 0
        works:
          says: "The stand is popular. Moscow resents it, and Paris finds you difficult."
          narrative: "Estonia kept the peace of 1920 in its border treaty, which Russia would not sign"
          home: 3
          do:
            - shift: {grievance: [RUS, EST], by: 0.1}
            - shift: {grievance: [FRA, EST], by: 0.06}
    leave: {answer: keep, says: "Keep it."}

  house-of-cardigans:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    since: 2007-10-01
    until: 2008-10-31
    if: 'fired(tallinn-2007)'
    presumes: "fact(allies)"
    place: Tallinn
    speaker: {office: commander, title: "A man in a cardigan", line: "We have the barracks. We need flags, and coffee."}
    title: "A centre for cyber defence"
    text: >-
      You are the only ally that has been attacked through its computers, and the others want to learn from you. Germany, Italy
      and Spain would join a centre in Tallinn if you pay for it. Your army wants the money for anti-tank missiles.
    stake: "Friends among the distant allies"
    answers:
      centre:
        title: "Found the centre"
        icon: money
        costs: {treasury: 2}
        days: 0
        works:
          says: "Germany, Italy and Spain each owe you a favour."
          narrative: "Estonia founded an allied centre for cyber defence in Tallinn"
          do:
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {debt: [ITA, EST], by: 0.2}
            - shift: {debt: [ESP, EST], by: 0.2}
      missiles:
        title: "Buy the missiles"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is much readier."
          narrative: "Estonia bought anti-tank missiles instead of founding a centre for cyber defence"
          do:
            - shift: {readiness: EST, by: 0.1}
      save:
        title: "Save the money"
        icon: money
        costs: {treasury: -1}
        days: 0
        works:
          says: "The budget is healthier. Your army is a little less ready."
          narrative: "Estonia saved the money for a proposed centre for cyber defence"
          do:
            - shift: {readiness: EST, by: -0.03}
    leave: {answer: save, says: "Save the money."}

  a-door-for-georgia:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    at: 2008-04-03
    if: 'member(EST, NATO) and not member(GEO, NATO) and status(GEO, NATO) != "applicant"'
    place: Tallinn
    speaker: {office: ambassador, of: GEO}
    title: "A door for Georgia"
    text: >-
      At the Bucharest summit Washington wants a path to membership for Georgia. Germany and France are against. Tbilisi asks you
      to urge it to apply now, which would force a vote that needs every ally. Moscow calls that a direct threat.
    stake: "The alliance's next member"
    answers:
      sponsor:
        title: "Sponsor Georgia"
        icon: pledge
        costs: {influence: 3}
        days: 0
        works:
          says: "Georgia is invited to apply. Washington owes you. Berlin, Paris and Moscow resent you."
          narrative: "Estonia sponsored Georgia's application over German and French objections"
          do:
            - invite: {organisation: NATO, state: GEO}
            - shift: {debt: [USA, EST], by: 0.2}
            - shift: {grievance: [DEU, EST], by: 0.15}
            - shift: {grievance: [FRA, EST], by: 0.15}
            - shift: {grievance: [RUS, EST], by: 0.2}
      someday:
        title: "Settle for a promise without a date"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Berlin and Paris owe you a favour. Tbilisi feels let down."
          narrative: "Estonia settled for a promise to Georgia without a date"
          do:
            - shift: {debt: [DEU, EST], by: 0.12}
            - shift: {debt: [FRA, EST], by: 0.12}
            - shift: {grievance: [GEO, EST], by: 0.15}
    leave: {answer: someday, says: "Settle for a promise without a date."}

  four-borrowed-aeroplanes:
    bookmark: bronze-soldier
    seats: [EST]
    meter: threat
    since: 2007-11-01
    until: 2009-03-31
    if: 'member(EST, NATO)'
    place: Ämari
    speaker: {office: chief of staff, line: "We own two biplanes. One of them flies."}
    title: "An airfield for the allies"
    text: >-
      Four allied fighters in Lithuania guard all three Baltic states. If you rebuild the Soviet airfield at Ämari, allies could
      exercise here and reinforce you. Lithuania does not want to share the mission, and Moscow will object.
    stake: "A place where help can land"
    answers:
      build:
        title: "Rebuild Ämari"
        icon: money
        costs: {treasury: 3}
        days: 0
        works:
          says: "Your forces are readier, and allied troops could now be based here. Vilnius and Moscow resent it."
          narrative: "Estonia rebuilt the airfield at Ämari for allied use"
          do:
            - shift: {readiness: EST, by: 0.08}
            - shift: {air_defence: NATO, by: 0.02}
            - shift: {grievance: [LTU, EST], by: 0.08}
            - shift: {grievance: [RUS, EST], by: 0.1}
      share:
        title: "Support the Lithuanian base"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Lithuania owes you a favour. Your voters feel unprotected."
          narrative: "Estonia left the Baltic air patrol to its base in Lithuania"
          home: -2
          do:
            - shift: {debt: [LTU, EST], by: 0.2}
    leave: {answer: share, says: "Support the Lithuanian base."}

  five-days-further-south:
    bookmark: bronze-soldier
    seats: [EST]
    meter: threat
    at: 2008-08-12
    if: 'member(EST, NATO) and not member(GEO, NATO) and not base_open(tapa)'
    place: Tallinn
    speaker: {office: ambassador, of: GBR}
    title: "After Georgia"
    text: >-
      Russia has sent its army into Georgia, and NATO has no plan for defending you. You can call for an exercise here. If you
      have rebuilt Ämari, you can ask Britain to station a battalion. Berlin warns against provoking Moscow.
    stake: "Allied soldiers on your soil"
    answers:
      battalion:
        title: "Ask for a British battalion"
        icon: appeal
        costs: {influence: 3, treasury: 1}
        days: 14
        chance: judged
        if: answered(four-borrowed-aeroplanes, build)
        works:
          says: "A British battalion is based at Tapa. Moscow is furious, and Berlin resents it."
          narrative: "Estonia, alarmed by the war in Georgia, obtained a British battalion"
          home: 6
          do:
            - base: {base: tapa, state: open}
            - shift: {grievance: [RUS, EST], by: 0.25}
            - shift: {grievance: [DEU, EST], by: 0.12}
        fails:
          says: "No battalion is coming. Moscow and Berlin resent your asking."
          narrative: "Estonia, alarmed by the war in Georgia, asked in vain for a British battalion"
          home: -3
          do:
            - shift: {grievance: [RUS, EST], by: 0.1}
            - shift: {grievance: [DEU, EST], by: 0.08}
      exercise:
        title: "Host an allied exercise"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "You have called an exercise of 3,000 troops. Moscow resents it."
          narrative: "Estonia, alarmed by the war in Georgia, called an allied exercise"
          home: 3
          do:
            - exercise: {organisation: NATO, host: EST, troops: 3000}
            - shift: {grievance: [RUS, EST], by: 0.1}
      calm:
        title: "Follow Berlin's advice"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Berlin owes you a favour. Your public has less faith in the alliance."
          narrative: "Estonia followed Berlin's advice not to provoke Moscow over Georgia"
          home: -3
          do:
            - shift: {debt: [DEU, EST], by: 0.15}
            - shift: {opinion: [EST, NATO], by: -0.06}
    leave: {answer: calm, says: "Follow Berlin's advice."}

  clerk-with-a-second-wage:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    since: 2008-09-01
    until: 2009-03-31
    presumes: "fact(allies)"
    place: Tallinn
    speaker: {office: chief of staff, title: "Head of your security police", line: "He has a villa. I have his payslip."}
    title: "A spy in the ministry"
    text: >-
      The official who guards NATO's secrets in your defence ministry has been selling them to Russia for years. You can tell the
      allies everything that he took, or retire him quietly and hope that they never find out.
    stake: "Your allies' confidence"
    answers:
      tell:
        title: "Arrest him and tell the allies"
        icon: law
        costs: {influence: 1}
        days: 0
        works:
          says: "Washington and London respect your honesty. At home it is a scandal."
          narrative: "Estonia arrested an official who had sold NATO's secrets to Russia"
          home: -6
          do:
            - shift: {affinity: [EST, USA], by: 0.08, lasting: true}
            - shift: {affinity: [EST, GBR], by: 0.08, lasting: true}
      hide:
        title: "Retire him quietly"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "There is no scandal. Your defence plans stay compromised, and Washington suspects it."
          narrative: "Estonia quietly retired an official who had sold NATO's secrets to Russia"
          do:
            - shift: {readiness: EST, by: -0.07}
            - shift: {grievance: [USA, EST], by: 0.12}
    leave: {answer: hide, says: "Retire him quietly."}

  price-of-a-flat:
    bookmark: bronze-soldier
    seats: [EST]
    meter: home
    since: 2008-10-01
    until: 2009-03-31
    presumes: "fact(allies)"
    place: Tallinn
    speaker: {office: minister, title: "Minister of Finance", line: "In spring it was a million. Now it is a flat."}
    title: "The boom is over"
    text: >-
      The property bubble has burst, and the budget must be cut by a tenth. You promised the allies to raise defence spending to
      two per cent of output. Keeping that promise means cutting pensions and wages.
    stake: "Your promise to the allies, or your voters"
    answers:
      wages:
        title: "Cut wages and protect defence"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Washington owes you for keeping your word. Voters are angry, and the country less stable."
          narrative: "Estonia met the financial crisis by cutting wages rather than defence"
          home: -7
          do:
            - shift: {debt: [USA, EST], by: 0.2}
            - shift: {stability: EST, by: -0.03}
      army:
        title: "Cut defence"
        icon: money
        costs: {treasury: -2}
        days: 0
        works:
          says: "Your army is much less ready, and Washington is disappointed."
          narrative: "Estonia met the financial crisis by cutting its defence"
          do:
            - shift: {readiness: EST, by: -0.1}
            - shift: {grievance: [USA, EST], by: 0.1}
    leave: {answer: army, says: "Cut defence."}

  one-ally-can-say-no:
    bookmark: bronze-soldier
    seats: [EST]
    meter: trust
    since: 2008-09-01
    until: 2009-02-28
    if: 'member(EST, NATO) and not by_ballot(NATO, use_of_force)'
    place: Tallinn
    speaker: {office: foreign minister}
    title: "One ally can say no"
    text: >-
      Your generals think that Tallinn could hold for three days. Any one ally could delay NATO's decision for longer than that.
      You can propose majority voting on troops. The large allies do not want to be outvoted into a war.
    stake: "Whether your defence can be vetoed"
    answers:
      majority:
        title: "Propose majority voting"
        icon: law
        costs: {influence: 2}
        days: 0
        works:
          says: "Your amendment is before the council. Paris and Berlin resent it."
          narrative: "{leader} proposed that troops be sent by majority vote"
          do:
            - propose_amendment: {organisation: NATO, by: EST, set: {votes: {use_of_force: majority}}}
            - shift: {grievance: [FRA, EST], by: 0.12}
            - shift: {grievance: [DEU, EST], by: 0.12}
      reserve:
        title: "Train more reservists instead"
        icon: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: "Your army is readier. The call-ups are unpopular."
          narrative: "Estonia trained more reservists in case its allies were slow"
          home: -3
          do:
            - shift: {readiness: EST, by: 0.1}
      trust:
        title: "Say that you trust the allies"
        icon: talk
        costs: {}
        days: 0
        works:
          says: "Paris owes you a favour. Your public has less faith in the alliance."
          narrative: "{leader} declared Estonia's trust in its allies"
          do:
            - shift: {debt: [FRA, EST], by: 0.1}
            - shift: {opinion: [EST, NATO], by: -0.04}
    leave: {answer: trust, says: "Say that you trust the allies."}
