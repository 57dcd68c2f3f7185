"""Queues and schedules that an application declares in its code."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from graphlib import CycleError, TopologicalSorter

from . import _checks
from ._calls import write_schedule
from ._endpoint import Call
from ._errors import SpoolError
from ._producer import Producer
from ._queue_settings import QueueSettings, encode_patch
from ._schedule import Schedule, encode_schedule

_TOO_OLD = (
    "This Spool is too old to compare declarations. Upgrade every replica of the server first."
)


@dataclass(frozen=True, kw_only=True)
class Declarations:
    """What must exist in Spool. Pass it to a worker as `declare`, or to `Client.declare`.

    If a queue forwards its dead tasks, name the target queue in the same declarations. To leave the
    target queue's settings unchanged, declare it with `{}`.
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
        await _declare(
            producer, "queue", _checks.queue(queue), encode_patch(declared.queues[queue])
        )
    for schedule in declared.schedules:
        body = encode_schedule(schedule, producer.codec)
        await _declare(producer, "schedule", _checks.schedule(schedule.name), body)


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


async def _declare(producer: Producer, kind: str, name: str, settings: object) -> None:
    path = f"{kind}s/{name}"
    call: Call[object] = Call(
        f"{path}/declaration", settings, lambda r: r.get("outcome", str), "PUT"
    )
    try:
        # Unlike a `Schedule`, the settings of a queue may be a response that is sent back.
        if kind == "schedule":
            await write_schedule(producer, path, call)
        else:
            await producer.repeat(call)
    except SpoolError as failure:
        cause = _TOO_OLD if failure.code == "not_found" else failure
        message = f"Cannot declare the {kind} {name}. {cause}"
        raise SpoolError(failure.code, message, status=failure.status) from failure.__cause__
