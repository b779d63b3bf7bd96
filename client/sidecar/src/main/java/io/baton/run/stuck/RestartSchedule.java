package io.baton.run.stuck;

import io.baton.run.RestartPolicy;
import java.time.Duration;

/**
 * Decides when an unhealthy program is restarted in place. It does no I/O, and never gives up,
 * because a member that is still unhealthy after the first seconds has no successor.
 */
final class RestartSchedule {
  /** The coordinators revoke the lease within this time if another member can take over. */
  private static final long FAILOVER_NANOS = Duration.ofSeconds(2).toNanos();

  private static final int MAX_DOUBLINGS = 10;

  /** The state of the program at a sample. */
  enum Health {
    /** Nothing calls for a restart, or a restart is not allowed. */
    FINE,
    /** The instance has yet to pass a check, or to send a keepalive, as an earlier one did. */
    STARTING,
    UNHEALTHY
  }

  private final long windowNanos;
  private Health health = Health.FINE;
  private long sinceNanos;
  private int restarts;
  private int failedStarts;

  /** Creates a schedule that forgets the restarts once the program has been fine for the window. */
  RestartSchedule(Duration window) {
    windowNanos = window.toNanos();
  }

  /**
   * Records a sample, and returns whether a restart is due.
   *
   * @param startTime how long a start may take. It doubles with each start that is cut short, so
   *     that a long recovery completes in the end
   */
  boolean isDue(long nowNanos, Health next, Duration startTime) {
    if (next != health) {
      health = next;
      sinceNanos = nowNanos;
    }
    long elapsedNanos = nowNanos - sinceNanos;
    if (health == Health.FINE && elapsedNanos >= windowNanos) {
      restarts = 0;
      failedStarts = 0;
    }
    return switch (health) {
      case FINE -> false;
      case STARTING -> elapsedNanos >= startTime.toNanos() << Math.min(failedStarts, MAX_DOUBLINGS);
      case UNHEALTHY -> elapsedNanos >= FAILOVER_NANOS + RestartPolicy.delayNanos(restarts);
    };
  }

  /** Records a restart, and returns its number among the recent ones. */
  int onRestart(long nowNanos) {
    failedStarts += health == Health.STARTING ? 1 : 0;
    health = Health.FINE;
    sinceNanos = nowNanos;
    return ++restarts;
  }
}
