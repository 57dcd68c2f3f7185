package dev.spool.client;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of a stream that may be endless. The first items are in a buffer, and the rest is read
 * on demand.
 */
final class BufferedItems implements Iterable<@Nullable Object> {
  private final List<@Nullable Object> buffer;
  private final Iterator<?> rest;
  private final Runnable close;
  private boolean hasEnded;
  private @Nullable RuntimeException failure;

  /** For a stream that has been read to its end and closed. */
  BufferedItems(List<@Nullable Object> all) {
    this(all, Collections.emptyIterator(), () -> {});
    hasEnded = true;
  }

  BufferedItems(List<@Nullable Object> buffer, Iterator<?> rest, Runnable close) {
    this.buffer = buffer;
    this.rest = rest;
    this.close = close;
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** Reads the stream to its end. */
  List<@Nullable Object> toList() {
    while (!hasEnded) {
      readNext();
    }
    return buffer;
  }

  /** Does not buffer the rest, so that a long stream needs no further memory. */
  Stream<?> toStream() {
    return hasEnded
        ? buffer.stream()
        : Stream.concat(buffer.stream(), Sequences.streamOf(rest)).onClose(close);
  }

  /** Buffers the items that it reads, so that they can be read again. */
  @Override
  public Iterator<@Nullable Object> iterator() {
    return new Iterator<>() {
      private int index;

      @Override
      public boolean hasNext() {
        if (index == buffer.size() && !hasEnded) {
          readNext();
        }
        return index < buffer.size();
      }

      @Override
      public @Nullable Object next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return buffer.get(index++);
      }
    };
  }

  private void readNext() {
    // Failed work must fail the attempt even if a middleware has caught the exception.
    if (failure != null) {
      throw failure;
    }
    try {
      if (rest.hasNext()) {
        buffer.add(rest.next());
      } else {
        close.run();
        hasEnded = true;
      }
    } catch (Exception e) {
      failure = Sequences.unchecked(e);
      try {
        close.run();
      } catch (RuntimeException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }
}
