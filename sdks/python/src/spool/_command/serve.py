"""The options of the command, and its run in one process."""

import argparse
import logging
import os
import sys
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, closing, nullcontext
from dataclasses import replace

from .._errors import SpoolError
from .._runtime.background import logger
from .._worker import Phase, Worker, require_work_scope, run_until_signal
from .health import WORKER_FAILED, HealthServer
from .processes import Parent, Supervisor

_LIMITS = {"processes": 256, "concurrency": 10_000, "health_port": 65_535}
_PROCESSES_HELP = (
    "run the workers in N processes, up to 256, but not on Windows. Each child imports your "
    "application afresh. The parent forwards signals, and replaces a child that exits. If a child "
    "cannot start, the parent stops the others and exits with an error. If the parent is killed, "
    "the children stop as on SIGTERM. At a normal stop, the parent kills a child that no longer "
    "responds, or that is still running 10 seconds after a second signal."
)


class StartError(Exception):
    """A mistake that needs no traceback."""


def add_options(parser: argparse.ArgumentParser) -> None:
    add = parser.add_argument
    add("--processes", type=int, default=1, metavar="N", help=_PROCESSES_HELP)
    add("--concurrency", type=int, metavar="N", help="handlers at once, per worker and process")
    add("--health-port", type=int, metavar="PORT", help="serve /health/live and /health/ready")
    add("--health-host", default="0.0.0.0", metavar="HOST", help="by default %(default)s")


def serve(
    load: Callable[[], Sequence[Worker]], modules: Sequence[str], options: argparse.Namespace
) -> None:
    """`modules` names the modules of the workers, whose packages log at the level INFO.

    That applies only if the program has set up no logging. The log then goes to standard error.
    Other libraries stay at WARNING, because some log URLs with their tokens.
    """
    for name, most in _LIMITS.items():
        if (value := getattr(options, name)) is not None and not 1 <= value <= most:
            raise StartError(
                f"--{name.replace('_', '-')} must be from 1 to {most}, but is {value}."
            )
    if parent := Parent.find():
        _Process(parent).run(load(), modules, options.concurrency)
    elif options.processes == 1:
        process = _Process(None)
        with _health(options, process.problems):
            process.run(load(), modules, options.concurrency)
    elif os.name != "posix":
        raise StartError("--processes needs Linux or macOS. Start the command several times.")
    else:
        _set_up_logging([])
        supervisor = Supervisor(options.processes)
        with _health(options, supervisor.problems):
            if status := supervisor.run():
                sys.exit(status)


class _Process:
    def __init__(self, parent: Parent | None) -> None:
        self._parent = parent
        self._workers: list[Worker] = []
        self._phase: Phase = "starting"

    def problems(self) -> set[str]:
        found: set[str] = set() if self._phase == "running" else {self._phase}
        for problem in filter(None, (worker.problem for worker in self._workers)):
            # With a status, the internal error is Spool's.
            has_crashed = problem.code == "internal_error" and problem.status is None
            found.add(WORKER_FAILED if has_crashed else problem.code)
        return found

    def run(
        self, workers: Sequence[Worker], modules: Sequence[str], concurrency: int | None
    ) -> None:
        self._workers = list(dict.fromkeys(workers))
        if concurrency:
            for worker in workers:
                worker._settings = replace(worker._settings, concurrency=concurrency)
        # After the imports, so that the application's own configuration wins.
        _set_up_logging(modules)
        try:
            if not any(worker._declarations for worker in workers):
                require_work_scope(workers)
            clean = run_until_signal(self._workers, self._watch)
        except (TypeError, ValueError, SpoolError) as error:
            raise StartError(str(error)) from error
        if not clean:
            # A normal exit would wait for the threads that a stuck handler has started.
            if sentry := sys.modules.get("sentry_sdk"):
                sentry.flush()
            logging.shutdown()
            sys.stdout.flush()
            os._exit(1)

    def _watch(self, phase: Phase, signals: int) -> int:
        self._phase = phase
        return self._parent.exchange(self.problems(), signals) if self._parent else signals


def _health(
    options: argparse.Namespace, problems: Callable[[], set[str]]
) -> AbstractContextManager[object]:
    host, port = options.health_host, options.health_port
    try:
        return nullcontext() if port is None else closing(HealthServer(host, port, problems))
    except OSError as error:
        raise StartError(f"Cannot open the health port {port} on {host}: {error}") from error


def _set_up_logging(modules: Sequence[str]) -> None:
    """Leaves the root logger's level alone. At INFO, httpx logs every URL with its token."""
    if logger.hasHandlers():
        return
    logging.basicConfig(format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    for package in {"spool", *(module.partition(".")[0] for module in modules)}:
        own = logging.getLogger(package)
        if own.level == logging.NOTSET and own.getEffectiveLevel() > logging.INFO:
            own.setLevel(logging.INFO)
