# yaml-language-server: $schema=../scenario.schema.json
# The subjects by which the article groups events. An id belongs to the first thread that matches it.

threads:
  institutions:
    title: "building the alliance"
    includes: ["renewal*", minsk_memorandum_2000, crdf_2001, csto_created_2002, charter_in_force_2003, arms_prices_2004,
      peacekeeping_agreement_2007, "*ksor*", milk_war_2009, amendments_2010, bases_rule_2011, kaz_status_proposal_2024,
      new_law_2012, guam_1997, us_aid_to_uzbekistan_2012, union_state_1999]
  georgia:
    title: "the conflicts in Georgia"
    includes: ["abkhazia_*", sukhumi_1993, geo_invited_1993, gali_1998, bucharest_2008, georgia_war_2008,
      georgia_advance_2008, "*recogni*"]
  armenia:
    title: "Armenia's place in the alliance"
    includes: [nakhchivan_1992, "karabakh_*", syunik_2021, "armenia_*", "yerevan_*", secgen_crisis_2018, "*_baku_*",
      eu_mission_2023, gyumri_1995, velvet_2018, pashinyan_2018]
  afghanistan:
    title: "the Afghan frontier"
    includes: ["tajik_*", troika_1998, "batken_*", channel_2005, "taliban_*", tashkent_1999]
  bases:
    title: "foreign bases in Central Asia"
    includes: [september_11_2001, us_bases_2001, andijan_2005, "*_closes_*", kant_2003, uzb_invited_2006]
  kyrgyzstan:
    title: "turmoil in Kyrgyzstan"
    includes: ["kyrgyz_*", tulip_2005, otunbayeva_2010, japarov_2020]
  ukraine:
    title: "the war in Ukraine"
    includes: [maidan_2014, crimea_2014, sevastopol_2014, sloviansk_2014, "donbas_*", ukraine_2022, belarus_staging_2022,
      wagner_2023, "kursk_*"]
  russia:
    includes: [moscow_1993, "chechnya_*", "putin_*", medvedev_2008, "syria_*"]
  belarus:
    title: "protests in Belarus"
    includes: [minsk_2020, belarus_loans_2020]
