package dev.spool.spring;

import dev.spool.client.Handler;
import dev.spool.client.SpoolWorker;
import dev.spool.client.Task;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An annotated method or a {@link TaskHandler}. Without a type, it gets all other tasks. */
record FoundHandler<P>(String name, @Nullable String type, Type payloadType, Handler<P> handler) {
  /** Producers choose types freely, so only those of handlers become tags. */
  static Function<Task<?>, String> typeTagOf(List<FoundHandler<?>> handlers) {
    Set<String> types =
        handlers.stream()
            .map(FoundHandler::type)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    return task -> task.type().filter(types::contains).orElse("other");
  }

  void addTo(SpoolWorker.Builder worker) {
    if (type == null) {
      worker.handleOthers(payloadType, handler);
    } else {
      worker.handle(type, payloadType, handler);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
