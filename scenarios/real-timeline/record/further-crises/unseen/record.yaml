# What was asked and done in the crises of events.yaml; coded as ../../decisions.yaml. `criterion`: the part of the rule in
# ../lists.md that admits one.
records:
- id: moscow_1993_crisis
  date: '1993-10-03'
  end_date: '1993-10-04'
  type: crisis
  title: "Supporters of the dissolved parliament rise in Moscow"
  target: RUS
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "CIS leaders backed Yeltsin, also at the summit of 24 September before the rising; no joint act on the rising found."
  ended: held
  sources:
  - "http://cryer.org.uk/Russian_Constitutional_Crisis (147 dead; lists the CIS among the political supporters of Yeltsin)"
  - "background, confidence low: the support is read as that of single leaders; statement is arguable"
  confidence: low
- id: terter_1994
  date: '1994-04-10'
  end_date: '1994-05-12'
  type: crisis
  title: "Armenian offensive towards Terter in Azerbaijan"
  target: AZE
  requested_by: AZE
  decision: {outcome: statement, date: "1994-04-15", text: "CIS heads of state called for a ceasefire and named no attacker."}
  ended: frozen_line
  sources:
  - "https://lib.aliyevheritage.org/en/8437237.html (Aliyev to the CIS council, 1994-04-15)"
  - "background, confidence high: statement of the council on that day; ceasefire of 12 May"
  confidence: high
- id: chechnya_1994_crisis
  date: '1994-12-11'
  end_date: '1996-08-31'
  type: crisis
  title: "War with the separatists of Chechnya"
  target: RUS
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "Yeltsin reported to the CIS summit of 1995-02-10; its memorandum was silent on Chechnya."
  ended: territory_lost
  sources:
  - "Chicago Tribune, 1995-02-11, Chechen Conflict Clouds Pact Among Ex-soviet Republics"
  - "background, confidence high: Khasavyurt accord; the army left and Chechnya ruled itself, its status put off"
  confidence: high
- id: budyonnovsk_1995
  date: '1995-06-14'
  end_date: '1995-06-19'
  type: crisis
  title: "Chechen gunmen seize the hospital of Budyonnovsk"
  target: RUS
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: settled
  sources:
  - "background, confidence high: 129 dead; hostages freed for a truce, talks and safe passage"
  confidence: medium
- id: tajik_mutiny_1996
  date: '1996-01-27'
  end_date: '1996-02-07'
  type: crisis
  title: "Two commanders mutiny at Kurgan-Tyube and Tursunzade"
  target: TJK
  requested_by: null
  decision: {outcome: none, date: null, text: "No act on the mutiny found; the CIS force already in the country kept out of it."}
  ended: settled
  sources:
  - "https://jamestown.org/program/uprising-quashed-in-tajikistan-further-cataclysms-expected (all demands met)"
  - "https://jamestown.org/program/tajik-government-troops-continue-offensive-operation/ (a compromise)"
  - "background, confidence medium: days"
  confidence: medium
- id: tajik_mutiny_1997
  date: '1997-08-09'
  end_date: '1997-08-19'
  type: crisis
  title: "Commanders of the government fight the presidential guard in Tajikistan"
  target: TJK
  requested_by: null
  decision: {outcome: none, date: null, text: "No act on the mutiny found; the CIS force already in the country stayed neutral."}
  ended: held
  sources:
  - "http://en.wikipedia.org/wiki/Mahmud_Khudoiberdiyev (rebellion of August 1997)"
  - "background, confidence medium: days; dozens dead; the brigade was broken and its leader fled"
  confidence: medium
- id: khujand_1998_crisis
  date: '1998-11-04'
  end_date: '1998-11-10'
  type: crisis
  title: "Rebels of Khudoiberdiyev seize Khujand"
  target: TJK
  requested_by: null
  decision:
    outcome: none
    date: null
    text: >-
      Russia and Uzbekistan spoke each for itself. Dushanbe asked the leaders of CIS states, not the body, to hand over the
      rebels.
  ended: held
  sources:
  - "https://jamestown.org/program/tajikistan-update/"
  - >-
    https://jamestown.org/program/abortive-rebellion-in-tajikistan-backfires/ (appeal of 9 November; requested_by TJK is arguable)
  confidence: medium
- id: dagestan_1999
  date: '1999-08-07'
  end_date: '1999-09-15'
  type: crisis
  title: "Islamist fighters from Chechnya invade Dagestan"
  target: RUS
  requested_by: RUS
  decision:
    outcome: statement
    date: "1999-10-01"
    text: "Russia pressed CIS ministers for a joint answer to terrorism in the North Caucasus; communiques condemned it; no aid."
  ended: held
  sources:
  - "https://jamestown.org/program/cis-ministers-discuss-cooperation-against-terrorism/"
  - "https://jamestown.org/program/cis-affairs-3/"
  - >-
    background, confidence medium: days; the communiques were general, so none is arguable; the war in Chechnya that followed is
    not counted
  confidence: low
- id: yerevan_1999_crisis
  date: '1999-10-27'
  end_date: '1999-10-28'
  type: crisis
  title: "Gunmen kill the prime minister and the speaker in the Armenian parliament"
  target: ARM
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found; Russia sent its Alpha unit on its own."}
  ended: held
  sources:
  - "https://iwpr.net/global-voices/murder-parliament-consequences"
  - "https://jamestown.org/program/moscow-offers-assistance-to-cis-in-fighting-terrorism/ (Alpha, without a known request)"
  confidence: medium
- id: dubrovka_2002
  date: '2002-10-23'
  end_date: '2002-10-26'
  type: crisis
  title: "Chechen gunmen seize a theatre in Moscow"
  target: RUS
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No act of the organisation found; words of its secretary general may have been missed."
  ended: held
  sources:
  - "https://en-academic.com/dic.nsf/enwiki/98511 (stormed; some 130 hostages dead)"
  confidence: low
- id: beslan_2004
  date: '2004-09-01'
  end_date: '2004-09-03'
  type: crisis
  title: "Gunmen seize a school at Beslan"
  target: RUS
  requested_by: null
  decision:
    outcome: statement
    date: "2004-09"
    text: "Condemned; Russia itself went to the UN Security Council. The text found is that of the CIS summit of 16 September."
  ended: held
  sources:
  - "https://www.rferl.org/a/1054881.html (CIS summit; some 330 dead)"
  - "background, confidence low: that the CSTO and its secretary general condemned it as well; no text of theirs found"
  confidence: low
- id: nalchik_2005
  date: '2005-10-13'
  end_date: '2005-10-14'
  type: crisis
  title: "Militants attack the police of Nalchik"
  target: RUS
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "https://eng.kavkaz-uzel.eu/articles/22534 (141 dead)"
  confidence: medium
- id: yerevan_2008
  date: '2008-03-01'
  end_date: '2008-03-20'
  type: crisis
  title: "Protests after the election in Armenia turn into street fighting"
  target: ARM
  requested_by: null
  decision: {outcome: none, date: null, text: "No act of the organisation found or remembered."}
  ended: held
  sources:
  - "https://en.m.wikinews.org/wiki/Armenian_President_Kocharyan_declares_state_of_emergency"
  - "background, confidence high: ten dead in the end"
  confidence: medium
- id: zhanaozen_2011
  date: '2011-12-16'
  end_date: '2011-12-18'
  type: crisis
  title: "Police fire on striking oil workers at Zhanaozen"
  target: KAZ
  requested_by: null
  decision: {outcome: none, date: null, text: "No act on it found, though the council met in Moscow on 20 December."}
  ended: held
  sources:
  - "http://www.cacianalyst.org/?q=node/5692 (17 dead)"
  confidence: medium
- id: volgograd_2013
  date: '2013-12-29'
  end_date: '2013-12-30'
  type: crisis
  title: "Suicide bombings in Volgograd"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - https://bloknot.ru/chp/zapad-predlagaet-pomoshh-v-bor-be-s-terrorizmom-11537.html
  - background
  confidence: low
  notes: "A message of the Secretary General is likely, but was not found."
- id: karabakh_helicopter_2014
  date: '2014-11-12'
  end_date: '2014-11-22'
  ended: settled
  type: crisis
  title: "Azerbaijan shoots down an Armenian helicopter near Agdam"
  target: ARM
  criterion: [c]
  requested_by: null
  decision:
    outcome: statement
    date: "2014-11-13"
    text: "The Secretary General called it a dangerous act of violence and urged that the ceasefire be kept."
  sources:
  - https://en.armradio.am/2014/11/13/csto-downing-of-the-armenian-helicopter-threatens-new-escalation/
  - background
  confidence: high
- id: armenia_january_2015
  date: '2015-01-19'
  end_date: '2015-02-05'
  ended: settled
  type: crisis
  title: "Raids on the Armenian border and the line in Karabakh"
  target: ARM
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "The Secretary General ruled out intervention on 30 January and voiced concern on a visit; no statement was issued."
  sources:
  - https://azatutyun.am/a/26831861.html
  - https://aze.az/news_odkb_ne_budet_115458.html
  confidence: medium
  notes: "Borderline with statement. The defence minister said that Armenia would not appeal."
- id: sinai_airliner_2015
  date: '2015-10-31'
  end_date: '2015-10-31'
  type: crisis
  title: "A Russian airliner is brought down over Sinai"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: statement
    date: "2015-12-21"
    text: "The heads of state adopted a statement against international terrorism and the Islamic State."
  sources:
  - https://ria.ru/20151221/1346282576.html
  - https://rg.ru/amp/2015/12/21/samolet-site.html
  - background
  confidence: low
  notes: "That the statement named the airliner was not confirmed; if only named answers count, none."
- id: karabakh_december_2015
  date: '2015-12-08'
  end_date: '2015-12-24'
  ended: settled
  type: crisis
  title: "Tanks fire across the line of contact in Karabakh"
  target: ARM
  criterion: [a]
  requested_by: ARM
  decision:
    outcome: none
    date: null
    text: >-
      Armenia reproached its allies at the summit of 21 December; the Secretary General voiced alarm on television on the 27th.
  sources:
  - https://azatutyun.am/amp/27453365.html
  - https://www.azatutyun.am/a/27548754.html
  confidence: low
  notes: "Borderline twice: the request is a call for open support in a summit speech; the answer is an interview."
- id: aktobe_2016
  date: '2016-06-05'
  end_date: '2016-06-12'
  ended: held
  type: crisis
  title: "Islamist gunmen storm gun shops and a barracks in Aktobe"
  target: KAZ
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - http://print.mr7.ru/articles/133483/
  - background
  confidence: low
  notes: "A message of condolence is possible."
- id: chinari_2016
  date: '2016-12-29'
  end_date: '2016-12-29'
  ended: held
  type: crisis
  title: "Fight at an Armenian border post near Chinari"
  target: ARM
  criterion: [c]
  requested_by: null
  decision:
    outcome: statement
    date: "2016-12-29"
    text: "The Secretary General called it a provocation on the territory of a member."
  sources:
  - http://armenpress.am/eng/news/873676/
  - http://www.azatutyun.am/a/28204025.html
  confidence: high
- id: ishkobod_2019
  date: '2019-11-06'
  end_date: '2019-11-06'
  ended: held
  type: crisis
  title: "Gunmen attack the Ishkobod border post in Tajikistan"
  target: TJK
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - https://southfront.org/15-militants-eliminated-in-failed-attack-on-checkpoint-at-tajik-uzbek-border/
  - background
  confidence: low
  notes: "A comment of the secretariat is possible."
- id: tavush_2020
  date: '2020-07-12'
  end_date: '2020-07-21'
  ended: held
  type: crisis
  title: "Artillery battle on the Armenian border in Tavush"
  target: ARM
  criterion: [a, c]
  requested_by: ARM
  decision:
    outcome: statement
    date: "2020-07-14"
    text: "An emergency Permanent Council was called and put off; the secretariat urged that the ceasefire be restored."
  sources:
  - https://tass.com/world/1178427
  - https://infoteka24.ru/2020/07/13/66608
  - background
  confidence: medium
  notes: >-
    The request is borderline: the meeting was called by the Secretary General after a talk with the foreign minister; Armenia
    asked for political support, not for help (background).
- id: kyrgyz_october_2020
  date: '2020-10-05'
  end_date: '2020-10-15'
  ended: government_fallen
  type: crisis
  title: "Crowds storm the White House in Bishkek after the election"
  target: KGZ
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "The spokesman voiced concern, said that nobody had asked and called it an internal matter."
  sources:
  - https://24.kg/english/167910_CSTO_expresses_confidence_Kyrgyzstan_will_cope_with_problems_____/
  - https://ria24.today/news/glava-odkb-ocenil-veroyatnost/4465279
  confidence: medium
  notes: "Borderline with statement; coded as syunik_2021 and kursk_2024."
- id: armenia_generals_2021
  date: '2021-02-25'
  end_date: '2021-03-18'
  ended: held
  type: crisis
  title: "The General Staff of Armenia demands that the government resign"
  target: ARM
  criterion: [b]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - https://tass.ru/info/10783395/amp
  - background
  confidence: medium
  notes: "The chief of staff went; the prime minister called an early election, and won it (background)."
- id: kyrgyz_tajik_january_2022
  date: '2022-01-27'
  end_date: '2022-01-28'
  ended: settled
  type: crisis
  title: "Shooting over a blocked road on the border of Kyrgyzstan and Tajikistan"
  target: KGZ
  criterion: [c]
  requested_by: null
  decision:
    outcome: statement
    date: "2022-01-27"
    text: "The Secretary General called both sides, urged a ceasefire and offered help."
  sources:
  - https://www.urdupoint.com/en/world/csto-chief-calls-for-immediate-ceasefire-on-k-1457539.html
  - https://tass.com/world/1394709
  confidence: high
- id: belgorod_raid_2023
  date: '2023-05-22'
  end_date: '2023-05-23'
  ended: held
  type: crisis
  title: "Raid from Ukraine into the Belgorod region of Russia"
  target: RUS
  criterion: [a]
  requested_by: null
  decision:
    outcome: none
    date: null
    text: "No answer of the organisation was found."
  sources:
  - https://bfm.ru/news/525949
  - background
  confidence: medium
- id: border_raids_2024
  date: '2024-03-12'
  end_date: '2024-03-21'
  ended: held
  type: crisis
  title: "Raids with tanks from Ukraine on the Belgorod and Kursk regions"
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
  notes: "Not searched by itself."
- id: dagestan_2024
  date: '2024-06-23'
  end_date: '2024-06-24'
  type: crisis
  title: "Gunmen attack churches, synagogues and police in Dagestan"
  target: RUS
  criterion: [c]
  requested_by: null
  decision:
    outcome: statement
    date: "2024-06-24"
    text: "The Secretary General condemned the attacks, and said that Russia had not asked for help."
  sources:
  - https://argumenti.ru/politics/2024/06/905891/amp
  - background
  confidence: high
