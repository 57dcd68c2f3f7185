package dev.spool.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a task from starting beside an old handler of its thread, in any worker of this process.
 */
final class Exclusion {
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

  static void leave(Lease lease) {
    RUNNING.computeIfPresent(
        lease.key,
        (key, leases) -> {
          leases.remove(lease);
          return leases.isEmpty() ? null : leases;
        });
  }
}
