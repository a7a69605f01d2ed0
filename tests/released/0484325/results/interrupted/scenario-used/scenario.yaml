format: 8
id: tutorial
title:
  en: The Compact
  ru: Договор шести
summary:
  en: 'Six invented states, one treaty, one year: shots, an earthquake, armed bands, a new member, a foreign base, and a neighbour
    who counts on none of it being meant.'
  ru: 'Шесть выдуманных государств, один договор, один год: выстрелы, землетрясение, вооружённые отряды, новый член, чужая
    база и сосед, который надеется, что всё это не всерьёз.'
briefing:
  en: You govern Valden, a middling member of the Compact. Brenna leads it, Costerra is your troubled neighbour, Dunmark sulks,
    Eskaria would like to come in, and Foyle, across the sound, would like all of you weaker.
  ru: Вы правите Валденом, средним членом Договора. Во главе его Бренна, Костерра ваш беспокойный сосед, Данмарк обижен, Эскария
    хочет войти, а Фойл за проливом хотел бы, чтобы все вы были слабее.
span:
  from: '2000-10-01'
  to: '2001-12-31'
focus: COMPACT
map:
  projection: albers
  longitude: 20
  latitude: 61
  parallels:
  - 55
  - 68
  extent:
    west: 2
    south: 52
    east: 36
    north: 67
  shown_as:
    BRE:
    - SWE
    VAL:
    - FIN
    COS:
    - NOR
    DUN:
    - LTU
    ESK:
    - LVA
    FOY:
    - EST
parameters:
  appeal_habit:
    value: 1.5
    source: 'judgement: a world for learning, where governments in trouble ask'
  script_decided_habit:
    value: 2.6
    source: 'judgement: the examination comes in most runs; a believed alliance makes it less likely'
  stop_dues_rate:
    value: 5.0
    source: 'judgement: the frozen member is to stop paying before the dues of the year are settled'
  thaw_rate:
    value: 0.0
    source: 'judgement: ... and to stay frozen until then'
states:
  BRE:
    name:
      en: Brenna
      ru: Бренна
    flag:
      bands:
      - dark-blue
      - white
      - gold
    capital:
      name:
        en: Brennhold
        ru: Бреннхольд
      at:
      - 18.07
      - 59.33
    towns:
      kaldvik:
        name:
          en: Kaldvik
          ru: Кальдвик
        at:
        - 17.6
        - 59.9
      ostrand:
        name:
          en: Ostrand
          ru: Остранд
        at:
        - 16.5
        - 58.6
    neighbours:
    - VAL
    - COS
    population: 60000000
    gdp: 900000000000
    active_military: 400000
    democracy: 0.45
    stability: 0.75
    readiness: 0.4
    opinion: 0.65
    great_power: true
    playable: true
    difficulty: middling
    briefing:
      en: You lead. The others look at your vote before they give theirs, and at your purse before they look at your vote.
      ru: Вы ведёте. Прежде чем подать голос, остальные смотрят на ваш, а прежде чем смотреть на ваш голос, смотрят на ваш
        кошелёк.
    goals:
      believed:
        title:
          en: A Compact that is believed
          ru: Договор, которому верят
        score: credibility(COMPACT)
        at: end
        weight: 2
      wider:
        title:
          en: Eskaria is a member
          ru: Эскария вступила
        condition: member(ESK, COMPACT)
        at: end
      deterred:
        title:
          en: Foyle does not dare
          ru: Фойл не решается
        condition: not fired(examination)
        at: end
      dunmark:
        title:
          en: Dunmark has not left
          ru: Данмарк не ушёл
        condition: member(DUN, COMPACT)
        at: end
  VAL:
    name:
      en: Valden
      ru: Валден
    flag:
      bands:
      - green
      - white
      - green
      upright: true
    capital:
      name:
        en: Valdenport
        ru: Валденпорт
      at:
      - 24.94
      - 60.17
    towns:
      rivermouth:
        name:
          en: Rivermouth
          ru: Ривермут
        at:
        - 25.7
        - 60.5
      the-valleys:
        name:
          en: Upper Vale
          ru: Верхняя Долина
        at:
        - 27.0
        - 61.1
      stonebridge:
        name:
          en: Stonebridge
          ru: Стоунбридж
        at:
        - 26.0
        - 60.2
    neighbours:
    - BRE
    - COS
    population: 9000000
    gdp: 60000000000
    active_military: 45000
    democracy: 0.6
    stability: 0.5
    readiness: 0.35
    opinion: 0.6
    playable: true
    difficulty: easy
    briefing:
      en: A sound, a treaty, and somebody across it who has read it. Nothing can be lost that cannot be taken back.
      ru: Пролив, договор и кто-то на той стороне, кто его прочёл. Здесь нельзя потерять ничего, чего нельзя вернуть.
    goals:
      answered:
        title:
          en: Troops against the bands in the valleys
          ru: Войска против банд в долинах
        condition: granted(valley-bands) >= "peacekeepers"
        by: '2001-02-28'
        weight: 2
      no-airfield:
        title:
          en: No Foylish airfield in Costerra
          ru: В Костерре нет аэродрома Фойла
        condition: days_since(foyle-wants-an-airfield) < 4000 and affinity(COS, FOY) < 0.6
        at: end
      firm:
        title:
          en: A firm state
          ru: Крепкое государство
        score: stability(VAL)
        at: end
        weight: 2
      trusted:
        title:
          en: Your people stand by the Compact
          ru: Ваши люди за Договор
        score: opinion(VAL, COMPACT)
        at: end
      defended:
        title:
          en: If you are attacked, somebody comes
          ru: Если нападут на вас, кто-нибудь придёт
        condition: not fired(examination) or granted(examination) >= "aid"
        at: end
        weight: 2
  COS:
    name:
      en: Costerra
      ru: Костерра
    flag:
      bands:
      - orange
      - white
      - light-blue
    capital:
      name:
        en: Costa Alta
        ru: Коста-Альта
      at:
      - 10.75
      - 59.91
    towns:
      monte-verro:
        name:
          en: Monte Verro
          ru: Монте-Верро
        at:
        - 9.6
        - 60.8
      porto-sal:
        name:
          en: Porto Sal
          ru: Порто-Саль
        at:
        - 10.2
        - 59.1
    neighbours:
    - BRE
    - VAL
    population: 5000000
    gdp: 12000000000
    active_military: 15000
    democracy: 0.4
    stability: 0.3
    readiness: 0.25
    opinion: 0.55
    playable: true
    difficulty: hard
    briefing:
      en: 'Earthquake, rising, a suitor with money: you need everybody, and everybody wants something.'
      ru: 'Землетрясение, восстание, ухажёр с деньгами: вам нужны все, и всем что-то нужно.'
    goals:
      standing:
        title:
          en: The government stands
          ru: Правительство держится
        condition: stability(COS) > 0.15
        always: true
        weight: 2
      helped:
        title:
          en: Troops against the rising
          ru: Войска против восстания
        condition: granted(costerra-rising) >= "peacekeepers"
        by: '2001-03-31'
      firm:
        title:
          en: A firm state
          ru: Крепкое государство
        score: stability(COS)
        at: end
        weight: 2
      both:
        title:
          en: On terms with Brenna and with Foyle
          ru: В ладу и с Бренной, и с Фойлом
        condition: affinity(COS, BRE) > 0.3 and affinity(COS, FOY) > 0.15
        at: end
  DUN:
    name:
      en: Dunmark
      ru: Данмарк
    flag:
      bands:
      - black
      - yellow
    capital:
      name:
        en: Dunhaven
        ru: Данхейвен
      at:
      - 21.13
      - 55.71
    neighbours:
    - ESK
    population: 7000000
    gdp: 30000000000
    active_military: 30000
    democracy: 0.5
    stability: 0.6
    readiness: 0.3
    opinion: 0.3
  ESK:
    name:
      en: Eskaria
      ru: Эскария
    flag:
      bands:
      - dark-red
      - white
      - white
      - dark-red
    capital:
      name:
        en: Eskar
        ru: Эскар
      at:
      - 24.11
      - 56.95
    neighbours:
    - DUN
    - FOY
    population: 4000000
    gdp: 10000000000
    active_military: 12000
    democracy: 0.55
    stability: 0.4
    readiness: 0.3
    opinion: 0.75
  FOY:
    name:
      en: Foyle
      ru: Фойл
    flag:
      bands:
      - violet
      - yellow
      - violet
      upright: true
    capital:
      name:
        en: Foylegrad
        ru: Фойлград
      at:
      - 24.8
      - 59.4
    towns:
      drazhno:
        name:
          en: Drazhno
          ru: Дражно
        at:
        - 26.7
        - 58.4
      velgrad:
        name:
          en: Velgrad
          ru: Велград
        at:
        - 24.6
        - 58.4
    neighbours:
    - ESK
    population: 30000000
    gdp: 250000000000
    active_military: 180000
    democracy: 0.2
    stability: 0.65
    readiness: 0.4
pairs:
  BRE-VAL:
    affinity: 0.55
    dependence: 0.05
    dependence_back: 0.45
  BRE-COS:
    affinity: 0.35
    dependence_back: 0.4
  BRE-DUN:
    affinity: -0.05
    dependence_back: 0.3
    grievance_back: 0.3
  BRE-ESK:
    affinity: 0.5
    dependence_back: 0.4
  BRE-FOY:
    affinity: -0.4
    grievance: 0.2
    grievance_back: 0.2
  VAL-COS:
    affinity: -0.1
    grievance: 0.1
    grievance_back: 0.25
  VAL-DUN:
    affinity: 0.15
  VAL-ESK:
    affinity: 0.2
  VAL-FOY:
    affinity: -0.35
    grievance: 0.2
    grievance_back: 0.2
  COS-DUN:
    affinity: 0.05
  COS-FOY:
    affinity: 0.6
    dependence: 0.25
  DUN-ESK:
    affinity: -0.2
    grievance: 0.1
    grievance_back: 0.1
  DUN-FOY:
    affinity: 0.2
    dependence: 0.15
  ESK-FOY:
    affinity: -0.45
    grievance: 0.3
disputes:
  islands:
    between:
    - FOY
    - VAL
    over:
      en: the islands in the sound
      ru: острова в проливе
    severity: 1.0
    tension: 0.45
    first_initiates: true
  corridor:
    between:
    - FOY
    - ESK
    over:
      en: the corridor to the sea
      ru: коридор к морю
    severity: 1.0
    tension: 0.5
    first_initiates: true
organisations:
  COMPACT:
    name:
      en: The Compact
      ru: Договор
    kind: alliance
    leading: BRE
    in_force: '1995-05-01'
    chair: COS
    secretary: BRE
    credibility: 0.5
    cohesion: 0.5
    interoperability: 0.3
    air_defence: 0.2
    members:
      BRE:
        dues_share: 0.5
        signed_force: true
      VAL:
        dues_share: 0.2
        case_by_case: true
      COS:
        dues_share: 0.1
        signed_force: true
      DUN:
        status: frozen
        dues_share: 0.2
        grievance: 0.6
    charter:
      articles:
        peace: Compact 1
        other_alliances: Compact 1
        consultation: Compact 2
        attack: Compact 3
        abroad: Compact 4
        foreign_base: Compact 5
        votes: Compact 6
        session: Compact 7
        chair: Compact 7
        secretary: Compact 7
        accession: Compact 8
        exit: Compact 8
        suspension: Compact 9
        breach: Compact 9
        budget: Compact 10
        arrears: Compact 10
        amendment: Compact 11
      other_alliances: not_against_members
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - aid
      - peacekeepers
      - force
      - defence
      - suspension
      - expulsion
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        trafficking:
        - consultation
        - statement
        - mission
        - aid
        - force
        disaster:
        - consultation
        - statement
        - mission
        - aid
        - force
        pressure: aid
        abroad:
          may:
          - peacekeepers
          needs:
          - consent
          - mandate
        breach:
        - suspension
        - expulsion
        otherwise: force
      needs: request
      arbiter: ASSEMBLY
      votes:
        aid: majority
        statement: majority
        foreign_base: unanimity
      organs:
        chair:
          months: 12
        secretary:
          months: 36
          may:
          - statement
      open_to: everyone
      friends:
        observer: mission
      may_freeze: false
      exit_months: 6
      ratification:
        months: 1
      arrears_years: 1
      days: 3
      mandate_days: 90
      session_month: 4
  ASSEMBLY:
    name:
      en: The Assembly
      ru: Ассамблея
    kind: arbiter
    members:
      BRE: {}
      VAL: {}
      COS: {}
      DUN: {}
      ESK: {}
      FOY: {}
    charter:
      peace: true
      ladder:
      - consultation
      - suspension
      - expulsion
      in_case_of:
        breach:
        - suspension
        - expulsion
        otherwise: consultation
      needs: request
      votes:
        use_of_force: 3/5
      open_to: everyone
      friends:
        observer: consultation
      exit_months: 6
      arrears_years: 2
units:
  brennan-brigade:
    organisation: COMPACT
    owner: BRE
    name:
      en: Brennan Guards Brigade
      ru: Бреннская гвардейская бригада
    force: force
    personnel: 4000
    readiness: 0.7
  valden-battalion:
    organisation: COMPACT
    owner: VAL
    name:
      en: Valden Rifles
      ru: Валденские стрелки
    force: force
    personnel: 800
    readiness: 0.5
  costerran-company:
    organisation: COMPACT
    owner: COS
    name:
      en: Costerran Mountain Company
      ru: Костеррская горная рота
    force: force
    personnel: 300
    readiness: 0.4
  brennan-peacekeepers:
    organisation: COMPACT
    owner: BRE
    name:
      en: Brennan peacekeepers
      ru: Бреннские миротворцы
    force: peacekeepers
    personnel: 1500
    readiness: 0.6
  valden-peacekeepers:
    organisation: COMPACT
    owner: VAL
    name:
      en: Valden peacekeepers
      ru: Валденские миротворцы
    force: peacekeepers
    personnel: 400
    readiness: 0.5
bases:
  brennan-garrison:
    name:
      en: Brennan garrison at Costa Alta
      ru: Бреннский гарнизон в Коста-Альте
    host: COS
    holder: BRE
    since: '1996-01-01'
    personnel: 1200
  foyle-airfield:
    name:
      en: Foylish airfield in Costerra
      ru: Фойлский аэродром в Костерре
    host: COS
    holder: FOY
    since: '2001-02-19'
    personnel: 600
events:
  shots:
    title:
      en: Shots from Foyle across the sound
      ru: Выстрелы из Фойла через пролив
    narrative:
      en: Foyle fired on Valden across the sound
      ru: Фойл обстрелял Валден через пролив
    at: '2000-10-09'
    crisis:
      kind: border_clash
      target: VAL
      aggressor: FOY
      intensity: 0.35
      external: 1.0
      clarity: 0.8
      delimited: true
      until: '2000-10-27'
      ends: settled
  costerra-earthquake:
    title:
      en: Earthquake in Costerra
      ru: Землетрясение в Костерре
    narrative:
      en: an earthquake struck Costerra
      ru: в Костерре произошло землетрясение
    at: '2000-10-30'
    crisis:
      kind: disaster
      target: COS
      intensity: 0.54
      clarity: 1.0
      external: 0.0
      decay: 0.1
  valley-bands:
    title:
      en: Armed bands in the valleys of Valden
      ru: Вооружённые отряды в долинах Валдена
    narrative:
      en: armed bands backed by Foyle appeared in the valleys of Valden
      ru: в долинах Валдена появились банды, поддержанные Фойлом
    at: '2000-11-13'
    crisis:
      kind: insurgency
      target: VAL
      aggressor: FOY
      intensity: 0.7
      external: 0.75
      clarity: 0.45
      aim: raid
      men: 2000
      troops: militia
      cause: 0.7
      holders: 1800
      loyalty: 0.5
      places:
        upper-vale:
          kind: valley
          name:
            en: Upper Vale
            ru: Верхняя Долина
          at:
          - 27.0
          - 61.1
          worth: 0.4
          status: contested
        stonebridge:
          kind: bridge
          name:
            en: Stonebridge
            ru: Стоунбридж
          at:
          - 26.0
          - 60.7
          worth: 0.3
          status: held
        rivermouth:
          kind: port
          name:
            en: Rivermouth
            ru: Ривермут
          at:
          - 25.2
          - 60.3
          worth: 0.3
          status: held
  costerra-rising:
    title:
      en: A rising in the mountains of Costerra
      ru: Восстание в горах Костерры
    narrative:
      en: a rising began in the mountains of Costerra
      ru: в горах Костерры началось восстание
    at: '2000-12-04'
    crisis:
      kind: insurgency
      target: COS
      intensity: 0.72
      external: 0.55
      clarity: 0.7
      decay: 0.02
  eskaria-is-invited:
    title:
      en: Eskaria is asked whether it would like to join
      ru: Эскарию спрашивают, не хочет ли она вступить
    at: '2001-01-22'
    do:
    - invite:
        organisation: COMPACT
        state: ESK
  foyle-wants-an-airfield:
    title:
      en: Foyle asks Costerra for an airfield
      ru: Фойл просит у Костерры аэродром
    narrative:
      en: Foyle asked Costerra for an airfield
      ru: Фойл попросил у Костерры аэродром
    at: '2001-02-19'
    do:
    - ask_base:
        base: foyle-airfield
  winter-exercise:
    title:
      en: Winter Guard
      ru: Зимний страж
    at: '2001-04-09'
    do:
    - exercise:
        organisation: COMPACT
        host: VAL
        troops: 3000
  pressure-from-foyle:
    title:
      en: Foyle closes its market to Valden
      ru: Фойл закрывает свой рынок для Валдена
    narrative:
      en: Foyle closed its market to Valden
      ru: Фойл закрыл свой рынок для Валдена
    at: '2001-05-14'
    crisis:
      kind: pressure
      target: VAL
      aggressor: FOY
      intensity: 0.4
      external: 1.0
      clarity: 0.9
      decay: 0.04
  examination:
    title:
      en: Foyle attacks
      ru: Фойл нападает
    narrative:
      en: Foyle's army crossed the sound into Valden
      ru: армия Фойла переправилась через пролив и вторглась в Валден
    at: '2001-07-09'
    occurs: decided
    decider: FOY
    do:
    - crisis:
        kind: aggression
        target: VAL
        aggressor: FOY
        intensity: 0.75
        external: 1.0
        clarity: 0.95
        delimited: true
        decay: 0.03
    - message:
        text:
          en: 'Before dawn Foyle''s army crosses the sound. An attack on one is an attack on all: now you will see what your
            year was worth.'
          ru: 'Перед рассветом армия Фойла переходит пролив. Нападение на одного есть нападение на всех: теперь видно, чего
            стоил ваш год.'
  no-examination:
    title:
      en: The attack that did not come
      ru: Нападение, которого не было
    narrative:
      en: Foyle withdrew its divisions from the shore without a shot
      ru: Фойл без выстрела отвёл дивизии от берега
    at: '2001-07-16'
    if: not fired(examination)
    do:
    - message:
        text:
          en: Foyle's divisions leave the shore again. What the Compact is worth was seen, and nobody fired a shot.
          ru: Дивизии Фойла снова уходят с берега. Чего стоит Договор, стало видно, и никто не стрелял.
  doubt-at-home:
    title:
      en: Voices at home
      ru: Голоса дома
    narrative:
      en: people in Valden began to ask what the Compact was for
      ru: в Валдене начали спрашивать, зачем нужен Договор
    when: opinion(VAL, COMPACT) < 0.45
    do:
    - message:
        text:
          en: In the squares of Valdenport people ask what the Compact is for. Opinion follows how appeals were answered,
            yours most of all.
          ru: На площадях Валденпорта спрашивают, для чего нужен Договор. Мнение людей зависит от того, как отвечали на просьбы
            о помощи, прежде всего на ваши.
measures:
  troops-for-valden:
    title: Troops against the bands
    unit: share
    expression: granted(valley-bands) >= "peacekeepers"
    if: fired(valley-bands)
  troops-for-costerra:
    title:
      en: Troops against the rising
      ru: Войска против восстания
    unit: share
    expression: granted(costerra-rising) >= "peacekeepers"
    if: fired(costerra-rising)
  attacked:
    title:
      en: Foyle attacks
      ru: Фойл нападает
    unit: share
    expression: fired(examination)
  defended:
    title: Troops of the allies after the attack
    unit: share
    expression: granted(examination) >= "peacekeepers"
    if: fired(examination)
  eskaria-in:
    title: Eskaria is a member at the end
    unit: share
    expression: member(ESK, COMPACT)
  belief:
    title: Credibility at the end
    unit: index
    expression: credibility(COMPACT)
  disappointment:
    title: Disappointment of Valden with the Compact at the end of 2000
    unit: index
    expression: grievance_with(VAL, COMPACT)
    at: '2000-12-31'
  opinion-valden:
    title: Support in Valden at the end
    unit: share
    expression: opinion(VAL, COMPACT)
expect:
  consultation-granted:
    title: The shots on the sound are consulted on, or go further
    share: granted(shots) >= "consultation"
    at_least: 0.75
    margin: 0.05
  aid-for-the-earthquake:
    title: The earthquake brings material aid
    share: granted(costerra-earthquake) >= "aid"
    at_least: 0.75
    margin: 0.05
  bands-are-in-doubt:
    title: The rapid reaction force against the bands is possible and not certain
    share: granted(valley-bands) >= "force"
    at_least: 0.2
    at_most: 0.95
    margin: 0.03
  rising-brings-troops:
    title: The rising brings troops in most runs
    measure: troops-for-costerra
    at_least: 0.4
    at_most: 0.98
    margin: 0.03
  examination-mostly:
    title: The examination comes in most runs and not in all
    measure: attacked
    at_least: 0.5
    at_most: 0.95
    margin: 0.03
  eskaria-wants-in:
    title: Eskaria is in at the end of most runs
    measure: eskaria-in
    at_least: 0.5
    at_most: 0.98
    margin: 0.03
  dunmark-votes-no-more:
    title: Dunmark is still frozen
    share: status(DUN, COMPACT) == "frozen" or status(DUN, COMPACT) == "leaving" or status(DUN, COMPACT) == "left"
    at_least: 0.9
    margin: 0.03
  help-raises-belief:
    title: Where troops came, the Compact is believed
    mean: credibility(COMPACT)
    if: granted(valley-bands) >= "peacekeepers"
    at_least: 0.5
    margin: 0.02
  refusal-costs:
    title: Where less than troops came, Valden is disappointed in the winter
    measure: disappointment
    if: granted(valley-bands) < "peacekeepers"
    at_least: 0.1
    margin: 0.03
    runs: 400
  help-does-not:
    title: '... and where the force came, it is not'
    measure: disappointment
    if: granted(valley-bands) >= "force"
    at_most: 0.12
    margin: 0.03
bookmarks:
  first-quarter:
    day: '2000-11-01'
    until: '2000-12-31'
    evening: '2004-12-31'
    title:
      en: A Favour for a Favour
      ru: Услуга за услугу
    summary:
      en: Two months, three goals and a treaty.
      ru: Два месяца, три цели и один договор.
    briefing:
      en: You govern Valden. Foyle, across the sound, is arming rebels in your valleys. Your allies in the Compact can send
        troops, but any one of them can block it. Brenna is strong, Costerra is poor and friendly with Foyle, and Dunmark
        keeps its distance.
      ru: Вы правите Валденом. Фойл за проливом вооружает мятежников в ваших долинах. Союзники по Договору могут прислать
        войска, но у каждого есть право вето. Бренна сильна, Костерра бедна и дружит с Фойлом, а Данмарк держится в стороне.
    picture: night
    difficulty: easy
    generic_cards: false
    seats:
      VAL:
        summary:
          en: You will need your allies, and they will need you.
          ru: Вам понадобятся союзники, а вы понадобитесь им.
        goals:
          help:
            title:
              en: The Compact sends its best troops
              ru: Договор присылает лучшие войска
            text:
              en: The council grants Valden the rapid reaction force against armed bands.
              ru: Совет выделяет Валдену силы быстрого реагирования против вооружённых отрядов.
            condition: granted(valley-bands) >= "force"
            at: '2000-11-30'
            won:
              en: The council granted you the rapid reaction force. Nobody used the veto.
              ru: Совет выделил вам силы быстрого реагирования. Никто не наложил вето.
            lost:
              en: The council did not grant you the rapid reaction force.
              ru: Совет не выделил вам силы быстрого реагирования.
            headline:
              en: The treaty held
              ru: Договор сработал
            missed:
              en: Less than you needed
              ru: Меньше, чем было нужно
          valleys:
            title:
              en: Hold Upper Vale
              ru: Удержать Верхнюю Долину
            text:
              en: Upper Vale is held, and the government has not been overthrown.
              ru: Верхняя Долина удержана, и правительство не свергнуто.
            condition: place_held(upper-vale) and not overthrown(VAL)
            at: '2000-12-31'
            won:
              en: Your government ends the year in control of Upper Vale.
              ru: К концу года Верхняя Долина остаётся под властью вашего правительства.
            lost:
              en: Your government ends the year without control of Upper Vale.
              ru: К концу года ваше правительство не контролирует Верхнюю Долину.
          word:
            title:
              en: Give your word and keep it
              ru: Дать слово и сдержать его
            text:
              en: Valden has kept at least one promise to another state, and has broken none.
              ru: Валден выполнил хотя бы одно обещание другому государству и не нарушил ни одного.
            condition: promises_kept(VAL) >= 1 and promises_broken(VAL) == 0
            at: '2000-12-31'
            won:
              en: You did what you had promised. Your allies will remember it.
              ru: Вы выполнили обещанное. Союзники это запомнят.
            lost:
              en: Your allies have not seen that they can rely on your word.
              ru: Союзники не убедились, что на ваше слово можно положиться.
