package io.baton.coordinator.rpc;

/**
 * What this coordinator says of itself.
 *
 * @param safeTtlMillis the smallest TTL that survives the loss of a coordinator leader
 * @param devCluster whether the cluster ends with this process, so that agents may follow a restart
 */
public record CoordinatorIdentity(
    String clusterName,
    String coordinatorId,
    String version,
    long safeTtlMillis,
    boolean devCluster) {
  /** The identity of a coordinator of a real cluster. */
  public CoordinatorIdentity(
      String clusterName, String coordinatorId, String version, long safeTtlMillis) {
    this(clusterName, coordinatorId, version, safeTtlMillis, false);
  }
}
