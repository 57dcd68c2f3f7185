package dev.spool.spring;

import dev.spool.client.SpoolWorker;
import dev.spool.client.Task;
import dev.spool.client.WorkerListener;
import dev.spool.client.outbox.Outbox;
import dev.spool.client.outbox.OutboxRelay;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Configuration;

/** No MeterBinder, because a binder can be called before the beans with handlers exist. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterRegistry.class)
class SpoolMeters implements SmartInitializingSingleton {
  private final ObjectProvider<MeterRegistry> registries;
  private final WorkerLifecycle workers;
  private final ObjectProvider<RelayLifecycle> relays;

  SpoolMeters(
      ObjectProvider<MeterRegistry> registries,
      WorkerLifecycle workers,
      ObjectProvider<RelayLifecycle> relays) {
    this.registries = registries;
    this.workers = workers;
    this.relays = relays;
  }

  @Override
  public void afterSingletonsInstantiated() {
    registries.ifUnique(registry -> {
      workers.listen(queue -> bindWorker(registry, queue));
      relays.ifAvailable(relay -> bindRelay(registry, relay));
    });
  }

  private WorkerListener bindWorker(MeterRegistry registry, String queue) {
    Supplier<Optional<SpoolWorker>> worker =
        () -> Optional.ofNullable(workers.workers().get(queue));
    Gauge.builder("spool.worker.running", () -> worker.get().map(SpoolWorker::running).orElse(0))
        .tag("queue", queue)
        .register(registry);
    Gauge.builder("spool.worker.slots", () -> worker.get().map(SpoolWorker::concurrency).orElse(0))
        .tag("queue", queue)
        .register(registry);
    FoundHandlers handlers = workers.handlers();
    return new WorkerListener() {
      @Override
      public void onEnd(Task<?> task, Outcome outcome, Duration duration) {
        Timer.builder("spool.worker.attempts")
            .tag("queue", queue)
            .tag("type", handlers.typeTagOf(task))
            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
            .register(registry)
            .record(duration);
      }
    };
  }

  /** In Prometheus, these have the names of the metrics of {@code spool relay}. */
  private static void bindRelay(MeterRegistry registry, RelayLifecycle relay) {
    Gauge.builder(
            "spool.outbox.relay.up", () -> relay.isRunning() && relay.problem().isEmpty() ? 1 : 0)
        .register(registry);
    FunctionCounter.builder(
            "spool.outbox.relayed", relay, it -> it.relay().map(OutboxRelay::relayed).orElse(0L))
        .register(registry);
    FunctionCounter.builder(
            "spool.outbox.failures", relay, it -> it.relay().map(OutboxRelay::failures).orElse(0L))
        .register(registry);
    var backlog = new SharedQuery<>(relay.outbox()::status, 1_000);
    Gauge.builder("spool.outbox.pending.rows", () -> figure(backlog.read(), Outbox.Status::pending))
        .register(registry);
    Gauge.builder("spool.outbox.refused.rows", () -> figure(backlog.read(), Outbox.Status::refused))
        .register(registry);
    TimeGauge.builder(
            "spool.outbox.oldest.age",
            () -> figure(backlog.read(), status -> status.oldestAge().toMillis()),
            TimeUnit.MILLISECONDS)
        .register(registry);
    Gauge.builder(
            "spool.outbox.blocked.threads", () -> figure(relay.blocked(), Outbox.Blocked::count))
        .register(registry);
  }

  private static <T> Number figure(Optional<T> result, Function<T, Number> part) {
    return result.map(part).orElse(Double.NaN);
  }
}
