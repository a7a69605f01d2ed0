- id: 17.1-term-ends
  name: at the end of the term the post goes to the next member
  given: {day: 2020-01-01, organisations: {CSTO: {chair: RUS, secretary: ARM, secretary_until: 2020-01-01}}, live: 0}
  expect: {organisation: {secretary: BLR, secretary_until: 2023-01-01}, told: {secretary general took office: 1}}
- id: 17.1-term-runs
  name: during the term nothing changes
  given: {day: 2019-12-31, organisations: {CSTO: {chair: RUS, secretary: ARM, secretary_until: 2020-01-01}}, live: 0}
  expect: {organisation: {secretary: ARM}, told: {secretary general took office: 0}}
- id: 17.1-longer-term
  name: a longer term lasts longer (Bordyuzha, 2003 to 2016)
  given:
    day: 2003-01-01
    law: {secretary_years: 14}
    organisations: {CSTO: {chair: RUS, secretary: RUS, secretary_until: never}}
    live: 2016-12-31
  expect: {organisation: {secretary: RUS, secretary_until: 2017-01-01}}
- id: 17.1-office-is-known-to-the-clock
  name: the clock knows the end of the term
  given: {day: 2022-12-01, organisations: {CSTO: {chair: RUS, chair_until: 2023-06-01, next_session: 2023-05-01, secretary: BLR, secretary_until: 2023-01-01}}}
  expect: {due: 2023-01-01}
- id: 17.1-no-secretary
  name: an organisation without the post has none
  given: {organisations: {CSTO: {chair: RUS, secretary: -1}}, live: 2020-01-01}
  expect: {organisation: {secretary: -1}, told: {secretary general took office: 0}}
- id: 17.2-state-that-freezes
  name: a secretary general whose state froze its part is replaced at once
  given: {organisations: {CSTO: {chair: RUS, secretary: ARM, secretary_until: 2020-01-01}}, seats: {ARM: {status: frozen}}, live: 0}
  expect: {organisation: {secretary: BLR}}
- id: 17.1-turn-passes-over-a-frozen-member
  name: the turn passes over a member that froze its part
  given:
    day: 2023-01-01
    organisations: {CSTO: {chair: RUS, secretary: RUS, secretary_until: 2023-01-01}}
    seats: {TJK: {status: frozen}, ARM: {status: frozen}}
    live: 0
  expect: {organisation: {secretary: BLR, secretary_until: 2026-01-01}}
- id: 17.2-state-under-notice
  name: nor does the post stay with a state that has given notice
  given: {day: 2024-06-12, organisations: {CSTO: {chair: RUS, secretary: KAZ, secretary_until: 2026-01-01}}, moves: {KAZ: give_notice}, live: 0}
  expect: {organisation: {secretary: KGZ, secretary_until: 2027-06-12}, told: {secretary general took office: 1}}
- id: 17.2-boycott-costs-no-office
  name: a state that merely boycotts, or owes dues, keeps the post until the term ends
  given:
    organisations: {CSTO: {chair: RUS, secretary: ARM, secretary_until: 2020-01-01}}
    seats: {ARM: {boycott_until: 2016-01-01, arrears: 1.0}}
    live: 0
  expect: {organisation: {secretary: ARM}}
- id: 17.1-shorter-term-by-amendment
  name: an amended term holds for the next in office, not for the one who serves
  given:
    day: 2020-01-01
    organisations: {CSTO: {chair: RUS, secretary: BLR, secretary_until: 2023-01-01}}
    motion: {matter: amendment, subject: secretary_years, value: 2}
    live: 2023-01-01
  expect: {organisation: {secretary: KAZ, secretary_until: 2025-01-01}}
