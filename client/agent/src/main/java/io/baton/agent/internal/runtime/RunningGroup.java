package io.baton.agent.internal.runtime;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveTask;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.internal.job.GroupJobs;
import io.baton.agent.internal.lock.ClusterJobStore;
import io.baton.agent.internal.lock.GroupLocks;
import io.baton.agent.internal.protocol.GroupMembership;
import io.baton.agent.internal.stuck.WatchedWork;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link GroupHandle} by delegating to an {@link AgentEngine}. Thread-safe. */
final class RunningGroup implements GroupHandle {
  /** How long a second {@link #leave} waits for the coordinators to confirm the first. */
  private static final long CONFIRMATION_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final AgentEngine engine;
  private final GroupEngine group;
  private final GroupRuntime runtime;
  private final String name;
  private @Nullable Locks locks;
  private volatile @Nullable GroupJobs jobs;
  private boolean jobsStopped;
  private volatile boolean roleIsUsed;

  RunningGroup(AgentEngine engine, GroupEngine group) {
    this.engine = engine;
    this.group = group;
    this.runtime = group.runtime();
    this.name = group.name();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Duration demoteDeadline() {
    return Duration.ofNanos(
        group.read(core -> core.demoteNanos(name), GroupMembership.DEFAULT_DEMOTE_NANOS));
  }

  @Override
  public boolean isDrained() {
    return group.read(core -> core.isDrained(name), false);
  }

  @Override
  public Optional<Lease> lease() {
    useRole();
    return peekLease();
  }

  /**
   * Gives up a lease that the declared mode forbids, before the caller can work under it. Asking
   * for the role is also a sign of progress.
   */
  private void useRole() {
    var _ = WatchedWork.signal();
    if (runtime.settings().role().singleActive() && !roleIsUsed) {
      group.drive((c, now) -> c.requireSingleActive(now, name));
      roleIsUsed = true;
    }
  }

  @Override
  public Optional<Lease> peekLease() {
    return runtime.active().held().map(lease -> lease);
  }

  @Override
  public List<Lease> leases() {
    var _ = WatchedWork.signal();
    return mayOwnSlots() ? List.copyOf(runtime.heldLeases()) : List.of();
  }

  @Override
  public Optional<Lease> lease(int slot) {
    return ownedLease(slot).map(lease -> lease);
  }

  @Override
  public Lease assertOwns(int slot) {
    useRole();
    HeldLease lease = runtime.leaseOf(slot);
    if (lease == null || !mayOwnSlots()) {
      throw new NotActiveException(name, slot, 0);
    }
    lease.assertValid();
    return lease;
  }

  private Optional<HeldLease> ownedLease(int slot) {
    useRole();
    return mayOwnSlots() ? runtime.heldLeases(slot) : Optional.empty();
  }

  private boolean mayOwnSlots() {
    return runtime.settings().ownershipCondition().getAsBoolean();
  }

  @Override
  public Optional<ActiveMember> ownerOf(String key) {
    return runtime.membersView().ownerOf(key);
  }

  @Override
  public Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    useRole();
    long timeoutNanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    return runtime.active().await(timeoutNanos).map(lease -> lease);
  }

  @Override
  public void runWhileActive(ActiveTask task) throws InterruptedException {
    useRole();
    new TaskLoop(group, task, engine.log()).run();
  }

  @Override
  public <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    useRole();
    return runtime.runUnder(runtime.active().held().orElse(null), task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return runtime.runUnder(ownedLease(slot).orElse(null), task);
  }

  @Override
  public <E extends Exception> boolean runScheduled(String call, LeaseTask<E> task) throws E {
    return this.<E>runIfActive(
        lease -> ((HeldLease) lease).scheduledCalls().run(call, lease, task));
  }

  @Override
  public void resign(String reason) {
    group.drive((c, now) -> c.resign(now, name, false, reason));
  }

  @Override
  public void fail(String reason) {
    group.drive((c, now) -> c.fail(now, name, reason));
  }

  @Override
  public void setReadiness(Readiness readiness, String reason) {
    if (runtime.settings().role().appliesToListener()) {
      useRole();
    }
    String reported = runtime.settings().reasonFor(readiness, reason);
    group.drive((c, now) -> c.setReadiness(now, name, readiness, reported));
  }

  @Override
  public void progress(String loop) {
    group.health().recordHeartbeat(loop);
    group.work().onProgress();
  }

  @Override
  public void position(long position) {
    group.position(position);
  }

  @Override
  public void resyncing(double fraction) {
    group.resyncing(fraction);
  }

  @Override
  public synchronized Locks locks() {
    if (locks == null) {
      locks = new GroupLocks(group);
    }
    return locks;
  }

  @Override
  public synchronized Jobs jobs() {
    GroupJobs existing = jobs;
    if (existing != null) {
      return existing;
    }
    GroupJobs created = new GroupJobs(new ClusterJobStore(group), engine.errors());
    if (jobsStopped) {
      created.shutDown();
    }
    jobs = created;
    return created;
  }

  /** Wakes the jobs that have a run waiting to be claimed. Does not block. */
  void onJobsRequested(List<String> names) {
    GroupJobs existing = jobs;
    if (existing != null) {
      existing.onRequested(names);
    }
  }

  synchronized void stopJobs() {
    jobsStopped = true;
    if (jobs != null) {
      jobs.shutDown();
    }
  }

  @Override
  public GroupWatch subscribe(Consumer<GroupUpdate> subscriber) {
    Objects.requireNonNull(subscriber, "subscriber");
    List<String> coordinators;
    synchronized (engine) {
      if (engine.isLocal()) {
        return engine.subscriptions().openLocal(group, subscriber);
      }
      coordinators = engine.coordinators();
    }
    return engine.subscriptions().open(group, coordinators, subscriber);
  }

  @Override
  public void leave() {
    beginLeaving();
    long timeoutNanos =
        group.driveAndGet(
            (core, now) -> core.leaveAsIfClosing(now, name), CONFIRMATION_TIMEOUT_NANOS);
    if (!runtime.runsOnThisThread() && !group.departure().await(timeoutNanos)) {
      engine
          .log()
          .warn(
              "leaving group "
                  + name
                  + " takes longer than the close timeout; its leases and locks"
                  + " are renewed until their work has stopped");
    }
  }

  @Override
  public CompletableFuture<Void> leaveAsync(Duration interruptAfter) {
    long nanos = AgentSettings.nanos(interruptAfter);
    beginLeaving();
    group.drive((core, now) -> core.leave(now, name, nanos));
    return AgentShutdown.onNewThread(group.departure().done());
  }

  private void beginLeaving() {
    group.departure().begin();
    group.stopChecksAndResync();
    runtime.active().close();
  }

  @Override
  public List<ActiveMember> activeMembers() {
    return runtime.membersView().active();
  }

  @Override
  public String toString() {
    return "member " + runtime.settings().member() + " of group " + name;
  }
}
