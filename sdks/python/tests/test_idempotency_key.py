import json
from datetime import datetime, timezone

import pytest
from standardwebhooks import Webhook

from spool import NewTask, NonRetryableError, TaskFailedError, Worker, verify_push
from spool.testing import FakeClient

SECRET = "whsec_c2VjcmV0c2VjcmV0"


def pushed(**fields):
    body, now = json.dumps(fields), datetime.now(timezone.utc)
    headers = {
        "webhook-id": "1",
        "webhook-timestamp": str(int(now.timestamp())),
        "webhook-signature": Webhook(SECRET).sign("1", now, body),
    }
    return verify_push(body.encode(), headers, SECRET)


def test_stays_through_restarts_in_the_fake(caplog):
    worker = Worker("orders", client=FakeClient())

    @worker.default_handler
    def die(task):
        raise NonRetryableError(task.idempotency_key)

    client = FakeClient(worker)
    task_id, other_id = (client.enqueue("orders", NewTask(1)).id for _ in range(2))
    key = client.get_task(task_id).idempotency_key
    assert key.startswith(f"task_{task_id}_")
    assert client.get_task(other_id).idempotency_key != key
    for _ in range(3):
        with pytest.raises(TaskFailedError):
            client.wait_for(task_id, timeout=30)
        assert client.get_task(task_id).error.message == key
        task_id = client.restart_dead_task(task_id)
    assert "Upgrade Spool" not in caplog.text


def test_is_derived_with_one_warning_if_the_server_sends_none(caplog):
    at = "2026-11-30T01:02:03.004Z"
    assert pushed(id="7", enqueuedAt=at, idempotencyKey="sent").idempotency_key == "sent"
    assert not caplog.records

    assert pushed(id="7", enqueuedAt=at).idempotency_key == "task_7_1796000523004"
    assert pushed(id="8", enqueuedAt=at).idempotency_key == "task_8_1796000523004"
    assert caplog.text.count("Upgrade Spool") == 1
