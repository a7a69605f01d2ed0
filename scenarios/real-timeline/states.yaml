# yaml-language-server: $schema=../scenario.schema.json
# Written by `python -m assets.recipe.coding` from record/ and coding.yaml (explained in CODING.md). Do not edit by hand:
# change the rule. Populations, GDP and forces are measured; the rest is coded.

states:

  RUS:
    name: "Russia"
    capital: {name: "Moscow", at: [37.6064, 55.6256]}
    neighbours: [BLR, KAZ, AZE, GEO, UKR, CHN]
    great_power: true
    playable: true
    population:  # World Bank
      1992-05-15: 148538197
      2002-01-01: 145306497
      2010-01-01: 142849468
      2022-01-01: 144236933
    gdp:  # World Bank, current USD
      1992-05-15: 460291000000
      2002-01-01: 345470000000
      2010-01-01: 1524917000000
      2022-01-01: 2266029000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 1900000
      2002-01-01: 988000
      2010-01-01: 1027000
      2022-01-01: 1190000
    democracy:
      1992-05-15: {value: 0.50, range: [0.45, 0.55], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.46, range: [0.41, 0.51], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.41, range: [0.36, 0.46], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.33, range: [0.28, 0.38], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.30, range: [0.26, 0.35], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.28, range: [0.23, 0.33], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.26, range: [0.21, 0.31], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.26, range: [0.21, 0.31], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.47, range: [0.35, 0.59], source: "base +0.62; armed conflict -0.15"}
      1994-01-01: {value: 0.35, range: [0.23, 0.47], source: "base +0.62; armed conflict -0.15; 1 fallen -0.12"}
      1997-01-01: {value: 0.20, range: [0.10, 0.32], source: "base +0.62; war -0.30; 1 fallen -0.12"}
      1999-04-01: {value: 0.20, range: [0.10, 0.32], source: "base +0.62; war -0.30; 1 fallen -0.12"}
      2002-01-01: {value: 0.32, range: [0.20, 0.44], source: "base +0.62; war -0.30"}
      2005-01-01: {value: 0.30, range: [0.18, 0.42], source: "base +0.62; wealth 2002 -0.02; war -0.30"}
      2008-01-01: {value: 0.45, range: [0.33, 0.57], source: "base +0.62; wealth 2002 -0.02; armed conflict -0.15"}
      2010-04-01: {value: 0.45, range: [0.33, 0.57], source: "base +0.62; wealth 2002 -0.02; armed conflict -0.15"}
      2012-06-01:
        value: 0.50
        range: [0.38, 0.62]
        source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05"
      2016-01-01:
        value: 0.50
        range: [0.38, 0.62]
        source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05"
      2020-01-01: {value: 0.55, range: [0.43, 0.67], source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15"}
      2022-01-01:
        value: 0.50
        range: [0.38, 0.62]
        source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05"
    readiness:
      1996-01-01: {value: 0.34, range: [0.24, 0.44], source: "military burden 1995: 3.78 % of GDP"}
      2001-01-01: {value: 0.32, range: [0.22, 0.42], source: "military burden 2000: 3.31 % of GDP"}
      2006-01-01: {value: 0.32, range: [0.22, 0.42], source: "military burden 2005: 3.33 % of GDP"}
      2011-01-01: {value: 0.33, range: [0.23, 0.43], source: "military burden 2010: 3.59 % of GDP"}
      2016-01-01: {value: 0.39, range: [0.29, 0.49], source: "military burden 2015: 4.87 % of GDP"}
    opinion:
      1992-05-15: {value: 0.60, range: [0.45, 0.75], source: "judgement: no poll"}
      2016-01-01: {value: 0.59, range: [0.44, 0.74], source: "polls: approve of (RUS 2014) 0.59; approve of (RUS 2015) 0.58"}
      2020-01-01: {value: 0.51, range: [0.36, 0.66], source: "polls: approve of (RUS 2016) 0.52; approve of (RUS 2017) 0.51"}

  ARM:
    name: "Armenia"
    capital: {name: "Yerevan", at: [44.5126, 40.1777]}
    neighbours: [AZE, GEO, TUR, IRN]
    playable: true
    engaged: 0.5  # judgement: Karabakh war
    population:  # World Bank
      1992-05-15: 3571861
      2002-01-01: 3199800
      2010-01-01: 3044800
      2022-01-01: 2969200
    gdp:  # World Bank, current USD
      1992-05-15: 1273000000
      2002-01-01: 2376000000
      2010-01-01: 9260000000
      2022-01-01: 19513000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 20000
      2002-01-01: 44000
      2010-01-01: 47000
      2022-01-01: 43000
    democracy:
      1992-05-15: {value: 0.61, range: [0.56, 0.67], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.42, range: [0.37, 0.47], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.41, range: [0.36, 0.46], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.34, range: [0.29, 0.39], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.32, range: [0.27, 0.37], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.35, range: [0.30, 0.40], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.35, range: [0.30, 0.40], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.78, range: [0.73, 0.83], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.65, range: [0.60, 0.70], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.62, range: [0.57, 0.67], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 1992 -0.14"}
      1994-01-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 1992 -0.14"}
      1997-01-01: {value: 0.43, range: [0.31, 0.55], source: "base +0.62; wealth 1992 -0.14; 1 protest -0.05"}
      1999-04-01: {value: 0.31, range: [0.19, 0.43], source: "base +0.62; wealth 1992 -0.14; 1 fallen -0.12; 1 protest -0.05"}
      2002-01-01: {value: 0.26, range: [0.14, 0.38], source: "base +0.62; wealth 1992 -0.14; 1 fallen -0.12; 2 protest -0.10"}
      2005-01-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 2002 -0.09; 1 protest -0.05"}
      2008-01-01: {value: 0.53, range: [0.41, 0.65], source: "base +0.62; wealth 2002 -0.09"}
      2010-04-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 2002 -0.09; 1 protest -0.05"}
      2012-06-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; 1 protest -0.05"}
      2016-01-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; 1 protest -0.05"}
      2020-01-01: {value: 0.33, range: [0.21, 0.45], source: "base +0.62; 2 fallen -0.24; 1 protest -0.05"}
    readiness:
      1996-01-01: {value: 0.35, range: [0.25, 0.45], source: "military burden 1995: 4.06 % of GDP"}
      2001-01-01: {value: 0.33, range: [0.23, 0.43], source: "military burden 2000: 3.56 % of GDP"}
      2006-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 2005: 2.87 % of GDP"}
      2011-01-01: {value: 0.36, range: [0.26, 0.46], source: "military burden 2010: 4.27 % of GDP"}
    opinion:
      1992-05-15: {value: 0.70, range: [0.55, 0.85], source: "judgement: war with Azerbaijan under way; no poll"}
      2009-01-01: {value: 0.72, range: [0.57, 0.87], source: "polls: ties with Russia (ARM russia) 0.72"}
      2014-01-01: {value: 0.75, range: [0.60, 0.90], source: "polls: main friend (2013) 0.75"}
      2016-01-01: {value: 0.55, range: [0.40, 0.70], source: "polls: main friend (2015) 0.68; approve of (ARM 2015) 0.42"}
      2018-01-01:
        value: 0.41
        range: [0.26, 0.56]
        source: >-
          polls: main friend (2017) 0.57; does the CSTO (yes) 0.27; would the CSTO (yes) 0.33; is Russia an ally (yes) 0.53;
          approve of (ARM 2017) 0.38

  BLR:
    name: "Belarus"
    capital: {name: "Minsk", at: [27.5618, 53.9025]}
    neighbours: [RUS, UKR]
    playable: true
    population:  # World Bank
      1992-05-15: 10216470
      2002-01-01: 9865548
      2010-01-01: 9483836
      2022-01-01: 9228071
    gdp:  # World Bank, current USD
      1992-05-15: 9200000000
      2002-01-01: 14595000000
      2010-01-01: 57232000000
      2022-01-01: 73775000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 102000
      2002-01-01: 80000
      2010-01-01: 73000
      2022-01-01: 48000
    democracy:
      1992-05-15: {value: 0.56, range: [0.51, 0.61], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.44, range: [0.39, 0.49], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.30, range: [0.25, 0.35], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.23, range: [0.18, 0.28], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.22, range: [0.17, 0.27], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.26, range: [0.21, 0.31], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.54, range: [0.42, 0.66], source: "base +0.62; wealth 1992 -0.08"}
      1994-01-01: {value: 0.54, range: [0.42, 0.66], source: "base +0.62; wealth 1992 -0.08"}
      1997-01-01: {value: 0.49, range: [0.37, 0.61], source: "base +0.62; wealth 1992 -0.08; 1 protest -0.05"}
      2002-01-01: {value: 0.49, range: [0.37, 0.61], source: "base +0.62; wealth 1992 -0.08; 1 protest -0.05"}
      2005-01-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 2002 -0.05"}
      2008-01-01: {value: 0.52, range: [0.40, 0.64], source: "base +0.62; wealth 2002 -0.05; 1 protest -0.05"}
      2010-04-01: {value: 0.52, range: [0.40, 0.64], source: "base +0.62; wealth 2002 -0.05; 1 protest -0.05"}
      2012-06-01: {value: 0.62, range: [0.50, 0.74], source: "base +0.62; wealth 2010 +0.05; 1 protest -0.05"}
      2020-01-01: {value: 0.62, range: [0.50, 0.74], source: "base +0.62; wealth 2010 +0.05; 1 protest -0.05"}
      2022-01-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 2010 +0.05; 2 protest -0.10"}
    readiness:
      1996-01-01: {value: 0.23, range: [0.13, 0.33], source: "military burden 1995: 1.7 % of GDP"}
      2001-01-01: {value: 0.22, range: [0.12, 0.32], source: "military burden 2000: 1.35 % of GDP"}
      2006-01-01: {value: 0.23, range: [0.12, 0.33], source: "military burden 2005: 1.5 % of GDP"}
      2011-01-01: {value: 0.22, range: [0.12, 0.32], source: "military burden 2010: 1.34 % of GDP"}
      2016-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 2015: 1.14 % of GDP"}
    opinion:
      1992-05-15:
        value: 0.45
        range: [0.30, 0.60]
        source: "judgement: neutrality stood in the declaration of sovereignty of 1990; no poll"
      2009-01-01:
        value: 0.49
        range: [0.34, 0.64]
        source: "polls: referendum on union (2007-09 for) 0.42; referendum on union (2008-12 for) 0.57"
      2014-01-01:
        value: 0.41
        range: [0.26, 0.56]
        source: "polls: referendum on union (2012-12 for) 0.38; join the EU (2013-12 russia) 0.45"
      2016-01-01:
        value: 0.53
        range: [0.38, 0.68]
        source: "polls: join the EU (2014-03 russia) 0.61; approve of (BLR 2015) 0.45"
      2020-01-01: {value: 0.47, range: [0.32, 0.62], source: "polls: approve of (BLR 2016) 0.47"}

  KAZ:
    name: "Kazakhstan"
    capital: {name: "Astana", at: [71.4677, 51.116]}
    neighbours: [RUS, KGZ, UZB, TKM, CHN]
    playable: true
    population:  # World Bank
      1992-05-15: 17332625
      2002-01-01: 15656677
      2010-01-01: 16836810
      2022-01-01: 20034609
    gdp:  # World Bank, current USD
      1992-05-15: 24917000000
      2002-01-01: 24637000000
      2010-01-01: 148047000000
      2022-01-01: 225496000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 40000
      2002-01-01: 60000
      2010-01-01: 49000
      2022-01-01: 39000
    democracy:
      1992-05-15: {value: 0.30, range: [0.25, 0.35], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.28, range: [0.23, 0.33], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.27, range: [0.22, 0.32], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.25, range: [0.20, 0.30], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.23, range: [0.18, 0.28], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.24, range: [0.20, 0.29], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.27, range: [0.22, 0.32], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 1992 -0.05"}
      2002-01-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 1992 -0.05"}
      2005-01-01: {value: 0.58, range: [0.46, 0.70], source: "base +0.62; wealth 2002 -0.04"}
      2010-04-01: {value: 0.58, range: [0.46, 0.70], source: "base +0.62; wealth 2002 -0.04"}
      2012-06-01: {value: 0.64, range: [0.52, 0.76], source: "base +0.62; wealth 2010 +0.07; 1 protest -0.05"}
      2020-01-01: {value: 0.64, range: [0.52, 0.76], source: "base +0.62; wealth 2010 +0.07; 1 protest -0.05"}
      2022-01-01: {value: 0.59, range: [0.47, 0.71], source: "base +0.62; wealth 2010 +0.07; 2 protest -0.10"}
    readiness:
      2001-01-01: {value: 0.19, range: [0.09, 0.29], source: "military burden 2000: 0.78 % of GDP"}
      2006-01-01: {value: 0.20, range: [0.10, 0.30], source: "military burden 2005: 1.04 % of GDP"}
      2011-01-01: {value: 0.20, range: [0.10, 0.30], source: "military burden 2010: 1.01 % of GDP"}
      2016-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 2015: 1.11 % of GDP"}
    opinion:
      1992-05-15: {value: 0.60, range: [0.45, 0.75], source: "judgement: no poll"}
      2013-01-01: {value: 0.67, range: [0.52, 0.82], source: "polls: Russia plays (KAZ) 0.67"}
      2016-01-01: {value: 0.61, range: [0.46, 0.77], source: "polls: approve of (KAZ 2014) 0.63; approve of (KAZ 2015) 0.60"}
      2020-01-01: {value: 0.55, range: [0.40, 0.70], source: "polls: approve of (KAZ 2016) 0.56; support for staying (stay) 0.55"}

  KGZ:
    name: "Kyrgyzstan"
    capital: {name: "Bishkek", at: [74.6037, 42.8761]}
    neighbours: [KAZ, TJK, UZB, CHN]
    playable: true
    population:  # World Bank
      1992-05-15: 4515400
      2002-01-01: 4990704
      2010-01-01: 5467059
      2022-01-01: 6975220
    gdp:  # World Bank, current USD
      1992-05-15: 2317000000
      2002-01-01: 1606000000
      2010-01-01: 4794000000
      2022-01-01: 12135000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 12000
      2002-01-01: 11000
      2010-01-01: 11000
      2022-01-01: 11000
    democracy:
      1992-05-15: {value: 0.35, range: [0.30, 0.40], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.29, range: [0.24, 0.34], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.29, range: [0.24, 0.34], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.28, range: [0.23, 0.33], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.30, range: [0.26, 0.35], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.46, range: [0.41, 0.51], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.45, range: [0.40, 0.50], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.39, range: [0.34, 0.44], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.38, range: [0.33, 0.43], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.33, range: [0.28, 0.38], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.50, range: [0.38, 0.62], source: "base +0.62; wealth 1992 -0.12"}
      2002-01-01: {value: 0.50, range: [0.38, 0.62], source: "base +0.62; wealth 1992 -0.12"}
      2005-01-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2002 -0.15; 1 protest -0.05"}
      2008-01-01: {value: 0.30, range: [0.18, 0.42], source: "base +0.62; wealth 2002 -0.15; 1 fallen -0.12; 1 protest -0.05"}
      2010-04-01: {value: 0.35, range: [0.23, 0.47], source: "base +0.62; wealth 2002 -0.15; 1 fallen -0.12"}
      2012-06-01: {value: 0.37, range: [0.25, 0.49], source: "base +0.62; wealth 2010 -0.08; 1 fallen -0.12; 1 protest -0.05"}
      2016-01-01: {value: 0.37, range: [0.25, 0.49], source: "base +0.62; wealth 2010 -0.08; 1 fallen -0.12; 1 protest -0.05"}
      2020-01-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2010 -0.08; 1 fallen -0.12"}
      2022-01-01:
        value: 0.15
        range: [0.10, 0.27]
        source: "base +0.62; wealth 2010 -0.08; armed conflict -0.15; 2 fallen -0.24"
    readiness:
      1996-01-01: {value: 0.24, range: [0.14, 0.34], source: "military burden 1995: 1.79 % of GDP"}
      2001-01-01: {value: 0.24, range: [0.14, 0.34], source: "military burden 2000: 1.88 % of GDP"}
      2006-01-01: {value: 0.23, range: [0.13, 0.33], source: "military burden 2005: 1.61 % of GDP"}
      2011-01-01: {value: 0.23, range: [0.13, 0.33], source: "military burden 2010: 1.61 % of GDP"}
      2016-01-01: {value: 0.24, range: [0.14, 0.34], source: "military burden 2015: 1.75 % of GDP"}
    opinion:
      1992-05-15: {value: 0.60, range: [0.45, 0.75], source: "judgement: no poll"}
      2009-01-01: {value: 0.57, range: [0.42, 0.72], source: "polls: ties with Russia (KGZ russia) 0.57"}
      2013-01-01: {value: 0.66, range: [0.51, 0.81], source: "polls: Russia plays (KGZ) 0.81; approve of (KGZ 2012) 0.50"}
      2016-01-01: {value: 0.51, range: [0.36, 0.66], source: "polls: approve of (KGZ 2014) 0.38; approve of (KGZ 2015) 0.65"}
      2020-01-01: {value: 0.61, range: [0.46, 0.77], source: "polls: approve of (KGZ 2016) 0.61; approve of (KGZ 2017) 0.62"}

  TJK:
    name: "Tajikistan"
    capital: {name: "Dushanbe", at: [68.7864, 38.5763]}
    neighbours: [KGZ, UZB, AFG, CHN]
    playable: true
    engaged: 0.6  # judgement: civil war
    population:  # World Bank
      1992-05-15: 5649400
      2002-01-01: 6531669
      2010-01-01: 7652141
      2022-01-01: 10182222
    gdp:  # World Bank, current USD
      1992-05-15: 1909000000
      2002-01-01: 1221000000
      2010-01-01: 5642000000
      2022-01-01: 10714000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 3000
      2002-01-01: 6000
      2010-01-01: 9000
      2022-01-01: 9000
    democracy:
      1992-05-15: {value: 0.28, range: [0.23, 0.33], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.25, range: [0.20, 0.30], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.23, range: [0.18, 0.28], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.23, range: [0.18, 0.28], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.18, range: [0.10, 0.30], source: "base +0.62; wealth 1992 -0.14; war -0.30"}
      1994-01-01: {value: 0.10, range: [0.10, 0.22], source: "base +0.62; wealth 1992 -0.14; war -0.30; 1 fallen -0.12"}
      1999-04-01: {value: 0.10, range: [0.10, 0.22], source: "base +0.62; wealth 1992 -0.14; war -0.30; 1 fallen -0.12"}
      2002-01-01:
        value: 0.21
        range: [0.10, 0.33]
        source: "base +0.62; wealth 1992 -0.14; armed conflict -0.15; 1 fallen -0.12"
      2005-01-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2002 -0.18"}
      2010-04-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2002 -0.18"}
      2012-06-01: {value: 0.38, range: [0.26, 0.50], source: "base +0.62; wealth 2010 -0.09; armed conflict -0.15"}
      2016-01-01: {value: 0.41, range: [0.29, 0.53], source: "base +0.62; wealth 2010 -0.09; 1 fallen -0.12"}
      2020-01-01:
        value: 0.26
        range: [0.14, 0.38]
        source: "base +0.62; wealth 2010 -0.09; armed conflict -0.15; 1 fallen -0.12"
      2022-01-01:
        value: 0.33
        range: [0.21, 0.45]
        source: "base +0.62; wealth 2010 -0.09; armed conflict -0.15; 1 protest -0.05"
    readiness:
      1996-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 1995: 1.1 % of GDP"}
      2001-01-01: {value: 0.18, range: [0.08, 0.28], source: "military burden 2000: 0.6 % of GDP"}
      2006-01-01: {value: 0.18, range: [0.08, 0.28], source: "military burden 2000: 0.6 % of GDP"}
      2011-01-01: {value: 0.20, range: [0.10, 0.30], source: "military burden 2010: 0.95 % of GDP"}
      2016-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 2015: 1.28 % of GDP"}
    opinion:
      1992-05-15: {value: 0.55, range: [0.40, 0.70], source: "judgement: civil war; Russia's division takes a side"}
      2016-01-01:
        value: 0.56
        range: [0.41, 0.71]
        source: "polls: confidence in Putin (join) 0.60; approve of (TJK 2014) 0.54; approve of (TJK 2015) 0.54"

  UZB:
    name: "Uzbekistan"
    capital: {name: "Tashkent", at: [69.2787, 41.3123]}
    neighbours: [KAZ, KGZ, TJK, TKM, AFG]
    playable: true
    troops_at_home: 2012-09-10  # concept of foreign policy of 2012: no troops abroad (background, confidence high)
    population:  # World Bank
      1992-05-15: 21485090
      2002-01-01: 25399980
      2010-01-01: 28385506
      2022-01-01: 34938955
    gdp:  # World Bank, current USD
      1992-05-15: 12941000000
      2002-01-01: 9688000000
      2010-01-01: 49766000000
      2022-01-01: 81141000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 40000
      2002-01-01: 52000
      2010-01-01: 67000
      2022-01-01: 48000
    democracy:
      1992-05-15: {value: 0.20, range: [0.15, 0.25], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.20, range: [0.15, 0.26], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.52, range: [0.40, 0.64], source: "base +0.62; wealth 1992 -0.10"}
      1999-04-01: {value: 0.52, range: [0.40, 0.64], source: "base +0.62; wealth 1992 -0.10"}
      2002-01-01: {value: 0.37, range: [0.25, 0.49], source: "base +0.62; wealth 1992 -0.10; armed conflict -0.15"}
      2005-01-01: {value: 0.34, range: [0.22, 0.46], source: "base +0.62; wealth 2002 -0.13; armed conflict -0.15"}
      2008-01-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2002 -0.13; 1 protest -0.05"}
      2010-04-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2002 -0.13; 1 protest -0.05"}
      2012-06-01: {value: 0.59, range: [0.47, 0.71], source: "base +0.62; wealth 2010 -0.03"}
    readiness:
      1996-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 1995: 1.11 % of GDP"}
      2001-01-01: {value: 0.21, range: [0.11, 0.31], source: "military burden 2000: 1.15 % of GDP"}
      2006-01-01: {value: 0.18, range: [0.08, 0.28], source: "military burden 2003: 0.54 % of GDP"}
      2016-01-01: {value: 0.18, range: [0.08, 0.28], source: "military burden 2003: 0.54 % of GDP"}
      2020-01-01: {value: 0.33, range: [0.23, 0.43], source: "military burden 2018: 3.56 % of GDP"}
    opinion:
      1992-05-15: {value: 0.45, range: [0.30, 0.60], source: "judgement: no poll; a regional power with doubts of its own"}
      2016-01-01: {value: 0.51, range: [0.36, 0.66], source: "polls: approve of (UZB 2014) 0.51"}

  AZE:
    name: "Azerbaijan"
    capital: {name: "Baku", at: [49.8328, 40.3756]}
    neighbours: [RUS, ARM, GEO, TUR, IRN]
    playable: true
    engaged: 0.5  # judgement: Karabakh war
    population:  # World Bank
      1992-05-15: 7382050
      2002-01-01: 8171950
      2010-01-01: 9054332
      2022-01-01: 10141756
    gdp:  # World Bank, current USD
      1992-05-15: 445000000
      2002-01-01: 6236000000
      2010-01-01: 52909000000
      2022-01-01: 78807000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 43000
      2002-01-01: 72000
      2010-01-01: 67000
      2022-01-01: 64000
    democracy:
      1992-05-15: {value: 0.36, range: [0.31, 0.41], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.25, range: [0.20, 0.30], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.22, range: [0.17, 0.27], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.20, range: [0.15, 0.25], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.19, range: [0.14, 0.24], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.18, range: [0.14, 0.23], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.10, range: [0.10, 0.22], source: "base +0.62; wealth 1992 -0.25; war -0.30; 1 fallen -0.12"}
      1999-04-01:
        value: 0.10
        range: [0.10, 0.22]
        source: "base +0.62; wealth 1992 -0.25; armed conflict -0.15; 3 fallen -0.24"
      2002-01-01: {value: 0.37, range: [0.25, 0.49], source: "base +0.62; wealth 1992 -0.25"}
      2005-01-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 2002 -0.09; 1 protest -0.05"}
      2008-01-01:
        value: 0.28
        range: [0.16, 0.40]
        source: "base +0.62; wealth 2002 -0.09; armed conflict -0.15; 2 protest -0.10"
      2010-04-01:
        value: 0.33
        range: [0.21, 0.45]
        source: "base +0.62; wealth 2002 -0.09; armed conflict -0.15; 1 protest -0.05"
      2012-06-01: {value: 0.66, range: [0.54, 0.78], source: "base +0.62; wealth 2010 +0.04"}
      2016-01-01: {value: 0.51, range: [0.39, 0.63], source: "base +0.62; wealth 2010 +0.04; armed conflict -0.15"}
      2020-01-01: {value: 0.51, range: [0.39, 0.63], source: "base +0.62; wealth 2010 +0.04; armed conflict -0.15"}
      2022-01-01: {value: 0.36, range: [0.24, 0.48], source: "base +0.62; wealth 2010 +0.04; war -0.30"}
    readiness:
      1996-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 1995: 2.74 % of GDP"}
      2001-01-01: {value: 0.26, range: [0.16, 0.36], source: "military burden 2000: 2.27 % of GDP"}
      2006-01-01: {value: 0.27, range: [0.17, 0.36], source: "military burden 2005: 2.3 % of GDP"}
      2011-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 2010: 2.79 % of GDP"}
      2016-01-01: {value: 0.42, range: [0.32, 0.52], source: "military burden 2015: 5.46 % of GDP"}
    opinion:
      value: 0.25
      range: [0.10, 0.40]
      source: "judgement: Russian arms in Armenia; more benefit than harm from the end of the USSR (2013)"

  GEO:
    name: "Georgia"
    capital: {name: "Tbilisi", at: [44.8014, 41.6935]}
    neighbours: [RUS, ARM, AZE, TUR]
    playable: true
    engaged: 0.4  # judgement: South Ossetia and then Abkhazia
    population:  # World Bank
      1992-05-15: 4873500
      2002-01-01: 3978515
      2010-01-01: 3786695
      2022-01-01: 3712502
    gdp:  # World Bank, current USD
      1992-05-15: 3730000000
      2002-01-01: 3396000000
      2010-01-01: 12427000000
      2022-01-01: 24985000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 25000
      2002-01-01: 18000
      2010-01-01: 21000
      2022-01-01: 21000
    democracy:
      1992-05-15: {value: 0.26, range: [0.21, 0.31], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.38, range: [0.33, 0.43], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.37, range: [0.32, 0.42], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.55, range: [0.50, 0.60], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.50, range: [0.45, 0.55], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.52, range: [0.47, 0.57], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.68, range: [0.63, 0.73], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.62, range: [0.57, 0.67], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.61, range: [0.56, 0.66], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.48, range: [0.43, 0.53], source: "V-Dem polyarchy"}
    stability:
      1992-05-15:
        value: 0.26
        range: [0.14, 0.38]
        source: "base +0.62; wealth 1992 -0.09; armed conflict -0.15; 1 fallen -0.12"
      1994-01-01: {value: 0.11, range: [0.10, 0.23], source: "base +0.62; wealth 1992 -0.09; war -0.30; 1 fallen -0.12"}
      1997-01-01: {value: 0.29, range: [0.17, 0.41], source: "base +0.62; wealth 1992 -0.09; 2 fallen -0.24"}
      1999-04-01: {value: 0.29, range: [0.17, 0.41], source: "base +0.62; wealth 1992 -0.09; 2 fallen -0.24"}
      2002-01-01: {value: 0.41, range: [0.29, 0.53], source: "base +0.62; wealth 1992 -0.09; 1 fallen -0.12"}
      2005-01-01:
        value: 0.27
        range: [0.15, 0.39]
        source: "base +0.62; wealth 2002 -0.08; armed conflict -0.15; 1 fallen -0.12"
      2008-01-01: {value: 0.37, range: [0.25, 0.49], source: "base +0.62; wealth 2002 -0.08; 1 fallen -0.12; 1 protest -0.05"}
      2010-04-01:
        value: 0.22
        range: [0.10, 0.34]
        source: "base +0.62; wealth 2002 -0.08; armed conflict -0.15; 1 fallen -0.12; 1 protest -0.05"
      2012-06-01: {value: 0.46, range: [0.34, 0.58], source: "base +0.62; wealth 2010 +0.01; 1 fallen -0.12; 1 protest -0.05"}
      2016-01-01: {value: 0.63, range: [0.51, 0.75], source: "base +0.62; wealth 2010 +0.01"}
      2020-01-01: {value: 0.58, range: [0.46, 0.70], source: "base +0.62; wealth 2010 +0.01; 1 protest -0.05"}
    readiness:
      2001-01-01: {value: 0.18, range: [0.08, 0.28], source: "military burden 2000: 0.62 % of GDP"}
      2006-01-01: {value: 0.32, range: [0.22, 0.42], source: "military burden 2005: 3.34 % of GDP"}
      2011-01-01: {value: 0.34, range: [0.24, 0.44], source: "military burden 2010: 3.71 % of GDP"}
      2016-01-01: {value: 0.25, range: [0.15, 0.35], source: "military burden 2015: 2 % of GDP"}
    opinion:
      1992-05-15: {value: 0.30, range: [0.15, 0.45], source: "judgement: war over Abkhazia with Russian help to the other side"}
      2009-01-01: {value: 0.25, range: [0.10, 0.40], source: "polls: ties with Russia (GEO russia) 0.25"}
      2016-01-01: {value: 0.17, range: [0.02, 0.32], source: "polls: support joining (2015 eaeu) 0.17"}

  TKM:
    name: "Turkmenistan"
    capital: {name: "Ashgabat", at: [58.2359, 37.9378]}
    neighbours: [KAZ, UZB, AFG, IRN]
    neutral: true
    population:  # World Bank
      1992-05-15: 3944689
      2002-01-01: 4769465
      2010-01-01: 5564356
      2022-01-01: 7230193
    gdp:  # World Bank, current USD
      1992-05-15: 3200000000
      2002-01-01: 4462000000
      2010-01-01: 22583000000
      2022-01-01: 56543000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 28000
      2002-01-01: 18000
      2010-01-01: 22000
      2022-01-01: 37000
    democracy:
      1992-05-15: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.15, range: [0.10, 0.20], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.07, range: [0.02, 0.12], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.07, range: [0.02, 0.12], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.14, range: [0.09, 0.19], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.14, range: [0.09, 0.19], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.15, range: [0.10, 0.20], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.53, range: [0.41, 0.65], source: "base +0.62; wealth 1992 -0.09"}
      2002-01-01: {value: 0.53, range: [0.41, 0.65], source: "base +0.62; wealth 1992 -0.09"}
      2005-01-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2002 -0.08; 1 fallen -0.12"}
      2008-01-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2002 -0.08; 1 fallen -0.12"}
      2010-04-01: {value: 0.54, range: [0.42, 0.66], source: "base +0.62; wealth 2002 -0.08"}
      2012-06-01: {value: 0.64, range: [0.52, 0.76], source: "base +0.62; wealth 2010 +0.02"}
    readiness: {value: 0.20, range: [0.10, 0.30], source: "judgement: spending is known for two years only"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}

  UKR:
    name: "Ukraine"
    capital: {name: "Kyiv", at: [30.5241, 50.45]}
    neighbours: [RUS, BLR, MDA]
    population:  # World Bank
      1992-05-15: 52323671
      2002-01-01: 48677281
      2010-01-01: 46456003
      2022-01-01: 41048766
    gdp:  # World Bank, current USD
      1992-05-15: 73906000000
      2002-01-01: 43956000000
      2010-01-01: 141209000000
      2022-01-01: 161990000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 438000
      2002-01-01: 302000
      2010-01-01: 130000
      2022-01-01: 688000
    democracy:
      1992-05-15: {value: 0.53, range: [0.48, 0.58], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.55, range: [0.50, 0.60], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.38, range: [0.33, 0.43], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.39, range: [0.34, 0.44], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.61, range: [0.56, 0.66], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.48, range: [0.43, 0.53], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.43, range: [0.38, 0.48], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.55, range: [0.50, 0.60], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.39, range: [0.34, 0.44], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 1992 -0.05"}
      2002-01-01: {value: 0.57, range: [0.45, 0.69], source: "base +0.62; wealth 1992 -0.05"}
      2005-01-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2002 -0.08; 1 fallen -0.12"}
      2010-04-01: {value: 0.42, range: [0.30, 0.54], source: "base +0.62; wealth 2002 -0.08; 1 fallen -0.12"}
      2012-06-01: {value: 0.62, range: [0.50, 0.74], source: "base +0.62"}
      2016-01-01: {value: 0.20, range: [0.10, 0.32], source: "base +0.62; war -0.30; 1 fallen -0.12"}
      2020-01-01: {value: 0.35, range: [0.23, 0.47], source: "base +0.62; armed conflict -0.15; 1 fallen -0.12"}
      2022-01-01: {value: 0.47, range: [0.35, 0.59], source: "base +0.62; armed conflict -0.15"}
    readiness:
      1996-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 1995: 2.73 % of GDP"}
      2001-01-01: {value: 0.33, range: [0.23, 0.43], source: "military burden 2000: 3.51 % of GDP"}
      2006-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 2005: 2.79 % of GDP"}
      2011-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 2010: 2.74 % of GDP"}
      2016-01-01: {value: 0.34, range: [0.24, 0.44], source: "military burden 2015: 3.85 % of GDP"}
    opinion:
      2006-06-01: {value: 0.35, range: [0.20, 0.50], source: "polls: orientation (with_russia_cis) 0.35"}
      2012-06-01: {value: 0.26, range: [0.11, 0.41], source: "polls: best security option (2012-04 union_with_russia) 0.26"}
      2016-01-01: {value: 0.08, range: [0.00, 0.23], source: "polls: best security option (2015 union_with_russia) 0.08"}

  MDA:
    name: "Moldova"
    capital: {name: "Chisinau", at: [28.8323, 47.0245]}
    neighbours: [UKR]
    neutral: true
    engaged: 0.3  # judgement: Transnistria
    population:  # World Bank
      1992-05-15: 2980965
      2002-01-01: 2911385
      2010-01-01: 2862354
      2022-01-01: 2528654
    gdp:  # World Bank, current USD
      1992-05-15: 2320000000
      2002-01-01: 1662000000
      2010-01-01: 6975000000
      2022-01-01: 14510000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 9000
      2002-01-01: 7000
      2010-01-01: 6000
      2022-01-01: 5000
    democracy:
      1992-05-15: {value: 0.50, range: [0.45, 0.55], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.59, range: [0.54, 0.64], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.57, range: [0.52, 0.62], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.50, range: [0.45, 0.55], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.43, range: [0.38, 0.48], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.66, range: [0.61, 0.71], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.53, range: [0.48, 0.58], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.65, range: [0.60, 0.70], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.76, range: [0.71, 0.81], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.63, range: [0.58, 0.68], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.38, range: [0.26, 0.50], source: "base +0.62; wealth 1992 -0.09; armed conflict -0.15"}
      1994-01-01: {value: 0.38, range: [0.26, 0.50], source: "base +0.62; wealth 1992 -0.09; armed conflict -0.15"}
      1997-01-01: {value: 0.53, range: [0.41, 0.65], source: "base +0.62; wealth 1992 -0.09"}
      2002-01-01: {value: 0.53, range: [0.41, 0.65], source: "base +0.62; wealth 1992 -0.09"}
      2005-01-01: {value: 0.51, range: [0.39, 0.63], source: "base +0.62; wealth 2002 -0.11"}
      2008-01-01: {value: 0.51, range: [0.39, 0.63], source: "base +0.62; wealth 2002 -0.11"}
      2010-04-01: {value: 0.46, range: [0.34, 0.58], source: "base +0.62; wealth 2002 -0.11; 1 protest -0.05"}
      2012-06-01: {value: 0.56, range: [0.44, 0.68], source: "base +0.62; wealth 2010 -0.01; 1 protest -0.05"}
      2016-01-01: {value: 0.56, range: [0.44, 0.68], source: "base +0.62; wealth 2010 -0.01; 1 protest -0.05"}
      2020-01-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2010 -0.01; 1 fallen -0.12; 1 protest -0.05"}
      2022-01-01: {value: 0.49, range: [0.37, 0.61], source: "base +0.62; wealth 2010 -0.01; 1 fallen -0.12"}
    readiness:
      1996-01-01: {value: 0.20, range: [0.10, 0.30], source: "military burden 1995: 0.93 % of GDP"}
      2001-01-01: {value: 0.17, range: [0.07, 0.27], source: "military burden 2000: 0.39 % of GDP"}
      2006-01-01: {value: 0.17, range: [0.07, 0.27], source: "military burden 2005: 0.4 % of GDP"}
      2011-01-01: {value: 0.16, range: [0.06, 0.26], source: "military burden 2010: 0.26 % of GDP"}
    opinion: {value: 0.33, range: [0.18, 0.48], source: "polls: EU or Eurasian (eurasian) 0.33"}

  AFG:
    name: "Afghanistan"
    capital: {name: "Kabul", at: [69.1849, 34.5266]}
    neighbours: [TJK, UZB, TKM, CHN, IRN]
    engaged: 0.7  # judgement: civil war
    population:  # World Bank
      1992-05-15: 13278974
      2002-01-01: 21378117
      2010-01-01: 28284089
      2022-01-01: 40578842
    gdp:  # World Bank, current USD
      1992-05-15: {value: 3000000000, range: [1500000000, 6000000000], source: "judgement: no figure in the record"}
      2002-01-01: 3826000000
      2010-01-01: 15857000000
      2022-01-01: 14502000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 45000
      2002-01-01: 50000
      2010-01-01: 94000
      2022-01-01: 100000
    democracy:
      1992-05-15: {value: 0.10, range: [0.05, 0.15], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.08, range: [0.03, 0.13], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.07, range: [0.02, 0.12], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.38, range: [0.33, 0.43], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.36, range: [0.31, 0.41], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.34, range: [0.29, 0.39], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.34, range: [0.29, 0.39], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.08, range: [0.03, 0.13], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.20, range: [0.10, 0.32], source: "base +0.62; war -0.30; 1 fallen -0.12"}
      1997-01-01: {value: 0.20, range: [0.10, 0.32], source: "base +0.62; war -0.30; 1 fallen -0.12"}
      1999-04-01: {value: 0.32, range: [0.20, 0.44], source: "base +0.62; war -0.30"}
      2002-01-01: {value: 0.32, range: [0.20, 0.44], source: "base +0.62; war -0.30"}
      2005-01-01: {value: 0.29, range: [0.17, 0.41], source: "base +0.62; wealth 2002 -0.18; armed conflict -0.15"}
      2008-01-01: {value: 0.14, range: [0.10, 0.26], source: "base +0.62; wealth 2002 -0.18; war -0.30"}
      2010-04-01: {value: 0.14, range: [0.10, 0.26], source: "base +0.62; wealth 2002 -0.18; war -0.30"}
      2012-06-01: {value: 0.21, range: [0.10, 0.33], source: "base +0.62; wealth 2010 -0.11; war -0.30"}
    readiness:
      2006-01-01: {value: 0.25, range: [0.15, 0.35], source: "military burden 2005: 1.99 % of GDP"}
      2011-01-01: {value: 0.25, range: [0.15, 0.35], source: "military burden 2010: 1.95 % of GDP"}
      2016-01-01: {value: 0.20, range: [0.10, 0.30], source: "military burden 2015: 0.99 % of GDP"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}

  TUR:
    name: "Turkey"
    capital: {name: "Ankara", at: [32.854, 39.9208]}
    neighbours: [ARM, AZE, GEO, IRN]
    engaged: 0.15  # judgement: Kurdish insurgency
    population:  # World Bank
      1992-05-15: 57990118
      2002-01-01: 67048795
      2010-01-01: 73142150
      2022-01-01: 84979913
    gdp:  # World Bank, current USD
      1992-05-15: 159105000000
      2002-01-01: 240249000000
      2010-01-01: 776967000000
      2022-01-01: 907118000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 704000
      2002-01-01: 515000
      2010-01-01: 511000
      2022-01-01: 355000
    democracy:
      1992-05-15: {value: 0.54, range: [0.49, 0.59], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.55, range: [0.50, 0.60], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.59, range: [0.54, 0.64], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.66, range: [0.61, 0.71], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.56, range: [0.51, 0.61], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.51, range: [0.46, 0.56], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.30, range: [0.26, 0.35], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.29, range: [0.24, 0.34], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.31, range: [0.19, 0.43], source: "base +0.62; wealth 1992 -0.01; war -0.30"}
      1997-01-01: {value: 0.31, range: [0.19, 0.43], source: "base +0.62; wealth 1992 -0.01; war -0.30"}
      1999-04-01: {value: 0.19, range: [0.10, 0.31], source: "base +0.62; wealth 1992 -0.01; war -0.30; 1 fallen -0.12"}
      2002-01-01: {value: 0.19, range: [0.10, 0.31], source: "base +0.62; wealth 1992 -0.01; war -0.30; 1 fallen -0.12"}
      2005-01-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 2002 +0.01; armed conflict -0.15"}
      2010-04-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 2002 +0.01; armed conflict -0.15"}
      2012-06-01: {value: 0.55, range: [0.43, 0.67], source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15"}
      2016-01-01:
        value: 0.50
        range: [0.38, 0.62]
        source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05"
      2020-01-01:
        value: 0.43
        range: [0.31, 0.55]
        source: "base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 fallen -0.12"
    readiness:
      1996-01-01: {value: 0.34, range: [0.24, 0.44], source: "military burden 1995: 3.9 % of GDP"}
      2001-01-01: {value: 0.33, range: [0.23, 0.43], source: "military burden 2000: 3.66 % of GDP"}
      2006-01-01: {value: 0.27, range: [0.17, 0.37], source: "military burden 2005: 2.41 % of GDP"}
      2011-01-01: {value: 0.26, range: [0.16, 0.36], source: "military burden 2010: 2.27 % of GDP"}
      2016-01-01: {value: 0.24, range: [0.14, 0.34], source: "military burden 2015: 1.81 % of GDP"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}

  CHN:
    name: "China"
    capital: {name: "Beijing", at: [116.412, 40.1906]}
    neighbours: [RUS, KAZ, KGZ, TJK, AFG]
    great_power: true
    population:  # World Bank
      1992-05-15: 1164970000
      2002-01-01: 1280400000
      2010-01-01: 1337705000
      2022-01-01: 1412175000
    gdp:  # World Bank, current USD
      1992-05-15: 426916000000
      2002-01-01: 1470558000000
      2010-01-01: 6087192000000
      2022-01-01: 17881783000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 3160000
      2002-01-01: 2270000
      2010-01-01: 2285000
      2022-01-01: 2035000
    democracy:
      1992-05-15: {value: 0.10, range: [0.05, 0.15], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.10, range: [0.04, 0.15], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.09, range: [0.04, 0.14], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.08, range: [0.03, 0.13], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.07, range: [0.02, 0.12], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 1992 -0.14"}
      2002-01-01: {value: 0.48, range: [0.36, 0.60], source: "base +0.62; wealth 1992 -0.14"}
      2005-01-01: {value: 0.56, range: [0.44, 0.68], source: "base +0.62; wealth 2002 -0.06"}
      2008-01-01: {value: 0.56, range: [0.44, 0.68], source: "base +0.62; wealth 2002 -0.06"}
      2010-04-01: {value: 0.41, range: [0.29, 0.53], source: "base +0.62; wealth 2002 -0.06; armed conflict -0.15"}
      2012-06-01: {value: 0.65, range: [0.53, 0.77], source: "base +0.62; wealth 2010 +0.03"}
      2020-01-01: {value: 0.65, range: [0.53, 0.77], source: "base +0.62; wealth 2010 +0.03"}
      2022-01-01: {value: 0.50, range: [0.38, 0.62], source: "base +0.62; wealth 2010 +0.03; armed conflict -0.15"}
    readiness: {value: 0.24, range: [0.14, 0.34], source: "military burden 2000: 1.83 % of GDP"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}

  IRN:
    name: "Iran"
    capital: {name: "Tehran", at: [51.3896, 35.6893]}
    neighbours: [ARM, AZE, TKM, AFG, TUR]
    population:  # World Bank
      1992-05-15: 61184983
      2002-01-01: 68011317
      2010-01-01: 77420842
      2022-01-01: 89524246
    gdp:  # World Bank, current USD
      1992-05-15: {value: 110000000000, range: [55000000000, 220000000000], source: "judgement: no figure in the record"}
      2002-01-01: 128627000000
      2010-01-01: 486808000000
      2022-01-01: 413395000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 528000
      2002-01-01: 520000
      2010-01-01: 523000
      2022-01-01: 610000
    democracy:
      1992-05-15: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
      1996-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.24, range: [0.19, 0.29], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.21, range: [0.16, 0.26], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.16, range: [0.11, 0.21], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.19, range: [0.14, 0.24], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.15, range: [0.10, 0.20], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.17, range: [0.12, 0.22], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.47, range: [0.35, 0.59], source: "base +0.62; armed conflict -0.15"}
      2002-01-01: {value: 0.47, range: [0.35, 0.59], source: "base +0.62; armed conflict -0.15"}
      2005-01-01: {value: 0.59, range: [0.47, 0.71], source: "base +0.62; wealth 2002 -0.03"}
      2008-01-01: {value: 0.44, range: [0.32, 0.56], source: "base +0.62; wealth 2002 -0.03; armed conflict -0.15"}
      2010-04-01:
        value: 0.39
        range: [0.27, 0.51]
        source: "base +0.62; wealth 2002 -0.03; armed conflict -0.15; 1 protest -0.05"
      2012-06-01:
        value: 0.47
        range: [0.35, 0.59]
        source: "base +0.62; wealth 2010 +0.05; armed conflict -0.15; 1 protest -0.05"
      2016-01-01: {value: 0.67, range: [0.55, 0.79], source: "base +0.62; wealth 2010 +0.05"}
      2020-01-01:
        value: 0.42
        range: [0.30, 0.54]
        source: "base +0.62; wealth 2010 +0.05; armed conflict -0.15; 2 protest -0.10"
    readiness:
      2001-01-01: {value: 0.27, range: [0.17, 0.36], source: "military burden 2000: 2.3 % of GDP"}
      2006-01-01: {value: 0.30, range: [0.20, 0.40], source: "military burden 2005: 3.04 % of GDP"}
      2011-01-01: {value: 0.29, range: [0.19, 0.39], source: "military burden 2010: 2.79 % of GDP"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}

  USA:
    name: "United States"
    capital: {name: "Washington D.C.", at: [-77.0365, 38.895]}
    neighbours: []
    great_power: true
    engaged: 0.05  # judgement: Gulf
    population:  # World Bank
      1992-05-15: 256514000
      2002-01-01: 287625193
      2010-01-01: 309378227
      2022-01-01: 334017321
    gdp:  # World Bank, current USD
      1992-05-15: 6520327000000
      2002-01-01: 10929108000000
      2010-01-01: 15048971000000
      2022-01-01: 25744108000000
    active_military:  # Correlates of War NMC 7.0
      1992-05-15: 1920000
      2002-01-01: 1414000
      2010-01-01: 1580000
      2022-01-01: 1360000
    democracy:
      1992-05-15: {value: 0.87, range: [0.82, 0.92], source: "V-Dem polyarchy"}
      2000-01-01: {value: 0.87, range: [0.82, 0.92], source: "V-Dem polyarchy"}
      2004-01-01: {value: 0.86, range: [0.81, 0.91], source: "V-Dem polyarchy"}
      2008-01-01: {value: 0.90, range: [0.85, 0.95], source: "V-Dem polyarchy"}
      2012-01-01: {value: 0.90, range: [0.85, 0.95], source: "V-Dem polyarchy"}
      2016-01-01: {value: 0.89, range: [0.84, 0.94], source: "V-Dem polyarchy"}
      2020-01-01: {value: 0.81, range: [0.76, 0.86], source: "V-Dem polyarchy"}
      2022-01-01: {value: 0.83, range: [0.78, 0.88], source: "V-Dem polyarchy"}
      2024-01-01: {value: 0.84, range: [0.79, 0.89], source: "V-Dem polyarchy"}
    stability:
      1992-05-15: {value: 0.76, range: [0.64, 0.88], source: "base +0.62; wealth 1992 +0.14"}
      1999-04-01: {value: 0.76, range: [0.64, 0.88], source: "base +0.62; wealth 1992 +0.14"}
      2002-01-01: {value: 0.46, range: [0.34, 0.58], source: "base +0.62; wealth 1992 +0.14; war -0.30"}
      2005-01-01: {value: 0.49, range: [0.37, 0.61], source: "base +0.62; wealth 2002 +0.17; war -0.30"}
      2008-01-01: {value: 0.64, range: [0.52, 0.76], source: "base +0.62; wealth 2002 +0.17; armed conflict -0.15"}
      2010-04-01: {value: 0.64, range: [0.52, 0.76], source: "base +0.62; wealth 2002 +0.17; armed conflict -0.15"}
      2012-06-01: {value: 0.65, range: [0.53, 0.77], source: "base +0.62; wealth 2010 +0.18; armed conflict -0.15"}
    readiness:
      1996-01-01: {value: 0.34, range: [0.24, 0.44], source: "military burden 1995: 3.86 % of GDP"}
      2001-01-01: {value: 0.31, range: [0.21, 0.41], source: "military burden 2000: 3.11 % of GDP"}
      2006-01-01: {value: 0.35, range: [0.25, 0.45], source: "military burden 2005: 4.09 % of GDP"}
      2011-01-01: {value: 0.40, range: [0.30, 0.50], source: "military burden 2010: 4.92 % of GDP"}
      2016-01-01: {value: 0.32, range: [0.22, 0.42], source: "military burden 2015: 3.48 % of GDP"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "judgement: never asked to join"}
