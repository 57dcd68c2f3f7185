package dev.spool.client;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PauseLimitKeyTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final NewTask ONLY_ONCE = NewTask.of(1).withMaxAttempts(1);

  private final PauseLimitKeyException pause = new PauseLimitKeyException(SECOND, "HTTP 429");

  private static Duration clamped(Duration duration) {
    return new PauseLimitKeyException(duration, "HTTP 429").delay();
  }

  private static Optional<String> reasonOf(String message) {
    return KeyPauses.bodyOf(new PauseLimitKeyException(SECOND, message)).findString("reason");
  }

  private static FakeSpool fakeWith(Handler<Integer> handler) {
    var spool = new FakeSpool();
    spool.worker("q").handleOthers(Integer.class, handler).start();
    return spool;
  }

  private static StoredTask afterOneRun(NewTask task, Object result) {
    FakeSpool spool = fakeWith(running -> result);
    String id = spool.enqueue("q", task).id();
    assertThat(spool.prepare(id).run().error()).isPresent();
    return spool.getTask(id).orElseThrow();
  }

  @Test
  void lastsFromASecondToAnHour() {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    assertThat(clamped(Duration.ofSeconds(Long.MIN_VALUE))).isEqualTo(SECOND);
    assertThat(clamped(Duration.ZERO)).isEqualTo(SECOND);
    assertThat(clamped(Duration.ofMillis(4_001))).hasMillis(4_001);
    assertThat(clamped(forever)).hasHours(1);
    assertThat(assertThrows(NullPointerException.class, () -> clamped(null)))
        .hasMessageContaining("duration");
  }

  @Test
  void sendsAReasonThatSpoolAccepts() {
    assertThat(reasonOf(null)).isEmpty();
    assertThat(reasonOf("")).isEmpty();
    assertThat(reasonOf("x".repeat(501))).hasValue("x".repeat(500));
    assertThat(reasonOf("x".repeat(498) + "😀x")).hasValue("x".repeat(498) + "😀");
    assertThat(reasonOf("x".repeat(499) + "😀")).hasValue("x".repeat(499));
    assertThat(reasonOf("a\0b\ud83d")).hasValue("a\ufffdb\ufffd");
  }

  @Test
  void usesNoAttemptInTheFakeWhereverItIsThrown() {
    Object stream =
        Stream.generate(() -> {
          throw pause;
        });
    try (var logged = new Logged()) {
      for (Object result :
          List.of(
              failedFuture(pause),
              failedFuture(new IllegalStateException(pause)),
              List.of(failedFuture(pause)),
              stream)) {
        StoredTask task = afterOneRun(ONLY_ONCE.withLimitKey("globex"), result);
        assertThat(task.state()).isEqualTo(TaskState.ENQUEUED);
        assertThat(task.attempt()).isZero();
        assertThat(task.errorMessage()).isEmpty();
      }
      Log.flush();
      assertThat(logged.lines).isEmpty();
    }
  }

  @Test
  void logsAWrapperThatHasItsOwnText() {
    try (var logged = new Logged()) {
      Object refund = failedFuture(new IllegalStateException("The refund failed too", pause));
      assertThat(afterOneRun(ONLY_ONCE.withLimitKey("globex"), refund).attempt()).isZero();
      assertThat(logged.lines).singleElement().asString().matches("INFO .* wraps a pause.*");
    }
  }

  @Test
  void doesNotLogAWrapperThatRepeatsThePause() {
    try (var logged = new Logged()) {
      Object repeated = failedFuture(new IllegalStateException(pause.getMessage(), pause));
      assertThat(afterOneRun(ONLY_ONCE.withLimitKey("globex"), repeated).attempt()).isZero();
      assertThat(logged.lines).isEmpty();
    }
  }

  @Test
  void failsInTheFakeWithoutALimitKeyOrBehindAnotherChoice() {
    assertThat(afterOneRun(ONLY_ONCE, failedFuture(pause)).state()).isEqualTo(TaskState.DEAD);
    Object overruled = failedFuture(new NonRetryableException("Enough", pause));
    assertThat(afterOneRun(NewTask.of(1).withLimitKey("globex"), overruled).state())
        .isEqualTo(TaskState.DEAD);
  }

  @Test
  void endsAWaitInTheFakeWithoutKillingTheTask() {
    FakeSpool spool = fakeWith(task -> CompletableFuture.failedStage(pause));
    String id = spool.enqueue("q", ONLY_ONCE.withLimitKey("globex")).id();
    var timeout = assertThrows(SpoolException.class, () -> spool.waitFor(id, Void.class, SECOND));
    assertThat(timeout.code()).isEqualTo("wait_timeout");
    assertThat(spool.getTask(id).orElseThrow().state()).isEqualTo(TaskState.ENQUEUED);
  }
}
