package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class SupersededIT extends WithSpool {
  private String enqueueVersion(int version) {
    return spool
        .enqueue(
            queue,
            NewTask.of(version)
                .withThreadId(queue)
                .withDedupKey("record")
                .withDedupMode(NewTask.DedupMode.DEBOUNCE)
                .withDelay(Duration.ofHours(1))
                .withMaxDelay(Duration.ofMillis(1)))
        .id();
  }

  @Test
  void aFailureCancelsASupersededTaskAndIsNoDeath() {
    var newer = new CompletableFuture<String>();
    var levels = new CopyOnWriteArrayList<String>();
    var logger = Logger.getLogger("dev.spool.client");
    logger.setFilter(line -> !levels.add(line.getLevel().getName()));
    Handler<Integer> sync =
        task -> {
          if (task.payload() == 1) {
            newer.complete(enqueueVersion(2));
            throw new IllegalStateException("The other system is down.");
          }
          return task.payload();
        };
    String older = enqueueVersion(1);
    try (var worker = spool.worker(queue).handleOthers(Integer.class, sync).start()) {
      assertThat(spool.waitFor(newer.join(), Integer.class, LONG)).isEqualTo(2);
    } finally {
      logger.setFilter(null);
    }

    assertThat(spool.getTask(older).orElseThrow())
        .returns(TaskState.CANCELLED, StoredTask::state)
        .returns(Optional.of(newer.join()), StoredTask::supersededBy);
    assertThat(spool.getTask(newer.join()).orElseThrow().supersededBy()).isEmpty();
    assertThat(levels).isNotEmpty().doesNotContain("SEVERE");
  }
}
