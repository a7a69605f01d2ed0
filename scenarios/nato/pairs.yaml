# yaml-language-server: $schema=../scenario.schema.json
# Places on a scale, all judgements: 0.7 close, 0.5 allies, 0.2 polite, 0 nothing, -0.3 a quarrel, -0.9 war. `dependence` is arms,
# protection and
# trade of the first on the second. The two of whom nothing is written are as close as the West is among itself.

groups:
  west:
    [USA, CAN, GBR, FRA, DEU, ITA, ESP, PRT, NLD, BEL, LUX, DNK, NOR, ISL, GRC, TUR, POL, CZE, HUN, SVK, ROU, BGR, EST, LVA, LTU,
     SVN, HRV, ALB, MKD, MNE, FIN, SWE]

pairs:
  west: {affinity: {1990: 0.4, 2004: 0.5}}

  # Washington and the others
  CAN-USA: {affinity: 0.75, dependence: 0.5}
  GBR-USA: {affinity: 0.8, dependence: 0.35}
  FRA-USA: {affinity: {1990: 0.45, 2003: 0.1, 2008: 0.45}, dependence: 0.15}
  DEU-USA: {affinity: {1990: 0.6, 2003: 0.25, 2008: 0.55}, dependence: 0.35}
  ITA-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.35}
  ESP-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.25}
  PRT-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.3}
  NLD-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.35}
  BEL-USA: {affinity: {1990: 0.5, 2003: 0.3, 2008: 0.5}, dependence: 0.3}
  LUX-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.3}
  DNK-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.35}
  NOR-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.4}
  ISL-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.5}
  GRC-USA: {affinity: 0.4, dependence: 0.35}
  TUR-USA: {affinity: {1990: 0.55, 2003: 0.25, 2010: 0.35, 2017: 0.05, 2024: 0.1}, dependence: 0.4}
  POL-USA: {affinity: {1990: 0.3, 1999: 0.7}, dependence: 0.45}
  CZE-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.35}
  HUN-USA: {affinity: {1990: 0.3, 1999: 0.55, 2015: 0.25, 2024: 0.1}, dependence: 0.25}
  SVK-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.3}
  ROU-USA: {affinity: {1990: 0.1, 2004: 0.65}, dependence: 0.4}
  BGR-USA: {affinity: {1990: 0.1, 2004: 0.5}, dependence: 0.35}
  EST-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.5}
  LVA-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.5}
  LTU-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.5}
  SVN-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.25}
  HRV-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.3}
  ALB-USA: {affinity: {1990: -0.1, 1999: 0.7}, dependence: 0.5}
  MKD-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.4}
  MNE-USA: {affinity: {1990: 0.5, 2004: 0.55}, dependence: 0.35}
  FIN-USA: {affinity: {1990: 0.3, 2022: 0.6}, dependence: 0.25}
  SWE-USA: {affinity: {1990: 0.3, 2022: 0.6}, dependence: 0.25}

  # Moscow and the others
  CAN-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  GBR-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  FRA-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  DEU-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  ITA-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  ESP-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  PRT-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  NLD-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  BEL-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  LUX-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  DNK-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  NOR-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  ISL-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  GRC-RUS: {affinity: {1990: 0.15, 2014: 0.1, 2022: -0.4}}
  TUR-RUS: {affinity: {1990: -0.1, 2004: 0.2, 2016: 0.1, 2024: 0.15}}
  POL-RUS: {affinity: {1990: -0.1, 2008: -0.3, 2014: -0.5, 2022: -0.95}}
  CZE-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  HUN-RUS: {affinity: {1990: 0, 2010: 0.15, 2022: 0.05}, dependence: 0.3}
  SVK-RUS: {affinity: {1993: 0.1, 2014: -0.1, 2024: 0}, dependence: 0.3}
  ROU-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  BGR-RUS: {affinity: {1990: 0.2, 2014: 0, 2022: -0.4}, dependence: 0.3}
  EST-RUS: {affinity: {1992: -0.3, 2007: -0.5, 2022: -0.95}, dependence: 0.3}
  LVA-RUS: {affinity: {1992: -0.3, 2014: -0.5, 2022: -0.9}, dependence: 0.3}
  LTU-RUS: {affinity: {1992: -0.3, 2014: -0.6, 2022: -0.9}, dependence: 0.3}
  SVN-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  HRV-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  ALB-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  MKD-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  MNE-RUS: {affinity: {2006: 0.2, 2016: -0.3}}
  FIN-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}, dependence: 0.3}
  SWE-RUS: {affinity: {1990: 0.2, 2003: 0.2, 2014: -0.2, 2022: -0.75}}
  USA-RUS: {affinity: {1990: 0.2, 2000: 0.05, 2008: -0.2, 2014: -0.5, 2022: -0.9}}
  UKR-RUS: {affinity: {1992: 0.1, 2010: 0.2, 2014-03-01: -0.9}}
  GEO-RUS: {affinity: {1992: -0.3, 2004: -0.4, 2008-08-08: -0.9}}
  SRB-RUS: {affinity: 0.5}
  SYR-RUS: {affinity: 0.5}
  IRQ-RUS: {affinity: 0.1}

  # Old quarrels among friends
  GRC-TUR: {affinity: {1990: -0.3, 1999: 0, 2019: -0.3, 2024: -0.05}, grievance: 0.4, grievance_back: 0.4}
  GRC-MKD: {affinity: {1992: -0.5, 2018: -0.3, 2019: 0.2}}
  HUN-ROU: {affinity: {1990: 0, 1997: 0.3}}
  HUN-SVK: {affinity: {1993: -0.05, 2004: 0.3}}
  ESP-GBR: {affinity: 0.4}   # and a rock
  FRA-TUR: {affinity: {1990: 0.3, 2012: 0.1, 2020: -0.2}}

  # The Balkans
  SRB-XKX: {affinity: -0.9, grievance: 0.3, grievance_back: 0.8}
  BIH-SRB: {affinity: {1992: -0.8, 2004: 0}}
  HRV-SRB: {affinity: {1992: -0.7, 2004: 0.1}}
  GRC-SRB: {affinity: 0.45}
  ALB-XKX: {affinity: 0.85}
  BIH-USA: {affinity: 0.5}
  USA-XKX: {affinity: 0.7}
  GBR-XKX: {affinity: 0.5}
  DEU-XKX: {affinity: 0.5}
  TUR-XKX: {affinity: 0.5}
  BIH-TUR: {affinity: 0.5}
  BIH-DEU: {affinity: 0.4}
  BIH-GBR: {affinity: 0.25}
  BIH-FRA: {affinity: 0.25}
  FRA-XKX: {affinity: 0.3}
  ITA-XKX: {affinity: 0.3}
  SRB-USA: {affinity: {1990: 0, 1992: -0.5, 1999: -0.8, 2003: 0.1}}

  # Further away
  IRQ-USA: {affinity: {1990: -0.8, 2004: 0.4}}
  IRQ-TUR: {affinity: {1990: -0.1, 2004: 0.2}}
  FRA-IRQ: {affinity: {1990: 0.2, 2003: 0.1}}
  SYR-TUR: {affinity: {1990: -0.3, 2009: 0.4, 2012: -0.8}}
  AFG-USA: {affinity: {1990: 0, 1998: -0.6, 2002: 0.6, 2021: -0.5}}
  UKR-USA: {affinity: {1992: 0.3, 2014: 0.6}}
  GEO-USA: {affinity: {1992: 0.2, 2004: 0.7, 2024: 0.1}}
  POL-UKR: {affinity: {1992: 0.3, 2022: 0.8}}
  DEU-UKR: {affinity: {1992: 0.3, 2022: 0.6}}
  GBR-UKR: {affinity: {1992: 0.3, 2022: 0.8}}
  TUR-UKR: {affinity: 0.35}
  GEO-TUR: {affinity: 0.4}
