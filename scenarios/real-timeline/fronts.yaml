# yaml-language-server: $schema=../scenario.schema.json
# The ways into each state, and the towns on them that `towns` lacks. A war that names no places is fought along them.
#
#   names, at, inhabitants  GeoNames (CC BY 4.0) and Natural Earth (public domain); recent figures, to two digits
#   airfield                a runway of 2,000 m within 30 km, from OurAirports (public domain)
#   terrain                 the range of heights within 25 km: rolling from 150 m, rugged from 500 m. From Mapzen's terrain tiles
#                           (USGS SRTM and GMTED2010, NOAA ETOPO1, Copernicus EU-DEM and others)
#   km                      the straight line to the border or coast on the scenario's map
#
# The choice of the axes is model-labelled: they follow main roads, and are nobody's war plans. Also model-labelled, from memory,
# are most towns below 15,000 inhabitants, some larger ones, and corrections to the sources, such as a district's population.

states:
  ARM:
    front_towns:
      sevan: {name: Sevan, at: [44.95, 40.55], inhabitants: 19000, terrain: rugged}
      yerevan: {name: Yerevan, at: [44.51, 40.18], inhabitants: 1100000, terrain: rugged}
      armavir: {name: Armavir, at: [44.04, 40.15], inhabitants: 26000}
      vagharshapat: {name: Vagharshapat, at: [44.29, 40.17], inhabitants: 46000}
      alaverdi: {name: Alaverdi, at: [44.65, 41.1], inhabitants: 13000, terrain: rugged}
      aparan: {name: Aparan, at: [44.36, 40.59], inhabitants: 6000, terrain: rugged}
      meghri: {name: Meghri, at: [46.24, 38.9], inhabitants: 4500, terrain: rugged}
    approaches:
      AZE: [{km: 11, via: [ijevan, sevan, yerevan]}, {km: 11, via: [goris, sisian]}]
      TUR: [{km: 14, via: [armavir, vagharshapat, yerevan]}, {km: 8, via: [gyumri, vanadzor]}]
      GEO: [{km: 12, via: [alaverdi, vanadzor, aparan, yerevan]}]
      IRN: [{km: 1, via: [meghri, kapan, goris, sisian]}]
  BLR:
    front_towns:
      baranovichi: {name: Baranovichi, at: [26.01, 53.13], inhabitants: 180000}
      minsk: {name: Minsk, at: [27.56, 53.9], inhabitants: 1700000}
      lida: {name: Lida, at: [25.3, 53.88], inhabitants: 100000}
      mozyr: {name: Mozyr, at: [29.25, 52.05], inhabitants: 110000}
      bobruisk: {name: Bobruisk, at: [29.22, 53.14], inhabitants: 210000}
      zhlobin: {name: Zhlobin, at: [30.02, 52.89], inhabitants: 76000}
      orsha: {name: Orsha, at: [30.42, 54.51], inhabitants: 130000, airfield: true}
      borisov: {name: Borisov, at: [28.5, 54.23], inhabitants: 140000}
      lepel: {name: Lepel, at: [28.7, 54.88], inhabitants: 17000}
    approaches:
      POL: [{km: 5, via: [brest, baranovichi, minsk]}, {km: 15, via: [grodno, lida]}]
      UKR: [{km: 48, via: [mozyr, bobruisk, minsk]}, {km: 36, via: [gomel, zhlobin]}]
      RUS: [{km: 38, via: [orsha, borisov, minsk]}, {km: 39, via: [vitebsk, lepel]}]
  KAZ:
    front_towns:
      saryagash: {name: Saryagash, at: [69.17, 41.46], inhabitants: 25000}
      kazygurt: {name: Kazygurt, at: [69.39, 41.76], inhabitants: 15000, terrain: rolling}
      zhetysay: {name: Zhetysay, at: [68.33, 40.78], inhabitants: 36000}
      petropavl: {name: Petropavl, at: [69.15, 54.87], inhabitants: 200000, airfield: true}
      kokshetau: {name: Kokshetau, at: [69.4, 53.28], inhabitants: 150000, airfield: true}
      astana: {name: Astana, at: [71.47, 51.12], inhabitants: 850000, airfield: true}
      pavlodar: {name: Pavlodar, at: [76.97, 52.28], inhabitants: 330000, airfield: true}
      ekibastuz: {name: Ekibastuz, at: [75.32, 51.72], inhabitants: 120000}
      zharkent: {name: Zharkent, at: [80.01, 44.17], inhabitants: 34000, terrain: rolling}
      shelek: {name: Shelek, at: [78.25, 43.6], inhabitants: 27000, terrain: rolling}
      dostyk: {name: Dostyk, at: [82.48, 45.25], inhabitants: 5000, terrain: rolling}
      usharal: {name: Usharal, at: [80.94, 46.17], inhabitants: 15000}
      korday: {name: Korday, at: [74.71, 43.04], inhabitants: 27000, terrain: rolling}
      uzynagash: {name: Uzynagash, at: [76.31, 43.22], inhabitants: 30000, terrain: rugged}
      zhanaozen: {name: Zhanaozen, at: [52.86, 43.34], inhabitants: 100000}
      zhetybay: {name: Zhetybay, at: [52.08, 43.59], inhabitants: 12000}
    approaches:
      UZB: [{km: 3, via: [saryagash, kazygurt, shymkent]}, {km: 14, via: [zhetysay]}]
      RUS: [{km: 47, via: [petropavl, kokshetau, astana]}, {km: 108, via: [pavlodar, ekibastuz]}]
      CHN: [{km: 27, via: [zharkent, shelek, almaty]}, {km: 11, via: [dostyk, usharal]}]
      KGZ: [{km: 4, via: [korday, uzynagash, almaty]}, {km: 12, via: [taraz]}]
      TKM: [{km: 129, via: [zhanaozen, zhetybay, aktau]}]
  KGZ:
    front_towns:
      kyzyl-kiya: {name: Kyzyl-Kiya, at: [72.13, 40.26], inhabitants: 32000, terrain: rugged}
      kara-suu: {name: Kara-Suu, at: [72.87, 40.69], inhabitants: 27000, terrain: rolling}
      uzgen: {name: Uzgen, at: [73.3, 40.77], inhabitants: 49000, terrain: rugged}
      kant: {name: Kant, at: [74.85, 42.89], inhabitants: 23000, terrain: rolling, airfield: true}
      bishkek: {name: Bishkek, at: [74.6, 42.88], inhabitants: 900000, terrain: rolling}
      at-bashy: {name: At-Bashy, at: [75.8, 41.17], inhabitants: 16000, terrain: rugged}
      naryn: {name: Naryn, at: [75.99, 41.43], inhabitants: 41000, terrain: rugged}
      balykchy: {name: Balykchy, at: [76.19, 42.46], inhabitants: 43000, terrain: rolling}
      sary-tash: {name: Sary-Tash, at: [73.25, 39.73], inhabitants: 2000, terrain: rugged}
    approaches:
      TJK: [{km: 6, via: [batken, kyzyl-kiya, osh]}, {km: 13, via: [isfana]}]
      UZB: [{km: 2, via: [kara-suu, osh]}, {km: 3, via: [jalal-abad, uzgen]}]
      KAZ: [{km: 9, via: [kant, bishkek]}, {km: 29, via: [talas]}]
      CHN: [{km: 63, via: [at-bashy, naryn, balykchy, bishkek]}, {km: 45, via: [sary-tash]}]
  TJK:
    front_towns:
      dushanbe: {name: Dushanbe, at: [68.79, 38.58], inhabitants: 680000, terrain: rugged}
      farkhor: {name: Farkhor, at: [69.4, 37.49], inhabitants: 22000, terrain: rolling}
      tursunzoda: {name: Tursunzoda, at: [68.23, 38.51], inhabitants: 37000, terrain: rugged}
      hisor: {name: Hisor, at: [68.55, 38.53], inhabitants: 29000, terrain: rugged}
      konibodom: {name: Konibodom, at: [70.43, 40.29], inhabitants: 52000, terrain: rugged}
      jirgatol: {name: Jirgatol, at: [71.2, 39.22], inhabitants: 6000, terrain: rugged}
      murghab: {name: Murghab, at: [73.97, 38.17], inhabitants: 7000, terrain: rugged}
      alichur: {name: Alichur, at: [73.26, 37.75], inhabitants: 2000, terrain: rugged}
    approaches:
      AFG: [{km: 1, via: [panj, bokhtar, dushanbe]}, {km: 2, via: [farkhor, kulob]}]
      UZB: [{km: 13, via: [tursunzoda, hisor, dushanbe]}, {km: 6, via: [konibodom, khujand]}]
      KGZ: [{km: 4, via: [isfara, konibodom, khujand]}, {km: 26, via: [jirgatol, gharm]}]
      CHN: [{km: 40, via: [murghab, alichur, khorog]}]
  RUS:
    front_towns:
      oboyan: {name: Oboyan, at: [36.28, 51.21], inhabitants: 13000}
      lgov: {name: Lgov, at: [35.28, 51.63], inhabitants: 24000}
      nalchik: {name: Nalchik, at: [43.62, 43.5], inhabitants: 240000, terrain: rugged, airfield: true}
      mineralnye-vody: {name: Mineralnye Vody, at: [43.14, 44.21], inhabitants: 75000, terrain: rolling, airfield: true}
      derbent: {name: Derbent, at: [48.29, 42.07], inhabitants: 110000, terrain: rolling}
      izberbash: {name: Izberbash, at: [47.86, 42.57], inhabitants: 42000}
      smolensk: {name: Smolensk, at: [32.04, 54.78], inhabitants: 330000, airfield: true}
      vyazma: {name: Vyazma, at: [34.3, 55.21], inhabitants: 56000}
      moscow: {name: Moscow, at: [37.61, 55.63], inhabitants: 10000000}
      klintsy: {name: Klintsy, at: [32.24, 52.76], inhabitants: 66000}
      bryansk: {name: Bryansk, at: [34.37, 53.25], inhabitants: 430000, airfield: true}
      troitsk: {name: Troitsk, at: [61.58, 54.1], inhabitants: 82000}
      chelyabinsk: {name: Chelyabinsk, at: [61.43, 55.15], inhabitants: 1200000, airfield: true}
      yekaterinburg: {name: Yekaterinburg, at: [60.61, 56.85], inhabitants: 1500000, airfield: true}
      isilkul: {name: Isilkul, at: [71.27, 54.93], inhabitants: 21000}
      omsk: {name: Omsk, at: [73.37, 54.99], inhabitants: 1200000, airfield: true}
      pogranichny: {name: Pogranichny, at: [131.38, 44.41], inhabitants: 10000, terrain: rolling}
      ussuriysk: {name: Ussuriysk, at: [131.95, 43.8], inhabitants: 160000, airfield: true}
      vladivostok: {name: Vladivostok, at: [131.87, 43.11], inhabitants: 600000, airfield: true}
      khabarovsk: {name: Khabarovsk, at: [135.08, 48.48], inhabitants: 620000, airfield: true}
      ust-luga: {name: Ust-Luga, at: [28.28, 59.66], inhabitants: 2000}
      gatchina: {name: Gatchina, at: [30.13, 59.58], inhabitants: 90000}
      novorossiysk: {name: Novorossiysk, at: [37.77, 44.72], inhabitants: 240000, terrain: rolling}
      krymsk: {name: Krymsk, at: [37.99, 44.93], inhabitants: 58000, terrain: rolling}
      krasnodar: {name: Krasnodar, at: [38.98, 45.04], inhabitants: 900000, airfield: true}
      nakhodka: {name: Nakhodka, at: [132.87, 42.82], inhabitants: 150000, terrain: rolling}
      artyom: {name: Artyom, at: [132.19, 43.36], inhabitants: 100000, terrain: rolling, airfield: true}
    approaches:
      UKR: [{km: 35, via: [belgorod, oboyan, kursk]}, {km: 14, via: [sudzha, lgov]}]
      GEO: [{km: 29, via: [vladikavkaz, nalchik, mineralnye-vody]}]
      AZE: [{km: 35, via: [derbent, izberbash, makhachkala]}]
      BLR: [{km: 59, via: [smolensk, vyazma, moscow]}, {km: 37, via: [klintsy, bryansk]}]
      KAZ: [{km: 12, via: [troitsk, chelyabinsk, yekaterinburg]}, {km: 19, via: [isilkul, omsk]}]
      CHN: [{km: 18, via: [pogranichny, ussuriysk, vladivostok]}, {km: 37, via: [khabarovsk]}]
      sea:
        - {km: 2, via: [ust-luga, gatchina, saint-petersburg]}
        - {km: 1, via: [novorossiysk, krymsk, krasnodar]}
        - {km: 3, via: [nakhodka, artyom, vladivostok]}
  UZB:
    front_towns:
      guzar: {name: Guzar, at: [66.25, 38.62], inhabitants: 25000, terrain: rolling}
      qarshi: {name: Qarshi, at: [65.79, 38.86], inhabitants: 280000}
      chirchiq: {name: Chirchiq, at: [69.58, 41.47], inhabitants: 160000, terrain: rolling}
      tashkent: {name: Tashkent, at: [69.28, 41.31], inhabitants: 2000000}
      gulistan: {name: Gulistan, at: [68.78, 40.49], inhabitants: 90000}
      kokand: {name: Kokand, at: [70.94, 40.53], inhabitants: 260000}
      angren: {name: Angren, at: [70.14, 41.02], inhabitants: 190000, terrain: rugged}
      bekabad: {name: Bekabad, at: [69.27, 40.22], inhabitants: 97000, terrain: rolling}
      olmaliq: {name: Olmaliq, at: [69.6, 40.84], inhabitants: 130000, terrain: rugged}
      alat: {name: Alat, at: [63.8, 39.42], inhabitants: 13000}
      bukhara: {name: Bukhara, at: [64.43, 39.77], inhabitants: 280000, airfield: true}
      navoiy: {name: Navoiy, at: [65.38, 40.08], inhabitants: 140000, terrain: rolling, airfield: true}
    approaches:
      AFG: [{km: 2, via: [termez, guzar, qarshi, samarkand]}]
      KAZ: [{km: 14, via: [chirchiq, tashkent]}, {km: 20, via: [gulistan]}]
      KGZ: [{km: 22, via: [andijan, kokand, angren, tashkent]}, {km: 26, via: [namangan]}]
      TJK: [{km: 1, via: [bekabad, olmaliq, tashkent]}, {km: 18, via: [sariosiyo]}]
      TKM: [{km: 22, via: [alat, bukhara, navoiy, samarkand]}, {km: 22, via: [nukus]}]
  AZE:
    front_towns:
      tovuz: {name: Tovuz, at: [45.63, 40.99], inhabitants: 14000, terrain: rugged}
      yevlakh: {name: Yevlakh, at: [47.15, 40.62], inhabitants: 60000, airfield: true}
      qazax: {name: Qazax, at: [45.37, 41.09], inhabitants: 19000, terrain: rugged}
      khachmaz: {name: Khachmaz, at: [48.81, 41.46], inhabitants: 40000, terrain: rolling}
      sumqayit: {name: Sumqayit, at: [49.67, 40.59], inhabitants: 360000}
      baku: {name: Baku, at: [49.83, 40.38], inhabitants: 1100000}
      salyan: {name: Salyan, at: [48.98, 39.6], inhabitants: 37000}
      sharur: {name: Sharur, at: [44.98, 39.55], inhabitants: 7000, terrain: rolling}
    approaches:
      ARM: [{km: 14, via: [tovuz, ganja, yevlakh]}, {km: 30, via: [nakhchivan]}]
      GEO: [{km: 35, via: [qazax, tovuz, ganja]}]
      RUS: [{km: 38, via: [khachmaz, sumqayit, baku]}]
      IRN: [{km: 41, via: [lankaran, salyan, baku]}, {km: 23, via: [beylagan, barda]}]
      TUR: [{km: 18, via: [sharur, nakhchivan]}]
  GEO:
    front_towns:
      mtskheta: {name: Mtskheta, at: [44.72, 41.85], inhabitants: 8000, terrain: rugged}
      tbilisi: {name: Tbilisi, at: [44.8, 41.69], inhabitants: 1000000, terrain: rugged}
      marneuli: {name: Marneuli, at: [44.8, 41.49], inhabitants: 19000, terrain: rolling}
      rustavi: {name: Rustavi, at: [45.0, 41.55], inhabitants: 130000, terrain: rolling}
      akhaltsikhe: {name: Akhaltsikhe, at: [42.98, 41.64], inhabitants: 17000, terrain: rugged}
      poti: {name: Poti, at: [41.67, 42.14], inhabitants: 41000}
    approaches:
      RUS: [{km: 63, via: [gori, mtskheta, tbilisi]}, {km: 76, via: [zugdidi, kutaisi]}]
      ARM: [{km: 24, via: [marneuli, tbilisi]}]
      AZE: [{km: 22, via: [rustavi, tbilisi]}]
      TUR: [{km: 15, via: [akhaltsikhe, gori, tbilisi]}, {km: 12, via: [batumi, poti]}]
      sea: [{km: 3, via: [poti, kutaisi, gori, tbilisi]}]
  TKM:
    front_towns:
      yoloten: {name: Yoloten, at: [62.36, 37.3], inhabitants: 38000}
      kerki: {name: Kerki, at: [65.21, 37.84], inhabitants: 33000}
      tejen: {name: Tejen, at: [60.51, 37.38], inhabitants: 67000}
      ashgabat: {name: Ashgabat, at: [58.24, 37.94], inhabitants: 730000, terrain: rugged}
      kaka: {name: Kaka, at: [59.61, 37.35], inhabitants: 19000, terrain: rolling}
      garabogaz: {name: Garabogaz, at: [52.57, 41.54], inhabitants: 7000}
      turkmenbashi: {name: Turkmenbashi, at: [52.96, 40.02], inhabitants: 70000, airfield: true}
    approaches:
      AFG: [{km: 6, via: [serhetabat, yoloten, mary]}, {km: 54, via: [kerki, turkmenabat]}]
      UZB: [{km: 14, via: [turkmenabat, mary, tejen, ashgabat]}, {km: 7, via: [dashoguz]}]
      IRN: [{km: 17, via: [kaka, ashgabat]}]
      KAZ: [{km: 26, via: [garabogaz, turkmenbashi]}]
  UKR:
    front_towns:
      pryluky: {name: Pryluky, at: [32.39, 50.59], inhabitants: 53000}
      kyiv: {name: Kyiv, at: [30.52, 50.45], inhabitants: 2800000}
      poltava: {name: Poltava, at: [34.55, 49.59], inhabitants: 280000}
      brovary: {name: Brovary, at: [30.81, 50.52], inhabitants: 110000}
      kovel: {name: Kovel, at: [24.71, 51.22], inhabitants: 68000}
      lutsk: {name: Lutsk, at: [25.34, 50.76], inhabitants: 220000}
      rozdilna: {name: Rozdilna, at: [30.07, 46.85], inhabitants: 18000}
      uman: {name: Uman, at: [30.22, 48.75], inhabitants: 100000}
    approaches:
      RUS: [{km: 30, via: [sumy, pryluky, kyiv]}, {km: 32, via: [kharkiv, poltava]}]
      BLR: [{km: 47, via: [chernihiv, brovary, kyiv]}, {km: 64, via: [kovel, lutsk]}]
      MDA: [{km: 12, via: [rozdilna, odesa]}]
      sea: [{km: 5, via: [odesa, uman, kyiv]}]
  MDA:
    front_towns:
      soroca: {name: Soroca, at: [28.28, 48.16], inhabitants: 27000}
      orhei: {name: Orhei, at: [28.82, 47.38], inhabitants: 25000}
      chisinau: {name: Chisinau, at: [28.83, 47.02], inhabitants: 640000}
    approaches:
      UKR: [{km: 3, via: [soroca, orhei, chisinau]}]
  AFG:
    front_towns:
      pul-i-khumri: {name: Pul-i-Khumri, at: [68.72, 35.94], inhabitants: 56000, terrain: rugged}
      charikar: {name: Charikar, at: [69.17, 35.01], inhabitants: 54000, terrain: rugged, airfield: true}
      kabul: {name: Kabul, at: [69.18, 34.53], inhabitants: 4400000, terrain: rolling}
      torghundi: {name: Torghundi, at: [62.28, 35.23], inhabitants: 5000}
      islam-qala: {name: Islam Qala, at: [61.07, 34.67], inhabitants: 16000}
      sarhad: {name: Sarhad, at: [73.45, 36.99], inhabitants: 500, terrain: rugged}
      khandud: {name: Khandud, at: [72.32, 36.95], inhabitants: 2000, terrain: rugged}
      fayzabad: {name: Fayzabad, at: [70.58, 37.12], inhabitants: 44000, terrain: rugged, airfield: true}
    approaches:
      TJK: [{km: 54, via: [kunduz, pul-i-khumri, charikar, kabul]}]
      UZB: [{km: 56, via: [mazar, pul-i-khumri, charikar, kabul]}]
      TKM: [{km: 4, via: [torghundi, herat]}]
      IRN: [{km: 10, via: [islam-qala, herat]}]
      CHN: [{km: 84, via: [sarhad, khandud, fayzabad]}]
  TUR:
    front_towns:
      erzurum: {name: Erzurum, at: [41.28, 39.91], inhabitants: 370000, terrain: rugged, airfield: true}
      igdir: {name: Igdir, at: [44.04, 39.92], inhabitants: 100000, terrain: rugged, airfield: true}
      ardahan: {name: Ardahan, at: [42.7, 41.11], inhabitants: 23000, terrain: rolling}
      dogubayazit: {name: Dogubayazit, at: [44.08, 39.55], inhabitants: 70000, terrain: rugged}
      zonguldak: {name: Zonguldak, at: [31.79, 41.45], inhabitants: 100000, terrain: rugged, airfield: true}
      ankara: {name: Ankara, at: [32.85, 39.92], inhabitants: 3500000, terrain: rugged}
    approaches:
      ARM: [{km: 42, via: [kars, erzurum]}, {km: 10, via: [igdir]}]
      AZE: [{km: 67, via: [igdir, kars, erzurum]}]
      GEO: [{km: 37, via: [ardahan, kars, erzurum]}]
      IRN: [{km: 17, via: [dogubayazit, erzurum]}, {km: 76, via: [van]}]
      sea: [{km: 2, via: [zonguldak, ankara]}]
  CHN:
    front_towns:
      beian: {name: Bei'an, at: [126.5, 48.25], inhabitants: 140000}
      harbin: {name: Harbin, at: [126.65, 45.75], inhabitants: 5200000, airfield: true}
      yining: {name: Yining, at: [81.32, 43.92], inhabitants: 270000, terrain: rolling}
      shihezi: {name: Shihezi, at: [86.04, 44.3], inhabitants: 570000, terrain: rolling}
      wuqia: {name: Wuqia, at: [75.25, 39.72], inhabitants: 15000, terrain: rugged}
      tashkurgan: {name: Tashkurgan, at: [75.23, 37.77], inhabitants: 10000, terrain: rugged}
      tianjin: {name: Tianjin, at: [117.18, 39.14], inhabitants: 11000000, airfield: true}
      beijing: {name: Beijing, at: [116.41, 40.19], inhabitants: 19000000, terrain: rolling}
    approaches:
      RUS: [{km: 5, via: [heihe, beian, harbin]}]
      KAZ: [{km: 64, via: [yining, shihezi, urumqi]}]
      KGZ: [{km: 74, via: [wuqia, kashgar]}]
      TJK: [{km: 23, via: [tashkurgan, kashgar]}]
      AFG: [{km: 67, via: [tashkurgan, kashgar]}]
      sea: [{km: 46, via: [tianjin, beijing]}]
  IRN:
    front_towns:
      parsabad: {name: Parsabad, at: [47.92, 39.65], inhabitants: 100000, terrain: rolling}
      ardabil: {name: Ardabil, at: [48.29, 38.25], inhabitants: 410000, terrain: rolling, airfield: true}
      jolfa: {name: Jolfa, at: [45.63, 38.94], inhabitants: 9000, terrain: rugged}
      marand: {name: Marand, at: [45.77, 38.43], inhabitants: 120000, terrain: rugged}
      khoy: {name: Khoy, at: [44.95, 38.55], inhabitants: 180000, terrain: rugged}
      sarakhs: {name: Sarakhs, at: [61.16, 36.54], inhabitants: 46000, airfield: true}
      torbat-e-jam: {name: Torbat-e Jam, at: [60.62, 35.24], inhabitants: 59000, terrain: rolling}
      bushehr: {name: Bushehr, at: [50.84, 28.97], inhabitants: 170000, airfield: true}
      shiraz: {name: Shiraz, at: [52.53, 29.61], inhabitants: 1200000, terrain: rugged, airfield: true}
    approaches:
      AZE: [{km: 4, via: [parsabad, ardabil, tabriz]}, {km: 2, via: [jolfa, marand]}]
      ARM: [{km: 45, via: [jolfa, marand, tabriz]}]
      TUR: [{km: 50, via: [khoy, marand, tabriz]}, {km: 43, via: [urmia]}]
      TKM: [{km: 3, via: [sarakhs, mashhad]}]
      AFG: [{km: 44, via: [torbat-e-jam, mashhad]}]
      sea: [{km: 2, via: [bushehr, shiraz]}]
  USA:
    front_towns:
      washington-d-c: {name: Washington D.C., at: [-77.04, 38.9], inhabitants: 690000}
    approaches:
      sea: [{km: 1, via: [new-york, washington-d-c]}, {km: 28, via: [los-angeles]}]
  GBR:
    front_towns:
      dover: {name: Dover, at: [1.31, 51.13], inhabitants: 36000}
      london: {name: London, at: [-0.13, 51.51], inhabitants: 9000000}
    approaches:
      sea: [{km: 3, via: [dover, london]}]
  FRA:
    front_towns:
      le-havre: {name: Le Havre, at: [0.11, 49.5], inhabitants: 190000, airfield: true}
      paris: {name: Paris, at: [2.35, 48.86], inhabitants: 2100000}
    approaches:
      sea: [{km: 1, via: [le-havre, paris]}, {km: 4, via: [marseille, lyon]}]
  DEU:
    front_towns:
      frankfurt-an-der-oder: {name: Frankfurt an der Oder, at: [14.55, 52.35], inhabitants: 57000}
      berlin: {name: Berlin, at: [13.4, 52.52], inhabitants: 3400000}
      rostock: {name: Rostock, at: [12.14, 54.09], inhabitants: 200000, airfield: true}
    approaches:
      POL: [{km: 3, via: [frankfurt-an-der-oder, berlin]}]
      sea: [{km: 7, via: [rostock, berlin]}]
  SRB:
    front_towns:
      vrsac: {name: Vrsac, at: [21.3, 45.12], inhabitants: 36000}
      belgrade: {name: Belgrade, at: [20.47, 44.82], inhabitants: 1300000, terrain: rolling}
    approaches:
      ROU: [{km: 11, via: [vrsac, belgrade]}]
