package shop;

import dev.spool.client.*;
import dev.spool.spring.SpoolHandler;
import dev.spool.spring.SpoolOutbox;
import java.time.Instant;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Gives a reminder a tag, by which it can delete the reminder later. It needs the class Tasks of
 * docs/guides/spring-boot.md, and the table in schema.sql beside this file.
 */
@Service
class Reminders {
  private final JdbcTemplate jdbc;
  private final SpoolOutbox outbox;
  private final SpoolClient spool;

  Reminders(JdbcTemplate jdbc, SpoolOutbox outbox, SpoolClient spool) {
    this.jdbc = jdbc;
    this.outbox = outbox;
    this.spool = spool;
  }

  @Transactional
  void set(long orderId, Instant time) {
    jdbc.update("INSERT INTO reminders (order_id) VALUES (?)", orderId);
    var task = Tasks.REMIND.task(new Tasks.Reminder(orderId));
    outbox.enqueue(task.withScheduledAt(time).withTags("reminder:" + orderId));
  }

  void cancel(long orderId) {
    jdbc.update("UPDATE reminders SET cancelled = TRUE WHERE order_id = ?", orderId);
    spool.findTasks(TaskQuery.byTag("reminder:" + orderId).withStates(TaskState.ENQUEUED))
        .forEach(task -> spool.deleteTask(task.id()));
  }

  @SpoolHandler(definition = "REMIND", definedIn = Tasks.class)
  String send(Task<Tasks.Reminder> task) {
    String sql = "SELECT cancelled FROM reminders WHERE order_id = ?";
    if (jdbc.queryForObject(sql, Boolean.class, task.payload().orderId())) return "cancelled";
    return "sent"; // Stands for sending the mail.
  }
}
