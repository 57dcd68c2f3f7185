"""The fixture for tests with a running Spool."""

from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from time import sleep
from typing import Self

from .. import _calls, _checks
from .._client import Client
from .._declarations import Declarations
from .._endpoint import Call
from .._errors import SpoolError
from .._json import Fields, Raw, present
from .._stored_task import TaskSummary
from .._transport import run_blocking
from .._types import Duration
from .._worker import Worker
from ..outbox import OutboxRows

_SHOWN_TASKS = 10


class RealSpool:
    """Connects workers to the Spool of `client` in a `with` block. Use a Spool that is for tests.

    The block begins by applying the workers' declarations and creating their queues. It ends by
    deleting the new tasks, open joins and declared schedules. The key needs all scopes.

    With `outbox=outbox.rows(engine)`, `drain` also sends the rows of that outbox.

    To watch a running task, start the worker yourself in a `with worker:` block. In an async test,
    use `async with worker:` and `await asyncio.to_thread(spool.drain)`.
    """

    def __init__(self, client: Client, *workers: Worker, outbox: OutboxRows | None = None) -> None:
        self.client = _checks.instance("client", client, Client)
        if not workers:
            raise ValueError("RealSpool needs the workers whose queues it should drain.")
        self._workers = workers
        self._outbox = outbox
        self._stack: ExitStack | None = None

    def __enter__(self) -> Self:
        with ExitStack() as stack:
            stack.enter_context(self.client)
            queues = {worker._settings.queue for worker in self._workers}
            self.client.declare(Declarations(queues={queue: {} for queue in queues}))
            declared = [worker._declarations for worker in self._workers if worker._declarations]
            for declarations in declared:
                self.client.declare(Declarations(queues=declarations.queues))
                queues.update(declarations.queues)
            for worker in self._workers:
                stack.enter_context(worker.using(self.client))
            for queue in queues:
                stack.callback(self._delete_others, queue, {task.id for task in self._tasks(queue)})
            # Joins and schedules enqueue tasks, so they are deleted before the tasks.
            for queue in queues:
                stack.callback(self._delete_other_joins, queue, set(self._open_joins(queue)))
            for schedule in (one for declarations in declared for one in declarations.schedules):
                if not self._has_schedule(schedule.name):
                    stack.callback(self.client.delete_schedule, schedule.name)
                self.client.declare(Declarations(schedules=[schedule]))
            self._stack = stack.pop_all()
        return self

    def __exit__(self, *exception: object) -> None:
        stack, self._stack = self._stack, None
        if stack:
            stack.close()

    def relay(self) -> None:
        """Sends the rows of the outbox to Spool. Raises `SpoolError` if Spool refuses a row."""

        def send(queue: str, task: Raw) -> None:
            call = Call(f"queues/{_checks.queue(queue)}/tasks", task, lambda _: None)
            run_blocking(self.client._producer.repeat(call))

        if self._outbox:
            self._outbox._relay(send)

    def drain(self, timeout: Duration = 30) -> None:
        """Relays the outbox and runs the workers, until their queues have no work left.

        It waits for retries, but not for a task that is first due after the timeout.

        The work includes follow-ups, and the final tasks of joins that are not blocked.

        Raises:
            TimeoutError: Its message lists the tasks that are left.
        """
        if self._stack is None:
            raise RuntimeError("Call drain inside the block `with RealSpool(...)`.")
        seconds = _checks.seconds("timeout", timeout, 0, _checks.DAY)
        end = datetime.now(UTC) + timedelta(seconds=seconds)
        # A running worker can move work to a place that one look has already passed.
        quiet_looks = 0
        while quiet_looks < 2:
            self.relay()
            if left := self._left(end):
                self._work(left, end)
            quiet_looks = 0 if left else quiet_looks + 1

    def _work(self, left: list[str], end: datetime) -> None:
        with ExitStack() as stack:
            for worker in self._workers:
                if not (worker._session and worker._session.is_running()):
                    worker._check()
                    worker._start(None)
                    stack.callback(worker.stop, 0)
            while left:
                if datetime.now(UTC) >= end:
                    lines = left[:_SHOWN_TASKS]
                    lines += [str(worker.problem) for worker in self._workers if worker.problem]
                    raise TimeoutError(
                        "\n".join([f"{len(left)} task(s) did not end in time.", *lines])
                    )
                sleep(0.05)
                left = self._left(end) or self._left(end)

    def _left(self, end: datetime) -> list[str]:
        left = []
        queues = {worker._settings.queue for worker in self._workers}
        for queue in queues:
            live = self._tasks(queue, "ENQUEUED,IN_PROGRESS")
            left += [_describe(task) for task in live if task.attempt or task.scheduled_at <= end]
        # Spool enqueues a final task a moment after the last task of its join has ended.
        for join_id, join in self._open_joins().items():
            affected = {join.get("queue", str), join.child("finalTask").get("queue", str)}
            if affected & queues and self._has_ended(join):
                left.append(f"The final task of join {join_id}.")
        return left

    def _has_ended(self, join: Fields) -> bool:
        if join.child("counts").get("live", int) or "blocked" in join:
            return False
        if not join.find("waitForDead", bool):
            return True
        # A server of 0.13.0 does not say "blocked", but explains that a join waits for dead tasks.
        explained = self.client.request("GET", f"/v1/joins/{join.get('id', str)}/explain")
        return not Fields(explained).children("causes")

    def _tasks(self, queue: str, state: str | None = None) -> list[TaskSummary]:
        query = {"queue": queue, "state": state}
        return run_blocking(_calls.find_tasks(self.client._producer, query, None))

    def _open_joins(self, queue: str | None = None) -> dict[str, Fields]:
        joins: dict[str, Fields] = {}
        query = {"queue": queue, "state": "open"}
        while True:
            page = Fields(self.client.request("GET", "/v1/joins", query=query))
            joins |= {join.get("id", str): join for join in page.children("items")}
            if not (cursor := page.find("nextCursor", str)):
                return joins
            query["cursor"] = cursor

    def _has_schedule(self, name: str) -> bool:
        try:
            self.client.request("GET", f"/v1/schedules/{name}")
        except SpoolError as failure:
            if failure.code != "schedule_not_found":
                raise
            return False
        return True

    def _delete_other_joins(self, queue: str, kept: set[str]) -> None:
        for join_id in self._open_joins(queue).keys() - kept:
            try:
                self.client.request("DELETE", f"/v1/joins/{join_id}")
            except SpoolError:
                # The join may have just ended.
                if join_id in self._open_joins(queue):
                    raise

    def _delete_others(self, queue: str, kept: set[str]) -> None:
        tasks = [task for task in self._tasks(queue) if task.id not in kept]
        for task in tasks:
            if task.state == "DEAD" and task.thread_id is not None:
                self._end_hold(task.id)
        ids = [task.id for task in tasks]
        for start in range(0, len(ids), _checks.BATCH_ITEMS):
            batch = ids[start : start + _checks.BATCH_ITEMS]
            self.client.request("POST", "/v1/tasks/delete", {"ids": batch})

    def _end_hold(self, task_id: str) -> None:
        """A hold would outlast its dead task, and stop the thread in the next test."""
        hold = Fields(self.client.request("GET", f"/v1/tasks/{task_id}")).child("holds")
        if "threadId" in hold:
            thread = present(threadId=hold.get("threadId", str), queue=hold.find("queue", str))
            self.client.request("POST", "/v1/thread-holds/resolve", thread | {"action": "skip"})


def _describe(task: TaskSummary) -> str:
    error = f" {task.error.type}: {task.error.message}" if task.error else ""
    return (
        f"Task {task.id} of type {task.type} in queue {task.queue}: "
        f"{task.phase or task.state} after {task.attempt} attempt(s).{error}"
    )
