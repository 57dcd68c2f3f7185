"""Keeps a task from starting beside an old handler of its thread, in any worker of this process."""

import os

from .lease import Lease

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


def leave(lease: Lease) -> None:
    _running[lease.key].remove(lease)
    if not _running[lease.key]:
        del _running[lease.key]
