package dev.spool.client.outbox;

import dev.spool.client.SpoolException;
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
 */
public final class OutboxRelay implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(OutboxRelay.class.getName());
  private static final long FIRST_BACKOFF_MS = 200;
  private static final long LONGEST_BACKOFF_MS = 5_000;
  private static final long LONGEST_RETRY_AFTER_MS = 30_000;
  private static final long CLOSE_TIMEOUT_MS = 2_000;

  private final PageRelay pages;
  private final long pollMs;
  private final Thread thread = new Thread(this::run, "spool-outbox-relay");
  private final AtomicLong failures = new AtomicLong();
  // A driver or a pool can swallow an interrupt.
  private volatile boolean isOpen = true;
  private volatile @Nullable Throwable problem;

  private OutboxRelay(PageRelay pages, long pollMs) {
    this.pages = pages;
    this.pollMs = pollMs;
  }

  static OutboxRelay start(PageRelay pages, long pollMs) {
    var relay = new OutboxRelay(pages, pollMs);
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
        // An error tracker makes an event of each error, and one is enough for an outage.
        LOG.log(
            problem == null ? Level.ERROR : Level.WARNING,
            "The outbox relay failed, and tries again: " + e,
            problem == null ? e : null);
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
      if (problem != null) {
        problem = null;
        LOG.log(Level.INFO, "The outbox relay works again.");
      }
    }
  }

  private static long retryAfterMs(Throwable error) {
    return error instanceof SpoolException e
        ? Math.min(e.retryAfter().orElse(Duration.ZERO).toMillis(), LONGEST_RETRY_AFTER_MS)
        : 0;
  }
}
