"""The calls of a producer, and when they are repeated. Both clients and both fakes use them."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from time import monotonic
from typing import cast

from . import _checks
from ._codec import Codec, JsonCodec
from ._definition import DefinedTask, queue_of
from ._endpoint import Call, may_have_taken_effect, new_key, pause_after, was_turned_away
from ._errors import SpoolError, TaskFailedError
from ._json import Fields, present
from ._new_task import NewTask, encode_task
from ._queue_settings import encode_whole
from ._stored_task import read_result
from ._transport import Transport
from ._types import Duration

_TRY_SECONDS = 10
_WAIT_SECONDS = 20


@dataclass(frozen=True)
class Enqueued:
    """A task that Spool has stored. If it is `deduplicated`, the id is that of the earlier task."""

    id: str
    deduplicated: bool = False


@dataclass(frozen=True)
class EnqueuedJoin:
    """A join that Spool has stored, with the tasks of its batch in your order."""

    id: str
    tasks: list[Enqueued]


class Producer:
    def __init__(self, transport: Transport, codec: Codec | None, timeout: Duration = 30) -> None:
        self.transport = transport
        self.codec = codec or JsonCodec()
        self.timeout = _checks.seconds("timeout", timeout, 0.001, 3600)

    async def put_queue(self, queue: str, settings: Mapping[str, object] | None) -> None:
        body = encode_whole(settings or {})
        path = f"queues/{_checks.queue(queue)}"
        condition = {} if settings else {"If-None-Match": "*"}
        try:
            await self.repeat(Call(path, body, lambda r: r.get("name", str), "PUT", condition))
        except SpoolError as failure:
            if failure.code != "precondition_failed":
                raise

    async def enqueue(self, queue: str, task: NewTask) -> Enqueued:
        return await self._store(queue, "tasks", self._encode(queue, task), _enqueued)

    async def enqueue_batch(self, queue: str, tasks: Iterable[NewTask]) -> list[Enqueued]:
        _checks.queue(queue)
        batch = self._batch(queue, tasks, least=0)
        if not batch:
            return []
        return await self._store(
            queue, "tasks/batch", {"tasks": batch}, lambda r: _all_enqueued(r, len(batch))
        )

    async def enqueue_join(
        self,
        queue: str,
        tasks: Iterable[NewTask],
        final: NewTask,
        final_queue: str | None,
        name: str | None,
        wait_for_dead: bool,
    ) -> EnqueuedJoin:
        batch = self._batch(queue, tasks, least=1)
        last = encode_task(final, self.codec)
        if any(option.startswith(("dedup", "awaited")) for option in last):
            raise ValueError("The final task of a join cannot have dedup options or be awaited.")
        if target := queue_of(final, final_queue):
            last["queue"] = target
        join = present(
            task=last,
            name=None if name is None else _checks.label("name", name),
            waitForDead=wait_for_dead,
        )
        return await self._store(
            queue,
            "tasks/batch",
            {"tasks": batch, "join": join},
            lambda r: EnqueuedJoin(r.child("join").get("id", str), _all_enqueued(r, len(batch))),
        )

    async def enqueue_and_wait[T](
        self, queue: str, task: NewTask, result_type: type[T] | None, timeout: Duration
    ) -> T:
        _checks.seconds("timeout", timeout)
        awaited = replace(_checks.instance("A task", task, NewTask), awaited=True)
        return await self.wait_for((await self.enqueue(queue, awaited)).id, result_type, timeout)

    async def wait_for[T](self, task_id: str, result_type: type[T] | None, timeout: Duration) -> T:
        _checks.task_id(task_id)
        try:
            task = await self._await_end(task_id, _checks.seconds("timeout", timeout))
            return cast(T, self._result(task_id, task, result_type or object))
        except SpoolError as failure:
            failure.task_id = task_id
            raise

    def _result(self, task_id: str, task: Fields, annotation: object) -> object:
        if (state := task.get("state", str)) != "COMPLETED":
            error = task.child("error")
            raise TaskFailedError(
                f"Task {task_id} is {state}. {error.find('message', str) or ''}".strip(),
                state=state,
                error_type=error.find("type", str),
            )
        if "resultError" in task and annotation is not type(None):
            reason = task.get("resultError", str)
            raise SpoolError(
                "invalid_result",
                f"Task {task_id} has completed, but its result is missing. {reason}",
            )
        return read_result(self.codec, task_id, task, annotation)

    async def _await_end(self, task_id: str, timeout: float) -> Fields:
        deadline = monotonic() + timeout
        failures = 0
        while True:
            wait = max(0, min(_WAIT_SECONDS, deadline - monotonic()))
            call = Call(f"tasks/{task_id}?waitMs={round(wait * 1000)}", None, _if_ended, "GET")
            try:
                if task := await self.transport.send(call, wait + 2):
                    return task
                outage, failures = None, 0
            except SpoolError as failure:
                if not failure.transient:
                    raise
                outage, failures = failure, failures + 1
            # A stopping replica responds without waiting.
            pause = pause_after(failures, outage) if outage else 0.05
            await self.transport.sleep(max(0, min(pause, deadline - monotonic())))
            if monotonic() >= deadline:
                message = f"The wait for task {task_id} timed out after {timeout:g} s."
                why = outage or f"To see why, run: spool tasks explain {task_id}"
                raise SpoolError("wait_timeout", f"{message} {why}") from outage

    def _encode(self, queue: str, task: NewTask) -> dict[str, object]:
        if isinstance(task, DefinedTask):
            queue_of(task, queue)
        return encode_task(task, self.codec)

    def _batch(self, queue: str, tasks: Iterable[NewTask], least: int) -> list[dict[str, object]]:
        batch = [self._encode(queue, task) for task in tasks]
        _checks.integer("The number of tasks", len(batch), least, _checks.BATCH_ITEMS)
        return batch

    async def _store[T](
        self, queue: str, path: str, body: object, read: Callable[[Fields], T]
    ) -> T:
        return await self.repeat(
            Call(
                f"queues/{_checks.queue(queue)}/{path}",
                body,
                read,
                headers=new_key(),
                takes_turns=True,
            )
        )

    async def repeat[T](self, call: Call[T]) -> T:
        deadline = monotonic() + self.timeout
        tries = 0
        while True:
            tries += 1
            try:
                return await self.transport.send(
                    call, max(0.001, min(_TRY_SECONDS * tries, deadline - monotonic()))
                )
            except SpoolError as failure:
                is_in_doubt = may_have_taken_effect(failure) and not was_turned_away(failure)
                if is_in_doubt and not call.repeatable:
                    raise
                pause = pause_after(tries, failure)
                # A last try without time to finish would hide the cause behind a timeout.
                if not failure.transient or monotonic() + pause + 0.25 >= deadline:
                    raise
            await self.transport.sleep(pause)


def _enqueued(task: Fields) -> Enqueued:
    return Enqueued(task.get("id", str), task.get("deduplicated", bool, False))


def _all_enqueued(response: Fields, count: int) -> list[Enqueued]:
    return [_enqueued(task) for task in response.children("tasks", count)]


def _if_ended(task: Fields) -> Fields | None:
    return None if task.get("state", str) in ("ENQUEUED", "IN_PROGRESS") else task
