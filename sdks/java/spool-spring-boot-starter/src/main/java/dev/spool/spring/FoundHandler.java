package dev.spool.spring;

import dev.spool.client.Handler;
import dev.spool.client.SpoolWorker;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** An annotated method or a {@link TaskHandler}. Without a type, it gets all other tasks. */
record FoundHandler<P>(String name, @Nullable String type, Type payloadType, Handler<P> handler) {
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
