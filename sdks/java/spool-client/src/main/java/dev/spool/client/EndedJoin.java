package dev.spool.client;

import java.util.Optional;

/** How the tasks of a join ended, as its final task sees it. */
public final class EndedJoin {
  private final Json join;

  EndedJoin(Json join) {
    this.join = join;
  }

  /** The id of the join. */
  public String id() {
    return join.string("id");
  }

  /** The name that the producer gave the join. */
  public Optional<String> name() {
    return join.findString("name");
  }

  /** How many tasks completed. */
  public long completed() {
    return count("completed");
  }

  /** How many tasks died. */
  public long dead() {
    return count("dead");
  }

  /** How many tasks were deleted or cancelled. */
  public long removed() {
    return count("removed");
  }

  private long count(String name) {
    return join.get("counts", Json.class).number(name, 0);
  }
}
