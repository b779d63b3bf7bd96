package io.baton.jepsen.net;

/**
 * What a {@link ProxyLink} suffers.
 *
 * @param cutThere whether it swallows what goes towards its target
 * @param cutBack whether it swallows what comes from there
 * @param delayMillis for which it holds back every piece, each way
 * @param lossPercent the share of the pieces that is lost and sent again, each way
 */
public record LinkFaults(boolean cutThere, boolean cutBack, long delayMillis, int lossPercent) {
  /** A link that is well. */
  public static final LinkFaults NONE = new LinkFaults(false, false, 0, 0);

  /** Both at once. */
  LinkFaults and(LinkFaults other) {
    return new LinkFaults(
        cutThere || other.cutThere,
        cutBack || other.cutBack,
        delayMillis + other.delayMillis,
        Math.max(lossPercent, other.lossPercent));
  }
}
