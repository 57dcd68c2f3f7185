package shop;

import dev.spool.client.NewTask;
import dev.spool.spring.SpoolHandler;
import dev.spool.spring.SpoolOutbox;
import java.math.BigDecimal;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@RestController
public class Shop {
  record Order(long id, String customer, BigDecimal total) {}

  private final JdbcTemplate jdbc;
  private final SpoolOutbox outbox;

  Shop(JdbcTemplate jdbc, SpoolOutbox outbox) {
    this.jdbc = jdbc;
    this.outbox = outbox;
  }

  @PostMapping("/orders")
  @Transactional
  void place(@RequestBody Order order) {
    outbox.enqueue("orders", NewTask.of("charge", order).withThreadId(order.customer()));
    jdbc.update("INSERT INTO orders (id) VALUES (?)", order.id());
  }

  @SpoolHandler(queue = "orders", type = "charge")
  @Transactional(rollbackFor = Exception.class)
  String charge(Order order) throws InterruptedException {
    Thread.sleep(3_000); // Stands for a slow payment provider.
    jdbc.update("UPDATE orders SET charged = ? WHERE id = ?", order.total(), order.id());
    return "Charged " + order.total();
  }

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }
}
