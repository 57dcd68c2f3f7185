package dev.spool.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Reports each bean with a handler when Spring creates it. Until then, a lazy bean has only the
 * type of its declaration, which can be an interface without the handler.
 */
final class AppearingBeans implements BeanPostProcessor {
  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, Boolean> hasHandlers = new ConcurrentHashMap<>();
  private final Map<String, Object> waiting = new LinkedHashMap<>();
  private @Nullable BiConsumer<String, Object> listener;

  AppearingBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** The class behind any proxies. */
  static Class<?> classOf(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  /** This processor has no order, so it runs after those that create proxies. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // Inner beans and autowired objects pass too, but nobody can look them up by their names.
    if (!(bean instanceof FactoryBean<?>)
        && beans.containsBeanDefinition(name)
        && hasHandlers.computeIfAbsent(
            classOf(bean), owner -> !HandlerScanner.annotatedMethods(owner).isEmpty())) {
      report(name, bean);
    }
    return bean;
  }

  /** Reports the beans that have appeared so far, and then each new one. */
  void reportTo(BiConsumer<String, Object> listener) {
    Map<String, Object> earlier;
    synchronized (this) {
      this.listener = listener;
      earlier = new LinkedHashMap<>(waiting);
      waiting.clear();
    }
    earlier.forEach(listener);
  }

  private void report(String name, Object bean) {
    BiConsumer<String, Object> current;
    synchronized (this) {
      current = listener;
      if (current == null) {
        waiting.put(name, bean);
        return;
      }
    }
    // The listener runs outside the lock, because it can wait for Spring's own lock.
    current.accept(name, bean);
  }
}
