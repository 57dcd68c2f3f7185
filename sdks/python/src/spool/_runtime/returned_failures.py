"""Results that say that the work has failed."""

from collections.abc import Callable
from operator import attrgetter

# By name, because none of these libraries is a dependency.
_STATUSES: dict[tuple[str, str], Callable[[object], int]] = {
    ("httpx", "Response"): attrgetter("status_code"),
    ("httpx2", "Response"): attrgetter("status_code"),
    ("requests", "Response"): attrgetter("status_code"),
    ("aiohttp", "ClientResponse"): attrgetter("status"),
    ("urllib3", "HTTPResponse"): attrgetter("status"),
    ("http", "HTTPResponse"): attrgetter("status"),
}
# A 303 answers a POST that has succeeded, and a 304 a request that needed no change.
_SUCCESSES = {*range(200, 300), 303, 304}


class ResponseNotOkError(Exception):
    """Names only the status, because the URL and the body of a response can hold secrets."""


def raise_if_failure(result: object) -> None:
    """Raises a returned exception, and an error for an HTTP response of a failure."""
    # Unlike isinstance, this does not make a lazy proxy load its value.
    classes = type(result).__mro__
    if BaseException in classes and isinstance(result, BaseException):
        raise result
    for kind in classes:
        status_of = _STATUSES.get((str(kind.__module__).partition(".")[0], kind.__name__))
        if status_of and (status := status_of(result)) and status not in _SUCCESSES:
            raise ResponseNotOkError(
                f"The handler returned an HTTP response with the status {status}."
            )
