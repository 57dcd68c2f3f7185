package dev.spool.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.spool.client.FakeSpool;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.NewTask;
import dev.spool.client.NewTask.DedupMode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class OutboxTest {
  private final Outbox outbox =
      new Outbox(new FakeSpool(new Jackson2Codec()), proxyOf(DataSource.class, (a, b, c) -> null))
          .withDedupWindow(Duration.ofMinutes(1));
  private final List<Integer> rowsPerInsert = new ArrayList<>();
  private final Connection transaction =
      proxyOf(
          Connection.class,
          (connection, method, arguments) -> {
            if (method.getName().equals("getAutoCommit")) {
              return false;
            }
            rowsPerInsert.add(
                (int) ((String) arguments[0]).chars().filter(c -> c == '?').count() / 4);
            return proxyOf(
                PreparedStatement.class,
                (a, call, c) -> call.getReturnType() == int.class ? 0 : null);
          });

  private static <T> T proxyOf(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(OutboxTest.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private String rowOf(NewTask task) {
    return outbox
        .toJson("q", task)
        .replaceAll("outbox-[0-9a-f-]{36}", "generated")
        .replace('"', '\'');
  }

  @Test
  void givesARowItsOwnIdentityAndKeepsTheDedupOptions() {
    var task = NewTask.of(1).withDedupKey("k");
    String identity = "'payload':1,'outboxKey':'generated','outboxWindowMs':60000}";

    assertThat(rowOf(NewTask.of(1)))
        .isEqualTo("{'dedupKey':'generated','dedupWindowMs':60000,'payload':1}");
    assertThat(rowOf(task)).isEqualTo("{'dedupKey':'k'," + identity);
    assertThat(rowOf(task.withDedupWindow(Duration.ofSeconds(1))))
        .isEqualTo("{'dedupKey':'k','dedupWindowMs':1000," + identity);
  }

  @Test
  void countsTheTtlOfAnUndelayedTaskFromTheWrite() {
    var hour = Duration.ofHours(1);
    var task = NewTask.of(1).withTtl(hour);

    for (NewTask due :
        List.of(
            task,
            task.withDedupKey("k"),
            task.withDelay(Duration.ZERO),
            task.withScheduledAt(Instant.EPOCH))) {
      Instant before = Instant.now().minusMillis(1);
      TaskText row = TaskText.parse(outbox.toJson("q", due)).orElseThrow();
      assertThat(row.has("ttlMs")).isFalse();
      assertThat(Instant.parse(row.string("expiresAt")).minus(hour))
          .isBetween(before, Instant.now());
    }
    assertThat(List.of(task.withDelay(hour), task.withScheduledAt(Instant.now().plus(hour))))
        .allSatisfy(delayed ->
            assertThat(rowOf(delayed)).contains("'ttlMs':3600000").doesNotContain("expiresAt"));
  }

  @Test
  void replacesOnlyWithAKeyAndAThread() {
    var task = NewTask.of(1).withDedupMode(DedupMode.REPLACE);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> rowOf(task.withThreadId("t")))
        .withMessageContaining("needs a dedupKey");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rowOf(task.withDedupKey("k")))
        .withMessageContaining("needs a threadId");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> rowOf(task.withDedupKey("k").withDedupWindow(Duration.ZERO)))
        .withMessageContaining("above 0");
    assertThat(rowOf(task.withDedupKey("k").withThreadId("t"))).contains("'dedupMode':'replace'");
  }

  @Test
  void splitsABatchByRowsAndBytes() throws SQLException {
    outbox.enqueueBatch(transaction, "q", List.of());
    outbox.enqueueBatch(transaction, "q", Collections.nCopies(2_001, NewTask.of(1)));
    outbox.enqueueBatch(transaction, "q", Collections.nCopies(20, NewTask.of("x".repeat(250_000))));

    assertThat(rowsPerInsert).containsExactly(1_000, 1_000, 1, 17, 3);
  }

  @Test
  void writesNothingOfABatchWithAnInvalidTask() {
    var tasks = new ArrayList<>(Collections.nCopies(1_500, NewTask.of(1)));
    tasks.add(NewTask.of("x".repeat(262_144)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> outbox.enqueueBatch(transaction, "q", tasks))
        .withMessageStartingWith("tasks[1500]: ");
    assertThat(rowsPerInsert).isEmpty();
  }

  @Test
  void generatesKeysThatBeginWithTheTimeAndDiffer() {
    String form = "outbox-017f22e2-79b0-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}";

    assertThat(Stream.generate(() -> GeneratedKey.at(0x017f22e279b0L)).limit(1_000))
        .doesNotHaveDuplicates()
        .allMatch(key -> key.matches(form));
  }

  @Test
  void letsRefusedRowsTakeHalfOfARoundAtMost() {
    var round = new RoundClock(0);
    round.noteRefusal(7);
    round.endPage(100);
    assertThat(round.nowMs()).isEqualTo(100);

    round.noteRefusal(7);
    round.endPage(600);
    round.endPage(1_099);
    assertThat(round.nowMs()).isEqualTo(100);
    round.endPage(1_100);
    assertThat(round.nowMs()).isEqualTo(1_100);
  }

  @Test
  @Timeout(60)
  void logsOneErrorForAnOutage() throws InterruptedException {
    var down =
        proxyOf(
            DataSource.class,
            (a, b, c) -> {
              throw new SQLException("down");
            });
    var levels = new LinkedBlockingQueue<Level>();
    var logger = Logger.getLogger(OutboxRelay.class.getName());
    logger.setFilter(line -> line.getMessage().contains("failed") && !levels.add(line.getLevel()));
    try (var relay = new Outbox(new FakeSpool(new Jackson2Codec()), down).startRelay()) {
      while (relay.failures() < 3) {
        Thread.sleep(10);
      }
      assertThat(levels).containsExactly(Level.SEVERE);
    } finally {
      logger.setFilter(null);
    }
  }
}
