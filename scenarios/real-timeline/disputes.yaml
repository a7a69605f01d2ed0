# yaml-language-server: $schema=../scenario.schema.json
# Written by `python -m assets.recipe.coding` from record/ and coding.yaml (explained in CODING.md). Do not edit by hand:
# change the rule. These disputes generate random crises, if those are enabled.

disputes:

  karabakh:
    between: [AZE, ARM]
    over: "Nagorno-Karabakh and the border"
    since: 1988-01-01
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
    severity: 2.16
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 3 disputes with force begun 1992 to 2014"

  abkhazia-ossetia:
    between: [RUS, GEO]
    over: "Abkhazia and South Ossetia"
    since: 1992-01-01
    severity: 4.33
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 7 disputes with force begun 1992 to 2014"

  transnistria:
    between: [RUS, MDA]
    over: "troops in Transnistria"
    since: 1992-01-01
    severity: 1.08
    delimited: true
    tension: 0.3
    first_initiates: true
    source: >-
      states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014; judgement: Moldova has not sought it by force
      since 1992

  crimea-donbas:
    between: [RUS, UKR]
    over: "Crimea (2014), Donbas, four regions (2022)"
    since: 2014-02-01
    severity: 3.24
    delimited: true
    tension: 0.4
    source: "states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014"

  belarus-ukraine:
    between: [BLR, UKR]
    over: "Russian use of its land"
    since: 2022-02-24
    severity: 0.54
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  vorukh:
    between: [KGZ, TJK]
    over: "undemarcated border, Vorukh, water"
    since: 1991-01-01
    until: 2025-03-13
    severity: 1.62
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 2 disputes with force begun 1992 to 2014"

  fergana-kyrgyz-uzbek:
    between: [KGZ, UZB]
    over: "Fergana border, Kempir-Abad"
    since: 1991-01-01
    until: 2023-01-31
    severity: 2.7
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 4 disputes with force begun 1992 to 2014"

  fergana-tajik-uzbek:
    between: [TJK, UZB]
    over: "mines, Rogun dam"
    since: 1998-01-01
    until: 2018-12-31
    severity: 3.24
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014"

  afghan-border:
    between: [AFG, TJK]
    over: "Taliban rule, refugees"
    since: 1996-01-01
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
    severity: 1.08
    delimited: true
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014"

  caspian-field:
    between: [AZE, TKM]
    over: "Caspian field"
    since: 1994-01-01
    until: 2021-12-31
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  uzbek-turkmen-border:
    between: [UZB, TKM]
    over: "border"
    since: 1992-01-01
    until: 2004-12-31
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  kazakh-chinese-border:
    between: [KAZ, CHN]
    over: "border settled"
    since: 1992-01-01
    until: 1999-12-31
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  kyrgyz-chinese-border:
    between: [KGZ, CHN]
    over: "border"
    since: 1991-01-01
    until: 2009-12-31
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"

  pamir-border:
    between: [TJK, CHN]
    over: "Pamir border"
    since: 1991-01-01
    until: 2011-12-31
    severity: 0.54
    delimited: false
    tension: 0.3
    source: "states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014"
