import pytest

from spool import NewTask, NonRetryableError, TaskFailedError, Worker
from spool.testing import FakeClient


def test_stays_through_restarts_in_the_fake():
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
