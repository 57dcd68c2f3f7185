package dev.spool.spring;

import dev.spool.client.Declarations;
import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolException;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * Applies the declared queues and schedules before the web server, the workers and the relay start.
 */
final class StartupDeclarations implements SmartInitializingSingleton {
  private final ConfigurableApplicationContext context;
  private final SpoolClient client;
  private final SpoolProperties properties;

  StartupDeclarations(
      ConfigurableApplicationContext context, SpoolClient client, SpoolProperties properties) {
    this.context = context;
    this.client = client;
    this.properties = properties;
  }

  @Override
  public void afterSingletonsInstantiated() {
    Binder binder = Binder.get(context.getEnvironment());
    List<String> unbound = unboundProperties(binder);
    List<String> unknown =
        unbound.stream().filter(name -> !name.matches("spool\\.queues[.\\[].*")).toList();
    var log = LogFactory.getLog(StartupDeclarations.class);
    if (!unknown.isEmpty()) {
      String message = "The starter of Spool has no property " + String.join(", ", unknown) + ".";
      // Without spool.declare, an application may keep properties of its own under the prefix.
      Assert.state(!properties.declare(), message);
      log.warn(message);
    }
    if (properties.declare()) {
      client.declare(
          context
              .getBeanProvider(Declarations.class)
              .orderedStream()
              .reduce(new Declarations(), Declarations::and)
              .and(QueueProperties.read(binder)));
      if (client.hasServer()) {
        checkScopes();
      }
    } else if (unbound.size() > unknown.size()
        || context.getBeanNamesForType(Declarations.class).length > 0) {
      log.info(
          "The declared queues and schedules are not applied, because spool.declare is not true.");
    }
  }

  private void checkScopes() {
    if (!context.getBean(WorkerLifecycle.class).handlers().queues().isEmpty()) {
      requireScope("work", "dequeue", "spool.worker.enabled");
    }
    if (properties.outbox().enabled() && properties.outbox().relay().enabled()) {
      requireScope("enqueue", "tasks/batch", "spool.outbox.relay.enabled");
    }
  }

  /**
   * A key cannot read its scopes. But Spool checks the scope before the body and the queue, so an
   * invalid request shows a missing scope and changes nothing.
   */
  private void requireScope(String scope, String route, String property) {
    try {
      client.request("POST", "/v1/queues/scope-check/" + route, Map.of("max", -1), Void.class);
    } catch (SpoolException e) {
      if (e.code().equals("forbidden")) {
        throw new IllegalStateException(
            "The key in spool.api-key lacks the scope %s. Use a key with that scope, or set %s=false."
                .formatted(scope, property),
            e);
      }
    }
  }

  /**
   * Leaves out variables and system properties, because other programs of Spool read SPOOL_* too.
   */
  private static List<String> unboundProperties(Binder binder) {
    try {
      binder.bind(
          "spool",
          Bindable.of(SpoolProperties.class),
          new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter()));
      return List.of();
    } catch (BindException e) {
      // Any other failure is about a value that only a converter of the application can read.
      return e.getCause() instanceof UnboundConfigurationPropertiesException unbound
          ? unbound.getUnboundProperties().stream()
              .map(property -> property.getName().toString())
              .toList()
          : List.of();
    }
  }
}
