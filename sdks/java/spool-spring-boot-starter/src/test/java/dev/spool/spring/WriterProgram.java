package dev.spool.spring;

import dev.spool.client.Jackson2Codec;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Writes and relays the tasks that sdks/test/support/outbox-versions.ts expects. */
final class WriterProgram {
  private WriterProgram() {}

  public static void main(String[] arguments) throws Exception {
    String queue = arguments[0];
    var database = new DriverManagerDataSource(System.getenv("JDBC_URL"));
    var outbox = new Outbox(SpoolClient.builder().codec(new Jackson2Codec()).build(), database);
    outbox.createTable();
    var imported =
        IntStream.range(0, 1_100)
            .mapToObj(i ->
                NewTask.of("" + i, i < 20 ? "🚚".repeat(60_000) : "")
                    .withThreadId(queue + "-import"))
            .toList();
    try (var relay = outbox.startRelay(Duration.ofMillis(10), Duration.ofHours(1))) {
      write(
          outbox,
          database,
          queue,
          List.of(edit(queue, 1), edit(queue, 2), ping(queue, 1), ping(queue, 2)));
      Thread.sleep(1_100);
      write(outbox, database, queue, List.of(edit(queue, 3), ping(queue, 3)));
      write(outbox, database, queue, imported);
    }
    System.out.println("Written");
  }

  private static NewTask edit(String queue, int version) {
    return NewTask.of(version)
        .withThreadId(queue + "-edit")
        .withDedupKey("edit")
        .withDedupMode(NewTask.DedupMode.DEBOUNCE)
        .withDelay(Duration.ofHours(1))
        .withMaxDelay(Duration.ofMinutes(10))
        .withDedupWindow(Duration.ofHours(1));
  }

  private static NewTask ping(String queue, int version) {
    return NewTask.of(version)
        .withThreadId(queue + "-ping")
        .withDedupKey("ping")
        .withDedupMatch(NewTask.DedupMatch.KEY)
        .withDedupWindow(Duration.ofSeconds(1));
  }

  private static void write(Outbox outbox, DataSource database, String queue, List<NewTask> tasks)
      throws SQLException, InterruptedException {
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      outbox.enqueueBatch(connection, queue, tasks);
      connection.commit();
    }
    while (outbox.status().pending() > 0) {
      Thread.sleep(20);
    }
  }
}
