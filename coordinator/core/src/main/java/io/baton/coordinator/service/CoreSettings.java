package io.baton.coordinator.service;

import io.baton.coordinator.service.round.InFlightLimit;
import java.util.stream.LongStream;

/**
 * The identity and timing settings of a coordinator core.
 *
 * @param electionMillisMax the maximum election timeout, after which a follower starts an election
 * @param driftPermille the maximum difference between the rates of two clocks in either direction,
 *     in parts per thousand; guarantee 1 (at most one holder per slot) depends on it
 * @param rounds the limit on rounds in flight
 * @param createsGroups whether a join creates its group if the group does not exist; for
 *     development only
 */
public record CoreSettings(
    String clusterName,
    String coordinatorId,
    long electionMillisMax,
    int driftPermille,
    InFlightLimit rounds,
    boolean createsGroups) {
  public CoreSettings {
    if (electionMillisMax < 1 || driftPermille < 0 || driftPermille > 200) {
      throw new IllegalArgumentException(
          "the election timeout must be at least 1 ms and the drift must be 0 to 200 permille, but"
              + " they are "
              + electionMillisMax
              + " ms and "
              + driftPermille
              + " permille");
    }
  }

  /** Creates settings for a production cluster with the default limit on rounds in flight. */
  public CoreSettings(
      String clusterName, String coordinatorId, long electionMillisMax, int driftPermille) {
    this(
        clusterName, coordinatorId, electionMillisMax, driftPermille, InFlightLimit.DEFAULT, false);
  }

  /**
   * Returns the shortest TTL with which leases survive the loss of the coordinator leader, rounded
   * up to a multiple of 100 ms.
   */
  public long safeTtlMillis() {
    double exact = (3.0 * electionMillisMax + 600) / 0.69;
    return (long) Math.ceil(exact / 100) * 100;
  }

  /**
   * Returns the pause of a leader with the serial collector that followers should outlast. The
   * maximum election timeout becomes twice as long, so the result is limited to what keeps every
   * TTL safe that is safe with the configured timeout.
   *
   * @param objects the number of groups, members and sessions
   * @param ttlsMillis the TTLs of all groups
   */
  public long gcPauseAllowanceMillis(long objects, LongStream ttlsMillis) {
    long pauseMillis = objects / 25; // about twice what a full collection takes on a busy machine
    long safeMillis = safeTtlMillis();
    return ttlsMillis
        .filter(ttl -> ttl >= safeMillis)
        .map(ttl -> (long) (0.69 * (ttl - 1) - 600) / 3 / 2) // strictly below, despite rounding
        .reduce(pauseMillis, Math::min);
  }
}
