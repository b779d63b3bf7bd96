package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.PlacementExplanation;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaRecord;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.Preference;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that after every round a slot is free only if a rule blocks it or no eligible member is
 * READY (protocol rule 17).
 */
final class NoSlotStaysFreeWhileACandidateIsReady implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState state = step.after();
    state.groups().values().stream()
        .filter(g -> !g.info().deleting() && hasFreeSlot(state, g))
        .forEach(g -> assertNoCandidate(state, g));
  }

  private static boolean hasFreeSlot(ClusterState state, Group group) {
    GroupMode mode = group.info().spec().mode();
    if (mode == GroupMode.ALL_ACTIVE) {
      return state.cluster().pause() == null && group.info().operating().pause() == null;
    }
    return group.slots().values().stream()
        .anyMatch(
            s -> s.lease() == null && !PlacementExplanation.heldBack(state, group).containsKey(s));
  }

  private static boolean mayBeGranted(
      @Nullable PeerAgreement agreement, Group group, Member member) {
    return agreement == null
        || !agreement.mayBeRunningWithoutLease(group)
        || agreement.acknowledged().peers().stream()
            .anyMatch(p ->
                p.member().equals(member.id()) && p.incarnation().equals(member.incarnation()));
  }

  private static void assertNoCandidate(ClusterState state, Group group) {
    Set<Long> holders = new HashSet<>();
    group.slots().values().stream()
        .map(Slot::lease)
        .filter(Objects::nonNull)
        .map(Lease::session)
        .forEach(holders::add);
    boolean sharded = group.info().spec().mode() == GroupMode.SHARDED;
    assertThat(group.members().values())
        .filteredOn(m -> m.readiness() == MemberReadiness.READY)
        .filteredOn(m -> !PlacementExplanation.isDrained(state, group, m))
        .filteredOn(m -> group.info().spec().preference().priority(m) >= 0)
        .filteredOn(m -> group.info().spec().preference().maxLag() == Preference.ANY_LAG)
        .filteredOn(m -> mayBeGranted(state.agreement(group.info().name()), group, m))
        .filteredOn(m -> hasGoodCopy(state, group, m))
        .filteredOn(m -> sharded || !holders.contains(m.session()))
        .as("candidates of " + group.info())
        .isEmpty();
  }

  /** Returns whether the member has freshly reported a copy whose promotion loses nothing. */
  private static boolean hasGoodCopy(ClusterState state, Group group, Member member) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return true;
    }
    ReplicaRecord replica = data.replica(member.id());
    ReplicaReport report = replica.reportOf(member);
    Lineage latest = data.lineages().latest();
    boolean complete =
        ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS
            ? data.inSync().contains(member.id())
            : latest.primary().equals(member.id()) && replica.lineage() == latest.epoch();
    return complete
        && report.hasData()
        && report.positionRequest() >= data.succession().positionRequest()
        && state.pendingDelay(PendingDelay.keyOf(data.group(), PendingDelay.Kind.CATCH_UP, 0))
            == null;
  }
}
