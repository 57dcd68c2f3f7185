package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.spool.client.FakeSpool;
import dev.spool.client.Middleware;
import dev.spool.client.NewTask;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class LazyHandlersTest {
  interface Mailer {
    String send();
  }

  static class SmtpMailer implements Mailer {
    @Override
    @SpoolHandler(queue = "q", type = "mail")
    @Transactional
    public String send() {
      return "sent " + TransactionSynchronizationManager.isActualTransactionActive();
    }
  }

  static class ByInterface {
    @Bean
    Mailer mailer() {
      return new SmtpMailer();
    }
  }

  static class AsPrototype {
    @Bean
    @Scope("prototype")
    Mailer mailer() {
      return new SmtpMailer();
    }
  }

  static class ByFactory {
    @Bean
    FactoryBean<Mailer> mailer() {
      return new FactoryBean<>() {
        @Override
        public Mailer getObject() {
          return new SmtpMailer();
        }

        @Override
        public Class<?> getObjectType() {
          return Mailer.class;
        }
      };
    }
  }

  static class Others {
    @SpoolHandler(queue = "q")
    String handle() {
      return "others";
    }
  }

  private static ApplicationContextRunner lazy(Class<?>... configurations) {
    return Applications.withFake("DataSource", "DataSourceTransactionManager", "Transaction")
        .withInitializer(context ->
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .withUserConfiguration(configurations);
  }

  private static String run(BeanFactory beans, String type) {
    return beans.getBean(FakeSpool.class).run("q", NewTask.of(type, 1)).result(String.class);
  }

  @ParameterizedTest
  @ValueSource(classes = {ByInterface.class, AsPrototype.class, ByFactory.class})
  void startsAWorkerWhenTheBeanAppears(Class<?> configuration) {
    lazy(configuration)
        .withBean(SimpleMeterRegistry.class)
        .run(context -> {
          assertThat(context.getBean(WorkerLifecycle.class).workers()).isEmpty();
          context.getBean("mailer");
          context.getBean("mailer");
          assertThat(run(context, "mail")).isEqualTo("sent true");
          var attempts = context.getBean(MeterRegistry.class).get("spool.worker.attempts");
          assertThat(attempts.tag("type", "mail").timer().count()).isOne();
        });
  }

  @Test
  void callsTheHandlerThroughTheProxyOfItsInterface() {
    lazy(ByInterface.class)
        .withPropertyValues("spring.aop.proxy-target-class=false")
        .run(context -> {
          context.getBean(Mailer.class);
          assertThat(run(context, "mail")).isEqualTo("sent true");
        });
  }

  @Test
  void givesTheHandlerToTheRunningWorkerOfItsQueue() {
    lazy(ByInterface.class, Others.class)
        .run(context -> {
          var workers = context.getBean(WorkerLifecycle.class).workers();
          var worker = workers.get("q");
          context.getBean(Mailer.class);
          assertThat(run(context, "mail")).isEqualTo("sent true");
          assertThat(run(context, "other")).isEqualTo("others");
          assertThat(workers.values()).containsExactly(worker);
        });
  }

  static class NeededByMiddleware {
    @Bean
    Middleware middleware(Mailer mailer) {
      return (task, next) -> next.call() + " within";
    }
  }

  @Test
  void findsABeanThatAppearsDuringTheStart() {
    lazy(ByInterface.class, NeededByMiddleware.class)
        .run(context -> assertThat(run(context, "mail")).isEqualTo("sent true within"));
  }

  static class Base {
    @SpoolHandler(queue = "q", type = "base")
    String handle() {
      return "base";
    }
  }

  static class Derived extends Base {
    @Override
    String handle() {
      return "overridden";
    }

    @SpoolHandler(queue = "q", type = "derived")
    String handleMore() {
      return "derived";
    }
  }

  static class BySuperclass {
    @Bean
    Base handlers() {
      return new Derived();
    }
  }

  @Test
  void addsOnlyTheHandlersThatTheDeclaredTypeLacks() {
    lazy(BySuperclass.class)
        .run(context -> {
          assertThat(run(context, "base")).isEqualTo("overridden");
          assertThat(run(context, "derived")).isEqualTo("derived");
        });
  }

  static class Rival {
    @SpoolHandler(queue = "q", type = "mail")
    String handle() {
      return "rival";
    }
  }

  @Test
  void failsTheCreationOfABeanWithASecondHandlerOfAType() {
    lazy(ByInterface.class, Rival.class)
        .run(context -> {
          assertThatThrownBy(() -> context.getBean(Mailer.class))
              .hasMessageContaining("has the same queue and type");
          assertThat(run(context, "mail")).isEqualTo("rival");
        });
  }

  @Test
  void startsNoWorkerWhileTheApplicationIsStopped() {
    lazy(ByInterface.class)
        .run(context -> {
          context.stop();
          context.getBean(Mailer.class);
          assertThat(context.getBean(WorkerLifecycle.class).workers()).isEmpty();
          context.start();
          assertThat(run(context, "mail")).isEqualTo("sent true");
        });
  }
}
