package dev.spool.spring;

import dev.spool.client.FakeSpool;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "spool.outbox.enabled", havingValue = "true")
class OutboxConfiguration {
  private final SpoolProperties.OutboxSettings settings;
  private final SpoolClient client;
  private final DataSource dataSource;
  private final Outbox outbox;

  OutboxConfiguration(SpoolProperties properties, SpoolClient client, BeanFactory beans) {
    this.settings = properties.outbox();
    this.client = client;
    String name = settings.dataSource();
    dataSource =
        name == null ? beans.getBean(DataSource.class) : beans.getBean(name, DataSource.class);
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
  SpoolOutbox spoolOutbox() throws SQLException {
    var transaction = new CurrentTransaction(dataSource);
    if (client instanceof FakeSpool) {
      return (queue, task) -> {
        List<String> tasks = List.of(outbox.toJson(queue, task));
        transaction.afterCommit(() -> client.enqueueJson(queue, tasks));
      };
    }
    if (settings.createTable()) {
      outbox.createTable();
    }
    return (queue, task) ->
        transaction.execute(
            connection -> {
              outbox.enqueue(connection, queue, task);
              return null;
            });
  }

  @Bean
  @ConditionalOnMissingBean(FakeSpool.class)
  @ConditionalOnProperty(
      name = "spool.outbox.relay.enabled",
      havingValue = "true",
      matchIfMissing = true)
  RelayLifecycle spoolOutboxRelay() {
    return new RelayLifecycle(outbox, settings.relay(), isRouting());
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
