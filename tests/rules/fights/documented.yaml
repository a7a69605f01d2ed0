# Documented crises, with rough inputs and what history made of them: what the rules of `sim.rules.fights` are held to.
#
# Sides are [men, skill, cause, recruits a week as a share of the first strength, reserve]: skill 1 is a trained regular with
# artillery, 0.05 a rioter; cause is how determined a side is. Places are [worth, cover, people exposed, status, wanted, gate].
# Guests are [side, men, skill, day of arrival, place, task]. `ends` are the outcomes that fit history, `days` and `dead` what the
# record says. `fitted` marks the cases against which the numbers of the rules were set, `invader` those in which another state attacks.
# `refuge` names the state that shelters rebels, from which they return after a defeat.
#
# Source: dates and deaths from United Nations reports, RFE/RL and official tolls as gathered in record/regimes.yaml and
# record/decisions.yaml of the real timeline; men, skill and cause are rough estimates from general knowledge, made by a model, by
# somebody who knew how each crisis ended.

Tajikistan 1992-97:
  fitted: true
  aim: power
  refuge: Afghanistan
  holder: [12000, 0.5, 0.75, 0.02, 20000]
  challenger: [10000, 0.5, 0.8, 0.02, 25000]
  places:
    Dushanbe: [0.35, 1.3, 0.6, contested, true, false]
    Kurgan-Tyube: [0.2, 1, 1, contested, true, false]
    Nurek dam: [0.15, 1.5, 0.1, held, true, false]
    Garm valley: [0.15, 2, 0.6, lost, true, false]
    Panj crossing: [0.15, 1.3, 0.3, contested, true, true]
  guests:
    - [holder, 6000, 1, 200, 0, guard]
    - [holder, 8000, 0.6, 500, 4, guard]
  mediation: 0.5
  ends: [settled]
  days: 1880
  dead: 50000
Abkhazia 1992-93:
  fitted: true
  aim: land
  holder: [6000, 0.5, 0.5, 0.02, 8000]
  challenger: [5000, 0.6, 0.85, 0.03, 9000]
  places:
    Sukhumi: [0.4, 1.2, 1, held, true, false]
    Gagra: [0.2, 1, 0.6, held, true, true]
    Ochamchira: [0.2, 1, 0.6, held, true, false]
    Tkvarcheli: [0.1, 1.6, 0.3, lost, true, false]
    Gudauta: [0.1, 1.3, 0.3, lost, true, false]
  mediation: 0.3
  ends: [territory_lost, frozen_line]
  days: 411
  dead: 10000
Karabakh 1992-94:
  fitted: true
  aim: land
  holder: [35000, 0.45, 0.6, 0.02, 50000]
  challenger: [20000, 0.8, 0.9, 0.015, 25000]
  places:
    Shusha: [0.25, 1.6, 0.4, held, true, false]
    Lachin corridor: [0.2, 1.3, 0.3, held, true, true]
    Kelbajar: [0.2, 1.4, 0.3, held, true, false]
    Agdam: [0.2, 1, 0.6, held, true, false]
    Stepanakert: [0.15, 1.3, 0.5, lost, true, false]
  mediation: 0.3
  ends: [territory_lost, frozen_line]
  days: 820
  dead: 28000
Batken 1999:
  fitted: true
  aim: raid
  holder: [2500, 0.4, 0.7, 0.02, 2000]
  challenger: [800, 0.6, 0.45, 0, 0]
  places:
    Batken town: [0.4, 1.2, 0.3, held, true, false]
    Hodja-Achkan pass: [0.3, 2, 0.1, contested, true, true]
    Sokh villages: [0.3, 1.5, 0.3, contested, true, false]
  mediation: 0.3
  ends: [held, settled]
  days: 70
  dead: 100
Georgia 2008:
  fitted: true
  aim: land
  invader: true
  holder: [12000, 0.8, 0.6, 0, 4000]
  challenger: [25000, 1.5, 0.8, 0.1, 20000]
  places:
    Tskhinvali: [0.3, 1, 0.6, contested, true, false]
    Gori: [0.3, 1, 0.4, held, true, false]
    Kodori gorge: [0.2, 1.5, 0.1, held, true, false]
    Poti: [0.2, 1, 0.2, held, true, false]
  mediation: 1
  ends: [territory_lost, frozen_line]
  days: 5
  dead: 850
Osh 2010:
  fitted: true
  aim: protest
  holder: [4000, 0.25, 0.55, 0.2, 6000]
  challenger: [15000, 0.03, 0.35, 0, 0]
  places:
    Osh: [0.4, 1, 1, contested, true, false]
    Jalal-Abad: [0.3, 1, 1, contested, true, false]
    Uzbek border: [0.1, 1, 0.5, held, false, true]
    Bishkek: [0.2, 1.3, 0.5, held, false, false]
  mediation: 0
  ends: [held]
  days: 5
  dead: 450
Donbas 2014-15:
  fitted: true
  aim: land
  refuge: Russia
  holder: [15000, 0.6, 0.75, 0.06, 50000]
  challenger: [6000, 0.8, 0.75, 0.1, 38000]
  places:
    Donetsk: [0.3, 1.4, 0.7, lost, true, false]
    Luhansk: [0.2, 1.3, 0.6, lost, true, true]
    Sloviansk: [0.15, 1, 0.4, contested, true, false]
    Debaltseve: [0.15, 1, 0.4, contested, true, false]
    Mariupol: [0.2, 1.2, 0.6, held, true, false]
  mediation: 0.5
  ends: [frozen_line]
  days: 309
  dead: 6000
Kazakhstan 2022:
  fitted: true
  aim: protest
  holder: [8000, 0.3, 0.55, 0.3, 10000]
  challenger: [20000, 0.04, 0.4, 0, 0]
  places:
    Almaty: [0.4, 1, 0.6, contested, true, false]
    Almaty airport: [0.1, 1.2, 0.1, contested, true, false]
    Astana: [0.3, 1.5, 0.4, held, true, false]
    Taraz: [0.1, 1, 0.3, contested, true, false]
    Baikonur: [0.1, 1.5, 0, held, false, false]
  guests:
    - [holder, 1400, 1, 4, 1, guard]
    - [holder, 600, 0.8, 5, 0, guard]
  mediation: 0
  ends: [held]
  days: 9
  dead: 230
Kyrgyz-Tajik border 2022:
  fitted: true
  aim: clash
  holder: [3500, 0.6, 0.5, 0.1, 2000]
  challenger: [4500, 0.7, 0.4, 0.1, 2000]
  places:
    Batken: [0.4, 1.2, 0.3, held, true, false]
    Golovnoi water intake: [0.2, 1.2, 0.1, contested, true, false]
    Vorukh road: [0.2, 1.3, 0.3, contested, true, true]
    Ak-Sai: [0.2, 1.3, 0.3, held, true, false]
  mediation: 0.6
  ends: [settled, frozen_line, held]
  days: 6
  dead: 135
Liberia 1990:
  fitted: true
  aim: power
  refuge: Côte d'Ivoire
  holder: [6000, 0.35, 0.45, 0, 1000]
  challenger: [1500, 0.4, 0.75, 0.2, 9000]
  places:
    Monrovia: [0.4, 1.3, 1, held, true, false]
    Gbarnga: [0.2, 1, 0.6, held, true, false]
    Buchanan port: [0.2, 1, 0.6, held, true, false]
    Nimba: [0.2, 1.5, 0.8, lost, true, true]
  guests:
    - [between, 3500, 0.8, 243, 0, separate]
  mediation: 0.3
  ends: [government_fallen]
  days: 260
  dead: 10000
The Gambia 2017:
  fitted: true
  aim: power
  holder: [1500, 0.4, 0.2, 0, 0]
  challenger: [4000, 0.9, 0.8, 0, 3000]
  places:
    Banjul: [0.5, 1.2, 0.3, held, true, false]
    Denton Bridge: [0.2, 1.5, 0.1, held, true, false]
    Yundum airport: [0.2, 1, 0.1, held, true, false]
    Farafenni crossing: [0.1, 1, 0.1, held, true, true]
  mediation: 1
  ends: [government_fallen, settled]
  days: 3
  dead: 0
Transnistria 1992:
  fitted: false
  aim: land
  holder: [9000, 0.5, 0.5, 0.02, 8000]
  challenger: [7000, 0.6, 0.75, 0.03, 6000]
  places:
    Bender: [0.3, 1.2, 0.5, contested, true, false]
    Dubasari: [0.2, 1.2, 0.4, contested, true, false]
    Tiraspol: [0.3, 1.4, 0.5, lost, true, false]
    Cocieri: [0.2, 1, 0.3, held, true, false]
  mediation: 0.5
  ends: [frozen_line, territory_lost]
  days: 142
  dead: 900
Bishkek April 2010:
  fitted: false
  aim: protest
  pay: 1.8
  holder: [2000, 0.25, 0.25, 0, 0]
  challenger: [12000, 0.05, 0.6, 0, 0]
  places:
    White House: [0.5, 1.3, 0.3, held, true, false]
    Talas: [0.2, 1, 0.2, contested, true, false]
    Television: [0.2, 1, 0.1, held, true, false]
    Osh: [0.1, 1, 0.3, held, false, false]
  mediation: 0
  ends: [government_fallen]
  days: 2
  dead: 90
Karabakh 2023:
  fitted: false
  aim: land
  invader: true
  holder: [6000, 0.6, 0.3, 0, 0]
  challenger: [40000, 1.5, 0.8, 0, 10000]
  places:
    Stepanakert: [0.4, 1.3, 0.5, held, true, false]
    Martakert: [0.2, 1.2, 0.2, held, true, false]
    Martuni: [0.2, 1.2, 0.2, held, true, false]
    Lachin corridor: [0.2, 1, 0, lost, true, true]
  mediation: 0.8
  ends: [territory_lost]
  days: 1
  dead: 400
Khujand 1998:
  fitted: false
  aim: power
  holder: [6000, 0.5, 0.7, 0.1, 5000]
  challenger: [1000, 0.6, 0.4, 0, 0]
  places:
    Khujand: [0.4, 1.2, 0.4, contested, true, false]
    Chkalovsk airport: [0.3, 1.2, 0.1, contested, true, false]
    Anzob pass: [0.3, 2, 0, contested, true, true]
  mediation: 0
  ends: [held]
  days: 6
  dead: 250
Afghanistan 2021:
  fitted: false
  aim: power
  refuge: Pakistan
  holder: [150000, 0.4, 0.3, 0, 20000]
  challenger: [75000, 0.45, 0.9, 0.02, 50000]
  places:
    Kabul: [0.4, 1.3, 0.4, held, true, false]
    Kandahar: [0.2, 1.2, 0.4, held, true, false]
    Kunduz: [0.1, 1, 0.4, held, true, false]
    Herat: [0.15, 1.1, 0.4, held, true, false]
    Spin Boldak crossing: [0.15, 1, 0.2, contested, true, true]
  mediation: 0.3
  ends: [government_fallen]
  days: 106
  dead: 15000
Chechnya 1994-96:
  fitted: false
  aim: land
  holder: [38000, 0.8, 0.45, 0.02, 40000]
  challenger: [12000, 0.7, 0.95, 0.02, 15000]
  places:
    Grozny: [0.4, 1.6, 1, lost, true, false]
    Gudermes: [0.2, 1, 0.4, lost, true, false]
    Shatoi: [0.2, 2, 0.3, lost, true, false]
    Bamut: [0.1, 2, 0.1, lost, true, false]
    Khasavyurt road: [0.1, 1, 0.2, held, false, true]
  mediation: 0.4
  ends: [frozen_line, territory_lost, settled]
  days: 630
  dead: 40000
Karabakh 2020:
  fitted: false
  aim: land
  invader: true
  holder: [35000, 0.7, 0.75, 0.05, 20000]
  challenger: [60000, 1.2, 0.85, 0.05, 30000]
  places:
    Shusha: [0.35, 1.7, 0.3, held, true, false]
    Hadrut: [0.2, 1.2, 0.3, held, true, false]
    Jabrayil: [0.15, 1, 0.1, held, true, false]
    Murov pass: [0.1, 1.8, 0, held, true, true]
    Stepanakert: [0.2, 1.4, 0.5, held, true, false]
  mediation: 0.5
  ends: [territory_lost, frozen_line]
  days: 44
  dead: 7000
