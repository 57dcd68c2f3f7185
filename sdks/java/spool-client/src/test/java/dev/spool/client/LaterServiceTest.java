package dev.spool.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LaterServiceTest {
  private static final String LATER = "'addedLater':{'id':'9','state':'DEAD','tasks':[null,1.5]},";
  private static final String TASK = "{'id':'1','state':'LATER','error':{'type':'later'}}";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private HttpServer server;
  private volatile int status;
  private volatile byte[] body;

  @BeforeEach
  void listen() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          call.getRequestBody().readAllBytes();
          call.sendResponseHeaders(status, body.length);
          call.getResponseBody().write(body);
          call.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private SpoolClient answering(int status, String json) {
    this.status = status;
    body = json.replace("{", "{" + LATER).replace('\'', '"').getBytes(UTF_8);
    String url = "http://localhost:" + server.getAddress().getPort();
    return SpoolClient.builder().url(url).apiKey("key").build();
  }

  @Test
  void everyCallIgnoresUnknownMembersAndValues() {
    var tasks = List.of(NewTask.of(1));
    answering(200, "{'name':'q','onDeath':'later'}").putQueue("q", Map.of());
    assertThat(answering(201, TASK).enqueue("q", NewTask.of(1)).id()).isEqualTo("1");
    var spool = answering(201, "{'tasks':[" + TASK + "],'join':{'id':'3','state':'later'}}");
    assertThat(spool.enqueueBatch("q", tasks).get(0).id()).isEqualTo("1");
    assertThat(spool.enqueueJson("q", List.of("{}")).get(0).id()).isEqualTo("1");
    assertThat(spool.enqueueJoin("q", tasks, NewJoin.of(NewTask.of(2))).id()).isEqualTo("3");
    spool = answering(200, "{'id':'1','state':'COMPLETED','result':7}");
    assertThat(spool.enqueueAndWait("q", NewTask.of(1), Integer.class, TIMEOUT)).isEqualTo(7);
  }

  @Test
  void anUnknownStateIsNoCompletion() {
    var spool = answering(200, TASK);
    var failure =
        assertThrows(TaskFailedException.class, () -> spool.waitFor("1", Integer.class, TIMEOUT));
    assertThat(failure.state()).isEqualTo("LATER");
  }

  @Test
  void anUnknownCodeKeepsItsMessage() {
    var spool = answering(409, "{'status':409,'code':'later','title':'Later','detail':'Not now.'}");
    var failure = assertThrows(SpoolException.class, () -> spool.enqueue("q", NewTask.of(1)));
    assertThat(failure).hasMessageContaining("Not now.");
    assertThat(failure.code()).isEqualTo("later");
  }
}
