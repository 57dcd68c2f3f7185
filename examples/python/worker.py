"""A worker that runs one task at a time. See docs/reference/worker-protocol.md."""

import http.client
import json
import os
import signal
import sys
import threading
import time
import urllib.error
import urllib.request
import uuid
from concurrent.futures import ThreadPoolExecutor, wait

URL, API_KEY = os.environ["SPOOL_URL"], os.environ["SPOOL_API_KEY"]
QUEUE = "/v1/queues/" + os.environ["SPOOL_QUEUE"]
LEASE = int(os.environ.get("LEASE_MS", 30_000)) / 1000
POLL = 5


def handle(task, lost):
    """Your work. It must end soon after `lost` is set."""
    print("started", task["id"], flush=True)
    if lost.wait(task["payload"]["seconds"]):
        print("stopped", task["id"], flush=True)
    return task["payload"]


class Unavailable(Exception):
    """The call may have taken effect, and is worth repeating."""


class Refused(Exception):
    def __init__(self, status, detail):
        super().__init__(detail)
        self.status = status


def call(path, body, timeout, headers=()):
    headers = {"Authorization": "Bearer " + API_KEY, "Content-Type": "application/json", **dict(headers)}
    request = urllib.request.Request(URL + path, json.dumps(body).encode(), headers)
    try:
        try:
            with urllib.request.urlopen(request, timeout=timeout) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            if error.code >= 500 or error.code in (408, 429):
                raise
            raise Refused(error.code, error.read().decode(errors="replace")) from None
    except (OSError, http.client.HTTPException, ValueError) as error:
        raise Unavailable(error) from error


def repeat(path, body, deadline):
    """Repeats a call until the deadline. Returns when the successful one was sent."""
    while (sent := time.monotonic()) < deadline:
        try:
            call(path, body, min(deadline - sent, LEASE / 3))
            return sent
        except Unavailable:
            time.sleep(max(0, min(deadline - time.monotonic(), LEASE / 30)))
    raise Unavailable("Spool cannot be reached.")


def run(task):
    def send(action, deadline=None, **body):
        path = f"/v1/tasks/{task['id']}/{action}"
        return repeat(path, {"leaseToken": task["leaseToken"], **body}, deadline or time.monotonic() + LEASE)

    def fail(error, retryable):
        send("fail", error={"type": type(error).__name__, "message": str(error)}, retryable=retryable)

    if stopping.is_set():
        return send("release")
    # Nothing says how old the lease of a long poll is, so the first keepalive comes before the work.
    confirmed, lost = send("keepalive"), threading.Event()
    with ThreadPoolExecutor(1) as pool:
        work = pool.submit(handle, task, lost)
        try:
            while not wait([work], confirmed + LEASE / 3 - time.monotonic()).done:
                # The last fifth of the lease is the handler's time to stop.
                confirmed = send("keepalive", confirmed + LEASE * 0.8)
        finally:
            lost.set()
    if work.exception() is not None:
        return fail(work.exception(), True)
    try:
        send("complete", result=work.result())
    except (Refused, TypeError) as error:
        if isinstance(error, Refused) and error.status not in (400, 413):
            raise
        fail(error, False)


def dequeue():
    dequeue_id = str(uuid.uuid4())
    body = {"workerId": f"python-{os.getpid()}", "waitMs": POLL * 1000, "keepaliveTimeoutMs": round(LEASE * 1000)}
    try:
        return call(QUEUE + "/dequeue", body, POLL + 10, {"Spool-Dequeue-Id": dequeue_id})["tasks"]
    except Unavailable:
        time.sleep(LEASE / 30)
        repeat(QUEUE + "/cancel-dequeues", {"dequeueIds": [dequeue_id]}, time.monotonic() + LEASE)
        return []


stopping = threading.Event()
for number in (signal.SIGTERM, signal.SIGINT):
    signal.signal(number, lambda *_: stopping.set())

while not stopping.is_set():
    try:
        tasks = dequeue()
    except Unavailable:
        continue
    except Refused as error:
        sys.exit(str(error))
    for task in tasks:
        try:
            run(task)
        except (Refused, Unavailable) as error:
            if "already_settled" not in str(error):
                print("gave up", task["id"], error, file=sys.stderr)
