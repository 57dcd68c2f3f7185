package dev.spool.client.outbox;

import dev.spool.client.SpoolException;
import dev.spool.client.outbox.StoredRow.Malformed;
import dev.spool.client.outbox.StoredRow.Valid;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Relays one page of rows at a time. It takes no lock: it sends a row only after Spool has the
 * earlier rows of its thread, and the key of a row makes a second sending harmless.
 */
final class PageRelay {
  private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());

  /** Workers make room in a full queue all the time, so a longer pause would leave them idle. */
  private static final long FULL_PAUSE_MS = 1_000;

  /**
   * How long a slow page collects confirmed rows before it deletes them. Spool remembers a row only
   * for the outbox's window, and a relay that is killed often must still get ahead.
   */
  private static final long DELETE_EVERY_MS = 1_000;

  private final OutboxTable table;
  private final BatchSender sender;
  private final long dedupWindowMs;
  private final long refusedRetryMs;
  private final AtomicLong relayed = new AtomicLong();
  private final Map<String, Pause> fullQueues = new HashMap<>();
  private final List<Long> confirmedIds = new ArrayList<>();
  private long deleteAtMs;
  private int pageLimit = OutboxTable.PAGE_ROWS;

  private record Pause(long retryAtMs, long quietUntilMs) {}

  PageRelay(OutboxTable table, BatchSender sender, long dedupWindowMs, long refusedRetryMs) {
    this.table = table;
    this.sender = sender;
    this.dedupWindowMs = dedupWindowMs;
    this.refusedRetryMs = refusedRetryMs;
  }

  String tableName() {
    return table.name();
  }

  long relayed() {
    return relayed.get();
  }

  /** Returns whether the page was full. */
  boolean relayPage(RoundClock round) throws SQLException {
    long nowMs = round.nowMs();
    List<String> full = fullQueues.keySet().stream().filter(name -> isFull(name, nowMs)).toList();
    OutboxTable.Page page = table.readPage(nowMs, full, pageLimit);
    pageLimit = page.nextLimit();
    List<Batch> batches = Batch.allOf(withoutMalformed(page.rows(), round));
    var heldThreads = new HashSet<String>();
    var outages = new ArrayList<SpoolException>();
    deleteAtMs = System.currentTimeMillis() + DELETE_EVERY_MS;
    try {
      for (Batch batch : batches) {
        send(batch, round, heldThreads, outages);
      }
    } finally {
      deleteConfirmed();
    }
    if (!outages.isEmpty()) {
      throw outages.getFirst();
    }
    return page.isFull();
  }

  private void deleteConfirmed() throws SQLException {
    if (confirmedIds.isEmpty()) {
      return;
    }
    List<Long> ids = List.copyOf(confirmedIds);
    confirmedIds.clear();
    table.delete(ids);
    relayed.addAndGet(ids.size());
    deleteAtMs = System.currentTimeMillis() + DELETE_EVERY_MS;
  }

  private List<Valid> withoutMalformed(List<StoredRow> page, RoundClock round) throws SQLException {
    var rows = new ArrayList<Valid>();
    var held = new HashSet<@Nullable String>();
    for (StoredRow row : page) {
      StoredRow.Checked checked = row.check(dedupWindowMs);
      if (checked instanceof Malformed malformed) {
        held.add(row.threadHex());
        held.add(malformed.otherThreadHex());
        round.noteRefusal(row.id());
        refuse(row.id(), malformed.refusal());
      } else if (checked instanceof Valid valid
          && (row.threadHex() == null || !held.contains(row.threadHex()))) {
        rows.add(valid);
      }
    }
    return rows;
  }

  private void send(
      Batch batch, RoundClock round, Set<String> heldThreads, List<SpoolException> outages)
      throws SQLException {
    if (isFull(batch.queue(), round.nowMs())) {
      batch.rows().stream().map(Valid::threadId).filter(Objects::nonNull).forEach(heldThreads::add);
      return;
    }
    List<Valid> rows =
        batch.rows().stream().filter(row -> !heldThreads.contains(row.threadId())).toList();
    if (rows.isEmpty()) {
      return;
    }
    if (System.currentTimeMillis() >= deleteAtMs) {
      deleteConfirmed();
    }
    var rejection = sender.send(batch.queue(), rows.stream().map(Valid::json).toList());
    if (rejection.isEmpty()) {
      rows.forEach(row -> confirmedIds.add(row.id()));
    } else if (rows.size() > 1) {
      for (Valid row : rows) {
        send(new Batch(batch.queue(), List.of(row)), round, heldThreads, outages);
      }
    } else {
      Valid row = rows.getFirst();
      round.noteRefusal(row.id());
      if (row.threadId() != null) {
        heldThreads.add(row.threadId());
      }
      if (rejection.get().error().code().equals("queue_full")) {
        pauseQueueOf(row, rejection.get().refusal());
      } else if (rejection.get().concernsTasks()) {
        refuse(row.id(), rejection.get().refusal());
      } else {
        outages.add(rejection.get().error());
      }
    }
  }

  private boolean isFull(String queue, long nowMs) {
    Pause pause = fullQueues.get(queue);
    return pause != null && pause.retryAtMs() > nowMs;
  }

  /** Marks only one row, because marking each row of a flood would delay the other queues. */
  private void pauseQueueOf(Valid row, String refusal) throws SQLException {
    long nowMs = System.currentTimeMillis();
    long retryAtMs = nowMs + Math.min(FULL_PAUSE_MS, refusedRetryMs);
    String stored = table.markRefused(row.id(), refusal, retryAtMs);
    long quietUntilMs = fullQueues.getOrDefault(row.queue(), new Pause(0, 0)).quietUntilMs();
    if (quietUntilMs <= nowMs) {
      quietUntilMs = nowMs + refusedRetryMs;
      LOG.log(Level.ERROR, "The rows of a full queue wait in " + table.name() + ": " + stored);
    }
    fullQueues.put(row.queue(), new Pause(retryAtMs, quietUntilMs));
  }

  private void refuse(long id, String refusal) throws SQLException {
    String stored = table.markRefused(id, refusal, System.currentTimeMillis() + refusedRetryMs);
    LOG.log(Level.ERROR, "Row " + id + " of " + table.name() + " is refused: " + stored);
  }
}
