# yaml-language-server: $schema=../scenario.schema.json
# "A Telephone in Conakry": Sierra Leone, May 1997 to May 1999, governed from a hotel. Occasions are from the history of these months (background);
# people, words and numbers on the cards are invented. Meter changes are estimates.

bookmarks:
  telephone-in-conakry:
    day: 1997-05-26
    until: 1999-04-30
    title: {en: "A Telephone in Conakry", ru: "Телефон в Конакри"}
    line: {en: "Your army has your capital. You have a hotel room.", ru: "У вашей армии ваша столица. У вас номер в гостинице."}
    story: {en: "They opened the prison first and the bank second. You left with a suitcase and a radio. The neighbours have a treaty about tariffs, with soldiers on its last page. The one who has the soldiers is a dictator, and would love to restore your democracy.", ru: "Сначала они открыли тюрьму, потом банк. Вы уехали с чемоданом и рацией. У соседей есть договор о пошлинах, а на его последней странице солдаты. Тот, у кого эти солдаты, диктатор, и он с радостью восстановил бы вашу демократию."}
    scene: night
    heat: 3
    places:
      Lungi: [-13.2, 8.62]
      Kono: [-10.97, 8.64]
      Kenema: [-11.19, 7.88]
      Conakry: [-13.71, 9.51]
    seats:
      SLE:
        line: {en: "You were elected. It says so on the letter paper.", ru: "Вас избрали. Так написано на бланке."}
        office: president
        aims:
          state-house:
            title: {en: "You sleep in State House", ru: "Вы ночуете в президентском дворце"}
            text: {en: "The junta is defeated, or agrees to a settlement.", ru: "Хунта разбита или идёт на соглашение."}
            condition: 'outcome(freetown-1997) == "government_fallen" or outcome(freetown-1997) == "settled"'
            by: 1999-04-30
            won: {en: "The junta no longer has the house to itself. The furniture has gone.", ru: "Дворец больше не принадлежит одной хунте. Мебели в нём уже нет."}
            lost: {en: "The junta was not driven out. You know Conakry quite well by now.", ru: "Хунту не выгнали. Конакри вы уже неплохо знаете."}
            headline: {en: "Back in State House", ru: "Снова во дворце"}
            missed: {en: "Still in Conakry", ru: "Всё ещё в Конакри"}
          january:
            title: {en: "Not Nigeria alone", ru: "Не одна Нигерия"}
            text: {en: "Nigerian, Ghanaian and Guinean troops serve in the country at the same time.", ru: "В стране одновременно служат войска Нигерии, Ганы и Гвинеи."}
            condition: 'troops_sent(NGA, SLE) > 0 and troops_sent(GHA, SLE) > 0 and troops_sent(GIN, SLE) > 0'
            by: 1997-12-31
            won: {en: "Three armies came, so it was not an occupation.", ru: "Пришли три армии, так что это не оккупация."}
            lost: {en: "The three armies never stood side by side.", ru: "Три армии так и не встали рядом."}
          law:
            title: {en: "The treaty forbids the next coup", ru: "Договор запрещает следующий переворот"}
            text: {en: "The treaty allows troops against a coup.", ru: "Договор разрешает войска против переворота."}
            condition: 'troops_allowed(ECOWAS, coup)'
            day: 1999-04-30
            won: {en: "The next major will have to read the treaty first.", ru: "Следующему майору придётся сначала прочесть договор."}
            lost: {en: "A coup is still an internal affair.", ru: "Переворот по-прежнему внутреннее дело."}

cards:
  the-last-page:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: threat
    until: 1997-06-30
    when: 'crisis_open(freetown-1997)'
    opens: true
    once: true
    place: Lungi
    speaker: {office: commander, called: {en: "Commander, Lungi airport", ru: "Комендант аэропорта Лунги"}, line: {en: "We hold half of the runway. It is the better half.", ru: "Половина полосы наша. Та, что получше."}}
    title: {en: "A letter from exile", ru: "Письмо из изгнания"}
    text: {en: "Soldiers have overthrown you and invited the rebels into Freetown. You are in Guinea. Nigeria holds the airport and wants to fight; Ghana and Ivory Coast prefer talks. The Community is waiting to hear what you ask for.", ru: "Солдаты свергли вас и позвали мятежников во Фритаун. Вы в Гвинее. Нигерия держит аэропорт и хочет воевать; Гана и Кот-д’Ивуар предпочитают переговоры. Сообщество ждёт, о чём вы попросите."}
    stake: {en: "Whether anybody fights for you", ru: "Будет ли кто-нибудь за вас воевать"}
    answers:
      force:
        title: {en: "Ask the Community for troops", ru: "Просить у Сообщества войска"}
        act: appeal
        costs: {}
        days: 0
        chance: judged
        order: {kind: appeal, option: "rapid_reaction_force"}
        works:
          says: {en: "The council has voted for your request.", ru: "Совет проголосовал за вашу просьбу."}
        fails:
          says: {en: "The council has not granted the troops.", ru: "Совет не дал войск."}
      envoys:
        title: {en: "Ask for no troops, and try talks", ru: "Не просить войск и начать переговоры"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The fighting has eased. Ghana and Ivory Coast are closer to you; Nigeria is annoyed.", ru: "Бои поутихли. Гана и Кот-д’Ивуар ближе к вам, Нигерия раздражена."}
          do:
            - intensify: {of: freetown-1997, by: -0.1}
            - shift: {affinity: [SLE, GHA], by: 0.12, lasting: true}
            - shift: {affinity: [SLE, CIV], by: 0.12, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.1}
      hunters:
        title: {en: "Rely on the hunters' militias", ru: "Положиться на ополчение охотников"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "1,500 hunters have joined the fight against the junta.", ru: "1500 охотников вступили в бой с хунтой."}
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 1500}
    leave: {answer: force, says: {en: "Ask the Community for troops.", ru: "Просить у Сообщества войска."}}

  radio-in-a-tent:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: home
    until: 1998-02-28
    when: 'crisis_open(freetown-1997)'
    once: true
    place: Lungi
    speaker: {office: minister, called: {en: "Minister of Information", ru: "Министр информации"}, line: {en: "We have a mast, a tent, and one cassette.", ru: "У нас есть мачта, палатка и одна кассета."}}
    title: {en: "A radio station in a tent", ru: "Радиостанция в палатке"}
    text: {en: "Britain has given you a transmitter at Lungi airport, and all Freetown listens in secret. You can call on people to rise, and the junta will take revenge on them. Or you can promise its soldiers an amnesty.", ru: "Британия дала вам передатчик в аэропорту Лунги, и весь Фритаун тайком его слушает. Можно призвать людей восстать, и хунта им отомстит. А можно пообещать её солдатам амнистию."}
    stake: {en: "Your supporters' lives", ru: "Жизни ваших сторонников"}
    answers:
      rise:
        title: {en: "Call for a rising", ru: "Призвать к восстанию"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "1,000 people have joined your side. The fighting is fiercer.", ru: "На вашу сторону встала 1000 человек. Бои стали ожесточённее."}
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 1000}
            - intensify: {of: freetown-1997, by: 0.08}
      amnesty:
        title: {en: "Promise an amnesty", ru: "Пообещать амнистию"}
        act: pledge
        costs: {}
        days: 0
        works:
          says: {en: "500 soldiers have come over to you. The junta's victims are bitter.", ru: "К вам перешли 500 солдат. Жертвам хунты горько."}
          home: -4
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 500}
    leave: {answer: amnesty, says: {en: "Promise an amnesty.", ru: "Пообещать амнистию."}}

  a-ship-from-freetown:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: trust
    since: 1997-07-01
    until: 1998-01-31
    when: 'crisis_open(freetown-1997)'
    once: true
    place: Conakry
    speaker: {office: ambassador, line: {en: "They say: an embargo. I say: that is my cousin's rice.", ru: "Они говорят: эмбарго. Я говорю: это рис моего брата."}}
    title: {en: "A blockade of your own country", ru: "Блокада собственной страны"}
    text: {en: "Nigeria wants to blockade Freetown until the junta runs out of fuel. The rice would stop too, and your voters would starve first. Ghana asks you to insist that food gets through.", ru: "Нигерия хочет блокировать Фритаун, пока у хунты не кончится топливо. Рис тоже перестанет поступать, и первыми голодать будут ваши избиратели. Гана просит вас настоять, чтобы еду пропускали."}
    stake: {en: "The junta's fuel, and your people's rice", ru: "Топливо хунты и рис вашего народа"}
    answers:
      total:
        title: {en: "Back a total blockade", ru: "Поддержать полную блокаду"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "The junta's army is less ready, and Nigeria owes you. Hungry people blame you.", ru: "Армия хунты готова хуже, Нигерия вам обязана. Голодные люди винят вас."}
          home: -7
          do:
            - shift: {readiness: SLE, by: -0.1}
            - shift: {debt: [NGA, SLE], by: 0.2}
      rice:
        title: {en: "Insist that food gets through", ru: "Настоять на пропуске еды"}
        act: aid
        costs: {}
        days: 0
        works:
          says: {en: "People are grateful, and Ghana is closer. Nigeria resents your softness.", ru: "Люди благодарны, Гана ближе. Нигерию раздражает ваша мягкость."}
          home: 5
          do:
            - shift: {affinity: [SLE, GHA], by: 0.12, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.12}
    leave: {answer: rice, says: {en: "Insist that food gets through.", ru: "Настоять на пропуске еды."}}

  colonel-from-london:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: threat
    since: 1997-09-01
    until: 1998-02-28
    when: 'crisis_open(freetown-1997)'
    once: true
    place: Conakry
    speaker: {office: envoy, called: {en: "A retired colonel", ru: "Полковник в отставке"}, line: {en: "Thirty-five tons. I can do Thursday.", ru: "Тридцать пять тонн. Могу в четверг."}}
    title: {en: "Rifles from a London firm", ru: "Винтовки от лондонской фирмы"}
    text: {en: "A retired British colonel offers thirty tons of rifles for your militias, to be paid for in diamond concessions. A UN embargo forbids arms for either side. If the story gets out, it will embarrass London, your best friend.", ru: "Отставной британский полковник предлагает тридцать тонн винтовок для вашего ополчения в обмен на алмазные концессии. Эмбарго ООН запрещает оружие для обеих сторон. Огласка поставит в неловкое положение Лондон, вашего лучшего друга."}
    stake: {en: "Weapons now, or Britain's help later", ru: "Оружие сейчас или помощь Британии потом"}
    answers:
      buy:
        title: {en: "Buy the rifles", ru: "Купить винтовки"}
        act: arms
        costs: {treasury: 1}
        days: 0
        works:
          says: {en: "2,500 more militiamen are armed against the junta. Relations with London are worse.", ru: "Против хунты вооружены ещё 2500 ополченцев. Отношения с Лондоном хуже."}
          home: -3
          do:
            - enlist: {of: freetown-1997, side: challenger, men: 2500}
            - shift: {affinity: [SLE, GBR], by: -0.15, lasting: true}
      refuse:
        title: {en: "Respect the embargo", ru: "Соблюдать эмбарго"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "London is closer and owes you. Your militias feel abandoned.", ru: "Лондон ближе и обязан вам. Ваши ополченцы чувствуют себя брошенными."}
          home: -3
          do:
            - shift: {affinity: [SLE, GBR], by: 0.1, lasting: true}
            - shift: {debt: [GBR, SLE], by: 0.15}
    leave: {answer: refuse, says: {en: "Respect the embargo.", ru: "Соблюдать эмбарго."}}

  bill-from-abuja:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: trust
    since: 1997-08-01
    until: 1998-05-31
    once: true
    place: Abuja
    speaker: {office: president, of: NGA, called: {en: "A general in sunglasses", ru: "Генерал в тёмных очках"}, line: {en: "I am very fond of democracy. Abroad.", ru: "Я очень люблю демократию. За границей."}}
    title: {en: "Nigeria names its price", ru: "Нигерия называет цену"}
    text: {en: "Nigeria's military ruler has hanged a writer and jailed the winner of an election. His army is your best hope. He wants you to praise him at the Commonwealth summit, where Britain wants him condemned.", ru: "Военный правитель Нигерии повесил писателя и посадил победителя выборов. Его армия — ваша главная надежда. Он хочет, чтобы вы похвалили его на саммите Содружества, где Британия добивается его осуждения."}
    stake: {en: "Nigeria's soldiers, or Britain's respect", ru: "Солдаты Нигерии или уважение Британии"}
    answers:
      praise:
        title: {en: "Praise him", ru: "Похвалить его"}
        act: pledge
        costs: {}
        days: 0
        works:
          says: {en: "Nigeria owes you a large favour. London and Washington have cooled.", ru: "Нигерия вам крупно обязана. Лондон и Вашингтон охладели."}
          home: -3
          do:
            - shift: {debt: [NGA, SLE], by: 0.35}
            - shift: {affinity: [SLE, GBR], by: -0.1, lasting: true}
            - shift: {affinity: [SLE, USA], by: -0.1, lasting: true}
      silent:
        title: {en: "Be ill on the day", ru: "Заболеть в этот день"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "London is friendlier. Nigeria resents your ingratitude.", ru: "Лондон дружелюбнее. Нигерия обижена вашей неблагодарностью."}
          do:
            - shift: {affinity: [SLE, GBR], by: 0.08, lasting: true}
            - shift: {grievance: [NGA, SLE], by: 0.15}
    leave: {answer: silent, says: {en: "Be ill on the day.", ru: "Заболеть в этот день."}}

  four-hundred-thousand:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: trust
    since: 1997-07-01
    until: 1999-04-30
    once: true
    place: Conakry
    speaker: {office: envoy, called: {en: "Doctor in a camp", ru: "Врач в лагере"}, line: {en: "They ask when. I say: soon. Since June.", ru: "Спрашивают когда. Говорю: скоро. С июня."}}
    title: {en: "Refugees in Guinea", ru: "Беженцы в Гвинее"}
    text: {en: "Hundreds of thousands of your people live in camps in Guinea, which is running out of patience and firewood. Your commanders want to recruit there. Guinea fears that this will bring the war across its border.", ru: "Сотни тысяч ваших граждан живут в лагерях в Гвинее, у которой кончаются терпение и дрова. Ваши командиры хотят вербовать там бойцов. Гвинея боится, что так война перейдёт её границу."}
    stake: {en: "Recruits, or your host's goodwill", ru: "Новобранцы или расположение хозяина"}
    answers:
      pay:
        title: {en: "Pay towards the camps", ru: "Дать денег на лагеря"}
        act: aid
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "Guinea is steadier and owes you a large favour.", ru: "Гвинея устойчивее и крупно вам обязана."}
          home: 3
          do:
            - shift: {stability: GIN, by: 0.03}
            - shift: {debt: [GIN, SLE], by: 0.3}
      recruit:
        title: {en: "Recruit in the camps", ru: "Вербовать в лагерях"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "Your forces are stronger. Guinea is less stable and resents you.", ru: "Ваши силы крепче. Гвинея менее устойчива и обижена на вас."}
          do:
            - shift: {readiness: SLE, by: 0.06}
            - shift: {stability: GIN, by: -0.03}
            - shift: {grievance: [GIN, SLE], by: 0.2}
      thank:
        title: {en: "Thank Guinea warmly", ru: "Горячо поблагодарить Гвинею"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Guinea would have preferred firewood, and resents it.", ru: "Гвинея предпочла бы дрова и обижена."}
          do:
            - shift: {grievance: [GIN, SLE], by: 0.08}
    leave: {answer: thank, says: {en: "Thank Guinea warmly.", ru: "Горячо поблагодарить Гвинею."}}

  man-from-antwerp:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: home
    since: 1997-10-01
    until: 1999-04-30
    when: 'crisis_open(sierra-leone-1991)'
    once: true
    place: Kono
    speaker: {office: envoy, called: {en: "A man from Antwerp", ru: "Человек из Антверпена"}, line: {en: "I pay today. You may dig when you are back.", ru: "Плачу сегодня. Копать можно, когда вернётесь."}}
    title: {en: "Diamonds through Liberia", ru: "Алмазы через Либерию"}
    text: {en: "The rebels pay for their war with your diamonds, sold through Liberia with help from Burkina Faso. You can accuse both governments before the Community, where both have votes. A dealer from Antwerp offers cash for the same mines.", ru: "Мятежники оплачивают войну вашими алмазами, которые продают через Либерию при помощи Буркина-Фасо. Можно обвинить оба правительства перед Сообществом, где у обоих есть голос. Торговец из Антверпена предлагает деньги за те же прииски."}
    stake: {en: "The rebels' income, or two votes", ru: "Доходы мятежников или два голоса"}
    answers:
      accuse:
        title: {en: "Ask the council to name Liberia", ru: "Просить совет осудить Либерию"}
        act: appeal
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your statement is before the council. Liberia and Burkina Faso resent you.", ru: "Ваше заявление внесено в совет. Либерия и Буркина-Фасо на вас в обиде."}
          home: 4
          do:
            - propose: {organisation: ECOWAS, by: SLE, matter: statement, about: SLE, names: LBR}
            - shift: {grievance: [LBR, SLE], by: 0.2}
            - shift: {grievance: [BFA, SLE], by: 0.2}
      sell:
        title: {en: "Sell the concession", ru: "Продать концессию"}
        act: money
        costs: {treasury: -3}
        days: 0
        works:
          says: {en: "You have money. The fight for the mines is fiercer, and people call you a thief.", ru: "Деньги у вас есть. Борьба за прииски ожесточилась, а люди зовут вас вором."}
          home: -6
          do:
            - intensify: {of: sierra-leone-1991, by: 0.08}
      quiet:
        title: {en: "Complain in private", ru: "Пожаловаться без огласки"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Liberia owes you for your discretion. 500 more rebels have been armed.", ru: "Либерия обязана вам за деликатность. Вооружены ещё 500 мятежников."}
          do:
            - shift: {debt: [LBR, SLE], by: 0.15}
            - enlist: {of: sierra-leone-1991, side: challenger, men: 500}
    leave: {answer: quiet, says: {en: "Complain in private.", ru: "Пожаловаться без огласки."}}

  paymaster:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: threat
    since: 1997-09-01
    until: 1999-04-30
    when: 'outcome(freetown-1997) == "government_fallen"'
    opens: true
    once: true
    place: Freetown
    speaker: {office: chief of staff, line: {en: "We pay fourteen thousand soldiers. I have met three.", ru: "Мы платим четырнадцати тысячам солдат. Я видел троих."}}
    title: {en: "What to do with the army", ru: "Что делать с армией"}
    text: {en: "You are back in Freetown. The army that overthrew you expects to be paid as before. Nigeria offers to build you a new one, slowly. Dismissed soldiers know the way to the rebels' camps.", ru: "Вы вернулись во Фритаун. Армия, которая вас свергла, ждёт прежнего жалованья. Нигерия предлагает создать вам новую, но не быстро. Уволенные солдаты знают дорогу в лагеря мятежников."}
    stake: {en: "The next coup, or the next offensive", ru: "Следующий переворот или следующее наступление"}
    answers:
      disband:
        title: {en: "Disband it", ru: "Распустить её"}
        act: law
        costs: {influence: 1}
        days: 0
        works:
          says: {en: "The state is steadier and closer to Nigeria. Your own forces are much weaker.", ru: "Государство устойчивее и ближе к Нигерии. Ваши собственные силы намного слабее."}
          home: 4
          do:
            - shift: {stability: SLE, by: 0.06}
            - shift: {affinity: [SLE, NGA], by: 0.1, lasting: true}
            - shift: {readiness: SLE, by: -0.12}
      retrain:
        title: {en: "Vet it and retrain it", ru: "Проверить и переобучить"}
        act: arms
        costs: {treasury: 3}
        days: 0
        works:
          says: {en: "Your army is readier, and the state a little steadier.", ru: "Армия готова лучше, государство чуть устойчивее."}
          do:
            - shift: {readiness: SLE, by: 0.1}
            - shift: {stability: SLE, by: 0.03}
      keep:
        title: {en: "Pay it and hope", ru: "Платить и надеяться"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The plotters keep their rifles. The state is less stable, and voters are dismayed.", ru: "Заговорщики остались при оружии. Государство менее устойчиво, избиратели в смятении."}
          home: -4
          do:
            - shift: {stability: SLE, by: -0.05}
    leave: {answer: keep, says: {en: "Pay it and hope.", ru: "Платить и надеяться."}}

  corporal-in-a-cell:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: threat
    since: 1998-07-01
    until: 1999-04-30
    when: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    once: true
    place: Freetown
    speaker: {office: minister, called: {en: "Attorney General", ru: "Генеральный прокурор"}, line: {en: "He asks for a lawyer, a camera and a ministry.", ru: "Он просит адвоката, фотоаппарат и министерство."}}
    title: {en: "The rebel leader in your prison", ru: "Вождь мятежников в вашей тюрьме"}
    text: {en: "The corporal who began the war is your prisoner, and the crowds want him hanged. His commanders offer peace if he gets a pardon, a place in the government and the diamond mines. Otherwise they will come for him.", ru: "Капрал, начавший войну, сидит у вас в тюрьме, и толпа требует его повесить. Его командиры предлагают мир, если он получит помилование, место в правительстве и алмазные прииски. Иначе они придут за ним сами."}
    stake: {en: "Justice, or an end to the war", ru: "Справедливость или конец войны"}
    answers:
      pardon:
        title: {en: "Pardon him and share power", ru: "Помиловать и разделить власть"}
        act: pledge
        costs: {influence: 3, treasury: 2}
        days: 0
        works:
          says: {en: "The war with the rebels is over. Its victims will never forgive you, and London has cooled.", ru: "Война с мятежниками окончена. Её жертвы вас не простят, Лондон охладел."}
          home: -14
          do:
            - end_crisis: {of: sierra-leone-1991}
            - shift: {affinity: [SLE, GBR], by: -0.1, lasting: true}
            - shift: {stability: SLE, by: -0.04}
      hang:
        title: {en: "Sentence him to death", ru: "Приговорить к смерти"}
        act: law
        costs: {}
        days: 0
        works:
          says: {en: "The sentence is popular. 2,000 more rebels have joined a fiercer war.", ru: "Приговор популярен. В разгоревшуюся войну вступили ещё 2000 мятежников."}
          home: 8
          do:
            - enlist: {of: sierra-leone-1991, side: challenger, men: 2000}
            - intensify: {of: sierra-leone-1991, by: 0.15}
      hold:
        title: {en: "Keep him as a hostage", ru: "Держать его заложником"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "The war is a little fiercer. Nigeria is tired of waiting for your decision.", ru: "Война чуть ожесточилась. Нигерия устала ждать вашего решения."}
          do:
            - intensify: {of: sierra-leone-1991, by: 0.05}
            - shift: {grievance: [NGA, SLE], by: 0.08}
    leave: {answer: hold, says: {en: "Keep him as a hostage.", ru: "Держать его заложником."}}

  three-hundred-dollars:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: home
    since: 1998-04-01
    until: 1999-04-30
    when: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    once: true
    place: Kenema
    speaker: {office: minister, called: {en: "Head of the camp", ru: "Начальник лагеря"}, line: {en: "He is eleven. He has been a major.", ru: "Ему одиннадцать. Он уже был майором."}}
    title: {en: "Three hundred dollars a gun", ru: "Триста долларов за ствол"}
    text: {en: "Donors propose paying each rebel who hands in a gun, with a course in carpentry. You must pay a share. The people whom those rebels mutilated get nothing, and your hunters' militias want the money for ammunition.", ru: "Доноры предлагают платить каждому мятежнику, сдавшему оружие, и учить его плотницкому делу. Часть расходов на вас. Те, кого эти мятежники искалечили, не получат ничего, а ополчение охотников хочет эти деньги на патроны."}
    stake: {en: "Buying peace, or fighting for it", ru: "Купить мир или завоевать его"}
    answers:
      buy:
        title: {en: "Pay for the guns", ru: "Платить за стволы"}
        act: money
        costs: {treasury: 2}
        days: 0
        works:
          says: {en: "The war has eased, and the country is steadier. The victims are bitter.", ru: "Война поутихла, страна устойчивее. Жертвам горько."}
          home: -3
          do:
            - intensify: {of: sierra-leone-1991, by: -0.15}
            - shift: {stability: SLE, by: 0.04}
      hunters:
        title: {en: "Arm the hunters instead", ru: "Лучше вооружить охотников"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "2,000 hunters have joined your side. Private armies make the country less stable.", ru: "На вашу сторону встали 2000 охотников. Частные армии расшатывают страну."}
          do:
            - enlist: {of: sierra-leone-1991, men: 2000}
            - shift: {stability: SLE, by: -0.04}
    leave: {answer: hunters, says: {en: "Arm the hunters instead.", ru: "Лучше вооружить охотников."}}

  a-rule-for-the-next-coup:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: trust
    since: 1998-05-01
    until: 1999-04-30
    when: 'member(SLE, ECOWAS) and not fired(mechanism-1999)'
    once: true
    place: Abuja
    speaker: {office: foreign minister}
    title: {en: "A rule for the next coup", ru: "Правило на случай нового переворота"}
    text: {en: "Ministers are drafting a new security treaty for West Africa. You can propose that the Community may send troops whenever soldiers overthrow a government. The French-speaking states fear that this means Nigerian troops.", ru: "Министры готовят новый договор о безопасности Западной Африки. Можно предложить, чтобы Сообщество могло вводить войска всякий раз, когда военные свергают правительство. Франкоязычные страны боятся, что войска будут нигерийскими."}
    stake: {en: "What happens after the next coup", ru: "Что будет после следующего переворота"}
    answers:
      coups:
        title: {en: "Propose troops against coups", ru: "Предложить войска против переворотов"}
        act: law
        costs: {influence: 2}
        days: 0
        works:
          says: {en: "Your amendment is before the council. Nigeria owes you; Ivory Coast and Burkina Faso resent it.", ru: "Поправка внесена в совет. Нигерия вам обязана; Кот-д’Ивуар и Буркина-Фасо недовольны."}
          do:
            - propose_amendment: {organisation: ECOWAS, by: SLE, set: {in_case_of: {coup: force}}}
            - shift: {debt: [NGA, SLE], by: 0.15}
            - shift: {grievance: [CIV, SLE], by: 0.12}
            - shift: {grievance: [BFA, SLE], by: 0.12}
      wait:
        title: {en: "Side with the cautious", ru: "Поддержать осторожных"}
        act: talk
        costs: {}
        days: 0
        works:
          says: {en: "Ivory Coast and Senegal owe you a favour. Nigeria resents it.", ru: "Кот-д’Ивуар и Сенегал вам обязаны. Нигерия недовольна."}
          do:
            - shift: {debt: [CIV, SLE], by: 0.15}
            - shift: {debt: [SEN, SLE], by: 0.15}
            - shift: {grievance: [NGA, SLE], by: 0.1}
    leave: {answer: wait, says: {en: "Side with the cautious.", ru: "Поддержать осторожных."}}

  lights-in-the-hills:
    bookmark: telephone-in-conakry
    seats: [SLE]
    calls: threat
    since: 1998-11-01
    until: 1999-02-28
    when: 'crisis_open(sierra-leone-1991) and not crisis_open(freetown-1997)'
    once: true
    place: Freetown
    speaker: {office: commander, called: {en: "Commander of the force", ru: "Командующий силами"}, line: {en: "Those lights were not there on Monday.", ru: "В понедельник этих огней не было."}}
    title: {en: "Fires above Freetown", ru: "Огни над Фритауном"}
    text: {en: "Refugees say that the rebels are gathering in the hills above the capital. Nigeria's new government is tired of paying for your war. It will send another brigade only if you meet the cost. Otherwise you can arm the townspeople.", ru: "Беженцы говорят, что мятежники собираются в холмах над столицей. Новому правительству Нигерии надоело платить за вашу войну. Ещё одну бригаду оно пришлёт, только если расходы возьмёте вы. Иначе остаётся вооружить горожан."}
    stake: {en: "The defence of the capital", ru: "Оборона столицы"}
    answers:
      brigade:
        title: {en: "Pay for a Nigerian brigade", ru: "Оплатить нигерийскую бригаду"}
        act: arms
        costs: {treasury: 3}
        days: 0
        promise: {to: NGA, give: support, months: 12}
        works:
          says: {en: "3,000 Nigerian soldiers have joined your side. You owe Nigeria.", ru: "На вашу сторону встали 3000 нигерийских солдат. Вы в долгу у Нигерии."}
          do:
            - enlist: {of: sierra-leone-1991, men: 3000}
            - shift: {debt: [SLE, NGA], by: 0.15}
      town:
        title: {en: "Arm the townspeople", ru: "Вооружить горожан"}
        act: arms
        costs: {}
        days: 0
        works:
          says: {en: "1,000 townspeople have taken up arms. The capital is frightened and less stable.", ru: "1000 горожан взялись за оружие. Столица напугана и менее устойчива."}
          home: -3
          do:
            - enlist: {of: sierra-leone-1991, men: 1000}
            - shift: {stability: SLE, by: -0.04}
    leave: {answer: town, says: {en: "Arm the townspeople.", ru: "Вооружить горожан."}}
