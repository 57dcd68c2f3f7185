package dev.spool.spring;

import dev.spool.client.EnqueueObserver;
import dev.spool.client.Middleware;
import dev.spool.client.PauseLimitKeyException;
import dev.spool.client.Task;
import dev.spool.client.internal.Choices;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/** Observes enqueues and attempts with Micrometer. The trace travels in the task's traceparent. */
final class SpoolObservations implements EnqueueObserver {
  private static final String TRACEPARENT = "traceparent";

  private final Supplier<ObservationRegistry> registry;

  /** Looks for the registry late, because one of its handlers may depend on the client. */
  SpoolObservations(ObjectProvider<ObservationRegistry> registries) {
    registry = SingletonSupplier.of(() -> registries.getIfUnique(() -> ObservationRegistry.NOOP));
  }

  @Override
  public <T> T around(String queue, Function<@Nullable String, T> enqueue) {
    if (registry.get().isNoop()) {
      return enqueue.apply(null);
    }
    var headers = new HashMap<String, String>();
    var context = new SenderContext<Map<String, String>>(Map::put);
    context.setCarrier(headers);
    return Observation.createNotStarted("spool.enqueue", () -> context, registry.get())
        .contextualName(queue + " send")
        .lowCardinalityKeyValue("queue", queue)
        .observe(() -> enqueue.apply(headers.get(TRACEPARENT)));
  }

  Middleware ofAttempts(Function<Task<?>, String> typeTag) {
    return (task, next) -> {
      if (registry.get().isNoop()) {
        return next.call();
      }
      var context =
          new ReceiverContext<Task<?>>((carrier, name) ->
              name.equals(TRACEPARENT) ? carrier.traceparent().orElse(null) : null);
      context.setCarrier(task);
      var observation =
          Observation.createNotStarted("spool.attempt", () -> context, registry.get())
              .contextualName(task.queue() + " process")
              .lowCardinalityKeyValue("queue", task.queue())
              .lowCardinalityKeyValue("type", typeTag.apply(task))
              .highCardinalityKeyValue("spool.task.id", task.id())
              .highCardinalityKeyValue("spool.task.attempt", Integer.toString(task.attempt()))
              .start();
      try (var ignored = observation.openScope()) {
        return next.call();
      } catch (Throwable e) {
        // A pause gives the task back, which is no failure.
        if (!(Choices.in(e) instanceof PauseLimitKeyException && task.limitKey().isPresent())) {
          observation.error(e);
        }
        throw e;
      } finally {
        observation.stop();
      }
    };
  }
}
