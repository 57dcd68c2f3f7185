"""Reads annotations, which Python evaluates only on demand."""

import inspect
from annotationlib import Format, call_annotate_function
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import is_dataclass
from functools import lru_cache
from types import CellType, FunctionType, SimpleNamespace
from typing import Annotated, TypeVar, get_args, get_origin, get_type_hints


def signature(function: object, *, follow_wrapped: bool = True) -> inspect.Signature:
    """A name that does not exist yet becomes a `ForwardRef`."""
    if not callable(function):
        raise TypeError(f"{function!r} is not callable.")
    return inspect.signature(
        function, follow_wrapped=follow_wrapped, annotation_format=Format.FORWARDREF
    )


def name_of(annotation: object) -> str:
    plain = isinstance(annotation, type) and not get_args(annotation)
    return str(getattr(annotation, "__name__", annotation) if plain else annotation)


def underlying(annotation: object) -> object:
    """The type behind any aliases and metadata."""
    kind = get_origin(annotation) or annotation
    if kind is Annotated:
        return underlying(get_args(annotation)[0])
    if isinstance(kind, type) or not hasattr(kind, "__value__"):
        return annotation
    return underlying(_bind(kind.__value__, annotation))


@lru_cache(maxsize=1024)
def inherited_fields(kind: type) -> dict[str, object]:
    """The fields that a dataclass gets from a base such as `Page[Order]`. Pydantic sees `Any`."""
    found: dict[str, object] = {}
    for base in vars(kind).get("__orig_bases__", kind.__bases__):
        if is_dataclass(parent := get_origin(base) or base) and isinstance(parent, type):
            hints = (get_type_hints(parent) if get_args(base) else {}) | inherited_fields(parent)
            for name, hint in hints.items():
                if name in inherited_fields(parent) or _bind(hint, base) != hint:
                    found[name] = _bind(hint, base)
    own = inspect.get_annotations(kind) if found else {}
    return {name: hint for name, hint in found.items() if name not in own}


def field_hint(kind: type, name: str) -> object:
    """Resolves only this field of a dataclass, because the others need not exist at run time."""
    if name in inherited_fields(kind):
        return inherited_fields(kind)[name]
    for owner in kind.__mro__:
        if hint := inspect.get_annotations(owner, format=Format.FORWARDREF).get(name):
            one = SimpleNamespace(__annotations__={name: hint})
            names = getattr(inspect.getmodule(owner), "__dict__", {})
            return get_type_hints(one, names, include_extras=True)[name]
    return object


def _bind(hint: object, owner: object) -> object:
    """Puts the arguments of an owner such as `Page[Order]` into a hint such as `list[T]`."""
    variables = getattr(get_origin(owner), "__parameters__", ())
    bound = dict(zip(variables, get_args(owner), strict=False))
    if isinstance(hint, TypeVar):
        return bound.get(hint, object)
    variables = getattr(hint, "__parameters__", ())
    if variables and get_origin(hint) and hasattr(hint, "__getitem__"):
        return hint[tuple(bound.get(variable, object) for variable in variables)]
    return hint


def has_constraints(annotation: object) -> bool:
    """Whether `Annotated` has metadata for pydantic, and not only notes."""
    metadata = get_args(annotation)[1:] if get_origin(annotation) is Annotated else ()
    return any(
        hasattr(item, "__get_pydantic_core_schema__")
        or type(item).__module__.startswith(("pydantic.", "annotated_types"))
        for item in metadata
    ) or any(map(has_constraints, get_args(annotation)))


def capture(function: object) -> Callable[[], Mapping[str, object]]:
    """Returns a reader of the annotations that cannot be evaluated yet. Otherwise it reads none.

    A name that exists keeps its present value, because it can be the variable of a loop. The
    reader evaluates each annotation anew, because it could not replace a `ForwardRef` that has
    gone into a validator or a generic model.
    """
    annotate = getattr(function, "__annotate__", None)
    if isinstance(annotate, FunctionType) and not _can_evaluate(function):
        code, names = annotate.__code__, annotate.__globals__
        known = {name: names[name] for name in code.co_names if name in names}
        cells = tuple(map(_frozen, annotate.__closure__ or ()))
        return lambda: call_annotate_function(
            FunctionType(code, names | known, closure=cells), Format.FORWARDREF, owner=function
        )
    return dict


def _can_evaluate(function: object) -> bool:
    """Python keeps the values if it succeeds."""
    with suppress(Exception):
        return function.__annotations__ is not None
    return False


def _frozen(cell: CellType) -> CellType:
    with suppress(ValueError):
        return CellType(cell.cell_contents)
    return cell
