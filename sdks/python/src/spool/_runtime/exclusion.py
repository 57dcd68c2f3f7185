"""Keeps a task from starting beside an old handler of its thread, in any worker of this process."""

import os

from .lease import Lease

# Long enough for a release, and for a dequeue at another replica to find the task.
_YIELD_SECONDS = 1

_running: dict[str, list[Lease]] = {}

if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_running.clear)


def try_enter(lease: Lease) -> bool:
    rivals = _running.setdefault(lease.key, [])
    free = True
    for rival in rivals:
        # Two leases that hold at the same time belong to different threads with the same id.
        since = max(lease.arrived_at, rival.arrived_at)
        free &= rival.confirm_since(since) & lease.confirm_since(since)
    if free:
        rivals.append(lease)
    return free


def is_behind_abandoned(lease: Lease) -> bool:
    return any(rival.abandoned for rival in _running.get(lease.key, ()))


def is_yielded(lease: Lease, now: float) -> bool:
    return any(rival.yields_until > now for rival in _running.get(lease.key, ()))


def yield_thread(lease: Lease, now: float) -> float:
    """Leaves the thread of a blocked task to other processes. Returns for how many seconds."""
    rivals = _running.get(lease.key, [])
    if not is_yielded(lease, now):
        for rival in rivals:
            rival.yields_until = now + _YIELD_SECONDS
    return max((rival.yields_until - now for rival in rivals), default=0)


def leave(lease: Lease) -> None:
    _running[lease.key].remove(lease)
    if not _running[lease.key]:
        del _running[lease.key]
