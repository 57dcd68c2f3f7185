package dev.spool.client.outbox;

import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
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
   * Returns an outbox whose rows Spool remembers for this long: one minute to 30 days, the default.
   * A relay that crashes must be back within that time, or it can enqueue its last batch twice.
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
   * Writes a task in the connection's transaction. Its dedup key, mode and window mean the same as
   * in a direct enqueue. A task that replaces or debounces needs a thread id. The time to live of a
   * task without a delay counts from this call.
   *
   * @throws IllegalArgumentException if the task is invalid
   * @throws IllegalStateException if the connection is in auto-commit mode
   */
  public void enqueue(Connection transaction, String queue, NewTask task) throws SQLException {
    requireTransaction(transaction);
    table.insert(transaction, queue, List.of(rowOf(task, toJson(queue, task))));
  }

  /** Writes a task of a {@link dev.spool.client.TaskDefinition}. */
  public void enqueue(Connection transaction, NewTask task) throws SQLException {
    enqueue(transaction, task.queue(), task);
  }

  /**
   * Writes any number of tasks in their order, with one statement for up to 1,000 of them.
   *
   * @throws IllegalArgumentException if a task is invalid. Nothing is written then.
   * @throws IllegalStateException if the connection is in auto-commit mode
   */
  public void enqueueBatch(Connection transaction, String queue, List<NewTask> tasks)
      throws SQLException {
    requireTransaction(transaction);
    var texts = batchToJson(queue, tasks).iterator();
    var rows = new ArrayList<OutboxTable.NewRow>();
    for (NewTask task : tasks) {
      rows.add(rowOf(task, texts.next()));
    }
    table.insert(transaction, queue, rows);
  }

  /**
   * Returns the text that {@link #enqueue} writes into the column {@code task}.
   *
   * @throws IllegalArgumentException if the task is invalid
   */
  public String toJson(String queue, NewTask task) {
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    return withIdentity(queue, withFixedExpiry(task, now), GeneratedKey.at(now.toEpochMilli()));
  }

  /** Spool would count a time to live from the relay, however long the row has waited. */
  private static NewTask withFixedExpiry(NewTask task, Instant now) {
    boolean isDelayed =
        task.delay().filter(Duration::isPositive).isPresent()
            || task.scheduledAt().filter(now::isBefore).isPresent();
    return isDelayed ? task : task.ttl().map(now::plus).map(task::withExpiresAt).orElse(task);
  }

  private String withIdentity(String queue, NewTask task, String key) {
    if (task.dedupMode() != NewTask.DedupMode.KEEP) {
      checkReplacement(task);
    }
    if (task.dedupKey().isEmpty()) {
      Duration window =
          task.dedupWindow().filter(own -> own.compareTo(dedupWindow) > 0).orElse(dedupWindow);
      return client.toJson(queue, task.withDedupKey(key).withDedupWindow(window));
    }
    TaskText text = TaskText.parse(client.toJson(queue, task)).orElseThrow();
    text.put("outboxKey", key);
    text.raise("outboxWindowMs", dedupWindow.toMillis());
    return text.toJson();
  }

  /**
   * Returns the texts that {@link #enqueueBatch} writes, one for each row.
   *
   * @throws IllegalArgumentException with the index of the first invalid task
   */
  public List<String> batchToJson(String queue, List<NewTask> tasks) {
    var texts = new ArrayList<String>();
    for (NewTask task : tasks) {
      try {
        texts.add(toJson(queue, task));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("tasks[" + texts.size() + "]: " + e.getMessage(), e);
      }
    }
    return texts;
  }

  private static void checkReplacement(NewTask task) {
    if (task.dedupKey().isEmpty()) {
      throw new IllegalArgumentException("A dedupMode needs a dedupKey.");
    }
    if (task.dedupWindow().filter(Duration::isZero).isPresent()) {
      throw new IllegalArgumentException("A dedupMode needs a dedup window above 0.");
    }
    if (task.threadId().isEmpty()) {
      throw new IllegalArgumentException(
          "In an outbox, a task that replaces or debounces needs a threadId, because only a thread"
              + " keeps rows in order.");
    }
  }

  private static void requireTransaction(Connection connection) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "An outbox needs a transaction, but the connection is in auto-commit mode.");
    }
  }

  private static OutboxTable.NewRow rowOf(NewTask task, String json) {
    return new OutboxTable.NewRow(task.threadId().orElse(null), json);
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
