# yaml-language-server: $schema=../scenario.schema.json
# Written by `python -m assets.recipe.coding` from record/ and coding.yaml (explained in CODING.md). Do not edit by hand:
# change the rule. These disputes generate random crises, if those are enabled.

disputes:

  karabakh:
    between: [AZE, ARM]
    over: "Nagorno-Karabakh and the border"
    since: 1988-01-01
    claim: land
    piece: AZ-KARABAKH
    rivals: true
    severity: 4.33
    delimited: false
    tension: 0.75
    first_initiates: true
    source: >-
      states.yaml disputes; dyads.yaml: 7 disputes with force begun 1992 to 2014; judgement: Azerbaijan is the side that wants the
      line moved; the common border was never delimited

  armenia-turkey:
    between: [TUR, ARM]
    over: "closed border"
    since: 1993-04-01
    claim: border
    severity: 2.16
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 3 disputes with force begun 1992 to 2014"

  abkhazia-ossetia:
    between: [RUS, GEO]
    over: "Abkhazia and South Ossetia"
    since: 1992-01-01
    claim: land
    severity: 4.33
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 7 disputes with force begun 1992 to 2014"

  transnistria:
    between: [RUS, MDA]
    over: "troops in Transnistria"
    since: 1992-01-01
    claim: land
    severity: 1.08
    delimited: true
    tension: 0.3
    first_initiates: true
    source: >-
      states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014; judgement: Moldova has not sought it by force
      since 1992

  crimea-donbas:
    between: [RUS, UKR]
    over: "Crimea, Sevastopol and the Kerch Strait"
    since: 1992-05-21
    claim: land
    piece: UA-CRIMEA
    severity: 3.24
    delimited: true
    tension: 0.3
    source: >-
      states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014; judgement: Russia's parliament declared the
      transfer of Crimea void on 21 May 1992. The treaties of 1997 and 2003 left the Kerch Strait undivided, so by the rule they
      did not end the quarrel; coded with hindsight

  belarus-ukraine:
    between: [BLR, UKR]
    over: "Russian use of its land"
    since: 2022-02-24
    claim: border
    severity: 0.54
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  vorukh:
    between: [KGZ, TJK]
    over: "undemarcated border, Vorukh, water"
    since: 1991-01-01
    until: 2025-03-13
    claim: border
    severity: 1.62
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 2 disputes with force begun 1992 to 2014"

  fergana-kyrgyz-uzbek:
    between: [KGZ, UZB]
    over: "Fergana border, Kempir-Abad"
    since: 1991-01-01
    until: 2023-01-31
    claim: border
    severity: 2.7
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 4 disputes with force begun 1992 to 2014"

  fergana-tajik-uzbek:
    between: [TJK, UZB]
    over: "mines, Rogun dam"
    since: 1998-01-01
    until: 2018-12-31
    claim: border
    severity: 3.24
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014"

  afghan-border:
    between: [AFG, TJK]
    over: "Taliban rule, refugees"
    since: 1996-01-01
    claim: border
    severity: 1.62
    delimited: true
    tension: 0.3
    first_initiates: true
    source: >-
      states.yaml disputes; dyads.yaml: 2 disputes with force begun 1992 to 2014; judgement: the danger crosses from the south

  zangezur-iran:
    between: [AZE, IRN]
    over: "Zangezur, Caspian"
    since: 2001-01-01
    claim: border
    severity: 1.08
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014"

  caspian-field:
    between: [AZE, TKM]
    over: "Caspian field"
    since: 1994-01-01
    until: 2021-12-31
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  uzbek-turkmen-border:
    between: [UZB, TKM]
    over: "border"
    since: 1992-01-01
    until: 2004-12-31
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  kazakh-chinese-border:
    between: [KAZ, CHN]
    over: "border settled"
    since: 1992-01-01
    until: 1999-12-31
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  kyrgyz-chinese-border:
    between: [KGZ, CHN]
    over: "border"
    since: 1991-01-01
    until: 2009-12-31
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  pamir-border:
    between: [TJK, CHN]
    over: "Pamir border"
    since: 1991-01-01
    until: 2011-12-31
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  kazakh-uzbek-border:
    between: [KAZ, UZB]
    over: "Bagys, Arnasai and the lead in Central Asia"
    since: 1991-12-16
    until: 2003-09-05
    claim: border
    rivals: true
    severity: 0.54
    delimited: false
    tension: 0.4
    source: >-
      background; dyads.yaml: 0 disputes with force begun 1992 to 2014; judgement: a rivalry over territory from 1991 (Thompson,
      Sakuwa and Suhas); the border treaties came into force in 2003

  amur-islands:
    between: [CHN, RUS]
    over: "islands in the Amur and the Argun"
    since: 1991-12-25
    until: 2005-06-02
    claim: border
    severity: 2.7
    delimited: false
    tension: 0.3
    source: "background; dyads.yaml: 4 disputes with force begun 1992 to 2014"

  david-gareja:
    between: [GEO, AZE]
    over: "the monastery of David Gareja"
    since: 1991-12-25
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "background; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  palanca:
    between: [MDA, UKR]
    over: "Palanca and the bank of the Danube"
    since: 1991-12-25
    until: 2001-11-18
    claim: border
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "background; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  termez-border:
    between: [AFG, UZB]
    over: "shelter for the Islamic Movement of Uzbekistan"
    since: 1998-08-08
    until: 2001-11-13
    claim: border
    severity: 2.16
    delimited: false
    tension: 0.3
    first_initiates: true
    source: "background; dyads.yaml: 3 disputes with force begun 1992 to 2014"

  helmand:
    between: [IRN, AFG]
    over: "the water of the Helmand, and Taliban rule"
    since: 1996-09-27
    until: 2001-11-13
    claim: border
    rivals: true
    severity: 5.95
    delimited: false
    tension: 0.4
    source: >-
      background; dyads.yaml: 10 disputes with force begun 1992 to 2014; judgement: a rivalry over territory from 1996 to 2001
      (Thompson, Sakuwa and Suhas)
