"""One call of a handler, in a real worker or in a fake."""

import asyncio
from collections.abc import Callable, Coroutine, Iterator
from concurrent.futures import Future
from contextlib import AsyncExitStack, ExitStack, contextmanager
from contextvars import Context, copy_context

from .. import _checks, _traces
from .._codec import Codec, encode_checked
from .._json import Fields, present
from .._task import Task
from .attempt_state import AttemptState
from .background import logger
from .deferred_work import (
    can_wait_for,
    futures_in,
    lazy_class_in,
    outcome_of,
    refuse_unstarted,
)
from .ending import Ending, result_error
from .failure_log import log_failure
from .middleware import with_built_in
from .returned_failures import raise_if_failure
from .routes import Route
from .thread_calls import ThreadCalls

_OnLoop = Callable[[Coroutine[object, None, Ending]], Ending]


class Attempt(AttemptState):
    """Catches even SystemExit, which must fail one task and not end a thread or an event loop."""

    def __init__(self, fields: Fields, route: Route, codec: Codec) -> None:
        super().__init__()
        self.route = route
        self._fields = fields
        self._codec = codec
        self._context: Context | None = None
        self._has_finished = False

    def run(self, on_loop: _OnLoop) -> Ending:
        result = None
        try:
            with _traces.within(self._fields.find("traceparent", str)):
                task = self._task()
                if layers := with_built_in(self.route.middleware):
                    with ExitStack() as stack:
                        for layer in layers:
                            layer.enter(stack, task)
                            stack.callback(self._keep_context)
                        result = self._call_plain(task, on_loop)
                else:
                    result = self._call_plain(task, on_loop)
        except BaseException as error:
            return self._fail(error)
        return self._complete(result)

    async def run_async(self) -> Ending:
        self.cancellation.bind_current_task()
        thread_calls = ThreadCalls()
        result = None
        try:
            with _traces.within(self._fields.find("traceparent", str)):
                task = self._task()
                if layers := with_built_in(self.route.middleware):
                    async with AsyncExitStack() as stack:
                        for layer in layers:
                            await layer.enter_async(stack, task)
                            stack.callback(self._keep_context)
                        result = await self._call_async(task)
                else:
                    result = await self._call_async(task)
        except BaseException as error:
            return self._fail(error)
        else:
            return self._complete(result)
        finally:
            if self.cancellation.reason:
                await thread_calls.wait_for_abandoned()
            thread_calls.close()

    def _task(self) -> Task[object]:
        codec = self.route.codec_for_payload(self._codec)
        return Task(self._fields, codec, self.route.annotation, self)

    def _call(self, task: Task[object]) -> object:
        _ = task.payload
        task.raise_if_cancelled()
        return self.route.handler(task)

    def _call_plain(self, task: Task[object], on_loop: _OnLoop) -> object:
        with self._handler_open():
            result = self._call(task)
            while can_wait_for(result) and isinstance(result, Future):
                result = result.result()
            # As when a plain decorator wraps an async function, the work is not done yet.
            if can_wait_for(result) or futures_in(result):
                rest = on_loop(self._finish_on_loop(result))
                if rest.raised is not None:
                    raise rest.raised
                result = rest.returned
            return self._finished(result)

    async def _call_async(self, task: Task[object]) -> object:
        with self._handler_open():
            return self._finished(await outcome_of(self._call(task), self.cancellation))

    @contextmanager
    def _handler_open(self) -> Iterator[None]:
        self.cancellation.is_handler_open = True
        try:
            yield
        except BaseException:
            self._keep_context()
            raise
        finally:
            self.cancellation.is_handler_open = False

    def _finished(self, result: object) -> object:
        """Raises within the middleware, whose transaction must not commit unfinished work."""
        self.cancellation.raise_if_noticed()
        refuse_unstarted(self.route.handler, result)
        raise_if_failure(result)
        self._has_finished = True
        return result

    async def _finish_on_loop(self, begun: object) -> Ending:
        self.cancellation.bind_current_task()
        thread_calls = ThreadCalls()
        try:
            return Ending({}, returned=await outcome_of(begun, self.cancellation))
        except BaseException as error:
            self._keep_context()
            return Ending({}, raised=error)
        finally:
            self.cancellation.close()
            if self.cancellation.reason:
                await thread_calls.wait_for_abandoned()
            thread_calls.close()

    def _keep_context(self) -> None:
        """Keeps the innermost context for the log, before middleware resets its variables."""
        if self._context is None:
            self._context = copy_context()

    def _fail(self, error: BaseException) -> Ending:
        self.cancellation.close()
        ending = Ending.failure(error)
        ending.context = self._context
        if ending.pause:
            # It is a failure only if the key cannot be paused, which the caller finds out.
            ending.context = copy_context() if self._context is None else self._context
        elif self.cancellation.reason is None:
            log_failure(self._fields, ending)
        return ending

    def _complete(self, result: object) -> Ending:
        self.cancellation.close()
        # A middleware can swallow the exception of a cancelled handler.
        if self.cancellation.reason and not self._has_finished:
            return Ending.failure(asyncio.CancelledError(self.cancellation.reason))
        item = present(followUps=self._follow_ups or None)
        try:
            if result is not None:
                item["result"] = encode_checked(
                    self._codec,
                    "result",
                    result,
                    _checks.RESULT_BYTES,
                    self.route.result_annotation,
                )
        except Exception as error:
            # The work is done, and a failure would repeat it.
            self._warn_if_lazy(result)
            item["resultError"] = result_error(str(error) or type(error).__name__)
            return Ending(item, context=self._context)
        return Ending(item, returned=result, context=self._context)

    def _warn_if_lazy(self, result: object) -> None:
        kind = self._fields.find("type", str)
        if (lazy := lazy_class_in(result)) and self.route.is_first_lazy_result(kind):
            logger.warning(
                "The handler of type %s in queue %s has returned what may be unfinished work (%s). "
                "The result is dropped, and the task completes. If the work has not run, do it "
                "before you return: await it, call it, or collect it in a list.",
                kind,
                self._fields.members.get("queue"),
                lazy.__name__,
            )
