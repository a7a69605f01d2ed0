# yaml-language-server: $schema=../scenario.schema.json
# Twelve neighbours of the alliance. This file is not included: a state enters a scenario that extends this one only if that
# scenario names it, and brings every entry below that concerns it and no absent state.
#
# Measured, for 1992, 2002, 2010 and 2022:
#   population, gdp    World Bank (CC BY 4.0), in current USD, to three digits
#   active_military    Correlates of War, National Material Capabilities 7.0 (Singer, Bremer and Stuckey 1972)
#   democracy, regime  V-Dem's index of electoral democracy, and REIGN (Bell)
#   votes in the UN    Voeten's roll calls of the General Assembly, an abstention counting half
#   rivalries          Thompson, Sakuwa and Suhas
# Front towns, approaches, and the inhabitants, terrain and airfields of towns have the sources that fronts.yaml names.
# Capitals and borders are from GeoNames (CC BY 4.0), and NATO's accessions are those of map.yaml.
#
# Everything else is model-labelled, from memory: leaders (without caretakers), elections, orientations, towns, ties, dependence,
# disputes, bases, the GDP of the Baltic states in 1992 (that of 1995) and of Syria in 2022. Stability and readiness follow the
# rule of CODING.md, from remembered conflicts and military burdens. The neighbours' own wars and risings are not scripted.

states:

  POL:
    name: {en: Poland, ru: Польша}
    capital: {name: {en: Warsaw, ru: Варшава}, at: [21.01, 52.23]}
    neighbours: [RUS, BLR, UKR, DEU, LTU]
    population: {1992: 38400000, 2002: 38200000, 2010: 38000000, 2022: 36800000}
    gdp: {1992: 94300000000, 2002: 199000000000, 2010: 476000000000, 2022: 690000000000}
    active_military: {1992: 270000, 2002: 163000, 2010: 100000, 2022: 114000}
    democracy: {1992: 0.88, 2002: 0.88, 2010: 0.89, 2022: 0.58}
    stability: {1992: 0.61, 2002: 0.66, 2010: 0.71, 2022: 0.74}
    readiness: 0.25
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Lech Walesa, ru: Лех Валенса}
      born: 1943
      orientation: 0.8
      elections: {years: 5, next: 1995-12-23}
    towns:
      krakow: {name: {en: Krakow, ru: Краков}, at: [19.9, 50.1]}
      gdansk: {name: {en: Gdansk, ru: Гданьск}, at: [18.6, 54.4], inhabitants: 460000, airfield: true}
      bialystok: {name: {en: Bialystok, ru: Белосток}, at: [23.2, 53.1], inhabitants: 290000}
      suwalki: {name: {en: Suwalki, ru: Сувалки}, at: [22.9, 54.1], inhabitants: 69000}
    front_towns:
      biala-podlaska: {name: {en: Biala Podlaska, ru: Бяла-Подляска}, at: [23.12, 52.03], inhabitants: 58000}
      siedlce: {name: {en: Siedlce, ru: Седльце}, at: [22.29, 52.17], inhabitants: 77000}
      warsaw: {name: {en: Warsaw, ru: Варшава}, at: [21.01, 52.23], inhabitants: 1700000}
      lomza: {name: {en: Lomza, ru: Ломжа}, at: [22.06, 53.18], inhabitants: 64000}
      bartoszyce: {name: {en: Bartoszyce, ru: Бартошице}, at: [20.81, 54.25], inhabitants: 23000}
      olsztyn: {name: {en: Olsztyn, ru: Ольштын}, at: [20.49, 53.78], inhabitants: 170000}
      chelm: {name: {en: Chelm, ru: Хелм}, at: [23.47, 51.14], inhabitants: 64000}
      lublin: {name: {en: Lublin, ru: Люблин}, at: [22.57, 51.25], inhabitants: 360000, airfield: true}
      slubice: {name: {en: Slubice, ru: Слубице}, at: [14.56, 52.36], inhabitants: 18000}
      poznan: {name: {en: Poznan, ru: Познань}, at: [16.93, 52.41], inhabitants: 570000, airfield: true}
    approaches:
      BLR: [{km: 23, via: [biala-podlaska, siedlce, warsaw]}, {km: 43, via: [bialystok, lomza]}]
      RUS: [{km: 17, via: [bartoszyce, olsztyn, warsaw]}, {km: 30, via: [suwalki]}]
      UKR: [{km: 21, via: [chelm, lublin, warsaw]}]
      LTU: [{km: 24, via: [suwalki, lomza, warsaw]}]
      DEU: [{km: 3, via: [slubice, poznan, warsaw]}]
      sea: [{km: 3, via: [gdansk, olsztyn, warsaw]}]
    source: "see the head of neighbours.yaml"

  LTU:
    name: {en: Lithuania, ru: Литва}
    capital: {name: {en: Vilnius, ru: Вильнюс}, at: [25.28, 54.69]}
    neighbours: [RUS, BLR, LVA, POL]
    appears: 1991-09-06
    population: {1992: 3700000, 2002: 3440000, 2010: 3100000, 2022: 2830000}
    gdp: {1992: 7900000000, 2002: 14300000000, 2010: 37100000000, 2022: 71000000000}
    active_military: {1992: 10000, 2002: 14000, 2010: 9000, 2022: 23000}
    democracy: {1992: 0.8, 2002: 0.82, 2010: 0.85, 2022: 0.8}
    stability: {1992: 0.6, 2002: 0.64, 2010: 0.71, 2022: 0.76}
    readiness: 0.21
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Vytautas Landsbergis, ru: Витаутас Ландсбергис}
      born: 1932
      orientation: 0.8
      elections: {years: 5, next: 1993-02-25}
    towns:
      kaunas: {name: {en: Kaunas, ru: Каунас}, at: [23.9, 54.9], inhabitants: 290000, airfield: true}
      klaipeda: {name: {en: Klaipeda, ru: Клайпеда}, at: [21.1, 55.7], inhabitants: 170000, airfield: true}
      marijampole: {name: {en: Marijampole, ru: Мариямполе}, at: [23.4, 54.6], inhabitants: 35000}
    front_towns:
      vilnius: {name: {en: Vilnius, ru: Вильнюс}, at: [25.28, 54.69], inhabitants: 540000}
      taurage: {name: {en: Taurage, ru: Таураге}, at: [22.29, 55.25], inhabitants: 21000}
      siauliai: {name: {en: Siauliai, ru: Шяуляй}, at: [23.32, 55.93], inhabitants: 99000, airfield: true}
      salcininkai: {name: {en: Salcininkai, ru: Шальчининкай}, at: [25.39, 54.31], inhabitants: 7000}
      druskininkai: {name: {en: Druskininkai, ru: Друскининкай}, at: [23.97, 54.02], inhabitants: 13000}
      alytus: {name: {en: Alytus, ru: Алитус}, at: [24.04, 54.4], inhabitants: 49000}
      panevezys: {name: {en: Panevezys, ru: Паневежис}, at: [24.36, 55.73], inhabitants: 86000, airfield: true}
    approaches:
      RUS: [{km: 41, via: [marijampole, kaunas, vilnius]}, {km: 20, via: [taurage, siauliai]}]
      BLR: [{km: 4, via: [salcininkai, vilnius]}, {km: 9, via: [druskininkai, alytus]}]
      POL: [{km: 37, via: [marijampole, kaunas, vilnius]}]
      LVA: [{km: 59, via: [panevezys, vilnius]}, {km: 44, via: [siauliai]}]
      sea: [{km: 3, via: [klaipeda, kaunas, vilnius]}]
    source: "see the head of neighbours.yaml"

  LVA:
    name: {en: Latvia, ru: Латвия}
    capital: {name: {en: Riga, ru: Рига}, at: [24.11, 56.95]}
    neighbours: [RUS, BLR, EST, LTU]
    appears: 1991-09-06
    population: {1992: 2610000, 2002: 2310000, 2010: 2100000, 2022: 1880000}
    gdp: {1992: 5800000000, 2002: 9560000000, 2010: 24000000000, 2022: 40400000000}
    active_military: {1992: 5000, 2002: 6000, 2010: 6000, 2022: 7000}
    democracy: {1992: 0.68, 2002: 0.81, 2010: 0.8, 2022: 0.83}
    stability: {1992: 0.6, 2002: 0.64, 2010: 0.71, 2022: 0.75}
    readiness: 0.21
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Anatolijs Gorbunovs, ru: Анатолий Горбунов}
      born: 1942
      orientation: 0.8
      elections: {next: 1993-07-08}
    towns:
      daugavpils: {name: {en: Daugavpils, ru: Даугавпилс}, at: [26.5, 55.9], inhabitants: 110000, airfield: true}
      liepaja: {name: {en: Liepaja, ru: Лиепая}, at: [21.0, 56.5], inhabitants: 85000, airfield: true}
      rezekne: {name: {en: Rezekne, ru: Резекне}, at: [27.3, 56.5], inhabitants: 38000}
    front_towns:
      jekabpils: {name: {en: Jekabpils, ru: Екабпилс}, at: [25.86, 56.5], inhabitants: 27000}
      ogre: {name: {en: Ogre, ru: Огре}, at: [24.61, 56.82], inhabitants: 27000}
      riga: {name: {en: Riga, ru: Рига}, at: [24.11, 56.95], inhabitants: 740000}
      valmiera: {name: {en: Valmiera, ru: Валмиера}, at: [25.43, 57.54], inhabitants: 27000}
      jelgava: {name: {en: Jelgava, ru: Елгава}, at: [23.71, 56.65], inhabitants: 62000}
    approaches:
      RUS: [{km: 43, via: [rezekne, jekabpils, ogre, riga]}]
      BLR: [{km: 24, via: [daugavpils, jekabpils, ogre, riga]}]
      EST: [{km: 41, via: [valmiera, riga]}]
      LTU: [{km: 33, via: [jelgava, riga]}, {km: 20, via: [daugavpils]}]
      sea: [{km: 1, via: [liepaja, jelgava, riga]}]
    source: "see the head of neighbours.yaml"

  EST:
    name: {en: Estonia, ru: Эстония}
    capital: {name: {en: Tallinn, ru: Таллин}, at: [24.75, 59.44]}
    neighbours: [RUS, LVA]
    appears: 1991-09-06
    population: {1992: 1530000, 2002: 1380000, 2010: 1330000, 2022: 1350000}
    gdp: {1992: 4500000000, 2002: 7370000000, 2010: 19500000000, 2022: 37900000000}
    active_military: {1992: 3000, 2002: 6000, 2010: 5000, 2022: 7000}
    democracy: {1992: 0.45, 2002: 0.87, 2010: 0.88, 2022: 0.9}
    stability: {1992: 0.62, 2002: 0.66, 2010: 0.72, 2022: 0.77}
    readiness: 0.24
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Arnold Ruutel, ru: Арнольд Рюйтель}
      born: 1928
      orientation: 0.8
      elections: {years: 5, next: 1992-10-06}
    towns:
      tartu: {name: {en: Tartu, ru: Тарту}, at: [26.7, 58.4], inhabitants: 91000}
      narva: {name: {en: Narva, ru: Нарва}, at: [28.2, 59.4], inhabitants: 54000}
      johvi: {name: {en: Johvi, ru: Йыхви}, at: [27.4, 59.4], inhabitants: 11000}
      voru: {name: {en: Voru, ru: Выру}, at: [27.0, 57.8], inhabitants: 12000}
    front_towns:
      tallinn: {name: {en: Tallinn, ru: Таллин}, at: [24.75, 59.44], inhabitants: 390000}
      parnu: {name: {en: Parnu, ru: Пярну}, at: [24.5, 58.39], inhabitants: 40000}
      paldiski: {name: {en: Paldiski, ru: Палдиски}, at: [24.05, 59.35], inhabitants: 4000}
    approaches:
      RUS: [{km: 3, via: [narva, johvi, tallinn]}, {km: 27, via: [voru, tartu]}]
      LVA: [{km: 46, via: [parnu, tallinn]}, {km: 21, via: [voru, tartu]}]
      sea: [{km: 3, via: [paldiski, tallinn]}]
    source: "see the head of neighbours.yaml"

  FIN:
    name: {en: Finland, ru: Финляндия}
    capital: {name: {en: Helsinki, ru: Хельсинки}, at: [24.94, 60.17]}
    neighbours: [RUS]
    population: {1992: 5040000, 2002: 5200000, 2010: 5360000, 2022: 5560000}
    gdp: {1992: 113000000000, 2002: 140000000000, 2010: 249000000000, 2022: 282000000000}
    active_military: {1992: 33000, 2002: 32000, 2010: 23000, 2022: 19000}
    democracy: {1992: 0.86, 2002: 0.87, 2010: 0.88, 2022: 0.87}
    stability: {1992: 0.75, 2002: 0.76, 2010: 0.8, 2022: 0.8}
    readiness: 0.23
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Mauno Koivisto, ru: Мауно Койвисто}
      born: 1923
      orientation: 0.4
      elections: {years: 6, term: 2, next: 1994-03-01}
    towns:
      tampere: {name: {en: Tampere, ru: Тампере}, at: [23.8, 61.5]}
      oulu: {name: {en: Oulu, ru: Оулу}, at: [25.5, 65.0]}
      lappeenranta: {name: {en: Lappeenranta, ru: Лаппеэнранта}, at: [28.2, 61.1], inhabitants: 73000, airfield: true}
    front_towns:
      kouvola: {name: {en: Kouvola, ru: Коувола}, at: [26.7, 60.87], inhabitants: 80000}
      helsinki: {name: {en: Helsinki, ru: Хельсинки}, at: [24.94, 60.17], inhabitants: 660000}
      hanko: {name: {en: Hanko, ru: Ханко}, at: [22.97, 59.83], inhabitants: 8000}
    approaches:
      RUS: [{km: 24, via: [lappeenranta, kouvola, helsinki]}]
      sea: [{km: 2, via: [hanko, helsinki]}]
    source: "see the head of neighbours.yaml"

  ROU:
    name: {en: Romania, ru: Румыния}
    capital: {name: {en: Bucharest, ru: Бухарест}, at: [26.1, 44.43]}
    neighbours: [UKR, MDA, SRB]
    population: {1992: 22800000, 2002: 21700000, 2010: 20200000, 2022: 19000000}
    gdp: {1992: 25100000000, 2002: 46100000000, 2010: 170000000000, 2022: 299000000000}
    active_military: {1992: 172000, 2002: 99000, 2010: 73000, 2022: 72000}
    democracy: {1992: 0.55, 2002: 0.59, 2010: 0.68, 2022: 0.69}
    stability: {1992: 0.55, 2002: 0.6, 2010: 0.69, 2022: 0.73}
    readiness: 0.24
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Ion Iliescu, ru: Ион Илиеску}
      born: 1930
      orientation: 0.6
      elections: {years: 5, next: 1996-11-29}
    towns:
      cluj: {name: {en: Cluj, ru: Клуж}, at: [23.6, 46.8]}
      iasi: {name: {en: Iasi, ru: Яссы}, at: [27.6, 47.2], inhabitants: 380000, airfield: true}
      constanta: {name: {en: Constanta, ru: Констанца}, at: [28.6, 44.2], inhabitants: 320000, airfield: true}
    front_towns:
      galati: {name: {en: Galati, ru: Галац}, at: [28.05, 45.44], inhabitants: 290000}
      buzau: {name: {en: Buzau, ru: Бузэу}, at: [26.83, 45.15], inhabitants: 130000, airfield: true}
      bucharest: {name: {en: Bucharest, ru: Бухарест}, at: [26.1, 44.43], inhabitants: 1900000}
      drobeta-turnu-severin: {name: {en: Drobeta-Turnu Severin, ru: Дробета-Турну-Северин}, at: [22.65, 44.64],
        inhabitants: 100000, terrain: rolling}
      craiova: {name: {en: Craiova, ru: Крайова}, at: [23.8, 44.32], inhabitants: 310000, airfield: true}
    approaches:
      MDA: [{km: 11, via: [galati, buzau, bucharest]}, {km: 12, via: [iasi]}]
      UKR: [{km: 12, via: [galati, buzau, bucharest]}]
      SRB: [{km: 2, via: [drobeta-turnu-severin, craiova, bucharest]}]
      sea: [{km: 5, via: [constanta, bucharest]}]
    source: "see the head of neighbours.yaml"

  JPN:
    name: {en: Japan, ru: Япония}
    capital: {name: {en: Tokyo, ru: Токио}, at: [139.69, 35.69]}
    population: {1992: 124000000, 2002: 127000000, 2010: 128000000, 2022: 125000000}
    gdp: {1992: 3980000000000, 2002: 4180000000000, 2010: 5760000000000, 2022: 4260000000000}
    active_military: {1992: 242000, 2002: 240000, 2010: 230000, 2022: 247000}
    democracy: {1992: 0.84, 2002: 0.84, 2010: 0.86, 2022: 0.82}
    stability: {1992: 0.77, 2002: 0.78, 2010: 0.8, 2022: 0.78}
    readiness: 0.2
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Toshiki Kaifu, ru: Тосики Кайфу}
      born: 1931
      orientation: 0.9
      elections: {term_limit: 0, next: 1993-08-09}
    towns:
      osaka: {name: {en: Osaka, ru: Осака}, at: [135.5, 34.7]}
      sapporo: {name: {en: Sapporo, ru: Саппоро}, at: [141.4, 43.1], inhabitants: 2000000, airfield: true}
      nemuro: {name: {en: Nemuro, ru: Немуро}, at: [145.6, 43.3], inhabitants: 31000}
    front_towns:
      wakkanai: {name: {en: Wakkanai, ru: Вакканай}, at: [141.67, 45.41], inhabitants: 34000, airfield: true}
      asahikawa: {name: {en: Asahikawa, ru: Асахикава}, at: [142.36, 43.77],
        inhabitants: 330000, terrain: rolling, airfield: true}
      niigata: {name: {en: Niigata, ru: Ниигата}, at: [139.01, 37.89], inhabitants: 800000, airfield: true}
      tokyo: {name: {en: Tokyo, ru: Токио}, at: [139.69, 35.69], inhabitants: 8300000}
    approaches:
      RUS: [{km: 2, via: [wakkanai, asahikawa, sapporo]}, {km: 3, via: [nemuro]}]
      sea: [{km: 3, via: [niigata, tokyo]}]
    source: "see the head of neighbours.yaml"

  MNG:
    name: {en: Mongolia, ru: Монголия}
    capital: {name: {en: Ulaanbaatar, ru: Улан-Батор}, at: [106.92, 47.92]}
    neighbours: [RUS, CHN]
    population: {1992: 2170000, 2002: 2450000, 2010: 2740000, 2022: 3430000}
    gdp: {1992: 1320000000, 2002: 1400000000, 2010: 7190000000, 2022: 17100000000}
    active_military: {1992: 21000, 2002: 9000, 2010: 10000, 2022: 10000}
    democracy: {1992: 0.67, 2002: 0.67, 2010: 0.68, 2022: 0.57}
    stability: {1992: 0.52, 2002: 0.51, 2010: 0.61, 2022: 0.65}
    readiness: 0.21
    opinion: 0.2
    government:
      regime: party
      leader: {en: Punsalmaagiin Ochirbat, ru: Пунсалмаагийн Очирбат}
      born: 1942
      orientation: 0
      elections: {next: 1993-06-06}
    towns:
      erdenet: {name: {en: Erdenet, ru: Эрдэнэт}, at: [104.1, 49.0]}
      darkhan: {name: {en: Darkhan, ru: Дархан}, at: [105.9, 49.5], inhabitants: 84000}
      sainshand: {name: {en: Sainshand, ru: Сайншанд}, at: [110.1, 44.9], inhabitants: 20000}
    front_towns:
      sukhbaatar: {name: {en: Sukhbaatar, ru: Сухэ-Батор}, at: [106.21, 50.23], inhabitants: 23000, terrain: rolling}
      ulaanbaatar: {name: {en: Ulaanbaatar, ru: Улан-Батор}, at: [106.92, 47.92], inhabitants: 840000, terrain: rolling}
      zamyn-uud: {name: {en: Zamyn-Uud, ru: Замын-Ууд}, at: [111.9, 43.72], inhabitants: 15000}
      choir: {name: {en: Choir, ru: Чойр}, at: [108.36, 46.36], inhabitants: 10000, terrain: rolling}
    approaches:
      RUS: [{km: 7, via: [sukhbaatar, darkhan, ulaanbaatar]}]
      CHN: [{km: 4, via: [zamyn-uud, sainshand, choir, ulaanbaatar]}]
    source: "see the head of neighbours.yaml"

  IND:
    name: {en: India, ru: Индия}
    capital: {name: {en: New Delhi, ru: Нью-Дели}, at: [77.21, 28.61]}
    neighbours: [CHN, PAK]
    population: {1992: 903000000, 2002: 1100000000, 2010: 1240000000, 2022: 1430000000}
    gdp: {1992: 288000000000, 2002: 515000000000, 2010: 1680000000000, 2022: 3350000000000}
    active_military: {1992: 1260000, 2002: 1300000, 2010: 1320000, 2022: 1460000}
    democracy: {1992: 0.72, 2002: 0.73, 2010: 0.67, 2022: 0.39}
    stability: {1992: 0.32, 2002: 0.35, 2010: 0.42, 2022: 0.45}
    readiness: 0.29
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Narasimha Rao, ru: Нарасимха Рао}
      born: 1921
      orientation: 0
      elections: {years: 5, term_limit: 0, next: 1996-05-16}
    towns:
      mumbai: {name: {en: Mumbai, ru: Мумбаи}, at: [72.9, 19.1], inhabitants: 13000000, airfield: true}
      srinagar: {name: {en: Srinagar, ru: Сринагар}, at: [74.8, 34.1], restive: true,
        inhabitants: 980000, terrain: rugged, airfield: true}
      amritsar: {name: {en: Amritsar, ru: Амритсар}, at: [74.9, 31.6], inhabitants: 1100000, airfield: true}
      leh: {name: {en: Leh, ru: Лех}, at: [77.6, 34.2], inhabitants: 37000, terrain: rugged, airfield: true}
    front_towns:
      ludhiana: {name: {en: Ludhiana, ru: Лудхияна}, at: [75.85, 30.91], inhabitants: 1500000}
      new-delhi: {name: {en: New Delhi, ru: Нью-Дели}, at: [77.21, 28.61], inhabitants: 11000000}
      tangtse: {name: {en: Tangtse, ru: Тангце}, at: [78.17, 34.03], inhabitants: 1000, terrain: rugged}
      pune: {name: {en: Pune, ru: Пуна}, at: [73.86, 18.52], inhabitants: 3100000, airfield: true}
    approaches:
      PAK: [{km: 30, via: [amritsar, ludhiana, new-delhi]}, {km: 51, via: [srinagar]}]
      CHN: [{km: 51, via: [tangtse, leh]}]
      sea: [{km: 4, via: [mumbai, pune]}]
    source: "see the head of neighbours.yaml"

  PAK:
    name: {en: Pakistan, ru: Пакистан}
    capital: {name: {en: Islamabad, ru: Исламабад}, at: [73.04, 33.72]}
    neighbours: [AFG, CHN, IND, IRN]
    population: {1992: 124000000, 2002: 163000000, 2010: 199000000, 2022: 244000000}
    gdp: {1992: 48900000000, 2002: 97900000000, 2010: 197000000000, 2022: 375000000000}
    active_military: {1992: 580000, 2002: 620000, 2010: 617000, 2022: 652000}
    democracy: {1992: 0.37, 2002: 0.24, 2010: 0.47, 2022: 0.38}
    stability: {1992: 0.49, 2002: 0.52, 2010: 0.25, 2022: 0.43}
    readiness: 0.35
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Nawaz Sharif, ru: Наваз Шариф}
      born: 1949
      orientation: 0.2
      elections: {years: 5, term_limit: 0, next: 1993-10-19}
    towns:
      karachi: {name: {en: Karachi, ru: Карачи}, at: [67.0, 24.9], inhabitants: 12000000, airfield: true}
      lahore: {name: {en: Lahore, ru: Лахор}, at: [74.3, 31.6], inhabitants: 6300000, airfield: true}
      peshawar: {name: {en: Peshawar, ru: Пешавар}, at: [71.6, 34.0], restive: true,
        inhabitants: 1200000, terrain: rolling, airfield: true}
      quetta: {name: {en: Quetta, ru: Кветта}, at: [67.0, 30.2], restive: true,
        inhabitants: 730000, terrain: rugged, airfield: true}
    front_towns:
      gujranwala: {name: {en: Gujranwala, ru: Гуджранвала}, at: [74.19, 32.16], inhabitants: 1400000}
      islamabad: {name: {en: Islamabad, ru: Исламабад}, at: [73.04, 33.72], inhabitants: 1700000, terrain: rugged}
      taftan: {name: {en: Taftan, ru: Тафтан}, at: [61.58, 28.97], inhabitants: 8000, terrain: rolling}
      dalbandin: {name: {en: Dalbandin, ru: Далбандин}, at: [64.41, 28.89], inhabitants: 16000}
      sost: {name: {en: Sost, ru: Сост}, at: [74.82, 36.69], inhabitants: 2000, terrain: rugged}
      gilgit: {name: {en: Gilgit, ru: Гилгит}, at: [74.3, 35.92], inhabitants: 220000, terrain: rugged, airfield: true}
      hyderabad: {name: {en: Hyderabad, ru: Хайдарабад}, at: [68.37, 25.39], inhabitants: 1400000, airfield: true}
    approaches:
      IND: [{km: 22, via: [lahore, gujranwala, islamabad]}]
      AFG: [{km: 49, via: [peshawar, islamabad]}, {km: 67, via: [quetta]}]
      IRN: [{km: 6, via: [taftan, dalbandin, quetta]}]
      CHN: [{km: 25, via: [sost, gilgit]}]
      sea: [{km: 8, via: [karachi, hyderabad]}]
    source: "see the head of neighbours.yaml"

  SYR:
    name: {en: Syria, ru: Сирия}
    capital: {name: {en: Damascus, ru: Дамаск}, at: [36.29, 33.51]}
    neighbours: [TUR, ISR]
    population: {1992: 13400000, 2002: 17500000, 2010: 22500000, 2022: 22500000}
    gdp: {1992: 13300000000, 2002: 20700000000, 2010: 61400000000, 2022: 20000000000}
    active_military: {1992: 408000, 2002: 319000, 2010: 325000, 2022: 169000}
    democracy: {1992: 0.14, 2002: 0.15, 2010: 0.15, 2022: 0.14}
    stability: {1992: 0.55, 2002: 0.56, 2011: 0.61, 2013: 0.24}
    readiness: 0.4
    opinion: 0.2
    government:
      regime: party
      leader: {en: Hafez al-Assad, ru: Хафез Асад}
      born: 1930
      orientation: -0.7
      elections: {years: 7}
    towns:
      aleppo: {name: {en: Aleppo, ru: Алеппо}, at: [37.2, 36.2], restive: true, inhabitants: 2100000, airfield: true}
      homs: {name: {en: Homs, ru: Хомс}, at: [36.7, 34.7], restive: true, inhabitants: 780000, terrain: rolling, airfield: true}
      latakia: {name: {en: Latakia, ru: Латакия}, at: [35.8, 35.5], inhabitants: 710000, airfield: true}
      daraa: {name: {en: Daraa, ru: Деръа}, at: [36.1, 32.6], restive: true, inhabitants: 98000, terrain: rolling}
    front_towns:
      hama: {name: {en: Hama, ru: Хама}, at: [36.76, 35.13], inhabitants: 460000, terrain: rolling}
      damascus: {name: {en: Damascus, ru: Дамаск}, at: [36.29, 33.51], inhabitants: 1600000, terrain: rugged}
      qatana: {name: {en: Qatana, ru: Катана}, at: [36.08, 33.44], inhabitants: 34000, terrain: rugged}
      tartus: {name: {en: Tartus, ru: Тартус}, at: [35.89, 34.89], inhabitants: 120000, terrain: rolling}
    approaches:
      TUR: [{km: 48, via: [aleppo, hama, homs, damascus]}, {km: 45, via: [latakia]}]
      ISR: [{km: 24, via: [qatana, damascus]}, {km: 35, via: [daraa]}]
      sea: [{km: 2, via: [tartus, homs, damascus]}]
    source: "see the head of neighbours.yaml"

  ISR:
    name: {en: Israel, ru: Израиль}
    capital: {name: {en: Jerusalem, ru: Иерусалим}, at: [35.22, 31.77]}
    neighbours: [SYR]
    population: {1992: 5120000, 2002: 6570000, 2010: 7620000, 2022: 9560000}
    gdp: {1992: 79000000000, 2002: 125000000000, 2010: 238000000000, 2022: 525000000000}
    active_military: {1992: 181000, 2002: 161000, 2010: 177000, 2022: 170000}
    democracy: {1992: 0.76, 2002: 0.76, 2010: 0.75, 2022: 0.73}
    stability: {1992: 0.58, 2002: 0.59, 2010: 0.62, 2022: 0.66}
    readiness: 0.45
    opinion: 0.2
    government:
      regime: democracy
      leader: {en: Yitzhak Shamir, ru: Ицхак Шамир}
      born: 1915
      orientation: 0.9
      elections: {term_limit: 0, next: 1992-07-13}
    towns:
      tel-aviv: {name: {en: Tel Aviv, ru: Тель-Авив}, at: [34.8, 32.1], inhabitants: 430000, airfield: true}
      haifa: {name: {en: Haifa, ru: Хайфа}, at: [35.0, 32.8], inhabitants: 290000, terrain: rolling, airfield: true}
      kiryat-shmona: {name: {en: Kiryat Shmona, ru: Кирьят-Шмона}, at: [35.6, 33.2], inhabitants: 23000, terrain: rugged}
    front_towns:
      safed: {name: {en: Safed, ru: Цфат}, at: [35.5, 32.96], inhabitants: 35000, terrain: rugged}
      jerusalem: {name: {en: Jerusalem, ru: Иерусалим}, at: [35.22, 31.77], inhabitants: 970000, terrain: rugged}
    approaches:
      SYR: [{km: 18, via: [kiryat-shmona, safed, haifa]}]
      sea: [{km: 3, via: [tel-aviv, jerusalem]}]
    source: "see the head of neighbours.yaml"

  # Towns that face the neighbours, so that a fight with one has its place.
  RUS:
    towns:
      kaliningrad: {name: {en: Kaliningrad, ru: Калининград}, at: [20.5, 54.7], inhabitants: 480000, airfield: true}
      ulan-ude: {name: {en: Ulan-Ude, ru: Улан-Удэ}, at: [107.6, 51.8], inhabitants: 360000, terrain: rolling, airfield: true}
      pskov: {name: {en: Pskov, ru: Псков}, at: [28.3, 57.8], inhabitants: 210000, airfield: true}
      vyborg: {name: {en: Vyborg, ru: Выборг}, at: [28.7, 60.7], inhabitants: 79000}
      yuzhno-kurilsk: {name: {en: Yuzhno-Kurilsk, ru: Южно-Курильск}, at: [145.9, 44.0], inhabitants: 7000, airfield: true}
    front_towns:
      bagrationovsk: {name: {en: Bagrationovsk, ru: Багратионовск}, at: [20.64, 54.39], inhabitants: 6500}
      gusev: {name: {en: Gusev, ru: Гусев}, at: [22.2, 54.59], inhabitants: 29000}
      chernyakhovsk: {name: {en: Chernyakhovsk, ru: Черняховск}, at: [21.82, 54.63], inhabitants: 45000}
      sovetsk: {name: {en: Sovetsk, ru: Советск}, at: [21.88, 55.08], inhabitants: 43000}
      gvardeysk: {name: {en: Gvardeysk, ru: Гвардейск}, at: [21.07, 54.65], inhabitants: 13000}
      pytalovo: {name: {en: Pytalovo, ru: Пыталово}, at: [27.92, 57.07], inhabitants: 5500}
      ostrov: {name: {en: Ostrov, ru: Остров}, at: [28.35, 57.34], inhabitants: 24000}
      sebezh: {name: {en: Sebezh, ru: Себеж}, at: [28.48, 56.29], inhabitants: 6000}
      velikiye-luki: {name: {en: Velikiye Luki, ru: Великие Луки}, at: [30.55, 56.34], inhabitants: 100000}
      kingisepp: {name: {en: Kingisepp, ru: Кингисепп}, at: [28.61, 59.37], inhabitants: 51000}
      pechory: {name: {en: Pechory, ru: Печоры}, at: [27.61, 57.81], inhabitants: 11000}
      sestroretsk: {name: {en: Sestroretsk, ru: Сестрорецк}, at: [29.96, 60.1], inhabitants: 40000}
      sortavala: {name: {en: Sortavala, ru: Сортавала}, at: [30.71, 61.71], inhabitants: 21000}
      kyakhta: {name: {en: Kyakhta, ru: Кяхта}, at: [106.45, 50.36], inhabitants: 18000, terrain: rolling}
      gusinoozyorsk: {name: {en: Gusinoozyorsk, ru: Гусиноозёрск}, at: [106.5, 51.28], inhabitants: 24000, terrain: rolling}
      golovnino: {name: {en: Golovnino, ru: Головнино}, at: [145.52, 43.74], inhabitants: 100}
    approaches:
      POL: [{km: 2, via: [bagrationovsk, kaliningrad]}, {km: 26, via: [gusev, chernyakhovsk]}]
      LTU: [{km: 2, via: [sovetsk, gvardeysk, kaliningrad]}, {km: 31, via: [gusev, chernyakhovsk]}]
      LVA: [{km: 11, via: [pytalovo, ostrov, pskov]}, {km: 16, via: [sebezh, velikiye-luki]}]
      EST: [{km: 24, via: [kingisepp, gatchina, saint-petersburg]}, {km: 1, via: [pechory, pskov]}]
      FIN: [{km: 26, via: [vyborg, sestroretsk, saint-petersburg]}, {km: 33, via: [sortavala]}]
      MNG: [{km: 4, via: [kyakhta, gusinoozyorsk, ulan-ude]}]
      JPN: [{km: 1, via: [golovnino, yuzhno-kurilsk]}]
  CHN:
    towns:
      erenhot: {name: {en: Erenhot, ru: Эрэн-Хото}, at: [112.0, 43.7], inhabitants: 16000, airfield: true}
      shiquanhe: {name: {en: Shiquanhe, ru: Шицюаньхэ}, at: [80.1, 32.5], inhabitants: 20000, terrain: rugged, airfield: true}
    front_towns:
      zhangjiakou: {name: {en: Zhangjiakou, ru: Чжанцзякоу}, at: [114.87, 40.78],
        inhabitants: 690000, terrain: rugged, airfield: true}
    approaches:
      MNG: [{km: 5, via: [erenhot, zhangjiakou, beijing]}]
      IND: [{km: 52, via: [shiquanhe]}]
      PAK: [{km: 87, via: [tashkurgan, kashgar]}]
  TUR:
    towns:
      gaziantep: {name: {en: Gaziantep, ru: Газиантеп}, at: [37.4, 37.1], inhabitants: 1800000, terrain: rolling, airfield: true}
    front_towns:
      kilis: {name: {en: Kilis, ru: Килис}, at: [37.12, 36.72], inhabitants: 110000, terrain: rolling}
    approaches:
      SYR: [{km: 8, via: [kilis, gaziantep]}]
  BLR:
    front_towns:
      oshmyany: {name: {en: Oshmyany, ru: Ошмяны}, at: [25.94, 54.42], inhabitants: 17000}
      molodechno: {name: {en: Molodechno, ru: Молодечно}, at: [26.85, 54.32], inhabitants: 100000}
      braslav: {name: {en: Braslav, ru: Браслав}, at: [27.04, 55.64], inhabitants: 9500}
      glubokoye: {name: {en: Glubokoye, ru: Глубокое}, at: [27.69, 55.14], inhabitants: 22000}
      verkhnedvinsk: {name: {en: Verkhnedvinsk, ru: Верхнедвинск}, at: [27.94, 55.78], inhabitants: 7000}
      polotsk: {name: {en: Polotsk, ru: Полоцк}, at: [28.79, 55.49], inhabitants: 82000}
    approaches:
      LTU: [{km: 19, via: [oshmyany, molodechno, minsk]}, {km: 32, via: [lida, baranovichi]}]
      LVA: [{km: 15, via: [braslav, glubokoye, minsk]}, {km: 22, via: [verkhnedvinsk, polotsk]}]
  UKR:
    front_towns:
      yavoriv: {name: {en: Yavoriv, ru: Яворов}, at: [23.38, 49.94], inhabitants: 13000}
      chernivtsi: {name: {en: Chernivtsi, ru: Черновцы}, at: [25.93, 48.29],
        inhabitants: 270000, terrain: rolling, airfield: true}
      ivano-frankivsk: {name: {en: Ivano-Frankivsk, ru: Ивано-Франковск}, at: [24.71, 48.92], inhabitants: 240000, airfield: true}
    approaches:
      POL: [{km: 16, via: [yavoriv, lviv]}, {km: 56, via: [kovel, lutsk]}]
      ROU: [{km: 29, via: [chernivtsi, ivano-frankivsk, lviv]}]
  MDA:
    front_towns:
      ungheni: {name: {en: Ungheni, ru: Унгены}, at: [27.8, 47.21], inhabitants: 34000}
    approaches:
      ROU: [{km: 1, via: [ungheni, chisinau]}]
  AFG:
    front_towns:
      jalalabad: {name: {en: Jalalabad, ru: Джелалабад}, at: [70.45, 34.43],
        inhabitants: 270000, terrain: rolling, airfield: true}
    approaches:
      PAK: [{km: 48, via: [jalalabad, kabul]}, {km: 6, via: [spin-boldak, kandahar]}]
  IRN:
    front_towns:
      mirjaveh: {name: {en: Mirjaveh, ru: Мирджаве}, at: [61.45, 29.01], inhabitants: 9000, terrain: rugged}
    approaches:
      PAK: [{km: 3, via: [mirjaveh, zahedan]}]

# With Russia, the United States and China, affinity is the share of votes cast alike in the UN less 0.6, limited to 0.3 either
# way, plus the ties that the source names. Other pairs are judgements on the same scale. Pairs that are not listed stand at 0.
pairs:

  POL-RUS:
    affinity: {1992: -0.04, 2002: -0.11, 2014: -0.20, 2016: -0.55, 2022: -0.58}
    source: "UN; fear of Russia -0.3, and after Crimea -0.35 more"
  POL-USA:
    affinity: {1992: 0.22, 2002: 0.49, 2010: 0.57, 2022: 0.70}
    dependence: {1992: 0.1, 2004: 0.35}
    source: "UN; NATO +0.35; American arms, troops and aid +0.25 to +0.35"
  POL-CHN: {affinity: {1992: 0.07, 2002: 0.08, 2010: 0.07, 2022: 0.03}, source: "UN"}
  POL-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  POL-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  POL-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  POL-TUR: {affinity: {1992: 0.10, 2004: 0.35}, source: "NATO"}
  POL-UKR: {affinity: {1992: 0.25, 2014: 0.35, 2016: 0.50}, source: "support for its independence"}
  POL-BLR: {affinity: {1992: 0.10, 2002: -0.15, 2020: -0.15, 2021: -0.50}, source: "sanctions on its government"}
  POL-GEO: {affinity: {1992: 0.10, 2008: 0.30}, source: "support for its independence"}

  LTU-RUS:
    affinity: {1992: -0.15, 2002: -0.22, 2014: -0.29, 2016: -0.65, 2022: -0.68}
    source: "UN; fear of Russia -0.4, and after Crimea -0.35 more"
  LTU-USA:
    affinity: {1992: 0.20, 2002: 0.49, 2010: 0.57, 2022: 0.69}
    dependence: {1992: 0.1, 2004: 0.35}
    source: "UN; NATO +0.35; American arms, troops and aid +0.25 to +0.35"
  LTU-CHN: {affinity: {1992: 0.09, 2002: 0.07, 2010: 0.07, 2022: 0.03}, source: "UN"}
  LTU-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LTU-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LTU-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LTU-TUR: {affinity: {1992: 0.10, 2004: 0.35}, source: "NATO"}
  LTU-UKR: {affinity: {1992: 0.25, 2014: 0.35, 2016: 0.50}, source: "support for its independence"}
  LTU-BLR: {affinity: {1992: 0.10, 2002: -0.15, 2020: -0.15, 2021: -0.50}, source: "sanctions on its government"}
  LTU-GEO: {affinity: {1992: 0.10, 2008: 0.30}, source: "support for its independence"}

  LVA-RUS:
    affinity: {1992: -0.15, 2002: -0.22, 2014: -0.29, 2016: -0.65, 2022: -0.67}
    source: "UN; fear of Russia -0.4, and after Crimea -0.35 more"
  LVA-USA:
    affinity: {1992: 0.21, 2002: 0.50, 2010: 0.57, 2022: 0.69}
    dependence: {1992: 0.1, 2004: 0.35}
    source: "UN; NATO +0.35; American arms, troops and aid +0.25 to +0.35"
  LVA-CHN: {affinity: {1992: 0.08, 2002: 0.07, 2010: 0.07, 2022: 0.04}, source: "UN"}
  LVA-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LVA-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LVA-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  LVA-TUR: {affinity: {1992: 0.10, 2004: 0.35}, source: "NATO"}
  LVA-UKR: {affinity: {1992: 0.25, 2014: 0.35, 2016: 0.50}, source: "support for its independence"}
  LVA-BLR: {affinity: {1992: 0.10, 2002: -0.15, 2020: -0.15, 2021: -0.50}, source: "sanctions on its government"}
  LVA-GEO: {affinity: {1992: 0.10, 2008: 0.30}, source: "support for its independence"}

  EST-RUS:
    affinity: {1992: -0.17, 2002: -0.22, 2014: -0.29, 2016: -0.65, 2022: -0.67}
    source: "UN; fear of Russia -0.4, and after Crimea -0.35 more"
  EST-USA:
    affinity: {1992: 0.20, 2002: 0.50, 2010: 0.57, 2022: 0.69}
    dependence: {1992: 0.1, 2004: 0.35}
    source: "UN; NATO +0.35; American arms, troops and aid +0.25 to +0.35"
  EST-CHN: {affinity: {1992: 0.08, 2002: 0.07, 2010: 0.08, 2022: 0.05}, source: "UN"}
  EST-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  EST-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  EST-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  EST-TUR: {affinity: {1992: 0.10, 2004: 0.35}, source: "NATO"}
  EST-UKR: {affinity: {1992: 0.25, 2014: 0.35, 2016: 0.50}, source: "support for its independence"}
  EST-BLR: {affinity: {1992: 0.10, 2002: -0.10, 2020: -0.10, 2021: -0.35}, source: "sanctions on its government"}
  EST-GEO: {affinity: {1992: 0.10, 2008: 0.30}, source: "support for its independence"}

  FIN-RUS: {affinity: {1992: 0.26, 2002: 0.17, 2014: 0.10, 2016: -0.16, 2022: -0.21}, source: "UN; sanctions after Crimea -0.25"}
  FIN-USA:
    affinity: {1992: 0.08, 2002: 0.13, 2010: 0.15, 2022: 0.33}
    dependence: 0.1
    source: "UN; partner of NATO +0.1 to +0.4"
  FIN-CHN: {affinity: {1992: 0.06, 2002: 0.08, 2010: 0.09, 2022: 0.04}, source: "UN"}
  FIN-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union"}
  FIN-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union"}
  FIN-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union"}
  FIN-TUR: {affinity: 0.1, source: "votes in the UN"}
  FIN-UKR: {affinity: {1992: 0.10, 2014: 0.20, 2016: 0.50}, source: "support for its independence"}
  FIN-BLR: {affinity: {1992: 0.10, 2002: -0.10, 2020: -0.10, 2021: -0.35}, source: "sanctions on its government"}

  ROU-RUS:
    affinity: {1992: 0.06, 2002: -0.02, 2014: -0.09, 2016: -0.45, 2022: -0.47}
    source: "UN; fear of Russia -0.2, and after Crimea -0.35 more"
  ROU-USA:
    affinity: {1992: 0.24, 2002: 0.48, 2010: 0.56, 2022: 0.69}
    dependence: {1992: 0.1, 2004: 0.35}
    source: "UN; NATO +0.35; American arms, troops and aid +0.25 to +0.35"
  ROU-CHN: {affinity: {1992: 0.06, 2002: 0.08, 2010: 0.09, 2022: 0.04}, source: "UN"}
  ROU-GBR: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  ROU-FRA: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  ROU-DEU: {affinity: {1992: 0.30, 2004: 0.55}, source: "the European Union and NATO"}
  ROU-TUR: {affinity: {1992: 0.10, 2004: 0.35}, source: "NATO"}
  ROU-UKR: {affinity: {1992: 0.10, 2014: 0.20, 2016: 0.50}, source: "support for its independence"}
  ROU-BLR: {affinity: {1992: 0.10, 2002: -0.10, 2020: -0.10, 2021: -0.35}, source: "sanctions on its government"}
  ROU-GEO: {affinity: {1992: 0.10, 2008: 0.30}, source: "support for its independence"}

  POL-LTU: {affinity: 0.55, source: "NATO and the European Union"}
  POL-LVA: {affinity: 0.5, source: "NATO and the European Union"}
  POL-EST: {affinity: 0.5, source: "NATO and the European Union"}
  POL-ROU: {affinity: 0.5, source: "NATO and the European Union"}
  POL-FIN: {affinity: 0.4, source: "the European Union"}
  LTU-LVA: {affinity: 0.75, source: "the Baltic Assembly"}
  LTU-EST: {affinity: 0.75, source: "the Baltic Assembly"}
  LVA-EST: {affinity: 0.75, source: "the Baltic Assembly"}
  FIN-EST: {affinity: 0.7, source: "close ties"}
  FIN-LVA: {affinity: 0.45, source: "the European Union"}
  FIN-LTU: {affinity: 0.45, source: "the European Union"}
  ROU-MDA: {affinity: 0.5, source: "a common language"}

  JPN-RUS:
    affinity: {1992: -0.04, 2002: -0.11, 2014: -0.20, 2016: -0.32, 2022: -0.36}
    source: "UN; the Kuril Islands -0.3; sanctions after Crimea -0.1"
  JPN-USA:
    affinity: {1992: 0.64, 2002: 0.61, 2010: 0.63, 2022: 0.60}
    dependence: 0.45
    source: "UN; the security treaty and bases +0.7"
  JPN-CHN:
    affinity: {1992: 0.09, 2002: -0.32, 2010: -0.31, 2022: -0.47}
    source: "UN; rivalry from 1996 -0.45; the Senkaku Islands -0.1"
  JPN-GBR: {affinity: 0.4, source: "the Group of Seven"}
  JPN-FRA: {affinity: 0.4, source: "the Group of Seven"}
  JPN-DEU: {affinity: 0.4, source: "the Group of Seven"}
  JPN-IND: {affinity: {1992: 0.10, 2016: 0.35}, source: "a strategic partnership"}

  MNG-RUS:
    affinity: {1992: 0.35, 2002: 0.42, 2010: 0.45, 2022: 0.34}
    dependence: 0.35
    source: "UN; the friendship treaty of 1993 +0.2"
  MNG-USA: {affinity: {1992: 0.16, 2002: 0.05, 2010: 0.03, 2022: 0.00}, source: "UN; aid and joint exercises +0.3"}
  MNG-CHN:
    affinity: {1992: 0.13, 2002: 0.22, 2010: 0.25, 2022: 0.18}
    dependence: {1992: 0.2, 2010: 0.55}
    source: "UN; fear of its size -0.05"

  IND-RUS:
    affinity: {1992: 0.35, 2002: 0.49, 2010: 0.49, 2022: 0.47}
    dependence: 0.15
    source: "UN; the friendship treaty and arms +0.3"
  IND-USA: {affinity: {1992: -0.20, 2002: -0.03, 2010: 0.18, 2022: 0.25}, source: "UN; a partnership since 2005 +0.1 to +0.55"}
  IND-CHN:
    affinity: {1992: -0.25, 2002: -0.34, 2010: -0.30, 2022: -0.46}
    source: "UN; rivalry -0.45; the border -0.1, and -0.25 after the clash of 2020"
  IND-PAK: {affinity: -0.7, source: "rivalry; Kashmir"}
  IND-ARM: {affinity: {1992: 0.10, 2020: 0.15, 2022: 0.30}, source: "arms sales"}
  IND-TJK: {affinity: 0.25, source: "the airfields at Farkhor and Ayni"}
  IND-IRN: {affinity: 0.2, source: "oil and the port of Chabahar"}
  IND-ISR: {affinity: {1992: 0.05, 2010: 0.35}, source: "arms sales"}

  PAK-RUS:
    affinity: {1992: -0.24, 2002: -0.05, 2010: 0.07, 2022: 0.12}
    source: "UN; the Afghan war and Moscow's ties to India -0.3 to -0.05"
  PAK-USA:
    affinity: {1992: 0.00, 2002: 0.25, 2010: 0.21, 2022: 0.00}
    dependence: 0.15
    source: "UN; aid +0.3, and +0.55 after 2001"
  PAK-CHN:
    affinity: {1992: 0.75, 2002: 0.75, 2010: 0.74, 2022: 0.72}
    dependence: {1992: 0.15, 2022: 0.35}
    source: "UN; arms, loans and a common rival +0.45"
  PAK-AFG:
    affinity: {1992: 0.00, 1997: 0.40, 2001: 0.40, 2002: -0.30}
    source: "rivalry, except under the first Taliban government"
  PAK-TUR: {affinity: 0.5, source: "military cooperation"}
  PAK-AZE: {affinity: 0.5, source: "support over Karabakh"}
  PAK-ARM: {affinity: -0.3, source: "it does not recognise Armenia"}
  PAK-ISR: {affinity: -0.35, source: "it does not recognise Israel"}

  SYR-RUS:
    affinity: {1992: 0.28, 2002: 0.44, 2010: 0.54, 2022: 0.80}
    dependence: {1992: 0.15, 2011: 0.2, 2016: 0.6}
    source: "UN; the treaty of 1980 and Tartus +0.25; the intervention of 2015 +0.35"
  SYR-USA: {affinity: {1992: -0.30, 2002: -0.40, 2010: -0.50, 2022: -0.80}, source: "UN; sanctions, down to -0.5"}
  SYR-CHN: {affinity: {1992: 0.30, 2002: 0.30, 2010: 0.30, 2022: 0.30}, source: "UN"}
  SYR-TUR: {affinity: {1992: -0.45, 1999: -0.45, 2005: 0.20, 2011: 0.20, 2012: -0.65}, source: "rivalry to 2004 and from 2011"}
  SYR-ISR: {affinity: -0.85, source: "rivalry; the Golan Heights"}
  SYR-IRN: {affinity: 0.7, dependence: {1992: 0.1, 2011: 0.15, 2014: 0.4}, source: "an alliance since 1980"}
  SYR-ARM: {affinity: 0.3, source: "the Armenians of Syria"}

  ISR-RUS:
    affinity: {1992: 0.10, 2002: 0.09, 2010: 0.10, 2022: 0.04}
    source: "UN; contacts between the governments, up to +0.3"
  ISR-USA: {affinity: {1992: 0.74, 2002: 0.80, 2010: 0.81, 2022: 0.85}, dependence: 0.45, source: "UN; aid and arms +0.55"}
  ISR-CHN: {affinity: {1992: 0.01, 2002: -0.03, 2010: -0.02, 2022: -0.05}, source: "UN; trade +0.25"}
  ISR-IRN: {affinity: -0.85, source: "rivalry"}
  ISR-TUR: {affinity: {1992: 0.20, 1997: 0.45, 2008: 0.40, 2011: -0.20}, source: "military cooperation until 2010"}
  ISR-AZE: {affinity: {1992: 0.10, 2010: 0.40}, source: "arms and oil"}
  ISR-DEU: {affinity: 0.5, source: "arms and aid"}

# Coded by the rule of CODING.md, from background.
disputes:
  kuril-islands:
    {between: [JPN, RUS], over: {en: the Kuril Islands, ru: Курильские острова}, claim: land,
     delimited: false, severity: 0.5, tension: 0.2}
  senkaku-islands:
    {between: [CHN, JPN], over: {en: the Senkaku Islands, ru: острова Сенкаку}, claim: border,
     delimited: false, severity: 0.5, rivals: true}
  himalayan-border:
    {between: [CHN, IND], over: {en: the Himalayan border, ru: граница в Гималаях}, claim: land,
     delimited: false, severity: 2, rivals: true}
  kashmir:
    {between: [PAK, IND], over: {en: Kashmir, ru: Кашмир}, claim: land,
     delimited: false, severity: 4, tension: 0.6, rivals: true}
  durand-line:
    {between: [AFG, PAK], over: {en: the Durand Line, ru: линия Дюранда}, claim: land,
     delimited: false, severity: 2, rivals: true}
  golan-heights:
    {between: [SYR, ISR], over: {en: the Golan Heights, ru: Голанские высоты}, claim: land,
     delimited: false, severity: 2, rivals: true}
  petseri:
    {between: [EST, RUS], over: {en: Petseri and Ivangorod, ru: Печоры и Ивангород}, claim: land, since: 1991-12-25,
     delimited: false, severity: 1.08}
  abrene:
    {between: [LVA, RUS], over: {en: Abrene, ru: Пыталово}, claim: land, since: 1992-01-22, until: 2007-12-18,
     delimited: false, severity: 0.54}
  snake-island:
    {between: [ROU, UKR], over: {en: the waters around Snake Island, ru: воды у острова Змеиный}, claim: border,
     since: 1991-12-25, until: 2009-02-03, severity: 0.54}
  hatay:
    {between: [SYR, TUR], over: {en: Hatay, ru: Хатай}, claim: land, severity: 2}

organisations:
  UN:
    members: {POL: {}, FIN: {}, ROU: {}, JPN: {}, MNG: {}, IND: {}, PAK: {}, SYR: {}, ISR: {}}
  US_JAPAN:
    name: {en: Alliance of the United States and Japan, ru: Союз США и Японии}
    short: {en: the US-Japan alliance, ru: союз США и Японии}
    leading: USA
    in_force: 1960-06-23
    credibility: 0.85
    cohesion: 0.75
    interoperability: 0.7
    air_defence: 0.7
    habits: {appeal: 2.8, help: 2.5}
    members: {USA: {dues_share: 0.5}, JPN: {dues_share: 0.5}}
    charter:
      articles: {consultation: Security Treaty 4, attack: Security Treaty 5, exit: Security Treaty 10}
      ladder: [consultation, statement, aid, defence]
      in_case_of: {attack: defence, otherwise: aid}
      needs: request
      exit_months: 12
      days: 2
    source: "the treaty of 1960, with the habits and credibility of NATO. Unlike the treaty, it also binds Japan"

bases:
  us-forces-japan: {name: {en: US Forces Japan, ru: Войска США в Японии}, host: JPN, holder: USA, since: 1960-06-23,
                    at: [139.3, 35.7], personnel: 45000, combat: 0.4}
  orzysz: {name: {en: Orzysz, ru: Ожиш}, host: POL, holder: USA, since: 2017-04-13, at: [21.9, 53.8], personnel: 4000}
  rukla: {name: {en: Rukla, ru: Рукла}, host: LTU, holder: DEU, since: 2017-02-07, at: [24.4, 55.1], personnel: 1000}
  tapa: {name: {en: Tapa, ru: Тапа}, host: EST, holder: GBR, since: 2017-04-20, at: [26.0, 59.3], personnel: 900}
  hmeimim: {name: {en: Hmeimim, ru: Хмеймим}, host: SYR, holder: RUS, since: 2015-09-30, at: [35.9, 35.4], personnel: 4000,
            combat: 0.4}

events:
  # If Russia does not seize Crimea, these relations do not sour.
  crimea_2014:
    explains: {affinity: [[POL, RUS], [LTU, RUS], [LVA, RUS], [EST, RUS], [FIN, RUS], [ROU, RUS], [JPN, RUS]]}

  ltu_joins_un: {at: 1991-09-17, do: [{join: {organisation: UN, state: LTU}}]}
  lva_joins_un: {at: 1991-09-17, do: [{join: {organisation: UN, state: LVA}}]}
  est_joins_un: {at: 1991-09-17, do: [{join: {organisation: UN, state: EST}}]}
  pol_joins_nato:
    {at: 1999-03-12, if: "on_course(POL) and not member(POL, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: POL}}]}
  ltu_joins_nato:
    {at: 2004-03-29, if: "on_course(LTU) and not member(LTU, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: LTU}}]}
  lva_joins_nato:
    {at: 2004-03-29, if: "on_course(LVA) and not member(LVA, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: LVA}}]}
  est_joins_nato:
    {at: 2004-03-29, if: "on_course(EST) and not member(EST, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: EST}}]}
  rou_joins_nato:
    {at: 2004-03-29, if: "on_course(ROU) and not member(ROU, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: ROU}}]}
  fin_joins_nato:
    {at: 2023-04-04, if: "on_course(FIN) and not member(FIN, CSTO) and members(NATO) >= 2",
     do: [{join: {organisation: NATO, state: FIN}}]}

  # NATO's battle groups go only to its members.
  no_orzysz: {at: 2017-01-01, if: "not member(POL, NATO)", do: [{base: {base: orzysz, state: close}}]}
  no_rukla: {at: 2017-01-01, if: "not member(LTU, NATO)", do: [{base: {base: rukla, state: close}}]}
  no_tapa: {at: 2017-01-01, if: "not member(EST, NATO)", do: [{base: {base: tapa, state: close}}]}

  kwasniewski_1995:
    {at: 1995-12-23, occurs: conditioned,
     do: [{leader: {state: POL, born: 1954, name: {en: Aleksander Kwasniewski, ru: Александр Квасьневский}}}]}
  kaczynski_2005:
    {at: 2005-12-23, occurs: conditioned,
     do: [{leader: {state: POL, born: 1949, name: {en: Lech Kaczynski, ru: Лех Качиньский}}}]}
  komorowski_2010:
    {at: 2010-04-10, occurs: conditioned,
     do: [{leader: {state: POL, born: 1952, name: {en: Bronislaw Komorowski, ru: Бронислав Коморовский}}}]}
  duda_2015:
    {at: 2015-08-06, occurs: conditioned,
     do: [{leader: {state: POL, born: 1972, name: {en: Andrzej Duda, ru: Анджей Дуда}}}]}
  nawrocki_2025:
    {at: 2025-08-06, occurs: conditioned,
     do: [{leader: {state: POL, born: 1983, name: {en: Karol Nawrocki, ru: Кароль Навроцкий}}}]}

  brazauskas_1992:
    {at: 1992-11-25, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1932, name: {en: Algirdas Brazauskas, ru: Альгирдас Бразаускас}}}]}
  adamkus_1998:
    {at: 1998-02-26, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1926, name: {en: Valdas Adamkus, ru: Валдас Адамкус}}}]}
  paksas_2003:
    {at: 2003-02-26, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1956, name: {en: Rolandas Paksas, ru: Роландас Паксас}}}]}
  adamkus_2004:
    {at: 2004-07-12, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1926, name: {en: Valdas Adamkus, ru: Валдас Адамкус}}}]}
  grybauskaite_2009:
    {at: 2009-07-12, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1956, name: {en: Dalia Grybauskaite, ru: Даля Грибаускайте}}}]}
  nauseda_2019:
    {at: 2019-07-12, occurs: conditioned,
     do: [{leader: {state: LTU, born: 1964, name: {en: Gitanas Nauseda, ru: Гитанас Науседа}}}]}

  ulmanis_1993:
    {at: 1993-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1939, name: {en: Guntis Ulmanis, ru: Гунтис Улманис}}}]}
  vike_freiberga_1999:
    {at: 1999-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1937, name: {en: Vaira Vike-Freiberga, ru: Вайра Вике-Фрейберга}}}]}
  zatlers_2007:
    {at: 2007-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1955, name: {en: Valdis Zatlers, ru: Валдис Затлерс}}}]}
  berzins_2011:
    {at: 2011-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1944, name: {en: Andris Berzins, ru: Андрис Берзиньш}}}]}
  vejonis_2015:
    {at: 2015-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1966, name: {en: Raimonds Vejonis, ru: Раймонд Вейонис}}}]}
  levits_2019:
    {at: 2019-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1955, name: {en: Egils Levits, ru: Эгилс Левитс}}}]}
  rinkevics_2023:
    {at: 2023-07-08, occurs: conditioned,
     do: [{leader: {state: LVA, born: 1973, name: {en: Edgars Rinkevics, ru: Эдгар Ринкевич}}}]}

  meri_1992:
    {at: 1992-10-06, occurs: conditioned,
     do: [{leader: {state: EST, born: 1929, name: {en: Lennart Meri, ru: Леннарт Мери}}}]}
  ruutel_2001:
    {at: 2001-10-08, occurs: conditioned,
     do: [{leader: {state: EST, born: 1928, name: {en: Arnold Ruutel, ru: Арнольд Рюйтель}}}]}
  ilves_2006:
    {at: 2006-10-09, occurs: conditioned,
     do: [{leader: {state: EST, born: 1953, name: {en: Toomas Hendrik Ilves, ru: Тоомас Хендрик Ильвес}}}]}
  kaljulaid_2016:
    {at: 2016-10-10, occurs: conditioned,
     do: [{leader: {state: EST, born: 1969, name: {en: Kersti Kaljulaid, ru: Керсти Кальюлайд}}}]}
  karis_2021:
    {at: 2021-10-11, occurs: conditioned,
     do: [{leader: {state: EST, born: 1958, name: {en: Alar Karis, ru: Алар Карис}}}]}

  ahtisaari_1994:
    {at: 1994-03-01, occurs: conditioned,
     do: [{leader: {state: FIN, born: 1937, name: {en: Martti Ahtisaari, ru: Мартти Ахтисаари}}}]}
  halonen_2000:
    {at: 2000-03-01, occurs: conditioned,
     do: [{leader: {state: FIN, born: 1943, name: {en: Tarja Halonen, ru: Тарья Халонен}}}]}
  niinisto_2012:
    {at: 2012-03-01, occurs: conditioned,
     do: [{leader: {state: FIN, born: 1948, name: {en: Sauli Niinisto, ru: Саули Ниинистё}}}]}
  stubb_2024:
    {at: 2024-03-01, occurs: conditioned,
     do: [{leader: {state: FIN, born: 1968, name: {en: Alexander Stubb, ru: Александр Стубб}}}]}

  constantinescu_1996:
    {at: 1996-11-29, occurs: conditioned,
     do: [{leader: {state: ROU, born: 1939, name: {en: Emil Constantinescu, ru: Эмиль Константинеску}}}]}
  iliescu_2000:
    {at: 2000-12-20, occurs: conditioned,
     do: [{leader: {state: ROU, born: 1930, name: {en: Ion Iliescu, ru: Ион Илиеску}}}]}
  basescu_2004:
    {at: 2004-12-20, occurs: conditioned,
     do: [{leader: {state: ROU, born: 1951, name: {en: Traian Basescu, ru: Траян Бэсеску}}}]}
  iohannis_2014:
    {at: 2014-12-21, occurs: conditioned,
     do: [{leader: {state: ROU, born: 1959, name: {en: Klaus Iohannis, ru: Клаус Йоханнис}}}]}
  dan_2025:
    {at: 2025-05-26, occurs: conditioned,
     do: [{leader: {state: ROU, born: 1969, name: {en: Nicusor Dan, ru: Никушор Дан}}}]}

  miyazawa_1991:
    {at: 1991-11-05, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1919, name: {en: Kiichi Miyazawa, ru: Киити Миядзава}}}]}
  hosokawa_1993:
    {at: 1993-08-09, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1938, name: {en: Morihiro Hosokawa, ru: Морихиро Хосокава}}}]}
  hata_1994:
    {at: 1994-04-28, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1935, name: {en: Tsutomu Hata, ru: Цутому Хата}}}]}
  murayama_1994:
    {at: 1994-06-30, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1924, name: {en: Tomiichi Murayama, ru: Томиити Мураяма}}}]}
  hashimoto_1996:
    {at: 1996-01-11, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1937, name: {en: Ryutaro Hashimoto, ru: Рютаро Хасимото}}}]}
  obuchi_1998:
    {at: 1998-07-30, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1937, name: {en: Keizo Obuchi, ru: Кэйдзо Обути}}}]}
  mori_2000:
    {at: 2000-04-05, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1937, name: {en: Yoshiro Mori, ru: Ёсиро Мори}}}]}
  koizumi_2001:
    {at: 2001-04-26, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1942, name: {en: Junichiro Koizumi, ru: Дзюнъитиро Коидзуми}}}]}
  abe_2006:
    {at: 2006-09-26, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1954, name: {en: Shinzo Abe, ru: Синдзо Абэ}}}]}
  fukuda_2007:
    {at: 2007-09-26, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1936, name: {en: Yasuo Fukuda, ru: Ясуо Фукуда}}}]}
  aso_2008:
    {at: 2008-09-24, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1940, name: {en: Taro Aso, ru: Таро Асо}}}]}
  hatoyama_2009:
    {at: 2009-09-16, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1947, name: {en: Yukio Hatoyama, ru: Юкио Хатояма}}}]}
  kan_2010:
    {at: 2010-06-08, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1946, name: {en: Naoto Kan, ru: Наото Кан}}}]}
  noda_2011:
    {at: 2011-09-02, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1957, name: {en: Yoshihiko Noda, ru: Ёсихико Нода}}}]}
  abe_2012:
    {at: 2012-12-26, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1954, name: {en: Shinzo Abe, ru: Синдзо Абэ}}}]}
  suga_2020:
    {at: 2020-09-16, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1948, name: {en: Yoshihide Suga, ru: Ёсихидэ Суга}}}]}
  kishida_2021:
    {at: 2021-10-04, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1957, name: {en: Fumio Kishida, ru: Фумио Кисида}}}]}
  ishiba_2024:
    {at: 2024-10-01, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1957, name: {en: Shigeru Ishiba, ru: Сигэру Исиба}}}]}
  takaichi_2025:
    {at: 2025-10-21, occurs: conditioned,
     do: [{leader: {state: JPN, born: 1961, name: {en: Sanae Takaichi, ru: Санаэ Такаити}}}]}

  bagabandi_1997:
    {at: 1997-06-20, occurs: conditioned,
     do: [{leader: {state: MNG, born: 1950, regime: democracy, name: {en: Natsagiin Bagabandi, ru: Нацагийн Багабанди}}}]}
  enkhbayar_2005:
    {at: 2005-06-24, occurs: conditioned,
     do: [{leader: {state: MNG, born: 1958, name: {en: Nambaryn Enkhbayar, ru: Намбарын Энхбаяр}}}]}
  elbegdorj_2009:
    {at: 2009-06-18, occurs: conditioned,
     do: [{leader: {state: MNG, born: 1963, name: {en: Tsakhiagiin Elbegdorj, ru: Цахиагийн Элбэгдорж}}}]}
  battulga_2017:
    {at: 2017-07-10, occurs: conditioned,
     do: [{leader: {state: MNG, born: 1963, name: {en: Khaltmaagiin Battulga, ru: Халтмаагийн Баттулга}}}]}
  khurelsukh_2021:
    {at: 2021-06-25, occurs: conditioned,
     do: [{leader: {state: MNG, born: 1968, name: {en: Ukhnaagiin Khurelsukh, ru: Ухнаагийн Хурэлсух}}}]}

  gowda_1996:
    {at: 1996-06-01, occurs: conditioned,
     do: [{leader: {state: IND, born: 1933, name: {en: Deve Gowda, ru: Деве Говда}}}]}
  gujral_1997:
    {at: 1997-04-21, occurs: conditioned,
     do: [{leader: {state: IND, born: 1919, name: {en: Inder Kumar Gujral, ru: Индер Кумар Гуджрал}}}]}
  vajpayee_1998:
    {at: 1998-03-19, occurs: conditioned,
     do: [{leader: {state: IND, born: 1924, name: {en: Atal Bihari Vajpayee, ru: Атал Бихари Ваджпаи}}}]}
  singh_2004:
    {at: 2004-05-22, occurs: conditioned,
     do: [{leader: {state: IND, born: 1932, name: {en: Manmohan Singh, ru: Манмохан Сингх}}}]}
  modi_2014:
    {at: 2014-05-26, occurs: conditioned,
     do: [{leader: {state: IND, born: 1950, name: {en: Narendra Modi, ru: Нарендра Моди}}}]}

  bhutto_1993:
    {at: 1993-10-19, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1953, name: {en: Benazir Bhutto, ru: Беназир Бхутто}}}]}
  sharif_1997:
    {at: 1997-02-17, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1949, name: {en: Nawaz Sharif, ru: Наваз Шариф}}}]}
  musharraf_1999:
    {at: 1999-10-12, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1943, regime: military, name: {en: Pervez Musharraf, ru: Первез Мушарраф}}}]}
  zardari_2008:
    {at: 2008-09-09, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1955, regime: democracy, name: {en: Asif Ali Zardari, ru: Асиф Али Зардари}}}]}
  sharif_2013:
    {at: 2013-06-05, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1949, name: {en: Nawaz Sharif, ru: Наваз Шариф}}}]}
  abbasi_2017:
    {at: 2017-08-01, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1958, name: {en: Shahid Khaqan Abbasi, ru: Шахид Хакан Аббаси}}}]}
  khan_2018:
    {at: 2018-08-18, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1952, name: {en: Imran Khan, ru: Имран Хан}}}]}
  sharif_2022:
    {at: 2022-04-11, occurs: conditioned,
     do: [{leader: {state: PAK, born: 1951, name: {en: Shehbaz Sharif, ru: Шахбаз Шариф}}}]}

  assad_2000:
    {at: 2000-07-17, occurs: conditioned,
     do: [{leader: {state: SYR, born: 1965, name: {en: Bashar al-Assad, ru: Башар Асад}}}]}
  sharaa_2024:
    {at: 2024-12-08, occurs: conditioned,
     do: [{leader: {state: SYR, born: 1982, regime: interim, name: {en: Ahmed al-Sharaa, ru: Ахмед аш-Шараа}}}]}

  rabin_1992:
    {at: 1992-07-13, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1922, name: {en: Yitzhak Rabin, ru: Ицхак Рабин}}}]}
  peres_1995:
    {at: 1995-11-04, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1923, name: {en: Shimon Peres, ru: Шимон Перес}}}]}
  netanyahu_1996:
    {at: 1996-06-18, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1949, name: {en: Benjamin Netanyahu, ru: Биньямин Нетаньяху}}}]}
  barak_1999:
    {at: 1999-07-06, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1942, name: {en: Ehud Barak, ru: Эхуд Барак}}}]}
  sharon_2001:
    {at: 2001-03-07, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1928, name: {en: Ariel Sharon, ru: Ариэль Шарон}}}]}
  olmert_2006:
    {at: 2006-01-04, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1945, name: {en: Ehud Olmert, ru: Эхуд Ольмерт}}}]}
  netanyahu_2009:
    {at: 2009-03-31, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1949, name: {en: Benjamin Netanyahu, ru: Биньямин Нетаньяху}}}]}
  bennett_2021:
    {at: 2021-06-13, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1972, name: {en: Naftali Bennett, ru: Нафтали Беннет}}}]}
  lapid_2022:
    {at: 2022-07-01, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1963, name: {en: Yair Lapid, ru: Яир Лапид}}}]}
  netanyahu_2022:
    {at: 2022-12-29, occurs: conditioned,
     do: [{leader: {state: ISR, born: 1949, name: {en: Benjamin Netanyahu, ru: Биньямин Нетаньяху}}}]}
