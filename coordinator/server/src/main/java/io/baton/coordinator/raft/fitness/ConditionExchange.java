package io.baton.coordinator.raft.fitness;

import java.util.List;

/**
 * The coordinators' reports on their own condition, which travel with the leader's polls and never
 * through the log. The Raft layer treats a report as opaque bytes. Any thread may call any method,
 * and none blocks.
 *
 * <p>The reports change too often for the log, and a full disk could not write them there.
 */
public interface ConditionExchange {

  /** The exchange of a coordinator that reports nothing. */
  ConditionExchange NONE = new ConditionExchange() {};

  /** Returns the fitness of this coordinator's disk. It must be called every few seconds. */
  default Fitness diskFitness() {
    return Fitness.FIT;
  }

  /** Returns this coordinator's report. */
  default byte[] ownReport() {
    return new byte[0];
  }

  /** Returns the latest reports of all coordinators, for the leader to pass on. */
  default List<byte[]> allReports() {
    return List.of();
  }

  /**
   * Stores a peer's report, which is empty if that peer makes none. The request for it was sent at
   * {@code sentNanos}.
   */
  default void onPeerReport(String coordinator, byte[] report, long sentNanos) {}

  /** Replaces the peers' reports by those that the leader has passed on. */
  default void onLeaderReports(List<byte[]> reports) {}

  /** Returns whether a client has read the reports since the last call. */
  default boolean takeDemand() {
    return false;
  }
}
