package dev.spool.spring;

import dev.spool.client.InvalidPayloadException;
import jakarta.validation.Valid;
import jakarta.validation.Validation;
import jakarta.validation.ValidationException;
import jakarta.validation.Validator;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Checks payloads with Bean Validation, if the application has it. */
final class PayloadValidation {
  private static final boolean HAS_API =
      ClassUtils.isPresent(
          "jakarta.validation.Validator", PayloadValidation.class.getClassLoader());

  private final Supplier<Optional<Function<Object, Stream<String>>>> check;

  PayloadValidation(BeanFactory beans) {
    check = SingletonSupplier.of(() -> HAS_API ? Api.checkOf(beans) : Optional.empty());
  }

  <P> FoundHandler<P> ifAnnotated(Method method, FoundHandler<P> found) {
    if (!HAS_API || Arrays.stream(method.getParameters()).noneMatch(Api::isAnnotated)) {
      return found;
    }
    if (check.get().isEmpty()) {
      LogFactory.getLog(PayloadValidation.class)
          .warn("The @Valid of " + found + " has no effect. Add spring-boot-starter-validation.");
    }
    return always(found);
  }

  <P> FoundHandler<P> always(FoundHandler<P> found) {
    if (check.get().isEmpty()) {
      return found;
    }
    var violationsOf = check.get().get();
    return new FoundHandler<P>(
        found.name(),
        found.type(),
        found.payloadType(),
        task -> {
          List<String> violations =
              objectsIn(task.payload()).flatMap(violationsOf).distinct().sorted().toList();
          if (!violations.isEmpty()) {
            throw new InvalidPayloadException(
                found.payloadType(), new IllegalArgumentException(String.join(", ", violations)));
          }
          return found.handler().handle(task);
        });
  }

  /** A validator does not look into a container that it gets directly. */
  private static Stream<Object> objectsIn(@Nullable Object payload) {
    if (payload instanceof Collection<?> items) {
      return items.stream().flatMap(PayloadValidation::objectsIn);
    }
    if (payload instanceof Map<?, ?> map) {
      return objectsIn(map.values());
    }
    return payload instanceof Object[] items
        ? objectsIn(Arrays.asList(items))
        : Stream.ofNullable(payload);
  }

  /** A separate class, which is never loaded without the API. */
  private static final class Api {
    static boolean isAnnotated(Parameter parameter) {
      return parameter.isAnnotationPresent(Valid.class) || hasValid(parameter.getAnnotatedType());
    }

    private static boolean hasValid(AnnotatedType type) {
      return type.isAnnotationPresent(Valid.class)
          || (type instanceof AnnotatedParameterizedType generic
              && Arrays.stream(generic.getAnnotatedActualTypeArguments()).anyMatch(Api::hasValid));
    }

    static Optional<Function<Object, Stream<String>>> checkOf(BeanFactory beans) {
      return validatorOf(beans)
          .map(validator ->
              payload ->
                  validator.validate(payload).stream()
                      .map(
                          violation -> violation.getPropertyPath() + " " + violation.getMessage()));
    }

    /** A test slice has no such bean. Spring MVC has one that does not work without a provider. */
    private static Optional<Validator> validatorOf(BeanFactory beans) {
      try {
        var provider = Validation.byDefaultProvider().configure();
        return Optional.of(
            beans
                .getBeanProvider(Validator.class)
                .getIfUnique(() -> provider.buildValidatorFactory().getValidator()));
      } catch (ValidationException noProvider) {
        return Optional.empty();
      }
    }
  }
}
