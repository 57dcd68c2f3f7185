"""The receiving end of push delivery."""

from collections.abc import Iterable
from typing import Protocol

from standardwebhooks.webhooks import EmptyWebhookSecretError, Webhook, WebhookVerificationError

from . import _checks
from ._codec import Codec, JsonCodec
from ._errors import SpoolError
from ._json import Fields, parse
from ._task import TaskView


class _Headers(Protocol):
    """The headers of Flask and of http.server are no Mapping."""

    def items(self) -> Iterable[tuple[str, str]]: ...


def verify_push[T = object](
    body: bytes,
    headers: _Headers,
    secret: str,
    payload_type: type[T] | None = None,
    *,
    codec: Codec | None = None,
) -> TaskView[T]:
    """Checks the signature and the age of a pushed request, and returns its task.

    Pass the body exactly as it arrived. The payload is decoded when you first read it, so you can
    look at the type first.

    Raises:
        SpoolError: With the code `invalid_signature`. Respond with 401.
    """
    _checks.instance("The body", body, bytes)
    try:
        webhook = Webhook(_checks.instance("The secret", secret, str).strip())
    except (ValueError, EmptyWebhookSecretError) as error:
        raise ValueError("A push secret is whsec_ followed by Base64.") from error
    try:
        webhook.verify(body, dict(headers.items()), json_parse=False)
    except (ValueError, WebhookVerificationError) as error:
        raise SpoolError(
            "invalid_signature", f"The request has no valid signature of Spool: {error}", status=401
        ) from error
    return TaskView(Fields(parse(body.decode())), codec or JsonCodec(), payload_type or object)
