"""Builds the project's clients and outbox at their first use, so that an import needs no Spool."""

import os
from functools import cached_property

from django.core.exceptions import ImproperlyConfigured
from django.core.signals import setting_changed
from django.dispatch import receiver

from .._client import AsyncClient, BaseClient, Client
from ..outbox.django import DjangoOutbox
from ._settings import Settings, read_settings


def connect[C: BaseClient](kind: type[C], settings: Settings) -> C:
    for name, value in {"URL": settings.url, "API_KEY": settings.api_key}.items():
        if not (value or os.environ.get(f"SPOOL_{name}")):
            raise ImproperlyConfigured(f'Set SPOOL["{name}"], or the variable SPOOL_{name}.')
    return kind(
        settings.url or None,
        settings.api_key or None,
        timeout=settings.timeout,
        codec=settings.load_codec(),
        ssl_context=settings.ssl_context,
    )


class _Configured:
    @cached_property
    def client(self) -> Client:
        return connect(Client, read_settings())

    @cached_property
    def async_client(self) -> AsyncClient:
        return connect(AsyncClient, read_settings())

    @cached_property
    def outbox(self) -> DjangoOutbox:
        settings = read_settings()
        return DjangoOutbox(
            using=settings.database, table=settings.outbox_table, codec=settings.load_codec()
        )


_configured = _Configured()
stand_ins: dict[str, object] = {}
"""What a test has put in place of the configured objects."""


@receiver(setting_changed)
def _forget(setting: str, **_: object) -> None:
    if setting == "SPOOL":
        vars(_configured).clear()


class _Late:
    """Takes its state from the current object. Test discovery can inspect it without a Spool."""

    def __init__(self, name: str, *state: str) -> None:
        self._name = name
        self._state = state

    def __getattr__(self, attribute: str) -> object:
        if attribute not in vars(self).get("_state", ()):
            raise AttributeError(f"{type(self).__name__} has no attribute {attribute!r}.")
        return getattr(stand_ins.get(self._name) or getattr(_configured, self._name), attribute)


class _Client(_Late, Client): ...


class _AsyncClient(_Late, AsyncClient): ...


class _Outbox(_Late, DjangoOutbox): ...


client: Client = _Client("client", "_endpoint", "_producer")
async_client: AsyncClient = _AsyncClient("async_client", "_endpoint", "_producer")
outbox: DjangoOutbox = _Outbox("outbox", *vars(DjangoOutbox()))
