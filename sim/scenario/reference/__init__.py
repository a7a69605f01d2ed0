"""The reference of living history: measuring it, caching it, and giving it to the scenarios that need one."""
