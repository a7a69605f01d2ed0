# yaml-language-server: $schema=../scenario.schema.json
# The map: who holds land in fact that is another's by law. The land is always coloured as its owner's; hatching shows the holder,
# grey hatching local rulers whom the owner does not obey. Whole pieces only: of Donetsk a part is not held. Days by background.
# A piece that goes with a place of a crisis (`piece` in crises.yaml) is held by who has the place in the end, and from then on
# its dates
# do not count. Land that a later war decides changes hands by an `occupy` effect, in an event that depends on that war.

map:
  projection: albers
  longitude: 68
  latitude: 50
  # Names and dates are model-labelled from memory.
  former_capitals:
    Astana: {name: Almaty, at: [76.95, 43.24], until: 1997-12-10}
  place_names:
    Astana:
      1961: Tselinograd
      1992-07-06: Akmola
      1998-05-06: Astana
      2019-03-23: Nur-Sultan
      2022-09-19: Astana
    Almaty: {1921: Alma-Ata, 1993-01-28: Almaty}
    Shymkent: {1924: Chimkent, 1992-09-08: Shymkent}
    Aktobe: {1891: Aktyubinsk, 1999-03-11: Aktobe}
    Taraz: {1938: Dzhambul, 1993-05-04: Zhambyl, 1997-01-08: Taraz}
    Kyzylorda: {1925: Kzyl-Orda, 1997-06-17: Kyzylorda}
    Kurgan-Tyube: {2018-01-22: Bokhtar}
    Isfana: {2022-03-18: Razzakov}
    Turkmenabat: {1940: Chardzhou, 1999: Turkmenabat}
    Kokshetau: {1868: Kokchetav, 1993-10-07: Kokshetau}
    Zhanaozen: {1968: Novy Uzen, 1993-10-07: Zhanaozen}
    Turkmenbashi: {1869: Krasnovodsk, 1993-12-27: Turkmenbashi}
    Serhetabat: {1890: Kushka, 2000: Serhetabat}
  pieces:
    UA-CRIMEA:
      name: Crimea
      source: "changes hands in crimea_2014"
    UA-LUHANSK:
      name: Luhansk Oblast
      source: "changes hands in luhansk_2022"
    UA-DONETSK:
      name: Donetsk Oblast
      source: "changes hands in donetsk_2022"
    GE-ABKHAZIA:
      name: Abkhazia
      control: {1993-09-30: null}
      source: "background: Sukhumi falls"
    GE-SOUTH-OSSETIA:
      name: South Ossetia
      control: {1992-06-24: null}
      source: "background: the Sochi agreement"
    MD-TRANSNISTRIA:
      name: Transnistria
      control: {1992-03-02: null}
      source: "background: fighting on the Dniester, ceasefire in July 1992"
    AZ-KARABAKH:
      name: Nagorno-Karabakh
      control: {1992-05-09: ARM}
      source: "background: Shusha falls"
    AZ-AROUND-KARABAKH:
      name: The land around Nagorno-Karabakh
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
        background: the depositary's dates of accession to the North Atlantic Treaty (in force 24 August 1949; protocols of 1952,
        1955, 1982, 1999, 2004, 2009, 2017, 2020, 2023 and 2024), as the alliance publishes them
