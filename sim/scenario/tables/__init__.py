"""Fill the tables of a world and its static data from a loaded scenario. `sim.scenario.build` calls these modules."""
