# yaml-language-server: $schema=../scenario.schema.json
# The thirty-two members of 2024 and whom they had to do with. Population, product and armies are rounded background, with a
# straight line
# between 1990, 2005 and 2024; democracy and stability are judgements on the scales of the guide. Kosovo is a state of this
# scenario from the
# day on which its war began, since somebody has to be attacked.

states:

  USA:
    name: United States
    capital: {name: Washington, at: [-77.04, 38.9]}
    neighbours: [CAN]
    towns:
      new-york: {name: New York, at: [-74.0, 40.7]}
    population: {1990: 250000000, 2005: 296000000, 2024: 340000000}
    gdp: {1990: 5963000000000, 2005: 13039000000000, 2024: 29000000000000}
    active_military: {1990: 2181000, 2005: 1473000, 2024: 1300000}
    democracy: 0.87
    stability: 0.8
    readiness: 0.6
    great_power: true
  CAN:
    name: Canada
    capital: {name: Ottawa, at: [-75.7, 45.42]}
    neighbours: [USA]
    population: {1990: 28000000, 2005: 32000000, 2024: 41000000}
    gdp: {1990: 594000000000, 2005: 1173000000000, 2024: 2240000000000}
    active_military: {1990: 87000, 2005: 62000, 2024: 68000}
    democracy: 0.87
    stability: 0.85
  GBR:
    name: United Kingdom
    capital: {name: London, at: [-0.13, 51.51]}
    towns:
      salisbury: {name: Salisbury, at: [-1.79, 51.07]}
    population: {1990: 57000000, 2005: 60000000, 2024: 69000000}
    gdp: {1990: 1093000000000, 2005: 2545000000000, 2024: 3600000000000}
    active_military: {1990: 306000, 2005: 217000, 2024: 138000}
    democracy: 0.87
    stability: 0.82
    readiness: 0.6
    great_power: true
  FRA:
    name: France
    capital: {name: Paris, at: [2.35, 48.86]}
    neighbours: [BEL, LUX, DEU, ITA, ESP]
    population: {1990: 58000000, 2005: 63000000, 2024: 68000000}
    gdp: {1990: 1270000000000, 2005: 2196000000000, 2024: 3160000000000}
    active_military: {1990: 550000, 2005: 255000, 2024: 200000}
    democracy: 0.88
    stability: 0.8
    readiness: 0.6
    great_power: true
  DEU:
    name: Germany
    capital: {name: Berlin, at: [13.4, 52.52]}
    neighbours: [DNK, POL, CZE, LUX, BEL, NLD, FRA]
    population: {1990: 79000000, 2005: 82000000, 2024: 84000000}
    gdp: {1990: 1772000000000, 2005: 2846000000000, 2024: 4660000000000}
    active_military: {1990: 545000, 2005: 285000, 2024: 181000}
    democracy: 0.88
    stability: 0.85
  ITA:
    name: Italy
    capital: {name: Rome, at: [12.48, 41.9]}
    neighbours: [FRA, SVN]
    population: {1990: 57000000, 2005: 58000000, 2024: 59000000}
    gdp: {1990: 1181000000000, 2005: 1858000000000, 2024: 2370000000000}
    active_military: {1990: 493000, 2005: 191000, 2024: 162000}
    democracy: 0.85
    stability: 0.7
  ESP:
    name: Spain
    capital: {name: Madrid, at: [-3.7, 40.42]}
    neighbours: [FRA, PRT]
    population: {1990: 39000000, 2005: 44000000, 2024: 48000000}
    gdp: {1990: 535000000000, 2005: 1154000000000, 2024: 1720000000000}
    active_military: {1990: 263000, 2005: 147000, 2024: 124000}
    democracy: 0.86
    stability: 0.75
  PRT:
    name: Portugal
    capital: {name: Lisbon, at: [-9.14, 38.72]}
    neighbours: [ESP]
    population: {1990: 10000000, 2005: 10500000, 2024: 10600000}
    gdp: {1990: 79000000000, 2005: 197000000000, 2024: 308000000000}
    active_military: {1990: 87000, 2005: 45000, 2024: 24000}
    democracy: 0.87
    stability: 0.8
  NLD:
    name: Netherlands
    capital: {name: The Hague, at: [4.31, 52.08]}
    neighbours: [BEL, DEU]
    population: {1990: 15000000, 2005: 16300000, 2024: 17900000}
    gdp: {1990: 318000000000, 2005: 685000000000, 2024: 1220000000000}
    active_military: {1990: 104000, 2005: 53000, 2024: 36000}
    democracy: 0.88
    stability: 0.85
  BEL:
    name: Belgium
    capital: {name: Brussels, at: [4.35, 50.85]}
    neighbours: [NLD, DEU, LUX, FRA]
    population: {1990: 10000000, 2005: 10500000, 2024: 11800000}
    gdp: {1990: 206000000000, 2005: 386000000000, 2024: 665000000000}
    active_military: {1990: 106000, 2005: 40000, 2024: 23000}
    democracy: 0.88
    stability: 0.75
  LUX:
    name: Luxembourg
    capital: {name: Luxembourg, at: [6.13, 49.61]}
    neighbours: [BEL, DEU, FRA]
    population: {1990: 380000, 2005: 470000, 2024: 670000}
    gdp: {1990: 13000000000, 2005: 37000000000, 2024: 93000000000}
    active_military: {1990: 1000, 2005: 900, 2024: 900}
    democracy: 0.88
    stability: 0.9
  DNK:
    name: Denmark
    capital: {name: Copenhagen, at: [12.57, 55.68]}
    neighbours: [DEU]
    population: {1990: 5100000, 2005: 5400000, 2024: 5900000}
    gdp: {1990: 138000000000, 2005: 264000000000, 2024: 430000000000}
    active_military: {1990: 31000, 2005: 21000, 2024: 16000}
    democracy: 0.91
    stability: 0.9
  NOR:
    name: Norway
    capital: {name: Oslo, at: [10.75, 59.91]}
    neighbours: [SWE, FIN, RUS]
    population: {1990: 4200000, 2005: 4600000, 2024: 5500000}
    gdp: {1990: 120000000000, 2005: 309000000000, 2024: 484000000000}
    active_military: {1990: 51000, 2005: 26000, 2024: 25000}
    democracy: 0.9
    stability: 0.9
  ISL:
    name: Iceland
    capital: {name: Reykjavik, at: [-21.94, 64.15]}
    population: {1990: 250000, 2005: 300000, 2024: 380000}
    gdp: {1990: 6500000000, 2005: 16800000000, 2024: 33000000000}
    active_military: {1990: 100, 2005: 100, 2024: 100}
    democracy: 0.88
    stability: 0.9
  GRC:
    name: Greece
    capital: {name: Athens, at: [23.73, 37.98]}
    neighbours: [ALB, MKD, BGR, TUR]
    towns:
      alexandroupoli: {name: Alexandroupoli, at: [25.87, 40.85]}
    population: {1990: 10000000, 2005: 11000000, 2024: 10400000}
    gdp: {1990: 98000000000, 2005: 248000000000, 2024: 257000000000}
    active_military: {1990: 201000, 2005: 163000, 2024: 142000}
    democracy: 0.85
    stability: 0.7
  TUR:
    name: Turkey
    capital: {name: Ankara, at: [32.86, 39.93]}
    neighbours: [GRC, BGR, GEO, IRQ, SYR]
    towns:
      gaziantep: {name: Gaziantep, at: [37.38, 37.06]}
      diyarbakir: {name: Diyarbakır, at: [40.23, 37.91]}
    population: {1990: 55000000, 2005: 68000000, 2024: 85000000}
    gdp: {1990: 150000000000, 2005: 506000000000, 2024: 1320000000000}
    active_military: {1990: 769000, 2005: 514000, 2024: 425000}
    democracy: {1990: 0.55, 2005: 0.6, 2024: 0.28}
    stability: {1990: 0.6, 2005: 0.65, 2024: 0.55}
  POL:
    name: Poland
    capital: {name: Warsaw, at: [21.01, 52.23]}
    neighbours: [DEU, CZE, SVK, UKR, LTU, RUS]
    towns:
      rzeszow: {name: Rzeszów, at: [22.0, 50.04]}
      przewodow: {name: Przewodów, at: [23.94, 50.47]}
    population: {1990: 38000000, 2005: 38000000, 2024: 37500000}
    gdp: {1990: 66000000000, 2005: 306000000000, 2024: 914000000000}
    active_military: {1990: 313000, 2005: 141000, 2024: 200000}
    democracy: {1990: 0.7, 2005: 0.87, 2024: 0.75}
    stability: 0.75
  CZE:
    name: Czech Republic
    capital: {name: Prague, at: [14.44, 50.08]}
    neighbours: [DEU, POL, SVK]
    appears: 1993-01-01
    population: {1990: 10300000, 2005: 10200000, 2024: 10900000}
    gdp: {1990: 40000000000, 2005: 137000000000, 2024: 345000000000}
    active_military: {1990: 90000, 2005: 22000, 2024: 27000}
    democracy: 0.86
    stability: 0.8
  HUN:
    name: Hungary
    capital: {name: Budapest, at: [19.04, 47.5]}
    neighbours: [SVK, UKR, ROU, SRB, HRV, SVN]
    population: {1990: 10400000, 2005: 10100000, 2024: 9600000}
    gdp: {1990: 33000000000, 2005: 113000000000, 2024: 223000000000}
    active_military: {1990: 94000, 2005: 33000, 2024: 32000}
    democracy: {1990: 0.75, 2005: 0.82, 2024: 0.45}
    stability: 0.75
  SVK:
    name: Slovakia
    capital: {name: Bratislava, at: [17.11, 48.15]}
    neighbours: [CZE, POL, UKR, HUN]
    appears: 1993-01-01
    population: {1990: 5300000, 2005: 5400000, 2024: 5400000}
    gdp: {1990: 13000000000, 2005: 62000000000, 2024: 141000000000}
    active_military: {1990: 45000, 2005: 20000, 2024: 14000}
    democracy: {1990: 0.65, 2005: 0.82, 2024: 0.75}
    stability: 0.72
  ROU:
    name: Romania
    capital: {name: Bucharest, at: [26.1, 44.43]}
    neighbours: [UKR, HUN, SRB, BGR]
    population: {1990: 23000000, 2005: 21300000, 2024: 19000000}
    gdp: {1990: 39000000000, 2005: 99000000000, 2024: 383000000000}
    active_military: {1990: 163000, 2005: 97000, 2024: 70000}
    democracy: {1990: 0.4, 2005: 0.65, 2024: 0.65}
    stability: 0.65
  BGR:
    name: Bulgaria
    capital: {name: Sofia, at: [23.32, 42.7]}
    neighbours: [ROU, SRB, MKD, GRC, TUR]
    population: {1990: 8700000, 2005: 7700000, 2024: 6400000}
    gdp: {1990: 20700000000, 2005: 29800000000, 2024: 112000000000}
    active_military: {1990: 129000, 2005: 51000, 2024: 37000}
    democracy: {1990: 0.6, 2005: 0.72, 2024: 0.65}
    stability: 0.65
  EST:
    name: Estonia
    capital: {name: Tallinn, at: [24.75, 59.44]}
    neighbours: [LVA, RUS]
    appears: 1991-09-06
    towns:
      narva: {name: Narva, at: [28.19, 59.38]}
    population: {1990: 1570000, 2005: 1350000, 2024: 1370000}
    gdp: {1990: 4000000000, 2005: 14000000000, 2024: 43000000000}
    active_military: {1990: 2000, 2005: 5000, 2024: 7000}
    democracy: 0.88
    stability: 0.8
  LVA:
    name: Latvia
    capital: {name: Riga, at: [24.11, 56.95]}
    neighbours: [EST, LTU, RUS]
    appears: 1991-09-06
    population: {1990: 2660000, 2005: 2240000, 2024: 1870000}
    gdp: {1990: 5800000000, 2005: 17000000000, 2024: 44000000000}
    active_military: {1990: 2000, 2005: 5000, 2024: 7000}
    democracy: 0.82
    stability: 0.72
  LTU:
    name: Lithuania
    capital: {name: Vilnius, at: [25.28, 54.69]}
    neighbours: [LVA, POL, RUS]
    appears: 1991-09-06
    population: {1990: 3700000, 2005: 3300000, 2024: 2900000}
    gdp: {1990: 7900000000, 2005: 26000000000, 2024: 85000000000}
    active_military: {1990: 5000, 2005: 13000, 2024: 17000}
    democracy: 0.83
    stability: 0.75
  SVN:
    name: Slovenia
    capital: {name: Ljubljana, at: [14.51, 46.05]}
    neighbours: [ITA, HUN, HRV]
    appears: 1992-01-15
    population: {1990: 2000000, 2005: 2000000, 2024: 2100000}
    gdp: {1990: 18000000000, 2005: 36000000000, 2024: 73000000000}
    active_military: {1990: 9000, 2005: 6500, 2024: 6000}
    democracy: 0.82
    stability: 0.8
  HRV:
    name: Croatia
    capital: {name: Zagreb, at: [15.98, 45.81]}
    neighbours: [SVN, HUN, SRB, BIH, MNE]
    appears: 1992-01-15
    population: {1990: 4800000, 2005: 4300000, 2024: 3900000}
    gdp: {1990: 18000000000, 2005: 46000000000, 2024: 93000000000}
    active_military: {1990: 60000, 2005: 21000, 2024: 17000}
    democracy: {1990: 0.35, 2005: 0.72, 2024: 0.68}
    stability: 0.7
  ALB:
    name: Albania
    capital: {name: Tirana, at: [19.82, 41.33]}
    neighbours: [MNE, SRB, MKD, GRC]
    population: {1990: 3300000, 2005: 3000000, 2024: 2700000}
    gdp: {1990: 2000000000, 2005: 8000000000, 2024: 27000000000}
    active_military: {1990: 48000, 2005: 21000, 2024: 8000}
    democracy: {1990: 0.2, 2005: 0.5, 2024: 0.5}
    stability: {1990: 0.35, 2005: 0.55, 2024: 0.6}
  MKD:
    name: North Macedonia
    capital: {name: Skopje, at: [21.43, 41.99]}
    neighbours: [SRB, BGR, GRC, ALB]
    appears: 1991-11-20
    population: {1990: 2000000, 2005: 2060000, 2024: 1800000}
    gdp: {1990: 4700000000, 2005: 6300000000, 2024: 16700000000}
    active_military: {1990: 10000, 2005: 11000, 2024: 8000}
    democracy: 0.55
    stability: 0.55
  MNE:
    name: Montenegro
    capital: {name: Podgorica, at: [19.26, 42.44]}
    neighbours: [HRV, BIH, SRB, ALB]
    appears: 2006-06-03
    population: {1990: 610000, 2005: 610000, 2024: 620000}
    gdp: {1990: 2200000000, 2005: 2300000000, 2024: 8000000000}
    active_military: {1990: 7000, 2005: 7000, 2024: 2000}
    democracy: 0.5
    stability: 0.6
  FIN:
    name: Finland
    capital: {name: Helsinki, at: [24.94, 60.17]}
    neighbours: [SWE, NOR, RUS]
    population: {1990: 5000000, 2005: 5250000, 2024: 5600000}
    gdp: {1990: 141000000000, 2005: 205000000000, 2024: 300000000000}
    active_military: {1990: 31000, 2005: 28000, 2024: 24000}
    democracy: 0.89
    stability: 0.9
  SWE:
    name: Sweden
    capital: {name: Stockholm, at: [18.07, 59.33]}
    neighbours: [NOR, FIN]
    population: {1990: 8600000, 2005: 9000000, 2024: 10600000}
    gdp: {1990: 262000000000, 2005: 392000000000, 2024: 610000000000}
    active_military: {1990: 65000, 2005: 28000, 2024: 15000}
    democracy: 0.9
    stability: 0.88
  RUS:
    name: Russia
    capital: {name: Moscow, at: [37.62, 55.75]}
    neighbours: [NOR, FIN, EST, LVA, LTU, POL, UKR, GEO]
    population: {1990: 148000000, 2005: 143000000, 2024: 144000000}
    gdp: {1990: 517000000000, 2005: 764000000000, 2024: 2170000000000}
    active_military: {1990: 3000000, 2005: 1037000, 2024: 1200000}
    democracy: {1990: 0.4, 2005: 0.33, 2024: 0.15}
    stability: 0.65
    great_power: true
  UKR:
    name: Ukraine
    capital: {name: Kyiv, at: [30.52, 50.45]}
    neighbours: [RUS, POL, SVK, HUN, ROU]
    appears: 1991-12-01
    towns:
      donetsk: {name: Donetsk, at: [37.8, 48.0]}
      kharkiv: {name: Kharkiv, at: [36.23, 49.99]}
    population: {1990: 52000000, 2005: 47000000, 2024: 38000000}
    gdp: {1990: 81000000000, 2005: 89000000000, 2024: 190000000000}
    active_military: {1990: 438000, 2005: 188000, 2024: 800000}
    democracy: {1990: 0.5, 2005: 0.55, 2024: 0.45}
    stability: 0.55
  GEO:
    name: Georgia
    capital: {name: Tbilisi, at: [44.79, 41.72]}
    neighbours: [RUS, TUR]
    appears: 1991-12-26
    population: {1990: 4800000, 2005: 4000000, 2024: 3700000}
    gdp: {1990: 7700000000, 2005: 6400000000, 2024: 34000000000}
    active_military: {1990: 5000, 2005: 11000, 2024: 21000}
    democracy: 0.45
    stability: 0.5
  SRB:
    name: Serbia
    capital: {name: Belgrade, at: [20.45, 44.79]}
    neighbours: [HUN, ROU, BGR, MKD, XKX, ALB, MNE, BIH, HRV]
    population: {1990: 9500000, 2005: 7400000, 2024: 6600000}
    gdp: {1990: 30000000000, 2005: 28000000000, 2024: 89000000000}
    active_military: {1990: 125000, 2005: 65000, 2024: 28000}
    democracy: {1990: 0.25, 2005: 0.6, 2024: 0.35}
    stability: 0.6
  XKX:
    name: Kosovo
    capital: {name: Pristina, at: [21.17, 42.66]}
    neighbours: [SRB]
    appears: 1998-02-28
    towns:
      prizren: {name: Prizren, at: [20.74, 42.21]}
      peja: {name: Peja, at: [20.29, 42.66]}
    population: {1990: 1900000, 2005: 1700000, 2024: 1600000}
    gdp: {1990: 2000000000, 2005: 3700000000, 2024: 11000000000}
    active_military: {1990: 8000, 2005: 2000, 2024: 4000}
    democracy: 0.5
    stability: 0.45
  BIH:
    name: Bosnia and Herzegovina
    capital: {name: Sarajevo, at: [18.41, 43.86]}
    neighbours: [HRV, SRB, MNE]
    appears: 1992-04-06
    towns:
      srebrenica: {name: Srebrenica, at: [19.3, 44.1]}
      mostar: {name: Mostar, at: [17.81, 43.34]}
    population: {1990: 4400000, 2005: 3800000, 2024: 3200000}
    gdp: {1990: 2000000000, 2005: 11000000000, 2024: 28000000000}
    active_military: {1990: 90000, 2005: 12000, 2024: 10000}
    democracy: 0.45
    stability: {1990: 0.2, 2005: 0.5, 2024: 0.5}
  IRQ:
    name: Iraq
    capital: {name: Baghdad, at: [44.36, 33.31]}
    neighbours: [TUR, SYR]
    population: {1990: 18000000, 2005: 28000000, 2024: 45000000}
    gdp: {1990: 60000000000, 2005: 50000000000, 2024: 280000000000}
    active_military: {1990: 1000000, 2005: 180000, 2024: 193000}
    democracy: {1990: 0.1, 2005: 0.35, 2024: 0.35}
    stability: {1990: 0.6, 2005: 0.25, 2024: 0.4}
  SYR:
    name: Syria
    capital: {name: Damascus, at: [36.29, 33.51]}
    neighbours: [TUR, IRQ]
    population: {1990: 12400000, 2005: 18000000, 2024: 24000000}
    gdp: {1990: 12000000000, 2005: 29000000000, 2024: 12000000000}
    active_military: {1990: 404000, 2005: 308000, 2024: 100000}
    democracy: 0.1
    stability: {1990: 0.65, 2005: 0.65, 2024: 0.2}
  AFG:
    name: Afghanistan
    capital: {name: Kabul, at: [69.17, 34.53]}
    towns:
      kandahar: {name: Kandahar, at: [65.7, 31.61]}
    population: {1990: 12000000, 2005: 24000000, 2024: 42000000}
    gdp: {1990: 3000000000, 2005: 6000000000, 2024: 17000000000}
    active_military: {1990: 45000, 2005: 27000, 2024: 160000}
    democracy: {1990: 0.1, 2005: 0.3, 2024: 0.05}
    stability: 0.25
