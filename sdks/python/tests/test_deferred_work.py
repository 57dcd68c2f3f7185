"""A result never repeats finished work, and a handler that has not run completes no task."""

import asyncio
import itertools
import sqlite3
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ContextDecorator, asynccontextmanager, closing, contextmanager
from dataclasses import dataclass
from functools import partial, wraps

import httpx
import httpx2
import pytest

from spool import NewTask, Worker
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


def failed_future():
    future = Future()
    future.set_exception(RuntimeError("The audit has failed."))
    return future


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
        lambda: {"sent": True, "audit": Future()},
        lambda: {"sent": [steps()]},
        lambda: {"sent": True, "audit": failed_future()},
        lambda: (line for line in ["sent"]),
    ],
)
def test_completes_a_task_that_may_return_unfinished_work(form, make, caplog):
    worker = Worker("q")
    worker.default_handler(form(make))
    for kind in "aab":
        assert FakeClient().run(worker, NewTask(None, type=kind)).result is None
    first, second = caplog.messages
    assert "type a in queue q has returned what may be unfinished work" in first
    assert "type b" in second


@forms
def test_stores_data_that_also_looks_like_work(form, caplog):
    @dataclass
    class Timing(ContextDecorator):
        seconds: int

    assert run(form(lambda: Timing(3))) == Timing(3)
    assert not caplog.messages


@forms
def test_completes_a_task_whose_result_cannot_be_inspected(form):
    class Proxy:
        @property
        def __class__(self):
            raise RuntimeError("There is no request.")

    assert run(form(Proxy)) is None
    assert run(form(lambda: [Proxy()])) is None


@forms
def test_awaits_a_result_that_gives_itself_once(form):
    @dataclass
    class Row:
        waits: int = 0

        def __await__(self):
            self.waits += 1
            assert self.waits == 1
            yield from ()
            return self

    assert run(form(Row)) == Row(1)


def test_completes_a_task_that_leaves_work_on_another_loop():
    with closing(asyncio.new_event_loop()) as loop, ThreadPoolExecutor() as pool:
        assert run(lambda task: pool.submit(loop.create_future)) is None


def sends(task, to="ann"):
    yield lambda: (task, to)


async def sends_async(task, to="ann"):
    yield lambda: (task, to)


def traced(function):
    return wraps(function)(lambda *arguments, **named: function(*arguments, **named))


def traced_async(function):
    @wraps(function)
    async def wrapper(task):
        return function(task)

    return wrapper


def as_object(function):
    return type("Handler", (), {"__call__": staticmethod(function)})()


@pytest.mark.parametrize("function", [sends, sends_async])
@pytest.mark.parametrize(
    "wrap",
    [
        lambda function: function,
        partial,
        traced,
        traced_async,
        as_object,
        lambda function: traced(traced(function)),
        lambda function: partial(traced(function), to="bob"),
        lambda function: traced(partial(function, to="bob")),
        lambda function: (contextmanager if function is sends else asynccontextmanager)(function),
    ],
)
def test_refuses_a_handler_that_is_a_generator_function(wrap, function):
    with pytest.raises(TypeError, match="generator"):
        run(wrap(function))


def test_completes_a_generator_that_a_decorator_has_advanced():
    @wraps(sends)
    def primed(task):
        next(generator := sends(task))
        return generator

    @wraps(sends_async)
    async def primed_async(task):
        await anext(generator := sends_async(task))
        return generator

    assert run(primed) is None
    assert run(primed_async) is None


@forms
def test_waits_for_nested_futures_and_coroutines(form):
    with ThreadPoolExecutor() as pool:
        assert run(form(lambda: pool.submit(pool.submit, asyncio.sleep, 0, "done"))) == "done"
        with pytest.raises(ZeroDivisionError):
            run(form(lambda: pool.submit(divmod, 1, 0)))


@forms
def test_fails_an_attempt_whose_pool_has_failed(form):
    def divide(*divisors):
        with ThreadPoolExecutor() as pool:
            return [pool.submit(divmod, 1, divisor) for divisor in divisors]

    assert run(form(lambda: divide(1, 2))) == [(1, 0), (0, 1)]
    with pytest.raises(ZeroDivisionError):
        run(form(lambda: divide(1, 0)))


def test_fails_only_when_all_futures_of_a_list_have_ended():
    ended = []

    async def send(seconds):
        await asyncio.sleep(seconds)
        ended.append(1 / seconds)

    async def handler(task):
        return [asyncio.create_task(send(0)), "skipped", asyncio.create_task(send(0.05))]

    with pytest.raises(ZeroDivisionError):
        run(handler)
    assert ended == [20]


def test_runs_the_coroutines_of_a_list():
    async def invert(number):
        return 1 / number

    assert run(lambda task: [invert(2), invert(4)]) == [0.5, 0.25]
    with pytest.raises(ZeroDivisionError):
        run(lambda task: [invert(2), invert(0)])


def test_completes_a_list_with_a_future_that_the_handler_has_cancelled():
    async def handler(task):
        winner, loser = (asyncio.create_task(asyncio.sleep(seconds, 7)) for seconds in (0, 60))
        await winner
        loser.cancel()
        await asyncio.wait([loser])
        return [winner, loser]

    assert run(handler) == [7, None]


@pytest.mark.parametrize("status", [204, 303, 304])
def test_completes_a_returned_response_of_a_success(status):
    returned = []
    run(lambda task: returned.append(status) or httpx.Response(status))
    assert returned == [status]


@forms
def test_fails_a_returned_response_without_its_secrets(form):
    request = httpx.Request("GET", "https://partner.example/?key=hunter2")
    with pytest.raises(Exception, match=r"status 503\.$") as caught:
        run(form(lambda: httpx.Response(503, request=request, text="hunter2")))
    assert "hunter2" not in str(caught.value)


def test_fails_a_returned_response_of_httpx2():
    with pytest.raises(Exception, match=r"status 503\.$"):
        run(lambda task: httpx2.Response(503))


def test_a_look_of_middleware_at_the_cancellation_is_not_the_handlers():
    worker = Worker("q")
    seen = []

    @worker.middleware
    def look(task):
        yield
        seen.append(task.cancelled)

    worker.default_handler(lambda task: task.cancelled if task.payload == "looks" else "sent")
    assert FakeClient().run(worker, NewTask("blind"), cancel_after=0).result == "sent"
    assert FakeClient().run(worker, NewTask("looks"), cancel_after=0).cancelled
    assert seen == [True]


def test_completes_a_task_that_returns_a_cursor():
    with closing(sqlite3.connect(":memory:", check_same_thread=False)) as database:
        assert run(lambda task: database.execute("SELECT 1")) is None
