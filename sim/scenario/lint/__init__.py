"""Find what a valid scenario would not do as its author expects. Loading and `article4 check` share these checks."""
