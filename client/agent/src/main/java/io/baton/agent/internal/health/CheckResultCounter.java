package io.baton.agent.internal.health;

import io.baton.agent.health.CheckSettings;
import io.baton.agent.health.Verdict;

/**
 * Counts the consecutive results of one health check, and changes its verdict when they reach the
 * check's rise or fall threshold. Has no side effects. Not thread-safe.
 */
public final class CheckResultCounter {
  private final String name;
  private final CheckSettings settings;
  private Verdict verdict;
  private int succeeded;
  private int failed;

  /**
   * Creates a counter whose verdict is {@link Verdict.State#UNKNOWN}.
   *
   * @param name the check's name, used in the verdict's reason
   * @param settings the check's thresholds
   */
  public CheckResultCounter(String name, CheckSettings settings) {
    this.name = name;
    this.settings = settings;
    this.verdict = new Verdict(Verdict.State.UNKNOWN, "check " + name + " has not passed yet");
  }

  /** Records a successful run. */
  public void succeeded() {
    failed = 0;
    succeeded = Math.min(succeeded + 1, settings.rise());
    if (succeeded == settings.rise()) {
      verdict = Verdict.HEALTHY;
    }
  }

  /**
   * Records a failed run. The verdict keeps the reason of the run that made it unhealthy, because
   * that reason is sent to the cluster, which does not need an update for every run.
   *
   * @param reason a human-readable reason for the failure
   */
  public void failed(String reason) {
    succeeded = 0;
    failed = Math.min(failed + 1, settings.fall());
    if (failed == settings.fall() && !verdict.isUnhealthy()) {
      verdict = new Verdict(Verdict.State.ILL, "check " + name + ": " + reason);
    }
  }

  /** Returns the current verdict. */
  public Verdict verdict() {
    return verdict;
  }
}
