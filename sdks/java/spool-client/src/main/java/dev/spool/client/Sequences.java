package dev.spool.client;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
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

  /** Returns a list in the place of a sequence, and any other result as it is. */
  static @Nullable Object read(@Nullable Object result) {
    BufferedItems listed = ListedSequence.itemsOf(result);
    if (listed != null) {
      return listed.toList();
    }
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
    if (failure != null && !hasClosedSource(failure)) {
      throw failure;
    }
    return failure == null
        ? ListedSequence.of(new BufferedItems(head), kind, convert)
        : convert.apply(Stream.concat(head.stream(), failing(failure)));
  }

  private static Stream<?> failing(Exception failure) {
    return Stream.generate(
        () -> {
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
