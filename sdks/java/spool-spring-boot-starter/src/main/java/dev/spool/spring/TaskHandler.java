package dev.spool.spring;

import static java.util.Objects.requireNonNull;

import dev.spool.client.Handler;
import dev.spool.client.TaskDefinition;

/**
 * A bean that gives a {@link TaskDefinition} its handler. Unlike with {@link SpoolHandler}, the
 * compiler checks that both have the same payload. The payload is always validated as with
 * {@code @Valid}.
 *
 * <p>An example is {@code TaskHandler.of(Tasks.REMIND, reminders::send)}, where {@code reminders}
 * is an injected service.
 */
public final class TaskHandler<P> {
  final TaskDefinition<P> definition;
  final Handler<P> handler;

  private TaskHandler(TaskDefinition<P> definition, Handler<P> handler) {
    this.definition = requireNonNull(definition, "definition");
    this.handler = requireNonNull(handler, "handler");
  }

  /**
   * Refer to the method of an injected bean, and not of {@code this}, so that
   * {@code @Transactional} applies.
   *
   * <p>The application does not start if the function directly calls a transactional method of
   * another bean that would commit after an interrupt.
   *
   * <p>The function must not leave its work to a {@code void} method with {@code @Async}. The
   * starter warns of such a call. It also warns if the function returns the {@code Mono} or {@code
   * Flux} of a method, because the worker does not subscribe to a result.
   */
  public static <P> TaskHandler<P> of(TaskDefinition<P> definition, Handler<P> handler) {
    return new TaskHandler<>(definition, handler);
  }
}
