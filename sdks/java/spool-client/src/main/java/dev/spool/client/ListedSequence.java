package dev.spool.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream or an iterator that is also a list of its items. Middleware written for 0.5.0 expects
 * the handler's kind of sequence, and middleware written for 0.6.0 expects a list.
 */
record ListedSequence(List<?> items, Object sequence) implements InvocationHandler {
  static <S> Object of(List<?> items, Class<S> kind, S sequence) {
    // A method that both interfaces declare goes to the first, so it does not use up the sequence.
    return Proxy.newProxyInstance(
        ListedSequence.class.getClassLoader(),
        new Class<?>[] {List.class, kind},
        new ListedSequence(items, sequence));
  }

  /** Null for a value that {@link #of} has not made. */
  static @Nullable List<?> itemsOf(@Nullable Object value) {
    return value != null
            && Proxy.isProxyClass(value.getClass())
            && Proxy.getInvocationHandler(value) instanceof ListedSequence listed
        ? listed.items()
        : null;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      return method.invoke(
          method.getDeclaringClass().isInstance(items) ? items : sequence, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
