package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkerIT extends WithSpool {
  private TaskFailedException failureOf(NewTask task) {
    return assertThrows(TaskFailedException.class, () -> resultOf(task));
  }

  @Test
  void takesTheTasksOfAnAddedHandlerAtOnce() {
    try (var worker = spool.worker(queue).handle("a", Long.class, task -> "first").start()) {
      assertThat(resultOf(NewTask.of("a", 1))).isEqualTo("first");
      worker.addHandlersOf(
          spool
              .worker(queue)
              .handle("a", Long.class, task -> "second")
              .handle("b", Long.class, task -> "added"));
      // The dequeue that was open would wait for 15 seconds.
      assertThat(
              spool.enqueueAndWait(queue, NewTask.of("b", 1), String.class, Duration.ofSeconds(10)))
          .isEqualTo("added");
      assertThat(resultOf(NewTask.of("a", 1))).isEqualTo("first");
    }
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored")
  void keepsItsOnlySlotWhateverAHandlerDoes() {
    var threads = new AtomicInteger();
    try (var worker =
        spool
            .worker(queue)
            .concurrency(1)
            .threadFactory(work -> threads.getAndIncrement() == 0 ? null : new Thread(work))
            .handle(
                "error",
                Long.class,
                task -> {
                  throw new NoClassDefFoundError();
                })
            .handle(
                "wrapped",
                Long.class,
                task -> CompletableFuture.failedFuture(new NonRetryableException("never")))
            .handle("large", Long.class, task -> "x".repeat(Checks.RESULT_BYTES))
            .handleOthers(
                Long.class,
                task -> {
                  Thread.sleep(1);
                  Thread.currentThread().interrupt();
                  return "done";
                })
            .start()) {
      assertThat(failureOf(NewTask.of(1)).errorType())
          .contains("java.util.concurrent.RejectedExecutionException");
      assertThat(failureOf(NewTask.of("error", 1)).errorType())
          .contains("java.lang.NoClassDefFoundError");
      assertThat(failureOf(NewTask.of("wrapped", 1).withMaxAttempts(100)))
          .hasMessageEndingWith("DEAD: never");
      var invalid = failureOf(NewTask.of(Map.of("k".repeat(60_000), 1)).withMaxAttempts(100));
      assertThat(invalid.errorType()).contains("INVALID_PAYLOAD");
      assertThat(invalid).hasMessageContaining("java.lang.Long");
      assertThatThrownBy(() -> resultOf(NewTask.of("large", 1)))
          .hasMessageContaining("result is missing");
      assertThat(List.of(resultOf(NewTask.of(1)), resultOf(NewTask.of(1)))).containsOnly("done");
    }
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored")
  void completesAtAStopOnlyWhatIsFinished() throws Exception {
    var kinds = List.of("sleeps", "swallows", "polls", "reads", "future", "blind");
    var started = new CountDownLatch(kinds.size());
    var seenByMiddleware = ConcurrentHashMap.<String>newKeySet();
    Handler<String> handler =
        task -> {
          String kind = task.payload();
          if (kind.equals("future")) {
            var done = new CompletableFuture<String>();
            task.onCancel(() -> done.complete("12 of 100"));
            started.countDown();
            return done;
          }
          started.countDown();
          try {
            switch (kind) {
              case "polls" -> spinUntil(task::isCancelled);
              case "reads" -> spinUntil(Thread.currentThread()::isInterrupted);
              case "blind" -> {
                spinUntil(() -> seenByMiddleware.contains("polls"));
                long end = System.nanoTime() + 300_000_000;
                spinUntil(() -> System.nanoTime() > end);
              }
              default -> Thread.sleep(90_000);
            }
          } catch (InterruptedException e) {
            if (kind.equals("sleeps")) {
              Thread.currentThread().interrupt();
            }
          }
          return "12 of 100";
        };
    var ids = kinds.stream().map(kind -> spool.enqueue(queue, NewTask.of(kind)).id()).toList();
    var worker =
        spool
            .worker(queue)
            .middleware((task, next) -> {
              try {
                return next.call();
              } finally {
                if (task.isCancelled()) {
                  seenByMiddleware.add(String.valueOf(task.payload()));
                }
              }
            })
            .handleOthers(String.class, handler)
            .start();
    started.await();
    assertThat(worker.stop(Duration.ZERO)).isTrue();
    assertThat(seenByMiddleware).contains("blind");
    assertThat(ids)
        .map(id -> read(id).string("state") + " " + read(id).number("attempt", -1))
        .containsExactly(
            "ENQUEUED 0", "ENQUEUED 0", "ENQUEUED 0", "ENQUEUED 0", "ENQUEUED 0", "COMPLETED 1");
  }

  private static void spinUntil(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      Thread.onSpinWait();
    }
  }

  @Test
  void logsItsStopAfterSigterm() throws Exception {
    String id = spool.enqueue(queue, NewTask.of("order", Map.of("sleepMs", 90_000))).id();
    var command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Conformance.class.getName());
    command
        .environment()
        .putAll(
            Map.of("SPOOL_QUEUE", queue, "CONFORMANCE_SLOTS", "1", "CONFORMANCE_GRACE_MS", "100"));
    Process program = command.start();
    try {
      assertThat(program.inputReader(UTF_8).readLine()).startsWith("start " + id);
      // Process.destroy would close the streams.
      program.toHandle().destroy();
      assertThat(new String(program.getErrorStream().readAllBytes(), UTF_8))
          .containsSubsequence(
              queue + " has started",
              queue + " is stopping",
              "task " + id + " is interrupted",
              "Task " + id + " is unfinished",
              queue + " has stopped.");
    } finally {
      program.destroyForcibly();
    }
  }

  @Test
  void reportsAMissingQueueUntilItExists() throws Exception {
    try (var worker =
        spool.worker(queue + "-later").handleOthers(Long.class, Task::payload).start()) {
      until(() -> worker.problem().isPresent());
      assertThat(worker.problem().map(SpoolException::code)).contains("queue_not_found");
      spool.putQueue(worker.queue(), Map.of());
      until(() -> worker.problem().isEmpty());
      assertThat(worker.stop(LONG)).isTrue();
      assertThat(worker.state()).isEqualTo(SpoolWorker.State.STOPPED);
    }
  }

  @Test
  void reportsThatAllHandlersHangUntilOneReturns() throws Exception {
    String limited = newQueue(Map.of("maxAttempts", 1, "maxRunMs", 1_000));
    var mayEnd = List.of(new CompletableFuture<Void>(), new CompletableFuture<Void>());
    try (var worker =
        spool
            .worker(limited)
            .concurrency(2)
            .handleOthers(Integer.class, task -> mayEnd.get(task.payload()).join())
            .start()) {
      spool.enqueueBatch(limited, List.of(NewTask.of(0), NewTask.of(1)));
      until(() -> worker.problem().isPresent());
      assertThat(worker.problem().map(SpoolException::code)).contains("handlers_stuck");
      mayEnd.get(0).complete(null);
      until(() -> worker.problem().isEmpty());
      mayEnd.get(1).complete(null);
    }
  }

  @Test
  void stopsAHandlerAtMostThreeSecondsBeforeMaxRun() {
    long now = Time.now();
    var lease =
        new Lease(
            Json.parse("{\"id\":\"1\",\"leaseToken\":\"1\"}"),
            Json.parse("{\"leaseMs\":600000,\"maxLeaseMs\":600000,\"keepaliveTimeoutMs\":3600000}"),
            now);
    assertThat(lease.isEnding(now + 596_999)).isFalse();
    assertThat(lease.isEnding(now + 597_000)).isTrue();
  }

  private SpoolWorker startTellingItsId(String name, String type) {
    return spool
        .worker(name)
        .handle(
            type, Long.class, task -> read(task.id()).get("lease", Json.class).string("workerId"))
        .start();
  }

  private String idOfWorker(String name, String type) {
    return spool.enqueueAndWait(name, NewTask.of(type, 1), String.class, LONG);
  }

  @Test
  void sharesTheIdOfItsProcessExceptOnOneQueue() {
    String other = newQueue(Map.of());
    try (var first = startTellingItsId(queue, "a");
        var second = startTellingItsId(queue, "b");
        var third = startTellingItsId(other, "a")) {
      String id = idOfWorker(third.queue(), "a");
      assertThat(idOfWorker(first.queue(), "a")).isEqualTo(id);
      assertThat(idOfWorker(second.queue(), "b")).isEqualTo(id + "-2");
      first.stop(LONG);
      try (var next = startTellingItsId(queue, "c")) {
        assertThat(idOfWorker(next.queue(), "c")).isEqualTo(id);
      }
    }
  }

  @Test
  void startsNoTaskBesideAnOldHandlerInAnotherWorker() throws Exception {
    String other = newQueue(Map.of());
    var cancelled = new CountDownLatch(1);
    var mayEnd = new CompletableFuture<Void>();
    try (var first =
            spool
                .worker(queue)
                .handleOthers(
                    Long.class,
                    task -> {
                      task.onCancel(cancelled::countDown);
                      return mayEnd.join();
                    })
                .start();
        var second =
            spool.worker(other).handleOthers(Long.class, task -> mayEnd.isDone()).start()) {
      String old = spool.enqueue(queue, NewTask.of(1).withThreadId(queue)).id();
      String next = spool.enqueue(other, NewTask.of(2).withThreadId(queue)).id();
      until(() -> first.running() == 1);
      call(rest.post("tasks/" + old + "/take-back", new Json()));
      cancelled.await();
      assertThat(spool.enqueueAndWait(other, NewTask.of(3), Boolean.class, LONG)).isFalse();
      mayEnd.complete(null);
      assertThat(spool.waitFor(next, Boolean.class, LONG)).isTrue();
    }
  }

  @Test
  void runsDifferentThreadsWithTheSameIdAtOnce() {
    String other = newQueue(Map.of("threadScope", "queue"));
    var both = new CountDownLatch(2);
    Handler<Long> meet =
        task -> {
          both.countDown();
          return both.await(20, SECONDS);
        };
    try (var first = spool.worker(queue).handleOthers(Long.class, meet).start();
        var second = spool.worker(other).handleOthers(Long.class, meet).start()) {
      var ids =
          Stream.of(queue, other)
              .map(name -> spool.enqueue(name, NewTask.of(1).withThreadId(queue)).id())
              .toList();
      assertThat(ids).allMatch(id -> spool.waitFor(id, Boolean.class, LONG));
    }
  }

  @Test
  void continuesTheTraceOfTheProducer() throws Exception {
    var span =
        SpanContext.create(
            "a".repeat(32), "b".repeat(16), TraceFlags.getSampled(), TraceState.getDefault());
    var seen = new CompletableFuture<String>();
    try (var worker =
            spool
                .worker(queue)
                .handle(
                    "first",
                    Long.class,
                    task -> {
                      task.followUp(NewTask.of(2));
                      return null;
                    })
                .handleOthers(
                    Long.class, task -> seen.complete(Span.current().getSpanContext().getTraceId()))
                .start();
        var scope = Span.wrap(span).makeCurrent()) {
      spool.enqueue(queue, NewTask.of("first", 1));
      assertThat(seen.get()).isEqualTo(span.getTraceId());
    }
  }

  @Test
  void runsEachTaskOnceAndInOrderAcrossStops() throws Exception {
    spool.putQueue(queue, Map.of("maxAttempts", 1, "lookahead", 10));
    var seen = new CopyOnWriteArrayList<Integer>();
    spool.enqueueBatch(
        queue,
        IntStream.range(0, 600).mapToObj(i -> NewTask.of(i).withThreadId(queue + i % 30)).toList());
    for (int count : List.of(1, 100, 200, 300, 600)) {
      var worker =
          spool
              .worker(queue)
              .concurrency(64)
              .handleOthers(Integer.class, task -> seen.add(task.payload()))
              .start();
      until(() -> seen.size() >= count);
      assertThat(worker.stop(LONG)).isTrue();
    }
    assertThat(seen).hasSize(600).doesNotHaveDuplicates();
    IntStream.range(0, 30)
        .forEach(thread -> assertThat(seen.stream().filter(i -> i % 30 == thread)).isSorted());
  }
}
