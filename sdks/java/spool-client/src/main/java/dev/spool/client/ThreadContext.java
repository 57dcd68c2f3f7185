package dev.spool.client;

import static java.util.Objects.requireNonNullElse;

import io.sentry.Sentry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.MDC;

/** A copy of what SLF4J's MDC and Sentry keep on a Java thread, if the application has them. */
final class ThreadContext {
  private static final boolean HAS_MDC = ClassPath.has("org.slf4j.MDC");
  private static final boolean HAS_SENTRY = ClassPath.has("io.sentry.IScopes");
  private static final Scope NOTHING = () -> {};

  static final ThreadContext EMPTY = new ThreadContext(Map.of(), () -> NOTHING);

  /** Gives the thread its earlier context back. */
  interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  private final Map<String, String> mdc;
  private final Supplier<Scope> sentry;

  private ThreadContext(Map<String, String> mdc, Supplier<Scope> sentry) {
    this.mdc = mdc;
    this.sentry = sentry;
  }

  static ThreadContext capture() {
    return HAS_MDC || HAS_SENTRY
        ? new ThreadContext(
            HAS_MDC ? Slf4j.read() : Map.of(), HAS_SENTRY ? SentryScopes.fork() : EMPTY.sentry)
        : EMPTY;
  }

  ThreadContext with(Map<String, String> fields) {
    var all = new HashMap<>(mdc);
    all.putAll(fields);
    return new ThreadContext(all, sentry);
  }

  /** Whatever the thread sets until the scope closes is forgotten then. */
  Scope enter() {
    Scope scopes = sentry.get();
    if (!HAS_MDC) {
      return scopes;
    }
    Map<String, String> before = Slf4j.read();
    Slf4j.write(mdc);
    return () -> {
      Slf4j.write(before);
      scopes.close();
    };
  }

  /** Separate classes, which are never loaded without their libraries. */
  private static final class Slf4j {
    static Map<String, String> read() {
      return requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    }

    static void write(Map<String, String> values) {
      MDC.clear();
      values.forEach(MDC::put);
    }
  }

  private static final class SentryScopes {
    static Supplier<Scope> fork() {
      if (!Sentry.isEnabled()) {
        return EMPTY.sentry;
      }
      var scopes = Sentry.forkedScopes("spool");
      return () -> scopes.makeCurrent()::close;
    }
  }
}
