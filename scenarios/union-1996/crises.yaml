# yaml-language-server: $schema=../scenario.schema.json
# The four crises. All dates and sizes are invented. In the allies' crises each place has more cover than the one before it.

events:
  tajik-war:
    title: "The Tajik opposition marches on Dushanbe"
    narrative: "the Tajik opposition marched on Dushanbe"
    at: 1996-06-03
    crisis:
      kind: insurgency
      target: TJK
      aim: land
      intensity: 0.6
      external: 0.5
      clarity: 0.45
      enough: 1.0
      fire: 0.6
      men: 2100
      troops: regulars
      cause: 0.5
      holders: 1400
      loyalty: 0.9
      places:
        tavildara: {kind: town, name: Tavildara, at: [70.5, 38.7], worth: 0.4, cover: 1.0, status: held}
        gharm: {kind: town, name: Gharm, at: [70.4, 39.0], worth: 0.3, cover: 1.5, status: held, behind: tavildara}
        rogun: {kind: town, name: Rogun, at: [69.8, 38.7], worth: 0.3, cover: 2.2, status: held, behind: gharm}
    source: "after the fighting for Tavildara in 1996"
  tavush-war:
    title: "Azerbaijan attacks Armenia's northern border"
    narrative: "Azerbaijan attacked Armenia's northern border"
    at: 1996-11-04
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      aim: land
      intensity: 0.55
      external: 1.0
      clarity: 0.85
      delimited: true
      enough: 1.0
      fire: 0.6
      men: 2100
      troops: regulars
      holders: 1400
      loyalty: 0.9
      places:
        chinari: {kind: villages, name: Chinari, at: [45.6, 40.85], worth: 0.3, cover: 1.0, status: held}
        berd: {kind: town, name: Berd, at: [45.4, 40.9], worth: 0.3, cover: 1.5, status: held, behind: chinari}
        ijevan: {kind: town, name: Ijevan, at: [45.15, 40.9], worth: 0.4, cover: 2.2, status: held, behind: berd}
    source: "after the clashes of April 1997"
  batken-raid:
    title: "Raiders seize villages in Batken"
    narrative: "raiders seized villages in Batken"
    at: 1997-05-05
    crisis:
      kind: insurgency
      target: KGZ
      aim: land
      intensity: 0.55
      external: 0.4
      clarity: 0.4
      enough: 1.0
      fire: 0.6
      men: 1900
      troops: regulars
      cause: 0.5
      holders: 1300
      loyalty: 0.9
      places:
        zardaly: {kind: villages, name: Zardaly, at: [71.0, 39.65], worth: 0.3, cover: 1.0, status: held}
        kan: {kind: pass, name: Kan, at: [71.1, 39.8], worth: 0.3, cover: 1.5, status: held, behind: zardaly}
        batken: {kind: town, name: Batken, at: [70.8, 40.1], worth: 0.4, cover: 2.2, status: held, behind: kan}
    source: "after the raid of August 1999"
  northern-rising:
    title: "Cossacks proclaim a republic in northern Kazakhstan"
    narrative: "Cossacks proclaimed a republic in northern Kazakhstan"
    at: 1997-10-13
    crisis:
      kind: insurgency
      target: KAZ
      aim: land
      intensity: 0.7
      external: 0.35
      clarity: 0.6
      enough: 1.0
      men: 8200
      troops: militia
      cause: 0.6
      holders: 4000
      loyalty: 0.95
      places:  # ground to retake: the rebels begin with the north, and dig in while the government waits
        petropavl: {kind: town, name: Petropavl, at: [69.15, 54.87], worth: 0.25, cover: 1.1, status: lost}
        taiynsha: {kind: town, name: Taiynsha, at: [69.77, 53.85], worth: 0.15, cover: 1.1, status: lost, behind: petropavl}
        kokchetav: {kind: town, name: Kokchetav, at: [69.39, 53.28], worth: 0.35, cover: 1.3, behind: taiynsha}
        shchuchinsk: {kind: town, name: Shchuchinsk, at: [70.19, 52.94], worth: 0.25, cover: 1.6, behind: kokchetav}
    source: "the campaign's rising, made certain"
  northern-winter:
    title: "Snow ends the fighting in northern Kazakhstan"
    narrative: "snow ended the fighting in northern Kazakhstan"
    at: 1997-11-28
    if: "crisis_open(northern-rising)"
    do: [{end_crisis: {of: northern-rising}}]
    source: "invented"
