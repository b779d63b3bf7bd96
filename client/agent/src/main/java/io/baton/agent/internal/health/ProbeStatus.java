package io.baton.agent.internal.health;

import io.baton.agent.health.Verdict;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a check in the group's spec that probes a service.
 *
 * @param address the unresolved address to which the check connects; empty for a command
 * @param passedAtNanos when a run last succeeded, by {@link System#nanoTime}; empty if none has
 * @param silentSinceNanos since when no run has got a response, although an earlier one has
 */
public record ProbeStatus(
    String name,
    Optional<InetSocketAddress> address,
    Verdict verdict,
    OptionalLong passedAtNanos,
    OptionalLong silentSinceNanos) {
  /** Returns whether the check fails although it has passed before, so that it is no mistake. */
  public boolean hasBegunToFail() {
    return verdict.isUnhealthy() && passedAtNanos.isPresent();
  }
}
