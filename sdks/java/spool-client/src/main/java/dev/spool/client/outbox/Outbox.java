package dev.spool.client.outbox;

import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * A table of tasks in the application's database. A task reaches Spool exactly if the transaction
 * that wrote it commits. An instance is immutable.
 */
public final class Outbox {
  private static final Duration SHORTEST_WINDOW = Duration.ofMinutes(1);
  private static final Duration LONGEST_WINDOW = Duration.ofDays(30);

  private final SpoolClient client;
  private final OutboxTable table;
  private final Duration dedupWindow;

  /**
   * The backlog.
   *
   * @param pending the tasks that have not reached Spool
   * @param refused those of them that are refused
   * @param oldestAge the age of the oldest, or zero
   */
  public record Status(long pending, long refused, Duration oldestAge) {}

  /**
   * The threads that wait behind refused rows.
   *
   * @param count how many there are
   * @param threads the ten with the oldest refused rows
   */
  public record Blocked(long count, List<BlockedThread> threads) {}

  /**
   * A thread whose rows are not sent.
   *
   * @param threadId the thread
   * @param rowId the id of the refused row
   * @param code the code of the refusal, such as {@code dedup_conflict}
   * @param advice how to free the thread
   */
  public record BlockedThread(String threadId, long rowId, String code, String advice) {}

  /** Uses the table {@code spool_outbox}. The data source must lead to the primary server. */
  public Outbox(SpoolClient client, DataSource dataSource) {
    this(client, new OutboxTable(dataSource, "spool_outbox", new Warnings()), LONGEST_WINDOW);
  }

  private Outbox(SpoolClient client, OutboxTable table, Duration dedupWindow) {
    this.client = Objects.requireNonNull(client, "client");
    this.table = table;
    this.dedupWindow = dedupWindow;
  }

  /** Returns an outbox on another table. */
  public Outbox withTable(String name) {
    return new Outbox(
        client, new OutboxTable(table.dataSource(), name, new Warnings()), dedupWindow);
  }

  /**
   * Returns an outbox whose keys Spool keeps for this long: one minute to 30 days, the default. A
   * relay that crashes must be back within that time, or it can enqueue its last batch twice.
   */
  public Outbox withDedupWindow(Duration window) {
    if (window.equals(ChronoUnit.FOREVER.getDuration())) {
      return withDedupWindow(LONGEST_WINDOW);
    }
    if (window.compareTo(SHORTEST_WINDOW) < 0 || window.compareTo(LONGEST_WINDOW) > 0) {
      throw new IllegalArgumentException(
          "The dedup window of an outbox is from 1 minute to 30 days, not " + window + ".");
    }
    return new Outbox(client, table, window);
  }

  /** Creates the table, unless it exists. */
  public void createTable() throws SQLException {
    table.create();
  }

  /**
   * Writes a task in the connection's transaction. A task without a dedup key gets a unique one. A
   * dedup window below that of the outbox is raised to it, with a warning in the log.
   *
   * @throws IllegalArgumentException if the task is invalid
   * @throws IllegalStateException if the connection is in auto-commit mode
   */
  public void enqueue(Connection transaction, String queue, NewTask task) throws SQLException {
    if (transaction.getAutoCommit()) {
      throw new IllegalStateException(
          "An outbox needs a transaction, but the connection is in auto-commit mode.");
    }
    String json = toJson(queue, task);
    table.insert(transaction, queue, TaskText.parse(json).orElseThrow().string("threadId"), json);
  }

  /** Writes a task of a {@link dev.spool.client.TaskDefinition}. */
  public void enqueue(Connection transaction, NewTask task) throws SQLException {
    enqueue(transaction, task.queue(), task);
  }

  /**
   * Returns the text that {@link #enqueue} writes into the column {@code task}.
   *
   * @throws IllegalArgumentException if the task is invalid
   */
  public String toJson(String queue, NewTask task) {
    if (task.dedupMode() != NewTask.DedupMode.KEEP) {
      throw new IllegalArgumentException(
          "An outbox cannot replace or debounce, because it may send a task twice.");
    }
    String key = task.dedupKey().orElseGet(() -> GeneratedKey.at(System.currentTimeMillis()));
    Duration window =
        task.dedupWindow().filter(own -> own.compareTo(dedupWindow) > 0).orElse(dedupWindow);
    String json = client.toJson(queue, task.withDedupKey(key).withDedupWindow(window));
    if (task.dedupKey().isPresent() && !task.dedupWindow().orElse(window).equals(window)) {
      table.warnings().raisedWindow(queue, window);
    }
    return json;
  }

  /** Counts the rows of the table. */
  public Status status() throws SQLException {
    return table.readStatus();
  }

  /** Finds the threads that wait behind refused rows. It reads only those rows. */
  public Blocked blocked() throws SQLException {
    return table.readBlocked();
  }

  /**
   * Starts a relay that polls every 200 ms, and sends a refused row again after 30 seconds. Close
   * the relay before you close the data source.
   */
  public OutboxRelay startRelay() {
    return startRelay(Duration.ofMillis(200), Duration.ofSeconds(30));
  }

  /**
   * Starts a relay. Both durations are from 1 millisecond to 30 days. Close the relay before you
   * close the data source.
   */
  public OutboxRelay startRelay(Duration pollInterval, Duration refusedRetryDelay) {
    var sender = new BatchSender(client);
    var pages =
        new PageRelay(
            table, sender, dedupWindow.toMillis(), millisOf("retry delay", refusedRetryDelay));
    return OutboxRelay.start(pages, sender, millisOf("poll interval", pollInterval));
  }

  private static long millisOf(String name, Duration duration) {
    if (duration.compareTo(Duration.ofMillis(1)) < 0 || duration.compareTo(LONGEST_WINDOW) > 0) {
      throw new IllegalArgumentException(
          "The " + name + " of a relay is from 1 millisecond to 30 days, not " + duration + ".");
    }
    return duration.toMillis();
  }
}
