"""The calls that read or change what Spool has stored."""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import cast
from urllib.parse import quote, urlencode

from . import _checks
from ._codec import JsonCodec
from ._endpoint import Call, new_key
from ._errors import SpoolError
from ._json import Fields, Raw, present, with_floats, write, write_parsed
from ._producer import Producer
from ._schedule import Schedule, encode_schedule
from ._stored_task import TaskDetail, TaskSummary

_PAGE_ITEMS = 100


async def get_task[T](
    producer: Producer, task_id: str, result_type: type[T] | None
) -> TaskDetail[T]:
    task = await producer.repeat(Call(f"tasks/{_checks.task_id(task_id)}", None, _task, "GET"))
    return TaskDetail(task, producer.codec, result_type or object)


def task_filter(
    tag: str | None, thread_id: str | None, queue: str | None, state: str | Sequence[str] | None
) -> dict[str, object]:
    if tag is None and thread_id is None:
        raise ValueError("Find tasks by a tag or a thread_id.")
    return present(
        tag=None if tag is None else _checks.key("tag", tag, 100),
        threadId=None if thread_id is None else _checks.key("thread_id", thread_id),
        queue=None if queue is None else _checks.queue(queue),
        state=state if state is None or isinstance(state, str) else ",".join(state),
    )


async def find_tasks(
    producer: Producer, query: Mapping[str, object], limit: int | None
) -> list[TaskSummary]:
    if limit is not None:
        _checks.integer("limit", limit, 1, 2**31)
    found: list[Fields] = []
    cursor: str | None = None
    while True:
        page = _query({**query, "limit": min(limit or _PAGE_ITEMS, _PAGE_ITEMS), "cursor": cursor})
        items, cursor = await producer.repeat(Call(f"tasks?{page}", None, _page, "GET"))
        found += items
        if cursor is None or (limit and len(found) >= limit):
            return [TaskSummary(task, producer.codec) for task in found[:limit]]


async def delete_task(producer: Producer, task_id: str) -> bool:
    return await _delete(producer, f"tasks/{_checks.task_id(task_id)}", "task_not_found")


async def reschedule_task(producer: Producer, task_id: str, scheduled_at: datetime) -> None:
    path, time = f"tasks/{_checks.task_id(task_id)}", _checks.time("scheduled_at", scheduled_at)
    await producer.repeat(Call(path, {"scheduledAt": time}, _task, "PATCH", new_key()))


async def restart_dead_task(producer: Producer, task_id: str) -> str:
    def read(response: Fields) -> str:
        [result] = response.children("results", 1)
        if new_id := result.find("newId", str):
            return new_id
        raise SpoolError(result.get("code", str), result.get("detail", str), task_id=task_id)

    return await producer.repeat(
        Call("dead-tasks/restart", {"ids": [_checks.task_id(task_id)]}, read)
    )


async def put_schedule(producer: Producer, schedule: Schedule) -> None:
    body = encode_schedule(schedule, producer.codec)
    path = f"schedules/{_checks.schedule(schedule.name)}"
    await write_schedule(producer, path, Call(path, body, lambda r: r.get("name", str), "PUT"))


async def write_schedule(producer: Producer, path: str, call: Call[object]) -> None:
    """Spool refuses a changed window beside `catchUpBeyondWindow`, which may be from a response.

    A `Schedule` means both, and says so with a patch that has only the two.
    """
    try:
        await producer.repeat(call)
    except SpoolError as failure:
        settings = call.body if isinstance(call.body, dict) else {}
        pair = {name: settings.get(name) for name in ("catchUpWindowMs", "catchUpBeyondWindow")}
        is_refused = failure.code == "validation_failed" and "/catchUpBeyondWindow" in str(failure)
        if not is_refused or not all(pair.values()):
            raise
        await producer.repeat(Call(path, pair, lambda _: None, "PATCH"))
        await producer.repeat(call)


async def delete_schedule(producer: Producer, name: str) -> bool:
    return await _delete(producer, f"schedules/{_checks.schedule(name)}", "schedule_not_found")


def any_call(
    method: str,
    path: str,
    body: object,
    query: Mapping[str, object] | None,
    headers: Mapping[str, str] | None,
) -> Call[object]:
    method = _checks.choice("method", method.upper(), ("GET", "POST", "PUT", "PATCH", "DELETE"))
    segments = path.partition("?")[0].split("/")
    if not re.fullmatch(r'/(?!/)[!"$-~]*', path) or {".", ".."} & set(segments):
        raise ValueError(
            f"{path!r} is not a path such as /v1/queues. "
            'Encode each value in it with urllib.parse.quote(value, safe="").'
        )
    if parameters := _query(query or {}):
        path += f"{'&' if '?' in path else '?'}{parameters}"
    given = {name.title(): value for name, value in (headers or {}).items()}
    for name, value in given.items():
        if not re.fullmatch(r"[A-Za-z0-9-]+:[!-~]([ -~]*[!-~])?", f"{name}:{value}"):
            raise ValueError(f"The header {name!r} is empty, or has an invalid character.")
    if method in ("PUT", "PATCH", "DELETE"):
        given = new_key() | given
    return Call(
        path,
        None if body is None else Raw(JsonCodec().encode(body)),
        lambda response: response.members,
        method,
        given,
        read_text=str,
        repeatable=method == "GET" or "Idempotency-Key" in given,
    )


async def request[T](producer: Producer, call: Call[object], response_type: type[T] | None) -> T:
    response = await producer.repeat(call)
    value = JsonCodec().decode(write_parsed(response), response_type or object)
    return cast(T, value if response_type else with_floats(value))


async def _delete(producer: Producer, path: str, missing: str) -> bool:
    try:
        return await producer.repeat(Call(path, None, lambda _: True, "DELETE", new_key()))
    except SpoolError as failure:
        if failure.code != missing:
            raise
        return False


def _task(response: Fields) -> Fields:
    response.get("state", str)
    return response


def _page(response: Fields) -> tuple[list[Fields], str | None]:
    return response.children("items"), response.find("nextCursor", str)


def _query(parameters: Mapping[str, object]) -> str:
    def text(name: str, value: object) -> object:
        if isinstance(value, datetime):
            return _checks.time(name, value)
        return write(value) if isinstance(value, bool) else value

    given = {name: text(name, value) for name, value in parameters.items() if value is not None}
    return urlencode(given, doseq=True, quote_via=quote)
