package dev.spool.client;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads a result that is a stream or an iterator, because its items can be computed lazily. */
final class Sequences {
  /** A limit, because middleware may want only the first items of an endless stream. */
  private static final int MAX_READ_AHEAD = 100_000;

  private Sequences() {}

  /**
   * Computes the items now, while the tenant or the transaction of the middleware is in place. The
   * middleware gets a sequence of the same kind, with the same items and the same exception.
   */
  static @Nullable Object readAhead(@Nullable Object result) {
    if (result instanceof Stream<?> stream) {
      return buffered(stream);
    }
    if (result instanceof IntStream stream) {
      return buffered(stream).mapToInt(Integer.class::cast);
    }
    if (result instanceof LongStream stream) {
      return buffered(stream).mapToLong(Long.class::cast);
    }
    if (result instanceof DoubleStream stream) {
      return buffered(stream).mapToDouble(Double.class::cast);
    }
    return result instanceof Iterator<?> items && isPlain(items)
        ? buffered(streamOf(items)).iterator()
        : result;
  }

  /** Returns a list in the place of a sequence, and any other result as it is. */
  static @Nullable Object read(@Nullable Object result) {
    if (result instanceof BaseStream<?, ?> stream) {
      try (stream) {
        return streamOf(stream.iterator()).toList();
      }
    }
    if (result instanceof Iterator<?> items && isPlain(items)) {
      return streamOf(items).toList();
    }
    return result instanceof Iterable<?> items && result.getClass().isSynthetic()
        ? streamOf(items.iterator()).toList()
        : result;
  }

  /**
   * Whether a sequence has failed because its file, cursor or session was closed when the handler
   * returned. Any other exception comes from work that the sequence does, and needs a retry.
   */
  static boolean hasClosedSource(Exception failure) {
    List<Throwable> chain = ErrorText.chainOf(failure);
    if (chain.stream()
        .anyMatch(e -> e.getClass().getName().endsWith("LazyInitializationException"))) {
      return true;
    }
    return chain.stream().noneMatch(Sequences::isFromStage)
        && chain.stream().anyMatch(e -> e.toString().toLowerCase(Locale.ROOT).contains("closed"));
  }

  /** A stream calls the function of a stage, such as {@code map}, from a method {@code accept}. */
  private static boolean isFromStage(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .takeWhile(frame -> !frame.getClassName().equals(Sequences.class.getName()))
        .anyMatch(
            frame ->
                frame.getClassName().startsWith("java.util.stream.")
                    && frame.getMethodName().equals("accept"));
  }

  /** An iterator of an application's named class can be a data object, so the codec decides. */
  private static boolean isPlain(Iterator<?> items) {
    return items.getClass().isAnonymousClass() || items.getClass().getName().startsWith("java.");
  }

  private static Stream<?> buffered(BaseStream<?, ?> source) {
    var head = new ArrayList<@Nullable Object>();
    Stream<?> rest = Stream.empty();
    try {
      Iterator<?> items = source.iterator();
      while (items.hasNext()) {
        if (head.size() == MAX_READ_AHEAD) {
          return Stream.concat(head.stream(), streamOf(items)).onClose(source::close);
        }
        head.add(items.next());
      }
    } catch (Exception e) {
      rest = failing(e);
    }
    try {
      source.close();
    } catch (Exception e) {
      rest = Stream.concat(rest, failing(e));
    }
    return Stream.concat(head.stream(), rest);
  }

  /** Kotlin and Lombok let a checked exception out of a stream. */
  private static Stream<?> failing(Exception failure) {
    return Stream.generate(
        () -> {
          throw failure instanceof RuntimeException unchecked
              ? unchecked
              : new UndeclaredThrowableException(failure);
        });
  }

  private static Stream<?> streamOf(Iterator<?> items) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED), false);
  }
}
