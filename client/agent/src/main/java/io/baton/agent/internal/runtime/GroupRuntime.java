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
 * One group of an agent: its listener, the leases handed to it, and who is active. Changed under
 * the agent's lock.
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
   * @param afterwards takes what is done when the agent's lock is free again
   * @param health asked when the first lease begins
   * @param tasksReturned tells the core that the last task of a lease being released has returned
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
                : new Verdict(Verdict.State.UNKNOWN, "its checks have not passed yet"),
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

  /** The lease of a slot that is valid now and not being released. Any thread may ask. */
  Optional<HeldLease> holding(int slot) {
    return Optional.ofNullable(holding.get(slot)).filter(HeldLease::isActive);
  }

  /** As above, valid now or not; null: there is none. Any thread may ask. */
  @Nullable HeldLease present(int slot) {
    return holding.get(slot);
  }

  /** Those of all slots, by slot. Any thread may ask. */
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

  /** Either throws and calls nothing, or it will be called. So does the next one. */
  void runOnActive(List<LeaseLifecycle> tenures, Consumer<@Nullable String> returned) {
    List<HeldLease> begun = leases(tenures);
    run(
        new CallbackRun(
            () -> onActive(begun),
            () -> begun.stream().allMatch(HeldLease::hasEnded), // it has only to say so
            returned));
  }

  /**
   * As above. All the memory that it takes to call the listener is taken here: a lack of it within
   * the call would count as the listener's return.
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
   * Leases that ended before a thread was free are not started: their onPassive is left out. One
   * that has not ended is never left out, or it would count as started: all fail instead.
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
    for (int i = 0; i < ended.size(); i++) { // an iterator takes memory
      gate.awaitExit(ended.get(i));
      called.remove(ended.get(i));
    }
    return told.isEmpty() ? DONE : settings.listener().onRevoked(told, cause);
  }

  /**
   * Runs a task on this thread if that lease, which may be none, is held and not being released;
   * otherwise returns false. From here on onPassive waits for its end.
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

  /** The member failed at a lease; by what its last call threw, if it did. */
  void failed(String what) {
    failure = what;
    CallbackRun last = calls.present();
    cause = last == null ? null : last.thrown();
  }

  /** What it threw when it failed so, if it did. */
  @Nullable Throwable causeOf(String what) {
    return what.equals(failure) ? cause : null;
  }

  /** Whether the calling thread is inside the group's listener or its task. Any thread may ask. */
  boolean runsOnThisThread() {
    CallbackRun present = calls.present();
    return gate.isWorker() || (present != null && present.isOnThisThread());
  }

  /** Whether a callback or task of the group's waits for the end of the process. */
  boolean isExiting() {
    CallbackRun present = calls.present();
    return gate.isExiting() || (present != null && present.isExiting());
  }

  /** Whether nobody is called, nor has been who is to be called again. */
  boolean isIdle() {
    CallbackRun present = calls.present();
    return called.isEmpty() && (present == null || present.isOver());
  }

  /** Whether what it held has ended or is being released, and its onPassive has not returned. */
  boolean isStopping() {
    return holding.isEmpty() && !called.isEmpty();
  }

  /** Whether a callback has outlived its interrupt and still runs. */
  boolean isStuck() {
    return stuck && !isIdle();
  }

  void stuck() {
    stuck = true;
  }

  /** Interrupts the tenure's tasks once the lock is free; then runs {@code ifAny} if it had any. */
  void interruptTasks(LeaseLifecycle tenure, Runnable ifAny) {
    HeldLease lease = lease(tenure);
    afterwards.accept(
        () -> {
          if (gate.interruptAll(lease)) {
            ifAny.run();
          }
        });
  }

  /** The reason if the latest call threw a {@link ForcedStopException}, otherwise null. */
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

  /** A release has begun or was withdrawn, and the lease is still valid. */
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
