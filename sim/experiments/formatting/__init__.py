"""Tables, number formats and SVG charts for reports. Nothing here depends on what the numbers measure."""
