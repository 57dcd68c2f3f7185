package dev.spool.client;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes that a mapper cannot read, by walking its deserializers. Jackson 2 and 3 share
 * no class, so a subclass for each describes the deserializers.
 *
 * @param <T> Jackson's class for a type
 * @param <D> Jackson's class for a deserializer
 */
abstract class JacksonMistakes<T, D> {
  /** Jackson reports this as a mismatch of the input, whether the input or the class is wrong. */
  private static final String NO_CREATOR_FOR_OBJECTS = "no delegate- or property-based Creator";

  /** How Jackson can create a bean. A scalar is a string, a number or a boolean. */
  enum Creator {
    PROPERTIES,
    DELEGATE,
    SCALAR,
    NONE
  }

  record Property<D>(
      Class<?> type, @Nullable D reader, boolean isPolymorphic, boolean isOnlyAGetter) {}

  private final Set<T> seen = new HashSet<>();
  private final Set<String> found = new LinkedHashSet<>();
  private final Set<String> abstractTypes = new HashSet<>();

  abstract boolean hasProblemHandlers();

  abstract T typeOf(Type type);

  /** Passes the deserializer of the type to {@link #visit}, or reports why there is none. */
  abstract void visitType(T type);

  /** Calls the method of this class for that kind of deserializer. */
  abstract void visit(@Nullable D reader);

  /** A class such as an id may be written as a string, and rightly refuse an object. */
  abstract boolean isWrittenAsObject(T type);

  final List<String> in(Type type) {
    // Such a handler can create what Jackson cannot.
    if (!hasProblemHandlers()) {
      visitType(typeOf(type));
    }
    return List.copyOf(found);
  }

  /** Those of the mistakes that name an abstract type without type information. */
  final List<String> abstractTypesIn(Type type) {
    return in(type).stream().filter(abstractTypes::contains).toList();
  }

  /** Whether a mismatch of the input is the fault of the class. */
  final boolean explainsMismatch(@Nullable Class<?> target, @Nullable String message) {
    return target != null
        && String.valueOf(message).contains(NO_CREATOR_FOR_OBJECTS)
        && isWrittenAsObject(typeOf(target));
  }

  final void report(String mistake) {
    found.add(mistake);
  }

  /** For a type whose module is missing, Jackson itself supplies a deserializer that only fails. */
  final void visitUntyped(Class<?> reader, @Nullable Class<?> type) {
    if (type != null
        && type.getName().matches("(java|org\\.joda)\\.time\\..*|java\\.util\\.Optional.*")
        && reader.getName().matches("(com\\.fasterxml|tools)\\.jackson\\.databind\\..*")) {
      report(type.getName() + " needs a module of Jackson that the mapper does not have.");
    }
  }

  final void visitAbstract(Class<?> type, boolean isReadById) {
    if (!isReadById) {
      String mistake =
          type.getName()
              + " is abstract. Name its subclasses with @JsonTypeInfo and @JsonSubTypes.";
      abstractTypes.add(mistake);
      report(mistake);
    }
  }

  /** Skips polymorphic content, because only a payload says which subclass it needs. */
  final void visitContainer(Class<?> type, @Nullable D content, boolean isPolymorphic) {
    // The type of an entry's value does not show whether it is polymorphic.
    if (!isPolymorphic && type != Map.Entry.class) {
      visit(content);
    }
  }

  final void visitBean(T type, Class<?> bean, Creator creator, List<Property<D>> properties) {
    if (!seen.add(type)) {
      return;
    }
    if (creator == Creator.PROPERTIES) {
      for (Property<D> property : properties) {
        // Jackson may fill a list through its getter, but such a list is usually computed.
        if (!property.isOnlyAGetter()
            && !property.isPolymorphic()
            && !isInner(property.type(), bean)) {
          visit(property.reader());
        }
      }
    } else if (creator == Creator.NONE || (creator == Creator.SCALAR && isWrittenAsObject(type))) {
      report(
          bean.getName()
              + " has no constructor that Jackson can use. Make it a record, or give it a constructor without parameters or with @JsonCreator. An inner class must be static.");
    }
  }

  /** Jackson creates an inner class with the instance of the class around it. */
  private static boolean isInner(Class<?> type, Class<?> outer) {
    return !Modifier.isStatic(type.getModifiers()) && outer.equals(type.getEnclosingClass());
  }
}
