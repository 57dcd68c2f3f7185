package dev.spool.spring;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties under {@code spool}.
 *
 * @param url Address of Spool.
 * @param apiKey API key of the application.
 * @param timeout Longest time of a call to Spool, including its retries.
 * @param declare Whether to apply the declared queues and schedules at the start. The application
 *     then does not start if a declaration is wrong, or if Spool is down for longer than the
 *     timeout.
 */
@ConfigurationProperties("spool")
record SpoolProperties(
    @Nullable String url,
    @Nullable String apiKey,
    @DefaultValue("30s") Duration timeout,
    boolean declare,
    @DefaultValue Ssl ssl,
    @DefaultValue Workers worker,
    @DefaultValue Push push,
    @DefaultValue OutboxSettings outbox) {

  /**
   * The connection to Spool.
   *
   * @param bundle Name of the SSL bundle with the certificates for Spool. It is read at the start.
   */
  record Ssl(@Nullable String bundle) {}

  /**
   * The endpoint for push delivery.
   *
   * @param secret Signing secret of the queue. With it, the application has a PushVerifier bean.
   */
  record Push(@Nullable String secret) {
    @Override
    public String toString() {
      return "Push[]";
    }
  }

  /**
   * One worker runs for each queue that has a handler.
   *
   * @param enabled Whether this process runs its handlers.
   * @param concurrency Number of tasks of each queue that run at once. Size your connection pool
   *     for them.
   * @param queueConcurrency Concurrency of single queues, by name.
   * @param id Name of this process in the console and in the history of tasks.
   * @param keepaliveTimeout Length of a lease. By default, that of the queue.
   * @param stopTimeout Time that running handlers get to finish when the application stops. They
   *     are interrupted after that time.
   */
  record Workers(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("10") int concurrency,
      @DefaultValue Map<String, Integer> queueConcurrency,
      @Nullable String id,
      @Nullable Duration keepaliveTimeout,
      @DefaultValue("25s") Duration stopTimeout) {}

  /**
   * The outbox.
   *
   * @param enabled Whether the application has an outbox.
   * @param table Name of the table.
   * @param createTable Whether to create a missing table at the start. Leave it off if a migration
   *     creates the table.
   * @param dataSource Name of the DataSource bean. By default, the primary one.
   * @param dedupWindow Time for which Spool remembers each row, from 1 minute to 30 days.
   */
  record OutboxSettings(
      boolean enabled,
      @DefaultValue("spool_outbox") String table,
      boolean createTable,
      @Nullable String dataSource,
      @DefaultValue("30d") Duration dedupWindow,
      @DefaultValue Relay relay) {}

  /**
   * The relay of the outbox.
   *
   * @param enabled Whether this process sends the rows of the outbox to Spool.
   * @param pollInterval Time that the relay waits to look for new rows after it has sent all rows.
   * @param refusedRetryDelay Delay before a refused row is sent again.
   */
  record Relay(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("200ms") Duration pollInterval,
      @DefaultValue("30s") Duration refusedRetryDelay) {}

  /** Leaves out the key. */
  @Override
  public String toString() {
    return "SpoolProperties[url=" + url + "]";
  }
}
