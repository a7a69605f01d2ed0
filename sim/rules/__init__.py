"""The model: the tables of a world, and the compiled functions that change them from day to day.

Each package imports only from those below it:

    engine          The daily loop, which batches, Mesa and the game share.
    orders          Every change that comes from outside a run, with its checks.
    calendars       The appeals, visits and summits that some games follow.
    script          A scenario's conditions, events and effects.
    living_history  When states attack and governments fall.
    bargaining      Deals between states, and a council's routine business.
    charter         An organisation's law, with one module for each article.
    dynamics        Relations, opinion, stability and deployed forces.
    judgement       Whether a state appeals, how it votes, what it sends and whether it stays.
    fights          The course of a war, a rising or a coup.
    world           The tables, parameters, random numbers and event log, and the rules that several packages share.
    vocab           Enumerations, and the arithmetic that compiled functions may use.
    compiler        Compiling, caching and linking the `@rule` functions.

`charter`, `dynamics`, `judgement` and `fights` communicate only through the buffer. In the source, `space` is the buffer, `world`
is its tables, `setting` is a run's static data, and `seat` is often a state's membership of an organisation.
"""
