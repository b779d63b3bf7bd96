package io.baton.coordinator.metrics;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.ReplicaRecord;
import io.baton.coordinator.state.model.ReplicaReport;
import io.baton.coordinator.state.model.ReplicatedData;
import io.baton.coordinator.state.spec.ReplicationMode;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;

/**
 * A snapshot of a group's standbys: the present members with a copy of the data, other than the
 * latest primary.
 *
 * @param minLag the lowest known lag, or infinity if there is none
 * @param maxLag the highest known lag, or 0 if there is none
 */
record ReplicationStats(
    boolean synchronous, int inSync, int notFollowing, double minLag, double maxLag) {
  /** Returns the statistics, or empty if the group has no replication. */
  static Optional<ReplicationStats> of(Group group) {
    ReplicatedData data = group.replication();
    if (data == null) {
      return Optional.empty();
    }
    Lease lease = group.lease(0);
    int inSync = 0;
    int notFollowing = 0;
    DoubleSummaryStatistics lags = new DoubleSummaryStatistics();
    for (Member member : group.members().values()) {
      ReplicaRecord replica = data.replica(member.id());
      if (replica.hasData() && !member.id().equals(data.lineages().latest().primary())) {
        ReplicaReport report = replica.reportOf(member);
        boolean following =
            lease != null && report.following() && report.sourceEpoch() == lease.epoch();
        notFollowing += following ? 0 : 1;
        inSync += data.inSync().contains(member.id()) ? 1 : 0;
        data.lag(replica).ifPresent(lag -> lags.accept((double) lag));
      }
    }
    return Optional.of(
        new ReplicationStats(
            ReplicationMode.of(group.info().spec()) == ReplicationMode.SYNCHRONOUS,
            inSync,
            notFollowing,
            lags.getMin(),
            Math.max(0, lags.getMax())));
  }
}
