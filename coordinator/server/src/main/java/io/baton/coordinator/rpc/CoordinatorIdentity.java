package io.baton.coordinator.rpc;

/**
 * The information that this coordinator reports about itself to clients.
 *
 * @param safeTtlMillis the shortest TTL with which leases survive the loss of the coordinator
 *     leader
 * @param electionMaxMillis the configured maximum election timeout, or 0 if there are no elections
 * @param devCluster whether this is a development cluster whose state is lost when the process
 *     exits, so that agents may join the new cluster after a restart
 */
public record CoordinatorIdentity(
    String clusterName,
    String coordinatorId,
    String version,
    long safeTtlMillis,
    long electionMaxMillis,
    boolean devCluster) {
  /**
   * Creates the identity of a coordinator that holds no elections and is not part of a development
   * cluster.
   */
  public CoordinatorIdentity(
      String clusterName, String coordinatorId, String version, long safeTtlMillis) {
    this(clusterName, coordinatorId, version, safeTtlMillis, 0, false);
  }
}
