package dev.spool.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says when JSON may lack a primitive parameter of a constructor. Jackson 2 and 3 share their
 * annotations, and so this rule.
 */
final class PrimitiveRule {
  static final String MISSING =
      "The JSON has no value for the %s \"%s\". If the value is optional, give it a boxed type such as Long.";

  private PrimitiveRule() {}

  /** Jackson can describe {@code long} as {@code Long}, and the other way round. */
  static boolean isPrimitiveOrBox(Class<?> type) {
    return MethodType.methodType(type).unwrap().returnType().isPrimitive();
  }

  /** Whether the mapper leaves a zero out when it writes, so that a missing value was a zero. */
  static boolean omitsZero(
      @Nullable JsonInclude ofProperty, @Nullable JsonInclude ofClass, JsonInclude.Value ofMapper) {
    Include inclusion =
        Stream.of(ofProperty, ofClass)
            .filter(Objects::nonNull)
            .map(JsonInclude::value)
            .filter(value -> value != Include.USE_DEFAULTS)
            .findFirst()
            .orElse(ofMapper.getValueInclusion());
    return inclusion == Include.NON_DEFAULT || inclusion == Include.CUSTOM;
  }

  /**
   * Whether the class has a non-final field for the parameter. Jackson may then set the value after
   * the constructor, and by another name: Lombok's setter for {@code isUrgent} is {@code
   * setUrgent}.
   */
  static boolean hasMutableField(Class<?> owner, String name) {
    for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name) && !Modifier.isStatic(field.getModifiers())) {
          return !Modifier.isFinal(field.getModifiers());
        }
      }
    }
    return false;
  }

  static Object zeroOf(Class<?> primitive) {
    return Array.get(Array.newInstance(primitive, 1), 0);
  }
}
