package dev.spool.client.outbox;

import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sends the batches of a relay, and tells refused content from an outage. */
record BatchSender(SpoolClient client) {
  /** A single failure may be the last moment of an outage. */
  private static final int TRIES_OF_ROW = 3;

  private static final Set<Integer> GENERAL_STATUSES = Set.of(401, 408, 429);
  private static final Set<String> OUTAGES = Set.of("unavailable", "timeout", "interrupted");

  /** Why a batch was not stored. A gateway may refuse a queue's requests whatever they hold. */
  record Rejection(SpoolException error, boolean concernsTasks) {
    String refusal() {
      return error.code() + ": " + error.getMessage();
    }
  }

  /** Empty when Spool has the tasks. Throws in an outage. */
  Optional<Rejection> send(String queue, List<String> tasks) {
    for (int tries = 1; ; tries++) {
      try {
        client.enqueueJson(queue, tasks);
        return Optional.empty();
      } catch (SpoolException e) {
        if (isRefusedBySpool(e)) {
          return Optional.of(new Rejection(e, true));
        }
        if (!isContentTheCause(queue, e)) {
          if (isRefusal(e)) {
            return Optional.of(new Rejection(e, false));
          }
          throw e;
        }
        if (tasks.size() > 1 || tries == TRIES_OF_ROW) {
          return Optional.of(new Rejection(e, true));
        }
      }
    }
  }

  /**
   * A key cannot read its scopes. But Spool checks the scope before the queue and the body, so an
   * empty batch shows a missing scope and changes nothing. False if Spool does not answer.
   */
  boolean lacksScope() {
    try {
      client.enqueueJson("scope-check", List.of());
      return false;
    } catch (RuntimeException e) {
      return e instanceof SpoolException answer && answer.code().equals("forbidden");
    }
  }

  /** Asks with an empty batch, which takes the same route, and which Spool refuses with 400. */
  private boolean isContentTheCause(String queue, SpoolException error) {
    if (OUTAGES.contains(error.code())
        || error.getCause() instanceof ConnectException
        || (GENERAL_STATUSES.contains(error.status()) && !isFromGateway(error))) {
      return false;
    }
    try {
      client.enqueueJson(queue, List.of());
      return false;
    } catch (SpoolException answer) {
      // A gateway may put its own page in the place of Spool's refusal.
      return isRefusedBySpool(answer)
          || (answer.status() == 400 && isRefusal(error) && error.status() != 400);
    }
  }

  private static boolean isRefusedBySpool(SpoolException e) {
    return isRefusal(e) && !isFromGateway(e) && !e.code().equals("not_found");
  }

  private static boolean isRefusal(SpoolException e) {
    return e.status() / 100 == 4 && !GENERAL_STATUSES.contains(e.status());
  }

  private static boolean isFromGateway(SpoolException e) {
    return e.code().equals("unexpected_answer");
  }
}
