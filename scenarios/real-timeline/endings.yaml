# yaml-language-server: $schema=../scenario.schema.json
# The first match on the last day names a run. The conditions name no event and no date, so that variants can inherit them.
# A game that ends earlier than `games_from` takes its headline from the player's goals.

endings:
  treaty-lapses:
    title: {en: "The Treaty Lapses", ru: "Договор теряет силу"}
    games_from: 2024-01-01
    condition: "not in_force(CSTO) or members(CSTO) < 3 or not member(RUS, CSTO)"
    text:
      en: "The alliance that was built around Russia no longer exists. Each former republic looks after its own security, by bilateral agreements or alone."
      ru: "Союза, построенного вокруг России, больше нет. Каждая бывшая республика заботится о безопасности сама: через двусторонние соглашения или в одиночку."
  wider-alliance:
    title: {en: "The Wider Alliance", ru: "Широкий союз"}
    games_from: 2024-01-01
    condition: "members(CSTO) >= 7"
    text:
      en: "At least seven states are in the treaty. The alliance covers more of the former Union than it did in our history, and has more quarrels inside it."
      ru: "В договоре не меньше семи государств. Союз охватывает большую часть бывшего СССР, чем в нашей истории, и споров внутри него тоже больше."
  inner-circle:
    title: {en: "The Inner Circle", ru: "Ближний круг"}
    games_from: 2024-01-01
    condition: "members(CSTO) <= 4"
    text:
      en: "Russia is left with two or three allies. The others have concluded that the treaty costs more than it gives."
      ru: "У России осталось два-три союзника. Остальные решили, что договор стоит дороже, чем даёт."
  armenia-leaves:
    title: {en: "Without Armenia", ru: "Без Армении"}
    games_from: 2024-01-01
    condition: "not member(ARM, CSTO)"
    text:
      en: "The alliance goes on without Armenia, which looks for its security elsewhere."
      ru: "Союз существует без Армении: она ищет безопасности в другом месте."
  empty-chair:
    title: {en: "The Empty Chair", ru: "Пустое кресло"}
    games_from: 2024-01-01
    condition: 'any(members(CSTO), status(it, CSTO) != "member")'
    text:
      en: "A member has frozen its participation or given notice. It is still named in the treaty, but the others no longer count on it."
      ru: "Один из членов заморозил участие или объявил о выходе. Он ещё назван в договоре, но остальные на него больше не рассчитывают."
  guarantee-believed:
    title: {en: "A Guarantee Believed", ru: "Гарантия, которой верят"}
    games_from: 2024-01-01
    condition: "credibility(CSTO) >= 0.5"
    text:
      en: "The alliance is small, but its members take part and its neighbours expect it to act."
      ru: "Союз невелик, но его члены участвуют в нём всерьёз, а соседи ждут, что он будет действовать."
  paper-alliance:
    title: {en: "An Alliance on Paper", ru: "Союз на бумаге"}
    games_from: 2024-01-01
    text:
      en: "The summits meet and the exercises are held. Few expect troops to come when a member calls."
      ru: "Саммиты собираются, учения проводятся. Мало кто ждёт, что на призыв союзника придут войска."
