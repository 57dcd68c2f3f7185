"""How to address Spool, and what its responses and failures mean. It does no IO."""

import os
import random
import re
import socket
import ssl
import urllib.request
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from uuid import uuid4

import httpx

from . import _json
from ._errors import SpoolError
from ._json import Fields

_CONNECT_SECONDS = 5
_TEXT = re.compile(r"text/(plain|csv)|application/(jsonl|openmetrics-text)")


@dataclass
class Call[T]:
    path: str
    """Below /v1/, unless it begins with a slash."""
    body: object
    read: Callable[[Fields], T]
    """Raises ValueError if the body is not what the call returns."""
    method: str = "POST"
    headers: Mapping[str, str] = field(default_factory=dict)
    takes_turns: bool = False
    """For calls that can come by the thousand, which must not use up the file descriptors."""
    read_text: Callable[[str], T] | None = None
    """For a response that is not JSON, such as an export."""
    repeatable: bool = True
    """Whether the call may be sent again after a try that may have taken effect."""


def new_key() -> dict[str, str]:
    """The header that makes a change safe to repeat."""
    return {"Idempotency-Key": str(uuid4())}


class Endpoint:
    def __init__(
        self,
        url: str | None = None,
        api_key: str | None = None,
        ssl_context: ssl.SSLContext | None = None,
    ) -> None:
        self._url = _setting(url, "url", "SPOOL_URL").rstrip("/")
        address = check_address(self._url)
        key = _setting(api_key, "api_key", "SPOOL_API_KEY")
        # The error for an invalid header would show the key.
        if not re.fullmatch(r"[!-~]+", key):
            raise ValueError("The API key has a space or another character that no key has.")
        self._headers = {
            "Authorization": f"Bearer {key}",
            "Accept": "application/json",
            "Content-Type": "application/json",
            "Spool-Numbers": "exact",
            "User-Agent": "spool-python",
        }
        self.proxy = _proxy(address)
        # Loading certificates is slow, and plain HTTP needs none.
        self.ssl_context = ssl_context or (
            httpx.create_ssl_context()
            if address.scheme == "https"
            else ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        )

    def request[T](self, call: Call[T], timeout: float) -> httpx.Request:
        limits = httpx.Timeout(timeout, connect=min(timeout, _CONNECT_SECONDS))
        return httpx.Request(
            call.method,
            self._url_of(call.path),
            headers={**self._headers, **call.headers},
            content=None if call.body is None else _json.write(call.body),
            extensions={"timeout": limits.as_dict()},
        )

    def read[T](self, call: Call[T], response: httpx.Response, content: bytes) -> T:
        url, status, headers = self._url_of(call.path), response.status_code, response.headers
        try:
            if call.read_text and status == 200 and _TEXT.match(headers.get("Content-Type", "")):
                return call.read_text(content.decode())
            body = Fields({} if status == 204 else _json.parse(content.decode()))
            if status < 300:
                return call.read(body)
            failure = _problem(url, status, body)
        except ValueError as error:
            found = (
                f"a redirect to {headers['Location']}"
                if response.has_redirect_location
                else headers.get("Content-Type", "no content type")
            )
            failure = SpoolError(
                "unexpected_answer",
                f"The response from {url} is not Spool's: status {status} with {found}. "
                "Check the URL and any gateway before Spool.",
                status=status,
            )
            failure.__cause__ = error
        if re.fullmatch(r"[0-9]{1,9}", headers.get("Retry-After", "")):
            failure.retry_after = float(headers["Retry-After"])
        raise failure

    def _url_of(self, path: str) -> str:
        return f"{self._url}{path}" if path[0] == "/" else f"{self._url}/v1/{path}"

    def timed_out(self, timeout: float) -> SpoolError:
        return SpoolError(
            "timeout", f"Spool at {self._url} did not respond within {timeout:.1f} s."
        )

    def unreachable(self, error: Exception) -> SpoolError:
        route = " through the proxy of the environment" if self.proxy else ""
        return SpoolError(
            "unreachable", f"Cannot reach Spool at {self._url}{route}: {_reason(error)}"
        )


def may_have_taken_effect(failure: SpoolError) -> bool:
    return failure.transient and not isinstance(
        failure.__cause__, httpx.ConnectError | httpx.ConnectTimeout
    )


def was_turned_away(failure: SpoolError) -> bool:
    return failure.status == 429 or failure._has_no_effect


def pause_after(failures: int, last: SpoolError) -> float:
    longest = min(2, 0.05 * (1 << min(failures, 6)))
    # The shared generator belongs to the application, which may have seeded it.
    return max(min(last.retry_after or 0, 60), random.SystemRandom().uniform(longest / 2, longest))


def _setting(given: str | None, name: str, variable: str) -> str:
    value = (os.environ.get(variable, "") if given is None else str(given)).strip()
    if not value:
        raise ValueError(f"The {name} of Spool is missing. Set {variable}, or pass it to a client.")
    return value


def check_address(url: str) -> httpx.URL:
    if not re.fullmatch(r"(?i)https?://[^\s@?#]+", url):
        raise ValueError(
            "The address of Spool must begin with http:// or https://, "
            "and have no spaces, credentials or query."
        )
    try:
        address = httpx.URL(url)
        if address.raw_host.decode().encode("idna") and 0 <= (address.port or 0) <= 65_535:
            return address
    except httpx.InvalidURL, UnicodeError:
        pass
    raise ValueError(f"The host or port of {url} is invalid.")


def _proxy(address: httpx.URL) -> httpx.Proxy | None:
    proxy = urllib.request.getproxies().get(address.scheme)
    if not proxy or urllib.request.proxy_bypass(address.netloc.decode()):
        return None
    return httpx.Proxy(proxy if "://" in proxy else f"http://{proxy}")


def _problem(url: str, status: int, body: Fields) -> SpoolError:
    code = body.get("code", str)
    message = detail = body.get("detail", str)
    for error in body.children("errors") if "errors" in body else []:
        path, text = error.get("path", str), error.get("message", str)
        if f"{path} {text}".strip() not in detail:
            message += f" {path}: {text}"
    request = f", request {body.get('requestId', str)}" if "requestId" in body else ""
    failure = SpoolError(
        code,
        f"{message} ({code} from {url}{request})",
        status=status,
        task_id=body.find("taskId", str),
    )
    failure._has_no_effect = body.find("mayHaveTakenEffect", bool) is False
    return failure


def _reason(error: Exception) -> str:
    cause: BaseException | None = error
    while cause:
        if isinstance(cause, socket.gaierror):
            return "the host name is unknown."
        if isinstance(cause, ConnectionRefusedError):
            return "nothing accepts connections there."
        if isinstance(cause, ssl.SSLError):
            if re.search("WRONG_VERSION_NUMBER|record layer failure", str(cause)):
                return "that port does not speak TLS. Check the port and the https:// in the URL."
            return str(error) or str(cause)
        # A host with several addresses fails with a group.
        cause = getattr(cause, "exceptions", [cause.__cause__ or cause.__context__])[0]
    if isinstance(error, httpx.ReadError | httpx.WriteError):
        return f"the connection broke before a full HTTP response arrived. {error}".strip()
    return str(error) or type(error).__name__
