package io.baton.agent.internal.stuck;

import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the watcher has found out about one piece of work.
 *
 * @param lease the work's lease, or null for the work of a lock or a job
 * @param evidence one bounded line with the first frames, and no values
 * @param stacks for the log: the work's stack, and those of the threads that it waits for
 * @param workedAtNanos when the work was last known to run, or empty if it gives no signs
 */
public record Finding(
    Reason reason,
    WatchedWork.Kind kind,
    @Nullable WatchedLease lease,
    String evidence,
    List<ThreadStack> stacks,
    OptionalLong workedAtNanos) {
  /** What is wrong with the work, from the strongest evidence to the weakest. */
  public enum Reason {
    DEADLOCK("stuck", Source.WORK),
    SILENCE_EXCEEDED("stalled", Source.WORK),
    NOT_STOPPED("stuck", Source.WORK),
    /** A deadlock of a lock or a job, or of threads without which the work goes on. */
    OTHER_DEADLOCK("stuck", Source.OTHER_WORK),
    /** A cycle of waits that an interrupt could still break. */
    WAIT_CYCLE("stalled", Source.SILENCE),
    UNUSUAL_SILENCE("stalled", Source.SILENCE);

    private final String word;
    private final Source source;

    Reason(String word, Source source) {
      this.word = word;
      this.source = source;
    }
  }

  /** Returns whether the work has failed, as opposed to deserving a warning. */
  public boolean isFailure() {
    return reason.source == Source.WORK;
  }

  /** Returns the text that reports the finding. */
  public String detail() {
    return reason.word + ": " + evidence;
  }

  public Condition condition() {
    return new Condition(reason.source, Condition.Kind.HUNG, detail());
  }
}
