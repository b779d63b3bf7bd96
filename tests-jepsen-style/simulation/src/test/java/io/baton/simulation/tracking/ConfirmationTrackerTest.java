package io.baton.simulation.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.InboundMessage.Coverage;
import io.baton.agent.internal.protocol.OutboundMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ConfirmationTrackerTest {
  private final ConfirmationTracker tracker = new ConfirmationTracker("web");

  @Test
  void aRenewalOfAnEndedMembershipDoesNotConfirmTheNextOne() {
    renew(1, new Coverage("web", 10, 5_000, false));
    assertThat(tracker.until()).isGreaterThan(Duration.ofSeconds(4).toNanos());

    Coverage next = new Coverage("web", 20, 1_000, false);
    tracker.received(new InboundMessage.JoinAnswer(1, 20, 2, "web", next, null, null));
    assertThat(tracker.until()).isNegative();

    renew(2, next);
    assertThat(tracker.until()).isBetween(1L, Duration.ofSeconds(1).toNanos());
  }

  private void renew(long number, Coverage coverage) {
    tracker.onSent(new OutboundMessage.KeepAlive(number, Map.of()), 0);
    tracker.received(new InboundMessage.Ack(1, 20, number, List.of(coverage), null));
  }
}
