"""What reports and screens say of wars that span several crises."""
