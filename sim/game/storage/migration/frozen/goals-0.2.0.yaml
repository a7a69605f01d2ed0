# Generic goals, for states without written goals and for the later years of long games. A state gets one goal of each theme:
# the first whose `when` holds, among those that it has had least often. `me` is the state, `rival` its opponent in its worst
# dispute, and `alliance` the organisation in focus. Texts may name `{rival}`.
# Saves refer to these ids, so never remove or reuse one.

nobody-leaves:
  theme: alliance
  if: "leads(me, alliance) and member(me, alliance) and departures(alliance) == 0"
  condition: "member(me, alliance) and departures(alliance) == 0"
  title: {en: "Nobody leaves the alliance", ru: "Из союза никто не выходит"}
  text:
    en: "You are a member, and no member has left, given notice or frozen its seat."
    ru: "Вы в союзе, и никто не вышел, не объявил о выходе и не заморозил участие."
  won:
    en: "The same flags stand in the hall. Somebody has even ironed them."
    ru: "В зале стоят прежние флаги. Их даже погладили."
  lost:
    en: "The flags were moved apart, so that the gap would not show."
    ru: "Флаги расставили пошире, чтобы не было видно пустого места."
help-against-risings:
  theme: alliance
  if: "member(me, alliance) and stability(me) < 0.5 and not troops_allowed(alliance, revolt)"
  condition: "member(me, alliance) and troops_allowed(alliance, revolt)"
  title: {en: "The charter allows troops against a rising", ru: "Устав разрешает войска против мятежа"}
  text:
    en: "You are a member, and the charter allows troops in case of a revolt."
    ru: "Вы в союзе, и устав разрешает вводить войска при мятеже."
  won:
    en: "The treaty now looks inward as well. Every president has read that page."
    ru: "Договор теперь смотрит и внутрь. Эту страницу прочёл каждый президент."
  lost:
    en: "If your own square fills, no treaty will bring you soldiers."
    ru: "Если заполнится ваша площадь, никакой договор не приведёт вам солдат."
troops-by-majority:
  theme: alliance
  if: "leads(me, alliance) and member(me, alliance) and not by_ballot(alliance, use_of_force)"
  condition: "member(me, alliance) and by_ballot(alliance, use_of_force)"
  title: {en: "A majority can send the troops", ru: "Войска может послать большинство"}
  text:
    en: "You are a member, and the council decides on force by majority."
    ru: "Вы в союзе, и совет решает вопрос о войсках большинством."
  won: {en: "In the council they now count hands, and the count decides.", ru: "В совете теперь считают руки, и счёт решает."}
  lost:
    en: "You have no majority that could send a single soldier."
    ru: "У вас нет большинства, способного послать хотя бы одного солдата."
good-standing:
  theme: alliance
  if: "member(me, alliance)"
  condition: "status(me, alliance) == 'member' and arrears(me, alliance) < 0.5"
  title: {en: "A member in good standing", ru: "Полноправный член союза"}
  text:
    en: "You are a full member and owe less than half a year's dues."
    ru: "Вы полноправный член и должны меньше чем за полгода."
  won: {en: "Your chair is dusted and your bill is nearly paid.", ru: "Ваше кресло протёрто, а счёт почти оплачен."}
  lost:
    en: "The secretariat has a file on you, and it is not the thin one."
    ru: "В секретариате есть на вас папка, и не самая тонкая."
own-way:
  theme: alliance
  if: "not member(me, alliance)"
  condition: "troops_hosted(me) < 1"
  title: {en: "No alliance's troops on your soil", ru: "Никаких союзных войск на вашей земле"}
  text: {en: "No collective force is in the country on that day.", ru: "В этот день в стране нет коллективных сил."}
  won:
    en: "No alliance has a force in your country. The barracks are yours to heat."
    ru: "Коллективных сил в стране нет. Казармы топить вам."
  lost: {en: "There are guests in the barracks, and they have unpacked.", ru: "В казармах гости, и они уже разобрали вещи."}

end-the-crisis:
  theme: security
  if: "crises(me) > 0 and not lost_land(me)"
  condition: "crises(me) == 0 and not lost_land(me)"
  title: {en: "End the crisis and lose no land", ru: "Закончить кризис, не потеряв земли"}
  text:
    en: "No crisis is open in the country on that day, and no war has cost it land."
    ru: "В этот день в стране нет кризиса, и ни одна война не стоила ей земли."
  won: {en: "Your commander reports that there is nothing to report.", ru: "Командир докладывает, что докладывать не о чем."}
  lost: {en: "The map in your office still has pins in it.", ru: "В карте у вас в кабинете всё ещё торчат булавки."}
peace-with-the-rival:
  theme: security
  if: "disputed(me, rival) and not at_war(me, rival)"
  condition: "not at_war(me, rival)"
  always: true
  title: {en: "No fighting with your rival", ru: "Без боёв с соперником"}
  text: {en: "There is no war or border clash with {rival}.", ru: "С соперником ({rival}) нет ни войны, ни стычки."}
  won: {en: "Notes were exchanged, and nothing heavier.", ru: "Обменивались нотами, и ничем потяжелее."}
  lost: {en: "The dispute was continued by other means.", ru: "Спор продолжили другими средствами."}
no-coffins:
  theme: security
  if: "soldiers_lost(me) < 1"
  condition: "soldiers_lost(me) < 1"
  always: true
  title: {en: "Every soldier comes home", ru: "Все солдаты возвращаются домой"}
  text:
    en: "None of your soldiers is killed, at home or abroad."
    ru: "Ни один ваш солдат не погибает, ни дома, ни за границей."
  won:
    en: "The ministry has a form for condolences. It stayed in the drawer."
    ru: "В министерстве есть бланк соболезнования. Он остался в ящике."
  lost:
    en: "The ministry has a form for condolences. It was needed."
    ru: "В министерстве есть бланк соболезнования. Он понадобился."
quiet-country:
  theme: security
  condition: "crises(me) == 0"
  title: {en: "A country at peace", ru: "В стране мир"}
  text: {en: "No crisis is open in the country on that day.", ru: "В этот день в стране нет кризиса."}
  won: {en: "The evening news opened with the weather.", ru: "Вечерние новости начались с погоды."}
  lost: {en: "The evening news did not get as far as the weather.", ru: "До погоды вечерние новости не дошли."}

stay-in-office:
  theme: home
  if: "not overthrown(me)"
  condition: "not overthrown(me)"
  always: true
  title: {en: "The government is not overthrown", ru: "Правительство не свергнуто"}
  text:
    en: "No coup, rising or defeat removes the government."
    ru: "Ни переворот, ни мятеж, ни поражение не сметают правительство."
  won: {en: "Nobody left the palace by the back door.", ru: "Из дворца никто не уходил через чёрный ход."}
  lost: {en: "The portraits were changed in a hurry.", ru: "Портреты меняли второпях."}
firm-hold:
  theme: home
  meter: home
  at_least: 50
  title: {en: "A firm hold on the country", ru: "Власть держится крепко"}
  won: {en: "Your orders are carried out, often the same week.", ru: "Ваши распоряжения выполняют, часто на той же неделе."}
  lost: {en: "Your orders are read with interest.", ru: "Ваши распоряжения читают с интересом."}

# Goals that players chose in games of version 0.1.0. They have no theme, so they appear only in those saves.
quiet-nights:
  theme: none
  title: {en: "A year of quiet nights", ru: "Год тихих ночей"}
  meter: threat
  at_most: 56
  won: {en: "Your commander reports that there is nothing to report.", ru: "Командир докладывает, что докладывать не о чем."}
  lost: {en: "The nights were not quiet, and the mornings were worse.", ru: "Ночи не были тихими, а утра были хуже."}
  headline: {en: "A year of quiet nights", ru: "Год тихих ночей"}
  missed: {en: "The nights were loud", ru: "Ночи были громкими"}
road-south:
  theme: none
  title: {en: "The roads stay open", ru: "Дороги открыты"}
  meter: threat
  at_most: 58
  won: {en: "The lorries came through, even in March.", ru: "Машины прошли, и в марте тоже."}
  lost: {en: "There is a roadblock on each road. Some belong to you.", ru: "На каждой дороге пост. Некоторые ваши."}
  headline: {en: "The roads stayed open", ru: "Дороги остались открытыми"}
  missed: {en: "The roads were cut", ru: "Дороги перерезаны"}
second-term:
  theme: none
  title: {en: "They would elect you again", ru: "Вас выбрали бы снова"}
  meter: home
  at_least: 50
  won: {en: "They would, and they say so without being asked.", ru: "Выбрали бы, и говорят это сами."}
  lost: {en: "They would not, and they say so in the queue.", ru: "Не выбрали бы, и говорят это в очереди."}
  headline: {en: "They would elect you again", ru: "Вас выбрали бы снова"}
  missed: {en: "They would not elect you again", ru: "Вас не выбрали бы снова"}
warm-winter:
  theme: none
  title: {en: "Nobody freezes this winter", ru: "Этой зимой никто не мёрзнет"}
  meter: home
  at_least: 49
  won: {en: "The radiators hissed. Nobody else did.", ru: "Шипели батареи, и больше никто."}
  lost: {en: "People went to bed in their coats, and got up angry.", ru: "Люди ложились в пальто и вставали злыми."}
  headline: {en: "Nobody froze", ru: "Никто не мёрз"}
  missed: {en: "It was a cold winter", ru: "Зима была холодной"}
telephone:
  theme: none
  title: {en: "They call you first", ru: "Вам звонят первым"}
  meter: trust
  at_least: 51
  won: {en: "It was your telephone that rang first.", ru: "Первым телефон зазвонил у вас."}
  lost: {en: "You heard about it on the radio.", ru: "Вы узнали об этом по радио."}
  headline: {en: "They called you first", ru: "Вам позвонили первым"}
  missed: {en: "You heard it on the radio", ru: "Вы узнали по радио"}
majority:
  theme: none
  title: {en: "A majority in the council", ru: "Большинство в совете"}
  meter: trust
  at_least: 50
  won: {en: "You counted the hands before they went up.", ru: "Вы сосчитали руки раньше, чем они поднялись."}
  lost: {en: "You counted the hands twice. There were no more of them.", ru: "Вы считали руки дважды. Больше их не стало."}
  headline: {en: "A majority in the council", ru: "Большинство в совете"}
  missed: {en: "Alone in the council", ru: "Один в совете"}
doors:
  theme: none
  title: {en: "Friends without a treaty", ru: "Друзья без договора"}
  meter: trust
  at_least: 44
  won: {en: "They came to the harvest, and nobody brought a folder.", ru: "Приехали на урожай, и никто не привёз папку."}
  lost: {en: "The invitations came back, with a stamp on them.", ru: "Приглашения вернулись, со штампом."}
  headline: {en: "Friends, without a treaty", ru: "Друзья, и без договора"}
  missed: {en: "Out, and alone", ru: "Снаружи и один"}
