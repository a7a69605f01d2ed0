# yaml-language-server: $schema=../scenario.schema.json
# Living history (docs/living-history.md): the governments of February 2022, and which recorded events depend on their
# causes.
# Leaders, regimes, calendars and orientations are model-labelled. The patrons are the real timeline's.
# After a change of the crises, disputes or series, run the command at the top of reference.yaml.

states:
  RUS: {government: {regime: personal, born: 1952, leader: Vladimir Putin, elections: {years: 6, next: 2024-05-07}}}
  ARM: {government: {regime: democracy, born: 1975, leader: Nikol Pashinyan, elections: {years: 5, next: 2026-08-02, term: 2}}}
  BLR: {government: {regime: personal, born: 1954, orientation: -0.8, leader: Alexander Lukashenko}}
  KAZ: {government: {regime: personal, born: 1953, leader: Kassym-Jomart Tokayev}}
  KGZ: {government: {regime: personal, born: 1968, leader: Sadyr Japarov}}
  TJK: {government: {regime: personal, born: 1952, leader: Emomali Rahmon}}
  UZB: {government: {regime: party, born: 1957, leader: Shavkat Mirziyoyev}}
  AZE: {government: {regime: personal, born: 1961, leader: Ilham Aliyev}}
  GEO: {government: {regime: democracy, born: 1982, leader: Irakli Garibashvili, elections: {next: 2024-11-28}}}
  TKM: {government: {regime: party, born: 1957, leader: Gurbanguly Berdimuhamedow}}
  UKR: {government: {regime: democracy, born: 1978, orientation: 0.7, leader: Volodymyr Zelensky, elections: {next: 2024-05-20}}}
  MDA: {government: {regime: democracy, born: 1972, orientation: 0.5, leader: Maia Sandu, elections: {next: 2024-12-24}}}
  AFG: {government: {regime: party, leader: Hibatullah Akhundzada, born: 1967}}
  TUR:
    government:
      regime: personal
      born: 1954
      orientation: 0.2
      leader: Recep Tayyip Erdogan
      elections: {years: 5, term_limit: 2, next: 2023-06-03}
  CHN: {government: {regime: party, born: 1953, leader: Xi Jinping}}
  IRN: {government: {regime: party, born: 1960, leader: Ebrahim Raisi, elections: {next: 2025-08-03}}}
  USA: {government: {regime: democracy, born: 1942, leader: Joe Biden, elections: {next: 2025-01-20}}}
  GBR: {government: {born: 1964, leader: Boris Johnson, elections: {next: 2024-12-13}}}
  FRA: {government: {born: 1977, leader: Emmanuel Macron, elections: {next: 2022-05-14, term: 1}}}
  DEU: {government: {born: 1958, leader: Olaf Scholz, elections: {next: 2025-12-08}}}
  SRB: {government: {born: 1970, leader: Aleksandar Vucic}}

events:
  # The invasion is the scenario's premise, so it keeps its date, as do the raids and risings that belong to that war.
  # Attacks between other states.
  armenia_attacked_2022: {occurs: conditioned, in_article: false}
  batken_2022: {occurs: conditioned, in_article: false}
  karabakh_falls_2023: {occurs: conditioned, in_article: false}

  # The mutiny.
  mutiny_2023: {occurs: conditioned, in_article: false}

  # Changes of leader.
  turkmen_son_2022:
    at: 2022-03-19
    occurs: conditioned
    do: [{leader: {state: TKM, stability: 0, born: 1981, name: Serdar Berdimuhamedow}}]
    source: "background"
  truss_2022:
    at: 2022-09-06
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1975, name: Liz Truss}}]
    source: "background"
  sunak_2022:
    at: 2022-10-25
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1980, name: Rishi Sunak}}]
    source: "background"
  kobakhidze_2024:
    at: 2024-02-08
    occurs: conditioned
    do: [{leader: {state: GEO, stability: 0, born: 1978, name: Irakli Kobakhidze}}]
    source: "background"
  starmer_2024:
    at: 2024-07-05
    occurs: conditioned
    do: [{leader: {state: GBR, stability: 0, born: 1962, name: Keir Starmer}}]
    source: "background"
  pezeshkian_2024:
    at: 2024-07-28
    occurs: conditioned
    do: [{leader: {state: IRN, stability: 0, born: 1954, name: Masoud Pezeshkian}}]
    source: "background"
  trump_2025:
    at: 2025-01-20
    occurs: conditioned
    do: [{leader: {state: USA, stability: 0, term: 2, born: 1946, name: Donald Trump}}]
    source: "background"
  merz_2025:
    at: 2025-05-06
    occurs: conditioned
    do: [{leader: {state: DEU, stability: 0, born: 1955, name: Friedrich Merz}}]
    source: "background"
