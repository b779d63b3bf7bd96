package io.baton.jepsen.net;

/**
 * The faults of a {@link ProxyLink}.
 *
 * @param cutForward whether traffic to the target is blocked
 * @param cutBackward whether traffic from the target is blocked
 * @param delayMillis the delay of each chunk, in both directions
 * @param lossPercent the percentage of chunks that are delayed as if lost and retransmitted, in
 *     both directions
 */
public record LinkFaults(
    boolean cutForward, boolean cutBackward, long delayMillis, int lossPercent) {
  /** A link without faults. */
  public static final LinkFaults NONE = new LinkFaults(false, false, 0, 0);

  /** Returns the combination of these faults and the given ones. */
  LinkFaults and(LinkFaults other) {
    return new LinkFaults(
        cutForward || other.cutForward,
        cutBackward || other.cutBackward,
        delayMillis + other.delayMillis,
        Math.max(lossPercent, other.lossPercent));
  }
}
