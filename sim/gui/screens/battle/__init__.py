"""The released names of the former battle screen. `sim.gui.screens.scene.war` draws a fight."""
