package dev.spool.client.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.NewTask;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class OutboxTest {
  @Test
  void warnsOnceForEachQueueWhenItRaisesTheWindowOfAGivenKey() {
    var unused =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (a, b, c) -> null);
    var outbox =
        new Outbox(new FakeSpool(new Jackson2Codec()), unused)
            .withDedupWindow(Duration.ofMinutes(1));
    var task = NewTask.of(1).withDedupKey("k");
    var warnings = new ArrayList<String>();
    var logger = Logger.getLogger(Outbox.class.getName());
    logger.setFilter(line -> !warnings.add(line.getMessage()));
    try {
      outbox.toJson("quiet", task);
      outbox.toJson("quiet", task.withDedupWindow(Duration.ofMinutes(1)));
      outbox.toJson("loud", task.withDedupWindow(Duration.ZERO));
      outbox.toJson("loud", task.withDedupWindow(Duration.ofSeconds(59)));
    } finally {
      logger.setFilter(null);
    }

    assertThat(warnings).singleElement().asString().contains("queue loud to 60000 ms");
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
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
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
