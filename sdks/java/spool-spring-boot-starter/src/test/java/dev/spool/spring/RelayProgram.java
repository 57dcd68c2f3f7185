package dev.spool.spring;

import com.zaxxer.hikari.HikariDataSource;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.math.BigDecimal;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The writer and the relay for sdks/test. The pool has the defaults that suit a relay least. */
final class RelayProgram {
  private RelayProgram() {}

  public static void main(String[] arguments) throws Exception {
    boolean hasTenant = List.of(arguments).contains("--tenant");
    List<String> queues = Stream.of(arguments).filter(word -> !word.startsWith("--")).toList();
    boolean hasShortWindow = List.of(arguments).contains("--short-window");
    var pool = new HikariDataSource();
    pool.setJdbcUrl(System.getenv("JDBC_URL"));
    pool.setMaximumPoolSize(1);
    pool.setAutoCommit(false);
    pool.setTransactionIsolation("TRANSACTION_READ_UNCOMMITTED");
    var client =
        SpoolClient.builder()
            .url(System.getenv("SPOOL_URL"))
            .apiKey(System.getenv("SPOOL_API_KEY"))
            .codec(new Jackson2Codec())
            .build();
    var standard = new Outbox(client, pool);
    var outbox = hasShortWindow ? standard.withDedupWindow(Duration.ofMinutes(1)) : standard;
    outbox.createTable();
    for (String queue : queues) {
      try (var connection = pool.getConnection()) {
        outbox.enqueue(connection, queue, NewTask.of("undone", 1));
        connection.rollback();
        var payload = List.of(9007199254740993L, new BigDecimal("19.90"), "🚚");
        outbox.enqueue(connection, queue, NewTask.of(payload).withThreadId(queue + "🚚"));
        connection.commit();
      }
    }
    long pending = outbox.status().pending();
    System.out.println(outbox.blocked());
    try (var relay = outbox.startRelay(Duration.ofMillis(10), Duration.ofHours(1))) {
      System.out.println("Relaying " + pending);
      if (hasTenant) {
        while (relay.relayed() == 0) {
          Thread.sleep(10);
        }
        try (var connection = DriverManager.getConnection(pool.getJdbcUrl())) {
          connection.setAutoCommit(false);
          connection.setCatalog("tenant");
          outbox.enqueue(connection, "q", NewTask.of(1));
        }
      }
      System.in.read();
    }
  }
}
