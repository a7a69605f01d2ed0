format: 7
extends: real-timeline
start: 2023-03-01
events:
  war:
    at: 2023-05-01
    crisis:
      kind: aggression
      target: Armenia
      by: Turkey
      men: 30000
      places:
        bridge: {kind: town, name: The Bridge, at: [43.7, 40.1], km: 5}
        crossroads: {kind: town, name: Crossroads, at: [44.2, 40.2], behind: bridge}
bookmarks:
  the-bridge:
    title: The Bridge
    day: 2023-04-01
    summary: An army gathers across the river.
    briefing: Two towns lie between the border and the capital.
    until: 2023-12-31
    fight: war
    seats:
      ARM:
        summary: Hold the road until help comes.
        goals:
          ground:
            title: The ground is kept
            score: 1 - fight_ground_taken
            at: 2023-12-31
            won: Most of it is held.
            lost: Much of it is lost.
