"""Find the state of a scenario that a feature of a published map stands for."""

import re
from collections.abc import Iterator, Mapping

from sim.scenario.reader.geojson import Feature
from sim.utils.countries.country_names import name_key, state_named
from sim.utils.countries.known_states import ids_by, known_states

_NAME = re.compile(r"name|^(admin|country|cntry|geounit|label|land|nation|nom|nombre|state|title)$")
_RULER = re.compile(r"^(subjecto|partof|sovereign)")
_CODE = re.compile(r"^(id|code|adm0_a3|gid_0|cntr_id|shapegroup|cca[23]|a[23]|country_?code)$|^iso|alpha.?[23]")
_NUMBER_SYSTEMS = {"gwcode": "gw", "cowcode": "number", "ccode": "number", "iso_n3": "iso_number"}


def label_of(feature: Feature) -> str:
    """Return a feature's name, or else its code, or "" if it has neither."""
    return next(iter(_values(feature, _NAME) + [code for code in _values(feature, _CODE) if code.isalpha()]), "")


def _values(feature: Feature, keys: re.Pattern[str]) -> list[str]:
    """Return the properties with some keys, `name` first."""
    return [value for key, value in sorted(feature.properties, key=lambda item: item[0] != "name") if keys.search(key)]


class StateMatcher:
    """The states of a scenario, indexed by what published maps call them."""

    def __init__(self, names: Mapping[str, tuple[str, ...]]) -> None:
        """Index states, given the names of each by its id."""
        self.names = names
        self.by_name = {name_key(name): id for id, own in names.items() for name in own if name_key(name)}
        self.by_country: dict[str, list[str]] = {}
        for id, own in names.items():
            if country := next(filter(None, map(state_named, own)), ids_by("id").get(id.casefold())):
                self.by_country.setdefault(country, []).append(id)

    def state_of(self, feature: Feature) -> str | None:
        """Return the state with a feature's id, name or code, or else the state that rules it, or None."""
        return next((state for state in self._candidates(feature) if state in self.names), None)

    def _candidates(self, feature: Feature) -> Iterator[str | None]:
        """Yield possible ids, the surest first."""
        names, codes = _values(feature, _NAME), _values(feature, _CODE)
        countries = [ids_by("iso2" if len(code) == 2 else "id").get(code.casefold()) for code in codes]
        countries += [ids_by(_NUMBER_SYSTEMS[key]).get(n.lstrip("0")) for key, n in feature.properties if key in _NUMBER_SYSTEMS]
        yield feature.id
        if "iso_3166_2" in dict(feature.properties):  # a province, which may be called like a country, as Georgia is
            names = [name for name in names if state_named(name) in (None, *countries)]
        yield from (self.by_name.get(name_key(name), name) for name in names)
        yield from codes
        yield from countries
        yield from map(self._otherwise_named, names)
        yield from (state for country in countries for state in self.by_country.get(country or "", ()))
        if feature.id is None:
            yield from (self.by_name.get(name_key(name)) or self._otherwise_named(name) for name in _values(feature, _RULER))

    def _otherwise_named(self, name: str) -> str | None:
        """Return the state that is a country under another name. "USSR" is the Soviet Union if there is a Russia as well."""
        country = state_named(name)
        if country not in self.by_country:
            return None
        today = known_states()[country].name[:4].casefold()

        def is_of_today(*names: str) -> bool:
            return any(today in one.casefold() for one in names)

        return min(self.by_country[country], key=lambda state: is_of_today(*self.names[state]) != is_of_today(name))
