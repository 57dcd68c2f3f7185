import json
from decimal import Decimal

from spool import NewTask
from spool.testing import FakeClient

import shop


def test_charges_a_placed_order() -> None:
    shop.metadata.create_all(shop.engine)
    shop.place(shop.Order(id=7, customer="ann", total=Decimal("19.90")))
    with shop.engine.connect() as db:
        row = db.execute(shop.outbox.table.select()).one()
    task = json.loads(row.task, parse_float=Decimal)

    run = FakeClient().run(shop.worker, NewTask(task["payload"], type=task["type"]))

    assert (row.queue, row.thread_id) == ("orders", "ann")
    assert run.result == "Charged 19.90"
