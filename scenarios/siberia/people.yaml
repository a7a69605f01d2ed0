# yaml-language-server: $schema=../scenario.schema.json
# Who holds office in December 2009. Successors come from the model, and get invented names.
# Tuleyev, Fernández, Vargas, Diez Acosta, Toledo, Serrano and Mengistu are the wiki's (siberian.yaml). It does not date their
# terms: Toledo comes first because the older revision names him, and Mengistu is given only as chairman of the African
# confederation.
# Every other name is invented, and so is every portrait: none is a likeness. Regimes, orientations and years of birth are
# model-labelled. The election calendars are those of the real countries, by background.

states:
  SIB: {government: {regime: party, born: 1944, orientation: -1, leader: Aman Tuleyev}}
  DOM:
    government:
      regime: democracy
      orientation: -0.4
      elections: {next: 2012-08-16}
      successors: generated
      born: 1950
      leader: Miguel Vargas Maldonado
  CUB: {government: {regime: party, orientation: -0.8, successors: generated, born: 1946, leader: Tomás Diez Acosta}}
  CRI:
    government:
      regime: democracy
      elections: {term_limit: 1, next: 2010-05-08}
      successors: generated
      leader: Ricardo Toledo
      invented_names: [Camilo Serrano]
  ETH: {government: {regime: party, orientation: -0.4, successors: generated, born: 1937, leader: Mengistu Haile Mariam}}
  NIC: {government: {regime: party, orientation: -0.6, elections: {years: 5}, successors: generated, leader: Ernesto Baltodano}}
  NCY: {government: {regime: military, successors: generated, leader: Anselmo Viales}}
  ERI: {government: {regime: party, successors: generated, leader: Tesfay Ghirmay}}
  SSD: {government: {regime: personal, successors: generated, leader: Joseph Malual}}
  ANU: {government: {regime: democracy, successors: generated, leader: Aurelio Quispe}}
  BRA:
    government: {regime: democracy, orientation: 1, elections: {next: 2011-01-01}, successors: generated, leader: Cecília Brandão}
  ARG: {government: {regime: democracy, elections: {next: 2011-12-10}, successors: generated, leader: Horacio Etcheverry}}
  IMC: {government: {regime: monarchy, successors: generated, leader: Jin Yuheng}}
  ANZ: {government: {regime: democracy, elections: {years: 3, term_limit: 0}, successors: generated, leader: Graham Tolhurst}}
  ECF: {government: {regime: democracy, successors: generated, leader: Winston Alleyne}}

organisations:
  CSTO:
    secretaries: {SIB: [Matvei Korzhavin], DOM: [Leonel Fernández]}   # the source does not name the head who dies in 2011

portraits:
  Aman Tuleyev:
    head: round
    skin: olive
    hair: swept back
    grey_at: 85
    eyes: almond
    brows: thick
    nose: wide
    dress_colour: black
    tie: red
  Miguel Vargas Maldonado: {head: oval, skin: tan, hair: receding, grey_at: 72, nose: wide, dress_colour: navy, tie: blue}
  Tomás Diez Acosta:
    head: long
    skin: fair
    hair: balding
    grey_at: 60
    glasses: square
    moustache: true
    dress: jacket
    dress_colour: white
  Ernesto Baltodano:
    head: square
    skin: tan
    grey_at: 80
    beard: short
    dress: fatigues
    dress_colour: olive
    hat: beret
    tie: black
  Ricardo Toledo:
    head: broad
    skin: fair
    hair: parted
    hair_colour: brown
    grey_at: 80
    glasses: rimless
    dress_colour: grey
    tie: green
  Camilo Serrano: {head: narrow, skin: olive, hair: curly, grey_at: 85, beard: goatee, dress_colour: brown, tie: gold}
  Mengistu Haile Mariam: {head: narrow, skin: dark, hair: short, grey_at: 74, moustache: true, dress: jacket, dress_colour: blue}
  Anselmo Viales: {head: broad, skin: tan, beard: stubble, glasses: dark, dress: fatigues, dress_colour: green, hat: flat cap}
  Cecília Brandão: {sex: female, skin: tan, hair: bob, hair_colour: brown, grey_at: 90, dress_colour: green}
  Jin Yuheng: {head: long, skin: olive, eyes: almond, beard: goatee, dress: robe, dress_colour: gold, hat: skullcap}
  Winston Alleyne: {head: square, skin: dark, hair: bald, glasses: round, dress_colour: grey, tie: gold}
  Tesfay Ghirmay: {head: long, skin: brown, hair: curly, grey_at: 85, moustache: true, dress: jacket, dress_colour: brown}
