import pytest
import sqlalchemy as sa

from spool import Backoff, Declarations, NewTask, Schedule, SpoolError, Worker
from spool.outbox.sqlalchemy import SQLAlchemyOutbox
from spool.testing import RealSpool


def test_drains_retries_joins_follow_ups_and_the_outbox(client, queue, tmp_path):
    engine, outbox = sa.create_engine(f"sqlite:///{tmp_path}/db"), SQLAlchemyOutbox(sa.MetaData())
    outbox.table.create(engine)
    workers, done = [Worker(queue), Worker(f"{queue}-new")], []

    def write(name, payload):
        with engine.begin() as db:
            outbox.enqueue(db, name, NewTask(payload))

    def handle(task):
        assert task.payload != "retry" or task.attempt == 2
        if task.join:
            task.follow_up(NewTask("follow-up"), queue=f"{queue}-new")
        if task.follows_from:
            write(queue, "row")
        done.append(task.payload)

    for worker in workers:
        worker.default_handler(handle)
    reminder = NewTask("reminder", delay=3600, tags=[queue])
    earlier = client.enqueue(queue, reminder)
    with RealSpool(client, *workers, outbox=outbox.rows(engine)) as spool:
        client.enqueue(queue, reminder)
        retried = NewTask("retry", delay=0.2, max_attempts=2, backoff=Backoff(0.2))
        client.enqueue_join(queue, [retried], NewTask("final"))
        spool.drain()
        assert done == ["retry", "final", "follow-up", "row"]
        write("missing", 0)
        with pytest.raises(SpoolError, match="missing"):
            spool.drain()
    assert [task.id for task in client.find_tasks(tag=queue)] == [earlier.id]


def test_a_timeout_says_what_is_left(client, queue):
    worker = Worker(queue)
    worker.handler("known")(lambda task: None)
    with RealSpool(client, worker) as spool:
        task = client.enqueue(queue, NewTask(0, type="unknown"))
        with pytest.raises(TimeoutError, match=f"Task {task.id} of type unknown .*ready"):
            spool.drain(0.2)


def test_a_hold_does_not_reach_the_next_test(client, queue):
    client.put_queue(queue, {"onDeath": "hold", "maxAttempts": 1})
    worker = Worker(queue)
    worker.default_handler(lambda task: 1 / 0)
    for _ in range(2):
        with RealSpool(client, worker) as spool:
            task = client.enqueue(queue, NewTask(0, thread_id=queue))
            spool.drain()
            assert client.get_task(task.id).state == "DEAD"


def test_no_new_join_or_schedule_is_left_to_enqueue_tasks(client, queue):
    old, new = (Schedule(queue + end, NewTask(0), queue=queue, cron="@yearly") for end in "ab")
    client.put_schedule(old)
    with RealSpool(client, Worker(queue, declare=Declarations(schedules=[old, new]))):
        client.request("POST", f"/v1/schedules/{new.name}/trigger")
        client.enqueue_join(queue, [NewTask(0)], NewTask("final"))
    assert [client.delete_schedule(one.name) for one in (old, new)] == [True, False]
    assert (
        client.request("GET", "/v1/joins", query={"queue": queue, "state": "open"})["items"] == []
    )
    assert client.request("GET", "/v1/tasks", query={"queue": queue})["items"] == []


@pytest.mark.parametrize(
    ("mode", "waits", "expected"),
    [("discard", False, [0, 1]), ("discard", True, [0]), ("retain", True, [0])],
)
def test_drains_a_join_unless_it_is_blocked(client, queue, mode, waits, expected):
    client.put_queue(queue, {"maxAttempts": 1, "deadLetter": {"mode": mode}})
    worker, seen = Worker(queue), []
    worker.default_handler(lambda task: seen.append(task.payload) or 1 // task.payload)
    with RealSpool(client, worker) as spool:
        client.enqueue_join(queue, [NewTask(0)], NewTask(1), wait_for_dead=waits)
        spool.drain()
    assert seen == expected
