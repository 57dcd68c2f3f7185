package dev.spool.client;

import dev.spool.client.internal.Outages;
import java.util.HashSet;
import java.util.Set;

/** Logs the failed calls of one worker as one outage, whichever of its parts has made them. */
final class OutageLog {
  private final String worker;
  private final Outages outages = new Outages();
  private final Set<Object> failing = new HashSet<>();

  OutageLog(String queue) {
    worker = "The worker of queue " + queue;
  }

  /** The outage lasts at least until the subject of the call, such as a lease, is cleared. */
  synchronized void failed(Object subject, String action, SpoolException failure) {
    failing.add(subject);
    Outages.Line line = outages.fail(failure.code(), Time.now());
    if (line != Outages.Line.NONE) {
      String verb = line == Outages.Line.START ? " cannot " : " still cannot ";
      Log.warn(worker + verb + action + ". " + failure.getMessage());
    }
  }

  /** Call it when a call for the subject has succeeded, or when no further call follows. */
  synchronized void clear(Object subject) {
    failing.remove(subject);
  }

  synchronized void succeeded() {
    if (failing.isEmpty() && outages.end()) {
      Log.warn(worker + " works again.");
    }
  }
}
