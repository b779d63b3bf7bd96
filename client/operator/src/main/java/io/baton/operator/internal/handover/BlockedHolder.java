package io.baton.operator.internal.handover;

import io.baton.health.GroupHealth;
import io.baton.health.ReadinessCode;
import io.baton.health.RuleNames;
import io.baton.health.TakeoverText;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.EnumNames;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.DryRunResult;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Presence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A member that keeps its leases in a drain, because all of its possible successors have obstacles.
 * The coordinators make that decision, and this class only recognizes and explains it.
 *
 * @param lease the member's first lease
 * @param sharded whether the group is sharded, so that no switchover can move the lease
 */
public record BlockedHolder(Lease lease, boolean sharded, List<Member> successors) {

  /**
   * Returns those of the holders that are blocked. It reads only groups that have an obstacle.
   *
   * @param holders the holders to examine, as {@link RemainingLeases#holder} names them
   * @param members the members of their groups
   */
  static List<BlockedHolder> among(
      Set<String> holders, List<Member> members, DrainRequest drain, ClusterClient cluster) {
    Map<String, List<Member>> byGroup =
        members.stream()
            .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
            .collect(Collectors.groupingBy(Member::getGroup, TreeMap::new, Collectors.toList()));
    List<BlockedHolder> blocked = new ArrayList<>();
    byGroup.forEach((name, present) -> {
      for (Member holder : present) {
        if (holders.contains(RemainingLeases.holder(name, holder.getId()))
            && present.stream().anyMatch(BlockedHolder::hasObstacle)) {
          of(holder, DrainSuccessors.read(cluster, name), present, drain).ifPresent(blocked::add);
        }
      }
    });
    return blocked;
  }

  /** Returns the blocked holders among those that would keep their leases in a dry run. */
  public static List<BlockedHolder> in(
      DryRunResult preview, DrainRequest drain, ClusterClient cluster) {
    Set<String> keepers =
        preview.getImpact().getMembersList().stream()
            .map(member -> RemainingLeases.holder(member.getGroup(), member.getMember()))
            .collect(Collectors.toSet());
    return keepers.isEmpty()
        ? List.of()
        : among(
            keepers,
            new PagedLister(cluster, false).members(drain.getMember().getGroup()),
            drain,
            cluster);
  }

  private static Optional<BlockedHolder> of(
      Member holder, Group group, List<Member> present, DrainRequest drain) {
    boolean sharded = group.getSpec().getMode() == Mode.MODE_SHARDED;
    boolean anyZone =
        drain.hasZone()
            || group.getSpec().getCrossZoneFailover()
                != CrossZoneFailover.CROSS_ZONE_FAILOVER_MANUAL;
    List<Member> successors =
        present.stream()
            .filter(member -> !member.getDrained() && !RunningDrain.covers(drain, member))
            .filter(member -> sharded || member.getEpoch() == 0)
            .filter(
                member -> anyZone || member.getSite().getZone().equals(holder.getSite().getZone()))
            .filter(member -> !member.getExcludedBy().equals(RuleNames.NEVER))
            .filter(member -> !ReadinessCode.COMMAND_MEMBER.isCodeOf(member.getReadinessDetail()))
            .toList();
    if (successors.isEmpty()
        || !successors.stream().allMatch(BlockedHolder::hasObstacle)
        || group.getSpec().getMode() == Mode.MODE_ALL_ACTIVE
        || !group.getLeasesList().stream()
            .allMatch(lease -> GroupHealth.isWorking(lease) && !lease.hasRelease())) {
      return Optional.empty();
    }
    return group.getLeasesList().stream()
        .filter(lease -> lease.getMember().equals(holder.getId()))
        .findFirst()
        .map(lease -> new BlockedHolder(lease, sharded, successors));
  }

  private static boolean hasObstacle(Member member) {
    return member.getObstacle() != Obstacle.OBSTACLE_UNSPECIFIED;
  }

  /** Returns whether waiting can help: a program that is starting has yet to ask for the role. */
  boolean mayResolve() {
    return successors.stream()
        .anyMatch(member -> member.getObstacle() == Obstacle.OBSTACLE_ROLE_NOT_REQUESTED);
  }

  /** Returns a successor that a switchover can name now, preferring the mildest obstacle. */
  Optional<String> forcedTarget() {
    return successors.stream()
        .filter(member -> !sharded && member.getExcludedBy().isEmpty())
        .min(Comparator.comparingInt(Member::getObstacleValue))
        .map(Member::getId);
  }

  /** Returns a line that names the holder and the obstacles. */
  public String describe() {
    int more = successors.size() - GroupHealth.MAX_NAMES;
    return RemainingLeases.holder(lease.getGroup(), lease.getMember())
        + " keeps the role, because "
        + successors.stream()
            .limit(GroupHealth.MAX_NAMES)
            .map(
                member -> EnumNames.printable(member.getId() + " " + TakeoverText.obstacle(member)))
            .collect(Collectors.joining("; "))
        + (more > 0 ? "; and " + more + " more cannot take over" : "");
  }
}
