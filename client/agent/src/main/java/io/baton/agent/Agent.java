package io.baton.agent;

import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.identity.MemberIds;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The client that a process uses to take part in one or more groups. An agent maintains a session
 * with the coordinators, calls listeners when a role changes, and reports which members are active.
 * It competes for leases for as long as it is open, and rejoins automatically after it loses a
 * membership.
 *
 * <pre>{@code
 * try (Agent agent =
 *     Agent.builder()
 *         .endpoints("n1:7000", "n2:7000", "n3:7000")
 *         .group("scheduler")
 *         .member("sched-a")
 *         .start()) {
 *   agent.ready();
 *   agent.runWhileActive(lease -> {
 *     while (true) {
 *       lease.assertActive();
 *       runNextJob(lease.epoch());
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>Methods that take a group name throw {@link IllegalArgumentException} if the agent does not
 * belong to that group. Their shorthands without a group name are for agents with exactly one
 * group, and throw {@link IllegalStateException} otherwise.
 *
 * <p>All methods are thread-safe.
 */
public interface Agent extends AutoCloseable {
  /** Returns a builder for a new agent. */
  static AgentBuilder builder() {
    return new AgentBuilder();
  }

  /**
   * Returns a valid member id for this process: the normalized host name and a suffix of eight hex
   * digits, such as {@code desktop-ab12-3f9c01d7}.
   *
   * @param stateDirectory the agent's {@linkplain AgentBuilder#stateDirectory(Path) state
   *     directory}. The suffix is derived from its absolute path and the host name, so a restarted
   *     process gets the same id. If null, the suffix is random
   */
  static String generateMemberId(@Nullable Path stateDirectory) {
    return MemberIds.generate(HostName.ofThisMachine(), stateDirectory);
  }

  /**
   * Returns the names of the agent's groups, in the order in which they were added to the builder.
   */
  Set<String> groups();

  /**
   * Returns the member's current role in the group.
   *
   * <p>The role can change at any moment, so do not use it to guard work: {@code if (role() ==
   * ACTIVE) work();} lets two members work at once after a switchover. Use {@link
   * #runIfActive(String, LeaseTask)} instead, because a handover waits for that task.
   *
   * @param group the group's name
   */
  Role role(String group);

  /**
   * Returns the lease that the member holds in the group.
   *
   * @param group the group's name
   * @return the lease, or empty unless the role is {@link Role#ACTIVE}
   */
  Optional<Lease> lease(String group);

  /**
   * Returns the member's currently valid leases in the group, ordered by slot. A member of a
   * sharded group can hold several.
   *
   * <p>Like the methods that take a slot, this method indicates whether new work may begin. It
   * therefore omits leases that are {@linkplain Lease#isReleaseRequested being released}, and
   * leases that no coordinator has confirmed in time, even if {@link Lease#isHeld} is still true.
   *
   * @param group the group's name
   */
  List<Lease> leases(String group);

  /**
   * Returns the member's lease for a slot. A call takes about 2 µs.
   *
   * @param group the group's name
   * @param slot the slot, counted from 0
   * @return the lease, or empty unless it is currently valid ({@link Lease#isActive}) and not being
   *     released
   */
  Optional<Lease> lease(String group, int slot);

  /**
   * Returns whether the member has a lease for the slot that is currently valid ({@link
   * Lease#isActive}) and not being released.
   *
   * @param group the group's name
   * @param slot the slot, counted from 0
   */
  default boolean owns(String group, int slot) {
    return lease(group, slot).isPresent();
  }

  /**
   * Verifies that the member {@linkplain #owns(String, int) owns} the slot.
   *
   * @param group the group's name
   * @param slot the slot, counted from 0
   * @return the slot's lease, which is currently valid and not being released
   * @throws NotActiveException if the member does not own the slot. The exception is {@linkplain
   *     NotActiveException#isUnconfirmed unconfirmed} if {@link Lease#isHeld} is still true
   */
  default Lease assertOwns(String group, int slot) {
    return lease(group, slot).orElseThrow(() -> new NotActiveException(group, slot, 0));
  }

  /**
   * Returns the member that serves a key of a sharded group, which is the active member of
   * {@linkplain Slots#of the key's slot}.
   *
   * <p>The result comes from the agent's latest view of the group, and slots can move at any time.
   * The receiver of a request must therefore verify that it owns the slot, with {@link
   * #assertOwns}.
   *
   * @param group the group's name
   * @param key the key to route
   * @return the owner, or empty if no member serves the slot
   */
  Optional<ActiveMember> ownerOf(String group, String key);

  /**
   * Blocks until the member's role in the group is {@link Role#ACTIVE}.
   *
   * @param group the group's name
   * @param timeout the maximum time to wait
   * @return the lease, or empty if the timeout expired or the agent was closed
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  Optional<Lease> awaitActive(String group, Duration timeout) throws InterruptedException;

  /**
   * Runs the task on the calling thread each time the member becomes active, and blocks until the
   * agent is closed.
   *
   * <p>The agent interrupts the thread as soon as the lease ends or its release is requested. No
   * other member gets the lease until the task has returned or the lease has expired. If a handover
   * is aborted, the task runs again, under the same epoch or a new one.
   *
   * <p>If the task returns, the agent releases the lease. If the task throws, the agent releases
   * the lease too, and the member is not a candidate for 1 s to 30 s. A {@link NotActiveException}
   * does not count as a failure: the lease is released, and the member is a candidate again after 1
   * s.
   *
   * @param group the group's name
   * @param task the work to do while the member is active
   * @throws InterruptedException if something other than the agent interrupted the thread. The
   *     lease has been released
   * @throws IllegalStateException if another thread is in this method for the same group, or if the
   *     caller is itself a task of the group
   */
  void runWhileActive(String group, ActiveTask task) throws InterruptedException;

  /**
   * Runs the task once, on the calling thread, if the member is active. This is the method to call
   * from a timer.
   *
   * <p>No other member gets the lease until the task has returned or the lease has expired, and no
   * task starts once the lease is being released. Tasks may run concurrently, and may be nested.
   *
   * <p>A planned handover, {@link #resign} and {@link #close} wait for the task before they call
   * {@code onPassive}. The lease stays valid and is renewed meanwhile. A long task can poll {@link
   * Lease#isReleaseRequested} to finish early. The thread is interrupted if the stop is forced (by
   * default at the group's {@code demote-deadline}), or if the lease expires. {@link
   * Lease#isActive} becomes false a grace period earlier.
   *
   * @param <E> the checked exception that the task may throw
   * @param group the group's name
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it. An exception from the task does not change the member's role
   */
  default <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /**
   * Runs the task once, on the calling thread, if the member {@linkplain #owns(String, int) owns}
   * the slot. The guarantees are those of {@link #runIfActive(String, LeaseTask)}.
   *
   * @param <E> the checked exception that the task may throw
   * @param group the group's name
   * @param slot the slot, counted from 0
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it
   */
  default <E extends Exception> boolean runIfActive(String group, int slot, LeaseTask<E> task)
      throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /** Calls {@link #resign(String, String)} without a reason. */
  default void resign(String group) {
    resign(group, "");
  }

  /**
   * Releases the member's leases in the group gracefully, and returns immediately.
   *
   * <p>The agent calls {@code onPassive} once the tasks of {@link #runIfActive} have returned. It
   * renews the lease until {@code onPassive} has returned, for up to the group's {@code
   * demote-deadline}. The member is not a candidate for 1 s. If the service has crashed, call
   * {@link #fail} instead.
   *
   * @param group the group's name
   * @param reason a human-readable reason, such as the exit code and last output of a supervised
   *     process. It is recorded with the handover, truncated to 512 characters
   */
  void resign(String group, String reason);

  /**
   * Reports that the service has crashed or failed, and gives up every lease held in the group.
   * Returns immediately. The agent then calls {@code onPassive} with {@link Cause#FAILED}, and that
   * call has until the lease expires.
   *
   * <p>Unlike {@link #resign}, this is a failover: it runs the failover hooks, and counts in the
   * metrics and against the flap budget. The member is not a candidate for 1 s to 30 s. Does
   * nothing if no lease is held, or if {@code onPassive} is already due.
   *
   * @param group the group's name
   * @param reason a human-readable reason for the history; truncated to 512 characters
   */
  default void fail(String group, String reason) {
    resign(group, reason);
  }

  /** Calls {@link #setReadiness(String, Readiness, String)} without a reason. */
  default void setReadiness(String group, Readiness readiness) {
    setReadiness(group, readiness, "");
  }

  /**
   * Reports whether the service can take a lease. An active member that becomes {@link
   * Readiness#UNHEALTHY} keeps its lease until a healthier member is available to take it.
   *
   * @param group the group's name
   * @param readiness the new readiness
   * @param reason a human-readable reason, such as the check that failed; truncated to 512
   *     characters
   */
  void setReadiness(String group, Readiness readiness, String reason);

  /**
   * Reports how much of the service's data this member has, such as a replication offset. The
   * cluster prefers the candidate with the higher position. A member that lags by more than the
   * group's spec allows is not a candidate. The value is sent with the next keepalive, so this
   * method never blocks.
   *
   * @param group the group's name
   * @param position the position in a unit of the service's choice, or 0 if it is unknown
   * @throws IllegalArgumentException if the position is negative
   */
  void position(String group, long position);

  /**
   * Reports how far the service has caught up, for display to operators. The value is sent with the
   * next keepalive, so this method never blocks.
   *
   * @param group the group's name
   * @param fraction the completed fraction, from 0 to 1
   * @throws IllegalArgumentException if the fraction is out of range
   */
  void resyncing(String group, double fraction);

  /**
   * Records a heartbeat of the named loop. A call takes only nanoseconds, so the loop can make one
   * in every iteration.
   *
   * @param group the group's name
   * @param loop the name that was registered with {@link AgentBuilder#progress}
   * @throws IllegalArgumentException if no loop of that name is registered
   */
  void progress(String group, String loop);

  /**
   * Returns the group's named locks, which all of its members share regardless of their roles.
   * {@link #close} waits until held locks are released.
   *
   * @param group the group's name
   */
  default Locks locks(String group) {
    throw new UnsupportedOperationException("locks");
  }

  /**
   * Returns the group's jobs, which run once per due time on any of its members, regardless of
   * their roles. {@link #close} waits for running jobs.
   *
   * @param group the group's name
   */
  default Jobs jobs(String group) {
    throw new UnsupportedOperationException("jobs");
  }

  /**
   * Returns the group's active members, ordered by slot, according to the agent's latest view of
   * the group.
   *
   * @param group the group's name
   */
  List<ActiveMember> activeMembers(String group);

  /**
   * Registers an observer for all of the agent's groups. The observer receives the current state
   * immediately, and then every change.
   *
   * @param observer the observer to notify
   */
  void observe(ActiveObserver observer);

  /** Returns whether the agent's session is connected to the coordinators. */
  boolean isConnected();

  /**
   * Returns a human-readable description of what prevents the agent from working, or its members
   * from becoming active. For example, no coordinator responds, {@link #ready} was not called, a
   * check fails, {@code onActive} threw, or an operator has drained the member. The same text
   * appears in the log and in the NOTE column of {@code baton members}.
   *
   * @return the problem, or empty if none is known, as for a healthy passive member
   */
  Optional<String> problem();

  /**
   * Returns what {@link #problem} describes, with a code for each problem. The list also says why a
   * group's latest request for a lock or a job was rejected, unless the lock was merely taken. The
   * agent retries whatever the code is, so a program that prefers to give up can check this list:
   *
   * <pre>{@code
   * boolean rejected = agent.problems().stream().anyMatch(p -> p.code() == ProblemCode.DENIED);
   * }</pre>
   *
   * @return the problem of the whole agent if there is one, and otherwise those of its groups
   */
  default List<AgentProblem> problems() {
    return problem().map(text -> new AgentProblem(ProblemCode.UNKNOWN, text)).stream().toList();
  }

  /**
   * Shuts down gracefully. The agent takes no new work, leases or locks. It keeps renewing while it
   * waits for running tasks, {@code onPassive} and held locks. Then it releases everything, so that
   * the successors can start immediately.
   *
   * <p>Blocks until the shutdown is complete, but no longer than the {@linkplain
   * AgentBuilder#closeTimeout(Duration) close timeout}. An interrupt does not end the wait. After
   * the timeout the agent logs an error and stops renewing. It does not release leases and locks
   * that are still in use, so these last until their TTL expires.
   *
   * <p>If called from a callback or task of this agent, this method returns immediately, and the
   * shutdown continues once that callback or task has returned. Closing again has no effect.
   */
  @Override
  void close();

  /**
   * Begins a graceful shutdown without a timeout, and returns immediately. The agent admits no new
   * work, leases or locks. It keeps renewing for as long as guarded work runs or a lock is held,
   * and then releases everything. Use this method if something else, such as a framework or an
   * orchestrator, decides when the process exits. It does not keep the JVM alive.
   *
   * <p>The first call of this method or of {@link #close} decides how the agent shuts down. After
   * this method, {@code close()} of the agent and of its runtime return immediately, and renewal
   * continues. A lease can still be lost as at any other time: if no coordinator renews it, or if a
   * handover that the cluster requested is forced at the group's {@code demote-deadline}.
   *
   * <p>The default implementation calls {@link #close} on a daemon thread.
   *
   * @param interruptAfter the time after which running tasks and callbacks are interrupted. The
   *     agent still waits for them. Lock holders are never interrupted
   * @return a future that completes when all work has ended and everything is released. Cancelling
   *     it has no effect on the agent
   */
  default CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    return CompletableFuture.runAsync(
        this::close,
        task -> {
          Thread thread = new Thread(task, "baton-close");
          thread.setDaemon(true);
          thread.start();
        });
  }

  // ------------------------------------------------------------------ single-group shorthands

  /** Calls {@link #role(String)} for the agent's only group. */
  default Role role() {
    return role(onlyGroup());
  }

  /** Calls {@link #lease(String)} for the agent's only group. */
  default Optional<Lease> lease() {
    return lease(onlyGroup());
  }

  /** Calls {@link #leases(String)} for the agent's only group. */
  default List<Lease> leases() {
    return leases(onlyGroup());
  }

  /** Calls {@link #owns(String, int)} for the agent's only group. */
  default boolean owns(int slot) {
    return owns(onlyGroup(), slot);
  }

  /** Calls {@link #assertOwns(String, int)} for the agent's only group. */
  default Lease assertOwns(int slot) {
    return assertOwns(onlyGroup(), slot);
  }

  /** Calls {@link #ownerOf(String, String)} for the agent's only group. */
  default Optional<ActiveMember> ownerOf(String key) {
    return ownerOf(onlyGroup(), key);
  }

  /** Calls {@link #awaitActive(String, Duration)} for the agent's only group. */
  default Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    return awaitActive(onlyGroup(), timeout);
  }

  /** Calls {@link #runWhileActive(String, ActiveTask)} for the agent's only group. */
  default void runWhileActive(ActiveTask task) throws InterruptedException {
    runWhileActive(onlyGroup(), task);
  }

  /** Calls {@link #runIfActive(String, LeaseTask)} for the agent's only group. */
  default <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), task);
  }

  /** Calls {@link #runIfActive(String, int, LeaseTask)} for the agent's only group. */
  default <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), slot, task);
  }

  /** Calls {@link #locks(String)} for the agent's only group. */
  default Locks locks() {
    return locks(onlyGroup());
  }

  /** Calls {@link #jobs(String)} for the agent's only group. */
  default Jobs jobs() {
    return jobs(onlyGroup());
  }

  /** Calls {@link #resign(String)} for the agent's only group. */
  default void resign() {
    resign(onlyGroup());
  }

  /** Reports {@link Readiness#READY} in the agent's only group: the service can take a lease. */
  default void ready() {
    setReadiness(onlyGroup(), Readiness.READY);
  }

  /**
   * Reports {@link Readiness#SYNCING} in the agent's only group: the service is catching up and
   * cannot take a lease.
   */
  default void syncing() {
    setReadiness(onlyGroup(), Readiness.SYNCING);
  }

  /**
   * Reports {@link Readiness#UNHEALTHY} in the agent's only group: the service is broken and cannot
   * take a lease.
   *
   * @param reason a human-readable reason; truncated to 512 characters
   */
  default void unhealthy(String reason) {
    setReadiness(onlyGroup(), Readiness.UNHEALTHY, reason);
  }

  /** Calls {@link #unhealthy(String)} without a reason. */
  default void unhealthy() {
    unhealthy("");
  }

  /** Calls {@link #position(String, long)} for the agent's only group. */
  default void position(long position) {
    position(onlyGroup(), position);
  }

  /** Calls {@link #resyncing(String, double)} for the agent's only group. */
  default void resyncing(double fraction) {
    resyncing(onlyGroup(), fraction);
  }

  /** Calls {@link #progress(String, String)} for the agent's only group. */
  default void progress(String loop) {
    progress(onlyGroup(), loop);
  }

  /**
   * Returns the group's active member, according to the agent's latest view of the group. If
   * several are active, returns the first of {@link #activeMembers}.
   *
   * @param group the group's name
   * @return the active member, or empty if there is none
   */
  default Optional<ActiveMember> activeMember(String group) {
    return activeMembers(group).stream().findFirst();
  }

  /** Calls {@link #activeMember(String)} for the agent's only group. */
  default Optional<ActiveMember> activeMember() {
    return activeMember(onlyGroup());
  }

  private String onlyGroup() {
    if (groups().size() != 1) {
      throw new IllegalStateException(
          "the agent belongs to "
              + groups().size()
              + " groups; use the method that takes a group name");
    }
    return groups().iterator().next();
  }
}
