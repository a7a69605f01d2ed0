# The shapes of portraits. The canvas runs from -50 to 50 across and from 0 to 100 down, and is lit from the left.
# A shape is "[both] COLOUR[/OPACITY] [LINE WIDTH] SVG PATH". `both` adds its mirror image; without a width it is filled.
# $jaw continues a path from the right ear (21 46) round the chin to the left ear; $cheek stops at the chin.

colours:
  skin: {pale: f3d3bd, fair: ecbf9f, olive: dfb088, tan: cf9a6c, brown: a56f49, dark: 7d5036}
  hair: {black: 211d21, brown: 513829, blond: b99c6b, red: 9a4c2a, grey: b4b5b9, white: e6e5e2}
  eyes: {brown: 402719, blue: 4a7499, green: 53703f, grey: 66737c}
  cloth: {navy: 1f3052, black: 1d2028, grey: 4e5563, brown: 5e4634, olive: 515c39, green: 23805a, blue: 3a8fd0, red: b02f3a,
    purple: 6c3a78, gold: d9a83f, white: e4e0d6}
  fixed: {ink: 17131a, white: f6f4ef, gold: f0c860, mouth: 57221f, flush: dc3a2a}

body:
  shoulders:
    - cloth M-50 101 C-49 88 -38 85 -15 77 H15 C38 85 49 88 50 101Z
    - ink/.22 M15 77 C38 85 49 88 50 101 H8Z
    - skin M-12 62 H12 L13 79 L0 96 L-13 79Z
    - shadow/.55 M-12 62 H12 L13 79 L6 85 Q-6 83 -12.6 74Z
  head:
    - both skin M19 45 C23 39 26.5 42 25.3 48 C24.5 54 22 58 19 56Z
    - both shadow/.5 M20 47 C23 42 24.5 45 23.3 49 Q22.5 53 20 54Z
    - skin M-21 46 C-23 25 -15 14 0 14 C15 14 23 25 21 46 $jaw Z
    - shadow/.3 M5 14.4 C17 17 22.7 27 21 46 $cheek C9 72 12 65 13 59 C17 53 17 49 15.5 42 C16 30 14 20 5 14.4Z
    - white/.11 M-16 32 C-15 23 -7 19 1 21 C5 27 -4 32 -16 32Z
    - both flush/.07 M7 55 a5.5 3.8 0 1 0 11 0 a5.5 3.8 0 1 0 -11 0Z
    - both shadow/.2 M3 42 Q10 38.5 16.5 43 Q15 47 10 47 Q4 47 3 42Z
  lines:
    - both shadow/.5 .8 M6.3 55.5 Q10 59 10.8 63.5
    - both shadow/.4 .7 M6 49.3 Q10 51.2 14 49
  wrinkles:
    - shadow/.35 .7 M-10 30 Q0 28 10 30 M-8 33.3 Q0 31.8 8 33.3
    - both shadow/.4 .6 M16 45.5 l2.3 -.6 M15.8 47 l2 1.2 M11 66 Q11 69 9.5 71
  earrings:
    - both gold M21 57 a1.6 1.6 0 1 0 3.2 0 a1.6 1.6 0 1 0 -3.2 0Z
  moustache:
    - whiskers M0 58.2 C5 56.6 10 58.5 11 64.3 Q5 63 0 62.4 Q-5 63 -11 64.3 C-10 58.5 -5 56.6 0 58.2Z
    - ink/.15 M0 58.2 C5 56.6 10 58.5 11 64.3 Q5 63 0 62.4Z

nose:
  straight:
    - shadow/.45 M1.5 43 Q2.5 50 5 54.5 L1 56.5 Q2.2 53 1 49Z
    - shadow 1 M-4.3 55 Q-3.5 56.3 -2.2 56 Q0 57.8 2.2 56 Q3.5 56.3 4.3 55
  small:
    - shadow/.4 M1.3 46 Q2 51 4 54 L.8 55.5 Q2 53 1 50Z
    - shadow 1 M-3.2 54.6 Q0 57.2 3.2 54.6
  wide:
    - shadow/.42 M1.8 45 Q3 50 6.2 54 L2 56.5 Q3.3 53 1.5 50Z
    - shadow 1 M-5.5 53.6 Q-6 56.3 -3 55.9 Q0 58 3 55.9 Q6 56.3 5.5 53.6
  long:
    - shadow/.5 M1.4 41 Q3 49 5 55.5 L.5 58.3 Q2.8 55 1 48Z
    - shadow 1 M-4.5 55.3 Q-4 56.8 -2.4 56.7 Q0 59.6 2.4 56.7 Q4 56.8 4.5 55.3

mood:
  neutral:
    - lip M-5.5 64.6 Q0 62.2 5.5 64.6 Q0 69 -5.5 64.6Z
    - mouth 1.1 M-6.8 64.4 Q0 65.3 6.8 64.4
  hopeful:
    - lip M-6 64.3 H6 Q0 71 -6 64.3Z
    - mouth 1.3 M-7.3 63.4 Q.5 68 7.6 62.7
  pleased:
    - both flush/.1 M8 54 a5 3.6 0 1 0 10 0 a5 3.6 0 1 0 -10 0Z
    - lip M-9 62.4 H9 C6 73 -6 73 -9 62.4Z
    - mouth M-9.6 61.6 Q0 63.6 9.6 61.6 C6 71.5 -6 71.5 -9.6 61.6Z
    - white M-8 62.7 Q0 64.3 8 62.7 C5 68.2 -5 68.2 -8 62.7Z
  worried:
    - shadow/.55 .7 M-6 31.5 Q0 29.5 6 31.5
    - lip M-5 66.4 Q0 62 5 66.4 Q0 69.4 -5 66.4Z
    - mouth M-5.8 67 C-3.5 62.8 3 62.6 5.8 66.6 Q0 65.8 -5.8 67Z
  angry:
    - flush/.13 M-21 46 C-23 25 -15 14 0 14 C15 14 23 25 21 46 $jaw Z
    - both shadow .8 M2 36.5 L1.2 41
    - lip M-5.5 65.8 Q0 62.5 5.5 65.8 Q0 67.5 -5.5 65.8Z
    - mouth 1.7 M-7.6 67.3 C-4 63.2 4 63.2 7.6 67.3
    - shadow/.5 .8 M-3.5 70.5 Q0 69 3.5 70.5

hair behind:
  bob: [hair_dark M-25 34 C-28 48 -32 64 -22 71 Q0 75 22 71 C32 64 28 48 25 34Z]
  long: [hair_dark M-25 34 C-28 52 -34 74 -28 90 H28 C34 74 28 52 25 34Z]
  bun: [hair_dark M-11 12 a11 9 0 1 0 22 0 a11 9 0 1 0 -22 0Z]

hair:
  under hat:
    - both hair M21 47 L22.8 40 L22 28 H17 Q19 36 19.3 46Z
  short:
    - hair M-21 47 C-27 24 -18 11 0 11 C18 11 27 24 21 47 L19.4 46 Q19.5 37 16.5 33 Q17 27 14 24.5 Q0 27.5 -14 24.5 Q-17 27 -16.5 33 Q-19.5 37 -19.4 46Z
    - hair_light M-18 22 Q-11 11.5 4 14 Q-9 15.5 -18 22Z
  parted:
    - hair M-21 47 C-27 30 -23 16 -13 13.5 C-4 6 15 9 21 18 Q27 28 21 47 L19.4 46 Q20 35 16 28 C7 30 -5 27 -12 22.5 Q-19 28 -19.4 46Z
    - hair_light M-11 19 C-4 10 10 12 17 20 C8 15.5 -2 15.5 -11 19Z
    - hair_dark .8 M-12 22.5 L-13.5 14.5 M-6 22 Q5 22 16 25.5
  swept back:
    - hair M-21 47 C-27 33 -25 20 -18 15 C-12 5 12 5 18 15 C25 20 27 33 21 47 L19.4 46 Q20 36 17.5 32 Q17 23 12 21.5 Q6 21.5 0 23.5 Q-6 21.5 -12 21.5 Q-17 23 -17.5 32 Q-20 36 -19.4 46Z
    - hair_light 1.1 M-13 18.5 Q-12 14 -7 11.5 M-5 19.5 Q-4 14 1 11 M4 19.5 Q5 15 9 12.5 M-20 30 Q-21.5 25 -19 20
  fringe:
    - hair M-21 47 C-29 24 -18 9 0 9.5 C18 9 29 24 21 47 L19.4 46 L17.5 30 L12 32 L10 29.5 L4 32 L1 29 L-4 30.5 L-15 26.5 Q-19 33 -19.4 46Z
    - hair_light M-18 22 Q-9 9 9 15 Q-7 15 -18 22Z
  curly:
    - hair M-21 46 Q-26 41 -24 36 Q-28 30 -24 25 Q-25 17 -18 15 Q-15 8 -8 10 Q-2 5 4 9 Q12 6 16 13 Q24 14 23.5 23 Q28 28 24.5 35 Q26 41 21 46 L18 33 Q14 31 14 27 Q9 29 5 26 Q0 29 -5 26 Q-10 29 -14 27 Q-14 31 -18 33Z
    - hair_light 1 M-19 23 q1 -4 5 -4 M-10 16 q3 -3 6 -1 M2 15 q4 -2 6 1 M-7 22 q3 -3 6 -1
  receding:
    - hair/.55 M-18 23 C-12 9.5 12 9.5 18 23 Q12 17.5 8 20 Q2 25 -6 21.5 Q-11 17 -18 23Z
    - hair M-21 47 C-26 25 -17 12.5 0 12.5 C17 12.5 26 25 21 47 L19.6 46 Q20 36 17.5 32 Q18 21 11 17.5 Q0 19 -11 17.5 Q-18 21 -17.5 32 Q-20 36 -19.6 46Z
  balding:
    - both hair M21 47 C26 36 24 25 16 19.5 Q19 28 17.5 33 Q19.7 38 19.4 46Z
    - hair/.75 1 M-17 21.5 Q-4 10 14 18 M-17.5 23.5 Q-2 13.5 16.5 21
  bald: []
  bob:
    - hair M-21 68 C-31 60 -27 44 -26 32 C-24 2 24 2 26 32 C27 44 31 60 21 68 Q21 50 18 37 Q2 35 -8 24 Q-18 32 -19 44Z
    - &sheen hair_light M-5 17 Q10 12 20 29 Q9 19 -5 17Z
  long:
    - hair M-22 86 C-33 70 -27 46 -26 32 C-24 2 24 2 26 32 C27 46 33 70 22 86 Q18 72 20.5 56 Q21 32 -4 23 Q-21 32 -20.5 56 Q-18 72 -22 86Z
    - *sheen
  bun:
    - &tied hair M-21 47 C-29 24 -18 10.5 0 10.5 C18 10.5 29 24 21 47 Q18 30 -3 23.5 Q-18 30 -21 47Z
    - *sheen
  plaits:
    - both hair M21 42 q9 5 6 12 q5 6 1 11 q4 6 0 11 q3 6 -3 13 q-6 -7 -3 -13 q-5 -5 -1 -11 q-4 -6 0 -11Z
    - both accent 2.5 M22.5 81 h5
    - *tied
    - *sheen

beard:
  none: []
  stubble:
    - whiskers/.3 M21 46 $jaw Q-18 59 -10 60 Q0 55.5 10 60 Q18 59 21 46Z
  goatee:
    - whiskers M-11 63 C-12 83 12 83 11 63 H9 Q8 71 0 70 Q-8 71 -9 63Z
  short:
    - &beard whiskers M21 46 $jaw H-19.5 Q-18 59 -9.5 61 Q-10 71 0 70 Q10 71 9.5 61 Q18 59 19.5 46Z
    - whiskers 1.4 M21 46 $jaw
    - white/.3 M-12 69 Q0 75 12 69 Q9 77 0 77 Q-9 77 -12 69Z
  long:
    - *beard
    - whiskers M-20 58 C-21 78 -10 91 0 94 C10 91 21 78 20 58 Q10 72 0 71 Q-10 72 -20 58Z
    - both ink/.17 .8 M3 76 L2 88 M10 74 Q10 80 7 85

glasses:
  none: []
  round:
    - both white/.14 M3 45.5 a6.8 6.4 0 1 0 13.6 0 a6.8 6.4 0 1 0 -13.6 0Z
    - both ink 1.1 M3 45.5 a6.8 6.4 0 1 0 13.6 0 a6.8 6.4 0 1 0 -13.6 0 M0 43.5 L3 44.3 M16.6 44.5 L21.5 43
  square:
    - both white/.14 M3 41.5 H17.5 Q18 51 14 51 H7 Q3 51 3 41.5Z
    - both ink 1.4 M3 41.5 H17.5 Q18 51 14 51 H7 Q3 51 3 41.5Z M0 43.5 H3 M17.5 43 H21.5
  rimless:
    - both white/.2 M3 41.8 H17.5 Q18 50.5 14 50.5 H7 Q3 50.5 3 41.8Z
    - both ink/.65 .8 M3 41.8 H17.5 Q18 50.5 14 50.5 H7 Q3 50.5 3 41.8Z M0 43.5 H3 M17.5 43 H21.5
  dark:
    - both ink M0 42 Q10 40 21.5 42 V43.5 H18 C18 55 3 54 2.5 44 H0Z
    - white/.3 1 M-14 47 l3 -3.5 M7 47 l3 -3.5

dress:
  suit:
    - &shirt white M-13 75 L0 83 L13 75 L15 79 L7 101 H-7 L-15 79Z
    - &tie accent M0 82.5 L3.8 85.5 L2.2 89 L5 101 H-5 L-2.2 89 L-3.8 85.5Z
    - &collar both ink/.25 .7 M0 83 L6.5 88.5 L12 80 M0 89 H2
    - &lapels both cloth_light M13.5 75.5 L22 81 L22.5 88 L18 89.5 L20 93 L13 101 H5 Q12 88 13.5 75.5Z
  jacket:
    - white M-13 81 Q0 97 13 81 L8 101 H-8Z
    - *lapels
  uniform:
    - *shirt
    - *tie
    - *collar
    - *lapels
    - both gold M23 79 L39 85 L37.5 88.5 L22 82.5Z M15 83 l3.5 -1 l1 4 l-4.5 2Z
  fatigues:
    - white M-11 82 Q0 89 11 82 L0 99Z
    - accent 1.3 M-8 88 H8 M-6 91.5 H6 M-3 95 H3
    - both cloth_light M13 75 L23 83 L17 92 L12 89 L0 101 V97Z
  jumper:
    - cloth M-15 79 Q0 90 15 79 L8 101 H-8Z
    - cloth_light 4 M-13.5 78 C-8 88 8 88 13.5 78
  robe:
    - cloth_light M-13.5 75 Q0 86 13.5 75 L15 101 H-15Z
    - both accent 2.4 M15.5 78 Q14 91 7 101

hat:
  none: []
  peaked cap:
    - cloth_light M-22 26 L-30 17 C-22 1 22 1 30 17 L22 26Z
    - ink/.2 M-30 17 Q0 12 30 17 L22 26 H-22Z
    - accent M-22.5 23 Q0 19 22.5 23 V31 H-22.5Z
    - ink M-23 30 Q0 26 23 30 C16 38 -16 38 -23 30Z
    - gold 1.2 M-21 29.5 Q0 27 21 29.5
    - gold M-3.3 20 a3.3 4 0 1 0 6.6 0 a3.3 4 0 1 0 -6.6 0Z
  beret:
    - accent M-22 30 C-28 13 -12 7 4 9 C22 11 35 26 29 35 L20 31 Q0 25 -22 30Z
    - ink/.62 M-22 30 C-28 13 -12 7 4 9 C22 11 35 26 29 35 L20 31 Q0 25 -22 30Z
    - ink 2.4 M-21 30 Q0 24.5 21 31.5
    - gold M-13 19.5 a3 3.5 0 1 0 6 0 a3 3.5 0 1 0 -6 0Z
  flat cap:
    - cloth_light M-23 32 C-33 17 -14 9 0 9 C14 9 33 17 23 32 Q0 26 -23 32Z
    - cloth M-23 32 Q0 19 23 32 Q0 36 -23 32Z
  fur hat:
    - cloth_light M-24 34 Q-28 20 -23 10 Q0 2 23 10 Q28 20 24 34 Q0 29 -24 34Z
    - both ink/.25 1 M17 13 Q19 22 17 31 M3 14 l1 3 M9 21 l1 3 M3 25 v2 M11 13 l1 2
  kalpak:
    - white M-21 27 Q-15 9 -6 3 H6 Q15 9 21 27Z
    - both ink/.7 .8 M0 4 V22 M0 19 C1 11 9 14 5 17.5
    - both ink M0 30 L2 23.5 Q15 21.5 26 24 L22.5 33 Q12 29.5 0 30Z
  skullcap:
    - cloth_light M-22 30 L-20 14 Q0 6 20 14 L22 30 Q0 25 -22 30Z
    - both gold 1 M0 24 l3.5 -5 l3.5 5 l3.5 -4.5 l3.5 5.5 l3 -4 l2.5 5
  turban:
    - cloth_light M-22 40 C-36 22 -21 6 0 6 C21 6 36 22 22 40 Q14 30 0 28 Q-14 30 -22 40Z
    - ink/.3 1 M0 28 Q10 19 23 17 M-25 31 Q-8 15 16 11 M-25 22 Q-12 11 4 8 M9 23 Q20 25 25 31
  headscarf:
    - hair M-20 42 Q-22 18 0 18 Q22 18 20 42 Q14 29 0 27 Q-14 29 -20 42Z
    - both accent M-.2 9 C22 9 29 28 27.5 50 Q27 74 7 83 L14 94 L-.2 86 V76 C13 75 20 62 20 46 Q19 23 -.2 22Z
    - both white/.7 2 M6 15 h.2 M16 21 h.2 M22 33 h.2 M24 47 h.2 M22 61 h.2 M15 74 h.2
  mask:
    - both cloth_light M-.2 10 C22 10 28 28 26.5 50 Q25 72 15 82 L-.2 88 V50 Q9 53 18 51 Q21 43 17 35 H-.2Z
    - ink/.25 1 M-18 60 Q0 68 18 60 M-14 71 Q0 79 14 71 M-21 29 Q0 24 21 29
