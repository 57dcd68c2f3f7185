package dev.spool.client;

import java.net.http.HttpRequest;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Repeats a call of an application during an outage, until the client's timeout. */
final class Retries {
  private static final long TRY_MS = 10_000;

  private final Transport transport;
  private final long timeoutMs;

  Retries(Transport transport, long timeoutMs) {
    this.transport = transport;
    this.timeoutMs = timeoutMs;
  }

  /** For a request that is safe to repeat. */
  <T> T send(HttpRequest.Builder request, Function<Json, T> reader) {
    return repeat(true, false, limitMs -> transport.send(request, limitMs, reader));
  }

  /** For a change, which its idempotency key makes safe to repeat. */
  <T> T change(HttpRequest.Builder request, Function<Json, T> reader) {
    return send(request.header("Idempotency-Key", UUID.randomUUID().toString()), reader);
  }

  /**
   * A call that is not safe is repeated only while no try can have taken effect. A patient try may
   * use the whole timeout.
   */
  <T> T repeat(boolean isSafe, boolean isPatient, LongFunction<T> call) {
    long deadline = Time.now() + timeoutMs;
    boolean mayBeDone = false;
    for (int tries = 1; ; tries++) {
      long leftMs = Math.max(1, deadline - Time.now());
      try {
        return call.apply(isPatient ? leftMs : Math.min(TRY_MS * tries, leftMs));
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
