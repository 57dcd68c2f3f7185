package shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.spool.client.FakeSpool;
import dev.spool.client.NewTask;
import dev.spool.spring.FakeSpoolConfiguration;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

@SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:shop")
@Import(FakeSpoolConfiguration.class)
class ShopTest {
  @Test
  void chargesAnOrder(@Autowired Shop shop, @Autowired FakeSpool spool) {
    var order = new Shop.Order(7, "ann", new BigDecimal("19.90"));

    shop.place(order);
    assertThat(spool.enqueued("orders", Shop.Order.class).get(0).payload()).isEqualTo(order);

    var run = spool.run("orders", NewTask.of("charge", order));
    assertThat(run.result(String.class)).isEqualTo("Charged 19.90");
  }
}
