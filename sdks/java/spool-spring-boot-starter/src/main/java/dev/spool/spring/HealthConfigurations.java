package dev.spool.spring;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Boot 3 and Boot 4 have their health indicators in different packages. */
final class HealthConfigurations {
  private HealthConfigurations() {}

  /** The status is from the last calls of the workers and the relay, so it needs no server. */
  private record Report(String status, Map<String, Object> details) {
    /** Only what a restart mends, so that an outage of Spool fails no liveness probe. */
    static Report ofHandlers(WorkerLifecycle workers) {
      var details = new TreeMap<String, Object>();
      workers
          .workers()
          .forEach((queue, worker) ->
              worker
                  .problem()
                  .filter(problem -> problem.code().equals("handlers_stuck"))
                  .ifPresent(problem -> details.put("worker:" + queue, problem.toString())));
      if (details.isEmpty()) {
        return new Report(workers.workers().isEmpty() ? "UNKNOWN" : "UP", details);
      }
      return new Report("DOWN", details);
    }

    static Report of(WorkerLifecycle workers, @Nullable RelayLifecycle relay) {
      var problems = new TreeMap<String, Optional<? extends Throwable>>();
      workers
          .workers()
          .forEach((queue, worker) -> problems.put("worker:" + queue, worker.problem()));
      if (relay != null && relay.isRunning()) {
        problems.put("relay", relay.problem());
      }
      if (problems.isEmpty()) {
        return new Report("UNKNOWN", Map.of());
      }
      var details = new TreeMap<String, Object>();
      problems.forEach(
          (part, problem) -> details.put(part, problem.map(Throwable::toString).orElse("UP")));
      if (relay != null && relay.isRunning()) {
        details.putAll(relay.healthDetails());
      }
      return new Report(
          problems.values().stream().anyMatch(Optional::isPresent) ? "DOWN" : "UP", details);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(HealthIndicator.class)
  @Conditional(Enabled.class)
  static class Boot4 {
    @Bean
    @ConditionalOnMissingBean(name = "spoolHealthIndicator")
    HealthIndicator spoolHealthIndicator(WorkerLifecycle workers, Optional<RelayLifecycle> relay) {
      return () -> {
        Report report = Report.of(workers, relay.orElse(null));
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }

    @Bean
    @ConditionalOnMissingBean(name = "spoolHandlersHealthIndicator")
    HealthIndicator spoolHandlersHealthIndicator(WorkerLifecycle workers) {
      return () -> {
        Report report = Report.ofHandlers(workers);
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
  @Conditional(Enabled.class)
  static class Boot3 {
    @Bean
    @ConditionalOnMissingBean(name = "spoolHealthIndicator")
    org.springframework.boot.actuate.health.HealthIndicator spoolHealthIndicator(
        WorkerLifecycle workers, Optional<RelayLifecycle> relay) {
      return () -> {
        Report report = Report.of(workers, relay.orElse(null));
        return org.springframework.boot.actuate.health.Health.status(report.status())
            .withDetails(report.details())
            .build();
      };
    }

    @Bean
    @ConditionalOnMissingBean(name = "spoolHandlersHealthIndicator")
    org.springframework.boot.actuate.health.HealthIndicator spoolHandlersHealthIndicator(
        WorkerLifecycle workers) {
      return () -> {
        Report report = Report.ofHandlers(workers);
        return org.springframework.boot.actuate.health.Health.status(report.status())
            .withDetails(report.details())
            .build();
      };
    }
  }

  static class Enabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var environment = context.getEnvironment();
      boolean byDefault =
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
      return environment.getProperty("management.health.spool.enabled", Boolean.class, byDefault);
    }
  }
}
