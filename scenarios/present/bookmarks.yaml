# yaml-language-server: $schema=../scenario.schema.json
# The game starts on the day after the record ends.

bookmarks:
  the-empty-chair:
    day: 2026-03-11
    until: 2028-03-10
    title: "The Empty Chair"
    summary: "The record ends here. Nobody knows what comes next."
    briefing: >-
      The war in Ukraine is in its fifth year, and Iran is being bombed. Armenia has initialled a peace and has not sat in its
      chair at the alliance for two years. It has not given the chair back, either.
    picture: night
    difficulty: middling
    places:
      Meghri: [46.24, 38.90]
      Metsamor: [44.15, 40.18]
    seats:
      ARM:
        summary: "Half out of the door, with a peace not yet signed."
        goals:
          peace:
            title: "The peace is signed"
            text: "The dispute with Azerbaijan is settled."
            condition: 'not disputed(ARM, AZE)'
            by: 2028-02-29
            won: "The initials have grown into signatures."
            lost: "The peace is still initialled."
            headline: "The peace is signed"
            missed: "Initials only"
          door:
            title: "Out, and the door is not slammed"
            text: "You have left the alliance, and Russia's grievance is below 0.3."
            condition: 'not member(ARM, CSTO) and grievance(RUS, ARM) < 0.3'
            at: 2028-02-29
            won: "You gave the chair back, and Moscow signed for it."
            lost: "There was no quiet way out of that door."
          mandate:
            title: "The country stays with you, whole"
            text: "The government is not overthrown, and no war costs you land."
            condition: 'not overthrown(ARM) and not lost_land(ARM)'
            at: 2028-02-29
            always: true
            won: "The same government, and the same map behind it."
            lost: "The map or the portrait beside it had to be changed."
      TJK:
        summary: "A long river, and shots from the other bank."
        goals:
          river:
            title: "Allies may guard the river"
            text: "You are a member, and the charter allows troops on an unagreed border without a ruling."
            condition: 'member(TJK, CSTO) and troops_allowed(CSTO, border)'
            at: 2028-02-29
            won: "Shots across the river are now the alliance's business."
            lost: "The river is long, and it is yours alone."
            headline: "A river for six"
            missed: "Alone on the river"
          guards:
            title: "The border guards come home"
            text: "Fewer than 20 of your soldiers are killed, and no war costs you land."
            condition: 'soldiers_lost(TJK) < 20 and not lost_land(TJK)'
            at: 2028-02-29
            always: true
            won: "The posts are where they were, and nearly all who manned them are well."
            lost: "The border cost more than you had promised."
          order:
            title: "The capital stays calm"
            text: "No crisis is open in the country, and the government has not been overthrown."
            condition: 'crises(TJK) == 0 and not overthrown(TJK)'
            at: 2028-02-29
            won: "The loudest thing in Dushanbe is still the flag."
            lost: "It is not calm, whatever the television says."
      KAZ:
        summary: "On good terms with everybody, which is a full-time job."
        goals:
          allies:
            title: "Six chairs stay at the table"
            text: "Kazakhstan and Armenia are both members, even if frozen."
            condition: 'member(KAZ, CSTO) and member(ARM, CSTO)'
            at: 2028-02-29
            won: "Armenia's chair is still there. With it the room is less Russian."
            lost: "A chair has been carried out, and Moscow's looks larger."
            headline: "Six chairs"
            missed: "A chair is carried out"
          veto:
            title: "No new duties"
            text: "You are a member, no majority can decide on troops, and an unagreed border still needs a ruling."
            condition: 'member(KAZ, CSTO) and not by_ballot(CSTO, use_of_force) and not troops_allowed(CSTO, border)'
            at: 2028-02-29
            won: "The alliance asks no more soldiers of you than it did."
            lost: "The alliance is no longer the comfortable one that you knew."
          january:
            title: "No second January"
            text: "No crisis is open in the country, and the government has not been overthrown."
            condition: 'crises(KAZ) == 0 and not overthrown(KAZ)'
            at: 2028-02-29
            won: "The country is quiet, and January is a month again."
            lost: "People have begun to say \"January\" in that voice again."
