# Cards that present an open decision of the engine. They are never dealt.

asked-appeal:
  meter: threat
  speaker: {office: foreign minister, line: "The treaty is on the table. Do we call?"}
  title: "Call the council?"
  text: "{trouble}. You can ask your allies for help ({alliance}). A refusal would be public."
  stake: "Who comes"
  answers:
    defence:
      title: "Invoke collective defence"
      button: &call "Make the call"
      icon: appeal
      days: 2
      chance: judged
      works: &granted {says: "The council has granted what you asked for."}
      fails: &refused {says: "The council has not granted what you asked for."}
      order: {kind: appeal, option: defence}
    force:
      title: "Ask for the rapid reaction force"
      button: *call
      icon: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: force}
    troops:
      title: "Ask for peacekeepers"
      button: *call
      icon: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: peacekeepers}
    mission:
      title: "Ask for observers"
      button: *call
      icon: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: mission}
    aid:
      title: "Ask for supplies"
      button: *call
      icon: appeal
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: aid}
    words:
      title: "Ask for a statement of support"
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: statement}
    consult:
      title: "Ask for consultations"
      days: 2
      chance: judged
      works: *granted
      fails: *refused
      order: {kind: appeal, option: consultation}
    none:
      title: "Ask nobody"
      icon: home
      works: {says: "You have not appealed."}
      order: {kind: appeal, option: "none"}
  leave: &ministers {says: "Ministers will do as they think best."}
  again:
    - title: "You could call again"
      line: "I have not put the treaty away. I had a feeling."

asked-contribute:
  speaker: {office: secretary general, line: "The council has voted. May I write down a number?"}
  title: "Troops for {whom}"
  text: >-
    {trouble}. The council has decided to send a force to {whom} and asks for your share. Your soldiers would be missing at home.
    A refusal will be remembered when you call.
  stake: "Who comes when you call"
  answers:
    send:
      title: "Send what is asked"
      button: &send "Send them"
      icon: arms
      works: {says: "You have pledged your full contingent."}
      order: {kind: contribute, option: "yes"}
    token:
      title: "Send a quarter of it"
      button: *send
      icon: arms
      works: {says: "You have pledged a quarter of your contingent."}
      order: {kind: contribute, option: "yes", value: 0.25}
    keep:
      title: "Keep them at home"
      icon: home
      works: {says: "Your soldiers stay at home."}
      order: {kind: contribute, option: "no"}
  leave: *ministers

asked-consent:
  meter: threat
  speaker: {office: secretary general, line: "We are at the door. It would be your door."}
  title: "May they come in?"
  text: >-
    {trouble}. Foreign troops are on offer ({alliance}), but they cannot enter without your consent. They could stop the fighting.
    They would also be on your land.
  stake: &land "Who stands on your land"
  answers: &consent
    "yes":
      title: "Give your consent"
      icon: pledge
      works: {says: "You have given your consent."}
      order: {kind: consent, option: "yes"}
    "no":
      title: "Not on your land"
      icon: law
      works: {says: "You have refused."}
      order: {kind: consent, option: "no"}
  leave: *ministers

asked-consent-base:
  speaker: {office: envoy, line: "One runway. You would hardly hear it."}
  title: "A request for a base"
  text: >-
    You are asked to allow a foreign base on your land: {base}. It would tie you to its holder. Where the charter says so, your
    allies vote on it too.
  stake: *land
  answers: *consent
  leave: *ministers

asked-renew-amendment:
  speaker: {office: secretary general, line: "The new pages ask more of you. Initial each one."}
  title: "Ratify the amendment?"
  text: "The council has deepened the treaty. Whoever does not ratify the new terms is out."
  stake: "Your membership"
  answers:
    ratify:
      title: "Accept the new terms"
      button: "Ratify"
      icon: pledge
      works: {says: "You have ratified the amendment."}
      order: {kind: renew, option: "yes"}
    refuse:
      title: "Refuse them, and leave"
      button: "Refuse"
      icon: home
      works: {says: "You have refused the amendment."}
      order: {kind: renew, option: "no"}
  leave: *ministers

asked-renew:
  speaker: {office: secretary general, line: "The last page, please. The others have not changed."}
  title: "Sign once more?"
  text: "The treaty's term is over. Whoever does not sign is out, and neither owes help nor can claim it. {who_comes}"
  stake: "Your membership"
  answers:
    sign:
      title: "Sign for another term"
      button: &sign "Sign"
      icon: pledge
      works: {says: "You have signed for another term."}
      order: {kind: renew, option: "yes"}
    pocket:
      title: "Keep your pen in your pocket"
      button: "Put the pen away"
      icon: home
      works: {says: "You have not signed."}
      order: {kind: renew, option: "no"}
    aloud:
      title: "Leave aloud, and say who is to blame"
      button: "Call the newspapers"
      icon: home
      if: not leads(me, alliance) and opinion(me, alliance) < 0.55
      works:
        says: "You have not signed, and have blamed the leading power. At home they clap."
        do: [shift: {legitimacy: me, by: 0.06}, shift: {affinity: [me, leader], by: -0.18}]
      order: {kind: renew, option: "no"}
  leave: *ministers

asked-sign:
  speaker: {office: foreign minister, line: "The pens are laid out. One of them is yours."}
  title: "A new treaty"
  text: >-
    A founding treaty is open for your signature: {alliance}. Members can ask each other for help, and will be asked. It binds you
    once it is ratified.
  stake: "A seat among the founders"
  answers:
    "yes":
      title: "Sign the treaty"
      button: *sign
      icon: pledge
      works: {says: "You have signed."}
      order: {kind: sign, option: "yes"}
    "no":
      title: "Stay out"
      icon: home
      works: {says: "You have not signed."}
      order: {kind: sign, option: "no"}
  leave: *ministers

asked-escalate:
  meter: threat
  speaker: {office: chief of staff, line: "They hit us at four. It is five. Well?"}
  title: "They have fired again"
  text: >-
    The guns on the other side have found the range. Yours have it too. Whatever you do now, both sides will later say that the
    other began it.
  stake: "A clash, or a war"
  answers:
    cool:
      title: "Pull back, and let it cool"
      button: "Pull back"
      works: {says: "You have ordered your troops to stand down."}
      order: {kind: escalate, option: stand_down}
    hold:
      title: "Stay where you are"
      icon: law
      works: {says: "You have ordered your troops to hold."}
      order: {kind: escalate, option: hold}
    hit:
      title: "Hit back harder"
      button: "Give the order"
      icon: arms
      works: {says: "You have ordered your troops to hit back."}
      order: {kind: escalate, option: escalate}
  leave: *ministers

asked-escalate-reaction:
  meter: threat
  speaker: {office: chief of staff, line: "Their council has spoken. My columns are waiting."}
  title: "Their allies have answered"
  text: "{whom} asked for troops against you and has its answer. {relief} Your army needs its orders today."
  stake: "What you have taken"
  answers:
    withdraw:
      title: "Withdraw"
      button: &order "Give the order"
      works: {says: "You have ordered your troops to withdraw."}
      order: {kind: escalate, option: stand_down}
    hold:
      title: "Hold"
      button: *order
      icon: law
      works: {says: "You have ordered your troops to keep to the plan."}
      order: {kind: escalate, option: hold}
    press:
      title: "Press on"
      button: *order
      icon: arms
      works: {says: "You have ordered your troops to press on."}
      order: {kind: escalate, option: escalate}
  leave: *ministers

asked-membership:
  speaker: {office: envoy, line: "There is a chair. It is a little hard."}
  title: "An invitation"
  text: "{alliance} would have a chair for you, beside {members}. Whoever applies is voted on. {who_comes}"
  stake: "One more table at which you sit"
  answers:
    apply:
      title: "Apply"
      button: "Send the letter"
      icon: pledge
      works: {says: "You have applied."}
      order: {kind: membership, option: apply}
    stay:
      title: "Stay as you are"
      icon: law
      works: {says: "You have declined, with thanks."}
      order: {kind: membership, option: stay}
  leave: *ministers

asked-deal:
  speaker: {office: envoy, line: "Nothing in writing, unless you say yes."}
  title: "An offer from {whom}"
  text: "{deal} Any payment is made at once. A promise can be broken, but every member will hear of it."
  stake: &word "What your word is worth"
  answers:
    "yes":
      title: "Accept the offer"
      button: "Shake hands"
      icon: pledge
      works: {says: "You have accepted."}
      order: {kind: deal, option: "yes"}
    "no":
      title: "Turn it down"
      works: {says: "You have turned it down."}
      order: {kind: deal, option: "no"}
  leave: *ministers

asked-keep:
  speaker: {office: ambassador, line: "We wrote it down, you know."}
  title: "You gave your word"
  text: "{deal} Your promise falls due today, and the ambassador has brought the paper along."
  stake: *word
  answers:
    keep:
      title: "Keep it"
      icon: pledge
      works: {says: "You have kept your word."}
      order: {kind: keep, option: "yes"}
    break:
      title: "Break it"
      button: "Break your word"
      icon: home
      works: {says: "You have broken your word. Every member will hear of it."}
      order: {kind: keep, option: "no"}
  leave: *ministers
