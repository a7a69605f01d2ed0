# yaml-language-server: $schema=../scenario.schema.json
# The towns of each state, the largest first, the capital left out: where crises are fought that name no places of their own.
# Names as they are called today; longitude and latitude to a tenth of a degree. Source: general knowledge.
# Restive are Dagestan (1999 and after), the Fergana valley (1999, 2005), the Rasht valley (1992 to 1997, 2010) and Batken (1999, 2000).
# Also Isfana (1999), Gorno-Badakhshan (2012, 2022), Karakalpakstan (2022) and Surkhandarya (2000); model-labelled.

states:
  ARM:
    towns:
      gyumri: {name: {en: Gyumri, ru: Гюмри}, at: [43.8, 40.8]}
      vanadzor: {name: {en: Vanadzor, ru: Ванадзор}, at: [44.5, 40.8]}
      kapan: {name: {en: Kapan, ru: Капан}, at: [46.4, 39.2]}
      goris: {name: {en: Goris, ru: Горис}, at: [46.3, 39.5]}
      sisian: {name: {en: Sisian, ru: Сисиан}, at: [46.0, 39.5]}
      jermuk: {name: {en: Jermuk, ru: Джермук}, at: [45.7, 39.8]}
      ijevan: {name: {en: Ijevan, ru: Иджеван}, at: [45.1, 40.9]}
  AZE:
    towns:
      ganja: {name: {en: Ganja, ru: Гянджа}, at: [46.4, 40.7]}
      mingachevir: {name: {en: Mingachevir, ru: Мингечевир}, at: [47.0, 40.8]}
      barda: {name: {en: Barda, ru: Барда}, at: [47.1, 40.4]}
      beylagan: {name: {en: Beylagan, ru: Бейлаган}, at: [47.6, 39.8]}
      lankaran: {name: {en: Lankaran, ru: Ленкорань}, at: [48.9, 38.8]}
      nakhchivan: {name: {en: Nakhchivan, ru: Нахичевань}, at: [45.4, 39.2]}
  BLR:
    towns:
      gomel: {name: {en: Gomel, ru: Гомель}, at: [31.0, 52.4]}
      mogilev: {name: {en: Mogilev, ru: Могилёв}, at: [30.3, 53.9]}
      vitebsk: {name: {en: Vitebsk, ru: Витебск}, at: [30.2, 55.2]}
      grodno: {name: {en: Grodno, ru: Гродно}, at: [23.8, 53.7]}
      brest: {name: {en: Brest, ru: Брест}, at: [23.7, 52.1]}
  KAZ:
    towns:
      almaty: {name: {en: Almaty, ru: Алма-Ата}, at: [76.9, 43.2]}
      shymkent: {name: {en: Shymkent, ru: Шымкент}, at: [69.6, 42.3]}
      aktobe: {name: {en: Aktobe, ru: Актобе}, at: [57.2, 50.3]}
      karaganda: {name: {en: Karaganda, ru: Караганда}, at: [73.1, 49.8]}
      taraz: {name: {en: Taraz, ru: Тараз}, at: [71.4, 42.9]}
      kyzylorda: {name: {en: Kyzylorda, ru: Кызылорда}, at: [65.5, 44.8]}
      aktau: {name: {en: Aktau, ru: Актау}, at: [51.2, 43.6]}
  KGZ:
    towns:
      osh: {name: {en: Osh, ru: Ош}, at: [72.8, 40.5]}
      jalal-abad: {name: {en: Jalal-Abad, ru: Джалал-Абад}, at: [73.0, 40.9]}
      karakol: {name: {en: Karakol, ru: Каракол}, at: [78.4, 42.5]}
      talas: {name: {en: Talas, ru: Талас}, at: [72.2, 42.5]}
      batken: {name: {en: Batken, ru: Баткен}, at: [70.8, 40.1], restive: true}
      isfana: {name: {en: Isfana, ru: Исфана}, at: [69.5, 39.8], restive: true}
  TJK:
    towns:
      khujand: {name: {en: Khujand, ru: Худжанд}, at: [69.6, 40.3]}
      bokhtar: {name: {en: Kurgan-Tyube, ru: Курган-Тюбе}, at: [68.8, 37.8]}
      kulob: {name: {en: Kulob, ru: Куляб}, at: [69.8, 37.9]}
      isfara: {name: {en: Isfara, ru: Исфара}, at: [70.6, 40.1]}
      panj: {name: {en: Panj, ru: Пяндж}, at: [69.1, 37.2]}
      gharm: {name: {en: Gharm, ru: Гарм}, at: [70.3, 39.0], restive: true}
      khorog: {name: {en: Khorog, ru: Хорог}, at: [71.6, 37.5], restive: true}
  TKM:
    towns:
      turkmenabat: {name: {en: Turkmenabat, ru: Туркменабат}, at: [63.6, 39.1]}
      dashoguz: {name: {en: Dashoguz, ru: Дашогуз}, at: [60.0, 41.8]}
      mary: {name: {en: Mary, ru: Мары}, at: [61.8, 37.6]}
      serhetabat: {name: {en: Serhetabat, ru: Серхетабад}, at: [62.3, 35.3]}
  UZB:
    towns:
      samarkand: {name: {en: Samarkand, ru: Самарканд}, at: [67.0, 39.7]}
      namangan: {name: {en: Namangan, ru: Наманган}, at: [71.7, 41.0]}
      andijan: {name: {en: Andijan, ru: Андижан}, at: [72.3, 40.8], restive: true}
      nukus: {name: {en: Nukus, ru: Нукус}, at: [59.6, 42.5], restive: true}
      termez: {name: {en: Termez, ru: Термез}, at: [67.3, 37.2]}
      sariosiyo: {name: {en: Sariosiyo, ru: Сариасия}, at: [67.9, 38.4], restive: true}
  RUS:
    towns:
      saint-petersburg: {name: {en: Saint Petersburg, ru: Санкт-Петербург}, at: [30.3, 59.9]}
      rostov: {name: {en: Rostov-on-Don, ru: Ростов-на-Дону}, at: [39.7, 47.2]}
      kursk: {name: {en: Kursk, ru: Курск}, at: [36.2, 51.7]}
      vladikavkaz: {name: {en: Vladikavkaz, ru: Владикавказ}, at: [44.7, 43.0]}
      makhachkala: {name: {en: Makhachkala, ru: Махачкала}, at: [47.5, 43.0], restive: true}
      belgorod: {name: {en: Belgorod, ru: Белгород}, at: [36.6, 50.6]}
      sudzha: {name: {en: Sudzha, ru: Суджа}, at: [35.3, 51.2]}
      blagoveshchensk: {name: {en: Blagoveshchensk, ru: Благовещенск}, at: [127.5, 50.3]}
  UKR:
    towns:
      kharkiv: {name: {en: Kharkiv, ru: Харьков}, at: [36.2, 50.0]}
      odesa: {name: {en: Odesa, ru: Одесса}, at: [30.7, 46.5]}
      donetsk: {name: {en: Donetsk, ru: Донецк}, at: [37.8, 48.0]}
      lviv: {name: {en: Lviv, ru: Львов}, at: [24.0, 49.8]}
      mariupol: {name: {en: Mariupol, ru: Мариуполь}, at: [37.5, 47.1]}
      luhansk: {name: {en: Luhansk, ru: Луганск}, at: [39.3, 48.6]}
      chernihiv: {name: {en: Chernihiv, ru: Чернигов}, at: [31.3, 51.5]}
      sumy: {name: {en: Sumy, ru: Сумы}, at: [34.8, 50.9]}
  GEO:
    towns:
      batumi: {name: {en: Batumi, ru: Батуми}, at: [41.6, 41.6]}
      kutaisi: {name: {en: Kutaisi, ru: Кутаиси}, at: [42.7, 42.3]}
      sukhumi: {name: {en: Sukhumi, ru: Сухуми}, at: [41.0, 43.0]}
      zugdidi: {name: {en: Zugdidi, ru: Зугдиди}, at: [41.9, 42.5]}
      gori: {name: {en: Gori, ru: Гори}, at: [44.1, 42.0]}
      gali: {name: {en: Gali, ru: Гали}, at: [41.7, 42.6]}
      tskhinvali: {name: {en: Tskhinvali, ru: Цхинвали}, at: [44.0, 42.2]}
  MDA:
    towns:
      tiraspol: {name: {en: Tiraspol, ru: Тирасполь}, at: [29.6, 46.8]}
      balti: {name: {en: Balti, ru: Бельцы}, at: [27.9, 47.8]}
      bender: {name: {en: Bender, ru: Бендеры}, at: [29.5, 46.8]}
      dubasari: {name: {en: Dubasari, ru: Дубоссары}, at: [29.2, 47.3]}
  AFG:
    towns:
      kandahar: {name: {en: Kandahar, ru: Кандагар}, at: [65.7, 31.6]}
      herat: {name: {en: Herat, ru: Герат}, at: [62.2, 34.3]}
      mazar: {name: {en: Mazar-i-Sharif, ru: Мазари-Шариф}, at: [67.1, 36.7]}
      kunduz: {name: {en: Kunduz, ru: Кундуз}, at: [68.9, 36.7]}
      spin-boldak: {name: {en: Spin Boldak, ru: Спин-Булдак}, at: [66.4, 31.0]}
  IRN:
    towns:
      mashhad: {name: {en: Mashhad, ru: Мешхед}, at: [59.6, 36.3]}
      tabriz: {name: {en: Tabriz, ru: Тебриз}, at: [46.3, 38.1]}
      urmia: {name: {en: Urmia, ru: Урмия}, at: [45.1, 37.6]}
      zahedan: {name: {en: Zahedan, ru: Захедан}, at: [60.9, 29.5]}
  CHN:
    towns:
      shanghai: {name: {en: Shanghai, ru: Шанхай}, at: [121.5, 31.2]}
      urumqi: {name: {en: Urumqi, ru: Урумчи}, at: [87.6, 43.8]}
      kashgar: {name: {en: Kashgar, ru: Кашгар}, at: [76.0, 39.5]}
      heihe: {name: {en: Heihe, ru: Хэйхэ}, at: [127.5, 50.2]}
  TUR:
    towns:
      istanbul: {name: {en: Istanbul, ru: Стамбул}, at: [29.0, 41.0]}
      diyarbakir: {name: {en: Diyarbakir, ru: Диярбакыр}, at: [40.2, 37.9]}
      van: {name: {en: Van, ru: Ван}, at: [43.4, 38.5]}
      kars: {name: {en: Kars, ru: Карс}, at: [43.1, 40.6]}
      hakkari: {name: {en: Hakkari, ru: Хаккяри}, at: [43.7, 37.6]}
  USA:
    towns:
      new-york: {name: {en: New York, ru: Нью-Йорк}, at: [-74.0, 40.7]}
      los-angeles: {name: {en: Los Angeles, ru: Лос-Анджелес}, at: [-118.2, 34.1]}
      el-paso: {name: {en: El Paso, ru: Эль-Пасо}, at: [-106.5, 31.8]}
