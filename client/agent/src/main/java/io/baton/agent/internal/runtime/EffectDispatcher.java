package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.Cause;
import io.baton.agent.EmergencyHook;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.concurrent.ThreadPerTaskExecutor;
import io.baton.agent.internal.port.PeerRequester;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.GroupCheck;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.Peer;
import io.baton.agent.internal.protocol.PromiseRequest;
import io.baton.agent.internal.transport.GrpcTransport;
import io.baton.agent.internal.transport.LocalTransport;
import io.baton.agent.internal.transport.SessionStream;
import io.baton.agent.internal.transport.SessionTransport;
import io.baton.metrics.DurationRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the core's effects by handing each to another thread immediately: network operations to the outbox, callbacks to their pool, and log lines to the logging thread. Each effect is performed before it is logged. Called under the agent's lock.
 */
final class EffectDispatcher implements CoreEffects {
  /**
   * The exit code of a halted process. It is EX_TEMPFAIL, so that a supervisor restarts the process.
   */
  private static final int HALT_STATUS = 75;

  /**
   * Receives the results of effects, and the core's notifications that the engine has to act on.
   */
  interface Inputs extends SessionStream.Receiver {
    void returned(LeaseLifecycle tenure, CallbackType which, @Nullable String error);

    void stoppedByForce(LeaseLifecycle tenure, String reason);

    void renewed(long tookNanos);

    void joined(String group);

    void left(String group);

    void answered(String group, long number, long promisedMillis);

    void checksChanged(String group, List<GroupCheck> checks);
  }

  private final Inputs inputs;
  private final GroupRuntimes seats;
  private final AgentCounters tally;
  private final AgentClock clock;
  private final SessionTransport transport;
  private final SerialExecutor outbox;
  private final PeerRequester peers;
  private final Executor observing;
  private final Executor emergencies;
  private final EmergencyHook emergencyHook;
  private final AsyncLog log;
  private final List<ObserverMailbox> observers = new ArrayList<>();
  private final ProblemReporter troubles;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean gaveUp;

  EffectDispatcher(
      Inputs inputs, GroupRuntimes seats, SharedRuntime runtime, AgentSettings settings) {
    this.inputs = inputs;
    this.seats = seats;
    this.tally = new AgentCounters(seats.names());
    this.clock = runtime.clock();
    this.outbox = new SerialExecutor(runtime.io(), runtime.log());
    this.transport =
        settings.isLocal()
            ? new LocalTransport(runtime, outbox, inputs)
            : new GrpcTransport(runtime.channels(), inputs);
    this.peers = new PeerRequester(runtime.channels(), runtime.log());
    this.observing = runtime.observers();
    this.emergencies =
        new ThreadPerTaskExecutor(RuntimeThreads.named("baton-emergency"), runtime.spare());
    this.emergencyHook = settings.emergencyHook();
    this.log = runtime.log();
    this.troubles = new ProblemReporter(log);
  }

  /**
   * Retries the sends and notifications for which no thread was available. Returns false if there still is none.
   */
  boolean retry() {
    boolean done = outbox.retry();
    for (ObserverMailbox observer : observers) {
      done &= observer.retry();
    }
    return done;
  }

  /**
   * Stops the transport, because the agent has shut down.
   */
  void stop() {
    outbox.execute(transport::stop);
  }

  // ------------------------------------------------------------------ streams

  @Override
  public void openStream(long number, String address, OutboundMessage.Open open) {
    outbox.execute(() -> transport.open(number, address, open));
  }

  @Override
  public void send(long number, OutboundMessage message) {
    outbox.execute(() -> transport.send(number, message));
  }

  @Override
  public void closeStream(long number) {
    outbox.execute(() -> transport.close(number));
  }

  @Override
  public void giveUpStream(long number) {
    outbox.execute(() -> transport.abandon(number));
  }

  @Override
  public void ask(long number, Peer peer, PromiseRequest ask) {
    outbox.execute(
        () -> peers.ask(peer, ask, millis -> inputs.answered(ask.group(), number, millis)));
  }

  // ------------------------------------------------------------------ callbacks

  @Override
  public void runOnActive(List<LeaseLifecycle> tenures) {
    LeaseLifecycle first = tenures.get(0);
    seat(first).runOnActive(tenures, timed(first, CallbackType.ON_ACTIVE));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> tenures, Cause cause) {
    LeaseLifecycle first = tenures.get(0);
    seat(first).runOnPassive(tenures, cause, timed(first, CallbackType.ON_PASSIVE));
  }

  /**
   * Returns the receiver for the result of a call that is due now. It passes the result to the core first, and then records the call's duration.
   */
  private Consumer<@Nullable String> timed(LeaseLifecycle first, CallbackType which) {
    DurationRecorder calls = tally.of(first.group()).calls(which);
    long due = clock.nanos();
    return error -> {
      long took = clock.nanos() - due;
      String forced = which == CallbackType.ON_PASSIVE ? seat(first).forcedStop() : null;
      if (forced == null) {
        inputs.returned(first, which, error);
      } else {
        inputs.stoppedByForce(first, forced);
      }
      calls.record(took);
    };
  }

  @Override
  public void interrupt(LeaseLifecycle tenure) {
    seat(tenure).interrupt();
    log.warn(tenure + ": a callback did not return in time and was interrupted");
  }

  @Override
  public void interruptTasks(LeaseLifecycle tenure) {
    String line = tenure + ": a task did not finish in time and was interrupted";
    seat(tenure).interruptTasks(tenure, () -> log.warn(line));
  }

  @Override
  public boolean hasTasksInFlight(LeaseLifecycle tenure) {
    return seat(tenure).lease(tenure).hasTasksInFlight();
  }

  @Override
  public void admissionChanged(LeaseLifecycle tenure) {
    seat(tenure).admissionChanged(tenure);
    log.info(
        tenure
            + (tenure.isReleaseRequested()
                ? ": releasing the lease; no new work is admitted"
                : ": the release request was withdrawn; resuming work"));
  }

  @Override
  public void emergency(LeaseLifecycle tenure) {
    HeldLease lease = seat(tenure).lease(tenure);
    seat(tenure).stuck();
    emergencies.execute(() -> stop(lease));
    log.error(tenure + ": a callback is still running after its interrupt; running the emergency hook");
  }

  private void stop(HeldLease lease) {
    try {
      emergencyHook.stop(lease);
    } catch (Throwable e) {
      log.error(lease + ": the emergency hook failed", e);
    }
  }

  /**
   * Halts the process without logging, because logging might hang.
   */
  @Override
  public void halt(LeaseLifecycle tenure) {
    Runtime.getRuntime().halt(HALT_STATUS);
  }

  @Override
  public void moved(LeaseLifecycle tenure) {
    seat(tenure).moved(tenure);
    tally.of(tenure.group()).moved(tenure);
    if (tenure.phase() == LeaseLifecycle.Phase.STOPPED && tenure.forcedBy() != null) {
      log.warn(tenure + ": forced stop: " + tenure.forcedBy());
    } else {
      log.info(tenure.toString());
    }
  }

  private GroupRuntime seat(LeaseLifecycle tenure) {
    return seats.get(tenure.group());
  }

  // ------------------------------------------------------------------ notifications

  @Override
  public void renewed(long tookNanos) {
    inputs.renewed(tookNanos);
  }

  AgentCounters tally() {
    return tally;
  }

  @Override
  public void joined(String group) {
    inputs.joined(group);
  }

  @Override
  public void left(String group) {
    inputs.left(group);
  }

  @Override
  public void checksChanged(String group, List<GroupCheck> checks) {
    inputs.checksChanged(group, checks);
  }

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {
    seats.get(group).view(slots, active);
    for (ObserverMailbox observer : observers) {
      observer.changed(group, active);
    }
  }

  void observe(ActiveObserver observer) {
    ObserverMailbox slot = new ObserverMailbox(observer, observing, log);
    observers.add(slot);
    for (String group : seats.names()) {
      slot.changed(group, seats.get(group).picture().active());
    }
  }

  @Override
  public void problem(@Nullable String group, @Nullable String text) {
    troubles.said(group, text);
  }

  @Override
  public String failed(LeaseLifecycle tenure, String what) {
    seat(tenure).failed(what);
    return what;
  }

  ProblemReporter troubles() {
    return troubles;
  }

  @Override
  public void log(String line) {
    log.info(line);
  }

  @Override
  public void gaveUp(String unfinished) {
    gaveUp = true;
    log.error(
        "close() timed out while these were still in use: " + unfinished + ". They are not released and no longer renewed, so another member can take them once the TTL has expired, even if the work is still running. Raise the close timeout if the work needs more time");
  }

  /**
   * Returns whether the close timeout passed while leases or locks were still in use.
   */
  boolean hasGivenUp() {
    return gaveUp;
  }

  @Override
  public void closed() {
    closed.countDown();
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  CountDownLatch whenClosed() {
    return closed;
  }
}
