"""What an expert laughed at once may not come back: `features.believed` has the list."""

import pytest
from end_to_end.features.believed import shares


@pytest.mark.parametrize(("world", "seeds"), [("real-timeline", 20), ("preserved-ussr", 4)])
@pytest.mark.extended
def test_nobody_laughs_at_this_any_more(world: str, seeds: int) -> None:
    found = shares(world, seeds)
    back = [f"in {share:.0%} of runs: {one.what}; right is: {one.right}" for one, share in found if one.is_back(share)]
    assert not back, "\n".join(back)
