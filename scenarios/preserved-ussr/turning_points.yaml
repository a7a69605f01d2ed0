# yaml-language-server: $schema=../scenario.schema.json
# The turning points between the two presidents in Moscow. `recorded` marks the course of the source, in which the Union survives.

events:

  # Taxes

  taxes:
    title: {en: "Russia's parliament takes up the Union's first budget", ru: "Парламент России берётся за первый союзный бюджет"}
    hazard: 12
    when: "present(UNI) and variable(tax-clause) > 0 and fired(union_signed_1991) and days_since(union_signed_1991) > 20"
    do:
      - choice:
          state: RUS
          title: {en: "Who pays for the Union?", ru: "Кто платит за Союз?"}
          text: {en: "Russia collects the taxes and forwards three fifths of the Union's income. The Kremlin asks for a tax of its own. Your deputies ask why you pay at all.", ru: "Россия собирает налоги и перечисляет три пятых союзных доходов. Кремль просит собственный налог. Ваши депутаты спрашивают, зачем платить вообще."}
          days: 14
          recorded: contribute
          options:
            concede:
              title: {en: "Concede a Union tax", ru: "Уступить союзный налог"}
              text: {en: "The Union collects for itself. You can no longer withhold.", ru: "Союз собирает сам. Задерживать платежи больше не выйдет."}
              weight: "0.5 + affinity(RUS, UNI)"
              do:
                - set: {variable: tax-clause, to: 2}
                - shift: {legitimacy: RUS, by: -0.06}
                - shift: {affinity: [RUS, UNI], by: 0.25, lasting: true}
            contribute:
              title: {en: "Keep paying contributions", ru: "Платить взносы, как прежде"}
              text: {en: "The money passes through your hands every year.", ru: "Деньги каждый год проходят через ваши руки."}
              weight: 2.0
              do: [{set: {variable: tax-clause, to: 1}}]
            stop:
              title: {en: "Stop paying", ru: "Перестать платить"}
              text: {en: "The Union has cash for two months. Then it must act.", ru: "Союзной кассы хватит на два месяца. Потом её президенту придётся действовать."}
              weight: "0.7 + grievance(RUS, UNI)"
              do:
                - set: {variable: tax-clause, to: 1}
                - set: {withheld: [RUS, union], to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {opinion: [RUS, USS], by: -0.05}

  budget-day:
    title: {en: "Russia's deputies move to stop the payments to the Union", ru: "Российские депутаты предлагают остановить платежи Союзу"}
    hazard: 0.14
    when: "present(UNI) and variable(tax-clause) == 1 and fired(taxes) and days_since(taxes) > 400 and withheld(RUS, union) == 0 and not flag(marshals)"
    once: false
    cooldown: 1100
    do:
      - choice:
          state: RUS
          title: {en: "The cheque for the Kremlin", ru: "Чек для Кремля"}
          text: {en: "Miners in the Kuzbass have not been paid, and the transfer to the Union is due on Friday. The deputies want the money kept at home.", ru: "Шахтёрам Кузбасса не платят, а в пятницу срок перевода Союзу. Депутаты хотят оставить деньги дома."}
          days: 14
          recorded: pay
          options:
            pay:
              title: {en: "Pay", ru: "Заплатить"}
              text: {en: "The garrisons are fed, and the miners are not.", ru: "Гарнизоны сыты, шахтёры нет."}
              weight: "2 * (opinion(RUS, USS) + variable(goodwill)) + affinity(RUS, UNI)"
              do: [{shift: {legitimacy: RUS, by: -0.03}}]
            stop:
              title: {en: "Keep the money", ru: "Оставить деньги себе"}
              text: {en: "The Union's president must yield or fight.", ru: "Союзному президенту придётся уступить или драться."}
              weight: "0.7 + variable(nationalists) + grievance(RUS, UNI) + variable(inflation)"
              do:
                - set: {withheld: [RUS, union], to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {opinion: [RUS, USS], by: -0.03}

  tax-offer:
    title: {en: "The Kremlin offers Russia the oil in exchange for a Union tax", ru: "Кремль предлагает России нефть в обмен на союзный налог"}
    when: "present(UNI) and flag(tax-offered)"
    once: false
    do:
      - set: {flag: tax-offered, to: false}
      - choice:
          state: RUS
          title: {en: "Oil for a tax", ru: "Нефть за налог"}
          text: {en: "The Union would give up every claim to Siberia's wells, and collect its own income from your citizens.", ru: "Союз откажется от всех притязаний на сибирские скважины и будет сам собирать доход с ваших граждан."}
          days: 14
          options:
            accept:
              title: {en: "Accept", ru: "Согласиться"}
              text: {en: "You can no longer withhold.", ru: "Задерживать платежи больше не выйдет."}
              weight: "0.3 + affinity(RUS, UNI) + 0.3 * variable(resources-clause)"
              do:
                - set: {variable: tax-clause, to: 2}
                - set: {variable: resources-clause, to: 0}
                - shift: {legitimacy: RUS, by: -0.03}
            refuse:
              title: {en: "Refuse", ru: "Отказать"}
              text: {en: "The money still passes through your hands.", ru: "Деньги по-прежнему идут через ваши руки."}
              weight: "0.8 + variable(nationalists) + grievance(RUS, UNI)"
              do: [{shift: {grievance: [UNI, RUS], by: 0.05}}]

  russia-withholds:
    when: "present(UNI) and withheld(RUS, union) >= 0.5"
    once: false
    do:
      - set: {flag: russia-withheld, to: true}
      - shift: {grievance: [UNI, RUS], by: 0.15}

  defiance:
    title: {en: "Russia withholds its payments for a second month", ru: "Россия второй месяц не платит Союзу"}
    after: russia-withholds
    delay: 60
    once: false
    requires: "present(UNI) and withheld(RUS, union) >= 0.5"
    do:
      - choice:
          state: UNI
          title: {en: "Russia defies the treaty", ru: "Россия нарушает договор"}
          text: {en: "The Russian government sits three kilometres from your office and holds three fifths of your income. The generals ask who will pay them next month.", ru: "Российское правительство сидит в трёх километрах от вашего кабинета и держит три пятых ваших доходов. Генералы спрашивают, кто заплатит им в следующем месяце."}
          days: 14
          recorded: bargain
          options:
            yield:
              title: {en: "Make contributions voluntary", ru: "Сделать взносы добровольными"}
              text: {en: "Russia pays again, but less, and only as long as it likes.", ru: "Россия снова платит, но меньше и пока ей угодно."}
              weight: 1.0
              do:
                - set: {variable: tax-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
                - shift: {legitimacy: UNI, by: -0.08}
                - shift: {variable: goodwill, by: -0.03}
            bargain:
              title: {en: "Trade the oil for the money", ru: "Отдать нефть за деньги"}
              text: {en: "Russia pays in full. Oil and gas belong to the republics.", ru: "Россия платит сполна. Нефть и газ принадлежат республикам."}
              condition: "variable(resources-clause) > 0"
              weight: 1.2
              do:
                - set: {variable: resources-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
            tatarstan:
              title: {en: "Deal with Tatarstan directly", ru: "Договориться с Татарстаном напрямую"}
              text: {en: "Kazan pays directly. Russia pays too, and does not forgive.", ru: "Казань платит Союзу сама. Россия снова платит, чтобы не потянулись другие, и не прощает."}
              condition: "not present(TAT)"
              weight: "0.35 + grievance(UNI, RUS)"
              do:
                - set: {withheld: [RUS, union], to: 0}
                - shift: {revenue: union, by: 30}
                - shift: {variable: tatar-ambition, by: 0.6}
                - shift: {grievance: [RUS, UNI], by: 0.3}
                - shift: {opinion: [RUS, USS], by: -0.06}
            emergency:
              title: {en: "Declare emergency rule", ru: "Ввести чрезвычайное положение"}
              text: {en: "Troops go for Russia's treasury. It may submit, or fight.", ru: "Московскому округу приказано занять российское казначейство. Россия может подчиниться или драться."}
              condition: "commands(UNI, moscow-district) and clause(USS, chair_months) == 0"
              weight: "0.1 + 0.35 * variable(army-clause) + grievance(UNI, RUS)"
              do:
                - set: {flag: western-loans, to: false}
                - shift: {variable: goodwill, by: -0.06}
                - shift: {grievance: [RUS, UNI], by: 0.3}
                - shift: {variable: nato_weight, by: 0.08}

  emergency:
    title: {en: "Tanks of the Moscow district surround the Russian parliament", ru: "Танки Московского округа окружают российский парламент"}
    on: {what: option_chosen, crisis: defiance}
    once: false
    requires: "present(UNI) and chosen(defiance) == 'emergency'"
    do:
      - choice:
          state: RUS
          title: {en: "Tanks at the White House", ru: "Танки у Белого дома"}
          text: {en: "The Union demands your tax offices by morning. Its officers have not all been paid, and some have sent word that they would rather obey you.", ru: "Союз требует к утру ваши налоговые службы. Не всем его офицерам заплачено, и кое-кто передал, что охотнее подчинился бы вам."}
          days: 14
          recorded: submit
          options:
            submit:
              title: {en: "Submit", ru: "Подчиниться"}
              text: {en: "The Union gets its tax, and the generals get the Kremlin.", ru: "Союз получает налог, а добывшие его генералы остаются в Кремле."}
              weight: "0.6 + 0.4 * variable(army-clause)"
              do:
                - set: {variable: tax-clause, to: 2}
                - set: {withheld: [RUS, union], to: 0}
                - set: {flag: marshals, to: true}
                - shift: {legitimacy: RUS, by: -0.10}
            buy:
              title: {en: "Pay the tank crews", ru: "Заплатить танкистам"}
              text: {en: "The army is shared out, and paying becomes voluntary.", ru: "Они разворачивают башни. Армию делят, взносы становятся добровольными."}
              condition: "back_pay(moscow-district) >= 1"
              weight: "1.0 + back_pay(moscow-district)"
              do:
                - set: {variable: army-clause, to: 0}
                - set: {variable: tax-clause, to: 0}
                - set: {withheld: [RUS, union], to: 0}
                - shift: {legitimacy: UNI, by: -0.2}
                - shift: {opinion: [RUS, USS], by: -0.12}
            resist:
              title: {en: "Call on the districts to fight", ru: "Призвать округа к оружию"}
              text: {en: "The provinces' garrisons side with you. It is civil war.", ru: "Гарнизоны провинции встают за вас. Это гражданская война."}
              weight: "0.8 + variable(nationalists)"
              do: [{garrison: {id: russian-districts, commander: RUS}}]

  garrison-war:
    title: {en: "Union and Russian troops open fire on each other", ru: "Союзные и российские войска открывают огонь друг по другу"}
    on: {what: option_chosen, crisis: emergency}
    requires: "present(UNI) and chosen(emergency) == 'resist'"
    crisis:
      kind: insurgency
      target: RUS
      aim: power
      intensity: 0.8
      clarity: 0.3
      men: 60000
      holders: 90000
      troops: conscripts
      cause: 0.6
      loyalty: 0.6
      places:
        tula: {kind: town, name: {en: "Tula", ru: "Тула"}, at: [37.6, 54.2], worth: 0.2}
        ryazan: {kind: town, name: {en: "Ryazan", ru: "Рязань"}, at: [39.7, 54.6], worth: 0.2}
        nizhny: {kind: town, name: {en: "Nizhny Novgorod", ru: "Нижний Новгород"}, at: [44.0, 56.3], worth: 0.2}
        yekaterinburg: {kind: capital, name: {en: "Yekaterinburg", ru: "Екатеринбург"}, at: [60.6, 56.8], worth: 0.4}
    do:
      - war_effort: {state: RUS, engaged: 0.6}
      - shift: {variable: goodwill, by: -0.15}
      - shift: {stability: RUS, by: -0.15}
      - shift: {variable: tatar-ambition, by: 0.2}
  garrison-war-won:
    title: {en: "The Union's generals hold Russia", ru: "Союзные генералы держат Россию"}
    when: "present(UNI) and fired(garrison-war) and not crisis_open(garrison-war) and outcome(garrison-war) == 'government_fallen'"
    do:
      - set: {flag: marshals, to: true}
      - set: {variable: tax-clause, to: 2}
      - set: {withheld: [RUS, union], to: 0}
      - garrison: {id: russian-districts, commander: UNI}
      - war_effort: {state: RUS, engaged: 0.05}
  garrison-war-lost:
    title: {en: "Russia has beaten off the Union's troops, and leaves the Union", ru: "Россия отбилась от союзных войск и выходит из Союза"}
    when: "fired(garrison-war) and not crisis_open(garrison-war) and outcome(garrison-war) != 'government_fallen'"
    do:
      - leave: {organisation: USS, state: RUS}
      - war_effort: {state: RUS, engaged: 0.05}

  # The oath

  oath:
    title: {en: "The defence minister asks to whom the spring conscripts will swear", ru: "Министр обороны спрашивает, кому присягнут весенние призывники"}
    hazard: 5
    when: "present(UNI) and fired(taxes) and days_since(taxes) > 90 and variable(army-clause) == 1 and not flag(marshals) and withheld(RUS, union) < 0.5"
    do:
      - choice:
          state: UNI
          title: {en: "The oath", ru: "Присяга"}
          text: {en: "The text names a country that no longer exists. One army would obey you, and you would have to pay all of it. The republics would each like their own.", ru: "В тексте названа страна, которой больше нет. Единая армия подчинялась бы вам, но и платить за всю пришлось бы вам. Республики хотят каждая свою."}
          days: 14
          recorded: divide
          options:
            one:
              title: {en: "Ask the council for one army", ru: "Просить у совета единую армию"}
              text: {en: "A majority could send troops. Needs Russia and two thirds.", ru: "Тогда войска сможет посылать большинство. Нужны Россия и две трети голосов."}
              weight: "0.6 + 0.5 * variable(tax-clause)"
              do: [{propose_amendment: {organisation: USS, by: UNI, set: {votes: {use_of_force: majority}}}}]
            divide:
              title: {en: "Keep only the rockets and Moscow", ru: "Оставить себе ракеты и Москву"}
              text: {en: "The republics take the ground forces and most of their cost.", ru: "Республики берут сухопутные войска и вычитают почти всю их стоимость."}
              weight: 1.0
              do: [{shift: {variable: goodwill, by: 0.02}}]
            national:
              title: {en: "Let each republic have its army", ru: "Отдать армии республикам"}
              text: {en: "The Union is left with no soldiers and no wages to pay.", ru: "Союз навсегда остаётся без солдат и без расходов на них."}
              weight: "0.5 + 0.3 * most_back_pay(UNI)"
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {affinity: [RUS, UNI], by: 0.15, lasting: true}
                - shift: {variable: goodwill, by: 0.02}

  # The rouble

  rouble:
    title: {en: "Eight banks issue the same rouble", ru: "Один и тот же рубль выпускают восемь банков"}
    hazard: 3
    when: "present(UNI) and fired(taxes) and days_since(taxes) > 240 and variable(currency-clause) == 1"
    do:
      - choice:
          state: RUS
          title: {en: "Whose rouble?", ru: "Чей рубль?"}
          text: {en: "Any republic can write itself a credit and spend it in Russian shops. You can put all the banks under the Union, print faster than the others, or issue a rouble of your own.", ru: "Любая республика может выписать себе кредит и потратить его в российских магазинах. Можно подчинить все банки Союзу, печатать быстрее других или ввести свой рубль."}
          days: 14
          recorded: credit
          options:
            bank:
              title: {en: "Accept one Union bank", ru: "Согласиться на единый банк"}
              text: {en: "Inflation falls, and so do transfers and factory credit.", ru: "Инфляция падает, дотации урезаны. Без кредита остаются и ваши заводы."}
              weight: "0.9 + affinity(RUS, UNI) + variable(inflation)"
              do:
                - set: {variable: currency-clause, to: 2}
                - shift: {legitimacy: RUS, by: -0.05}
            credit:
              title: {en: "Keep the credit flowing", ru: "Кредитовать дальше"}
              text: {en: "Your factories stay open. Everybody shares the inflation.", ru: "Ваши заводы работают. Инфляцию делят все."}
              weight: 1.0
              do:
                - shift: {variable: printers, by: 1}
                - shift: {variable: inflation, by: 0.2}
                - shift: {legitimacy: RUS, by: 0.03}
            own:
              title: {en: "Issue a Russian rouble", ru: "Ввести российский рубль"}
              text: {en: "The rouble zone ends, and with it a reason for the Union.", ru: "Рублёвой зоне конец, а с ней и одному из смыслов Союза."}
              weight: "0.5 + grievance(RUS, UNI)"
              do:
                - set: {variable: currency-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: -0.06}
                - shift: {legitimacy: RUS, by: 0.04}

  rouble-panic:
    title: {en: "Rouble panic: the shops empty in a weekend", ru: "Рублёвая паника: магазины пустеют за выходные"}
    when: "present(UNI) and variable(currency-clause) == 1 and variable(printers) >= 3 and fired(rouble)"
    do:
      - shift: {variable: goodwill, by: -0.05}
      - shift: {variable: inflation, by: 0.2}
      - shift: {stability: RUS, by: -0.04}
      - choice:
          state: RUS
          title: {en: "A run on the rouble", ru: "Бегство от рубля"}
          text: {en: "Three republics are printing. Trainloads of banknotes come north and leave with whatever is for sale.", ru: "Печатают уже три республики. Вагоны банкнот идут на север и уходят обратно со всем, что продаётся."}
          days: 14
          recorded: bank
          options:
            bank:
              title: {en: "Hand the presses to the Union", ru: "Отдать станок Союзу"}
              text: {en: "One bank, and no more credit for anybody.", ru: "Один банк, и больше никому никаких кредитов."}
              weight: "0.8 + affinity(RUS, UNI)"
              do:
                - set: {variable: currency-clause, to: 2}
                - shift: {legitimacy: RUS, by: -0.04}
            expel:
              title: {en: "Cancel the old banknotes", ru: "Отменить старые купюры"}
              text: {en: "Russia has its own money by Monday. The rest hold paper.", ru: "К понедельнику у России свои деньги. Остальным остаётся бумага."}
              weight: "1.0 + variable(nationalists)"
              do:
                - set: {variable: currency-clause, to: 0}
                - shift: {variable: goodwill, by: -0.03}

  # The presidency

  presidency:
    title: {en: "The Union president's term is running out, and the treaty names no successor", ru: "Срок союзного президента истекает, а договор молчит о преемнике"}
    hazard: 1.5
    when: "present(UNI) and year >= 1994 and not flag(marshals) and withheld(RUS, union) < 0.5"
    do:
      - choice:
          state: UNI
          title: {en: "Who follows you?", ru: "Кто после вас?"}
          text: {en: "No voter has ever chosen a Union president. An election would give the office a mandate, and Russians would always win it. The smaller republics would rather take turns.", ru: "Союзного президента ещё ни разу не выбирал народ. Выборы дали бы мандат, но побеждали бы всегда русские. Малые республики предпочли бы очередь."}
          days: 14
          recorded: rotation
          options:
            election:
              title: {en: "Propose a direct election", ru: "Предложить прямые выборы"}
              text: {en: "If it passes, the winner can put a Union tax to the voters.", ru: "Если совет согласится, победитель сможет вынести союзный налог на референдум."}
              weight: "0.6 + 0.4 * variable(tax-clause) + variable(goodwill)"
              do: [{set: {flag: election-tabled, to: true}}]
            rotation:
              title: {en: "Propose a rotating presidency", ru: "Предложить очерёдность республик"}
              text: {en: "If it passes, small republics gain and emergency rule ends.", ru: "Если совет согласится, выиграют малые республики, а чрезвычайное положение станет невозможным."}
              weight: 1.0
              do: [{propose_amendment: {organisation: USS, by: UNI, set: {organs: {chair: {months: 24}}}}}]
            merge:
              title: {en: "Hand it to Russia's president", ru: "Отдать пост президенту России"}
              text: {en: "Your government ends, and the other republics take fright.", ru: "В Москве один президент. Ваша власть кончается, остальные республики пугаются."}
              weight: "0.5 - 0.2 * variable(tax-clause) + 0.5 * (1 - funded(union))"
              do: [{set: {flag: merged, to: true}}]

  election-motion:
    when: "present(UNI) and flag(election-tabled)"
    once: false
    do:
      - propose: {organisation: USS, by: UNI, about: UNI, burden: 2, text: {en: "The Union's president shall be elected by all its citizens", ru: "Президента Союза избирают все его граждане"}}
  election-held:
    title: {en: "For the first time, the Union's citizens elect its president", ru: "Граждане Союза впервые выбирают его президента"}
    on: {what: vote_passed, organisation: USS, matter: statement}
    once: false
    requires: "present(UNI) and flag(election-tabled)"
    do:
      - set: {flag: elected, to: true}
      - set: {flag: election-tabled, to: false}
      - shift: {legitimacy: UNI, by: 0.15}
      - shift: {opinion: [RUS, USS], by: 0.08}
      - shift: {opinion: [UZB, USS], by: -0.08}
      - shift: {opinion: [AZE, USS], by: -0.08}
      - shift: {opinion: [TKM, USS], by: -0.08}
      - shift: {opinion: [KAZ, USS], by: -0.04}
  election-refused:
    title: {en: "The council rejects a direct election of the Union's president", ru: "Совет отвергает прямые выборы президента Союза"}
    on: {what: vote_failed, organisation: USS, matter: statement}
    once: false
    requires: "flag(election-tabled)"
    do:
      - set: {flag: election-tabled, to: false}
      - shift: {legitimacy: UNI, by: -0.06}
  rotation:
    title: {en: "The Union presidency will pass from republic to republic", ru: "Пост президента Союза будет переходить от республики к республике"}
    when: "present(UNI) and clause(USS, chair_months) > 0"
    do:
      - shift: {variable: goodwill, by: 0.05}
      - shift: {opinion: [RUS, USS], by: -0.08}
      - shift: {opinion: [KAZ, USS], by: 0.04}
      - shift: {opinion: [UZB, USS], by: 0.04}
  presidencies-merge:
    title: {en: "Russia's president moves into the Kremlin as president of the Union too", ru: "Президент России въезжает в Кремль и как президент Союза"}
    when: "present(UNI) and flag(merged)"
    do:
      - shift: {variable: goodwill, by: -0.15}
      - shift: {opinion: [RUS, USS], by: 0.35}
      - merge: {state: UNI, into: RUS, drop_later: true}

  # The heirs

  union-term-ends:
    hazard: 0.6
    when: "present(UNI) and leader_days(UNI) > 1900 and not flag(marshals)"
    once: false
    do: [{leader_exit: {state: UNI, how: term_ended, vacancy: 1}}]
  russian-term-ends:
    hazard: 0.5
    when: "leader_days(RUS) > 1900"
    once: false
    do: [{leader_exit: {state: RUS, how: term_ended, vacancy: 1}}]

  heir:
    title: {en: "Russia's new president forms a government", ru: "Новый президент России формирует правительство"}
    on: {what: leader_changed, state: RUS}
    once: false
    cooldown: 1400
    do:
      - choice:
          state: RUS
          title: {en: "The heir", ru: "Наследник"}
          text: {en: "A new president needs a majority. Reformers offer Western credit, factory directors want their old suppliers, and nationalists ask what the other republics have ever done for Russia.", ru: "Новому президенту нужно большинство. Реформаторы сулят западный кредит, директора заводов хотят прежних поставщиков, националисты спрашивают, что другие республики дали России."}
          days: 14
          recorded: industrialist
          options:
            reformer:
              title: {en: "Govern with the reformers", ru: "Править с реформаторами"}
              text: {en: "The West lends again. Reformers count what the Union costs.", ru: "Запад снова даёт в долг. Реформаторы считают, во что обходится Союз."}
              weight: "0.8 + affinity(RUS, USA)"
              do:
                - set: {variable: nationalists, to: 0}
                - set: {flag: western-loans, to: true}
                - shift: {affinity: [RUS, USA], by: 0.15}
                - shift: {opinion: [RUS, USS], by: -0.03}
            industrialist:
              title: {en: "Govern with the factory bosses", ru: "Править с директорами"}
              text: {en: "They need the Union's market, and cheap credit.", ru: "Им нужны союзный рынок и дешёвый кредит."}
              weight: "0.4 + 0.4 * variable(currency-clause)"
              do:
                - set: {variable: nationalists, to: 0}
                - shift: {opinion: [RUS, USS], by: 0.05}
                - shift: {affinity: [RUS, UNI], by: 0.15}
                - shift: {variable: inflation, by: 0.1}
            nationalist:
              title: {en: "Govern with the nationalists", ru: "Править с националистами"}
              text: {en: "Popular at home. Neighbours eye their Russian minorities.", ru: "Дома это нравится. Соседи оглядываются на своих русских."}
              weight: "0.5 + variable(inflation) + variable(nato_weight) + grievance(RUS, UNI) - (opinion(RUS, USS) + variable(goodwill))"
              do:
                - set: {variable: nationalists, to: 1}
                - shift: {opinion: [RUS, USS], by: -0.08}
                - shift: {variable: goodwill, by: -0.02}
                - shift: {legitimacy: RUS, by: 0.06}
                - shift: {variable: crimean-unrest, by: 0.2}

  whose-oil:
    title: {en: "Oil money reopens the Union treaty", ru: "Нефтяные деньги заставляют перечитать союзный договор"}
    after: oil-boom
    delay: 200
    once: false
    requires: "present(UNI) and not flag(marshals)"
    do:
      - choice:
          state: RUS
          title: {en: "Whose oil?", ru: "Чья нефть?"}
          text: {en: "Siberian oil now earns more in a month than the Union spends in a year. The Kremlin asks for a share. Your finance minister says that Russia could afford to do without the Union.", ru: "Сибирская нефть теперь приносит за месяц больше, чем Союз тратит за год. Кремль просит долю. Ваш министр финансов говорит, что Россия обошлась бы и без Союза."}
          days: 14
          recorded: keep
          options:
            share:
              title: {en: "Pool the duties", ru: "Отдать пошлины Союзу"}
              text: {en: "The poor republics are grateful. Those with oil are not.", ru: "Бедные республики благодарны. Нефтяные нет."}
              condition: "variable(resources-clause) < 2"
              weight: "0.2 + affinity(RUS, UNI) + 0.3 * variable(tax-clause)"
              do: [{set: {variable: resources-clause, to: 2}}]
            keep:
              title: {en: "Leave the treaty as it is", ru: "Не трогать договор"}
              text: {en: "Russians grumble at the cost.", ru: "Россияне ворчат о расходах."}
              weight: 1.3
              do: [{shift: {opinion: [RUS, USS], by: -0.02}}]
            claim:
              title: {en: "Take back the oil and the tax", ru: "Вернуть себе нефть и налог"}
              text: {en: "The wells are Russia's. The Union lives on contributions.", ru: "Скважины российские, а Союз живёт на взносы."}
              condition: "variable(resources-clause) > 0 or variable(tax-clause) == 2"
              weight: "0.7 + variable(nationalists) - 1.5 * affinity(RUS, UNI)"
              do:
                - set: {variable: resources-clause, to: 0}
                - set: {variable: tax-clause, to: 1}
                - shift: {legitimacy: RUS, by: 0.05}
                - shift: {variable: goodwill, by: -0.04}

  new-treaty:
    title: {en: "The Union presidency drafts a new treaty", ru: "Союзный центр готовит новый договор"}
    hazard: 0.2
    when: "present(UNI) and year >= 1996 and not flag(marshals) and withheld(RUS, union) < 0.5"
    once: false
    cooldown: 1100
    do:
      - choice:
          state: UNI
          title: {en: "Back to Novo-Ogaryovo", ru: "Снова в Ново-Огарёво"}
          text: {en: "The presidents will give you one weekend at the old dacha, and time for one clause. Whatever you ask for, somebody will go home and campaign against it.", ru: "Президенты дают вам одни выходные на старой даче, и времени хватит на одну статью. О чём бы вы ни попросили, кто-нибудь поедет домой агитировать против."}
          days: 14
          recorded: nothing
          options:
            referendum:
              title: {en: "Put a Union tax to the voters", ru: "Вынести союзный налог на референдум"}
              text: {en: "Russian voters will pass it, and their government resent it.", ru: "Россияне за Союз, так что он пройдёт. Их правительство этого не простит."}
              condition: "flag(elected) and variable(tax-clause) < 2 and (opinion(RUS, USS) + variable(goodwill)) > 0.5"
              weight: "4 * (opinion(RUS, USS) + variable(goodwill))"
              do:
                - set: {variable: tax-clause, to: 2}
                - shift: {grievance: [RUS, UNI], by: 0.15}
                - shift: {opinion: [RUS, USS], by: -0.04}
            army:
              title: {en: "Ask for one army", ru: "Просить единую армию"}
              text: {en: "The council votes. The Union would pay every garrison.", ru: "Голосует совет. Союзу пришлось бы платить всем гарнизонам в республиках."}
              condition: "variable(army-clause) == 1 and variable(tax-clause) > 0"
              weight: "0.1 + 0.4 * variable(tax-clause)"
              do:
                - propose_amendment: {organisation: USS, by: UNI, set: {votes: {use_of_force: majority}}}
                - shift: {variable: goodwill, by: -0.01}
            election:
              title: {en: "Ask for a direct election", ru: "Просить прямые выборы"}
              text: {en: "The council votes.", ru: "Голосует совет."}
              condition: "not flag(elected) and clause(USS, chair_months) == 0"
              weight: "0.2 + 0.4 * variable(tax-clause)"
              do: [{set: {flag: election-tabled, to: true}}]
            lock:
              title: {en: "Ask five years' notice of exit", ru: "Просить пять лет на выход"}
              text: {en: "The council votes. Referendums on leaving would be rarer.", ru: "Голосует совет. Референдумы о выходе стали бы реже."}
              condition: "clause(USS, exit_months) < 60"
              weight: "0.2 + 0.3 * variable(left_the_union)"
              do:
                - propose_amendment: {organisation: USS, by: UNI, set: {exit_months: 60}}
                - shift: {variable: goodwill, by: -0.02}
            disband:
              title: {en: "Trade the army for the market", ru: "Отдать армию, чтобы сохранить рынок"}
              text: {en: "Russia gets the rockets, and likes the Union better.", ru: "Россия получает ракеты и добреет к Союзу."}
              condition: "variable(army-clause) > 0"
              weight: "2.2 - 3 * (opinion(RUS, USS) + variable(goodwill))"
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: 0.07}
                - shift: {variable: goodwill, by: 0.02}
            nothing:
              title: {en: "Sign a declaration of friendship", ru: "Подписать декларацию о дружбе"}
              text: {en: "No clause moves.", ru: "Ни одна статья не меняется."}
              weight: 1.0

  # How it can end

  russia-tires:   # the other republics drift in republics.yaml
    hazard: 0.1
    when: "present(UNI) and member(RUS, USS) and variable(tax-clause) < 2"
    once: false
    do: [{shift: {opinion: [RUS, USS], by: -0.05}}]

  russia-alone:
    title: {en: "A million sign a petition for Russia to leave the Union", ru: "Миллион подписей за выход России из Союза"}
    hazard: 0.35
    when: "member(RUS, USS) and (opinion(RUS, USS) + variable(goodwill)) < 0.42 and not flag(marshals) and not flag(merged) and year >= 1993"
    once: false
    cooldown: 1100
    do:
      - choice:
          state: RUS
          title: {en: "Does Russia need the Union?", ru: "Нужен ли России Союз?"}
          text: {en: "Most Russians now say that they feed the other republics and get nothing back. One decree would end the Union. Another would put you in charge of it.", ru: "Большинство россиян считает, что кормит другие республики и ничего не получает взамен. Один указ покончит с Союзом. Другой поставит вас во главе его."}
          days: 14
          recorded: stay
          options:
            stay:
              title: {en: "Defend the Union", ru: "Защитить Союз"}
              text: {en: "You spend your own popularity on it.", ru: "Вы тратите на него собственную популярность."}
              weight: "0.25 + 0.4 * variable(tax-clause) * variable(tax-clause) + 0.35 * variable(tax-clause) + 0.3 * variable(currency-clause) + affinity(RUS, UNI)"
              do:
                - shift: {opinion: [RUS, USS], by: 0.06}
                - shift: {legitimacy: RUS, by: -0.05}
            absorb:
              title: {en: "Take over the Union presidency", ru: "Забрать пост президента Союза"}
              text: {en: "Moscow has one president. The other republics take fright.", ru: "В Москве один президент. Остальные республики пугаются."}
              condition: "present(UNI) and not flag(elected) and commands(RUS, russian-districts)"
              weight: "0.15 + 0.4 * variable(nationalists)"
              do: [{set: {flag: merged, to: true}}]
            leave:
              title: {en: "Leave the Union", ru: "Выйти из Союза"}
              text: {en: "It cannot survive without Russia.", ru: "Без России он не выживет."}
              weight: "0.5 + 0.5 * variable(nationalists) + 5 * (0.42 - (opinion(RUS, USS) + variable(goodwill)))"
              do:
                - leave: {organisation: USS, state: RUS}
                - shift: {legitimacy: RUS, by: 0.05}

  second-putsch:
    title: {en: "Unpaid generals bring the Union president a decree to sign", ru: "Генералы без жалованья приносят союзному президенту указ на подпись"}
    hazard: 0.8
    when: "present(UNI) and commands(UNI, moscow-district) and most_back_pay(UNI) >= 3 and variable(tax-clause) + variable(currency-clause) + variable(resources-clause) <= 2 and not flag(marshals)"
    cooldown: 2500
    once: false
    do:
      - choice:
          state: UNI
          title: {en: "The second putsch", ru: "Второй путч"}
          text: {en: "Your telephones have gone dead, as they did in August 1991. The generals say that you have given away the country clause by clause. They offer to take it back in your name.", ru: "Телефоны замолчали, как в августе 1991 года. Генералы говорят, что вы раздали страну статья за статьёй. Они предлагают вернуть её от вашего имени."}
          days: 14
          recorded: refuse
          options:
            sign:
              title: {en: "Sign", ru: "Подписать"}
              text: {en: "Officers govern and levy a Union tax. Western credit stops.", ru: "Правят офицеры и собирают союзный налог. Западный кредит закрыт."}
              weight: "0.5 + grievance(UNI, RUS)"
              do:
                - set: {flag: marshals, to: true}
                - set: {variable: tax-clause, to: 2}
                - set: {withheld: [RUS, union], to: 0}
            refuse:
              title: {en: "Refuse, and call Russia for help", ru: "Отказаться и позвать Россию"}
              text: {en: "Russia arrests the generals and keeps their divisions.", ru: "Россия арестует генералов и оставит себе их дивизии."}
              weight: "1.0 + legitimacy(UNI)"
              do:
                - set: {variable: army-clause, to: 0}
                - shift: {opinion: [RUS, USS], by: -0.04}
                - shift: {legitimacy: UNI, by: -0.05}

  marshals-govern:
    title: {en: "A committee of marshals governs the Union", ru: "Союзом правит комитет маршалов"}
    when: "present(UNI) and flag(marshals)"
    once: false
    do:
      - set: {flag: western-loans, to: false}
      - set: {flag: elected, to: false}
      - shift: {variable: goodwill, by: -0.10}
      - shift: {variable: nato_weight, by: 0.1}
      - shift: {affinity: [UNI, USA], by: -0.5}
      - leader: {state: UNI, regime: military}
  marshals-retire:
    title: {en: "The marshals hand the Kremlin back to civilians", ru: "Маршалы возвращают Кремль гражданским"}
    hazard: 0.03
    when: "present(UNI) and flag(marshals) and days_since(marshals-govern) > 1500"
    once: false
    do:
      - set: {flag: marshals, to: false}
      - shift: {variable: goodwill, by: 0.04}
      - leader: {state: UNI, regime: party}

  union-ends:
    title: {en: "The red flag comes down over the Kremlin, and the last republics go their own ways", ru: "Над Кремлём спускают красный флаг, и последние республики расходятся"}
    when: "not member(RUS, USS) or count(members(USS), population(it) > 1000000) < 3"
    do:
      - set: {flag: union-ended, to: true}
      - set: {flag: marshals, to: false}
      - leave: {organisation: USS, state: RUS}
      - leave: {organisation: USS, state: BLR}
      - leave: {organisation: USS, state: KAZ}
      - leave: {organisation: USS, state: KGZ}
      - leave: {organisation: USS, state: TJK}
      - leave: {organisation: USS, state: UZB}
      - leave: {organisation: USS, state: TKM}
      - leave: {organisation: USS, state: AZE}
      - leave: {organisation: USS, state: UKR}
      - leave: {organisation: USS, state: TAT}
      - dissolve: {state: UNI, drop_later: true}

  estate:
    title: {en: "The republics meet to divide the Union's estate", ru: "Республики собираются делить союзное наследство"}
    after: union-ends
    delay: 30
    do:
      - choice:
          state: RUS
          title: {en: "The estate", ru: "Наследство"}
          text: {en: "The embassies, the gold and the fleet are in Russian hands. The others ask for their share, and hint that the security treaty depends on it.", ru: "Посольства, золото и флот в руках России. Остальные просят свою долю и намекают, что от этого зависит договор о безопасности."}
          days: 14
          recorded: share
          options:
            share:
              title: {en: "Share it out", ru: "Поделить"}
              text: {en: "It is costly, and the alliance survives the Union.", ru: "Это дорого, зато военный союз переживёт Союз."}
              weight: 1.6
              do:
                - shift: {legitimacy: RUS, by: -0.04}
                - shift: {cohesion: CSTO, by: 0.04}
            seize:
              title: {en: "Keep everything", ru: "Оставить всё себе"}
              text: {en: "Each ally will reconsider the security treaty.", ru: "Каждый союзник заново подумает о договоре."}
              weight: "0.7 + variable(nationalists)"
              do:
                - set: {flag: bitter-end, to: true}
                - shift: {legitimacy: RUS, by: 0.06}
                - shift: {cohesion: CSTO, by: -0.15}
                - shift: {credibility: CSTO, by: -0.1}

  separate-ways:
    for: [BLR, KAZ, KGZ, TJK, UZB, AZE, ARM]
    title: {en: "{it} reconsiders the security treaty", ru: "{it} пересматривает договор о безопасности"}
    hazard: 2
    when: "flag(bitter-end) and member(it, CSTO) and days_since(estate) < 900"
    do:
      - choice:
          state: it
          title: {en: "An ally that kept the silver", ru: "Союзник, забравший серебро"}
          text: {en: "Russia has kept everything that the Union owned. Parliament asks why your soldiers should still be promised to it.", ru: "Россия оставила себе всё союзное имущество. Парламент спрашивает, почему ей по-прежнему обещаны ваши солдаты."}
          days: 14
          options:
            stay:
              title: {en: "Stay in the alliance", ru: "Остаться в договоре"}
              text: {en: "You keep the guarantee and swallow the insult.", ru: "Гарантия остаётся, обиду придётся проглотить."}
              weight: "0.5 * dependence(it, RUS)"
              do: [{shift: {legitimacy: it, by: -0.04}}]
            quit:
              title: {en: "Leave the alliance", ru: "Выйти из договора"}
              text: {en: "You are on your own.", ru: "Теперь вы сами по себе."}
              weight: "1.2 + grievance(it, RUS)"
              do:
                - leave: {organisation: CSTO, state: it}
                - shift: {affinity: [it, RUS], by: -0.35, lasting: true}
                - shift: {grievance_with: [it, CSTO], by: 0.4}
                - shift: {legitimacy: it, by: 0.04}
