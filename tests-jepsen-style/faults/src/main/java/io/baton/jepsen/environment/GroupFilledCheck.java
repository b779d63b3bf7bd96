package io.baton.jepsen.environment;

import io.baton.proto.v1.Failback;
import io.baton.proto.v1.FailoverKind;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.MemberPreference;
import io.baton.proto.v1.Preference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a group whose members are all healthy matches its spec: the right number of slots is
 * served, and by the right members. Performs no I/O.
 */
public final class GroupFilledCheck {
  private final GroupSpec spec;
  private final List<Member> members;
  private final Map<Integer, Lease> serving;

  private GroupFilledCheck(Group group, List<Member> members) {
    this.spec = group.getSpec();
    this.members = members;
    this.serving = serving(group);
  }

  /** Returns the leases that have started and are not being revoked or released, by slot. */
  public static Map<Integer, Lease> serving(Group group) {
    Map<Integer, Lease> serving = new TreeMap<>();
    for (Lease lease : group.getLeasesList()) {
      if (lease.getStarted() && lease.getRevokedAtRevision() == 0 && !lease.hasRelease()) {
        serving.put(lease.getSlot(), lease);
      }
    }
    return serving;
  }

  /**
   * Describes how the group differs from its spec, or returns empty if it matches.
   *
   * @param members the group's members, all of which must be healthy
   */
  public static Optional<String> mismatch(Group group, List<Member> members) {
    GroupFilledCheck check = new GroupFilledCheck(group, members);
    String mismatch = check.mismatch();
    return mismatch.isEmpty() ? Optional.empty() : Optional.of(group.getName() + " " + mismatch);
  }

  private String mismatch() {
    return switch (spec.getMode()) {
      case MODE_SHARDED -> checkSharded();
      case MODE_ALL_ACTIVE -> checkOneSlotEach(members.size());
      case MODE_N_ACTIVE -> checkOneSlotEach(spec.getSlots());
      default -> checkOneSlotEach(1);
    };
  }

  private String checkOneSlotEach(int expected) {
    Set<String> active = new HashSet<>();
    serving.values().forEach(lease -> active.add(lease.getMember()));
    if (active.size() != expected || serving.size() != expected) {
      return "has active members "
          + active
          + " in slots "
          + serving.keySet()
          + ", but should have "
          + expected;
    }
    return checkFailback(active);
  }

  /**
   * Checks failback: no passive member may be preferred to an active one, unless an operator chose
   * the active member or the passive member has failed.
   */
  private String checkFailback(Set<String> active) {
    if (spec.getFailover().getFailback() != Failback.FAILBACK_PREFERRED || !isAutomatic()) {
      return "";
    }
    for (Member waiting : members) {
      for (Member holder : members) {
        if (!active.contains(waiting.getId())
            && !mayBeMarked(waiting)
            && wasChosenAutomatically(holder)
            && isPreferred(waiting, holder)) {
          return "has " + holder.getId() + " active, but prefers " + waiting.getId();
        }
      }
    }
    return "";
  }

  /** Failback and rebalancing skip a member that has failed, for a minute or longer. */
  private static boolean mayBeMarked(Member member) {
    return member.getStartFailed() || member.getFailures() > 0;
  }

  private boolean isAutomatic() {
    return spec.getFailover().getKind() == FailoverKind.FAILOVER_KIND_AUTOMATIC;
  }

  private boolean wasChosenAutomatically(Member member) {
    return serving.values().stream()
        .anyMatch(lease -> lease.getMember().equals(member.getId()) && !lease.getOrdered());
  }

  private boolean isPreferred(Member one, Member other) {
    int first = preference(one).getPriority();
    int second = preference(other).getPriority();
    return first > second || (first == second && zoneRank(one) < zoneRank(other));
  }

  private int zoneRank(Member member) {
    Preference preference = spec.getPreference();
    int rank = preference.getZonesList().indexOf(member.getSite().getZone());
    return rank < 0 ? preference.getZonesCount() : rank;
  }

  private MemberPreference preference(Member member) {
    return spec.getPreference()
        .getMembersOrDefault(member.getId(), MemberPreference.getDefaultInstance());
  }

  /**
   * Checks a sharded group: every slot must be served, and each member must be less than one slot
   * away from its weighted share. Balance is checked only if failover is automatic, because other
   * groups do not rebalance, and only once no member has a recent failure.
   */
  private String checkSharded() {
    if (serving.size() != spec.getSlots()) {
      return "has only " + serving.size() + " of " + spec.getSlots() + " slots served";
    }
    if (!isAutomatic() || members.stream().anyMatch(each -> each.getFailures() > 0)) {
      return "";
    }
    Map<String, Integer> held = new HashMap<>();
    serving.values().forEach(lease -> held.merge(lease.getMember(), 1, Integer::sum));
    double weights = members.stream().mapToInt(this::weight).sum();
    for (Member member : members) {
      int slotCount = held.getOrDefault(member.getId(), 0);
      double share = spec.getSlots() * weight(member) / weights;
      if (Math.abs(slotCount - share) >= 1) {
        return "has %d slots on %s, whose share is %.2f"
            .formatted(slotCount, member.getId(), share);
      }
    }
    return "";
  }

  private int weight(Member member) {
    int configured = preference(member).getWeight();
    return configured > 0 ? configured : Math.max(1, member.getSite().getWeight());
  }
}
