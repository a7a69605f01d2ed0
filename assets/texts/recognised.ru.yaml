# Russian words that the program recognises in users' tables and scenarios. None of them is shown.
# Every file recognised.<language>.yaml is read, whatever the language of the interface. Write in lower case, except for names.

# Headings of a table's columns
code: [код]
name: [страна, название]
alliance: [союз, организация]
year: [год]
capital: [столица]
latitude: [широта]
longitude: [долгота]
population: [население]
gdp: [ввп]
active military: [армия]

# Words of a heading that give its scale, or that say nothing about its subject
thousand: [тыс]
million: [млн]
billion: [млрд]
trillion: [трлн]
filler: [чел, человек, долл]

# Cells
missing: ["#н/д", н/д]
"true": [да, истина]
"false": [нет, ложь]
total: [итого, всего]
remark: [источник, примечание]

# Names of states that neither ISO 3166 nor the Unicode CLDR has, each after the state's code
state names:
  - ARE ОАЭ
  - BLR Белоруссия
  - BLR Республика Беларусь
  - CSK Чехословакия
  - DDR ГДР
  - DEU ФРГ
  - KGZ Кыргызстан
  - KGZ Киргизия
  - MDA Молдавия
  - PRK КНДР
  - RUS СССР
  - RUS Российская Федерация
  - RUS РФ
  - SRB Югославия
  - TKM Туркмения
  - USA США
  - XKX Косово

# Each letter with its Latin spelling, for ids that are derived from names
letters: [а a, б b, в v, г g, д d, е e, ж zh, з z, и i, й y, к k, л l, м m, н n, о o, п p, р r, с s, т t, у u, ф f, х kh, ц ts,
  ч ch, ш sh, щ shch, ъ, ы y, ь, э e, ю yu, я ya]

# Regular expressions for words that refer only to women. A speaker with such a caption gets a woman's portrait
woman: [женщина, девушка, девочка, мать, мама, бабушка, вдова, жена, дочь, сестра, тётя, невеста, медсестра, доярка, повариха,
  торговка, студентка, секретарша, почтальонка, '\w+(?:тельница|ница|стка|йка)']

# Words that show, after a name at the beginning of an event's title, that the title is a heading rather than a sentence
not a verb: [в, на, и, после]

# Names of the Union, in a world that preserves it
Soviet Union: [СССР, Советский Союз, Союз Суверенных Государств]
