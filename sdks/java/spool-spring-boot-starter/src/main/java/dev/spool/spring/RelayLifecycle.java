package dev.spool.spring;

import dev.spool.client.outbox.Outbox;
import dev.spool.client.outbox.OutboxRelay;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Runs the relay until the web server and the handlers, which write rows, have stopped. */
final class RelayLifecycle implements SmartLifecycle {
  private final Outbox outbox;
  private final SpoolProperties.Relay settings;
  private volatile @Nullable OutboxRelay relay;
  private volatile boolean isRunning;

  RelayLifecycle(Outbox outbox, SpoolProperties.Relay settings) {
    this.outbox = outbox;
    this.settings = settings;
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

  @Override
  public void start() {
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
