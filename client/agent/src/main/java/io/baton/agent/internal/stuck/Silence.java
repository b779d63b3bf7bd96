package io.baton.agent.internal.stuck;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Measures how long one piece of work has given no sign of progress, and decides what that means.
 * The agent and the supervisor share this rule. Reads no clock, and is not thread-safe.
 *
 * <p>The watcher takes a sample per {@link #SAMPLE_INTERVAL}. A late sample counts for at most two
 * intervals, because whatever paused the watcher has probably paused the work too.
 */
public final class Silence {
  public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  private static final long MAX_STEP_NANOS = 2 * SAMPLE_INTERVAL.toNanos();

  /** Work has a rhythm once this many samples have seen a sign. */
  private static final int REGULAR_SIGNS = 5;

  /** A silence is unusual if it is this many times as long as any earlier one. */
  private static final int UNUSUAL_FACTOR = 10;

  private static final long MIN_UNUSUAL_NANOS = Duration.ofSeconds(30).toNanos();

  /** What the current silence means. */
  public enum State {
    NORMAL,
    /** The work gave regular signs, and has stopped doing so. It may be idle, so this is a note. */
    UNUSUAL,
    /** The work has been silent for the group's {@code max-silence}. */
    EXCEEDED
  }

  private long sampledAtNanos;
  private long silentNanos;
  private long longestNanos;
  private int signs;
  private OptionalLong signAfterNanos = OptionalLong.empty();

  /** Begins a silence at the given time. */
  public Silence(long nowNanos) {
    sampledAtNanos = nowNanos;
  }

  /**
   * Records a sample.
   *
   * @param sign whether the work has given a sign since the previous sample
   * @param maxSilence zero for no limit
   */
  public State sample(long nowNanos, boolean sign, Duration maxSilence) {
    silentNanos += Math.min(nowNanos - sampledAtNanos, MAX_STEP_NANOS);
    if (sign && nowNanos != sampledAtNanos) {
      signAfterNanos = OptionalLong.of(sampledAtNanos);
    }
    sampledAtNanos = nowNanos;
    if (sign) {
      signs = Math.min(signs + 1, REGULAR_SIGNS);
      longestNanos = Math.max(longestNanos, silentNanos);
      silentNanos = 0;
    }
    if (!maxSilence.isZero()) {
      return silentNanos >= maxSilence.toNanos() ? State.EXCEEDED : State.NORMAL;
    }
    boolean unusual =
        signs == REGULAR_SIGNS
            && silentNanos >= Math.max(MIN_UNUSUAL_NANOS, UNUSUAL_FACTOR * longestNanos);
    return unusual ? State.UNUSUAL : State.NORMAL;
  }

  /** Returns the time of the last sample before the latest sign, or empty if there is none. */
  public OptionalLong signAfterNanos() {
    return signAfterNanos;
  }

  /** Returns whether the current silence is more than twice as long as any earlier one. */
  boolean isLongerThanUsual() {
    return silentNanos > 2 * longestNanos;
  }

  /** Returns the length of the current silence, in whole seconds. */
  public long seconds() {
    return Duration.ofNanos(silentNanos).toSeconds();
  }
}
