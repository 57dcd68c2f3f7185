"""Gets pydantic's schema of an annotation, and visits its nodes."""

import threading
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import copy
from functools import lru_cache, wraps
from types import GenericAlias, SimpleNamespace
from typing import cast, get_type_hints

from pydantic import ConfigDict, PydanticUndefinedAnnotation, TypeAdapter
from pydantic._internal import _generate_schema

from ._annotations import name_of
from ._types import T

Schema = dict[str, object]

# These members hold the user's values, which can look like schemas.
_NO_SCHEMAS = ("default", "metadata", "config", "expected", "members", "custom_error_context")
_building = threading.RLock()
# The title tells the classes that inherit this config from those which have their own.
_CONFIG = ConfigDict(title="spool", arbitrary_types_allowed=True)
_collect_fields = vars(_generate_schema)["collect_dataclass_fields"]


def is_model(kind: object) -> bool:
    return hasattr(kind, "__pydantic_validator__")


def per_annotation(build: Callable[[object], T]) -> Callable[[object], T]:
    """Like `lru_cache`, but also for annotations whose metadata has no hash."""
    # Unions are equal whatever their order is, but pydantic prefers the first member.
    cached = lru_cache(maxsize=1024)(lambda annotation, order: build(annotation))

    @wraps(build)
    def get(annotation: object) -> T:
        try:
            hash(annotation)
        except TypeError:
            return build(annotation)
        return cached(annotation, repr(annotation))

    return get


def schema_of(annotation: object) -> Schema:
    """The schema of a list of the annotation, because a dataclass itself takes no config."""
    with _building:
        before = vars(_generate_schema)["collect_dataclass_fields"]
        vars(_generate_schema)["collect_dataclass_fields"] = _dataclass_fields
        try:
            items = cast(type[object], GenericAlias(list, (annotation,)))
            adapter = TypeAdapter(items, config=_CONFIG)
            adapter.rebuild(_types_namespace={})
        except (PydanticUndefinedAnnotation, RuntimeError, TypeError, AttributeError) as error:
            raise TypeError(f"Pydantic cannot handle {name_of(annotation)}: {error}") from error
        finally:
            vars(_generate_schema)["collect_dataclass_fields"] = before
    return cast(Schema, adapter.core_schema)


def _dataclass_fields(kind: type, **options: object) -> object:
    """Shows pydantic the fields of a plain dataclass with their types resolved, and no metadata.

    Pydantic would take the default of `date: date | None = None` for the type, and the metadata
    of another library for its own settings.
    """
    if getattr(options["config_wrapper"], "title", None) != _CONFIG["title"]:
        return _collect_fields(kind, **options)
    hints = {}
    # Pydantic finds more names, such as that of a local class which contains itself.
    with suppress(NameError, TypeError):
        hints = get_type_hints(kind, include_extras=True)
    fields = {name: copy(each) for name, each in getattr(kind, "__dataclass_fields__", {}).items()}
    for name, field in fields.items():
        field.type, field.metadata = hints.get(name, field.type), {}
    stand_in = SimpleNamespace(__mro__=kind.__mro__, __dataclass_fields__=fields)
    return _collect_fields(stand_in, **options)


def child(schema: Schema, name: str) -> Schema:
    return cast(Schema, schema.get(name) or {})


def fields_of(schema: Schema) -> dict[str, Schema]:
    """The fields of a model, a TypedDict, a dataclass or a NamedTuple, by their names."""
    fields = schema.get("fields") or schema.get("arguments_schema") or {}
    if isinstance(fields, dict):
        return fields
    return {str(each["name"]): each for each in cast(list[Schema], fields)}


def paths_of(name: str, field: Schema) -> list[list[object]]:
    """Where pydantic looks for a field. An alias is a name, a path or a list of paths."""
    alias = field.get("validation_alias", name)
    given = cast(list[object], alias if isinstance(alias, list) else [alias])
    return cast(list[list[object]], given if isinstance(given[0], list) else [given])


def ref_of(schema: Schema) -> Schema:
    """The name by which other schemas refer to this one, which a replacement must take over."""
    return {"ref": schema["ref"]} if "ref" in schema else {}


def with_children(schema: Schema, change: Callable[[Schema], Schema]) -> Schema:
    """A copy in which `change` has replaced each schema directly inside this one."""

    def visit(member: object) -> object:
        if isinstance(member, dict):
            if isinstance(member.get("type"), str):
                return change(member)
            return {key: visit(item) for key, item in member.items()}
        return type(member)(map(visit, member)) if isinstance(member, list | tuple) else member

    return {name: each if name in _NO_SCHEMAS else visit(each) for name, each in schema.items()}


def children(schema: Schema) -> Iterator[Schema]:
    found: list[Schema] = []

    def note(each: Schema) -> Schema:
        found.append(each)
        return each

    with_children(schema, note)
    return iter(found)
