from argparse import ArgumentParser, Namespace

from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError
from django.db import connections

from spool import Declarations, Worker
from spool._command.serve import StartError, add_options, serve
from spool.django import client
from spool.django._settings import read_settings


class Command(BaseCommand):
    help = 'Runs the workers of SPOOL["WORKERS"] until SIGTERM or SIGINT.'
    _has_command_line = False

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("queues", nargs="*", help="run only the workers of these queues")
        add_options(parser)

    def run_from_argv(self, argv: list[str]) -> None:
        self._has_command_line = True
        super().run_from_argv(argv)

    def handle(self, *arguments: object, **given: object) -> None:
        options = Namespace(**given)
        if options.processes > 1 and not self._has_command_line:
            raise CommandError(
                "--processes repeats the command line, so call_command cannot use it."
            )
        try:
            workers = _workers_of(options.queues)
            # Checks and imports can open connections, which this thread never uses again.
            connections.close_all()
            serve(lambda: workers, read_settings().workers, options)
        except (StartError, ImproperlyConfigured) as error:
            raise CommandError(str(error), returncode=2) from error


def _workers_of(queues: list[str]) -> list[Worker]:
    workers = read_settings().load_workers()
    if not workers:
        raise StartError('List your workers in SPOOL["WORKERS"], such as "shop.tasks.worker".')
    if unknown := set(queues) - {worker._settings.queue for worker in workers}:
        raise StartError(f'SPOOL["WORKERS"] has no worker for {", ".join(sorted(unknown))}.')
    for worker in workers:
        worker._client = worker._client or client
        # Even empty declarations make the start check the key.
        worker._declarations = worker._declarations or Declarations()
    return [worker for worker in workers if not queues or worker._settings.queue in queues]
