"""The public worker: its handlers, its start and its stop."""

import asyncio
import os
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import ExitStack, contextmanager, suppress
from queue import Empty, SimpleQueue
from typing import Literal, Self

from . import _checks
from ._client import AsyncClient, Client
from ._codec import JsonCodec
from ._declarations import Declarations, apply
from ._definition import TaskDefinition
from ._endpoint import Call
from ._errors import SpoolError
from ._producer import Producer
from ._runtime.background import logger
from ._runtime.middleware import Middleware, MiddlewareFunction
from ._runtime.outage_log import OutageLog
from ._runtime.routes import Route, Routes
from ._runtime.session import Session, current_session
from ._runtime.settings import Settings
from ._runtime.stop_signals import on_stop_signals
from ._task import Task
from ._transport import BlockingTransport, run_blocking
from ._types import Duration

Phase = Literal["starting", "running", "stopping"]

# A signal is noticed only between two tries.
_DECLARE_SECONDS = 5


class Worker:
    """Runs the tasks of one queue.

    Start it with `spool-worker module:name`, `run()`, `with` or `async with`. Plain handlers run on
    threads. Async handlers run on the event loop of `async with`, or else on one that the workers
    of the process share. Keepalives come from a thread that runs no handler.

    A blocking async handler therefore keeps its lease, but delays its event loop.

    The logger `spool` warns once a minute of handlers that an outage has stopped and of lost log
    lines, and logs the other affected tasks at the level DEBUG. The error of a death includes the
    exception, and is written in the context of the failed attempt. The lines for an attempt have
    the attributes `spool_task_id`, `spool_queue`, `spool_type`, `spool_thread_id`, `spool_attempt`,
    `spool_max_attempts` and `spool_tags`, but not the payload.

    A worker that starts inside a span of OpenTelemetry does not join that span's trace.

    Args:
        queue: The name of the queue.
        client: Gives the address, the key and the codec. Without it, the worker reads SPOOL_URL
            and SPOOL_API_KEY when it starts. With a fake, starting does nothing.
        concurrency: How many handlers may run at once, up to 10,000.
        worker_id: The name that the console shows. By default, a generated name identifies
            the process.
        keepalive_timeout: How long a lease lasts without a keepalive. The default is the queue's.
        stop_timeout: How long handlers may go on when the worker stops.
        declare: Queues and schedules that the worker applies before it starts. If Spool refuses
            them, or the key lacks the scope `admin`, `read` or `work`, the start raises.
    """

    def __init__(
        self,
        queue: str,
        *,
        client: Client | AsyncClient | None = None,
        concurrency: int = 10,
        worker_id: str | None = None,
        keepalive_timeout: Duration | None = None,
        stop_timeout: Duration = 25,
        declare: Declarations | None = None,
    ) -> None:
        self._settings = Settings(
            queue=_checks.queue(queue),
            concurrency=_checks.integer("concurrency", concurrency, 1, 10_000),
            worker_id=None if worker_id is None else _checks.label("worker_id", worker_id),
            keepalive_timeout=None
            if keepalive_timeout is None
            else _checks.seconds("keepalive_timeout", keepalive_timeout, 1, _checks.DAY),
            routes=Routes(),
        )
        self._client = client
        self._declarations = (
            None if declare is None else _checks.instance("declare", declare, Declarations)
        )
        self._stop_timeout = _checks.seconds("stop_timeout", stop_timeout)
        self._has_declared = False
        """Set by `run_until_signal`, which declares for all workers before it starts one."""
        self._session: Session | None = None

    def handler[P, R](
        self, type: str | None
    ) -> Callable[[Callable[[Task[P]], R]], Callable[[Task[P]], R]]:
        """Decorates the handler of a type. None stands for tasks without a type.

        The handler takes a `Task[YourPayload]`, and what it returns becomes the result. Tasks that
        have no handler stay in the queue.

        Some returned values have rules of their own:

        - The worker waits for an awaitable or a `Future`, but not for a future of another event
          loop.
        - The worker waits for the futures and coroutines in a list, a tuple or a set, and stores
          their values. A failed one fails the attempt, and one that the handler has cancelled gives
          None. The futures in a dict count only if the result has nothing but futures.
        - An exception fails the attempt. So does a response of httpx, httpx2, requests, aiohttp,
          urllib3 or `http.client` whose status is not 2xx, 303 or 304.
        - A generator or a function is not run. The task completes with a `resultError`, unless the
          codec can encode the value.

        Registering a generator function raises TypeError. If a decorator with `functools.wraps`
        hides that function and nothing advances its generator, the attempt fails.

        The payload class must exist when the worker starts, or the start raises TypeError, unless a
        definition names the class. Other annotations may use names that you import under
        `TYPE_CHECKING`.
        """
        if callable(type):
            raise TypeError('Name the type of the tasks, as in @worker.handler("send-invoice").')
        if isinstance(type, TaskDefinition):
            raise TypeError("For a definition, write @worker.handler_for(definition).")
        kind = None if type is None else _checks.label("type", type)

        def register(function: Callable[[Task[P]], R]) -> Callable[[Task[P]], R]:
            self._check_not_running()
            self._settings.routes.add(kind, Route(function))
            return function

        return register

    def handler_for[P, R](
        self, definition: TaskDefinition[P]
    ) -> Callable[[Callable[[Task[P]], R]], Callable[[Task[P]], R]]:
        """Like `handler`, with the type and the payload class of a definition."""
        if _checks.instance("definition", definition, TaskDefinition).queue != self._settings.queue:
            raise ValueError(
                f"The type {definition.type} is defined for the queue {definition.queue}, "
                f"but this worker has the queue {self._settings.queue}."
            )

        def register(function: Callable[[Task[P]], R]) -> Callable[[Task[P]], R]:
            registered = self.handler(definition.type)(function)
            self._settings.routes.define(definition.type, definition.payload_type)
            return registered

        return register

    def default_handler[P, R](self, function: Callable[[Task[P]], R]) -> Callable[[Task[P]], R]:
        """Decorates the handler of every task that has no other handler."""
        self._check_not_running()
        self._settings.routes.add_default(Route(function))
        return function

    def middleware[M: MiddlewareFunction](self, function: M) -> M:
        """Decorates a generator that takes the task. Each attempt runs at its `yield`.

        The `yield` raises what the handler raises. If the generator swallows that exception, the
        task completes. The first middleware is the outermost.

        If the payload is invalid, the `yield` raises `InvalidPayloadError`. If the middleware
        itself raises an exception, the attempt fails.

        A plain generator works with both plain and async handlers, and runs in the same thread as
        the handler. An async generator needs a worker whose handlers are all async.

        Each attempt has its own context variables and its own Sentry scope. A `threading.local`
        outlasts the attempt, so reset it in a `finally` block.
        """
        self._check_not_running()
        self._settings.routes.middleware.append(Middleware(function))
        return function

    @contextmanager
    def using(self, client: Client | AsyncClient) -> Iterator[None]:
        """Gives the worker another client in a `with` block. With a fake, it takes no tasks."""
        self._check_not_running()
        own, self._client = self._client, client
        try:
            yield
        finally:
            self._client = own

    @property
    def problem(self) -> SpoolError | None:
        """Why the worker cannot start tasks, for a health check.

        The code is `handlers_stuck` if all handlers go on although they were cancelled. Otherwise
        the latest request for tasks has failed, and the worker keeps trying.
        """
        return self._session.problem if self._session else None

    def run(self) -> bool:
        """Works until SIGTERM, SIGINT or `stop`, and returns what `stop` does.

        Call it on the main thread. A second signal cancels the handlers at once.

        A worker with `declare` waits through an outage of Spool until it can apply the
        declarations.

        A child of `multiprocessing` imports your main module again with the start methods `spawn`
        and `forkserver`, which is the default on Linux. There, this call logs a warning and
        returns, and the code after it runs. So put the call and any other start under `if __name__
        == "__main__":`. A forked child ends on SIGTERM or SIGINT, unless it inherits a signal
        handler of your application, such as that of uvicorn.
        """
        if _is_imported_by_multiprocessing():
            logger.warning(
                "The worker of queue %s does not run in a process that multiprocessing is still "
                'starting. Call run() under if __name__ == "__main__".',
                self._settings.queue,
            )
            return True
        return run_until_signal([self])

    def start(self) -> None:
        """Starts the worker in the background. Call `stop` before your process exits.

        If Spool is away or refuses the worker, the worker logs the cause and keeps trying. Only
        a worker with `declare` raises `SpoolError` instead, in an outage after the timeout.
        """
        self._check()
        if not self._has_declared:
            self._declare()
            self._check_access()
        self._start(None)

    def stop(self, timeout: Duration | None = None) -> bool:
        """Takes no more tasks, and lets the handlers finish. You can start the worker again.

        After the timeout, it cancels the remaining handlers and waits up to 3 more seconds. The
        task of a handler that then raises is released. The lease of a handler that does not end is
        left to expire. In one of the worker's own handlers, the call returns False at once.

        The task of a handler that has learnt of the cancellation is released too, whatever the
        handler returns. A handler learns of it through `CancelledError`, `task.cancelled` or
        `task.on_cancel`. A handler that has not learnt of it completes its task.

        `atexit.register(worker.stop)` works, but not after an unhandled SIGTERM. Do not use
        `atexit` if your handlers use the pools of `concurrent.futures`, as Django's async ORM does,
        because Python closes those pools first.

        Returns:
            Whether all handlers have ended and no outcome is still waiting to be reported.
        """
        return self._begin_stop(timeout).result()

    async def stop_async(self, timeout: Duration | None = None) -> bool:
        """Like `stop`, but does not block the event loop. Cancelling it cancels the handlers."""
        try:
            return await asyncio.shield(asyncio.wrap_future(self._begin_stop(timeout)))
        except asyncio.CancelledError:
            self._begin_stop(0)
            raise

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()

    async def __aenter__(self) -> Self:
        self._check()
        if self._declarations:
            await asyncio.to_thread(self._declare)
            await asyncio.to_thread(self._check_access)
        self._start(asyncio.get_running_loop())
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.stop_async()

    def _check_not_running(self) -> None:
        if self._session and self._session.is_running():
            raise RuntimeError(f"The worker of queue {self._settings.queue} is already running.")

    def _check(self) -> None:
        self._check_not_running()
        self._settings.routes.check(self._client._producer.codec if self._client else JsonCodec())

    def _declare(self, timeout: float | None = None) -> None:
        if self._declarations:
            with self._blocking_producer(timeout) as producer:
                run_blocking(apply(producer, self._declarations))

    def _check_access(self, timeout: float | None = None) -> None:
        if self._declarations:
            self._probe_queue(timeout)

    def _probe_queue(self, timeout: float | None, *, repeat: bool = True) -> None:
        """Changes nothing, but needs the scope `work` and access to the queue."""
        if self._client and self._client._endpoint is None:
            return
        no_lease = {"complete": [{"id": str(2**63 - 1), "leaseToken": "1"}]}
        call = Call(f"queues/{self._settings.queue}/exchange", no_lease, lambda _: None)
        with self._blocking_producer(timeout) as producer:
            run_blocking(
                producer.repeat(call) if repeat else producer.transport.send(call, producer.timeout)
            )

    @contextmanager
    def _blocking_producer(self, timeout: float | None) -> Iterator[Producer]:
        client = self._client or Client()
        producer = client._producer
        if client._endpoint is None:
            yield producer
            return
        transport = BlockingTransport(client._endpoint)
        try:
            yield Producer(transport, producer.codec, timeout or producer.timeout)
        finally:
            run_blocking(transport.close())

    def _start(self, loop: asyncio.AbstractEventLoop | None) -> None:
        self._check_not_running()
        client = self._client or Client()
        if client._endpoint:
            self._session = Session(self._settings, client._endpoint, client._producer.codec, loop)
            self._session.start()

    def _begin_stop(self, timeout: Duration | None) -> Future[bool]:
        seconds = self._stop_timeout if timeout is None else _checks.seconds("timeout", timeout)
        session = self._session
        at_once: Future[bool] = Future()
        if session is None or session.pid != os.getpid():
            at_once.set_result(True)
            return at_once
        session.stop(seconds)
        # A handler would wait for itself.
        at_once.set_result(False)
        return at_once if current_session.get() is session else session.stopped


def _is_imported_by_multiprocessing() -> bool:
    """A child that is no fork imports the main module first, and must get past `run`."""
    module = sys.modules.get("multiprocessing.process")
    return module is not None and hasattr(module.current_process(), "_inheriting")


def run_until_signal(
    workers: Sequence[Worker], watch: Callable[[Phase, int], int] = lambda _, signals: signals
) -> bool:
    """Runs workers until a signal arrives or one of them stops.

    `watch` regularly gets the phase and the number of signals, and returns the number that counts.
    """
    # Unlike an Event, this queue is safe in a signal handler.
    events: SimpleQueue[object] = SimpleQueue()
    with on_stop_signals(events.put), ExitStack() as stack:
        # One worker can declare the queue of another.
        steps = [(one, one._declare) for one in workers]
        for one, step in steps + [(one, one._check_access) for one in workers]:
            outages = OutageLog(one._settings.queue)
            if not _try_patiently(step, outages, lambda: watch("starting", events.qsize()) > 0):
                return True
        for worker in workers:
            worker._has_declared = True
            stack.callback(setattr, worker, "_has_declared", False)
        # The very first task can end the process, which must not look like a failed start.
        watch("running", 0)
        for worker in workers:
            stack.enter_context(worker)
        ends = [worker._session.stopped for worker in workers if worker._session]
        for end in ends:
            end.add_done_callback(events.put)
        signals, stopping = 0, False
        while not all(end.done() for end in ends):
            counted = watch("stopping" if stopping else "running", signals)
            if stopping := stopping or counted > 0:
                for worker in workers:
                    worker._begin_stop(0 if counted > 1 else None)
            # A signal that reaches another thread does not end the wait.
            with suppress(Empty):
                signals += isinstance(events.get(timeout=0.2), int)
                stopping = True
        return all(end.result() for end in ends)


def require_work_scope(workers: Sequence[Worker]) -> None:
    """Raises if no worker can ever get a task. A key never gains a scope."""
    refusals = []
    for worker in workers:
        try:
            return worker._probe_queue(_DECLARE_SECONDS, repeat=False)
        except SpoolError as failure:
            if failure.code != "forbidden":
                return
            refusals.append(failure)
    raise refusals[0]


def _try_patiently(
    step: Callable[[float], None], outages: OutageLog, must_stop: Callable[[], bool]
) -> bool:
    """Waits through an outage, because a restart of the process would not end it."""
    while not must_stop():
        try:
            step(_DECLARE_SECONDS)
            outages.succeeded("start")
            return not must_stop()
        except SpoolError as failure:
            if not failure.transient:
                raise
            outages.failed("start", failure)
        time.sleep(1)
    return False
