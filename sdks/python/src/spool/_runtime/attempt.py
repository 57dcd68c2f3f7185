"""One call of a handler, in a real worker or in a fake."""

import asyncio
import inspect
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine
from concurrent.futures import Future

from .. import _checks, _traces
from .._codec import Codec, encode_checked
from .._json import Fields, Raw, present
from .._task import Task
from .background import logger
from .cancellation import Cancellation
from .ending import Ending
from .routes import Route
from .thread_calls import ThreadCalls

_MAX_LINES = 1_000
_MAX_LINE_LENGTH = 4_096


class Attempt:
    """Catches even SystemExit, which must fail one task and not end a thread or an event loop."""

    def __init__(self, fields: Fields, route: Route, codec: Codec) -> None:
        self.route = route
        self.cancellation = Cancellation()
        self.progress: deque[Raw] = deque(maxlen=1)
        self.lines: deque[dict[str, str]] = deque(maxlen=_MAX_LINES)
        self._fields = fields
        self._codec = codec
        self._follow_ups: list[dict[str, object]] = []

    def log(self, message: str, level: str) -> None:
        self.lines.append({"level": level, "message": message[:_MAX_LINE_LENGTH]})

    def add_follow_up(self, task: dict[str, object]) -> None:
        if self.cancellation.closed:
            raise RuntimeError("The handler has returned, so it is too late for a follow-up.")
        self._follow_ups.append(task)

    def run(self, on_loop: Callable[[Coroutine[object, None, Ending]], Ending]) -> Ending:
        try:
            with _traces.within(self._fields.find("traceparent", str)):
                result = self._call()
                # As when a plain decorator wraps an async function, the work is not done yet.
                if inspect.isawaitable(result):
                    return on_loop(self.run_async(result))
                if isinstance(result, Future):
                    result = result.result()
        except BaseException as error:
            return self._fail(error)
        return self._complete(result)

    async def run_async(self, begun: Awaitable[object] | None = None) -> Ending:
        self.cancellation.bind_current_task()
        thread_calls = ThreadCalls()
        try:
            with _traces.within(self._fields.find("traceparent", str)):
                result = begun or self._call()
                while inspect.isawaitable(result):
                    result = await result
        except BaseException as error:
            ending = self._fail(error)
        else:
            ending = self._complete(result)
        if self.cancellation.reason:
            await thread_calls.wait_for_abandoned()
        thread_calls.django.ended = True
        return ending

    def _call(self) -> object:
        task: Task[object] = Task(self._fields, self._codec, self.route.annotation, self)
        _ = task.payload
        task.raise_if_cancelled()
        return self.route.handler(task)

    def _fail(self, error: BaseException) -> Ending:
        self.cancellation.close()
        if self.cancellation.reason is None:
            task = self._fields.members
            logger.warning(
                "Attempt %s of task %s in queue %s failed.",
                task["attempt"],
                task["id"],
                task["queue"],
                exc_info=error,
            )
        return Ending.failure(error)

    def _complete(self, result: object) -> Ending:
        self.cancellation.close()
        if self.cancellation.noticed:
            if result is None:
                return Ending.failure(asyncio.CancelledError(self.cancellation.reason))
            self.log("The handler has returned a result, although it was told to stop.", "warn")
        item = present(followUps=self._follow_ups or None)
        try:
            if result is not None:
                item["result"] = encode_checked(self._codec, "result", result, _checks.RESULT_BYTES)
        except Exception as error:
            # The work is done, and a failure would repeat it.
            logger.warning(
                "The result of task %s is dropped. %s", self._fields.get("id", str), error
            )
            self.log(f"The result is dropped. {error}", "warn")
            return Ending(item)
        return Ending(item, returned=result)
