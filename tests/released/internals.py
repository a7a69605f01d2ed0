"""What a checker of older releases needs to know, and the manual does not offer."""


def scenario_keys(schema):
    """Return every key that a scenario of any format may have, given the output of `show schema`."""
    from sim.scenario.migration.past_schema import PastEntry
    from sim.scenario.reader.renamed_keys import KINDS, list_former_keys

    current = [key for part in (schema, *schema["$defs"].values()) for key in part.get("properties", ())]
    former = [key for kind in KINDS.values() for key in (*kind.renamed, *kind.dropped)]
    return [*current, *former, *list_former_keys("if"), *PastEntry.model_fields]


def dependence(game, state, on):
    """Return how far one state depends on another today."""
    return game.space.world.pairs["dependence"][game.names.state(state), game.names.state(on)].item()
