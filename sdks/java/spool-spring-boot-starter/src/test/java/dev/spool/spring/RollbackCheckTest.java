package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.client.Handler;
import dev.spool.client.NewTask;
import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import java.io.IOException;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.RollbackOn;
import org.springframework.transaction.annotation.Transactional;

class RollbackCheckTest {
  static class Work {
    @Autowired DataSource database;

    @SpoolHandler(queue = "q")
    public void handle() throws InterruptedException {
      new JdbcTemplate(database).update("INSERT INTO halves VALUES (1)");
      Thread.sleep(90_000);
    }
  }

  static class OnMethod extends Work {
    @Override
    @Transactional
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  @Transactional
  static class OnClass extends Work {
    @Override
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  static class Jakarta extends Work {
    @Override
    @jakarta.transaction.Transactional
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  static class RollsBack extends OnClass {
    @Override
    @Transactional(rollbackFor = Exception.class)
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  static class JakartaRollsBack extends Work {
    @Override
    @jakarta.transaction.Transactional(rollbackOn = InterruptedException.class)
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  @EnableTransactionManagement(rollbackOn = RollbackOn.ALL_EXCEPTIONS)
  static class Global extends OnMethod {}

  static class AsksForCommit extends Work {
    @Override
    @Transactional(noRollbackFor = InterruptedException.class)
    public void handle() throws InterruptedException {
      super.handle();
    }
  }

  private ApplicationContextRunner applicationWith(String bean) throws ClassNotFoundException {
    return Applications.withFake("DataSource", "DataSourceTransactionManager", "Transaction")
        .withPropertyValues("spring.datasource.generate-unique-name=true")
        .withUserConfiguration(Class.forName(getClass().getName() + "$" + bean));
  }

  @ParameterizedTest
  @CsvSource({"RollsBack, 0", "JakartaRollsBack, 0", "Global, 0", "AsksForCommit, 1", "Work, 1"})
  void startsIfAnInterruptCommitsNothingUnasked(String bean, int rows) throws Exception {
    applicationWith(bean)
        .run(beans -> {
          var jdbc = new JdbcTemplate(beans.getBean(DataSource.class));
          jdbc.execute("CREATE TABLE halves (id INT)");
          var spool = beans.getBean(FakeSpool.class);
          Thread.currentThread().interrupt();
          assertThat(spool.run("q", NewTask.of(1)).error())
              .containsInstanceOf(InterruptedException.class);
          assertThat(jdbc.queryForList("SELECT id FROM halves")).hasSize(rows);
        });
  }

  @Transactional
  static class Any {
    @SpoolHandler(queue = "q")
    public void any() throws Exception {}
  }

  @Transactional
  static class Io {
    @SpoolHandler(queue = "q")
    public void io() throws IOException {}
  }

  @Transactional
  static class Harmless {
    @SpoolHandler(queue = "q", type = "c")
    public void unchecked() {}

    @SpoolHandler(queue = "q", type = "d")
    @Transactional(readOnly = true)
    public void reads() throws Exception {}

    @SpoolHandler(queue = "q", type = "e")
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    public void outside() throws Exception {}
  }

  @Transactional
  static class Service {
    public String referenced(Task<Long> task) throws Exception {
      return "";
    }

    public void called(long id) throws Exception {}

    @Transactional(rollbackFor = Exception.class)
    public String safe(Task<Long> task) throws Exception {
      return "";
    }
  }

  @Transactional
  static class Proxied implements Handler<Long> {
    @Override
    public Object handle(Task<Long> task) throws Exception {
      return "";
    }
  }

  static TaskHandler<Long> of(Handler<Long> handler) {
    return TaskHandler.of(TaskDefinition.of("q", "a", Long.class), handler);
  }

  @Import(Service.class)
  static class Reference {
    @Bean
    TaskHandler<Long> handler(Service service) {
      return of(service::referenced);
    }
  }

  @Import(Service.class)
  static class Lambda {
    @Bean
    TaskHandler<Long> handler(Service service) {
      return of(task -> {
        service.called(task.payload());
        return null;
      });
    }
  }

  @Import(Service.class)
  static class Anonymous {
    @Bean
    TaskHandler<Long> handler(Service service) {
      return of(
          new Handler<>() {
            @Override
            public Object handle(Task<Long> task) throws Exception {
              service.called(task.payload());
              return "";
            }
          });
    }
  }

  @Import(Proxied.class)
  static class ProxiedBean {
    @Bean
    TaskHandler<Long> handler(Handler<Long> proxied) {
      return of(proxied);
    }
  }

  @Import(Service.class)
  static class Safe {
    @Bean
    TaskHandler<Long> handler(Service service) {
      return of(service::safe);
    }
  }

  static class InOneClass {
    @Bean
    TaskHandler<Long> handler() {
      return of(this::work);
    }

    @Transactional
    public String work(Task<Long> task) throws Exception {
      return "";
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OnMethod, OnMethod.handle",
    "OnClass, OnClass.handle",
    "Jakarta, Jakarta.handle",
    "Any, Any.any",
    "Io, Io.io",
    "Reference, Service.referenced",
    "Lambda, Service.called",
    "Anonymous, Service.called",
    "ProxiedBean, Proxied.handle"
  })
  void refusesToStartIfAnInterruptCommits(String bean, String method) throws Exception {
    applicationWith(bean)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining(method)
                .hasStackTraceContaining("rollbackFor"));
  }

  @ParameterizedTest
  @CsvSource({"Harmless", "Safe", "InOneClass"})
  void startsUnlessTheCommitIsCertain(String bean) throws Exception {
    applicationWith(bean).run(context -> assertThat(context).hasNotFailed());
  }
}
