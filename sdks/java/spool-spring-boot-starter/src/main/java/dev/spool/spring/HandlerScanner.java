package dev.spool.spring;

import dev.spool.client.TaskDefinition;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds handlers by the types of beans, so that lazy beans count too. */
final class HandlerScanner {
  private static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionDefinition",
          HandlerScanner.class.getClassLoader());

  private final Map<String, List<FoundHandler<?>>> queues = new TreeMap<>();
  private final ConfigurableApplicationContext context;
  private final PayloadValidation validation;

  private HandlerScanner(ConfigurableApplicationContext context) {
    this.context = context;
    validation = new PayloadValidation(context);
  }

  /** Returns the handlers by queue. */
  static Map<String, List<FoundHandler<?>>> scan(ConfigurableApplicationContext context) {
    var scanner = new HandlerScanner(context);
    for (String bean : context.getBeanNamesForType(Object.class)) {
      Class<?> owner = classOf(context.getBeanFactory(), bean);
      annotatedMethods(owner)
          .forEach((method, annotation) -> scanner.addMethod(bean, owner, method, annotation));
    }
    for (String bean : context.getBeanNamesForType(TaskHandler.class)) {
      scanner.addBean(bean, (TaskHandler<?>) context.getBean(bean));
    }
    return scanner.queues;
  }

  private void addMethod(String bean, Class<?> owner, Method method, SpoolHandler annotation) {
    String name = "%s.%s (bean '%s')".formatted(owner.getName(), method.getName(), bean);
    try {
      String type = annotation.type().isEmpty() ? null : resolve(annotation.type());
      Supplier<Object> lookup = () -> context.getBean(bean);
      var handler =
          new HandlerMethod(
              owner, method, context.isSingleton(bean) ? SingletonSupplier.of(lookup) : lookup);
      add(
          resolve(annotation.queue()),
          validation.ifAnnotated(
              method, new FoundHandler<>(name, type, handler.payloadType(), handler)));
      if (HAS_TRANSACTIONS) {
        RollbackCheck.warn(context, name, owner, method);
      }
    } catch (IllegalArgumentException | IllegalStateException | BeanExpressionException e) {
      throw new IllegalStateException(
          "Invalid @SpoolHandler on " + name + ": " + e.getMessage(), e);
    }
  }

  private <P> void addBean(String name, TaskHandler<P> bean) {
    TaskDefinition<P> definition = bean.definition;
    add(
        definition.queue(),
        validation.always(
            new FoundHandler<>(
                "TaskHandler '" + name + "'",
                definition.type(),
                definition.payloadType(),
                bean.handler)));
  }

  private void add(String queue, FoundHandler<?> handler) {
    List<FoundHandler<?>> handlers = queues.computeIfAbsent(queue, key -> new ArrayList<>());
    for (FoundHandler<?> other : handlers) {
      Assert.state(
          !Objects.equals(other.type(), handler.type()),
          () -> other + " has the same queue and type as " + handler + ".");
    }
    handlers.add(handler);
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

  private static Map<Method, SpoolHandler> annotatedMethods(Class<?> owner) {
    if (!AnnotationUtils.isCandidateClass(owner, SpoolHandler.class)
        || owner.getName().startsWith("org.springframework.")) {
      return Map.of();
    }
    MethodIntrospector.MetadataLookup<SpoolHandler> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, SpoolHandler.class);
    try {
      return MethodIntrospector.selectMethods(owner, lookup);
    } catch (IllegalStateException | NoClassDefFoundError e) {
      // The methods of a library's bean can name classes of an absent, optional dependency.
      LogFactory.getLog(HandlerScanner.class).debug("Cannot look for handlers in " + owner, e);
      return Map.of();
    }
  }
}
