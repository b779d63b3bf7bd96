package io.baton.run.unit;

import java.time.Duration;
import java.util.Optional;

/**
 * Computes the timeout of systemd's watchdog from the time that a lease has left.
 *
 * <pre>
 * now       sent by                 watchdog expires        lease's deadline
 *  |-- step --|-------- timeout --------|------ lateness ------|
 * </pre>
 */
public final class UnitDeadline {
  /** The shortest TTL with which the units survive a change of the coordinators' leader. */
  public static final Duration MIN_TTL = Duration.ofSeconds(10);

  /** The time allowed for sending a timeout, which counts from its arrival. */
  static final Duration STEP = Duration.ofSeconds(1);

  /** The time for systemd to read the timeout, to notice its end, and to run the kill script. */
  private static final Duration LATENESS = Duration.ofSeconds(2);

  /** A timeout of zero would disable the watchdog. */
  private static final Duration AT_ONCE = Duration.ofMillis(1);

  private UnitDeadline() {}

  static Duration watchdogTimeout(Duration remaining) {
    Duration timeout = remaining.minus(STEP).minus(LATENESS);
    return timeout.compareTo(AT_ONCE) > 0 ? timeout : AT_ONCE;
  }

  /** Returns why the TTL is too short, or empty if it is long enough. */
  public static Optional<String> obstacle(String group, Duration ttl) {
    return ttl.compareTo(MIN_TTL) >= 0
        ? Optional.empty()
        : Optional.of(
            ("--unit needs a ttl of at least %1$ds, so that systemd can kill the units before the"
                    + " lease ends; run: baton group set %2$s --ttl %1$ds")
                .formatted(MIN_TTL.toSeconds(), group));
  }
}
