# yaml-language-server: $schema=../scenario.schema.json
# Living history (docs/living-history.md): the governments of January 1990, and which recorded events depend on their
# causes.
# Leaders, regimes, calendars and the lists under `explains` are model-labelled. There are no patrons: the region's states did not
# choose between two.
# After a change of the crises, disputes or series, run the command at the top of reference.yaml.

states:
  BEN: {government: {regime: personal, born: 1933, leader: Mathieu Kérékou, elections: {years: 5}}}
  BFA: {government: {regime: personal, born: 1951, leader: Blaise Compaoré, elections: {years: 5}}}
  CPV: {government: {regime: party, born: 1923, leader: Aristides Pereira, elections: {years: 5}}}
  CIV: {government: {regime: party, born: 1905, leader: Félix Houphouët-Boigny, elections: {years: 5}}}
  GMB: {government: {regime: party, born: 1924, leader: Dawda Jawara, elections: {years: 5}}}
  GHA: {government: {regime: personal, born: 1947, leader: Jerry Rawlings}}
  GIN: {government: {regime: personal, born: 1934, leader: Lansana Conté, elections: {years: 5}}}
  GNB: {government: {regime: personal, born: 1939, leader: João Bernardo Vieira, elections: {years: 5}}}
  LBR: {government: {regime: personal, born: 1951, leader: Samuel Doe, elections: {years: 6}}}
  MLI: {government: {regime: personal, born: 1936, leader: Moussa Traoré, elections: {years: 5}}}
  MRT: {government: {regime: personal, born: 1941, leader: Maaouya Ould Taya, elections: {years: 5}}}
  NER: {government: {regime: military, born: 1940, leader: Ali Saibou, elections: {years: 5}}}
  NGA: {government: {regime: military, born: 1941, leader: Ibrahim Babangida}}
  SEN: {government: {regime: party, born: 1935, leader: Abdou Diouf, elections: {years: 5}}}
  SLE: {government: {regime: party, born: 1937, leader: Joseph Momoh, elections: {years: 5}}}
  TGO: {government: {regime: personal, born: 1935, leader: Gnassingbé Eyadéma, elections: {years: 5}}}
  FRA:
    government: {regime: democracy, born: 1916, leader: François Mitterrand, elections: {years: 5, term: 2, next: 1995-05-17}}
  GBR:
    government: {regime: democracy, born: 1925, leader: Margaret Thatcher, elections: {years: 5, term_limit: 0, next: 1992-04-10}}
  USA: {government: {regime: democracy, born: 1924, leader: George H. W. Bush, elections: {next: 1993-01-20}}}
  RUS: {government: {regime: party, born: 1931, leader: Mikhail Gorbachev}}
  LBY: {government: {regime: personal, born: 1942, leader: Muammar Gaddafi}}
  DZA: {government: {regime: party, born: 1929, leader: Chadli Bendjedid, elections: {years: 5}}}
  MAR: {government: {regime: monarchy, born: 1929, leader: Hassan II, elections: {years: 5}}}

events:
  # Armed risings.
  liberia-1990: {occurs: conditioned, in_article: false}
  sierra-leone-1991: {occurs: conditioned, in_article: false}
  freetown-1997: {occurs: conditioned, in_article: false}
  bissau-1998: {occurs: conditioned, in_article: false}
  guinea-2000: {occurs: conditioned, in_article: false}
  ivory-coast-2002: {occurs: conditioned, in_article: false, explains: {stability: [CIV]}}
  monrovia-2003: {occurs: conditioned, in_article: false}
  mali-north: {occurs: conditioned, in_article: false, explains: {stability: [MLI]}}
  boko-haram: {occurs: conditioned, in_article: false}
  mali-centre: {occurs: conditioned, in_article: false}
  burkina-north: {occurs: conditioned, in_article: false, explains: {stability: [BFA]}}

  # Coups.
  mali-1991: {occurs: conditioned, in_article: false}
  freetown-1992: {occurs: conditioned, in_article: false}
  nigeria-1993: {occurs: conditioned, in_article: false}
  gambia-1994: {occurs: conditioned, in_article: false, explains: {democracy: [GMB]}}
  niger-1996: {occurs: conditioned, in_article: false}
  niger-1999: {occurs: conditioned, in_article: false}
  abidjan-1999: {occurs: conditioned, in_article: false}
  bissau-2003: {occurs: conditioned, in_article: false}
  togo-2005: {occurs: conditioned, in_article: false}
  guinea-2008: {occurs: conditioned, in_article: false}
  niger-2010: {occurs: conditioned, in_article: false}
  mali-2012: {occurs: conditioned, in_article: false}
  bissau-2012: {occurs: conditioned, in_article: false}
  burkina-2015: {occurs: conditioned, in_article: false}
  mali-2020: {occurs: conditioned, in_article: false, explains: {democracy: [MLI]}}
  mali-2021: {occurs: conditioned, in_article: false}
  guinea-2021: {occurs: conditioned, in_article: false, explains: {democracy: [GIN]}}
  burkina-2022: {occurs: conditioned, in_article: false, explains: {democracy: [BFA]}}
  burkina-2022-again: {occurs: conditioned, in_article: false}

  # A president held by his guard.
  niger-2023: {occurs: conditioned, in_article: false, explains: {democracy: [NER]}}
