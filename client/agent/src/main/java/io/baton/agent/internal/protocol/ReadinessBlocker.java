package io.baton.agent.internal.protocol;

/**
 * What keeps a member from being active, in the words that the cluster has for it, too.
 *
 * @param text empty: nothing is known
 * @param sudden whether it is no part of a normal start
 */
public record ReadinessBlocker(String text, boolean sudden) {
  /** It is active, or would be if it were its turn. */
  public static final ReadinessBlocker NONE = new ReadinessBlocker("", false);
}
