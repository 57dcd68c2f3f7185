from concurrent.futures import Future

from spool import NewTask, Worker


def test_a_failure_cancels_a_superseded_task_and_is_no_death(client, queue, caplog):
    def enqueue(version):
        task = NewTask(
            version,
            thread_id=queue,
            dedup_key="record",
            dedup_mode="debounce",
            delay=3600,
            max_delay=0.001,
        )
        return client.enqueue(queue, task).id

    newer = Future()
    worker = Worker(queue, client=client)

    @worker.default_handler
    def sync(task):
        if task.payload == 1:
            newer.set_result(enqueue(2))
            raise ConnectionError("The other system is down.")
        return task.payload

    older = enqueue(1)
    with worker:
        assert client.wait_for(newer.result(60), int, timeout=60) == 2

    cancelled = client.get_task(older)
    assert (cancelled.state, cancelled.superseded_by) == ("CANCELLED", newer.result())
    assert client.get_task(newer.result()).superseded_by is None
    assert {record.levelname for record in caplog.records} == {"WARNING"}
