package dev.spool.client;

import java.lang.reflect.Type;
import java.util.List;

/** What the codecs for Jackson 2 and 3 share: they tell a wrong class from a wrong payload. */
abstract class JacksonCodec {
  /** Why the type, or a class within it, can read no JSON. It creates no instance of any class. */
  abstract List<String> mistakesIn(Type type);

  /** Only an IllegalArgumentException makes a task die at once. */
  static RuntimeException failureOf(Type type, Exception thrown, boolean isWrongClass) {
    // Jackson wraps the error of a class that cannot be loaded or initialized.
    return isWrongClass || thrown.getCause() instanceof LinkageError
        ? new IllegalStateException(
            "This program cannot read " + type.getTypeName() + ": " + thrown.getMessage(), thrown)
        : new IllegalArgumentException(thrown.getMessage(), thrown);
  }
}
