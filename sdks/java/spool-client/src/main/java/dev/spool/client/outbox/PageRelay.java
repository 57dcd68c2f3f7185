package dev.spool.client.outbox;

import dev.spool.client.SpoolException;
import dev.spool.client.outbox.StoredRow.Malformed;
import dev.spool.client.outbox.StoredRow.Valid;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Relays one page of rows at a time. It takes no lock: it sends a row only after Spool has the
 * earlier rows of its thread, and the key of a row makes a second sending harmless.
 */
final class PageRelay {
  private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

  private final OutboxTable table;
  private final BatchSender sender;
  private final long dedupWindowMs;
  private final long refusedRetryMs;
  private final AtomicLong relayed = new AtomicLong();

  private record Batch(String queue, List<Valid> rows) {
    boolean hasThreadOf(Valid row) {
      return row.threadId() != null
          && rows.stream().anyMatch(own -> row.threadId().equals(own.threadId()));
    }
  }

  PageRelay(OutboxTable table, BatchSender sender, long dedupWindowMs, long refusedRetryMs) {
    this.table = table;
    this.sender = sender;
    this.dedupWindowMs = dedupWindowMs;
    this.refusedRetryMs = refusedRetryMs;
  }

  long relayed() {
    return relayed.get();
  }

  /** Returns whether the page was full. */
  boolean relayPage(long nowMs) throws SQLException {
    List<StoredRow> page = table.readPage(nowMs);
    var heldThreads = new HashSet<String>();
    var outages = new ArrayList<SpoolException>();
    for (Batch batch : batchesOf(withoutMalformed(page))) {
      send(batch, heldThreads, outages);
    }
    if (!outages.isEmpty()) {
      throw outages.get(0);
    }
    return page.size() == OutboxTable.PAGE_ROWS;
  }

  private List<Valid> withoutMalformed(List<StoredRow> page) throws SQLException {
    var rows = new ArrayList<Valid>();
    var held = new HashSet<@Nullable String>();
    for (StoredRow row : page) {
      StoredRow.Checked checked = row.check(dedupWindowMs);
      if (checked instanceof Malformed malformed) {
        held.add(row.threadHex());
        held.add(malformed.otherThreadHex());
        refuse(row.id(), malformed.refusal());
      } else if (checked instanceof Valid valid
          && (row.threadHex() == null || !held.contains(row.threadHex()))) {
        rows.add(valid);
      }
    }
    return rows;
  }

  /** Batches that are sent in turn keep the order of each thread, also across queues. */
  private static Deque<Batch> batchesOf(List<Valid> rows) {
    var batches = new ArrayDeque<Batch>();
    for (Valid row : rows) {
      Batch last = null;
      for (Batch batch : batches) {
        if (batch.queue().equals(row.queue()) || batch.hasThreadOf(row)) {
          last = batch;
        }
      }
      if (last == null || !last.queue().equals(row.queue())) {
        last = new Batch(row.queue(), new ArrayList<>());
        batches.add(last);
      }
      last.rows().add(row);
    }
    return batches;
  }

  private void send(Batch batch, Set<String> heldThreads, List<SpoolException> outages)
      throws SQLException {
    List<Valid> rows =
        batch.rows().stream().filter(row -> !heldThreads.contains(row.threadId())).toList();
    if (rows.isEmpty()) {
      return;
    }
    var rejection = sender.send(batch.queue(), rows.stream().map(Valid::json).toList());
    if (rejection.isEmpty()) {
      table.delete(rows.stream().map(Valid::id).toList());
      relayed.addAndGet(rows.size());
    } else if (rows.size() > 1) {
      for (Valid row : rows) {
        send(new Batch(batch.queue(), List.of(row)), heldThreads, outages);
      }
    } else {
      Valid row = rows.get(0);
      if (row.threadId() != null) {
        heldThreads.add(row.threadId());
      }
      if (rejection.get().concernsTasks()) {
        refuse(row.id(), rejection.get().refusal());
      } else {
        outages.add(rejection.get().error());
      }
    }
  }

  private void refuse(long id, String refusal) throws SQLException {
    String stored = table.markRefused(id, refusal, System.currentTimeMillis() + refusedRetryMs);
    LOG.log(Level.ERROR, "Row " + id + " of " + table.name() + " is refused: " + stored);
  }
}
