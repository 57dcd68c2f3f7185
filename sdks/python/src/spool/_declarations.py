"""Queues and schedules that an application declares in its code."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from graphlib import CycleError, TopologicalSorter

from . import _checks
from ._calls import write_schedule
from ._codec import JsonCodec
from ._endpoint import Call
from ._errors import SpoolError
from ._json import Fields, write_parsed
from ._producer import Producer
from ._queue_settings import QueueSettings, encode_patch, encode_whole
from ._schedule import Schedule, encode_schedule


@dataclass(frozen=True, kw_only=True)
class Declarations:
    """What must exist in Spool. Pass it to a worker as `declare`, or to `Client.declare`.

    If a queue forwards its dead tasks, name the target queue in the same declarations. To leave the
    target queue's settings unchanged, declare it with `{}`.

    A declaration must be complete enough to create the queue, even if the queue already exists. For
    example, a rate limit needs `tasks` and `perMs`, even if you only want to change its `burst`.
    """

    queues: Mapping[str, QueueSettings] = field(default_factory=dict)
    schedules: Sequence[Schedule] = ()

    def __post_init__(self) -> None:
        if not isinstance(self.queues, Mapping):
            raise TypeError('queues must map names to settings, as in {"orders": {}}.')
        for queue, settings in self.queues.items():
            _checks.queue(queue)
            if not isinstance(settings, Mapping):
                raise TypeError(f"The settings of the queue {queue} must be a dict.")
        _targets_first(self.queues)
        object.__setattr__(self, "schedules", tuple(self.schedules))
        names = [_checks.instance("A schedule", one, Schedule).name for one in self.schedules]
        for name in names:
            if names.count(name) > 1:
                raise ValueError(f"The schedule {name} is declared twice.")


async def apply(producer: Producer, declared: Declarations) -> None:
    for queue in _targets_first(_checks.instance("declarations", declared, Declarations).queues):
        settings = declared.queues[queue]
        name = _checks.queue(queue)
        await _ensure(producer, "queue", name, encode_whole(settings), encode_patch(settings))
    for schedule in declared.schedules:
        body = encode_schedule(schedule, producer.codec)
        await _ensure(producer, "schedule", _checks.schedule(schedule.name), body, body)


def _targets_first(queues: Mapping[str, QueueSettings]) -> list[str]:
    """A queue can forward its dead tasks only to a queue that exists."""
    order: TopologicalSorter[str] = TopologicalSorter()
    for queue, settings in queues.items():
        match settings.get("deadLetter"):
            case {"queue": str(target)} if target in queues:
                order.add(queue, target)
            case _:
                order.add(queue)
    try:
        return list(order.static_order())
    except CycleError as error:
        raise ValueError(f"deadLetter leads in a circle: {', '.join(error.args[1])}.") from None


async def _ensure(producer: Producer, kind: str, name: str, whole: object, patch: object) -> None:
    path = f"{kind}s/{name}"
    try:
        # Every start tries both calls, so that a missing scope shows before a change needs it.
        is_new = await _create(producer, path, whole)
        stored = await producer.repeat(Call(path, None, lambda r: r.members, "GET"))
        changes = [] if is_new else list(_differences(_plain(patch), _plain(stored)))
        if changes and not await _only_hidden(producer, path, whole, changes):
            await _patch(producer, path, patch)
    except SpoolError as failure:
        message = f"Cannot declare the {kind} {name}. {failure}"
        raise SpoolError(failure.code, message, status=failure.status) from failure.__cause__


async def _patch(producer: Producer, path: str, patch: object) -> None:
    """Unlike a `Schedule`, the dict of a queue may be a response that is sent back."""
    call: Call[object] = Call(path, patch, lambda _: None, "PATCH")
    await (
        write_schedule(producer, call, patch) if isinstance(patch, dict) else producer.repeat(call)
    )


async def _create(producer: Producer, path: str, whole: object) -> bool:
    try:
        return await producer.repeat(
            Call(path, whole, lambda _: True, "PUT", {"If-None-Match": "*"})
        )
    except SpoolError as failure:
        if failure.code != "precondition_failed":
            raise
        return False


async def _only_hidden(producer: Producer, path: str, whole: object, changes: list[str]) -> bool:
    """Secrets and redacted payloads always look changed, so Spool has to compare them."""
    if not all(change.startswith(("/push/", "/task/payload")) for change in changes):
        return False
    checked: Fields = await producer.repeat(
        Call(f"{path}/check", {"configuration": whole}, lambda r: r)
    )
    return set(changes) <= set(checked.find("unchangedSecrets", list) or ())


_TURNED_OFF_BY = {
    "deadMs": "keepDead",
    "catchUp": "catchUpBeyondWindow",
    "catchUpWindowMs": "catchUpBeyondWindow",
}
"""A declaration that names a key of this map turns off its value, unless it names both."""


def _differences(wanted: object, stored: object, path: str = "") -> Iterator[str]:
    if isinstance(wanted, dict) and isinstance(stored, dict) and path != "/task/payload":
        implied = {off: False for name, off in _TURNED_OFF_BY.items() if name in wanted}
        for name, value in (implied | wanted).items():
            # Spool's responses leave out some settings that are false.
            absent = False if value is False else None
            yield from _differences(value, stored.get(name, absent), f"{path}/{name}")
    elif wanted != ((stored or []) if path == "/task/tags" else stored):
        yield path


def _plain(value: object) -> object:
    return JsonCodec().decode(write_parsed(value), object)
