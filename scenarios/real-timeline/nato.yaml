# yaml-language-server: $schema=../scenario.schema.json
# NATO's three largest European members, whose votes and troops decide what its guarantee is worth. Their seats are in
# organisations.yaml.
# They are not in the record and not coded by the rule (CODING.md). Population to 2010 is from the World Bank (SP.POP.TOTL), and
# forces to
# 2010 from the Correlates of War (National Material Capabilities 6.0). All other figures are model-labelled, from memory.
# They have no `neighbours`: the only border among them is between France and Germany, and a listed border has a yearly risk of
# clashes.

states:

  GBR:
    name: "United Kingdom"
    capital: {name: "London", at: [-0.13, 51.51]}
    great_power: true
    population: {1992-05-15: 57580402, 2002-01-01: 59370479, 2010-01-01: 62766365, 2022-01-01: 67600000}
    gdp: {1992-05-15: 1180000000000, 2002-01-01: 1790000000000, 2010-01-01: 2490000000000, 2022-01-01: 3100000000000}
    active_military: {1992-05-15: 293000, 2002-01-01: 210000, 2010-01-01: 175000, 2022-01-01: 150000}
    democracy: {value: 0.86, range: [0.81, 0.91], source: "background after V-Dem"}
    stability: {value: 0.78, range: [0.66, 0.90], source: "the coding rule's base and wealth terms"}
    readiness: {value: 0.28, range: [0.18, 0.38], source: "the coding rule for a military burden of 2.5 % of GDP (background)"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "the coding rule for states that were never asked to join"}
    government:
      regime: democracy
      born: 1943
      orientation: 1
      leader: John Major
      elections: {years: 5, term_limit: 0, next: 1997-05-02}
    towns:
      birmingham: {name: Birmingham, at: [-1.9, 52.5]}
      belfast: {name: Belfast, at: [-5.9, 54.6], restive: true}
    source: "see the head of the file"

  FRA:
    name: "France"
    capital: {name: "Paris", at: [2.35, 48.86]}
    great_power: true
    population: {1992-05-15: 58851216, 2002-01-01: 61805267, 2010-01-01: 65027512, 2022-01-01: 68000000}
    gdp: {1992-05-15: 1400000000000, 2002-01-01: 1500000000000, 2010-01-01: 2650000000000, 2022-01-01: 2780000000000}
    # the source's 2010 is probably with the gendarmerie
    active_military: {1992-05-15: 542000, 2002-01-01: 260000, 2010-01-01: 353000, 2022-01-01: 203000}
    democracy: {value: 0.88, range: [0.83, 0.93], source: "background after V-Dem"}
    stability: {value: 0.78, range: [0.66, 0.90], source: "the coding rule's base and wealth terms"}
    readiness: {value: 0.25, range: [0.15, 0.35], source: "the coding rule for a military burden of 2 % of GDP (background)"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "the coding rule for states that were never asked to join"}
    government:
      regime: democracy
      born: 1916
      orientation: 0.7
      leader: Francois Mitterrand
      elections: {years: 5, term: 2, next: 1995-05-17}
    towns:
      marseille: {name: Marseille, at: [5.4, 43.3], inhabitants: 870000, terrain: rolling, airfield: true}
      lyon: {name: Lyon, at: [4.8, 45.8], inhabitants: 520000, terrain: rolling, airfield: true}
    source: "see the head of the file"

  DEU:
    name: "Germany"
    capital: {name: "Berlin", at: [13.4, 52.52]}
    population: {1992-05-15: 80624598, 2002-01-01: 82488495, 2010-01-01: 81776930, 2022-01-01: 83800000}
    gdp: {1992-05-15: 2130000000000, 2002-01-01: 2080000000000, 2010-01-01: 3400000000000, 2022-01-01: 4100000000000}
    active_military: {1992-05-15: 442000, 2002-01-01: 296000, 2010-01-01: 251000, 2022-01-01: 183000}
    democracy: {value: 0.89, range: [0.84, 0.94], source: "background after V-Dem"}
    stability: {value: 0.78, range: [0.66, 0.90], source: "the coding rule's base and wealth terms"}
    readiness: {value: 0.22, range: [0.12, 0.32], source: "the coding rule for a military burden of 1.3 % of GDP (background)"}
    opinion: {value: 0.20, range: [0.05, 0.35], source: "the coding rule for states that were never asked to join"}
    government:
      regime: democracy
      born: 1930
      orientation: 0.8
      leader: Helmut Kohl
      elections: {term_limit: 0, next: 1994-11-15}
    towns:
      hamburg: {name: Hamburg, at: [10.0, 53.6]}
      munich: {name: Munich, at: [11.6, 48.1]}
    source: "see the head of the file"

# The weights of the coding rule, applied to votes and ties from memory. Pairs that are not listed stand at 0.
pairs:
  USA-GBR: {affinity: 0.60, source: "background: NATO, American bases, votes in the UN"}
  USA-FRA: {affinity: 0.45, source: "background: NATO, votes in the UN"}
  USA-DEU: {affinity: 0.50, source: "background: NATO, American bases, votes in the UN"}
  GBR-FRA: {affinity: 0.70, source: "background: NATO, votes in the UN"}
  GBR-DEU: {affinity: 0.70, source: "background: NATO, a British garrison, votes in the UN"}
  FRA-DEU: {affinity: 0.80, source: "background: NATO, the treaty of 1963, votes in the UN"}
  TUR-GBR: {affinity: 0.45, source: "background: NATO, votes in the UN"}
  TUR-FRA: {affinity: 0.45, source: "background: NATO, votes in the UN"}
  TUR-DEU: {affinity: 0.55, source: "background: NATO, votes in the UN"}
  RUS-GBR:
    affinity: {2012-06-01: 0.0, 2016-01-01: -0.30}
    source: "background: votes in the UN, militarised disputes after 2014"
  RUS-FRA: {affinity: {2012-06-01: 0.0, 2016-01-01: -0.20}, source: "background: votes in the UN"}
  RUS-DEU:
    affinity: {2012-06-01: 0.10, 2016-01-01: -0.10}
    dependence_back: 0.07
    source: "background: votes in the UN; a third of its gas, 3 % of its trade"
  UKR-GBR: {affinity: {2012-06-01: 0.15, 2016-01-01: 0.35}, source: "background: votes in the UN"}
  UKR-FRA: {affinity: {2012-06-01: 0.15, 2016-01-01: 0.30}, source: "background: votes in the UN"}
  UKR-DEU: {affinity: {2012-06-01: 0.25, 2016-01-01: 0.40}, source: "background: votes in the UN"}
  # No closer than to Washington: a rich friend counts as a patron, and would draw Georgia away on values that are only
  # remembered.
  GEO-GBR: {affinity: 0.10, source: "judgement: as coded for the United States"}
  GEO-FRA: {affinity: 0.10, source: "judgement: as coded for the United States"}
  GEO-DEU: {affinity: 0.10, source: "judgement: as coded for the United States"}

# Only the leaders in office at the end of the record have titles.
events:

  blair_1997:
    at: 1997-05-02
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1953, name: Tony Blair}}]
    source: "background, confidence high"
  brown_2007:
    at: 2007-06-27
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1951, name: Gordon Brown}}]
    source: "background, confidence high"
  cameron_2010:
    at: 2010-05-11
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1966, name: David Cameron}}]
    source: "background, confidence high"
  may_2016:
    at: 2016-07-13
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1956, name: Theresa May}}]
    source: "background, confidence high"
  johnson_2019:
    at: 2019-07-24
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1964, name: Boris Johnson}}]
    source: "background, confidence high"
  truss_2022:
    at: 2022-09-06
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1975, name: Liz Truss}}]
    source: "background, confidence high"
  sunak_2022:
    at: 2022-10-25
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1980, name: Rishi Sunak}}]
    source: "background, confidence high"
  chirac_1995:
    at: 1995-05-17
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1932, name: Jacques Chirac}}]
    source: "background, confidence high"
  sarkozy_2007:
    at: 2007-05-16
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1955, name: Nicolas Sarkozy}}]
    source: "background, confidence high"
  hollande_2012:
    at: 2012-05-15
    occurs: conditioned
    do: [{leader: {state: FRA, stability: 0, born: 1954, name: Francois Hollande}}]
    source: "background, confidence high"
  schroeder_1998:
    at: 1998-10-27
    occurs: conditioned
    do: [{leader: {state: DEU, stability: 0, born: 1944, name: Gerhard Schroeder}}]
    source: "background, confidence high"
  merkel_2005:
    at: 2005-11-22
    occurs: conditioned
    do: [{leader: {state: DEU, stability: 0, born: 1954, name: Angela Merkel}}]
    source: "background, confidence high"
  scholz_2021:
    at: 2021-12-08
    occurs: conditioned
    do: [{leader: {state: DEU, stability: 0, born: 1958, name: Olaf Scholz}}]
    source: "background, confidence high"

  macron_2017:
    title: "Emmanuel Macron becomes president of France"
    occurs: conditioned
    at: 2017-05-14
    do:
      - leader: {state: FRA, stability: 0, born: 1977, name: Emmanuel Macron}
    source: "background, confidence high"

  starmer_2024:
    title: "Keir Starmer becomes prime minister of the United Kingdom"
    occurs: conditioned
    at: 2024-07-05
    do:
      - leader: {state: GBR, stability: 0, born: 1962, name: Keir Starmer}
    source: "background, confidence high"

  merz_2025:
    title: "Friedrich Merz becomes chancellor of Germany"
    occurs: conditioned
    at: 2025-05-06
    beyond_span: true
    do:
      - leader: {state: DEU, stability: 0, born: 1955, name: Friedrich Merz}
    source: "background, confidence high"
