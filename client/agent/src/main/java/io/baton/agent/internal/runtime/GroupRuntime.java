package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveTask;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.LeaseTask;
import io.baton.agent.OpeningTask;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.internal.base.TaskGate;
import io.baton.agent.internal.clock.AgentClock;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.dispatch.CallbackDispatcher;
import io.baton.agent.internal.dispatch.CallbackRun;
import io.baton.agent.internal.health.MemberHealth;
import io.baton.agent.internal.port.RoleSnapshot;
import io.baton.agent.internal.protocol.LeaseLifecycle;
import io.baton.agent.internal.protocol.MemberConfig;
import io.baton.agent.internal.protocol.MemberProgress;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.replication.ReplicaDriver;
import io.baton.agent.internal.replication.ReplicaRoleListener;
import io.baton.agent.internal.stuck.GroupWork;
import io.baton.agent.internal.stuck.WatchedWork;
import io.baton.files.internal.MetadataKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The runtime state of one of an agent's groups: the listener, the leases that were passed to it,
 * and the view of the active members. Modified under the agent's lock.
 */
final class GroupRuntime {

  private final GroupSettings settings;
  private final ListenerCalls listener;
  private final GroupWork work;
  private final AgentClock clock;
  private final Consumer<Runnable> interrupts;
  private final Consumer<Runnable> deferred;
  private final MemberHealth health;
  private final Runnable tasksReturned;
  private final ActiveLeases active = new ActiveLeases(this::admitsRequests);
  private final TaskGate gate = new TaskGate();
  private final Consumer<HeldLease> onCallsChanged;
  private final Map<LeaseLifecycle, HeldLease> leases = new HashMap<>();
  private final Map<Integer, HeldLease> heldLeases = new ConcurrentSkipListMap<>();
  private Consumer<HeldLease> onAdmitted = lease -> {};
  private volatile @Nullable ActiveTask task;
  private volatile @Nullable AgentProblem claimRejection;
  private volatile ActiveMembersView membersView = ActiveMembersView.UNKNOWN;
  private MemberProgress progress = MemberProgress.NONE;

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
      GroupWork work,
      Runnable tasksReturned,
      Consumer<HeldLease> onCallsChanged,
      @Nullable ReplicaDriver replica) {
    this.listener =
        new ListenerCalls(
            replica == null
                ? settings.listener()
                : new ReplicaRoleListener(settings.listener(), replica),
            calls,
            gate,
            health,
            clock);
    this.task = settings.slotTask();
    this.settings = settings;
    this.clock = clock;
    this.onCallsChanged = onCallsChanged;
    this.work = work;
    this.interrupts = interrupts;
    this.deferred = deferred;
    this.health = health;
    this.tasksReturned = tasksReturned;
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
        MetadataKeys.withSupported(settings.metadata()),
        settings.site(),
        readiness,
        settings.batched(),
        settings.slotTask() != null,
        settings.health().resync() != null,
        settings.createGroup(),
        settings.rolloutTrial().toNanos());
  }

  RoleSnapshot snapshot(RoleSnapshot.Contact contact, MemberStatus status, boolean broken) {
    Optional<HeldLease> lease = active.held();
    return new RoleSnapshot(
        settings.group(),
        settings.member(),
        lease.map(held -> held.lifecycle().epoch()).orElse(0L),
        lease.map(held -> held.remaining().toMillis()).orElse(0L),
        isStopping(),
        contact,
        isStuck(),
        broken,
        settings.metadata().containsKey(MetadataKeys.ROLLOUT),
        status,
        membersView.active());
  }

  ActiveLeases active() {
    return active;
  }

  TaskGate gate() {
    return gate;
  }

  HeldLease lease(LeaseLifecycle lifecycle) {
    return leases.computeIfAbsent(lifecycle, t -> new HeldLease(t, clock, work, onCallsChanged));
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
    return Optional.ofNullable(leaseOf(slot)).filter(HeldLease::isValidNow);
  }

  /**
   * Returns the slot's lease, whether or not it is valid, or null if there is none or it is being
   * released. Thread-safe.
   */
  @Nullable HeldLease leaseOf(int slot) {
    HeldLease lease = heldLeases.get(slot);
    return lease != null && admitsRequests(lease) ? lease : null;
  }

  private boolean admitsRequests(HeldLease lease) {
    return !opensLater() || lease.isOpen();
  }

  /** Returns whether the group's task says when it is open. Thread-safe. */
  boolean opensLater() {
    return task instanceof OpeningTask;
  }

  /** Sets the task that {@code runWhileActive} runs, or null once that has returned. */
  void loopTask(@Nullable ActiveTask next) {
    task = settings.slotTask() == null ? next : settings.slotTask();
  }

  /**
   * Returns the leases that are currently valid and not being released, ordered by slot.
   * Thread-safe.
   */
  List<HeldLease> heldLeases() {
    return heldLeases.values().stream()
        .filter(HeldLease::isValidNow)
        .filter(this::admitsRequests)
        .toList();
  }

  MemberProgress updatePosition(long newPosition) {
    progress = new MemberProgress(newPosition, progress.resyncPermille());
    return progress;
  }

  MemberProgress updateResyncProgress(int permille) {
    progress = new MemberProgress(progress.position(), permille);
    return progress;
  }

  // ------------------------------------------------------------------ callbacks

  ListenerCalls listener() {
    return listener;
  }

  /** See {@link ListenerCalls#start}. */
  void runOnActive(List<LeaseLifecycle> lifecycles, Consumer<@Nullable String> onResult) {
    listener.start(leases(lifecycles), this::isStopDue, onResult);
  }

  /** Returns whether a lease has to be stopped, which must wait for the current call. */
  private boolean isStopDue() {
    return leases.keySet().stream().anyMatch(each -> each.phase() == LeaseLifecycle.Phase.STOPPING);
  }

  /** See {@link ListenerCalls#stop}. */
  void runOnPassive(
      List<LeaseLifecycle> lifecycles, Cause cause, Consumer<@Nullable String> onResult) {
    listener.stop(leases(lifecycles), cause, onResult);
  }

  /**
   * Returns whether the slot's stop waits for its tasks, without holding up other slots. Once the
   * lease has expired, the listener is told anyway.
   */
  boolean awaitsOwnTasks(LeaseLifecycle lifecycle) {
    HeldLease lease = leases.get(lifecycle);
    return lease != null
        && lease.awaitsOwnTasks()
        && !(lease.hasOverrun() && listener.awaitsStop(lease));
  }

  /** Sets what to do, possibly more than once, when an active lease admits work. */
  void onAdmitted(Consumer<HeldLease> action) {
    onAdmitted = action;
  }

  private List<HeldLease> leases(List<LeaseLifecycle> lifecycles) {
    return lifecycles.stream().map(this::lease).toList();
  }

  CallbackDispatcher calls() {
    return listener.dispatcher();
  }

  /**
   * Runs a task on the calling thread if the lease is not null, is held, and is not being released.
   * Returns whether the task ran. {@code onPassive} waits until the task has returned.
   */
  <E extends Exception> boolean runUnder(@Nullable HeldLease lease, LeaseTask<E> task) throws E {
    if (lease == null) {
      return false;
    }
    WatchedWork watched = lease.newWork(WatchedWork.Kind.CALL).begin();
    lease.taskBegins();
    try (watched) {
      return runInGate(lease, task);
    } finally {
      if (lease.taskEnded()) {
        tasksReturned.run();
      } else if (lease.isEnding() && drainsFirst()) {
        interruptOnceDrained(lease);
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
      var _ = gate.exit(entered);
    }
    return true;
  }

  /** Returns why the group's latest claim was rejected, or null if it was not. Thread-safe. */
  @Nullable AgentProblem claimRejection() {
    return claimRejection;
  }

  void claimRejection(@Nullable AgentProblem rejection) {
    claimRejection = rejection == null ? null : rejection.inGroup(settings.group());
  }

  /**
   * Returns whether the calling thread is inside the group's listener or one of its tasks.
   * Thread-safe.
   */
  boolean runsOnThisThread() {
    CallbackRun call = calls().currentCall();
    return gate.isInTask() || (call != null && call.isOnThisThread());
  }

  /** Returns whether one of the group's callbacks or tasks is blocked in {@code System.exit}. */
  boolean isExiting() {
    CallbackRun call = calls().currentCall();
    return gate.isExiting() || (call != null && call.isExiting());
  }

  /**
   * Returns whether no task or callback is running, and no started lease still awaits its {@code
   * onPassive}.
   */
  boolean isIdle() {
    CallbackRun call = calls().currentCall();
    return !listener.awaitsAnyStop() && gate.isEmpty() && (call == null || call.isCompleted());
  }

  /**
   * Returns whether the member's leases have ended or are being released, and {@code onPassive} is
   * still outstanding.
   */
  boolean isStopping() {
    return heldLeases.isEmpty() && listener.awaitsAnyStop();
  }

  boolean admitsNoWork() {
    return heldLeases.isEmpty();
  }

  /** Returns whether work is still running after its interrupt, and is more than one slot's. */
  boolean isStuck() {
    return leases.values().stream()
        .filter(lease -> lease.lifecycle().phase() != LeaseLifecycle.Phase.STOPPED)
        .anyMatch(lease -> lease.hasOverrun() && !lease.isIsolated());
  }

  /** Work whose lease is still renewed is merely slow. Calling it hung would let the lease move. */
  void stuck(HeldLease lease) {
    if (!lease.lifecycle().isRenewed()) {
      lease.onOverrun();
    }
    deferred.accept(() -> gate.markStuck(lease));
  }

  /** Interrupts the lease's tasks on another thread, and runs {@code ifAny} if there were any. */
  void interruptTasks(LeaseLifecycle lifecycle, Runnable ifAny) {
    HeldLease lease = lease(lifecycle);
    interrupts.accept(() -> {
      if (gate.interruptAll(lease)) {
        ifAny.run();
      }
    });
  }

  void interrupt() {
    CallbackRun call = calls().currentCall();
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
    if (drainsFirst() && !lease.hasEnded()) {
      interrupts.accept(() -> interruptOnceDrained(lease));
    } else {
      interrupts.accept(() -> gate.interruptEndless(lease));
    }
    if (heldLeases.isEmpty()) {
      deferred.accept(() -> health.onDeactivated(heldLeases::isEmpty));
    }
  }

  /** Returns whether the task holds what requests need, and so must outlast them. */
  private boolean drainsFirst() {
    return settings.slotTask() != null || opensLater();
  }

  /**
   * The lease ends after its last call, which interrupts the task. A call that the task itself has
   * made may be waiting for that interrupt.
   */
  private void interruptOnceDrained(HeldLease lease) {
    if (gate.hasOnlyNestedTasks(lease)) {
      gate.interruptEndless(lease);
    }
  }

  void onPhaseChanged(LeaseLifecycle lifecycle) {
    switch (lifecycle.phase()) {
      case WAITING -> {}
      case STARTING -> heldLeases.put(lifecycle.slot(), lease(lifecycle));
      case ACTIVE -> {
        if (!lifecycle.isReleaseRequested()) {
          admitWork(lifecycle);
        }
      }
      case STOPPING -> stopAdmittingWork(lease(lifecycle));
      case STOPPED -> leases.remove(lifecycle);
    }
  }
}
