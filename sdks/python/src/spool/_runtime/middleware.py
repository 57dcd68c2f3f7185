"""What surrounds each attempt."""

import inspect
import sys
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Generator, Iterator
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager, contextmanager
from typing import TypeAlias, cast

from .. import _annotations
from .._task import Task

MiddlewareFunction: TypeAlias = Callable[[Task[object]], Iterator[None] | AsyncIterator[None]]
_Plain: TypeAlias = Callable[[Task[object]], Generator[None]]
_Async: TypeAlias = Callable[[Task[object]], AsyncGenerator[None]]


class Middleware:
    """Unlike a function that calls the next one, a generator fits plain and async handlers."""

    def __init__(self, function: MiddlewareFunction) -> None:
        self.name = getattr(function, "__qualname__", repr(function))
        self._plain = contextmanager(cast(_Plain, function))
        self._async = asynccontextmanager(cast(_Async, function))
        self.is_async = inspect.isasyncgenfunction(function)
        rule = f"The middleware {self.name} must take the task, and yield once."
        if not self.is_async and not inspect.isgeneratorfunction(function):
            raise TypeError(f"{rule} It needs no other decorator.")
        try:
            _annotations.signature(function).bind(None)
        except TypeError as error:
            raise TypeError(rule) from error

    def enter(self, stack: ExitStack | AsyncExitStack, task: Task[object]) -> None:
        stack.enter_context(self._plain(task))

    async def enter_async(self, stack: AsyncExitStack, task: Task[object]) -> None:
        if self.is_async:
            await stack.enter_async_context(self._async(task))
        else:
            self.enter(stack, task)


def _sentry_scope(task: Task[object]) -> Iterator[None]:
    """Sentry changes its scope in place, so a copy of the context variables would share it."""
    with sys.modules["sentry_sdk"].isolation_scope() as scope:
        scope.clear_breadcrumbs()
        yield


_SENTRY = Middleware(_sentry_scope)


def with_built_in(own: list[Middleware]) -> list[Middleware]:
    sentry = sys.modules.get("sentry_sdk")
    return [_SENTRY, *own] if sentry and hasattr(sentry, "isolation_scope") else own
