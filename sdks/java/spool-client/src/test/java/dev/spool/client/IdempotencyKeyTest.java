package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdempotencyKeyTest {
  @Test
  void staysThroughRestartsInTheFake() {
    var spool = new FakeSpool();
    String id = spool.enqueue("a", NewTask.of(1)).id();
    String otherId = spool.enqueue("a", NewTask.of(1)).id();
    StoredTask first = spool.getTask(id).orElseThrow();
    String key = "task_" + id + "_" + first.enqueuedAt().toEpochMilli();
    assertThat(first.idempotencyKey()).isEqualTo(key);
    assertThat(spool.getTask(otherId).orElseThrow().idempotencyKey()).isNotEqualTo(key);

    Handler<Long> dying =
        task -> {
          throw new NonRetryableException(task.idempotencyKey());
        };
    for (int life = 0; life < 3; life++) {
      assertThat(spool.prepare(id).run(Long.class, dying).error().orElseThrow()).hasMessage(key);
      id = spool.restartDeadTask(id);
    }
  }
}
