package dev.spool.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream or an iterator that is also a list of its items. Middleware may treat a result as the
 * handler's kind of sequence, or as the list that Spool will store.
 */
final class ListedSequence implements InvocationHandler {
  private final BufferedItems items;
  private final Function<Stream<?>, ?> convert;
  private @Nullable Object sequence;

  private ListedSequence(BufferedItems items, Function<Stream<?>, ?> convert) {
    this.items = items;
    this.convert = convert;
  }

  static <S> Object of(BufferedItems items, Class<S> kind, Function<Stream<?>, S> convert) {
    // A method that both interfaces declare goes to the first, so it does not use up the sequence.
    return Proxy.newProxyInstance(
        ListedSequence.class.getClassLoader(),
        new Class<?>[] {List.class, kind},
        new ListedSequence(items, convert));
  }

  /** Null for a value that {@link #of} has not made. */
  static @Nullable BufferedItems itemsOf(@Nullable Object value) {
    return value != null
            && Proxy.isProxyClass(value.getClass())
            && Proxy.getInvocationHandler(value) instanceof ListedSequence listed
        ? listed.items
        : null;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    try {
      if (!method.getDeclaringClass().isAssignableFrom(List.class)) {
        return method.invoke(sequence(), arguments);
      }
      // An endless stream has these methods too, so they must not read to the end.
      return switch (items.hasEnded() ? "" : method.getName()) {
        case "iterator" -> items.iterator();
        case "spliterator" -> Sequences.streamOf(items.iterator()).spliterator();
        case "toString" -> "A sequence that has not been read to its end";
        default -> method.invoke(items.toList(), arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Made at its first use, because the methods of the list may have read further items by then. */
  private Object sequence() {
    if (sequence == null) {
      sequence = convert.apply(items.toStream());
    }
    return sequence;
  }
}
