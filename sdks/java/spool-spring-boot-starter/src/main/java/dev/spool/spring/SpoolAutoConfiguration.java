package dev.spool.spring;

import dev.spool.client.Codec;
import dev.spool.client.SpoolClient;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Configures Spool. An application's own {@link SpoolClient} or {@link Codec} bean takes
 * precedence.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration",
      "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
      "org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration"
    })
@EnableConfigurationProperties(SpoolProperties.class)
@Import({
  CodecConfigurations.Jackson3.class,
  CodecConfigurations.Jackson2.class,
  OutboxConfiguration.class,
  HealthConfigurations.Boot4.class,
  HealthConfigurations.Boot3.class,
  SpoolMeters.class
})
public final class SpoolAutoConfiguration {
  SpoolAutoConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  Codec spoolCodec() {
    return Codec.detect();
  }

  @Bean
  @ConditionalOnMissingBean
  SpoolClient spoolClient(SpoolProperties properties, Codec codec) {
    return SpoolClient.builder()
        .url(required(properties.url(), "spool.url", "SPOOL_URL"))
        .apiKey(required(properties.apiKey(), "spool.api-key", "SPOOL_API_KEY"))
        .timeout(properties.timeout())
        .codec(codec)
        .build();
  }

  @Bean
  WorkerLifecycle spoolWorkers(
      ConfigurableApplicationContext context, SpoolClient client, SpoolProperties properties) {
    return new WorkerLifecycle(context, client, properties.worker());
  }

  private static String required(@Nullable String value, String property, String variable) {
    // Boot binds a placeholder that it cannot resolve as it stands.
    if (value == null || value.isBlank() || value.startsWith("${")) {
      throw new IllegalStateException(
          "Set the property %s or the variable %s. A test can import FakeSpoolConfiguration."
              .formatted(property, variable));
    }
    return value;
  }
}
