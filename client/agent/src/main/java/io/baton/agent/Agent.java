package io.baton.agent;

import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.identity.MemberIds;
import io.baton.agent.lock.Locks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A process's part in its groups: it keeps a session with the coordinators, calls listeners when a
 * role changes, and tells who is active. It contends for as long as it is open: after every loss it
 * joins again by itself.
 *
 * <p>Every method may be called by any thread. Those without a group are for agents of one group
 * and throw {@link IllegalStateException} on others; those with one throw {@link
 * IllegalArgumentException} if the agent does not belong to it.
 *
 * <pre>{@code
 * try (Agent agent = Agent.builder().endpoints("n1:7000", "n2:7000", "n3:7000").group("scheduler").member("sched-a").start()) {
 *   agent.ready();
 *   agent.runWhileActive(lease -> {
 *     while (true) {
 *       lease.assertActive();
 *       runNextJob(lease.epoch());
 *     }
 *   });
 * }
 * }</pre>
 */
public interface Agent extends AutoCloseable {
  /** Describes a new agent. */
  static AgentBuilder builder() {
    return new AgentBuilder();
  }

  /**
   * Returns a valid member id for this process: the normalized host name and a suffix of eight hex
   * digits, such as {@code desktop-ab12-3f9c01d7}.
   *
   * @param stateDirectory the agent's {@linkplain AgentBuilder#stateDirectory state directory}. The
   *     suffix is derived from its absolute path and the host name, so a restarted process gets the
   *     same id. If null, the suffix is random
   */
  static String generateMemberId(@Nullable Path stateDirectory) {
    return MemberIds.generate(HostName.ofThisMachine(), stateDirectory);
  }

  /** The groups it belongs to, in the order they were named. */
  Set<String> groups();

  /**
   * What the service is in that group, now. It may be something else a moment later: work that only
   * the active may do goes into {@link #runIfActive(String, LeaseTask)}, for which a handover
   * waits. {@code if (role() == ACTIVE) work();} leaves two at work after a switchover.
   */
  Role role(String group);

  /** The lease held in that group; empty unless the role is ACTIVE. */
  Optional<Lease> lease(String group);

  /**
   * The leases held in that group and valid now, by slot; several where it is sharded. One that no
   * coordinator has confirmed in time is not among them, even where {@link Lease#isHeld} is true.
   * Nor is one that is {@linkplain Lease#isReleaseRequested being released}: like the other methods
   * that name a slot, this one says whether new work may begin.
   */
  List<Lease> leases(String group);

  /**
   * The lease of a slot; empty unless it is valid now ({@link Lease#isActive}) and not being
   * released. Takes some 2 µs.
   */
  Optional<Lease> lease(String group, int slot);

  /** Whether the lease of a slot is valid now ({@link Lease#isActive}) and not being released. */
  default boolean owns(String group, int slot) {
    return lease(group, slot).isPresent();
  }

  /**
   * The lease of a slot, which is valid now and not being released.
   *
   * @throws NotActiveException it is not; {@link NotActiveException#isUnconfirmed unconfirmed}
   *     where {@link Lease#isHeld} is still true
   */
  default Lease assertOwns(String group, int slot) {
    return lease(group, slot).orElseThrow(() -> new NotActiveException(group, slot, 0));
  }

  /**
   * Who serves a key of a sharded group, as far as this agent has heard: whoever is active for
   * {@link Slots#of its slot}. Empty while nobody is. Who is asked has to look itself ({@link
   * #assertOwns}), since slots move.
   */
  Optional<ActiveMember> ownerOf(String group, String key);

  /** Waits until the role is ACTIVE; empty if that took too long or the agent was closed. */
  Optional<Lease> awaitActive(String group, Duration timeout) throws InterruptedException;

  /**
   * Runs the task on this thread each time the role is ACTIVE, until the agent is closed. The
   * thread is interrupted as soon as the lease ends or its release is requested, and nobody else
   * gets the lease before the task has returned or the lease has run out. If a handover is aborted,
   * the task runs again, under the same epoch or a new one. A task that returns gives the lease
   * back; one that throws does too, and the member is no candidate for 1 s to 30 s. A {@link
   * NotActiveException} is no failure: the lease goes back, and the member is a candidate again
   * after 1 s.
   *
   * @throws InterruptedException somebody else interrupted the thread; the lease has been given
   *     back
   * @throws IllegalStateException another thread is in here for the same group
   */
  void runWhileActive(String group, ActiveTask task) throws InterruptedException;

  /**
   * Runs a piece of work now, on this thread, if the role is ACTIVE: what a timer calls. Nobody
   * else gets the lease before it has returned or the lease has run out, and none begins once the
   * lease is about to move. Several may run at once, and one within the other. What it throws
   * reaches the caller and changes no role.
   *
   * <p>A planned handover, {@link #resign} and {@link #close} wait for the task, and its lease
   * stays valid and is renewed meanwhile; onPassive follows. A long task can poll {@link
   * Lease#isReleaseRequested} to finish early. The thread is interrupted if the stop is forced (by
   * default at the group's {@code demote-deadline}), or if the lease runs out.
   *
   * @return whether it ran
   */
  default <E extends Exception> boolean runIfActive(String group, LeaseTask<E> task) throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /** As above, if the agent {@linkplain #owns(String, int) owns} that slot. */
  default <E extends Exception> boolean runIfActive(String group, int slot, LeaseTask<E> task)
      throws E {
    throw new UnsupportedOperationException("runIfActive");
  }

  /** As {@link #resign(String, String)}, without a reason. */
  default void resign(String group) {
    resign(group, "");
  }

  /**
   * Gives back what is held in that group. Returns at once; onPassive follows when the tasks of
   * {@link #runIfActive} have returned. The lease is renewed until then and during onPassive, for
   * up to the group's {@code demote-deadline}. The member is no candidate for 1 s. If the service
   * has crashed, call {@link #fail} instead.
   *
   * @param why for people, such as the exit code and the last lines of a process that the service
   *     watches over; cut at 512 characters. The record of the handover holds it
   */
  void resign(String group, String why);

  /**
   * Reports that the service has crashed or failed, and gives up every lease held in the group.
   * Returns at once; onPassive follows with {@link Cause#FAILED}, and has until the lease runs out.
   *
   * <p>Unlike {@link #resign}, this is a failover: it runs the failover hooks, and counts in the
   * metrics and against the flap budget. The member is not a candidate for 1 s to 30 s. Does
   * nothing if no lease is held, or if onPassive is already due.
   *
   * @param reason shown in the history; truncated to 512 characters
   */
  default void fail(String group, String reason) {
    resign(group, reason);
  }

  /** As {@link #setReadiness(String, Readiness, String)}, without a reason. */
  default void setReadiness(String group, Readiness readiness) {
    setReadiness(group, readiness, "");
  }

  /**
   * Says whether the service can take a lease. An active that is UNHEALTHY keeps its lease until
   * somebody healthier is there to have it.
   *
   * @param why for people, such as the check that failed; cut at 512 characters
   */
  void setReadiness(String group, Readiness readiness, String why);

  /**
   * Says how much of the service's data this member has, in a count of the service's own: of two
   * candidates the one that has more is preferred, and one that is too far behind is none, by the
   * group's spec. Told with the next keepalive; never blocks.
   *
   * @param position 0: not said
   * @throws IllegalArgumentException below 0
   */
  void position(String group, long position);

  /**
   * Says how far the service is with catching up, for people. Told with the next keepalive; never
   * blocks.
   *
   * @param done from 0 to 1
   * @throws IllegalArgumentException beyond that
   */
  void resyncing(String group, double done);

  /**
   * A loop of the service has come round; see {@link AgentBuilder#progress}. Takes nanoseconds.
   *
   * @throws IllegalArgumentException no loop of that name is watched
   */
  void progress(String group, String loop);

  /**
   * Locks by name that the members of that group share, whatever their roles. {@link #close} waits
   * for those that are held.
   */
  default Locks locks(String group) {
    throw new UnsupportedOperationException("locks");
  }

  /** Everyone who is active in that group, by slot, as far as this agent has heard. */
  List<ActiveMember> activeMembers(String group);

  /** Has an observer told of every change from now on, and of the present state at once. */
  void observe(ActiveObserver observer);

  /** Whether the session is in touch with the coordinators. */
  boolean isConnected();

  /**
   * What keeps the agent from working, or its members from being active: no coordinator answers,
   * {@link #ready} was not called, a check fails, onActive threw, an operator has drained it. The
   * log has the same words, and the NOTE of {@code baton members}. Empty if nothing is known, as
   * for a member that stands by. For people.
   */
  Optional<String> problem();

  /**
   * Shuts down gracefully. The agent takes no new work, leases or locks, and waits for running
   * tasks, onPassive and held locks while it keeps renewing. Then it releases everything, so that
   * the successors start at once.
   *
   * <p>Blocks until that is done, for the {@linkplain AgentBuilder#closeTimeout close timeout} at
   * most; an interrupt does not end the wait. After the timeout the agent logs an error and stops
   * renewing. It does not release what is still in use, so that lasts until the TTL has run out.
   *
   * <p>From within a callback or a task of this agent it returns at once, and the rest follows when
   * that has returned. Closing again does nothing.
   */
  @Override
  void close();

  /**
   * Begins a graceful shutdown that never gives up, and returns at once. The agent admits no new
   * work, leases or locks. It keeps renewing for as long as guarded work runs or a lock is held,
   * and then releases everything. Use it if something else, such as a framework or an orchestrator,
   * decides when the process ends. It does not keep the JVM alive.
   *
   * <p>The first call of this method or of {@link #close} decides how the agent shuts down. After
   * this method, {@code close()} of the agent and of its runtime return at once, and renewal goes
   * on. A lease can still be lost as at any other time: if no coordinator renews it, or if a
   * handover that the cluster requested is forced at the group's {@code demote-deadline}.
   *
   * <p>The default implementation calls {@link #close} on a daemon thread.
   *
   * @param interruptAfter tasks and callbacks that still run after this time are interrupted, and
   *     still waited for. Holders of locks are never interrupted
   * @return completes when all work has ended and everything is released. Cancelling it has no
   *     effect on the agent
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

  // ------------------------------------------------------------------ for agents of one group

  /** As {@link #role(String)}. */
  default Role role() {
    return role(onlyGroup());
  }

  /** As {@link #lease(String)}. */
  default Optional<Lease> lease() {
    return lease(onlyGroup());
  }

  /** As {@link #leases(String)}. */
  default List<Lease> leases() {
    return leases(onlyGroup());
  }

  /** As {@link #owns(String, int)}. */
  default boolean owns(int slot) {
    return owns(onlyGroup(), slot);
  }

  /** As {@link #assertOwns(String, int)}. */
  default Lease assertOwns(int slot) {
    return assertOwns(onlyGroup(), slot);
  }

  /** As {@link #ownerOf(String, String)}. */
  default Optional<ActiveMember> ownerOf(String key) {
    return ownerOf(onlyGroup(), key);
  }

  /** As {@link #awaitActive(String, Duration)}. */
  default Optional<Lease> awaitActive(Duration timeout) throws InterruptedException {
    return awaitActive(onlyGroup(), timeout);
  }

  /** As {@link #runWhileActive(String, ActiveTask)}. */
  default void runWhileActive(ActiveTask task) throws InterruptedException {
    runWhileActive(onlyGroup(), task);
  }

  /** As {@link #runIfActive(String, LeaseTask)}. */
  default <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), task);
  }

  /** As {@link #runIfActive(String, int, LeaseTask)}. */
  default <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E {
    return runIfActive(onlyGroup(), slot, task);
  }

  /** As {@link #locks(String)}. */
  default Locks locks() {
    return locks(onlyGroup());
  }

  /** As {@link #resign(String)}. */
  default void resign() {
    resign(onlyGroup());
  }

  /** The service can take a lease. */
  default void ready() {
    setReadiness(onlyGroup(), Readiness.READY);
  }

  /** The service catches up and can't take a lease. */
  default void syncing() {
    setReadiness(onlyGroup(), Readiness.SYNCING);
  }

  /** The service is broken and can't take a lease; {@code why} is for people. */
  default void unhealthy(String why) {
    setReadiness(onlyGroup(), Readiness.UNHEALTHY, why);
  }

  /** The service is broken and can't take a lease. */
  default void unhealthy() {
    unhealthy("");
  }

  /** As {@link #position(String, long)}. */
  default void position(long position) {
    position(onlyGroup(), position);
  }

  /** As {@link #resyncing(String, double)}. */
  default void resyncing(double done) {
    resyncing(onlyGroup(), done);
  }

  /** As {@link #progress(String, String)}. */
  default void progress(String loop) {
    progress(onlyGroup(), loop);
  }

  /** Who is active in that group; empty if nobody is, as far as this agent has heard. */
  default Optional<ActiveMember> activeMember(String group) {
    return activeMembers(group).stream().findFirst();
  }

  /** As {@link #activeMember(String)}. */
  default Optional<ActiveMember> activeMember() {
    return activeMember(onlyGroup());
  }

  private String onlyGroup() {
    if (groups().size() != 1) {
      throw new IllegalStateException(
          "the agent belongs to " + groups().size() + " groups; name one");
    }
    return groups().iterator().next();
  }
}
