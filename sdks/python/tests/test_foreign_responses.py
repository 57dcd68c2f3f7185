"""A gateway can answer with status 200 without passing the call on to Spool."""

import json
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from spool import Client, Worker

FOREIGN = [{"status": "ok"}, {"results": []}]
CONFIRMED = {"tasks": [], "releasedIds": [], "results": [{"id": "1", "status": "ok"}]}
# The worker has no handler for this type, so it releases the task.
UNWANTED = {"id": "1", "leaseToken": "1", "queue": "orders", "type": "other"}


@pytest.mark.parametrize(
    ("action", "first_response"),
    [
        ("cancel-dequeues", {}),
        ("release", {"tasks": [UNWANTED], "leaseMs": 30_000, "keepaliveTimeoutMs": 30_000}),
    ],
)
def test_a_call_is_repeated_until_spool_confirms_it(action, first_response, until):
    responses = {"dequeue": iter([first_response]), action: iter(FOREIGN)}
    bodies = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            called = self.path.rpartition("/")[2]
            response = next(responses.get(called, iter([])), CONFIRMED)
            if called == action:
                bodies.append(body)
            with suppress(ConnectionError):
                self.send_response_only(200)
                self.end_headers()
                self.wfile.write(json.dumps(response).encode())

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        worker = Worker("orders", client=Client(f"http://127.0.0.1:{server.server_port}", "key"))
        worker.handler("mail")(lambda _: None)
        try:
            with worker:
                until(lambda: len(bodies) > len(FOREIGN))
        finally:
            server.shutdown()
    assert bodies.count(bodies[0]) == len(FOREIGN) + 1
