package dev.spool.spring;

import dev.spool.client.Task;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.util.Assert;

/** The handlers of an application, by queue. A lazy bean can add some while the workers run. */
final class FoundHandlers {
  private final Map<String, List<FoundHandler<?>>> queues = new ConcurrentHashMap<>();

  Set<String> queues() {
    return new TreeSet<>(queues.keySet());
  }

  List<FoundHandler<?>> of(String queue) {
    return queues.getOrDefault(queue, List.of());
  }

  /** Producers choose types freely, so only those of handlers become tags. */
  String typeTagOf(Task<?> task) {
    return task.type()
        .filter(type -> of(task.queue()).stream().anyMatch(handler -> type.equals(handler.type())))
        .orElse("other");
  }

  synchronized void add(String queue, FoundHandler<?> handler) {
    requireFree(queue, handler);
    queues.put(queue, Stream.concat(of(queue).stream(), Stream.of(handler)).toList());
  }

  /** Adds all of the handlers, or none. */
  synchronized void addAll(FoundHandlers added) {
    added.queues.forEach((queue, handlers) -> handlers.forEach(one -> requireFree(queue, one)));
    added.queues.forEach((queue, handlers) -> handlers.forEach(one -> add(queue, one)));
  }

  private void requireFree(String queue, FoundHandler<?> handler) {
    for (FoundHandler<?> other : of(queue)) {
      Assert.state(
          !Objects.equals(other.type(), handler.type()),
          () -> other + " has the same queue and type as " + handler + ".");
    }
  }
}
