package shop;

import dev.spool.client.*;
import dev.spool.spring.*;
import io.sentry.Sentry;
import io.sentry.protocol.User;
import org.slf4j.MDC;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.*;

/** Adds tasks that die to the shop of the guide. */
@RestController
class Troubles {
  private final SpoolOutbox outbox;
  private final SpoolClient spool;

  Troubles(SpoolOutbox outbox, SpoolClient spool) {
    this.outbox = outbox;
    this.spool = spool;
  }

  @Bean
  static Middleware tenants() {
    return (task, next) -> {
      try (var ignored = MDC.putCloseable("tenant", "acme")) {
        return next.call();
      }
    };
  }

  @PostMapping("/troubles/outbox")
  @Transactional
  void throughOutbox() {
    outbox.enqueue("troubles", NewTask.of("fail", true));
  }

  @PostMapping("/troubles/follow-up")
  void throughFollowUp() {
    spool.enqueue("troubles", NewTask.of("lead", null));
  }

  @SpoolHandler(queue = "${shop.lead-queue:troubles}", type = "lead")
  boolean lead(Task<?> task) {
    task.followUp(NewTask.of("fail", false));
    return Thread.currentThread().isVirtual();
  }

  @SpoolHandler(queue = "troubles", type = "fail")
  void fail(boolean setsUser) {
    if (setsUser) {
      var user = new User();
      user.setId("ann");
      Sentry.setUser(user);
      MDC.put("user", "ann");
    }
    throw new IllegalStateException("Declined");
  }
}
