# yaml-language-server: $schema=../scenario.schema.json
# The asks, their bills and their scenes are invented. No line is a quotation.
# Every call comes before the summit, where a member's no would release the pledge.
calendar:
  state: KGZ
  opens: 2000-01-24
  office: 75
  independence: 75
  rival: {name: "Tashkent", state: UZB}
  crisis:
    event: batken_2000
    title: "The raiders return in August"
    ruling: "call it an attack from abroad"
    until: 2000-11-29
  acts:
    - {visits: [2000-01-24, 2000-02-28], summit: {day: 2000-05-24, title: "The Minsk summit"}}
  abroad:
    to: USA
    title: "Fly to Washington"
    text: "Radios, boots and praise for your democracy. Moscow reads the praise twice."
  allies:
    RUS: {lean: 2.1, picture: blocks, line: "We have our own mountains to clear. Why should we climb yours?"}
    BLR: {lean: -0.5, picture: pipes, line: "I promised our mothers that no son of theirs would die in Asia again."}
    KAZ: {lean: 1.0, picture: steppe, line: "Your fire is near our fence. But so is Tashkent, and it is touchy."}
    ARM: {lean: 1.6, picture: market, line: "We wish you well. We had to look for Batken on the map."}
    TJK: {lean: -3.3, picture: column, line: "An attack from abroad? From which abroad? Be careful how you answer."}
  motions:
    observers:
      title: "Observers on the passes"
      narrative: "to post observers on the passes"
      text: "They will see where the raiders come from"
      ease: 2.3
      stance: 1.2
    one-veto:
      title: "One veto cannot stop a ruling"
      narrative: "to stop a lone veto from blocking a ruling"
      text: "Russia keeps its own veto"
      dissent: 1
  asks:
    airfield:
      holder: RUS
      title: "The airfield at Kant"
      narrative: "to lend it the airfield at Kant"
      text: >-
        Your old flying school at Kant is growing weeds. Lend it to us for fifteen years. An army that has somewhere to land
        finds it much easier to come.
      bill: {independence: 9}
      occasions:
        - day: 2000-04-17
          text: >-
            A Russian general has walked the runway at Kant and brought the lease with him. There is no rent in it, and your
            police may not pass the gate.
      kept: "A Russian flag goes up, twenty kilometres from your capital."
      broken: "The lease goes to a committee. The general flies home before dinner."
      taken: "Tashkent offers Moscow a better airfield"
      do: [{shift: {dependence: [KGZ, RUS], by: 0.04}}]
    election:
      holder: BLR
      title: "Praise for its election"
      narrative: "to praise its election"
      text: >-
        I am holding an election, and the West has already decided that it was stolen. They call you an island of democracy.
        So let the island say that my ballot boxes are clean.
      bill: {office: 1, independence: 1}
      occasions:
        - day: 2000-05-02
          text: >-
            Minsk has sent the report that your observers are to sign. It finds the election free and fair. The election is
            in October.
      kept: "Your observers sign. Your Western donors ask for a meeting."
      broken: "Your observers would like to see the election first. Minsk is astonished."
      taken: "Tashkent orders a thousand tractors from Minsk"
    water:
      holder: KAZ
      title: "Your water for its cotton"
      narrative: "to release water for its cotton"
      text: >-
        You hold the river back for your winter electricity, and our cotton dies in June. Open the Toktogul dam this spring.
        Between brothers there is no need to speak of a price.
      bill: {office: 6}
      occasions:
        - day: 2000-04-24
          text: >-
            Kazakhstan's fields are sown, and it wants the sluices opened. Your energy minister says that every day of water
            now is a day without light in January.
      kept: "The water goes north. Bishkek starts buying candles."
      broken: "The dam stays shut. Kazakhstan finds something wrong with your coal trains."
      taken: "Tashkent opens its own canals to Kazakhstan"
    karabakh:
      holder: ARM
      title: "Your vote on Karabakh"
      narrative: "to stop voting against it over Karabakh"
      text: >-
        Every year the Islamic Conference calls us aggressors, and every year our ally Kyrgyzstan raises its hand. You want a
        word from us. We want one less from you.
      bill: {office: 2}
      offends: KAZ
      occasions:
        - day: 2000-05-10
          text: >-
            Baku's resolution is going round for signatures. Yerevan reminds you of your promise. Kazakhstan, which has
            signed, expects the Turkic states to stand together.
      kept: "You do not sign. Your muftis have questions, and so do the Kazakhs."
      broken: "You sign, as every year. Yerevan puts away its map of Batken."
      taken: "Tashkent promises Yerevan to abstain"
    camps:
      holder: TJK
      title: "Silence about the camps"
      narrative: "to keep silent about the raiders' camps in its mountains"
      text: >-
        The raiders winter in our mountains. We know, and we cannot touch them without restarting our civil war. Say that they
        come from Afghanistan, and we shall say it with you.
      bill: {office: 2}
      occasions:
        - day: 2000-04-10
          text: >-
            Your parliament has photographs of the camps in Tajikistan, and summons you to confirm them. The Tajik ambassador
            has taken a seat in the gallery.
      kept: "You say that the photographs are unclear. The deputies from Batken walk out."
      broken: "You name the valley and the commander. Dushanbe calls it slander."
      taken: "Tashkent turns Dushanbe's gas back on"
