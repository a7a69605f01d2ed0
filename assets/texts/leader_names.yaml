# Given names and surnames from which the chronicle invents leaders, as "English Russian" pairs. Model-labelled: chosen to be
# ordinary in each country, and to leave out the surnames of its well-known politicians. `states` are scenario ids. Women are
# listed only where surnames have one form.

russian:
  states: [RUS, SIB, UNI, SUN]
  men: Andrei Андрей, Viktor Виктор, Gennady Геннадий, Igor Игорь, Konstantin Константин, Leonid Леонид, Oleg Олег, Pavel Павел, Roman Роман, Stepan Степан, Vadim Вадим, Fyodor Фёдор
  surnames: Arsenyev Арсеньев, Beregovoi Береговой, Vereshchagin Верещагин, Gorelov Горелов, Dorokhov Дорохов, Yelagin Елагин, Zavyalov Завьялов, Kashirin Каширин, Ladygin Ладыгин, Meshcherin Мещерин, Nelidov Нелидов, Ozerov Озеров, Polozov Полозов, Rudnev Руднев, Sarychev Сарычев, Tveritin Тверитин, Uvarov Уваров, Kholmogorov Холмогоров, Cherkasov Черкасов, Shatrov Шатров
ukrainian:
  states: [UKR]
  men: Andriy Андрей, Bohdan Богдан, Vasyl Василий, Hryhoriy Григорий, Dmytro Дмитрий, Mykola Николай, Ostap Остап, Pavlo Павел, Taras Тарас, Yaroslav Ярослав
  women: Halyna Галина, Oksana Оксана, Larysa Лариса
  surnames: Berezhniuk Бережнюк, Verbenko Вербенко, Haidarenko Гайдаренко, Dibrova Диброва, Zhuravel Журавель, Zozulenko Зозуленко, Kalynchuk Калинчук, Lozovenko Лозовенко, Maistrenko Майстренко, Nechyporuk Нечипорук, Ocheretko Очеретько, Pasichnyk Пасечник, Rudenchuk Руденчук, Stelmashenko Стельмашенко, Tertyshnyk Тертышник, Khmeliuk Хмелюк, Cherednyk Чередник, Yavorenko Яворенко
belarusian:
  states: [BLR]
  men: Anatol Анатолий, Vasil Василий, Viktar Виктор, Henadz Геннадий, Ihar Игорь, Mikalai Николай, Piotr Пётр, Uladzislau Владислав, Yauhen Евгений
  women: Alena Елена, Iryna Ирина
  surnames: Astapovich Астапович, Buyevich Буевич, Valadzko Володько, Hrynkevich Гринкевич, Dubovik Дубовик, Zhylevich Жилевич, Kavalionak Ковалёнок, Lapitsevich Лапицевич, Mialeshka Мелешко, Navitsevich Новицевич, Piatrashka Петрашко, Rusakovich Русакович, Savionak Савёнок, Tarasevich Тарасевич, Khatkevich Хаткевич, Yurchyk Юрчик
armenian:
  states: [ARM]
  men: Aram Арам, Ashot Ашот, Gagik Гагик, Hrant Грант, Mher Мгер, Norayr Норайр, Ruben Рубен, Suren Сурен, Tigran Тигран, Vahan Ваган
  women: Anahit Анаит, Gayane Гаяне
  surnames: Aslamazyan Асламазян, Berberyan Берберян, Varzhapetyan Варжапетян, Gyulumyan Гюлумян, Darbinyants Дарбинянц, Yesayan Есаян, Zurnachyan Зурначян, Kirakosyants Киракосянц, Lalayan Лалаян, Mesropyan Месропян, Nersisyants Нерсисянц, Otaryan Отарян, Pirumyan Пирумян, Sevunts Севунц, Tonikyan Тоникян, Khanzadyan Ханзадян, Chilingaryan Чилингарян, Shirinyan Ширинян
azerbaijani:
  states: [AZE]
  men: Anar Анар, Elshan Эльшан, Farid Фарид, Kamran Кямран, Nariman Нариман, Orkhan Орхан, Rauf Рауф, Tofig Тофик, Vugar Вугар, Zaur Заур
  surnames: Alasgarli Алескерли, Babirov Бабиров, Valibeyli Велибейли, Dadashli Дадашлы, Eyvazov Эйвазов, Farzaliyev Фарзалиев, Gadirli Гадирли, Ismikhanov Исмиханов, Jabbarli Джаббарлы, Kalantarov Калантаров, Mirzabeyli Мирзабейли, Novruzbeyov Новрузбеков, Rustamkhanov Рустамханов, Safarli Сафарли, Tahirzade Тахирзаде, Zeynalli Зейналлы
georgian:
  states: [GEO]
  men: Archil Арчил, Davit Давид, Giorgi Георгий, Levan Леван, Merab Мераб, Nodar Нодар, Otar Отар, Revaz Реваз, Tamaz Тамаз, Vakhtang Вахтанг
  women: Ketevan Кетеван, Manana Манана
  surnames: Abuladze Абуладзе, Berikashvili Берикашвили, Gelovani Геловани, Dvalishvili Двалишвили, Eliava Элиава, Zedgenidze Зедгенидзе, Kvinikadze Квиникадзе, Lomtatidze Ломтатидзе, Mchedlidze Мчедлидзе, Nozadze Нозадзе, Orjonia Орджония, Pirtskhalava Пирцхалава, Robakidze Робакидзе, Sulaberidze Сулаберидзе, Tsulukidze Цулукидзе, Chkhaidze Чхаидзе
kazakh:
  states: [KAZ]
  men: Askar Аскар, Bolat Болат, Daulet Даулет, Yerlan Ерлан, Kairat Кайрат, Marat Марат, Nurlan Нурлан, Serik Серик, Talgat Талгат, Zhanibek Жанибек
  surnames: Aldabergenov Алдабергенов, Baizhigitov Байжигитов, Dauletkaliyev Даулеткалиев, Yesentayev Есентаев, Zhaksylykov Жаксылыков, Itemgenov Итемгенов, Kenzhegarin Кенжегарин, Myrzakhanov Мырзаханов, Nauryzbekov Наурызбеков, Orazalin Оразалин, Sarsenbin Сарсенбин, Toleubekov Толеубеков, Uteshev Утешев, Shalkarov Шалкаров, Koishybayev Койшибаев, Berdalin Бердалин
kyrgyz:
  states: [KGZ]
  men: Adilet Адилет, Bakyt Бакыт, Chyngyz Чингиз, Emil Эмиль, Kubat Кубат, Melis Мелис, Mirlan Мирлан, Nurbek Нурбек, Talant Талант, Ulan Улан
  surnames: Alymkulov Алымкулов, Borubayev Борубаев, Chotonov Чотонов, Duishembiyev Дуйшембиев, Esenkulov Эсенкулов, Jakypbekov Жакыпбеков, Kozhomkulov Кожомкулов, Moldokanov Молдоканов, Nazarkulov Назаркулов, Orozaliyev Орозалиев, Satarkulov Сатаркулов, Toktonazarov Токтоназаров, Usupbekov Усупбеков, Sherimbekov Шеримбеков, Kydyrmayev Кыдырмаев, Beishekeyev Бейшекеев
tajik:
  states: [TJK]
  men: Anvar Анвар, Daler Далер, Farrukh Фаррух, Firuz Фируз, Jamshed Джамшед, Khurshed Хуршед, Manuchehr Манучехр, Parviz Парвиз, Suhrob Сухроб
  surnames: Ashurmatov Ашурматов, Bobokalonov Бобокалонов, Davlatshoyev Давлатшоев, Fayzulloyev Файзуллоев, Gadoyev Гадоев, Hakimzoda Хакимзода, Kholnazarov Холназаров, Loiqov Лоиков, Mirzosharifov Мирзошарифов, Nekqadamov Неккадамов, Odinayev Одинаев, Pirnazarov Пирназаров, Rajabaliyev Раджабалиев, Sangov Сангов, Tabarov Табаров, Vohidzoda Вохидзода
uzbek:
  states: [UZB]
  men: Alisher Алишер, Bakhtiyor Бахтиёр, Dilshod Дильшод, Farhod Фарход, Jahongir Джахонгир, Otabek Отабек, Ravshan Равшан, Sherzod Шерзод, Ulugbek Улугбек
  surnames: Abdujabborov Абдужабборов, Boymurodov Боймуродов, Choriyev Чориев, Eshonkulov Эшонкулов, Fozilbekov Фозилбеков, Holmatov Холматов, Jurakulov Журакулов, Kuchkorov Кучкоров, Mamatkulov Маматкулов, Normatov Норматов, Ochilov Очилов, Rustambekov Рустамбеков, Sobitov Собитов, Toshpulatov Тошпулатов, Urinboyev Уринбоев, Yodgorov Ёдгоров
turkmen:
  states: [TKM]
  men: Aman Аман, Batyr Батыр, Begench Бегенч, Dovlet Довлет, Guvanch Гуванч, Maksat Максат, Merdan Мердан, Myrat Мурад, Yazmyrat Язмурад
  surnames: Akmyradov Акмурадов, Bayramgeldiyev Байрамгельдыев, Charyyarov Чарыяров, Durdyklychev Дурдыклычев, Esenov Эсенов, Garlyyev Гарлыев, Hangeldiyev Хангельдыев, Ilamanov Иламанов, Kakabayev Какабаев, Mollayev Моллаев, Nobatov Нобатов, Ovezmyradov Овезмурадов, Sahedov Сахедов, Tachmammedov Тачмамедов, Veliyev Велиев, Yagshyyev Ягшиев
tatar:
  states: [TAT]
  men: Airat Айрат, Damir Дамир, Ildar Ильдар, Lenar Ленар, Nail Наиль, Rafael Рафаэль, Rinat Ринат
  surnames: Akhmetzyanov Ахметзянов, Bikmullin Бикмуллин, Valiakhmetov Валиахметов, Gainutdinov Гайнутдинов, Davletshin Давлетшин, Zinnatullin Зиннатуллин, Latfullin Латфуллин, Mingazov Мингазов, Nigmatzyanov Нигматзянов, Sitdikov Ситдиков, Fatkhullin Фатхуллин, Yarullin Яруллин
romanian:
  states: [MDA, ROU]
  men: Andrei Андрей, Dorin Дорин, Gheorghe Георге, Ion Ион, Mihai Михай, Nicolae Николае, Radu Раду, Tudor Тудор, Vasile Василе
  women: Doina Дойна, Viorica Виорика
  surnames: Arnaut Арнаут, Bostan Бостан, Cazacu Казаку, Dascalu Даскэлу, Frunzeanu Фрунзяну, Gradinaru Грэдинару, Ianovici Янович, Lozovanu Лозовану, Morarescu Морэреску, Negrescu Негреску, Olaru Олару, Prisacaru Присэкару, Rotundu Ротунду, Scutaru Скутару, Tabacaru Табакару, Ursachi Урсаки, Vieru Виеру, Zaharia Захария
serbian:
  states: [SRB, MNE]
  men: Branko Бранко, Dejan Деян, Dragan Драган, Goran Горан, Milan Милан, Nenad Ненад, Predrag Предраг, Slavko Славко
  women: Jasmina Ясмина, Vesna Весна
  surnames: Arsenijević Арсениевич, Blagojević Благоевич, Cvetinović Цветинович, Damnjanović Дамнянович, Gavrilović Гаврилович, Jevremović Евремович, Kostadinović Костадинович, Lazarević Лазаревич, Milenković Миленкович, Obrenić Обренич, Pantelić Пантелич, Radivojević Радивоевич, Simeunović Симеунович, Trifunović Трифунович, Vasiljković Василькович, Živanović Живанович
turkish:
  states: [TUR]
  men: Cem Джем, Erdal Эрдал, Haluk Халук, Kerem Керем, Levent Левент, Murat Мурат, Orhan Орхан, Selim Селим, Tarık Тарык
  women: Aylin Айлин, Nermin Нермин
  surnames: Akbulak Акбулак, Bozdemir Боздемир, Çamlıbel Чамлыбель, Dağdelen Дагделен, Erkoç Эркоч, Göktepe Гёктепе, Işıkdağ Ышыкдаг, Karabulut Карабулут, Kocatürk Коджатюрк, Özkanlı Озканлы, Pekcan Пекджан, Sarıgöl Сарыгёль, Tanyeli Таньели, Uzunalp Узуналп, Yalçınöz Ялчыноз, Yurdakul Юрдакул, Demirsoy Демирсой, Ersöz Эрсёз
iranian:
  states: [IRN]
  men: Abbas Аббас, Davud Давуд, Hamid Хамид, Javad Джавад, Kazem Казем, Majid Маджид, Morteza Мортеза, Naser Насер, Reza Реза
  surnames: Abarkuhi Абаркухи, Bojnurdi Боджнурди, Damghani Дамгани, Estahbani Эстахбани, Farahmand Фарахманд, Golestani Голестани, Kermanpur Керманпур, Lavasanian Лавасаниан, Meybodi Мейбоди, Natanzi Натанзи, Ravandi Раванди, Saveji Саведжи, Tafreshi Тафреши, Zavarei Завареи
afghan:
  states: [AFG]
  men: Aziz Азиз, Daud Дауд, Farid Фарид, Habib Хабиб, Jalil Джалиль, Latif Латиф, Nasir Насир, Wahid Вахид, Zalmai Залмай
  surnames: Andarabwal Андарабваль, Baghlani Баглани, Charkhi Чархи, Farahi Фарахи, Ghorbandi Горбанди, Kohdamani Кохдамани, Laghmanwal Лагманваль, Maiwandi Майванди, Nijrabi Ниджраби, Paghmani Пагмани, Sangari Сангари, Tagabi Тагаби, Urgunwal Ургунваль, Zurmati Зурмати, Khostwal Хостваль, Rustaqi Рустаки
chinese:
  states: [CHN, IMC]
  surname_first: true
  men: Changlin Чанлинь, Dewen Дэвэнь, Guoliang Голян, Haifeng Хайфэн, Jiansheng Цзяньшэн, Mingde Миндэ, Shuren Шужэнь, Weiguang Вэйгуан, Yongnian Юннянь, Zhenhai Чжэньхай
  surnames: Bai Бай, Cui Цуй, Dou Доу, Fang Фан, Geng Гэн, Kang Кан, Lan Лань, Mo Мо, Niu Ню, Pei Пэй, Qu Цюй, Shao Шао, Tan Тань, Weng Вэн
american:
  states: [USA, CAN]
  men: Alan Алан, Charles Чарльз, Daniel Дэниел, Douglas Дуглас, Frank Фрэнк, Howard Говард, Martin Мартин, Russell Рассел, Thomas Томас, Walter Уолтер
  women: Carol Кэрол, Ellen Эллен, Joanne Джоан
  surnames: Ashcombe Эшком, Brandell Брэнделл, Calloway Кэллоуэй, Denholm Денхолм, Eastlake Истлейк, Fenwright Фенрайт, Garrity Гэррити, Hallam Халлам, Kessler Кесслер, Lathrop Латроп, Merriman Мерриман, Norcott Норкотт, Prewitt Пруитт, Rainsford Рейнсфорд, Stroud Страуд, Whitlock Уитлок
british:
  states: [GBR, ANZ, ECF, AUS, NZL]
  men: Adrian Эдриан, Colin Колин, Edmund Эдмунд, Giles Джайлс, Hugh Хью, Ian Иэн, Malcolm Малькольм, Philip Филип, Simon Саймон
  women: Alison Элисон, Fiona Фиона, Judith Джудит
  surnames: Aldersey Олдерси, Birtwell Бертуэлл, Cattermole Каттермол, Dunmore Данмор, Ellwand Элванд, Fairhurst Фэрхерст, Gresley Гресли, Harcombe Харком, Inskip Инскип, Kenworth Кенуорт, Lockyer Локьер, Marchbank Марчбанк, Pemberley Пемберли, Radwell Радуэлл, Selwood Селвуд, Thackray Такрей, Wetherall Уэзеролл, Yelland Йелланд
french:
  states: [FRA, BEL, LUX]
  men: Alain Ален, Bertrand Бертран, Étienne Этьен, Gérard Жерар, Henri Анри, Laurent Лоран, Olivier Оливье, Thierry Тьерри
  women: Claire Клер, Hélène Элен, Sylvie Сильви
  surnames: Aubertin Обертен, Bellecour Белькур, Chastenet Шастене, Delorme Делорм, Estival Эстиваль, Fauvarel Фоварель, Grandval Гранваль, Lavergne Лавернь, Marcillac Марсийяк, Noirot Нуаро, Perrochon Перрошон, Rivoal Ривоаль, Sauvestre Совестр, Tessandier Тессандье, Vauquelin Воклен, Verdurand Вердюран
german:
  states: [DEU, AUT]
  men: Bernd Бернд, Dieter Дитер, Jürgen Юрген, Klaus Клаус, Matthias Маттиас, Rainer Райнер, Stefan Штефан, Ulrich Ульрих
  women: Birgit Биргит, Renate Ренате, Sabine Сабине
  surnames: Ahlbrecht Альбрехт, Brinkhoff Бринкхоф, Dornbusch Дорнбуш, Eschweiler Эшвайлер, Feldkamp Фельдкамп, Grunewald Груневальд, Hollerbach Холлербах, Kettner Кеттнер, Lindhorst Линдхорст, Mertesheim Мертесхайм, Nordhoff Нордхоф, Overbeck Овербек, Reinecke Райнеке, Steinhauer Штайнхауэр, Tiedemann Тидеман, Wendland Вендланд, Ziegenhain Цигенхайн, Wittkamp Витткамп
spanish:
  states: [ESP, ANU, ARG, BOL, CHL, COL, CRI, CUB, DOM, ECU, GTM, HND, MEX, NCY, NIC, PAN, PER, PRY, SLV, URY, VEN]
  men: Alonso Алонсо, Emilio Эмилио, Esteban Эстебан, Gonzalo Гонсало, Ignacio Игнасио, Joaquín Хоакин, Ramiro Рамиро, Rodrigo Родриго, Tomás Томас, Vicente Висенте
  women: Amalia Амалия, Beatriz Беатрис, Inés Инес
  surnames: Almonacid Альмонасид, Barrantes Баррантес, Cifuentes Сифуэнтес, Dorantes Дорантес, Escalante Эскаланте, Ferrándiz Феррандис, Galindo Галиндо, Hinojosa Инохоса, Izaguirre Исагирре, Jaramillo Харамильо, Landaverde Ландаверде, Mondragón Мондрагон, Narváez Нарваэс, Olmedo Ольмедо, Pedraza Педраса, Quintanar Кинтанар, Robledo Робледо, Salcedo Сальседо, Tejerina Техерина, Urbina Урбина, Valcárcel Валькарсель, Zamudio Самудио, Arriaga Арриага, Bustillo Бустильо, Carranco Карранко, Montalbán Монтальбан
portuguese:
  states: [BRA, PRT, CPV, GNB]
  men: Afonso Афонсу, Álvaro Алвару, Duarte Дуарте, Henrique Энрике, Nuno Нуну, Otávio Отавиу, Renato Ренату, Vasco Вашку
  women: Helena Элена, Teresa Тереза
  surnames: Alvarenga Алваренга, Bettencourt Бетанкур, Carvalhal Карвальял, Drummond Друммонд, Figueiral Фигейрал, Gouveia Говейя, Lacerdino Ласердину, Magalhão Магальян, Noronha Норонья, Peçanha Песанья, Quaresma Куарежма, Rebouças Ребоусас, Sarmento Сарменту, Taveira Тавейра, Valadares Валадарес, Vilarinho Виларинью
ethiopian:
  states: [ETH, ERI]
  men: Alemu Алему, Berhane Берхане, Dawit Давит, Fikre Фикре, Kidane Кидане, Mulugeta Мулугета, Tekle Текле, Yonas Йонас
  surnames: Andemariam Андемариам, Beyene Бейене, Fessehaye Фессехайе, Gebrekidan Гебрекидан, Habtemichael Хабтемикаэль, Kahsay Кахсай, Mebrahtu Мебрахту, Negassi Негасси, Tesfalem Тесфалем, Weldeab Вельдеаб, Yohannes Йоханнес, Zerai Зерай
south_sudanese:
  states: [SSD]
  men: Abraham Абрахам, Daniel Даниэль, Gabriel Габриэль, Isaac Айзек, Moses Мозес, Simon Саймон
  surnames: Achiek Ачиек, Bol Бол, Chuol Чуол, Gatkuoth Гаткуот, Kenyi Кеньи, Ladu Ладу, Majok Маджок, Ngor Нгор, Ruot Руот, Wol Вол
sahelian:
  states: [MLI, GIN, SEN, GMB, BFA, NER, CIV]
  men: Abdoulaye Абдулай, Bakary Бакари, Cheick Шейк, Demba Демба, Idrissa Идрисса, Lassana Лассана, Oumar Умар, Seydou Сейду, Souleymane Сулейман, Yacouba Якуба
  surnames: Bagayoko Багайоко, Berthé Берте, Dabo Дабо, Diaby Диаби, Diakhaté Диахате, Doucouré Дукуре, Fadiga Фадига, Gassama Гассама, Kanouté Кануте, Konaté-Sy Конате-Си, Magassa Магасса, Niakaté Ниакате, Simaga Симага, Samassa Самасса, Sangaré Сангаре, Siby Сиби, Tandia Тандия, Tounkara Тункара, Wagué Ваге, Yattara Яттара
beninese:
  states: [BEN, TGO]
  men: Ayité Айите, Codjo Коджо, Comlan Комлан, Koffi Коффи, Lucien Люсьен, Messan Мессан, Prosper Проспер
  surnames: Adjovi Аджови, Agossou Агоссу, Amouzou Амузу, Attiogbé Аттиогбе, Dossavi Доссави, Gbaguidi Гбагиди, Hounsa Хунса, Kouassivi Куассиви, Locossou Локоссу, Sossou Соссу, Tossou Тоссу, Zannou Занну
ghanaian:
  states: [GHA]
  men: Ebo Эбо, Kwabena Квабена, Kwaku Кваку, Kwesi Квеси, Samuel Самуэль, Yaw Яу
  surnames: Acquaye Аквайе, Amponsem Ампонсем, Bediako Бедиако, Darkwa Дарква, Essilfie Эссилфи, Frimpong Фримпонг, Gyamera Гьямера, Nkansah Нканса, Oduro Одуро, Sarkodee Саркоди, Tetteh Тетте, Yeboah Йебоа
nigerian:
  states: [NGA]
  men: Daniel Даниэль, Emmanuel Эммануэль, Felix Феликс, Gabriel Габриэль, Julius Джулиус, Solomon Соломон
  surnames: Adegoke Адегоке, Akinwande Акинванде, Bamidele Бамиделе, Danladi Данлади, Ekwueze Эквуэзе, Igbokwe Игбокве, Maikudi Майкуди, Nwachukwu Нвачукву, Ogunleye Огунлейе, Okereke Окереке, Oyelaran Ойеларан, Tanko Танко
liberian:
  states: [LBR, SLE]
  men: Alfred Альфред, Augustine Огастин, Edwin Эдвин, Francis Фрэнсис, Josiah Джозайя, Moses Мозес
  surnames: Bockari Бокари, Fahnbul Фанбул, Gbondo Гбондо, Kallon Каллон, Kollie Колли, Lahai Лахаи, Massaley Массалей, Momolu Момолу, Sandy Сэнди, Sumo Сумо, Vandi Ванди, Zinnah Зинна
arabic:
  states: [DZA, LBY, MAR, MRT, IRQ, SYR]
  men: Adel Адель, Farouk Фарук, Hisham Хишам, Karim Карим, Mounir Мунир, Nabil Набиль, Rashid Рашид, Tarek Тарек
  surnames: Attar Аттар, Barakat Баракат, Dabbagh Даббаг, Fakhouri Фахури, Ghazal Газаль, Hallak Халлак, Kattan Каттан, Mahfouz Махфуз, Naggar Наггар, Qassab Кассаб, Sabbagh Саббаг, Tahhan Таххан, Warrak Варрак, Zayyat Зайят
