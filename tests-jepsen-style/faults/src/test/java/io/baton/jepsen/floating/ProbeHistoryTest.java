package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProbeHistoryTest {
  private final ProbeHistory history = new ProbeHistory();

  private void probe(long millis, int... machines) {
    history.addProbe(Duration.ofMillis(millis).toNanos());
    for (int machine : machines) {
      for (AddressFamily family : AddressFamily.values()) {
        history.addReply(history.size() - 1, family, machine);
      }
    }
  }

  @Test
  void aLateReplyCountsForItsOwnProbe() {
    probe(0);
    probe(20, 1);
    probe(40, 1);
    history.addReply(0, AddressFamily.IPV6, 0);
    assertThat(history.overlaps(0, Long.MAX_VALUE)).isEmpty();
    history.addReply(1, AddressFamily.IPV6, 0);
    assertThat(history.overlaps(0, Long.MAX_VALUE)).containsExactly(Duration.ofMillis(20));
  }

  @Test
  void outagesFailoversAndGapsAreMeasuredFromTheTimesOfTheProbes() {
    probe(0, 0);
    probe(20);
    probe(320);
    probe(340, 2);
    probe(360);
    assertThat(history.outages(0, Long.MAX_VALUE)).containsExactly(Duration.ofMillis(320));
    assertThat(history.failover(0, 0)).contains(Duration.ofMillis(340));
    assertThat(history.longestGap()).isEqualTo(Duration.ofMillis(300));
  }
}
