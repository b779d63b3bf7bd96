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
import io.baton.agent.internal.health.ProgressRules;
import io.baton.agent.lock.Locks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
 * <p>As with a real agent, {@code onPassive} waits for running tasks after {@link #resign}, {@link
 * #fail} and {@link #close}, and may then be called on the last task's thread. The stop is forced
 * at the lease's {@linkplain FakeLease#demoteDeadline(Duration) demote deadline}. The differences
 * are:
 *
 * <ul>
 *   <li>{@link #activate} and {@link #passivate} take effect at once, even if tasks are running.
 *   <li>Unless a task of {@code runIfActive} is running, every stop is complete when its call
 *       returns.
 *   <li>{@link #close} does not wait for locks and jobs.
 *   <li>{@link #progress} accepts any loop until the test has called {@link #loops}.
 *   <li>If a task of {@link #runWhileActive} fails, the cause is {@link Cause#PROMOTION_FAILED}
 *       instead of {@link Cause#RESIGNED}.
 *   <li>Jobs have a manual clock.
 * </ul>
 *
 * <p>To test several members, slots, or handovers that wait for the holder, use {@link
 * TestCluster}. This class is thread-safe.
 */
public final class FakeAgent implements Agent {
  private final String group;
  private final String member;
  private final FakeRole role;
  private final FakeLocks locks = new FakeLocks();
  private final FakeJobs jobs = new FakeJobs(Instant.now(), locks);
  private volatile @Nullable Set<String> loops;
  private long position;
  private Readiness readiness = Readiness.SYNCING;
  private String readinessReason = "";

  /**
   * Creates a passive agent.
   *
   * @param group the name of its only group
   * @param member its member id
   */
  public FakeAgent(String group, String member) {
    this.group = group;
    this.member = member;
    this.role = new FakeRole(group);
  }

  // ------------------------------------------------------------------ methods for the test

  /**
   * Adds a listener that is called when the role changes.
   *
   * @return this agent
   */
  public FakeAgent listener(RoleListener listener) {
    role.addListener(listener);
    return this;
  }

  /**
   * Names the loops that the service registers with {@link io.baton.agent.AgentBuilder#progress}.
   * From then on, {@link #progress} rejects any other name, as a real agent does.
   *
   * @return this agent
   */
  public FakeAgent loops(String... names) {
    loops = Set.copyOf(List.of(names));
    return this;
  }

  /**
   * Sets whether the lease stays valid while {@link #resign} or {@link #close} waits for tasks. The
   * default is that of {@link io.baton.agent.AgentBuilder#activeDuringRelease}.
   *
   * @return this agent
   */
  public FakeAgent activeDuringRelease(boolean active) {
    role.activeDuringRelease(active);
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
  public FakeLease activate() {
    return role.activate();
  }

  /**
   * Ends the lease, and calls {@code onPassive} of each listener, without waiting for running
   * tasks. A task of {@link #runWhileActive} is interrupted. Does nothing if the agent holds no
   * lease.
   *
   * @param cause the cause to pass to the listeners
   * @throws IllegalStateException if a listener throws anything but a {@link ForcedStopException}
   */
  public void passivate(Cause cause) {
    role.passivate(cause);
  }

  /**
   * Begins a planned handover: the role is PASSIVE and no new work is admitted, but the lease stays
   * valid. A task of {@link #runWhileActive} is interrupted. Call {@link #passivate} to complete
   * the handover, or {@link #withdrawRelease} to abort it.
   *
   * @throws IllegalStateException if the agent holds no lease
   */
  public void requestRelease() {
    role.releaseRequested(true);
  }

  /**
   * Aborts the handover that {@link #requestRelease} began. Work resumes under the same epoch.
   *
   * @throws IllegalStateException if the agent holds no lease
   */
  public void withdrawRelease() {
    role.releaseRequested(false);
  }

  /**
   * Returns the message of the {@link ForcedStopException} that the last {@code onPassive} threw,
   * or empty if it threw none.
   */
  public Optional<String> forcedStop() {
    return role.forcedStop();
  }

  /** Returns the readiness that the service last reported. It is initially SYNCING. */
  public synchronized Readiness readiness() {
    return readiness;
  }

  /** Returns the position that the service last reported. It is initially 0. */
  public synchronized long position() {
    return position;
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
  public Optional<Lease> lease(String name) {
    requireOwnGroup(name);
    return role.lease();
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
  public Optional<Lease> awaitActive(String name, Duration timeout) throws InterruptedException {
    requireOwnGroup(name);
    return role.awaitActive(timeout);
  }

  @Override
  public void runWhileActive(String name, ActiveTask task) throws InterruptedException {
    requireOwnGroup(name);
    role.runWhileActive(task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(String name, LeaseTask<E> task) throws E {
    return role.runUnder(lease(name), task);
  }

  @Override
  public <E extends Exception> boolean runIfActive(String name, int slot, LeaseTask<E> task)
      throws E {
    return role.runUnder(lease(name, slot), task);
  }

  @Override
  public void resign(String name, String reason) {
    requireOwnGroup(name);
    role.stop(Cause.RESIGNED);
  }

  @Override
  public void fail(String name, String reason) {
    requireOwnGroup(name);
    role.stop(Cause.FAILED);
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
    ProgressRules.checkPosition(value);
    position = value;
  }

  @Override
  public void resyncing(String name, double done) {
    requireOwnGroup(name);
    ProgressRules.checkFraction(done);
  }

  @Override
  public void progress(String name, String loop) {
    requireOwnGroup(name);
    Set<String> known = loops;
    if (known != null && !known.contains(loop)) {
      throw ProgressRules.unknownLoop(loop);
    }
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
  public void observe(ActiveObserver observer) {
    role.observe(() -> observer.changed(group, activeMembers(group)));
  }

  @Override
  public boolean isConnected() {
    return !role.isClosed();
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

  /**
   * Refuses new work, waits for running tasks, and ends the lease. Held locks stay valid until
   * released.
   */
  @Override
  public void close() {
    jobs.close();
    var unused = locks.close();
    role.close();
  }

  /**
   * Like {@link #close}, but does not wait for tasks of {@code runIfActive}. The future completes
   * when all tasks and jobs have returned, and every lock has been released.
   */
  @Override
  public CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    jobs.close();
    return CompletableFuture.allOf(locks.close(), role.closeAsync(interruptAfter));
  }
}
