# How Russian inflects names and terms that are given in the nominative. Model-labelled.
#
# A translation asks for a form with `{state:gen}`, for a preposition with its form with `{state:in}`, and for agreement with
# `{state:m=подписал|f=подписала|n=подписало|pl=подписали}`.

forms: [gen, dat, acc, ins, pre]
# `you` is for the reader, who takes verbs of the second person.
genders: [m, f, n, pl, you]
# The form that replaces another for a noun marked `animate` and for its modifiers.
animate: {acc: gen}
# A capitalised name after one of these inflects too: Боснии и Герцеговины.
conjunctions: [и]

# `variants` are tried in order, each with a regular expression for the beginning of the nominative.
prepositions:
  in:
    word: в
    form: pre
    variants:
      на: &surfaces '(Украина|Куба|Кипр|Северный Кипр|Мальта|Ямайка|Гаити|Гренада|Доминика|Барбадос|Мадагаскар|Маврикий|Тайвань|Шри-Ланка|Филиппины|Мальдивы|Багамы|Коморы|Сейшелы|Фиджи|Самоа|Сахалин|Камчатка|Чукотка|Аляска|Урал|Алтай|Памир|Каспий|Байконур|Балканы|Дальний Восток|(\w+ )?([Оо]строва?|[Пп]олуостров|Кавказ)|([\w-]+ ){0,3}(\w*[Бб]аза|[Аа]эродром|[Кк]осмодром|[Пп]олигон|[Сс]танция|[Гг]раница|[Тт]ерритория|[Пп]еревал|[Зз]астава|[Пп]лотина|[Дд]орога|[Тт]расса|[Мм]ост|[Вв]ысоты|[Пп]ереправа|[Пп]аром|[Сс]тадион|[Пп]лощадь|[Вв]одозабор|ГЭС))\b'
      во: &clusters '[ВвФф][бвгджзклмнпрстфхцчшщь]|Льв'
  to: {word: в, form: acc, variants: {на: *surfaces, во: *clusters}}
  from: {word: из, form: gen, variants: {с: *surfaces}}
  with: {word: с, form: ins, variants: {со: '[СсЗзШшЖж][бвгджзклмнпрстфхцчшщ]|[Щщ]|все|Вс|мног'}}
  about: {word: о, form: pre, variants: {об: '[АаИиОоУуЭэ]'}}

# Classes of words. One is chosen by the whole word (`words`), or else by the longest of the `endings`. It removes `cut` letters
# and appends the ending in `add` for each form, where `-` is none. A class without `add` does not inflect, and neither does a
# word without a class, such as an abbreviation. In a phrase, the first noun and the modifiers before it inflect.
things:
  # adjectives and ordinals
  - {modifier: true, gender: m, cut: 2, add: ого ому ый ым ом, endings: ый}
  - {modifier: true, gender: m, cut: 2, add: ого ому ий им ом, endings: ский цкий ткий икий зкий лкий пкий гкий гий хий}
  - {modifier: true, gender: m, cut: 2, add: его ему ий им ем, endings: жний дний хний нний тний шний льний ший чий щий}
  - {modifier: true, gender: m, cut: 2, add: ого ому ой ым ом, endings: евой овой жной тной сной вной дной ьной рной, words: второй шестой седьмой восьмой}
  - {modifier: true, gender: m, cut: 2, add: ого ому ой им ом, endings: ской, words: большой другой чужой}
  - {modifier: true, gender: m, cut: 1, add: го му й м м, endings: -й}
  - {modifier: true, gender: f, cut: 2, add: ой ой ую ой ой, endings: ая}
  - {modifier: true, gender: f, cut: 2, add: ей ей ую ей ей, endings: щая чая йшая}
  - {modifier: true, gender: f, cut: 2, add: ей ей юю ей ей, endings: яя}
  - {modifier: true, gender: f, cut: 1, add: й й ю й й, endings: -я}
  - {modifier: true, gender: f, cut: 1, add: ей ей у ей ей, words: ваша наша}
  - {modifier: true, gender: m, add: его ему - им ем, words: ваш наш}
  - {modifier: true, gender: n, cut: 1, add: его ему е им ем, words: ваше наше}
  - {modifier: true, gender: pl, cut: 1, add: их им и ими их, words: ваши наши}
  - {modifier: true, gender: n, cut: 2, add: ого ому ое ым ом, endings: ое}
  - {modifier: true, gender: n, cut: 2, add: ого ому ое им ом, endings: кое гое хое}
  - {modifier: true, gender: n, cut: 2, add: его ему ее им ем, endings: нее щее шее}
  - {modifier: true, gender: pl, cut: 2, add: ых ым ые ыми ых, endings: ые}
  - {modifier: true, gender: pl, cut: 2, add: их им ие ими их, endings: кие гие щие шие жние дние хние нние вние}
  - {modifier: true, words: более менее}
  # masculine nouns
  - {gender: m, add: а у - ом е, endings: б в г д з к л м н п р с т ф х ж ч ш щ ц}
  - {gender: m, cut: 1, add: я ю й ем е, endings: й}
  - {gender: m, cut: 1, add: я ю й ем и, endings: ий}
  - {gender: m, cut: 1, add: я ю ь ем е, endings: ь}
  - {gender: m, cut: 2, add: та ту ет том те, words: Египет}
  - {gender: m, cut: 2, add: ца цу ец цом це, words: Островец дворец конец}
  - {gender: m, cut: 2, add: ка ку ок ком ке, words: порядок посёлок участок}
  - {gender: m, add: а у - ем е, words: Бангладеш месяц}
  - {gender: m, animate: true, add: а у а ом е, words: член президент министр премьер-министр союзник партнёр кандидат генсек противник агрессор лидер}
  - {gender: m, animate: true, cut: 1, add: я ю я ем е, words: председатель наблюдатель покровитель}
  - {gender: m, animate: true, cut: 1, add: я ю я ём е, words: секретарь}
  - {gender: pl, animate: true, cut: 1, add: ей ям ей ями ях, words: наблюдатели}
  # feminine nouns
  - {gender: f, cut: 1, add: ы е у ой е, endings: а}
  - {gender: f, cut: 1, add: и е у ой е, endings: га ка ха}
  - {gender: f, cut: 1, add: и е у ей е, endings: жа ча ша ща}
  - {gender: f, cut: 1, add: ы е у ей е, endings: ца}
  - {gender: f, cut: 1, add: и е ю ей е, endings: я, words: Прая}
  - {gender: f, cut: 1, add: и и ю ей и, endings: ия}
  - {gender: f, cut: 1, add: и и ь ью и, endings: сть рть цать щь чь жь шь сь знь вь бь, words: Сибирь Ленкорань Нахичевань Казань Рязань Астрахань Тюмень Кубань Тверь Пермь Гавань площадь связь цель роль сеть степь}
  # neuter nouns
  - {gender: n, cut: 1, add: а у о ом е, endings: ство}
  - {gender: n, cut: 1, add: а у о ом е, words: дело право слово место озеро село}
  - {gender: n, cut: 1, add: я ю е ем и, endings: ие}
  - {gender: n, cut: 1, add: я ю е ем е, endings: ье, words: море поле}
  # plurals
  - {gender: pl, cut: 1, add: ов ам ы ами ах, endings: ы}
  - {gender: pl, cut: 1, add: "- ам ы ами ах", endings: ины амы ивы елы, words: силы Бельцы Бендеры Дубоссары Сумы Чебоксары Коморы Балканы группы бригады роты меры базы страны горы высоты казармы}
  - {gender: pl, cut: 1, add: й ям и ями ях, endings: ции, words: батареи}
  - {gender: pl, cut: 1, add: й ям я ями ях, words: учения потрясения столкновения трения отношения нападения}
  - {gender: pl, cut: 1, add: ов ам а ами ах, words: острова округа}
  - {gender: pl, cut: 1, add: "- ам а ами ах", words: войска сёла}
  - {gender: pl, cut: 3, add: ег ьгам ьги ьгами ьгах, words: деньги}
  - {gender: pl, cut: 1, add: ов ам и ами ах, words: беспорядки наркотики}
  - {gender: pl, animate: true, cut: 1, add: ев ам ев ами ах, endings: цы}
  - {gender: pl, animate: true, cut: 1, add: ов ам ов ами ах, endings: исты, words: бойцы члены талибы}
  - {gender: pl, animate: true, cut: 1, add: ов ам ов ами ах, endings: ники вики, words: стрелки}
  - {gender: pl, animate: true, cut: 1, add: "- ам - ами ах", words: партизаны солдаты}
  - {gender: pl, animate: true, cut: 1, add: ей ям ей ями ях, endings: тели}
  - {gender: pl, animate: true, cut: 1, add: их им их ими их, words: трое двое}
  - {gender: you, cut: 1, add: ас ам ас ами ас, words: вы}
  # words that do not inflect, where their gender is not the first
  - {gender: f, words: ОДКБ ООН ШОС ОАГ ОБСЕ НАТО ДР ЦАР ЮАР КНР КНДР ЮАК КАМС Буркина-Фасо Сьерра-Леоне Никарагуа Манагуа Папуа Боко Чили}
  - {gender: n, words: СНГ ЭКОВАС САНЗ Косово Марокко Монако Самоа Конго Того Мали Перу Гаити Кабо-Верде}
  - {gender: pl, words: США ОАЭ КСОР}
  - {endings: уа оа иа, words: Алматы Балыкчы Мары Скопье Эстели}

# The same for each word of a person's name, by gender. The first gender is the default.
persons:
  m:
    - {add: а у а ом е, endings: б в г д з к л м н п р с т ф х}
    - {add: а у а ем е, endings: ж ч ш щ ц}
    - {add: а у а ым е, endings: ов ев ёв ин ын}
    - {add: а у а ом е, words: Константин Валентин Мартин Эдвин Франклин Хоакин Бенджамин Амин Яков Ламин Колин Огастин Цзиньпин}
    - {cut: 1, add: я ю я ем е, endings: й ь}
    - {cut: 1, add: я ю я ем и, endings: ий}
    - {cut: 2, add: ого ому ого им ом, endings: ский цкий ской}
    - {cut: 2, add: ого ому ого ым ом, endings: ый овой}
    - {cut: 2, add: ла лу ла лом ле, words: Павел}
    - {cut: 3, add: етра етру етра етром етре, words: Пётр}
    - {cut: 2, add: ьва ьву ьва ьвом ьве, words: Лев}
    - {cut: 2, add: ка ку ка ком ке, endings: ёнок}
    - &ends_in_a {cut: 1, add: ы е у ой е, endings: а}
    - &ends_in_ka {cut: 1, add: и е у ой е, endings: га ка ха}
    - &ends_in_sha {cut: 1, add: и е у ей е, endings: жа ча ша}
    - &ends_in_ya {cut: 1, add: и е ю ей е, endings: я}
    - &ends_in_iya {cut: 1, add: и и ю ей и, endings: ия}
    - &fixed {endings: уа оа иа аа еа ых, words: да де ла ле аль эль бен ибн ван фон дос ульд Абдель Ба Николя Тома Бай Вэн Гэн Кан Лань Пэй Тань Фан Цзян Цуй Цюй}
  f:
    - *ends_in_a
    - *ends_in_ka
    - *ends_in_sha
    - *ends_in_ya
    - *ends_in_iya
    - *fixed
    - {cut: 1, add: ой ой у ой ой, endings: ова ева ёва ина ына}
    - {cut: 2, add: ой ой ую ой ой, endings: ская цкая}
    - {cut: 1, add: ы е у ой е, words: Галина Ирина Марина Нина Карина Кристина Валентина Екатерина Полина Амина Мадина Ева Ясмина Сабина Диброва Техерина Урбина}
# A person whose gender is not given has the first one whose pattern occurs in the name.
person_genders:
  f: '(ова|ева|ёва|ская|цкая)$|^(Ангела|Анна|Джорджа|Ева|Екатерина|Индира|Кристина|Лиз|Мара|Маргарет|Нина|Рут|Тансу|Тереза|Хиллари|Элен|Эллен|Галина|Елена|Ирина|Лариса|Майя|Мария|Марина|Наталья|Нино|Оксана|Ольга|Роза|Саломе|Светлана|Татьяна|Юлия)\b'

# Whole names, with the gender or the forms that the rules get wrong.
exceptions:
  Гвинея-Бисау: {gender: f, gen: Гвинеи-Бисау, dat: Гвинее-Бисау, acc: Гвинею-Бисау, ins: Гвинеей-Бисау, pre: Гвинее-Бисау}
  Австралия и Новая Зеландия: {gender: pl}
  Крым: {in: в Крыму}
  Джордж Буш-старший: {gen: Джорджа Буша-старшего, dat: Джорджу Бушу-старшему, acc: Джорджа Буша-старшего, ins: Джорджем Бушем-старшим, pre: Джордже Буше-старшем}
  Джордж Буш-младший: {gen: Джорджа Буша-младшего, dat: Джорджу Бушу-младшему, acc: Джорджа Буша-младшего, ins: Джорджем Бушем-младшим, pre: Джордже Буше-младшем}
  Ростов-на-Дону: {gender: m, gen: Ростова-на-Дону, dat: Ростову-на-Дону, ins: Ростовом-на-Дону, pre: Ростове-на-Дону}
  Два моста: {gender: pl, gen: Двух мостов, dat: Двум мостам, acc: Два моста, ins: Двумя мостами, pre: Двух мостах}
  Две башни в Нью-Йорке: {gender: pl, gen: Двух башен в Нью-Йорке, dat: Двум башням в Нью-Йорке, ins: Двумя башнями в Нью-Йорке, pre: Двух башнях в Нью-Йорке}
  Парламент и дворец: {gender: pl, gen: Парламента и дворца, dat: Парламенту и дворцу, ins: Парламентом и дворцом, pre: Парламенте и дворце}
  все: {gender: pl, gen: всех, dat: всем, acc: всех, ins: всеми, pre: всех}
  никто: {gen: никого, dat: никому, acc: никого, ins: никем}
