# yaml-language-server: $schema=../scenario.schema.json
# Power taken by soldiers. That they try is a fact, where the country is weak enough; what the others say to it is not. Nobody has
# to ask
# and no event proposes: since 1999 the council hears of a coup by itself, before that it is nobody's business.

templates:
  coup:
    if: "stability(it) < hold"
    crisis: {kind: coup, target: it, intensity: {value: 0.25, range: [0.15, 0.35]}, clarity: 0.9,
             external: 0.0, until: over, ends: held}
    do: [leader: {state: it, how: ousted, stability: -0.06, regime: ruling, born: birth, name: english}]
    source: "alliances.yaml, the coup of that state and year"
  back:
    if: "status(it, ECOWAS) == 'suspended'"
    presumes: "recorded_leader(it) and on_course(it)"
    plain_title: "{it} takes its seat in the Community again"
    do: [return: {organisation: ECOWAS, state: it}, shift: {stability: it, by: 0.08}]
    source: "background"

events:
  mali-1991:
    like: coup
    with:
      it: MLI
      hold: 0.6
      over: 1991-04-25
      ruling: military
      birth: 1948
      english: Amadou Toumani Touré
      russian: Амаду Тумани Туре
    at: 1991-03-26
    title: "A colonel arrests the president of Mali, and means to give power back"
    narrative: "a colonel arrested the president of Mali and promised elections"
    source: background
  freetown-1992:
    like: coup
    with:
      it: SLE
      hold: 0.6
      over: 1992-05-28
      ruling: military
      birth: 1967
      english: Valentine Strasser
      russian: Валентин Страссер
    at: 1992-04-29
    title: "Captains come to Freetown to ask for their pay, and stay"
    narrative: "unpaid captains seized power in Sierra Leone"
  nigeria-1993:
    like: coup
    with: {it: NGA, hold: 0.7, over: 1993-12-16, ruling: military, birth: 1943, english: Sani Abacha, russian: Сани Абача}
    at: 1993-11-17
    title: "A general ends what was left of Nigeria's election"
    narrative: "a general seized power in Nigeria after an annulled election"
  gambia-1994:
    like: coup
    with: {it: GMB, hold: 0.7, over: 1994-08-21, ruling: personal, birth: 1965, english: Yahya Jammeh, russian: Яйя Джамме}
    at: 1994-07-22
    title: "Lieutenants take Banjul; the president leaves on an American ship"
    narrative: "lieutenants seized power in the Gambia"
  niger-1996:
    like: coup
    with:
      it: NER
      hold: 0.6
      over: 1996-02-26
      ruling: military
      birth: 1949
      english: Ibrahim Baré Maïnassara
      russian: Ибрагим Баре Маинассара
    at: 1996-01-27
    title: "A colonel settles the quarrel of two politicians in Niamey"
    narrative: "a colonel seized power in Niger"
  niger-1999:
    like: coup
    with:
      it: NER
      hold: 0.6
      over: 1999-05-09
      ruling: military
      birth: 1946
      english: Daouda Malam Wanké
      russian: Дауда Малам Ванке
    at: 1999-04-09
    title: "The president of Niger is shot by his guard at the airport"
    narrative: "Niger's president was shot by his own guard"
  abidjan-1999:
    like: coup
    with: {it: CIV, hold: 0.7, over: 2000-01-23, ruling: military, birth: 1941, english: Robert Guéï, russian: Робер Геи}
    at: 1999-12-24
    title: "Father Christmas in uniform: the first coup of Côte d'Ivoire"
    narrative: "Côte d'Ivoire had its first coup"
  abidjan-1999-back:
    like: back
    with: {it: CIV}
    at: 2000-10-26
    title: "An elected president in Abidjan, more or less"
    in_article: false
  bissau-2003:
    like: coup
    with:
      it: GNB
      hold: 0.6
      over: 2003-10-13
      ruling: military
      birth: 1947
      english: Veríssimo Correia Seabra
      russian: Вериссиму Коррея Сеабра
    at: 2003-09-14
    title: "The army of Bissau retires a president who had stopped paying it"
    narrative: "the army of Guinea-Bissau deposed a president who had stopped paying it"
  bissau-2003-back: {like: back, with: {it: GNB}, at: 2004-05-12, title: "An elected government in Bissau", in_article: false}
  togo-2005:
    like: coup
    with:
      it: TGO
      hold: 0.75
      over: 2005-02-25
      ruling: personal
      birth: 1966
      english: Faure Gnassingbé
      russian: Фор Гнассингбе
    at: 2005-02-05
    title: "Eyadéma is dead, and his son is president by nightfall"
    narrative: "Togo's president died, and the army installed his son"
    presumes: "recorded_leader(TGO)"
    plain_title: "The army of Togo installs a president by nightfall"
    source: background
  togo-2005-back: {like: back, with: {it: TGO}, at: 2005-05-04, title: "The son steps down, stands, and wins", in_article: false}
  guinea-2008:
    like: coup
    with:
      it: GIN
      hold: 0.6
      over: 2009-01-22
      ruling: military
      birth: 1964
      english: Moussa Dadis Camara
      russian: Мусса Дадис Камара
    at: 2008-12-23
    title: "Conté is dead; a captain in sunglasses governs Guinea"
    narrative: "a captain seized power in Guinea on the death of its president"
    presumes: "recorded_leader(GIN)"
    plain_title: "A captain in sunglasses governs Guinea"
    source: background
  conakry-stadium:
    title: "Soldiers close the gates of a stadium in Conakry"
    narrative: "Guinean soldiers massacred protesters in a stadium in Conakry"
    at: 2009-09-28
    if: "fired(guinea-2008)"
    crisis:
      kind: atrocities
      target: GIN
      intensity: 0.5
      clarity: 0.8
      external: 0.0
      until: 2010-01-15
      ends: settled
      places:
        dixinn: {kind: city, name: "Dixinn stadium", at: [-13.67, 9.55], status: contested, people: 0.3, inhabitants: 50000}
        ratoma: {kind: city, name: Ratoma, at: [-13.64, 9.6], people: 0.3}
        alpha-yaya: {kind: barracks, name: "Camp Alpha Yaya", at: [-13.62, 9.59], cover: 1.8, kept: true}
        kaloum: {kind: government_quarter, name: Kaloum, at: [-13.71, 9.51], people: 0.3, kept: true}
    source: "alliances.yaml guinea_2009; places from general knowledge"
  guinea-2008-back: {like: back, with: {it: GIN}, at: 2010-12-21, title: "An elected president in Conakry", in_article: false}
  niger-2010:
    like: coup
    with: {it: NER, hold: 0.65, over: 2010-03-20, ruling: military, birth: 1965, english: Salou Djibo, russian: Салу Джибо}
    at: 2010-02-18
    title: "Soldiers oust a president who had abolished the end of his term"
    narrative: "soldiers in Niger ousted a president who had abolished his term limit"
    source: background
  niger-2010-back: {like: back, with: {it: NER}, at: 2011-04-07, title: "An elected president in Niamey", in_article: false}
  mali-2012:
    like: coup
    with: {it: MLI, hold: 0.65, over: 2012-04-12, ruling: military, birth: 1972, english: Amadou Sanogo, russian: Амаду Саного}
    at: 2012-03-22
    title: "A captain takes Bamako a month before the election"
    narrative: "a captain seized power in Mali a month before an election"
  mali-2012-borders:
    title: "The neighbours close their borders to Mali"
    in_article: false
    after: mali-2012
    delay: 11
    do: [propose: {organisation: ECOWAS, by: CIV, measure: trade_ban, about: MLI}]
    source: "alliances.yaml mali_2012_coup: sanctions after 11 days"
  mali-2012-back:
    like: back
    with: {it: MLI}
    at: 2012-04-13
    title: "Bamako hands over to a civilian, and the chair is warm again"
    narrative: "Mali's junta handed power to a civilian"
  bissau-2012:
    like: coup
    with:
      it: GNB
      hold: 0.6
      over: 2012-05-11
      ruling: military
      birth: 1947
      english: Mamadu Ture Kuruma
      russian: Мамаду Туре Курума
    at: 2012-04-12
    title: "Between two rounds of an election the army takes Bissau"
    narrative: "the army seized Guinea-Bissau between two rounds of an election"
  bissau-2012-back: {like: back, with: {it: GNB}, at: 2014-06-23, title: "An elected president in Bissau", in_article: false}
  burkina-2015:
    title: "The palace guard arrests the government of Burkina Faso"
    narrative: "the presidential guard arrested the government of Burkina Faso"
    at: 2015-09-16
    if: "stability(BFA) < 0.65"
    crisis: {kind: coup, target: BFA, intensity: 0.35, clarity: 0.9, external: 0.0, until: 2015-09-23, ends: government_fallen}
    source: "alliances.yaml burkina_2015: mediators came within two days, and the rest of the army within a week"
  burkina-2015-back:
    like: back
    with: {it: BFA}
    at: 2015-09-24
    title: "The guard of Ouagadougou gives up, and is dissolved"
    in_article: false
  mali-2020:
    like: coup
    with: {it: MLI, hold: 0.6, over: 2020-09-17, ruling: military, birth: 1983, english: Assimi Goïta, russian: Ассими Гоита}
    at: 2020-08-18
    title: "Colonels take Bamako"
    narrative: "colonels seized power in Mali"
    do: [{set: {flag: soldiers-in-bamako, to: true}}]
  mali-2020-back:
    like: back
    with: {it: MLI}
    at: 2020-10-06
    title: "The colonels find a civilian; sanctions end"
    in_article: false
  mali-2021:
    like: coup
    with: {it: MLI, hold: 0.6, over: 2021-06-23, ruling: military, birth: 1983, english: Assimi Goïta, russian: Ассими Гоита}
    at: 2021-05-24
    title: "The colonels lose their civilian"
    narrative: "Mali's colonels deposed the civilian whom they had installed"
    source: background
    do: [{set: {flag: soldiers-in-bamako, to: true}}]
  mali-2022-borders:
    title: "Bamako wants five years more, and the neighbours close the borders"
    in_article: false
    at: 2022-01-09
    if: "flag(soldiers-in-bamako) and member(NGA, ECOWAS)"
    do: [propose: {organisation: ECOWAS, by: NGA, measure: trade_ban, about: MLI}]
    source: "background: lifted on 3 July 2022"
  guinea-2021:
    like: coup
    with:
      it: GIN
      hold: 0.65
      over: 2021-10-05
      ruling: military
      birth: 1980
      english: Mamady Doumbouya
      russian: Мамади Думбуя
    at: 2021-09-05
    title: "The president of Guinea is filmed on a sofa, barefoot, between his special forces"
    narrative: "special forces overthrew the president of Guinea"
  burkina-2022:
    like: coup
    with:
      it: BFA
      hold: 0.6
      over: 2022-02-22
      ruling: military
      birth: 1981
      english: Paul-Henri Damiba
      russian: Поль-Анри Дамиба
    at: 2022-01-23
    title: "Soldiers take Ouagadougou"
    narrative: "soldiers seized power in Burkina Faso"
    do: [{set: {flag: soldiers-in-ouagadougou, to: true}}]
  burkina-2022-again:
    like: coup
    with: {it: BFA, hold: 0.6, over: 2022-10-30, ruling: military, birth: 1988, english: Ibrahim Traoré, russian: Ибрагим Траоре}
    at: 2022-09-30
    title: "Younger soldiers take Ouagadougou from the soldiers"
    narrative: "younger officers overthrew the junta of Burkina Faso"
    do: [{set: {flag: soldiers-in-ouagadougou, to: true}}]
