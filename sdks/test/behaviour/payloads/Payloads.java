import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.spool.client.NewTask;
import dev.spool.client.SpoolClient;
import dev.spool.client.SpoolWorker;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Enqueues payloads, and returns what each handler gets. */
public class Payloads {
  private static final String QUEUE = System.getenv("QUEUE");
  private static final List<String> TYPES = new ArrayList<>();
  private static SpoolClient client;
  private static SpoolWorker.Builder worker;

  public record Order(long id, BigDecimal total) {}

  public record Customer(@JsonProperty("first_name") String firstName) {}

  public record Refund(int amount) {
    public Refund {
      if (amount <= 0) throw new IllegalArgumentException("A refund is positive.");
    }
  }

  public enum Plan {
    FREE
  }

  public static void main(String[] args) throws InterruptedException {
    Locale.setDefault(Locale.ROOT);
    System.setProperty("java.util.logging.SimpleFormatter.format", "%4$s %5$s%n");
    client = SpoolClient.builder().build();
    worker = client.worker(QUEUE);
    var order = new Order(7, new BigDecimal("19.90"));
    row("null", null, Order.class);
    row("text", "Zo\u00eb \"\ud83d\ude00\"\n", String.class);
    row("record", order, Order.class);
    row("list-of-records", List.of(order), new TypeReference<List<Order>>() {}.getType());
    row("untyped", order, Object.class);
    row("untyped-decimal", order.total(), Object.class);
    row("renamed-field", new Customer("Ada"), Customer.class);
    row("unknown-field", new TreeMap<>(Map.of("id", 7, "added", true)), Order.class);
    row("missing-field", Map.of(), Order.class);
    row("wrong-type", List.of(7), Order.class);
    row("text-for-number", Map.of("id", "7"), Order.class);
    row("decimal-for-long", Map.of("id", 19.9), Order.class);
    row("largest-long", Long.MAX_VALUE, Long.class);
    row("long-decimal", new BigDecimal("0.12345678901234567890123"), BigDecimal.class);
    row("bytes", new byte[] {1, 2}, byte[].class);
    row("uuid", new UUID(0, 7), UUID.class);
    row("enum", Plan.FREE, Plan.class);
    row("unknown-enum", "GOLD", Plan.class);
    row("refusing-constructor", Map.of("amount", -50), Refund.class);
    row("interface", Map.of(), Runnable.class);
    System.err.print("TYPES " + String.join(" ", TYPES) + "\n");
    worker.start();
    Thread.currentThread().join();
  }

  private static void row(String name, Object payload, Type expected) {
    String type = "row:" + name;
    TYPES.add(type);
    client.enqueue(QUEUE, NewTask.of(type, payload));
    worker.handle(type, expected, task -> show(task.payload()));
  }

  private static String show(Object value) {
    if (value instanceof byte[] bytes) return Arrays.toString(bytes);
    return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
  }
}
