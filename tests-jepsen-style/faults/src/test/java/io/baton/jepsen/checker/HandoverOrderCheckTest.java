package io.baton.jepsen.checker;

import static io.baton.jepsen.cluster.AgentEvent.Kind.ACTIVATING;
import static io.baton.jepsen.cluster.AgentEvent.Kind.PASSIVATING;
import static io.baton.jepsen.cluster.AgentEvent.Kind.PASSIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HandoverOrderCheckTest {
  private static final long STILL_RUNNING = Long.MAX_VALUE;

  private static final ProcessLifetime PREDECESSOR =
      lifetime(
          "a",
          STILL_RUNNING,
          event(ACTIVATING, 10, 3),
          event(PASSIVATING, 20, 3),
          event(PASSIVE, 25, 3));

  @Test
  void acceptsAnActivationAfterThePredecessorsOnPassiveReturned() {
    assertThat(violations(PREDECESSOR, lifetime("b", STILL_RUNNING, event(ACTIVATING, 25, 3))))
        .isEmpty();
  }

  @Test
  void detectsAnActivationDuringThePredecessorsOnPassive() {
    assertThat(violations(PREDECESSOR, lifetime("b", STILL_RUNNING, event(ACTIVATING, 24, 3))))
        .containsExactly("b was activated for slot 3 before onPassive of a had returned");
  }

  @Test
  void detectsAnActivationIfThePredecessorWasNeverDeactivated() {
    ProcessLifetime neverNotified = lifetime("a", STILL_RUNNING, event(ACTIVATING, 10, 3));

    assertThat(violations(neverNotified, lifetime("b", STILL_RUNNING, event(ACTIVATING, 24, 3))))
        .hasSize(1);
  }

  @Test
  void doesNotExpectOnPassiveFromADeadProcess() {
    ProcessLifetime dead = lifetime("a", 20, event(ACTIVATING, 10, 3));

    assertThat(violations(dead, lifetime("b", STILL_RUNNING, event(ACTIVATING, 24, 3)))).isEmpty();
  }

  @Test
  void checksSlotsIndependently() {
    assertThat(violations(PREDECESSOR, lifetime("b", STILL_RUNNING, event(ACTIVATING, 24, 4))))
        .isEmpty();
  }

  @Test
  void ignoresActivationsUpToTheStartTime() {
    assertThat(
            HandoverOrderCheck.violationsIn(
                List.of(PREDECESSOR, lifetime("b", STILL_RUNNING, event(ACTIVATING, 24, 3))), 24))
        .isEmpty();
  }

  private static List<String> violations(ProcessLifetime... lifetimes) {
    return HandoverOrderCheck.violationsIn(List.of(lifetimes), 0);
  }

  private static ProcessLifetime lifetime(String member, long endNanos, AgentEvent... events) {
    return new ProcessLifetime(member, List.of(events), endNanos, List.of());
  }

  private static AgentEvent event(Kind kind, long nanos, int slot) {
    return new AgentEvent(kind, 0, nanos, Map.of("slot", Integer.toString(slot)));
  }
}
