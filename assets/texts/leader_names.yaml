# Given names and surnames from which the chronicle invents leaders. Model-labelled: chosen to be ordinary in each country, and to
# leave out the surnames of its well-known politicians. `states` are scenario ids. Women are listed only where surnames have one
# form. A catalogue spells each word under the context "person".

russian:
  states: [RUS, SIB, UNI, SUN]
  men: Andrei Viktor Gennady Igor Konstantin Leonid Oleg Pavel Roman Stepan Vadim Fyodor
  surnames: Arsenyev Beregovoi Vereshchagin Gorelov Dorokhov Yelagin Zavyalov Kashirin Ladygin Meshcherin Nelidov Ozerov Polozov Rudnev Sarychev Tveritin Uvarov Kholmogorov Cherkasov Shatrov
ukrainian:
  states: [UKR]
  men: Andriy Bohdan Vasyl Hryhoriy Dmytro Mykola Ostap Pavlo Taras Yaroslav
  women: Halyna Oksana Larysa
  surnames: Berezhniuk Verbenko Haidarenko Dibrova Zhuravel Zozulenko Kalynchuk Lozovenko Maistrenko Nechyporuk Ocheretko Pasichnyk Rudenchuk Stelmashenko Tertyshnyk Khmeliuk Cherednyk Yavorenko
belarusian:
  states: [BLR]
  men: Anatol Vasil Viktar Henadz Ihar Mikalai Piotr Uladzislau Yauhen
  women: Alena Iryna
  surnames: Astapovich Buyevich Valadzko Hrynkevich Dubovik Zhylevich Kavalionak Lapitsevich Mialeshka Navitsevich Piatrashka Rusakovich Savionak Tarasevich Khatkevich Yurchyk
armenian:
  states: [ARM]
  men: Aram Ashot Gagik Hrant Mher Norayr Ruben Suren Tigran Vahan
  women: Anahit Gayane
  surnames: Aslamazyan Berberyan Varzhapetyan Gyulumyan Darbinyants Yesayan Zurnachyan Kirakosyants Lalayan Mesropyan Nersisyants Otaryan Pirumyan Sevunts Tonikyan Khanzadyan Chilingaryan Shirinyan
azerbaijani:
  states: [AZE]
  men: Anar Elshan Farid Kamran Nariman Orkhan Rauf Tofig Vugar Zaur
  surnames: Alasgarli Babirov Valibeyli Dadashli Eyvazov Farzaliyev Gadirli Ismikhanov Jabbarli Kalantarov Mirzabeyli Novruzbeyov Rustamkhanov Safarli Tahirzade Zeynalli
georgian:
  states: [GEO]
  men: Archil Davit Giorgi Levan Merab Nodar Otar Revaz Tamaz Vakhtang
  women: Ketevan Manana
  surnames: Abuladze Berikashvili Gelovani Dvalishvili Eliava Zedgenidze Kvinikadze Lomtatidze Mchedlidze Nozadze Orjonia Pirtskhalava Robakidze Sulaberidze Tsulukidze Chkhaidze
kazakh:
  states: [KAZ]
  men: Askar Bolat Daulet Yerlan Kairat Marat Nurlan Serik Talgat Zhanibek
  surnames: Aldabergenov Baizhigitov Dauletkaliyev Yesentayev Zhaksylykov Itemgenov Kenzhegarin Myrzakhanov Nauryzbekov Orazalin Sarsenbin Toleubekov Uteshev Shalkarov Koishybayev Berdalin
kyrgyz:
  states: [KGZ]
  men: Adilet Bakyt Chyngyz Emil Kubat Melis Mirlan Nurbek Talant Ulan
  surnames: Alymkulov Borubayev Chotonov Duishembiyev Esenkulov Jakypbekov Kozhomkulov Moldokanov Nazarkulov Orozaliyev Satarkulov Toktonazarov Usupbekov Sherimbekov Kydyrmayev Beishekeyev
tajik:
  states: [TJK]
  men: Anvar Daler Farrukh Firuz Jamshed Khurshed Manuchehr Parviz Suhrob
  surnames: Ashurmatov Bobokalonov Davlatshoyev Fayzulloyev Gadoyev Hakimzoda Kholnazarov Loiqov Mirzosharifov Nekqadamov Odinayev Pirnazarov Rajabaliyev Sangov Tabarov Vohidzoda
uzbek:
  states: [UZB]
  men: Alisher Bakhtiyor Dilshod Farhod Jahongir Otabek Ravshan Sherzod Ulugbek
  surnames: Abdujabborov Boymurodov Choriyev Eshonkulov Fozilbekov Holmatov Jurakulov Kuchkorov Mamatkulov Normatov Ochilov Rustambekov Sobitov Toshpulatov Urinboyev Yodgorov
turkmen:
  states: [TKM]
  men: Aman Batyr Begench Dovlet Guvanch Maksat Merdan Myrat Yazmyrat
  surnames: Akmyradov Bayramgeldiyev Charyyarov Durdyklychev Esenov Garlyyev Hangeldiyev Ilamanov Kakabayev Mollayev Nobatov Ovezmyradov Sahedov Tachmammedov Veliyev Yagshyyev
tatar:
  states: [TAT]
  men: Airat Damir Ildar Lenar Nail Rafael Rinat
  surnames: Akhmetzyanov Bikmullin Valiakhmetov Gainutdinov Davletshin Zinnatullin Latfullin Mingazov Nigmatzyanov Sitdikov Fatkhullin Yarullin
romanian:
  states: [MDA, ROU]
  men: Andrei Dorin Gheorghe Ion Mihai Nicolae Radu Tudor Vasile
  women: Doina Viorica
  surnames: Arnaut Bostan Cazacu Dascalu Frunzeanu Gradinaru Ianovici Lozovanu Morarescu Negrescu Olaru Prisacaru Rotundu Scutaru Tabacaru Ursachi Vieru Zaharia
serbian:
  states: [SRB, MNE]
  men: Branko Dejan Dragan Goran Milan Nenad Predrag Slavko
  women: Jasmina Vesna
  surnames: Arsenijević Blagojević Cvetinović Damnjanović Gavrilović Jevremović Kostadinović Lazarević Milenković Obrenić Pantelić Radivojević Simeunović Trifunović Vasiljković Živanović
turkish:
  states: [TUR]
  men: Cem Erdal Haluk Kerem Levent Murat Orhan Selim Tarık
  women: Aylin Nermin
  surnames: Akbulak Bozdemir Çamlıbel Dağdelen Erkoç Göktepe Işıkdağ Karabulut Kocatürk Özkanlı Pekcan Sarıgöl Tanyeli Uzunalp Yalçınöz Yurdakul Demirsoy Ersöz
iranian:
  states: [IRN]
  men: Abbas Davud Hamid Javad Kazem Majid Morteza Naser Reza
  surnames: Abarkuhi Bojnurdi Damghani Estahbani Farahmand Golestani Kermanpur Lavasanian Meybodi Natanzi Ravandi Saveji Tafreshi Zavarei
afghan:
  states: [AFG]
  men: Aziz Daud Farid Habib Jalil Latif Nasir Wahid Zalmai
  surnames: Andarabwal Baghlani Charkhi Farahi Ghorbandi Kohdamani Laghmanwal Maiwandi Nijrabi Paghmani Sangari Tagabi Urgunwal Zurmati Khostwal Rustaqi
chinese:
  states: [CHN, IMC]
  surname_first: true
  men: Changlin Dewen Guoliang Haifeng Jiansheng Mingde Shuren Weiguang Yongnian Zhenhai
  surnames: Bai Cui Dou Fang Geng Kang Lan Mo Niu Pei Qu Shao Tan Weng
american:
  states: [USA, CAN]
  men: Alan Charles Daniel Douglas Frank Howard Martin Russell Thomas Walter
  women: Carol Ellen Joanne
  surnames: Ashcombe Brandell Calloway Denholm Eastlake Fenwright Garrity Hallam Kessler Lathrop Merriman Norcott Prewitt Rainsford Stroud Whitlock
british:
  states: [GBR, ANZ, ECF, AUS, NZL]
  men: Adrian Colin Edmund Giles Hugh Ian Malcolm Philip Simon
  women: Alison Fiona Judith
  surnames: Aldersey Birtwell Cattermole Dunmore Ellwand Fairhurst Gresley Harcombe Inskip Kenworth Lockyer Marchbank Pemberley Radwell Selwood Thackray Wetherall Yelland
french:
  states: [FRA, BEL, LUX]
  men: Alain Bertrand Étienne Gérard Henri Laurent Olivier Thierry
  women: Claire Hélène Sylvie
  surnames: Aubertin Bellecour Chastenet Delorme Estival Fauvarel Grandval Lavergne Marcillac Noirot Perrochon Rivoal Sauvestre Tessandier Vauquelin Verdurand
german:
  states: [DEU, AUT]
  men: Bernd Dieter Jürgen Klaus Matthias Rainer Stefan Ulrich
  women: Birgit Renate Sabine
  surnames: Ahlbrecht Brinkhoff Dornbusch Eschweiler Feldkamp Grunewald Hollerbach Kettner Lindhorst Mertesheim Nordhoff Overbeck Reinecke Steinhauer Tiedemann Wendland Ziegenhain Wittkamp
spanish:
  states: [ESP, ANU, ARG, BOL, CHL, COL, CRI, CUB, DOM, ECU, GTM, HND, MEX, NCY, NIC, PAN, PER, PRY, SLV, URY, VEN]
  men: Alonso Emilio Esteban Gonzalo Ignacio Joaquín Ramiro Rodrigo Tomás Vicente
  women: Amalia Beatriz Inés
  surnames: Almonacid Barrantes Cifuentes Dorantes Escalante Ferrándiz Galindo Hinojosa Izaguirre Jaramillo Landaverde Mondragón Narváez Olmedo Pedraza Quintanar Robledo Salcedo Tejerina Urbina Valcárcel Zamudio Arriaga Bustillo Carranco Montalbán
portuguese:
  states: [BRA, PRT, CPV, GNB]
  men: Afonso Álvaro Duarte Henrique Nuno Otávio Renato Vasco
  women: Helena Teresa
  surnames: Alvarenga Bettencourt Carvalhal Drummond Figueiral Gouveia Lacerdino Magalhão Noronha Peçanha Quaresma Rebouças Sarmento Taveira Valadares Vilarinho
ethiopian:
  states: [ETH, ERI]
  men: Alemu Berhane Dawit Fikre Kidane Mulugeta Tekle Yonas
  surnames: Andemariam Beyene Fessehaye Gebrekidan Habtemichael Kahsay Mebrahtu Negassi Tesfalem Weldeab Yohannes Zerai
south_sudanese:
  states: [SSD]
  men: Abraham Daniel Gabriel Isaac Moses Simon
  surnames: Achiek Bol Chuol Gatkuoth Kenyi Ladu Majok Ngor Ruot Wol
sahelian:
  states: [MLI, GIN, SEN, GMB, BFA, NER, CIV]
  men: Abdoulaye Bakary Cheick Demba Idrissa Lassana Oumar Seydou Souleymane Yacouba
  surnames: Bagayoko Berthé Dabo Diaby Diakhaté Doucouré Fadiga Gassama Kanouté Konaté-Sy Magassa Niakaté Simaga Samassa Sangaré Siby Tandia Tounkara Wagué Yattara
beninese:
  states: [BEN, TGO]
  men: Ayité Codjo Comlan Koffi Lucien Messan Prosper
  surnames: Adjovi Agossou Amouzou Attiogbé Dossavi Gbaguidi Hounsa Kouassivi Locossou Sossou Tossou Zannou
ghanaian:
  states: [GHA]
  men: Ebo Kwabena Kwaku Kwesi Samuel Yaw
  surnames: Acquaye Amponsem Bediako Darkwa Essilfie Frimpong Gyamera Nkansah Oduro Sarkodee Tetteh Yeboah
nigerian:
  states: [NGA]
  men: Daniel Emmanuel Felix Gabriel Julius Solomon
  surnames: Adegoke Akinwande Bamidele Danladi Ekwueze Igbokwe Maikudi Nwachukwu Ogunleye Okereke Oyelaran Tanko
liberian:
  states: [LBR, SLE]
  men: Alfred Augustine Edwin Francis Josiah Moses
  surnames: Bockari Fahnbul Gbondo Kallon Kollie Lahai Massaley Momolu Sandy Sumo Vandi Zinnah
arabic:
  states: [DZA, LBY, MAR, MRT, IRQ, SYR]
  men: Adel Farouk Hisham Karim Mounir Nabil Rashid Tarek
  surnames: Attar Barakat Dabbagh Fakhouri Ghazal Hallak Kattan Mahfouz Naggar Qassab Sabbagh Tahhan Warrak Zayyat
