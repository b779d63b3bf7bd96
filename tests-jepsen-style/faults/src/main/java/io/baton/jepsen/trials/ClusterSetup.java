package io.baton.jepsen.trials;

import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.time.Duration;
import java.util.Optional;

/**
 * The configuration of a {@link TrialCluster}: one group and its members.
 *
 * @param ttl the group's TTL, or empty for the cluster's safe TTL
 * @param spec the rest of the group's spec
 * @param members the number of members
 * @param healthChecked whether the members have health checks, so that a trial can make them
 *     unhealthy; in a sharded group, the slots are then fenced as well
 */
public record ClusterSetup(
    Optional<Duration> ttl, GroupSpec spec, int members, boolean healthChecked) {
  /**
   * Returns the setup of an active-passive group with three members, in which only the TTL is set.
   */
  public static ClusterSetup activePassive(Optional<Duration> ttl) {
    return new ClusterSetup(ttl, GroupSpec.getDefaultInstance(), 3, false);
  }

  /** Returns a copy with the given TTL, or with the same TTL if the argument is empty. */
  ClusterSetup withTtl(Optional<Duration> other) {
    return new ClusterSetup(other.or(() -> ttl), spec, members, healthChecked);
  }

  boolean isSharded() {
    return spec.getMode() == Mode.MODE_SHARDED;
  }

  /**
   * Returns whether the group uses {@code hold-if-peers-agree}, with which the active member relies
   * on its peers while no coordinator confirms its lease.
   */
  boolean usesPeerAgreement() {
    return spec.getFailover().getOnCoordinatorLoss()
        == CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE;
  }
}
