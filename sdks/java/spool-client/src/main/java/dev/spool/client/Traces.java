package dev.spool.client;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Passes the W3C trace context through OpenTelemetry's API, if the application has it. */
final class Traces {
  static final Pattern TRACEPARENT =
      Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})");

  private static final boolean AVAILABLE = ClassPath.has("io.opentelemetry.api.trace.Span");

  private Traces() {}

  static @Nullable String current() {
    return AVAILABLE ? Api.current() : null;
  }

  static <T extends @Nullable Object> T within(@Nullable String traceparent, Callable<T> work)
      throws Exception {
    return AVAILABLE && traceparent != null ? Api.within(traceparent, work) : work.call();
  }

  /** A separate class, which is never loaded without OpenTelemetry. */
  private static final class Api {
    static @Nullable String current() {
      var span = Span.current().getSpanContext();
      return span.isValid()
          ? String.join(
              "-", "00", span.getTraceId(), span.getSpanId(), span.getTraceFlags().asHex())
          : null;
    }

    static <T extends @Nullable Object> T within(String traceparent, Callable<T> work)
        throws Exception {
      var parts = TRACEPARENT.matcher(traceparent);
      if (!parts.matches()) {
        return work.call();
      }
      var parent =
          SpanContext.createFromRemoteParent(
              parts.group(1),
              parts.group(2),
              TraceFlags.fromHex(parts.group(3), 0),
              TraceState.getDefault());
      try (var ignored = Span.wrap(parent).makeCurrent()) {
        return work.call();
      }
    }
  }
}
