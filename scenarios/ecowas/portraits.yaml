# yaml-language-server: $schema=../scenario.schema.json
# Leaders for whom a derived face would be plainly wrong. Model-labelled. Portraits have no effect on results.

portraits:
  Ellen Johnson Sirleaf: {sex: female, skin: brown, glasses: rimless, dress: robe, dress_colour: green, hat: turban}
  Ruth Perry: {sex: female, head: round, skin: dark, dress: robe, dress_colour: gold, hat: turban}
  Margaret Thatcher: {sex: female, skin: pale, hair: swept back, hair_colour: blond, grey_at: 90, dress_colour: blue}
  Theresa May: {sex: female, head: long, skin: pale, hair_colour: grey, dress_colour: blue}
  Liz Truss: {sex: female, skin: pale, hair_colour: blond, eye_colour: blue}
  Rishi Sunak: {head: narrow, skin: tan, hair: parted, tie: blue}
  Barack Obama: {head: long, skin: brown, grey_at: 66, tie: blue}
