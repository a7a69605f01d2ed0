# yaml-language-server: $schema=../scenario.schema.json
# The map: who holds land in fact that is another's by law. The land is always coloured as its owner's; hatching shows the holder,
# grey hatching local rulers whom the owner does not obey. Whole pieces only: of Donetsk a part is not held. Days by background.
# A piece that goes with a place of a crisis (`piece` in crises.yaml) is held by who has the place in the end, and from then on its dates
# do not count. Land that a later war decides changes hands by an `occupy` effect, in an event that depends on that war.

map:
  projection: albers
  # Names and dates are model-labelled from memory.
  former_capitals:
    Astana: {name: {en: Almaty, ru: Алма-Ата}, latitude: 43.24, longitude: 76.95, until: 1997-12-10}
  place_names:
    Astana:
      1961: {en: Tselinograd, ru: Целиноград}
      1992-07-06: {en: Akmola, ru: Акмола}
      1998-05-06: {en: Astana, ru: Астана}
      2019-03-23: {en: Nur-Sultan, ru: Нур-Султан}
      2022-09-19: {en: Astana, ru: Астана}
    Almaty: {1921: {en: Alma-Ata, ru: Алма-Ата}, 1993-01-28: {en: Almaty, ru: Алма-Ата}}
    Shymkent: {1924: {en: Chimkent, ru: Чимкент}, 1992-09-08: {en: Shymkent, ru: Шымкент}}
    Aktobe: {1891: {en: Aktyubinsk, ru: Актюбинск}, 1999-03-11: {en: Aktobe, ru: Актобе}}
    Taraz: {1938: {en: Dzhambul, ru: Джамбул}, 1993-05-04: {en: Zhambyl, ru: Жамбыл}, 1997-01-08: {en: Taraz, ru: Тараз}}
    Kyzylorda: {1925: {en: Kzyl-Orda, ru: Кзыл-Орда}, 1997-06-17: {en: Kyzylorda, ru: Кызылорда}}
    Kurgan-Tyube: {2018-01-22: {en: Bokhtar, ru: Бохтар}}
    Isfana: {2022-03-18: {en: Razzakov, ru: Раззаков}}
    Turkmenabat: {1940: {en: Chardzhou, ru: Чарджоу}, 1999: {en: Turkmenabat, ru: Туркменабат}}
    Serhetabat: {1890: {en: Kushka, ru: Кушка}, 2000: {en: Serhetabat, ru: Серхетабад}}
  pieces:
    UA-CRIMEA:
      name: {en: Crimea, ru: Крым}
      source: "changes hands in crimea_2014"
    UA-LUHANSK:
      name: {en: Luhansk Oblast, ru: Луганская область}
      source: "changes hands in luhansk_2022"
    UA-DONETSK:
      name: {en: Donetsk Oblast, ru: Донецкая область}
      source: "changes hands in donetsk_2022"
    GE-ABKHAZIA:
      name: {en: Abkhazia, ru: Абхазия}
      control: {1993-09-30: null}
      source: "background: Sukhumi falls"
    GE-SOUTH-OSSETIA:
      name: {en: South Ossetia, ru: Южная Осетия}
      control: {1992-06-24: null}
      source: "background: the Sochi agreement"
    MD-TRANSNISTRIA:
      name: {en: Transnistria, ru: Приднестровье}
      control: {1992-03-02: null}
      source: "background: fighting on the Dniester, ceasefire in July 1992"
    AZ-KARABAKH:
      name: {en: Nagorno-Karabakh, ru: Нагорный Карабах}
      control: {1992-05-09: ARM}
      source: "background: Shusha falls"
    AZ-AROUND-KARABAKH:
      name: {en: The land around Nagorno-Karabakh, ru: Территория вокруг Нагорного Карабаха}
      control: {1993-10-30: ARM}
      source: "background: seven districts, some earlier"
  background:
    NATO:
      accessions:
        1949-08-24: [BEL, CAN, DNK, FRA, GBR, ISL, ITA, LUX, NLD, NOR, PRT, USA]
        1952-02-18: [GRC, TUR]
        1955-05-06: [DEU]
        1982-05-30: [ESP]
        1999-03-12: [CZE, HUN, POL]
        2004-03-29: [BGR, EST, LTU, LVA, ROU, SVK, SVN]
        2009-04-01: [ALB, HRV]
        2017-06-05: [MNE]
        2020-03-27: [MKD]
        2023-04-04: [FIN]
        2024-03-07: [SWE]
      source: >-
        background: the depositary's dates of accession to the North Atlantic Treaty (in force 24 August 1949; protocols of 1952, 1955,
        1982, 1999, 2004, 2009, 2017, 2020, 2023 and 2024), as the alliance publishes them
