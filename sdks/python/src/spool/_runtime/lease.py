"""A task that a worker holds, and the times of its lease."""

import math
from time import monotonic

from .._json import Fields
from .attempt import Attempt

_LIMIT_MARGIN_SECONDS = 3
_WAIT_SECONDS = 5
_STUCK_SECONDS = 3


class Lease:
    def __init__(self, task: Fields, response: Fields, sent_at: float) -> None:
        self.task = task
        self.id = task.get("id", str)
        self.token = task.get("leaseToken", str)
        thread = task.find("threadId", str)
        self.key = self.id if thread is None else f"thread {thread}"
        """Tasks with the same key must not overlap."""
        self.limit_key = task.find("limitKey", str)
        self.requested_at = sent_at
        self.arrived_at = monotonic()
        self.timeout = response.get("keepaliveTimeoutMs", int) / 1000
        self.end = sent_at + response.get("leaseMs", int) / 1000
        self._max_end = sent_at + response.seconds("maxLeaseMs", math.inf)
        """How far the queue's maxRunMs lets the lease go, which can change while the task runs."""
        self._plan_keepalive(
            self.arrived_at + self.timeout / 3 if self.is_final else self.end - self.timeout * 2 / 3
        )
        self.expires_at = sent_at + self._time_to_live(response)
        self.progress_at = -math.inf
        self.asked_at = -math.inf
        """When the latest keepalive was sent."""
        self._confirmed_at = -math.inf
        self.renewals = 0
        self.lost = False
        """Spool has refused a keepalive."""
        self.abandoned_at = math.inf
        self.yields_until = -math.inf
        """Until then, this process leaves the thread of its handler to other processes."""
        self.is_held_back = False
        """A pause of its limit key has kept the handler from starting."""
        self.attempt: Attempt | None = None
        """Set while the handler runs."""

    @property
    def is_final(self) -> bool:
        """Whether the queue's maxRunMs allows no extension."""
        return self.end >= self._max_end

    @property
    def abandoned(self) -> bool:
        """The handler was stopped because of the lease, so its outcome does not count."""
        return self.abandoned_at < math.inf

    def is_stuck(self, now: float) -> bool:
        return self.attempt is not None and now >= self.abandoned_at + _STUCK_SECONDS

    def item(self, **members: object) -> dict[str, object]:
        return {"id": self.id, "leaseToken": self.token, **members}

    def renew(self, result: Fields, sent_at: float) -> None:
        self.renewals += 1
        if sent_at >= self._confirmed_at:
            self._confirmed_at = sent_at
            left = result.seconds("leaseMs", 0)
            self._max_end = sent_at + left if left < self.timeout else math.inf
        self.end = min(self._confirmed_at + self.timeout, self._max_end)
        self._plan_keepalive(self._confirmed_at + self.timeout / 3)

    def confirm_since(self, time: float) -> bool:
        """Whether a keepalive from after that time has succeeded. Otherwise it asks for one."""
        if self.asked_at <= time:
            self.keepalive_at = -math.inf
        return not self.lost and self._confirmed_at > time

    def is_ending(self, now: float) -> bool:
        return now >= (self._limit_stop if self.is_final else self.end - self.timeout / 5)

    def has_waited_enough(self, now: float) -> bool:
        """The wait for a start counts towards maxRunMs, so it takes at most half of that."""
        return now - self.arrived_at >= min(_WAIT_SECONDS, (self._limit_stop - self.arrived_at) / 2)

    def has_time_to_start(self, now: float) -> bool:
        return not self.is_ending(now) and (
            self.is_final or self.renewals > 0 or self.end - now >= self.timeout * 2 / 3
        )

    def can_never_start(self, now: float) -> bool:
        if self.lost or now >= self.expires_at:
            return True
        if self.is_final:
            return self.is_ending(now)
        return now >= max(self.end, self.arrived_at + self.timeout)

    @property
    def _limit_stop(self) -> float:
        span = max(0, min(self.timeout, self._max_end - self.arrived_at))
        return self._max_end - min(_LIMIT_MARGIN_SECONDS, span / 5)

    def _plan_keepalive(self, at: float) -> None:
        """Shortly before the limit, keepalives come more often, to find out that it was raised."""
        left = self._limit_stop - monotonic()
        self.keepalive_at = min(at, self._limit_stop - min(1, left / 2)) if left > 0.2 else at

    def _time_to_live(self, response: Fields) -> float:
        if "expiresAt" not in self.task:
            return math.inf
        return (self.task.time("expiresAt") - response.time("receivedAt")).total_seconds()
