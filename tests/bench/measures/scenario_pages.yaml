# The rows of the tables on the scenarios' pages.
#
# results         A row has a `label` and one of: `expect` or `measure`, an id in the page's scenario; `share` or `mean`, an
#                 expression that is read at the end, or on `day`. It may have `given` and `set` as an expectation does, and
#                 `history`. With `decimals` the result is a number, otherwise a percentage. `in_parent` replaces an
#                 expression that names something which the other columns' scenarios lack.
# columns         The scenarios to compare, by heading. By default the page's own.
# endings         Each ending's condition in words.
# source          The facts of an alternate world's source, for `campaign_targets.py`.

afghan-border-2021:
  results:
    - {label: Tajikistan is granted KSOR, measure: ksor_granted}
    - {label: "The same in September 2023, with Russia at war in Ukraine", measure: ksor_granted,
       set: [events.incursion.at=2023-09-20]}
    - {label: "The same for 300 fighters, at intensity 0.3", measure: ksor_granted,
       set: [events.incursion.crisis.intensity=0.3, events.incursion.crisis.men=300]}
    - {label: "The same if the fighters are Tajikistan's own (`external` 0.2)", measure: ksor_granted,
       set: [events.incursion.crisis.external=0.2]}

ballot-2010:
  columns: {Real timeline: real-timeline, Wider law: wider-law-2010, Ballot: ballot-only-2010, Both: ballot-2010}
  results:
    - {label: Troops approved for Osh, measure: osh_troops}
    - {label: Kyrgyzstan's grievance at the end of 2011, measure: kyrgyz_bitterness_2011, decimals: 2}
    - {label: Troops approved for Almaty in 2022, measure: troops_to_almaty}
    - {label: Azerbaijan attacks Armenia by the end of September 2022, share: fired(armenia_sept_2022), day: 2022-10-01}
    - {label: Armenia then gets more than a statement, measure: more_than_words_2022}

karabakh-2020-article-4:
  columns: {Real timeline: real-timeline, This scenario: karabakh-2020-article-4}
  results:
    - {label: "Armenia is granted anything, if only a statement", measure: asked_for_defence}
    - {label: Armenia is granted troops, measure: troops_in_2020}
    - {label: Credibility at the end of 2021, measure: credibility_2021, decimals: 2}
    - {label: Azerbaijan's boldness then, measure: boldness_2021, decimals: 2}
    - {label: Armenia's grievance then, measure: armenian_bitterness_2021, decimals: 2}
    - {label: Armenia's grievance at the end, measure: armenian_bitterness, decimals: 2}
    - {label: Azerbaijan attacks again by the end of 2022, expect: attacked_again_in_2022}

karabakh-settled-1997:
  columns: {Real timeline: real-timeline, This scenario: karabakh-settled-1997}
  results:
    - {label: "The war of 2020, on any date", measure: war_of_2020}
    - {label: "The attack of 2022 on Armenia, on any date", measure: attack_of_2022}
    - {label: Armenia has distanced itself from the CSTO by the end of 2024, share: 'status(ARM, CSTO) != "member"'}
    - {label: "Support for the alliance in Armenia, July 2024", measure: armenian_support_2024}
    - {label: Azerbaijan is a member at the end of 2000, measure: azerbaijan_2000}

nato-georgia-armenia:
  columns: {Real timeline: real-timeline, This scenario: nato-georgia-armenia}
  results:
    - {label: Georgia is in NATO just before August 2008, measure: georgia_in_nato_2008}
    - {label: A war over Georgia occurs, measure: war_over_georgia, in_parent: fired(georgia_war_2008)}
    - {label: "The same, in the runs in which Georgia is in NATO", measure: war_over_georgia,
       in_parent: fired(georgia_war_2008), given: "member(GEO, NATO)"}
    - {label: Armenia has distanced itself from the CSTO by the end of 2024, expect: armenia_cools}

no-maidan-2014:
  columns: {Real timeline: real-timeline, This scenario: no-maidan-2014}
  results:
    - {label: "Russia takes Crimea, in 2014 or later", measure: crimea_taken}
    - {label: "Russia invades Ukraine, in 2022 or later", measure: invasion_of_2022}
    - {label: The Wagner mutiny, share: fired(wagner_2023)}
    - {label: Ukraine's armed forces at the end, measure: ukraine_army, decimals: -3}
    - {label: Azerbaijan attacks Armenia by the end of September 2022, share: fired(armenia_sept_2022), day: 2022-10-01}
    - {label: It does so on any date, share: fired(armenia_sept_2022)}
    - {label: Armenia has distanced itself from the CSTO by the end of 2024, share: 'status(ARM, CSTO) != "member"'}

no-renewal-1999:
  columns: {Real timeline: real-timeline, This scenario: no-renewal-1999}
  results:
    - {label: Members at the end of July 2008, measure: members_2008, decimals: 1}
    - {label: Uzbekistan is a member at the time of Andijan, measure: uzbekistan_2005}
    - {label: Azerbaijan is a member in 2005, measure: azerbaijan_2005}
    - {label: Georgia is a member just before August 2008, measure: georgia_2008}
    - {label: Russia and Georgia go to war by the end of 2008, measure: war_of_2008}
    - {label: Cohesion at the end of 2005, measure: cohesion_2005, decimals: 2}
    - {label: Armenia gets at least a mission after the attack of 2022, measure: more_than_words_2022}
    - {label: Georgia is a member at the end of 2024, expect: georgia_gone_in_the_end}
    - {label: Azerbaijan is a member then, expect: azerbaijan_mostly_gone_in_the_end}

preserved-ussr:
  source:
    facts:
      The Union survives: not flag(union-ended)
      The alliance has the source's six members: >-
        members(CSTO) == 6 and member(RUS, CSTO) and member(ARM, CSTO) and member(BLR, CSTO) and member(KAZ, CSTO)
        and member(KGZ, CSTO) and member(TJK, CSTO)
      It has deployed at least twice: variable(deployments) >= 2
  results:
    - {label: The Union ends, expect: union-ends}
    - {label: "The same, if Russia concedes a tax at once", expect: a-tax-holds-it-together}
    - {label: Russia withholds its payments, expect: russia-withholds}
    - {label: Ukraine associates with the Union, expect: ukraine-comes-closer}
  endings:
    war-of-the-garrisons: Union and Russian troops have fought
    russia-divided: Tatarstan has left Russia
    late-divorce: The Union has ended, and the alliance has four active members or more
    separate-ways: The Union has ended otherwise
    marshals: Officers govern the Union
    greater-russia: The two presidencies are merged
    renewed-federation: At least six republics, a Union tax, one army and an elected president
    russias-six: The alliance has exactly the source's six members, four or more of them active
    common-market: At least five republics, one bank and national armies
    permanent-negotiation: Any other Union

preserved-ussr-federation:
  results:
    - {label: The Union ends, expect: it-mostly-holds}
    - {label: It becomes a Renewed Federation, expect: federation-is-likelier}
    - {label: Ukraine is still a member at the end, expect: ukraine-is-the-weak-link}

real-timeline:
  endings:
    treaty-lapses: The treaty has ended, Russia has left, or fewer than three members remain
    wider-alliance: Seven members or more
    inner-circle: Three or four members
    armenia-leaves: Armenia has left
    empty-chair: A member has frozen its membership or given notice
    guarantee-believed: The alliance is credible, and has let no state down lately
    uneven-guarantee: It is credible, but a state bears it a grudge
    paper-alliance: Few expect it to send troops

siberia:
  source:
    day: 2012-01-01
    facts:
      The alliance has the source's four members: >-
        members(CSTO) == 4 and member(SIB, CSTO) and member(CUB, CSTO) and member(NIC, CSTO) and member(DOM, CSTO)
      Costa Rica observes: status(CRI, CSTO) == "observer"
      Troops went against the rebels: granted(rebels-nicaragua) >= "peacekeepers"
      The garrison is relieved: fired(hand-over)
      A Dominican is the head: heads(DOM, CSTO)
  endings:
    unsigned: The treaty never took effect
    war-of-the-blocs: Siberia fought the Confederation, or Australia and New Zealand
    home-front: Manchuria is lost
    caribbean-league: Siberia has left, and at least two members remain
    ships-stop: Fewer than three members
    southern-tide: An old ally is in the Confederation
    common-market: An economic union of four or more
    red-isthmus: Costa Rica is a member
    peace-of-nicoya: A neutral Costa Rica governs Nicoya
    long-watch: Anything else

ecowas:
  results:
    - {label: Troops for Liberia in 1990, expect: monrovia-1990, history: "Yes, opposed by Côte d'Ivoire and Burkina Faso"}
    - {label: "The same, if every head of state had to agree", expect: monrovia-disputed, history: A committee decided it}
    - {label: Troops to restore Sierra Leone's president, expect: freetown-1997, history: "Yes"}
    - {label: Governments suspended before 1999, measure: early-chairs, decimals: 1, history: None}
    - {label: Governments suspended afterwards, measure: empty-chairs, decimals: 1, history: At least 8}
    - {label: Troops for Liberia in 2003, expect: monrovia-2003, history: "Yes"}
    - {label: Troops for northern Mali, expect: mali-north, history: "Yes"}
    - {label: Troops for The Gambia in 2017, expect: banjul-2017, history: "Yes"}
    - {label: Jammeh leaves if they come, expect: jammeh-goes, history: "Yes"}
    - {label: Troops for Abidjan in 2011, expect: abidjan-2011, history: "Threatened, not sent"}
    - {label: Troops for Niamey in 2023, expect: niamey-2023, history: "Decided, not sent"}
    - {label: Mauritania leaves, expect: mauritania, history: "Yes"}
    - {label: Three juntas found an alliance, expect: sahel-alliance, history: "Yes"}
    - {label: Mali then leaves, expect: sahel-leaves, history: "Yes"}

fourteen-votes:
  results:
    - {label: Sanctions against Trujillo's government, expect: trujillo, history: None against}
    - {label: Cuba is suspended, expect: cuba-out, history: By fourteen votes}
    - {label: "The same, with a promise to Haiti", measure: cuba-out, given: flag(airport), history: It was promised}
    - {label: "The same, without one", measure: cuba-out, given: not flag(airport)}
    - {label: "The same, under simple majority", expect: half-is-easy}
    - {label: "The same, under unanimity", expect: all-is-impossible}
    - {label: Mexico does not vote for it, expect: mexico, history: It abstained}
    - {label: The exiles' landing fails, expect: beach, history: After three days}
    - {label: The Organization backs Washington in October 1962, expect: october, history: "All but one, within a day"}
    - {label: Embassies in Havana are ordered closed in 1964, expect: havana-closed, history: 15 to 4}
    - {label: Mexico then keeps its embassy, expect: one-embassy, history: Alone}
    - {label: A common flag in Santo Domingo, expect: common-flag, history: 14 to 5}

nato:
  results:
    - {label: Article 5 after 11 September 2001, expect: five, history: "Yes"}
    - {label: Article 5 more than once, share: variable(article-five) > 1, history: "No"}
    - {label: Members at the end of 1999, measure: members-1999, decimals: 1, history: "19"}
    - {label: Members at the end of 2004, measure: members-2004, decimals: 1, history: "26"}
    - {label: Members at the end of 2024, measure: members, decimals: 1, history: "32"}
    - {label: Macedonia has joined by the end of 2010, expect: name, history: "Vetoed in 2008, joined in 2020"}
    - {label: Finland has joined at the end, expect: finns-first, history: April 2023}
    - {label: Sweden has joined by the end of 2023, expect: swedes-wait, history: March 2024}
    - {label: Peacekeepers for Bosnia, expect: bosnia, history: "60,000 troops"}
    - {label: A force for Kosovo, expect: kosovo, history: Without a mandate}
    - {label: Air defence for Turkey in 2003, expect: patriots, history: After nine days of dispute}
    - {label: Troops to the east after Crimea, expect: east-2014, history: "Yes"}
