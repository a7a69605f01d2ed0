"""Mesa's browser page and its components. Unlike `mesa.visualization`, this module says which extra to install."""

from sim.utils.extras import require_extra

require_extra("viz", "SolaraViz", "solara", "matplotlib", "altair")

from mesa.visualization import Slider, SolaraViz, SpaceRenderer, make_plot_component, make_space_component  # noqa: E402
from mesa.visualization.components import AgentPortrayalStyle  # noqa: E402
from solara import Text  # noqa: E402

__all__ = ["AgentPortrayalStyle", "Slider", "SolaraViz", "SpaceRenderer", "Text", "make_plot_component", "make_space_component"]
