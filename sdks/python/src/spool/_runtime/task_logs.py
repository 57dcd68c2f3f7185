"""Sends the log lines of each attempt in order. A line that does not get through is dropped."""

import asyncio
from collections.abc import Collection

from .._endpoint import Call
from .._errors import SpoolError
from .._transport import Transport
from .attempt import Attempt
from .background import Jobs
from .lease import Lease
from .outage_log import OutageLog

_LINES_PER_CALL = 100


class TaskLogs:
    def __init__(self, transport: Transport, jobs: Jobs, outages: OutageLog) -> None:
        self._transport = transport
        self._jobs = jobs
        self._outages = outages
        self._sending: dict[Lease, asyncio.Task[None]] = {}

    def tick(self, leases: Collection[Lease]) -> None:
        for lease in leases:
            if lease.attempt:
                self._start(lease, lease.attempt)

    async def flush(self, lease: Lease, attempt: Attempt) -> None:
        """Waits only briefly for the last lines, because the outcome matters more."""
        self._start(lease, attempt)
        if sending := self._sending.get(lease):
            await asyncio.wait([sending], timeout=1)
            if sending.cancel():
                self._outages.affected(
                    "Log lines of task %s may be lost, because Spool is slow.", lease.id
                )

    def _start(self, lease: Lease, attempt: Attempt) -> None:
        if attempt.lines and not lease.lost and lease not in self._sending:
            self._sending[lease] = self._jobs.spawn(self._drain(lease, attempt))

    async def _drain(self, lease: Lease, attempt: Attempt) -> None:
        try:
            while count := min(len(attempt.lines), _LINES_PER_CALL):
                await self._send(lease, [attempt.lines.popleft() for _ in range(count)])
        finally:
            del self._sending[lease]

    async def _send(self, lease: Lease, lines: list[dict[str, str]]) -> None:
        body = {"leaseToken": lease.token, "lines": lines}
        try:
            await self._transport.send(
                Call(f"tasks/{lease.id}/logs", body, lambda _: None, takes_turns=True), 10
            )
        except SpoolError as failure:
            if len(lines) > 1 and not failure.transient and failure.code == "unexpected_answer":
                for line in lines:
                    await self._send(lease, [line])
            else:
                self._outages.affected("Log lines of task %s are dropped. %s", lease.id, failure)
