"""The health port. It has no authentication, so it shows only codes."""

import json
import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

# A restart helps against these, and not against an outage of Spool or a wrong key.
WORKER_FAILED = "worker_failed"
PROCESS_SILENT = "process_silent"
_FATAL = {"handlers_stuck", WORKER_FAILED, PROCESS_SILENT}


class HealthServer(ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True

    def __init__(self, host: str, port: int, problems: Callable[[], set[str]]) -> None:
        self.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
        self.problems = problems
        super().__init__((host, port), _Probe)
        threading.Thread(
            target=self.serve_forever, args=[0.1], name="spool-health", daemon=True
        ).start()

    def close(self) -> None:
        self.shutdown()
        self.server_close()


class _Probe(BaseHTTPRequestHandler):
    server: HealthServer
    timeout = 5

    def handle(self) -> None:
        with suppress(ConnectionError):
            super().handle()

    def do_GET(self) -> None:
        problems = self.server.problems()
        by_path = {"/health/live": problems & _FATAL, "/health/ready": problems}
        found = by_path.get(self.path.partition("?")[0])
        if found is None:
            return self.send_error(404, explain=f"The paths are {' and '.join(by_path)}")
        body = json.dumps({"problems": sorted(found)}).encode()
        self.send_response(503 if found else 200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)

    def do_HEAD(self) -> None:
        self.do_GET()

    def log_message(self, format: str, *args: object) -> None:
        """Probes would fill the log."""
