# yaml-language-server: $schema=../scenario.schema.json
# What each member fears, once guards of somebody stand in held areas or an army crosses the border (ukraine_whatif.yaml
# `effects_if_it_happened`): sanctions, an ally that leaves, a precedent, coffins. All amounts are judgements.

events:

  sanctions_KAZ:
    title: "Sanctions on Kazakhstan"
    narrative: "the West imposed sanctions on Kazakhstan"
    when: "flag(guards_KAZ)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: KAZ, strength: 0.5, days: 900}
      - shift: {variable: sanctions_on_members, by: 1}
      - shift: {stability: KAZ, by: -0.04}
    source: "ukraine_whatif.yaml effects_if_it_happened: sanctions on contributors (confidence medium)"

  coffins_KAZ:
    title: "The first guards come home to Kazakhstan in coffins"
    hazard: 0.8
    when: "flag(guards_KAZ) and crisis_open(invasion_2022)"
    do:
      - choice:
          state: KAZ
          title: "The guards come home dead"
          text: >-
            They guarded bridges behind Russia's front, where it was said to be safe. In the north two crowds wait at the station:
            one salutes, the other shouts.
          options:
            stay:
              title: "Keep the battalion there"
              narrative: "{state} kept its battalion in Russia after the first of its guards came home in coffins"
              weight: "(0.6 + dependence(KAZ, RUS)) * (1 + 0.9 * loyalty(KAZ))"
              do:
                - shift: {legitimacy: KAZ, by: -0.10}
                - shift: {opinion: [KAZ, CSTO], by: -0.08}
            bring_home:
              title: "Bring it home"
              narrative: "{state} recalled its battalion from Russia after the first of its guards came home in coffins"
              weight: "(0.8 + democracy(KAZ) + (0.6 - stability(KAZ))) * (1 - 0.8 * loyalty(KAZ))"
              do:
                - set: {flag: guards_KAZ, to: false}
                - shift: {variable: guards_abroad, by: -1}
                - shift: {grievance: [RUS, KAZ], by: 0.10}
                - shift: {legitimacy: KAZ, by: 0.03}
    source: "judgement: no experience beside Ukrainian, Russian and proxy forces (J. Porteous, Clipper Media News, 25 March 2022)"

  sanctions_BLR:
    title: "Sanctions on Belarus"
    narrative: "the West imposed sanctions on Belarus"
    when: "flag(guards_BLR)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: BLR, strength: 0.5, days: 900}
      - shift: {variable: sanctions_on_members, by: 1}
      - shift: {stability: BLR, by: -0.04}
    source: "ukraine_whatif.yaml effects_if_it_happened: sanctions on contributors (confidence medium)"

  coffins_BLR:
    title: "The first guards come home to Belarus in coffins"
    hazard: 0.8
    when: "flag(guards_BLR) and crisis_open(invasion_2022)"
    do:
      - choice:
          state: BLR
          title: "The guards come home dead"
          text: >-
            They guarded bridges behind Russia's front, where it was said to be safe. The squares of Minsk are quiet, as they were
            in July 2020.
          options:
            stay:
              title: "Keep the battalion there"
              narrative: "{state} kept its battalion in Russia after the first of its guards came home in coffins"
              weight: "(0.6 + dependence(BLR, RUS)) * (1 + 0.9 * loyalty(BLR))"
              do:
                - shift: {legitimacy: BLR, by: -0.10}
                - shift: {opinion: [BLR, CSTO], by: -0.08}
            bring_home:
              title: "Bring it home"
              narrative: "{state} recalled its battalion from Russia after the first of its guards came home in coffins"
              weight: "(0.8 + democracy(BLR) + (0.6 - stability(BLR))) * (1 - 0.8 * loyalty(BLR))"
              do:
                - set: {flag: guards_BLR, to: false}
                - shift: {variable: guards_abroad, by: -1}
                - shift: {grievance: [RUS, BLR], by: 0.10}
                - shift: {legitimacy: BLR, by: 0.03}
    source: "judgement: no experience beside Ukrainian, Russian and proxy forces (J. Porteous, Clipper Media News, 25 March 2022)"

  sanctions_KGZ:
    title: "Sanctions on Kyrgyzstan"
    narrative: "the West imposed sanctions on Kyrgyzstan"
    when: "flag(guards_KGZ)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: KGZ, strength: 0.5, days: 900}
      - shift: {variable: sanctions_on_members, by: 1}
      - shift: {stability: KGZ, by: -0.04}
    source: "ukraine_whatif.yaml effects_if_it_happened: sanctions on contributors (confidence medium)"

  coffins_KGZ:
    title: "The first guards come home to Kyrgyzstan in coffins"
    hazard: 0.8
    when: "flag(guards_KGZ) and crisis_open(invasion_2022)"
    do:
      - choice:
          state: KGZ
          title: "The guards come home dead"
          text: >-
            They guarded bridges behind Russia's front, where it was said to be safe. Their cousins work in Russia, and write that
            the draft board has asked for their papers.
          options:
            stay:
              title: "Keep the battalion there"
              narrative: "{state} kept its battalion in Russia after the first of its guards came home in coffins"
              weight: "(0.6 + dependence(KGZ, RUS)) * (1 + 0.9 * loyalty(KGZ))"
              do:
                - shift: {legitimacy: KGZ, by: -0.10}
                - shift: {opinion: [KGZ, CSTO], by: -0.08}
            bring_home:
              title: "Bring it home"
              narrative: "{state} recalled its battalion from Russia after the first of its guards came home in coffins"
              weight: "(0.8 + democracy(KGZ) + (0.6 - stability(KGZ))) * (1 - 0.8 * loyalty(KGZ))"
              do:
                - set: {flag: guards_KGZ, to: false}
                - shift: {variable: guards_abroad, by: -1}
                - shift: {grievance: [RUS, KGZ], by: 0.10}
                - shift: {legitimacy: KGZ, by: 0.03}
    source: "judgement: no experience beside Ukrainian, Russian and proxy forces (J. Porteous, Clipper Media News, 25 March 2022)"

  sanctions_TJK:
    title: "Sanctions on Tajikistan"
    narrative: "the West imposed sanctions on Tajikistan"
    when: "flag(guards_TJK)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: TJK, strength: 0.5, days: 900}
      - shift: {variable: sanctions_on_members, by: 1}
      - shift: {stability: TJK, by: -0.04}
    source: "ukraine_whatif.yaml effects_if_it_happened: sanctions on contributors (confidence medium)"

  coffins_TJK:
    title: "The first guards come home to Tajikistan in coffins"
    hazard: 0.8
    when: "flag(guards_TJK) and crisis_open(invasion_2022)"
    do:
      - choice:
          state: TJK
          title: "The guards come home dead"
          text: >-
            They guarded bridges behind Russia's front, where it was said to be safe. Their comrades are missed on the Afghan
            border.
          options:
            stay:
              title: "Keep the battalion there"
              narrative: "{state} kept its battalion in Russia after the first of its guards came home in coffins"
              weight: "(0.6 + dependence(TJK, RUS)) * (1 + 0.9 * loyalty(TJK))"
              do:
                - shift: {legitimacy: TJK, by: -0.10}
                - shift: {opinion: [TJK, CSTO], by: -0.08}
            bring_home:
              title: "Bring it home"
              narrative: "{state} recalled its battalion from Russia after the first of its guards came home in coffins"
              weight: "(0.8 + democracy(TJK) + (0.6 - stability(TJK))) * (1 - 0.8 * loyalty(TJK))"
              do:
                - set: {flag: guards_TJK, to: false}
                - shift: {variable: guards_abroad, by: -1}
                - shift: {grievance: [RUS, TJK], by: 0.10}
                - shift: {legitimacy: TJK, by: 0.03}
    source: "judgement: no experience beside Ukrainian, Russian and proxy forces (J. Porteous, Clipper Media News, 25 March 2022)"

  sanctions_ARM:
    title: "Sanctions on Armenia"
    narrative: "the West imposed sanctions on Armenia"
    when: "flag(guards_ARM)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: ARM, strength: 0.5, days: 900}
      - shift: {variable: sanctions_on_members, by: 1}
      - shift: {stability: ARM, by: -0.04}
    source: "ukraine_whatif.yaml effects_if_it_happened: sanctions on contributors (confidence medium)"

  coffins_ARM:
    title: "The first guards come home to Armenia in coffins"
    hazard: 0.8
    when: "flag(guards_ARM) and crisis_open(invasion_2022)"
    do:
      - choice:
          state: ARM
          title: "The guards come home dead"
          text: "They guarded bridges behind Russia's front, where it was said to be safe. Azerbaijan has sent its condolences."
          options:
            stay:
              title: "Keep the battalion there"
              narrative: "{state} kept its battalion in Russia after the first of its guards came home in coffins"
              weight: "(0.6 + dependence(ARM, RUS)) * (1 + 0.9 * loyalty(ARM))"
              do:
                - shift: {legitimacy: ARM, by: -0.10}
                - shift: {opinion: [ARM, CSTO], by: -0.08}
            bring_home:
              title: "Bring it home"
              narrative: "{state} recalled its battalion from Russia after the first of its guards came home in coffins"
              weight: "(0.8 + democracy(ARM) + (0.6 - stability(ARM))) * (1 - 0.8 * loyalty(ARM))"
              do:
                - set: {flag: guards_ARM, to: false}
                - shift: {variable: guards_abroad, by: -1}
                - shift: {grievance: [RUS, ARM], by: 0.10}
                - shift: {legitimacy: ARM, by: 0.03}
    source: "judgement: no experience beside Ukrainian, Russian and proxy forces (J. Porteous, Clipper Media News, 25 March 2022)"

  belarus_sanctioned:
    title: "The last trade of Belarus with the west ends"
    narrative: "the last of Belarus's trade with the West ended"
    when: "flag(belarus_at_war)"
    do:
      - pressure: {kind: trade_ban, from: USA, on: BLR, strength: 0.7, days: 1200}
      - shift: {variable: sanctions_on_members, by: 1}
    source: "ukraine_whatif.yaml effects_if_it_happened"

  armenia_will_not_be_seen_there:
    title: "Yerevan: this is not the alliance we signed"
    narrative: "Armenia protested that this was not the alliance that it had joined"
    when: >-
      member(ARM, CSTO) and not flag(guards_ARM) and (variable(guards_abroad) >= 1 or flag(belarus_at_war)) and loyalty(ARM) < 0.5
    if: "fact(alliance)"
    do:
      - shift: {grievance_with: [ARM, CSTO], by: 0.30}
      - shift: {opinion: [ARM, CSTO], by: -0.08}
      - shift: {cohesion: CSTO, by: -0.05}
    source: "ukraine_whatif.yaml effects_if_it_happened: Armenia leaves at once; here it is driven to, and decides"

  astana_draws_a_line:
    title: "Astana asks for a shorter leash: forces abroad for two weeks at most"
    narrative: "Kazakhstan proposed to limit allied deployments to two weeks"
    when: "status(KAZ, CSTO) == 'member' and not flag(guards_KAZ) and variable(guards_abroad) >= 1 and loyalty(KAZ) < 0.5"
    do:
      - propose_amendment: {organisation: CSTO, by: KAZ, set: {mandate_days: 14}}
      - shift: {affinity: [KAZ, CHN], by: 0.04}
      - shift: {affinity: [KAZ, TUR], by: 0.04}
    source: >-
      ukraine_whatif.yaml effects_if_it_happened: Kazakhstan abstains or asks for a limited format; decisions.yaml
      kaz_status_proposal_2024

  north_of_kazakhstan:
    title: "Moscow's television discovers the north of Kazakhstan"
    narrative: "Russian television began to question Kazakhstan's title to its north"
    hazard: 0.25
    when: "crisis_open(invasion_2022) and grievance(RUS, KAZ) > 0.06 and hardness(RUS) > -0.5"
    do:
      - shift: {grievance: [KAZ, RUS], by: 0.15}
      - shift: {affinity: [KAZ, RUS], by: -0.06}
      - shift: {affinity: [KAZ, CHN], by: 0.05}
    source: "judgement; background, confidence high for such statements in 2022"

  draft_in_the_barracks:
    title: "Russian draft boards comb the dormitories of migrants"
    narrative: "Russian draft boards began to comb the hostels of migrants"
    at: 2022-10-15
    if: "fired(mobilisation_2022)"
    do:
      - shift: {grievance: [KGZ, RUS], by: 0.06}
      - shift: {grievance: [TJK, RUS], by: 0.06}
      - shift: {opinion: [KGZ, CSTO], by: -0.02}
      - shift: {opinion: [TJK, CSTO], by: -0.02}
    source: "background, confidence high; amounts are judgements"

  precedent:
    title: "A precedent: collective guards off member land, without a mandate"
    narrative: "the alliance set a precedent by posting troops outside its members' land without a mandate"
    when: "variable(guards_abroad) >= 3"
    do:
      - shift: {credibility: CSTO, by: 0.03}
      - shift: {affinity: [RUS, USA], by: -0.05}
      - shift: {cohesion: CSTO, by: 0.02}
      - shift: {boldness: RUS, by: 0.10}
    source: "ukraine_whatif.yaml effects_if_it_happened: precedent for use outside member land"
