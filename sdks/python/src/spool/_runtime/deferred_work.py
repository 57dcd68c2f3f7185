"""Results that stand for work which may not have run."""

import asyncio
import inspect
from collections.abc import AsyncIterable, Awaitable, Iterable, Iterator
from concurrent.futures import Future
from contextlib import AsyncContextDecorator, ContextDecorator, suppress
from enum import Enum
from functools import partial
from types import AsyncGeneratorType, CodeType, CoroutineType, GeneratorType

from .._core_schema import is_model
from .cancellation import Cancellation

_LAZY = (Iterable, AsyncIterable, Awaitable, Future)
_DATA = (str, bytes, bytearray, Enum)
# Limits, because a collection can contain itself, and a function can wrap itself.
_MAX_DEPTH = 3
_MAX_WRAPPERS = 50


def can_wait_for(result: object) -> bool:
    """A lazy proxy can raise when it is asked for its class, which must not fail finished work."""
    with suppress(Exception):
        return isinstance(result, Future) or inspect.isawaitable(result)
    return False


async def outcome_of(result: object, cancellation: Cancellation) -> object:
    """Waits for a result, and for whatever that result gives in turn."""
    while can_wait_for(result) and not _is_on_another_loop(result):
        begun = result
        if isinstance(begun, Future):
            result = await _outlast(begun, cancellation)
        elif inspect.isawaitable(begun):
            result = await begun
        # Some connections, and the models of some ORMs, give themselves when they are awaited.
        if result is begun:
            break
    return await _values_of(result, cancellation)


def _is_on_another_loop(result: object) -> bool:
    """Asyncio raises an error for a wait across loops, although the work goes on."""
    return (
        isinstance(result, asyncio.Future)
        and not result.done()
        and result.get_loop() is not asyncio.get_running_loop()
    )


async def _outlast(future: Future[object], cancellation: Cancellation) -> object:
    """Ignores a cancellation, because the work behind the future would go on."""
    waiting = asyncio.wrap_future(future)
    with cancellation.shielded():
        while not waiting.done():
            with suppress(asyncio.CancelledError):
                await asyncio.wait([waiting])
    return waiting.result()


def _is_work(part: object) -> bool:
    """Unlike another awaitable, a coroutine that has not started cannot have done its work."""
    if type(part) is CoroutineType:
        return inspect.getcoroutinestate(part) == inspect.CORO_CREATED
    return isinstance(part, Future | asyncio.Future)


def futures_in(result: object) -> list[object]:
    """The futures and coroutines of a collection that stand for the handler's work.

    A future that a dict has beside other values may be only a side effect.
    """
    with suppress(Exception):
        parts = list(_parts_of(result, (dict, list, tuple, set)))
        if not all(map(_is_work, parts)):
            parts = list(_parts_of(result, (list, tuple, set)))
        return list(filter(_is_work, parts))
    return []


def _parts_of(result: object, kinds: tuple[type, ...], depth: int = 0) -> Iterator[object]:
    if depth < _MAX_DEPTH and isinstance(result, kinds) and isinstance(result, Iterable):
        for item in result.values() if isinstance(result, dict) else result:
            yield from _parts_of(item, kinds, depth + 1)
    else:
        yield result


async def _values_of(result: object, cancellation: Cancellation) -> object:
    """Also waits after a failure, so that no retry starts beside the remaining work."""
    by_id: dict[int, Future[object] | asyncio.Future[object]] = {}
    for part in futures_in(result):
        if isinstance(part, Future | asyncio.Future):
            by_id[id(part)] = part
        elif inspect.iscoroutine(part) and id(part) not in by_id:
            by_id[id(part)] = asyncio.create_task(part)
    if not by_id:
        return result
    futures = list(by_id.values())
    # The handler has cancelled these itself, as it does with the loser of a race.
    unwanted = {id(f) for f in futures if f.cancelled() or getattr(f, "cancelling", int)()}
    here = [f for f in futures if isinstance(f, asyncio.Future) and not _is_on_another_loop(f)]
    try:
        await asyncio.gather(*(f for f in here if not f.done()), return_exceptions=True)
    finally:
        for future in futures:
            if isinstance(future, Future):
                with suppress(BaseException):
                    await _outlast(future, cancellation)
    values = {
        key: None if future.cancelled() and id(future) in unwanted else future.result()
        for key, future in by_id.items()
        if future.done()
    }
    return _replaced(result, values)


def _replaced(result: object, values: dict[int, object], depth: int = 0) -> object:
    if depth < _MAX_DEPTH and isinstance(result, dict):
        return {key: _replaced(item, values, depth + 1) for key, item in result.items()}
    if depth < _MAX_DEPTH and isinstance(result, list | tuple | set):
        return [_replaced(item, values, depth + 1) for item in result]
    return values.get(id(result), result)


def refuse_unstarted(handler: object, result: object) -> None:
    """Raises TypeError if the result is the handler's own generator, and nothing has advanced it.

    Only then is it certain that the work has not run. A handler can return any other generator
    after it has done its work.
    """
    if issubclass(type(result), ContextDecorator | AsyncContextDecorator):
        # A function under @contextmanager keeps its generator there.
        result = vars(result).get("gen")
    code = _unstarted_code(result)
    if code and any(getattr(layer, "__code__", None) is code for layer in layers_of(handler)):
        raise TypeError(
            f"The handler {code.co_name} is a generator function, so its work has not run. "
            "Remove its yield."
        )


def _unstarted_code(result: object) -> CodeType | None:
    if type(result) is GeneratorType:
        return result.gi_code if inspect.getgeneratorstate(result) == inspect.GEN_CREATED else None
    if type(result) is AsyncGeneratorType:
        return result.ag_code if inspect.getasyncgenstate(result) == inspect.AGEN_CREATED else None
    return None


def layers_of(handler: object) -> Iterator[object]:
    """The handler, and the functions behind its decorators, partials and `__call__`."""
    for _ in range(_MAX_WRAPPERS):
        yield handler
        if isinstance(handler, partial):
            handler = handler.func
        elif hasattr(handler, "__wrapped__"):
            handler = handler.__wrapped__
        elif callable(handler) and not inspect.isroutine(handler):
            handler = type(handler).__call__
        else:
            return


def lazy_class_in(result: object, depth: int = 0) -> type | None:
    """The class of a part of the result that may be unfinished work. This is only a guess."""
    with suppress(Exception):
        if not isinstance(result, dict | list | tuple | set | frozenset):
            is_lazy = callable(result) or isinstance(result, _LAZY)
            return type(result) if is_lazy and not _is_data(result) else None
        if depth < _MAX_DEPTH:
            items = result.values() if isinstance(result, dict) else result
            return next(filter(None, (lazy_class_in(item, depth + 1) for item in items)), None)
    return None


def _is_data(value: object) -> bool:
    return isinstance(value, _DATA) or is_model(type(value))
