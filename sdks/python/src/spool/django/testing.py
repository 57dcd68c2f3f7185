"""Points the clients of `spool.django` and the workers of SPOOL["WORKERS"] at a test's Spool."""

import asyncio
from collections.abc import Coroutine, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from unittest.mock import patch

from asgiref.sync import async_to_sync
from django.db import connections

from .._client import AsyncClient, Client
from .._producer import Producer
from .._runtime.ending import Ending
from ..testing import AsyncFakeClient, FakeClient, RealSpool
from ._settings import read_settings
from ._shared import connect, outbox, stand_ins

__all__ = ["fake_spool", "real_spool"]


@contextmanager
def fake_spool() -> Iterator[FakeClient]:
    """Gives a fake that knows the project's workers, codec and outbox."""
    settings = read_settings()
    workers = settings.load_workers()
    fake = FakeClient(*workers, codec=settings.load_codec(), outbox=outbox.rows())
    fake._runner.run_coroutine = lambda handler: async_to_sync(_awaited)(handler)
    twin = AsyncFakeClient()
    twin._producer = Producer(fake._runner.for_async(), fake._producer.codec)
    with patch.dict(stand_ins, client=fake, async_client=twin), ExitStack() as stack:
        for worker in workers:
            stack.enter_context(worker.using(fake))
        yield fake


@contextmanager
def real_spool(url: str, api_key: str) -> Iterator[RealSpool]:
    """Gives a `RealSpool` with the project's workers, codec and outbox.

    With SQLite, it limits each worker to one handler at a time. If several workers write at once,
    or your test writes while a worker runs, test on the kind of database server that you use in
    production.
    """
    if not url or not api_key:
        raise ValueError("real_spool needs the url and the api_key of a Spool for tests.")
    settings = replace(read_settings(), url=url, api_key=api_key)
    database = connections[settings.database]
    if database.in_atomic_block:
        raise RuntimeError(
            "Handlers cannot see the uncommitted data of a TestCase. "
            "Use real_spool in a TransactionTestCase, or with django_db(transaction=True)."
        )
    client, workers = connect(Client, settings), settings.load_workers()
    with ExitStack() as stack:
        stack.enter_context(
            patch.dict(stand_ins, client=client, async_client=connect(AsyncClient, settings))
        )
        if database.vendor == "sqlite":
            # SQLite refuses a second writer, where other databases let it wait.
            for worker in workers:
                alone = replace(worker._settings, concurrency=1)
                stack.enter_context(patch.object(worker, "_settings", alone))
        yield stack.enter_context(RealSpool(client, *workers, outbox=outbox.rows()))


async def _awaited(handler: Coroutine[object, None, Ending]) -> Ending:
    """Under `async_to_sync`, the async ORM runs on the test's thread and in its transaction."""
    return await asyncio.create_task(handler)
