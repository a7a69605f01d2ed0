"""The icon of each kind of place that is fought over."""

PLACE_ICONS = {
    "capital": "landmark", "city": "building-2", "town": "building", "villages": "house", "airport": "plane-landing",
    "port": "anchor", "crossing": "route", "corridor": "route", "pass": "mountain", "valley": "mountain", "dam": "zap",
    "bridge": "route", "road": "truck", "depot": "package", "pipeline": "fuel", "television": "radio-tower",
    "government_quarter": "landmark", "water_intake": "droplets", "barracks": "tent",
}  # fmt: skip
