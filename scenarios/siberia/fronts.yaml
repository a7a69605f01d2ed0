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
  SIB:
    front_towns:
      taonan: {name: Taonan, at: [122.78, 45.33], inhabitants: 110000}
      daan: {name: Da'an, at: [124.3, 45.5], inhabitants: 93000}
      harbin: {name: Harbin, at: [126.65, 45.75], inhabitants: 5200000, airfield: true}
      ulanhot: {name: Ulanhot, at: [122.08, 46.08], inhabitants: 170000}
      nakhodka: {name: Nakhodka, at: [132.87, 42.82], inhabitants: 150000, terrain: rolling}
      artyom: {name: Artyom, at: [132.19, 43.36], inhabitants: 100000, terrain: rolling, airfield: true}
      vladivostok: {name: Vladivostok, at: [131.87, 43.11], inhabitants: 600000, airfield: true}
    approaches:
      IMC: [{km: 43, via: [taonan, daan, harbin]}, {km: 85, via: [ulanhot, qiqihar]}]
      sea: [{km: 3, via: [nakhodka, artyom, vladivostok]}]
  DOM:
    front_towns:
      azua: {name: Azua, at: [-70.73, 18.45], inhabitants: 59000, terrain: rugged}
      santo-domingo: {name: Santo Domingo, at: [-69.94, 18.48], inhabitants: 2200000}
    approaches:
      sea: [{km: 3, via: [barahona, azua, santo-domingo]}]
  CUB:
    front_towns:
      nueva-gerona: {name: Nueva Gerona, at: [-82.8, 21.89], inhabitants: 20000}
    approaches:
      sea: [{km: 18, via: [la-fe, nueva-gerona]}]
  NIC:
    front_towns:
      masaya: {name: Masaya, at: [-86.09, 11.97], inhabitants: 130000, terrain: rugged}
      managua: {name: Managua, at: [-86.27, 12.15], inhabitants: 970000, terrain: rugged}
      san-carlos: {name: San Carlos, at: [-84.78, 11.19], inhabitants: 13000}
      juigalpa: {name: Juigalpa, at: [-85.36, 12.11], inhabitants: 50000, terrain: rolling}
    approaches:
      NCY: [{km: 29, via: [rivas, masaya, managua]}]
      CRI: [{km: 16, via: [san-carlos, juigalpa, managua]}]
      sea: [{km: 5, via: [bluefields, juigalpa, managua]}, {km: 12, via: [leon, managua]}]
  CRI:
    front_towns:
      quesada: {name: Quesada, at: [-84.43, 10.33], inhabitants: 27000, terrain: rugged}
      san-jose: {name: San José, at: [-84.08, 9.93], inhabitants: 340000, terrain: rugged}
      puntarenas: {name: Puntarenas, at: [-84.84, 9.97], inhabitants: 36000, terrain: rolling}
    approaches:
      NIC: [{km: 7, via: [los-chiles, quesada, alajuela, san-jose]}]
      NCY: [{km: 18, via: [puntarenas, alajuela, san-jose]}]
      sea: [{km: 3, via: [limon, san-jose]}, {km: 1, via: [puntarenas, alajuela, san-jose]}]
  NCY:
    front_towns:
      la-cruz: {name: La Cruz, at: [-85.63, 11.07], inhabitants: 4300, terrain: rolling}
      liberia: {name: Liberia, at: [-85.44, 10.63], inhabitants: 45000, terrain: rolling}
      canas: {name: Cañas, at: [-85.1, 10.43], inhabitants: 20000, terrain: rolling}
    approaches:
      NIC: [{km: 8, via: [la-cruz, liberia]}]
      CRI: [{km: 24, via: [canas, liberia]}]
      sea: [{km: 5, via: [la-cruz, liberia]}]
  ETH:
    front_towns:
      adigrat: {name: Adigrat, at: [39.46, 14.28], inhabitants: 120000, terrain: rugged}
      axum: {name: Axum, at: [38.72, 14.12], inhabitants: 41000, terrain: rolling, airfield: true}
      gambela: {name: Gambela, at: [34.58, 8.25], inhabitants: 42000, terrain: rolling, airfield: true}
      jimma: {name: Jimma, at: [36.83, 7.67], inhabitants: 240000, terrain: rugged, airfield: true}
      addis-ababa: {name: Addis Ababa, at: [38.75, 9.04], inhabitants: 2800000, terrain: rugged}
    approaches:
      ERI: [{km: 25, via: [adigrat, mekelle]}, {km: 37, via: [axum]}]
      SSD: [{km: 64, via: [gambela, jimma, addis-ababa]}]
  ERI:
    front_towns:
      mendefera: {name: Mendefera, at: [38.82, 14.89], inhabitants: 18000, terrain: rolling}
      asmara: {name: Asmara, at: [38.93, 15.33], inhabitants: 560000, terrain: rugged}
      barentu: {name: Barentu, at: [37.59, 15.11], inhabitants: 16000, terrain: rolling}
    approaches:
      ETH: [{km: 34, via: [mendefera, asmara]}, {km: 41, via: [barentu, keren]}]
      sea: [{km: 3, via: [massawa, asmara]}]
  SSD:
    front_towns:
      nasir: {name: Nasir, at: [33.07, 8.6], inhabitants: 1700}
    approaches:
      ETH: [{km: 25, via: [nasir, malakal]}]
  IMC:
    front_towns:
      bayan-obo: {name: Bayan Obo, at: [109.97, 41.77], inhabitants: 27000}
      baotou: {name: Baotou, at: [109.84, 40.65], inhabitants: 2200000, terrain: rolling, airfield: true}
      hohhot: {name: Hohhot, at: [111.75, 40.84], inhabitants: 2400000, terrain: rugged}
    approaches:
      SIB: [{km: 86, via: [bayan-obo, baotou, hohhot]}]
  ANU:
    front_towns:
      pisco: {name: Pisco, at: [-76.21, -13.71], inhabitants: 62000, airfield: true}
      lima: {name: Lima, at: [-77.04, -12.05], inhabitants: 7700000, terrain: rolling}
    approaches:
      sea: [{km: 3, via: [pisco, lima]}]
  BRA:
    front_towns:
      santos: {name: Santos, at: [-46.33, -23.96], inhabitants: 430000, terrain: rugged}
      sao-paulo: {name: São Paulo, at: [-46.64, -23.55], inhabitants: 12000000, airfield: true}
    approaches:
      sea: [{km: 2, via: [santos, sao-paulo]}]
  ARG:
    front_towns:
      la-plata: {name: La Plata, at: [-57.95, -34.92], inhabitants: 200000}
      buenos-aires: {name: Buenos Aires, at: [-58.38, -34.6], inhabitants: 2900000}
    approaches:
      sea: [{km: 10, via: [la-plata, buenos-aires]}]
  ANZ:
    front_towns:
      jervis-bay: {name: Jervis Bay, at: [150.7, -35.14], inhabitants: 400}
    approaches:
      sea: [{km: 2, via: [jervis-bay]}]
  ECF:
    front_towns:
      bridgetown: {name: Bridgetown, at: [-59.62, 13.1], inhabitants: 99000}
    approaches:
      sea: [{km: 2, via: [bridgetown]}]
