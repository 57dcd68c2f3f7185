package dev.spool.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.client.Task;
import dev.spool.client.TaskDefinition;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinedHandlerTest {
  record Order(@Positive long id) {}

  static final TaskDefinition<Order> CHARGE = TaskDefinition.of("q", "charge", Order.class);

  static class Named {
    static final TaskDefinition<Void> REPORT = TaskDefinition.of("reports", "report", Void.class);

    @SpoolHandler(definition = "CHARGE", definedIn = DefinedHandlerTest.class)
    long charge(Order order) {
      return order.id();
    }

    @SpoolHandler(definition = "REPORT")
    String report() {
      return "written";
    }
  }

  @Test
  void runsAndValidatesTheTasksOfANamedDefinition() {
    Applications.withFake()
        .withUserConfiguration(Named.class)
        .run(context -> {
          var spool = context.getBean(FakeSpool.class);
          assertThat(spool.run(CHARGE.task(new Order(7))).result(Long.class)).isEqualTo(7);
          assertThat(spool.run(CHARGE.task(new Order(0))).error()).isPresent();
          assertThat(spool.run(Named.REPORT.task(null)).result(String.class)).isEqualTo("written");
        });
  }

  static class Misspelt {
    @SpoolHandler(definition = "CHARG", definedIn = DefinedHandlerTest.class)
    void handle() {}
  }

  static class OtherPayload {
    @SpoolHandler(definition = "CHARGE", definedIn = DefinedHandlerTest.class)
    void handle(Task<String> task) {}
  }

  static class Both {
    @SpoolHandler(queue = "q", definition = "CHARGE", definedIn = DefinedHandlerTest.class)
    void handle() {}
  }

  static class Neither {
    @SpoolHandler
    void handle() {}
  }

  @ParameterizedTest
  @CsvSource({
    "Misspelt, no static TaskDefinition",
    "OtherPayload, It takes a java.lang.String",
    "Both, beside its definition",
    "Neither, a queue or a definition"
  })
  void doesNotStartWithAMistake(String bean, String message) throws ClassNotFoundException {
    Applications.withFake()
        .withUserConfiguration(Class.forName(getClass().getName() + "$" + bean))
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
  }
}
