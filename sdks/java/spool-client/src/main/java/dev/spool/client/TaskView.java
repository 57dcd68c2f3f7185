package dev.spool.client;

import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of a task. */
public class TaskView<P> {
  final Json fields;
  final Codec codec;
  private final Type payloadType;
  private volatile @Nullable P payload;

  TaskView(Json fields, Codec codec, Type payloadType) {
    this.fields = fields;
    this.codec = codec;
    this.payloadType = payloadType;
  }

  /** The id, which is the same in every attempt. */
  public String id() {
    return fields.string("id");
  }

  /** The name of the queue. */
  public String queue() {
    return fields.string("queue");
  }

  /** The kind of work. */
  public Optional<String> type() {
    return fields.findString("type");
  }

  /** The thread, whose tasks run one at a time. */
  public Optional<String> threadId() {
    return fields.findString("threadId");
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

  /** How many attempts the task gets in total. */
  public int maxAttempts() {
    return (int) fields.number("maxAttempts", 5);
  }

  /** From 0 (most urgent) to 9. */
  public int priority() {
    return (int) fields.number("priority", 5);
  }

  /** The key for the per-key limits of the queue. */
  public Optional<String> limitKey() {
    return fields.findString("limitKey");
  }

  /** The labels of the task. */
  public List<String> tags() {
    return fields.has("tags") ? fields.list("tags", String.class) : List.of();
  }

  /** The token for fencing. Each later lease in the same thread has a greater token. */
  public long leaseToken() {
    return Long.parseLong(fields.string("leaseToken"));
  }

  /** When Spool stored the task. */
  public Instant enqueuedAt() {
    return Instant.parse(fields.string("enqueuedAt"));
  }

  /** When this attempt became due. */
  public Instant scheduledAt() {
    return Instant.parse(fields.string("scheduledAt"));
  }

  /** The time from which no attempt starts. */
  public Optional<Instant> expiresAt() {
    return fields.findString("expiresAt").map(Instant::parse);
  }

  /** The W3C trace context of the producer. */
  public Optional<String> traceparent() {
    return fields.findString("traceparent");
  }

  /** Present if this is the final task of a join. */
  public Optional<EndedJoin> join() {
    return fields.find("join", Json.class).map(EndedJoin::new);
  }

  @Override
  public String toString() {
    return "task " + id() + " of queue " + queue();
  }
}
