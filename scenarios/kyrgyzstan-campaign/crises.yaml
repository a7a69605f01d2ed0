# yaml-language-server: $schema=../scenario.schema.json
# The allies' crises and the three pools. All sizes are assumptions, chosen so that both allies and battalions matter.
# Each place has more cover than the one before it, so that more defenders stop an attack sooner.

events:
  panj_2009:
    title: "Afghan commanders cross into Tajikistan"
    narrative: "Afghan commanders crossed into Tajikistan"
    at: 2009-06-29
    crisis:
      kind: aggression
      target: TJK
      by: AFG
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 4800
      holders: 3000
      places:
        panj: {kind: town, name: Panj, at: [69.1, 37.24], worth: 0.5, cover: 1.2, km: 5}
        farkhor: {kind: town, name: Farkhor, at: [69.4, 37.49], worth: 0.5, cover: 2.2, behind: panj, km: 40}
    source: "invented"

  syunik_2009:
    title: "Azerbaijan attacks Syunik"
    narrative: "Azerbaijan attacked the Armenian province of Syunik"
    at: 2009-11-09
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 4800
      holders: 3000
      places:
        goris: {kind: town, name: Goris, at: [46.34, 39.51], worth: 0.6, cover: 1.8, km: 15}
        sisian: {kind: town, name: Sisian, at: [46.03, 39.52], worth: 0.4, cover: 2.5, behind: goris, km: 36}
    source: "invented"

  bishkek_2010:
    title: "An armed rising in Bishkek"
    narrative: "an armed rising broke out around Bishkek"
    at: 2010-04-06
    crisis:
      kind: insurgency
      target: KGZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.45
      fire: 0.6
      enough: 1.0
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      men: 5400
      holders: 3000
      places:
        kemin: {kind: town, name: Kemin, at: [75.69, 42.79], worth: 0.15, cover: 1.0, km: 15, status: held}
        tokmok: {kind: town, name: Tokmok, at: [75.3, 42.84], worth: 0.15, cover: 1.3, behind: kemin, km: 30, status: held}
        ivanovka: {kind: villages, name: Ivanovka, at: [75.08, 42.89], worth: 0.2, cover: 1.6, behind: tokmok, km: 20,
          status: held}
        kant: {kind: town, name: Kant, at: [74.85, 42.89], worth: 0.2, cover: 2.0, behind: ivanovka, km: 20, status: held}
        bishkek: {kind: city, name: Bishkek, at: [74.6, 42.87], worth: 0.3, cover: 2.5, behind: kant, km: 20, status: held}
    source: "the rising of April 2010, slowed from two days to weeks and given a front"

  vorukh_2010:
    title: "Tajikistan fights for the road to Vorukh"
    narrative: "Tajikistan attacked along the road to Vorukh"
    at: 2010-05-10
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.95
      delimited: false
      enough: 1.0
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        ak-sai: {kind: villages, name: Ak-Sai, at: [70.57, 39.91], worth: 0.15, cover: 1.0, km: 8, status: held}
        kok-tash: {kind: villages, name: Kok-Tash, at: [70.62, 39.97], worth: 0.15, cover: 1.3, behind: ak-sai, km: 10,
          status: held}
        samarkandek: {kind: villages, name: Samarkandek, at: [70.66, 40.02], worth: 0.2, cover: 1.6, behind: kok-tash, km: 12,
          status: held}
        bujum: {kind: villages, name: Bujum, at: [70.76, 40.03], worth: 0.2, cover: 2.0, behind: samarkandek, km: 14,
          status: held}
        batken: {kind: town, name: Batken, at: [70.82, 40.06], worth: 0.3, cover: 2.5, behind: bujum, km: 14, status: held}
    source: "invented"

  osh_2010:
    title: "Uzbek troops march on Osh"
    narrative: "Uzbek troops marched on Osh"
    at: 2010-06-11
    crisis:
      kind: aggression
      target: KGZ
      by: UZB
      intensity: 0.65
      external: 1.0
      clarity: 0.6
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 4800
      holders: 3000
      self_inflicted: true
      places:
        kara-suu: {kind: town, name: Kara-Suu, at: [72.87, 40.7], worth: 0.15, cover: 1.0, km: 5}
        nariman: {kind: villages, name: Nariman, at: [72.8, 40.6], worth: 0.15, cover: 1.3, behind: kara-suu, km: 14}
        osh: {kind: city, name: Osh, at: [72.8, 40.53], worth: 0.2, cover: 1.6, behind: nariman, km: 10}
        kurshab: {kind: villages, name: Kurshab, at: [73.17, 40.7], worth: 0.2, cover: 2.0, behind: osh, km: 35}
        uzgen: {kind: town, name: Uzgen, at: [73.3, 40.77], worth: 0.3, cover: 2.5, behind: kurshab, km: 15}
    source: "invented: on record Uzbekistan stayed out of the riots of June 2010"

  khorog_2012:
    title: "Fighting in Khorog"
    narrative: "former commanders rose in Khorog"
    at: 2012-07-24
    crisis:
      kind: insurgency
      target: TJK
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.7
      fire: 0.6
      enough: 1.0
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        khorog: {kind: town, name: Khorog, at: [71.55, 37.49], worth: 0.6, cover: 1.5, status: held}
        rushon: {kind: town, name: Rushon, at: [71.56, 37.95], worth: 0.4, cover: 2.2, behind: khorog, status: held}
    source: "the fighting of July 2012, enlarged; the appeal is invented"

  saryagash_2013:
    title: "Uzbekistan attacks at Saryagash"
    narrative: "Uzbekistan attacked Kazakhstan at Saryagash"
    at: 2013-10-21
    crisis:
      kind: aggression
      target: KAZ
      by: UZB
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 4800
      holders: 3000
      places:
        saryagash: {kind: town, name: Saryagash, at: [69.17, 41.45], worth: 0.6, cover: 1.5, km: 8}
        kazygurt: {kind: town, name: Kazygurt, at: [69.38, 41.76], worth: 0.4, cover: 2.4, behind: saryagash, km: 45}
    source: "invented"

  ak_sai_2014:
    title: "Tajikistan attacks at Ak-Sai"
    narrative: "Tajikistan attacked the road at Ak-Sai"
    at: 2014-01-11
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      enough: 1.0
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        tamdyk: {kind: villages, name: Tamdyk, at: [70.7, 39.84], worth: 0.15, cover: 1.0, km: 8, status: held}
        kapchygai: {kind: villages, name: Kapchygai, at: [70.62, 39.87], worth: 0.15, cover: 1.3, behind: tamdyk, km: 10,
          status: held}
        uch-dobo: {kind: villages, name: Uch-Dobo, at: [70.55, 39.95], worth: 0.2, cover: 1.6, behind: kapchygai, km: 10,
          status: held}
        kok-tash: {kind: villages, name: Kok-Tash, at: [70.62, 39.97], worth: 0.2, cover: 2.0, behind: uch-dobo, km: 12,
          status: held}
        ak-sai: {kind: town, name: Ak-Sai, at: [70.57, 39.91], worth: 0.3, cover: 2.5, behind: kok-tash, km: 12, status: held}
    source: "the clash of January 2014, much enlarged"

  irkeshtam_2014:
    title: "Chinese troops cross at Irkeshtam"
    narrative: "Chinese troops crossed the border at Irkeshtam"
    at: 2014-06-09
    crisis:
      kind: aggression
      target: KGZ
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 5600
      holders: 3000
      places:
        nura: {kind: villages, name: Nura, at: [73.87, 39.64], worth: 0.15, cover: 1.0, km: 8}
        sary-tash: {kind: town, name: Sary-Tash, at: [73.25, 39.72], worth: 0.15, cover: 1.3, behind: nura, km: 55}
        taldyk: {kind: pass, name: Taldyk, at: [73.18, 39.77], worth: 0.2, cover: 1.6, behind: sary-tash, km: 12}
        sopu-korgon: {kind: villages, name: Sopu-Korgon, at: [73.49, 40.03], worth: 0.2, cover: 2.0, behind: taldyk, km: 40}
        gulcha: {kind: town, name: Gulcha, at: [73.44, 40.31], worth: 0.3, cover: 2.5, behind: sopu-korgon, km: 35}
    source: "invented"

  raid_2014:
    title: "Rebels raid Batken"
    narrative: "Islamist rebels raided Batken"
    at: 2014-08-11
    crisis:
      kind: insurgency
      target: KGZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.7
      fire: 0.6
      enough: 1.0
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        zardaly: {kind: pass, name: Zardaly, at: [70.98, 39.66], worth: 0.15, cover: 1.0, km: 12, status: held}
        kyshtut: {kind: villages, name: Kyshtut, at: [71.0, 39.87], worth: 0.15, cover: 1.3, behind: zardaly, km: 22,
          status: held}
        kara-bulak: {kind: villages, name: Kara-Bulak, at: [70.88, 39.95], worth: 0.2, cover: 1.6, behind: kyshtut, km: 14,
          status: held}
        bujum: {kind: villages, name: Bujum, at: [70.76, 40.03], worth: 0.2, cover: 2.0, behind: kara-bulak, km: 12, status: held}
        batken: {kind: town, name: Batken, at: [70.82, 40.06], worth: 0.3, cover: 2.5, behind: bujum, km: 10, status: held}
    source: "invented, after the raids of 1999 and 2000"

  vayots_dzor_2018:
    title: "Azerbaijan attacks from Nakhchivan"
    narrative: "Azerbaijan attacked Armenia from Nakhchivan"
    at: 2018-06-11
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 4800
      holders: 3000
      places:
        areni: {kind: villages, name: Areni, at: [45.18, 39.72], worth: 0.5, cover: 1.6, km: 8}
        yeghegnadzor: {kind: town, name: Yeghegnadzor, at: [45.33, 39.76], worth: 0.5, cover: 2.4, behind: areni, km: 18}
    source: "invented"

  minsk_2020:
    title: "Protests in Belarus"
    narrative: "protests against the election spread across Belarus"
    at: 2020-08-10
    crisis:
      kind: unrest
      target: BLR
      aim: power
      intensity: 0.6
      external: 0.2
      clarity: 0.5
      troops: militia
      cause: 0.45
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        hrodna: {kind: city, name: Hrodna, at: [23.83, 53.68], worth: 0.4, cover: 1.2, status: held}
        minsk: {kind: capital, name: Minsk, at: [27.56, 53.9], worth: 0.6, cover: 2.6, status: held}
    source: "the protests of August 2020; the appeal is invented"

  bishkek_2020:
    title: "An armed rising after the election"
    narrative: "an armed rising followed the election"
    at: 2020-10-05
    crisis:
      kind: insurgency
      target: KGZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.45
      fire: 0.6
      enough: 1.0
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      men: 5400
      holders: 3000
      places:
        kemin: {kind: town, name: Kemin, at: [75.69, 42.79], worth: 0.15, cover: 1.0, km: 15, status: held}
        tokmok: {kind: town, name: Tokmok, at: [75.3, 42.84], worth: 0.15, cover: 1.3, behind: kemin, km: 30, status: held}
        ivanovka: {kind: villages, name: Ivanovka, at: [75.08, 42.89], worth: 0.2, cover: 1.6, behind: tokmok, km: 20,
          status: held}
        kant: {kind: town, name: Kant, at: [74.85, 42.89], worth: 0.2, cover: 2.0, behind: ivanovka, km: 20, status: held}
        bishkek: {kind: city, name: Bishkek, at: [74.6, 42.87], worth: 0.3, cover: 2.5, behind: kant, km: 20, status: held}
    source: "the rising of October 2020, slowed from days to weeks and given a front"

  torugart_2021:
    title: "Chinese troops cross at Torugart"
    narrative: "Chinese troops crossed the border at Torugart"
    at: 2021-06-14
    crisis:
      kind: aggression
      target: KGZ
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      enough: 1.0
      troops: conscripts
      loyalty: 0.85
      men: 6400
      holders: 3000
      places:
        chatyr-kul: {kind: pass, name: Chatyr-Kul, at: [75.35, 40.62], worth: 0.15, cover: 1.0, km: 10}
        ak-beyit: {kind: pass, name: Ak-Beyit, at: [75.14, 40.87], worth: 0.15, cover: 1.3, behind: chatyr-kul, km: 35}
        kara-suu: {kind: villages, name: Kara-Suu, at: [75.6, 41.1], worth: 0.2, cover: 1.6, behind: ak-beyit, km: 45}
        at-bashy: {kind: town, name: At-Bashy, at: [75.8, 41.17], worth: 0.2, cover: 2.0, behind: kara-suu, km: 20}
        naryn: {kind: town, name: Naryn, at: [75.99, 41.43], worth: 0.3, cover: 2.5, behind: at-bashy, km: 40}
    source: "invented"

  batken_2022:
    title: "Tajikistan invades Batken"
    narrative: "Tajikistan invaded Batken"
    at: 2022-09-14
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.85
      delimited: false
      enough: 1.0
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      men: 4800
      holders: 3000
      places:
        ak-sai: {kind: villages, name: Ak-Sai, at: [70.57, 39.91], worth: 0.15, cover: 1.0, km: 8, status: held}
        kok-tash: {kind: villages, name: Kok-Tash, at: [70.62, 39.97], worth: 0.15, cover: 1.3, behind: ak-sai, km: 10,
          status: held}
        samarkandek: {kind: villages, name: Samarkandek, at: [70.66, 40.02], worth: 0.2, cover: 1.6, behind: kok-tash, km: 12,
          status: held}
        bujum: {kind: villages, name: Bujum, at: [70.76, 40.03], worth: 0.2, cover: 2.0, behind: samarkandek, km: 14,
          status: held}
        batken: {kind: town, name: Batken, at: [70.82, 40.06], worth: 0.3, cover: 2.5, behind: bujum, km: 14, status: held}
    source: "the war of September 2022, with an open end"
