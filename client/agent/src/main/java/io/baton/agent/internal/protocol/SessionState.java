package io.baton.agent.internal.protocol;

/** What the agent knows of its session and its cluster. */
final class SessionState {
  private final String agentId;
  private final RevisionGate revisions;
  private String clusterId = "";
  private boolean devCluster;
  private long id;
  private long defaultTtlMillis = 5_000;

  SessionState(String agentId, RevisionGate revisions) {
    this.revisions = revisions;
    this.agentId = agentId;
  }

  OutboundMessage.Open open(long streamNumber) {
    return new OutboundMessage.Open(agentId, streamNumber, id, clusterId, revisions.highest());
  }

  /** Takes the session a Welcome names. */
  void welcome(InboundMessage.Welcome welcome) {
    clusterId = welcome.clusterId();
    devCluster = welcome.devCluster();
    id = welcome.session();
    defaultTtlMillis = welcome.defaultTtlMillis();
  }

  /** Whether it may be the session of that cluster. */
  boolean fits(String cluster) {
    return clusterId.isEmpty() || clusterId.equals(cluster);
  }

  /** Whether it tells of a cluster that can't be the session's. */
  boolean isForeign(LeaderHint hint) {
    return !hint.clusterId().isEmpty() && !fits(hint.clusterId());
  }

  /**
   * Whether the agent may move to another cluster: only from one development cluster to another.
   *
   * @param devClusterId empty if the other cluster is not a development cluster
   */
  boolean mayFollow(String devClusterId) {
    return devCluster && !devClusterId.isEmpty() && !devClusterId.equals(clusterId);
  }

  /** Binds the agent to that cluster, whose revisions are unrelated to those seen so far. */
  void follow(String devClusterId) {
    clusterId = devClusterId;
    revisions.reset();
  }

  void gone() {
    id = 0;
  }

  /** Empty until a Welcome told it. */
  String clusterId() {
    return clusterId;
  }

  /** 0: there is none. */
  long id() {
    return id;
  }

  long defaultTtlMillis() {
    return defaultTtlMillis;
  }
}
