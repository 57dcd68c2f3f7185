package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class FakeSpoolTest {
  private final FakeSpool spool = new FakeSpool();

  @Test
  void recordsTasksByQueue() {
    spool.enqueue("a", NewTask.of(1));
    spool.enqueueJoin("a", List.of(NewTask.of(2)), NewJoin.of(NewTask.of(3)).withQueue("b"));
    assertThat(spool.enqueued("a", Long.class))
        .extracting(TaskView::payload)
        .containsExactly(1L, 2L);
    assertThat(spool.enqueued("b", Long.class)).extracting(TaskView::payload).containsExactly(3L);
    spool.clear();
    assertThat(spool.enqueued("a", Long.class)).isEmpty();
  }

  @Test
  void capsTheDelayOfADebouncedTask() {
    var task = NewTask.of(1).withDelay(Duration.ofHours(1)).withMaxDelay(Duration.ofMinutes(1));
    assertThatThrownBy(() -> spool.enqueue("a", task)).hasMessageContaining("maxDelay needs");

    spool.enqueue("a", task.withDedupKey("k").withDedupMode(NewTask.DedupMode.DEBOUNCE));
    var stored = spool.enqueued("a", Long.class).get(0);
    assertThat(Duration.between(stored.enqueuedAt(), stored.scheduledAt())).hasMinutes(1);
  }

  @Test
  void acceptsSettingsThatHaveNoEffectInIt() {
    var settings =
        new QueueSettings()
            .withMaxAttempts(3)
            .withBreakerErrorTypes(List.of("ConnectException"))
            .withLimitsMaxLive(1)
            .withLookahead(2);
    spool.putQueue("a", settings);
    spool.declare(new Declarations().withQueue("a", settings));

    spool.enqueue("a", NewTask.of(1));
    assertThat(spool.enqueued("a", Long.class).get(0).maxAttempts()).isEqualTo(3);
  }

  @Test
  void keepsTheErrorOfATaskIfTheLogIsBroken() {
    var declined = new NonRetryableException("Declined.");
    Handler<Long> handler =
        task -> {
          throw declined;
        };
    var logger = Logger.getLogger("dev.spool.client");
    logger.setFilter(line -> {
      throw new IllegalStateException("The disk is full.");
    });
    try {
      assertThat(spool.run(NewTask.of(1), Long.class, handler).error()).containsSame(declined);
    } finally {
      logger.setFilter(null);
    }
  }

  @Test
  void runsTheHandlerOfAWorkerUntilItStops() {
    var worker =
        spool
            .worker("a")
            .handle(
                "half",
                Long.class,
                task -> {
                  task.log("halving");
                  task.followUp(NewTask.of("next"));
                  return task.payload() / 2;
                })
            .start();
    var run = spool.run("a", NewTask.of("half", 8));
    assertThat(run.logs()).containsExactly("halving");
    assertThat(run.followUps(String.class)).extracting(TaskView::payload).containsExactly("next");
    assertThat(spool.enqueueAndWait("a", NewTask.of("half", 8), long.class, Duration.ZERO))
        .isEqualTo(4);
    worker.close();
    assertThatThrownBy(() -> spool.run("a", NewTask.of("half", 8)))
        .hasMessageContaining("the type half");
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored")
  void waitsForAReturnedFuture() {
    var run =
        spool.run(NewTask.of(1), Long.class, task -> CompletableFuture.supplyAsync(task::payload));
    assertThat(run.result(Long.class)).isEqualTo(1);
  }

  @Test
  void cancelsTheHandlerOfAnInterruptedThread() {
    Thread.currentThread().interrupt();
    var unfinished =
        spool.run(
            NewTask.of(1),
            Long.class,
            task -> {
              task.followUp(NewTask.of(2));
              return task.isCancelled();
            });
    assertThat(unfinished.error()).containsInstanceOf(CancellationException.class);
    assertThat(unfinished.followUps(Long.class)).isEmpty();

    Thread.currentThread().interrupt();
    var cleared =
        spool.run(NewTask.of(1), Long.class, task -> Thread.interrupted() && task.isCancelled());
    assertThat(cleared.error()).containsInstanceOf(CancellationException.class);
  }

  @Test
  void refusesAFollowUpAfterTheHandlerHasReturned() {
    var leaked = new AtomicReference<Task<Long>>();
    spool.run(NewTask.of(1), Long.class, leaked::getAndSet);
    assertThatThrownBy(() -> leaked.get().followUp(NewTask.of(2))).hasMessageContaining("too late");
  }

  @Test
  void givesAFollowUpInTheSameQueueTheLimitKeyOfItsOrigin() {
    Handler<Integer> handler =
        task -> {
          task.followUp(NewTask.of(1));
          task.followUp(NewTask.of(2).withLimitKey("bob"));
          task.followUp("other", NewTask.of(3));
          return null;
        };
    var run = new FakeSpool().run(NewTask.of(0).withLimitKey("ann"), Integer.class, handler);
    assertThat(run.followUps(Integer.class))
        .map(task -> task.limitKey().orElse("none"))
        .containsExactly("ann", "bob", "none");
  }
}
