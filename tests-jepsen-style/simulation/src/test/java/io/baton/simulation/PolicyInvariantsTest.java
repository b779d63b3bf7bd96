package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.invariant.HostsDrainSequentially;
import io.baton.simulation.invariant.PolicyIsRespected;
import io.baton.simulation.node.SimCoordinator;
import io.baton.simulation.platform.SimScheduler;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Feeds a violation to each policy invariant to verify that the invariant can fail. */
final class PolicyInvariantsTest {
  private static final GroupSpec MANUAL = spec(FailoverPolicy.Kind.MANUAL);
  private final SimulatedCluster cluster =
      new SimulatedCluster(Scenario.STANDARD, 1, SimulationTrace.OFF);
  private final PolicyIsRespected grantPolicy = new PolicyIsRespected();
  private final DelaysAreRespected delays = new DelaysAreRespected();
  private final HostsDrainSequentially hostDrains = new HostsDrainSequentially();

  @Test
  void grantToADrainedMemberIsAViolation() {
    applyEvent(event(HistoryEvent.Type.MEMBER_DRAINED, "m2", null));
    applyEvent(granted("m1", ChangeCause.FREE_SLOT, ""));
    applyEvent(event(HistoryEvent.Type.MEMBER_UNDRAINED, "m2", null));
    applyEvent(event(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.STOPPED));
    applyEvent(granted("m2", ChangeCause.FREE_SLOT, ""));
    assertThat(grantPolicy.violation()).isNull();

    applyEvent(event(HistoryEvent.Type.LEASE_ENDED, "m2", ChangeCause.STOPPED));
    applyEvent(event(HistoryEvent.Type.MEMBER_DRAINED, "m2", null));
    applyEvent(granted("m2", ChangeCause.FREE_SLOT, ""));

    assertThat(grantPolicy.violation()).contains("granted to m2, which is drained");
  }

  @Test
  void grantOnADrainedHostIsAViolation() {
    HistoryEvent drained =
        event(
            1, 0, HistoryEvent.Type.HOST_DRAINED, "", ChangeCause.REQUESTED, Map.of("host", "h1"));
    applyEvent(drained);
    grantPolicy.onEvent(granted("m1", ChangeCause.FREE_SLOT, ""), GroupSpec.DEFAULT, "h2", cluster);
    assertThat(grantPolicy.violation()).isNull();

    grantPolicy.onEvent(granted("m2", ChangeCause.FREE_SLOT, ""), GroupSpec.DEFAULT, "h1", cluster);

    assertThat(grantPolicy.violation()).contains("m2, which is drained");
  }

  @Test
  void twoGroupsLeavingAHostAtOnceIsAViolation() {
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.DRAINED), "h1", cluster);
    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h2",
        cluster);
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.FORCED), "h1", cluster);
    hostDrains.onEvent(
        eventInGroup("group-3", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);
    hostDrains.onEvent(
        eventInGroup("group-3", HistoryEvent.Type.LEASE_ENDED, ChangeCause.STOPPED), "h1", cluster);
    hostDrains.onEvent(granted("m2", ChangeCause.DRAINED, "m1"), "h3", cluster);
    hostDrains.onEvent(
        eventInGroup("group-3", HistoryEvent.Type.MEMBER_DRAINED, null), "h1", cluster);
    hostDrains.onEvent(
        eventInGroup("group-3", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);
    hostDrains.onEvent(eventInGroup("group-3", HistoryEvent.Type.GROUP_REMOVED, null), "", cluster);
    assertThat(hostDrains.violation()).isNull();

    hostDrains.onEvent(
        eventInGroup("group-4", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);

    assertThat(hostDrains.violation()).contains("group-4", "was moved off h1 while", "group-1");
  }

  @Test
  void moveOffAHostEndsWhenTheGroupIsDeleted() {
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.DRAINED), "h1", cluster);
    hostDrains.onEvent(eventInGroup("group-1", HistoryEvent.Type.GROUP_DELETED, null), "", cluster);

    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);

    assertThat(hostDrains.violation()).isNull();
  }

  @Test
  void moveOffAHostEndsWhenTheLeaseIsRevokedForAnotherReason() {
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_RELEASE_REQUESTED, "m1", ChangeCause.DRAINED), "h1", cluster);
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.REVOKED), "h1", cluster);

    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);

    assertThat(hostDrains.violation()).isNull();
  }

  @Test
  void moveOffAHostEndsWhenTheSuccessorStartsOrFails() {
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.DRAINED), "h1", cluster);
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.STOPPED), "h1", cluster);
    hostDrains.onEvent(granted("m2", ChangeCause.DRAINED, "m1"), "h3", cluster);
    hostDrains.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m2", ChangeCause.STOPPED), "h3", cluster);
    hostDrains.onEvent(granted("m3", ChangeCause.PROMOTION_FAILED, "m2"), "h3", cluster);
    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);
    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_ENDED, ChangeCause.STOPPED), "h1", cluster);
    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_GRANTED, ChangeCause.DRAINED),
        "h3",
        cluster);
    hostDrains.onEvent(
        eventInGroup("group-2", HistoryEvent.Type.LEASE_STARTED, null), "h3", cluster);
    hostDrains.onEvent(
        eventInGroup("group-3", HistoryEvent.Type.LEASE_REVOKED, ChangeCause.DRAINED),
        "h1",
        cluster);

    assertThat(hostDrains.violation()).isNull();
  }

  @Test
  void automaticFailoverInAPausedGroupIsAViolation() {
    applyEvent(event(HistoryEvent.Type.GROUP_PAUSED, "", null));
    applyEvent(granted("m1", ChangeCause.SESSION_EXPIRED, "m1"));
    applyEvent(granted("m2", ChangeCause.SWITCHOVER, "m1"));
    applyEvent(granted("m3", ChangeCause.PROMOTION_FAILED, "m2"));
    applyEvent(event(HistoryEvent.Type.LEASE_STARTED, "m3", null));
    assertThat(grantPolicy.violation()).isNull();

    applyEvent(granted("m4", ChangeCause.SESSION_EXPIRED, "m3"));

    assertThat(grantPolicy.violation())
        .contains("m4 automatically (SESSION_EXPIRED), although automatic failover is paused");
  }

  @Test
  void unapprovedFailoverUnderTheManualPolicyIsAViolation() {
    grantPolicy.onEvent(event(HistoryEvent.Type.FAILOVER_APPROVED, "", null), MANUAL, "", cluster);
    grantPolicy.onEvent(granted("m2", ChangeCause.SESSION_EXPIRED, "m1"), MANUAL, "", cluster);
    grantPolicy.onEvent(event(HistoryEvent.Type.LEASE_STARTED, "m2", null), MANUAL, "", cluster);
    assertThat(grantPolicy.violation()).isNull();

    grantPolicy.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m2", ChangeCause.SESSION_EXPIRED),
        MANUAL,
        "",
        cluster);
    grantPolicy.onEvent(granted("m3", ChangeCause.SESSION_EXPIRED, "m2"), MANUAL, "", cluster);

    assertThat(grantPolicy.violation())
        .contains("m3 automatically")
        .contains("the failover policy is MANUAL");
  }

  @Test
  void failoverInAFlappingGroupIsAViolation() {
    applyEvent(event(HistoryEvent.Type.GROUP_FLAPPING, "", null));
    applyEvent(event(HistoryEvent.Type.GROUP_ACKNOWLEDGED, "", null));
    applyEvent(granted("m2", ChangeCause.LAPSED, "m1"));
    assertThat(grantPolicy.violation()).isNull();

    applyEvent(event(HistoryEvent.Type.GROUP_FLAPPING, "", null));
    applyEvent(granted("m3", ChangeCause.LAPSED, "m2"));

    assertThat(grantPolicy.violation())
        .contains("m3 automatically (LAPSED), although the group is flapping");
  }

  @Test
  void secondSlotIsAViolationUnlessTheGroupIsSharded() {
    GroupSpec sharded = GroupSpec.of(GroupMode.SHARDED, 2);
    grantPolicy.onEvent(granted("m1", ChangeCause.FREE_SLOT, ""), sharded, "", cluster);
    grantPolicy.onEvent(forSlot(1, granted("m1", ChangeCause.FREE_SLOT, "")), sharded, "", cluster);
    assertThat(grantPolicy.violation()).isNull();

    grantPolicy.onEvent(
        forSlot(1, granted("m1", ChangeCause.FREE_SLOT, "")),
        GroupSpec.of(GroupMode.N_ACTIVE, 2),
        "",
        cluster);

    assertThat(grantPolicy.violation()).contains("slot 1 was granted to m1, which holds another");
  }

  @Test
  void grantDuringTheLockDelayIsAViolation() {
    GroupSpec spec = specWithDelays(2_000, 0);
    delays.onEvent(event(HistoryEvent.Type.LEASE_ENDED, "m1", ChangeCause.STOPPED), spec, cluster);
    delays.onEvent(granted("m2", ChangeCause.SWITCHOVER, "m1"), spec, cluster);
    assertThat(delays.violation()).isNull();

    delays.onEvent(
        event(HistoryEvent.Type.LEASE_ENDED, "m2", ChangeCause.SESSION_EXPIRED), spec, cluster);
    delays.onEvent(granted("m3", ChangeCause.SESSION_EXPIRED, "m2"), spec, cluster);

    assertThat(delays.violation())
        .contains("slot 0 was granted 1980 ms before the end of its lock delay");
  }

  @Test
  void optionalMoveDuringTheCoolDownIsAViolation() {
    GroupSpec spec = specWithDelays(0, 5_000);
    delays.onEvent(granted("m1", ChangeCause.FREE_SLOT, ""), spec, cluster);
    delays.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m1", ChangeCause.FAILBACK), spec, cluster);
    delays.onEvent(granted("m2", ChangeCause.SESSION_EXPIRED, "m1"), spec, cluster);
    delays.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m2", ChangeCause.DRAINED), spec, cluster);
    assertThat(delays.violation()).isNull();

    delays.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m2", ChangeCause.REBALANCED), spec, cluster);

    assertThat(delays.violation()).contains("m2 was moved (REBALANCED) 4950 ms before");
  }

  /**
   * Regression test for seed 1795366799519715 of {@code --every-mode}: the cool-down starts with
   * the first of the two grants.
   */
  @Test
  void failureDuringAHandoverIsAttributedToTheOriginalHolder() {
    GroupSpec spec = specWithDelays(0, 5_000);
    for (int slot = 0; slot < 2; slot++) {
      delays.onEvent(forSlot(slot, lost("m1", 5 + slot, ChangeCause.STOPPED)), spec, cluster);
      delays.onEvent(
          forSlot(slot, granted(10 + slot, "m2", ChangeCause.RESIGNED, "m1")), spec, cluster);
      delays.onEvent(
          forSlot(slot, lost("m2", 10 + slot, ChangeCause.SESSION_EXPIRED)), spec, cluster);
    }
    delays.onEvent(forSlot(0, granted(14, "m4", ChangeCause.SESSION_EXPIRED, "m2")), spec, cluster);
    cluster.scheduler().runUntil(4 * SimScheduler.SECOND);
    delays.onEvent(forSlot(1, granted(15, "m4", ChangeCause.SESSION_EXPIRED, "m2")), spec, cluster);
    cluster.scheduler().runUntil(5 * SimScheduler.SECOND);

    delays.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m4", ChangeCause.REBALANCED), spec, cluster);

    assertThat(delays.violation()).isNull();
  }

  /**
   * Regression test for seed 1795367463710525 of {@code --every-mode}: the history does not show
   * whether one failure has ended and another has begun.
   */
  @Test
  void laterFailoverMayHaveAShorterCoolDown() {
    for (int slot = 0; slot < 2; slot++) {
      delays.onEvent(
          forSlot(slot, lost("m1", 5 + slot, ChangeCause.SESSION_EXPIRED)),
          specWithDelays(0, 9_000),
          cluster);
    }
    delays.onEvent(
        forSlot(0, granted(10, "m2", ChangeCause.SESSION_EXPIRED, "m1")),
        specWithDelays(0, 9_000),
        cluster);
    delays.onEvent(
        forSlot(1, granted(11, "m2", ChangeCause.SESSION_EXPIRED, "m1")),
        specWithDelays(0, 1_000),
        cluster);
    cluster.scheduler().runUntil(SimScheduler.SECOND);

    delays.onEvent(
        event(HistoryEvent.Type.LEASE_REVOKED, "m2", ChangeCause.REBALANCED),
        specWithDelays(0, 1_000),
        cluster);

    assertThat(delays.violation()).isNull();
  }

  @Test
  void delayThatEndsEarlyIsAViolation() {
    cluster.run(FaultSchedule.parse("nothing"));
    SimCoordinator leader =
        cluster.coordinators().stream().filter(c -> c.isReady()).findAny().get();
    cluster.operator().sendWithRetries(new OperatorCommand.Pause("group-1", 60_000));
    cluster.scheduler().runUntil(cluster.scheduler().now() + SimScheduler.SECOND);
    PendingDelay wait =
        leader.state().pendingDelays().stream()
            .filter(each -> each.kind() == PendingDelay.Kind.PAUSE)
            .findAny()
            .orElseThrow();
    HistoryEvent paused =
        event(wait.revision(), 0, HistoryEvent.Type.GROUP_PAUSED, "", null, Map.of());
    Command over =
        new LeaderCommand.WaitOver(wait.group(), wait.kind(), wait.number(), wait.revision());
    delays.onProposal(over, leader.state(), cluster);
    assertThat(delays.violation()).isNull();

    delays.onEvent(paused, GroupSpec.DEFAULT, cluster);
    delays.onProposal(over, leader.state(), cluster);

    assertThat(delays.violation()).contains("after only 0 ms");
  }

  private void applyEvent(HistoryEvent event) {
    grantPolicy.onEvent(event, GroupSpec.DEFAULT, "", cluster);
  }

  private static GroupSpec spec(FailoverPolicy.Kind kind) {
    return GroupSpec.DEFAULT.withFailover(
        new FailoverPolicy(
            kind,
            0,
            0,
            0,
            0,
            60_000,
            FailoverPolicy.Failback.STAY,
            FailoverPolicy.CoordinatorLoss.STOP));
  }

  private static GroupSpec specWithDelays(long lockDelay, long coolDown) {
    return GroupSpec.DEFAULT.withFailover(
        new FailoverPolicy(
            FailoverPolicy.Kind.AUTOMATIC,
            0,
            lockDelay,
            coolDown,
            0,
            60_000,
            FailoverPolicy.Failback.STAY,
            FailoverPolicy.CoordinatorLoss.STOP));
  }

  private static HistoryEvent granted(String member, ChangeCause cause, String previous) {
    return granted(7, member, cause, previous);
  }

  private static HistoryEvent granted(
      long epoch, String member, ChangeCause cause, String previous) {
    Map<String, String> details = previous.isEmpty() ? Map.of() : Map.of("previous", previous);
    return event(epoch, epoch, HistoryEvent.Type.LEASE_GRANTED, member, cause, details);
  }

  private static HistoryEvent lost(String member, long epoch, ChangeCause cause) {
    return event(1, epoch, HistoryEvent.Type.LEASE_ENDED, member, cause, Map.of());
  }

  private static HistoryEvent event(
      HistoryEvent.Type type, String member, @Nullable ChangeCause cause) {
    return event(1, 7, type, member, cause, Map.of());
  }

  private static HistoryEvent forSlot(int slot, HistoryEvent event) {
    return forSlot(event.group(), slot, event);
  }

  private static HistoryEvent eventInGroup(
      String group, HistoryEvent.Type type, @Nullable ChangeCause cause) {
    return forSlot(group, 0, event(type, "m1", cause));
  }

  private static HistoryEvent forSlot(String group, int slot, HistoryEvent event) {
    return new HistoryEvent(
        event.revision(),
        event.atMillis(),
        event.type(),
        group,
        event.member(),
        slot,
        event.epoch(),
        event.session(),
        event.cause(),
        event.actor(),
        event.candidates(),
        event.candidatesOmitted(),
        event.details(),
        null,
        HistoryLane.GENERAL);
  }

  private static HistoryEvent event(
      long revision,
      long epoch,
      HistoryEvent.Type type,
      String member,
      @Nullable ChangeCause cause,
      Map<String, String> details) {
    long session = member.hashCode();
    return new HistoryEvent(
        revision,
        0,
        type,
        "group-1",
        member,
        0,
        epoch,
        session,
        cause,
        new Actor("test", ""),
        List.of(),
        0,
        details,
        null,
        HistoryLane.GENERAL);
  }
}
