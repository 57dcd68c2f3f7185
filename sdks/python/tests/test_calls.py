"""The calls of an application, which a fake must answer as Spool does."""

import asyncio
import inspect
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

import pytest

from spool import (
    AsyncClient,
    Client,
    NewTask,
    Schedule,
    SpoolError,
    TaskError,
    TaskFailedError,
    Worker,
)
from spool.testing import AsyncFakeClient, FakeClient

ODD = "a/b?c=d&e #+%20,🧵"
LATER = datetime(2040, 1, 1, tzinfo=timezone(timedelta(hours=2)))


class Blocking:
    def __init__(self, client):
        self.client = client

    def __getattr__(self, name):
        async def call(*arguments, **options):
            async with self.client:
                return await getattr(self.client, name)(*arguments, **options)

        return lambda *arguments, **options: asyncio.run(call(*arguments, **options))


@pytest.fixture
def worker(queue):
    return Worker(queue)


@pytest.fixture(params=[Client, AsyncClient, FakeClient, AsyncFakeClient])
def spool(request, access, worker):
    kind = request.param
    client = kind(**access) if kind in (Client, AsyncClient) else kind(worker)
    with worker.using(client):
        yield client if isinstance(client, Client) else Blocking(client)


def code_of(call, *arguments):
    with pytest.raises(SpoolError) as raised:
        call(*arguments)
    return raised.value.code


def test_both_clients_have_the_same_calls():
    def calls(kind):
        return {
            name: str(inspect.signature(call))
            for name, call in vars(kind).items()
            if name[0] != "_" and "close" not in name
        }

    assert calls(Client) == calls(AsyncClient)


def test_finds_reschedules_and_deletes(spool, queue):
    spool.enqueue(queue, NewTask(0, tags=["a"]))
    tasks = spool.enqueue_batch(queue, [NewTask(1, tags=[ODD], thread_id=ODD + queue)] * 101)
    ids = [task.id for task in reversed(tasks)]
    assert [task.id for task in spool.find_tasks(tag=ODD, queue=queue)] == ids
    assert [task.id for task in spool.find_tasks(thread_id=ODD + queue, limit=2)] == ids[:2]
    assert spool.find_tasks(tag=ODD, state=["DEAD", "COMPLETED"]) == []
    spool.reschedule_task(ids[0], LATER)
    task = spool.get_task(ids[0], str)
    assert (task.state, task.attempt, task.scheduled_at, task.payload) == ("ENQUEUED", 0, LATER, 1)
    assert task.result is task.progress is task.error is None
    assert [spool.delete_task(ids[0]), spool.delete_task(ids[0])] == [True, False]
    assert code_of(spool.get_task, ids[0]) == "task_not_found"
    with pytest.raises(ValueError, match="not a task id"):
        spool.delete_task("../queues/a")
    with pytest.raises(ValueError, match="tag or a thread"):
        spool.find_tasks(queue=queue)


def test_follows_a_task_through_death_and_restart(spool, worker, queue, until):
    first = spool.enqueue(queue, NewTask(0)).id

    @worker.default_handler
    def handle(task):
        if task.id == first:
            raise KeyError(7)
        task.progress({"share": 0.1})
        until(lambda: spool.get_task(task.id).progress == {"share": 0.1})
        return Decimal("19.90")

    assert code_of(spool.restart_dead_task, first) == "task_not_found"
    with worker:
        with pytest.raises(TaskFailedError):
            spool.wait_for(first, timeout=60)
        assert spool.get_task(first).error == TaskError("KeyError", "7")
        second = spool.restart_dead_task(first)
        assert spool.restart_dead_task(first) == spool.get_task(first).restarted_as == second
        spool.wait_for(second, timeout=60)
    assert str(spool.get_task(second, Decimal).result) == "19.90"
    assert code_of(lambda: spool.get_task(second, str).result) == "invalid_result"
    assert code_of(spool.reschedule_task, second, LATER) == "task_not_enqueued"


def test_puts_and_deletes_a_schedule(spool, queue):
    spool.put_schedule(Schedule(queue, NewTask(0), queue=queue, cron="@yearly"))
    assert [spool.delete_schedule(queue), spool.delete_schedule(queue)] == [True, False]


def test_reads_past_an_empty_page_of_a_later_spool(server, monkeypatch):
    pages = [
        b'{"items":[],"nextCursor":"a"}',
        b'{"items":[{"state":"NEW","x":1}],"nextCursor":null}',
    ]

    def get(handler):
        server.reply = (200, {}, pages["cursor=a" in handler.path])
        handler.headers["Content-Length"] = "0"
        handler.do_POST()

    monkeypatch.setattr(server.RequestHandlerClass, "do_GET", get, raising=False)
    with Client(server.url, "key") as client:
        assert [task.state for task in client.find_tasks(tag="a")] == ["NEW"]


def test_a_lost_response_is_no_failure(lossy, client, rest, queue):
    task = client.enqueue(queue, NewTask(0, delay=600)).id
    lossy.lose = ""
    lossy.meanwhile = lambda: rest.post(
        f"/queues/{queue}/dequeue", json={"workerId": "a", "waitMs": 4000}
    )
    lossy.reschedule_task(task, datetime.now(UTC))
    assert client.get_task(task).state == "IN_PROGRESS"
    client.request("POST", f"/v1/tasks/{task}/take-back", {})
    lossy.lose, lossy.meanwhile = "", lambda: None
    again = lossy.restart_dead_task(task)
    lossy.lose = ""
    assert lossy.delete_task(again)
    lossy.lose = ""
    assert lossy.request("DELETE", f"/v1/tasks/{task}") == {}


def test_request_repeats_a_post_only_with_an_idempotency_key(lossy, queue):
    enqueue = "POST", f"/v1/queues/{queue}/tasks", {"payload": 0, "tags": [ODD]}
    lossy.lose = ""
    assert code_of(lossy.request, *enqueue) == "unreachable"
    lossy.lose = ""
    lossy.request(*enqueue, headers={"idempotency-key": queue})
    query = {"tag": ODD, "state": ["ENQUEUED", "DEAD"], "to": LATER, "type": None}
    assert len(lossy.request("get", f"/v1/tasks?queue={queue}", query=query)["items"]) == 2


def test_request_reads_text_and_errors(client, queue):
    assert client.request("POST", f"/v1/queues/{queue}/pause")["paused"]
    assert "spool_" in client.request("GET", "/metrics")
    assert isinstance(client.request("GET", "/v1/dead-tasks/export", query={"queue": queue}), str)
    assert code_of(client.request, "GET", "/v1/nothing") == "not_found"


def test_request_pauses_and_resumes_a_limit_key(client, queue):
    path = f"/v1/queues/{queue}/overrides"
    paused = client.request("POST", f"{path}/pause", {"limitKey": "a/b ü", "forMs": 600_000})
    query = {"queue": queue, "limitKey": "a/b ü"}
    assert client.request("GET", "/v1/overrides", query=query)["items"] == [paused]
    assert client.request("POST", f"{path}/resume", {"limitKey": "a/b ü"})["pause"] is None


@pytest.mark.parametrize("path", ["/tools/spool", "/tools/spool/"])
def test_calls_stay_under_the_path_of_the_address(server, path):
    with Client(server.url + path, "key") as client:
        client.enqueue("q", NewTask(1))
        client.request("POST", "/v1/queues/q/pause", {})
    assert server.paths == ["/tools/spool/v1/queues/q/tasks", "/tools/spool/v1/queues/q/pause"]


def test_request_takes_only_a_path(server):
    host = server.url.removeprefix("http://")
    for path in (server.url, f"//{host}", f"@{host}", "", "/v1/../a", "/a b", "/a#b"):
        with pytest.raises(ValueError, match="not a path"):
            Client(server.url, "key").request("POST", path)
