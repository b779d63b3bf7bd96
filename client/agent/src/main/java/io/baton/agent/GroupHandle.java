package io.baton.agent;

import io.baton.agent.job.Jobs;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An agent's membership in one group. Get it from {@link Agent#group()}, or by name if the agent
 * belongs to several groups. A handle needs no start and no close, and works until its agent is
 * closed or {@linkplain #leave leaves} the group.
 *
 * <pre>{@code
 * GroupHandle group = agent.group();
 * group.ready(); // compete for the lease
 * group.runScheduled("reminders", lease -> sendReminders()); // only on the active member
 * }</pre>
 *
 * <ul>
 *   <li>Leader election: {@link #runWhileActive} for a loop, {@link #runScheduled} for a timer,
 *       {@link #runIfActive(LeaseTask)} for a request, and {@link #resign()} to step down.
 *   <li>Distributed locks and scheduled jobs, in any role: {@link #locks} and {@link #jobs}.
 *   <li>Discovery: {@link #subscribe(Consumer)} for all members and their changes, {@link
 *       #activeMember}, or {@link #ownerOf} in a sharded group.
 *   <li>Health: {@link #ready}, {@link #syncing} and {@link #unhealthy}.
 * </ul>
 *
 * <p>All methods are thread-safe.
 *
 * <p>Use the handle even if the agent has one group, so that the code keeps working when it joins
 * another.
 */
public interface GroupHandle {
  /** Returns the group's name. */
  String name();

  /**
   * Returns the group's current {@code demote-deadline}, which is how long a graceful stop may
   * take. Every member knows it, whatever its role. It is 10 s until the member has first joined,
   * and keeps its last value while the member is disconnected.
   */
  Duration demoteDeadline();

  /**
   * Returns whether an operator has drained the member, which then gets no leases, locks or runs.
   */
  default boolean isDrained() {
    return false;
  }

  /**
   * Returns the member's current role in the group.
   *
   * <p>The role can change at any moment, so do not use it to guard work: {@code if (role() ==
   * ACTIVE) work();} lets two members work at once after a switchover. Use {@link
   * #runIfActive(LeaseTask)} instead, because a handover waits for that task.
   */
  default Role role() {
    return lease().isPresent() ? Role.ACTIVE : Role.PASSIVE;
  }

  /**
   * Returns the lease that the member holds in the group.
   *
   * @return the lease, or empty unless the role is {@link Role#ACTIVE}
   */
  Optional<Lease> lease();

  /**
   * Returns the same as {@link #lease()}, for a status display. Like {@link #leases}, the call does
   * not count as {@linkplain AgentBuilder#createGroup work that is bound to the role}.
   */
  default Optional<Lease> peekLease() {
    return lease();
  }

  /**
   * Returns the member's currently valid leases in the group, ordered by slot. A member of a
   * sharded group can hold several.
   *
   * <p>Like the methods that take a slot, this method indicates whether new work may begin. It
   * therefore omits leases that are {@linkplain Lease#isReleaseRequested being released}, and
   * leases that no coordinator has confirmed in time, even if {@link Lease#isHeld} is still true.
   */
  List<Lease> leases();

  /**
   * Returns the member's lease for a slot. A call does not contact the coordinators.
   *
   * @param slot the slot, counted from 0
   * @return the lease, or empty unless it is currently valid ({@link Lease#isValid}) and not being
   *     released
   */
  Optional<Lease> lease(int slot);

  /**
   * Returns whether the member has a lease for the slot that is currently valid ({@link
   * Lease#isValid}) and not being released.
   *
   * @param slot the slot, counted from 0
   */
  default boolean owns(int slot) {
    return lease(slot).isPresent();
  }

  /**
   * Verifies that the member {@linkplain #owns(int) owns} the slot.
   *
   * @param slot the slot, counted from 0
   * @return the slot's lease, which is currently valid and not being released
   * @throws NotActiveException if the member does not own the slot. The exception is {@linkplain
   *     NotActiveException#isUnconfirmed unconfirmed} if {@link Lease#isHeld} is still true
   */
  Lease assertOwns(int slot);

  /**
   * Returns the member that serves a key of a sharded group, which is the active member of
   * {@linkplain Slots#of the key's slot}.
   *
   * <p>The result comes from the agent's latest view of the group, and slots can move at any time.
   * The receiver of a request must therefore verify that it owns the slot, with {@link
   * #assertOwns}.
   *
   * @param key the key to route
   * @return the owner, or empty if no member serves the slot
   */
  Optional<ActiveMember> ownerOf(String key);

  /**
   * Runs the task as {@link #runIfActive(int, LeaseTask)} does, if this member {@linkplain #ownerOf
   * serves the key}.
   *
   * @return whether the task ran
   * @throws E if the task throws it
   */
  default <E extends Exception> boolean runIfOwned(String key, LeaseTask<E> task) throws E {
    Optional<ActiveMember> owner = ownerOf(key);
    return owner.isPresent() && runIfActive(owner.get().slot(), task);
  }

  /**
   * Blocks until the member's role in the group is {@link Role#ACTIVE}.
   *
   * @param timeout the maximum time to wait
   * @return the lease, or empty if the timeout expired or the agent was closed
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  Optional<Lease> awaitActive(Duration timeout) throws InterruptedException;

  /**
   * Runs the task on the calling thread each time the member becomes active, and blocks until the
   * agent is closed or leaves the group. For a sharded group, use {@link AgentBuilder#runPerSlot}.
   *
   * <p>The agent interrupts the thread as soon as the lease ends or its release is requested. No
   * other member gets the lease until the task has returned or the lease has expired. If a handover
   * is aborted, the task runs again, under the same epoch or a new one.
   *
   * <p>If the task returns, the agent releases the lease. If the task throws, or returns within the
   * settle time, the agent releases the lease too, and the member is not a candidate for 1 s to 4
   * s. A {@link NotActiveException} does not count as a failure: the lease is released, and the
   * member is a candidate again after 1 s.
   *
   * @param task the work to do while the member is active
   * @throws InterruptedException if something other than the agent interrupted the thread. The
   *     lease has been released
   * @throws IllegalStateException if another thread is in this method for the same group, or if the
   *     caller is itself a task of the group
   */
  void runWhileActive(ActiveTask task) throws InterruptedException;

  /**
   * Runs the task once, on the calling thread, if the member is active. From a timer, prefer {@link
   * #runScheduled}.
   *
   * <p>No other member gets the lease until the task has returned or the lease has expired, and no
   * task starts once the lease is being released. Tasks may run concurrently, and may be nested.
   *
   * <p>A planned handover, {@link #resign} and {@link Agent#close} wait for the task before they
   * call {@code onPassive}. The lease stays valid and is renewed meanwhile. A long task can poll
   * {@link Lease#isReleaseRequested} to finish early. The thread is interrupted if the stop is
   * forced (by default at the group's {@code demote-deadline}), or if the lease expires. {@link
   * Lease#isValid} becomes false a grace period earlier.
   *
   * @param <E> the checked exception that the task may throw
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it. An exception from the task does not change the member's role
   */
  <E extends Exception> boolean runIfActive(LeaseTask<E> task) throws E;

  /**
   * Runs the task once, on the calling thread, if the member {@linkplain #owns(int) owns} the slot.
   * The guarantees are those of {@link #runIfActive(LeaseTask)}.
   *
   * @param <E> the checked exception that the task may throw
   * @param slot the slot, counted from 0
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it
   */
  <E extends Exception> boolean runIfActive(int slot, LeaseTask<E> task) throws E;

  /**
   * Runs a timer's task as {@link #runIfActive(LeaseTask)} does, and counts its failures against
   * the member. A failed run is a warning. After four in a row, the member is unhealthy, and
   * another member takes over if one is fit. That ends with a successful run, or with the lease. Do
   * not use this method for requests, whose failures may be the client's.
   *
   * @param <E> the checked exception that the task may throw
   * @param name identifies the task in the status. Use one fixed name for each timer
   * @param task the work to do
   * @return whether the task ran
   * @throws E if the task throws it
   */
  default <E extends Exception> boolean runScheduled(String name, LeaseTask<E> task) throws E {
    return runIfActive(task);
  }

  /** Calls {@link #resign(String)} without a reason. */
  default void resign() {
    resign("");
  }

  /**
   * Releases the member's leases in the group gracefully, and returns immediately.
   *
   * <p>The agent calls {@code onPassive} once the tasks of {@link #runIfActive} have returned. It
   * renews the lease until {@code onPassive} has returned, and interrupts the work at the group's
   * {@code demote-deadline}. The member is not a candidate for 1 s. If the service has crashed,
   * call {@link #fail} instead.
   *
   * @param reason a human-readable reason, such as the exit code of a supervised process. It is
   *     recorded with the handover, truncated to 512 characters
   */
  void resign(String reason);

  /**
   * Reports that the service has crashed or failed, and gives up every lease held in the group.
   * Returns immediately. The agent then calls {@code onPassive} with {@link Cause#FAILED}, and that
   * call has until the lease expires.
   *
   * <p>Unlike {@link #resign}, this is a failover: it runs the failover hooks, and counts in the
   * metrics and against the flap budget. The member is not a candidate for 1 s to 4 s. Does nothing
   * if no lease is held, or if {@code onPassive} is already due.
   *
   * @param reason a human-readable reason for the history; truncated to 512 characters
   */
  void fail(String reason);

  /**
   * Leaves the group as {@link Agent#close} does, while the agent keeps its other groups. The
   * member takes no new work, leases or locks, waits for those that are in use, and hands over.
   * Then its subscriptions, checks, jobs and metrics end, and the agent can {@linkplain Agent#join
   * join} the group again. This handle stays passive for good.
   *
   * <p>Blocks until that is done, but no longer than the {@linkplain AgentBuilder#closeTimeout
   * close timeout}, shortly before which the work is interrupted. Work that outlasts the timeout
   * keeps its leases and locks until it stops. If no coordinator is connected, the agent ends the
   * membership in the background. If called from a callback or task of this group, this method
   * returns immediately. Leaving again has no effect.
   */
  void leave();

  /**
   * Begins to {@linkplain #leave leave} the group, and returns immediately.
   *
   * @param interruptAfter the time after which running tasks and callbacks are interrupted
   * @return a future that completes when the agent has left
   */
  CompletableFuture<Void> leaveAsync(Duration interruptAfter);

  /** Reports {@link Readiness#READY}: the service can take a lease. */
  default void ready() {
    setReadiness(Readiness.READY, "");
  }

  /** Reports {@link Readiness#SYNCING}: the service is catching up, and cannot take a lease. */
  default void syncing() {
    setReadiness(Readiness.SYNCING, "");
  }

  /**
   * Reports {@link Readiness#UNHEALTHY}: the service is broken, and cannot take a lease.
   *
   * @param reason a human-readable reason, on which no decision depends; truncated to 512
   *     characters
   */
  default void unhealthy(String reason) {
    setReadiness(Readiness.UNHEALTHY, reason);
  }

  /**
   * Reports whether the service can take a lease. An active member that becomes {@link
   * Readiness#UNHEALTHY} keeps its lease until a healthier member is available to take it.
   *
   * @param readiness the new readiness
   * @param reason a human-readable reason, such as the check that failed; truncated to 512
   *     characters
   */
  void setReadiness(Readiness readiness, String reason);

  /**
   * Reports how much of the service's data this member has, such as a replication offset. The
   * cluster prefers the candidate with the higher position. A member that lags by more than the
   * group's spec allows is not a candidate. The value is sent with the next keepalive, so this
   * method never blocks.
   *
   * @param position the position in a unit of the service's choice, or 0 if it is unknown
   * @throws IllegalArgumentException if the position is negative
   */
  void position(long position);

  /**
   * Reports how far the service has caught up, for display to operators. The value is sent with the
   * next keepalive, so this method never blocks.
   *
   * @param fraction the completed fraction, from 0 to 1
   * @throws IllegalArgumentException if the fraction is out of range
   */
  void resyncing(double fraction);

  /**
   * Records a heartbeat of the named loop. A call takes only nanoseconds, so the loop can make one
   * in every iteration.
   *
   * @param loop the name that was registered with {@link AgentBuilder#progress}
   * @throws IllegalArgumentException if no loop of that name is registered
   */
  void progress(String loop);

  /**
   * Returns the group's named locks, which all of its members share regardless of their roles.
   * {@link Agent#close} waits until held locks are released.
   */
  Locks locks();

  /**
   * Returns the group's jobs, which run once per due time on any of its members, regardless of
   * their roles. {@link Agent#close} waits for running jobs.
   */
  Jobs jobs();

  /**
   * Follows the group's members and holders. The subscriber gets the whole group first, and then an
   * update after each change, and whenever the view becomes stale or {@linkplain
   * GroupUpdate#isCurrent current} again. The view never goes back to an older state, unless the
   * agent moves to another cluster, such as a restarted development server.
   *
   * <p>Calls are made one at a time, on a thread of the agent. They may block without delaying
   * renewals or other subscribers; the changes of that time arrive in one update. If a call throws,
   * the exception is logged, and that call's changes are repeated within about 5 s. If the
   * repetition throws too, each member's change gets a call of its own until that succeeds, so one
   * unreachable member does not hide the others.
   *
   * <p>A subscription uses the agent's connections. Without one, the agent receives nothing about
   * passive members.
   *
   * @param subscriber the receiver of the updates
   * @return the watch, which also has the latest snapshot. Closing it, or the agent, cancels the
   *     subscription
   * @throws IllegalStateException if the agent is closed
   */
  GroupWatch subscribe(Consumer<GroupUpdate> subscriber);

  /** Calls {@link #subscribe(Consumer)} for a caller that only reads {@link GroupWatch#latest}. */
  default GroupWatch subscribe() {
    return subscribe(update -> {});
  }

  /**
   * Returns the group's active members, ordered by slot, according to the agent's latest view of
   * the group. Unlike a {@linkplain #subscribe(Consumer) subscription}, this view does not tell if
   * it is stale.
   */
  List<ActiveMember> activeMembers();

  /**
   * Returns the group's active member, according to the agent's latest view of the group. If
   * several are active, returns the first of {@link #activeMembers}.
   *
   * @return the active member, or empty if there is none
   */
  default Optional<ActiveMember> activeMember() {
    return activeMembers().stream().findFirst();
  }
}
