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
 *   GroupHandle group = agent.group();
 *   group.ready();
 *   group.runWhileActive(lease -> {
 *     while (true) {
 *       lease.assertValid();
 *       runNextJob(lease.epoch());
 *     }
 *   });
 * }
 * }</pre>
 *
 * <p>The agent has what concerns the whole process: the session, its problems, and the shutdown.
 * Everything that concerns one group is on that group's {@link GroupHandle}.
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
   * Returns the handle of the agent's only group.
   *
   * @throws IllegalStateException if the agent belongs to several groups
   */
  default GroupHandle group() {
    return group(onlyGroup());
  }

  /**
   * Returns the handle of one of the agent's groups. The call is cheap, and does not block.
   *
   * @param name the group's name
   * @throws IllegalArgumentException if the agent does not belong to that group
   */
  default GroupHandle group(String name) {
    return new AgentMethodsHandle(this, name);
  }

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
   * from becoming active. For example, no coordinator responds, {@link GroupHandle#ready} was not
   * called, a check fails, {@code onActive} threw, or an operator has drained the member. The same
   * text appears in the log and in the NOTE column of {@code baton members}.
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

  // ------------------------------------------------------------------ replaced by GroupHandle

  /** Same as {@code group(group).role()}. */
  Role role(String group);

  /** Same as {@code group(group).lease()}. */
  Optional<Lease> lease(String group);

  /** Same as {@code group(group).leases()}. */
  List<Lease> leases(String group);

  /** Same as {@code group(group).lease(slot)}. */
  Optional<Lease> lease(String group, int slot);

  /** Same as {@code group(group).owns(slot)}. */
  default boolean owns(String group, int slot) {
    return lease(group, slot).isPresent();
  }

  /** Same as {@code group(group).assertOwns(slot)}. */
  default Lease assertOwns(String group, int slot) {
    return lease(group, slot).orElseThrow(() -> new NotActiveException(group, slot, 0));
  }

  /** Same as {@code group(group).ownerOf(key)}. */
  Optional<ActiveMember> ownerOf(String group, String key);

  /** Same as {@code group(group).awaitActive(timeout)}. */
  Optional<Lease> awaitActive(String group, Duration timeout) throws InterruptedException;

  /** Same as {@code group(group).runWhileActive(task)}. */
  void runWhileActive(String group, ActiveTask task) throws InterruptedException;

  /** Same as {@code group(group).runIfActive(task)}. */
  default <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /** Same as {@code group(group).runIfActive(slot, task)}. */
  default <E extends Exception> boolean runIfActive(String group, int slot, LeaseTask<E> task)
      throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /** Same as {@code group(group).resign()}. */
  default void resign(String group) {
    resign(group, "");
  }

  /** Same as {@code group(group).resign(reason)}. */
  void resign(String group, String reason);

  /** Same as {@code group(group).fail(reason)}. */
  default void fail(String group, String reason) {
    resign(group, reason);
  }

  /** Same as {@code group(group).setReadiness(readiness, "")}. */
  default void setReadiness(String group, Readiness readiness) {
    setReadiness(group, readiness, "");
  }

  /** Same as {@code group(group).setReadiness(readiness, reason)}. */
  void setReadiness(String group, Readiness readiness, String reason);

  /** Same as {@code group(group).position(position)}. */
  void position(String group, long position);

  /** Same as {@code group(group).resyncing(fraction)}. */
  void resyncing(String group, double fraction);

  /** Same as {@code group(group).progress(loop)}. */
  void progress(String group, String loop);

  /** Same as {@code group(group).locks()}. */
  default Locks locks(String group) {
    throw new UnsupportedOperationException("locks");
  }

  /** Same as {@code group(group).jobs()}. */
  default Jobs jobs(String group) {
    throw new UnsupportedOperationException("jobs");
  }

  /** Same as {@code group(group).activeMembers()}. */
  List<ActiveMember> activeMembers(String group);

  /** Same as {@code group().role()}. */
  default Role role() {
    return role(onlyGroup());
  }

  /** Same as {@code group().lease()}. */
  default Optional<Lease> lease() {
    return lease(onlyGroup());
  }

  /** Same as {@code group().leases()}. */
  default List<Lease> leases() {
    return leases(onlyGroup());
  }

  /** Same as {@code group().owns(slot)}. */
  default boolean owns(int slot) {
    return owns(onlyGroup(), slot);
  }

  /** Same as {@code group().assertOwns(slot)}. */
  default Lease assertOwns(int slot) {
    return assertOwns(onlyGroup(), slot);
  }

  /** Same as {@code group().ownerOf(key)}. */
  default Optional<ActiveMember> ownerOf(String key) {
    return ownerOf(onlyGroup(), key);
  }

  /** Same as {@code group().awaitActive(timeout)}. */
  default Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    return awaitActive(onlyGroup(), timeout);
  }

  /** Same as {@code group().runWhileActive(task)}. */
  default void runWhileActive(ActiveTask task) throws InterruptedException {
    runWhileActive(onlyGroup(), task);
  }

  /** Same as {@code group().runIfActive(task)}. */
  default <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), task);
  }

  /** Same as {@code group().runIfActive(slot, task)}. */
  default <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), slot, task);
  }

  /** Same as {@code group().locks()}. */
  default Locks locks() {
    return locks(onlyGroup());
  }

  /** Same as {@code group().jobs()}. */
  default Jobs jobs() {
    return jobs(onlyGroup());
  }

  /** Same as {@code group().resign()}. */
  default void resign() {
    resign(onlyGroup());
  }

  /** Same as {@code group().ready()}. */
  default void ready() {
    setReadiness(onlyGroup(), Readiness.READY);
  }

  /** Same as {@code group().syncing()}. */
  default void syncing() {
    setReadiness(onlyGroup(), Readiness.SYNCING);
  }

  /** Same as {@code group().unhealthy(reason)}. */
  default void unhealthy(String reason) {
    setReadiness(onlyGroup(), Readiness.UNHEALTHY, reason);
  }

  /** Same as {@code group().unhealthy("")}. */
  default void unhealthy() {
    unhealthy("");
  }

  /** Same as {@code group().position(position)}. */
  default void position(long position) {
    position(onlyGroup(), position);
  }

  /** Same as {@code group().resyncing(fraction)}. */
  default void resyncing(double fraction) {
    resyncing(onlyGroup(), fraction);
  }

  /** Same as {@code group().progress(loop)}. */
  default void progress(String loop) {
    progress(onlyGroup(), loop);
  }

  /** Same as {@code group(group).activeMember()}. */
  default Optional<ActiveMember> activeMember(String group) {
    return activeMembers(group).stream().findFirst();
  }

  /** Same as {@code group().activeMember()}. */
  default Optional<ActiveMember> activeMember() {
    return activeMember(onlyGroup());
  }

  private String onlyGroup() {
    if (groups().size() != 1) {
      throw new IllegalStateException(
          "the agent belongs to " + groups().size() + " groups; name one with group(name)");
    }
    return groups().iterator().next();
  }
}
