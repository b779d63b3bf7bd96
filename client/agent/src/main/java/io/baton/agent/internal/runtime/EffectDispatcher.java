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
 * Does what a core wants done, by handing it to somebody else at once: network to the outbox,
 * callbacks to their threads, lines to the log's. It acts first and logs then. Called under the
 * agent's lock.
 */
final class EffectDispatcher implements CoreEffects {
  /** What a halted process ends with: EX_TEMPFAIL, so that a supervisor starts it again. */
  private static final int HALT_STATUS = 75;

  /** Where the returns of callbacks go, and joins that succeeded. */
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

  /** Sends and tells what no thread could be found for; false if there still is none. */
  boolean retry() {
    boolean done = outbox.retry();
    for (ObserverMailbox observer : observers) {
      done &= observer.retry();
    }
    return done;
  }

  /** The agent has shut down. */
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

  /** Where the return of a call goes that is due now: to the core first. */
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
    log.warn(tenure + ": a callback takes too long and was interrupted");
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
    log.error(tenure + ": a callback outlived its interrupt; the emergency hook is run");
  }

  private void stop(HeldLease lease) {
    try {
      emergencyHook.stop(lease);
    } catch (Throwable e) {
      log.error(lease + ": the emergency hook failed", e);
    }
  }

  /** Without a word: whatever it took to say one might hang. */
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

  // ------------------------------------------------------------------ news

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
        "close() timed out while these were still in use: "
            + unfinished
            + ". They are not released and no longer renewed, so another member can take them"
            + " once the TTL has run out, even if the work is still running. Raise the close"
            + " timeout if the work needs more time");
  }

  /** Whether the close timeout passed while leases or locks were still in use. */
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
