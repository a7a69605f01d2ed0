# yaml-language-server: $schema=../scenario.schema.json
# Stylised portraits, by the leader's name. Model-labelled. They have no effect on results.

portraits:
  Boris Yeltsin:
    head: broad
    skin: fair
    hair: swept back
    hair_colour: white
    eyes: hooded
    eye_colour: blue
    brows: thin
    nose: wide
    tie: red
  Vladimir Putin:
    head: oval
    skin: pale
    hair: receding
    hair_colour: blond
    grey_at: 78
    eyes: hooded
    eye_colour: blue
    brows: thin
    nose: long
    dress_colour: black
    tie: red
  Dmitry Medvedev: {head: round, skin: pale, hair: short, hair_colour: brown, eye_colour: grey, tie: blue}
  Alexander Lukashenko:
    head: broad
    skin: fair
    hair: balding
    hair_colour: brown
    grey_at: 67
    moustache: true
    nose: long
    tie: green
  Levon Ter-Petrosyan: {head: long, skin: olive, hair: swept back, eyes: hooded, nose: long, dress_colour: grey, tie: black}
  Robert Kocharian: {head: long, skin: olive, hair: receding, grey_at: 64, nose: long, dress_colour: grey, tie: navy}
  Serzh Sargsyan: {head: oval, skin: olive, hair: short, grey_at: 54, eyes: hooded, tie: purple}
  Nikol Pashinyan: {head: oval, skin: fair, hair: short, grey_at: 59, beard: short, tie: purple}
  Nursultan Nazarbayev: {head: round, skin: olive, hair: short, grey_at: 72, eyes: almond, brows: thin, tie: blue}
  Kassym-Jomart Tokayev:
    head: square
    skin: olive
    hair: parted
    grey_at: 64
    eyes: almond
    nose: wide
    glasses: rimless
    tie: blue
  Askar Akayev:
    head: round
    skin: olive
    hair: balding
    grey_at: 74
    eyes: almond
    brows: thick
    nose: small
    dress_colour: grey
    tie: red
  Kurmanbek Bakiyev: {head: broad, skin: olive, hair: parted, eyes: almond, tie: red}
  Roza Otunbayeva:
    sex: female
    head: round
    skin: olive
    grey_at: 85
    eyes: almond
    nose: small
    glasses: rimless
    dress_colour: red
  Almazbek Atambayev: {head: oval, skin: olive, hair: swept back, grey_at: 62, eyes: almond, tie: blue}
  Sooronbay Jeenbekov: {head: long, skin: tan, hair: parted, grey_at: 76, eyes: almond, dress_colour: black, tie: navy}
  Sadyr Japarov: {head: round, skin: olive, hair: fringe, grey_at: 75, eyes: almond, nose: small, tie: red}
  Emomali Rahmon:
    head: broad
    skin: tan
    hair: swept back
    grey_at: 86
    eyes: hooded
    brows: thick
    nose: wide
    dress_colour: black
    tie: gold
  Islam Karimov:
    head: square
    skin: olive
    hair: receding
    grey_at: 66
    eyes: hooded
    nose: wide
    dress_colour: black
    tie: blue

  # Leaders outside the alliance for whom a derived face would be plainly wrong.
  Nino Burjanadze: {sex: female, skin: fair, hair: swept back, hair_colour: brown}
  Maia Sandu: {sex: female, head: narrow, skin: pale, hair_colour: brown}
  Tansu Ciller: {sex: female, skin: fair, hair_colour: blond, dress_colour: white}
  Angela Merkel: {sex: female, head: round, skin: pale, hair_colour: blond, grey_at: 90, eye_colour: blue, dress_colour: green}
  Theresa May: {sex: female, head: long, skin: pale, hair_colour: grey, dress_colour: blue}
  Liz Truss: {sex: female, skin: pale, hair_colour: blond, eye_colour: blue}
  Rishi Sunak: {head: narrow, skin: tan, hair: parted, tie: blue}
  Barack Obama: {head: long, skin: brown, grey_at: 66, tie: blue}
