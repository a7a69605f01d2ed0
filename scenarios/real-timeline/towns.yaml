# yaml-language-server: $schema=../scenario.schema.json
# The towns of each state, the largest first, the capital left out: where crises are fought that name no places of their own.
# Names as they are called today; longitude and latitude to a tenth of a degree. Source: general knowledge.
# Inhabitants, terrain and airfields have the sources that fronts.yaml names.
# Restive are Dagestan (1999 and after), the Fergana valley (1999, 2005), the Rasht valley (1992 to 1997, 2010) and Batken (1999,
# 2000).
# Also Isfana (1999), Gorno-Badakhshan (2012, 2022), Karakalpakstan (2022) and Surkhandarya (2000); model-labelled.

states:
  ARM:
    towns:
      gyumri: {name: Gyumri, at: [43.8, 40.8], inhabitants: 150000, terrain: rolling, airfield: true}
      vanadzor: {name: Vanadzor, at: [44.5, 40.8], inhabitants: 100000, terrain: rugged}
      kapan: {name: Kapan, at: [46.4, 39.2], inhabitants: 33000, terrain: rugged}
      goris: {name: Goris, at: [46.3, 39.5], inhabitants: 20000, terrain: rugged}
      sisian: {name: Sisian, at: [46.0, 39.5], inhabitants: 15000, terrain: rugged}
      jermuk: {name: Jermuk, at: [45.7, 39.8]}
      ijevan: {name: Ijevan, at: [45.1, 40.9], inhabitants: 15000, terrain: rugged}
  AZE:
    towns:
      ganja: {name: Ganja, at: [46.4, 40.7], inhabitants: 340000, terrain: rolling, airfield: true}
      mingachevir: {name: Mingachevir, at: [47.0, 40.8]}
      barda: {name: Barda, at: [47.1, 40.4], inhabitants: 37000}
      beylagan: {name: Beylagan, at: [47.6, 39.8], inhabitants: 16000}
      lankaran: {name: Lankaran, at: [48.9, 38.8], inhabitants: 52000}
      nakhchivan: {name: Nakhchivan, at: [45.4, 39.2], inhabitants: 65000, terrain: rolling, airfield: true}
  BLR:
    towns:
      gomel: {name: Gomel, at: [31.0, 52.4], inhabitants: 530000, airfield: true}
      mogilev: {name: Mogilev, at: [30.3, 53.9]}
      vitebsk: {name: Vitebsk, at: [30.2, 55.2], inhabitants: 340000, airfield: true}
      grodno: {name: Grodno, at: [23.8, 53.7], inhabitants: 370000, airfield: true}
      brest: {name: Brest, at: [23.7, 52.1], inhabitants: 360000, airfield: true}
  KAZ:
    towns:
      almaty: {name: Almaty, at: [76.9, 43.2], inhabitants: 2000000, terrain: rugged, airfield: true}
      shymkent: {name: Shymkent, at: [69.6, 42.3], inhabitants: 1200000, terrain: rolling, airfield: true}
      aktobe: {name: Aktobe, at: [57.2, 50.3]}
      karaganda: {name: Karaganda, at: [73.1, 49.8]}
      taraz: {name: Taraz, at: [71.4, 42.9], inhabitants: 360000, terrain: rolling, airfield: true}
      kyzylorda: {name: Kyzylorda, at: [65.5, 44.8]}
      aktau: {name: Aktau, at: [51.2, 43.6], inhabitants: 150000, airfield: true}
  KGZ:
    towns:
      osh: {name: Osh, at: [72.8, 40.5], inhabitants: 320000, terrain: rugged, airfield: true}
      jalal-abad: {name: Jalal-Abad, at: [73.0, 40.9], inhabitants: 120000, terrain: rugged}
      karakol: {name: Karakol, at: [78.4, 42.5]}
      talas: {name: Talas, at: [72.2, 42.5], inhabitants: 40000, terrain: rugged}
      batken: {name: Batken, at: [70.8, 40.1], restive: true, inhabitants: 28000, terrain: rugged}
      isfana: {name: Isfana, at: [69.5, 39.8], restive: true, inhabitants: 34000, terrain: rugged}
  TJK:
    towns:
      khujand: {name: Khujand, at: [69.6, 40.3], inhabitants: 190000, terrain: rugged, airfield: true}
      bokhtar: {name: Kurgan-Tyube, at: [68.8, 37.8], inhabitants: 110000}
      kulob: {name: Kulob, at: [69.8, 37.9], inhabitants: 105000, terrain: rugged, airfield: true}
      isfara: {name: Isfara, at: [70.6, 40.1], inhabitants: 51000, terrain: rugged}
      panj: {name: Panj, at: [69.1, 37.2], inhabitants: 12000, terrain: rolling}
      gharm: {name: Gharm, at: [70.3, 39.0], restive: true, inhabitants: 9000, terrain: rugged}
      khorog: {name: Khorog, at: [71.6, 37.5], restive: true, inhabitants: 30000, terrain: rugged, airfield: true}
  TKM:
    towns:
      turkmenabat: {name: Turkmenabat, at: [63.6, 39.1], inhabitants: 230000, airfield: true}
      dashoguz: {name: Dashoguz, at: [60.0, 41.8], inhabitants: 170000, airfield: true}
      mary: {name: Mary, at: [61.8, 37.6], inhabitants: 110000, airfield: true}
      serhetabat: {name: Serhetabat, at: [62.3, 35.3], inhabitants: 15000}
  UZB:
    towns:
      samarkand: {name: Samarkand, at: [67.0, 39.7], inhabitants: 510000, terrain: rolling, airfield: true}
      namangan: {name: Namangan, at: [71.7, 41.0], inhabitants: 600000}
      andijan: {name: Andijan, at: [72.3, 40.8], restive: true, inhabitants: 450000, terrain: rolling, airfield: true}
      nukus: {name: Nukus, at: [59.6, 42.5], restive: true, inhabitants: 330000, airfield: true}
      termez: {name: Termez, at: [67.3, 37.2], inhabitants: 180000, airfield: true}
      sariosiyo: {name: Sariosiyo, at: [67.9, 38.4], restive: true, inhabitants: 15000, terrain: rolling}
  RUS:
    towns:
      saint-petersburg: {name: Saint Petersburg, at: [30.3, 59.9], inhabitants: 5400000, airfield: true}
      rostov: {name: Rostov-on-Don, at: [39.7, 47.2]}
      kursk: {name: Kursk, at: [36.2, 51.7], inhabitants: 450000, airfield: true}
      vladikavkaz: {name: Vladikavkaz, at: [44.7, 43.0], inhabitants: 310000, terrain: rugged, airfield: true}
      makhachkala: {name: Makhachkala, at: [47.5, 43.0], restive: true, inhabitants: 600000, terrain: rolling, airfield: true}
      belgorod: {name: Belgorod, at: [36.6, 50.6], inhabitants: 350000, airfield: true}
      sudzha: {name: Sudzha, at: [35.3, 51.2], inhabitants: 6000}
      blagoveshchensk: {name: Blagoveshchensk, at: [127.5, 50.3]}
  UKR:
    towns:
      kharkiv: {name: Kharkiv, at: [36.2, 50.0], inhabitants: 1400000, airfield: true}
      odesa: {name: Odesa, at: [30.7, 46.5], inhabitants: 1000000, airfield: true}
      donetsk: {name: Donetsk, at: [37.8, 48.0]}
      lviv: {name: Lviv, at: [24.0, 49.8], inhabitants: 720000, airfield: true}
      mariupol: {name: Mariupol, at: [37.5, 47.1]}
      luhansk: {name: Luhansk, at: [39.3, 48.6]}
      chernihiv: {name: Chernihiv, at: [31.3, 51.5], inhabitants: 290000}
      sumy: {name: Sumy, at: [34.8, 50.9], inhabitants: 260000}
  GEO:
    towns:
      batumi: {name: Batumi, at: [41.6, 41.6], inhabitants: 170000, terrain: rugged, airfield: true}
      kutaisi: {name: Kutaisi, at: [42.7, 42.3], inhabitants: 140000, terrain: rolling, airfield: true}
      sukhumi: {name: Sukhumi, at: [41.0, 43.0]}
      zugdidi: {name: Zugdidi, at: [41.9, 42.5], inhabitants: 41000}
      gori: {name: Gori, at: [44.1, 42.0], inhabitants: 46000, terrain: rugged}
      gali: {name: Gali, at: [41.7, 42.6]}
      tskhinvali: {name: Tskhinvali, at: [44.0, 42.2]}
  MDA:
    towns:
      tiraspol: {name: Tiraspol, at: [29.6, 46.8]}
      balti: {name: Balti, at: [27.9, 47.8]}
      bender: {name: Bender, at: [29.5, 46.8]}
      dubasari: {name: Dubasari, at: [29.2, 47.3]}
  AFG:
    towns:
      kandahar: {name: Kandahar, at: [65.7, 31.6], inhabitants: 520000, airfield: true}
      herat: {name: Herat, at: [62.2, 34.3], inhabitants: 570000, terrain: rolling, airfield: true}
      mazar: {name: Mazar-i-Sharif, at: [67.1, 36.7], inhabitants: 520000, terrain: rolling, airfield: true}
      kunduz: {name: Kunduz, at: [68.9, 36.7], inhabitants: 160000, terrain: rolling}
      spin-boldak: {name: Spin Boldak, at: [66.4, 31.0], inhabitants: 30000, terrain: rugged}
  IRN:
    towns:
      mashhad: {name: Mashhad, at: [59.6, 36.3], inhabitants: 2300000, terrain: rolling, airfield: true}
      tabriz: {name: Tabriz, at: [46.3, 38.1], inhabitants: 1400000, terrain: rugged, airfield: true}
      urmia: {name: Urmia, at: [45.1, 37.6], inhabitants: 580000, terrain: rolling, airfield: true}
      zahedan: {name: Zahedan, at: [60.9, 29.5], inhabitants: 550000, terrain: rolling, airfield: true}
  CHN:
    towns:
      shanghai: {name: Shanghai, at: [121.5, 31.2]}
      urumqi: {name: Urumqi, at: [87.6, 43.8], inhabitants: 3000000, terrain: rolling, airfield: true}
      kashgar: {name: Kashgar, at: [76.0, 39.5], inhabitants: 510000, airfield: true}
      heihe: {name: Heihe, at: [127.5, 50.2], inhabitants: 210000, airfield: true}
  TUR:
    towns:
      istanbul: {name: Istanbul, at: [29.0, 41.0]}
      diyarbakir: {name: Diyarbakir, at: [40.2, 37.9]}
      van: {name: Van, at: [43.4, 38.5], inhabitants: 530000, terrain: rugged, airfield: true}
      kars: {name: Kars, at: [43.1, 40.6], inhabitants: 91000, terrain: rolling, airfield: true}
      hakkari: {name: Hakkari, at: [43.7, 37.6]}
  USA:
    towns:
      new-york: {name: New York, at: [-74.0, 40.7], inhabitants: 8800000, airfield: true}
      los-angeles: {name: Los Angeles, at: [-118.2, 34.1], inhabitants: 3900000, terrain: rolling, airfield: true}
      el-paso: {name: El Paso, at: [-106.5, 31.8]}
