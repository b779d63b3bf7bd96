package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.health.Verdict;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.health.HealthSettings;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.health.ReadinessEvaluator;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The runtime state of one of an agent's groups: the listener, the leases that were passed to it, and the view of the active members. Modified under the agent's lock.
 */
final class GroupRuntime {
  private static final CompletionStage<?> DONE = CompletableFuture.completedStage(null);

  private final GroupSettings settings;
  private final AgentClock clock;
  private final CallbackDispatcher calls;
  private final Consumer<Runnable> afterwards;
  private final Supplier<MemberHealth> health;
  private final Runnable tasksReturned;
  private final ActiveLeases active = new ActiveLeases();
  private final TaskGate gate = new TaskGate();
  private final Map<LeaseLifecycle, HeldLease> leases = new HashMap<>();
  private final Map<Integer, HeldLease> holding = new ConcurrentSkipListMap<>();
  private final Map<HeldLease, Boolean> called = new ConcurrentHashMap<>();
  private volatile boolean stuck;
  private String failure = "";
  private @Nullable Throwable cause;
  private volatile ActiveMembersView picture = ActiveMembersView.UNKNOWN;
  private MemberProgress progress = MemberProgress.NONE;
  private ReadinessEvaluator fitness;

  /**
   * Creates the state of a group.
   * @param afterwards accepts actions to run once the agent's lock has been released
   * @param health supplies the member's health checks; not called before the first lease starts
   * @param tasksReturned notifies the core that the last task of a lease that is being released has returned
   */
  GroupRuntime(
      GroupSettings settings,
      AgentClock clock,
      CallbackDispatcher calls,
      Consumer<Runnable> afterwards,
      Supplier<MemberHealth> health,
      Runnable tasksReturned) {
    this.settings = settings;
    this.clock = clock;
    this.calls = calls;
    this.afterwards = afterwards;
    this.health = health;
    this.tasksReturned = tasksReturned;
    HealthSettings checked = settings.health();
    this.fitness =
        new ReadinessEvaluator(
            settings.readiness(),
            settings.reasonFor(settings.readiness(), ""),
            checked.whileActive() || (checked.checks().isEmpty() && checked.movements().isEmpty())
                ? Verdict.WELL
                : new Verdict(Verdict.State.UNKNOWN, "health checks have not passed yet"),
            checked.resync() != null);
  }

  GroupSettings settings() {
    return settings;
  }

  MemberConfig config(String incarnation, String directory, List<String> dead) {
    return new MemberConfig(
        settings.group(),
        settings.member(),
        incarnation,
        directory,
        dead,
        settings.address(),
        settings.metadata(),
        settings.site(),
        fitness.told().readiness(),
        settings.together(),
        settings.health().resync() != null);
  }

  ActiveLeases active() {
    return active;
  }

  TaskGate gate() {
    return gate;
  }

  HeldLease lease(LeaseLifecycle tenure) {
    return leases.computeIfAbsent(tenure, t -> new HeldLease(t, clock));
  }

  ActiveMembersView picture() {
    return picture;
  }

  void view(int slots, List<ActiveMember> present) {
    picture = new ActiveMembersView(slots, present);
  }

  /**
   * Returns the slot's lease if it is currently valid and not being released. Thread-safe.
   */
  Optional<HeldLease> holding(int slot) {
    return Optional.ofNullable(holding.get(slot)).filter(HeldLease::isActive);
  }

  /**
   * Returns the slot's lease, whether or not it is valid, or null if there is none or it is being released. Thread-safe.
   */
  @Nullable HeldLease present(int slot) {
    return holding.get(slot);
  }

  /**
   * Returns the leases that are currently valid and not being released, ordered by slot. Thread-safe.
   */
  List<HeldLease> holding() {
    return holding.values().stream().filter(HeldLease::isActive).toList();
  }

  MemberProgress position(long position) {
    progress = new MemberProgress(position, progress.resyncPermille());
    return progress;
  }

  MemberProgress resync(int permille) {
    progress = new MemberProgress(progress.position(), permille);
    return progress;
  }

  ReadinessEvaluator fitness() {
    return fitness;
  }

  void fitness(ReadinessEvaluator next) {
    fitness = next;
  }

  // ------------------------------------------------------------------ callbacks

  /**
   * Schedules {@code onActive}. If this method throws, the listener is not called. Otherwise the call is guaranteed to run.
   */
  void runOnActive(List<LeaseLifecycle> tenures, Consumer<@Nullable String> returned) {
    List<HeldLease> begun = leases(tenures);
    run(
        new CallbackRun(
            () -> onActive(begun),
            () -> begun.stream().allMatch(HeldLease::hasEnded), // only has to report the failure
            returned));
  }

  /**
   * Schedules {@code onPassive}. If this method throws, the listener is not called. Otherwise the call is guaranteed to run. All memory for the call is allocated here, because running out of memory inside the call would be mistaken for the listener's return.
   */
  void runOnPassive(
      List<LeaseLifecycle> tenures, Cause cause, Consumer<@Nullable String> returned) {
    List<HeldLease> ended = leases(tenures);
    List<Lease> told = ended.stream().filter(called::containsKey).map(Lease.class::cast).toList();
    run(new CallbackRun(() -> onPassive(ended, told, cause), () -> true, returned));
  }

  private List<HeldLease> leases(List<LeaseLifecycle> tenures) {
    return tenures.stream().map(this::lease).toList();
  }

  private void run(CallbackRun next) {
    calls.begin(next, clock.nanos());
  }

  CallbackDispatcher calls() {
    return calls;
  }

  /**
   * Calls the listener. Leases that ended before a thread became available are not started, and get no {@code onPassive}. A lease that has not ended is never skipped, because it would count as started. If such a lease is not held, the whole call fails instead.
   */
  private CompletionStage<?> onActive(List<HeldLease> begun) throws Exception {
    List<HeldLease> live = begun.stream().filter(lease -> !lease.hasEnded()).toList();
    live.forEach(HeldLease::assertHeld);
    if (live.isEmpty()) {
      begun.get(0).assertHeld();
    }
    live.forEach(lease -> called.put(lease, true));
    CompletionStage<?> started = settings.listener().onAssigned(List.copyOf(live));
    return started.thenCompose(
        unused -> health.get().begun(() -> live.stream().allMatch(HeldLease::hasEnded)));
  }

  private CompletionStage<?> onPassive(List<HeldLease> ended, List<Lease> told, Cause cause)
      throws Exception {
    for (int i = 0; i < ended.size(); i++) { // an iterator would allocate
      gate.awaitExit(ended.get(i));
      called.remove(ended.get(i));
    }
    return told.isEmpty() ? DONE : settings.listener().onRevoked(told, cause);
  }

  /**
   * Runs a task on the calling thread if the lease is not null, is held, and is not being released. Returns whether the task ran. {@code onPassive} waits until the task has returned.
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

  /**
   * Records a failure of the member, along with the last call's exception if there is one.
   */
  void failed(String what) {
    failure = what;
    CallbackRun last = calls.present();
    cause = last == null ? null : last.thrown();
  }

  /**
   * Returns the exception that caused the given failure, or null if there is none.
   */
  @Nullable Throwable causeOf(String what) {
    return what.equals(failure) ? cause : null;
  }

  /**
   * Returns whether the calling thread is inside the group's listener or one of its tasks. Thread-safe.
   */
  boolean runsOnThisThread() {
    CallbackRun present = calls.present();
    return gate.isWorker() || (present != null && present.isOnThisThread());
  }

  /**
   * Returns whether one of the group's callbacks or tasks is blocked in {@code System.exit}.
   */
  boolean isExiting() {
    CallbackRun present = calls.present();
    return gate.isExiting() || (present != null && present.isExiting());
  }

  /**
   * Returns whether no callback is running, and no started lease still awaits its {@code onPassive}.
   */
  boolean isIdle() {
    CallbackRun present = calls.present();
    return called.isEmpty() && (present == null || present.isOver());
  }

  /**
   * Returns whether the member's leases have ended or are being released, and {@code onPassive} is still outstanding.
   */
  boolean isStopping() {
    return holding.isEmpty() && !called.isEmpty();
  }

  /**
   * Returns whether a callback is still running after it was interrupted.
   */
  boolean isStuck() {
    return stuck && !isIdle();
  }

  void stuck() {
    stuck = true;
  }

  /**
   * Interrupts the lease's tasks once the lock has been released, and then runs {@code ifAny} if there were any.
   */
  void interruptTasks(LeaseLifecycle tenure, Runnable ifAny) {
    HeldLease lease = lease(tenure);
    afterwards.accept(
        () -> {
          if (gate.interruptAll(lease)) {
            ifAny.run();
          }
        });
  }

  /**
   * Returns the reason if the latest call threw a {@link ForcedStopException}, and null otherwise.
   */
  @Nullable String forcedStop() {
    CallbackRun last = calls.present();
    Throwable thrown = last == null ? null : last.thrown();
    if (thrown instanceof CompletionException) {
      thrown = thrown.getCause();
    }
    return thrown instanceof ForcedStopException ? String.valueOf(thrown.getMessage()) : null;
  }

  void interrupt() {
    CallbackRun present = calls.present();
    if (present != null) {
      afterwards.accept(present::interrupt);
    }
  }

  /**
   * Stops or resumes admitting work, because a release of a valid lease has begun or was withdrawn.
   */
  void admissionChanged(LeaseLifecycle tenure) {
    HeldLease lease = lease(tenure);
    if (tenure.isReleaseRequested()) {
      admitNoWork(lease);
      return;
    }
    holding.put(tenure.slot(), lease);
    if (tenure.phase() == LeaseLifecycle.Phase.ACTIVE) {
      active.add(lease);
    }
    afterwards.accept(() -> health.get().resumed(holding::isEmpty));
  }

  private void admitNoWork(HeldLease lease) {
    holding.remove(lease.slot(), lease);
    active.remove(lease);
    afterwards.accept(() -> gate.ended(lease));
    if (holding.isEmpty()) {
      afterwards.accept(() -> health.get().ended(holding::isEmpty));
    }
  }

  void moved(LeaseLifecycle tenure) {
    switch (tenure.phase()) {
      case WAITING -> {}
      case STARTING -> holding.put(tenure.slot(), lease(tenure));
      case ACTIVE -> {
        if (!tenure.isReleaseRequested()) {
          active.add(lease(tenure));
        }
      }
      case STOPPING -> admitNoWork(lease(tenure));
      case STOPPED -> {
        leases.remove(tenure);
        stuck = false;
      }
    }
  }
}
