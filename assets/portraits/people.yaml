# The speakers on cards, with the keys of a scenario's `portraits`.
speakers:
  chief of staff: {age: 62, head: broad, moustache: true, brows: thick, dress: uniform, dress_colour: olive, tie: red, hat: peaked cap}
  minister: {age: 48, hair: parted, hair_colour: brown, head: long}
  minister of energy: {sex: female, age: 46, nose: small, dress_colour: purple}
  ambassador: {age: 68, head: narrow, hair: swept back, glasses: round, dress_colour: grey}
  secretary general: {age: 62, head: round, hair: balding, glasses: square, dress_colour: black}
  commander: {age: 46, head: square, dress: fatigues, dress_colour: olive, hat: beret}
  foreign minister: {age: 54, head: long, hair: swept back, beard: goatee, nose: long, dress_colour: black}
  envoy: {age: 36, head: narrow, hair: fringe, dress_colour: grey}
  president: {sex: female, age: 55, hair: bun, hair_colour: brown}
  armed: {age: 30, brows: thick, eyes: hooded, dress: fatigues, dress_colour: olive, hat: mask}
  woman: {sex: female, age: 36, hair: long, hair_colour: brown, nose: small, dress: jumper, dress_colour: green}
  old woman: {sex: female, age: 76, head: round, dress: jumper, dress_colour: brown, tie: red, hat: headscarf}
  girl: {sex: female, age: 16, head: narrow, hair: plaits, nose: small}
  man: {age: 42, head: square, hair_colour: brown, dress: jumper, dress_colour: grey}
  old man: {age: 78, head: narrow, hair: balding, hair_colour: white, moustache: true, dress: jumper, dress_colour: brown}
  young man: {age: 20, head: narrow, hair: curly, dress: jumper, dress_colour: red}
  worker: {age: 48, head: broad, nose: wide, beard: stubble, dress: jacket, dress_colour: brown, hat: flat cap}
  priest: {age: 70, hair: receding, beard: long, dress: robe, dress_colour: black, tie: gold}

# The features from which an undeclared leader's are picked. A repeated value is likelier.
anywhere:
  head: [oval, round, square, long, broad, narrow]
  skin: [pale, fair, fair, olive]
  hair: [short, parted, parted, swept back, fringe, receding, balding]
  hair_colour: [black, brown, brown, blond]
  grey_at: [56, 64, 72, 80, 90]
  eyes: [open, open, hooded]
  eye_colour: [brown, blue, green, grey]
  brows: [thin, medium, thick]
  nose: [straight, small, wide, long]
  moustache: [false, false, false, false, true]
  beard: [none, none, none, none, none, none, none, goatee, short]
  glasses: [none, none, none, none, none, round, square, rimless]
  dress_colour: [navy, navy, black, grey]
  tie: [red, blue, green, purple, gold]
women: {sex: [female], hair: [bob, bun, long], brows: [thin], moustache: [false], beard: [none], hat: [none], dress_colour: [navy, red, green, blue]}

# What differs by state id. Model-labelled.
regions:
  - states: [KAZ, KGZ, UZB, TKM, MNG, CHN, IMC, JPN, KOR, PRK, TWN, VNM, THA, IDN, MYS, PHL,
      BRN, BTN, HKG, KHM, LAO, MAC, MMR, SGP]
    features: {skin: [olive, olive, tan], hair_colour: [black], eyes: [almond], eye_colour: [brown], beard: [none]}
  - states: [ARM, AZE, GEO, TJK, TUR, GRC, IRQ, SYR, JOR, EGY, LBY, TUN, DZA, MAR, MEX,
      CYP, ISR, LBN, PSE]
    features: {skin: [fair, olive, tan], hair_colour: [black], eye_colour: [brown]}
  - states: [ANU, BOL, BRA, COL, CRI, CUB, DOM, ECU, GTM, HND, NCY, NIC, PAN, PER, PRY, SLV, VEN,
      BLZ, CHL, PRI]
    features: {skin: [fair, olive, tan, tan, brown], hair_colour: [black, black, brown], eye_colour: [brown]}
  - states: [AFG, IRN, SAU]
    features: {skin: [olive, tan], hair_colour: [black], eye_colour: [brown], beard: [short, long], dress: [robe, jacket]}
  - states: [IND, PAK, BGD, LKA, MRT, CPV, ECF,
      ARE, BHR, ESH, KWT, OMN, QAT, YEM, MDV, NPL, MUS, SYC, GUY, SUR, TTO, TLS, FSM, KIR, MHL, NRU, PLW, TON, TUV, WSM]
    features: {skin: [tan, brown], hair_colour: [black], eye_colour: [brown]}
  - states: [BEN, BFA, CIV, GHA, GIN, GMB, GNB, LBR, MLI, NER, NGA, SEN, SLE, TGO, TCD, CMR, COD, AGO, ETH, ERI, SSD, KEN, SDN, TZA, UGA, ZAF,
      BDI, BWA, CAF, COG, COM, DJI, GAB, GNQ, LSO, MDG, MOZ, MWI, NAM, RWA, SOM, STP, SWZ, ZMB, ZWE]
    features: {skin: [brown, dark], hair: [short, short, receding, bald], hair_colour: [black], eye_colour: [brown], dress: [suit, suit, robe]}
  - states: [ATG, BHS, BRB, DMA, GRD, HTI, JAM, KNA, LCA, VCT, FJI, PNG, SLB, VUT]
    features: {skin: [brown, dark], hair: [short, short, receding, bald], hair_colour: [black], eye_colour: [brown]}
