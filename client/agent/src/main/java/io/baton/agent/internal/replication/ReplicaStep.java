package io.baton.agent.internal.replication;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** A call to the service, other than one to follow. Steps run one at a time. */
public sealed interface ReplicaStep {
  /** Calls {@code probe}. */
  record Probe() implements ReplicaStep {}

  /** Calls {@code demoteUnexpectedPrimary}. */
  record Demote() implements ReplicaStep {}

  /**
   * Calls {@code detach}, because the service is about to follow or to be the primary of an epoch.
   */
  record Detach(long epoch) implements ReplicaStep {}

  /** Calls {@code restart}. */
  record Restart() implements ReplicaStep {}

  /** Calls {@code setStandbys}. */
  record SetStandbys(Set<String> standbys, Set<String> synchronous) implements ReplicaStep {
    public SetStandbys {
      standbys = Collections.unmodifiableSet(new TreeSet<>(standbys));
      synchronous = Collections.unmodifiableSet(new TreeSet<>(synchronous));
    }
  }
}
