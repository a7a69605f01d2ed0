# yaml-language-server: $schema=../scenario.schema.json
# Places on a scale, all judgements. Affinity: 0.7 a patron and its client, 0.4 friends, 0.2 polite, 0 nothing, -0.3 a quarrel.
# `dependence` is trade, money, pipelines and remittances of the first on the second. What is not written is 0.

pairs:
  # Nigeria and the others
  BEN-NGA: {affinity: 0.40, dependence: 0.45, dependence_back: 0.04}
  BFA-NGA: {affinity: {1990: -0.05, 2000: 0.15, 2015: 0.25}, dependence: 0.12, grievance_back: 0.2}
  CPV-NGA: {affinity: 0.15, dependence: 0.05}
  CIV-NGA: {affinity: {1990: -0.05, 2000: 0.2, 2011: 0.35}, dependence: 0.15, dependence_back: 0.03}
  GMB-NGA: {affinity: 0.40, dependence: 0.20}
  GHA-NGA: {affinity: 0.45, dependence: 0.25, dependence_back: 0.04}
  GIN-NGA: {affinity: 0.35, dependence: 0.10}
  GNB-NGA: {affinity: 0.20, dependence: 0.08}
  LBR-NGA: {affinity: {1990: 0.5, 1997: 0.1, 2003: 0.1, 2006: 0.4}, dependence: 0.25}
  MLI-NGA: {affinity: 0.25, dependence: 0.08}
  MRT-NGA: {affinity: {1990: 0.10, 1996: -0.05, 2010: 0.1}, dependence: 0.04}
  NER-NGA: {affinity: 0.40, dependence: 0.40, dependence_back: 0.03}
  NGA-SEN: {affinity: 0.20, dependence_back: 0.10}
  NGA-SLE: {affinity: 0.50, dependence_back: 0.25}
  NGA-TGO: {affinity: 0.40, dependence_back: 0.25}

  # France and the others
  BEN-FRA: {affinity: 0.40, dependence: 0.30}
  BFA-FRA: {affinity: 0.40, dependence: 0.30}
  CPV-FRA: {affinity: 0.30, dependence: 0.10}
  CIV-FRA: {affinity: {1990: 0.70, 2000: 0.35, 2004: -0.1, 2010: -0.2, 2011: 0.65}, dependence: 0.45}
  FRA-GHA: {affinity: 0.25, dependence_back: 0.05}
  FRA-GIN: {affinity: 0.15, dependence_back: 0.15}
  FRA-GNB: {affinity: 0.15, dependence_back: 0.08}
  FRA-LBR: {affinity: 0.10, dependence_back: 0.05}
  FRA-MLI: {affinity: {1990: 0.35, 2013: 0.6, 2020: 0.4}, dependence_back: 0.30}
  FRA-MRT: {affinity: 0.35, dependence_back: 0.20}
  FRA-NER: {affinity: 0.45, dependence_back: 0.30}
  FRA-NGA: {affinity: {1990: -0.1, 2000: 0.2, 2020: 0.3}, dependence_back: 0.05}
  FRA-SEN: {affinity: 0.65, dependence_back: 0.40}
  FRA-SLE: {affinity: 0.10}
  FRA-TGO: {affinity: 0.55, dependence_back: 0.25}

  # Libya under Gaddafi: a patron of rebels first, of presidents later
  BFA-LBY: {affinity: {1990: 0.45, 2010: 0.3, 2012: 0.05}, dependence: 0.12}
  LBR-LBY: {affinity: {1990: -0.3, 1997: 0.4, 2003: 0.3, 2006: 0.1}}
  LBY-NGA: {affinity: -0.1}
  LBY-MLI: {affinity: {1990: 0.1, 2010: 0.4, 2012: 0}, dependence_back: 0.1}
  LBY-NER: {affinity: {1990: -0.1, 2010: 0.3, 2012: 0}, dependence_back: 0.08}
  GMB-LBY: {affinity: {1990: 0, 1995: 0.35, 2012: 0}}

  # Russia comes back after 2020: what it means for a junta is left to events
  RUS-USA: {affinity: {1990: 0.1, 2000: 0, 2014: -0.5, 2022: -0.8}}
  FRA-RUS: {affinity: {1990: 0.2, 2014: -0.2, 2022: -0.7}}
  FRA-USA: {affinity: 0.7}
  FRA-GBR: {affinity: 0.7}
  GBR-USA: {affinity: 0.85}
  GBR-SLE: {affinity: 0.55, dependence_back: 0.25}
  GBR-NGA: {affinity: 0.3, dependence_back: 0.1}
  GBR-GHA: {affinity: 0.4, dependence_back: 0.1}
  GBR-GMB: {affinity: 0.35, dependence_back: 0.1}
  LBR-USA: {affinity: {1990: 0.2, 1997: -0.2, 2003: 0, 2006: 0.6}, dependence: 0.35}

  # The franc zone among itself
  BEN-BFA: {affinity: 0.35}
  BEN-CIV: {affinity: 0.35}
  BEN-MLI: {affinity: 0.30}
  BEN-NER: {affinity: 0.40, dependence_back: 0.25}
  BEN-SEN: {affinity: 0.35}
  BEN-TGO: {affinity: 0.40, dependence: 0.1, dependence_back: 0.1}
  BFA-CIV: {affinity: {1990: 0.50, 2000: 0, 2003: -0.2, 2008: 0.3, 2012: 0.55}, dependence: 0.40, dependence_back: 0.10}
  BFA-MLI: {affinity: 0.35, dependence: 0.05}
  BFA-NER: {affinity: 0.35, dependence: 0.05}
  BFA-SEN: {affinity: 0.25}
  BFA-TGO: {affinity: 0.35, dependence: 0.15}
  CIV-MLI: {affinity: 0.35, dependence_back: 0.35}
  CIV-NER: {affinity: 0.35, dependence_back: 0.1}
  CIV-SEN: {affinity: 0.40}
  CIV-TGO: {affinity: 0.45}
  MLI-NER: {affinity: 0.35}
  MLI-SEN: {affinity: 0.35, dependence: 0.35, dependence_back: 0.1}
  MLI-TGO: {affinity: 0.30}
  NER-SEN: {affinity: 0.30}
  NER-TGO: {affinity: 0.35, dependence: 0.1}
  SEN-TGO: {affinity: 0.35}

  # The Mano River and the Senegambia
  # Doe had killed the old man's son-in-law in 1980
  CIV-LBR: {affinity: {1990: -0.3, 1997: 0.3, 2003: -0.1, 2012: 0.4}, grievance: 0.6}
  BFA-LBR: {affinity: {1990: -0.4, 1997: 0.5, 2003: 0.3, 2006: 0.2}, grievance: 0.5}   # and had tied himself to that family
  GIN-LBR: {affinity: {1990: 0.35, 1997: -0.4, 2003: -0.4, 2006: 0.4}}
  GIN-SLE: {affinity: 0.45}
  LBR-SLE: {affinity: {1990: 0.35, 1992: 0.1, 1997: -0.4, 2003: -0.3, 2006: 0.5}}
  GHA-LBR: {affinity: 0.30}
  GHA-SLE: {affinity: 0.40}
  GHA-GMB: {affinity: {1990: 0.35, 2005: -0.05, 2010: 0.1, 2017: 0.45}}
  GHA-TGO: {affinity: {1990: -0.25, 2001: 0.3}, dependence_back: 0.15, grievance: 0.1, grievance_back: 0.2}
  CIV-GHA: {affinity: {1990: 0.1, 2012: 0.35}, dependence: 0.05, dependence_back: 0.05}
  BFA-GHA: {affinity: 0.35, dependence: 0.15}
  GMB-SLE: {affinity: 0.30}
  GMB-LBR: {affinity: 0.20}
  GMB-SEN: {affinity: {1990: 0.2, 1995: -0.05, 2005: -0.2, 2016: -0.2, 2017: 0.6}, dependence: 0.35, grievance: 0.1}
  GNB-SEN: {affinity: {1990: 0.1, 2000: 0.35}, dependence: 0.25}
  GIN-GNB: {affinity: 0.35}
  GIN-SEN: {affinity: 0.20}
  GIN-MLI: {affinity: 0.35}
  CPV-SEN: {affinity: 0.35, dependence: 0.1}
  CPV-GNB: {affinity: 0.35}
  GHA-SEN: {affinity: 0.25}
  GHA-GIN: {affinity: 0.20}
  MRT-SEN: {affinity: {1990: -0.5, 1994: 0, 2015: 0.3}, dependence: 0.1, grievance: 0.5, grievance_back: 0.5}
  MLI-MRT: {affinity: 0.25}
  DZA-MLI: {affinity: 0.3, dependence_back: 0.1}
  DZA-NER: {affinity: 0.3}
  DZA-MAR: {affinity: -0.5, grievance: 0.5, grievance_back: 0.5}
  MAR-SEN: {affinity: 0.55}
  CIV-MAR: {affinity: 0.45}
  MAR-MRT: {affinity: 0.2}
