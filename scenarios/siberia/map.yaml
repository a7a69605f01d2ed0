# yaml-language-server: $schema=../scenario.schema.json
# The lands of this scenario in pieces of today's map. Siberia: the Siberian and Far Eastern regions, 11.2 million square km, against the
# 11.3 million that siberian.yaml (record of the real timeline) gives for the Russian republic inside it, and Kazakhstan, with which it
# proclaimed the union of 1984. Nicoya: the province of Guanacaste. The Andean Union and the East Caribbean Federation: judgement.

map:
  projection: natural_earth
  longitude: 11
  latitude: 4
  shown_as:
    SIB: [KAZ, RU-AL, RU-ALT, RU-BU, RU-KK, RU-TY, RU-KYA, RU-IRK, RU-KEM, RU-NVS, RU-OMS,
      RU-TOM, RU-ZAB, RU-AMU, RU-KAM, RU-KHA, RU-MAG, RU-PRI, RU-SA, RU-SAK, RU-CHU, RU-YEV]
    NCY: [CR-GUANACASTE]
    ANU: [PER, ECU, BOL]
    ARG: [ARG, URY]
    IMC: [CHN]
    ANZ: [AUS, NZL]
    ECF: [ATG, BRB, DMA, GRD, KNA, LCA, VCT]
  pieces:
    CR-GUANACASTE: {name: {en: "Nicoya", ru: "Никоя"}}
