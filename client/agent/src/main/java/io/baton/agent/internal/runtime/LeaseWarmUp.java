package io.baton.agent.internal.runtime;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.definition.ListenerAdapter;
import io.baton.agent.internal.dispatch.CallbackRun;
import io.baton.agent.internal.dispatch.DeadlineWatchdog;
import io.baton.agent.internal.protocol.AgentInstant;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy;
import io.baton.agent.internal.protocol.extension.Ticket;
import io.baton.agent.internal.protocol.stream.KnownLeader;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.agent.internal.transport.CoordinatorChannels;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs one lease through its whole lifecycle in simulated time, before the first real lease. This
 * loads all classes that are needed to end a lease. Loading them later could fail at the worst
 * moment, if the service's files have been replaced or the process has run out of file descriptors.
 */
final class LeaseWarmUp implements AgentClock, RoleListener {
  private static final AtomicBoolean STARTED = new AtomicBoolean();
  private static final String GROUP = "drill";
  private static final long SESSION = 1;
  private static final long TTL_MILLIS = 5_000;
  private static final int MAX_TICKS = 1_000;

  private long nanos;
  private boolean ended;

  private LeaseWarmUp() {}

  /** Runs the warm-up, but only on the first call in this process. */
  static void runOnce(CoordinatorChannels channels) {
    if (STARTED.compareAndSet(false, true)) {
      new LeaseWarmUp().run(channels);
    }
  }

  /**
   * Runs the warm-up entirely on the calling thread. Its pools have no threads, and its log is
   * never written.
   */
  private void run(CoordinatorChannels network) {
    ScheduledThreadPoolExecutor noThreads = new ScheduledThreadPoolExecutor(0);
    noThreads.shutdown();
    AsyncLog silentLog = new AsyncLog(task -> null);
    SharedRuntime runtime =
        new SharedRuntime(
            this,
            silentLog,
            new DeadlineWatchdog(this, silentLog),
            new RuntimeThreads(noThreads, noThreads, noThreads, noThreads, noThreads),
            network,
            (end, millis) -> advance(millis));
    runtime.workWatcher().close();
    RunningAgent agent =
        (RunningAgent)
            RunningAgent.start(
                AgentSettings.of(
                    "nowhere:1",
                    GROUP,
                    ListenerAdapter.of(this),
                    false,
                    Duration.ofSeconds(1),
                    runtime));
    AgentEngine engine = agent.engine();
    deliver(
        engine,
        new InboundMessage.Welcome(
            GROUP, SESSION, 0, TTL_MILLIS, new KnownLeader(1, "", List.of()), false));
    deliver(engine, new InboundMessage.CompleteSet(SESSION, 1, List.of(grant(null)), List.of()));
    InboundMessage.Coverage covered = new InboundMessage.Coverage(GROUP, 1, TTL_MILLIS, false);
    deliver(
        engine,
        new InboundMessage.Ack(SESSION, 1, 1, List.of(covered), new Ticket(1, 1, 2 * TTL_MILLIS)));
    CallbackRun onActive = engine.groups().get(GROUP).runtime().calls().currentCall();
    if (onActive != null) {
      onActive.run();
    }
    advance(TTL_MILLIS / 3);
    engine.tick();
    engine.drive((core, now) -> core.onExtended(now, 1));
    deliver(engine, grant(Cause.SWITCHOVER));
    advance(TTL_MILLIS);
    for (int i = 0; i < MAX_TICKS && !ended; i++) {
      engine.tick();
      advance(1);
    }
    agent.close();
  }

  private static void deliver(AgentEngine engine, InboundMessage message) {
    engine.drive((core, now) -> core.onMessage(now, 1, message));
  }

  private static InboundMessage.Assignment grant(@Nullable Cause release) {
    return new InboundMessage.Assignment(
        SESSION,
        1,
        GROUP,
        1,
        new InboundMessage.Timing(TTL_MILLIS, 0, TTL_MILLIS, TTL_MILLIS, 0),
        CoordinatorLossPolicy.STOP,
        InboundMessage.Peers.NONE,
        List.of(new InboundMessage.AssignedLease(0, 1, null, release)),
        null,
        List.of(),
        null,
        null,
        List.of(),
        1,
        Standing.CLEAR);
  }

  // ------------------------------------------------------------------ listener

  @Override
  public void onActive(Lease lease) {
    lease.assertValid();
  }

  @Override
  public void onPassive(Lease lease, Cause cause) {
    try {
      lease.assertValid();
    } catch (NotActiveException e) {
      onPassive(cause);
    }
  }

  @Override
  public void onPassive(Cause cause) {
    ended = true;
    throw new ForcedStopException("warm-up");
  }

  // ------------------------------------------------------------------ clock

  private void advance(long millis) {
    nanos += millis * 1_000_000;
  }

  @Override
  public long nanos() {
    return nanos;
  }

  @Override
  public AgentInstant reading() {
    return new AgentInstant(nanos, 0);
  }
}
