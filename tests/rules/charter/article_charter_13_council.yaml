- id: 13.1-motion-is-counted-on-its-day
  name: a motion is counted on its day, session or not
  given: {organisations: {CSTO: {next_session: 2016-12-15}}, motion: {matter: statement}, live: 0}
  expect: {rulings: ["statement: adopted"], told: {session held: 0}}
- id: 13.1-troops-to-a-crisis-that-has-ended
  name: a motion to send troops to a crisis that has ended meanwhile is withdrawn, and words are offered instead
  given:
    crisis: {kind: aggression, target: ARM, aggressor: AZE, ended: true}
    motion: {matter: use_of_force, instrument: peacekeepers, target: ARM}
    live: 2
  expect: {rulings: ["peacekeepers: none", "material_aid: adopted"], told: {force mobilised: 0}}
- id: 13.1-law-is-asked-again-on-the-day
  name: a motion that was lawful when tabled is refused when the law has changed before the vote
  given:
    law: {in_case_of: {revolt: peacekeepers, terror: force}}
    crisis: {kind: unrest, target: KAZ}
    appeal: peacekeepers
    live: 1
    and_then: {law: {in_case_of: {revolt: aid}}, live: 2}
  expect: {rulings: ["peacekeepers: domestic affair", "material_aid: adopted"], told: {force mobilised: 0}}
- id: 13.2-yearly-session
  name: the council meets once a year, in the stated month
  given: {day: 2015-01-10, law: {session_month: 5}, organisations: {CSTO: {chair: RUS}}, live: 2017-12-31}
  expect: {told: {session held: 3}, told_on: {session held: 2015-05-15}, organisation: {next_session: 2018-05-15}}
- id: 13.2-session-follows-the-amended-month
  name: after an amendment the session is held in the new month
  given:
    day: 2015-01-10
    law: {session_month: 5}
    organisations: {CSTO: {chair: RUS}}
    live: 2015-06-01
    and_then: {law: {session_month: 11}, live: 2015-06-02, and_then: {live: 2016-12-31}}
  expect: {organisation: {next_session: 2017-11-15}}
- id: 13.2-boycott-of-a-session
  name: a member that boycotts stays away from the session (Belarus 2009)
  given:
    day: 2009-06-01
    law: {session_month: 6}
    organisations: {CSTO: {chair: RUS}}
    seats: {BLR: {boycott_until: 2009-10-20}}
    live: 2009-06-20
  expect: {told: {session held: 1, session boycotted: 1}}
- id: 13.2-boycott-that-is-over
  name: once the boycott is over, it comes
  given:
    day: 2009-12-01
    organisations: {CSTO: {chair: RUS}}
    seats: {BLR: {boycott_until: 2009-10-20}}
    live: 2009-12-20
  expect: {told: {session held: 1, session boycotted: 0}}
- id: 13.2-frozen-member-stays-away
  name: a frozen member stays away as well (Armenia 2024)
  given: {day: 2024-11-01, law: {session_month: 11}, organisations: {CSTO: {chair: KAZ}}, seats: {ARM: {status: frozen}}, live: 2024-11-30}
  expect: {told: {session boycotted: 1}}
- id: 13.2-move-to-boycott
  name: a boycott is a government's move and has an end
  given: {day: 2009-06-10, parameters: {boycott_months: 6}, moves: {BLR: boycott}, live: 0}
  expect: {seats: {BLR: {boycott: 1.0, boycott_until: 2009-12-10, status: member}}}
- id: 13.3-chair-passes-in-turn
  name: the chair passes to the next member in the order of the table
  given: {day: 2021-09-16, organisations: {CSTO: {chair: TJK, chair_until: 2021-09-16}}, live: 0}
  expect: {organisation: {chair: ARM, chair_until: 2022-09-16, rotation: 1}, told: {chair passed: 1}}
- id: 13.3-chair-by-year
  name: six members hold it in six years
  given: {day: 2015-01-01, organisations: {CSTO: {chair: ARM, chair_until: 2016-01-01}}, live: 2021-01-02}
  expect: {organisation: {chair: ARM, rotation: 6}, told: {chair passed: 6}}
- id: 13.3-shorter-turn
  name: with turns of six months it goes round twice as fast
  given: {day: 2015-01-01, law: {chair_months: 6}, organisations: {CSTO: {chair: ARM, chair_until: 2015-07-01}}, live: 2018-01-02}
  expect: {organisation: {rotation: 6}}
- id: 13.3-first-chair
  name: a council in force without a chair gives it to the first member
  given: {day: 2015-01-01, live: 0}
  expect: {organisation: {chair: ARM, chair_until: 2016-01-01}}
- id: 13.3-no-council-before-the-treaty-is-in-force
  name: before the treaty is in force there is no chair to pass
  given: {day: 1993-01-01, live: 1993-06-01}
  expect: {organisation: {chair: -1}, told: {chair passed: 0, session held: 0}}
- id: 13.4-frozen-member-is-passed-over
  name: a frozen member is passed over
  given: {day: 2021-09-16, organisations: {CSTO: {chair: TJK, chair_until: 2021-09-16}}, seats: {ARM: {status: frozen}}, live: 0}
  expect: {organisation: {chair: BLR}}
- id: 13.4-chair-that-leaves
  name: a chair that is suspended passes on at once
  given: {day: 2012-12-19, organisations: {CSTO: {chair: KAZ, chair_until: 2013-12-19}}, seats: {KAZ: {status: suspended}}, live: 0}
  expect: {organisation: {chair: KGZ}}
- id: 13.4-last-member
  name: a chair without anybody to follow stays where it is
  given: {members: [RUS], organisations: {CSTO: {chair: RUS, chair_until: 2015-06-01}}, live: 0}
  expect: {organisation: {chair: RUS, rotation: 0}}
- id: 13.5-extraordinary-session
  name: an extraordinary session does not take the place of the yearly one
  given: {day: 2009-02-01, law: {session_month: 6}, organisations: {CSTO: {chair: ARM, next_session: 2009-02-04}}, live: 2009-12-31}
  expect: {told: {session held: 2}, told_on: {session held: 2009-02-04}, organisation: {next_session: 2010-06-15}}
- id: 13.3-turn-of-a-chair-that-a-scenario-names
  name: a chair that a scenario names without an end has its full turn
  given: {day: 2015-01-01, organisations: {CSTO: {chair: RUS, chair_until: never}}, live: 0}
  expect: {organisation: {chair: RUS, chair_until: 2016-01-01, rotation: 0}, told: {chair passed: 0}}
- id: 13.4-chair-under-notice
  name: a chair that has given notice passes on at once
  given: {day: 2024-06-12, organisations: {CSTO: {chair: ARM, chair_until: 2025-01-01}}, moves: {ARM: give_notice}, live: 0}
  expect: {organisation: {chair: BLR}, seats: {ARM: {status: leaving}}}
- id: 13.4-chair-in-good-standing
  name: a member in arrears, with its vote lost, is a full member still and keeps the chair
  given: {organisations: {CSTO: {chair: ARM, chair_until: 2016-01-01}}, seats: {ARM: {arrears: 2.0, vote_lost: 1}}, live: 0}
  expect: {organisation: {chair: ARM}, told: {chair passed: 0}}
- id: 13.5-no-session-unless-called
  name: where nobody calls another, the yearly session is the only one
  given: {day: 2009-02-01, law: {session_month: 6}, organisations: {CSTO: {chair: ARM}}, live: 2009-12-31}
  expect: {told: {session held: 1}, told_on: {session held: 2009-06-15}}
- id: 13.6-three-days-to-consider
  name: a request comes to the vote after three days (Syunik, May 2021)
  given: {day: 2021-05-14, law: {days: 3}, crisis: {kind: border_clash, target: ARM, aggressor: AZE}, appeal: mission, live: 3}
  expect: {told_on: {appeal made: 2021-05-14, proposal passed: 2021-05-17}}
- id: 13.6-not-before
  name: and not before
  given: {day: 2021-05-14, law: {days: 3}, crisis: {kind: border_clash, target: ARM, aggressor: AZE}, appeal: mission, live: 2}
  expect: {rulings: [], granted: none, appeal: asked}
- id: 13.6-slow-council
  name: a council that takes two weeks answers after two weeks (the 1990s)
  given: {day: 1999-08-20, law: {days: 14}, crisis: {kind: insurgency, target: KGZ, external: 0.8}, appeal: material_aid, live: 20}
  expect: {told_on: {proposal passed: 1999-09-03}}
