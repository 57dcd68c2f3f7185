"""Sends one request, with or without blocking, and turns every failure into a SpoolError.

Each request borrows an httpx transport with one connection. A shared pool would scan all its
connections for every request, and `httpx.Client` would log every keepalive.
"""

import asyncio
import os
import time
from collections import defaultdict
from collections.abc import Coroutine
from contextlib import nullcontext, suppress
from dataclasses import dataclass, field
from typing import Protocol, cast

import httpx

from ._endpoint import Call, Endpoint

_CONNECTIONS = 32
_TIMEOUTS = (httpx.ReadTimeout, httpx.WriteTimeout, TimeoutError)


class Transport(Protocol):
    async def send[T](self, call: Call[T], timeout: float) -> T: ...

    async def sleep(self, seconds: float) -> None: ...

    async def close(self) -> None: ...


def run_blocking[T](coroutine: Coroutine[object, None, T]) -> T:
    """Runs a coroutine that never suspends, and so needs no event loop."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        return cast(T, end.value)
    raise AssertionError("A blocking call has suspended.")


class BlockingTransport:
    """Its coroutines block instead of suspending, so that both clients share their logic."""

    def __init__(self, endpoint: Endpoint) -> None:
        self._endpoint = endpoint
        # By process id, because a child must not use the connections of its parent.
        self._idle: dict[int, list[httpx.HTTPTransport]] = defaultdict(list)

    async def send[T](self, call: Call[T], timeout: float) -> T:
        try:
            response, content = self._fetch(self._endpoint.request(call, timeout), timeout)
        except _TIMEOUTS as error:
            raise self._endpoint.timed_out(timeout) from error
        except (httpx.RequestError, OSError) as error:
            raise self._endpoint.unreachable(error) from error
        return self._endpoint.read(call, response, content)

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)  # noqa: ASYNC251

    async def close(self) -> None:
        idle = self._idle[os.getpid()]
        with suppress(IndexError):
            while True:
                idle.pop().close()

    def _fetch(self, request: httpx.Request, timeout: float) -> tuple[httpx.Response, bytes]:
        deadline = time.monotonic() + timeout
        idle = self._idle[os.getpid()]
        try:
            connection = idle.pop()
        except IndexError:
            connection = httpx.HTTPTransport(
                verify=self._endpoint.ssl_context, proxy=self._endpoint.proxy
            )
        reusable = False
        try:
            response = connection.handle_request(request)
            chunks = []
            for chunk in response.iter_bytes():
                # The timeout of httpx starts again with every chunk.
                if time.monotonic() > deadline:
                    raise TimeoutError
                chunks.append(chunk)
            reusable = len(idle) < _CONNECTIONS
            return response, b"".join(chunks)
        finally:
            if reusable:
                idle.append(connection)
            else:
                connection.close()


@dataclass
class _Pool:
    idle: list[httpx.AsyncHTTPTransport] = field(default_factory=list)
    turns: asyncio.Semaphore = field(default_factory=lambda: asyncio.Semaphore(_CONNECTIONS))


class _Stream(Protocol):
    async def aclose(self) -> None: ...


class _HandshakeCloser:
    """Closes the socket of a cancelled TLS handshake, which httpcore leaves open."""

    async def trace(self, event: str, info: dict[str, object]) -> None:
        if event.endswith(".connect_tcp.complete"):
            self._stream = cast(_Stream, info["return_value"])
        elif event == "connection.start_tls.failed":
            await self._stream.aclose()


class AsyncTransport:
    def __init__(self, endpoint: Endpoint) -> None:
        self._endpoint = endpoint
        # A connection works only in the process and on the loop that opened it.
        self._pools: dict[tuple[int, asyncio.AbstractEventLoop], _Pool] = {}

    async def send[T](self, call: Call[T], timeout: float) -> T:
        try:
            response = await asyncio.wait_for(self._fetch(call, timeout), timeout)
        except _TIMEOUTS as error:
            raise self._endpoint.timed_out(timeout) from error
        except (httpx.RequestError, OSError) as error:
            raise self._endpoint.unreachable(error) from error
        return self._endpoint.read(call, response, response.content)

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def close(self) -> None:
        idle = self._pool().idle
        while idle:
            await idle.pop().aclose()

    def _pool(self) -> _Pool:
        owner = os.getpid(), asyncio.get_running_loop()
        if owner not in self._pools:
            for pid, loop in self._pools.copy():
                if loop.is_closed():
                    self._pools.pop((pid, loop), None)
            self._pools[owner] = _Pool()
        return self._pools[owner]

    async def _fetch[T](self, call: Call[T], timeout: float) -> httpx.Response:
        pool = self._pool()
        async with pool.turns if call.takes_turns else nullcontext():
            connection = (
                pool.idle.pop()
                if pool.idle
                else httpx.AsyncHTTPTransport(
                    verify=self._endpoint.ssl_context, proxy=self._endpoint.proxy
                )
            )
            reusable = False
            try:
                request = self._endpoint.request(call, timeout)
                request.extensions["trace"] = _HandshakeCloser().trace
                response = await connection.handle_async_request(request)
                await response.aread()
                reusable = len(pool.idle) < _CONNECTIONS
                return response
            finally:
                if reusable:
                    pool.idle.append(connection)
                else:
                    await connection.aclose()
