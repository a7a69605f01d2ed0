# yaml-language-server: $schema=../scenario.schema.json
# Where a game starts: the day of the proposal, in any of five seats. A shorter game judges the goals on its last day.

bookmarks:
  an-ocean-away:
    day: 2009-12-12
    until: 2013-12-31
    evening: 2020-12-31
    title: {en: "An Ocean Away", ru: "За океаном"}
    line: {en: "The bombs fell in 1983. Siberia has six convoys left.", ru: "Бомбы упали в 1983 году. У Сибири осталось шесть конвоев."}
    story: {en: "What is left of the Soviet Union proposes a treaty to what is left of its friends. They are a month away by sea, beyond a rival's canal. The same six convoys must carry their oil, and the soldiers who would defend them.", ru: "То, что осталось от Советского Союза, предлагает договор тому, что осталось от его друзей. До них месяц морем, через чужой канал. Одни и те же шесть конвоев должны возить и нефть для них, и солдат для их защиты."}
    scene: bay
    heat: 2
    more: false
    places:
      Peñas Blancas: [-85.62, 11.21]
      San Carlos: [-84.78, 11.13]
      Corinto: [-87.17, 12.48]
      Sovetskaya Gavan: [140.29, 48.97]
      Puntarenas: [-84.83, 9.98]
      Cienfuegos: [-80.44, 22.15]
      Havana: [-82.37, 23.11]
    seats:
      NIC:
        line: {en: "Your ally is 25 days away. The rebels walk.", ru: "Союзник в 25 сутках пути. Мятежники ходят пешком."}
        office: president
        aims:
          survives:
            title: {en: "The government survives", ru: "Правительство устояло"}
            text: {en: "Your government is neither overthrown nor voted out.", ru: "Ваше правительство не свергнуто и не проиграло выборы."}
            condition: 'not overthrown(NIC) and not fired(election-lost)'
            day: 2020-12-31
            always: true
            won: {en: "The flag over Managua has faded, but it is the same one.", ru: "Флаг над Манагуа выцвел, но это всё тот же флаг."}
            lost: {en: "The revolution outlived the bombs, but not your government.", ru: "Революция пережила бомбы, а ваше правительство не устояло."}
          nicoya:
            title: {en: "Nicoya is Nicaraguan", ru: "Никоя принадлежит Никарагуа"}
            text: {en: "You have conquered Nicoya and still hold it.", ru: "Вы завоевали Никою и удерживаете её."}
            condition: 'flag(nicoya-nicaraguan)'
            day: 2020-12-31
            won: {en: "The schoolbooks in Liberia are printed in Managua.", ru: "Учебники для Либерии печатают в Манагуа."}
            lost: {en: "The border is where it was.", ru: "Граница осталась на прежнем месте."}
          railway:
            title: {en: "A railway joins the oceans", ru: "Железная дорога соединяет океаны"}
            text: {en: "Trains run from Corinto to Bluefields.", ru: "От Коринто до Блуфилдса ходят поезда."}
            condition: 'flag(railway-open)'
            day: 2020-12-31
            won: {en: "It is fourteen hours from one ocean to the other, and no toll goes to Panama.", ru: "От океана до океана четырнадцать часов, и пошлина идёт не в Панаму."}
            lost: {en: "The way to Bluefields is still by mule and canoe.", ru: "До Блуфилдса по-прежнему добираются на муле и в каноэ."}
            headline: {en: "From ocean to ocean", ru: "От океана до океана"}
            missed: {en: "By mule to Bluefields", ru: "На муле в Блуфилдс"}
      SIB:
        line: {en: "Six convoys, three allies and a Politburo that counts.", ru: "Шесть конвоев, три союзника и Политбюро со счётами."}
        office: president
        aims:
          whole:
            title: {en: "An alliance of four", ru: "Союз четырёх"}
            text: {en: "The alliance has at least four members, and you are one.", ru: "В союзе не меньше четырёх участников, и вы один из них."}
            condition: 'member(SIB, CSTO) and members(CSTO) >= 4'
            day: 2020-12-31
            won: {en: "Every flagpole in front of the headquarters is in use.", ru: "Перед штаб-квартирой заняты все флагштоки."}
            lost: {en: "The headquarters has more flagpoles than flags.", ru: "У штаб-квартиры флагштоков больше, чем флагов."}
            headline: {en: "Four flags on the Yenisei", ru: "Четыре флага над Енисеем"}
            missed: {en: "Empty flagpoles", ru: "Пустые флагштоки"}
          manchuria:
            title: {en: "Manchuria is held", ru: "Маньчжурия удержана"}
            text: {en: "Imperial China never gets northern Manchuria.", ru: "Северная Маньчжурия не достаётся Императорскому Китаю."}
            condition: 'not flag(manchuria-lost)'
            day: 2020-12-31
            always: true
            won: {en: "The border is still on the Songhua.", ru: "Граница по-прежнему идёт по Сунгари."}
            lost: {en: "The border is back on the Amur.", ru: "Граница снова идёт по Амуру."}
          thrift:
            title: {en: "At most two convoys of cheap oil", ru: "Не больше двух конвоев дешёвой нефти"}
            text: {en: "No more than two convoys are assigned to the allies' oil. You begin with four.", ru: "Нефть союзникам возят не больше двух конвоев. Вначале их четыре."}
            condition: 'supply(cuba-oil) + supply(nicaragua-oil) + supply(dominican-oil) <= 2'
            day: 2020-12-31
            won: {en: "There is diesel for the harvest on the Altai.", ru: "На Алтае хватает солярки на уборочную."}
            lost: {en: "Siberian tractors stand so that Caribbean lamps can burn.", ru: "Сибирские тракторы стоят, чтобы на Карибах горели лампы."}
      CUB:
        line: {en: "The Party lasts as long as the lights stay on.", ru: "Партия держится, пока горит свет."}
        office: president
        aims:
          party:
            title: {en: "One-party rule survives", ru: "Однопартийная власть устояла"}
            text: {en: "The government is not overthrown, and no other party is allowed.", ru: "Правительство не свергнуто, другие партии не разрешены."}
            condition: 'not overthrown(CUB) and not flag(cuba-opened)'
            day: 2020-12-31
            always: true
            won: {en: "The congress met on the Isle of Youth, and voted unanimously.", ru: "Съезд собрался на острове Молодёжи и проголосовал единогласно."}
            lost: {en: "The Party no longer rules alone.", ru: "Партия больше не правит одна."}
          lights:
            title: {en: "The lights never go out", ru: "Свет не гаснет ни разу"}
            text: {en: "There is no blackout. One comes when less than a month of fuel is left.", ru: "Свет не отключают. Это случается, когда топлива меньше чем на месяц."}
            condition: 'not fired(blackout-cuba)'
            day: 2020-12-31
            always: true
            won: {en: "From the dead coast of Florida, Cuba is a glow in the south.", ru: "С мёртвого берега Флориды Куба видна как зарево на юге."}
            lost: {en: "The children have learnt the constellations.", ru: "Дети выучили созвездия."}
            headline: {en: "The island stayed lit", ru: "Остров не погас"}
            missed: {en: "Nights without light", ru: "Ночи без света"}
          command:
            title: {en: "Cuba commands the joint force", ru: "Куба командует объединёнными силами"}
            text: {en: "You are a member, and the council has given a Cuban the command.", ru: "Вы в союзе, и совет отдал командование кубинцу."}
            condition: 'member(CUB, CSTO) and flag(cuban-command)'
            day: 2020-12-31
            won: {en: "Siberian colonels take their orders in Spanish.", ru: "Сибирские полковники получают приказы по-испански."}
            lost: {en: "No Cuban commands any soldiers but Cuba's.", ru: "Кубинцы командуют только своими солдатами."}
      DOM:
        line: {en: "Last in the queue for oil, first to be courted.", ru: "Последние в очереди за нефтью, первые для Юга."}
        office: president
        aims:
          head:
            title: {en: "A Dominican secretary general", ru: "Генеральный секретарь из Доминиканы"}
            text: {en: "You are a member, and a Dominican heads the alliance.", ru: "Вы в союзе, и его возглавляет доминиканец."}
            condition: 'heads(DOM, CSTO) and member(DOM, CSTO)'
            day: 2020-12-31
            won: {en: "The corner office in Krasnoyarsk has a Dominican flag and three stoves.", ru: "В угловом кабинете в Красноярске доминиканский флаг и три печки."}
            lost: {en: "The alliance does not speak with a Dominican voice.", ru: "Союз говорит не доминиканским голосом."}
          both:
            title: {en: "Southern oil, and still a member", ru: "Нефть Юга и место в союзе"}
            text: {en: "You buy your oil from the Confederation and remain in the alliance.", ru: "Вы покупаете нефть у Конфедерации и остаётесь в союзе."}
            condition: 'member(DOM, CSTO) and stock_use(dominican-fuel) == 0'
            day: 2020-12-31
            won: {en: "Siberian rifles, Venezuelan petrol. Both ambassadors come to dinner.", ru: "Сибирские винтовки, венесуэльский бензин. На обед приходят оба посла."}
            lost: {en: "You could not have both.", ru: "Получить и то и другое не вышло."}
            headline: {en: "A guest at both tables", ru: "Гость за двумя столами"}
            missed: {en: "One table too many", ru: "Лишний стол"}
          sons:
            title: {en: "Nobody's son dies for it", ru: "Ничей сын за это не гибнет"}
            text: {en: "No Dominican soldier is killed.", ru: "Ни один доминиканский солдат не погиб."}
            condition: 'soldiers_lost(DOM) < 1'
            day: 2020-12-31
            always: true
            won: {en: "The army has grown old peacefully.", ru: "Армия мирно состарилась."}
            lost: {en: "There is fresh earth in the military cemetery.", ru: "На военном кладбище свежая земля."}
      CRI:
        line: {en: "Get your province back, and belong to nobody.", ru: "Верните провинцию и останьтесь ничьими."}
        office: president
        aims:
          nicoya:
            title: {en: "Costa Rica governs Nicoya", ru: "Никоей управляет Коста-Рика"}
            text: {en: "Nicoya is yours again, by agreement, by judgement or by force.", ru: "Никоя снова ваша: по соглашению, по суду или силой."}
            condition: 'flag(nicoya-costa-rican)'
            day: 2020-12-31
            won: {en: "Guanacaste's deputies have taken their seats again.", ru: "Депутаты от Гуанакасте снова заняли свои места."}
            lost: {en: "Guanacaste's seats in the Assembly are dusted every week.", ru: "С кресел Гуанакасте в Ассамблее каждую неделю стирают пыль."}
            headline: {en: "Seven provinces again", ru: "Снова семь провинций"}
            missed: {en: "Six provinces", ru: "Шесть провинций"}
          free:
            title: {en: "In no alliance", ru: "Ни в одном союзе"}
            text: {en: "You never join the alliance or the Confederation.", ru: "Вы не вступаете ни в союз, ни в Конфедерацию."}
            condition: 'not member(CRI, CSTO) and not member(CRI, SAC)'
            day: 2020-12-31
            always: true
            won: {en: "Neutrality was proclaimed in 1983. Somebody had to keep a promise from that year.", ru: "Нейтралитет держится с 1983 года. Хоть одно обещание того года сдержано."}
            lost: {en: "Costa Rica chose a side.", ru: "Коста-Рика выбрала сторону."}
          no-troops:
            title: {en: "No foreign troops", ru: "Никаких чужих войск"}
            text: {en: "No collective force and no foreign base is ever on your soil.", ru: "На вашей земле нет ни коллективных сил, ни чужих баз."}
            condition: 'troops_hosted(CRI) == 0 and not base_open(limon-station)'
            day: 2020-12-31
            always: true
            won: {en: "The only foreign uniforms were at receptions.", ru: "Чужие мундиры видели только на приёмах."}
            lost: {en: "Foreign soldiers have drunk your coffee, on duty.", ru: "Чужие солдаты пили ваш кофе при исполнении."}
