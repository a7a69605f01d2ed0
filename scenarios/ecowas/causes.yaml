# yaml-language-server: $schema=../scenario.schema.json
# Living history (docs/explanation/living-history.md): the governments of January 1990, and which recorded events depend on their causes.
# Leaders, regimes, calendars and the lists under `explains` are model-labelled. There are no patrons: the region's states did not choose between two.
# After a change of the crises, disputes or series, run the command at the top of reference.yaml.

states:
  BEN: {government: {regime: personal, born: 1933, leader: {en: Mathieu Kérékou, ru: Матьё Кереку}, elections: {years: 5}}}
  BFA: {government: {regime: personal, born: 1951, leader: {en: Blaise Compaoré, ru: Блез Компаоре}, elections: {years: 5}}}
  CPV: {government: {regime: party, born: 1923, leader: {en: Aristides Pereira, ru: Аристидиш Перейра}, elections: {years: 5}}}
  CIV: {government: {regime: party, born: 1905, leader: {en: Félix Houphouët-Boigny, ru: Феликс Уфуэ-Буаньи}, elections: {years: 5}}}
  GMB: {government: {regime: party, born: 1924, leader: {en: Dawda Jawara, ru: Дауда Джавара}, elections: {years: 5}}}
  GHA: {government: {regime: personal, born: 1947, leader: {en: Jerry Rawlings, ru: Джерри Ролингс}}}
  GIN: {government: {regime: personal, born: 1934, leader: {en: Lansana Conté, ru: Лансана Конте}, elections: {years: 5}}}
  GNB: {government: {regime: personal, born: 1939, leader: {en: João Bernardo Vieira, ru: Жуан Бернарду Виейра}, elections: {years: 5}}}
  LBR: {government: {regime: personal, born: 1951, leader: {en: Samuel Doe, ru: Сэмюэл Доу}, elections: {years: 6}}}
  MLI: {government: {regime: personal, born: 1936, leader: {en: Moussa Traoré, ru: Муса Траоре}, elections: {years: 5}}}
  MRT: {government: {regime: personal, born: 1941, leader: {en: Maaouya Ould Taya, ru: Маауйя ульд Тайя}, elections: {years: 5}}}
  NER: {government: {regime: military, born: 1940, leader: {en: Ali Saibou, ru: Али Саибу}, elections: {years: 5}}}
  NGA: {government: {regime: military, born: 1941, leader: {en: Ibrahim Babangida, ru: Ибрагим Бабангида}}}
  SEN: {government: {regime: party, born: 1935, leader: {en: Abdou Diouf, ru: Абду Диуф}, elections: {years: 5}}}
  SLE: {government: {regime: party, born: 1937, leader: {en: Joseph Momoh, ru: Джозеф Момо}, elections: {years: 5}}}
  TGO: {government: {regime: personal, born: 1935, leader: {en: Gnassingbé Eyadéma, ru: Гнассингбе Эйадема}, elections: {years: 5}}}
  FRA: {government: {regime: democracy, born: 1916, leader: {en: François Mitterrand, ru: Франсуа Миттеран}, elections: {years: 5, term: 2, next: 1995-05-17}}}
  GBR: {government: {regime: democracy, born: 1925, leader: {en: Margaret Thatcher, ru: Маргарет Тэтчер}, elections: {years: 5, term_limit: 0, next: 1992-04-10}}}
  USA: {government: {regime: democracy, born: 1924, leader: {en: George H. W. Bush, ru: Джордж Буш-старший}, elections: {next: 1993-01-20}}}
  RUS: {government: {regime: party, born: 1931, leader: {en: Mikhail Gorbachev, ru: Михаил Горбачёв}}}
  LBY: {government: {regime: personal, born: 1942, leader: {en: Muammar Gaddafi, ru: Муаммар Каддафи}}}
  DZA: {government: {regime: party, born: 1929, leader: {en: Chadli Bendjedid, ru: Шадли Бенджедид}, elections: {years: 5}}}
  MAR: {government: {regime: monarchy, born: 1929, leader: {en: Hassan II, ru: Хасан II}, elections: {years: 5}}}

events:
  # Armed risings.
  liberia-1990: {occurs: conditioned}
  sierra-leone-1991: {occurs: conditioned}
  freetown-1997: {occurs: conditioned}
  bissau-1998: {occurs: conditioned}
  guinea-2000: {occurs: conditioned}
  ivory-coast-2002: {occurs: conditioned, explains: {stability: [CIV]}}
  monrovia-2003: {occurs: conditioned}
  mali-north: {occurs: conditioned, explains: {stability: [MLI]}}
  boko-haram: {occurs: conditioned}
  mali-centre: {occurs: conditioned}
  burkina-north: {occurs: conditioned, explains: {stability: [BFA]}}

  # Coups.
  mali-1991: {occurs: conditioned}
  freetown-1992: {occurs: conditioned}
  nigeria-1993: {occurs: conditioned}
  gambia-1994: {occurs: conditioned, explains: {democracy: [GMB]}}
  niger-1996: {occurs: conditioned}
  niger-1999: {occurs: conditioned}
  abidjan-1999: {occurs: conditioned}
  bissau-2003: {occurs: conditioned}
  togo-2005: {occurs: conditioned}
  guinea-2008: {occurs: conditioned}
  niger-2010: {occurs: conditioned}
  mali-2012: {occurs: conditioned}
  bissau-2012: {occurs: conditioned}
  burkina-2015: {occurs: conditioned}
  mali-2020: {occurs: conditioned, explains: {democracy: [MLI]}}
  mali-2021: {occurs: conditioned}
  guinea-2021: {occurs: conditioned, explains: {democracy: [GIN]}}
  burkina-2022: {occurs: conditioned, explains: {democracy: [BFA]}}
  burkina-2022-again: {occurs: conditioned}

  # A president held by his guard.
  niger-2023: {occurs: conditioned, explains: {democracy: [NER]}}
