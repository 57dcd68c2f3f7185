package dev.spool.spring;

import dev.spool.client.outbox.Outbox;
import dev.spool.client.outbox.OutboxRelay;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Runs the relay until the web server and the handlers, which write rows, have stopped. */
final class RelayLifecycle implements SmartLifecycle {
  private static final System.Logger LOG = System.getLogger(RelayLifecycle.class.getName());
  private static final String ROUTING =
      "The outbox has a routing DataSource, and this relay reads only the database that it chooses"
          + " outside a request. Rows in its other databases are not sent. Run a relay for each"
          + " database that gets rows, and set spool.outbox.relay.enabled=false.";

  /** Half of the time that Kubernetes gives a probe by default. */
  private static final long BLOCKED_WAIT_MS = 500;

  private final Outbox outbox;
  private final SpoolProperties.Relay settings;
  private final boolean isRouting;
  private final SharedQuery<Outbox.Blocked> blocked;
  private volatile @Nullable OutboxRelay relay;
  private volatile Outbox.Blocked lastBlocked = new Outbox.Blocked(0, List.of());
  private volatile boolean isRunning;

  RelayLifecycle(Outbox outbox, SpoolProperties.Relay settings, boolean isRouting) {
    this.outbox = outbox;
    this.settings = settings;
    this.isRouting = isRouting;
    this.blocked = new SharedQuery<>(outbox::blocked, BLOCKED_WAIT_MS);
  }

  Outbox outbox() {
    return outbox;
  }

  /** Also after the stop, for the last export of its counters. */
  Optional<OutboxRelay> relay() {
    return Optional.ofNullable(relay);
  }

  Optional<Throwable> problem() {
    return relay().flatMap(OutboxRelay::problem);
  }

  Optional<Outbox.Blocked> blocked() {
    return blocked.read();
  }

  /** The rows that stay unsent although the relay works. A restart would not help them. */
  Map<String, Object> healthDetails() {
    var details = new TreeMap<String, Object>();
    if (isRouting) {
      details.put("relay:routing", ROUTING);
    }
    Outbox.Blocked found = blocked().orElse(lastBlocked);
    lastBlocked = found;
    if (found.count() > 0) {
      details.put("relay:blockedThreads", found.count());
      for (Outbox.BlockedThread thread : found.threads()) {
        details.put(
            "relay:thread:" + thread.threadId(),
            "Waits behind row %s (%s). %s"
                .formatted(thread.rowId(), thread.code(), thread.advice()));
      }
    }
    return details;
  }

  @Override
  public void start() {
    if (isRouting) {
      LOG.log(Level.WARNING, ROUTING);
    }
    relay = outbox.startRelay(settings.pollInterval(), settings.refusedRetryDelay());
    isRunning = true;
  }

  @Override
  public void stop() {
    relay().ifPresent(OutboxRelay::close);
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return WorkerLifecycle.PHASE - 1024;
  }
}
