# yaml-language-server: $schema=../scenario.schema.json
# Changes of leader other than the coups of palaces.yaml. Names, days and regimes are model-labelled from memory, and brief
# caretakers are left out.
# A dated one comes while its state is on the recorded course. Where a simulated fight overthrows a government, the model finds
# the later leaders.

events:
  soglo-1991:
    at: 1991-04-04
    occurs: conditioned
    do: [{leader: {state: BEN, stability: 0, regime: democracy, born: 1934, name: Nicéphore Soglo}}]
  kerekou-1996:
    at: 1996-04-04
    occurs: conditioned
    do: [{leader: {state: BEN, stability: 0, born: 1933, name: Mathieu Kérékou}}]
  boni-yayi-2006:
    at: 2006-04-06
    occurs: conditioned
    do: [{leader: {state: BEN, stability: 0, born: 1951, name: Thomas Boni Yayi}}]
  talon-2016: {at: 2016-04-06, occurs: conditioned, do: [{leader: {state: BEN, stability: 0, born: 1958, name: Patrice Talon}}]}
  kafando-2014:
    at: 2014-11-18
    occurs: conditioned
    do: [{leader: {state: BFA, stability: 0, regime: interim, born: 1942, name: Michel Kafando}}]
  kabore-2015:
    at: 2015-12-29
    occurs: conditioned
    do: [{leader: {state: BFA, stability: 0, regime: democracy, born: 1957, name: Roch Kaboré}}]
  monteiro-1991:
    at: 1991-03-22
    occurs: conditioned
    do: [{leader: {state: CPV, stability: 0, regime: democracy, born: 1944, name: António Mascarenhas Monteiro}}]
  pires-2001: {at: 2001-03-22, occurs: conditioned, do: [{leader: {state: CPV, stability: 0, born: 1934, name: Pedro Pires}}]}
  fonseca-2011:
    at: 2011-09-09
    occurs: conditioned
    do: [{leader: {state: CPV, stability: 0, born: 1950, name: Jorge Carlos Fonseca}}]
  neves-2021:
    at: 2021-11-09
    occurs: conditioned
    do: [{leader: {state: CPV, stability: 0, born: 1960, name: José Maria Neves}}]
  bedie-1993:
    at: 1993-12-07
    occurs: conditioned
    do: [{leader: {state: CIV, stability: 0, born: 1934, name: Henri Konan Bédié}}]
  gbagbo-2000:
    at: 2000-10-26
    occurs: conditioned
    do: [{leader: {state: CIV, stability: 0, regime: personal, born: 1945, name: Laurent Gbagbo}}]
  kufuor-2001:
    at: 2001-01-07
    occurs: conditioned
    do: [{leader: {state: GHA, stability: 0, regime: democracy, born: 1938, name: John Kufuor}}]
  mills-2009: {at: 2009-01-07, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, born: 1944, name: John Atta Mills}}]}
  mahama-2012: {at: 2012-07-24, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, born: 1958, name: John Mahama}}]}
  akufo-addo-2017:
    at: 2017-01-07
    occurs: conditioned
    do: [{leader: {state: GHA, stability: 0, born: 1944, name: Nana Akufo-Addo}}]
  konate-2009: {at: 2009-12-04, occurs: conditioned, do: [{leader: {state: GIN, stability: 0, born: 1964, name: Sékouba Konaté}}]}
  conde-2010:
    at: 2010-12-21
    occurs: conditioned
    do: [{leader: {state: GIN, stability: 0, regime: personal, born: 1938, name: Alpha Condé}}]
  sanha-1999:
    at: 1999-05-14
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1947, name: Malam Bacai Sanhá}}]
  yala-2000:
    at: 2000-02-17
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1953, name: Kumba Yalá}}]
  rosa-2003:
    at: 2003-09-28
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1946, name: Henrique Rosa}}]
  vieira-2005:
    at: 2005-10-01
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1939, name: João Bernardo Vieira}}]
  pereira-2009:
    at: 2009-03-03
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, born: 1956, name: Raimundo Pereira}}]
  sanha-2009:
    at: 2009-09-08
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, born: 1947, name: Malam Bacai Sanhá}}]
  pereira-2012:
    at: 2012-01-09
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, born: 1956, name: Raimundo Pereira}}]
  nhamadjo-2012:
    if: 'outcome(bissau-2012) != "government_fallen"'
    at: 2012-05-11
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1958, name: Manuel Serifo Nhamadjo}}]
  vaz-2014:
    at: 2014-06-23
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: democracy, born: 1957, name: José Mário Vaz}}]
  embalo-2020:
    at: 2020-02-27
    occurs: conditioned
    do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1972, name: Umaro Sissoco Embaló}}]
  sawyer-1990:
    at: 1990-11-22
    occurs: conditioned
    do: [{leader: {state: LBR, stability: 0, regime: interim, born: 1945, name: Amos Sawyer}}]
  kpormakpor-1994:
    at: 1994-03-07
    occurs: conditioned
    do: [{leader: {state: LBR, stability: 0, born: 1935, name: David Kpormakpor}}]
  sankawulo-1995:
    at: 1995-09-01
    occurs: conditioned
    do: [{leader: {state: LBR, stability: 0, born: 1937, name: Wilton Sankawulo}}]
  perry-1996: {at: 1996-09-03, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1939, name: Ruth Perry}}]}
  taylor-1997:
    at: 1997-08-02
    occurs: conditioned
    do: [{leader: {state: LBR, stability: 0, regime: personal, born: 1948, name: Charles Taylor}}]
  sirleaf-2006:
    at: 2006-01-16
    occurs: conditioned
    do: [{leader: {state: LBR, stability: 0, regime: democracy, born: 1938, name: Ellen Johnson Sirleaf}}]
  weah-2018: {at: 2018-01-22, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1966, name: George Weah}}]}
  boakai-2024: {at: 2024-01-22, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1944, name: Joseph Boakai}}]}
  konare-1992:
    at: 1992-06-08
    occurs: conditioned
    do: [{leader: {state: MLI, stability: 0, regime: democracy, born: 1946, name: Alpha Oumar Konaré}}]
  toure-2002:
    at: 2002-06-08
    occurs: conditioned
    do: [{leader: {state: MLI, stability: 0, born: 1948, name: Amadou Toumani Touré}}]
  traore-2012:
    if: 'outcome(mali-2012) != "government_fallen"'
    at: 2012-04-12
    occurs: conditioned
    do: [{leader: {state: MLI, stability: 0, regime: interim, born: 1942, name: Dioncounda Traoré}}]
  keita-2013:
    at: 2013-09-04
    occurs: conditioned
    do: [{leader: {state: MLI, stability: 0, regime: democracy, born: 1945, name: Ibrahim Boubacar Keïta}}]
  ndaw-2020:
    at: 2020-09-25
    occurs: conditioned
    do: [{leader: {state: MLI, stability: 0, regime: interim, born: 1950, name: Bah Ndaw}}]
  vall-2005:
    at: 2005-08-03
    occurs: conditioned
    do: [{leader: {state: MRT, stability: 0, regime: military, born: 1953, name: Ely Ould Mohamed Vall}}]
  abdallahi-2007:
    at: 2007-04-19
    occurs: conditioned
    do: [{leader: {state: MRT, stability: 0, regime: democracy, born: 1938, name: Sidi Ould Cheikh Abdallahi}}]
  aziz-2008:
    at: 2008-08-06
    occurs: conditioned
    do: [{leader: {state: MRT, stability: 0, regime: personal, born: 1956, name: Mohamed Ould Abdel Aziz}}]
  ghazouani-2019:
    at: 2019-08-01
    occurs: conditioned
    do: [{leader: {state: MRT, stability: 0, born: 1956, name: Mohamed Ould Ghazouani}}]
  ousmane-1993:
    at: 1993-04-16
    occurs: conditioned
    do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1950, name: Mahamane Ousmane}}]
  tandja-1999:
    at: 1999-12-22
    occurs: conditioned
    do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1938, name: Mamadou Tandja}}]
  issoufou-2011:
    at: 2011-04-07
    occurs: conditioned
    do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1952, name: Mahamadou Issoufou}}]
  bazoum-2021: {at: 2021-04-02, occurs: conditioned, do: [{leader: {state: NER, stability: 0, born: 1960, name: Mohamed Bazoum}}]}
  shonekan-1993:
    at: 1993-08-26
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, regime: interim, born: 1936, name: Ernest Shonekan}}]
  abubakar-1998:
    at: 1998-06-09
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, born: 1942, name: Abdulsalami Abubakar}}]
  obasanjo-1999:
    at: 1999-05-29
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, regime: democracy, born: 1937, name: Olusegun Obasanjo}}]
  yaradua-2007:
    at: 2007-05-29
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, born: 1951, name: Umaru Yar'Adua}}]
  jonathan-2010:
    at: 2010-05-06
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, born: 1957, name: Goodluck Jonathan}}]
  buhari-2015:
    at: 2015-05-29
    occurs: conditioned
    do: [{leader: {state: NGA, stability: 0, born: 1942, name: Muhammadu Buhari}}]
  tinubu-2023: {at: 2023-05-29, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1952, name: Bola Tinubu}}]}
  wade-2000:
    at: 2000-04-01
    occurs: conditioned
    do: [{leader: {state: SEN, stability: 0, regime: democracy, born: 1926, name: Abdoulaye Wade}}]
  sall-2012: {at: 2012-04-02, occurs: conditioned, do: [{leader: {state: SEN, stability: 0, born: 1961, name: Macky Sall}}]}
  faye-2024:
    at: 2024-04-02
    occurs: conditioned
    do: [{leader: {state: SEN, stability: 0, born: 1980, name: Bassirou Diomaye Faye}}]
  bio-1996: {at: 1996-01-16, occurs: conditioned, do: [{leader: {state: SLE, stability: 0, born: 1964, name: Julius Maada Bio}}]}
  kabbah-1996:
    at: 1996-03-29
    occurs: conditioned
    do: [{leader: {state: SLE, stability: 0, regime: democracy, born: 1932, name: Ahmad Tejan Kabbah}}]
  chirac-1995: {at: 1995-05-17, occurs: conditioned, do: [{leader: {state: FRA, stability: 0, born: 1932, name: Jacques Chirac}}]}
  sarkozy-2007:
    at: 2007-05-16
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1955, name: Nicolas Sarkozy}}]
  hollande-2012:
    at: 2012-05-15
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1954, name: François Hollande}}]
  macron-2017:
    at: 2017-05-14
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1977, name: Emmanuel Macron}}]
  major-1990: {at: 1990-11-28, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1943, name: John Major}}]}
  blair-1997: {at: 1997-05-02, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1953, name: Tony Blair}}]}
  brown-2007: {at: 2007-06-27, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1951, name: Gordon Brown}}]}
  cameron-2010: {at: 2010-05-11, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1966, name: David Cameron}}]}
  may-2016: {at: 2016-07-13, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1956, name: Theresa May}}]}
  johnson-2019: {at: 2019-07-24, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1964, name: Boris Johnson}}]}
  truss-2022: {at: 2022-09-06, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1975, name: Liz Truss}}]}
  sunak-2022: {at: 2022-10-25, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1980, name: Rishi Sunak}}]}
  starmer-2024: {at: 2024-07-05, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1962, name: Keir Starmer}}]}
  clinton-1993: {at: 1993-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: Bill Clinton}}]}
  bush-2001: {at: 2001-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: George W. Bush}}]}
  obama-2009: {at: 2009-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1961, name: Barack Obama}}]}
  trump-2017: {at: 2017-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: Donald Trump}}]}
  biden-2021: {at: 2021-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1942, name: Joe Biden}}]}
  yeltsin-1991:
    at: 1991-12-25
    occurs: conditioned
    do: [{leader: {state: RUS, stability: 0, regime: democracy, born: 1931, name: Boris Yeltsin}}]
  putin-1999:
    at: 1999-12-31
    occurs: conditioned
    do: [{leader: {state: RUS, stability: 0, regime: personal, born: 1952, name: Vladimir Putin}}]
  medvedev-2008:
    at: 2008-05-07
    occurs: conditioned
    do: [{leader: {state: RUS, stability: 0, born: 1965, name: Dmitry Medvedev}}]
  putin-2012: {at: 2012-05-07, occurs: conditioned, do: [{leader: {state: RUS, stability: 0, born: 1952, name: Vladimir Putin}}]}
  jalil-2011:
    at: 2011-08-23
    occurs: conditioned
    do: [{leader: {state: LBY, stability: 0, regime: interim, born: 1952, name: Mustafa Abdul Jalil}}]
  zeidan-2012: {at: 2012-11-14, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, born: 1950, name: Ali Zeidan}}]}
  thani-2014:
    at: 2014-03-11
    occurs: conditioned
    do: [{leader: {state: LBY, stability: 0, born: 1954, name: Abdullah al-Thani}}]
  sarraj-2016:
    at: 2016-03-30
    occurs: conditioned
    do: [{leader: {state: LBY, stability: 0, born: 1960, name: Fayez al-Sarraj}}]
  dbeibeh-2021:
    at: 2021-03-15
    occurs: conditioned
    do: [{leader: {state: LBY, stability: 0, born: 1958, name: Abdul Hamid Dbeibeh}}]
  boudiaf-1992:
    at: 1992-01-16
    occurs: conditioned
    do: [{leader: {state: DZA, stability: 0, regime: military, born: 1919, name: Mohamed Boudiaf}}]
  kafi-1992: {at: 1992-07-02, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1928, name: Ali Kafi}}]}
  zeroual-1994:
    at: 1994-01-31
    occurs: conditioned
    do: [{leader: {state: DZA, stability: 0, born: 1941, name: Liamine Zéroual}}]
  bouteflika-1999:
    at: 1999-04-27
    occurs: conditioned
    do: [{leader: {state: DZA, stability: 0, born: 1937, name: Abdelaziz Bouteflika}}]
  bensalah-2019:
    at: 2019-04-09
    occurs: conditioned
    do: [{leader: {state: DZA, stability: 0, born: 1941, name: Abdelkader Bensalah}}]
  tebboune-2019:
    at: 2019-12-19
    occurs: conditioned
    do: [{leader: {state: DZA, stability: 0, born: 1945, name: Abdelmadjid Tebboune}}]
  mohammed-1999: {at: 1999-07-23, occurs: conditioned, do: [{leader: {state: MAR, stability: 0, born: 1963, name: Mohammed VI}}]}

  # Their day depends on the run.
  bryant-2003:
    after: taylor-leaves
    delay: 60
    do: [{leader: {state: LBR, stability: 0.1, regime: interim, born: 1949, name: Gyude Bryant}}]
  ouattara-2011:
    when: "chosen(abidjan-2010) == 'go' or outcome(abidjan-siege) == 'government_fallen'"
    do: [{leader: {state: CIV, stability: 0, born: 1942, name: Alassane Ouattara}}]
  barrow-2017:
    when: "chosen(banjul-2016) == 'go'"
    do: [{leader: {state: GMB, stability: 0, regime: democracy, born: 1965, name: Adama Barrow}}]
