package io.baton.agent.health;

/**
 * Counts the consecutive results of one health check. Not thread-safe.
 *
 * @deprecated use {@link CheckResultCounter}
 */
@Deprecated
public final class Tally {
  private final CheckResultCounter counter;

  /** See {@link CheckResultCounter#CheckResultCounter}. */
  public Tally(String name, CheckSettings settings) {
    counter = new CheckResultCounter(name, settings);
  }

  /** See {@link CheckResultCounter#succeeded}. */
  public void succeeded() {
    counter.succeeded();
  }

  /** See {@link CheckResultCounter#failed}. */
  public void failed(String reason) {
    counter.failed(reason);
  }

  /** See {@link CheckResultCounter#verdict}. */
  public Verdict verdict() {
    return counter.verdict();
  }
}
