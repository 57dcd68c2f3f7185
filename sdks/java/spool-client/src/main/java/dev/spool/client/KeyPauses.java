package dev.spool.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Asks Spool to pause the limitKey of a task, and knows which other tasks of that key must not
 * start. Its state belongs to the {@link Loop}.
 */
final class KeyPauses {
  private static final int MAX_REASON = 500;

  /** Also for a repeat, because other workers run the tasks of the key until the pause arrives. */
  private static final long CALL_MS = 10_000;

  /** The requests up to this one may have leased tasks of the key before the pause took effect. */
  private record Pause(long lastRequest, long until) {}

  private record Call(
      Lease lease, String key, Json body, Repeats repeats, CompletableFuture<Boolean> releases) {}

  private final Transport transport;
  private final Claims claims;
  private final OutageLog outage;
  private final Runnable onChange;
  private final Map<Lease, Call> open = new HashMap<>();
  private final Map<String, Pause> pauses = new HashMap<>();
  private final Set<String> warnedCauses = new HashSet<>();
  private boolean closed;

  KeyPauses(Transport transport, Claims claims, OutageLog outage, Runnable onChange) {
    this.transport = transport;
    this.claims = claims;
    this.outage = outage;
    this.onChange = onChange;
  }

  /** The body of a pause. It calls the application's exception, so it stays off the loop. */
  static Json bodyOf(PauseLimitKeyException thrown) {
    var reason = new StringBuilder();
    for (int point : Objects.toString(thrown.getMessage(), "").codePoints().toArray()) {
      if (reason.length() + Character.charCount(point) > MAX_REASON) {
        break;
      }
      // Spool would refuse the whole pause for a character that it cannot store.
      boolean isOdd = point == 0 || Character.getType(point) == Character.SURROGATE;
      reason.appendCodePoint(isOdd ? 0xFFFD : point);
    }
    return new Json()
        .put("forMs", thrown.delay().toMillis())
        .put("reason", reason.isEmpty() ? null : reason.toString());
  }

  /** Completes the future with true if the task is to be released, and false if it has failed. */
  void ask(Lease lease, Json body, CompletableFuture<Boolean> releases) {
    if (lease.limitKey == null) {
      warnOnce(lease, "no limitKey", "The task has no limitKey.");
      releases.complete(false);
    } else if (closed) {
      releases.complete(true);
    } else {
      body.put("leaseToken", lease.token);
      var call = new Call(lease, lease.limitKey, body, new Repeats(lease), releases);
      open.put(lease, call);
      send(call);
    }
  }

  /** Whether the task must wait, because Spool has not yet answered a pause of its key. */
  boolean isAsking(Lease lease) {
    return open.values().stream().anyMatch(call -> call.key().equals(lease.limitKey));
  }

  /** A later request can bring a task of a paused key only if an operator has resumed the key. */
  boolean hasOvertakenPause(Lease lease) {
    Pause pause = pauses.get(lease.limitKey);
    return pause != null && lease.request <= pause.lastRequest() && lease.arrivedAt < pause.until();
  }

  /** Lets the waiting threads go when the worker has stopped. */
  void close() {
    closed = true;
    List.copyOf(open.values()).forEach(call -> end(call, true));
  }

  private void send(Call call) {
    if (closed) {
      return;
    }
    String id = call.lease().id;
    Loop.call(
        () ->
            transport.send(
                transport.post("tasks/" + id + "/pause-limit-key", call.body()),
                CALL_MS,
                response -> {
                  Checks.require(
                      response.string("id").equals(id) && response.string("status").equals("ok"),
                      "The response is not that of the pause.");
                  return response.get("changed", Boolean.class);
                }),
        changed -> paused(call, changed),
        failure -> failed(call, failure));
  }

  private void paused(Call call, boolean changed) {
    long now = Time.now();
    long forMs = call.body().number("forMs", 0);
    pauses.values().removeIf(pause -> pause.until() <= now);
    pauses.merge(
        call.key(),
        new Pause(claims.requests(), now + forMs),
        (earlier, later) ->
            new Pause(later.lastRequest(), Math.max(earlier.until(), later.until())));
    if (changed) {
      Log.info(
          "Task %s has paused the limitKey %s of queue %s for %s ms.%s"
              .formatted(
                  call.lease().id,
                  call.key(),
                  call.lease().task.string("queue"),
                  forMs,
                  call.body().findString("reason").map(reason -> " " + reason).orElse("")));
    }
    end(call, true);
    outage.succeeded();
  }

  private void failed(Call call, SpoolException failure) {
    if (closed) {
      return;
    }
    Repeats repeats = call.repeats();
    if (Keepalives.ENDED.contains(failure.code())) {
      end(call, true);
    } else if (failure.status() == 401
        ? repeats.canAwaitAccess()
        : failure.isTransient() && repeats.canOutlast(failure)) {
      outage.failed(call.releases(), "pause a limitKey, and keeps trying", failure);
      repeats.plan(failure, () -> send(call));
    } else {
      warnOnce(call.lease(), failure.code(), failure.getMessage());
      end(call, false);
    }
  }

  private void end(Call call, boolean releases) {
    open.remove(call.lease());
    outage.clear(call.releases());
    call.releases().complete(releases);
    onChange.run();
  }

  private void warnOnce(Lease lease, String cause, String why) {
    if (warnedCauses.add(cause)) {
      Log.warn(
          "Task %s of queue %s cannot pause its limitKey, so its attempt fails as with a RetryAfterException. %s"
              .formatted(lease.id, lease.task.string("queue"), why));
    }
  }
}
