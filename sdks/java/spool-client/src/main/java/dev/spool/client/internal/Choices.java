package dev.spool.client.internal;

import dev.spool.client.NonRetryableException;
import dev.spool.client.RetryAfterException;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the exception with which a handler has chosen what becomes of its task. */
public final class Choices {
  private static final int MAX_CAUSES = 20;

  private Choices() {}

  /** Looks at the causes too, because futures and proxies wrap it. Without one, returns thrown. */
  public static Throwable in(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(e -> e instanceof NonRetryableException || e instanceof RetryAfterException)
        .findFirst()
        .orElse(thrown);
  }
}
