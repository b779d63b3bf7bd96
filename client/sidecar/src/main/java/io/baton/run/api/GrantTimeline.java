package io.baton.run.api;

import io.baton.files.Quantities;
import java.time.Duration;
import java.util.Optional;

/** Decides what the holder of an open grant is told, and when it is killed. Does no I/O. */
final class GrantTimeline {
  /**
   * The most that one step adds to a holder's silence. A longer step means that the supervisor was
   * paused, and has yet to read the heartbeats of that time.
   */
  private static final long MAX_STEP_NANOS = Duration.ofMillis(100).toNanos();

  /** How much slower silence counts while the server is behind. It still counts in the end. */
  private static final int BACKLOG_SLOWDOWN = 10;

  private static final long NOT_FINISHING = Long.MIN_VALUE;

  /**
   * The state of a grant at one moment.
   *
   * @param lost whether the holder must stop, because the grant has ended or is about to
   * @param expiring whether only the time for a kill is left before the guard's deadline
   * @param finishLimit how long the holder may take after a release was requested; empty if the
   *     coordinators enforce the limit
   * @param heartbeats how many heartbeats have arrived
   * @param heardUntilNanos the time up to which the server has read the heartbeats
   * @param defersKill whether missing heartbeats are tolerated until a verdict has been reported
   * @param resumed whether work that was judged to hang has continued. It is asked to finish,
   *     because only its end lifts the verdict.
   */
  record Observation(
      long nowNanos,
      boolean lost,
      boolean expiring,
      boolean releaseRequested,
      Optional<Duration> finishLimit,
      long heartbeats,
      long heardUntilNanos,
      boolean defersKill,
      boolean resumed) {}

  /** What to do next. */
  sealed interface Step {}

  record Continue() implements Step {}

  record Send(String event) implements Step {}

  /** Kills the holder. The reason continues the sentence "it ...". */
  record Kill(String reason) implements Step {}

  private final Optional<Duration> heartbeat;
  private long lastNanos;
  private long heartbeats;
  private long silenceNanos;
  private long finishingSinceNanos = NOT_FINISHING;
  private boolean finishSent;
  private boolean stopSent;

  GrantTimeline(long nowNanos, Optional<Duration> heartbeat) {
    this.lastNanos = nowNanos;
    this.heartbeat = heartbeat;
  }

  Step next(Observation seen) {
    long stepNanos = Math.min(seen.nowNanos() - lastNanos, MAX_STEP_NANOS);
    boolean heard = seen.heardUntilNanos() - lastNanos > 0;
    silenceNanos += heard ? stepNanos : stepNanos / BACKLOG_SLOWDOWN;
    silenceNanos = seen.heartbeats() == heartbeats ? silenceNanos : 0;
    heartbeats = seen.heartbeats();
    lastNanos = seen.nowNanos();
    if (isHeartbeatOverdue() && !seen.defersKill()) {
      return new Kill("sent no heartbeat for " + Quantities.text(heartbeat.orElseThrow()));
    }
    if (!seen.releaseRequested()) {
      finishingSinceNanos = NOT_FINISHING; // A handover can be aborted.
    } else if (finishingSinceNanos == NOT_FINISHING) {
      finishingSinceNanos = seen.nowNanos();
    }
    Optional<Duration> limit = seen.finishLimit().filter(each -> seen.releaseRequested());
    if (limit.isPresent()
        && Duration.ofNanos(seen.nowNanos() - finishingSinceNanos).compareTo(limit.get()) > 0) {
      return new Kill("did not release within " + Quantities.text(limit.get()));
    }
    if (seen.lost() && !stopSent) {
      stopSent = true;
      return new Send("stop");
    }
    if (seen.expiring()) {
      return new Kill("did not release before the grant's deadline");
    }
    if ((seen.releaseRequested() || seen.resumed()) && !finishSent && !stopSent) {
      finishSent = true;
      return new Send("finish");
    }
    return new Continue();
  }

  boolean isHeartbeatOverdue() {
    return heartbeat.isPresent() && Duration.ofNanos(silenceNanos).compareTo(heartbeat.get()) > 0;
  }
}
