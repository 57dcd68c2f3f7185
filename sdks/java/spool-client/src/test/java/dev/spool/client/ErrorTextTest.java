package dev.spool.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
  @Test
  void aLongTraceKeepsItsRootCauseAndItsSqlState() {
    String filler = "x".repeat(200_000);
    var root = new SQLException("Deadlock " + filler, "40001");
    assertThat(ErrorText.stackOf(new IllegalStateException(filler, root)))
        .hasSizeLessThan(131_072)
        .contains("\nCaused by: java.sql.SQLException: Deadlock")
        .endsWith("\n  sqlState: 40001\n");
  }
}
