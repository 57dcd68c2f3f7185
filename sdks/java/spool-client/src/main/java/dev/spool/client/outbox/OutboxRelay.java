package dev.spool.client.outbox;

import dev.spool.client.SpoolException;
import dev.spool.client.internal.Outages;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A daemon thread that moves committed tasks to Spool, through outages of Spool and of the
 * database. Any number of relays may run on one table, also beside {@code spool relay}.
 *
 * <p>The relay logs the start of an outage and each refused row as errors. It warns at its start if
 * its key lacks the scope {@code enqueue}. Rows that are unsent at a shutdown stay in the table for
 * the next relay.
 */
public final class OutboxRelay implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());
  private static final long FIRST_BACKOFF_MS = 200;
  private static final long LONGEST_BACKOFF_MS = 5_000;
  private static final long LONGEST_RETRY_AFTER_MS = 30_000;
  private static final long CLOSE_TIMEOUT_MS = 2_000;

  private final PageRelay pages;
  private final BatchSender sender;
  private final long pollMs;
  private final Outages outages = new Outages();
  private final Thread thread = new Thread(this::run, "spool-outbox-relay");
  private final AtomicLong failures = new AtomicLong();
  // A driver or a pool can swallow an interrupt.
  private volatile boolean isOpen = true;
  private volatile @Nullable Throwable problem;

  private OutboxRelay(PageRelay pages, BatchSender sender, long pollMs) {
    this.pages = pages;
    this.sender = sender;
    this.pollMs = pollMs;
  }

  static OutboxRelay start(PageRelay pages, BatchSender sender, long pollMs) {
    var relay = new OutboxRelay(pages, sender, pollMs);
    relay.thread.setDaemon(true);
    relay.thread.start();
    return relay;
  }

  /** Returns why the last round failed. A refused row fails no round. */
  public Optional<Throwable> problem() {
    return Optional.ofNullable(problem);
  }

  /** Returns how many rows it has sent and deleted. Two relays can count the same row. */
  public long relayed() {
    return pages.relayed();
  }

  /** Returns how many rounds have failed. */
  public long failures() {
    return failures.get();
  }

  /**
   * Aborts a request, and waits up to 2 seconds for a statement. The next relay sends the remaining
   * rows.
   */
  @Override
  public void close() {
    isOpen = false;
    thread.interrupt();
    try {
      thread.join(CLOSE_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    if (sender.lacksScope()) {
      LOG.log(
          Level.WARNING,
          "The API key lacks the scope enqueue, so the outbox relay cannot send the rows of "
              + pages.tableName()
              + ".");
    }
    long backoffMs = FIRST_BACKOFF_MS;
    while (isOpen) {
      long pauseMs = pollMs;
      try {
        relayRound();
      } catch (SQLException | RuntimeException | Error e) {
        if (!isOpen) {
          return;
        }
        backoffMs =
            problem == null ? FIRST_BACKOFF_MS : Math.min(2 * backoffMs, LONGEST_BACKOFF_MS);
        pauseMs =
            Math.max(
                retryAfterMs(e), ThreadLocalRandom.current().nextLong(backoffMs / 2, backoffMs));
        logFailure(e);
        problem = e;
        failures.incrementAndGet();
      }
      try {
        Thread.sleep(pauseMs);
      } catch (InterruptedException e) {
        // Only close() ends the relay.
      }
    }
  }

  private void relayRound() throws SQLException {
    var round = new RoundClock(System.currentTimeMillis());
    boolean hasMore = true;
    while (hasMore && isOpen) {
      hasMore = pages.relayPage(round);
      round.endPage(System.currentTimeMillis());
      problem = null;
      if (outages.end()) {
        LOG.log(Level.WARNING, "The outbox relay of " + pages.tableName() + " works again.");
      }
    }
  }

  private void logFailure(Throwable error) {
    String cause = error instanceof SpoolException e ? e.code() : error.getClass().getName();
    Outages.Line line = outages.fail(cause, System.nanoTime() / 1_000_000);
    if (line == Outages.Line.NONE) {
      return;
    }
    boolean isStart = line == Outages.Line.START;
    boolean isExpected = error instanceof SpoolException || error instanceof SQLException;
    // An error tracker makes an event of each error, and one is enough for an outage.
    LOG.log(
        isStart ? Level.ERROR : Level.WARNING,
        "The outbox relay failed to send the rows of %s, and tries again: %s"
            .formatted(pages.tableName(), error),
        isStart && !isExpected ? error : null);
  }

  private static long retryAfterMs(Throwable error) {
    return error instanceof SpoolException e
        ? Math.min(e.retryAfter().orElse(Duration.ZERO).toMillis(), LONGEST_RETRY_AFTER_MS)
        : 0;
  }
}
