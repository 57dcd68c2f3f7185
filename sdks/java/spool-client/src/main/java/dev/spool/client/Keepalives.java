package dev.spool.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Extends the leases of a worker, and stops a handler before its lease can end. */
final class Keepalives {
  /** The codes with which Spool says that a lease is over. */
  static final Set<String> ENDED = Set.of("lease_lost", "task_not_found", "already_settled");

  private static final long MAX_CALL_MS = 30_000;

  private final Transport transport;
  private final Set<Lease> leases = new LinkedHashSet<>();
  private final OutageLog outage;

  Keepalives(Transport transport, OutageLog outage) {
    this.outage = outage;
    this.transport = transport;
  }

  void add(Lease lease) {
    leases.add(lease);
  }

  void remove(Lease lease) {
    leases.remove(lease);
    outage.clear(lease);
  }

  boolean isEmpty() {
    return leases.isEmpty();
  }

  void tick() {
    long now = Time.now();
    boolean due = false;
    for (Lease lease : leases) {
      if (lease.isEnding(now)) {
        abandon(
            lease,
            lease.isFinal()
                ? "The queue's maxRunMs is nearly over."
                : "Keepalives do not get through, and the lease is about to end.");
      }
      if (!lease.lost) {
        due |= now >= lease.keepaliveAt;
        sendProgress(lease, now);
      }
    }
    if (due) {
      // Leases that are nearly due come along, so that many slots need few requests.
      var batch =
          leases.stream()
              .filter(lease -> !lease.lost && now >= lease.keepaliveAt - lease.timeoutMs / 6)
              .toList();
      for (int i = 0; i < batch.size(); i += Checks.BATCH_ITEMS) {
        send(batch.subList(i, Math.min(batch.size(), i + Checks.BATCH_ITEMS)), now);
      }
    }
  }

  private void send(List<Lease> batch, long sentAt) {
    for (Lease lease : batch) {
      lease.askedAt = sentAt;
      // If this call hangs, two more tries fit in before the handler must stop.
      lease.keepaliveAt = sentAt + lease.timeoutMs / 5;
    }
    var items = batch.stream().map(lease -> lease.identify(new Json())).toList();
    Loop.call(
        () -> post(items, batch.getFirst().timeoutMs),
        results -> {
          batch.forEach(outage::clear);
          outage.succeeded();
          for (int i = 0; i < batch.size(); i++) {
            apply(batch.get(i), results.get(i), sentAt);
          }
        },
        failure -> {
          for (Lease lease : batch) {
            if (leases.contains(lease)) {
              outage.failed(lease, "extend its leases, and keeps trying", failure);
            }
            lease.keepaliveAt =
                Math.min(lease.keepaliveAt, Time.now() + Math.min(1_000, lease.timeoutMs / 15));
          }
        });
  }

  /** In a request of its own, so that a value that a gateway refuses endangers no lease. */
  private void sendProgress(Lease lease, long now) {
    Attempt attempt = lease.attempt;
    if (attempt == null || now < lease.progressAt || attempt.progress.get() == null) {
      return;
    }
    var value = attempt.progress.getAndSet(null);
    lease.progressAt = Time.NEVER;
    Loop.call(
        () -> post(List.of(lease.identify(new Json().put("progress", value))), lease.timeoutMs),
        results -> {
          lease.progressAt = now + 1_000;
          apply(lease, results.getFirst(), now);
        },
        failure -> {
          lease.progressAt = Time.now() + lease.timeoutMs / 3;
          if (failure.isTransient()) {
            attempt.progress.compareAndSet(null, value);
          } else {
            attempt.dropProgress("task " + lease.id, failure);
          }
        });
  }

  private List<Json> post(List<Json> items, long timeoutMs) {
    return transport.send(
        transport.post("tasks/keepalive", new Json().put("items", items)),
        Math.min(timeoutMs, MAX_CALL_MS),
        response -> response.results("results", items.size()));
  }

  private static void apply(Lease lease, Json result, long sentAt) {
    if (result.findString("status").orElse("").equals("ok")) {
      lease.renew(result, sentAt);
    } else if (ENDED.contains(result.findString("code").orElse(""))) {
      lease.lost = true;
      abandon(lease, "The lease is lost (" + result.string("code") + ").");
    }
  }

  private static void abandon(Lease lease, String why) {
    if (lease.attempt != null && !lease.isAbandoned()) {
      lease.abandonedAt = Time.now();
      lease.attempt.cancellation.cancel(why);
      Log.warn("The handler of task " + lease.id + " must stop. " + why);
    }
  }
}
