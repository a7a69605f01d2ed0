# Never dealt: feedback on votes, fights and membership.
asked-in-council:
  calls: trust
  speaker: {office: secretary general, line: {en: "It is all in the minutes.", ru: "Всё в протоколе."}}
  title: {en: "Your vote in the council", ru: "Ваш голос в совете"}
  text: {en: "An ally was in need, the hands went up or did not, and somebody counted them who will count them again one day.", ru: "Союзник был в беде, руки поднимались или нет, и считал их тот, кто однажды посчитает снова."}
  stake: {en: "Who comes when you call", ru: "Кто придёт, когда позовёте вы"}
  answers:
    "yes":
      title: {en: "Aye", ru: "За"}
      act: aid
      costs: {}
      days: 1
      works: {says: {en: "You voted for {whom}. It has been noted, with your name.", ru: "Вы голосовали за помощь ({whom}). Записано, с вашим именем."}, trust: 3, home: -1}
    "no":
      title: {en: "Nay", ru: "Против"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "You voted against {whom}. It can count, too.", ru: "Вы голосовали против ({whom}). Там тоже умеют считать."}, trust: -4, home: 1}
    abstain:
      title: {en: "Abstain", ru: "Воздержаться"}
      act: law
      costs: {}
      days: 1
      works: {says: {en: "You had no opinion of {whom}. Now it has one of you.", ru: "Мнения у вас не было ({whom}). Теперь там есть мнение о вас."}, trust: -2}
    aid:
      title: {en: "Aid", ru: "Помощь"}
      act: money
      costs: {}
      days: 1
      past: {called: true}
      works: {says: {en: "The aid of the council is in your treasury. It has been counted twice.", ru: "Помощь совета в казне. Её пересчитали дважды."}, home: 2}
  leave: {says: {en: "Nobody remembers.", ru: "Никто не помнит."}, trust: -3}

asked-in-council-alone:
  calls: trust
  speaker: {office: secretary general, line: {en: "There was one hand. I did not have to count.", ru: "Рука была одна. Считать не пришлось."}}
  title: {en: "You stood alone", ru: "Вы были один"}
  text: {en: "In the council all hands were on one side, and yours was on the other. That is remembered for longer than most treaties last.", ru: "В совете все руки были на одной стороне, ваша на другой. Это помнят дольше, чем живёт иной договор."}
  stake: {en: "Who comes when you call", ru: "Кто придёт, когда позовёте вы"}
  answers:
    "yes":
      title: {en: "Aye, alone", ru: "За, в одиночку"}
      act: aid
      costs: {}
      days: 1
      works: {says: {en: "You alone voted for {whom}. There they can spell your name now.", ru: "За помощь ({whom}) голосовали вы один. Там выучили, как пишется ваше имя."}, trust: 7, home: -1}
    "no":
      title: {en: "A nay that blocked it", ru: "Против, и всё остановилось"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "Your nay stopped the help for {whom}. One can count to one there.", ru: "Помощь ({whom}) остановил ваш голос. До одного там считать умеют."}, trust: -10, home: 2}
  leave: {says: {en: "Nobody remembers.", ru: "Никто не помнит."}, trust: -3}

asked-after-a-fight:
  calls: home
  speaker: {office: minister, line: {en: "They would like to know what it was for.", ru: "Они хотели бы знать, ради чего."}}
  title: {en: "After the fighting", ru: "После боёв"}
  text: {en: "The guns are silent, and people have begun to speak again. They speak about you.", ru: "Орудия молчат, и люди снова заговорили. Говорят о вас."}
  stake: {en: "What it was for", ru: "Ради чего это было"}
  answers:
    frozen:
      title: {en: "A line across the land", ru: "Черта через страну"}
      act: law
      costs: {}
      days: 1
      past: {called: true}
      works: {says: {en: "A line runs across the land, and through your party.", ru: "Черта прошла через страну и через вашу партию."}, home: -8}
    lost:
      title: {en: "Land is lost", ru: "Земля потеряна"}
      act: home
      costs: {}
      days: 1
      past: {called: true}
      works: {says: {en: "The land is lost. That night they looked for you in your office.", ru: "Земля потеряна. Той ночью вас искали в вашем кабинете."}, threat: 14, home: -16, trust: -3}
    fallen:
      title: {en: "The government has fallen", ru: "Правительство пало"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "Somebody else sits at your desk, and has your keys copied.", ru: "За вашим столом другой, и он заказал копии ключей."}, threat: 6, home: -20, trust: -5}
    in-vain:
      title: {en: "Home without anything", ru: "Домой ни с чем"}
      act: home
      costs: {}
      days: 1
      past: {called: true}
      works: {says: {en: "Your soldiers are home, without the land that they were sent for. People count who is missing.", ru: "Ваши солдаты дома, без земли, за которой их посылали. В сёлах считают, кого нет."}, threat: -8, home: -9, trust: 5}
  leave: {says: {en: "Nobody asks.", ru: "Никто не спросил."}, threat: 7, home: -21, trust: -6}


asked-after-a-place:
  calls: home
  speaker: {office: chief of staff, line: {en: "The map in your hall is out of date.", ru: "Карта в вашей приёмной устарела."}}
  title: {en: "The war abroad", ru: "Война за границей"}
  text: {en: "A place has changed hands, in a country that is not yours.", ru: "Место перешло из рук в руки, в чужой стране."}
  stake: {en: "What it is for", ru: "Ради чего это"}
  answers:
    taken:
      title: {en: "A place is taken", ru: "Место взято"}
      act: arms
      costs: {}
      days: 1
      works: {says: {en: "Your troops have taken a place more. On television it has your flag.", ru: "Ваши войска взяли ещё одно место. По телевизору над ним ваш флаг."}, home: 2, trust: -2}
    gone:
      title: {en: "A place is lost", ru: "Место потеряно"}
      act: arms
      costs: {}
      days: 1
      past: {called: true}
      works: {says: {en: "Your troops have lost a place for which others had died. Their families ask you why.", ru: "Ваши войска потеряли место, за которое уже умирали. Семьи спрашивают вас, зачем."}, threat: 2, home: -3}
  leave: {says: {en: "Nobody asks.", ru: "Никто не спросил."}, threat: 4, home: -6, trust: -3}


asked-to-follow:
  calls: home
  speaker: {office: minister, line: {en: "Where do you keep the stamps?", ru: "Где у вас лежат печати?"}}
  title: {en: "A new government", ru: "Новое правительство"}
  text: {en: "Somebody else sits at the desk. The chair has been set lower, and the telephone already knows his voice.", ru: "За столом сидит другой. Кресло опустили, а телефон уже знает его голос."}
  stake: {en: "Who governs from today on", ru: "Кто правит с сегодняшнего дня"}
  answers:
    threat:
      title: {en: "A colonel, for ninety days", ru: "Полковник, на девяносто дней"}
      act: arms
      costs: {}
      days: 1
      works: {says: {en: "A colonel has the desk for ninety days. He has not said which ninety.", ru: "За столом полковник, на девяносто дней. На какие именно, он не сказал."}, threat: -28, season: -3}
    home:
      title: {en: "The speaker of the parliament", ru: "Спикер парламента"}
      act: law
      costs: {}
      days: 1
      works: {says: {en: "The speaker has your desk, waters your plants, and counts on.", ru: "За вашим столом спикер, поливает ваши цветы и считает дальше."}, home: 28, season: -3}
    trust:
      title: {en: "Your own foreign minister", ru: "Ваш министр иностранных дел"}
      act: talk
      costs: {}
      days: 1
      works: {says: {en: "Your foreign minister has the desk. It is his number that your allies know.", ru: "За столом ваш министр иностранных дел. Союзники знают его номер."}, trust: 28, season: -3}
    fight:
      title: {en: "Whoever came for your desk", ru: "Тот, кто пришёл за вашим столом"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "Whoever won has the desk. He has had your keys copied.", ru: "За столом победитель. Он уже заказал копии ваших ключей."}, threat: -20, home: 22, season: -3}
  leave: {says: {en: "The desk stays empty.", ru: "Стол пустует."}, threat: 5, home: -5, trust: -5}

asked-about-a-seat:
  calls: trust
  speaker: {office: secretary general, line: {en: "One signs here. And here, if one goes.", ru: "Подпись здесь. И здесь, если уходите."}}
  title: {en: "Your seat", ru: "Ваше место"}
  text: {en: "A seat has been won or lost, and everybody has counted the chairs.", ru: "Место получено или потеряно, и все пересчитали стулья."}
  stake: {en: "Where you sit", ru: "Где вы сидите"}
  answers:
    left:
      past: {left: true}
      title: {en: "You have left the alliance", ru: "Вы вышли из союза"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "You are out. Whoever needs you now rings you himself, and so do you.", ru: "Вы снаружи. Кому вы нужны, тот теперь звонит сам, и вы тоже."}, threat: 4, trust: -9, home: 3, do: [shift: {affinity: [me, leader], by: -0.08}]}
    notice:
      past: {member: true}
      title: {en: "You have given notice", ru: "Вы заявили о выходе"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "They have your notice. Until it runs out they are polite, and count the spoons.", ru: "Ваше заявление у них. До срока они вежливы и считают ложки."}, trust: -5, home: 1}
    suspended:
      past: {member: true}
      title: {en: "Your seat is suspended", ru: "Ваше членство приостановлено"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "There is a cord across your chair.", ru: "Поперёк вашего стула натянут шнур."}, trust: -4}
    applied:
      past: {member: true}
      title: {en: "You have applied to the alliance", ru: "Вы подали заявление в союз"}
      act: pledge
      costs: {}
      days: 1
      works: {says: {en: "Your letter is there. They vote on it, and you wait in the corridor.", ru: "Письмо дошло. За вас голосуют, а вы ждёте в коридоре."}, trust: 1}
    joined:
      past: {member: true}
      title: {en: "You are a member of the alliance", ru: "Вы член союза"}
      act: pledge
      costs: {}
      days: 1
      works: {says: {en: "You are in. There was a chair, a badge and a bill.", ru: "Вы внутри. Выдали стул, значок и счёт."}, trust: 3}
    asked-others:
      past: {member: true}
      title: {en: "You have applied elsewhere", ru: "Вы подали заявление в другое место"}
      act: pledge
      costs: {}
      days: 1
      works: {says: {en: "Your letter is there. In the alliance they had read it before.", ru: "Письмо дошло. В союзе его прочли раньше."}, trust: -1}
    joined-others:
      past: {member: true}
      title: {en: "You have a second table", ru: "У вас есть второй стол"}
      act: pledge
      costs: {}
      days: 1
      works: {says: {en: "They have taken you in. It brings no soldiers, and many invitations.", ru: "Вас приняли. Солдат это не даёт, приглашений много."}, home: 2, trust: -1}
    refused:
      title: {en: "You were not admitted", ru: "Вас не приняли"}
      act: home
      costs: {}
      days: 1
      works: {says: {en: "They have voted, and you stay outside. It was a short letter.", ru: "Проголосовали, и вы остались снаружи. Письмо было короткое."}, home: -3}
  leave: {says: {en: "Nobody asks.", ru: "Никто не спросил."}, threat: 9, home: -9, trust: -12}

asked-after-a-measure:
  calls: trust
  speaker: {office: foreign minister, line: {en: "It was noted. I have seen the note.", ru: "Это записали. Запись я видел."}}
  title: {en: "What came of it", ru: "Что из этого вышло"}
  text: {en: "You have done something of your own accord, and somebody has felt it.", ru: "Вы что-то сделали по собственной воле, и кто-то это почувствовал."}
  stake: {en: "What it was good for", ru: "Что это дало"}
  answers:
    calmed:
      title: {en: "You mediated", ru: "Вы были посредником"}
      act: talk
      costs: {}
      days: 1
      past: {member: true}
      works: {says: {en: "{whom} has listened to you. They shoot less, and owe you a dinner.", ru: "{whom}: вас выслушали. Стреляют меньше, и за ними ужин."}, trust: 5}
    in-vain:
      title: {en: "You mediated", ru: "Вы были посредником"}
      act: talk
      costs: {}
      days: 1
      works: {says: {en: "{whom} heard you out, and went on fighting.", ru: "{whom}: вас выслушали и стреляют дальше."}, home: -1}
    helped:
      title: {en: "You helped another country", ru: "Вы помогли другой стране"}
      act: aid
      costs: {}
      days: 1
      past: {member: true}
      works: {says: {en: "{whom} has what you sent, and says so to whoever asks.", ru: "{whom}: посылку получили и говорят об этом всем, кто спросит."}, trust: 1}
    pressed:
      title: {en: "You pressed another country", ru: "Вы надавили на другую страну"}
      act: arms
      costs: {}
      days: 1
      works: {says: {en: "{whom} has felt it. So have the others, from afar.", ru: "{whom}: там это почувствовали. Остальные тоже, издалека."}, trust: -2}
    armed:
      title: {en: "You armed", ru: "Вы вооружились"}
      act: arms
      costs: {}
      days: 1
      past: {member: true}
      works: {says: {en: "Your soldiers are readier, and have new boots.", ru: "Ваши солдаты готовее, и у них новые сапоги."}, threat: -1}
    returned:
      title: {en: "You sent soldiers", ru: "Вы послали солдат"}
      act: aid
      costs: {}
      days: 1
      past: {member: true}
      works: {says: {en: "Your soldiers are home from {whom}. They have learned a song there, and not all of its words.", ru: "{whom}: ваши солдаты вернулись оттуда домой. Выучили там песню, но не все слова."}, home: 3, trust: 3}
  leave: {says: {en: "Nobody asks.", ru: "Никто не спросил."}, threat: 2, home: -2, trust: -3}
