"""An endpoint for push delivery. See docs/guides/push.md."""

import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from standardwebhooks import Webhook

webhook = Webhook(os.environ["SPOOL_PUSH_SECRET"])


def handle(task):
    """Your work. What it returns is the task's result.

    A task can arrive twice: recognise a repeat by an id from the payload, or else by the field
    idempotencyKey.
    """
    return {"shipped": task["payload"]["order"]}


class Tasks(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        try:
            task = webhook.verify(body, dict(self.headers))
        except Exception:  # A malformed signature raises other errors than a wrong one.
            return self.respond(401, "The signature is wrong.")
        try:
            result = handle(task)
        except Exception as error:
            return self.respond(500, repr(error))
        self.respond(200, result)

    def respond(self, status, value):
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", 8080))), Tasks).serve_forever()
