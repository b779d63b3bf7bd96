package io.baton.agent.replication;

import java.util.Map;

/**
 * One observation of a replicated service. Immutable.
 *
 * @param role the role that the service actually has
 * @param dataId the identity of this copy of the data, at most 128 characters. It must change
 *     whenever the copy may have lost writes: when it is wiped, restored or cloned, or when a
 *     service without durable storage restarts. Empty if the identity or the offset is unknown
 * @param offset how much of the service's log this copy has, and would keep if it were promoted. A
 *     primary's offset covers every write that it has acknowledged. Offsets continue across
 *     promotions
 * @param ready whether a replica could be promoted, even if its primary is gone; or whether a
 *     primary accepts writes
 * @param following whether a replica is connected to its primary and receives the log
 * @param standbyOffsets on a primary, the offset that each connected standby has confirmed, by
 *     member ID. Synchronous replication requires them
 * @param detail the human-readable reason why the service is not ready; may be empty
 */
public record ReplicaStatus(
    ServiceRole role,
    String dataId,
    long offset,
    boolean ready,
    boolean following,
    Map<String, Long> standbyOffsets,
    String detail) {
  private static final int MAX_DATA_ID_LENGTH = 128;

  /** The role of the service itself, which can differ from the role of its member. */
  public enum ServiceRole {
    /** The service accepts writes. */
    PRIMARY,
    /** The service runs, and accepts no writes. */
    REPLICA,
    /** The service is not running, or is still starting. */
    STOPPED
  }

  /**
   * Creates a status.
   *
   * @throws IllegalArgumentException if an offset is negative, if the data ID is too long or has
   *     control characters, or if a service is ready although it is stopped or has no data ID
   */
  public ReplicaStatus {
    standbyOffsets = Map.copyOf(standbyOffsets);
    if (offset < 0 || standbyOffsets.values().stream().anyMatch(standby -> standby < 0)) {
      throw new IllegalArgumentException("an offset must not be negative");
    }
    if (dataId.length() > MAX_DATA_ID_LENGTH || dataId.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "a data ID must have at most " + MAX_DATA_ID_LENGTH + " printable characters");
    }
    if (ready && (dataId.isEmpty() || role == ServiceRole.STOPPED)) {
      throw new IllegalArgumentException("a ready service must be running and have a data ID");
    }
  }

  /** Returns the status of a primary that accepts writes. */
  public static ReplicaStatus primary(
      String dataId, long offset, Map<String, Long> standbyOffsets) {
    return new ReplicaStatus(ServiceRole.PRIMARY, dataId, offset, true, false, standbyOffsets, "");
  }

  /** Returns the status of a replica that could be promoted. */
  public static ReplicaStatus replica(String dataId, long offset, boolean following) {
    return new ReplicaStatus(ServiceRole.REPLICA, dataId, offset, true, following, Map.of(), "");
  }

  /** Returns the status of a service that has shut down cleanly at a known offset. */
  public static ReplicaStatus stopped(String dataId, long offset) {
    return new ReplicaStatus(ServiceRole.STOPPED, dataId, offset, false, false, Map.of(), "");
  }

  /**
   * Returns the status of a service that is not running or is still starting, and whose position is
   * unknown. An active member keeps its lease with this status for the {@link
   * ReplicatedService#recoveryTimeout}, so that the service can restart.
   */
  public static ReplicaStatus unavailable(String detail) {
    return new ReplicaStatus(ServiceRole.STOPPED, "", 0, false, false, Map.of(), detail);
  }
}
