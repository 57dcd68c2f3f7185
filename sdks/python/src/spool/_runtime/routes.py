"""Which handler gets a task, and which payload it expects."""

import inspect
from collections.abc import Callable
from functools import cached_property, partial
from types import SimpleNamespace
from typing import cast, get_args, get_origin, get_type_hints

from .. import _annotations, _checks
from .._codec import Codec, JsonCodec
from .._dataclasses import refuse_settings
from .._reading import check_readable
from .._task import Task, TaskView
from .background import logger
from .custom_codec import CustomCodec
from .deferred_work import layers_of
from .middleware import Middleware

_MAX_TYPES = 200


class Route:
    def __init__[T](
        self, handler: Callable[[Task[T]], object], payload_type: object = None
    ) -> None:
        self.middleware: list[Middleware] = []
        self.payload_type = payload_type
        self.handler = cast(Callable[[Task[object]], object], handler)
        self._lazy_results: dict[str | None, object] = {}
        self.is_async = inspect.iscoroutinefunction(handler)
        self._name = getattr(handler, "__qualname__", repr(handler))
        if inspect.isgeneratorfunction(handler) or inspect.isasyncgenfunction(handler):
            raise TypeError(f"The handler {self._name} must not be a generator.")
        try:
            # A decorator can supply the other arguments of the function that it wraps.
            follow_wrapped = not inspect.isfunction(handler)
            _annotations.signature(handler, follow_wrapped=follow_wrapped).bind(None)
        except TypeError as error:
            raise TypeError(
                f"The handler {self._name} must take one argument, the task."
            ) from error
        *_, innermost = layers_of(handler)
        self._read_deferred = _annotations.capture(innermost)

    @cached_property
    def annotation(self) -> object:
        """Resolved late, because the class of a payload can be defined below its handler."""
        if self.payload_type is None:
            return self._constrained() or self._annotated()
        try:
            if self._annotated() == self.payload_type:
                return self._constrained() or self.payload_type
        except TypeError as error:
            # With a definition, the class in the annotation need not exist at run time.
            if not isinstance(error.__cause__, NameError):
                raise
        return self.payload_type

    @cached_property
    def result_annotation(self) -> object:
        """Unlike the class of the payload, that of the result need not exist at run time."""
        try:
            annotation = _annotations.signature(self.handler).return_annotation
            if annotation is inspect.Signature.empty:
                return object
            return self._resolve("return", annotation, include_extras=True)
        except Exception:
            return object

    def codec_for_payload(self, codec: Codec) -> Codec:
        if type(codec).decode is JsonCodec.decode or self._plain_annotation == self.annotation:
            return codec
        return CustomCodec(codec, self.annotation, self._plain_annotation)

    @cached_property
    def _plain_annotation(self) -> object:
        return self._annotated() if self.payload_type is None else self.payload_type

    def _constrained(self) -> object:
        """None without constraints, because a user's codec may not expect `Annotated`."""
        annotation = self._annotated(include_extras=True)
        return annotation if _annotations.has_constraints(annotation) else None

    def _annotated(self, include_extras: bool = False) -> object:
        first = next(iter(_annotations.signature(self.handler).parameters.values()), None)
        if first is None or first.annotation is first.empty:
            return object
        try:
            hint = _annotations.underlying(
                self._resolve(first.name, first.annotation, include_extras)
            )
        except NameError as error:
            raise TypeError(
                f"Cannot read the annotation of the handler {self._name}: {error}. "
                "Define or import it at the top level of the module, outside TYPE_CHECKING."
            ) from error
        if (get_origin(hint) or hint) not in (Task, TaskView, object):
            raise TypeError(
                f"Annotate the argument of the handler {self._name} as Task[YourPayload], "
                "and read task.payload."
            )
        return next(iter(get_args(hint)), object)

    def _resolve(self, name: str, annotation: object, include_extras: bool) -> object:
        """Resolves only this annotation, because the others need not exist at run time."""
        function = inspect.unwrap(
            self.handler.func if isinstance(self.handler, partial) else self.handler
        )
        names = getattr(
            function if inspect.isroutine(function) else function.__call__, "__globals__", {}
        )
        one = SimpleNamespace(__annotations__={name: self._read_deferred().get(name, annotation)})
        return get_type_hints(one, names, include_extras=include_extras)[name]

    def is_first_lazy_result(self, kind: str | None) -> bool:
        """True once for each type, even if several threads ask at the same time."""
        mark = object()
        return self._lazy_results.setdefault(kind, mark) is mark

    def check_middleware(self) -> None:
        for layer in self.middleware:
            if layer.is_async and not self.is_async:
                raise TypeError(
                    f"The async middleware {layer.name} cannot wrap the plain handler "
                    f"{self._name}. Plain middleware fits both kinds of handler."
                )

    def check(self, codec: Codec) -> None:
        """Only logs a class that pydantic cannot handle, because the other handlers can work."""
        self.check_middleware()
        annotation = self.annotation
        # Another codec may know more classes.
        if type(codec).decode is not JsonCodec.decode:
            return
        refuse_settings(annotation)
        try:
            check_readable(annotation)
        except TypeError as error:
            logger.error(
                "The handler %s cannot read its payload, so its tasks will fail and be retried. %s",
                self._name,
                error,
            )


class Routes:
    def __init__(self) -> None:
        self.middleware: list[Middleware] = []
        self._by_type: dict[str | None, Route] = {}
        self._default: Route | None = None

    def add(self, kind: str | None, route: Route) -> None:
        if self._by_type.setdefault(kind, route) is not route:
            raise ValueError(f"The type {kind!r} already has a handler.")
        route.middleware = self.middleware

    def define(self, kind: str, payload_type: object) -> None:
        # A subclass of the worker may have registered the handler under another type.
        if route := self._by_type.get(kind):
            route.payload_type = payload_type

    def add_default(self, route: Route) -> None:
        if self._default:
            raise ValueError("The worker already has a default handler.")
        self._default = route
        route.middleware = self.middleware

    def find(self, kind: str | None) -> Route | None:
        return self._by_type.get(kind, self._default)

    def of_handler(self, handler: object, kind: str | None) -> Route | None:
        routes = [self.find(kind), *self._by_type.values(), self._default]
        return next((route for route in routes if route and route.handler == handler), None)

    def types(self) -> list[str | None] | None:
        return None if self._default else list(self._by_type)

    def check(self, codec: Codec) -> None:
        if not self._default:
            _checks.integer("The number of handlers", len(self._by_type), 1, _MAX_TYPES)
        for route in filter(None, [*self._by_type.values(), self._default]):
            route.check(codec)
