package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.spool.client.WorkerListener.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** The conformance suite has the calls of a pause. This has what the application sees of it. */
class PauseLimitKeyIT extends WithSpool {
  private static final NewTask OF_GLOBEX = NewTask.of(1).withLimitKey("globex");

  private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
  private final List<Integer> delivered = new CopyOnWriteArrayList<>();
  private volatile boolean refusesGlobex = true;

  private Object deliver(Task<Integer> task) {
    if (refusesGlobex && !task.limitKey().orElse("").equals("acme")) {
      throw new PauseLimitKeyException(Duration.ofHours(1), "HTTP 429\0\ud83d");
    }
    return delivered.add(task.payload());
  }

  private SpoolWorker start(SpoolClient client, Handler<Integer> handler) {
    return client
        .worker(queue)
        .handleOthers(Integer.class, handler)
        .listener(
            new WorkerListener() {
              @Override
              public void onEnd(Task<?> task, Outcome outcome, Duration duration) {
                outcomes.add(outcome);
              }
            })
        .start();
  }

  private boolean isGivenBack(String id) {
    StoredTask task = spool.getTask(id).orElseThrow();
    return !outcomes.isEmpty() && task.state() == TaskState.ENQUEUED && task.attempt() == 0;
  }

  private static List<String> linesWith(Logged logged, String part) {
    Log.flush();
    return logged.lines.stream().filter(line -> line.contains(part)).toList();
  }

  @Test
  void pausesOneCustomerWithoutAFailureAndKeepsItsOrder() throws Exception {
    try (var logged = new Logged();
        var worker = start(spool, this::deliver)) {
      String first = spool.enqueue(queue, OF_GLOBEX.withThreadId(queue)).id();
      String second =
          spool.enqueue(queue, NewTask.of(2).withLimitKey("globex").withThreadId(queue)).id();
      until(() -> isGivenBack(first));
      resultOf(NewTask.of(0).withLimitKey("acme"));

      refusesGlobex = false;
      spool.request(
          "POST",
          "/v1/queues/{queue}/overrides/resume",
          Map.of("limitKey", "globex"),
          Void.class,
          queue);
      spool.waitFor(second, Boolean.class, LONG);
      assertThat(delivered).containsExactly(0, 1, 2);
      assertThat(outcomes)
          .containsExactly(
              Outcome.CANCELLED, Outcome.COMPLETED, Outcome.COMPLETED, Outcome.COMPLETED);
      assertThat(linesWith(logged, "has paused the limitKey globex")).hasSize(1);
      assertThat(linesWith(logged, "WARNING")).isEmpty();
    }
  }

  @Test
  void failsTheAttemptAndWarnsOnceOfEachCause() throws Exception {
    try (var logged = new Logged();
        var gateway = new LossyGateway();
        var worker = start(gateway.client, this::deliver)) {
      gateway.lacks = request -> request.endsWith("/pause-limit-key");
      for (NewTask task : List.of(NewTask.of(1), OF_GLOBEX, NewTask.of(1), OF_GLOBEX)) {
        assertThat(assertThrows(TaskFailedException.class, () -> resultOf(task)).errorType())
            .hasValue(PauseLimitKeyException.class.getName());
      }
      assertThat(outcomes).hasSize(4).containsOnly(Outcome.FAILED);
      assertThat(linesWith(logged, "WARNING Attempt 1 of")).hasSize(4);
      assertThat(linesWith(logged, "cannot pause its limitKey"))
          .satisfiesExactly(
              line -> assertThat(line).contains("has no limitKey"),
              line -> assertThat(line).contains("not_found"));
    }
  }

  @Test
  void pausesAfterAStopHasInterruptedTheHandler() throws Exception {
    var started = new CountDownLatch(1);
    Handler<Integer> handler =
        task -> {
          started.countDown();
          assertThrows(InterruptedException.class, () -> new CountDownLatch(1).await());
          return deliver(task);
        };
    try (var logged = new Logged();
        var gateway = new LossyGateway();
        var worker = start(gateway.losing("/pause-limit-key"), handler)) {
      String id = spool.enqueue(queue, OF_GLOBEX).id();
      started.await();
      assertThat(worker.stop(Duration.ZERO)).isTrue();
      assertThat(isGivenBack(id)).isTrue();
      assertThat(linesWith(logged, "cannot pause a limitKey, and keeps trying")).hasSize(1);
      assertThat(call(rest.get("overrides?queue=" + queue)).toString()).contains("globex");
    }
  }
}
