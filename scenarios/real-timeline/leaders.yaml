# yaml-language-server: $schema=../scenario.schema.json
# Who came to the head of a state and how, revolutions and shocks at home, from record/regimes.yaml. The shift of stability: -0.10
# and more where the
# street or the gun decided, -0.02 or nothing for an orderly succession. What a new leader changes abroad is a judgement, made
# before tuning, and
# fades back to the coded course. Nothing here touches Armenia's ties to Russia after 2018 (but see hindsight.yaml).
#
# A recorded leader comes while the state is on its recorded course (`on_course`), whoever the predecessor is. A title that names
# the predecessor
# `presumes` the recorded one, and has a `plain_title` for any other. Once a state has left its course, the model finds its
# leaders.
# Years of birth that Archigos lacks, and the Russian spellings, are by background.

flags: {putin-replaced: false}   # he does not return in 2012 if another handed over in 2008

events:

  elchibey_1992:
    title: "Abulfaz Elchibey becomes president of Azerbaijan after an election"
    occurs: conditioned
    at: 1992-06-16
    if: "on_course(AZE)"
    do:
      - leader: {state: AZE, stability: -0.05, regime: democracy, born: 1938, name: Abulfaz Elchibey}
      - shift: {affinity: [AZE, RUS], by: -0.15}
      - shift: {affinity: [AZE, TUR], by: 0.15}
    source: "regimes.yaml AZE Archigos; amounts are judgements"

  nabiyev_1992:
    title: "Rahmon Nabiyev resigns at gunpoint; Akbarsho Iskandarov stands in as head of Tajikistan"
    presumes: "recorded_leader(TJK)"
    plain_title: "The president of Tajikistan resigns at gunpoint; Akbarsho Iskandarov stands in"
    occurs: conditioned
    at: 1992-09-07
    if: "on_course(TJK)"
    do:
      - leader: {state: TJK, stability: -0.1, how: ousted, born: 1951, name: Akbarsho Iskandarov}
    source: "regimes.yaml TJK events 1992-09-07; amounts are judgements"

  rahmon_1992:
    title: "Emomali Rahmonov is made head of Tajikistan by parliament"
    occurs: conditioned
    at: 1992-11-20
    if: "on_course(TJK)"
    do:
      - leader: {state: TJK, stability: -0.02, born: 1952, name: Emomali Rahmon}
      - shift: {affinity: [TJK, RUS], by: 0.1}
      - shift: {affinity: [TJK, UZB], by: 0.1}
    source: "regimes.yaml TJK leaders; he has called himself Rahmon since 2007; amounts are judgements"

  clinton_1993:
    title: "Bill Clinton becomes president of the United States after an election"
    occurs: conditioned
    at: 1993-01-20
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1946, name: Bill Clinton}
    source: "regimes.yaml USA Archigos"

  aliyev_1993:
    title: "Heydar Aliyev takes power in Azerbaijan after a revolt has driven out Elchibey"
    presumes: "recorded_leader(AZE)"
    plain_title: "Heydar Aliyev takes power in Azerbaijan after a revolt has driven out the president"
    occurs: conditioned
    at: 1993-06-24
    if: "on_course(AZE)"
    do:
      - leader: {state: AZE, stability: -0.1, how: ousted, regime: personal, born: 1923, name: Heydar Aliyev}
      - shift: {affinity: [AZE, RUS], by: 0.2}
    source: "regimes.yaml AZE events 1993-06-04; amounts are judgements"

  moscow_1993:
    title: "President and parliament fight each other in the streets of Moscow"
    narrative: "Russia's president and parliament fought each other in the streets of Moscow"
    at: 1993-10-03
    if: "on_course(RUS)"
    do:
      - shift: {stability: RUS, by: -0.1}
    source: "regimes.yaml RUS events 1993-10-03; amounts are judgements"

  kuchma_1994:
    title: "Leonid Kuchma becomes president of Ukraine after an election"
    occurs: conditioned
    at: 1994-07-19
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: -0.02, born: 1938, name: Leonid Kuchma}
    source: "regimes.yaml UKR Archigos; amounts are judgements"

  lukashenko_1994:
    title: "Alexander Lukashenko becomes president of Belarus after an election"
    occurs: conditioned
    at: 1994-07-20
    if: "on_course(BLR)"
    do:
      - leader: {state: BLR, stability: -0.02, regime: personal, born: 1954, name: Alexander Lukashenko}
      - shift: {affinity: [BLR, RUS], by: 0.2}
    source: "regimes.yaml BLR Archigos; amounts are judgements"

  lucinschi_1997:
    title: "Petru Lucinschi becomes president of Moldova after an election"
    occurs: conditioned
    at: 1997-01-15
    if: "on_course(MDA)"
    do:
      - leader: {state: MDA, stability: -0.02, born: 1940, name: Petru Lucinschi}
    source: "regimes.yaml MDA Archigos; amounts are judgements"

  khatami_1997:
    title: "Mohammad Khatami becomes president of Iran after an election"
    occurs: conditioned
    at: 1997-08-03
    if: "on_course(IRN)"
    do:
      - leader: {state: IRN, stability: 0, born: 1943, name: Mohammad Khatami}
    source: "regimes.yaml IRN Archigos"

  kocharian_1998:
    title: "Levon Ter-Petrosyan is pressed out by his ministers; Robert Kocharian follows as president of Armenia"
    presumes: "recorded_leader(ARM)"
    plain_title: "The president of Armenia is pressed out by the ministers; Robert Kocharian follows"
    occurs: conditioned
    at: 1998-02-04
    if: "on_course(ARM)"
    do:
      - leader: {state: ARM, stability: -0.06, born: 1954, name: Robert Kocharian}
      - shift: {affinity: [ARM, RUS], by: 0.05}
    source: "regimes.yaml ARM events 1998-02-03; amounts are judgements"

  tashkent_1999:
    title: "Bombs explode in Tashkent"
    narrative: "bombs exploded in Tashkent"
    at: 1999-02-16
    if: "on_course(UZB)"
    do:
      - shift: {stability: UZB, by: -0.05}
    source: "regimes.yaml UZB events 1999-02-16; amounts are judgements"

  yerevan_1999:
    title: "Gunmen kill the prime minister and the speaker in the Armenian parliament"
    narrative: "gunmen killed Armenia's prime minister and speaker in parliament"
    at: 1999-10-27
    if: "on_course(ARM)"
    do:
      - shift: {stability: ARM, by: -0.08}
    source: "regimes.yaml ARM events 1999-10-27; amounts are judgements"

  putin_2000:
    title: "Boris Yeltsin resigns; Vladimir Putin becomes president of Russia"
    narrative: "Boris Yeltsin resigned, and Vladimir Putin became president of Russia"
    presumes: "recorded_leader(RUS)"
    plain_title: "Vladimir Putin becomes president of Russia"
    occurs: conditioned
    at: 1999-12-31
    if: "on_course(RUS)"
    do:
      - leader: {state: RUS, stability: 0.02, regime: personal, born: 1952, name: Vladimir Putin}
      - shift: {cohesion: CSTO, by: 0.04}
    source: "regimes.yaml RUS leaders: acting from 1999-12-31; amounts are judgements"

  bush_2001:
    title: "George W. Bush becomes president of the United States after an election"
    occurs: conditioned
    at: 2001-01-20
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1946, name: George W. Bush}
    source: "regimes.yaml USA Archigos"

  voronin_2001:
    title: "Vladimir Voronin becomes president of Moldova after the communists have won the election"
    occurs: conditioned
    at: 2001-04-07
    if: "on_course(MDA)"
    do:
      - leader: {state: MDA, stability: -0.02, born: 1941, name: Vladimir Voronin}
      - shift: {affinity: [MDA, RUS], by: 0.1}
    source: "regimes.yaml MDA, where Archigos names the prime minister; the president by background; amounts are judgements"

  karzai_2001:
    title: "Hamid Karzai heads an interim government in Afghanistan"
    at: 2001-12-22
    if: "fired(taliban_fall_2001)"
    do:
      - leader: {state: AFG, stability: -0.05, how: ousted, regime: personal, born: 1957, name: Hamid Karzai}
    source: "regimes.yaml AFG Archigos; amounts are judgements"

  erdogan_2003:
    title: "Recep Tayyip Erdogan becomes prime minister of Turkey"
    occurs: conditioned
    at: 2003-03-14
    if: "on_course(TUR)"
    do:
      - leader: {state: TUR, stability: 0, born: 1954, name: Recep Tayyip Erdogan}
    source: "regimes.yaml TUR Archigos"

  hu_2003:
    title: "Hu Jintao becomes president of China"
    occurs: conditioned
    at: 2003-03-15
    if: "on_course(CHN)"
    do:
      - leader: {state: CHN, stability: 0, born: 1942, name: Hu Jintao}
    source: "regimes.yaml CHN Archigos"

  ilham_aliyev_2003:
    title: "Ilham Aliyev follows his father as president of Azerbaijan"
    presumes: "recorded_leader(AZE)"
    plain_title: "Ilham Aliyev becomes president of Azerbaijan"
    occurs: conditioned
    at: 2003-10-31
    if: "on_course(AZE)"
    do:
      - leader: {state: AZE, stability: -0.03, born: 1961, name: Ilham Aliyev}
    source: "regimes.yaml AZE leaders; amounts are judgements"

  rose_2003:
    title: "Eduard Shevardnadze resigns in the Rose Revolution; Nino Burjanadze stands in as president of Georgia"
    presumes: "recorded_leader(GEO)"
    plain_title: "The president of Georgia resigns in the Rose Revolution; Nino Burjanadze stands in"
    occurs: conditioned
    at: 2003-11-23
    if: "on_course(GEO)"
    do:
      - leader: {state: GEO, stability: -0.1, how: ousted, regime: interim, born: 1964, name: Nino Burjanadze}
      - shift: {affinity: [GEO, USA], by: 0.15}
      - shift: {affinity: [GEO, RUS], by: -0.1}
      - shift: {affinity: [GEO, UKR], by: 0.05}
    source: "regimes.yaml GEO events 2003-11-23; amounts are judgements"

  saakashvili_2004:
    title: "Mikheil Saakashvili becomes president of Georgia after an election"
    occurs: conditioned
    at: 2004-01-25
    if: "on_course(GEO)"
    do:
      - leader: {state: GEO, stability: 0, regime: democracy, born: 1967, name: Mikheil Saakashvili}
    source: "regimes.yaml GEO Archigos"

  orange_2005:
    title: "Viktor Yushchenko becomes president of Ukraine after the Orange Revolution"
    occurs: conditioned
    at: 2005-01-23
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: -0.08, born: 1954, name: Viktor Yushchenko}
      - shift: {affinity: [UKR, USA], by: 0.15}
      - shift: {affinity: [UKR, RUS], by: -0.2}
      - shift: {affinity: [UKR, GEO], by: 0.1}
    source: "regimes.yaml UKR events 2004-11-22; amounts are judgements"

  tulip_2005:
    title: "Askar Akayev flees from a revolution; Kurmanbek Bakiyev takes over in Kyrgyzstan"
    narrative: "a revolution drove Askar Akayev from Kyrgyzstan and brought Kurmanbek Bakiyev to power"
    presumes: "recorded_leader(KGZ)"
    plain_title: "The president of Kyrgyzstan flees from a revolution; Kurmanbek Bakiyev takes over"
    occurs: conditioned
    at: 2005-03-24
    if: "on_course(KGZ)"
    do:
      - leader: {state: KGZ, stability: -0.12, how: ousted, born: 1949, name: Kurmanbek Bakiyev}
    source: "regimes.yaml KGZ events 2005-03-24; amounts are judgements"

  ahmadinejad_2005:
    title: "Mahmoud Ahmadinejad becomes president of Iran after an election"
    occurs: conditioned
    at: 2005-08-03
    if: "on_course(IRN)"
    do:
      - leader: {state: IRN, stability: 0, born: 1956, name: Mahmoud Ahmadinejad}
    source: "regimes.yaml IRN Archigos"

  niyazov_2006:
    title: "Saparmurat Niyazov dies; Gurbanguly Berdimuhamedow takes over in Turkmenistan"
    presumes: "recorded_leader(TKM)"
    plain_title: "Gurbanguly Berdimuhamedow takes over in Turkmenistan"
    occurs: conditioned
    at: 2006-12-21
    if: "on_course(TKM)"
    do:
      - leader: {state: TKM, stability: -0.03, born: 1957, name: Gurbanguly Berdimuhamedow}
    source: "regimes.yaml TKM Archigos; amounts are judgements"

  sargsyan_2008:
    title: "Serzh Sargsyan becomes president of Armenia after a protest against the election has been put down"
    occurs: conditioned
    at: 2008-04-09
    if: "on_course(ARM)"
    do:
      - leader: {state: ARM, stability: -0.06, born: 1954, name: Serzh Sargsyan}
    source: "regimes.yaml ARM events 2008-03-01; amounts are judgements"

  medvedev_2008:
    title: "Dmitry Medvedev becomes president of Russia, Vladimir Putin prime minister"
    narrative: "Dmitry Medvedev became president of Russia, with Vladimir Putin as prime minister"
    presumes: "recorded_leader(RUS)"
    plain_title: "Dmitry Medvedev becomes president of Russia"
    occurs: conditioned
    at: 2008-05-07
    if: "on_course(RUS)"
    do:
      - {set: {flag: putin-replaced, to: true}, if: "not recorded_leader(RUS)"}
      - leader: {state: RUS, stability: 0, born: 1965, name: Dmitry Medvedev}
    source: "regimes.yaml RUS leaders"

  obama_2009:
    title: "Barack Obama becomes president of the United States after an election"
    occurs: conditioned
    at: 2009-01-20
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1961, name: Barack Obama}
    source: "regimes.yaml USA leaders"

  filat_2009:
    title: "Vlad Filat becomes prime minister of Moldova with a majority for Europe"
    occurs: conditioned
    at: 2009-09-25
    if: "on_course(MDA)"
    do:
      - leader: {state: MDA, stability: -0.05, born: 1969, name: Vlad Filat}
      - shift: {affinity: [MDA, RUS], by: -0.1}
      - shift: {affinity: [MDA, USA], by: 0.05}
    source: "regimes.yaml MDA Archigos; amounts are judgements"

  yanukovych_2010:
    title: "Viktor Yanukovych becomes president of Ukraine after an election"
    occurs: conditioned
    at: 2010-02-25
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: 0, born: 1950, name: Viktor Yanukovych}
      - shift: {affinity: [UKR, RUS], by: 0.25}
    source: "regimes.yaml UKR Archigos; amounts are judgements"

  otunbayeva_2010:
    title: "Kurmanbek Bakiyev flees; Roza Otunbayeva leads an interim government in Kyrgyzstan"
    narrative: "Kurmanbek Bakiyev fled, and Roza Otunbayeva formed an interim government"
    presumes: "recorded_leader(KGZ)"
    plain_title: "The president of Kyrgyzstan flees; Roza Otunbayeva leads an interim government"
    occurs: conditioned
    risk: {kind: succession, target: KGZ}
    at: 2010-04-08  # the day on which the uprising is decided; he fled on the evening before
    if: 'outcome(kyrgyz_april_2010) == "government_fallen" and on_course(KGZ)'
    do:
      - leader: {state: KGZ, stability: -0.12, how: ousted, regime: interim, born: 1950, name: Roza Otunbayeva}
      - shift: {affinity: [KGZ, BLR], by: -0.2}
      - shift: {affinity: [KGZ, RUS], by: 0.05}
    source: "regimes.yaml KGZ events 2010-04-07; amounts are judgements"

  atambayev_2011:
    title: "Almazbek Atambayev becomes president of Kyrgyzstan after an election"
    occurs: conditioned
    at: 2011-12-01
    if: "on_course(KGZ)"
    do:
      - leader: {state: KGZ, stability: 0.02, regime: party, born: 1956, name: Almazbek Atambayev}
      - shift: {affinity: [KGZ, RUS], by: 0.05}
    source: "regimes.yaml KGZ leaders; amounts are judgements"

  putin_2012:
    title: "Vladimir Putin becomes president of Russia again, after an election and a winter of protests"
    narrative: "Vladimir Putin returned to the presidency after a winter of protests"
    presumes: "recorded_leader(RUS)"
    plain_title: "Vladimir Putin begins a term as president of Russia, after an election and a winter of protests"
    occurs: conditioned
    at: 2012-05-07
    if: "on_course(RUS) and not flag(putin-replaced)"
    do:
      - leader: {state: RUS, stability: -0.02, born: 1952, name: Vladimir Putin}
      - shift: {affinity: [RUS, USA], by: -0.05}
    source: "regimes.yaml RUS leaders; amounts are judgements"

  xi_2013:
    title: "Xi Jinping becomes president of China"
    occurs: conditioned
    at: 2013-03-14
    if: "on_course(CHN)"
    do:
      - leader: {state: CHN, stability: 0, born: 1953, name: Xi Jinping}
      - shift: {affinity: [RUS, CHN], by: 0.05}
    source: "regimes.yaml CHN leaders: head of the party from 2012-11-15; amounts are judgements"

  rouhani_2013:
    title: "Hassan Rouhani becomes president of Iran after an election"
    occurs: conditioned
    at: 2013-08-03
    if: "on_course(IRN)"
    do:
      - leader: {state: IRN, stability: 0, born: 1948, name: Hassan Rouhani}
    source: "regimes.yaml IRN leaders"

  georgian_dream_2013:
    title: "Irakli Garibashvili becomes prime minister of Georgia; Georgian Dream governs alone"
    occurs: conditioned
    at: 2013-11-20
    if: "on_course(GEO)"
    do:
      - leader: {state: GEO, stability: 0, born: 1982, name: Irakli Garibashvili}
      - shift: {affinity: [GEO, RUS], by: 0.1}
    source: "regimes.yaml GEO leaders: the main office since 2013; amounts are judgements"

  maidan_2014:
    title: "Viktor Yanukovych flees after the Maidan; Oleksandr Turchynov stands in as president of Ukraine"
    narrative: "Viktor Yanukovych, the president of Ukraine, fled Kyiv after the protests on the Maidan"
    presumes: "recorded_leader(UKR)"
    plain_title: "The president of Ukraine flees after the Maidan; Oleksandr Turchynov stands in"
    occurs: conditioned
    at: 2014-02-22
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: -0.15, how: ousted, born: 1964, name: Oleksandr Turchynov}
      - shift: {affinity: [UKR, RUS], by: -0.3}
      - shift: {affinity: [UKR, USA], by: 0.2}
    source: "regimes.yaml UKR events 2014-02-22; Turchynov from the 23rd; amounts are judgements"

  poroshenko_2014:
    title: "Petro Poroshenko becomes president of Ukraine after an election"
    occurs: conditioned
    at: 2014-06-07
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: 0, born: 1965, name: Petro Poroshenko}
    source: "regimes.yaml UKR leaders"

  ghani_2014:
    title: "Ashraf Ghani becomes president of Afghanistan after a disputed election"
    occurs: conditioned
    at: 2014-09-29
    if: "on_course(AFG) and regime(AFG) != 'party'"
    do:
      - leader: {state: AFG, stability: -0.02, born: 1949, name: Ashraf Ghani}
    source: "regimes.yaml AFG leaders; amounts are judgements"

  mirziyoyev_2016:
    title: "Islam Karimov has died; Shavkat Mirziyoyev takes over in Uzbekistan and opens it to its neighbours"
    presumes: "recorded_leader(UZB)"
    plain_title: "Shavkat Mirziyoyev takes over in Uzbekistan and opens it to its neighbours"
    occurs: conditioned
    at: 2016-09-08
    if: "on_course(UZB)"
    do:
      - leader: {state: UZB, stability: -0.02, born: 1957, name: Shavkat Mirziyoyev}
      - shift: {affinity: [UZB, KGZ], by: 0.15}
      - shift: {affinity: [UZB, TJK], by: 0.2}
      - shift: {affinity: [UZB, KAZ], by: 0.1}
      - shift: {affinity: [UZB, RUS], by: 0.05}
    source: "regimes.yaml UZB events 2016-09-02; amounts are judgements"

  dodon_2016:
    title: "Igor Dodon becomes president of Moldova after an election"
    occurs: conditioned
    at: 2016-12-23
    if: "on_course(MDA)"
    do:
      - leader: {state: MDA, stability: 0, born: 1975, name: Igor Dodon}
      - shift: {affinity: [MDA, RUS], by: 0.1}
    source: "regimes.yaml MDA leaders; amounts are judgements"

  trump_2017:
    title: "Donald Trump becomes president of the United States after an election"
    occurs: conditioned
    at: 2017-01-20
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1946, name: Donald Trump}
    source: "regimes.yaml USA leaders"

  jeenbekov_2017:
    title: "Sooronbay Jeenbekov becomes president of Kyrgyzstan after an election"
    occurs: conditioned
    at: 2017-11-24
    if: "on_course(KGZ)"
    do:
      - leader: {state: KGZ, stability: 0, born: 1958, name: Sooronbay Jeenbekov}
    source: "regimes.yaml KGZ leaders"

  velvet_2018:
    title: "Serzh Sargsyan resigns before the crowds of the Velvet Revolution"
    narrative: "the crowds of the Velvet Revolution forced Serzh Sargsyan to resign in Armenia"
    presumes: "recorded_leader(ARM)"
    plain_title: "The leader of Armenia resigns before the crowds of the Velvet Revolution"
    occurs: conditioned
    risk: {kind: fall, target: ARM}
    at: 2018-04-23
    if: "on_course(ARM)"
    do:
      - leader_exit: {state: ARM, how: resigned, stability: -0.1}
    source: "regimes.yaml ARM events 2018-04-23; amounts are judgements"

  pashinyan_2018:
    title: "Nikol Pashinyan becomes prime minister of Armenia after the Velvet Revolution"
    narrative: "Nikol Pashinyan, who had led the protests, became prime minister of Armenia"
    occurs: conditioned
    at: 2018-05-08
    if: "fired(velvet_2018) and on_course(ARM)"
    do:
      - leader: {state: ARM, stability: 0, regime: democracy, born: 1975, name: Nikol Pashinyan}
    source: "regimes.yaml ARM leaders"

  erdogan_2018:
    title: "Turkey abolishes the office of prime minister; Recep Tayyip Erdogan rules as president with full powers"
    occurs: conditioned
    at: 2018-07-09
    if: "on_course(TUR) and recorded_leader(TUR)"
    do:
      - leader: {state: TUR, stability: 0, regime: personal, born: 1954, name: Recep Tayyip Erdogan}
    source: "background, confidence high; that the slide into personal rule ends on this day is a judgement"

  tokayev_2019:
    title: "Nursultan Nazarbayev hands the presidency of Kazakhstan to Kassym-Jomart Tokayev and keeps the Security Council"
    presumes: "recorded_leader(KAZ)"
    plain_title: "Kassym-Jomart Tokayev becomes president of Kazakhstan"
    occurs: conditioned
    at: 2019-03-20
    if: "on_course(KAZ)"
    do:
      - leader: {state: KAZ, stability: -0.02, born: 1953, name: Kassym-Jomart Tokayev}
    source: "regimes.yaml KAZ events 2019-03-20; amounts are judgements"

  zelensky_2019:
    title: "Volodymyr Zelensky becomes president of Ukraine after an election"
    occurs: conditioned
    at: 2019-05-20
    if: "on_course(UKR)"
    do:
      - leader: {state: UKR, stability: 0, born: 1978, name: Volodymyr Zelensky}
    source: "regimes.yaml UKR leaders"

  minsk_2020:
    title: "Belarus sees its largest protests, against an election that Lukashenko says he has won"
    narrative: "mass protests broke out in Belarus against an election that Alexander Lukashenko claimed to have won"
    presumes: "recorded_leader(BLR)"
    plain_title: "Belarus sees its largest protests, against the official result of an election"
    at: 2020-08-09
    if: "on_course(BLR)"
    do:
      - shift: {stability: BLR, by: -0.12}
      - shift: {affinity: [BLR, USA], by: -0.15}
      - shift: {affinity: [BLR, UKR], by: -0.2}
    source: "regimes.yaml BLR events 2020-08-09; amounts are judgements"

  japarov_2020:
    title: "Sadyr Japarov becomes president of Kyrgyzstan after unrest over an election"
    narrative: "unrest over an election brought Sadyr Japarov to power in Kyrgyzstan"
    occurs: conditioned
    at: 2020-10-16
    if: "on_course(KGZ)"
    do:
      - leader: {state: KGZ, stability: -0.12, how: ousted, regime: personal, born: 1968, name: Sadyr Japarov}
    source: "regimes.yaml KGZ events 2020-10-05: acting, elected 2021-01-10; amounts are judgements"

  sandu_2020:
    title: "Maia Sandu becomes president of Moldova after an election"
    occurs: conditioned
    at: 2020-12-24
    if: "on_course(MDA)"
    do:
      - leader: {state: MDA, stability: 0, born: 1972, name: Maia Sandu}
      - shift: {affinity: [MDA, RUS], by: -0.15}
      - shift: {affinity: [MDA, USA], by: 0.1}
    source: "regimes.yaml MDA leaders; amounts are judgements"

  biden_2021:
    title: "Joe Biden becomes president of the United States after an election"
    occurs: conditioned
    at: 2021-01-20
    if: "on_course(USA)"
    do:
      - leader: {state: USA, stability: 0, born: 1942, name: Joe Biden}
    source: "regimes.yaml USA leaders"

  raisi_2021:
    title: "Ebrahim Raisi becomes president of Iran after an election"
    occurs: conditioned
    at: 2021-08-03
    if: "on_course(IRN)"
    do:
      - leader: {state: IRN, stability: 0, born: 1960, name: Ebrahim Raisi}
    source: "regimes.yaml IRN leaders"

  akhundzada_2021:
    title: "Ashraf Ghani flees; Hibatullah Akhundzada rules Afghanistan for the Taliban"
    presumes: "recorded_leader(AFG)"
    plain_title: "The government of Afghanistan flees; Hibatullah Akhundzada rules for the Taliban"
    at: 2021-08-15
    if: "fired(taliban_2021)"
    do:
      - leader: {state: AFG, stability: -0.05, how: ousted, regime: party, born: 1967, name: Hibatullah Akhundzada}
    source: "regimes.yaml AFG leaders; amounts are judgements"

  turkmen_son_2022:
    title: "Serdar Berdimuhamedow follows his father as president of Turkmenistan"
    presumes: "recorded_leader(TKM)"
    plain_title: "Serdar Berdimuhamedow becomes president of Turkmenistan"
    occurs: conditioned
    at: 2022-03-19
    if: "on_course(TKM)"
    do:
      - leader: {state: TKM, stability: -0.01, born: 1981, name: Serdar Berdimuhamedow}
    source: "regimes.yaml TKM events 2022-03-19; amounts are judgements"

  khorog_2022:
    title: "Tajik forces put down protests in Gorno-Badakhshan"
    in_article: false
    at: 2022-05-18
    if: "on_course(TJK)"
    do:
      - shift: {stability: TJK, by: -0.05}
    source: "regimes.yaml TJK events 2022-05-18; amounts are judgements"

  nukus_2022:
    title: "Protests against a new constitution are put down in Nukus, Uzbekistan"
    in_article: false
    at: 2022-07-01
    if: "on_course(UZB)"
    do:
      - shift: {stability: UZB, by: -0.05}
    source: "regimes.yaml UZB events 2022-07-01; amounts are judgements"

  crocus_2024:
    title: "Gunmen kill concert-goers at the Crocus hall near Moscow"
    in_article: false
    at: 2024-03-22
    if: "hardness(RUS) > -0.5"
    do:
      - shift: {stability: RUS, by: -0.03}
      - shift: {affinity: [RUS, TJK], by: -0.1}
    source: "regimes.yaml RUS events 2024-03-22; amounts are judgements"

  raisi_dies_2024:
    title: "Ebrahim Raisi dies in a helicopter crash"
    occurs: conditioned
    at: 2024-05-19
    if: "on_course(IRN) and recorded_leader(IRN)"
    do:
      - leader_exit: {state: IRN, how: died}
    source: "regimes.yaml IRN leaders; the day by background, confidence high"

  pezeshkian_2024:
    title: "Masoud Pezeshkian becomes president of Iran after an election"
    occurs: conditioned
    at: 2024-07-28
    if: "fired(raisi_dies_2024) and on_course(IRN)"
    do:
      - leader: {state: IRN, stability: 0, born: 1954, name: Masoud Pezeshkian}
    source: "regimes.yaml IRN leaders"

  # --- changes of leader that need no title

  gambar_1992:
    at: 1992-05-19
    occurs: conditioned
    do: [{leader: {state: AZE, stability: 0, born: 1957, name: Isa Gambar}}]
    source: "regimes.yaml AZE Archigos"
  rabbani_1992:
    at: 1992-06-28
    occurs: conditioned
    do: [{leader: {state: AFG, stability: 0, born: 1940, name: Burhanuddin Rabbani}}]
    source: "regimes.yaml AFG Archigos"
  hryb_1994:
    at: 1994-01-28
    occurs: conditioned
    do: [{leader: {state: BLR, stability: 0, born: 1938, name: Myechyslaw Hryb}}]
    source: "regimes.yaml BLR Archigos"
  ciller_1993:
    at: 1993-06-25
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1946, name: Tansu Ciller}}]
    source: "regimes.yaml TUR Archigos"
  yilmaz_1996:
    at: 1996-03-06
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1947, name: Mesut Yilmaz}}]
    source: "regimes.yaml TUR Archigos"
  erbakan_1996:
    at: 1996-06-28
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1926, name: Necmettin Erbakan}}]
    source: "regimes.yaml TUR Archigos"
  yilmaz_1997:
    at: 1997-06-30
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1947, name: Mesut Yilmaz}}]
    source: "regimes.yaml TUR Archigos"
  ecevit_1999:
    at: 1999-01-11
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1925, name: Bulent Ecevit}}]
    source: "regimes.yaml TUR Archigos"
  gul_2002:
    at: 2002-11-19
    occurs: conditioned
    do: [{leader: {state: TUR, stability: 0, born: 1950, name: Abdullah Gul}}]
    source: "regimes.yaml TUR Archigos"
  leanca_2013:
    at: 2013-04-25
    occurs: conditioned
    do: [{leader: {state: MDA, stability: 0, born: 1963, name: Iurie Leanca}}]
    source: "regimes.yaml MDA Archigos; the three brief premiers of 2015 are left out"
  filip_2016:
    at: 2016-01-20
    occurs: conditioned
    do: [{leader: {state: MDA, stability: 0, born: 1966, name: Pavel Filip}}]
    source: "background, confidence high"
  kvirikashvili_2015:
    at: 2015-12-30
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1967, name: Giorgi Kvirikashvili}}]
    source: "regimes.yaml GEO leaders"
  bakhtadze_2018:
    at: 2018-06-20
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1982, name: Mamuka Bakhtadze}}]
    source: "regimes.yaml GEO leaders"
  gakharia_2019:
    at: 2019-09-08
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1975, name: Giorgi Gakharia}}]
    source: "regimes.yaml GEO leaders"
  garibashvili_2021:
    at: 2021-02-22
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1982, name: Irakli Garibashvili}}]
    source: "regimes.yaml GEO leaders"
  kobakhidze_2024:
    at: 2024-02-08
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1978, name: Irakli Kobakhidze}}]
    source: "regimes.yaml GEO leaders"

  # --- offices of the alliance. Where the state of an office holder is no full member, the law's own turn goes on and nobody is
  # named.

  bordyuzha_2003:
    title: "Nikolai Bordyuzha becomes the first Secretary General of the CSTO"
    at: 2003-04-28
    if: "fired(csto_created_2002) and status(RUS, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: secretary, to: RUS, name: Nikolai Bordyuzha}
    source: "charter.yaml secretary_general; the day by background, confidence high"

  khachaturov_2017:
    title: "Yuri Khachaturov of Armenia becomes Secretary General of the CSTO"
    at: 2017-04-14
    if: "fired(bordyuzha_2003) and status(ARM, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: secretary, to: ARM, name: Yuri Khachaturov}
    source: "charter.yaml secretary_general: in office from May 2017; chosen on 14 April by background, confidence high"

  zas_2020:
    title: "Stanislav Zas of Belarus becomes Secretary General of the CSTO"
    at: 2020-01-01
    if: "fired(khachaturov_2017) and status(BLR, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: secretary, to: BLR, name: Stanislav Zas}
    source: "charter.yaml secretary_general"

  tasmagambetov_2023:
    title: "Imangali Tasmagambetov of Kazakhstan becomes Secretary General of the CSTO"
    at: 2023-01-01
    if: "fired(zas_2020) and status(KAZ, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: secretary, to: KAZ, name: Imangali Tasmagambetov}
    source: "charter.yaml secretary_general"

  # Who was in the chair, from session to session. Most have no title: it matters who it is when the chair speaks for an ally who
  # has not asked.
  chair_2006:
    title: "Belarus takes the chair of the CSTO at Minsk"
    in_article: false
    at: 2006-06-23
    if: "in_force(CSTO) and status(BLR, CSTO) == \"member\" and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {organs: {chair: {months: 18}}}}
      - office: {organisation: CSTO, office: chair, to: BLR}
    source: >-
      charter.yaml chairmanship: passes at the session; the day by background, and the longest time between two sessions was 18
      months

  chair_2007:
    at: 2007-10-06
    if: "in_force(CSTO) and status(KGZ, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: KGZ}}]
    source: "charter.yaml chairmanship; the day is that of the session (background)"
  chair_2008:
    at: 2008-09-05
    if: "in_force(CSTO) and status(ARM, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: ARM}}]
    source: "charter.yaml chairmanship"
  chair_2009:
    at: 2009-06-14
    if: "in_force(CSTO) and status(RUS, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: RUS}}]
    source: "charter.yaml chairmanship"
  chair_2010:
    at: 2010-12-10
    if: "in_force(CSTO) and status(BLR, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: BLR}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2011:
    at: 2011-12-20
    if: "in_force(CSTO) and status(KAZ, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: KAZ}}]
    source: "charter.yaml chairmanship"
  chair_2012:
    at: 2012-12-19
    if: "in_force(CSTO) and status(KGZ, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: KGZ}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2013:
    at: 2013-09-23
    if: "in_force(CSTO) and status(RUS, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: RUS}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2014:
    at: 2014-12-23
    if: "in_force(CSTO) and status(TJK, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: TJK}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2015:
    at: 2015-09-15
    if: "in_force(CSTO) and status(ARM, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: ARM}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2016:
    at: 2016-10-14
    if: "in_force(CSTO) and status(BLR, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: BLR}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2017:
    at: 2017-11-30
    if: "in_force(CSTO) and status(KAZ, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: KAZ}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2018:
    at: 2018-11-08
    if: "in_force(CSTO) and status(KGZ, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: KGZ}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2019:
    at: 2019-11-28
    if: "in_force(CSTO) and status(RUS, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: RUS}}]
    source: "charter.yaml chairmanship: the order; the day by background"
  chair_2020:
    at: 2020-12-02
    if: "in_force(CSTO) and status(TJK, CSTO) == \"member\""
    do: [{office: {organisation: CSTO, office: chair, to: TJK}}]
    source: "charter.yaml chairmanship: the order; the day by background"

  chair_2021:
    title: "Armenia takes the chair of the CSTO at Dushanbe"
    in_article: false
    presumes: "fired(chair_2020)"
    plain_title: "Armenia takes the chair of the CSTO"
    at: 2021-09-16
    if: "in_force(CSTO) and status(ARM, CSTO) == \"member\" and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {organs: {chair: {months: 15}}}}
      - office: {organisation: CSTO, office: chair, to: ARM}
    source: >-
      charter.yaml chairmanship: to the session of Yerevan in November 2022, so that Armenia presided in January and in September
      of that year

  chair_2022:
    title: "Belarus takes the chair of the CSTO at Yerevan"
    presumes: "chairs(ARM, CSTO)"
    plain_title: "Belarus takes the chair of the CSTO"
    at: 2022-11-23
    if: "fired(chair_2021) and status(BLR, CSTO) == \"member\" and fact(alliance)"
    do:
      - office: {organisation: CSTO, office: chair, to: BLR}
    source: "charter.yaml chairmanship"

  chair_2024:
    title: "Kazakhstan takes the chair of the CSTO, from now on for a calendar year"
    in_article: false
    at: 2024-01-01
    if: "fired(chair_2022) and status(KAZ, CSTO) == \"member\" and fact(alliance)"
    do:
      - amend: {organisation: CSTO, set: {organs: {chair: {months: 12}}}}
      - office: {organisation: CSTO, office: chair, to: KAZ}
    source: "charter.yaml chairmanship: with the calendar year since 2024"
