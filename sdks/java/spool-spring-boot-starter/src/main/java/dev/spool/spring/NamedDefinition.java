package dev.spool.spring;

import dev.spool.client.TaskDefinition;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reads the definition that a {@link SpoolHandler} names. */
final class NamedDefinition {
  private NamedDefinition() {}

  static TaskDefinition<?> of(SpoolHandler annotation, Class<?> owner, Type payloadType) {
    Assert.state(
        annotation.queue().isEmpty() && annotation.type().isEmpty(),
        "It must not have a queue or a type beside its definition.");
    Class<?> holder = annotation.definedIn() == void.class ? owner : annotation.definedIn();
    TaskDefinition<?> definition = read(holder, annotation.definition());
    Assert.state(
        ClassUtils.isAssignable(
            ResolvableType.forType(payloadType).toClass(), definition.payloadType()),
        () ->
            "It takes a %s, but the payload of %s is a %s."
                .formatted(
                    payloadType.getTypeName(),
                    annotation.definition(),
                    definition.payloadType().getName()));
    return definition;
  }

  private static TaskDefinition<?> read(Class<?> holder, String name) {
    Field field = ReflectionUtils.findField(holder, name);
    if (field != null && Modifier.isStatic(field.getModifiers())) {
      ReflectionUtils.makeAccessible(field);
      if (ReflectionUtils.getField(field, null) instanceof TaskDefinition<?> definition) {
        return definition;
      }
    }
    throw new IllegalStateException(
        "%s has no static TaskDefinition '%s'. Check definition and definedIn."
            .formatted(holder.getName(), name));
  }
}
