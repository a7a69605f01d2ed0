# yaml-language-server: $schema=../scenario.schema.json
# Choices between the steps. Each moves a convoy or an ally's stance. All are invented.

events:
  hulls:
    at: 2012-11-12
    if: "tokens(SIB) < 6"
    do:
      - choice:
          state: SIB
          title: "Hulls in the ice"
          text: >-
            Nine freighters have lain in the Sea of Okhotsk since 1983. They could sail for one season, with the steel that you
            promised for Nicaragua's railway.
          options:
            raise:
              title: "Raise the hulls"
              text: "One more convoy. Managua has sleepers, and no rails."
              do: [{shift: {tokens: SIB, by: 1}}, {shift: {stance: [NIC, SIB], by: -1.0}}]
            rails:
              title: "Send the rails"
              text: "The first engine is named after you."
              do: [{shift: {stance: [NIC, SIB], by: 1.0}}]
  audit:
    at: 2015-11-16
    if: "member(CUB, CSTO) and tokens(SIB) < 6"
    do:
      - choice:
          state: SIB
          title: "An audit of friendship"
          text: >-
            Gosplan has worked out what Cuba pays for its oil: one orange a barrel, and the oranges arrive rotten. The tankers
            could stock your front instead.
          options:
            recall:
              title: "Recall the tankers"
              text: "Cuba goes to bed at dusk."
              do: [{shift: {tokens: SIB, by: 1}}, {shift: {stance: [CUB, SIB], by: -1.0}}]
            eat:
              title: "Eat the oranges"
              text: "The report is filed. Cuba has read it, and is grateful."
              do: [{shift: {stance: [CUB, SIB], by: 1.0}}]
  managua:
    at: 2018-10-15
    if: "member(NIC, CSTO) and member(DOM, CSTO) and tokens(SIB) >= 1"
    do:
      - choice:
          state: SIB
          title: "Managua's price"
          text: >-
            Brazil offers your allies oil that is nine days away. Yours takes five weeks. Managua wonders aloud whether one more
            convoy would settle the matter.
          options:
            pay:
              title: "Send a convoy"
              text: "Managua and Santo Domingo stop wondering."
              do:
                - shift: {tokens: SIB, by: -1}
                - shift: {stance: [NIC, SIB], by: 1.5}
                - shift: {stance: [DOM, SIB], by: 1.5}
            refuse:
              title: "Friends do not haggle"
              text: "A Brazilian tanker is seen at Corinto."
              do: [{shift: {stance: [NIC, SIB], by: -1.0}}]
