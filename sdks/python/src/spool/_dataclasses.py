"""Finds what pydantic would misread in a dataclass that was not written for pydantic."""

import builtins
import inspect
import re
from annotationlib import Format, get_annotations, type_repr
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import is_dataclass
from types import SimpleNamespace, get_original_bases
from typing import NewType, TypeVar, get_args, get_origin, get_type_hints

from pydantic import Field

from ._annotations import underlying

# Pydantic passes the metadata of a field to `Field`. These arguments change no value.
_HARMLESS = {
    *("title", "description", "examples", "deprecated", "json_schema_extra"),
    *("frozen", "init", "kw_only", "extra"),
}
_SETTINGS = inspect.signature(Field).parameters.keys() - _HARMLESS
# Pydantic passes these itself, so it fails whatever their value is.
_ALWAYS_PASSED = ("default", "default_factory", "repr")
_SWITCHES = ("exclude", "strict", "validate_default", "coerce_numbers_to_str", "fail_fast")


def refuse_settings(annotation: object) -> None:
    """Raises TypeError if pydantic would obey metadata that may be meant for another library."""
    for kind in _plain_classes(annotation, []):
        for field in getattr(kind, "__dataclass_fields__", {}).values():
            for key, value in field.metadata.items():
                is_off = value is None or (value is False and key in _SWITCHES)
                if key in _ALWAYS_PASSED or (key in _SETTINGS and not is_off):
                    raise TypeError(
                        f"Pydantic would take {key!r} in the metadata of "
                        f"{kind.__name__}.{field.name} for a setting of its own. If you mean that, "
                        f"move it into Annotated[..., Field({key}=...)]. If the key is for another "
                        "library, use a dataclass without it, or a codec of your own."
                    )


def resolve_hidden_types(annotation: object) -> None:
    """Gives a field such as `date: date | None = None` the type that its author means.

    Python and pydantic look up a name in the class first, and find the default, a slot or a method.
    """
    for kind in _plain_classes(annotation, []):
        for owner in filter(is_dataclass, kind.__mro__):
            # Python cannot turn every annotation into text, and some names exist only for mypy.
            with suppress(Exception):
                _resolve_own_fields(owner)


def _resolve_own_fields(owner: type) -> None:
    fields = vars(owner)["__dataclass_fields__"]
    hidden = (vars(owner).keys() | fields.keys()) & _outer_names(owner).keys()
    for name, text in get_annotations(owner, format=Format.STRING).items():
        # `make_dataclass` has no source, so its text only describes the type.
        is_source = text != type_repr(fields[name].type)
        if is_source and hidden.intersection(re.findall(r"(?<![.\w])\w+", text)):
            with suppress(Exception):
                fields[name].type = _evaluate(text, owner)


def _outer_names(owner: type) -> dict[str, object]:
    return vars(builtins) | getattr(inspect.getmodule(owner), "__dict__", {})


def _evaluate(hint: object, owner: type) -> object:
    """A name of the module wins over a member of the class, unless that member is a class."""
    members = vars(owner)
    classes = {name: each for name, each in members.items() if isinstance(each, type)}
    variables = {each.__name__: each for each in owner.__type_params__}
    names = {**members, **_outer_names(owner), owner.__name__: owner, **classes, **variables}
    one = SimpleNamespace(__annotations__={"hint": hint})
    return get_type_hints(one, names, include_extras=True)["hint"]


def _plain_classes(annotation: object, seen: list[object]) -> Iterator[type]:
    """The records in an annotation, except those to which a config of pydantic applies."""
    if annotation in seen:
        return
    seen.append(annotation)
    with suppress(NameError):
        annotation = underlying(annotation)
    kind, parts = get_origin(annotation) or annotation, list(get_args(annotation))
    if hasattr(kind, "__pydantic_config__"):
        return
    if isinstance(kind, NewType):
        parts = [kind.__supertype__]
    elif isinstance(kind, TypeVar):
        with suppress(NameError):
            parts = [kind.__bound__, *kind.__constraints__, kind.__default__]
    elif isinstance(kind, type) and _is_record(kind):
        yield kind
        for owner in kind.__mro__:
            parts += [each for base in get_original_bases(owner) for each in get_args(base)]
            with suppress(Exception):
                for hint in get_annotations(owner, format=Format.FORWARDREF).values():
                    with suppress(Exception):
                        parts.append(_evaluate(hint, owner))
    for part in parts:
        yield from _plain_classes(part, seen)


def _is_record(kind: type) -> bool:
    """Whether a class is a dataclass, a NamedTuple or a TypedDict."""
    return is_dataclass(kind) or hasattr(kind, "_fields") or hasattr(kind, "__required_keys__")
