# yaml-language-server: $schema=../scenario.schema.json
# The leaders of December 1991 are real, and inherited from the real timeline unless they are named here (by background). Their successors are not:
# this world has no record of them, so the model finds them. The two presidents in Moscow leave by the events of turning_points.yaml.

states:
  TAT: {government: {successors: generated, born: 1937, leader: Mintimer Shaimiev}}
  GEO: {government: {successors: generated, born: 1939, leader: Zviad Gamsakhurdia}}
  AFG: {government: {successors: generated, born: 1947, leader: Mohammad Najibullah}}
  GBR: {government: {successors: generated, elections: {next: 1992-04-10}}}
  ARM: {government: {successors: generated}}
  BLR: {government: {successors: generated}}
  KAZ: {government: {successors: generated}}
  KGZ: {government: {successors: generated}}
  UZB: {government: {successors: generated}}
  AZE: {government: {successors: generated}}
  TKM: {government: {successors: generated}}
  UKR: {government: {successors: generated}}
  MDA: {government: {successors: generated}}
  TUR: {government: {successors: generated}}
  CHN: {government: {successors: generated}}
  IRN: {government: {successors: generated}}
  USA: {government: {successors: generated}}
  FRA: {government: {successors: generated}}
  DEU: {government: {successors: generated}}
