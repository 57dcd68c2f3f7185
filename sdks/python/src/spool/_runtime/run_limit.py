"""How far the queue's maxRunMs lets a lease go."""

import math
from time import monotonic

from .._json import Fields

# Covers the rounding of both clocks, and their drift between two keepalives.
_CLOCK_SLACK_SECONDS = 0.05
_ROUNDING_SECONDS = 0.001


class RunLimit:
    """The limit can change while a task runs, and only the expiry in a keepalive shows that.

    That time counts only where it contradicts the known limit, because its translation to the
    monotonic clock is early by the time that the dequeue has travelled.
    """

    def __init__(self, task: Fields, response: Fields, sent_at: float) -> None:
        self.end = sent_at + response.seconds("maxLeaseMs", math.inf)
        self.raised = False
        """`end` is only as far as Spool has extended the lease since a raise."""
        self._sent_at = sent_at
        self._received_at = response.time("receivedAt") if "receivedAt" in response else None
        self._lead = self._expiry_of(task) - monotonic()
        """Unless the limit cuts it, a keepalive's expiry is at least this far from its sending."""

    def follow(self, result: Fields, sent_at: float) -> None:
        """Takes the result of the latest keepalive."""
        if self._received_at is None:
            return
        expiry = self._expiry_of(result)
        cut = expiry - sent_at < self._lead - _CLOCK_SLACK_SECONDS
        if cut or expiry > self.end + _ROUNDING_SECONDS:
            self.end, self.raised = expiry, not cut
        self._lead = expiry - monotonic()

    def _expiry_of(self, fields: Fields) -> float:
        if self._received_at is None:
            return math.inf
        return self._sent_at + (fields.time("leaseExpiresAt") - self._received_at).total_seconds()
