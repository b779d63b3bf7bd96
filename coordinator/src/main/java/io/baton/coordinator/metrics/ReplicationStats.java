package io.baton.coordinator.metrics;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicaReport;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.policy.AbsentCopies;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.ReplicationMode;
import io.baton.health.ReplicationFacts;
import io.baton.health.ReplicationFacts.Copy;
import io.baton.health.ReplicationProblem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/** A snapshot of a group's replicated data, and of its problems. */
record ReplicationStats(ReplicationFacts facts, List<ReplicationProblem> problems) {

  /** Returns the statistics, or empty if the group has no replication. */
  static Optional<ReplicationStats> of(ClusterState state, Group group) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return Optional.empty();
    }
    ReplicationFacts facts =
        new ReplicationFacts(
            group.info().name(),
            group.leases().anyMatch(Lease::started),
            ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS,
            (int) group.info().spec().setting(GroupSetting.MIN_IN_SYNC),
            data.lineages().latest().primary(),
            data.replicas().values().stream()
                .filter(ReplicaRecord::hasData)
                .map(replica -> copy(state, group, data, replica))
                .toList());
    return Optional.of(new ReplicationStats(facts, ReplicationProblem.of(facts)));
  }

  private static Copy copy(
      ClusterState state, Group group, ReplicatedData data, ReplicaRecord replica) {
    Member member = group.member(replica.member());
    Lease lease = group.lease(0);
    ReplicaReport report = member == null ? ReplicaReport.NONE : replica.reportOf(member);
    OptionalLong lag = data.lag(replica);
    return new Copy(
        replica.member(),
        member != null,
        AbsentCopies.isExpired(state, group, replica),
        data.inSync().contains(replica.member()),
        lease != null && report.following() && report.sourceEpoch() == lease.epoch(),
        lag,
        lag.stream().map(kept -> kept + report.offset() - report.appliedOffset()).findAny(),
        report.details().replayProblem(),
        report.details().warning(),
        report.details().restartReason());
  }

  boolean synchronous() {
    return facts.synchronous();
  }

  long inSync() {
    return facts.standbys().stream().filter(Copy::inSync).count();
  }

  long notFollowing() {
    return facts.standbys().stream().filter(standby -> !standby.following()).count();
  }

  /** Returns the lowest known lag of a standby, or infinity if there is none. */
  double minLag() {
    return known(facts.standbys(), Copy::lag)
        .asDoubleStream()
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  long maxLag() {
    return known(facts.standbys(), Copy::lag).max().orElse(0);
  }

  long maxAppliedLag() {
    return known(facts.standbys(), Copy::appliedLag).max().orElse(0);
  }

  long maxRetainedLag() {
    return known(facts.retained(), Copy::lag).max().orElse(0);
  }

  long count(ReplicationProblem.Kind kind) {
    return problems.stream().filter(problem -> problem.kind() == kind).count();
  }

  private static LongStream known(List<Copy> copies, Function<Copy, OptionalLong> lag) {
    return copies.stream().map(lag).flatMapToLong(OptionalLong::stream);
  }
}
