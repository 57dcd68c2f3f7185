package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

final class Applications {
  static {
    LoggingSystem.get(Applications.class.getClassLoader()).setLogLevel(null, LogLevel.OFF);
  }

  private Applications() {}

  /**
   * Picks Boot's auto-configurations by simple name, because their packages differ between Boot 3
   * and 4.
   */
  static ApplicationContextRunner with(String... features) {
    String pattern = ".*\\.(Spool|" + String.join("|", features) + ")AutoConfiguration";
    Class<?>[] classes =
        ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
            .filter(name -> name.matches(pattern))
            .map(name -> ClassUtils.resolveClassName(name, null))
            .toArray(Class<?>[]::new);
    assertThat(classes).hasSize(features.length + 1);
    return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(classes));
  }

  static ApplicationContextRunner withFake(String... features) {
    return with(features).withUserConfiguration(FakeSpoolConfiguration.class);
  }
}
