# yaml-language-server: $schema=../scenario.schema.json
# The cards of "Five Days in August": Russia, Belarus and Kazakhstan, August 2008 to July 2010.
# The occasions are historical. The offers, the alternatives and the sizes of all effects are assumptions.

cards:
  forty-kilometres:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: threat
    until: 2008-08-31
    when: 'crisis_open(georgia_war_2008)'
    opens: true
    once: true
    place: Gori
    speaker: {office: commander, line: {en: "They found our column by its smoke. I mean the cigarettes.", ru: "Нас нашли по дыму. Я про сигареты."}}
    title: {en: "The road to Tbilisi", ru: "Дорога на Тбилиси"}
    text: {en: "Your army is fighting Georgia in South Ossetia, and the generals want to drive on to Tbilisi. France brings a ceasefire that Georgia has accepted. Your allies have said nothing, and each of them is counting its own Russians.", ru: "Ваша армия воюет с Грузией в Южной Осетии, и генералы хотят идти на Тбилиси. Франция привезла перемирие, которое Грузия уже приняла. Союзники молчат, и каждый пересчитывает своих русских."}
    stake: {en: "How much your allies fear you", ru: "Насколько вас боятся союзники"}
    answers:
      stop:
        title: {en: "Accept the ceasefire today", ru: "Принять перемирие сегодня"}
        act: talk
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The war is over. Astana and Minsk are relieved. Your generals feel cheated.", ru: "Война окончена. Астана и Минск вздохнули с облегчением. Генералы считают себя обманутыми."}
          home: -3
          do:
            - ceasefire: {between: [RUS, GEO], ends: held}
            - shift: {affinity: [RUS, KAZ], by: 0.06, lasting: true}
            - shift: {affinity: [RUS, BLR], by: 0.06, lasting: true}
      days:
        title: {en: "Fight for a few more days", ru: "Повоевать ещё несколько дней"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Georgia's army is badly weakened. Washington has cooled.", ru: "Армия Грузии сильно ослаблена. Вашингтон охладел."}
          home: 3
          do:
            - shift: {readiness: GEO, by: -0.15}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
      on:
        title: {en: "Send in every reserve", ru: "Бросить в бой все резервы"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "10,000 more troops are in a war with no end date. Washington is hostile; your allies are afraid.", ru: "Ещё 10 000 солдат на войне без срока. Вашингтон враждебен, союзники напуганы."}
          home: 7
          do:
            - open_end: {of: georgia_war_2008}
            - enlist: {of: georgia_war_2008, men: 10000}
            - shift: {affinity: [RUS, USA], by: -0.25, lasting: true}
            - shift: {grievance: [KAZ, RUS], by: 0.15}
            - shift: {grievance: [BLR, RUS], by: 0.15}
            - shift: {grievance: [UZB, RUS], by: 0.15}
    leave: {answer: days, says: {en: "Fight for a few more days.", ru: "Повоевать ещё несколько дней."}}

  two-new-countries:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    comes: 2008-08-24
    when: 'outcome(georgia_war_2008) == "held" and not fired(russia_recognises_2008)'
    place: Tskhinvali
    speaker: {office: envoy, called: {en: "President of a small place", ru: "Президент маленького места"}, line: {en: "We have a flag. We lack only the others.", ru: "Флаг у нас есть. Нет только остальных."}}
    title: {en: "Two new countries?", ru: "Две новые страны?"}
    text: {en: "Parliament asks you to recognise Abkhazia and South Ossetia. You would then ask your allies to follow, and each of them has a province that it fears to lose. So has China. Holding back would anger your own public.", ru: "Парламент просит признать Абхазию и Южную Осетию. Затем придётся просить о том же союзников, а у каждого из них есть область, которую он боится потерять. У Китая тоже. Отказ разозлит ваших граждан."}
    stake: {en: "A test of loyalty that your allies dread", ru: "Проверка на верность, которой боятся союзники"}
    answers:
      sign:
        title: {en: "Recognise both", ru: "Признать обе"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Recognition will be announced this week. It is popular. Astana and Beijing are uneasy.", ru: "О признании объявят на этой неделе. Оно популярно. Астана и Пекин встревожены."}
          home: 6
          do:
            - shift: {grievance: [KAZ, RUS], by: 0.1}
            - shift: {affinity: [RUS, CHN], by: -0.06, lasting: true}
            - shift: {affinity: [RUS, USA], by: -0.08, lasting: true}
      hold:
        title: {en: "Leave their status open", ru: "Оставить статус открытым"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "There will be no recognition. Astana and Minsk owe you for sparing them. Your public is angry.", ru: "Признания не будет. Астана и Минск обязаны вам за избавление. Ваши граждане злы."}
          home: -8
          do:
            - cancel: {event: russia_recognises_2008}
            - shift: {debt: [KAZ, RUS], by: 0.2}
            - shift: {debt: [BLR, RUS], by: 0.2}
            - shift: {affinity: [RUS, GEO], by: 0.15, lasting: true}
    leave: {answer: sign, says: {en: "Recognise both.", ru: "Признать обе."}}

  a-word-of-support:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2008-09-01
    until: 2008-10-31
    when: 'fired(georgia_war_2008) and not crisis_open(georgia_war_2008)'
    past: {member: true}
    opens: true
    once: true
    place: Moscow
    speaker: {office: foreign minister, line: {en: "They understand us completely. They will not say so.", ru: "Они нас полностью понимают. Но не скажут."}}
    title: {en: "Six silent allies", ru: "Шесть молчащих союзников"}
    text: {en: "None of your allies has spoken for your war in its own name. Armenia's only railway runs through Georgia, and Kazakhstan has investments there. You can ask the council to blame Georgia by name, or to pass a text that blames nobody.", ru: "Ни один союзник от своего имени не поддержал вашу войну. Единственная железная дорога Армении идёт через Грузию, у Казахстана там вложения. Можно просить совет осудить Грузию прямо или принять текст, где никто не виноват."}
    stake: {en: "A strong text, or one that passes", ru: "Сильный текст или тот, который примут"}
    answers:
      blame:
        title: {en: "Ask them to condemn Georgia", ru: "Просить осудить Грузию"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your statement is before the council. Yerevan resents being put on the spot.", ru: "Ваше заявление внесено в совет. Ереван недоволен, что его поставили перед выбором."}
          home: 3
          do:
            - propose: {organisation: CSTO, by: RUS, matter: statement, about: RUS, names: GEO}
            - shift: {grievance: [ARM, RUS], by: 0.08}
      mild:
        title: {en: "Ask only for deep concern", ru: "Просить лишь глубокой озабоченности"}
        act: appeal
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "A mild statement is before the council. Your press calls it feeble.", ru: "Мягкое заявление внесено в совет. Ваша пресса зовёт его беззубым."}
          home: -2
          do:
            - propose: {organisation: CSTO, by: RUS, matter: statement, about: RUS, falls_short: 0.6}
      spare:
        title: {en: "Ask for nothing", ru: "Ни о чём не просить"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Yerevan and Astana owe you for it. The alliance looks less credible.", ru: "Ереван и Астана вам обязаны. Союзу меньше верят."}
          do:
            - shift: {debt: [ARM, RUS], by: 0.1}
            - shift: {debt: [KAZ, RUS], by: 0.1}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: spare, says: {en: "Ask for nothing.", ru: "Ни о чём не просить."}}

  radios-from-the-shop:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: threat
    since: 2008-10-01
    until: 2009-09-30
    when: 'fired(georgia_war_2008) and not crisis_open(georgia_war_2008)'
    once: true
    place: Vladikavkaz
    speaker: {office: chief of staff, line: {en: "We led the column with a journalist's telephone.", ru: "Колонну вели по телефону журналиста."}}
    title: {en: "An army without radios", ru: "Армия без раций"}
    text: {en: "In Georgia your officers gave orders on journalists' mobile phones, and tanks broke down on the road. The defence minister wants to dismiss half the officers and build brigades that can move within a day. The generals object.", ru: "В Грузии офицеры командовали по мобильным телефонам журналистов, а танки ломались на дороге. Министр обороны хочет уволить половину офицеров и создать бригады, готовые выступить за сутки. Генералы против."}
    stake: {en: "How fast your troops can reach an ally", ru: "Как быстро ваши войска дойдут до союзника"}
    answers:
      reform:
        title: {en: "Reform the army", ru: "Реформировать армию"}
        act: arms
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: {en: "Your army is much readier. The dismissed officers are bitter.", ru: "Армия готова намного лучше. Уволенные офицеры озлоблены."}
          home: -5
          do:
            - shift: {readiness: RUS, by: 0.15}
      radios:
        title: {en: "Just buy radios", ru: "Просто купить рации"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is a little readier.", ru: "Армия готова чуть лучше."}
          do:
            - shift: {readiness: RUS, by: 0.04}
      parade:
        title: {en: "Hold a victory parade", ru: "Провести парад"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The parade is popular. Your army's readiness is slipping.", ru: "Парад всем понравился. Готовность армии снижается."}
          home: 3
          do:
            - shift: {readiness: RUS, by: -0.04}
    leave: {answer: parade, says: {en: "Hold a victory parade.", ru: "Провести парад."}}

  forty-dollars:
    bookmark: five-days-in-august
    seats: [RUS, KAZ]
    calls: home
    since: 2008-11-01
    until: 2009-05-31
    once: true
    place: capital
    speaker: {office: minister, called: {en: "Minister of Finance", ru: "Министр финансов"}}
    title: {en: "Oil at forty dollars", ru: "Нефть по сорок долларов"}
    text: {en: "Oil has fallen from 147 dollars a barrel to 40, and your reserves are melting. You cannot protect the banks, the pensions and the army all at once. China offers a large loan against twenty years of oil deliveries.", ru: "Нефть подешевела со 147 долларов за баррель до 40, резервы тают. Защитить сразу банки, пенсии и армию не получится. Китай предлагает крупный заём под поставки нефти на двадцать лет."}
    stake: {en: "Who pays for the crisis", ru: "Кто заплатит за кризис"}
    answers:
      spend:
        title: {en: "Spend the reserves", ru: "Тратить резервы"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "The country is steadier, and people are grateful.", ru: "Страна устойчивее, люди благодарны."}
          home: 6
          do:
            - shift: {stability: me, by: 0.05}
      cut:
        title: {en: "Cut the army's budget", ru: "Урезать военный бюджет"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "You have saved money. Your army is less ready.", ru: "Деньги сэкономлены. Армия готова хуже."}
          do:
            - shift: {readiness: me, by: -0.08}
      china:
        title: {en: "Take the Chinese loan", ru: "Взять китайский заём"}
        act: money
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: {en: "You are closer to China and depend on it more. People fear that the oil has been sold cheaply.", ru: "Вы ближе к Китаю и больше от него зависите. Люди боятся, что нефть продали задёшево."}
          home: -5
          do:
            - shift: {affinity: [me, CHN], by: 0.12, lasting: true}
            - shift: {dependence: [me, CHN], by: 0.08, lasting: true}
    leave: {answer: cut, says: {en: "Cut the army's budget.", ru: "Урезать военный бюджет."}}

  three-presidents-in-a-castle:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2008-11-01
    until: 2010-06-30
    when: 'disputed(ARM, AZE) and not at_war(ARM, AZE)'
    once: true
    place: Moscow
    speaker: {office: foreign minister, of: AZE}
    title: {en: "Both sides want your weapons", ru: "Обе стороны хотят ваше оружие"}
    text: {en: "Azerbaijan offers billions for Russian tanks and missiles. Armenia, your ally, knows where they will be pointed. You could instead invite both presidents to a castle near Moscow and press them to talk.", ru: "Азербайджан предлагает миллиарды за российские танки и ракеты. Армения, ваш союзник, знает, куда их направят. Вместо этого можно позвать обоих президентов в замок под Москвой и склонять к переговорам."}
    stake: {en: "Profit, or Armenia's faith in the alliance", ru: "Прибыль или вера Армении в союз"}
    answers:
      sell:
        title: {en: "Sell to Baku", ru: "Продать Баку"}
        act: money
        costs: {treasury: -3}
        days: 0
        works:
          says: {en: "Azerbaijan is stronger and bolder. Armenia is losing faith in the alliance.", ru: "Азербайджан сильнее и смелее. Армения теряет веру в союз."}
          do:
            - shift: {readiness: AZE, by: 0.1}
            - shift: {boldness: AZE, by: 0.1}
            - shift: {affinity: [RUS, AZE], by: 0.1, lasting: true}
            - shift: {grievance_with: [ARM, CSTO], by: 0.2}
      castle:
        title: {en: "Refuse the sale and mediate", ru: "Отказать и посредничать"}
        act: talk
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "The two are a little less hostile, and Armenia owes you. Baku resents the refusal.", ru: "Стороны чуть менее враждебны, Армения вам обязана. Баку обижен отказом."}
          do:
            - shift: {affinity: [ARM, AZE], by: 0.1, lasting: true}
            - shift: {boldness: AZE, by: -0.08}
            - shift: {debt: [ARM, RUS], by: 0.2}
            - shift: {grievance: [AZE, RUS], by: 0.1}
    leave: {answer: sell, says: {en: "Sell to Baku.", ru: "Продать Баку."}}

  gas-in-january:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2008-12-01
    until: 2008-12-31
    opens: true
    once: true
    place: Kyiv
    speaker: {office: minister of energy, line: {en: "Somebody takes it out on the way. It is dark in a pipe.", ru: "Кто-то отбирает по дороге. В трубе темно."}}
    title: {en: "Ukraine's gas bill", ru: "Счёт Украине за газ"}
    text: {en: "Ukraine has not paid for its gas, and the contract ends on New Year's Day. If you close the valve, half of Europe freezes too. Minsk and Yerevan, which live on your gas, are watching how you treat a debtor.", ru: "Украина не заплатила за газ, а контракт истекает под Новый год. Если закрыть вентиль, замёрзнет и пол-Европы. Минск и Ереван, живущие на вашем газе, смотрят, как вы обходитесь с должником."}
    stake: {en: "Revenue, or a name for reliability", ru: "Доход или репутация надёжного поставщика"}
    answers:
      shut:
        title: {en: "Close the valve in January", ru: "Закрыть вентиль в январе"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "The cut is ordered. Ukraine has turned away, and Minsk trusts you less.", ru: "Приказ отдан. Украина отвернулась, Минск доверяет вам меньше."}
          home: 3
          do:
            - shift: {affinity: [RUS, UKR], by: -0.12, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.08}
      credit:
        title: {en: "Extend credit for a year", ru: "Дать отсрочку на год"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "There will be no gas cut. Ukraine is friendlier and owes you.", ru: "Отключения не будет. Украина дружелюбнее и обязана вам."}
          do:
            - cancel: {event: ukraine_gas_2009}
            - shift: {affinity: [RUS, UKR], by: 0.12, lasting: true}
            - shift: {debt: [UKR, RUS], by: 0.2}
    leave: {answer: shut, says: {en: "Close the valve in January.", ru: "Закрыть вентиль в январе."}}

  two-billion-for-a-gate:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-02-01
    until: 2009-12-31
    when: 'base_open(manas) and member(KGZ, CSTO)'
    once: true
    place: Bishkek
    speaker: {office: president, of: KGZ, called: {en: "Envoy from Bishkek", ru: "Посланник из Бишкека"}}
    title: {en: "Two billion for Manas", ru: "Два миллиарда за Манас"}
    text: {en: "Kyrgyzstan's president offers to close the American air base at Manas for two billion dollars. He is also talking to Washington about a higher rent. If you pay in advance, you have only his word.", ru: "Президент Кыргызстана предлагает закрыть американскую авиабазу в Манасе за два миллиарда долларов. С Вашингтоном он тем временем обсуждает повышение аренды. Если заплатить вперёд, у вас останется только его слово."}
    stake: {en: "An American base inside your alliance", ru: "Американская база внутри вашего союза"}
    answers:
      pay:
        title: {en: "Pay in advance", ru: "Заплатить вперёд"}
        act: money
        costs: {treasury: 3}
        days: 14
        chance: judged
        works:
          says: {en: "The base at Manas is closed. Relations with Washington are worse.", ru: "База в Манасе закрыта. Отношения с Вашингтоном хуже."}
          do:
            - base: {base: manas, state: close}
            - shift: {affinity: [RUS, USA], by: -0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: -0.15, lasting: true}
        fails:
          says: {en: "The base stays open under a new name. Relations with Bishkek are much worse.", ru: "База осталась под новым названием. Отношения с Бишкеком намного хуже."}
          home: -3
          do:
            - shift: {affinity: [RUS, KGZ], by: -0.2, lasting: true}
      rule:
        title: {en: "Propose a veto on foreign bases", ru: "Предложить вето на иностранные базы"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Tashkent and Bishkek resent it.", ru: "Ваша поправка внесена в совет. Ташкент и Бишкек недовольны."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {foreign_base: consensus}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.12}
            - shift: {grievance: [KGZ, RUS], by: 0.08}
      leave:
        title: {en: "Tolerate the base", ru: "Терпеть базу"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier, and Bishkek moves closer to it.", ru: "Вашингтон дружелюбнее, и Бишкек сближается с ним."}
          do:
            - shift: {affinity: [RUS, USA], by: 0.08, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.08, lasting: true}
    leave: {answer: leave, says: {en: "Tolerate the base.", ru: "Терпеть базу."}}

  a-force-with-teeth:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-02-01
    until: 2009-05-31
    when: 'member(UZB, CSTO) and not fired(ksor_signed_2009)'
    past: {member: true}
    opens: true
    once: true
    place: Astana
    speaker: {office: secretary general}
    title: {en: "A rapid reaction force", ru: "Силы быстрого реагирования"}
    text: {en: "You want the June summit to create a rapid reaction force. Uzbekistan fears that it could be used inside a member state, and demands that every deployment need every member's consent. Overruling it may drive it out of the alliance.", ru: "Вы хотите, чтобы июньский саммит создал силы быстрого реагирования. Узбекистан боится, что их применят внутри страны-участницы, и требует согласия всех на каждую операцию. Если его не послушать, он может уйти из союза."}
    stake: {en: "A usable force, or Uzbekistan's membership", ru: "Работающие силы или членство Узбекистана"}
    answers:
      majority:
        title: {en: "Propose deployment by majority", ru: "Предложить применять их большинством"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Uzbekistan is deeply disappointed in the alliance.", ru: "Ваша поправка внесена в совет. Узбекистан глубоко разочарован в союзе."}
          do:
            - propose_amendment: {organisation: CSTO, by: RUS, set: {votes: {use_of_force: majority}}}
            - shift: {grievance_with: [UZB, CSTO], by: 0.25}
      court:
        title: {en: "Reassure Tashkent and buy its gas", ru: "Успокоить Ташкент и купить его газ"}
        act: talk
        costs: {influence: 1, treasury: 2}
        days: 0
        works:
          says: {en: "Uzbekistan is closer to you and more content with the alliance. Dushanbe is jealous.", ru: "Узбекистан ближе к вам и больше доволен союзом. Душанбе ревнует."}
          do:
            - shift: {grievance_with: [UZB, CSTO], by: -0.2}
            - shift: {affinity: [RUS, UZB], by: 0.15, lasting: true}
            - shift: {grievance: [TJK, RUS], by: 0.08}
      ahead:
        title: {en: "Go ahead without Tashkent", ru: "Действовать без Ташкента"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The other armies begin to train together. Uzbekistan resents being ignored.", ru: "Остальные армии начинают совместную подготовку. Узбекистан обижен невниманием."}
          do:
            - shift: {interoperability: CSTO, by: 0.04}
            - shift: {grievance: [UZB, RUS], by: 0.12}
    leave: {answer: ahead, says: {en: "Go ahead without Tashkent.", ru: "Действовать без Ташкента."}}

  two-names-for-half-a-billion:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-04-01
    until: 2009-05-31
    when: 'fired(recognition_2008) and member(BLR, CSTO) and not fired(milk_war_2009)'
    opens: true
    once: true
    place: Minsk
    speaker: {office: ambassador, of: BLR, line: {en: "Parliament is ready. It only lacks half a billion.", ru: "Парламент готов. Не хватает только полумиллиарда."}}
    title: {en: "Minsk keeps postponing", ru: "Минск всё откладывает"}
    text: {en: "Belarus took your loan and is courting Brussels instead of helping you over Abkhazia. Your chief sanitary inspector is ready to find fault with its milk. The summit that creates your new force is in June, and needs Minsk.", ru: "Беларусь взяла ваш кредит и заигрывает с Брюсселем, вместо того чтобы помогать вам по Абхазии. Главный санитарный врач готов найти изъян в её молоке. Саммит, который создаст новые силы, пройдёт в июне, и Минск там нужен."}
    stake: {en: "Punishing an ally before a summit", ru: "Наказать союзника накануне саммита"}
    answers:
      milk:
        title: {en: "Withhold the loan and ban the milk", ru: "Придержать кредит и запретить молоко"}
        act: money
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "The ban is set for June. Minsk resents you and looks to the West.", ru: "Запрет назначен на июнь. Минск обижен и смотрит на Запад."}
          home: 2
          do:
            - shift: {grievance: [BLR, RUS], by: 0.12}
            - shift: {affinity: [BLR, USA], by: 0.06, lasting: true}
      loan:
        title: {en: "Pay the last half billion", ru: "Выплатить последние полмиллиарда"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "There will be no milk ban. Minsk owes you a large favour.", ru: "Запрета на молоко не будет. Минск вам крупно обязан."}
          do:
            - cancel: {event: milk_war_2009}
            - shift: {debt: [BLR, RUS], by: 0.3}
    leave: {answer: milk, says: {en: "Withhold the loan and ban the milk.", ru: "Придержать кредит и запретить молоко."}}

  dushanbe-asks-for-rent:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-02-01
    until: 2010-06-30
    when: 'base_open(base-201) and member(UZB, CSTO)'
    once: true
    calm: true
    place: Dushanbe
    speaker: {office: ambassador, of: TJK, line: {en: "We accept brotherhood. The baker does not.", ru: "Братство мы принимаем. Булочник не принимает."}}
    title: {en: "Dushanbe asks for a dam", ru: "Душанбе просит плотину"}
    text: {en: "Tajikistan hosts your largest foreign base for nothing. In return it wants you to finance the Rogun dam, as you once promised. Uzbekistan says that the dam would dry out its cotton, and that you must choose.", ru: "Таджикистан бесплатно держит у себя вашу крупнейшую зарубежную базу. Взамен он хочет, чтобы вы, как и обещали, оплатили Рогунскую ГЭС. Узбекистан говорит, что плотина иссушит его хлопок и что вам придётся выбирать."}
    stake: {en: "Tajikistan's loyalty, or Uzbekistan's", ru: "Верность Таджикистана или Узбекистана"}
    answers:
      dam:
        title: {en: "Finance the dam", ru: "Оплатить плотину"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Tajikistan is closer and owes you. Uzbekistan is much more resentful.", ru: "Таджикистан ближе и обязан вам. Узбекистан обижен намного сильнее."}
          do:
            - shift: {affinity: [RUS, TJK], by: 0.12, lasting: true}
            - shift: {debt: [TJK, RUS], by: 0.3}
            - shift: {grievance: [UZB, RUS], by: 0.25}
      uzbek:
        title: {en: "Say that all neighbours must agree", ru: "Заявить, что нужно согласие всех соседей"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Uzbekistan is closer to you. Tajikistan feels betrayed.", ru: "Узбекистан стал ближе. Таджикистан считает это предательством."}
          do:
            - shift: {affinity: [RUS, UZB], by: 0.12, lasting: true}
            - shift: {grievance: [TJK, RUS], by: 0.2}
    leave: {answer: uzbek, says: {en: "Say that all neighbours must agree.", ru: "Заявить, что нужно согласие всех соседей."}}

  a-reset-button:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-03-01
    until: 2010-03-31
    when: 'fired(obama_2009)'
    once: true
    calm: true
    place: Moscow
    speaker: {office: foreign minister, line: {en: "It says overload. She thinks that it says reset.", ru: "Там написано «перегрузка». Она думает, «перезагрузка»."}}
    title: {en: "The reset button", ru: "Кнопка перезагрузки"}
    text: {en: "Washington has presented you with a reset button, misspelt. It wants to supply its war in Afghanistan across Russia and Central Asia. Your allies would earn transit fees and get used to American money.", ru: "Вашингтон подарил вам кнопку перезагрузки, с ошибкой в надписи. Он хочет снабжать войну в Афганистане через Россию и Среднюю Азию. Ваши союзники заработают на транзите и привыкнут к американским деньгам."}
    stake: {en: "Better relations, and a rival in your region", ru: "Лучшие отношения и соперник в вашем регионе"}
    answers:
      transit:
        title: {en: "Allow the transit", ru: "Разрешить транзит"}
        act: talk
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Relations with Washington are much better. Tashkent and Bishkek are closer to it too.", ru: "Отношения с Вашингтоном намного лучше. Ташкент и Бишкек тоже стали к нему ближе."}
          do:
            - shift: {affinity: [RUS, USA], by: 0.2, lasting: true}
            - shift: {affinity: [UZB, USA], by: 0.12, lasting: true}
            - shift: {affinity: [KGZ, USA], by: 0.06, lasting: true}
      refuse:
        title: {en: "Refuse", ru: "Отказать"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Washington has cooled. Tashkent resents the lost fees.", ru: "Вашингтон охладел. Ташкент жалеет об упущенных доходах."}
          home: 3
          do:
            - shift: {affinity: [RUS, USA], by: -0.1, lasting: true}
            - shift: {grievance: [UZB, RUS], by: 0.08}
    leave: {answer: refuse, says: {en: "Refuse.", ru: "Отказать."}}

  ten-billion-for-friends:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2009-06-01
    until: 2010-03-31
    when: 'member(KGZ, CSTO) and member(ARM, CSTO) and not fired(kyrgyz_april_2010)'
    past: {member: true}
    once: true
    place: Moscow
    speaker: {office: minister, called: {en: "Minister of Finance", ru: "Министр финансов"}, line: {en: "They want a loan. One has asked what the word means.", ru: "Просят в долг. Один спросил, что это значит."}}
    title: {en: "A fund for friends", ru: "Фонд для друзей"}
    text: {en: "The crisis has hit your allies hard. Armenia's economy has shrunk by a seventh. In Kyrgyzstan, migrants' wages have stopped arriving and anger is rising. You can afford one serious rescue.", ru: "Кризис тяжело ударил по союзникам. Экономика Армении сжалась на седьмую часть. В Кыргызстан перестали приходить заработки мигрантов, и там растёт гнев. Вам по силам одно серьёзное спасение."}
    stake: {en: "Which ally stays on its feet", ru: "Кто из союзников устоит"}
    answers:
      bishkek:
        title: {en: "Rescue Kyrgyzstan", ru: "Спасти Кыргызстан"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Kyrgyzstan is much steadier, and owes you.", ru: "Кыргызстан намного устойчивее и обязан вам."}
          do:
            - shift: {stability: KGZ, by: 0.12}
            - pressure: {kind: aid, from: RUS, on: KGZ, strength: 0.4}
            - shift: {debt: [KGZ, RUS], by: 0.2}
      yerevan:
        title: {en: "Rescue Armenia", ru: "Спасти Армению"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Armenia is steadier, owes you, and thinks better of the alliance.", ru: "Армения устойчивее, обязана вам и лучше думает о союзе."}
          do:
            - shift: {stability: ARM, by: 0.06}
            - shift: {debt: [ARM, RUS], by: 0.25}
            - shift: {opinion: [ARM, CSTO], by: 0.08}
      home:
        title: {en: "Keep the money at home", ru: "Оставить деньги дома"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Your public approves. Kyrgyzstan is less stable, and both allies resent you.", ru: "Ваши граждане одобряют. Кыргызстан менее устойчив, оба союзника обижены."}
          home: 3
          do:
            - shift: {stability: KGZ, by: -0.04}
            - shift: {grievance: [KGZ, RUS], by: 0.08}
            - shift: {grievance: [ARM, RUS], by: 0.08}
    leave: {answer: home, says: {en: "Keep the money at home.", ru: "Оставить деньги дома."}}

  harbour-for-a-discount:
    bookmark: five-days-in-august
    seats: [RUS]
    calls: trust
    since: 2010-04-01
    until: 2010-07-31
    when: 'base_open(sevastopol) and fired(yanukovych_2010)'
    once: true
    place: Sevastopol
    speaker: {office: ambassador, of: UKR, line: {en: "A third off the gas, and you may stay.", ru: "Треть с цены на газ, и можете остаться."}}
    title: {en: "Sevastopol until 2042", ru: "Севастополь до 2042 года"}
    text: {en: "Your lease on Sevastopol ends in 2017. Ukraine's new president offers 25 more years for a discount of 30 per cent on gas. Belarus, an actual ally, has just been refused a smaller discount.", ru: "Аренда Севастополя истекает в 2017 году. Новый президент Украины предлагает ещё 25 лет за скидку на газ в 30 процентов. Беларуси, настоящему союзнику, только что отказали в меньшей скидке."}
    stake: {en: "The fleet's harbour, and an ally's envy", ru: "Гавань для флота и зависть союзника"}
    answers:
      sign:
        title: {en: "Pay with the discount", ru: "Заплатить скидкой"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Ukraine has cheap gas and is much closer to you. Minsk resents it.", ru: "У Украины дешёвый газ, и она намного ближе к вам. Минск обижен."}
          home: 4
          do:
            - pressure: {kind: price_discount, from: RUS, on: UKR, strength: 0.5}
            - shift: {affinity: [RUS, UKR], by: 0.25, lasting: true}
            - shift: {grievance: [BLR, RUS], by: 0.1}
      refuse:
        title: {en: "Refuse the price", ru: "Отвергнуть цену"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You keep the money. Ukraine has cooled and looks to the West.", ru: "Деньги остаются у вас. Украина охладела и смотрит на Запад."}
          do:
            - shift: {affinity: [RUS, UKR], by: -0.12, lasting: true}
            - shift: {affinity: [UKR, USA], by: 0.08, lasting: true}
    leave: {answer: refuse, says: {en: "Refuse the price.", ru: "Отвергнуть цену."}}

  a-word-for-revolts:
    bookmark: five-days-in-august
    seats: [RUS, KAZ, BLR]
    calls: trust
    since: 2010-04-01
    until: 2010-07-31
    when: 'fired(kyrgyz_april_2010) and not fired(amendments_2010) and member(me, CSTO)'
    past: {member: true}
    opens: true
    once: true
    place: Bishkek
    speaker: {office: foreign minister}
    title: {en: "The treaty and revolts", ru: "Договор и восстания"}
    text: {en: "Crowds have risen against the government of Kyrgyzstan. The treaty allows troops only if the council finds a foreign hand. You can propose to drop that condition. Troops that could save your government could also be sent to your capital.", ru: "В Кыргызстане толпа поднялась против правительства. Договор позволяет ввести войска, только если совет увидит чужую руку. Можно предложить снять это условие. Войска, способные спасти вашу власть, могут прийти и в вашу столицу."}
    stake: {en: "Whether allies may intervene in a revolt", ru: "Могут ли союзники вмешаться в восстание"}
    answers:
      amend:
        title: {en: "Propose troops against revolts", ru: "Предложить войска против восстаний"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Tashkent resents it.", ru: "Ваша поправка внесена в совет. Ташкент недоволен."}
          do:
            - propose_amendment: {organisation: CSTO, by: me, set: {in_case_of: {revolt: force}}}
            - shift: {grievance: [UZB, me], by: 0.12}
      oppose:
        title: {en: "Defend non-interference", ru: "Защищать невмешательство"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent owes you a favour. The alliance looks less credible.", ru: "Ташкент вам обязан. Союзу меньше верят."}
          do:
            - shift: {debt: [UZB, me], by: 0.15}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: oppose, says: {en: "Defend non-interference.", ru: "Защищать невмешательство."}}

  eleven-thousand-lines:
    bookmark: five-days-in-august
    seats: [KAZ, BLR]
    calls: trust
    since: 2009-11-01
    until: 2010-06-30
    once: true
    calm: true
    place: Moscow
    speaker: {office: minister, called: {en: "Negotiator for line 8703", ru: "Переговорщик по строке 8703"}, line: {en: "We are at cars. We have been at cars since March.", ru: "Мы на машинах. Мы на машинах с марта."}}
    title: {en: "A customs union", ru: "Таможенный союз"}
    text: {en: "Moscow wants one customs border for Russia, Belarus and Kazakhstan, with a tariff of 11,000 lines, nearly all of them Russia's. You would get its market and its goodwill. Imported cars would double in price.", ru: "Москва хочет единую таможенную границу России, Беларуси и Казахстана, с тарифом в 11 000 строк, почти сплошь российских. Вы получите её рынок и расположение. Иномарки подорожают вдвое."}
    stake: {en: "Russia's market, and dependence on it", ru: "Рынок России и зависимость от него"}
    answers:
      join:
        title: {en: "Join", ru: "Вступить"}
        act: pledge
        costs: {treasury: -1}
        days: 0
        works:
          says: {en: "Moscow is closer and owes you. You depend on it more, and drivers are angry.", ru: "Москва ближе и обязана вам. Вы больше от неё зависите, автомобилисты злы."}
          home: -4
          do:
            - shift: {affinity: [me, RUS], by: 0.08, lasting: true}
            - shift: {debt: [RUS, me], by: 0.2}
            - shift: {dependence: [me, RUS], by: 0.1, lasting: true}
      out:
        title: {en: "Stay out", ru: "Не вступать"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You depend less on Russia and are closer to China. Moscow resents it.", ru: "Вы меньше зависите от России и ближе к Китаю. Москва недовольна."}
          home: 3
          do:
            - shift: {dependence: [me, RUS], by: -0.08, lasting: true}
            - shift: {affinity: [me, CHN], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
    leave: {answer: join, says: {en: "Join.", ru: "Вступить."}}

  say-it-for-them:
    bookmark: five-days-in-august
    seats: [BLR, KAZ]
    calls: trust
    until: 2008-09-30
    when: 'fired(georgia_war_2008)'
    opens: true
    once: true
    place: Moscow
    speaker: {office: ambassador, of: RUS, line: {en: "One sentence. You may choose the adjective.", ru: "Одну фразу. Прилагательное можете выбрать."}}
    title: {en: "Moscow wants a word", ru: "Москва ждёт слова"}
    text: {en: "Russia has sent its army into Georgia, and its ambassador complains that you are silent. Washington hints that your silence will be rewarded. Whatever you say will be quoted if Russia ever comes to protect Russians in your country.", ru: "Россия ввела армию в Грузию, и её посол жалуется на ваше молчание. Вашингтон намекает, что молчание будет вознаграждено. Любые ваши слова припомнят, если Россия однажды придёт защищать русских у вас."}
    stake: {en: "Moscow's gratitude, or the West's", ru: "Благодарность Москвы или Запада"}
    answers:
      back:
        title: {en: "Back Russia in public", ru: "Публично поддержать Россию"}
        act: pledge
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a large favour. Washington and Tbilisi have turned away.", ru: "Москва вам крупно обязана. Вашингтон и Тбилиси отвернулись."}
          do:
            - shift: {debt: [RUS, me], by: 0.3}
            - shift: {affinity: [me, USA], by: -0.1, lasting: true}
            - shift: {affinity: [me, GEO], by: -0.2, lasting: true}
      silent:
        title: {en: "Express concern for all sides", ru: "Выразить тревогу за всех"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier. Moscow resents your caution.", ru: "Вашингтон дружелюбнее. Москва недовольна вашей осторожностью."}
          do:
            - shift: {affinity: [me, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.1}
      borders:
        title: {en: "Speak up for Georgia's borders", ru: "Выступить за границы Грузии"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "You are much closer to Washington. Moscow takes it as betrayal.", ru: "Вы намного ближе к Вашингтону. Москва считает это предательством."}
          home: 3
          do:
            - shift: {affinity: [me, USA], by: 0.18, lasting: true}
            - shift: {affinity: [me, GEO], by: 0.15, lasting: true}
            - shift: {affinity: [me, RUS], by: -0.12, lasting: true}
            - shift: {grievance: [RUS, me], by: 0.2}
    leave: {answer: silent, says: {en: "Express concern for all sides.", ru: "Выразить тревогу за всех."}}

  a-letter-from-brussels:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    since: 2008-11-01
    until: 2009-12-31
    once: true
    calm: true
    place: Minsk
    speaker: {office: envoy, flag: be, called: {en: "Envoy from Brussels", ru: "Посланник из Брюсселя"}, line: {en: "We have a programme. It has a logo already.", ru: "У нас есть программа. У неё уже есть логотип."}}
    title: {en: "An offer from the West", ru: "Предложение Запада"}
    text: {en: "Since the war in Georgia the West is courting you. It offers loans and a place in the European Union's Eastern Partnership if you free your political prisoners. Moscow calls the partnership a hostile sphere of influence.", ru: "После войны в Грузии Запад ухаживает за вами. Он предлагает кредиты и место в «Восточном партнёрстве» Евросоюза, если вы освободите политзаключённых. Москва называет партнёрство враждебной сферой влияния."}
    stake: {en: "A second door, and a looser grip", ru: "Вторая дверь и ослабленная хватка"}
    answers:
      accept:
        title: {en: "Free them and join", ru: "Освободить их и вступить"}
        act: pledge
        costs: {influence: 2, treasury: -2}
        days: 0
        works:
          says: {en: "You are a partner of the EU and closer to Washington. Moscow resents it. The opposition is bolder.", ru: "Вы партнёр ЕС и ближе к Вашингтону. Москва недовольна. Оппозиция осмелела."}
          home: 4
          do:
            - partner: {organisation: EU, state: BLR}
            - shift: {affinity: [BLR, USA], by: 0.15, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.15}
            - shift: {stability: BLR, by: -0.04}
      decline:
        title: {en: "Show the letter to Moscow", ru: "Показать письмо Москве"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. Washington has cooled.", ru: "Москва вам обязана. Вашингтон охладел."}
          do:
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
    leave: {answer: decline, says: {en: "Show the letter to Moscow.", ru: "Показать письмо Москве."}}

  a-hundred-and-ten-to-nil:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: home
    comes: 2008-09-17
    place: Minsk
    speaker: {office: minister, called: {en: "Head of the election board", ru: "Глава избиркома"}, line: {en: "The result is ready. May the voters come in?", ru: "Результат готов. Можно впускать избирателей?"}}
    title: {en: "An election with observers", ru: "Выборы с наблюдателями"}
    text: {en: "You elect a parliament of 110 this month. The West will ease its sanctions if the count is honest and a few opponents win seats. Your officials have already prepared a result of 110 to nil.", ru: "В этом месяце вы избираете парламент из 110 депутатов. Запад смягчит санкции, если подсчёт будет честным и пройдут несколько оппозиционеров. Ваши чиновники уже подготовили счёт 110:0."}
    stake: {en: "Sanctions, or an opposition with seats", ru: "Санкции или оппозиция с мандатами"}
    answers:
      five:
        title: {en: "Let five opponents win", ru: "Пропустить пятерых оппозиционеров"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Washington is friendlier, and voters respect you more. Your grip is a little looser.", ru: "Вашингтон дружелюбнее, избиратели уважают вас больше. Хватка чуть слабее."}
          home: 4
          do:
            - shift: {affinity: [BLR, USA], by: 0.12, lasting: true}
            - shift: {stability: BLR, by: -0.03}
      nil:
        title: {en: "Keep the prepared result", ru: "Оставить готовый результат"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Your grip is firm. Washington has cooled, and voters are cynical.", ru: "Хватка крепка. Вашингтон охладел, избиратели не верят ничему."}
          home: -3
          do:
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
            - shift: {stability: BLR, by: 0.03}
    leave: {answer: nil, says: {en: "Keep the prepared result.", ru: "Оставить готовый результат."}}

  on-the-second-of-january:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: home
    comes: 2009-01-03
    place: Minsk
    speaker: {office: envoy, called: {en: "Man with three refrigerators", ru: "Человек с тремя холодильниками"}, line: {en: "I live alone. But I know you.", ru: "Живу один. Но вас я знаю."}}
    title: {en: "Two lenders", ru: "Два кредитора"}
    text: {en: "Your reserves are nearly gone. The International Monetary Fund will lend if you devalue the rouble by a fifth. Moscow will lend without a devaluation, if it can buy into your refineries.", ru: "Резервы почти иссякли. Международный валютный фонд даст кредит, если вы девальвируете рубль на пятую часть. Москва даст без девальвации, если получит долю в ваших нефтезаводах."}
    stake: {en: "People's savings, or your refineries", ru: "Сбережения граждан или ваши нефтезаводы"}
    answers:
      fund:
        title: {en: "Devalue for the Fund's loan", ru: "Девальвировать ради кредита фонда"}
        act: money
        costs: {treasury: -3}
        days: 0
        works:
          says: {en: "You depend less on Russia and are closer to Washington. Savers are furious.", ru: "Вы меньше зависите от России и ближе к Вашингтону. Вкладчики в ярости."}
          home: -8
          do:
            - shift: {dependence: [BLR, RUS], by: -0.05, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
      moscow:
        title: {en: "Take Moscow's loan", ru: "Взять кредит у Москвы"}
        act: money
        costs: {treasury: -3}
        days: 0
        promise: {to: RUS, give: support, months: 12}
        works:
          says: {en: "Savings are safe. You depend more on Russia and owe it a large favour.", ru: "Сбережения целы. Вы больше зависите от России и крупно ей обязаны."}
          do:
            - shift: {dependence: [BLR, RUS], by: 0.1, lasting: true}
            - shift: {debt: [BLR, RUS], by: 0.25}
    leave: {answer: fund, says: {en: "Devalue for the Fund's loan.", ru: "Девальвировать ради кредита фонда."}}

  a-sky-with-two-keys:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: threat
    since: 2009-02-01
    until: 2010-03-31
    past: {member: true}
    once: true
    place: Minsk
    speaker: {office: chief of staff, of: RUS, line: {en: "It is one sky. We have had it measured.", ru: "Небо одно. Мы его измерили."}}
    title: {en: "One air defence for two", ru: "Одна ПВО на двоих"}
    text: {en: "Moscow offers new missiles for a joint air defence system. In peacetime both of you would give the orders; in war, a general in Moscow would. Your own generals want the missiles, but not the general.", ru: "Москва предлагает новые ракеты для единой системы ПВО. В мирное время приказы отдавали бы вы оба, в военное — генерал в Москве. Ваши генералы хотят ракеты, но не генерала."}
    stake: {en: "Stronger defences, under Moscow's command", ru: "Оборона крепче, но под командой Москвы"}
    answers:
      sign:
        title: {en: "Sign", ru: "Подписать"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Your forces and the joint air defence are stronger. Moscow owes you. Washington has cooled.", ru: "Ваши силы и общая ПВО крепче. Москва вам обязана. Вашингтон охладел."}
          home: -2
          do:
            - shift: {air_defence: CSTO, by: 0.1}
            - shift: {readiness: BLR, by: 0.06}
            - shift: {debt: [RUS, BLR], by: 0.2}
            - shift: {affinity: [BLR, USA], by: -0.08, lasting: true}
      stall:
        title: {en: "Keep your own sky", ru: "Оставить небо себе"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your ageing forces are less ready. Moscow resents the refusal.", ru: "Ваши стареющие силы готовы хуже. Москва обижена отказом."}
          home: 2
          do:
            - shift: {readiness: BLR, by: -0.03}
            - shift: {grievance: [RUS, BLR], by: 0.1}
    leave: {answer: stall, says: {en: "Keep your own sky.", ru: "Оставить небо себе."}}

  nothing-is-connected:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    since: 2009-03-01
    until: 2009-05-31
    when: 'fired(recognition_2008) and not fired(milk_war_2009)'
    opens: true
    once: true
    place: Minsk
    speaker: {office: ambassador, of: RUS, line: {en: "There is no connection. When do you vote?", ru: "Никакой связи. Когда голосуете?"}}
    title: {en: "Half a billion for two names", ru: "Полмиллиарда за два названия"}
    text: {en: "Moscow is holding back half a billion dollars until you speak up for Abkhazia and South Ossetia, and its inspectors are taking an interest in your milk. The West says that doing so would end its courtship of you.", ru: "Москва придерживает полмиллиарда долларов, пока вы не выступите за Абхазию и Южную Осетию, а её инспекторы заинтересовались вашим молоком. Запад говорит, что такой шаг положит конец его ухаживаниям."}
    stake: {en: "Moscow's money, or the door to the West", ru: "Деньги Москвы или дверь на Запад"}
    answers:
      vote:
        title: {en: "Take Moscow's side", ru: "Встать на сторону Москвы"}
        act: law
        costs: {influence: 1, treasury: -3}
        days: 0
        works:
          says: {en: "Moscow owes you, and there will be no milk ban. Washington and Tbilisi have turned away.", ru: "Москва вам обязана, запрета на молоко не будет. Вашингтон и Тбилиси отвернулись."}
          do:
            - cancel: {event: milk_war_2009}
            - shift: {debt: [RUS, BLR], by: 0.3}
            - shift: {affinity: [BLR, USA], by: -0.2, lasting: true}
            - shift: {affinity: [BLR, GEO], by: -0.3, lasting: true}
      wait:
        title: {en: "Postpone until after the haymaking", ru: "Отложить до конца сенокоса"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier. Moscow is losing patience.", ru: "Вашингтон дружелюбнее. Москва теряет терпение."}
          do:
            - shift: {affinity: [BLR, USA], by: 0.08, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.12}
    leave: {answer: wait, says: {en: "Postpone until after the haymaking.", ru: "Отложить до конца сенокоса."}}

  milk-at-the-border:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    comes: 2009-06-08
    when: 'fired(milk_war_2009) and status(BLR, CSTO) == "member"'
    past: {member: true}
    place: Minsk
    speaker: {office: president, called: {en: "Director of a dairy", ru: "Директор молокозавода"}, line: {en: "It was healthy on Friday. What has it done?", ru: "В пятницу оно было здоровым. Что оно сделало?"}}
    title: {en: "The milk war", ru: "Молочная война"}
    text: {en: "Russia has banned 500 Belarusian dairy products. In six days the alliance meets in Moscow to create its rapid reaction force, and you are due to take the chair. You can boycott the summit, or sell Russia the dairies that it wants.", ru: "Россия запретила 500 белорусских молочных продуктов. Через шесть дней союз собирается в Москве, чтобы создать силы быстрого реагирования, а вы должны стать председателем. Можно бойкотировать саммит или продать России молокозаводы."}
    stake: {en: "Your dairies, or your seat at the table", ru: "Ваши молокозаводы или место за столом"}
    answers:
      boycott:
        title: {en: "Boycott the alliance", ru: "Бойкотировать союз"}
        act: law
        costs: {}
        days: 0
        order: {kind: membership, option: "boycott"}
        works:
          says: {en: "You are boycotting the council. It is popular at home. Moscow is furious.", ru: "Вы бойкотируете совет. Дома это популярно. Москва в ярости."}
          home: 7
          do:
            - shift: {grievance: [RUS, BLR], by: 0.2}
            - shift: {cohesion: CSTO, by: -0.05}
      sell:
        title: {en: "Sell the dairies", ru: "Продать молокозаводы"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Moscow is friendlier, and you depend on it more. Your farmers feel sold.", ru: "Москва дружелюбнее, и вы больше от неё зависите. Крестьяне считают, что их продали."}
          home: -6
          do:
            - shift: {affinity: [BLR, RUS], by: 0.08, lasting: true}
            - shift: {dependence: [BLR, RUS], by: 0.06, lasting: true}
      attend:
        title: {en: "Attend and say nothing", ru: "Приехать и промолчать"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour. Your public thinks less of you and of the alliance.", ru: "Москва вам обязана. Граждане хуже думают о вас и о союзе."}
          home: -3
          do:
            - shift: {debt: [RUS, BLR], by: 0.15}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
    leave: {answer: attend, says: {en: "Attend and say nothing.", ru: "Приехать и промолчать."}}

  it-was-your-turn:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    since: 2009-07-01
    until: 2009-09-30
    when: 'fired(ksor_signed_2009) and not fired(blr_signs_ksor_2009)'
    past: {member: true}
    opens: true
    once: true
    place: Moscow
    speaker: {office: secretary general}
    title: {en: "Troops for the new force", ru: "Войска для новых сил"}
    text: {en: "Five allies have signed up to the rapid reaction force, and Moscow is waiting for your brigade. Belarusians remember their dead in Afghanistan, and you have promised that their sons will never fight abroad.", ru: "Пять союзников вошли в силы быстрого реагирования, и Москва ждёт вашу бригаду. Белорусы помнят своих погибших в Афганистане, а вы обещали, что их сыновья не будут воевать за границей."}
    stake: {en: "Whether your soldiers can be sent abroad", ru: "Можно ли послать ваших солдат за границу"}
    answers:
      full:
        title: {en: "Commit the brigade fully", ru: "Отдать бригаду без оговорок"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "You have joined the force without conditions. Moscow and Astana owe you. Mothers are angry.", ru: "Вы вошли в силы без условий. Москва и Астана вам обязаны. Матери в гневе."}
          home: -6
          do:
            - sign_force: {organisation: CSTO, state: BLR}
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {debt: [RUS, BLR], by: 0.25}
            - shift: {debt: [KAZ, BLR], by: 0.15}
      case:
        title: {en: "Join, but decide each case yourself", ru: "Войти, но каждый раз решать самому"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "You have joined the force. Each deployment needs your approval. Moscow wanted more.", ru: "Вы вошли в силы. На каждую отправку нужно ваше согласие. Москва хотела большего."}
          do:
            - sign_force: {organisation: CSTO, state: BLR, case_by_case: true}
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {grievance: [RUS, BLR], by: 0.04}
      never:
        title: {en: "Stay out of the force", ru: "Не входить в силы"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You stay out of the force. It is popular. Moscow resents it, and the alliance is less credible.", ru: "Вы остаётесь вне сил. Это популярно. Москва недовольна, союзу меньше верят."}
          home: 6
          do:
            - cancel: {event: blr_signs_ksor_2009}
            - shift: {grievance: [RUS, BLR], by: 0.2}
            - shift: {credibility: CSTO, by: -0.04}
    leave: {answer: case, says: {en: "Join, but decide each case yourself.", ru: "Войти, но каждый раз решать самому."}}

  the-west-is-two-kilometres-away:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: threat
    comes: 2009-09-18
    past: {member: true}
    place: Brest
    speaker: {office: commander, of: RUS, called: {en: "Umpire of the exercise", ru: "Посредник на учениях"}, line: {en: "The town has a code name. It is its name.", ru: "У города есть кодовое название. Оно же и обычное."}}
    title: {en: "Exercise West 2009", ru: "Учения Запад-2009"}
    text: {en: "Moscow wants to rehearse a war against NATO on your western border, with 12,000 troops. Your army would learn a great deal. The Western governments that have just begun to talk to you would be watching from across the fence.", ru: "Москва хочет отрепетировать войну с НАТО на вашей западной границе, с участием 12 000 солдат. Ваша армия многому научится. Западные правительства, только начавшие с вами говорить, будут смотреть из-за забора."}
    stake: {en: "A trained army, or a thaw with the West", ru: "Обученная армия или оттепель с Западом"}
    answers:
      full:
        title: {en: "Hold it at full size", ru: "Провести в полном объёме"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is readier, and Moscow owes you. Washington has cooled.", ru: "Армия готова лучше, Москва вам обязана. Вашингтон охладел."}
          do:
            - shift: {readiness: BLR, by: 0.08}
            - shift: {interoperability: CSTO, by: 0.03}
            - shift: {debt: [RUS, BLR], by: 0.12}
            - shift: {affinity: [BLR, USA], by: -0.1, lasting: true}
      small:
        title: {en: "Halve it and invite observers", ru: "Сократить вдвое и позвать наблюдателей"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Washington is friendlier. Moscow resents it.", ru: "Вашингтон дружелюбнее. Москва недовольна."}
          do:
            - shift: {affinity: [BLR, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.08}
    leave: {answer: small, says: {en: "Halve it and invite observers.", ru: "Сократить вдвое и позвать наблюдателей."}}

  a-third-of-the-budget:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: home
    since: 2010-01-01
    until: 2010-05-31
    once: true
    place: Gomel
    speaker: {office: minister, called: {en: "Director of a refinery", ru: "Директор нефтезавода"}, line: {en: "We are not an industry. We are a difference.", ru: "Мы не отрасль. Мы разница."}}
    title: {en: "A duty on Russian oil", ru: "Пошлина на российскую нефть"}
    text: {en: "You bought Russian oil free of duty and sold petrol to Europe; the difference was a third of your budget. Moscow has ended that. It will relent if you sell it your pipelines. Venezuela offers oil by sea, at a painful price.", ru: "Вы покупали российскую нефть без пошлины и продавали бензин Европе; разница давала треть бюджета. Москва с этим покончила. Она уступит, если вы продадите ей трубопроводы. Венесуэла предлагает нефть морем, но очень дорого."}
    stake: {en: "Your last hold over Moscow", ru: "Ваш последний рычаг против Москвы"}
    answers:
      sell:
        title: {en: "Sell the pipelines", ru: "Продать трубопроводы"}
        act: money
        costs: {treasury: -2}
        days: 0
        works:
          says: {en: "Oil is cheap again, and there will be no gas cut this summer. You depend much more on Russia.", ru: "Нефть снова дешева, и летом газ не отключат. Вы намного больше зависите от России."}
          home: -4
          do:
            - pressure: {kind: price_discount, from: RUS, on: BLR, strength: 0.4}
            - shift: {dependence: [BLR, RUS], by: 0.12, lasting: true}
            - cancel: {event: gas_cut_2010}
      tankers:
        title: {en: "Ship oil from Venezuela", ru: "Возить нефть из Венесуэлы"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "You depend less on Russia and are closer to Ukraine, whose port you use. Moscow resents it.", ru: "Вы меньше зависите от России и ближе к Украине, чьим портом пользуетесь. Москва недовольна."}
          home: 3
          do:
            - shift: {dependence: [BLR, RUS], by: -0.12, lasting: true}
            - shift: {affinity: [BLR, UKR], by: 0.1, lasting: true}
            - shift: {grievance: [RUS, BLR], by: 0.1}
      pay:
        title: {en: "Pay the duty and freeze wages", ru: "Платить пошлину и заморозить зарплаты"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The country is less stable, and people think less of Russia's alliance.", ru: "Страна менее устойчива, и люди хуже думают о союзе с Россией."}
          home: -4
          do:
            - shift: {stability: BLR, by: -0.04}
            - shift: {opinion: [BLR, CSTO], by: -0.06}
    leave: {answer: pay, says: {en: "Pay the duty and freeze wages.", ru: "Платить пошлину и заморозить зарплаты."}}

  a-president-needs-a-room:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    since: 2010-04-01
    until: 2010-07-31
    when: 'outcome(kyrgyz_april_2010) == "government_fallen"'
    once: true
    place: Minsk
    speaker: {office: envoy, of: KGZ, called: {en: "Guest with a great deal of luggage", ru: "Гость с большим багажом"}, line: {en: "Only until things have calmed down. Or I have.", ru: "Только пока всё не успокоится. Или я."}}
    title: {en: "A president needs a room", ru: "Президенту нужна комната"}
    text: {en: "Kyrgyzstan's ousted president asks for asylum. His guards shot dozens of protesters, and the new government wants him for trial. Moscow was glad to see him fall. Other presidents would like to know that there is somewhere to go.", ru: "Свергнутый президент Кыргызстана просит убежища. Его охрана застрелила десятки протестующих, и новая власть хочет его судить. Москва была рада его падению. Другим президентам приятно знать, что есть куда уехать."}
    stake: {en: "Solidarity among presidents", ru: "Солидарность президентов"}
    answers:
      asylum:
        title: {en: "Give him a villa", ru: "Дать ему виллу"}
        act: pledge
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Astana and Dushanbe owe you a favour. Bishkek is furious, and Moscow annoyed.", ru: "Астана и Душанбе вам обязаны. Бишкек в ярости, Москва раздражена."}
          do:
            - shift: {debt: [KAZ, BLR], by: 0.2}
            - shift: {debt: [TJK, BLR], by: 0.12}
            - shift: {grievance: [KGZ, BLR], by: 0.3}
            - shift: {grievance: [RUS, BLR], by: 0.08}
      refuse:
        title: {en: "Turn him away", ru: "Отказать ему"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Bishkek owes you a favour. Astana, which must now house him, resents it.", ru: "Бишкек вам обязан. Астана, которой придётся его приютить, недовольна."}
          do:
            - shift: {debt: [KGZ, BLR], by: 0.2}
            - shift: {grievance: [KAZ, BLR], by: 0.1}
    leave: {answer: refuse, says: {en: "Turn him away.", ru: "Отказать ему."}}

  moscow-does-not-take-pies:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: trust
    since: 2010-06-01
    until: 2010-07-31
    when: 'fired(gas_cut_2010) and status(BLR, CSTO) == "member"'
    past: {member: true}
    opens: true
    once: true
    place: Minsk
    speaker: {office: minister, called: {en: "Minister of Energy", ru: "Министр энергетики"}}
    title: {en: "Moscow does not take pies", ru: "Москва не берёт пирогами"}
    text: {en: "Russia has cut your gas over a debt of 200 million dollars. You offered to pay in machinery and cheese, and were refused in public. You can borrow the money from Azerbaijan, or ask what an alliance with such an ally is for.", ru: "Россия урезала вам газ из-за долга в 200 миллионов долларов. Вы предложили расплатиться техникой и сыром и получили публичный отказ. Можно занять у Азербайджана или спросить, зачем нужен союз с таким союзником."}
    stake: {en: "Paying up, or walking out", ru: "Заплатить или хлопнуть дверью"}
    answers:
      baku:
        title: {en: "Borrow from Baku and pay", ru: "Занять у Баку и заплатить"}
        act: money
        costs: {}
        days: 0
        works:
          says: {en: "You are closer to Azerbaijan and in its debt. Armenia resents it.", ru: "Вы ближе к Азербайджану и должны ему. Армения недовольна."}
          do:
            - shift: {affinity: [BLR, AZE], by: 0.15, lasting: true}
            - shift: {debt: [BLR, AZE], by: 0.2}
            - shift: {debt: [AZE, BLR], by: -0.2}
            - shift: {grievance: [ARM, BLR], by: 0.12}
      pay:
        title: {en: "Pay from your reserves", ru: "Заплатить из резервов"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Moscow has less to hold against you. At home it looks like defeat.", ru: "У Москвы меньше претензий к вам. Дома это выглядит поражением."}
          home: -2
          do:
            - shift: {grievance: [RUS, BLR], by: -0.1}
      notice:
        title: {en: "Give notice to the alliance", ru: "Заявить о выходе из союза"}
        act: law
        costs: {influence: 2}
        days: 0
        order: {kind: membership, option: "give_notice"}
        works:
          says: {en: "You have given notice to leave. Relations with Moscow are much worse, with Washington better.", ru: "Вы заявили о выходе. Отношения с Москвой намного хуже, с Вашингтоном лучше."}
          do:
            - shift: {affinity: [BLR, RUS], by: -0.25, lasting: true}
            - shift: {affinity: [BLR, USA], by: 0.15, lasting: true}
            - shift: {stability: BLR, by: -0.05}
    leave: {answer: baku, says: {en: "Borrow from Baku and pay.", ru: "Занять у Баку и заплатить."}}

  the-ice-and-the-plaster:
    bookmark: five-days-in-august
    seats: [BLR]
    calls: home
    since: 2008-10-01
    until: 2010-06-30
    once: true
    calm: true
    minor: true
    place: Vitebsk
    speaker: {office: envoy, called: {en: "Goalkeeper of the other team", ru: "Вратарь команды соперников"}, line: {en: "I let in what I can.", ru: "Пропускаю сколько могу."}}
    title: {en: "Another ice palace", ru: "Ещё один ледовый дворец"}
    text: {en: "You play ice hockey twice a week and have never lost, so every town gets an ice palace. The next is due in a town whose hospital ceiling has just fallen in. The chief doctor has written to you.", ru: "Вы играете в хоккей дважды в неделю и ни разу не проиграли, поэтому ледовый дворец получает каждый город. Следующий намечен там, где в больнице только что рухнул потолок. Главврач написал вам письмо."}
    stake: {en: "What one town thinks of you", ru: "Что думает о вас один город"}
    answers:
      both:
        title: {en: "Repair the hospital too", ru: "Отремонтировать и больницу"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The town has both, and your government is more popular.", ru: "У города есть и то и другое, правительство стало популярнее."}
          home: 5
      scold:
        title: {en: "Scold the governor on television", ru: "Отчитать губернатора по телевизору"}
        act: home
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Viewers enjoyed it. The governor is plastering the ceiling himself.", ru: "Зрителям понравилось. Губернатор штукатурит потолок лично."}
          home: 3
    leave: {answer: scold, says: {en: "Scold the governor on television.", ru: "Отчитать губернатора по телевизору."}}

  a-queue-in-the-north:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: threat
    since: 2008-09-01
    until: 2009-08-31
    when: 'fired(georgia_war_2008)'
    once: true
    place: Petropavl
    speaker: {office: envoy, called: {en: "Headmaster in the north", ru: "Директор школы на севере"}, line: {en: "Half of my staff stood there. Only to ask, they say.", ru: "Там стояла половина моих учителей. Говорят, спросить."}}
    title: {en: "Russian passports in the north", ru: "Российские паспорта на севере"}
    text: {en: "In South Ossetia, Moscow first handed out passports and then came to protect their holders. Now there is a queue at its consulate in your north, where most people are Russian. You can ban dual citizenship or compete for their loyalty.", ru: "В Южной Осетии Москва сначала раздала паспорта, а потом пришла защищать их владельцев. Теперь очередь стоит у её консульства на вашем севере, где большинство русские. Можно карать за второе гражданство или бороться за их лояльность."}
    stake: {en: "The loyalty of your north", ru: "Лояльность вашего севера"}
    answers:
      ban:
        title: {en: "Punish dual citizenship", ru: "Наказывать за второе гражданство"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "Kazakhs approve. Moscow resents it, and the north is restless.", ru: "Казахи одобряют. Москва недовольна, север неспокоен."}
          home: 4
          do:
            - shift: {grievance: [RUS, KAZ], by: 0.15}
            - shift: {stability: KAZ, by: -0.02}
      invest:
        title: {en: "Invest in the north and its schools", ru: "Вложиться в север и его школы"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The country is steadier, and Moscow friendlier. Kazakh nationalists grumble.", ru: "Страна устойчивее, Москва дружелюбнее. Казахские националисты ворчат."}
          home: -2
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, RUS], by: 0.08, lasting: true}
    leave: {answer: ban, says: {en: "Punish dual citizenship.", ru: "Наказывать за второе гражданство."}}

  a-harbour-in-the-way:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: trust
    since: 2008-09-01
    until: 2009-06-30
    when: 'fired(georgia_war_2008)'
    once: true
    place: Batumi
    speaker: {office: envoy, of: GEO, called: {en: "Harbour master of Batumi", ru: "Капитан порта Батуми"}, line: {en: "The view is as it was. There is a warship in it.", ru: "Вид прежний. Только в нём военный корабль."}}
    title: {en: "Your harbour in Georgia", ru: "Ваш порт в Грузии"}
    text: {en: "You own the oil terminal at Batumi, your one export route that avoids Russia. Since the war Moscow has been asking you to drop your plans in Georgia. Washington and Baku want you to ship more through it.", ru: "Вам принадлежит нефтяной терминал в Батуми, единственный путь экспорта в обход России. После войны Москва просит свернуть ваши планы в Грузии. Вашингтон и Баку хотят, чтобы вы возили через него больше."}
    stake: {en: "An export route that Moscow cannot close", ru: "Путь экспорта, который Москва не перекроет"}
    answers:
      expand:
        title: {en: "Expand the route", ru: "Расширить маршрут"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "You depend less on Russia and are closer to Baku and Washington. Moscow resents it.", ru: "Вы меньше зависите от России и ближе к Баку и Вашингтону. Москва недовольна."}
          do:
            - shift: {dependence: [KAZ, RUS], by: -0.1, lasting: true}
            - shift: {affinity: [KAZ, AZE], by: 0.1, lasting: true}
            - shift: {affinity: [KAZ, USA], by: 0.06, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.12}
      drop:
        title: {en: "Drop the plans", ru: "Свернуть планы"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Moscow owes you a favour, and you depend on it more.", ru: "Москва вам обязана, и вы больше от неё зависите."}
          do:
            - shift: {debt: [RUS, KAZ], by: 0.2}
            - shift: {dependence: [KAZ, RUS], by: 0.05, lasting: true}
            - shift: {affinity: [KAZ, GEO], by: -0.1, lasting: true}
    leave: {answer: drop, says: {en: "Drop the plans.", ru: "Свернуть планы."}}

  take-it-out-pass-it-on:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: home
    comes: 2009-02-11
    place: Almaty
    speaker: {office: envoy, called: {en: "Man with seven messages", ru: "Человек с семью сообщениями"}, line: {en: "One is from my mother. One is from my bank.", ru: "Одно от мамы. Одно из моего банка."}}
    title: {en: "A run on the banks", ru: "Набег на банки"}
    text: {en: "Your largest bank is insolvent, and a text message telling everybody to withdraw their money is going round the country. You can rescue it from the oil fund, or make its Western creditors take the loss.", ru: "Крупнейший банк неплатёжеспособен, и по стране ходит СМС с советом срочно забрать деньги. Можно спасти его из нефтяного фонда или переложить убытки на западных кредиторов."}
    stake: {en: "Your savings, or your credit abroad", ru: "Ваши накопления или доверие за рубежом"}
    answers:
      rescue:
        title: {en: "Rescue it from the oil fund", ru: "Спасти из нефтяного фонда"}
        act: money
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "The country is steadier, and Washington approves.", ru: "Страна устойчивее, Вашингтон одобряет."}
          home: 4
          do:
            - shift: {stability: KAZ, by: 0.05}
            - shift: {affinity: [KAZ, USA], by: 0.05, lasting: true}
      default:
        title: {en: "Make foreign creditors pay", ru: "Заставить платить иностранцев"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "You keep the fund. Washington has cooled, and the economy is shaken.", ru: "Фонд цел. Вашингтон охладел, экономику трясёт."}
          do:
            - shift: {affinity: [KAZ, USA], by: -0.12, lasting: true}
            - shift: {stability: KAZ, by: -0.04}
    leave: {answer: default, says: {en: "Make foreign creditors pay.", ru: "Заставить платить иностранцев."}}

  a-brigade-in-new-uniforms:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: trust
    since: 2009-07-01
    until: 2010-03-31
    when: 'fired(ksor_signed_2009)'
    past: {member: true}
    once: true
    place: Almaty
    speaker: {office: chief of staff}
    title: {en: "Your share of the new force", ru: "Ваша доля в новых силах"}
    text: {en: "You have promised an airborne brigade to the rapid reaction force. Equipping it properly would make you the alliance's second military power, and your neighbours would notice. The same money could train a battalion with NATO.", ru: "Вы обещали силам быстрого реагирования десантную бригаду. Если оснастить её как следует, вы станете второй военной силой союза, и соседи это заметят. На те же деньги можно обучить батальон с НАТО."}
    stake: {en: "Weight in the alliance, or a second option", ru: "Вес в союзе или запасной вариант"}
    answers:
      brigade:
        title: {en: "Equip the brigade", ru: "Оснастить бригаду"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Your army is readier and the alliance more credible. Moscow and Bishkek owe you.", ru: "Армия готова лучше, союзу больше верят. Москва и Бишкек вам обязаны."}
          do:
            - shift: {readiness: KAZ, by: 0.08}
            - shift: {credibility: CSTO, by: 0.04}
            - shift: {debt: [RUS, KAZ], by: 0.15}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
      nato:
        title: {en: "Train a battalion with NATO", ru: "Обучить батальон с НАТО"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "Your army is a little readier, and Washington closer. Moscow resents it.", ru: "Армия готова чуть лучше, Вашингтон ближе. Москва недовольна."}
          do:
            - shift: {readiness: KAZ, by: 0.04}
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
            - shift: {grievance: [RUS, KAZ], by: 0.1}
      paper:
        title: {en: "Leave the brigade on paper", ru: "Оставить бригаду на бумаге"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "You have saved the money. The allied armies work together less well.", ru: "Деньги сэкономлены. Армии союзников взаимодействуют хуже."}
          do:
            - shift: {interoperability: CSTO, by: -0.04}
            - shift: {grievance: [RUS, KAZ], by: 0.05}
    leave: {answer: paper, says: {en: "Leave the brigade on paper.", ru: "Оставить бригаду на бумаге."}}

  five-presidents-one-river:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: trust
    comes: 2009-04-28
    place: Almaty
    speaker: {office: minister of energy}
    title: {en: "Five presidents, one river", ru: "Пять президентов, одна река"}
    text: {en: "You are hosting a summit on water. Kyrgyzstan and Tajikistan want new dams for winter electricity. Uzbekistan wants the water for its summer crops, as do your own farmers. A compromise needs somebody to pay for winter fuel.", ru: "Вы принимаете саммит о воде. Кыргызстан и Таджикистан хотят новые плотины ради зимнего электричества. Узбекистану вода нужна летом для полей, как и вашим крестьянам. Для компромисса кто-то должен оплатить зимнее топливо."}
    stake: {en: "Peace among your southern allies", ru: "Мир между южными союзниками"}
    answers:
      pay:
        title: {en: "Pay for the mountain states' fuel", ru: "Оплатить топливо горным странам"}
        act: aid
        costs: {influence: 1, treasury: 3}
        days: 0
        works:
          says: {en: "Uzbekistan is on better terms with both neighbours. Kyrgyzstan is steadier and owes you.", ru: "Узбекистан лучше ладит с обоими соседями. Кыргызстан устойчивее и обязан вам."}
          do:
            - shift: {affinity: [UZB, TJK], by: 0.15, lasting: true}
            - shift: {affinity: [UZB, KGZ], by: 0.15, lasting: true}
            - shift: {stability: KGZ, by: 0.06}
            - shift: {debt: [KGZ, KAZ], by: 0.2}
      down:
        title: {en: "Side with Uzbekistan", ru: "Поддержать Узбекистан"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Tashkent owes you a favour. Bishkek and Dushanbe resent you.", ru: "Ташкент вам обязан. Бишкек и Душанбе обижены."}
          home: 2
          do:
            - shift: {debt: [UZB, KAZ], by: 0.25}
            - shift: {grievance: [KGZ, KAZ], by: 0.12}
            - shift: {grievance: [TJK, KAZ], by: 0.12}
    leave: {answer: down, says: {en: "Side with Uzbekistan.", ru: "Поддержать Узбекистан."}}

  a-judge-before-vienna:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: home
    since: 2009-09-01
    until: 2009-12-31
    once: true
    calm: true
    place: Almaty
    speaker: {office: envoy, flag: at, called: {en: "Envoy from Vienna", ru: "Посланник из Вены"}, line: {en: "We do not interfere. We are only counting the days.", ru: "Мы не вмешиваемся. Мы просто считаем дни."}}
    title: {en: "A trial before your presidency", ru: "Процесс накануне председательства"}
    text: {en: "In January you take the chair of the OSCE, having promised reforms. Your best-known human rights lawyer has just been given four years for a road accident. Washington asks for a pardon; your prosecutors want an example.", ru: "В январе вы станете председателем ОБСЕ, пообещав реформы. Ваш самый известный правозащитник только что получил четыре года за ДТП. Вашингтон просит помиловать его, прокуроры хотят показательного примера."}
    stake: {en: "Your standing in the West", ru: "Ваша репутация на Западе"}
    answers:
      pardon:
        title: {en: "Pardon him", ru: "Помиловать"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Washington is friendlier. Your critics are bolder, and your grip a little looser.", ru: "Вашингтон дружелюбнее. Критики осмелели, хватка чуть слабее."}
          home: 3
          do:
            - shift: {affinity: [KAZ, USA], by: 0.12, lasting: true}
            - shift: {stability: KAZ, by: -0.02}
      jail:
        title: {en: "Let the sentence stand", ru: "Оставить приговор в силе"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "Your grip is firmer. Washington has cooled.", ru: "Хватка крепче. Вашингтон охладел."}
          home: -2
          do:
            - shift: {affinity: [KAZ, USA], by: -0.1, lasting: true}
            - shift: {stability: KAZ, by: 0.03}
    leave: {answer: jail, says: {en: "Let the sentence stand.", ru: "Оставить приговор в силе."}}

  a-million-hectares-of-beans:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: home
    since: 2009-12-01
    until: 2010-07-31
    once: true
    calm: true
    place: Almaty
    speaker: {office: foreign minister, of: CHN, line: {en: "You have steppe. We have people who know beans.", ru: "У вас степь. У нас люди, которые понимают в бобах."}}
    title: {en: "A million hectares for China", ru: "Миллион гектаров для Китая"}
    text: {en: "China's new gas pipeline crosses your steppe, and now Beijing asks to lease a million hectares for soybeans. It pays well and would balance Russia. Nothing brings Kazakhs into the streets faster than land for China.", ru: "Новый китайский газопровод прошёл через вашу степь, а теперь Пекин просит в аренду миллион гектаров под сою. Он хорошо платит и уравновесил бы Россию. Ничто не выводит казахов на улицы быстрее, чем земля для Китая."}
    stake: {en: "A counterweight to Moscow", ru: "Противовес Москве"}
    answers:
      lease:
        title: {en: "Lease the land", ru: "Сдать землю"}
        act: money
        costs: {treasury: -3}
        days: 0
        works:
          says: {en: "You are much closer to China and depend less on Russia. Protests have begun.", ru: "Вы намного ближе к Китаю и меньше зависите от России. Начались протесты."}
          home: -8
          do:
            - shift: {affinity: [KAZ, CHN], by: 0.2, lasting: true}
            - shift: {dependence: [KAZ, RUS], by: -0.06, lasting: true}
            - shift: {stability: KAZ, by: -0.04}
      refuse:
        title: {en: "Refuse", ru: "Отказать"}
        act: home
        costs: {}
        days: 0
        works:
          says: {en: "The refusal is popular. Beijing has cooled.", ru: "Отказ популярен. Пекин охладел."}
          home: 4
          do:
            - shift: {affinity: [KAZ, CHN], by: -0.1, lasting: true}
    leave: {answer: refuse, says: {en: "Refuse.", ru: "Отказать."}}

  day-nineteen:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: home
    since: 2010-03-01
    until: 2010-07-31
    once: true
    place: Zhanaozen
    speaker: {office: envoy, called: {en: "Drilling foreman", ru: "Буровой мастер"}, line: {en: "We pump your oil. Our water comes by lorry.", ru: "Нефть качаем мы. Воду нам возят."}}
    title: {en: "The strike at Zhanaozen", ru: "Забастовка в Жанаозене"}
    text: {en: "Thousands of oil workers in Zhanaozen have been on strike for nineteen days over their pay. The company wants the police to clear the square. The west of the country produces your wealth and sees little of it.", ru: "Тысячи нефтяников в Жанаозене девятнадцатый день бастуют из-за зарплаты. Компания хочет, чтобы полиция очистила площадь. Запад страны создаёт ваше богатство и почти его не видит."}
    stake: {en: "Whether the oil towns rise again", ru: "Поднимутся ли нефтяные города снова"}
    answers:
      pay:
        title: {en: "Meet their demands", ru: "Выполнить требования"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The country is steadier, and your government more popular.", ru: "Страна устойчивее, правительство популярнее."}
          home: 4
          do:
            - shift: {stability: KAZ, by: 0.06}
      clear:
        title: {en: "Clear the square", ru: "Очистить площадь"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The square is empty. The country is angrier and less stable, and Washington has cooled.", ru: "Площадь пуста. Страна злее и менее устойчива, Вашингтон охладел."}
          home: -5
          do:
            - shift: {stability: KAZ, by: -0.04}
            - shift: {affinity: [KAZ, USA], by: -0.05, lasting: true}
    leave: {answer: clear, says: {en: "Clear the square.", ru: "Очистить площадь."}}

  cabbages-at-kordai:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: trust
    since: 2010-04-01
    until: 2010-05-31
    when: 'fired(kyrgyz_april_2010) and not fired(kyrgyz_june_2010)'
    opens: true
    once: true
    place: Almaty
    speaker: {office: envoy, of: KGZ, called: {en: "Envoy from Bishkek", ru: "Посланник из Бишкека"}, line: {en: "We have a revolution, and cabbages. The cabbages rot.", ru: "У нас революция и капуста. Капуста гниёт."}}
    title: {en: "The border at Kordai", ru: "Граница в Кордае"}
    text: {en: "You closed the border when Bishkek rose. Thousands of lorries are waiting, and Kyrgyzstan's economy is choking. Its south is close to violence. Your security service fears that open gates will let the unrest in.", ru: "Когда восстал Бишкек, вы закрыли границу. Тысячи грузовиков стоят, экономика Кыргызстана задыхается. Его юг на грани насилия. Ваши спецслужбы боятся, что через открытые ворота придут беспорядки."}
    stake: {en: "Your neighbour's stability, or your own", ru: "Устойчивость соседа или ваша"}
    answers:
      open:
        title: {en: "Open it, and send fuel and seed", ru: "Открыть и послать топливо и семена"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Kyrgyzstan is much steadier and owes you. Your own country is a little less calm.", ru: "Кыргызстан намного устойчивее и обязан вам. У вас самих чуть менее спокойно."}
          do:
            - pressure: {kind: aid, from: KAZ, on: KGZ, strength: 0.4}
            - shift: {stability: KGZ, by: 0.1}
            - shift: {debt: [KGZ, KAZ], by: 0.3}
            - shift: {stability: KAZ, by: -0.02}
      shut:
        title: {en: "Keep it shut", ru: "Держать закрытой"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your country is calmer. Kyrgyzstan is less stable and resents you.", ru: "У вас спокойнее. Кыргызстан менее устойчив и обижен на вас."}
          do:
            - shift: {stability: KAZ, by: 0.02}
            - shift: {stability: KGZ, by: -0.05}
            - shift: {grievance: [KGZ, KAZ], by: 0.2}
    leave: {answer: shut, says: {en: "Keep it shut.", ru: "Держать закрытой."}}

  policemen-for-osh:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: trust
    comes: 2010-06-13
    when: 'crisis_open(kyrgyz_june_2010)'
    past: {member: true}
    place: Astana
    speaker: {office: envoy, flag: at, called: {en: "Envoy from Vienna", ru: "Посланник из Вены"}}
    title: {en: "Osh is burning", ru: "Ош горит"}
    text: {en: "Kyrgyz and Uzbeks are killing each other in Osh. You chair the OSCE and are Kyrgyzstan's richest neighbour. You can ask the alliance to send peacekeepers, or send your own police. Tashkent wants no foreign troops near its border.", ru: "В Оше киргизы и узбеки убивают друг друга. Вы председатель ОБСЕ и самый богатый сосед Кыргызстана. Можно предложить союзу послать миротворцев или отправить свою полицию. Ташкент не хочет чужих войск у своей границы."}
    stake: {en: "Whether anybody goes to Osh", ru: "Придёт ли кто-нибудь в Ош"}
    answers:
      alliance:
        title: {en: "Call for alliance peacekeepers", ru: "Призвать миротворцев союза"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "You have called for peacekeepers. Bishkek owes you. Tashkent resents it.", ru: "Вы призвали послать миротворцев. Бишкек вам обязан. Ташкент недоволен."}
          do:
            - offer_peacekeepers: {organisation: CSTO, crisis: kyrgyz_june_2010}
            - shift: {debt: [KGZ, KAZ], by: 0.15}
            - shift: {grievance: [UZB, KAZ], by: 0.12}
      police:
        title: {en: "Send your own police", ru: "Послать свою полицию"}
        act: arms
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "1,000 of your police are in Osh. Bishkek owes you a large favour. Your public is uneasy.", ru: "1000 ваших полицейских в Оше. Бишкек вам крупно обязан. Ваши граждане встревожены."}
          home: -4
          do:
            - enlist: {of: kyrgyz_june_2010, men: 1000}
            - shift: {debt: [KGZ, KAZ], by: 0.3}
      envoy:
        title: {en: "Send an envoy", ru: "Послать представителя"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Your envoy has expressed concern. Bishkek resents how little you did.", ru: "Ваш представитель выразил озабоченность. Бишкек обижен, что вы сделали так мало."}
          do:
            - shift: {grievance: [KGZ, KAZ], by: 0.12}
    leave: {answer: envoy, says: {en: "Send an envoy.", ru: "Послать представителя."}}

  the-grandfather-of-apples:
    bookmark: five-days-in-august
    seats: [KAZ]
    calls: home
    since: 2008-10-01
    until: 2010-06-30
    once: true
    calm: true
    minor: true
    place: Almaty
    speaker: {office: envoy, called: {en: "Botanist under a tree", ru: "Ботаник под деревом"}, line: {en: "Every apple you have ever eaten comes from this slope.", ru: "Каждое яблоко, что вы ели, родом с этого склона."}}
    title: {en: "The grandfather of apples", ru: "Дедушка всех яблок"}
    text: {en: "All the world's apples descend from a wild forest above Almaty. Most of it has been cleared for villas, several of them your ministers'. A botanist of eighty has chained herself to one of the last trees.", ru: "Все яблоки мира происходят из дикого леса над Алматы. Большую его часть вырубили под виллы, в том числе ваших министров. Восьмидесятилетняя женщина-ботаник приковала себя к одному из последних деревьев."}
    stake: {en: "A forest, and a city's affection", ru: "Лес и любовь города"}
    answers:
      buy:
        title: {en: "Buy the land for a reserve", ru: "Выкупить землю под заповедник"}
        act: money
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "The forest is safe, and your government is more popular.", ru: "Лес спасён, правительство стало популярнее."}
          home: 5
      villa:
        title: {en: "Pull down one minister's villa", ru: "Снести виллу одного министра"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "Almaty came out to watch, and thinks better of you.", ru: "Алматы вышел посмотреть и думает о вас лучше."}
          home: 3
    leave: {answer: villa, says: {en: "Pull down one minister's villa.", ru: "Снести виллу одного министра."}}
