import com.zaxxer.hikari.HikariDataSource;
import dev.spool.client.Jackson2Codec;
import dev.spool.client.SpoolClient;
import dev.spool.client.outbox.Outbox;
import java.time.Duration;

/** The Java relay of the workload outbox-relay. It ends when its standard input closes. */
final class Relay {
  public static void main(String[] arguments) throws Exception {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(System.getenv("JDBC_URL"));
    var client =
        SpoolClient.builder()
            .url(System.getenv("SPOOL_URL"))
            .apiKey(System.getenv("SPOOL_API_KEY"))
            .codec(new Jackson2Codec())
            .build();
    new Outbox(client, pool).startRelay(Duration.ofMillis(10), Duration.ofSeconds(30));
    System.in.read();
  }
}
