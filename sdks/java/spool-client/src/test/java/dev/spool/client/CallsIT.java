package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallsIT extends WithSpool {
  final TaskDefinition<Integer> divide = TaskDefinition.of(queue, "divide", Integer.class);
  final SpoolFixture fixture = new SpoolFixture(spool);

  record Id(String id) {}

  @Test
  void readsProgressResultAndEveryFieldOfARun() throws Exception {
    var mayEnd = new CompletableFuture<Void>();
    spool.putSchedule(
        queue, ScheduleSettings.of(divide.task(7)).withCron("0 0 29 2 *", ZoneOffset.UTC));
    Map<?, ?> run = spool.request("POST", "/v1/schedules/{name}/trigger", null, Map.class, queue);
    String id = run.get("taskId").toString();
    try (var worker =
        spool
            .worker(queue)
            .keepaliveTimeout(Duration.ofSeconds(9))
            .handle(
                divide,
                task -> {
                  task.progress(50);
                  mayEnd.join();
                  assertThat(task.keepaliveTimeout()).hasSeconds(9);
                  assertThat(task.leaseExpiresAt()).isAfter(task.enqueuedAt());
                  return task.schedule().orElseThrow().dueAt();
                })
            .start()) {
      until(() -> spool.getTask(id).orElseThrow().progress(int.class).equals(Optional.of(50)));
      mayEnd.complete(null);
      fixture.awaitDrained(LONG, queue);
    }
    var task = spool.getTask(id).orElseThrow();
    assertThat(task.result(Instant.class)).contains(Instant.parse(run.get("dueAt").toString()));
    assertThat(task.payload(Integer.class)).contains(7);
    assertThat(List.of(spool.deleteSchedule(queue), spool.deleteSchedule(queue)))
        .containsExactly(true, false);
  }

  @Test
  void findsTasksWithOddNamesOverSeveralPages() {
    String odd = "a+b &/?#%2F$1{é}" + queue;
    spool.enqueueBatch(
        queue, Collections.nCopies(201, divide.task(1).withTags(odd).withThreadId(odd)));
    assertThat(spool.findTasks(TaskQuery.byTag(odd)).map(TaskSummary::id))
        .hasSize(201)
        .doesNotHaveDuplicates();
    assertThat(
            spool.findTasks(
                TaskQuery.byThread(odd)
                    .withQueue(queue)
                    .withType("divide")
                    .withStates(TaskState.ENQUEUED, TaskState.DEAD)))
        .hasSize(201);
    assertThat(spool.request("GET", "/v1/threads/{id}", null, String.class, odd)).contains(odd);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "queues",
        "/v1/../metrics",
        "/v1/%2E%2e/metrics",
        "/v1/tasks/",
        "/v1/tasks/{id}",
        "/v1/a b",
        "/v1/a#b"
      })
  void refusesAPathThatIsNoRoute(String path) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> spool.request("GET", path, null, Map.class));
  }

  @Test
  void reportsNoFalseFailureAfterALostResponse() throws Exception {
    try (var gateway = new LossyGateway()) {
      String id =
          gateway
              .losing("POST")
              .request(
                  "POST",
                  "/v1/queues/{queue}/tasks",
                  Map.of("payload", new Id("x"), "tags", List.of(queue), "delayMs", LONG),
                  Id.class,
                  queue)
              .id();
      assertThat(spool.findTasks(TaskQuery.byTag(queue))).hasSize(1);
      Instant time = Instant.now().plus(Duration.ofDays(1));
      gateway.losing("PATCH").rescheduleTask(id, time);
      assertThat(spool.getTask(id).orElseThrow().scheduledAt())
          .isBetween(time.minusMillis(1), time.plusMillis(1));
      assertThat(gateway.losing("DELETE").deleteTask(id)).isTrue();
      assertThat(spool.deleteTask(id)).isFalse();
      assertThat(spool.getTask(id)).isEmpty();
      var before = spool.request("GET", "/v1/queues/{queue}", null, Map.class, queue);
      var change = Map.of("maxAttempts", 7);
      var after =
          gateway.losing("PATCH").request("PATCH", "/v1/queues/{queue}", change, Map.class, queue);
      assertThat(((Number) after.get("version")).intValue())
          .isEqualTo(((Number) before.get("version")).intValue() + 1);
      var worker = Map.of("workerId", "w");
      assertThatThrownBy(() ->
              gateway
                  .losing("POST")
                  .request("POST", "/v1/queues/{queue}/dequeue", worker, Void.class, queue))
          .hasMessageContaining("502");
      assertThat(
              gateway
                  .losing("DELETE")
                  .request("DELETE", "/v1/queues/{queue}", null, String.class, queue))
          .isNull();
    }
  }

  @Test
  void pausesAndResumesALimitKey() {
    String path = "/v1/queues/{queue}/overrides/{action}";
    var key = Map.of("limitKey", "a/b");
    Map<?, ?> paused = spool.request("POST", path, key, Map.class, queue, "pause");
    assertThat(paused.get("pause")).isNotNull();
    Map<?, ?> resumed = spool.request("POST", path, key, Map.class, queue, "resume");
    assertThat(resumed.get("pause")).isNull();
  }

  @Test
  void logsADeathOnceAlthoughItsAnswerIsLostAndRestartsTheTask() throws Exception {
    String id = spool.enqueue(divide.task(0)).id();
    assertThatThrownBy(() -> spool.restartDeadTask(id))
        .hasMessageContaining("Cannot restart task " + id);
    try (var gateway = new LossyGateway();
        var logged = new Logged()) {
      try (var worker =
          gateway
              .losing("/exchange")
              .worker(queue)
              .handle(divide, task -> 1 / task.payload())
              .start()) {
        fixture.awaitDrained(LONG, queue);
      }
      assertThat(logged.lines)
          .filteredOn(line -> line.startsWith("SEVERE"))
          .singleElement()
          .asString()
          .contains("Task " + id, "ArithmeticException", "divide");
      assertThat(spool.getTask(id).orElseThrow().errorMessage()).contains("/ by zero");
      assertThat(
              spool.request(
                  "GET",
                  "/v1/dead-tasks/export?format=csv&queue={queue}",
                  null,
                  String.class,
                  queue))
          .contains("/ by zero");
      String again = gateway.losing("/restart").restartDeadTask(id);
      assertThat(spool.getTask(again).orElseThrow().state()).isEqualTo(TaskState.ENQUEUED);
    }
  }

  @Test
  void logsEachKindOfDeathButNoRetry() {
    spool.putQueue(
        queue,
        new QueueSettings()
            .withMaxAttempts(3)
            .withBackoffInitial(Duration.ofMillis(100))
            .withLookahead(5)
            .withDeadLetterMode(QueueSettings.DeadLetterMode.DISCARD));
    spool.enqueueBatch(
        queue,
        Stream.of(0, 1, 2, "secret")
            .map(payload -> NewTask.of("divide", payload).withThreadId(queue))
            .toList());
    try (var logged = new Logged()) {
      try (var worker =
          spool
              .worker(queue)
              .handle(
                  divide,
                  task -> {
                    if (task.payload() == 2) {
                      task.followUp("missing", NewTask.of(1));
                    }
                    return 1 / (task.payload() * (task.attempt() - 1));
                  })
              .start()) {
        fixture.awaitDrained(LONG, queue);
      }
      var deaths = logged.lines.stream().filter(line -> line.startsWith("SEVERE")).toList();
      assertThat(deaths)
          .hasSize(3)
          .asString()
          .contains("ArithmeticException", "FOLLOW_UP_REFUSED", "INVALID_PAYLOAD")
          .doesNotContain("secret");
    }
  }

  @Test
  void theFixtureIgnoresRemindersAndSaysWhatIsLeft() {
    spool.enqueueBatch(
        queue,
        Collections.nCopies(2, divide.task(1).withThreadId(queue).withDelay(Duration.ofHours(1))));
    fixture.awaitDrained(Duration.ZERO, queue);
    String id = spool.enqueue(divide.task(1)).id();
    assertThatThrownBy(() -> new SpoolFixture(spool, () -> 2L).awaitDrained(Duration.ZERO, queue))
        .hasMessageContainingAll("2 unsent", "task " + id, "divide, ready");
    assertThatThrownBy(() -> fixture.awaitDrained(LONG, "misspelt"))
        .hasMessageContaining("queue_not_found");
  }

  @ParameterizedTest
  @CsvSource({"retain, false, 1", "discard, true, 0", "retain, true, 0"})
  void theFixtureWaitsForAFinalTaskUnlessItsJoinIsBlocked(
      String mode, boolean waitForDead, int runs) {
    String steps = newQueue(Map.of("maxAttempts", 1, "deadLetter", Map.of("mode", mode)));
    spool.enqueueJoin(
        steps,
        List.of(NewTask.of(0)),
        NewJoin.of(divide.task(1).withTags(queue)).withQueue(queue).withWaitForDead(waitForDead));
    try (var first =
            spool.worker(steps).handleOthers(Integer.class, task -> 1 / task.payload()).start();
        var last = spool.worker(queue).handle(divide, Task::payload).start()) {
      fixture.awaitDrained(LONG, steps, queue);
      assertThat(spool.findTasks(TaskQuery.byTag(queue).withStates(TaskState.COMPLETED)))
          .hasSize(runs);
    }
  }

  @Test
  void keepsAQueueAtAPutWithoutSettings() {
    spool.putQueue(queue, Map.of());
    spool.putQueue(queue, new QueueSettings());
    assertThat(call(rest.get("queues/" + queue)).number("maxAttempts", 0)).isEqualTo(1);
    assertThat(call(rest.get("queues/" + newQueue(Map.of()))).number("maxAttempts", 0))
        .isEqualTo(5);
  }

  record Filter(String queue, String tag) {}

  @Test
  void refusesNullInTheFilterOfAnIrreversibleOperation() {
    var map = new HashMap<String, String>(Map.of("queue", queue));
    map.put("tag", null);
    for (Object filter : List.of(map, new Filter(queue, null))) {
      var purge = Map.of("action", "purge", "filter", filter);
      assertThatThrownBy(() -> spool.request("POST", "/v1/operations", purge, Void.class))
          .hasMessageContainingAll("validation_failed", "/filter/tag");
    }
    var whole = Map.of("action", "purge", "filter", new Filter(queue, "old"));
    assertThat(spool.request("POST", "/v1/operations", whole, String.class)).contains("purge");
  }

  @Test
  void saysWhyAResultIsMissing() {
    String id = spool.enqueue(queue, NewTask.of(1)).id();
    Json task =
        call(rest.post("queues/" + queue + "/dequeue", new Json().put("workerId", "w")))
            .results("tasks", 1)
            .get(0);
    var outcome = new Json().put("leaseToken", task.members().get("leaseToken"));
    call(rest.post("tasks/" + id + "/complete", outcome.put("resultError", "It is too large.")));
    assertThatThrownBy(() -> spool.waitFor(id, String.class, LONG))
        .hasMessageContainingAll("has completed", "It is too large.");
    assertThat(spool.waitFor(id, Void.class, LONG)).isNull();
    assertThat(spool.getTask(id).orElseThrow().resultError()).contains("It is too large.");
  }

  @Test
  void namesEachInvalidFieldOnce() {
    assertThatThrownBy(() -> spool.putQueue(queue, Map.of("maxAttempts", 0, "lookahead", -1)))
        .message()
        .containsOnlyOnce("/maxAttempts")
        .containsOnlyOnce("/lookahead");
  }

  record Retention(long deadMs, boolean keepDead) {}

  record QueueWithRetention(Retention retention) {}

  @Test
  void readsAResponseThatLeavesOutAFalseSetting() {
    String name = newQueue(new QueueSettings().withRetentionDead(LONG));
    assertThat(spool.request("GET", "/v1/queues/{queue}", null, QueueWithRetention.class, name))
        .isEqualTo(new QueueWithRetention(new Retention(LONG.toMillis(), false)));
  }
}
