package io.baton.jepsen.net;

/**
 * The faults of a {@link ProxyLink}.
 *
 * @param cutThere whether traffic to the target is blocked
 * @param cutBack whether traffic from the target is blocked
 * @param delayMillis the delay of each chunk, in both directions
 * @param lossPercent the percentage of chunks that are delayed as if lost and retransmitted, in
 *     both directions
 */
public record LinkFaults(boolean cutThere, boolean cutBack, long delayMillis, int lossPercent) {
  /** A link without faults. */
  public static final LinkFaults NONE = new LinkFaults(false, false, 0, 0);

  /** Returns the combination of these faults and the given ones. */
  LinkFaults and(LinkFaults other) {
    return new LinkFaults(
        cutThere || other.cutThere,
        cutBack || other.cutBack,
        delayMillis + other.delayMillis,
        Math.max(lossPercent, other.lossPercent));
  }
}
