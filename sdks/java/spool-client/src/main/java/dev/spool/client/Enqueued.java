package dev.spool.client;

import java.util.List;

/** A task that Spool has stored. */
public final class Enqueued {
  private final String id;
  private final boolean deduplicated;

  Enqueued(Json task) {
    id = task.string("id");
    deduplicated = task.find("deduplicated", Boolean.class).orElse(false);
  }

  /** The id of the task. */
  public String id() {
    return id;
  }

  /** Whether the dedup key matched an earlier task, to which the id then belongs. */
  public boolean isDeduplicated() {
    return deduplicated;
  }

  static List<Enqueued> allOf(Json response, int count) {
    return response.results("tasks", count).stream().map(Enqueued::new).toList();
  }

  @Override
  public String toString() {
    return "task " + id;
  }
}
