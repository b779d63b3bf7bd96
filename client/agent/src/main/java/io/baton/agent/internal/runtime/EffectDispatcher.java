package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.EmergencyHook;
import io.baton.agent.internal.base.FailureText;
import io.baton.agent.internal.base.LatestValueMailbox;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.concurrent.SerialExecutor;
import io.baton.agent.internal.port.PeerChecks;
import io.baton.agent.internal.port.PeerProber;
import io.baton.agent.internal.port.PeerRequester;
import io.baton.agent.internal.protocol.CallbackType;
import io.baton.agent.internal.protocol.CoreEffects;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.OutboundMessage;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.protocol.agreement.PromiseResponse;
import io.baton.agent.internal.protocol.extension.ExtensionRequest;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.lock.SupervisedWork;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.stream.Connections;
import io.baton.agent.internal.transport.GrpcTransport;
import io.baton.agent.internal.transport.SessionStream;
import io.baton.agent.internal.transport.SessionTransport;
import io.baton.metrics.DurationRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the core's effects without blocking: it hands network operations to the outbox,
 * callbacks to their pool, and log lines to the logging thread. Each effect is performed before it
 * is logged. Called under the agent's lock.
 */
final class EffectDispatcher implements CoreEffects {
  /**
   * The exit code of a halted process. It is EX_TEMPFAIL, so that a supervisor restarts the
   * process.
   */
  private static final int HALT_EXIT_CODE = 75;

  /**
   * Receives the results of effects, and the core's notifications that the engine has to act on.
   */
  interface Inputs extends SessionStream.Receiver {
    void keepAliveAcknowledged(long latencyNanos);

    void extended(long number);

    void evaluating(GroupEngine group);

    void groupJoined(GroupEngine group);

    void groupLeft(GroupEngine group);

    void promiseReceived(String group, long number, PromiseResponse response);

    /** Runs an action once the agent's lock has been released. */
    void defer(Runnable action);

    /** Runs an action that interrupts work, on another thread. */
    void interrupt(Runnable action);
  }

  private final Inputs inputs;
  private final AgentGroups groups;
  private final AgentCounters counters = new AgentCounters();
  private final AgentClock clock;
  private final SessionTransport transport;
  private final SerialExecutor outbox;
  private final PeerRequester peers;
  private final PeerChecks peerChecks;
  private final Executor observerExecutor;
  private final Executor emergencyExecutor;
  private final EmergencyHook emergencyHook;
  private final AsyncLog log;
  private final List<LatestValueMailbox<List<ActiveMember>>> observers = new ArrayList<>();
  private final ProblemReporter problems;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean closeTimedOut;

  /** The newest stream's messages. The first of their tasks sends all that have gathered. */
  private Queue<OutboundMessage> unsent = new ConcurrentLinkedQueue<>();

  EffectDispatcher(
      Inputs inputs, AgentGroups groups, SharedRuntime runtime, AgentSettings settings) {
    this.inputs = inputs;
    this.groups = groups;
    this.clock = runtime.clock();
    this.outbox = new SerialExecutor(runtime.io(), runtime.log());
    this.peerChecks =
        new PeerChecks(
            new PeerProber(runtime.channels(), runtime.io(), PeerProber.RETRY_DELAY), outbox);
    this.transport =
        settings.isLocal()
            ? new LocalTransport(runtime, outbox, inputs)
            : new GrpcTransport(
                runtime.channels(),
                runtime.leaderWatches(),
                outbox,
                inputs,
                peerChecks::takeUnsent);
    this.peers = new PeerRequester(runtime.channels(), runtime.log());
    this.observerExecutor = runtime.observers();
    this.emergencyExecutor = runtime.urgent();
    this.emergencyHook = settings.emergencyHook();
    this.log = runtime.log();
    this.problems = new ProblemReporter(log);
  }

  /**
   * Retries the sends and notifications for which no thread was available. Returns false if there
   * still is none.
   */
  boolean retry() {
    boolean done = outbox.retry();
    for (LatestValueMailbox<List<ActiveMember>> observer : observers) {
      done &= observer.retry();
    }
    return done;
  }

  /** Returns the queue of network operations. The engine must run it after each input. */
  SerialExecutor outbox() {
    return outbox;
  }

  PeerChecks peerChecks() {
    return peerChecks;
  }

  /** Stops the transport, because the agent has shut down. */
  void stop() {
    outbox.execute(transport::stop);
  }

  // ------------------------------------------------------------------ streams

  @Override
  public void openStream(long number, String address, OutboundMessage.Open open) {
    unsent = new ConcurrentLinkedQueue<>();
    outbox.execute(() -> transport.open(number, address, open));
  }

  @Override
  public void send(long number, OutboundMessage message) {
    Queue<OutboundMessage> messages = unsent;
    messages.add(message);
    outbox.addQuick(() -> transport.send(number, messages));
  }

  @Override
  public void closeStream(long number) {
    outbox.execute(() -> transport.close(number));
  }

  Connections connections() {
    return transport.connections();
  }

  @Override
  public void requestExtension(String address, ExtensionRequest request) {
    outbox.execute(
        () -> transport.extend(address, request, () -> inputs.extended(request.number())));
  }

  @Override
  public void requestPromise(long number, PeerMember peer, PromiseRequest request) {
    outbox.execute(() ->
        peers.requestPromise(
            peer, request, response -> inputs.promiseReceived(request.group(), number, response)));
  }

  // ------------------------------------------------------------------ callbacks

  @Override
  public void runOnActive(List<LeaseLifecycle> lifecycles) {
    LeaseLifecycle first = lifecycles.get(0);
    groupRuntime(first).runOnActive(lifecycles, resultReceiver(first, CallbackType.ON_ACTIVE));
  }

  @Override
  public void runOnPassive(List<LeaseLifecycle> lifecycles, Cause cause) {
    LeaseLifecycle first = lifecycles.get(0);
    groupRuntime(first)
        .runOnPassive(lifecycles, cause, resultReceiver(first, CallbackType.ON_PASSIVE));
  }

  /**
   * Returns the receiver for the result of a call that is due now. It passes the result to the core
   * first, and then records the call's duration.
   */
  private Consumer<@Nullable String> resultReceiver(LeaseLifecycle first, CallbackType callback) {
    GroupEngine group = groups.get(first.group());
    DurationRecorder calls = group.counters().callbackDurations(callback);
    long due = clock.nanos();
    return error -> {
      long elapsedNanos = clock.nanos() - due;
      String forced =
          callback == CallbackType.ON_PASSIVE
              ? group.runtime().listener().forcedStopReason()
              : null;
      Throwable thrown = error == null ? null : group.runtime().listener().lastThrown();
      if (thrown != null && FailureText.omitsDetails(thrown)) {
        String name = callback == CallbackType.ON_ACTIVE ? "onActive" : "onPassive";
        log.failure("group " + first.group() + ": " + name + " has failed", thrown);
      }
      group.submitCallbackResult((core, now) -> {
        if (forced == null) {
          core.onCallbackReturned(now, first.group(), first.slot(), first.epoch(), callback, error);
        } else {
          core.onStoppedByForce(now, first.group(), first.slot(), first.epoch(), forced);
        }
      });
      calls.record(elapsedNanos);
    };
  }

  @Override
  public void interrupt(LeaseLifecycle lifecycle) {
    groupRuntime(lifecycle).interrupt();
    log.warn(lifecycle + ": a callback did not return in time and was interrupted");
  }

  @Override
  public void interruptTasks(LeaseLifecycle lifecycle) {
    String line = lifecycle + ": a task did not finish in time and was interrupted";
    groupRuntime(lifecycle).interruptTasks(lifecycle, () -> log.warn(line));
  }

  @Override
  public void stopIsOverdue(LeaseLifecycle lifecycle) {
    groups
        .get(lifecycle.group())
        .stackOf(lifecycle)
        .ifPresent(stack ->
            log.warn(lifecycle + ": the work has not stopped, so no successor starts", stack));
  }

  @Override
  public void stopWillBeRepeated(LeaseLifecycle lifecycle) {
    GroupRuntime runtime = groupRuntime(lifecycle);
    runtime.listener().expectAnotherStop(runtime.lease(lifecycle));
    log.warn(lifecycle + ": onPassive has not confirmed the stop, and will be called again");
  }

  @Override
  public void maxSilenceAssigned(String group, long millis) {
    groups.get(group).work().maxSilence(Duration.ofMillis(millis));
  }

  @Override
  public void admissionChanged(LeaseLifecycle lifecycle) {
    groupRuntime(lifecycle).admissionChanged(lifecycle);
    log.info(
        lifecycle
            + (lifecycle.isReleaseRequested()
                ? ": releasing the lease; no new work is admitted"
                : ": the release request was withdrawn; resuming work"));
  }

  @Override
  public void runEmergencyHook(LeaseLifecycle lifecycle) {
    HeldLease lease = groupRuntime(lifecycle).lease(lifecycle);
    groupRuntime(lifecycle).stuck(lease);
    emergencyExecutor.execute(() -> stop(lease));
    log.error(
        lifecycle
            + ": a callback is still running after its interrupt; running the emergency hook");
  }

  private void stop(HeldLease lease) {
    try {
      emergencyHook.stop(lease);
    } catch (Throwable e) {
      log.error(lease + ": the emergency hook failed", e);
    }
  }

  /** Halts the process without logging, because logging might hang. */
  @Override
  public void halt(LeaseLifecycle lifecycle) {
    Runtime.getRuntime().halt(HALT_EXIT_CODE);
  }

  @Override
  public void interruptWork(SupervisedWork work) {
    inputs.interrupt(work.interrupt());
    log.warn(work + ": no longer valid; interrupting its work");
  }

  @Override
  public void workIsStuck(SupervisedWork work) {
    log.error(
        work
            + ": the work is still running after its interrupt, and may overlap with the next holder's");
  }

  @Override
  public void haltFor(SupervisedWork work) {
    Runtime.getRuntime().halt(HALT_EXIT_CODE);
  }

  @Override
  public void jobsRequested(String group, List<String> names) {
    RunningGroup handle = groups.get(group).handle();
    inputs.defer(() -> handle.onJobsRequested(names));
  }

  /** A lease can still be granted, and end at once, in a group that the agent has left. */
  @Override
  public void phaseChanged(LeaseLifecycle lifecycle) {
    GroupEngine group = groups.find(lifecycle.group());
    if (group != null) {
      group.onPhaseChanged(lifecycle);
    }
    if (lifecycle.phase() == LeaseLifecycle.Phase.STOPPED && lifecycle.forcedReason() != null) {
      log.warn(lifecycle + ": forced stop: " + lifecycle.forcedReason());
    } else if (lifecycle.phase() == LeaseLifecycle.Phase.STOPPING
        && lifecycle.cause() == Cause.DEADLINE) {
      log.warn(
          lifecycle
              + ": the lease was not renewed in time; check the coordinators, the network and"
              + " this machine's load, or raise the group's TTL");
    } else {
      log.info(lifecycle.toString());
    }
  }

  private GroupRuntime groupRuntime(LeaseLifecycle lifecycle) {
    return groups.get(lifecycle.group()).runtime();
  }

  // ------------------------------------------------------------------ notifications

  @Override
  public void keepAliveAcknowledged(long latencyNanos) {
    inputs.keepAliveAcknowledged(latencyNanos);
  }

  AgentCounters counters() {
    return counters;
  }

  @Override
  public void evaluating(String group) {
    inputs.evaluating(groups.get(group));
  }

  @Override
  public void groupJoined(String group) {
    GroupEngine joined = groups.find(group);
    if (joined != null) {
      log.info("joined group " + group);
      inputs.groupJoined(joined);
    }
  }

  @Override
  public void groupLeft(String group) {
    inputs.groupLeft(groups.get(group));
    problems.forget(group);
    peerChecks.forget(group);
    log.info("left group " + group);
  }

  @Override
  public void membershipEnded(String group) {
    groups.get(group).onMembershipEnded();
  }

  @Override
  public void checksChanged(String group, List<CheckDefinition> checks) {
    groups.get(group).health().setSpecChecks(checks);
  }

  @Override
  public void replicationAssigned(String group, @Nullable ReplicationView view) {
    groups.get(group).onReplicationAssigned(view);
  }

  @Override
  public void viewChanged(String group, int slots, List<ActiveMember> active) {
    GroupRuntime runtime = groups.get(group).runtime();
    boolean resized = slots != runtime.membersView().slots();
    runtime.updateView(slots, active);
    AgentProblem mismatch = resized ? runtime.slotMismatch() : null;
    if (mismatch != null) {
      log.warn(mismatch.toString());
    }
    for (LatestValueMailbox<List<ActiveMember>> observer : observers) {
      observer.changed(group, active);
    }
  }

  void observe(ActiveObserver observer) {
    LatestValueMailbox<List<ActiveMember>> mailbox =
        new LatestValueMailbox<>("an observer", observer::changed, observerExecutor, log);
    observers.add(mailbox);
    for (GroupEngine group : groups.all()) {
      mailbox.changed(group.name(), group.runtime().membersView().active());
    }
  }

  @Override
  public void reportProblem(@Nullable String group, @Nullable AgentProblem problem) {
    if (group == null || groups.find(group) != null) {
      problems.report(group, problem);
    }
  }

  @Override
  public void retryFailed(LeaseLifecycle lifecycle, String reason) {
    log.warn(lifecycle + ": the slot has failed again: " + reason);
  }

  ProblemReporter problems() {
    return problems;
  }

  @Override
  public void log(String line) {
    log.info(line);
  }

  @Override
  public void closeTimedOut(String unfinished) {
    log.warn(
        "close() timed out while these were still in use: "
            + unfinished
            + ". The agent keeps renewing them until their work has ended. If the process exits"
            + " first, they last until its crash witness reports that, or else until the TTL expires."
            + " Raise the close timeout if the work needs more time");
    closeTimedOut = true;
  }

  /** Returns whether the close timeout passed while leases or locks were still in use. */
  boolean hasCloseTimedOut() {
    return closeTimedOut;
  }

  @Override
  public void closed() {
    closed.countDown();
  }

  boolean isClosed() {
    return closed.getCount() == 0;
  }

  CountDownLatch closedLatch() {
    return closed;
  }
}
