package dev.spool.client;

/** Takes the place of an outbox table in a {@link FakeSpool}. A framework writes to it. */
public interface MemoryOutbox {
  /** A row whose transaction is open. */
  interface Row {
    /** Enqueues the task. */
    void commit();

    void rollBack();
  }

  /** Takes the text of {@link dev.spool.client.outbox.Outbox#toJson}. */
  Row write(String queue, String task);
}
