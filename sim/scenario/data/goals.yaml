# Generic goals, for states without written goals and for the later years of long games. A state gets one goal of each theme:
# the first whose `if` holds, among those that it has had least often. `me` is the state, `rival` its opponent in its worst
# dispute, and `alliance` the organisation in focus. Texts may name `{rival}`.
# A save holds its own copy of these goals, so changes here affect only new games.

nobody-leaves:
  theme: alliance
  if: "leads(me, alliance) and member(me, alliance) and departures(alliance) == 0"
  condition: "member(me, alliance) and departures(alliance) == 0"
  title: "Nobody leaves the alliance"
  text: "You are a member, and no member has left, given notice or frozen its seat."
  won: "The same flags stand in the hall. Somebody has even ironed them."
  lost: "The flags were moved apart, so that the gap would not show."
help-against-risings:
  theme: alliance
  if: "member(me, alliance) and stability(me) < 0.5 and not troops_allowed(alliance, revolt)"
  condition: "member(me, alliance) and troops_allowed(alliance, revolt)"
  title: "The charter allows troops against a rising"
  text: "You are a member, and the charter allows troops in case of a revolt."
  won: "The treaty now looks inward as well. Every president has read that page."
  lost: "If your own square fills, no treaty promises you soldiers."
troops-by-majority:
  theme: alliance
  if: "leads(me, alliance) and member(me, alliance) and not by_ballot(alliance, use_of_force)"
  condition: "member(me, alliance) and by_ballot(alliance, use_of_force)"
  title: "A majority can send the troops"
  text: "You are a member, and the council decides on force by majority."
  won: "In the council they now count hands, and the count decides."
  lost: "You have no majority that could send a single soldier."
good-standing:
  theme: alliance
  if: "member(me, alliance)"
  condition: "status(me, alliance) == 'member' and arrears(me, alliance) < 0.5"
  title: "A member in good standing"
  text: "You are a full member and owe less than half a year's dues."
  won: "Your chair is dusted and your bill is nearly paid."
  lost: "The secretariat has a file on you, and it is not the thin one."
own-way:
  theme: alliance
  if: "not member(me, alliance)"
  condition: "troops_hosted(me) < 1"
  title: "No alliance's troops on your soil"
  text: "No collective force is in the country on that day."
  won: "No alliance has a force in your country. The barracks are yours to heat."
  lost: "There are guests in the barracks, and they have unpacked."

end-the-crisis:
  theme: security
  if: "crises(me) > 0 and not lost_land(me)"
  condition: "crises(me) == 0 and not lost_land(me)"
  title: "End the crisis and lose no land"
  text: "No crisis is open in the country on that day, and no war has cost it land."
  won: "Your commander reports that there is nothing to report."
  lost: "The map in your office still has pins in it."
peace-with-the-rival:
  theme: security
  if: "disputed(me, rival) and not at_war(me, rival)"
  condition: "not at_war(me, rival)"
  always: true
  title: "No fighting with your rival"
  text: "There is no war or border clash with {rival}."
  won: "Notes were exchanged, and nothing heavier."
  lost: "The dispute was continued by other means."
no-coffins:
  theme: security
  if: "soldiers_lost(me) < 1"
  condition: "soldiers_lost(me) < 1"
  always: true
  title: "Every soldier comes home"
  text: "None of your soldiers is killed, at home or abroad."
  won: "The ministry has a form for condolences. It stayed in the drawer."
  lost: "The ministry has a form for condolences. It was needed."
quiet-country:
  theme: security
  condition: "crises(me) == 0"
  title: "A country at peace"
  text: "No crisis is open in the country on that day."
  won: "The evening news opened with the weather."
  lost: "The evening news did not get as far as the weather."

stay-in-office:
  theme: home
  if: "not overthrown(me)"
  condition: "not overthrown(me)"
  always: true
  title: "The government is not overthrown"
  text: "No coup, rising or defeat removes the government."
  won: "Nobody left the palace by the back door."
  lost: "The portraits were changed in a hurry."
firm-hold:
  theme: home
  meter: home
  at_least: 50
  title: "A firm hold on the country"
  won: "Your orders are carried out, often the same week."
  lost: "Your orders are read with interest."

# Goals that players chose in games of version 0.1.0. They have no theme, so they appear only in those saves.
quiet-nights:
  theme: none
  title: "A year of quiet nights"
  meter: threat
  at_most: 56
  won: "Your commander reports that there is nothing to report."
  lost: "The nights were not quiet, and the mornings were worse."
  headline: "A year of quiet nights"
  missed: "The nights were loud"
road-south:
  theme: none
  title: "The roads stay open"
  meter: threat
  at_most: 58
  won: "The lorries came through, even in March."
  lost: "There is a roadblock on each road. Some belong to you."
  headline: "The roads stayed open"
  missed: "The roads were cut"
second-term:
  theme: none
  title: "They would elect you again"
  meter: home
  at_least: 50
  won: "They would, and they say so without being asked."
  lost: "They would not, and they say so in the queue."
  headline: "They would elect you again"
  missed: "They would not elect you again"
warm-winter:
  theme: none
  title: "Nobody freezes this winter"
  meter: home
  at_least: 49
  won: "The radiators hissed. Nobody else did."
  lost: "People went to bed in their coats, and got up angry."
  headline: "Nobody froze"
  missed: "It was a cold winter"
telephone:
  theme: none
  title: "They call you first"
  meter: trust
  at_least: 51
  won: "It was your telephone that rang first."
  lost: "You heard about it on the radio."
  headline: "They called you first"
  missed: "You heard it on the radio"
majority:
  theme: none
  title: "A majority in the council"
  meter: trust
  at_least: 50
  won: "You counted the hands before they went up."
  lost: "You counted the hands twice. There were no more of them."
  headline: "A majority in the council"
  missed: "Alone in the council"
doors:
  theme: none
  title: "Friends without a treaty"
  meter: trust
  at_least: 44
  won: "They came to the harvest, and nobody brought a folder."
  lost: "The invitations came back, with a stamp on them."
  headline: "Friends, without a treaty"
  missed: "Out, and alone"
