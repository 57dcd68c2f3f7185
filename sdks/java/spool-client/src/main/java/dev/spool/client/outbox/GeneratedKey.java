package dev.spool.client.outbox;

import java.util.UUID;

/** The identity of a row: its outboxKey, or the dedupKey of a task that has none of its own. */
final class GeneratedKey {
  private GeneratedKey() {}

  /**
   * Has a UUID of version 7. It begins with the time, so Spool writes new keys to a few pages of
   * its index. The 74 random bits keep it unique, whatever the clock does.
   */
  static String at(long nowMs) {
    UUID random = UUID.randomUUID();
    long high = (nowMs << 16) | 0x7000 | (random.getMostSignificantBits() & 0xfff);
    return "outbox-" + new UUID(high, random.getLeastSignificantBits());
  }
}
