# Cards that present an open decision of the engine. They are never dealt.

asked-appeal:
  calls: threat
  speaker: {office: foreign minister, line: {en: "The treaty is on the table. Do we call?", ru: "Договор на столе. Звоним?"}}
  title: {en: "Call the council?", ru: "Созвать совет?"}
  text: {en: "{trouble}. You can ask your allies for help ({alliance}). The more you ask for, the likelier a refusal, and a refusal is public.", ru: "{trouble}. Можно просить помощи у союзников ({alliance}). Чем больше просите, тем вероятнее отказ, а отказ увидят все."}
  stake: {en: "Who comes", ru: "Кто придёт"}
  answers:
    defence:
      title: {en: "Invoke collective defence", ru: "Потребовать коллективной обороны"}
      button: &call {en: "Make the call", ru: "Позвонить"}
      act: appeal
      days: 2
      chance: judged
      works: &granted {says: {en: "The council has granted what you asked for.", ru: "Совет дал то, о чём вы просили."}}
      fails: &refused {says: {en: "The council has not granted what you asked for.", ru: "Совет не дал того, о чём вы просили."}}
      order: {kind: appeal, option: collective_defence}
    force:
      title: {en: "Ask for the rapid reaction force", ru: "Просить силы быстрого реагирования"}
      button: *call
      act: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: rapid_reaction_force}
    troops:
      title: {en: "Ask for peacekeepers", ru: "Просить миротворцев"}
      button: *call
      act: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: peacekeepers}
    mission:
      title: {en: "Ask for observers", ru: "Просить наблюдателей"}
      button: *call
      act: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: mission}
    aid:
      title: {en: "Ask for supplies", ru: "Просить снабжения"}
      button: *call
      act: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: material_aid}
    words:
      title: {en: "Ask for a statement of support", ru: "Просить заявления о поддержке"}
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: statement}
    consult:
      title: {en: "Ask for consultations", ru: "Просить консультаций"}
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: consultation}
    none:
      title: {en: "Ask nobody", ru: "Никого не просить"}
      act: home
      works: {says: {en: "You have not appealed.", ru: "Вы не обратились за помощью."}}
      order: {kind: appeal, option: "none"}
  leave: &ministers {says: {en: "They do as they think best.", ru: "Сделают, как сочтут нужным."}}
  again:
    - title: {en: "You could call again", ru: "Можно позвонить ещё раз"}
      line: {en: "I have not put the treaty away. I had a feeling.", ru: "Договор я не убирал. Было предчувствие."}

asked-contribute:
  speaker: {office: secretary general, line: {en: "The council has voted. May I write down a number?", ru: "Совет проголосовал. Можно записать число?"}}
  title: {en: "Troops for {whom}", ru: "Войска: {whom}"}
  text: {en: "{trouble}. The council has decided to send a force to {whom} and asks for your share. Your soldiers would be missing at home. A refusal will be remembered when you call.", ru: "{trouble}. Совет решил направить войска ({whom}) и просит вашу долю. Этих солдат не будет дома. Отказ припомнят, когда позовёте вы."}
  stake: {en: "Who comes when you call", ru: "Кто придёт, когда позовёте вы"}
  answers:
    send:
      title: {en: "Send what is asked", ru: "Послать, сколько просят"}
      button: &send {en: "Send them", ru: "Послать"}
      act: arms
      works: {says: {en: "You have pledged your full contingent.", ru: "Вы выделили контингент полностью."}}
      order: {kind: contribute, option: "yes"}
    token:
      title: {en: "Send a quarter of it", ru: "Послать четверть"}
      button: *send
      act: arms
      works: {says: {en: "You have pledged a quarter of your contingent.", ru: "Вы выделили четверть контингента."}}
      order: {kind: contribute, option: "yes", value: 0.25}
    keep:
      title: {en: "Keep them at home", ru: "Оставить дома"}
      act: home
      works: {says: {en: "Your soldiers stay at home.", ru: "Ваши солдаты остаются дома."}}
      order: {kind: contribute, option: "no"}
  leave: *ministers

asked-consent:
  calls: threat
  speaker: {office: secretary general, line: {en: "We are at the door. It would be your door.", ru: "Мы у двери. Это ваша дверь."}}
  title: {en: "May they come in?", ru: "Можно войти?"}
  text: {en: "{trouble}. Foreign troops are on offer ({alliance}), but they cannot enter without your consent. They could stop the fighting. They would also be on your land.", ru: "{trouble}. Вам предлагают иностранные войска ({alliance}), но без вашего согласия они не войдут. Они могут остановить бои. И они будут на вашей земле."}
  stake: &land {en: "Who stands on your land", ru: "Кто стоит на вашей земле"}
  answers: &consent
    "yes":
      title: {en: "Give your consent", ru: "Дать согласие"}
      act: pledge
      works: {says: {en: "You have given your consent.", ru: "Вы дали согласие."}}
      order: {kind: consent, option: "yes"}
    "no":
      title: {en: "Not on your land", ru: "Не на вашей земле"}
      act: law
      works: {says: {en: "You have refused.", ru: "Вы отказали."}}
      order: {kind: consent, option: "no"}
  leave: *ministers

asked-consent-base:
  speaker: {office: envoy, line: {en: "One runway. You would hardly hear it.", ru: "Одна полоса. Вы её и не услышите."}}
  title: {en: "A request for a base", ru: "Просьба о базе"}
  text: {en: "You are asked to allow a foreign base on your land: {base}. It would tie you to its holder. Where the charter says so, your allies vote on it too.", ru: "Вас просят разрешить иностранную базу: {base}. Она свяжет вас с её владельцем. Если того требует устав, проголосуют и союзники."}
  stake: *land
  answers: *consent
  leave: *ministers

asked-renew:
  speaker: {office: secretary general, line: {en: "The last page, please. The others have not changed.", ru: "Последняя страница. Остальные не менялись."}}
  title: {en: "Sign once more?", ru: "Подписать ещё раз?"}
  text: {en: "The treaty's term is over. Whoever does not sign is out, and neither owes help nor can claim it. {who_comes}", ru: "Срок договора истёк. Кто не подпишет, тот выбывает: не должен помогать и не может требовать помощи. {who_comes}"}
  stake: {en: "Your membership", ru: "Ваше членство"}
  answers:
    sign:
      title: {en: "Sign for another term", ru: "Подписать на новый срок"}
      button: &sign {en: "Sign", ru: "Подписать"}
      act: pledge
      works: {says: {en: "You have signed for another term.", ru: "Вы подписали на новый срок."}}
      order: {kind: renew, option: "yes"}
    pocket:
      title: {en: "Keep your pen in your pocket", ru: "Оставить ручку в кармане"}
      button: {en: "Put the pen away", ru: "Убрать ручку"}
      act: home
      works: {says: {en: "You have not signed.", ru: "Вы не подписали."}}
      order: {kind: renew, option: "no"}
    aloud:
      title: {en: "Leave aloud, and say who is to blame", ru: "Уйти громко и сказать, кто виноват"}
      button: {en: "Call the newspapers", ru: "Позвать газеты"}
      act: home
      when: not leads(me, alliance) and opinion(me, alliance) < 0.55
      works:
        says: {en: "You have not signed, and have blamed the leading power. At home they clap.", ru: "Вы не подписали и обвинили ведущую державу. Дома хлопают."}
        do: [shift: {legitimacy: me, by: 0.06}, shift: {affinity: [me, leader], by: -0.18}]
      order: {kind: renew, option: "no"}
  leave: *ministers

asked-sign:
  speaker: {office: foreign minister, line: {en: "The pens are laid out. One of them is yours.", ru: "Ручки разложены. Одна из них ваша."}}
  title: {en: "A new treaty", ru: "Новый договор"}
  text: {en: "A founding treaty is open for your signature: {alliance}. Members can ask each other for help, and will be asked. It binds you once it is ratified.", ru: "Учредительный договор открыт для вашей подписи: {alliance}. Участники смогут просить друг друга о помощи. Он обяжет вас после ратификации."}
  stake: {en: "A seat among the founders", ru: "Место среди основателей"}
  answers:
    "yes":
      title: {en: "Sign the treaty", ru: "Подписать договор"}
      button: *sign
      act: pledge
      works: {says: {en: "You have signed.", ru: "Вы подписали."}}
      order: {kind: sign, option: "yes"}
    "no":
      title: {en: "Stay out", ru: "Остаться в стороне"}
      act: home
      works: {says: {en: "You have not signed.", ru: "Вы не подписали."}}
      order: {kind: sign, option: "no"}
  leave: *ministers

asked-escalate:
  calls: threat
  speaker: {office: chief of staff, line: {en: "They hit us at four. It is five. Well?", ru: "Они ударили в четыре. Сейчас пять. Ну?"}}
  title: {en: "They have fired again", ru: "Они снова стреляли"}
  text: {en: "The guns on the other side have found the range. Yours have it too. Whatever you do now, both sides will later say that the other began it.", ru: "Пушки на той стороне пристрелялись. Ваши тоже. Что бы вы теперь ни сделали, обе стороны потом скажут, что начала другая."}
  stake: {en: "A clash, or a war", ru: "Стычка или война"}
  answers:
    cool:
      title: {en: "Pull back, and let it cool", ru: "Отойти, пусть остынет"}
      button: {en: "Pull back", ru: "Отойти"}
      works: {says: {en: "You have ordered your troops to stand down.", ru: "Вы приказали войскам не отвечать."}}
      order: {kind: escalate, option: stand_down}
    hold:
      title: {en: "Stay where you are", ru: "Остаться на месте"}
      act: law
      works: {says: {en: "You have ordered your troops to hold.", ru: "Вы приказали войскам стоять."}}
      order: {kind: escalate, option: hold}
    hit:
      title: {en: "Hit back harder", ru: "Ударить сильнее"}
      button: {en: "Give the order", ru: "Отдать приказ"}
      act: arms
      works: {says: {en: "You have ordered your troops to hit back.", ru: "Вы приказали войскам ответить."}}
      order: {kind: escalate, option: escalate}
  leave: *ministers

asked-escalate-reaction:
  calls: threat
  speaker: {office: chief of staff, line: {en: "Their council has spoken. My columns are waiting.", ru: "Их совет высказался. Мои колонны ждут."}}
  title: {en: "Their allies have answered", ru: "Их союзники ответили"}
  text: {en: "{whom} asked for troops against you and has its answer. {relief} Your army needs its orders today.", ru: "{whom} просит войска против вас, и ответ получен. {relief} Армия ждёт приказа сегодня."}
  stake: {en: "What you have taken", ru: "То, что вы заняли"}
  answers:
    withdraw:
      title: {en: "Withdraw", ru: "Отвести войска"}
      button: &order {en: "Give the order", ru: "Отдать приказ"}
      works: {says: {en: "You have ordered your troops to withdraw.", ru: "Вы приказали отвести войска."}}
      order: {kind: escalate, option: stand_down}
    hold:
      title: {en: "Hold", ru: "Стоять на своём"}
      button: *order
      act: law
      works: {says: {en: "You have ordered your troops to keep to the plan.", ru: "Вы приказали войскам держаться плана."}}
      order: {kind: escalate, option: hold}
    press:
      title: {en: "Press on", ru: "Наступать дальше"}
      button: *order
      act: arms
      works: {says: {en: "You have ordered your troops to press on.", ru: "Вы приказали войскам наступать дальше."}}
      order: {kind: escalate, option: escalate}
  leave: *ministers

asked-membership:
  speaker: {office: envoy, line: {en: "There is a chair. It is a little hard.", ru: "Стул есть. Немного жёсткий."}}
  title: {en: "An invitation", ru: "Приглашение"}
  text: {en: "{alliance} would have a chair for you, beside {members}. Whoever applies is voted on. {who_comes}", ru: "{alliance}: для вас есть стул, рядом {members}. За того, кто подаёт заявление, голосуют. {who_comes}"}
  stake: {en: "One more table at which you sit", ru: "Ещё один стол, за которым вы сидите"}
  answers:
    apply:
      title: {en: "Apply", ru: "Подать заявление"}
      button: {en: "Send the letter", ru: "Отправить письмо"}
      act: pledge
      works: {says: {en: "You have applied.", ru: "Вы подали заявление."}}
      order: {kind: membership, option: apply}
    stay:
      title: {en: "Stay as you are", ru: "Остаться как есть"}
      act: law
      works: {says: {en: "You have declined, with thanks.", ru: "Вы отказались, поблагодарив."}}
      order: {kind: membership, option: stay}
  leave: *ministers

asked-deal:
  speaker: {office: envoy, line: {en: "Nothing in writing, unless you say yes.", ru: "Ничего на бумаге, пока вы не скажете «да»."}}
  title: {en: "An offer from {whom}", ru: "{whom} предлагает"}
  text: {en: "{deal} Any payment is made at once. A promise can be broken, but every member will hear of it.", ru: "{deal} Плата, если она есть, вносится сразу. Обещание можно нарушить, но об этом узнают все члены союза."}
  stake: &word {en: "What your word is worth", ru: "Чего стоит ваше слово"}
  answers:
    "yes":
      title: {en: "Accept the offer", ru: "Принять предложение"}
      button: {en: "Shake hands", ru: "По рукам"}
      act: pledge
      works: {says: {en: "You have accepted.", ru: "Вы согласились."}}
      order: {kind: deal, option: "yes"}
    "no":
      title: {en: "Turn it down", ru: "Отклонить"}
      works: {says: {en: "You have turned it down.", ru: "Вы отказались."}}
      order: {kind: deal, option: "no"}
  leave: *ministers

asked-keep:
  speaker: {office: ambassador, line: {en: "We wrote it down, you know.", ru: "Мы, знаете ли, записали."}}
  title: {en: "You gave your word", ru: "Вы дали слово"}
  text: {en: "{deal} Your promise falls due today, and the ambassador has brought the paper along.", ru: "{deal} Срок вашего обещания сегодня, и посол принёс бумагу с собой."}
  stake: *word
  answers:
    keep:
      title: {en: "Keep it", ru: "Сдержать"}
      act: pledge
      works: {says: {en: "You have kept your word.", ru: "Вы сдержали слово."}}
      order: {kind: keep, option: "yes"}
    break:
      title: {en: "Break it", ru: "Нарушить"}
      button: {en: "Break your word", ru: "Нарушить слово"}
      act: home
      works: {says: {en: "You have broken your word. Every member will hear of it.", ru: "Вы нарушили слово. Об этом узнают все члены союза."}}
      order: {kind: keep, option: "no"}
  leave: *ministers
