# yaml-language-server: $schema=../scenario.schema.json
# The record from 1 January 2025 to 10 March 2026. It lies beyond the scenario's span and is used when the span is extended,
# as by `article4 forecast` and the scenario `present`. ../present/README.md says why it ends there.
# The facts are from the cited reports, read in excerpts. All amounts of `shift` and `set` are model-labelled judgements.

events:

  # --- Armenia. The series of pairs.yaml end before its estrangement from Russia, so these shifts are lasting.

  armenia_us_charter_2025:
    title: "Armenia and the United States sign a charter of strategic partnership"
    narrative: "Armenia signed a charter of strategic partnership with the United States"
    at: 2025-01-14
    beyond_span: true
    if: "status(ARM, CSTO) != \"member\" and on_course(ARM)"
    do:
      - shift: {affinity: [ARM, USA], by: 0.10, lasting: true}
      - shift: {affinity: [ARM, RUS], by: -0.25, lasting: true}
    source: >-
      Babel, 2025-01-14, https://babel.ua/en/news/114479-armenia-and-the-united-states-signed-a-charter-on-strategic-partnership
    note: "The series for Russia has stood at 0.90 since 2010. The shift removes the 0.25 that it owes to votes with Russia."

  armenia_eu_law_2025:
    title: "Armenia's parliament passes a law on starting accession to the European Union"
    in_article: false
    at: 2025-03-26
    beyond_span: true
    if: "fired(armenia_us_charter_2025) and present(EU) and on_course(ARM)"
    do:
      - shift: {affinity: [ARM, RUS], by: -0.15, lasting: true}
    source: "Politico, 2025-03-26, https://www.politico.eu/article/armenia-adopts-law-launch-european-union-accession-process/"

  washington_declaration_2025:
    title: "Armenia and Azerbaijan initial a peace agreement in Washington"
    narrative: "Armenia and Azerbaijan initialled a peace agreement in Washington"
    at: 2025-08-08
    beyond_span: true
    if: "fired(karabakh_2023) and not at_war(ARM, AZE) and on_course(ARM) and on_course(AZE)"
    do:
      - shift: {affinity: [ARM, AZE], by: 0.45, lasting: true}
      - shift: {affinity: [ARM, USA], by: 0.05, lasting: true}
      - shift: {affinity: [AZE, USA], by: 0.05, lasting: true}
    source: >-
      Report, 2026-03-11, https://report.az/en/region/pashinyan-peace-with-azerbaijan-to-have-millennia-long-significance;
      Azernews, 2025-08-08, https://www.azernews.az/nation/245734.html
    note: "Initialled, not signed, so the dispute stays open. The shift removes the 0.45 that the series subtracts for rivalry."

  armenia_absent_2025:
    title: "Armenia stays away from the Bishkek summit; its government has said that it will not return"
    in_article: false
    presumes: "status(KGZ, CSTO) == 'member'"
    plain_title: "Armenia stays away from the summit; its government has said that it will not return"
    at: 2025-11-27
    beyond_span: true
    if: "status(ARM, CSTO) == 'frozen' and orientation(ARM) > -0.1 and fact(alliance) and loyalty(ARM) < 0.5"
    do:
      - set: {grievance_with: [ARM, CSTO], to: 0.8}
    source: >-
      Azernews, 2025-11-25, https://www.azernews.az/region/250740.html; Meduza, 2024-12-04,
      https://meduza.io/amp/en/news/2024/12/04/armenia-considers-itself-outside-of-russian-led-csto-military-alliance-prime-minister-says
    note: "The model lets a grievance fade. Armenia's had not. Whether it leaves or returns is left to the membership rules."

  arrears_discretion_2025:
    title: "Russia says that Armenia keeps all its rights in the CSTO, though arrears could cost it the vote"
    in_article: false
    at: 2025-12-11
    beyond_span: true
    if: "in_force(CSTO) and status(ARM, CSTO) == 'frozen' and fact(alliance) and member(RUS, CSTO)"
    do:
      - amend: {organisation: CSTO, set: {arrears_years: 0}}
    source: "Haqqin, 2025-12-11, https://haqqin.az/newsarchive/368808"
    note: "The sanction is discretionary, and no report of its use was found. The model's is automatic, so it is switched off."

  # --- Central Asia

  kyrgyz_tajik_treaty_2025:
    title: "Kyrgyzstan and Tajikistan sign a treaty on their border"
    narrative: "Kyrgyzstan and Tajikistan signed a treaty on their border"
    at: 2025-03-13
    beyond_span: true
    if: "not at_war(KGZ, TJK) and hardness(KGZ) < 0.5 and hardness(TJK) < 0.5"
    do:
      - settle: {between: [KGZ, TJK]}
      - shift: {affinity: [KGZ, TJK], by: 0.20, lasting: true}
    source: "Interfax, 2025-03-13, https://interfax.com/newsroom/top-stories/110332/"

  taliban_recognised_2025:
    title: "Russia recognises the Taliban government of Afghanistan"
    in_article: false
    at: 2025-07-03
    beyond_span: true
    if: "fired(akhundzada_2021) and turn(RUS) < 0.5 and on_course(AFG)"
    do:
      - shift: {affinity: [RUS, AFG], by: 0.15, lasting: true}
    source: >-
      AFP by LBCI, 2025-07-03,
      https://www.lbcgroup.tv/news/world-news/865308/russia-becomes-first-country-to-recognize-taliban-government-in-afghan/en

  tajik_border_attacks_2025:
    title: "Attacks from Afghanistan kill five Chinese workers in Tajikistan"
    narrative: "attacks from Afghanistan killed five Chinese workers in Tajikistan"
    at: 2025-11-26
    beyond_span: true
    if: "fired(taliban_2021)"
    crisis:
      kind: terror
      target: TJK
      intensity: {value: 0.2, range: [0.15, 0.3]}
      external: 0.8
      clarity: 0.5
      until: 2025-12-01
    source: >-
      TASS, 2025-12-23, https://tass.com/world/2063793: on 26 and 30 November; the CSTO says that Tajikistan did not ask for help

  # --- The war in Ukraine

  kursk_retaken_2025:
    title: "Russia says that it has retaken the Kursk region; Ukraine disputes this"
    narrative: "Russia said that it had retaken the Kursk region, which Ukraine disputed"
    at: 2025-04-26
    beyond_span: true
    if: 'crisis_open(ukraine_2022) and granted(kursk_2024) < "peacekeepers" and outcome(kursk_2024) == "held"'
    do:
      - end_crisis: {of: kursk_2024}
    source: >-
      Al Jazeera, 2025-04-26,
      https://www.aljazeera.com/news/2025/4/26/russia-says-it-has-fully-retaken-kursk-but-ukraine-says-fighting-continues

  # The last day of the record. `article4 reference` takes it from the latest event beyond the span.
  ukraine_talks_postponed_2026:
    title: "Talks between Russia and Ukraine are postponed, and the war goes on"
    in_article: false
    at: 2026-03-10
    beyond_span: true
    if: "crisis_open(ukraine_2022)"
    do:
      - open_end: {of: ukraine_2022}
    source: >-
      A News, 2026-03-10,
      https://www.anews.com.tr/europe/2026/03/10/ukraines-zelenskyy-says-next-round-of-us-brokered-trilateral-peace-talks-with-russia-postponed:
      announced the day before

  # --- Other states

  trump_2025:
    title: "Donald Trump becomes president of the United States again"
    presumes: "fired(trump_2017)"
    plain_title: "Donald Trump becomes president of the United States"
    occurs: conditioned
    at: 2025-01-20
    beyond_span: true
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1946, term: 2, name: Donald Trump}
    source: "The Week, 2025-01-20, https://theweek.com/politics/donald-trump-inauguration"

  moldova_quits_cis_2026:
    title: "Moldova, which has stopped taking part in the Commonwealth, begins to withdraw from it"
    in_article: false
    at: 2026-01-19
    beyond_span: true
    if: "fired(sandu_2020) and member(MDA, CIS) and on_course(MDA)"
    do:
      - suspend: {organisation: CIS, state: MDA}
    source: "TASS, 2026-01-19, https://tass.com/world/2073381"
    note: "Coded as a suspension, because the withdrawal had not taken effect when the record ended."

  iran_strikes_2026:
    title: "The United States and Israel strike Iran and kill its supreme leader"
    in_article: false
    at: 2026-02-28
    beyond_span: true
    if: "hardness(USA) > -0.5 and on_course(IRN)"
    do:
      - shift: {stability: IRN, by: -0.15}
      - shift: {affinity: [IRN, USA], by: -0.20, lasting: true}
    source: >-
      Report, 2026-03-06,
      https://report.az/en/region/tehran-postpones-appointment-of-khamenei-s-successor-due-to-security-concerns
    note: "This air war is not simulated. The scenario's leader of Iran is its president, who stayed in office."

  nakhchivan_drones_2026:
    title: "Drones hit Nakhchivan; Azerbaijan blames Iran, which denies it"
    in_article: false
    at: 2026-03-05
    beyond_span: true
    if: "fired(iran_strikes_2026)"
    do:
      - shift: {affinity: [AZE, IRN], by: -0.10}
    source: "UNN, 2026-03-05, https://unn.ua/en/news/iran-denies-involvement-in-drone-attack-on-nakhchivan-airport"

  # --- The organisation

  interaction_2025:
    title: "Interaction-2025"
    at: 2025-08-31
    beyond_span: true
    if: "member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 2000}}]
    source: "TASS, 2025-08-25, https://tass.com/defense/2007207; 24.kg, 2025-09-08, https://24.kg/english/342566/"

  rubezh_2025:
    title: "Rubezh-2025"
    at: 2025-09-17
    beyond_span: true
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1200}}]
    source: "TASS, 2025-09-17, https://tass.com/world/2017641"

  brotherhood_2025:
    title: "Unbreakable Brotherhood-2025"
    at: 2025-10-20
    beyond_span: true
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1500}}]
    source: "TASS, 2025-10-20, https://tass.com/world/2032405; TASS, 2025-10-24, https://tass.com/defense/2034793"

  bishkek_summit_2025:
    title: "The CSTO meets in Bishkek, and Russia sets out its plans as the next chair"
    in_article: false
    presumes: "status(KGZ, CSTO) == 'member'"
    plain_title: "The CSTO meets, and Russia sets out its plans as the next chair"
    at: 2025-11-27
    beyond_span: true
    if: "fired(chair_2024) and status(RUS, CSTO) == \"member\" and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {organs: {chair: {months: 0}}}}
    source: >-
      24.kg, 2025-11-27, https://24.kg/english/352506_CSTO_Summit_Japarov_summarizes_results_Putin_announces_Russias_priorities/
    note: >-
      The model rotates the chair in the order of the states, which would give Tajikistan. The rotation pauses until chair_2026.

  chair_2026:
    title: "Russia takes the chair of the CSTO"
    in_article: false
    at: 2026-01-01
    beyond_span: true
    if: "fired(bishkek_summit_2025) and fact(alliance) and status(RUS, CSTO) == 'member'"
    do:
      - amend: {organisation: CSTO, set: {organs: {chair: {months: 12}}}}
      - office: {organisation: CSTO, office: chair, to: RUS}
    source: "24.kg, 2025-11-27, https://24.kg/english/352483__CSTO_summit_begins_in_capital_of_Kyrgyzstan/"

  masadykov_2026:
    title: "Taalatbek Masadykov of Kyrgyzstan becomes Secretary General of the CSTO"
    at: 2026-01-01
    beyond_span: true
    if: "fired(tasmagambetov_2023) and status(KGZ, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: secretary, to: KGZ, name: Taalatbek Masadykov}
    source: >-
      24.kg, 2025-11-27, as above: a term from 2026; Atlas Press, 2026-01-31,
      https://atlaspress.news/en/2026/01/31/csto-strengthens-tajikistan-afghanistan-border-security: in office

  status_protocol_2026:
    title: "Kazakhstan's parliament takes up a protocol that widens the grounds for deploying CSTO forces"
    in_article: false
    at: 2026-01-14
    beyond_span: true
    if: >-
      fired(kaz_status_proposal_2024) and fired(peacekeeping_agreement_2007) and fact(alliance) and status(KAZ, CSTO) == 'member'
      and loyalty(KAZ) > -0.5
    do:
      - amend: {organisation: CSTO, set: {mandate_days: 30}}
    source: "Qazinform, 2026-01-14, https://qazinform.com/news/kazakhstan-expands-legal-grounds-for-csto-force-deployment-4bed74"
    note: >-
      charter.yaml codes the proposal of 2024 as a shorter mandate. The report shows no such limit, so the usual one is restored.

  # --- Not record, but two assumptions about the years after it.

  armenia_unreconciled:
    on: {what: session_boycotted, organisation: CSTO, state: ARM}
    beyond_span: true
    if: >-
      fired(armenia_absent_2025) and leader_days(ARM) > days_since(armenia_absent_2025) and status(ARM, CSTO) == "frozen" and
      grievance_with(ARM, CSTO) < 0.8
    once: false
    do:
      - set: {grievance_with: [ARM, CSTO], to: 0.8}
    source: "judgement: the grievance does not fade while the government of 2025 is in office, as it did not from 2022 to 2025"

  yearly_exercise_blr:
    when: "year >= 2026 and month == 8 and fired(brotherhood_2025) and status(BLR, CSTO) == \"member\" and in_force(CSTO)"
    beyond_span: true
    once: false
    cooldown: 200
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 2000}}]
    source: "judgement: the exercise of 2025 is repeated every year"

  yearly_exercise_kgz:
    when: "year >= 2026 and month == 9 and fired(brotherhood_2025) and status(KGZ, CSTO) == \"member\" and in_force(CSTO)"
    beyond_span: true
    once: false
    cooldown: 200
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1200}}]
    source: "judgement: the exercise of 2025 is repeated every year"

  yearly_exercise_tjk:
    when: "year >= 2026 and month == 10 and fired(brotherhood_2025) and status(TJK, CSTO) == \"member\" and in_force(CSTO)"
    beyond_span: true
    once: false
    cooldown: 200
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1500}}]
    source: "judgement: the exercise of 2025 is repeated every year"
