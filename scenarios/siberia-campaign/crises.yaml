# yaml-language-server: $schema=../scenario.schema.json
# The allies' crises and the three pools. All are invented, in sizes at which both allies and convoys matter.
# Each place has more cover than the one before it, so that more defenders stop an attack sooner.
# A war's prize lies far behind the border, so troops that sail can still save it. A rising begins among the towns.

events:
  rivas_2011:
    title: "Nicoya invades Nicaragua"
    narrative: "Nicoya invaded Nicaragua"
    at: 2011-08-08
    crisis:
      kind: aggression
      target: NIC
      by: NCY
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 2400
      holders: 1500
      places:
        cardenas: {kind: villages, name: Cárdenas, at: [-85.55, 11.19], worth: 0.5, cover: 1.5, km: 10}
        rivas: {kind: town, name: Rivas, at: [-85.83, 11.44], worth: 0.5, cover: 2.3, behind: cardenas, km: 41}
    do: &muster-ships [{set: {lift: SIB, to: "tokens(SIB)"}}]  # only the convoys at home can carry troops
    source: "invented"

  barahona_2012:
    title: "Cartels seize Barahona"
    narrative: "cartels seized the coast at Barahona"
    at: 2012-07-09
    crisis:
      kind: insurgency
      target: DOM
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 2400
      holders: 1500
      places:
        barahona: {kind: town, name: Barahona, at: [-71.12, 18.2], worth: 0.5, cover: 1.5, km: 10, status: held}
        azua: {kind: town, name: Azua, at: [-70.73, 18.45], worth: 0.5, cover: 2.3, behind: barahona, km: 50, status: held}
    do: *muster-ships
    source: "invented"

  songhua_2013:
    title: "Imperial China fights for the Songhua"
    narrative: "Imperial China attacked across the disputed Songhua"
    at: 2013-05-13
    crisis:
      kind: border_clash
      target: SIB
      by: IMC
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 7200
      holders: 1500
      places:
        zhaoyuan: {kind: town, name: Zhaoyuan, at: [125.08, 45.52], worth: 0.05, cover: 1.3, km: 10, status: held}
        zhaozhou: {kind: town, name: Zhaozhou, at: [125.27, 45.7], worth: 0.05, cover: 1.6, behind: zhaoyuan,
          km: 25, status: held}
        changwu: {kind: villages, name: Changwu, at: [125.6, 46.0], worth: 0.15, cover: 2.0, behind: zhaozhou,
          km: 42, status: held}
        zhaodong: {kind: town, name: Zhaodong, at: [125.98, 46.07], worth: 0.3, cover: 2.4, behind: changwu, km: 30, status: held}
        harbin: {kind: city, name: Harbin, at: [126.65, 45.75], worth: 0.45, cover: 3.0, behind: zhaodong, km: 60, status: held}
    do: *muster-ships
    source: "invented"

  manchuria_2013:
    title: "Manchuria rises"
    narrative: "Manchuria rose against Siberia"
    at: 2013-06-10
    crisis:
      kind: insurgency
      target: SIB
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4100
      holders: 1500
      places:
        zhaodong: {kind: town, name: Zhaodong, at: [125.98, 46.07], worth: 0.15, cover: 1.3, km: 10, status: held}
        anda: {kind: town, name: Anda, at: [125.33, 46.4], worth: 0.15, cover: 1.6, behind: zhaodong, km: 60, status: held}
        daqing: {kind: town, name: Daqing, at: [125.0, 46.6], worth: 0.2, cover: 2.0, behind: anda, km: 34, status: held}
        taikang: {kind: villages, name: Taikang, at: [124.45, 46.86], worth: 0.2, cover: 2.4, behind: daqing,
          km: 51, status: held}
        qiqihar: {kind: city, name: Qiqihar, at: [123.92, 47.35], worth: 0.3, cover: 3.0, behind: taikang, km: 60, status: held}
    do: *muster-ships
    source: "invented"

  daqing_2013:
    title: "Imperial China marches on Daqing"
    narrative: "Imperial China marched on Daqing"
    at: 2013-07-15
    crisis:
      kind: aggression
      target: SIB
      by: IMC
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 9800
      holders: 1500
      places:
        daan: {kind: town, name: Da'an, at: [124.3, 45.5], worth: 0.05, cover: 1.3, km: 10}
        xinzhan: {kind: villages, name: Xinzhan, at: [124.4, 45.7], worth: 0.05, cover: 1.6, behind: daan, km: 24}
        datong: {kind: town, name: Datong, at: [124.82, 46.04], worth: 0.15, cover: 2.0, behind: xinzhan, km: 50}
        honggang: {kind: villages, name: Honggang, at: [124.89, 46.4], worth: 0.3, cover: 2.4, behind: datong, km: 40}
        daqing: {kind: city, name: Daqing, at: [125.0, 46.6], worth: 0.45, cover: 3.0, behind: honggang, km: 24}
    do: *muster-ships
    source: "invented"

  batabano_2014:
    title: "East Caribbean marines land in Cuba"
    narrative: "East Caribbean marines landed in Cuba"
    at: 2014-06-09
    crisis:
      kind: aggression
      target: CUB
      by: ECF
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 740
      holders: 460
      places:
        batabano: {kind: town, name: Batabanó, at: [-82.29, 22.72], worth: 0.5, cover: 1.5, km: 10}
        quivican: {kind: town, name: Quivicán, at: [-82.36, 22.82], worth: 0.5, cover: 2.3, behind: batabano, km: 13}
    do: *muster-ships
    source: "invented"

  esteli_2015:
    title: "The Contras return to Estelí"
    narrative: "the Contras returned to the hills of Estelí"
    at: 2015-07-13
    crisis:
      kind: insurgency
      target: NIC
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 2400
      holders: 1500
      places:
        ocotal: {kind: town, name: Ocotal, at: [-86.48, 13.63], worth: 0.5, cover: 1.5, km: 10, status: held}
        esteli: {kind: town, name: Estelí, at: [-86.36, 13.09], worth: 0.5, cover: 2.3, behind: ocotal, km: 60, status: held}
    do: *muster-ships
    source: "invented"

  khingan_2016:
    title: "Imperial China fights for the Khingan passes"
    narrative: "Imperial China attacked towards the disputed Khingan passes"
    at: 2016-05-16
    crisis:
      kind: border_clash
      target: SIB
      by: IMC
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 7200
      holders: 1500
      places:
        taonan: {kind: town, name: Taonan, at: [122.78, 45.33], worth: 0.05, cover: 1.3, km: 10, status: held}
        baicheng: {kind: town, name: Baicheng, at: [122.84, 45.62], worth: 0.05, cover: 1.6, behind: taonan, km: 33, status: held}
        ulanhot: {kind: town, name: Ulanhot, at: [122.08, 46.08], worth: 0.15, cover: 2.0, behind: baicheng, km: 60, status: held}
        suolun: {kind: villages, name: Suolun, at: [121.25, 46.61], worth: 0.3, cover: 2.4, behind: ulanhot, km: 60, status: held}
        arxan: {kind: pass, name: Arxan, at: [119.94, 47.18], worth: 0.45, cover: 3.0, behind: suolun, km: 60, status: held}
    do: *muster-ships
    source: "invented"

  chita_2016:
    title: "Armed bands march on Chita"
    narrative: "armed bands marched on Chita"
    at: 2016-06-13
    crisis:
      kind: insurgency
      target: SIB
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.7
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4100
      holders: 1500
      places:
        olovyannaya: {kind: villages, name: Olovyannaya, at: [115.57, 50.95], worth: 0.15, cover: 1.3, km: 10, status: held}
        mogoytuy: {kind: villages, name: Mogoytuy, at: [114.92, 51.28], worth: 0.15, cover: 1.6, behind: olovyannaya,
          km: 58, status: held}
        karymskoye: {kind: town, name: Karymskoye, at: [114.35, 51.62], worth: 0.2, cover: 2.0, behind: mogoytuy,
          km: 54, status: held}
        darasun: {kind: villages, name: Darasun, at: [113.97, 51.66], worth: 0.2, cover: 2.4, behind: karymskoye,
          km: 27, status: held}
        chita: {kind: city, name: Chita, at: [113.5, 52.03], worth: 0.3, cover: 3.0, behind: darasun, km: 52, status: held}
    do: *muster-ships
    source: "invented"

  kamchatka_2016:
    title: "Australia lands in Kamchatka"
    narrative: "Australian troops landed in Kamchatka"
    at: 2016-07-18
    crisis:
      kind: aggression
      target: SIB
      by: ANZ
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 780
      holders: 270
      places:
        ust-bolsheretsk: {kind: town, name: Ust-Bolsheretsk, at: [156.35, 52.82], worth: 0.05, cover: 1.3, km: 10}
        apacha: {kind: villages, name: Apacha, at: [157.13, 52.93], worth: 0.05, cover: 1.6, behind: ust-bolsheretsk, km: 54}
        nachiki: {kind: pass, name: Nachiki, at: [157.75, 53.12], worth: 0.15, cover: 2.0, behind: apacha, km: 46}
        koryaki: {kind: villages, name: Koryaki, at: [158.2, 53.28], worth: 0.3, cover: 2.4, behind: nachiki, km: 35}
        yelizovo: {kind: town, name: Yelizovo, at: [158.38, 53.19], worth: 0.45, cover: 3.0, behind: koryaki, km: 16}
    do: *muster-ships
    source: "invented"

  san_juan_2017:
    title: "Costa Rica crosses the San Juan"
    narrative: "Costa Rica crossed the San Juan river"
    at: 2017-08-14
    crisis:
      kind: aggression
      target: NIC
      by: CRI
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 2400
      holders: 1500
      places:
        san-carlos: {kind: town, name: San Carlos, at: [-84.75, 11.15], worth: 0.5, cover: 1.5, km: 10}
        juigalpa: {kind: town, name: Juigalpa, at: [-85.36, 12.11], worth: 0.5, cover: 2.3, behind: san-carlos, km: 60}
    do: *muster-ships
    source: "invented"

  higuey_2019:
    title: "East Caribbean marines land at Higüey"
    narrative: "East Caribbean marines landed in the Dominican Republic"
    at: 2019-06-10
    crisis:
      kind: aggression
      target: DOM
      by: ECF
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 1700
      holders: 1100
      places:
        higuey: {kind: town, name: Higüey, at: [-68.71, 18.62], worth: 0.5, cover: 1.5, km: 10}
        la-romana: {kind: town, name: La Romana, at: [-68.97, 18.45], worth: 0.5, cover: 2.3, behind: higuey, km: 33}
    do: *muster-ships
    source: "invented"

  nen_2020:
    title: "Imperial China fights for the Nen"
    narrative: "Imperial China attacked along the disputed Nen"
    at: 2020-05-11
    crisis:
      kind: border_clash
      target: SIB
      by: IMC
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 7200
      holders: 1500
      places:
        zhenlai: {kind: town, name: Zhenlai, at: [123.2, 45.85], worth: 0.05, cover: 1.3, km: 10, status: held}
        tailai: {kind: town, name: Tailai, at: [123.42, 46.39], worth: 0.05, cover: 1.6, behind: zhenlai, km: 60, status: held}
        jiangqiao: {kind: villages, name: Jiangqiao, at: [123.68, 46.79], worth: 0.15, cover: 2.0, behind: tailai,
          km: 49, status: held}
        angangxi: {kind: town, name: Ang'angxi, at: [123.82, 47.15], worth: 0.3, cover: 2.4, behind: jiangqiao,
          km: 41, status: held}
        qiqihar: {kind: city, name: Qiqihar, at: [123.92, 47.35], worth: 0.45, cover: 3.0, behind: angangxi, km: 23, status: held}
    do: *muster-ships
    source: "invented"

  harbin_2020:
    title: "Manchuria rises again"
    narrative: "Manchuria rose again"
    at: 2020-06-08
    crisis:
      kind: insurgency
      target: SIB
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4100
      holders: 1500
      places:
        shangzhi: {kind: town, name: Shangzhi, at: [127.96, 45.21], worth: 0.15, cover: 1.3, km: 10, status: held}
        maoershan: {kind: pass, name: Mao'ershan, at: [127.52, 45.27], worth: 0.15, cover: 1.6, behind: shangzhi,
          km: 35, status: held}
        yuquan: {kind: villages, name: Yuquan, at: [127.16, 45.41], worth: 0.2, cover: 2.0, behind: maoershan,
          km: 32, status: held}
        acheng: {kind: town, name: Acheng, at: [126.97, 45.54], worth: 0.2, cover: 2.4, behind: yuquan, km: 21, status: held}
        harbin: {kind: city, name: Harbin, at: [126.65, 45.75], worth: 0.3, cover: 3.0, behind: acheng, km: 34, status: held}
    do: *muster-ships
    source: "invented"

  last_war_2020:
    title: "The Emperor's last war"
    narrative: "the Emperor began his last war"
    at: 2020-07-13
    crisis:
      kind: aggression
      target: SIB
      by: IMC
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 10800
      holders: 1500
      places:
        zhaoyuan: {kind: town, name: Zhaoyuan, at: [125.08, 45.52], worth: 0.05, cover: 1.3, km: 10}
        zhaozhou: {kind: town, name: Zhaozhou, at: [125.27, 45.7], worth: 0.05, cover: 1.6, behind: zhaoyuan, km: 25}
        anda: {kind: town, name: Anda, at: [125.33, 46.4], worth: 0.15, cover: 2.0, behind: zhaozhou, km: 60}
        wolitun: {kind: villages, name: Wolitun, at: [125.15, 46.53], worth: 0.3, cover: 2.4, behind: anda, km: 20}
        daqing: {kind: city, name: Daqing, at: [125.0, 46.6], worth: 0.45, cover: 3.0, behind: wolitun, km: 14}
    do: *muster-ships
    source: "invented"
