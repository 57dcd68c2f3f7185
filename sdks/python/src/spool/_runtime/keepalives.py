"""Extends the leases of a worker, and stops a handler before its lease can end."""

import math
from collections.abc import Callable, Collection
from time import monotonic

from .._checks import BATCH_ITEMS
from .._endpoint import Call
from .._errors import SpoolError
from .._json import Fields
from .._transport import Transport
from .attempt_state import AttemptState
from .background import Jobs, log
from .lease import Lease
from .outage_log import OutageLog

_MAX_CALL_SECONDS = 30


class Keepalives:
    def __init__(self, transport: Transport, jobs: Jobs, outages: OutageLog) -> None:
        self._transport = transport
        self._jobs = jobs
        self._outages = outages

    def tick(self, leases: Collection[Lease]) -> None:
        now = monotonic()
        live = [lease for lease in leases if not lease.lost]
        for lease in live:
            if lease.is_ending(now) and lease.is_final:
                _abandon(lease, "The queue's maxRunMs is nearly over.")
            elif lease.is_ending(now):
                why = "Keepalives do not get through, and the lease is about to end."
                _abandon(lease, why, self._outages.affected)
            if lease.attempt and lease.attempt.progress and now >= lease.progress_at:
                lease.progress_at = math.inf
                self._jobs.spawn(self._send_progress(lease, lease.attempt))
        if any(now >= lease.keepalive_at for lease in live):
            # Leases that are nearly due come along, so that many slots need few requests.
            due = [lease for lease in live if now >= lease.keepalive_at - lease.timeout / 6]
            for lease in due:
                lease.asked_at = now
                # If this call hangs, two more tries fit in before the handler must stop.
                lease.keepalive_at = now + lease.timeout / 5
            for start in range(0, len(due), BATCH_ITEMS):
                self._jobs.spawn(self._extend(due[start : start + BATCH_ITEMS], leases))

    async def _extend(self, batch: list[Lease], held: Collection[Lease]) -> None:
        try:
            await self._post(batch)
            self._outages.succeeded("renew its leases")
        except SpoolError as failure:
            # A call can outlast its leases, and no later keepalive would then end the outage.
            if any(lease in held for lease in batch):
                self._outages.failed("renew its leases", failure)
            for lease in batch:
                lease.keepalive_at = min(
                    lease.keepalive_at, monotonic() + min(1, lease.timeout / 15)
                )

    async def _send_progress(self, lease: Lease, attempt: AttemptState) -> None:
        """In a request of its own, so that a value that a gateway refuses endangers no lease."""
        value = attempt.progress.pop()
        try:
            await self._post([lease], progress=value)
            lease.progress_at = monotonic() + 1
        except SpoolError as failure:
            lease.progress_at = monotonic() + lease.timeout / 3
            if failure.transient:
                if not attempt.progress:
                    attempt.progress.append(value)
            elif attempt.is_first_dropped_progress():
                log("A progress value of task %s is dropped. %s", lease.id, failure)

    async def _post(self, batch: list[Lease], **extras: object) -> None:
        sent_at = monotonic()
        call: Call[list[Fields]] = Call(
            "tasks/keepalive",
            {"items": [lease.item(**extras) for lease in batch]},
            lambda response: response.children("results", len(batch)),
            takes_turns=bool(extras),
        )
        results = await self._transport.send(call, min(batch[0].timeout, _MAX_CALL_SECONDS))
        for lease, result in zip(batch, results, strict=True):
            match result.members:
                case {"status": "ok"}:
                    lease.renew(result, sent_at)
                case {"code": "lease_lost" | "task_not_found" | "already_settled" as code}:
                    lease.lost = True
                    _abandon(lease, f"The lease is lost ({code}).")


def _abandon(lease: Lease, why: str, write: Callable[[str, str, str], None] = log) -> None:
    if lease.attempt and not lease.abandoned:
        lease.abandoned_at = monotonic()
        lease.attempt.cancellation.cancel(why)
        write("The handler of task %s must stop. %s", lease.id, why)
