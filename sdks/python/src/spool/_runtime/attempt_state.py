"""What a running handler and its worker tell each other."""

from collections import deque
from itertools import count

from .._json import Raw
from .cancellation import Cancellation

_MAX_LINES = 1_000
_MAX_LINE_LENGTH = 4_096


class AttemptState:
    def __init__(self) -> None:
        self.cancellation = Cancellation()
        self.progress: deque[Raw] = deque(maxlen=1)
        self.lines: deque[dict[str, str]] = deque(maxlen=_MAX_LINES)
        self._dropped_progress = count()
        self._follow_ups: list[dict[str, object]] = []

    def report_progress(self, value: Raw) -> None:
        self.progress.append(value)

    def is_first_dropped_progress(self) -> bool:
        """A handler can report progress in a loop, so only the first drop gets a warning."""
        return next(self._dropped_progress) == 0

    def log(self, message: str, level: str) -> None:
        self.lines.append({"level": level, "message": message[:_MAX_LINE_LENGTH]})

    def add_follow_up(self, task: dict[str, object]) -> None:
        if self.cancellation.closed:
            raise RuntimeError("The handler has returned, so it is too late for a follow-up.")
        self._follow_ups.append(task)
