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
 * Rule 4: a command that is asked again under its id changes nothing again, and gets the first
 * answer.
 */
public final class CommandsTakeEffectOnce extends Invariant {
  private final Map<String, Long> changed = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private final Map<String, Outcome.Applied> answers = new HashMap<>();

  /** The answer to a command, or to a repetition of it; returns whether it is a repeated one. */
  public boolean answered(String actor, Outcome outcome) {
    if (outcome instanceof Outcome.Rejected rejected && done.contains(actor)) {
      violated(actor + " has changed something, and is refused: " + rejected.message());
    }
    Outcome.Applied first = answers.get(actor);
    if (first != null && !first.equals(outcome)) {
      violated(actor + " was answered " + first + ", and then " + outcome);
    }
    if (outcome instanceof Outcome.Applied applied) {
      answers.putIfAbsent(actor, applied);
    }
    return first != null;
  }

  /** Of an event whose actor is one command's own name. */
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
