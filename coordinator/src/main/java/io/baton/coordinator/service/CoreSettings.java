package io.baton.coordinator.service;

/**
 * What a node is told about itself and its cluster's timing.
 *
 * @param electionMillisMax longest time a follower waits before it campaigns
 * @param driftPermille by how many parts in a thousand two clocks' rates may differ, each side
 *     (promise 1)
 * @param rounds how many may be in flight
 * @param createsGroups whether a join creates its group if there is none; for development only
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
      throw new IllegalArgumentException("election or drift out of range");
    }
  }

  /** For a real cluster, in which only operators create groups. */
  public CoreSettings(
      String clusterName,
      String coordinatorId,
      long electionMillisMax,
      int driftPermille,
      InFlightLimit rounds) {
    this(clusterName, coordinatorId, electionMillisMax, driftPermille, rounds, false);
  }

  /** With as many rounds in flight as is usual. */
  public CoreSettings(
      String clusterName, String coordinatorId, long electionMillisMax, int driftPermille) {
    this(clusterName, coordinatorId, electionMillisMax, driftPermille, InFlightLimit.USUAL);
  }

  /** Smallest TTL that survives the loss of a coordinator leader, rounded up to 100 ms. */
  public long safeTtlMillis() {
    double exact = (3.0 * electionMillisMax + 600) / 0.69;
    return (long) Math.ceil(exact / 100) * 100;
  }
}
