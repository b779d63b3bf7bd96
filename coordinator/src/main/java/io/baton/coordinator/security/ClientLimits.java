package io.baton.coordinator.security;

/**
 * How much clients may ask for. A client is a proven name, or else an address.
 *
 * @param connections of one address
 * @param streams open calls of one client
 * @param rate calls that one client begins in a second
 * @param sessions of the cluster
 * @param groups of the cluster
 * @param members of one group
 */
public record ClientLimits(
    int connections, int streams, int rate, int sessions, int groups, int members) {
  /** Above what a cluster is made for. */
  public static final ClientLimits DEFAULT =
      new ClientLimits(25_000, 50_000, 100_000, 100_000, 100_000, 50_000);
}
