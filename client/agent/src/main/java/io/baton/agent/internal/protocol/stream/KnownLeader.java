package io.baton.agent.internal.protocol.stream;

import java.util.List;

/**
 * A coordinator's view of which coordinator is the leader. Within a cluster, the hint with the
 * highest term wins.
 *
 * @param clusterId the leader's cluster, or an empty string if it is unknown
 * @param address the host:port of the leader's API, or an empty string if no leader is known
 * @param revision the revision of the state that {@code coordinators} was taken from
 * @param coordinators the API addresses of all coordinators; may be empty
 * @param sessions the number of sessions in the cluster, or 0 if it is unknown
 * @param reconnectWindowMillis the time over which a busy coordinator wants reconnections to be
 *     spread, or 0
 */
public record KnownLeader(
    String clusterId,
    long term,
    String address,
    long revision,
    List<String> coordinators,
    int sessions,
    int reconnectWindowMillis) {
  public KnownLeader {
    coordinators = List.copyOf(coordinators);
  }

  /** Creates a hint without a cluster id. */
  public KnownLeader(long term, String address, List<String> coordinators) {
    this("", term, address, 0, coordinators, 0, 0);
  }
}
