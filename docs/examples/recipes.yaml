# More recipes for docs/scenarios.md. Merge any one of them into two-rivers.yaml, the world of docs/first-scenario.md.
# This file is not a scenario itself. tests/authoring/checks/test_diagnostic_codes.py checks and runs each recipe.

--- # A treaty that must be renewed
organisations:
  COMPACT:
    next_renewal: 2004-01-01
    charter: {term: {years: 4, renewed_by: signature}}

--- # An inner council
# A few members decide for all. With `months`, the seats rotate after that term, in the order of `states`. `always: [chair]`
# reserves a seat for the chair. `by` assigns a vote to the organ.
organisations:
  COMPACT:
    members: {OST: {}}
    charter:
      open_to: everyone
      organs: {inner-circle: {name: The Inner Circle, seats: 2, months: 24, always: [chair]}}
      votes: {use_of_force: {rule: majority, by: inner-circle}}

--- # Peacekeepers under a mandate
organisations:
  CONGRESS:
    name: The Congress
    kind: arbiter
    members: {NRD: {}, SUD: {}, OST: {}}
    charter: {votes: {use_of_force: majority}}
  COMPACT:
    charter:
      arbiter: CONGRESS
      ladder: [consultation, statement, aid, peacekeepers, force, defence]
      in_case_of: {revolt: peacekeepers, abroad: {may: [peacekeepers], needs: [consent, mandate]}}
units:
  nor-blue: {organisation: COMPACT, owner: NRD, name: Norland's Blues, force: peacekeepers, personnel: 800, formed: false}
events:
  blues-raised:
    at: 2001-01-10
    do: [{form_unit: {unit: nor-blue}}, {move_unit: {unit: nor-blue, to: SUD}}]
  border-riots:
    at: 2002-06-01
    crisis: {kind: unrest, target: OST, intensity: 0.6, external: 0.2}
  mandate-asked:
    after: border-riots
    delay: 14
    if: crisis_open(border-riots)
    do: [{ask_mandate: {crisis: border-riots, of: CONGRESS, organisation: COMPACT}}]
  no-mandate:
    on: {what: mandate_refused, crisis: border-riots}
    do: [{message: {text: The Congress will not send anybody.}}]

--- # A second organisation
# This union polices its own governments. It has an inner council and a secretary who mediates without being asked. Its
# decisions cite its own `articles`.
organisations:
  BASIN:
    name: The Basin Community
    kind: union
    leading: SUD
    members: {NRD: {}, OST: {signed_force: true}, SUD: {signed_force: true}}
    charter:
      articles: {use_of_force: Basin Treaty 10, coup: Basin Treaty 25, suspension: Basin Treaty 45}
      ladder: [consultation, statement, mediation, trade_ban, suspension, mission, force]
      in_case_of: {attack: force, revolt: {may: mission, needs: request}, coup: suspension, otherwise: statement}
      votes: {default: 2/3, use_of_force: {rule: 2/3, by: small-council, without: parties}, accession: consensus}
      organs:
        small-council: {name: Council of Two, seats: 2, months: 24}
        secretary: {months: 48, may: [mediation]}
      open_to: [NRD, OST, SUD]
      exit_months: 12
events:
  border-closed: {at: 2003-02-01, title: The border is closed, do: [{propose: {organisation: BASIN, by: SUD, measure: trade_ban, about: NRD}}]}
  new-protocol: {at: 2004-01-01, title: A new protocol, do: [{amend: {organisation: BASIN, set: {in_case_of: {disaster: mission}, days: 1}}}]}

--- # Suspension after a coup
# No event proposes the suspension: a `coup` reaches the council automatically. Here `ends` scripts the soldiers' victory.
organisations:
  COMPACT:
    charter:
      ladder: [consultation, statement, aid, suspension, force, defence]
      in_case_of: {coup: suspension}
events:
  colonels:
    at: 2002-03-01
    crisis: {kind: coup, target: SUD, intensity: 0.25, clarity: 0.9, until: 2002-03-30, ends: held}
    do: [{leader_exit: {state: SUD, how: ousted, stability: -0.05, vacancy: 2}}]
  elected-again:
    at: 2003-05-01
    if: status(SUD, COMPACT) == 'suspended'
    do: [{return: {organisation: COMPACT, state: SUD}}]

--- # Sanctions
# A sanction is a rung of the ladder (`envoys_recalled`, `travel_ban`, `arms_ban`, `trade_ban`, `suspension`, `expulsion`) that
# some case allows. The accused state has no vote. A single state acts through `pressure`.
organisations:
  COMPACT:
    charter:
      ladder: [consultation, statement, aid, arms_ban, trade_ban, suspension, force, defence]
      in_case_of: {breach: suspension}
      votes: {sanctions: majority}
events:
  border-closed:
    at: 2002-02-01
    do: [{propose: {organisation: COMPACT, by: NRD, measure: trade_ban, about: SUD}}]
  gas:
    at: 2003-01-10
    do: [{pressure: {kind: gas_cut, from: NRD, on: SUD, strength: 0.4, days: 60}}]

--- # An ultimatum and a second vote
# The alliance first issues a warning. If the crisis is still open at the deadline, a member proposes troops, and the others
# also weigh the cost (`burden`). `needs: nothing` allows troops without a request.
organisations:
  COMPACT:
    charter:
      ladder: [consultation, statement, aid, peacekeepers, force, defence]
      in_case_of: {revolt: peacekeepers}
      needs: nothing
units:
  nor-police: {organisation: COMPACT, owner: NRD, name: The Norland Police, force: peacekeepers, personnel: 900}
events:
  palace-revolt:
    at: 2002-05-03
    crisis: {kind: unrest, target: SUD, aim: power, intensity: 0.5}
    do: [{message: {text: The Compact gives the rebels three weeks.}}]
  three-weeks-later:
    after: palace-revolt
    delay: 21
    if: crisis_open(palace-revolt)
    do: [{propose: {organisation: COMPACT, by: NRD, measure: peacekeepers, crisis: palace-revolt, burden: 1.5}}]

--- # A disputed election
# The neighbours recognise the winner, who appeals while the loser holds the places. `against: government` sends help to the
# challenger.
events:
  two-presidents:
    at: 2002-11-04
    crisis:
      kind: unrest
      target: SUD
      against: government
      aim: power
      intensity: 0.6
      holders: 3000
      loyalty: 0.3
      men: 500
      troops: police
      places:
        palace: {kind: government_quarter}
        airport: {kind: airport, at: [42.1, 45.1]}

--- # React to an inadequate answer
# An appeal rarely gets nothing at all (`appeal_refused`), because statements cost little. Usually you want to test for an
# answer below some rung, with `granted`. `asked` tells you whether there was an appeal.
events:
  words-only:
    on: {what: appeal_answered, state: SUD, crisis: shots-at-the-weir}
    if: granted(shots-at-the-weir) < 'aid'
    do: [{shift: {opinion: [SUD, COMPACT], by: -0.05}}]

--- # Found an alliance
# Declare the organisation from the start. It comes into being on its `appears` date, or through a `create` or `found` effect.
# With `found`, each government decides whether to sign; `sign` and `join` are unconditional.
organisations:
  ENTENTE:
    name: The Entente
    appears: 2002-03-01
    charter: {ladder: [consultation, aid], in_case_of: {otherwise: aid}, ratification: {needed: 2}, open_to: everyone, exit_months: 6}
events:
  congress:
    at: 2002-03-01
    do: [{found: {organisation: ENTENTE, signatories: [NRD, OST], days: 60}}]
  entente-alone:
    on: {what: not_signed, state: NRD, organisation: ENTENTE}
    do: [{shift: {affinity: [NRD, OST], by: -0.1}}]

--- # A state that appears later
# The state comes into being on its `appears` date, or through an `appear` effect.
states:
  ISE:
    name: The Isles
    capital: {name: Port, at: [44.8, 41.7]}
    population: 900000
    gdp: 3000000000
    active_military: 2000
    appears: 2003-01-01
map:
  shown_as: {ISE: [GEO]}

--- # Territory that changes hands
# Declare a map piece with its owner and a name. `occupy` changes who controls it, and `cede` changes its legal owner.
# `holds` and `owns` test only changes made during the run. No state "holds" the piece on the first day, so write `not
# holds(OST, RU-AST)` for "it has not been lost". A base that names its `piece` closes when an event or battle gives that piece
# to anyone except its host, its holder, or rebels sponsored by one of them.
map:
  pieces:
    RU-AST: {name: The Bridgehead, owner: SUD}
events:
  bridgehead-taken:
    after: crossing
    delay: 5
    do: [{occupy: {piece: RU-AST, by: OST}}]
  bridgehead-given:
    at: 2005-06-01
    if: holds(OST, RU-AST) and not crisis_open(crossing)
    do: [{cede: {piece: RU-AST, to: OST}}]

--- # An occupied country
# A state or a country of the map is a piece without being declared. While an event or a battle has given a state's whole
# country to another, the state is `occupied`: it has no army, vote, elections or border clashes. It is freed by `occupy` in its
# own name, or by a `war` `in` it in which the occupier loses most of the ground. A dated `control` under `map.pieces` only
# colours the map.
events:
  conquest: {at: 2004-08-02, do: [{occupy: {piece: SUD, by: OST}}]}
  liberation:
    at: 2005-01-17
    if: occupied(SUD)
    do: [{war: {from: NRD, on: OST, in: SUD, troops: {NRD: 60000, OST: 20000}}}]

--- # Send troops without a council
# `send_troops` joins the gravest crisis of the state under `to`, or that of the event under `of`, on either `side`. The troops
# travel, take losses, cost upkeep and return when the fight ends. Where there is no crisis they stay until `days` pass or
# `recall_troops` comes, and are the first to be used next door. They never count as an alliance's help, and a batch's
# `deployments` table omits them. Like a council's contingent, they leave early once their losses exceed what their government
# bears (the parameter `patience`), whatever `days` says.
# `from` takes a list or a group here, in `pressure` and in `war`. The first state of a `war` attacks at once, and the others
# send troops to join it.
events:
  intervention:
    after: crossing
    delay: 1
    do: [{send_troops: {from: NRD, of: crossing, troops: 5%, days: 180}}]

--- # States that end, merge, split or are renamed
# When a state ends:
# - Its wars and the crises on its territory stop without an outcome. Its motions, decisions and contingents are withdrawn.
# - An heir that is neutral, or has an alliance of its own, enters no other alliance. With `seats: false` it takes no seats at
# all.
# - Later effects that name it are skipped. An event is dropped if all its effects on states are; otherwise it keeps its title
# as written. In your own file, an effect on a state that has certainly ended is an error, unless the ending has `drop_later:
# true`.
# - `ended(BLR)` becomes true, `present(BLR)` false, and its status in conditions and result tables is `ended`. `exits` does not
# count it. The hooks are `state_ended`, `state_merged`, `state_split` and `state_renamed`.
# - Its player loses the game. To give another result, add `end_game` to the event.
# Transfers are proportional and lasting: a state that gains a tenth stays a tenth above its dated series, and a successor's own
# series give only its trend. Land borders (`neighbours`), `great_power` and the relations under `pairs` are not inherited, so
# declare them for the heir.
states:
  DEL:
    name: Delta Republic
    capital: {name: Delta, at: [48.0, 46.3]}
    population: 1500000
    gdp: 8000000000
    active_military: 10000
    appears: 2005-03-01
map:
  pieces:
    RU-AST: {name: The Delta, owner: OST}
events:
  delta-secedes:
    at: 2005-03-01
    do: [{split: {state: OST, into: {OST: 0.9, DEL: 0.1}, pieces: {DEL: [RU-AST]}, violent: true}}]

--- # Leaders, exercises and bases
# A base opens on its `since` date. `ask_base` opens it earlier if the host agrees.
bases:
  harbour: {name: The Harbour, host: SUD, holder: OST, since: 2005-12-31}
events:
  manoeuvres:
    at: 2001-09-01
    do: [{exercise: {organisation: COMPACT, host: SUD, troops: 3000}}]
  election:
    at: 2002-03-17
    do: [{leader: {state: SUD, stability: -0.05}}]
  harbour-asked-for:
    at: 2002-10-01
    do: [{ask_base: {base: harbour}}]
  death:
    at: 2003-02-01
    do: [{leader_exit: {state: NRD, how: died, stability: -0.05, vacancy: 30, recovery: 0.05}}]
  mourning:
    on: {what: leader_died, state: NRD}
    do: [{message: {text: Bells in Nor.}}]

--- # Named leaders and elections
# In living history a named leader stays until a scripted successor comes, even beyond the term limit (`check` reports
# `no-successor`). Add `successors: generated` to let the model end that leader's rule. `elections` applies while the state is a
# democracy; `term_limit: 0` is a parliamentary system.
# A title that names a leader `presumes` that this leader is in office. Otherwise the event still happens, under its
# `plain_title`. If only one kind of government would do the deed, add `if: on_course(X)`. `check` reports a name without a
# condition as `unguarded-leader`.
history: living
states:
  SUD:
    government: {regime: democracy, leader: Ana Moreno, born: 1948, elections: {years: 5, term_limit: 2, next: 2003-05-01}}
events:
  state-visit:
    title: Ana Moreno visits the north
    presumes: recorded_leader(SUD)
    plain_title: The southern president visits the north
    at: 2002-06-01
    if: on_course(SUD)
    do: [{shift: {affinity: [SUD, NRD], by: 0.05}}]
  inauguration:
    at: 2003-05-01
    occurs: conditioned
    do: [{leader: {state: SUD, name: Luis Vega, born: 1955}}]

--- # Portraits of leaders
# The game shows a state by its present leader, whose face ages with the years. Describe a leader under the name, or all other
# leaders of a state under its id. A state's `skin`, `hair_colour`, `eyes` and `eye_colour` also apply to its speakers and
# commanders. Every key is optional, and none affects results.
# A leader without an entry gets a face derived from the state's id and the name, with a uniform under a military regime. It is
# no likeness, and it is a man's unless the game has invented a woman's name.
states:
  SUD:
    government: {leader: Ana Moreno, born: 1948}
portraits:
  Ana Moreno: {sex: female, head: round, hair: bun, hair_colour: brown, glasses: round, dress_colour: red}
  NRD: {skin: pale, beard: short, hat: fur hat}

--- # Templates and groups
# An event can be `like` a template: `with` fills in the placeholders, and `then` defines follow-up events. `for` creates one
# event for each state in a group, a list or `members(ORGANISATION)`. `it` is that state, and `{it}` in a text is its name.
# The generated events are named `southern-coup`, `dry-summer-OST`, `mourning-NRD` and so on; `article4 show scenario` prints
# them in full. An event's keys override the template's, but effects are appended. Override a follow-up under its own name:
# `southern-coup-summit: {delay: 10}`.
# A group is valid wherever states are listed, also as a key: `members: {southerners: {}}`. Under `pairs`, `southerners` is
# every pair in the group and `NRD-southerners` is that state with each; a named pair wins over both.
groups: {southerners: [SUD, OST]}
templates:
  coup:
    if: "stability(it) < hold"
    do: [{leader_exit: {state: it, how: ousted, stability: -0.08, vacancy: 2}}]
    then:
      summit: {delay: 4, if: "member(it, COMPACT)", title: "A summit on {it}", do: [{session: {organisation: COMPACT}}]}
events:
  southern-coup: {like: coup, with: {it: SUD, hold: 0.6}, at: 2001-03-01, title: "Soldiers take the palace"}   # and southern-coup-summit
  dry-summer: {for: southerners, at: 2001-07-01, title: "No rain in {it}", do: [{shift: {stability: it, by: -0.05}}]}
  mourning: {for: members(COMPACT), on: {what: leader_died, state: it}, do: [{shift: {opinion: [it, COMPACT], by: 0.02}}]}

--- # End the game early
events:
  fall-of-sud:
    title: Sud has fallen
    when: stability(SUD) < 0.1 and at_war(OST, SUD)
    do: [{end_game: {outcome: lost, state: SUD}}]

--- # National flags
# A state whose id is a country code gets that country's flag; any other gets a plain shield. To draw your own, list bands from
# the top (`upright: true` for vertical bands, from the pole), or give a `picture`: a file or the text of an SVG.
states:
  NRD: {flag: {bands: [dark-blue, white, white, dark-blue]}}
  SUD: {flag: {picture: '<svg viewBox="0 0 4 3"><rect width="4" height="3" fill="#00843d"/><circle cx="2" cy="1.5" r="0.8" fill="#ffd100"/></svg>'}}
