package dev.spool.client;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Lets a test against a real Spool wait for its workers. The key needs the scope {@code read}. */
public final class SpoolFixture {
  private static final long POLL_MS = 50;
  private static final int NAMED_TASKS = 10;

  private final SpoolClient client;
  private final Callable<Long> unsentRows;

  /** For an application without an outbox. */
  public SpoolFixture(SpoolClient client) {
    this(client, () -> 0L);
  }

  /** Also waits for an outbox, whose rows {@code () -> outbox.status().pending()} counts. */
  public SpoolFixture(SpoolClient client, Callable<Long> unsentRows) {
    Checks.require(
        client.hasServer(),
        "SpoolFixture needs a real Spool. A fake runs a handler only when you call run.");
    this.client = client;
    this.unsentRows = requireNonNull(unsentRows);
  }

  /**
   * Waits until the outbox is empty, and no task of these queues is due, running or waiting for a
   * retry. It also waits for the final task of a join, unless that is blocked. Dead tasks do not
   * count, nor do tasks whose first attempt is in the future.
   *
   * <p>A due task in a held thread or a paused queue keeps its queue from draining. To keep the
   * wait for retries short, give the queue a short backoff.
   *
   * @throws AssertionError after the timeout, with what is left
   */
  public void awaitDrained(Duration timeout, String... queues) {
    Checks.require(queues.length > 0, "Name at least one queue.");
    long deadline = Time.now() + Checks.millis("timeout", timeout);
    List<TaskQuery> queries = Stream.of(queues).map(TaskQuery.ALL::withQueue).toList();
    while (true) {
      // Work can move between the outbox and the queues while they are read, so look twice.
      List<String> newest = newestIds(queries);
      List<String> left = leftIn(queries);
      left.addAll(closingJoins(List.of(queues)));
      Time.sleep(POLL_MS);
      if (left.isEmpty()) {
        left = leftIn(queries);
      }
      if (left.isEmpty() && newest.equals(newestIds(queries))) {
        return;
      }
      if (Time.now() >= deadline) {
        throw new AssertionError(
            "Not drained after "
                + timeout.toMillis()
                + " ms: "
                + (left.isEmpty() ? "new tasks keep arriving" : String.join("; ", left)));
      }
    }
  }

  private List<String> newestIds(List<TaskQuery> queries) {
    return queries.stream()
        .map(query -> client.findTasks(query).findFirst().map(TaskSummary::id).orElse(""))
        .toList();
  }

  private List<String> leftIn(List<TaskQuery> queries) {
    var left = new ArrayList<String>();
    try {
      long rows = unsentRows.call();
      if (rows > 0) {
        left.add("the outbox has " + rows + " unsent row(s)");
      }
    } catch (Exception e) {
      throw new IllegalStateException("Cannot count the rows of the outbox.", e);
    }
    for (TaskQuery query : queries) {
      client
          .findTasks(query.withStates(TaskState.ENQUEUED, TaskState.IN_PROGRESS))
          .filter(task -> !isForLater(task))
          .limit(NAMED_TASKS)
          .forEach(task -> left.add(describe(task)));
    }
    return left;
  }

  /** Spool enqueues a final task a moment after the last task of its join has ended. */
  private List<String> closingJoins(List<String> queues) {
    var closing = new ArrayList<String>();
    String path = "/v1/joins?state=open&limit=200";
    Json page = get(path);
    while (true) {
      for (Json join : page.list("items", Json.class)) {
        if (queues.contains(join.get("finalTask", Json.class).string("queue")) && hasEnded(join)) {
          closing.add("the final task of join " + join.string("id"));
        }
      }
      Optional<String> cursor = page.findString("nextCursor");
      if (cursor.isEmpty()) {
        return closing;
      }
      page = get(path + "&cursor={cursor}", cursor.get());
    }
  }

  private boolean hasEnded(Json join) {
    // A server of 0.13.0 does not say "blocked", but explains that a join waits for dead tasks.
    return join.get("counts", Json.class).number("live", 0) == 0
        && !join.has("blocked")
        && (!join.get("waitForDead", Boolean.class)
            || get("/v1/joins/{id}/explain", join.string("id"))
                .list("causes", Json.class)
                .isEmpty());
  }

  private Json get(String path, Object... variables) {
    return Json.parse(requireNonNull(client.request("GET", path, null, String.class, variables)));
  }

  private static boolean isForLater(TaskSummary task) {
    // A task that was due at its enqueue is not for later, even if the clock of Spool is ahead.
    return task.attempt() == 0
        && !phaseOf(task).equals("ready")
        && task.scheduledAt().isAfter(task.enqueuedAt())
        && task.scheduledAt().isAfter(Instant.now());
  }

  private static String phaseOf(TaskSummary task) {
    return task.fields.findString("phase").orElse("running");
  }

  private static String describe(TaskSummary task) {
    return "%s (type %s, %s%s)"
        .formatted(
            task,
            task.type().orElse("none"),
            phaseOf(task),
            task.errorMessage().map(message -> ", last error: " + message).orElse(""));
  }
}
