"""The two public faces of the producer."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from ssl import SSLContext
from typing import Self

from . import _calls
from ._codec import Codec
from ._declarations import Declarations, apply
from ._definition import DefinedTask, checked_queue, defined_queue
from ._endpoint import Endpoint
from ._new_task import NewTask
from ._producer import Enqueued, EnqueuedJoin, Producer
from ._schedule import Schedule
from ._stored_task import TaskDetail, TaskSummary
from ._transport import AsyncTransport, BlockingTransport, Transport, run_blocking
from ._types import Duration


class BaseClient:
    _transport_class: Callable[[Endpoint], Transport]
    _endpoint: Endpoint | None
    """None in a fake."""

    def __init__(
        self,
        url: str | None = None,
        api_key: str | None = None,
        *,
        timeout: Duration = 30,
        codec: Codec | None = None,
        ssl_context: SSLContext | None = None,
    ) -> None:
        """Checks the options. The client does not connect until its first call.

        Args:
            url: The address of Spool. The default is the variable SPOOL_URL.
            api_key: The default is the variable SPOOL_API_KEY.
            timeout: How long a call may take with all its retries, up to an hour.
            codec: Writes and reads payloads and results. The default is a `JsonCodec`.
            ssl_context: For your own certificates.
        """
        self._endpoint = Endpoint(url, api_key, ssl_context)
        self._producer = Producer(self._transport_class(self._endpoint), codec, timeout)


class Client(BaseClient):
    """Enqueues tasks. Share one client: it is safe in several threads and after a fork.

    A call is repeated during an outage until its timeout, and that never creates a second task.
    A failed call raises `SpoolError`. An invalid argument raises ValueError or TypeError before
    anything is sent. In tests, use `spool.testing.FakeClient`.
    """

    _transport_class = BlockingTransport

    def put_queue(self, queue: str, settings: Mapping[str, object] | None = None) -> None:
        """Creates a queue, or replaces all its settings.

        Without settings, an existing queue stays as it is. Pass a `QueueSettings`, so that a type
        checker sees a wrong setting.

        The key needs the scope `admin`.
        """
        run_blocking(self._producer.put_queue(queue, settings))

    def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        """Enqueues a task."""
        return run_blocking(self._producer.enqueue(checked_queue(queue, task), task))

    def enqueue_defined(self, task: DefinedTask) -> Enqueued:
        """Calls `enqueue` with the queue of the task's definition."""
        return self.enqueue(defined_queue(task), task)

    def enqueue_batch(self, queue: str, tasks: Iterable[NewTask]) -> list[Enqueued]:
        """Enqueues up to 1,000 tasks. Spool stores either all of them or none."""
        return run_blocking(self._producer.enqueue_batch(queue, tasks))

    def enqueue_join(
        self,
        queue: str,
        tasks: Iterable[NewTask],
        final: NewTask,
        *,
        final_queue: str | None = None,
        name: str | None = None,
        wait_for_dead: bool = True,
    ) -> EnqueuedJoin:
        """Enqueues 1 to 1,000 tasks, with a final task that follows when they have completed.

        A task that was deleted while it was dead counts too. After any other end, the join is
        blocked until an operator acts. With `wait_for_dead` off, the final task follows however the
        tasks ended.
        """
        return run_blocking(
            self._producer.enqueue_join(queue, tasks, final, final_queue, name, wait_for_dead)
        )

    def enqueue_and_wait[T = object](
        self, queue: str, task: NewTask, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Enqueues a task, and then waits as `wait_for` does.

        If an error has a `task_id`, the task exists, so do not enqueue it again.
        """
        return run_blocking(self._producer.enqueue_and_wait(queue, task, result_type, timeout))

    def wait_for[T = object](
        self, task_id: str, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Waits for the result of a task, also through an outage. The key needs the scope `read`.

        To wait again after a timeout, pass the `task_id` of the error to this method.

        Raises:
            TaskFailedError: The task died or was cancelled.
            SpoolError: With the code `wait_timeout`, the time is up. The task goes on. With the
                code `invalid_result`, the task has completed, but its result is missing or does
                not fit. Pass `type(None)` as the `result_type` if you need no result.
        """
        return run_blocking(self._producer.wait_for(task_id, result_type, timeout))

    def get_task[T = object](
        self, task_id: str, result_type: type[T] | None = None
    ) -> TaskDetail[T]:
        """Reads a task with its state, progress and result.

        Raises `task_not_found` if the task was deleted or has passed its retention.

        The key needs the scope `read`.
        """
        return run_blocking(_calls.get_task(self._producer, task_id, result_type))

    def find_tasks(
        self,
        *,
        tag: str | None = None,
        thread_id: str | None = None,
        queue: str | None = None,
        state: str | Sequence[str] | None = None,
        limit: int | None = None,
    ) -> list[TaskSummary]:
        """Returns the tasks with a tag or of a thread, newest first.

        Without `state` and `limit`, that includes every finished task that Spool still keeps.

        The tasks come without their payloads and results. Narrow the list with `queue`, `state` and
        `limit`. The key needs the scope `read`.
        """
        return run_blocking(
            _calls.find_tasks(
                self._producer, _calls.task_filter(tag, thread_id, queue, state), limit
            )
        )

    def delete_task(self, task_id: str) -> bool:
        """Deletes a task in any state. Returns False if there is no such task.

        The key needs the scope `enqueue`.
        """
        return run_blocking(_calls.delete_task(self._producer, task_id))

    def reschedule_task(self, task_id: str, scheduled_at: datetime) -> None:
        """Changes when a task is due. Raises `task_not_enqueued` if it is running or has ended.

        The key needs the scope `enqueue`.
        """
        run_blocking(_calls.reschedule_task(self._producer, task_id, scheduled_at))

    def restart_dead_task(self, task_id: str) -> str:
        """Restarts a dead task once, and returns the new id.

        A second call returns the same id. Raises `task_not_found` if the task is not dead.

        The key needs the scope `operate`.
        """
        return run_blocking(_calls.restart_dead_task(self._producer, task_id))

    def put_schedule(self, schedule: Schedule) -> None:
        """Creates a schedule, or replaces all its settings. A paused schedule stays paused.

        The key needs the scope `admin`.
        """
        run_blocking(_calls.put_schedule(self._producer, schedule))

    def delete_schedule(self, name: str) -> bool:
        """Deletes a schedule, but not its tasks. Returns False if there is no such schedule.

        The key needs the scope `admin`.
        """
        return run_blocking(_calls.delete_schedule(self._producer, name))

    def declare(self, declarations: Declarations) -> None:
        """Creates missing queues and schedules, and changes only the named settings of others."""
        run_blocking(apply(self._producer, declarations))

    def request[T = object](
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        query: Mapping[str, object] | None = None,
        headers: Mapping[str, str] | None = None,
        response_type: type[T] | None = None,
    ) -> T:
        """Calls any route, such as `/v1/queues/orders/pause`.

        Returns the JSON of the response, or the text of an export. The codec is not used. A POST
        that may have taken effect is repeated only if you pass the header `Idempotency-Key`. Other
        changes get that header by themselves.

        The routes of workers, sessions and tests ignore that header. Encode each value in the path
        with `urllib.parse.quote(value, safe="")`.
        """
        return run_blocking(
            _calls.request(
                self._producer, _calls.any_call(method, path, body, query, headers), response_type
            )
        )

    def close(self) -> None:
        """Closes the idle connections. A later call opens a new one."""
        run_blocking(self._producer.transport.close())

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


class AsyncClient(BaseClient):
    """A `Client` for asyncio. One client can serve several event loops."""

    _transport_class = AsyncTransport

    async def put_queue(self, queue: str, settings: Mapping[str, object] | None = None) -> None:
        """Creates a queue, or replaces all its settings. See `Client.put_queue`."""
        await self._producer.put_queue(queue, settings)

    async def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        """Enqueues a task. A cancelled call may have taken effect."""
        return await self._producer.enqueue(checked_queue(queue, task), task)

    async def enqueue_defined(self, task: DefinedTask) -> Enqueued:
        """Calls `enqueue` with the queue of the task's definition."""
        return await self.enqueue(defined_queue(task), task)

    async def enqueue_batch(self, queue: str, tasks: Iterable[NewTask]) -> list[Enqueued]:
        """Enqueues up to 1,000 tasks. Spool stores either all of them or none."""
        return await self._producer.enqueue_batch(queue, tasks)

    async def enqueue_join(
        self,
        queue: str,
        tasks: Iterable[NewTask],
        final: NewTask,
        *,
        final_queue: str | None = None,
        name: str | None = None,
        wait_for_dead: bool = True,
    ) -> EnqueuedJoin:
        """Enqueues tasks with a final task. See `Client.enqueue_join`."""
        return await self._producer.enqueue_join(
            queue, tasks, final, final_queue, name, wait_for_dead
        )

    async def enqueue_and_wait[T = object](
        self, queue: str, task: NewTask, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Enqueues a task, and waits for its result. See `Client.enqueue_and_wait`."""
        return await self._producer.enqueue_and_wait(queue, task, result_type, timeout)

    async def wait_for[T = object](
        self, task_id: str, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Waits for the result of a task. See `Client.wait_for`."""
        return await self._producer.wait_for(task_id, result_type, timeout)

    async def get_task[T = object](
        self, task_id: str, result_type: type[T] | None = None
    ) -> TaskDetail[T]:
        """Reads a task with its state, progress and result. See `Client.get_task`."""
        return await _calls.get_task(self._producer, task_id, result_type)

    async def find_tasks(
        self,
        *,
        tag: str | None = None,
        thread_id: str | None = None,
        queue: str | None = None,
        state: str | Sequence[str] | None = None,
        limit: int | None = None,
    ) -> list[TaskSummary]:
        """Returns the tasks with a tag or of a thread, newest first. See `Client.find_tasks`."""
        return await _calls.find_tasks(
            self._producer, _calls.task_filter(tag, thread_id, queue, state), limit
        )

    async def delete_task(self, task_id: str) -> bool:
        """Deletes a task in any state. Returns False if there is no such task."""
        return await _calls.delete_task(self._producer, task_id)

    async def reschedule_task(self, task_id: str, scheduled_at: datetime) -> None:
        """Changes when a task is due. Raises `task_not_enqueued` if it is running or has ended."""
        await _calls.reschedule_task(self._producer, task_id, scheduled_at)

    async def restart_dead_task(self, task_id: str) -> str:
        """Restarts a dead task once, and returns the new id. See `Client.restart_dead_task`."""
        return await _calls.restart_dead_task(self._producer, task_id)

    async def put_schedule(self, schedule: Schedule) -> None:
        """Creates a schedule, or replaces all its settings. A paused schedule stays paused."""
        await _calls.put_schedule(self._producer, schedule)

    async def delete_schedule(self, name: str) -> bool:
        """Deletes a schedule, but not its tasks. Returns False if there is no such schedule."""
        return await _calls.delete_schedule(self._producer, name)

    async def declare(self, declarations: Declarations) -> None:
        """Creates missing queues and schedules, and changes only the named settings of others."""
        await apply(self._producer, declarations)

    async def request[T = object](
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        query: Mapping[str, object] | None = None,
        headers: Mapping[str, str] | None = None,
        response_type: type[T] | None = None,
    ) -> T:
        """Calls any route, such as `/v1/queues/orders/pause`. See `Client.request`."""
        return await _calls.request(
            self._producer, _calls.any_call(method, path, body, query, headers), response_type
        )

    async def aclose(self) -> None:
        """Closes the idle connections of the current event loop. A later call opens a new one."""
        await self._producer.transport.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.aclose()
