"""Runs the command in several processes.

Each child executes the command line afresh, because a fork would share the application's
connections. Over a socket, a child sends lines with its problems. The parent sends the number of
its signals as a byte, and the end of the socket tells a child that its parent is gone.
"""

import math
import os
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress
from time import monotonic, sleep

from .._runtime.background import logger
from .health import PROCESS_SILENT

_VARIABLE = "SPOOL_WORKER_PARENT_SOCKET"
_RESTART_SECONDS = 1
_SILENCE_SECONDS = 60
_KILL_SECONDS = 10


class Parent:
    """The supervisor, as a child sees it."""

    def __init__(self, descriptor: int) -> None:
        self._socket = socket.socket(fileno=descriptor)
        self._socket.set_inheritable(False)
        self._socket.setblocking(False)
        self._signals = 0

    @classmethod
    def find(cls) -> Parent | None:
        descriptor = os.environ.pop(_VARIABLE, None)
        return None if descriptor is None else cls(int(descriptor))

    def exchange(self, problems: set[str], signals: int) -> int:
        """Returns how many signals count. One to the whole group reaches a child twice."""
        with suppress(OSError):
            self._socket.send(f"{' '.join(problems)}\n".encode())
        with suppress(BlockingIOError, ConnectionError):
            self._signals = max(self._signals, 1, *self._socket.recv(2))
        return max(self._signals, min(signals, 1))


class _Child:
    def __init__(self) -> None:
        self.socket, other = socket.socketpair()
        with other:
            self.process = subprocess.Popen(
                [sys.executable, *sys.orig_argv[1:]],
                env=os.environ | {_VARIABLE: str(other.fileno())},
                pass_fds=[other.fileno()],
            )
        self.socket.setblocking(False)
        self.problems = {"starting"}
        self.has_started = False
        self._heard_at = monotonic()
        self._unread = b""

    @property
    def is_silent(self) -> bool:
        return monotonic() - self._heard_at > _SILENCE_SECONDS

    def pass_on(self, signals: int) -> None:
        """A real signal could cut short the exit of a child that has already got one."""
        # The child can have started since the last look.
        self.poll()
        with suppress(OSError):
            self.socket.send(bytes([signals]))
        if not self.has_started:
            self.process.terminate()

    def poll(self) -> int | None:
        status = self.process.poll()
        with suppress(OSError):
            *lines, self._unread = (self._unread + self.socket.recv(1 << 20)).split(b"\n")
            if lines:
                self._heard_at = monotonic()
                self.problems = set(lines[-1].decode().split())
                self.has_started = "starting" not in self.problems
        if status is not None:
            self.socket.close()
        return status


class Supervisor:
    def __init__(self, count: int) -> None:
        self._count = count
        self._children: list[_Child] = []
        self._signals = 0

    def problems(self) -> set[str]:
        children = self._children.copy()
        found = {problem for child in children for problem in child.problems}
        if any(child.has_started and child.is_silent for child in children):
            found.add(PROCESS_SILENT)
        if self._signals:
            found.add("stopping")
        elif len(children) < self._count:
            found.add("starting")
        return found

    def run(self) -> int:
        with ExitStack() as stack:
            for number in (signal.SIGTERM, signal.SIGINT):
                stack.callback(signal.signal, number, signal.signal(number, self._on_signal))
            try:
                status = self._keep_running()
            finally:
                clean = self._stop()
        return status or int(not clean)

    def _on_signal(self, number: int, frame: object) -> None:
        self._signals += 1

    def _keep_running(self) -> int:
        # The first child starts alone, so that a mistake is reported once.
        wanted, start_at = 1, -math.inf
        while not self._signals:
            while len(self._children) < wanted and monotonic() >= start_at:
                self._children.append(_Child())
            for child in self._children.copy():
                status, pid = child.poll(), child.process.pid
                if child.has_started:
                    wanted = self._count
                if status is None or self._signals:
                    continue
                self._children.remove(child)
                how = f"the signal {-status}" if status < 0 else f"the status {status}"
                if not child.has_started and -status not in (signal.SIGKILL, signal.SIGTERM):
                    logger.error(
                        "The worker process %s could not start, and ended with %s.", pid, how
                    )
                    return max(status, 1)
                logger.warning("The worker process %s ended with %s, and is replaced.", pid, how)
                start_at = monotonic() + _RESTART_SECONDS
            sleep(0.1)
        return 0

    def _stop(self) -> bool:
        for child in self._children:
            child.pass_on(1)
        kill_at = math.inf
        while running := [child for child in self._children if child.poll() is None]:
            if self._signals > 1 and kill_at == math.inf:
                kill_at = monotonic() + _KILL_SECONDS
                for child in running:
                    child.pass_on(2)
            for child in running:
                if child.is_silent or monotonic() >= kill_at:
                    child.process.kill()
            sleep(0.05)
        return not any(child.process.returncode for child in self._children if child.has_started)
