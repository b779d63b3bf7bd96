package io.baton.agent.internal.stuck;

import io.baton.files.internal.WorkVerdict;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the watcher has found out about one piece of work.
 *
 * @param lease the work's lease, or null for the work of a lock or a job
 * @param evidence one bounded line with the first frames, and no values
 * @param stacks for the log: the work's stack, and those of the threads that it waits for
 */
public record Finding(
    Reason reason,
    WatchedWork.Kind kind,
    @Nullable WatchedLease lease,
    String evidence,
    List<ThreadStack> stacks) {
  /** What is wrong with the work, from the strongest evidence to the weakest. */
  public enum Reason {
    DEADLOCK(WorkVerdict.STUCK, true),
    SILENCE_EXCEEDED(WorkVerdict.STALLED, true),
    NOT_STOPPED(WorkVerdict.STUCK, true),
    /** A cycle of waits that an interrupt could still break. */
    WAIT_CYCLE(WorkVerdict.STALLED, false),
    UNUSUAL_SILENCE(WorkVerdict.STALLED, false);

    private final WorkVerdict verdict;
    private final boolean failure;

    Reason(WorkVerdict verdict, boolean failure) {
      this.verdict = verdict;
      this.failure = failure;
    }
  }

  /** Returns whether the work has failed, as opposed to deserving a note. */
  public boolean isFailure() {
    return reason.failure;
  }

  /** Returns the readiness detail that reports the finding. */
  public String detail() {
    return reason.verdict.detail(evidence);
  }
}
