"""A small scenario for tests of lift, routes, stocks, budgets, garrisons and endings, with a way to run and query it."""

from datetime import date

from sim.narration.sentences import sentence
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, begin, simulate_until
from sim.rules.engine.run import drain
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.evaluate import Expression
from sim.scenario.load import load_text

SIZES = "population: 5000000, gdp: 50000000000"
WORLD = f"""
format: 3
id: resources
title: Resources
span: {{from: 2000-01-02, to: 2004-12-31}}
focus: PACT
flags: {{shut: false}}
states:
  BIG: {{name: Bigland, capital: {{name: B, latitude: 55, longitude: 90}}, {SIZES}, active_military: 500000, lift: 4,
        playable: true}}
  ISL: {{name: Isla, capital: {{name: I, latitude: 23, longitude: -82}}, {SIZES}, active_military: 20000}}
  CAY: {{name: Cay, capital: {{name: C, latitude: 18, longitude: -70}}, {SIZES}, active_military: 10000}}
  PAN: {{name: Panland, capital: {{name: P, latitude: 9, longitude: -79}}, {SIZES}, active_military: 30000}}
  UNI: {{name: Union, capital: {{name: U, latitude: 55, longitude: 90}}, {SIZES}, active_military: 0, territory: false}}
  NEW: {{name: Newland, capital: {{name: N, latitude: 50, longitude: 80}}, {SIZES}, active_military: 1, appears: 2004-12-01}}
pairs:
  BIG-ISL: {{affinity: 0.9}}
organisations:
  PACT:
    name: The Pact
    leading: BIG
    members: {{BIG: {{dues_share: 0.8, signed_force: true}}, ISL: {{dues_share: 0.1}}, CAY: {{dues_share: 0.1}}, UNI: {{}}}}
    charter: {{ladder: [consultation, statement, force], in_case_of: {{otherwise: force}}}}
"""
SEA = """
routes:
  canal: {name: The canal, from: BIG, to: [ISL, CAY], days: 35, through: [PAN], condition: "not flag(shut)"}
  cape: {name: The cape, from: BIG, to: [ISL, CAY], days: 70, lift_factor: 2}
stocks:
  isla-fuel: {name: Fuel, state: ISL, amount: 4, capacity: 4, use: 1}
  cay-fuel: {name: Fuel, state: CAY, amount: 2, capacity: 4, use: 1}
supplies:
  isla-oil: {name: Oil, from: BIG, to: ISL, lift: 2, stock: isla-fuel, delivers: 0.5}
  cay-oil: {name: Oil, from: BIG, to: CAY, lift: 1, stock: cay-fuel, delivers: 1}
"""
ARMY = """
budgets:
  union: {name: Union budget, payer: UNI, organisation: PACT, contributions: {BIG: 80, CAY: 20}, transfers: {ISL: 20}}
garrisons:
  north: {name: Northern Army, location: BIG, commander: UNI, troops: 90000, pay: 50}
  south: {name: Southern Army, location: ISL, commander: UNI, troops: 40000, pay: 30, patience: 3}
"""
RESOURCE_SUBJECTS = {
    "lift": "BIG", "supply": "cay-oil", "route_days": "cape", "stock": "cay-fuel", "stock_use": "cay-fuel",
    "stock_capacity": "cay-fuel", "balance": "union", "revenue": "union", "spending": "union", "contribution": "CAY, union",
    "withheld": "CAY, union", "transfer": "ISL, union", "back_pay": "south",
}  # fmt: skip
"""The arguments with which each writable quantity of the resources is tried."""


class Run:
    """A run of the scenario with more sections, and with `effects` on 10 January 2000."""

    def __init__(self, sections: str, effects: str = "", events: str = "", seed: int = 1) -> None:
        events += f"  act: {{at: 2000-01-10, do: [{effects}]}}\n" if effects else ""
        self.start = build(load_text(WORLD + sections + (f"events:\n{events}" if events else ""), "test.yaml"))
        self.space, self.setting = self.start.world(seed), self.start.setting
        self.world, self.rows = self.space.world, []
        begin(self.world, self.setting)

    def without_ministers(self) -> "Run":
        """Let people govern every state, so that no order is given unless the test gives it."""
        self.world.states["played"] = 1
        return self

    def until(self, day: str | int) -> "Run":
        why, day = TO_BE_DRAINED, day if isinstance(day, int) else date.fromisoformat(day).toordinal()
        while why == TO_BE_DRAINED:
            why = simulate_until(self.world, self.setting, day, OF_NOBODY)
            self.rows += list(drain(self.space)[0])
        assert self.world.now["fault"][0] == 0
        return self

    def __getitem__(self, text: str) -> float:
        return Expression(self.start.scenario, self.start.names, text).using(self.setting).value(self.world)

    def told(self, kind: int, language: str = "en") -> list[str]:
        return [sentence(row, self.start.names.in_language(language, {})) for row in self.rows if row["kind"] == kind]


def errors(sections: str) -> list[str]:
    """The rendered errors of the scenario with more sections."""
    try:
        load_text(WORLD + sections, "test.yaml")
    except ScenarioError as error:
        return [fault.render() for fault in error.faults if fault.severity == "error"]
    return []
