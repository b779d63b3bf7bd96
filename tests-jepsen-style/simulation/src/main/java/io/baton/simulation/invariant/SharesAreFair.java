package io.baton.simulation.invariant;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.spec.CrossZoneFailover;
import io.baton.coordinator.state.spec.FailoverPolicy;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, once the cluster has settled (faults have stopped and slots have had time to move),
 * each member of a sharded group is less than one slot away from its weighted share. Members with a
 * negative priority hold no slots, except for as many members as {@code min_active} requires. Those
 * keep their slots, and the remaining slots are shared. With manual cross-zone failover, each
 * zone's slots are shared among that zone's members. A member to which a move has failed gets its
 * share only after its probation.
 */
public final class SharesAreFair {
  private SharesAreFair() {}

  /**
   * Returns a description of a member with too many or too few slots, or null if the shares are
   * fair or the group does not guarantee fair shares.
   */
  public static @Nullable String findViolation(Group group) {
    GroupSpec spec = group.info().spec();
    Preference preference = spec.preference();
    boolean guaranteed =
        spec.mode() == GroupMode.SHARDED
            && spec.failover().kind() == FailoverPolicy.Kind.AUTOMATIC
            && preference.maxLag() == Preference.ANY_LAG
            && group.membersWithRolloutId().isEmpty()
            && group.members().values().stream().allMatch(member -> member.failedMoves() == 0);
    if (!guaranteed) {
      return null;
    }
    Map<String, Integer> held = new HashMap<>();
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      if (lease != null) {
        held.merge(lease.member(), 1, Integer::sum);
      }
    }
    List<Member> wanted = new ArrayList<>();
    List<Member> unwanted = new ArrayList<>();
    for (Member member : group.members().values()) {
      (preference.priority(member) < 0 ? unwanted : wanted).add(member);
    }
    if (CrossZoneFailover.of(spec) == CrossZoneFailover.MANUAL) {
      return findUnfairZone(wanted, preference, held);
    }
    unwanted.removeIf(member -> !held.containsKey(member.id()));
    if (!wanted.isEmpty() && unwanted.size() > Math.max(0, spec.minActive() - wanted.size())) {
      return unwanted.get(0).id()
          + " holds slots despite its negative priority, although min_active is only "
          + spec.minActive();
    }
    int shared = group.slots().size();
    for (Member member : unwanted) {
      shared -= held.getOrDefault(member.id(), 0);
    }
    return findUnfairShare(wanted, preference, held, shared);
  }

  private static @Nullable String findUnfairZone(
      List<Member> members, Preference preference, Map<String, Integer> held) {
    Map<String, List<Member>> byZone = new TreeMap<>();
    members.forEach(
        member ->
            byZone.computeIfAbsent(member.site().zone(), first -> new ArrayList<>()).add(member));
    byZone.remove("");
    for (List<Member> zone : byZone.values()) {
      int shared = zone.stream().mapToInt(member -> held.getOrDefault(member.id(), 0)).sum();
      String unfair = findUnfairShare(zone, preference, held, shared);
      if (unfair != null) {
        return unfair;
      }
    }
    return null;
  }

  private static @Nullable String findUnfairShare(
      List<Member> members, Preference preference, Map<String, Integer> held, int shared) {
    double weights = members.stream().mapToInt(preference::weight).sum();
    for (Member member : members) {
      double share = shared * preference.weight(member) / weights;
      int slotCount = held.getOrDefault(member.id(), 0);
      if (Math.abs(slotCount - share) >= 1) {
        return member.id() + " has " + slotCount + " slots, but its share is " + share;
      }
    }
    return null;
  }
}
