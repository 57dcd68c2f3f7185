package dev.spool.client;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;

/** What the codecs for Jackson 2 and 3 share: they tell a wrong class from a wrong payload. */
abstract class JacksonCodec {
  /** Jackson reports this as a mismatch of the input, whether the input or the class is wrong. */
  static final String NO_CREATOR_FOR_OBJECTS = "no delegate- or property-based Creator";

  /** Why the type, or a class within it, can read no JSON. It creates no instance of any class. */
  abstract List<String> mistakesIn(Type type);

  static String lacksConstructor(Class<?> type) {
    return type.getName()
        + " has no constructor that Jackson can use. Make it a record, or give it a constructor without parameters or with @JsonCreator. An inner class must be static.";
  }

  static String isAbstract(Class<?> type) {
    return type.getName()
        + " is abstract. Name its subclasses with @JsonTypeInfo and @JsonSubTypes.";
  }

  static String lacksModule(Class<?> type) {
    return type.getName() + " needs a module of Jackson that the mapper does not have.";
  }

  static boolean isInner(Class<?> type, Class<?> outer) {
    return !Modifier.isStatic(type.getModifiers()) && outer.equals(type.getEnclosingClass());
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
