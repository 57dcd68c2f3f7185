import asyncio
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from uuid import uuid4

import pytest

from spool import AsyncClient, Backoff, Client, Declarations, NewTask, Schedule, SpoolError, Worker


def worker_of(queue, client, **declared):
    worker = Worker(queue, client=client, declare=Declarations(**declared))
    worker.default_handler(lambda task: [task.schedule.name, task.schedule.due_at])
    return worker


def test_a_restart_changes_nothing_and_a_deploy_only_what_it_names(client, rest, server):
    name = uuid4().hex
    queues = {
        name: {
            "backoff": {"initialMs": timedelta(seconds=5), "factor": 3.0, "jitter": 0.1},
            "deadLetter": {"mode": "forward", "queue": f"{name}-dead"},
            "limits": {"maxLive": None, "perKey": {"rate": None}},
            "breaker": {},
            "ttlMs": None,
            "push": {
                "url": f"{server.url}/?a=b",
                "headers": {"X-Token": "a"},
                "secret": f"whsec_{'a' * 32}",
            },
        },
        f"{name}-dead": {},
    }
    schedule = Schedule(
        name,
        NewTask(
            {"a": Decimal("1.10"), "b": 2}, tags=["b", "a", "a"], priority=5, backoff=Backoff(1)
        ),
        queue=name,
        cron=["30 2 * * mon", "@daily"],
        time_zone="Asia/Kolkata",
        every=3600,
        start_at=datetime(2040, 1, 1, tzinfo=UTC),
    )
    declared = Declarations(queues=queues, schedules=[schedule])

    def stored():
        return [rest.get(f"/{kind}/{name}").json() for kind in ("queues", "schedules")]

    with ThreadPoolExecutor() as pool:
        list(pool.map(client.declare, [declared] * 3))
    assert [one["version"] for one in stored()] == [1, 1], stored()
    rest.patch(f"/queues/{name}", json={"maxAttempts": 9, "backoff": {"maxMs": 60_000}})
    rest.patch(f"/schedules/{name}", json={"jitterMs": 7, "paused": True})
    rest.post(f"/queues/{name}/pause", json={})
    audit = rest.get("/audit", params={"target": name}).json()["items"]
    client.declare(declared)
    assert rest.get("/audit", params={"target": name}).json()["items"] == audit

    changed = replace(schedule, task=NewTask({"b": 2}))
    client.declare(
        Declarations(queues={name: {"backoff": {"factor": 4}, "push": None}}, schedules=[changed])
    )
    queue, nightly = stored()
    assert (queue["maxAttempts"], queue["paused"], queue["push"]) == (9, True, None)
    assert (queue["backoff"]["factor"], queue["backoff"]["maxMs"]) == (4, 60_000)
    assert (nightly["jitterMs"], nightly["paused"], nightly["task"]["payload"]) == (
        7,
        True,
        {"b": 2},
    )


def test_a_declaration_can_name_a_part_of_a_stored_rate(client, rest, queue):
    rest.patch(f"/queues/{queue}", json={"limits": {"rate": {"tasks": 5, "perMs": 1_000}}})
    client.declare(Declarations(queues={queue: {"limits": {"rate": {"burst": 2}}}}))
    rate = rest.get(f"/queues/{queue}").json()["limits"]["rate"]
    assert rate == {"tasks": 5, "perMs": 1_000, "burst": 2}


def test_a_schedule_changes_its_window_and_still_runs_beyond_it(client, rest, queue):
    late = Schedule(
        queue,
        NewTask(0),
        queue=queue,
        cron="@yearly",
        catch_up="latest",
        catch_up_beyond_window=True,
    )

    def stored():
        schedule = rest.get(f"/schedules/{queue}").json()
        return schedule["catchUpWindowMs"], schedule["catchUpBeyondWindow"]

    client.put_schedule(late)
    client.declare(Declarations(schedules=[replace(late, catch_up_window=7_200)]))
    assert stored() == (7_200_000, True)
    client.put_schedule(replace(late, catch_up_window=10_800))
    assert stored() == (10_800_000, True)


def test_a_changed_retention_that_is_sent_back_is_refused(client, rest, queue):
    retention = rest.get(f"/queues/{queue}").json()["retention"]
    client.declare(Declarations(queues={queue: {"retention": retention}}))
    with pytest.raises(SpoolError, match="keepDead"):
        client.declare(Declarations(queues={queue: {"retention": retention | {"deadMs": 60_000}}}))


def test_a_worker_declares_at_its_start_and_its_handler_knows_the_schedule(access):
    name = uuid4().hex
    schedule = Schedule(name, NewTask(0), queue=name, cron="@yearly")

    async def main():
        async with (
            AsyncClient(**access) as client,
            worker_of(name, client, queues={name: {}}, schedules=[schedule]),
        ):
            run = await client.request("POST", f"/v1/schedules/{name}/trigger")
            due_at = datetime.fromisoformat(run["dueAt"].replace("Z", "+00:00"))
            assert await client.wait_for(run["taskId"], tuple[str, datetime], timeout=60) == (
                name,
                due_at,
            )

    asyncio.run(main())


@pytest.mark.parametrize(
    ("settings", "named"),
    [
        ({"maxAtempts": 3}, "maxAtempts"),
        ({"maxAttempts": 0}, "maxAttempts"),
        ({"limits": {"maxLife": None}}, "maxLife"),
        ({"deadLetter": {"mode": "forward", "queue": "missing"}}, "missing"),
    ],
)
def test_a_wrong_setting_stops_the_start(client, queue, settings, named):
    with pytest.raises(SpoolError, match=f"declare the queue {queue}.*{named}"):
        worker_of(queue, client, queues={queue: settings}).start()


def test_a_wrong_schedule_stops_the_start(client, queue):
    schedule = Schedule("a", NewTask(0), queue=queue, cron="@daily", time_zone="Berlin")
    with pytest.raises(SpoolError, match=r"declare the schedule a.*timeZone"):
        worker_of(queue, client, schedules=[schedule]).start()


@pytest.mark.parametrize("missing", ["admin", "read", "work"])
def test_a_missing_scope_stops_the_start_even_without_a_change(access, key, queue, missing):
    client = Client(access["url"], key(*{"admin", "read", "work"} - {missing}))
    with pytest.raises(SpoolError, match=rf"\b{missing}\b"):
        worker_of(queue, client, queues={queue: {}}).start()


def test_a_missing_queue_stops_the_start(client):
    with pytest.raises(SpoolError, match='no queue "misspelt"'):
        worker_of("misspelt", client).start()


def test_a_key_for_other_queues_stops_the_start(access, key, queue):
    client = Client(access["url"], key("work", queues=["other"]))
    with pytest.raises(SpoolError, match=f"{queue}.*no access"):
        worker_of(queue, client).start()
