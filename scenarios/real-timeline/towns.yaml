# yaml-language-server: $schema=../scenario.schema.json
# The towns of each state, the largest first, the capital left out: where crises are fought that name no places of their own.
# Names as they are called today; longitude and latitude to a tenth of a degree. Source: general knowledge.
# Restive are Dagestan (1999 and after), the Fergana valley (1999, 2005), the Rasht valley (1992 to 1997, 2010) and Batken (1999,
# 2000).
# Also Isfana (1999), Gorno-Badakhshan (2012, 2022), Karakalpakstan (2022) and Surkhandarya (2000); model-labelled.

states:
  ARM:
    towns:
      gyumri: {name: Gyumri, at: [43.8, 40.8]}
      vanadzor: {name: Vanadzor, at: [44.5, 40.8]}
      kapan: {name: Kapan, at: [46.4, 39.2]}
      goris: {name: Goris, at: [46.3, 39.5]}
      sisian: {name: Sisian, at: [46.0, 39.5]}
      jermuk: {name: Jermuk, at: [45.7, 39.8]}
      ijevan: {name: Ijevan, at: [45.1, 40.9]}
  AZE:
    towns:
      ganja: {name: Ganja, at: [46.4, 40.7]}
      mingachevir: {name: Mingachevir, at: [47.0, 40.8]}
      barda: {name: Barda, at: [47.1, 40.4]}
      beylagan: {name: Beylagan, at: [47.6, 39.8]}
      lankaran: {name: Lankaran, at: [48.9, 38.8]}
      nakhchivan: {name: Nakhchivan, at: [45.4, 39.2]}
  BLR:
    towns:
      gomel: {name: Gomel, at: [31.0, 52.4]}
      mogilev: {name: Mogilev, at: [30.3, 53.9]}
      vitebsk: {name: Vitebsk, at: [30.2, 55.2]}
      grodno: {name: Grodno, at: [23.8, 53.7]}
      brest: {name: Brest, at: [23.7, 52.1]}
  KAZ:
    towns:
      almaty: {name: Almaty, at: [76.9, 43.2]}
      shymkent: {name: Shymkent, at: [69.6, 42.3]}
      aktobe: {name: Aktobe, at: [57.2, 50.3]}
      karaganda: {name: Karaganda, at: [73.1, 49.8]}
      taraz: {name: Taraz, at: [71.4, 42.9]}
      kyzylorda: {name: Kyzylorda, at: [65.5, 44.8]}
      aktau: {name: Aktau, at: [51.2, 43.6]}
  KGZ:
    towns:
      osh: {name: Osh, at: [72.8, 40.5]}
      jalal-abad: {name: Jalal-Abad, at: [73.0, 40.9]}
      karakol: {name: Karakol, at: [78.4, 42.5]}
      talas: {name: Talas, at: [72.2, 42.5]}
      batken: {name: Batken, at: [70.8, 40.1], restive: true}
      isfana: {name: Isfana, at: [69.5, 39.8], restive: true}
  TJK:
    towns:
      khujand: {name: Khujand, at: [69.6, 40.3]}
      bokhtar: {name: Kurgan-Tyube, at: [68.8, 37.8]}
      kulob: {name: Kulob, at: [69.8, 37.9]}
      isfara: {name: Isfara, at: [70.6, 40.1]}
      panj: {name: Panj, at: [69.1, 37.2]}
      gharm: {name: Gharm, at: [70.3, 39.0], restive: true}
      khorog: {name: Khorog, at: [71.6, 37.5], restive: true}
  TKM:
    towns:
      turkmenabat: {name: Turkmenabat, at: [63.6, 39.1]}
      dashoguz: {name: Dashoguz, at: [60.0, 41.8]}
      mary: {name: Mary, at: [61.8, 37.6]}
      serhetabat: {name: Serhetabat, at: [62.3, 35.3]}
  UZB:
    towns:
      samarkand: {name: Samarkand, at: [67.0, 39.7]}
      namangan: {name: Namangan, at: [71.7, 41.0]}
      andijan: {name: Andijan, at: [72.3, 40.8], restive: true}
      nukus: {name: Nukus, at: [59.6, 42.5], restive: true}
      termez: {name: Termez, at: [67.3, 37.2]}
      sariosiyo: {name: Sariosiyo, at: [67.9, 38.4], restive: true}
  RUS:
    towns:
      saint-petersburg: {name: Saint Petersburg, at: [30.3, 59.9]}
      rostov: {name: Rostov-on-Don, at: [39.7, 47.2]}
      kursk: {name: Kursk, at: [36.2, 51.7]}
      vladikavkaz: {name: Vladikavkaz, at: [44.7, 43.0]}
      makhachkala: {name: Makhachkala, at: [47.5, 43.0], restive: true}
      belgorod: {name: Belgorod, at: [36.6, 50.6]}
      sudzha: {name: Sudzha, at: [35.3, 51.2]}
      blagoveshchensk: {name: Blagoveshchensk, at: [127.5, 50.3]}
  UKR:
    towns:
      kharkiv: {name: Kharkiv, at: [36.2, 50.0]}
      odesa: {name: Odesa, at: [30.7, 46.5]}
      donetsk: {name: Donetsk, at: [37.8, 48.0]}
      lviv: {name: Lviv, at: [24.0, 49.8]}
      mariupol: {name: Mariupol, at: [37.5, 47.1]}
      luhansk: {name: Luhansk, at: [39.3, 48.6]}
      chernihiv: {name: Chernihiv, at: [31.3, 51.5]}
      sumy: {name: Sumy, at: [34.8, 50.9]}
  GEO:
    towns:
      batumi: {name: Batumi, at: [41.6, 41.6]}
      kutaisi: {name: Kutaisi, at: [42.7, 42.3]}
      sukhumi: {name: Sukhumi, at: [41.0, 43.0]}
      zugdidi: {name: Zugdidi, at: [41.9, 42.5]}
      gori: {name: Gori, at: [44.1, 42.0]}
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
      kandahar: {name: Kandahar, at: [65.7, 31.6]}
      herat: {name: Herat, at: [62.2, 34.3]}
      mazar: {name: Mazar-i-Sharif, at: [67.1, 36.7]}
      kunduz: {name: Kunduz, at: [68.9, 36.7]}
      spin-boldak: {name: Spin Boldak, at: [66.4, 31.0]}
  IRN:
    towns:
      mashhad: {name: Mashhad, at: [59.6, 36.3]}
      tabriz: {name: Tabriz, at: [46.3, 38.1]}
      urmia: {name: Urmia, at: [45.1, 37.6]}
      zahedan: {name: Zahedan, at: [60.9, 29.5]}
  CHN:
    towns:
      shanghai: {name: Shanghai, at: [121.5, 31.2]}
      urumqi: {name: Urumqi, at: [87.6, 43.8]}
      kashgar: {name: Kashgar, at: [76.0, 39.5]}
      heihe: {name: Heihe, at: [127.5, 50.2]}
  TUR:
    towns:
      istanbul: {name: Istanbul, at: [29.0, 41.0]}
      diyarbakir: {name: Diyarbakir, at: [40.2, 37.9]}
      van: {name: Van, at: [43.4, 38.5]}
      kars: {name: Kars, at: [43.1, 40.6]}
      hakkari: {name: Hakkari, at: [43.7, 37.6]}
  USA:
    towns:
      new-york: {name: New York, at: [-74.0, 40.7]}
      los-angeles: {name: Los Angeles, at: [-118.2, 34.1]}
      el-paso: {name: El Paso, at: [-106.5, 31.8]}
