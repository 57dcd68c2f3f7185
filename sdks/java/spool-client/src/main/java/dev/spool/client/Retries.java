package dev.spool.client;

import java.net.http.HttpRequest;
import java.util.function.Function;
import java.util.function.Predicate;

/** Repeats a call of an application during an outage, until the client's timeout. */
final class Retries {
  private static final long TRY_MS = 10_000;

  /** One try, which learns whether an earlier try may have taken effect. */
  interface Try<T> {
    T run(long timeoutMs, boolean mayBeDone);
  }

  private final Transport transport;
  private final long timeoutMs;

  Retries(Transport transport, long timeoutMs) {
    this.transport = transport;
    this.timeoutMs = timeoutMs;
  }

  /** For a request that is safe to repeat. */
  <T> T send(HttpRequest.Builder request, Function<Json, T> reader) {
    return repeat((limitMs, mayBeDone) -> transport.send(request, limitMs, reader));
  }

  /**
   * For a change that Spool refuses the second time. After a lost response, such a refusal is a
   * success.
   */
  void change(HttpRequest.Builder request, Predicate<SpoolException> showsItIsDone) {
    repeat((limitMs, mayBeDone) -> {
      try {
        return transport.send(request, limitMs, Function.identity());
      } catch (SpoolException e) {
        if (mayBeDone && showsItIsDone.test(e)) {
          return new Json();
        }
        throw e;
      }
    });
  }

  private <T> T repeat(Try<T> call) {
    return repeat(true, false, call);
  }

  /**
   * A call that is not safe is repeated only while no try can have taken effect. A patient try may
   * use the whole timeout.
   */
  <T> T repeat(boolean isSafe, boolean isPatient, Try<T> call) {
    long deadline = Time.now() + timeoutMs;
    boolean mayBeDone = false;
    for (int tries = 1; ; tries++) {
      long leftMs = Math.max(1, deadline - Time.now());
      try {
        return call.run(isPatient ? leftMs : Math.min(TRY_MS * tries, leftMs), mayBeDone);
      } catch (SpoolException e) {
        mayBeDone |= e.mayHaveTakenEffect() && !e.isTurnedAway();
        long pause = Time.pause(tries, e);
        // A last try without time to finish would hide the cause behind a timeout.
        if (!e.isTransient() || (mayBeDone && !isSafe) || Time.now() + pause + 250 >= deadline) {
          throw e;
        }
        Time.sleep(pause);
      }
    }
  }
}
