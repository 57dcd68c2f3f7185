package dev.spool.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Brings outcomes to Spool: together at first, and one by one after a failure, so that one refused
 * outcome harms no other.
 */
final class Reports {
  private static final int MAX_EXCHANGES = 2;

  /** One large exchange costs Spool less than two small ones, so only a slow one is overtaken. */
  private static final long OVERTAKE_MS = 250;

  private static final int MAX_RESENDS = 4;
  private static final int MAX_BATCH_CHARACTERS = 1 << 20;
  private static final Set<String> FOLLOW_UP_REFUSALS =
      Set.of("forbidden", "queue_not_found", "dedup_conflict");

  /** An outcome on its way. It is created on the handler's thread, which also writes its JSON. */
  static final class Report {
    private final Lease lease;
    private final Ending ending;
    private final Json.Raw item;
    private final Repeats repeats;

    /** Failures in a row while a probe got through. */
    private int strikes;

    Report(Lease lease, Ending ending) {
      this.lease = lease;
      this.ending = ending;
      repeats = new Repeats(lease);
      item = new Json.Raw(lease.identify(ending.item().copy()).toString());
    }

    boolean isFailure() {
      return ending.isFailure();
    }
  }

  private final Claims claims;
  private final Keepalives keepalives;
  private final OutageLog outage;
  private final Runnable onChange;
  private final Deque<Report> fresh = new ArrayDeque<>();
  private final Deque<Report> again = new ArrayDeque<>();
  private final Set<Lease> troubled = new LinkedHashSet<>();
  private int exchanges;
  private long sentAt;
  private int resends;

  Reports(Claims claims, Keepalives keepalives, OutageLog outage, Runnable onChange) {
    this.claims = claims;
    this.keepalives = keepalives;
    this.outage = outage;
    this.onChange = onChange;
  }

  void add(Report report) {
    fresh.add(report);
  }

  int occupiedSlots() {
    return fresh.size() + troubled.size();
  }

  boolean canSend() {
    return !fresh.isEmpty()
        && (exchanges == 0 || (exchanges < MAX_EXCHANGES && Time.now() >= sentAt + OVERTAKE_MS));
  }

  /** Sends one exchange, which can ask for the free slots and for those that it frees. */
  void sendBatch(boolean wantsTasks, int freeSlots) {
    var batch = new ArrayList<Report>();
    for (int size = 0;
        !fresh.isEmpty() && batch.size() < Claims.MAX_TASKS && size < MAX_BATCH_CHARACTERS; ) {
      size += fresh.element().item.text().length();
      batch.add(fresh.remove());
    }
    exchanges++;
    sentAt = Time.now();
    send(
        batch,
        wantsTasks ? Math.max(0, Math.min(Claims.MAX_TASKS, freeSlots + batch.size())) : 0,
        () -> exchanges--,
        failure -> batch.forEach(report -> retry(report, failure)));
  }

  void resend() {
    while (!again.isEmpty() && resends < MAX_RESENDS) {
      Report report = again.remove();
      resends++;
      send(List.of(report), 0, () -> resends--, failure -> diagnose(report, failure));
    }
  }

  private void send(
      List<Report> batch, int max, Runnable onEnd, Consumer<SpoolException> onFailure) {
    var complete = batch.stream().filter(report -> !report.isFailure()).toList();
    var fail = batch.stream().filter(Report::isFailure).toList();
    var body = new Json().put("complete", itemsOf(complete)).put("fail", itemsOf(fail));
    claims.exchange(
        body,
        max,
        batch.getFirst().repeats.timeoutMs(),
        response ->
            List.of(
                response.results("complete", complete.size()),
                response.results("fail", fail.size())),
        results -> {
          onEnd.run();
          settle(complete, results.getFirst());
          settle(fail, results.get(1));
          outage.succeeded();
        },
        failure -> {
          onEnd.run();
          outage.failed(this, "report outcomes, and keeps trying", failure);
          onFailure.accept(failure);
        });
  }

  private static List<Json.Raw> itemsOf(List<Report> reports) {
    return reports.stream().map(report -> report.item).toList();
  }

  private void settle(List<Report> reports, List<Json> results) {
    for (int i = 0; i < reports.size(); i++) {
      Report report = reports.get(i);
      String code = results.get(i).findString("code").orElse(null);
      if (code == null || code.equals("already_settled")) {
        if (report.isFailure() && results.get(i).findString("outcome").orElse("").equals("dead")) {
          finishDead(report);
        } else {
          finish(report);
        }
        continue;
      }
      String why = results.get(i).findString("detail").orElse("") + " (" + code + ")";
      if (FOLLOW_UP_REFUSALS.contains(code) && report.ending.item().has("followUps")) {
        replace(report, Ending.followUpRefused(why), why);
      } else {
        drop(report, why);
      }
    }
  }

  private void diagnose(Report report, SpoolException failure) {
    String why = failure.getMessage();
    switch (failure.code()) {
      case "queue_not_found" -> drop(report, why);
      case "validation_failed", "payload_too_large" ->
          report
              .ending
              .reduced(why)
              .ifPresentOrElse(less -> replace(report, less, why), () -> drop(report, why));
      case "unauthenticated", "forbidden" -> {
        if (report.repeats.canAwaitAccess()) {
          retry(report, failure);
        } else {
          drop(report, why);
        }
      }
      case "unavailable", "rate_limited", SpoolException.TIMEOUT -> retryInOutage(report, failure);
      default -> {
        // The gateway's own words might be refused as well.
        String how =
            failure.status() == 0
                ? "without a response."
                : "with the status " + failure.status() + ".";
        report
            .ending
            .reduced("A gateway before Spool refuses the completion " + how)
            .ifPresentOrElse(
                less -> probe(report, less, failure), () -> retryInOutage(report, failure));
      }
    }
  }

  /** Tells refused content from an outage, by completing a task that does not exist. */
  private void probe(Report report, Ending less, SpoolException failure) {
    var item = new Json().put("id", Long.toString(Long.MAX_VALUE)).put("leaseToken", "1");
    resends++;
    claims.exchange(
        new Json().put("complete", List.of(item)),
        0,
        report.repeats.timeoutMs(),
        response -> response.results("complete", 1),
        passed -> {
          resends--;
          if (++report.strikes >= (Repeats.isRefusal(failure) ? 3 : 7)) {
            replace(report, less, failure.getMessage());
          } else {
            retry(report, failure);
          }
        },
        alsoFailed -> {
          resends--;
          retryInOutage(report, failure);
        });
  }

  private void retryInOutage(Report report, SpoolException failure) {
    report.strikes = 0;
    if (report.repeats.canOutlast(failure)) {
      retry(report, failure);
    } else {
      drop(report, failure.getMessage());
    }
  }

  private void retry(Report report, SpoolException failure) {
    troubled.add(report.lease);
    report.repeats.plan(
        failure,
        () -> {
          again.add(report);
          onChange.run();
        });
  }

  private void replace(Report report, Ending less, String why) {
    String loss =
        report.isFailure()
            ? "fails without its full error"
            : less.isFailure()
                ? "dies, because its follow-ups are refused"
                : "is reported without its result";
    Log.warn("Task " + report.lease.id + " " + loss + ". " + why);
    troubled.add(report.lease);
    again.add(new Report(report.lease, less));
  }

  private void drop(Report report, String why) {
    Log.warn("The outcome of task " + report.lease.id + " is dropped. " + why);
    finish(report);
  }

  /**
   * The task keeps a slot until its death is logged, so neither a flood nor a stop loses the line.
   */
  private void finishDead(Report report) {
    troubled.add(report.lease);
    Runnable done =
        () -> {
          finish(report);
          onChange.run();
        };
    Loop.call(
        () -> {
          FailureLog.died(report.lease.task, report.ending);
          return report;
        },
        logged -> done.run(),
        failure -> done.run());
  }

  private void finish(Report report) {
    troubled.remove(report.lease);
    if (troubled.isEmpty()) {
      outage.clear(this);
    }
    keepalives.remove(report.lease);
  }
}
