package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.AgentProblem;
import io.baton.agent.AsyncShardListener;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.health.CrashLoop;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.health.ReadinessEvaluator;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.takeover.Candidacy;
import io.baton.agent.internal.replication.ReplicaDriver;
import io.baton.agent.internal.replication.ReplicaRoleListener;
import io.baton.files.internal.MetadataKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The runtime state of one of an agent's groups: the listener, the leases that were passed to it,
 * and the view of the active members. Modified under the agent's lock.
 */
final class GroupRuntime {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final GroupSettings settings;
  private final AsyncShardListener listener;
  private final AgentClock clock;
  private final CallbackDispatcher calls;
  private final Consumer<Runnable> interrupts;
  private final Consumer<Runnable> deferred;
  private final MemberHealth health;
  private final Runnable tasksReturned;
  private final ActiveLeases active = new ActiveLeases();
  private final TaskGate gate = new TaskGate();
  private final CrashLoop crashLoop;
  private final Map<LeaseLifecycle, HeldLease> leases = new HashMap<>();
  private final Map<Integer, HeldLease> heldLeases = new ConcurrentSkipListMap<>();
  private final Map<HeldLease, Boolean> notifiedLeases = new ConcurrentHashMap<>();
  private Consumer<HeldLease> onAdmitted = lease -> {};
  private volatile @Nullable StartingLeases lastStarted;
  private volatile @Nullable AgentProblem claimRejection;
  private volatile boolean stuck;
  private String failure = "";
  private @Nullable Throwable cause;
  private volatile ActiveMembersView membersView = ActiveMembersView.UNKNOWN;
  private MemberProgress progress = MemberProgress.NONE;
  private ReadinessEvaluator readinessEvaluator;

  /**
   * Creates the state of a group.
   *
   * @param interrupts accepts actions that interrupt work, and runs them on other threads
   * @param deferred accepts actions to run once the agent's lock has been released
   * @param tasksReturned notifies the core that the last task of a lease that is being released has
   *     returned
   * @param replica the driver of the group's replicated service, or null if there is none
   */
  GroupRuntime(
      GroupSettings settings,
      AgentClock clock,
      CallbackDispatcher calls,
      Consumer<Runnable> interrupts,
      Consumer<Runnable> deferred,
      MemberHealth health,
      Runnable tasksReturned,
      @Nullable ReplicaDriver replica) {
    this.listener =
        replica == null
            ? settings.listener()
            : new ReplicaRoleListener(settings.listener(), replica);
    this.settings = settings;
    this.clock = clock;
    this.crashLoop = new CrashLoop(clock::nanos);
    this.calls = calls;
    this.interrupts = interrupts;
    this.deferred = deferred;
    this.health = health;
    this.tasksReturned = tasksReturned;
    HealthSettings healthSettings = settings.health();
    this.readinessEvaluator =
        new ReadinessEvaluator(
            settings.readiness(),
            settings.reasonFor(settings.readiness(), ""),
            healthSettings.whileActive()
                    || (healthSettings.checks().isEmpty() && healthSettings.loopMaxAges().isEmpty())
                ? Verdict.HEALTHY
                : new Verdict(Verdict.State.UNKNOWN, "health checks have not passed yet"),
            healthSettings.resync() != null,
            replica == null ? Verdict.HEALTHY : replica.snapshot().verdict());
  }

  GroupSettings settings() {
    return settings;
  }

  MemberConfig config(
      String incarnation, String directory, List<String> deadIncarnations, Readiness readiness) {
    return new MemberConfig(
        settings.group(),
        settings.member(),
        incarnation,
        directory,
        deadIncarnations,
        settings.address(),
        settings.metadata(),
        settings.site(),
        readiness,
        settings.batched(),
        settings.slotTask() != null,
        settings.health().resync() != null,
        settings.createGroup(),
        settings.rolloutTrial().toNanos());
  }

  RoleSnapshot snapshot(
      RoleSnapshot.Contact contact,
      Candidacy candidacy,
      ReadinessEvaluator.Result effective,
      boolean broken) {
    Optional<HeldLease> lease = active.held();
    return new RoleSnapshot(
        settings.group(),
        settings.member(),
        lease.map(HeldLease::epoch).orElse(0L),
        lease.map(held -> held.remaining().toMillis()).orElse(0L),
        isStopping(),
        contact,
        isStuck(),
        broken,
        crashLoop.isLooping(),
        effective.readiness(),
        effective.detail(),
        settings.metadata().containsKey(MetadataKeys.ROLLOUT),
        candidacy,
        membersView.active());
  }

  ActiveLeases active() {
    return active;
  }

  CrashLoop crashLoop() {
    return crashLoop;
  }

  TaskGate gate() {
    return gate;
  }

  HeldLease lease(LeaseLifecycle lifecycle) {
    return leases.computeIfAbsent(lifecycle, t -> new HeldLease(t, clock));
  }

  ActiveMembersView membersView() {
    return membersView;
  }

  void updateView(int slots, List<ActiveMember> activeMembers) {
    membersView = new ActiveMembersView(slots, activeMembers);
  }

  /** Returns the problem of a member whose tasks expect other slots than the group has, or null. */
  @Nullable AgentProblem slotMismatch() {
    int slots = membersView.slots();
    Map<String, String> declared = Objects.requireNonNullElse(settings.createGroup(), Map.of());
    String expected = declared.getOrDefault("slots", slots == 1 ? "several" : "" + slots).strip();
    if (settings.slotTask() == null || slots == 0 || expected.equals("" + slots)) {
      return null;
    }
    return new AgentProblem(
        ProblemCode.INVALID,
        settings.group(),
        "slots",
        "the member expects %s slots, but the group has %d; create a sharded group with the slots that you need"
            .formatted(expected, slots));
  }

  /** Returns the slot's lease if it is currently valid and not being released. Thread-safe. */
  Optional<HeldLease> heldLeases(int slot) {
    return Optional.ofNullable(heldLeases.get(slot)).filter(HeldLease::isValid);
  }

  /**
   * Returns the slot's lease, whether or not it is valid, or null if there is none or it is being
   * released. Thread-safe.
   */
  @Nullable HeldLease leaseOf(int slot) {
    return heldLeases.get(slot);
  }

  /**
   * Returns the leases that are currently valid and not being released, ordered by slot.
   * Thread-safe.
   */
  List<HeldLease> heldLeases() {
    return heldLeases.values().stream().filter(HeldLease::isValid).toList();
  }

  MemberProgress updatePosition(long newPosition) {
    progress = new MemberProgress(newPosition, progress.resyncPermille());
    return progress;
  }

  MemberProgress updateResyncProgress(int permille) {
    progress = new MemberProgress(progress.position(), permille);
    return progress;
  }

  ReadinessEvaluator readinessEvaluator() {
    return readinessEvaluator;
  }

  void readinessEvaluator(ReadinessEvaluator next) {
    readinessEvaluator = next;
  }

  // ------------------------------------------------------------------ callbacks

  /**
   * Schedules {@code onActive}. If this method throws, the listener is not called. Otherwise the
   * call is guaranteed to run.
   */
  void runOnActive(List<LeaseLifecycle> lifecycles, Consumer<@Nullable String> onResult) {
    List<HeldLease> starting = leases(lifecycles);
    calls.submit(new CallbackRun(() -> onActive(starting), this::isStopDue, onResult));
  }

  /** Returns whether a lease has to be stopped, which must wait for the current call. */
  private boolean isStopDue() {
    return leases.keySet().stream().anyMatch(each -> each.phase() == LeaseLifecycle.Phase.STOPPING);
  }

  /**
   * Schedules {@code onPassive}. If this method throws, the listener is not called. Otherwise the
   * call is guaranteed to run. All memory for the call is allocated here, because running out of
   * memory inside the call would be mistaken for the listener's return.
   */
  void runOnPassive(
      List<LeaseLifecycle> lifecycles, Cause cause, Consumer<@Nullable String> onResult) {
    List<HeldLease> ended = leases(lifecycles);
    List<Lease> toNotify =
        ended.stream().filter(notifiedLeases::containsKey).map(Lease.class::cast).toList();
    calls.submit(new CallbackRun(() -> onPassive(ended, toNotify, cause), () -> true, onResult));
  }

  /** See {@link StartingLeases#progressAt}. */
  long lastStartProgress() {
    StartingLeases last = lastStarted;
    return last == null ? Long.MIN_VALUE : last.progressAt();
  }

  /** Sets what to do, possibly more than once, when an active lease admits work. */
  void onAdmitted(Consumer<HeldLease> action) {
    onAdmitted = action;
  }

  private List<HeldLease> leases(List<LeaseLifecycle> lifecycles) {
    return lifecycles.stream().map(this::lease).toList();
  }

  CallbackDispatcher calls() {
    return calls;
  }

  /**
   * Calls the listener. Leases that ended before a thread became available are not started, and get
   * no {@code onPassive}. A lease that has not ended is never skipped, because it would count as
   * started. If such a lease is not held, the whole call fails instead.
   */
  private CompletionStage<?> onActive(List<HeldLease> starting) throws Exception {
    List<HeldLease> live = starting.stream().filter(lease -> !lease.hasEnded()).toList();
    live.forEach(HeldLease::assertHeld);
    if (live.isEmpty()) {
      starting.get(0).assertHeld();
    }
    StartingLeases observed = new StartingLeases(live, clock);
    lastStarted = observed;
    live.forEach(lease -> notifiedLeases.put(lease, true));
    CompletionStage<?> started = listener.onAssigned(observed);
    return started.thenCompose(
        unused -> health.onActivated(() -> live.stream().allMatch(HeldLease::hasEnded)));
  }

  /**
   * Calls the listener after the tasks have returned. A stuck task must not keep the listener's
   * work running beside the successor's, but the stop is complete only when that task has returned
   * too.
   */
  private CompletionStage<?> onPassive(List<HeldLease> ended, List<Lease> toNotify, Cause cause)
      throws Exception {
    for (int i = 0; i < ended.size(); i++) { // an iterator would allocate
      gate.awaitExitUnlessStuck(ended.get(i));
      notifiedLeases.remove(ended.get(i));
    }
    try {
      return toNotify.isEmpty() ? DONE : listener.onRevoked(toNotify, cause);
    } finally {
      for (int i = 0; i < ended.size(); i++) {
        gate.awaitExit(ended.get(i));
      }
    }
  }

  /**
   * Runs a task on the calling thread if the lease is not null, is held, and is not being released.
   * Returns whether the task ran. {@code onPassive} waits until the task has returned.
   */
  <E extends Exception> boolean runUnder(@Nullable HeldLease lease, LeaseTask<E> task) throws E {
    if (lease == null) {
      return false;
    }
    lease.taskBegins();
    try {
      return runInGate(lease, task);
    } finally {
      if (lease.taskEnded()) {
        tasksReturned.run();
      }
    }
  }

  private <E extends Exception> boolean runInGate(HeldLease lease, LeaseTask<E> task) throws E {
    TaskGate.Task entered = gate.enter(lease, false);
    if (entered == null) {
      return false;
    }
    try {
      task.run(lease);
    } finally {
      boolean unused = gate.exit(entered);
    }
    return true;
  }

  /** Records a failure of the member, along with the last call's exception if there is one. */
  void recordFailure(String reason) {
    failure = reason;
    crashLoop.onFailure();
    cause = lastThrown();
  }

  /** Returns the exception of the latest call, or null if there is none. */
  @Nullable Throwable lastThrown() {
    CallbackRun last = calls.currentCall();
    return last == null ? null : last.thrown();
  }

  /** Returns why the group's latest claim was rejected, or null if it was not. Thread-safe. */
  @Nullable AgentProblem claimRejection() {
    return claimRejection;
  }

  void claimRejection(@Nullable AgentProblem rejection) {
    claimRejection = rejection == null ? null : rejection.inGroup(settings.group());
  }

  /** Returns the exception that caused the given failure, or null if there is none. */
  @Nullable Throwable causeOf(String reason) {
    return reason.equals(failure) ? cause : null;
  }

  /**
   * Returns whether the calling thread is inside the group's listener or one of its tasks.
   * Thread-safe.
   */
  boolean runsOnThisThread() {
    CallbackRun call = calls.currentCall();
    return gate.isInTask() || (call != null && call.isOnThisThread());
  }

  /** Returns whether one of the group's callbacks or tasks is blocked in {@code System.exit}. */
  boolean isExiting() {
    CallbackRun call = calls.currentCall();
    return gate.isExiting() || (call != null && call.isExiting());
  }

  /**
   * Returns whether no callback is running, and no started lease still awaits its {@code
   * onPassive}.
   */
  boolean isIdle() {
    CallbackRun call = calls.currentCall();
    return notifiedLeases.isEmpty() && (call == null || call.isCompleted());
  }

  /**
   * Returns whether the member's leases have ended or are being released, and {@code onPassive} is
   * still outstanding.
   */
  boolean isStopping() {
    return heldLeases.isEmpty() && !notifiedLeases.isEmpty();
  }

  /** Returns whether a callback is still running after it was interrupted. */
  boolean isStuck() {
    return stuck && !isIdle();
  }

  void stuck(HeldLease lease) {
    stuck = true;
    deferred.accept(() -> gate.markStuck(lease));
  }

  /** Interrupts the lease's tasks on another thread, and runs {@code ifAny} if there were any. */
  void interruptTasks(LeaseLifecycle lifecycle, Runnable ifAny) {
    HeldLease lease = lease(lifecycle);
    interrupts.accept(
        () -> {
          if (gate.interruptAll(lease)) {
            ifAny.run();
          }
        });
  }

  /**
   * Returns the reason if the latest call threw a {@link ForcedStopException}, and null otherwise.
   */
  @Nullable String forcedStopReason() {
    Throwable thrown = lastThrown();
    if (thrown instanceof CompletionException) {
      thrown = thrown.getCause();
    }
    return thrown instanceof ForcedStopException ? String.valueOf(thrown.getMessage()) : null;
  }

  void interrupt() {
    CallbackRun call = calls.currentCall();
    if (call != null) {
      interrupts.accept(call::interrupt);
    }
  }

  /**
   * Stops or resumes admitting work, because a release of a valid lease has begun or was withdrawn.
   */
  void admissionChanged(LeaseLifecycle lifecycle) {
    HeldLease lease = lease(lifecycle);
    if (lifecycle.isReleaseRequested()) {
      stopAdmittingWork(lease);
      return;
    }
    admitWork(lifecycle);
    deferred.accept(() -> health.onResumed(heldLeases::isEmpty));
  }

  /** Repeats the effects of a lease's latest change, which an error may have cut short. */
  void repair(LeaseLifecycle lifecycle) {
    if (lifecycle.isStartingOrActive() && !lifecycle.isReleaseRequested()) {
      admitWork(lifecycle);
    } else if (lifecycle.isStartingOrActive()
        || lifecycle.phase() == LeaseLifecycle.Phase.STOPPING) {
      stopAdmittingWork(lease(lifecycle));
    }
  }

  private void admitWork(LeaseLifecycle lifecycle) {
    HeldLease lease = lease(lifecycle);
    heldLeases.put(lifecycle.slot(), lease);
    if (lifecycle.phase() == LeaseLifecycle.Phase.ACTIVE) {
      active.add(lease);
      onAdmitted.accept(lease);
    }
  }

  private void stopAdmittingWork(HeldLease lease) {
    heldLeases.remove(lease.slot(), lease);
    active.remove(lease);
    interrupts.accept(() -> gate.interruptEndless(lease));
    if (heldLeases.isEmpty()) {
      deferred.accept(() -> health.onDeactivated(heldLeases::isEmpty));
    }
  }

  void onPhaseChanged(LeaseLifecycle lifecycle) {
    switch (lifecycle.phase()) {
      case WAITING -> {}
      case STARTING -> {
        heldLeases.put(lifecycle.slot(), lease(lifecycle));
        crashLoop.onStart();
      }
      case ACTIVE -> {
        if (!lifecycle.isReleaseRequested()) {
          admitWork(lifecycle);
        }
      }
      case STOPPING -> stopAdmittingWork(lease(lifecycle));
      case STOPPED -> {
        leases.remove(lifecycle);
        stuck = false;
      }
    }
  }
}
