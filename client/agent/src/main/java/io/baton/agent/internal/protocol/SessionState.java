package io.baton.agent.internal.protocol;

import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.stream.RevisionGate;

/** Holds the identity of the agent's session and cluster. */
public final class SessionState {
  private final String agentId;
  private final boolean forOneCommand;
  private final RevisionGate revisions;
  private String clusterId = "";
  private boolean devCluster;
  private long id;
  private long defaultTtlMillis = 5_000;

  SessionState(String agentId, boolean forOneCommand, RevisionGate revisions) {
    this.forOneCommand = forOneCommand;
    this.revisions = revisions;
    this.agentId = agentId;
  }

  public OutboundMessage.Open open(long streamNumber) {
    return new OutboundMessage.Open(
        agentId, streamNumber, id, clusterId, revisions.highest(), forOneCommand);
  }

  /** Adopts the session and cluster of a Welcome. */
  void welcome(InboundMessage.Welcome welcome) {
    clusterId = welcome.clusterId();
    devCluster = welcome.devCluster();
    id = welcome.session();
    defaultTtlMillis = welcome.defaultTtlMillis();
  }

  /** Returns whether the agent is bound to the given cluster, or not yet bound to any. */
  boolean acceptsCluster(String cluster) {
    return clusterId.isEmpty() || clusterId.equals(cluster);
  }

  /** Returns whether the hint comes from a different cluster than the session's. */
  public boolean isForeign(KnownLeader hint) {
    return !hint.clusterId().isEmpty() && !acceptsCluster(hint.clusterId());
  }

  /**
   * Returns whether the agent may move to another cluster, which is allowed only between
   * development clusters.
   *
   * @param devClusterId the other cluster's id, or an empty string if it is not a development
   *     cluster
   */
  boolean maySwitchTo(String devClusterId) {
    return devCluster && !devClusterId.isEmpty() && !devClusterId.equals(clusterId);
  }

  /** Binds the agent to another cluster, whose revisions are unrelated to those seen so far. */
  void switchTo(String devClusterId) {
    clusterId = devClusterId;
    revisions.reset();
  }

  public String agentId() {
    return agentId;
  }

  void clear() {
    id = 0;
  }

  /** Returns the cluster's id, or an empty string before the first Welcome. */
  public String clusterId() {
    return clusterId;
  }

  /** Returns the session id, or 0 if there is no session. */
  public long id() {
    return id;
  }

  long seenRevision() {
    return revisions.highest();
  }

  long defaultTtlMillis() {
    return defaultTtlMillis;
  }
}
