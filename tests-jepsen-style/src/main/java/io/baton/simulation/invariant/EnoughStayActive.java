package io.baton.simulation.invariant;

import io.baton.coordinator.state.model.Cause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.Preference.MemberPreference;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.tracking.LeaseMoveClassifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an optional move does not leave a group with fewer active members than {@code min_active}, and fewer than it would otherwise have had. This can happen immediately, if there is no successor, or eventually, if the successor is needed for another slot.
 * <p>The check uses only the history. The history does not contain replication positions, so a lagging member may be counted as a candidate.
 */
public final class EnoughStayActive extends Invariant {
  private final Map<String, ToldGroup> groups = new HashMap<>();
  private final Set<String> drainedHosts = new HashSet<>();

  private record Present(String member, String host, long session, String readiness) {}

  private record Held(long session, boolean started, boolean revoked) {}

  /**
   * The state of a group, reconstructed from the history.
   */
  private static final class ToldGroup {
    final Map<String, Present> members = new HashMap<>();
    final Set<String> drained = new HashSet<>();
    final Map<Integer, Held> leases = new HashMap<>();
  }

  /**
   * Checks a history event when it is first applied.
   * @param spec the spec of the event's group
   * @param host the host of the event's member, or empty if it is unknown
   */
  public void happened(HistoryEvent event, GroupSpec spec, String host, SimulatedCluster world) {
    ToldGroup group = groups.computeIfAbsent(event.group(), name -> new ToldGroup());
    String member = event.member();
    switch (event.type()) {
      case MEMBER_JOINED ->
          group.members.put(member, new Present(member, host, event.session(), readiness(event)));
      case READINESS_CHANGED ->
          group.members.computeIfPresent(
              member, (id, m) -> new Present(id, m.host(), m.session(), readiness(event)));
      case MEMBER_GONE -> group.members.remove(member);
      case MEMBER_DRAINED -> group.drained.add(member);
      case MEMBER_UNDRAINED -> group.drained.remove(member);
      case HOST_DRAINED -> drainedHosts.add(event.details().getOrDefault("host", ""));
      case HOST_UNDRAINED -> drainedHosts.remove(event.details().getOrDefault("host", ""));
      case LEASE_GRANTED -> group.leases.put(event.slot(), new Held(event.session(), false, false));
      case LEASE_STARTED ->
          group.leases.computeIfPresent(
              event.slot(), (slot, held) -> new Held(held.session(), true, held.revoked()));
      case LEASE_REVOKED, LEASE_RELEASE_REQUESTED -> {
        Held lease = group.leases.get(event.slot());
        if (lease != null
            && LeaseMoveClassifier.begins(event)
            && couldStay(event.cause(), isUnwanted(spec, event.member()))) {
          judge(event, group, spec, lease, world);
        }
        group.leases.computeIfPresent(
            event.slot(), (slot, held) -> new Held(held.session(), held.started(), true));
      }
      case LEASE_RELEASE_ABORTED ->
          group.leases.computeIfPresent(
              event.slot(), (slot, held) -> new Held(held.session(), held.started(), false));
      case LEASE_ENDED -> group.leases.remove(event.slot());
      case GROUP_REMOVED -> groups.remove(event.group());
      default -> {}
    }
  }

  private static String readiness(HistoryEvent event) {
    return event.details().getOrDefault("readiness", "");
  }

  /**
   * Returns whether a move with this cause is optional. A rebalance counts only if the holder is configured to have no slots; otherwise it merely redistributes slots among members that stay active.
   */
  private static boolean couldStay(@Nullable Cause cause, boolean unwanted) {
    return cause == Cause.DRAINED
        || cause == Cause.UNHEALTHY
        || cause == Cause.FAILBACK
        || cause == Cause.SPEC_CHANGED
        || (cause == Cause.REBALANCED && unwanted);
  }

  private static boolean isUnwanted(GroupSpec spec, String member) {
    MemberPreference own = spec.preference().members().get(member);
    return own != null && own.priority() < 0;
  }

  private void judge(
      HistoryEvent event, ToldGroup group, GroupSpec spec, Held taken, SimulatedCluster world) {
    int few = spec.minActive();
    if (spec.mode() == GroupMode.SHARDED) {
      int others = sharing(group, spec, taken);
      world.covered(CoverageCase.TAKEN_FROM_FEW, others == few);
      if (others < few) {
        tooFew(event, others + " other members share the slots", few);
      }
      return;
    }
    int actives = (int) group.leases.values().stream().filter(EnoughStayActive::isActive).count();
    int candidates =
        (int) group.members.values().stream().filter(m -> isCandidate(group, spec, m)).count();
    boolean stays = spec.mode() != GroupMode.ALL_ACTIVE && event.slot() < spec.slots();
    int free = stays ? spec.slots() - group.leases.size() : 0;
    int left = actives - (isActive(taken) ? 1 : 0);
    int atOnce = left + (stays && candidates > 0 ? 1 : 0);
    int inTheEnd = left + Math.min(candidates, stays ? free + 1 : 0);
    world.covered(CoverageCase.TAKEN_FROM_FEW, actives <= few && spec.mode() == GroupMode.N_ACTIVE);
    if (atOnce < Math.min(few, actives)) {
      tooFew(event, atOnce + " members remain active", few);
    }
    if (inTheEnd < Math.min(few, actives + Math.min(candidates, free))) {
      tooFew(event, inTheEnd + " members remain active after " + candidates + " candidates take over", few);
    }
  }

  private void tooFew(HistoryEvent event, String left, int few) {
    violated(
        "%s slot %d was taken from %s (%s), although only %s and min_active is %d".formatted(event.group(), event.slot(), event.member(), event.cause(), left, few));
  }

  private static boolean isActive(Held lease) {
    return lease.started() && !lease.revoked();
  }

  private int sharing(ToldGroup group, GroupSpec spec, Held taken) {
    return (int)
        group.members.values().stream()
            .filter(m -> m.session() != taken.session())
            .filter(m -> isFit(group, spec, m) || keeps(group, m))
            .count();
  }

  private static boolean keeps(ToldGroup group, Present member) {
    return group.leases.values().stream()
        .anyMatch(held -> held.session() == member.session() && !held.revoked());
  }

  private boolean isCandidate(ToldGroup group, GroupSpec spec, Present member) {
    return isFit(group, spec, member)
        && group.leases.values().stream().noneMatch(held -> held.session() == member.session());
  }

  private boolean isFit(ToldGroup group, GroupSpec spec, Present member) {
    return member.readiness().equals("READY")
        && !isUnwanted(spec, member.member())
        && !group.drained.contains(member.member())
        && !drainedHosts.contains(member.host());
  }
}
