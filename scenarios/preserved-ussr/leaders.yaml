# yaml-language-server: $schema=../scenario.schema.json
# The leaders of December 1991 are real, and inherited from the real timeline unless they are named here (by background). Their
# successors are not:
# this world has no record of them, so the model finds them. The two presidents in Moscow leave by the events of
# turning_points.yaml.

states:
  UNI:
    government:
      leader: Mikhail Gorbachev
      born: 1931
      regime: party
      orientation: -0.3
      # From several republics, since the office belongs to all.
      invented_names:
        [Anatoly Verkhovtsev, Yerlan Sagyndykov, Viktar Hrynkevich, Rustam Khalmatov, Lev Zavadsky, Marat Dzhumaliev]
  TAT: {government: {successors: generated, born: 1937, leader: Mintimer Shaimiev}}
  GEO: {government: {successors: generated, born: 1939, leader: Zviad Gamsakhurdia}}
  AFG: {government: {successors: generated, born: 1947, leader: Mohammad Najibullah}}
  GBR: {government: {successors: generated, elections: {next: 1992-04-10}}}
  ARM: {government: {successors: generated}}
  BLR: {government: {successors: generated}}
  KAZ: {government: {successors: generated}}
  KGZ: {government: {successors: generated}}
  UZB: {government: {successors: generated}}
  AZE: {government: {successors: generated}}
  TKM: {government: {successors: generated}}
  UKR: {government: {successors: generated}}
  MDA: {government: {successors: generated}}
  TUR: {government: {successors: generated}}
  CHN: {government: {successors: generated}}
  IRN: {government: {successors: generated}}
  USA: {government: {successors: generated}}
  FRA: {government: {successors: generated}}
  DEU: {government: {successors: generated}}

organisations:
  CSTO:
    secretaries: {RUS: [Arkady Belozerov]}   # invented: the source names nobody

# The others' portraits are inherited. None is a likeness.
portraits:
  Mikhail Gorbachev: {head: round, skin: fair, hair: balding, hair_colour: grey, glasses: rimless, dress_colour: grey, tie: red}
  Stanislav Shushkevich: {head: broad, skin: pale, hair: bald, eye_colour: grey, nose: wide, dress_colour: navy, tie: blue}
  Rahmon Nabiyev:
    head: square
    skin: tan
    hair: swept back
    grey_at: 58
    brows: thick
    eyes: hooded
    dress_colour: brown
    tie: green
  Saparmurat Niyazov:
    head: round
    skin: olive
    hair: parted
    hair_colour: grey
    eyes: almond
    brows: thick
    dress_colour: black
    tie: gold
  Ayaz Mutalibov: {head: long, skin: olive, hair: parted, grey_at: 75, nose: long, dress_colour: navy, tie: purple}
  Leonid Kravchuk:
    head: oval
    skin: fair
    hair: swept back
    hair_colour: white
    glasses: square
    eye_colour: grey
    dress_colour: black
    tie: blue
  Mintimer Shaimiev: {head: oval, skin: fair, hair: receding, grey_at: 72, eyes: hooded, hat: skullcap, dress_colour: green}
  Yerlan Sagyndykov: {head: round, skin: olive, eyes: almond, hair: parted, glasses: square, tie: blue}
  Rustam Khalmatov: {head: square, skin: tan, hair: receding, moustache: true, dress_colour: grey, tie: green}
  Marat Dzhumaliev: {head: broad, skin: olive, eyes: almond, hair: fringe, dress_colour: black, tie: red}
  Zviad Gamsakhurdia:
    head: long
    skin: fair
    hair: swept back
    grey_at: 56
    moustache: true
    eyes: hooded
    dress_colour: black
    tie: red
  Mohammad Najibullah: {head: broad, skin: tan, hair: parted, moustache: true, brows: thick, dress_colour: grey, tie: red}
