"""Gets pydantic's schema of an annotation, and visits its nodes."""

import threading
from collections.abc import Callable, Iterator
from functools import lru_cache, wraps
from types import GenericAlias
from typing import cast, is_typeddict

from pydantic import ConfigDict, PydanticUndefinedAnnotation, TypeAdapter
from pydantic._internal import _generate_schema

from ._annotations import name_of
from ._types import T

Schema = dict[str, object]

# These members hold the user's values, which can look like schemas.
_NO_SCHEMAS = ("default", "metadata", "config", "expected", "members", "custom_error_context")
_building = threading.RLock()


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
        # Before Python 3.12, pydantic refuses typing.TypedDict, and has no option to accept it.
        supported, _generate_schema._SUPPORTS_TYPEDDICT = _generate_schema._SUPPORTS_TYPEDDICT, True
        try:
            items = cast(type[object], GenericAlias(list, (annotation,)))
            adapter = TypeAdapter(items, config=ConfigDict(arbitrary_types_allowed=True))
            adapter.rebuild(_types_namespace={})
        except (PydanticUndefinedAnnotation, RuntimeError, TypeError, AttributeError) as error:
            if isinstance(error, AttributeError) and _add_bases(error.obj):
                return schema_of(annotation)
            raise TypeError(f"Pydantic cannot handle {name_of(annotation)}: {error}") from error
        finally:
            _generate_schema._SUPPORTS_TYPEDDICT = supported
    return cast(Schema, adapter.core_schema)


def _add_bases(kind: object) -> bool:
    """Pydantic needs the bases of a TypedDict, which Python always records only from 3.12."""
    if is_lacking := is_typeddict(kind) and not hasattr(kind, "__orig_bases__"):
        setattr(kind, "__orig_bases__", ())  # noqa: B010
    return is_lacking


def child(schema: Schema, name: str) -> Schema:
    return cast(Schema, schema.get(name) or {})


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
