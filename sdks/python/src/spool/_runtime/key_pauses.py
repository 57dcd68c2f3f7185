"""Keeps a worker from starting tasks of a limit key that one of its handlers pauses."""

import asyncio
import logging
from time import monotonic
from typing import NamedTuple

from .background import log
from .ending import Ending, Pause
from .lease import Lease


class _Confirmed(NamedTuple):
    at: float
    until: float


class KeyPauses:
    """The threads of handlers call `note` and `holds_back`. The rest belongs to the lease loop."""

    def __init__(self, queue: str) -> None:
        self._queue = queue
        self._asking: set[Lease] = set()
        self._confirmed: dict[str | None, _Confirmed] = {}
        self._refusals: set[str] = set()

    def note(self, lease: Lease, ending: Ending) -> Ending:
        """Called where the handler has run, before another handler can start there."""
        if ending.pause and lease.limit_key is not None:
            self._asking.add(lease)
        return ending

    def forget(self, lease: Lease) -> None:
        self._asking.discard(lease)

    def holds_back(self, lease: Lease) -> bool:
        """Until Spool answers, a task only waits. A release would pass it to another worker."""
        is_asked = any(asking.limit_key == lease.limit_key for asking in self._asking.copy())
        return is_asked or self.is_paused(lease)

    def is_paused(self, lease: Lease) -> bool:
        """A request from after the pause gets a task only if somebody has resumed the key."""
        confirmed = self._confirmed.get(lease.limit_key)
        return confirmed is not None and lease.requested_at <= confirmed.at

    def confirm(self, lease: Lease, pause: Pause, changed: bool) -> None:
        key, now = lease.limit_key, monotonic()
        if (earlier := self._confirmed.get(key)) is None:
            asyncio.get_running_loop().call_later(pause.seconds, self._expire, key)
        self._confirmed[key] = _Confirmed(
            now, max(now + pause.seconds, earlier.until if earlier else 0)
        )
        if changed:
            message = "Task %s has paused the limit key %s in queue %s for %g s. %s"
            values = lease.id, key, self._queue, pause.seconds, pause.reason or "It gave no reason."
            log(message, *values, level=logging.INFO)

    def warn_of_refusal(self, lease: Lease, cause: str, why: object) -> None:
        if cause not in self._refusals:
            self._refusals.add(cause)
            log(
                "Task %s in queue %s cannot pause its limit key, so its attempt fails. %s "
                "This warning is not repeated.",
                lease.id,
                self._queue,
                why,
            )

    def _expire(self, key: str | None) -> None:
        if (left := self._confirmed[key].until - monotonic()) > 0:
            asyncio.get_running_loop().call_later(left, self._expire, key)
        else:
            del self._confirmed[key]
