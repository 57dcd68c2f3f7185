"""A task is completed only when its work has run."""

import asyncio
import itertools
import sqlite3
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, contextmanager
from functools import partial

import pytest

from spool import NewTask
from spool.testing import FakeClient


def steps():
    yield 1


async def async_steps():
    yield 1


def plain(make):
    return lambda task: make()


def asynchronous(make):
    async def handler(task):
        return make()

    return handler


def decorated(make):
    return lambda task: asynchronous(make)(task)


def run(handler):
    return FakeClient().run(handler, NewTask(None)).result


forms = pytest.mark.parametrize("form", [plain, asynchronous, decorated])


@forms
@pytest.mark.parametrize(
    "make",
    [
        steps,
        async_steps,
        contextmanager(steps),
        lambda: map(str, [1]),
        lambda: itertools.starmap(pow, [(1, 2)]),
        lambda: partial(print),
        lambda: steps,
        lambda: [Future()],
        lambda: {"sent": [steps()]},
    ],
)
def test_fails_an_attempt_that_returns_unfinished_work(form, make):
    with pytest.raises(TypeError, match="unfinished work"):
        run(form(make))


@forms
def test_waits_for_nested_futures_and_coroutines(form):
    with ThreadPoolExecutor() as pool:
        assert run(form(lambda: pool.submit(pool.submit, asyncio.sleep, 0, "done"))) == "done"
        with pytest.raises(ZeroDivisionError):
            run(form(lambda: pool.submit(divmod, 1, 0)))


def test_completes_a_task_that_returns_a_cursor():
    with closing(sqlite3.connect(":memory:", check_same_thread=False)) as database:
        assert run(lambda task: database.execute("SELECT 1")) is None
