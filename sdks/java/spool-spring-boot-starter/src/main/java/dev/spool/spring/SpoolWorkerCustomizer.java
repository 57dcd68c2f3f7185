package dev.spool.spring;

import dev.spool.client.SpoolWorker;

/** A bean that changes each worker, after the starter has applied its properties. */
@FunctionalInterface
public interface SpoolWorkerCustomizer {
  void customize(String queue, SpoolWorker.Builder worker);
}
