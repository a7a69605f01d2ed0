# Clauses of thirteen alliances and how each is written as data. `test_alliances.py` joins the fragments of an organisation into one
# charter, lays it over a world and asks the questions under `answers` (CASE MEASURE, with what has been given: request, consent, mandate).
#
# written: a part of the charter; later: a part that an event amends from that year on; elsewhere: in another part of a world, which is
# quoted; always: true of every alliance, nothing to write; out: deliberately left out, and why.
# seen: text (the article was read, in the original or a translation), summary (somebody's account of it was read), no (general
# knowledge; the page named has the text, but the article itself was not read there).

sources:
  csto-treaty: https://en.odkb-csto.org/documents/documents/dogovor_o_kollektivnoy_bezopasnosti/
  record: the project's own record of the law (scenarios/real-timeline/record)
  general: general knowledge, no text looked up
  siberia: the project's record of the Siberian timeline (scenarios/siberia)
  nato: https://www.nrsr.sk/web/Dynamic/DocumentPreview.aspx?DocID=186419
  nato-silence: https://de.zxc.wiki/wiki/Schweigeverfahren
  nato-secretary: https://moodle.unob.cz/mod/page/view.php?id=86&lang=cs
  rio: https://en.wikisource.org/wiki/Page:United_States_Statutes_at_Large_Volume_62_Part_2.djvu/425
  rio-french: https://en.m.wikisource.org/wiki/Page:United_States_Statutes_at_Large_Volume_62_Part_2.djvu/417
  rio-opening: https://issuhub.com/view/index/23326?pageIndex=439
  chapultepec: https://issuhub.com/view/index/23326?pageIndex=422 (the same list in the Act of 1945)
  democratic-charter: http://www.oas.org/en/media_center/press_release.asp?sCodigo=S-009/16
  mechanism: https://africanlii.org/akn/aa-ecowas/act/protocol/1999/mechanism-for-conflict-prevention-management-resolution-peace-keeping-and-security/eng@1999-12-10
  mechanism-study: https://discovery.researcher.life/article/writing-the-script-ecowass-military-intervention-mechanism/6a1a24efc92d37d390604b9e526c4fa6
  ecowas-45: https://cfcomlaw.com/ecowas-and-the-dangers-of-placating-junta-leaders
  au: https://worldjpn.net/documents/texts/docs/20000711.T1E.html
  au-4: https://theindependentistnews.com/articles-4h-and-4p-of-the-au-constitutive-act-sovereignty-non-indifference-and-the-legal-duties-of-the-african-union/
  au-7: https://addistar.com/dark-continent/your-question-how-do-states-join-the-african-union.html
  psc: https://africanlii.org/akn/aa-au/act/protocol/2002/establishment-of-peace-and-security-council/eng@2002-07-09
  psc-seats: http://w.owiki.org/wiki/Peace_and_Security_Council
  arab-pact: https://syriatoday.ca/pact-of-the-league-of-arab-states
  arab-pact-5: https://books.google.com.tw/books?id=St_vq4Ky3IYC&pg=PA622
  arab-pact-6: https://monografias.com/pt/docs/Carta-liga-%C3%A1rabe-FKLKNB878LCF
  arab-defence: https://jewishvirtuallibrary.org/jsource/Peace/arabdef.html
  warsaw: https://sourcebooks.fordham.edu/mod/1955warsawpact.asp
  warsaw-summary: https://who-knows.imtqy.com/articles/G27258/index.html
  anzus: https://alphahistory.com/coldwar/anzus-treaty-1951/
  anzus-4: https://archive.cpa.org.au/guardian/2001/1065anz.html
  anzus-history: https://issuhub.com/view/index?id=23326&pageIndex=460
  sco: https://glostat.com/documents-international-organizations/shanghai-cooperation-organization-charter-2003
  sco-summary: https://sinodefenceforum.com/t/shanghai-cooperation-organisation-sco-and-global-south-strategic-cooperation.9000/page-212
  eu-42: https://www.clingendael.org/pub/2022/uncharted-and-uncomfortable/2-historical-and-legal-context/
  eu-31: http://europa.eu/legislation_summaries/glossary/abstention_en.htm
  eu-7: http://grahnlaw.blogspot.fi/2009/03/european-council-lisbon-treaty-serious.html
  eu-222: https://finabel.org/tag/tfeu/
  delos: https://en.m.wikisource.org/wiki/Page:History_of_Greece_Vol_V.djvu/322
  delos-tribute: https://www.ellopos.net/elpenor/greek-texts/ancient-Greece/history-of-ancient-greece-9-peloponnesian-war.asp?pg=5
  concert: https://www.taylorfrancis.com/books/9781134966462/chapters/10.4324/9780203930182-11
  troppau: https://en.wikisource.org/wiki/Page:Readings_in_European_History_Vol_2.djvu/591

clauses:

  CSTO:
    - {article: Treaty 1, says: members use no force on each other and join no alliance against one of them, written: {peace: true, other_alliances: not_against_members}, source: record, seen: text}
    - {article: Treaty 2, says: a threatened member is consulted with at once, written: {ladder: [consultation, statement, mission, aid, defence], in_case_of: {otherwise: aid}, articles: {consultation: Treaty 2}}, source: record, seen: text}
    - {article: Treaty 4, says: aggression against one is aggression against all, written: {in_case_of: {attack: defence}, articles: {attack: Treaty 4}}, source: csto-treaty, seen: summary, answers: {attack defence request: true}}
    - {article: Treaty 4 (2010), says: help comes at the request of the member attacked, written: {needs: request, articles: {request: Treaty 4}}, source: record, seen: text, answers: {attack defence: false}}
    - {article: practice since 2021, says: shots on a border that was never agreed are no aggression, written: {in_case_of: {border: aid}}, source: record, seen: summary, answers: {border defence request: false}}
    - {article: practice since 2021, says: the organisation takes no side between two members, written: {in_case_of: {quarrel: mission}}, source: record, seen: summary, answers: {quarrel aid request: false}}
    - {article: practice before 2010, says: unrest at home brings words and aid but nobody into the country, written: {in_case_of: {revolt: [consultation, statement, aid]}}, source: record, seen: summary, answers: {revolt mission request: false}}
    - {article: Treaty 2 and 4 (2010), says: threats to stability are met by joint measures, later: {2010: {ladder: [consultation, statement, mission, aid, peacekeepers, force, defence, suspension, expulsion], in_case_of: {revolt: force, otherwise: force}}}, source: record, seen: text, answers: {revolt force request: true, coup force: false}}
    - {article: Treaty 6, says: beyond members' land forces serve only in keeping with the UN Charter, later: {2010: {in_case_of: {abroad: {may: [peacekeepers], needs: [consent, mandate]}}}}, source: record, seen: summary, answers: {abroad peacekeepers consent mandate: true, abroad peacekeepers consent: false, abroad force consent mandate: false}}
    - {article: Treaty 10, says: open to every state that shares its aims, written: {open_to: everyone}, source: record, seen: text}
    - {article: Treaty 11, says: a term of five years, written: {term: {years: 5, renewed_by: signature}}, source: record, seen: no}
    - {article: Charter 12, says: the council decides by consensus and on procedure by majority, written: {votes: {default: consensus, procedure: majority}, articles: {votes: {2002: Charter 12}}}, source: record, seen: summary}
    - {article: Charter 12 (2010), says: some may decide for themselves if nobody objects, later: {2010: {votes: {use_of_force: {rule: consensus, binds: willing}}}}, source: record, seen: summary}
    - {article: Charter 17, says: a secretary general for three years, written: {organs: {secretary: {months: 36, may: [statement, propose]}}}, source: record, seen: summary}
    - {article: Charter 19, says: who leaves gives six months' notice, written: {exit_months: 6}, source: record, seen: summary}
    - {article: Charter 20, says: a member that breaks its duties may be suspended and then expelled, later: {2003: {ladder: [consultation, statement, mission, aid, defence, suspension, expulsion], in_case_of: {breach: expulsion}}}, source: record, seen: summary, answers: {breach expulsion: true}}
    - {article: Charter 21, says: observers and partners, written: {friends: {observer: mission, partner: aid}}, source: record, seen: text}
    - {article: Charter 25, says: two years of arrears cost the vote, written: {arrears_years: 2}, source: record, seen: text}
    - {article: decision of 2011, says: a base of a third state needs the consent of all, later: {2011: {votes: {foreign_base: unanimity}}}, source: record, seen: summary}
    - {article: Charter 10, says: members bring their laws closer together, out: "obliges to nothing that a run could show"}

  SIBERIA:
    - {article: seed, says: no force between members and no other alliance at all, written: {peace: true, other_alliances: none}, source: siberia, seen: text}
    - {article: seed, says: an attack on one is an attack on all, written: {ladder: [consultation, statement, mission, aid, peacekeepers, defence], in_case_of: {attack: defence, revolt: [consultation, statement, aid], otherwise: aid}, needs: request}, source: siberia, seen: text}
    - {article: seed, says: the chair goes round every year, written: {organs: {chair: {months: 12}}}, source: siberia, seen: text}
    - {article: seed, says: three ratifications bring it into force, written: {ratification: {months: 0.8, needed: 3}}, source: siberia, seen: summary}
    - {article: seed, says: joint exercises every year, elsewhere: "event: {hazard: 1, do: [exercise: {organisation: CSTO, host: it}], for: members(CSTO)}", source: siberia, seen: text}

  NATO:
    - {article: North Atlantic Treaty 1, says: disputes are settled by peaceful means, written: {peace: true}, source: nato, seen: no}
    - {article: North Atlantic Treaty 3, says: each keeps up its strength and all help each other to, elsewhere: "quantity interoperability, readiness of each state", source: nato, seen: no}
    - {article: North Atlantic Treaty 4, says: whoever feels threatened is consulted with, written: {ladder: [consultation, statement, mission, aid, force, defence], in_case_of: {otherwise: consultation}, articles: {consultation: North Atlantic Treaty 4}}, source: nato-secretary, seen: summary, answers: {pressure consultation: true, pressure aid: false}}
    - {article: North Atlantic Treaty 5, says: an armed attack on one is one on all, written: {in_case_of: {attack: defence, border: defence}, articles: {attack: North Atlantic Treaty 5}}, source: eu-42, seen: summary, answers: {attack defence: true, border defence: true}}
    - {article: North Atlantic Treaty 5, says: each helps as it thinks necessary, always: "a member decides on its own contingent"}
    - {article: North Atlantic Treaty 6, says: only attacks in Europe and North America and the sea between them count, elsewhere: "crisis: {on_land: false} (the Falklands)", source: nato, seen: text}
    - {article: North Atlantic Treaty 8, says: no commitment may run against the Treaty, written: {other_alliances: not_against_members}, source: nato, seen: text}
    - {article: North Atlantic Treaty 9, says: a council of all that can meet at any time, written: {days: 1, articles: {votes: North Atlantic Treaty 9}}, source: nato, seen: text}
    - {article: North Atlantic Treaty 10, says: all together may invite another European state, written: {open_to: europe, votes: {accession: unanimity}, articles: {accession: North Atlantic Treaty 10}}, source: nato, seen: text}
    - {article: North Atlantic Treaty 13, says: after twenty years a member may leave with a year's notice, later: {1969: {exit_months: 12}}, source: nato, seen: no}
    - {article: practice, says: a draft is adopted unless somebody breaks the silence in time, written: {votes: {default: silence}}, source: nato-silence, seen: summary}
    - {article: practice, says: the secretary general presides and may raise any subject, written: {organs: {secretary: {months: 48, may: [propose, statement, mediation]}}}, source: nato-secretary, seen: summary}
    - {article: practice since 1992, says: operations beyond members' land, later: {1992: {in_case_of: {abroad: force}}}, source: general, seen: no, answers: {abroad force: true}}

  RIO:
    - {article: Rio Treaty 3.1, says: an attack on an American state is one on all, written: {in_case_of: {attack: defence}}, source: rio-opening, seen: text}
    - {article: Rio Treaty 3.2, says: at the request of the state attacked each helps at once until the organ decides, written: {in_case_of: {attack: {may: defence, needs: request}}}, source: rio-opening, seen: text, answers: {attack defence: false, attack defence request: true}}
    - {article: Rio Treaty 6, says: threats that are no armed attack are considered too, written: {in_case_of: {otherwise: mediation}}, source: rio-french, seen: text, answers: {pressure mediation: true}}
    - {article: Rio Treaty 7, says: "members that fight are told to stop, and who refuses is held to be the aggressor", written: {in_case_of: {quarrel: mediation, breach: force}}, source: rio-french, seen: text, answers: {breach trade_ban: true}}
    - {article: Rio Treaty 8, says: "a list of measures, from recalled envoys over broken trade to armed force", written: {ladder: [consultation, mediation, envoys_recalled, travel_ban, trade_ban, force, defence]}, source: chapultepec, seen: summary}
    - {article: Rio Treaty 17, says: two thirds decide, written: {votes: {default: {rule: 2/3, quorum: 2/3, without: parties}}}, source: rio-french, seen: text}
    - {article: Rio Treaty 18, says: the parties to a dispute between members do not vote, written: {votes: {default: {without: parties}}}, source: rio, seen: text}
    - {article: Rio Treaty 19, says: as many must be present as the decision needs votes, written: {votes: {default: {quorum: 2/3}}}, source: rio, seen: text}
    - {article: Rio Treaty 20, says: all are bound but nobody must send troops, written: {votes: {use_of_force: {rule: 2/3, quorum: 2/3, without: parties, binds: willing}}}, source: rio, seen: text}
    - {article: Rio Treaty 22, says: in force when two thirds have ratified, written: {ratification: {months: 12, needed: 14}}, source: rio, seen: text}
    - {article: Rio Treaty 25, says: no end but a member may leave, written: {exit_months: 24}, source: rio, seen: summary}
    - {article: Democratic Charter 17 and 18, says: "a government at risk may ask for help, and visits need its consent", later: {2001: {ladder: [consultation, mediation, mission, envoys_recalled, travel_ban, trade_ban, suspension, force, defence], in_case_of: {revolt: {may: mission, needs: [request, consent]}}}}, source: democratic-charter, seen: summary, answers: {revolt mission request: false, revolt mission request consent: true}}
    - {article: Democratic Charter 20, says: "where the constitutional order is broken, any member or the secretary general may call the council", later: {2001: {organs: {secretary: {months: 60, may: [propose, mediation]}}}}, source: democratic-charter, seen: summary}
    - {article: Democratic Charter 21, says: "if diplomacy fails, two thirds suspend the government", later: {2001: {in_case_of: {coup: suspension}, votes: {suspension: 2/3}}}, source: democratic-charter, seen: no, answers: {coup suspension: true, coup force: false}}

  ECOWAS:
    - {article: Mechanism 8, says: "a Mediation and Security Council of nine, most of them elected for two years", written: {organs: {msc: {name: Mediation and Security Council, seats: 9, months: 24, always: [chair]}, chair: {months: 12}}}, source: mechanism-study, seen: summary}
    - {article: Mechanism 9, says: two thirds must be there and two thirds decide, written: {votes: {default: {rule: 2/3, quorum: 2/3, by: msc}}}, source: mechanism, seen: no}
    - {article: Mechanism 10, says: the small council authorises interventions, written: {votes: {use_of_force: {rule: 2/3, quorum: 2/3, by: msc}}, articles: {use_of_force: Mechanism 10}}, source: mechanism-study, seen: summary}
    - {article: Mechanism 21, says: standby units make up its force, written: {ladder: [consultation, statement, mediation, travel_ban, trade_ban, suspension, mission, force]}, source: mechanism, seen: no}
    - {article: Mechanism 25, says: "it applies to attacks, wars between members, wars within that threaten many, massive breaches of rights, and the fall of an elected government", written: {in_case_of: {attack: force, quarrel: force, revolt: force, coup: force, atrocities: force}, articles: {coup: Mechanism 25, atrocities: Mechanism 25}}, source: mechanism-study, seen: summary, answers: {coup force: true, revolt force: true, disaster force: false}}
    - {article: Mechanism 26, says: "heads of state, the small council, a member, the executive secretary or the UN may set it off", written: {organs: {secretary: {months: 48, may: [propose, mediation]}}}, source: mechanism, seen: no}
    - {article: Democracy Protocol 45, says: "sanctions in rising order, from refused support to suspension", written: {in_case_of: {breach: suspension}, articles: {sanctions: Democracy Protocol 45, suspension: Democracy Protocol 45}}, source: ecowas-45, seen: text, answers: {breach suspension: true, breach force: false}}
    - {article: Treaty of 1993 2, says: open to states of West Africa, written: {open_to: west-africa}, source: general, seen: no}
    - {article: Treaty of 1993 91, says: a year's notice, written: {exit_months: 12}, source: general, seen: no}
    - {article: Treaty of 1993 15, says: a court of the Community, written: {organs: {court: {may: [award]}}, ladder: [consultation, statement, mediation, award, travel_ban, trade_ban, suspension, mission, force]}, source: general, seen: no}

  AU:
    - {article: Constitutive Act 4(g), says: no member interferes in another, always: "a case that the charter does not name is nobody's business"}
    - {article: Constitutive Act 4(h), says: the Union may intervene against war crimes and genocide if the Assembly decides, written: {ladder: [consultation, statement, mediation, travel_ban, trade_ban, suspension, mission, peacekeepers, force], in_case_of: {atrocities: {may: force, by: members}}, articles: {atrocities: Constitutive Act 4(h)}}, source: au-4, seen: text, answers: {atrocities force: true}}
    - {article: Constitutive Act 4(j), says: a member may ask the Union to restore peace, written: {needs: request, in_case_of: {revolt: force, attack: force}}, source: au-4, seen: summary, answers: {revolt force: false, revolt force request: true}}
    - {article: Constitutive Act 7, says: "consensus, failing which two thirds; procedure by majority", written: {votes: {default: 2/3, procedure: majority}}, source: au-7, seen: summary}
    - {article: Constitutive Act 23, says: who does not carry out decisions may lose transport and trade links, written: {in_case_of: {breach: trade_ban}}, source: au, seen: no, answers: {breach suspension: false}}
    - {article: Constitutive Act 29, says: any African state; a simple majority admits it, written: {open_to: africa, votes: {accession: majority}}, source: au-7, seen: summary}
    - {article: Constitutive Act 30, says: governments that came by unconstitutional means take no part, written: {in_case_of: {coup: suspension}, articles: {coup: Constitutive Act 30}}, source: au-4, seen: summary, answers: {coup suspension: true, coup force: false}}
    - {article: Constitutive Act 31, says: a year's notice, written: {exit_months: 12}, source: au, seen: no}
    - {article: PSC Protocol 5, says: "fifteen seats, ten for two years and five for three", written: {organs: {psc: {name: Peace and Security Council, seats: 15, months: 24}}}, source: psc-seats, seen: summary}
    - {article: PSC Protocol 7, says: it imposes sanctions after a coup and sends peace missions, written: {votes: {use_of_force: {rule: 2/3, by: psc, without: parties}, sanctions: {rule: 2/3, by: psc, without: parties}, suspension: {rule: 2/3, by: psc}}}, source: psc, seen: no}
    - {article: PSC Protocol 8, says: a party to a conflict takes no part in deciding on it, written: {votes: {use_of_force: {without: parties}}}, source: psc, seen: no}
    - {article: PSC Protocol 10, says: the chairperson of the Commission raises matters and mediates, written: {organs: {secretary: {months: 48, may: [propose, mediation, statement]}}}, source: psc, seen: no}
    - {article: PSC Protocol 11, says: a panel of five wise people, written: {organs: {panel: {name: Panel of the Wise, may: [mediation]}}}, source: psc, seen: no}
    - {article: PSC Protocol 12, says: an early warning system, out: "all members see a crisis on the day it begins"}

  ARAB_LEAGUE:
    - {article: Pact 5, says: no force between members; the council settles quarrels without the parties, written: {peace: true, ladder: [consultation, statement, mediation, award, suspension, expulsion, defence], in_case_of: {quarrel: award}, votes: {procedure: {rule: majority, without: parties}}}, source: arab-pact-5, seen: text, answers: {quarrel award: true}}
    - {article: Pact 6, says: measures against an aggressor are decided by all without its vote, written: {in_case_of: {attack: defence}, votes: {use_of_force: {rule: unanimity, without: aggressor}}}, source: arab-pact-6, seen: text}
    - {article: Pact 7, says: what only a majority wants binds those who accept it, written: {votes: {default: {rule: majority, binds: willing}}}, source: arab-pact-6, seen: text}
    - {article: Pact 8, says: members respect each other's form of government, always: "no `coup` under in_case_of", answers: {coup statement: false}}
    - {article: Pact 18, says: a year's notice; a member that fails its duties may be excluded by all others, written: {exit_months: 12, in_case_of: {breach: expulsion}, votes: {suspension: unanimity}}, source: arab-pact, seen: no, answers: {breach expulsion: true}}
    - {article: Pact 1, says: every independent Arab state, written: {open_to: arab-states}, source: arab-pact, seen: text}
    - {article: Joint Defence Treaty 2, says: aggression against one is aggression against all, later: {1952: {articles: {attack: Joint Defence Treaty 2}}}, source: arab-defence, seen: text, answers: {attack defence: true}}
    - {article: Joint Defence Treaty 6, says: a Joint Defence Council decides by two thirds and binds all, later: {1952: {votes: {use_of_force: {rule: 2/3, without: aggressor}}}}, source: arab-defence, seen: no}
    - {article: Joint Defence Treaty 12, says: ten years and on until somebody leaves, later: {1952: {term: {years: 10, renewed_by: itself}}}, source: arab-defence, seen: no}
    - {article: practice of 2011, says: Syria's government loses its seat for violence against its people, later: {2011: {in_case_of: {atrocities: suspension}}}, source: general, seen: no, answers: {atrocities suspension: true}}

  WARSAW_PACT:
    - {article: Treaty 1, says: no force in relations with others, written: {peace: true}, source: warsaw, seen: text}
    - {article: Treaty 3, says: members consult when one is threatened, written: {ladder: [consultation, statement, force, defence], in_case_of: {otherwise: statement}}, source: warsaw-summary, seen: summary}
    - {article: Treaty 4, says: an attack in Europe brings immediate help by every means, written: {in_case_of: {attack: defence}, articles: {attack: Treaty 4}}, source: warsaw-summary, seen: summary, answers: {attack defence: true}}
    - {article: Treaty 5, says: a joint command, elsewhere: "leading: SUN; quantity interoperability", source: warsaw, seen: no}
    - {article: Treaty 6, says: a Political Consultative Committee of all, written: {votes: {default: consensus}, organs: {chair: {months: 12}}}, source: warsaw-summary, seen: summary}
    - {article: Treaty 7, says: no coalition with contrary aims, written: {other_alliances: not_against_members}, source: warsaw, seen: no}
    - {article: Treaty 8, says: no interference in each other's affairs, always: "no `coup` under in_case_of", answers: {coup force: false}}
    - {article: Treaty 9, says: open whatever the order of a state if all agree, written: {open_to: everyone, votes: {accession: unanimity}}, source: warsaw-summary, seen: summary}
    - {article: Treaty 11, says: twenty years and ten more, written: {term: {years: 20, renewed_by: itself}}, source: warsaw-summary, seen: summary}
    - {article: practice of 1968, says: where the socialist order is in danger the others step in; Moscow decides, later: {1968: {in_case_of: {coup: force}, votes: {use_of_force: {rule: leader, binds: willing}}}}, source: general, seen: no, answers: {coup force: true}}

  ANZUS:
    - {article: Treaty III, says: a member that feels threatened in the Pacific is consulted with, written: {ladder: [consultation, statement, aid, defence], in_case_of: {otherwise: consultation}}, source: anzus, seen: summary}
    - {article: Treaty IV, says: "each acts against an attack, in its constitutional way", written: {in_case_of: {attack: defence}, votes: {use_of_force: {rule: consensus, binds: willing}}, articles: {attack: ANZUS Treaty IV}}, source: anzus-4, seen: text, answers: {attack defence: true}}
    - {article: Treaty VII, says: a council of foreign ministers, written: {votes: {default: consensus}}, source: anzus, seen: no}
    - {article: Treaty X, says: no end; a year's notice, written: {exit_months: 12}, source: anzus, seen: no}
    - {article: 1986, says: the United States suspends its duties to New Zealand alone, out: "a seat is suspended towards all; a duty between two would need a law for each pair", source: anzus-history, seen: summary}

  SCO:
    - {article: Charter 2, says: directed against no state and no alliance, written: {peace: true, other_alliances: free}, source: sco, seen: no}
    - {article: Charter 10, says: a standing body against terrorism, written: {ladder: [consultation, statement, mission, suspension, expulsion], in_case_of: {terror: mission, otherwise: statement}}, source: sco, seen: no, answers: {terror mission: true, attack mission: false, attack defence: false}}
    - {article: Charter 11, says: an executive secretary in the order of the Russian alphabet, written: {organs: {secretary: {months: 36}}}, source: sco, seen: no}
    - {article: Charter 13, says: who breaks its duties is suspended and then expelled, written: {in_case_of: {breach: expulsion}, open_to: asia}, source: sco-summary, seen: summary, answers: {breach expulsion: true}}
    - {article: Charter 14, says: observers and dialogue partners, written: {friends: {observer: statement, partner: statement}}, source: sco, seen: no}
    - {article: Charter 16, says: adopted if nobody objects, written: {votes: {default: consensus}}, source: sco-summary, seen: summary}
    - {article: Charter 16, says: the member concerned has no say in its own expulsion, always: "the accused has no vote on a measure against it", source: sco-summary, seen: summary}
    - {article: Charter 16, says: who is not interested in a project stays out of it, written: {votes: {aid: {rule: consensus, binds: willing}}}, source: sco, seen: no}

  EU:
    - {article: EU Treaty 42.7, says: armed aggression on its land obliges the others to help by all means, written: {ladder: [consultation, statement, mission, aid, travel_ban, arms_ban, trade_ban, suspension, defence], in_case_of: {attack: defence, otherwise: statement}, needs: request, articles: {attack: EU Treaty 42.7}}, source: eu-42, seen: text, answers: {attack defence request: true}}
    - {article: EU Treaty 42.7, says: neutral members stay neutral, written: {votes: {use_of_force: {rule: consensus, binds: willing}}}, source: eu-42, seen: text}
    - {article: EU Treaty 31, says: who abstains with a declaration is not bound, written: {votes: {sanctions: {rule: consensus, binds: willing}}}, source: eu-31, seen: text}
    - {article: EU Treaty 7, says: a lasting breach of common values costs voting rights if all others agree, written: {in_case_of: {breach: suspension, coup: suspension}, votes: {suspension: unanimity}, articles: {breach: EU Treaty 7}}, source: eu-7, seen: text, answers: {breach suspension: true}}
    - {article: EU Functioning Treaty 222, says: solidarity after terror and disaster, written: {in_case_of: {terror: aid, disaster: aid}, articles: {terror: EU Functioning Treaty 222, disaster: EU Functioning Treaty 222}}, source: eu-222, seen: summary, answers: {disaster aid request: true}}
    - {article: EU Treaty 49, says: any European state that shares the values; all must agree, written: {open_to: europe, votes: {accession: unanimity}}, source: general, seen: no}
    - {article: EU Treaty 50, says: two years to leave, written: {exit_months: 24}, source: general, seen: no}

  DELIAN_LEAGUE:
    - {article: synod at Delos, says: allies meet and each has one vote, written: {votes: {default: majority}, ladder: [consultation, trade_ban, force, defence]}, source: delos, seen: summary}
    - {article: oath, says: war on Persia together, written: {in_case_of: {attack: defence, abroad: force}}, source: delos-tribute, seen: summary, answers: {abroad force: true}}
    - {article: command, says: Athens leads, written: {organs: {chair: {held_by: ATH, may: [propose]}}}, source: delos-tribute, seen: summary}
    - {article: assessment, says: each gives ships or money, elsewhere: "members: {NAX: {dues_share: 0.02}}", source: delos-tribute, seen: summary}
    - {article: oath for ever, says: nobody may leave and who tries is forced back, written: {in_case_of: {breach: force}}, source: delos, seen: summary, answers: {breach force: true}}
    - {article: from about 454 BC, says: Athens decides alone, later: {'-454': {votes: {default: leader}}}, source: general, seen: no}

  CONCERT:
    - {article: Quadruple Alliance VI, says: the great powers meet from time to time, written: {session_month: 10, ladder: [consultation, statement, mediation, suspension, force], in_case_of: {otherwise: mediation}}, source: concert, seen: text}
    - {article: practice, says: nothing without the five great powers, written: {votes: {default: {rule: consensus, veto: great_powers}}}, source: general, seen: no}
    - {article: Troppau 1820, says: a state changed by revolt leaves the alliance until it is brought back by peaceful or other means, later: {1820: {in_case_of: {coup: force}, articles: {coup: Protocol of Troppau}}}, source: troppau, seen: text, answers: {coup suspension: true, coup force: true}}
    - {article: Britain's dissent of 1820, says: London takes no part in it, later: {1820: {votes: {use_of_force: {rule: majority, binds: willing}}}}, source: general, seen: no}
