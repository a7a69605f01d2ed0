# yaml-language-server: $schema=../scenario.schema.json
# Siberia at home: the Politburo, Manchuria, the Aleutians and the succession. The claims of Imperial China and of Australia and
# New Zealand are from the wiki; the wars, the Politburo's arithmetic and all numbers are invented.

templates:
  manchuria:
    after: manchuria
    delay: 45
    once: false
    crisis:
      kind: aggression
      target: SIB
      aggressor: IMC
      aim: land
      intensity: 0.7
      external: 1.0
      clarity: 0.9
      treaty_territory: covered
      men: 70000
      troops: regulars
      cause: 0.6
      holders: 40000
      fire: 0.8
      places:
        songhua: {kind: crossing, name: {en: "The Songhua bridges", ru: "Мосты через Сунгари"}, at: [126.0, 45.5], status: contested}
        daqing: {kind: pipeline, name: {en: "The Daqing oilfield", ru: "Промыслы Дацина"}, at: [125.0, 46.6], worth: 0.3, behind: songhua}
        qiqihar: {kind: city, name: {en: "Qiqihar", ru: "Цицикар"}, at: [123.9, 47.35], behind: songhua}

events:

  plenum-bill:
    title: {en: "The November plenum counts the oil given away", ru: "Ноябрьский пленум подсчитывает подаренную нефть"}
    when: "month == 11 and supply(cuba-oil) + supply(nicaragua-oil) + supply(dominican-oil) > 2 and not flag(economic-union)"
    once: false
    do: [{shift: {variable: politburo, by: -2}}]
  plenum-savings:
    title: {en: "The November plenum welcomes the smaller oil bill", ru: "Ноябрьский пленум доволен экономией на нефти"}
    when: "month == 11 and supply(cuba-oil) + supply(nicaragua-oil) + supply(dominican-oil) <= 2 and variable(politburo) < 50"
    once: false
    do: [{shift: {variable: politburo, by: 3}}]
  zinc-coffins:
    title: {en: "Zinc coffins are unloaded at night in Sovetskaya Gavan", ru: "В Советской Гавани ночью выгружают цинковые гробы"}
    when: "soldiers_lost(SIB) > 60 and troops_abroad(SIB) > 0 and not fired(manchuria)"
    do: [{shift: {variable: politburo, by: -6}}, {shift: {opinion: [SIB, CSTO], by: -0.08}}]
  ally-lost:
    title: {en: "The Politburo asks who lost an ally", ru: "Политбюро спрашивает, кто потерял союзника"}
    on: {what: member_left, organisation: CSTO}
    requires: "member(SIB, CSTO) and not flag(subsidies-ended)"
    once: false
    do: [{shift: {variable: politburo, by: -6}}]
  politburo-votes:
    title: {en: "The Politburo votes the leader out", ru: "Политбюро снимает руководителя"}
    when: "variable(politburo) < 30 and (leader_days(SIB) > 120 or year <= 2010)"
    once: false
    do: [{leader_exit: {state: SIB, how: ousted, stability: -0.05, vacancy: 30}}, {set: {variable: politburo, to: 50}}, {shift: {opinion: [SIB, CSTO], by: -0.2}}]
  predecessor-blamed:
    title: {en: "The Politburo puts the blame on the former leader", ru: "Политбюро возлагает вину на прежнего руководителя"}
    when: "variable(politburo) < 30 and leader_days(SIB) <= 120 and year > 2010"
    once: false
    do: [{set: {variable: politburo, to: 50}}]

  manchuria:
    title: {en: "Imperial China masses troops on the Songhua", ru: "Императорский Китай стягивает войска к Сунгари"}
    hazard: {per_year: 0.024, if: "year >= 2012 and not flag(manchuria-lost) and not flag(chinese-pact) and not at_war(IMC, SIB)", times: "1 + 4 * variable(china-emboldened) + 3 * variable(brigades-overseas) + troops_abroad(SIB) / 1500 + max(0, 45 - variable(politburo)) / 8"}
    do:
      - choice:
          state: SIB
          title: {en: "The Songhua will freeze", ru: "Сунгари скоро встанет"}
          text: {en: "Seventy thousand imperial troops face little more than half as many. The railway cannot feed a front, but three convoys on the Amur could. Those are the convoys that light the Caribbean.", ru: "Против семидесяти тысяч императорских солдат у вас почти вдвое меньше. Железная дорога фронт не прокормит, а три конвоя на Амуре смогут. Это те самые конвои, что дают свет Карибам."}
          days: 14
          options:
            recall: {title: {en: "Recall three convoys", ru: "Отозвать три конвоя"}, text: {en: "35,000 more men at the front. The allies go short.", ru: "Ещё 35 000 человек на фронте. Союзники без нефти."}, weight: "2.5 - opinion(SIB, CSTO)", do: [{set: {flag: convoys-recalled, to: true}}, {shift: {variable: politburo, by: 5}}]}
            invoke: {title: {en: "Call on the allies", ru: "Позвать союзников"}, text: {en: "Each refusal costs 10 in the Politburo.", ru: "Каждый отказ стоит 10 очков в Политбюро."}, condition: "not flag(americas-only) and member(SIB, CSTO)", weight: "2 * credibility(CSTO)", do: [{set: {flag: allies-called, to: true}}, {shift: {opinion: [DOM, CSTO], by: -0.05}}, {shift: {opinion: [NIC, CSTO], by: -0.05}}]}
            stand: {title: {en: "Fight with what is there", ru: "Драться тем, что есть"}, weight: "readiness(SIB)", do: [{shift: {credibility: CSTO, by: 0.03}}]}
            withdraw: {title: {en: "Give up Manchuria", ru: "Оставить Маньчжурию"}, weight: "engaged(SIB) + 0.1", do: [{set: {flag: manchuria-lost, to: true}}]}
  manchurian-war:
    like: manchuria
    with: {covered: true}
    title: {en: "Imperial China crosses the Songhua", ru: "Императорский Китай переходит Сунгари"}
    requires: "not flag(manchuria-lost) and not flag(americas-only)"
  manchurian-war-alone:
    like: manchuria
    with: {covered: false}
    title: {en: "Imperial China crosses the Songhua, where the treaty does not apply", ru: "Императорский Китай переходит Сунгари, где договор не действует"}
    requires: "not flag(manchuria-lost) and flag(americas-only)"
  amur-convoys:
    title: {en: "The recalled convoys bring three divisions up the Amur", ru: "Отозванные конвои везут по Амуру три дивизии"}
    on: {what: crisis_opened, state: SIB, other: IMC}
    requires: "flag(convoys-recalled)"
    do: [{enlist: {of: manchurian-war, men: 35000}}, {enlist: {of: manchurian-war-alone, men: 35000}}]
  songhua-line:
    title: {en: "The settlers of the Songhua line man their bunkers", ru: "Поселенцы Сунгарийской линии занимают доты"}
    on: {what: crisis_opened, state: SIB, other: IMC}
    requires: "flag(songhua-fortified)"
    do: [{enlist: {of: manchurian-war, men: 15000}}, {enlist: {of: manchurian-war-alone, men: 15000}}]
  defence-invoked:
    title: {en: "Siberia invokes collective defence", ru: "Сибирь требует коллективной обороны"}
    on: {what: appeal_made, state: SIB, crisis: manchurian-war}
    requires: "flag(allies-called) and member(SIB, CSTO)"
    do: [propose: {organisation: CSTO, by: SIB, measure: defence, crisis: manchurian-war}]
  ally-refuses:
    title: {en: "The Politburo notes an ally that will not come", ru: "Политбюро отмечает союзника, который не придёт"}
    on: {what: contribution_refused, other: SIB}
    requires: "flag(allies-called)"
    once: false
    do: [{shift: {variable: politburo, by: -10}}, {shift: {opinion: [SIB, CSTO], by: -0.1}}]
  council-refuses:
    title: {en: "The Politburo notes that no ally will come", ru: "Политбюро отмечает, что союзники не придут"}
    after: defence-invoked
    delay: 14
    requires: "crisis_open(manchurian-war) and granted(manchurian-war) < 'peacekeepers'"
    do: [{shift: {variable: politburo, by: -10}}, {shift: {opinion: [SIB, CSTO], by: -0.2}}]
  convoys-released:
    title: {en: "The Amur convoys return to the ocean", ru: "Амурские конвои возвращаются в океан"}
    when: "flag(convoys-recalled) and days_since(manchuria) > 180 and not at_war(IMC, SIB)"
    do: [{set: {flag: convoys-recalled, to: false}}]
  manchuria-falls:
    title: {en: "The Siberian army falls back across the Amur", ru: "Сибирская армия отходит за Амур"}
    on: {what: territory_lost, state: SIB, other: IMC}
    do: [{set: {flag: manchuria-lost, to: true}}]
  manchuria-mourned:
    title: {en: "The imperial flag flies over northern Manchuria", ru: "Над Северной Маньчжурией поднят императорский флаг"}
    when: "flag(manchuria-lost)"
    do: [{shift: {variable: politburo, by: -30}}, {shift: {credibility: CSTO, by: -0.1}}, {shift: {opinion: [SIB, CSTO], by: -0.15}}, {cede: {piece: MANCHURIA, to: IMC}}, {settle: {between: [IMC, SIB]}}]
  songhua-armistice:
    title: {en: "An armistice leaves imperial troops north of the Songhua", ru: "По перемирию императорские войска остаются севернее Сунгари"}
    on: {what: line_frozen, state: SIB, other: IMC}
    do: [{shift: {variable: politburo, by: -8}}]
  manchuria-held:
    title: {en: "Krasnoyarsk salutes the defenders of the Songhua", ru: "Красноярск салютует защитникам Сунгари"}
    on: {what: government_held, state: SIB, other: IMC}
    do: [{shift: {variable: politburo, by: 10}}]

  bering:
    title: {en: "Australian frigates anchor off Attu", ru: "Австралийские фрегаты встают на якорь у Атту"}
    hazard: {per_year: 0.3, if: "year >= 2012 and not flag(aleutians-given) and (at_war(IMC, SIB) or flag(canal-closed) or troops_abroad(SIB) > 1000)"}
    do:
      - choice:
          state: SIB
          title: {en: "Frigates off Attu", ru: "Фрегаты у Атту"}
          text: {en: "Australia and New Zealand speak for Alaska, and Alaska wants the western Aleutians back. They have come while your ships are busy. On Attu you have four hundred men and a weather station.", ru: "Австралия и Новая Зеландия говорят от имени Аляски, а Аляска хочет вернуть западные Алеуты. Они пришли, пока ваши суда заняты. На Атту у вас четыреста человек и метеостанция."}
          options:
            stand: {title: {en: "Order the garrison to hold", ru: "Приказать гарнизону стоять"}, text: {en: "They may land, and that is war.", ru: "Они могут высадиться, и тогда война."}, weight: "(90 - variable(politburo)) / 20", do: [{shift: {variable: politburo, by: 4}}, {shift: {affinity: [SIB, ANZ], by: -0.1}}]}
            yield: {title: {en: "Evacuate the islands", ru: "Эвакуировать острова"}, weight: "0.5 + 2 * engaged(SIB)", do: [{set: {flag: aleutians-given, to: true}}, {shift: {variable: politburo, by: -15}}, {settle: {between: [SIB, ANZ]}}]}
  bering-landing:
    title: {en: "Australian marines land on Attu", ru: "Австралийская морская пехота высаживается на Атту"}
    after: bering
    delay: 21
    requires: "chosen(bering) == 'stand' and (at_war(IMC, SIB) or lift_wanted(SIB) > lift(SIB))"
    crisis: {kind: border_clash, target: SIB, aggressor: ANZ, intensity: 0.55, external: 1.0, clarity: 0.8, delimited: false, men: 900, holders: 400, places: {attu: {kind: port, name: {en: "Attu", ru: "Атту"}, at: [173.2, 52.85], people: 0}}}
    do: [{set: {flag: bloc-war, to: true}}]
  frigates-leave:
    title: {en: "The frigates leave Attu", ru: "Фрегаты уходят от Атту"}
    after: bering
    delay: 28
    requires: "chosen(bering) == 'stand' and not fired(bering-landing)"
    do: [{shift: {credibility: CSTO, by: 0.03}}]

  succession:
    title: {en: "Siberia decides what the alliance is worth", ru: "Сибирь решает, чего стоит союз"}
    when: "member(SIB, CSTO) and not at_war(IMC, SIB) and (year >= 2017 or fired(politburo-votes) and year >= 2013 and days_since(politburo-votes) > 40)"
    do:
      - choice:
          state: SIB
          title: {en: "The next five-year plan", ru: "Следующая пятилетка"}
          text: {en: "The ships were built before the war and will not last another plan. The younger secretaries have never seen a palm tree and ask what Siberia gets for its oil. The congress wants an answer.", ru: "Суда построены до войны и ещё одной пятилетки не выдержат. Молодые секретари не видели пальм и спрашивают, что Сибирь получает за свою нефть. Съезд ждёт ответа."}
          days: 21
          options:
            union:
              title: {en: "Propose an economic union", ru: "Предложить экономический союз"}
              text: {en: "Allies pay for two convoys and get majority votes.", ru: "Союзники оплатят два конвоя и получат голосование."}
              condition: "members(CSTO) >= 3"
              weight: "max(0, 0.3 * variable(common-plans) + 0.3 * (members(CSTO) - 2))"
              do: [{propose_amendment: {organisation: CSTO, by: SIB, set: {votes: {aid: majority}}}}]
            aleutians: {title: {en: "Trade the Aleutians for ships", ru: "Обменять Алеуты на суда"}, text: {en: "Two convoys from Australia.", ru: "Два конвоя от Австралии."}, condition: "not flag(aleutians-given) and not fired(bering-landing)", weight: "max(0, variable(politburo) - 45) / 15", do: [{set: {flag: aleutians-given, to: true}}, {shift: {lift: SIB, by: 2}}, {shift: {variable: politburo, by: -20}}, {shift: {affinity: [SIB, ANZ], by: 0.4, lasting: true}}, {settle: {between: [SIB, ANZ]}}]}
            carry-on: {title: {en: "Patch the old ships", ru: "Латать старые суда"}, text: {en: "One convoy goes for scrap.", ru: "Один конвой пойдёт на слом."}, weight: "opinion(SIB, CSTO) + 0.3 * lift_free(SIB)", do: [{shift: {lift: SIB, by: -1}}]}
            retrench: {title: {en: "End the subsidies", ru: "Прекратить субсидии"}, text: {en: "The oil stops, and every member reconsiders.", ru: "Нефти не будет, и каждый решит, оставаться ли."}, weight: "max(0.1, (62 - variable(politburo)) / 18)", do: [{set: {flag: subsidies-ended, to: true}}, {shift: {variable: politburo, by: 20}}]}
  economic-union:
    title: {en: "The economic union lays down its first ships", ru: "Экономический союз закладывает первые суда"}
    when: "chosen(succession) == 'union' and by_ballot(CSTO, aid)"
    do: [{set: {flag: economic-union, to: true}}, {shift: {lift: SIB, by: 2}}, {shift: {variable: politburo, by: 8}}, {shift: {cohesion: CSTO, by: 0.1}}, {shift: {dependence: [DOM, SIB], by: 0.1, lasting: true}}, {shift: {opinion: [DOM, CSTO], by: 0.1}}, {shift: {opinion: [CUB, CSTO], by: 0.1}}, {shift: {opinion: [NIC, CSTO], by: 0.1}}]
  last-tanker:
    title: {en: "The last subsidised tanker leaves Sovetskaya Gavan", ru: "Из Советской Гавани уходит последний льготный танкер"}
    when: "flag(subsidies-ended)"
    do:
      - {set: {supply: cuba-oil, to: 0}}
      - {set: {supply: nicaragua-oil, to: 0}}
      - {set: {supply: dominican-oil, to: 0}}
      - {set: {flag: sugar-convoy, to: false}}
      - {set: {flag: siberian-command, to: false}}
      - {set: {variable: brigades-overseas, to: 0}}
      - base: {base: garrison-rivas, state: close}
      - base: {base: advisers-cuba, state: close}
      - base: {base: advisers-dominican, state: close}
      - base: {base: advisers-nicaragua, state: close}
      - {shift: {dependence: [CUB, SIB], by: -0.45, lasting: true}}
      - {shift: {dependence: [NIC, SIB], by: -0.45, lasting: true}}
      - {shift: {dependence: [DOM, SIB], by: -0.3, lasting: true}}
      - {shift: {grievance_with: [CUB, CSTO], by: 0.35}}
      - {shift: {grievance_with: [NIC, CSTO], by: 0.35}}
      - {shift: {grievance_with: [DOM, CSTO], by: 0.35}}
      - {shift: {credibility: CSTO, by: -0.2}}
  caribbean-question:
    title: {en: "Cuba calls the Caribbean members to Nueva Gerona", ru: "Куба созывает карибских участников в Нуэва-Херону"}
    after: last-tanker
    delay: 30
    requires: "flag(cuban-command) and member(CUB, CSTO) and member(SIB, CSTO) and members(CSTO) >= 3"
    do:
      - choice:
          state: CUB
          title: {en: "An alliance without Siberia", ru: "Союз без Сибири"}
          text: {en: "The tankers have stopped, and Krasnoyarsk would be glad to be released. The brigades, the base and the staff are already yours. So would be the bill.", ru: "Танкеры больше не ходят, и Красноярск был бы рад освободиться. Бригады, база и штаб уже ваши. Вашим будет и счёт."}
          options:
            lead: {title: {en: "Release Siberia and lead", ru: "Отпустить Сибирь и возглавить"}, weight: "2 * affinity(CUB, NIC)", do: [{leave: {organisation: CSTO, state: SIB}}, {shift: {grievance_with: [CUB, CSTO], by: -0.4}}, {shift: {grievance_with: [NIC, CSTO], by: -0.35}}, {shift: {grievance_with: [DOM, CSTO], by: -0.2}}, {shift: {opinion: [CUB, CSTO], by: 0.15}}, {shift: {legitimacy: CUB, by: -0.03}}]}
            drift: {title: {en: "Let each decide alone", ru: "Пусть каждый решает сам"}, weight: "0.5 + grievance_with(CUB, CSTO)", do: [{shift: {credibility: CSTO, by: -0.05}}]}
  members-reconsider:
    title: {en: "The members ask what the treaty is for without the oil", ru: "Участники спрашивают, зачем договор без нефти"}
    after: last-tanker
    delay: 120
    requires: "member(SIB, CSTO)"
    do: [renewal: {organisation: CSTO}]
