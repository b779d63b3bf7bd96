package io.baton.health;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.PendingRelease;

/**
 * Describes leases whose holders are finishing their work for a planned handover. This class does
 * no I/O.
 */
public final class ReleaseDescriptions {
  private ReleaseDescriptions() {}

  /**
   * Returns whether an operator can abort the release. That is not possible if the holder started
   * the release itself, or if it follows an aborted handover.
   */
  public static boolean canAbort(PendingRelease release) {
    return switch (release.getCause()) {
      case CAUSE_LEFT, CAUSE_RESIGNED, CAUSE_HANDOVER_ABORTED -> false;
      default -> true;
    };
  }

  /**
   * Describes the elapsed time and the deadline, for example {@code 12s so far; the stop is forced
   * in 4m 48s}.
   *
   * @param nowMillis the current wall-clock time
   */
  public static String progress(PendingRelease release, long nowMillis) {
    return seconds(nowMillis - release.getRequestedAtMillis()) + " so far; " + deadline(release);
  }

  /** Describes when the deadline expires, and what happens then. */
  public static String deadline(PendingRelease release) {
    if (release.getInterrupted()) {
      return "its work was interrupted, and the successor waits for its stop";
    }
    if (!release.hasRemainingMillis()) {
      return "the member enforces its own deadline";
    }
    boolean aborts =
        release.getOnDeadline() == OnDemoteDeadline.ON_DEMOTE_DEADLINE_ABORT
            && release.getCause() != Cause.CAUSE_HANDOVER_ABORTED;
    return (aborts ? "the handover is aborted in " : "the stop is forced in ")
        + seconds(release.getRemainingMillis());
  }

  /**
   * Describes the cause, target and actor of a release, for example {@code SWITCHOVER to b, by
   * alice@desk}.
   */
  public static String origin(PendingRelease release) {
    String actor = release.getActor().getName();
    return release.getCause().name().replace("CAUSE_", "")
        + (release.getTarget().isEmpty() ? "" : " to " + release.getTarget())
        + (actor.isEmpty() ? "" : ", by " + actor.replaceAll("\\p{Cc}", " "));
  }

  /**
   * Returns a hint with the commands that force or abort the handover.
   *
   * @param command the command line without {@code --force} or {@code --abort}
   */
  public static String options(String command) {
    return options(command, command);
  }

  /** Returns the same hint for a handover that is forced and aborted with different options. */
  public static String options(String forceCommand, String abortCommand) {
    return "to force: " + forceCommand + " --force; to abort: " + abortCommand + " --abort";
  }

  private static String seconds(long millis) {
    long rounded = Math.round(Math.max(0, millis) / 1_000.0);
    return rounded < 60 ? rounded + "s" : TimeText.span(rounded * 1_000);
  }
}
