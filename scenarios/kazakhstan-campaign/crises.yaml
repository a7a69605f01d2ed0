# yaml-language-server: $schema=../scenario.schema.json
# The allies' crises and the three pools. All are invented, in sizes at which both allies and pay matter.
# Each place has more cover than the one before it, so that more defenders stop an attack sooner.

events:
  tavildara_1996:
    title: "The Tajik opposition marches on Gharm"
    narrative: "the Tajik opposition marched on Gharm"
    at: 1996-07-08
    crisis:
      kind: insurgency
      target: TJK
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        tavildara: {kind: town, name: Tavildara, at: [70.48, 38.7], worth: 0.5, cover: 1.5, km: 10, status: held}
        gharm: {kind: town, name: Gharm, at: [70.37, 39.02], worth: 0.5, cover: 2.3, behind: tavildara, km: 37, status: held}
    source: "invented"

  tavush_1997:
    title: "Azerbaijan invades Tavush"
    narrative: "Azerbaijan invaded the Armenian province of Tavush"
    at: 1997-04-21
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        berd: {kind: town, name: Berd, at: [45.39, 40.88], worth: 0.5, cover: 1.5, km: 10}
        ijevan: {kind: town, name: Ijevan, at: [45.15, 40.88], worth: 0.5, cover: 2.3, behind: berd, km: 20}
    source: "invented"

  saryagash_1997:
    title: "Uzbekistan fights for Saryagash"
    narrative: "Uzbekistan attacked across the unmarked border at Saryagash"
    at: 1997-07-14
    crisis:
      kind: border_clash
      target: KAZ
      by: UZB
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 6200
      holders: 3000
      places:
        abay: {kind: villages, name: Abay, at: [68.95, 41.35], worth: 0.15, cover: 1.3, km: 10, status: held}
        saryagash: {kind: town, name: Saryagash, at: [69.17, 41.46], worth: 0.15, cover: 1.5, behind: abay, km: 22, status: held}
        kazygurt: {kind: town, name: Kazygurt, at: [69.38, 41.76], worth: 0.2, cover: 1.7, behind: saryagash,
          km: 38, status: held}
        sharapkhana: {kind: villages, name: Sharapkhana, at: [69.44, 41.86], worth: 0.2, cover: 1.9, behind: kazygurt,
          km: 12, status: held}
        chimkent: {kind: city, name: Chimkent, at: [69.6, 42.32], worth: 0.3, cover: 2.2, behind: sharapkhana,
          km: 53, status: held}
    source: "invented"

  khorgos_1997:
    title: "Chinese troops cross at Khorgos"
    narrative: "Chinese troops crossed the border at Khorgos"
    at: 1997-08-18
    crisis:
      kind: aggression
      target: KAZ
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.55
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 7300
      holders: 3000
      places:
        khorgos: {kind: villages, name: Khorgos, at: [80.3, 44.21], worth: 0.15, cover: 1.3, km: 10}
        zharkent: {kind: town, name: Zharkent, at: [80.0, 44.17], worth: 0.15, cover: 1.5, behind: khorgos, km: 24}
        koktal: {kind: villages, name: Koktal, at: [79.8, 44.14], worth: 0.2, cover: 1.7, behind: zharkent, km: 16}
        konyrolen: {kind: villages, name: Konyrolen, at: [79.2, 44.27], worth: 0.2, cover: 1.9, behind: koktal, km: 50}
        altyn-emel: {kind: pass, name: Altyn-Emel, at: [78.55, 44.19], worth: 0.3, cover: 2.2, behind: konyrolen, km: 52}
    source: "invented"

  north_1997:
    title: "Cossacks rise in northern Kazakhstan"
    narrative: "Cossacks rose in northern Kazakhstan"
    at: 1997-10-13
    crisis:
      kind: insurgency
      target: KAZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.3
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        mamlyutka: {kind: town, name: Mamlyutka, at: [68.54, 54.94], worth: 0.15, cover: 1.3, km: 10, status: held}
        petropavl: {kind: town, name: Petropavl, at: [69.15, 54.87], worth: 0.15, cover: 1.5, behind: mamlyutka,
          km: 40, status: held}
        smirnovo: {kind: villages, name: Smirnovo, at: [69.42, 54.51], worth: 0.2, cover: 1.7, behind: petropavl,
          km: 44, status: held}
        taiynsha: {kind: town, name: Taiynsha, at: [69.77, 53.85], worth: 0.2, cover: 1.9, behind: smirnovo, km: 60, status: held}
        kokchetav: {kind: city, name: Kokchetav, at: [69.39, 53.28], worth: 0.3, cover: 2.2, behind: taiynsha,
          km: 60, status: held}
    source: "invented"

  termez_1998:
    title: "An Afghan army crosses at Termez"
    narrative: "an Afghan army crossed the river at Termez"
    at: 1998-08-17
    crisis:
      kind: aggression
      target: UZB
      by: AFG
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        termez: {kind: town, name: Termez, at: [67.28, 37.24], worth: 0.5, cover: 1.5, km: 10}
        jarkurgan: {kind: town, name: Jarkurgan, at: [67.42, 37.51], worth: 0.5, cover: 2.3, behind: termez, km: 32}
    source: "invented"

  batken_1999:
    title: "Raiders seize villages in Batken"
    narrative: "raiders seized villages in Batken"
    at: 1999-08-09
    crisis:
      kind: insurgency
      target: KGZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        zardaly: {kind: pass, name: Zardaly, at: [70.98, 39.66], worth: 0.5, cover: 1.5, km: 10, status: held}
        batken: {kind: town, name: Batken, at: [70.82, 40.06], worth: 0.5, cover: 2.3, behind: zardaly, km: 46, status: held}
    source: "invented"

  caspian_2000:
    title: "Turkmenistan fights for the Caspian shore"
    narrative: "Turkmenistan attacked along the Caspian shore"
    at: 2000-04-17
    crisis:
      kind: border_clash
      target: KAZ
      by: TKM
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.6
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 6200
      holders: 3000
      places:
        temirbaba: {kind: villages, name: Temirbaba, at: [52.62, 42.05], worth: 0.15, cover: 1.3, km: 10, status: held}
        kendirli: {kind: villages, name: Kendirli, at: [52.75, 42.8], worth: 0.15, cover: 1.5, behind: temirbaba,
          km: 60, status: held}
        zhanaozen: {kind: town, name: Zhanaozen, at: [52.86, 43.34], worth: 0.2, cover: 1.7, behind: kendirli,
          km: 60, status: held}
        zhetybai: {kind: villages, name: Zhetybai, at: [52.08, 43.59], worth: 0.2, cover: 1.9, behind: zhanaozen,
          km: 60, status: held}
        aktau: {kind: city, name: Aktau, at: [51.2, 43.67], worth: 0.3, cover: 2.2, behind: zhetybai, km: 60, status: held}
    source: "invented"

  bakhty_2000:
    title: "Chinese troops cross at Bakhty"
    narrative: "Chinese troops crossed the border at Bakhty"
    at: 2000-06-12
    crisis:
      kind: aggression
      target: KAZ
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.55
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 7300
      holders: 3000
      places:
        bakhty: {kind: villages, name: Bakhty, at: [82.68, 46.66], worth: 0.15, cover: 1.3, km: 10}
        makanchi: {kind: town, name: Makanchi, at: [82.02, 46.79], worth: 0.15, cover: 1.5, behind: bakhty, km: 52}
        urzhar: {kind: town, name: Urzhar, at: [81.63, 47.09], worth: 0.2, cover: 1.7, behind: makanchi, km: 44}
        taskesken: {kind: villages, name: Taskesken, at: [80.78, 47.21], worth: 0.2, cover: 1.9, behind: urzhar, km: 60}
        ayagoz: {kind: town, name: Ayagoz, at: [80.43, 47.96], worth: 0.3, cover: 2.2, behind: taskesken, km: 60}
    source: "invented"

  raid_2000:
    title: "Rebels raid Chimkent"
    narrative: "Islamist rebels raided Chimkent"
    at: 2000-08-14
    crisis:
      kind: insurgency
      target: KAZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.3
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        ugam: {kind: pass, name: Ugam, at: [70.25, 42.15], worth: 0.15, cover: 1.3, km: 10, status: held}
        kaskasu: {kind: villages, name: Kaskasu, at: [70.15, 42.2], worth: 0.15, cover: 1.5, behind: ugam, km: 10, status: held}
        lenger: {kind: town, name: Lenger, at: [69.88, 42.18], worth: 0.2, cover: 1.7, behind: kaskasu, km: 22, status: held}
        sairam: {kind: town, name: Sairam, at: [69.76, 42.3], worth: 0.2, cover: 1.9, behind: lenger, km: 17, status: held}
        chimkent: {kind: city, name: Chimkent, at: [69.6, 42.32], worth: 0.3, cover: 2.2, behind: sairam, km: 13, status: held}
    source: "invented"

  panj_2001:
    title: "Afghan commanders cross into Tajikistan"
    narrative: "Afghan commanders crossed into Tajikistan"
    at: 2001-09-17
    crisis:
      kind: aggression
      target: TJK
      by: AFG
      intensity: 0.65
      external: 1.0
      clarity: 0.9
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        panj: {kind: town, name: Panj, at: [69.1, 37.24], worth: 0.5, cover: 1.5, km: 10}
        farkhor: {kind: town, name: Farkhor, at: [69.4, 37.49], worth: 0.5, cover: 2.3, behind: panj, km: 38}
    source: "invented"

  dagestan_2004:
    title: "Rebels march into Dagestan"
    narrative: "rebels marched into Dagestan"
    at: 2004-08-09
    crisis:
      kind: insurgency
      target: RUS
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.6
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        botlikh: {kind: villages, name: Botlikh, at: [46.22, 42.67], worth: 0.5, cover: 1.5, km: 10, status: held}
        buynaksk: {kind: town, name: Buynaksk, at: [47.12, 42.82], worth: 0.5, cover: 2.3, behind: botlikh, km: 60, status: held}
    source: "invented"

  shardara_2005:
    title: "Uzbekistan fights for the Shardara dam"
    narrative: "Uzbekistan attacked towards the Shardara dam"
    at: 2005-05-16
    crisis:
      kind: border_clash
      target: KAZ
      by: UZB
      aim: land
      intensity: 0.6
      external: 1.0
      clarity: 0.9
      delimited: false
      fire: 0.6
      troops: regulars
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        myrzakent: {kind: villages, name: Myrzakent, at: [68.5, 40.68], worth: 0.15, cover: 1.3, km: 10, status: held}
        zhetysai: {kind: town, name: Zhetysai, at: [68.33, 40.78], worth: 0.15, cover: 1.5, behind: myrzakent,
          km: 18, status: held}
        atakent: {kind: villages, name: Atakent, at: [68.45, 40.85], worth: 0.2, cover: 1.7, behind: zhetysai,
          km: 13, status: held}
        asykata: {kind: villages, name: Asykata, at: [68.36, 40.89], worth: 0.2, cover: 1.9, behind: atakent, km: 9, status: held}
        shardara: {kind: town, name: Shardara, at: [67.97, 41.25], worth: 0.3, cover: 2.2, behind: asykata, km: 52, status: held}
    source: "invented"

  dostyk_2005:
    title: "Chinese troops cross at Dostyk"
    narrative: "Chinese troops crossed the border at Dostyk"
    at: 2005-07-11
    crisis:
      kind: aggression
      target: KAZ
      by: CHN
      intensity: 0.65
      external: 1.0
      clarity: 0.55
      delimited: true
      troops: conscripts
      loyalty: 0.85
      enough: 1.0
      men: 8000
      holders: 3000
      places:
        dostyk: {kind: town, name: Dostyk, at: [82.42, 45.27], worth: 0.15, cover: 1.3, km: 10}
        zhalanashkol: {kind: villages, name: Zhalanashkol, at: [82.1, 45.57], worth: 0.15, cover: 1.5, behind: dostyk, km: 42}
        koktuma: {kind: villages, name: Koktuma, at: [81.6, 45.85], worth: 0.2, cover: 1.7, behind: zhalanashkol, km: 50}
        usharal: {kind: town, name: Usharal, at: [80.94, 46.17], worth: 0.2, cover: 1.9, behind: koktuma, km: 60}
        aktogay: {kind: town, name: Aktogay, at: [79.67, 46.95], worth: 0.3, cover: 2.2, behind: usharal, km: 60}
    source: "invented"

  irtysh_2005:
    title: "Cossacks rise on the Irtysh"
    narrative: "Cossacks rose on the Irtysh"
    at: 2005-10-10
    crisis:
      kind: insurgency
      target: KAZ
      aim: land
      intensity: 0.6
      external: 0.2
      clarity: 0.25
      fire: 0.6
      troops: regulars
      cause: 0.5
      loyalty: 0.9
      enough: 1.0
      men: 4800
      holders: 3000
      places:
        shemonaikha: {kind: town, name: Shemonaikha, at: [81.91, 50.63], worth: 0.15, cover: 1.3, km: 10, status: held}
        predgornoye: {kind: villages, name: Predgornoye, at: [82.2, 50.24], worth: 0.15, cover: 1.5, behind: shemonaikha,
          km: 48, status: held}
        glubokoye: {kind: town, name: Glubokoye, at: [82.31, 50.14], worth: 0.2, cover: 1.7, behind: predgornoye,
          km: 14, status: held}
        belousovka: {kind: villages, name: Belousovka, at: [82.52, 50.13], worth: 0.2, cover: 1.9, behind: glubokoye,
          km: 15, status: held}
        ust-kamenogorsk: {kind: city, name: Ust-Kamenogorsk, at: [82.61, 49.95], worth: 0.3, cover: 2.2, behind: belousovka,
          km: 21, status: held}
    source: "invented"
