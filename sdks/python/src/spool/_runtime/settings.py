"""The checked options of a worker."""

from dataclasses import dataclass

from .routes import Routes


@dataclass(frozen=True)
class Settings:
    queue: str
    concurrency: int
    worker_id: str | None
    keepalive_timeout: float | None
    routes: Routes
