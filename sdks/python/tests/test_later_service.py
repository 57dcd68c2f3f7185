import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from spool import Client, Enqueued, NewTask, SpoolError, TaskFailedError

LATER = {"addedLater": {"id": "9", "state": "DEAD", "tasks": [None, 1.5]}}
TASK = {**LATER, "id": "1", "state": "LATER", "phase": "later", "error": {**LATER, "type": "later"}}


@pytest.fixture
def answering():
    reply = {}

    class Handler(BaseHTTPRequestHandler):
        def respond(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            content = json.dumps({**LATER, **reply["body"]}).encode()
            self.send_response_only(reply["status"])
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_GET = do_POST = do_PUT = respond  # noqa: N815

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        with Client(f"http://127.0.0.1:{server.server_port}", "key") as client:

            def answer(body, status=200):
                reply.update(body=body, status=status)
                return client

            yield answer
        server.shutdown()


def test_every_call_ignores_unknown_members_and_values(answering):
    answering({"name": "q", "onDeath": "later", "limits": LATER}).put_queue("q", {})
    assert answering(TASK).enqueue("q", NewTask(1)) == Enqueued("1")
    client = answering({"tasks": [TASK], "join": {**LATER, "id": "3", "state": "later"}})
    assert client.enqueue_batch("q", [NewTask(1)]) == [Enqueued("1")]
    assert client.enqueue_join("q", [NewTask(1)], NewTask(2)).id == "3"
    client = answering({**TASK, "state": "COMPLETED", "result": 7})
    assert client.enqueue_and_wait("q", NewTask(1), int, timeout=30) == 7


def test_an_unknown_state_is_no_completion(answering):
    with pytest.raises(TaskFailedError, match="LATER"):
        answering(TASK).wait_for("1", timeout=30)


def test_an_unknown_code_keeps_its_message(answering):
    problem = {"status": 409, "code": "later", "title": "Later", "detail": "Not now."}
    with pytest.raises(SpoolError, match="Not now") as caught:
        answering(problem, 409).enqueue("q", NewTask(1))
    assert caught.value.code == "later"
