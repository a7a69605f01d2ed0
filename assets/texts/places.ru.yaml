# Russian names of places, troops and organisations that worlds name in English only. Countries that are not here come from the
# Unicode CLDR. A world's own Russian name wins over both.

# countries under other names than in the CLDR
Bosnia and Herzegovina: Босния и Герцеговина
Czech Republic: Чехия
Democratic Republic of the Congo: ДР Конго
East Timor: Восточный Тимор
Federated States of Micronesia: Микронезия
Guinea Bissau: Гвинея-Бисау
Ivory Coast: Кот-д’Ивуар
Côte d'Ivoire: Кот-д’Ивуар
Macedonia: Македония
Myanmar: Мьянма
Palestine: Палестина
Republic of Serbia: Сербия
Republic of the Congo: Конго
Sao Tome and Principe: Сан-Томе и Принсипи
Swaziland: Свазиленд
The Bahamas: Багамы
The Gambia: Гамбия
Turkey: Турция
United Republic of Tanzania: Танзания
United States: Соединённые Штаты
United States of America: США
Vatican: Ватикан
Antigua and Barbuda: Антигуа и Барбуда
Saint Kitts and Nevis: Сент-Китс и Невис
Saint Lucia: Сент-Люсия
Saint Vincent and the Grenadines: Сент-Винсент и Гренадины
Trinidad and Tobago: Тринидад и Тобаго
Soviet Union: Советский Союз
Siberia: Сибирь
Nicoya: Никоя
Andean Union: Андский союз
Australia and New Zealand: Австралия и Новая Зеландия
East Caribbean Federation: Федерация Восточных Карибов

# capitals
Moscow: Москва
Yerevan: Ереван
Minsk: Минск
Astana: Астана
Nur-Sultan: Нур-Султан
Bishkek: Бишкек
Dushanbe: Душанбе
Tashkent: Ташкент
Baku: Баку
Tbilisi: Тбилиси
Ashgabat: Ашхабад
Kiev: Киев
Kyiv: Киев
Chisinau: Кишинёв
Kabul: Кабул
Ankara: Анкара
Beijing: Пекин
Tehran: Тегеран
Washington D.C.: Вашингтон
Washington: Вашингтон
Belgrade: Белград
Krasnoyarsk: Красноярск
Ulaanbaatar: Улан-Батор
Santo Domingo: Санто-Доминго
Nueva Gerona: Нуэва-Херона
Managua: Манагуа
San José: Сан-Хосе
Addis Ababa: Аддис-Абеба
Asmara: Асмэра
Juba: Джуба
Lima: Лима
Montevideo: Монтевидео
Wellington: Веллингтон
Bridgetown: Бриджтаун
Porto-Novo: Порто-Ново
Ouagadougou: Уагадугу
Praia: Прая
Yamoussoukro: Ямусукро
Banjul: Банжул
Accra: Аккра
Conakry: Конакри
Bissau: Бисау
Monrovia: Монровия
Bamako: Бамако
Nouakchott: Нуакшот
Niamey: Ниамей
Abuja: Абуджа
Dakar: Дакар
Freetown: Фритаун
Lomé: Ломе
Paris: Париж
London: Лондон
Tripoli: Триполи
Algiers: Алжир
Rabat: Рабат
Ottawa: Оттава
Berlin: Берлин
Rome: Рим
Madrid: Мадрид
Lisbon: Лиссабон
The Hague: Гаага
Brussels: Брюссель
Copenhagen: Копенгаген
Oslo: Осло
Reykjavik: Рейкьявик
Athens: Афины
Warsaw: Варшава
Prague: Прага
Budapest: Будапешт
Bratislava: Братислава
Bucharest: Бухарест
Sofia: София
Tallinn: Таллин
Riga: Рига
Vilnius: Вильнюс
Ljubljana: Любляна
Zagreb: Загреб
Tirana: Тирана
Skopje: Скопье
Podgorica: Подгорица
Helsinki: Хельсинки
Stockholm: Стокгольм
Pristina: Приштина
Sarajevo: Сараево
Baghdad: Багдад
Damascus: Дамаск
Buenos Aires: Буэнос-Айрес
La Paz: Ла-Пас
Brasília: Бразилиа
Santiago: Сантьяго
Bogotá: Богота
Havana: Гавана
Quito: Кито
San Salvador: Сан-Сальвадор
Guatemala City: Гватемала
Port-au-Prince: Порт-о-Пренс
Tegucigalpa: Тегусигальпа
Mexico City: Мехико
Panama City: Панама
Asunción: Асунсьон
Caracas: Каракас

# towns
Novosibirsk: Новосибирск
Irkutsk: Иркутск
Abakan: Абакан
Santiago de los Caballeros: Сантьяго-де-лос-Кабальерос
Barahona: Бараона
Dajabón: Дахабон
La Fe: Ла-Фе
Batabanó: Батабано
León: Леон
Estelí: Эстели
Bluefields: Блуфилдс
Rivas: Ривас
Peñas Blancas: Пеньяс-Бланкас
San Carlos: Сан-Карлос
Corinto: Коринто
Alajuela: Алахуэла
Limón: Лимон
Los Chiles: Лос-Чилес
Dire Dawa: Дыре-Дауа
Mekelle: Мэкэле
Gondar: Гондэр
Keren: Кэрэн
Massawa: Массауа
Malakal: Малакаль
Wau: Вау
Bor: Бор
Cotonou: Котону
Parakou: Параку
Bobo-Dioulasso: Бобо-Диуласо
Djibo: Джибо
Fada N'Gourma: Фада-Нгурма
Abidjan: Абиджан
Bouaké: Буаке
Korhogo: Корого
Serekunda: Серекунда
Basse: Басе
Kumasi: Кумаси
Tamale: Тамале
Nzérékoré: Нзерекоре
Guéckédou: Гекеду
Kankan: Канкан
Bafatá: Бафата
Gabú: Габу
Gbarnga: Гбарнга
Buchanan: Бьюкенен
Zwedru: Зведру
Ségou: Сегу
Mopti: Мопти
Ménaka: Менака
Nouadhibou: Нуадибу
Néma: Нема
Zinder: Зиндер
Tahoua: Тахуа
Diffa: Диффа
Lagos: Лагос
Kano: Кано
Port Harcourt: Порт-Харкорт
Ziguinchor: Зигиншор
Kaolack: Каолак
Bo: Бо
Makeni: Макени
Kara: Кара
Sokodé: Сокоде
New York: Нью-Йорк
Salisbury: Солсбери
Alexandroupoli: Александруполис
Gaziantep: Газиантеп
Diyarbakır: Диярбакыр
Rzeszów: Жешув
Przewodów: Пшеводув
Narva: Нарва
Donetsk: Донецк
Kharkiv: Харьков
Prizren: Призрен
Peja: Печ
Srebrenica: Сребреница
Mostar: Мостар
Kandahar: Кандагар
Miami: Майами
Córdoba: Кордова
Santa Cruz: Санта-Крус
Rio de Janeiro: Рио-де-Жанейро
São Paulo: Сан-Паулу
Valparaíso: Вальпараисо
Marquetalia: Маркеталия
Cali: Кали
Santiago de Cuba: Сантьяго-де-Куба
Cienfuegos: Сьенфуэгос
Guayaquil: Гуаякиль
Santa Ana: Санта-Ана
Zacapa: Сакапа
Cap-Haïtien: Кап-Аитьен
San Pedro Sula: Сан-Педро-Сула
Veracruz: Веракрус
Colón: Колон
Encarnación: Энкарнасьон
Cusco: Куско
Punta del Este: Пунта-дель-Эсте
Puerto Cabello: Пуэрто-Кабельо
Coro: Коро

# organisations
Collective Security Treaty Organization: Организация Договора о коллективной безопасности
the CSTO: ОДКБ
South American Confederation: Южноамериканская конфедерация
the Confederation: Конфедерация
Commonwealth of Australia and New Zealand with its allies: Содружество Австралии и Новой Зеландии с союзниками
Confederation of African Marxist Countries: Конфедерация африканских марксистских стран
League of Nations: Лига Наций
the League: Лига
Mediation and Security Council: Совет посредничества и безопасности
Economic Community of West African States: Экономическое сообщество стран Западной Африки
the Community: Сообщество
Alliance of Sahel States: Альянс государств Сахеля
the three of the Sahel: трое из Сахеля
United Nations Security Council: Совет Безопасности ООН
the Security Council: Совет Безопасности
North Atlantic Treaty Organization: Организация Североатлантического договора
NATO: НАТО
Organization of American States: Организация американских государств
the Organization: Организация

# armed men
National Patriotic Front: Национальный патриотический фронт
Revolutionary United Front: Объединённый революционный фронт
Army of Brigadier Mané: Армия генерала Мане
Forces Nouvelles: Новые силы
Liberians United: Объединённые либерийцы
Boko Haram: Боко харам
Fighters of the north: Бойцы севера
Jihadists of the Sahel: Джихадисты Сахеля
Brigade 2506: Бригада 2506
Guerrillas of the FALN: Партизаны ФАЛН
Constitutionalists: Конституционалисты

# bases
Advisers in Santo Domingo: Советники в Санто-Доминго
Advisers in Nueva Gerona: Советники в Нуэва-Хероне
Advisers in Managua: Советники в Манагуа
Siberian garrison at Rivas: Сибирский гарнизон в Ривасе
Permanent base of the rapid reaction force, Nueva Gerona: Постоянная база сил быстрого реагирования, Нуэва-Херона
Border post of the force at Peñas Blancas: Пограничный пост сил в Пеньяс-Бланкас
French marines at Port-Bouët: Французская морская пехота в Порт-Буэ
French forces at Dakar: Французские силы в Дакаре
French aircraft at Niamey: Французская авиация в Ниамее
Operation Barkhane, Gao: Операция «Бархан», Гао
British battalion at Tapa: Британский батальон в Тапе
Canadian battalion at Ādaži: Канадский батальон в Адажи
German battalion at Rukla: Немецкий батальон в Рукле
American battalion at Orzysz: Американский батальон в Ожише

# units
98th Guards airborne division, Ivanovo: 98-я гвардейская воздушно-десантная дивизия, Иваново
31st Guards air assault brigade, Ulyanovsk: 31-я гвардейская десантно-штурмовая бригада, Ульяновск
37th air assault brigade, Taldykorgan: 37-я десантно-штурмовая бригада, Талдыкорган
marine battalion, with interior and security units: батальон морской пехоты с внутренними войсками
special forces brigade with interior, security and emergency teams: бригада спецназа с внутренними войсками и спасателями
infantry battalion: мотострелковый батальон
peacekeeping brigade of the Central Military District: миротворческая бригада Центрального округа
Kazbrig: Казбриг
peacekeeping company of the 103rd brigade: миротворческая рота 103-й бригады
peacekeeping brigade: миротворческая бригада
peacekeeping company: миротворческая рота
peacekeeping battalion: миротворческий батальон
201st division as collective peacekeepers: 201-я дивизия как коллективные миротворцы
Russian contingent for Abkhazia: российский контингент для Абхазии
battalion on the Tajik border: батальон на таджикской границе
battalion in Tajikistan: батальон в Таджикистане
37th air assault brigade and interior units: 37-я десантно-штурмовая бригада и внутренние войска
special forces brigade with interior and emergency teams: бригада спецназа с внутренними войсками и спасателями
peacekeeping battalion, later Kazbrig: миротворческий батальон, затем Казбриг
Union interior troops: внутренние войска Союза
Kazakh interior brigade: казахская бригада внутренних войск
Siberian battalion at Rivas: Сибирский батальон в Ривасе
Cuban battalion: Кубинский батальон
Dominican company: Доминиканская рота
1st Brigade of the rapid reaction force (Siberian): 1-я бригада сил быстрого реагирования (сибирская)
2nd Brigade (Cuban): 2-я бригада (кубинская)
3rd Brigade, Dominican regiment: 3-я бригада, доминиканский полк
3rd Brigade, Nicaraguan regiment: 3-я бригада, никарагуанский полк
Nigerian brigades: Нигерийские бригады
Ghanaian battalions: Ганские батальоны
Guinean battalion: Гвинейский батальон
Sierra Leonean battalion: Батальон Сьерра-Леоне
Gambian company: Гамбийская рота
Senegalese battalions: Сенегальские батальоны
Nigerian peacekeepers: Нигерийские миротворцы
Ghanaian peacekeepers: Ганские миротворцы
Senegalese peacekeepers: Сенегальские миротворцы
Togolese peacekeepers: Тоголезские миротворцы
Beninese peacekeepers: Бенинские миротворцы
Nigerien peacekeepers: Нигерские миротворцы
American brigades in Europe: Американские бригады в Европе
British battlegroups: Британские боевые группы
German battlegroups: Немецкие боевые группы
French battlegroups: Французские боевые группы
Canadian battlegroup: Канадская боевая группа
Dutch Patriot batteries: Нидерландские батареи «Пэтриот»
First Armoured Division: Первая бронетанковая дивизия
British division: Британская дивизия
French division: Французская дивизия
German contingent: Немецкий контингент
Italian brigade: Итальянская бригада
82nd Airborne: 82-я воздушно-десантная
Brazilian battalion: Бразильский батальон
Honduran companies: Гондурасские роты
Paraguayan company: Парагвайская рота
Nicaraguan company: Никарагуанская рота
Twenty Costa Rican policemen: Двадцать полицейских из Коста-Рики

# disputes
Nagorno-Karabakh and the border: Нагорный Карабах и граница
closed border: закрытая граница
Abkhazia and South Ossetia: Абхазия и Южная Осетия
troops in Transnistria: войска в Приднестровье
Crimea (2014), Donbas, four regions (2022): Крым (2014), Донбасс, четыре области (2022)
Russian use of its land: использование её земли Россией
undemarcated border, Vorukh, water: неразмеченная граница, Ворух, вода
Fergana border, Kempir-Abad: ферганская граница, Кемпир-Абад
mines, Rogun dam: мины, Рогунская плотина
Taliban rule, refugees: власть талибов, беженцы
Zangezur, Caspian: Зангезур, Каспий
Caspian field: месторождение на Каспии
border: граница
border settled: граница урегулирована
Pamir border: памирская граница
the fleet at Sevastopol, Crimea, and the vote of December 1991: флот в Севастополе, Крым и референдум декабря 1991 года
whether Nicoya is a state or a province: государство Никоя или провинция
the border of Guanacaste: граница Гуанакасте

# organisations by their letters
CSTO: ОДКБ
CST: ДКБ
CIS: СНГ
ECOWAS: ЭКОВАС
COMPACT: Договор
ASSEMBLY: Ассамблея
OAS: ОАГ
SCO: ШОС
EU: ЕС
UN: ООН
UNION_STATE: Союзное государство
UNION STATE: Союзное государство
USS: ССГ
TURKIC: Тюркский союз
SAC: ЮАК
CANZ: САНЗ
CAMC: КАМС
LON: Лига Наций
AES: АГС
GUAM: ГУАМ

# places on the cards of a bookmark
Akhalkalaki: Ахалкалаки
Akhaltsikhe: Ахалцихе
Aralsk: Аральск
Astravets: Островец
Atyrau: Атырау
Baikonur: Байконур
Bakhmut: Бахмут
Balykchy: Балыкчы
Batumi: Батуми
Chelyabinsk: Челябинск
Ciudad Juárez: Сьюдад-Хуарес
Ekibastuz: Экибастуз
Engels: Энгельс
Grozny: Грозный
Kaliningrad: Калининград
Kant: Кант
Kara-Suu: Кара-Суу
Kazan: Казань
Kazbegi: Казбеги
Kelbajar: Кельбаджар
Kenema: Кенема
Khabarovsk: Хабаровск
Kherson: Херсон
Khorgos: Хоргос
Kodori: Кодори
Kono: Коно
Lachin: Лачин
Luhamaa: Лухамаа
Lungi: Лунги
Mailuu-Suu: Майлуу-Суу
Meghri: Мегри
Metsamor: Мецамор
Mexicali: Мехикали
Mozyr: Мозырь
Murmansk: Мурманск
Novorossiysk: Новороссийск
Nurek: Нурек
Omalo: Омало
Ostrovets: Островец
Paldiski: Палдиски
Pankisi: Панкиси
Petropavl: Петропавловск
Samara: Самара
Saratov: Саратов
Sayanogorsk: Саяногорск
Semey: Семей
Semipalatinsk: Семипалатинск
Sevan: Севан
Sevastopol: Севастополь
Shusha: Шуша
Smolensk: Смоленск
Sochi: Сочи
Sokh: Сох
Soligorsk: Солигорск
Sotk: Сотк
Spitak: Спитак
Stepanakert: Степанакерт
Supsa: Супса
Taldykorgan: Талдыкорган
Tartu: Тарту
Temirtau: Темиртау
Tijuana: Тихуана
Toktogul: Токтогул
Tula: Тула
Tursunzade: Турсунзаде
Ulken: Улькен
Ulyanovsk: Ульяновск
Uralsk: Уральск
Uzgen: Узген
Vardenis: Варденис
Vaziani: Вазиани
Veracruz harbour: порт Веракрус
Vozrozhdeniye: остров Возрождения
Yakutsk: Якутск
Yekaterinburg: Екатеринбург
Zhanaozen: Жанаозен
Zhodino: Жодино
Ämari: Эмари
Muynak: Муйнак
Puntarenas: Пунтаренас
Sovetskaya Gavan: Советская Гавань
Tengiz: Тенгиз
Tyumen: Тюмень
