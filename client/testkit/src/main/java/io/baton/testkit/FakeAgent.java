package io.baton.testkit;

import io.baton.agent.ActiveObserver;
import io.baton.agent.ActiveTask;
import io.baton.agent.Agent;
import io.baton.agent.AgentProblem;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.GroupBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.ProblemCode;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.definition.GroupDefinition;
import io.baton.agent.internal.definition.GroupSettings;
import io.baton.agent.internal.settings.GroupDefaults;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A fake {@link Agent} for unit tests. It is the only member of one active-passive group, and the
 * test sets its role. A group that the service {@linkplain #join joins} later has {@linkplain
 * #joined a fake of its own}.
 *
 * <pre>{@code
 * FakeAgent agent = new FakeAgent("reports", "a").listener(service);
 * FakeLease lease = agent.activate(); // calls onActive
 * agent.passivate(Cause.RESIGNED); // calls onPassive
 * }</pre>
 *
 * <p>Listeners, observers and subscribers are called on the thread that changes the role, and their
 * exceptions reach the test. The agent's {@linkplain GroupHandle#locks locks} work in any role,
 * among the threads that use this agent. Their first use starts daemon threads, which {@link
 * #close} stops.
 *
 * <p>As with a real agent, {@code onPassive} waits for running tasks after {@link
 * GroupHandle#resign}, {@link GroupHandle#fail} and {@link #close}, and may then be called on the
 * last task's thread. The stop is forced at the lease's {@linkplain
 * FakeLease#demoteDeadline(Duration) demote deadline}. The differences are:
 *
 * <ul>
 *   <li>{@link #activate} and {@link #passivate} take effect at once, even if tasks are running.
 *   <li>Unless a task of {@code runIfActive} is running, every stop is complete when its call
 *       returns.
 *   <li>{@link #close} does not wait for locks and jobs.
 *   <li>{@link GroupHandle#progress} accepts any loop until the test has called {@link #loops}.
 *   <li>If a task of {@link GroupHandle#runWhileActive} fails, the cause is {@link
 *       Cause#PROMOTION_FAILED} instead of {@link Cause#RESIGNED}.
 *   <li>Requests are admitted before an {@link io.baton.agent.OpeningTask} has opened, and a
 *       handover interrupts it at once.
 *   <li>Jobs have a manual clock.
 * </ul>
 *
 * <p>To test several members, slots, or handovers that wait for the holder, use {@link
 * TestCluster}. This class is thread-safe.
 */
public final class FakeAgent implements Agent {
  private final FakeRole role;
  private final FakeLocks locks;
  private final FakeJobs jobs;
  private final FakeGroup group;
  private final String member;
  private final Map<String, FakeAgent> joined = Collections.synchronizedMap(new LinkedHashMap<>());
  private final List<ActiveObserver> observers = new CopyOnWriteArrayList<>();
  private volatile boolean closing;

  /**
   * Creates a passive agent.
   *
   * @param group the name of its only group
   * @param member its member id
   */
  public FakeAgent(String group, String member) {
    this.member = member;
    this.role = new FakeRole(group);
    this.locks = new FakeLocks(group);
    this.jobs = new FakeJobs(Instant.now(), locks);
    this.group = new FakeGroup(group, member, role, locks, jobs);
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
   * Runs the task on a thread of its own each time the agent is activated, as {@link
   * io.baton.agent.AgentBuilder#runPerSlot} does. The fake has only slot 0.
   *
   * @return this agent
   */
  public FakeAgent runPerSlot(ActiveTask task) {
    Thread.ofPlatform()
        .daemon()
        .name("baton-" + group.name() + "-0")
        .start(() -> runUntilClosed(task));
    return this;
  }

  private void runUntilClosed(ActiveTask task) {
    while (!role.isClosed()) {
      try {
        role.runWhileActive(task);
      } catch (InterruptedException e) {
        // The task was interrupted by itself or by the test, which ends only its lease.
      }
    }
  }

  /**
   * Returns the fake of a group that the service has {@linkplain #join joined}, to set its role.
   *
   * @throws IllegalArgumentException if the service has not joined that group, or has left it
   */
  public FakeAgent joined(String name) {
    FakeAgent other = joined.get(name);
    if (other == null || other.group.hasLeft()) {
      throw new IllegalArgumentException("the agent does not belong to group " + name);
    }
    return other;
  }

  /**
   * Names the loops that the service registers with {@link io.baton.agent.AgentBuilder#progress}.
   * From then on, {@link GroupHandle#progress} rejects any other name, as a real agent does.
   *
   * @return this agent
   */
  public FakeAgent loops(String... names) {
    group.loops(Set.copyOf(List.of(names)));
    return this;
  }

  /**
   * Sets the group's {@code demote-deadline}, for the current lease and later ones. The default is
   * 10 s.
   *
   * @return this agent
   */
  public FakeAgent demoteDeadline(Duration time) {
    role.demoteDeadline(time);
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
   * tasks. A task of {@link GroupHandle#runWhileActive} is interrupted. Does nothing if the agent
   * holds no lease.
   *
   * @param cause the cause to pass to the listeners
   * @throws IllegalStateException if a listener throws anything but a {@link ForcedStopException}
   */
  public void passivate(Cause cause) {
    role.passivate(cause);
  }

  /**
   * Begins a planned handover: the role is PASSIVE and no new work is admitted, but the lease stays
   * valid. A task of {@link GroupHandle#runWhileActive} is interrupted. Call {@link #passivate} to
   * complete the handover, or {@link #withdrawRelease} to abort it.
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
  public Readiness readiness() {
    return group.readiness();
  }

  /** Returns the position that the service last reported. It is initially 0. */
  public long position() {
    return group.position();
  }

  // ------------------------------------------------------------------ methods for the service

  @Override
  public Set<String> groups() {
    Set<String> names = new LinkedHashSet<>();
    all().forEach(each -> names.add(each.group.name()));
    return Collections.unmodifiableSet(names);
  }

  /** Returns this fake and those of the joined groups, unless they have left. */
  private List<FakeAgent> all() {
    return Stream.concat(Stream.of(this), List.copyOf(joined.values()).stream())
        .filter(each -> !each.group.hasLeft())
        .toList();
  }

  @Override
  public GroupHandle group() {
    return group.hasLeft() ? Agent.super.group() : group;
  }

  @Override
  public GroupHandle group(String name) {
    return name.equals(group.name()) && !group.hasLeft() ? group : joined(name).group;
  }

  /** The member is passive until the test activates the {@linkplain #joined group's fake}. */
  @Override
  public GroupHandle join(String name, Consumer<GroupBuilder> settings) {
    GroupSettings configured = GroupDefinition.configure(name, settings, GroupDefaults.of(member));
    FakeAgent other = new FakeAgent(name, configured.member());
    synchronized (joined) {
      if (closing || groups().contains(name)) {
        throw new IllegalStateException(
            "cannot join group "
                + name
                + (closing ? ": the agent is shutting down" : ": the agent belongs to it"));
      }
      joined.values().removeIf(each -> each.group.hasLeft());
      joined.put(name, other);
    }
    other.listener(new BlockingListener(configured.listener()));
    other.group.setReadiness(configured.readiness(), "");
    Optional.ofNullable(configured.slotTask()).ifPresent(other::runPerSlot);
    observers.forEach(other::observe);
    return other.group;
  }

  /** Returns the agent's jobs, whose manual clock starts at the time of the agent's creation. */
  public FakeJobs jobs() {
    return jobs;
  }

  @Override
  public void observe(ActiveObserver observer) {
    observers.add(observer);
    for (FakeAgent each : all()) {
      each.role.observe(() -> observer.changed(each.group.name(), each.group.activeMembers()));
    }
  }

  @Override
  public boolean isConnected() {
    return !closing || all().stream().anyMatch(each -> !each.locks.isClosed());
  }

  @Override
  public Optional<String> problem() {
    return problems().stream().map(AgentProblem::message).reduce((one, next) -> one + "; " + next);
  }

  @Override
  public List<AgentProblem> problems() {
    return all().stream()
        .map(each -> each.group)
        .flatMap(each ->
            each
                .problem()
                .map(text -> new AgentProblem(ProblemCode.NOT_READY, each.name(), "", text))
                .stream())
        .toList();
  }

  /**
   * Refuses new work, waits for running tasks, and ends the lease. Held locks stay valid until
   * released.
   */
  @Override
  public void close() {
    closing = true;
    all().forEach(each -> each.group.close());
  }

  /**
   * Like {@link #close}, but does not wait for tasks of {@code runIfActive}. The future completes
   * when all tasks and jobs have returned, and every lock has been released.
   */
  @Override
  public CompletableFuture<Void> closeAsync(Duration interruptAfter) {
    return shutDown(each -> each.group.closeAsync(interruptAfter));
  }

  @Override
  public CompletableFuture<Void> handOver(Duration interruptAfter) {
    return shutDown(each -> each.group.handOver(interruptAfter));
  }

  private CompletableFuture<Void> shutDown(Function<FakeAgent, CompletableFuture<Void>> step) {
    closing = true;
    return CompletableFuture.allOf(all().stream().map(step).toArray(CompletableFuture[]::new));
  }
}
