# yaml-language-server: $schema=../scenario.schema.json
# Six ways in which the partners could come (record/ukraine_whatif.yaml `roles`), each with what it needs. The law of the alliance
# asks for
# host and mandate by itself; what the record adds is written here as conditions. Nobody is sent by the script: hosts, great
# powers,
# councils and governments answer.

events:

  # --- 1. Peacekeepers in the Donbas under a mandate (before the war: the offer of 19 February 2022)

  zas_conditions_2022:
    title: "The Secretary General: 3,000 or 17,000, if Kyiv, the Security Council and every member agree"
    at: 2022-02-19
    if: "crisis_open(donbas_line_2022) and fact(alliance)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: donbas_line_2022}
    source: "decisions.yaml donbas_2022; TASS 2022-02-19"

  guarantors_2022:
    title: "Moscow names its allies as guarantors in the Istanbul draft"
    narrative: "Moscow named its allies as guarantors in a draft peace"
    at: 2022-04-05
    if: "flag(kyiv_open) and crisis_open(invasion_2022) and fact(alliance) and member(RUS, CSTO)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: invasion_2022}
    source: "judgement on the draft of 29 March 2022 (background: Belarus was named among possible guarantors)"

  # --- 2. Article 4 for Russia: the engine asks Moscow at Belgorod and Kursk; its own war is why it does not ask

  kursk_asked_2024:
    title: "Moscow's choice after Kursk"
    after: kursk_2024
    delay: 7
    if: "crisis_open(kursk_2024) and granted(kursk_2024) == \"none\""
    do:
      - choice:
          state: RUS
          title: "Whom to ask about Kursk?"
          presumes: "fact(alliance)"
          text: >-
            Ukrainian troops have stood on your soil for a week. The treaty calls that an attack on all its members, and none of
            the others has said a word.
          options:
            silence:
              title: "Ask nobody"
              narrative: "Russia asked its allies for nothing, although Ukrainian troops stood in its Kursk region"
              text: "A great power is not helped by small ones."
              weight: "3"
              do:
                - shift: {credibility: CSTO, by: -0.01}
            ask_for_words:
              title: "Ask the allies for a statement"
              narrative: "Russia asked its allies to condemn the Ukrainian incursion into its Kursk region"
              weight: "(0.6 + credibility(CSTO)) * (1 + 0.8 * loyalty(RUS))"
              do:
                - shift: {grievance: [RUS, KAZ], by: 0.05}
                - shift: {grievance: [RUS, ARM], by: 0.05}
                - shift: {affinity: [RUS, BLR], by: 0.03}
                - message: {text: "Minsk says that it stands by Moscow. The others say that they are concerned."}
    source: >-
      decisions.yaml kursk_2024: Russia did not ask; ukraine_whatif.yaml article4_defence_of_russia: words low to medium, troops
      low

  # --- 3. Annexed land as treaty land

  recognition_2022:
    title: "Moscow asks its allies to recognise four regions as Russian"
    narrative: "Moscow asked its allies to recognise four Ukrainian regions as Russian"
    at: 2022-10-05
    if: "crisis_open(invasion_2022) and fact(alliance) and member(RUS, CSTO) and hardness(RUS) > -0.5"
    do:
      - recognition: {by_request_of: RUS, organisation: CSTO, of: "Donetsk, Luhansk, Zaporizhzhia and Kherson as parts of Russia"}
    source: "ukraine_whatif.yaml annexed_land_as_treaty_land; Kazakhstan does not recognise (Wikipedia (2024))"

  partisans_2022:
    title: "Partisans behind the Russian lines"
    narrative: "Ukrainian partisans began to strike behind the Russian lines"
    at: 2022-11-20
    if: "crisis_open(invasion_2022)"
    crisis:
      kind: insurgency
      target: RUS
      aggressor: UKR
      intensity: {value: 0.58, range: [0.45, 0.7]}
      external: 0.6
      clarity: 0.5
      treaty_territory: false
      self_inflicted: true
      decay: 0.02
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: held land is no member's land, so the law asks for a mandate; intensity is a
      judgement

  # --- 4. Guards behind the war, as in Almaty: Moscow asks each ally by itself

  guards_asked_2022:
    title: "Moscow asks its allies, one by one, for guards and patrols in quiet areas"
    narrative: "Moscow asked its allies, one by one, for troops to guard its rear"
    at: 2022-03-10
    if: "crisis_open(invasion_2022) and fact(alliance) and member(RUS, CSTO) and hardness(RUS) > -0.5"
    do:
      - message: {text: "Bridges, depots and power stations: nothing that Almaty did not ask for, says Moscow."}
    source: >-
      rebuildu.org 2022-02-27 (reports NBC): asked of Kazakhstan and refused; J. Porteous in Clipper Media News, 25 March 2022:
      infrastructure and patrols in pacified regions
  guards_of_KAZ:
    title: "Kazakhstan is asked for guards; it fears its north, where Moscow has voters too, and the pipelines that end in Europe"
    after: guards_asked_2022
    delay: 5
    if: "status(KAZ, CSTO) == 'member' and crisis_open(invasion_2022)"
    do:
      - choice:
          state: KAZ
          title: "Guards for Russia's rear"
          text: >-
            Moscow asks for a battalion to guard bridges and stations behind its front. It has voters in your north, and your oil
            reaches Europe through its pipes.
          options:
            refuse:
              title: "Refuse"
              narrative: "{state} refused Moscow a battalion to guard the rear of its front"
              text: "No mandate, and no request in due form."
              weight: >-
                (2.0 + 2 * max(0, affinity(KAZ, USA)) + 0.5 * (1 - stability(KAZ)) + 1.5 * grievance_with(KAZ, CSTO)) * (1 - 0.8 *
                loyalty(KAZ))
              do:
                - shift: {grievance: [RUS, KAZ], by: 0.08}
                - shift: {legitimacy: KAZ, by: 0.02}
            offer_aid:
              title: "Send doctors and rations instead"
              narrative: "{state} sent doctors and rations instead of the battalion that Moscow had asked for"
              weight: "0.6 + affinity(KAZ, RUS)"
              do:
                - shift: {affinity: [KAZ, RUS], by: 0.02}
                - shift: {affinity: [KAZ, UKR], by: -0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} sent a battalion to guard bridges and stations behind Russia's front"
              weight: "0.2 * (0.3 + dependence(KAZ, RUS) + max(0, affinity(KAZ, RUS))) * (1 + 0.9 * loyalty(KAZ))"
              do:
                - set: {flag: guards_KAZ, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - shift: {debt: [RUS, KAZ], by: 0.20}
                - shift: {affinity: [KAZ, RUS], by: 0.06}
                - shift: {affinity: [KAZ, UKR], by: -0.30}
                - shift: {affinity: [KAZ, USA], by: -0.20}
                - shift: {opinion: [KAZ, CSTO], by: -0.06}
                - shift: {legitimacy: KAZ, by: -0.05}
                - shift: {engaged: KAZ, by: 0.04}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: plausibility low; Kazakhstan refused, the others were not known to be asked.
      Weights and amounts are judgements

  pressed_again_KAZ:
    title: "Moscow asks Kazakhstan again, with a bill in its hand"
    hazard: 0.35
    when: >-
      fired(guards_asked_2022) and crisis_open(invasion_2022) and not flag(guards_KAZ) and status(KAZ, CSTO) == 'member'
      and year >= 2023 and hardness(RUS) > -0.5
    once: false
    cooldown: 400
    do:
      - choice:
          state: KAZ
          title: "Moscow asks again"
          text: >-
            The same battalion for the same bridges, and now with a bill: lower prices for a yes, a ban on your trade for a no.
            What you trade with Russia is worth a tenth of your economy.
          options:
            refuse:
              title: "Refuse again"
              narrative: "{state} refused Moscow a battalion again, despite the threat of a trade ban"
              weight: >-
                (2.6 + 2 * max(0, affinity(KAZ, USA)) + 1.5 * grievance_with(KAZ, CSTO) + 0.5 * variable(war_weariness)) * (1 -
                0.8 * loyalty(KAZ))
              do:
                - pressure: {kind: trade_ban, from: RUS, on: KAZ, strength: 0.25}
                - shift: {grievance: [RUS, KAZ], by: 0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} gave in to the threat of a trade ban and sent Russia a battalion"
              weight: "0.2 * (0.3 + dependence(KAZ, RUS) + max(0, affinity(KAZ, RUS))) * (1 + 0.9 * loyalty(KAZ))"
              do:
                - set: {flag: guards_KAZ, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - pressure: {kind: price_discount, from: RUS, on: KAZ, strength: 0.4}
                - shift: {affinity: [KAZ, UKR], by: -0.30}
                - shift: {affinity: [KAZ, USA], by: -0.20}
                - shift: {opinion: [KAZ, CSTO], by: -0.06}
                - shift: {legitimacy: KAZ, by: -0.05}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model would_be_true: payment, pressure by debt and gas. Rate, weights and amounts
      are judgements

  guards_of_BLR:
    title: "Belarus is asked for guards; it fears a front of its own and the squares of 2020"
    after: guards_asked_2022
    delay: 8
    if: "status(BLR, CSTO) == 'member' and crisis_open(invasion_2022)"
    do:
      - choice:
          state: BLR
          title: "Guards for Russia's rear"
          text: >-
            Moscow asks for a battalion to guard bridges and stations behind its front. Its troops stand in your country already,
            and your people remember August 2020.
          options:
            refuse:
              title: "Refuse"
              narrative: "{state} refused Moscow a battalion to guard the rear of its front"
              text: "No mandate, and no request in due form."
              weight: >-
                (2.0 + 2 * max(0, affinity(BLR, USA)) + 0.5 * (1 - stability(BLR)) + 1.5 * grievance_with(BLR, CSTO)) * (1 - 0.8 *
                loyalty(BLR))
              do:
                - shift: {grievance: [RUS, BLR], by: 0.08}
                - shift: {legitimacy: BLR, by: 0.02}
            offer_aid:
              title: "Send doctors and rations instead"
              narrative: "{state} sent doctors and rations instead of the battalion that Moscow had asked for"
              weight: "0.6 + affinity(BLR, RUS)"
              do:
                - shift: {affinity: [BLR, RUS], by: 0.02}
                - shift: {affinity: [BLR, UKR], by: -0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} sent a battalion to guard bridges and stations behind Russia's front"
              weight: "0.5 * (0.3 + dependence(BLR, RUS) + max(0, affinity(BLR, RUS))) * (1 + 0.9 * loyalty(BLR))"
              do:
                - set: {flag: guards_BLR, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - shift: {debt: [RUS, BLR], by: 0.20}
                - shift: {affinity: [BLR, RUS], by: 0.06}
                - shift: {affinity: [BLR, UKR], by: -0.30}
                - shift: {affinity: [BLR, USA], by: -0.20}
                - shift: {opinion: [BLR, CSTO], by: -0.06}
                - shift: {legitimacy: BLR, by: -0.05}
                - shift: {engaged: BLR, by: 0.04}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: plausibility low; Kazakhstan refused, the others were not known to be asked.
      Weights and amounts are judgements

  pressed_again_BLR:
    title: "Moscow asks Belarus again, with a bill in its hand"
    hazard: 0.35
    when: >-
      fired(guards_asked_2022) and crisis_open(invasion_2022) and not flag(guards_BLR) and status(BLR, CSTO) == 'member'
      and year >= 2023 and hardness(RUS) > -0.5
    once: false
    cooldown: 400
    do:
      - choice:
          state: BLR
          title: "Moscow asks again"
          text: >-
            The same battalion for the same bridges, and now with a bill: lower prices for a yes, a ban on your trade for a no.
            What you trade with Russia is worth half of your economy.
          options:
            refuse:
              title: "Refuse again"
              narrative: "{state} refused Moscow a battalion again, despite the threat of a trade ban"
              weight: >-
                (2.6 + 2 * max(0, affinity(BLR, USA)) + 1.5 * grievance_with(BLR, CSTO) + 0.5 * variable(war_weariness)) * (1 -
                0.8 * loyalty(BLR))
              do:
                - pressure: {kind: trade_ban, from: RUS, on: BLR, strength: 0.25}
                - shift: {grievance: [RUS, BLR], by: 0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} gave in to the threat of a trade ban and sent Russia a battalion"
              weight: "0.5 * (0.3 + dependence(BLR, RUS) + max(0, affinity(BLR, RUS))) * (1 + 0.9 * loyalty(BLR))"
              do:
                - set: {flag: guards_BLR, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
                - shift: {affinity: [BLR, UKR], by: -0.30}
                - shift: {affinity: [BLR, USA], by: -0.20}
                - shift: {opinion: [BLR, CSTO], by: -0.06}
                - shift: {legitimacy: BLR, by: -0.05}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model would_be_true: payment, pressure by debt and gas. Rate, weights and amounts
      are judgements

  guards_of_KGZ:
    title: "Kyrgyzstan is asked for guards; it fears a million workers in Russia, and the draft board that finds them"
    after: guards_asked_2022
    delay: 11
    if: "status(KGZ, CSTO) == 'member' and crisis_open(invasion_2022)"
    do:
      - choice:
          state: KGZ
          title: "Guards for Russia's rear"
          text: >-
            Moscow asks for a battalion to guard bridges and stations behind its front. A million of your people work in Russia,
            and its draft board knows where they live.
          options:
            refuse:
              title: "Refuse"
              narrative: "{state} refused Moscow a battalion to guard the rear of its front"
              text: "No mandate, and no request in due form."
              weight: >-
                (2.0 + 2 * max(0, affinity(KGZ, USA)) + 0.5 * (1 - stability(KGZ)) + 1.5 * grievance_with(KGZ, CSTO)) * (1 - 0.8 *
                loyalty(KGZ))
              do:
                - shift: {grievance: [RUS, KGZ], by: 0.08}
                - shift: {legitimacy: KGZ, by: 0.02}
            offer_aid:
              title: "Send doctors and rations instead"
              narrative: "{state} sent doctors and rations instead of the battalion that Moscow had asked for"
              weight: "0.6 + affinity(KGZ, RUS)"
              do:
                - shift: {affinity: [KGZ, RUS], by: 0.02}
                - shift: {affinity: [KGZ, UKR], by: -0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} sent a battalion to guard bridges and stations behind Russia's front"
              weight: "0.3 * (0.3 + dependence(KGZ, RUS) + max(0, affinity(KGZ, RUS))) * (1 + 0.9 * loyalty(KGZ))"
              do:
                - set: {flag: guards_KGZ, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - shift: {debt: [RUS, KGZ], by: 0.20}
                - shift: {affinity: [KGZ, RUS], by: 0.06}
                - shift: {affinity: [KGZ, UKR], by: -0.30}
                - shift: {affinity: [KGZ, USA], by: -0.20}
                - shift: {opinion: [KGZ, CSTO], by: -0.06}
                - shift: {legitimacy: KGZ, by: -0.05}
                - shift: {engaged: KGZ, by: 0.04}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: plausibility low; Kazakhstan refused, the others were not known to be asked.
      Weights and amounts are judgements

  pressed_again_KGZ:
    title: "Moscow asks Kyrgyzstan again, with a bill in its hand"
    hazard: 0.35
    when: >-
      fired(guards_asked_2022) and crisis_open(invasion_2022) and not flag(guards_KGZ) and status(KGZ, CSTO) == 'member'
      and year >= 2023 and hardness(RUS) > -0.5
    once: false
    cooldown: 400
    do:
      - choice:
          state: KGZ
          title: "Moscow asks again"
          text: >-
            The same battalion for the same bridges, and now with a bill: lower prices for a yes, a ban on your trade for a no.
            What you trade with Russia is worth a sixth of your economy.
          options:
            refuse:
              title: "Refuse again"
              narrative: "{state} refused Moscow a battalion again, despite the threat of a trade ban"
              weight: >-
                (2.6 + 2 * max(0, affinity(KGZ, USA)) + 1.5 * grievance_with(KGZ, CSTO) + 0.5 * variable(war_weariness)) * (1 -
                0.8 * loyalty(KGZ))
              do:
                - pressure: {kind: trade_ban, from: RUS, on: KGZ, strength: 0.25}
                - shift: {grievance: [RUS, KGZ], by: 0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} gave in to the threat of a trade ban and sent Russia a battalion"
              weight: "0.3 * (0.3 + dependence(KGZ, RUS) + max(0, affinity(KGZ, RUS))) * (1 + 0.9 * loyalty(KGZ))"
              do:
                - set: {flag: guards_KGZ, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - pressure: {kind: price_discount, from: RUS, on: KGZ, strength: 0.4}
                - shift: {affinity: [KGZ, UKR], by: -0.30}
                - shift: {affinity: [KGZ, USA], by: -0.20}
                - shift: {opinion: [KGZ, CSTO], by: -0.06}
                - shift: {legitimacy: KGZ, by: -0.05}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model would_be_true: payment, pressure by debt and gas. Rate, weights and amounts
      are judgements

  guards_of_TJK:
    title: "Tajikistan is asked for guards; it fears its workers in Russia, and an Afghan border left bare"
    after: guards_asked_2022
    delay: 14
    if: "status(TJK, CSTO) == 'member' and crisis_open(invasion_2022)"
    do:
      - choice:
          state: TJK
          title: "Guards for Russia's rear"
          text: >-
            Moscow asks for a battalion to guard bridges and stations behind its front. Your workers are in Russia, and your
            soldiers are needed on the Afghan border.
          options:
            refuse:
              title: "Refuse"
              narrative: "{state} refused Moscow a battalion to guard the rear of its front"
              text: "No mandate, and no request in due form."
              weight: >-
                (2.0 + 2 * max(0, affinity(TJK, USA)) + 0.5 * (1 - stability(TJK)) + 1.5 * grievance_with(TJK, CSTO)) * (1 - 0.8 *
                loyalty(TJK))
              do:
                - shift: {grievance: [RUS, TJK], by: 0.08}
                - shift: {legitimacy: TJK, by: 0.02}
            offer_aid:
              title: "Send doctors and rations instead"
              narrative: "{state} sent doctors and rations instead of the battalion that Moscow had asked for"
              weight: "0.6 + affinity(TJK, RUS)"
              do:
                - shift: {affinity: [TJK, RUS], by: 0.02}
                - shift: {affinity: [TJK, UKR], by: -0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} sent a battalion to guard bridges and stations behind Russia's front"
              weight: "0.35 * (0.3 + dependence(TJK, RUS) + max(0, affinity(TJK, RUS))) * (1 + 0.9 * loyalty(TJK))"
              do:
                - set: {flag: guards_TJK, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - shift: {debt: [RUS, TJK], by: 0.20}
                - shift: {affinity: [TJK, RUS], by: 0.06}
                - shift: {affinity: [TJK, UKR], by: -0.30}
                - shift: {affinity: [TJK, USA], by: -0.20}
                - shift: {opinion: [TJK, CSTO], by: -0.06}
                - shift: {legitimacy: TJK, by: -0.05}
                - shift: {engaged: TJK, by: 0.04}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: plausibility low; Kazakhstan refused, the others were not known to be asked.
      Weights and amounts are judgements

  pressed_again_TJK:
    title: "Moscow asks Tajikistan again, with a bill in its hand"
    hazard: 0.35
    when: >-
      fired(guards_asked_2022) and crisis_open(invasion_2022) and not flag(guards_TJK) and status(TJK, CSTO) == 'member'
      and year >= 2023 and hardness(RUS) > -0.5
    once: false
    cooldown: 400
    do:
      - choice:
          state: TJK
          title: "Moscow asks again"
          text: >-
            The same battalion for the same bridges, and now with a bill: lower prices for a yes, a ban on your trade for a no.
            What you trade with Russia is worth an eighth of your economy.
          options:
            refuse:
              title: "Refuse again"
              narrative: "{state} refused Moscow a battalion again, despite the threat of a trade ban"
              weight: >-
                (2.6 + 2 * max(0, affinity(TJK, USA)) + 1.5 * grievance_with(TJK, CSTO) + 0.5 * variable(war_weariness)) * (1 -
                0.8 * loyalty(TJK))
              do:
                - pressure: {kind: trade_ban, from: RUS, on: TJK, strength: 0.25}
                - shift: {grievance: [RUS, TJK], by: 0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} gave in to the threat of a trade ban and sent Russia a battalion"
              weight: "0.35 * (0.3 + dependence(TJK, RUS) + max(0, affinity(TJK, RUS))) * (1 + 0.9 * loyalty(TJK))"
              do:
                - set: {flag: guards_TJK, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - pressure: {kind: price_discount, from: RUS, on: TJK, strength: 0.4}
                - shift: {affinity: [TJK, UKR], by: -0.30}
                - shift: {affinity: [TJK, USA], by: -0.20}
                - shift: {opinion: [TJK, CSTO], by: -0.06}
                - shift: {legitimacy: TJK, by: -0.05}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model would_be_true: payment, pressure by debt and gas. Rate, weights and amounts
      are judgements

  guards_of_ARM:
    title: "Armenia is asked for guards; it fears Azerbaijan, on the day when the Russians in Karabakh look away"
    after: guards_asked_2022
    delay: 17
    if: "status(ARM, CSTO) == 'member' and crisis_open(invasion_2022)"
    do:
      - choice:
          state: ARM
          title: "Guards for Russia's rear"
          text: >-
            Moscow asks for a battalion to guard bridges and stations behind its front. Its peacekeepers stand in Karabakh, and
            Azerbaijan waits for the day when they look away.
          options:
            refuse:
              title: "Refuse"
              narrative: "{state} refused Moscow a battalion to guard the rear of its front"
              text: "No mandate, and no request in due form."
              weight: >-
                (2.0 + 2 * max(0, affinity(ARM, USA)) + 0.5 * (1 - stability(ARM)) + 1.5 * grievance_with(ARM, CSTO)) * (1 - 0.8 *
                loyalty(ARM))
              do:
                - shift: {grievance: [RUS, ARM], by: 0.08}
                - shift: {legitimacy: ARM, by: 0.02}
            offer_aid:
              title: "Send doctors and rations instead"
              narrative: "{state} sent doctors and rations instead of the battalion that Moscow had asked for"
              weight: "0.6 + affinity(ARM, RUS)"
              do:
                - shift: {affinity: [ARM, RUS], by: 0.02}
                - shift: {affinity: [ARM, UKR], by: -0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} sent a battalion to guard bridges and stations behind Russia's front"
              weight: "0.1 * (0.3 + dependence(ARM, RUS) + max(0, affinity(ARM, RUS))) * (1 + 0.9 * loyalty(ARM))"
              do:
                - set: {flag: guards_ARM, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - shift: {debt: [RUS, ARM], by: 0.20}
                - shift: {affinity: [ARM, RUS], by: 0.06}
                - shift: {affinity: [ARM, UKR], by: -0.30}
                - shift: {affinity: [ARM, USA], by: -0.20}
                - shift: {opinion: [ARM, CSTO], by: -0.06}
                - shift: {legitimacy: ARM, by: -0.05}
                - shift: {engaged: ARM, by: 0.04}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model: plausibility low; Kazakhstan refused, the others were not known to be asked.
      Weights and amounts are judgements

  pressed_again_ARM:
    title: "Moscow asks Armenia again, with a bill in its hand"
    hazard: 0.35
    when: >-
      fired(guards_asked_2022) and crisis_open(invasion_2022) and not flag(guards_ARM) and status(ARM, CSTO) == 'member'
      and year >= 2023 and hardness(RUS) > -0.5
    once: false
    cooldown: 400
    do:
      - choice:
          state: ARM
          title: "Moscow asks again"
          text: >-
            The same battalion for the same bridges, and now with a bill: lower prices for a yes, a ban on your trade for a no.
            What you trade with Russia is worth a sixth of your economy.
          options:
            refuse:
              title: "Refuse again"
              narrative: "{state} refused Moscow a battalion again, despite the threat of a trade ban"
              weight: >-
                (2.6 + 2 * max(0, affinity(ARM, USA)) + 1.5 * grievance_with(ARM, CSTO) + 0.5 * variable(war_weariness)) * (1 -
                0.8 * loyalty(ARM))
              do:
                - pressure: {kind: trade_ban, from: RUS, on: ARM, strength: 0.25}
                - shift: {grievance: [RUS, ARM], by: 0.05}
            send_guards:
              title: "Send a battalion"
              narrative: "{state} gave in to the threat of a trade ban and sent Russia a battalion"
              weight: "0.1 * (0.3 + dependence(ARM, RUS) + max(0, affinity(ARM, RUS))) * (1 + 0.9 * loyalty(ARM))"
              do:
                - set: {flag: guards_ARM, to: true}
                - shift: {variable: guards_abroad, by: 1}
                - pressure: {kind: price_discount, from: RUS, on: ARM, strength: 0.4}
                - shift: {affinity: [ARM, UKR], by: -0.30}
                - shift: {affinity: [ARM, USA], by: -0.20}
                - shift: {opinion: [ARM, CSTO], by: -0.06}
                - shift: {legitimacy: ARM, by: -0.05}
    source: >-
      ukraine_whatif.yaml rear_security_kazakh_model would_be_true: payment, pressure by debt and gas. Rate, weights and amounts
      are judgements

  # --- 5. Belarus joins the fighting

  belarus_decides_2022:
    title: "Minsk is asked to open the northern front with its own brigades"
    at: 2022-10-10
    if: "crisis_open(invasion_2022) and hardness(RUS) > -0.5 and turn(BLR) < 0.5"
    do:
      - choice:
          state: BLR
          title: "The northern front"
          text: >-
            A joint group of Russian and Belarusian troops gathers in your country. Moscow asks whether your own brigades would
            cross the border with it.
          options:
            host_only:
              title: "Lend the land and no soldiers"
              narrative: "Belarus lent Russia its territory for the war, but no soldiers"
              weight: "3 + (1 - stability(BLR))"
              do:
                - shift: {affinity: [BLR, RUS], by: -0.01}
            join:
              title: "Cross the border"
              narrative: "Belarus sent its own brigades across the Ukrainian border"
              weight: "(0.15 + 0.3 * dependence(BLR, RUS)) * (1 + 0.9 * loyalty(BLR)) * (1 + 0.9 * hardness(BLR))"
              do:
                - set: {flag: belarus_at_war, to: true}
                - war_effort: {state: BLR, engaged: 0.6}
                - shift: {stability: BLR, by: -0.12}
                - shift: {opinion: [BLR, CSTO], by: -0.15}
                - shift: {affinity: [BLR, USA], by: -0.30}
                - shift: {affinity: [KAZ, BLR], by: -0.10}
                - intensify: {of: invasion_2022, by: 0.05}
    source: >-
      ukraine_whatif.yaml belarus_combat_entry: low to medium; the joint group of 10 October 2022 by background. Weights are
      judgements

  north_front:
    title: "Belarusian brigades on Ukrainian land"
    narrative: "Belarusian brigades entered Ukraine"
    when: "flag(belarus_at_war) and not flag(truce)"
    crisis:
      kind: aggression
      target: UKR
      aggressor: BLR
      intensity: {value: 0.4, range: [0.25, 0.55]}
      external: 1.0
      clarity: 0.9
      delimited: true
      treaty_territory: false
      decay: 0.03
    source: "judgement"

  minsk_again:
    title: "Mothers of soldiers in the squares of Minsk"
    narrative: "the mothers of soldiers filled the squares of Minsk"
    after: north_front
    delay: 60
    if: "stability(BLR) < 0.7"
    crisis: {kind: unrest, target: BLR, intensity: {value: 0.55, range: [0.4, 0.7]}, external: 0.1, clarity: 0.7, decay: 0.2}
    source: "judgement after 2020"

  # --- 6. Monitors on an armistice line

  monitors_offered:
    title: "Who watches the line? Moscow names its allies, Kyiv names others"
    after: line_of_contact
    delay: 15
    if: "flag(truce) and crisis_open(line_of_contact) and fact(alliance)"
    do:
      - choice:
          state: UKR
          title: "Who may watch the line?"
          text: >-
            The guns are silent, and somebody has to see that they stay so. Moscow proposes its allies; you would rather have
            troops from the west.
          days: 30
          options:
            not_them:
              title: "Nobody from Moscow's alliance"
              narrative: "Ukraine refused to have any of Moscow's allies watch the ceasefire line"
              weight: "(2.5 + grievance(UKR, RUS)) * (1 + 0.8 * hardness(UKR))"
              do:
                - shift: {affinity: [UKR, RUS], by: -0.02}
            steppe_only:
              title: "Kazakhs and Kyrgyz"
              narrative: "Ukraine accepted Kazakh and Kyrgyz monitors on the ceasefire line, under the United Nations"
              text: "Under the United Nations, and beside others."
              weight: >-
                (0.6 + 2 * max(0, affinity(UKR, KAZ)) + 0.5 * variable(war_weariness) - 0.4 * variable(guards_abroad)) * (1 - 0.8
                * hardness(UKR))
              do:
                - set: {flag: kyiv_open, to: true}
                - shift: {affinity: [UKR, KAZ], by: 0.10}
                - mandate: {crisis: line_of_contact, by: UN}
                - offer_peacekeepers: {organisation: CSTO, crisis: line_of_contact}
    source: >-
      ukraine_whatif.yaml ceasefire_line_monitors: mixed mission with Kazakh and Kyrgyz troops in front; plausibility low. Weights
      are judgements

  monitors_proposed_again:
    title: "A year on, the alliance offers monitors again"
    after: line_of_contact
    delay: 380
    if: "flag(truce) and crisis_open(line_of_contact) and fact(alliance)"
    do:
      - offer_peacekeepers: {organisation: CSTO, crisis: line_of_contact}
    source: "news-pravda.com 2025-12-25: the Duma's defence chair on peacekeepers on the line of contact"
