# yaml-language-server: $schema=../scenario.schema.json
# What every republic faces: its garrison, the rouble, and whether to stay. Its support for the Union is `opinion(it, USS)` plus `goodwill`.
# `drift` is the yearly rate at which a republic's own politics cost it five points; `less` and `more` are what it deducts for its garrison.

events:
  belarus: {like: republic, with: {it: BLR, troops: belarus-district, drift: 0.08, less: -35, more: 35}}
  kazakhstan: {like: republic, with: {it: KAZ, troops: steppe-army, drift: 0.13, less: -30, more: 30}}
  kyrgyzstan: {like: republic, with: {it: KGZ, troops: mountain-division, drift: 0.10, less: -5, more: 5}}
  tajikistan: {like: republic, with: {it: TJK, troops: dushanbe-division, drift: 0.08, less: -5, more: 5}}
  uzbekistan: {like: republic, with: {it: UZB, troops: turkestan-district, drift: 0.20, less: -5, more: 5}}
  turkmenistan: {like: republic, with: {it: TKM, troops: desert-corps, drift: 0.22, less: -15, more: 15}}
  azerbaijan: {like: republic, with: {it: AZE, troops: baku-army, drift: 0.18, less: -15, more: 15}}
  ukraine: {like: republic, with: {it: UKR, troops: black-sea-fleet, drift: 0.22, less: -30, more: 30}}

templates:
  republic:
    hazard: drift
    when: "member(it, USS)"
    once: false
    do: [{shift: {opinion: [it, USS], by: -0.05}}]
    then:

      subsidised:
        hazard: 0.12
        when: "present(UNI) and member(it, USS) and transfer(it, union) > contribution(it, union) and funded(union) > 0.95 and opinion(it, USS) < 0.8"
        once: false
        do: [{shift: {opinion: [it, USS], by: 0.05}}]

      # The garrison

      sworn:
        after: one-army
        once: false
        requires: "member(it, USS) and commands(it, troops)"
        do:
          - garrison: {id: troops, commander: UNI}
          - shift: {contribution: [it, union], by: more}
          - shift: {opinion: [it, USS], by: -0.04}
      nationalised:
        after: national-armies
        once: false
        requires: "commands(UNI, troops)"
        do: [{garrison: {id: troops, commander: it}}]
      divided:
        after: divided-army
        requires: "member(it, USS) and commands(UNI, troops)"
        do: [{garrison: {id: troops, commander: it}}]
      armed:
        when: "present(UNI) and commands(it, troops)"
        once: false
        do:
          - shift: {contribution: [it, union], by: less}
          - shift: {readiness: it, by: -0.05}
      mutiny:
        title: {en: "The Union garrison in {it}, three months unpaid, blocks the railway", ru: "{it}: офицеры союзного гарнизона, три месяца без жалованья, перекрывают железную дорогу"}
        when: "member(RUS, USS) and commands(UNI, troops) and pays(UNI, troops) and back_pay(troops) >= 3"
        once: false
        cooldown: 1100
        do:
          - shift: {stability: it, by: -0.03}
          - shift: {opinion: [it, USS], by: -0.03}
          - choice:
              state: it
              title: {en: "Mutiny", ru: "Мятеж"}
              text: {en: "The Union garrison is selling its fuel, and the officers' wives are sitting on the rails. Its commander has come to you, not to Moscow, to ask for the wages.", ru: "Союзный гарнизон распродаёт горючее, жёны офицеров сидят на рельсах. Командующий пришёл за жалованьем к вам, а не в Москву."}
              days: 14
              options:
                pay:
                  title: {en: "Take over their pay", ru: "Заплатить самим"}
                  text: {en: "While you pay, they obey you. Your budget feels it.", ru: "Если платить и дальше, они подчинятся вам. Бюджет это почувствует."}
                  weight: "1.6 - (opinion(it, USS) + variable(goodwill))"
                  do:
                    - garrison: {id: troops, payer: it}
                    - shift: {legitimacy: it, by: -0.03}
                    - shift: {grievance: [UNI, it], by: 0.1}
                lend:
                  title: {en: "Advance the money to the Union", ru: "Одолжить деньги Союзу"}
                  text: {en: "The back pay is cleared, and the Union owes you a favour.", ru: "Долг погашен, и Союз вам обязан."}
                  weight: "0.3 + (opinion(it, USS) + variable(goodwill)) + affinity(it, UNI)"
                  do:
                    - set: {back_pay: troops, to: 0}
                    - shift: {debt: [UNI, it], by: 0.2}
                    - shift: {legitimacy: it, by: -0.02}

      # The rouble

      money:
        title: {en: "{it} runs short of roubles", ru: "{it}: не хватает рублей"}
        hazard: 0.7
        when: "present(UNI) and member(it, USS) and variable(currency-clause) == 1 and fired(rouble) and days_since(rouble) > 20"
        do:
          - choice:
              state: it
              title: {en: "No cash for wages", ru: "Нет наличных на зарплату"}
              text: {en: "Moscow has sent no banknotes for six weeks, and the factories pay in saucepans. Your bank can write credits in roubles. A printer in London has sent samples of something else.", ru: "Москва шесть недель не шлёт купюр, заводы платят кастрюлями. Ваш банк может выписывать рублёвые кредиты. Типография из Лондона прислала образцы кое-чего другого."}
              days: 14
              options:
                wait:
                  title: {en: "Keep to the Union's limits", ru: "Держаться союзных лимитов"}
                  text: {en: "Wages are late, and the rouble is no weaker.", ru: "Зарплаты задержаны, зато рубль не слабеет."}
                  weight: "0.4 + (opinion(it, USS) + variable(goodwill)) - variable(inflation)"
                  do:
                    - shift: {legitimacy: it, by: -0.04}
                    - shift: {debt: [UNI, it], by: 0.1}
                print:
                  title: {en: "Issue credit", ru: "Выписать кредиты"}
                  text: {en: "You get the goods. Everybody shares the inflation.", ru: "Товары ваши. Инфляцию делят все."}
                  weight: 1.0
                  do:
                    - shift: {variable: printers, by: 1}
                    - shift: {variable: inflation, by: 0.1}
                    - shift: {legitimacy: it, by: 0.04}
                    - shift: {grievance: [RUS, it], by: 0.08}
                own:
                  title: {en: "Issue a national currency", ru: "Ввести свою валюту"}
                  text: {en: "You lose the transfers, and leaving becomes thinkable.", ru: "Дотаций больше не будет, а выход становится мыслимым."}
                  weight: "0.7 + variable(inflation) - (opinion(it, USS) + variable(goodwill))"
                  do:
                    - shift: {variable: own-currencies, by: 1}
                    - set: {transfer: [it, union], to: 0}
                    - shift: {opinion: [it, USS], by: -0.12}
                    - shift: {stability: it, by: 0.03}

      # Leaving

      referendum:
        title: {en: "{it} faces crowds that demand a vote on independence", ru: "{it}: толпы требуют референдума о независимости"}
        hazard: {per_year: 0.4, times: "(1 + 0.5 * variable(forced-secessions)) * (1.2 - clause(USS, exit_months) / 80)"}
        when: "member(it, USS) and (opinion(it, USS) + variable(goodwill)) < 0.40 and not flag(marshals)"
        once: false
        cooldown: 1100
        do:
          - choice:
              state: it
              title: {en: "A vote on leaving?", ru: "Референдум о выходе?"}
              text: {en: "Fewer than two in five still want the Union. A referendum would be won. What Moscow does on the morning after is another matter.", ru: "За Союз уже меньше двух пятых. Референдум будет выигран. Другой вопрос, что сделает Москва наутро."}
              days: 14
              recorded: refuse
              options:
                call:
                  title: {en: "Call the referendum", ru: "Назначить референдум"}
                  text: {en: "Moscow may let you go, buy you off or send troops.", ru: "Москва может отпустить, откупиться или ввести войска."}
                  weight: "0.8 + 6 * (0.4 - (opinion(it, USS) + variable(goodwill)))"
                  do: [{shift: {legitimacy: it, by: 0.06}}]
                refuse:
                  title: {en: "Refuse", ru: "Отказать"}
                  text: {en: "You stay, against your own streets.", ru: "Вы остаётесь, наперекор собственной улице."}
                  weight: "0.4 + dependence(it, RUS)"
                  do:
                    - shift: {legitimacy: it, by: -0.06}
                    - shift: {opinion: [it, USS], by: 0.03}
      secession:
        title: {en: "{it} votes to leave the Union", ru: "{it} голосует за выход из Союза"}
        after: referendum
        delay: 75
        once: false
        requires: "present(UNI) and member(it, USS) and chosen(referendum) == 'call'"
        do:
          - choice:
              state: UNI
              title: {en: "{it} votes to leave", ru: "{it} голосует за выход"}
              text: {en: "The result is not in doubt. If one republic walks out, the others will have seen how it is done. If it is stopped by force, they will have seen that too.", ru: "Итог сомнений не вызывает. Если одна республика уйдёт, остальные увидят, как это делается. Если её остановят силой, они увидят и это."}
              days: 14
              recorded: status
              options:
                accept:
                  title: {en: "Let it go", ru: "Отпустить"}
                  text: {en: "It takes its garrison, and its contribution ends.", ru: "Она забирает гарнизон, её взнос прекращается."}
                  weight: 1.2
                  do: [{leave: {organisation: USS, state: it}}]
                status:
                  title: {en: "Offer special status", ru: "Предложить особый статус"}
                  text: {en: "It stays and pays nothing. The others ask why they pay.", ru: "Она остаётся и ничего не платит. Остальные спрашивают, зачем платить им."}
                  condition: "contribution(it, union) > 0"
                  weight: "0.5 + (opinion(it, USS) + variable(goodwill))"
                  do:
                    - set: {contribution: [it, union], to: 0}
                    - shift: {opinion: [it, USS], by: 0.2}
                    - shift: {variable: goodwill, by: -0.02}
                force:
                  title: {en: "Send the garrison in", ru: "Вывести гарнизон на улицы"}
                  text: {en: "It stays for now. Western loans stop. Republics recoil.", ru: "Пока она остаётся. Западные кредиты прекращаются, все республики в ужасе."}
                  condition: "commands(UNI, troops)"
                  weight: "0.25 * variable(army-clause)"
                  do:
                    - shift: {variable: goodwill, by: -0.10}
                    - set: {flag: western-loans, to: false}
                    - shift: {variable: forced-secessions, by: 1}
                    - shift: {variable: nato_weight, by: 0.08}
                    - shift: {grievance: [it, UNI], by: 0.4}
      rising:
        title: {en: "{it} rises against the Union's troops", ru: "{it} восстаёт против союзных войск"}
        on: {what: option_chosen, crisis: secession}
        once: false
        requires: "chosen(secession) == 'force'"
        crisis: {kind: unrest, target: it, intensity: 0.7, external: 0.1, clarity: 0.5, decay: 0.15}
      breaks-free:
        title: {en: "{it}: the troops could not hold the capital", ru: "{it}: войска не удержали столицу"}
        on: {what: government_fallen, crisis: rising}
        once: false
        requires: "member(it, USS)"
        do: [{leave: {organisation: USS, state: it}}]
      walks-out:
        title: {en: "{it} votes to leave a Union that Russia runs", ru: "{it} голосует за выход из Союза, которым правит Россия"}
        after: referendum
        delay: 75
        once: false
        requires: "flag(merged) and member(it, USS) and chosen(referendum) == 'call'"
        do:
          - choice:
              state: RUS
              title: {en: "{it} votes to leave", ru: "{it} голосует за выход"}
              text: {en: "The Union is yours now, and so is the bill for keeping it together.", ru: "Союз теперь ваш, как и счёт за его сохранение."}
              days: 14
              recorded: buy
              options:
                accept:
                  title: {en: "Let it go", ru: "Отпустить"}
                  text: {en: "It takes its garrison.", ru: "Она забирает гарнизон."}
                  weight: 0.8
                  do: [{leave: {organisation: USS, state: it}}]
                buy:
                  title: {en: "Buy it back with cheap gas", ru: "Удержать дешёвым газом"}
                  text: {en: "It stays, and Russians pay.", ru: "Она остаётся, платят россияне."}
                  weight: "1.0 + variable(oil-price)"
                  do:
                    - shift: {opinion: [it, USS], by: 0.18}
                    - shift: {legitimacy: RUS, by: -0.04}
      gone:
        on: {what: member_left, state: it, organisation: USS}
        once: false
        requires: "not flag(union-ended)"
        do:
          - shift: {variable: left_the_union, by: 1}
          - garrison: {id: troops, commander: it}
          - shift: {variable: goodwill, by: -0.02}
          - shift: {opinion: [RUS, USS], by: -0.01}
          - shift: {affinity: [it, RUS], by: -0.15, lasting: true}
          - shift: {grievance_with: [it, CSTO], by: 0.15}
