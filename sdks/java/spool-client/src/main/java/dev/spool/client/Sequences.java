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

  /** The items that were read ahead. The rest is null if the sequence has ended with them. */
  private record Buffered(List<@Nullable Object> head, @Nullable Stream<?> rest) {
    Stream<?> stream() {
      return rest == null ? head.stream() : Stream.concat(head.stream(), rest);
    }

    <S> Object as(Class<S> kind, Function<Stream<?>, S> convert) {
      S sequence = convert.apply(stream());
      return rest == null ? ListedSequence.of(head, kind, sequence) : sequence;
    }
  }

  private Sequences() {}

  /**
   * Computes the items now, while the tenant or the transaction of the middleware is in place, and
   * throws if that work fails. The middleware gets a sequence of the same kind with the same items.
   */
  static @Nullable Object readAhead(@Nullable Object result) throws Exception {
    if (result instanceof Stream<?> stream) {
      return buffered(stream).as(Stream.class, items -> items);
    }
    if (result instanceof IntStream stream) {
      return buffered(stream).stream().mapToInt(Integer.class::cast);
    }
    if (result instanceof LongStream stream) {
      return buffered(stream).stream().mapToLong(Long.class::cast);
    }
    if (result instanceof DoubleStream stream) {
      return buffered(stream).stream().mapToDouble(Double.class::cast);
    }
    if (result instanceof Iterator<?> items && isPlain(items)) {
      return buffered(streamOf(items)).as(Iterator.class, Stream::iterator);
    }
    if (result instanceof Iterable<?> items && result.getClass().isSynthetic()) {
      var source = StreamSupport.stream(items::spliterator, 0, false);
      return buffered(source).as(Iterator.class, Stream::iterator);
    }
    return result;
  }

  /** Returns a list in the place of a sequence, and any other result as it is. */
  static @Nullable Object read(@Nullable Object result) {
    List<?> listed = ListedSequence.itemsOf(result);
    if (listed != null) {
      return listed;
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

  private static Buffered buffered(BaseStream<?, ?> source) throws Exception {
    var head = new ArrayList<@Nullable Object>();
    Exception failure = null;
    try {
      Iterator<?> items = source.iterator();
      while (items.hasNext()) {
        if (head.size() == MAX_READ_AHEAD) {
          return new Buffered(head, streamOf(items).onClose(source::close));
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
    return new Buffered(head, failure == null ? null : failing(failure));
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
