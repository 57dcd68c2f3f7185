"""Logs the start and the end of a worker's problem with Spool, and not each failed request."""

import logging
import math
from collections import deque
from time import monotonic
from typing import Literal

from .._errors import SpoolError
from .background import log

Activity = Literal["start", "get tasks", "renew its leases", "report outcomes"]

_QUIET_SECONDS = 60
# Two outages in a row both appear at once, and a flapping connection still cannot flood the log.
_STARTS_PER_MINUTE = 2


class OutageLog:
    """One problem covers all activities of a worker, and ends when none of them fails."""

    def __init__(self, queue: str) -> None:
        self._queue = queue
        self._failing: set[Activity] = set()
        self._has_succeeded = False
        self._logged_causes: set[str] = set()
        self._logged_at = -math.inf
        self._starts = deque([-math.inf] * _STARTS_PER_MINUTE, _STARTS_PER_MINUTE)
        self._losses: dict[str, float] = {}

    def failed(self, activity: Activity, failure: SpoolError) -> None:
        self._failing.add(activity)
        self._has_succeeded = False
        now = monotonic()
        # A refusal that follows an outage is news, and another symptom of the outage is not.
        cause = "outage" if failure.transient else failure.code
        if not self._logged_causes:
            if now < self._starts[0] + _QUIET_SECONDS:
                return
            self._starts.append(now)
        elif cause in self._logged_causes and now < self._logged_at + _QUIET_SECONDS:
            return
        log(
            "The worker of queue %s %s %s, and keeps trying. %s",
            self._queue,
            "still cannot" if self._logged_causes else "cannot",
            activity,
            " ".join(str(failure).split()),
        )
        self._logged_causes.add(cause)
        self._logged_at = now

    def succeeded(self, activity: Activity) -> None:
        self._has_succeeded = True
        self.forget(activity)

    def forget(self, *activities: Activity) -> None:
        """For activities that the worker no longer tries, and that so can never succeed."""
        self._failing.difference_update(activities)
        if self._logged_causes and self._has_succeeded and not self._failing:
            self._logged_causes.clear()
            log("The worker of queue %s works again.", self._queue)

    def affected(self, message: str, *values: object) -> None:
        """Logs what a problem does to one task. Only the first of a minute is a warning."""
        now = monotonic()
        if now < self._losses.get(message, -math.inf) + _QUIET_SECONDS:
            return log(message, *values, level=logging.DEBUG)
        self._losses[message] = now
        log(f"{message} Other tasks of queue %s may be affected too.", *values, self._queue)
