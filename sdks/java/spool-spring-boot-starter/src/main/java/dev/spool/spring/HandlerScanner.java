package dev.spool.spring;

import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.AsyncAnnotationBeanPostProcessor;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds handlers by the types of beans, so that lazy beans count too. */
final class HandlerScanner {
  private static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionDefinition",
          HandlerScanner.class.getClassLoader());

  private final FoundHandlers found = new FoundHandlers();
  private final Set<String> checked = ConcurrentHashMap.newKeySet();
  private final Map<String, Class<?>> ownersByBean = new ConcurrentHashMap<>();
  private final ConfigurableApplicationContext context;
  private final PayloadValidation validation;

  private HandlerScanner(ConfigurableApplicationContext context) {
    this.context = context;
    validation = new PayloadValidation(context);
  }

  static HandlerScanner scan(ConfigurableApplicationContext context) {
    var scanner = new HandlerScanner(context);
    var proxies = new ArrayList<String>();
    for (String bean : context.getBeanNamesForType(Object.class)) {
      Class<?> owner = classOf(context.getBeanFactory(), bean);
      scanner.ownersByBean.put(bean, owner);
      scanner.addMethods(bean, owner);
      if (Proxy.isProxyClass(owner)
          && context.getBeanFactory().containsSingleton(bean)
          && annotatedMethods(owner).isEmpty()) {
        proxies.add(bean);
      }
    }
    for (String bean : context.getBeanNamesForType(TaskHandler.class)) {
      scanner.addBean(bean, (TaskHandler<?>) context.getBean(bean));
    }
    proxies.forEach(scanner::addHidden);
    return scanner;
  }

  FoundHandlers found() {
    return found;
  }

  /**
   * Adds the handlers that the declared type of a new bean did not show, and returns their queues.
   */
  Set<String> addAppeared(String name, Object instance) {
    Class<?> owner = AppearingBeans.classOf(instance);
    if (ownersByBean.containsValue(owner)) {
      return Set.of();
    }
    boolean isScoped = ScopedProxyUtils.isScopedTarget(name);
    String bean = isScoped ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    Class<?> declared = ownersByBean.getOrDefault(bean, Object.class);
    Collection<SpoolHandler> known = annotatedMethods(declared).values();
    // An invalid handler fails the creation of its bean, so no other handler of that bean may stay.
    var added = new HandlerScanner(context);
    annotatedMethods(owner)
        .forEach((method, annotation) -> {
          if (!known.contains(annotation)) {
            added.addMethod(bean, owner, method, () -> isScoped ? context.getBean(bean) : instance);
          }
        });
    synchronized (this) {
      // Two threads can create a prototype at the same time.
      if (ownersByBean.get(bean) != owner) {
        found.addAll(added.found);
        ownersByBean.put(bean, owner);
      }
    }
    return added.found.queues();
  }

  /** Spring does not record the class behind a proxy of interfaces that an application creates. */
  private void addHidden(String bean) {
    try {
      Class<?> owner = AppearingBeans.classOf(context.getBean(bean));
      // The target of the proxy can be a bean too.
      if (!ownersByBean.containsValue(owner)) {
        ownersByBean.put(bean, owner);
        addMethods(bean, owner);
      }
    } catch (RuntimeException e) {
      LogFactory.getLog(HandlerScanner.class)
          .warn(
              "The proxy '%s' may hide a handler, which does not run. %s"
                  .formatted(bean, e.getMessage()));
    }
  }

  private void addMethods(String bean, Class<?> owner) {
    annotatedMethods(owner)
        .keySet()
        .forEach(method -> addMethod(bean, owner, method, () -> context.getBean(bean)));
  }

  private void addMethod(String bean, Class<?> owner, Method method, Supplier<Object> instance) {
    SpoolHandler annotation = Objects.requireNonNull(annotationOf(method));
    String name = nameOf(bean, owner, method);
    try {
      Supplier<Object> lookup = () -> context.getBean(bean);
      var handler =
          new HandlerMethod(
              owner,
              method,
              instance.get(),
              context.isSingleton(bean) ? SingletonSupplier.of(lookup) : lookup);
      if (annotation.definition().isEmpty() && annotation.definedIn() == void.class) {
        Assert.state(!annotation.queue().isEmpty(), "It needs a queue or a definition.");
        String type = annotation.type().isEmpty() ? null : resolve(annotation.type());
        found.add(
            resolve(annotation.queue()),
            validation.ifAnnotated(
                method, new FoundHandler<>(name, type, handler.payloadType(), handler)));
      } else {
        TaskDefinition<?> definition = NamedDefinition.of(annotation, owner, handler.payloadType());
        found.add(
            definition.queue(),
            validation.always(
                new FoundHandler<>(name, definition.type(), definition.payloadType(), handler)));
      }
      checkMethod(bean, owner, method);
      requireRollback(bean, owner, method);
    } catch (IllegalArgumentException | IllegalStateException | BeanExpressionException e) {
      throw new IllegalStateException(
          "Invalid @SpoolHandler on " + name + ": " + e.getMessage(), e);
    }
  }

  private <P> void addBean(String name, TaskHandler<P> bean) {
    TaskDefinition<P> definition = bean.definition;
    found.add(
        definition.queue(),
        validation.always(
            new FoundHandler<P>(
                "TaskHandler '" + name + "'",
                definition.type(),
                definition.payloadType(),
                // Hides the class from the worker, which would repeat the warning of checkResult.
                task -> bean.handler.handle(task))));
    try {
      checkCalls(name, bean);
    } catch (RollbackCheck.CommitsOnInterruptException e) {
      throw e;
    } catch (RuntimeException | LinkageError e) {
      // A check that cannot run must not keep an application from starting.
      LogFactory.getLog(HandlerScanner.class).debug("Cannot check the TaskHandler " + name, e);
    }
  }

  private void checkCalls(String name, TaskHandler<?> bean) {
    Class<?> handler = AopUtils.getTargetClass(bean.handler);
    List<HandlerCalls.Call> calls = HandlerCalls.of(handler);
    checkResult(handler, calls);
    if (AopUtils.isAopProxy(bean.handler)) {
      Method handle = ClassUtils.getMethod(handler, "handle", Task.class);
      checkMethod(name, handler, handle);
      requireRollback(name, handler, handle);
      return;
    }
    for (HandlerCalls.Call call : calls) {
      String[] beans = context.getBeanNamesForType(call.receiver());
      // A call within the handler's own class may bypass the proxy, and so the transaction.
      boolean isCertain =
          beans.length == 1 && !call.receiver().getName().equals(HandlerCalls.sourceOf(handler));
      for (String called : beans) {
        Class<?> owner = classOf(context.getBeanFactory(), called);
        if (owner != Object.class && !Modifier.isPrivate(call.method().getModifiers())) {
          Method method = AopUtils.getMostSpecificMethod(call.method(), owner);
          checkMethod(called, owner, method);
          if (isCertain) {
            requireRollback(called, owner, method);
          }
        }
      }
    }
  }

  /** Only warns, because a middleware can subscribe, and the work may be done already. */
  private void checkResult(Class<?> handler, List<HandlerCalls.Call> calls) {
    List<String> publishers =
        calls.stream()
            .filter(HandlerCalls.Call::isReturned)
            .map(HandlerCalls.Call::method)
            .filter(method -> HandlerMethod.isPublisher(method.getReturnType()))
            .map(method ->
                "the %s of %s.%s"
                    .formatted(
                        method.getReturnType().getSimpleName(),
                        method.getDeclaringClass().getSimpleName(),
                        method.getName()))
            .distinct()
            .toList();
    String source = HandlerCalls.sourceOf(handler);
    if (!publishers.isEmpty() && checked.add(source + publishers)) {
      LogFactory.getLog(HandlerScanner.class)
          .warn(
              "A TaskHandler in %s returns a publisher, which the worker does not run: %s. Its tasks complete without that work, unless a middleware runs it. Do the work before you return, as with block(), or return a CompletableFuture."
                  .formatted(source, String.join(", ", publishers)));
    }
  }

  /** Checks a bean's method that is a handler, or that a {@link TaskHandler} calls. */
  private void checkMethod(String bean, Class<?> owner, Method method) {
    if (!checked.add(bean + method)) {
      return;
    }
    String name = nameOf(bean, owner, method);
    if (method.getReturnType() == void.class
        && HandlerMethod.hasAsync(owner, method)
        && context.getBeanNamesForType(AsyncAnnotationBeanPostProcessor.class).length > 0) {
      // The method can be a side effect that nobody wants to wait for, such as an audit.
      LogFactory.getLog(HandlerScanner.class)
          .warn(
              "A TaskHandler calls the @Async method %s, so its task can complete before that method has run. If the method does the work of the task, remove @Async, or return the method's CompletableFuture."
                  .formatted(name));
    }
  }

  private void requireRollback(String bean, Class<?> owner, Method method) {
    if (HAS_TRANSACTIONS) {
      RollbackCheck.require(context, nameOf(bean, owner, method), owner, method);
    }
  }

  private static String nameOf(String bean, Class<?> owner, Method method) {
    return "%s.%s (bean '%s')".formatted(owner.getName(), method.getName(), bean);
  }

  private String resolve(String text) {
    String filled = context.getEnvironment().resolveRequiredPlaceholders(text);
    var expressions = context.getBeanFactory().getBeanExpressionResolver();
    Object value =
        expressions == null
            ? filled
            : expressions.evaluate(
                filled, new BeanExpressionContext(context.getBeanFactory(), null));
    Assert.state(value != null, () -> text + " is null.");
    return value.toString();
  }

  /** The class behind any proxies. A scoped bean counts once, under the name of its proxy. */
  private static Class<?> classOf(ConfigurableListableBeanFactory beans, String name) {
    if (ScopedProxyUtils.isScopedTarget(name)) {
      return Object.class;
    }
    String target = ScopedProxyUtils.getTargetBeanName(name);
    Class<?> type =
        AutoProxyUtils.determineTargetClass(beans, beans.containsBean(target) ? target : name);
    return type == null ? Object.class : ClassUtils.getUserClass(type);
  }

  private static @Nullable SpoolHandler annotationOf(Method method) {
    return AnnotatedElementUtils.findMergedAnnotation(method, SpoolHandler.class);
  }

  static Map<Method, SpoolHandler> annotatedMethods(Class<?> owner) {
    if (!AnnotationUtils.isCandidateClass(owner, SpoolHandler.class)
        || owner.getName().startsWith("org.springframework.")) {
      return Map.of();
    }
    MethodIntrospector.MetadataLookup<SpoolHandler> lookup = HandlerScanner::annotationOf;
    try {
      return MethodIntrospector.selectMethods(owner, lookup);
    } catch (IllegalStateException | NoClassDefFoundError e) {
      // The methods of a library's bean can name classes of an absent, optional dependency.
      LogFactory.getLog(HandlerScanner.class).debug("Cannot look for handlers in " + owner, e);
      return Map.of();
    }
  }
}
