package io.baton.coordinator.security;

/**
 * Resource limits for clients. A client is identified by its authenticated name, or by its address
 * if it has none.
 *
 * @param connections the maximum number of connections per address
 * @param streams the maximum number of open calls per client
 * @param rate the maximum number of calls that one client may start per second
 * @param sessions the maximum number of sessions in the cluster
 * @param groups the maximum number of groups in the cluster
 * @param members the maximum number of members per group
 */
public record ClientLimits(
    int connections, int streams, int rate, int sessions, int groups, int members) {
  /** The default limits, which are above the load that a cluster is designed for. */
  public static final ClientLimits DEFAULT =
      new ClientLimits(25_000, 50_000, 100_000, 100_000, 100_000, 50_000);
}
