package io.baton.agent.internal.runtime;

import io.baton.agent.AsyncShardListener;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.dispatch.CallbackDispatcher;
import io.baton.agent.internal.dispatch.CallbackRun;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.stuck.WatchedWork;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to one group's listener, and knows which leases it has been told about. Calls are
 * scheduled under the agent's lock.
 */
final class ListenerCalls {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final AsyncShardListener listener;
  private final CallbackDispatcher calls;
  private final TaskGate gate;
  private final MemberHealth health;
  private final AgentClock clock;
  private final Map<HeldLease, Boolean> notifiedLeases = new ConcurrentHashMap<>();
  private volatile @Nullable StartingLeases lastStarted;
  private volatile @Nullable WatchedWork lastStart;

  ListenerCalls(
      AsyncShardListener listener,
      CallbackDispatcher calls,
      TaskGate gate,
      MemberHealth health,
      AgentClock clock) {
    this.listener = listener;
    this.calls = calls;
    this.gate = gate;
    this.health = health;
    this.clock = clock;
  }

  CallbackDispatcher dispatcher() {
    return calls;
  }

  /**
   * Schedules {@code onActive}. If this method throws, the listener is not called. Otherwise the
   * call is guaranteed to run.
   *
   * @param stopDue returns whether a lease has to be stopped, which must wait for this call
   */
  void start(
      List<HeldLease> starting, BooleanSupplier stopDue, Consumer<@Nullable String> onResult) {
    calls.submit(new CallbackRun(() -> onActive(starting), stopDue, onResult));
  }

  /**
   * Schedules {@code onPassive}. If this method throws, the listener is not called. Otherwise the
   * call is guaranteed to run. All memory for the call is allocated here, because running out of
   * memory inside the call would be mistaken for the listener's return.
   */
  void stop(List<HeldLease> ended, Cause cause, Consumer<@Nullable String> onResult) {
    List<Lease> toNotify = ended.stream().filter(this::awaitsStop).map(Lease.class::cast).toList();
    WatchedWork work = ended.get(0).newWork(WatchedWork.Kind.CALLBACK);
    calls.submit(
        new CallbackRun(() -> onPassive(ended, toNotify, cause, work), () -> true, onResult));
  }

  /**
   * Calls the listener. Leases that ended before a thread became available are not started, and get
   * no {@code onPassive}. A lease that has not ended is never skipped, because it would count as
   * started. If such a lease is not held, the whole call fails instead.
   */
  private CompletionStage<?> onActive(List<HeldLease> starting) throws Exception {
    try (WatchedWork work = starting.get(0).newWork(WatchedWork.Kind.CALLBACK).begin()) {
      lastStart = work;
      List<HeldLease> live = starting.stream().filter(lease -> !lease.hasEnded()).toList();
      live.forEach(HeldLease::assertHeld);
      if (live.isEmpty()) {
        starting.get(0).assertHeld();
      }
      StartingLeases observed = new StartingLeases(live, clock);
      lastStarted = observed;
      live.forEach(lease -> notifiedLeases.put(lease, true));
      CompletionStage<?> started = listener.onAssigned(observed);
      return started.thenRun(
          () -> health.onActivated(() -> live.stream().allMatch(HeldLease::hasEnded)));
    } finally {
      lastStart = null;
    }
  }

  /**
   * Calls the listener after the tasks have returned. A stuck task must not keep the listener's
   * work running beside the successor's, but the stop is complete only when that task has returned
   * too. For a slot that stops alone, the core waits for that, so that other calls can run.
   */
  private CompletionStage<?> onPassive(
      List<HeldLease> ended, List<Lease> toNotify, Cause cause, WatchedWork work) throws Exception {
    for (int i = 0; i < ended.size(); i++) { // an iterator would allocate
      gate.awaitExitUnlessStuck(ended.get(i));
      notifiedLeases.remove(ended.get(i));
    }
    try (work) {
      work.begin();
      return toNotify.isEmpty() ? DONE : listener.onRevoked(toNotify, cause);
    } finally {
      for (int i = 0; i < ended.size(); i++) {
        if (!ended.get(i).awaitsOwnTasks()) {
          gate.awaitExit(ended.get(i));
        }
      }
    }
  }

  /** Returns whether the listener has started the lease, and has not been told of its end. */
  boolean awaitsStop(HeldLease lease) {
    return notifiedLeases.containsKey(lease);
  }

  /** Records that the listener must be told of the lease's end again, because its call failed. */
  void expectAnotherStop(HeldLease lease) {
    notifiedLeases.put(lease, true);
  }

  boolean awaitsAnyStop() {
    return !notifiedLeases.isEmpty();
  }

  /** See {@link StartingLeases#progressAt}. */
  long lastStartProgress() {
    StartingLeases last = lastStarted;
    return last == null ? Long.MIN_VALUE : last.progressAt();
  }

  /** Returns where the running {@code onActive} was last seen, or an empty string. */
  String startFrames() {
    WatchedWork work = lastStart;
    return work == null ? "" : work.lastFrames();
  }

  /** Returns the exception of the latest call, or null if there is none. */
  @Nullable Throwable lastThrown() {
    CallbackRun last = calls.currentCall();
    return last == null ? null : last.thrown();
  }

  /** Returns the reason if the latest call threw a {@link ForcedStopException}, or else null. */
  @Nullable String forcedStopReason() {
    Throwable thrown = lastThrown();
    if (thrown instanceof CompletionException) {
      thrown = thrown.getCause();
    }
    return thrown instanceof ForcedStopException ? String.valueOf(thrown.getMessage()) : null;
  }
}
