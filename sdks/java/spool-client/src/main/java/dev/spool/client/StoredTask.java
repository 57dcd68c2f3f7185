package dev.spool.client;

import java.util.Optional;

/**
 * A whole task at the moment when you read it. A value that does not fit the class that you ask for
 * throws {@link IllegalArgumentException}.
 */
public final class StoredTask extends TaskSummary {
  StoredTask(Json fields, Codec codec) {
    super(fields, codec);
  }

  /** Empty if the producer enqueued null. */
  public <P> Optional<P> payload(Class<P> type) {
    return decode(fields.raw("payload"), type);
  }

  /** Empty unless the task has completed with a result. */
  public <R> Optional<R> result(Class<R> type) {
    return decode(fields.raw("result"), type);
  }
}
