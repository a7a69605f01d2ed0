# yaml-language-server: $schema=../scenario.schema.json
# Exercises as planned, from record/ksor.yaml: host, size, name. Whether the host holds it and who comes is decided in the run, so
# the
# exercise that Kyrgyzstan called off in 2022 and the one that Armenia would not host in 2023 stand here as plans. A size that the
# record does not give is set to 1,000: judgement (the middle of those it gives is 2,500, and unknown ones were small).

flags: {exercise-without-a-host: false}

events:

  rubezh_2004:
    title: "Rubezh-2004"
    at: 2004-08-02
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 1000}}]
    source: "ksor.yaml exercises: 2-6 August; size judgement"

  rubezh_2005:
    title: "Rubezh-2005"
    at: 2005-04-04
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1000}}]
    source: "ksor.yaml exercises: place inferred; day and size judgement"

  rubezh_2006:
    title: "Rubezh-2006"
    at: 2006-08-24
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 2500}}]
    source: "ksor.yaml exercises: 24-29 August"

  rubezh_2007:
    title: "Rubezh-2007"
    at: 2007-03-27
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1000}}]
    source: "not in ksor.yaml: background, confidence medium; size judgement"

  rubezh_2008:
    title: "Rubezh-2008"
    at: 2008-07-22
    if: "member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 4000}}]
    source: "ksor.yaml exercises: Armenia and Russia"

  interaction_2009:
    title: "Interaction-2009"
    at: 2009-10-02
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 7000}}]
    source: "ksor.yaml exercises: 7,000, more than 5,000 in the final stage"

  rubezh_2010:
    title: "Rubezh-2010"
    at: 2010-04-22
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1000}}]
    source: "ksor.yaml exercises: April; day by the report of 26 April"

  interaction_2010:
    title: "Interaction-2010"
    at: 2010-10-25
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 1700}}]
    source: "ksor.yaml exercises: background, confidence medium"

  center_2011:
    title: "Center-2011"
    at: 2011-09-19
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 10000}}]
    source: "ksor.yaml exercises: largest: more than 10,000 and 70 aircraft; day by background"

  rubezh_2012:
    title: "Rubezh-2012"
    at: 2012-08-02
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 1000}}]
    source: "ksor.yaml exercises: 2-9 August; size judgement"

  interaction_2012:
    title: "Interaction-2012"
    at: 2012-09-15
    if: "member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 2000}}]
    source: "ksor.yaml exercises: 15-19 September"

  brotherhood_2012:
    title: "Unbreakable Brotherhood-2012"
    at: 2012-10-08
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 1000}}]
    source: "ksor.yaml exercises: first of the series; day and size judgement"

  interaction_2013:
    title: "Interaction-2013"
    at: 2013-09-20
    if: "member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 600}}]
    source: "ksor.yaml exercises: background, confidence medium"

  brotherhood_2013:
    title: "Unbreakable Brotherhood-2013"
    at: 2013-10-07
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 2500}}]
    source: "ksor.yaml exercises: October"

  rubezh_2014:
    title: "Rubezh-2014"
    at: 2014-07-15
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 1000}}]
    source: "ksor.yaml exercises: July; size judgement"

  brotherhood_2014:
    title: "Unbreakable Brotherhood-2014"
    at: 2014-07-29
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "ksor.yaml exercises: July to August"

  interaction_2014:
    title: "Interaction-2014"
    at: 2014-08-18
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 3000}}]
    source: "ksor.yaml exercises: August"

  ksor_check_2015:
    title: "Snap Check-2015"
    at: 2015-05-13
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 2500}}]
    source: "decisions.yaml ksor_check_2015"

  interaction_2015:
    title: "Interaction-2015"
    at: 2015-08-24
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 2000}}]
    source: "ksor.yaml exercises: August"

  brotherhood_2015:
    title: "Unbreakable Brotherhood-2015"
    at: 2015-09-30
    if: "member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 1000}}]
    source: "ksor.yaml exercises: from 30 September; size judgement"

  rubezh_2016:
    title: "Rubezh-2016"
    at: 2016-10-03
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "ksor.yaml exercises: October"

  combat_brotherhood_2017:
    title: "Combat Brotherhood-2017"
    at: 2017-10-03
    if: "status(RUS, CSTO) == 'member' and in_force(CSTO)"
    do: [{exercise: {organisation: CSTO, host: RUS, troops: 12000}}]
    source: "ksor.yaml exercises: Russia, Armenia, Kazakhstan and Tajikistan; day by background"

  combat_brotherhood_2018:
    title: "Combat Brotherhood-2018"
    at: 2018-10-10
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "not in ksor.yaml: background, confidence medium; size judgement"

  brotherhood_2019:
    title: "Unbreakable Brotherhood-2019"
    at: 2019-10-21
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 3500}}]
    source: "ksor.yaml exercises: 21-29 October; 3,000 in an earlier report"

  brotherhood_2020:
    title: "Unbreakable Brotherhood-2020"
    at: 2020-10-12
    if: "member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 900}}]
    source: "ksor.yaml exercises: 12-16 October"

  combat_brotherhood_2021:
    title: "Combat Brotherhood-2021"
    at: 2021-10-18
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 5000}}]
    source: "ksor.yaml exercises: 4,000 in another report"

  interaction_2022:
    title: "Interaction-2022"
    at: 2022-09-26
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 1000}}]
    source: "decisions.yaml arm_skips_exercise_2022: the drill that Armenia skipped; size judgement"

  brotherhood_2022:
    title: "Unbreakable Brotherhood-2022"
    at: 2022-10-10
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "ksor.yaml exercises: planned for 10-14 October; called off on the 9th; size judgement"

  brotherhood_2023:
    title: "Unbreakable Brotherhood-2023"
    at: 2023-06-05
    if: "member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)"
    do: [{exercise: {organisation: CSTO, host: ARM, troops: 1000}}]
    source: "decisions.yaml arm_refuses_host_2023: planned in Armenia; day and size judgement"

  brotherhood_2023_homeless:
    on: {what: exercise_cancelled, organisation: CSTO, state: ARM}
    if: "year == 2023"
    do: [{set: {flag: exercise-without-a-host, to: true}}]
    source: "decisions.yaml arm_refuses_host_2023: what Armenia would not host went to Kyrgyzstan"

  combat_brotherhood_2023:
    title: "Combat Brotherhood-2023"
    at: 2023-09-01
    if: "member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)"
    do: [{exercise: {organisation: CSTO, host: BLR, troops: 2500}}]
    source: "ksor.yaml exercises: 1-6 September"

  brotherhood_2023_kgz:
    title: "Unbreakable Brotherhood-2023 (relocated)"
    at: 2023-10-06
    if: >-
      member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz) and (flag(exercise-without-a-host) or not member(ARM, CSTO) or not
      fact(host-arm))
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "decisions.yaml arm_refuses_host_2023; size judgement"

  interaction_2024:
    title: "Interaction-2024"
    at: 2024-09-10
    if: "member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)"
    do: [{exercise: {organisation: CSTO, host: KGZ, troops: 1000}}]
    source: "ksor.yaml exercises: autumn; day and size judgement"

  rubezh_2024:
    title: "Rubezh-2024"
    at: 2024-09-24
    if: "member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)"
    do: [{exercise: {organisation: CSTO, host: TJK, troops: 1000}}]
    source: "ksor.yaml exercises: autumn; day and size judgement"

  brotherhood_2024:
    title: "Unbreakable Brotherhood-2024"
    at: 2024-10-08
    if: "member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)"
    do: [{exercise: {organisation: CSTO, host: KAZ, troops: 1000}}]
    source: "ksor.yaml exercises: autumn; day and size judgement"
