# The handbook's glossary: each term with its definition, in every language.
# Write no number of the rules here: use a placeholder from `rule_numbers` in sim/gui/screens/inspectors/handbook.py.

- en: {word: Card, means: "A matter that needs your answer. Up to {cards} are dealt on the first of a month; others come on their day. Ministers settle what you leave."}
  ru: {word: Карточка, means: "Дело, которое ждёт ответа. Первого числа их приходит не больше {cards}, другие — в свой срок. Оставленные без ответа уладят министры."}
- en: {word: Goal, means: "Something to achieve by a deadline, or to preserve until then. Your score is the weighted share that you reach. A fall loses the open ones."}
  ru: {word: Цель, means: "То, чего нужно добиться или что сохранить до срока. Счёт — взвешенная доля достигнутых целей. С потерей власти открытые цели упущены."}
- en: {word: Threat, means: "The risk of an invasion or a rising within a year, with any fighting under way. A reading of 50 is a risk of {middle_risk}."}
  ru: {word: Угроза, means: "Риск вторжения или восстания в течение года, с учётом идущих боёв. Значение 50 — это риск {middle_risk}."}
- en: {word: Home, means: "Your hold on power. It falls as the risk of being overthrown or voted out within a year grows. At 50 that risk is {middle_risk}."}
  ru: {word: Дом, means: "Прочность вашей власти. Чем выше риск свержения или поражения на выборах в течение года, тем она ниже. При 50 этот риск {middle_risk}."}
- en: {word: Election, means: "A democracy votes at the end of each term, and earlier if discontent is deep. On its recorded course it can lose only an early vote."}
  ru: {word: Выборы, means: "В демократии проходят в конце срока, а при сильном недовольстве — досрочно. На пути реальной истории проиграть можно только досрочные."}
- en: {word: Recorded course, means: "A state repeats its real leaders and upheavals until its regime, a fall or a turn between the powers differs. Time alone changes nothing."}
  ru: {word: Путь реальной истории, means: "Страна повторяет реальные смены власти, пока её не собьют с пути другой режим, иной исход восстания или смена курса. Само время ничего не меняет."}
- en: {word: Recorded war, means: "A real war comes if its causes are there. It may come earlier or later than it did, or never."}
  ru: {word: Война из истории, means: "Реальная война начинается, если есть её причины. Она может начаться раньше или позже, чем в истории, или не начаться вовсе."}
- en: {word: Estrangement, means: "A state's turn from a great power to its rival. An autocratic power may answer with a trade ban or with force."}
  ru: {word: Отчуждение, means: "Поворот страны от великой державы к её сопернику. Авторитарная держава может ответить запретом торговли или силой."}
- en: {word: Trust, means: "The chance, in per cent, that any of your alliances sends troops if you are attacked, after any ruling that this needs."}
  ru: {word: Доверие, means: "Вероятность в процентах, что хоть один ваш союз пришлёт войска при нападении, если нужно — после признания."}
- en: {word: Influence, means: "Pays for answers, lobbying and deals. It grows by about {influence_income} a month up to a limit, and carries over, fading slowly."}
  ru: {word: Влияние, means: "Тратится на ответы, уговоры и сделки. Растёт примерно на {influence_income} в месяц до предела; остаток сохраняется и медленно убывает."}
- en: {word: Money, means: "Your treasury for foreign policy. Cards count it in months of income. Each month, {treasury_loss} of what is unspent returns to the budget."}
  ru: {word: Деньги, means: "Ваша казна на внешнюю политику. На карточках её считают в месячных доходах. Каждый месяц {treasury_loss} остатка уходит в общий бюджет."}
- en: {word: Deal, means: "An exchange between two states: money, aid or a promise for a vote, troops, a base or membership. A refused offer costs influence."}
  ru: {word: Сделка, means: "Обмен между двумя странами: деньги, помощь или обещание за голос, войска, базу или членство. Отказ стоит вам влияния."}
- en: {word: Promise, means: "A state's word, usually for {promise_months} months. It weighs more if more was paid, and less in a grave crisis. Every member resents a breach."}
  ru: {word: Обещание, means: "Слово страны, обычно на {promise_months} мес. Чем больше плата и легче кризис, тем оно крепче. Нарушение запомнят все участники."}
- en: {word: Ledger, means: "Tables of all states and organisations as they are today. Click a column to sort by it."}
  ru: {word: Сводка, means: "Таблицы всех стран и организаций на сегодняшний день. Нажмите на столбец, чтобы отсортировать по нему."}
- en: {word: Odds, means: "How often an outcome occurs in many simulations from the same day. Only the chances of goals allow for the scenario's coming events."}
  ru: {word: Шансы, means: "Как часто выходит именно так во множестве прогонов с этого дня. Предстоящие события сценария учтены только в шансах целей."}
- en: {word: Council, means: "The members' decision-making body. It authorises troops in the name of the alliance; each member then decides what it sends."}
  ru: {word: Совет, means: "Орган, в котором участники принимают решения. Он разрешает ввод войск от имени союза, а что послать, каждый решает сам."}
- en: {word: Chair, means: "The member that leads the council. The chair rotates as the charter specifies."}
  ru: {word: Председатель, means: "Кто ведёт совет. Председательство переходит от участника к участнику, как велит устав."}
- en: {word: Secretary general, means: "Speaks for the alliance when no member does, and offers to mediate if the charter allows it."}
  ru: {word: Генеральный секретарь, means: "Говорит за союз, когда молчат участники, и предлагает посредничество, если это позволяет устав."}
- en: {word: Call for help, means: "A member's appeal, made to each of its alliances in turn. It costs nothing. A council may grant it, grant less or refuse."}
  ru: {word: Просьба о помощи, means: "Обращение участника к каждому из его союзов по очереди. Оно ничего не стоит. Совет может помочь, дать меньше или отказать."}
- en: {word: Ruling, means: "A vote on what a crisis is, such as an armed attack and not a border incident. It binds all. If it is upheld, a vote on troops follows."}
  ru: {word: Признание, means: "Голосование о сути кризиса: скажем, нападение это или инцидент. Обязательно для всех. Если оно принято, голосуют о войсках."}
- en: {word: Merits, means: "How far the facts bear out a claim: the scale of the fighting, or the signs of foreign backing. It is one motive among many."}
  ru: {word: Обоснованность, means: "Насколько факты подтверждают требование: размах боёв или следы поддержки извне. Это лишь один из многих мотивов."}
- en: {word: Standoff, means: "A pause in which an attacker holds its gains while allies decide on troops or send them. An ordered assault ends it."}
  ru: {word: Противостояние, means: "Пауза: нападающий удерживает занятое, пока союзники решают или шлют войска. Приказ об атаке её прерывает."}
- en: {word: Reaction, means: "After the allies' answer an attacker withdraws, holds or presses on. It heeds troops that it did not expect, or their absence; not words."}
  ru: {word: Реакция, means: "После ответа союзников нападающий отходит, стоит или наступает. На него действуют не слова, а неожиданные войска или их отсутствие."}
- en: {word: Motion, means: "A proposal before the council, such as a statement, aid, troops, an admission or an amendment. A smaller request passes more easily."}
  ru: {word: Предложение, means: "То, о чём голосует совет: заявление, помощь, войска, приём участника или поправка. Чем скромнее просьба, тем легче она проходит."}
- en: {word: Veto, means: "A vote against that blocks a motion by itself. Under consensus or unanimity every voting member has one."}
  ru: {word: Вето, means: "Голос против, который один блокирует предложение. При консенсусе и единогласии оно есть у каждого голосующего."}
- en: {word: Consensus, means: "Somebody is in favour and nobody objects. Abstaining does not block a motion; absence does only if the charter says so."}
  ru: {word: Консенсус, means: "Кто-то за, и никто не против. Воздержавшийся не мешает, а неявка блокирует решение, только если так велит устав."}
- en: {word: Unanimity, means: "Every member must vote aye."}
  ru: {word: Единогласие, means: "Каждый участник должен сказать «за»."}
- en: {word: Limited format, means: "A decision that binds only those who take part."}
  ru: {word: Ограниченный состав, means: "Решение, которое обязывает только тех, кто в нём участвует."}
- en: {word: Attack on one, means: "The case in which the Treaty obliges all members to help: an armed attack from outside on a member's recognised territory."}
  ru: {word: Нападение на одного, means: "Случай, когда Договор обязывает помогать всех: вооружённое нападение извне на признанную территорию участника."}
- en: {word: Mandate, means: "What troops may do, and until when. They leave sooner if the crisis ends. Help that the treaty owes is renewed while the crisis lasts."}
  ru: {word: Мандат, means: "Что войскам можно и до какого дня. Если кризис кончился, они уходят раньше. Помощь, положенную по договору, продлевают до конца кризиса."}
- en: {word: Peacekeepers, means: "Troops that separate the sides and guard places, but never attack. Members contribute them voluntarily."}
  ru: {word: Миротворцы, means: "Войска, которые разделяют стороны и охраняют объекты, но не атакуют. Участники выделяют их добровольно."}
- en: {word: Rapid reaction force, means: "Units that members have assigned to the alliance in advance. When they arrive depends on the route and on who flies them."}
  ru: {word: Силы быстрого реагирования, means: "Части, которые участники заранее выделили союзу. Срок прибытия зависит от маршрута и от того, кто их перебрасывает."}
- en: {word: Guests, means: "Allied troops in your country. If you ask them to stay after a crisis, they join your next fight, but are unpopular at home."}
  ru: {word: Гости, means: "Войска союзников в вашей стране. Если попросить их остаться после кризиса, они вступят в следующий бой, но население ими недовольно."}
- en: {word: Place, means: "A town, pass or airport at stake in a fight. It is held, contested or lost."}
  ru: {word: Место, means: "Город, перевал или аэропорт, за который идёт бой: удержано, идёт бой или потеряно."}
- en: {word: General Staff, means: "Commands a fight that you delegate. If you command, {free_orders} orders a turn cost no influence; a new brigade always does."}
  ru: {word: Генштаб, means: "Ведёт бой, который вы ему передали. Если командуете вы, бесплатных приказов {free_orders} за ход; новая бригада всегда стоит влияния."}
- en: {word: Cohesion, means: "How far the members of the alliance act together."}
  ru: {word: Сплочённость, means: "Насколько участники союза действуют заодно."}
- en: {word: Readiness, means: "The share of the forces that is fit to move at once."}
  ru: {word: Готовность, means: "Доля войск, которая может выступить немедленно."}
- en: {word: Credibility, means: "How far others believe that the alliance would act."}
  ru: {word: Доверие к союзу, means: "Насколько другие верят, что союз вступится."}
- en: {word: Opinion, means: "What people at home think of being in the alliance."}
  ru: {word: Мнение, means: "Что дома думают об участии в союзе."}
- en: {word: Tension, means: "How close a dispute is to fighting. In a game without cards, the top bar shows the most tense one."}
  ru: {word: Накал, means: "Насколько спор близок к боям. В игре без карточек на верхней панели показан самый острый."}
- en: {word: Resentment, means: "A member's grievances against the alliance: refused help, slights and pressure."}
  ru: {word: Обида, means: "Помощь, о которой просили и которая не пришла, уколы, нажим: что участник ставит союзу в вину."}
- en: {word: Dues, means: "A member's payments to the common budget. A member in arrears may lose its vote."}
  ru: {word: Взносы, means: "Что участник платит в общий бюджет. Кто задолжал слишком много, может лишиться голоса."}
- en: {word: Suspension, means: "The state remains a member, but has no vote, pays no dues and has no right to help until it is reinstated."}
  ru: {word: Приостановка, means: "Страна остаётся в союзе, но не голосует, не платит взносы и не имеет права на помощь, пока её не восстановят."}
- en: {word: Seed, means: "The number that determines all of a game's randomness. The same seed and orders give the same game."}
  ru: {word: Зерно случая, means: "Число, которое определяет все случайности игры. То же число и те же приказы дают ту же игру."}
