package io.baton.agent.internal.protocol;

/**
 * The location and placement settings that a member reports when it joins.
 *
 * @param host the member's host, or an empty string if it is not reported. Members on one host are
 *     drained together
 * @param zone the member's zone, or an empty string if it is not reported
 * @param weight the member's share of a sharded group, relative to the other members' weights; at
 *     least 1
 * @param peerAddress the address of the member's peer port, or an empty string if it has none
 */
public record ReportedLocation(String host, String zone, int weight, String peerAddress) {
  /** No host, zone or peer address, and the default weight. */
  public static final ReportedLocation UNKNOWN = new ReportedLocation("", "", 1, "");
}
