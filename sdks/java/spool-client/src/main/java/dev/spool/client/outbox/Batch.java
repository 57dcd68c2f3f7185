package dev.spool.client.outbox;

import dev.spool.client.outbox.StoredRow.Valid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** The rows of one request. */
record Batch(String queue, List<Valid> rows) {
  /**
   * A batch must cross a slow link before its request times out. It can also overfill a queue by
   * its size, and a refused batch costs a request for each row.
   */
  private static final int MAX_ROWS = 100;

  /** Batches that are sent in turn keep the order of each thread, also across queues. */
  static List<Batch> allOf(List<Valid> rows) {
    var batches = new ArrayList<Batch>();
    var lastOfQueue = new HashMap<String, Integer>();
    var lastOfThread = new HashMap<String, Integer>();
    for (Valid row : rows) {
      int index = lastOfQueue.getOrDefault(row.queue(), -1);
      if (index < lastOfThread.getOrDefault(row.threadId(), 0)
          || batches.get(index).rows().size() == MAX_ROWS) {
        index = batches.size();
        batches.add(new Batch(row.queue(), new ArrayList<>()));
      }
      batches.get(index).rows().add(row);
      lastOfQueue.put(row.queue(), index);
      if (row.threadId() != null) {
        lastOfThread.put(row.threadId(), index);
      }
    }
    return batches;
  }
}
