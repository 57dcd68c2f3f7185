"""The command `spool-worker`."""

import argparse
import importlib
import os
import sys

from ._command.serve import StartError, add_options, serve
from ._worker import Worker


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="spool-worker",
        description="Runs workers until SIGTERM or SIGINT. A second signal cancels their handlers.",
        epilog="A worker without a client reads SPOOL_URL and SPOOL_API_KEY.",
    )
    parser.add_argument("workers", nargs="+", metavar="module:name", help="such as shop:worker")
    add_options(parser)
    options = parser.parse_args()
    sys.path.insert(0, os.getcwd())
    modules = [target.partition(":")[0] for target in options.workers]
    try:
        serve(lambda: [_load(target, parser) for target in options.workers], modules, options)
    except StartError as error:
        parser.exit(2, f"{parser.prog}: error: {error}\n")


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
