import logging
import os

import sentry_sdk
from sentry_sdk.integrations.logging import LoggingIntegration

INSTALLED_APPS = ["spool.django", "shop"]
SPOOL = {"WORKERS": ["shop.tasks.worker"], "TIMEOUT": 5}

sentry_sdk.init(  # Reads SENTRY_DSN.
    integrations=[LoggingIntegration(level=None, event_level=logging.ERROR)],
    data_collection={"stack_frame_variables": False},  # Variables can hold payloads.
)

# PostgreSQL takes the rest from PGHOST, PGUSER and PGPASSWORD. SQLite is enough for the tests.
DATABASES = {
    "default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}
    if "PGDATABASE" in os.environ
    else {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
}
ALLOWED_HOSTS = ["localhost", "127.0.0.1"]
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
ROOT_URLCONF = "shop.views"
SECRET_KEY = "only-for-this-example"
TIME_ZONE = "Europe/Berlin"
