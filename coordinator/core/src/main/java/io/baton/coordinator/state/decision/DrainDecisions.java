package io.baton.coordinator.state.decision;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Event;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.lifetime.DrainEnd;
import io.baton.coordinator.state.lifetime.Drains;
import io.baton.coordinator.state.model.DrainRecord;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.policy.DrainOrder;
import io.baton.coordinator.state.policy.DrainScope;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;
import java.util.Locale;

/**
 * Decides the drain or undrain of a member, a host or a zone. Reads the state but does not change
 * it.
 */
final class DrainDecisions {
  private final ClusterState state;

  DrainDecisions(ClusterState state) {
    this.state = state;
  }

  /** Decides the command for a valid name. The group of a member must exist. */
  Decision decide(Name name, boolean drained, long millis, int parallel) {
    if (millis > StateLimits.MAX_PAUSE_MILLIS) {
      return Decision.reject(
          Outcome.Code.INVALID,
          "millis",
          millis + " exceeds the maximum of " + StateLimits.MAX_PAUSE_MILLIS);
    }
    DrainRecord before = Drains.find(state, name);
    if (!drained) {
      return before == null
          ? Decision.noChange()
          : Decision.accept(Drains.end(name, DrainEnd.REQUESTED));
    }
    Event begin = Drains.begin(name, millis, parallel);
    if (before != null) {
      return millis > 0 || changesTurns(name, parallel) || isWorthRepeating(name, before)
          ? Decision.accept(begin)
          : Decision.noChange();
    }
    Group group = state.group(name.group());
    if (group != null
        && group.member(name.name()) == null
        && group.formerMember(name.name()) == null) {
      return OperatorDecisions.noMember("member", name.group(), name.name());
    }
    return Drains.of(state, name.type(), name.group()).size() < StateLimits.MAX_DRAINED
        ? Decision.accept(begin)
        : makeRoom(name, begin);
  }

  /**
   * Repeating the drain of a host or zone replaces its parallelism, and passes over failed moves.
   */
  private boolean changesTurns(Name name, int parallel) {
    DrainScope scope = new DrainScope(name.type() == Name.Type.ZONE, name.name());
    return name.type() != Name.Type.MEMBER
        && (Math.max(1, parallel) != DrainOrder.maxMovingGroups(state, scope)
            || state.groups().values().stream().anyMatch(group -> halts(group, scope)));
  }

  private boolean halts(Group group, DrainScope scope) {
    return group.slots().values().stream()
        .anyMatch(slot -> scope.equals(DrainOrder.haltedScope(state, group, slot)));
  }

  /**
   * Repeating a drain removes its end, counts its absence anew, and retries the handovers of leases
   * that an abort has pinned.
   */
  private boolean isWorthRepeating(Name name, DrainRecord drain) {
    return state.pendingDelay(Drains.delayKey(name, drain)) != null
        || state.lifetimes().absentHours(name) >= 0
        || state.groups().values().stream()
            .flatMap(group -> HandoverDecisions.leasesOf(group, name::selects))
            .anyMatch(Lease::isPinned);
  }

  private Decision makeRoom(Name name, Event begin) {
    List<Name> absent = Drains.longAbsent(state, name.type(), name.group());
    if (!absent.isEmpty()) {
      return Decision.accept(Drains.end(absent.get(0), DrainEnd.EVICTED), begin);
    }
    String field = name.type().name().toLowerCase(Locale.ROOT);
    String remedy =
        !state.cluster().has(ReplayRule.NAME_LIFETIMES)
            ? ""
            : "; run baton forget --absent, and give the drains of short-lived "
                + field
                + "s an end with --for";
    return Decision.reject(
        Outcome.Code.PRECONDITION,
        field,
        "the limit of " + StateLimits.MAX_DRAINED + " drained " + field + "s is reached" + remedy);
  }
}
