"""Parameters of the orders for garrisons and budgets, and of the computer's use of them."""

from sim.rules.world.params.definition import Parameter, assumed

FINANCE_PARAMETERS: tuple[Parameter, ...] = (
    assumed("finance_influence", 18.0, 0.0, 72.0, "points", "influence that an order for a garrison or budget costs"),
    assumed("finance_interval", 365.0, 30.0, 3650.0, "days", "time before a garrison's strength or a payment can change again"),
    assumed("finance_support", 0.04, 0.0, 0.2, "share", "support that a raised transfer or a ceded garrison wins in a state"),
    assumed("finance_loss_aversion", 1.5, 1.0, 4.0, "factor", "how much more it costs to take back a gain than it gave"),
    assumed("finance_envy", 0.01, 0.0, 0.1, "share", "support that the largest net payer loses when another's transfer rises"),
    assumed("finance_legitimacy", 0.03, 0.0, 0.2, "index", "legitimacy that money kept at home wins, or a garrison's pay costs"),
    assumed("finance_grievance", 0.1, 0.0, 0.5, "index", "grievance caused by withholding, or by paying another's garrison"),
    assumed("garrison_favour", 0.2, 0.0, 1.0, "index", "favour that a payer owes a state that advances its garrison's back pay"),
    assumed("garrison_cut", 0.25, 0.05, 0.5, "share", "share of a garrison's first strength that one reduction discharges"),
    assumed("garrison_least", 0.5, 0.0, 1.0, "share", "share of its first strength below which a garrison cannot be reduced"),
    assumed("garrison_severance", 12.0, 0.0, 60.0, "months", "pay that discharged troops receive"),
    assumed("garrison_discharge", 50.0, 0.0, 500.0, "factor", "support lost in a host per share of its people discharged"),
    assumed("garrison_prestige", 0.3, 0.0, 1.0, "index", "legitimacy that a commander would lose by giving up all garrisons"),
    assumed("garrison_open_after", 2.0, 0.5, 12.0, "months", "back pay from which a garrison accepts another state's money"),
    assumed("finance_rate", 1.0, 0.0, 12.0, "per year", "rate at which a computer government acts on a budget's troubles"),
    assumed("garrison_rate", 6.0, 0.0, 50.0, "per year", "rate at which a computer government acts on an unpaid garrison"),
    assumed("finance_horizon", 6.0, 1.0, 60.0, "months", "cash below which a computer government with a deficit saves"),
    assumed("finance_estranged", 0.35, 0.0, 1.0, "share", "support below which a computer government withholds its payments"),
    assumed("finance_content", 0.5, 0.0, 1.0, "share", "support from which it pays again, and its transfer may be cut"),
)
