"""What a fake stores, and its answers to the calls of a client."""

import itertools
from datetime import UTC, datetime, timedelta
from time import monotonic
from urllib.parse import parse_qsl

from .. import _checks
from .._errors import SpoolError
from .._json import Fields, parse, write_parsed
from .._runtime.attempt_state import AttemptState

_STATES = ("ENQUEUED", "IN_PROGRESS", "COMPLETED", "DEAD", "RESTARTED", "FORWARDED", "CANCELLED")


class Entry:
    def __init__(self, task: Fields) -> None:
        self.task = task
        """As a handler gets it."""
        self.status: dict[str, object] = {"state": "ENQUEUED", "attempt": 0}
        self.attempt: AttemptState | None = None

    def shown(self) -> dict[str, object]:
        shown = self.task.members | self.status
        if (attempt := self.attempt) and attempt.progress:
            shown["lease"] = {"progress": attempt.progress[-1]}
        if shown["state"] == "ENQUEUED":
            is_due = self.task.time("scheduledAt") <= datetime.now(UTC)
            shown["phase"] = "ready" if is_due else "scheduled"
        return shown


class Memory:
    def __init__(self) -> None:
        self.entries: dict[str, Entry] = {}
        self.max_attempts: dict[str, int] = {}
        self._schedules: set[str] = set()
        self.pauses: dict[tuple[str, str | None], float] = {}
        """When the pause of a queue's limit key ends."""
        self._ids = itertools.count(1)

    def answer(self, method: str, target: str, given: object) -> object:
        path, _, query = target.partition("?")
        body = Fields(given if isinstance(given, dict) else {})
        match method, *path.split("/"):
            case "POST", "queues", queue, "tasks":
                return self.store(queue, given)
            case "POST", "queues", queue, "tasks", "batch":
                tasks = [self.store(queue, task) for task in body.get("tasks", list)]
                final = body.child("join").find("task", dict)
                return {"tasks": tasks, "join": final and self.store(queue, final)}
            case "PUT", "queues" | "schedules" as kind, name, *_:
                if kind == "schedules":
                    self._schedules.add(name)
                return {"name": name, "outcome": "changed"}
            case "DELETE", "schedules", name:
                if name not in self._schedules:
                    raise SpoolError(
                        "schedule_not_found", "The fake has no such schedule.", status=404
                    )
                self._schedules.remove(name)
                return {}
            case "GET", "tasks":
                return {"items": self._find(dict(parse_qsl(query, keep_blank_values=True)))}
            case "GET", "tasks", task_id:
                return self.entry(task_id).shown()
            case "PATCH", "tasks", task_id:
                if (entry := self.entry(task_id)).status["state"] != "ENQUEUED":
                    raise SpoolError("task_not_enqueued", "The task is not ENQUEUED.", status=409)
                entry.task.members.update(body.members)
                return entry.shown()
            case "DELETE", "tasks", task_id:
                if attempt := self.entry(task_id).attempt:
                    attempt.cancellation.cancel("The task was deleted.")
                del self.entries[task_id]
                return {}
            case "POST", "dead-tasks", "restart":
                return {"results": [{"newId": self._restart(body.get("ids", list)[0])}]}
        raise NotImplementedError(f"A fake cannot answer {method} {path}. Use RealSpool.")

    def entry(self, task_id: str) -> Entry:
        if task_id not in self.entries:
            raise SpoolError("task_not_found", "The fake has no such task.", status=404)
        return self.entries[task_id]

    def pause(self, task: Fields, seconds: float) -> None:
        key = task.get("queue", str), task.find("limitKey", str)
        self.pauses[key] = max(self.pauses.get(key, 0), monotonic() + seconds)

    def is_paused(self, task: Fields) -> bool:
        return (
            self.pauses.get((task.get("queue", str), task.find("limitKey", str)), 0) > monotonic()
        )

    def store(self, queue: str, given: object) -> dict[str, object]:
        task = self.as_dequeued(queue, given)
        self.entries[task.get("id", str)] = Entry(task)
        return task.members

    def as_dequeued(self, queue: str, given: object) -> Fields:
        task = Fields(parse(write_parsed(given)))
        task_id = str(next(self._ids))
        now = datetime.now(UTC)
        due = now + timedelta(seconds=task.seconds("delayMs", 0))
        task.members = {
            "queue": queue,
            "attempt": 1,
            "maxAttempts": self.max_attempts.get(task.get("queue", str, queue), 5),
            "scheduledAt": due.isoformat(),
            # A restart brings the key of the dead task.
            "idempotencyKey": f"task_{task_id}_{int(now.timestamp() * 1000)}",
            **task.members,
            "id": task_id,
            "enqueuedAt": now.isoformat(),
            "leaseToken": task_id,
            "leaseExpiresAt": (now + timedelta(seconds=30)).isoformat(),
        }
        if "maxDelayMs" in task:
            latest = now + timedelta(seconds=task.seconds("maxDelayMs", 0))
            task.members["scheduledAt"] = min(task.time("scheduledAt"), latest).isoformat()
        if ttl := timedelta(seconds=task.seconds("ttlMs", 0)):
            task.members["expiresAt"] = (task.time("scheduledAt") + ttl).isoformat()
        return task

    def as_follow_up(self, origin: Fields, given: object) -> Fields:
        """In the queue of its origin, a follow-up inherits the limit key."""
        queue = origin.get("queue", str)
        task = self.as_dequeued(queue, given)
        if task.get("queue", str) == queue and "limitKey" in origin:
            task.members.setdefault("limitKey", origin.get("limitKey", str))
        return task

    def _find(self, query: dict[str, str]) -> list[dict[str, object]]:
        states = query["state"].split(",") if "state" in query else _STATES
        for state in states:
            _checks.choice("state", state, _STATES)
        return [
            entry.shown()
            for entry in reversed(list(self.entries.values()))
            if entry.status["state"] in states
            and query.get("tag") in (None, *entry.task.get("tags", list, []))
            and query.get("threadId") in (None, entry.task.find("threadId", str))
            and query.get("queue") in (None, entry.task.get("queue", str))
        ]

    def _restart(self, task_id: str) -> object:
        entry = self.entry(task_id)
        if entry.status["state"] == "DEAD":
            again = entry.task.members | {"scheduledAt": datetime.now(UTC).isoformat()}
            new = self.store(entry.task.get("queue", str), again)
            entry.status.update(state="RESTARTED", restartedAs=new["id"])
        if entry.status["state"] != "RESTARTED":
            raise SpoolError("task_not_found", "The task is not dead.", task_id=task_id)
        return entry.status["restartedAs"]
