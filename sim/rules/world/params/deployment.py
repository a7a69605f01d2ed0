"""Parameters of routes, lift, caveats and the effect of an alliance's commitment on a fight."""

from sim.rules.world.params.definition import Parameter, assumed

DEPLOYMENT_PARAMETERS: tuple[Parameter, ...] = (
    assumed("road_speed", 600.0, 50.0, 2000.0, "km per day", "speed of troops by rail and road"),
    assumed("road_capacity", 2000.0, 50.0, 50000.0, "persons per day", "troops that one contributor can move overland per day"),
    assumed("first_echelon", 500.0, 100.0, 50000.0, "persons", "the lead battalion of a contingent, which arrives first"),
    assumed("standby_share", 0.02, 0.001, 0.2, "share", "part of a ready army that can leave at once, beside its assigned units"),
    assumed(
        "notice_of_others", 14.0, 0.0, 90.0, "days", "time by which troops that are not on standby follow the lead battalion",
        "judgement: NATO's follow-on forces have 10 to 30 days' notice",
    ),
    assumed("promise_days", 7.0, 1.0, 60.0, "days", "the wait for promised troops at which they count half for resolve"),
    assumed("tripwire", 0.5, 0.0, 1.0, "share", "share of the stationed allies that an attack on treaty territory draws in"),
    assumed("request_shortfall", 0.1, 0.0, 0.5, "index", "need that a government feels beyond the intensity if it has no army"),
    assumed("record_near", 1.25, 1.0, 2.0, "factor", "change of the recorded odds up to which a recorded end always holds"),
    assumed("record_far", 2.0, 2.0, 10.0, "factor", "change of the recorded odds from which a recorded end never holds"),
    assumed("lift_range", 3000.0, 300.0, 20000.0, "km", "distance beyond which airlift carries fewer troops per day"),
    assumed("lift_cost", 0.002, 0.0, 0.02, "million USD/person", "cost of flying one soldier of another state"),
    assumed("corridor_width", 0.15, 0.0, 1.0, "share", "largest detour via a capital at which a flight crosses that state"),
    assumed("corridor_detour", 0.6, 0.0, 3.0, "share", "distance added to a flight that must avoid closed airspace"),
    assumed("transit_affinity", -0.1, -1.0, 1.0, "index", "affinity with sender or host below which a state refuses transit"),
    assumed("contribute_lifted", 0.6, 0.0, 1.0, "share", "share of the reluctance due to distance that an offer of lift removes"),
    assumed("force_worth", 6.0, 0.0, 20.0, "logit", "what a host or leading power would give for a whole force"),
    assumed("caveat_guard", 1.5, 0.0, 6.0, "logit", "margin of willingness below which troops are sent only to guard"),
    assumed("caveat_no_combat", 0.5, 0.0, 6.0, "logit", "margin of willingness below which troops are barred from combat"),
    assumed("pledge_guard", 0.7, 0.0, 1.0, "share", "commitment shown by troops that only guard, relative to combat troops"),
    assumed("pledge_no_combat", 0.25, 0.0, 1.0, "share", "commitment shown by troops that are barred from combat"),
    assumed("pledge_announced", 0.6, 0.0, 1.0, "share", "share of the doubt about an alliance that a vote for troops removes"),
    assumed("commitment_steadies", 1.5, 0.0, 6.0, "logit", "resolve that a side gains from the certain help of a stronger ally"),
    assumed("commitment_deters", 0.75, 0.0, 6.0, "logit", "resolve that its enemy loses from the same help"),
)  # fmt: skip
