# yaml-language-server: $schema=../scenario.schema.json
# The game's tutorial: two months in which Valden answers cards, votes, buys a vote, fights and sends troops to an ally.
# The advice that goes with it is in `sim/gui/screens/flow/tutorial_steps.py`.

bookmarks:
  first-quarter:
    day: 2000-11-01
    until: 2000-12-31
    title: {en: "A Favour for a Favour", ru: "Услуга за услугу"}
    line: {en: "Two months, three goals and a treaty.", ru: "Два месяца, три цели и один договор."}
    story: {en: "You govern Valden. Foyle, across the sound, is arming rebels in your valleys. Your allies in the Compact can send troops, but any one of them can block it. Brenna is strong, Costerra is poor and friendly with Foyle, and Dunmark keeps its distance.", ru: "Вы правите Валденом. Фойл за проливом вооружает мятежников в ваших долинах. Союзники по Договору могут прислать войска, но у каждого есть право вето. Бренна сильна, Костерра бедна и дружит с Фойлом, а Данмарк держится в стороне."}
    scene: night
    heat: 1
    more: false
    seats:
      VAL:
        line: {en: "You will need your allies, and they will need you.", ru: "Вам понадобятся союзники, а вы понадобитесь им."}
        office: president
        aims:
          help:
            title: {en: "The Compact sends its best troops", ru: "Договор присылает лучшие войска"}
            text: {en: "The council grants Valden the rapid reaction force against armed bands.", ru: "Совет выделяет Валдену силы быстрого реагирования против вооружённых отрядов."}
            condition: 'granted(valley-bands) >= "rapid_reaction_force"'
            day: 2000-11-30
            won: {en: "The council granted you the rapid reaction force. Nobody used the veto.", ru: "Совет выделил вам силы быстрого реагирования. Никто не наложил вето."}
            lost: {en: "The council did not grant you the rapid reaction force.", ru: "Совет не выделил вам силы быстрого реагирования."}
            headline: {en: "The treaty held", ru: "Договор сработал"}
            missed: {en: "Less than you needed", ru: "Меньше, чем было нужно"}
          valleys:
            title: {en: "Hold Upper Vale", ru: "Удержать Верхнюю Долину"}
            text: {en: "Upper Vale is held, and the government has not been overthrown.", ru: "Верхняя Долина удержана, и правительство не свергнуто."}
            condition: place_held(upper-vale) and not overthrown(VAL)
            day: 2000-12-31
            won: {en: "Your government ends the year in control of Upper Vale.", ru: "К концу года Верхняя Долина остаётся под властью вашего правительства."}
            lost: {en: "Your government ends the year without control of Upper Vale.", ru: "К концу года ваше правительство не контролирует Верхнюю Долину."}
          word:
            title: {en: "Give your word and keep it", ru: "Дать слово и сдержать его"}
            text: {en: "Valden has kept at least one promise to another state, and has broken none.", ru: "Валден выполнил хотя бы одно обещание другому государству и не нарушил ни одного."}
            condition: promises_kept(VAL) >= 1 and promises_broken(VAL) == 0
            day: 2000-12-31
            won: {en: "You did what you had promised. Your allies will remember it.", ru: "Вы выполнили обещанное. Союзники это запомнят."}
            lost: {en: "Your allies have not seen that they can rely on your word.", ru: "Союзники не убедились, что на ваше слово можно положиться."}

cards:
  half-a-town:
    bookmark: first-quarter
    seats: [VAL]
    calls: trust
    when: crisis_open(costerra-earthquake)
    opens: true
    once: true
    place: Monte Verro
    speaker: {office: ambassador, of: COS}
    title: {en: "Earthquake in Costerra", ru: "Землетрясение в Костерре"}
    text: {en: "An earthquake has left half of Monte Verro homeless, and Costerra asks for your help. Foyle is courting it too. Costerra can veto any troops that you may need, and it will not act against a close friend.", ru: "После землетрясения половина Монте-Верро осталась без крова, и Костерра просит вас о помощи. Её расположения ищет и Фойл. Костерра может наложить вето на нужные вам войска, а против близкого друга она не пойдёт."}
    stake: {en: "Costerra's vote when you need it", ru: "Голос Костерры в нужный час"}
    answers:
      home:
        title: {en: "Say that Valden comes first", ru: "Заявить, что Валден важнее"}
        act: home
        works:
          says: {en: "Your government is more popular. Costerra turns to Foyle.", ru: "Ваше правительство стало популярнее. Костерра сближается с Фойлом."}
          do: [{shift: {legitimacy: VAL, by: 0.04}}, {shift: {affinity: [COS, FOY], by: 0.25}}]
      relief:
        title: {en: "Pay for tents and medicine", ru: "Оплатить палатки и лекарства"}
        act: money
        costs: {treasury: 1}
        works:
          says: {en: "Your relief has reached Monte Verro. Costerra depends less on Foyle's friendship.", ru: "Ваша помощь дошла до Монте-Верро. Костерра меньше дорожит дружбой с Фойлом."}
          do: [{shift: {affinity: [COS, FOY], by: -0.15}}, {shift: {stability: COS, by: 0.02}}]
    leave:
      says: {en: "Costerra turns to Foyle.", ru: "Костерра сближается с Фойлом."}
      do: [{shift: {affinity: [COS, FOY], by: 0.25}}]

  new-boots:
    bookmark: first-quarter
    seats: [VAL]
    calls: threat
    when: not fired(valley-bands)
    opens: true
    once: true
    place: Upper Vale
    speaker: {office: chief of staff}
    title: {en: "Strangers in Upper Vale", ru: "Чужие в Верхней Долине"}
    text: {en: "Agents from Foyle are recruiting in Upper Vale, where the government is unpopular. The General Staff expects a raid within weeks. You can prepare the army, or try to win the valley over.", ru: "Агенты Фойла вербуют людей в Верхней Долине, где правительство непопулярно. Генштаб ждёт набега в ближайшие недели. Можно подготовить армию или попытаться привлечь долину на свою сторону."}
    stake: {en: "Readiness or public support", ru: "Боеготовность или поддержка народа"}
    answers:
      army:
        title: {en: "Spend on the army's readiness", ru: "Вложиться в боеготовность армии"}
        act: arms
        order: {kind: budget, value: 2}
        works: {says: {en: "The army has its money and is better prepared.", ru: "Армия получила деньги и подготовлена лучше."}}
      valley:
        title: {en: "Repair the valley's roads", ru: "Отремонтировать дороги в долине"}
        act: home
        costs: {treasury: 2}
        days: 7
        works:
          says: {en: "Work on the roads has begun. Your government is more popular.", ru: "Ремонт дорог начался. Ваше правительство стало популярнее."}
          do: [{shift: {legitimacy: VAL, by: 0.06}}]
    leave: {says: {en: "You give no order.", ru: "Вы не отдаёте приказа."}}
