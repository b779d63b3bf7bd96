package io.baton.run;

import io.baton.health.MemberWarning;
import io.baton.run.stuck.Verdict;
import java.time.Duration;
import java.util.Optional;

/** Reports the command's state to the cluster and to the log. Thread-safe. */
public interface MemberStatus {
  /** Reports that the member can take a lease. */
  void ready();

  /** Reports that the member can take a lease, although its warm command is not running. */
  void readyWithCommandStopped(String reason);

  /** Reports that the member can take a lease that no other member holds, but is no standby yet. */
  void readyForVacancy(String reason);

  /**
   * Makes {@code baton status} show a problem whenever the member is ready, until {@link
   * #clearWarning}. The explanation is logged if the warning is new.
   */
  void warn(MemberWarning warning, String explanation);

  void clearWarning(MemberWarning warning);

  /**
   * Reports a verdict on the work until {@link #clearVerdict}, in place of the same source's
   * earlier one. It outlasts leases. The source logs the full evidence itself.
   *
   * @param source names the watcher, such as {@code command}
   */
  void setVerdict(String source, Verdict verdict);

  void clearVerdict(String source);

  /** Returns the verdict that makes the member UNHEALTHY, if there is one. */
  Optional<Verdict> hang();

  /** Reports that the member cannot take a lease yet. */
  void syncing(String reason);

  /**
   * Reports that the command has failed. The member gives up any lease as a failover, and becomes
   * UNHEALTHY.
   */
  void failed(String reason, Duration retryAfter);

  /** Gives up the lease as lapsed, after the command was killed at the lease's deadline. */
  void leaseExpired(String reason);

  /**
   * Returns whether the member has yet to confirm its start in a planned move or a rollout's trial.
   * Failed work is not restarted then, so that the role returns promptly, and before an
   * orchestrator removes the old members.
   */
  boolean isOnTrial();

  /** Returns how long the command must run for its start to have worked. */
  Duration settleTime();

  /** Reports that the command has completed its work, which makes the supervisor exit. */
  void finished();

  /** Makes the supervisor exit with an error. */
  void abort(String why);

  void log(String line);
}
