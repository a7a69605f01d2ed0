- id: 11.1-term-begins-anew
  name: a renewed treaty runs for another term
  given:
    day: 1999-03-01
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    live: 1999-05-01
  expect: {organisation: {next_renewal: 2004-04-20}, told: {renewed: 6, did not renew: 0}}
- id: 11.1-no-term-no-renewal
  name: a treaty without a term is never renewed
  given: {day: 1999-03-01, law: {term_years: 0}, organisations: {CSTO: {next_renewal: 1999-04-20}}, live: 1999-05-01}
  expect: {organisation: {next_renewal: 1999-04-20}, told: {renewed: 0}}
- id: 11.1-question-comes-in-good-time
  name: members are asked to renew before the term ends, and the clock knows the day
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 1, days: 18}
    organisations: {CSTO: {next_renewal: 1999-04-20, chair: RUS, chair_until: 2000-01-01, next_session: 1999-12-15}}
  expect: {due: 1999-04-02}
- id: 11.2-who-does-not-sign-is-out
  name: who did not sign the renewal of 1999, as Azerbaijan and Uzbekistan, was out on its last day
  given:
    day: 1999-04-01
    members: [ARM, AZE, BLR, KAZ, KGZ, RUS, TJK, UZB]
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    answers: {renews: {AZE: false, UZB: false}}
    live: 1999-05-01
  expect:
    seats: {AZE: {status: left, since: 1999-04-20}, UZB: {status: left}, ARM: {status: member}, RUS: {status: member}}
    told: {renewed: 6, did not renew: 2}
    told_on: {did not renew: 1999-04-20}
- id: 11.2-no-signature-before-the-last-day
  name: until the last day even those that will not sign are members
  given:
    day: 1999-04-01
    members: [AZE, RUS, KAZ]
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    answers: {renews: {AZE: false}}
    live: 1999-04-19
  expect: {seats: {AZE: {status: member}}}
- id: 11.2-dues-owed-do-not-hold-who-does-not-sign
  name: a treaty that has run out holds nobody, arrears or not
  given:
    day: 1999-04-01
    members: [AZE, RUS, KAZ]
    law: {term_years: 5, renewed_by_signature: 1}
    seats: {AZE: {arrears: 3.0}}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    answers: {renews: {AZE: false}}
    live: 1999-04-21
  expect: {seats: {AZE: {status: left}}}
- id: 11.2-everybody-is-asked-once
  name: a member is asked once in a term
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    live: 2003-12-31
  expect: {told: {renewed: 6}, organisation: {next_renewal: 2004-04-20}}
- id: 11.3-prolongs-itself
  name: where no signature is needed the treaty prolongs itself and asks nobody
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 0}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    answers: {renews: {others: false}}
    live: 1999-05-01
  expect: {organisation: {next_renewal: 2004-04-20}, seats: {AZE: {status: outside}, RUS: {status: member}}, told: {renewed: 1, did not renew: 0}}
- id: 11.4-not-in-force
  name: an attack before the treaty is in force finds no alliance
  given: {day: 1993-07-13, crisis: {kind: aggression, target: TJK, aggressor: UZB}}
  expect: {casus_foederis: false, admissible: {collective_defence: not in force (Treaty 11)}}
- id: 11.4-in-force
  name: the same attack a year later finds one
  given: {day: 1994-07-13, crisis: {kind: aggression, target: TJK, aggressor: UZB}}
  expect: {admissible: {collective_defence: true}}
- id: 11.4-motion-before-entry-into-force
  name: a council whose treaty is not in force decides nothing
  given: {day: 1993-01-01, motion: {matter: amendment, subject: in_case_of.revolt.measures, value: 127}, live: 0}
  expect: {ruling: {reason: not in force, article: Treaty 11, verdict: none}, in_case_of: {revolt: aid}}
- id: 11.4-alliance-of-one
  name: the last member has nobody to ask
  given:
    day: 2015-06-01
    seats: {ARM: {status: left}, BLR: {status: left}, KAZ: {status: left}, KGZ: {status: left}, TJK: {status: left}, UZB: {status: left}}
    crisis: {kind: aggression, target: RUS, aggressor: UZB}
  expect: {admissible: {consultation: fewer than two members (Treaty 11)}}
- id: 11.5-signatory-ratifies
  name: a signatory becomes a member on the day of its ratification
  given: {seats: {UZB: {status: signatory, since: 2015-06-01, ratify_on: 2015-09-10}}, live: 2015-10-01}
  expect: {seats: {UZB: {status: member, since: 2015-09-10, joined: 2015-09-10}}, told_on: {joined: 2015-09-10}}
- id: 11.5-signatory-waits
  name: until then it is none
  given: {seats: {UZB: {status: signatory, since: 2015-06-01, ratify_on: 2015-09-10}}, live: 2015-09-09}
  expect: {seats: {UZB: {status: signatory}}, told: {joined: 0}}
- id: 11.5-day-of-ratification-is-drawn-once
  name: a signatory without a day gets one, about the charter's typical time after signing
  given:
    law: {ratification_months: 12}
    parameters: {ratification_spread: 0.0}
    seats: {UZB: {status: signatory, since: 2015-06-01, ratify_on: 0}}
    live: 0
  expect: {seats: {UZB: {status: signatory, ratify_on: 2016-05-31}}}
- id: 11.5-ratification-before-the-treaty-is-in-force
  name: a ratification before the entry into force is told as one
  given: {day: 1993-09-01, seats: {AZE: {status: signatory, since: 1993-08-01, ratify_on: 1993-09-24}}, live: 1993-10-01}
  expect: {told: {ratified: 1, joined: 0}, seats: {AZE: {status: member}}}
- id: 11.6-enters-into-force
  name: the treaty enters into force when enough have ratified
  given:
    day: 1993-01-01
    members: [ARM, KAZ, KGZ, RUS, TJK]
    law: {ratification_needed: 6}
    organisations: {CSTO: {in_force: never}}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1994-04-20}}
    live: 1994-05-01
  expect: {organisation: {in_force: 1994-04-20}, told: {treaty in force: 1}}
- id: 11.6-one-ratification-short
  name: one ratification short, it does not
  given:
    day: 1993-01-01
    members: [ARM, KAZ, KGZ, RUS]
    law: {ratification_needed: 6}
    organisations: {CSTO: {in_force: never}}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1994-04-20}}
    live: 1994-05-01
  expect: {organisation: {in_force: never}, told: {treaty in force: 0}}
- id: 11.6-fixed-date-stands
  name: a date of entry into force that was fixed is not moved by ratifications
  given:
    day: 1993-01-01
    law: {ratification_needed: 2}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1993-02-01}}
    live: 1993-03-01
  expect: {organisation: {in_force: 1994-04-20}, told: {treaty in force: 0}}
- id: 11.1-treaty-without-members
  name: a treaty that nobody is party to just runs on
  given:
    day: 1999-04-01
    members: []
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    live: 1999-05-01
  expect: {organisation: {next_renewal: 2004-04-20}, told: {renewed: 0}}
- id: 11.2-asked-once-whatever-else-happens-meanwhile
  name: while the question is before them, members are not asked again, and other answers do not count as this one
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 1, days: 18}
    organisations: {CSTO: {next_renewal: 1999-04-20, chair: RUS, chair_until: 1999-04-05, next_session: 1999-04-08}}
    crisis: {kind: unrest, target: KGZ}
    appeal: statement
    live: 1999-05-01
  expect: {told: {renewed: 6, chair passed: 1, session held: 1}}
- id: 11.1-first-term-from-the-entry-into-force
  name: a treaty that enters into force by its ratifications runs a term from that day
  given:
    day: 1993-01-01
    members: [ARM, KAZ, KGZ, RUS, TJK]
    law: {ratification_needed: 6, term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {in_force: never, next_renewal: never}}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1994-04-20}}
    live: 1994-05-01
  expect: {organisation: {in_force: 1994-04-20, next_renewal: 1999-04-20}}
- id: 11.1-end-of-the-first-term-that-was-fixed
  name: where the end of the first term was fixed, it stands
  given:
    day: 1993-01-01
    members: [ARM, KAZ, KGZ, RUS, TJK]
    law: {ratification_needed: 6, term_years: 5}
    organisations: {CSTO: {in_force: never, next_renewal: 1997-05-15}}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1994-04-20}}
    live: 1994-05-01
  expect: {organisation: {in_force: 1994-04-20, next_renewal: 1997-05-15}}
- id: 11.3-protocol-of-1999
  name: after the protocol of 1999 those that signed are asked no more, and the next five years begin by themselves
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    live: 1999-05-14
    and_then:
      answers: {renews: {others: false}}
      motion: {matter: amendment, subject: renewed_by_signature, value: 0}
      live: 2004-05-01
  expect: {organisation: {next_renewal: 2009-04-20}, told: {renewed: 7, did not renew: 0}, seats: {KGZ: {status: member}}}
- id: 11.3-longer-term
  name: a longer term prolongs itself by as much
  given: {day: 1999-04-01, law: {term_years: 20, renewed_by_signature: 0}, organisations: {CSTO: {next_renewal: 1999-04-20}}, live: 1999-05-01}
  expect: {organisation: {next_renewal: 2019-04-20}}
- id: 11.2-signature-asked-every-five-years
  name: where renewal stays by signature, a member may drop out at the end of any term
  given:
    day: 1999-04-01
    law: {term_years: 5, renewed_by_signature: 1}
    organisations: {CSTO: {next_renewal: 1999-04-20}}
    live: 1999-05-01
    and_then: {answers: {renews: {KGZ: false}}, live: 2004-05-01}
  expect: {seats: {KGZ: {status: left, since: 2004-04-20}, TJK: {status: member}}}
- id: 11.6-no-number-needed
  name: a charter that names no number is not brought into force by ratifications
  given:
    day: 1993-01-01
    law: {ratification_needed: 0}
    organisations: {CSTO: {in_force: never}}
    seats: {UZB: {status: signatory, since: 1992-05-15, ratify_on: 1993-02-01}}
    live: 1993-03-01
  expect: {organisation: {in_force: never}, told: {treaty in force: 0}}
