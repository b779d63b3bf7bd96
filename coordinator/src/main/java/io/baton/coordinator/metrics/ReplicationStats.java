package io.baton.coordinator.metrics;

import io.baton.coordinator.rpc.codec.ReplicationCodec;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.health.ReplicationHealth;
import io.baton.health.ReplicationProblem;
import io.baton.proto.v1.GroupReplication;
import io.baton.proto.v1.Replica;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * A snapshot of a group's replicated data. A standby is a present member with a copy of the data,
 * other than the latest primary.
 */
record ReplicationStats(GroupReplication replication, List<ReplicationProblem> problems) {

  /** Returns the statistics, or empty if the group has no replication. */
  static Optional<ReplicationStats> of(ClusterState state, Group group) {
    return ReplicationCodec.encode(state, group)
        .map(data -> new ReplicationStats(data, ReplicationProblem.of(assessed(group, data))));
  }

  /** Encodes only what the problems depend on, because a scrape reads every group. */
  private static io.baton.proto.v1.Group assessed(Group group, GroupReplication replication) {
    var wire =
        io.baton.proto.v1.Group.newBuilder()
            .setName(group.info().name())
            .setReplication(replication);
    wire.getSpecBuilder().setMinInSync(group.info().spec().setting(GroupSetting.MIN_IN_SYNC));
    group.leases().forEach(lease -> wire.addLeasesBuilder().setStarted(lease.started()));
    return wire.build();
  }

  boolean synchronous() {
    return ReplicationHealth.isSynchronous(replication);
  }

  long inSync() {
    return countStandbys(Replica::getInSync);
  }

  long notFollowing() {
    return countStandbys(standby -> !standby.getFollowing());
  }

  /** Returns the lowest known lag of a standby, or infinity if there is none. */
  double minLag() {
    return lags(standbys()).asDoubleStream().min().orElse(Double.POSITIVE_INFINITY);
  }

  long maxLag() {
    return lags(standbys()).max().orElse(0);
  }

  long maxAppliedLag() {
    return standbys().stream().mapToLong(Replica::getAppliedLag).max().orElse(0);
  }

  long maxRetainedLag() {
    return lags(ReplicationHealth.retained(replication)).max().orElse(0);
  }

  long count(ReplicationProblem.Kind kind) {
    return problems.stream().filter(problem -> problem.kind() == kind).count();
  }

  private List<Replica> standbys() {
    return ReplicationHealth.standbys(replication);
  }

  private long countStandbys(Predicate<Replica> condition) {
    return standbys().stream().filter(condition).count();
  }

  private static LongStream lags(List<Replica> copies) {
    return copies.stream().filter(Replica::hasLag).mapToLong(Replica::getLag);
  }
}
