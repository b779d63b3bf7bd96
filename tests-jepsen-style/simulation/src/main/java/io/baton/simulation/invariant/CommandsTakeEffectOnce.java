package io.baton.simulation.invariant;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.simulation.node.SimOperator;
import io.baton.simulation.node.SimSlot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a command retried with the same request ID has no further effect and receives the
 * original response (protocol rule 4).
 */
public final class CommandsTakeEffectOnce extends Invariant {
  private final Map<String, Long> effectRevisions = new HashMap<>();
  private final Set<String> effectiveActors = new HashSet<>();
  private final Map<String, Outcome.Applied> responses = new HashMap<>();

  /**
   * Checks a response to a command or to one of its retries. Returns whether the command had
   * already received a successful response.
   */
  public boolean onResponse(String actor, Outcome outcome) {
    if (outcome instanceof Outcome.Rejected rejected && effectiveActors.contains(actor)) {
      recordViolation(
          actor + " was rejected although its command took effect: " + rejected.message());
    }
    Outcome.Applied first = responses.get(actor);
    if (first != null && !first.equals(outcome)) {
      recordViolation(actor + " received the response " + first + ", and then " + outcome);
    }
    if (outcome instanceof Outcome.Applied applied) {
      responses.putIfAbsent(actor, applied);
    }
    return first != null;
  }

  /**
   * Checks a history event. Only events of operator commands count, since each of those has a
   * unique actor.
   */
  public void onEvent(HistoryEvent event) {
    if (!event.actor().name().startsWith(SimOperator.ACTOR_PREFIX)) {
      return;
    }
    boolean primaryEffect =
        switch (event.type()) {
          case GROUP_CREATED,
              GROUP_CHANGED,
              GROUP_DELETED,
              LEASE_REVOKED,
              LEASE_RELEASE_REQUESTED ->
              true;
          default -> false;
        };
    effectiveActors.add(event.actor().name());
    boolean ofSlot =
        event.type() == HistoryEvent.Type.LEASE_REVOKED
            || event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
    String slotSuffix = ofSlot ? " " + new SimSlot(event.group(), event.slot()) : "";
    String effect = event.actor().name() + " " + event.type() + slotSuffix;
    Long before = primaryEffect ? effectRevisions.put(effect, event.revision()) : null;
    if (before != null) {
      recordViolation(effect + " at revision " + before + " and again at " + event.revision());
    }
  }
}
