package io.baton.run.stuck;

import io.baton.agent.internal.stuck.Silence;
import io.baton.run.os.ThreadState;
import io.baton.run.stuck.WatchedProgram.Phase;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides from successive samples whether one instance of a program hangs. It does no I/O.
 *
 * <p>Once the instance has sent a keepalive, only keepalives are signs of progress. Otherwise every
 * sample is one, unless the main process is stopped, or still in the same uninterruptible wait.
 */
final class StallRule {
  /** SIGKILL takes a moment for a large process, or for one that is writing. */
  private static final int KILL_SAMPLES = 5;

  /** What the samples show. */
  enum Finding {
    NONE,
    /** The main process has not moved for unusually long, in a group without a limit. */
    UNUSUAL,
    BLOCKED,
    NO_KEEPALIVE,
    TRIGGERED,
    UNKILLABLE;

    boolean isHang() {
      return this != NONE && this != UNUSUAL;
    }
  }

  private final Silence silence;
  private Optional<ThreadState> previous = Optional.empty();
  private long keepalives;
  private int killSamples;
  private Finding finding = Finding.NONE;

  StallRule(long nowNanos) {
    silence = new Silence(nowNanos);
  }

  /**
   * Records a sample.
   *
   * @param main the main thread, or empty if it cannot be read
   * @param maxSilence zero for no limit
   */
  Finding sample(
      long nowNanos,
      Phase phase,
      Optional<ThreadState> main,
      Watchdog.Signs signs,
      Duration maxSilence) {
    boolean byWatchdog = signs.keepalives() > 0 && !signs.stopping() && phase == Phase.RUNNING;
    boolean sign = byWatchdog ? signs.keepalives() != keepalives : !isBlocked(main);
    // The program keeps to the timeout that it was told, even if the group's has been lowered.
    boolean toldMore =
        byWatchdog && !maxSilence.isZero() && signs.timeout().compareTo(maxSilence) > 0;
    Silence.State state = silence.sample(nowNanos, sign, toldMore ? signs.timeout() : maxSilence);
    previous = main;
    keepalives = signs.keepalives();
    killSamples = phase == Phase.KILLING ? killSamples + 1 : 0;

    if (finding.isHang() && phase != Phase.RUNNING) {
      return finding;
    }
    if (resistsKill()) {
      finding = Finding.UNKILLABLE;
    } else if (signs.triggered()) {
      finding = Finding.TRIGGERED;
    } else {
      finding =
          switch (state) {
            case NORMAL -> Finding.NONE;
            case UNUSUAL -> Finding.UNUSUAL;
            case EXCEEDED -> byWatchdog ? Finding.NO_KEEPALIVE : Finding.BLOCKED;
          };
    }
    return finding;
  }

  /** Returns whether the instance has outlived SIGKILL for several samples. */
  boolean resistsKill() {
    return killSamples >= KILL_SAMPLES;
  }

  /** A thread that has woken up in between, as between two calls of fsync, has more switches. */
  private boolean isBlocked(Optional<ThreadState> main) {
    return main.filter(thread -> thread.isStopped() || thread.isUninterruptible()).isPresent()
        && main.equals(previous);
  }
}
