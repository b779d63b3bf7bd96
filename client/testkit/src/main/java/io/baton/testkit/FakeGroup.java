package io.baton.testkit;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveTask;
import io.baton.agent.Cause;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.internal.health.ProgressRules;
import io.baton.agent.internal.runtime.ScheduledCalls;
import io.baton.agent.internal.watch.SingleMemberWatch;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The handle of a {@link FakeAgent}'s group. It records what the service reports. Thread-safe. */
final class FakeGroup implements GroupHandle {
  private final String name;
  private final String member;
  private final FakeRole role;
  private final FakeLocks locks;
  private final FakeJobs jobs;
  private final Map<Lease, ScheduledCalls> scheduledCalls = new ConcurrentHashMap<>();
  private volatile boolean left;
  private volatile @Nullable Set<String> loops;
  private final List<SingleMemberWatch> watches = new CopyOnWriteArrayList<>();
  private volatile long position;
  private boolean observesRole;
  private Readiness readiness = Readiness.SYNCING;
  private String readinessReason = "";

  FakeGroup(String name, String member, FakeRole role, FakeLocks locks, FakeJobs jobs) {
    this.name = name;
    this.member = member;
    this.role = role;
    this.locks = locks;
    this.jobs = jobs;
  }

  void loops(Set<String> names) {
    loops = names;
  }

  synchronized Readiness readiness() {
    return readiness;
  }

  Optional<String> problem() {
    Optional<String> ofCalls = lease().map(scheduledCalls::get).flatMap(ScheduledCalls::problem);
    synchronized (this) {
      return readiness == Readiness.UNHEALTHY ? Optional.of(readinessReason) : ofCalls;
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Duration demoteDeadline() {
    return role.demoteDeadline();
  }

  @Override
  public Optional<Lease> lease() {
    return role.lease();
  }

  @Override
  public Optional<Lease> lease(int slot) {
    return lease().filter(held -> slot == 0 && held.isValid());
  }

  @Override
  public List<Lease> leases() {
    return lease(0).stream().toList();
  }

  @Override
  public Lease assertOwns(int slot) {
    return lease(slot).orElseThrow(() -> new NotActiveException(name, slot, 0));
  }

  @Override
  public Optional<ActiveMember> ownerOf(String key) {
    return activeMember();
  }

  @Override
  public Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    return role.awaitActive(timeout);
  }

  @Override
  public void runWhileActive(ActiveTask task) throws InterruptedException {
    role.runWhileActive(task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    return role.runUnder(lease(), task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return role.runUnder(lease(slot), task);
  }

  @Override
  public <E extends Exception> boolean runScheduled(String call, LeaseTask<E> task) throws E {
    return this.<E>runIfActive(lease ->
        scheduledCalls
            .computeIfAbsent(lease, _ -> new ScheduledCalls(() -> {}))
            .run(call, lease, task));
  }

  @Override
  public void resign(String reason) {
    role.stop(Cause.RESIGNED);
  }

  @Override
  public void fail(String reason) {
    role.stop(Cause.FAILED);
  }

  @Override
  public void setReadiness(Readiness value, String reason) {
    synchronized (this) {
      readiness = value;
      readinessReason = reason;
    }
    updateWatches();
  }

  @Override
  public GroupWatch subscribe(Consumer<GroupUpdate> subscriber) {
    SingleMemberWatch watch =
        new SingleMemberWatch(name, subscriber, Runnable::run, watches::remove);
    synchronized (role) {
      if (role.isClosed()) {
        throw new IllegalStateException("the agent is closed");
      }
      if (!observesRole) {
        observesRole = true;
        role.observe(this::updateWatches);
      }
      watches.add(watch);
      updateWatches();
    }
    return watch;
  }

  /** Calls the subscribers under the role's monitor, like the listeners. */
  private void updateWatches() {
    if (!watches.isEmpty()) {
      synchronized (role) {
        watches.forEach(watch -> watch.update(asMember(), 1, activeMembers()));
      }
    }
  }

  private synchronized GroupMember asMember() {
    return new GroupMember(member, "", Map.of(), readiness, readinessReason, false, "", "");
  }

  @Override
  public void leave() {
    close();
    left = true;
  }

  @Override
  public CompletableFuture<Void> leaveAsync(Duration interruptAfter) {
    return closeAsync(interruptAfter).thenRun(() -> left = true);
  }

  boolean hasLeft() {
    return left;
  }

  void close() {
    jobs.close();
    var _ = locks.close();
    role.close();
    closeWatches();
  }

  CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    jobs.close();
    return CompletableFuture.allOf(locks.close(), role.closeAsync(interruptAfter))
        .thenRun(this::closeWatches);
  }

  CompletableFuture<Void> handOver(Duration interruptAfter) {
    jobs.handOver();
    return CompletableFuture.allOf(locks.handOver(interruptAfter), role.closeAsync(interruptAfter));
  }

  private void closeWatches() {
    watches.forEach(GroupWatch::close);
  }

  long position() {
    return position;
  }

  @Override
  public void position(long value) {
    ProgressRules.checkPosition(value);
    position = value;
  }

  @Override
  public void resyncing(double fraction) {
    ProgressRules.checkFraction(fraction);
  }

  @Override
  public void progress(String loop) {
    Set<String> known = loops;
    if (known != null && !known.contains(loop)) {
      throw ProgressRules.unknownLoop(loop);
    }
  }

  @Override
  public Locks locks() {
    return locks;
  }

  @Override
  public Jobs jobs() {
    return jobs;
  }

  @Override
  public List<ActiveMember> activeMembers() {
    return lease().stream()
        .map(held -> new ActiveMember(0, held.epoch(), member, "", Map.of(), true))
        .toList();
  }
}
