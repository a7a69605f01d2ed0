# yaml-language-server: $schema=../scenario.schema.json
# The chronicle reports the simulated support on the days on which somebody really asked. What the poll found is in
# record/opinion.yaml.

events:

  poll_armenia_2017:
    title: "Poll in Armenia, summer 2017"
    at: 2017-09-14
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: ARM, organisation: CSTO}}]
    source: "opinion.yaml: 15 % say that it gives security, 41 % not"

  poll_belarus_2022:
    title: "Poll in Belarus, June 2022"
    at: 2022-06-15
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: BLR, organisation: CSTO}}]
    source: "opinion.yaml: 27 to 42 % for membership, 48 to 52 % for neutrality"

  poll_kazakhstan_2022:
    title: "Poll in Kazakhstan, September 2022"
    at: 2022-09-14
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: KAZ, organisation: CSTO}}]
    source: "opinion.yaml: 55 % for staying"

  poll_armenia_2022:
    title: "Poll in Armenia, November 2022"
    at: 2022-11-12
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: ARM, organisation: CSTO}}]
    source: "opinion.yaml: 39 % against leaving, 43 % for it"

  poll_armenia_february_2024:
    title: "Poll in Armenia, February 2024"
    at: 2024-02-28
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: ARM, organisation: CSTO}}]
    source: "opinion.yaml: 28 % for the Organization, 40 % for neutrality"

  poll_armenia_july_2024:
    title: "Poll in Armenia, July 2024"
    at: 2024-07-06
    if: "in_force(CSTO) and fact(alliance)"
    do: [{poll: {state: ARM, organisation: CSTO}}]
    source: "opinion.yaml: 16.9 % for the Organization"
