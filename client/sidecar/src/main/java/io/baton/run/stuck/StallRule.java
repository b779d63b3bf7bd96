package io.baton.run.stuck;

import io.baton.agent.internal.stuck.Silence;
import io.baton.run.os.ThreadState;
import io.baton.run.stuck.WatchedProgram.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides from successive samples whether one instance of a program hangs. It does no I/O.
 *
 * <p>Once any instance has sent a keepalive, only keepalives are signs of progress. Otherwise every
 * sample is one, unless the program fails its own check, or the main process is stopped, or still
 * in the same uninterruptible wait.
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
    CHECK_FAILS,
    NO_KEEPALIVE,
    /** An earlier instance has sent keepalives, but this one has yet to. */
    NO_FIRST_KEEPALIVE,
    TRIGGERED,
    UNKILLABLE;

    boolean isHang() {
      return this != NONE && this != UNUSUAL;
    }
  }

  /**
   * The state of an instance at one moment.
   *
   * @param main the main thread, or empty if it cannot be read
   * @param checkFails whether one of the program's own checks has begun to fail
   * @param maxSilence zero for no limit
   * @param startTime how long a start may take
   */
  record Sample(
      long nowNanos,
      Phase phase,
      Optional<ThreadState> main,
      Watchdog.Signs signs,
      boolean checkFails,
      Duration maxSilence,
      Duration startTime) {}

  private final Silence silence;
  private Optional<ThreadState> previous = Optional.empty();
  private long keepalives;
  private int killSamples;
  private Finding finding = Finding.NONE;

  StallRule(long nowNanos) {
    silence = new Silence(nowNanos);
  }

  /** Records a sample. */
  Finding sample(Sample seen) {
    Phase phase = seen.phase();
    Watchdog.Signs signs = seen.signs();
    boolean byWatchdog = signs.due() && !signs.stopping() && phase == Phase.RUNNING;
    boolean checkFails = seen.checkFails() && phase == Phase.RUNNING && !seen.maxSilence().isZero();
    boolean blocked = isBlocked(seen.main());
    boolean sign = byWatchdog ? signs.keepalives() != keepalives : !blocked && !checkFails;
    Silence.State state =
        silence.sample(
            seen.nowNanos(), sign, byWatchdog ? keepaliveLimit(seen) : seen.maxSilence());
    previous = seen.main();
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
            case EXCEEDED -> {
              if (byWatchdog) {
                yield keepalives == 0 ? Finding.NO_FIRST_KEEPALIVE : Finding.NO_KEEPALIVE;
              }
              yield blocked ? Finding.BLOCKED : Finding.CHECK_FAILS;
            }
          };
    }
    return finding;
  }

  /** The program keeps to the timeout that it was told, even if the group's has been lowered. */
  private static Duration keepaliveLimit(Sample seen) {
    Duration start = seen.signs().keepalives() == 0 ? seen.startTime() : Duration.ZERO;
    return seen.maxSilence().isZero()
        ? Duration.ZERO
        : Collections.max(List.of(seen.maxSilence(), seen.signs().timeout(), start));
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
