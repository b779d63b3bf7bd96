package io.baton.agent.internal.protocol.takeover;

/**
 * The reason why a member cannot become active, in the same words that the cluster shows.
 *
 * @param text the reason, or an empty string if none is known
 * @param unexpected whether the condition is not part of a normal startup
 */
public record ReadinessBlocker(String text, boolean unexpected) {
  /** The member is active, or nothing prevents it from becoming active. */
  public static final ReadinessBlocker NONE = new ReadinessBlocker("", false);
}
