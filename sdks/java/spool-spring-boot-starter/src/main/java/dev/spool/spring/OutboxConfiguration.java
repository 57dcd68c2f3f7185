package dev.spool.spring;

import dev.spool.client.EnqueueObserver;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "spool.outbox.enabled", havingValue = "true")
class OutboxConfiguration {
  private final SpoolProperties.OutboxSettings settings;
  private final SpoolClient client;
  private final DataSource dataSource;
  private final Outbox outbox;
  private final boolean hasDatabase;

  OutboxConfiguration(SpoolProperties properties, SpoolClient client, BeanFactory beans) {
    this.settings = properties.outbox();
    this.client = client;
    String name = settings.dataSource();
    hasDatabase =
        client.hasServer()
            || beans.getBeanProvider(DataSource.class).stream().findAny().isPresent();
    if (hasDatabase) {
      dataSource =
          name == null ? beans.getBean(DataSource.class) : beans.getBean(name, DataSource.class);
    } else {
      dataSource = new SimpleDriverDataSource();
    }
    outbox =
        new Outbox(client, dataSource)
            .withTable(settings.table())
            .withDedupWindow(settings.dedupWindow());
  }

  @Bean
  static CommitWatcher spoolCommitWatcher() {
    return new CommitWatcher();
  }

  // Flyway refuses to begin in a schema that already has a table.
  @Bean
  @Lazy(false)
  @DependsOnDatabaseInitialization
  @Fallback
  SpoolOutbox spoolOutbox(EnqueueObserver observer) throws SQLException {
    var transaction = new CurrentTransaction(dataSource);
    SpoolOutbox rows =
        client.hasServer()
            ? tableOutbox(transaction)
            : new TablelessOutbox(client, outbox, hasDatabase ? transaction : null);
    return new ObservedOutbox(rows, observer);
  }

  long unsentRows() throws SQLException {
    return outbox.status().pending();
  }

  private SpoolOutbox tableOutbox(CurrentTransaction transaction) throws SQLException {
    if (settings.createTable()) {
      outbox.createTable();
    }
    return new TableOutbox(outbox, transaction);
  }

  @Bean
  @ConditionalOnProperty(
      name = "spool.outbox.relay.enabled",
      havingValue = "true",
      matchIfMissing = true)
  @Nullable RelayLifecycle spoolOutboxRelay() {
    return client.hasServer() ? new RelayLifecycle(outbox, settings.relay(), isRouting()) : null;
  }

  /** Also behind a proxy, such as the usual LazyConnectionDataSourceProxy. */
  private boolean isRouting() {
    try {
      return dataSource.isWrapperFor(AbstractRoutingDataSource.class);
    } catch (SQLException | RuntimeException e) {
      // A data source need not support the question.
      return false;
    }
  }
}
