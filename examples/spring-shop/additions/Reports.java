package shop;

import dev.spool.client.*;
import dev.spool.spring.SpoolHandler;
import java.time.LocalDate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.*;

/**
 * Writes a nightly report, and shows its progress. The day comes from the schedule, so that it is
 * right even in a late run, a retry or a backfill.
 */
@RestController
class Reports {
  record Status(TaskState state, Integer percent, String result) {}

  private final SpoolClient spool;

  Reports(SpoolClient spool) {
    this.spool = spool;
  }

  @SpoolHandler(definition = "REPORT", definedIn = Tasks.class)
  String write(Task<Void> task) throws InterruptedException {
    LocalDate day = LocalDate.ofInstant(task.schedule().orElseThrow().dueAt(), Tasks.ZONE).minusDays(1);
    task.progress(50);
    Thread.sleep(1_000); // Stands for the work.
    return "Report for " + day;
  }

  @GetMapping("/reports/{id:[1-9][0-9]{0,17}}") // getTask throws if the text is not a task id.
  ResponseEntity<Status> status(@PathVariable String id) {
    return ResponseEntity.of(spool.getTask(id)
        .filter(task -> task.queue().equals("reports"))
        .map(task -> new Status(
            task.state(), task.progress(Integer.class).orElse(null), task.result(String.class).orElse(null))));
  }
}
