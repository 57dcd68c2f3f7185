package dev.spool.client.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Runs the statements of an outbox. All but the insert borrow a connection and commit at once. */
record OutboxTable(DataSource dataSource, String name, Warnings warnings) {
  /** Each queue of a page costs a request, so fewer rows would slow down many queues. */
  static final int PAGE_ROWS = 2_000;

  /** The bytes fit into one request, even with the fields that the relay adds. */
  private static final int PAGE_BYTES = 8 * 1024 * 1024;

  /** A page of tasks up to this size is always within its limit, so it needs only one query. */
  static final int SMALL_TASK_BYTES = PAGE_BYTES / PAGE_ROWS;

  /**
   * The limit of rows after a page of large tasks. MySQL loads a task to measure it, even if the
   * page has no room.
   */
  private static final int LARGE_PAGE_ROWS = 100;

  static final int LISTED_THREADS = 10;
  private static final int REFUSAL_CHARACTERS = 1_000;
  private static final int NETWORK_TIMEOUT_MS = 60_000;
  private static final int INSERT_ROWS = 1_000;

  /** With its escapes, a statement stays below the 16 MiB that MariaDB accepts by default. */
  private static final int INSERT_BYTES = 4 * 1024 * 1024;

  record NewRow(@Nullable String threadId, String task) {}

  /** A full page has reached its limit of rows or bytes, so more rows may be due. */
  record Page(List<StoredRow> rows, boolean isFull, int nextLimit) {}

  private interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  private interface Rows<T> {
    T read(ResultSet rows) throws SQLException;
  }

  private interface Reset extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }

  OutboxTable {
    Objects.requireNonNull(dataSource, "dataSource");
    if (!name.matches("[a-z_][a-z0-9_]{0,49}")) {
      throw new IllegalArgumentException(
          "The table of an outbox has 1 to 50 characters of a-z, 0-9 and _, and no digit first: "
              + name);
    }
  }

  void create() throws SQLException {
    try {
      run(connection -> update(connection, Dialect.of(connection).create(name)));
    } catch (SQLException e) {
      // PostgreSQL reports a duplicate when another process creates the table at the same moment.
      if (!Arrays.asList("23505", "42P07", "42710").contains(e.getSQLState())) {
        throw e;
      }
    }
  }

  void insert(Connection transaction, String queue, List<NewRow> rows) throws SQLException {
    int start = 0;
    int bytes = 0;
    for (int end = 1; end <= rows.size(); end++) {
      bytes += rows.get(end - 1).task().getBytes(UTF_8).length;
      if (end == rows.size() || end - start == INSERT_ROWS || bytes >= INSERT_BYTES) {
        insertAtOnce(transaction, queue, rows.subList(start, end));
        start = end;
        bytes = 0;
      }
    }
  }

  private void insertAtOnce(Connection transaction, String queue, List<NewRow> rows)
      throws SQLException {
    warnings.checkWritten(transaction);
    String sql =
        "INSERT INTO %s (queue, thread_id, task, created_at_ms) VALUES %s"
            .formatted(name, String.join(", ", Collections.nCopies(rows.size(), "(?, ?, ?, ?)")));
    long nowMs = System.currentTimeMillis();
    try (var statement = transaction.prepareStatement(sql)) {
      int index = 0;
      for (NewRow row : rows) {
        statement.setString(++index, queue);
        statement.setString(++index, row.threadId());
        statement.setString(++index, row.task());
        statement.setLong(++index, nowMs);
      }
      statement.executeUpdate();
    }
  }

  Page readPage(long nowMs, List<String> fullQueues, int limit) throws SQLException {
    return run(connection -> {
      warnings.noteRelayed(connection);
      Dialect dialect = Dialect.of(connection);
      String sql = dialect.readPage(name, nowMs, fullQueues, limit, List.of());
      Page page = pageOf(query(connection, sql, OutboxTable::rowsOf), limit);
      if (page.rows().stream().allMatch(row -> row.weight() <= SMALL_TASK_BYTES)) {
        return page;
      }
      List<Long> ids = page.rows().stream().map(StoredRow::id).toList();
      String whole = dialect.readPage(name, nowMs, fullQueues, limit, ids);
      return new Page(
          query(connection, whole, OutboxTable::rowsOf), page.isFull(), page.nextLimit());
    });
  }

  private static Page pageOf(List<StoredRow> due, int limit) {
    int count = 0;
    long bytes = 0;
    while (count < due.size() && bytes + due.get(count).weight() <= PAGE_BYTES) {
      bytes += due.get(count++).weight();
    }
    return new Page(
        due.subList(0, count),
        due.size() == limit || count < due.size(),
        bytes * LARGE_PAGE_ROWS > (long) PAGE_BYTES * count ? LARGE_PAGE_ROWS : PAGE_ROWS);
  }

  private static List<StoredRow> rowsOf(ResultSet rows) throws SQLException {
    var read = new ArrayList<StoredRow>();
    while (rows.next()) {
      read.add(
          new StoredRow(
              rows.getLong(1),
              new String(rows.getBytes(2), UTF_8),
              rows.getBytes(3),
              rows.getLong(4),
              rows.getBytes(5)));
    }
    return read;
  }

  Outbox.Status readStatus() throws SQLException {
    String sql = "SELECT COUNT(*), COUNT(refusal), MIN(created_at_ms) FROM " + name;
    return run(connection -> query(connection, sql, OutboxTable::statusOf));
  }

  private static Outbox.Status statusOf(ResultSet row) throws SQLException {
    row.next();
    long pending = row.getLong(1);
    long ageMs = pending == 0 ? 0 : Math.max(0, System.currentTimeMillis() - row.getLong(3));
    return new Outbox.Status(pending, row.getLong(2), Duration.ofMillis(ageMs));
  }

  Outbox.Blocked readBlocked() throws SQLException {
    return run(
        connection -> query(connection, Dialect.of(connection).readBlocked(name), this::blockedOf));
  }

  private Outbox.Blocked blockedOf(ResultSet rows) throws SQLException {
    long count = 0;
    var threads = new ArrayList<Outbox.BlockedThread>();
    while (rows.next()) {
      count = rows.getLong(1);
      String threadId = new String(HexFormat.of().parseHex(rows.getString(2)), UTF_8);
      long id = rows.getLong(3);
      String code = rows.getString(4).split(":", 2)[0];
      threads.add(new Outbox.BlockedThread(threadId, id, code, adviceFor(id, code)));
    }
    return new Outbox.Blocked(count, List.copyOf(threads));
  }

  private String adviceFor(long id, String code) {
    if (code.equals("queue_full")) {
      return "It goes on when the queue has room.";
    }
    return "%s, or drop its task with: DELETE FROM %s WHERE id = %s"
        .formatted(
            code.equals("dedup_conflict")
                ? "Give the row a key of its own"
                : "Fix the cause that the row's column refusal names",
            name,
            id);
  }

  /** Returns the refusal as it is stored. */
  String markRefused(long id, String refusal, long retryAtMs) throws SQLException {
    String ascii = TaskText.toAscii(refusal);
    String stored = ascii.substring(0, Math.min(ascii.length(), REFUSAL_CHARACTERS));
    String sql = "UPDATE " + name + " SET refusal = ?, retry_at_ms = ? WHERE id = ?";
    return run(connection -> {
      try (var statement = connection.prepareStatement(sql)) {
        statement.setString(1, stored);
        statement.setLong(2, retryAtMs);
        statement.setLong(3, id);
        statement.executeUpdate();
        return stored;
      }
    });
  }

  void delete(List<Long> ids) throws SQLException {
    run(connection -> update(connection, Dialect.of(connection).delete(name, ids)));
  }

  /**
   * Not prepared, because a driver's cache keeps each new text on the server. With parameters,
   * PostgreSQL could keep the plan of an empty table for a backlog.
   */
  private static <T> T query(Connection connection, String sql, Rows<T> reader)
      throws SQLException {
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      return reader.read(rows);
    }
  }

  private static int update(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    }
  }

  /** The pool is the application's, so it may have any defaults, and must get them back. */
  private <T> T run(Work<T> work) throws SQLException {
    try (var connection = dataSource.getConnection();
        var timeout = limitWaits(connection);
        var autoCommit = commitAtOnce(connection);
        var isolation = hideUncommittedRows(connection)) {
      return work.run(connection);
    }
  }

  /** By default, drivers wait forever for a server that has vanished. */
  private static Reset limitWaits(Connection connection) throws SQLException {
    if (connection.getNetworkTimeout() != 0) {
      return () -> {};
    }
    connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MS);
    return () -> connection.setNetworkTimeout(Runnable::run, 0);
  }

  private static Reset commitAtOnce(Connection connection) throws SQLException {
    if (connection.getAutoCommit()) {
      return () -> {};
    }
    connection.setAutoCommit(true);
    return () -> connection.setAutoCommit(false);
  }

  private static Reset hideUncommittedRows(Connection connection) throws SQLException {
    int level = connection.getTransactionIsolation();
    int needed = Dialect.of(connection).isolationInPlaceOf(level);
    if (level == needed) {
      return () -> {};
    }
    connection.setTransactionIsolation(needed);
    return () -> connection.setTransactionIsolation(level);
  }
}
