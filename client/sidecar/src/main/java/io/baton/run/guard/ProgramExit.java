package io.baton.run.guard;

import io.baton.run.os.ExitStatus;
import io.baton.run.os.Signal;
import java.util.List;

/**
 * Describes how the command or a hook terminated.
 *
 * @param lastLines the end of its output, which only the member's log may show
 */
public record ProgramExit(ExitStatus status, Reason reason, List<String> lastLines) {
  /** The reason for the exit. */
  public enum Reason {
    /** The program exited by itself or because the supervisor requested it. */
    NORMAL,
    /** The command exited by itself and left processes behind, which the guard has killed. */
    LEFT_PROCESSES,
    /** The guard killed it at the lease's deadline. */
    LEASE_EXPIRED,
    /** It was killed because the guard had died. */
    GUARD_DIED
  }

  public ProgramExit {
    lastLines = List.copyOf(lastLines);
  }

  /** Returns whether the program exited with status 0, and not because Baton was killing it. */
  public boolean isSuccess() {
    return status.isSuccess() && !wasKilledByBaton();
  }

  /** Returns whether it was killed because the lease expired or the guard died. */
  public boolean wasKilledByBaton() {
    return reason == Reason.LEASE_EXPIRED || reason == Reason.GUARD_DIED;
  }

  /** Returns a sentence for the log and the cluster's history, such as "the command exited ...". */
  public String describe(String subject) {
    String how =
        switch (reason) {
          case NORMAL -> status.toString();
          case LEFT_PROCESSES ->
              status.isCausedBy(Signal.KILL)
                  ? status + ", with the processes that it had left behind"
                  : status.toString();
          case LEASE_EXPIRED -> "was killed because the lease expired";
          case GUARD_DIED -> "was killed because the guard process died";
        };
    return subject + " " + how;
  }

  /** Returns the end of the output as one line, for a program whose output is not logged. */
  public String outputForLog() {
    return lastLines.isEmpty() ? "no output" : "last output: " + String.join(" | ", lastLines);
  }
}
