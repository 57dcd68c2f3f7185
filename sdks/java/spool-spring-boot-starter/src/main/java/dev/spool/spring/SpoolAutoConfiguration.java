package dev.spool.spring;

import static java.util.Objects.requireNonNull;

import dev.spool.client.Codec;
import dev.spool.client.EnqueueObserver;
import dev.spool.client.PushVerifier;
import dev.spool.client.SpoolClient;
import io.micrometer.observation.ObservationRegistry;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Configures Spool. An application's own {@link SpoolClient}, {@link Codec} or {@link PushVerifier}
 * bean takes precedence.
 *
 * <p>Every worker uses the beans of the types {@link dev.spool.client.Middleware}, {@link
 * dev.spool.client.WorkerListener} and {@link SpoolWorkerCustomizer}, sorted by {@code @Order}.
 * Middleware runs outside the handler's transaction. When the application stops, the {@code
 * DataSource} closes only after the workers have stopped.
 *
 * <p>With {@code spool.declare}, a property under {@code spool.queues} wins over a {@link
 * dev.spool.client.Declarations} bean that declares the same setting. An unknown {@code spool.*}
 * property then keeps the application from starting. Without {@code spool.declare}, the starter
 * only warns of it. If a handler's queue does not exist, the application starts, and the worker
 * logs a warning and waits for the queue.
 *
 * <p>The health indicator {@code spool} never calls Spool itself, so it is {@code UNKNOWN} in an
 * application that runs neither a worker nor a relay. For a relay, its last round counts. The
 * indicator waits up to half a second for the details about blocked threads. The meters that
 * describe the outbox table are NaN if the query for them fails or is slow.
 *
 * <p>If you define your own {@link SpoolClient} bean, pass the {@link
 * dev.spool.client.EnqueueObserver} bean to the method {@code enqueueObserver} of its builder, so
 * that enqueues are observed. A {@link dev.spool.client.PauseLimitKeyException} sets no error on
 * the observation of a task that has a {@code limitKey}.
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
  SpoolClient spoolClient(
      SpoolProperties properties,
      Codec codec,
      EnqueueObserver observer,
      ObjectProvider<SslBundles> bundles) {
    var builder =
        SpoolClient.builder()
            .url(required(properties.url(), "spool.url", "SPOOL_URL"))
            .apiKey(required(properties.apiKey(), "spool.api-key", "SPOOL_API_KEY"))
            .timeout(properties.timeout())
            .codec(codec)
            .enqueueObserver(observer);
    String bundle = properties.ssl().bundle();
    if (bundle != null && !bundle.isBlank()) {
      try {
        builder.httpClient(httpClientOf(bundles.getObject().getBundle(bundle)));
      } catch (NoSuchSslBundleException e) {
        throw new IllegalStateException("Check spool.ssl.bundle: " + e.getMessage(), e);
      }
    }
    return builder.build();
  }

  @Bean
  @Fallback
  SpoolObservations spoolObservations(ObjectProvider<ObservationRegistry> registries) {
    return new SpoolObservations(registries);
  }

  @Bean
  StartupDeclarations spoolStartupDeclarations(
      ConfigurableApplicationContext context, SpoolClient client, SpoolProperties properties) {
    return new StartupDeclarations(context, client, properties);
  }

  /** Lazy, because an application that does not use the bean may have anything in the property. */
  @Bean
  @Lazy
  @ConditionalOnMissingBean
  @Conditional(HasPushSecret.class)
  PushVerifier spoolPushVerifier(SpoolProperties properties, SpoolClient client) {
    // A mock has no codec.
    return new PushVerifier(
        requireNonNull(properties.push().secret()),
        Objects.requireNonNullElseGet(client.codec(), Codec::detect));
  }

  @Bean
  static AppearingBeans spoolAppearingBeans(ConfigurableApplicationContext context) {
    return new AppearingBeans(context.getBeanFactory());
  }

  @Bean
  WorkerLifecycle spoolWorkers(
      ConfigurableApplicationContext context,
      SpoolClient client,
      SpoolProperties properties,
      AppearingBeans appearing) {
    return new WorkerLifecycle(context, client, properties.worker(), appearing);
  }

  private static HttpClient httpClientOf(SslBundle bundle) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(Duration.ofSeconds(5))
        .sslContext(bundle.createSslContext())
        .sslParameters(
            new SSLParameters(
                bundle.getOptions().getCiphers(), bundle.getOptions().getEnabledProtocols()))
        .build();
  }

  private static boolean isSet(@Nullable String value) {
    // Boot binds a placeholder that it cannot resolve as it stands.
    return value != null && !value.isBlank() && !value.startsWith("${");
  }

  private static String required(@Nullable String value, String property, String variable) {
    if (!isSet(value)) {
      throw new IllegalStateException(
          "Set the property %s or the variable %s. A test can import FakeSpoolConfiguration."
              .formatted(property, variable));
    }
    return value;
  }

  /** ConditionalOnProperty would end the start at a placeholder that has no value. */
  static final class HasPushSecret implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata bean) {
      return isSet(
          Binder.get(context.getEnvironment())
              .bind("spool.push.secret", String.class)
              .orElse(null));
    }
  }
}
