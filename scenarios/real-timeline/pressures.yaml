# yaml-language-server: $schema=../scenario.schema.json
# What else moved states: trade and gas quarrels, aid, wars elsewhere, shocks of diplomacy, bases. Facts with their days;
# strengths and amounts are judgements unless a figure is named. Strength 1 is a full stop of what the other depends on. A shift
# of affinity or stability fades back to the coded course in the years after.
#
# A deed of Russia or the United States asks for the direction that it needs. `hardness`, `turn` and `loyalty` are 0 on the
# recorded course, so a hawk keeps the hard deeds and loses the conciliatory ones, and a liberal the reverse:
#   hardness > -0.5   force or pressure: not a liberal      hardness < 0.5   a retreat: neither a nationalist nor a hawk
#   turn < 0.5        a step against the other patron       hardness < 1     a retreat that only a hawk refuses
#   turn > -0.75      work with it: not a hawk              loyalty > -0.5   a favour to an ally: no liberal or nationalist
#
# Another state's own deed requires its `on_course`, so that a like successor does the same and another kind of government does
# not. A deed that only takes a side asks for a direction or for `orientation`, which is 0 on the recorded course of Russia's
# former Soviet neighbours. Below -0.1 a state has turned to Moscow and takes no step against it; from 0.5 it has turned west
# and hosts no Russian troops. All limits are model-labelled. An unrecorded war leaves a dispute, so `disputed` tells of it.

events:

  # --- quarrels between members, and gas

  blr_energy_2007:
    title: "Russia and Belarus quarrel over oil and gas"
    in_article: false
    at: 2007-01-08
    if: "dependence(BLR, RUS) > 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)"
    do:
      - pressure: {kind: gas_cut, from: RUS, on: BLR, strength: 0.4, days: 4}
      - shift: {grievance: [BLR, RUS], by: 0.05}
    source: "dyads.yaml RUS-BLR gas price, 100 USD by the contract of 2007; stop of oil transit by background, confidence high"

  milk_war_2009:
    title: "Russia bans Belarusian milk"
    narrative: "Russia banned Belarusian milk"
    at: 2009-06-06
    if: "dependence(BLR, RUS) > 0.3 and affinity(BLR, RUS) < 0.98 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)"
    do:
      - pressure: {kind: trade_ban, from: RUS, on: BLR, strength: 0.5, days: 12}
      - shift: {grievance: [BLR, RUS], by: 0.10}
    source: "decisions.yaml ksor_signed_2009, blr_boycott_2009; days of the ban (6 to 17 June) by background"

  gas_cut_2010:
    title: "Gazprom cuts its supplies to Belarus"
    in_article: false
    at: 2010-06-21
    if: "dependence(BLR, RUS) > 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)"
    do:
      - pressure: {kind: gas_cut, from: RUS, on: BLR, strength: 0.6, days: 4}
      - shift: {grievance: [BLR, RUS], by: 0.08}
    source: "states.yaml RUS dispute with BLR to July 2010; dates by background, confidence high"

  moldova_gas_2006:
    title: "Gazprom stops its supplies to Moldova"
    in_article: false
    at: 2006-01-01
    if: "hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(MDA)"
    do:
      - pressure: {kind: gas_cut, from: RUS, on: MDA, strength: 0.8, days: 16}
      - shift: {grievance: [MDA, RUS], by: 0.08}
    source: "dyads.yaml RUS-MDA: supply stopped in January 2006"

  ukraine_gas_2006:
    title: "Gazprom stops its supplies to Ukraine"
    in_article: false
    at: 2006-01-01
    if: "hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(UKR)"
    do:
      - pressure: {kind: gas_cut, from: RUS, on: UKR, strength: 0.7, days: 4}
      - shift: {grievance: [UKR, RUS], by: 0.05}
    source: "dyads.yaml RUS-UKR: supply stopped in January 2006"

  ukraine_gas_2009:
    title: "Gazprom stops its supplies to Ukraine for the second time"
    in_article: false
    presumes: "fired(ukraine_gas_2006)"
    plain_title: "Gazprom stops its supplies to Ukraine"
    at: 2009-01-06
    if: "hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(UKR)"
    do:
      - pressure: {kind: gas_cut, from: RUS, on: UKR, strength: 0.8, days: 14}
      - shift: {grievance: [UKR, RUS], by: 0.05}
    source: "background, confidence high"

  georgia_embargo_2006:
    title: "Russia bans wine and water from Georgia"
    in_article: false
    at: 2006-03-27
    if: "affinity(RUS, GEO) < 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(GEO)"
    do:
      - pressure: {kind: trade_ban, from: RUS, on: GEO, strength: 0.5, days: 2500}
      - shift: {grievance: [GEO, RUS], by: 0.10}
    source: "background, confidence high: wine from March, all traffic from October 2006, until 2013"

  turkey_jet_2015:
    title: "Turkey shoots down a Russian aircraft"
    in_article: false
    at: 2015-11-24
    if: "fired(syria_2015) and on_course(TUR)"
    do:
      - pressure: {kind: trade_ban, from: RUS, on: TUR, strength: 0.5, days: 210}
      - shift: {affinity: [RUS, TUR], by: -0.3}
    source: "dyads.yaml RUS-TUR: sanctions to mid 2016"

  kyrgyz_border_closed_2010:
    title: "Kazakhstan closes its border with Kyrgyzstan"
    in_article: false
    after: kyrgyz_april_2010
    delay: 1
    do:
      - pressure: {kind: trade_ban, from: KAZ, on: KGZ, strength: 0.4, days: 42}
    source: "background, confidence high: 7 April to 20 May 2010"

  tajik_kyrgyz_border_closed_2021:
    title: "Kyrgyzstan closes its border with Tajikistan"
    in_article: false
    after: kyrgyz_tajik_2021
    delay: 23
    do:
      - pressure: {kind: trade_ban, from: KGZ, on: TJK, strength: 0.5, days: 1300}
      - shift: {affinity: [KGZ, TJK], by: -0.25}
      - shift: {grievance: [KGZ, TJK], by: 0.15}
      - shift: {grievance: [TJK, KGZ], by: 0.10}
    source: "dyads.yaml KGZ-TJK: closed after April 2021, trade down to a third; the shift is a judgement"

  kyrgyz_tajik_bitterness_2022:   # without a title: what the war of that September left
    after: kyrgyz_tajik_sept_2022
    do:
      - shift: {grievance: [KGZ, TJK], by: 0.25}
      - shift: {grievance: [TJK, KGZ], by: 0.20}
    source: "decisions.yaml kyrgyz_tajik_sept_2022: amounts are judgements"

  # --- aid and loans

  kyrgyz_loan_2009:
    title: "Russia promises Kyrgyzstan loans and grants of two billion dollars"
    narrative: "Russia promised Kyrgyzstan two billion dollars in loans and grants"
    at: 2009-02-03
    if: >-
      member(KGZ, CSTO) and loyalty(RUS) > -0.5 and turn(RUS) < 0.5 and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS)
      and not at_war(KGZ, RUS) and turn(KGZ) < 0.5
    do:
      - pressure: {kind: aid, from: RUS, on: KGZ, strength: 0.35, days: 365}
    source: "background, confidence high"

  belarus_loans_2009:
    title: "Russia lends Belarus two billion dollars"
    in_article: false
    at: 2008-11-12
    if: "affinity(BLR, RUS) > 0.2 and loyalty(RUS) > -0.5 and on_course(BLR) and not at_war(BLR, RUS)"
    do:
      - pressure: {kind: aid, from: RUS, on: BLR, strength: 0.35, days: 200}
    source: "dyads.yaml RUS-BLR: half of the state's external loans (2009); day by background"

  belarus_loans_2020:
    title: "Russia stands by Lukashenko and lends Belarus 1.5 billion dollars"
    narrative: "Russia stood by Lukashenko with a loan of 1.5 billion dollars"
    presumes: "recorded_leader(BLR)"
    plain_title: "Russia stands by the government of Belarus and lends it 1.5 billion dollars"
    at: 2020-09-14
    if: >-
      affinity(BLR, RUS) > 0.2 and fired(minsk_2020) and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)
      and not at_war(BLR, RUS)
    do:
      - pressure: {kind: aid, from: RUS, on: BLR, strength: 0.45, days: 730}
      - shift: {debt: [BLR, RUS], by: 0.2}
    source: "dyads.yaml RUS-BLR debt 2019 to 2022; the day by background, confidence high"

  armenian_gas_price_2013:
    title: "Armenia turns to the Customs Union and gets cheaper gas"
    in_article: false
    at: 2013-12-02
    if: "affinity(ARM, RUS) > 0.3 and loyalty(RUS) > -0.5 and on_course(ARM) and not at_war(ARM, RUS)"
    do:
      - pressure: {kind: price_discount, from: RUS, on: ARM, strength: 0.3, days: 1825}
    source: "dyads.yaml RUS-ARM gas price; the agreement by background, confidence high"

  us_aid_to_uzbekistan_2001:
    title: "The United States give Uzbekistan aid for its help against the Taliban"
    in_article: false
    at: 2001-10-12
    if: "affinity(UZB, USA) > -0.4 and fired(september_11_2001) and not at_war(UZB, USA)"
    do:
      - pressure: {kind: aid, from: USA, on: UZB, strength: 0.4, days: 1000}
      - shift: {affinity: [UZB, USA], by: 0.15}
    source: "states.yaml UZB foreign presence from November 2001; the aid by background, confidence high"

  us_aid_to_uzbekistan_2012:
    title: "The United States need Uzbekistan for their way out of Afghanistan and resume military aid"
    narrative: "the United States, which needed a way out of Afghanistan, resumed military aid to Uzbekistan"
    at: 2012-01-18
    if: >-
      not fired(taliban_2021) and fired(september_11_2001) and hardness(USA) > -0.5 and not disputed(UZB, USA)
      and not at_war(UZB, USA) and turn(UZB) > -0.5 and (on_course(UZB) or affinity(UZB, USA) > -0.4)
    do:
      - pressure: {kind: aid, from: USA, on: UZB, strength: 0.4, days: 1000}
      - shift: {affinity: [UZB, USA], by: 0.20}
    source: >-
      background, confidence high: waiver of military aid of January 2012 and transit agreements; the suspension of June 2012
      itself is never scripted

  rogun_2011:
    title: "Uzbekistan closes a railway to Tajikistan, which builds the Rogun dam"
    in_article: false
    at: 2011-11-17
    if: "on_course(UZB) and disputed(TJK, UZB)"
    do:
      - pressure: {kind: trade_ban, from: UZB, on: TJK, strength: 0.4, days: 900}
      - shift: {grievance: [UZB, TJK], by: 0.10}
      - shift: {grievance: [TJK, UZB], by: 0.10}
    source: "states.yaml TJK dispute with UZB over mines and the Rogun dam; the closed line by background, confidence high"

  chinese_loans_2013:
    title: "China lends to Kyrgyzstan and Tajikistan"
    in_article: false
    at: 2013-09-11
    if: "on_course(CHN) and not at_war(KGZ, CHN) and not at_war(TJK, CHN)"
    do:
      - pressure: {kind: aid, from: CHN, on: KGZ, strength: 0.3, days: 1500}
      - pressure: {kind: aid, from: CHN, on: TJK, strength: 0.3, days: 1500}
    source: "dyads.yaml KGZ-CHN, TJK-CHN: 41 and 53 percent of external debt by 2017"

  # --- shocks of diplomacy

  russian_arms_for_armenia_1997:
    title: "It comes to light that Russia has given Armenia arms for a billion dollars"
    in_article: false
    at: 1997-04-02
    if: "disputed(ARM, AZE) and affinity(ARM, RUS) > 0"
    do:
      - shift: {grievance: [AZE, RUS], by: 0.35}
      - shift: {affinity: [AZE, RUS], by: -0.20}
    source: "decisions.yaml renewal_1999: Baku cited Russian arms in Armenia; the disclosure by background, confidence high"

  dniester_1992:
    title: "Russia and Moldova sign a ceasefire for the war on the Dniester"
    in_article: false
    at: 1992-07-21
    if: "disputed(RUS, MDA) and not at_war(RUS, MDA)"
    do:
      - shift: {grievance: [MDA, RUS], by: 0.02}
    source: "background, confidence high; the amount is a judgement"

  abkhazia_1992:
    title: "Georgian troops march on Sukhumi: war in Abkhazia"
    narrative: "Georgian troops marched on Sukhumi, which began the war in Abkhazia"
    at: 1992-08-14
    if: "on_course(GEO)"
    do:
      - shift: {grievance: [GEO, RUS], by: 0.02}
    source: "regimes.yaml GEO 1992-08-14; the amount is a judgement"

  sukhumi_1993:
    title: "Sukhumi falls to the Abkhaz, whom Russians have helped"
    narrative: "Sukhumi fell to the Abkhaz, who had Russian help"
    at: 1993-09-27
    if: "fired(abkhazia_1992)"
    do:
      - shift: {grievance: [GEO, RUS], by: 0.15}
      - shift: {stability: GEO, by: -0.05}
    source: "regimes.yaml GEO 1992-08-14 to 1993-09; decisions.yaml geo_accession_1993"

  khujand_1998:
    title: "A rebel colonel enters Khujand in Tajikistan from Uzbekistan"
    in_article: false
    at: 1998-11-04
    if: "on_course(TJK) and on_course(UZB)"
    do:
      - shift: {grievance: [TJK, UZB], by: 0.15}
      - shift: {affinity: [TJK, UZB], by: -0.15}
    source: "regimes.yaml TJK 1998-11-04; amounts are judgements"

  september_11_2001:
    title: "After the attacks of 11 September the United States go to war in Afghanistan"
    narrative: "the United States went to war in Afghanistan, in answer to the attacks of 11 September"
    at: 2001-10-07
    if: "fired(taliban_1996)"
    do:
      - war_effort: {state: USA, engaged: 0.15}
      - {shift: {affinity: [RUS, USA], by: 0.20}, if: "turn(RUS) > -0.75"}
      - shift: {affinity: [AFG, USA], by: 0.20}
    source: "states.yaml AFG foreign presence; amounts are judgements"

  us_bases_2001:
    title: "The United States ask Kyrgyzstan for the air base at Manas"
    narrative: "Washington asked Kyrgyzstan for the air base at Manas"
    at: 2001-12-14
    if: "fired(september_11_2001) and not disputed(KGZ, USA) and not at_war(KGZ, USA)"
    do:
      - pressure: {kind: aid, from: USA, on: KGZ, strength: 1.0, days: 30}
      - ask_base: {base: manas}
    source: >-
      decisions.yaml us_bases_2001: no collective consent was asked; the host's answer is decided in the run. Rent, fees for each
      landing and fuel came to tens of millions a year (Agence France-Presse, 2006-02-15; RIA Novosti, 2008-02-01), more than the
      0.6 % of the product that a full reward is

  us_bases_uzbekistan_2001:
    title: "The United States ask Uzbekistan for the air base at Karshi-Khanabad"
    in_article: false
    at: 2001-10-30
    if: "fired(september_11_2001) and not disputed(UZB, USA) and not at_war(UZB, USA)"
    do:
      - ask_base: {base: k2}
    source: "decisions.yaml us_bases_2001"

  iraq_2003:
    title: "The United States invade Iraq"
    in_article: false
    at: 2003-03-20
    if: "hardness(USA) > -0.5"
    do:
      - war_effort: {state: USA, engaged: 0.30}
      - shift: {affinity: [RUS, USA], by: -0.10}
    source: "background, confidence high; amounts are judgements"

  iraq_ends_2011:
    title: "The last American troops leave Iraq"
    in_article: false
    at: 2011-12-18
    if: "fired(iraq_2003) and hardness(USA) < 1"
    do:
      - war_effort: {state: USA, engaged: 0.15}
    source: "background, confidence high"

  andijan_2005:
    title: "Uzbek troops fire into a crowd at Andijan; the West asks for an inquiry, Moscow and Beijing do not"
    narrative: "Uzbek troops fired into a crowd at Andijan; the West demanded an inquiry, while Moscow and Beijing did not"
    presumes: "hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(CHN)"
    plain_title: "Uzbek troops fire into a crowd at Andijan; the West asks for an inquiry"
    at: 2005-05-13
    if: "on_course(UZB)"
    do:
      - shift: {stability: UZB, by: -0.10}
      - shift: {affinity: [UZB, USA], by: -0.40}
      - {shift: {affinity: [UZB, RUS], by: 0.30}, if: "hardness(RUS) > -0.5 and turn(RUS) < 0.5"}
      - shift: {affinity: [UZB, CHN], by: 0.10}
    source: >-
      regimes.yaml UZB 2005-05-13: Moscow and Beijing stood by Tashkent, the West asked for an inquiry; amounts are judgements

  sanctions_after_andijan:
    title: "The West puts sanctions on Uzbekistan"
    in_article: false
    after: andijan_2005
    delay: 140
    do:
      - pressure: {kind: trade_ban, from: USA, on: UZB, strength: 0.3, days: 1100}
    source: "background, confidence high: European arms embargo from October 2005, lifted by 2009"

  k2_closes_2005:
    title: "The last American leaves Karshi-Khanabad in Uzbekistan"
    narrative: "the last Americans left their base at Karshi-Khanabad in Uzbekistan"
    at: 2005-11-21
    if: "fired(andijan_2005) and base_open(k2) and orientation(UZB) < 0.5 and turn(UZB) < 0.5"
    do:
      - base: {base: k2, state: close}
    source: "states.yaml UZB foreign presence (November 2005)"

  manas_closes_2014:
    title: "The United States hand Manas back to Kyrgyzstan"
    narrative: "the United States handed the air base at Manas back to Kyrgyzstan"
    at: 2014-06-03
    if: "base_open(manas) and orientation(KGZ) < 0.5 and turn(KGZ) < 0.5"
    do:
      - base: {base: manas, state: close}
    source: "decisions.yaml us_bases_2001 (June 2014); day by background"

  secgen_crisis_2018:
    title: "Armenia charges Yuri Khachaturov, Secretary General of the CSTO, with breaking the constitution in 2008"
    narrative: "Armenia charged the CSTO's own secretary general, Yuri Khachaturov, with breaking the constitution in 2008"
    at: 2018-07-26
    if: "fired(khachaturov_2017) and fired(pashinyan_2018) and heads(ARM, CSTO) and fact(alliance) and loyalty(ARM) < 0.5"
    do:
      - shift: {cohesion: CSTO, by: -0.04}
      - shift: {affinity: [ARM, RUS], by: -0.05}
      - shift: {affinity: [ARM, BLR], by: -0.05}
    source: "decisions.yaml secgen_crisis_2018; amounts are judgements"

  bordyuzha_2006:
    title: "The Secretary General does not rule out force if Armenia is attacked"
    in_article: false
    at: 2006-01-14
    if: "member(ARM, CSTO) and in_force(CSTO) and disputed(ARM, AZE) and fact(alliance)"
    do:
      - shift: {boldness: AZE, by: -0.02}
      - shift: {credibility: CSTO, by: 0.01}
    source: "decisions.yaml bordyuzha_2006; amounts are judgements"

  us_looks_for_a_base_2021:
    title: "The United States ask about a base in Tajikistan"
    in_article: false
    at: 2021-05-10
    if: "in_force(CSTO) and fired(september_11_2001) and not any(members(CSTO), disputed(it, USA) or at_war(it, USA))"
    do:
      - ask_base: {base: transit-2021}
    source: "background, confidence medium: reports of spring 2021; host and, by the rule of 2011, every member decide in the run"

  # --- wars elsewhere: how much of a state's forces is bound. `war_effort` sets that share, so these require that no greater war
  # binds Russia, and leave alone a share that another front has raised.

  chechnya_1994:
    title: "Russian troops march into Chechnya"
    narrative: "Russian troops marched into Chechnya"
    at: 1994-12-11
    if: "hardness(RUS) > -0.5 and engaged(RUS) < 0.55"
    do: [{war_effort: {state: RUS, engaged: 0.25}, if: "engaged(RUS) <= 0.25"}]
    source: "regimes.yaml RUS; the share is a judgement"

  chechnya_1996:
    title: "The first war in Chechnya ends at Khasavyurt; Russia withdraws"
    narrative: "the Khasavyurt accord ended the war in Chechnya, and Russia withdrew"
    at: 1996-08-31
    if: "fired(chechnya_1994) and engaged(RUS) < 0.55 and hardness(RUS) < 1"
    do: [{war_effort: {state: RUS, engaged: 0.05}, if: "engaged(RUS) <= 0.25"}]
    source: "regimes.yaml RUS (to August 1996)"

  chechnya_1999:
    title: "Fighters from Chechnya raid Dagestan: Russia's second war there begins"
    narrative: "a raid on Dagestan began Russia's second war in Chechnya"
    at: 1999-08-07
    if: "fired(chechnya_1996) and engaged(RUS) < 0.55"
    do: [{war_effort: {state: RUS, engaged: 0.30}, if: "engaged(RUS) <= 0.30"}]
    source: "regimes.yaml RUS; the share is a judgement"

  chechnya_2002:
    title: "The war in Chechnya becomes one of ambushes"
    in_article: false
    at: 2002-04-18
    if: "(fired(chechnya_1999) or fired(chechnya_1994) and not fired(chechnya_1996)) and engaged(RUS) < 0.55"
    do: [{war_effort: {state: RUS, engaged: 0.15}, if: "engaged(RUS) <= 0.30"}]
    source: "regimes.yaml RUS: war years to 2004; the share is a judgement"

  chechnya_2009:
    title: "Russia ends its operation in Chechnya"
    in_article: false
    at: 2009-04-16
    if: "(fired(chechnya_1999) or fired(chechnya_1994) and not fired(chechnya_1996)) and engaged(RUS) < 0.55"
    do: [{war_effort: {state: RUS, engaged: 0.05}, if: "engaged(RUS) <= 0.15"}]
    source: "background, confidence high"

  karabakh_ceasefire_1994:
    title: "A ceasefire ends the war over Nagorno-Karabakh"
    in_article: false
    at: 1994-05-12
    if: 'outcome(karabakh_1992_94) != "none"'
    do:
      - war_effort: {state: ARM, engaged: 0.25}
      - war_effort: {state: AZE, engaged: 0.20}
    source: "decisions.yaml karabakh_1992_94; shares are judgements"

  karabakh_1994_ends_otherwise:
    when: 'today > "1994-05-12" and not crisis_open(karabakh_1992_94) and not fired(karabakh_ceasefire_1994)'
    do:
      - war_effort: {state: ARM, engaged: 0.25}
      - war_effort: {state: AZE, engaged: 0.20}
    source: "judgement: both armies stand down, as in karabakh_ceasefire_1994"

  minsk_group_1994:
    title: "The Minsk Group, which mediates over Karabakh, gets co-chairmen at Budapest, one of them Russian"
    in_article: false
    at: 1994-12-06
    if: "fired(karabakh_1992_94) and present(RUS) and turn(RUS) > -0.75"
    do:
      - shift: {affinity: [ARM, AZE], by: 0.01}
    source: >-
      background, confidence high: decision of the CSCE summit at Budapest, 5 and 6 December 1994; the amount is a judgement

  madrid_principles_2007:
    title: >-
      Russia, France and the United States, who chair the Minsk Group, put principles for a peace in Karabakh to both sides at
      Madrid
    in_article: false
    at: 2007-11-29
    if: >-
      fired(minsk_group_1994) and disputed(ARM, AZE) and present(RUS) and not at_war(RUS, USA) and turn(RUS) > -0.75
      and turn(USA) > -0.75
    do:
      - shift: {affinity: [ARM, AZE], by: 0.01}
    source: "background, confidence high: ministerial council of the OSCE at Madrid; the amount is a judgement"

  turkey_backs_baku_2020:
    title: "Turkey backs Azerbaijan with drones and advisers"
    narrative: "Turkey backed Azerbaijan with drones and advisers"
    after: karabakh_2020
    delay: 1
    if: "on_course(TUR)"
    do:
      - shift: {grievance: [ARM, TUR], by: 0.02}
    source: >-
      dyads.yaml, war of 2020: UCDP lists Turkey as second party on the Azerbaijani side; drones and advisers by background. Their
      weight in the fight is in the troops of karabakh_2020; the day and the amount are judgements

  eu_mission_2023:
    title: "The European Union sends civilian observers to Armenia's border with Azerbaijan for two years"
    narrative: "the European Union sent civilian observers to Armenia's border with Azerbaijan"
    at: 2023-02-20
    if: >-
      fired(armenia_sept_2022) and granted(armenia_sept_2022) < 'peacekeepers' and orientation(ARM) > -0.1 and turn(ARM) > -0.5
    do:
      - shift: {boldness: AZE, by: -0.01}
    source: "background, confidence high: EUMA, decided on 23 January 2023 and begun on 20 February; the amount is a judgement"

  security_secretaries_2000:
    title: "The secretaries of the members' security councils get a committee of their own"
    in_article: false
    at: 2000-05-24
    if: "in_force(CSTO) and fact(alliance)"
    do:
      - shift: {cohesion: CSTO, by: 0.01}
    source: >-
      decisions.yaml, session at Minsk of 2000-05-24: provisions on the security secretaries approved; the amount is a judgement

  tajik_accord_1997:
    title: "Government and opposition of Tajikistan make peace"
    in_article: false
    at: 1997-06-27
    if: 'outcome(tajik_civil_war) == "settled"'
    do:
      - war_effort: {state: TJK, engaged: 0.15}
      - shift: {stability: TJK, by: 0.05}
    source: "regimes.yaml TJK; amounts are judgements"

  tajik_war_ends_otherwise:
    when: 'today > "1997-06-27" and not crisis_open(tajik_civil_war) and not fired(tajik_accord_1997)'
    do:
      - war_effort: {state: TJK, engaged: 0.15}
    source: "judgement: the army stands down, as in tajik_accord_1997"

  georgia_calm_1994:
    at: 1994-05-14
    do: [{war_effort: {state: GEO, engaged: 0.15}}]
    source: "decisions.yaml abkhazia_1994; the share is a judgement"

  sloviansk_2014:
    title: "Armed men from Russia take Sloviansk: war in the Donbas"
    narrative: "armed men from Russia took Sloviansk, which began the war in the Donbas"
    at: 2014-04-12
    if: 'fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled" and hardness(RUS) > -0.5'
    do:
      - shift: {grievance: [UKR, RUS], by: 0.02}
    source: "background, confidence high; the amount is a judgement"

  un_vote_2014:
    title: "The General Assembly of the United Nations votes for the integrity of Ukraine"
    in_article: false
    at: 2014-03-27
    if: 'fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled"'
    do:
      - {shift: {affinity: [RUS, ARM], by: 0.03}, if: "orientation(ARM) < 0.5"}
      - {shift: {affinity: [RUS, BLR], by: 0.03}, if: "orientation(BLR) < 0.5"}
      - shift: {affinity: [RUS, KAZ], by: -0.03}
      - shift: {affinity: [RUS, UZB], by: -0.03}
      - {shift: {affinity: [RUS, AZE], by: -0.08}, if: "orientation(AZE) > -0.1"}
      - {shift: {affinity: [RUS, MDA], by: -0.08}, if: "orientation(MDA) > -0.1"}
      - {shift: {affinity: [RUS, GEO], by: -0.08}, if: "orientation(GEO) > -0.1"}
    source: "dyads.yaml key vote A/RES/68/262: with Russia +0.03, abstaining -0.03, against -0.08 (CODING.md)"

  syria_2015:
    title: "Russia sends its air force to Syria"
    narrative: "Russia sent its air force to Syria"
    at: 2015-09-30
    if: "hardness(RUS) > -0.5 and turn(RUS) < 0.5 and engaged(RUS) < 0.30"
    do: [{war_effort: {state: RUS, engaged: 0.20}, if: "engaged(RUS) <= 0.20"}]
    source: "decisions.yaml syria_2017; the share is a judgement"

  syria_2018:
    title: "Russia withdraws a part of its troops from Syria"
    in_article: false
    at: 2017-12-11
    if: "fired(syria_2015) and engaged(RUS) < 0.55"
    do: [{war_effort: {state: RUS, engaged: 0.12}, if: "engaged(RUS) <= 0.30"}]
    source: "background, confidence medium; the share is a judgement"

  un_vote_2022:
    title: "The General Assembly of the United Nations condemns the aggression against Ukraine"
    in_article: false
    at: 2022-03-02
    if: "fired(ukraine_2022)"
    do:
      - {shift: {affinity: [RUS, BLR], by: 0.03}, if: "on_course(BLR)"}
      - shift: {affinity: [RUS, ARM], by: -0.03}
      - shift: {affinity: [RUS, KAZ], by: -0.03}
      - shift: {affinity: [RUS, KGZ], by: -0.03}
      - shift: {affinity: [RUS, TJK], by: -0.03}
      - shift: {affinity: [RUS, CHN], by: -0.03}
      - shift: {affinity: [RUS, IRN], by: -0.03}
      - {shift: {affinity: [RUS, MDA], by: -0.08}, if: "orientation(MDA) > -0.1"}
      - {shift: {affinity: [RUS, GEO], by: -0.08}, if: "orientation(GEO) > -0.1"}
      - shift: {affinity: [RUS, TUR], by: -0.08}
      - shift: {affinity: [RUS, USA], by: -0.08}
      - shift: {affinity: [RUS, AFG], by: -0.08}
    source: >-
      dyads.yaml key vote A/RES/ES-11/1: with Russia +0.03, abstaining -0.03, against -0.08, absent nothing (CODING.md); the same
      for Armenia as for the others

  mobilisation_2022:
    title: "Russia calls up 300,000 reservists for its war in Ukraine"
    narrative: "Russia called up 300,000 reservists for its war in Ukraine"
    at: 2022-09-21
    if: "crisis_open(ukraine_2022) and hardness(RUS) > -0.5"
    do:
      - war_effort: {state: RUS, engaged: 0.70}
      - shift: {stability: RUS, by: -0.05}
    source: "regimes.yaml RUS 2022-09-21; amounts are judgements"

  war_goes_on_2024:
    at: 2024-01-01
    if: 'crisis_open(ukraine_2022)'
    do:
      - war_effort: {state: RUS, engaged: 0.70}
      - war_effort: {state: UKR, engaged: 0.95}
    source: "regimes.yaml: war year 2024; shares are judgements"

  recruits_2022:
    at: 2022-09-21
    if: 'crisis_open(ukraine_2022)'
    do:
      - {enlist: {of: ukraine_2022, side: challenger, men: 300000}, if: "hardness(RUS) > -0.5"}
      - enlist: {of: ukraine_2022, men: 300000}
    source: "Russia's call-up; that Ukraine had raised as many for the front is a judgement"

  recruits_2024:
    at: 2024-01-01
    if: 'crisis_open(ukraine_2022)'
    do: [{enlist: {of: ukraine_2022, side: challenger, men: 300000}}, {enlist: {of: ukraine_2022, men: 300000}}]
    source: "judgement: the recruits of 2023"

  belarus_staging_2022:
    title: "Russian forces gather in Belarus"
    narrative: "Russian forces gathered in Belarus"
    at: 2022-02-10
    if: >-
      affinity(BLR, RUS) > 0.4 and disputed(RUS, UKR) and holds(RUS, UA-CRIMEA) and hardness(RUS) > -0.5 and turn(RUS) < 0.5
      and on_course(BLR) and active_military(RUS) > active_military(UKR) and not at_war(BLR, RUS) and loyalty(UKR) < 0.5
    do:
      - base: {base: belarus-staging, state: open}
    source: "decisions.yaml ukraine_2022: Belarus let Russian forces use its land"

  belarus_staging_ends_otherwise:
    title: "Russia ends its build-up in Belarus"
    in_article: false
    after: belarus_staging_2022
    delay: 90
    if: 'base_open(belarus-staging) and not at_war(RUS, UKR)'
    do:
      - base: {base: belarus-staging, state: close}
    source: "judgement: without a war, the troops go home within three months"

  belarus_staging_ends_2023:
    title: "Russia ends its build-up in Belarus"
    in_article: false
    at: 2023-07-31
    if: "fired(belarus_staging_2022) and base_open(belarus-staging)"
    do:
      - base: {base: belarus-staging, state: close}
    source: "states.yaml BLR foreign presence (to 2023); day by background"

  # --- Afghanistan. Its wars and the rulers whom they bring are background: they also happen where history runs free.

  taliban_1996:
    title: "The Taliban take Kabul"
    narrative: "the Taliban took Kabul"
    at: 1996-09-27
    do:
      - leader: {state: AFG, stability: 0, how: ousted, regime: party, born: 1960, name: Mullah Omar}
      - shift: {affinity: [AFG, RUS], by: -0.40}
      - shift: {affinity: [AFG, TJK], by: -0.50}
      - shift: {affinity: [AFG, UZB], by: -0.40}
      - shift: {affinity: [AFG, KGZ], by: -0.30}
      - shift: {affinity: [AFG, KAZ], by: -0.30}
      - shift: {affinity: [AFG, IRN], by: -0.50}
      - shift: {affinity: [AFG, USA], by: -0.30}
      - shift: {boldness: AFG, by: 0.2}
    source: "regimes.yaml AFG; amounts are judgements (the UN seat stayed with the fallen government, so voting does not show it)"

  taliban_1998:
    title: "The Taliban take Mazar-i-Sharif, near the border of Uzbekistan"
    in_article: false
    at: 1998-08-08
    if: "fired(taliban_1996)"
    do:
      - shift: {affinity: [AFG, RUS], by: -0.20}
      - shift: {affinity: [AFG, TJK], by: -0.20}
      - shift: {affinity: [AFG, UZB], by: -0.30}
      - shift: {affinity: [AFG, IRN], by: -0.30}
    source: "background, confidence high; amounts are judgements"

  taliban_fall_2001:
    title: "The Taliban lose Kabul"
    in_article: false
    presumes: "on_course(AFG)"
    plain_title: "Kabul falls to the Afghan allies of the United States"
    at: 2001-11-13
    if: "fired(september_11_2001)"
    do:
      - shift: {affinity: [AFG, RUS], by: 0.30}
      - shift: {affinity: [AFG, TJK], by: 0.40}
      - shift: {affinity: [AFG, UZB], by: 0.30}
      - shift: {affinity: [AFG, IRN], by: 0.40}
      - shift: {affinity: [AFG, USA], by: 0.30}
      - shift: {boldness: AFG, by: -0.2}
    source: "regimes.yaml AFG; amounts are judgements"

  taliban_2021:
    title: "The Taliban take Kabul again"
    narrative: "the Taliban took Kabul again"
    at: 2021-08-15
    if: "fired(taliban_fall_2001)"
    do:
      - intensify: {of: tajik_afghan_2021, by: 0.10}
      - shift: {affinity: [AFG, TJK], by: -0.50}
      - shift: {affinity: [AFG, RUS], by: -0.10}
      - shift: {affinity: [AFG, USA], by: -0.50}
      - war_effort: {state: USA, engaged: 0.05}
      - war_effort: {state: AFG, engaged: 0.30}
    source: "regimes.yaml AFG; decisions.yaml tajik_afghan_2021; amounts are judgements"

  # --- bases that come and go (the host's leave is documented; Manas and Karshi-Khanabad are asked for above)

  gyumri_1995:
    title: "Russia gets a base at Gyumri in Armenia"
    narrative: "Armenia granted Russia a base at Gyumri"
    at: 1995-03-16
    if: >-
      affinity(ARM, RUS) > 0 and orientation(ARM) < 0.5 and not disputed(ARM, RUS) and not at_war(ARM, RUS) and turn(ARM) < 0.5
    do:
      - base: {base: gyumri-before, state: close}
      - base: {base: gyumri, state: open}
    source: "ksor.yaml gyumri (1995); day by background"

  hantsavichy_1995:
    title: "Russia gets a radar and a naval radio station in Belarus"
    in_article: false
    at: 1995-01-06
    if: >-
      affinity(BLR, RUS) > 0 and orientation(BLR) < 0.5 and not disputed(BLR, RUS) and not at_war(BLR, RUS)
      and loyalty(BLR) > -0.5
    do:
      - base: {base: hantsavichy, state: open}
    source: "states.yaml BLR (1995); day by background"

  kant_2003:
    title: "Russia opens an air base at Kant in Kyrgyzstan"
    narrative: "Russia opened an air base at Kant in Kyrgyzstan"
    at: 2003-10-23
    if: >-
      status(KGZ, CSTO) == 'member' and member(RUS, CSTO) and turn(RUS) < 0.5 and orientation(KGZ) < 0.5
      and not disputed(KGZ, RUS) and not at_war(KGZ, RUS) and loyalty(KGZ) > -0.5
    do:
      - base: {base: kant, state: open}
    source: "ksor.yaml kant; agreement of 2003-09-22"

  georgian_bases_close_2007:
    title: "The last Russian base in Georgia closes"
    in_article: false
    at: 2007-11-13
    if: "base_open(georgian-bases) and orientation(GEO) > -0.1 and hardness(RUS) < 0.5"
    do:
      - base: {base: georgian-bases, state: close}
    source: "states.yaml GEO (2007); day by background"

  gabala_closes_2012:
    title: "Russia gives up its radar at Gabala in Azerbaijan"
    in_article: false
    at: 2012-12-10
    if: "base_open(gabala) and orientation(AZE) > -0.1 and hardness(RUS) < 0.5"
    do:
      - base: {base: gabala, state: close}
    source: "states.yaml AZE (2012); day by background"

  karabakh_peacekeepers_2020:
    title: "Russian peacekeepers go to Karabakh, outside the CSTO"
    narrative: "Russia sent peacekeepers to Karabakh on its own, outside the CSTO"
    at: 2020-11-10
    if: '(outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)) and not at_war(RUS, AZE)'
    do:
      - base: {base: karabakh-peacekeepers, state: open}
    source: "decisions.yaml karabakh_2020"

  karabakh_peacekeepers_leave_2024:
    title: "The last Russian peacekeepers leave Karabakh"
    narrative: "the last Russian peacekeepers left Karabakh"
    at: 2024-06-12
    if: "base_open(karabakh-peacekeepers) and (fired(karabakh_2023_ends) or not disputed(ARM, AZE))"
    do:
      - base: {base: karabakh-peacekeepers, state: close}
    source: "states.yaml AZE (June 2024)"
