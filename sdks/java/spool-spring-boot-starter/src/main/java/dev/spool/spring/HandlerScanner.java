package dev.spool.spring;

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

  private HandlerScanner() {}

  /** Returns the handlers by queue. */
  static Map<String, List<HandlerMethod>> scan(ConfigurableApplicationContext context) {
    var queues = new TreeMap<String, List<HandlerMethod>>();
    for (String bean : context.getBeanNamesForType(Object.class)) {
      Class<?> owner = classOf(context.getBeanFactory(), bean);
      annotatedMethods(owner)
          .forEach(
              (method, annotation) -> {
                String name =
                    "%s.%s (bean '%s')".formatted(owner.getName(), method.getName(), bean);
                try {
                  String queue =
                      context.getEnvironment().resolveRequiredPlaceholders(annotation.queue());
                  String type =
                      annotation.type().isEmpty()
                          ? null
                          : context.getEnvironment().resolveRequiredPlaceholders(annotation.type());
                  List<HandlerMethod> handlers =
                      queues.computeIfAbsent(queue, key -> new ArrayList<>());
                  for (HandlerMethod other : handlers) {
                    Assert.state(
                        !Objects.equals(other.type(), type),
                        () -> other + " has the same queue and type.");
                  }
                  Supplier<Object> lookup = () -> context.getBean(bean);
                  handlers.add(
                      new HandlerMethod(
                          name,
                          type,
                          owner,
                          method,
                          context.isSingleton(bean) ? SingletonSupplier.of(lookup) : lookup));
                  if (HAS_TRANSACTIONS) {
                    RollbackCheck.warn(context, name, owner, method);
                  }
                } catch (IllegalArgumentException | IllegalStateException e) {
                  throw new IllegalStateException(
                      "Invalid @SpoolHandler on " + name + ": " + e.getMessage(), e);
                }
              });
    }
    return queues;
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
