package dev.spool.client;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads a result that is a stream or an iterator, because its items can be computed lazily. */
final class Sequences {
  /** A limit, because middleware may want only the first items of an endless stream. */
  private static final int MAX_READ_AHEAD = 100_000;

  private Sequences() {}

  /**
   * Computes the items now, while the tenant or the transaction of the middleware is in place, and
   * throws if that work fails. The middleware gets a stream or an iterator of the same items.
   */
  static @Nullable Object readAhead(@Nullable Object result) throws Exception {
    // A primitive stream is boxed. It could not also be a list, because their toArray() conflict.
    if (result instanceof BaseStream<?, ?> stream) {
      return buffered(stream, Stream.class, items -> items);
    }
    if (result instanceof Iterator<?> items && isPlain(items)) {
      return buffered(streamOf(items), Iterator.class, Stream::iterator);
    }
    if (result instanceof Iterable<?> items && result.getClass().isSynthetic()) {
      var source = StreamSupport.stream(items::spliterator, 0, false);
      return buffered(source, Iterator.class, Stream::iterator);
    }
    return result;
  }

  /**
   * Returns a list in the place of a sequence, and any other result as it is. That list is {@code
   * read}, from which the caller can learn how far a sequence has got if it throws.
   */
  static @Nullable Object read(@Nullable Object result, List<@Nullable Object> read) {
    BufferedItems listed = ListedSequence.itemsOf(result);
    if (listed != null) {
      listed.iterator().forEachRemaining(read::add);
    } else if (result instanceof BaseStream<?, ?> stream) {
      try (stream) {
        stream.iterator().forEachRemaining(read::add);
      }
    } else if (result instanceof Iterator<?> items && isPlain(items)) {
      items.forEachRemaining(read::add);
    } else if (result instanceof Iterable<?> items && result.getClass().isSynthetic()) {
      items.iterator().forEachRemaining(read::add);
    } else {
      return result;
    }
    return read;
  }

  /** An iterator of an application's named class can be a data object, so the codec decides. */
  private static boolean isPlain(Iterator<?> items) {
    return items.getClass().isAnonymousClass() || items.getClass().getName().startsWith("java.");
  }

  private static <S> Object buffered(
      BaseStream<?, ?> source, Class<S> kind, Function<Stream<?>, S> convert) throws Exception {
    var head = new ArrayList<@Nullable Object>();
    Exception failure = null;
    try {
      Iterator<?> items = source.iterator();
      while (items.hasNext()) {
        if (head.size() == MAX_READ_AHEAD) {
          return ListedSequence.of(new BufferedItems(head, items, source::close), kind, convert);
        }
        head.add(items.next());
      }
    } catch (Exception e) {
      failure = e;
    }
    try {
      source.close();
    } catch (Exception e) {
      failure = failure == null ? e : failure;
    }
    if (failure != null && !ClosedSources.explain(failure, head.isEmpty())) {
      throw failure;
    }
    return failure == null
        ? ListedSequence.of(new BufferedItems(head), kind, convert)
        : convert.apply(Stream.concat(head.stream(), failing(failure)));
  }

  private static Stream<?> failing(Exception failure) {
    return Stream.generate(() -> {
      throw unchecked(failure);
    });
  }

  /** Kotlin and Lombok let a checked exception out of a stream. */
  static RuntimeException unchecked(Exception failure) {
    return failure instanceof RuntimeException unchecked
        ? unchecked
        : new UndeclaredThrowableException(failure);
  }

  static Stream<?> streamOf(Iterator<?> items) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED), false);
  }
}
