"""Parameters of `sim.rules.calendars`: visits, pledges, the rival and what a calendar scores. All are assumptions."""

from sim.rules.world.params.definition import Parameter, assumed

# fmt: off
CALENDAR_PARAMETERS: tuple[Parameter, ...] = (
    assumed("calendar_pledge", 2.8, 0.0, 10.0, "logit", "stance that a pledge wins, and that a breach loses again"),
    assumed("calendar_rival", 0.8, 0.0, 10.0, "logit", "stance lost when the rival meets an ask, at even odds; 0 for no rival"),
    assumed("calendar_plot", 1.0, 0.0, 5.0, "factor", "stance that a plot takes from each target, relative to meeting its ask"),
    assumed("calendar_temptation", 1.0, 0.0, 10.0, "logit", "how much less readily a plot's targets vote to stop it"),
    assumed("calendar_linkage", 1.0, 0.0, 1.0, "share", "weight of a member's view of the ruling in its vote at a summit"),
    assumed("calendar_outbid", 2.0, 1.0, 5.0, "factor", "factor on the bill of a member that the rival is courting"),
    assumed("calendar_warning", 0.6, 0.0, 10.0, "logit", "stance that a breach loses with the member that listens to the holder"),
    assumed("calendar_nerves", 1.0, 0.0, 5.0, "logit", "standard deviation of the members' changes of mind in the last night"),
    assumed("calendar_phone", 1.6, 0.0, 10.0, "logit", "stance that a telephone call wins in the last night"),
    assumed("calendar_red_line", 1.5, 0.0, 10.0, "logit", "stance lost with a member whose red line a kept pledge crosses"),
    assumed("calendar_call", 0.7, 0.0, 1.0, "share", "probability that a pledge is called on each of its occasions"),
    assumed("calendar_spread", 1.0, 0.0, 5.0, "logit", "standard deviation of the first stances"),
    assumed("calendar_abroad", 3.0, 0.0, 50.0, "points", "independence won by visiting the outside power"),
    assumed("calendar_jealousy", 0.8, 0.0, 10.0, "logit", "stance that this costs with the leading power, or else with all"),
    assumed("calendar_veto", 2.0, 0.0, 10.0, "logit", "how strongly one member, drawn at the start, defends its veto"),
    assumed("calendar_rebuff", 4.0, 0.0, 50.0, "points", "office lost when a summit rejects a motion, or the council the ruling"),
    assumed("calendar_call_up", 8.0, 0.0, 100.0, "points", "office lost by calling up as many troops as began the fight"),
    assumed("calendar_resolve", 14.0, 0.0, 100.0, "points", "bill that the computer pays to raise its chance 2.7 times"),
    assumed("calendar_troops_bill", 30.0, 0.0, 200.0, "points", "bill that the computer sees in sending all defenders away"),
    assumed("calendar_defeat", 0.4, 0.0, 2.0, "factor", "office lost for each point of security below `calendar_safe`"),
    assumed("calendar_safe", 70.0, 0.0, 100.0, "points", "security below which the crisis costs office"),
    assumed("calendar_moods", 2.5, 0.0, 10.0, "logit", "with appeals: the warmest first stance; the coolest is its negative"),
    assumed("calendar_objection", 1.4, 0.0, 3.0, "index", "favour that a no earns with an appeal's objector; a yes loses half"),
    assumed("calendar_gift", 1.0, 0.0, 3.0, "index", "with appeals: favour that paying an ask earns"),
    assumed("calendar_applause", 0.5, 0.0, 2.0, "share", "office that a no to an appeal gains, relative to the bill of sending"),
    assumed("calendar_lost_ally", 5.0, 0.0, 50.0, "points", "in a campaign: the score that each lost ally costs"),
    assumed("gauge_start", 70.0, 1.0, 100.0, "points", "in a what-if: office and independence on the first day"),
    assumed("gauge_call_up", 24.0, 0.0, 100.0, "points", "in a what-if: office lost by doubling the troops that began the fight"),
    assumed("gauge_promise", 3.0, 0.0, 20.0, "points", "in a what-if: the price of a promise or a payment, for each logit"),
    assumed("security_war", 0.6, 0.1, 1.0, "index", "intensity from which losing all that is fought over costs all security"),
    assumed("security_dead", 0.001, 0.000001, 0.1, "share", "share of the population whose death in a fight halves security"),
)
# fmt: on
