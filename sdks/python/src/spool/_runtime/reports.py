"""Brings outcomes to Spool.

They go together at first, and one by one after a failure, so that a refused one harms no other.
"""

import asyncio
from collections import deque
from functools import partial
from time import monotonic

from .._endpoint import Call, pause_after
from .._errors import SpoolError
from .._json import Fields, Raw, present, write
from .._transport import Transport
from .background import Jobs, log, on_log_thread
from .claims import CALL_SECONDS, MAX_OUTAGE_SECONDS, MAX_TASKS, Claims
from .ending import Ending, Pause
from .failure_log import log_death
from .lease import Lease
from .outage_log import OutageLog

# How long outcomes wait for handlers that have just started, to share one exchange.
_LINGER_SECONDS = 0.01
# One large exchange costs Spool less than two small ones, so only a slow one is overtaken.
_OVERTAKE_SECONDS = 0.25
_RESEND_SECONDS = 30
# A call that never gets through must not hold its thread for ever by keepalives.
_MAX_RENEWALS = 30
_MAX_RENEWALS_IF_REFUSED = 6
_MAX_BATCH_CHARACTERS = 1 << 20
_FOLLOW_UP_REFUSALS = ("forbidden", "queue_not_found", "dedup_conflict")


class _Report:
    def __init__(self, lease: Lease, ending: Ending) -> None:
        self.lease = lease
        self.ending = ending
        self.item = Raw(write(lease.item(**ending.item)))


class Reports:
    def __init__(
        self, transport: Transport, claims: Claims, jobs: Jobs, outages: OutageLog
    ) -> None:
        self._transport = transport
        self._claims = claims
        self._jobs = jobs
        self._outages = outages
        self._fresh: deque[tuple[_Report, asyncio.Future[Fields | SpoolError]]] = deque()
        self._expected: set[Lease] = set()
        self._linger: asyncio.TimerHandle | None = None
        self._changed = asyncio.Event()
        self._exchanges = asyncio.Semaphore(2)
        self._resends = asyncio.Semaphore(4)
        self._pauses = asyncio.Semaphore(16)

    def expect(self, lease: Lease) -> None:
        self._expected.add(lease)
        if not self._linger:
            self._linger = asyncio.get_running_loop().call_later(_LINGER_SECONDS, self._end_linger)

    async def deliver(self, lease: Lease, ending: Ending) -> None:
        """Returns when Spool has the outcome, or when the outcome is given up."""
        report = _Report(lease, ending)
        answered: asyncio.Future[Fields | SpoolError] = asyncio.get_running_loop().create_future()
        self._fresh.append((report, answered))
        self._expected.discard(lease)
        if not self._expected:
            self._end_linger()
        answer = await answered
        less = (
            await self._resend(report, answer)
            if isinstance(answer, SpoolError)
            else _after_result(report, answer)
        )
        while less:
            less.raised, less.context = ending.raised, ending.context
            less = await self._resend(_Report(lease, less), None)

    async def pause(self, lease: Lease, pause: Pause) -> bool | None:
        """Returns whether the pause of the limit key has changed, or None if it is given up.

        Raises SpoolError if the pause is refused.
        """

        def read(response: Fields) -> bool:
            if (response.get("id", str), response.get("status", str)) != (lease.id, "ok"):
                raise ValueError("The response does not confirm the pause.")
            return response.get("changed", bool)

        body = present(
            leaseToken=lease.token, forMs=round(pause.seconds * 1000), reason=pause.reason
        )
        call = Call(f"tasks/{lease.id}/pause-limit-key", body, read)
        first_renewals, tries = lease.renewals, 0
        while True:
            try:
                async with self._pauses:
                    changed = await self._transport.send(call, CALL_SECONDS)
                self._outages.succeeded("report outcomes")
                return changed
            except SpoolError as failure:
                if not failure.transient and failure.status != 401:
                    raise
                self._outages.failed("report outcomes", failure)
                patience = 0 if failure.code == "unauthenticated" else MAX_OUTAGE_SECONDS
                renewals = lease.renewals - first_renewals
                if monotonic() >= lease.end + patience or renewals >= _MAX_RENEWALS:
                    log("The outcome of task %s is dropped. %s", lease.id, failure)
                    return None
                tries += 1
                await asyncio.sleep(min(pause_after(tries, failure), lease.timeout / 3))

    async def send_batches(self) -> None:
        while True:
            await self._changed.wait()
            await self._exchanges.acquire()
            await asyncio.wait([self._jobs.spawn(self._send_batch())], timeout=_OVERTAKE_SECONDS)
            if self._linger:
                self._changed.clear()

    def _end_linger(self) -> None:
        if self._linger:
            self._linger.cancel()
            self._linger = None
        self._expected.clear()
        if self._fresh:
            self._changed.set()

    async def _send_batch(self) -> None:
        batch: dict[_Report, asyncio.Future[Fields | SpoolError]] = {}
        size = 0
        while self._fresh and len(batch) < MAX_TASKS and size < _MAX_BATCH_CHARACTERS:
            report, answered = self._fresh.popleft()
            batch[report] = answered
            size += len(report.item.text)
            self._claims.free_slot(report.lease)
        if not self._fresh:
            self._changed.clear()
        answers: dict[_Report, Fields | SpoolError]
        try:
            answers = dict(await self._send(list(batch), CALL_SECONDS, refill=True))
        except SpoolError as failure:
            answers = dict.fromkeys(batch, failure)
            # A worker that cannot report must not take more and more tasks.
            for report in batch:
                self._claims.occupy_slot(report.lease)
        finally:
            self._exchanges.release()
        for report, answered in batch.items():
            if not answered.cancelled():
                answered.set_result(answers[report])

    async def _send(
        self, batch: list[_Report], timeout: float, *, refill: bool = False
    ) -> dict[_Report, Fields]:
        lists = {
            "complete": [report for report in batch if not report.ending.failed],
            "fail": [report for report in batch if report.ending.failed],
        }

        def read(response: Fields) -> dict[_Report, Fields]:
            return {
                report: result
                for name, reports in lists.items()
                for report, result in zip(reports, response.children(name), strict=True)
            }

        body = {name: [report.item for report in reports] for name, reports in lists.items()}
        try:
            results = await self._claims.exchange(body, timeout, read, refill=refill)
        except SpoolError as failure:
            self._outages.failed("report outcomes", failure)
            raise
        self._outages.succeeded("report outcomes")
        return results

    async def _resend(self, report: _Report, failure: SpoolError | None) -> Ending | None:
        """Repeats a report alone. Returns what to send instead if its content is refused."""
        lease = report.lease
        self._claims.occupy_slot(lease)
        first_renewals = lease.renewals
        tries = strikes = 0
        while True:
            if failure:
                tries += 1
                await asyncio.sleep(min(pause_after(tries, failure), lease.timeout / 3))
            try:
                async with self._resends:
                    return _after_result(
                        report, (await self._send([report], _RESEND_SECONDS))[report]
                    )
            except SpoolError as error:
                failure = error
            refused = not failure.transient and failure.status != 401
            if failure.code in ("validation_failed", "payload_too_large"):
                return _replace(report, report.ending.reduced(str(failure)), failure)
            if failure.code in ("unauthenticated", "forbidden", "queue_not_found"):
                hopeless = failure.code == "queue_not_found" or monotonic() >= lease.end
            elif less := await self._blame_content(report, failure):
                strikes += 1
                if strikes >= (3 if refused else 7):
                    return _replace(report, less, failure)
                continue
            else:
                strikes = 0
                hopeless = monotonic() > lease.end + MAX_OUTAGE_SECONDS
            most = _MAX_RENEWALS_IF_REFUSED if refused else _MAX_RENEWALS
            if hopeless or lease.renewals - first_renewals >= most:
                return _replace(report, None, failure)

    async def _blame_content(self, report: _Report, failure: SpoolError) -> Ending | None:
        """Tells refused content from an outage, by completing a task that does not exist."""
        # The gateway's own words might be refused as well.
        how = f"with the status {failure.status}" if failure.status else "without a response"
        less = report.ending.reduced(f"A gateway before Spool refuses the completion {how}.")
        if not less or failure.code in ("unavailable", "rate_limited", "timeout"):
            return None
        probe = {"complete": [{"id": str(2**63 - 1), "leaseToken": "1"}]}
        try:
            async with self._resends:
                await self._claims.exchange(
                    probe, _RESEND_SECONDS, lambda r: r.children("complete", 1)
                )
        except SpoolError:
            return None
        return less


def _after_result(report: _Report, result: Fields) -> Ending | None:
    code = result.members.get("code")
    if code in (None, "already_settled"):
        if result.members.get("outcome") == "dead" and report.ending.failed:
            on_log_thread(partial(log_death, report.lease.task, report.ending))
        return None
    why = f"{result.members.get('detail', '')} ({code})"
    refused = code in _FOLLOW_UP_REFUSALS and "followUps" in report.ending.item
    return _replace(report, Ending.follow_up_refused(why) if refused else None, why)


def _replace(report: _Report, less: Ending | None, why: object) -> Ending | None:
    if less is None:
        message = "The outcome of task %s is dropped. %s"
    elif report.ending.failed:
        message = "Task %s fails without its full error. %s"
    elif less.failed:
        message = "Task %s dies, because its follow-ups are refused. %s"
    else:
        message = "Task %s is reported without its result. %s"
    log(message, report.lease.id, why)
    return less
