import asyncio
import multiprocessing
import socket
import socketserver
import struct
import threading
from contextlib import closing
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum

import pytest

from spool import AsyncClient, Backoff, Client, Enqueued, NewTask, SpoolError, verify_push


@pytest.fixture(params=["plain", "async"])
def failure_of(request):
    def enqueue(url, api_key="key", timeout=0.25):
        kind, resolve = (Client, id) if request.param == "plain" else (AsyncClient, asyncio.run)
        with pytest.raises(SpoolError) as caught:
            resolve(kind(url, api_key, timeout=timeout).enqueue("missing", NewTask(1)))
        return caught.value

    return enqueue


def test_every_option_reaches_spool(client, queue, rest):
    task = NewTask(
        None,
        type="a",
        thread_id=queue,
        scheduled_at=datetime(2090, 1, 1, 2, tzinfo=timezone(timedelta(hours=2))),
        ttl=timedelta(days=1),
        priority=0,
        limit_key="k",
        tags=("x",),
        max_attempts=7,
        backoff=Backoff(1, factor=1.5, max=9, jitter=0.1),
        dedup_key="d",
        dedup_match="key",
        dedup_window=60,
        traceparent=f"00-{'a' * 32}-{'b' * 16}-01",
        awaited=True,
    )
    first = client.enqueue(queue, task)
    expected = {
        "payload": None,
        "type": "a",
        "threadId": queue,
        "scheduledAt": "2090-01-01T00:00:00.000Z",
        "expiresAt": "2090-01-02T00:00:00.000Z",
        "priority": 0,
        "limitKey": "k",
        "tags": ["x"],
        "maxAttempts": 7,
        "traceId": "a" * 32,
    }
    assert rest.get(f"tasks/{first.id}").json().items() >= expected.items()
    assert client.enqueue_batch(queue, iter([task])) == [Enqueued(first.id, True)]
    for payload in (1, 2):
        last = client.enqueue(
            queue,
            NewTask(
                payload,
                dedup_key="e",
                dedup_mode="debounce",
                delay=60,
                expires_at=task.scheduled_at,
            ),
        )
    assert (last.deduplicated, rest.get(f"tasks/{last.id}").json()["payload"]) == (True, 2)


def test_settings_and_limits(client, queue, rest):
    client.put_queue(Enum("Queues", {"A": queue}, type=str).A, {"ttlMs": timedelta(minutes=1)})
    assert rest.get(f"queues/{queue}").json()["ttlMs"] == 60_000
    with pytest.raises(SpoolError, match="max_attempts"):
        client.put_queue(queue, {"max_attempts": 1})
    deep = []
    for _ in range(99):
        deep = [deep]
    assert len(client.enqueue_batch(queue, [NewTask("x" * 262_142), NewTask(deep)])) == 2
    assert client.enqueue_batch(queue, []) == []
    for payloads, message in (
        (["x" * 262_143], "262,144"),
        ([[deep]], "100"),
        ([1] * 1001, "1000"),
    ):
        with pytest.raises(ValueError, match=message):
            client.enqueue_batch(queue, map(NewTask, payloads))


@pytest.mark.parametrize("settings", [None, {}])
def test_a_put_without_settings_keeps_a_queue(client, queue, rest, settings):
    client.put_queue(queue, settings)
    client.put_queue(f"{queue}-new", settings)
    assert rest.get(f"queues/{queue}").json()["maxAttempts"] == 1
    assert rest.get(f"queues/{queue}-new").json()["maxAttempts"] == 5


def test_an_irreversible_operation_refuses_none_in_its_filter(client, queue):
    operation = {"action": "purge", "filter": {"queue": queue, "tag": None}}
    with pytest.raises(SpoolError, match="/filter/tag"):
        client.request("POST", "/v1/operations", operation)
    operation = {"action": "purge", "filter": {"queue": queue}, "reason": "Test"}
    assert client.request("POST", "/v1/operations", operation)["action"] == "purge"


def test_a_wait_says_why_the_result_is_missing(client, queue, rest):
    task_id = client.enqueue(queue, NewTask(1)).id
    [task] = rest.post(f"queues/{queue}/dequeue", json={"workerId": "w"}).json()["tasks"]
    outcome = {"leaseToken": task["leaseToken"], "resultError": "It is too large."}
    rest.post(f"tasks/{task_id}/complete", json=outcome).raise_for_status()
    with pytest.raises(SpoolError, match=r"has completed.*It is too large") as caught:
        client.wait_for(task_id, timeout=30)
    assert (caught.value.code, caught.value.task_id) == ("invalid_result", task_id)
    assert client.wait_for(task_id, type(None), timeout=30) is None
    assert client.get_task(task_id).result_error == "It is too large."


def test_a_full_queue_refuses_a_task(client, queue):
    client.put_queue(queue, {"limits": {"maxLive": 1}})
    client.enqueue(queue, NewTask(1))
    with pytest.raises(SpoolError) as caught:
        client.enqueue(queue, NewTask(2))
    assert caught.value.code == "queue_full"


def test_a_wait_that_times_out_has_the_task(client, queue, rest):
    with pytest.raises(SpoolError) as caught:
        client.enqueue_and_wait(queue, NewTask(7), timeout=0.01)
    assert caught.value.code == "wait_timeout"
    assert f"spool tasks explain {caught.value.task_id}" in str(caught.value)
    assert rest.get(f"tasks/{caught.value.task_id}").json()["payload"] == 7


@pytest.mark.parametrize(
    ("field", "is_repeated"),
    [(b',"mayHaveTakenEffect":false', True), (b',"mayHaveTakenEffect":true', False), (b"", False)],
)
def test_a_call_without_a_key_is_repeated_only_if_it_had_no_effect(server, field, is_repeated):
    server.reply = (503, {}, b'{"code":"unavailable","detail":"Down."' + field + b"}")
    with pytest.raises(SpoolError):
        Client(server.url, "key", timeout=2).request("POST", "/v1/queues/a/pause", {})
    assert (len(server.requests) > 1) == is_repeated


def test_a_failure_names_its_cause(failure_of, access, server):
    assert failure_of(**access, timeout=30).code == "queue_not_found"
    assert failure_of(access["url"], timeout=30).code == "unauthenticated"
    server.reply = (301, {"Location": "/login"}, b"")
    assert "a redirect to /login" in str(failure_of(server.url, timeout=30))
    server.reply = (503, {"Retry-After": "40"}, b"<html>")
    assert failure_of(server.url, timeout=30).retry_after == 40
    server.reply = None
    assert failure_of(server.url).code == "timeout"
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{unused.getsockname()[1]}"
        assert f"{url}: nothing accepts connections" in str(failure_of(url))


def test_a_port_with_another_protocol_is_named(failure_of, access):
    class Reset(socketserver.BaseRequestHandler):
        def handle(self):
            received = b""
            while not received.endswith(b"}") and (more := self.request.recv(4096)):
                received += more
            self.request.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            self.request.close()

    def says(url, words):
        # On a busy machine, a short call can end as a timeout.
        return any(words in str(failure_of(url, timeout=seconds)) for seconds in (0.2, 1, 5))

    assert says(access["url"].replace("http:", "https:"), "does not speak TLS")
    with socketserver.TCPServer(("127.0.0.1", 0), Reset) as other:
        threading.Thread(target=other.serve_forever, args=[0.01]).start()
        try:
            assert says(f"http://127.0.0.1:{other.server_address[1]}", "the connection broke")
        finally:
            other.shutdown()


def test_a_cancelled_call_closes_its_stalled_handshake():
    async def cancel_handshake():
        accepted = asyncio.Queue()
        silent = await asyncio.start_server(lambda *ends: accepted.put_nowait(ends), "127.0.0.1", 0)
        client = AsyncClient(f"https://127.0.0.1:{silent.sockets[0].getsockname()[1]}", "key")
        call = asyncio.create_task(client.enqueue("missing", NewTask(1)))
        reader, writer = await accepted.get()
        with closing(silent), closing(writer):
            await reader.read(1)
            call.cancel()
            await asyncio.wait_for(reader.read(), 3)

    asyncio.run(cancel_handshake())


def test_uses_the_proxy_of_the_environment(server, access, queue, monkeypatch):
    monkeypatch.setenv("http_proxy", server.url)
    for exempt in ("", "127.0.0.1,localhost"):
        monkeypatch.setenv("no_proxy", exempt)
        Client(**access).enqueue(queue, NewTask(1))
        assert len(server.requests) == 1


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_forked_child_leaves_the_connection_of_its_parent_alone(server):
    with Client(server.url, "key") as client:
        client.enqueue("q", NewTask(1))
        child = multiprocessing.get_context("fork").Process(
            target=client.enqueue, args=["q", NewTask(2)]
        )
        child.start()
        child.join()
        client.enqueue("q", NewTask(3))
    before, forked, after = (address for *_, address in server.requests)
    assert before == after != forked


def test_an_async_client_serves_one_loop_after_another(access, queue):
    client = AsyncClient(**access)

    async def burst():
        return await asyncio.gather(*(client.enqueue(queue, NewTask(1)) for _ in range(40)))

    assert len({*asyncio.run(burst()), *asyncio.run(burst())}) == 80


def test_verifies_a_push(client, queue, server):
    secret = f"whsec_{queue}"
    client.put_queue(queue, {"push": {"url": server.url, "secret": secret}})
    client.enqueue_and_wait(queue, NewTask({"größe": Decimal("1.10")}), timeout=30)
    [(body, headers, _)] = server.requests
    assert str(verify_push(body, headers, secret).payload["größe"]) == "1.10"
    for wrong in ((body + b"\xff", headers, secret), (body, {}, secret), (body, headers, "abcd")):
        with pytest.raises(SpoolError, match="no valid signature"):
            verify_push(*wrong)
    with pytest.raises(ValueError, match="whsec_"):
        verify_push(body, headers, "")


def test_a_refusal_names_each_wrong_setting_once(client, queue):
    with pytest.raises(SpoolError) as caught:
        client.put_queue(queue, {"maxAttempts": 0, "keepaliveTimeoutMs": 0})
    message = str(caught.value)
    assert (message.count("/maxAttempts"), message.count("/keepaliveTimeoutMs")) == (1, 1)
