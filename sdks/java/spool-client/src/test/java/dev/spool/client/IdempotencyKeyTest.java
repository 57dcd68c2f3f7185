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

  @Test
  void isDerivedWithOneWarningIfTheServerSendsNone() {
    var old = new Json().put("id", "7").put("enqueuedAt", "2026-11-30T01:02:03.004Z");
    try (var logged = new Logged()) {
      assertThat(keyOf(old.copy().put("idempotencyKey", "sent"))).isEqualTo("sent");
      Log.flush();
      assertThat(logged.lines).noneMatch(line -> line.contains("idempotency key"));

      assertThat(keyOf(old)).isEqualTo("task_7_1796000523004");
      assertThat(keyOf(old.copy().put("id", "8"))).isEqualTo("task_8_1796000523004");
      Log.flush();
      assertThat(logged.lines).filteredOn(line -> line.contains("idempotency key")).hasSize(1);
    }
  }

  private static String keyOf(Json fields) {
    return new TaskView<>(fields, Codec.detect(), Object.class).idempotencyKey();
  }
}
