"""The article and a batch's summary follow the script's changes of leader and of name."""

from script_world import loaded

from sim.experiments.batch.council.findings import name_on
from sim.experiments.batch.runner import labels_of
from sim.game.article.compose import compose
from sim.game.article.timeline import timeline_of_run
from sim.scenario.build import build

COUP = """  coup:
    at: 2003-05-17
    title: The colonels strike
    do: [{leader: {state: BOR, name: Jan Novak, how: deposed}}, {rename: {state: BOR, name: Newland}}]
"""


def test_the_article_has_the_title_the_coup_and_the_new_name():
    article = repr(compose(timeline_of_run(build(loaded(COUP), crises="scripted"), 1)))
    for text in ("The colonels strike", "deposed in a coup", "Borland was renamed Newland"):
        assert text in article


def test_a_batch_calls_a_state_by_its_name_at_the_time():
    labels = labels_of(build(loaded(COUP), crises="scripted"), ())
    assert [name_on(labels, "BOR", day) for day in ("2003-05-16", "2003-05-17")] == ["Borland", "Newland"]
