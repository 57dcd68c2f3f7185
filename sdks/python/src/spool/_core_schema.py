"""Gets pydantic's schema of an annotation, and visits its nodes."""

from collections.abc import Callable, Iterator
from functools import lru_cache, wraps
from types import GenericAlias
from typing import cast

from pydantic import ConfigDict, PydanticUndefinedAnnotation, TypeAdapter
from pydantic_core import PydanticSerializationError, SchemaError

from ._annotations import name_of
from ._dataclasses import resolve_hidden_types

Schema = dict[str, object]

RECORDS = ("model-fields", "typed-dict", "dataclass-args")
# These members hold the user's values, which can look like schemas.
_NO_SCHEMAS = ("default", "metadata", "config", "expected", "members", "custom_error_context")
_CONFIG = ConfigDict(arbitrary_types_allowed=True)
_UNHANDLED = (
    *(PydanticUndefinedAnnotation, PydanticSerializationError, SchemaError),
    *(RuntimeError, TypeError, AttributeError),
)


def is_model(kind: object) -> bool:
    return hasattr(kind, "__pydantic_validator__")


def per_annotation[T](build: Callable[[object], T]) -> Callable[[object], T]:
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
    resolve_hidden_types(annotation)
    try:
        adapter = TypeAdapter(cast(type[object], GenericAlias(list, (annotation,))), config=_CONFIG)
        adapter.rebuild(_types_namespace={})
    except _UNHANDLED as error:
        raise TypeError(f"Pydantic cannot handle {name_of(annotation)}: {error}") from error
    return cast(Schema, adapter.core_schema)


def child(schema: Schema, name: str) -> Schema:
    return cast(Schema, schema.get(name) or {})


def fields_of(schema: Schema) -> dict[str, Schema]:
    """The fields of a model, a TypedDict, a dataclass or a NamedTuple, by their names."""
    if schema["type"] not in (*RECORDS, "named-tuple"):
        return {}
    fields = schema["fields"]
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
        if type(member) is list or type(member) is tuple:
            return type(member)(map(visit, member))
        return member

    return {name: each if name in _NO_SCHEMAS else visit(each) for name, each in schema.items()}


def children(schema: Schema) -> Iterator[Schema]:
    found: list[Schema] = []

    def note(each: Schema) -> Schema:
        found.append(each)
        return each

    with_children(schema, note)
    return iter(found)
