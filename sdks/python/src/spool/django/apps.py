from django.apps import AppConfig

from ._settings import read_settings


class SpoolConfig(AppConfig):
    name = "spool.django"
    label = "spool"

    def ready(self) -> None:
        """A wrong setting must stop the start, and not the first request."""
        read_settings().load_codec()
