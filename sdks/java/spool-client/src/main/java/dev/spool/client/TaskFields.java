package dev.spool.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The fields that a task has wherever you meet it. */
public abstract class TaskFields {
  final Json fields;
  final Codec codec;

  TaskFields(Json fields, Codec codec) {
    this.fields = fields;
    this.codec = codec;
  }

  /**
   * The id, which is the same in every attempt. A restart changes it, so send other systems the
   * {@link #idempotencyKey}.
   */
  public String id() {
    return fields.string("id");
  }

  /**
   * The key that a handler sends to other systems, so that they can recognise a repeated request.
   * It stays the same when a dead task is restarted or forwarded. A restart with a different
   * payload gets a new key. The key has nothing to do with the {@code Idempotency-Key} header that
   * a producer sends to Spool.
   */
  public String idempotencyKey() {
    return fields.string("idempotencyKey");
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

  /** Present if this is the final task of a join. */
  public Optional<EndedJoin> join() {
    return fields.find("join", Json.class).map(EndedJoin::new);
  }

  /** Present if a schedule enqueued the task. */
  public Optional<ScheduledBy> schedule() {
    return fields.find("schedule", Json.class).map(ScheduledBy::new);
  }

  /** The id of the task whose completion enqueued this follow-up. */
  public Optional<String> followsFrom() {
    return fields.findString("followsFrom");
  }

  /** The id of the join that the task belongs to. */
  public Optional<String> joinId() {
    return fields.findString("joinId");
  }

  /** Whether a worker with lookahead may have run the task, without a counted attempt. */
  public boolean possiblyRun() {
    return fields.find("possiblyRun", Boolean.class).orElse(false);
  }

  @Override
  public String toString() {
    return "task " + id() + " of queue " + queue();
  }
}
