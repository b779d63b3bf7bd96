package io.baton.jepsen.members;

import io.baton.proto.v1.CoordinatorLoss;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Mode;
import java.util.stream.IntStream;

/** The spec and the size of a {@link MemberGroup}. */
public enum GroupLayout {
  ACTIVE_PASSIVE(3),
  /** Has no cool-down, which would delay each failover after the first. */
  HEALTH_CHECKED(3),
  MANUAL(3),
  PEERS_AGREE(3),
  N_ACTIVE(5),
  ALL_ACTIVE(4),
  SHARDED(4),
  /** Has members of three different weights. */
  WEIGHTED_SHARDS(10);

  static final int MAX_MOVES = 4;
  static final long SHARDS_COOL_DOWN_MILLIS = 2_000;

  final int members;

  GroupLayout(int members) {
    this.members = members;
  }

  GroupSpec.Builder spec() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    FailoverPolicy.Builder failover = FailoverPolicy.newBuilder();
    return switch (this) {
      case ACTIVE_PASSIVE -> spec;
      case HEALTH_CHECKED -> spec.setFailover(failover.setCoolDownMillis(0));
      case MANUAL -> spec.setFailover(failover.setKind(FailoverKind.FAILOVER_KIND_MANUAL));
      case PEERS_AGREE ->
          spec.setFailover(
              failover.setOnCoordinatorLoss(CoordinatorLoss.COORDINATOR_LOSS_HOLD_IF_PEERS_AGREE));
      case N_ACTIVE -> spec.setMode(Mode.MODE_N_ACTIVE).setSlots(3);
      case ALL_ACTIVE -> spec.setMode(Mode.MODE_ALL_ACTIVE).setMinActive(2);
      case SHARDED -> spec.setMode(Mode.MODE_SHARDED).setSlots(64).setMaxMoves(MAX_MOVES);
      case WEIGHTED_SHARDS ->
          spec.setMode(Mode.MODE_SHARDED)
              .setSlots(1_024)
              .setFailover(failover.setCoolDownMillis(SHARDS_COOL_DOWN_MILLIS));
    };
  }

  /** Returns the weight of the member with that index, or 0 if the group is not sharded. */
  int weight(int index) {
    return this == WEIGHTED_SHARDS ? 1 + index % 3 : this == SHARDED ? 1 : 0;
  }

  /** Returns the number of slots that the member's weight entitles it to. */
  double share(int index) {
    return (double) spec().getSlots()
        * weight(index)
        / IntStream.range(0, members).map(this::weight).sum();
  }
}
