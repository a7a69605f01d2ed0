# yaml-language-server: $schema=../scenario.schema.json
# Where a game starts: Nicaragua, from the day of the proposal on.

bookmarks:
  an-ocean-away:
    day: 2009-12-12
    until: 2011-11-30
    title: {en: "An Ocean Away", ru: "За океаном"}
    line: {en: "The bombs fell in 1983. Siberia looks for friends.", ru: "Бомбы упали в 1983 году. Сибирь ищет друзей."}
    story: {en: "A man from Krasnoyarsk has come forty days by ship, with a treaty in his coat: whoever attacks one attacks all. Rebels sit in the forest by your southern border. You have asked him how long help would take.", ru: "Человек из Красноярска сорок дней плыл к вам с договором в пальто: кто нападёт на одного, нападёт на всех. В лесу у вашей южной границы сидят мятежники. Вы спросили его, как скоро придёт помощь."}
    scene: night
    heat: 2
    places:
      Peñas Blancas: [-85.62, 11.21]
      San Carlos: [-84.78, 11.13]
      Corinto: [-87.17, 12.48]
    seats:
      NIC:
        line: {en: "Your ally is forty days away. The rebels walk.", ru: "Союзник в сорока днях пути. Мятежники ходят пешком."}
        office: president
        aims:
          rivas:
            title: {en: "No rebel flag over Rivas", ru: "Над Ривасом нет флага мятежников"}
            text: {en: "Rivas is never lost or contested, and the government is not overthrown.", ru: "Ривас не потерян и за него не идут бои, правительство не свергнуто."}
            condition: 'place_held(rivas) and not overthrown(NIC)'
            day: 2011-11-30
            always: true
            won: {en: "The flag over Rivas has faded, but it is the same one.", ru: "Флаг над Ривасом выцвел, но это всё тот же флаг."}
            lost: {en: "Another flag was seen where only yours should fly.", ru: "Там, где должен быть только ваш флаг, видели чужой."}
          ocean:
            title: {en: "Somebody crosses the ocean", ru: "Кто-то пересекает океан"}
            text: {en: "Siberian troops arrive as part of a collective force.", ru: "Сибирские войска прибывают в составе коллективных сил."}
            condition: 'troops_sent(SIB, NIC) > 0'
            by: 2011-11-30
            won: {en: "They crossed the ocean under the alliance's flag, in felt boots.", ru: "Они пересекли океан под флагом союза, в валенках."}
            lost: {en: "No Siberian contingent came. It is a wide ocean.", ru: "Сибирский контингент не пришёл. Океан широкий."}
            headline: {en: "Somebody crossed the ocean", ru: "Кто-то пересёк океан"}
            missed: {en: "A wide ocean", ru: "Широкий океан"}
          schools:
            title: {en: "The treaty covers the forest", ru: "Договор распространяется на лес"}
            text: {en: "You are a member, and the charter allows troops in case of a revolt.", ru: "Вы в союзе, и устав разрешает вводить войска при мятеже."}
            condition: 'member(NIC, CSTO) and troops_allowed(CSTO, revolt)'
            day: 2011-11-30
            won: {en: "Rebels no longer need a foreign sponsor to be the alliance's business.", ru: "Мятежникам больше не нужен иностранный покровитель, чтобы ими занялся союз."}
            lost: {en: "Rebels who pay their own way are your own affair.", ru: "Мятежники на собственном содержании остаются вашим личным делом."}
