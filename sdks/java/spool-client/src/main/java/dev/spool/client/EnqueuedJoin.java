package dev.spool.client;

import java.util.List;

/** A join that Spool has stored. */
public final class EnqueuedJoin {
  private final String id;
  private final List<Enqueued> tasks;

  EnqueuedJoin(Json response, int count) {
    id = response.get("join", Json.class).string("id");
    tasks = Enqueued.allOf(response, count);
  }

  /** The id of the join. */
  public String id() {
    return id;
  }

  /** The tasks of the batch, in your order. */
  public List<Enqueued> tasks() {
    return tasks;
  }
}
