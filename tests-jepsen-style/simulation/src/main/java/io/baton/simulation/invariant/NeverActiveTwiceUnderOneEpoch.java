package io.baton.simulation.invariant;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.node.SimAgent;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that each grant is started at most once, despite duplicated or reordered messages and
 * restarts (protocol rule 13).
 */
public final class NeverActiveTwiceUnderOneEpoch extends Invariant {
  private final Set<Long> started = new HashSet<>();

  public void started(SimAgent agent, LeaseLifecycle lifecycle) {
    if (!started.add(lifecycle.epoch())) {
      recordViolation(
          agent.id() + " starts epoch " + lifecycle.epoch() + ", which was started before");
    }
  }
}
