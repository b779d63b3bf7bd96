package io.baton.agent.internal.protocol.replica;

import java.util.Set;

/**
 * The part of a {@link ReplicationView} that keeps slow work from interrupting the service.
 *
 * @param building the present members that have no copy yet
 * @param prepareRevision the planned handover for which this holder has yet to prepare, or 0
 * @param progressDeadlines whether the deadlines limit the time without progress
 * @param stallTimeoutMillis how long a primary may be unable to commit, or 0 for no limit
 * @param lastStandbyTimeoutMillis how long the last standbys stay in sync without progress
 */
public record Availability(
    Set<String> building,
    long prepareRevision,
    boolean progressDeadlines,
    long stallTimeoutMillis,
    long lastStandbyTimeoutMillis) {
  /** The value without deadlines, limits and preparations. */
  public static final Availability NONE = new Availability(Set.of(), 0, false, 0, 0);

  public Availability {
    building = Set.copyOf(building);
  }
}
