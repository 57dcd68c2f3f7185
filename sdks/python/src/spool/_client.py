"""The two public faces of the producer."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from ssl import SSLContext
from typing import TYPE_CHECKING

from ._codec import Codec
from ._endpoint import Endpoint
from ._new_task import NewTask
from ._producer import Enqueued, EnqueuedJoin, Producer
from ._transport import AsyncTransport, BlockingTransport, Transport, run_blocking
from ._types import Duration, T

if TYPE_CHECKING:
    from typing_extensions import Self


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

        The names are those of the REST API. A timedelta can stand for milliseconds.
        """
        run_blocking(self._producer.put_queue(queue, settings))

    def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        """Enqueues a task."""
        return run_blocking(self._producer.enqueue(queue, task))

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
        wait_for_dead: bool = False,
    ) -> EnqueuedJoin:
        """Enqueues 1 to 1,000 tasks, with a final task that follows when they have all ended.

        With `wait_for_dead`, the final task also waits while a task of the join is dead.
        """
        return run_blocking(
            self._producer.enqueue_join(queue, tasks, final, final_queue, name, wait_for_dead)
        )

    def enqueue_and_wait(
        self, queue: str, task: NewTask, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Enqueues a task, and then waits as `wait_for` does.

        If an error has a `task_id`, the task exists, so do not enqueue it again.
        """
        return run_blocking(self._producer.enqueue_and_wait(queue, task, result_type, timeout))

    def wait_for(self, task_id: str, result_type: type[T] | None = None, *, timeout: Duration) -> T:
        """Waits for the result of a task, also through an outage. The key needs the scope `read`.

        Raises:
            TaskFailedError: The task died or was cancelled.
            SpoolError: With the code `wait_timeout`, the time is up. The task goes on.
        """
        return run_blocking(self._producer.wait_for(task_id, result_type, timeout))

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
        return await self._producer.enqueue(queue, task)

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
        wait_for_dead: bool = False,
    ) -> EnqueuedJoin:
        """Enqueues tasks with a final task. See `Client.enqueue_join`."""
        return await self._producer.enqueue_join(
            queue, tasks, final, final_queue, name, wait_for_dead
        )

    async def enqueue_and_wait(
        self, queue: str, task: NewTask, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Enqueues a task, and waits for its result. See `Client.enqueue_and_wait`."""
        return await self._producer.enqueue_and_wait(queue, task, result_type, timeout)

    async def wait_for(
        self, task_id: str, result_type: type[T] | None = None, *, timeout: Duration
    ) -> T:
        """Waits for the result of a task. See `Client.wait_for`."""
        return await self._producer.wait_for(task_id, result_type, timeout)

    async def aclose(self) -> None:
        """Closes the idle connections of the current event loop. A later call opens a new one."""
        await self._producer.transport.close()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.aclose()
