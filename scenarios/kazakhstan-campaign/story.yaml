# yaml-language-server: $schema=../scenario.schema.json
# Choices between the steps. Each moves a month of pay or an ally's stance. All are invented.

events:
  budget_night:
    at: 1996-11-18
    if: "tokens(KAZ) < 6"
    do:
      - choice:
          state: KAZ
          title: "Budget night"
          text: >-
            The finance ministers have been locked in since Friday. A Union tax would pay your garrison for a month, and Russia
            would pay the tax. Yours is the deciding vote.
          options:
            tax:
              title: "Vote for the tax"
              text: "The officers stop driving taxis. Russia takes note."
              do: [{shift: {tokens: KAZ, by: 1}}, {shift: {stance: [RUS, KAZ], by: -0.7}}]
            side:
              title: "Vote with Russia"
              text: "Its minister carries your coat."
              do: [{shift: {stance: [RUS, KAZ], by: 0.7}}]
  tengiz:
    at: 1999-01-18
    if: "tokens(KAZ) >= 1"
    do:
      - choice:
          state: KAZ
          title: "Who signs for Tengiz?"
          text: >-
            An American oil company has a contract ready. If the Union signs too, the bonus goes to the poorer republics, and not
            to your garrison.
          options:
            share:
              title: "Let the Union sign"
              text: "Three presidents ring to call you brother."
              do:
                - shift: {tokens: KAZ, by: -1}
                - shift: {stance: [KGZ, KAZ], by: 1.5}
                - shift: {stance: [TJK, KAZ], by: 1.5}
                - shift: {stance: [UZB, KAZ], by: 1.0}
            keep:
              title: "Sign alone"
              text: "Tashkent had already spent its share."
              do: [{shift: {stance: [UZB, KAZ], by: -0.7}}]
  mothers:
    at: 2003-02-17
    if: "tokens(KAZ) < 6"
    do:
      - choice:
          state: KAZ
          title: "The soldiers' mothers"
          text: >-
            You pay for conscripts who guard Armenia's border and shovel Russia's snow. Their mothers are outside, and want them
            home.
          options:
            home:
              title: "Bring them home"
              text: "That saves a month's pay, and two allies miss them."
              do:
                - shift: {tokens: KAZ, by: 1}
                - shift: {stance: [ARM, KAZ], by: -1.0}
                - shift: {stance: [RUS, KAZ], by: -0.5}
            serve:
              title: "A Union is a Union"
              text: "The mothers stay outside. Armenia sends brandy."
              do: [{shift: {stance: [ARM, KAZ], by: 1.0}}]
