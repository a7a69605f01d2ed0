# yaml-language-server: $schema=../scenario.schema.json
# Choices between the steps. Each moves a battalion or an ally's stance. The issues are real, and the offers are invented.

events:
  manas:
    at: 2010-01-18
    if: "tokens(KGZ) < 6"
    do:
      - choice:
          state: KGZ
          title: "The American base at Manas"
          text: >-
            Moscow has paid you to close it. Washington offers triple the rent, which would raise a battalion in the place of one
            that is away.
          options:
            close:
              title: "Close the base"
              text: "Moscow gets what it paid for."
              do: [{shift: {stance: [RUS, KGZ], by: 0.7}}]
            rename:
              title: "Call it a transit centre"
              text: "You take both sums. Moscow can count."
              do: [{shift: {tokens: KGZ, by: 1}}, {shift: {stance: [RUS, KGZ], by: -0.7}}]
  vorukh_line:
    at: 2013-03-11
    if: "member(TJK, CSTO) and tokens(KGZ) >= 1"
    do:
      - choice:
          state: KGZ
          title: "A line through Vorukh"
          text: >-
            The border commission has a map at last. It gives Tajikistan a road and two pastures, and Moscow is tired of hearing
            about them.
          options:
            initial:
              title: "Initial the map"
              text: "A battalion must keep your own villages calm."
              do:
                - shift: {tokens: KGZ, by: -1}
                - shift: {stance: [TJK, KGZ], by: 1.5}
                - shift: {stance: [RUS, KGZ], by: 0.7}
            shelve:
              title: "Send it back to the commission"
              text: "Dushanbe is not surprised, and not pleased."
              do: [{shift: {stance: [TJK, KGZ], by: -0.5}}]
  bazaar:
    at: 2019-04-15
    if: "member(KAZ, CSTO) and member(BLR, CSTO) and tokens(KGZ) >= 1"
    do:
      - choice:
          state: KGZ
          title: "The bazaar or the customs union"
          text: >-
            Chinese goods enter your bazaars and leave them as your own. Your partners in the customs union want soldiers on
            that border.
          options:
            guard:
              title: "Guard the border"
              text: "A battalion searches lorries."
              do:
                - shift: {tokens: KGZ, by: -1}
                - shift: {stance: [KAZ, KGZ], by: 1.5}
                - shift: {stance: [BLR, KGZ], by: 1.5}
                - shift: {stance: [ARM, KGZ], by: 1.0}
            trade:
              title: "Let the bazaar live"
              text: "Kazakhstan slows your lorries in return."
              do: [{shift: {stance: [KAZ, KGZ], by: -1.0}}]
