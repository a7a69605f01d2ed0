# yaml-language-server: $schema=../scenario.schema.json
# What every republic faces: its garrison, the rouble, and whether to stay. Its support for the Union is `opinion(it, USS)` plus
# `goodwill`.
# `drift` is the yearly rate at which a republic's own politics cost it five points. A nationalist government campaigns against
# the Union and multiplies that rate, and a loyalist one all but stops it.

events:
  belarus: {like: republic, with: {it: BLR, troops: belarus-district, drift: 0.08}}
  kazakhstan: {like: republic, with: {it: KAZ, troops: steppe-army, drift: 0.13}}
  kyrgyzstan: {like: republic, with: {it: KGZ, troops: mountain-division, drift: 0.10}}
  tajikistan: {like: republic, with: {it: TJK, troops: dushanbe-division, drift: 0.08}}
  uzbekistan: {like: republic, with: {it: UZB, troops: turkestan-district, drift: 0.20}}
  turkmenistan: {like: republic, with: {it: TKM, troops: desert-corps, drift: 0.22}}
  azerbaijan: {like: republic, with: {it: AZE, troops: baku-army, drift: 0.18}}
  ukraine: {like: republic, with: {it: UKR, troops: black-sea-fleet, drift: 0.22}}

templates:
  republic:
    hazard:
      per_year: drift
      times: "(12 if loyalty(it) < -0.5 else 1 - 0.9 * loyalty(it))"
    when: "member(it, USS)"
    once: false
    do: [{shift: {opinion: [it, USS], by: -0.05}}]
    then:

      subsidised:
        hazard: 0.12
        when: >-
          present(UNI) and member(it, USS) and transfer(it, union) > contribution(it, union) and funded(union) > 0.95 and
          opinion(it, USS) < 0.8
        once: false
        do: [{shift: {opinion: [it, USS], by: 0.05}}]

      # The garrison

      sworn:
        after: one-army
        once: false
        if: "member(it, USS) and commands(it, troops)"
        do:
          - garrison: {id: troops, commander: UNI}
          - shift: {opinion: [it, USS], by: -0.04}
      nationalised:
        after: national-armies
        once: false
        if: "commands(UNI, troops)"
        do: [{garrison: {id: troops, commander: it}}]
      divided:
        after: divided-army
        if: "member(it, USS) and commands(UNI, troops)"
        do: [{garrison: {id: troops, commander: it}}]
      armed:
        when: "present(UNI) and commands(it, troops)"
        once: false
        do: [{shift: {readiness: it, by: -0.05}}]
      mutiny:
        title: "The Union garrison in {it}, three months unpaid, blocks the railway"
        when: "member(RUS, USS) and commands(UNI, troops) and pays(UNI, troops) and back_pay(troops) >= 3"
        once: false
        cooldown: 1100
        do:
          - shift: {stability: it, by: -0.03}
          - shift: {opinion: [it, USS], by: -0.03}
          - choice:
              state: it
              title: "Mutiny"
              presumes: "fact(union)"
              text: >-
                The Union garrison is selling its fuel, and the officers' wives are sitting on the rails. Its commander has come
                to you, not to Moscow, to ask for the wages.
              days: 14
              options:
                pay:
                  title: "Take over their pay"
                  narrative: >-
                    {state} took over the wages, and with them the loyalty, of an unpaid Union garrison that had blocked the
                    railway
                  text: "While you pay, they obey you. Your budget feels it."
                  weight: "(1.6 - (opinion(it, USS) + variable(goodwill))) * (1 - 0.9 * loyalty(it))"
                  do:
                    - garrison: {id: troops, payer: it}
                    - shift: {legitimacy: it, by: -0.03}
                    - shift: {grievance: [UNI, it], by: 0.1}
                lend:
                  title: "Advance the money to the Union"
                  narrative: "{state} advanced the back pay of a Union garrison that had blocked the railway"
                  text: "The back pay is cleared, and the Union owes you a favour."
                  weight: "(0.3 + (opinion(it, USS) + variable(goodwill)) + affinity(it, UNI)) * (1 + 0.9 * loyalty(it))"
                  do:
                    - set: {back_pay: troops, to: 0}
                    - shift: {debt: [UNI, it], by: 0.2}
                    - shift: {legitimacy: it, by: -0.02}

      # The rouble

      money:
        title: "{it} runs short of roubles"
        hazard: 0.7
        when: "present(UNI) and member(it, USS) and variable(currency-clause) == 1 and fired(rouble) and days_since(rouble) > 20"
        do:
          - choice:
              state: it
              title: "No cash for wages"
              text: >-
                Moscow has sent no banknotes for six weeks, and the factories pay in saucepans. Your bank can write credits in
                roubles. A printer in London has sent samples of something else.
              days: 14
              options:
                wait:
                  title: "Keep to the Union's limits"
                  narrative: "{state} ran short of banknotes, but kept to the Union's limits and let wages fall behind"
                  text: "Wages are late, and the rouble is no weaker."
                  weight: "(0.4 + (opinion(it, USS) + variable(goodwill)) - variable(inflation)) * (1 + 0.9 * loyalty(it))"
                  do:
                    - shift: {legitimacy: it, by: -0.04}
                    - shift: {debt: [UNI, it], by: 0.1}
                print:
                  title: "Issue credit"
                  narrative: "{state} met a shortage of banknotes by issuing rouble credit, which fed inflation across the Union"
                  text: "You get the goods. Everybody shares the inflation."
                  weight: 1.0
                  do:
                    - shift: {variable: printers, by: 1}
                    - shift: {variable: inflation, by: 0.1}
                    - shift: {legitimacy: it, by: 0.04}
                    - shift: {grievance: [RUS, it], by: 0.08}
                own:
                  title: "Issue a national currency"
                  narrative: "{state} answered a shortage of roubles by issuing its own currency"
                  text: "You lose the transfers, and leaving becomes thinkable."
                  weight: "(0.7 + variable(inflation) - (opinion(it, USS) + variable(goodwill))) * (1 - 0.9 * loyalty(it))"
                  do:
                    - shift: {variable: own-currencies, by: 1}
                    - set: {transfer: [it, union], to: 0}
                    - shift: {opinion: [it, USS], by: -0.12}
                    - shift: {stability: it, by: 0.03}

      # Leaving

      referendum:
        title: "{it} faces crowds that demand a vote on independence"
        hazard:
          per_year: 0.4
          times: >-
            min(15, (1 + 0.5 * variable(forced-secessions)) * (1.2 - clause(USS, exit_months) / 80)
            * (1 + max(0, 500 - days_since(crash)) / 100))
        when: "member(it, USS) and (opinion(it, USS) + variable(goodwill)) < 0.40 and not flag(marshals)"
        once: false
        cooldown: 1100
        do:
          - choice:
              state: it
              title: "A vote on leaving?"
              presumes: "fact(union)"
              text: >-
                Fewer than two in five still want the Union. A referendum would be won. What Moscow does on the morning after is
                another matter.
              days: 14
              recorded: refuse
              options:
                call:
                  title: "Call the referendum"
                  narrative: "{state} yielded to the crowds and called a referendum on independence"
                  text: "Moscow may let you go, buy you off or send troops."
                  weight: "(0.8 + 6 * (0.4 - (opinion(it, USS) + variable(goodwill)))) * (1 - 0.9 * loyalty(it))"
                  do: [{shift: {legitimacy: it, by: 0.06}}]
                refuse:
                  title: "Refuse"
                  narrative: "{state} refused the referendum on independence that crowds were demanding"
                  text: "You stay, against your own streets."
                  weight: "(0.4 + dependence(it, RUS)) * (1 + 0.9 * loyalty(it)) * (1 + 0.5 * hardness(it))"
                  do:
                    - shift: {legitimacy: it, by: -0.06}
                    - shift: {opinion: [it, USS], by: 0.03}
      secession:
        title: "{it} votes to leave the Union"
        after: referendum
        delay: 75
        once: false
        if: "present(UNI) and member(it, USS) and chosen(referendum) == 'call'"
        do:
          - choice:
              state: UNI
              title: "{it} votes to leave"
              text: >-
                The result is not in doubt. If one republic walks out, the others will have seen how it is done. If it is stopped
                by force, they will have seen that too.
              days: 14
              recorded: status
              options:
                accept:
                  title: "Let it go"
                  narrative: "{it} voted to leave the Union, and {leader} let it go"
                  text: "It takes its garrison, and its contribution ends."
                  weight: "1.2 * (1 - 0.9 * hardness(UNI)) * (1 - 0.5 * loyalty(UNI))"
                  do: [{leave: {organisation: USS, state: it}}]
                status:
                  title: "Offer special status"
                  narrative: >-
                    {it} voted to leave the Union, but {leader} kept it in with a special status that freed it from all payments
                  text: "It stays and pays nothing. The others ask why they pay."
                  if: "contribution(it, union) > 0"
                  weight: "(0.5 + (opinion(it, USS) + variable(goodwill))) * (1 - 0.6 * hardness(UNI))"
                  do:
                    - set: {contribution: [it, union], to: 0}
                    - shift: {opinion: [it, USS], by: 0.2}
                    - shift: {variable: goodwill, by: -0.02}
                force:
                  title: "Send the garrison in"
                  narrative: "{it} voted to leave the Union, and {leader} sent in the garrison"
                  text: "It stays for now. The West will not lend. Republics recoil."
                  if: "commands(UNI, troops)"
                  weight: "0.25 * variable(army-clause) * (1 + 0.9 * hardness(UNI))"
                  do:
                    - shift: {variable: goodwill, by: -0.10}
                    - set: {flag: western-loans, to: false}
                    - shift: {variable: forced-secessions, by: 1}
                    - shift: {variable: nato_weight, by: 0.08}
                    - shift: {grievance: [it, UNI], by: 0.4}
      rising:
        title: "{it} rises against the Union's troops"
        on: {what: option_chosen, crisis: secession}
        once: false
        if: "chosen(secession) == 'force' and fact(union) and fact(union-army)"
        crisis: {kind: unrest, target: it, intensity: 0.7, external: 0.1, clarity: 0.5, decay: 0.15}
      breaks-free:
        title: "{it}: the troops could not hold the capital"
        on: {what: government_fallen, crisis: rising}
        once: false
        if: "member(it, USS)"
        do: [{leave: {organisation: USS, state: it}}]
      walks-out:
        title: "{it} votes to leave a Union that Russia runs"
        after: referendum
        delay: 75
        once: false
        if: "flag(merged) and member(it, USS) and chosen(referendum) == 'call'"
        do:
          - choice:
              state: RUS
              title: "{it} votes to leave"
              presumes: "fact(union)"
              text: "The Union is yours now, and so is the bill for keeping it together."
              days: 14
              recorded: buy
              options:
                accept:
                  title: "Let it go"
                  narrative: "{it} voted to leave a Union now run by Russia, which let it go"
                  text: "It takes its garrison."
                  weight: "0.8 * (1 - 0.8 * hardness(RUS)) * (1 - 0.7 * loyalty(RUS))"
                  do: [{leave: {organisation: USS, state: it}}]
                buy:
                  title: "Buy it back with cheap gas"
                  narrative: "{it} voted to leave the Union, but Russia bought it back with cheap gas"
                  text: "It stays, and Russians pay."
                  weight: "(1.0 + variable(oil-price)) * (1 + 0.9 * loyalty(RUS))"
                  do:
                    - shift: {opinion: [it, USS], by: 0.18}
                    - shift: {legitimacy: RUS, by: -0.04}
      gone:
        on: {what: member_left, state: it, organisation: USS}
        once: false
        if: "not flag(union-ended)"
        do:
          - shift: {variable: left_the_union, by: 1}
          - garrison: {id: troops, commander: it}
          - shift: {variable: goodwill, by: -0.02}
          - shift: {opinion: [RUS, USS], by: -0.01}
          - shift: {affinity: [it, RUS], by: -0.15, lasting: true}
          - shift: {grievance_with: [it, CSTO], by: 0.15}
