# yaml-language-server: $schema=../scenario.schema.json
# Living history (docs/explanation/living-history.md): the governments of February 2022, and which recorded events depend on their causes.
# Regimes, years of birth and orientations are model-labelled. The patrons are the real timeline's.
# After a change of the crises, disputes or series, run the command at the top of reference.yaml.

states:
  RUS: {government: {regime: personal, born: 1952}}
  ARM: {government: {regime: democracy, born: 1975}}
  BLR: {government: {regime: personal, born: 1954, orientation: -0.8}}
  KAZ: {government: {regime: personal, born: 1953}}
  KGZ: {government: {regime: personal, born: 1968}}
  TJK: {government: {regime: personal, born: 1952}}
  UZB: {government: {regime: party, born: 1957}}
  AZE: {government: {regime: personal, born: 1961}}
  GEO: {government: {regime: democracy, born: 1982}}
  TKM: {government: {regime: party, born: 1957}}
  UKR: {government: {regime: democracy, born: 1978, orientation: 0.7}}
  MDA: {government: {regime: democracy, born: 1972, orientation: 0.5}}
  AFG: {government: {regime: party}}
  TUR: {government: {regime: personal, born: 1954, orientation: 0.2}}
  CHN: {government: {regime: party, born: 1953}}
  IRN: {government: {regime: party, born: 1939}}
  USA: {government: {regime: democracy, born: 1942}}
  GBR: {government: {born: 1964}}
  FRA: {government: {born: 1977}}
  DEU: {government: {born: 1958}}

events:
  # The invasion is the scenario's premise, so it keeps its date, as do the raids and risings that belong to that war.
  # Attacks between other states.
  armenia_attacked_2022: {occurs: conditioned}
  batken_2022: {occurs: conditioned}
  karabakh_falls_2023: {occurs: conditioned}

  # The mutiny.
  mutiny_2023: {occurs: conditioned}
