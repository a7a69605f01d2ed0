# yaml-language-server: $schema=../scenario.schema.json
# Written by `python -m assets.recipe.coding` from record/ and coding.yaml (explained in CODING.md). Do not edit by hand:
# change the rule. The key is `first-second`; `dependence` is the first's on the second, `dependence_back` the other way.

pairs:

  RUS-ARM:
    affinity:
      1992-05-15:
        value: 0.30
        range: [0.15, 0.45]
        source: "UN 1993 +0.15; CIS +0.05; border guards on Turkish and Iranian borders in ARM +0.10"
      1999-04-01:
        value: 0.55
        range: [0.40, 0.70]
        source: >-
          UN 1993 +0.15; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM +0.10
      2001-01-01:
        value: 0.69
        range: [0.54, 0.84]
        source: >-
          UN 2000 +0.29; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM +0.10
      2006-06-01:
        value: 0.68
        range: [0.53, 0.83]
        source: >-
          UN 2005 +0.28; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM +0.10
      2010-06-01:
        value: 0.90
        range: [0.75, 0.90]
        source: >-
          UN 2005 +0.28; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM +0.10; 2 key
          votes +0.25
    dependence_back:
      1992-05-15: {value: 0.48, range: [0.38, 0.58], source: "trade to 1994 25.17 % +0.20; gas +0.14; arms +0.09; garrison +0.05"}
      1999-04-01:
        value: 0.50
        range: [0.40, 0.60]
        source: "trade to 1994 25.17 % +0.20; remittances 1995 +0.02; gas +0.14; arms +0.09; garrison +0.05"
      2001-01-01:
        value: 0.52
        range: [0.42, 0.62]
        source: "trade to 1994 25.17 % +0.20; remittances 2000 +0.04; gas +0.14; arms +0.09; garrison +0.05"
      2006-06-01:
        value: 0.50
        range: [0.40, 0.60]
        source: "trade to 2001 18.76 % +0.15; remittances 2005 +0.07; gas +0.14; arms +0.09; garrison +0.05"
      2010-06-01:
        value: 0.45
        range: [0.35, 0.55]
        source: "trade to 2006 12.96 % +0.10; remittances 2008 +0.07; gas +0.14; arms +0.09; garrison +0.05"
      2011-01-01:
        value: 0.45
        range: [0.35, 0.55]
        source: "trade to 2006 12.96 % +0.10; remittances 2010 +0.07; gas +0.14; arms +0.09; garrison +0.05"
      2012-06-01:
        value: 0.52
        range: [0.42, 0.62]
        source: "trade to 2011 21.52 % +0.17; remittances 2010 +0.07; gas +0.14; arms +0.09; garrison +0.05"
      2016-01-01:
        value: 0.53
        range: [0.43, 0.63]
        source: "trade to 2014 24.56 % +0.20; remittances 2015 +0.06; gas +0.14; arms +0.09; garrison +0.05"
      2020-01-01:
        value: 0.52
        range: [0.42, 0.62]
        source: "trade to 2014 24.56 % +0.20; remittances 2018 +0.05; gas +0.14; arms +0.09; garrison +0.05"

  RUS-BLR:
    affinity:
      1992-05-15: {value: 0.27, range: [0.12, 0.42], source: "UN 1993 +0.12; CIS +0.05; neutrality pact +0.10"}
      1999-04-01:
        value: 0.47
        range: [0.32, 0.62]
        source: >-
          UN 1993 +0.12; CIS +0.05; treaty of friendship of 1995 +0.20; Hantsavichy radar and Vileyka naval radio station in BLR
          +0.10
      2001-01-01:
        value: 0.60
        range: [0.45, 0.75]
        source: >-
          UN 2000 +0.15; CIS +0.05; Union State with Belarus +0.30; Hantsavichy radar and Vileyka naval radio station in BLR +0.10
      2006-06-01:
        value: 0.69
        range: [0.54, 0.84]
        source: >-
          UN 2005 +0.24; CIS +0.05; Union State with Belarus +0.30; Hantsavichy radar and Vileyka naval radio station in BLR +0.10
      2010-06-01:
        value: 0.90
        range: [0.75, 0.90]
        source: >-
          UN 2005 +0.24; CIS +0.05; Union State with Belarus +0.30; Customs Union and then Eurasian Economic Union +0.10;
          Hantsavichy radar and Vileyka naval radio station in BLR +0.10; 2 key votes +0.12
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.53 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.53 % +0.03"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 6.36 % +0.05"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.84 % +0.04"}
    dependence_back:
      1992-05-15: {value: 0.66, range: [0.56, 0.76], source: "trade to 1994 51.53 % +0.41; gas +0.15; arms +0.10"}
      1999-04-01: {value: 0.71, range: [0.61, 0.81], source: "trade to 1994 51.53 % +0.41; gas +0.15; arms +0.10; garrison +0.05"}
      2001-01-01:
        value: 0.71
        range: [0.61, 0.81]
        source: "trade to 1994 51.53 % +0.41; remittances 2000 +0.01; gas +0.15; arms +0.10; garrison +0.05"
      2006-06-01: {value: 0.80, range: [0.70, 0.90], source: "trade to 2001 62.92 % +0.50; gas +0.15; arms +0.10; garrison +0.05"}
      2010-06-01:
        value: 0.81
        range: [0.71, 0.91]
        source: "trade to 2006 55.6 % +0.44; gas +0.15; arms +0.10; loans +0.07; garrison +0.05"
      2011-01-01:
        value: 0.82
        range: [0.72, 0.92]
        source: "trade to 2006 55.6 % +0.44; remittances 2010 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05"
      2012-06-01:
        value: 0.78
        range: [0.68, 0.88]
        source: "trade to 2011 50.29 % +0.40; remittances 2010 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05"
      2016-01-01:
        value: 0.80
        range: [0.70, 0.90]
        source: "trade to 2014 52.69 % +0.42; remittances 2015 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05"

  RUS-KAZ:
    affinity:
      1992-05-15: {value: 0.19, range: [0.04, 0.34], source: "UN 1993 +0.14; CIS +0.05"}
      1999-04-01:
        value: 0.49
        range: [0.34, 0.64]
        source: >-
          UN 1993 +0.14; CIS +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ
          +0.10
      2001-01-01:
        value: 0.61
        range: [0.46, 0.76]
        source: >-
          UN 2000 +0.26; CIS +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ
          +0.10
      2006-06-01:
        value: 0.65
        range: [0.50, 0.80]
        source: >-
          UN 2005 +0.25; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges
          in KAZ +0.10
      2010-06-01:
        value: 0.75
        range: [0.60, 0.90]
        source: >-
          UN 2005 +0.25; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship and
          mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      2011-01-01:
        value: 0.73
        range: [0.58, 0.88]
        source: >-
          UN 2010 +0.23; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship and
          mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      2012-06-01:
        value: 0.73
        range: [0.58, 0.88]
        source: >-
          UN 2010 +0.23; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship and
          mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      2016-01-01:
        value: 0.71
        range: [0.56, 0.86]
        source: >-
          UN 2015 +0.15; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship and
          mutual help of 1992 +0.20; neutrality pact +0.10; Baikonur and Sary-Shagan ranges in KAZ +0.10; 1 militarised disputes
          -0.04
      2020-01-01:
        value: 0.61
        range: [0.46, 0.76]
        source: >-
          UN 2015 +0.15; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship and
          mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10; 1 militarised disputes -0.04
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.27 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.27 % +0.01"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.99 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.87 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.62 % +0.01"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 3 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.33, range: [0.23, 0.43], source: "trade to 1994 30.19 % +0.24; arms +0.09"}
      1999-04-01: {value: 0.38, range: [0.28, 0.48], source: "trade to 1994 30.19 % +0.24; arms +0.09; garrison +0.05"}
      2001-01-01: {value: 0.38, range: [0.28, 0.48], source: "trade to 1994 30.19 % +0.24; arms +0.09; garrison +0.05"}
      2006-06-01: {value: 0.39, range: [0.29, 0.49], source: "trade to 2001 31.7 % +0.25; arms +0.09; garrison +0.05"}
      2010-06-01: {value: 0.33, range: [0.23, 0.43], source: "trade to 2006 24.49 % +0.20; arms +0.09; garrison +0.05"}
      2011-01-01: {value: 0.33, range: [0.23, 0.43], source: "trade to 2006 24.49 % +0.20; arms +0.09; garrison +0.05"}
      2012-06-01: {value: 0.24, range: [0.14, 0.34], source: "trade to 2011 13.1 % +0.10; arms +0.09; garrison +0.05"}
      2016-01-01: {value: 0.31, range: [0.21, 0.41], source: "trade to 2014 21.41 % +0.17; arms +0.09; garrison +0.05"}

  RUS-KGZ:
    affinity:
      1992-05-15: {value: 0.26, range: [0.11, 0.41], source: "UN 1993 +0.11; CIS +0.05; neutrality pact +0.10"}
      1999-04-01:
        value: 0.41
        range: [0.26, 0.56]
        source: "UN 1993 +0.11; CIS +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10"
      2001-01-01:
        value: 0.58
        range: [0.43, 0.73]
        source: "UN 2000 +0.28; CIS +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10"
      2006-06-01:
        value: 0.69
        range: [0.54, 0.84]
        source: >-
          UN 2005 +0.24; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10; Kant air
          base in KGZ +0.10
      2010-06-01:
        value: 0.69
        range: [0.54, 0.84]
        source: >-
          UN 2005 +0.24; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10; Kant air
          base in KGZ +0.10
      2011-01-01:
        value: 0.71
        range: [0.56, 0.86]
        source: >-
          UN 2010 +0.26; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10; Kant air
          base in KGZ +0.10
      2012-06-01:
        value: 0.71
        range: [0.56, 0.86]
        source: >-
          UN 2010 +0.26; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10; Kant air
          base in KGZ +0.10
      2016-01-01:
        value: 0.66
        range: [0.51, 0.81]
        source: >-
          UN 2015 +0.11; CIS +0.05; SCO +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10; treaty of friendship and mutual
          help of 1992 +0.15; neutrality pact +0.10; Kant air base in KGZ +0.10
      2020-01-01:
        value: 0.56
        range: [0.41, 0.71]
        source: >-
          UN 2015 +0.11; CIS +0.05; SCO +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10; treaty of friendship and mutual
          help of 1992 +0.15; Kant air base in KGZ +0.10
    dependence_back:
      1992-05-15: {value: 0.36, range: [0.26, 0.46], source: "trade to 1994 33.63 % +0.27; arms +0.09"}
      2001-01-01: {value: 0.36, range: [0.26, 0.46], source: "trade to 1994 33.63 % +0.27; arms +0.09"}
      2006-06-01:
        value: 0.41
        range: [0.31, 0.51]
        source: "trade to 2001 19.81 % +0.16; remittances 2005 +0.11; arms +0.09; garrison +0.05"
      2010-06-01:
        value: 0.59
        range: [0.49, 0.69]
        source: "trade to 2006 31.06 % +0.25; remittances 2008 +0.20; arms +0.09; garrison +0.05"
      2011-01-01:
        value: 0.61
        range: [0.51, 0.71]
        source: "trade to 2006 31.06 % +0.25; remittances 2010 +0.22; arms +0.09; garrison +0.05"
      2012-06-01:
        value: 0.49
        range: [0.39, 0.59]
        source: "trade to 2011 15.62 % +0.12; remittances 2010 +0.22; arms +0.09; garrison +0.05"
      2016-01-01:
        value: 0.63
        range: [0.53, 0.73]
        source: "trade to 2014 18.05 % +0.14; remittances 2015 +0.22; gas +0.13; arms +0.09; garrison +0.05"
      2020-01-01:
        value: 0.69
        range: [0.59, 0.79]
        source: "trade to 2014 18.05 % +0.14; remittances 2018 +0.28; gas +0.13; arms +0.09; garrison +0.05"

  RUS-TJK:
    affinity:
      1992-05-15:
        value: 0.29
        range: [0.14, 0.44]
        source: "UN 1993 +0.14; CIS +0.05; 201st division, base since 2004 in TJK +0.10"
      1999-04-01:
        value: 0.54
        range: [0.39, 0.69]
        source: >-
          UN 1993 +0.14; CIS +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st division,
          base since 2004 in TJK +0.10
      2001-01-01:
        value: 0.69
        range: [0.54, 0.84]
        source: >-
          UN 2000 +0.29; CIS +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st division,
          base since 2004 in TJK +0.10
      2006-06-01:
        value: 0.68
        range: [0.53, 0.83]
        source: >-
          UN 2005 +0.23; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st
          division, base since 2004 in TJK +0.10
      2012-06-01:
        value: 0.68
        range: [0.53, 0.83]
        source: >-
          UN 2010 +0.23; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st
          division, base since 2004 in TJK +0.10
      2016-01-01:
        value: 0.57
        range: [0.42, 0.72]
        source: >-
          UN 2015 +0.12; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st
          division, base since 2004 in TJK +0.10
      2020-01-01:
        value: 0.47
        range: [0.32, 0.62]
        source: >-
          UN 2015 +0.12; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; 201st division, base since
          2004 in TJK +0.10
    dependence_back:
      1992-05-15: {value: 0.26, range: [0.16, 0.36], source: "trade to 1994 14 % +0.11; arms +0.09; garrison +0.05"}
      2001-01-01: {value: 0.26, range: [0.16, 0.36], source: "trade to 1994 14 % +0.11; arms +0.09; garrison +0.05"}
      2006-06-01:
        value: 0.52
        range: [0.42, 0.62]
        source: "trade to 2001 21.24 % +0.17; remittances 2005 +0.21; arms +0.09; garrison +0.05"
      2010-06-01:
        value: 0.67
        range: [0.57, 0.77]
        source: "trade to 2006 18.91 % +0.15; remittances 2008 +0.37; arms +0.09; garrison +0.05"
      2011-01-01:
        value: 0.60
        range: [0.50, 0.70]
        source: "trade to 2006 18.91 % +0.15; remittances 2010 +0.30; arms +0.09; garrison +0.05"
      2012-06-01:
        value: 0.64
        range: [0.54, 0.74]
        source: "trade to 2011 23.42 % +0.19; remittances 2010 +0.30; arms +0.09; garrison +0.05"
      2016-01-01:
        value: 0.49
        range: [0.39, 0.59]
        source: "trade to 2014 14.35 % +0.11; remittances 2015 +0.23; arms +0.09; garrison +0.05"
      2020-01-01:
        value: 0.50
        range: [0.40, 0.60]
        source: "trade to 2014 14.35 % +0.11; remittances 2018 +0.24; arms +0.09; garrison +0.05"

  RUS-UZB:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: 0.15, range: [0.00, 0.30], source: "CIS +0.05; treaty of friendship of 1992 +0.10"}
      2001-01-01: {value: 0.29, range: [0.14, 0.44], source: "UN 2000 +0.24; CIS +0.05"}
      2006-06-01:
        value: 0.51
        range: [0.36, 0.66]
        source: "UN 2005 +0.21; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20"
      2010-06-01:
        value: 0.39
        range: [0.24, 0.54]
        source: "UN 2005 +0.21; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12"
      2011-01-01:
        value: 0.40
        range: [0.25, 0.55]
        source: "UN 2010 +0.22; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12"
      2012-06-01:
        value: 0.40
        range: [0.25, 0.55]
        source: "UN 2010 +0.22; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12"
      2016-01-01:
        value: 0.41
        range: [0.26, 0.56]
        source: "UN 2015 +0.19; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 3 key votes -0.08"
      2020-01-01:
        value: 0.49
        range: [0.34, 0.64]
        source: "UN 2015 +0.19; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20"
    dependence_back:
      1992-05-15: {value: 0.26, range: [0.16, 0.36], source: "trade to 1994 24.58 % +0.20; arms +0.06"}
      2001-01-01: {value: 0.26, range: [0.16, 0.36], source: "trade to 1994 24.58 % +0.20; arms +0.06"}
      2006-06-01: {value: 0.28, range: [0.18, 0.38], source: "trade to 2001 20.23 % +0.16; remittances 2005 +0.05; arms +0.06"}
      2010-06-01: {value: 0.35, range: [0.25, 0.45], source: "trade to 2006 24.12 % +0.19; remittances 2008 +0.09; arms +0.06"}
      2011-01-01: {value: 0.30, range: [0.20, 0.40], source: "trade to 2006 24.12 % +0.19; remittances 2010 +0.05; arms +0.06"}
      2012-06-01: {value: 0.27, range: [0.17, 0.37], source: "trade to 2011 20.13 % +0.16; remittances 2010 +0.05; arms +0.06"}
      2016-01-01: {value: 0.27, range: [0.17, 0.37], source: "trade to 2014 21.09 % +0.17; remittances 2015 +0.04; arms +0.06"}
      2020-01-01: {value: 0.33, range: [0.23, 0.43], source: "trade to 2014 21.09 % +0.17; remittances 2018 +0.10; arms +0.06"}

  RUS-AZE:
    affinity:
      1992-05-15: {value: 0.18, range: [0.03, 0.33], source: "UN 1993 +0.08; Gabala radar in AZE +0.10"}
      1999-04-01:
        value: 0.29
        range: [0.14, 0.44]
        source: >-
          UN 1993 +0.08; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 1 militarised disputes -0.04
      2001-01-01:
        value: 0.44
        range: [0.29, 0.59]
        source: >-
          UN 2000 +0.27; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 militarised disputes -0.08
      2006-06-01:
        value: 0.41
        range: [0.26, 0.56]
        source: >-
          UN 2005 +0.24; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 militarised disputes -0.08
      2010-06-01:
        value: 0.20
        range: [0.05, 0.35]
        source: >-
          UN 2005 +0.24; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25; 1
          militarised disputes -0.04
      2011-01-01:
        value: 0.21
        range: [0.06, 0.36]
        source: >-
          UN 2010 +0.25; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25; 1
          militarised disputes -0.04
      2012-06-01:
        value: 0.21
        range: [0.06, 0.36]
        source: >-
          UN 2010 +0.25; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25; 1
          militarised disputes -0.04
      2016-01-01:
        value: 0.00
        range: [-0.15, 0.15]
        source: "UN 2015 +0.10; CIS +0.05; treaty of friendship of 1997 +0.10; 3 key votes -0.25"
      2020-01-01:
        value: 0.05
        range: [-0.10, 0.20]
        source: "UN 2015 +0.10; CIS +0.05; treaty of friendship of 1997 +0.10; 5 key votes -0.20"
    dependence_back:
      1992-05-15: {value: 0.24, range: [0.14, 0.34], source: "trade to 1994 23.79 % +0.19; garrison +0.05"}
      1999-04-01: {value: 0.24, range: [0.14, 0.34], source: "trade to 1994 23.79 % +0.19; garrison +0.05"}
      2001-01-01:
        value: 0.25
        range: [0.15, 0.35]
        source: "trade to 1994 23.79 % +0.19; remittances 2000 +0.01; garrison +0.05"
      2006-06-01:
        value: 0.17
        range: [0.07, 0.27]
        source: "trade to 2001 12.68 % +0.10; remittances 2005 +0.02; garrison +0.05"
      2010-06-01:
        value: 0.24
        range: [0.14, 0.34]
        source: "trade to 2006 10.68 % +0.09; remittances 2005 +0.02; arms +0.09; garrison +0.05"
      2011-01-01:
        value: 0.23
        range: [0.13, 0.33]
        source: "trade to 2006 10.68 % +0.09; remittances 2010 +0.01; arms +0.09; garrison +0.05"
      2012-06-01:
        value: 0.19
        range: [0.09, 0.29]
        source: "trade to 2011 5.39 % +0.04; remittances 2010 +0.01; arms +0.09; garrison +0.05"
      2016-01-01: {value: 0.11, range: [0.01, 0.21], source: "trade to 2014 6.16 % +0.05; remittances 2015 +0.01; arms +0.05"}
      2020-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2014 6.16 % +0.05; remittances 2015 +0.01; arms +0.03"}

  RUS-GEO:
    affinity:
      1992-05-15: {value: -0.01, range: [-0.16, 0.14], source: "UN 1993 +0.29; dispute over Abkhazia and South Ossetia -0.30"}
      1999-04-01:
        value: -0.04
        range: [-0.19, 0.11]
        source: "UN 1993 +0.29; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 2 militarised disputes -0.08"
      2001-01-01:
        value: -0.21
        range: [-0.36, -0.06]
        source: "UN 2000 +0.16; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 3 militarised disputes -0.12"
      2006-06-01:
        value: -0.42
        range: [-0.57, -0.27]
        source: "UN 2005 +0.11; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 7 militarised disputes -0.28"
      2010-06-01:
        value: -0.68
        range: [-0.83, -0.53]
        source: "UN 2005 +0.11; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24"
      2011-01-01:
        value: -0.67
        range: [-0.82, -0.52]
        source: "UN 2010 +0.12; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24"
      2012-06-01:
        value: -0.67
        range: [-0.82, -0.52]
        source: "UN 2010 +0.12; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24"
      2016-01-01:
        value: -0.54
        range: [-0.69, -0.39]
        source: "UN 2015 +0.17; 3 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 4 militarised disputes -0.16"
      2020-01-01:
        value: -0.50
        range: [-0.65, -0.35]
        source: "UN 2015 +0.17; 5 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 3 militarised disputes -0.12"
    dependence_back:
      1992-05-15: {value: 0.27, range: [0.17, 0.37], source: "trade to 1994 14.9 % +0.12; gas +0.15"}
      2001-01-01: {value: 0.27, range: [0.17, 0.37], source: "trade to 1994 14.9 % +0.12; gas +0.15"}
      2006-06-01: {value: 0.25, range: [0.15, 0.35], source: "trade to 2001 12.5 % +0.10; gas +0.15"}
      2010-06-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.79 % +0.10"}
      2011-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.79 % +0.10"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 5.22 % +0.04"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 7.12 % +0.06"}
    grievance: 0.35  # contested: Abkhazia and South Ossetia
    grievance_back: 0.35

  RUS-TKM:
    affinity:
      1992-05-15: {value: 0.15, range: [-0.10, 0.40], source: "UN 1993 +0.10; CIS +0.05"}
      1999-04-01: {value: 0.15, range: [-0.10, 0.40], source: "UN 1993 +0.10; CIS +0.05"}
      2001-01-01: {value: 0.32, range: [0.07, 0.57], source: "UN 2000 +0.27; CIS +0.05"}
      2006-06-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2005 +0.03; CIS +0.05"}
      2010-06-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2005 +0.03; CIS +0.05"}
      2011-01-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.14; CIS +0.05"}
      2012-06-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.14; CIS +0.05"}
      2016-01-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2015 +0.08; CIS +0.05"}
    dependence_back:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.39 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.39 % +0.04"}
      2006-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2001 9.6 % +0.08"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.37 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.37 % +0.03"}
      2012-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2011 9.92 % +0.08"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 7.04 % +0.06"}

  RUS-UKR:
    affinity:
      1992-05-15:
        value: 0.24
        range: [0.09, 0.39]
        source: "UN 1993 +0.09; CIS +0.05; Black Sea Fleet at Sevastopol in UKR +0.10"
      1999-04-01:
        value: 0.22
        range: [0.07, 0.37]
        source: >-
          UN 1993 +0.09; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 3 militarised
          disputes -0.12
      2001-01-01:
        value: 0.39
        range: [0.24, 0.54]
        source: >-
          UN 2000 +0.26; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 3 militarised
          disputes -0.12
      2006-06-01:
        value: 0.36
        range: [0.21, 0.51]
        source: >-
          UN 2005 +0.19; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 2 militarised
          disputes -0.08
      2010-06-01:
        value: 0.11
        range: [-0.04, 0.26]
        source: >-
          UN 2005 +0.19; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 2 key votes
          -0.25; 2 militarised disputes -0.08
      2011-01-01:
        value: 0.05
        range: [-0.10, 0.20]
        source: >-
          UN 2010 +0.13; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 2 key votes
          -0.25; 2 militarised disputes -0.08
      2012-06-01:
        value: 0.05
        range: [-0.10, 0.20]
        source: >-
          UN 2010 +0.13; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10; 2 key votes
          -0.25; 2 militarised disputes -0.08
      2016-01-01:
        value: -0.90
        range: [-0.90, -0.75]
        source: >-
          UN 2015 +0.14; CIS +0.05; 3 key votes -0.25; rivalry -0.45; dispute over Crimea (2014), Donbas, four regions (2022)
          -0.30; 4 militarised disputes -0.16
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.01 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.01 % +0.03"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 6.7 % +0.05"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 5.74 % +0.05"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.4 % +0.04"}
    dependence_back:
      1992-05-15: {value: 0.35, range: [0.25, 0.45], source: "trade to 1994 30.2 % +0.24; gas +0.06; garrison +0.05"}
      2001-01-01:
        value: 0.35
        range: [0.25, 0.45]
        source: "trade to 1994 30.2 % +0.24; remittances 2000 +0.01; gas +0.06; garrison +0.05"
      2006-06-01:
        value: 0.37
        range: [0.27, 0.47]
        source: "trade to 2001 32.15 % +0.26; remittances 2005 +0.01; gas +0.06; garrison +0.05"
      2010-06-01:
        value: 0.34
        range: [0.24, 0.44]
        source: "trade to 2006 28.26 % +0.23; remittances 2005 +0.01; gas +0.06; garrison +0.05"
      2011-01-01:
        value: 0.35
        range: [0.25, 0.45]
        source: "trade to 2006 28.26 % +0.23; remittances 2010 +0.02; gas +0.06; garrison +0.05"
      2012-06-01:
        value: 0.36
        range: [0.26, 0.46]
        source: "trade to 2011 28.97 % +0.23; remittances 2010 +0.02; gas +0.06; garrison +0.05"
      2016-01-01: {value: 0.24, range: [0.14, 0.34], source: "trade to 2014 25.91 % +0.21; remittances 2015 +0.04"}

  RUS-MDA:
    affinity:
      1992-05-15:
        value: 0.02
        range: [-0.13, 0.17]
        source: "UN 1993 +0.27; CIS +0.05; dispute over troops in Transnistria -0.30"
      1999-04-01:
        value: -0.06
        range: [-0.21, 0.09]
        source: "UN 1993 +0.27; CIS +0.05; dispute over troops in Transnistria -0.30; 2 militarised disputes -0.08"
      2001-01-01:
        value: -0.17
        range: [-0.32, -0.02]
        source: "UN 2000 +0.16; CIS +0.05; dispute over troops in Transnistria -0.30; 2 militarised disputes -0.08"
      2006-06-01:
        value: -0.09
        range: [-0.24, 0.06]
        source: "UN 2005 +0.16; CIS +0.05; dispute over troops in Transnistria -0.30"
      2010-06-01:
        value: -0.22
        range: [-0.37, -0.07]
        source: "UN 2005 +0.16; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30"
      2011-01-01:
        value: -0.25
        range: [-0.40, -0.10]
        source: "UN 2010 +0.13; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30"
      2012-06-01:
        value: -0.25
        range: [-0.40, -0.10]
        source: "UN 2010 +0.13; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30"
      2016-01-01:
        value: -0.26
        range: [-0.41, -0.11]
        source: "UN 2015 +0.16; CIS +0.05; 3 key votes -0.17; dispute over troops in Transnistria -0.30"
      2020-01-01:
        value: -0.29
        range: [-0.44, -0.14]
        source: "UN 2015 +0.16; CIS +0.05; 5 key votes -0.20; dispute over troops in Transnistria -0.30"
    dependence_back:
      1992-05-15: {value: 0.50, range: [0.40, 0.60], source: "trade to 1994 43.53 % +0.35; gas +0.15"}
      1999-04-01: {value: 0.52, range: [0.42, 0.62], source: "trade to 1994 43.53 % +0.35; remittances 1996 +0.02; gas +0.15"}
      2001-01-01: {value: 0.55, range: [0.45, 0.65], source: "trade to 1994 43.53 % +0.35; remittances 2000 +0.06; gas +0.15"}
      2006-06-01: {value: 0.44, range: [0.34, 0.54], source: "trade to 2001 28.81 % +0.23; remittances 2000 +0.06; gas +0.15"}
      2010-06-01: {value: 0.45, range: [0.35, 0.55], source: "trade to 2006 20.65 % +0.17; remittances 2006 +0.14; gas +0.15"}
      2011-01-01: {value: 0.42, range: [0.32, 0.52], source: "trade to 2006 20.65 % +0.17; remittances 2010 +0.10; gas +0.15"}
      2012-06-01: {value: 0.39, range: [0.29, 0.49], source: "trade to 2011 17.33 % +0.14; remittances 2010 +0.10; gas +0.15"}
      2016-01-01: {value: 0.37, range: [0.27, 0.47], source: "trade to 2014 17.99 % +0.14; remittances 2015 +0.08; gas +0.15"}
    grievance: 0.35  # contested: troops in Transnistria
    grievance_back: 0.35

  RUS-AFG:
    affinity:
      1992-05-15: {value: -0.12, range: [-0.37, 0.13], source: "UN 1993 -0.12"}
      1999-04-01: {value: -0.28, range: [-0.53, -0.03], source: "UN 1993 -0.12; 4 militarised disputes -0.16"}
      2001-01-01: {value: -0.08, range: [-0.33, 0.17], source: "UN 2000 +0.12; 5 militarised disputes -0.20"}
      2006-06-01: {value: -0.04, range: [-0.29, 0.21], source: "UN 2005 +0.12; 4 militarised disputes -0.16"}
      2011-01-01: {value: -0.04, range: [-0.29, 0.21], source: "UN 2010 +0.12; 2 key votes -0.12; 1 militarised disputes -0.04"}
      2012-06-01: {value: -0.00, range: [-0.25, 0.25], source: "UN 2010 +0.12; 2 key votes -0.12"}
      2016-01-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 2015 +0.10; 3 key votes -0.08"}
      2020-01-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2015 +0.10; 5 key votes -0.05"}
    dependence_back:
      1992-05-15: {value: 0.22, range: [0.12, 0.32], source: "trade to 1994 27.65 % +0.22"}
      2001-01-01: {value: 0.22, range: [0.12, 0.32], source: "trade to 1994 27.65 % +0.22"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.49 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.27 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.27 % +0.03"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 6.55 % +0.05"}
      2016-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2014 10.78 % +0.09"}

  RUS-TUR:
    affinity:
      1992-05-15: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.19; neutrality pact +0.10"}
      1999-04-01: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.19; neutrality pact +0.10; 2 militarised disputes -0.08"}
      2001-01-01:
        value: 0.10
        range: [-0.05, 0.25]
        source: "UN 2000 +0.20; neutrality pact +0.10; 5 militarised disputes -0.20"
      2006-06-01:
        value: 0.12
        range: [-0.03, 0.27]
        source: "UN 2005 +0.18; neutrality pact +0.10; 4 militarised disputes -0.16"
      2010-06-01:
        value: 0.12
        range: [-0.03, 0.27]
        source: "UN 2005 +0.18; neutrality pact +0.10; 2 key votes -0.12; 1 militarised disputes -0.04"
      2011-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2010 +0.21; neutrality pact +0.10; 2 key votes -0.12"}
      2012-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2010 +0.21; neutrality pact +0.10; 2 key votes -0.12"}
      2016-01-01:
        value: 0.03
        range: [-0.12, 0.18]
        source: "UN 2015 +0.22; neutrality pact +0.10; 3 key votes -0.17; 3 militarised disputes -0.12"
      2020-01-01: {value: -0.10, range: [-0.25, 0.05], source: "UN 2015 +0.22; 5 key votes -0.20; 3 militarised disputes -0.12"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.09 % +0.02"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.68 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.2 % +0.03"}
    dependence_back:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.41 % +0.04"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.98 % +0.04"}
      2010-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2006 7.91 % +0.06"}
      2011-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2006 7.91 % +0.06"}
      2012-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2011 8.5 % +0.07"}

  RUS-CHN:
    affinity:
      1992-05-15: {value: -0.25, range: [-0.40, -0.10], source: "UN 1993 -0.25"}
      1999-04-01: {value: -0.33, range: [-0.48, -0.18], source: "UN 1993 -0.25; 2 militarised disputes -0.08"}
      2001-01-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2000 +0.11; 2 militarised disputes -0.08"}
      2006-06-01:
        value: 0.38
        range: [0.23, 0.53]
        source: "UN 2005 +0.13; SCO +0.05; treaty of good neighbourhood of 2001 +0.20"
      2010-06-01:
        value: 0.34
        range: [0.19, 0.49]
        source: "UN 2005 +0.13; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04"
      2011-01-01:
        value: 0.33
        range: [0.18, 0.48]
        source: "UN 2010 +0.12; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04"
      2012-06-01:
        value: 0.33
        range: [0.18, 0.48]
        source: "UN 2010 +0.12; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04"
      2016-01-01:
        value: 0.38
        range: [0.23, 0.53]
        source: "UN 2015 +0.21; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 2 militarised disputes -0.08"
      2020-01-01:
        value: 0.42
        range: [0.27, 0.57]
        source: "UN 2015 +0.21; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04"
    dependence:
      1992-05-15: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.52 % +0.05"}
      2001-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.52 % +0.05"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 5.53 % +0.04"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.66 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.66 % +0.05"}
      2012-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2011 10.56 % +0.08"}
      2016-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2014 11.63 % +0.09"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.9 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.9 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.14 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.41 % +0.01"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.07 % +0.02"}

  RUS-IRN:
    affinity:
      1992-05-15: {value: -0.24, range: [-0.39, -0.09], source: "UN 1993 -0.24"}
      1999-04-01: {value: -0.28, range: [-0.43, -0.13], source: "UN 1993 -0.24; 1 militarised disputes -0.04"}
      2001-01-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2000 -0.03; 1 militarised disputes -0.04"}
      2006-06-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2005 -0.02; neutrality pact +0.10"}
      2010-06-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2005 -0.02; neutrality pact +0.10; 2 key votes +0.12"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 -0.11; neutrality pact +0.10; 2 key votes +0.12"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 -0.11; neutrality pact +0.10; 2 key votes +0.12"}
      2016-01-01: {value: 0.15, range: [-0.00, 0.30], source: "UN 2015 -0.04; neutrality pact +0.10; 3 key votes +0.08"}
      2020-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 -0.04; 5 key votes +0.10"}
    dependence_back:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.79 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.79 % +0.01"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.38 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.15 % +0.01"}

  RUS-USA:
    affinity:
      1992-05-15: {value: -0.03, range: [-0.18, 0.12], source: "UN 1993 -0.03"}
      1999-04-01:
        value: -0.37
        range: [-0.52, -0.22]
        source: "UN 1993 -0.03; dispute over enlargement, missile defence, Ukraine -0.30; 1 militarised disputes -0.04"
      2001-01-01:
        value: -0.70
        range: [-0.85, -0.55]
        source: "UN 2000 -0.20; dispute over enlargement, missile defence, Ukraine -0.30; 5 militarised disputes -0.20"
      2006-06-01:
        value: -0.77
        range: [-0.90, -0.62]
        source: "UN 2005 -0.27; dispute over enlargement, missile defence, Ukraine -0.30; 5 militarised disputes -0.20"
      2010-06-01:
        value: -0.90
        range: [-0.90, -0.75]
        source: >-
          UN 2005 -0.27; rivalry -0.45; dispute over enlargement, missile defence, Ukraine -0.30; 3 militarised disputes -0.12
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.03 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.03 % +0.04"}
      2006-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2001 7.09 % +0.06"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.9 % +0.05"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 5.94 % +0.05"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 5.41 % +0.04"}

  ARM-BLR:
    affinity:
      1992-05-15: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      1999-04-01: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      2001-01-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2000 +0.13; CIS +0.05"}
      2006-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2005 +0.22; CIS +0.05"}
      2010-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2005 +0.22; CIS +0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2010 +0.22; CIS +0.05; 2 key votes +0.12"}
      2016-01-01:
        value: 0.55
        range: [0.40, 0.70]
        source: "UN 2015 +0.23; CIS +0.05; Armenia in the Eurasian Economic Union +0.10; 3 key votes +0.17"
      2020-01-01:
        value: 0.58
        range: [0.43, 0.73]
        source: "UN 2015 +0.23; CIS +0.05; Armenia in the Eurasian Economic Union +0.10; 5 key votes +0.20"
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.08 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.08 % +0.02"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2011-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.75 % +0.01"}

  ARM-KAZ:
    affinity:
      1992-05-15: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      1999-04-01: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      2001-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2000 +0.27; CIS +0.05"}
      2006-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2005 +0.23; CIS +0.05"}
      2012-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2010 +0.23; CIS +0.05"}
      2016-01-01:
        value: 0.31
        range: [0.16, 0.46]
        source: "UN 2015 +0.16; CIS +0.05; Armenia in the Eurasian Economic Union +0.10"
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.49 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.49 % +0.03"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  ARM-KGZ:
    affinity:
      1992-05-15: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      1999-04-01: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      2001-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2000 +0.27; CIS +0.05"}
      2006-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2005 +0.23; CIS +0.05"}
      2010-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2005 +0.23; CIS +0.05"}
      2011-01-01: {value: 0.30, range: [0.15, 0.45], source: "UN 2010 +0.25; CIS +0.05"}
      2012-06-01: {value: 0.30, range: [0.15, 0.45], source: "UN 2010 +0.25; CIS +0.05"}
      2016-01-01:
        value: 0.27
        range: [0.12, 0.42]
        source: "UN 2015 +0.12; CIS +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10"

  ARM-TJK:
    affinity:
      1992-05-15: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      1999-04-01: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      2001-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2000 +0.27; CIS +0.05"}
      2006-06-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2005 +0.21; CIS +0.05"}
      2010-06-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2005 +0.21; CIS +0.05"}
      2011-01-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2010 +0.22; CIS +0.05"}
      2012-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2010 +0.22; CIS +0.05"}
      2016-01-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2015 +0.13; CIS +0.05"}

  ARM-UZB:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.30, range: [0.15, 0.45], source: "UN 2000 +0.25; CIS +0.05"}
      2006-06-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2005 +0.20; CIS +0.05"}
      2010-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.20; CIS +0.05; 2 key votes -0.12"}
      2011-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.21; CIS +0.05; 2 key votes -0.12"}
      2012-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.21; CIS +0.05; 2 key votes -0.12"}
      2016-01-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2015 +0.20; CIS +0.05; 3 key votes -0.08"}
      2020-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2015 +0.20; CIS +0.05"}

  ARM-AZE:
    affinity:
      1992-05-15:
        value: -0.52
        range: [-0.67, -0.37]
        source: "UN 1993 +0.23; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30"
      1999-04-01:
        value: -0.83
        range: [-0.90, -0.68]
        source: >-
          UN 1993 +0.23; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 4 militarised disputes
          -0.16; war -0.20
      2001-01-01:
        value: -0.84
        range: [-0.90, -0.69]
        source: >-
          UN 2000 +0.26; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 5 militarised disputes
          -0.20; war -0.20
      2006-06-01:
        value: -0.72
        range: [-0.87, -0.57]
        source: >-
          UN 2005 +0.22; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 6 militarised disputes
          -0.24
      2010-06-01:
        value: -0.89
        range: [-0.90, -0.74]
        source: >-
          UN 2005 +0.22; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 4
          militarised disputes -0.16
      2011-01-01:
        value: -0.83
        range: [-0.90, -0.68]
        source: >-
          UN 2010 +0.24; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 3
          militarised disputes -0.12
      2012-06-01:
        value: -0.75
        range: [-0.90, -0.60]
        source: >-
          UN 2010 +0.24; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 1
          militarised disputes -0.04
      2016-01-01:
        value: -0.84
        range: [-0.90, -0.69]
        source: "UN 2015 +0.11; CIS +0.05; 3 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30"
      2020-01-01:
        value: -0.79
        range: [-0.90, -0.64]
        source: "UN 2015 +0.11; CIS +0.05; 5 key votes -0.20; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30"
    grievance: 0.60  # fighting: Nagorno-Karabakh and the border
    grievance_back: 0.60

  ARM-GEO:
    affinity:
      1992-05-15: {value: 0.17, range: [0.02, 0.32], source: "UN 1993 +0.17"}
      1999-04-01: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.17; CIS +0.05"}
      2001-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2000 +0.17; CIS +0.05"}
      2006-06-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2005 +0.13; CIS +0.05"}
      2010-06-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2005 +0.13; 2 key votes -0.25"}
      2012-06-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2010 +0.13; 2 key votes -0.25"}
      2016-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2015 +0.16; 3 key votes -0.25"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.25 % +0.03"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.17 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.27 % +0.02"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.19 % +0.02"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 3.76 % +0.03"}
    dependence_back:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.98 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.98 % +0.03"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.79 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.43 % +0.01"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.3 % +0.01"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.01 % +0.02"}

  ARM-TKM:
    affinity:
      1992-05-15: {value: 0.30, range: [0.05, 0.55], source: "UN 1993 +0.25; CIS +0.05"}
      1999-04-01: {value: 0.30, range: [0.05, 0.55], source: "UN 1993 +0.25; CIS +0.05"}
      2001-01-01: {value: 0.31, range: [0.06, 0.56], source: "UN 2000 +0.26; CIS +0.05"}
      2006-06-01: {value: 0.06, range: [-0.19, 0.31], source: "UN 2005 +0.01; CIS +0.05"}
      2010-06-01: {value: 0.06, range: [-0.19, 0.31], source: "UN 2005 +0.01; CIS +0.05"}
      2011-01-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2010 +0.13; CIS +0.05"}
      2012-06-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2010 +0.13; CIS +0.05"}
      2016-01-01: {value: 0.14, range: [-0.11, 0.39], source: "UN 2015 +0.09; CIS +0.05"}
    dependence:
      1992-05-15: {value: 0.18, range: [0.08, 0.28], source: "trade to 1994 22.42 % +0.18"}
      2001-01-01: {value: 0.18, range: [0.08, 0.28], source: "trade to 1994 22.42 % +0.18"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.77 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.08 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.08 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.64 % +0.01"}
      2016-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
    dependence_back:
      1992-05-15: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.92 % +0.06"}
      2001-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.92 % +0.06"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.06 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.06 % +0.01"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  ARM-UKR:
    affinity:
      1992-05-15: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.24; CIS +0.05"}
      1999-04-01: {value: 0.39, range: [0.24, 0.54], source: "UN 1993 +0.24; CIS +0.05; neutrality pact +0.10"}
      2001-01-01: {value: 0.42, range: [0.27, 0.57], source: "UN 2000 +0.27; CIS +0.05; neutrality pact +0.10"}
      2006-06-01: {value: 0.36, range: [0.21, 0.51], source: "UN 2005 +0.21; CIS +0.05; neutrality pact +0.10"}
      2010-06-01:
        value: 0.11
        range: [-0.04, 0.26]
        source: "UN 2005 +0.21; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25"
      2011-01-01:
        value: 0.04
        range: [-0.11, 0.19]
        source: "UN 2010 +0.14; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25"
      2012-06-01:
        value: 0.04
        range: [-0.11, 0.19]
        source: "UN 2010 +0.14; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25"
      2016-01-01:
        value: 0.03
        range: [-0.12, 0.18]
        source: "UN 2015 +0.13; CIS +0.05; neutrality pact +0.10; 3 key votes -0.25"
      2020-01-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2015 +0.13; 5 key votes -0.25"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.58 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.83 % +0.01"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.41 % +0.04"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 5.3 % +0.04"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 4.07 % +0.03"}

  ARM-MDA:
    affinity:
      1992-05-15: {value: 0.23, range: [0.08, 0.38], source: "UN 1993 +0.18; CIS +0.05"}
      1999-04-01: {value: 0.23, range: [0.08, 0.38], source: "UN 1993 +0.18; CIS +0.05"}
      2001-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2000 +0.17; CIS +0.05"}
      2006-06-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2005 +0.17; CIS +0.05"}
      2010-06-01: {value: 0.10, range: [-0.05, 0.25], source: "UN 2005 +0.17; CIS +0.05; 2 key votes -0.12"}
      2011-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2010 +0.14; CIS +0.05; 2 key votes -0.12"}
      2012-06-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2010 +0.14; CIS +0.05; 2 key votes -0.12"}
      2016-01-01: {value: 0.04, range: [-0.11, 0.19], source: "UN 2015 +0.15; CIS +0.05; 3 key votes -0.17"}
      2020-01-01: {value: 0.00, range: [-0.15, 0.15], source: "UN 2015 +0.15; CIS +0.05; 5 key votes -0.20"}

  ARM-AFG:
    affinity:
      1992-05-15: {value: 0.02, range: [-0.23, 0.27], source: "UN 1993 +0.02"}
      1999-04-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 1993 +0.02"}
      2001-01-01: {value: 0.11, range: [-0.14, 0.36], source: "UN 2000 +0.11"}
      2006-06-01: {value: 0.11, range: [-0.14, 0.36], source: "UN 2005 +0.11"}
      2010-06-01: {value: -0.02, range: [-0.27, 0.23], source: "UN 2005 +0.11; 2 key votes -0.12"}
      2011-01-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 2010 +0.11; 2 key votes -0.12"}
      2012-06-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 2010 +0.11; 2 key votes -0.12"}
      2016-01-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 2015 +0.11; 3 key votes -0.08"}
      2020-01-01: {value: 0.06, range: [-0.19, 0.31], source: "UN 2015 +0.11; 5 key votes -0.05"}

  ARM-TUR:
    affinity:
      1992-05-15: {value: 0.26, range: [0.11, 0.41], source: "UN 1993 +0.26"}
      1999-04-01:
        value: 0.12
        range: [-0.03, 0.27]
        source: "UN 1993 +0.26; dispute over closed border -0.10; 1 militarised disputes -0.04"
      2001-01-01:
        value: 0.04
        range: [-0.11, 0.19]
        source: "UN 2000 +0.22; dispute over closed border -0.10; 2 militarised disputes -0.08"
      2006-06-01:
        value: 0.06
        range: [-0.09, 0.21]
        source: "UN 2005 +0.20; dispute over closed border -0.10; 1 militarised disputes -0.04"
      2010-06-01:
        value: -0.11
        range: [-0.26, 0.04]
        source: "UN 2005 +0.20; 2 key votes -0.12; dispute over closed border -0.10; 2 militarised disputes -0.08"
      2011-01-01:
        value: -0.04
        range: [-0.19, 0.11]
        source: "UN 2010 +0.22; 2 key votes -0.12; dispute over closed border -0.10; 1 militarised disputes -0.04"
      2012-06-01:
        value: -0.04
        range: [-0.19, 0.11]
        source: "UN 2010 +0.22; 2 key votes -0.12; dispute over closed border -0.10; 1 militarised disputes -0.04"
      2016-01-01:
        value: -0.10
        range: [-0.25, 0.05]
        source: "UN 2015 +0.21; 3 key votes -0.17; dispute over closed border -0.10; 1 militarised disputes -0.04"
      2020-01-01:
        value: -0.09
        range: [-0.24, 0.06]
        source: "UN 2015 +0.21; 5 key votes -0.20; dispute over closed border -0.10"
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.6 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.74 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.74 % +0.02"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 4.58 % +0.04"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 3.82 % +0.03"}

  ARM-CHN:
    affinity:
      1992-05-15: {value: -0.10, range: [-0.25, 0.05], source: "UN 1993 -0.10"}
      1999-04-01: {value: -0.10, range: [-0.25, 0.05], source: "UN 1993 -0.10"}
      2001-01-01: {value: 0.09, range: [-0.06, 0.24], source: "UN 2000 +0.09"}
      2006-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.12"}
      2010-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.12"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.11"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.11"}
      2016-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2015 +0.22"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.67 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.79 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.07 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.07 % +0.02"}
      2012-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2011 8.78 % +0.07"}

  ARM-IRN:
    affinity:
      1992-05-15: {value: -0.10, range: [-0.25, 0.05], source: "UN 1993 -0.10"}
      1999-04-01: {value: -0.18, range: [-0.33, -0.03], source: "UN 1993 -0.10; 2 militarised disputes -0.08"}
      2001-01-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2000 -0.04; 2 militarised disputes -0.08"}
      2006-06-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2005 -0.04"}
      2010-06-01: {value: 0.09, range: [-0.06, 0.24], source: "UN 2005 -0.04; 2 key votes +0.12"}
      2011-01-01: {value: 0.00, range: [-0.15, 0.15], source: "UN 2010 -0.12; 2 key votes +0.12"}
      2012-06-01: {value: 0.00, range: [-0.15, 0.15], source: "UN 2010 -0.12; 2 key votes +0.12"}
      2016-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 -0.03; 3 key votes +0.08"}
      2020-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2015 -0.03; 5 key votes +0.10"}
    dependence:
      1992-05-15: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.25 % +0.07"}
      2001-01-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.25 % +0.07"}
      2006-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2001 10.46 % +0.08"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.83 % +0.04"}

  ARM-USA:
    affinity:
      1992-05-15: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.17; aid and diaspora +0.10"}
      1999-04-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.17; aid and diaspora +0.10"}
      2001-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2000 -0.19; aid and diaspora +0.10"}
      2006-06-01: {value: -0.15, range: [-0.30, -0.00], source: "UN 2005 -0.25; aid and diaspora +0.10"}
      2010-06-01: {value: -0.15, range: [-0.30, -0.00], source: "UN 2005 -0.25; aid and diaspora +0.10"}
      2011-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2010 -0.19; aid and diaspora +0.10"}
      2012-06-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2010 -0.19; aid and diaspora +0.10"}
      2016-01-01: {value: -0.17, range: [-0.32, -0.02], source: "UN 2015 -0.18; aid and diaspora +0.10; 3 key votes -0.08"}
      2020-01-01: {value: -0.23, range: [-0.38, -0.08], source: "UN 2015 -0.18; aid and diaspora +0.10; 5 key votes -0.15"}
    dependence:
      1992-05-15: {value: 0.10, range: [0.00, 0.20], source: "trade to 1994 12.83 % +0.10"}
      2001-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 1994 12.83 % +0.10"}
      2006-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2001 10.55 % +0.08"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.91 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.91 % +0.05"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 4.61 % +0.04"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 4.13 % +0.03"}

  BLR-KAZ:
    affinity:
      1992-05-15: {value: 0.34, range: [0.19, 0.49], source: "UN 1993 +0.29; CIS +0.05"}
      1999-04-01: {value: 0.34, range: [0.19, 0.49], source: "UN 1993 +0.29; CIS +0.05"}
      2001-01-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2000 +0.11; CIS +0.05"}
      2006-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2010-06-01:
        value: 0.44
        range: [0.29, 0.59]
        source: "UN 2005 +0.29; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10"
      2011-01-01:
        value: 0.45
        range: [0.30, 0.60]
        source: "UN 2010 +0.30; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10"
      2012-06-01:
        value: 0.45
        range: [0.30, 0.60]
        source: "UN 2010 +0.30; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10"
      2016-01-01:
        value: 0.38
        range: [0.23, 0.53]
        source: "UN 2015 +0.23; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10"
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.79 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.79 % +0.02"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.82 % +0.01"}
    dependence_back:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.55 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.55 % +0.04"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2011-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.72 % +0.01"}

  BLR-KGZ:
    affinity:
      1992-05-15: {value: 0.34, range: [0.19, 0.49], source: "UN 1993 +0.29; CIS +0.05"}
      1999-04-01: {value: 0.34, range: [0.19, 0.49], source: "UN 1993 +0.29; CIS +0.05"}
      2001-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2000 +0.17; CIS +0.05"}
      2006-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2010-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2011-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2010 +0.27; CIS +0.05"}
      2012-06-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2010 +0.27; CIS +0.05"}
      2016-01-01:
        value: 0.33
        range: [0.18, 0.48]
        source: "UN 2015 +0.18; CIS +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10"

  BLR-TJK:
    affinity:
      1992-05-15: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      1999-04-01: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      2001-01-01: {value: 0.21, range: [0.06, 0.36], source: "UN 2000 +0.16; CIS +0.05"}
      2006-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2010-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2011-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2010 +0.30; CIS +0.05"}
      2012-06-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2010 +0.30; CIS +0.05"}
      2016-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2015 +0.20; CIS +0.05"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.03 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.03 % +0.02"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.99 % +0.01"}

  BLR-UZB:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2000 +0.09; CIS +0.05"}
      2006-06-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2005 +0.28; CIS +0.05"}
      2010-06-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2005 +0.28; CIS +0.05"}
      2011-01-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.29; CIS +0.05"}
      2012-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.29; CIS +0.05"}
      2016-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2015 +0.27; CIS +0.05"}
      2020-01-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2015 +0.27; CIS +0.05; 5 key votes +0.05"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.7 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.7 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.91 % +0.01"}

  BLR-AZE:
    affinity:
      1992-05-15: {value: 0.26, range: [0.11, 0.41], source: "UN 1993 +0.26"}
      1999-04-01: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      2001-01-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2000 +0.18; CIS +0.05"}
      2006-06-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2005 +0.30; CIS +0.05"}
      2010-06-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2005 +0.30; CIS +0.05; 2 key votes -0.12"}
      2011-01-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2010 +0.28; CIS +0.05; 2 key votes -0.12"}
      2012-06-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2010 +0.28; CIS +0.05; 2 key votes -0.12"}
      2016-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 +0.18; CIS +0.05; 3 key votes -0.17"}
      2020-01-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2015 +0.18; CIS +0.05; 5 key votes -0.15"}

  BLR-GEO:
    affinity:
      1992-05-15: {value: 0.14, range: [-0.01, 0.29], source: "UN 1993 +0.14"}
      1999-04-01: {value: 0.19, range: [0.04, 0.34], source: "UN 1993 +0.14; CIS +0.05"}
      2001-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2000 +0.01; CIS +0.05"}
      2006-06-01: {value: 0.10, range: [-0.05, 0.25], source: "UN 2005 +0.05; CIS +0.05"}
      2010-06-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 2005 +0.05; 2 key votes -0.12"}
      2011-01-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2010 +0.06; 2 key votes -0.12"}
      2016-01-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2015 +0.09; 3 key votes -0.17"}
      2020-01-01: {value: -0.11, range: [-0.26, 0.04], source: "UN 2015 +0.09; 5 key votes -0.20"}

  BLR-TKM:
    affinity:
      1992-05-15: {value: 0.33, range: [0.08, 0.58], source: "UN 1993 +0.28; CIS +0.05"}
      1999-04-01: {value: 0.33, range: [0.08, 0.58], source: "UN 1993 +0.28; CIS +0.05"}
      2001-01-01: {value: 0.22, range: [-0.03, 0.47], source: "UN 2000 +0.17; CIS +0.05"}
      2006-06-01: {value: 0.14, range: [-0.11, 0.39], source: "UN 2005 +0.09; CIS +0.05"}
      2010-06-01: {value: 0.14, range: [-0.11, 0.39], source: "UN 2005 +0.09; CIS +0.05"}
      2011-01-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2010 +0.20; CIS +0.05"}
      2012-06-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2010 +0.20; CIS +0.05"}
      2016-01-01: {value: 0.21, range: [-0.04, 0.46], source: "UN 2015 +0.16; CIS +0.05"}

  BLR-UKR:
    affinity:
      1992-05-15: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      1999-04-01: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      2001-01-01: {value: 0.15, range: [0.00, 0.30], source: "UN 2000 +0.10; CIS +0.05"}
      2006-06-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2005 +0.13; CIS +0.05"}
      2010-06-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2005 +0.13; CIS +0.05; 2 key votes -0.12"}
      2011-01-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2010 +0.06; CIS +0.05; 2 key votes -0.12"}
      2012-06-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2010 +0.06; CIS +0.05; 2 key votes -0.12"}
      2016-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2015 +0.07; CIS +0.05; 3 key votes -0.17"}
      2020-01-01: {value: -0.13, range: [-0.28, 0.02], source: "UN 2015 +0.07; 5 key votes -0.20"}
    dependence:
      1992-05-15: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.68 % +0.09"}
      2001-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.68 % +0.09"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 5.83 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.76 % +0.05"}
      2012-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2011 8.26 % +0.07"}
    dependence_back:
      1992-05-15: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.03 % +0.05"}
      2001-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.03 % +0.05"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.82 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.47 % +0.02"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 3.7 % +0.03"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.49 % +0.04"}

  BLR-MDA:
    affinity:
      1992-05-15: {value: 0.20, range: [0.05, 0.35], source: "UN 1993 +0.15; CIS +0.05"}
      1999-04-01: {value: 0.20, range: [0.05, 0.35], source: "UN 1993 +0.15; CIS +0.05"}
      2001-01-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2006-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2005 +0.09; CIS +0.05"}
      2010-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2005 +0.09; CIS +0.05"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2016-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2015 +0.08; CIS +0.05; 3 key votes -0.08"}
      2020-01-01: {value: -0.02, range: [-0.17, 0.13], source: "UN 2015 +0.08; CIS +0.05; 5 key votes -0.15"}
    dependence_back:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.77 % +0.04"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.47 % +0.04"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.05 % +0.03"}

  BLR-AFG:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.20, 0.30], source: "UN 1993 +0.05"}
      1999-04-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 1993 +0.05"}
      2001-01-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2000 +0.28"}
      2006-06-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2005 +0.18"}
      2010-06-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2005 +0.18"}
      2011-01-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.19"}
      2012-06-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.19"}
      2016-01-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2015 +0.17"}

  BLR-TUR:
    affinity:
      1992-05-15: {value: 0.23, range: [0.08, 0.38], source: "UN 1993 +0.23"}
      1999-04-01: {value: 0.23, range: [0.08, 0.38], source: "UN 1993 +0.23"}
      2001-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2000 +0.05"}
      2006-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.12"}
      2010-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.12"}
      2011-01-01: {value: 0.15, range: [-0.00, 0.30], source: "UN 2010 +0.15"}
      2012-06-01: {value: 0.15, range: [-0.00, 0.30], source: "UN 2010 +0.15"}
      2016-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 +0.14; 3 key votes -0.08"}
      2020-01-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2015 +0.14; 5 key votes -0.15"}

  BLR-CHN:
    affinity:
      1992-05-15: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.07"}
      1999-04-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.07"}
      2001-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2000 +0.26"}
      2006-06-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2005 +0.20"}
      2010-06-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2005 +0.20"}
      2011-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2010 +0.19"}
      2012-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2010 +0.19"}
      2016-01-01: {value: 0.29, range: [0.14, 0.44], source: "UN 2015 +0.29"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.82 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.8 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.23 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.23 % +0.02"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 3.98 % +0.03"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.52 % +0.04"}

  BLR-IRN:
    affinity:
      1992-05-15: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.07"}
      1999-04-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 1993 -0.07"}
      2001-01-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2000 +0.13"}
      2006-06-01: {value: 0.04, range: [-0.11, 0.19], source: "UN 2005 +0.04"}
      2010-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.04; 2 key votes +0.12"}
      2011-01-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2015 +0.04; 3 key votes +0.08"}
      2020-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2015 +0.04; 5 key votes +0.10"}

  BLR-USA:
    affinity:
      1992-05-15: {value: -0.21, range: [-0.36, -0.06], source: "UN 1993 -0.21"}
      1999-04-01: {value: -0.21, range: [-0.36, -0.06], source: "UN 1993 -0.21"}
      2001-01-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2000 -0.30"}
      2006-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2010-06-01: {value: -0.42, range: [-0.57, -0.28], source: "UN 2005 -0.30; 2 key votes -0.12"}
      2011-01-01: {value: -0.40, range: [-0.55, -0.25], source: "UN 2010 -0.27; 2 key votes -0.12"}
      2012-06-01: {value: -0.40, range: [-0.55, -0.25], source: "UN 2010 -0.27; 2 key votes -0.12"}
      2016-01-01: {value: -0.42, range: [-0.57, -0.27], source: "UN 2015 -0.25; 3 key votes -0.17"}
      2020-01-01: {value: -0.45, range: [-0.60, -0.30], source: "UN 2015 -0.25; 5 key votes -0.20"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.02 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.02 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.79 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.19 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.19 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.55 % +0.01"}

  KAZ-KGZ:
    affinity:
      1992-05-15: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      1999-04-01:
        value: 0.37
        range: [0.22, 0.52]
        source: "UN 1993 +0.27; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05"
      2001-01-01:
        value: 0.34
        range: [0.19, 0.49]
        source: "UN 2000 +0.24; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05"
      2006-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2005 +0.30; CIS +0.05; SCO +0.05"}
      2010-06-01:
        value: 0.50
        range: [0.35, 0.65]
        source: "UN 2005 +0.30; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10"
      2011-01-01:
        value: 0.48
        range: [0.33, 0.63]
        source: "UN 2010 +0.28; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10"
      2012-06-01:
        value: 0.48
        range: [0.33, 0.63]
        source: "UN 2010 +0.28; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10"
      2016-01-01:
        value: 0.56
        range: [0.41, 0.71]
        source: >-
          UN 2015 +0.26; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10; Kyrgyzstan in the Eurasian Economic Union
          +0.10
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.34 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.34 % +0.03"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.81 % +0.01"}
    dependence_back:
      1992-05-15: {value: 0.17, range: [0.07, 0.27], source: "trade to 1994 20.71 % +0.17"}
      2001-01-01: {value: 0.17, range: [0.07, 0.27], source: "trade to 1994 20.71 % +0.17"}
      2006-06-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2001 10.7 % +0.09"}
      2010-06-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2006 15.85 % +0.13"}
      2011-01-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2006 15.85 % +0.13"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 7.11 % +0.06"}
      2016-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2014 9.95 % +0.08"}

  KAZ-TJK:
    affinity:
      1992-05-15: {value: 0.35, range: [0.20, 0.50], source: "UN 1993 +0.30; CIS +0.05"}
      1999-04-01: {value: 0.35, range: [0.20, 0.50], source: "UN 1993 +0.30; CIS +0.05"}
      2001-01-01: {value: 0.30, range: [0.15, 0.45], source: "UN 2000 +0.25; CIS +0.05"}
      2006-06-01: {value: 0.38, range: [0.23, 0.53], source: "UN 2005 +0.28; CIS +0.05; SCO +0.05"}
      2010-06-01: {value: 0.38, range: [0.23, 0.53], source: "UN 2005 +0.28; CIS +0.05; SCO +0.05"}
      2011-01-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2010 +0.30; CIS +0.05; SCO +0.05"}
      2012-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2010 +0.30; CIS +0.05; SCO +0.05"}
      2016-01-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2015 +0.27; CIS +0.05; SCO +0.05"}
    dependence_back:
      1992-05-15: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.93 % +0.07"}
      2001-01-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.93 % +0.07"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 6.77 % +0.05"}
      2010-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2006 8.75 % +0.07"}
      2012-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2011 8.29 % +0.07"}
      2016-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2014 10.82 % +0.09"}

  KAZ-UZB:
    affinity:
      1992-05-15: {value: -0.40, range: [-0.55, -0.25], source: "CIS +0.05; rivalry -0.45"}
      1999-04-01:
        value: -0.35
        range: [-0.50, -0.20]
        source: "CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; rivalry -0.45"
      2001-01-01:
        value: -0.07
        range: [-0.22, 0.08]
        source: "UN 2000 +0.28; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; rivalry -0.45"
      2006-06-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45"}
      2010-06-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45"}
      2011-01-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 2010 +0.29; CIS +0.05; SCO +0.05; rivalry -0.45"}
      2012-06-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 2010 +0.29; CIS +0.05; SCO +0.05; rivalry -0.45"}
      2016-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2015 +0.26; CIS +0.05; SCO +0.05; rivalry -0.45"}
      2020-01-01:
        value: 0.46
        range: [0.31, 0.61]
        source: "UN 2015 +0.26; CIS +0.05; SCO +0.05; Uzbekistan joins the Organization of Turkic States +0.10"
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.34 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.35 % +0.01"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.19 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2 % +0.02"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.72 % +0.04"}
      2010-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2006 7.14 % +0.06"}
      2011-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2006 7.14 % +0.06"}
      2012-06-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2011 10.88 % +0.09"}
      2016-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2014 11.88 % +0.10"}

  KAZ-AZE:
    affinity:
      1992-05-15: {value: 0.25, range: [0.10, 0.40], source: "UN 1993 +0.25"}
      1999-04-01: {value: 0.40, range: [0.25, 0.55], source: "UN 1993 +0.25; CIS +0.05; neutrality pact +0.10"}
      2001-01-01: {value: 0.38, range: [0.23, 0.53], source: "UN 2000 +0.23; CIS +0.05; neutrality pact +0.10"}
      2006-06-01: {value: 0.44, range: [0.29, 0.59], source: "UN 2005 +0.29; CIS +0.05; neutrality pact +0.10"}
      2010-06-01: {value: 0.44, range: [0.29, 0.59], source: "UN 2005 +0.29; CIS +0.05; Organization of Turkic States +0.10"}
      2011-01-01: {value: 0.43, range: [0.28, 0.58], source: "UN 2010 +0.28; CIS +0.05; Organization of Turkic States +0.10"}
      2012-06-01: {value: 0.43, range: [0.28, 0.58], source: "UN 2010 +0.28; CIS +0.05; Organization of Turkic States +0.10"}
      2016-01-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2015 +0.25; CIS +0.05; Organization of Turkic States +0.10"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.3 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.3 % +0.02"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
    dependence_back:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.69 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.69 % +0.04"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.91 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.55 % +0.01"}

  KAZ-GEO:
    affinity:
      1992-05-15: {value: 0.15, range: [0.00, 0.30], source: "UN 1993 +0.15"}
      1999-04-01: {value: 0.30, range: [0.15, 0.45], source: "UN 1993 +0.15; CIS +0.05; neutrality pact +0.10"}
      2001-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2000 +0.20; CIS +0.05; neutrality pact +0.10"}
      2006-06-01: {value: 0.21, range: [0.06, 0.36], source: "UN 2005 +0.06; CIS +0.05; neutrality pact +0.10"}
      2010-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.06; neutrality pact +0.10"}
      2012-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2010 +0.06; neutrality pact +0.10"}
      2016-01-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2015 +0.02; neutrality pact +0.10"}
      2020-01-01: {value: 0.02, range: [-0.13, 0.17], source: "UN 2015 +0.02"}

  KAZ-TKM:
    affinity:
      1992-05-15: {value: 0.32, range: [0.07, 0.57], source: "UN 1993 +0.27; CIS +0.05"}
      1999-04-01: {value: 0.42, range: [0.17, 0.67], source: "UN 1993 +0.27; CIS +0.05; neutrality pact +0.10"}
      2001-01-01: {value: 0.39, range: [0.14, 0.64], source: "UN 2000 +0.24; CIS +0.05; neutrality pact +0.10"}
      2006-06-01: {value: 0.23, range: [-0.02, 0.48], source: "UN 2005 +0.08; CIS +0.05; neutrality pact +0.10"}
      2010-06-01: {value: 0.23, range: [-0.02, 0.48], source: "UN 2005 +0.08; CIS +0.05; neutrality pact +0.10"}
      2011-01-01: {value: 0.35, range: [0.10, 0.60], source: "UN 2010 +0.20; CIS +0.05; neutrality pact +0.10"}
      2012-06-01: {value: 0.35, range: [0.10, 0.60], source: "UN 2010 +0.20; CIS +0.05; neutrality pact +0.10"}
      2016-01-01: {value: 0.38, range: [0.13, 0.63], source: "UN 2015 +0.23; CIS +0.05; neutrality pact +0.10"}
      2020-01-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2015 +0.23; CIS +0.05"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.18 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.18 % +0.03"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
    dependence_back:
      1992-05-15: {value: 0.08, range: [0.00, 0.18], source: "trade to 1994 10.34 % +0.08"}
      2001-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 1994 10.34 % +0.08"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 1.88 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.5 % +0.01"}

  KAZ-UKR:
    affinity:
      1992-05-15: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      1999-04-01: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      2001-01-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2000 +0.29; CIS +0.05"}
      2006-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.14; CIS +0.05"}
      2010-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.14; CIS +0.05"}
      2011-01-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2010 +0.07; CIS +0.05"}
      2012-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2010 +0.07; CIS +0.05"}
      2016-01-01: {value: 0.04, range: [-0.11, 0.19], source: "UN 2015 -0.01; CIS +0.05"}
      2020-01-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2015 -0.01"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.75 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.75 % +0.02"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.59 % +0.04"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.63 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.63 % +0.03"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 4.69 % +0.04"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.62 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.92 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.92 % +0.01"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.07 % +0.02"}

  KAZ-MDA:
    affinity:
      1992-05-15: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.17; CIS +0.05"}
      1999-04-01: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.17; CIS +0.05"}
      2001-01-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2000 +0.19; CIS +0.05"}
      2006-06-01: {value: 0.15, range: [0.00, 0.30], source: "UN 2005 +0.10; CIS +0.05"}
      2010-06-01: {value: 0.15, range: [0.00, 0.30], source: "UN 2005 +0.10; CIS +0.05"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2016-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 +0.01; CIS +0.05"}
    dependence_back:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.95 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.95 % +0.01"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 1.92 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 1.92 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.95 % +0.01"}

  KAZ-AFG:
    affinity:
      1992-05-15: {value: 0.04, range: [-0.21, 0.29], source: "UN 1993 +0.04"}
      1999-04-01: {value: -0.00, range: [-0.25, 0.25], source: "UN 1993 +0.04; 1 militarised disputes -0.04"}
      2001-01-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2000 +0.09; 1 militarised disputes -0.04"}
      2006-06-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2005 +0.17"}
      2010-06-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2005 +0.17"}
      2011-01-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.19"}
      2012-06-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2010 +0.19"}
      2016-01-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2015 +0.25"}
    dependence_back:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.75 % +0.02"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.98 % +0.04"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 4.43 % +0.04"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 4.13 % +0.03"}

  KAZ-TUR:
    affinity:
      1992-05-15: {value: 0.24, range: [0.09, 0.39], source: "UN 1993 +0.24"}
      2001-01-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2000 +0.24"}
      2006-06-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2005 +0.13"}
      2010-06-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2005 +0.13; Organization of Turkic States +0.10"}
      2011-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2010 +0.15; Organization of Turkic States +0.10"}
      2012-06-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2010 +0.15; Organization of Turkic States +0.10"}
      2016-01-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2015 +0.07; Organization of Turkic States +0.10"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.45 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.45 % +0.02"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.43 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.6 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.6 % +0.02"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 3.36 % +0.03"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.35 % +0.02"}

  KAZ-CHN:
    affinity:
      1992-05-15: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.09; dispute over border settled -0.10"}
      1999-04-01: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.09; dispute over border settled -0.10"}
      2001-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2000 +0.07"}
      2006-06-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2005 +0.19; SCO +0.05"}
      2012-06-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2010 +0.19; SCO +0.05"}
      2016-01-01: {value: 0.29, range: [0.14, 0.44], source: "UN 2015 +0.24; SCO +0.05"}
    dependence:
      1992-05-15: {value: 0.08, range: [0.00, 0.18], source: "trade to 1994 10.14 % +0.08"}
      2001-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 1994 10.14 % +0.08"}
      2006-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2001 7.8 % +0.06"}
      2010-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 10.08 % +0.08"}
      2011-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 10.08 % +0.08"}
      2012-06-01: {value: 0.16, range: [0.06, 0.26], source: "trade to 2011 19.63 % +0.16"}
      2016-01-01: {value: 0.18, range: [0.08, 0.28], source: "trade to 2014 22.15 % +0.18"}
    grievance: 0.10  # border: border settled
    grievance_back: 0.10

  KAZ-IRN:
    affinity:
      1992-05-15: {value: -0.08, range: [-0.23, 0.07], source: "UN 1993 -0.08"}
      1999-04-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 1993 -0.08"}
      2001-01-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 2000 -0.06"}
      2006-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2010-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2011-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2012-06-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2016-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2015 +0.11"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.04 % +0.02"}
      2010-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2011-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.72 % +0.01"}

  KAZ-USA:
    affinity:
      1992-05-15: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.19"}
      1999-04-01: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.19"}
      2001-01-01: {value: -0.16, range: [-0.31, -0.01], source: "UN 2000 -0.16"}
      2006-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2010-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2011-01-01: {value: -0.27, range: [-0.42, -0.12], source: "UN 2010 -0.27"}
      2012-06-01: {value: -0.27, range: [-0.42, -0.12], source: "UN 2010 -0.27"}
      2016-01-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2015 -0.30"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 3.02 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 3.02 % +0.02"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 5.21 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.43 % +0.04"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 4.21 % +0.03"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.6 % +0.02"}

  KGZ-TJK:
    affinity:
      1992-05-15:
        value: 0.22
        range: [0.07, 0.37]
        source: "UN 1993 +0.27; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10"
      1999-04-01:
        value: 0.22
        range: [0.07, 0.37]
        source: "UN 1993 +0.27; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10"
      2001-01-01:
        value: 0.24
        range: [0.09, 0.39]
        source: "UN 2000 +0.29; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10"
      2010-06-01:
        value: 0.24
        range: [0.09, 0.39]
        source: >-
          UN 2005 +0.28; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised disputes -0.04
      2011-01-01:
        value: 0.23
        range: [0.08, 0.38]
        source: >-
          UN 2010 +0.27; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised disputes -0.04
      2012-06-01:
        value: 0.23
        range: [0.08, 0.38]
        source: >-
          UN 2010 +0.27; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised disputes -0.04
      2016-01-01:
        value: 0.25
        range: [0.10, 0.40]
        source: >-
          UN 2015 +0.29; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised disputes -0.04
    grievance: 0.10  # border: undemarcated border, Vorukh, water
    grievance_back: 0.10

  KGZ-UZB:
    affinity:
      1992-05-15: {value: -0.05, range: [-0.20, 0.10], source: "CIS +0.05; dispute over Fergana border, Kempir-Abad -0.10"}
      1999-04-01:
        value: 0.00
        range: [-0.15, 0.15]
        source: >-
          CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; dispute over Fergana border, Kempir-Abad -0.10
      2001-01-01:
        value: 0.18
        range: [0.03, 0.33]
        source: >-
          UN 2000 +0.22; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; dispute over Fergana border,
          Kempir-Abad -0.10; 1 militarised disputes -0.04
      2006-06-01:
        value: -0.30
        range: [-0.45, -0.15]
        source: >-
          UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      2010-06-01:
        value: -0.30
        range: [-0.45, -0.15]
        source: >-
          UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      2011-01-01:
        value: -0.35
        range: [-0.50, -0.20]
        source: >-
          UN 2010 +0.26; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 4 militarised
          disputes -0.16
      2016-01-01:
        value: -0.35
        range: [-0.50, -0.20]
        source: >-
          UN 2015 +0.22; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      2020-01-01:
        value: 0.24
        range: [0.09, 0.39]
        source: >-
          UN 2015 +0.22; CIS +0.05; SCO +0.05; Uzbekistan joins the Organization of Turkic States +0.10; dispute over Fergana
          border, Kempir-Abad -0.10; 2 militarised disputes -0.08
    dependence:
      1992-05-15: {value: 0.19, range: [0.09, 0.29], source: "trade to 1994 11.08 % +0.09; gas +0.10"}
      2001-01-01: {value: 0.19, range: [0.09, 0.29], source: "trade to 1994 11.08 % +0.09; gas +0.10"}
      2006-06-01: {value: 0.21, range: [0.11, 0.31], source: "trade to 2001 13.72 % +0.11; gas +0.10"}
      2010-06-01: {value: 0.14, range: [0.04, 0.24], source: "trade to 2006 4.16 % +0.03; gas +0.10"}
      2012-06-01: {value: 0.14, range: [0.04, 0.24], source: "trade to 2011 4.82 % +0.04; gas +0.10"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.85 % +0.04"}
    dependence_back:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.52 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.52 % +0.03"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.99 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.01 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.01 % +0.01"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.9 % +0.02"}
    grievance: 0.10  # border: Fergana border, Kempir-Abad
    grievance_back: 0.10

  KGZ-AZE:
    affinity:
      1992-05-15: {value: 0.27, range: [0.12, 0.42], source: "UN 1993 +0.27"}
      1999-04-01: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 +0.27; CIS +0.05"}
      2001-01-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2000 +0.29; CIS +0.05"}
      2006-06-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2005 +0.30; CIS +0.05"}
      2010-06-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2005 +0.30; CIS +0.05; Organization of Turkic States +0.10"}
      2011-01-01: {value: 0.44, range: [0.29, 0.59], source: "UN 2010 +0.29; CIS +0.05; Organization of Turkic States +0.10"}
      2012-06-01: {value: 0.44, range: [0.29, 0.59], source: "UN 2010 +0.29; CIS +0.05; Organization of Turkic States +0.10"}
      2016-01-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2015 +0.30; CIS +0.05; Organization of Turkic States +0.10"}

  KGZ-GEO:
    affinity:
      1992-05-15: {value: 0.12, range: [-0.03, 0.27], source: "UN 1993 +0.12"}
      1999-04-01: {value: 0.17, range: [0.02, 0.32], source: "UN 1993 +0.12; CIS +0.05"}
      2001-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2000 +0.14; CIS +0.05"}
      2006-06-01: {value: 0.10, range: [-0.05, 0.25], source: "UN 2005 +0.05; CIS +0.05"}
      2010-06-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2005 +0.05"}
      2011-01-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2010 +0.08"}
      2012-06-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2010 +0.08"}
      2016-01-01: {value: -0.02, range: [-0.17, 0.13], source: "UN 2015 -0.02"}

  KGZ-TKM:
    affinity:
      1992-05-15: {value: 0.34, range: [0.09, 0.59], source: "UN 1993 +0.29; CIS +0.05"}
      1999-04-01: {value: 0.34, range: [0.09, 0.59], source: "UN 1993 +0.29; CIS +0.05"}
      2001-01-01: {value: 0.35, range: [0.10, 0.60], source: "UN 2000 +0.30; CIS +0.05"}
      2006-06-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2005 +0.08; CIS +0.05"}
      2010-06-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2005 +0.08; CIS +0.05"}
      2011-01-01: {value: 0.23, range: [-0.02, 0.48], source: "UN 2010 +0.18; CIS +0.05"}
      2012-06-01: {value: 0.23, range: [-0.02, 0.48], source: "UN 2010 +0.18; CIS +0.05"}
      2016-01-01: {value: 0.32, range: [0.07, 0.57], source: "UN 2015 +0.27; CIS +0.05"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.71 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.71 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.29 % +0.01"}
      2010-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  KGZ-UKR:
    affinity:
      1992-05-15: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      1999-04-01: {value: 0.33, range: [0.18, 0.48], source: "UN 1993 +0.28; CIS +0.05"}
      2001-01-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2000 +0.23; CIS +0.05"}
      2006-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.14; CIS +0.05"}
      2010-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.14; CIS +0.05"}
      2011-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.09; CIS +0.05"}
      2012-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.09; CIS +0.05"}
      2016-01-01: {value: 0.00, range: [-0.15, 0.15], source: "UN 2015 -0.05; CIS +0.05"}
      2020-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2015 -0.05"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.64 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.64 % +0.04"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.11 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.07 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.07 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.14 % +0.01"}

  KGZ-MDA:
    affinity:
      1992-05-15: {value: 0.19, range: [0.04, 0.34], source: "UN 1993 +0.14; CIS +0.05"}
      1999-04-01: {value: 0.19, range: [0.04, 0.34], source: "UN 1993 +0.14; CIS +0.05"}
      2001-01-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2000 +0.13; CIS +0.05"}
      2006-06-01: {value: 0.15, range: [0.00, 0.30], source: "UN 2005 +0.10; CIS +0.05"}
      2010-06-01: {value: 0.15, range: [0.00, 0.30], source: "UN 2005 +0.10; CIS +0.05"}
      2011-01-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2010 +0.08; CIS +0.05"}
      2012-06-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2010 +0.08; CIS +0.05"}
      2016-01-01: {value: 0.02, range: [-0.13, 0.17], source: "UN 2015 -0.03; CIS +0.05"}

  KGZ-AFG:
    affinity:
      1992-05-15: {value: 0.07, range: [-0.18, 0.32], source: "UN 1993 +0.07"}
      1999-04-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 1993 +0.07; 2 militarised disputes -0.08"}
      2001-01-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2000 +0.15; 2 militarised disputes -0.08"}
      2006-06-01: {value: 0.14, range: [-0.11, 0.39], source: "UN 2005 +0.18; 1 militarised disputes -0.04"}
      2010-06-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2005 +0.18"}
      2011-01-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2010 +0.17"}
      2012-06-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2010 +0.17"}
      2016-01-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2015 +0.29"}

  KGZ-TUR:
    affinity:
      1992-05-15: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.21"}
      1999-04-01: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.21"}
      2001-01-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2000 +0.18"}
      2006-06-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2005 +0.13"}
      2010-06-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2005 +0.13; Organization of Turkic States +0.10"}
      2011-01-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2010 +0.17; Organization of Turkic States +0.10"}
      2012-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2010 +0.17; Organization of Turkic States +0.10"}
      2016-01-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2015 +0.03; Organization of Turkic States +0.10"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.14 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.14 % +0.01"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.68 % +0.02"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.18 % +0.02"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 3.77 % +0.03"}

  KGZ-CHN:
    affinity:
      1992-05-15: {value: -0.16, range: [-0.31, -0.01], source: "UN 1993 -0.06; dispute over border -0.10"}
      1999-04-01: {value: -0.16, range: [-0.31, -0.01], source: "UN 1993 -0.06; dispute over border -0.10"}
      2001-01-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2000 +0.13; dispute over border -0.10"}
      2006-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2005 +0.19; SCO +0.05; dispute over border -0.10"}
      2010-06-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2005 +0.19; SCO +0.05"}
      2011-01-01: {value: 0.21, range: [0.06, 0.36], source: "UN 2010 +0.16; SCO +0.05"}
      2012-06-01: {value: 0.21, range: [0.06, 0.36], source: "UN 2010 +0.16; SCO +0.05"}
      2016-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2015 +0.20; SCO +0.05"}
    dependence:
      1992-05-15: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.19 % +0.07"}
      2006-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2001 9.17 % +0.07"}
      2010-06-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.98 % +0.10"}
      2011-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.98 % +0.10"}
      2012-06-01: {value: 0.52, range: [0.42, 0.62], source: "trade to 2011 56.95 % +0.46; loans +0.06"}
      2016-01-01: {value: 0.45, range: [0.35, 0.55], source: "trade to 2014 48.92 % +0.39; loans +0.06"}
    grievance: 0.10  # border: border
    grievance_back: 0.10

  KGZ-IRN:
    affinity:
      1992-05-15: {value: -0.05, range: [-0.20, 0.10], source: "UN 1993 -0.05"}
      1999-04-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 1993 -0.05"}
      2001-01-01: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      2006-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2010-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2011-01-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2010 -0.07"}
      2012-06-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2010 -0.07"}
      2016-01-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2015 +0.16"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.4 % +0.02"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.82 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.82 % +0.01"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  KGZ-USA:
    affinity:
      1992-05-15: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      1999-04-01: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      2001-01-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2000 -0.22; Manas base in KGZ +0.10"}
      2006-06-01: {value: -0.20, range: [-0.35, -0.05], source: "UN 2005 -0.30; Manas base in KGZ +0.10"}
      2010-06-01: {value: -0.20, range: [-0.35, -0.05], source: "UN 2005 -0.30; Manas base in KGZ +0.10"}
      2011-01-01: {value: -0.14, range: [-0.29, 0.01], source: "UN 2010 -0.24; Manas base in KGZ +0.10"}
      2012-06-01: {value: -0.14, range: [-0.29, 0.01], source: "UN 2010 -0.24; Manas base in KGZ +0.10"}
      2016-01-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2015 -0.30"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.43 % +0.04"}
      1999-04-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.43 % +0.04"}
      2001-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 5.43 % +0.04; garrison +0.05"}
      2006-06-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2001 5.77 % +0.05; garrison +0.05"}
      2010-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 3.95 % +0.03; garrison +0.05"}
      2011-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 3.95 % +0.03; garrison +0.05"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 1.13 % +0.01; garrison +0.05"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 1.04 % +0.01"}

  TJK-UZB:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: -0.05, range: [-0.20, 0.10], source: "CIS +0.05; dispute over mines, Rogun dam -0.10"}
      2001-01-01:
        value: 0.14
        range: [-0.01, 0.29]
        source: "UN 2000 +0.23; CIS +0.05; dispute over mines, Rogun dam -0.10; 1 militarised disputes -0.04"
      2006-06-01:
        value: 0.17
        range: [0.02, 0.32]
        source: "UN 2005 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12"
      2011-01-01:
        value: 0.17
        range: [0.02, 0.32]
        source: "UN 2010 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12"
      2012-06-01:
        value: 0.13
        range: [-0.02, 0.28]
        source: "UN 2010 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 4 militarised disputes -0.16"
      2016-01-01:
        value: 0.11
        range: [-0.04, 0.26]
        source: "UN 2015 +0.23; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12"
      2020-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2015 +0.23; CIS +0.05; SCO +0.05; 2 militarised disputes -0.08"}
    dependence:
      1992-05-15: {value: 0.24, range: [0.14, 0.34], source: "trade to 1994 12.86 % +0.10; gas +0.14"}
      2001-01-01: {value: 0.24, range: [0.14, 0.34], source: "trade to 1994 12.86 % +0.10; gas +0.14"}
      2006-06-01: {value: 0.35, range: [0.25, 0.45], source: "trade to 2001 26.55 % +0.21; gas +0.14"}
      2010-06-01: {value: 0.22, range: [0.12, 0.32], source: "trade to 2006 11.14 % +0.09; gas +0.14"}
      2011-01-01: {value: 0.22, range: [0.12, 0.32], source: "trade to 2006 11.14 % +0.09; gas +0.14"}
      2012-06-01: {value: 0.16, range: [0.06, 0.26], source: "trade to 2011 3 % +0.02; gas +0.14"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 1.61 % +0.01"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.99 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.99 % +0.02"}
      2006-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2001 7.59 % +0.06"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.99 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.99 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.82 % +0.01"}
      2016-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  TJK-AZE:
    affinity:
      1992-05-15: {value: 0.24, range: [0.09, 0.39], source: "UN 1993 +0.24"}
      1999-04-01: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.24; CIS +0.05"}
      2001-01-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2000 +0.28; CIS +0.05"}
      2006-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2010-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2005 +0.29; CIS +0.05"}
      2011-01-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2010 +0.28; CIS +0.05"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 3.1 % +0.02"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.99 % +0.02"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.27 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.27 % +0.04"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  TJK-GEO:
    affinity:
      1992-05-15: {value: 0.15, range: [0.00, 0.30], source: "UN 1993 +0.15"}
      1999-04-01: {value: 0.20, range: [0.05, 0.35], source: "UN 1993 +0.15; CIS +0.05"}
      2001-01-01: {value: 0.20, range: [0.05, 0.35], source: "UN 2000 +0.15; CIS +0.05"}
      2006-06-01: {value: 0.09, range: [-0.06, 0.24], source: "UN 2005 +0.04; CIS +0.05"}
      2010-06-01: {value: 0.04, range: [-0.11, 0.19], source: "UN 2005 +0.04"}
      2011-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2010 +0.05"}
      2012-06-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2010 +0.05"}
      2016-01-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2015 -0.01"}

  TJK-TKM:
    affinity:
      1992-05-15: {value: 0.31, range: [0.06, 0.56], source: "UN 1993 +0.26; CIS +0.05"}
      1999-04-01: {value: 0.31, range: [0.06, 0.56], source: "UN 1993 +0.26; CIS +0.05"}
      2001-01-01: {value: 0.34, range: [0.09, 0.59], source: "UN 2000 +0.29; CIS +0.05"}
      2006-06-01: {value: 0.15, range: [-0.10, 0.40], source: "UN 2005 +0.10; CIS +0.05"}
      2010-06-01: {value: 0.15, range: [-0.10, 0.40], source: "UN 2005 +0.10; CIS +0.05"}
      2011-01-01: {value: 0.26, range: [0.01, 0.51], source: "UN 2010 +0.21; CIS +0.05"}
      2012-06-01: {value: 0.26, range: [0.01, 0.51], source: "UN 2010 +0.21; CIS +0.05"}
      2016-01-01: {value: 0.31, range: [0.06, 0.56], source: "UN 2015 +0.26; CIS +0.05"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.73 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.73 % +0.04"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 4.07 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.33 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.4 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.4 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.49 % +0.01"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.77 % +0.01"}
      2016-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  TJK-UKR:
    affinity:
      1992-05-15: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      1999-04-01: {value: 0.31, range: [0.16, 0.46], source: "UN 1993 +0.26; CIS +0.05"}
      2001-01-01: {value: 0.29, range: [0.14, 0.44], source: "UN 2000 +0.24; CIS +0.05"}
      2006-06-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2005 +0.12; CIS +0.05"}
      2010-06-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2005 +0.12; CIS +0.05"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2016-01-01: {value: 0.01, range: [-0.14, 0.16], source: "UN 2015 -0.04; CIS +0.05"}
      2020-01-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2015 -0.04"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.2 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.2 % +0.01"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 5.03 % +0.04"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.37 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.37 % +0.03"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.59 % +0.02"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 1.31 % +0.01"}

  TJK-MDA:
    affinity:
      1992-05-15: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.17; CIS +0.05"}
      1999-04-01: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.17; CIS +0.05"}
      2001-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2000 +0.14; CIS +0.05"}
      2006-06-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2005 +0.08; CIS +0.05"}
      2010-06-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2005 +0.08; CIS +0.05"}
      2011-01-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2012-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2010 +0.06; CIS +0.05"}
      2016-01-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2015 -0.02; CIS +0.05"}

  TJK-AFG:
    affinity:
      1992-05-15: {value: 0.04, range: [-0.21, 0.29], source: "UN 1993 +0.04"}
      1999-04-01:
        value: -0.18
        range: [-0.43, 0.07]
        source: "UN 1993 +0.04; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12"
      2001-01-01:
        value: -0.08
        range: [-0.33, 0.17]
        source: "UN 2000 +0.14; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12"
      2006-06-01:
        value: -0.03
        range: [-0.28, 0.22]
        source: "UN 2005 +0.19; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12"
      2010-06-01:
        value: 0.05
        range: [-0.20, 0.30]
        source: "UN 2005 +0.19; dispute over Taliban rule, refugees -0.10; 1 militarised disputes -0.04"
      2011-01-01:
        value: 0.05
        range: [-0.20, 0.30]
        source: "UN 2010 +0.19; dispute over Taliban rule, refugees -0.10; 1 militarised disputes -0.04"
      2012-06-01: {value: 0.09, range: [-0.16, 0.34], source: "UN 2010 +0.19; dispute over Taliban rule, refugees -0.10"}
      2016-01-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2015 +0.28; dispute over Taliban rule, refugees -0.10"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.85 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 0.85 % +0.01"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.22 % +0.02"}

  TJK-TUR:
    affinity:
      1992-05-15: {value: 0.24, range: [0.09, 0.39], source: "UN 1993 +0.24"}
      1999-04-01: {value: 0.24, range: [0.09, 0.39], source: "UN 1993 +0.24"}
      2001-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2000 +0.19"}
      2006-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2005 +0.11"}
      2010-06-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 2005 +0.11"}
      2011-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.14"}
      2012-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.14"}
      2016-01-01: {value: 0.04, range: [-0.11, 0.19], source: "UN 2015 +0.04"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.33 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.38 % +0.01"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.05 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.05 % +0.04"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 8.12 % +0.06"}
      2016-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2014 9.42 % +0.08"}

  TJK-CHN:
    affinity:
      1992-05-15: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.09; dispute over Pamir border -0.10"}
      1999-04-01: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.09; dispute over Pamir border -0.10"}
      2001-01-01: {value: 0.02, range: [-0.13, 0.17], source: "UN 2000 +0.12; dispute over Pamir border -0.10"}
      2006-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.21; SCO +0.05; dispute over Pamir border -0.10"}
      2010-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.21; SCO +0.05; dispute over Pamir border -0.10"}
      2011-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2010 +0.19; SCO +0.05; dispute over Pamir border -0.10"}
      2012-06-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2010 +0.19; SCO +0.05"}
      2016-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2015 +0.21; SCO +0.05"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.89 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.11 % +0.01"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.39 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.39 % +0.04"}
      2012-06-01: {value: 0.26, range: [0.16, 0.36], source: "trade to 2011 22.92 % +0.18; loans +0.08"}
      2016-01-01: {value: 0.38, range: [0.28, 0.48], source: "trade to 2014 37.47 % +0.30; loans +0.08"}
    grievance: 0.10  # border: Pamir border
    grievance_back: 0.10

  TJK-IRN:
    affinity:
      1992-05-15: {value: -0.08, range: [-0.23, 0.07], source: "UN 1993 -0.08"}
      1999-04-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 1993 -0.08"}
      2001-01-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2000 -0.01"}
      2006-06-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2005 +0.05"}
      2010-06-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2005 +0.05"}
      2011-01-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2010 -0.04"}
      2012-06-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2010 -0.04"}
      2016-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2015 +0.14"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.55 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.68 % +0.01"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 4.23 % +0.03"}

  TJK-USA:
    affinity:
      1992-05-15: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.19"}
      1999-04-01: {value: -0.19, range: [-0.34, -0.04], source: "UN 1993 -0.19"}
      2001-01-01: {value: -0.21, range: [-0.36, -0.06], source: "UN 2000 -0.21"}
      2006-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2010-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2011-01-01: {value: -0.27, range: [-0.42, -0.12], source: "UN 2010 -0.27"}
      2012-06-01: {value: -0.27, range: [-0.42, -0.12], source: "UN 2010 -0.27"}
      2016-01-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2015 -0.30"}
    dependence:
      1992-05-15: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.93 % +0.06"}
      2001-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.93 % +0.06"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.3 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.13 % +0.02"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.18 % +0.02"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 0.86 % +0.01"}

  UZB-AZE:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.36, range: [0.21, 0.51], source: "UN 2000 +0.21; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2005 +0.27; CIS +0.05"}
      2010-06-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2005 +0.27; CIS +0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.45, range: [0.30, 0.59], source: "UN 2010 +0.27; CIS +0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2015 +0.21; CIS +0.05; 3 key votes +0.08"}
      2020-01-01:
        value: 0.41
        range: [0.26, 0.56]
        source: "UN 2015 +0.21; CIS +0.05; Uzbekistan joins the Organization of Turkic States +0.10; 5 key votes +0.05"

  UZB-GEO:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2000 +0.22; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2005 +0.02; CIS +0.05"}
      2010-06-01: {value: 0.15, range: [-0.00, 0.30], source: "UN 2005 +0.02; 2 key votes +0.12"}
      2011-01-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2010 +0.04; 2 key votes +0.12"}
      2012-06-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2010 +0.04; 2 key votes +0.12"}
      2016-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2015 +0.06; 3 key votes +0.08"}
      2020-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2015 +0.06"}

  UZB-TKM:
    affinity:
      1992-05-15: {value: -0.05, range: [-0.30, 0.20], source: "CIS +0.05; dispute over border -0.10"}
      1999-04-01: {value: -0.05, range: [-0.30, 0.20], source: "CIS +0.05; dispute over border -0.10"}
      2001-01-01: {value: 0.16, range: [-0.09, 0.41], source: "UN 2000 +0.21; CIS +0.05; dispute over border -0.10"}
      2010-06-01: {value: 0.16, range: [-0.09, 0.41], source: "UN 2005 +0.11; CIS +0.05"}
      2011-01-01: {value: 0.27, range: [0.02, 0.52], source: "UN 2010 +0.22; CIS +0.05"}
      2012-06-01: {value: 0.27, range: [0.02, 0.52], source: "UN 2010 +0.22; CIS +0.05"}
      2016-01-01: {value: 0.24, range: [-0.01, 0.49], source: "UN 2015 +0.19; CIS +0.05"}
    grievance: 0.10  # border: border
    grievance_back: 0.10

  UZB-UKR:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.43, range: [0.28, 0.58], source: "UN 2000 +0.28; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.11; CIS +0.05"}
      2010-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2005 +0.11; CIS +0.05; 2 key votes +0.12"}
      2011-01-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2010 +0.05; CIS +0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2010 +0.05; CIS +0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2015 +0.03; CIS +0.05; 3 key votes +0.08"}
      2020-01-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2015 +0.03"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 1.94 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 1.94 % +0.02"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 5.96 % +0.05"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.37 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 5.37 % +0.04"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 7.98 % +0.06"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.48 % +0.02"}

  UZB-MDA:
    affinity:
      1992-05-15: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      1999-04-01: {value: 0.05, range: [-0.10, 0.20], source: "CIS +0.05"}
      2001-01-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2000 +0.22; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2005 +0.07; CIS +0.05"}
      2010-06-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2005 +0.07; CIS +0.05; 2 key votes +0.12"}
      2011-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2010 +0.05; CIS +0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2010 +0.05; CIS +0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.18, range: [0.03, 0.33], source: "UN 2015 +0.05; CIS +0.05; 3 key votes +0.08"}
      2020-01-01: {value: 0.10, range: [-0.05, 0.25], source: "UN 2015 +0.05; CIS +0.05"}

  UZB-AFG:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.25, 0.25], source: "nothing known between them"}
      1999-04-01: {value: -0.12, range: [-0.37, 0.13], source: "3 militarised disputes -0.12"}
      2001-01-01: {value: -0.10, range: [-0.35, 0.15], source: "UN 2000 +0.06; 4 militarised disputes -0.16"}
      2006-06-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2005 +0.21; 4 militarised disputes -0.16"}
      2010-06-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2005 +0.21; 2 key votes +0.12; 2 militarised disputes -0.08"}
      2011-01-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2010 +0.20; 2 key votes +0.12; 1 militarised disputes -0.04"}
      2012-06-01: {value: 0.33, range: [0.08, 0.58], source: "UN 2010 +0.20; 2 key votes +0.12"}
      2016-01-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2015 +0.21; 3 key votes +0.08"}
      2020-01-01: {value: 0.26, range: [0.01, 0.51], source: "UN 2015 +0.21; 5 key votes +0.05"}

  UZB-TUR:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      2001-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2000 +0.26"}
      2006-06-01: {value: 0.10, range: [-0.05, 0.25], source: "UN 2005 +0.10"}
      2010-06-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2005 +0.10; 2 key votes +0.12"}
      2011-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2010 +0.13; 2 key votes +0.12"}
      2012-06-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2010 +0.13; 2 key votes +0.12"}
      2016-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2015 +0.11; 3 key votes +0.08"}
      2020-01-01:
        value: 0.21
        range: [0.06, 0.36]
        source: "UN 2015 +0.11; Uzbekistan joins the Organization of Turkic States +0.10"
    dependence:
      1992-05-15: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.52 % +0.05"}
      2001-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 1994 6.52 % +0.05"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.55 % +0.03"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.73 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.73 % +0.05"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 6.96 % +0.06"}

  UZB-CHN:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      2001-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2000 +0.05"}
      2006-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2005 +0.22; SCO +0.05"}
      2010-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2005 +0.22; SCO +0.05"}
      2011-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2010 +0.20; SCO +0.05"}
      2012-06-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2010 +0.20; SCO +0.05"}
      2016-01-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2015 +0.28; SCO +0.05"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.52 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.52 % +0.03"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.26 % +0.01"}
      2010-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 9.69 % +0.08"}
      2011-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 9.69 % +0.08"}
      2012-06-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2011 15.15 % +0.12"}
      2016-01-01: {value: 0.17, range: [0.07, 0.27], source: "trade to 2014 20.88 % +0.17"}

  UZB-IRN:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      2001-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2000 -0.09"}
      2006-06-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2005 +0.06"}
      2010-06-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2005 +0.06"}
      2011-01-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 2010 -0.03"}
      2012-06-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 2010 -0.03"}
      2016-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2015 +0.07"}
      2020-01-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2015 +0.07; 5 key votes +0.05"}

  UZB-USA:
    affinity:
      1992-05-15: {value: 0.00, range: [-0.15, 0.15], source: "nothing known between them"}
      1999-04-01: {value: 0.20, range: [0.05, 0.35], source: "partnership until Andijan, declaration of 2002 +0.20"}
      2001-01-01:
        value: 0.06
        range: [-0.09, 0.21]
        source: "UN 2000 -0.14; partnership until Andijan, declaration of 2002 +0.20"
      2006-06-01: {value: -0.30, range: [-0.45, -0.15], source: "UN 2005 -0.30"}
      2010-06-01: {value: -0.42, range: [-0.57, -0.28], source: "UN 2005 -0.30; 2 key votes -0.12"}
      2011-01-01: {value: -0.41, range: [-0.56, -0.26], source: "UN 2010 -0.28; 2 key votes -0.12"}
      2012-06-01: {value: -0.41, range: [-0.56, -0.26], source: "UN 2010 -0.28; 2 key votes -0.12"}
      2016-01-01: {value: -0.37, range: [-0.52, -0.22], source: "UN 2015 -0.28; 3 key votes -0.08"}
      2020-01-01: {value: -0.38, range: [-0.53, -0.23], source: "UN 2015 -0.28; 5 key votes -0.10"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.43 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.43 % +0.03"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.83 % +0.04"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.06 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 3.06 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.16 % +0.01"}

  AZE-GEO:
    affinity:
      1992-05-15: {value: 0.10, range: [-0.05, 0.25], source: "UN 1993 +0.10"}
      1999-04-01: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.10; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04"}
      2001-01-01: {value: 0.24, range: [0.09, 0.39], source: "UN 2000 +0.13; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04"}
      2006-06-01: {value: 0.16, range: [0.01, 0.31], source: "UN 2005 +0.05; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04"}
      2010-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2005 +0.05; GUAM +0.10; 2 key votes +0.25"}
      2011-01-01: {value: 0.43, range: [0.28, 0.58], source: "UN 2010 +0.08; GUAM +0.10; 2 key votes +0.25"}
      2012-06-01: {value: 0.43, range: [0.28, 0.58], source: "UN 2010 +0.08; GUAM +0.10; 2 key votes +0.25"}
      2016-01-01: {value: 0.32, range: [0.17, 0.47], source: "UN 2015 -0.03; GUAM +0.10; 3 key votes +0.25"}
      2020-01-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2015 -0.03; GUAM +0.10; 5 key votes +0.20"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.57 % +0.03"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.26 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.84 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.84 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.77 % +0.01"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.12 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.12, range: [0.02, 0.22], source: "trade to 1994 14.9 % +0.12"}
      2001-01-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 1994 14.9 % +0.12"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 6.44 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.81 % +0.05"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 7.19 % +0.06"}

  AZE-TKM:
    affinity:
      1992-05-15: {value: 0.28, range: [0.03, 0.53], source: "UN 1993 +0.28"}
      1999-04-01: {value: 0.23, range: [-0.02, 0.48], source: "UN 1993 +0.28; CIS +0.05; dispute over Caspian field -0.10"}
      2001-01-01: {value: 0.24, range: [-0.01, 0.49], source: "UN 2000 +0.29; CIS +0.05; dispute over Caspian field -0.10"}
      2006-06-01: {value: 0.04, range: [-0.21, 0.29], source: "UN 2005 +0.09; CIS +0.05; dispute over Caspian field -0.10"}
      2010-06-01: {value: 0.04, range: [-0.21, 0.29], source: "UN 2005 +0.09; CIS +0.05; dispute over Caspian field -0.10"}
      2011-01-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2010 +0.18; CIS +0.05; dispute over Caspian field -0.10"}
      2012-06-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2010 +0.18; CIS +0.05; dispute over Caspian field -0.10"}
      2016-01-01: {value: 0.22, range: [-0.03, 0.47], source: "UN 2015 +0.27; CIS +0.05; dispute over Caspian field -0.10"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.4 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.4 % +0.04"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.34 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.61 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.61 % +0.02"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
    dependence_back:
      1992-05-15: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.51 % +0.07"}
      2001-01-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 1994 8.51 % +0.07"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.38 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.4 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.4 % +0.03"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  AZE-UKR:
    affinity:
      1992-05-15: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.29"}
      1999-04-01: {value: 0.44, range: [0.29, 0.59], source: "UN 1993 +0.29; CIS +0.05; GUAM +0.10"}
      2001-01-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2000 +0.22; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2005 +0.13; CIS +0.05; GUAM +0.10"}
      2010-06-01: {value: 0.53, range: [0.38, 0.68], source: "UN 2005 +0.13; CIS +0.05; GUAM +0.10; 2 key votes +0.25"}
      2011-01-01: {value: 0.48, range: [0.33, 0.63], source: "UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.25"}
      2012-06-01: {value: 0.48, range: [0.33, 0.63], source: "UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.25"}
      2016-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2015 -0.05; CIS +0.05; GUAM +0.10; 3 key votes +0.25"}
      2020-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2015 -0.05; GUAM +0.10; 5 key votes +0.20"}
    dependence:
      1992-05-15: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.59 % +0.09"}
      2001-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.59 % +0.09"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.43 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.75 % +0.02"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 3.61 % +0.03"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 1.58 % +0.01"}

  AZE-MDA:
    affinity:
      1992-05-15: {value: 0.11, range: [-0.04, 0.26], source: "UN 1993 +0.11"}
      1999-04-01: {value: 0.26, range: [0.11, 0.41], source: "UN 1993 +0.11; CIS +0.05; GUAM +0.10"}
      2001-01-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2000 +0.12; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2005 +0.10; CIS +0.05; GUAM +0.10"}
      2010-06-01: {value: 0.37, range: [0.22, 0.52], source: "UN 2005 +0.10; CIS +0.05; GUAM +0.10; 2 key votes +0.12"}
      2011-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.12"}
      2012-06-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.12"}
      2016-01-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2015 -0.04; CIS +0.05; GUAM +0.10; 3 key votes +0.17"}
      2020-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2015 -0.04; CIS +0.05; GUAM +0.10; 5 key votes +0.15"}

  AZE-AFG:
    affinity:
      1992-05-15: {value: 0.09, range: [-0.16, 0.34], source: "UN 1993 +0.09"}
      1999-04-01: {value: 0.09, range: [-0.16, 0.34], source: "UN 1993 +0.09"}
      2001-01-01: {value: 0.16, range: [-0.09, 0.41], source: "UN 2000 +0.16"}
      2006-06-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2005 +0.18"}
      2010-06-01: {value: 0.31, range: [0.06, 0.56], source: "UN 2005 +0.18; 2 key votes +0.12"}
      2011-01-01: {value: 0.30, range: [0.05, 0.55], source: "UN 2010 +0.17; 2 key votes +0.12"}
      2012-06-01: {value: 0.30, range: [0.05, 0.55], source: "UN 2010 +0.17; 2 key votes +0.12"}
      2016-01-01: {value: 0.38, range: [0.13, 0.63], source: "UN 2015 +0.29; 3 key votes +0.08"}
      2020-01-01: {value: 0.34, range: [0.09, 0.59], source: "UN 2015 +0.29; 5 key votes +0.05"}
    dependence_back:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.71 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.71 % +0.01"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2011-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.9 % +0.01"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.35 % +0.02"}

  AZE-TUR:
    affinity:
      1992-05-15: {value: 0.19, range: [0.04, 0.34], source: "UN 1993 +0.19"}
      1999-04-01:
        value: 0.44
        range: [0.29, 0.59]
        source: "UN 1993 +0.19; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25"
      2001-01-01:
        value: 0.42
        range: [0.27, 0.57]
        source: "UN 2000 +0.17; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25"
      2006-06-01:
        value: 0.37
        range: [0.22, 0.52]
        source: "UN 2005 +0.12; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25"
      2010-06-01:
        value: 0.60
        range: [0.45, 0.75]
        source: >-
          UN 2005 +0.12; Organization of Turkic States +0.10; treaty of friendship and mutual help of 1994 (ATOP lists it as
          defence) +0.25; 2 key votes +0.12
      2011-01-01:
        value: 0.59
        range: [0.44, 0.74]
        source: >-
          UN 2010 +0.16; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States +0.10; 2
          key votes +0.12
      2012-06-01:
        value: 0.59
        range: [0.44, 0.74]
        source: >-
          UN 2010 +0.16; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States +0.10; 2
          key votes +0.12
      2016-01-01:
        value: 0.49
        range: [0.34, 0.64]
        source: >-
          UN 2015 +0.02; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States +0.10; 3
          key votes +0.17
      2020-01-01:
        value: 0.57
        range: [0.42, 0.72]
        source: >-
          UN 2015 +0.02; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States +0.10;
          advisers, monitoring centre in AZE +0.10; 5 key votes +0.15
    dependence:
      1992-05-15: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.99 % +0.06"}
      2001-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.99 % +0.06"}
      2006-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2001 8.66 % +0.07"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.81 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.81 % +0.05"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 5.14 % +0.04"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 5.3 % +0.04"}
      2020-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2014 5.3 % +0.04; garrison +0.05"}

  AZE-CHN:
    affinity:
      1992-05-15: {value: -0.03, range: [-0.18, 0.12], source: "UN 1993 -0.03"}
      1999-04-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 1993 -0.03"}
      2001-01-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2000 +0.14"}
      2006-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.19"}
      2010-06-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2005 +0.19"}
      2011-01-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2010 +0.17"}
      2012-06-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2010 +0.17"}
      2016-01-01: {value: 0.19, range: [0.04, 0.34], source: "UN 2015 +0.19"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.18 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.19 % +0.02"}

  AZE-IRN:
    affinity:
      1992-05-15: {value: -0.03, range: [-0.18, 0.12], source: "UN 1993 -0.03"}
      1999-04-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 1993 -0.03"}
      2001-01-01: {value: -0.09, range: [-0.24, 0.06], source: "UN 2000 +0.01; dispute over Zangezur, Caspian -0.10"}
      2006-06-01:
        value: -0.18
        range: [-0.33, -0.03]
        source: "UN 2005 +0.04; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12"
      2010-06-01:
        value: -0.31
        range: [-0.46, -0.16]
        source: "UN 2005 +0.04; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12"
      2011-01-01:
        value: -0.41
        range: [-0.56, -0.26]
        source: "UN 2010 -0.07; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12"
      2012-06-01:
        value: -0.41
        range: [-0.56, -0.26]
        source: "UN 2010 -0.07; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12"
      2016-01-01:
        value: -0.06
        range: [-0.21, 0.09]
        source: "UN 2015 +0.16; 3 key votes -0.08; dispute over Zangezur, Caspian -0.10; 1 militarised disputes -0.04"
      2020-01-01:
        value: -0.03
        range: [-0.18, 0.12]
        source: "UN 2015 +0.16; 5 key votes -0.05; dispute over Zangezur, Caspian -0.10; 1 militarised disputes -0.04"
    dependence:
      1992-05-15: {value: 0.15, range: [0.05, 0.25], source: "trade to 1994 18.76 % +0.15"}
      2001-01-01: {value: 0.15, range: [0.05, 0.25], source: "trade to 1994 18.76 % +0.15"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 3.07 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.43 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.85 % +0.01"}

  AZE-USA:
    affinity:
      1992-05-15: {value: -0.25, range: [-0.40, -0.10], source: "UN 1993 -0.25"}
      1999-04-01: {value: -0.10, range: [-0.25, 0.05], source: "UN 1993 -0.25; oil contracts and the visit of 1997 +0.15"}
      2001-01-01: {value: -0.08, range: [-0.23, 0.07], source: "UN 2000 -0.23; oil contracts and the visit of 1997 +0.15"}
      2006-06-01: {value: -0.15, range: [-0.30, 0.00], source: "UN 2005 -0.30; oil contracts and the visit of 1997 +0.15"}
      2010-06-01: {value: -0.15, range: [-0.30, 0.00], source: "UN 2005 -0.30; oil contracts and the visit of 1997 +0.15"}
      2011-01-01: {value: -0.10, range: [-0.25, 0.05], source: "UN 2010 -0.25; oil contracts and the visit of 1997 +0.15"}
      2012-06-01: {value: -0.10, range: [-0.25, 0.05], source: "UN 2010 -0.25; oil contracts and the visit of 1997 +0.15"}
      2016-01-01:
        value: -0.07
        range: [-0.22, 0.08]
        source: "UN 2015 -0.30; oil contracts and the visit of 1997 +0.15; 3 key votes +0.08"
      2020-01-01:
        value: -0.05
        range: [-0.20, 0.10]
        source: "UN 2015 -0.30; oil contracts and the visit of 1997 +0.15; 5 key votes +0.10"
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.88 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.88 % +0.01"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.96 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.56 % +0.04"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 8.08 % +0.06"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.74 % +0.04"}

  GEO-TKM:
    affinity:
      1992-05-15: {value: 0.12, range: [-0.13, 0.37], source: "UN 1993 +0.12"}
      1999-04-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 1993 +0.12; CIS +0.05"}
      2001-01-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2000 +0.14; CIS +0.05"}
      2006-06-01: {value: -0.11, range: [-0.36, 0.14], source: "UN 2005 -0.16; CIS +0.05"}
      2010-06-01: {value: -0.16, range: [-0.41, 0.09], source: "UN 2005 -0.16"}
      2011-01-01: {value: -0.04, range: [-0.29, 0.21], source: "UN 2010 -0.04"}
      2012-06-01: {value: -0.04, range: [-0.29, 0.21], source: "UN 2010 -0.04"}
      2016-01-01: {value: -0.05, range: [-0.30, 0.20], source: "UN 2015 -0.05"}
    dependence:
      1992-05-15: {value: 0.18, range: [0.08, 0.28], source: "trade to 1994 22.82 % +0.18"}
      2001-01-01: {value: 0.18, range: [0.08, 0.28], source: "trade to 1994 22.82 % +0.18"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.28 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.3 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.3 % +0.03"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.95 % +0.01"}
      2016-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
    dependence_back:
      1992-05-15: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.97 % +0.06"}
      2001-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 1994 7.97 % +0.06"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.82 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.34 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.34 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 0.66 % +0.01"}
      2016-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  GEO-UKR:
    affinity:
      1992-05-15: {value: 0.11, range: [-0.04, 0.26], source: "UN 1993 +0.11"}
      1999-04-01: {value: 0.36, range: [0.21, 0.51], source: "UN 1993 +0.11; CIS +0.05; GUAM +0.10; neutrality pact +0.10"}
      2001-01-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2000 +0.20; CIS +0.05; GUAM +0.10; neutrality pact +0.10"}
      2006-06-01: {value: 0.47, range: [0.32, 0.62], source: "UN 2005 +0.22; CIS +0.05; GUAM +0.10; neutrality pact +0.10"}
      2010-06-01:
        value: 0.67
        range: [0.52, 0.82]
        source: "UN 2005 +0.22; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25"
      2011-01-01:
        value: 0.74
        range: [0.59, 0.89]
        source: "UN 2010 +0.29; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25"
      2012-06-01:
        value: 0.74
        range: [0.59, 0.89]
        source: "UN 2010 +0.29; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25"
      2016-01-01:
        value: 0.72
        range: [0.57, 0.87]
        source: "UN 2015 +0.27; GUAM +0.10; neutrality pact +0.10; 3 key votes +0.25"
      2020-01-01: {value: 0.62, range: [0.47, 0.77], source: "UN 2015 +0.27; GUAM +0.10; 5 key votes +0.25"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.55 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.55 % +0.04"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 4.26 % +0.03"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.87 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.87 % +0.05"}
      2012-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2011 8.88 % +0.07"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 7.12 % +0.06"}

  GEO-MDA:
    affinity:
      1992-05-15: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.29"}
      1999-04-01: {value: 0.44, range: [0.29, 0.59], source: "UN 1993 +0.29; CIS +0.05; GUAM +0.10"}
      2001-01-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2000 +0.30; CIS +0.05; GUAM +0.10"}
      2006-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2005 +0.25; CIS +0.05; GUAM +0.10"}
      2010-06-01: {value: 0.48, range: [0.33, 0.63], source: "UN 2005 +0.25; GUAM +0.10; 2 key votes +0.12"}
      2011-01-01: {value: 0.52, range: [0.37, 0.67], source: "UN 2010 +0.30; GUAM +0.10; 2 key votes +0.12"}
      2012-06-01: {value: 0.52, range: [0.37, 0.67], source: "UN 2010 +0.30; GUAM +0.10; 2 key votes +0.12"}
      2016-01-01: {value: 0.56, range: [0.41, 0.71], source: "UN 2015 +0.29; GUAM +0.10; 3 key votes +0.17"}
      2020-01-01: {value: 0.59, range: [0.44, 0.74], source: "UN 2015 +0.29; GUAM +0.10; 5 key votes +0.20"}

  GEO-AFG:
    affinity:
      1992-05-15: {value: -0.11, range: [-0.36, 0.14], source: "UN 1993 -0.11"}
      1999-04-01: {value: -0.11, range: [-0.36, 0.14], source: "UN 1993 -0.11"}
      2001-01-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 2000 -0.01"}
      2006-06-01: {value: -0.07, range: [-0.32, 0.18], source: "UN 2005 -0.07"}
      2010-06-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2005 -0.07; 2 key votes +0.12"}
      2011-01-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2015 -0.03; 3 key votes +0.08"}
      2020-01-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 2015 -0.03; 5 key votes +0.05"}

  GEO-TUR:
    affinity:
      1992-05-15: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.21"}
      1999-04-01: {value: 0.21, range: [0.06, 0.36], source: "UN 1993 +0.21"}
      2001-01-01: {value: 0.26, range: [0.11, 0.41], source: "UN 2000 +0.26"}
      2006-06-01: {value: 0.23, range: [0.08, 0.38], source: "UN 2005 +0.23"}
      2010-06-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2005 +0.23; 2 key votes +0.12"}
      2011-01-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2010 +0.21; 2 key votes +0.12"}
      2012-06-01: {value: 0.33, range: [0.18, 0.48], source: "UN 2010 +0.21; 2 key votes +0.12"}
      2016-01-01: {value: 0.42, range: [0.27, 0.57], source: "UN 2015 +0.25; 3 key votes +0.17"}
      2020-01-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2015 +0.25; 5 key votes +0.20"}
    dependence:
      1992-05-15: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.7 % +0.09"}
      2001-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.7 % +0.09"}
      2006-06-01: {value: 0.15, range: [0.05, 0.25], source: "trade to 2001 19.28 % +0.15"}
      2010-06-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2006 16.34 % +0.13"}

  GEO-CHN:
    affinity:
      1992-05-15: {value: -0.24, range: [-0.39, -0.09], source: "UN 1993 -0.24"}
      1999-04-01: {value: -0.24, range: [-0.39, -0.09], source: "UN 1993 -0.24"}
      2001-01-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 2000 -0.03"}
      2006-06-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 2005 -0.06"}
      2012-06-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 2010 -0.06"}
      2016-01-01: {value: 0.08, range: [-0.07, 0.23], source: "UN 2015 +0.08"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.78 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 0.78 % +0.01"}
      2006-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2010-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.71 % +0.01"}
      2011-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2006 1.71 % +0.01"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 5.28 % +0.04"}
      2016-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2014 6.79 % +0.05"}

  GEO-IRN:
    affinity:
      1992-05-15: {value: -0.23, range: [-0.38, -0.08], source: "UN 1993 -0.23"}
      1999-04-01: {value: -0.23, range: [-0.38, -0.08], source: "UN 1993 -0.23"}
      2001-01-01: {value: -0.16, range: [-0.31, -0.01], source: "UN 2000 -0.16"}
      2006-06-01: {value: -0.21, range: [-0.36, -0.06], source: "UN 2005 -0.21"}
      2010-06-01: {value: -0.34, range: [-0.49, -0.19], source: "UN 2005 -0.21; 2 key votes -0.12"}
      2011-01-01: {value: -0.42, range: [-0.57, -0.27], source: "UN 2010 -0.29; 2 key votes -0.12"}
      2012-06-01: {value: -0.42, range: [-0.57, -0.27], source: "UN 2010 -0.29; 2 key votes -0.12"}
      2016-01-01: {value: -0.25, range: [-0.40, -0.10], source: "UN 2015 -0.17; 3 key votes -0.08"}
      2020-01-01: {value: -0.27, range: [-0.42, -0.12], source: "UN 2015 -0.17; 5 key votes -0.10"}

  GEO-USA:
    affinity:
      1992-05-15: {value: -0.04, range: [-0.19, 0.11], source: "UN 1993 -0.04"}
      1999-04-01: {value: 0.11, range: [-0.04, 0.26], source: "UN 1993 -0.04; aid, training, charter of 2009 +0.15"}
      2001-01-01: {value: 0.09, range: [-0.06, 0.24], source: "UN 2000 -0.06; aid, training, charter of 2009 +0.15"}
      2006-06-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2005 -0.08; aid, training, charter of 2009 +0.15"}
      2010-06-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2005 -0.08; aid, training, charter of 2009 +0.15"}
      2011-01-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2010 -0.03; aid, training, charter of 2009 +0.15"}
      2012-06-01: {value: 0.12, range: [-0.03, 0.27], source: "UN 2010 -0.03; aid, training, charter of 2009 +0.15"}
      2016-01-01:
        value: 0.19
        range: [0.04, 0.34]
        source: "UN 2015 -0.04; aid, training, charter of 2009 +0.15; 3 key votes +0.08"
      2020-01-01:
        value: 0.26
        range: [0.11, 0.41]
        source: "UN 2015 -0.04; aid, training, charter of 2009 +0.15; 5 key votes +0.15"
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.21 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.21 % +0.03"}
      2006-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2001 7.88 % +0.06"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.65 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 6.65 % +0.05"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 5.42 % +0.04"}

  TKM-UKR:
    affinity:
      1992-05-15: {value: 0.34, range: [0.09, 0.59], source: "UN 1993 +0.29; CIS +0.05"}
      1999-04-01: {value: 0.34, range: [0.09, 0.59], source: "UN 1993 +0.29; CIS +0.05"}
      2001-01-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2000 +0.23; CIS +0.05"}
      2006-06-01: {value: -0.03, range: [-0.28, 0.22], source: "UN 2005 -0.08; CIS +0.05"}
      2010-06-01: {value: -0.03, range: [-0.28, 0.22], source: "UN 2005 -0.08; CIS +0.05"}
      2011-01-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 2010 -0.03; CIS +0.05"}
      2012-06-01: {value: 0.02, range: [-0.23, 0.27], source: "UN 2010 -0.03; CIS +0.05"}
      2016-01-01: {value: -0.03, range: [-0.28, 0.22], source: "UN 2015 -0.08; CIS +0.05"}
      2020-01-01: {value: -0.08, range: [-0.33, 0.17], source: "UN 2015 -0.08"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.29, range: [0.19, 0.39], source: "trade to 2001 36.23 % +0.29"}
      2010-06-01: {value: 0.32, range: [0.22, 0.42], source: "trade to 2006 39.54 % +0.32"}
      2011-01-01: {value: 0.32, range: [0.22, 0.42], source: "trade to 2006 39.54 % +0.32"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 6.09 % +0.05"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.67 % +0.02"}
    dependence_back:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2001 4.43 % +0.04"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.99 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.99 % +0.03"}
      2012-06-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}

  TKM-MDA:
    affinity:
      1992-05-15: {value: 0.18, range: [-0.07, 0.43], source: "UN 1993 +0.13; CIS +0.05"}
      2001-01-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2000 +0.13; CIS +0.05"}
      2006-06-01: {value: -0.07, range: [-0.32, 0.18], source: "UN 2005 -0.12; CIS +0.05"}
      2010-06-01: {value: -0.07, range: [-0.32, 0.18], source: "UN 2005 -0.12; CIS +0.05"}
      2011-01-01: {value: 0.01, range: [-0.24, 0.26], source: "UN 2010 -0.04; CIS +0.05"}
      2012-06-01: {value: 0.01, range: [-0.24, 0.26], source: "UN 2010 -0.04; CIS +0.05"}
      2016-01-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 2015 -0.06; CIS +0.05"}

  TKM-AFG:
    affinity:
      1992-05-15: {value: 0.07, range: [-0.18, 0.32], source: "UN 1993 +0.07"}
      1999-04-01: {value: 0.03, range: [-0.22, 0.28], source: "UN 1993 +0.07; 1 militarised disputes -0.04"}
      2001-01-01: {value: 0.11, range: [-0.14, 0.36], source: "UN 2000 +0.15; 1 militarised disputes -0.04"}
      2006-06-01: {value: 0.20, range: [-0.05, 0.45], source: "UN 2005 +0.20"}
      2010-06-01: {value: 0.20, range: [-0.05, 0.45], source: "UN 2005 +0.20"}
      2011-01-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2010 +0.29"}
      2012-06-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2010 +0.29"}
      2016-01-01: {value: 0.24, range: [-0.01, 0.49], source: "UN 2015 +0.28; 1 militarised disputes -0.04"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.1 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 1.99 % +0.02"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.41 % +0.02"}
      2016-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2014 1.72 % +0.01"}
    dependence_back:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 5.8 % +0.05"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.62 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.62 % +0.04"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.94 % +0.02"}
      2016-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2014 4.31 % +0.03"}

  TKM-TUR:
    affinity:
      1992-05-15: {value: 0.21, range: [-0.04, 0.46], source: "UN 1993 +0.21"}
      1999-04-01: {value: 0.21, range: [-0.04, 0.46], source: "UN 1993 +0.21"}
      2001-01-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2000 +0.18"}
      2006-06-01: {value: -0.09, range: [-0.34, 0.16], source: "UN 2005 -0.09"}
      2010-06-01: {value: -0.09, range: [-0.34, 0.16], source: "UN 2005 -0.09"}
      2011-01-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2010 +0.05"}
      2012-06-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2010 +0.05"}
      2016-01-01: {value: 0.00, range: [-0.25, 0.25], source: "nothing known between them"}
    dependence:
      1992-05-15: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.05 % +0.09"}
      2001-01-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 1994 11.05 % +0.09"}
      2006-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2001 8.85 % +0.07"}
      2010-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.76 % +0.05"}
      2011-01-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2006 5.76 % +0.05"}
      2012-06-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2011 15.02 % +0.12"}
      2016-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2014 11.98 % +0.10"}

  TKM-CHN:
    affinity:
      1992-05-15: {value: -0.05, range: [-0.30, 0.20], source: "UN 1993 -0.05"}
      1999-04-01: {value: -0.05, range: [-0.30, 0.20], source: "UN 1993 -0.05"}
      2001-01-01: {value: 0.13, range: [-0.12, 0.38], source: "UN 2000 +0.13"}
      2006-06-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2005 +0.19"}
      2010-06-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2005 +0.19"}
      2011-01-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2010 +0.28"}
      2012-06-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2010 +0.28"}
      2016-01-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 2015 +0.17"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.93 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 1.92 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 1.92 % +0.02"}
      2012-06-01: {value: 0.20, range: [0.10, 0.30], source: "trade to 2011 24.52 % +0.20"}
      2016-01-01: {value: 0.38, range: [0.28, 0.48], source: "trade to 2014 46.95 % +0.38"}

  TKM-IRN:
    affinity:
      1992-05-15: {value: -0.05, range: [-0.30, 0.20], source: "UN 1993 -0.05"}
      1999-04-01: {value: -0.05, range: [-0.30, 0.20], source: "UN 1993 -0.05"}
      2001-01-01: {value: 0.00, range: [-0.25, 0.25], source: "nothing known between them"}
      2006-06-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2005 +0.25"}
      2010-06-01: {value: 0.25, range: [0.00, 0.50], source: "UN 2005 +0.25"}
      2011-01-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2010 +0.05"}
      2012-06-01: {value: 0.05, range: [-0.20, 0.30], source: "UN 2010 +0.05"}
      2016-01-01: {value: 0.18, range: [-0.07, 0.43], source: "UN 2015 +0.18"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.24 % +0.04"}
      2012-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2011 4.42 % +0.04"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 2.62 % +0.02"}

  TKM-USA:
    affinity:
      1992-05-15: {value: -0.23, range: [-0.48, 0.02], source: "UN 1993 -0.23"}
      1999-04-01: {value: -0.23, range: [-0.48, 0.02], source: "UN 1993 -0.23"}
      2001-01-01: {value: -0.22, range: [-0.47, 0.03], source: "UN 2000 -0.22"}
      2006-06-01: {value: -0.30, range: [-0.55, -0.05], source: "UN 2005 -0.30"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.3 % +0.03"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 4.12 % +0.03"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.88 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.88 % +0.04"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.16 % +0.01"}

  UKR-MDA:
    affinity:
      1992-05-15: {value: 0.27, range: [0.12, 0.42], source: "UN 1993 +0.12; CIS +0.05; neutrality pact +0.10"}
      1999-04-01: {value: 0.37, range: [0.22, 0.52], source: "UN 1993 +0.12; CIS +0.05; GUAM +0.10; neutrality pact +0.10"}
      2001-01-01: {value: 0.45, range: [0.30, 0.60], source: "UN 2000 +0.20; CIS +0.05; GUAM +0.10; neutrality pact +0.10"}
      2006-06-01:
        value: 0.47
        range: [0.32, 0.62]
        source: "UN 2005 +0.26; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 1 militarised disputes -0.04"
      2010-06-01:
        value: 0.56
        range: [0.41, 0.71]
        source: "UN 2005 +0.26; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08"
      2011-01-01:
        value: 0.59
        range: [0.44, 0.74]
        source: "UN 2010 +0.29; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08"
      2012-06-01:
        value: 0.59
        range: [0.44, 0.74]
        source: "UN 2010 +0.29; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08"
      2016-01-01:
        value: 0.66
        range: [0.51, 0.81]
        source: "UN 2015 +0.28; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 3 key votes +0.17; 1 militarised disputes -0.04"
      2020-01-01: {value: 0.58, range: [0.43, 0.73], source: "UN 2015 +0.28; GUAM +0.10; 5 key votes +0.20"}
    dependence_back:
      1992-05-15: {value: 0.12, range: [0.02, 0.22], source: "trade to 1994 15.3 % +0.12"}
      2001-01-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 1994 15.3 % +0.12"}
      2006-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2001 9.95 % +0.08"}
      2010-06-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2006 15.55 % +0.12"}
      2011-01-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2006 15.55 % +0.12"}
      2012-06-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2011 10.81 % +0.09"}
      2016-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2014 9.54 % +0.08"}

  UKR-AFG:
    affinity:
      1992-05-15: {value: 0.08, range: [-0.17, 0.33], source: "UN 1993 +0.08"}
      2001-01-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2000 +0.08"}
      2006-06-01: {value: 0.01, range: [-0.24, 0.26], source: "UN 2005 +0.01"}
      2010-06-01: {value: 0.14, range: [-0.11, 0.39], source: "UN 2005 +0.01; 2 key votes +0.12"}
      2011-01-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2010 -0.04; 2 key votes +0.12"}
      2012-06-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2010 -0.04; 2 key votes +0.12"}
      2016-01-01: {value: 0.03, range: [-0.22, 0.28], source: "UN 2015 -0.06; 3 key votes +0.08"}
      2020-01-01: {value: -0.01, range: [-0.26, 0.24], source: "UN 2015 -0.06; 5 key votes +0.05"}

  UKR-TUR:
    affinity:
      1992-05-15: {value: 0.20, range: [0.05, 0.35], source: "UN 1993 +0.20"}
      1999-04-01: {value: 0.20, range: [0.05, 0.35], source: "UN 1993 +0.20"}
      2001-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2000 +0.25"}
      2006-06-01: {value: 0.29, range: [0.14, 0.44], source: "UN 2005 +0.29"}
      2010-06-01: {value: 0.41, range: [0.26, 0.56], source: "UN 2005 +0.29; 2 key votes +0.12"}
      2011-01-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.22; 2 key votes +0.12"}
      2012-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.22; 2 key votes +0.12"}
      2016-01-01: {value: 0.39, range: [0.24, 0.54], source: "UN 2015 +0.22; 3 key votes +0.17"}
      2020-01-01: {value: 0.42, range: [0.27, 0.57], source: "UN 2015 +0.22; 5 key votes +0.20"}
    dependence:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 3.35 % +0.03"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.5 % +0.03"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.54 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.54 % +0.04"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 4.21 % +0.03"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.39 % +0.04"}

  UKR-CHN:
    affinity:
      1992-05-15: {value: -0.04, range: [-0.19, 0.11], source: "UN 1993 -0.04"}
      1999-04-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 1993 -0.04"}
      2001-01-01: {value: 0.06, range: [-0.09, 0.21], source: "UN 2000 +0.06"}
      2006-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2010-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2005 +0.03"}
      2011-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2012-06-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2016-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2015 +0.05"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.83 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.83 % +0.04"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.33 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.29 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.29 % +0.03"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 6.11 % +0.05"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 7.49 % +0.06"}

  UKR-IRN:
    affinity:
      1992-05-15: {value: -0.04, range: [-0.19, 0.11], source: "UN 1993 -0.04"}
      1999-04-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 1993 -0.04"}
      2001-01-01: {value: -0.07, range: [-0.22, 0.08], source: "UN 2000 -0.07"}
      2006-06-01: {value: -0.13, range: [-0.28, 0.02], source: "UN 2005 -0.13"}
      2010-06-01: {value: -0.26, range: [-0.41, -0.11], source: "UN 2005 -0.13; 2 key votes -0.12"}
      2011-01-01: {value: -0.40, range: [-0.55, -0.26], source: "UN 2010 -0.28; 2 key votes -0.12"}
      2012-06-01: {value: -0.40, range: [-0.55, -0.26], source: "UN 2010 -0.28; 2 key votes -0.12"}
      2016-01-01: {value: -0.28, range: [-0.43, -0.13], source: "UN 2015 -0.19; 3 key votes -0.08"}
      2020-01-01: {value: -0.29, range: [-0.44, -0.14], source: "UN 2015 -0.19; 5 key votes -0.10"}

  UKR-USA:
    affinity:
      1992-05-15: {value: -0.23, range: [-0.38, -0.08], source: "UN 1993 -0.23"}
      1999-04-01: {value: -0.23, range: [-0.38, -0.08], source: "UN 1993 -0.23"}
      2001-01-01: {value: -0.15, range: [-0.30, -0.00], source: "UN 2000 -0.15"}
      2006-06-01: {value: -0.16, range: [-0.31, -0.01], source: "UN 2005 -0.16"}
      2010-06-01: {value: -0.16, range: [-0.31, -0.01], source: "UN 2005 -0.16"}
      2011-01-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2010 -0.04"}
      2012-06-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2010 -0.04"}
      2016-01-01: {value: 0.22, range: [0.07, 0.37], source: "UN 2015 -0.02; aid after 2014 +0.15; 3 key votes +0.08"}
      2020-01-01: {value: 0.28, range: [0.13, 0.43], source: "UN 2015 -0.02; aid after 2014 +0.15; 5 key votes +0.15"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.51 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 4.51 % +0.04"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 4.18 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.78 % +0.02"}

  MDA-AFG:
    affinity:
      1992-05-15: {value: -0.10, range: [-0.35, 0.15], source: "UN 1993 -0.10"}
      1999-04-01: {value: -0.10, range: [-0.35, 0.15], source: "UN 1993 -0.10"}
      2001-01-01: {value: -0.02, range: [-0.27, 0.23], source: "UN 2000 -0.02"}
      2006-06-01: {value: -0.02, range: [-0.27, 0.23], source: "UN 2005 -0.02"}
      2010-06-01: {value: 0.10, range: [-0.15, 0.35], source: "UN 2005 -0.02; 2 key votes +0.12"}
      2011-01-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2012-06-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2010 -0.05; 2 key votes +0.12"}
      2016-01-01: {value: 0.04, range: [-0.21, 0.29], source: "UN 2015 -0.04; 3 key votes +0.08"}
      2020-01-01: {value: 0.01, range: [-0.24, 0.26], source: "UN 2015 -0.04; 5 key votes +0.05"}

  MDA-TUR:
    affinity:
      1992-05-15: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.22"}
      1999-04-01: {value: 0.22, range: [0.07, 0.37], source: "UN 1993 +0.22"}
      2001-01-01: {value: 0.25, range: [0.10, 0.40], source: "UN 2000 +0.25"}
      2006-06-01: {value: 0.27, range: [0.12, 0.42], source: "UN 2005 +0.27"}
      2010-06-01: {value: 0.40, range: [0.25, 0.55], source: "UN 2005 +0.27; 2 key votes +0.12"}
      2011-01-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.21; 2 key votes +0.12"}
      2012-06-01: {value: 0.34, range: [0.19, 0.49], source: "UN 2010 +0.21; 2 key votes +0.12"}
      2016-01-01: {value: 0.41, range: [0.26, 0.56], source: "UN 2015 +0.24; 3 key votes +0.17"}
      2020-01-01: {value: 0.44, range: [0.29, 0.59], source: "UN 2015 +0.24; 5 key votes +0.20"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.76 % +0.01"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.6 % +0.01"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.33 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.33 % +0.03"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 6.81 % +0.05"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 6.99 % +0.06"}

  MDA-CHN:
    affinity:
      1992-05-15: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      1999-04-01: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      2001-01-01: {value: -0.04, range: [-0.19, 0.11], source: "UN 2000 -0.04"}
      2006-06-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2005 -0.01"}
      2010-06-01: {value: -0.01, range: [-0.16, 0.14], source: "UN 2005 -0.01"}
      2011-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2012-06-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2010 -0.05"}
      2016-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2015 +0.07"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 0.67 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.12 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.12 % +0.02"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 5.71 % +0.05"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 4.48 % +0.04"}

  MDA-IRN:
    affinity:
      1992-05-15: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      1999-04-01: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.22"}
      2001-01-01: {value: -0.17, range: [-0.32, -0.02], source: "UN 2000 -0.17"}
      2010-06-01: {value: -0.17, range: [-0.32, -0.02], source: "UN 2005 -0.17"}
      2011-01-01: {value: -0.29, range: [-0.44, -0.14], source: "UN 2010 -0.29"}
      2012-06-01: {value: -0.29, range: [-0.44, -0.14], source: "UN 2010 -0.29"}
      2016-01-01: {value: -0.18, range: [-0.33, -0.03], source: "UN 2015 -0.18"}
      2020-01-01: {value: -0.23, range: [-0.38, -0.08], source: "UN 2015 -0.18; 5 key votes -0.05"}

  MDA-USA:
    affinity:
      1992-05-15: {value: -0.06, range: [-0.21, 0.09], source: "UN 1993 -0.06"}
      1999-04-01: {value: -0.06, range: [-0.21, 0.09], source: "UN 1993 -0.06"}
      2001-01-01: {value: -0.05, range: [-0.20, 0.10], source: "UN 2000 -0.05"}
      2006-06-01: {value: -0.12, range: [-0.27, 0.03], source: "UN 2005 -0.12"}
      2010-06-01: {value: -0.25, range: [-0.40, -0.10], source: "UN 2005 -0.12; 2 key votes -0.12"}
      2011-01-01: {value: -0.15, range: [-0.30, -0.00], source: "UN 2010 -0.03; 2 key votes -0.12"}
      2012-06-01: {value: -0.15, range: [-0.30, -0.00], source: "UN 2010 -0.03; 2 key votes -0.12"}
      2016-01-01: {value: -0.03, range: [-0.18, 0.12], source: "UN 2015 -0.03"}
      2020-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2015 -0.03; 5 key votes +0.10"}
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 1.95 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 1.95 % +0.02"}
      2006-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2001 8.55 % +0.07"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.29 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.29 % +0.02"}
      2012-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2011 1.3 % +0.01"}

  AFG-TUR:
    affinity:
      1992-05-15: {value: -0.02, range: [-0.27, 0.23], source: "UN 1993 -0.02"}
      1999-04-01: {value: -0.02, range: [-0.27, 0.23], source: "UN 1993 -0.02"}
      2001-01-01: {value: 0.03, range: [-0.22, 0.28], source: "UN 2000 +0.03"}
      2006-06-01: {value: -0.04, range: [-0.29, 0.21], source: "1 militarised disputes -0.04"}
      2010-06-01: {value: 0.08, range: [-0.17, 0.33], source: "2 key votes +0.12; 1 militarised disputes -0.04"}
      2011-01-01: {value: 0.12, range: [-0.13, 0.37], source: "UN 2010 +0.04; 2 key votes +0.12; 1 militarised disputes -0.04"}
      2012-06-01: {value: 0.16, range: [-0.09, 0.41], source: "UN 2010 +0.04; 2 key votes +0.12"}
      2016-01-01: {value: 0.10, range: [-0.15, 0.35], source: "UN 2015 +0.02; 3 key votes +0.08"}
      2020-01-01: {value: 0.07, range: [-0.18, 0.32], source: "UN 2015 +0.02; 5 key votes +0.05"}
    dependence:
      1992-05-15: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2001-01-01: {value: 0.00, range: [0.00, 0.10], source: "nothing known between them"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.22 % +0.01"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 3.46 % +0.03"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 3.13 % +0.03"}
      2016-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2014 3.1 % +0.02"}

  AFG-CHN:
    affinity:
      1992-05-15: {value: 0.17, range: [-0.08, 0.42], source: "UN 1993 +0.17"}
      1999-04-01: {value: 0.17, range: [-0.08, 0.42], source: "UN 1993 +0.17"}
      2001-01-01: {value: 0.28, range: [0.03, 0.53], source: "UN 2000 +0.28"}
      2006-06-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2005 +0.29"}
      2010-06-01: {value: 0.29, range: [0.04, 0.54], source: "UN 2005 +0.29"}
      2011-01-01: {value: 0.30, range: [0.05, 0.55], source: "UN 2010 +0.30"}
      2012-06-01: {value: 0.30, range: [0.05, 0.55], source: "UN 2010 +0.30"}
      2016-01-01: {value: 0.19, range: [-0.06, 0.44], source: "UN 2015 +0.19"}
    dependence:
      1992-05-15: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.55 % +0.04"}
      2001-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 1994 5.55 % +0.04"}
      2006-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2001 3.97 % +0.03"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.53 % +0.02"}
      2012-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2011 2.59 % +0.02"}
      2016-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2014 5.29 % +0.04"}

  AFG-IRN:
    affinity:
      1992-05-15: {value: 0.18, range: [-0.07, 0.43], source: "UN 1993 +0.18"}
      1999-04-01: {value: -0.35, range: [-0.60, -0.10], source: "UN 1993 +0.18; rivalry -0.45; 2 militarised disputes -0.08"}
      2001-01-01: {value: -0.42, range: [-0.67, -0.17], source: "UN 2000 +0.15; rivalry -0.45; 3 militarised disputes -0.12"}
      2006-06-01: {value: 0.08, range: [-0.17, 0.33], source: "UN 2005 +0.16; 2 militarised disputes -0.08"}
      2010-06-01: {value: 0.04, range: [-0.21, 0.29], source: "UN 2005 +0.16; 3 militarised disputes -0.12"}
      2011-01-01: {value: -0.10, range: [-0.35, 0.15], source: "UN 2010 +0.06; 4 militarised disputes -0.16"}
      2012-06-01: {value: -0.14, range: [-0.39, 0.11], source: "UN 2010 +0.06; 5 militarised disputes -0.20"}
      2016-01-01: {value: -0.16, range: [-0.41, 0.09], source: "UN 2015 +0.16; 9 militarised disputes -0.32"}
      2020-01-01: {value: -0.08, range: [-0.33, 0.17], source: "UN 2015 +0.16; 6 militarised disputes -0.24"}

  AFG-USA:
    affinity:
      1992-05-15: {value: -0.30, range: [-0.55, -0.05], source: "UN 1993 -0.30"}
      1999-04-01: {value: -0.34, range: [-0.59, -0.09], source: "UN 1993 -0.30; 1 militarised disputes -0.04"}
      2001-01-01: {value: -0.34, range: [-0.59, -0.09], source: "UN 2000 -0.30; 1 militarised disputes -0.04"}
      2006-06-01:
        value: -0.18
        range: [-0.43, 0.07]
        source: >-
          UN 2005 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 militarised disputes -0.08; war -0.20
      2010-06-01:
        value: -0.27
        range: [-0.52, -0.02]
        source: >-
          UN 2005 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12; 1 militarised disputes
          -0.04; war -0.20
      2011-01-01:
        value: -0.27
        range: [-0.52, -0.02]
        source: >-
          UN 2010 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12; 1 militarised disputes
          -0.04; war -0.20
      2012-06-01:
        value: -0.02
        range: [-0.28, 0.23]
        source: "UN 2010 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12"
      2016-01-01:
        value: -0.02
        range: [-0.27, 0.23]
        source: >-
          UN 2015 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 3 key votes -0.08; 1 militarised disputes
          -0.04
      2020-01-01:
        value: 0.01
        range: [-0.24, 0.26]
        source: >-
          UN 2015 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 5 key votes -0.05; 1 militarised disputes
          -0.04
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.58 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.58 % +0.01"}
      2006-06-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2001 2.8 % +0.02; garrison +0.05"}
      2010-06-01: {value: 0.14, range: [0.04, 0.24], source: "trade to 2006 11.34 % +0.09; garrison +0.05"}
      2011-01-01: {value: 0.14, range: [0.04, 0.24], source: "trade to 2006 11.34 % +0.09; garrison +0.05"}
      2012-06-01: {value: 0.27, range: [0.17, 0.37], source: "trade to 2011 27.16 % +0.22; garrison +0.05"}
      2016-01-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2014 9.65 % +0.08; garrison +0.05"}

  TUR-CHN:
    affinity:
      1992-05-15: {value: -0.14, range: [-0.29, 0.01], source: "UN 1993 -0.14"}
      1999-04-01: {value: -0.14, range: [-0.29, 0.01], source: "UN 1993 -0.14"}
      2001-01-01: {value: 0.01, range: [-0.14, 0.16], source: "UN 2000 +0.01"}
      2006-06-01: {value: 0.02, range: [-0.13, 0.17], source: "UN 2005 +0.02"}
      2010-06-01: {value: 0.02, range: [-0.13, 0.17], source: "UN 2005 +0.02"}
      2011-01-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2010 +0.03"}
      2012-06-01: {value: 0.03, range: [-0.12, 0.18], source: "UN 2010 +0.03"}
      2016-01-01: {value: 0.13, range: [-0.02, 0.28], source: "UN 2015 +0.13"}
    dependence:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.43 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.43 % +0.01"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 1.99 % +0.02"}
      2010-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.15 % +0.03"}
      2011-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2006 4.15 % +0.03"}
      2012-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2011 6.58 % +0.05"}
      2016-01-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2014 7.25 % +0.06"}

  TUR-IRN:
    affinity:
      1992-05-15: {value: -0.14, range: [-0.29, 0.01], source: "UN 1993 -0.14"}
      1999-04-01: {value: -0.22, range: [-0.37, -0.07], source: "UN 1993 -0.14; 2 militarised disputes -0.08"}
      2001-01-01: {value: -0.24, range: [-0.39, -0.09], source: "UN 2000 -0.12; 3 militarised disputes -0.12"}
      2006-06-01: {value: -0.34, range: [-0.49, -0.19], source: "UN 2005 -0.14; 5 militarised disputes -0.20"}
      2010-06-01: {value: -0.22, range: [-0.37, -0.07], source: "UN 2005 -0.14; 2 militarised disputes -0.08"}
      2011-01-01: {value: -0.28, range: [-0.43, -0.13], source: "UN 2010 -0.20; 2 militarised disputes -0.08"}
      2012-06-01: {value: -0.69, range: [-0.84, -0.54], source: "UN 2010 -0.20; rivalry -0.45; 1 militarised disputes -0.04"}
      2016-01-01: {value: -0.65, range: [-0.80, -0.50], source: "UN 2015 -0.12; rivalry -0.45; 2 militarised disputes -0.08"}
      2020-01-01:
        value: -0.70
        range: [-0.85, -0.55]
        source: "UN 2015 -0.12; 5 key votes -0.05; rivalry -0.45; 2 militarised disputes -0.08"
    dependence:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.58 % +0.02"}
      2001-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.58 % +0.02"}
      2006-06-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 2001 1.38 % +0.01"}
      2010-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.34 % +0.02"}
      2011-01-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2006 2.34 % +0.02"}
      2012-06-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 2011 4.07 % +0.03"}
    dependence_back:
      1992-05-15: {value: 0.02, range: [0.00, 0.12], source: "trade to 1994 2.88 % +0.02"}
      2006-06-01: {value: 0.02, range: [0.00, 0.12], source: "trade to 2001 2.82 % +0.02"}
      2010-06-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.95 % +0.04"}
      2011-01-01: {value: 0.04, range: [0.00, 0.14], source: "trade to 2006 4.95 % +0.04"}
      2012-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2011 7.62 % +0.06"}
      2016-01-01: {value: 0.07, range: [0.00, 0.17], source: "trade to 2014 9.17 % +0.07"}

  TUR-USA:
    affinity:
      1992-05-15: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 -0.13; NATO +0.35; Incirlik in TUR +0.10"}
      1999-04-01: {value: 0.32, range: [0.17, 0.47], source: "UN 1993 -0.13; NATO +0.35; Incirlik in TUR +0.10"}
      2001-01-01: {value: 0.35, range: [0.20, 0.50], source: "UN 2000 -0.10; NATO +0.35; Incirlik in TUR +0.10"}
      2006-06-01:
        value: 0.26
        range: [0.11, 0.41]
        source: "UN 2005 -0.15; NATO +0.35; Incirlik in TUR +0.10; 1 militarised disputes -0.04"
      2010-06-01:
        value: 0.14
        range: [-0.01, 0.29]
        source: "UN 2005 -0.15; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04"
      2011-01-01:
        value: 0.17
        range: [0.02, 0.32]
        source: "UN 2010 -0.12; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04"
      2012-06-01:
        value: 0.17
        range: [0.02, 0.32]
        source: "UN 2010 -0.12; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04"
      2016-01-01: {value: 0.36, range: [0.21, 0.51], source: "UN 2015 -0.09; NATO +0.35; Incirlik in TUR +0.10"}
      2020-01-01:
        value: 0.46
        range: [0.31, 0.61]
        source: "UN 2015 -0.09; NATO +0.35; Incirlik in TUR +0.10; 5 key votes +0.10"
    dependence:
      1992-05-15: {value: 0.13, range: [0.03, 0.23], source: "trade to 1994 10.21 % +0.08; garrison +0.05"}
      2001-01-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 1994 10.21 % +0.08; garrison +0.05"}
      2006-06-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2001 8.96 % +0.07; garrison +0.05"}
      2010-06-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 5.76 % +0.05; garrison +0.05"}
      2011-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 5.76 % +0.05; garrison +0.05"}
      2012-06-01: {value: 0.09, range: [0.00, 0.19], source: "trade to 2011 5.49 % +0.04; garrison +0.05"}

  CHN-IRN:
    affinity:
      1992-05-15: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.29"}
      1999-04-01: {value: 0.29, range: [0.14, 0.44], source: "UN 1993 +0.29"}
      2001-01-01: {value: 0.17, range: [0.02, 0.32], source: "UN 2000 +0.17"}
      2006-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2005 +0.14"}
      2010-06-01: {value: 0.14, range: [-0.01, 0.29], source: "UN 2005 +0.14"}
      2011-01-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2010 +0.07"}
      2012-06-01: {value: 0.07, range: [-0.08, 0.22], source: "UN 2010 +0.07"}
      2016-01-01: {value: 0.05, range: [-0.10, 0.20], source: "UN 2015 +0.05"}
    dependence_back:
      1992-05-15: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.4 % +0.01"}
      2001-01-01: {value: 0.01, range: [0.00, 0.11], source: "trade to 1994 1.4 % +0.01"}
      2006-06-01: {value: 0.05, range: [0.00, 0.15], source: "trade to 2001 6.53 % +0.05"}
      2010-06-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 10.5 % +0.08"}
      2011-01-01: {value: 0.08, range: [0.00, 0.18], source: "trade to 2006 10.5 % +0.08"}
      2012-06-01: {value: 0.14, range: [0.04, 0.24], source: "trade to 2011 18.11 % +0.14"}
      2016-01-01: {value: 0.22, range: [0.12, 0.32], source: "trade to 2014 27.24 % +0.22"}

  CHN-USA:
    affinity:
      1992-05-15: {value: -0.30, range: [-0.45, -0.15], source: "UN 1993 -0.30"}
      1999-04-01:
        value: -0.90
        range: [-0.90, -0.75]
        source: "UN 1993 -0.30; rivalry -0.45; dispute over Taiwan, trade -0.30; 2 militarised disputes -0.08"
    dependence:
      1992-05-15: {value: 0.19, range: [0.09, 0.29], source: "trade to 1994 23.25 % +0.19"}
      2001-01-01: {value: 0.19, range: [0.09, 0.29], source: "trade to 1994 23.25 % +0.19"}
      2006-06-01: {value: 0.18, range: [0.08, 0.28], source: "trade to 2001 22.87 % +0.18"}
      2010-06-01: {value: 0.16, range: [0.06, 0.26], source: "trade to 2006 19.74 % +0.16"}
      2011-01-01: {value: 0.16, range: [0.06, 0.26], source: "trade to 2006 19.74 % +0.16"}
      2012-06-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2011 15.68 % +0.13"}
      2016-01-01: {value: 0.12, range: [0.02, 0.22], source: "trade to 2014 15.3 % +0.12"}
    dependence_back:
      1992-05-15: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.11 % +0.03"}
      2001-01-01: {value: 0.03, range: [0.00, 0.13], source: "trade to 1994 4.11 % +0.03"}
      2006-06-01: {value: 0.06, range: [0.00, 0.16], source: "trade to 2001 7.65 % +0.06"}
      2010-06-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.53 % +0.10"}
      2011-01-01: {value: 0.10, range: [0.00, 0.20], source: "trade to 2006 12.53 % +0.10"}
      2012-06-01: {value: 0.13, range: [0.03, 0.23], source: "trade to 2011 15.71 % +0.13"}

  IRN-USA:
    affinity:
      value: -0.90
      range: [-0.90, -0.75]
      source: "UN 1993 -0.30; rivalry -0.45; dispute over nuclear file, sanctions -0.30"
