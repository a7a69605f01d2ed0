# yaml-language-server: $schema=../scenario.schema.json
# Living history (docs/living-history.md): the governments of May 1992, and which recorded events depend on their
# causes.
# Regime types follow REIGN (Bell, after Geddes, Wright and Frantz), and years of birth Archigos (Goemans, Gleditsch and Chiozza).
# Those of Afghanistan, the United States and Serbia, the orientations and the lists under `explains` are model-labelled
# judgements.
# Election calendars are by background. They apply while a state is a democracy, and each recorded leader restarts them.
# After any change here, or of the crises, disputes or series, run: article4 reference real-timeline --out
# scenarios/real-timeline/reference.yaml

patrons: [RUS, USA]
parameters:
  attack_dispute: {value: 2.9, source: "calibrated on the region's uses of force from 1992 to 2024"}
  war_dispute: {value: 0.5, source: "calibrated on the region's wars, beside estrangement"}

states:
  RUS: {government: {regime: democracy, born: 1931, orientation: -1, leader: Boris Yeltsin, elections: {next: 1996-08-09}}}
  # four years, not the legal five: the early election of 2021 put the next one in 2026
  ARM: {government: {regime: personal, born: 1945, leader: Levon Ter-Petrosyan, elections: {term_limit: 0}}}
  BLR: {government: {regime: party, born: 1934, leader: Stanislav Shushkevich, elections: {years: 5}}}
  KAZ: {government: {regime: personal, born: 1940, leader: Nursultan Nazarbayev, elections: {years: 5}}}
  KGZ: {government: {regime: personal, born: 1944, leader: Askar Akayev, elections: {years: 5}}}
  TJK: {government: {regime: personal, born: 1930, leader: Rahmon Nabiyev, elections: {years: 5}}}
  UZB: {government: {regime: party, born: 1938, leader: Islam Karimov, elections: {years: 5}}}
  AZE: {government: {regime: personal, born: 1938, leader: Ayaz Mutalibov, elections: {years: 5}}}
  GEO: {government: {regime: personal, born: 1928, leader: Eduard Shevardnadze, elections: {term_limit: 0}}}
  TKM: {government: {regime: party, born: 1940, leader: Saparmurat Niyazov, elections: {years: 5}}}
  UKR: {government: {regime: democracy, born: 1934, leader: Leonid Kravchuk, elections: {years: 5, next: 1996-12-05}}}
  MDA: {government: {regime: democracy, born: 1940, leader: Mircea Snegur, elections: {next: 1997-01-15}}}
  AFG: {government: {regime: interim, born: 1926, leader: Sibghatullah Mojaddedi, elections: {years: 5}}}
  TUR:
    government:
      regime: democracy
      born: 1924
      orientation: 0.6
      leader: Suleyman Demirel
      elections: {term_limit: 0, next: 1995-12-24}
  CHN: {government: {regime: party, born: 1926, leader: Jiang Zemin, elections: {years: 5}}}
  IRN:
    government: {regime: party, orientation: -0.6, born: 1934, leader: Akbar Hashemi Rafsanjani, elections: {next: 1993-08-03}}
  USA: {government: {regime: democracy, born: 1924, orientation: 1, leader: George H. W. Bush, elections: {next: 1993-01-20}}}

disputes:
  karabakh: {treaty_territory: false}

events:
  # Attacks between states.
  nakhchivan_1992: {occurs: conditioned, narrative: "Armenian and Azerbaijani forces clashed on the border of Nakhchivan"}
  karabakh_1992_94:
    occurs: conditioned
    narrative: "Azerbaijan opened a summer offensive against the Armenian forces in Nagorno-Karabakh"
  georgia_war_2008:
    occurs: conditioned
    narrative: "Georgia and Russia went to war over South Ossetia"
    # The crisis begins with Georgia's assault on Tskhinvali. What made it a war between states was Russia's decision to
    # intervene.
    risk: {kind: war, by: RUS, target: GEO}
    explains: {affinity: [[RUS, GEO]]}
  crimea_2014:
    occurs: conditioned
    narrative: "Russian troops seized Crimea"
    explains:
      affinity: [[RUS, UKR], [RUS, USA], [RUS, GBR], [RUS, FRA], [RUS, DEU], [UKR, GBR], [UKR, FRA], [UKR, DEU]]
      active_military: [UKR]
      stability: [UKR]
  donbas_2014: {occurs: conditioned, narrative: "Russian regulars entered the war in the Donbas"}
  karabakh_2020:
    occurs: conditioned
    narrative: "Azerbaijan launched a war to retake Nagorno-Karabakh"
    explains: {stability: [ARM], opinion: [ARM]}
  kyrgyz_tajik_2021:
    occurs: conditioned
    narrative: "two allies, Kyrgyzstan and Tajikistan, fought on their common border"
    explains: {affinity: [[KGZ, TJK]]}
  ukraine_2022:
    occurs: conditioned
    narrative: "Russia launched a full-scale invasion of Ukraine"
    explains: {affinity: [[BLR, UKR]], active_military: [UKR], disputes: [belarus-ukraine]}
  armenia_sept_2022: {occurs: conditioned, narrative: "Azerbaijan attacked the territory of Armenia itself"}
  kyrgyz_tajik_sept_2022: {occurs: conditioned, narrative: "heavy fighting broke out on the border of Kyrgyzstan and Tajikistan"}
  karabakh_2023: {occurs: conditioned, narrative: "Azerbaijan attacked the Armenian forces in Nagorno-Karabakh"}

  # Armed risings.
  tajik_civil_war:
    occurs: conditioned
    narrative: "civil war broke out in Tajikistan, whose opposition found shelter in Afghanistan"
  abkhazia_1994: {occurs: conditioned, narrative: "an uneasy ceasefire began between Georgia and the Abkhaz separatists"}
  gali_1998: {occurs: conditioned, narrative: "fighting resumed in the Gali district of Abkhazia"}
  batken_1999: {occurs: conditioned, narrative: "the Islamic Movement of Uzbekistan raided Batken, in Kyrgyzstan"}
  rasht_2010: {occurs: conditioned, narrative: "militants took up arms in the Rasht valley of Tajikistan"}

  # Uprisings. The leaders in leaders.yaml are conditioned there.
  kyrgyz_april_2010: {occurs: conditioned, narrative: "an uprising broke out in Bishkek"}
  kazakhstan_2022: {occurs: conditioned, narrative: "protests over the price of fuel grew into riots across Kazakhstan"}
