# What was asked and done in the crises of events.yaml; coded as ../../decisions.yaml. `criterion`: the part of the rule in
# ../lists.md that admits one.
records:
- id: prigorodny_1992
  date: '1992-10-31'
  end_date: '1992-11-06'
  type: crisis
  title: "Ingush and Ossetians fight over the Prigorodny district"
  target: RUS
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "background, confidence high: some 550 dead; federal troops and Ossetian forces took the district back"
  confidence: medium
- id: zangilan_1993
  date: '1993-10-23'
  end_date: '1993-11-01'
  type: crisis
  title: "Armenian forces attack Horadiz and Zangilan in Azerbaijan"
  target: AZE
  requested_by: AZE
  decision:
    outcome: none
    date: null
    text: "Aliyev put the attack before the CIS summit of 1993-12-24, citing the treaty; no decision found."
  ended: territory_lost
  sources:
  - "https://lib.aliyev-heritage.org/print.php?lang=en&page=4095409 (statement at Ashgabat, two months after the fighting)"
  - "T. de Waal, Black Garden: Zangilan overrun in late October"
  - "background, confidence medium: days; the treaty was signed but not yet in force"
  confidence: medium
- id: ganja_1994
  date: '1994-10-04'
  end_date: '1994-10-06'
  type: crisis
  title: "Special police and men of the prime minister move against Aliyev"
  target: AZE
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: government_fallen
  sources:
  - "background, confidence high: Ganja retaken, Huseynov dismissed; in a coup the government that falls is that of the plotters"
  confidence: medium
- id: baku_1995
  date: '1995-03-13'
  end_date: '1995-03-17'
  type: crisis
  title: "Mutiny of the special police in Azerbaijan"
  target: AZE
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "https://www.latimes.com/archives/la-xpm-1995-03-18-mn-44128-story.html (base stormed, at least 30 dead)"
  confidence: high
- id: kizlyar_1996
  date: '1996-01-09'
  end_date: '1996-01-18'
  type: crisis
  title: "Chechen raid on Kizlyar in Dagestan"
  target: RUS
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "The CIS summit of 1996-01-19 agreed in principle to fight terrorism together; no act on the raid itself found."
  sources:
  - "https://jamestown.org/program/chechen-crisis-turns-cis-summit-into-ceremonial-affair/"
  - "background, confidence high: village stormed, but the leader broke out with hostages, so the end is left open"
  confidence: low
- id: yerevan_1996
  date: '1996-09-23'
  end_date: '1996-09-27'
  type: crisis
  title: "A crowd storms parliament after the election in Armenia"
  target: ARM
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "background, confidence high: troops in the capital, rallies banned"
  confidence: high
- id: senaki_1998
  date: '1998-10-19'
  end_date: '1998-10-20'
  type: crisis
  title: "Soldiers from Senaki march on Kutaisi"
  target: GEO
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "https://asbarez.com/37867/kocharian-condemns-georgia-unrest/ (back in barracks after a clash; leader fled)"
  confidence: high
- id: tashkent_1999_crisis
  date: '1999-02-16'
  end_date: '1999-02-16'
  type: crisis
  title: "Car bombs at the seat of government in Tashkent"
  target: UZB
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  sources:
  - "background, confidence high: 16 dead; Tashkent had said two weeks earlier that it would not renew the treaty"
  confidence: medium
- id: apartment_bombs_1999
  date: '1999-09-04'
  end_date: '1999-09-16'
  type: crisis
  title: "Blocks of flats are blown up in Russia"
  target: RUS
  requested_by: RUS
  decision:
    outcome: statement
    date: "1999-10-01"
    text: "CIS ministers condemned terrorism at the urging of Russia; the same meetings as for the raid on Dagestan."
  sources:
  - "https://jamestown.org/program/cis-ministers-discuss-cooperation-against-terrorism/"
  - "background, confidence medium: some 300 dead; the communiques were general, so none is arguable"
  confidence: low
- id: batken_2000
  date: '2000-08-11'
  end_date: '2000-10'
  type: crisis
  title: "Second raid of the Islamic Movement of Uzbekistan on Batken"
  target: KGZ
  requested_by: null
  decision:
    outcome: statement
    date: "2000-10-11"
    text: >-
      The Bishkek summit promised help against armed attacks by terrorists. Arms were sought from Russia and given bilaterally.
  ended: held
  sources:
  - "http://en.special.kremlin.ru/events/president/news/39438 (declaration)"
  - "https://jamestown.org/program/governments-initiate-joint-anti-insurgency-measures-2/ (the treaty was not invoked)"
  - "background, confidence medium: days"
  confidence: medium
- id: nazran_2004
  date: '2004-06-21'
  end_date: '2004-06-22'
  type: crisis
  title: "Night raid of rebels on Nazran in Ingushetia"
  target: RUS
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "background, confidence high: some 90 dead; the raiders left by morning with the arms of a depot"
  confidence: medium
- id: tulip_2005_crisis
  date: '2005-03-20'
  end_date: '2005-03-24'
  type: crisis
  title: "Protesters take the south of Kyrgyzstan after a disputed election"
  target: KGZ
  requested_by: null
  decision:
    outcome: statement
    date: "2005-03"
    text: >-
      The Secretary General offered consultations, which Akayev declined, and spoke of it in public afterwards; no organ decided.
  ended: government_fallen
  sources:
  - "https://freerepublic.com/focus/f-news/1374021/posts (RIA Novosti, 2005-03-29)"
  - "CACI Analyst, news digest of 2005-04-04"
  - "background, confidence medium: an offer is read as a statement, as in kyrgyz_tajik_sept_2022; none is arguable"
  confidence: medium
- id: bishkek_2006
  date: '2006-11-02'
  end_date: '2006-11-09'
  type: crisis
  title: "The opposition camps in Bishkek for a new constitution or the resignation of Bakiyev"
  target: KGZ
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: settled
  sources:
  - "International Crisis Group, Asia Briefing 55, Kyrgyzstan on the Edge: a compromise constitution signed on 9 November"
  confidence: medium
- id: minsk_metro_2011
  date: '2011-04-11'
  end_date: '2011-04-11'
  type: crisis
  title: "A bomb in the metro of Minsk"
  target: BLR
  requested_by: null
  decision:
    outcome: statement
    date: "2011-04-12"
    text: "An emergency session of the Permanent Council heard the envoy of Belarus and condemned the attack."
  sources:
  - "https://telegraf.by/arhiv/csto_secretary_general_urges_to_consolidate_efforts_to_combat_terrorism/"
  - "https://m.21.by/society/2011/04/13/285124.html (who called the session is not said)"
  confidence: high
- id: khorog_2012
  date: '2012-07-24'
  end_date: '2012-08-23'
  ended: settled
  type: crisis
  title: "Fighting in Khorog in the Pamirs of Tajikistan"
  target: TJK
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "The Secretary General called it an internal affair; no action."
  sources:
  - https://president.gov.by/en/events/alexander-lukashenko-meets-with-csto-secretary-general-nikolai-bordyuzha-3924
  - https://sputniknews.com/voiceofrussia/2012_11_20/Russian-contingent-in-Tajikistan-to-remain-neutral/
  - background
  confidence: medium
  notes: >-
    Lukashenko spoke on 31 July of an appeal of the Tajik president; no request to the organisation is documented. Truce, arms
    handed in and troops withdrawn by background.
- id: karabakh_august_2014
  date: '2014-07-31'
  end_date: '2014-08-10'
  ended: settled
  type: crisis
  title: "Raids across the line of contact in Karabakh"
  target: ARM
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer found in those days; Russia brought the presidents together at Sochi."
  sources:
  - https://aze.az/news_odkb_ne_budet_115458.html
  - background
  confidence: low
  notes: "The Secretary General said later that there had been statements during 2014; none on this fight was found."
- id: grozny_2014
  date: '2014-12-04'
  end_date: '2014-12-04'
  ended: held
  type: crisis
  title: "Gunmen of the Caucasus Emirate fight in the centre of Grozny"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: null
  sources:
  - background
  confidence: medium
  notes: "Not searched."
- id: nazarzoda_2015
  date: '2015-09-04'
  end_date: '2015-09-16'
  ended: held
  type: crisis
  title: "Mutiny of a deputy defence minister in Tajikistan"
  target: TJK
  criterion: [a, b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: >-
      The regular summit met in Dushanbe on 15 September; no act on the mutiny was found. The Secretary General played it down.
  sources:
  - >-
    https://asiaplus.news/en/news/tajikistan/security/20150921/armed-clashes-tajikistan-entail-no-destabilization-country-says-csto-chief
  - https://asiatimes.com/2015/09/russia-led-csto-pledges-to-counter-external-internal-challenges/
  confidence: medium
  notes: "Putin promised support in his own name."
- id: su24_2015
  date: '2015-11-24'
  end_date: '2016-06-27'
  ended: settled
  type: crisis
  title: "Turkey shoots down a Russian bomber on the border of Syria"
  target: RUS
  criterion: [c]
  requested_by: RUS
  decision:
    outcome: statement
    date: "2015-11-25"
    text: >-
      The Permanent Council met at the call of Russia and spoke of a grave breach of law; the summit of 21 December voiced
      solidarity.
  sources:
  - https://www.belvpo.com/61187.html/
  - https://grozny.tv/news/politics/9562
  - background
  confidence: high
  notes: "It ended with the letter of regret of June 2016 (background)."
- id: karabakh_april_2016
  date: '2016-04-02'
  end_date: '2016-04-05'
  ended: frozen_line
  type: crisis
  title: "Azerbaijan attacks along the line of contact in Karabakh"
  target: ARM
  criterion: [a]
  requested_by: null
  decision:
    outcome: statement
    date: "2016-04-02"
    text: "The Secretary General called for a ceasefire; his spokesman said that Azerbaijan was making things worse."
  sources:
  - https://eadaily.com/ru/news/2016/04/02/gensek-odkb-zayavil-ob-ugroze-krupnomasshtabnogo-konflikta-v-karabahe
  - https://turan.az/ru/politika/bordiuza-karabax-mozet-vzorvat-ves-kavkaz
  - background
  confidence: high
  notes: "The Secretary General said that Armenia had not asked. Azerbaijan kept some heights (background)."
- id: yerevan_police_2016
  date: '2016-07-17'
  end_date: '2016-07-31'
  ended: held
  type: crisis
  title: "Armed men seize a police regiment in Yerevan and call for a rising"
  target: ARM
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - background
  confidence: low
  notes: "The Secretary General may have commented."
- id: yerevan_protests_2018
  date: '2018-04-13'
  end_date: '2018-05-08'
  ended: government_fallen
  type: crisis
  title: "Crowds block Yerevan against Serzh Sargsyan"
  target: ARM
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - background
  confidence: medium
  notes: "Sargsyan resigned on 23 April."
- id: korday_2020
  date: '2020-02-07'
  end_date: '2020-02-08'
  ended: held
  type: crisis
  title: "Crowds burn Dungan villages in the Korday district of Kazakhstan"
  target: KAZ
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: null
  sources:
  - background
  confidence: medium
  notes: "Not searched."
- id: belarus_protests_2020
  date: '2020-08-09'
  end_date: '2020-12-31'
  ended: held
  type: crisis
  title: "Mass protests against the election result in Belarus"
  target: BLR
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "Secretariat and Secretary General said that no request had come and that Belarus would cope by itself."
  sources:
  - https://tass.com/world/1190077
  - >-
    https://www.sb.by/articles/zas-odkb-ne-vmeshivaetsya-v-situatsiyu-v-belarusi-no-gotova-v-sluchae-neobkhodimosti-okazat-pomoshch.html
  confidence: high
  notes: "Lukashenko turned to Putin, naming the treaty; Russia readied a police reserve on its own (background)."
- id: yerevan_riots_2020
  date: '2020-11-10'
  end_date: '2020-12-31'
  ended: held
  type: crisis
  title: "Crowds storm parliament in Yerevan after the ceasefire"
  target: ARM
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: null
  sources:
  - https://tass.ru/info/10783395/amp
  - background
  confidence: medium
- id: syunik_november_2021
  date: '2021-11-16'
  end_date: '2021-11-16'
  ended: frozen_line
  type: crisis
  title: "Battle on the eastern border of Armenia"
  target: ARM
  criterion: [a, c]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "The foreign minister and the Secretary General spoke on 18 November of possible steps; none followed."
  sources:
  - https://english.pravda.ru/news/hotspots/149633-armenia_azerbaijan/
  - https://www.7or.am/ru/news/view/227700/
  confidence: medium
  notes: >-
    Armenia appealed to Russia under the treaty of 1997; some papers called it an appeal to the organisation. The day is the
    end_date of syunik_2021, so it is not fully new.
- id: badakhshan_2022
  date: '2022-05-16'
  end_date: '2022-06-18'
  ended: held
  type: crisis
  title: "Protests and fighting in Khorog and Rushan in Tajikistan"
  target: TJK
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - background
  confidence: medium
- id: belgorod_shelling_2023
  date: '2023-12-30'
  end_date: '2023-12-30'
  type: crisis
  title: "Rockets from Ukraine hit the centre of Belgorod"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - https://rannews.ru/sovbez-oon-ekstrenno-soberetsya-iz-za-ataki-na-belgorod.html
  - background
  confidence: low
  notes: "Russia went to the United Nations. A message of the Secretary General is possible."
- id: crocus_2024_crisis
  date: '2024-03-22'
  end_date: '2024-03-22'
  type: crisis
  title: "Massacre in the Crocus concert hall near Moscow"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: statement
    date: null
    text: "The Secretary General and the council of the Parliamentary Assembly condemned it within days."
  sources:
  - >-
    https://eng.belta.by/society/view/csto-secretary-general-praises-belarus-assistance-following-attack-on-crocus-city-hall-157023-2024/
  - https://eng.belta.by/society/view/csto-states-stand-for-consolidation-of-efforts-against-terrorism-157048-2024/
  confidence: high
