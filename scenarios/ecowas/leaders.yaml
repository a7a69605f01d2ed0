# yaml-language-server: $schema=../scenario.schema.json
# Changes of leader other than the coups of palaces.yaml. Names, days and regimes are model-labelled from memory, and brief caretakers are left out.
# A dated one comes while its state is on the recorded course. Where a simulated fight overthrows a government, the model finds the later leaders.

events:
  soglo-1991: {at: 1991-04-04, occurs: conditioned, do: [{leader: {state: BEN, stability: 0, regime: democracy, born: 1934, name: {en: Nicéphore Soglo, ru: Нисефор Согло}}}]}
  kerekou-1996: {at: 1996-04-04, occurs: conditioned, do: [{leader: {state: BEN, stability: 0, born: 1933, name: {en: Mathieu Kérékou, ru: Матьё Кереку}}}]}
  boni-yayi-2006: {at: 2006-04-06, occurs: conditioned, do: [{leader: {state: BEN, stability: 0, born: 1951, name: {en: Thomas Boni Yayi, ru: Тома Бони Яйи}}}]}
  talon-2016: {at: 2016-04-06, occurs: conditioned, do: [{leader: {state: BEN, stability: 0, born: 1958, name: {en: Patrice Talon, ru: Патрис Талон}}}]}
  kafando-2014: {at: 2014-11-18, occurs: conditioned, do: [{leader: {state: BFA, stability: 0, regime: interim, born: 1942, name: {en: Michel Kafando, ru: Мишель Кафандо}}}]}
  kabore-2015: {at: 2015-12-29, occurs: conditioned, do: [{leader: {state: BFA, stability: 0, regime: democracy, born: 1957, name: {en: Roch Kaboré, ru: Рок Каборе}}}]}
  monteiro-1991: {at: 1991-03-22, occurs: conditioned, do: [{leader: {state: CPV, stability: 0, regime: democracy, born: 1944, name: {en: António Mascarenhas Monteiro, ru: Антониу Машкареньяш Монтейру}}}]}
  pires-2001: {at: 2001-03-22, occurs: conditioned, do: [{leader: {state: CPV, stability: 0, born: 1934, name: {en: Pedro Pires, ru: Педру Пиреш}}}]}
  fonseca-2011: {at: 2011-09-09, occurs: conditioned, do: [{leader: {state: CPV, stability: 0, born: 1950, name: {en: Jorge Carlos Fonseca, ru: Жоржи Карлуш Фонсека}}}]}
  neves-2021: {at: 2021-11-09, occurs: conditioned, do: [{leader: {state: CPV, stability: 0, born: 1960, name: {en: José Maria Neves, ru: Жозе Мария Невеш}}}]}
  bedie-1993: {at: 1993-12-07, occurs: conditioned, do: [{leader: {state: CIV, stability: 0, born: 1934, name: {en: Henri Konan Bédié, ru: Анри Конан Бедье}}}]}
  gbagbo-2000: {at: 2000-10-26, occurs: conditioned, do: [{leader: {state: CIV, stability: 0, regime: personal, born: 1945, name: {en: Laurent Gbagbo, ru: Лоран Гбагбо}}}]}
  kufuor-2001: {at: 2001-01-07, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, regime: democracy, born: 1938, name: {en: John Kufuor, ru: Джон Куфуор}}}]}
  mills-2009: {at: 2009-01-07, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, born: 1944, name: {en: John Atta Mills, ru: Джон Атта Миллс}}}]}
  mahama-2012: {at: 2012-07-24, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, born: 1958, name: {en: John Mahama, ru: Джон Махама}}}]}
  akufo-addo-2017: {at: 2017-01-07, occurs: conditioned, do: [{leader: {state: GHA, stability: 0, born: 1944, name: {en: Nana Akufo-Addo, ru: Нана Акуфо-Аддо}}}]}
  konate-2009: {at: 2009-12-04, occurs: conditioned, do: [{leader: {state: GIN, stability: 0, born: 1964, name: {en: Sékouba Konaté, ru: Секуба Конате}}}]}
  conde-2010: {at: 2010-12-21, occurs: conditioned, do: [{leader: {state: GIN, stability: 0, regime: personal, born: 1938, name: {en: Alpha Condé, ru: Альфа Конде}}}]}
  sanha-1999: {at: 1999-05-14, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1947, name: {en: Malam Bacai Sanhá, ru: Малам Бакай Санья}}}]}
  yala-2000: {at: 2000-02-17, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1953, name: {en: Kumba Yalá, ru: Кумба Яла}}}]}
  rosa-2003: {at: 2003-09-28, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1946, name: {en: Henrique Rosa, ru: Энрике Роза}}}]}
  vieira-2005: {at: 2005-10-01, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1939, name: {en: João Bernardo Vieira, ru: Жуан Бернарду Виейра}}}]}
  pereira-2009: {at: 2009-03-03, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, born: 1956, name: {en: Raimundo Pereira, ru: Раймунду Перейра}}}]}
  sanha-2009: {at: 2009-09-08, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, born: 1947, name: {en: Malam Bacai Sanhá, ru: Малам Бакай Санья}}}]}
  pereira-2012: {at: 2012-01-09, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, born: 1956, name: {en: Raimundo Pereira, ru: Раймунду Перейра}}}]}
  nhamadjo-2012: {at: 2012-05-11, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: interim, born: 1958, name: {en: Manuel Serifo Nhamadjo, ru: Мануэл Серифу Намаджу}}}]}
  vaz-2014: {at: 2014-06-23, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: democracy, born: 1957, name: {en: José Mário Vaz, ru: Жозе Мариу Ваш}}}]}
  embalo-2020: {at: 2020-02-27, occurs: conditioned, do: [{leader: {state: GNB, stability: 0, regime: personal, born: 1972, name: {en: Umaro Sissoco Embaló, ru: Умару Сисоку Эмбало}}}]}
  sawyer-1990: {at: 1990-11-22, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, regime: interim, born: 1945, name: {en: Amos Sawyer, ru: Амос Сойер}}}]}
  kpormakpor-1994: {at: 1994-03-07, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1935, name: {en: David Kpormakpor, ru: Дэвид Кпормакпор}}}]}
  sankawulo-1995: {at: 1995-09-01, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1937, name: {en: Wilton Sankawulo, ru: Уилтон Санкавуло}}}]}
  perry-1996: {at: 1996-09-03, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1939, name: {en: Ruth Perry, ru: Рут Перри}}}]}
  taylor-1997: {at: 1997-08-02, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, regime: personal, born: 1948, name: {en: Charles Taylor, ru: Чарльз Тейлор}}}]}
  sirleaf-2006: {at: 2006-01-16, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, regime: democracy, born: 1938, name: {en: Ellen Johnson Sirleaf, ru: Элен Джонсон-Серлиф}}}]}
  weah-2018: {at: 2018-01-22, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1966, name: {en: George Weah, ru: Джордж Веа}}}]}
  boakai-2024: {at: 2024-01-22, occurs: conditioned, do: [{leader: {state: LBR, stability: 0, born: 1944, name: {en: Joseph Boakai, ru: Джозеф Бокаи}}}]}
  konare-1992: {at: 1992-06-08, occurs: conditioned, do: [{leader: {state: MLI, stability: 0, regime: democracy, born: 1946, name: {en: Alpha Oumar Konaré, ru: Альфа Умар Конаре}}}]}
  toure-2002: {at: 2002-06-08, occurs: conditioned, do: [{leader: {state: MLI, stability: 0, born: 1948, name: {en: Amadou Toumani Touré, ru: Амаду Тумани Туре}}}]}
  traore-2012: {at: 2012-04-12, occurs: conditioned, do: [{leader: {state: MLI, stability: 0, regime: interim, born: 1942, name: {en: Dioncounda Traoré, ru: Дионкунда Траоре}}}]}
  keita-2013: {at: 2013-09-04, occurs: conditioned, do: [{leader: {state: MLI, stability: 0, regime: democracy, born: 1945, name: {en: Ibrahim Boubacar Keïta, ru: Ибрагим Бубакар Кейта}}}]}
  ndaw-2020: {at: 2020-09-25, occurs: conditioned, do: [{leader: {state: MLI, stability: 0, regime: interim, born: 1950, name: {en: Bah Ndaw, ru: Ба Ндау}}}]}
  vall-2005: {at: 2005-08-03, occurs: conditioned, do: [{leader: {state: MRT, stability: 0, regime: military, born: 1953, name: {en: Ely Ould Mohamed Vall, ru: Эли ульд Мохамед Валь}}}]}
  abdallahi-2007: {at: 2007-04-19, occurs: conditioned, do: [{leader: {state: MRT, stability: 0, regime: democracy, born: 1938, name: {en: Sidi Ould Cheikh Abdallahi, ru: Сиди ульд Шейх Абдаллахи}}}]}
  aziz-2008: {at: 2008-08-06, occurs: conditioned, do: [{leader: {state: MRT, stability: 0, regime: personal, born: 1956, name: {en: Mohamed Ould Abdel Aziz, ru: Мохамед ульд Абдель Азиз}}}]}
  ghazouani-2019: {at: 2019-08-01, occurs: conditioned, do: [{leader: {state: MRT, stability: 0, born: 1956, name: {en: Mohamed Ould Ghazouani, ru: Мохамед ульд Газуани}}}]}
  ousmane-1993: {at: 1993-04-16, occurs: conditioned, do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1950, name: {en: Mahamane Ousmane, ru: Махаман Усман}}}]}
  tandja-1999: {at: 1999-12-22, occurs: conditioned, do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1938, name: {en: Mamadou Tandja, ru: Мамаду Танджа}}}]}
  issoufou-2011: {at: 2011-04-07, occurs: conditioned, do: [{leader: {state: NER, stability: 0, regime: democracy, born: 1952, name: {en: Mahamadou Issoufou, ru: Махамаду Иссуфу}}}]}
  bazoum-2021: {at: 2021-04-02, occurs: conditioned, do: [{leader: {state: NER, stability: 0, born: 1960, name: {en: Mohamed Bazoum, ru: Мохамед Базум}}}]}
  shonekan-1993: {at: 1993-08-26, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, regime: interim, born: 1936, name: {en: Ernest Shonekan, ru: Эрнест Шонекан}}}]}
  abubakar-1998: {at: 1998-06-09, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1942, name: {en: Abdulsalami Abubakar, ru: Абдусалам Абубакар}}}]}
  obasanjo-1999: {at: 1999-05-29, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, regime: democracy, born: 1937, name: {en: Olusegun Obasanjo, ru: Олусегун Обасанджо}}}]}
  yaradua-2007: {at: 2007-05-29, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1951, name: {en: Umaru Yar'Adua, ru: Умару Яр-Адуа}}}]}
  jonathan-2010: {at: 2010-05-06, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1957, name: {en: Goodluck Jonathan, ru: Гудлак Джонатан}}}]}
  buhari-2015: {at: 2015-05-29, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1942, name: {en: Muhammadu Buhari, ru: Мухаммаду Бухари}}}]}
  tinubu-2023: {at: 2023-05-29, occurs: conditioned, do: [{leader: {state: NGA, stability: 0, born: 1952, name: {en: Bola Tinubu, ru: Бола Тинубу}}}]}
  wade-2000: {at: 2000-04-01, occurs: conditioned, do: [{leader: {state: SEN, stability: 0, regime: democracy, born: 1926, name: {en: Abdoulaye Wade, ru: Абдулай Вад}}}]}
  sall-2012: {at: 2012-04-02, occurs: conditioned, do: [{leader: {state: SEN, stability: 0, born: 1961, name: {en: Macky Sall, ru: Маки Салл}}}]}
  faye-2024: {at: 2024-04-02, occurs: conditioned, do: [{leader: {state: SEN, stability: 0, born: 1980, name: {en: Bassirou Diomaye Faye, ru: Басиру Диомай Фай}}}]}
  bio-1996: {at: 1996-01-16, occurs: conditioned, do: [{leader: {state: SLE, stability: 0, born: 1964, name: {en: Julius Maada Bio, ru: Джулиус Маада Био}}}]}
  kabbah-1996: {at: 1996-03-29, occurs: conditioned, do: [{leader: {state: SLE, stability: 0, regime: democracy, born: 1932, name: {en: Ahmad Tejan Kabbah, ru: Ахмад Теджан Кабба}}}]}
  chirac-1995: {at: 1995-05-17, occurs: conditioned, do: [{leader: {state: FRA, stability: 0, born: 1932, name: {en: Jacques Chirac, ru: Жак Ширак}}}]}
  sarkozy-2007: {at: 2007-05-16, occurs: conditioned, do: [{leader: {state: FRA, stability: 0, born: 1955, name: {en: Nicolas Sarkozy, ru: Николя Саркози}}}]}
  hollande-2012: {at: 2012-05-15, occurs: conditioned, do: [{leader: {state: FRA, stability: 0, born: 1954, name: {en: François Hollande, ru: Франсуа Олланд}}}]}
  macron-2017: {at: 2017-05-14, occurs: conditioned, do: [{leader: {state: FRA, stability: 0, born: 1977, name: {en: Emmanuel Macron, ru: Эмманюэль Макрон}}}]}
  major-1990: {at: 1990-11-28, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1943, name: {en: John Major, ru: Джон Мейджор}}}]}
  blair-1997: {at: 1997-05-02, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1953, name: {en: Tony Blair, ru: Тони Блэр}}}]}
  brown-2007: {at: 2007-06-27, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1951, name: {en: Gordon Brown, ru: Гордон Браун}}}]}
  cameron-2010: {at: 2010-05-11, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1966, name: {en: David Cameron, ru: Дэвид Кэмерон}}}]}
  may-2016: {at: 2016-07-13, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1956, name: {en: Theresa May, ru: Тереза Мэй}}}]}
  johnson-2019: {at: 2019-07-24, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1964, name: {en: Boris Johnson, ru: Борис Джонсон}}}]}
  truss-2022: {at: 2022-09-06, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1975, name: {en: Liz Truss, ru: Лиз Трасс}}}]}
  sunak-2022: {at: 2022-10-25, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1980, name: {en: Rishi Sunak, ru: Риши Сунак}}}]}
  starmer-2024: {at: 2024-07-05, occurs: conditioned, do: [{leader: {state: GBR, stability: 0, born: 1962, name: {en: Keir Starmer, ru: Кир Стармер}}}]}
  clinton-1993: {at: 1993-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: {en: Bill Clinton, ru: Билл Клинтон}}}]}
  bush-2001: {at: 2001-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: {en: George W. Bush, ru: Джордж Буш-младший}}}]}
  obama-2009: {at: 2009-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1961, name: {en: Barack Obama, ru: Барак Обама}}}]}
  trump-2017: {at: 2017-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1946, name: {en: Donald Trump, ru: Дональд Трамп}}}]}
  biden-2021: {at: 2021-01-20, occurs: conditioned, do: [{leader: {state: USA, stability: 0, born: 1942, name: {en: Joe Biden, ru: Джо Байден}}}]}
  yeltsin-1991: {at: 1991-12-25, occurs: conditioned, do: [{leader: {state: RUS, stability: 0, regime: democracy, born: 1931, name: {en: Boris Yeltsin, ru: Борис Ельцин}}}]}
  putin-1999: {at: 1999-12-31, occurs: conditioned, do: [{leader: {state: RUS, stability: 0, regime: personal, born: 1952, name: {en: Vladimir Putin, ru: Владимир Путин}}}]}
  medvedev-2008: {at: 2008-05-07, occurs: conditioned, do: [{leader: {state: RUS, stability: 0, born: 1965, name: {en: Dmitry Medvedev, ru: Дмитрий Медведев}}}]}
  putin-2012: {at: 2012-05-07, occurs: conditioned, do: [{leader: {state: RUS, stability: 0, born: 1952, name: {en: Vladimir Putin, ru: Владимир Путин}}}]}
  jalil-2011: {at: 2011-08-23, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, regime: interim, born: 1952, name: {en: Mustafa Abdul Jalil, ru: Мустафа Абдель Джалиль}}}]}
  zeidan-2012: {at: 2012-11-14, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, born: 1950, name: {en: Ali Zeidan, ru: Али Зейдан}}}]}
  thani-2014: {at: 2014-03-11, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, born: 1954, name: {en: Abdullah al-Thani, ru: Абдалла ат-Тани}}}]}
  sarraj-2016: {at: 2016-03-30, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, born: 1960, name: {en: Fayez al-Sarraj, ru: Фаиз ас-Саррадж}}}]}
  dbeibeh-2021: {at: 2021-03-15, occurs: conditioned, do: [{leader: {state: LBY, stability: 0, born: 1958, name: {en: Abdul Hamid Dbeibeh, ru: Абдель Хамид Дбейба}}}]}
  boudiaf-1992: {at: 1992-01-16, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, regime: military, born: 1919, name: {en: Mohamed Boudiaf, ru: Мохамед Будиаф}}}]}
  kafi-1992: {at: 1992-07-02, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1928, name: {en: Ali Kafi, ru: Али Кафи}}}]}
  zeroual-1994: {at: 1994-01-31, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1941, name: {en: Liamine Zéroual, ru: Ламин Зеруаль}}}]}
  bouteflika-1999: {at: 1999-04-27, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1937, name: {en: Abdelaziz Bouteflika, ru: Абдельазиз Бутефлика}}}]}
  bensalah-2019: {at: 2019-04-09, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1941, name: {en: Abdelkader Bensalah, ru: Абделькадер Бенсалах}}}]}
  tebboune-2019: {at: 2019-12-19, occurs: conditioned, do: [{leader: {state: DZA, stability: 0, born: 1945, name: {en: Abdelmadjid Tebboune, ru: Абдельмаджид Теббун}}}]}
  mohammed-1999: {at: 1999-07-23, occurs: conditioned, do: [{leader: {state: MAR, stability: 0, born: 1963, name: {en: Mohammed VI, ru: Мухаммед VI}}}]}

  # Their day depends on the run.
  bryant-2003: {after: taylor-leaves, delay: 60, do: [{leader: {state: LBR, stability: 0.1, regime: interim, born: 1949, name: {en: Gyude Bryant, ru: Джьюд Брайант}}}]}
  ouattara-2011:
    when: "chosen(abidjan-2010) == 'go' or outcome(abidjan-siege) == 'government_fallen'"
    do: [{leader: {state: CIV, stability: 0, born: 1942, name: {en: Alassane Ouattara, ru: Алассан Уаттара}}}]
  barrow-2017:
    when: "chosen(banjul-2016) == 'go'"
    do: [{leader: {state: GMB, stability: 0, regime: democracy, born: 1965, name: {en: Adama Barrow, ru: Адама Бэрроу}}}]
