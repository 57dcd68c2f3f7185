"""Refuses a payload whose JSON does not say which class of a union was sent."""

from collections.abc import Iterator, Mapping
from dataclasses import fields, is_dataclass

from pydantic import BaseModel

from . import _json
from ._core_schema import Schema, children, per_annotation, schema_of
from ._reading import read

_CLASSES = ("dataclass", "model")


def require_same_classes(payload: object, text: str, annotation: object) -> None:
    """Reads the JSON as the handler will, because only pydantic knows which member it prefers."""
    if not (classes := _classes_beside_a_union(annotation)):
        return
    try:
        arrived = read(_json.parse(text), annotation)
    except Exception:
        # A validator may need what only the worker has. A payload that is wrong dies there.
        return
    for sent, got in _pairs(payload, arrived):
        if type(sent) in classes and type(got) is not type(sent):
            raise TypeError(
                f"The {type(sent).__name__} in the payload would arrive as a {type(got).__name__}, "
                "because its JSON fits both. Give each class of the union a field that tells them "
                'apart, such as kind: Literal["debit"] = "debit".'
            )


@per_annotation
def _classes_beside_a_union(annotation: object) -> set[object]:
    """The classes in an annotation, or none if no union has to choose among classes."""
    try:
        nodes = list(_nodes_of(schema_of(annotation)))
    except TypeError:
        # A producer need not be able to resolve the names in an annotation.
        return set()
    members = [each for node in nodes if node["type"] == "union" for each in _nodes_of(node)]
    if not any(each["type"] in (*_CLASSES, "definition-ref") for each in members):
        return set()
    return {node["cls"] for node in nodes if node["type"] in _CLASSES}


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


def _parts_of(value: object) -> Mapping[object, object]:
    if isinstance(value, BaseModel):
        return dict(iter(value))
    if is_dataclass(value) and not isinstance(value, type):
        return {field.name: getattr(value, field.name, None) for field in fields(value)}
    if isinstance(value, list | tuple):
        return dict(enumerate(value))
    return value if isinstance(value, Mapping) else {}
