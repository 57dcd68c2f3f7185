package dev.spool.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeferredWorkTest {
  record Feed(String topic) implements Flow.Publisher<String> {
    @Override
    public void subscribe(Flow.Subscriber<? super String> subscriber) {}
  }

  record Cursor(int page) implements Iterator<String> {
    @Override
    public boolean hasNext() {
      return false;
    }

    @Override
    public String next() {
      return "";
    }
  }

  /** Behaves like a lazy collection of JPA after its transaction. */
  static class Detached extends AbstractList<String> {
    @Override
    public String get(int index) {
      throw new IllegalStateException("No session");
    }

    @Override
    public int size() {
      throw new IllegalStateException("No session");
    }
  }

  private final List<String> calls = new ArrayList<>();

  private static FakeSpool.Run run(Handler<Integer> handler, Middleware middleware) {
    var spool = new FakeSpool();
    spool.worker("q").handle("t", Integer.class, handler).middleware(middleware).start();
    return spool.run("q", NewTask.of("t", 1));
  }

  private static FakeSpool.Run run(boolean inMiddleware, Object result) {
    return run(
        task -> inMiddleware ? null : result, (task, next) -> inMiddleware ? result : next.call());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void completesWithoutRunningWhatMayBeUnfinishedWork(boolean inMiddleware) {
    Flow.Publisher<String> publisher = subscriber -> calls.add("subscribed");
    Callable<Boolean> function = () -> calls.add("called");
    for (Object result :
        List.of(
            publisher,
            function,
            completedFuture(publisher),
            Optional.of(publisher),
            Stream.of(publisher),
            Map.of("sent", List.of(publisher)))) {
      assertThat(run(inMiddleware, result).error()).isEmpty();
    }
    assertThat(calls).isEmpty();
  }

  @Test
  void warnsAtTheStartOfAHandlerThatDeclaresAPublisher() {
    class Sender implements Handler<Integer> {
      @Override
      public Flow.Publisher<String> handle(Task<Integer> task) {
        return subscriber -> calls.add("subscribed");
      }
    }
    var spool = new FakeSpool();
    try (var logged = new Logged()) {
      spool
          .worker("q")
          .handle("t", Integer.class, new Sender())
          .handleOthers(Integer.class, task -> "sent")
          .start();
      Log.flush();
      assertThat(logged.lines)
          .singleElement()
          .asString()
          .contains("WARNING", "Sender of queue q returns a java.util.concurrent.Flow$Publisher");
    }
    assertThat(spool.run("q", NewTask.of("t", 1)).error()).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  void warnsOnceForEachType() {
    Runnable undo = () -> {};
    var spool = new FakeSpool(new Jackson2Codec());
    spool.worker("lazy").handleOthers(Integer.class, task -> undo).start();
    try (var logged = new Logged()) {
      Stream.of("a", "b", "a", "b").forEach(type -> spool.run("lazy", NewTask.of(type, 1)));
      Log.flush();
      assertThat(logged.lines)
          .satisfiesExactly(
              line -> assertThat(line).startsWith("WARNING The handler of type a in queue lazy"),
              line -> assertThat(line).startsWith("WARNING The handler of type b in queue lazy"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storesADataObjectThatIsAlsoAPublisherOrAnIterator(boolean inMiddleware) {
    assertThat(run(inMiddleware, new Feed("news")).result(Feed.class)).isEqualTo(new Feed("news"));
    assertThat(run(inMiddleware, new Cursor(2)).result(Cursor.class)).isEqualTo(new Cursor(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failsIfTheWorkOfAStreamThrows(boolean inMiddleware) {
    Object sending =
        Stream.of("mail")
            .map(mail -> {
              throw new IllegalStateException("The connection was closed");
            });
    for (Object result : List.of(sending, Stream.of("x").map(Integer::valueOf))) {
      assertThat(run(inMiddleware, result).error()).isPresent();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void completesIfTheResultCannotBeRead(boolean inMiddleware) throws IOException {
    var reader = new BufferedReader(new StringReader("line"));
    reader.close();
    var stream = Stream.of("line");
    stream.close();
    var scanner = new Scanner("word");
    scanner.close();
    for (Object result :
        List.of(
            stream,
            scanner,
            reader.lines().map(String::trim),
            Collections.unmodifiableList(new Detached()),
            Map.of("sent", true, "audit", failedFuture(new IllegalStateException("Down"))))) {
      assertThat(run(inMiddleware, result).error()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void finishesFuturesAndStreams(boolean inMiddleware) {
    Object finished = completedFuture(1);
    assertThat(run(inMiddleware, completedFuture(finished)).result(Integer.class)).isEqualTo(1);
    assertThat(run(inMiddleware, IntStream.range(0, 2)).result(int[].class)).containsExactly(0, 1);
    assertThat(run(inMiddleware, List.of(3).iterator()).result(int[].class)).containsExactly(3);
    Object failed = failedFuture(new IllegalStateException("Declined"));
    Object refusing =
        Stream.generate(() -> {
          throw new NonRetryableException("Declined");
        });
    for (Object result :
        List.of(completedFuture(failed), List.of(finished, failed), Stream.of(failed), refusing)) {
      assertThat(run(inMiddleware, result).error()).isPresent();
    }
  }

  @Test
  void letsMiddlewareFinishTheWork() {
    Callable<Integer> function = () -> 7;
    Middleware calling = (task, next) -> ((Callable<?>) next.call()).call();
    assertThat(run(task -> function, calling).result(Integer.class)).isEqualTo(7);

    Middleware limiting = (task, next) -> ((Stream<?>) next.call()).limit(2).toList();
    assertThat(run(task -> Stream.iterate(1, n -> n + 1), limiting).result(int[].class))
        .containsExactly(1, 2);
    assertThat(run(task -> Stream.of(1, 2, 3), limiting).result(int[].class)).containsExactly(1, 2);
    assertThat(run(task -> Stream.of("x").map(Integer::valueOf), limiting).error())
        .containsInstanceOf(NumberFormatException.class);
  }

  @Test
  void readsAStreamBeforeTheMiddlewareEnds() {
    Middleware transaction =
        (task, next) -> {
          try {
            return next.call();
          } finally {
            calls.add("commit");
          }
        };
    run(task -> Stream.of("send").map(calls::add).onClose(() -> calls.add("close")), transaction);
    assertThat(calls).containsExactly("send", "close", "commit");
  }

  @Test
  void letsMiddlewareRollBackWhenAStreamOrAFutureFails() {
    Middleware transaction =
        (task, next) -> {
          try {
            return next.call();
          } catch (Exception e) {
            calls.add("rollback");
            throw e;
          }
        };
    Object failed = failedFuture(new IllegalStateException("Declined"));
    Iterable<Integer> iterable = () -> Stream.of("x").map(Integer::valueOf).iterator();
    for (Object result :
        List.of(
            Stream.of("1", "x").map(Integer::valueOf),
            Stream.of("x").mapToInt(Integer::parseInt),
            iterable,
            List.of(completedFuture(1), failed),
            Stream.of(failed))) {
      calls.clear();
      assertThat(run(task -> result, transaction).error()).isPresent();
      assertThat(calls).containsExactly("rollback");
    }
  }

  @Test
  void letsMiddlewareReadASequenceAsAList() {
    Middleware audit =
        (task, next) -> {
          var items = (List<?>) next.call();
          calls.add(items.size() + " " + new Jackson2Codec().encode(items));
          return items;
        };
    Iterable<Integer> iterable = () -> List.of(1, 2).iterator();
    for (Object result : List.of(Stream.of(1, 2), iterable.iterator(), iterable)) {
      assertThat(run(task -> result, audit).result(int[].class)).containsExactly(1, 2);
    }
    assertThat(calls).containsExactly("2 [1,2]", "2 [1,2]", "2 [1,2]");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 100_000, 100_001, 150_000})
  void letsMiddlewareReadEveryKindOfStreamAsAList(int size) {
    Middleware counting =
        (task, next) -> {
          var items = (List<?>) next.call();
          int inOrder = 0;
          for (Object item : items) {
            inOrder += ((Number) item).intValue() == inOrder ? 1 : 0;
          }
          return List.of(inOrder, items.size());
        };
    for (Object result :
        List.of(
            IntStream.range(0, size).boxed().onClose(() -> calls.add("close")),
            IntStream.range(0, size),
            LongStream.range(0, size),
            DoubleStream.iterate(0, n -> n + 1).limit(size),
            IntStream.range(0, size).iterator())) {
      assertThat(run(task -> result, counting).result(int[].class)).containsExactly(size, size);
    }
    assertThat(calls).containsExactly("close");
  }

  @Test
  void letsMiddlewareLogAndCutAnEndlessStream() {
    Middleware cutting =
        (task, next) -> {
          Object result = next.call();
          calls.add("Got " + result);
          try (var items = (Stream<?>) result) {
            return Stream.concat(Stream.of(0), items).skip(100_000).limit(2).toList();
          }
        };
    var endless = Stream.iterate(1, n -> n + 1).onClose(() -> calls.add("close"));
    assertThat(run(task -> endless, cutting).result(int[].class)).containsExactly(100_000, 100_001);
    assertThat(calls).hasSize(2).endsWith("close");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 120_000})
  void streamsEveryItemAfterSomeWereReadFromTheList(int readFirst) {
    Middleware comparing =
        (task, next) -> {
          Object result = next.call();
          Iterator<?> items = ((List<?>) result).iterator();
          IntStream.range(0, readFirst).forEach(n -> items.next());
          return ((Stream<?>) result).toList().equals(IntStream.range(0, 150_000).boxed().toList());
        };
    assertThat(run(task -> IntStream.range(0, 150_000), comparing).result(Boolean.class)).isTrue();
  }

  @Test
  void failsALongStreamWhoseErrorMiddlewareHasCaught() {
    Middleware audit =
        (task, next) -> {
          var items = (List<?>) next.call();
          try {
            calls.add("size " + items.size());
          } catch (ArithmeticException e) {
            calls.add("no size");
          }
          return items;
        };
    var failing = IntStream.range(-120_000, 9).map(n -> 1 / n).onClose(() -> calls.add("close"));
    assertThat(run(task -> failing, audit).error()).containsInstanceOf(ArithmeticException.class);
    assertThat(calls).containsExactly("close", "no size");
  }

  @Test
  void doesNotCompleteAStreamThatACancellationEnds() {
    var run =
        new FakeSpool()
            .prepare(NewTask.of(1))
            .cancel()
            .run(
                Integer.class,
                task -> {
                  Thread.interrupted();
                  return Stream.of(1).peek(item -> task.throwIfCancelled());
                });
    assertThat(run.error()).isPresent();
  }
}
