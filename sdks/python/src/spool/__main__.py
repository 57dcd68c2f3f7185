"""The command `spool-worker`."""

import argparse
import importlib
import logging
import os
import sys

from ._runtime.background import logger
from ._worker import Worker, run_until_signal


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="spool-worker",
        description="Runs workers until SIGTERM or SIGINT. A second signal cancels their handlers.",
        epilog="A worker without a client reads SPOOL_URL and SPOOL_API_KEY.",
    )
    parser.add_argument("workers", nargs="+", metavar="module:name", help="such as shop:worker")
    targets = dict.fromkeys(parser.parse_args().workers)
    sys.path.insert(0, os.getcwd())
    workers = [_load(target, parser) for target in targets]
    # After the imports, so that the application's own configuration wins.
    if not logger.hasHandlers():
        logging.basicConfig(
            level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s"
        )
    try:
        clean = run_until_signal(workers)
    except (TypeError, ValueError) as error:
        parser.error(str(error))
    if not clean:
        # A normal exit would wait for the threads that a stuck handler has started.
        logging.shutdown()
        sys.stdout.flush()
        os._exit(1)


def _load(target: str, parser: argparse.ArgumentParser) -> Worker:
    module, _, name = target.partition(":")
    if not name or not all(module.split(".")):
        parser.error(f"{target!r} must have the form module:name, such as shop:worker.")
    try:
        worker = getattr(importlib.import_module(module), name, None)
    except ModuleNotFoundError as error:
        if not f"{module}.".startswith(f"{error.name}."):
            raise
        parser.error(f"There is no module {module} in {os.getcwd()} or on Python's path.")
    if not isinstance(worker, Worker):
        parser.error(f"The module {module} has no Worker named {name}.")
    return worker


if __name__ == "__main__":
    main()
