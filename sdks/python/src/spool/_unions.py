"""Refuses a payload whose JSON does not say which class of a union was sent."""

from collections import deque
from collections.abc import Collection, Iterator, Mapping
from dataclasses import fields, is_dataclass
from enum import Enum
from typing import cast

from pydantic import BaseModel

from . import _json
from ._core_schema import Schema, children, per_annotation, schema_of
from ._reading import read
from ._writing import to_json

_CLASSES = ("dataclass", "model")


def require_same_classes(payload: object, text: str, annotation: object) -> None:
    """Reads the JSON as the handler will, because only pydantic knows which member it prefers."""
    classes, rivals = _classes_beside_a_union(annotation), _rivals_in(annotation)
    if not classes and not rivals:
        return
    try:
        arrived = read(_json.parse(text), annotation)
    except Exception:
        # A validator may need what only the worker has. A payload that is wrong dies there.
        return
    for sent, got in _pairs(payload, arrived):
        if type(got) is type(sent):
            continue
        are_rivals = any({type(sent), type(got)} <= group for group in rivals)
        if type(sent) in classes or (are_rivals and _reads_as(sent, got)):
            advice = (
                "Give the enums different values, or give each its own field."
                if isinstance(sent, Enum) or isinstance(got, Enum)
                else "Give each class of the union a field that tells them apart, "
                'such as kind: Literal["debit"] = "debit".'
            )
            raise TypeError(
                f"The {type(sent).__name__} in the payload would arrive as a {type(got).__name__}, "
                f"because its JSON fits both. {advice}"
            )


def _reads_as(sent: object, got: object) -> bool:
    """False if a validator has put something else in the place of the value, as by sorting."""
    try:
        return to_json(read(_json.parse(to_json(sent)), type(got))) == to_json(got)
    except Exception:
        return False


@per_annotation
def _classes_beside_a_union(annotation: object) -> set[object]:
    """The classes in an annotation, or none if no union has to choose among classes."""
    nodes = _nodes_in(annotation)
    members = [each for node in nodes if node["type"] == "union" for each in _nodes_of(node)]
    if not any(each["type"] in (*_CLASSES, "definition-ref") for each in members):
        return set()
    return {node["cls"] for node in nodes if node["type"] in _CLASSES}


@per_annotation
def _rivals_in(annotation: object) -> list[set[object]]:
    """The enums and NamedTuples of each union or Literal that has several of them."""
    nodes = _nodes_in(annotation)
    definitions = {node["ref"]: node for node in nodes if "ref" in node}
    choices = [node for node in nodes if node["type"] in ("union", "literal")]
    groups = [set(_enums_and_tuples(choice, definitions.copy())) for choice in choices]
    return [group for group in groups if len(group) > 1]


def _enums_and_tuples(schema: Schema, unvisited: dict[object, Schema]) -> Iterator[object]:
    for node in _nodes_of(schema):
        if node["type"] in ("enum", "named-tuple"):
            yield node["cls"]
        elif node["type"] == "literal":
            expected = cast(list[object], node["expected"])
            yield from (type(each) for each in expected if isinstance(each, Enum))
        elif node["type"] == "definition-ref" and node["schema_ref"] in unvisited:
            yield from _enums_and_tuples(unvisited.pop(node["schema_ref"]), unvisited)


def _nodes_in(annotation: object) -> list[Schema]:
    try:
        return list(_nodes_of(schema_of(annotation)))
    except TypeError:
        # A producer need not be able to resolve the names in an annotation.
        return []


def _nodes_of(schema: Schema) -> Iterator[Schema]:
    yield schema
    for each in children(schema):
        yield from _nodes_of(each)


def _pairs(sent: object, got: object) -> Iterator[tuple[object, object]]:
    """Each part of the payload, with what has arrived in its place."""
    yield sent, got
    before, after = _parts_of(sent), _parts_of(got)
    for key in before.keys() & after.keys():
        yield from _pairs(before[key], after[key])
    if keys := _keys_of(sent):
        by_content = {_content_of(key): key for key in _keys_of(got)}
        for key in keys:
            if (content := _content_of(key)) in by_content:
                yield from _pairs(key, by_content[content])


def _keys_of(value: object) -> Collection[object]:
    """The items of a set and the keys of a dict, which only their content identifies."""
    keys = value if isinstance(value, set | frozenset | Mapping) else ()
    return [key for key in keys if type(key) not in (str, int)]


def _content_of(value: object) -> str:
    """Describes a value without its classes."""
    if isinstance(value, Enum):
        return _content_of(value.value)
    return repr({key: _content_of(part) for key, part in _parts_of(value).items()} or value)


def _parts_of(value: object) -> Mapping[object, object]:
    if isinstance(value, BaseModel):
        return dict(iter(value))
    if is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name, None) for field in fields(value)}
    if isinstance(value, list | tuple | deque):
        return dict(enumerate(value))
    return value if isinstance(value, Mapping) else {}
