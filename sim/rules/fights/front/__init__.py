"""A fight for land over linked places, which is a race between the invader and the defender's allies. Start at `day`."""
