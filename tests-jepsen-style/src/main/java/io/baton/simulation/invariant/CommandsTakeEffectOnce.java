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
 * Checks that a command retried with the same request ID has no further effect and receives the original response (protocol rule 4).
 */
public final class CommandsTakeEffectOnce extends Invariant {
  private final Map<String, Long> changed = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private final Map<String, Outcome.Applied> answers = new HashMap<>();

  /**
   * Checks a response to a command or to one of its retries. Returns whether the command had already received a successful response.
   */
  public boolean answered(String actor, Outcome outcome) {
    if (outcome instanceof Outcome.Rejected rejected && done.contains(actor)) {
      violated(actor + " was rejected although its command took effect: " + rejected.message());
    }
    Outcome.Applied first = answers.get(actor);
    if (first != null && !first.equals(outcome)) {
      violated(actor + " received the response " + first + ", and then " + outcome);
    }
    if (outcome instanceof Outcome.Applied applied) {
      answers.putIfAbsent(actor, applied);
    }
    return first != null;
  }

  /**
   * Checks a history event. Only events of operator commands count, since each of those has a unique actor.
   */
  public void happened(HistoryEvent event) {
    if (!event.actor().name().startsWith(SimOperator.NAME)) {
      return;
    }
    boolean chief =
        switch (event.type()) {
          case GROUP_CREATED,
              GROUP_CHANGED,
              GROUP_DELETED,
              LEASE_REVOKED,
              LEASE_RELEASE_REQUESTED ->
              true;
          default -> false;
        };
    done.add(event.actor().name());
    boolean ofSlot =
        event.type() == HistoryEvent.Type.LEASE_REVOKED
            || event.type() == HistoryEvent.Type.LEASE_RELEASE_REQUESTED;
    String where = ofSlot ? " " + new SimSlot(event.group(), event.slot()) : "";
    String effect = event.actor().name() + " " + event.type() + where;
    Long before = chief ? changed.put(effect, event.revision()) : null;
    if (before != null) {
      violated(effect + " at revision " + before + " and again at " + event.revision());
    }
  }
}
