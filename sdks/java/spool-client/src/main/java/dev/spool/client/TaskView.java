package dev.spool.client;

import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task as Spool hands it out for an attempt. */
public class TaskView<P> extends TaskFields {
  private final Type payloadType;
  private volatile @Nullable P payload;

  TaskView(Json fields, Codec codec, Type payloadType) {
    super(fields, codec);
    this.payloadType = payloadType;
  }

  /**
   * The payload. It is null only if the producer enqueued null.
   *
   * @throws InvalidPayloadException if it does not fit the class. A worker calls no handler for
   *     such a task.
   */
  @SuppressWarnings("unchecked") // The codec returns an instance of payloadType.
  public P payload() {
    if (payload == null) {
      try {
        payload = (P) codec.decode(fields.raw("payload"), payloadType);
      } catch (IllegalArgumentException e) {
        throw new InvalidPayloadException(payloadType, e);
      }
    }
    return payload;
  }

  /** The number of this attempt, starting at 1. */
  public int attempt() {
    return (int) fields.number("attempt", 1);
  }

  /** The token for fencing. Each later lease in the same thread has a greater token. */
  public long leaseToken() {
    return Long.parseLong(fields.string("leaseToken"));
  }

  /** The W3C trace context of the producer. */
  public Optional<String> traceparent() {
    return fields.findString("traceparent");
  }
}
