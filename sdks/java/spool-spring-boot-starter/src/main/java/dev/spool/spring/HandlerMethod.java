package dev.spool.spring;

import dev.spool.client.Handler;
import dev.spool.client.Task;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls an annotated method through its bean's proxy, so that {@code @Transactional} applies. */
final class HandlerMethod implements Handler<Object> {
  private final Supplier<Object> bean;
  private final Method invocable;
  private final List<Class<?>> parameters;
  private final Type payloadType;

  /** Checks the method on {@code instance}, and calls it on what {@code bean} gives for a task. */
  HandlerMethod(Class<?> owner, Method method, Object instance, Supplier<Object> bean) {
    this.bean = bean;
    Assert.state(!Modifier.isStatic(method.getModifiers()), "It must not be static.");
    Assert.state(
        !(AopUtils.isCglibProxy(instance) && Modifier.isFinal(method.getModifiers())),
        "It must not be final, because the bean has a proxy.");
    Assert.state(
        !isAsynchronous(owner, method),
        "It must not be asynchronous, because the task is completed when it returns.");
    invocable =
        AopUtils.selectInvocableMethod(declarationOf(method, instance), instance.getClass());
    ReflectionUtils.makeAccessible(invocable);
    parameters = List.of(method.getParameterTypes());
    payloadType = payloadTypeOf(owner, method);
  }

  Type payloadType() {
    return payloadType;
  }

  @Override
  public @Nullable Object handle(Task<Object> task) throws Exception {
    Object[] arguments =
        parameters.stream()
            .map(parameter -> parameter == Task.class ? task : task.payload())
            .toArray();
    try {
      return invocable.invoke(bean.get(), arguments);
    } catch (InvocationTargetException e) {
      ReflectionUtils.rethrowException(e.getCause());
      throw e;
    }
  }

  /** The proxy of a generic interface has only the erased signature. */
  private static Method declarationOf(Method method, Object instance) {
    if (!AopUtils.isJdkDynamicProxy(instance)) {
      return method;
    }
    return Arrays.stream(instance.getClass().getInterfaces())
        .flatMap(face -> Arrays.stream(face.getMethods()))
        .filter(declared ->
            AopUtils.getMostSpecificMethod(declared, AopUtils.getTargetClass(instance))
                .equals(method))
        .findFirst()
        .orElse(method);
  }

  private static boolean isAsynchronous(Class<?> owner, Method method) {
    Class<?> result = method.getReturnType();
    return isFuture(result)
        || isPublisher(result)
        || KotlinDetector.isSuspendingFunction(method)
        || hasAsync(owner, method);
  }

  private static boolean isFuture(Class<?> type) {
    return Future.class.isAssignableFrom(type) || CompletionStage.class.isAssignableFrom(type);
  }

  /** A {@code Mono}, a {@code Flux}, or their like in another library. */
  static boolean isPublisher(Class<?> type) {
    return !isFuture(type)
        && (Flow.Publisher.class.isAssignableFrom(type)
            || ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null);
  }

  static boolean hasAsync(Class<?> owner, Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(owner, Async.class);
  }

  private static Type payloadTypeOf(Class<?> owner, Method method) {
    Assert.state(
        Arrays.stream(method.getParameterTypes()).filter(type -> type != Task.class).count() <= 1,
        "It can take only one payload and a Task.");
    var types = new LinkedHashSet<Type>();
    for (Parameter parameter : method.getParameters()) {
      Type type = parameter.getParameterizedType();
      if (parameter.getType() != Task.class) {
        types.add(
            type instanceof Class<?> plain ? ClassUtils.resolvePrimitiveIfNecessary(plain) : type);
      } else if (type instanceof ParameterizedType task
          && !task.getActualTypeArguments()[0].getTypeName().equals("?")) {
        types.add(task.getActualTypeArguments()[0]);
      }
    }
    Assert.state(types.size() <= 1, () -> "Its parameters disagree on the payload: " + types);
    Type type =
        GenericTypeResolver.resolveType(types.stream().findFirst().orElse(Object.class), owner);
    Assert.state(
        !hasVariable(type),
        () -> "The payload's type " + type + " is unknown at run time. Name it in a subclass.");
    return type;
  }

  private static boolean hasVariable(Type type) {
    return type instanceof TypeVariable
        || (type instanceof GenericArrayType array && hasVariable(array.getGenericComponentType()))
        || (type instanceof WildcardType wildcard && hasVariable(wildcard.getUpperBounds()[0]))
        || (type instanceof ParameterizedType generic
            && Arrays.stream(generic.getActualTypeArguments())
                .anyMatch(HandlerMethod::hasVariable));
  }
}
