package dev.spool.client.outbox;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Warns of rows that will not do what their writer expects. Each warning is logged once. */
final class Warnings {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  private final Set<String> given = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Database relayed;

  private record Database(String url, @Nullable String name) {
    static Database of(Connection connection) throws SQLException {
      String url = String.valueOf(connection.getMetaData().getURL());
      int parameters = url.indexOf('?');
      return new Database(
          parameters < 0 ? url : url.substring(0, parameters), connection.getCatalog());
    }
  }

  void noteRelayed(Connection connection) throws SQLException {
    relayed = Database.of(connection);
  }

  /** The warning quotes no URL, which can have a password. */
  void checkWritten(Connection transaction) throws SQLException {
    Database read = relayed;
    if (read == null) {
      return;
    }
    Database written = Database.of(transaction);
    if (!written.equals(read)) {
      warn(
          ("A task is written to the database %s, but the relay of this outbox reads the database"
                  + " %s through another connection. Run a relay for each database, or the task"
                  + " is never sent.")
              .formatted(written.name(), read.name()));
    }
  }

  private void warn(String message) {
    if (given.add(message)) {
      LOG.log(Level.WARNING, message);
    }
  }
}
