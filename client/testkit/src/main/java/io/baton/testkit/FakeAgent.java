package io.baton.testkit;

import io.baton.agent.ActiveMember;
import io.baton.agent.ActiveObserver;
import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A fake {@link Agent} for unit tests. It is the only member of one active-passive group, and the
 * test sets its role.
 *
 * <pre>{@code
 * FakeAgent agent = new FakeAgent("reports", "a").listener(service);
 * FakeLease lease = agent.activate(); // calls onActive
 * agent.passivate(Cause.RESIGNED); // calls onPassive
 * }</pre>
 *
 * <p>Listeners and observers are called on the thread that changes the role, and their exceptions
 * reach the test. The agent's {@linkplain #locks locks} work in any role, among the threads that
 * use this agent. Their first use starts daemon threads, which {@link #close} stops.
 *
 * <p>To test several members, slots, or handovers that wait for the holder, use {@link
 * TestCluster}. This class is thread-safe.
 */
public final class FakeAgent implements Agent {
  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  private final String group;
  private final String member;
  private final List<RoleListener> listeners = new ArrayList<>();
  private final List<ActiveObserver> observers = new ArrayList<>();
  private final FakeLocks locks = new FakeLocks();
  private final FakeJobs jobs = new FakeJobs(Instant.now());
  private @Nullable FakeLease lease;
  private @Nullable Thread worker;
  private boolean workerInterrupted;
  private @Nullable String forcedStop;
  private long epoch;
  private long position;
  private Readiness readiness = Readiness.SYNCING;
  private String readinessReason = "";
  private boolean closed;

  /**
   * Creates a passive agent.
   *
   * @param group the name of its only group
   * @param member its member id
   */
  public FakeAgent(String group, String member) {
    this.group = group;
    this.member = member;
  }

  // ------------------------------------------------------------------ methods for the test

  /**
   * Adds a listener that is called when the role changes.
   *
   * @return this agent
   */
  public synchronized FakeAgent listener(RoleListener listener) {
    listeners.add(listener);
    return this;
  }

  /**
   * Grants a lease under a new epoch, regardless of the member's readiness, and calls {@code
   * onActive} of each listener.
   *
   * @return the new lease
   * @throws IllegalStateException if the agent is already active or is closed, or if a listener
   *     throws
   */
  public synchronized FakeLease activate() {
    if (lease != null || closed) {
      throw new IllegalStateException(
          closed ? "the agent is closed" : "the agent is already active");
    }
    FakeLease granted = new FakeLease(group, 0, ++epoch);
    listeners.forEach(listener -> call(() -> listener.onActive(granted)));
    publishLease(granted);
    return granted;
  }

  /**
   * Ends the lease, and calls {@code onPassive} of each listener. A task of {@link #runWhileActive}
   * is interrupted. Does nothing if the agent holds no lease.
   *
   * @param cause the cause to pass to the listeners
   * @throws IllegalStateException if a listener throws anything but a {@link ForcedStopException}
   */
  public synchronized void passivate(Cause cause) {
    FakeLease ended = lease;
    if (ended != null) {
      ended.end();
      interruptWorker();
      publishLease(null);
      forcedStop = null;
      listeners.forEach(listener -> call(() -> stop(listener, ended, cause)));
    }
  }

  private synchronized void stop(RoleListener listener, Lease ended, Cause cause) throws Exception {
    try {
      listener.onPassive(ended, cause);
    } catch (ForcedStopException e) {
      forcedStop = e.getMessage();
    }
  }

  /**
   * Begins a planned handover: the role is PASSIVE and no new work is admitted, but the lease stays
   * valid. A task of {@link #runWhileActive} is interrupted. Call {@link #passivate} to complete
   * the handover, or {@link #withdrawRelease} to abort it.
   *
   * @throws IllegalStateException if the agent holds no lease
   */
  public synchronized void requestRelease() {
    FakeLease held = requireLease();
    held.releaseRequested(true);
    interruptWorker();
    publishLease(held);
  }

  /**
   * Aborts the handover that {@link #requestRelease} began. Work resumes under the same epoch.
   *
   * @throws IllegalStateException if the agent holds no lease
   */
  public synchronized void withdrawRelease() {
    FakeLease held = requireLease();
    held.releaseRequested(false);
    publishLease(held);
  }

  /**
   * Returns the message of the {@link ForcedStopException} that the last {@code onPassive} threw,
   * or empty if it threw none.
   */
  public synchronized Optional<String> forcedStop() {
    return Optional.ofNullable(forcedStop);
  }

  private synchronized FakeLease requireLease() {
    if (lease == null) {
      throw new IllegalStateException("the agent holds no lease; call activate() first");
    }
    return lease;
  }

  private synchronized void interruptWorker() {
    if (worker != null && !workerInterrupted && !worker.equals(Thread.currentThread())) {
      workerInterrupted = true;
      worker.interrupt();
    }
  }

  /** Returns the readiness that the service last reported. It is initially SYNCING. */
  public synchronized Readiness readiness() {
    return readiness;
  }

  /** Returns the position that the service last reported. It is initially 0. */
  public synchronized long position() {
    return position;
  }

  private void publishLease(@Nullable FakeLease value) {
    lease = value;
    notifyAll();
    observers.forEach(observer -> observer.changed(group, activeMembers(group)));
  }

  private interface Callback {
    void run() throws Exception;
  }

  private static void call(Callback callback) {
    try {
      callback.run();
    } catch (Exception e) {
      throw new IllegalStateException("a listener threw an exception", e);
    }
  }

  private void requireOwnGroup(String name) {
    if (!name.equals(group)) {
      throw new IllegalArgumentException("the agent does not belong to group " + name);
    }
  }

  // ------------------------------------------------------------------ methods for the service

  @Override
  public Set<String> groups() {
    return Set.of(group);
  }

  @Override
  public Role role(String name) {
    return lease(name).isPresent() ? Role.ACTIVE : Role.PASSIVE;
  }

  @Override
  public synchronized Optional<Lease> lease(String name) {
    requireOwnGroup(name);
    return Optional.<Lease>ofNullable(lease)
        .filter(held -> held.isHeld() && !held.isReleaseRequested());
  }

  @Override
  public Optional<Lease> lease(String name, int slot) {
    return lease(name).filter(held -> slot == 0 && held.isActive());
  }

  @Override
  public List<Lease> leases(String name) {
    return lease(name, 0).stream().toList();
  }

  @Override
  public Optional<ActiveMember> ownerOf(String name, String key) {
    return activeMember(name);
  }

  @Override
  public synchronized Optional<Lease> awaitActive(String name, Duration timeout)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    long remainingNanos = TimeUnit.NANOSECONDS.convert(timeout);
    while (lease(name).isEmpty() && !closed && remainingNanos > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
      remainingNanos = TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - startNanos);
    }
    return lease(name);
  }

  @Override
  public void runWhileActive(String name, ActiveTask task) throws InterruptedException {
    for (Optional<Lease> next = beginWork(name); next.isPresent(); next = beginWork(name)) {
      Cause cause = Cause.RESIGNED;
      try {
        task.run(next.get());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        cause = Cause.PROMOTION_FAILED;
      } finally {
        endWork(next.get(), cause);
      }
    }
  }

  private synchronized Optional<Lease> beginWork(String name) throws InterruptedException {
    Optional<Lease> granted = awaitActive(name, FOREVER);
    worker = granted.isPresent() ? Thread.currentThread() : null;
    return granted;
  }

  /**
   * Finishes a task, and clears the interrupt if this agent sent it. Any other interrupt stays set,
   * and ends the next wait.
   */
  private synchronized void endWork(Lease taskLease, Cause cause) {
    worker = null;
    boolean interrupted = workerInterrupted;
    workerInterrupted = false;
    if (taskLease.equals(lease) && !interrupted) {
      passivate(cause);
    } else {
      boolean unused = Thread.interrupted();
    }
  }

  @Override
  public <E extends Exception> boolean runIfActive(String name, LeaseTask<E> task) throws E {
    return run(lease(name), task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(String name, int slot, LeaseTask<E> task)
      throws E {
    return run(lease(name, slot), task);
  }

  private static <E extends Exception> boolean run(Optional<Lease> held, LeaseTask<E> task)
      throws E {
    if (held.isPresent()) {
      task.run(held.get());
    }
    return held.isPresent();
  }

  @Override
  public void resign(String name, String reason) {
    requireOwnGroup(name);
    passivate(Cause.RESIGNED);
  }

  @Override
  public void fail(String name, String reason) {
    requireOwnGroup(name);
    passivate(Cause.FAILED);
  }

  @Override
  public synchronized void setReadiness(String name, Readiness value, String reason) {
    requireOwnGroup(name);
    readiness = value;
    readinessReason = reason;
  }

  @Override
  public synchronized void position(String name, long value) {
    requireOwnGroup(name);
    position = value;
  }

  @Override
  public void resyncing(String name, double done) {
    requireOwnGroup(name);
  }

  @Override
  public void progress(String name, String loop) {
    requireOwnGroup(name);
  }

  @Override
  public Locks locks(String name) {
    requireOwnGroup(name);
    return locks;
  }

  @Override
  public FakeJobs jobs(String name) {
    requireOwnGroup(name);
    return jobs;
  }

  /** Returns the agent's jobs, whose manual clock starts at the time of the agent's creation. */
  @Override
  public FakeJobs jobs() {
    return jobs;
  }

  @Override
  public List<ActiveMember> activeMembers(String name) {
    return lease(name).stream()
        .map(held -> new ActiveMember(0, held.epoch(), member, "", Map.of(), true))
        .toList();
  }

  @Override
  public synchronized void observe(ActiveObserver observer) {
    observers.add(observer);
    observer.changed(group, activeMembers(group));
  }

  @Override
  public synchronized boolean isConnected() {
    return !closed;
  }

  @Override
  public synchronized Optional<String> problem() {
    return readiness == Readiness.UNHEALTHY ? Optional.of(readinessReason) : Optional.empty();
  }

  @Override
  public List<AgentProblem> problems() {
    return problem().map(text -> new AgentProblem(ProblemCode.NOT_READY, group, "", text)).stream()
        .toList();
  }

  /** Ends the lease at once, and refuses new locks. Held locks stay valid until released. */
  @Override
  public void close() {
    var unused = closeAsync(Duration.ZERO);
  }

  /** Like {@link #close}. The future completes when every lock has been released. */
  @Override
  public synchronized CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    closed = true;
    jobs.close();
    CompletableFuture<Void> released = locks.close();
    passivate(Cause.CLOSING);
    notifyAll();
    return released;
  }
}
