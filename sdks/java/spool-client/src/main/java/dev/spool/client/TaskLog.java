package dev.spool.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/** Sends the log lines of one attempt in order. A line that does not get through is dropped. */
final class TaskLog {
  private static final int MAX_LINES = 1_000;
  private static final int LINES_PER_CALL = 100;

  private final Transport transport;
  private final Lease lease;
  private final OutageLog outage;
  private final Deque<Json> lines = new ArrayDeque<>();
  private boolean sending;
  private boolean closed;
  private volatile boolean hasWarned;

  TaskLog(Transport transport, Lease lease, OutageLog outage) {
    this.outage = outage;
    this.transport = transport;
    this.lease = lease;
  }

  synchronized void add(Json line) {
    if (closed) {
      return;
    }
    if (lines.size() == MAX_LINES) {
      lines.remove();
    }
    lines.add(line);
    if (!sending) {
      sending = true;
      Loop.BACKGROUND.execute(() -> {
        for (var batch = take(); !batch.isEmpty(); batch = take()) {
          send(batch);
        }
      });
    }
  }

  /** Waits only briefly for the last lines, because the outcome matters more. */
  synchronized void close() {
    long deadline = Time.now() + 1_000;
    try {
      while (sending && Time.now() < deadline) {
        MILLISECONDS.timedWait(this, deadline - Time.now());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    closed = true;
    lines.clear();
  }

  private synchronized List<Json> take() {
    var batch = new ArrayList<Json>();
    while (!lines.isEmpty() && batch.size() < LINES_PER_CALL) {
      batch.add(lines.remove());
    }
    sending = !batch.isEmpty();
    notifyAll();
    return batch;
  }

  private void send(List<Json> batch) {
    try {
      transport.send(
          transport.post(
              "tasks/" + lease.id + "/logs",
              new Json().put("leaseToken", lease.token).put("lines", batch)),
          10_000,
          Function.identity());
    } catch (SpoolException e) {
      if (batch.size() > 1
          && !e.isTransient()
          && e.code().equals(SpoolException.UNEXPECTED_ANSWER)) {
        batch.forEach(line -> send(List.of(line)));
      } else if (e.isTransient()) {
        outage.failed(this, "send the log lines of its tasks, and drops them", e);
        outage.clear(this);
      } else if (!hasWarned) {
        hasWarned = true;
        Log.warn("Log lines of task " + lease.id + " are dropped. " + e.getMessage());
      }
    }
  }
}
