package io.baton.operator.internal.handover;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows a drain's handovers from the end of the old lease until a successor works. The role can
 * still return to the drained member during that time. One thread uses it at a time.
 */
final class DrainSuccessors {
  /**
   * How much longer a default wait lasts once a successor has started. The settle time is an option
   * of the member, which the cluster does not know. A successor that fails ends the wait earlier.
   */
  static final Duration SETTLE_ALLOWANCE = Duration.ofMinutes(10);

  private final Map<String, GroupMove> moves = new TreeMap<>();

  /** Returns how long a group's settings allow a successor to catch up and start. */
  static Duration allowance(GroupSpec spec) {
    return Duration.ofMillis(
        spec.getPositionWaitMillis()
            + spec.getCatchUpDeadlineMillis()
            + spec.getPromoteMillis()
            + spec.getFailover().getLockDelayMillis());
  }

  /** Returns the longest allowance of the pending handovers. */
  Duration allowance() {
    return moves.values().stream()
        .map(move -> allowance(move.group().getSpec()))
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }

  /** Records that a drained member has given up a slot. */
  void onVacated(String group, int slot, String member) {
    moves.computeIfAbsent(group, name -> new GroupMove()).onVacated(slot, member);
  }

  void onEvent(Event event) {
    GroupMove move = moves.get(event.getGroup());
    if (move != null) {
      move.onEvent(event);
    }
  }

  /**
   * Adds the moves that began before the drain request, as when an operator repeats the command.
   *
   * @param drained the drained members, as {@link RemainingLeases#holder} names them
   */
  void addEarlierMoves(ClusterClient cluster, List<Lease> leases, Set<String> drained) {
    Map<String, Group> groups = new TreeMap<>();
    for (Lease lease : leases) {
      if (!lease.getStarted() || lease.getUnconfirmed()) {
        groups
            .computeIfAbsent(lease.getGroup(), name -> read(cluster, name))
            .getMovingFromList()
            .stream()
            .filter(member -> drained.contains(RemainingLeases.holder(lease.getGroup(), member)))
            .forEach(member -> onVacated(lease.getGroup(), lease.getSlot(), member));
      }
    }
  }

  /**
   * Reads the groups, and forgets those whose handovers are complete.
   *
   * @return whether that shows a return or a replica's promotion, whose details are in the history
   */
  boolean refresh(ClusterClient cluster) {
    boolean hadReturned = returned().isPresent();
    moves.forEach((name, move) -> move.update(read(cluster, name)));
    boolean promoted =
        moves.values().stream()
            .anyMatch(move -> move.isComplete() && move.group().hasReplication());
    moves.values().removeIf(GroupMove::isComplete);
    return promoted || (!hadReturned && returned().isPresent());
  }

  /** Returns the group, or an empty message if it was deleted. */
  static Group read(ClusterClient cluster, String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    try {
      return cluster.read(false, stub -> stub.getGroup(request)).getGroup();
    } catch (CommandFailure failure) {
      if (failure.code() == ExitCode.NOT_FOUND) {
        return Group.getDefaultInstance();
      }
      throw failure;
    }
  }

  /** Returns the names of the groups in which a successor does not work yet. */
  Set<String> groups() {
    return Set.copyOf(moves.keySet());
  }

  /** Returns the names of the groups in which a start is not confirmed yet. */
  List<String> settlingGroups() {
    return moves.values().stream()
        .map(GroupMove::group)
        .filter(group -> group.getLeasesList().stream().anyMatch(Lease::getUnconfirmed))
        .map(Group::getName)
        .toList();
  }

  /** Describes a handover that has given the role back to the drained member, if there is one. */
  Optional<String> returned() {
    return moves.values().stream().flatMap(move -> move.returned().stream()).findFirst();
  }

  /** Returns one line for each group with a pending handover. */
  List<String> lines() {
    return moves.values().stream().map(GroupMove::describeWait).toList();
  }
}
