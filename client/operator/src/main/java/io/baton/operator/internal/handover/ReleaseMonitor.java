package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.health.ReleaseDescriptions;
import io.baton.health.ReplicationHealth;
import io.baton.operator.Switchover.Step;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.ReportSchedule;
import io.baton.proto.v1.Deadlines;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.PendingRelease;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.SwitchoverResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reports what a switchover is waiting for while the holder finishes its work, or the target
 * catches up. No events arrive in these phases, so the monitor polls the group. Only the waiting
 * thread uses it.
 */
final class ReleaseMonitor {
  private final ClusterClient cluster;
  private final SwitchoverRequest switchover;
  private final SwitchoverResponse response;
  private final HandoverTracker handover;
  private final Consumer<Step> steps;
  private final ReportSchedule schedule = new ReportSchedule();
  private final ReportSchedule catchUpSchedule = new ReportSchedule();
  private boolean reported;
  private boolean catchUpReported;
  private boolean settlingAllowed;

  ReleaseMonitor(
      ClusterClient cluster,
      SwitchoverRequest switchover,
      SwitchoverResponse response,
      HandoverTracker handover,
      Consumer<Step> steps) {
    this.cluster = cluster;
    this.switchover = switchover;
    this.response = response;
    this.handover = handover;
    this.steps = steps;
  }

  /**
   * Reports progress if a report is due.
   *
   * @param urgent makes the first report due now, because the caller is about to time out
   * @return how much longer the handover may take by the group's settings; empty if not known now
   */
  Optional<Duration> poll(boolean urgent) {
    if (handover.isSettling() && !settlingAllowed) {
      settlingAllowed = true;
      return Optional.of(DrainSuccessors.SETTLE_ALLOWANCE);
    }
    if (handover.isSlotFree()) {
      return catchUpSchedule.takeIfDue() || (urgent && !catchUpReported)
          ? reportCatchUp(readGroup())
          : Optional.empty();
    }
    if (handover.state() != HandoverTracker.State.RELEASING
        || !(schedule.takeIfDue() || (urgent && !reported))) {
      return Optional.empty();
    }
    Group group = readGroup();
    return group.getLeasesList().stream()
        .filter(lease ->
            lease.getSlot() == switchover.getSlot() && lease.getEpoch() == response.getEpoch())
        .filter(GroupHealth::isReleasing)
        .findFirst()
        .flatMap(lease -> report(lease, group));
  }

  private Optional<Duration> report(Lease lease, Group group) {
    GroupSpec spec = group.getSpec();
    String work =
        group.getReplication().getReplicasList().stream()
            .filter(
                copy -> copy.getMember().equals(lease.getMember()) && !copy.getProgress().isEmpty())
            .map(copy -> " (" + copy.getProgress() + ")")
            .findFirst()
            .orElse("");
    PendingRelease release = lease.getRelease();
    long now = System.currentTimeMillis();
    emitStep(
        now,
        lease,
        "still finishing its work"
            + work
            + ", "
            + ReleaseDescriptions.progress(release, now)
            + (spec.getDeadlines() == Deadlines.DEADLINES_PROGRESS ? " without progress" : ""));
    boolean first = !reported;
    reported = true;
    if (first && ReleaseDescriptions.canAbort(release)) {
      emitStep(
          now, lease, ReleaseDescriptions.options(HandoverTracker.command(switchover, response)));
    }
    // A deadline that has passed must not extend the wait again: without a leader it never applies.
    long stopMillis =
        release.hasRemainingMillis()
            ? release.getRemainingMillis()
            : first ? spec.getDemoteMillis() : 0;
    return stopMillis == 0 && !first
        ? Optional.empty()
        : Optional.of(
            Duration.ofMillis(stopMillis + spec.getTtlMillis() + spec.getPromoteMillis()));
  }

  private Optional<Duration> reportCatchUp(Group group) {
    Optional<String> wait = ReplicationHealth.catchUp(group.getReplication(), switchover.getTo());
    if (wait.isEmpty() || group.getLeasesCount() > 0) {
      return Optional.empty();
    }
    steps.accept(
        new Step(
            handover.line(System.currentTimeMillis(), switchover.getGroup(), wait.get()), false));
    boolean first = !catchUpReported;
    catchUpReported = true;
    return first ? Optional.of(DrainSuccessors.allowance(group.getSpec())) : Optional.empty();
  }

  private void emitStep(long nowMillis, Lease lease, String text) {
    steps.accept(new Step(handover.line(nowMillis, lease.getMember(), text), false));
  }

  /**
   * Reads the group. A failed read only skips one report, because the event stream determines the
   * outcome of the handover.
   */
  private Group readGroup() {
    GetGroupRequest request =
        GetGroupRequest.newBuilder().setName(switchover.getGroup()).setLocal(true).build();
    try {
      return cluster.read(true, stub -> stub.getGroup(request)).getGroup();
    } catch (CommandFailure failure) {
      return Group.getDefaultInstance();
    }
  }
}
