package dev.spool.client;

import static java.util.Objects.requireNonNull;

/** The queue, type and payload class of a kind of task, for its producers and its handler. */
public final class TaskDefinition<P> {
  private final String queue;
  private final String type;
  private final Class<P> payloadType;

  private TaskDefinition(String queue, String type, Class<P> payloadType) {
    this.queue = Checks.queue(queue);
    this.type = Checks.label("type", type);
    this.payloadType = requireNonNull(payloadType, "payloadType");
  }

  /** Use {@code Void.class} for tasks whose payload is null, and wrap a list in a record. */
  public static <P> TaskDefinition<P> of(String queue, String type, Class<P> payloadType) {
    return new TaskDefinition<>(queue, type, payloadType);
  }

  /**
   * A task that knows its queue, so you can leave the queue out when you enqueue it.
   *
   * <p>With Jackson, the enqueue throws {@link IllegalArgumentException} if the payload class is or
   * contains an abstract type without type information, such as a plain sealed interface.
   */
  public NewTask task(P payload) {
    return NewTask.definedBy(this, payload);
  }

  public String queue() {
    return queue;
  }

  public String type() {
    return type;
  }

  public Class<P> payloadType() {
    return payloadType;
  }

  @Override
  public String toString() {
    return "type " + type + " of queue " + queue;
  }
}
