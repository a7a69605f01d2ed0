"""One module for each command, with a function `command`. `sim.cli.app` lists them."""
