# Generic cards about the alliance in focus: its dues, its charter, its members and one's own seat.

the-dues:
  when: member(me, alliance) and arrears(me, alliance) > 0.1
  rate: 0.2
  calm: true
  speaker: {office: secretary general, line: {en: "I do not wish to mention money. How much is it?", ru: "О деньгах я не говорю. Сколько там?"}}
  title: {en: "The alliance sends a bill", ru: "Союз прислал счёт"}
  text: {en: "You are behind with your dues. The secretary general never mentions it. He only seats you next to the kitchen. A member that owes too much can lose its vote.", ru: "Вы задолжали взносы. Генеральный секретарь о них не говорит. Он просто сажает вас у кухни. Кто должен слишком много, может лишиться голоса."}
  stake: {en: "Your vote in the council", ru: "Ваш голос в совете"}
  answers:
    full:
      title: {en: "Pay it all", ru: "Заплатить всё"}
      act: money
      order: {kind: membership, option: pay_dues}
      works: {says: {en: "You have ordered the debt paid.", ru: "Вы распорядились погасить долг."}}
    stop:
      title: {en: "Stop paying altogether", ru: "Перестать платить совсем"}
      act: home
      order: {kind: membership, option: stop_dues}
      works:
        says: {en: "You pay no more dues, and say so on television.", ru: "Вы больше не платите взносов и говорите об этом по телевизору."}
        do: [shift: {legitimacy: me, by: 0.02}, shift: {opinion: [me, alliance], by: -0.04}]
  leave: {says: {en: "The bill stays in the drawer.", ru: "Счёт остаётся в ящике."}}

what-is-it-for:
  when: member(me, alliance) and not leads(me, alliance) and 0.3 <= opinion(me, alliance) < 0.48
  calls: home
  calm: true
  speaker: {office: minister, line: {en: "They ask what we get for the money. So do I.", ru: "Спрашивают, что нам за эти деньги. Я тоже."}}
  title: {en: "What is the alliance for?", ru: "Зачем нам союз?"}
  text: {en: "Less than half of your people support the alliance, and the opposition has noticed. You can spend your standing on defending it, or gain some by staying away from its sessions.", ru: "Союз поддерживает меньше половины народа, и оппозиция это заметила. Можно потратить авторитет на его защиту или заработать, не приезжая на сессии."}
  stake: {en: "Your public or your allies", ru: "Свой народ или союзники"}
  answers:
    defend:
      title: {en: "Defend it in parliament", ru: "Защитить его в парламенте"}
      costs: {influence: 1}
      works:
        says: {en: "The alliance is more popular. You are less so.", ru: "Союз стал популярнее. Вы наоборот."}
        do: [shift: {opinion: [me, alliance], by: 0.08}, shift: {legitimacy: me, by: -0.02}]
    boycott:
      title: {en: "Stay away from its sessions", ru: "Не ездить на его сессии"}
      act: home
      order: {kind: membership, option: boycott}
      works:
        says: {en: "You have announced a boycott. It is popular at home.", ru: "Вы объявили бойкот. Дома это нравится."}
        do: [shift: {legitimacy: me, by: 0.04}]
  leave: &nothing {says: {en: "You do nothing about it.", ru: "Вы ничего не предпринимаете."}}

the-way-out:
  when: status(me, alliance) == "member" and not leads(me, alliance) and (opinion(me, alliance) < 0.3 or grievance_with(me, alliance) > 0.45)
  rate: 0.2
  speaker: {office: foreign minister, line: {en: "I have drafted three letters. One is polite.", ru: "Я написал три письма. Одно вежливое."}}
  title: {en: "Stay or go", ru: "Остаться или уйти"}
  text: {en: "The country has lost faith in the alliance. You can freeze your seat and keep the treaty, give notice, or stay and take the blame. Outside, nobody is bound to help you.", ru: "Страна разуверилась в союзе. Можно заморозить участие, сохранив договор, заявить о выходе или остаться и отвечать за это. Снаружи помогать вам никто не обязан."}
  stake: &seat {en: "Your membership", ru: "Ваше членство"}
  answers:
    freeze:
      title: {en: "Freeze your participation", ru: "Заморозить участие"}
      act: law
      order: {kind: membership, option: freeze}
      works:
        says: {en: "You have frozen your participation.", ru: "Вы заморозили участие."}
        do: [shift: {legitimacy: me, by: 0.03}]
    notice: &notice
      title: {en: "Give notice", ru: "Заявить о выходе"}
      act: law
      order: {kind: membership, option: give_notice}
      works:
        says: {en: "You have given notice. The leading power takes it badly.", ru: "Вы заявили о выходе. Ведущая держава недовольна."}
        do: [shift: {legitimacy: me, by: 0.05}, shift: {affinity: [me, leader], by: -0.12}]
    stay:
      title: {en: "Stay, and draw a line under it", ru: "Остаться и подвести черту"}
      act: pledge
      works:
        says: {en: "You have let the matter rest. It has cost you support at home.", ru: "Вы закрыли вопрос. Дома это стоило вам поддержки."}
        do: [shift: {grievance_with: [me, alliance], by: -0.15}, shift: {affinity: [me, leader], by: 0.05}, shift: {legitimacy: me, by: -0.04}]
  leave: *nothing

the-empty-chair:
  when: status(me, alliance) == "frozen" and not leads(me, alliance)
  rate: 0.15
  speaker: {office: secretary general, line: {en: "We dust your chair every month.", ru: "Ваш стул протирают каждый месяц."}}
  title: {en: "The empty chair", ru: "Пустой стул"}
  text: {en: "Your seat is frozen, and the council meets without you. The secretary general asks whether you are coming back or going.", ru: "Ваше участие заморожено, и совет заседает без вас. Генеральный секретарь спрашивает, возвращаетесь вы или уходите."}
  stake: *seat
  answers:
    return:
      title: {en: "Take your seat again", ru: "Вернуться на своё место"}
      act: pledge
      order: {kind: membership, option: unfreeze}
      works:
        says: {en: "You take part again. Some at home call it a surrender.", ru: "Вы снова участвуете. Дома кое-кто зовёт это капитуляцией."}
        do: [shift: {legitimacy: me, by: -0.03}, shift: {affinity: [me, leader], by: 0.06}]
    notice: *notice
  leave: {says: {en: "The chair stays empty.", ru: "Стул остаётся пустым."}}

an-open-door:
  whom: leader
  when: in_force(alliance) and not member(me, alliance) and affinity(me, whom) > 0.15 and status(me, alliance) != "applicant" and status(me, alliance) != "signatory"
  calm: true
  speaker: {office: foreign minister, line: {en: "They have not asked. They would like to be asked.", ru: "Они не звали. Они ждут, что попросимся."}}
  title: {en: "Join the alliance?", ru: "Вступить в союз?"}
  text: {en: "You are on good terms with {whom}, but you have no claim on its allies. Members may call the council, and are called on in turn. Every application is voted on.", ru: "С ведущей державой ({whom}) вы ладите, но её союзники вам ничего не должны. Члены союза могут созвать совет, но зовут и их. По каждому заявлению голосуют."}
  stake: {en: "Protection or a free hand", ru: "Защита или свобода рук"}
  answers:
    apply:
      title: {en: "Apply for membership", ru: "Подать заявление"}
      act: pledge
      order: {kind: membership, option: apply}
      works: {says: {en: "You have applied.", ru: "Вы подали заявление."}}
    closer:
      title: {en: "Deal with the leading power alone", ru: "Иметь дело только с ведущей державой"}
      costs: {influence: 1}
      works:
        says: {en: "You are closer to {whom}, and depend on it more.", ru: "{whom}: отношения теснее, зависимость больше."}
        do: [shift: {affinity: [me, whom], by: 0.1}, shift: {dependence: [me, whom], by: 0.05, lasting: true}]
    neutral:
      title: {en: "Declare that you join no bloc", ru: "Объявить о внеблоковом статусе"}
      act: home
      works:
        says: {en: "Your people like it. {whom} does not.", ru: "Народу это нравится. {whom} думает иначе."}
        do: [shift: {legitimacy: me, by: 0.03}, shift: {opinion: [me, alliance], by: -0.08}, shift: {affinity: [me, whom], by: -0.08}]
  leave: *nothing

one-no-is-enough:
  when: status(me, alliance) == "member" and members(alliance) > 2
  calm: true
  speaker: {office: foreign minister, line: {en: "Every veto is somebody's. One of them is ours.", ru: "Каждое вето чьё-то. Одно из них наше."}}
  title: {en: "Who decides?", ru: "Кто решает?"}
  text: {en: "Under consensus one member can block help for you, and you can block any war that you dislike. Under a majority neither is possible. Any member may propose a change.", ru: "При консенсусе один член может лишить вас помощи, а вы можете остановить любую войну. При большинстве нельзя ни того, ни другого. Поправку может внести каждый."}
  stake: {en: "Your protection or your veto", ru: "Ваша защита или ваше вето"}
  answers:
    force:
      title: {en: "Propose a majority for sending troops", ru: "Предложить большинство для ввода войск"}
      act: law
      costs: {influence: 1}
      works:
        says: &tabled {en: "Your amendment is before the council.", ru: "Ваша поправка внесена в совет."}
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {use_of_force: majority}}}]
    aid:
      title: {en: "Propose a majority for aid only", ru: "Предложить большинство только для помощи"}
      act: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {aid: majority}}}]
    veto:
      title: {en: "Propose consensus for sending troops", ru: "Предложить консенсус для ввода войск"}
      act: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {votes: {use_of_force: consensus}}}]
  leave: &no-motion {says: {en: "You propose nothing.", ru: "Вы ничего не предлагаете."}}

enemies-within:
  when: status(me, alliance) == "member" and (stability(me) < 0.4 or democracy(me) > 0.6)
  calls: home
  calm: true
  speaker: {office: minister, line: {en: "Governments here rarely fall to foreigners.", ru: "Правительства у нас редко свергают иностранцы."}}
  title: {en: "Troops against a revolt?", ru: "Войска против мятежа?"}
  text: {en: "Should the alliance be allowed to send troops against a member's own people? It could save your government one day. It could also send your soldiers to save another's.", ru: "Может ли союз посылать войска против народа одной из стран? Однажды это может спасти ваше правительство. Или отправить ваших солдат спасать чужое."}
  stake: {en: "What the alliance is for", ru: "Для чего существует союз"}
  answers:
    allow:
      title: {en: "Propose allowing force in a revolt", ru: "Предложить разрешить силу при мятеже"}
      act: law
      costs: {influence: 1}
      works:
        says: {en: "Your amendment is before the council. Your people have read it too.", ru: "Ваша поправка внесена в совет. Ваш народ её тоже прочёл."}
        do: [propose_amendment: {organisation: alliance, by: me, set: {in_case_of: {revolt: force}}}, shift: {legitimacy: me, by: -0.02}]
    forbid:
      title: {en: "Propose allowing only aid in a revolt", ru: "Предложить при мятеже только помощь"}
      act: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {in_case_of: {revolt: aid}}}]
  leave: *no-motion

who-pays:
  when: status(me, alliance) == "member" and deployed(alliance) > 0
  rate: 0.15
  speaker: {office: minister, line: {en: "Solidarity is billed by the day.", ru: "Счёт за солидарность выставляют посуточно."}}
  title: {en: "Who pays for the force?", ru: "Кто платит за войска?"}
  text: {en: "The alliance has troops in the field, and the bills have begun to arrive. The charter says how long a mandate runs and how much of it the leading power pays. Both can be amended.", ru: "Войска союза в поле, и пошли счета. Устав говорит, сколько длится мандат и какую долю платит ведущая держава. И то и другое можно изменить."}
  stake: {en: "The price of the next deployment", ru: "Цена следующей операции"}
  answers:
    leader:
      title: {en: "Propose that the leader pays 80 %", ru: "Предложить, чтобы лидер платил 80 %"}
      act: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {leader_pays: 0.8}}]
    shorter:
      title: {en: "Propose mandates of 90 days", ru: "Предложить мандаты по 90 дней"}
      act: law
      costs: {influence: 1}
      works:
        says: *tabled
        do: [propose_amendment: {organisation: alliance, by: me, set: {mandate_days: 90}}]
  leave: *no-motion

six-kinds-of-radio:
  when: status(me, alliance) == "member" and in_force(alliance) and interoperability(alliance) < 0.7
  calls: threat
  calm: true
  speaker: {office: chief of staff, line: {en: "Last time we spoke to each other by mobile phone.", ru: "В прошлый раз мы говорили по мобильным."}}
  title: {en: "Armies that cannot talk", ru: "Армии не слышат друг друга"}
  text: {en: "The allied armies have different radios, maps and habits. Somebody has to pay for practice, or for the common radar. Whoever pays, pays for all.", ru: "У союзных армий разные рации, карты и привычки. Кто-то должен оплатить учения или общий радар. Кто платит, платит за всех."}
  stake: {en: "How well your allies fight for you", ru: "Как союзники будут воевать за вас"}
  answers:
    exercise:
      title: {en: "Pay for joint staff training", ru: "Оплатить общие штабные учения"}
      act: arms
      costs: {treasury: 1}
      days: 30
      works:
        says: {en: "The allied staffs have trained together, at your expense.", ru: "Союзные штабы потренировались вместе, за ваш счёт."}
        when: member(me, alliance)
        do: [shift: {interoperability: alliance, by: 0.06}, shift: {readiness: me, by: 0.03}]
    radar:
      title: {en: "Pay into the joint air defence", ru: "Вложиться в общую ПВО"}
      act: money
      costs: {treasury: 2}
      days: 60
      works:
        says: {en: "Your radars are part of the joint air defence.", ru: "Ваши радары включены в общую ПВО."}
        when: member(me, alliance)
        do: [shift: {air_defence: alliance, by: 0.08}, shift: {credibility: alliance, by: 0.02}]
  leave: *nothing

say-it-aloud:
  whom: rival
  when: status(me, alliance) == "member" and threat(me, whom) > 0.35 and not allied(me, whom)
  calls: threat
  speaker: {office: foreign minister, line: {en: "They are all with us, in private.", ru: "Они все за нас. В частных беседах."}}
  title: {en: "Will they say it aloud?", ru: "Скажут ли это вслух?"}
  text: {en: "You fear {whom}, and some of your allies trade with it. You can ask the council for a statement of support. One that names {whom} says more, and is harder to pass.", ru: "{whom} вам угрожает, а кое-кто из союзников с этой страной торгует. Можно просить у совета заявления о поддержке. С именем виновного оно весомее, но принять его труднее."}
  stake: {en: "Where your allies stand", ru: "На чьей стороне союзники"}
  answers:
    name:
      title: {en: "Table a statement that names it", ru: "Внести заявление с именем виновного"}
      act: law
      costs: {influence: 1}
      works:
        says: {en: "Your text is before the council. {whom} resents it.", ru: "Ваш текст внесён в совет. {whom} этого не забудет."}
        do: [propose: {organisation: alliance, by: me, about: me, names: whom}, shift: {grievance: [whom, me], by: 0.04}, shift: {legitimacy: me, by: 0.02}]
    mild:
      title: {en: "Table a statement that names nobody", ru: "Внести заявление без имён"}
      act: law
      works:
        says: &text {en: "Your text is before the council.", ru: "Ваш текст внесён в совет."}
        do: [propose: {organisation: alliance, by: me, about: me}]
  leave: *no-motion

nobody-came:
  when: member(me, alliance) and not leads(me, alliance) and asked(me, alliance) > helped(me, alliance) and grievance_with(me, alliance) > 0.15
  past: {called: true}
  rate: 0.25
  calls: home
  speaker: {office: minister, line: {en: "People want a name. It need not be yours.", ru: "Людям нужно имя. Не обязательно ваше."}}
  title: {en: "Somebody must be to blame", ru: "Кто-то должен быть виноват"}
  text: {en: "You have asked the alliance for more than it gave, and your people know it. You can blame your allies in public, or swallow it and let the leading power feel that it owes you.", ru: "Вы просили у союза больше, чем получили, и народ это знает. Можно обвинить союзников публично или смолчать, чтобы ведущая держава чувствовала себя обязанной."}
  stake: {en: "Your next appeal", ru: "Ваше следующее обращение"}
  answers:
    blame:
      title: {en: "Blame the alliance", ru: "Обвинить союз"}
      act: home
      works:
        says: {en: "Your people blame the alliance instead of you. Its word is worth less.", ru: "Народ винит союз, а не вас. Его слово стоит меньше."}
        do: [shift: {legitimacy: me, by: 0.05}, shift: {opinion: [me, alliance], by: -0.1}, shift: {credibility: alliance, by: -0.04}, shift: {affinity: [me, leader], by: -0.06}]
    swallow:
      title: {en: "Thank them for their efforts", ru: "Поблагодарить их за усилия"}
      works:
        says: {en: "The leading power owes you a favour. Your people are not grateful.", ru: "Ведущая держава у вас в долгу. Народ не благодарен."}
        do: [shift: {debt: [leader, me], by: 0.25}, shift: {grievance_with: [me, alliance], by: -0.08}, shift: {legitimacy: me, by: -0.04}]
  leave: *nothing

ally-in-trouble:
  whom: ally_in_crisis
  rate: 0.5
  calm: true
  speaker: {office: foreign minister, line: {en: "They are counting who calls.", ru: "Там считают, кто звонит."}}
  title: {en: "{whom} is in trouble", ru: "{whom} в беде"}
  text: {en: "{trouble}: it is on every screen. Whatever the council does, {whom} counts who calls, who sends something, and who has a long weekend.", ru: "{trouble}: это на всех экранах. Что бы ни решил совет, {whom} считает, кто звонит, кто что-то шлёт, а у кого длинные выходные."}
  stake: &who-comes {en: "Who comes when you call", ru: "Кто придёт, когда позовёте вы"}
  answers:
    aid:
      title: &send-aid {en: "Send aid of your own", ru: "Послать помощь от себя"}
      act: aid
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have sent aid. {whom} owes you a favour.", ru: "Вы послали помощь. {whom} у вас в долгу."}
        do: [shift: {debt: [whom, me], by: 0.15}]
    words:
      title: {en: "Table a statement of support", ru: "Внести заявление о поддержке"}
      act: law
      costs: {influence: 1}
      works:
        says: *text
        do: [propose: {organisation: alliance, by: me, about: whom}, shift: {affinity: [me, whom], by: 0.05}]
  leave:
    says: {en: "You have a long weekend. It is noticed.", ru: "У вас длинные выходные. Это замечают."}
    do: [shift: {affinity: [me, whom], by: -0.03}]

cool-ally:
  whom: ally
  when: affinity(me, whom) - grievance(whom, me) < 0.3 and not at_war(me, whom)
  calm: true
  speaker: {office: ambassador, of: whom, line: {en: "We are not angry. We are taking notes.", ru: "Мы не сердимся. Мы записываем."}}
  title: {en: "{whom} keeps its distance", ru: "{whom}: холодок"}
  text: {en: "Three invitations, three regrets. {whom} is your ally on paper only, and it has a vote like everybody else.", ru: "Три приглашения, три сожаления. {whom} ваш союзник только на бумаге, а голос там такой же, как у остальных."}
  stake: &a-vote {en: "A vote that you may need", ru: "Голос, который может понадобиться"}
  answers:
    visit:
      title: {en: "Go there yourself", ru: "Поехать самому"}
      button: {en: "Book the flight", ru: "Заказать самолёт"}
      costs: {influence: 2}
      days: 21
      chance: judged
      works:
        says: {en: "The visit went well. Your ties with {whom} are closer for good.", ru: "Визит удался. {whom}: отношения надолго стали теснее."}
        do: [shift: {affinity: [me, whom], by: 0.15, lasting: true}, shift: {grievance: [whom, me], by: -0.05}]
      fails: {says: {en: "{whom} gave you a state dinner, and nothing else.", ru: "Государственный ужин, и больше ничего."}}
    trade:
      title: &discount {en: "Sell to it at a discount", ru: "Продавать со скидкой"}
      act: money
      order: {kind: pay, option: price_discount}
      works: &discounted {says: {en: "You have granted {whom} a discount.", ru: "{whom} получает от вас скидку."}}
    word:
      title: &unread {en: "Promise it your vote, unread", ru: "Обещать свой голос не глядя"}
      act: pledge
      promise: &support {to: whom, give: support, months: 12}
      works:
        says: {en: "{whom} has written down your promise, and underlined it.", ru: "{whom}: ваше обещание записали и подчеркнули."}
        do: [shift: {affinity: [me, whom], by: 0.1}]
  leave: {says: {en: "The fourth invitation is not written.", ru: "Четвёртое приглашение не пишут."}}

one-foot-outside:
  whom: ally
  when: not leads(whom, alliance) and not at_war(me, whom) and (grievance_with(whom, alliance) > 0.3 or opinion(whom, alliance) < 0.35)
  rate: 0.12
  calm: true
  speaker: {office: foreign minister, line: {en: "They have asked for a copy of the exit clause.", ru: "Там попросили копию статьи о выходе."}}
  title: {en: "{whom} may leave", ru: "{whom} может уйти"}
  text: {en: "{whom} is disappointed with the alliance. If it leaves, there is one army less on your side and one veto less in your way.", ru: "{whom}: там разочарованы союзом. Если эта страна уйдёт, на вашей стороне будет одной армией меньше, а на пути одним вето меньше."}
  stake: {en: "A member of the alliance", ru: "Один из членов союза"}
  answers:
    listen:
      title: {en: "Take up its complaints", ru: "Заняться её жалобами"}
      costs: {influence: 2}
      days: 20
      works:
        says: {en: "You spoke for {whom} among the allies. It is less bitter.", ru: "Вы заступились перед союзниками. {whom}: обида слабее."}
        when: member(whom, alliance)
        do: [shift: {grievance_with: [whom, alliance], by: -0.15}, shift: {debt: [whom, me], by: 0.1}]
    pay:
      title: {en: "Send aid in the alliance's name", ru: "Послать помощь от имени союза"}
      act: aid
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have sent aid. The alliance is better liked in {whom}.", ru: "Вы послали помощь. {whom}: к союзу относятся лучше."}
        do: [shift: {opinion: [whom, alliance], by: 0.06}]
    door:
      title: {en: "Say that nobody is kept by force", ru: "Сказать, что силой никого не держат"}
      works:
        says: {en: "{whom} has understood. It thinks even less of the alliance, and of you.", ru: "{whom}: намёк поняли. О союзе и о вас там думают ещё хуже."}
        do: [shift: {grievance_with: [whom, alliance], by: 0.15}, shift: {affinity: [me, whom], by: -0.08}]
  leave: *nothing

the-ally-who-does-not-pay:
  whom: ally
  when: arrears(whom, alliance) > 0.9 and gdp(me) > gdp(whom) and not at_war(me, whom)
  calm: true
  speaker: {office: secretary general, line: {en: "Their cheque is in the post. It has been for a year.", ru: "Их чек уже в пути. Второй год."}}
  title: {en: "{whom} does not pay", ru: "{whom} не платит"}
  text: {en: "{whom} owes the alliance about a year of dues or more. You could pay a year for it and be owed a favour, or make an example of it.", ru: "{whom}: долг по взносам за год или больше. Можно заплатить за год и получить должника или наказать для примера."}
  stake: *a-vote
  answers:
    cover:
      title: {en: "Pay a year of its dues", ru: "Заплатить её взнос за год"}
      act: money
      costs: {treasury: 1}
      works:
        says: {en: "You have paid for {whom}. It owes you a favour.", ru: "Вы заплатили. {whom} у вас в долгу."}
        do: [shift: {arrears: [whom, alliance], by: -1}, shift: {debt: [whom, me], by: 0.3}]
    press:
      title: &ban {en: "Stop its goods at your border", ru: "Остановить её товары на границе"}
      act: law
      order: {kind: press, option: trade_ban, value: 0.3}
      works: {says: {en: "You have banned goods from {whom}.", ru: "{whom}: вы запретили ввоз товаров."}}
  leave: *nothing

an-old-favour:
  whom: close_ally
  when: debt(me, whom) > 0.15 and not at_war(me, whom)
  rate: 0.12
  calm: true
  speaker: {office: ambassador, of: whom, line: {en: "Between friends one does not count. I have the total.", ru: "Между друзьями не считают. Итог у меня с собой."}}
  title: {en: "{whom} remembers", ru: "{whom} помнит"}
  text: {en: "You owe {whom} a favour, and its ambassador has come to mention it. As long as you owe it, you have less to ask for.", ru: "За вами долг, и посол ({whom}) пришёл о нём упомянуть. Пока вы должны, просить вам труднее."}
  stake: *who-comes
  answers:
    pay:
      title: {en: "Settle it in money", ru: "Рассчитаться деньгами"}
      act: money
      order: {kind: pay, option: aid}
      works:
        says: {en: "You have paid, and owe {whom} less.", ru: "Вы заплатили. {whom}: ваш долг меньше."}
        do: [shift: {debt: [me, whom], by: -0.15}]
    word:
      title: *unread
      act: pledge
      promise: *support
      works:
        says: {en: "You owe {whom} a vote instead of a favour.", ru: "{whom}: вместо услуги вы должны голос."}
        do: [shift: {debt: [me, whom], by: -0.15}]
    deny:
      title: {en: "Remember nothing", ru: "Ничего не помнить"}
      act: home
      works:
        says: {en: "You owe nothing now. {whom} will remember that instead.", ru: "Теперь вы ничего не должны. {whom} запомнит и это."}
        do: [set: {debt: [me, whom], to: 0}, shift: {grievance: [whom, me], by: 0.15}]
  leave: {says: {en: "The debt stands.", ru: "Долг остаётся."}}

friends-prices:
  when: leads(me, alliance) and in_force(alliance)
  calm: true
  speaker: {office: minister, line: {en: "We lose on every tank, but we make it up in friends.", ru: "Теряем на каждом танке, зато друзей много."}}
  title: {en: "Arms at friends' prices", ru: "Оружие по дружеским ценам"}
  text: {en: "Cheap arms are one reason why members stay in your alliance. Your factories would rather charge them the full price.", ru: "Дешёвое оружие удерживает членов в вашем союзе. Ваши заводы предпочли бы брать с них полную цену."}
  stake: {en: "What membership is worth to the others", ru: "Чего стоит членство для остальных"}
  answers:
    cheaper:
      title: {en: "Deepen the discount", ru: "Увеличить скидку"}
      act: money
      costs: {treasury: 2}
      works:
        says: {en: "Members buy your arms more cheaply.", ru: "Члены союза покупают ваше оружие дешевле."}
        do: [shift: {arms_discount: alliance, by: 0.15}, shift: {cohesion: alliance, by: 0.03}]
    dearer:
      title: {en: "Cut the discount", ru: "Урезать скидку"}
      act: money
      when: arms_discount(alliance) > 0.1
      costs: {treasury: -2}
      works:
        says: {en: "Members pay more for your arms, and grumble together.", ru: "Члены союза платят за оружие больше и дружно ворчат."}
        do: [shift: {arms_discount: alliance, by: -0.15}, shift: {cohesion: alliance, by: -0.04}]
  leave: *nothing

one-more-chair:
  whom: neighbour
  when: status(me, alliance) == "member" and not member(whom, alliance) and affinity(whom, leader) > 0.25 and affinity(me, whom) > 0.2 and gdp(whom) < gdp(leader)
  calm: true
  speaker: {office: foreign minister, line: {en: "One more army. Also one more opinion.", ru: "Ещё одна армия. И ещё одно мнение."}}
  title: {en: "A chair for {whom}?", ru: "{whom}: ещё один стул?"}
  text: {en: "{whom} is your neighbour and friend, but no ally. As a member it could be asked to defend you, and you to defend it. It decides whether to apply, and the council whether to admit it.", ru: "{whom}: сосед и друг, но не союзник. В союзе вы могли бы просить друг друга о защите. Подавать ли заявление, решат там; принимать ли, решит совет."}
  stake: {en: "The size of the alliance", ru: "Размер союза"}
  answers:
    invite:
      title: {en: "Have it invited", ru: "Добиться приглашения"}
      costs: {influence: 2}
      works:
        says: {en: "{whom} has been invited to apply.", ru: "{whom}: приглашение отправлено."}
        do: [invite: {organisation: alliance, state: whom}]
    court:
      title: {en: "Win over its public first", ru: "Сначала расположить её народ"}
      act: money
      costs: {treasury: 1}
      days: 45
      works:
        says: {en: "The alliance is better liked in {whom}.", ru: "{whom}: к союзу относятся лучше."}
        do: [shift: {opinion: [whom, alliance], by: 0.1}]
  leave: *nothing

the-leaders-war:
  whom: leader
  when: member(me, alliance) and engaged(whom) > 0.35 and not at_war(me, whom)
  rate: 0.12
  calm: true
  speaker: {office: ambassador, of: whom, line: {en: "We ask for nothing. We notice everything.", ru: "Мы ни о чём не просим. Мы всё замечаем."}}
  title: {en: "{whom} is busy", ru: "{whom}: не до вас"}
  text: {en: "Much of the army of {whom} is tied down in its own war. It has less to spare for you, and more need of friends. Your people want no part in it.", ru: "{whom}: значительная часть армии занята собственной войной. На вас сил меньше, а друзья нужнее. Ваш народ в этом участвовать не хочет."}
  stake: {en: "Your protector's goodwill", ru: "Расположение вашего защитника"}
  answers:
    back:
      title: {en: "Back it in public", ru: "Поддержать публично"}
      act: pledge
      works:
        says: {en: "{whom} owes you a favour. You are less popular at home.", ru: "{whom} у вас в долгу. Дома вы менее популярны."}
        do: [shift: {debt: [whom, me], by: 0.25}, shift: {affinity: [me, whom], by: 0.06}, shift: {legitimacy: me, by: -0.04}]
    loosen:
      title: {en: "Use the moment to loosen your ties", ru: "Воспользоваться моментом и отдалиться"}
      costs: {treasury: 1}
      works:
        says: {en: "You depend less on {whom}. It resents the timing.", ru: "Вы меньше зависите от этой страны. {whom} запомнит, когда это было."}
        do: [shift: {dependence: [me, whom], by: -0.08, lasting: true}, shift: {grievance: [whom, me], by: 0.08}, shift: {legitimacy: me, by: 0.02}]
  leave: {says: {en: "You call for peace in general.", ru: "Вы призываете к миру вообще."}}

the-guests:
  when: crises(me) == 0
  after_fight: true
  calls: home
  speaker: {office: commander, line: {en: "We can stay. We have unpacked.", ru: "Можем остаться. Мы уже распаковались."}}
  title: {en: "The guests are still here", ru: "Гости ещё здесь"}
  text: {en: "The fighting is over, and allied troops are still in your country. If they stay, they will be here for the next crisis. Your people will see them every day.", ru: "Бои кончились, а союзные войска ещё в стране. Если останутся, будут здесь и в следующий кризис. Ваш народ будет видеть их каждый день."}
  stake: {en: "Safety or sovereignty", ru: "Безопасность или суверенитет"}
  answers:
    stay:
      title: {en: "Ask them to stay", ru: "Попросить остаться"}
      act: pledge
      works:
        says: {en: "The allied troops stay until their mandate ends.", ru: "Союзные войска остаются до конца мандата."}
        do: [guests: {in: me, do: stay}]
    leave:
      title: {en: "Thank them, and send them home", ru: "Поблагодарить и проводить"}
      act: home
      works:
        says: {en: "The allied troops have been ordered home.", ru: "Союзным войскам приказано возвращаться."}
        do: [guests: {in: me, do: leave}, shift: {legitimacy: me, by: 0.02}]
  leave: *nothing
