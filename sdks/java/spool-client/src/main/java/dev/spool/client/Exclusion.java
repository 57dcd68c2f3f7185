package dev.spool.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a task from starting beside an old handler of its thread, in any worker of this process.
 */
final class Exclusion {
  /** Long enough for a release, and for a dequeue at another replica to find the task. */
  private static final long YIELD_MS = 1_000;

  private static final Map<String, List<Lease>> RUNNING = new HashMap<>();

  private Exclusion() {}

  static boolean tryEnter(Lease lease) {
    var rivals = RUNNING.computeIfAbsent(lease.key, key -> new ArrayList<>());
    boolean free = true;
    for (Lease rival : rivals) {
      // Two leases that hold at the same time belong to different threads with the same id.
      long since = Math.max(lease.arrivedAt, rival.arrivedAt);
      free &= rival.confirmSince(since);
      free &= lease.confirmSince(since);
    }
    if (free) {
      rivals.add(lease);
    }
    return free;
  }

  static boolean isBehindAbandoned(Lease lease) {
    return rivalsOf(lease).stream().anyMatch(Lease::isAbandoned);
  }

  static boolean isYielded(Lease lease, long now) {
    return rivalsOf(lease).stream().anyMatch(rival -> rival.yieldsUntil > now);
  }

  /** Leaves the thread of a blocked task to other processes. Returns for how many milliseconds. */
  static long yieldThread(Lease lease, long now) {
    if (!isYielded(lease, now)) {
      rivalsOf(lease).forEach(rival -> rival.yieldsUntil = now + YIELD_MS);
    }
    return rivalsOf(lease).stream().mapToLong(rival -> rival.yieldsUntil - now).max().orElse(0);
  }

  private static List<Lease> rivalsOf(Lease lease) {
    return RUNNING.getOrDefault(lease.key, List.of());
  }

  static void leave(Lease lease) {
    RUNNING.computeIfPresent(
        lease.key,
        (key, leases) -> {
          leases.remove(lease);
          return leases.isEmpty() ? null : leases;
        });
  }
}
