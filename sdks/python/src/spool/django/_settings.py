"""Reads and checks the setting SPOOL."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, fields
from ssl import SSLContext

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import DEFAULT_DB_ALIAS, connections
from django.utils.module_loading import import_string

from .. import _checks
from .._codec import Codec
from .._endpoint import check_address
from .._types import Duration
from .._worker import Worker
from ..outbox._table import DEFAULT_TABLE, check_table


@dataclass(frozen=True)
class Settings:
    url: str | None = None
    api_key: str | None = field(default=None, repr=False)
    timeout: Duration = 30
    ssl_context: SSLContext | None = None
    codec: str | None = None
    workers: Sequence[str] = ()
    database: str = DEFAULT_DB_ALIAS
    outbox_table: str = DEFAULT_TABLE

    def __post_init__(self) -> None:
        for name, kind in {
            "URL": str,
            "API_KEY": str,
            "SSL_CONTEXT": SSLContext,
            "CODEC": str,
        }.items():
            with _blaming(name):
                if (value := getattr(self, name.lower())) is not None:
                    _checks.instance("It", value, kind)
        with _blaming("URL"):
            if self.url:
                check_address(self.url.strip())
        with _blaming("TIMEOUT"):
            _checks.seconds("The timeout", self.timeout, 0.001, 3600)
        with _blaming("WORKERS"):
            if isinstance(self.workers, str) or not all(isinstance(p, str) for p in self.workers):
                raise TypeError('It must be a list such as ["shop.tasks.worker"].')
        with _blaming("DATABASE"):
            _checks.choice("It", self.database, tuple(connections))
        with _blaming("OUTBOX_TABLE"):
            check_table(self.outbox_table)

    def load_codec(self) -> Codec | None:
        if self.codec is None:
            return None
        with _blaming("CODEC"):
            found = import_string(self.codec)
            codec: Codec = found() if isinstance(found, type) else found
            if not (hasattr(codec, "encode") and hasattr(codec, "decode")):
                raise TypeError(f"{self.codec} is no Codec.")
        return codec

    def load_workers(self) -> list[Worker]:
        workers = []
        for path in self.workers:
            try:
                found = import_string(path)
            except ImportError as error:
                raise ImproperlyConfigured(
                    f'Cannot import {path} of SPOOL["WORKERS"]: {error}'
                ) from error
            with _blaming("WORKERS"):
                workers.append(_checks.instance(path, found, Worker))
        return workers


def read_settings() -> Settings:
    given = getattr(settings, "SPOOL", {})
    if not isinstance(given, Mapping):
        raise ImproperlyConfigured("The setting SPOOL must be a dict.")
    known = [setting.name.upper() for setting in fields(Settings)]
    for name in given:
        if name not in known:
            raise ImproperlyConfigured(
                f'SPOOL["{name}"] is unknown. The keys are {", ".join(known)}.'
            )
    return Settings(**{name.lower(): value for name, value in given.items()})


@contextmanager
def _blaming(name: str) -> Iterator[None]:
    try:
        yield
    except (ImportError, TypeError, ValueError) as error:
        raise ImproperlyConfigured(f'SPOOL["{name}"] is wrong. {error}') from error
