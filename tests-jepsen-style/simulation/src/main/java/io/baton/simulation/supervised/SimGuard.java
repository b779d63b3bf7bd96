package io.baton.simulation.supervised;

import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.simulation.node.SimAgent;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The guard, which is a process of its own. It kills the program at the last deadline that the
 * supervisor has passed on, even while the supervisor is paused.
 */
final class SimGuard {
  private static final long REFRESH_NANOS = 100 * SimScheduler.MILLI;
  private static final long NEVER = Long.MAX_VALUE;

  private final SimScheduler scheduler;
  private final SimAgent agent;
  private final Alarm expiry;
  private final Alarm refresh;
  private @Nullable LeaseLifecycle lease;
  private long deadline = NEVER;

  SimGuard(SimScheduler scheduler, SimAgent agent, Runnable kill) {
    SimProcess supervisor = agent.process();
    this.scheduler = scheduler;
    this.agent = agent;
    this.expiry = new Alarm(scheduler, kill);
    this.refresh = new Alarm(scheduler, () -> supervisor.run(this::refresh));
  }

  /** Begins to enforce the lease's deadline. Returns false if the lease is already lost. */
  boolean arm(LeaseLifecycle granted) {
    lease = granted.remainingToStopAt(agent.nanos()) > 0 ? granted : null;
    refresh();
    return lease != null;
  }

  /** A lease that is lost, or awaits its reconfirmation, keeps its last deadline. */
  private void refresh() {
    if (lease != null) {
      if (lease.remainingToStopAt(agent.nanos()) > 0) {
        setDeadline(agent.trueStopOf(lease));
      }
      refresh.set(scheduler.now() + REFRESH_NANOS);
    }
  }

  void expireNow() {
    if (lease != null) {
      lease = null;
      setDeadline(scheduler.now());
    }
  }

  void disarm() {
    lease = null;
    setDeadline(NEVER);
  }

  boolean hasExpired() {
    return scheduler.now() >= deadline;
  }

  private void setDeadline(long trueNanos) {
    deadline = trueNanos;
    expiry.set(trueNanos);
  }
}
