from fastapi.testclient import TestClient
from spool.testing import FakeClient

import shop


def test_charges_a_placed_order() -> None:
    fake = FakeClient(outbox=shop.outbox.rows(shop.engine))
    with TestClient(shop.app) as web:
        web.post("/orders", json={"id": 7, "customer": "ann", "total": "19.90"})

    [task] = fake.outbox_rows(shop.Order)
    assert (task.queue, task.thread_id) == ("orders", "ann")
    assert fake.run(shop.worker, task).result == "Charged 19.90"
