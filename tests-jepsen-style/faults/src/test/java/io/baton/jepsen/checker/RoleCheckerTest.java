package io.baton.jepsen.checker;

import static io.baton.jepsen.cluster.AgentEvent.Kind.ACTIVATING;
import static io.baton.jepsen.cluster.AgentEvent.Kind.ACTIVE;
import static io.baton.jepsen.cluster.AgentEvent.Kind.PASSIVATING;
import static io.baton.jepsen.cluster.AgentEvent.Kind.PASSIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.AgentEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RoleCheckerTest {
  private static final long STILL_RUNNING = Long.MAX_VALUE;

  @Test
  void acceptsAGracefulHandover() {
    assertThat(
            RoleChecker.findViolations(
                List.of(
                    lifetime(
                        "a",
                        STILL_RUNNING,
                        event(ACTIVATING, 10, 5),
                        event(ACTIVE, 11, 5),
                        event(PASSIVATING, 20, 5),
                        event(PASSIVE, 21, 5)),
                    lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 6)))))
        .isEmpty();
  }

  @Test
  void detectsTwoMembersThatAreActiveAtTheSameTime() {
    assertThat(
            RoleChecker.findViolations(
                List.of(
                    lifetime("a", STILL_RUNNING, event(ACTIVATING, 10, 5)),
                    lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 6)))))
        .containsExactly("a under epoch 5 and b under epoch 6 were active at the same time");
  }

  @Test
  void onlyAProcessThatIsHeldByItsPeersMayStartItsEpochAgain() {
    var again =
        List.of(
            lifetime(
                "a",
                STILL_RUNNING,
                event(ACTIVATING, 10, 5),
                event(PASSIVATING, 20, 5),
                event(PASSIVE, 21, 5),
                event(ACTIVATING, 30, 5)));
    var restarted =
        List.of(
            lifetime("a", 20, event(ACTIVATING, 10, 5)),
            lifetime("a", STILL_RUNNING, event(ACTIVATING, 22, 5)));

    assertThat(RoleChecker.findViolations(again, true)).isEmpty();
    assertThat(RoleChecker.findViolations(again, false)).hasSize(1);
    assertThat(RoleChecker.findViolations(restarted, true)).hasSize(1);
  }

  @Test
  void detectsARestartedMemberThatReusesItsEpoch() {
    assertThat(
            RoleChecker.findViolations(
                List.of(
                    lifetime("a", 20, event(ACTIVATING, 10, 5)),
                    lifetime("a", STILL_RUNNING, event(ACTIVATING, 22, 5)))))
        .containsExactly("a under epoch 5 became active after a under epoch 5");
  }

  @Test
  void aProcessCountsAsActiveUntilItExits() {
    ProcessLifetime survivor = lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 6));

    assertThat(
            RoleChecker.findViolations(
                List.of(lifetime("a", 21, event(ACTIVATING, 10, 5)), survivor)))
        .isEmpty();
    assertThat(
            RoleChecker.findViolations(
                List.of(lifetime("a", 23, event(ACTIVATING, 10, 5)), survivor)))
        .hasSize(1);
  }

  @Test
  void aFrozenProcessCountsAsActiveOnlyUntilTheFreeze() {
    ProcessLifetime frozen =
        new ProcessLifetime(
            "a",
            List.of(event(ACTIVATING, 10, 5), event(PASSIVATING, 90, 5), event(PASSIVE, 91, 5)),
            STILL_RUNNING,
            List.of(20L));

    assertThat(
            RoleChecker.findViolations(
                List.of(frozen, lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 6)))))
        .isEmpty();
  }

  @Test
  void detectsAnEpochThatDoesNotIncrease() {
    assertThat(
            RoleChecker.findViolations(
                List.of(
                    lifetime("a", 12, event(ACTIVATING, 10, 5)),
                    lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 5)))))
        .containsExactly("b under epoch 5 became active after a under epoch 5");
  }

  @Test
  void detectsCallbacksOutOfOrder() {
    assertThat(
            RoleChecker.findViolations(
                List.of(
                    lifetime("a", STILL_RUNNING, event(ACTIVATING, 10, 5), event(PASSIVE, 12, 5)))))
        .containsExactly("a received PASSIVE out of order");
  }

  @Test
  void checksEachSlotOfAShardedGroupSeparately() {
    ProcessLifetime one =
        lifetime(
            "a",
            STILL_RUNNING,
            event(ACTIVATING, 10, 5, 0),
            event(ACTIVATING, 11, 6, 1),
            event(ACTIVE, 12, 5, 0),
            event(ACTIVE, 13, 6, 1),
            event(PASSIVATING, 20, 6, 1),
            event(PASSIVE, 21, 6, 1));
    ProcessLifetime other = lifetime("b", STILL_RUNNING, event(ACTIVATING, 22, 7, 1));
    assertThat(RoleChecker.findViolationsPerSlot(List.of(one, other))).isEmpty();

    ProcessLifetime third = lifetime("c", STILL_RUNNING, event(ACTIVATING, 30, 8, 0));
    assertThat(RoleChecker.findViolationsPerSlot(List.of(one, other, third)))
        .containsExactly(
            "slot 0: a under epoch 5 and c under epoch 8 were active at the same time");
  }

  @Test
  void detectsCallbacksOutOfOrderWithinASlot() {
    ProcessLifetime twice =
        lifetime("a", STILL_RUNNING, event(ACTIVATING, 10, 5, 3), event(ACTIVATING, 12, 6, 3));

    assertThat(RoleChecker.findViolationsPerSlot(List.of(twice)))
        .containsExactly("slot 3: a received ACTIVATING out of order");
  }

  /** In a group whose members hold one slot at a time, activating a second slot is out of order. */
  @Test
  void detectsASecondSlotInAGroupThatIsNotSharded() {
    ProcessLifetime two =
        lifetime("a", STILL_RUNNING, event(ACTIVATING, 10, 5, 0), event(ACTIVATING, 12, 6, 1));

    assertThat(RoleChecker.findViolations(List.of(two)))
        .containsExactly("a received ACTIVATING out of order");
  }

  private static AgentEvent event(AgentEvent.Kind kind, long nanos, long epoch, int slot) {
    return new AgentEvent(
        kind, 0, nanos, Map.of("epoch", Long.toString(epoch), "slot", Integer.toString(slot)));
  }

  private static ProcessLifetime lifetime(String member, long endNanos, AgentEvent... events) {
    return new ProcessLifetime(member, List.of(events), endNanos, List.of());
  }

  private static AgentEvent event(AgentEvent.Kind kind, long nanos, long epoch) {
    return new AgentEvent(kind, 0, nanos, Map.of("epoch", Long.toString(epoch)));
  }
}
