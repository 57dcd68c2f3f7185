package dev.spool.client.internal;

import static dev.spool.client.internal.Outages.Line.NONE;
import static dev.spool.client.internal.Outages.Line.REMINDER;
import static dev.spool.client.internal.Outages.Line.START;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutagesTest {
  private final Outages outages = new Outages();

  @Test
  void logsTheStartAReminderEachMinuteAndTheEnd() {
    assertThat(outages.end()).isFalse();
    assertThat(outages.fail("unreachable", 0)).isEqualTo(START);
    assertThat(outages.fail("unreachable", 59_999)).isEqualTo(NONE);
    assertThat(outages.fail("unreachable", 60_000)).isEqualTo(REMINDER);
    assertThat(outages.fail("unreachable", 119_999)).isEqualTo(NONE);
    assertThat(outages.end()).isTrue();
    assertThat(outages.end()).isFalse();
  }

  @Test
  void logsANewCauseOnce() {
    assertThat(outages.fail("unreachable", 0)).isEqualTo(START);
    assertThat(outages.fail("unauthenticated", 1)).isEqualTo(REMINDER);
    assertThat(outages.fail("unreachable", 60_000)).isEqualTo(NONE);
  }

  @Test
  void logsTwoOutagesAMinuteOfAFlappingProblem() {
    for (int second = 0; second <= 60; second++) {
      boolean isLogged = second < 2 || second == 60;
      assertThat(outages.fail("timeout", second * 1_000L)).isEqualTo(isLogged ? START : NONE);
      assertThat(outages.end()).isEqualTo(isLogged);
    }
  }
}
