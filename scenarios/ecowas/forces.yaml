# yaml-language-server: $schema=../scenario.schema.json
# The Community never had a standing army: these are the troops that its members had ready when it mattered. Strengths are rounded
# background, checked against what was sent (alliances.yaml: 3,500 men in 1990, 600 in 1999, 3,600 in 2003, 629 in 2012, 7,000 in
# 2017).

units:
  nigerian-brigades: {organisation: ECOWAS, owner: NGA, name: "Nigerian brigades", force: force, personnel: 9000, readiness: 0.6}
  ghanaian-battalions:
    organisation: ECOWAS
    owner: GHA
    name: "Ghanaian battalions"
    force: force
    personnel: 1500
    readiness: 0.5
  guinean-battalion: {organisation: ECOWAS, owner: GIN, name: "Guinean battalion", force: force, personnel: 600, readiness: 0.4}
  leonean-battalion:
    organisation: ECOWAS
    owner: SLE
    name: "Sierra Leonean battalion"
    force: force
    personnel: 350
    readiness: 0.3
  gambian-company: {organisation: ECOWAS, owner: GMB, name: "Gambian company", force: force, personnel: 150, readiness: 0.4}
  senegalese-battalions:
    organisation: ECOWAS
    owner: SEN
    name: "Senegalese battalions"
    force: force
    personnel: 1500
    readiness: 0.5
  nigerian-blue:
    organisation: ECOWAS
    owner: NGA
    name: "Nigerian peacekeepers"
    force: peacekeepers
    personnel: 1200
    readiness: 0.6
  ghanaian-blue:
    organisation: ECOWAS
    owner: GHA
    name: "Ghanaian peacekeepers"
    force: peacekeepers
    personnel: 900
    readiness: 0.6
  senegalese-blue:
    organisation: ECOWAS
    owner: SEN
    name: "Senegalese peacekeepers"
    force: peacekeepers
    personnel: 1500
    readiness: 0.6
  togolese-blue:
    organisation: ECOWAS
    owner: TGO
    name: "Togolese peacekeepers"
    force: peacekeepers
    personnel: 300
    readiness: 0.5
  beninese-blue:
    organisation: ECOWAS
    owner: BEN
    name: "Beninese peacekeepers"
    force: peacekeepers
    personnel: 300
    readiness: 0.5
  nigerien-blue:
    organisation: ECOWAS
    owner: NER
    name: "Nigerien peacekeepers"
    force: peacekeepers
    personnel: 300
    readiness: 0.5

bases:
  abidjan: {name: "French marines at Port-Bouët", host: CIV, holder: FRA, since: 1978-01-01, personnel: 900}
  dakar: {name: "French forces at Dakar", host: SEN, holder: FRA, since: 1974-03-29, personnel: 1100}
  niamey: {name: "French aircraft at Niamey", host: NER, holder: FRA, since: 2013-02-01, until: 2023-12-22, personnel: 1500}
  gao: {name: "Operation Barkhane, Gao", host: MLI, holder: FRA, since: 2014-08-01, until: 2022-08-15, personnel: 2400}
