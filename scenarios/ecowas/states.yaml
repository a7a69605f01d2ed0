# yaml-language-server: $schema=../scenario.schema.json
# The sixteen of 1990 in the order of their names, which is the order of the chair, and the powers around them.
# Population, product and forces are rounded background; democracy and stability are judgements on the scales of the guide.

states:

  BEN:
    name: Benin
    capital: {name: Porto-Novo, at: [2.61, 6.5]}
    towns:
      cotonou: {name: Cotonou, at: [2.42, 6.37]}
      parakou: {name: Parakou, at: [2.62, 9.34]}
    neighbours: [BFA, NER, NGA, TGO]
    population: {1990: 5.0e6, 2000: 6.9e6, 2010: 9.2e6, 2024: 14.4e6}
    gdp: {1990: 2.0e9, 2000: 2.4e9, 2010: 6.9e9, 2024: 21e9}
    active_military: {1990: 4400, 2010: 4800, 2024: 12000}
    democracy: {1990: 0.3, 1992: 0.6, 2016: 0.65, 2021: 0.4}
    stability: {1990: 0.45, 1995: 0.65, 2024: 0.6}
  BFA:
    name: Burkina Faso
    capital: {name: Ouagadougou, at: [-1.52, 12.37]}
    towns:
      bobo: {name: Bobo-Dioulasso, at: [-4.3, 11.18]}
      djibo: {name: Djibo, at: [-1.63, 14.1], restive: true}
      fada: {name: Fada N'Gourma, at: [0.36, 12.06]}
    neighbours: [BEN, CIV, GHA, MLI, NER, TGO]
    population: {1990: 8.8e6, 2000: 11.6e6, 2010: 15.6e6, 2024: 23.5e6}
    gdp: {1990: 3.1e9, 2000: 2.6e9, 2010: 9.0e9, 2024: 23e9}
    active_military: {1990: 8700, 2010: 11200, 2024: 20000}
    democracy: {1990: 0.2, 1992: 0.35, 2014: 0.35, 2016: 0.6, 2021: 0.55, 2022: 0.2}
    stability: {1990: 0.6, 2013: 0.55, 2016: 0.5, 2021: 0.3, 2024: 0.3}
  CPV:
    name: Cape Verde
    capital: {name: Praia, at: [-23.51, 14.93]}
    population: {1990: 0.34e6, 2000: 0.43e6, 2024: 0.52e6}
    gdp: {1990: 0.3e9, 2000: 0.54e9, 2010: 1.7e9, 2024: 2.7e9}
    active_military: 1200
    democracy: {1990: 0.3, 1992: 0.75, 2024: 0.78}
    stability: 0.85
  # article4: ignore[borrowed-land] Côte d'Ivoire is Ivory Coast
  CIV:
    name: Côte d'Ivoire
    capital: {name: Yamoussoukro, at: [-5.28, 6.82]}
    towns:
      abidjan-town: {name: Abidjan, at: [-4.01, 5.32]}
      bouake-town: {name: Bouaké, at: [-5.03, 7.69]}
      korhogo-town: {name: Korhogo, at: [-5.63, 9.46]}
    neighbours: [BFA, GHA, GIN, LBR, MLI]
    population: {1990: 12e6, 2000: 16.8e6, 2010: 21e6, 2024: 31e6}
    gdp: {1990: 10.8e9, 2000: 10.7e9, 2010: 25e9, 2024: 86e9}
    active_military: {1990: 7100, 2002: 13900, 2012: 20000, 2024: 27000}
    democracy: {1990: 0.25, 2000: 0.3, 2010: 0.35, 2012: 0.5, 2024: 0.45}
    stability: {1990: 0.7, 1999: 0.5, 2002: 0.35, 2010: 0.35, 2013: 0.55, 2024: 0.65}
  GMB:
    name: The Gambia
    capital: {name: Banjul, at: [-16.58, 13.45]}
    towns:
      serekunda: {name: Serekunda, at: [-16.68, 13.44]}
      basse: {name: Basse, at: [-14.22, 13.31]}
    neighbours: [SEN]
    population: {1990: 1.0e6, 2000: 1.4e6, 2024: 2.7e6}
    gdp: {1990: 0.3e9, 2000: 0.78e9, 2024: 2.5e9}
    active_military: {1990: 900, 2016: 2500, 2024: 4100}
    democracy: {1990: 0.6, 1994: 0.6, 1995: 0.2, 2016: 0.25, 2018: 0.55}
    stability: {1990: 0.55, 1995: 0.6, 2016: 0.5, 2024: 0.6}
  GHA:
    name: Ghana
    capital: {name: Accra, at: [-0.2, 5.56]}
    towns:
      kumasi: {name: Kumasi, at: [-1.62, 6.69]}
      tamale: {name: Tamale, at: [-0.84, 9.4]}
    neighbours: [BFA, CIV, TGO]
    population: {1990: 15e6, 2000: 19.7e6, 2010: 25e6, 2024: 34e6}
    gdp: {1990: 5.9e9, 2000: 5.0e9, 2010: 32e9, 2024: 83e9}
    active_military: {1990: 12000, 2000: 7000, 2010: 15500, 2024: 15500}
    democracy: {1990: 0.2, 1993: 0.5, 2001: 0.7, 2024: 0.65}
    stability: {1990: 0.6, 2001: 0.75, 2024: 0.75}
  GIN:
    name: Guinea
    capital: {name: Conakry, at: [-13.71, 9.51]}
    towns:
      nzerekore: {name: Nzérékoré, at: [-8.82, 7.76]}
      gueckedou: {name: Guéckédou, at: [-10.13, 8.57]}
      kankan: {name: Kankan, at: [-9.31, 10.39]}
    neighbours: [CIV, GNB, LBR, MLI, SEN, SLE]
    population: {1990: 6.3e6, 2000: 8.2e6, 2010: 10.2e6, 2024: 14.7e6}
    gdp: {1990: 2.7e9, 2000: 3.0e9, 2010: 6.9e9, 2024: 25e9}
    active_military: {1990: 9900, 2010: 12300, 2024: 9700}
    democracy: {1990: 0.15, 1994: 0.3, 2008: 0.3, 2009: 0.15, 2011: 0.42, 2021: 0.42, 2022: 0.15}
    stability: {1990: 0.6, 2007: 0.4, 2009: 0.35, 2012: 0.5, 2021: 0.45, 2024: 0.5}
  GNB:
    name: Guinea-Bissau
    capital: {name: Bissau, at: [-15.6, 11.86]}
    towns:
      bafata-town: {name: Bafatá, at: [-14.66, 12.17]}
      gabu: {name: Gabú, at: [-14.22, 12.28]}
    neighbours: [GIN, SEN]
    population: {1990: 1.0e6, 2010: 1.5e6, 2024: 2.2e6}
    gdp: {1990: 0.24e9, 2010: 0.85e9, 2024: 2.1e9}
    active_military: {1990: 9200, 2010: 6400, 2024: 4400}
    democracy: {1990: 0.15, 1995: 0.45, 2012: 0.35, 2015: 0.5, 2024: 0.4}
    stability: {1990: 0.5, 1998: 0.3, 2012: 0.3, 2024: 0.4}
  LBR:
    name: Liberia
    capital: {name: Monrovia, at: [-10.8, 6.3]}
    towns:
      gbarnga-town: {name: Gbarnga, at: [-9.47, 7.0]}
      buchanan-town: {name: Buchanan, at: [-10.05, 5.88]}
      zwedru: {name: Zwedru, at: [-8.13, 6.07]}
    neighbours: [CIV, GIN, SLE]
    population: {1990: 2.1e6, 2000: 2.9e6, 2010: 3.9e6, 2024: 5.6e6}
    gdp: {1990: 0.4e9, 2000: 0.5e9, 2010: 2.0e9, 2024: 4.8e9}
    active_military: {1990: 7800, 2003: 12000, 2007: 2000, 2024: 2000}
    democracy: {1990: 0.2, 1997: 0.3, 2003: 0.25, 2006: 0.6, 2024: 0.65}
    stability: {1990: 0.15, 1997: 0.4, 2003: 0.2, 2006: 0.5, 2024: 0.65}
  MLI:
    name: Mali
    capital: {name: Bamako, at: [-8.0, 12.64]}
    towns:
      segou: {name: Ségou, at: [-6.26, 13.43]}
      mopti: {name: Mopti, at: [-4.19, 14.49], restive: true}
      menaka: {name: Ménaka, at: [2.4, 15.92]}
    neighbours: [BFA, CIV, GIN, MRT, NER, SEN, DZA]
    population: {1990: 8.5e6, 2000: 11.2e6, 2010: 15.5e6, 2024: 24e6}
    gdp: {1990: 2.7e9, 2000: 3.0e9, 2010: 10.7e9, 2024: 27e9}
    active_military: {1990: 7300, 2012: 7400, 2024: 21000}
    democracy: {1990: 0.15, 1992: 0.55, 2011: 0.55, 2013: 0.5, 2020: 0.45, 2021: 0.2}
    stability: {1990: 0.4, 1996: 0.6, 2011: 0.5, 2013: 0.3, 2024: 0.3}
  MRT:
    name: Mauritania
    capital: {name: Nouakchott, at: [-15.98, 18.08]}
    towns:
      nouadhibou: {name: Nouadhibou, at: [-17.04, 20.93]}
      nema: {name: Néma, at: [-7.26, 16.62]}
    neighbours: [MLI, SEN, DZA]
    population: {1990: 2.0e6, 2010: 3.5e6, 2024: 5.1e6}
    gdp: {1990: 1.0e9, 2000: 1.3e9, 2010: 4.3e9, 2024: 10.8e9}
    active_military: {1990: 11000, 2024: 15900}
    democracy: {1990: 0.12, 2007: 0.4, 2009: 0.3, 2024: 0.4}
    stability: {1990: 0.5, 2024: 0.6}
  NER:
    name: Niger
    capital: {name: Niamey, at: [2.11, 13.51]}
    towns:
      zinder: {name: Zinder, at: [8.99, 13.81]}
      tahoua: {name: Tahoua, at: [5.27, 14.89]}
      diffa: {name: Diffa, at: [12.61, 13.32]}
    neighbours: [BEN, BFA, MLI, NGA, DZA, LBY]
    population: {1990: 8.0e6, 2000: 11.3e6, 2010: 16.5e6, 2024: 27e6}
    gdp: {1990: 2.5e9, 2000: 2.2e9, 2010: 7.6e9, 2024: 20e9}
    active_military: {1990: 3300, 2010: 5300, 2024: 33000}
    democracy: {1990: 0.2, 1993: 0.5, 1996: 0.3, 2000: 0.5, 2009: 0.4, 2011: 0.5, 2023: 0.45, 2024: 0.15}
    stability: {1990: 0.45, 1999: 0.35, 2004: 0.5, 2023: 0.45}
  NGA:
    name: Nigeria
    capital: {name: Abuja, at: [7.49, 9.06]}
    towns:
      lagos: {name: Lagos, at: [3.39, 6.52]}
      kano: {name: Kano, at: [8.52, 12.0]}
      port-harcourt: {name: Port Harcourt, at: [7.03, 4.82]}
    neighbours: [BEN, NER]
    population: {1990: 95e6, 2000: 122e6, 2010: 159e6, 2024: 229e6}
    gdp: {1990: 54e9, 2000: 69e9, 2010: 366e9, 2014: 570e9, 2024: 190e9}
    active_military: {1990: 94000, 2000: 78000, 2010: 80000, 2024: 143000}
    democracy: {1990: 0.2, 1993: 0.15, 1998: 0.15, 1999: 0.45, 2015: 0.55, 2024: 0.5}
    stability: {1990: 0.55, 1994: 0.5, 1999: 0.55, 2014: 0.45, 2024: 0.45}
  SEN:
    name: Senegal
    capital: {name: Dakar, at: [-17.45, 14.69]}
    towns:
      ziguinchor: {name: Ziguinchor, at: [-16.27, 12.57]}
      kaolack: {name: Kaolack, at: [-16.07, 14.15]}
    neighbours: [GIN, GMB, GNB, MLI, MRT]
    population: {1990: 7.5e6, 2000: 9.8e6, 2010: 12.7e6, 2024: 18.5e6}
    gdp: {1990: 5.7e9, 2000: 4.7e9, 2010: 13e9, 2024: 32e9}
    active_military: {1990: 9700, 2024: 13600}
    democracy: {1990: 0.5, 2000: 0.68, 2024: 0.68}
    stability: 0.75
  SLE:
    name: Sierra Leone
    capital: {name: Freetown, at: [-13.23, 8.48]}
    towns:
      bo-town: {name: Bo, at: [-11.74, 7.96]}
      makeni: {name: Makeni, at: [-12.04, 8.89]}
    neighbours: [GIN, LBR]
    population: {1990: 4.3e6, 2000: 4.6e6, 2010: 6.4e6, 2024: 8.6e6}
    gdp: {1990: 0.65e9, 2000: 0.64e9, 2010: 2.6e9, 2024: 7e9}
    active_military: {1990: 3200, 1996: 14000, 2005: 10500, 2024: 8500}
    democracy: {1990: 0.25, 1996: 0.4, 2003: 0.5, 2024: 0.5}
    stability: {1990: 0.4, 1995: 0.2, 2000: 0.25, 2005: 0.55, 2024: 0.6}
  TGO:
    name: Togo
    capital: {name: Lomé, at: [1.22, 6.13]}
    towns:
      kara: {name: Kara, at: [1.19, 9.55]}
      sokode: {name: Sokodé, at: [1.13, 8.98]}
    neighbours: [BEN, BFA, GHA]
    population: {1990: 3.8e6, 2000: 5.0e6, 2010: 6.4e6, 2024: 9.5e6}
    gdp: {1990: 1.6e9, 2000: 1.5e9, 2010: 3.4e9, 2024: 10e9}
    active_military: {1990: 5900, 2010: 8500, 2024: 13000}
    democracy: {1990: 0.2, 2005: 0.28, 2024: 0.38}
    stability: {1990: 0.55, 2024: 0.6}

  FRA:
    name: France
    capital: {name: Paris, at: [2.35, 48.86]}
    population: {1990: 58e6, 2024: 68e6}
    gdp: {1990: 1270e9, 2000: 1360e9, 2010: 2640e9, 2024: 3160e9}
    active_military: {1990: 460000, 2002: 260000, 2024: 200000}
    democracy: 0.9
    stability: 0.85
    readiness: 0.5
    great_power: true
  GBR:
    name: United Kingdom
    capital: {name: London, at: [-0.13, 51.51]}
    population: {1990: 57e6, 2024: 68e6}
    gdp: {1990: 1090e9, 2010: 2490e9, 2024: 3600e9}
    active_military: {1990: 306000, 2024: 140000}
    democracy: 0.9
    stability: 0.85
    great_power: true
  USA:
    name: United States
    capital: {name: Washington, at: [-77.04, 38.9]}
    population: {1990: 250e6, 2024: 340e6}
    gdp: {1990: 5960e9, 2010: 15000e9, 2024: 29000e9}
    active_military: {1990: 2100000, 2024: 1300000}
    democracy: 0.85
    stability: 0.8
    great_power: true
  RUS:
    name: Russia
    capital: {name: Moscow, at: [37.62, 55.75]}
    population: {1990: 148e6, 2024: 144e6}
    gdp: {1990: 517e9, 2000: 260e9, 2010: 1520e9, 2024: 2170e9}
    active_military: {1990: 3000000, 2000: 1000000, 2024: 1200000}
    democracy: {1990: 0.4, 2000: 0.4, 2024: 0.12}
    stability: 0.7
    great_power: true
  LBY:
    name: Libya
    capital: {name: Tripoli, at: [13.19, 32.89]}
    neighbours: [NER, DZA]
    population: {1990: 4.4e6, 2024: 7.3e6}
    gdp: {1990: 29e9, 2010: 75e9, 2012: 90e9, 2024: 45e9}
    active_military: {1990: 85000, 2010: 76000, 2012: 20000}
    democracy: {1990: 0.08, 2011: 0.08, 2013: 0.35, 2024: 0.2}
    stability: {1990: 0.75, 2010: 0.7, 2011: 0.15, 2024: 0.25}
  DZA:
    name: Algeria
    capital: {name: Algiers, at: [3.06, 36.75]}
    neighbours: [LBY, MAR, MLI, MRT, NER]
    population: {1990: 26e6, 2024: 46e6}
    gdp: {1990: 62e9, 2010: 177e9, 2024: 260e9}
    active_military: {1990: 126000, 2024: 139000}
    democracy: 0.25
    stability: {1990: 0.5, 1994: 0.35, 2002: 0.6}
  MAR:
    name: Morocco
    capital: {name: Rabat, at: [-6.84, 34.02]}
    neighbours: [DZA]
    population: {1990: 25e6, 2024: 38e6}
    gdp: {1990: 30e9, 2010: 93e9, 2024: 154e9}
    active_military: 195000
    democracy: 0.28
    stability: 0.75
