premise:
  en: The Soviet Union dissolved in December 1991, leaving its successor states with the fragments of one army, unsettled
    borders and several wars already under way. Most of them looked to Russia for protection, while fearing for their new
    independence.
  ru: Советский Союз распался в декабре 1991 года, оставив своим преемникам обломки единой армии, спорные границы и несколько
    уже начавшихся войн. Большинство из них искало защиты у России и в то же время опасалось за свою новую независимость.
span:
  from: '1992-05-15'
  to: '2024-12-31'
focus: CSTO
history: living
capacity:
  crises: 48
  proposals: 24
  decisions: 256
  deployments: 8
facts:
  alliance:
    condition: members(CSTO) >= 2 or not in_force(CSTO)
    wording:
    - the CSTO
    - The members
    - the alliance
    - the allies
    - its allies
    - the council
    except:
    - outside the CSTO
    - have to ratify the amendments
  allies:
    condition: member(me, CSTO) and members(CSTO) >= 2 or not in_force(CSTO) and (member(me, CSTO) or status(me, CSTO) ==
      'signatory')
    wording:
    - your allies
    - our allies
    - your alliance
    - your ally
    - other allies
    - vote in the council
    - ask the council
    - call the council
  armenian-ally:
    condition: member(ARM, CSTO)
    wording:
    - Armenia, your ally
    - Armenia is your ally
    - your ally Armenia
  belarusian-ally:
    condition: member(BLR, CSTO)
    wording:
    - Belarus, your ally
    - Belarus, an actual ally
  russian-ally:
    condition: member(RUS, CSTO)
    wording:
    - Russia is your ally
    - your ally wants back
    - Your ally, or your customers
  chair:
    condition: chairs(me, CSTO)
    wording:
    - you chair the alliance
  nato:
    condition: members(NATO) >= 2
    wording:
    - NATO's Partnership
    - NATO promises
    - NATO promised
    - NATO ends
  host-arm:
    condition: status(ARM, CSTO) == 'member' and loyalty(ARM) > -0.5 and orientation(ARM) < 0.5 and not disputed(ARM, RUS)
      and not at_war(ARM, RUS)
  host-blr:
    condition: status(BLR, CSTO) == 'member' and loyalty(BLR) > -0.5 and orientation(BLR) < 0.5 and not disputed(BLR, RUS)
      and not at_war(BLR, RUS)
  host-kaz:
    condition: status(KAZ, CSTO) == 'member' and loyalty(KAZ) > -0.5 and orientation(KAZ) < 0.5 and not disputed(KAZ, RUS)
      and not at_war(KAZ, RUS)
  host-kgz:
    condition: status(KGZ, CSTO) == 'member' and loyalty(KGZ) > -0.5 and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS)
      and not at_war(KGZ, RUS)
  host-tjk:
    condition: status(TJK, CSTO) == 'member' and loyalty(TJK) > -0.5 and orientation(TJK) < 0.5 and not disputed(TJK, RUS)
      and not at_war(TJK, RUS)
threads:
  institutions:
    title:
      en: building the alliance
      ru: строительство союза
    includes:
    - renewal*
    - minsk_memorandum_2000
    - crdf_2001
    - csto_created_2002
    - charter_in_force_2003
    - arms_prices_2004
    - peacekeeping_agreement_2007
    - '*ksor*'
    - milk_war_2009
    - amendments_2010
    - bases_rule_2011
    - kaz_status_proposal_2024
    - new_law_2012
    - guam_1997
    - us_aid_to_uzbekistan_2012
    - union_state_1999
  georgia:
    title:
      en: the conflicts in Georgia
      ru: конфликты в Грузии
    includes:
    - abkhazia_*
    - sukhumi_1993
    - geo_invited_1993
    - gali_1998
    - bucharest_2008
    - georgia_war_2008
    - georgia_advance_2008
    - '*recogni*'
  armenia:
    title:
      en: Armenia's place in the alliance
      ru: место Армении в союзе
    includes:
    - nakhchivan_1992
    - karabakh_*
    - syunik_2021
    - armenia_*
    - yerevan_*
    - secgen_crisis_2018
    - '*_baku_*'
    - eu_mission_2023
    - gyumri_1995
    - velvet_2018
    - pashinyan_2018
  afghanistan:
    title:
      en: the Afghan frontier
      ru: афганская граница
    includes:
    - tajik_*
    - troika_1998
    - batken_*
    - channel_2005
    - taliban_*
    - tashkent_1999
  bases:
    title:
      en: foreign bases in Central Asia
      ru: иностранные базы в Центральной Азии
    includes:
    - september_11_2001
    - us_bases_2001
    - andijan_2005
    - '*_closes_*'
    - kant_2003
    - uzb_invited_2006
  kyrgyzstan:
    title:
      en: turmoil in Kyrgyzstan
      ru: потрясения в Киргизии
    includes:
    - kyrgyz_*
    - tulip_2005
    - otunbayeva_2010
    - japarov_2020
  ukraine:
    title:
      en: the war in Ukraine
      ru: война на Украине
    includes:
    - maidan_2014
    - crimea_2014
    - sevastopol_2014
    - sloviansk_2014
    - donbas_*
    - ukraine_2022
    - belarus_staging_2022
    - wagner_2023
    - kursk_*
  russia:
    includes:
    - moscow_1993
    - chechnya_*
    - putin_*
    - medvedev_2008
    - syria_*
  belarus:
    title:
      en: protests in Belarus
      ru: протесты в Белоруссии
    includes:
    - minsk_2020
    - belarus_loans_2020
questions:
  invasion:
    title:
      en: Russia invades Ukraine
      ru: Россия вторгается на Украину
    expression: fired(ukraine_2022)
  crimea:
    title:
      en: Russia seizes Crimea
      ru: Россия захватывает Крым
    expression: fired(crimea_2014)
  georgia:
    title:
      en: The war over South Ossetia comes
      ru: В Южной Осетии начинается война
    expression: fired(georgia_war_2008)
  karabakh:
    title:
      en: Azerbaijan takes all of Karabakh
      ru: Азербайджан берёт весь Карабах
    expression: outcome(karabakh_2023) == 'territory_lost'
  january:
    title:
      en: The CSTO grants Kazakhstan troops
      ru: ОДКБ одобряет войска для Казахстана
    expression: granted(kazakhstan_2022, CSTO) >= 'peacekeepers'
  armenia:
    title:
      en: Armenia stays an active ally
      ru: Армения остаётся активным союзником
    expression: status(ARM, CSTO) == 'member'
  alliance:
    title:
      en: The CSTO lasts
      ru: ОДКБ сохраняется
    expression: in_force(CSTO) and count(members(CSTO), status(it, CSTO) == 'member') >= 3
states:
  RUS:
    name:
      en: Russia
      ru: Россия
    capital:
      name:
        en: Moscow
        ru: Москва
      at:
      - 37.6064
      - 55.6256
    neighbours:
    - BLR
    - KAZ
    - AZE
    - GEO
    - UKR
    - CHN
    great_power: true
    playable: true
    population:
      '1992-05-15': 148538197
      '2002-01-01': 145306497
      '2010-01-01': 142849468
      '2022-01-01': 144236933
    gdp:
      '1992-05-15': 460291000000
      '2002-01-01': 345470000000
      '2010-01-01': 1524917000000
      '2022-01-01': 2266029000000
    active_military:
      '1992-05-15': 1900000
      '2002-01-01': 988000
      '2010-01-01': 1027000
      '2022-01-01': 1190000
    democracy:
      '1992-05-15':
        value: 0.5
        range:
        - 0.45
        - 0.55
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.46
        range:
        - 0.41
        - 0.51
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.41
        range:
        - 0.36
        - 0.46
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.33
        range:
        - 0.28
        - 0.38
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.3
        range:
        - 0.26
        - 0.35
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.28
        range:
        - 0.23
        - 0.33
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.26
        range:
        - 0.21
        - 0.31
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.26
        range:
        - 0.21
        - 0.31
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.47
        range:
        - 0.35
        - 0.59
        source: base +0.62; armed conflict -0.15
      '1994-01-01':
        value: 0.35
        range:
        - 0.23
        - 0.47
        source: base +0.62; armed conflict -0.15; 1 fallen -0.12
      '1997-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.32
        source: base +0.62; war -0.30; 1 fallen -0.12
      '1999-04-01':
        value: 0.2
        range:
        - 0.1
        - 0.32
        source: base +0.62; war -0.30; 1 fallen -0.12
      '2002-01-01':
        value: 0.32
        range:
        - 0.2
        - 0.44
        source: base +0.62; war -0.30
      '2005-01-01':
        value: 0.3
        range:
        - 0.18
        - 0.42
        source: base +0.62; wealth 2002 -0.02; war -0.30
      '2008-01-01':
        value: 0.45
        range:
        - 0.33
        - 0.57
        source: base +0.62; wealth 2002 -0.02; armed conflict -0.15
      '2010-04-01':
        value: 0.45
        range:
        - 0.33
        - 0.57
        source: base +0.62; wealth 2002 -0.02; armed conflict -0.15
      '2012-06-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05
      '2016-01-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05
      '2020-01-01':
        value: 0.55
        range:
        - 0.43
        - 0.67
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15
      '2022-01-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05
    readiness:
      '1996-01-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: 'military burden 1995: 3.78 % of GDP'
      '2001-01-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: 'military burden 2000: 3.31 % of GDP'
      '2006-01-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: 'military burden 2005: 3.33 % of GDP'
      '2011-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: 'military burden 2010: 3.59 % of GDP'
      '2016-01-01':
        value: 0.39
        range:
        - 0.29
        - 0.49
        source: 'military burden 2015: 4.87 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.6
        range:
        - 0.45
        - 0.75
        source: 'judgement: no poll'
      '2016-01-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: 'polls: approve of (RUS 2014) 0.59; approve of (RUS 2015) 0.58'
      '2020-01-01':
        value: 0.51
        range:
        - 0.36
        - 0.66
        source: 'polls: approve of (RUS 2016) 0.52; approve of (RUS 2017) 0.51'
    towns:
      saint-petersburg:
        name:
          en: Saint Petersburg
          ru: Санкт-Петербург
        at:
        - 30.3
        - 59.9
        inhabitants: 5400000
        airfield: true
      rostov:
        name:
          en: Rostov-on-Don
          ru: Ростов-на-Дону
        at:
        - 39.7
        - 47.2
      kursk:
        name:
          en: Kursk
          ru: Курск
        at:
        - 36.2
        - 51.7
        inhabitants: 450000
        airfield: true
      vladikavkaz:
        name:
          en: Vladikavkaz
          ru: Владикавказ
        at:
        - 44.7
        - 43.0
        inhabitants: 310000
        terrain: rugged
        airfield: true
      makhachkala:
        name:
          en: Makhachkala
          ru: Махачкала
        at:
        - 47.5
        - 43.0
        restive: true
        inhabitants: 600000
        terrain: rolling
        airfield: true
      belgorod:
        name:
          en: Belgorod
          ru: Белгород
        at:
        - 36.6
        - 50.6
        inhabitants: 350000
        airfield: true
      sudzha:
        name:
          en: Sudzha
          ru: Суджа
        at:
        - 35.3
        - 51.2
        inhabitants: 6000
      blagoveshchensk:
        name:
          en: Blagoveshchensk
          ru: Благовещенск
        at:
        - 127.5
        - 50.3
    front_towns:
      oboyan:
        name:
          en: Oboyan
          ru: Обоянь
        at:
        - 36.28
        - 51.21
        inhabitants: 13000
      lgov:
        name:
          en: Lgov
          ru: Льгов
        at:
        - 35.28
        - 51.63
        inhabitants: 24000
      nalchik:
        name:
          en: Nalchik
          ru: Нальчик
        at:
        - 43.62
        - 43.5
        inhabitants: 240000
        terrain: rugged
        airfield: true
      mineralnye-vody:
        name:
          en: Mineralnye Vody
          ru: Минеральные Воды
        at:
        - 43.14
        - 44.21
        inhabitants: 75000
        terrain: rolling
        airfield: true
      derbent:
        name:
          en: Derbent
          ru: Дербент
        at:
        - 48.29
        - 42.07
        inhabitants: 110000
        terrain: rolling
      izberbash:
        name:
          en: Izberbash
          ru: Избербаш
        at:
        - 47.86
        - 42.57
        inhabitants: 42000
      smolensk:
        name:
          en: Smolensk
          ru: Смоленск
        at:
        - 32.04
        - 54.78
        inhabitants: 330000
        airfield: true
      vyazma:
        name:
          en: Vyazma
          ru: Вязьма
        at:
        - 34.3
        - 55.21
        inhabitants: 56000
      moscow:
        name:
          en: Moscow
          ru: Москва
        at:
        - 37.61
        - 55.63
        inhabitants: 10000000
      klintsy:
        name:
          en: Klintsy
          ru: Клинцы
        at:
        - 32.24
        - 52.76
        inhabitants: 66000
      bryansk:
        name:
          en: Bryansk
          ru: Брянск
        at:
        - 34.37
        - 53.25
        inhabitants: 430000
        airfield: true
      troitsk:
        name:
          en: Troitsk
          ru: Троицк
        at:
        - 61.58
        - 54.1
        inhabitants: 82000
      chelyabinsk:
        name:
          en: Chelyabinsk
          ru: Челябинск
        at:
        - 61.43
        - 55.15
        inhabitants: 1200000
        airfield: true
      yekaterinburg:
        name:
          en: Yekaterinburg
          ru: Екатеринбург
        at:
        - 60.61
        - 56.85
        inhabitants: 1500000
        airfield: true
      isilkul:
        name:
          en: Isilkul
          ru: Исилькуль
        at:
        - 71.27
        - 54.93
        inhabitants: 21000
      omsk:
        name:
          en: Omsk
          ru: Омск
        at:
        - 73.37
        - 54.99
        inhabitants: 1200000
        airfield: true
      pogranichny:
        name:
          en: Pogranichny
          ru: Пограничный
        at:
        - 131.38
        - 44.41
        inhabitants: 10000
        terrain: rolling
      ussuriysk:
        name:
          en: Ussuriysk
          ru: Уссурийск
        at:
        - 131.95
        - 43.8
        inhabitants: 160000
        airfield: true
      vladivostok:
        name:
          en: Vladivostok
          ru: Владивосток
        at:
        - 131.87
        - 43.11
        inhabitants: 600000
        airfield: true
      khabarovsk:
        name:
          en: Khabarovsk
          ru: Хабаровск
        at:
        - 135.08
        - 48.48
        inhabitants: 620000
        airfield: true
      ust-luga:
        name:
          en: Ust-Luga
          ru: Усть-Луга
        at:
        - 28.28
        - 59.66
        inhabitants: 2000
      gatchina:
        name:
          en: Gatchina
          ru: Гатчина
        at:
        - 30.13
        - 59.58
        inhabitants: 90000
      novorossiysk:
        name:
          en: Novorossiysk
          ru: Новороссийск
        at:
        - 37.77
        - 44.72
        inhabitants: 240000
        terrain: rolling
      krymsk:
        name:
          en: Krymsk
          ru: Крымск
        at:
        - 37.99
        - 44.93
        inhabitants: 58000
        terrain: rolling
      krasnodar:
        name:
          en: Krasnodar
          ru: Краснодар
        at:
        - 38.98
        - 45.04
        inhabitants: 900000
        airfield: true
      nakhodka:
        name:
          en: Nakhodka
          ru: Находка
        at:
        - 132.87
        - 42.82
        inhabitants: 150000
        terrain: rolling
      artyom:
        name:
          en: Artyom
          ru: Артём
        at:
        - 132.19
        - 43.36
        inhabitants: 100000
        terrain: rolling
        airfield: true
    approaches:
      UKR:
      - km: 35
        via:
        - belgorod
        - oboyan
        - kursk
      - km: 14
        via:
        - sudzha
        - lgov
      GEO:
      - km: 29
        via:
        - vladikavkaz
        - nalchik
        - mineralnye-vody
      AZE:
      - km: 35
        via:
        - derbent
        - izberbash
        - makhachkala
      BLR:
      - km: 59
        via:
        - smolensk
        - vyazma
        - moscow
      - km: 37
        via:
        - klintsy
        - bryansk
      KAZ:
      - km: 12
        via:
        - troitsk
        - chelyabinsk
        - yekaterinburg
      - km: 19
        via:
        - isilkul
        - omsk
      CHN:
      - km: 18
        via:
        - pogranichny
        - ussuriysk
        - vladivostok
      - km: 37
        via:
        - khabarovsk
      sea:
      - km: 2
        via:
        - ust-luga
        - gatchina
        - saint-petersburg
      - km: 1
        via:
        - novorossiysk
        - krymsk
        - krasnodar
      - km: 3
        via:
        - nakhodka
        - artyom
        - vladivostok
    government:
      regime: democracy
      born: 1931
      orientation: -1
      leader:
        en: Boris Yeltsin
        ru: Борис Ельцин
      elections:
        next: '1996-08-09'
    difficulty: easy
    goals:
      six_in:
        title:
          en: Six members at the end
          ru: Шесть членов в конце
        condition: members(CSTO) >= 6
        at: end
        weight: 2
      believed:
        title:
          en: The alliance is believed
          ru: Союзу верят
        score: credibility(CSTO)
        at: end
      no_rival_base:
        title:
          en: Armenia does not turn away
          ru: Армения не отворачивается
        condition: status(ARM, CSTO) == "member"
        at: end
      tashkent_back:
        title:
          en: Uzbekistan a member at the end
          ru: Узбекистан в союзе в конце
        condition: member(UZB, CSTO)
        at: end
  ARM:
    name:
      en: Armenia
      ru: Армения
    capital:
      name: Yerevan
      at:
      - 44.5126
      - 40.1777
    neighbours:
    - AZE
    - GEO
    - TUR
    - IRN
    playable: true
    engaged: 0.5
    population:
      '1992-05-15': 3571861
      '2002-01-01': 3199800
      '2010-01-01': 3044800
      '2022-01-01': 2969200
    gdp:
      '1992-05-15': 1273000000
      '2002-01-01': 2376000000
      '2010-01-01': 9260000000
      '2022-01-01': 19513000000
    active_military:
      '1992-05-15': 20000
      '2002-01-01': 44000
      '2010-01-01': 47000
      '2022-01-01': 43000
    democracy:
      '1992-05-15':
        value: 0.61
        range:
        - 0.56
        - 0.67
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.42
        range:
        - 0.37
        - 0.47
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.41
        range:
        - 0.36
        - 0.46
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.34
        range:
        - 0.29
        - 0.39
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.32
        range:
        - 0.27
        - 0.37
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.35
        range:
        - 0.3
        - 0.4
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.35
        range:
        - 0.3
        - 0.4
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.78
        range:
        - 0.73
        - 0.83
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.65
        range:
        - 0.6
        - 0.7
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.62
        range:
        - 0.57
        - 0.67
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 1992 -0.14
      '1994-01-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 1992 -0.14
      '1997-01-01':
        value: 0.43
        range:
        - 0.31
        - 0.55
        source: base +0.62; wealth 1992 -0.14; 1 protest -0.05
      '1999-04-01':
        value: 0.31
        range:
        - 0.19
        - 0.43
        source: base +0.62; wealth 1992 -0.14; 1 fallen -0.12; 1 protest -0.05
      '2002-01-01':
        value: 0.26
        range:
        - 0.14
        - 0.38
        source: base +0.62; wealth 1992 -0.14; 1 fallen -0.12; 2 protest -0.10
      '2005-01-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 2002 -0.09; 1 protest -0.05
      '2008-01-01':
        value: 0.53
        range:
        - 0.41
        - 0.65
        source: base +0.62; wealth 2002 -0.09
      '2010-04-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 2002 -0.09; 1 protest -0.05
      '2012-06-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; 1 protest -0.05
      '2016-01-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; 1 protest -0.05
      '2020-01-01':
        value: 0.33
        range:
        - 0.21
        - 0.45
        source: base +0.62; 2 fallen -0.24; 1 protest -0.05
    readiness:
      '1996-01-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: 'military burden 1995: 4.06 % of GDP'
      '2001-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: 'military burden 2000: 3.56 % of GDP'
      '2006-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 2005: 2.87 % of GDP'
      '2011-01-01':
        value: 0.36
        range:
        - 0.26
        - 0.46
        source: 'military burden 2010: 4.27 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.7
        range:
        - 0.55
        - 0.85
        source: 'judgement: war with Azerbaijan under way; no poll'
      '2009-01-01':
        value: 0.72
        range:
        - 0.57
        - 0.87
        source: 'polls: ties with Russia (ARM russia) 0.72'
      '2014-01-01':
        value: 0.75
        range:
        - 0.6
        - 0.9
        source: 'polls: main friend (2013) 0.75'
      '2016-01-01':
        value: 0.55
        range:
        - 0.4
        - 0.7
        source: 'polls: main friend (2015) 0.68; approve of (ARM 2015) 0.42'
      '2018-01-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: 'polls: main friend (2017) 0.57; does the CSTO (yes) 0.27; would the CSTO (yes) 0.33; is Russia an ally (yes)
          0.53; approve of (ARM 2017) 0.38'
    towns:
      gyumri:
        name:
          en: Gyumri
          ru: Гюмри
        at:
        - 43.8
        - 40.8
        inhabitants: 150000
        terrain: rolling
        airfield: true
      vanadzor:
        name:
          en: Vanadzor
          ru: Ванадзор
        at:
        - 44.5
        - 40.8
        inhabitants: 100000
        terrain: rugged
      kapan:
        name:
          en: Kapan
          ru: Капан
        at:
        - 46.4
        - 39.2
        inhabitants: 33000
        terrain: rugged
      goris:
        name:
          en: Goris
          ru: Горис
        at:
        - 46.3
        - 39.5
        inhabitants: 20000
        terrain: rugged
      sisian:
        name:
          en: Sisian
          ru: Сисиан
        at:
        - 46.0
        - 39.5
        inhabitants: 15000
        terrain: rugged
      jermuk:
        name:
          en: Jermuk
          ru: Джермук
        at:
        - 45.7
        - 39.8
      ijevan:
        name:
          en: Ijevan
          ru: Иджеван
        at:
        - 45.1
        - 40.9
        inhabitants: 15000
        terrain: rugged
    front_towns:
      sevan:
        name:
          en: Sevan
          ru: Севан
        at:
        - 44.95
        - 40.55
        inhabitants: 19000
        terrain: rugged
      yerevan:
        name: Yerevan
        at:
        - 44.51
        - 40.18
        inhabitants: 1100000
        terrain: rugged
      armavir:
        name:
          en: Armavir
          ru: Армавир
        at:
        - 44.04
        - 40.15
        inhabitants: 26000
      vagharshapat:
        name:
          en: Vagharshapat
          ru: Вагаршапат
        at:
        - 44.29
        - 40.17
        inhabitants: 46000
      alaverdi:
        name:
          en: Alaverdi
          ru: Алаверди
        at:
        - 44.65
        - 41.1
        inhabitants: 13000
        terrain: rugged
      aparan:
        name:
          en: Aparan
          ru: Апаран
        at:
        - 44.36
        - 40.59
        inhabitants: 6000
        terrain: rugged
      meghri:
        name:
          en: Meghri
          ru: Мегри
        at:
        - 46.24
        - 38.9
        inhabitants: 4500
        terrain: rugged
    approaches:
      AZE:
      - km: 11
        via:
        - ijevan
        - sevan
        - yerevan
      - km: 11
        via:
        - goris
        - sisian
      TUR:
      - km: 14
        via:
        - armavir
        - vagharshapat
        - yerevan
      - km: 8
        via:
        - gyumri
        - vanadzor
      GEO:
      - km: 12
        via:
        - alaverdi
        - vanadzor
        - aparan
        - yerevan
      IRN:
      - km: 1
        via:
        - meghri
        - kapan
        - goris
        - sisian
    government:
      regime: personal
      born: 1945
      leader:
        en: Levon Ter-Petrosyan
        ru: Левон Тер-Петросян
      elections:
        term_limit: 0
    difficulty: hard
    goals:
      heard_in_2022:
        title:
          en: Autumn 2022 brings more than words
          ru: Осень 2022 года приносит больше, чем слова
        condition: granted(armenia_sept_2022) >= "mission"
        by: '2022-12-31'
        weight: 2
      believed:
        title:
          en: Azerbaijan has to reckon with the alliance
          ru: Азербайджану приходится считаться с союзом
        score: credibility(CSTO)
        at: '2020-09-26'
      in_good_faith:
        title:
          en: Still a member, and no bitterness left
          ru: Всё ещё в союзе, и обиды не осталось
        condition: status(ARM, CSTO) == "member" and grievance_with(ARM, CSTO) < 0.15
        at: end
        weight: 2
  BLR:
    name:
      en: Belarus
      ru: Беларусь
    capital:
      name: Minsk
      at:
      - 27.5618
      - 53.9025
    neighbours:
    - RUS
    - UKR
    playable: true
    population:
      '1992-05-15': 10216470
      '2002-01-01': 9865548
      '2010-01-01': 9483836
      '2022-01-01': 9228071
    gdp:
      '1992-05-15': 9200000000
      '2002-01-01': 14595000000
      '2010-01-01': 57232000000
      '2022-01-01': 73775000000
    active_military:
      '1992-05-15': 102000
      '2002-01-01': 80000
      '2010-01-01': 73000
      '2022-01-01': 48000
    democracy:
      '1992-05-15':
        value: 0.56
        range:
        - 0.51
        - 0.61
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.44
        range:
        - 0.39
        - 0.49
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.3
        range:
        - 0.25
        - 0.35
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.23
        range:
        - 0.18
        - 0.28
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.22
        range:
        - 0.17
        - 0.27
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.26
        range:
        - 0.21
        - 0.31
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.54
        range:
        - 0.42
        - 0.66
        source: base +0.62; wealth 1992 -0.08
      '1994-01-01':
        value: 0.54
        range:
        - 0.42
        - 0.66
        source: base +0.62; wealth 1992 -0.08
      '1997-01-01':
        value: 0.49
        range:
        - 0.37
        - 0.61
        source: base +0.62; wealth 1992 -0.08; 1 protest -0.05
      '2002-01-01':
        value: 0.49
        range:
        - 0.37
        - 0.61
        source: base +0.62; wealth 1992 -0.08; 1 protest -0.05
      '2005-01-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 2002 -0.05
      '2008-01-01':
        value: 0.52
        range:
        - 0.4
        - 0.64
        source: base +0.62; wealth 2002 -0.05; 1 protest -0.05
      '2010-04-01':
        value: 0.52
        range:
        - 0.4
        - 0.64
        source: base +0.62; wealth 2002 -0.05; 1 protest -0.05
      '2012-06-01':
        value: 0.62
        range:
        - 0.5
        - 0.74
        source: base +0.62; wealth 2010 +0.05; 1 protest -0.05
      '2020-01-01':
        value: 0.62
        range:
        - 0.5
        - 0.74
        source: base +0.62; wealth 2010 +0.05; 1 protest -0.05
      '2022-01-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 2010 +0.05; 2 protest -0.10
    readiness:
      '1996-01-01':
        value: 0.23
        range:
        - 0.13
        - 0.33
        source: 'military burden 1995: 1.7 % of GDP'
      '2001-01-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: 'military burden 2000: 1.35 % of GDP'
      '2006-01-01':
        value: 0.23
        range:
        - 0.12
        - 0.33
        source: 'military burden 2005: 1.5 % of GDP'
      '2011-01-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: 'military burden 2010: 1.34 % of GDP'
      '2016-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 2015: 1.14 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: 'judgement: neutrality stood in the declaration of sovereignty of 1990; no poll'
      '2009-01-01':
        value: 0.49
        range:
        - 0.34
        - 0.64
        source: 'polls: referendum on union (2007-09 for) 0.42; referendum on union (2008-12 for) 0.57'
      '2014-01-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: 'polls: referendum on union (2012-12 for) 0.38; join the EU (2013-12 russia) 0.45'
      '2016-01-01':
        value: 0.53
        range:
        - 0.38
        - 0.68
        source: 'polls: join the EU (2014-03 russia) 0.61; approve of (BLR 2015) 0.45'
      '2020-01-01':
        value: 0.47
        range:
        - 0.32
        - 0.62
        source: 'polls: approve of (BLR 2016) 0.47'
    towns:
      gomel:
        name:
          en: Gomel
          ru: Гомель
        at:
        - 31.0
        - 52.4
        inhabitants: 530000
        airfield: true
      mogilev:
        name:
          en: Mogilev
          ru: Могилёв
        at:
        - 30.3
        - 53.9
      vitebsk:
        name:
          en: Vitebsk
          ru: Витебск
        at:
        - 30.2
        - 55.2
        inhabitants: 340000
        airfield: true
      grodno:
        name:
          en: Grodno
          ru: Гродно
        at:
        - 23.8
        - 53.7
        inhabitants: 370000
        airfield: true
      brest:
        name:
          en: Brest
          ru: Брест
        at:
        - 23.7
        - 52.1
        inhabitants: 360000
        airfield: true
    front_towns:
      baranovichi:
        name:
          en: Baranovichi
          ru: Барановичи
        at:
        - 26.01
        - 53.13
        inhabitants: 180000
      minsk:
        name: Minsk
        at:
        - 27.56
        - 53.9
        inhabitants: 1700000
      lida:
        name:
          en: Lida
          ru: Лида
        at:
        - 25.3
        - 53.88
        inhabitants: 100000
      mozyr:
        name:
          en: Mozyr
          ru: Мозырь
        at:
        - 29.25
        - 52.05
        inhabitants: 110000
      bobruisk:
        name:
          en: Bobruisk
          ru: Бобруйск
        at:
        - 29.22
        - 53.14
        inhabitants: 210000
      zhlobin:
        name:
          en: Zhlobin
          ru: Жлобин
        at:
        - 30.02
        - 52.89
        inhabitants: 76000
      orsha:
        name:
          en: Orsha
          ru: Орша
        at:
        - 30.42
        - 54.51
        inhabitants: 130000
        airfield: true
      borisov:
        name:
          en: Borisov
          ru: Борисов
        at:
        - 28.5
        - 54.23
        inhabitants: 140000
      lepel:
        name:
          en: Lepel
          ru: Лепель
        at:
        - 28.7
        - 54.88
        inhabitants: 17000
    approaches:
      POL:
      - km: 5
        via:
        - brest
        - baranovichi
        - minsk
      - km: 15
        via:
        - grodno
        - lida
      UKR:
      - km: 48
        via:
        - mozyr
        - bobruisk
        - minsk
      - km: 36
        via:
        - gomel
        - zhlobin
      RUS:
      - km: 38
        via:
        - orsha
        - borisov
        - minsk
      - km: 39
        via:
        - vitebsk
        - lepel
    government:
      regime: party
      born: 1934
      leader:
        en: Stanislav Shushkevich
        ru: Станислав Шушкевич
      elections:
        years: 5
    difficulty: middling
    goals:
      own_master:
        title:
          en: Your army stays out of other people's wars
          ru: Ваша армия не участвует в чужих войнах
        condition: troops_abroad(BLR) < 1000 and engaged(BLR) < 0.2
        always: true
      fed:
        title:
          en: An ally on good terms with Moscow
          ru: Союзник в хороших отношениях с Москвой
        condition: member(BLR, CSTO) and grievance(BLR, RUS) < 0.05
        at: end
      word_counts:
        title:
          en: A word that counts among the members
          ru: Слово, которое среди членов чего-то стоит
        score: reputation(BLR)
        at: end
  KAZ:
    name:
      en: Kazakhstan
      ru: Казахстан
    capital:
      name:
        en: Astana
        ru: Астана
      at:
      - 71.4677
      - 51.116
    neighbours:
    - RUS
    - KGZ
    - UZB
    - TKM
    - CHN
    playable: true
    population:
      '1992-05-15': 17332625
      '2002-01-01': 15656677
      '2010-01-01': 16836810
      '2022-01-01': 20034609
    gdp:
      '1992-05-15': 24917000000
      '2002-01-01': 24637000000
      '2010-01-01': 148047000000
      '2022-01-01': 225496000000
    active_military:
      '1992-05-15': 40000
      '2002-01-01': 60000
      '2010-01-01': 49000
      '2022-01-01': 39000
    democracy:
      '1992-05-15':
        value: 0.3
        range:
        - 0.25
        - 0.35
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.28
        range:
        - 0.23
        - 0.33
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.27
        range:
        - 0.22
        - 0.32
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.25
        range:
        - 0.2
        - 0.3
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.23
        range:
        - 0.18
        - 0.28
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.24
        range:
        - 0.2
        - 0.29
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.27
        range:
        - 0.22
        - 0.32
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 1992 -0.05
      '2002-01-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 1992 -0.05
      '2005-01-01':
        value: 0.58
        range:
        - 0.46
        - 0.7
        source: base +0.62; wealth 2002 -0.04
      '2010-04-01':
        value: 0.58
        range:
        - 0.46
        - 0.7
        source: base +0.62; wealth 2002 -0.04
      '2012-06-01':
        value: 0.64
        range:
        - 0.52
        - 0.76
        source: base +0.62; wealth 2010 +0.07; 1 protest -0.05
      '2020-01-01':
        value: 0.64
        range:
        - 0.52
        - 0.76
        source: base +0.62; wealth 2010 +0.07; 1 protest -0.05
      '2022-01-01':
        value: 0.59
        range:
        - 0.47
        - 0.71
        source: base +0.62; wealth 2010 +0.07; 2 protest -0.10
    readiness:
      '2001-01-01':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: 'military burden 2000: 0.78 % of GDP'
      '2006-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: 'military burden 2005: 1.04 % of GDP'
      '2011-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: 'military burden 2010: 1.01 % of GDP'
      '2016-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 2015: 1.11 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.6
        range:
        - 0.45
        - 0.75
        source: 'judgement: no poll'
      '2013-01-01':
        value: 0.67
        range:
        - 0.52
        - 0.82
        source: 'polls: Russia plays (KAZ) 0.67'
      '2016-01-01':
        value: 0.61
        range:
        - 0.46
        - 0.77
        source: 'polls: approve of (KAZ 2014) 0.63; approve of (KAZ 2015) 0.60'
      '2020-01-01':
        value: 0.55
        range:
        - 0.4
        - 0.7
        source: 'polls: approve of (KAZ 2016) 0.56; support for staying (stay) 0.55'
    towns:
      almaty:
        name:
          en: Almaty
          ru: Алма-Ата
        at:
        - 76.9
        - 43.2
        inhabitants: 2000000
        terrain: rugged
        airfield: true
      shymkent:
        name:
          en: Shymkent
          ru: Шымкент
        at:
        - 69.6
        - 42.3
        inhabitants: 1200000
        terrain: rolling
        airfield: true
      aktobe:
        name:
          en: Aktobe
          ru: Актобе
        at:
        - 57.2
        - 50.3
      karaganda:
        name:
          en: Karaganda
          ru: Караганда
        at:
        - 73.1
        - 49.8
      taraz:
        name:
          en: Taraz
          ru: Тараз
        at:
        - 71.4
        - 42.9
        inhabitants: 360000
        terrain: rolling
        airfield: true
      kyzylorda:
        name:
          en: Kyzylorda
          ru: Кызылорда
        at:
        - 65.5
        - 44.8
      aktau:
        name:
          en: Aktau
          ru: Актау
        at:
        - 51.2
        - 43.6
        inhabitants: 150000
        airfield: true
    front_towns:
      saryagash:
        name:
          en: Saryagash
          ru: Сарыагаш
        at:
        - 69.17
        - 41.46
        inhabitants: 25000
      kazygurt:
        name:
          en: Kazygurt
          ru: Казыгурт
        at:
        - 69.39
        - 41.76
        inhabitants: 15000
        terrain: rolling
      zhetysay:
        name:
          en: Zhetysay
          ru: Жетысай
        at:
        - 68.33
        - 40.78
        inhabitants: 36000
      petropavl:
        name:
          en: Petropavl
          ru: Петропавловск
        at:
        - 69.15
        - 54.87
        inhabitants: 200000
        airfield: true
      kokshetau:
        name:
          en: Kokshetau
          ru: Кокшетау
        at:
        - 69.4
        - 53.28
        inhabitants: 150000
        airfield: true
      astana:
        name:
          en: Astana
          ru: Астана
        at:
        - 71.47
        - 51.12
        inhabitants: 850000
        airfield: true
      pavlodar:
        name:
          en: Pavlodar
          ru: Павлодар
        at:
        - 76.97
        - 52.28
        inhabitants: 330000
        airfield: true
      ekibastuz:
        name:
          en: Ekibastuz
          ru: Экибастуз
        at:
        - 75.32
        - 51.72
        inhabitants: 120000
      zharkent:
        name:
          en: Zharkent
          ru: Жаркент
        at:
        - 80.01
        - 44.17
        inhabitants: 34000
        terrain: rolling
      shelek:
        name:
          en: Shelek
          ru: Шелек
        at:
        - 78.25
        - 43.6
        inhabitants: 27000
        terrain: rolling
      dostyk:
        name:
          en: Dostyk
          ru: Достык
        at:
        - 82.48
        - 45.25
        inhabitants: 5000
        terrain: rolling
      usharal:
        name:
          en: Usharal
          ru: Ушарал
        at:
        - 80.94
        - 46.17
        inhabitants: 15000
      korday:
        name:
          en: Korday
          ru: Кордай
        at:
        - 74.71
        - 43.04
        inhabitants: 27000
        terrain: rolling
      uzynagash:
        name:
          en: Uzynagash
          ru: Узынагаш
        at:
        - 76.31
        - 43.22
        inhabitants: 30000
        terrain: rugged
      zhanaozen:
        name:
          en: Zhanaozen
          ru: Жанаозен
        at:
        - 52.86
        - 43.34
        inhabitants: 100000
      zhetybay:
        name:
          en: Zhetybay
          ru: Жетыбай
        at:
        - 52.08
        - 43.59
        inhabitants: 12000
    approaches:
      UZB:
      - km: 3
        via:
        - saryagash
        - kazygurt
        - shymkent
      - km: 14
        via:
        - zhetysay
      RUS:
      - km: 47
        via:
        - petropavl
        - kokshetau
        - astana
      - km: 108
        via:
        - pavlodar
        - ekibastuz
      CHN:
      - km: 27
        via:
        - zharkent
        - shelek
        - almaty
      - km: 11
        via:
        - dostyk
        - usharal
      KGZ:
      - km: 4
        via:
        - korday
        - uzynagash
        - almaty
      - km: 12
        via:
        - taraz
      TKM:
      - km: 129
        via:
        - zhanaozen
        - zhetybay
        - aktau
    government:
      regime: personal
      born: 1940
      leader:
        en: Nursultan Nazarbayev
        ru: Нурсултан Назарбаев
      elections:
        years: 5
    difficulty: middling
    goals:
      order_restored:
        title:
          en: January 2022 brings troops
          ru: В январе 2022 года приходят войска
        condition: granted(kazakhstan_2022) >= "peacekeepers"
        by: '2022-12-31'
        weight: 2
      own_support:
        title:
          en: The alliance has friends at home
          ru: У союза есть друзья дома
        condition: opinion(KAZ, CSTO) > 0.55
        at: end
      own_people:
        title:
          en: Standing with your own people
          ru: Доверие своего народа
        score: legitimacy(KAZ)
        at: '2022-12-31'
      in:
        title:
          en: A member throughout
          ru: Всё время в союзе
        condition: member(KAZ, CSTO) or year < 1994
        always: true
  KGZ:
    name:
      en: Kyrgyzstan
      ru: Кыргызстан
    capital:
      name:
        en: Bishkek
        ru: Бишкек
      at:
      - 74.6037
      - 42.8761
    neighbours:
    - KAZ
    - TJK
    - UZB
    - CHN
    playable: true
    population:
      '1992-05-15': 4515400
      '2002-01-01': 4990704
      '2010-01-01': 5467059
      '2022-01-01': 6975220
    gdp:
      '1992-05-15': 2317000000
      '2002-01-01': 1606000000
      '2010-01-01': 4794000000
      '2022-01-01': 12135000000
    active_military:
      '1992-05-15': 12000
      '2002-01-01': 11000
      '2010-01-01': 11000
      '2022-01-01': 11000
    democracy:
      '1992-05-15':
        value: 0.35
        range:
        - 0.3
        - 0.4
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.29
        range:
        - 0.24
        - 0.34
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.29
        range:
        - 0.24
        - 0.34
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.28
        range:
        - 0.23
        - 0.33
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.3
        range:
        - 0.26
        - 0.35
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.46
        range:
        - 0.41
        - 0.51
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.45
        range:
        - 0.4
        - 0.5
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.39
        range:
        - 0.34
        - 0.44
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.38
        range:
        - 0.33
        - 0.43
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.33
        range:
        - 0.28
        - 0.38
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 1992 -0.12
      '2002-01-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 1992 -0.12
      '2005-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2002 -0.15; 1 protest -0.05
      '2008-01-01':
        value: 0.3
        range:
        - 0.18
        - 0.42
        source: base +0.62; wealth 2002 -0.15; 1 fallen -0.12; 1 protest -0.05
      '2010-04-01':
        value: 0.35
        range:
        - 0.23
        - 0.47
        source: base +0.62; wealth 2002 -0.15; 1 fallen -0.12
      '2012-06-01':
        value: 0.37
        range:
        - 0.25
        - 0.49
        source: base +0.62; wealth 2010 -0.08; 1 fallen -0.12; 1 protest -0.05
      '2016-01-01':
        value: 0.37
        range:
        - 0.25
        - 0.49
        source: base +0.62; wealth 2010 -0.08; 1 fallen -0.12; 1 protest -0.05
      '2020-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2010 -0.08; 1 fallen -0.12
      '2022-01-01':
        value: 0.15
        range:
        - 0.1
        - 0.27
        source: base +0.62; wealth 2010 -0.08; armed conflict -0.15; 2 fallen -0.24
    readiness:
      '1996-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: 'military burden 1995: 1.79 % of GDP'
      '2001-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: 'military burden 2000: 1.88 % of GDP'
      '2006-01-01':
        value: 0.23
        range:
        - 0.13
        - 0.33
        source: 'military burden 2005: 1.61 % of GDP'
      '2011-01-01':
        value: 0.23
        range:
        - 0.13
        - 0.33
        source: 'military burden 2010: 1.61 % of GDP'
      '2016-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: 'military burden 2015: 1.75 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.6
        range:
        - 0.45
        - 0.75
        source: 'judgement: no poll'
      '2009-01-01':
        value: 0.57
        range:
        - 0.42
        - 0.72
        source: 'polls: ties with Russia (KGZ russia) 0.57'
      '2013-01-01':
        value: 0.66
        range:
        - 0.51
        - 0.81
        source: 'polls: Russia plays (KGZ) 0.81; approve of (KGZ 2012) 0.50'
      '2016-01-01':
        value: 0.51
        range:
        - 0.36
        - 0.66
        source: 'polls: approve of (KGZ 2014) 0.38; approve of (KGZ 2015) 0.65'
      '2020-01-01':
        value: 0.61
        range:
        - 0.46
        - 0.77
        source: 'polls: approve of (KGZ 2016) 0.61; approve of (KGZ 2017) 0.62'
    towns:
      osh:
        name:
          en: Osh
          ru: Ош
        at:
        - 72.8
        - 40.5
        inhabitants: 320000
        terrain: rugged
        airfield: true
      jalal-abad:
        name:
          en: Jalal-Abad
          ru: Джалал-Абад
        at:
        - 73.0
        - 40.9
        inhabitants: 120000
        terrain: rugged
      karakol:
        name:
          en: Karakol
          ru: Каракол
        at:
        - 78.4
        - 42.5
      talas:
        name:
          en: Talas
          ru: Талас
        at:
        - 72.2
        - 42.5
        inhabitants: 40000
        terrain: rugged
      batken:
        name:
          en: Batken
          ru: Баткен
        at:
        - 70.8
        - 40.1
        restive: true
        inhabitants: 28000
        terrain: rugged
      isfana:
        name:
          en: Isfana
          ru: Исфана
        at:
        - 69.5
        - 39.8
        restive: true
        inhabitants: 34000
        terrain: rugged
    front_towns:
      kyzyl-kiya:
        name:
          en: Kyzyl-Kiya
          ru: Кызыл-Кия
        at:
        - 72.13
        - 40.26
        inhabitants: 32000
        terrain: rugged
      kara-suu:
        name:
          en: Kara-Suu
          ru: Кара-Суу
        at:
        - 72.87
        - 40.69
        inhabitants: 27000
        terrain: rolling
      uzgen:
        name:
          en: Uzgen
          ru: Узген
        at:
        - 73.3
        - 40.77
        inhabitants: 49000
        terrain: rugged
      kant:
        name:
          en: Kant
          ru: Кант
        at:
        - 74.85
        - 42.89
        inhabitants: 23000
        terrain: rolling
        airfield: true
      bishkek:
        name:
          en: Bishkek
          ru: Бишкек
        at:
        - 74.6
        - 42.88
        inhabitants: 900000
        terrain: rolling
      at-bashy:
        name:
          en: At-Bashy
          ru: Ат-Баши
        at:
        - 75.8
        - 41.17
        inhabitants: 16000
        terrain: rugged
      naryn:
        name:
          en: Naryn
          ru: Нарын
        at:
        - 75.99
        - 41.43
        inhabitants: 41000
        terrain: rugged
      balykchy:
        name:
          en: Balykchy
          ru: Балыкчи
        at:
        - 76.19
        - 42.46
        inhabitants: 43000
        terrain: rolling
      sary-tash:
        name:
          en: Sary-Tash
          ru: Сары-Таш
        at:
        - 73.25
        - 39.73
        inhabitants: 2000
        terrain: rugged
    approaches:
      TJK:
      - km: 6
        via:
        - batken
        - kyzyl-kiya
        - osh
      - km: 13
        via:
        - isfana
      UZB:
      - km: 2
        via:
        - kara-suu
        - osh
      - km: 3
        via:
        - jalal-abad
        - uzgen
      KAZ:
      - km: 9
        via:
        - kant
        - bishkek
      - km: 29
        via:
        - talas
      CHN:
      - km: 63
        via:
        - at-bashy
        - naryn
        - balykchy
        - bishkek
      - km: 45
        via:
        - sary-tash
    government:
      regime: personal
      born: 1944
      leader:
        en: Askar Akayev
        ru: Аскар Акаев
      elections:
        years: 5
    difficulty: hard
    goals:
      helped_in_2010:
        title:
          en: 'Osh 2010: material aid at least'
          ru: 'Ош 2010: хотя бы материальная помощь'
        condition: granted(kyrgyz_june_2010) >= "aid"
        by: '2010-12-31'
        weight: 2
      batken_1999:
        title:
          en: 'Batken 1999: material aid at least'
          ru: 'Баткен 1999: хотя бы материальная помощь'
        condition: granted(batken_1999) >= "aid"
        by: '1999-12-31'
      tajik_border:
        title:
          en: 'Tajik border, 2021 and 2022: heard at least once'
          ru: 'Таджикская граница, 2021 и 2022: услышаны хотя бы раз'
        condition: granted(kyrgyz_tajik_2021) >= "mission" or granted(kyrgyz_tajik_sept_2022) >= "mission"
        by: '2022-12-31'
        weight: 2
      good_terms:
        title:
          en: A member without bitterness
          ru: Член союза без обиды
        condition: member(KGZ, CSTO) and grievance_with(KGZ, CSTO) < 0.1
        at: end
  TJK:
    name:
      en: Tajikistan
      ru: Таджикистан
    capital:
      name:
        en: Dushanbe
        ru: Душанбе
      at:
      - 68.7864
      - 38.5763
    neighbours:
    - KGZ
    - UZB
    - AFG
    - CHN
    playable: true
    engaged: 0.6
    population:
      '1992-05-15': 5649400
      '2002-01-01': 6531669
      '2010-01-01': 7652141
      '2022-01-01': 10182222
    gdp:
      '1992-05-15': 1909000000
      '2002-01-01': 1221000000
      '2010-01-01': 5642000000
      '2022-01-01': 10714000000
    active_military:
      '1992-05-15': 3000
      '2002-01-01': 6000
      '2010-01-01': 9000
      '2022-01-01': 9000
    democracy:
      '1992-05-15':
        value: 0.28
        range:
        - 0.23
        - 0.33
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.25
        range:
        - 0.2
        - 0.3
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.23
        range:
        - 0.18
        - 0.28
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.23
        range:
        - 0.18
        - 0.28
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.18
        range:
        - 0.1
        - 0.3
        source: base +0.62; wealth 1992 -0.14; war -0.30
      '1994-01-01':
        value: 0.1
        range:
        - 0.1
        - 0.22
        source: base +0.62; wealth 1992 -0.14; war -0.30; 1 fallen -0.12
      '1999-04-01':
        value: 0.1
        range:
        - 0.1
        - 0.22
        source: base +0.62; wealth 1992 -0.14; war -0.30; 1 fallen -0.12
      '2002-01-01':
        value: 0.21
        range:
        - 0.1
        - 0.33
        source: base +0.62; wealth 1992 -0.14; armed conflict -0.15; 1 fallen -0.12
      '2005-01-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2002 -0.18
      '2010-04-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2002 -0.18
      '2012-06-01':
        value: 0.38
        range:
        - 0.26
        - 0.5
        source: base +0.62; wealth 2010 -0.09; armed conflict -0.15
      '2016-01-01':
        value: 0.41
        range:
        - 0.29
        - 0.53
        source: base +0.62; wealth 2010 -0.09; 1 fallen -0.12
      '2020-01-01':
        value: 0.26
        range:
        - 0.14
        - 0.38
        source: base +0.62; wealth 2010 -0.09; armed conflict -0.15; 1 fallen -0.12
      '2022-01-01':
        value: 0.33
        range:
        - 0.21
        - 0.45
        source: base +0.62; wealth 2010 -0.09; armed conflict -0.15; 1 protest -0.05
    readiness:
      '1996-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 1995: 1.1 % of GDP'
      '2001-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: 'military burden 2000: 0.6 % of GDP'
      '2006-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: 'military burden 2000: 0.6 % of GDP'
      '2011-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: 'military burden 2010: 0.95 % of GDP'
      '2016-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 2015: 1.28 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.55
        range:
        - 0.4
        - 0.7
        source: 'judgement: civil war; Russia''s division takes a side'
      '2016-01-01':
        value: 0.56
        range:
        - 0.41
        - 0.71
        source: 'polls: confidence in Putin (join) 0.60; approve of (TJK 2014) 0.54; approve of (TJK 2015) 0.54'
    towns:
      khujand:
        name:
          en: Khujand
          ru: Худжанд
        at:
        - 69.6
        - 40.3
        inhabitants: 190000
        terrain: rugged
        airfield: true
      bokhtar:
        name:
          en: Kurgan-Tyube
          ru: Курган-Тюбе
        at:
        - 68.8
        - 37.8
        inhabitants: 110000
      kulob:
        name:
          en: Kulob
          ru: Куляб
        at:
        - 69.8
        - 37.9
        inhabitants: 105000
        terrain: rugged
        airfield: true
      isfara:
        name:
          en: Isfara
          ru: Исфара
        at:
        - 70.6
        - 40.1
        inhabitants: 51000
        terrain: rugged
      panj:
        name:
          en: Panj
          ru: Пяндж
        at:
        - 69.1
        - 37.2
        inhabitants: 12000
        terrain: rolling
      gharm:
        name:
          en: Gharm
          ru: Гарм
        at:
        - 70.3
        - 39.0
        restive: true
        inhabitants: 9000
        terrain: rugged
      khorog:
        name:
          en: Khorog
          ru: Хорог
        at:
        - 71.6
        - 37.5
        restive: true
        inhabitants: 30000
        terrain: rugged
        airfield: true
    front_towns:
      dushanbe:
        name:
          en: Dushanbe
          ru: Душанбе
        at:
        - 68.79
        - 38.58
        inhabitants: 680000
        terrain: rugged
      farkhor:
        name:
          en: Farkhor
          ru: Фархор
        at:
        - 69.4
        - 37.49
        inhabitants: 22000
        terrain: rolling
      tursunzoda:
        name:
          en: Tursunzoda
          ru: Турсунзаде
        at:
        - 68.23
        - 38.51
        inhabitants: 37000
        terrain: rugged
      hisor:
        name:
          en: Hisor
          ru: Гиссар
        at:
        - 68.55
        - 38.53
        inhabitants: 29000
        terrain: rugged
      konibodom:
        name:
          en: Konibodom
          ru: Канибадам
        at:
        - 70.43
        - 40.29
        inhabitants: 52000
        terrain: rugged
      jirgatol:
        name:
          en: Jirgatol
          ru: Джиргаталь
        at:
        - 71.2
        - 39.22
        inhabitants: 6000
        terrain: rugged
      murghab:
        name:
          en: Murghab
          ru: Мургаб
        at:
        - 73.97
        - 38.17
        inhabitants: 7000
        terrain: rugged
      alichur:
        name:
          en: Alichur
          ru: Аличур
        at:
        - 73.26
        - 37.75
        inhabitants: 2000
        terrain: rugged
    approaches:
      AFG:
      - km: 1
        via:
        - panj
        - bokhtar
        - dushanbe
      - km: 2
        via:
        - farkhor
        - kulob
      UZB:
      - km: 13
        via:
        - tursunzoda
        - hisor
        - dushanbe
      - km: 6
        via:
        - konibodom
        - khujand
      KGZ:
      - km: 4
        via:
        - isfara
        - konibodom
        - khujand
      - km: 26
        via:
        - jirgatol
        - gharm
      CHN:
      - km: 40
        via:
        - murghab
        - alichur
        - khorog
    government:
      regime: personal
      born: 1930
      leader:
        en: Rahmon Nabiyev
        ru: Рахмон Набиев
      elections:
        years: 5
    difficulty: hard
    goals:
      guarded:
        title:
          en: Peacekeepers in the civil war
          ru: Миротворцы в гражданской войне
        condition: granted(tajik_civil_war) >= "peacekeepers"
        by: '1993-12-31'
        weight: 2
      rasht:
        title:
          en: 'Rasht 2010: material aid at least'
          ru: 'Рашт 2010: хотя бы материальная помощь'
        condition: granted(rasht_2010) >= "aid"
        by: '2010-12-31'
      border:
        title:
          en: Help against the Taliban in 2021
          ru: Помощь против талибов в 2021 году
        condition: granted(tajik_afghan_2021) >= "mission"
        by: '2021-12-31'
      not_in_debt:
        title:
          en: Not in Moscow's debt
          ru: Не в долгу у Москвы
        score: 1 - 5 * debt(TJK, RUS)
        at: end
  UZB:
    name:
      en: Uzbekistan
      ru: Узбекистан
    capital:
      name: Tashkent
      at:
      - 69.2787
      - 41.3123
    neighbours:
    - KAZ
    - KGZ
    - TJK
    - TKM
    - AFG
    playable: true
    troops_at_home: '2012-09-10'
    population:
      '1992-05-15': 21485090
      '2002-01-01': 25399980
      '2010-01-01': 28385506
      '2022-01-01': 34938955
    gdp:
      '1992-05-15': 12941000000
      '2002-01-01': 9688000000
      '2010-01-01': 49766000000
      '2022-01-01': 81141000000
    active_military:
      '1992-05-15': 40000
      '2002-01-01': 52000
      '2010-01-01': 67000
      '2022-01-01': 48000
    democracy:
      '1992-05-15':
        value: 0.2
        range:
        - 0.15
        - 0.25
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.2
        range:
        - 0.15
        - 0.26
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.52
        range:
        - 0.4
        - 0.64
        source: base +0.62; wealth 1992 -0.10
      '1999-04-01':
        value: 0.52
        range:
        - 0.4
        - 0.64
        source: base +0.62; wealth 1992 -0.10
      '2002-01-01':
        value: 0.37
        range:
        - 0.25
        - 0.49
        source: base +0.62; wealth 1992 -0.10; armed conflict -0.15
      '2005-01-01':
        value: 0.34
        range:
        - 0.22
        - 0.46
        source: base +0.62; wealth 2002 -0.13; armed conflict -0.15
      '2008-01-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2002 -0.13; 1 protest -0.05
      '2010-04-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2002 -0.13; 1 protest -0.05
      '2012-06-01':
        value: 0.59
        range:
        - 0.47
        - 0.71
        source: base +0.62; wealth 2010 -0.03
    readiness:
      '1996-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 1995: 1.11 % of GDP'
      '2001-01-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: 'military burden 2000: 1.15 % of GDP'
      '2006-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: 'military burden 2003: 0.54 % of GDP'
      '2016-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: 'military burden 2003: 0.54 % of GDP'
      '2020-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: 'military burden 2018: 3.56 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: 'judgement: no poll; a regional power with doubts of its own'
      '2016-01-01':
        value: 0.51
        range:
        - 0.36
        - 0.66
        source: 'polls: approve of (UZB 2014) 0.51'
    towns:
      samarkand:
        name:
          en: Samarkand
          ru: Самарканд
        at:
        - 67.0
        - 39.7
        inhabitants: 510000
        terrain: rolling
        airfield: true
      namangan:
        name:
          en: Namangan
          ru: Наманган
        at:
        - 71.7
        - 41.0
        inhabitants: 600000
      andijan:
        name:
          en: Andijan
          ru: Андижан
        at:
        - 72.3
        - 40.8
        restive: true
        inhabitants: 450000
        terrain: rolling
        airfield: true
      nukus:
        name:
          en: Nukus
          ru: Нукус
        at:
        - 59.6
        - 42.5
        restive: true
        inhabitants: 330000
        airfield: true
      termez:
        name:
          en: Termez
          ru: Термез
        at:
        - 67.3
        - 37.2
        inhabitants: 180000
        airfield: true
      sariosiyo:
        name:
          en: Sariosiyo
          ru: Сариасия
        at:
        - 67.9
        - 38.4
        restive: true
        inhabitants: 15000
        terrain: rolling
    front_towns:
      guzar:
        name:
          en: Guzar
          ru: Гузар
        at:
        - 66.25
        - 38.62
        inhabitants: 25000
        terrain: rolling
      qarshi:
        name:
          en: Qarshi
          ru: Карши
        at:
        - 65.79
        - 38.86
        inhabitants: 280000
      chirchiq:
        name:
          en: Chirchiq
          ru: Чирчик
        at:
        - 69.58
        - 41.47
        inhabitants: 160000
        terrain: rolling
      tashkent:
        name: Tashkent
        at:
        - 69.28
        - 41.31
        inhabitants: 2000000
      gulistan:
        name:
          en: Gulistan
          ru: Гулистан
        at:
        - 68.78
        - 40.49
        inhabitants: 90000
      kokand:
        name:
          en: Kokand
          ru: Коканд
        at:
        - 70.94
        - 40.53
        inhabitants: 260000
      angren:
        name:
          en: Angren
          ru: Ангрен
        at:
        - 70.14
        - 41.02
        inhabitants: 190000
        terrain: rugged
      bekabad:
        name:
          en: Bekabad
          ru: Бекабад
        at:
        - 69.27
        - 40.22
        inhabitants: 97000
        terrain: rolling
      olmaliq:
        name:
          en: Olmaliq
          ru: Алмалык
        at:
        - 69.6
        - 40.84
        inhabitants: 130000
        terrain: rugged
      alat:
        name:
          en: Alat
          ru: Алат
        at:
        - 63.8
        - 39.42
        inhabitants: 13000
      bukhara:
        name:
          en: Bukhara
          ru: Бухара
        at:
        - 64.43
        - 39.77
        inhabitants: 280000
        airfield: true
      navoiy:
        name:
          en: Navoiy
          ru: Навои
        at:
        - 65.38
        - 40.08
        inhabitants: 140000
        terrain: rolling
        airfield: true
    approaches:
      AFG:
      - km: 2
        via:
        - termez
        - guzar
        - qarshi
        - samarkand
      KAZ:
      - km: 14
        via:
        - chirchiq
        - tashkent
      - km: 20
        via:
        - gulistan
      KGZ:
      - km: 22
        via:
        - andijan
        - kokand
        - angren
        - tashkent
      - km: 26
        via:
        - namangan
      TJK:
      - km: 1
        via:
        - bekabad
        - olmaliq
        - tashkent
      - km: 18
        via:
        - sariosiyo
      TKM:
      - km: 22
        via:
        - alat
        - bukhara
        - navoiy
        - samarkand
      - km: 22
        via:
        - nukus
    government:
      regime: party
      born: 1938
      leader:
        en: Islam Karimov
        ru: Ислам Каримов
      elections:
        years: 5
  AZE:
    name:
      en: Azerbaijan
      ru: Азербайджан
    capital:
      name: Baku
      at:
      - 49.8328
      - 40.3756
    neighbours:
    - RUS
    - ARM
    - GEO
    - TUR
    - IRN
    playable: true
    engaged: 0.5
    population:
      '1992-05-15': 7382050
      '2002-01-01': 8171950
      '2010-01-01': 9054332
      '2022-01-01': 10141756
    gdp:
      '1992-05-15': 445000000
      '2002-01-01': 6236000000
      '2010-01-01': 52909000000
      '2022-01-01': 78807000000
    active_military:
      '1992-05-15': 43000
      '2002-01-01': 72000
      '2010-01-01': 67000
      '2022-01-01': 64000
    democracy:
      '1992-05-15':
        value: 0.36
        range:
        - 0.31
        - 0.41
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.25
        range:
        - 0.2
        - 0.3
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.22
        range:
        - 0.17
        - 0.27
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.2
        range:
        - 0.15
        - 0.25
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.19
        range:
        - 0.14
        - 0.24
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.18
        range:
        - 0.14
        - 0.23
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.1
        range:
        - 0.1
        - 0.22
        source: base +0.62; wealth 1992 -0.25; war -0.30; 1 fallen -0.12
      '1999-04-01':
        value: 0.1
        range:
        - 0.1
        - 0.22
        source: base +0.62; wealth 1992 -0.25; armed conflict -0.15; 3 fallen -0.24
      '2002-01-01':
        value: 0.37
        range:
        - 0.25
        - 0.49
        source: base +0.62; wealth 1992 -0.25
      '2005-01-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 2002 -0.09; 1 protest -0.05
      '2008-01-01':
        value: 0.28
        range:
        - 0.16
        - 0.4
        source: base +0.62; wealth 2002 -0.09; armed conflict -0.15; 2 protest -0.10
      '2010-04-01':
        value: 0.33
        range:
        - 0.21
        - 0.45
        source: base +0.62; wealth 2002 -0.09; armed conflict -0.15; 1 protest -0.05
      '2012-06-01':
        value: 0.66
        range:
        - 0.54
        - 0.78
        source: base +0.62; wealth 2010 +0.04
      '2016-01-01':
        value: 0.51
        range:
        - 0.39
        - 0.63
        source: base +0.62; wealth 2010 +0.04; armed conflict -0.15
      '2020-01-01':
        value: 0.51
        range:
        - 0.39
        - 0.63
        source: base +0.62; wealth 2010 +0.04; armed conflict -0.15
      '2022-01-01':
        value: 0.36
        range:
        - 0.24
        - 0.48
        source: base +0.62; wealth 2010 +0.04; war -0.30
    readiness:
      '1996-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 1995: 2.74 % of GDP'
      '2001-01-01':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: 'military burden 2000: 2.27 % of GDP'
      '2006-01-01':
        value: 0.27
        range:
        - 0.17
        - 0.36
        source: 'military burden 2005: 2.3 % of GDP'
      '2011-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 2010: 2.79 % of GDP'
      '2016-01-01':
        value: 0.42
        range:
        - 0.32
        - 0.52
        source: 'military burden 2015: 5.46 % of GDP'
    opinion:
      value: 0.25
      range:
      - 0.1
      - 0.4
      source: 'judgement: Russian arms in Armenia; more benefit than harm from the end of the USSR (2013)'
    towns:
      ganja:
        name:
          en: Ganja
          ru: Гянджа
        at:
        - 46.4
        - 40.7
        inhabitants: 340000
        terrain: rolling
        airfield: true
      mingachevir:
        name:
          en: Mingachevir
          ru: Мингечевир
        at:
        - 47.0
        - 40.8
      barda:
        name:
          en: Barda
          ru: Барда
        at:
        - 47.1
        - 40.4
        inhabitants: 37000
      beylagan:
        name:
          en: Beylagan
          ru: Бейлаган
        at:
        - 47.6
        - 39.8
        inhabitants: 16000
      lankaran:
        name:
          en: Lankaran
          ru: Ленкорань
        at:
        - 48.9
        - 38.8
        inhabitants: 52000
      nakhchivan:
        name:
          en: Nakhchivan
          ru: Нахичевань
        at:
        - 45.4
        - 39.2
        inhabitants: 65000
        terrain: rolling
        airfield: true
    front_towns:
      tovuz:
        name:
          en: Tovuz
          ru: Тауз
        at:
        - 45.63
        - 40.99
        inhabitants: 14000
        terrain: rugged
      yevlakh:
        name:
          en: Yevlakh
          ru: Евлах
        at:
        - 47.15
        - 40.62
        inhabitants: 60000
        airfield: true
      qazax:
        name:
          en: Qazax
          ru: Газах
        at:
        - 45.37
        - 41.09
        inhabitants: 19000
        terrain: rugged
      khachmaz:
        name:
          en: Khachmaz
          ru: Хачмаз
        at:
        - 48.81
        - 41.46
        inhabitants: 40000
        terrain: rolling
      sumqayit:
        name:
          en: Sumqayit
          ru: Сумгаит
        at:
        - 49.67
        - 40.59
        inhabitants: 360000
      baku:
        name: Baku
        at:
        - 49.83
        - 40.38
        inhabitants: 1100000
      salyan:
        name:
          en: Salyan
          ru: Сальян
        at:
        - 48.98
        - 39.6
        inhabitants: 37000
      sharur:
        name:
          en: Sharur
          ru: Шарур
        at:
        - 44.98
        - 39.55
        inhabitants: 7000
        terrain: rolling
    approaches:
      ARM:
      - km: 14
        via:
        - tovuz
        - ganja
        - yevlakh
      - km: 30
        via:
        - nakhchivan
      GEO:
      - km: 35
        via:
        - qazax
        - tovuz
        - ganja
      RUS:
      - km: 38
        via:
        - khachmaz
        - sumqayit
        - baku
      IRN:
      - km: 41
        via:
        - lankaran
        - salyan
        - baku
      - km: 23
        via:
        - beylagan
        - barda
      TUR:
      - km: 18
        via:
        - sharur
        - nakhchivan
    government:
      regime: personal
      born: 1938
      leader:
        en: Ayaz Mutalibov
        ru: Аяз Муталибов
      elections:
        years: 5
  GEO:
    name:
      en: Georgia
      ru: Грузия
    capital:
      name: Tbilisi
      at:
      - 44.8014
      - 41.6935
    neighbours:
    - RUS
    - ARM
    - AZE
    - TUR
    playable: true
    engaged: 0.4
    population:
      '1992-05-15': 4873500
      '2002-01-01': 3978515
      '2010-01-01': 3786695
      '2022-01-01': 3712502
    gdp:
      '1992-05-15': 3730000000
      '2002-01-01': 3396000000
      '2010-01-01': 12427000000
      '2022-01-01': 24985000000
    active_military:
      '1992-05-15': 25000
      '2002-01-01': 18000
      '2010-01-01': 21000
      '2022-01-01': 21000
    democracy:
      '1992-05-15':
        value: 0.26
        range:
        - 0.21
        - 0.31
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.38
        range:
        - 0.33
        - 0.43
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.37
        range:
        - 0.32
        - 0.42
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.55
        range:
        - 0.5
        - 0.6
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.5
        range:
        - 0.45
        - 0.55
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.52
        range:
        - 0.47
        - 0.57
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.68
        range:
        - 0.63
        - 0.73
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.62
        range:
        - 0.57
        - 0.67
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.61
        range:
        - 0.56
        - 0.66
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.48
        range:
        - 0.43
        - 0.53
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.26
        range:
        - 0.14
        - 0.38
        source: base +0.62; wealth 1992 -0.09; armed conflict -0.15; 1 fallen -0.12
      '1994-01-01':
        value: 0.11
        range:
        - 0.1
        - 0.23
        source: base +0.62; wealth 1992 -0.09; war -0.30; 1 fallen -0.12
      '1997-01-01':
        value: 0.29
        range:
        - 0.17
        - 0.41
        source: base +0.62; wealth 1992 -0.09; 2 fallen -0.24
      '1999-04-01':
        value: 0.29
        range:
        - 0.17
        - 0.41
        source: base +0.62; wealth 1992 -0.09; 2 fallen -0.24
      '2002-01-01':
        value: 0.41
        range:
        - 0.29
        - 0.53
        source: base +0.62; wealth 1992 -0.09; 1 fallen -0.12
      '2005-01-01':
        value: 0.27
        range:
        - 0.15
        - 0.39
        source: base +0.62; wealth 2002 -0.08; armed conflict -0.15; 1 fallen -0.12
      '2008-01-01':
        value: 0.37
        range:
        - 0.25
        - 0.49
        source: base +0.62; wealth 2002 -0.08; 1 fallen -0.12; 1 protest -0.05
      '2010-04-01':
        value: 0.22
        range:
        - 0.1
        - 0.34
        source: base +0.62; wealth 2002 -0.08; armed conflict -0.15; 1 fallen -0.12; 1 protest -0.05
      '2012-06-01':
        value: 0.46
        range:
        - 0.34
        - 0.58
        source: base +0.62; wealth 2010 +0.01; 1 fallen -0.12; 1 protest -0.05
      '2016-01-01':
        value: 0.63
        range:
        - 0.51
        - 0.75
        source: base +0.62; wealth 2010 +0.01
      '2020-01-01':
        value: 0.58
        range:
        - 0.46
        - 0.7
        source: base +0.62; wealth 2010 +0.01; 1 protest -0.05
    readiness:
      '2001-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: 'military burden 2000: 0.62 % of GDP'
      '2006-01-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: 'military burden 2005: 3.34 % of GDP'
      '2011-01-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: 'military burden 2010: 3.71 % of GDP'
      '2016-01-01':
        value: 0.25
        range:
        - 0.15
        - 0.35
        source: 'military burden 2015: 2 % of GDP'
    opinion:
      '1992-05-15':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: 'judgement: war over Abkhazia with Russian help to the other side'
      '2009-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: 'polls: ties with Russia (GEO russia) 0.25'
      '2016-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: 'polls: support joining (2015 eaeu) 0.17'
    towns:
      batumi:
        name:
          en: Batumi
          ru: Батуми
        at:
        - 41.6
        - 41.6
        inhabitants: 170000
        terrain: rugged
        airfield: true
      kutaisi:
        name:
          en: Kutaisi
          ru: Кутаиси
        at:
        - 42.7
        - 42.3
        inhabitants: 140000
        terrain: rolling
        airfield: true
      sukhumi:
        name:
          en: Sukhumi
          ru: Сухуми
        at:
        - 41.0
        - 43.0
      zugdidi:
        name:
          en: Zugdidi
          ru: Зугдиди
        at:
        - 41.9
        - 42.5
        inhabitants: 41000
      gori:
        name:
          en: Gori
          ru: Гори
        at:
        - 44.1
        - 42.0
        inhabitants: 46000
        terrain: rugged
      gali:
        name:
          en: Gali
          ru: Гали
        at:
        - 41.7
        - 42.6
      tskhinvali:
        name:
          en: Tskhinvali
          ru: Цхинвали
        at:
        - 44.0
        - 42.2
    front_towns:
      mtskheta:
        name:
          en: Mtskheta
          ru: Мцхета
        at:
        - 44.72
        - 41.85
        inhabitants: 8000
        terrain: rugged
      tbilisi:
        name: Tbilisi
        at:
        - 44.8
        - 41.69
        inhabitants: 1000000
        terrain: rugged
      marneuli:
        name:
          en: Marneuli
          ru: Марнеули
        at:
        - 44.8
        - 41.49
        inhabitants: 19000
        terrain: rolling
      rustavi:
        name:
          en: Rustavi
          ru: Рустави
        at:
        - 45.0
        - 41.55
        inhabitants: 130000
        terrain: rolling
      akhaltsikhe:
        name:
          en: Akhaltsikhe
          ru: Ахалцихе
        at:
        - 42.98
        - 41.64
        inhabitants: 17000
        terrain: rugged
      poti:
        name:
          en: Poti
          ru: Поти
        at:
        - 41.67
        - 42.14
        inhabitants: 41000
    approaches:
      RUS:
      - km: 63
        via:
        - gori
        - mtskheta
        - tbilisi
      - km: 76
        via:
        - zugdidi
        - kutaisi
      ARM:
      - km: 24
        via:
        - marneuli
        - tbilisi
      AZE:
      - km: 22
        via:
        - rustavi
        - tbilisi
      TUR:
      - km: 15
        via:
        - akhaltsikhe
        - gori
        - tbilisi
      - km: 12
        via:
        - batumi
        - poti
      sea:
      - km: 3
        via:
        - poti
        - kutaisi
        - gori
        - tbilisi
    government:
      regime: personal
      born: 1928
      leader:
        en: Eduard Shevardnadze
        ru: Эдуард Шеварднадзе
      elections:
        term_limit: 0
  TKM:
    name:
      en: Turkmenistan
      ru: Туркменистан
    capital:
      name: Ashgabat
      at:
      - 58.2359
      - 37.9378
    neighbours:
    - KAZ
    - UZB
    - AFG
    - IRN
    neutral: true
    population:
      '1992-05-15': 3944689
      '2002-01-01': 4769465
      '2010-01-01': 5564356
      '2022-01-01': 7230193
    gdp:
      '1992-05-15': 3200000000
      '2002-01-01': 4462000000
      '2010-01-01': 22583000000
      '2022-01-01': 56543000000
    active_military:
      '1992-05-15': 28000
      '2002-01-01': 18000
      '2010-01-01': 22000
      '2022-01-01': 37000
    democracy:
      '1992-05-15':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.15
        range:
        - 0.1
        - 0.2
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.07
        range:
        - 0.02
        - 0.12
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.07
        range:
        - 0.02
        - 0.12
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.14
        range:
        - 0.09
        - 0.19
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.14
        range:
        - 0.09
        - 0.19
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.15
        range:
        - 0.1
        - 0.2
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.53
        range:
        - 0.41
        - 0.65
        source: base +0.62; wealth 1992 -0.09
      '2002-01-01':
        value: 0.53
        range:
        - 0.41
        - 0.65
        source: base +0.62; wealth 1992 -0.09
      '2005-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2002 -0.08; 1 fallen -0.12
      '2008-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2002 -0.08; 1 fallen -0.12
      '2010-04-01':
        value: 0.54
        range:
        - 0.42
        - 0.66
        source: base +0.62; wealth 2002 -0.08
      '2012-06-01':
        value: 0.64
        range:
        - 0.52
        - 0.76
        source: base +0.62; wealth 2010 +0.02
    readiness:
      value: 0.2
      range:
      - 0.1
      - 0.3
      source: 'judgement: spending is known for two years only'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      turkmenabat:
        name:
          en: Turkmenabat
          ru: Туркменабат
        at:
        - 63.6
        - 39.1
        inhabitants: 230000
        airfield: true
      dashoguz:
        name:
          en: Dashoguz
          ru: Дашогуз
        at:
        - 60.0
        - 41.8
        inhabitants: 170000
        airfield: true
      mary:
        name:
          en: Mary
          ru: Мары
        at:
        - 61.8
        - 37.6
        inhabitants: 110000
        airfield: true
      serhetabat:
        name:
          en: Serhetabat
          ru: Серхетабад
        at:
        - 62.3
        - 35.3
        inhabitants: 15000
    front_towns:
      yoloten:
        name:
          en: Yoloten
          ru: Иолотань
        at:
        - 62.36
        - 37.3
        inhabitants: 38000
      kerki:
        name:
          en: Kerki
          ru: Керки
        at:
        - 65.21
        - 37.84
        inhabitants: 33000
      tejen:
        name:
          en: Tejen
          ru: Теджен
        at:
        - 60.51
        - 37.38
        inhabitants: 67000
      ashgabat:
        name: Ashgabat
        at:
        - 58.24
        - 37.94
        inhabitants: 730000
        terrain: rugged
      kaka:
        name:
          en: Kaka
          ru: Каахка
        at:
        - 59.61
        - 37.35
        inhabitants: 19000
        terrain: rolling
      garabogaz:
        name:
          en: Garabogaz
          ru: Карабогаз
        at:
        - 52.57
        - 41.54
        inhabitants: 7000
      turkmenbashi:
        name:
          en: Turkmenbashi
          ru: Туркменбаши
        at:
        - 52.96
        - 40.02
        inhabitants: 70000
        airfield: true
    approaches:
      AFG:
      - km: 6
        via:
        - serhetabat
        - yoloten
        - mary
      - km: 54
        via:
        - kerki
        - turkmenabat
      UZB:
      - km: 14
        via:
        - turkmenabat
        - mary
        - tejen
        - ashgabat
      - km: 7
        via:
        - dashoguz
      IRN:
      - km: 17
        via:
        - kaka
        - ashgabat
      KAZ:
      - km: 26
        via:
        - garabogaz
        - turkmenbashi
    government:
      regime: party
      born: 1940
      leader:
        en: Saparmurat Niyazov
        ru: Сапармурат Ниязов
      elections:
        years: 5
  UKR:
    name:
      en: Ukraine
      ru: Украина
    capital:
      name:
        en: Kyiv
        ru: Киев
      at:
      - 30.5241
      - 50.45
    neighbours:
    - RUS
    - BLR
    - MDA
    population:
      '1992-05-15': 52323671
      '2002-01-01': 48677281
      '2010-01-01': 46456003
      '2022-01-01': 41048766
    gdp:
      '1992-05-15': 73906000000
      '2002-01-01': 43956000000
      '2010-01-01': 141209000000
      '2022-01-01': 161990000000
    active_military:
      '1992-05-15': 438000
      '2002-01-01': 302000
      '2010-01-01': 130000
      '2022-01-01': 688000
    democracy:
      '1992-05-15':
        value: 0.53
        range:
        - 0.48
        - 0.58
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.55
        range:
        - 0.5
        - 0.6
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.38
        range:
        - 0.33
        - 0.43
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.39
        range:
        - 0.34
        - 0.44
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.61
        range:
        - 0.56
        - 0.66
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.48
        range:
        - 0.43
        - 0.53
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.43
        range:
        - 0.38
        - 0.48
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.55
        range:
        - 0.5
        - 0.6
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.39
        range:
        - 0.34
        - 0.44
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 1992 -0.05
      '2002-01-01':
        value: 0.57
        range:
        - 0.45
        - 0.69
        source: base +0.62; wealth 1992 -0.05
      '2005-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2002 -0.08; 1 fallen -0.12
      '2010-04-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2002 -0.08; 1 fallen -0.12
      '2012-06-01':
        value: 0.62
        range:
        - 0.5
        - 0.74
        source: base +0.62
      '2016-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.32
        source: base +0.62; war -0.30; 1 fallen -0.12
      '2020-01-01':
        value: 0.35
        range:
        - 0.23
        - 0.47
        source: base +0.62; armed conflict -0.15; 1 fallen -0.12
      '2022-01-01':
        value: 0.47
        range:
        - 0.35
        - 0.59
        source: base +0.62; armed conflict -0.15
    readiness:
      '1996-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 1995: 2.73 % of GDP'
      '2001-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: 'military burden 2000: 3.51 % of GDP'
      '2006-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 2005: 2.79 % of GDP'
      '2011-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 2010: 2.74 % of GDP'
      '2016-01-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: 'military burden 2015: 3.85 % of GDP'
    opinion:
      '2006-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: 'polls: orientation (with_russia_cis) 0.35'
      '2012-06-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: 'polls: best security option (2012-04 union_with_russia) 0.26'
      '2016-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.23
        source: 'polls: best security option (2015 union_with_russia) 0.08'
    towns:
      kharkiv:
        name:
          en: Kharkiv
          ru: Харьков
        at:
        - 36.2
        - 50.0
        inhabitants: 1400000
        airfield: true
      odesa:
        name:
          en: Odesa
          ru: Одесса
        at:
        - 30.7
        - 46.5
        inhabitants: 1000000
        airfield: true
      donetsk:
        name:
          en: Donetsk
          ru: Донецк
        at:
        - 37.8
        - 48.0
      lviv:
        name:
          en: Lviv
          ru: Львов
        at:
        - 24.0
        - 49.8
        inhabitants: 720000
        airfield: true
      mariupol:
        name:
          en: Mariupol
          ru: Мариуполь
        at:
        - 37.5
        - 47.1
      luhansk:
        name:
          en: Luhansk
          ru: Луганск
        at:
        - 39.3
        - 48.6
      chernihiv:
        name:
          en: Chernihiv
          ru: Чернигов
        at:
        - 31.3
        - 51.5
        inhabitants: 290000
      sumy:
        name:
          en: Sumy
          ru: Сумы
        at:
        - 34.8
        - 50.9
        inhabitants: 260000
    front_towns:
      pryluky:
        name:
          en: Pryluky
          ru: Прилуки
        at:
        - 32.39
        - 50.59
        inhabitants: 53000
      kyiv:
        name:
          en: Kyiv
          ru: Киев
        at:
        - 30.52
        - 50.45
        inhabitants: 2800000
      poltava:
        name:
          en: Poltava
          ru: Полтава
        at:
        - 34.55
        - 49.59
        inhabitants: 280000
      brovary:
        name:
          en: Brovary
          ru: Бровары
        at:
        - 30.81
        - 50.52
        inhabitants: 110000
      kovel:
        name:
          en: Kovel
          ru: Ковель
        at:
        - 24.71
        - 51.22
        inhabitants: 68000
      lutsk:
        name:
          en: Lutsk
          ru: Луцк
        at:
        - 25.34
        - 50.76
        inhabitants: 220000
      rozdilna:
        name:
          en: Rozdilna
          ru: Раздельная
        at:
        - 30.07
        - 46.85
        inhabitants: 18000
      uman:
        name:
          en: Uman
          ru: Умань
        at:
        - 30.22
        - 48.75
        inhabitants: 100000
    approaches:
      RUS:
      - km: 30
        via:
        - sumy
        - pryluky
        - kyiv
      - km: 32
        via:
        - kharkiv
        - poltava
      BLR:
      - km: 47
        via:
        - chernihiv
        - brovary
        - kyiv
      - km: 64
        via:
        - kovel
        - lutsk
      MDA:
      - km: 12
        via:
        - rozdilna
        - odesa
      sea:
      - km: 5
        via:
        - odesa
        - uman
        - kyiv
    government:
      regime: democracy
      born: 1934
      leader:
        en: Leonid Kravchuk
        ru: Леонид Кравчук
      elections:
        years: 5
        next: '1996-12-05'
  MDA:
    name:
      en: Moldova
      ru: Молдова
    capital:
      name: Chisinau
      at:
      - 28.8323
      - 47.0245
    neighbours:
    - UKR
    neutral: true
    engaged: 0.3
    population:
      '1992-05-15': 2980965
      '2002-01-01': 2911385
      '2010-01-01': 2862354
      '2022-01-01': 2528654
    gdp:
      '1992-05-15': 2320000000
      '2002-01-01': 1662000000
      '2010-01-01': 6975000000
      '2022-01-01': 14510000000
    active_military:
      '1992-05-15': 9000
      '2002-01-01': 7000
      '2010-01-01': 6000
      '2022-01-01': 5000
    democracy:
      '1992-05-15':
        value: 0.5
        range:
        - 0.45
        - 0.55
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.59
        range:
        - 0.54
        - 0.64
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.57
        range:
        - 0.52
        - 0.62
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.5
        range:
        - 0.45
        - 0.55
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.43
        range:
        - 0.38
        - 0.48
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.66
        range:
        - 0.61
        - 0.71
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.53
        range:
        - 0.48
        - 0.58
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.65
        range:
        - 0.6
        - 0.7
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.76
        range:
        - 0.71
        - 0.81
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.63
        range:
        - 0.58
        - 0.68
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.38
        range:
        - 0.26
        - 0.5
        source: base +0.62; wealth 1992 -0.09; armed conflict -0.15
      '1994-01-01':
        value: 0.38
        range:
        - 0.26
        - 0.5
        source: base +0.62; wealth 1992 -0.09; armed conflict -0.15
      '1997-01-01':
        value: 0.53
        range:
        - 0.41
        - 0.65
        source: base +0.62; wealth 1992 -0.09
      '2002-01-01':
        value: 0.53
        range:
        - 0.41
        - 0.65
        source: base +0.62; wealth 1992 -0.09
      '2005-01-01':
        value: 0.51
        range:
        - 0.39
        - 0.63
        source: base +0.62; wealth 2002 -0.11
      '2008-01-01':
        value: 0.51
        range:
        - 0.39
        - 0.63
        source: base +0.62; wealth 2002 -0.11
      '2010-04-01':
        value: 0.46
        range:
        - 0.34
        - 0.58
        source: base +0.62; wealth 2002 -0.11; 1 protest -0.05
      '2012-06-01':
        value: 0.56
        range:
        - 0.44
        - 0.68
        source: base +0.62; wealth 2010 -0.01; 1 protest -0.05
      '2016-01-01':
        value: 0.56
        range:
        - 0.44
        - 0.68
        source: base +0.62; wealth 2010 -0.01; 1 protest -0.05
      '2020-01-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2010 -0.01; 1 fallen -0.12; 1 protest -0.05
      '2022-01-01':
        value: 0.49
        range:
        - 0.37
        - 0.61
        source: base +0.62; wealth 2010 -0.01; 1 fallen -0.12
    readiness:
      '1996-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: 'military burden 1995: 0.93 % of GDP'
      '2001-01-01':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: 'military burden 2000: 0.39 % of GDP'
      '2006-01-01':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: 'military burden 2005: 0.4 % of GDP'
      '2011-01-01':
        value: 0.16
        range:
        - 0.06
        - 0.26
        source: 'military burden 2010: 0.26 % of GDP'
    opinion:
      value: 0.33
      range:
      - 0.18
      - 0.48
      source: 'polls: EU or Eurasian (eurasian) 0.33'
    towns:
      tiraspol:
        name:
          en: Tiraspol
          ru: Тирасполь
        at:
        - 29.6
        - 46.8
      balti:
        name:
          en: Balti
          ru: Бельцы
        at:
        - 27.9
        - 47.8
      bender:
        name:
          en: Bender
          ru: Бендеры
        at:
        - 29.5
        - 46.8
      dubasari:
        name:
          en: Dubasari
          ru: Дубоссары
        at:
        - 29.2
        - 47.3
    front_towns:
      soroca:
        name:
          en: Soroca
          ru: Сороки
        at:
        - 28.28
        - 48.16
        inhabitants: 27000
      orhei:
        name:
          en: Orhei
          ru: Оргеев
        at:
        - 28.82
        - 47.38
        inhabitants: 25000
      chisinau:
        name: Chisinau
        at:
        - 28.83
        - 47.02
        inhabitants: 640000
    approaches:
      UKR:
      - km: 3
        via:
        - soroca
        - orhei
        - chisinau
    government:
      regime: democracy
      born: 1940
      leader:
        en: Mircea Snegur
        ru: Мирча Снегур
      elections:
        next: '1997-01-15'
  AFG:
    name:
      en: Afghanistan
      ru: Афганистан
    capital:
      name: Kabul
      at:
      - 69.1849
      - 34.5266
    neighbours:
    - TJK
    - UZB
    - TKM
    - CHN
    - IRN
    engaged: 0.7
    population:
      '1992-05-15': 13278974
      '2002-01-01': 21378117
      '2010-01-01': 28284089
      '2022-01-01': 40578842
    gdp:
      '1992-05-15':
        value: 3000000000
        range:
        - 1500000000
        - 6000000000
        source: 'judgement: no figure in the record'
      '2002-01-01': 3826000000
      '2010-01-01': 15857000000
      '2022-01-01': 14502000000
    active_military:
      '1992-05-15': 45000
      '2002-01-01': 50000
      '2010-01-01': 94000
      '2022-01-01': 100000
    democracy:
      '1992-05-15':
        value: 0.1
        range:
        - 0.05
        - 0.15
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.08
        range:
        - 0.03
        - 0.13
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.07
        range:
        - 0.02
        - 0.12
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.38
        range:
        - 0.33
        - 0.43
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.36
        range:
        - 0.31
        - 0.41
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.34
        range:
        - 0.29
        - 0.39
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.34
        range:
        - 0.29
        - 0.39
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.08
        range:
        - 0.03
        - 0.13
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.2
        range:
        - 0.1
        - 0.32
        source: base +0.62; war -0.30; 1 fallen -0.12
      '1997-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.32
        source: base +0.62; war -0.30; 1 fallen -0.12
      '1999-04-01':
        value: 0.32
        range:
        - 0.2
        - 0.44
        source: base +0.62; war -0.30
      '2002-01-01':
        value: 0.32
        range:
        - 0.2
        - 0.44
        source: base +0.62; war -0.30
      '2005-01-01':
        value: 0.29
        range:
        - 0.17
        - 0.41
        source: base +0.62; wealth 2002 -0.18; armed conflict -0.15
      '2008-01-01':
        value: 0.14
        range:
        - 0.1
        - 0.26
        source: base +0.62; wealth 2002 -0.18; war -0.30
      '2010-04-01':
        value: 0.14
        range:
        - 0.1
        - 0.26
        source: base +0.62; wealth 2002 -0.18; war -0.30
      '2012-06-01':
        value: 0.21
        range:
        - 0.1
        - 0.33
        source: base +0.62; wealth 2010 -0.11; war -0.30
    readiness:
      '2006-01-01':
        value: 0.25
        range:
        - 0.15
        - 0.35
        source: 'military burden 2005: 1.99 % of GDP'
      '2011-01-01':
        value: 0.25
        range:
        - 0.15
        - 0.35
        source: 'military burden 2010: 1.95 % of GDP'
      '2016-01-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: 'military burden 2015: 0.99 % of GDP'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      kandahar:
        name:
          en: Kandahar
          ru: Кандагар
        at:
        - 65.7
        - 31.6
        inhabitants: 520000
        airfield: true
      herat:
        name:
          en: Herat
          ru: Герат
        at:
        - 62.2
        - 34.3
        inhabitants: 570000
        terrain: rolling
        airfield: true
      mazar:
        name:
          en: Mazar-i-Sharif
          ru: Мазари-Шариф
        at:
        - 67.1
        - 36.7
        inhabitants: 520000
        terrain: rolling
        airfield: true
      kunduz:
        name:
          en: Kunduz
          ru: Кундуз
        at:
        - 68.9
        - 36.7
        inhabitants: 160000
        terrain: rolling
      spin-boldak:
        name:
          en: Spin Boldak
          ru: Спин-Булдак
        at:
        - 66.4
        - 31.0
        inhabitants: 30000
        terrain: rugged
    front_towns:
      pul-i-khumri:
        name:
          en: Pul-i-Khumri
          ru: Пули-Хумри
        at:
        - 68.72
        - 35.94
        inhabitants: 56000
        terrain: rugged
      charikar:
        name:
          en: Charikar
          ru: Чарикар
        at:
        - 69.17
        - 35.01
        inhabitants: 54000
        terrain: rugged
        airfield: true
      kabul:
        name: Kabul
        at:
        - 69.18
        - 34.53
        inhabitants: 4400000
        terrain: rolling
      torghundi:
        name:
          en: Torghundi
          ru: Тургунди
        at:
        - 62.28
        - 35.23
        inhabitants: 5000
      islam-qala:
        name:
          en: Islam Qala
          ru: Ислам-Кала
        at:
        - 61.07
        - 34.67
        inhabitants: 16000
      sarhad:
        name:
          en: Sarhad
          ru: Сархад
        at:
        - 73.45
        - 36.99
        inhabitants: 500
        terrain: rugged
      khandud:
        name:
          en: Khandud
          ru: Хандуд
        at:
        - 72.32
        - 36.95
        inhabitants: 2000
        terrain: rugged
      fayzabad:
        name:
          en: Fayzabad
          ru: Файзабад
        at:
        - 70.58
        - 37.12
        inhabitants: 44000
        terrain: rugged
        airfield: true
    approaches:
      TJK:
      - km: 54
        via:
        - kunduz
        - pul-i-khumri
        - charikar
        - kabul
      UZB:
      - km: 56
        via:
        - mazar
        - pul-i-khumri
        - charikar
        - kabul
      TKM:
      - km: 4
        via:
        - torghundi
        - herat
      IRN:
      - km: 10
        via:
        - islam-qala
        - herat
      CHN:
      - km: 84
        via:
        - sarhad
        - khandud
        - fayzabad
    government:
      regime: interim
      born: 1926
      leader:
        en: Sibghatullah Mojaddedi
        ru: Себгатулла Моджаддеди
      elections:
        years: 5
  TUR:
    name:
      en: Turkey
      ru: Турция
    capital:
      name: Ankara
      at:
      - 32.854
      - 39.9208
    neighbours:
    - ARM
    - AZE
    - GEO
    - IRN
    engaged: 0.15
    population:
      '1992-05-15': 57990118
      '2002-01-01': 67048795
      '2010-01-01': 73142150
      '2022-01-01': 84979913
    gdp:
      '1992-05-15': 159105000000
      '2002-01-01': 240249000000
      '2010-01-01': 776967000000
      '2022-01-01': 907118000000
    active_military:
      '1992-05-15': 704000
      '2002-01-01': 515000
      '2010-01-01': 511000
      '2022-01-01': 355000
    democracy:
      '1992-05-15':
        value: 0.54
        range:
        - 0.49
        - 0.59
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.55
        range:
        - 0.5
        - 0.6
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.59
        range:
        - 0.54
        - 0.64
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.66
        range:
        - 0.61
        - 0.71
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.56
        range:
        - 0.51
        - 0.61
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.51
        range:
        - 0.46
        - 0.56
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.3
        range:
        - 0.26
        - 0.35
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.29
        range:
        - 0.24
        - 0.34
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.31
        range:
        - 0.19
        - 0.43
        source: base +0.62; wealth 1992 -0.01; war -0.30
      '1997-01-01':
        value: 0.31
        range:
        - 0.19
        - 0.43
        source: base +0.62; wealth 1992 -0.01; war -0.30
      '1999-04-01':
        value: 0.19
        range:
        - 0.1
        - 0.31
        source: base +0.62; wealth 1992 -0.01; war -0.30; 1 fallen -0.12
      '2002-01-01':
        value: 0.19
        range:
        - 0.1
        - 0.31
        source: base +0.62; wealth 1992 -0.01; war -0.30; 1 fallen -0.12
      '2005-01-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 2002 +0.01; armed conflict -0.15
      '2010-04-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 2002 +0.01; armed conflict -0.15
      '2012-06-01':
        value: 0.55
        range:
        - 0.43
        - 0.67
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15
      '2016-01-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 protest -0.05
      '2020-01-01':
        value: 0.43
        range:
        - 0.31
        - 0.55
        source: base +0.62; wealth 2010 +0.08; armed conflict -0.15; 1 fallen -0.12
    readiness:
      '1996-01-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: 'military burden 1995: 3.9 % of GDP'
      '2001-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: 'military burden 2000: 3.66 % of GDP'
      '2006-01-01':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: 'military burden 2005: 2.41 % of GDP'
      '2011-01-01':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: 'military burden 2010: 2.27 % of GDP'
      '2016-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: 'military burden 2015: 1.81 % of GDP'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      istanbul:
        name:
          en: Istanbul
          ru: Стамбул
        at:
        - 29.0
        - 41.0
      diyarbakir:
        name:
          en: Diyarbakir
          ru: Диярбакыр
        at:
        - 40.2
        - 37.9
      van:
        name:
          en: Van
          ru: Ван
        at:
        - 43.4
        - 38.5
        inhabitants: 530000
        terrain: rugged
        airfield: true
      kars:
        name:
          en: Kars
          ru: Карс
        at:
        - 43.1
        - 40.6
        inhabitants: 91000
        terrain: rolling
        airfield: true
      hakkari:
        name:
          en: Hakkari
          ru: Хаккяри
        at:
        - 43.7
        - 37.6
    front_towns:
      erzurum:
        name:
          en: Erzurum
          ru: Эрзурум
        at:
        - 41.28
        - 39.91
        inhabitants: 370000
        terrain: rugged
        airfield: true
      igdir:
        name:
          en: Igdir
          ru: Ыгдыр
        at:
        - 44.04
        - 39.92
        inhabitants: 100000
        terrain: rugged
        airfield: true
      ardahan:
        name:
          en: Ardahan
          ru: Ардаган
        at:
        - 42.7
        - 41.11
        inhabitants: 23000
        terrain: rolling
      dogubayazit:
        name:
          en: Dogubayazit
          ru: Догубаязит
        at:
        - 44.08
        - 39.55
        inhabitants: 70000
        terrain: rugged
      zonguldak:
        name:
          en: Zonguldak
          ru: Зонгулдак
        at:
        - 31.79
        - 41.45
        inhabitants: 100000
        terrain: rugged
        airfield: true
      ankara:
        name: Ankara
        at:
        - 32.85
        - 39.92
        inhabitants: 3500000
        terrain: rugged
    approaches:
      ARM:
      - km: 42
        via:
        - kars
        - erzurum
      - km: 10
        via:
        - igdir
      AZE:
      - km: 67
        via:
        - igdir
        - kars
        - erzurum
      GEO:
      - km: 37
        via:
        - ardahan
        - kars
        - erzurum
      IRN:
      - km: 17
        via:
        - dogubayazit
        - erzurum
      - km: 76
        via:
        - van
      sea:
      - km: 2
        via:
        - zonguldak
        - ankara
    government:
      regime: democracy
      born: 1924
      orientation: 0.6
      leader:
        en: Suleyman Demirel
        ru: Сулейман Демирель
      elections:
        term_limit: 0
        next: '1995-12-24'
  CHN:
    name:
      en: China
      ru: Китай
    capital:
      name: Beijing
      at:
      - 116.412
      - 40.1906
    neighbours:
    - RUS
    - KAZ
    - KGZ
    - TJK
    - AFG
    great_power: true
    population:
      '1992-05-15': 1164970000
      '2002-01-01': 1280400000
      '2010-01-01': 1337705000
      '2022-01-01': 1412175000
    gdp:
      '1992-05-15': 426916000000
      '2002-01-01': 1470558000000
      '2010-01-01': 6087192000000
      '2022-01-01': 17881783000000
    active_military:
      '1992-05-15': 3160000
      '2002-01-01': 2270000
      '2010-01-01': 2285000
      '2022-01-01': 2035000
    democracy:
      '1992-05-15':
        value: 0.1
        range:
        - 0.05
        - 0.15
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.1
        range:
        - 0.04
        - 0.15
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.09
        range:
        - 0.04
        - 0.14
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.08
        range:
        - 0.03
        - 0.13
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.07
        range:
        - 0.02
        - 0.12
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 1992 -0.14
      '2002-01-01':
        value: 0.48
        range:
        - 0.36
        - 0.6
        source: base +0.62; wealth 1992 -0.14
      '2005-01-01':
        value: 0.56
        range:
        - 0.44
        - 0.68
        source: base +0.62; wealth 2002 -0.06
      '2008-01-01':
        value: 0.56
        range:
        - 0.44
        - 0.68
        source: base +0.62; wealth 2002 -0.06
      '2010-04-01':
        value: 0.41
        range:
        - 0.29
        - 0.53
        source: base +0.62; wealth 2002 -0.06; armed conflict -0.15
      '2012-06-01':
        value: 0.65
        range:
        - 0.53
        - 0.77
        source: base +0.62; wealth 2010 +0.03
      '2020-01-01':
        value: 0.65
        range:
        - 0.53
        - 0.77
        source: base +0.62; wealth 2010 +0.03
      '2022-01-01':
        value: 0.5
        range:
        - 0.38
        - 0.62
        source: base +0.62; wealth 2010 +0.03; armed conflict -0.15
    readiness:
      value: 0.24
      range:
      - 0.14
      - 0.34
      source: 'military burden 2000: 1.83 % of GDP'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      shanghai:
        name:
          en: Shanghai
          ru: Шанхай
        at:
        - 121.5
        - 31.2
      urumqi:
        name:
          en: Urumqi
          ru: Урумчи
        at:
        - 87.6
        - 43.8
        inhabitants: 3000000
        terrain: rolling
        airfield: true
      kashgar:
        name:
          en: Kashgar
          ru: Кашгар
        at:
        - 76.0
        - 39.5
        inhabitants: 510000
        airfield: true
      heihe:
        name:
          en: Heihe
          ru: Хэйхэ
        at:
        - 127.5
        - 50.2
        inhabitants: 210000
        airfield: true
    front_towns:
      beian:
        name:
          en: Bei'an
          ru: Бэйань
        at:
        - 126.5
        - 48.25
        inhabitants: 140000
      harbin:
        name:
          en: Harbin
          ru: Харбин
        at:
        - 126.65
        - 45.75
        inhabitants: 5200000
        airfield: true
      yining:
        name:
          en: Yining
          ru: Кульджа
        at:
        - 81.32
        - 43.92
        inhabitants: 270000
        terrain: rolling
      shihezi:
        name:
          en: Shihezi
          ru: Шихэцзы
        at:
        - 86.04
        - 44.3
        inhabitants: 570000
        terrain: rolling
      wuqia:
        name:
          en: Wuqia
          ru: Улугчат
        at:
        - 75.25
        - 39.72
        inhabitants: 15000
        terrain: rugged
      tashkurgan:
        name:
          en: Tashkurgan
          ru: Ташкурган
        at:
        - 75.23
        - 37.77
        inhabitants: 10000
        terrain: rugged
      tianjin:
        name:
          en: Tianjin
          ru: Тяньцзинь
        at:
        - 117.18
        - 39.14
        inhabitants: 11000000
        airfield: true
      beijing:
        name: Beijing
        at:
        - 116.41
        - 40.19
        inhabitants: 19000000
        terrain: rolling
    approaches:
      RUS:
      - km: 5
        via:
        - heihe
        - beian
        - harbin
      KAZ:
      - km: 64
        via:
        - yining
        - shihezi
        - urumqi
      KGZ:
      - km: 74
        via:
        - wuqia
        - kashgar
      TJK:
      - km: 23
        via:
        - tashkurgan
        - kashgar
      AFG:
      - km: 67
        via:
        - tashkurgan
        - kashgar
      sea:
      - km: 46
        via:
        - tianjin
        - beijing
    government:
      regime: party
      born: 1926
      leader:
        en: Jiang Zemin
        ru: Цзян Цзэминь
      elections:
        years: 5
  IRN:
    name:
      en: Iran
      ru: Иран
    capital:
      name: Tehran
      at:
      - 51.3896
      - 35.6893
    neighbours:
    - ARM
    - AZE
    - TKM
    - AFG
    - TUR
    population:
      '1992-05-15': 61184983
      '2002-01-01': 68011317
      '2010-01-01': 77420842
      '2022-01-01': 89524246
    gdp:
      '1992-05-15':
        value: 110000000000
        range:
        - 55000000000
        - 220000000000
        source: 'judgement: no figure in the record'
      '2002-01-01': 128627000000
      '2010-01-01': 486808000000
      '2022-01-01': 413395000000
    active_military:
      '1992-05-15': 528000
      '2002-01-01': 520000
      '2010-01-01': 523000
      '2022-01-01': 610000
    democracy:
      '1992-05-15':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
      '1996-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.24
        range:
        - 0.19
        - 0.29
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.21
        range:
        - 0.16
        - 0.26
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.16
        range:
        - 0.11
        - 0.21
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.19
        range:
        - 0.14
        - 0.24
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.15
        range:
        - 0.1
        - 0.2
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.17
        range:
        - 0.12
        - 0.22
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.47
        range:
        - 0.35
        - 0.59
        source: base +0.62; armed conflict -0.15
      '2002-01-01':
        value: 0.47
        range:
        - 0.35
        - 0.59
        source: base +0.62; armed conflict -0.15
      '2005-01-01':
        value: 0.59
        range:
        - 0.47
        - 0.71
        source: base +0.62; wealth 2002 -0.03
      '2008-01-01':
        value: 0.44
        range:
        - 0.32
        - 0.56
        source: base +0.62; wealth 2002 -0.03; armed conflict -0.15
      '2010-04-01':
        value: 0.39
        range:
        - 0.27
        - 0.51
        source: base +0.62; wealth 2002 -0.03; armed conflict -0.15; 1 protest -0.05
      '2012-06-01':
        value: 0.47
        range:
        - 0.35
        - 0.59
        source: base +0.62; wealth 2010 +0.05; armed conflict -0.15; 1 protest -0.05
      '2016-01-01':
        value: 0.67
        range:
        - 0.55
        - 0.79
        source: base +0.62; wealth 2010 +0.05
      '2020-01-01':
        value: 0.42
        range:
        - 0.3
        - 0.54
        source: base +0.62; wealth 2010 +0.05; armed conflict -0.15; 2 protest -0.10
    readiness:
      '2001-01-01':
        value: 0.27
        range:
        - 0.17
        - 0.36
        source: 'military burden 2000: 2.3 % of GDP'
      '2006-01-01':
        value: 0.3
        range:
        - 0.2
        - 0.4
        source: 'military burden 2005: 3.04 % of GDP'
      '2011-01-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: 'military burden 2010: 2.79 % of GDP'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      mashhad:
        name:
          en: Mashhad
          ru: Мешхед
        at:
        - 59.6
        - 36.3
        inhabitants: 2300000
        terrain: rolling
        airfield: true
      tabriz:
        name:
          en: Tabriz
          ru: Тебриз
        at:
        - 46.3
        - 38.1
        inhabitants: 1400000
        terrain: rugged
        airfield: true
      urmia:
        name:
          en: Urmia
          ru: Урмия
        at:
        - 45.1
        - 37.6
        inhabitants: 580000
        terrain: rolling
        airfield: true
      zahedan:
        name:
          en: Zahedan
          ru: Захедан
        at:
        - 60.9
        - 29.5
        inhabitants: 550000
        terrain: rolling
        airfield: true
    front_towns:
      parsabad:
        name:
          en: Parsabad
          ru: Парсабад
        at:
        - 47.92
        - 39.65
        inhabitants: 100000
        terrain: rolling
      ardabil:
        name:
          en: Ardabil
          ru: Ардебиль
        at:
        - 48.29
        - 38.25
        inhabitants: 410000
        terrain: rolling
        airfield: true
      jolfa:
        name:
          en: Jolfa
          ru: Джульфа
        at:
        - 45.63
        - 38.94
        inhabitants: 9000
        terrain: rugged
      marand:
        name:
          en: Marand
          ru: Маранд
        at:
        - 45.77
        - 38.43
        inhabitants: 120000
        terrain: rugged
      khoy:
        name:
          en: Khoy
          ru: Хой
        at:
        - 44.95
        - 38.55
        inhabitants: 180000
        terrain: rugged
      sarakhs:
        name:
          en: Sarakhs
          ru: Серахс
        at:
        - 61.16
        - 36.54
        inhabitants: 46000
        airfield: true
      torbat-e-jam:
        name:
          en: Torbat-e Jam
          ru: Торбете-Джам
        at:
        - 60.62
        - 35.24
        inhabitants: 59000
        terrain: rolling
      bushehr:
        name:
          en: Bushehr
          ru: Бушир
        at:
        - 50.84
        - 28.97
        inhabitants: 170000
        airfield: true
      shiraz:
        name:
          en: Shiraz
          ru: Шираз
        at:
        - 52.53
        - 29.61
        inhabitants: 1200000
        terrain: rugged
        airfield: true
    approaches:
      AZE:
      - km: 4
        via:
        - parsabad
        - ardabil
        - tabriz
      - km: 2
        via:
        - jolfa
        - marand
      ARM:
      - km: 45
        via:
        - jolfa
        - marand
        - tabriz
      TUR:
      - km: 50
        via:
        - khoy
        - marand
        - tabriz
      - km: 43
        via:
        - urmia
      TKM:
      - km: 3
        via:
        - sarakhs
        - mashhad
      AFG:
      - km: 44
        via:
        - torbat-e-jam
        - mashhad
      sea:
      - km: 2
        via:
        - bushehr
        - shiraz
    government:
      regime: party
      orientation: -0.6
      born: 1934
      leader:
        en: Akbar Hashemi Rafsanjani
        ru: Акбар Хашеми Рафсанджани
      elections:
        next: '1993-08-03'
  USA:
    name:
      en: United States
      ru: Соединённые Штаты
    capital:
      name: Washington D.C.
      at:
      - -77.0365
      - 38.895
    neighbours: []
    great_power: true
    engaged: 0.05
    population:
      '1992-05-15': 256514000
      '2002-01-01': 287625193
      '2010-01-01': 309378227
      '2022-01-01': 334017321
    gdp:
      '1992-05-15': 6520327000000
      '2002-01-01': 10929108000000
      '2010-01-01': 15048971000000
      '2022-01-01': 25744108000000
    active_military:
      '1992-05-15': 1920000
      '2002-01-01': 1414000
      '2010-01-01': 1580000
      '2022-01-01': 1360000
    democracy:
      '1992-05-15':
        value: 0.87
        range:
        - 0.82
        - 0.92
        source: V-Dem polyarchy
      '2000-01-01':
        value: 0.87
        range:
        - 0.82
        - 0.92
        source: V-Dem polyarchy
      '2004-01-01':
        value: 0.86
        range:
        - 0.81
        - 0.91
        source: V-Dem polyarchy
      '2008-01-01':
        value: 0.9
        range:
        - 0.85
        - 0.95
        source: V-Dem polyarchy
      '2012-01-01':
        value: 0.9
        range:
        - 0.85
        - 0.95
        source: V-Dem polyarchy
      '2016-01-01':
        value: 0.89
        range:
        - 0.84
        - 0.94
        source: V-Dem polyarchy
      '2020-01-01':
        value: 0.81
        range:
        - 0.76
        - 0.86
        source: V-Dem polyarchy
      '2022-01-01':
        value: 0.83
        range:
        - 0.78
        - 0.88
        source: V-Dem polyarchy
      '2024-01-01':
        value: 0.84
        range:
        - 0.79
        - 0.89
        source: V-Dem polyarchy
    stability:
      '1992-05-15':
        value: 0.76
        range:
        - 0.64
        - 0.88
        source: base +0.62; wealth 1992 +0.14
      '1999-04-01':
        value: 0.76
        range:
        - 0.64
        - 0.88
        source: base +0.62; wealth 1992 +0.14
      '2002-01-01':
        value: 0.46
        range:
        - 0.34
        - 0.58
        source: base +0.62; wealth 1992 +0.14; war -0.30
      '2005-01-01':
        value: 0.49
        range:
        - 0.37
        - 0.61
        source: base +0.62; wealth 2002 +0.17; war -0.30
      '2008-01-01':
        value: 0.64
        range:
        - 0.52
        - 0.76
        source: base +0.62; wealth 2002 +0.17; armed conflict -0.15
      '2010-04-01':
        value: 0.64
        range:
        - 0.52
        - 0.76
        source: base +0.62; wealth 2002 +0.17; armed conflict -0.15
      '2012-06-01':
        value: 0.65
        range:
        - 0.53
        - 0.77
        source: base +0.62; wealth 2010 +0.18; armed conflict -0.15
    readiness:
      '1996-01-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: 'military burden 1995: 3.86 % of GDP'
      '2001-01-01':
        value: 0.31
        range:
        - 0.21
        - 0.41
        source: 'military burden 2000: 3.11 % of GDP'
      '2006-01-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: 'military burden 2005: 4.09 % of GDP'
      '2011-01-01':
        value: 0.4
        range:
        - 0.3
        - 0.5
        source: 'military burden 2010: 4.92 % of GDP'
      '2016-01-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: 'military burden 2015: 3.48 % of GDP'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: 'judgement: never asked to join'
    towns:
      new-york:
        name:
          en: New York
          ru: Нью-Йорк
        at:
        - -74.0
        - 40.7
        inhabitants: 8800000
        airfield: true
      los-angeles:
        name:
          en: Los Angeles
          ru: Лос-Анджелес
        at:
        - -118.2
        - 34.1
        inhabitants: 3900000
        terrain: rolling
        airfield: true
      el-paso:
        name:
          en: El Paso
          ru: Эль-Пасо
        at:
        - -106.5
        - 31.8
    front_towns:
      washington-d-c:
        name: Washington D.C.
        at:
        - -77.04
        - 38.9
        inhabitants: 690000
    approaches:
      sea:
      - km: 1
        via:
        - new-york
        - washington-d-c
      - km: 28
        via:
        - los-angeles
    government:
      regime: democracy
      born: 1924
      orientation: 1
      leader:
        en: George H. W. Bush
        ru: Джордж Буш-старший
      elections:
        next: '1993-01-20'
  SRB:
    name:
      en: Serbia
      ru: Сербия
    capital:
      name: Belgrade
      at:
      - 20.4681
      - 44.8186
    neutral: true
    population:
      '1992-05-15': 7600000
      '2002-01-01': 7500000
      '2010-01-01': 7291000
      '2022-01-01': 6660000
    gdp:
      '1992-05-15': 15000000000
      '2002-01-01': 16100000000
      '2010-01-01': 41800000000
      '2022-01-01': 63500000000
    active_military:
      '1992-05-15': 135000
      '2002-01-01': 74000
      '2010-01-01': 29000
      '2022-01-01': 28000
    democracy:
      '1992-05-15':
        value: 0.28
        range:
        - 0.2
        - 0.38
        source: background after V-Dem, confidence low
      '2002-01-01':
        value: 0.55
        range:
        - 0.45
        - 0.62
        source: background after V-Dem, confidence low
      '2020-01-01':
        value: 0.35
        range:
        - 0.28
        - 0.45
        source: background after V-Dem, confidence low
    stability:
      '1992-05-15':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: 'judgement: wars next door'
      '2002-01-01':
        value: 0.48
        range:
        - 0.35
        - 0.6
        source: 'judgement: two years after October 2000'
      '2010-01-01':
        value: 0.6
        range:
        - 0.48
        - 0.72
        source: 'judgement: the base of the coding rule'
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: the coding rule for states that were never asked to join (CODING.md)
    government:
      regime: personal
      leader:
        en: Slobodan Milosevic
        ru: Слободан Милошевич
      born: 1941
      elections:
        years: 5
    source: model-labelled, see the head of the file
    front_towns:
      vrsac:
        name:
          en: Vrsac
          ru: Вршац
        at:
        - 21.3
        - 45.12
        inhabitants: 36000
      belgrade:
        name: Belgrade
        at:
        - 20.47
        - 44.82
        inhabitants: 1300000
        terrain: rolling
    approaches:
      ROU:
      - km: 11
        via:
        - vrsac
        - belgrade
  GBR:
    name:
      en: United Kingdom
      ru: Великобритания
    capital:
      name: London
      at:
      - -0.13
      - 51.51
    great_power: true
    population:
      '1992-05-15': 57580402
      '2002-01-01': 59370479
      '2010-01-01': 62766365
      '2022-01-01': 67600000
    gdp:
      '1992-05-15': 1180000000000
      '2002-01-01': 1790000000000
      '2010-01-01': 2490000000000
      '2022-01-01': 3100000000000
    active_military:
      '1992-05-15': 293000
      '2002-01-01': 210000
      '2010-01-01': 175000
      '2022-01-01': 150000
    democracy:
      value: 0.86
      range:
      - 0.81
      - 0.91
      source: background after V-Dem
    stability:
      value: 0.78
      range:
      - 0.66
      - 0.9
      source: the coding rule's base and wealth terms
    readiness:
      value: 0.28
      range:
      - 0.18
      - 0.38
      source: the coding rule for a military burden of 2.5 % of GDP (background)
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: the coding rule for states that were never asked to join
    government:
      regime: democracy
      born: 1943
      orientation: 1
      leader:
        en: John Major
        ru: Джон Мейджор
      elections:
        years: 5
        term_limit: 0
        next: '1997-05-02'
    towns:
      birmingham:
        name:
          en: Birmingham
          ru: Бирмингем
        at:
        - -1.9
        - 52.5
      belfast:
        name:
          en: Belfast
          ru: Белфаст
        at:
        - -5.9
        - 54.6
        restive: true
    source: see the head of the file
    front_towns:
      dover:
        name:
          en: Dover
          ru: Дувр
        at:
        - 1.31
        - 51.13
        inhabitants: 36000
      london:
        name: London
        at:
        - -0.13
        - 51.51
        inhabitants: 9000000
    approaches:
      sea:
      - km: 3
        via:
        - dover
        - london
  FRA:
    name:
      en: France
      ru: Франция
    capital:
      name: Paris
      at:
      - 2.35
      - 48.86
    great_power: true
    population:
      '1992-05-15': 58851216
      '2002-01-01': 61805267
      '2010-01-01': 65027512
      '2022-01-01': 68000000
    gdp:
      '1992-05-15': 1400000000000
      '2002-01-01': 1500000000000
      '2010-01-01': 2650000000000
      '2022-01-01': 2780000000000
    active_military:
      '1992-05-15': 542000
      '2002-01-01': 260000
      '2010-01-01': 353000
      '2022-01-01': 203000
    democracy:
      value: 0.88
      range:
      - 0.83
      - 0.93
      source: background after V-Dem
    stability:
      value: 0.78
      range:
      - 0.66
      - 0.9
      source: the coding rule's base and wealth terms
    readiness:
      value: 0.25
      range:
      - 0.15
      - 0.35
      source: the coding rule for a military burden of 2 % of GDP (background)
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: the coding rule for states that were never asked to join
    government:
      regime: democracy
      born: 1916
      orientation: 0.7
      leader:
        en: Francois Mitterrand
        ru: Франсуа Миттеран
      elections:
        years: 5
        term: 2
        next: '1995-05-17'
    towns:
      marseille:
        name:
          en: Marseille
          ru: Марсель
        at:
        - 5.4
        - 43.3
        inhabitants: 870000
        terrain: rolling
        airfield: true
      lyon:
        name:
          en: Lyon
          ru: Лион
        at:
        - 4.8
        - 45.8
        inhabitants: 520000
        terrain: rolling
        airfield: true
    source: see the head of the file
    front_towns:
      le-havre:
        name:
          en: Le Havre
          ru: Гавр
        at:
        - 0.11
        - 49.5
        inhabitants: 190000
        airfield: true
      paris:
        name: Paris
        at:
        - 2.35
        - 48.86
        inhabitants: 2100000
    approaches:
      sea:
      - km: 1
        via:
        - le-havre
        - paris
      - km: 4
        via:
        - marseille
        - lyon
  DEU:
    name:
      en: Germany
      ru: Германия
    capital:
      name: Berlin
      at:
      - 13.4
      - 52.52
    population:
      '1992-05-15': 80624598
      '2002-01-01': 82488495
      '2010-01-01': 81776930
      '2022-01-01': 83800000
    gdp:
      '1992-05-15': 2130000000000
      '2002-01-01': 2080000000000
      '2010-01-01': 3400000000000
      '2022-01-01': 4100000000000
    active_military:
      '1992-05-15': 442000
      '2002-01-01': 296000
      '2010-01-01': 251000
      '2022-01-01': 183000
    democracy:
      value: 0.89
      range:
      - 0.84
      - 0.94
      source: background after V-Dem
    stability:
      value: 0.78
      range:
      - 0.66
      - 0.9
      source: the coding rule's base and wealth terms
    readiness:
      value: 0.22
      range:
      - 0.12
      - 0.32
      source: the coding rule for a military burden of 1.3 % of GDP (background)
    opinion:
      value: 0.2
      range:
      - 0.05
      - 0.35
      source: the coding rule for states that were never asked to join
    government:
      regime: democracy
      born: 1930
      orientation: 0.8
      leader:
        en: Helmut Kohl
        ru: Гельмут Коль
      elections:
        term_limit: 0
        next: '1994-11-15'
    towns:
      hamburg:
        name:
          en: Hamburg
          ru: Гамбург
        at:
        - 10.0
        - 53.6
      munich:
        name:
          en: Munich
          ru: Мюнхен
        at:
        - 11.6
        - 48.1
    source: see the head of the file
    front_towns:
      frankfurt-an-der-oder:
        name:
          en: Frankfurt an der Oder
          ru: Франкфурт-на-Одере
        at:
        - 14.55
        - 52.35
        inhabitants: 57000
      berlin:
        name: Berlin
        at:
        - 13.4
        - 52.52
        inhabitants: 3400000
      rostock:
        name:
          en: Rostock
          ru: Росток
        at:
        - 12.14
        - 54.09
        inhabitants: 200000
        airfield: true
    approaches:
      POL:
      - km: 3
        via:
        - frankfurt-an-der-oder
        - berlin
      sea:
      - km: 7
        via:
        - rostock
        - berlin
pairs:
  RUS-ARM:
    affinity:
      '1992-05-15':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 1993 +0.15; CIS +0.05; border guards on Turkish and Iranian borders in ARM +0.10
      '1999-04-01':
        value: 0.55
        range:
        - 0.4
        - 0.7
        source: UN 1993 +0.15; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM
          +0.10
      '2001-01-01':
        value: 0.69
        range:
        - 0.54
        - 0.84
        source: UN 2000 +0.29; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM
          +0.10
      '2006-06-01':
        value: 0.68
        range:
        - 0.53
        - 0.83
        source: UN 2005 +0.28; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM
          +0.10
      '2010-06-01':
        value: 0.9
        range:
        - 0.75
        - 0.9
        source: UN 2005 +0.28; CIS +0.05; 1997 mutual help treaty with Armenia +0.25; 102nd base, Gyumri and Yerevan in ARM
          +0.10; 2 key votes +0.25
    dependence_back:
      '1992-05-15':
        value: 0.48
        range:
        - 0.38
        - 0.58
        source: trade to 1994 25.17 % +0.20; gas +0.14; arms +0.09; garrison +0.05
      '1999-04-01':
        value: 0.5
        range:
        - 0.4
        - 0.6
        source: trade to 1994 25.17 % +0.20; remittances 1995 +0.02; gas +0.14; arms +0.09; garrison +0.05
      '2001-01-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 1994 25.17 % +0.20; remittances 2000 +0.04; gas +0.14; arms +0.09; garrison +0.05
      '2006-06-01':
        value: 0.5
        range:
        - 0.4
        - 0.6
        source: trade to 2001 18.76 % +0.15; remittances 2005 +0.07; gas +0.14; arms +0.09; garrison +0.05
      '2010-06-01':
        value: 0.45
        range:
        - 0.35
        - 0.55
        source: trade to 2006 12.96 % +0.10; remittances 2008 +0.07; gas +0.14; arms +0.09; garrison +0.05
      '2011-01-01':
        value: 0.45
        range:
        - 0.35
        - 0.55
        source: trade to 2006 12.96 % +0.10; remittances 2010 +0.07; gas +0.14; arms +0.09; garrison +0.05
      '2012-06-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 2011 21.52 % +0.17; remittances 2010 +0.07; gas +0.14; arms +0.09; garrison +0.05
      '2016-01-01':
        value: 0.53
        range:
        - 0.43
        - 0.63
        source: trade to 2014 24.56 % +0.20; remittances 2015 +0.06; gas +0.14; arms +0.09; garrison +0.05
      '2020-01-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 2014 24.56 % +0.20; remittances 2018 +0.05; gas +0.14; arms +0.09; garrison +0.05
  RUS-BLR:
    affinity:
      '1992-05-15':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 1993 +0.12; CIS +0.05; neutrality pact +0.10
      '1999-04-01':
        value: 0.47
        range:
        - 0.32
        - 0.62
        source: UN 1993 +0.12; CIS +0.05; treaty of friendship of 1995 +0.20; Hantsavichy radar and Vileyka naval radio station
          in BLR +0.10
      '2001-01-01':
        value: 0.6
        range:
        - 0.45
        - 0.75
        source: UN 2000 +0.15; CIS +0.05; Union State with Belarus +0.30; Hantsavichy radar and Vileyka naval radio station
          in BLR +0.10
      '2006-06-01':
        value: 0.69
        range:
        - 0.54
        - 0.84
        source: UN 2005 +0.24; CIS +0.05; Union State with Belarus +0.30; Hantsavichy radar and Vileyka naval radio station
          in BLR +0.10
      '2010-06-01':
        value: 0.9
        range:
        - 0.75
        - 0.9
        source: UN 2005 +0.24; CIS +0.05; Union State with Belarus +0.30; Customs Union and then Eurasian Economic Union +0.10;
          Hantsavichy radar and Vileyka naval radio station in BLR +0.10; 2 key votes +0.12
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.53 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.53 % +0.03
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 6.36 % +0.05
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.84 % +0.04
    dependence_back:
      '1992-05-15':
        value: 0.66
        range:
        - 0.56
        - 0.76
        source: trade to 1994 51.53 % +0.41; gas +0.15; arms +0.10
      '1999-04-01':
        value: 0.71
        range:
        - 0.61
        - 0.81
        source: trade to 1994 51.53 % +0.41; gas +0.15; arms +0.10; garrison +0.05
      '2001-01-01':
        value: 0.71
        range:
        - 0.61
        - 0.81
        source: trade to 1994 51.53 % +0.41; remittances 2000 +0.01; gas +0.15; arms +0.10; garrison +0.05
      '2006-06-01':
        value: 0.8
        range:
        - 0.7
        - 0.9
        source: trade to 2001 62.92 % +0.50; gas +0.15; arms +0.10; garrison +0.05
      '2010-06-01':
        value: 0.81
        range:
        - 0.71
        - 0.91
        source: trade to 2006 55.6 % +0.44; gas +0.15; arms +0.10; loans +0.07; garrison +0.05
      '2011-01-01':
        value: 0.82
        range:
        - 0.72
        - 0.92
        source: trade to 2006 55.6 % +0.44; remittances 2010 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05
      '2012-06-01':
        value: 0.78
        range:
        - 0.68
        - 0.88
        source: trade to 2011 50.29 % +0.40; remittances 2010 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05
      '2016-01-01':
        value: 0.8
        range:
        - 0.7
        - 0.9
        source: trade to 2014 52.69 % +0.42; remittances 2015 +0.01; gas +0.15; arms +0.10; loans +0.07; garrison +0.05
  RUS-KAZ:
    affinity:
      '1992-05-15':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 1993 +0.14; CIS +0.05
      '1999-04-01':
        value: 0.49
        range:
        - 0.34
        - 0.64
        source: UN 1993 +0.14; CIS +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges
          in KAZ +0.10
      '2001-01-01':
        value: 0.61
        range:
        - 0.46
        - 0.76
        source: UN 2000 +0.26; CIS +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges
          in KAZ +0.10
      '2006-06-01':
        value: 0.65
        range:
        - 0.5
        - 0.8
        source: UN 2005 +0.25; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.20; Baikonur and Sary-Shagan
          ranges in KAZ +0.10
      '2010-06-01':
        value: 0.75
        range:
        - 0.6
        - 0.9
        source: UN 2005 +0.25; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      '2011-01-01':
        value: 0.73
        range:
        - 0.58
        - 0.88
        source: UN 2010 +0.23; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      '2012-06-01':
        value: 0.73
        range:
        - 0.58
        - 0.88
        source: UN 2010 +0.23; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10
      '2016-01-01':
        value: 0.71
        range:
        - 0.56
        - 0.86
        source: UN 2015 +0.15; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.20; neutrality pact +0.10; Baikonur and Sary-Shagan ranges in KAZ +0.10; 1 militarised
          disputes -0.04
      '2020-01-01':
        value: 0.61
        range:
        - 0.46
        - 0.76
        source: UN 2015 +0.15; CIS +0.05; SCO +0.05; Customs Union and then Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.20; Baikonur and Sary-Shagan ranges in KAZ +0.10; 1 militarised disputes -0.04
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.27 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.27 % +0.01
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.99 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.87 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.62 % +0.01
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 3 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: trade to 1994 30.19 % +0.24; arms +0.09
      '1999-04-01':
        value: 0.38
        range:
        - 0.28
        - 0.48
        source: trade to 1994 30.19 % +0.24; arms +0.09; garrison +0.05
      '2001-01-01':
        value: 0.38
        range:
        - 0.28
        - 0.48
        source: trade to 1994 30.19 % +0.24; arms +0.09; garrison +0.05
      '2006-06-01':
        value: 0.39
        range:
        - 0.29
        - 0.49
        source: trade to 2001 31.7 % +0.25; arms +0.09; garrison +0.05
      '2010-06-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: trade to 2006 24.49 % +0.20; arms +0.09; garrison +0.05
      '2011-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: trade to 2006 24.49 % +0.20; arms +0.09; garrison +0.05
      '2012-06-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 2011 13.1 % +0.10; arms +0.09; garrison +0.05
      '2016-01-01':
        value: 0.31
        range:
        - 0.21
        - 0.41
        source: trade to 2014 21.41 % +0.17; arms +0.09; garrison +0.05
  RUS-KGZ:
    affinity:
      '1992-05-15':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 1993 +0.11; CIS +0.05; neutrality pact +0.10
      '1999-04-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 1993 +0.11; CIS +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10
      '2001-01-01':
        value: 0.58
        range:
        - 0.43
        - 0.73
        source: UN 2000 +0.28; CIS +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10
      '2006-06-01':
        value: 0.69
        range:
        - 0.54
        - 0.84
        source: UN 2005 +0.24; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10;
          Kant air base in KGZ +0.10
      '2010-06-01':
        value: 0.69
        range:
        - 0.54
        - 0.84
        source: UN 2005 +0.24; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10;
          Kant air base in KGZ +0.10
      '2011-01-01':
        value: 0.71
        range:
        - 0.56
        - 0.86
        source: UN 2010 +0.26; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10;
          Kant air base in KGZ +0.10
      '2012-06-01':
        value: 0.71
        range:
        - 0.56
        - 0.86
        source: UN 2010 +0.26; CIS +0.05; SCO +0.05; treaty of friendship and mutual help of 1992 +0.15; neutrality pact +0.10;
          Kant air base in KGZ +0.10
      '2016-01-01':
        value: 0.66
        range:
        - 0.51
        - 0.81
        source: UN 2015 +0.11; CIS +0.05; SCO +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.15; neutrality pact +0.10; Kant air base in KGZ +0.10
      '2020-01-01':
        value: 0.56
        range:
        - 0.41
        - 0.71
        source: UN 2015 +0.11; CIS +0.05; SCO +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10; treaty of friendship
          and mutual help of 1992 +0.15; Kant air base in KGZ +0.10
    dependence_back:
      '1992-05-15':
        value: 0.36
        range:
        - 0.26
        - 0.46
        source: trade to 1994 33.63 % +0.27; arms +0.09
      '2001-01-01':
        value: 0.36
        range:
        - 0.26
        - 0.46
        source: trade to 1994 33.63 % +0.27; arms +0.09
      '2006-06-01':
        value: 0.41
        range:
        - 0.31
        - 0.51
        source: trade to 2001 19.81 % +0.16; remittances 2005 +0.11; arms +0.09; garrison +0.05
      '2010-06-01':
        value: 0.59
        range:
        - 0.49
        - 0.69
        source: trade to 2006 31.06 % +0.25; remittances 2008 +0.20; arms +0.09; garrison +0.05
      '2011-01-01':
        value: 0.61
        range:
        - 0.51
        - 0.71
        source: trade to 2006 31.06 % +0.25; remittances 2010 +0.22; arms +0.09; garrison +0.05
      '2012-06-01':
        value: 0.49
        range:
        - 0.39
        - 0.59
        source: trade to 2011 15.62 % +0.12; remittances 2010 +0.22; arms +0.09; garrison +0.05
      '2016-01-01':
        value: 0.63
        range:
        - 0.53
        - 0.73
        source: trade to 2014 18.05 % +0.14; remittances 2015 +0.22; gas +0.13; arms +0.09; garrison +0.05
      '2020-01-01':
        value: 0.69
        range:
        - 0.59
        - 0.79
        source: trade to 2014 18.05 % +0.14; remittances 2018 +0.28; gas +0.13; arms +0.09; garrison +0.05
  RUS-TJK:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.14; CIS +0.05; 201st division, base since 2004 in TJK +0.10
      '1999-04-01':
        value: 0.54
        range:
        - 0.39
        - 0.69
        source: UN 1993 +0.14; CIS +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st
          division, base since 2004 in TJK +0.10
      '2001-01-01':
        value: 0.69
        range:
        - 0.54
        - 0.84
        source: UN 2000 +0.29; CIS +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact +0.10; 201st
          division, base since 2004 in TJK +0.10
      '2006-06-01':
        value: 0.68
        range:
        - 0.53
        - 0.83
        source: UN 2005 +0.23; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact
          +0.10; 201st division, base since 2004 in TJK +0.10
      '2012-06-01':
        value: 0.68
        range:
        - 0.53
        - 0.83
        source: UN 2010 +0.23; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact
          +0.10; 201st division, base since 2004 in TJK +0.10
      '2016-01-01':
        value: 0.57
        range:
        - 0.42
        - 0.72
        source: UN 2015 +0.12; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; neutrality pact
          +0.10; 201st division, base since 2004 in TJK +0.10
      '2020-01-01':
        value: 0.47
        range:
        - 0.32
        - 0.62
        source: UN 2015 +0.12; CIS +0.05; SCO +0.05; treaty of friendship of 1993, of alliance 1999 +0.15; 201st division,
          base since 2004 in TJK +0.10
    dependence_back:
      '1992-05-15':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: trade to 1994 14 % +0.11; arms +0.09; garrison +0.05
      '2001-01-01':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: trade to 1994 14 % +0.11; arms +0.09; garrison +0.05
      '2006-06-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 2001 21.24 % +0.17; remittances 2005 +0.21; arms +0.09; garrison +0.05
      '2010-06-01':
        value: 0.67
        range:
        - 0.57
        - 0.77
        source: trade to 2006 18.91 % +0.15; remittances 2008 +0.37; arms +0.09; garrison +0.05
      '2011-01-01':
        value: 0.6
        range:
        - 0.5
        - 0.7
        source: trade to 2006 18.91 % +0.15; remittances 2010 +0.30; arms +0.09; garrison +0.05
      '2012-06-01':
        value: 0.64
        range:
        - 0.54
        - 0.74
        source: trade to 2011 23.42 % +0.19; remittances 2010 +0.30; arms +0.09; garrison +0.05
      '2016-01-01':
        value: 0.49
        range:
        - 0.39
        - 0.59
        source: trade to 2014 14.35 % +0.11; remittances 2015 +0.23; arms +0.09; garrison +0.05
      '2020-01-01':
        value: 0.5
        range:
        - 0.4
        - 0.6
        source: trade to 2014 14.35 % +0.11; remittances 2018 +0.24; arms +0.09; garrison +0.05
  RUS-UZB:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: CIS +0.05; treaty of friendship of 1992 +0.10
      '2001-01-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 2000 +0.24; CIS +0.05
      '2006-06-01':
        value: 0.51
        range:
        - 0.36
        - 0.66
        source: UN 2005 +0.21; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20
      '2010-06-01':
        value: 0.39
        range:
        - 0.24
        - 0.54
        source: UN 2005 +0.21; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12
      '2011-01-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2010 +0.22; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12
      '2012-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2010 +0.22; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 2 key votes -0.12
      '2016-01-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 2015 +0.19; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20; 3 key votes -0.08
      '2020-01-01':
        value: 0.49
        range:
        - 0.34
        - 0.64
        source: UN 2015 +0.19; CIS +0.05; SCO +0.05; allied relations treaty with Uzbekistan +0.20
    dependence_back:
      '1992-05-15':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: trade to 1994 24.58 % +0.20; arms +0.06
      '2001-01-01':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: trade to 1994 24.58 % +0.20; arms +0.06
      '2006-06-01':
        value: 0.28
        range:
        - 0.18
        - 0.38
        source: trade to 2001 20.23 % +0.16; remittances 2005 +0.05; arms +0.06
      '2010-06-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: trade to 2006 24.12 % +0.19; remittances 2008 +0.09; arms +0.06
      '2011-01-01':
        value: 0.3
        range:
        - 0.2
        - 0.4
        source: trade to 2006 24.12 % +0.19; remittances 2010 +0.05; arms +0.06
      '2012-06-01':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: trade to 2011 20.13 % +0.16; remittances 2010 +0.05; arms +0.06
      '2016-01-01':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: trade to 2014 21.09 % +0.17; remittances 2015 +0.04; arms +0.06
      '2020-01-01':
        value: 0.33
        range:
        - 0.23
        - 0.43
        source: trade to 2014 21.09 % +0.17; remittances 2018 +0.10; arms +0.06
  RUS-AZE:
    affinity:
      '1992-05-15':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 1993 +0.08; Gabala radar in AZE +0.10
      '1999-04-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.08; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 1 militarised disputes
          -0.04
      '2001-01-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2000 +0.27; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 militarised disputes
          -0.08
      '2006-06-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 2005 +0.24; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 militarised disputes
          -0.08
      '2010-06-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2005 +0.24; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25;
          1 militarised disputes -0.04
      '2011-01-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2010 +0.25; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25;
          1 militarised disputes -0.04
      '2012-06-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2010 +0.25; CIS +0.05; treaty of friendship of 1997 +0.10; Gabala radar in AZE +0.10; 2 key votes -0.25;
          1 militarised disputes -0.04
      '2016-01-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: UN 2015 +0.10; CIS +0.05; treaty of friendship of 1997 +0.10; 3 key votes -0.25
      '2020-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2015 +0.10; CIS +0.05; treaty of friendship of 1997 +0.10; 5 key votes -0.20
    dependence_back:
      '1992-05-15':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 1994 23.79 % +0.19; garrison +0.05
      '1999-04-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 1994 23.79 % +0.19; garrison +0.05
      '2001-01-01':
        value: 0.25
        range:
        - 0.15
        - 0.35
        source: trade to 1994 23.79 % +0.19; remittances 2000 +0.01; garrison +0.05
      '2006-06-01':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: trade to 2001 12.68 % +0.10; remittances 2005 +0.02; garrison +0.05
      '2010-06-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 2006 10.68 % +0.09; remittances 2005 +0.02; arms +0.09; garrison +0.05
      '2011-01-01':
        value: 0.23
        range:
        - 0.13
        - 0.33
        source: trade to 2006 10.68 % +0.09; remittances 2010 +0.01; arms +0.09; garrison +0.05
      '2012-06-01':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: trade to 2011 5.39 % +0.04; remittances 2010 +0.01; arms +0.09; garrison +0.05
      '2016-01-01':
        value: 0.11
        range:
        - 0.01
        - 0.21
        source: trade to 2014 6.16 % +0.05; remittances 2015 +0.01; arms +0.05
      '2020-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2014 6.16 % +0.05; remittances 2015 +0.01; arms +0.03
  RUS-GEO:
    affinity:
      '1992-05-15':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 1993 +0.29; dispute over Abkhazia and South Ossetia -0.30
      '1999-04-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 +0.29; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 2 militarised disputes -0.08
      '2001-01-01':
        value: -0.21
        range:
        - -0.36
        - -0.06
        source: UN 2000 +0.16; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 3 militarised disputes -0.12
      '2006-06-01':
        value: -0.42
        range:
        - -0.57
        - -0.27
        source: UN 2005 +0.11; CIS +0.05; dispute over Abkhazia and South Ossetia -0.30; 7 militarised disputes -0.28
      '2010-06-01':
        value: -0.68
        range:
        - -0.83
        - -0.53
        source: UN 2005 +0.11; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24
      '2011-01-01':
        value: -0.67
        range:
        - -0.82
        - -0.52
        source: UN 2010 +0.12; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24
      '2012-06-01':
        value: -0.67
        range:
        - -0.82
        - -0.52
        source: UN 2010 +0.12; 2 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 6 militarised disputes -0.24
      '2016-01-01':
        value: -0.54
        range:
        - -0.69
        - -0.39
        source: UN 2015 +0.17; 3 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 4 militarised disputes -0.16
      '2020-01-01':
        value: -0.5
        range:
        - -0.65
        - -0.35
        source: UN 2015 +0.17; 5 key votes -0.25; dispute over Abkhazia and South Ossetia -0.30; 3 militarised disputes -0.12
    dependence_back:
      '1992-05-15':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: trade to 1994 14.9 % +0.12; gas +0.15
      '2001-01-01':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: trade to 1994 14.9 % +0.12; gas +0.15
      '2006-06-01':
        value: 0.25
        range:
        - 0.15
        - 0.35
        source: trade to 2001 12.5 % +0.10; gas +0.15
      '2010-06-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.79 % +0.10
      '2011-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.79 % +0.10
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 5.22 % +0.04
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 7.12 % +0.06
    grievance: 0.35
    grievance_back: 0.35
  RUS-TKM:
    affinity:
      '1992-05-15':
        value: 0.15
        range:
        - -0.1
        - 0.4
        source: UN 1993 +0.10; CIS +0.05
      '1999-04-01':
        value: 0.15
        range:
        - -0.1
        - 0.4
        source: UN 1993 +0.10; CIS +0.05
      '2001-01-01':
        value: 0.32
        range:
        - 0.07
        - 0.57
        source: UN 2000 +0.27; CIS +0.05
      '2006-06-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2005 +0.03; CIS +0.05
      '2010-06-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2005 +0.03; CIS +0.05
      '2011-01-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.14; CIS +0.05
      '2012-06-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.14; CIS +0.05
      '2016-01-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2015 +0.08; CIS +0.05
    dependence_back:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.39 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.39 % +0.04
      '2006-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2001 9.6 % +0.08
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.37 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.37 % +0.03
      '2012-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2011 9.92 % +0.08
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 7.04 % +0.06
  RUS-UKR:
    affinity:
      '1992-05-15':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 1993 +0.09; CIS +0.05; Black Sea Fleet at Sevastopol in UKR +0.10
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.09; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          3 militarised disputes -0.12
      '2001-01-01':
        value: 0.39
        range:
        - 0.24
        - 0.54
        source: UN 2000 +0.26; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          3 militarised disputes -0.12
      '2006-06-01':
        value: 0.36
        range:
        - 0.21
        - 0.51
        source: UN 2005 +0.19; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          2 militarised disputes -0.08
      '2010-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2005 +0.19; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          2 key votes -0.25; 2 militarised disputes -0.08
      '2011-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2010 +0.13; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          2 key votes -0.25; 2 militarised disputes -0.08
      '2012-06-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2010 +0.13; CIS +0.05; treaty of friendship of 1997 +0.10; Black Sea Fleet at Sevastopol in UKR +0.10;
          2 key votes -0.25; 2 militarised disputes -0.08
      '2016-01-01':
        value: -0.9
        range:
        - -0.9
        - -0.75
        source: UN 2015 +0.14; CIS +0.05; 3 key votes -0.25; rivalry -0.45; dispute over Crimea (2014), Donbas, four regions
          (2022) -0.30; 4 militarised disputes -0.16
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.01 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.01 % +0.03
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 6.7 % +0.05
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 5.74 % +0.05
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.4 % +0.04
    dependence_back:
      '1992-05-15':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: trade to 1994 30.2 % +0.24; gas +0.06; garrison +0.05
      '2001-01-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: trade to 1994 30.2 % +0.24; remittances 2000 +0.01; gas +0.06; garrison +0.05
      '2006-06-01':
        value: 0.37
        range:
        - 0.27
        - 0.47
        source: trade to 2001 32.15 % +0.26; remittances 2005 +0.01; gas +0.06; garrison +0.05
      '2010-06-01':
        value: 0.34
        range:
        - 0.24
        - 0.44
        source: trade to 2006 28.26 % +0.23; remittances 2005 +0.01; gas +0.06; garrison +0.05
      '2011-01-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: trade to 2006 28.26 % +0.23; remittances 2010 +0.02; gas +0.06; garrison +0.05
      '2012-06-01':
        value: 0.36
        range:
        - 0.26
        - 0.46
        source: trade to 2011 28.97 % +0.23; remittances 2010 +0.02; gas +0.06; garrison +0.05
      '2016-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 2014 25.91 % +0.21; remittances 2015 +0.04
  RUS-MDA:
    affinity:
      '1992-05-15':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 1993 +0.27; CIS +0.05; dispute over troops in Transnistria -0.30
      '1999-04-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 1993 +0.27; CIS +0.05; dispute over troops in Transnistria -0.30; 2 militarised disputes -0.08
      '2001-01-01':
        value: -0.17
        range:
        - -0.32
        - -0.02
        source: UN 2000 +0.16; CIS +0.05; dispute over troops in Transnistria -0.30; 2 militarised disputes -0.08
      '2006-06-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2005 +0.16; CIS +0.05; dispute over troops in Transnistria -0.30
      '2010-06-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 2005 +0.16; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30
      '2011-01-01':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 2010 +0.13; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30
      '2012-06-01':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 2010 +0.13; CIS +0.05; 2 key votes -0.12; dispute over troops in Transnistria -0.30
      '2016-01-01':
        value: -0.26
        range:
        - -0.41
        - -0.11
        source: UN 2015 +0.16; CIS +0.05; 3 key votes -0.17; dispute over troops in Transnistria -0.30
      '2020-01-01':
        value: -0.29
        range:
        - -0.44
        - -0.14
        source: UN 2015 +0.16; CIS +0.05; 5 key votes -0.20; dispute over troops in Transnistria -0.30
    dependence_back:
      '1992-05-15':
        value: 0.5
        range:
        - 0.4
        - 0.6
        source: trade to 1994 43.53 % +0.35; gas +0.15
      '1999-04-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 1994 43.53 % +0.35; remittances 1996 +0.02; gas +0.15
      '2001-01-01':
        value: 0.55
        range:
        - 0.45
        - 0.65
        source: trade to 1994 43.53 % +0.35; remittances 2000 +0.06; gas +0.15
      '2006-06-01':
        value: 0.44
        range:
        - 0.34
        - 0.54
        source: trade to 2001 28.81 % +0.23; remittances 2000 +0.06; gas +0.15
      '2010-06-01':
        value: 0.45
        range:
        - 0.35
        - 0.55
        source: trade to 2006 20.65 % +0.17; remittances 2006 +0.14; gas +0.15
      '2011-01-01':
        value: 0.42
        range:
        - 0.32
        - 0.52
        source: trade to 2006 20.65 % +0.17; remittances 2010 +0.10; gas +0.15
      '2012-06-01':
        value: 0.39
        range:
        - 0.29
        - 0.49
        source: trade to 2011 17.33 % +0.14; remittances 2010 +0.10; gas +0.15
      '2016-01-01':
        value: 0.37
        range:
        - 0.27
        - 0.47
        source: trade to 2014 17.99 % +0.14; remittances 2015 +0.08; gas +0.15
    grievance: 0.35
    grievance_back: 0.35
  RUS-AFG:
    affinity:
      '1992-05-15':
        value: -0.12
        range:
        - -0.37
        - 0.13
        source: UN 1993 -0.12
      '1999-04-01':
        value: -0.28
        range:
        - -0.53
        - -0.03
        source: UN 1993 -0.12; 4 militarised disputes -0.16
      '2001-01-01':
        value: -0.08
        range:
        - -0.33
        - 0.17
        source: UN 2000 +0.12; 5 militarised disputes -0.20
      '2006-06-01':
        value: -0.04
        range:
        - -0.29
        - 0.21
        source: UN 2005 +0.12; 4 militarised disputes -0.16
      '2011-01-01':
        value: -0.04
        range:
        - -0.29
        - 0.21
        source: UN 2010 +0.12; 2 key votes -0.12; 1 militarised disputes -0.04
      '2012-06-01':
        value: -0.0
        range:
        - -0.25
        - 0.25
        source: UN 2010 +0.12; 2 key votes -0.12
      '2016-01-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 2015 +0.10; 3 key votes -0.08
      '2020-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2015 +0.10; 5 key votes -0.05
    dependence_back:
      '1992-05-15':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: trade to 1994 27.65 % +0.22
      '2001-01-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: trade to 1994 27.65 % +0.22
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.49 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.27 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.27 % +0.03
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 6.55 % +0.05
      '2016-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2014 10.78 % +0.09
  RUS-TUR:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.19; neutrality pact +0.10
      '1999-04-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.19; neutrality pact +0.10; 2 militarised disputes -0.08
      '2001-01-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2000 +0.20; neutrality pact +0.10; 5 militarised disputes -0.20
      '2006-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.18; neutrality pact +0.10; 4 militarised disputes -0.16
      '2010-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.18; neutrality pact +0.10; 2 key votes -0.12; 1 militarised disputes -0.04
      '2011-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2010 +0.21; neutrality pact +0.10; 2 key votes -0.12
      '2012-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2010 +0.21; neutrality pact +0.10; 2 key votes -0.12
      '2016-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2015 +0.22; neutrality pact +0.10; 3 key votes -0.17; 3 militarised disputes -0.12
      '2020-01-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 2015 +0.22; 5 key votes -0.20; 3 militarised disputes -0.12
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.09 % +0.02
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.68 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.2 % +0.03
    dependence_back:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.41 % +0.04
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.98 % +0.04
      '2010-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2006 7.91 % +0.06
      '2011-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2006 7.91 % +0.06
      '2012-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2011 8.5 % +0.07
  RUS-CHN:
    affinity:
      '1992-05-15':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 1993 -0.25
      '1999-04-01':
        value: -0.33
        range:
        - -0.48
        - -0.18
        source: UN 1993 -0.25; 2 militarised disputes -0.08
      '2001-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2000 +0.11; 2 militarised disputes -0.08
      '2006-06-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2005 +0.13; SCO +0.05; treaty of good neighbourhood of 2001 +0.20
      '2010-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.13; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04
      '2011-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2010 +0.12; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04
      '2012-06-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2010 +0.12; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04
      '2016-01-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2015 +0.21; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 2 militarised disputes -0.08
      '2020-01-01':
        value: 0.42
        range:
        - 0.27
        - 0.57
        source: UN 2015 +0.21; SCO +0.05; treaty of good neighbourhood of 2001 +0.20; 1 militarised disputes -0.04
    dependence:
      '1992-05-15':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.52 % +0.05
      '2001-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.52 % +0.05
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 5.53 % +0.04
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.66 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.66 % +0.05
      '2012-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2011 10.56 % +0.08
      '2016-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2014 11.63 % +0.09
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.9 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.9 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.14 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.41 % +0.01
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.07 % +0.02
  RUS-IRN:
    affinity:
      '1992-05-15':
        value: -0.24
        range:
        - -0.39
        - -0.09
        source: UN 1993 -0.24
      '1999-04-01':
        value: -0.28
        range:
        - -0.43
        - -0.13
        source: UN 1993 -0.24; 1 militarised disputes -0.04
      '2001-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2000 -0.03; 1 militarised disputes -0.04
      '2006-06-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2005 -0.02; neutrality pact +0.10
      '2010-06-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2005 -0.02; neutrality pact +0.10; 2 key votes +0.12
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 -0.11; neutrality pact +0.10; 2 key votes +0.12
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 -0.11; neutrality pact +0.10; 2 key votes +0.12
      '2016-01-01':
        value: 0.15
        range:
        - -0.0
        - 0.3
        source: UN 2015 -0.04; neutrality pact +0.10; 3 key votes +0.08
      '2020-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 -0.04; 5 key votes +0.10
    dependence_back:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.79 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.79 % +0.01
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.38 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.15 % +0.01
  RUS-USA:
    affinity:
      '1992-05-15':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 1993 -0.03
      '1999-04-01':
        value: -0.37
        range:
        - -0.52
        - -0.22
        source: UN 1993 -0.03; dispute over enlargement, missile defence, Ukraine -0.30; 1 militarised disputes -0.04
      '2001-01-01':
        value: -0.7
        range:
        - -0.85
        - -0.55
        source: UN 2000 -0.20; dispute over enlargement, missile defence, Ukraine -0.30; 5 militarised disputes -0.20
      '2006-06-01':
        value: -0.77
        range:
        - -0.9
        - -0.62
        source: UN 2005 -0.27; dispute over enlargement, missile defence, Ukraine -0.30; 5 militarised disputes -0.20
      '2010-06-01':
        value: -0.9
        range:
        - -0.9
        - -0.75
        source: UN 2005 -0.27; rivalry -0.45; dispute over enlargement, missile defence, Ukraine -0.30; 3 militarised disputes
          -0.12
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.03 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.03 % +0.04
      '2006-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2001 7.09 % +0.06
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.9 % +0.05
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 5.94 % +0.05
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 5.41 % +0.04
  ARM-BLR:
    affinity:
      '1992-05-15':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '1999-04-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '2001-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2000 +0.13; CIS +0.05
      '2006-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2005 +0.22; CIS +0.05
      '2010-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2005 +0.22; CIS +0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2010 +0.22; CIS +0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.55
        range:
        - 0.4
        - 0.7
        source: UN 2015 +0.23; CIS +0.05; Armenia in the Eurasian Economic Union +0.10; 3 key votes +0.17
      '2020-01-01':
        value: 0.58
        range:
        - 0.43
        - 0.73
        source: UN 2015 +0.23; CIS +0.05; Armenia in the Eurasian Economic Union +0.10; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.08 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.08 % +0.02
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2011-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.75 % +0.01
  ARM-KAZ:
    affinity:
      '1992-05-15':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '1999-04-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '2001-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2000 +0.27; CIS +0.05
      '2006-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2005 +0.23; CIS +0.05
      '2012-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2010 +0.23; CIS +0.05
      '2016-01-01':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 2015 +0.16; CIS +0.05; Armenia in the Eurasian Economic Union +0.10
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.49 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.49 % +0.03
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  ARM-KGZ:
    affinity:
      '1992-05-15':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '1999-04-01':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '2001-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2000 +0.27; CIS +0.05
      '2006-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2005 +0.23; CIS +0.05
      '2010-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2005 +0.23; CIS +0.05
      '2011-01-01':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 2010 +0.25; CIS +0.05
      '2012-06-01':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 2010 +0.25; CIS +0.05
      '2016-01-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2015 +0.12; CIS +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10
  ARM-TJK:
    affinity:
      '1992-05-15':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '1999-04-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '2001-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2000 +0.27; CIS +0.05
      '2006-06-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2005 +0.21; CIS +0.05
      '2010-06-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2005 +0.21; CIS +0.05
      '2011-01-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2010 +0.22; CIS +0.05
      '2012-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2010 +0.22; CIS +0.05
      '2016-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2015 +0.13; CIS +0.05
  ARM-UZB:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 2000 +0.25; CIS +0.05
      '2006-06-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2005 +0.20; CIS +0.05
      '2010-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.20; CIS +0.05; 2 key votes -0.12
      '2011-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.21; CIS +0.05; 2 key votes -0.12
      '2012-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.21; CIS +0.05; 2 key votes -0.12
      '2016-01-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2015 +0.20; CIS +0.05; 3 key votes -0.08
      '2020-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 +0.20; CIS +0.05
  ARM-AZE:
    affinity:
      '1992-05-15':
        value: -0.52
        range:
        - -0.67
        - -0.37
        source: UN 1993 +0.23; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30
      '1999-04-01':
        value: -0.83
        range:
        - -0.9
        - -0.68
        source: UN 1993 +0.23; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 4 militarised
          disputes -0.16; war -0.20
      '2001-01-01':
        value: -0.84
        range:
        - -0.9
        - -0.69
        source: UN 2000 +0.26; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 5 militarised
          disputes -0.20; war -0.20
      '2006-06-01':
        value: -0.72
        range:
        - -0.87
        - -0.57
        source: UN 2005 +0.22; CIS +0.05; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30; 6 militarised
          disputes -0.24
      '2010-06-01':
        value: -0.89
        range:
        - -0.9
        - -0.74
        source: UN 2005 +0.22; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30;
          4 militarised disputes -0.16
      '2011-01-01':
        value: -0.83
        range:
        - -0.9
        - -0.68
        source: UN 2010 +0.24; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30;
          3 militarised disputes -0.12
      '2012-06-01':
        value: -0.75
        range:
        - -0.9
        - -0.6
        source: UN 2010 +0.24; CIS +0.05; 2 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30;
          1 militarised disputes -0.04
      '2016-01-01':
        value: -0.84
        range:
        - -0.9
        - -0.69
        source: UN 2015 +0.11; CIS +0.05; 3 key votes -0.25; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30
      '2020-01-01':
        value: -0.79
        range:
        - -0.9
        - -0.64
        source: UN 2015 +0.11; CIS +0.05; 5 key votes -0.20; rivalry -0.45; dispute over Nagorno-Karabakh and the border -0.30
    grievance: 0.6
    grievance_back: 0.6
  ARM-GEO:
    affinity:
      '1992-05-15':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 1993 +0.17
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.17; CIS +0.05
      '2001-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2000 +0.17; CIS +0.05
      '2006-06-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2005 +0.13; CIS +0.05
      '2010-06-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2005 +0.13; 2 key votes -0.25
      '2012-06-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2010 +0.13; 2 key votes -0.25
      '2016-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2015 +0.16; 3 key votes -0.25
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.25 % +0.03
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.17 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.27 % +0.02
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.19 % +0.02
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 3.76 % +0.03
    dependence_back:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.98 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.98 % +0.03
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.79 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.43 % +0.01
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.3 % +0.01
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.01 % +0.02
  ARM-TKM:
    affinity:
      '1992-05-15':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 1993 +0.25; CIS +0.05
      '1999-04-01':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 1993 +0.25; CIS +0.05
      '2001-01-01':
        value: 0.31
        range:
        - 0.06
        - 0.56
        source: UN 2000 +0.26; CIS +0.05
      '2006-06-01':
        value: 0.06
        range:
        - -0.19
        - 0.31
        source: UN 2005 +0.01; CIS +0.05
      '2010-06-01':
        value: 0.06
        range:
        - -0.19
        - 0.31
        source: UN 2005 +0.01; CIS +0.05
      '2011-01-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2010 +0.13; CIS +0.05
      '2012-06-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2010 +0.13; CIS +0.05
      '2016-01-01':
        value: 0.14
        range:
        - -0.11
        - 0.39
        source: UN 2015 +0.09; CIS +0.05
    dependence:
      '1992-05-15':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 1994 22.42 % +0.18
      '2001-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 1994 22.42 % +0.18
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.77 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.08 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.08 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.64 % +0.01
      '2016-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
    dependence_back:
      '1992-05-15':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.92 % +0.06
      '2001-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.92 % +0.06
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.06 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.06 % +0.01
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  ARM-UKR:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.24; CIS +0.05
      '1999-04-01':
        value: 0.39
        range:
        - 0.24
        - 0.54
        source: UN 1993 +0.24; CIS +0.05; neutrality pact +0.10
      '2001-01-01':
        value: 0.42
        range:
        - 0.27
        - 0.57
        source: UN 2000 +0.27; CIS +0.05; neutrality pact +0.10
      '2006-06-01':
        value: 0.36
        range:
        - 0.21
        - 0.51
        source: UN 2005 +0.21; CIS +0.05; neutrality pact +0.10
      '2010-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2005 +0.21; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25
      '2011-01-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2010 +0.14; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25
      '2012-06-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2010 +0.14; CIS +0.05; neutrality pact +0.10; 2 key votes -0.25
      '2016-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2015 +0.13; CIS +0.05; neutrality pact +0.10; 3 key votes -0.25
      '2020-01-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2015 +0.13; 5 key votes -0.25
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.58 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.83 % +0.01
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.41 % +0.04
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 5.3 % +0.04
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 4.07 % +0.03
  ARM-MDA:
    affinity:
      '1992-05-15':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 1993 +0.18; CIS +0.05
      '1999-04-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 1993 +0.18; CIS +0.05
      '2001-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2000 +0.17; CIS +0.05
      '2006-06-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2005 +0.17; CIS +0.05
      '2010-06-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2005 +0.17; CIS +0.05; 2 key votes -0.12
      '2011-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2010 +0.14; CIS +0.05; 2 key votes -0.12
      '2012-06-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2010 +0.14; CIS +0.05; 2 key votes -0.12
      '2016-01-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2015 +0.15; CIS +0.05; 3 key votes -0.17
      '2020-01-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: UN 2015 +0.15; CIS +0.05; 5 key votes -0.20
  ARM-AFG:
    affinity:
      '1992-05-15':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 1993 +0.02
      '1999-04-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 1993 +0.02
      '2001-01-01':
        value: 0.11
        range:
        - -0.14
        - 0.36
        source: UN 2000 +0.11
      '2006-06-01':
        value: 0.11
        range:
        - -0.14
        - 0.36
        source: UN 2005 +0.11
      '2010-06-01':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 2005 +0.11; 2 key votes -0.12
      '2011-01-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 2010 +0.11; 2 key votes -0.12
      '2012-06-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 2010 +0.11; 2 key votes -0.12
      '2016-01-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 2015 +0.11; 3 key votes -0.08
      '2020-01-01':
        value: 0.06
        range:
        - -0.19
        - 0.31
        source: UN 2015 +0.11; 5 key votes -0.05
  ARM-TUR:
    affinity:
      '1992-05-15':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 1993 +0.26
      '1999-04-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 1993 +0.26; dispute over closed border -0.10; 1 militarised disputes -0.04
      '2001-01-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2000 +0.22; dispute over closed border -0.10; 2 militarised disputes -0.08
      '2006-06-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2005 +0.20; dispute over closed border -0.10; 1 militarised disputes -0.04
      '2010-06-01':
        value: -0.11
        range:
        - -0.26
        - 0.04
        source: UN 2005 +0.20; 2 key votes -0.12; dispute over closed border -0.10; 2 militarised disputes -0.08
      '2011-01-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 +0.22; 2 key votes -0.12; dispute over closed border -0.10; 1 militarised disputes -0.04
      '2012-06-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 +0.22; 2 key votes -0.12; dispute over closed border -0.10; 1 militarised disputes -0.04
      '2016-01-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 2015 +0.21; 3 key votes -0.17; dispute over closed border -0.10; 1 militarised disputes -0.04
      '2020-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2015 +0.21; 5 key votes -0.20; dispute over closed border -0.10
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.6 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.74 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.74 % +0.02
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 4.58 % +0.04
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 3.82 % +0.03
  ARM-CHN:
    affinity:
      '1992-05-15':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 1993 -0.10
      '1999-04-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 1993 -0.10
      '2001-01-01':
        value: 0.09
        range:
        - -0.06
        - 0.24
        source: UN 2000 +0.09
      '2006-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.12
      '2010-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.12
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.11
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.11
      '2016-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2015 +0.22
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.67 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.79 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.07 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.07 % +0.02
      '2012-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2011 8.78 % +0.07
  ARM-IRN:
    affinity:
      '1992-05-15':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 1993 -0.10
      '1999-04-01':
        value: -0.18
        range:
        - -0.33
        - -0.03
        source: UN 1993 -0.10; 2 militarised disputes -0.08
      '2001-01-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2000 -0.04; 2 militarised disputes -0.08
      '2006-06-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2005 -0.04
      '2010-06-01':
        value: 0.09
        range:
        - -0.06
        - 0.24
        source: UN 2005 -0.04; 2 key votes +0.12
      '2011-01-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: UN 2010 -0.12; 2 key votes +0.12
      '2012-06-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: UN 2010 -0.12; 2 key votes +0.12
      '2016-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 -0.03; 3 key votes +0.08
      '2020-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2015 -0.03; 5 key votes +0.10
    dependence:
      '1992-05-15':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.25 % +0.07
      '2001-01-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.25 % +0.07
      '2006-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2001 10.46 % +0.08
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.83 % +0.04
  ARM-USA:
    affinity:
      '1992-05-15':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.17; aid and diaspora +0.10
      '1999-04-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.17; aid and diaspora +0.10
      '2001-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2000 -0.19; aid and diaspora +0.10
      '2006-06-01':
        value: -0.15
        range:
        - -0.3
        - -0.0
        source: UN 2005 -0.25; aid and diaspora +0.10
      '2010-06-01':
        value: -0.15
        range:
        - -0.3
        - -0.0
        source: UN 2005 -0.25; aid and diaspora +0.10
      '2011-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2010 -0.19; aid and diaspora +0.10
      '2012-06-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2010 -0.19; aid and diaspora +0.10
      '2016-01-01':
        value: -0.17
        range:
        - -0.32
        - -0.02
        source: UN 2015 -0.18; aid and diaspora +0.10; 3 key votes -0.08
      '2020-01-01':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 2015 -0.18; aid and diaspora +0.10; 5 key votes -0.15
    dependence:
      '1992-05-15':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 1994 12.83 % +0.10
      '2001-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 1994 12.83 % +0.10
      '2006-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2001 10.55 % +0.08
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.91 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.91 % +0.05
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 4.61 % +0.04
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 4.13 % +0.03
  BLR-KAZ:
    affinity:
      '1992-05-15':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 1993 +0.29; CIS +0.05
      '1999-04-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 1993 +0.29; CIS +0.05
      '2001-01-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2000 +0.11; CIS +0.05
      '2006-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2010-06-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2005 +0.29; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10
      '2011-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2010 +0.30; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10
      '2012-06-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2010 +0.30; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10
      '2016-01-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2015 +0.23; CIS +0.05; Customs Union and then Eurasian Economic Union +0.10
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.79 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.79 % +0.02
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.82 % +0.01
    dependence_back:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.55 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.55 % +0.04
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2011-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.72 % +0.01
  BLR-KGZ:
    affinity:
      '1992-05-15':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 1993 +0.29; CIS +0.05
      '1999-04-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 1993 +0.29; CIS +0.05
      '2001-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2000 +0.17; CIS +0.05
      '2006-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2010-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2011-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2010 +0.27; CIS +0.05
      '2012-06-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2010 +0.27; CIS +0.05
      '2016-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2015 +0.18; CIS +0.05; Kyrgyzstan in the Eurasian Economic Union +0.10
  BLR-TJK:
    affinity:
      '1992-05-15':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '1999-04-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '2001-01-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2000 +0.16; CIS +0.05
      '2006-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2010-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2011-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2010 +0.30; CIS +0.05
      '2012-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2010 +0.30; CIS +0.05
      '2016-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 +0.20; CIS +0.05
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.03 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.03 % +0.02
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.99 % +0.01
  BLR-UZB:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2000 +0.09; CIS +0.05
      '2006-06-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2005 +0.28; CIS +0.05
      '2010-06-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2005 +0.28; CIS +0.05
      '2011-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.29; CIS +0.05
      '2012-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.29; CIS +0.05
      '2016-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2015 +0.27; CIS +0.05
      '2020-01-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2015 +0.27; CIS +0.05; 5 key votes +0.05
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.7 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.7 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.91 % +0.01
  BLR-AZE:
    affinity:
      '1992-05-15':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 1993 +0.26
      '1999-04-01':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '2001-01-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2000 +0.18; CIS +0.05
      '2006-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2005 +0.30; CIS +0.05
      '2010-06-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2005 +0.30; CIS +0.05; 2 key votes -0.12
      '2011-01-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2010 +0.28; CIS +0.05; 2 key votes -0.12
      '2012-06-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2010 +0.28; CIS +0.05; 2 key votes -0.12
      '2016-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 +0.18; CIS +0.05; 3 key votes -0.17
      '2020-01-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2015 +0.18; CIS +0.05; 5 key votes -0.15
  BLR-GEO:
    affinity:
      '1992-05-15':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 1993 +0.14
      '1999-04-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 1993 +0.14; CIS +0.05
      '2001-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2000 +0.01; CIS +0.05
      '2006-06-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2005 +0.05; CIS +0.05
      '2010-06-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 2005 +0.05; 2 key votes -0.12
      '2011-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2010 +0.06; 2 key votes -0.12
      '2016-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2015 +0.09; 3 key votes -0.17
      '2020-01-01':
        value: -0.11
        range:
        - -0.26
        - 0.04
        source: UN 2015 +0.09; 5 key votes -0.20
  BLR-TKM:
    affinity:
      '1992-05-15':
        value: 0.33
        range:
        - 0.08
        - 0.58
        source: UN 1993 +0.28; CIS +0.05
      '1999-04-01':
        value: 0.33
        range:
        - 0.08
        - 0.58
        source: UN 1993 +0.28; CIS +0.05
      '2001-01-01':
        value: 0.22
        range:
        - -0.03
        - 0.47
        source: UN 2000 +0.17; CIS +0.05
      '2006-06-01':
        value: 0.14
        range:
        - -0.11
        - 0.39
        source: UN 2005 +0.09; CIS +0.05
      '2010-06-01':
        value: 0.14
        range:
        - -0.11
        - 0.39
        source: UN 2005 +0.09; CIS +0.05
      '2011-01-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2010 +0.20; CIS +0.05
      '2012-06-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2010 +0.20; CIS +0.05
      '2016-01-01':
        value: 0.21
        range:
        - -0.04
        - 0.46
        source: UN 2015 +0.16; CIS +0.05
  BLR-UKR:
    affinity:
      '1992-05-15':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '1999-04-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '2001-01-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 2000 +0.10; CIS +0.05
      '2006-06-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2005 +0.13; CIS +0.05
      '2010-06-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2005 +0.13; CIS +0.05; 2 key votes -0.12
      '2011-01-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2010 +0.06; CIS +0.05; 2 key votes -0.12
      '2012-06-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2010 +0.06; CIS +0.05; 2 key votes -0.12
      '2016-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2015 +0.07; CIS +0.05; 3 key votes -0.17
      '2020-01-01':
        value: -0.13
        range:
        - -0.28
        - 0.02
        source: UN 2015 +0.07; 5 key votes -0.20
    dependence:
      '1992-05-15':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.68 % +0.09
      '2001-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.68 % +0.09
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 5.83 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.76 % +0.05
      '2012-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2011 8.26 % +0.07
    dependence_back:
      '1992-05-15':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.03 % +0.05
      '2001-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.03 % +0.05
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.82 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.47 % +0.02
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 3.7 % +0.03
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.49 % +0.04
  BLR-MDA:
    affinity:
      '1992-05-15':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 1993 +0.15; CIS +0.05
      '1999-04-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 1993 +0.15; CIS +0.05
      '2001-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2006-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 +0.09; CIS +0.05
      '2010-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 +0.09; CIS +0.05
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2016-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2015 +0.08; CIS +0.05; 3 key votes -0.08
      '2020-01-01':
        value: -0.02
        range:
        - -0.17
        - 0.13
        source: UN 2015 +0.08; CIS +0.05; 5 key votes -0.15
    dependence_back:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.77 % +0.04
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.47 % +0.04
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.05 % +0.03
  BLR-AFG:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 1993 +0.05
      '1999-04-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 1993 +0.05
      '2001-01-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2000 +0.28
      '2006-06-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2005 +0.18
      '2010-06-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2005 +0.18
      '2011-01-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.19
      '2012-06-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.19
      '2016-01-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2015 +0.17
  BLR-TUR:
    affinity:
      '1992-05-15':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 1993 +0.23
      '1999-04-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 1993 +0.23
      '2001-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2000 +0.05
      '2006-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.12
      '2010-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.12
      '2011-01-01':
        value: 0.15
        range:
        - -0.0
        - 0.3
        source: UN 2010 +0.15
      '2012-06-01':
        value: 0.15
        range:
        - -0.0
        - 0.3
        source: UN 2010 +0.15
      '2016-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 +0.14; 3 key votes -0.08
      '2020-01-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2015 +0.14; 5 key votes -0.15
  BLR-CHN:
    affinity:
      '1992-05-15':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.07
      '1999-04-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.07
      '2001-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2000 +0.26
      '2006-06-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2005 +0.20
      '2010-06-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2005 +0.20
      '2011-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2010 +0.19
      '2012-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2010 +0.19
      '2016-01-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 2015 +0.29
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.82 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.8 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.23 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.23 % +0.02
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 3.98 % +0.03
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.52 % +0.04
  BLR-IRN:
    affinity:
      '1992-05-15':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.07
      '1999-04-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 1993 -0.07
      '2001-01-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2000 +0.13
      '2006-06-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2005 +0.04
      '2010-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.04; 2 key votes +0.12
      '2011-01-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2010 -0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2010 -0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2015 +0.04; 3 key votes +0.08
      '2020-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2015 +0.04; 5 key votes +0.10
  BLR-USA:
    affinity:
      '1992-05-15':
        value: -0.21
        range:
        - -0.36
        - -0.06
        source: UN 1993 -0.21
      '1999-04-01':
        value: -0.21
        range:
        - -0.36
        - -0.06
        source: UN 1993 -0.21
      '2001-01-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2000 -0.30
      '2006-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2010-06-01':
        value: -0.42
        range:
        - -0.57
        - -0.28
        source: UN 2005 -0.30; 2 key votes -0.12
      '2011-01-01':
        value: -0.4
        range:
        - -0.55
        - -0.25
        source: UN 2010 -0.27; 2 key votes -0.12
      '2012-06-01':
        value: -0.4
        range:
        - -0.55
        - -0.25
        source: UN 2010 -0.27; 2 key votes -0.12
      '2016-01-01':
        value: -0.42
        range:
        - -0.57
        - -0.27
        source: UN 2015 -0.25; 3 key votes -0.17
      '2020-01-01':
        value: -0.45
        range:
        - -0.6
        - -0.3
        source: UN 2015 -0.25; 5 key votes -0.20
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.02 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.02 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.79 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.19 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.19 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.55 % +0.01
  KAZ-KGZ:
    affinity:
      '1992-05-15':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '1999-04-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 1993 +0.27; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05
      '2001-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2000 +0.24; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05
      '2006-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2005 +0.30; CIS +0.05; SCO +0.05
      '2010-06-01':
        value: 0.5
        range:
        - 0.35
        - 0.65
        source: UN 2005 +0.30; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10
      '2011-01-01':
        value: 0.48
        range:
        - 0.33
        - 0.63
        source: UN 2010 +0.28; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10
      '2012-06-01':
        value: 0.48
        range:
        - 0.33
        - 0.63
        source: UN 2010 +0.28; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10
      '2016-01-01':
        value: 0.56
        range:
        - 0.41
        - 0.71
        source: UN 2015 +0.26; CIS +0.05; SCO +0.05; Organization of Turkic States +0.10; Kyrgyzstan in the Eurasian Economic
          Union +0.10
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.34 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.34 % +0.03
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.81 % +0.01
    dependence_back:
      '1992-05-15':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: trade to 1994 20.71 % +0.17
      '2001-01-01':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: trade to 1994 20.71 % +0.17
      '2006-06-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2001 10.7 % +0.09
      '2010-06-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2006 15.85 % +0.13
      '2011-01-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2006 15.85 % +0.13
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 7.11 % +0.06
      '2016-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2014 9.95 % +0.08
  KAZ-TJK:
    affinity:
      '1992-05-15':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 1993 +0.30; CIS +0.05
      '1999-04-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 1993 +0.30; CIS +0.05
      '2001-01-01':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 2000 +0.25; CIS +0.05
      '2006-06-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2005 +0.28; CIS +0.05; SCO +0.05
      '2010-06-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2005 +0.28; CIS +0.05; SCO +0.05
      '2011-01-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2010 +0.30; CIS +0.05; SCO +0.05
      '2012-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2010 +0.30; CIS +0.05; SCO +0.05
      '2016-01-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2015 +0.27; CIS +0.05; SCO +0.05
    dependence_back:
      '1992-05-15':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.93 % +0.07
      '2001-01-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.93 % +0.07
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 6.77 % +0.05
      '2010-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2006 8.75 % +0.07
      '2012-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2011 8.29 % +0.07
      '2016-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2014 10.82 % +0.09
  KAZ-UZB:
    affinity:
      '1992-05-15':
        value: -0.4
        range:
        - -0.55
        - -0.25
        source: CIS +0.05; rivalry -0.45
      '1999-04-01':
        value: -0.35
        range:
        - -0.5
        - -0.2
        source: CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; rivalry -0.45
      '2001-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2000 +0.28; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; rivalry -0.45
      '2006-06-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45
      '2010-06-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45
      '2011-01-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2010 +0.29; CIS +0.05; SCO +0.05; rivalry -0.45
      '2012-06-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2010 +0.29; CIS +0.05; SCO +0.05; rivalry -0.45
      '2016-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2015 +0.26; CIS +0.05; SCO +0.05; rivalry -0.45
      '2020-01-01':
        value: 0.46
        range:
        - 0.31
        - 0.61
        source: UN 2015 +0.26; CIS +0.05; SCO +0.05; Uzbekistan joins the Organization of Turkic States +0.10
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.34 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.35 % +0.01
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.19 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2 % +0.02
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.72 % +0.04
      '2010-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2006 7.14 % +0.06
      '2011-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2006 7.14 % +0.06
      '2012-06-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2011 10.88 % +0.09
      '2016-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2014 11.88 % +0.10
  KAZ-AZE:
    affinity:
      '1992-05-15':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 1993 +0.25
      '1999-04-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 1993 +0.25; CIS +0.05; neutrality pact +0.10
      '2001-01-01':
        value: 0.38
        range:
        - 0.23
        - 0.53
        source: UN 2000 +0.23; CIS +0.05; neutrality pact +0.10
      '2006-06-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2005 +0.29; CIS +0.05; neutrality pact +0.10
      '2010-06-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2005 +0.29; CIS +0.05; Organization of Turkic States +0.10
      '2011-01-01':
        value: 0.43
        range:
        - 0.28
        - 0.58
        source: UN 2010 +0.28; CIS +0.05; Organization of Turkic States +0.10
      '2012-06-01':
        value: 0.43
        range:
        - 0.28
        - 0.58
        source: UN 2010 +0.28; CIS +0.05; Organization of Turkic States +0.10
      '2016-01-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2015 +0.25; CIS +0.05; Organization of Turkic States +0.10
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.3 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.3 % +0.02
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
    dependence_back:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.69 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.69 % +0.04
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.91 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.55 % +0.01
  KAZ-GEO:
    affinity:
      '1992-05-15':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 1993 +0.15
      '1999-04-01':
        value: 0.3
        range:
        - 0.15
        - 0.45
        source: UN 1993 +0.15; CIS +0.05; neutrality pact +0.10
      '2001-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2000 +0.20; CIS +0.05; neutrality pact +0.10
      '2006-06-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2005 +0.06; CIS +0.05; neutrality pact +0.10
      '2010-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.06; neutrality pact +0.10
      '2012-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2010 +0.06; neutrality pact +0.10
      '2016-01-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2015 +0.02; neutrality pact +0.10
      '2020-01-01':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 2015 +0.02
  KAZ-TKM:
    affinity:
      '1992-05-15':
        value: 0.32
        range:
        - 0.07
        - 0.57
        source: UN 1993 +0.27; CIS +0.05
      '1999-04-01':
        value: 0.42
        range:
        - 0.17
        - 0.67
        source: UN 1993 +0.27; CIS +0.05; neutrality pact +0.10
      '2001-01-01':
        value: 0.39
        range:
        - 0.14
        - 0.64
        source: UN 2000 +0.24; CIS +0.05; neutrality pact +0.10
      '2006-06-01':
        value: 0.23
        range:
        - -0.02
        - 0.48
        source: UN 2005 +0.08; CIS +0.05; neutrality pact +0.10
      '2010-06-01':
        value: 0.23
        range:
        - -0.02
        - 0.48
        source: UN 2005 +0.08; CIS +0.05; neutrality pact +0.10
      '2011-01-01':
        value: 0.35
        range:
        - 0.1
        - 0.6
        source: UN 2010 +0.20; CIS +0.05; neutrality pact +0.10
      '2012-06-01':
        value: 0.35
        range:
        - 0.1
        - 0.6
        source: UN 2010 +0.20; CIS +0.05; neutrality pact +0.10
      '2016-01-01':
        value: 0.38
        range:
        - 0.13
        - 0.63
        source: UN 2015 +0.23; CIS +0.05; neutrality pact +0.10
      '2020-01-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2015 +0.23; CIS +0.05
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.18 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.18 % +0.03
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
    dependence_back:
      '1992-05-15':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 1994 10.34 % +0.08
      '2001-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 1994 10.34 % +0.08
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 1.88 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.5 % +0.01
  KAZ-UKR:
    affinity:
      '1992-05-15':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '1999-04-01':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '2001-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2000 +0.29; CIS +0.05
      '2006-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.14; CIS +0.05
      '2010-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.14; CIS +0.05
      '2011-01-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2010 +0.07; CIS +0.05
      '2012-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2010 +0.07; CIS +0.05
      '2016-01-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2015 -0.01; CIS +0.05
      '2020-01-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2015 -0.01
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.75 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.75 % +0.02
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.59 % +0.04
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.63 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.63 % +0.03
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 4.69 % +0.04
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.62 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.92 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.92 % +0.01
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.07 % +0.02
  KAZ-MDA:
    affinity:
      '1992-05-15':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.17; CIS +0.05
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.17; CIS +0.05
      '2001-01-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2000 +0.19; CIS +0.05
      '2006-06-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 2005 +0.10; CIS +0.05
      '2010-06-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 2005 +0.10; CIS +0.05
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2016-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 +0.01; CIS +0.05
    dependence_back:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.95 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.95 % +0.01
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 1.92 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 1.92 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.95 % +0.01
  KAZ-AFG:
    affinity:
      '1992-05-15':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 1993 +0.04
      '1999-04-01':
        value: -0.0
        range:
        - -0.25
        - 0.25
        source: UN 1993 +0.04; 1 militarised disputes -0.04
      '2001-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2000 +0.09; 1 militarised disputes -0.04
      '2006-06-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2005 +0.17
      '2010-06-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2005 +0.17
      '2011-01-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.19
      '2012-06-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2010 +0.19
      '2016-01-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2015 +0.25
    dependence_back:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.75 % +0.02
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.98 % +0.04
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 4.43 % +0.04
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 4.13 % +0.03
  KAZ-TUR:
    affinity:
      '1992-05-15':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 1993 +0.24
      '2001-01-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2000 +0.24
      '2006-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2005 +0.13
      '2010-06-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2005 +0.13; Organization of Turkic States +0.10
      '2011-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2010 +0.15; Organization of Turkic States +0.10
      '2012-06-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2010 +0.15; Organization of Turkic States +0.10
      '2016-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2015 +0.07; Organization of Turkic States +0.10
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.45 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.45 % +0.02
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.43 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.6 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.6 % +0.02
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 3.36 % +0.03
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.35 % +0.02
  KAZ-CHN:
    affinity:
      '1992-05-15':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.09; dispute over border settled -0.10
      '1999-04-01':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.09; dispute over border settled -0.10
      '2001-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2000 +0.07
      '2006-06-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2005 +0.19; SCO +0.05
      '2012-06-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2010 +0.19; SCO +0.05
      '2016-01-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 2015 +0.24; SCO +0.05
    dependence:
      '1992-05-15':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 1994 10.14 % +0.08
      '2001-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 1994 10.14 % +0.08
      '2006-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2001 7.8 % +0.06
      '2010-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 10.08 % +0.08
      '2011-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 10.08 % +0.08
      '2012-06-01':
        value: 0.16
        range:
        - 0.06
        - 0.26
        source: trade to 2011 19.63 % +0.16
      '2016-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 2014 22.15 % +0.18
    grievance: 0.1
    grievance_back: 0.1
  KAZ-IRN:
    affinity:
      '1992-05-15':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 1993 -0.08
      '1999-04-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 1993 -0.08
      '2001-01-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2000 -0.06
      '2006-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2010-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2011-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2012-06-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2016-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2015 +0.11
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.04 % +0.02
      '2010-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2011-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.72 % +0.01
  KAZ-USA:
    affinity:
      '1992-05-15':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.19
      '1999-04-01':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.19
      '2001-01-01':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 2000 -0.16
      '2006-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2010-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2011-01-01':
        value: -0.27
        range:
        - -0.42
        - -0.12
        source: UN 2010 -0.27
      '2012-06-01':
        value: -0.27
        range:
        - -0.42
        - -0.12
        source: UN 2010 -0.27
      '2016-01-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2015 -0.30
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 3.02 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 3.02 % +0.02
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 5.21 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.43 % +0.04
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 4.21 % +0.03
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.6 % +0.02
  KGZ-TJK:
    affinity:
      '1992-05-15':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.27; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.27; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10
      '2001-01-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2000 +0.29; CIS +0.05; dispute over undemarcated border, Vorukh, water -0.10
      '2010-06-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2005 +0.28; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised
          disputes -0.04
      '2011-01-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2010 +0.27; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised
          disputes -0.04
      '2012-06-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2010 +0.27; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised
          disputes -0.04
      '2016-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 +0.29; CIS +0.05; SCO +0.05; dispute over undemarcated border, Vorukh, water -0.10; 1 militarised
          disputes -0.04
    grievance: 0.1
    grievance_back: 0.1
  KGZ-UZB:
    affinity:
      '1992-05-15':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: CIS +0.05; dispute over Fergana border, Kempir-Abad -0.10
      '1999-04-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; dispute over Fergana border, Kempir-Abad
          -0.10
      '2001-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2000 +0.22; CIS +0.05; treaty of eternal friendship and Central Asian Union +0.05; dispute over Fergana
          border, Kempir-Abad -0.10; 1 militarised disputes -0.04
      '2006-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      '2010-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 +0.27; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      '2011-01-01':
        value: -0.35
        range:
        - -0.5
        - -0.2
        source: UN 2010 +0.26; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 4 militarised
          disputes -0.16
      '2016-01-01':
        value: -0.35
        range:
        - -0.5
        - -0.2
        source: UN 2015 +0.22; CIS +0.05; SCO +0.05; rivalry -0.45; dispute over Fergana border, Kempir-Abad -0.10; 3 militarised
          disputes -0.12
      '2020-01-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2015 +0.22; CIS +0.05; SCO +0.05; Uzbekistan joins the Organization of Turkic States +0.10; dispute over
          Fergana border, Kempir-Abad -0.10; 2 militarised disputes -0.08
    dependence:
      '1992-05-15':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: trade to 1994 11.08 % +0.09; gas +0.10
      '2001-01-01':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: trade to 1994 11.08 % +0.09; gas +0.10
      '2006-06-01':
        value: 0.21
        range:
        - 0.11
        - 0.31
        source: trade to 2001 13.72 % +0.11; gas +0.10
      '2010-06-01':
        value: 0.14
        range:
        - 0.04
        - 0.24
        source: trade to 2006 4.16 % +0.03; gas +0.10
      '2012-06-01':
        value: 0.14
        range:
        - 0.04
        - 0.24
        source: trade to 2011 4.82 % +0.04; gas +0.10
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.85 % +0.04
    dependence_back:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.52 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.52 % +0.03
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.99 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.01 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.01 % +0.01
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.9 % +0.02
    grievance: 0.1
    grievance_back: 0.1
  KGZ-AZE:
    affinity:
      '1992-05-15':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 1993 +0.27
      '1999-04-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 +0.27; CIS +0.05
      '2001-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2000 +0.29; CIS +0.05
      '2006-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2005 +0.30; CIS +0.05
      '2010-06-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2005 +0.30; CIS +0.05; Organization of Turkic States +0.10
      '2011-01-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2010 +0.29; CIS +0.05; Organization of Turkic States +0.10
      '2012-06-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2010 +0.29; CIS +0.05; Organization of Turkic States +0.10
      '2016-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2015 +0.30; CIS +0.05; Organization of Turkic States +0.10
  KGZ-GEO:
    affinity:
      '1992-05-15':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 1993 +0.12
      '1999-04-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 1993 +0.12; CIS +0.05
      '2001-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2000 +0.14; CIS +0.05
      '2006-06-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2005 +0.05; CIS +0.05
      '2010-06-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2005 +0.05
      '2011-01-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2010 +0.08
      '2012-06-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2010 +0.08
      '2016-01-01':
        value: -0.02
        range:
        - -0.17
        - 0.13
        source: UN 2015 -0.02
  KGZ-TKM:
    affinity:
      '1992-05-15':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 1993 +0.29; CIS +0.05
      '1999-04-01':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 1993 +0.29; CIS +0.05
      '2001-01-01':
        value: 0.35
        range:
        - 0.1
        - 0.6
        source: UN 2000 +0.30; CIS +0.05
      '2006-06-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2005 +0.08; CIS +0.05
      '2010-06-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2005 +0.08; CIS +0.05
      '2011-01-01':
        value: 0.23
        range:
        - -0.02
        - 0.48
        source: UN 2010 +0.18; CIS +0.05
      '2012-06-01':
        value: 0.23
        range:
        - -0.02
        - 0.48
        source: UN 2010 +0.18; CIS +0.05
      '2016-01-01':
        value: 0.32
        range:
        - 0.07
        - 0.57
        source: UN 2015 +0.27; CIS +0.05
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.71 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.71 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.29 % +0.01
      '2010-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  KGZ-UKR:
    affinity:
      '1992-05-15':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '1999-04-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 1993 +0.28; CIS +0.05
      '2001-01-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2000 +0.23; CIS +0.05
      '2006-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.14; CIS +0.05
      '2010-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.14; CIS +0.05
      '2011-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.09; CIS +0.05
      '2012-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.09; CIS +0.05
      '2016-01-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: UN 2015 -0.05; CIS +0.05
      '2020-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2015 -0.05
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.64 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.64 % +0.04
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.11 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.07 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.07 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.14 % +0.01
  KGZ-MDA:
    affinity:
      '1992-05-15':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 1993 +0.14; CIS +0.05
      '1999-04-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 1993 +0.14; CIS +0.05
      '2001-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2000 +0.13; CIS +0.05
      '2006-06-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 2005 +0.10; CIS +0.05
      '2010-06-01':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 2005 +0.10; CIS +0.05
      '2011-01-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2010 +0.08; CIS +0.05
      '2012-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2010 +0.08; CIS +0.05
      '2016-01-01':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 2015 -0.03; CIS +0.05
  KGZ-AFG:
    affinity:
      '1992-05-15':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 1993 +0.07
      '1999-04-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 1993 +0.07; 2 militarised disputes -0.08
      '2001-01-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2000 +0.15; 2 militarised disputes -0.08
      '2006-06-01':
        value: 0.14
        range:
        - -0.11
        - 0.39
        source: UN 2005 +0.18; 1 militarised disputes -0.04
      '2010-06-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2005 +0.18
      '2011-01-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2010 +0.17
      '2012-06-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2010 +0.17
      '2016-01-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2015 +0.29
  KGZ-TUR:
    affinity:
      '1992-05-15':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.21
      '1999-04-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.21
      '2001-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2000 +0.18
      '2006-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2005 +0.13
      '2010-06-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2005 +0.13; Organization of Turkic States +0.10
      '2011-01-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2010 +0.17; Organization of Turkic States +0.10
      '2012-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2010 +0.17; Organization of Turkic States +0.10
      '2016-01-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2015 +0.03; Organization of Turkic States +0.10
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.14 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.14 % +0.01
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.68 % +0.02
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.18 % +0.02
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 3.77 % +0.03
  KGZ-CHN:
    affinity:
      '1992-05-15':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 1993 -0.06; dispute over border -0.10
      '1999-04-01':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 1993 -0.06; dispute over border -0.10
      '2001-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2000 +0.13; dispute over border -0.10
      '2006-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 +0.19; SCO +0.05; dispute over border -0.10
      '2010-06-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2005 +0.19; SCO +0.05
      '2011-01-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2010 +0.16; SCO +0.05
      '2012-06-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2010 +0.16; SCO +0.05
      '2016-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 +0.20; SCO +0.05
    dependence:
      '1992-05-15':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.19 % +0.07
      '2006-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2001 9.17 % +0.07
      '2010-06-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.98 % +0.10
      '2011-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.98 % +0.10
      '2012-06-01':
        value: 0.52
        range:
        - 0.42
        - 0.62
        source: trade to 2011 56.95 % +0.46; loans +0.06
      '2016-01-01':
        value: 0.45
        range:
        - 0.35
        - 0.55
        source: trade to 2014 48.92 % +0.39; loans +0.06
    grievance: 0.1
    grievance_back: 0.1
  KGZ-IRN:
    affinity:
      '1992-05-15':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 1993 -0.05
      '1999-04-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 1993 -0.05
      '2001-01-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '2006-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2010-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2011-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2010 -0.07
      '2012-06-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2010 -0.07
      '2016-01-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2015 +0.16
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.4 % +0.02
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.82 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.82 % +0.01
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  KGZ-USA:
    affinity:
      '1992-05-15':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '1999-04-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '2001-01-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2000 -0.22; Manas base in KGZ +0.10
      '2006-06-01':
        value: -0.2
        range:
        - -0.35
        - -0.05
        source: UN 2005 -0.30; Manas base in KGZ +0.10
      '2010-06-01':
        value: -0.2
        range:
        - -0.35
        - -0.05
        source: UN 2005 -0.30; Manas base in KGZ +0.10
      '2011-01-01':
        value: -0.14
        range:
        - -0.29
        - 0.01
        source: UN 2010 -0.24; Manas base in KGZ +0.10
      '2012-06-01':
        value: -0.14
        range:
        - -0.29
        - 0.01
        source: UN 2010 -0.24; Manas base in KGZ +0.10
      '2016-01-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2015 -0.30
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.43 % +0.04
      '1999-04-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.43 % +0.04
      '2001-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 5.43 % +0.04; garrison +0.05
      '2006-06-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2001 5.77 % +0.05; garrison +0.05
      '2010-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 3.95 % +0.03; garrison +0.05
      '2011-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 3.95 % +0.03; garrison +0.05
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 1.13 % +0.01; garrison +0.05
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 1.04 % +0.01
  TJK-UZB:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: CIS +0.05; dispute over mines, Rogun dam -0.10
      '2001-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2000 +0.23; CIS +0.05; dispute over mines, Rogun dam -0.10; 1 militarised disputes -0.04
      '2006-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2005 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12
      '2011-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12
      '2012-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2010 +0.29; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 4 militarised disputes -0.16
      '2016-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2015 +0.23; CIS +0.05; SCO +0.05; dispute over mines, Rogun dam -0.10; 3 militarised disputes -0.12
      '2020-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 +0.23; CIS +0.05; SCO +0.05; 2 militarised disputes -0.08
    dependence:
      '1992-05-15':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 1994 12.86 % +0.10; gas +0.14
      '2001-01-01':
        value: 0.24
        range:
        - 0.14
        - 0.34
        source: trade to 1994 12.86 % +0.10; gas +0.14
      '2006-06-01':
        value: 0.35
        range:
        - 0.25
        - 0.45
        source: trade to 2001 26.55 % +0.21; gas +0.14
      '2010-06-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: trade to 2006 11.14 % +0.09; gas +0.14
      '2011-01-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: trade to 2006 11.14 % +0.09; gas +0.14
      '2012-06-01':
        value: 0.16
        range:
        - 0.06
        - 0.26
        source: trade to 2011 3 % +0.02; gas +0.14
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 1.61 % +0.01
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.99 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.99 % +0.02
      '2006-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2001 7.59 % +0.06
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.99 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.99 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.82 % +0.01
      '2016-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  TJK-AZE:
    affinity:
      '1992-05-15':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 1993 +0.24
      '1999-04-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.24; CIS +0.05
      '2001-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2000 +0.28; CIS +0.05
      '2006-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2010-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2005 +0.29; CIS +0.05
      '2011-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2010 +0.28; CIS +0.05
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 3.1 % +0.02
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.99 % +0.02
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.27 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.27 % +0.04
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  TJK-GEO:
    affinity:
      '1992-05-15':
        value: 0.15
        range:
        - 0.0
        - 0.3
        source: UN 1993 +0.15
      '1999-04-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 1993 +0.15; CIS +0.05
      '2001-01-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 2000 +0.15; CIS +0.05
      '2006-06-01':
        value: 0.09
        range:
        - -0.06
        - 0.24
        source: UN 2005 +0.04; CIS +0.05
      '2010-06-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2005 +0.04
      '2011-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2010 +0.05
      '2012-06-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2010 +0.05
      '2016-01-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2015 -0.01
  TJK-TKM:
    affinity:
      '1992-05-15':
        value: 0.31
        range:
        - 0.06
        - 0.56
        source: UN 1993 +0.26; CIS +0.05
      '1999-04-01':
        value: 0.31
        range:
        - 0.06
        - 0.56
        source: UN 1993 +0.26; CIS +0.05
      '2001-01-01':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 2000 +0.29; CIS +0.05
      '2006-06-01':
        value: 0.15
        range:
        - -0.1
        - 0.4
        source: UN 2005 +0.10; CIS +0.05
      '2010-06-01':
        value: 0.15
        range:
        - -0.1
        - 0.4
        source: UN 2005 +0.10; CIS +0.05
      '2011-01-01':
        value: 0.26
        range:
        - 0.01
        - 0.51
        source: UN 2010 +0.21; CIS +0.05
      '2012-06-01':
        value: 0.26
        range:
        - 0.01
        - 0.51
        source: UN 2010 +0.21; CIS +0.05
      '2016-01-01':
        value: 0.31
        range:
        - 0.06
        - 0.56
        source: UN 2015 +0.26; CIS +0.05
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.73 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.73 % +0.04
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 4.07 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.33 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.4 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.4 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.49 % +0.01
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.77 % +0.01
      '2016-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  TJK-UKR:
    affinity:
      '1992-05-15':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '1999-04-01':
        value: 0.31
        range:
        - 0.16
        - 0.46
        source: UN 1993 +0.26; CIS +0.05
      '2001-01-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 2000 +0.24; CIS +0.05
      '2006-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2005 +0.12; CIS +0.05
      '2010-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2005 +0.12; CIS +0.05
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2016-01-01':
        value: 0.01
        range:
        - -0.14
        - 0.16
        source: UN 2015 -0.04; CIS +0.05
      '2020-01-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2015 -0.04
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.2 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.2 % +0.01
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 5.03 % +0.04
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.37 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.37 % +0.03
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.59 % +0.02
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 1.31 % +0.01
  TJK-MDA:
    affinity:
      '1992-05-15':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.17; CIS +0.05
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.17; CIS +0.05
      '2001-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2000 +0.14; CIS +0.05
      '2006-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2005 +0.08; CIS +0.05
      '2010-06-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2005 +0.08; CIS +0.05
      '2011-01-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2012-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2010 +0.06; CIS +0.05
      '2016-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2015 -0.02; CIS +0.05
  TJK-AFG:
    affinity:
      '1992-05-15':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 1993 +0.04
      '1999-04-01':
        value: -0.18
        range:
        - -0.43
        - 0.07
        source: UN 1993 +0.04; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12
      '2001-01-01':
        value: -0.08
        range:
        - -0.33
        - 0.17
        source: UN 2000 +0.14; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12
      '2006-06-01':
        value: -0.03
        range:
        - -0.28
        - 0.22
        source: UN 2005 +0.19; dispute over Taliban rule, refugees -0.10; 3 militarised disputes -0.12
      '2010-06-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2005 +0.19; dispute over Taliban rule, refugees -0.10; 1 militarised disputes -0.04
      '2011-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2010 +0.19; dispute over Taliban rule, refugees -0.10; 1 militarised disputes -0.04
      '2012-06-01':
        value: 0.09
        range:
        - -0.16
        - 0.34
        source: UN 2010 +0.19; dispute over Taliban rule, refugees -0.10
      '2016-01-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2015 +0.28; dispute over Taliban rule, refugees -0.10
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.85 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 0.85 % +0.01
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.22 % +0.02
  TJK-TUR:
    affinity:
      '1992-05-15':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 1993 +0.24
      '1999-04-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 1993 +0.24
      '2001-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2000 +0.19
      '2006-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2005 +0.11
      '2010-06-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 2005 +0.11
      '2011-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.14
      '2012-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.14
      '2016-01-01':
        value: 0.04
        range:
        - -0.11
        - 0.19
        source: UN 2015 +0.04
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.33 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.38 % +0.01
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.05 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.05 % +0.04
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 8.12 % +0.06
      '2016-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2014 9.42 % +0.08
  TJK-CHN:
    affinity:
      '1992-05-15':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.09; dispute over Pamir border -0.10
      '1999-04-01':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.09; dispute over Pamir border -0.10
      '2001-01-01':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 2000 +0.12; dispute over Pamir border -0.10
      '2006-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.21; SCO +0.05; dispute over Pamir border -0.10
      '2010-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.21; SCO +0.05; dispute over Pamir border -0.10
      '2011-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2010 +0.19; SCO +0.05; dispute over Pamir border -0.10
      '2012-06-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2010 +0.19; SCO +0.05
      '2016-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2015 +0.21; SCO +0.05
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.89 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.11 % +0.01
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.39 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.39 % +0.04
      '2012-06-01':
        value: 0.26
        range:
        - 0.16
        - 0.36
        source: trade to 2011 22.92 % +0.18; loans +0.08
      '2016-01-01':
        value: 0.38
        range:
        - 0.28
        - 0.48
        source: trade to 2014 37.47 % +0.30; loans +0.08
    grievance: 0.1
    grievance_back: 0.1
  TJK-IRN:
    affinity:
      '1992-05-15':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 1993 -0.08
      '1999-04-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 1993 -0.08
      '2001-01-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2000 -0.01
      '2006-06-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2005 +0.05
      '2010-06-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2005 +0.05
      '2011-01-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 -0.04
      '2012-06-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 -0.04
      '2016-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2015 +0.14
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.55 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.68 % +0.01
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 4.23 % +0.03
  TJK-USA:
    affinity:
      '1992-05-15':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.19
      '1999-04-01':
        value: -0.19
        range:
        - -0.34
        - -0.04
        source: UN 1993 -0.19
      '2001-01-01':
        value: -0.21
        range:
        - -0.36
        - -0.06
        source: UN 2000 -0.21
      '2006-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2010-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2011-01-01':
        value: -0.27
        range:
        - -0.42
        - -0.12
        source: UN 2010 -0.27
      '2012-06-01':
        value: -0.27
        range:
        - -0.42
        - -0.12
        source: UN 2010 -0.27
      '2016-01-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2015 -0.30
    dependence:
      '1992-05-15':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.93 % +0.06
      '2001-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.93 % +0.06
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.3 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.13 % +0.02
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.18 % +0.02
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 0.86 % +0.01
  UZB-AZE:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.36
        range:
        - 0.21
        - 0.51
        source: UN 2000 +0.21; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2005 +0.27; CIS +0.05
      '2010-06-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2005 +0.27; CIS +0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.45
        range:
        - 0.3
        - 0.59
        source: UN 2010 +0.27; CIS +0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2015 +0.21; CIS +0.05; 3 key votes +0.08
      '2020-01-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 2015 +0.21; CIS +0.05; Uzbekistan joins the Organization of Turkic States +0.10; 5 key votes +0.05
  UZB-GEO:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2000 +0.22; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2005 +0.02; CIS +0.05
      '2010-06-01':
        value: 0.15
        range:
        - -0.0
        - 0.3
        source: UN 2005 +0.02; 2 key votes +0.12
      '2011-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 +0.04; 2 key votes +0.12
      '2012-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 +0.04; 2 key votes +0.12
      '2016-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2015 +0.06; 3 key votes +0.08
      '2020-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2015 +0.06
  UZB-TKM:
    affinity:
      '1992-05-15':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: CIS +0.05; dispute over border -0.10
      '1999-04-01':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: CIS +0.05; dispute over border -0.10
      '2001-01-01':
        value: 0.16
        range:
        - -0.09
        - 0.41
        source: UN 2000 +0.21; CIS +0.05; dispute over border -0.10
      '2010-06-01':
        value: 0.16
        range:
        - -0.09
        - 0.41
        source: UN 2005 +0.11; CIS +0.05
      '2011-01-01':
        value: 0.27
        range:
        - 0.02
        - 0.52
        source: UN 2010 +0.22; CIS +0.05
      '2012-06-01':
        value: 0.27
        range:
        - 0.02
        - 0.52
        source: UN 2010 +0.22; CIS +0.05
      '2016-01-01':
        value: 0.24
        range:
        - -0.01
        - 0.49
        source: UN 2015 +0.19; CIS +0.05
    grievance: 0.1
    grievance_back: 0.1
  UZB-UKR:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.43
        range:
        - 0.28
        - 0.58
        source: UN 2000 +0.28; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.11; CIS +0.05
      '2010-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2005 +0.11; CIS +0.05; 2 key votes +0.12
      '2011-01-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2010 +0.05; CIS +0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2010 +0.05; CIS +0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2015 +0.03; CIS +0.05; 3 key votes +0.08
      '2020-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2015 +0.03
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 1.94 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 1.94 % +0.02
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 5.96 % +0.05
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.37 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 5.37 % +0.04
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 7.98 % +0.06
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.48 % +0.02
  UZB-MDA:
    affinity:
      '1992-05-15':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '1999-04-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: CIS +0.05
      '2001-01-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2000 +0.22; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2005 +0.07; CIS +0.05
      '2010-06-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2005 +0.07; CIS +0.05; 2 key votes +0.12
      '2011-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2010 +0.05; CIS +0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2010 +0.05; CIS +0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.18
        range:
        - 0.03
        - 0.33
        source: UN 2015 +0.05; CIS +0.05; 3 key votes +0.08
      '2020-01-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2015 +0.05; CIS +0.05
  UZB-AFG:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.25
        - 0.25
        source: nothing known between them
      '1999-04-01':
        value: -0.12
        range:
        - -0.37
        - 0.13
        source: 3 militarised disputes -0.12
      '2001-01-01':
        value: -0.1
        range:
        - -0.35
        - 0.15
        source: UN 2000 +0.06; 4 militarised disputes -0.16
      '2006-06-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2005 +0.21; 4 militarised disputes -0.16
      '2010-06-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2005 +0.21; 2 key votes +0.12; 2 militarised disputes -0.08
      '2011-01-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2010 +0.20; 2 key votes +0.12; 1 militarised disputes -0.04
      '2012-06-01':
        value: 0.33
        range:
        - 0.08
        - 0.58
        source: UN 2010 +0.20; 2 key votes +0.12
      '2016-01-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2015 +0.21; 3 key votes +0.08
      '2020-01-01':
        value: 0.26
        range:
        - 0.01
        - 0.51
        source: UN 2015 +0.21; 5 key votes +0.05
  UZB-TUR:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '2001-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2000 +0.26
      '2006-06-01':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 2005 +0.10
      '2010-06-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2005 +0.10; 2 key votes +0.12
      '2011-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2010 +0.13; 2 key votes +0.12
      '2012-06-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2010 +0.13; 2 key votes +0.12
      '2016-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2015 +0.11; 3 key votes +0.08
      '2020-01-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 2015 +0.11; Uzbekistan joins the Organization of Turkic States +0.10
    dependence:
      '1992-05-15':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.52 % +0.05
      '2001-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 1994 6.52 % +0.05
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.55 % +0.03
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.73 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.73 % +0.05
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 6.96 % +0.06
  UZB-CHN:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '2001-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2000 +0.05
      '2006-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2005 +0.22; SCO +0.05
      '2010-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2005 +0.22; SCO +0.05
      '2011-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2010 +0.20; SCO +0.05
      '2012-06-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2010 +0.20; SCO +0.05
      '2016-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2015 +0.28; SCO +0.05
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.52 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.52 % +0.03
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.26 % +0.01
      '2010-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 9.69 % +0.08
      '2011-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 9.69 % +0.08
      '2012-06-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2011 15.15 % +0.12
      '2016-01-01':
        value: 0.17
        range:
        - 0.07
        - 0.27
        source: trade to 2014 20.88 % +0.17
  UZB-IRN:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '2001-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2000 -0.09
      '2006-06-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2005 +0.06
      '2010-06-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2005 +0.06
      '2011-01-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 2010 -0.03
      '2012-06-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 2010 -0.03
      '2016-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2015 +0.07
      '2020-01-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2015 +0.07; 5 key votes +0.05
  UZB-USA:
    affinity:
      '1992-05-15':
        value: 0.0
        range:
        - -0.15
        - 0.15
        source: nothing known between them
      '1999-04-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: partnership until Andijan, declaration of 2002 +0.20
      '2001-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2000 -0.14; partnership until Andijan, declaration of 2002 +0.20
      '2006-06-01':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 2005 -0.30
      '2010-06-01':
        value: -0.42
        range:
        - -0.57
        - -0.28
        source: UN 2005 -0.30; 2 key votes -0.12
      '2011-01-01':
        value: -0.41
        range:
        - -0.56
        - -0.26
        source: UN 2010 -0.28; 2 key votes -0.12
      '2012-06-01':
        value: -0.41
        range:
        - -0.56
        - -0.26
        source: UN 2010 -0.28; 2 key votes -0.12
      '2016-01-01':
        value: -0.37
        range:
        - -0.52
        - -0.22
        source: UN 2015 -0.28; 3 key votes -0.08
      '2020-01-01':
        value: -0.38
        range:
        - -0.53
        - -0.23
        source: UN 2015 -0.28; 5 key votes -0.10
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.43 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.43 % +0.03
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.83 % +0.04
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.06 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 3.06 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.16 % +0.01
  AZE-GEO:
    affinity:
      '1992-05-15':
        value: 0.1
        range:
        - -0.05
        - 0.25
        source: UN 1993 +0.10
      '1999-04-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.10; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04
      '2001-01-01':
        value: 0.24
        range:
        - 0.09
        - 0.39
        source: UN 2000 +0.13; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04
      '2006-06-01':
        value: 0.16
        range:
        - 0.01
        - 0.31
        source: UN 2005 +0.05; CIS +0.05; GUAM +0.10; 1 militarised disputes -0.04
      '2010-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2005 +0.05; GUAM +0.10; 2 key votes +0.25
      '2011-01-01':
        value: 0.43
        range:
        - 0.28
        - 0.58
        source: UN 2010 +0.08; GUAM +0.10; 2 key votes +0.25
      '2012-06-01':
        value: 0.43
        range:
        - 0.28
        - 0.58
        source: UN 2010 +0.08; GUAM +0.10; 2 key votes +0.25
      '2016-01-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 2015 -0.03; GUAM +0.10; 3 key votes +0.25
      '2020-01-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2015 -0.03; GUAM +0.10; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.57 % +0.03
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.26 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.84 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.84 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.77 % +0.01
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.12 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 1994 14.9 % +0.12
      '2001-01-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 1994 14.9 % +0.12
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 6.44 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.81 % +0.05
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 7.19 % +0.06
  AZE-TKM:
    affinity:
      '1992-05-15':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 1993 +0.28
      '1999-04-01':
        value: 0.23
        range:
        - -0.02
        - 0.48
        source: UN 1993 +0.28; CIS +0.05; dispute over Caspian field -0.10
      '2001-01-01':
        value: 0.24
        range:
        - -0.01
        - 0.49
        source: UN 2000 +0.29; CIS +0.05; dispute over Caspian field -0.10
      '2006-06-01':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 2005 +0.09; CIS +0.05; dispute over Caspian field -0.10
      '2010-06-01':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 2005 +0.09; CIS +0.05; dispute over Caspian field -0.10
      '2011-01-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2010 +0.18; CIS +0.05; dispute over Caspian field -0.10
      '2012-06-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2010 +0.18; CIS +0.05; dispute over Caspian field -0.10
      '2016-01-01':
        value: 0.22
        range:
        - -0.03
        - 0.47
        source: UN 2015 +0.27; CIS +0.05; dispute over Caspian field -0.10
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.4 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.4 % +0.04
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.34 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.61 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.61 % +0.02
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
    dependence_back:
      '1992-05-15':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.51 % +0.07
      '2001-01-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 1994 8.51 % +0.07
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.38 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.4 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.4 % +0.03
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  AZE-UKR:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.29
      '1999-04-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 1993 +0.29; CIS +0.05; GUAM +0.10
      '2001-01-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2000 +0.22; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2005 +0.13; CIS +0.05; GUAM +0.10
      '2010-06-01':
        value: 0.53
        range:
        - 0.38
        - 0.68
        source: UN 2005 +0.13; CIS +0.05; GUAM +0.10; 2 key votes +0.25
      '2011-01-01':
        value: 0.48
        range:
        - 0.33
        - 0.63
        source: UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.25
      '2012-06-01':
        value: 0.48
        range:
        - 0.33
        - 0.63
        source: UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.25
      '2016-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2015 -0.05; CIS +0.05; GUAM +0.10; 3 key votes +0.25
      '2020-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2015 -0.05; GUAM +0.10; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.59 % +0.09
      '2001-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.59 % +0.09
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.43 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.75 % +0.02
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 3.61 % +0.03
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 1.58 % +0.01
  AZE-MDA:
    affinity:
      '1992-05-15':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 1993 +0.11
      '1999-04-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 1993 +0.11; CIS +0.05; GUAM +0.10
      '2001-01-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2000 +0.12; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2005 +0.10; CIS +0.05; GUAM +0.10
      '2010-06-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2005 +0.10; CIS +0.05; GUAM +0.10; 2 key votes +0.12
      '2011-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.12
      '2012-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2010 +0.08; CIS +0.05; GUAM +0.10; 2 key votes +0.12
      '2016-01-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2015 -0.04; CIS +0.05; GUAM +0.10; 3 key votes +0.17
      '2020-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2015 -0.04; CIS +0.05; GUAM +0.10; 5 key votes +0.15
  AZE-AFG:
    affinity:
      '1992-05-15':
        value: 0.09
        range:
        - -0.16
        - 0.34
        source: UN 1993 +0.09
      '1999-04-01':
        value: 0.09
        range:
        - -0.16
        - 0.34
        source: UN 1993 +0.09
      '2001-01-01':
        value: 0.16
        range:
        - -0.09
        - 0.41
        source: UN 2000 +0.16
      '2006-06-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2005 +0.18
      '2010-06-01':
        value: 0.31
        range:
        - 0.06
        - 0.56
        source: UN 2005 +0.18; 2 key votes +0.12
      '2011-01-01':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 2010 +0.17; 2 key votes +0.12
      '2012-06-01':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 2010 +0.17; 2 key votes +0.12
      '2016-01-01':
        value: 0.38
        range:
        - 0.13
        - 0.63
        source: UN 2015 +0.29; 3 key votes +0.08
      '2020-01-01':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 2015 +0.29; 5 key votes +0.05
    dependence_back:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.71 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.71 % +0.01
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2011-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.9 % +0.01
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.35 % +0.02
  AZE-TUR:
    affinity:
      '1992-05-15':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 1993 +0.19
      '1999-04-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 1993 +0.19; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25
      '2001-01-01':
        value: 0.42
        range:
        - 0.27
        - 0.57
        source: UN 2000 +0.17; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25
      '2006-06-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 2005 +0.12; treaty of friendship and mutual help of 1994 (ATOP lists it as defence) +0.25
      '2010-06-01':
        value: 0.6
        range:
        - 0.45
        - 0.75
        source: UN 2005 +0.12; Organization of Turkic States +0.10; treaty of friendship and mutual help of 1994 (ATOP lists
          it as defence) +0.25; 2 key votes +0.12
      '2011-01-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: UN 2010 +0.16; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States
          +0.10; 2 key votes +0.12
      '2012-06-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: UN 2010 +0.16; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States
          +0.10; 2 key votes +0.12
      '2016-01-01':
        value: 0.49
        range:
        - 0.34
        - 0.64
        source: UN 2015 +0.02; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States
          +0.10; 3 key votes +0.17
      '2020-01-01':
        value: 0.57
        range:
        - 0.42
        - 0.72
        source: UN 2015 +0.02; alliance with Turkey (strategic treaty 2010, Shusha 2021) +0.20; Organization of Turkic States
          +0.10; advisers, monitoring centre in AZE +0.10; 5 key votes +0.15
    dependence:
      '1992-05-15':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.99 % +0.06
      '2001-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.99 % +0.06
      '2006-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2001 8.66 % +0.07
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.81 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.81 % +0.05
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 5.14 % +0.04
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 5.3 % +0.04
      '2020-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2014 5.3 % +0.04; garrison +0.05
  AZE-CHN:
    affinity:
      '1992-05-15':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 1993 -0.03
      '1999-04-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 1993 -0.03
      '2001-01-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2000 +0.14
      '2006-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.19
      '2010-06-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2005 +0.19
      '2011-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 +0.17
      '2012-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 +0.17
      '2016-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2015 +0.19
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.18 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.19 % +0.02
  AZE-IRN:
    affinity:
      '1992-05-15':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 1993 -0.03
      '1999-04-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 1993 -0.03
      '2001-01-01':
        value: -0.09
        range:
        - -0.24
        - 0.06
        source: UN 2000 +0.01; dispute over Zangezur, Caspian -0.10
      '2006-06-01':
        value: -0.18
        range:
        - -0.33
        - -0.03
        source: UN 2005 +0.04; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12
      '2010-06-01':
        value: -0.31
        range:
        - -0.46
        - -0.16
        source: UN 2005 +0.04; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12
      '2011-01-01':
        value: -0.41
        range:
        - -0.56
        - -0.26
        source: UN 2010 -0.07; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12
      '2012-06-01':
        value: -0.41
        range:
        - -0.56
        - -0.26
        source: UN 2010 -0.07; 2 key votes -0.12; dispute over Zangezur, Caspian -0.10; 3 militarised disputes -0.12
      '2016-01-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2015 +0.16; 3 key votes -0.08; dispute over Zangezur, Caspian -0.10; 1 militarised disputes -0.04
      '2020-01-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 2015 +0.16; 5 key votes -0.05; dispute over Zangezur, Caspian -0.10; 1 militarised disputes -0.04
    dependence:
      '1992-05-15':
        value: 0.15
        range:
        - 0.05
        - 0.25
        source: trade to 1994 18.76 % +0.15
      '2001-01-01':
        value: 0.15
        range:
        - 0.05
        - 0.25
        source: trade to 1994 18.76 % +0.15
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 3.07 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.43 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.85 % +0.01
  AZE-USA:
    affinity:
      '1992-05-15':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 1993 -0.25
      '1999-04-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 1993 -0.25; oil contracts and the visit of 1997 +0.15
      '2001-01-01':
        value: -0.08
        range:
        - -0.23
        - 0.07
        source: UN 2000 -0.23; oil contracts and the visit of 1997 +0.15
      '2006-06-01':
        value: -0.15
        range:
        - -0.3
        - 0.0
        source: UN 2005 -0.30; oil contracts and the visit of 1997 +0.15
      '2010-06-01':
        value: -0.15
        range:
        - -0.3
        - 0.0
        source: UN 2005 -0.30; oil contracts and the visit of 1997 +0.15
      '2011-01-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 2010 -0.25; oil contracts and the visit of 1997 +0.15
      '2012-06-01':
        value: -0.1
        range:
        - -0.25
        - 0.05
        source: UN 2010 -0.25; oil contracts and the visit of 1997 +0.15
      '2016-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2015 -0.30; oil contracts and the visit of 1997 +0.15; 3 key votes +0.08
      '2020-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2015 -0.30; oil contracts and the visit of 1997 +0.15; 5 key votes +0.10
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.88 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.88 % +0.01
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.96 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.56 % +0.04
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 8.08 % +0.06
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.74 % +0.04
  GEO-TKM:
    affinity:
      '1992-05-15':
        value: 0.12
        range:
        - -0.13
        - 0.37
        source: UN 1993 +0.12
      '1999-04-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 1993 +0.12; CIS +0.05
      '2001-01-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2000 +0.14; CIS +0.05
      '2006-06-01':
        value: -0.11
        range:
        - -0.36
        - 0.14
        source: UN 2005 -0.16; CIS +0.05
      '2010-06-01':
        value: -0.16
        range:
        - -0.41
        - 0.09
        source: UN 2005 -0.16
      '2011-01-01':
        value: -0.04
        range:
        - -0.29
        - 0.21
        source: UN 2010 -0.04
      '2012-06-01':
        value: -0.04
        range:
        - -0.29
        - 0.21
        source: UN 2010 -0.04
      '2016-01-01':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: UN 2015 -0.05
    dependence:
      '1992-05-15':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 1994 22.82 % +0.18
      '2001-01-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 1994 22.82 % +0.18
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.28 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.3 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.3 % +0.03
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.95 % +0.01
      '2016-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
    dependence_back:
      '1992-05-15':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.97 % +0.06
      '2001-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 1994 7.97 % +0.06
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.82 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.34 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.34 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 0.66 % +0.01
      '2016-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  GEO-UKR:
    affinity:
      '1992-05-15':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 1993 +0.11
      '1999-04-01':
        value: 0.36
        range:
        - 0.21
        - 0.51
        source: UN 1993 +0.11; CIS +0.05; GUAM +0.10; neutrality pact +0.10
      '2001-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2000 +0.20; CIS +0.05; GUAM +0.10; neutrality pact +0.10
      '2006-06-01':
        value: 0.47
        range:
        - 0.32
        - 0.62
        source: UN 2005 +0.22; CIS +0.05; GUAM +0.10; neutrality pact +0.10
      '2010-06-01':
        value: 0.67
        range:
        - 0.52
        - 0.82
        source: UN 2005 +0.22; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25
      '2011-01-01':
        value: 0.74
        range:
        - 0.59
        - 0.89
        source: UN 2010 +0.29; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25
      '2012-06-01':
        value: 0.74
        range:
        - 0.59
        - 0.89
        source: UN 2010 +0.29; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.25
      '2016-01-01':
        value: 0.72
        range:
        - 0.57
        - 0.87
        source: UN 2015 +0.27; GUAM +0.10; neutrality pact +0.10; 3 key votes +0.25
      '2020-01-01':
        value: 0.62
        range:
        - 0.47
        - 0.77
        source: UN 2015 +0.27; GUAM +0.10; 5 key votes +0.25
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.55 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.55 % +0.04
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 4.26 % +0.03
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.87 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.87 % +0.05
      '2012-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2011 8.88 % +0.07
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 7.12 % +0.06
  GEO-MDA:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.29
      '1999-04-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 1993 +0.29; CIS +0.05; GUAM +0.10
      '2001-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2000 +0.30; CIS +0.05; GUAM +0.10
      '2006-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2005 +0.25; CIS +0.05; GUAM +0.10
      '2010-06-01':
        value: 0.48
        range:
        - 0.33
        - 0.63
        source: UN 2005 +0.25; GUAM +0.10; 2 key votes +0.12
      '2011-01-01':
        value: 0.52
        range:
        - 0.37
        - 0.67
        source: UN 2010 +0.30; GUAM +0.10; 2 key votes +0.12
      '2012-06-01':
        value: 0.52
        range:
        - 0.37
        - 0.67
        source: UN 2010 +0.30; GUAM +0.10; 2 key votes +0.12
      '2016-01-01':
        value: 0.56
        range:
        - 0.41
        - 0.71
        source: UN 2015 +0.29; GUAM +0.10; 3 key votes +0.17
      '2020-01-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: UN 2015 +0.29; GUAM +0.10; 5 key votes +0.20
  GEO-AFG:
    affinity:
      '1992-05-15':
        value: -0.11
        range:
        - -0.36
        - 0.14
        source: UN 1993 -0.11
      '1999-04-01':
        value: -0.11
        range:
        - -0.36
        - 0.14
        source: UN 1993 -0.11
      '2001-01-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 2000 -0.01
      '2006-06-01':
        value: -0.07
        range:
        - -0.32
        - 0.18
        source: UN 2005 -0.07
      '2010-06-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2005 -0.07; 2 key votes +0.12
      '2011-01-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2010 -0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2010 -0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2015 -0.03; 3 key votes +0.08
      '2020-01-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 2015 -0.03; 5 key votes +0.05
  GEO-TUR:
    affinity:
      '1992-05-15':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.21
      '1999-04-01':
        value: 0.21
        range:
        - 0.06
        - 0.36
        source: UN 1993 +0.21
      '2001-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2000 +0.26
      '2006-06-01':
        value: 0.23
        range:
        - 0.08
        - 0.38
        source: UN 2005 +0.23
      '2010-06-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2005 +0.23; 2 key votes +0.12
      '2011-01-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2010 +0.21; 2 key votes +0.12
      '2012-06-01':
        value: 0.33
        range:
        - 0.18
        - 0.48
        source: UN 2010 +0.21; 2 key votes +0.12
      '2016-01-01':
        value: 0.42
        range:
        - 0.27
        - 0.57
        source: UN 2015 +0.25; 3 key votes +0.17
      '2020-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2015 +0.25; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.7 % +0.09
      '2001-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.7 % +0.09
      '2006-06-01':
        value: 0.15
        range:
        - 0.05
        - 0.25
        source: trade to 2001 19.28 % +0.15
      '2010-06-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2006 16.34 % +0.13
  GEO-CHN:
    affinity:
      '1992-05-15':
        value: -0.24
        range:
        - -0.39
        - -0.09
        source: UN 1993 -0.24
      '1999-04-01':
        value: -0.24
        range:
        - -0.39
        - -0.09
        source: UN 1993 -0.24
      '2001-01-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 2000 -0.03
      '2006-06-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2005 -0.06
      '2012-06-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 2010 -0.06
      '2016-01-01':
        value: 0.08
        range:
        - -0.07
        - 0.23
        source: UN 2015 +0.08
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.78 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 0.78 % +0.01
      '2006-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2010-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.71 % +0.01
      '2011-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2006 1.71 % +0.01
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 5.28 % +0.04
      '2016-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2014 6.79 % +0.05
  GEO-IRN:
    affinity:
      '1992-05-15':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 1993 -0.23
      '1999-04-01':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 1993 -0.23
      '2001-01-01':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 2000 -0.16
      '2006-06-01':
        value: -0.21
        range:
        - -0.36
        - -0.06
        source: UN 2005 -0.21
      '2010-06-01':
        value: -0.34
        range:
        - -0.49
        - -0.19
        source: UN 2005 -0.21; 2 key votes -0.12
      '2011-01-01':
        value: -0.42
        range:
        - -0.57
        - -0.27
        source: UN 2010 -0.29; 2 key votes -0.12
      '2012-06-01':
        value: -0.42
        range:
        - -0.57
        - -0.27
        source: UN 2010 -0.29; 2 key votes -0.12
      '2016-01-01':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 2015 -0.17; 3 key votes -0.08
      '2020-01-01':
        value: -0.27
        range:
        - -0.42
        - -0.12
        source: UN 2015 -0.17; 5 key votes -0.10
  GEO-USA:
    affinity:
      '1992-05-15':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 -0.04
      '1999-04-01':
        value: 0.11
        range:
        - -0.04
        - 0.26
        source: UN 1993 -0.04; aid, training, charter of 2009 +0.15
      '2001-01-01':
        value: 0.09
        range:
        - -0.06
        - 0.24
        source: UN 2000 -0.06; aid, training, charter of 2009 +0.15
      '2006-06-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2005 -0.08; aid, training, charter of 2009 +0.15
      '2010-06-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2005 -0.08; aid, training, charter of 2009 +0.15
      '2011-01-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2010 -0.03; aid, training, charter of 2009 +0.15
      '2012-06-01':
        value: 0.12
        range:
        - -0.03
        - 0.27
        source: UN 2010 -0.03; aid, training, charter of 2009 +0.15
      '2016-01-01':
        value: 0.19
        range:
        - 0.04
        - 0.34
        source: UN 2015 -0.04; aid, training, charter of 2009 +0.15; 3 key votes +0.08
      '2020-01-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2015 -0.04; aid, training, charter of 2009 +0.15; 5 key votes +0.15
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.21 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.21 % +0.03
      '2006-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2001 7.88 % +0.06
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.65 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 6.65 % +0.05
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 5.42 % +0.04
  TKM-UKR:
    affinity:
      '1992-05-15':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 1993 +0.29; CIS +0.05
      '1999-04-01':
        value: 0.34
        range:
        - 0.09
        - 0.59
        source: UN 1993 +0.29; CIS +0.05
      '2001-01-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2000 +0.23; CIS +0.05
      '2006-06-01':
        value: -0.03
        range:
        - -0.28
        - 0.22
        source: UN 2005 -0.08; CIS +0.05
      '2010-06-01':
        value: -0.03
        range:
        - -0.28
        - 0.22
        source: UN 2005 -0.08; CIS +0.05
      '2011-01-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 2010 -0.03; CIS +0.05
      '2012-06-01':
        value: 0.02
        range:
        - -0.23
        - 0.27
        source: UN 2010 -0.03; CIS +0.05
      '2016-01-01':
        value: -0.03
        range:
        - -0.28
        - 0.22
        source: UN 2015 -0.08; CIS +0.05
      '2020-01-01':
        value: -0.08
        range:
        - -0.33
        - 0.17
        source: UN 2015 -0.08
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.29
        range:
        - 0.19
        - 0.39
        source: trade to 2001 36.23 % +0.29
      '2010-06-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: trade to 2006 39.54 % +0.32
      '2011-01-01':
        value: 0.32
        range:
        - 0.22
        - 0.42
        source: trade to 2006 39.54 % +0.32
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 6.09 % +0.05
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.67 % +0.02
    dependence_back:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2001 4.43 % +0.04
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.99 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.99 % +0.03
      '2012-06-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
  TKM-MDA:
    affinity:
      '1992-05-15':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 1993 +0.13; CIS +0.05
      '2001-01-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2000 +0.13; CIS +0.05
      '2006-06-01':
        value: -0.07
        range:
        - -0.32
        - 0.18
        source: UN 2005 -0.12; CIS +0.05
      '2010-06-01':
        value: -0.07
        range:
        - -0.32
        - 0.18
        source: UN 2005 -0.12; CIS +0.05
      '2011-01-01':
        value: 0.01
        range:
        - -0.24
        - 0.26
        source: UN 2010 -0.04; CIS +0.05
      '2012-06-01':
        value: 0.01
        range:
        - -0.24
        - 0.26
        source: UN 2010 -0.04; CIS +0.05
      '2016-01-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 2015 -0.06; CIS +0.05
  TKM-AFG:
    affinity:
      '1992-05-15':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 1993 +0.07
      '1999-04-01':
        value: 0.03
        range:
        - -0.22
        - 0.28
        source: UN 1993 +0.07; 1 militarised disputes -0.04
      '2001-01-01':
        value: 0.11
        range:
        - -0.14
        - 0.36
        source: UN 2000 +0.15; 1 militarised disputes -0.04
      '2006-06-01':
        value: 0.2
        range:
        - -0.05
        - 0.45
        source: UN 2005 +0.20
      '2010-06-01':
        value: 0.2
        range:
        - -0.05
        - 0.45
        source: UN 2005 +0.20
      '2011-01-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2010 +0.29
      '2012-06-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2010 +0.29
      '2016-01-01':
        value: 0.24
        range:
        - -0.01
        - 0.49
        source: UN 2015 +0.28; 1 militarised disputes -0.04
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.1 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 1.99 % +0.02
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.41 % +0.02
      '2016-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2014 1.72 % +0.01
    dependence_back:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 5.8 % +0.05
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.62 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.62 % +0.04
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.94 % +0.02
      '2016-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2014 4.31 % +0.03
  TKM-TUR:
    affinity:
      '1992-05-15':
        value: 0.21
        range:
        - -0.04
        - 0.46
        source: UN 1993 +0.21
      '1999-04-01':
        value: 0.21
        range:
        - -0.04
        - 0.46
        source: UN 1993 +0.21
      '2001-01-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2000 +0.18
      '2006-06-01':
        value: -0.09
        range:
        - -0.34
        - 0.16
        source: UN 2005 -0.09
      '2010-06-01':
        value: -0.09
        range:
        - -0.34
        - 0.16
        source: UN 2005 -0.09
      '2011-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2010 +0.05
      '2012-06-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2010 +0.05
      '2016-01-01':
        value: 0.0
        range:
        - -0.25
        - 0.25
        source: nothing known between them
    dependence:
      '1992-05-15':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.05 % +0.09
      '2001-01-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 1994 11.05 % +0.09
      '2006-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2001 8.85 % +0.07
      '2010-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.76 % +0.05
      '2011-01-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2006 5.76 % +0.05
      '2012-06-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2011 15.02 % +0.12
      '2016-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2014 11.98 % +0.10
  TKM-CHN:
    affinity:
      '1992-05-15':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: UN 1993 -0.05
      '1999-04-01':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: UN 1993 -0.05
      '2001-01-01':
        value: 0.13
        range:
        - -0.12
        - 0.38
        source: UN 2000 +0.13
      '2006-06-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2005 +0.19
      '2010-06-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2005 +0.19
      '2011-01-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2010 +0.28
      '2012-06-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2010 +0.28
      '2016-01-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 2015 +0.17
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.93 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 1.92 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 1.92 % +0.02
      '2012-06-01':
        value: 0.2
        range:
        - 0.1
        - 0.3
        source: trade to 2011 24.52 % +0.20
      '2016-01-01':
        value: 0.38
        range:
        - 0.28
        - 0.48
        source: trade to 2014 46.95 % +0.38
  TKM-IRN:
    affinity:
      '1992-05-15':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: UN 1993 -0.05
      '1999-04-01':
        value: -0.05
        range:
        - -0.3
        - 0.2
        source: UN 1993 -0.05
      '2001-01-01':
        value: 0.0
        range:
        - -0.25
        - 0.25
        source: nothing known between them
      '2006-06-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2005 +0.25
      '2010-06-01':
        value: 0.25
        range:
        - 0.0
        - 0.5
        source: UN 2005 +0.25
      '2011-01-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2010 +0.05
      '2012-06-01':
        value: 0.05
        range:
        - -0.2
        - 0.3
        source: UN 2010 +0.05
      '2016-01-01':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 2015 +0.18
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.24 % +0.04
      '2012-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2011 4.42 % +0.04
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 2.62 % +0.02
  TKM-USA:
    affinity:
      '1992-05-15':
        value: -0.23
        range:
        - -0.48
        - 0.02
        source: UN 1993 -0.23
      '1999-04-01':
        value: -0.23
        range:
        - -0.48
        - 0.02
        source: UN 1993 -0.23
      '2001-01-01':
        value: -0.22
        range:
        - -0.47
        - 0.03
        source: UN 2000 -0.22
      '2006-06-01':
        value: -0.3
        range:
        - -0.55
        - -0.05
        source: UN 2005 -0.30
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.3 % +0.03
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 4.12 % +0.03
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.88 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.88 % +0.04
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.16 % +0.01
  UKR-MDA:
    affinity:
      '1992-05-15':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 1993 +0.12; CIS +0.05; neutrality pact +0.10
      '1999-04-01':
        value: 0.37
        range:
        - 0.22
        - 0.52
        source: UN 1993 +0.12; CIS +0.05; GUAM +0.10; neutrality pact +0.10
      '2001-01-01':
        value: 0.45
        range:
        - 0.3
        - 0.6
        source: UN 2000 +0.20; CIS +0.05; GUAM +0.10; neutrality pact +0.10
      '2006-06-01':
        value: 0.47
        range:
        - 0.32
        - 0.62
        source: UN 2005 +0.26; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 1 militarised disputes -0.04
      '2010-06-01':
        value: 0.56
        range:
        - 0.41
        - 0.71
        source: UN 2005 +0.26; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08
      '2011-01-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: UN 2010 +0.29; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08
      '2012-06-01':
        value: 0.59
        range:
        - 0.44
        - 0.74
        source: UN 2010 +0.29; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 2 key votes +0.12; 2 militarised disputes -0.08
      '2016-01-01':
        value: 0.66
        range:
        - 0.51
        - 0.81
        source: UN 2015 +0.28; CIS +0.05; GUAM +0.10; neutrality pact +0.10; 3 key votes +0.17; 1 militarised disputes -0.04
      '2020-01-01':
        value: 0.58
        range:
        - 0.43
        - 0.73
        source: UN 2015 +0.28; GUAM +0.10; 5 key votes +0.20
    dependence_back:
      '1992-05-15':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 1994 15.3 % +0.12
      '2001-01-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 1994 15.3 % +0.12
      '2006-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2001 9.95 % +0.08
      '2010-06-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2006 15.55 % +0.12
      '2011-01-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2006 15.55 % +0.12
      '2012-06-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2011 10.81 % +0.09
      '2016-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2014 9.54 % +0.08
  UKR-AFG:
    affinity:
      '1992-05-15':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 1993 +0.08
      '2001-01-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2000 +0.08
      '2006-06-01':
        value: 0.01
        range:
        - -0.24
        - 0.26
        source: UN 2005 +0.01
      '2010-06-01':
        value: 0.14
        range:
        - -0.11
        - 0.39
        source: UN 2005 +0.01; 2 key votes +0.12
      '2011-01-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2010 -0.04; 2 key votes +0.12
      '2012-06-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2010 -0.04; 2 key votes +0.12
      '2016-01-01':
        value: 0.03
        range:
        - -0.22
        - 0.28
        source: UN 2015 -0.06; 3 key votes +0.08
      '2020-01-01':
        value: -0.01
        range:
        - -0.26
        - 0.24
        source: UN 2015 -0.06; 5 key votes +0.05
  UKR-TUR:
    affinity:
      '1992-05-15':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 1993 +0.20
      '1999-04-01':
        value: 0.2
        range:
        - 0.05
        - 0.35
        source: UN 1993 +0.20
      '2001-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2000 +0.25
      '2006-06-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 2005 +0.29
      '2010-06-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 2005 +0.29; 2 key votes +0.12
      '2011-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.22; 2 key votes +0.12
      '2012-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.22; 2 key votes +0.12
      '2016-01-01':
        value: 0.39
        range:
        - 0.24
        - 0.54
        source: UN 2015 +0.22; 3 key votes +0.17
      '2020-01-01':
        value: 0.42
        range:
        - 0.27
        - 0.57
        source: UN 2015 +0.22; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 3.35 % +0.03
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.5 % +0.03
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.54 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.54 % +0.04
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 4.21 % +0.03
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.39 % +0.04
  UKR-CHN:
    affinity:
      '1992-05-15':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 -0.04
      '1999-04-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 -0.04
      '2001-01-01':
        value: 0.06
        range:
        - -0.09
        - 0.21
        source: UN 2000 +0.06
      '2006-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2010-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2005 +0.03
      '2011-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2012-06-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2016-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2015 +0.05
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.83 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.83 % +0.04
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.33 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.29 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.29 % +0.03
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 6.11 % +0.05
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 7.49 % +0.06
  UKR-IRN:
    affinity:
      '1992-05-15':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 -0.04
      '1999-04-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 1993 -0.04
      '2001-01-01':
        value: -0.07
        range:
        - -0.22
        - 0.08
        source: UN 2000 -0.07
      '2006-06-01':
        value: -0.13
        range:
        - -0.28
        - 0.02
        source: UN 2005 -0.13
      '2010-06-01':
        value: -0.26
        range:
        - -0.41
        - -0.11
        source: UN 2005 -0.13; 2 key votes -0.12
      '2011-01-01':
        value: -0.4
        range:
        - -0.55
        - -0.26
        source: UN 2010 -0.28; 2 key votes -0.12
      '2012-06-01':
        value: -0.4
        range:
        - -0.55
        - -0.26
        source: UN 2010 -0.28; 2 key votes -0.12
      '2016-01-01':
        value: -0.28
        range:
        - -0.43
        - -0.13
        source: UN 2015 -0.19; 3 key votes -0.08
      '2020-01-01':
        value: -0.29
        range:
        - -0.44
        - -0.14
        source: UN 2015 -0.19; 5 key votes -0.10
  UKR-USA:
    affinity:
      '1992-05-15':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 1993 -0.23
      '1999-04-01':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 1993 -0.23
      '2001-01-01':
        value: -0.15
        range:
        - -0.3
        - -0.0
        source: UN 2000 -0.15
      '2006-06-01':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 2005 -0.16
      '2010-06-01':
        value: -0.16
        range:
        - -0.31
        - -0.01
        source: UN 2005 -0.16
      '2011-01-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 -0.04
      '2012-06-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2010 -0.04
      '2016-01-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 2015 -0.02; aid after 2014 +0.15; 3 key votes +0.08
      '2020-01-01':
        value: 0.28
        range:
        - 0.13
        - 0.43
        source: UN 2015 -0.02; aid after 2014 +0.15; 5 key votes +0.15
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.51 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 4.51 % +0.04
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 4.18 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.78 % +0.02
  MDA-AFG:
    affinity:
      '1992-05-15':
        value: -0.1
        range:
        - -0.35
        - 0.15
        source: UN 1993 -0.10
      '1999-04-01':
        value: -0.1
        range:
        - -0.35
        - 0.15
        source: UN 1993 -0.10
      '2001-01-01':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 2000 -0.02
      '2006-06-01':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 2005 -0.02
      '2010-06-01':
        value: 0.1
        range:
        - -0.15
        - 0.35
        source: UN 2005 -0.02; 2 key votes +0.12
      '2011-01-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2010 -0.05; 2 key votes +0.12
      '2012-06-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2010 -0.05; 2 key votes +0.12
      '2016-01-01':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 2015 -0.04; 3 key votes +0.08
      '2020-01-01':
        value: 0.01
        range:
        - -0.24
        - 0.26
        source: UN 2015 -0.04; 5 key votes +0.05
  MDA-TUR:
    affinity:
      '1992-05-15':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.22
      '1999-04-01':
        value: 0.22
        range:
        - 0.07
        - 0.37
        source: UN 1993 +0.22
      '2001-01-01':
        value: 0.25
        range:
        - 0.1
        - 0.4
        source: UN 2000 +0.25
      '2006-06-01':
        value: 0.27
        range:
        - 0.12
        - 0.42
        source: UN 2005 +0.27
      '2010-06-01':
        value: 0.4
        range:
        - 0.25
        - 0.55
        source: UN 2005 +0.27; 2 key votes +0.12
      '2011-01-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.21; 2 key votes +0.12
      '2012-06-01':
        value: 0.34
        range:
        - 0.19
        - 0.49
        source: UN 2010 +0.21; 2 key votes +0.12
      '2016-01-01':
        value: 0.41
        range:
        - 0.26
        - 0.56
        source: UN 2015 +0.24; 3 key votes +0.17
      '2020-01-01':
        value: 0.44
        range:
        - 0.29
        - 0.59
        source: UN 2015 +0.24; 5 key votes +0.20
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.76 % +0.01
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.6 % +0.01
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.33 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.33 % +0.03
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 6.81 % +0.05
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 6.99 % +0.06
  MDA-CHN:
    affinity:
      '1992-05-15':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '1999-04-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '2001-01-01':
        value: -0.04
        range:
        - -0.19
        - 0.11
        source: UN 2000 -0.04
      '2006-06-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2005 -0.01
      '2010-06-01':
        value: -0.01
        range:
        - -0.16
        - 0.14
        source: UN 2005 -0.01
      '2011-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2012-06-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2010 -0.05
      '2016-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2015 +0.07
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 0.67 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.12 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.12 % +0.02
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 5.71 % +0.05
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 4.48 % +0.04
  MDA-IRN:
    affinity:
      '1992-05-15':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '1999-04-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.22
      '2001-01-01':
        value: -0.17
        range:
        - -0.32
        - -0.02
        source: UN 2000 -0.17
      '2010-06-01':
        value: -0.17
        range:
        - -0.32
        - -0.02
        source: UN 2005 -0.17
      '2011-01-01':
        value: -0.29
        range:
        - -0.44
        - -0.14
        source: UN 2010 -0.29
      '2012-06-01':
        value: -0.29
        range:
        - -0.44
        - -0.14
        source: UN 2010 -0.29
      '2016-01-01':
        value: -0.18
        range:
        - -0.33
        - -0.03
        source: UN 2015 -0.18
      '2020-01-01':
        value: -0.23
        range:
        - -0.38
        - -0.08
        source: UN 2015 -0.18; 5 key votes -0.05
  MDA-USA:
    affinity:
      '1992-05-15':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 1993 -0.06
      '1999-04-01':
        value: -0.06
        range:
        - -0.21
        - 0.09
        source: UN 1993 -0.06
      '2001-01-01':
        value: -0.05
        range:
        - -0.2
        - 0.1
        source: UN 2000 -0.05
      '2006-06-01':
        value: -0.12
        range:
        - -0.27
        - 0.03
        source: UN 2005 -0.12
      '2010-06-01':
        value: -0.25
        range:
        - -0.4
        - -0.1
        source: UN 2005 -0.12; 2 key votes -0.12
      '2011-01-01':
        value: -0.15
        range:
        - -0.3
        - -0.0
        source: UN 2010 -0.03; 2 key votes -0.12
      '2012-06-01':
        value: -0.15
        range:
        - -0.3
        - -0.0
        source: UN 2010 -0.03; 2 key votes -0.12
      '2016-01-01':
        value: -0.03
        range:
        - -0.18
        - 0.12
        source: UN 2015 -0.03
      '2020-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2015 -0.03; 5 key votes +0.10
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 1.95 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 1.95 % +0.02
      '2006-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2001 8.55 % +0.07
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.29 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.29 % +0.02
      '2012-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2011 1.3 % +0.01
  AFG-TUR:
    affinity:
      '1992-05-15':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 1993 -0.02
      '1999-04-01':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 1993 -0.02
      '2001-01-01':
        value: 0.03
        range:
        - -0.22
        - 0.28
        source: UN 2000 +0.03
      '2006-06-01':
        value: -0.04
        range:
        - -0.29
        - 0.21
        source: 1 militarised disputes -0.04
      '2010-06-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: 2 key votes +0.12; 1 militarised disputes -0.04
      '2011-01-01':
        value: 0.12
        range:
        - -0.13
        - 0.37
        source: UN 2010 +0.04; 2 key votes +0.12; 1 militarised disputes -0.04
      '2012-06-01':
        value: 0.16
        range:
        - -0.09
        - 0.41
        source: UN 2010 +0.04; 2 key votes +0.12
      '2016-01-01':
        value: 0.1
        range:
        - -0.15
        - 0.35
        source: UN 2015 +0.02; 3 key votes +0.08
      '2020-01-01':
        value: 0.07
        range:
        - -0.18
        - 0.32
        source: UN 2015 +0.02; 5 key votes +0.05
    dependence:
      '1992-05-15':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2001-01-01':
        value: 0.0
        range:
        - 0.0
        - 0.1
        source: nothing known between them
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.22 % +0.01
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 3.46 % +0.03
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 3.13 % +0.03
      '2016-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2014 3.1 % +0.02
  AFG-CHN:
    affinity:
      '1992-05-15':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 1993 +0.17
      '1999-04-01':
        value: 0.17
        range:
        - -0.08
        - 0.42
        source: UN 1993 +0.17
      '2001-01-01':
        value: 0.28
        range:
        - 0.03
        - 0.53
        source: UN 2000 +0.28
      '2006-06-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2005 +0.29
      '2010-06-01':
        value: 0.29
        range:
        - 0.04
        - 0.54
        source: UN 2005 +0.29
      '2011-01-01':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 2010 +0.30
      '2012-06-01':
        value: 0.3
        range:
        - 0.05
        - 0.55
        source: UN 2010 +0.30
      '2016-01-01':
        value: 0.19
        range:
        - -0.06
        - 0.44
        source: UN 2015 +0.19
    dependence:
      '1992-05-15':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.55 % +0.04
      '2001-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 1994 5.55 % +0.04
      '2006-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2001 3.97 % +0.03
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.53 % +0.02
      '2012-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2011 2.59 % +0.02
      '2016-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2014 5.29 % +0.04
  AFG-IRN:
    affinity:
      '1992-05-15':
        value: 0.18
        range:
        - -0.07
        - 0.43
        source: UN 1993 +0.18
      '1999-04-01':
        value: -0.35
        range:
        - -0.6
        - -0.1
        source: UN 1993 +0.18; rivalry -0.45; 2 militarised disputes -0.08
      '2001-01-01':
        value: -0.42
        range:
        - -0.67
        - -0.17
        source: UN 2000 +0.15; rivalry -0.45; 3 militarised disputes -0.12
      '2006-06-01':
        value: 0.08
        range:
        - -0.17
        - 0.33
        source: UN 2005 +0.16; 2 militarised disputes -0.08
      '2010-06-01':
        value: 0.04
        range:
        - -0.21
        - 0.29
        source: UN 2005 +0.16; 3 militarised disputes -0.12
      '2011-01-01':
        value: -0.1
        range:
        - -0.35
        - 0.15
        source: UN 2010 +0.06; 4 militarised disputes -0.16
      '2012-06-01':
        value: -0.14
        range:
        - -0.39
        - 0.11
        source: UN 2010 +0.06; 5 militarised disputes -0.20
      '2016-01-01':
        value: -0.16
        range:
        - -0.41
        - 0.09
        source: UN 2015 +0.16; 9 militarised disputes -0.32
      '2020-01-01':
        value: -0.08
        range:
        - -0.33
        - 0.17
        source: UN 2015 +0.16; 6 militarised disputes -0.24
  AFG-USA:
    affinity:
      '1992-05-15':
        value: -0.3
        range:
        - -0.55
        - -0.05
        source: UN 1993 -0.30
      '1999-04-01':
        value: -0.34
        range:
        - -0.59
        - -0.09
        source: UN 1993 -0.30; 1 militarised disputes -0.04
      '2001-01-01':
        value: -0.34
        range:
        - -0.59
        - -0.09
        source: UN 2000 -0.30; 1 militarised disputes -0.04
      '2006-06-01':
        value: -0.18
        range:
        - -0.43
        - 0.07
        source: UN 2005 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 militarised disputes -0.08;
          war -0.20
      '2010-06-01':
        value: -0.27
        range:
        - -0.52
        - -0.02
        source: UN 2005 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12; 1 militarised
          disputes -0.04; war -0.20
      '2011-01-01':
        value: -0.27
        range:
        - -0.52
        - -0.02
        source: UN 2010 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12; 1 militarised
          disputes -0.04; war -0.20
      '2012-06-01':
        value: -0.02
        range:
        - -0.28
        - 0.23
        source: UN 2010 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 2 key votes -0.12
      '2016-01-01':
        value: -0.02
        range:
        - -0.27
        - 0.23
        source: UN 2015 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 3 key votes -0.08; 1 militarised
          disputes -0.04
      '2020-01-01':
        value: 0.01
        range:
        - -0.24
        - 0.26
        source: UN 2015 -0.30; the Republic's patron +0.30; international forces in AFG +0.10; 5 key votes -0.05; 1 militarised
          disputes -0.04
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.58 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.58 % +0.01
      '2006-06-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2001 2.8 % +0.02; garrison +0.05
      '2010-06-01':
        value: 0.14
        range:
        - 0.04
        - 0.24
        source: trade to 2006 11.34 % +0.09; garrison +0.05
      '2011-01-01':
        value: 0.14
        range:
        - 0.04
        - 0.24
        source: trade to 2006 11.34 % +0.09; garrison +0.05
      '2012-06-01':
        value: 0.27
        range:
        - 0.17
        - 0.37
        source: trade to 2011 27.16 % +0.22; garrison +0.05
      '2016-01-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2014 9.65 % +0.08; garrison +0.05
  TUR-CHN:
    affinity:
      '1992-05-15':
        value: -0.14
        range:
        - -0.29
        - 0.01
        source: UN 1993 -0.14
      '1999-04-01':
        value: -0.14
        range:
        - -0.29
        - 0.01
        source: UN 1993 -0.14
      '2001-01-01':
        value: 0.01
        range:
        - -0.14
        - 0.16
        source: UN 2000 +0.01
      '2006-06-01':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 2005 +0.02
      '2010-06-01':
        value: 0.02
        range:
        - -0.13
        - 0.17
        source: UN 2005 +0.02
      '2011-01-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2010 +0.03
      '2012-06-01':
        value: 0.03
        range:
        - -0.12
        - 0.18
        source: UN 2010 +0.03
      '2016-01-01':
        value: 0.13
        range:
        - -0.02
        - 0.28
        source: UN 2015 +0.13
    dependence:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.43 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.43 % +0.01
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 1.99 % +0.02
      '2010-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.15 % +0.03
      '2011-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2006 4.15 % +0.03
      '2012-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2011 6.58 % +0.05
      '2016-01-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2014 7.25 % +0.06
  TUR-IRN:
    affinity:
      '1992-05-15':
        value: -0.14
        range:
        - -0.29
        - 0.01
        source: UN 1993 -0.14
      '1999-04-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 1993 -0.14; 2 militarised disputes -0.08
      '2001-01-01':
        value: -0.24
        range:
        - -0.39
        - -0.09
        source: UN 2000 -0.12; 3 militarised disputes -0.12
      '2006-06-01':
        value: -0.34
        range:
        - -0.49
        - -0.19
        source: UN 2005 -0.14; 5 militarised disputes -0.20
      '2010-06-01':
        value: -0.22
        range:
        - -0.37
        - -0.07
        source: UN 2005 -0.14; 2 militarised disputes -0.08
      '2011-01-01':
        value: -0.28
        range:
        - -0.43
        - -0.13
        source: UN 2010 -0.20; 2 militarised disputes -0.08
      '2012-06-01':
        value: -0.69
        range:
        - -0.84
        - -0.54
        source: UN 2010 -0.20; rivalry -0.45; 1 militarised disputes -0.04
      '2016-01-01':
        value: -0.65
        range:
        - -0.8
        - -0.5
        source: UN 2015 -0.12; rivalry -0.45; 2 militarised disputes -0.08
      '2020-01-01':
        value: -0.7
        range:
        - -0.85
        - -0.55
        source: UN 2015 -0.12; 5 key votes -0.05; rivalry -0.45; 2 militarised disputes -0.08
    dependence:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.58 % +0.02
      '2001-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.58 % +0.02
      '2006-06-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 2001 1.38 % +0.01
      '2010-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.34 % +0.02
      '2011-01-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2006 2.34 % +0.02
      '2012-06-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 2011 4.07 % +0.03
    dependence_back:
      '1992-05-15':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 1994 2.88 % +0.02
      '2006-06-01':
        value: 0.02
        range:
        - 0.0
        - 0.12
        source: trade to 2001 2.82 % +0.02
      '2010-06-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.95 % +0.04
      '2011-01-01':
        value: 0.04
        range:
        - 0.0
        - 0.14
        source: trade to 2006 4.95 % +0.04
      '2012-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2011 7.62 % +0.06
      '2016-01-01':
        value: 0.07
        range:
        - 0.0
        - 0.17
        source: trade to 2014 9.17 % +0.07
  TUR-USA:
    affinity:
      '1992-05-15':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 -0.13; NATO +0.35; Incirlik in TUR +0.10
      '1999-04-01':
        value: 0.32
        range:
        - 0.17
        - 0.47
        source: UN 1993 -0.13; NATO +0.35; Incirlik in TUR +0.10
      '2001-01-01':
        value: 0.35
        range:
        - 0.2
        - 0.5
        source: UN 2000 -0.10; NATO +0.35; Incirlik in TUR +0.10
      '2006-06-01':
        value: 0.26
        range:
        - 0.11
        - 0.41
        source: UN 2005 -0.15; NATO +0.35; Incirlik in TUR +0.10; 1 militarised disputes -0.04
      '2010-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 -0.15; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04
      '2011-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 -0.12; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04
      '2012-06-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2010 -0.12; NATO +0.35; Incirlik in TUR +0.10; 2 key votes -0.12; 1 militarised disputes -0.04
      '2016-01-01':
        value: 0.36
        range:
        - 0.21
        - 0.51
        source: UN 2015 -0.09; NATO +0.35; Incirlik in TUR +0.10
      '2020-01-01':
        value: 0.46
        range:
        - 0.31
        - 0.61
        source: UN 2015 -0.09; NATO +0.35; Incirlik in TUR +0.10; 5 key votes +0.10
    dependence:
      '1992-05-15':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 1994 10.21 % +0.08; garrison +0.05
      '2001-01-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 1994 10.21 % +0.08; garrison +0.05
      '2006-06-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2001 8.96 % +0.07; garrison +0.05
      '2010-06-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 5.76 % +0.05; garrison +0.05
      '2011-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 5.76 % +0.05; garrison +0.05
      '2012-06-01':
        value: 0.09
        range:
        - 0.0
        - 0.19
        source: trade to 2011 5.49 % +0.04; garrison +0.05
  CHN-IRN:
    affinity:
      '1992-05-15':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.29
      '1999-04-01':
        value: 0.29
        range:
        - 0.14
        - 0.44
        source: UN 1993 +0.29
      '2001-01-01':
        value: 0.17
        range:
        - 0.02
        - 0.32
        source: UN 2000 +0.17
      '2006-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 +0.14
      '2010-06-01':
        value: 0.14
        range:
        - -0.01
        - 0.29
        source: UN 2005 +0.14
      '2011-01-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2010 +0.07
      '2012-06-01':
        value: 0.07
        range:
        - -0.08
        - 0.22
        source: UN 2010 +0.07
      '2016-01-01':
        value: 0.05
        range:
        - -0.1
        - 0.2
        source: UN 2015 +0.05
    dependence_back:
      '1992-05-15':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.4 % +0.01
      '2001-01-01':
        value: 0.01
        range:
        - 0.0
        - 0.11
        source: trade to 1994 1.4 % +0.01
      '2006-06-01':
        value: 0.05
        range:
        - 0.0
        - 0.15
        source: trade to 2001 6.53 % +0.05
      '2010-06-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 10.5 % +0.08
      '2011-01-01':
        value: 0.08
        range:
        - 0.0
        - 0.18
        source: trade to 2006 10.5 % +0.08
      '2012-06-01':
        value: 0.14
        range:
        - 0.04
        - 0.24
        source: trade to 2011 18.11 % +0.14
      '2016-01-01':
        value: 0.22
        range:
        - 0.12
        - 0.32
        source: trade to 2014 27.24 % +0.22
  CHN-USA:
    affinity:
      '1992-05-15':
        value: -0.3
        range:
        - -0.45
        - -0.15
        source: UN 1993 -0.30
      '1999-04-01':
        value: -0.9
        range:
        - -0.9
        - -0.75
        source: UN 1993 -0.30; rivalry -0.45; dispute over Taiwan, trade -0.30; 2 militarised disputes -0.08
    dependence:
      '1992-05-15':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: trade to 1994 23.25 % +0.19
      '2001-01-01':
        value: 0.19
        range:
        - 0.09
        - 0.29
        source: trade to 1994 23.25 % +0.19
      '2006-06-01':
        value: 0.18
        range:
        - 0.08
        - 0.28
        source: trade to 2001 22.87 % +0.18
      '2010-06-01':
        value: 0.16
        range:
        - 0.06
        - 0.26
        source: trade to 2006 19.74 % +0.16
      '2011-01-01':
        value: 0.16
        range:
        - 0.06
        - 0.26
        source: trade to 2006 19.74 % +0.16
      '2012-06-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2011 15.68 % +0.13
      '2016-01-01':
        value: 0.12
        range:
        - 0.02
        - 0.22
        source: trade to 2014 15.3 % +0.12
    dependence_back:
      '1992-05-15':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.11 % +0.03
      '2001-01-01':
        value: 0.03
        range:
        - 0.0
        - 0.13
        source: trade to 1994 4.11 % +0.03
      '2006-06-01':
        value: 0.06
        range:
        - 0.0
        - 0.16
        source: trade to 2001 7.65 % +0.06
      '2010-06-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.53 % +0.10
      '2011-01-01':
        value: 0.1
        range:
        - 0.0
        - 0.2
        source: trade to 2006 12.53 % +0.10
      '2012-06-01':
        value: 0.13
        range:
        - 0.03
        - 0.23
        source: trade to 2011 15.71 % +0.13
  IRN-USA:
    affinity:
      value: -0.9
      range:
      - -0.9
      - -0.75
      source: UN 1993 -0.30; rivalry -0.45; dispute over nuclear file, sanctions -0.30
  RUS-SRB:
    affinity:
      value: 0.35
      range:
      - 0.15
      - 0.55
      source: 'judgement: strategic partnership of 2013, votes in the UN apart'
    dependence_back:
      value: 0.15
      range:
      - 0.05
      - 0.25
      source: 'judgement: gas'
  SRB-USA:
    affinity:
      value: -0.1
      range:
      - -0.35
      - 0.15
      source: 'judgement: 1999 and since'
  BLR-SRB:
    affinity:
      value: 0.25
      range:
      - 0.05
      - 0.45
      source: judgement
  USA-GBR:
    affinity: 0.6
    source: 'background: NATO, American bases, votes in the UN'
  USA-FRA:
    affinity: 0.45
    source: 'background: NATO, votes in the UN'
  USA-DEU:
    affinity: 0.5
    source: 'background: NATO, American bases, votes in the UN'
  GBR-FRA:
    affinity: 0.7
    source: 'background: NATO, votes in the UN'
  GBR-DEU:
    affinity: 0.7
    source: 'background: NATO, a British garrison, votes in the UN'
  FRA-DEU:
    affinity: 0.8
    source: 'background: NATO, the treaty of 1963, votes in the UN'
  TUR-GBR:
    affinity: 0.45
    source: 'background: NATO, votes in the UN'
  TUR-FRA:
    affinity: 0.45
    source: 'background: NATO, votes in the UN'
  TUR-DEU:
    affinity: 0.55
    source: 'background: NATO, votes in the UN'
  RUS-GBR:
    affinity:
      '2012-06-01': 0.0
      '2016-01-01': -0.3
    source: 'background: votes in the UN, militarised disputes after 2014'
  RUS-FRA:
    affinity:
      '2012-06-01': 0.0
      '2016-01-01': -0.2
    source: 'background: votes in the UN'
  RUS-DEU:
    affinity:
      '2012-06-01': 0.1
      '2016-01-01': -0.1
    dependence_back: 0.07
    source: 'background: votes in the UN; a third of its gas, 3 % of its trade'
  UKR-GBR:
    affinity:
      '2012-06-01': 0.15
      '2016-01-01': 0.35
    source: 'background: votes in the UN'
  UKR-FRA:
    affinity:
      '2012-06-01': 0.15
      '2016-01-01': 0.3
    source: 'background: votes in the UN'
  UKR-DEU:
    affinity:
      '2012-06-01': 0.25
      '2016-01-01': 0.4
    source: 'background: votes in the UN'
  GEO-GBR:
    affinity: 0.1
    source: 'judgement: as coded for the United States'
  GEO-FRA:
    affinity: 0.1
    source: 'judgement: as coded for the United States'
  GEO-DEU:
    affinity: 0.1
    source: 'judgement: as coded for the United States'
disputes:
  karabakh:
    between:
    - AZE
    - ARM
    over: Nagorno-Karabakh and the border
    since: '1988-01-01'
    severity: 4.33
    delimited: false
    tension: 0.75
    first_initiates: true
    source: 'states.yaml disputes; dyads.yaml: 7 disputes with force begun 1992 to 2014; judgement: Azerbaijan is the side
      that wants the line moved; the common border was never delimited'
    rivals: true
    treaty_territory: false
  armenia-turkey:
    between:
    - TUR
    - ARM
    over: closed border
    since: '1993-04-01'
    severity: 2.16
    delimited: true
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 3 disputes with force begun 1992 to 2014'
  abkhazia-ossetia:
    between:
    - RUS
    - GEO
    over:
      en: Abkhazia and South Ossetia
      ru: Абхазия и Южная Осетия
    since: '1992-01-01'
    severity: 4.33
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 7 disputes with force begun 1992 to 2014'
  transnistria:
    between:
    - RUS
    - MDA
    over: troops in Transnistria
    since: '1992-01-01'
    severity: 1.08
    delimited: true
    tension: 0.3
    first_initiates: true
    source: 'states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014; judgement: Moldova has not sought
      it by force since 1992'
  crimea-donbas:
    between:
    - RUS
    - UKR
    over: Crimea (2014), Donbas, four regions (2022)
    since: '2014-02-01'
    severity: 3.24
    delimited: true
    tension: 0.4
    source: 'states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014'
  belarus-ukraine:
    between:
    - BLR
    - UKR
    over: Russian use of its land
    since: '2022-02-24'
    severity: 0.54
    delimited: true
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
  vorukh:
    between:
    - KGZ
    - TJK
    over: undemarcated border, Vorukh, water
    since: '1991-01-01'
    until: '2025-03-13'
    severity: 1.62
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 2 disputes with force begun 1992 to 2014'
  fergana-kyrgyz-uzbek:
    between:
    - KGZ
    - UZB
    over: Fergana border, Kempir-Abad
    since: '1991-01-01'
    until: '2023-01-31'
    severity: 2.7
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 4 disputes with force begun 1992 to 2014'
  fergana-tajik-uzbek:
    between:
    - TJK
    - UZB
    over: mines, Rogun dam
    since: '1998-01-01'
    until: '2018-12-31'
    severity: 3.24
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 5 disputes with force begun 1992 to 2014'
  afghan-border:
    between:
    - AFG
    - TJK
    over: Taliban rule, refugees
    since: '1996-01-01'
    severity: 1.62
    delimited: true
    tension: 0.3
    first_initiates: true
    source: 'states.yaml disputes; dyads.yaml: 2 disputes with force begun 1992 to 2014; judgement: the danger crosses from
      the south'
  zangezur-iran:
    between:
    - AZE
    - IRN
    over: Zangezur, Caspian
    since: '2001-01-01'
    severity: 1.08
    delimited: true
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 1 disputes with force begun 1992 to 2014'
  caspian-field:
    between:
    - AZE
    - TKM
    over: Caspian field
    since: '1994-01-01'
    until: '2021-12-31'
    severity: 0.54
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
  uzbek-turkmen-border:
    between:
    - UZB
    - TKM
    over: border
    since: '1992-01-01'
    until: '2004-12-31'
    severity: 0.54
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
  kazakh-chinese-border:
    between:
    - KAZ
    - CHN
    over: border settled
    since: '1992-01-01'
    until: '1999-12-31'
    severity: 0.54
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
  kyrgyz-chinese-border:
    between:
    - KGZ
    - CHN
    over: border
    since: '1991-01-01'
    until: '2009-12-31'
    severity: 0.54
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
  pamir-border:
    between:
    - TJK
    - CHN
    over: Pamir border
    since: '1991-01-01'
    until: '2011-12-31'
    severity: 0.54
    delimited: false
    tension: 0.3
    source: 'states.yaml disputes; dyads.yaml: 0 disputes with force begun 1992 to 2014'
organisations:
  CSTO:
    name:
      en: Collective Security Treaty Organization
      ru: Организация Договора о коллективной безопасности
    short:
      '1992':
        en: the Collective Security Treaty
        ru: Договор о коллективной безопасности
      '2002-10-07':
        en: the CSTO
        ru: ОДКБ
    treaty:
      en: the Collective Security Treaty
      ru: Договор о коллективной безопасности
    kind: alliance
    headquarters:
      en: Moscow
      ru: Москва
    rapid_force: KSOR
    leading: RUS
    next_renewal: '1999-04-20'
    secretary: RUS
    credibility: 0.45
    cohesion: 0.45
    interoperability: 0.55
    air_defence: 0.3
    members:
      RUS:
        status: outside
        dues_share: 0.5
        weight: 5.0
      ARM:
        status: outside
        dues_share: 0.1
        weight: 1.0
      BLR:
        status: outside
        dues_share: 0.1
        weight: 1.0
      KAZ:
        status: outside
        dues_share: 0.1
        weight: 1.0
      KGZ:
        status: outside
        dues_share: 0.1
        weight: 1.0
      TJK:
        status: outside
        dues_share: 0.1
        weight: 1.0
      UZB:
        status: outside
      AZE:
        status: outside
      GEO:
        status: outside
    charter:
      articles:
        peace: Treaty 1
        other_alliances: Treaty 1
        consultation: Treaty 2
        attack: Treaty 4
        abroad: Treaty 6
        term: Treaty 11
        ratification: Treaty 11
        exit:
          '1992': Treaty 11
          '2003-09-18': Charter 19
        accession:
          '1992': Treaty 10
          '2003-09-18': Charter 19
        votes:
          '1992': Treaty 3
          '2003-09-18': Charter 12
        amendment:
          '1992': Treaty 9
          '2003-09-18': Charter 27
        foreign_base: Charter 7
        ladder:
          '1992': Treaty 4
          '2003-09-18': Charter 7
        session: Charter 13
        chair: Charter 13
        secretary: Charter 17
        suspension: Charter 20
        breach: Charter 20
        friends: Charter 21
        budget: Charter 24
        arrears: Charter 25
        consent:
          '1992': Treaty 6
          '2007-10-06': Peacekeeping Agreement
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
        revolt:
        - consultation
        - statement
        - aid
        terror:
        - consultation
        - statement
        - aid
        - force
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
        abroad:
          may:
          - peacekeepers
          needs:
          - consent
          - mandate
        otherwise: aid
      contestable:
      - border
      - revolt
      - terror
      needs: request
      arbiter: UN
      evidence: 0.5
      votes:
        default: consensus
        procedure: majority
        recognition:
          binds: willing
      organs:
        chair:
          months: 12
        secretary:
          months: 276
          may:
          - statement
      open_to: everyone
      may_freeze: false
      term:
        years: 5
        renewed_by: signature
      exit_months: 6
      ratification:
        months: 10
        needed: 12
      days: 14
      mandate_days: 180
      session_month: 5
      leader_pays: 0.6
    source: record/charter.yaml; record/states.yaml; record/decisions.yaml
  CIS:
    name:
      en: Commonwealth of Independent States
      ru: Содружество Независимых Государств
    short:
      en: the Commonwealth
      ru: СНГ
    kind: union
    leading: RUS
    in_force: '1991-12-21'
    credibility: 0.35
    cohesion: 0.35
    interoperability: 0.55
    members:
      RUS: {}
      ARM: {}
      BLR: {}
      KAZ: {}
      KGZ: {}
      TJK: {}
      UZB: {}
      MDA: {}
      TKM:
        status: partner
      UKR:
        status: observer
    charter:
      articles:
        votes:
          '1993-01-22': CIS Charter 23
        accession:
          '1993-01-22': CIS Charter 7
        exit:
          '1993-01-22': CIS Charter 9
        consultation:
          '1993-01-22': CIS Charter 12
        attack:
          '1993-01-22': CIS Charter 12
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - aid
      - peacekeepers
      - suspension
      - expulsion
      in_case_of:
        attack: peacekeepers
        border: aid
        quarrel: mission
        revolt:
        - consultation
        - statement
        - aid
        - peacekeepers
        abroad:
          may:
          - peacekeepers
          needs:
          - consent
          - mandate
        breach:
        - suspension
        - expulsion
        otherwise: aid
      contestable:
      - border
      needs: request
      arbiter: UN
      evidence: 0
      votes:
        use_of_force:
          quorum: 0.3
          binds: willing
        aid:
          quorum: 0.3
          binds: willing
        statement:
          quorum: 0.3
        accession:
          quorum: 0.3
      open_to: everyone
      organs:
        secretary:
          months: 36
          may:
          - statement
      friends:
        observer: mission
        partner: aid
      exit_months: 6
      arrears_years: 2
      days: 30
      mandate_days: 5170
      session_month: 10
      leader_pays: 0.7
    source: 'background: CIS agreement on peacekeeping groups, Kyiv, 20 March 1992; record/decisions.yaml'
  NATO:
    name:
      en: North Atlantic Treaty Organization
      ru: Организация Североатлантического договора
    short:
      en: NATO
      ru: НАТО
    treaty:
      en: the North Atlantic Treaty
      ru: Североатлантический договор
    kind: alliance
    leading: USA
    in_force: '1949-08-24'
    credibility: 0.85
    cohesion: 0.75
    interoperability: 0.8
    air_defence: 0.8
    habits:
      appeal: 2.8
      help: 2.5
    members:
      USA:
        dues_share: 0.22
      TUR:
        dues_share: 0.05
      GBR:
        dues_share: 0.12
      FRA:
        dues_share: 0.11
      DEU:
        dues_share: 0.16
    charter:
      articles:
        consultation: North Atlantic Treaty 4
        attack: North Atlantic Treaty 5
        other_alliances: North Atlantic Treaty 8
        votes: North Atlantic Treaty 9
        accession: North Atlantic Treaty 10
        exit: North Atlantic Treaty 13
      other_alliances: not_against_members
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - aid
      - defence
      - suspension
      - expulsion
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        revolt:
        - consultation
        - statement
        - aid
        breach:
        - suspension
        - expulsion
        otherwise: aid
      contestable:
      - border
      - terror
      needs: request
      evidence: 0.5
      votes:
        accession: unanimity
        use_of_force:
          binds: willing
      organs:
        secretary:
          months: 48
          may:
          - statement
      open_to: everyone
      friends:
        observer: mission
        partner: aid
      exit_months: 12
      ratification:
        months: 18
      arrears_years: 0
      days: 2
    source: 'record/states.yaml blocs; background. Only five members are modelled. The habits are the differences between
      the scenario `nato` and this one: its calibrated appeal_habit (0.6 against -2.2) and its assumed vote_habit (3 against
      0.5)'
  EU:
    name:
      en: European Union
      ru: Европейский союз
    short:
      en: the European Union
      ru: Европейский союз
    kind: bloc
    in_force: '1993-11-01'
    appears: '1993-11-01'
    credibility: 0.6
    cohesion: 0.65
    charter:
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - aid
      - suspension
      - expulsion
      in_case_of:
        quarrel: mission
        revolt:
        - consultation
        - statement
        - aid
        breach:
        - suspension
        - expulsion
        otherwise: aid
      needs: request
      votes:
        accession: unanimity
      open_to: everyone
      friends:
        observer: mission
        partner: aid
      exit_months: 6
      ratification:
        months: 24
      arrears_years: 2
    source: 'record/states.yaml blocs. Its members are not modelled: it is there as what its partners turn to'
  UN:
    name:
      en: United Nations
      ru: Организация Объединённых Наций
    short:
      en: the Security Council
      ru: Совет Безопасности ООН
    kind: arbiter
    in_force: '1945-10-24'
    credibility: 0.5
    cohesion: 0.4
    members:
      RUS: {}
      ARM: {}
      BLR: {}
      KAZ: {}
      KGZ: {}
      TJK: {}
      UZB: {}
      AZE: {}
      GEO: {}
      TKM: {}
      UKR: {}
      MDA: {}
      AFG: {}
      TUR: {}
      CHN: {}
      IRN: {}
      USA: {}
      SRB: {}
      GBR: {}
      FRA: {}
      DEU: {}
    charter:
      articles:
        votes: UN Charter 27
        accession: UN Charter 4
        suspension: UN Charter 5
        breach: UN Charter 5
        attack: UN Charter 39
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - suspension
      - expulsion
      in_case_of:
        revolt: statement
        breach:
        - suspension
        - expulsion
        otherwise: mission
      needs: request
      organs:
        council:
          name: Security Council
          seats: 7
          always: great_powers
          months: 24
      votes:
        default:
          rule: 3/5
          by: council
          veto: great_powers
      open_to: everyone
      friends:
        observer: mission
      exit_months: 6
      arrears_years: 2
      days: 7
    source: 'record/states.yaml blocs; background: the seats of 1992'
  SCO:
    name:
      en: Shanghai Cooperation Organisation
      ru: Шанхайская организация сотрудничества
    short:
      en: the SCO
      ru: ШОС
    kind: forum
    leading: CHN
    appears: '2001-06-15'
    credibility: 0.3
    cohesion: 0.5
    charter:
      peace: true
      ladder:
      - consultation
      - statement
      - suspension
      - expulsion
      in_case_of:
        breach:
        - suspension
        - expulsion
        otherwise: statement
      needs: request
      votes:
        default: consensus
      open_to: everyone
      friends:
        observer: statement
        partner: statement
      exit_months: 6
      ratification:
        months: 12
        needed: 0
      arrears_years: 2
    source: record/states.yaml
  GUAM:
    name:
      en: GUAM
      ru: ГУАМ
    kind: bloc
    appears: '1997-10-10'
    credibility: 0.2
    cohesion: 0.4
    charter:
      peace: true
      ladder:
      - consultation
      - statement
      - suspension
      - expulsion
      in_case_of:
        breach:
        - suspension
        - expulsion
        otherwise: statement
      needs: request
      votes:
        default: consensus
      open_to: everyone
      friends:
        observer: statement
      exit_months: 6
      ratification:
        months: 0
      arrears_years: 2
    source: record/states.yaml; record/decisions.yaml renewal_1999
  UNION_STATE:
    name:
      en: Union State of Russia and Belarus
      ru: Союзное государство России и Беларуси
    short:
      en: the Union State
      ru: Союзное государство
    kind: union
    leading: RUS
    appears: '1999-12-08'
    credibility: 0.5
    cohesion: 0.55
    interoperability: 0.7
    charter:
      peace: true
      ladder:
      - consultation
      - statement
      - mission
      - aid
      - defence
      - suspension
      - expulsion
      in_case_of:
        attack: defence
        border: aid
        quarrel: mission
        revolt:
        - consultation
        - statement
        - aid
        breach:
        - suspension
        - expulsion
        otherwise: aid
      contestable:
      - border
      - revolt
      needs: request
      evidence: 0.3
      votes:
        default: consensus
      open_to: everyone
      friends:
        observer: mission
      exit_months: 6
      arrears_years: 2
    source: 'record/states.yaml: treaty of 8 December 1999'
parameters:
  ad_hoc_contingent:
    value: 0.0
    source: 'decisions.yaml tajik_civil_war, kazakhstan_2022: only those served who had assigned units'
  session_month_day:
    value: 23
    range:
    - 8
    - 28
    source: 'decisions.yaml: Minsk on 2006-06-23, Yerevan on 2022-11-23, Minsk on 2023-11-23'
  attack_dispute:
    value: 2.9
    source: calibrated on the region's uses of force from 1992 to 2024
  war_dispute:
    value: 0.5
    source: calibrated on the region's wars, beside estrangement
  weight_material_aid:
    value: 0.35
    range:
    - 0.231
    - 0.469
    source: 'judgement, kept 2026-12-25: the record alone says 0.247 to 0.7'
  weight_peacekeepers:
    value: 0.55
    range:
    - 0.413
    - 0.687
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  weight_collective_defence:
    value: 1
    range:
    - 0.785
    - 1.21
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  vote_habit:
    value: 0.5
    range:
    - -0.291
    - 1.29
    source: 'judgement, kept 2026-12-25: the record alone says -1 to 1.88'
  vote_habit_rung:
    value: 1.6
    range:
    - 0.46
    - 2.74
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  vote_solidarity:
    value: 1.6
    range:
    - 0.71
    - 2.49
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  vote_shared_threat:
    value: 1.5
    range:
    - 0.694
    - 2.31
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 3.92'
  vote_ties_to_aggressor:
    value: 3.629
    range:
    - 1.68
    - 5.57
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  vote_cost:
    value: 0.9
    range:
    - 0.244
    - 1.56
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  vote_overstretch:
    value: 3.277
    range:
    - 1.85
    - 4.7
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  vote_legality_unweighed:
    value: 0.3
    range:
    - 0.0825
    - 0.517
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  vote_legality:
    value: 2.5
    range:
    - 1.45
    - 3.55
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  legality_undelimited:
    value: 0.9948
    range:
    - 0.531
    - 1.46
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  vote_abstain_band:
    value: 2.4
    range:
    - 1.83
    - 2.97
    source: 'judgement, kept 2026-12-25: the record alone says 1.05 to 5'
  vote_plainly:
    value: 1.7
    range:
    - 0.842
    - 2.56
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 3.12'
  distance_scale:
    value: 2500
    range:
    - 1100.0
    - 3900.0
    source: 'judgement, kept 2026-12-25: the record alone says 500 to 4.21e+03'
  appeal_habit:
    value: -2.2
    range:
    - -3.34
    - -1.06
    source: 'judgement, kept 2026-12-25: the record alone says -2.34 to 2'
  appeal_need:
    value: 7
    range:
    - 5.23
    - 8.77
    source: 'judgement, kept 2026-12-25: the record alone says 0.36 to 7.86'
  appeal_modesty:
    value: 2
    range:
    - 0.974
    - 3.03
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 3.78'
  appeal_credibility:
    value: 1.5
    range:
    - 0.387
    - 2.61
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  appeal_pride:
    value: 5.5
    range:
    - 3.98
    - 7.02
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 4.32'
  appeal_off_territory:
    value: 4.5
    range:
    - 3
    - 6
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 6.45'
  appeal_between_members:
    value: 2
    range:
    - 1.05
    - 2.95
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 1.92'
  appeal_confession:
    value: 3
    range:
    - 2.24
    - 3.76
    source: 'judgement, kept 2026-12-25: the record alone says 1.6 to 6.48'
  appeal_outside:
    value: 0
    range:
    - 0
    - 0.57
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 2.07'
  appeal_client:
    value: 0
    range:
    - 0
    - 0.63
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 1.29'
  appeal_nonstate:
    value: 0.6
    range:
    - 0.0225
    - 1.18
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 1.34'
  sought_defence_intensity:
    value: 0.55
    range:
    - 0.45
    - 0.65
    source: 'judgement, kept 2026-12-25: the record alone says 0.32 to 0.845'
  sought_force_intensity:
    value: 0.55
    range:
    - 0.485
    - 0.615
    source: 'judgement, kept 2026-12-25: the record alone says 0.403 to 0.642'
  voice_habit:
    value: -0.6
    range:
    - -1.08
    - -0.117
    source: 'judgement, kept 2026-12-25: the record alone says -2 to 0.095'
  voice_intensity:
    value: 1
    range:
    - 0.191
    - 1.81
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 3.54'
  voice_quarrel:
    value: 1
    range:
    - 0.341
    - 1.66
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 2.36'
  voice_home_affair:
    value: 0.4
    range:
    - 0
    - 1.03
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 2.92'
  voice_terror:
    value: 0.5
    range:
    - -0.354
    - 1.35
    source: 'judgement, kept 2026-12-25: the record alone says -1.34 to 3.01'
  voice_ties:
    value: 1
    range:
    - 0.0996
    - 1.9
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  censure_habit:
    value: 0
    range:
    - -0.789
    - 0.789
    source: 'judgement, kept 2026-12-25: the record alone says -3 to 1.72'
  censure_clarity:
    value: 1
    range:
    - 0.15
    - 1.85
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  voice_restraint:
    value: 1
    range:
    - 0.398
    - 1.6
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 1.7'
  aid_enough:
    value: 0.5
    range:
    - 0.311
    - 0.689
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  pay_habit:
    value: -1.5
    range:
    - -2.41
    - -0.587
    source: 'judgement, kept 2026-12-25: the record alone says -5.23 to 0.84'
  pay_threat:
    value: 1
    range:
    - 0.122
    - 1.88
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  withdraw_doubt:
    value: 0.1
    range:
    - 0
    - 0.289
    source: 'judgement, kept 2026-12-25: the record alone says 0 to 0.36'
  renew_habit:
    value: -0.8817
    range:
    - -1.94
    - 0.179
    source: 'calibrated 2026-12-25: the record alone says -3 to 0.92'
  renew_resolve:
    value: 1
    range:
    - 0.506
    - 1.49
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_dependence:
    value: 3.2
    range:
    - 1.34
    - 5.06
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_affinity:
    value: 4.009
    range:
    - 2.26
    - 5.76
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  tie_threat:
    value: 1.5
    range:
    - 0.0416
    - 2.96
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_opinion:
    value: 1.5
    range:
    - 0.0226
    - 2.98
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_base:
    value: 0.8
    range:
    - 0
    - 1.77
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  welcome_affinity:
    value: 0.2
    range:
    - -0.278
    - 0.678
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  even_handed:
    value: 0.3
    range:
    - 0.0562
    - 0.544
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_enemy_within:
    value: 5.379
    range:
    - 2.93
    - 7.83
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  tie_grievance:
    value: 4.5
    range:
    - 2.04
    - 6.96
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_grievance_leading:
    value: 2.5
    range:
    - 0.585
    - 4.42
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_patron:
    value: 3
    range:
    - 1.04
    - 4.96
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  standing_span:
    value: 3
    range:
    - 1.81
    - 4.19
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  tie_size:
    value: 2.601
    range:
    - 1.4
    - 3.81
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  exit_slope:
    value: 1.601
    range:
    - 0.933
    - 2.27
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  freeze_grievance:
    value: 0.4417
    range:
    - 0.296
    - 0.587
    source: 'calibrated 2026-12-25: the record alone says 0.1 to 0.827'
  freeze_rate:
    value: 41.77
    range:
    - 23.1
    - 60.4
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  apply_rate:
    value: 0.02
    range:
    - 0.005
    - 0.0796
    source: 'judgement, kept 2026-12-25: the record alone says 0.005 to 0.314'
  apply_slope:
    value: 1.4
    range:
    - 0.497
    - 2.3
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  apply_threshold:
    value: 2.8
    range:
    - 0.579
    - 5.02
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  invite_threshold:
    value: 1
    range:
    - -0.706
    - 2.71
    source: 'judgement, kept 2026-12-25: the record alone says -2 to 4.2'
  invite_need:
    value: 3.461
    range:
    - 2.08
    - 4.85
    source: 'calibrated 2026-12-25: the record alone cannot tell'
  move_pause_days:
    value: 540
    range:
    - 68
    - 1010.0
    source: 'judgement, kept 2026-12-25: the record alone cannot tell'
  war_stake: 20
  war_wave: 0.7
  patron_price: 0.2
units:
  ksor-98th-division:
    organisation: CSTO
    owner: RUS
    name: 98th Guards airborne division, Ivanovo
    force: force
    personnel: 5500
    since: '2009-06-14'
    readiness: 0.65
    source: 'ksor.yaml: 8,000 for division and brigade; split by background'
  ksor-31st-brigade:
    organisation: CSTO
    owner: RUS
    name: 31st Guards air assault brigade, Ulyanovsk
    force: force
    personnel: 2500
    since: '2009-06-14'
    readiness: 0.65
    source: 'ksor.yaml: background, 2,000 to 2,500'
  ksor-37th-brigade:
    organisation: CSTO
    owner: KAZ
    name: 37th air assault brigade, Taldykorgan
    force: force
    personnel: 2500
    since: '2009-06-14'
    readiness: 0.55
    source: 'ksor.yaml: 4,000 in all; split is a judgement'
  ksor-kazakh-marines:
    organisation: CSTO
    owner: KAZ
    name: marine battalion, with interior and security units
    force: force
    personnel: 1500
    since: '2009-06-14'
    readiness: 0.5
    source: 'ksor.yaml: 4,000 in all; split is a judgement'
  ksor-belarus:
    organisation: CSTO
    owner: BLR
    name: special forces brigade with interior, security and emergency teams
    force: force
    personnel: 2140
    since: '2009-10-20'
    readiness: 0.55
    source: 'ksor.yaml: 2,140; another report says 5,000'
  ksor-armenia:
    organisation: CSTO
    owner: ARM
    name: infantry battalion
    force: force
    personnel: 400
    since: '2009-06-14'
    readiness: 0.55
    source: 'ksor.yaml: a battalion is 300 to 500'
  ksor-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: infantry battalion
    force: force
    personnel: 400
    since: '2009-06-14'
    readiness: 0.45
    source: 'ksor.yaml: a battalion is 300 to 500'
  ksor-tajikistan:
    organisation: CSTO
    owner: TJK
    name: infantry battalion
    force: force
    personnel: 400
    since: '2009-06-14'
    readiness: 0.45
    source: 'ksor.yaml: a battalion is 300 to 500'
  peace-russia:
    organisation: CSTO
    owner: RUS
    name: peacekeeping brigade of the Central Military District
    force: peacekeepers
    personnel: 1900
    since: '2007-10-06'
    readiness: 0.75
    source: judgement within the total of ksor.yaml
  peace-kazakhstan:
    organisation: CSTO
    owner: KAZ
    name: Kazbrig
    force: peacekeepers
    personnel: 600
    since: '2007-10-06'
    readiness: 0.6
    source: judgement within the total of ksor.yaml
  peace-belarus:
    organisation: CSTO
    owner: BLR
    name: peacekeeping company of the 103rd brigade
    force: peacekeepers
    personnel: 300
    since: '2007-10-06'
    readiness: 0.65
    source: 'ksor.yaml: one company in 2022; the rest is a judgement'
  peace-armenia:
    organisation: CSTO
    owner: ARM
    name: peacekeeping brigade
    force: peacekeepers
    personnel: 250
    since: '2007-10-06'
    readiness: 0.6
    source: 'ksor.yaml: 100 in 2022; the rest is a judgement'
  peace-kyrgyzstan:
    organisation: CSTO
    owner: KGZ
    name: peacekeeping company
    force: peacekeepers
    personnel: 200
    since: '2007-10-06'
    readiness: 0.55
    source: 'ksor.yaml: 150 in 2022; the rest is a judgement'
  peace-tajikistan:
    organisation: CSTO
    owner: TJK
    name: peacekeeping battalion
    force: peacekeepers
    personnel: 300
    since: '2007-10-06'
    readiness: 0.55
    source: 'ksor.yaml: about 200 in 2022; the rest is a judgement'
  cis-russia-tajikistan:
    organisation: CIS
    owner: RUS
    name: 201st division as collective peacekeepers
    force: peacekeepers
    personnel: 8000
    since: '1992-05-15'
    until: '2000-09-15'
    readiness: 0.7
    source: 'decisions.yaml: about 8,000 peacekeepers in 1999'
  cis-russia-abkhazia:
    organisation: CIS
    owner: RUS
    name: Russian contingent for Abkhazia
    force: peacekeepers
    personnel: 3000
    since: '1994-06-01'
    until: '2008-10-15'
    readiness: 0.7
    source: 'decisions.yaml: 3,000 (1996), 1,500 (2002)'
  cis-kazakhstan:
    organisation: CIS
    owner: KAZ
    name: battalion on the Tajik border
    force: peacekeepers
    personnel: 500
    since: '1992-05-15'
    until: '2001-02-28'
    readiness: 0.45
    source: 'decisions.yaml: background, a battalion in the first years'
  cis-kyrgyzstan:
    organisation: CIS
    owner: KGZ
    name: battalion on the Tajik border
    force: peacekeepers
    personnel: 300
    since: '1992-05-15'
    until: '1999-01-31'
    readiness: 0.35
    source: 'decisions.yaml: agreed battalion absent by 1999'
  cis-uzbekistan:
    organisation: CIS
    owner: UZB
    name: battalion in Tajikistan
    force: peacekeepers
    personnel: 500
    since: '1992-05-15'
    until: '1998-11-30'
    readiness: 0.45
    source: 'decisions.yaml: agreed battalion absent by 1999'
bases:
  gyumri:
    name:
      en: 102nd base, Gyumri and Yerevan
      ru: 102-я база, Гюмри и Ереван
    host: ARM
    holder: RUS
    since: '1995-03-16'
    personnel: 3500
    combat: 0.5
    source: 'ksor.yaml: 3,083 to 10,000 by source; day by background'
  gyumri-before:
    name:
      en: Russian garrison at Gyumri
      ru: российский гарнизон в Гюмри
    host: ARM
    holder: RUS
    since: '1991-08-01'
    until: '1995-03-16'
    personnel: 3500
    combat: 0.5
    source: 'states.yaml: border guards from 1992; judgement: the division that became the base'
  base-201:
    name:
      en: Russian garrison in Tajikistan
      ru: российский гарнизон в Таджикистане
    host: TJK
    holder: RUS
    since: '1991-08-01'
    personnel: 6000
    combat: 0.7
    source: 'ksor.yaml: 5,500 or 7,000'
  kant:
    name:
      en: Kant air base (999th)
      ru: авиабаза Кант (999-я)
    host: KGZ
    holder: RUS
    since: '2003-10-23'
    personnel: 500
    combat: 0
    source: 'ksor.yaml: 400 or 700'
  baikonur:
    name:
      en: Baikonur and Sary-Shagan ranges
      ru: полигоны Байконур и Сары-Шаган
    host: KAZ
    holder: RUS
    since: '1991-08-01'
    personnel: 1500
    combat: 0
    source: states.yaml (lease of 1994); the strength is a judgement
  hantsavichy:
    name:
      en: Hantsavichy radar and Vileyka station
      ru: радар в Ганцевичах и станция связи в Вилейке
    host: BLR
    holder: RUS
    since: '1995-01-06'
    personnel: 1500
    combat: 0
    source: 'states.yaml: about 1,500; day by background'
  belarus-staging:
    name:
      en: Russian forces staged for the invasion of Ukraine
      ru: российские войска, собранные для вторжения на Украину
    host: BLR
    holder: RUS
    since: '2022-02-10'
    until: '2023-07-31'
    personnel: 30000
    source: states.yaml; decisions.yaml ukraine_2022; strength and days by background
  gabala:
    name:
      en: Gabala radar
      ru: радар в Габале
    host: AZE
    holder: RUS
    since: '1991-08-01'
    until: '2012-12-10'
    personnel: 900
    combat: 0
    source: states.yaml; strength and day by background
  karabakh-peacekeepers:
    name:
      en: Russian peacekeepers in Karabakh, outside the Organization
      ru: российские миротворцы в Карабахе, вне Организации
    host: AZE
    holder: RUS
    since: '2020-11-10'
    until: '2024-06-12'
    personnel: 1960
    source: states.yaml; decisions.yaml karabakh_2020
  georgian-bases:
    name:
      en: bases at Batumi, Akhalkalaki, Vaziani and Gudauta
      ru: базы в Батуми, Ахалкалаки, Вазиани и Гудауте
    host: GEO
    holder: RUS
    since: '1991-08-01'
    until: '2007-11-13'
    personnel: 8000
    combat: 0.5
    source: states.yaml; strength and day by background
  sevastopol:
    name:
      en: Black Sea Fleet at Sevastopol
      ru: Черноморский флот в Севастополе
    host: UKR
    holder: RUS
    piece: UA-CRIMEA
    since: '1991-08-01'
    until: '2014-03-18'
    personnel: 15000
    combat: 0.15
    source: states.yaml; strength by background
  incirlik:
    name:
      en: Incirlik
      ru: Инджирлик
    host: TUR
    holder: USA
    since: '1954-12-01'
    personnel: 1500
    combat: 0
    source: states.yaml; strength by background
  manas:
    name:
      en: Manas air base
      ru: авиабаза Манас
    host: KGZ
    holder: USA
    since: '2001-12-16'
    until: '2014-06-03'
    personnel: 1200
    combat: 0
    source: ksor.yaml; days and strength by background
  k2:
    name:
      en: Karshi-Khanabad air base
      ru: авиабаза Карши-Ханабад
    host: UZB
    holder: USA
    since: '2001-11-01'
    until: '2005-11-21'
    personnel: 1500
    combat: 0
    source: ksor.yaml; days and strength by background
  transit-2021:
    name:
      en: airfield for flights over Afghanistan
      ru: аэродром для полётов над Афганистаном
    host: TJK
    holder: USA
    since: '2024-12-31'
    personnel: 800
    combat: 0
    source: 'background, confidence medium: talks of spring 2021. It never opened: the day is the end of the span'
events:
  renewal_protocol_1999:
    title:
      en: From now on the Collective Security Treaty prolongs itself every five years for those who have renewed it
      ru: Отныне Договор о коллективной безопасности сам продлевается каждые пять лет для тех, кто его продлил
    narrative:
      en: the remaining members made the treaty renew itself every five years
      ru: оставшиеся участники решили, что договор будет сам продлеваться каждые пять лет
    at: '1999-05-15'
    if: present(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          term:
            renewed_by: itself
    source: 'decisions.yaml renewal_1999; charter.yaml Treaty 11 (background, medium: five more years each time)'
    note: Dated after the term has run out, so that the renewal of April 1999 is by signature.
  minsk_memorandum_2000:
    title:
      en: The members agree at Minsk on a procedure for the use of force
      ru: В Минске члены договариваются о порядке применения сил
    narrative:
      en: the members agreed at Minsk on a procedure for the use of force
      ru: участники согласовали в Минске порядок применения силы
    presumes: status(BLR, CSTO) == 'member'
    plain_title:
      en: The members agree on a procedure for the use of force
      ru: Члены договариваются о порядке применения сил
    at: '2000-05-24'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          days: 7
    - shift:
        cohesion: CSTO
        by: 0.03
    source: decisions.yaml minsk_memorandum_2000; the days are a judgement
  crdf_2001:
    title:
      en: Rapid deployment forces are formed for Central Asia
      ru: Создаются силы быстрого развёртывания для Центральной Азии
    narrative:
      en: the allies formed a rapid deployment force for Central Asia
      ru: союзники создали силы быстрого развёртывания для Центральной Азии
    at: '2001-05-25'
    if: in_force(CSTO) and status(KAZ, CSTO) == 'member' and status(KGZ, CSTO) == 'member' and status(TJK, CSTO) == 'member'
    do:
    - shift:
        interoperability: CSTO
        by: 0.04
    - shift:
        credibility: CSTO
        by: 0.02
    source: decisions.yaml crdf_2001; amounts are judgements
    note: 'Not given as a rung of the ladder: the charter has no regional force, and no use before 2009 is recorded. The rapid
      reaction force of 2009 takes its place.'
  csto_created_2002:
    title:
      en: The members of the treaty found the Collective Security Treaty Organization, the CSTO, at Chisinau
      ru: В Кишинёве участники договора учреждают Организацию Договора о коллективной безопасности, ОДКБ
    narrative:
      en: the members met at Chisinau and turned their treaty into a standing body, the Collective Security Treaty Organization
      ru: участники договора учредили в Кишинёве постоянную структуру — Организацию Договора о коллективной безопасности
    at: '2002-10-07'
    if: in_force(CSTO) and fact(alliance)
    do:
    - shift:
        cohesion: CSTO
        by: 0.05
    - shift:
        credibility: CSTO
        by: 0.03
    - amend:
        organisation: CSTO
        set:
          ratification:
            months: 4
    source: decisions.yaml csto_created_2002; amounts are judgements
  charter_in_force_2003:
    title:
      en: The Charter of the CSTO takes effect, with rules on dues, suspension, observers and withdrawal
      ru: Вступает в силу Устав ОДКБ с правилами о взносах, приостановке, наблюдателях и выходе
    narrative:
      en: the CSTO's charter took effect, with rules on dues, suspension and withdrawal
      ru: вступил в силу устав ОДКБ с правилами о взносах, приостановке членства и выходе
    at: '2003-09-18'
    if: fired(csto_created_2002) and in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          in_case_of:
            breach:
            - suspension
            - expulsion
          friends:
            observer: mission
          exit_months: 6
          arrears_years: 2
    source: charter.yaml Articles 19, 20, 21, 25; no text names a number of breaches after which a motion comes by itself
  channel_begins_2003:
    title:
      en: The CSTO begins its operation Channel against the drug trade
      ru: ОДКБ начинает операцию «Канал» против наркоторговли
    in_article: false
    at: '2003-11-01'
    if: in_force(CSTO) and fact(alliance)
    do:
    - set:
        channel: CSTO
        to: 0.5
    source: decisions.yaml channel_2005 (9 tonnes in the year sets the strength); first stage in 2003 is background, confidence
      medium
  procedures_2004:
    title:
      en: 'The CSTO adopts rules of procedure at Astana: urgent requests are considered within three days'
      ru: 'В Астане ОДКБ принимает правила процедуры: срочные просьбы рассматриваются в течение трёх дней'
    in_article: false
    presumes: status(KAZ, CSTO) == 'member'
    plain_title:
      en: 'The CSTO adopts rules of procedure: urgent requests are considered within three days'
      ru: 'ОДКБ принимает правила процедуры: срочные просьбы рассматриваются в течение трёх дней'
    at: '2004-06-18'
    if: fired(charter_in_force_2003) and in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          days: 3
          session_month: 6
    source: 'decisions.yaml procedures_2004; charter.yaml time limit: a request is considered within three days; sessions
      of 2004 to 2009 fell from June to October'
  arms_prices_2004:
    title:
      en: Russia sells arms to its allies at home prices
      ru: Россия продаёт союзникам оружие по внутренним ценам
    narrative:
      en: Russia began to sell arms to its allies at domestic prices
      ru: Россия стала продавать союзникам оружие по внутренним ценам
    at: '2004-06-07'
    if: in_force(CSTO) and member(RUS, CSTO) and fact(alliance) and loyalty(RUS) > -0.5
    do:
    - set:
        arms_discount: CSTO
        to: 0.3
    - pressure:
        kind: price_discount
        from: RUS
        'on': ARM
        strength: 0.15
        days: 365
      if: member(ARM, CSTO)
    - pressure:
        kind: price_discount
        from: RUS
        'on': TJK
        strength: 0.1
        days: 365
      if: member(TJK, CSTO)
    source: 'decisions.yaml arms_prices_2004: a month before 7 July 2004; strengths are judgements'
    note: Armenia and Tajikistan bought nearly all their arms from Russia (dyads.yaml); Belarus and Kazakhstan had no decree
      of their own by December 2004.
  peacekeeping_agreement_2007:
    title:
      en: The CSTO gives itself peacekeepers
      ru: ОДКБ создаёт миротворческие силы
    narrative:
      en: the CSTO created a peacekeeping force
      ru: ОДКБ создала миротворческие силы
    at: '2007-10-06'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          mandate_days: 30
    - force:
        organisation: CSTO
        kind: peacekeepers
    source: 'decisions.yaml peacekeeping_agreement_2007; charter.yaml peacekeeping. A mandate of 30 days is a judgement: ''for
      a limited time'' in January 2022'
  ksor_signed_2009:
    title:
      en: The CSTO founds a rapid reaction force
      ru: ОДКБ создаёт силы оперативного реагирования
    narrative:
      en: the CSTO founded a rapid reaction force
      ru: ОДКБ учредила силы оперативного реагирования
    at: '2009-06-14'
    if: in_force(CSTO) and members(CSTO) >= 5 and member(RUS, CSTO) and active_military(RUS) * (1 - engaged(RUS)) > 550000
      and loyalty(RUS) > -0.5
    do:
    - force:
        organisation: CSTO
        kind: force
        signed_by:
        - ARM
        - KAZ
        - KGZ
        - RUS
        - TJK
        case_by_case:
        - UZB
    - shift:
        interoperability: CSTO
        by: 0.05
    - shift:
        grievance_with:
        - UZB
        - CSTO
        by: 0.1
    source: 'decisions.yaml ksor_decided_2009, ksor_signed_2009: Uzbekistan wanted external threats only, and no use between
      members; amounts are judgements'
    note: Five members signed, and Russia gave an airborne division, a brigade and the airlift. That it needs over half of
      its recorded army free for this is a judgement.
  blr_signs_ksor_2009:
    title:
      en: Belarus joins the rapid reaction force, each use to be decided by its president
      ru: 'Беларусь присоединяется к силам оперативного реагирования: каждое применение решает её президент'
    narrative:
      en: Belarus joined the rapid reaction force, on condition that its president approve each use
      ru: Беларусь присоединилась к силам оперативного реагирования с условием, что каждое их применение одобряет её президент
    at: '2009-10-20'
    if: fired(ksor_signed_2009) and status(BLR, CSTO) == 'member' and in_force(CSTO) and fact(alliance) and loyalty(BLR) >
      -0.5
    do:
    - sign_force:
        organisation: CSTO
        state: BLR
        case_by_case: true
    source: decisions.yaml blr_signs_ksor_2009; ksor.yaml belarus_reservation
  amendments_2010:
    title:
      en: The CSTO may from now on help against threats to stability at home, and with those members alone that agree
      ru: Отныне ОДКБ может помогать и при угрозах стабильности внутри страны, силами только согласных членов
    narrative:
      en: the members amended the charter so that the CSTO could act against unrest at home, and without those that objected
      ru: 'участники изменили устав: ОДКБ получила право помогать при внутренних волнениях и действовать без несогласных'
    at: '2010-12-10'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          in_case_of:
            revolt: force
            terror: force
          needs: request
          votes:
            use_of_force:
              binds: willing
            aid:
              binds: willing
            statement:
              binds: willing
          days: 1
          session_month: 12
    - shift:
        grievance_with:
        - UZB
        - CSTO
        by: 0.1
    source: 'decisions.yaml amendments_2010 (the treaty protocol in force 2012-12-19, applied from the signing on); charter.yaml
      Charter 12 (2010); one day for urgent requests is read from January and September 2022; the Uzbek reserve: it did not
      sign the papers on forces'
  bases_rule_2011:
    title:
      en: Foreign bases on the land of a member need the consent of all members from now on
      ru: Отныне иностранные базы на земле члена ОДКБ требуют согласия всех членов
    narrative:
      en: the allies agreed that none of them would admit a foreign base without the consent of all
      ru: союзники договорились не размещать у себя иностранные базы без общего согласия
    at: '2011-12-20'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          votes:
            foreign_base: unanimity
    source: decisions.yaml bases_rule_2011
  ksor_arms_2013:
    title:
      en: An arms programme of 33 billion rubles for the rapid reaction force begins
      ru: Начинается программа вооружения сил оперативного реагирования на 33 миллиарда рублей
    in_article: false
    at: '2014-01-01'
    if: fired(ksor_signed_2009) and in_force(CSTO) and member(RUS, CSTO) and fact(alliance) and loyalty(RUS) > -0.5
    do:
    - shift:
        interoperability: CSTO
        by: 0.04
    - shift:
        credibility: CSTO
        by: 0.01
    source: 'ksor.yaml history 2013-12-26: to start in 2014; amounts are judgements'
  sessions_from_2017:
    title:
      en: The office of Secretary General of the CSTO goes round the members from now on, for three years each
      ru: Отныне пост генерального секретаря ОДКБ переходит от члена к члену каждые три года
    in_article: false
    at: '2017-01-01'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            secretary:
              months: 36
          session_month: 11
    source: 'decisions.yaml: sessions of November 2018, 2022, 2023 and 2024; charter.yaml secretary_general: rotation by alphabet
      since 2017, three years'
  partner_status_2018:
    title:
      en: The CSTO may have observers and partners of its own from now on
      ru: Отныне у ОДКБ могут быть собственные наблюдатели и партнёры
    in_article: false
    at: '2021-01-19'
    if: in_force(CSTO) and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          friends:
            partner: aid
    source: 'decisions.yaml partner_status_2018: signed 2018-11-08, in force 2021-01-19'
  kaz_status_proposal_2024:
    title:
      en: Kazakhstan proposes to narrow when troops may enter another member
      ru: Казахстан предлагает сузить условия ввода войск к другому члену
    narrative:
      en: Kazakhstan proposed to narrow the grounds on which troops could enter another member
      ru: Казахстан предложил сузить основания для ввода войск на территорию союзника
    at: '2024-10-22'
    if: status(KAZ, CSTO) == 'member' and fact(alliance) and loyalty(KAZ) < 0.5
    do:
    - propose_amendment:
        organisation: CSTO
        by: KAZ
        set:
          mandate_days: 14
    source: decisions.yaml kaz_status_proposal_2024, outcome pending; that it is a shorter mandate is a judgement, since the
      text is not known
  cst_signed_1992:
    title:
      en: The Collective Security Treaty is signed at Tashkent
      ru: В Ташкенте подписан Договор о коллективной безопасности
    at: '1992-05-15'
    do:
    - sign:
        organisation: CSTO
        states:
        - ARM
        - KAZ
        - KGZ
        - RUS
        - TJK
        - UZB
    source: decisions.yaml cst_signed_1992
  aze_invited_1993:
    title:
      en: Moscow presses Azerbaijan to accede to the Collective Security Treaty
      ru: Москва подталкивает Азербайджан к присоединению к Договору о коллективной безопасности
    narrative:
      en: Moscow pressed Azerbaijan to accede to the treaty
      ru: Москва стала добиваться присоединения Азербайджана к договору
    at: '1993-09-21'
    if: not member(AZE, CSTO) and affinity(AZE, RUS) > -0.5 and present(RUS) and loyalty(RUS) > -0.5 and loyalty(AZE) > -0.5
      and not at_war(AZE, RUS) and fact(alliance)
    do:
    - pressure:
        kind: aid
        from: RUS
        'on': AZE
        strength: 0.5
        days: 240
    - invite:
        organisation: CSTO
        state: AZE
    source: 'decisions.yaml aze_accession_1993: acceded 1993-09-24, pressed into it (Jamestown). The reward stands for mediation
      in a war it was losing: judgement'
  geo_invited_1993:
    title:
      en: After the fall of Sukhumi Moscow presses Georgia to accede to the Collective Security Treaty
      ru: После падения Сухуми Москва подталкивает Грузию к присоединению к Договору о коллективной безопасности
    narrative:
      en: Moscow pressed Georgia, weakened by the fall of Sukhumi, to accede to the treaty
      ru: Москва потребовала от Грузии, ослабленной падением Сухуми, присоединиться к договору
    presumes: fired(sukhumi_1993)
    plain_title:
      en: Moscow presses Georgia to accede to the Collective Security Treaty
      ru: Москва подталкивает Грузию к присоединению к Договору о коллективной безопасности
    at: '1993-12-06'
    if: not member(GEO, CSTO) and affinity(GEO, RUS) > -0.6 and present(RUS) and loyalty(RUS) > -0.5 and loyalty(GEO) > -0.5
      and not at_war(GEO, RUS) and fact(alliance)
    do:
    - pressure:
        kind: aid
        from: RUS
        'on': GEO
        strength: 0.6
        days: 240
    - invite:
        organisation: CSTO
        state: GEO
    source: 'decisions.yaml geo_accession_1993: acceded 1993-12-09 by the later of two dates. The reward stands for Russian
      help against the rebels of that autumn: judgement'
  blr_invited_1993:
    title:
      en: Belarus is asked to accede to the Collective Security Treaty
      ru: Беларусь приглашают присоединиться к Договору о коллективной безопасности
    in_article: false
    at: '1993-12-28'
    if: not member(BLR, CSTO) and loyalty(BLR) > -0.5 and not at_war(BLR, RUS) and fact(alliance)
    do:
    - invite:
        organisation: CSTO
        state: BLR
    source: 'decisions.yaml blr_accession_1993: acceded 1993-12-31'
  protocol_1993:
    title:
      en: A protocol lets late signatories of the Collective Security Treaty ratify quickly
      ru: Протокол позволяет поздним участникам Договора о коллективной безопасности быстрее его ратифицировать
    in_article: false
    at: '1993-09-20'
    do:
    - amend:
        organisation: CSTO
        set:
          ratification:
            months: 3
    source: 'charter.yaml treaty sources: protocol of 1993-12-24. Set before the accessions, so that all nine are in by April
      1994 as documented'
  cst_in_force_1994:
    title:
      en: The Collective Security Treaty takes effect
      ru: Договор о коллективной безопасности вступает в силу
    at: '1994-04-20'
    if: members(CSTO) >= 5
    do:
    - in_force:
        organisation: CSTO
    source: decisions.yaml cst_in_force_1994
  uzb_invited_2006:
    title:
      en: At Minsk Moscow asks Uzbekistan back into the CSTO
      ru: В Минске Москва зовёт Узбекистан обратно в ОДКБ
    narrative:
      en: Moscow invited Uzbekistan back into the alliance
      ru: Москва пригласила Узбекистан вернуться в союз
    presumes: status(BLR, CSTO) == 'member'
    plain_title:
      en: Moscow asks Uzbekistan back into the CSTO
      ru: Москва зовёт Узбекистан обратно в ОДКБ
    at: '2006-06-23'
    if: not member(UZB, CSTO) and affinity(UZB, RUS) > 0.2 and in_force(CSTO) and member(RUS, CSTO) and fact(alliance) and
      loyalty(RUS) > -0.5 and loyalty(UZB) > -0.5 and not at_war(UZB, RUS)
    do:
    - invite:
        organisation: CSTO
        state: UZB
    source: 'decisions.yaml uzb_return_2006: announced at Minsk 2006-06-23'
  iran_remark_2007:
    title:
      en: The Secretary General says that Iran could apply to join; nobody invites it
      ru: Генеральный секретарь говорит, что Иран мог бы подать заявку; его никто не приглашает
    in_article: false
    at: '2007-05-14'
    if: in_force(CSTO) and not member(IRN, CSTO) and not disputed(IRN, RUS) and not at_war(IRN, RUS) and fact(alliance) and
      turn(RUS) < 0.5 and turn(IRN) < 0.5
    do:
    - shift:
        affinity:
        - RUS
        - IRN
        by: 0.01
    source: 'decisions.yaml iran_remark_2007 (May 2007): a remark, and no invitation; the amount is a judgement'
  new_law_2012:
    title:
      en: The members have to ratify the amendments of 2010
      ru: Членам предстоит ратифицировать поправки 2010 года
    narrative:
      en: the members were required to ratify the amendments of 2010
      ru: от участников потребовали ратифицировать поправки 2010 года
    at: '2012-06-20'
    if: fired(amendments_2010) and in_force(CSTO) and fact(alliance)
    do:
    - renewal:
        organisation: CSTO
    source: 'charter.yaml: the protocol of December 2010 took effect on 2012-12-19, when all had ratified; decisions.yaml:
      Uzbekistan did not sign it and left on 2012-06-28. Who does not take the new law is out'
  pa_observers_2013:
    title:
      en: The Afghan parliament becomes an observer in the Parliamentary Assembly of the CSTO
      ru: Парламент Афганистана становится наблюдателем в Парламентской ассамблее ОДКБ
    in_article: false
    at: '2013-04-11'
    if: in_force(CSTO) and not fired(taliban_2021) and fact(alliance)
    do:
    - shift:
        affinity:
        - RUS
        - AFG
        by: 0.02
    source: 'decisions.yaml pa_observers_2013: of the Assembly only, so that it brings no seat in the Organization; the amount
      is a judgement'
  afghan_seat_lapses_2021:
    title:
      en: With the Afghan parliament goes its place in the Parliamentary Assembly
      ru: Вместе с афганским парламентом исчезает и его место в Парламентской ассамблее
    in_article: false
    after: taliban_2021
    delay: 1
    if: fired(pa_observers_2013)
    do:
    - shift:
        affinity:
        - RUS
        - AFG
        by: -0.02
    source: 'decisions.yaml pa_observers_2013: ended 2021'
  un_observer_2004:
    title:
      en: The CSTO becomes an observer in the General Assembly of the United Nations
      ru: ОДКБ получает статус наблюдателя в Генеральной Ассамблее ООН
    in_article: false
    at: '2004-12-02'
    if: fired(csto_created_2002) and in_force(CSTO) and fact(alliance)
    do:
    - shift:
        credibility: CSTO
        by: 0.01
    source: decisions.yaml un_observer_2004; the amount is a judgement
  sco_memo_2007:
    title:
      en: The CSTO and the Shanghai Cooperation Organisation sign a memorandum at Dushanbe
      ru: ОДКБ и Шанхайская организация сотрудничества подписывают меморандум в Душанбе
    in_article: false
    at: '2007-10-05'
    if: in_force(CSTO) and members(SCO) >= 2 and fact(alliance) and not any(members(CSTO), at_war(it, CHN))
    do:
    - shift:
        affinity:
        - RUS
        - CHN
        by: 0.01
    source: decisions.yaml sco_memo_2007; the amount is a judgement
  un_csto_2010:
    title:
      en: The secretariats of the United Nations and the CSTO sign a joint declaration
      ru: Секретариаты ООН и ОДКБ подписывают совместную декларацию
    in_article: false
    at: '2010-03-18'
    if: in_force(CSTO) and fact(alliance)
    do:
    - shift:
        credibility: CSTO
        by: 0.01
    source: decisions.yaml un_csto_2010; the amount is a judgement
  aze_in_cis_1993:
    title:
      en: Azerbaijan joins the Commonwealth of Independent States
      ru: Азербайджан вступает в Содружество Независимых Государств
    in_article: false
    at: '1993-09-24'
    if: on_course(AZE) and members(CIS) >= 2
    do:
    - join:
        organisation: CIS
        state: AZE
    source: states.yaml AZE
  geo_in_cis_1993:
    title:
      en: Georgia joins the Commonwealth of Independent States
      ru: Грузия вступает в Содружество Независимых Государств
    in_article: false
    at: '1993-12-03'
    if: on_course(GEO) and members(CIS) >= 2
    do:
    - join:
        organisation: CIS
        state: GEO
    source: states.yaml GEO (December 1993); day by background
  geo_leaves_cis_2009:
    title:
      en: Georgia leaves the Commonwealth of Independent States
      ru: Грузия выходит из Содружества Независимых Государств
    in_article: false
    at: '2009-08-18'
    if: fired(georgia_war_2008) and member(GEO, CIS) and orientation(GEO) > -0.1
    do:
    - leave:
        organisation: CIS
        state: GEO
    source: states.yaml GEO
  ukr_leaves_cis_2018:
    title:
      en: Ukraine recalls its representatives from the Commonwealth of Independent States
      ru: Украина отзывает представителей из Содружества Независимых Государств
    in_article: false
    at: '2018-05-19'
    if: fired(donbas_2014) and status(UKR, CIS) != 'outside' and status(UKR, CIS) != 'left' and orientation(UKR) > -0.1
    do:
    - lapse:
        organisation: CIS
        state: UKR
    source: states.yaml UKR (May 2018); day by background
  union_state_1999:
    title:
      en: Russia and Belarus found a Union State
      ru: Россия и Беларусь создают Союзное государство
    narrative:
      en: Russia and Belarus founded a Union State
      ru: Россия и Беларусь создали Союзное государство
    at: '1999-12-08'
    if: affinity(RUS, BLR) > 0.2 and loyalty(RUS) > -0.5 and on_course(BLR) and present(RUS) and present(BLR) and not at_war(BLR,
      RUS)
    do:
    - create:
        organisation: UNION_STATE
    - join:
        organisation: UNION_STATE
        state: RUS
    - join:
        organisation: UNION_STATE
        state: BLR
    source: states.yaml RUS, BLR
  guam_1997:
    title:
      en: Georgia, Ukraine, Azerbaijan and Moldova found GUAM
      ru: Грузия, Украина, Азербайджан и Молдова создают ГУАМ
    narrative:
      en: Georgia, Ukraine, Azerbaijan and Moldova founded GUAM, a grouping without Russia
      ru: Грузия, Украина, Азербайджан и Молдова создали ГУАМ — объединение без России
    at: '1997-10-10'
    presumes: present(GEO) and present(UKR) and present(AZE) and present(MDA) and orientation(GEO) > -0.1 and orientation(UKR)
      > -0.1 and orientation(AZE) > -0.1 and orientation(MDA) > -0.1
    plain_title:
      en: GUAM is founded
      ru: Основан ГУАМ
    if: orientation(UKR) > -0.1 and (orientation(GEO) > -0.1 or orientation(AZE) > -0.1 or orientation(MDA) > -0.1)
    do:
    - create:
        organisation: GUAM
    - join:
        organisation: GUAM
        state: GEO
      if: orientation(GEO) > -0.1
    - join:
        organisation: GUAM
        state: UKR
      if: orientation(UKR) > -0.1
    - join:
        organisation: GUAM
        state: AZE
      if: orientation(AZE) > -0.1
    - join:
        organisation: GUAM
        state: MDA
      if: orientation(MDA) > -0.1
    source: states.yaml AZE, GEO, UKR, MDA
  uzb_invited_to_guam_1999:
    title:
      en: GUAM asks Uzbekistan to join
      ru: ГУАМ приглашает Узбекистан
    in_article: false
    at: '1999-04-23'
    if: members(GUAM) >= 2 and orientation(UZB) > -0.1
    do:
    - invite:
        organisation: GUAM
        state: UZB
    source: 'decisions.yaml renewal_1999: joined on 1999-04-24'
  uzb_leaves_guam_2005:
    title:
      en: Uzbekistan leaves GUAM
      ru: Узбекистан выходит из ГУАМ
    in_article: false
    at: '2005-05-05'
    if: member(UZB, GUAM) and on_course(UZB)
    do:
    - leave:
        organisation: GUAM
        state: UZB
    source: states.yaml UZB (May 2005); day by background
  sco_2001:
    title:
      en: The Shanghai Cooperation Organisation is founded
      ru: Создана Шанхайская организация сотрудничества
    in_article: false
    at: '2001-06-15'
    if: not at_war(RUS, CHN)
    do:
    - create:
        organisation: SCO
    - join:
        organisation: SCO
        state: RUS
    - join:
        organisation: SCO
        state: CHN
    - join:
        organisation: SCO
        state: KAZ
    - join:
        organisation: SCO
        state: KGZ
    - join:
        organisation: SCO
        state: TJK
    - join:
        organisation: SCO
        state: UZB
    source: states.yaml
  sco_observers_2005:
    title:
      en: Iran becomes an observer of the Shanghai Cooperation Organisation
      ru: Иран становится наблюдателем Шанхайской организации сотрудничества
    in_article: false
    at: '2005-07-05'
    if: members(SCO) >= 2 and turn(IRN) < 0.5
    do:
    - observer:
        organisation: SCO
        state: IRN
    source: background, confidence high
  sco_partners_2010:
    title:
      en: Afghanistan becomes an observer of the Shanghai Cooperation Organisation, Belarus and Turkey its partners
      ru: Афганистан становится наблюдателем Шанхайской организации сотрудничества, Беларусь и Турция её партнёрами
    in_article: false
    at: '2012-06-07'
    if: members(SCO) >= 2
    presumes: present(AFG) and present(BLR) and present(TUR) and turn(BLR) < 0.5
    plain_title:
      en: The Shanghai Cooperation Organisation widens its circle
      ru: Шанхайская организация сотрудничества расширяет свой круг
    do:
    - partner:
        organisation: SCO
        state: BLR
      if: turn(BLR) < 0.5
    - partner:
        organisation: SCO
        state: TUR
    - observer:
        organisation: SCO
        state: AFG
    source: background, confidence high (Belarus a partner from 2010)
  iran_in_sco_2023:
    title:
      en: Iran joins the Shanghai Cooperation Organisation
      ru: Иран вступает в Шанхайскую организацию сотрудничества
    in_article: false
    at: '2023-07-04'
    if: members(SCO) >= 2 and on_course(IRN)
    do:
    - join:
        organisation: SCO
        state: IRN
    source: states.yaml IRN
  belarus_in_sco_2024:
    title:
      en: Belarus joins the Shanghai Cooperation Organisation
      ru: Беларусь вступает в Шанхайскую организацию сотрудничества
    in_article: false
    at: '2024-07-04'
    if: members(SCO) >= 2 and on_course(BLR)
    do:
    - join:
        organisation: SCO
        state: BLR
    source: states.yaml BLR
  ukraine_partner_1994:
    title:
      en: Ukraine joins NATO's Partnership for Peace
      ru: Украина присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-02-08'
    if: fact(nato) and not member(UKR, NATO) and not at_war(UKR, USA) and (turn(UKR) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: UKR
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  moldova_partner_1994:
    title:
      en: Moldova joins NATO's Partnership for Peace
      ru: Молдова присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-03-16'
    if: fact(nato) and not member(MDA, NATO) and not at_war(MDA, USA) and (turn(MDA) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: MDA
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  georgia_partner_1994:
    title:
      en: Georgia joins NATO's Partnership for Peace
      ru: Грузия присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-03-23'
    if: fact(nato) and not member(GEO, NATO) and not at_war(GEO, USA) and (turn(GEO) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: GEO
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  azerbaijan_partner_1994:
    title:
      en: Azerbaijan joins NATO's Partnership for Peace
      ru: Азербайджан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-05-04'
    if: fact(nato) and not member(AZE, NATO) and not at_war(AZE, USA) and (turn(AZE) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: AZE
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  turkmenistan_partner_1994:
    title:
      en: Turkmenistan joins NATO's Partnership for Peace
      ru: Туркменистан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-05-10'
    if: fact(nato) and not member(TKM, NATO) and not at_war(TKM, USA) and (turn(TKM) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: TKM
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  kazakhstan_partner_1994:
    title:
      en: Kazakhstan joins NATO's Partnership for Peace
      ru: Казахстан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-05-27'
    if: fact(nato) and not member(KAZ, NATO) and not at_war(KAZ, USA) and (turn(KAZ) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: KAZ
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  kyrgyzstan_partner_1994:
    title:
      en: Kyrgyzstan joins NATO's Partnership for Peace
      ru: Кыргызстан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-06-01'
    if: fact(nato) and not member(KGZ, NATO) and not at_war(KGZ, USA) and (turn(KGZ) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: KGZ
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  russia_partner_1994:
    title:
      en: Russia joins NATO's Partnership for Peace
      ru: Россия присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-06-22'
    if: fact(nato) and not member(RUS, NATO) and turn(RUS) > -0.5 and not disputed(RUS, USA) and not at_war(RUS, USA)
    do:
    - partner:
        organisation: NATO
        state: RUS
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  uzbekistan_partner_1994:
    title:
      en: Uzbekistan joins NATO's Partnership for Peace
      ru: Узбекистан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-07-13'
    if: fact(nato) and not member(UZB, NATO) and not at_war(UZB, USA) and (turn(UZB) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: UZB
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  armenia_partner_1994:
    title:
      en: Armenia joins NATO's Partnership for Peace
      ru: Армения присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1994-10-05'
    if: fact(nato) and not member(ARM, NATO) and not at_war(ARM, USA) and (turn(ARM) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: ARM
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  belarus_partner_1995:
    title:
      en: Belarus joins NATO's Partnership for Peace
      ru: Беларусь присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '1995-01-11'
    if: fact(nato) and not member(BLR, NATO) and not at_war(BLR, USA) and (turn(BLR) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: BLR
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  tajikistan_partner_2002:
    title:
      en: Tajikistan joins NATO's Partnership for Peace
      ru: Таджикистан присоединяется к программе НАТО «Партнёрство ради мира»
    in_article: false
    at: '2002-02-20'
    if: fact(nato) and not member(TJK, NATO) and not at_war(TJK, USA) and (turn(TJK) > -0.5 or status(RUS, NATO) == 'partner')
    do:
    - partner:
        organisation: NATO
        state: TJK
    source: the list of signatures of the Partnership for Peace (background, confidence high)
  nato_suspends_russia_2014:
    title:
      en: NATO ends practical cooperation with Russia
      ru: НАТО прекращает практическое сотрудничество с Россией
    in_article: false
    at: '2014-04-01'
    if: fact(nato) and fired(crimea_2014) and status(RUS, NATO) == 'partner'
    do:
    - lapse:
        organisation: NATO
        state: RUS
    source: 'states.yaml blocs NATO: suspended practical ties in 2014'
  bucharest_2008:
    title:
      en: NATO promises Georgia and Ukraine at Bucharest that they will be members, some day
      ru: НАТО обещает в Бухаресте, что Грузия и Украина когда-нибудь станут её членами
    narrative:
      en: NATO promised Georgia and Ukraine that they would one day be members
      ru: Грузия и Украина получили от НАТО обещание, что когда-нибудь их примут
    presumes: not member(UKR, NATO) and present(UKR) and not member(UKR, CSTO) and orientation(UKR) > -0.1
    plain_title:
      en: NATO promises Georgia at Bucharest that it will be a member, some day
      ru: НАТО обещает в Бухаресте, что Грузия когда-нибудь станет её членом
    at: '2008-04-03'
    if: fact(nato) and affinity(GEO, USA) > 0 and not member(GEO, NATO) and not member(GEO, CSTO) and member(USA, NATO) and
      turn(USA) < 0.5 and present(GEO) and not member(RUS, NATO) and orientation(GEO) > -0.1
    do:
    - shift:
        grievance:
        - RUS
        - GEO
        by: 0.1
    - shift:
        grievance:
        - RUS
        - UKR
        by: 0.1
      if: orientation(UKR) > -0.1
    - shift:
        grievance:
        - RUS
        - USA
        by: 0.05
    - shift:
        boldness: RUS
        by: 0.05
    source: background, confidence high for the fact; amounts are judgements
  eu_founded_1993:
    title:
      en: The European Union comes into being
      ru: Создан Европейский союз
    in_article: false
    at: '1993-11-01'
    do:
    - create:
        organisation: EU
    source: background, confidence high
  eu_association_2014:
    title:
      en: Georgia, Moldova and Ukraine sign association agreements with the European Union
      ru: Грузия, Молдова и Украина подписывают соглашения об ассоциации с Европейским союзом
    in_article: false
    at: '2014-06-27'
    if: present(EU) and fired(maidan_2014) and (orientation(GEO) > -0.1 or orientation(MDA) > -0.1 or orientation(UKR) > -0.1)
    presumes: present(GEO) and present(MDA) and present(UKR) and orientation(GEO) > -0.1 and orientation(MDA) > -0.1 and orientation(UKR)
      > -0.1
    plain_title:
      en: The European Union signs association agreements in the east
      ru: Европейский союз подписывает соглашения об ассоциации на востоке
    do:
    - partner:
        organisation: EU
        state: UKR
      if: orientation(UKR) > -0.1
    - partner:
        organisation: EU
        state: MDA
      if: orientation(MDA) > -0.1
    - partner:
        organisation: EU
        state: GEO
      if: orientation(GEO) > -0.1
    source: background, confidence high
  eu_association_without_ukraine_2014:
    title:
      en: Georgia and Moldova sign association agreements with the European Union
      ru: Грузия и Молдова подписывают соглашения об ассоциации с Европейским союзом
    in_article: false
    at: '2014-06-27'
    if: present(EU) and not fired(maidan_2014) and (orientation(GEO) > -0.1 or orientation(MDA) > -0.1)
    presumes: present(GEO) and present(MDA) and orientation(GEO) > -0.1 and orientation(MDA) > -0.1
    plain_title:
      en: The European Union signs association agreements in the east
      ru: Европейский союз подписывает соглашения об ассоциации на востоке
    do:
    - partner:
        organisation: EU
        state: MDA
      if: orientation(MDA) > -0.1
    - partner:
        organisation: EU
        state: GEO
      if: orientation(GEO) > -0.1
    source: 'judgement: both initialled theirs in November 2013, when Yanukovych refused to sign'
  eu_armenia_2017:
    title:
      en: Armenia signs a partnership agreement with the European Union
      ru: Армения подписывает соглашение о партнёрстве с Европейским союзом
    in_article: false
    at: '2017-11-24'
    if: present(EU) and turn(ARM) > -0.5
    do:
    - partner:
        organisation: EU
        state: ARM
    source: background, confidence high
  kostunica_2000:
    title:
      en: Slobodan Milosevic is overthrown in Belgrade; Vojislav Kostunica takes office
      ru: В Белграде свергнут Слободан Милошевич; в должность вступает Воислав Коштуница
    presumes: recorded_leader(SRB)
    plain_title:
      en: The government in Belgrade is overthrown; Vojislav Kostunica takes office
      ru: Власть в Белграде свергнута; в должность вступает Воислав Коштуница
    occurs: conditioned
    risk:
      kind: succession
      target: SRB
    at: '2000-10-07'
    do:
    - leader:
        state: SRB
        stability: 0
        how: ousted
        regime: democracy
        born: 1944
        name:
          en: Vojislav Kostunica
          ru: Воислав Коштуница
    source: background, confidence high
  tadic_2004:
    at: '2004-07-11'
    occurs: conditioned
    do:
    - leader:
        state: SRB
        stability: 0
        born: 1958
        name:
          en: Boris Tadic
          ru: Борис Тадич
    source: background, confidence high
  nikolic_2012:
    at: '2012-05-31'
    occurs: conditioned
    do:
    - leader:
        state: SRB
        stability: 0
        born: 1952
        name:
          en: Tomislav Nikolic
          ru: Томислав Николич
    source: background, confidence high
  vucic_2017:
    at: '2017-05-31'
    occurs: conditioned
    do:
    - leader:
        state: SRB
        stability: 0
        regime: personal
        born: 1970
        name:
          en: Aleksandar Vucic
          ru: Александр Вучич
    source: background, confidence high; the regime is a judgement after V-Dem
  union_state_observes_2010:
    title:
      en: The assembly of the Union State becomes an observer in the Parliamentary Assembly of the CSTO
      ru: Парламентское собрание Союзного государства становится наблюдателем в Парламентской ассамблее ОДКБ
    in_article: false
    at: '2010-05-13'
    if: in_force(CSTO) and member(BLR, UNION_STATE) and member(RUS, UNION_STATE) and fact(alliance)
    do:
    - shift:
        cohesion: CSTO
        by: 0.005
    source: 'decisions.yaml pa_observers_2013: Union State from 2010; the day and the amount are judgements. A body of two
      members has no seat of its own: it is told, and counts a little'
  serbia_observes_2013:
    title:
      en: The parliament of Serbia becomes an observer in the Parliamentary Assembly of the CSTO
      ru: Парламент Сербии становится наблюдателем в Парламентской ассамблее ОДКБ
    in_article: false
    at: '2013-04-11'
    if: in_force(CSTO) and affinity(SRB, RUS) > 0 and on_course(SRB) and fact(alliance)
    do:
    - shift:
        affinity:
        - SRB
        - RUS
        by: 0.02
    source: 'decisions.yaml pa_observers_2013: of the Assembly only; the amount is a judgement'
  slavic_brotherhood_2015:
    title:
      en: Serbian paratroopers train with Russians and Belarusians
      ru: Сербские десантники тренируются с россиянами и белорусами
    in_article: false
    at: '2015-09-02'
    if: fired(serbia_observes_2013) and turn(RUS) < 0.5 and on_course(BLR) and on_course(SRB) and not at_war(BLR, RUS)
    do:
    - shift:
        affinity:
        - SRB
        - BLR
        by: 0.02
    - shift:
        affinity:
        - SRB
        - RUS
        by: 0.02
    source: background, confidence high; amounts are judgements
  belgrade_stops_exercises_2020:
    title:
      en: Serbia stops exercises with everybody
      ru: Сербия приостанавливает учения со всеми
    in_article: false
    at: '2020-09-09'
    if: fired(serbia_observes_2013) and fired(minsk_2020)
    do:
    - shift:
        affinity:
        - SRB
        - BLR
        by: -0.04
    source: 'background, confidence high: moratorium of September 2020; the amount is a judgement'
  blair_1997:
    at: '1997-05-02'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1953
        name:
          en: Tony Blair
          ru: Тони Блэр
    source: background, confidence high
  brown_2007:
    at: '2007-06-27'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1951
        name:
          en: Gordon Brown
          ru: Гордон Браун
    source: background, confidence high
  cameron_2010:
    at: '2010-05-11'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1966
        name:
          en: David Cameron
          ru: Дэвид Кэмерон
    source: background, confidence high
  may_2016:
    at: '2016-07-13'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1956
        name:
          en: Theresa May
          ru: Тереза Мэй
    source: background, confidence high
  johnson_2019:
    at: '2019-07-24'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1964
        name:
          en: Boris Johnson
          ru: Борис Джонсон
    source: background, confidence high
  truss_2022:
    at: '2022-09-06'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1975
        name:
          en: Liz Truss
          ru: Лиз Трасс
    source: background, confidence high
  sunak_2022:
    at: '2022-10-25'
    occurs: conditioned
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1980
        name:
          en: Rishi Sunak
          ru: Риши Сунак
    source: background, confidence high
  chirac_1995:
    at: '1995-05-17'
    occurs: conditioned
    do:
    - leader:
        state: FRA
        stability: 0
        born: 1932
        name:
          en: Jacques Chirac
          ru: Жак Ширак
    source: background, confidence high
  sarkozy_2007:
    at: '2007-05-16'
    occurs: conditioned
    do:
    - leader:
        state: FRA
        stability: 0
        born: 1955
        name:
          en: Nicolas Sarkozy
          ru: Николя Саркози
    source: background, confidence high
  hollande_2012:
    at: '2012-05-15'
    occurs: conditioned
    do:
    - leader:
        state: FRA
        stability: 0
        born: 1954
        name:
          en: Francois Hollande
          ru: Франсуа Олланд
    source: background, confidence high
  schroeder_1998:
    at: '1998-10-27'
    occurs: conditioned
    do:
    - leader:
        state: DEU
        stability: 0
        born: 1944
        name:
          en: Gerhard Schroeder
          ru: Герхард Шрёдер
    source: background, confidence high
  merkel_2005:
    at: '2005-11-22'
    occurs: conditioned
    do:
    - leader:
        state: DEU
        stability: 0
        born: 1954
        name:
          en: Angela Merkel
          ru: Ангела Меркель
    source: background, confidence high
  scholz_2021:
    at: '2021-12-08'
    occurs: conditioned
    do:
    - leader:
        state: DEU
        stability: 0
        born: 1958
        name:
          en: Olaf Scholz
          ru: Олаф Шольц
    source: background, confidence high
  macron_2017:
    title:
      en: Emmanuel Macron becomes president of France
      ru: Эмманюэль Макрон становится президентом Франции
    occurs: conditioned
    at: '2017-05-14'
    do:
    - leader:
        state: FRA
        stability: 0
        born: 1977
        name:
          en: Emmanuel Macron
          ru: Эмманюэль Макрон
    source: background, confidence high
  starmer_2024:
    title:
      en: Keir Starmer becomes prime minister of the United Kingdom
      ru: Кир Стармер становится премьер-министром Великобритании
    occurs: conditioned
    at: '2024-07-05'
    do:
    - leader:
        state: GBR
        stability: 0
        born: 1962
        name:
          en: Keir Starmer
          ru: Кир Стармер
    source: background, confidence high
  merz_2025:
    title:
      en: Friedrich Merz becomes chancellor of Germany
      ru: Фридрих Мерц становится канцлером Германии
    occurs: conditioned
    at: '2025-05-06'
    beyond_span: true
    do:
    - leader:
        state: DEU
        stability: 0
        born: 1955
        name:
          en: Friedrich Merz
          ru: Фридрих Мерц
    source: background, confidence high
  nakhchivan_1992:
    title:
      en: Fighting on the border of Nakhchivan
      ru: Бои на границе Нахичевани
    in_article: false
    at: '1992-05-18'
    if: affinity(ARM, AZE) < 0.2
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      intensity:
        value: 0.35
        range:
        - 0.25
        - 0.5
      external: 1.0
      clarity: 0.5
      delimited: false
      until: '1992-06-10'
      ends: settled
      fire: 0.3
      men: 2500
      places:
        sadarak:
          kind: villages
          name:
            en: Sadarak
            ru: Садарак
          at:
          - 44.9
          - 39.7
          worth: 0.6
          status: contested
        yeraskh:
          kind: crossing
          name:
            en: Yeraskh
            ru: Ерасх
          at:
          - 44.8
          - 39.7
          worth: 0.4
    do:
    - shift:
        grievance:
        - ARM
        - TUR
        by: 0.05
    source: decisions.yaml nakhchivan_1992 (May 1992; day by background). Turkey threatened; Azerbaijan fought
    occurs: conditioned
    narrative:
      en: Armenian and Azerbaijani forces clashed on the border of Nakhchivan
      ru: на границе Нахичевани столкнулись армянские и азербайджанские силы
  karabakh_1992_94:
    title:
      en: First war over Nagorno-Karabakh
      ru: Первая война за Нагорный Карабах
    in_article: false
    presumes: month >= 6 and month <= 8
    plain_title:
      en: Azerbaijani offensive in the war over Nagorno-Karabakh
      ru: Наступление Азербайджана в войне за Нагорный Карабах
    at: '1992-06-12'
    if: affinity(ARM, AZE) < 0.2
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity:
        value: 0.65
        range:
        - 0.5
        - 0.8
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      until: '1994-05-12'
      ends: held
      men: 35000
      troops: militia
      cause: 0.6
      holders: 20000
      loyalty: 0.9
      places:
        stepanakert:
          kind: capital
          name:
            en: Stepanakert
            ru: Степанакерт
          at:
          - 46.75
          - 39.82
          worth: 0.3
          people: 0.5
          status: held
          kept: true
          inhabitants: 55000
          piece: AZ-KARABAKH
        lachin:
          kind: corridor
          name:
            en: Lachin corridor
            ru: Лачинский коридор
          at:
          - 46.5
          - 39.6
          worth: 0.25
          status: held
          kept: true
        mardakert:
          kind: town
          name:
            en: Martakert
            ru: Мартакерт
          at:
          - 46.8
          - 40.2
          worth: 0.2
          cover: 1.0
          status: contested
          inhabitants: 13000
        martuni:
          kind: town
          name:
            en: Martuni
            ru: Мартуни
          at:
          - 47.1
          - 39.8
          worth: 0.15
          cover: 1.2
          status: held
          inhabitants: 5000
        agdam:
          kind: town
          name:
            en: Agdam
            ru: Агдам
          at:
          - 46.9
          - 40.0
          worth: 0.1
          status: contested
          inhabitants: 28000
          piece: AZ-AROUND-KARABAKH
    source: decisions.yaml karabakh_1992_94 (1992 to 1994-05-12); the day is that of the Azerbaijani summer offensive (background)
    occurs: conditioned
    narrative:
      en: Azerbaijan opened a summer offensive against the Armenian forces in Nagorno-Karabakh
      ru: Азербайджан начал летнее наступление на армянские силы в Нагорном Карабахе
  tajik_civil_war:
    title:
      en: Civil war in Tajikistan
      ru: Гражданская война в Таджикистане
    in_article: false
    at: '1992-06-27'
    if: stability(TJK) < 0.5
    crisis:
      kind: insurgency
      target: TJK
      by: UTO
      aim: power
      intensity:
        value: 0.75
        range:
        - 0.6
        - 0.9
      external: 0.4
      clarity: 0.5
      until: '1997-06-27'
      ends: settled
      holders: 12000
      loyalty: 0.75
      places:
        dushanbe:
          kind: capital
          name:
            en: Dushanbe
            ru: Душанбе
          worth: 0.35
          status: contested
          kept: true
          inhabitants: 600000
        kurgan-tyube:
          kind: city
          name:
            en: Kurgan-Tyube
            ru: Курган-Тюбе
          at:
          - 68.8
          - 37.8
          worth: 0.2
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 60000
        nurek:
          kind: dam
          name:
            en: Nurek dam
            ru: Нурекская ГЭС
          at:
          - 69.4
          - 38.4
          worth: 0.15
          status: held
          kept: true
        gharm:
          kind: valley
          name:
            en: Gharm valley
            ru: Гармская долина
          at:
          - 70.3
          - 39.0
          worth: 0.15
          cover: 2.0
          people: 0.6
          status: lost
        panj:
          kind: crossing
          name:
            en: Panj crossing
            ru: Переправа через Пяндж
          at:
          - 69.1
          - 37.2
          worth: 0.15
          people: 0.3
          status: contested
    source: decisions.yaml tajik_civil_war (from May 1992; fighting at Kurgan-Tyube from the end of June and peace accord
      of 1997-06-27 by background); Afghan-based groups took part. It fades by what is done about it, not by itself
    occurs: conditioned
    narrative:
      en: civil war broke out in Tajikistan, whose opposition found shelter in Afghanistan
      ru: в Таджикистане началась гражданская война; оппозиция нашла убежище в Афганистане
  cis_offer_tajikistan_1993:
    title:
      en: The Commonwealth offers Tajikistan peacekeepers
      ru: СНГ предлагает Таджикистану миротворцев
    at: '1993-08-25'
    if: crisis_open(tajik_civil_war) and granted(tajik_civil_war) < "peacekeepers" and member(TJK, CIS) and members(CIS) >=
      2
    do:
    - offer_peacekeepers:
        organisation: CIS
        crisis: tajik_civil_war
    source: 'decisions.yaml tajik_civil_war: decision dated 1993-09-24, a month after it was tabled'
  tajik_border_1993:
    title:
      en: Attack from Afghanistan on a border post in Tajikistan
      ru: Нападение из Афганистана на заставу в Таджикистане
    narrative:
      en: fighters from Afghanistan attacked a border post in Tajikistan
      ru: боевики из Афганистана напали на погранзаставу в Таджикистане
    at: '1993-07-13'
    if: crisis_open(tajik_civil_war)
    crisis:
      kind: insurgency
      target: TJK
      by: UTO
      aim: raid
      intensity:
        value: 0.45
        range:
        - 0.3
        - 0.6
      external: 0.8
      clarity: 0.8
      men: 250
      holders: 400
      places:
        post-12:
          kind: barracks
          name:
            en: 12th border post
            ru: 12-я застава
          at:
          - 70.0
          - 37.6
          worth: 0.6
          status: contested
        sari-gor:
          kind: villages
          name:
            en: Sari-Gor
            ru: Сари-Гор
          at:
          - 70.0
          - 37.7
          worth: 0.4
          people: 0.8
          inhabitants: 2000
    source: decisions.yaml tajik_border_1993
  abkhazia_1994:
    title:
      en: Unquiet ceasefire in Abkhazia
      ru: Неспокойное перемирие в Абхазии
    in_article: false
    at: '1994-05-14'
    if: stability(GEO) < 0.7
    crisis:
      kind: insurgency
      target: GEO
      by: abkhaz-forces
      aim: land
      intensity:
        value: 0.45
        range:
        - 0.3
        - 0.6
      external: 0.45
      clarity: 0.5
      until: '1994-11-30'
      ends: frozen_line
      fire: 0.05
      holders: 6000
      places:
        sukhumi:
          kind: capital
          name:
            en: Sukhumi
            ru: Сухуми
          at:
          - 41.0
          - 43.0
          worth: 0.4
          status: lost
          kept: true
          inhabitants: 120000
          piece: GE-ABKHAZIA
        gali:
          kind: town
          name:
            en: Gali
            ru: Гали
          at:
          - 41.7
          - 42.6
          worth: 0.2
          status: lost
          inhabitants: 80000
        inguri:
          kind: bridge
          name:
            en: Inguri bridge
            ru: Ингурский мост
          at:
          - 41.8
          - 42.5
          worth: 0.2
          status: contested
        kodori:
          kind: valley
          name:
            en: Kodori gorge
            ru: Кодорское ущелье
          at:
          - 41.9
          - 43.1
          worth: 0.1
          status: contested
          inhabitants: 2000
        zugdidi:
          kind: town
          name:
            en: Zugdidi
            ru: Зугдиди
          at:
          - 41.9
          - 42.5
          worth: 0.1
          status: held
          kept: true
    source: 'decisions.yaml abkhazia_1994: asked for after the ceasefire of 1994-05-14; the Abkhaz had help from the North
      Caucasus and from Russian units (background)'
    occurs: conditioned
    narrative:
      en: an uneasy ceasefire began between Georgia and the Abkhaz separatists
      ru: между Грузией и абхазскими сепаратистами установилось шаткое перемирие
  cis_offer_abkhazia_1994:
    title:
      en: The Commonwealth offers Georgia peacekeepers for Abkhazia
      ru: СНГ предлагает Грузии миротворцев для Абхазии
    at: '1994-07-22'
    if: crisis_open(abkhazia_1994) and member(GEO, CIS) and granted(abkhazia_1994) < "peacekeepers" and members(CIS) >= 2
    do:
    - offer_peacekeepers:
        organisation: CIS
        crisis: abkhazia_1994
    source: 'decisions.yaml abkhazia_1994: decision of 1994-08-22, a month after it was tabled'
  gali_1998:
    title:
      en: New fighting in the Gali district of Abkhazia
      ru: Новые бои в Гальском районе Абхазии
    in_article: false
    at: '1998-05-20'
    if: fired(abkhazia_1994) and outcome(abkhazia_1994) != "held"
    crisis:
      kind: insurgency
      target: GEO
      by: abkhaz-forces
      aim: land
      intensity:
        value: 0.3
        range:
        - 0.2
        - 0.45
      external: 0.4
      clarity: 0.5
      until: '1998-06-30'
      ends: frozen_line
      men: 1500
      holders: 600
      places:
        gali:
          kind: town
          name:
            en: Gali
            ru: Гали
          at:
          - 41.7
          - 42.6
          worth: 0.6
          status: contested
          inhabitants: 50000
        inguri:
          kind: bridge
          name:
            en: Inguri bridge
            ru: Ингурский мост
          at:
          - 41.8
          - 42.5
          worth: 0.4
          status: held
          kept: true
    do:
    - shift:
        grievance:
        - GEO
        - RUS
        by: 0.1
    source: background, confidence high (not a record of decisions.yaml; renewal_1999 says that Tbilisi wanted help over Abkhazia
      and none was offered); the shift is a judgement
    occurs: conditioned
    narrative:
      en: fighting resumed in the Gali district of Abkhazia
      ru: в Гальском районе Абхазии возобновились бои
  troika_1998:
    title:
      en: Taliban on the border of Uzbekistan
      ru: Талибы у границы Узбекистана
    narrative:
      en: the Taliban threatened the border of Uzbekistan
      ru: талибы стали угрожать границе Узбекистана
    at: '1998-10-11'
    if: affinity(UZB, AFG) < 0.4 and fired(taliban_1998)
    crisis:
      kind: insurgency
      target: UZB
      aggressor: AFG
      intensity:
        value: 0.25
        range:
        - 0.15
        - 0.4
      external: 0.9
      clarity: 0.7
      decay: 0.1
      fire: 0.0
    source: 'decisions.yaml troika_1998: declaration of three at Tashkent about 1998-10-12. Nobody crossed the border'
  batken_1999:
    title:
      en: Raid of the Islamic Movement of Uzbekistan on Batken in Kyrgyzstan
      ru: Вторжение Исламского движения Узбекистана в Баткен, Кыргызстан
    in_article: false
    at: '1999-08-22'
    if: stability(KGZ) < 0.8 and stability(TJK) < 0.7
    crisis:
      kind: insurgency
      target: KGZ
      by: IMU
      aim: raid
      intensity:
        value: 0.45
        range:
        - 0.3
        - 0.6
      external: 0.85
      clarity: 0.75
      until: '1999-10-25'
      ends: held
      men: 800
      holders: 2500
      places:
        hodja-achkan:
          kind: pass
          name:
            en: Hodja-Achkan pass
            ru: Перевал Ходжа-Ачкан
          at:
          - 71.7
          - 39.7
          worth: 0.3
          cover: 2.0
          status: contested
        sokh:
          kind: villages
          name:
            en: Villages by Sokh
            ru: Сёла у Соха
          at:
          - 71.1
          - 39.9
          worth: 0.3
          cover: 1.5
          people: 0.3
          status: contested
          inhabitants: 5000
        batken:
          kind: town
          name:
            en: Batken
            ru: Баткен
          at:
          - 70.8
          - 40.1
          worth: 0.4
          cover: 1.2
          people: 0.3
          status: held
          inhabitants: 12000
    source: decisions.yaml batken_1999 (August 1999; days by background). The fighters came over Tajik land from bases under
      the Taliban
    occurs: conditioned
    narrative:
      en: the Islamic Movement of Uzbekistan raided Batken, in Kyrgyzstan
      ru: Исламское движение Узбекистана вторглось в кыргызский Баткен
  channel_2005:
    title:
      en: Drugs from Afghanistan cross Tajikistan
      ru: Наркотики из Афганистана идут через Таджикистан
    narrative:
      en: the flow of Afghan drugs through Tajikistan swelled
      ru: через Таджикистан хлынул поток афганских наркотиков
    at: '2005-10-03'
    if: in_force(CSTO)
    crisis:
      kind: trafficking
      target: TJK
      aggressor: AFG
      intensity:
        value: 0.35
        range:
        - 0.2
        - 0.5
      external: 0.9
      clarity: 0.8
      decay: 0.03
    source: decisions.yaml channel_2005 (October 2005; 9 tonnes in the year). The first stage was in Belarus; the route begins
      on the Tajik border
  georgia_war_2008:
    title:
      en: War of Russia and Georgia over South Ossetia
      ru: Война России и Грузии из-за Южной Осетии
    in_article: false
    at: '2008-08-07'
    if: affinity(RUS, GEO) < 0.2 and not member(GEO, CSTO) and fired(saakashvili_2004)
    crisis:
      kind: aggression
      target: RUS
      by: GEO
      intensity:
        value: 0.55
        range:
        - 0.4
        - 0.7
      external: 1.0
      clarity: 0.4
      treaty_territory: false
      delimited: false
      until: '2008-08-16'
      ends: held
      fire: 0.2
      men: 12000
      troops: conscripts
      cause: 0.6
      holders: 25000
      places:
        tskhinvali:
          kind: town
          name:
            en: Tskhinvali
            ru: Цхинвали
          at:
          - 44.0
          - 42.2
          worth: 0.5
          cover: 1.0
          people: 0.6
          status: contested
          inhabitants: 30000
          piece: GE-SOUTH-OSSETIA
        roki:
          kind: corridor
          name:
            en: Roki tunnel
            ru: Рокский тоннель
          at:
          - 44.1
          - 42.6
          worth: 0.3
          status: held
          kept: true
        kodori:
          kind: valley
          name:
            en: Kodori gorge
            ru: Кодорское ущелье
          at:
          - 41.9
          - 43.1
          worth: 0.2
          status: contested
          inhabitants: 2000
    do:
    - shift:
        affinity:
        - RUS
        - GEO
        by: -0.3
    - shift:
        affinity:
        - RUS
        - USA
        by: -0.1
    - shift:
        boldness: RUS
        by: 0.1
    source: 'decisions.yaml georgia_war_2008: Georgia the aggressor as declared; the agreement of 2008-08-16 by background;
      shifts are judgements'
    occurs: conditioned
    narrative:
      en: Georgia and Russia went to war over South Ossetia
      ru: между Грузией и Россией началась война за Южную Осетию
    risk:
      kind: war
      by: RUS
      target: GEO
    explains:
      affinity:
      - - RUS
        - GEO
  georgia_advance_2008:
    title:
      en: Russian troops advance beyond South Ossetia and Abkhazia into Georgia
      ru: Российские войска продвигаются из Южной Осетии и Абхазии вглубь Грузии
    narrative:
      en: Russian troops advanced beyond South Ossetia and Abkhazia into Georgia
      ru: российские войска продвинулись из Южной Осетии и Абхазии вглубь Грузии
    at: '2008-08-11'
    if: crisis_open(georgia_war_2008) and place_held(roki) and not member(GEO, NATO) and hardness(RUS) > -0.5
    do:
    - shift:
        grievance:
        - GEO
        - RUS
        by: 0.02
    source: Reuters and Interfax on Senaki and Zugdidi, via http://www.finrosforum.fi/russian-forces-advanced-deeper-into-georgia/;
      the day by http://russiangeorgianwar.blogspot.com/2008/08/august-11th-latest-summary.html; the amount is a judgement
  russia_recognises_2008:
    title:
      en: Russia recognises Abkhazia and South Ossetia and keeps its troops there
      ru: Россия признаёт Абхазию и Южную Осетию и оставляет там войска
    narrative:
      en: Russia recognised Abkhazia and South Ossetia, and kept its troops in both
      ru: Россия признала Абхазию и Южную Осетию и оставила там свои войска
    at: '2008-08-26'
    if: outcome(georgia_war_2008) == "held" and hardness(RUS) > -0.5 and turn(RUS) < 0.5
    do:
    - occupy:
        piece: GE-ABKHAZIA
        by: RUS
    - occupy:
        piece: GE-SOUTH-OSSETIA
        by: RUS
    source: background
  recognition_2008:
    title:
      en: Moscow asks its allies to recognise Abkhazia and South Ossetia
      ru: Москва просит союзников признать Абхазию и Южную Осетию
    narrative:
      en: Moscow asked its allies to recognise the two territories as well
      ru: Москва попросила союзников тоже признать обе республики
    at: '2008-08-29'
    if: fired(russia_recognises_2008) and in_force(CSTO) and fact(alliance) and member(RUS, CSTO)
    do:
    - recognition:
        by_request_of: RUS
        organisation: CSTO
        of:
          en: Abkhazia and South Ossetia
          ru: Абхазия и Южная Осетия
    source: 'decisions.yaml georgia_war_2008: request of 29 August 2008'
  kyrgyz_april_2010:
    title:
      en: Uprising in Bishkek
      ru: Восстание в Бишкеке
    in_article: false
    at: '2010-04-06'
    if: stability(KGZ) < 0.65
    crisis:
      kind: unrest
      target: KGZ
      intensity:
        value: 0.65
        range:
        - 0.5
        - 0.8
      external: 0.05
      clarity: 0.6
      until: '2010-04-08'
      ends: government_fallen
      men: 12000
      cause: 0.6
      holders: 2000
      loyalty: 0.25
      places:
        talas:
          kind: town
          name:
            en: Talas
            ru: Талас
          at:
          - 72.2
          - 42.5
          worth: 0.2
          cover: 1.0
          people: 0.2
          status: contested
        television:
          kind: television
          name:
            en: State television
            ru: Государственное телевидение
          worth: 0.2
          cover: 1.0
        white-house:
          kind: government_quarter
          name:
            en: White House
            ru: Белый дом
          worth: 0.6
          people: 0.3
    source: 'decisions.yaml kyrgyz_april_2010: overthrown on 2010-04-07, about 90 dead (regimes.yaml)'
    occurs: conditioned
    narrative:
      en: an uprising broke out in Bishkek
      ru: в Бишкеке вспыхнуло восстание
  kyrgyz_june_2010:
    title:
      en: Ethnic violence in Osh and Jalal-Abad, Kyrgyzstan
      ru: Межэтническое насилие в Оше и Джалал-Абаде, Кыргызстан
    narrative:
      en: ethnic violence broke out in Osh and Jalal-Abad, in southern Kyrgyzstan
      ru: в Оше и Джалал-Абаде на юге Кыргызстана начались межэтнические столкновения
    at: '2010-06-11'
    if: outcome(kyrgyz_april_2010) == "government_fallen"
    crisis:
      kind: unrest
      target: KGZ
      intensity:
        value: 0.7
        range:
        - 0.55
        - 0.85
      external: 0.1
      clarity: 0.6
      until: '2010-06-15'
      ends: held
      unless: granted(kyrgyz_june_2010) >= "peacekeepers"
      aim: raid
      troops: crowd
      men: 15000
      cause: 0.35
      holders: 4000
      loyalty: 0.55
      places:
        osh:
          kind: city
          name:
            en: Osh
            ru: Ош
          at:
          - 72.8
          - 40.5
          worth: 0.5
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 240000
        jalal-abad:
          kind: city
          name:
            en: Jalal-Abad
            ru: Джалал-Абад
          at:
          - 73.0
          - 40.9
          worth: 0.3
          cover: 1.0
          people: 1.0
          status: contested
          inhabitants: 90000
        bishkek:
          kind: capital
          name:
            en: Bishkek
            ru: Бишкек
          worth: 0.2
          people: 0.5
          wanted: false
    source: 'decisions.yaml kyrgyz_june_2010: about 470 dead (regimes.yaml); all the roots internal, said Moscow, ''foreign
      mercenaries'' said later'
  kyrgyz_police_2010:
    title:
      en: Lawlessness in the south of Kyrgyzstan
      ru: Беззаконие на юге Кыргызстана
    narrative:
      en: the south of Kyrgyzstan slid into lawlessness
      ru: юг Кыргызстана погрузился в беззаконие
    at: '2010-07-20'
    if: fired(kyrgyz_june_2010)
    crisis:
      kind: unrest
      target: KGZ
      aim: raid
      men: 1500
      troops: crowd
      intensity:
        value: 0.35
        range:
        - 0.2
        - 0.5
      external: 0.1
      clarity: 0.7
      decay: 0.15
      places:
        osh:
          kind: city
          name:
            en: Osh
            ru: Ош
          at:
          - 72.8
          - 40.5
          worth: 0.5
          cover: 1.0
          people: 1.0
          inhabitants: 240000
        jalal-abad:
          kind: city
          name:
            en: Jalal-Abad
            ru: Джалал-Абад
          at:
          - 73.0
          - 40.9
          worth: 0.3
          cover: 1.0
          people: 1.0
          inhabitants: 90000
        uzgen:
          kind: crossing
          name:
            en: the road at Uzgen
            ru: дорога у Узгена
          at:
          - 73.3
          - 40.77
          worth: 0.2
          people: 0.4
    source: 'decisions.yaml kyrgyz_police_2010: police asked for on 2010-07-21'
  rasht_2010:
    title:
      en: Militants in the Rasht valley of Tajikistan
      ru: Боевики в Раштской долине Таджикистана
    in_article: false
    at: '2010-09-19'
    if: stability(TJK) < 0.75
    crisis:
      kind: insurgency
      target: TJK
      aim: raid
      intensity:
        value: 0.4
        range:
        - 0.25
        - 0.55
      external: 0.3
      clarity: 0.6
      until: '2011-01-31'
      ends: held
      men: 200
      holders: 1500
      places:
        kamarob:
          kind: valley
          name:
            en: Kamarob gorge
            ru: Камаробское ущелье
          at:
          - 70.5
          - 39.2
          worth: 0.6
          cover: 2.0
          people: 0.2
          status: contested
          inhabitants: 8000
        gharm:
          kind: town
          name:
            en: Gharm
            ru: Гарм
          at:
          - 70.3
          - 39.0
          worth: 0.4
          status: held
          inhabitants: 10000
    source: decisions.yaml rasht_2010; ambush of 2010-09-19, about 28 soldiers dead (regimes.yaml)
    occurs: conditioned
    narrative:
      en: militants took up arms in the Rasht valley of Tajikistan
      ru: в Раштской долине Таджикистана взялись за оружие боевики
  crimea_2014:
    title:
      en: Russian troops seize Crimea
      ru: Российские войска захватывают Крым
    in_article: false
    at: '2014-02-27'
    if: affinity(RUS, UKR) < 0.8 and not flag(no-walk-in-crimea)
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity:
        value: 0.6
        range:
        - 0.5
        - 0.7
      external: 0.9
      clarity: 0.8
      delimited: true
      until: '2014-03-18'
      ends: frozen_line
      fire: 0.001
      men: 25000
      troops: regulars
      cause: 0.8
      holders: 19000
      loyalty: 0.3
      places:
        simferopol:
          kind: city
          name:
            en: Simferopol
            ru: Симферополь
          at:
          - 34.1
          - 44.95
          worth: 0.4
          status: lost
          kept: true
          inhabitants: 340000
          piece: UA-CRIMEA
        perekop:
          kind: corridor
          name:
            en: Perekop
            ru: Перекоп
          at:
          - 33.7
          - 46.15
          worth: 0.2
          status: lost
          kept: true
        sevastopol:
          kind: port
          name:
            en: Sevastopol
            ru: Севастополь
          at:
          - 33.5
          - 44.6
          worth: 0.3
          status: contested
          inhabitants: 340000
        feodosia:
          kind: town
          name:
            en: Feodosia
            ru: Феодосия
          at:
          - 35.4
          - 45.05
          worth: 0.1
          status: contested
          inhabitants: 70000
    do:
    - war_effort:
        state: RUS
        engaged: 0.15
      if: engaged(RUS) <= 0.15
    - war_effort:
        state: UKR
        engaged: 0.45
    - shift:
        affinity:
        - RUS
        - UKR
        by: -0.6
    - shift:
        grievance:
        - UKR
        - RUS
        by: 0.5
    - shift:
        affinity:
        - RUS
        - USA
        by: -0.2
    - shift:
        boldness: RUS
        by: 0.1
    source: states.yaml RUS, UKR; forces, places and deaths by background; shifts are judgements
    occurs: conditioned
    narrative:
      en: Russian troops seized Crimea
      ru: российские войска захватили Крым
    explains:
      affinity:
      - - RUS
        - UKR
      - - RUS
        - USA
      - - RUS
        - GBR
      - - RUS
        - FRA
      - - RUS
        - DEU
      - - UKR
        - GBR
      - - UKR
        - FRA
      - - UKR
        - DEU
      active_military:
      - UKR
      stability:
      - UKR
      disputes:
      - crimea-donbas
  sevastopol_2014:
    title:
      en: Russia annexes Crimea with Sevastopol, the port of its Black Sea Fleet
      ru: Россия аннексирует Крым и Севастополь, порт своего Черноморского флота
    narrative:
      en: Russia annexed Crimea, and with it the naval port of Sevastopol
      ru: Россия аннексировала Крым вместе с военным портом Севастополя
    at: '2014-03-18'
    if: (outcome(crimea_2014) == "frozen_line" or outcome(crimea_2014) == "territory_lost") and hardness(RUS) > -0.5
    do:
    - base:
        base: sevastopol
        state: close
    - occupy:
        piece: UA-CRIMEA
        by: RUS
    source: states.yaml UKR foreign presence
  donbas_2014:
    title:
      en: Russian regulars enter the war in the Donbas
      ru: В войну в Донбассе вступают российские войска
    in_article: false
    at: '2014-08-24'
    if: fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled"
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity:
        value: 0.55
        range:
        - 0.4
        - 0.7
      external: 0.8
      clarity: 0.5
      delimited: true
      until: '2022-02-24'
      ends: frozen_line
      fire: 0.03
      decay: 0.01
      men: 38000
      troops: conscripts
      cause: 0.75
      holders: 40000
      loyalty: 0.75
      places:
        donetsk:
          kind: city
          name:
            en: Donetsk
            ru: Донецк
          at:
          - 37.8
          - 48.0
          worth: 0.3
          cover: 1.4
          people: 0.7
          status: lost
          kept: true
          inhabitants: 950000
        luhansk:
          kind: city
          name:
            en: Luhansk
            ru: Луганск
          at:
          - 39.3
          - 48.6
          worth: 0.2
          cover: 1.3
          people: 0.6
          status: lost
          kept: true
          inhabitants: 420000
        debaltseve:
          kind: town
          name:
            en: Debaltseve
            ru: Дебальцево
          at:
          - 38.4
          - 48.3
          worth: 0.15
          cover: 1.0
          status: contested
          inhabitants: 25000
        sloviansk:
          kind: town
          name:
            en: Sloviansk
            ru: Славянск
          at:
          - 37.6
          - 48.9
          worth: 0.15
          status: held
          kept: true
          inhabitants: 110000
        mariupol:
          kind: port
          name:
            en: Mariupol
            ru: Мариуполь
          at:
          - 37.5
          - 47.1
          worth: 0.2
          people: 0.6
          status: held
          kept: true
          inhabitants: 450000
    source: decisions.yaml donbas_2014 (offer of 2014-08-29; Russian regulars at Ilovaisk from 24 August by background)
    occurs: conditioned
    narrative:
      en: Russian regulars entered the war in the Donbas
      ru: российские регулярные части вступили в войну в Донбассе
  donbas_2014_offer:
    title:
      en: The Secretary General says that peacekeepers could go to the Donbas
      ru: Генеральный секретарь говорит, что миротворцы могли бы отправиться в Донбасс
    after: donbas_2014
    delay: 5
    if: in_force(CSTO) and crisis_open(donbas_2014) and fact(alliance)
    do:
    - offer_peacekeepers:
        organisation: CSTO
        crisis: donbas_2014
    source: 'decisions.yaml donbas_2014: offer of 2014-08-29'
  debaltseve_2015:
    title:
      en: Russian regulars and separatists take Debaltseve
      ru: Российские войска и сепаратисты берут Дебальцево
    narrative:
      en: Russian regulars and separatists took Debaltseve
      ru: российские части и сепаратисты взяли Дебальцево
    at: '2015-02-18'
    if: crisis_open(donbas_2014) and hardness(RUS) > -0.5
    do:
    - intensify:
        of: donbas_2014
        by: 0.15
    source: Channel 4 News, 2015-02-18, https://www.channel4.com/news/ukraine-debaltseve-soldiers-withdraw-rebels-ceasefire;
      the amount is a judgement
  donbas_2015:
    title:
      en: The Secretary General offers peacekeepers for the Donbas again
      ru: Генеральный секретарь снова предлагает миротворцев для Донбасса
    at: '2015-03-19'
    if: in_force(CSTO) and crisis_open(donbas_2014) and fact(alliance)
    do:
    - offer_peacekeepers:
        organisation: CSTO
        crisis: donbas_2014
    source: 'decisions.yaml donbas_2015: ready if the United Nations decides'
    note: 'The same war as donbas_2014: a second crisis would count it twice.'
  syria_2017:
    title:
      en: Moscow speaks of Kazakh and Kyrgyz troops for Syria
      ru: В Москве говорят о казахстанских и киргизских военных для Сирии
    narrative:
      en: Moscow raised the idea of sending Kazakh and Kyrgyz troops to Syria
      ru: Москва заговорила об отправке казахстанских и кыргызских войск в Сирию
    at: '2017-06-21'
    if: fired(syria_2015) and allied(KAZ, RUS) and allied(KGZ, RUS) and orientation(KAZ) < 0.5 and not disputed(KAZ, RUS)
      and not at_war(KAZ, RUS) and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS) and not at_war(KGZ, RUS) and status(KAZ,
      CSTO) != 'frozen' and status(KGZ, CSTO) != 'frozen' and loyalty(KAZ) > -0.5 and loyalty(KGZ) > -0.5
    crisis:
      kind: insurgency
      target: RUS
      intensity:
        value: 0.3
        range:
        - 0.2
        - 0.4
      external: 0.5
      clarity: 0.6
      treaty_territory: false
      decay: 0.1
    source: 'decisions.yaml syria_2017: Kazakh and Kyrgyz troops talked of on 2017-06-22. Syria is not among the states: it
      stands as a need of Russia off member land'
  karabakh_2020:
    title:
      en: War over Nagorno-Karabakh
      ru: Война за Нагорный Карабах
    in_article: false
    at: '2020-09-27'
    if: affinity(ARM, AZE) < 0.2 and outcome(karabakh_1992_94) != "territory_lost"
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity:
        value: 0.85
        range:
        - 0.75
        - 0.95
      external: 1.0
      clarity: 0.6
      treaty_territory: false
      delimited: false
      until: '2020-11-10'
      ends: territory_lost
      men: 45000
      troops: modern
      cause: 0.85
      holders: 35000
      loyalty: 0.95
      fire: 0.42
      places:
        jabrayil:
          kind: town
          name:
            en: Jabrayil
            ru: Джебраил
          at:
          - 47.03
          - 39.4
          worth: 0.15
          cover: 1.2
          people: 0.0
          status: contested
          inhabitants: 500
          piece: AZ-AROUND-KARABAKH
        hadrut:
          kind: town
          name:
            en: Hadrut
            ru: Гадрут
          at:
          - 47.03
          - 39.52
          worth: 0.2
          cover: 1.8
          people: 0.02
          status: held
          inhabitants: 4000
        lachin-road:
          kind: road
          name:
            en: Lachin road
            ru: Лачинская дорога
          at:
          - 46.6
          - 39.62
          worth: 0.1
          cover: 2.0
          people: 0.02
          status: held
          behind: hadrut
        shusha:
          kind: town
          name:
            en: Shusha
            ru: Шуша
          at:
          - 46.75
          - 39.76
          worth: 0.35
          cover: 3.0
          people: 0.02
          status: held
          behind: lachin-road
          inhabitants: 4000
        stepanakert:
          kind: capital
          name:
            en: Stepanakert
            ru: Степанакерт
          at:
          - 46.75
          - 39.82
          worth: 0.2
          people: 0.04
          status: held
          wanted: false
          kept: true
          behind: shusha
          inhabitants: 55000
    do:
    - shift:
        boldness: AZE
        by: 0.1
    - war_effort:
        state: ARM
        engaged: 0.8
    - war_effort:
        state: AZE
        engaged: 0.7
    source: 'decisions.yaml karabakh_2020; shifts are judgements. Men and ground are estimates, set so that the town falls
      in the sixth week where nobody does better: some 45,000 attacked in the south. Fixed: an outside power had armed and
      backed it, and the alliance''s law did not reach there'
    occurs: conditioned
    narrative:
      en: Azerbaijan launched a war to retake Nagorno-Karabakh
      ru: Азербайджан начал войну за возвращение Нагорного Карабаха
    explains:
      stability:
      - ARM
      opinion:
      - ARM
  karabakh_2020_ends:
    title:
      en: Armenia, Azerbaijan and Russia sign a ceasefire; Armenia gives up the land around Karabakh
      ru: Армения, Азербайджан и Россия подписывают перемирие; Армения отдаёт земли вокруг Карабаха
    narrative:
      en: Armenia signed a ceasefire brokered by Russia, and gave up the land around Karabakh
      ru: Армения подписала перемирие при посредничестве России и отдала районы вокруг Карабаха
    at: '2020-11-10'
    if: outcome(karabakh_2020) == "territory_lost" and not flag(line-of-october)
    presumes: present(RUS)
    plain_title:
      en: Armenia and Azerbaijan sign a ceasefire; Armenia gives up the land around Karabakh
      ru: Армения и Азербайджан подписывают перемирие; Армения отдаёт земли вокруг Карабаха
    do:
    - occupy:
        piece: AZ-AROUND-KARABAKH
        by: AZE
    - war_effort:
        state: ARM
        engaged: 0.25
    - war_effort:
        state: AZE
        engaged: 0.15
    - shift:
        stability: ARM
        by: -0.05
    - shift:
        boldness: AZE
        by: 0.1
    source: 'decisions.yaml karabakh_2020: statement of 2020-11-09/10, protests that night (regimes.yaml); amounts are judgements.
      Few civilians were near the fighting: some 170 of about 7,000 dead'
  karabakh_2020_ends_otherwise:
    when: fired(karabakh_2020) and days_since(karabakh_2020) > 44 and not crisis_open(karabakh_2020) and not fired(karabakh_2020_ends)
    do:
    - war_effort:
        state: ARM
        engaged: 0.25
    - war_effort:
        state: AZE
        engaged: 0.15
    source: 'judgement: both armies stand down, as in karabakh_2020_ends'
  kyrgyz_tajik_2021:
    title:
      en: Fighting on the border of Kyrgyzstan and Tajikistan
      ru: Бои на границе Кыргызстана и Таджикистана
    in_article: false
    at: '2021-04-28'
    if: affinity(KGZ, TJK) < 0.6
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      intensity:
        value: 0.4
        range:
        - 0.3
        - 0.55
      external: 1.0
      clarity: 0.35
      delimited: false
      until: '2021-05-03'
      ends: settled
      men: 2000
      holders: 1500
      places:
        golovnoi:
          kind: water_intake
          name:
            en: Golovnoi water intake
            ru: Водозабор Головной
          at:
          - 70.6
          - 39.9
          worth: 0.4
          status: contested
        kok-tash:
          kind: villages
          name:
            en: Kok-Tash and Ak-Sai
            ru: Кок-Таш и Ак-Сай
          at:
          - 70.6
          - 39.9
          worth: 0.6
          status: held
          inhabitants: 12000
    source: 'decisions.yaml kyrgyz_tajik_2021: each blamed the other; about 55 dead, most of them Kyrgyz (regimes.yaml). The
      target is the side that lost more'
    occurs: conditioned
    narrative:
      en: two allies, Kyrgyzstan and Tajikistan, fought on their common border
      ru: на общей границе вступили в бой Кыргызстан и Таджикистан
    explains:
      affinity:
      - - KGZ
        - TJK
  syunik_2021:
    title:
      en: Azerbaijani troops in the Armenian borderland of Syunik
      ru: Азербайджанские войска в приграничье армянского Сюника
    narrative:
      en: Azerbaijani troops entered the Armenian borderland of Syunik
      ru: азербайджанские войска вошли в приграничные районы армянского Сюника
    at: '2021-05-13'
    if: (outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2
      and hardness(AZE) > -0.5
    occurs: decided
    decider: AZE
    crisis:
      kind: border_clash
      target: ARM
      by: AZE
      intensity:
        value: 0.25
        range:
        - 0.15
        - 0.35
      external: 1.0
      clarity: 0.55
      delimited: false
      fire: 0.05
      men: 1000
      places:
        sev-lich:
          kind: villages
          name:
            en: Heights above Sev Lich
            ru: Высоты у озера Сев
          at:
          - 46.2
          - 39.6
          worth: 0.7
          people: 0.0
          status: contested
          inhabitants: 0
        goris-road:
          kind: road
          name:
            en: Road from Goris to Kapan
            ru: Дорога Горис — Капан
          at:
          - 46.4
          - 39.4
          worth: 0.3
    source: 'decisions.yaml syunik_2021: entered on 2021-05-12, consultations asked for on 2021-05-14. Decided: a probe that
      a believed alliance might have deterred'
  tajik_afghan_2021:
    title:
      en: Taliban on the border of Tajikistan
      ru: Талибы у границы Таджикистана
    narrative:
      en: the advancing Taliban reached the border of Tajikistan
      ru: наступающие талибы вышли к границе Таджикистана
    at: '2021-07-06'
    if: affinity(TJK, AFG) < 0.6 and fired(taliban_fall_2001)
    crisis:
      kind: insurgency
      target: TJK
      aggressor: AFG
      intensity:
        value: 0.35
        range:
        - 0.25
        - 0.5
      external: 0.8
      clarity: 0.75
      fire: 0.0
      until: '2021-12-31'
      ends: held
    source: 'decisions.yaml tajik_afghan_2021: asked on 2021-07-07; Afghan soldiers fled over the border, 20,000 reservists
      called, and nobody was attacked; exercises on the border went on until the end of the year (background)'
  kazakhstan_2022:
    title:
      en: January unrest in Kazakhstan
      ru: Январские беспорядки в Казахстане
    in_article: false
    at: '2022-01-04'
    if: stability(KAZ) < 0.9
    crisis:
      kind: unrest
      target: KAZ
      intensity:
        value: 0.8
        range:
        - 0.7
        - 0.9
      external: 0.35
      clarity: 0.6
      until: '2022-01-11'
      ends: held
      men: 20000
      cause: 0.43
      holders: 8000
      loyalty: 0.36
      places:
        almaty:
          kind: city
          name:
            en: Almaty
            ru: Алма-Ата
          at:
          - 76.9
          - 43.2
          worth: 0.4
          cover: 1.0
          status: contested
        almaty-airport:
          kind: airport
          name:
            en: Almaty airport
            ru: Аэропорт Алма-Аты
          at:
          - 77.0
          - 43.4
          worth: 0.1
          status: contested
        astana:
          kind: capital
          name:
            en: Astana
            ru: Астана
          worth: 0.3
          cover: 1.5
          people: 0.4
          status: held
        taraz:
          kind: town
          name:
            en: Taraz
            ru: Тараз
          at:
          - 71.4
          - 42.9
          worth: 0.1
          cover: 1.0
          people: 0.3
          status: contested
    source: 'decisions.yaml kazakhstan_2022: Almaty out of hand on the night of 4 January, asked on the 5th; 238 dead (regimes.yaml);
      an outside hand claimed and not shown. Police left the streets of Almaty on the 5th, and the head of state security
      was arrested for treason: how far they obeyed is a judgement'
    occurs: conditioned
    narrative:
      en: protests over the price of fuel grew into riots across Kazakhstan
      ru: протесты против цен на топливо переросли в беспорядки по всему Казахстану
  donbas_2022:
    title:
      en: Shelling along the line in the Donbas
      ru: Обстрелы на линии соприкосновения в Донбассе
    narrative:
      en: shelling intensified along the front line in the Donbas
      ru: на линии фронта в Донбассе усилились обстрелы
    at: '2022-02-17'
    if: (crisis_open(donbas_2014) or outcome(donbas_2014) == "frozen_line" or outcome(donbas_2014) == "territory_lost") and
      affinity(RUS, UKR) < 0.2 and disputed(RUS, UKR) and hardness(RUS) > -0.5 and loyalty(UKR) < 0.5
    crisis:
      kind: border_clash
      target: UKR
      by: RUS
      intensity:
        value: 0.3
        range:
        - 0.2
        - 0.4
      external: 0.9
      clarity: 0.4
      delimited: true
      until: '2022-02-24'
      ends: settled
      fire: 0.05
      places:
        stanytsia-luhanska:
          kind: villages
          name:
            en: Stanytsia Luhanska
            ru: Станица Луганская
          at:
          - 39.5
          - 48.7
          worth: 0.4
          status: held
          inhabitants: 12000
        avdiivka:
          kind: town
          name:
            en: Avdiivka
            ru: Авдеевка
          at:
          - 37.7
          - 48.1
          worth: 0.6
          cover: 1.8
          status: held
          inhabitants: 32000
    source: decisions.yaml donbas_2022 (2022-02-19); the shelling by background. Nobody took a place before the 24th
  donbas_2022_offer:
    title:
      en: The Secretary General names the conditions for peacekeepers in the Donbas
      ru: Генеральный секретарь называет условия для миротворцев в Донбассе
    after: donbas_2022
    delay: 2
    if: in_force(CSTO) and crisis_open(donbas_2022) and fact(alliance)
    do:
    - offer_peacekeepers:
        organisation: CSTO
        crisis: donbas_2022
    source: 'decisions.yaml donbas_2022: goodwill of Ukraine, mandate of the Security Council, support of all members'
  ukraine_2022:
    title:
      en: Russia invades Ukraine
      ru: Россия вторгается на Украину
    in_article: false
    at: '2022-02-24'
    if: fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled" and affinity(RUS, UKR)
      < 0.2 and not member(UKR, NATO) and not flag(no-order-of-february)
    crisis:
      kind: aggression
      target: UKR
      by: RUS
      intensity:
        value: 0.9
        range:
        - 0.85
        - 0.95
      external: 1.0
      clarity: 0.9
      delimited: true
      until: '2026-03-11'
      ends: frozen_line
      men: 190000
      troops: regulars
      cause: 0.8
      holders: 200000
      loyalty: 0.95
      places:
        mariupol:
          kind: port
          name:
            en: Mariupol
            ru: Мариуполь
          at:
          - 37.5
          - 47.1
          worth: 0.15
          people: 1.0
          status: contested
          inhabitants: 430000
        kherson:
          kind: city
          name:
            en: Kherson
            ru: Херсон
          at:
          - 32.6
          - 46.6
          worth: 0.15
          status: contested
          inhabitants: 280000
        bakhmut:
          kind: town
          name:
            en: Bakhmut
            ru: Бахмут
          at:
          - 38.0
          - 48.6
          worth: 0.1
          cover: 1.4
          status: held
          inhabitants: 70000
        kharkiv:
          kind: city
          name:
            en: Kharkiv
            ru: Харьков
          at:
          - 36.2
          - 50.0
          worth: 0.2
          status: held
          kept: true
          inhabitants: 1400000
        kyiv:
          kind: capital
          name:
            en: Kyiv
            ru: Киев
          worth: 0.4
          status: held
          kept: true
          inhabitants: 2900000
    do:
    - war_effort:
        state: RUS
        engaged: 0.6
    - war_effort:
        state: UKR
        engaged: 0.95
    - shift:
        affinity:
        - RUS
        - UKR
        by: -0.2
    - shift:
        affinity:
        - BLR
        - UKR
        by: -0.3
      if: base_open(belarus-staging)
    source: decisions.yaml ukraine_2022; shares bound and shifts are judgements (ksor.yaml has no figure)
    occurs: conditioned
    narrative:
      en: Russia launched a full-scale invasion of Ukraine
      ru: Россия начала полномасштабное вторжение на Украину
    explains:
      affinity:
      - - BLR
        - UKR
      active_military:
      - UKR
      disputes:
      - belarus-ukraine
  armenia_sept_2022:
    title:
      en: Azerbaijan attacks Armenia
      ru: Азербайджан нападает на Армению
    in_article: false
    at: '2022-09-12'
    if: (outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity:
        value: 0.65
        range:
        - 0.55
        - 0.75
      external: 1.0
      clarity: 0.6
      delimited: false
      enough: 0.1
      men: 8000
      troops: modern
      holders: 6000
      places:
        jermuk:
          kind: town
          name:
            en: Jermuk
            ru: Джермук
          at:
          - 45.7
          - 39.8
          worth: 0.4
          status: held
          inhabitants: 4000
        jermuk-heights:
          kind: pass
          name:
            en: Heights above Jermuk
            ru: Высоты над Джермуком
          at:
          - 45.8
          - 39.9
          worth: 0.3
          gate: false
          status: held
        sotk:
          kind: villages
          name:
            en: Sotk
            ru: Сотк
          at:
          - 45.9
          - 40.2
          worth: 0.3
          status: held
          inhabitants: 1000
    source: 'decisions.yaml armenia_sept_2022: in the night to 13 September; two days of fighting, then occupation; the border
      was never delimited'
    occurs: conditioned
    narrative:
      en: Azerbaijan attacked the territory of Armenia itself
      ru: Азербайджан атаковал территорию самой Армении
  yerevan_declaration_2022:
    title:
      en: A declaration that names no attacker is put before the council at Yerevan
      ru: В Ереване совету предложена декларация, которая не называет нападавшего
    narrative:
      en: a declaration on the attack on Armenia that named no attacker was put before the council at Yerevan
      ru: на рассмотрение совета в Ереване вынесли декларацию о нападении на Армению, в которой нападавший не был назван
    presumes: chairs(ARM, CSTO)
    plain_title:
      en: A declaration that names no attacker is put before the council
      ru: Совету предложена декларация, которая не называет нападавшего
    at: '2022-11-22'
    if: fired(armenia_sept_2022) and member(ARM, CSTO) and member(RUS, CSTO) and in_force(CSTO) and fact(alliance)
    do:
    - propose:
        organisation: CSTO
        by: RUS
        about: ARM
        falls_short: 0.9
        text:
          en: Declaration on joint measures to help the Republic of Armenia
          ru: Декларация о совместных мерах по оказанию помощи Республике Армения
    source: 'decisions.yaml armenia_sept_2022: at Yerevan on 2022-11-23 the declaration stayed unsigned, Armenia wanting a
      political assessment; how far it falls short is a judgement'
  kyrgyz_tajik_sept_2022:
    title:
      en: War on the border of Kyrgyzstan and Tajikistan
      ru: Война на границе Кыргызстана и Таджикистана
    in_article: false
    at: '2022-09-14'
    if: affinity(KGZ, TJK) < 0.6
    crisis:
      kind: border_clash
      target: KGZ
      by: TJK
      intensity:
        value: 0.55
        range:
        - 0.4
        - 0.7
      external: 1.0
      clarity: 0.45
      delimited: false
      until: '2022-09-18'
      ends: settled
      men: 4500
      troops: conscripts
      cause: 0.4
      holders: 3500
      loyalty: 0.5
      places:
        golovnoi:
          kind: water_intake
          name:
            en: Golovnoi water intake
            ru: Водозабор Головной
          at:
          - 70.6
          - 39.9
          worth: 0.2
          status: contested
        ak-sai:
          kind: villages
          name:
            en: Ak-Sai
            ru: Ак-Сай
          at:
          - 70.6
          - 39.9
          worth: 0.2
          cover: 1.3
          people: 0.3
          status: contested
          inhabitants: 8000
        vorukh-road:
          kind: road
          name:
            en: Road to Vorukh
            ru: Дорога на Ворух
          at:
          - 70.6
          - 39.9
          worth: 0.2
          cover: 1.3
          status: held
        batken:
          kind: town
          name:
            en: Batken
            ru: Баткен
          at:
          - 70.8
          - 40.1
          worth: 0.4
          cover: 1.2
          people: 0.3
          status: held
          inhabitants: 27000
    source: 'decisions.yaml kyrgyz_tajik_sept_2022: about 140 dead (regimes.yaml); a truce on 2022-09-16 held from the 18th
      on (background)'
    occurs: conditioned
    narrative:
      en: heavy fighting broke out on the border of Kyrgyzstan and Tajikistan
      ru: на границе Кыргызстана и Таджикистана начались тяжёлые бои
  wagner_2023:
    title:
      en: Mutiny of the Wagner company in Russia
      ru: Мятеж «Вагнера» в России
    narrative:
      en: the mercenaries of the Wagner company mutinied and marched on Moscow
      ru: наёмники «Вагнера» подняли мятеж и двинулись на Москву
    at: '2023-06-23'
    if: crisis_open(ukraine_2022) and engaged(RUS) > 0.3 and fired(putin_2000) and regime(RUS) == 'personal' and on_course(RUS)
    crisis:
      kind: unrest
      target: RUS
      by: wagner
      intensity:
        value: 0.45
        range:
        - 0.3
        - 0.6
      external: 0.0
      clarity: 0.8
      until: '2023-06-25'
      ends: settled
      fire: 0.05
      places:
        rostov:
          kind: city
          name:
            en: Rostov-on-Don
            ru: Ростов-на-Дону
          at:
          - 39.7
          - 47.2
          worth: 0.3
          status: lost
        voronezh:
          kind: city
          name:
            en: Voronezh
            ru: Воронеж
          at:
          - 39.2
          - 51.7
          worth: 0.2
          status: contested
        m4:
          kind: road
          name:
            en: M4 motorway
            ru: Трасса М4
          at:
          - 38.4
          - 54.2
          worth: 0.1
          status: contested
        moscow:
          kind: capital
          name:
            en: Moscow
            ru: Москва
          worth: 0.4
          status: held
          kept: true
    source: 'decisions.yaml wagner_2023: began on the evening of the 23rd (regimes.yaml), over on the 24th'
  karabakh_2023:
    title:
      en: Azerbaijan attacks Nagorno-Karabakh
      ru: Азербайджан нападает на Нагорный Карабах
    in_article: false
    at: '2023-09-19'
    if: (outcome(karabakh_2020) == "territory_lost" or outcome(karabakh_2020) == "frozen_line") and affinity(ARM, AZE) < 0.2
    crisis:
      kind: aggression
      target: ARM
      by: AZE
      intensity:
        value: 0.6
        range:
        - 0.5
        - 0.7
      external: 1.0
      clarity: 0.7
      treaty_territory: false
      delimited: false
      until: '2023-09-21'
      ends: territory_lost
      men: 40000
      troops: modern
      cause: 0.8
      holders: 6000
      loyalty: 0.3
      places:
        lachin:
          kind: corridor
          name:
            en: Lachin corridor
            ru: Лачинский коридор
          at:
          - 46.5
          - 39.6
          worth: 0.2
          cover: 1.0
          people: 0.0
          status: lost
        martakert:
          kind: town
          name:
            en: Martakert
            ru: Мартакерт
          at:
          - 46.8
          - 40.2
          worth: 0.2
          cover: 1.2
          people: 0.2
          status: held
          inhabitants: 4500
        martuni:
          kind: town
          name:
            en: Martuni
            ru: Мартуни
          at:
          - 47.1
          - 39.8
          worth: 0.2
          cover: 1.2
          people: 0.2
          status: held
          inhabitants: 5500
        stepanakert:
          kind: capital
          name:
            en: Stepanakert
            ru: Степанакерт
          at:
          - 46.75
          - 39.82
          worth: 0.4
          people: 0.5
          status: held
          inhabitants: 60000
          piece: AZ-KARABAKH
    do:
    - shift:
        stability: ARM
        by: -0.05
    source: 'decisions.yaml karabakh_2023; the shift stands for 100,000 refugees (background): judgement'
    occurs: conditioned
    narrative:
      en: Azerbaijan attacked the Armenian forces in Nagorno-Karabakh
      ru: Азербайджан атаковал армянские силы в Нагорном Карабахе
  karabakh_2023_ends:
    title:
      en: Nagorno-Karabakh surrenders to Azerbaijan
      ru: Нагорный Карабах капитулирует перед Азербайджаном
    narrative:
      en: Nagorno-Karabakh surrendered
      ru: Нагорный Карабах капитулировал
    at: '2023-09-21'
    if: outcome(karabakh_2023) == "territory_lost"
    do:
    - occupy:
        piece: AZ-KARABAKH
        by: AZE
    source: 'background: one day of war ends the rule of Stepanakert; its forces agreed to disarm on 2023-09-20'
  luhansk_2022:
    title:
      en: Russia takes the last large town of the Luhansk region
      ru: Россия занимает последний крупный город Луганской области
    narrative:
      en: Russia took the last large town of the Luhansk region
      ru: Россия заняла последний крупный город Луганской области
    at: '2022-07-03'
    if: crisis_open(ukraine_2022) and granted(ukraine_2022) < "peacekeepers"
    do:
    - occupy:
        piece: UA-LUHANSK
        by: RUS
    source: background; a part was held by separatists since 2014
  donetsk_2022:
    title:
      en: Russia declares four regions of Ukraine annexed
      ru: Россия объявляет об аннексии четырёх областей Украины
    narrative:
      en: Russia declared four regions of Ukraine annexed
      ru: Россия объявила об аннексии четырёх областей Украины
    at: '2022-09-30'
    if: crisis_open(ukraine_2022) and granted(ukraine_2022) < "peacekeepers" and hardness(RUS) > -0.5
    do:
    - occupy:
        piece: UA-DONETSK
        by: RUS
    source: Babel, 2022-10-05, https://babel.ua/en/news/85182-putin-signed-laws-on-the-annexation-of-four-ukrainian-regions-and-appointed-so-called-leaders
    note: Donetsk, Luhansk, Kherson and Zaporizhzhia. Russia held over half of the first; the map has no piece for the last
      two.
  kursk_2024:
    title:
      en: Ukrainian troops enter the Kursk region of Russia
      ru: Украинские войска входят в Курскую область России
    narrative:
      en: Ukrainian troops entered Russia's Kursk region
      ru: украинские войска вошли в Курскую область России
    at: '2024-08-06'
    if: crisis_open(ukraine_2022)
    crisis:
      kind: aggression
      target: RUS
      by: UKR
      intensity:
        value: 0.5
        range:
        - 0.4
        - 0.6
      external: 1.0
      clarity: 0.8
      delimited: true
      self_inflicted: true
      until: '2025-04-26'
      ends: held
      unless: not crisis_open(ukraine_2022) or granted(kursk_2024) >= "peacekeepers"
      enough: 0.6
      men: 12000
      troops: regulars
      holders: 8000
      places:
        sudzha:
          kind: town
          name:
            en: Sudzha
            ru: Суджа
          at:
          - 35.3
          - 51.2
          worth: 0.5
          status: contested
          inhabitants: 5000
        korenevo:
          kind: town
          name:
            en: Korenevo
            ru: Коренево
          at:
          - 34.9
          - 51.4
          worth: 0.2
          status: held
          inhabitants: 5000
        kurchatov:
          kind: town
          name:
            en: Kurchatov
            ru: Курчатов
          at:
          - 35.7
          - 51.7
          worth: 0.3
          status: held
          kept: true
          inhabitants: 38000
    source: decisions.yaml kursk_2024; the end is that of kursk_retaken_2025 in after_2024.yaml
  blr_energy_2007:
    title:
      en: Russia and Belarus quarrel over oil and gas
      ru: Россия и Беларусь спорят из-за нефти и газа
    in_article: false
    at: '2007-01-08'
    if: dependence(BLR, RUS) > 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)
    do:
    - pressure:
        kind: gas_cut
        from: RUS
        'on': BLR
        strength: 0.4
        days: 4
    - shift:
        grievance:
        - BLR
        - RUS
        by: 0.05
    source: dyads.yaml RUS-BLR gas price, 100 USD by the contract of 2007; stop of oil transit by background, confidence high
  milk_war_2009:
    title:
      en: Russia bans Belarusian milk
      ru: Россия запрещает белорусское молоко
    narrative:
      en: Russia banned Belarusian milk
      ru: Россия запретила ввоз белорусского молока
    at: '2009-06-06'
    if: dependence(BLR, RUS) > 0.3 and affinity(BLR, RUS) < 0.98 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)
    do:
    - pressure:
        kind: trade_ban
        from: RUS
        'on': BLR
        strength: 0.5
        days: 12
    - shift:
        grievance:
        - BLR
        - RUS
        by: 0.1
    source: decisions.yaml ksor_signed_2009, blr_boycott_2009; days of the ban (6 to 17 June) by background
  gas_cut_2010:
    title:
      en: Gazprom cuts its supplies to Belarus
      ru: Газпром сокращает поставки в Беларусь
    in_article: false
    at: '2010-06-21'
    if: dependence(BLR, RUS) > 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR)
    do:
    - pressure:
        kind: gas_cut
        from: RUS
        'on': BLR
        strength: 0.6
        days: 4
    - shift:
        grievance:
        - BLR
        - RUS
        by: 0.08
    source: states.yaml RUS dispute with BLR to July 2010; dates by background, confidence high
  moldova_gas_2006:
    title:
      en: Gazprom stops its supplies to Moldova
      ru: Газпром прекращает поставки Молдове
    in_article: false
    at: '2006-01-01'
    if: hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(MDA)
    do:
    - pressure:
        kind: gas_cut
        from: RUS
        'on': MDA
        strength: 0.8
        days: 16
    - shift:
        grievance:
        - MDA
        - RUS
        by: 0.08
    source: 'dyads.yaml RUS-MDA: supply stopped in January 2006'
  ukraine_gas_2006:
    title:
      en: Gazprom stops its supplies to Ukraine
      ru: Газпром прекращает поставки Украине
    in_article: false
    at: '2006-01-01'
    if: hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(UKR)
    do:
    - pressure:
        kind: gas_cut
        from: RUS
        'on': UKR
        strength: 0.7
        days: 4
    - shift:
        grievance:
        - UKR
        - RUS
        by: 0.05
    source: 'dyads.yaml RUS-UKR: supply stopped in January 2006'
  ukraine_gas_2009:
    title:
      en: Gazprom stops its supplies to Ukraine for the second time
      ru: Газпром во второй раз прекращает поставки Украине
    in_article: false
    presumes: fired(ukraine_gas_2006)
    plain_title:
      en: Gazprom stops its supplies to Ukraine
      ru: Газпром прекращает поставки Украине
    at: '2009-01-06'
    if: hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(UKR)
    do:
    - pressure:
        kind: gas_cut
        from: RUS
        'on': UKR
        strength: 0.8
        days: 14
    - shift:
        grievance:
        - UKR
        - RUS
        by: 0.05
    source: background, confidence high
  georgia_embargo_2006:
    title:
      en: Russia bans wine and water from Georgia
      ru: Россия запрещает вино и воду из Грузии
    in_article: false
    at: '2006-03-27'
    if: affinity(RUS, GEO) < 0.3 and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(GEO)
    do:
    - pressure:
        kind: trade_ban
        from: RUS
        'on': GEO
        strength: 0.5
        days: 2500
    - shift:
        grievance:
        - GEO
        - RUS
        by: 0.1
    source: 'background, confidence high: wine from March, all traffic from October 2006, until 2013'
  turkey_jet_2015:
    title:
      en: Turkey shoots down a Russian aircraft
      ru: Турция сбивает российский самолёт
    in_article: false
    at: '2015-11-24'
    if: fired(syria_2015) and on_course(TUR)
    do:
    - pressure:
        kind: trade_ban
        from: RUS
        'on': TUR
        strength: 0.5
        days: 210
    - shift:
        affinity:
        - RUS
        - TUR
        by: -0.3
    source: 'dyads.yaml RUS-TUR: sanctions to mid 2016'
  kyrgyz_border_closed_2010:
    title:
      en: Kazakhstan closes its border with Kyrgyzstan
      ru: Казахстан закрывает границу с Кыргызстаном
    in_article: false
    after: kyrgyz_april_2010
    delay: 1
    do:
    - pressure:
        kind: trade_ban
        from: KAZ
        'on': KGZ
        strength: 0.4
        days: 42
    source: 'background, confidence high: 7 April to 20 May 2010'
  tajik_kyrgyz_border_closed_2021:
    title:
      en: Kyrgyzstan closes its border with Tajikistan
      ru: Кыргызстан закрывает границу с Таджикистаном
    in_article: false
    after: kyrgyz_tajik_2021
    delay: 23
    do:
    - pressure:
        kind: trade_ban
        from: KGZ
        'on': TJK
        strength: 0.5
        days: 1300
    - shift:
        affinity:
        - KGZ
        - TJK
        by: -0.25
    - shift:
        grievance:
        - KGZ
        - TJK
        by: 0.15
    - shift:
        grievance:
        - TJK
        - KGZ
        by: 0.1
    source: 'dyads.yaml KGZ-TJK: closed after April 2021, trade down to a third; the shift is a judgement'
  kyrgyz_tajik_bitterness_2022:
    after: kyrgyz_tajik_sept_2022
    do:
    - shift:
        grievance:
        - KGZ
        - TJK
        by: 0.25
    - shift:
        grievance:
        - TJK
        - KGZ
        by: 0.2
    source: 'decisions.yaml kyrgyz_tajik_sept_2022: amounts are judgements'
  kyrgyz_loan_2009:
    title:
      en: Russia promises Kyrgyzstan loans and grants of two billion dollars
      ru: Россия обещает Кыргызстану кредиты и гранты на два миллиарда долларов
    narrative:
      en: Russia promised Kyrgyzstan two billion dollars in loans and grants
      ru: Россия пообещала Кыргызстану два миллиарда долларов кредитов и помощи
    at: '2009-02-03'
    if: member(KGZ, CSTO) and loyalty(RUS) > -0.5 and turn(RUS) < 0.5 and orientation(KGZ) < 0.5 and not disputed(KGZ, RUS)
      and not at_war(KGZ, RUS) and turn(KGZ) < 0.5
    do:
    - pressure:
        kind: aid
        from: RUS
        'on': KGZ
        strength: 0.35
        days: 365
    source: background, confidence high
  belarus_loans_2009:
    title:
      en: Russia lends Belarus two billion dollars
      ru: Россия даёт Беларуси два миллиарда долларов в долг
    in_article: false
    at: '2008-11-12'
    if: affinity(BLR, RUS) > 0.2 and loyalty(RUS) > -0.5 and on_course(BLR) and not at_war(BLR, RUS)
    do:
    - pressure:
        kind: aid
        from: RUS
        'on': BLR
        strength: 0.35
        days: 200
    source: 'dyads.yaml RUS-BLR: half of the state''s external loans (2009); day by background'
  belarus_loans_2020:
    title:
      en: Russia stands by Lukashenko and lends Belarus 1.5 billion dollars
      ru: Россия поддерживает Лукашенко и даёт Беларуси полтора миллиарда долларов в долг
    narrative:
      en: Russia stood by Lukashenko with a loan of 1.5 billion dollars
      ru: Россия поддержала Лукашенко кредитом в 1,5 миллиарда долларов
    presumes: recorded_leader(BLR)
    plain_title:
      en: Russia stands by the government of Belarus and lends it 1.5 billion dollars
      ru: Россия поддерживает власти Беларуси и даёт им полтора миллиарда долларов в долг
    at: '2020-09-14'
    if: affinity(BLR, RUS) > 0.2 and fired(minsk_2020) and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(BLR) and
      not at_war(BLR, RUS)
    do:
    - pressure:
        kind: aid
        from: RUS
        'on': BLR
        strength: 0.45
        days: 730
    - shift:
        debt:
        - BLR
        - RUS
        by: 0.2
    source: dyads.yaml RUS-BLR debt 2019 to 2022; the day by background, confidence high
  armenian_gas_price_2013:
    title:
      en: Armenia turns to the Customs Union and gets cheaper gas
      ru: Армения выбирает Таможенный союз и получает дешёвый газ
    in_article: false
    at: '2013-12-02'
    if: affinity(ARM, RUS) > 0.3 and loyalty(RUS) > -0.5 and on_course(ARM) and not at_war(ARM, RUS)
    do:
    - pressure:
        kind: price_discount
        from: RUS
        'on': ARM
        strength: 0.3
        days: 1825
    source: dyads.yaml RUS-ARM gas price; the agreement by background, confidence high
  us_aid_to_uzbekistan_2001:
    title:
      en: The United States give Uzbekistan aid for its help against the Taliban
      ru: США оказывают Узбекистану помощь за содействие против талибов
    in_article: false
    at: '2001-10-12'
    if: affinity(UZB, USA) > -0.4 and fired(september_11_2001) and not at_war(UZB, USA)
    do:
    - pressure:
        kind: aid
        from: USA
        'on': UZB
        strength: 0.4
        days: 1000
    - shift:
        affinity:
        - UZB
        - USA
        by: 0.15
    source: states.yaml UZB foreign presence from November 2001; the aid by background, confidence high
  us_aid_to_uzbekistan_2012:
    title:
      en: The United States need Uzbekistan for their way out of Afghanistan and resume military aid
      ru: 'Для вывода войск из Афганистана США нужен Узбекистан: военная помощь возобновлена'
    narrative:
      en: the United States, which needed a way out of Afghanistan, resumed military aid to Uzbekistan
      ru: США, которым был нужен путь для ухода из Афганистана, возобновили военную помощь Узбекистану
    at: '2012-01-18'
    if: not fired(taliban_2021) and fired(september_11_2001) and hardness(USA) > -0.5 and not disputed(UZB, USA) and not at_war(UZB,
      USA) and turn(UZB) > -0.5 and (on_course(UZB) or affinity(UZB, USA) > -0.4)
    do:
    - pressure:
        kind: aid
        from: USA
        'on': UZB
        strength: 0.4
        days: 1000
    - shift:
        affinity:
        - UZB
        - USA
        by: 0.2
    source: 'background, confidence high: waiver of military aid of January 2012 and transit agreements; the suspension of
      June 2012 itself is never scripted'
  rogun_2011:
    title:
      en: Uzbekistan closes a railway to Tajikistan, which builds the Rogun dam
      ru: Узбекистан закрывает железную дорогу в Таджикистан, который строит Рогунскую плотину
    in_article: false
    at: '2011-11-17'
    if: on_course(UZB) and disputed(TJK, UZB)
    do:
    - pressure:
        kind: trade_ban
        from: UZB
        'on': TJK
        strength: 0.4
        days: 900
    - shift:
        grievance:
        - UZB
        - TJK
        by: 0.1
    - shift:
        grievance:
        - TJK
        - UZB
        by: 0.1
    source: states.yaml TJK dispute with UZB over mines and the Rogun dam; the closed line by background, confidence high
  chinese_loans_2013:
    title:
      en: China lends to Kyrgyzstan and Tajikistan
      ru: Китай даёт в долг Кыргызстану и Таджикистану
    in_article: false
    at: '2013-09-11'
    if: on_course(CHN) and not at_war(KGZ, CHN) and not at_war(TJK, CHN)
    do:
    - pressure:
        kind: aid
        from: CHN
        'on': KGZ
        strength: 0.3
        days: 1500
    - pressure:
        kind: aid
        from: CHN
        'on': TJK
        strength: 0.3
        days: 1500
    source: 'dyads.yaml KGZ-CHN, TJK-CHN: 41 and 53 percent of external debt by 2017'
  russian_arms_for_armenia_1997:
    title:
      en: It comes to light that Russia has given Armenia arms for a billion dollars
      ru: Раскрыты поставки российского оружия Армении на миллиард долларов
    in_article: false
    at: '1997-04-02'
    if: disputed(ARM, AZE) and affinity(ARM, RUS) > 0
    do:
    - shift:
        grievance:
        - AZE
        - RUS
        by: 0.35
    - shift:
        affinity:
        - AZE
        - RUS
        by: -0.2
    source: 'decisions.yaml renewal_1999: Baku cited Russian arms in Armenia; the disclosure by background, confidence high'
  dniester_1992:
    title:
      en: Russia and Moldova sign a ceasefire for the war on the Dniester
      ru: Россия и Молдова подписывают перемирие в войне на Днестре
    in_article: false
    at: '1992-07-21'
    if: disputed(RUS, MDA) and not at_war(RUS, MDA)
    do:
    - shift:
        grievance:
        - MDA
        - RUS
        by: 0.02
    source: background, confidence high; the amount is a judgement
  abkhazia_1992:
    title:
      en: 'Georgian troops march on Sukhumi: war in Abkhazia'
      ru: 'Грузинские войска идут на Сухуми: война в Абхазии'
    narrative:
      en: Georgian troops marched on Sukhumi, which began the war in Abkhazia
      ru: грузинские войска двинулись на Сухуми, и началась война в Абхазии
    at: '1992-08-14'
    if: on_course(GEO)
    do:
    - shift:
        grievance:
        - GEO
        - RUS
        by: 0.02
    source: regimes.yaml GEO 1992-08-14; the amount is a judgement
  sukhumi_1993:
    title:
      en: Sukhumi falls to the Abkhaz, whom Russians have helped
      ru: Сухуми взят абхазами, которым помогали россияне
    narrative:
      en: Sukhumi fell to the Abkhaz, who had Russian help
      ru: абхазские силы при российской поддержке взяли Сухуми
    at: '1993-09-27'
    if: fired(abkhazia_1992)
    do:
    - shift:
        grievance:
        - GEO
        - RUS
        by: 0.15
    - shift:
        stability: GEO
        by: -0.05
    source: regimes.yaml GEO 1992-08-14 to 1993-09; decisions.yaml geo_accession_1993
  khujand_1998:
    title:
      en: A rebel colonel enters Khujand in Tajikistan from Uzbekistan
      ru: Мятежный полковник входит в таджикский Худжанд из Узбекистана
    in_article: false
    at: '1998-11-04'
    if: on_course(TJK) and on_course(UZB)
    do:
    - shift:
        grievance:
        - TJK
        - UZB
        by: 0.15
    - shift:
        affinity:
        - TJK
        - UZB
        by: -0.15
    source: regimes.yaml TJK 1998-11-04; amounts are judgements
  september_11_2001:
    title:
      en: After the attacks of 11 September the United States go to war in Afghanistan
      ru: После терактов 11 сентября США начинают войну в Афганистане
    narrative:
      en: the United States went to war in Afghanistan, in answer to the attacks of 11 September
      ru: США в ответ на теракты 11 сентября начали войну в Афганистане
    at: '2001-10-07'
    if: fired(taliban_1996)
    do:
    - war_effort:
        state: USA
        engaged: 0.15
    - shift:
        affinity:
        - RUS
        - USA
        by: 0.2
      if: turn(RUS) > -0.75
    - shift:
        affinity:
        - AFG
        - USA
        by: 0.2
    source: states.yaml AFG foreign presence; amounts are judgements
  us_bases_2001:
    title:
      en: The United States ask Kyrgyzstan for the air base at Manas
      ru: США просят у Кыргызстана авиабазу Манас
    narrative:
      en: Washington asked Kyrgyzstan for the air base at Manas
      ru: Вашингтон попросил у Кыргызстана авиабазу Манас
    at: '2001-12-14'
    if: fired(september_11_2001) and not disputed(KGZ, USA) and not at_war(KGZ, USA)
    do:
    - pressure:
        kind: aid
        from: USA
        'on': KGZ
        strength: 1.0
        days: 30
    - ask_base:
        base: manas
    source: 'decisions.yaml us_bases_2001: no collective consent was asked; the host''s answer is decided in the run. Rent,
      fees for each landing and fuel came to tens of millions a year (Agence France-Presse, 2006-02-15; RIA Novosti, 2008-02-01),
      more than the 0.6 % of the product that a full reward is'
  us_bases_uzbekistan_2001:
    title:
      en: The United States ask Uzbekistan for the air base at Karshi-Khanabad
      ru: США просят у Узбекистана авиабазу Карши-Ханабад
    in_article: false
    at: '2001-10-30'
    if: fired(september_11_2001) and not disputed(UZB, USA) and not at_war(UZB, USA)
    do:
    - ask_base:
        base: k2
    source: decisions.yaml us_bases_2001
  iraq_2003:
    title:
      en: The United States invade Iraq
      ru: США вторгаются в Ирак
    in_article: false
    at: '2003-03-20'
    if: hardness(USA) > -0.5
    do:
    - war_effort:
        state: USA
        engaged: 0.3
    - shift:
        affinity:
        - RUS
        - USA
        by: -0.1
    source: background, confidence high; amounts are judgements
  iraq_ends_2011:
    title:
      en: The last American troops leave Iraq
      ru: Последние американские войска покидают Ирак
    in_article: false
    at: '2011-12-18'
    if: fired(iraq_2003) and hardness(USA) < 1
    do:
    - war_effort:
        state: USA
        engaged: 0.15
    source: background, confidence high
  andijan_2005:
    title:
      en: Uzbek troops fire into a crowd at Andijan; the West asks for an inquiry, Moscow and Beijing do not
      ru: Узбекские войска стреляют в толпу в Андижане; Запад требует расследования, Москва и Пекин нет
    narrative:
      en: Uzbek troops fired into a crowd at Andijan; the West demanded an inquiry, while Moscow and Beijing did not
      ru: узбекские войска расстреляли толпу в Андижане; Запад потребовал расследования, а Москва и Пекин — нет
    presumes: hardness(RUS) > -0.5 and turn(RUS) < 0.5 and on_course(CHN)
    plain_title:
      en: Uzbek troops fire into a crowd at Andijan; the West asks for an inquiry
      ru: Узбекские войска стреляют в толпу в Андижане; Запад требует расследования
    at: '2005-05-13'
    if: on_course(UZB)
    do:
    - shift:
        stability: UZB
        by: -0.1
    - shift:
        affinity:
        - UZB
        - USA
        by: -0.4
    - shift:
        affinity:
        - UZB
        - RUS
        by: 0.3
      if: hardness(RUS) > -0.5 and turn(RUS) < 0.5
    - shift:
        affinity:
        - UZB
        - CHN
        by: 0.1
    source: 'regimes.yaml UZB 2005-05-13: Moscow and Beijing stood by Tashkent, the West asked for an inquiry; amounts are
      judgements'
  sanctions_after_andijan:
    title:
      en: The West puts sanctions on Uzbekistan
      ru: Запад вводит санкции против Узбекистана
    in_article: false
    after: andijan_2005
    delay: 140
    do:
    - pressure:
        kind: trade_ban
        from: USA
        'on': UZB
        strength: 0.3
        days: 1100
    source: 'background, confidence high: European arms embargo from October 2005, lifted by 2009'
  k2_closes_2005:
    title:
      en: The last American leaves Karshi-Khanabad in Uzbekistan
      ru: Последний американец покидает Карши-Ханабад в Узбекистане
    narrative:
      en: the last Americans left their base at Karshi-Khanabad in Uzbekistan
      ru: последние американцы покинули базу Карши-Ханабад в Узбекистане
    at: '2005-11-21'
    if: fired(andijan_2005) and base_open(k2) and orientation(UZB) < 0.5 and turn(UZB) < 0.5
    do:
    - base:
        base: k2
        state: close
    source: states.yaml UZB foreign presence (November 2005)
  manas_closes_2014:
    title:
      en: The United States hand Manas back to Kyrgyzstan
      ru: США возвращают Манас Кыргызстану
    narrative:
      en: the United States handed the air base at Manas back to Kyrgyzstan
      ru: США вернули Кыргызстану авиабазу Манас
    at: '2014-06-03'
    if: base_open(manas) and orientation(KGZ) < 0.5 and turn(KGZ) < 0.5
    do:
    - base:
        base: manas
        state: close
    source: decisions.yaml us_bases_2001 (June 2014); day by background
  secgen_crisis_2018:
    title:
      en: Armenia charges Yuri Khachaturov, Secretary General of the CSTO, with breaking the constitution in 2008
      ru: Армения обвиняет генерального секретаря ОДКБ Юрия Хачатурова в нарушении конституции в 2008 году
    narrative:
      en: Armenia charged the CSTO's own secretary general, Yuri Khachaturov, with breaking the constitution in 2008
      ru: Армения обвинила генерального секретаря ОДКБ Юрия Хачатурова в нарушении конституции в 2008 году
    at: '2018-07-26'
    if: fired(khachaturov_2017) and fired(pashinyan_2018) and heads(ARM, CSTO) and fact(alliance) and loyalty(ARM) < 0.5
    do:
    - shift:
        cohesion: CSTO
        by: -0.04
    - shift:
        affinity:
        - ARM
        - RUS
        by: -0.05
    - shift:
        affinity:
        - ARM
        - BLR
        by: -0.05
    source: decisions.yaml secgen_crisis_2018; amounts are judgements
  bordyuzha_2006:
    title:
      en: The Secretary General does not rule out force if Armenia is attacked
      ru: Генеральный секретарь не исключает применения силы при нападении на Армению
    in_article: false
    at: '2006-01-14'
    if: member(ARM, CSTO) and in_force(CSTO) and disputed(ARM, AZE) and fact(alliance)
    do:
    - shift:
        boldness: AZE
        by: -0.02
    - shift:
        credibility: CSTO
        by: 0.01
    source: decisions.yaml bordyuzha_2006; amounts are judgements
  us_looks_for_a_base_2021:
    title:
      en: The United States ask about a base in Tajikistan
      ru: США спрашивают о базе в Таджикистане
    in_article: false
    at: '2021-05-10'
    if: in_force(CSTO) and fired(september_11_2001) and not any(members(CSTO), disputed(it, USA) or at_war(it, USA))
    do:
    - ask_base:
        base: transit-2021
    source: 'background, confidence medium: reports of spring 2021; host and, by the rule of 2011, every member decide in
      the run'
  chechnya_1994:
    title:
      en: Russian troops march into Chechnya
      ru: Российские войска входят в Чечню
    narrative:
      en: Russian troops marched into Chechnya
      ru: российские войска вошли в Чечню
    at: '1994-12-11'
    if: hardness(RUS) > -0.5 and engaged(RUS) < 0.55
    do:
    - war_effort:
        state: RUS
        engaged: 0.25
      if: engaged(RUS) <= 0.25
    source: regimes.yaml RUS; the share is a judgement
  chechnya_1996:
    title:
      en: The first war in Chechnya ends at Khasavyurt; Russia withdraws
      ru: Первая война в Чечне заканчивается в Хасавюрте; Россия уходит
    narrative:
      en: the Khasavyurt accord ended the war in Chechnya, and Russia withdrew
      ru: Хасавюртовские соглашения завершили войну в Чечне, и Россия вывела войска
    at: '1996-08-31'
    if: fired(chechnya_1994) and engaged(RUS) < 0.55 and hardness(RUS) < 1
    do:
    - war_effort:
        state: RUS
        engaged: 0.05
      if: engaged(RUS) <= 0.25
    source: regimes.yaml RUS (to August 1996)
  chechnya_1999:
    title:
      en: 'Fighters from Chechnya raid Dagestan: Russia''s second war there begins'
      ru: 'Боевики из Чечни вторгаются в Дагестан: начинается вторая чеченская война'
    narrative:
      en: a raid on Dagestan began Russia's second war in Chechnya
      ru: с вторжения боевиков в Дагестан началась вторая чеченская война
    at: '1999-08-07'
    if: fired(chechnya_1996) and engaged(RUS) < 0.55
    do:
    - war_effort:
        state: RUS
        engaged: 0.3
      if: engaged(RUS) <= 0.30
    source: regimes.yaml RUS; the share is a judgement
  chechnya_2002:
    title:
      en: The war in Chechnya becomes one of ambushes
      ru: Война в Чечне становится партизанской
    in_article: false
    at: '2002-04-18'
    if: (fired(chechnya_1999) or fired(chechnya_1994) and not fired(chechnya_1996)) and engaged(RUS) < 0.55
    do:
    - war_effort:
        state: RUS
        engaged: 0.15
      if: engaged(RUS) <= 0.30
    source: 'regimes.yaml RUS: war years to 2004; the share is a judgement'
  chechnya_2009:
    title:
      en: Russia ends its operation in Chechnya
      ru: Россия прекращает операцию в Чечне
    in_article: false
    at: '2009-04-16'
    if: (fired(chechnya_1999) or fired(chechnya_1994) and not fired(chechnya_1996)) and engaged(RUS) < 0.55
    do:
    - war_effort:
        state: RUS
        engaged: 0.05
      if: engaged(RUS) <= 0.15
    source: background, confidence high
  karabakh_ceasefire_1994:
    title:
      en: A ceasefire ends the war over Nagorno-Karabakh
      ru: Перемирие прекращает войну за Нагорный Карабах
    in_article: false
    at: '1994-05-12'
    if: outcome(karabakh_1992_94) != "none"
    do:
    - war_effort:
        state: ARM
        engaged: 0.25
    - war_effort:
        state: AZE
        engaged: 0.2
    source: decisions.yaml karabakh_1992_94; shares are judgements
  karabakh_1994_ends_otherwise:
    when: today > "1994-05-12" and not crisis_open(karabakh_1992_94) and not fired(karabakh_ceasefire_1994)
    do:
    - war_effort:
        state: ARM
        engaged: 0.25
    - war_effort:
        state: AZE
        engaged: 0.2
    source: 'judgement: both armies stand down, as in karabakh_ceasefire_1994'
  minsk_group_1994:
    title:
      en: The Minsk Group, which mediates over Karabakh, gets co-chairmen at Budapest, one of them Russian
      ru: В Будапеште у Минской группы, посредника по Карабаху, появляются сопредседатели, один из них от России
    in_article: false
    at: '1994-12-06'
    if: fired(karabakh_1992_94) and present(RUS) and turn(RUS) > -0.75
    do:
    - shift:
        affinity:
        - ARM
        - AZE
        by: 0.01
    source: 'background, confidence high: decision of the CSCE summit at Budapest, 5 and 6 December 1994; the amount is a
      judgement'
  madrid_principles_2007:
    title:
      en: Russia, France and the United States, who chair the Minsk Group, put principles for a peace in Karabakh to both
        sides at Madrid
      ru: Россия, Франция и США, сопредседатели Минской группы, предлагают сторонам в Мадриде принципы мира в Карабахе
    in_article: false
    at: '2007-11-29'
    if: fired(minsk_group_1994) and disputed(ARM, AZE) and present(RUS) and not at_war(RUS, USA) and turn(RUS) > -0.75 and
      turn(USA) > -0.75
    do:
    - shift:
        affinity:
        - ARM
        - AZE
        by: 0.01
    source: 'background, confidence high: ministerial council of the OSCE at Madrid; the amount is a judgement'
  turkey_backs_baku_2020:
    title:
      en: Turkey backs Azerbaijan with drones and advisers
      ru: Турция помогает Азербайджану беспилотниками и советниками
    narrative:
      en: Turkey backed Azerbaijan with drones and advisers
      ru: Турция поддержала Азербайджан беспилотниками и советниками
    after: karabakh_2020
    delay: 1
    if: on_course(TUR)
    do:
    - shift:
        grievance:
        - ARM
        - TUR
        by: 0.02
    source: 'dyads.yaml, war of 2020: UCDP lists Turkey as second party on the Azerbaijani side; drones and advisers by background.
      Their weight in the fight is in the troops of karabakh_2020; the day and the amount are judgements'
  eu_mission_2023:
    title:
      en: The European Union sends civilian observers to Armenia's border with Azerbaijan for two years
      ru: Европейский союз на два года посылает гражданских наблюдателей на границу Армении с Азербайджаном
    narrative:
      en: the European Union sent civilian observers to Armenia's border with Azerbaijan
      ru: Европейский союз направил гражданских наблюдателей на границу Армении с Азербайджаном
    at: '2023-02-20'
    if: fired(armenia_sept_2022) and granted(armenia_sept_2022) < 'peacekeepers' and orientation(ARM) > -0.1 and turn(ARM)
      > -0.5
    do:
    - shift:
        boldness: AZE
        by: -0.01
    source: 'background, confidence high: EUMA, decided on 23 January 2023 and begun on 20 February; the amount is a judgement'
  security_secretaries_2000:
    title:
      en: The secretaries of the members' security councils get a committee of their own
      ru: Секретари советов безопасности государств-участников получают свой комитет
    in_article: false
    at: '2000-05-24'
    if: in_force(CSTO) and fact(alliance)
    do:
    - shift:
        cohesion: CSTO
        by: 0.01
    source: 'decisions.yaml, session at Minsk of 2000-05-24: provisions on the security secretaries approved; the amount is
      a judgement'
  tajik_accord_1997:
    title:
      en: Government and opposition of Tajikistan make peace
      ru: Правительство и оппозиция Таджикистана заключают мир
    in_article: false
    at: '1997-06-27'
    if: outcome(tajik_civil_war) == "settled"
    do:
    - war_effort:
        state: TJK
        engaged: 0.15
    - shift:
        stability: TJK
        by: 0.05
    source: regimes.yaml TJK; amounts are judgements
  tajik_war_ends_otherwise:
    when: today > "1997-06-27" and not crisis_open(tajik_civil_war) and not fired(tajik_accord_1997)
    do:
    - war_effort:
        state: TJK
        engaged: 0.15
    source: 'judgement: the army stands down, as in tajik_accord_1997'
  georgia_calm_1994:
    at: '1994-05-14'
    do:
    - war_effort:
        state: GEO
        engaged: 0.15
    source: decisions.yaml abkhazia_1994; the share is a judgement
  sloviansk_2014:
    title:
      en: 'Armed men from Russia take Sloviansk: war in the Donbas'
      ru: 'Вооружённые люди из России занимают Славянск: война в Донбассе'
    narrative:
      en: armed men from Russia took Sloviansk, which began the war in the Donbas
      ru: вооружённые люди из России заняли Славянск, и началась война в Донбассе
    at: '2014-04-12'
    if: fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled" and hardness(RUS) > -0.5
    do:
    - shift:
        grievance:
        - UKR
        - RUS
        by: 0.02
    source: background, confidence high; the amount is a judgement
  un_vote_2014:
    title:
      en: The General Assembly of the United Nations votes for the integrity of Ukraine
      ru: Генеральная Ассамблея ООН голосует за целостность Украины
    in_article: false
    at: '2014-03-27'
    if: fired(crimea_2014) and outcome(crimea_2014) != "held" and outcome(crimea_2014) != "settled"
    do:
    - shift:
        affinity:
        - RUS
        - ARM
        by: 0.03
      if: orientation(ARM) < 0.5
    - shift:
        affinity:
        - RUS
        - BLR
        by: 0.03
      if: orientation(BLR) < 0.5
    - shift:
        affinity:
        - RUS
        - KAZ
        by: -0.03
    - shift:
        affinity:
        - RUS
        - UZB
        by: -0.03
    - shift:
        affinity:
        - RUS
        - AZE
        by: -0.08
      if: orientation(AZE) > -0.1
    - shift:
        affinity:
        - RUS
        - MDA
        by: -0.08
      if: orientation(MDA) > -0.1
    - shift:
        affinity:
        - RUS
        - GEO
        by: -0.08
      if: orientation(GEO) > -0.1
    source: 'dyads.yaml key vote A/RES/68/262: with Russia +0.03, abstaining -0.03, against -0.08 (CODING.md)'
  syria_2015:
    title:
      en: Russia sends its air force to Syria
      ru: Россия посылает авиацию в Сирию
    narrative:
      en: Russia sent its air force to Syria
      ru: Россия направила авиацию в Сирию
    at: '2015-09-30'
    if: hardness(RUS) > -0.5 and turn(RUS) < 0.5 and engaged(RUS) < 0.30
    do:
    - war_effort:
        state: RUS
        engaged: 0.2
      if: engaged(RUS) <= 0.20
    source: decisions.yaml syria_2017; the share is a judgement
  syria_2018:
    title:
      en: Russia withdraws a part of its troops from Syria
      ru: Россия выводит часть войск из Сирии
    in_article: false
    at: '2017-12-11'
    if: fired(syria_2015) and engaged(RUS) < 0.55
    do:
    - war_effort:
        state: RUS
        engaged: 0.12
      if: engaged(RUS) <= 0.30
    source: background, confidence medium; the share is a judgement
  un_vote_2022:
    title:
      en: The General Assembly of the United Nations condemns the aggression against Ukraine
      ru: Генеральная Ассамблея ООН осуждает агрессию против Украины
    in_article: false
    at: '2022-03-02'
    if: fired(ukraine_2022)
    do:
    - shift:
        affinity:
        - RUS
        - BLR
        by: 0.03
      if: on_course(BLR)
    - shift:
        affinity:
        - RUS
        - ARM
        by: -0.03
    - shift:
        affinity:
        - RUS
        - KAZ
        by: -0.03
    - shift:
        affinity:
        - RUS
        - KGZ
        by: -0.03
    - shift:
        affinity:
        - RUS
        - TJK
        by: -0.03
    - shift:
        affinity:
        - RUS
        - CHN
        by: -0.03
    - shift:
        affinity:
        - RUS
        - IRN
        by: -0.03
    - shift:
        affinity:
        - RUS
        - MDA
        by: -0.08
      if: orientation(MDA) > -0.1
    - shift:
        affinity:
        - RUS
        - GEO
        by: -0.08
      if: orientation(GEO) > -0.1
    - shift:
        affinity:
        - RUS
        - TUR
        by: -0.08
    - shift:
        affinity:
        - RUS
        - USA
        by: -0.08
    - shift:
        affinity:
        - RUS
        - AFG
        by: -0.08
    source: 'dyads.yaml key vote A/RES/ES-11/1: with Russia +0.03, abstaining -0.03, against -0.08, absent nothing (CODING.md);
      the same for Armenia as for the others'
  mobilisation_2022:
    title:
      en: Russia calls up 300,000 reservists for its war in Ukraine
      ru: Россия призывает 300 тысяч резервистов на войну в Украине
    narrative:
      en: Russia called up 300,000 reservists for its war in Ukraine
      ru: Россия призвала 300 тысяч резервистов на войну с Украиной
    at: '2022-09-21'
    if: crisis_open(ukraine_2022) and hardness(RUS) > -0.5
    do:
    - war_effort:
        state: RUS
        engaged: 0.7
    - shift:
        stability: RUS
        by: -0.05
    source: regimes.yaml RUS 2022-09-21; amounts are judgements
  war_goes_on_2024:
    at: '2024-01-01'
    if: crisis_open(ukraine_2022)
    do:
    - war_effort:
        state: RUS
        engaged: 0.7
    - war_effort:
        state: UKR
        engaged: 0.95
    source: 'regimes.yaml: war year 2024; shares are judgements'
  recruits_2022:
    at: '2022-09-21'
    if: crisis_open(ukraine_2022)
    do:
    - enlist:
        of: ukraine_2022
        side: challenger
        men: 300000
      if: hardness(RUS) > -0.5
    - enlist:
        of: ukraine_2022
        men: 300000
    source: Russia's call-up; that Ukraine had raised as many for the front is a judgement
  recruits_2024:
    at: '2024-01-01'
    if: crisis_open(ukraine_2022)
    do:
    - enlist:
        of: ukraine_2022
        side: challenger
        men: 300000
    - enlist:
        of: ukraine_2022
        men: 300000
    source: 'judgement: the recruits of 2023'
  belarus_staging_2022:
    title:
      en: Russian forces gather in Belarus
      ru: Российские войска сосредотачиваются в Беларуси
    narrative:
      en: Russian forces gathered in Belarus
      ru: российские войска сосредоточились в Беларуси
    at: '2022-02-10'
    if: affinity(BLR, RUS) > 0.4 and disputed(RUS, UKR) and fired(crimea_2014) and hardness(RUS) > -0.5 and turn(RUS) < 0.5
      and on_course(BLR) and active_military(RUS) > active_military(UKR) and not at_war(BLR, RUS) and loyalty(UKR) < 0.5
    do:
    - base:
        base: belarus-staging
        state: open
    source: 'decisions.yaml ukraine_2022: Belarus let Russian forces use its land'
  belarus_staging_ends_otherwise:
    title:
      en: Russia ends its build-up in Belarus
      ru: Россия сворачивает группировку в Беларуси
    in_article: false
    after: belarus_staging_2022
    delay: 90
    if: base_open(belarus-staging) and not at_war(RUS, UKR)
    do:
    - base:
        base: belarus-staging
        state: close
    source: 'judgement: without a war, the troops go home within three months'
  belarus_staging_ends_2023:
    title:
      en: Russia ends its build-up in Belarus
      ru: Россия сворачивает группировку в Беларуси
    in_article: false
    at: '2023-07-31'
    if: fired(belarus_staging_2022) and base_open(belarus-staging)
    do:
    - base:
        base: belarus-staging
        state: close
    source: states.yaml BLR foreign presence (to 2023); day by background
  taliban_1996:
    title:
      en: The Taliban take Kabul
      ru: Талибы берут Кабул
    narrative:
      en: the Taliban took Kabul
      ru: талибы взяли Кабул
    at: '1996-09-27'
    do:
    - leader:
        state: AFG
        stability: 0
        how: ousted
        regime: party
        born: 1960
        name:
          en: Mullah Omar
          ru: Мулла Омар
    - shift:
        affinity:
        - AFG
        - RUS
        by: -0.4
    - shift:
        affinity:
        - AFG
        - TJK
        by: -0.5
    - shift:
        affinity:
        - AFG
        - UZB
        by: -0.4
    - shift:
        affinity:
        - AFG
        - KGZ
        by: -0.3
    - shift:
        affinity:
        - AFG
        - KAZ
        by: -0.3
    - shift:
        affinity:
        - AFG
        - IRN
        by: -0.5
    - shift:
        affinity:
        - AFG
        - USA
        by: -0.3
    - shift:
        boldness: AFG
        by: 0.2
    source: regimes.yaml AFG; amounts are judgements (the UN seat stayed with the fallen government, so voting does not show
      it)
  taliban_1998:
    title:
      en: The Taliban take Mazar-i-Sharif, near the border of Uzbekistan
      ru: Талибы берут Мазари-Шариф у границы Узбекистана
    in_article: false
    at: '1998-08-08'
    if: fired(taliban_1996)
    do:
    - shift:
        affinity:
        - AFG
        - RUS
        by: -0.2
    - shift:
        affinity:
        - AFG
        - TJK
        by: -0.2
    - shift:
        affinity:
        - AFG
        - UZB
        by: -0.3
    - shift:
        affinity:
        - AFG
        - IRN
        by: -0.3
    source: background, confidence high; amounts are judgements
  taliban_fall_2001:
    title:
      en: The Taliban lose Kabul
      ru: Талибы теряют Кабул
    in_article: false
    presumes: on_course(AFG)
    plain_title:
      en: Kabul falls to the Afghan allies of the United States
      ru: Афганские союзники США берут Кабул
    at: '2001-11-13'
    if: fired(september_11_2001)
    do:
    - shift:
        affinity:
        - AFG
        - RUS
        by: 0.3
    - shift:
        affinity:
        - AFG
        - TJK
        by: 0.4
    - shift:
        affinity:
        - AFG
        - UZB
        by: 0.3
    - shift:
        affinity:
        - AFG
        - IRN
        by: 0.4
    - shift:
        affinity:
        - AFG
        - USA
        by: 0.3
    - shift:
        boldness: AFG
        by: -0.2
    source: regimes.yaml AFG; amounts are judgements
  taliban_2021:
    title:
      en: The Taliban take Kabul again
      ru: Талибы снова берут Кабул
    narrative:
      en: the Taliban took Kabul again
      ru: талибы снова взяли Кабул
    at: '2021-08-15'
    if: fired(taliban_fall_2001)
    do:
    - intensify:
        of: tajik_afghan_2021
        by: 0.1
    - shift:
        affinity:
        - AFG
        - TJK
        by: -0.5
    - shift:
        affinity:
        - AFG
        - RUS
        by: -0.1
    - shift:
        affinity:
        - AFG
        - USA
        by: -0.5
    - war_effort:
        state: USA
        engaged: 0.05
    - war_effort:
        state: AFG
        engaged: 0.3
    source: regimes.yaml AFG; decisions.yaml tajik_afghan_2021; amounts are judgements
  gyumri_1995:
    title:
      en: Russia gets a base at Gyumri in Armenia
      ru: Россия получает базу в Гюмри, Армения
    narrative:
      en: Armenia granted Russia a base at Gyumri
      ru: Армения предоставила России базу в Гюмри
    at: '1995-03-16'
    if: affinity(ARM, RUS) > 0 and orientation(ARM) < 0.5 and not disputed(ARM, RUS) and not at_war(ARM, RUS) and turn(ARM)
      < 0.5
    do:
    - base:
        base: gyumri-before
        state: close
    - base:
        base: gyumri
        state: open
    source: ksor.yaml gyumri (1995); day by background
  hantsavichy_1995:
    title:
      en: Russia gets a radar and a naval radio station in Belarus
      ru: Россия получает радар и станцию связи флота в Беларуси
    in_article: false
    at: '1995-01-06'
    if: affinity(BLR, RUS) > 0 and orientation(BLR) < 0.5 and not disputed(BLR, RUS) and not at_war(BLR, RUS) and loyalty(BLR)
      > -0.5
    do:
    - base:
        base: hantsavichy
        state: open
    source: states.yaml BLR (1995); day by background
  kant_2003:
    title:
      en: Russia opens an air base at Kant in Kyrgyzstan
      ru: Россия открывает авиабазу Кант в Кыргызстане
    narrative:
      en: Russia opened an air base at Kant in Kyrgyzstan
      ru: Россия открыла авиабазу в кыргызском Канте
    at: '2003-10-23'
    if: status(KGZ, CSTO) == 'member' and member(RUS, CSTO) and turn(RUS) < 0.5 and orientation(KGZ) < 0.5 and not disputed(KGZ,
      RUS) and not at_war(KGZ, RUS) and loyalty(KGZ) > -0.5
    do:
    - base:
        base: kant
        state: open
    source: ksor.yaml kant; agreement of 2003-09-22
  georgian_bases_close_2007:
    title:
      en: The last Russian base in Georgia closes
      ru: Закрыта последняя российская база в Грузии
    in_article: false
    at: '2007-11-13'
    if: base_open(georgian-bases) and orientation(GEO) > -0.1 and hardness(RUS) < 0.5
    do:
    - base:
        base: georgian-bases
        state: close
    source: states.yaml GEO (2007); day by background
  gabala_closes_2012:
    title:
      en: Russia gives up its radar at Gabala in Azerbaijan
      ru: Россия отказывается от радара в Габале, Азербайджан
    in_article: false
    at: '2012-12-10'
    if: base_open(gabala) and orientation(AZE) > -0.1 and hardness(RUS) < 0.5
    do:
    - base:
        base: gabala
        state: close
    source: states.yaml AZE (2012); day by background
  karabakh_peacekeepers_2020:
    title:
      en: Russian peacekeepers go to Karabakh, outside the CSTO
      ru: Российские миротворцы отправляются в Карабах, вне ОДКБ
    narrative:
      en: Russia sent peacekeepers to Karabakh on its own, outside the CSTO
      ru: Россия самостоятельно, вне рамок ОДКБ, ввела в Карабах миротворцев
    at: '2020-11-10'
    if: (outcome(karabakh_2020) == "territory_lost" or flag(line-of-october)) and not at_war(RUS, AZE)
    do:
    - base:
        base: karabakh-peacekeepers
        state: open
    source: decisions.yaml karabakh_2020
  karabakh_peacekeepers_leave_2024:
    title:
      en: The last Russian peacekeepers leave Karabakh
      ru: Последние российские миротворцы покидают Карабах
    narrative:
      en: the last Russian peacekeepers left Karabakh
      ru: последние российские миротворцы покинули Карабах
    at: '2024-06-12'
    if: base_open(karabakh-peacekeepers) and (fired(karabakh_2023_ends) or not disputed(ARM, AZE))
    do:
    - base:
        base: karabakh-peacekeepers
        state: close
    source: states.yaml AZE (June 2024)
  moscow_yerevan_2018:
    title:
      en: Moscow distrusts the Armenian government that came from the street
      ru: Москва не доверяет армянскому правительству, пришедшему с улицы
    in_article: false
    at: '2018-08-01'
    if: fired(pashinyan_2018) and hardness(RUS) > -0.5 and turn(RUS) < 0.5 and loyalty(ARM) < 0.5
    do:
    - shift:
        affinity:
        - RUS
        - ARM
        by: -0.25
        lasting: true
    source: 'background: Moscow objected to the charges against Kocharyan and Khachaturov on 2018-07-31; corrected with hindsight'
  minsk_baku_2018:
    title:
      en: Belarus sells Azerbaijan rocket launchers, and the two presidents draw close
      ru: Беларусь продаёт Азербайджану реактивные системы, и президенты сближаются
    narrative:
      en: Belarus sold rocket launchers to Azerbaijan, Armenia's enemy
      ru: Беларусь продала реактивные установки Азербайджану, противнику Армении
    at: '2018-06-11'
    if: affinity(BLR, AZE) > -0.2 and on_course(BLR) and on_course(AZE)
    do:
    - shift:
        affinity:
        - BLR
        - AZE
        by: 0.35
        lasting: true
    source: 'background: Polonez launchers shown on 2018-06-11, state visit in November; corrected with hindsight'
  minsk_yerevan_2018:
    title:
      en: Belarus and Armenia quarrel over the post of Secretary General
      ru: Беларусь и Армения ссорятся из-за поста генерального секретаря
    in_article: false
    at: '2018-11-08'
    if: fired(secgen_crisis_2018) and status(BLR, CSTO) == 'member' and on_course(BLR) and fact(alliance)
    do:
    - shift:
        affinity:
        - ARM
        - BLR
        by: -0.25
        lasting: true
    source: decisions.yaml secgen_crisis_2018; corrected with hindsight
  moscow_baku_2022:
    title:
      en: Russia and Azerbaijan declare themselves allies
      ru: Россия и Азербайджан объявляют о союзническом взаимодействии
    narrative:
      en: Russia and Azerbaijan declared themselves allies
      ru: Россия и Азербайджан объявили себя союзниками
    at: '2022-02-22'
    if: affinity(RUS, AZE) > -0.2 and turn(RUS) < 0.5 and on_course(AZE) and not at_war(ARM, AZE) and not disputed(AZE, RUS)
      and not at_war(AZE, RUS)
    do:
    - shift:
        affinity:
        - RUS
        - AZE
        by: 0.25
        lasting: true
    source: 'background: declaration on allied interaction of 2022-02-22; corrected with hindsight'
  elchibey_1992:
    title:
      en: Abulfaz Elchibey becomes president of Azerbaijan after an election
      ru: Абульфаз Эльчибей становится президентом Азербайджана после выборов
    occurs: conditioned
    at: '1992-06-16'
    if: on_course(AZE)
    do:
    - leader:
        state: AZE
        stability: -0.05
        regime: democracy
        born: 1938
        name:
          en: Abulfaz Elchibey
          ru: Абульфаз Эльчибей
    - shift:
        affinity:
        - AZE
        - RUS
        by: -0.15
    - shift:
        affinity:
        - AZE
        - TUR
        by: 0.15
    source: regimes.yaml AZE Archigos; amounts are judgements
  nabiyev_1992:
    title:
      en: Rahmon Nabiyev resigns at gunpoint; Akbarsho Iskandarov stands in as head of Tajikistan
      ru: Рахмон Набиев уходит под дулом автомата; Таджикистан временно возглавляет Акбаршо Искандаров
    presumes: recorded_leader(TJK)
    plain_title:
      en: The president of Tajikistan resigns at gunpoint; Akbarsho Iskandarov stands in
      ru: Президент Таджикистана уходит под дулом автомата; страну временно возглавляет Акбаршо Искандаров
    occurs: conditioned
    at: '1992-09-07'
    if: on_course(TJK)
    do:
    - leader:
        state: TJK
        stability: -0.1
        how: ousted
        born: 1951
        name:
          en: Akbarsho Iskandarov
          ru: Акбаршо Искандаров
    source: regimes.yaml TJK events 1992-09-07; amounts are judgements
  rahmon_1992:
    title:
      en: Emomali Rahmonov is made head of Tajikistan by parliament
      ru: Парламент избирает Эмомали Рахмонова главой Таджикистана
    occurs: conditioned
    at: '1992-11-20'
    if: on_course(TJK)
    do:
    - leader:
        state: TJK
        stability: -0.02
        born: 1952
        name:
          en: Emomali Rahmon
          ru: Эмомали Рахмон
    - shift:
        affinity:
        - TJK
        - RUS
        by: 0.1
    - shift:
        affinity:
        - TJK
        - UZB
        by: 0.1
    source: regimes.yaml TJK leaders; he has called himself Rahmon since 2007; amounts are judgements
  clinton_1993:
    title:
      en: Bill Clinton becomes president of the United States after an election
      ru: Билл Клинтон становится президентом США после выборов
    occurs: conditioned
    at: '1993-01-20'
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1946
        name:
          en: Bill Clinton
          ru: Билл Клинтон
    source: regimes.yaml USA Archigos
  aliyev_1993:
    title:
      en: Heydar Aliyev takes power in Azerbaijan after a revolt has driven out Elchibey
      ru: 'Гейдар Алиев приходит к власти в Азербайджане: мятеж изгнал Эльчибея'
    presumes: recorded_leader(AZE)
    plain_title:
      en: Heydar Aliyev takes power in Azerbaijan after a revolt has driven out the president
      ru: 'Гейдар Алиев приходит к власти в Азербайджане: мятеж изгнал президента'
    occurs: conditioned
    at: '1993-06-24'
    if: on_course(AZE)
    do:
    - leader:
        state: AZE
        stability: -0.1
        how: ousted
        regime: personal
        born: 1923
        name:
          en: Heydar Aliyev
          ru: Гейдар Алиев
    - shift:
        affinity:
        - AZE
        - RUS
        by: 0.2
    source: regimes.yaml AZE events 1993-06-04; amounts are judgements
  moscow_1993:
    title:
      en: President and parliament fight each other in the streets of Moscow
      ru: Президент и парламент ведут бои на улицах Москвы
    narrative:
      en: Russia's president and parliament fought each other in the streets of Moscow
      ru: противостояние президента и парламента России вылилось в бои на улицах Москвы
    at: '1993-10-03'
    if: on_course(RUS)
    do:
    - shift:
        stability: RUS
        by: -0.1
    source: regimes.yaml RUS events 1993-10-03; amounts are judgements
  kuchma_1994:
    title:
      en: Leonid Kuchma becomes president of Ukraine after an election
      ru: Леонид Кучма становится президентом Украины после выборов
    occurs: conditioned
    at: '1994-07-19'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: -0.02
        born: 1938
        name:
          en: Leonid Kuchma
          ru: Леонид Кучма
    source: regimes.yaml UKR Archigos; amounts are judgements
  lukashenko_1994:
    title:
      en: Alexander Lukashenko becomes president of Belarus after an election
      ru: Александр Лукашенко становится президентом Беларуси после выборов
    occurs: conditioned
    at: '1994-07-20'
    if: on_course(BLR)
    do:
    - leader:
        state: BLR
        stability: -0.02
        regime: personal
        born: 1954
        name:
          en: Alexander Lukashenko
          ru: Александр Лукашенко
    - shift:
        affinity:
        - BLR
        - RUS
        by: 0.2
    source: regimes.yaml BLR Archigos; amounts are judgements
  lucinschi_1997:
    title:
      en: Petru Lucinschi becomes president of Moldova after an election
      ru: Петру Лучинский становится президентом Молдовы после выборов
    occurs: conditioned
    at: '1997-01-15'
    if: on_course(MDA)
    do:
    - leader:
        state: MDA
        stability: -0.02
        born: 1940
        name:
          en: Petru Lucinschi
          ru: Петру Лучинский
    source: regimes.yaml MDA Archigos; amounts are judgements
  khatami_1997:
    title:
      en: Mohammad Khatami becomes president of Iran after an election
      ru: Мохаммад Хатами становится президентом Ирана после выборов
    occurs: conditioned
    at: '1997-08-03'
    if: on_course(IRN)
    do:
    - leader:
        state: IRN
        stability: 0
        born: 1943
        name:
          en: Mohammad Khatami
          ru: Мохаммад Хатами
    source: regimes.yaml IRN Archigos
  kocharian_1998:
    title:
      en: Levon Ter-Petrosyan is pressed out by his ministers; Robert Kocharian follows as president of Armenia
      ru: Министры вынуждают Левона Тер-Петросяна уйти; президентом Армении становится Роберт Кочарян
    presumes: recorded_leader(ARM)
    plain_title:
      en: The president of Armenia is pressed out by the ministers; Robert Kocharian follows
      ru: Министры вынуждают президента Армении уйти; президентом становится Роберт Кочарян
    occurs: conditioned
    at: '1998-02-04'
    if: on_course(ARM)
    do:
    - leader:
        state: ARM
        stability: -0.06
        born: 1954
        name:
          en: Robert Kocharian
          ru: Роберт Кочарян
    - shift:
        affinity:
        - ARM
        - RUS
        by: 0.05
    source: regimes.yaml ARM events 1998-02-03; amounts are judgements
  tashkent_1999:
    title:
      en: Bombs explode in Tashkent
      ru: Взрывы в Ташкенте
    narrative:
      en: bombs exploded in Tashkent
      ru: в Ташкенте прогремели взрывы
    at: '1999-02-16'
    if: on_course(UZB)
    do:
    - shift:
        stability: UZB
        by: -0.05
    source: regimes.yaml UZB events 1999-02-16; amounts are judgements
  yerevan_1999:
    title:
      en: Gunmen kill the prime minister and the speaker in the Armenian parliament
      ru: Террористы убивают премьер-министра и спикера в парламенте Армении
    narrative:
      en: gunmen killed Armenia's prime minister and speaker in parliament
      ru: террористы убили в парламенте Армении премьер-министра и спикера
    at: '1999-10-27'
    if: on_course(ARM)
    do:
    - shift:
        stability: ARM
        by: -0.08
    source: regimes.yaml ARM events 1999-10-27; amounts are judgements
  putin_2000:
    title:
      en: Boris Yeltsin resigns; Vladimir Putin becomes president of Russia
      ru: Борис Ельцин уходит в отставку; президентом России становится Владимир Путин
    narrative:
      en: Boris Yeltsin resigned, and Vladimir Putin became president of Russia
      ru: Борис Ельцин ушёл в отставку, и Россию возглавил Владимир Путин
    presumes: recorded_leader(RUS)
    plain_title:
      en: Vladimir Putin becomes president of Russia
      ru: Владимир Путин становится президентом России
    occurs: conditioned
    at: '1999-12-31'
    if: on_course(RUS)
    do:
    - leader:
        state: RUS
        stability: 0.02
        regime: personal
        born: 1952
        name:
          en: Vladimir Putin
          ru: Владимир Путин
    - shift:
        cohesion: CSTO
        by: 0.04
    source: 'regimes.yaml RUS leaders: acting from 1999-12-31; amounts are judgements'
  bush_2001:
    title:
      en: George W. Bush becomes president of the United States after an election
      ru: Джордж Буш-младший становится президентом США после выборов
    occurs: conditioned
    at: '2001-01-20'
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1946
        name:
          en: George W. Bush
          ru: Джордж Буш-младший
    source: regimes.yaml USA Archigos
  voronin_2001:
    title:
      en: Vladimir Voronin becomes president of Moldova after the communists have won the election
      ru: Владимир Воронин становится президентом Молдовы после победы коммунистов на выборах
    occurs: conditioned
    at: '2001-04-07'
    if: on_course(MDA)
    do:
    - leader:
        state: MDA
        stability: -0.02
        born: 1941
        name:
          en: Vladimir Voronin
          ru: Владимир Воронин
    - shift:
        affinity:
        - MDA
        - RUS
        by: 0.1
    source: regimes.yaml MDA, where Archigos names the prime minister; the president by background; amounts are judgements
  karzai_2001:
    title:
      en: Hamid Karzai heads an interim government in Afghanistan
      ru: Хамид Карзай возглавляет временное правительство Афганистана
    at: '2001-12-22'
    if: fired(taliban_fall_2001)
    do:
    - leader:
        state: AFG
        stability: -0.05
        how: ousted
        regime: personal
        born: 1957
        name:
          en: Hamid Karzai
          ru: Хамид Карзай
    source: regimes.yaml AFG Archigos; amounts are judgements
  erdogan_2003:
    title:
      en: Recep Tayyip Erdogan becomes prime minister of Turkey
      ru: Реджеп Тайип Эрдоган становится премьер-министром Турции
    occurs: conditioned
    at: '2003-03-14'
    if: on_course(TUR)
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1954
        name:
          en: Recep Tayyip Erdogan
          ru: Реджеп Тайип Эрдоган
    source: regimes.yaml TUR Archigos
  hu_2003:
    title:
      en: Hu Jintao becomes president of China
      ru: Ху Цзиньтао становится председателем КНР
    occurs: conditioned
    at: '2003-03-15'
    if: on_course(CHN)
    do:
    - leader:
        state: CHN
        stability: 0
        born: 1942
        name:
          en: Hu Jintao
          ru: Ху Цзиньтао
    source: regimes.yaml CHN Archigos
  ilham_aliyev_2003:
    title:
      en: Ilham Aliyev follows his father as president of Azerbaijan
      ru: Ильхам Алиев сменяет отца на посту президента Азербайджана
    presumes: recorded_leader(AZE)
    plain_title:
      en: Ilham Aliyev becomes president of Azerbaijan
      ru: Ильхам Алиев становится президентом Азербайджана
    occurs: conditioned
    at: '2003-10-31'
    if: on_course(AZE)
    do:
    - leader:
        state: AZE
        stability: -0.03
        born: 1961
        name:
          en: Ilham Aliyev
          ru: Ильхам Алиев
    source: regimes.yaml AZE leaders; amounts are judgements
  rose_2003:
    title:
      en: Eduard Shevardnadze resigns in the Rose Revolution; Nino Burjanadze stands in as president of Georgia
      ru: Эдуард Шеварднадзе уходит в ходе «революции роз»; обязанности президента Грузии исполняет Нино Бурджанадзе
    presumes: recorded_leader(GEO)
    plain_title:
      en: The president of Georgia resigns in the Rose Revolution; Nino Burjanadze stands in
      ru: Президент Грузии уходит в ходе «революции роз»; его обязанности исполняет Нино Бурджанадзе
    occurs: conditioned
    at: '2003-11-23'
    if: on_course(GEO)
    do:
    - leader:
        state: GEO
        stability: -0.1
        how: ousted
        regime: interim
        born: 1964
        name:
          en: Nino Burjanadze
          ru: Нино Бурджанадзе
    - shift:
        affinity:
        - GEO
        - USA
        by: 0.15
    - shift:
        affinity:
        - GEO
        - RUS
        by: -0.1
    - shift:
        affinity:
        - GEO
        - UKR
        by: 0.05
    source: regimes.yaml GEO events 2003-11-23; amounts are judgements
  saakashvili_2004:
    title:
      en: Mikheil Saakashvili becomes president of Georgia after an election
      ru: Михаил Саакашвили становится президентом Грузии после выборов
    occurs: conditioned
    at: '2004-01-25'
    if: on_course(GEO)
    do:
    - leader:
        state: GEO
        stability: 0
        regime: democracy
        born: 1967
        name:
          en: Mikheil Saakashvili
          ru: Михаил Саакашвили
    source: regimes.yaml GEO Archigos
  orange_2005:
    title:
      en: Viktor Yushchenko becomes president of Ukraine after the Orange Revolution
      ru: Виктор Ющенко становится президентом Украины после «оранжевой революции»
    occurs: conditioned
    at: '2005-01-23'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: -0.08
        born: 1954
        name:
          en: Viktor Yushchenko
          ru: Виктор Ющенко
    - shift:
        affinity:
        - UKR
        - USA
        by: 0.15
    - shift:
        affinity:
        - UKR
        - RUS
        by: -0.2
    - shift:
        affinity:
        - UKR
        - GEO
        by: 0.1
    source: regimes.yaml UKR events 2004-11-22; amounts are judgements
  tulip_2005:
    title:
      en: Askar Akayev flees from a revolution; Kurmanbek Bakiyev takes over in Kyrgyzstan
      ru: Аскар Акаев бежит от революции; власть в Кыргызстане переходит к Курманбеку Бакиеву
    narrative:
      en: a revolution drove Askar Akayev from Kyrgyzstan and brought Kurmanbek Bakiyev to power
      ru: революция в Кыргызстане свергла Аскара Акаева и привела к власти Курманбека Бакиева
    presumes: recorded_leader(KGZ)
    plain_title:
      en: The president of Kyrgyzstan flees from a revolution; Kurmanbek Bakiyev takes over
      ru: Президент Кыргызстана бежит от революции; власть переходит к Курманбеку Бакиеву
    occurs: conditioned
    at: '2005-03-24'
    if: on_course(KGZ)
    do:
    - leader:
        state: KGZ
        stability: -0.12
        how: ousted
        born: 1949
        name:
          en: Kurmanbek Bakiyev
          ru: Курманбек Бакиев
    source: regimes.yaml KGZ events 2005-03-24; amounts are judgements
  ahmadinejad_2005:
    title:
      en: Mahmoud Ahmadinejad becomes president of Iran after an election
      ru: Махмуд Ахмадинежад становится президентом Ирана после выборов
    occurs: conditioned
    at: '2005-08-03'
    if: on_course(IRN)
    do:
    - leader:
        state: IRN
        stability: 0
        born: 1956
        name:
          en: Mahmoud Ahmadinejad
          ru: Махмуд Ахмадинежад
    source: regimes.yaml IRN Archigos
  niyazov_2006:
    title:
      en: Saparmurat Niyazov dies; Gurbanguly Berdimuhamedow takes over in Turkmenistan
      ru: Умирает Сапармурат Ниязов; власть в Туркменистане переходит к Гурбангулы Бердымухамедову
    presumes: recorded_leader(TKM)
    plain_title:
      en: Gurbanguly Berdimuhamedow takes over in Turkmenistan
      ru: Власть в Туркменистане переходит к Гурбангулы Бердымухамедову
    occurs: conditioned
    at: '2006-12-21'
    if: on_course(TKM)
    do:
    - leader:
        state: TKM
        stability: -0.03
        born: 1957
        name:
          en: Gurbanguly Berdimuhamedow
          ru: Гурбангулы Бердымухамедов
    source: regimes.yaml TKM Archigos; amounts are judgements
  sargsyan_2008:
    title:
      en: Serzh Sargsyan becomes president of Armenia after a protest against the election has been put down
      ru: Серж Саргсян становится президентом Армении после подавления протестов против итогов выборов
    occurs: conditioned
    at: '2008-04-09'
    if: on_course(ARM)
    do:
    - leader:
        state: ARM
        stability: -0.06
        born: 1954
        name:
          en: Serzh Sargsyan
          ru: Серж Саргсян
    source: regimes.yaml ARM events 2008-03-01; amounts are judgements
  medvedev_2008:
    title:
      en: Dmitry Medvedev becomes president of Russia, Vladimir Putin prime minister
      ru: Дмитрий Медведев становится президентом России, Владимир Путин премьер-министром
    narrative:
      en: Dmitry Medvedev became president of Russia, with Vladimir Putin as prime minister
      ru: президентом России стал Дмитрий Медведев, а Владимир Путин занял пост премьер-министра
    presumes: recorded_leader(RUS)
    plain_title:
      en: Dmitry Medvedev becomes president of Russia
      ru: Дмитрий Медведев становится президентом России
    occurs: conditioned
    at: '2008-05-07'
    if: on_course(RUS)
    do:
    - set:
        flag: putin-replaced
        to: true
      if: not recorded_leader(RUS)
    - leader:
        state: RUS
        stability: 0
        born: 1965
        name:
          en: Dmitry Medvedev
          ru: Дмитрий Медведев
    source: regimes.yaml RUS leaders
  obama_2009:
    title:
      en: Barack Obama becomes president of the United States after an election
      ru: Барак Обама становится президентом США после выборов
    occurs: conditioned
    at: '2009-01-20'
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1961
        name:
          en: Barack Obama
          ru: Барак Обама
    source: regimes.yaml USA leaders
  filat_2009:
    title:
      en: Vlad Filat becomes prime minister of Moldova with a majority for Europe
      ru: Влад Филат становится премьер-министром Молдовы с проевропейским большинством
    occurs: conditioned
    at: '2009-09-25'
    if: on_course(MDA)
    do:
    - leader:
        state: MDA
        stability: -0.05
        born: 1969
        name:
          en: Vlad Filat
          ru: Влад Филат
    - shift:
        affinity:
        - MDA
        - RUS
        by: -0.1
    - shift:
        affinity:
        - MDA
        - USA
        by: 0.05
    source: regimes.yaml MDA Archigos; amounts are judgements
  yanukovych_2010:
    title:
      en: Viktor Yanukovych becomes president of Ukraine after an election
      ru: Виктор Янукович становится президентом Украины после выборов
    occurs: conditioned
    at: '2010-02-25'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: 0
        born: 1950
        name:
          en: Viktor Yanukovych
          ru: Виктор Янукович
    - shift:
        affinity:
        - UKR
        - RUS
        by: 0.25
    source: regimes.yaml UKR Archigos; amounts are judgements
  otunbayeva_2010:
    title:
      en: Kurmanbek Bakiyev flees; Roza Otunbayeva leads an interim government in Kyrgyzstan
      ru: Курманбек Бакиев бежит; временное правительство Кыргызстана возглавляет Роза Отунбаева
    narrative:
      en: Kurmanbek Bakiyev fled, and Roza Otunbayeva formed an interim government
      ru: Курманбек Бакиев бежал, и Роза Отунбаева возглавила временное правительство
    presumes: recorded_leader(KGZ)
    plain_title:
      en: The president of Kyrgyzstan flees; Roza Otunbayeva leads an interim government
      ru: Президент Кыргызстана бежит; временное правительство возглавляет Роза Отунбаева
    occurs: conditioned
    risk:
      kind: succession
      target: KGZ
    at: '2010-04-08'
    if: outcome(kyrgyz_april_2010) == "government_fallen" and on_course(KGZ)
    do:
    - leader:
        state: KGZ
        stability: -0.12
        how: ousted
        regime: interim
        born: 1950
        name:
          en: Roza Otunbayeva
          ru: Роза Отунбаева
    - shift:
        affinity:
        - KGZ
        - BLR
        by: -0.2
    - shift:
        affinity:
        - KGZ
        - RUS
        by: 0.05
    source: regimes.yaml KGZ events 2010-04-07; amounts are judgements
  atambayev_2011:
    title:
      en: Almazbek Atambayev becomes president of Kyrgyzstan after an election
      ru: Алмазбек Атамбаев становится президентом Кыргызстана после выборов
    occurs: conditioned
    at: '2011-12-01'
    if: on_course(KGZ)
    do:
    - leader:
        state: KGZ
        stability: 0.02
        regime: party
        born: 1956
        name:
          en: Almazbek Atambayev
          ru: Алмазбек Атамбаев
    - shift:
        affinity:
        - KGZ
        - RUS
        by: 0.05
    source: regimes.yaml KGZ leaders; amounts are judgements
  putin_2012:
    title:
      en: Vladimir Putin becomes president of Russia again, after an election and a winter of protests
      ru: Владимир Путин снова становится президентом России после выборов и зимы протестов
    narrative:
      en: Vladimir Putin returned to the presidency after a winter of protests
      ru: Владимир Путин после зимы протестов вернулся на пост президента
    presumes: recorded_leader(RUS)
    plain_title:
      en: Vladimir Putin begins a term as president of Russia, after an election and a winter of protests
      ru: Владимир Путин вступает в должность президента России после выборов и зимы протестов
    occurs: conditioned
    at: '2012-05-07'
    if: on_course(RUS) and not flag(putin-replaced)
    do:
    - leader:
        state: RUS
        stability: -0.02
        born: 1952
        name:
          en: Vladimir Putin
          ru: Владимир Путин
    - shift:
        affinity:
        - RUS
        - USA
        by: -0.05
    source: regimes.yaml RUS leaders; amounts are judgements
  xi_2013:
    title:
      en: Xi Jinping becomes president of China
      ru: Си Цзиньпин становится председателем КНР
    occurs: conditioned
    at: '2013-03-14'
    if: on_course(CHN)
    do:
    - leader:
        state: CHN
        stability: 0
        born: 1953
        name:
          en: Xi Jinping
          ru: Си Цзиньпин
    - shift:
        affinity:
        - RUS
        - CHN
        by: 0.05
    source: 'regimes.yaml CHN leaders: head of the party from 2012-11-15; amounts are judgements'
  rouhani_2013:
    title:
      en: Hassan Rouhani becomes president of Iran after an election
      ru: Хасан Рухани становится президентом Ирана после выборов
    occurs: conditioned
    at: '2013-08-03'
    if: on_course(IRN)
    do:
    - leader:
        state: IRN
        stability: 0
        born: 1948
        name:
          en: Hassan Rouhani
          ru: Хасан Рухани
    source: regimes.yaml IRN leaders
  georgian_dream_2013:
    title:
      en: Irakli Garibashvili becomes prime minister of Georgia; Georgian Dream governs alone
      ru: Ираклий Гарибашвили становится премьер-министром Грузии; «Грузинская мечта» правит одна
    occurs: conditioned
    at: '2013-11-20'
    if: on_course(GEO)
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1982
        name:
          en: Irakli Garibashvili
          ru: Ираклий Гарибашвили
    - shift:
        affinity:
        - GEO
        - RUS
        by: 0.1
    source: 'regimes.yaml GEO leaders: the main office since 2013; amounts are judgements'
  maidan_2014:
    title:
      en: Viktor Yanukovych flees after the Maidan; Oleksandr Turchynov stands in as president of Ukraine
      ru: Виктор Янукович бежит после Майдана; обязанности президента Украины исполняет Александр Турчинов
    narrative:
      en: Viktor Yanukovych, the president of Ukraine, fled Kyiv after the protests on the Maidan
      ru: президент Украины Виктор Янукович бежал из Киева после протестов на Майдане
    presumes: recorded_leader(UKR)
    plain_title:
      en: The president of Ukraine flees after the Maidan; Oleksandr Turchynov stands in
      ru: Президент Украины бежит после Майдана; его обязанности исполняет Александр Турчинов
    occurs: conditioned
    at: '2014-02-22'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: -0.15
        how: ousted
        born: 1964
        name:
          en: Oleksandr Turchynov
          ru: Александр Турчинов
    - shift:
        affinity:
        - UKR
        - RUS
        by: -0.3
    - shift:
        affinity:
        - UKR
        - USA
        by: 0.2
    source: regimes.yaml UKR events 2014-02-22; Turchynov from the 23rd; amounts are judgements
  poroshenko_2014:
    title:
      en: Petro Poroshenko becomes president of Ukraine after an election
      ru: Пётр Порошенко становится президентом Украины после выборов
    occurs: conditioned
    at: '2014-06-07'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: 0
        born: 1965
        name:
          en: Petro Poroshenko
          ru: Пётр Порошенко
    source: regimes.yaml UKR leaders
  ghani_2014:
    title:
      en: Ashraf Ghani becomes president of Afghanistan after a disputed election
      ru: Ашраф Гани становится президентом Афганистана после спорных выборов
    occurs: conditioned
    at: '2014-09-29'
    if: on_course(AFG)
    do:
    - leader:
        state: AFG
        stability: -0.02
        born: 1949
        name:
          en: Ashraf Ghani
          ru: Ашраф Гани
    source: regimes.yaml AFG leaders; amounts are judgements
  mirziyoyev_2016:
    title:
      en: Islam Karimov has died; Shavkat Mirziyoyev takes over in Uzbekistan and opens it to its neighbours
      ru: Умер Ислам Каримов; Шавкат Мирзиёев приходит к власти в Узбекистане и открывает его соседям
    presumes: recorded_leader(UZB)
    plain_title:
      en: Shavkat Mirziyoyev takes over in Uzbekistan and opens it to its neighbours
      ru: Шавкат Мирзиёев приходит к власти в Узбекистане и открывает его соседям
    occurs: conditioned
    at: '2016-09-08'
    if: on_course(UZB)
    do:
    - leader:
        state: UZB
        stability: -0.02
        born: 1957
        name:
          en: Shavkat Mirziyoyev
          ru: Шавкат Мирзиёев
    - shift:
        affinity:
        - UZB
        - KGZ
        by: 0.15
    - shift:
        affinity:
        - UZB
        - TJK
        by: 0.2
    - shift:
        affinity:
        - UZB
        - KAZ
        by: 0.1
    - shift:
        affinity:
        - UZB
        - RUS
        by: 0.05
    source: regimes.yaml UZB events 2016-09-02; amounts are judgements
  dodon_2016:
    title:
      en: Igor Dodon becomes president of Moldova after an election
      ru: Игорь Додон становится президентом Молдовы после выборов
    occurs: conditioned
    at: '2016-12-23'
    if: on_course(MDA)
    do:
    - leader:
        state: MDA
        stability: 0
        born: 1975
        name:
          en: Igor Dodon
          ru: Игорь Додон
    - shift:
        affinity:
        - MDA
        - RUS
        by: 0.1
    source: regimes.yaml MDA leaders; amounts are judgements
  trump_2017:
    title:
      en: Donald Trump becomes president of the United States after an election
      ru: Дональд Трамп становится президентом США после выборов
    occurs: conditioned
    at: '2017-01-20'
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1946
        name:
          en: Donald Trump
          ru: Дональд Трамп
    source: regimes.yaml USA leaders
  jeenbekov_2017:
    title:
      en: Sooronbay Jeenbekov becomes president of Kyrgyzstan after an election
      ru: Сооронбай Жээнбеков становится президентом Кыргызстана после выборов
    occurs: conditioned
    at: '2017-11-24'
    if: on_course(KGZ)
    do:
    - leader:
        state: KGZ
        stability: 0
        born: 1958
        name:
          en: Sooronbay Jeenbekov
          ru: Сооронбай Жээнбеков
    source: regimes.yaml KGZ leaders
  velvet_2018:
    title:
      en: Serzh Sargsyan resigns before the crowds of the Velvet Revolution
      ru: Серж Саргсян уходит в отставку под напором «бархатной революции»
    narrative:
      en: the crowds of the Velvet Revolution forced Serzh Sargsyan to resign in Armenia
      ru: «бархатная революция» в Армении вынудила Сержа Саргсяна уйти в отставку
    presumes: recorded_leader(ARM)
    plain_title:
      en: The leader of Armenia resigns before the crowds of the Velvet Revolution
      ru: Глава Армении уходит в отставку под напором «бархатной революции»
    occurs: conditioned
    risk:
      kind: fall
      target: ARM
    at: '2018-04-23'
    if: on_course(ARM)
    do:
    - leader_exit:
        state: ARM
        how: resigned
        stability: -0.1
    source: regimes.yaml ARM events 2018-04-23; amounts are judgements
  pashinyan_2018:
    title:
      en: Nikol Pashinyan becomes prime minister of Armenia after the Velvet Revolution
      ru: Никол Пашинян становится премьер-министром Армении после «бархатной революции»
    narrative:
      en: Nikol Pashinyan, who had led the protests, became prime minister of Armenia
      ru: премьер-министром Армении стал лидер протестов Никол Пашинян
    occurs: conditioned
    at: '2018-05-08'
    if: fired(velvet_2018) and on_course(ARM)
    do:
    - leader:
        state: ARM
        stability: 0
        regime: democracy
        born: 1975
        name:
          en: Nikol Pashinyan
          ru: Никол Пашинян
    source: regimes.yaml ARM leaders
  erdogan_2018:
    title:
      en: Turkey abolishes the office of prime minister; Recep Tayyip Erdogan rules as president with full powers
      ru: Турция упраздняет пост премьер-министра; Реджеп Тайип Эрдоган правит как президент со всей полнотой власти
    occurs: conditioned
    at: '2018-07-09'
    if: on_course(TUR) and recorded_leader(TUR)
    do:
    - leader:
        state: TUR
        stability: 0
        regime: personal
        born: 1954
        name:
          en: Recep Tayyip Erdogan
          ru: Реджеп Тайип Эрдоган
    source: background, confidence high; that the slide into personal rule ends on this day is a judgement
  tokayev_2019:
    title:
      en: Nursultan Nazarbayev hands the presidency of Kazakhstan to Kassym-Jomart Tokayev and keeps the Security Council
      ru: Нурсултан Назарбаев передаёт пост президента Казахстана Касым-Жомарту Токаеву и сохраняет за собой Совет безопасности
    presumes: recorded_leader(KAZ)
    plain_title:
      en: Kassym-Jomart Tokayev becomes president of Kazakhstan
      ru: Касым-Жомарт Токаев становится президентом Казахстана
    occurs: conditioned
    at: '2019-03-20'
    if: on_course(KAZ)
    do:
    - leader:
        state: KAZ
        stability: -0.02
        born: 1953
        name:
          en: Kassym-Jomart Tokayev
          ru: Касым-Жомарт Токаев
    source: regimes.yaml KAZ events 2019-03-20; amounts are judgements
  zelensky_2019:
    title:
      en: Volodymyr Zelensky becomes president of Ukraine after an election
      ru: Владимир Зеленский становится президентом Украины после выборов
    occurs: conditioned
    at: '2019-05-20'
    if: on_course(UKR)
    do:
    - leader:
        state: UKR
        stability: 0
        born: 1978
        name:
          en: Volodymyr Zelensky
          ru: Владимир Зеленский
    source: regimes.yaml UKR leaders
  minsk_2020:
    title:
      en: Belarus sees its largest protests, against an election that Lukashenko says he has won
      ru: Крупнейшие протесты в истории Беларуси против объявленных итогов выборов
    narrative:
      en: mass protests broke out in Belarus against an election that Alexander Lukashenko claimed to have won
      ru: в Беларуси начались массовые протесты против выборов, о победе на которых объявил Александр Лукашенко
    presumes: recorded_leader(BLR)
    plain_title:
      en: Belarus sees its largest protests, against the official result of an election
      ru: Крупнейшие протесты в истории Беларуси против объявленных итогов выборов
    at: '2020-08-09'
    if: on_course(BLR)
    do:
    - shift:
        stability: BLR
        by: -0.12
    - shift:
        affinity:
        - BLR
        - USA
        by: -0.15
    - shift:
        affinity:
        - BLR
        - UKR
        by: -0.2
    source: regimes.yaml BLR events 2020-08-09; amounts are judgements
  japarov_2020:
    title:
      en: Sadyr Japarov becomes president of Kyrgyzstan after unrest over an election
      ru: Садыр Жапаров становится президентом Кыргызстана после беспорядков из-за выборов
    narrative:
      en: unrest over an election brought Sadyr Japarov to power in Kyrgyzstan
      ru: волнения после выборов привели к власти в Кыргызстане Садыра Жапарова
    occurs: conditioned
    at: '2020-10-16'
    if: on_course(KGZ)
    do:
    - leader:
        state: KGZ
        stability: -0.12
        how: ousted
        regime: personal
        born: 1968
        name:
          en: Sadyr Japarov
          ru: Садыр Жапаров
    source: 'regimes.yaml KGZ events 2020-10-05: acting, elected 2021-01-10; amounts are judgements'
  sandu_2020:
    title:
      en: Maia Sandu becomes president of Moldova after an election
      ru: Майя Санду становится президентом Молдовы после выборов
    occurs: conditioned
    at: '2020-12-24'
    if: on_course(MDA)
    do:
    - leader:
        state: MDA
        stability: 0
        born: 1972
        name:
          en: Maia Sandu
          ru: Майя Санду
    - shift:
        affinity:
        - MDA
        - RUS
        by: -0.15
    - shift:
        affinity:
        - MDA
        - USA
        by: 0.1
    source: regimes.yaml MDA leaders; amounts are judgements
  biden_2021:
    title:
      en: Joe Biden becomes president of the United States after an election
      ru: Джо Байден становится президентом США после выборов
    occurs: conditioned
    at: '2021-01-20'
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1942
        name:
          en: Joe Biden
          ru: Джо Байден
    source: regimes.yaml USA leaders
  raisi_2021:
    title:
      en: Ebrahim Raisi becomes president of Iran after an election
      ru: Эбрахим Раиси становится президентом Ирана после выборов
    occurs: conditioned
    at: '2021-08-03'
    if: on_course(IRN)
    do:
    - leader:
        state: IRN
        stability: 0
        born: 1960
        name:
          en: Ebrahim Raisi
          ru: Эбрахим Раиси
    source: regimes.yaml IRN leaders
  akhundzada_2021:
    title:
      en: Ashraf Ghani flees; Hibatullah Akhundzada rules Afghanistan for the Taliban
      ru: Ашраф Гани бежит; Афганистаном от имени талибов правит Хайбатулла Ахундзада
    presumes: recorded_leader(AFG)
    plain_title:
      en: The government of Afghanistan flees; Hibatullah Akhundzada rules for the Taliban
      ru: Правительство Афганистана бежит; от имени талибов правит Хайбатулла Ахундзада
    at: '2021-08-15'
    if: fired(taliban_2021)
    do:
    - leader:
        state: AFG
        stability: -0.05
        how: ousted
        regime: party
        born: 1967
        name:
          en: Hibatullah Akhundzada
          ru: Хайбатулла Ахундзада
    source: regimes.yaml AFG leaders; amounts are judgements
  turkmen_son_2022:
    title:
      en: Serdar Berdimuhamedow follows his father as president of Turkmenistan
      ru: Сердар Бердымухамедов сменяет отца на посту президента Туркменистана
    presumes: recorded_leader(TKM)
    plain_title:
      en: Serdar Berdimuhamedow becomes president of Turkmenistan
      ru: Сердар Бердымухамедов становится президентом Туркменистана
    occurs: conditioned
    at: '2022-03-19'
    if: on_course(TKM)
    do:
    - leader:
        state: TKM
        stability: -0.01
        born: 1981
        name:
          en: Serdar Berdimuhamedow
          ru: Сердар Бердымухамедов
    source: regimes.yaml TKM events 2022-03-19; amounts are judgements
  khorog_2022:
    title:
      en: Tajik forces put down protests in Gorno-Badakhshan
      ru: Таджикские силовики подавляют протесты в Горном Бадахшане
    in_article: false
    at: '2022-05-18'
    if: on_course(TJK)
    do:
    - shift:
        stability: TJK
        by: -0.05
    source: regimes.yaml TJK events 2022-05-18; amounts are judgements
  nukus_2022:
    title:
      en: Protests against a new constitution are put down in Nukus, Uzbekistan
      ru: В Нукусе, Узбекистан, подавлены протесты против новой конституции
    in_article: false
    at: '2022-07-01'
    if: on_course(UZB)
    do:
    - shift:
        stability: UZB
        by: -0.05
    source: regimes.yaml UZB events 2022-07-01; amounts are judgements
  crocus_2024:
    title:
      en: Gunmen kill concert-goers at the Crocus hall near Moscow
      ru: Террористы расстреливают зрителей в «Крокус Сити Холле» под Москвой
    in_article: false
    at: '2024-03-22'
    if: hardness(RUS) > -0.5
    do:
    - shift:
        stability: RUS
        by: -0.03
    - shift:
        affinity:
        - RUS
        - TJK
        by: -0.1
    source: regimes.yaml RUS events 2024-03-22; amounts are judgements
  raisi_dies_2024:
    title:
      en: Ebrahim Raisi dies in a helicopter crash
      ru: Эбрахим Раиси погибает при крушении вертолёта
    occurs: conditioned
    at: '2024-05-19'
    if: on_course(IRN) and recorded_leader(IRN)
    do:
    - leader_exit:
        state: IRN
        how: died
    source: regimes.yaml IRN leaders; the day by background, confidence high
  pezeshkian_2024:
    title:
      en: Masoud Pezeshkian becomes president of Iran after an election
      ru: Масуд Пезешкиан становится президентом Ирана после выборов
    occurs: conditioned
    at: '2024-07-28'
    if: fired(raisi_dies_2024) and on_course(IRN)
    do:
    - leader:
        state: IRN
        stability: 0
        born: 1954
        name:
          en: Masoud Pezeshkian
          ru: Масуд Пезешкиан
    source: regimes.yaml IRN leaders
  gambar_1992:
    at: '1992-05-19'
    occurs: conditioned
    do:
    - leader:
        state: AZE
        stability: 0
        born: 1957
        name:
          en: Isa Gambar
          ru: Иса Гамбар
    source: regimes.yaml AZE Archigos
  rabbani_1992:
    at: '1992-06-28'
    occurs: conditioned
    do:
    - leader:
        state: AFG
        stability: 0
        born: 1940
        name:
          en: Burhanuddin Rabbani
          ru: Бурхануддин Раббани
    source: regimes.yaml AFG Archigos
  hryb_1994:
    at: '1994-01-28'
    occurs: conditioned
    do:
    - leader:
        state: BLR
        stability: 0
        born: 1938
        name:
          en: Myechyslaw Hryb
          ru: Мечислав Гриб
    source: regimes.yaml BLR Archigos
  ciller_1993:
    at: '1993-06-25'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1946
        name:
          en: Tansu Ciller
          ru: Тансу Чиллер
    source: regimes.yaml TUR Archigos
  yilmaz_1996:
    at: '1996-03-06'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1947
        name:
          en: Mesut Yilmaz
          ru: Месут Йылмаз
    source: regimes.yaml TUR Archigos
  erbakan_1996:
    at: '1996-06-28'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1926
        name:
          en: Necmettin Erbakan
          ru: Неджметтин Эрбакан
    source: regimes.yaml TUR Archigos
  yilmaz_1997:
    at: '1997-06-30'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1947
        name:
          en: Mesut Yilmaz
          ru: Месут Йылмаз
    source: regimes.yaml TUR Archigos
  ecevit_1999:
    at: '1999-01-11'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1925
        name:
          en: Bulent Ecevit
          ru: Бюлент Эджевит
    source: regimes.yaml TUR Archigos
  gul_2002:
    at: '2002-11-19'
    occurs: conditioned
    do:
    - leader:
        state: TUR
        stability: 0
        born: 1950
        name:
          en: Abdullah Gul
          ru: Абдуллах Гюль
    source: regimes.yaml TUR Archigos
  leanca_2013:
    at: '2013-04-25'
    occurs: conditioned
    do:
    - leader:
        state: MDA
        stability: 0
        born: 1963
        name:
          en: Iurie Leanca
          ru: Юрие Лянкэ
    source: regimes.yaml MDA Archigos; the three brief premiers of 2015 are left out
  filip_2016:
    at: '2016-01-20'
    occurs: conditioned
    do:
    - leader:
        state: MDA
        stability: 0
        born: 1966
        name:
          en: Pavel Filip
          ru: Павел Филип
    source: background, confidence high
  kvirikashvili_2015:
    at: '2015-12-30'
    occurs: conditioned
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1967
        name:
          en: Giorgi Kvirikashvili
          ru: Георгий Квирикашвили
    source: regimes.yaml GEO leaders
  bakhtadze_2018:
    at: '2018-06-20'
    occurs: conditioned
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1982
        name:
          en: Mamuka Bakhtadze
          ru: Мамука Бахтадзе
    source: regimes.yaml GEO leaders
  gakharia_2019:
    at: '2019-09-08'
    occurs: conditioned
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1975
        name:
          en: Giorgi Gakharia
          ru: Георгий Гахария
    source: regimes.yaml GEO leaders
  garibashvili_2021:
    at: '2021-02-22'
    occurs: conditioned
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1982
        name:
          en: Irakli Garibashvili
          ru: Ираклий Гарибашвили
    source: regimes.yaml GEO leaders
  kobakhidze_2024:
    at: '2024-02-08'
    occurs: conditioned
    do:
    - leader:
        state: GEO
        stability: 0
        born: 1978
        name:
          en: Irakli Kobakhidze
          ru: Ираклий Кобахидзе
    source: regimes.yaml GEO leaders
  bordyuzha_2003:
    title:
      en: Nikolai Bordyuzha becomes the first Secretary General of the CSTO
      ru: Николай Бордюжа становится первым генеральным секретарём ОДКБ
    at: '2003-04-28'
    if: fired(csto_created_2002) and status(RUS, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: secretary
        to: RUS
        name:
          en: Nikolai Bordyuzha
          ru: Николай Бордюжа
    source: charter.yaml secretary_general; the day by background, confidence high
  khachaturov_2017:
    title:
      en: Yuri Khachaturov of Armenia becomes Secretary General of the CSTO
      ru: Юрий Хачатуров из Армении становится генеральным секретарём ОДКБ
    at: '2017-04-14'
    if: fired(bordyuzha_2003) and status(ARM, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: secretary
        to: ARM
        name:
          en: Yuri Khachaturov
          ru: Юрий Хачатуров
    source: 'charter.yaml secretary_general: in office from May 2017; chosen on 14 April by background, confidence high'
  zas_2020:
    title:
      en: Stanislav Zas of Belarus becomes Secretary General of the CSTO
      ru: Станислав Зась из Беларуси становится генеральным секретарём ОДКБ
    at: '2020-01-01'
    if: fired(khachaturov_2017) and status(BLR, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: secretary
        to: BLR
        name:
          en: Stanislav Zas
          ru: Станислав Зась
    source: charter.yaml secretary_general
  tasmagambetov_2023:
    title:
      en: Imangali Tasmagambetov of Kazakhstan becomes Secretary General of the CSTO
      ru: Имангали Тасмагамбетов из Казахстана становится генеральным секретарём ОДКБ
    at: '2023-01-01'
    if: fired(zas_2020) and status(KAZ, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: secretary
        to: KAZ
        name:
          en: Imangali Tasmagambetov
          ru: Имангали Тасмагамбетов
    source: charter.yaml secretary_general
  chair_2006:
    title:
      en: Belarus takes the chair of the CSTO at Minsk
      ru: Беларусь принимает председательство в ОДКБ в Минске
    in_article: false
    at: '2006-06-23'
    if: in_force(CSTO) and status(BLR, CSTO) == "member" and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            chair:
              months: 18
    - office:
        organisation: CSTO
        office: chair
        to: BLR
    source: 'charter.yaml chairmanship: passes at the session; the day by background, and the longest time between two sessions
      was 18 months'
  chair_2007:
    at: '2007-10-06'
    if: in_force(CSTO) and status(KGZ, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: KGZ
    source: charter.yaml chairmanship; the day is that of the session (background)
  chair_2008:
    at: '2008-09-05'
    if: in_force(CSTO) and status(ARM, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: ARM
    source: charter.yaml chairmanship
  chair_2009:
    at: '2009-06-14'
    if: in_force(CSTO) and status(RUS, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: RUS
    source: charter.yaml chairmanship
  chair_2010:
    at: '2010-12-10'
    if: in_force(CSTO) and status(BLR, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: BLR
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2011:
    at: '2011-12-20'
    if: in_force(CSTO) and status(KAZ, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: KAZ
    source: charter.yaml chairmanship
  chair_2012:
    at: '2012-12-19'
    if: in_force(CSTO) and status(KGZ, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: KGZ
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2013:
    at: '2013-09-23'
    if: in_force(CSTO) and status(RUS, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: RUS
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2014:
    at: '2014-12-23'
    if: in_force(CSTO) and status(TJK, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: TJK
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2015:
    at: '2015-09-15'
    if: in_force(CSTO) and status(ARM, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: ARM
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2016:
    at: '2016-10-14'
    if: in_force(CSTO) and status(BLR, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: BLR
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2017:
    at: '2017-11-30'
    if: in_force(CSTO) and status(KAZ, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: KAZ
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2018:
    at: '2018-11-08'
    if: in_force(CSTO) and status(KGZ, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: KGZ
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2019:
    at: '2019-11-28'
    if: in_force(CSTO) and status(RUS, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: RUS
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2020:
    at: '2020-12-02'
    if: in_force(CSTO) and status(TJK, CSTO) == "member"
    do:
    - office:
        organisation: CSTO
        office: chair
        to: TJK
    source: 'charter.yaml chairmanship: the order; the day by background'
  chair_2021:
    title:
      en: Armenia takes the chair of the CSTO at Dushanbe
      ru: Армения принимает председательство в ОДКБ в Душанбе
    in_article: false
    presumes: fired(chair_2020)
    plain_title:
      en: Armenia takes the chair of the CSTO
      ru: Армения принимает председательство в ОДКБ
    at: '2021-09-16'
    if: in_force(CSTO) and status(ARM, CSTO) == "member" and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            chair:
              months: 15
    - office:
        organisation: CSTO
        office: chair
        to: ARM
    source: 'charter.yaml chairmanship: to the session of Yerevan in November 2022, so that Armenia presided in January and
      in September of that year'
  chair_2022:
    title:
      en: Belarus takes the chair of the CSTO at Yerevan
      ru: Беларусь принимает председательство в ОДКБ в Ереване
    presumes: chairs(ARM, CSTO)
    plain_title:
      en: Belarus takes the chair of the CSTO
      ru: Беларусь принимает председательство в ОДКБ
    at: '2022-11-23'
    if: fired(chair_2021) and status(BLR, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: chair
        to: BLR
    source: charter.yaml chairmanship
  chair_2024:
    title:
      en: Kazakhstan takes the chair of the CSTO, from now on for a calendar year
      ru: Казахстан принимает председательство в ОДКБ, отныне на календарный год
    in_article: false
    at: '2024-01-01'
    if: fired(chair_2022) and status(KAZ, CSTO) == "member" and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            chair:
              months: 12
    - office:
        organisation: CSTO
        office: chair
        to: KAZ
    source: 'charter.yaml chairmanship: with the calendar year since 2024'
  rubezh_2004:
    title:
      en: Rubezh-2004
      ru: Рубеж-2004
    at: '2004-08-02'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 1000
    source: 'ksor.yaml exercises: 2-6 August; size judgement'
  rubezh_2005:
    title:
      en: Rubezh-2005
      ru: Рубеж-2005
    at: '2005-04-04'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1000
    source: 'ksor.yaml exercises: place inferred; day and size judgement'
  rubezh_2006:
    title:
      en: Rubezh-2006
      ru: Рубеж-2006
    at: '2006-08-24'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 2500
    source: 'ksor.yaml exercises: 24-29 August'
  rubezh_2007:
    title:
      en: Rubezh-2007
      ru: Рубеж-2007
    at: '2007-03-27'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1000
    source: 'not in ksor.yaml: background, confidence medium; size judgement'
  rubezh_2008:
    title:
      en: Rubezh-2008
      ru: Рубеж-2008
    at: '2008-07-22'
    if: member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)
    do:
    - exercise:
        organisation: CSTO
        host: ARM
        troops: 4000
    source: 'ksor.yaml exercises: Armenia and Russia'
  interaction_2009:
    title:
      en: Interaction-2009
      ru: Взаимодействие-2009
    at: '2009-10-02'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 7000
    source: 'ksor.yaml exercises: 7,000, more than 5,000 in the final stage'
  rubezh_2010:
    title:
      en: Rubezh-2010
      ru: Рубеж-2010
    at: '2010-04-22'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1000
    source: 'ksor.yaml exercises: April; day by the report of 26 April'
  interaction_2010:
    title:
      en: Interaction-2010
      ru: Взаимодействие-2010
    at: '2010-10-25'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 1700
    source: 'ksor.yaml exercises: background, confidence medium'
  center_2011:
    title:
      en: Center-2011
      ru: Центр-2011
    at: '2011-09-19'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 10000
    source: 'ksor.yaml exercises: largest: more than 10,000 and 70 aircraft; day by background'
  rubezh_2012:
    title:
      en: Rubezh-2012
      ru: Рубеж-2012
    at: '2012-08-02'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 1000
    source: 'ksor.yaml exercises: 2-9 August; size judgement'
  interaction_2012:
    title:
      en: Interaction-2012
      ru: Взаимодействие-2012
    at: '2012-09-15'
    if: member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)
    do:
    - exercise:
        organisation: CSTO
        host: ARM
        troops: 2000
    source: 'ksor.yaml exercises: 15-19 September'
  brotherhood_2012:
    title:
      en: Unbreakable Brotherhood-2012
      ru: Нерушимое братство-2012
    at: '2012-10-08'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 1000
    source: 'ksor.yaml exercises: first of the series; day and size judgement'
  interaction_2013:
    title:
      en: Interaction-2013
      ru: Взаимодействие-2013
    at: '2013-09-20'
    if: member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)
    do:
    - exercise:
        organisation: CSTO
        host: BLR
        troops: 600
    source: 'ksor.yaml exercises: background, confidence medium'
  brotherhood_2013:
    title:
      en: Unbreakable Brotherhood-2013
      ru: Нерушимое братство-2013
    at: '2013-10-07'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 2500
    source: 'ksor.yaml exercises: October'
  rubezh_2014:
    title:
      en: Rubezh-2014
      ru: Рубеж-2014
    at: '2014-07-15'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 1000
    source: 'ksor.yaml exercises: July; size judgement'
  brotherhood_2014:
    title:
      en: Unbreakable Brotherhood-2014
      ru: Нерушимое братство-2014
    at: '2014-07-29'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: 'ksor.yaml exercises: July to August'
  interaction_2014:
    title:
      en: Interaction-2014
      ru: Взаимодействие-2014
    at: '2014-08-18'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 3000
    source: 'ksor.yaml exercises: August'
  ksor_check_2015:
    title:
      en: Snap Check-2015
      ru: Внезапная проверка-2015
    at: '2015-05-13'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 2500
    source: decisions.yaml ksor_check_2015
  interaction_2015:
    title:
      en: Interaction-2015
      ru: Взаимодействие-2015
    at: '2015-08-24'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 2000
    source: 'ksor.yaml exercises: August'
  brotherhood_2015:
    title:
      en: Unbreakable Brotherhood-2015
      ru: Нерушимое братство-2015
    at: '2015-09-30'
    if: member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)
    do:
    - exercise:
        organisation: CSTO
        host: ARM
        troops: 1000
    source: 'ksor.yaml exercises: from 30 September; size judgement'
  rubezh_2016:
    title:
      en: Rubezh-2016
      ru: Рубеж-2016
    at: '2016-10-03'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: 'ksor.yaml exercises: October'
  combat_brotherhood_2017:
    title:
      en: Combat Brotherhood-2017
      ru: Боевое братство-2017
    at: '2017-10-03'
    if: status(RUS, CSTO) == 'member' and in_force(CSTO)
    do:
    - exercise:
        organisation: CSTO
        host: RUS
        troops: 12000
    source: 'ksor.yaml exercises: Russia, Armenia, Kazakhstan and Tajikistan; day by background'
  combat_brotherhood_2018:
    title:
      en: Combat Brotherhood-2018
      ru: Боевое братство-2018
    at: '2018-10-10'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: 'not in ksor.yaml: background, confidence medium; size judgement'
  brotherhood_2019:
    title:
      en: Unbreakable Brotherhood-2019
      ru: Нерушимое братство-2019
    at: '2019-10-21'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 3500
    source: 'ksor.yaml exercises: 21-29 October; 3,000 in an earlier report'
  brotherhood_2020:
    title:
      en: Unbreakable Brotherhood-2020
      ru: Нерушимое братство-2020
    at: '2020-10-12'
    if: member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)
    do:
    - exercise:
        organisation: CSTO
        host: BLR
        troops: 900
    source: 'ksor.yaml exercises: 12-16 October'
  combat_brotherhood_2021:
    title:
      en: Combat Brotherhood-2021
      ru: Боевое братство-2021
    at: '2021-10-18'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 5000
    source: 'ksor.yaml exercises: 4,000 in another report'
  interaction_2022:
    title:
      en: Interaction-2022
      ru: Взаимодействие-2022
    at: '2022-09-26'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 1000
    source: 'decisions.yaml arm_skips_exercise_2022: the drill that Armenia skipped; size judgement'
  brotherhood_2022:
    title:
      en: Unbreakable Brotherhood-2022
      ru: Нерушимое братство-2022
    at: '2022-10-10'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: 'ksor.yaml exercises: planned for 10-14 October; called off on the 9th; size judgement'
  brotherhood_2023:
    title:
      en: Unbreakable Brotherhood-2023
      ru: Нерушимое братство-2023
    at: '2023-06-05'
    if: member(ARM, CSTO) and in_force(CSTO) and fact(host-arm)
    do:
    - exercise:
        organisation: CSTO
        host: ARM
        troops: 1000
    source: 'decisions.yaml arm_refuses_host_2023: planned in Armenia; day and size judgement'
  brotherhood_2023_homeless:
    'on':
      what: exercise_cancelled
      organisation: CSTO
      state: ARM
    if: year == 2023
    do:
    - set:
        flag: exercise-without-a-host
        to: true
    source: 'decisions.yaml arm_refuses_host_2023: what Armenia would not host went to Kyrgyzstan'
  combat_brotherhood_2023:
    title:
      en: Combat Brotherhood-2023
      ru: Боевое братство-2023
    at: '2023-09-01'
    if: member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)
    do:
    - exercise:
        organisation: CSTO
        host: BLR
        troops: 2500
    source: 'ksor.yaml exercises: 1-6 September'
  brotherhood_2023_kgz:
    title:
      en: Unbreakable Brotherhood-2023 (relocated)
      ru: Нерушимое братство-2023 (перенесённое)
    at: '2023-10-06'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz) and (flag(exercise-without-a-host) or not member(ARM, CSTO)
      or not fact(host-arm))
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: decisions.yaml arm_refuses_host_2023; size judgement
  interaction_2024:
    title:
      en: Interaction-2024
      ru: Взаимодействие-2024
    at: '2024-09-10'
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1000
    source: 'ksor.yaml exercises: autumn; day and size judgement'
  rubezh_2024:
    title:
      en: Rubezh-2024
      ru: Рубеж-2024
    at: '2024-09-24'
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1000
    source: 'ksor.yaml exercises: autumn; day and size judgement'
  brotherhood_2024:
    title:
      en: Unbreakable Brotherhood-2024
      ru: Нерушимое братство-2024
    at: '2024-10-08'
    if: member(KAZ, CSTO) and in_force(CSTO) and fact(host-kaz)
    do:
    - exercise:
        organisation: CSTO
        host: KAZ
        troops: 1000
    source: 'ksor.yaml exercises: autumn; day and size judgement'
  poll_armenia_2017:
    title:
      en: Poll in Armenia, summer 2017
      ru: Опрос в Армении, лето 2017 года
    at: '2017-09-14'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: ARM
        organisation: CSTO
    source: 'opinion.yaml: 15 % say that it gives security, 41 % not'
  poll_belarus_2022:
    title:
      en: Poll in Belarus, June 2022
      ru: Опрос в Беларуси, июнь 2022 года
    at: '2022-06-15'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: BLR
        organisation: CSTO
    source: 'opinion.yaml: 27 to 42 % for membership, 48 to 52 % for neutrality'
  poll_kazakhstan_2022:
    title:
      en: Poll in Kazakhstan, September 2022
      ru: Опрос в Казахстане, сентябрь 2022 года
    at: '2022-09-14'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: KAZ
        organisation: CSTO
    source: 'opinion.yaml: 55 % for staying'
  poll_armenia_2022:
    title:
      en: Poll in Armenia, November 2022
      ru: Опрос в Армении, ноябрь 2022 года
    at: '2022-11-12'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: ARM
        organisation: CSTO
    source: 'opinion.yaml: 39 % against leaving, 43 % for it'
  poll_armenia_february_2024:
    title:
      en: Poll in Armenia, February 2024
      ru: Опрос в Армении, февраль 2024 года
    at: '2024-02-28'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: ARM
        organisation: CSTO
    source: 'opinion.yaml: 28 % for the Organization, 40 % for neutrality'
  poll_armenia_july_2024:
    title:
      en: Poll in Armenia, July 2024
      ru: Опрос в Армении, июль 2024 года
    at: '2024-07-06'
    if: in_force(CSTO) and fact(alliance)
    do:
    - poll:
        state: ARM
        organisation: CSTO
    source: 'opinion.yaml: 16.9 % for the Organization'
  armenia_us_charter_2025:
    title:
      en: Armenia and the United States sign a charter of strategic partnership
      ru: Армения и США подписывают хартию о стратегическом партнёрстве
    narrative:
      en: Armenia signed a charter of strategic partnership with the United States
      ru: Армения подписала с США хартию о стратегическом партнёрстве
    at: '2025-01-14'
    beyond_span: true
    if: status(ARM, CSTO) != "member" and on_course(ARM)
    do:
    - shift:
        affinity:
        - ARM
        - USA
        by: 0.1
        lasting: true
    - shift:
        affinity:
        - ARM
        - RUS
        by: -0.25
        lasting: true
    source: Babel, 2025-01-14, https://babel.ua/en/news/114479-armenia-and-the-united-states-signed-a-charter-on-strategic-partnership
    note: The series for Russia has stood at 0.90 since 2010. The shift removes the 0.25 that it owes to votes with Russia.
  armenia_eu_law_2025:
    title:
      en: Armenia's parliament passes a law on starting accession to the European Union
      ru: Парламент Армении принимает закон о начале вступления в Европейский союз
    in_article: false
    at: '2025-03-26'
    beyond_span: true
    if: fired(armenia_us_charter_2025) and present(EU) and on_course(ARM)
    do:
    - shift:
        affinity:
        - ARM
        - RUS
        by: -0.15
        lasting: true
    source: Politico, 2025-03-26, https://www.politico.eu/article/armenia-adopts-law-launch-european-union-accession-process/
  washington_declaration_2025:
    title:
      en: Armenia and Azerbaijan initial a peace agreement in Washington
      ru: Армения и Азербайджан парафируют в Вашингтоне мирное соглашение
    narrative:
      en: Armenia and Azerbaijan initialled a peace agreement in Washington
      ru: Армения и Азербайджан парафировали в Вашингтоне мирное соглашение
    at: '2025-08-08'
    beyond_span: true
    if: fired(karabakh_2023) and not at_war(ARM, AZE) and on_course(ARM) and on_course(AZE)
    do:
    - shift:
        affinity:
        - ARM
        - AZE
        by: 0.45
        lasting: true
    - shift:
        affinity:
        - ARM
        - USA
        by: 0.05
        lasting: true
    - shift:
        affinity:
        - AZE
        - USA
        by: 0.05
        lasting: true
    source: Report, 2026-03-11, https://report.az/en/region/pashinyan-peace-with-azerbaijan-to-have-millennia-long-significance;
      Azernews, 2025-08-08, https://www.azernews.az/nation/245734.html
    note: Initialled, not signed, so the dispute stays open. The shift removes the 0.45 that the series subtracts for rivalry.
  armenia_absent_2025:
    title:
      en: Armenia stays away from the Bishkek summit; its government has said that it will not return
      ru: Армения не приезжает на саммит в Бишкеке; её правительство заявило, что не вернётся
    in_article: false
    presumes: status(KGZ, CSTO) == 'member'
    plain_title:
      en: Armenia stays away from the summit; its government has said that it will not return
      ru: Армения не приезжает на саммит; её правительство заявило, что не вернётся
    at: '2025-11-27'
    beyond_span: true
    if: status(ARM, CSTO) == 'frozen' and orientation(ARM) > -0.1 and fact(alliance) and loyalty(ARM) < 0.5
    do:
    - set:
        grievance_with:
        - ARM
        - CSTO
        to: 0.8
    source: Azernews, 2025-11-25, https://www.azernews.az/region/250740.html; Meduza, 2024-12-04, https://meduza.io/amp/en/news/2024/12/04/armenia-considers-itself-outside-of-russian-led-csto-military-alliance-prime-minister-says
    note: The model lets a grievance fade. Armenia's had not. Whether it leaves or returns is left to the membership rules.
  arrears_discretion_2025:
    title:
      en: Russia says that Armenia keeps all its rights in the CSTO, though arrears could cost it the vote
      ru: Россия заявляет, что Армения сохраняет все права в ОДКБ, хотя за долги её могут лишить голоса
    in_article: false
    at: '2025-12-11'
    beyond_span: true
    if: in_force(CSTO) and status(ARM, CSTO) == 'frozen' and fact(alliance) and member(RUS, CSTO)
    do:
    - amend:
        organisation: CSTO
        set:
          arrears_years: 0
    source: Haqqin, 2025-12-11, https://haqqin.az/newsarchive/368808
    note: The sanction is discretionary, and no report of its use was found. The model's is automatic, so it is switched off.
  kyrgyz_tajik_treaty_2025:
    title:
      en: Kyrgyzstan and Tajikistan sign a treaty on their border
      ru: Кыргызстан и Таджикистан подписывают договор о границе
    narrative:
      en: Kyrgyzstan and Tajikistan signed a treaty on their border
      ru: Кыргызстан и Таджикистан подписали договор о границе
    at: '2025-03-13'
    beyond_span: true
    if: not at_war(KGZ, TJK) and hardness(KGZ) < 0.5 and hardness(TJK) < 0.5
    do:
    - settle:
        between:
        - KGZ
        - TJK
    - shift:
        affinity:
        - KGZ
        - TJK
        by: 0.2
        lasting: true
    source: Interfax, 2025-03-13, https://interfax.com/newsroom/top-stories/110332/
  taliban_recognised_2025:
    title:
      en: Russia recognises the Taliban government of Afghanistan
      ru: Россия признаёт правительство талибов в Афганистане
    in_article: false
    at: '2025-07-03'
    beyond_span: true
    if: fired(akhundzada_2021) and turn(RUS) < 0.5 and on_course(AFG)
    do:
    - shift:
        affinity:
        - RUS
        - AFG
        by: 0.15
        lasting: true
    source: AFP by LBCI, 2025-07-03, https://www.lbcgroup.tv/news/world-news/865308/russia-becomes-first-country-to-recognize-taliban-government-in-afghan/en
  tajik_border_attacks_2025:
    title:
      en: Attacks from Afghanistan kill five Chinese workers in Tajikistan
      ru: При обстрелах из Афганистана в Таджикистане погибают пятеро китайских рабочих
    narrative:
      en: attacks from Afghanistan killed five Chinese workers in Tajikistan
      ru: при нападениях из Афганистана в Таджикистане погибли пятеро китайских рабочих
    at: '2025-11-26'
    beyond_span: true
    if: fired(taliban_2021)
    crisis:
      kind: terror
      target: TJK
      intensity:
        value: 0.2
        range:
        - 0.15
        - 0.3
      external: 0.8
      clarity: 0.5
      until: '2025-12-01'
    source: 'TASS, 2025-12-23, https://tass.com/world/2063793: on 26 and 30 November; the CSTO says that Tajikistan did not
      ask for help'
  kursk_retaken_2025:
    title:
      en: Russia says that it has retaken the Kursk region; Ukraine disputes this
      ru: Россия заявляет, что вернула Курскую область; Украина это оспаривает
    narrative:
      en: Russia said that it had retaken the Kursk region, which Ukraine disputed
      ru: Россия заявила, что вернула Курскую область; Украина это оспаривала
    at: '2025-04-26'
    beyond_span: true
    if: crisis_open(ukraine_2022) and granted(kursk_2024) < "peacekeepers" and outcome(kursk_2024) == "held"
    do:
    - end_crisis:
        of: kursk_2024
    source: Al Jazeera, 2025-04-26, https://www.aljazeera.com/news/2025/4/26/russia-says-it-has-fully-retaken-kursk-but-ukraine-says-fighting-continues
  ukraine_talks_postponed_2026:
    title:
      en: Talks between Russia and Ukraine are postponed, and the war goes on
      ru: Переговоры России и Украины отложены, война продолжается
    in_article: false
    at: '2026-03-10'
    beyond_span: true
    if: crisis_open(ukraine_2022)
    do:
    - open_end:
        of: ukraine_2022
    source: 'A News, 2026-03-10, https://www.anews.com.tr/europe/2026/03/10/ukraines-zelenskyy-says-next-round-of-us-brokered-trilateral-peace-talks-with-russia-postponed:
      announced the day before'
  trump_2025:
    title:
      en: Donald Trump becomes president of the United States again
      ru: Дональд Трамп снова становится президентом США
    presumes: fired(trump_2017)
    plain_title:
      en: Donald Trump becomes president of the United States
      ru: Дональд Трамп становится президентом США
    occurs: conditioned
    at: '2025-01-20'
    beyond_span: true
    if: on_course(USA)
    do:
    - leader:
        state: USA
        stability: 0
        born: 1946
        term: 2
        name:
          en: Donald Trump
          ru: Дональд Трамп
    source: The Week, 2025-01-20, https://theweek.com/politics/donald-trump-inauguration
  moldova_quits_cis_2026:
    title:
      en: Moldova, which has stopped taking part in the Commonwealth, begins to withdraw from it
      ru: Молдова, уже не участвующая в работе СНГ, начинает выход из него
    in_article: false
    at: '2026-01-19'
    beyond_span: true
    if: fired(sandu_2020) and member(MDA, CIS) and on_course(MDA)
    do:
    - suspend:
        organisation: CIS
        state: MDA
    source: TASS, 2026-01-19, https://tass.com/world/2073381
    note: Coded as a suspension, because the withdrawal had not taken effect when the record ended.
  iran_strikes_2026:
    title:
      en: The United States and Israel strike Iran and kill its supreme leader
      ru: США и Израиль наносят удары по Ирану; верховный лидер убит
    in_article: false
    at: '2026-02-28'
    beyond_span: true
    if: hardness(USA) > -0.5 and on_course(IRN)
    do:
    - shift:
        stability: IRN
        by: -0.15
    - shift:
        affinity:
        - IRN
        - USA
        by: -0.2
        lasting: true
    source: Report, 2026-03-06, https://report.az/en/region/tehran-postpones-appointment-of-khamenei-s-successor-due-to-security-concerns
    note: This air war is not simulated. The scenario's leader of Iran is its president, who stayed in office.
  nakhchivan_drones_2026:
    title:
      en: Drones hit Nakhchivan; Azerbaijan blames Iran, which denies it
      ru: Беспилотники бьют по Нахичевани; Азербайджан обвиняет Иран, тот отрицает
    in_article: false
    at: '2026-03-05'
    beyond_span: true
    if: fired(iran_strikes_2026)
    do:
    - shift:
        affinity:
        - AZE
        - IRN
        by: -0.1
    source: UNN, 2026-03-05, https://unn.ua/en/news/iran-denies-involvement-in-drone-attack-on-nakhchivan-airport
  interaction_2025:
    title:
      en: Interaction-2025
      ru: Взаимодействие-2025
    at: '2025-08-31'
    beyond_span: true
    if: member(BLR, CSTO) and in_force(CSTO) and fact(host-blr)
    do:
    - exercise:
        organisation: CSTO
        host: BLR
        troops: 2000
    source: TASS, 2025-08-25, https://tass.com/defense/2007207; 24.kg, 2025-09-08, https://24.kg/english/342566/
  rubezh_2025:
    title:
      en: Rubezh-2025
      ru: Рубеж-2025
    at: '2025-09-17'
    beyond_span: true
    if: member(KGZ, CSTO) and in_force(CSTO) and fact(host-kgz)
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1200
    source: TASS, 2025-09-17, https://tass.com/world/2017641
  brotherhood_2025:
    title:
      en: Unbreakable Brotherhood-2025
      ru: Нерушимое братство-2025
    at: '2025-10-20'
    beyond_span: true
    if: member(TJK, CSTO) and in_force(CSTO) and fact(host-tjk)
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1500
    source: TASS, 2025-10-20, https://tass.com/world/2032405; TASS, 2025-10-24, https://tass.com/defense/2034793
  bishkek_summit_2025:
    title:
      en: The CSTO meets in Bishkek, and Russia sets out its plans as the next chair
      ru: ОДКБ собирается в Бишкеке; Россия представляет планы своего председательства
    in_article: false
    presumes: status(KGZ, CSTO) == 'member'
    plain_title:
      en: The CSTO meets, and Russia sets out its plans as the next chair
      ru: ОДКБ собирается на сессию; Россия представляет планы своего председательства
    at: '2025-11-27'
    beyond_span: true
    if: fired(chair_2024) and status(RUS, CSTO) == "member" and fact(alliance)
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            chair:
              months: 0
    source: 24.kg, 2025-11-27, https://24.kg/english/352506_CSTO_Summit_Japarov_summarizes_results_Putin_announces_Russias_priorities/
    note: The model rotates the chair in the order of the states, which would give Tajikistan. The rotation pauses until chair_2026.
  chair_2026:
    title:
      en: Russia takes the chair of the CSTO
      ru: Россия принимает председательство в ОДКБ
    in_article: false
    at: '2026-01-01'
    beyond_span: true
    if: fired(bishkek_summit_2025) and fact(alliance) and status(RUS, CSTO) == 'member'
    do:
    - amend:
        organisation: CSTO
        set:
          organs:
            chair:
              months: 12
    - office:
        organisation: CSTO
        office: chair
        to: RUS
    source: 24.kg, 2025-11-27, https://24.kg/english/352483__CSTO_summit_begins_in_capital_of_Kyrgyzstan/
  masadykov_2026:
    title:
      en: Taalatbek Masadykov of Kyrgyzstan becomes Secretary General of the CSTO
      ru: Таалатбек Масадыков из Кыргызстана становится генеральным секретарём ОДКБ
    at: '2026-01-01'
    beyond_span: true
    if: fired(tasmagambetov_2023) and status(KGZ, CSTO) == "member" and fact(alliance)
    do:
    - office:
        organisation: CSTO
        office: secretary
        to: KGZ
        name:
          en: Taalatbek Masadykov
          ru: Таалатбек Масадыков
    source: '24.kg, 2025-11-27, as above: a term from 2026; Atlas Press, 2026-01-31, https://atlaspress.news/en/2026/01/31/csto-strengthens-tajikistan-afghanistan-border-security:
      in office'
  status_protocol_2026:
    title:
      en: Kazakhstan's parliament takes up a protocol that widens the grounds for deploying CSTO forces
      ru: Парламент Казахстана рассматривает протокол, расширяющий основания для ввода сил ОДКБ
    in_article: false
    at: '2026-01-14'
    beyond_span: true
    if: fired(kaz_status_proposal_2024) and fired(peacekeeping_agreement_2007) and fact(alliance) and status(KAZ, CSTO) ==
      'member' and loyalty(KAZ) > -0.5
    do:
    - amend:
        organisation: CSTO
        set:
          mandate_days: 30
    source: Qazinform, 2026-01-14, https://qazinform.com/news/kazakhstan-expands-legal-grounds-for-csto-force-deployment-4bed74
    note: charter.yaml codes the proposal of 2024 as a shorter mandate. The report shows no such limit, so the usual one is
      restored.
  armenia_unreconciled:
    'on':
      what: session_boycotted
      organisation: CSTO
      state: ARM
    beyond_span: true
    if: fired(armenia_absent_2025) and leader_days(ARM) > days_since(armenia_absent_2025) and status(ARM, CSTO) == "frozen"
      and grievance_with(ARM, CSTO) < 0.8
    once: false
    do:
    - set:
        grievance_with:
        - ARM
        - CSTO
        to: 0.8
    source: 'judgement: the grievance does not fade while the government of 2025 is in office, as it did not from 2022 to
      2025'
  yearly_exercise_blr:
    when: year >= 2026 and month == 8 and fired(brotherhood_2025) and status(BLR, CSTO) == "member" and in_force(CSTO)
    beyond_span: true
    once: false
    cooldown: 200
    do:
    - exercise:
        organisation: CSTO
        host: BLR
        troops: 2000
    source: 'judgement: the exercise of 2025 is repeated every year'
  yearly_exercise_kgz:
    when: year >= 2026 and month == 9 and fired(brotherhood_2025) and status(KGZ, CSTO) == "member" and in_force(CSTO)
    beyond_span: true
    once: false
    cooldown: 200
    do:
    - exercise:
        organisation: CSTO
        host: KGZ
        troops: 1200
    source: 'judgement: the exercise of 2025 is repeated every year'
  yearly_exercise_tjk:
    when: year >= 2026 and month == 10 and fired(brotherhood_2025) and status(TJK, CSTO) == "member" and in_force(CSTO)
    beyond_span: true
    once: false
    cooldown: 200
    do:
    - exercise:
        organisation: CSTO
        host: TJK
        troops: 1500
    source: 'judgement: the exercise of 2025 is repeated every year'
  war:
    at: '2023-05-01'
    crisis:
      kind: aggression
      target: TJK
      by: AFG
      men: 30000
      intensity: 0.72
      external: 1.0
      delimited: true
      clarity: 0.8
actors:
  UTO:
    name:
      en: United Tajik Opposition
      ru: Объединённая таджикская оппозиция
    sponsor: AFG
    base: AFG
    men: 10000
    troops: militia
    cause: 0.8
    source: 'background: 10,000 to 15,000 fighters of all groups, with camps in northern Afghanistan; a party from the accord
      of 1997 on'
  abkhaz-forces:
    name:
      en: Abkhaz forces
      ru: Абхазские вооружённые силы
    men: 5000
    troops: militia
    cause: 0.85
    homeland: true
    source: background; help came from the North Caucasus and from Russian units, whom nobody named as a sponsor
  IMU:
    name:
      en: Islamic Movement of Uzbekistan
      ru: Исламское движение Узбекистана
    sponsor: AFG
    base: AFG
    men: 1500
    troops: militia
    cause: 0.5
    source: 'background: some 800 came in 1999, up to 2,000 in all under the Taliban'
  wagner:
    name:
      en: Wagner
      ru: Вагнер
    men: 8000
    troops: regulars
    cause: 0.45
    since: '2014-05-01'
    source: 'background: 25,000 by its own word, 8,000 by the count of others'
flags:
  no-order-of-february: false
  line-of-october: false
  no-walk-in-crimea: false
  putin-replaced: false
  exercise-without-a-host: false
labels:
  no-order-of-february:
    en: No order to attack Ukraine
    ru: Приказа напасть на Украину нет
  no-walk-in-crimea:
    en: Moscow's sailors stay in their harbour in Crimea
    ru: Моряки Москвы в Крыму остаются в гавани
  line-of-october:
    en: A ceasefire in Karabakh on the lines of October 2020
    ru: Перемирие в Карабахе по линии октября 2020 года
portraits:
  Boris Yeltsin:
    head: broad
    skin: fair
    hair: swept back
    hair_colour: white
    eyes: hooded
    eye_colour: blue
    brows: thin
    nose: wide
    tie: red
  Vladimir Putin:
    head: oval
    skin: pale
    hair: receding
    hair_colour: blond
    grey_at: 78
    eyes: hooded
    eye_colour: blue
    brows: thin
    nose: long
    dress_colour: black
    tie: red
  Dmitry Medvedev:
    head: round
    skin: pale
    hair: short
    hair_colour: brown
    eye_colour: grey
    tie: blue
  Alexander Lukashenko:
    head: broad
    skin: fair
    hair: balding
    hair_colour: brown
    grey_at: 67
    moustache: true
    nose: long
    tie: green
  Levon Ter-Petrosyan:
    head: long
    skin: olive
    hair: swept back
    eyes: hooded
    nose: long
    dress_colour: grey
    tie: black
  Robert Kocharian:
    head: long
    skin: olive
    hair: receding
    grey_at: 64
    nose: long
    dress_colour: grey
    tie: navy
  Serzh Sargsyan:
    head: oval
    skin: olive
    hair: short
    grey_at: 54
    eyes: hooded
    tie: purple
  Nikol Pashinyan:
    head: oval
    skin: fair
    hair: short
    grey_at: 59
    beard: short
    tie: purple
  Nursultan Nazarbayev:
    head: round
    skin: olive
    hair: short
    grey_at: 72
    eyes: almond
    brows: thin
    tie: blue
  Kassym-Jomart Tokayev:
    head: square
    skin: olive
    hair: parted
    grey_at: 64
    eyes: almond
    nose: wide
    glasses: rimless
    tie: blue
  Askar Akayev:
    head: round
    skin: olive
    hair: balding
    grey_at: 74
    eyes: almond
    brows: thick
    nose: small
    dress_colour: grey
    tie: red
  Kurmanbek Bakiyev:
    head: broad
    skin: olive
    hair: parted
    eyes: almond
    tie: red
  Roza Otunbayeva:
    sex: female
    head: round
    skin: olive
    grey_at: 85
    eyes: almond
    nose: small
    glasses: rimless
    dress_colour: red
  Almazbek Atambayev:
    head: oval
    skin: olive
    hair: swept back
    grey_at: 62
    eyes: almond
    tie: blue
  Sooronbay Jeenbekov:
    head: long
    skin: tan
    hair: parted
    grey_at: 76
    eyes: almond
    dress_colour: black
    tie: navy
  Sadyr Japarov:
    head: round
    skin: olive
    hair: fringe
    grey_at: 75
    eyes: almond
    nose: small
    tie: red
  Emomali Rahmon:
    head: broad
    skin: tan
    hair: swept back
    grey_at: 86
    eyes: hooded
    brows: thick
    nose: wide
    dress_colour: black
    tie: gold
  Islam Karimov:
    head: square
    skin: olive
    hair: receding
    grey_at: 66
    eyes: hooded
    nose: wide
    dress_colour: black
    tie: blue
  Nino Burjanadze:
    sex: female
    skin: fair
    hair: swept back
    hair_colour: brown
  Maia Sandu:
    sex: female
    head: narrow
    skin: pale
    hair_colour: brown
  Tansu Ciller:
    sex: female
    skin: fair
    hair_colour: blond
    dress_colour: white
  Angela Merkel:
    sex: female
    head: round
    skin: pale
    hair_colour: blond
    grey_at: 90
    eye_colour: blue
    dress_colour: green
  Theresa May:
    sex: female
    head: long
    skin: pale
    hair_colour: grey
    dress_colour: blue
  Liz Truss:
    sex: female
    skin: pale
    hair_colour: blond
    eye_colour: blue
  Rishi Sunak:
    head: narrow
    skin: tan
    hair: parted
    tie: blue
  Barack Obama:
    head: long
    skin: brown
    grey_at: 66
    tie: blue
hazards:
  border-clash:
    kind: border_clash
    by_dispute: true
    rate: 0.0369
    range:
    - 0.0229
    - 0.057
    intensity: 0.3
    external: 1.0
    source: 'hazards.yaml member_outsider_land_without_russia use_of_force_onset: 13 in 352 pair-years'
  interstate-war:
    kind: aggression
    by_dispute: true
    rate: 0.0142
    range:
    - 0.0065
    - 0.028
    intensity: 0.6
    external: 1.0
    source: 'hazards.yaml member_outsider_land_without_russia known_fatal_onset: 5 in 352 pair-years'
  large-protest:
    kind: unrest
    rate: 0.0776
    range:
    - 0.0513
    - 0.1137
    intensity: 0.35
    external: 0.05
    source: 'hazards.yaml in_member_years large_protest: 17 in 219 member-years (background, incomplete)'
  rising:
    kind: unrest
    rate: 0.0183
    range:
    - 0.0076
    - 0.0386
    intensity: 0.65
    external: 0.15
    source: 'hazards.yaml in_member_years revolution: 4 in 219 member-years'
  insurgency:
    kind: insurgency
    rate: 0.0561
    range:
    - 0.0334
    - 0.0897
    intensity: 0.4
    external: 0.3
    source: 'hazards.yaml onset_present_six_members: 11 in 196 member-years (UCDP)'
  incursion-tajikistan:
    kind: insurgency
    state: TJK
    aggressor: AFG
    rate: 0.0455
    range:
    - 0.0164
    - 0.1066
    intensity: 0.4
    external: 0.85
    source: 'hazards.yaml insurgent_entry_from_abroad: 3 years in 165 for five states, half of it laid on Tajikistan: judgement'
  incursion-kyrgyzstan:
    kind: insurgency
    state: KGZ
    aggressor: AFG
    rate: 0.0303
    range:
    - 0.011
    - 0.0711
    intensity: 0.4
    external: 0.85
    source: 'hazards.yaml insurgent_entry_from_abroad: as above, a third laid on Kyrgyzstan: judgement'
  terror:
    kind: terror
    rate: 0.0202
    range:
    - 0.0109
    - 0.0348
    intensity: 0.4
    external: 0.4
    source: 'hazards.yaml terror_events_in_regimes_yaml: 8 in 396 state-years, large attacks only (confidence low)'
  trafficking-tajikistan:
    kind: trafficking
    state: TJK
    aggressor: AFG
    rate: 1.0
    range:
    - 0.5
    - 2.0
    intensity: 0.25
    external: 0.9
    source: 'judgement: of some 30 border clashes a year, mostly with smugglers (hazards.yaml tajik_afghan_border_clashes),
      one that governments speak of'
  trafficking-kyrgyzstan:
    kind: trafficking
    state: KGZ
    rate: 0.4
    range:
    - 0.15
    - 1.0
    intensity: 0.2
    external: 0.8
    source: 'judgement: the route goes on through Osh'
  disaster-kyrgyzstan:
    kind: disaster
    state: KGZ
    rate: 1.176
    range:
    - 0.804
    - 1.675
    intensity: 0.2
    source: 'hazards.yaml disasters kyrgyzstan_large: 20 in 17 years'
  disaster-tajikistan:
    kind: disaster
    state: TJK
    rate: 1.5
    range:
    - 0.8
    - 2.5
    intensity: 0.2
    source: 'judgement: more than in Kyrgyzstan (hazards.yaml disasters: 189 events in 2009, most small)'
  disaster-elsewhere:
    kind: disaster
    rate: 0.1
    range:
    - 0.04
    - 0.25
    intensity: 0.25
    source: 'judgement: floods, fires and earthquakes that neighbours help with; no complete set was read'
patrons:
- RUS
- USA
reference:
  version: 2
  since: '1992-05-15'
  until: '2026-03-10'
  regimes:
    RUS: democracy
    ARM: personal
    BLR: party
    KAZ: personal
    KGZ: personal
    TJK: personal
    UZB: party
    AZE: personal
    GEO: personal
    TKM: party
    UKR: democracy
    MDA: democracy
    AFG: interim
    TUR: democracy
    CHN: party
    IRN: party
    USA: democracy
    SRB: personal
    GBR: democracy
    FRA: democracy
    DEU: democracy
  changes:
    gambar_1992: {}
    elchibey_1992:
      regime: democracy
    rabbani_1992: {}
    nabiyev_1992: {}
    rahmon_1992: {}
    clinton_1993: {}
    aliyev_1993:
      regime: personal
    ciller_1993: {}
    hryb_1994: {}
    kuchma_1994: {}
    lukashenko_1994:
      regime: personal
    chirac_1995: {}
    yilmaz_1996: {}
    erbakan_1996: {}
    taliban_1996:
      regime: party
    lucinschi_1997: {}
    blair_1997: {}
    yilmaz_1997: {}
    khatami_1997: {}
    kocharian_1998: {}
    schroeder_1998: {}
    ecevit_1999: {}
    putin_2000:
      regime: personal
    kostunica_2000:
      regime: democracy
    bush_2001: {}
    voronin_2001: {}
    karzai_2001:
      regime: personal
    gul_2002: {}
    erdogan_2003: {}
    hu_2003: {}
    ilham_aliyev_2003: {}
    rose_2003:
      regime: interim
    saakashvili_2004:
      regime: democracy
    tadic_2004: {}
    orange_2005: {}
    tulip_2005: {}
    ahmadinejad_2005: {}
    merkel_2005: {}
    niyazov_2006: {}
    sarkozy_2007: {}
    brown_2007: {}
    sargsyan_2008: {}
    medvedev_2008: {}
    obama_2009: {}
    filat_2009: {}
    yanukovych_2010: {}
    otunbayeva_2010:
      regime: interim
    cameron_2010: {}
    atambayev_2011:
      regime: party
    putin_2012: {}
    hollande_2012: {}
    nikolic_2012: {}
    xi_2013: {}
    leanca_2013: {}
    rouhani_2013: {}
    georgian_dream_2013: {}
    maidan_2014: {}
    poroshenko_2014: {}
    ghani_2014: {}
    kvirikashvili_2015: {}
    filip_2016: {}
    may_2016: {}
    mirziyoyev_2016: {}
    dodon_2016: {}
    trump_2017: {}
    macron_2017: {}
    vucic_2017:
      regime: personal
    jeenbekov_2017: {}
    velvet_2018: {}
    pashinyan_2018:
      regime: democracy
    minsk_baku_2018:
      shifts: 0.35
    bakhtadze_2018: {}
    erdogan_2018:
      regime: personal
    moscow_yerevan_2018:
      shifts: -0.25
    minsk_yerevan_2018:
      shifts: -0.25
    tokayev_2019: {}
    zelensky_2019: {}
    johnson_2019: {}
    gakharia_2019: {}
    japarov_2020:
      regime: personal
    sandu_2020: {}
    biden_2021: {}
    garibashvili_2021: {}
    raisi_2021: {}
    akhundzada_2021:
      regime: party
    scholz_2021: {}
    moscow_baku_2022:
      shifts: 0.25
    turkmen_son_2022: {}
    truss_2022: {}
    sunak_2022: {}
    kobakhidze_2024: {}
    raisi_dies_2024: {}
    starmer_2024: {}
    pezeshkian_2024: {}
    armenia_us_charter_2025:
      shifts: -0.15
    trump_2025: {}
    kyrgyz_tajik_treaty_2025:
      shifts: 0.2
    armenia_eu_law_2025:
      shifts: -0.15
    merz_2025: {}
    taliban_recognised_2025:
      shifts: 0.15
    washington_declaration_2025:
      shifts: 0.55
    iran_strikes_2026:
      shifts: -0.2
  script:
  - nakhchivan_1992
  - gambar_1992
  - karabakh_1992_94
  - elchibey_1992
  - tajik_civil_war
  - rabbani_1992
  - nabiyev_1992
  - rahmon_1992
  - clinton_1993
  - aliyev_1993
  - ciller_1993
  - tajik_border_1993
  - hryb_1994
  - abkhazia_1994
  - kuchma_1994
  - lukashenko_1994
  - chirac_1995
  - yilmaz_1996
  - erbakan_1996
  - taliban_1996
  - lucinschi_1997
  - blair_1997
  - yilmaz_1997
  - khatami_1997
  - kocharian_1998
  - gali_1998
  - troika_1998
  - schroeder_1998
  - ecevit_1999
  - batken_1999
  - putin_2000
  - kostunica_2000
  - bush_2001
  - voronin_2001
  - karzai_2001
  - gul_2002
  - erdogan_2003
  - hu_2003
  - ilham_aliyev_2003
  - rose_2003
  - saakashvili_2004
  - tadic_2004
  - orange_2005
  - tulip_2005
  - uzb_leaves_guam_2005
  - ahmadinejad_2005
  - channel_2005
  - merkel_2005
  - niyazov_2006
  - sarkozy_2007
  - brown_2007
  - sargsyan_2008
  - medvedev_2008
  - georgia_war_2008
  - obama_2009
  - geo_leaves_cis_2009
  - filat_2009
  - yanukovych_2010
  - kyrgyz_april_2010
  - otunbayeva_2010
  - cameron_2010
  - kyrgyz_june_2010
  - kyrgyz_police_2010
  - rasht_2010
  - atambayev_2011
  - putin_2012
  - hollande_2012
  - nikolic_2012
  - xi_2013
  - leanca_2013
  - rouhani_2013
  - georgian_dream_2013
  - maidan_2014
  - crimea_2014
  - poroshenko_2014
  - donbas_2014
  - ghani_2014
  - kvirikashvili_2015
  - filip_2016
  - may_2016
  - mirziyoyev_2016
  - dodon_2016
  - trump_2017
  - macron_2017
  - vucic_2017
  - syria_2017
  - jeenbekov_2017
  - velvet_2018
  - pashinyan_2018
  - minsk_baku_2018
  - bakhtadze_2018
  - erdogan_2018
  - moscow_yerevan_2018
  - minsk_yerevan_2018
  - tokayev_2019
  - zelensky_2019
  - johnson_2019
  - gakharia_2019
  - karabakh_2020
  - japarov_2020
  - sandu_2020
  - biden_2021
  - garibashvili_2021
  - kyrgyz_tajik_2021
  - syunik_2021
  - tajik_afghan_2021
  - raisi_2021
  - akhundzada_2021
  - scholz_2021
  - kazakhstan_2022
  - donbas_2022
  - moscow_baku_2022
  - ukraine_2022
  - turkmen_son_2022
  - truss_2022
  - armenia_sept_2022
  - kyrgyz_tajik_sept_2022
  - sunak_2022
  - wagner_2023
  - karabakh_2023
  - kobakhidze_2024
  - raisi_dies_2024
  - starmer_2024
  - pezeshkian_2024
  - kursk_2024
  - armenia_us_charter_2025
  - trump_2025
  - kyrgyz_tajik_treaty_2025
  - armenia_eu_law_2025
  - merz_2025
  - taliban_recognised_2025
  - washington_declaration_2025
  - tajik_border_attacks_2025
  - iran_strikes_2026
  balances:
    nakhchivan_1992:
      defenders: 3501
      attackers: 6236
    karabakh_1992_94:
      defenders: 3505
      attackers: 6221
    tajik_civil_war:
      defenders: 251
      usual_help: 0.89
      most_help: 1.35
    abkhazia_1994:
      defenders: 2622
      usual_help: 0.87
      most_help: 1.31
    gali_1998:
      defenders: 3774
    batken_1999:
      defenders: 2926
    georgia_war_2008:
      defenders: 382850
      attackers: 6581
    kyrgyz_april_2010:
      defenders: 3383
    rasht_2010:
      defenders: 2462
    crimea_2014:
      defenders: 98603
      attackers: 463989
    donbas_2014:
      defenders: 54341
      attackers: 407486
    karabakh_2020:
      defenders: 19470
      attackers: 27079
    kyrgyz_tajik_2021:
      defenders: 3581
      attackers: 2659
    syunik_2021:
      defenders: 14140
      attackers: 22347
    kazakhstan_2022:
      defenders: 11499
      usual_help: 0.43
      most_help: 0.85
    ukraine_2022:
      defenders: 113928
      attackers: 478130
    armenia_sept_2022:
      defenders: 14996
      attackers: 23259
    kyrgyz_tajik_sept_2022:
      defenders: 3565
      attackers: 2355
    karabakh_2023:
      defenders: 16654
      attackers: 25158
  events:
    nakhchivan_1992: 0.09
    karabakh_1992_94: 0.0235
    tajik_civil_war: 0.052
    nabiyev_1992: 0.0429
    aliyev_1993: 0.0293
    abkhazia_1994: 0.0487
    gali_1998: 0.0902
    batken_1999: 0.0594
    rose_2003: 0.0365
    tulip_2005: 0.0197
    georgia_war_2008: 0.0411
    kyrgyz_april_2010: 0.037
    rasht_2010: 0.0438
    maidan_2014: 0.0137
    crimea_2014: 0.0115
    donbas_2014: 0.461
    velvet_2018: 0.0194
    karabakh_2020: 0.00782
    japarov_2020: 0.0247
    kyrgyz_tajik_2021: 0.0138
    kazakhstan_2022: 0.0145
    ukraine_2022: 0.478
    armenia_sept_2022: 0.0309
    kyrgyz_tajik_sept_2022: 0.118
    karabakh_2023: 0.0392
  force:
    RUS-BLR:
    - 0.00803
    - 0.00791
    - 0.00775
    - 0.00758
    - 0.00765
    - 0.00781
    - 0.00796
    - 0.00813
    - 0.00826
    - 0.00824
    - 0.00823
    - 0.00824
    - 0.00825
    - 0.00813
    - 0.00801
    - 0.00791
    - 0.00781
    - 0.00772
    - 0.00763
    - 0.00755
    - 0.00748
    - 0.00729
    - 0.00711
    - 0.00692
    - 0.00674
    - 0.00677
    - 0.00682
    - 0.00685
    - 0.0069
    - 0.00701
    - 0.00712
    - 0.00697
    - 0.00693
    - 0.00686
    - 0.00679
    RUS-KAZ:
    - 0.0106
    - 0.0104
    - 0.0101
    - 0.00976
    - 0.00954
    - 0.00931
    - 0.00909
    - 0.00888
    - 0.00867
    - 0.00853
    - 0.0084
    - 0.00829
    - 0.0082
    - 0.00807
    - 0.00796
    - 0.00785
    - 0.00776
    - 0.00767
    - 0.00758
    - 0.00749
    - 0.00742
    - 0.0073
    - 0.00718
    - 0.00706
    - 0.00694
    - 0.00686
    - 0.00679
    - 0.00671
    - 0.00664
    - 0.00662
    - 0.00677
    - 0.00677
    - 0.00687
    - 0.0068
    - 0.00674
    RUS-AZE:
    - 0.00974
    - 0.0128
    - 0.0132
    - 0.0133
    - 0.0101
    - 0.0102
    - 0.00967
    - 0.00915
    - 0.00886
    - 0.00874
    - 0.00863
    - 0.00855
    - 0.00848
    - 0.00837
    - 0.00825
    - 0.00815
    - 0.00804
    - 0.00792
    - 0.0078
    - 0.00769
    - 0.00758
    - 0.00782
    - 0.0128
    - 0.0136
    - 0.0147
    - 0.0148
    - 0.0143
    - 0.0135
    - 0.0127
    - 0.012
    - 0.0114
    - 0.00677
    - 0.00672
    - 0.00664
    - 0.00657
    RUS-GEO:
    - 0.249
    - 0.207
    - 0.205
    - 0.185
    - 0.128
    - 0.119
    - 0.144
    - 0.141
    - 0.109
    - 0.112
    - 0.114
    - 0.277
    - 0.269
    - 0.251
    - 0.213
    - 0.213
    - 0.771
    - 0.683
    - 0.565
    - 0.497
    - 0.459
    - 0.41
    - 0.387
    - 0.332
    - 0.282
    - 0.244
    - 0.217
    - 0.196
    - 0.18
    - 0.173
    - 0.24
    - 0.201
    - 0.175
    - 0.152
    - 0.136
    RUS-UKR:
    - 0.00772
    - 0.0076
    - 0.00746
    - 0.00723
    - 0.00711
    - 0.00708
    - 0.007
    - 0.00692
    - 0.00699
    - 0.0068
    - 0.00677
    - 0.00687
    - 0.00698
    - 0.013
    - 0.0103
    - 0.00765
    - 0.00699
    - 0.00762
    - 0.00739
    - 0.00682
    - 0.0084
    - 0.0155
    - 0.939
    - 0.927
    - 0.906
    - 0.855
    - 0.832
    - 0.803
    - 0.775
    - 0.772
    - 0.939
    - 0.924
    - 0.941
    - 0.932
    - 0.914
    RUS-MDA:
    - 0.052
    - 0.0428
    - 0.0358
    - 0.0318
    - 0.0292
    - 0.0273
    - 0.0259
    - 0.0248
    - 0.024
    - 0.0235
    - 0.0231
    - 0.0229
    - 0.0227
    - 0.0222
    - 0.0218
    - 0.0214
    - 0.021
    - 0.0272
    - 0.0231
    - 0.0204
    - 0.0197
    - 0.0197
    - 0.0289
    - 0.0265
    - 0.0264
    - 0.0203
    - 0.0236
    - 0.0265
    - 0.0828
    - 0.0688
    - 0.0853
    - 0.058
    - 0.0441
    - 0.0348
    - 0.0291
    RUS-CHN:
    - 0.0219
    - 0.0214
    - 0.0207
    - 0.0196
    - 0.019
    - 0.0187
    - 0.0182
    - 0.0177
    - 0.0168
    - 0.0164
    - 0.0161
    - 0.0159
    - 0.0156
    - 0.0154
    - 0.0153
    - 0.0151
    - 0.0149
    - 0.0147
    - 0.0145
    - 0.0144
    - 0.0143
    - 0.0142
    - 0.0142
    - 0.0139
    - 0.0138
    - 0.0137
    - 0.0137
    - 0.0136
    - 0.0135
    - 0.0134
    - 0.0133
    - 0.0121
    - 0.012
    - 0.0118
    - 0.0117
    ARM-AZE:
    - 0.226
    - 0.229
    - 0.222
    - 0.204
    - 0.153
    - 0.142
    - 0.133
    - 0.126
    - 0.121
    - 0.117
    - 0.114
    - 0.111
    - 0.109
    - 0.106
    - 0.104
    - 0.102
    - 0.0997
    - 0.0978
    - 0.096
    - 0.0942
    - 0.0922
    - 0.0904
    - 0.0886
    - 0.087
    - 0.0854
    - 0.0841
    - 0.083
    - 0.082
    - 0.263
    - 0.268
    - 0.273
    - 0.271
    - 0.253
    - 0.21
    - 0.185
    ARM-GEO:
    - 0.00516
    - 0.00473
    - 0.00611
    - 0.00582
    - 0.0041
    - 0.00403
    - 0.00522
    - 0.00519
    - 0.00383
    - 0.00365
    - 0.00366
    - 0.00475
    - 0.00484
    - 0.00477
    - 0.00352
    - 0.00347
    - 0.00344
    - 0.00335
    - 0.00327
    - 0.0032
    - 0.00313
    - 0.00309
    - 0.00306
    - 0.00303
    - 0.003
    - 0.00258
    - 0.00221
    - 0.00199
    - 0.00201
    - 0.00196
    - 0.00196
    - 0.00204
    - 0.00221
    - 0.00219
    - 0.00218
    ARM-TUR:
    - 0.0013
    - 0.00126
    - 0.00293
    - 0.00422
    - 0.00585
    - 0.00749
    - 0.00868
    - 0.00962
    - 0.0107
    - 0.0122
    - 0.0143
    - 0.0149
    - 0.0172
    - 0.0201
    - 0.0206
    - 0.0204
    - 0.0203
    - 0.0198
    - 0.0194
    - 0.0189
    - 0.0185
    - 0.0183
    - 0.0181
    - 0.0179
    - 0.0189
    - 0.0188
    - 0.0186
    - 0.0185
    - 0.0184
    - 0.018
    - 0.0178
    - 0.0157
    - 0.0168
    - 0.017
    - 0.0169
    ARM-IRN:
    - 0.00258
    - 0.00194
    - 0.00358
    - 0.00442
    - 0.0044
    - 0.00419
    - 0.004
    - 0.00381
    - 0.00365
    - 0.00361
    - 0.00357
    - 0.00353
    - 0.0035
    - 0.00348
    - 0.00347
    - 0.00346
    - 0.00345
    - 0.00342
    - 0.00338
    - 0.00335
    - 0.00331
    - 0.00323
    - 0.00316
    - 0.00308
    - 0.00301
    - 0.003
    - 0.00298
    - 0.00296
    - 0.00295
    - 0.00293
    - 0.00294
    - 0.00269
    - 0.00276
    - 0.00275
    - 0.00273
    BLR-RUS:
    - 0.00413
    - 0.00415
    - 0.00552
    - 0.00575
    - 0.00581
    - 0.00543
    - 0.00562
    - 0.0061
    - 0.00634
    - 0.00632
    - 0.00632
    - 0.00631
    - 0.0063
    - 0.00621
    - 0.00611
    - 0.00603
    - 0.00595
    - 0.00587
    - 0.0058
    - 0.00573
    - 0.00522
    - 0.00465
    - 0.00484
    - 0.00467
    - 0.00436
    - 0.00414
    - 0.00361
    - 0.00342
    - 0.00328
    - 0.00319
    - 0.00538
    - 0.00541
    - 0.0054
    - 0.00535
    - 0.0053
    BLR-UKR:
    - 0.00318
    - 0.00309
    - 0.0031
    - 0.00315
    - 0.0032
    - 0.00325
    - 0.00332
    - 0.00338
    - 0.00346
    - 0.00344
    - 0.00344
    - 0.00345
    - 0.00347
    - 0.00345
    - 0.00344
    - 0.00342
    - 0.0034
    - 0.00339
    - 0.00338
    - 0.00327
    - 0.00318
    - 0.00305
    - 0.00404
    - 0.00391
    - 0.00379
    - 0.00283
    - 0.00282
    - 0.00282
    - 0.00282
    - 0.00286
    - 0.00926
    - 0.00932
    - 0.00934
    - 0.00927
    - 0.0092
    KAZ-RUS:
    - 0.00296
    - 0.003
    - 0.00335
    - 0.00356
    - 0.00367
    - 0.00343
    - 0.00351
    - 0.00465
    - 0.00517
    - 0.00555
    - 0.00596
    - 0.00533
    - 0.00492
    - 0.00476
    - 0.00459
    - 0.0044
    - 0.00475
    - 0.00473
    - 0.0045
    - 0.00428
    - 0.00403
    - 0.0038
    - 0.00365
    - 0.00392
    - 0.00379
    - 0.00386
    - 0.00321
    - 0.00304
    - 0.00311
    - 0.00284
    - 0.00508
    - 0.00521
    - 0.00531
    - 0.00526
    - 0.0052
    KAZ-KGZ:
    - 0.00514
    - 0.00507
    - 0.00496
    - 0.00485
    - 0.00476
    - 0.00465
    - 0.00456
    - 0.00588
    - 0.00587
    - 0.00433
    - 0.00428
    - 0.00422
    - 0.00416
    - 0.00544
    - 0.00538
    - 0.0053
    - 0.00392
    - 0.00388
    - 0.0051
    - 0.00506
    - 0.00499
    - 0.00369
    - 0.00361
    - 0.00356
    - 0.0035
    - 0.00346
    - 0.00341
    - 0.00337
    - 0.00441
    - 0.0043
    - 0.00415
    - 0.00308
    - 0.00305
    - 0.00302
    - 0.00298
    KAZ-UZB:
    - 0.00544
    - 0.00538
    - 0.00528
    - 0.00519
    - 0.00512
    - 0.00498
    - 0.00635
    - 0.00632
    - 0.00621
    - 0.00456
    - 0.00447
    - 0.00437
    - 0.00428
    - 0.00423
    - 0.00418
    - 0.0041
    - 0.00402
    - 0.00395
    - 0.00387
    - 0.00382
    - 0.00377
    - 0.00371
    - 0.00366
    - 0.00364
    - 0.00359
    - 0.00349
    - 0.00338
    - 0.00328
    - 0.00317
    - 0.00311
    - 0.00303
    - 0.00302
    - 0.00298
    - 0.00294
    - 0.0029
    KAZ-TKM:
    - 0.00591
    - 0.00582
    - 0.00572
    - 0.0056
    - 0.00548
    - 0.0055
    - 0.00553
    - 0.00556
    - 0.0056
    - 0.00551
    - 0.00542
    - 0.0053
    - 0.00518
    - 0.00499
    - 0.0048
    - 0.00461
    - 0.00443
    - 0.00436
    - 0.00429
    - 0.00422
    - 0.00414
    - 0.00408
    - 0.004
    - 0.00395
    - 0.00388
    - 0.00382
    - 0.00374
    - 0.00367
    - 0.0036
    - 0.00355
    - 0.00348
    - 0.00346
    - 0.00341
    - 0.00337
    - 0.00333
    KAZ-CHN:
    - 0.00408
    - 0.00415
    - 0.00428
    - 0.00433
    - 0.00438
    - 0.00442
    - 0.00447
    - 0.00454
    - 0.00379
    - 0.00383
    - 0.00391
    - 0.00379
    - 0.00385
    - 0.00396
    - 0.00392
    - 0.00388
    - 0.00414
    - 0.00418
    - 0.00408
    - 0.00403
    - 0.00401
    - 0.00398
    - 0.00365
    - 0.00395
    - 0.00377
    - 0.00389
    - 0.00364
    - 0.00356
    - 0.00371
    - 0.00343
    - 0.00319
    - 0.0035
    - 0.00318
    - 0.00305
    - 0.00299
    KGZ-KAZ:
    - 0.00448
    - 0.00438
    - 0.00425
    - 0.00413
    - 0.00402
    - 0.00391
    - 0.00381
    - 0.00594
    - 0.00591
    - 0.00356
    - 0.0035
    - 0.00346
    - 0.00342
    - 0.00337
    - 0.00332
    - 0.00328
    - 0.00324
    - 0.0032
    - 0.00317
    - 0.00313
    - 0.0031
    - 0.00305
    - 0.003
    - 0.00296
    - 0.00291
    - 0.00288
    - 0.00285
    - 0.00282
    - 0.00279
    - 0.00271
    - 0.00263
    - 0.00261
    - 0.00258
    - 0.00255
    - 0.00253
    KGZ-TJK:
    - 0.107
    - 0.0951
    - 0.0823
    - 0.0751
    - 0.0707
    - 0.0639
    - 0.0567
    - 0.0601
    - 0.0578
    - 0.0343
    - 0.0327
    - 0.0313
    - 0.03
    - 0.0291
    - 0.0282
    - 0.0275
    - 0.0269
    - 0.0261
    - 0.0331
    - 0.033
    - 0.0323
    - 0.0244
    - 0.0244
    - 0.0244
    - 0.0244
    - 0.024
    - 0.0236
    - 0.0232
    - 0.0229
    - 0.11
    - 0.116
    - 0.0816
    - 0.0649
    - 0.0561
    - 0.00874
    KGZ-UZB:
    - 0.106
    - 0.088
    - 0.074
    - 0.0658
    - 0.0604
    - 0.0557
    - 0.0653
    - 0.0977
    - 0.0963
    - 0.0445
    - 0.0427
    - 0.0411
    - 0.0398
    - 0.0387
    - 0.0377
    - 0.0367
    - 0.0357
    - 0.0349
    - 0.034
    - 0.0334
    - 0.0327
    - 0.0321
    - 0.0314
    - 0.0308
    - 0.0303
    - 0.0294
    - 0.0285
    - 0.0276
    - 0.0268
    - 0.0262
    - 0.0257
    - 0.0254
    - 0.00308
    - 0.00304
    - 0.003
    KGZ-CHN:
    - 0.00328
    - 0.00322
    - 0.00315
    - 0.00307
    - 0.00299
    - 0.00292
    - 0.00285
    - 0.00441
    - 0.00441
    - 0.00266
    - 0.00262
    - 0.00256
    - 0.00251
    - 0.00251
    - 0.0025
    - 0.00247
    - 0.00244
    - 0.00241
    - 0.00224
    - 0.00222
    - 0.0022
    - 0.00218
    - 0.00217
    - 0.00216
    - 0.00215
    - 0.00213
    - 0.00212
    - 0.0021
    - 0.00209
    - 0.00207
    - 0.00205
    - 0.00203
    - 0.00201
    - 0.00199
    - 0.00197
    TJK-KGZ:
    - 0.0697
    - 0.0598
    - 0.0509
    - 0.0484
    - 0.0496
    - 0.0599
    - 0.0573
    - 0.0429
    - 0.0415
    - 0.03
    - 0.0288
    - 0.0278
    - 0.0269
    - 0.0347
    - 0.0343
    - 0.0337
    - 0.0251
    - 0.0246
    - 0.0502
    - 0.0499
    - 0.049
    - 0.0231
    - 0.0231
    - 0.0232
    - 0.0232
    - 0.0229
    - 0.0225
    - 0.0222
    - 0.0286
    - 0.302
    - 0.314
    - 0.16
    - 0.13
    - 0.114
    - 0.00827
    TJK-UZB:
    - 0.0044
    - 0.00421
    - 0.00391
    - 0.00381
    - 0.0038
    - 0.00695
    - 0.0292
    - 0.032
    - 0.0348
    - 0.028
    - 0.0307
    - 0.0335
    - 0.0334
    - 0.033
    - 0.0326
    - 0.0322
    - 0.0317
    - 0.0313
    - 0.0488
    - 0.0486
    - 0.0481
    - 0.0296
    - 0.0292
    - 0.0288
    - 0.0284
    - 0.0281
    - 0.0276
    - 0.00304
    - 0.00299
    - 0.00476
    - 0.00474
    - 0.00288
    - 0.00285
    - 0.00282
    - 0.0028
    TJK-AFG:
    - 0.00885
    - 0.00875
    - 0.00855
    - 0.00836
    - 0.061
    - 0.0616
    - 0.061
    - 0.0282
    - 0.0276
    - 0.0327
    - 0.031
    - 0.0286
    - 0.02
    - 0.0195
    - 0.0193
    - 0.0191
    - 0.0189
    - 0.0186
    - 0.0269
    - 0.027
    - 0.0269
    - 0.0179
    - 0.018
    - 0.0182
    - 0.0184
    - 0.0182
    - 0.018
    - 0.0177
    - 0.0176
    - 0.0371
    - 0.0416
    - 0.0257
    - 0.0191
    - 0.0189
    - 0.0187
    TJK-CHN:
    - 0.00469
    - 0.0046
    - 0.00445
    - 0.00431
    - 0.00419
    - 0.00409
    - 0.00407
    - 0.00246
    - 0.00242
    - 0.00238
    - 0.00235
    - 0.00232
    - 0.00228
    - 0.00228
    - 0.00228
    - 0.00226
    - 0.00225
    - 0.00224
    - 0.00358
    - 0.00359
    - 0.00341
    - 0.00208
    - 0.00207
    - 0.00206
    - 0.00205
    - 0.00203
    - 0.00202
    - 0.00201
    - 0.00199
    - 0.00317
    - 0.00314
    - 0.00191
    - 0.00189
    - 0.00188
    - 0.00186
    UZB-KAZ:
    - 0.00552
    - 0.00545
    - 0.00533
    - 0.00522
    - 0.00513
    - 0.00498
    - 0.00772
    - 0.00768
    - 0.00745
    - 0.00447
    - 0.00437
    - 0.00429
    - 0.00421
    - 0.00411
    - 0.00401
    - 0.00398
    - 0.00398
    - 0.00394
    - 0.00391
    - 0.00385
    - 0.00379
    - 0.00368
    - 0.00358
    - 0.0035
    - 0.00343
    - 0.00337
    - 0.00333
    - 0.0033
    - 0.00326
    - 0.00322
    - 0.00317
    - 0.00314
    - 0.00311
    - 0.00308
    - 0.00305
    UZB-KGZ:
    - 0.122
    - 0.102
    - 0.0859
    - 0.0768
    - 0.0709
    - 0.0657
    - 0.0925
    - 0.116
    - 0.114
    - 0.0531
    - 0.051
    - 0.0492
    - 0.0476
    - 0.0599
    - 0.0585
    - 0.0572
    - 0.0427
    - 0.0418
    - 0.0536
    - 0.0527
    - 0.0516
    - 0.038
    - 0.0368
    - 0.0359
    - 0.035
    - 0.0342
    - 0.0336
    - 0.0329
    - 0.0423
    - 0.0419
    - 0.0411
    - 0.0307
    - 0.00375
    - 0.0037
    - 0.00365
    UZB-TJK:
    - 0.0084
    - 0.00833
    - 0.00817
    - 0.00802
    - 0.00789
    - 0.00767
    - 0.0754
    - 0.075
    - 0.072
    - 0.0445
    - 0.0435
    - 0.0426
    - 0.0418
    - 0.0408
    - 0.0399
    - 0.0398
    - 0.0394
    - 0.0388
    - 0.0499
    - 0.0497
    - 0.049
    - 0.0358
    - 0.0349
    - 0.0342
    - 0.0335
    - 0.0332
    - 0.033
    - 0.00369
    - 0.00366
    - 0.00482
    - 0.00481
    - 0.00357
    - 0.00354
    - 0.0035
    - 0.00347
    UZB-TKM:
    - 0.0163
    - 0.0161
    - 0.0158
    - 0.0154
    - 0.0151
    - 0.0151
    - 0.024
    - 0.0246
    - 0.0247
    - 0.015
    - 0.0147
    - 0.0144
    - 0.0142
    - 0.00494
    - 0.00473
    - 0.00457
    - 0.00443
    - 0.00438
    - 0.00432
    - 0.00424
    - 0.00416
    - 0.00405
    - 0.00395
    - 0.00386
    - 0.00379
    - 0.00373
    - 0.0037
    - 0.00366
    - 0.00362
    - 0.00359
    - 0.00354
    - 0.0035
    - 0.00347
    - 0.00343
    - 0.0034
    UZB-AFG:
    - 0.00668
    - 0.00664
    - 0.00656
    - 0.00642
    - 0.00822
    - 0.00819
    - 0.0093
    - 0.00927
    - 0.00896
    - 0.00649
    - 0.00613
    - 0.00588
    - 0.00426
    - 0.00413
    - 0.00401
    - 0.00394
    - 0.0039
    - 0.00384
    - 0.00377
    - 0.0037
    - 0.00365
    - 0.00354
    - 0.00345
    - 0.00338
    - 0.00333
    - 0.00327
    - 0.00322
    - 0.00318
    - 0.00314
    - 0.00423
    - 0.00497
    - 0.00492
    - 0.00364
    - 0.00358
    - 0.00353
    AZE-RUS:
    - 0.00259
    - 0.00241
    - 0.00337
    - 0.00397
    - 0.00452
    - 0.00439
    - 0.00471
    - 0.00682
    - 0.00675
    - 0.00667
    - 0.00661
    - 0.00653
    - 0.00647
    - 0.00636
    - 0.00619
    - 0.00583
    - 0.00567
    - 0.00555
    - 0.00537
    - 0.00518
    - 0.00521
    - 0.00529
    - 0.00562
    - 0.00558
    - 0.00554
    - 0.00549
    - 0.00544
    - 0.00539
    - 0.00534
    - 0.00476
    - 0.00539
    - 0.00542
    - 0.00542
    - 0.00538
    - 0.00533
    AZE-ARM:
    - 0.417
    - 0.38
    - 0.342
    - 0.319
    - 0.3
    - 0.264
    - 0.235
    - 0.211
    - 0.191
    - 0.177
    - 0.165
    - 0.155
    - 0.146
    - 0.138
    - 0.13
    - 0.124
    - 0.119
    - 0.113
    - 0.109
    - 0.105
    - 0.102
    - 0.099
    - 0.097
    - 0.0952
    - 0.0936
    - 0.0921
    - 0.0905
    - 0.0891
    - 0.475
    - 0.472
    - 0.477
    - 0.475
    - 0.452
    - 0.393
    - 0.357
    AZE-GEO:
    - 0.00538
    - 0.00499
    - 0.00636
    - 0.00661
    - 0.00506
    - 0.00492
    - 0.00633
    - 0.00623
    - 0.00455
    - 0.0045
    - 0.00445
    - 0.00571
    - 0.00575
    - 0.00562
    - 0.00413
    - 0.00405
    - 0.00399
    - 0.00392
    - 0.00386
    - 0.0038
    - 0.00376
    - 0.00374
    - 0.00373
    - 0.00372
    - 0.00371
    - 0.00369
    - 0.00366
    - 0.00363
    - 0.0036
    - 0.00355
    - 0.00354
    - 0.00354
    - 0.00353
    - 0.0035
    - 0.00347
    AZE-TKM:
    - 0
    - 0
    - 0.00823
    - 0.00826
    - 0.00817
    - 0.00823
    - 0.00829
    - 0.00834
    - 0.00838
    - 0.00823
    - 0.00809
    - 0.00792
    - 0.00776
    - 0.00744
    - 0.00713
    - 0.00685
    - 0.00658
    - 0.00647
    - 0.00637
    - 0.00626
    - 0.00617
    - 0.00609
    - 0.00602
    - 0.00595
    - 0.00588
    - 0.00579
    - 0.00569
    - 0.0056
    - 0.00551
    - 0.00538
    - 0
    - 0
    - 0
    - 0
    - 0
    AZE-TUR:
    - 0.0023
    - 0.0018
    - 0.00357
    - 0.00395
    - 0.00402
    - 0.00391
    - 0.0038
    - 0.0037
    - 0.0036
    - 0.00356
    - 0.00353
    - 0.0035
    - 0.00347
    - 0.00342
    - 0.00338
    - 0.00333
    - 0.00329
    - 0.00324
    - 0.0032
    - 0.00316
    - 0.00312
    - 0.0031
    - 0.00308
    - 0.00307
    - 0.00306
    - 0.00304
    - 0.00302
    - 0.003
    - 0.00298
    - 0.00294
    - 0.00294
    - 0.00294
    - 0.00293
    - 0.00291
    - 0.00288
    AZE-IRN:
    - 0.00409
    - 0.00278
    - 0.00466
    - 0.00457
    - 0.00444
    - 0.00423
    - 0.00403
    - 0.00385
    - 0.00367
    - 0.0162
    - 0.016
    - 0.0159
    - 0.0157
    - 0.0156
    - 0.0155
    - 0.0155
    - 0.0154
    - 0.0153
    - 0.0151
    - 0.0149
    - 0.0148
    - 0.0145
    - 0.0142
    - 0.0139
    - 0.0136
    - 0.0135
    - 0.0134
    - 0.0134
    - 0.0133
    - 0.0132
    - 0.0133
    - 0.013
    - 0.0127
    - 0.0126
    - 0.0125
    GEO-RUS:
    - 0.00789
    - 0.00614
    - 0.00804
    - 0.00777
    - 0.00432
    - 0.00386
    - 0.00585
    - 0.00578
    - 0.00414
    - 0.00391
    - 0.00403
    - 0.00422
    - 0.00454
    - 0.00478
    - 0.00498
    - 0.00508
    - 0.0308
    - 0.0275
    - 0.0226
    - 0.0193
    - 0.0163
    - 0.013
    - 0.0114
    - 0.00954
    - 0.00845
    - 0.00733
    - 0.0062
    - 0.00559
    - 0.00513
    - 0.00492
    - 0.0148
    - 0.0161
    - 0.0165
    - 0.0162
    - 0.0157
    GEO-ARM:
    - 0.00505
    - 0.00489
    - 0.00687
    - 0.00637
    - 0.0036
    - 0.00349
    - 0.00545
    - 0.00535
    - 0.0032
    - 0.00303
    - 0.00303
    - 0.00306
    - 0.00309
    - 0.00308
    - 0.00307
    - 0.00305
    - 0.00302
    - 0.00294
    - 0.00287
    - 0.0028
    - 0.00273
    - 0.00266
    - 0.00261
    - 0.00256
    - 0.00252
    - 0.00215
    - 0.00185
    - 0.00166
    - 0.00185
    - 0.0017
    - 0.00173
    - 0.00188
    - 0.00203
    - 0.002
    - 0.00198
    GEO-AZE:
    - 0.00484
    - 0.00626
    - 0.00897
    - 0.00909
    - 0.00422
    - 0.00407
    - 0.00633
    - 0.0062
    - 0.0037
    - 0.00365
    - 0.00361
    - 0.00359
    - 0.00358
    - 0.00357
    - 0.00355
    - 0.00352
    - 0.00348
    - 0.00343
    - 0.00339
    - 0.00334
    - 0.00328
    - 0.00321
    - 0.00314
    - 0.00309
    - 0.00304
    - 0.003
    - 0.00297
    - 0.00295
    - 0.00312
    - 0.00294
    - 0.00292
    - 0.00291
    - 0.00289
    - 0.00286
    - 0.00283
    GEO-TUR:
    - 0.00171
    - 0.00159
    - 0.00262
    - 0.00254
    - 0.00149
    - 0.00148
    - 0.00235
    - 0.00233
    - 0.0014
    - 0.00132
    - 0.00131
    - 0.00135
    - 0.0015
    - 0.00185
    - 0.00217
    - 0.0022
    - 0.0022
    - 0.00215
    - 0.00211
    - 0.00206
    - 0.00205
    - 0.00217
    - 0.00229
    - 0.00242
    - 0.00256
    - 0.00254
    - 0.00251
    - 0.00249
    - 0.00248
    - 0.00245
    - 0.00243
    - 0.0024
    - 0.00238
    - 0.00235
    - 0.00233
    TKM-KAZ:
    - 0.00564
    - 0.0055
    - 0.00527
    - 0.00507
    - 0.0049
    - 0.00487
    - 0.00485
    - 0.00483
    - 0.00482
    - 0.00469
    - 0.00457
    - 0.00449
    - 0.00441
    - 0.00421
    - 0.00404
    - 0.00388
    - 0.00374
    - 0.00369
    - 0.00364
    - 0.0036
    - 0.00357
    - 0.00353
    - 0.0035
    - 0.00346
    - 0.00343
    - 0.00339
    - 0.00335
    - 0.00331
    - 0.00328
    - 0.00326
    - 0.00324
    - 0.00321
    - 0.00317
    - 0.00314
    - 0.00311
    TKM-UZB:
    - 0.0154
    - 0.015
    - 0.0144
    - 0.0139
    - 0.0135
    - 0.0134
    - 0.0174
    - 0.0177
    - 0.0177
    - 0.013
    - 0.0127
    - 0.0124
    - 0.0122
    - 0.00426
    - 0.0041
    - 0.00394
    - 0.00378
    - 0.00372
    - 0.00367
    - 0.00363
    - 0.0036
    - 0.00357
    - 0.00354
    - 0.00351
    - 0.00348
    - 0.00343
    - 0.00336
    - 0.00329
    - 0.00323
    - 0.00319
    - 0.00317
    - 0.00313
    - 0.0031
    - 0.00307
    - 0.00304
    TKM-AZE:
    - 0
    - 0
    - 0.0114
    - 0.00986
    - 0.00709
    - 0.00701
    - 0.00696
    - 0.00693
    - 0.00693
    - 0.00676
    - 0.00659
    - 0.00647
    - 0.00635
    - 0.0061
    - 0.00586
    - 0.00563
    - 0.00542
    - 0.00533
    - 0.00526
    - 0.00519
    - 0.00512
    - 0.00505
    - 0.00498
    - 0.00491
    - 0.00484
    - 0.00477
    - 0.00471
    - 0.00464
    - 0.00493
    - 0.00459
    - 0
    - 0
    - 0
    - 0
    - 0
    TKM-AFG:
    - 0.0065
    - 0.00644
    - 0.00632
    - 0.00617
    - 0.00787
    - 0.00781
    - 0.00746
    - 0.00533
    - 0.00513
    - 0.00635
    - 0.00631
    - 0.0061
    - 0.00444
    - 0.00423
    - 0.00403
    - 0.00385
    - 0.00369
    - 0.00362
    - 0.00356
    - 0.00351
    - 0.00347
    - 0.00343
    - 0.0034
    - 0.00337
    - 0.00334
    - 0.0033
    - 0.00326
    - 0.00321
    - 0.00317
    - 0.00428
    - 0.0047
    - 0.00465
    - 0.00343
    - 0.00338
    - 0.00334
    TKM-IRN:
    - 0.00368
    - 0.00352
    - 0.00331
    - 0.00311
    - 0.00292
    - 0.00282
    - 0.00273
    - 0.00264
    - 0.00256
    - 0.00241
    - 0.00227
    - 0.00224
    - 0.0022
    - 0.00212
    - 0.00204
    - 0.00198
    - 0.00193
    - 0.00194
    - 0.00195
    - 0.00198
    - 0.00202
    - 0.00205
    - 0.00208
    - 0.00211
    - 0.00214
    - 0.00216
    - 0.00218
    - 0.00219
    - 0.00221
    - 0.00224
    - 0.00226
    - 0.00224
    - 0.00222
    - 0.0022
    - 0.00218
    UKR-RUS:
    - 0.00628
    - 0.00619
    - 0.00606
    - 0.00602
    - 0.00593
    - 0.00583
    - 0.00578
    - 0.00577
    - 0.00607
    - 0.00593
    - 0.0059
    - 0.00588
    - 0.00588
    - 0.00576
    - 0.00566
    - 0.00559
    - 0.00552
    - 0.00545
    - 0.00538
    - 0.00538
    - 0.00538
    - 0.00537
    - 0.177
    - 0.161
    - 0.133
    - 0.117
    - 0.106
    - 0.0978
    - 0.0918
    - 0.0897
    - 0.193
    - 0.0595
    - 0.155
    - 0.138
    - 0.113
    UKR-BLR:
    - 0.00394
    - 0.00382
    - 0.00383
    - 0.00386
    - 0.0039
    - 0.00397
    - 0.00405
    - 0.00414
    - 0.00425
    - 0.00424
    - 0.00423
    - 0.00422
    - 0.0042
    - 0.00409
    - 0.00399
    - 0.00391
    - 0.00383
    - 0.00376
    - 0.00367
    - 0.00372
    - 0.00374
    - 0.00368
    - 0.00362
    - 0.00345
    - 0.00339
    - 0.00343
    - 0.00347
    - 0.0035
    - 0.00354
    - 0.00361
    - 0.00823
    - 0.000782
    - 0.00078
    - 0.000772
    - 0.000764
    UKR-MDA:
    - 0.00429
    - 0.0041
    - 0.00384
    - 0.00368
    - 0.00355
    - 0.00365
    - 0.00376
    - 0.00388
    - 0.00401
    - 0.00391
    - 0.00381
    - 0.00372
    - 0.00364
    - 0.00332
    - 0.00317
    - 0.00319
    - 0.00321
    - 0.00293
    - 0.00267
    - 0.00275
    - 0.00284
    - 0.00285
    - 0.00286
    - 0.00286
    - 0.00288
    - 0.00273
    - 0.0026
    - 0.00247
    - 0.00234
    - 0.00258
    - 0.00284
    - 0.00058
    - 0.000574
    - 0.000569
    - 0.000563
    MDA-RUS:
    - 0.00912
    - 0.00744
    - 0.00619
    - 0.00554
    - 0.00509
    - 0.00474
    - 0.0045
    - 0.00431
    - 0.00425
    - 0.00417
    - 0.00411
    - 0.00404
    - 0.00399
    - 0.00388
    - 0.00378
    - 0.0037
    - 0.00363
    - 0.00356
    - 0.00349
    - 0.00343
    - 0.00337
    - 0.00332
    - 0.00328
    - 0.00324
    - 0.00321
    - 0.00315
    - 0.00309
    - 0.00304
    - 0.00299
    - 0.00304
    - 0.00324
    - 0.00333
    - 0.00339
    - 0.00335
    - 0.00331
    MDA-UKR:
    - 0.00115
    - 0.00108
    - 0.00102
    - 0.000997
    - 0.00098
    - 0.00102
    - 0.00106
    - 0.00109
    - 0.00112
    - 0.00108
    - 0.00106
    - 0.00106
    - 0.00107
    - 0.00101
    - 0.00101
    - 0.00106
    - 0.00113
    - 0.00109
    - 0.00107
    - 0.000914
    - 0.000843
    - 0.000785
    - 0.00121
    - 0.00116
    - 0.00111
    - 0.000758
    - 0.000698
    - 0.000646
    - 0.0006
    - 0.000648
    - 0.00214
    - 0.00213
    - 0.00211
    - 0.00209
    - 0.00207
    AFG-TJK:
    - 0.00946
    - 0.00932
    - 0.00903
    - 0.00821
    - 0.0464
    - 0.0453
    - 0.044
    - 0.0332
    - 0.0329
    - 0.0308
    - 0.0287
    - 0.0269
    - 0.0251
    - 0.0245
    - 0.0242
    - 0.024
    - 0.0238
    - 0.0235
    - 0.0303
    - 0.0303
    - 0.0298
    - 0.0226
    - 0.0227
    - 0.0228
    - 0.0229
    - 0.0226
    - 0.0224
    - 0.0221
    - 0.0219
    - 0.0286
    - 0.0315
    - 0.0235
    - 0.0234
    - 0.0232
    - 0.023
    AFG-UZB:
    - 0.00585
    - 0.00568
    - 0.00544
    - 0.00527
    - 0.00514
    - 0.00501
    - 0.00658
    - 0.00659
    - 0.00655
    - 0.00462
    - 0.00433
    - 0.00428
    - 0.00426
    - 0.00423
    - 0.00419
    - 0.00415
    - 0.0041
    - 0.00406
    - 0.00401
    - 0.00396
    - 0.00392
    - 0.00385
    - 0.00379
    - 0.00373
    - 0.00366
    - 0.00357
    - 0.00346
    - 0.00336
    - 0.00327
    - 0.0032
    - 0.00362
    - 0.00358
    - 0.00356
    - 0.00354
    - 0.00353
    AFG-TKM:
    - 0.00602
    - 0.00583
    - 0.00563
    - 0.00548
    - 0.00536
    - 0.00525
    - 0.00526
    - 0.00529
    - 0.00531
    - 0.00529
    - 0.00526
    - 0.00521
    - 0.00516
    - 0.00499
    - 0.00481
    - 0.00464
    - 0.00448
    - 0.00442
    - 0.00437
    - 0.0043
    - 0.00423
    - 0.00415
    - 0.00408
    - 0.00402
    - 0.00395
    - 0.00388
    - 0.00381
    - 0.00375
    - 0.00368
    - 0.00364
    - 0.00383
    - 0.00379
    - 0.00377
    - 0.00375
    - 0.00373
    AFG-CHN:
    - 0.00321
    - 0.00309
    - 0.00297
    - 0.00289
    - 0.00283
    - 0.00277
    - 0.00285
    - 0.00294
    - 0.00306
    - 0.00306
    - 0.00318
    - 0.00338
    - 0.00359
    - 0.00382
    - 0.00405
    - 0.0043
    - 0.00455
    - 0.00483
    - 0.00512
    - 0.0052
    - 0.00519
    - 0.00509
    - 0.00495
    - 0.0048
    - 0.00468
    - 0.0046
    - 0.00459
    - 0.00461
    - 0.00463
    - 0.00464
    - 0.00331
    - 0.00336
    - 0.0035
    - 0.00363
    - 0.00366
    AFG-IRN:
    - 0.00274
    - 0.00244
    - 0.0022
    - 0.00209
    - 0.00203
    - 0.00214
    - 0.00261
    - 0.0031
    - 0.00373
    - 0.0041
    - 0.00387
    - 0.0036
    - 0.00348
    - 0.00347
    - 0.00346
    - 0.00346
    - 0.00346
    - 0.00343
    - 0.0034
    - 0.00336
    - 0.00332
    - 0.00324
    - 0.00316
    - 0.00309
    - 0.00301
    - 0.00299
    - 0.00298
    - 0.00296
    - 0.00295
    - 0.00295
    - 0.00322
    - 0.00318
    - 0.00315
    - 0.00313
    - 0.0031
    TUR-ARM:
    - 0.00406
    - 0.0278
    - 0.0277
    - 0.0285
    - 0.0296
    - 0.0288
    - 0.0281
    - 0.0274
    - 0.0269
    - 0.0268
    - 0.0268
    - 0.0269
    - 0.027
    - 0.0266
    - 0.0262
    - 0.0259
    - 0.0256
    - 0.0249
    - 0.0243
    - 0.0237
    - 0.0231
    - 0.0227
    - 0.0224
    - 0.0221
    - 0.0232
    - 0.023
    - 0.0228
    - 0.0226
    - 0.0231
    - 0.0224
    - 0.0223
    - 0.0222
    - 0.022
    - 0.0218
    - 0.0215
    TUR-AZE:
    - 0.00513
    - 0.00677
    - 0.00696
    - 0.00695
    - 0.00526
    - 0.00509
    - 0.00493
    - 0.00478
    - 0.00465
    - 0.00459
    - 0.00453
    - 0.00448
    - 0.00443
    - 0.00436
    - 0.00429
    - 0.00423
    - 0.00417
    - 0.0041
    - 0.00404
    - 0.00397
    - 0.0039
    - 0.00385
    - 0.00379
    - 0.00374
    - 0.00369
    - 0.00364
    - 0.0036
    - 0.00357
    - 0.00367
    - 0.00355
    - 0.00352
    - 0.0035
    - 0.00349
    - 0.00345
    - 0.00341
    TUR-GEO:
    - 0.00588
    - 0.00558
    - 0.00679
    - 0.00637
    - 0.00444
    - 0.00433
    - 0.00558
    - 0.00552
    - 0.00405
    - 0.00373
    - 0.00344
    - 0.00416
    - 0.00391
    - 0.0039
    - 0.00291
    - 0.00291
    - 0.0029
    - 0.00284
    - 0.00278
    - 0.00271
    - 0.00269
    - 0.00285
    - 0.00301
    - 0.00319
    - 0.00338
    - 0.00335
    - 0.00332
    - 0.00329
    - 0.00326
    - 0.00323
    - 0.00319
    - 0.00316
    - 0.00312
    - 0.00309
    - 0.00306
    TUR-IRN:
    - 0.00593
    - 0.00577
    - 0.00555
    - 0.00535
    - 0.00517
    - 0.00491
    - 0.00466
    - 0.00444
    - 0.00422
    - 0.00416
    - 0.0041
    - 0.00404
    - 0.00399
    - 0.00395
    - 0.00392
    - 0.00389
    - 0.00388
    - 0.00382
    - 0.00378
    - 0.00372
    - 0.00367
    - 0.00357
    - 0.00347
    - 0.00338
    - 0.00329
    - 0.00326
    - 0.00324
    - 0.00321
    - 0.00318
    - 0.00318
    - 0.00318
    - 0.0031
    - 0.00303
    - 0.003
    - 0.00298
    CHN-RUS:
    - 0.0224
    - 0.0219
    - 0.0212
    - 0.0209
    - 0.0203
    - 0.0196
    - 0.0191
    - 0.0189
    - 0.0187
    - 0.0184
    - 0.018
    - 0.0175
    - 0.0172
    - 0.0167
    - 0.0163
    - 0.016
    - 0.0157
    - 0.0155
    - 0.0153
    - 0.0151
    - 0.0149
    - 0.0147
    - 0.0146
    - 0.0144
    - 0.0143
    - 0.0142
    - 0.0139
    - 0.0138
    - 0.0136
    - 0.0135
    - 0.0143
    - 0.0143
    - 0.0142
    - 0.0141
    - 0.0139
    CHN-KAZ:
    - 0.037
    - 0.0361
    - 0.0349
    - 0.0338
    - 0.0328
    - 0.0319
    - 0.0311
    - 0.0303
    - 0.011
    - 0.0107
    - 0.0105
    - 0.0103
    - 0.0101
    - 0.00986
    - 0.00967
    - 0.00951
    - 0.00936
    - 0.00925
    - 0.00914
    - 0.00904
    - 0.00894
    - 0.00885
    - 0.00876
    - 0.00867
    - 0.0086
    - 0.00852
    - 0.00845
    - 0.00838
    - 0.00831
    - 0.00823
    - 0.00814
    - 0.00806
    - 0.00798
    - 0.0079
    - 0.00782
    CHN-KGZ:
    - 0.0371
    - 0.0362
    - 0.035
    - 0.0339
    - 0.0329
    - 0.032
    - 0.0312
    - 0.0397
    - 0.0394
    - 0.0291
    - 0.0285
    - 0.028
    - 0.0275
    - 0.0355
    - 0.0351
    - 0.0345
    - 0.0256
    - 0.0253
    - 0.0122
    - 0.0121
    - 0.012
    - 0.0089
    - 0.00881
    - 0.00872
    - 0.00864
    - 0.00857
    - 0.00849
    - 0.00842
    - 0.0111
    - 0.0111
    - 0.0109
    - 0.0081
    - 0.00801
    - 0.00794
    - 0.00786
    CHN-TJK:
    - 0.0487
    - 0.0478
    - 0.0463
    - 0.0448
    - 0.0435
    - 0.0424
    - 0.0413
    - 0.0305
    - 0.0298
    - 0.0291
    - 0.0286
    - 0.028
    - 0.0275
    - 0.027
    - 0.0265
    - 0.0261
    - 0.0256
    - 0.0253
    - 0.0328
    - 0.0328
    - 0.012
    - 0.0089
    - 0.00881
    - 0.00872
    - 0.00864
    - 0.00857
    - 0.00849
    - 0.00842
    - 0.00836
    - 0.011
    - 0.0109
    - 0.0081
    - 0.00802
    - 0.00794
    - 0.00786
    CHN-AFG:
    - 0.0138
    - 0.0135
    - 0.0131
    - 0.0128
    - 0.0163
    - 0.0162
    - 0.0159
    - 0.0117
    - 0.0114
    - 0.014
    - 0.014
    - 0.0137
    - 0.0101
    - 0.00986
    - 0.00967
    - 0.0095
    - 0.00934
    - 0.00922
    - 0.0091
    - 0.00899
    - 0.0089
    - 0.00881
    - 0.00872
    - 0.00864
    - 0.00856
    - 0.00849
    - 0.00842
    - 0.00834
    - 0.00828
    - 0.0109
    - 0.0109
    - 0.0108
    - 0.00796
    - 0.00788
    - 0.0078
    IRN-ARM:
    - 0.00669
    - 0.00653
    - 0.00629
    - 0.006
    - 0.00578
    - 0.00548
    - 0.00521
    - 0.00495
    - 0.00472
    - 0.00465
    - 0.00459
    - 0.00455
    - 0.00451
    - 0.00448
    - 0.00445
    - 0.00444
    - 0.00442
    - 0.00435
    - 0.0043
    - 0.00424
    - 0.0042
    - 0.0041
    - 0.00401
    - 0.00392
    - 0.00383
    - 0.00381
    - 0.0038
    - 0.00378
    - 0.00383
    - 0.00381
    - 0.00382
    - 0.00376
    - 0.00367
    - 0.00363
    - 0.00359
    IRN-AZE:
    - 0.00665
    - 0.00854
    - 0.00837
    - 0.00795
    - 0.00573
    - 0.00543
    - 0.00516
    - 0.00491
    - 0.00468
    - 0.0205
    - 0.0203
    - 0.0201
    - 0.0199
    - 0.0198
    - 0.0197
    - 0.0197
    - 0.0196
    - 0.0194
    - 0.0191
    - 0.0189
    - 0.0187
    - 0.0182
    - 0.0178
    - 0.0174
    - 0.017
    - 0.0168
    - 0.0168
    - 0.0167
    - 0.0169
    - 0.0168
    - 0.0168
    - 0.0164
    - 0.016
    - 0.0159
    - 0.0157
    IRN-TKM:
    - 0.00666
    - 0.00651
    - 0.00632
    - 0.00614
    - 0.00598
    - 0.00598
    - 0.00598
    - 0.00599
    - 0.00601
    - 0.00588
    - 0.00576
    - 0.00564
    - 0.00553
    - 0.00531
    - 0.00509
    - 0.00489
    - 0.0047
    - 0.00463
    - 0.00456
    - 0.00449
    - 0.00442
    - 0.00436
    - 0.0043
    - 0.00425
    - 0.00419
    - 0.00413
    - 0.00406
    - 0.004
    - 0.00394
    - 0.0039
    - 0.00386
    - 0.00382
    - 0.00378
    - 0.00374
    - 0.00371
    IRN-AFG:
    - 0.00724
    - 0.00711
    - 0.00692
    - 0.00675
    - 0.00862
    - 0.00858
    - 0.00837
    - 0.00613
    - 0.006
    - 0.00721
    - 0.00681
    - 0.00629
    - 0.00454
    - 0.0045
    - 0.00447
    - 0.00444
    - 0.00441
    - 0.00435
    - 0.00428
    - 0.00423
    - 0.00419
    - 0.00409
    - 0.004
    - 0.00392
    - 0.00384
    - 0.00382
    - 0.0038
    - 0.00378
    - 0.00377
    - 0.00505
    - 0.0056
    - 0.00554
    - 0.00411
    - 0.00406
    - 0.00402
    IRN-TUR:
    - 0.00562
    - 0.00548
    - 0.00528
    - 0.0051
    - 0.00493
    - 0.00469
    - 0.00447
    - 0.00426
    - 0.00408
    - 0.00404
    - 0.00401
    - 0.00398
    - 0.00396
    - 0.00396
    - 0.00396
    - 0.00395
    - 0.00395
    - 0.0039
    - 0.00385
    - 0.00382
    - 0.0038
    - 0.00372
    - 0.00365
    - 0.00358
    - 0.00352
    - 0.00351
    - 0.0035
    - 0.0035
    - 0.0035
    - 0.00351
    - 0.00353
    - 0.00345
    - 0.00337
    - 0.00334
    - 0.00331
  war:
    RUS-BLR:
    - 7.25e-05
    - 7.31e-05
    - 7.45e-05
    - 7.39e-05
    - 8.26e-05
    - 9.58e-05
    - 0.00011
    - 0.000126
    - 0.00014
    - 0.000147
    - 0.000154
    - 0.000163
    - 0.000173
    - 0.000172
    - 0.000171
    - 0.000171
    - 0.000171
    - 0.000171
    - 0.00017
    - 0.000171
    - 0.000171
    - 0.000162
    - 0.000154
    - 0.000144
    - 0.000136
    - 0.000143
    - 0.000151
    - 0.000159
    - 0.000167
    - 0.000182
    - 0.000198
    - 0.00018
    - 0.000181
    - 0.000179
    - 0.000177
    RUS-KAZ:
    - 0.000194
    - 0.000192
    - 0.00019
    - 0.000186
    - 0.000185
    - 0.000182
    - 0.000179
    - 0.000176
    - 0.00017
    - 0.000169
    - 0.000168
    - 0.00017
    - 0.000171
    - 0.00017
    - 0.00017
    - 0.000169
    - 0.000169
    - 0.000169
    - 0.000168
    - 0.000168
    - 0.000168
    - 0.000165
    - 0.000161
    - 0.000156
    - 0.000152
    - 0.000151
    - 0.00015
    - 0.000148
    - 0.000147
    - 0.000149
    - 0.000166
    - 0.000165
    - 0.000178
    - 0.000176
    - 0.000174
    RUS-AZE:
    - 0.000148
    - 0.000209
    - 0.00024
    - 0.000262
    - 0.00022
    - 0.000231
    - 0.000212
    - 0.000194
    - 0.000181
    - 0.000182
    - 0.000183
    - 0.000187
    - 0.000191
    - 0.000191
    - 0.000191
    - 0.000191
    - 0.00019
    - 0.000188
    - 0.000185
    - 0.000183
    - 0.00018
    - 0.000194
    - 0.000454
    - 0.00051
    - 0.000587
    - 0.000605
    - 0.000582
    - 0.000533
    - 0.00051
    - 0.000457
    - 0.000427
    - 0.000157
    - 0.000156
    - 0.000153
    - 0.00015
    RUS-GEO:
    - 0.0318
    - 0.0248
    - 0.0222
    - 0.0181
    - 0.0113
    - 0.0106
    - 0.0131
    - 0.0129
    - 0.0105
    - 0.0109
    - 0.012
    - 0.0527
    - 0.0517
    - 0.0472
    - 0.0437
    - 0.045
    - 0.33
    - 0.256
    - 0.187
    - 0.156
    - 0.144
    - 0.121
    - 0.115
    - 0.0889
    - 0.0692
    - 0.055
    - 0.0458
    - 0.0393
    - 0.0346
    - 0.0348
    - 0.0644
    - 0.0493
    - 0.041
    - 0.0329
    - 0.0275
    RUS-UKR:
    - 5.73e-05
    - 5.8e-05
    - 5.95e-05
    - 5.6e-05
    - 5.84e-05
    - 6.11e-05
    - 6.26e-05
    - 6.37e-05
    - 6.68e-05
    - 6.36e-05
    - 6.66e-05
    - 7.52e-05
    - 8.66e-05
    - 0.000273
    - 0.000192
    - 0.000123
    - 0.00011
    - 0.000134
    - 0.000132
    - 0.000114
    - 0.000164
    - 0.000472
    - 0.479
    - 0.46
    - 0.44
    - 0.404
    - 0.389
    - 0.37
    - 0.353
    - 0.376
    - 0.585
    - 0.586
    - 0.611
    - 0.602
    - 0.586
    RUS-MDA:
    - 0.00275
    - 0.00231
    - 0.002
    - 0.00184
    - 0.00175
    - 0.00171
    - 0.00169
    - 0.00168
    - 0.00169
    - 0.00176
    - 0.00185
    - 0.00194
    - 0.00205
    - 0.00206
    - 0.00207
    - 0.00208
    - 0.00209
    - 0.00336
    - 0.00259
    - 0.00215
    - 0.00209
    - 0.00216
    - 0.00417
    - 0.0037
    - 0.00374
    - 0.00245
    - 0.00318
    - 0.0039
    - 0.025
    - 0.0195
    - 0.0286
    - 0.0163
    - 0.011
    - 0.00758
    - 0.00574
    RUS-CHN:
    - 0.000359
    - 0.000352
    - 0.000345
    - 0.000292
    - 0.000296
    - 0.000291
    - 0.000282
    - 0.00027
    - 0.000225
    - 0.000219
    - 0.000215
    - 0.000216
    - 0.000221
    - 0.000225
    - 0.000226
    - 0.000227
    - 0.000226
    - 0.000227
    - 0.000227
    - 0.000231
    - 0.000235
    - 0.000241
    - 0.000247
    - 0.000236
    - 0.000232
    - 0.000242
    - 0.000247
    - 0.000251
    - 0.000254
    - 0.000254
    - 0.000254
    - 0.000156
    - 0.000151
    - 0.000149
    - 0.000147
    ARM-AZE:
    - 0.00856
    - 0.0098
    - 0.0109
    - 0.0107
    - 0.00887
    - 0.00826
    - 0.0078
    - 0.00741
    - 0.00722
    - 0.00732
    - 0.00734
    - 0.00732
    - 0.00729
    - 0.00736
    - 0.00738
    - 0.00737
    - 0.00735
    - 0.00734
    - 0.00731
    - 0.00722
    - 0.007
    - 0.00677
    - 0.00653
    - 0.00631
    - 0.00611
    - 0.00598
    - 0.00591
    - 0.00586
    - 0.0179
    - 0.0188
    - 0.0202
    - 0.0199
    - 0.0188
    - 0.0154
    - 0.0135
    ARM-GEO:
    - 5.79e-05
    - 4.12e-05
    - 6.49e-05
    - 5.85e-05
    - 3.88e-05
    - 3.98e-05
    - 5.36e-05
    - 5.51e-05
    - 4.19e-05
    - 3.77e-05
    - 4.03e-05
    - 5.18e-05
    - 5.58e-05
    - 5.49e-05
    - 4.04e-05
    - 3.98e-05
    - 4.0e-05
    - 3.83e-05
    - 3.66e-05
    - 3.5e-05
    - 3.37e-05
    - 3.39e-05
    - 3.41e-05
    - 3.43e-05
    - 3.44e-05
    - 2.06e-05
    - 1.23e-05
    - 8.68e-06
    - 9.19e-06
    - 8.37e-06
    - 8.6e-06
    - 9.5e-06
    - 1.3e-05
    - 1.32e-05
    - 1.32e-05
    ARM-TUR:
    - 5.58e-07
    - 3.32e-06
    - 8.76e-06
    - 1.56e-05
    - 2.66e-05
    - 3.53e-05
    - 4.2e-05
    - 4.82e-05
    - 5.54e-05
    - 7.17e-05
    - 9.13e-05
    - 0.000105
    - 0.000124
    - 0.000142
    - 0.000147
    - 0.000144
    - 0.000142
    - 0.000133
    - 0.000125
    - 0.000121
    - 0.000117
    - 0.000116
    - 0.000115
    - 0.000114
    - 0.000144
    - 0.000145
    - 0.000145
    - 0.000144
    - 0.000144
    - 0.00013
    - 0.000131
    - 0.000102
    - 0.000109
    - 0.000113
    - 0.000113
    ARM-IRN:
    - 1.8e-05
    - 1.32e-05
    - 2.51e-05
    - 3.12e-05
    - 3.1e-05
    - 2.81e-05
    - 2.56e-05
    - 2.32e-05
    - 2.11e-05
    - 2.16e-05
    - 2.21e-05
    - 2.23e-05
    - 2.26e-05
    - 2.34e-05
    - 2.42e-05
    - 2.51e-05
    - 2.61e-05
    - 2.62e-05
    - 2.64e-05
    - 2.64e-05
    - 2.64e-05
    - 2.51e-05
    - 2.38e-05
    - 2.26e-05
    - 2.15e-05
    - 2.17e-05
    - 2.19e-05
    - 2.21e-05
    - 2.22e-05
    - 2.19e-05
    - 2.28e-05
    - 1.94e-05
    - 1.93e-05
    - 1.93e-05
    - 1.92e-05
    BLR-RUS:
    - 9.14e-06
    - 9.41e-06
    - 1.33e-05
    - 1.44e-05
    - 1.63e-05
    - 1.69e-05
    - 1.98e-05
    - 2.49e-05
    - 2.93e-05
    - 3.08e-05
    - 3.24e-05
    - 3.38e-05
    - 3.54e-05
    - 3.51e-05
    - 3.48e-05
    - 3.45e-05
    - 3.42e-05
    - 3.39e-05
    - 3.38e-05
    - 3.35e-05
    - 3.06e-05
    - 2.62e-05
    - 2.65e-05
    - 2.47e-05
    - 2.22e-05
    - 2.2e-05
    - 1.98e-05
    - 1.95e-05
    - 1.95e-05
    - 2.02e-05
    - 3.98e-05
    - 4.08e-05
    - 4.17e-05
    - 4.14e-05
    - 4.11e-05
    BLR-UKR:
    - 7.63e-06
    - 7.33e-06
    - 8.08e-06
    - 9.39e-06
    - 1.08e-05
    - 1.24e-05
    - 1.42e-05
    - 1.62e-05
    - 1.85e-05
    - 1.93e-05
    - 2.04e-05
    - 2.18e-05
    - 2.4e-05
    - 2.53e-05
    - 2.64e-05
    - 2.76e-05
    - 2.87e-05
    - 3.0e-05
    - 3.17e-05
    - 2.76e-05
    - 2.49e-05
    - 2.17e-05
    - 3.08e-05
    - 2.76e-05
    - 2.49e-05
    - 1.87e-05
    - 1.89e-05
    - 1.92e-05
    - 1.96e-05
    - 2.08e-05
    - 0.000286
    - 0.000301
    - 0.00031
    - 0.00031
    - 0.000309
    KAZ-RUS:
    - 1.25e-05
    - 1.29e-05
    - 1.48e-05
    - 1.61e-05
    - 1.69e-05
    - 1.6e-05
    - 1.65e-05
    - 2.25e-05
    - 2.54e-05
    - 2.78e-05
    - 3.06e-05
    - 2.76e-05
    - 2.58e-05
    - 2.52e-05
    - 2.44e-05
    - 2.36e-05
    - 2.58e-05
    - 2.6e-05
    - 2.49e-05
    - 2.38e-05
    - 2.25e-05
    - 2.1e-05
    - 2.0e-05
    - 2.14e-05
    - 2.05e-05
    - 2.09e-05
    - 1.72e-05
    - 1.62e-05
    - 1.66e-05
    - 1.54e-05
    - 3.21e-05
    - 3.63e-05
    - 3.91e-05
    - 3.86e-05
    - 3.81e-05
    KAZ-KGZ:
    - 6.38e-05
    - 6.57e-05
    - 6.69e-05
    - 6.77e-05
    - 6.87e-05
    - 6.87e-05
    - 6.87e-05
    - 9.13e-05
    - 9.3e-05
    - 7.0e-05
    - 7.07e-05
    - 7.05e-05
    - 7.05e-05
    - 9.32e-05
    - 9.27e-05
    - 9.15e-05
    - 7.05e-05
    - 6.96e-05
    - 9.22e-05
    - 9.23e-05
    - 8.94e-05
    - 6.67e-05
    - 6.31e-05
    - 6.29e-05
    - 6.05e-05
    - 6.03e-05
    - 5.83e-05
    - 5.71e-05
    - 7.52e-05
    - 6.87e-05
    - 6.14e-05
    - 4.77e-05
    - 4.6e-05
    - 4.47e-05
    - 4.38e-05
    KAZ-UZB:
    - 6.5e-05
    - 6.79e-05
    - 6.94e-05
    - 7.1e-05
    - 7.3e-05
    - 7.14e-05
    - 9.19e-05
    - 9.21e-05
    - 9.23e-05
    - 6.84e-05
    - 6.76e-05
    - 6.53e-05
    - 6.63e-05
    - 6.72e-05
    - 6.61e-05
    - 6.39e-05
    - 6.19e-05
    - 5.96e-05
    - 5.75e-05
    - 5.7e-05
    - 5.65e-05
    - 5.68e-05
    - 5.53e-05
    - 5.89e-05
    - 5.7e-05
    - 5.3e-05
    - 4.7e-05
    - 4.24e-05
    - 3.86e-05
    - 3.6e-05
    - 3.32e-05
    - 3.52e-05
    - 3.29e-05
    - 3.18e-05
    - 3.12e-05
    KAZ-TKM:
    - 9.41e-05
    - 9.75e-05
    - 0.000103
    - 0.000105
    - 0.000107
    - 0.000117
    - 0.000129
    - 0.000142
    - 0.000156
    - 0.000157
    - 0.000158
    - 0.000153
    - 0.00015
    - 0.000138
    - 0.000125
    - 0.000113
    - 0.000106
    - 0.000103
    - 0.000101
    - 9.76e-05
    - 9.44e-05
    - 9.16e-05
    - 8.57e-05
    - 8.64e-05
    - 8.26e-05
    - 8.06e-05
    - 7.52e-05
    - 7.15e-05
    - 7.02e-05
    - 6.59e-05
    - 6.15e-05
    - 6.5e-05
    - 6.1e-05
    - 5.91e-05
    - 5.81e-05
    KAZ-CHN:
    - 6.24e-05
    - 6.35e-05
    - 6.57e-05
    - 6.66e-05
    - 6.74e-05
    - 6.82e-05
    - 6.91e-05
    - 7.02e-05
    - 3.21e-05
    - 3.25e-05
    - 3.33e-05
    - 3.22e-05
    - 3.28e-05
    - 3.39e-05
    - 3.35e-05
    - 3.32e-05
    - 3.55e-05
    - 3.63e-05
    - 3.57e-05
    - 3.56e-05
    - 3.56e-05
    - 3.57e-05
    - 3.29e-05
    - 3.61e-05
    - 3.47e-05
    - 3.62e-05
    - 3.4e-05
    - 3.35e-05
    - 3.53e-05
    - 3.25e-05
    - 3.01e-05
    - 3.33e-05
    - 3.01e-05
    - 2.88e-05
    - 2.82e-05
    KGZ-KAZ:
    - 2.82e-05
    - 2.79e-05
    - 2.7e-05
    - 2.61e-05
    - 2.56e-05
    - 2.48e-05
    - 2.4e-05
    - 3.68e-05
    - 3.66e-05
    - 2.21e-05
    - 2.19e-05
    - 2.21e-05
    - 2.23e-05
    - 2.21e-05
    - 2.2e-05
    - 2.2e-05
    - 2.21e-05
    - 2.21e-05
    - 2.22e-05
    - 2.23e-05
    - 2.23e-05
    - 2.19e-05
    - 2.14e-05
    - 2.1e-05
    - 2.06e-05
    - 2.05e-05
    - 2.04e-05
    - 2.03e-05
    - 2.02e-05
    - 1.87e-05
    - 1.74e-05
    - 1.72e-05
    - 1.7e-05
    - 1.69e-05
    - 1.67e-05
    KGZ-TJK:
    - 0.0107
    - 0.0102
    - 0.0097
    - 0.00962
    - 0.00985
    - 0.00841
    - 0.00612
    - 0.00571
    - 0.00512
    - 0.00295
    - 0.00274
    - 0.00254
    - 0.00237
    - 0.00226
    - 0.00218
    - 0.00211
    - 0.00205
    - 0.00195
    - 0.00244
    - 0.00245
    - 0.00239
    - 0.00188
    - 0.00196
    - 0.00205
    - 0.00214
    - 0.0021
    - 0.00206
    - 0.00203
    - 0.00199
    - 0.00949
    - 0.0105
    - 0.00738
    - 0.00583
    - 0.00501
    - 0.000138
    KGZ-UZB:
    - 0.00561
    - 0.00478
    - 0.00412
    - 0.00374
    - 0.00352
    - 0.00322
    - 0.00375
    - 0.00554
    - 0.00543
    - 0.00251
    - 0.00239
    - 0.0023
    - 0.00222
    - 0.00221
    - 0.00219
    - 0.00212
    - 0.00206
    - 0.00201
    - 0.00195
    - 0.00193
    - 0.0019
    - 0.00186
    - 0.00183
    - 0.0018
    - 0.00178
    - 0.00166
    - 0.00153
    - 0.0014
    - 0.0013
    - 0.00124
    - 0.0012
    - 0.00118
    - 2.3e-05
    - 2.27e-05
    - 2.24e-05
    KGZ-CHN:
    - 4.96e-05
    - 4.87e-05
    - 4.78e-05
    - 4.66e-05
    - 4.53e-05
    - 4.42e-05
    - 4.32e-05
    - 6.69e-05
    - 6.68e-05
    - 4.03e-05
    - 3.97e-05
    - 3.89e-05
    - 3.81e-05
    - 3.81e-05
    - 3.8e-05
    - 3.76e-05
    - 3.7e-05
    - 3.69e-05
    - 1.89e-05
    - 1.89e-05
    - 1.89e-05
    - 1.89e-05
    - 1.9e-05
    - 1.9e-05
    - 1.91e-05
    - 1.91e-05
    - 1.92e-05
    - 1.92e-05
    - 1.92e-05
    - 1.91e-05
    - 1.89e-05
    - 1.87e-05
    - 1.85e-05
    - 1.83e-05
    - 1.82e-05
    TJK-KGZ:
    - 0.00208
    - 0.0019
    - 0.00178
    - 0.00188
    - 0.00214
    - 0.00278
    - 0.00262
    - 0.002
    - 0.00187
    - 0.00136
    - 0.00132
    - 0.00129
    - 0.00127
    - 0.00171
    - 0.00176
    - 0.0018
    - 0.00139
    - 0.00139
    - 0.00284
    - 0.00284
    - 0.00279
    - 0.00139
    - 0.00147
    - 0.00155
    - 0.00163
    - 0.00161
    - 0.00159
    - 0.00157
    - 0.00203
    - 0.0207
    - 0.0214
    - 0.0109
    - 0.00886
    - 0.0078
    - 9.96e-05
    TJK-UZB:
    - 2.68e-05
    - 2.62e-05
    - 2.53e-05
    - 2.55e-05
    - 2.64e-05
    - 5.04e-05
    - 0.00137
    - 0.00153
    - 0.00168
    - 0.00136
    - 0.0015
    - 0.00165
    - 0.00166
    - 0.00169
    - 0.0017
    - 0.00169
    - 0.00169
    - 0.00168
    - 0.00262
    - 0.00262
    - 0.00261
    - 0.00161
    - 0.00159
    - 0.00158
    - 0.00156
    - 0.00153
    - 0.00147
    - 2.52e-05
    - 2.43e-05
    - 3.77e-05
    - 3.74e-05
    - 2.27e-05
    - 2.26e-05
    - 2.24e-05
    - 2.23e-05
    TJK-AFG:
    - 8.07e-05
    - 8.15e-05
    - 8.32e-05
    - 8.41e-05
    - 0.00365
    - 0.00426
    - 0.00423
    - 0.00192
    - 0.00187
    - 0.00183
    - 0.00152
    - 0.00119
    - 0.000705
    - 0.00068
    - 0.000686
    - 0.000687
    - 0.000688
    - 0.000675
    - 0.000968
    - 0.000976
    - 0.000971
    - 0.000682
    - 0.000727
    - 0.000777
    - 0.00083
    - 0.000823
    - 0.000816
    - 0.000807
    - 0.000797
    - 0.00177
    - 0.00267
    - 0.00165
    - 0.00122
    - 0.00119
    - 0.00117
    TJK-CHN:
    - 7.07e-05
    - 6.93e-05
    - 6.7e-05
    - 6.49e-05
    - 6.31e-05
    - 6.16e-05
    - 6.14e-05
    - 3.71e-05
    - 3.65e-05
    - 3.6e-05
    - 3.55e-05
    - 3.5e-05
    - 3.45e-05
    - 3.45e-05
    - 3.44e-05
    - 3.42e-05
    - 3.4e-05
    - 3.42e-05
    - 5.52e-05
    - 5.58e-05
    - 2.92e-05
    - 1.8e-05
    - 1.8e-05
    - 1.81e-05
    - 1.81e-05
    - 1.82e-05
    - 1.82e-05
    - 1.83e-05
    - 1.83e-05
    - 2.9e-05
    - 2.88e-05
    - 1.75e-05
    - 1.74e-05
    - 1.72e-05
    - 1.71e-05
    UZB-KAZ:
    - 7.12e-05
    - 7.3e-05
    - 7.29e-05
    - 7.34e-05
    - 7.43e-05
    - 7.17e-05
    - 0.000111
    - 0.00011
    - 1.23e-05
    - 7.46e-06
    - 7.28e-06
    - 7.1e-06
    - 6.97e-06
    - 6.61e-06
    - 5.21e-05
    - 5.64e-05
    - 5.82e-05
    - 5.96e-05
    - 6.05e-05
    - 5.96e-05
    - 5.85e-05
    - 6.03e-06
    - 5.43e-06
    - 5.1e-06
    - 5.0e-06
    - 5.09e-06
    - 5.11e-06
    - 5.19e-06
    - 5.14e-06
    - 4.98e-06
    - 3.46e-05
    - 3.51e-05
    - 4.19e-05
    - 4.17e-05
    - 3.57e-05
    UZB-KGZ:
    - 0.0128
    - 0.0111
    - 0.00989
    - 0.00923
    - 0.0089
    - 0.00832
    - 0.0118
    - 0.0118
    - 0.00296
    - 0.00127
    - 0.00095
    - 0.000781
    - 0.000753
    - 0.00556
    - 0.00718
    - 0.00731
    - 0.00562
    - 0.00557
    - 0.00719
    - 0.00705
    - 0.00687
    - 0.000578
    - 0.00106
    - 0.00103
    - 0.00135
    - 0.00136
    - 0.000804
    - 0.000967
    - 0.00179
    - 0.0024
    - 0.00455
    - 0.00343
    - 7.19e-05
    - 7.15e-05
    - 6.26e-05
    UZB-TJK:
    - 0.000211
    - 0.000216
    - 0.00022
    - 0.000224
    - 0.000228
    - 0.000222
    - 0.0117
    - 0.0116
    - 0.00124
    - 0.000773
    - 0.000756
    - 0.00073
    - 0.000707
    - 0.00204
    - 0.00565
    - 0.00569
    - 0.00567
    - 0.00559
    - 0.0072
    - 0.00718
    - 0.00704
    - 0.000555
    - 0.000512
    - 0.000626
    - 0.00106
    - 0.00126
    - 0.00104
    - 8.66e-06
    - 8.76e-06
    - 1.18e-05
    - 6.87e-05
    - 5.36e-05
    - 6.3e-05
    - 6.28e-05
    - 5.56e-05
    UZB-TKM:
    - 0.00049
    - 0.0005
    - 0.000519
    - 0.000528
    - 0.000533
    - 0.000582
    - 0.00101
    - 0.00113
    - 0.0012
    - 0.000743
    - 0.000742
    - 0.000722
    - 0.000704
    - 0.000128
    - 0.000116
    - 0.000112
    - 0.000103
    - 0.000103
    - 0.000102
    - 9.85e-05
    - 9.5e-05
    - 8.68e-05
    - 7.93e-05
    - 7.46e-05
    - 7.21e-05
    - 7.23e-05
    - 7.28e-05
    - 7.29e-05
    - 7.16e-05
    - 6.99e-05
    - 6.79e-05
    - 6.74e-05
    - 6.68e-05
    - 6.62e-05
    - 6.56e-05
    UZB-AFG:
    - 0.000167
    - 0.00018
    - 0.000186
    - 0.00019
    - 0.000251
    - 0.000253
    - 0.000253
    - 0.000252
    - 0.00023
    - 0.000128
    - 0.000105
    - 9.1e-05
    - 6.14e-05
    - 5.6e-05
    - 5.16e-05
    - 5.26e-05
    - 5.18e-05
    - 5.06e-05
    - 4.91e-05
    - 4.76e-05
    - 4.65e-05
    - 4.23e-05
    - 3.9e-05
    - 3.73e-05
    - 3.71e-05
    - 3.7e-05
    - 3.71e-05
    - 3.7e-05
    - 3.6e-05
    - 5.59e-05
    - 9.95e-05
    - 9.85e-05
    - 7.12e-05
    - 6.83e-05
    - 6.58e-05
    AZE-RUS:
    - 8.89e-06
    - 8.82e-06
    - 1.42e-05
    - 1.89e-05
    - 2.41e-05
    - 2.33e-05
    - 2.49e-05
    - 3.67e-05
    - 3.63e-05
    - 3.7e-05
    - 3.79e-05
    - 3.82e-05
    - 3.87e-05
    - 3.8e-05
    - 3.71e-05
    - 3.51e-05
    - 3.44e-05
    - 3.37e-05
    - 3.25e-05
    - 3.14e-05
    - 3.16e-05
    - 3.24e-05
    - 3.51e-05
    - 3.53e-05
    - 3.56e-05
    - 3.56e-05
    - 3.53e-05
    - 3.52e-05
    - 3.51e-05
    - 3.14e-05
    - 4.15e-05
    - 4.31e-05
    - 4.42e-05
    - 4.42e-05
    - 4.41e-05
    AZE-ARM:
    - 0.0238
    - 0.0231
    - 0.0233
    - 0.0234
    - 0.0243
    - 0.021
    - 0.0184
    - 0.0162
    - 0.0141
    - 0.0131
    - 0.0124
    - 0.012
    - 0.0117
    - 0.0108
    - 0.0101
    - 0.0096
    - 0.00917
    - 0.00861
    - 0.00814
    - 0.00779
    - 0.00767
    - 0.00776
    - 0.00784
    - 0.00793
    - 0.00799
    - 0.00801
    - 0.00799
    - 0.00795
    - 0.0489
    - 0.0452
    - 0.046
    - 0.0462
    - 0.0449
    - 0.0395
    - 0.036
    AZE-GEO:
    - 7.35e-05
    - 5.68e-05
    - 8.14e-05
    - 9.81e-05
    - 8.72e-05
    - 8.59e-05
    - 0.000111
    - 0.00011
    - 7.96e-05
    - 8.13e-05
    - 8.24e-05
    - 0.000103
    - 0.000106
    - 0.000101
    - 7.23e-05
    - 6.98e-05
    - 6.88e-05
    - 6.7e-05
    - 6.54e-05
    - 6.47e-05
    - 6.61e-05
    - 6.86e-05
    - 7.11e-05
    - 7.36e-05
    - 7.51e-05
    - 7.59e-05
    - 7.64e-05
    - 7.65e-05
    - 7.65e-05
    - 7.35e-05
    - 7.51e-05
    - 7.67e-05
    - 7.84e-05
    - 7.81e-05
    - 7.77e-05
    AZE-TKM:
    - 0
    - 0
    - 0.000272
    - 0.000294
    - 0.000309
    - 0.000347
    - 0.000385
    - 0.000423
    - 0.000459
    - 0.000458
    - 0.000459
    - 0.000447
    - 0.000436
    - 0.000393
    - 0.000355
    - 0.00032
    - 0.00029
    - 0.000285
    - 0.000279
    - 0.000272
    - 0.000268
    - 0.000266
    - 0.000264
    - 0.000262
    - 0.000259
    - 0.000252
    - 0.000245
    - 0.000236
    - 0.000229
    - 0.00021
    - 0
    - 0
    - 0
    - 0
    - 0
    AZE-TUR:
    - 1.88e-06
    - 1.55e-06
    - 3.73e-06
    - 4.72e-06
    - 5.6e-06
    - 5.56e-06
    - 5.54e-06
    - 5.49e-06
    - 5.39e-06
    - 5.74e-06
    - 6.07e-06
    - 6.41e-06
    - 6.42e-06
    - 6.13e-06
    - 5.85e-06
    - 5.62e-06
    - 5.45e-06
    - 5.22e-06
    - 5.02e-06
    - 5.02e-06
    - 5.09e-06
    - 5.21e-06
    - 5.36e-06
    - 5.54e-06
    - 5.69e-06
    - 5.79e-06
    - 5.84e-06
    - 5.86e-06
    - 5.89e-06
    - 5.58e-06
    - 5.77e-06
    - 5.91e-06
    - 6.05e-06
    - 6.05e-06
    - 6.01e-06
    AZE-IRN:
    - 2.92e-05
    - 1.94e-05
    - 3.35e-05
    - 3.33e-05
    - 3.27e-05
    - 2.98e-05
    - 2.71e-05
    - 2.45e-05
    - 2.21e-05
    - 0.000563
    - 0.000574
    - 0.00058
    - 0.000588
    - 0.000603
    - 0.000618
    - 0.000636
    - 0.000657
    - 0.000656
    - 0.000655
    - 0.000653
    - 0.000655
    - 0.000631
    - 0.000608
    - 0.000586
    - 0.000565
    - 0.000574
    - 0.00058
    - 0.000585
    - 0.00059
    - 0.000587
    - 0.00061
    - 0.00058
    - 0.000551
    - 0.000548
    - 0.000545
    GEO-RUS:
    - 0.000248
    - 0.00018
    - 0.000212
    - 0.000184
    - 9.14e-05
    - 8.22e-05
    - 0.000126
    - 0.000126
    - 9.1e-05
    - 8.05e-05
    - 8.89e-05
    - 9.97e-05
    - 0.000115
    - 0.000125
    - 0.000134
    - 0.00014
    - 0.000862
    - 0.000781
    - 0.000655
    - 0.000569
    - 0.000487
    - 0.000393
    - 0.000351
    - 0.000299
    - 0.000269
    - 0.000234
    - 0.000197
    - 0.000178
    - 0.000163
    - 0.00017
    - 0.000572
    - 0.000669
    - 0.000732
    - 0.000716
    - 0.000696
    GEO-ARM:
    - 5.78e-06
    - 5.43e-05
    - 4.81e-05
    - 3.78e-05
    - 1.82e-05
    - 1.71e-05
    - 2.6e-05
    - 2.5e-05
    - 1.47e-05
    - 1.25e-05
    - 1.34e-05
    - 1.49e-05
    - 1.68e-05
    - 1.76e-05
    - 1.83e-05
    - 1.88e-05
    - 1.89e-05
    - 1.79e-05
    - 1.69e-05
    - 1.6e-05
    - 1.51e-05
    - 1.57e-06
    - 1.48e-06
    - 1.42e-06
    - 1.37e-06
    - 7.98e-07
    - 4.63e-07
    - 3.27e-07
    - 5.82e-07
    - 3.77e-07
    - 5.14e-07
    - 7.05e-07
    - 5.7e-06
    - 5.64e-06
    - 9.25e-07
    GEO-AZE:
    - 4.38e-05
    - 6.01e-05
    - 5.55e-05
    - 5.96e-05
    - 2.99e-05
    - 2.79e-05
    - 4.23e-05
    - 4.04e-05
    - 2.38e-05
    - 2.38e-05
    - 2.42e-05
    - 2.55e-05
    - 2.76e-05
    - 2.91e-05
    - 3.01e-05
    - 3.07e-05
    - 3.1e-05
    - 3.08e-05
    - 3.07e-05
    - 3.03e-05
    - 2.93e-05
    - 2.72e-05
    - 2.54e-05
    - 2.42e-05
    - 2.33e-05
    - 2.28e-05
    - 2.26e-05
    - 2.26e-05
    - 3.43e-05
    - 2.42e-05
    - 2.43e-05
    - 2.44e-05
    - 2.45e-05
    - 2.41e-05
    - 2.38e-05
    GEO-TUR:
    - 1.9e-06
    - 1.64e-06
    - 2.5e-06
    - 2.2e-06
    - 1.16e-06
    - 1.18e-06
    - 1.93e-06
    - 1.95e-06
    - 1.2e-06
    - 1.03e-06
    - 8.69e-07
    - 7.97e-07
    - 7.41e-07
    - 9.22e-07
    - 1.09e-06
    - 1.15e-06
    - 1.17e-06
    - 1.1e-06
    - 1.03e-06
    - 9.87e-07
    - 1.01e-06
    - 1.26e-06
    - 1.56e-06
    - 1.96e-06
    - 2.44e-06
    - 2.42e-06
    - 2.43e-06
    - 2.42e-06
    - 2.41e-06
    - 2.39e-06
    - 2.37e-06
    - 2.35e-06
    - 2.32e-06
    - 2.3e-06
    - 2.26e-06
    TKM-KAZ:
    - 4.48e-05
    - 6.11e-05
    - 5.92e-05
    - 6.0e-06
    - 5.72e-06
    - 5.87e-06
    - 6.14e-06
    - 6.7e-06
    - 7.19e-06
    - 6.89e-06
    - 6.6e-06
    - 6.48e-06
    - 6.4e-06
    - 5.61e-06
    - 4.99e-06
    - 4.5e-06
    - 4.1e-06
    - 4.08e-06
    - 4.07e-06
    - 4.08e-06
    - 4.08e-06
    - 4.12e-06
    - 4.19e-06
    - 4.21e-06
    - 4.27e-06
    - 4.25e-06
    - 4.19e-06
    - 4.18e-06
    - 4.18e-06
    - 4.24e-06
    - 5.4e-06
    - 5.45e-06
    - 3.95e-05
    - 3.94e-05
    - 5.39e-06
    TKM-UZB:
    - 0.000342
    - 0.000332
    - 0.000308
    - 0.000174
    - 0.000139
    - 5.98e-05
    - 7.49e-05
    - 0.000418
    - 0.000446
    - 0.00032
    - 0.000306
    - 0.000301
    - 0.000296
    - 1.84e-05
    - 6.45e-06
    - 4.75e-06
    - 4.29e-06
    - 4.22e-06
    - 4.17e-06
    - 4.22e-06
    - 7.87e-06
    - 7.62e-06
    - 1.23e-05
    - 1.43e-05
    - 1.42e-05
    - 1.15e-05
    - 8.09e-06
    - 7.45e-06
    - 2.27e-05
    - 8.35e-06
    - 3.32e-05
    - 3.33e-05
    - 3.45e-05
    - 3.44e-05
    - 3.16e-05
    TKM-AZE:
    - 0
    - 0
    - 0.000384
    - 4.43e-05
    - 2.46e-05
    - 1.7e-05
    - 1.5e-05
    - 0.000145
    - 0.000154
    - 0.000148
    - 0.000141
    - 0.000139
    - 0.000136
    - 0.00012
    - 0.000101
    - 8.1e-05
    - 6.61e-05
    - 6.26e-05
    - 5.9e-05
    - 7.02e-05
    - 7.5e-05
    - 7.75e-05
    - 8.48e-05
    - 8.41e-05
    - 8.35e-05
    - 8.17e-05
    - 7.99e-05
    - 7.86e-05
    - 0.000124
    - 8.31e-05
    - 0
    - 0
    - 0
    - 0
    - 0
    TKM-AFG:
    - 0.000143
    - 0.00015
    - 0.000151
    - 0.000151
    - 0.000195
    - 0.000192
    - 0.000166
    - 0.000105
    - 9.36e-05
    - 9.86e-05
    - 9.54e-05
    - 8.62e-05
    - 5.97e-05
    - 5.16e-05
    - 4.5e-05
    - 3.96e-05
    - 3.51e-05
    - 3.39e-05
    - 3.29e-05
    - 3.27e-05
    - 3.27e-05
    - 3.28e-05
    - 3.31e-05
    - 3.34e-05
    - 3.38e-05
    - 3.36e-05
    - 3.32e-05
    - 3.29e-05
    - 3.25e-05
    - 5.06e-05
    - 7.14e-05
    - 7.05e-05
    - 5.1e-05
    - 4.91e-05
    - 4.74e-05
    TKM-IRN:
    - 2.61e-05
    - 2.51e-05
    - 2.37e-05
    - 2.25e-05
    - 2.13e-05
    - 2.2e-05
    - 2.27e-05
    - 2.34e-05
    - 2.43e-05
    - 2.29e-05
    - 2.15e-05
    - 2.12e-05
    - 2.08e-05
    - 1.89e-05
    - 1.71e-05
    - 1.57e-05
    - 1.44e-05
    - 1.45e-05
    - 1.46e-05
    - 1.49e-05
    - 1.52e-05
    - 1.54e-05
    - 1.57e-05
    - 1.59e-05
    - 1.61e-05
    - 1.62e-05
    - 1.62e-05
    - 1.63e-05
    - 1.63e-05
    - 1.65e-05
    - 1.67e-05
    - 1.65e-05
    - 1.64e-05
    - 1.62e-05
    - 1.6e-05
    UKR-RUS:
    - 1.69e-05
    - 1.71e-05
    - 1.8e-05
    - 1.91e-05
    - 1.95e-05
    - 1.94e-05
    - 2.02e-05
    - 2.35e-05
    - 2.89e-05
    - 2.84e-05
    - 2.95e-05
    - 3.0e-05
    - 3.09e-05
    - 2.94e-05
    - 2.83e-05
    - 2.78e-05
    - 2.75e-05
    - 2.71e-05
    - 2.65e-05
    - 2.82e-05
    - 2.96e-05
    - 3.1e-05
    - 0.0062
    - 0.00583
    - 0.00504
    - 0.00452
    - 0.00408
    - 0.00381
    - 0.00363
    - 0.0039
    - 0.00923
    - 0.00247
    - 0.00684
    - 0.00606
    - 0.00495
    UKR-BLR:
    - 2.46e-05
    - 2.49e-05
    - 2.8e-05
    - 5.36e-06
    - 6.02e-06
    - 6.51e-06
    - 7.6e-06
    - 1.08e-05
    - 1.28e-05
    - 1.38e-05
    - 1.44e-05
    - 1.38e-05
    - 1.33e-05
    - 1.14e-05
    - 9.89e-06
    - 8.89e-06
    - 8.16e-06
    - 7.54e-06
    - 6.89e-06
    - 8.28e-06
    - 9.44e-06
    - 1.02e-05
    - 1.05e-05
    - 7.71e-06
    - 7.97e-06
    - 8.95e-06
    - 9.57e-06
    - 1.06e-05
    - 1.16e-05
    - 1.33e-05
    - 1.62e-05
    - 1.1e-06
    - 9.53e-06
    - 9.49e-06
    - 1.11e-06
    UKR-MDA:
    - 3.95e-05
    - 3.62e-05
    - 3.15e-05
    - 2.97e-05
    - 2.8e-05
    - 3.3e-05
    - 3.82e-05
    - 4.64e-05
    - 5.61e-05
    - 5.43e-05
    - 5.25e-05
    - 5.07e-05
    - 4.89e-05
    - 3.67e-05
    - 3.13e-05
    - 3.27e-05
    - 3.37e-05
    - 2.28e-05
    - 1.93e-05
    - 2.28e-05
    - 2.61e-05
    - 2.67e-05
    - 2.32e-05
    - 1.9e-05
    - 2.13e-05
    - 1.83e-05
    - 1.16e-05
    - 1.1e-05
    - 1.71e-05
    - 2.03e-05
    - 2.88e-05
    - 5.51e-07
    - 1.75e-06
    - 1.74e-06
    - 1.72e-06
    MDA-RUS:
    - 0.000111
    - 9.21e-05
    - 7.95e-05
    - 7.4e-05
    - 7.06e-05
    - 6.86e-05
    - 6.79e-05
    - 6.79e-05
    - 7.0e-05
    - 7.35e-05
    - 7.74e-05
    - 8.13e-05
    - 8.59e-05
    - 8.55e-05
    - 8.54e-05
    - 8.57e-05
    - 8.62e-05
    - 8.59e-05
    - 8.57e-05
    - 8.56e-05
    - 8.56e-05
    - 8.57e-05
    - 8.6e-05
    - 8.65e-05
    - 8.71e-05
    - 8.55e-05
    - 8.38e-05
    - 8.23e-05
    - 8.1e-05
    - 8.96e-05
    - 0.000105
    - 0.000115
    - 0.000125
    - 0.000124
    - 0.000122
    MDA-UKR:
    - 2.44e-06
    - 2.18e-06
    - 1.9e-06
    - 1.83e-06
    - 1.77e-06
    - 2.13e-06
    - 2.54e-06
    - 3.02e-06
    - 3.59e-06
    - 3.45e-06
    - 3.34e-06
    - 3.32e-06
    - 3.32e-06
    - 2.61e-06
    - 2.44e-06
    - 2.74e-06
    - 3.09e-06
    - 2.46e-06
    - 1.99e-06
    - 1.89e-06
    - 1.94e-06
    - 1.88e-06
    - 3.04e-06
    - 3.01e-06
    - 3.02e-06
    - 1.86e-06
    - 1.54e-06
    - 1.29e-06
    - 1.08e-06
    - 1.53e-06
    - 7.45e-06
    - 7.49e-06
    - 7.49e-06
    - 7.46e-06
    - 7.41e-06
    AFG-TJK:
    - 3.0e-05
    - 2.96e-05
    - 2.86e-05
    - 1.89e-05
    - 0.000655
    - 0.000641
    - 0.000644
    - 0.000563
    - 0.000603
    - 0.000511
    - 0.000426
    - 0.000362
    - 0.000305
    - 0.000294
    - 0.000298
    - 0.000304
    - 0.000313
    - 0.000315
    - 0.000416
    - 0.000416
    - 0.000406
    - 0.000319
    - 0.000336
    - 0.00035
    - 0.000368
    - 0.00036
    - 0.000349
    - 0.000343
    - 0.000339
    - 0.000445
    - 0.000705
    - 0.000552
    - 0.00297
    - 0.00299
    - 0.000661
    AFG-UZB:
    - 9.72e-06
    - 3.55e-05
    - 3.57e-05
    - 6.09e-06
    - 6.02e-06
    - 6.1e-06
    - 9.18e-06
    - 1.9e-05
    - 1.39e-05
    - 7.68e-06
    - 6.57e-06
    - 6.93e-06
    - 7.31e-06
    - 7.58e-06
    - 7.99e-06
    - 8.13e-06
    - 8.26e-06
    - 8.47e-06
    - 8.65e-06
    - 8.64e-06
    - 1.05e-05
    - 9.84e-06
    - 1.44e-05
    - 1.63e-05
    - 1.65e-05
    - 1.25e-05
    - 8.4e-06
    - 7.74e-06
    - 3.09e-05
    - 8.7e-06
    - 4.79e-05
    - 4.98e-05
    - 6.42e-05
    - 6.47e-05
    - 6.11e-05
    AFG-TKM:
    - 8.71e-05
    - 8.09e-05
    - 7.6e-05
    - 7.49e-05
    - 7.53e-05
    - 8.09e-05
    - 9.6e-05
    - 0.000109
    - 0.000121
    - 0.000129
    - 0.000135
    - 0.000141
    - 0.000145
    - 0.000136
    - 0.000127
    - 0.000118
    - 0.000109
    - 0.00011
    - 0.000109
    - 0.000107
    - 0.000104
    - 0.000101
    - 9.69e-05
    - 9.34e-05
    - 9.03e-05
    - 8.65e-05
    - 8.33e-05
    - 8.04e-05
    - 7.77e-05
    - 7.6e-05
    - 8.75e-05
    - 8.77e-05
    - 8.93e-05
    - 9.07e-05
    - 9.1e-05
    AFG-CHN:
    - 2.66e-05
    - 2.59e-05
    - 2.53e-05
    - 2.51e-05
    - 2.5e-05
    - 2.47e-05
    - 2.58e-05
    - 2.69e-05
    - 2.83e-05
    - 2.57e-05
    - 2.67e-05
    - 2.86e-05
    - 3.05e-05
    - 3.26e-05
    - 3.48e-05
    - 3.7e-05
    - 3.94e-05
    - 4.23e-05
    - 4.54e-05
    - 4.65e-05
    - 4.69e-05
    - 4.64e-05
    - 4.54e-05
    - 4.43e-05
    - 4.36e-05
    - 4.32e-05
    - 4.35e-05
    - 4.4e-05
    - 4.46e-05
    - 4.48e-05
    - 3.13e-05
    - 3.19e-05
    - 3.33e-05
    - 3.46e-05
    - 3.49e-05
    AFG-IRN:
    - 2.34e-05
    - 2.09e-05
    - 1.91e-05
    - 1.85e-05
    - 1.83e-05
    - 1.95e-05
    - 2.43e-05
    - 2.95e-05
    - 3.63e-05
    - 3.48e-05
    - 2.85e-05
    - 2.33e-05
    - 2.19e-05
    - 2.3e-05
    - 2.4e-05
    - 2.51e-05
    - 2.63e-05
    - 2.67e-05
    - 2.7e-05
    - 2.7e-05
    - 2.69e-05
    - 2.54e-05
    - 2.41e-05
    - 2.27e-05
    - 2.15e-05
    - 2.16e-05
    - 2.18e-05
    - 2.21e-05
    - 2.23e-05
    - 2.31e-05
    - 3.14e-05
    - 3.1e-05
    - 3.09e-05
    - 3.09e-05
    - 3.09e-05
    TUR-ARM:
    - 3.21e-05
    - 0.00136
    - 0.00145
    - 0.00112
    - 0.00108
    - 0.000468
    - 0.000462
    - 0.00129
    - 0.00112
    - 0.000665
    - 0.000647
    - 0.000652
    - 0.000665
    - 0.000608
    - 0.000566
    - 0.000539
    - 0.000526
    - 0.000489
    - 0.000456
    - 0.000416
    - 0.000379
    - 0.000361
    - 0.000361
    - 0.000346
    - 0.000426
    - 0.000413
    - 0.000385
    - 0.000373
    - 0.000426
    - 0.00037
    - 0.000893
    - 0.00099
    - 0.0021
    - 0.00209
    - 0.00174
    TUR-AZE:
    - 7.54e-05
    - 0.000109
    - 0.000126
    - 0.000103
    - 7.69e-05
    - 5.2e-05
    - 3.83e-05
    - 9.33e-05
    - 9.04e-05
    - 9.08e-05
    - 9.07e-05
    - 9.13e-05
    - 9.16e-05
    - 8.96e-05
    - 8.72e-05
    - 8.46e-05
    - 8.23e-05
    - 8.14e-05
    - 7.82e-05
    - 7.74e-05
    - 7.61e-05
    - 7.52e-05
    - 7.46e-05
    - 7.27e-05
    - 6.98e-05
    - 6.87e-05
    - 6.63e-05
    - 6.53e-05
    - 8.7e-05
    - 6.94e-05
    - 7.2e-05
    - 7.29e-05
    - 7.33e-05
    - 7.2e-05
    - 7.05e-05
    TUR-GEO:
    - 0.000124
    - 0.00011
    - 0.000119
    - 9.95e-05
    - 6.18e-05
    - 6.01e-05
    - 7.58e-05
    - 7.78e-05
    - 5.82e-05
    - 4.61e-05
    - 3.64e-05
    - 3.72e-05
    - 3.0e-05
    - 3.08e-05
    - 2.37e-05
    - 2.45e-05
    - 2.56e-05
    - 2.47e-05
    - 2.37e-05
    - 2.28e-05
    - 2.29e-05
    - 2.9e-05
    - 3.67e-05
    - 4.64e-05
    - 5.87e-05
    - 5.87e-05
    - 5.86e-05
    - 5.85e-05
    - 5.84e-05
    - 5.75e-05
    - 5.68e-05
    - 5.62e-05
    - 5.56e-05
    - 5.51e-05
    - 5.46e-05
    TUR-IRN:
    - 9.62e-05
    - 9.24e-05
    - 8.79e-05
    - 8.38e-05
    - 8.02e-05
    - 7.13e-05
    - 6.34e-05
    - 5.65e-05
    - 5.01e-05
    - 5.0e-05
    - 4.94e-05
    - 4.92e-05
    - 4.91e-05
    - 4.93e-05
    - 4.95e-05
    - 5.01e-05
    - 5.13e-05
    - 5.09e-05
    - 5.05e-05
    - 4.96e-05
    - 4.84e-05
    - 4.5e-05
    - 4.18e-05
    - 3.89e-05
    - 3.63e-05
    - 3.59e-05
    - 3.57e-05
    - 3.54e-05
    - 3.52e-05
    - 3.58e-05
    - 3.66e-05
    - 3.46e-05
    - 3.26e-05
    - 3.25e-05
    - 3.19e-05
    CHN-RUS:
    - 0.000404
    - 0.000397
    - 0.00042
    - 0.000424
    - 0.000413
    - 0.000376
    - 0.000365
    - 0.000397
    - 0.0004
    - 0.000393
    - 0.000381
    - 0.000364
    - 0.000354
    - 0.000329
    - 0.00031
    - 0.000307
    - 0.000299
    - 0.000296
    - 0.000297
    - 0.000277
    - 0.000277
    - 0.000271
    - 0.000279
    - 0.00028
    - 0.00028
    - 0.000278
    - 0.000265
    - 0.000262
    - 0.000263
    - 0.000257
    - 0.000409
    - 0.000413
    - 0.000414
    - 0.000412
    - 0.000408
    CHN-KAZ:
    - 0.00239
    - 0.00233
    - 0.00224
    - 0.00217
    - 0.00209
    - 0.00201
    - 0.00194
    - 0.0019
    - 0.00038
    - 0.000365
    - 0.000341
    - 0.000298
    - 0.000302
    - 0.000294
    - 0.000296
    - 0.000293
    - 0.000309
    - 0.000313
    - 0.000315
    - 0.000283
    - 0.000303
    - 0.000311
    - 0.000316
    - 0.000314
    - 0.000315
    - 0.000316
    - 0.000311
    - 0.000312
    - 0.000317
    - 0.000316
    - 0.000317
    - 0.000314
    - 0.000311
    - 0.000308
    - 0.000305
    CHN-KGZ:
    - 0.00241
    - 0.00236
    - 0.00228
    - 0.0022
    - 0.00214
    - 0.00208
    - 0.00203
    - 0.00258
    - 0.00256
    - 0.00189
    - 0.00185
    - 0.00182
    - 0.00178
    - 0.0023
    - 0.00227
    - 0.00223
    - 0.00166
    - 0.00165
    - 0.000431
    - 0.000357
    - 0.000407
    - 0.000321
    - 0.000323
    - 0.000319
    - 0.000314
    - 0.000311
    - 0.000292
    - 0.00029
    - 0.000404
    - 0.000412
    - 0.000434
    - 0.000323
    - 0.00032
    - 0.000317
    - 0.000314
    CHN-TJK:
    - 0.00318
    - 0.00313
    - 0.00302
    - 0.00292
    - 0.00284
    - 0.00276
    - 0.00269
    - 0.00198
    - 0.00194
    - 0.0019
    - 0.00186
    - 0.00182
    - 0.00178
    - 0.00175
    - 0.00171
    - 0.00168
    - 0.00165
    - 0.00164
    - 0.00213
    - 0.00216
    - 0.000333
    - 0.000289
    - 0.000321
    - 0.000326
    - 0.00033
    - 0.00033
    - 0.000328
    - 0.000329
    - 0.000329
    - 0.000434
    - 0.000434
    - 0.000323
    - 0.00032
    - 0.000317
    - 0.000314
    CHN-AFG:
    - 0.000498
    - 0.000494
    - 0.00049
    - 0.000487
    - 0.000632
    - 0.000634
    - 0.000624
    - 0.000461
    - 0.000454
    - 0.000501
    - 0.0005
    - 0.000487
    - 0.000357
    - 0.000348
    - 0.00034
    - 0.000333
    - 0.000326
    - 0.000323
    - 0.00032
    - 0.000318
    - 0.000317
    - 0.000317
    - 0.000317
    - 0.000316
    - 0.000317
    - 0.000317
    - 0.000316
    - 0.000316
    - 0.000316
    - 0.000422
    - 0.000421
    - 0.000417
    - 0.000309
    - 0.000305
    - 0.000301
    IRN-ARM:
    - 3.75e-05
    - 0.000162
    - 0.000157
    - 3.27e-05
    - 3.15e-05
    - 2.63e-05
    - 2.41e-05
    - 2.7e-05
    - 2.55e-05
    - 2.64e-05
    - 2.73e-05
    - 2.71e-05
    - 2.74e-05
    - 2.64e-05
    - 2.61e-05
    - 2.61e-05
    - 2.63e-05
    - 2.57e-05
    - 2.53e-05
    - 2.49e-05
    - 2.45e-05
    - 2.32e-05
    - 2.33e-05
    - 2.26e-05
    - 2.18e-05
    - 2.2e-05
    - 2.13e-05
    - 2.15e-05
    - 2.38e-05
    - 2.33e-05
    - 9.28e-05
    - 9.17e-05
    - 9.76e-05
    - 9.7e-05
    - 9.33e-05
    IRN-AZE:
    - 0.00019
    - 0.000248
    - 0.000231
    - 4.31e-05
    - 3.1e-05
    - 2.58e-05
    - 2.37e-05
    - 9.2e-05
    - 8.15e-05
    - 0.0018
    - 0.0017
    - 0.00158
    - 0.00148
    - 0.00127
    - 0.00121
    - 0.00127
    - 0.00137
    - 0.0015
    - 0.00167
    - 0.0016
    - 0.00166
    - 0.00179
    - 0.00201
    - 0.00197
    - 0.00192
    - 0.00195
    - 0.00194
    - 0.00196
    - 0.00235
    - 0.00216
    - 0.00226
    - 0.00214
    - 0.00202
    - 0.00199
    - 0.00196
    IRN-TKM:
    - 0.000189
    - 0.000186
    - 0.000183
    - 0.000179
    - 0.000177
    - 0.000189
    - 0.000202
    - 0.000217
    - 0.000233
    - 0.000228
    - 0.000224
    - 0.00022
    - 0.000215
    - 0.000195
    - 0.000177
    - 0.00016
    - 0.000145
    - 0.000143
    - 0.00014
    - 0.000138
    - 0.000136
    - 0.000134
    - 0.000132
    - 0.00013
    - 0.000128
    - 0.000125
    - 0.000122
    - 0.000119
    - 0.000116
    - 0.000114
    - 0.000113
    - 0.000112
    - 0.000111
    - 0.00011
    - 0.000108
    IRN-AFG:
    - 0.000256
    - 0.000255
    - 0.000254
    - 0.000253
    - 0.000329
    - 0.00033
    - 0.000323
    - 0.000236
    - 0.000231
    - 0.000236
    - 0.000194
    - 0.000153
    - 0.000104
    - 0.000105
    - 0.000107
    - 0.000108
    - 0.00011
    - 0.000108
    - 0.000105
    - 0.000105
    - 0.000105
    - 9.99e-05
    - 9.6e-05
    - 9.23e-05
    - 8.87e-05
    - 8.99e-05
    - 9.12e-05
    - 9.25e-05
    - 9.37e-05
    - 0.000137
    - 0.000198
    - 0.000196
    - 0.000145
    - 0.000142
    - 0.000139
    IRN-TUR:
    - 2.19e-05
    - 2.15e-05
    - 2.11e-05
    - 2.06e-05
    - 2.01e-05
    - 1.84e-05
    - 1.71e-05
    - 1.57e-05
    - 1.46e-05
    - 1.59e-05
    - 1.71e-05
    - 1.86e-05
    - 1.9e-05
    - 1.93e-05
    - 1.99e-05
    - 2.02e-05
    - 2.03e-05
    - 1.97e-05
    - 1.92e-05
    - 1.97e-05
    - 2.05e-05
    - 2.01e-05
    - 1.99e-05
    - 1.96e-05
    - 1.94e-05
    - 2.02e-05
    - 2.1e-05
    - 2.19e-05
    - 2.28e-05
    - 2.42e-05
    - 2.61e-05
    - 2.47e-05
    - 2.33e-05
    - 2.3e-05
    - 2.26e-05
  fall:
    RUS:
    - 0.012
    - 0.0164
    - 0.0172
    - 0.0169
    - 0.0164
    - 0.0161
    - 0.016
    - 0.016
    - 0.0294
    - 0.0294
    - 0.0292
    - 0.0288
    - 0.0128
    - 0.0118
    - 0.011
    - 0.0104
    - 0.00981
    - 0.00941
    - 0.00927
    - 0.00947
    - 0.0131
    - 0.0129
    - 0.0126
    - 0.0123
    - 0.0121
    - 0.0122
    - 0.0121
    - 0.0122
    - 0.0122
    - 0.0113
    - 0.0115
    - 0.00926
    - 0.00993
    - 0.0105
    - 0.00961
    ARM:
    - 0.0413
    - 0.0583
    - 0.0479
    - 0.0356
    - 0.0321
    - 0.0308
    - 0.0337
    - 0.0361
    - 0.0352
    - 0.0319
    - 0.0297
    - 0.0281
    - 0.0187
    - 0.0172
    - 0.0162
    - 0.0153
    - 0.0165
    - 0.0157
    - 0.0155
    - 0.0159
    - 0.0167
    - 0.0169
    - 0.017
    - 0.0171
    - 0.0173
    - 0.0199
    - 0.0237
    - 0.0102
    - 0.0103
    - 0.0122
    - 0.0128
    - 0.0129
    - 0.0156
    - 0.0136
    - 0.0125
    BLR:
    - 0.0206
    - 0.0234
    - 0.0309
    - 0.0276
    - 0.0269
    - 0.0259
    - 0.0246
    - 0.0231
    - 0.0213
    - 0.0205
    - 0.0197
    - 0.0189
    - 0.0115
    - 0.0108
    - 0.0102
    - 0.00968
    - 0.00928
    - 0.00887
    - 0.00889
    - 0.00911
    - 0.0129
    - 0.0134
    - 0.0139
    - 0.0144
    - 0.0149
    - 0.0144
    - 0.0138
    - 0.0133
    - 0.0161
    - 0.0141
    - 0.0123
    - 0.0102
    - 0.0107
    - 0.0105
    - 0.0104
    KAZ:
    - 0.0217
    - 0.0241
    - 0.0233
    - 0.0227
    - 0.0225
    - 0.0224
    - 0.0223
    - 0.0223
    - 0.0222
    - 0.0219
    - 0.0217
    - 0.0214
    - 0.0112
    - 0.0103
    - 0.00956
    - 0.00906
    - 0.00867
    - 0.00834
    - 0.00828
    - 0.00859
    - 0.0121
    - 0.0122
    - 0.0124
    - 0.0126
    - 0.0128
    - 0.0129
    - 0.0129
    - 0.0135
    - 0.0134
    - 0.014
    - 0.0178
    - 0.0147
    - 0.015
    - 0.0146
    - 0.0143
    KGZ:
    - 0.032
    - 0.0352
    - 0.0386
    - 0.0405
    - 0.0397
    - 0.0407
    - 0.0417
    - 0.0593
    - 0.0588
    - 0.0445
    - 0.0455
    - 0.0465
    - 0.0204
    - 0.046
    - 0.0397
    - 0.035
    - 0.034
    - 0.0361
    - 0.0972
    - 0.0885
    - 0.0349
    - 0.0335
    - 0.0319
    - 0.0308
    - 0.0298
    - 0.0286
    - 0.0274
    - 0.0262
    - 0.076
    - 0.0694
    - 0.061
    - 0.0437
    - 0.0457
    - 0.0435
    - 0.0415
    TJK:
    - 0.0977
    - 0.0935
    - 0.0766
    - 0.0722
    - 0.0631
    - 0.0666
    - 0.0645
    - 0.0538
    - 0.0576
    - 0.0586
    - 0.0599
    - 0.0613
    - 0.0243
    - 0.0226
    - 0.0215
    - 0.02
    - 0.0185
    - 0.0185
    - 0.027
    - 0.0281
    - 0.0318
    - 0.0222
    - 0.021
    - 0.0199
    - 0.0188
    - 0.0189
    - 0.019
    - 0.0191
    - 0.0192
    - 0.0287
    - 0.031
    - 0.0194
    - 0.0202
    - 0.0196
    - 0.0189
    UZB:
    - 0.0132
    - 0.0145
    - 0.0159
    - 0.0166
    - 0.0161
    - 0.0165
    - 0.0234
    - 0.0264
    - 0.0259
    - 0.0188
    - 0.019
    - 0.0192
    - 0.00798
    - 0.00903
    - 0.00809
    - 0.00733
    - 0.00685
    - 0.00653
    - 0.00678
    - 0.00702
    - 0.00924
    - 0.00939
    - 0.00955
    - 0.00972
    - 0.0103
    - 0.0107
    - 0.0109
    - 0.0112
    - 0.0116
    - 0.0118
    - 0.0133
    - 0.0116
    - 0.0122
    - 0.012
    - 0.0118
    AZE:
    - 0.057
    - 0.0989
    - 0.0503
    - 0.0381
    - 0.03
    - 0.0272
    - 0.025
    - 0.0234
    - 0.0221
    - 0.0207
    - 0.0205
    - 0.0214
    - 0.0148
    - 0.0128
    - 0.0115
    - 0.0106
    - 0.00982
    - 0.00937
    - 0.00901
    - 0.0094
    - 0.0132
    - 0.013
    - 0.0129
    - 0.0127
    - 0.0126
    - 0.0125
    - 0.0124
    - 0.0123
    - 0.0122
    - 0.012
    - 0.0118
    - 0.0103
    - 0.0109
    - 0.0109
    - 0.0109
    GEO:
    - 0.023
    - 0.0302
    - 0.0439
    - 0.0458
    - 0.0346
    - 0.0338
    - 0.0458
    - 0.0454
    - 0.0331
    - 0.035
    - 0.0362
    - 0.106
    - 0.0574
    - 0.0191
    - 0.0167
    - 0.0151
    - 0.0138
    - 0.0127
    - 0.0124
    - 0.0123
    - 0.0128
    - 0.0124
    - 0.0117
    - 0.0109
    - 0.00987
    - 0.0101
    - 0.0104
    - 0.0106
    - 0.0107
    - 0.0108
    - 0.0108
    - 0.0101
    - 0.0124
    - 0.0124
    - 0.0123
    TKM:
    - 0.0103
    - 0.0115
    - 0.0109
    - 0.0105
    - 0.0104
    - 0.00951
    - 0.00868
    - 0.00788
    - 0.00711
    - 0.00716
    - 0.0072
    - 0.00725
    - 0.00395
    - 0.00406
    - 0.00449
    - 0.0047
    - 0.00484
    - 0.00478
    - 0.005
    - 0.00519
    - 0.00494
    - 0.00513
    - 0.00529
    - 0.00542
    - 0.00554
    - 0.0057
    - 0.00585
    - 0.006
    - 0.00614
    - 0.0062
    - 0.00638
    - 0.00567
    - 0.00652
    - 0.0065
    - 0.00649
    UKR:
    - 0.0148
    - 0.0166
    - 0.0192
    - 0.0205
    - 0.0207
    - 0.0214
    - 0.0218
    - 0.0217
    - 0.0212
    - 0.022
    - 0.023
    - 0.024
    - 0.0101
    - 0.012
    - 0.011
    - 0.0101
    - 0.00897
    - 0.00919
    - 0.00962
    - 0.00993
    - 0.0139
    - 0.0139
    - 0.0345
    - 0.0326
    - 0.0305
    - 0.0286
    - 0.026
    - 0.0236
    - 0.0214
    - 0.0202
    - 0.0221
    - 0.0236
    - 0.0284
    - 0.0282
    - 0.0274
    MDA:
    - 0.0175
    - 0.0196
    - 0.0212
    - 0.0221
    - 0.022
    - 0.0234
    - 0.0237
    - 0.024
    - 0.0245
    - 0.0263
    - 0.0268
    - 0.0273
    - 0.0123
    - 0.0114
    - 0.0108
    - 0.0103
    - 0.00974
    - 0.0108
    - 0.0106
    - 0.0101
    - 0.00899
    - 0.00957
    - 0.0101
    - 0.0105
    - 0.0107
    - 0.0106
    - 0.0103
    - 0.00988
    - 0.00939
    - 0.00829
    - 0.00703
    - 0.00753
    - 0.0112
    - 0.0112
    - 0.0112
    AFG:
    - 0.0227
    - 0.025
    - 0.0269
    - 0.0277
    - 0.027
    - 0.023
    - 0.0216
    - 0.0204
    - 0.0193
    - 0.0599
    - 0.0678
    - 0.0728
    - 0.0396
    - 0.039
    - 0.0387
    - 0.0384
    - 0.0402
    - 0.0405
    - 0.0403
    - 0.04
    - 0.0625
    - 0.061
    - 0.0619
    - 0.0605
    - 0.0587
    - 0.058
    - 0.0576
    - 0.0573
    - 0.0573
    - 0.0519
    - 0.0273
    - 0.0226
    - 0.0182
    - 0.0171
    - 0.0162
    TUR:
    - 0.0123
    - 0.0138
    - 0.0124
    - 0.0118
    - 0.0119
    - 0.0119
    - 0.0118
    - 0.0118
    - 0.0118
    - 0.0116
    - 0.0113
    - 0.0111
    - 0.00633
    - 0.00635
    - 0.00638
    - 0.00639
    - 0.00662
    - 0.00698
    - 0.00726
    - 0.0075
    - 0.0109
    - 0.0108
    - 0.0104
    - 0.00963
    - 0.00863
    - 0.00863
    - 0.0164
    - 0.0164
    - 0.0164
    - 0.0165
    - 0.0167
    - 0.0149
    - 0.015
    - 0.015
    - 0.015
    CHN:
    - 0.00964
    - 0.0109
    - 0.00602
    - 0.00575
    - 0.00555
    - 0.00538
    - 0.00541
    - 0.00566
    - 0.00586
    - 0.00602
    - 0.00614
    - 0.00626
    - 0.00446
    - 0.0042
    - 0.00401
    - 0.00386
    - 0.00374
    - 0.00362
    - 0.00373
    - 0.00381
    - 0.00321
    - 0.00308
    - 0.0031
    - 0.00318
    - 0.00323
    - 0.00326
    - 0.00327
    - 0.00328
    - 0.00327
    - 0.00331
    - 0.00333
    - 0.00297
    - 0.00378
    - 0.00378
    - 0.00378
    IRN:
    - 0.00826
    - 0.00936
    - 0.00938
    - 0.00945
    - 0.00962
    - 0.0105
    - 0.0113
    - 0.0121
    - 0.0129
    - 0.0127
    - 0.0124
    - 0.0122
    - 0.00643
    - 0.00587
    - 0.00542
    - 0.00504
    - 0.00472
    - 0.00494
    - 0.00509
    - 0.0052
    - 0.00842
    - 0.00882
    - 0.00924
    - 0.00966
    - 0.0101
    - 0.0101
    - 0.00998
    - 0.00991
    - 0.00984
    - 0.00956
    - 0.00928
    - 0.00878
    - 0.00818
    - 0.00818
    - 0.0109
    USA:
    - 0.000391
    - 0.000439
    - 0.000374
    - 0.000343
    - 0.000347
    - 0.00035
    - 0.000353
    - 0.000356
    - 0.000359
    - 0.000366
    - 0.000373
    - 0.000379
    - 0.000374
    - 0.000359
    - 0.000343
    - 0.000329
    - 0.000314
    - 0.000316
    - 0.000317
    - 0.000319
    - 0.000283
    - 0.000288
    - 0.000294
    - 0.0003
    - 0.000306
    - 0.000339
    - 0.000375
    - 0.000411
    - 0.000449
    - 0.000433
    - 0.000417
    - 0.000363
    - 0.000406
    - 0.000406
    - 0.000406
    SRB:
    - 0.0188
    - 0.0222
    - 0.0233
    - 0.0244
    - 0.0257
    - 0.0268
    - 0.0276
    - 0.0282
    - 0.0286
    - 0.0266
    - 0.025
    - 0.024
    - 0.0132
    - 0.0122
    - 0.0114
    - 0.0107
    - 0.0107
    - 0.0106
    - 0.0105
    - 0.0104
    - 0.0117
    - 0.0114
    - 0.0111
    - 0.0108
    - 0.0105
    - 0.0194
    - 0.0189
    - 0.0184
    - 0.0179
    - 0.0178
    - 0.0176
    - 0.0156
    - 0.0183
    - 0.0182
    - 0.0182
    GBR:
    - 0.000435
    - 0.000489
    - 0.000425
    - 0.000393
    - 0.000395
    - 0.000397
    - 0.000399
    - 0.000401
    - 0.000402
    - 0.000404
    - 0.000405
    - 0.000407
    - 0.000391
    - 0.000394
    - 0.000396
    - 0.000398
    - 0.0004
    - 0.000402
    - 0.000404
    - 0.000406
    - 0.000436
    - 0.000438
    - 0.00044
    - 0.000442
    - 0.000444
    - 0.000446
    - 0.000449
    - 0.000451
    - 0.000453
    - 0.000455
    - 0.000458
    - 0.000408
    - 0.000428
    - 0.000428
    - 0.000428
    FRA:
    - 0.000379
    - 0.000426
    - 0.000427
    - 0.000428
    - 0.000431
    - 0.000433
    - 0.000436
    - 0.000439
    - 0.000442
    - 0.000445
    - 0.000448
    - 0.000451
    - 0.000303
    - 0.00031
    - 0.000315
    - 0.00032
    - 0.000324
    - 0.000327
    - 0.00033
    - 0.000333
    - 0.000418
    - 0.000421
    - 0.000424
    - 0.000427
    - 0.00043
    - 0.000433
    - 0.000436
    - 0.000439
    - 0.000442
    - 0.000445
    - 0.000448
    - 0.000401
    - 0.000402
    - 0.000402
    - 0.000402
    DEU:
    - 0.00035
    - 0.000394
    - 0.000402
    - 0.000409
    - 0.000412
    - 0.000416
    - 0.000419
    - 0.000423
    - 0.000426
    - 0.00043
    - 0.000433
    - 0.000437
    - 0.000296
    - 0.0003
    - 0.000303
    - 0.000306
    - 0.000308
    - 0.00031
    - 0.000311
    - 0.000313
    - 0.000369
    - 0.000371
    - 0.000372
    - 0.000374
    - 0.000376
    - 0.000377
    - 0.000379
    - 0.00038
    - 0.000382
    - 0.000384
    - 0.000385
    - 0.000344
    - 0.000363
    - 0.000363
    - 0.000363
  rising:
    RUS:
    - 0.0541
    - 0.0692
    - 0.0704
    - 0.0678
    - 0.0657
    - 0.0646
    - 0.0641
    - 0.0638
    - 0.112
    - 0.112
    - 0.111
    - 0.11
    - 0.071
    - 0.0661
    - 0.0623
    - 0.0591
    - 0.0565
    - 0.0544
    - 0.0532
    - 0.0531
    - 0.0629
    - 0.0615
    - 0.0602
    - 0.0591
    - 0.0582
    - 0.0584
    - 0.0578
    - 0.058
    - 0.058
    - 0.0543
    - 0.0557
    - 0.0484
    - 0.0494
    - 0.0519
    - 0.0479
    ARM:
    - 0.06
    - 0.0794
    - 0.0739
    - 0.0589
    - 0.0528
    - 0.05
    - 0.054
    - 0.0571
    - 0.0551
    - 0.0498
    - 0.0462
    - 0.0436
    - 0.0337
    - 0.0311
    - 0.0293
    - 0.0279
    - 0.03
    - 0.0285
    - 0.0277
    - 0.0277
    - 0.0282
    - 0.028
    - 0.0278
    - 0.0277
    - 0.0277
    - 0.031
    - 0.0367
    - 0.0162
    - 0.017
    - 0.0195
    - 0.0199
    - 0.0211
    - 0.0229
    - 0.02
    - 0.0184
    BLR:
    - 0.041
    - 0.044
    - 0.0631
    - 0.059
    - 0.0573
    - 0.0552
    - 0.0525
    - 0.0495
    - 0.046
    - 0.0444
    - 0.0427
    - 0.0409
    - 0.0304
    - 0.0285
    - 0.0271
    - 0.0259
    - 0.0249
    - 0.0239
    - 0.0236
    - 0.0236
    - 0.028
    - 0.0289
    - 0.0298
    - 0.0307
    - 0.0315
    - 0.0305
    - 0.0295
    - 0.0284
    - 0.0345
    - 0.0305
    - 0.0269
    - 0.0237
    - 0.0237
    - 0.0233
    - 0.023
    KAZ:
    - 0.0525
    - 0.0552
    - 0.054
    - 0.053
    - 0.0524
    - 0.0521
    - 0.0518
    - 0.0515
    - 0.0512
    - 0.0506
    - 0.05
    - 0.0496
    - 0.0341
    - 0.0315
    - 0.0298
    - 0.0284
    - 0.0274
    - 0.0265
    - 0.0262
    - 0.0265
    - 0.0313
    - 0.0318
    - 0.0323
    - 0.0328
    - 0.0333
    - 0.0335
    - 0.0338
    - 0.0354
    - 0.0352
    - 0.0366
    - 0.0459
    - 0.0401
    - 0.0396
    - 0.0385
    - 0.0378
    KGZ:
    - 0.0507
    - 0.053
    - 0.0554
    - 0.0565
    - 0.0558
    - 0.057
    - 0.0584
    - 0.0911
    - 0.133
    - 0.126
    - 0.12
    - 0.115
    - 0.071
    - 0.0815
    - 0.0714
    - 0.0637
    - 0.0607
    - 0.0627
    - 0.101
    - 0.0939
    - 0.0424
    - 0.0414
    - 0.0404
    - 0.0399
    - 0.0396
    - 0.0391
    - 0.0384
    - 0.0378
    - 0.0701
    - 0.0679
    - 0.063
    - 0.0503
    - 0.0517
    - 0.0516
    - 0.0514
    TJK:
    - 0.101
    - 0.09
    - 0.0681
    - 0.0612
    - 0.053
    - 0.0544
    - 0.0858
    - 0.0911
    - 0.095
    - 0.0951
    - 0.0956
    - 0.0965
    - 0.0584
    - 0.0548
    - 0.0522
    - 0.0489
    - 0.0455
    - 0.0446
    - 0.0657
    - 0.0619
    - 0.0969
    - 0.0869
    - 0.0779
    - 0.0702
    - 0.0636
    - 0.0609
    - 0.0585
    - 0.0566
    - 0.0549
    - 0.0762
    - 0.0752
    - 0.101
    - 0.0926
    - 0.0838
    - 0.0755
    UZB:
    - 0.035
    - 0.0365
    - 0.0381
    - 0.0388
    - 0.0381
    - 0.0391
    - 0.0609
    - 0.097
    - 0.0919
    - 0.0859
    - 0.081
    - 0.0773
    - 0.0458
    - 0.0494
    - 0.0427
    - 0.0374
    - 0.034
    - 0.0315
    - 0.0308
    - 0.0303
    - 0.0339
    - 0.0337
    - 0.0336
    - 0.0336
    - 0.035
    - 0.0356
    - 0.0359
    - 0.0365
    - 0.0373
    - 0.0378
    - 0.0421
    - 0.0386
    - 0.0388
    - 0.0379
    - 0.0374
    AZE:
    - 0.0976
    - 0.0947
    - 0.0641
    - 0.0527
    - 0.0448
    - 0.0428
    - 0.0414
    - 0.0405
    - 0.0397
    - 0.0385
    - 0.0383
    - 0.0402
    - 0.0313
    - 0.028
    - 0.0259
    - 0.0244
    - 0.0233
    - 0.0227
    - 0.0222
    - 0.0227
    - 0.027
    - 0.0269
    - 0.0268
    - 0.0267
    - 0.0267
    - 0.0266
    - 0.0265
    - 0.0264
    - 0.0264
    - 0.026
    - 0.0257
    - 0.0238
    - 0.0244
    - 0.0244
    - 0.0244
    GEO:
    - 0.0388
    - 0.0476
    - 0.0758
    - 0.112
    - 0.109
    - 0.0984
    - 0.105
    - 0.148
    - 0.134
    - 0.127
    - 0.12
    - 0.165
    - 0.114
    - 0.0409
    - 0.0354
    - 0.0316
    - 0.0285
    - 0.0261
    - 0.0247
    - 0.0238
    - 0.0236
    - 0.0224
    - 0.021
    - 0.0194
    - 0.0176
    - 0.0178
    - 0.0179
    - 0.018
    - 0.0181
    - 0.018
    - 0.0179
    - 0.0176
    - 0.0195
    - 0.0194
    - 0.0192
    TKM:
    - 0.0172
    - 0.0182
    - 0.0178
    - 0.0175
    - 0.0175
    - 0.0163
    - 0.0151
    - 0.014
    - 0.0128
    - 0.013
    - 0.0131
    - 0.0132
    - 0.00935
    - 0.00959
    - 0.0106
    - 0.0111
    - 0.0114
    - 0.0112
    - 0.0114
    - 0.0115
    - 0.0112
    - 0.0115
    - 0.0116
    - 0.0118
    - 0.012
    - 0.0122
    - 0.0125
    - 0.0127
    - 0.013
    - 0.0131
    - 0.0135
    - 0.0126
    - 0.0135
    - 0.0135
    - 0.0135
    UKR:
    - 0.0486
    - 0.0514
    - 0.0564
    - 0.0582
    - 0.0584
    - 0.0599
    - 0.0604
    - 0.06
    - 0.0585
    - 0.0601
    - 0.0618
    - 0.0637
    - 0.0406
    - 0.0474
    - 0.0437
    - 0.0401
    - 0.0363
    - 0.0366
    - 0.0372
    - 0.0375
    - 0.0441
    - 0.0437
    - 0.0578
    - 0.0578
    - 0.057
    - 0.056
    - 0.0534
    - 0.0505
    - 0.0476
    - 0.0464
    - 0.0524
    - 0.0607
    - 0.0711
    - 0.0722
    - 0.0717
    MDA:
    - 0.0248
    - 0.0263
    - 0.0273
    - 0.0279
    - 0.0278
    - 0.0294
    - 0.0296
    - 0.0299
    - 0.0304
    - 0.0324
    - 0.0328
    - 0.0331
    - 0.0213
    - 0.0199
    - 0.0189
    - 0.018
    - 0.0172
    - 0.019
    - 0.0184
    - 0.0171
    - 0.0153
    - 0.0159
    - 0.0163
    - 0.0166
    - 0.0168
    - 0.0164
    - 0.0159
    - 0.0152
    - 0.0145
    - 0.0129
    - 0.0111
    - 0.0122
    - 0.0156
    - 0.0156
    - 0.0156
    AFG:
    - 0.0515
    - 0.0545
    - 0.0572
    - 0.0587
    - 0.0586
    - 0.0306
    - 0.031
    - 0.0313
    - 0.0316
    - 0.0644
    - 0.0771
    - 0.0875
    - 0.0681
    - 0.0711
    - 0.0744
    - 0.0777
    - 0.0829
    - 0.0848
    - 0.0862
    - 0.0874
    - 0.112
    - 0.114
    - 0.119
    - 0.121
    - 0.121
    - 0.122
    - 0.124
    - 0.126
    - 0.129
    - 0.0971
    - 0.0439
    - 0.0407
    - 0.0371
    - 0.0367
    - 0.0364
    TUR:
    - 0.0423
    - 0.045
    - 0.043
    - 0.042
    - 0.0422
    - 0.0423
    - 0.0423
    - 0.0423
    - 0.0422
    - 0.0417
    - 0.0411
    - 0.0403
    - 0.0296
    - 0.0297
    - 0.0299
    - 0.03
    - 0.0305
    - 0.0313
    - 0.0319
    - 0.0323
    - 0.0391
    - 0.0392
    - 0.038
    - 0.0358
    - 0.0328
    - 0.0329
    - 0.0608
    - 0.061
    - 0.0613
    - 0.0618
    - 0.0624
    - 0.0592
    - 0.0592
    - 0.0592
    - 0.0592
    CHN:
    - 0.0841
    - 0.0893
    - 0.0668
    - 0.0644
    - 0.0626
    - 0.0612
    - 0.0609
    - 0.0619
    - 0.0626
    - 0.0632
    - 0.0637
    - 0.0641
    - 0.0527
    - 0.05
    - 0.0481
    - 0.0466
    - 0.0454
    - 0.044
    - 0.0442
    - 0.0442
    - 0.0399
    - 0.0385
    - 0.0382
    - 0.0382
    - 0.0381
    - 0.0379
    - 0.0376
    - 0.0373
    - 0.037
    - 0.0371
    - 0.0372
    - 0.0349
    - 0.0393
    - 0.0393
    - 0.0393
    IRN:
    - 0.0313
    - 0.0336
    - 0.0339
    - 0.0344
    - 0.0351
    - 0.0376
    - 0.0402
    - 0.0428
    - 0.0454
    - 0.0448
    - 0.0442
    - 0.0436
    - 0.0308
    - 0.0286
    - 0.0268
    - 0.0252
    - 0.0239
    - 0.0242
    - 0.0244
    - 0.0246
    - 0.0314
    - 0.0328
    - 0.0343
    - 0.0358
    - 0.0373
    - 0.0373
    - 0.0372
    - 0.0372
    - 0.0371
    - 0.0364
    - 0.0356
    - 0.0353
    - 0.0346
    - 0.0346
    - 0.0455
    USA:
    - 0.00255
    - 0.00272
    - 0.00251
    - 0.0024
    - 0.00242
    - 0.00243
    - 0.00245
    - 0.00246
    - 0.00248
    - 0.00252
    - 0.00256
    - 0.0026
    - 0.00259
    - 0.0025
    - 0.00241
    - 0.00232
    - 0.00223
    - 0.00224
    - 0.00225
    - 0.00226
    - 0.00212
    - 0.00215
    - 0.00218
    - 0.00221
    - 0.00225
    - 0.00246
    - 0.00267
    - 0.0029
    - 0.00312
    - 0.00302
    - 0.00293
    - 0.0027
    - 0.00283
    - 0.00283
    - 0.00283
    SRB:
    - 0.0366
    - 0.0405
    - 0.0426
    - 0.0445
    - 0.0465
    - 0.0482
    - 0.0495
    - 0.0504
    - 0.0509
    - 0.0276
    - 0.0274
    - 0.0276
    - 0.0205
    - 0.0199
    - 0.0193
    - 0.0188
    - 0.0189
    - 0.0189
    - 0.0189
    - 0.0188
    - 0.02
    - 0.0198
    - 0.0195
    - 0.0192
    - 0.0189
    - 0.0346
    - 0.034
    - 0.0333
    - 0.0326
    - 0.0325
    - 0.0324
    - 0.0304
    - 0.033
    - 0.033
    - 0.033
    GBR:
    - 0.00179
    - 0.00191
    - 0.00178
    - 0.00171
    - 0.00171
    - 0.00171
    - 0.00171
    - 0.00172
    - 0.00172
    - 0.00172
    - 0.00173
    - 0.00173
    - 0.0017
    - 0.0017
    - 0.00171
    - 0.00172
    - 0.00172
    - 0.00173
    - 0.00174
    - 0.00174
    - 0.00181
    - 0.00182
    - 0.00183
    - 0.00184
    - 0.00186
    - 0.00187
    - 0.00188
    - 0.00189
    - 0.0019
    - 0.00191
    - 0.00192
    - 0.00181
    - 0.00186
    - 0.00186
    - 0.00186
    FRA:
    - 0.0016
    - 0.0017
    - 0.00171
    - 0.00172
    - 0.00173
    - 0.00175
    - 0.00176
    - 0.00177
    - 0.00179
    - 0.0018
    - 0.00181
    - 0.00183
    - 0.00149
    - 0.0015
    - 0.0015
    - 0.00151
    - 0.00152
    - 0.00152
    - 0.00153
    - 0.00153
    - 0.00173
    - 0.00174
    - 0.00175
    - 0.00177
    - 0.00178
    - 0.00179
    - 0.00181
    - 0.00182
    - 0.00184
    - 0.00185
    - 0.00186
    - 0.00176
    - 0.00176
    - 0.00176
    - 0.00176
    DEU:
    - 0.00164
    - 0.00174
    - 0.00177
    - 0.00179
    - 0.00181
    - 0.00182
    - 0.00184
    - 0.00185
    - 0.00187
    - 0.00188
    - 0.0019
    - 0.00191
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.00156
    - 0.0017
    - 0.0017
    - 0.00171
    - 0.00172
    - 0.00172
    - 0.00173
    - 0.00174
    - 0.00175
    - 0.00175
    - 0.00176
    - 0.00177
    - 0.00167
    - 0.00171
    - 0.00171
    - 0.00171
  coup:
    RUS:
    - 0.0127
    - 0.0171
    - 0.0178
    - 0.0173
    - 0.0168
    - 0.0165
    - 0.0163
    - 0.0162
    - 0.0252
    - 0.0251
    - 0.0248
    - 0.0244
    - 0.012
    - 0.0111
    - 0.0105
    - 0.00986
    - 0.00938
    - 0.00903
    - 0.00889
    - 0.00904
    - 0.012
    - 0.0118
    - 0.0115
    - 0.0113
    - 0.0111
    - 0.0111
    - 0.011
    - 0.0111
    - 0.0111
    - 0.0102
    - 0.0103
    - 0.00844
    - 0.00887
    - 0.00933
    - 0.00858
    ARM:
    - 0.034
    - 0.0476
    - 0.0405
    - 0.0307
    - 0.0276
    - 0.0265
    - 0.0289
    - 0.031
    - 0.0302
    - 0.0273
    - 0.0254
    - 0.024
    - 0.0167
    - 0.0155
    - 0.0146
    - 0.014
    - 0.0151
    - 0.0144
    - 0.0142
    - 0.0145
    - 0.0152
    - 0.0153
    - 0.0154
    - 0.0155
    - 0.0156
    - 0.0181
    - 0.0216
    - 0.0108
    - 0.0107
    - 0.0129
    - 0.0136
    - 0.014
    - 0.0164
    - 0.0143
    - 0.0132
    BLR:
    - 0.0163
    - 0.0182
    - 0.0267
    - 0.0241
    - 0.0235
    - 0.0226
    - 0.0214
    - 0.02
    - 0.0183
    - 0.0176
    - 0.0168
    - 0.0161
    - 0.0104
    - 0.00977
    - 0.00929
    - 0.0089
    - 0.00858
    - 0.00823
    - 0.00823
    - 0.0084
    - 0.0114
    - 0.0118
    - 0.0123
    - 0.0128
    - 0.0132
    - 0.0127
    - 0.0122
    - 0.0117
    - 0.0141
    - 0.0123
    - 0.0107
    - 0.00895
    - 0.00923
    - 0.00906
    - 0.00896
    KAZ:
    - 0.0186
    - 0.0204
    - 0.0197
    - 0.0193
    - 0.019
    - 0.0189
    - 0.0189
    - 0.0188
    - 0.0187
    - 0.0185
    - 0.0182
    - 0.018
    - 0.0102
    - 0.00942
    - 0.00888
    - 0.00847
    - 0.00814
    - 0.00787
    - 0.0078
    - 0.00805
    - 0.0108
    - 0.0109
    - 0.0111
    - 0.0113
    - 0.0114
    - 0.0115
    - 0.0115
    - 0.0121
    - 0.012
    - 0.0125
    - 0.0159
    - 0.0133
    - 0.0135
    - 0.0131
    - 0.0129
    KGZ:
    - 0.0266
    - 0.0288
    - 0.031
    - 0.0321
    - 0.0313
    - 0.0319
    - 0.0326
    - 0.0407
    - 0.0402
    - 0.0345
    - 0.0351
    - 0.0358
    - 0.0174
    - 0.0214
    - 0.0197
    - 0.0183
    - 0.0187
    - 0.0208
    - 0.031
    - 0.0302
    - 0.0144
    - 0.0146
    - 0.0147
    - 0.015
    - 0.0152
    - 0.0152
    - 0.0152
    - 0.0151
    - 0.0307
    - 0.0299
    - 0.0278
    - 0.0213
    - 0.023
    - 0.0231
    - 0.0231
    TJK:
    - 0.0385
    - 0.0383
    - 0.0319
    - 0.031
    - 0.0279
    - 0.0309
    - 0.031
    - 0.0305
    - 0.0337
    - 0.0352
    - 0.0368
    - 0.0384
    - 0.0174
    - 0.0166
    - 0.0161
    - 0.0153
    - 0.0144
    - 0.0145
    - 0.0186
    - 0.0194
    - 0.0217
    - 0.0173
    - 0.0164
    - 0.0155
    - 0.0147
    - 0.0148
    - 0.0149
    - 0.015
    - 0.0151
    - 0.0198
    - 0.0214
    - 0.0156
    - 0.0161
    - 0.0156
    - 0.0151
    UZB:
    - 0.00992
    - 0.0107
    - 0.0115
    - 0.0118
    - 0.0115
    - 0.0117
    - 0.0144
    - 0.0162
    - 0.0159
    - 0.0132
    - 0.0132
    - 0.0134
    - 0.00622
    - 0.0071
    - 0.00641
    - 0.00584
    - 0.00549
    - 0.00525
    - 0.00542
    - 0.00558
    - 0.00708
    - 0.00719
    - 0.00731
    - 0.00743
    - 0.00786
    - 0.00813
    - 0.00833
    - 0.00858
    - 0.00885
    - 0.00906
    - 0.0102
    - 0.00904
    - 0.00937
    - 0.0092
    - 0.00911
    AZE:
    - 0.044
    - 0.0422
    - 0.0238
    - 0.0193
    - 0.016
    - 0.0153
    - 0.0149
    - 0.0145
    - 0.0143
    - 0.0138
    - 0.014
    - 0.0149
    - 0.011
    - 0.00979
    - 0.00903
    - 0.0085
    - 0.0081
    - 0.00786
    - 0.00768
    - 0.00804
    - 0.0109
    - 0.0108
    - 0.0108
    - 0.0107
    - 0.0106
    - 0.0106
    - 0.0105
    - 0.0105
    - 0.0104
    - 0.0102
    - 0.00999
    - 0.00885
    - 0.00932
    - 0.00932
    - 0.00932
    GEO:
    - 0.0192
    - 0.0249
    - 0.0319
    - 0.0335
    - 0.0289
    - 0.0283
    - 0.0336
    - 0.0333
    - 0.0276
    - 0.0294
    - 0.0304
    - 0.0403
    - 0.0242
    - 0.0124
    - 0.0115
    - 0.0109
    - 0.0104
    - 0.0101
    - 0.0102
    - 0.0104
    - 0.011
    - 0.0109
    - 0.0105
    - 0.00991
    - 0.00915
    - 0.00953
    - 0.00989
    - 0.0103
    - 0.0106
    - 0.0107
    - 0.0108
    - 0.0105
    - 0.0126
    - 0.0126
    - 0.0126
    TKM:
    - 0.00777
    - 0.00852
    - 0.00807
    - 0.0078
    - 0.00774
    - 0.00705
    - 0.00639
    - 0.00577
    - 0.00517
    - 0.0052
    - 0.00523
    - 0.00525
    - 0.0031
    - 0.00324
    - 0.00363
    - 0.00384
    - 0.00399
    - 0.00394
    - 0.00409
    - 0.00422
    - 0.00404
    - 0.00418
    - 0.00429
    - 0.00439
    - 0.00447
    - 0.00459
    - 0.00471
    - 0.00482
    - 0.00493
    - 0.00497
    - 0.00511
    - 0.00461
    - 0.0052
    - 0.00519
    - 0.00518
    UKR:
    - 0.0152
    - 0.0168
    - 0.0191
    - 0.0202
    - 0.0203
    - 0.021
    - 0.0213
    - 0.0211
    - 0.0204
    - 0.0211
    - 0.0219
    - 0.0228
    - 0.0108
    - 0.0129
    - 0.0119
    - 0.0109
    - 0.00977
    - 0.0101
    - 0.0105
    - 0.0108
    - 0.0145
    - 0.0144
    - 0.0192
    - 0.0193
    - 0.019
    - 0.0188
    - 0.018
    - 0.017
    - 0.016
    - 0.0157
    - 0.0176
    - 0.0197
    - 0.0241
    - 0.0244
    - 0.0243
    MDA:
    - 0.0176
    - 0.0194
    - 0.0207
    - 0.0214
    - 0.0212
    - 0.0225
    - 0.0227
    - 0.023
    - 0.0234
    - 0.0251
    - 0.0255
    - 0.0258
    - 0.0129
    - 0.0122
    - 0.0116
    - 0.011
    - 0.0106
    - 0.0118
    - 0.0115
    - 0.0108
    - 0.00962
    - 0.0103
    - 0.0108
    - 0.0113
    - 0.0115
    - 0.0114
    - 0.011
    - 0.0106
    - 0.01
    - 0.00876
    - 0.00736
    - 0.00811
    - 0.0117
    - 0.0117
    - 0.0117
    AFG:
    - 0.014
    - 0.0152
    - 0.0161
    - 0.0164
    - 0.016
    - 0.0088
    - 0.00871
    - 0.00863
    - 0.00855
    - 0.0197
    - 0.0243
    - 0.0283
    - 0.0178
    - 0.0189
    - 0.02
    - 0.0211
    - 0.0231
    - 0.0241
    - 0.0248
    - 0.0254
    - 0.0386
    - 0.0387
    - 0.0402
    - 0.0401
    - 0.0396
    - 0.0397
    - 0.04
    - 0.0403
    - 0.0407
    - 0.0279
    - 0.01
    - 0.00888
    - 0.00767
    - 0.00758
    - 0.00753
    TUR:
    - 0.0129
    - 0.0143
    - 0.0131
    - 0.0125
    - 0.0125
    - 0.0125
    - 0.0125
    - 0.0124
    - 0.0124
    - 0.0121
    - 0.0119
    - 0.0116
    - 0.00709
    - 0.00718
    - 0.00726
    - 0.00731
    - 0.00757
    - 0.00795
    - 0.00824
    - 0.00848
    - 0.0117
    - 0.0116
    - 0.0112
    - 0.0103
    - 0.00912
    - 0.00911
    - 0.0147
    - 0.0146
    - 0.0146
    - 0.0147
    - 0.0148
    - 0.0135
    - 0.0135
    - 0.0135
    - 0.0135
    CHN:
    - 0.00693
    - 0.00767
    - 0.0046
    - 0.00443
    - 0.00429
    - 0.00418
    - 0.0042
    - 0.00437
    - 0.00451
    - 0.00461
    - 0.00469
    - 0.00477
    - 0.00356
    - 0.00338
    - 0.00325
    - 0.00314
    - 0.00306
    - 0.00297
    - 0.00304
    - 0.00309
    - 0.00265
    - 0.00255
    - 0.00257
    - 0.00262
    - 0.00265
    - 0.00266
    - 0.00266
    - 0.00266
    - 0.00265
    - 0.00267
    - 0.00269
    - 0.00244
    - 0.003
    - 0.003
    - 0.003
    IRN:
    - 0.00642
    - 0.00717
    - 0.00719
    - 0.00726
    - 0.00739
    - 0.00802
    - 0.00867
    - 0.00933
    - 0.01
    - 0.00979
    - 0.00957
    - 0.00935
    - 0.00537
    - 0.00493
    - 0.00457
    - 0.00425
    - 0.00399
    - 0.00414
    - 0.00424
    - 0.00432
    - 0.00654
    - 0.00685
    - 0.00717
    - 0.0075
    - 0.00784
    - 0.00777
    - 0.0077
    - 0.00762
    - 0.00755
    - 0.0073
    - 0.00705
    - 0.00678
    - 0.00642
    - 0.00642
    - 0.00854
    USA:
    - 0.000429
    - 0.000475
    - 0.000413
    - 0.000384
    - 0.000387
    - 0.000391
    - 0.000394
    - 0.000396
    - 0.000399
    - 0.000407
    - 0.000414
    - 0.000422
    - 0.000417
    - 0.000399
    - 0.000381
    - 0.000363
    - 0.000345
    - 0.000347
    - 0.000348
    - 0.00035
    - 0.000315
    - 0.000322
    - 0.000328
    - 0.000335
    - 0.000341
    - 0.00038
    - 0.000422
    - 0.000465
    - 0.00051
    - 0.00049
    - 0.000471
    - 0.000416
    - 0.000456
    - 0.000456
    - 0.000456
    SRB:
    - 0.0163
    - 0.019
    - 0.02
    - 0.0211
    - 0.0223
    - 0.0233
    - 0.024
    - 0.0246
    - 0.0248
    - 0.0156
    - 0.0154
    - 0.0156
    - 0.0096
    - 0.00933
    - 0.0091
    - 0.0089
    - 0.00915
    - 0.00934
    - 0.00946
    - 0.00954
    - 0.0108
    - 0.0107
    - 0.0106
    - 0.0105
    - 0.0103
    - 0.0163
    - 0.016
    - 0.0157
    - 0.0154
    - 0.0154
    - 0.0154
    - 0.0139
    - 0.016
    - 0.016
    - 0.016
    GBR:
    - 0.000475
    - 0.000526
    - 0.000466
    - 0.000435
    - 0.000437
    - 0.000439
    - 0.00044
    - 0.000442
    - 0.000444
    - 0.000446
    - 0.000447
    - 0.000449
    - 0.000434
    - 0.000436
    - 0.000438
    - 0.00044
    - 0.000442
    - 0.000444
    - 0.000446
    - 0.000448
    - 0.000476
    - 0.000478
    - 0.00048
    - 0.000482
    - 0.000484
    - 0.000486
    - 0.000488
    - 0.00049
    - 0.000492
    - 0.000495
    - 0.000497
    - 0.00045
    - 0.000469
    - 0.000469
    - 0.000469
    FRA:
    - 0.000414
    - 0.000459
    - 0.000459
    - 0.00046
    - 0.000463
    - 0.000465
    - 0.000468
    - 0.00047
    - 0.000473
    - 0.000476
    - 0.000478
    - 0.000481
    - 0.000341
    - 0.000348
    - 0.000353
    - 0.000358
    - 0.000361
    - 0.000365
    - 0.000368
    - 0.00037
    - 0.000451
    - 0.000454
    - 0.000457
    - 0.000459
    - 0.000462
    - 0.000465
    - 0.000468
    - 0.00047
    - 0.000473
    - 0.000476
    - 0.000479
    - 0.000435
    - 0.000435
    - 0.000435
    - 0.000435
    DEU:
    - 0.000383
    - 0.000424
    - 0.000432
    - 0.000438
    - 0.000441
    - 0.000445
    - 0.000448
    - 0.000451
    - 0.000454
    - 0.000457
    - 0.000461
    - 0.000464
    - 0.000331
    - 0.000335
    - 0.000338
    - 0.000341
    - 0.000343
    - 0.000345
    - 0.000346
    - 0.000348
    - 0.000401
    - 0.000403
    - 0.000404
    - 0.000406
    - 0.000407
    - 0.000409
    - 0.00041
    - 0.000412
    - 0.000413
    - 0.000415
    - 0.000416
    - 0.000377
    - 0.000396
    - 0.000396
    - 0.000396
  parameters:
    attack_dispute: 2.9
    attack_tension: 3
    deterrence_usual_belief: 0.2
    deterrence_weight: 1.2
    estrangement_force: 4
    estrangement_war: 3
    feud_cap: 0.6
    full_turn: 0.3
    habituation_rate: 0.067
    hold_legitimacy: 6
    hold_stability: 2
    stakes_power_share: 0.1
    usual_drift: 0.05
    war_dispute: 0.5
  event_inputs:
    nakhchivan_1992:
      force: 0.24088
      gravity: 0.812
      power_share: 0.64
    karabakh_1992_94:
      force: 0.413244
      gravity: 0.812
      power_share: 0.64
      heat: 1
    nabiyev_1992:
      lost_stability: 0.019
    abkhazia_1994:
      lost_stability: 0.032
    gali_1998:
      lost_stability: 0.008
    batken_1999:
      lost_stability: -0.003
    rose_2003:
      lost_stability: 0.001
    tulip_2005:
      lost_stability: -0.004
    georgia_war_2008:
      force: 0.198224
      turn: 0.188
      resentment: 0.537
      gravity: 0.812
      power_share: 0.983
    kyrgyz_april_2010:
      lost_stability: 0.002
    rasht_2010:
      lost_stability: -0.003
    maidan_2014:
      lost_stability: 0.001
    crimea_2014:
      force: 0.109788
      turn: 0.437
      resentment: 0.66
      turn_if_slower: 0.023
      turn_if_faster: -0.023
    donbas_2014:
      force: 0.925551
      turn: 0.703
      resentment: 0.717
      gravity: 0.764
      power_share: 0.879
      heat: 1
      turn_if_slower: 0.023
      turn_if_faster: -0.023
    velvet_2018:
      lost_stability: -0.005
    karabakh_2020:
      force: 0.086823
      gravity: 0.812
      power_share: 0.582
      heat: 0.021
    japarov_2020:
      lost_stability: -0.006
    kyrgyz_tajik_2021:
      force: 0.028395
      gravity: 0.618
      power_share: 0.426
    kazakhstan_2022:
      lost_stability: 0.001
    ukraine_2022:
      force: 0.919765
      turn: 0.47
      resentment: 0.715
      gravity: 0.764
      power_share: 0.805
      heat: 1.33
      turn_if_slower: 0.24
      turn_if_faster: -0.215
    armenia_sept_2022:
      force: 0.363416
      gravity: 0.812
      power_share: 0.602
      heat: 0.773
      allies_share: 0.79
      belief: 0.027
    kyrgyz_tajik_sept_2022:
      force: 0.242271
      gravity: 0.618
      power_share: 0.397
      heat: 0.871
    karabakh_2023:
      force: 0.403741
      gravity: 0.812
      power_share: 0.601
      heat: 2.302
  pair_inputs:
    RUS-KAZ:
      turn:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.053
      - -0.047
      - -0.049
      - -0.037
      - -0.033
      resentment:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.715
      - 0.776
      - 0.78
      - 0.769
      - 0.762
      turn_if_slower:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.125
      - -0.125
      - -0.125
      - -0.124
      - -0.124
      turn_if_faster:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.056
      - 0.053
      - 0.049
      - 0.046
      - 0.042
    RUS-AZE:
      turn:
      - 0.075
      - 0
      - 0
      - 0
      - 0
      - 0.097
      - 0.067
      - 0.047
      - 0.028
      - 0.004
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.003
      - 0.017
      - 0.032
      - 0.056
      - 0.108
      - 0.117
      - 0.127
      - 0.13
      - 0.128
      - 0.122
      - 0.116
      - 0.108
      - 0.102
      - -0.022
      - -0.02
      - -0.018
      - 0.006
      resentment:
      - 0.015
      - 0
      - 0
      - 0
      - 0
      - 0.09
      - 0.116
      - 0.145
      - 0.189
      - 0.261
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.617
      - 0.629
      - 0.619
      - 0.667
      - 0.717
      - 0.703
      - 0.694
      - 0.685
      - 0.679
      - 0.675
      - 0.672
      - 0.694
      - 0.715
      - 0.776
      - 0.78
      - 0.769
      - 0.762
      turn_if_slower:
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.003
      - 0.001
      - 0.004
      - 0.006
      - 0.006
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.007
      - -0.007
      - -0.005
      - -0.004
      - -0.001
      - 0.004
      - 0.01
      - 0.015
      - 0.021
      - 0.027
      - 0.032
      - 0.037
      - 0.041
      - 0.039
      - 0.037
      - 0.035
      - 0.035
      turn_if_faster:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.004
      - -0.002
      - -0.006
      - -0.008
      - -0.008
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.01
      - 0.008
      - 0.005
      - 0.002
      - -0.002
      - -0.009
      - -0.016
      - -0.022
      - -0.028
      - -0.033
      - -0.036
      - -0.039
      - -0.041
      - -0.034
      - -0.028
      - -0.023
      - -0.02
    RUS-GEO:
      turn:
      - 0
      - 0.002
      - 0
      - 0
      - 0.012
      - 0.026
      - 0.065
      - 0.063
      - 0.082
      - 0.101
      - 0.117
      - 0.255
      - 0.229
      - 0.202
      - 0.211
      - 0.205
      - 0.345
      - 0.304
      - 0.267
      - 0.247
      - 0.232
      - 0.216
      - 0.201
      - 0.184
      - 0.166
      - 0.152
      - 0.141
      - 0.132
      - 0.124
      - 0.117
      - 0.15
      - 0.128
      - 0.112
      - 0.099
      - 0.088
      resentment:
      - 0
      - 0.018
      - 0
      - 0
      - 0.066
      - 0.09
      - 0.129
      - 0.145
      - 0.218
      - 0.291
      - 0.263
      - 0.39
      - 0.418
      - 0.461
      - 0.485
      - 0.51
      - 0.607
      - 0.61
      - 0.617
      - 0.629
      - 0.674
      - 0.67
      - 0.73
      - 0.712
      - 0.7
      - 0.689
      - 0.682
      - 0.677
      - 0.673
      - 0.694
      - 0.778
      - 0.776
      - 0.78
      - 0.769
      - 0.762
      gravity:
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      power_share:
      - 0.996
      - 0.996
      - 0.996
      - 0.994
      - 0.993
      - 0.993
      - 0.992
      - 0.992
      - 0.988
      - 0.988
      - 0.987
      - 0.985
      - 0.984
      - 0.982
      - 0.98
      - 0.98
      - 0.983
      - 0.983
      - 0.982
      - 0.983
      - 0.984
      - 0.985
      - 0.985
      - 0.986
      - 0.986
      - 0.987
      - 0.988
      - 0.989
      - 0.989
      - 0.989
      - 0.976
      - 0.965
      - 0.963
      - 0.962
      - 0.962
      turn_if_slower:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.003
      - 0.004
      - 0.006
      - 0.01
      - 0.014
      - 0.019
      - 0.031
      - 0.04
      - 0.049
      - 0.058
      - 0.066
      - 0.075
      - 0.082
      - 0.088
      - 0.093
      - 0.098
      - 0.097
      - 0.103
      - 0.107
      - 0.111
      - 0.115
      - 0.118
      - 0.122
      - 0.125
      - 0.128
      - 0.133
      - 0.136
      - 0.139
      - 0.141
      turn_if_faster:
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.002
      - -0.004
      - -0.006
      - -0.008
      - -0.012
      - -0.017
      - -0.022
      - -0.036
      - -0.045
      - -0.054
      - -0.061
      - -0.066
      - -0.071
      - -0.074
      - -0.074
      - -0.075
      - -0.074
      - -0.069
      - -0.069
      - -0.068
      - -0.067
      - -0.067
      - -0.066
      - -0.066
      - -0.065
      - -0.065
      - -0.066
      - -0.066
      - -0.065
      - -0.063
    RUS-UKR:
      turn:
      - 0
      - 0
      - 0.001
      - 0.002
      - 0.003
      - 0.003
      - 0.004
      - 0.005
      - 0.002
      - 0
      - 0
      - 0
      - 0
      - 0.154
      - 0.11
      - 0.063
      - 0.042
      - 0.061
      - 0.058
      - 0
      - 0.076
      - 0.147
      - 0.742
      - 0.672
      - 0.681
      - 0.643
      - 0.607
      - 0.574
      - 0.541
      - 0.504
      - 0.491
      - 0.457
      - 0.433
      - 0.402
      - 0.373
      resentment:
      - 0
      - 0.018
      - 0.029
      - 0.045
      - 0.076
      - 0.09
      - 0.116
      - 0.145
      - 0.189
      - 0
      - 0
      - 0
      - 0
      - 0.45
      - 0.476
      - 0.5
      - 0.526
      - 0.61
      - 0.617
      - 0.629
      - 0.669
      - 0.667
      - 0.73
      - 0.712
      - 0.7
      - 0.689
      - 0.682
      - 0.677
      - 0.673
      - 0.694
      - 0.778
      - 0.776
      - 0.774
      - 0.769
      - 0.762
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.882
      - 0.873
      - 0.855
      - 0.843
      - 0.845
      - 0.836
      - 0.827
      - 0.818
      - 0.958
      - 0.949
      - 0.95
      - 0.951
      - 0.951
      heat:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 1
      - 0.871
      - 0.758
      - 0.66
      - 0.574
      - 0.5
      - 0.435
      - 0.379
      - 1.33
      - 1.158
      - 1.008
      - 0.877
      - 0.764
      turn_if_slower:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
      - 0
      - 0
      - 0
      - 0
      - -0.003
      - 0.003
      - 0.007
      - 0.009
      - 0.011
      - 0.014
      - 0.012
      - 0.013
      - 0.016
      - 0.023
      - 0.057
      - 0.09
      - 0.121
      - 0.149
      - 0.175
      - 0.199
      - 0.221
      - 0.24
      - 0.258
      - 0.275
      - 0.29
      - 0.303
      turn_if_faster:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.001
      - -0.001
      - -0.001
      - 0
      - 0
      - 0
      - 0
      - 0.004
      - -0.005
      - -0.01
      - -0.012
      - -0.013
      - -0.015
      - -0.011
      - -0.011
      - -0.015
      - -0.023
      - -0.07
      - -0.109
      - -0.141
      - -0.166
      - -0.185
      - -0.195
      - -0.207
      - -0.215
      - -0.216
      - -0.221
      - -0.218
      - -0.213
    RUS-MDA:
      turn:
      - 0
      - 0.001
      - 0.003
      - 0.006
      - 0.01
      - 0.014
      - 0.018
      - 0.022
      - 0.03
      - 0.046
      - 0.022
      - 0.034
      - 0.037
      - 0.033
      - 0.05
      - 0.033
      - 0.022
      - 0.087
      - 0.066
      - 0.052
      - 0.05
      - 0.053
      - 0.094
      - 0.087
      - 0.088
      - 0.062
      - 0.08
      - 0.096
      - 0.232
      - 0.201
      - 0.206
      - 0.165
      - 0.135
      - 0.113
      - 0.097
      resentment:
      - 0
      - 0.018
      - 0.029
      - 0.045
      - 0.066
      - 0.09
      - 0.116
      - 0.145
      - 0.189
      - 0.261
      - 0.222
      - 0.306
      - 0.418
      - 0.45
      - 0.476
      - 0.5
      - 0.526
      - 0.61
      - 0.617
      - 0.629
      - 0.619
      - 0.667
      - 0.73
      - 0.703
      - 0.694
      - 0.685
      - 0.679
      - 0.675
      - 0.672
      - 0.694
      - 0.778
      - 0.776
      - 0.78
      - 0.769
      - 0.762
      gravity:
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      power_share:
      - 0.998
      - 0.998
      - 0.998
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.996
      - 0.995
      - 0.994
      - 0.994
      - 0.994
      turn_if_slower:
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
      - 0.002
      - 0.003
      - 0.004
      - 0.006
      - 0.006
      - 0.007
      - 0.009
      - 0.011
      - 0.012
      - 0.014
      - 0.015
      - 0.015
      - 0.019
      - 0.022
      - 0.024
      - 0.025
      - 0.027
      - 0.031
      - 0.034
      - 0.036
      - 0.038
      - 0.041
      - 0.044
      - 0.054
      - 0.062
      - 0.07
      - 0.076
      - 0.08
      - 0.084
      turn_if_faster:
      - 0
      - 0
      - 0
      - 0
      - -0.001
      - -0.002
      - -0.002
      - -0.004
      - -0.005
      - -0.007
      - -0.007
      - -0.008
      - -0.009
      - -0.01
      - -0.011
      - -0.012
      - -0.013
      - -0.012
      - -0.016
      - -0.018
      - -0.019
      - -0.023
      - -0.021
      - -0.024
      - -0.027
      - -0.038
      - -0.026
      - -0.028
      - -0.031
      - -0.042
      - -0.049
      - -0.055
      - -0.058
      - -0.059
      - -0.058
    ARM-AZE:
      gravity:
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      power_share:
      - 0.36
      - 0.395
      - 0.413
      - 0.384
      - 0.384
      - 0.391
      - 0.4
      - 0.408
      - 0.427
      - 0.439
      - 0.444
      - 0.444
      - 0.44
      - 0.457
      - 0.469
      - 0.476
      - 0.483
      - 0.495
      - 0.505
      - 0.51
      - 0.504
      - 0.488
      - 0.47
      - 0.454
      - 0.438
      - 0.428
      - 0.423
      - 0.421
      - 0.387
      - 0.388
      - 0.423
      - 0.397
      - 0.394
      - 0.387
      - 0.386
    ARM-TUR:
      gravity:
      - 0
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      power_share:
      - 0
      - 0.01
      - 0.029
      - 0.036
      - 0.042
      - 0.048
      - 0.054
      - 0.06
      - 0.066
      - 0.074
      - 0.081
      - 0.083
      - 0.091
      - 0.099
      - 0.1
      - 0.104
      - 0.11
      - 0.118
      - 0.124
      - 0.135
      - 0.136
      - 0.141
      - 0.146
      - 0.152
      - 0.156
      - 0.161
      - 0.164
      - 0.166
      - 0.171
      - 0.135
      - 0.142
      - 0.095
      - 0.099
      - 0.1
      - 0.101
    BLR-UKR:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.639
      - 0.662
      - 0.67
      - 0.672
      - 0.675
    KAZ-CHN:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.01
      - 0.012
      - 0.013
      - 0.014
      - 0.015
      - 0.016
      - 0.017
      - 0.019
    KGZ-TJK:
      gravity:
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      power_share:
      - 0.923
      - 0.93
      - 0.934
      - 0.928
      - 0.923
      - 0.919
      - 0.81
      - 0.76
      - 0.745
      - 0.73
      - 0.715
      - 0.7
      - 0.684
      - 0.663
      - 0.647
      - 0.631
      - 0.616
      - 0.6
      - 0.593
      - 0.596
      - 0.594
      - 0.59
      - 0.587
      - 0.584
      - 0.582
      - 0.58
      - 0.579
      - 0.578
      - 0.574
      - 0.574
      - 0.603
      - 0.602
      - 0.598
      - 0.594
    KGZ-UZB:
      gravity:
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      power_share:
      - 0.255
      - 0.256
      - 0.248
      - 0.238
      - 0.231
      - 0.225
      - 0.221
      - 0.214
      - 0.208
      - 0.206
      - 0.202
      - 0.201
      - 0.218
      - 0.224
      - 0.228
      - 0.226
      - 0.224
      - 0.221
      - 0.219
      - 0.224
      - 0.229
      - 0.235
      - 0.241
      - 0.25
      - 0.257
      - 0.248
      - 0.228
      - 0.208
      - 0.192
      - 0.185
      - 0.186
      - 0.184
    KGZ-CHN:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.004
      - 0.004
      - 0.004
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.005
      - 0.006
      - 0.006
      - 0.006
      - 0.006
      - 0.006
    TJK-KGZ:
      gravity:
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      power_share:
      - 0.077
      - 0.076
      - 0.075
      - 0.077
      - 0.082
      - 0.186
      - 0.201
      - 0.254
      - 0.27
      - 0.279
      - 0.291
      - 0.306
      - 0.321
      - 0.344
      - 0.36
      - 0.374
      - 0.389
      - 0.405
      - 0.405
      - 0.408
      - 0.41
      - 0.413
      - 0.416
      - 0.418
      - 0.42
      - 0.422
      - 0.425
      - 0.426
      - 0.426
      - 0.404
      - 0.399
      - 0.4
      - 0.404
      - 0.408
      heat:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 1
      - 1.871
      - 1.628
      - 1.418
      - 1.234
    TJK-UZB:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.067
      - 0.081
      - 0.086
      - 0.09
      - 0.095
      - 0.1
      - 0.118
      - 0.135
      - 0.142
      - 0.148
      - 0.155
      - 0.162
      - 0.161
      - 0.164
      - 0.169
      - 0.176
      - 0.183
      - 0.192
      - 0.2
      - 0.194
      - 0.179
    TJK-AFG:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0.106
      - 0.201
      - 0.198
      - 0.181
      - 0.17
      - 0.13
      - 0.134
      - 0.116
      - 0.104
      - 0.107
      - 0.108
      - 0.106
      - 0.103
      - 0.101
      - 0.095
      - 0.097
      - 0.096
      - 0.1
      - 0.104
      - 0.11
      - 0.116
      - 0.118
      - 0.12
      - 0.119
      - 0.119
      - 0.149
      - 0.154
      - 0.154
      - 0.149
      - 0.142
      - 0.137
    TJK-CHN:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
      - 0.001
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.003
      - 0.003
      - 0.004
      - 0.004
      - 0.004
      - 0.004
      - 0.004
    UZB-KGZ:
      gravity:
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      - 0.73
      power_share:
      - 0.745
      - 0.755
      - 0.77
      - 0.777
      - 0.785
      - 0.791
      - 0.796
      - 0.803
      - 0.795
      - 0.799
      - 0.8
      - 0.805
      - 0.806
      - 0.78
      - 0.785
      - 0.8
      - 0.821
      - 0.83
      - 0.836
      - 0.833
      - 0.829
      - 0.802
      - 0.77
      - 0.75
      - 0.755
      - 0.775
      - 0.794
      - 0.811
      - 0.818
      - 0.818
      - 0.815
      - 0.816
      allies_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.926
      - 0.922
      - 0.92
      - 0.923
      - 0.925
      - 0.934
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.936
      - 0.939
      - 0.941
      - 0.94
      - 0.935
      - 0.936
      - 0.932
      - 0.928
      - 0.93
      - 0.835
      - 0.831
      - 0
      - 0
      - 0.82
      belief:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.305
      - 0.324
      - 0.371
      - 0.515
      - 0.472
      - 0.058
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.476
      - 0.273
      - 0.264
      - 0.211
      - 0.208
      - 0.301
      - 0.264
      - 0.197
      - 0.134
      - 0.001
      - 0.001
      - 0
      - 0
      - 0.026
    UZB-TJK:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.932
      - 0.929
      - 0.866
      - 0.866
      - 0.862
      - 0.857
      - 0.852
      - 0.822
      - 0.866
      - 0.878
      - 0.878
      - 0.879
      - 0.881
      - 0.88
      - 0.876
      - 0.809
      - 0.774
      - 0.755
      - 0.758
      - 0.777
      - 0.794
      allies_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.935
      - 0.931
      - 0.929
      - 0.931
      - 0.933
      - 0.941
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.94
      - 0.943
      - 0.945
      - 0.944
      - 0.939
      - 0.94
      - 0.935
      - 0.931
      - 0.934
      - 0.841
      - 0.833
      - 0.826
      - 0.825
      - 0.821
      belief:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.643
      - 0.668
      - 0.69
      - 0.714
      - 0.703
      - 0.189
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.632
      - 0.399
      - 0.349
      - 0.251
      - 0.224
      - 0.263
      - 0.896
      - 0.863
      - 0.859
      - 0.09
      - 0.081
      - 0.047
      - 0.047
      - 0.069
    UZB-TKM:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.6
      - 0.634
      - 0.654
      - 0.674
      - 0.69
      - 0.703
      - 0.714
      - 0.729
      - 0.726
      - 0.74
      - 0.751
      - 0.748
      - 0.743
    AZE-ARM:
      gravity:
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      power_share:
      - 0.64
      - 0.638
      - 0.652
      - 0.621
      - 0.617
      - 0.609
      - 0.6
      - 0.592
      - 0.573
      - 0.561
      - 0.556
      - 0.556
      - 0.56
      - 0.543
      - 0.532
      - 0.525
      - 0.518
      - 0.506
      - 0.496
      - 0.49
      - 0.511
      - 0.529
      - 0.545
      - 0.561
      - 0.566
      - 0.573
      - 0.577
      - 0.58
      - 0.677
      - 0.613
      - 0.608
      - 0.603
      - 0.607
      - 0.614
      - 0.617
      heat:
      - 1
      - 0.871
      - 0.758
      - 0.66
      - 0.574
      - 0.5
      - 0.435
      - 0.379
      - 0.33
      - 0.287
      - 0.25
      - 0.218
      - 0.189
      - 0.165
      - 0.144
      - 0.125
      - 0.109
      - 0.095
      - 0.082
      - 0.072
      - 0.062
      - 0.054
      - 0.047
      - 0.041
      - 0.036
      - 0.031
      - 0.027
      - 0.024
      - 1.021
      - 1.888
      - 1.773
      - 3.302
      - 2.874
      - 2.502
      - 2.178
    AZE-TKM:
      gravity:
      - 0
      - 0
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0
      - 0
      - 0.657
      - 0.711
      - 0.735
      - 0.762
      - 0.784
      - 0.8
      - 0.809
      - 0.819
      - 0.833
      - 0.829
      - 0.826
      - 0.823
      - 0.82
      - 0.817
      - 0.816
      - 0.814
      - 0.811
      - 0.804
      - 0.812
      - 0.815
      - 0.818
      - 0.821
      - 0.817
      - 0.814
      - 0.809
      - 0.803
      - 0.797
      - 0.757
    AZE-IRN:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.109
      - 0.112
      - 0.111
      - 0.109
      - 0.108
      - 0.106
      - 0.106
      - 0.107
      - 0.109
      - 0.11
      - 0.11
      - 0.113
      - 0.126
      - 0.131
      - 0.136
      - 0.138
      - 0.139
      - 0.139
      - 0.137
      - 0.135
      - 0.112
      - 0.114
      - 0.117
      - 0.121
      - 0.123
      - 0.125
    GEO-RUS:
      gravity:
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      - 0.812
      power_share:
      - 0.004
      - 0.004
      - 0.007
      - 0.007
      - 0.008
      - 0.008
      - 0.008
      - 0.009
      - 0.013
      - 0.013
      - 0.014
      - 0.016
      - 0.017
      - 0.019
      - 0.02
      - 0.02
      - 0.017
      - 0.017
      - 0.018
      - 0.017
      - 0.016
      - 0.015
      - 0.015
      - 0.014
      - 0.014
      - 0.013
      - 0.012
      - 0.011
      - 0.011
      - 0.011
      - 0.035
      - 0.037
      - 0.038
      - 0.038
      - 0.038
      heat:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 1
      - 0.871
      - 0.758
      - 0.66
      - 0.574
      - 0.5
      - 0.435
      - 0.379
      - 0.33
      - 0.287
      - 0.25
      - 0.218
      - 0.189
      - 0.165
      - 0.144
      - 0.125
      - 0.109
      - 0.095
      - 0.082
    TKM-UZB:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.4
      - 0.394
      - 0.36
      - 0.328
      - 0.311
      - 0.299
      - 0.29
      - 0.291
      - 0.278
      - 0.266
      - 0.252
      - 0.254
      - 0.257
    TKM-AZE:
      gravity:
      - 0
      - 0
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0
      - 0
      - 0.677
      - 0.32
      - 0.268
      - 0.236
      - 0.217
      - 0.203
      - 0.191
      - 0.181
      - 0.167
      - 0.171
      - 0.174
      - 0.177
      - 0.18
      - 0.183
      - 0.184
      - 0.186
      - 0.187
      - 0.193
      - 0.192
      - 0.189
      - 0.189
      - 0.188
      - 0.185
      - 0.186
      - 0.191
      - 0.197
      - 0.464
      - 0.244
    UKR-RUS:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      - 0.764
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.12
      - 0.131
      - 0.149
      - 0.161
      - 0.159
      - 0.167
      - 0.177
      - 0.186
      - 0.195
      - 0.052
      - 0.051
      - 0.051
      - 0.05
      heat:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 1
      - 0.871
      - 0.758
    UKR-BLR:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.23
    MDA-RUS:
      gravity:
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      power_share:
      - 0.002
      - 0.002
      - 0.002
      - 0.003
      - 0.003
      - 0.003
      - 0.003
      - 0.003
      - 0.004
      - 0.004
      - 0.004
      - 0.004
      - 0.004
      - 0.003
      - 0.003
      - 0.003
      - 0.003
      - 0.003
      - 0.003
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.005
      - 0.005
      - 0.006
      - 0.006
      - 0.006
    AFG-TJK:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      - 0.618
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0.689
      - 0.686
      - 0.694
      - 0.764
      - 0.797
      - 0.816
      - 0.828
      - 0.847
      - 0.859
      - 0.854
      - 0.855
      - 0.858
      - 0.863
      - 0.868
      - 0.874
      - 0.876
      - 0.874
      - 0.87
      - 0.863
      - 0.857
      - 0.851
      - 0.847
      - 0.847
      - 0.846
      - 0.846
      - 0.849
      - 0.801
      - 0.812
      - 0.821
      - 0.824
      - 0.83
      allies_share:
      - 0.99
      - 0.991
      - 0.993
      - 0.991
      - 0.991
      - 0.991
      - 0.985
      - 0.967
      - 0.959
      - 0.951
      - 0.945
      - 0.937
      - 0.93
      - 0.928
      - 0.925
      - 0.922
      - 0.916
      - 0.911
      - 0.905
      - 0.906
      - 0.909
      - 0.912
      - 0.908
      - 0.912
      - 0.91
      - 0.912
      - 0.92
      - 0.921
      - 0.922
      - 0.921
      - 0.862
      - 0.849
      - 0.839
      - 0.836
      - 0.829
      belief:
      - 0.829
      - 0.878
      - 0.767
      - 0.993
      - 0.995
      - 0.998
      - 0.998
      - 0.987
      - 0.992
      - 0.994
      - 0.997
      - 0.997
      - 0.997
      - 0.998
      - 0.998
      - 0.998
      - 0.998
      - 0.999
      - 1
      - 1
      - 1
      - 1
      - 0.999
      - 0.999
      - 0.998
      - 0.997
      - 0.998
      - 0.998
      - 0.997
      - 0.995
      - 0.858
      - 0.86
      - 0.05
      - 0.049
      - 0.375
    TUR-ARM:
      gravity:
      - 0
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      - 0.684
      power_share:
      - 0
      - 0.991
      - 0.991
      - 0.965
      - 0.958
      - 0.952
      - 0.946
      - 0.938
      - 0.932
      - 0.926
      - 0.919
      - 0.917
      - 0.915
      - 0.907
      - 0.899
      - 0.894
      - 0.886
      - 0.88
      - 0.873
      - 0.866
      - 0.861
      - 0.857
      - 0.851
      - 0.844
      - 0.841
      - 0.837
      - 0.834
      - 0.831
      - 0.957
      - 0.864
      - 0.903
      - 0.902
      - 0.904
      - 0.901
      - 0.893
      allies_share:
      - 0.677
      - 0.685
      - 0.682
      - 0.605
      - 0.597
      - 0.629
      - 0.623
      - 0.523
      - 0.508
      - 0.503
      - 0.501
      - 0.522
      - 0.538
      - 0.573
      - 0.6
      - 0.62
      - 0.627
      - 0.632
      - 0.635
      - 0.648
      - 0.661
      - 0.675
      - 0.664
      - 0.668
      - 0.676
      - 0.686
      - 0.713
      - 0.724
      - 0.761
      - 0.747
      - 0.536
      - 0.523
      - 0.508
      - 0.511
      - 0.516
      belief:
      - 0.005
      - 0.003
      - 0
      - 0.12
      - 0.19
      - 0.548
      - 0.626
      - 0.127
      - 0.177
      - 0.373
      - 0.752
      - 0.815
      - 0.91
      - 0.947
      - 0.949
      - 0.962
      - 0.964
      - 0.955
      - 0.94
      - 0.986
      - 0.993
      - 0.991
      - 0.99
      - 0.983
      - 0.997
      - 0.995
      - 0.997
      - 0.993
      - 0.981
      - 0.974
      - 0.294
      - 0.263
      - 0.004
      - 0.004
      - 0.06
    CHN-KAZ:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.99
      - 0.99
      - 0.988
      - 0.986
      - 0.985
      - 0.984
      - 0.983
      - 0.982
      allies_share:
      - 0.337
      - 0.333
      - 0.347
      - 0.291
      - 0.286
      - 0.319
      - 0.317
      - 0.238
      - 0.23
      - 0.227
      - 0.231
      - 0.239
      - 0.252
      - 0.277
      - 0.284
      - 0.301
      - 0.313
      - 0.313
      - 0.319
      - 0.325
      - 0.327
      - 0.336
      - 0.319
      - 0.315
      - 0.32
      - 0.325
      - 0.349
      - 0.356
      - 0.354
      - 0.364
      - 0.221
      - 0.164
      - 0.158
      - 0
      - 0.156
      belief:
      - 0
      - 0
      - 0
      - 0.001
      - 0.002
      - 0.008
      - 0.014
      - 0.002
      - 0.015
      - 0.027
      - 0.06
      - 0.14
      - 0.105
      - 0.098
      - 0.086
      - 0.076
      - 0.031
      - 0.025
      - 0.019
      - 0.074
      - 0.035
      - 0.022
      - 0.013
      - 0.012
      - 0.012
      - 0.012
      - 0.02
      - 0.018
      - 0.007
      - 0.005
    CHN-KGZ:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.996
      - 0.995
      - 0.995
      - 0.995
      - 0.995
      - 0.995
      - 0.994
      - 0.994
      - 0.994
      - 0.994
      allies_share:
      - 0.315
      - 0.311
      - 0.318
      - 0.274
      - 0.276
      - 0.3
      - 0.302
      - 0.225
      - 0.219
      - 0.22
      - 0.22
      - 0.23
      - 0.236
      - 0.262
      - 0.273
      - 0.281
      - 0.299
      - 0.292
      - 0.294
      - 0.314
      - 0.322
      - 0.321
      - 0.305
      - 0.302
      - 0.306
      - 0.31
      - 0.334
      - 0.34
      - 0.337
      - 0.346
      - 0.213
      - 0.161
      - 0.155
      - 0
      - 0.152
      belief:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.024
      - 0.126
      - 0.051
      - 0.023
      - 0.02
      - 0.022
      - 0.036
      - 0.036
      - 0.066
      - 0.067
      - 0.044
      - 0.029
      - 0.001
    CHN-TJK:
      gravity:
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      - 0.351
      power_share:
      - 1
      - 1
      - 1
      - 0.999
      - 0.999
      - 0.998
      - 0.998
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.997
      - 0.996
      - 0.996
      - 0.995
      - 0.995
      - 0.995
      - 0.994
      - 0.994
      - 0.994
      allies_share:
      - 0.317
      - 0.318
      - 0.327
      - 0.27
      - 0.278
      - 0.304
      - 0.307
      - 0.303
      - 0.221
      - 0.22
      - 0.222
      - 0.231
      - 0.237
      - 0.258
      - 0.276
      - 0.293
      - 0.288
      - 0.293
      - 0.312
      - 0.316
      - 0.31
      - 0.324
      - 0.306
      - 0.302
      - 0.306
      - 0.311
      - 0.334
      - 0.341
      - 0.345
      - 0.347
      - 0.214
      - 0.163
      - 0.156
      - 0.154
      - 0.153
      belief:
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.001
      - 0.002
      - 0.002
      - 0.003
      - 0.004
      - 0.005
      - 0.007
      - 0.006
      - 0.008
      - 0.005
      - 0.166
      - 0.079
      - 0.024
      - 0.01
      - 0.006
      - 0.006
      - 0.008
      - 0.007
      - 0.006
      - 0.004
      - 0.002
      - 0.002
      - 0.002
      - 0.002
      - 0.002
    IRN-AZE:
      gravity:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      - 0.519
      power_share:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.891
      - 0.888
      - 0.889
      - 0.891
      - 0.892
      - 0.894
      - 0.892
      - 0.891
      - 0.89
      - 0.889
      - 0.89
      - 0.884
      - 0.878
      - 0.874
      - 0.864
      - 0.866
      - 0.861
      - 0.861
      - 0.863
      - 0.956
      - 0.888
      - 0.885
      - 0.884
      - 0.881
      - 0.879
      - 0.876
      allies_share:
      - 0
      - 0
      - 0.739
      - 0.664
      - 0.656
      - 0.678
      - 0.665
      - 0.594
      - 0.577
      - 0.565
      - 0.555
      - 0.565
      - 0.569
      - 0.592
      - 0.608
      - 0.621
      - 0.627
      - 0.629
      - 0.631
      - 0.632
      - 0.638
      - 0.636
      - 0.609
      - 0.599
      - 0.594
      - 0.596
      - 0.615
      - 0.618
      - 0.631
      - 0.62
      - 0.449
      - 0.373
      - 0.35
      - 0.345
      - 0.359
      belief:
      - 0
      - 0
      - 0.009
      - 0.799
      - 0.835
      - 0.943
      - 0.916
      - 0.026
      - 0.034
      - 0.061
      - 0.085
      - 0.11
      - 0.135
      - 0.188
      - 0.207
      - 0.193
      - 0.177
      - 0.15
      - 0.116
      - 0.129
      - 0.112
      - 0.072
      - 0.025
      - 0.01
      - 0.008
      - 0.005
      - 0.01
      - 0.01
      - 0.001
      - 0.005
      - 0
      - 0
      - 0
      - 0
      - 0.001
  state_inputs:
    RUS:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      lost_stability:
      - 0
      - 0.1
      - 0.088
      - 0.053
      - 0.032
      - 0.019
      - 0.011
      - 0.007
      - -0.009
      - -0.006
      - -0.003
      - -0.002
      - -0.001
      - -0.001
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.02
      - 0.014
      - 0.009
      - 0.005
      - 0.003
      - 0.005
      - -0.001
      - -0.001
      - 0
      - 0
      - 0.05
      - 0.042
      - 0.059
      - 0.085
      - 0.042
    ARM:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.009
      - 0.003
      - 0.003
      - 0.002
      - 0.001
      lost_stability:
      - 0.047
      - 0.15
      - 0.174
      - 0.101
      - 0.06
      - 0.036
      - 0.081
      - 0.114
      - 0.101
      - 0.06
      - 0.036
      - 0.022
      - 0.013
      - 0.006
      - 0.004
      - 0.002
      - 0.061
      - 0.042
      - 0.025
      - 0.015
      - 0.009
      - 0.005
      - 0.002
      - -0.001
      - -0.001
      - 0
      - 0.096
      - 0.068
      - 0.23
      - 0.211
      - 0.128
      - 0.195
      - 0.171
      - 0.106
      - 0.066
    BLR:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.003
      - 0.002
      - 0.001
      lost_stability:
      - 0
      - 0
      - 0.02
      - 0.015
      - 0.009
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0.001
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - -0.004
      - -0.003
      - -0.002
      - -0.001
      - -0.001
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.12
      - 0.09
      - 0.052
      - 0.031
      - 0.019
      - 0.011
      - 0.006
    KAZ:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.05
      - 0.03
      - 0.018
      - 0.011
      - 0.006
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.02
      - 0.013
      - 0.008
      - -0.048
      - -0.029
      - -0.017
      - -0.01
      - -0.006
    KGZ:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.011
      - 0.004
      - 0.004
      - 0.002
      - 0.001
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.013
      - -0.004
      - -0.002
      - -0.002
      - -0.001
      - -0.001
      - 0.114
      - 0.078
      - 0.047
      - 0.028
      - 0.017
      - 0.126
      - 0.073
      - 0.025
      - 0.015
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0
      - 0
      - 0.12
      - 0.106
      - 0.035
      - -0.011
      - -0.008
      - -0.002
      - 0.001
    TJK:
      lost_legitimacy:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.004
      - 0.003
      - 0.002
      - 0.001
      - 0.001
      lost_stability:
      - 0.14
      - 0.116
      - 0.004
      - 0
      - 0
      - 0
      - -0.047
      - -0.014
      - -0.008
      - -0.005
      - -0.003
      - -0.002
      - -0.001
      - 0.012
      - 0.026
      - 0.024
      - 0.014
      - 0.008
      - 0.022
      - 0.026
      - 0.005
      - 0.004
      - 0.001
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.043
      - 0.068
      - 0.049
      - 0.029
      - 0.017
    UZB:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.006
      - 0.057
      - 0.036
      - 0.022
      - 0.013
      - 0.008
      - 0.005
      - 0.102
      - 0.073
      - 0.044
      - 0.026
      - 0.016
      - 0.009
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0.001
      - 0.02
      - 0.017
      - 0.01
      - 0.006
      - 0.004
      - 0.002
      - 0.049
      - 0.038
      - 0.023
      - 0.014
      - 0.008
    AZE:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.029
      - 0.026
      - 0.016
      - 0.01
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0.001
    GEO:
      lost_stability:
      - 0
      - 0.05
      - 0.052
      - 0.043
      - 0.026
      - 0.016
      - 0.015
      - 0.011
      - 0.007
      - 0.004
      - 0.002
      - 0.097
      - 0.093
      - 0.056
      - 0.033
      - 0.023
      - 0.014
      - 0.008
      - 0.005
      - 0.003
      - 0.002
      - 0.001
      - 0.001
    TKM:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.03
      - 0.029
      - 0.017
      - 0.01
      - 0.006
      - 0.004
      - 0.002
      - 0.001
      - 0.001
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.01
      - 0.007
      - 0.004
      - 0.002
      - 0.001
    UKR:
      lost_stability:
      - 0
      - 0
      - 0.02
      - 0.015
      - 0.009
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0.001
      - 0
      - 0
      - 0
      - 0.08
      - 0.048
      - 0.029
      - 0.017
      - 0.01
      - 0.006
      - 0.004
      - 0.002
      - 0.001
      - 0.152
      - 0.157
      - 0.155
      - 0.137
      - 0.109
      - 0.081
      - 0.058
      - 0.04
      - 0.138
      - 0.248
      - 0.307
      - 0.315
      - 0.311
    MDA:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.02
      - 0.012
      - 0.007
      - 0.004
      - 0.022
      - 0.015
      - 0.009
      - 0.005
      - 0.003
      - 0.002
      - 0.001
      - 0.001
      - 0.05
      - 0.042
      - 0.025
      - 0.015
      - 0.009
      - 0.006
      - 0.003
      - 0.002
      - 0.001
      - 0.001
    AFG:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.05
      - 0.048
      - 0.029
      - 0.017
      - 0.01
      - 0.006
      - 0.004
      - 0.002
      - 0.001
      - 0.001
      - 0
      - 0
      - 0
      - 0.019
      - 0.017
      - 0.01
      - 0.006
      - 0.004
      - 0.002
      - 0.001
      - 0.051
      - 0.041
      - 0.025
      - 0.015
      - 0.009
      - 0.005
    TUR:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.001
      - 0.001
    IRN:
      lost_stability:
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0
      - 0.144
endings:
  treaty-lapses:
    title:
      en: The Treaty Lapses
      ru: Договор теряет силу
    games_from: '2024-01-01'
    if: not in_force(CSTO) or members(CSTO) < 3 or not member(RUS, CSTO)
    text:
      en: 'Russia no longer leads a working alliance. The former republics look after their own security: with what is left
        of the treaty, by bilateral agreements or alone.'
      ru: 'Действующего союза во главе с Россией больше нет. Бывшие республики заботятся о безопасности сами: с тем, что осталось
        от договора, через двусторонние соглашения или в одиночку.'
  wider-alliance:
    title:
      en: The Wider Alliance
      ru: Широкий союз
    games_from: '2024-01-01'
    if: members(CSTO) >= 7
    text:
      en: At least seven states are in the treaty. The alliance covers more of the former Union than it did in our history,
        and has more quarrels inside it.
      ru: В договоре не меньше семи государств. Союз охватывает большую часть бывшего СССР, чем в нашей истории, и споров
        внутри него тоже больше.
    narrative:
      en: The alliance covers much of the former Union, and contains many of its quarrels.
      ru: Союз охватывает значительную часть бывшего СССР, а с ней и многие его ссоры.
  inner-circle:
    title:
      en: The Inner Circle
      ru: Ближний круг
    games_from: '2024-01-01'
    if: members(CSTO) <= 4
    narrative:
      en: Successive departures have reduced the alliance to Russia and a few close allies.
      ru: После ухода ряда участников в союзе остались лишь Россия и её ближайшие партнёры.
    text:
      en: Russia is left with two or three allies. The others have concluded that the treaty costs more than it gives.
      ru: У России осталось два-три союзника. Остальные решили, что договор стоит дороже, чем даёт.
  armenia-leaves:
    title:
      en: Without Armenia
      ru: Без Армении
    games_from: '2024-01-01'
    if: not member(ARM, CSTO)
    text:
      en: The alliance goes on without Armenia, which looks for its security elsewhere.
      ru: 'Союз существует без Армении: она ищет безопасности в другом месте.'
  empty-chair:
    title:
      en: The Empty Chair
      ru: Пустое кресло
    games_from: '2024-01-01'
    if: any(members(CSTO), status(it, CSTO) != "member")
    text:
      en: A member has frozen its participation or given notice. It is still named in the treaty, but the others no longer
        count on it.
      ru: Один из членов заморозил участие или объявил о выходе. Он ещё назван в договоре, но остальные на него больше не
        рассчитывают.
    narrative:
      en: 'The alliance is no longer whole: not all of the states that are named in the treaty still count on it.'
      ru: 'Союз утратил единство: не все государства, названные в договоре, на него ещё рассчитывают.'
  guarantee-believed:
    title:
      en: A Guarantee Believed
      ru: Гарантия, которой верят
    games_from: '2024-01-01'
    if: credibility(CSTO) >= 0.5 and not any(states, grievance_with(it, CSTO) > 0.25 or lost_land(it) and grievance_with(it,
      CSTO) > 0.1)
    text:
      en: The alliance is small, but its members take part and its neighbours expect it to act.
      ru: Союз невелик, но его члены участвуют в нём всерьёз, а соседи ждут, что он будет действовать.
  uneven-guarantee:
    title:
      en: A Guarantee for Some
      ru: Гарантия не для всех
    games_from: '2024-01-01'
    if: credibility(CSTO) >= 0.5
    text:
      en: Its neighbours expect the alliance to act, but at least one state bears it a grudge, old or new.
      ru: Соседи ждут от союза действий, но хотя бы одно государство таит на него обиду, давнюю или новую.
  paper-alliance:
    title:
      en: An Alliance on Paper
      ru: Союз на бумаге
    games_from: '2024-01-01'
    narrative:
      en: The organisation continues to meet, but its guarantee of mutual defence is widely doubted.
      ru: Организация продолжает работу, но в её гарантии взаимной обороны мало кто верит.
    text:
      en: The summits meet and the exercises are held. Whatever came of past appeals, few expect troops next time.
      ru: Саммиты собираются, учения проводятся. Чем бы ни кончились прежние обращения, в следующий раз войск мало кто ждёт.
map:
  projection: albers
  longitude: 68
  latitude: 50
  former_capitals:
    Astana:
      name:
        en: Almaty
        ru: Алма-Ата
      at:
      - 76.95
      - 43.24
      until: '1997-12-10'
  place_names:
    Astana:
      '1961':
        en: Tselinograd
        ru: Целиноград
      '1992-07-06':
        en: Akmola
        ru: Акмола
      '1998-05-06':
        en: Astana
        ru: Астана
      '2019-03-23':
        en: Nur-Sultan
        ru: Нур-Султан
      '2022-09-19':
        en: Astana
        ru: Астана
    Almaty:
      '1921':
        en: Alma-Ata
        ru: Алма-Ата
      '1993-01-28':
        en: Almaty
        ru: Алма-Ата
    Shymkent:
      '1924':
        en: Chimkent
        ru: Чимкент
      '1992-09-08':
        en: Shymkent
        ru: Шымкент
    Aktobe:
      '1891':
        en: Aktyubinsk
        ru: Актюбинск
      '1999-03-11':
        en: Aktobe
        ru: Актобе
    Taraz:
      '1938':
        en: Dzhambul
        ru: Джамбул
      '1993-05-04':
        en: Zhambyl
        ru: Жамбыл
      '1997-01-08':
        en: Taraz
        ru: Тараз
    Kyzylorda:
      '1925':
        en: Kzyl-Orda
        ru: Кзыл-Орда
      '1997-06-17':
        en: Kyzylorda
        ru: Кызылорда
    Kurgan-Tyube:
      '2018-01-22':
        en: Bokhtar
        ru: Бохтар
    Isfana:
      '2022-03-18':
        en: Razzakov
        ru: Раззаков
    Turkmenabat:
      '1940':
        en: Chardzhou
        ru: Чарджоу
      '1999':
        en: Turkmenabat
        ru: Туркменабат
    Kokshetau:
      '1868':
        en: Kokchetav
        ru: Кокчетав
      '1993-10-07':
        en: Kokshetau
        ru: Кокшетау
    Zhanaozen:
      '1968':
        en: Novy Uzen
        ru: Новый Узень
      '1993-10-07':
        en: Zhanaozen
        ru: Жанаозен
    Turkmenbashi:
      '1869':
        en: Krasnovodsk
        ru: Красноводск
      '1993-12-27':
        en: Turkmenbashi
        ru: Туркменбаши
    Serhetabat:
      '1890':
        en: Kushka
        ru: Кушка
      '2000':
        en: Serhetabat
        ru: Серхетабад
  pieces:
    UA-CRIMEA:
      name:
        en: Crimea
        ru: Крым
      source: changes hands in crimea_2014
    UA-LUHANSK:
      name:
        en: Luhansk Oblast
        ru: Луганская область
      source: changes hands in luhansk_2022
    UA-DONETSK:
      name:
        en: Donetsk Oblast
        ru: Донецкая область
      source: changes hands in donetsk_2022
    GE-ABKHAZIA:
      name:
        en: Abkhazia
        ru: Абхазия
      control:
        '1993-09-30': null
      source: 'background: Sukhumi falls'
    GE-SOUTH-OSSETIA:
      name:
        en: South Ossetia
        ru: Южная Осетия
      control:
        '1992-06-24': null
      source: 'background: the Sochi agreement'
    MD-TRANSNISTRIA:
      name:
        en: Transnistria
        ru: Приднестровье
      control:
        '1992-03-02': null
      source: 'background: fighting on the Dniester, ceasefire in July 1992'
    AZ-KARABAKH:
      name:
        en: Nagorno-Karabakh
        ru: Нагорный Карабах
      control:
        '1992-05-09': ARM
      source: 'background: Shusha falls'
    AZ-AROUND-KARABAKH:
      name:
        en: The land around Nagorno-Karabakh
        ru: Территория вокруг Нагорного Карабаха
      control:
        '1993-10-30': ARM
      source: 'background: seven districts, some earlier'
  background:
    NATO:
      accessions:
        '1949-08-24':
        - BEL
        - CAN
        - DNK
        - FRA
        - GBR
        - ISL
        - ITA
        - LUX
        - NLD
        - NOR
        - PRT
        - USA
        '1952-02-18':
        - GRC
        - TUR
        '1955-05-06':
        - DEU
        '1982-05-30':
        - ESP
        '1999-03-12':
        - CZE
        - HUN
        - POL
        '2004-03-29':
        - BGR
        - EST
        - LTU
        - LVA
        - ROU
        - SVK
        - SVN
        '2009-04-01':
        - ALB
        - HRV
        '2017-06-05':
        - MNE
        '2020-03-27':
        - MKD
        '2023-04-04':
        - FIN
        '2024-03-07':
        - SWE
      source: 'background: the depositary''s dates of accession to the North Atlantic Treaty (in force 24 August 1949; protocols
        of 1952, 1955, 1982, 1999, 2004, 2009, 2017, 2020, 2023 and 2024), as the alliance publishes them'
record: real-timeline
format: 8
start: '2023-03-01'
play: TJK
id: variant-rounds
title: Variant rounds
diverges: '2023-03-01'
# Written by the author, as opposed to inherited: {"own": {"events": ["war"]}, "variant-7": {"parent": "real-timeline", "changes": ["Afghanistan attacks Tajikistan (2023)", "parameters"], "events": ["war"], "skipped": [], "since": "2023-05-01", "until": "2024-12-31", "members": ["RUS", "ARM", "BLR", "KAZ", "KGZ", "TJK", "UZB", "AZE", "GEO"], "states": []}} 71836791396365a7
