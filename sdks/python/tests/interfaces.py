"""Prints a line for each change that breaks a program of a release.

The arguments are two folders with `pyproject.toml` and `src`: the released and the current library.
"""

import argparse
import importlib
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from unittest.mock import patch

import griffe
import tomlkit

Member = griffe.Object | griffe.Alias
Annotation = str | griffe.Expr | None

# Only the library creates instances of these classes.
INTERNAL = {
    "Task.__init__",
    "TaskView.__init__",
    "Run.__init__",
    "TaskDetail.__init__",
    "OutboxRows.__init__",
}


def load(root: Path) -> Member:
    package = griffe.load("spool", search_paths=[root / "src"], try_relative_path=False)
    for member in public_members(package).values():
        if isinstance(member, griffe.Class) and f"{member.name}.__init__" in INTERNAL:
            member.members["__init__"].public = False
    return package


def public_members(parent: Member, prefix: str = "spool") -> dict[str, griffe.Object]:
    """Everything that a program can reach, by the name under which it does."""
    found: dict[str, griffe.Object] = {}
    for name, member in parent.all_members.items():
        if member.is_public and name != "__all__":
            target = member.final_target if isinstance(member, griffe.Alias) else member
            found[f"{prefix}.{name}"] = target
            found |= public_members(target, f"{prefix}.{name}") if not target.is_function else {}
    return found


def structure_breaks(released: Member, current: Member) -> Iterator[str]:
    for found in griffe.find_breaking_changes(released, current):
        # griffe also counts a private base, and one that has moved. See `class_breaks`.
        if found.kind is not griffe.BreakageKind.CLASS_REMOVED_BASE:
            values = (found.old_value, found.new_value)
            names = {value.name for value in values if isinstance(value, griffe.Parameter)}
            yield f"{found.obj.path}{''.join(f'({name})' for name in names)}: {found.kind.value}"


def bases_of(owner: griffe.Class) -> set[str]:
    """The names of all ancestors, without their modules."""
    bases = [base for one in [owner, *owner.mro()] for base in one.bases]
    names = {str(base).partition("[")[0].rpartition(".")[2] for base in bases}
    return names | {"Generic"} if owner.type_parameters else names


def class_breaks(before: griffe.Class, after: griffe.Class, hidden: set[str]) -> Iterator[str]:
    for base in sorted(bases_of(before) - bases_of(after) - hidden):
        yield f"loses the base {base}"
    if "Protocol" in bases_of(before):
        for name in sorted(after.all_members.keys() - before.all_members.keys()):
            yield f"requires the new member {name}"


def alternatives(annotation: Annotation) -> set[str]:
    """The members of a union, with each value of a Literal as one."""
    if isinstance(annotation, griffe.ExprBinOp):
        return alternatives(annotation.left) | alternatives(annotation.right)
    if isinstance(annotation, griffe.ExprSubscript) and str(annotation.left) == "Literal":
        values = annotation.slice
        return {
            str(v) for v in (values.elements if isinstance(values, griffe.ExprTuple) else [values])
        }
    return set() if annotation is None else {str(annotation)}


def result_breaks(before: Annotation, after: Annotation) -> Iterator[str]:
    if alternatives(before) - {"None"} and not alternatives(after) <= alternatives(before):
        yield f"gave {before}, and now gives {after}"


def function_breaks(before: griffe.Function, after: griffe.Function) -> Iterator[str]:
    for label in sorted((before.labels ^ after.labels) & {"async", "classmethod", "staticmethod"}):
        yield f"{'is no longer' if label in before.labels else 'is now'} {label}"
    for old in before.parameters:
        new = after.parameters[old.name].annotation if old.name in after.parameters else "object"
        if str(new) != "object" and not alternatives(old.annotation) <= alternatives(new):
            yield f"took {old.name}: {old.annotation}, and now takes {new}"
    yield from result_breaks(before.returns, after.returns)


def type_breaks(released: Member, current: Member) -> Iterator[str]:
    """What griffe does not compare: annotations, `async`, and the members of protocols."""
    old, new = public_members(released), public_members(current)
    classes = [member for member in old.values() if isinstance(member, griffe.Class)]
    hidden = {base.name for one in classes for base in one.mro()} - {one.name for one in classes}
    for name, before in old.items():
        match before, new.get(name):
            case griffe.Class() as before, griffe.Class() as after:
                breaks = class_breaks(before, after, hidden)
            case griffe.Function() as before, griffe.Function() as after:
                breaks = function_breaks(before, after)
            case griffe.Attribute() as before, griffe.Attribute() as after:
                breaks = result_breaks(before.annotation, after.annotation)
            case _:
                continue
        yield from (f"{name} {text}" for text in breaks)


def arguments_of(root: Path) -> dict[str, argparse.Action]:
    """Runs `python -m spool` until it parses. A flag has its name, and an argument its position."""
    for name in [name for name in sys.modules if name.partition(".")[0] == "spool"]:
        del sys.modules[name]
    with (
        patch.object(sys, "path", [str(root / "src"), *sys.path]),
        patch.object(argparse.ArgumentParser, "parse_args", autospec=True) as parse,
        suppress(SystemExit),
    ):
        parse.side_effect = SystemExit
        importlib.import_module("spool.__main__").main()
    actions: list[argparse.Action] = parse.call_args.args[0]._actions
    positional = [action for action in actions if not action.option_strings]
    return {flag: action for action in actions for flag in action.option_strings} | {
        f"argument {number}": action for number, action in enumerate(positional, 1)
    }


def command_breaks(released: Path, current: Path) -> Iterator[str]:
    old_scripts, new_scripts = (
        tomlkit.loads((root / "pyproject.toml").read_text()).unwrap()["project"].get("scripts", {})
        for root in (released, current)
    )
    yield from (f"The command {name} is removed" for name in old_scripts.keys() - new_scripts)
    old, new = arguments_of(released), arguments_of(current)
    for name, after in new.items():
        if after.required and not (name in old and old[name].required):
            yield f"spool-worker {name} is now required"
    for name, before in old.items():
        if name not in new:
            yield f"spool-worker {name} is removed"
            continue
        after = new[name]
        if (before.nargs, before.default) != (after.nargs, after.default):
            yield f"spool-worker {name} has another default or number of values"
        if after.choices and not (before.choices and set(before.choices) <= set(after.choices)):
            yield f"spool-worker {name} takes fewer values"


def main(released: Path, current: Path) -> None:
    old, new = load(released), load(current)
    breaks = [*structure_breaks(old, new), *type_breaks(old, new)]
    for line in sorted({*breaks, *command_breaks(released, current)}):
        print(line)


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
