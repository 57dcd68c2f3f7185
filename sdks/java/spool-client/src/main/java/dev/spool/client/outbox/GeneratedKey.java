package dev.spool.client.outbox;

import java.util.UUID;

/** The dedup key of a task that has none of its own. */
final class GeneratedKey {
  /** Such a key is never used again, so its window does not matter. */
  static final String PREFIX = "outbox-";

  private GeneratedKey() {}

  /**
   * Has a UUID of version 7. It begins with the time, so Spool writes new keys to a few pages of
   * its index. The 74 random bits keep it unique, whatever the clock does.
   */
  static String at(long nowMs) {
    UUID random = UUID.randomUUID();
    long high = (nowMs << 16) | 0x7000 | (random.getMostSignificantBits() & 0xfff);
    return PREFIX + new UUID(high, random.getLeastSignificantBits());
  }
}
