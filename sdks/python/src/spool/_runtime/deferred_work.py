"""Results that stand for work which has not run."""

import asyncio
import inspect
from collections.abc import AsyncGenerator, Generator
from concurrent.futures import Future
from contextlib import AsyncContextDecorator, ContextDecorator, suppress
from functools import partial
from types import FunctionType, MethodType

_DATA = frozenset((type(None), bool, int, float, str))
_LAZY = (
    *(Generator, AsyncGenerator, map, filter, zip, enumerate),
    *(FunctionType, MethodType, partial, ContextDecorator, AsyncContextDecorator),
)
# A limit, because a collection can contain itself.
_MAX_DEPTH = 3


async def outlast(future: Future[object]) -> object:
    """Ignores a cancellation, because the work behind the future would go on."""
    waiting = asyncio.wrap_future(future)
    while not waiting.done():
        with suppress(asyncio.CancelledError):
            await asyncio.wait([waiting])
    return waiting.result()


def refuse_deferred(result: object, depth: int = 0) -> None:
    """Raises TypeError. Other iterators pass, such as the cursor of a statement that has run."""
    if type(result) in _DATA:
        return
    if isinstance(result, dict | list | tuple | set):
        if depth < _MAX_DEPTH:
            for item in result.values() if isinstance(result, dict) else result:
                refuse_deferred(item, depth + 1)
    elif isinstance(result, Future | asyncio.Future) and result.done():
        refuse_deferred(result.result(), depth + 1)
    elif (
        isinstance(result, (*_LAZY, Future))
        or inspect.isawaitable(result)
        or type(result).__module__ == "itertools"
    ):
        raise TypeError(
            f"The handler has returned unfinished work ({type(result).__name__}). "
            "Do the work before you return: await it, call it, or collect it in a list."
        )
