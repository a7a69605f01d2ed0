"""Vocabulary of national contingents: their caveats, their routes, and the orders that arrange them.

Numbers are stored in world states and saves, so append and never reorder.
"""

CAVEATS = ("no_caveat", "guard_only", "no_combat")
"""What a government forbids its troops.

- no_caveat: they do whatever the mandate allows.
- guard_only: they defend the place where they stand, and never attack.
- no_combat: they evacuate, bring relief and train, and fight only in self-defence. They deter nobody.
"""
NO_CAVEAT, GUARD_ONLY, NO_COMBAT = range(3)

ROUTES = ("none", "in_country", "road", "air", "sea")
"""How a contingent reaches its host. `road` includes rail, and `sea` is any route that the scenario declares."""
NO_ROUTE, IN_COUNTRY, ROAD, AIR, SEA = range(5)

ORDERS = ("no", "yes", *CAVEATS, "unit", "offer_lift", "withdraw_lift")
"""The options of a `contribute` order. The first two answer the request; the others arrange a contingent before it sets out.

- a caveat: attach it to one's own contingent.
- unit: send the unit whose index is the order's value minus 1. With 0 the troops are drawn from the whole army.
- offer_lift, withdraw_lift: fly the contingent of `whom`, or no longer do so.
"""
FIRST_CAVEAT = 2
UNIT, OFFER_LIFT, WITHDRAW_LIFT = range(5, 8)

OWN_HELP_ORDERS = ("no", "yes", "guard_only", "at_a_price")
"""The options of an `own_help` order. The last two are a yes with a condition, and are not listed among a decision's options."""
SEND, SEND_TO_GUARD, SEND_AT_A_PRICE = range(1, 4)

PATRON_STAGES = ("not_asked", "asked", "due_again", "refused", "unpaid")
"""Where a patron stands on its own help in a crisis. After a refused price, it is due again when its ally loses a place."""
NOT_ASKED, ASKED, DUE_AGAIN, HAS_REFUSED, UNPAID = range(5)

AS_ORDERED, AFTER_LOSSES = range(2)
"""Why an expedition's contingent leaves: the `detail` of `E_TROOPS_RETURNED`."""
