package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.spool.client.FakeSpool;
import dev.spool.client.Handler;
import dev.spool.client.NewTask;
import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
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

  private static List<String> warningsOf(Runnable start) {
    var logger = (Logger) LoggerFactory.getLogger(RollbackCheck.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.setLevel(Level.WARN);
    logger.setAdditive(false);
    logger.addAppender(lines);
    start.run();
    logger.detachAppender(lines);
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static List<String> warningsOf(Class<?> bean, Consumer<BeanFactory> use) {
    var application =
        Applications.withFake("DataSource", "DataSourceTransactionManager", "Transaction")
            .withPropertyValues("spring.datasource.generate-unique-name=true")
            .withUserConfiguration(bean);
    return warningsOf(
        () -> application.run(context -> use.accept(context.getSourceApplicationContext())));
  }

  @ParameterizedTest
  @CsvSource({
    "OnMethod, 1",
    "OnClass, 1",
    "Jakarta, 1",
    "RollsBack, 0",
    "JakartaRollsBack, 0",
    "Global, 0"
  })
  void warnsExactlyIfAnInterruptCommits(String bean, int commits) throws ClassNotFoundException {
    var warnings =
        warningsOf(
            Class.forName(getClass().getName() + "$" + bean),
            beans -> {
              var jdbc = new JdbcTemplate(beans.getBean(DataSource.class));
              jdbc.execute("CREATE TABLE halves (id INT)");
              var spool = beans.getBean(FakeSpool.class);
              Thread.currentThread().interrupt();
              assertThat(spool.run("q", NewTask.of(1)).error())
                  .containsInstanceOf(InterruptedException.class);
              assertThat(jdbc.queryForList("SELECT id FROM halves")).hasSize(commits);
            });
    assertThat(warnings)
        .hasSize(commits)
        .allMatch(line -> line.contains(bean + ".handle") && line.contains("rollbackFor"));
  }

  @Transactional
  static class Declarations {
    @SpoolHandler(queue = "q", type = "a")
    public void any() throws Exception {}

    @SpoolHandler(queue = "q", type = "b")
    public void io() throws IOException {}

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

    public void delegated() throws Exception {}

    public void unrelated(Task<Long> task) throws Exception {}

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

  @Import({Service.class, Proxied.class})
  static class Typed {
    static TaskHandler<Long> of(String type, Handler<Long> handler) {
      return TaskHandler.of(TaskDefinition.of("q", type, Long.class), handler);
    }

    @Bean
    TaskHandler<Long> reference(Service service) {
      return of("a", service::referenced);
    }

    @Bean
    TaskHandler<Long> lambda(Service service) {
      return of(
          "b",
          task -> {
            service.called(task.payload());
            return null;
          });
    }

    @Bean
    TaskHandler<Long> anonymous(Service service) {
      return of(
          "c",
          new Handler<>() {
            @Override
            public Object handle(Task<Long> task) throws Exception {
              service.delegated();
              return "";
            }
          });
    }

    @Bean
    TaskHandler<Long> bean(Handler<Long> proxied) {
      return of("d", proxied);
    }

    @Bean
    TaskHandler<Long> safe(Service service) {
      return of("e", service::safe);
    }
  }

  static class InOneClass {
    @Bean
    static TaskHandler<Long> handler(InOneClass self) {
      return Typed.of("a", self::work);
    }

    @Transactional
    public String work(Task<Long> task) throws Exception {
      return "";
    }
  }

  @Test
  void warnsOfTheMethodsBehindTypedHandlers() {
    assertThat(warningsOf(InOneClass.class, beans -> {})).hasSize(1);
    assertThat(warningsOf(Typed.class, beans -> {}))
        .map(line -> line.replaceAll(".*\\.(\\w+) \\(bean.*", "$1"))
        .containsExactlyInAnyOrder("referenced", "called", "delegated", "handle");
  }

  @Test
  void warnsOnlyOfAWritingTransactionThatAnInterruptCanEnd() {
    assertThat(warningsOf(Declarations.class, beans -> {}))
        .map(line -> line.replaceAll(".*Declarations\\.(\\w+) \\(.*", "$1"))
        .containsExactlyInAnyOrder("any", "io");
    assertThat(warningsOf(Work.class, beans -> {})).isEmpty();
  }
}
