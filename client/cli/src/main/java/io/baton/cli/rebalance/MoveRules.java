package io.baton.cli.rebalance;

import io.baton.health.GroupHealth;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Preference;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides which moves one group allows. These rules are stricter than those of a switchover, with
 * which an operator can override the group's preferences. {@code MoveRulesPolicyTest} compares them
 * with the coordinator's failover policy.
 */
final class MoveRules {
  private final Group group;
  private final boolean clusterPaused;
  private final Preference preference;
  private final NavigableMap<String, Member> members = new TreeMap<>();

  private MoveRules(Group group, boolean clusterPaused) {
    this.group = group;
    this.clusterPaused = clusterPaused;
    this.preference = group.getSpec().getPreference();
  }

  /** Returns the rules of every group, by name. */
  static NavigableMap<String, MoveRules> of(GetStatusResponse status) {
    NavigableMap<String, MoveRules> all = new TreeMap<>();
    status
        .getGroupsList()
        .forEach(group -> all.put(group.getName(), new MoveRules(group, status.hasPaused())));
    for (Member member : status.getMembersList()) {
      MoveRules rules = all.get(member.getGroup());
      if (rules != null && member.getPresence() == Presence.PRESENCE_PRESENT) {
        rules.members.put(member.getId(), member);
      }
    }
    return all;
  }

  String name() {
    return group.getName();
  }

  Set<String> members() {
    return members.keySet();
  }

  /** Returns the name under which a member's lease counts, or an empty string if it has none. */
  String unit(LoadUnit by, String id) {
    Member member = members.get(id);
    return by.of(member == null ? Member.newBuilder().setId(id).build() : member);
  }

  /** Returns a new map from each holder to its slot. */
  NavigableMap<String, Integer> holders() {
    NavigableMap<String, Integer> holders = new TreeMap<>();
    group.getLeasesList().forEach(lease -> holders.put(lease.getMember(), lease.getSlot()));
    return holders;
  }

  /** Returns whether the group has active and passive members, so that its leases count as load. */
  boolean hasMovableRoles() {
    Mode mode = group.getSpec().getMode();
    return (mode == Mode.MODE_ACTIVE_PASSIVE || mode == Mode.MODE_N_ACTIVE) && !group.getJobsOnly();
  }

  /** Returns why none of the group's leases may move now, or null if they may. */
  @Nullable String skipReason() {
    if (!hasMovableRoles()) {
      return group.getJobsOnly() ? "it only runs jobs" : "its mode already uses all members";
    }
    if (group.getDeleting()) {
      return "it is being deleted";
    }
    if (clusterPaused || group.hasPaused()) {
      return clusterPaused ? "the cluster is paused" : "it is paused";
    }
    if (group.getSpec().getFailover().getKind() != FailoverKind.FAILOVER_KIND_AUTOMATIC) {
      return "its failover is not automatic";
    }
    if (group.getFlappingSinceRevision() != 0) {
      return "it is flapping";
    }
    if (group.getLeasesCount() < slots()) {
      return "a slot has no active member";
    }
    return group.getLeasesList().stream()
        .map(this::skipReason)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** Returns why none of the group's leases may move if they are counted by this unit, or null. */
  @Nullable String skipReason(LoadUnit by) {
    String reason = skipReason();
    return reason != null
        ? reason
        : holders().keySet().stream()
            .filter(holder -> unit(by, holder).isEmpty())
            .findFirst()
            .map(holder -> "its active member " + holder + " reports no " + by)
            .orElse(null);
  }

  private @Nullable String skipReason(Lease lease) {
    if (GroupHealth.hasFault(lease)) {
      return "its active member " + lease.getMember() + " " + GroupHealth.describeFault(lease);
    }
    if (!GroupHealth.isWorking(lease) || lease.hasRelease() || lease.getSlot() >= slots()) {
      return "a handover is in progress";
    }
    if (lease.getHandoverAbortedAtRevision() != 0) {
      return "a handover from " + lease.getMember() + " was aborted";
    }
    Member holder = members.get(lease.getMember());
    return holder != null && isEligible(holder)
        ? null
        : "its active member " + lease.getMember() + " is drained, excluded or not healthy";
  }

  private int slots() {
    return Math.max(1, group.getSpec().getSlots());
  }

  /**
   * Returns whether a lease may move between two members while the given members hold the leases.
   */
  boolean allows(Set<String> holders, String from, String to) {
    Member source = members.get(from);
    Member target = members.get(to);
    return source != null
        && target != null
        && holders.contains(from)
        && !holders.contains(to)
        && isEligible(target)
        && target.getObstacle() == Obstacle.OBSTACLE_UNSPECIFIED
        && hasData(target)
        && !needsZoneApproval(source, target)
        && !ranksBelow(target, source)
        && !wouldBlockFailback(target)
        && colocated(target, holders, from) <= colocated(source, holders, from);
  }

  /** A member that has missed two renewals has probably crashed, although it is still present. */
  private boolean isEligible(Member member) {
    return member.getReadiness() == Readiness.READINESS_READY
        && member.getExcludedBy().isEmpty()
        && !member.getDrained()
        && !member.getStartFailed()
        && member.getRenewedMillisAgo() <= group.getSpec().getTtlMillis() * 2 / 3;
  }

  /** Evening out the load is not a decision to move a group to another site. */
  private boolean needsZoneApproval(Member source, Member target) {
    String zone = source.getSite().getZone();
    return group.getSpec().getCrossZoneFailover() == CrossZoneFailover.CROSS_ZONE_FAILOVER_MANUAL
        && (zone.isEmpty() || !zone.equals(target.getSite().getZone()));
  }

  private boolean hasData(Member member) {
    return !group.hasReplication() || member.getReplica().getFollowing();
  }

  private boolean ranksBelow(Member target, Member source) {
    return Comparator.comparingInt(this::priority)
            .thenComparingInt(member -> -zoneRank(member))
            .thenComparingInt(member -> member.getSite().getWeight())
            .compare(target, source)
        < 0;
  }

  /**
   * Failback does not move a lease that an operator has moved, so the target must be a member that
   * no other can outrank, not even one that is absent now.
   */
  private boolean wouldBlockFailback(Member target) {
    return group.getSpec().getFailover().getFailback() == Failback.FAILBACK_PREFERRED
        && (zoneRank(target) > 0
            || preference.getMembersMap().values().stream()
                .anyMatch(other -> other.getPriority() > priority(target)));
  }

  private int priority(Member member) {
    return preference
        .getMembersOrDefault(member.getId(), MemberPreference.getDefaultInstance())
        .getPriority();
  }

  private int zoneRank(Member member) {
    int rank = preference.getZonesList().indexOf(member.getSite().getZone());
    return rank < 0 ? preference.getZonesCount() : rank;
  }

  /** Counts the holders in the member's failure domain, except for the one that is leaving. */
  private long colocated(Member member, Set<String> holders, String leaving) {
    String domain = failureDomain(member);
    return domain.isEmpty()
        ? 0
        : holders.stream()
            .filter(id -> !id.equals(leaving))
            .map(members::get)
            .filter(holder -> holder != null && failureDomain(holder).equals(domain))
            .count();
  }

  private String failureDomain(Member member) {
    return switch (group.getSpec().getSpread()) {
      case SPREAD_HOST -> member.getSite().getHost();
      case SPREAD_ZONE -> member.getSite().getZone();
      default -> "";
    };
  }
}
