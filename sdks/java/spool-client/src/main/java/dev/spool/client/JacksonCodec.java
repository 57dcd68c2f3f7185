package dev.spool.client;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What the codecs for Jackson 2 and 3 share: they tell a wrong class from a wrong payload. */
abstract class JacksonCodec {
  private final Map<Class<?>, List<String>> abstractTypes = new ConcurrentHashMap<>();

  abstract JacksonMistakes<?, ?> newMistakes();

  /** For Spool's own responses, which leave out some fields that are false or zero. */
  abstract Codec withOptionalPrimitives();

  /** Why the type, or a class within it, can read no JSON. It creates no instance of any class. */
  final List<String> mistakesIn(Type type) {
    return newMistakes().in(type);
  }

  /**
   * Refuses a type whose JSON does not say which subclass was sent. After any other mistake the
   * JSON is whole, so a corrected handler can still read it.
   */
  final void requireTypeInformation(Class<?> type) {
    List<String> mistakes = abstractTypes.computeIfAbsent(type, this::findAbstractTypes);
    Checks.require(
        mistakes.isEmpty(),
        "No handler could read the payload %s. %s",
        type.getName(),
        String.join(" ", mistakes));
  }

  private List<String> findAbstractTypes(Class<?> type) {
    try {
      return newMistakes().abstractTypesIn(type);
    } catch (RuntimeException | LinkageError e) {
      // A producer need not have all that it takes to read its payloads.
      return List.of();
    }
  }

  /** Only an IllegalArgumentException makes a task die at once. */
  static RuntimeException failureOf(Type type, Exception thrown, boolean isWrongClass) {
    // Jackson wraps the error of a class that cannot be loaded or initialized.
    return isWrongClass || thrown.getCause() instanceof LinkageError
        ? new IllegalStateException(
            "This program cannot read " + type.getTypeName() + ": " + thrown.getMessage(), thrown)
        : new IllegalArgumentException(thrown.getMessage(), thrown);
  }
}
