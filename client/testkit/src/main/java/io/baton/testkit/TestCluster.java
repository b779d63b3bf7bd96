package io.baton.testkit;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Readiness;
import io.baton.agent.internal.runtime.SimulatedAgents;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.HandoverSelector;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs a coordinator inside the test's JVM. It has the production state machine and gRPC API, but
 * no disk. The agents that connect to it are real ones.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.start()) {
 *   cluster.createGroup("reports");
 *   Agent a = cluster.agent("reports", "a").listener(serviceA).start();
 *   cluster.awaitActive("reports", "a");
 *   Agent b = cluster.agent("reports", "b").listener(serviceB).start();
 *   cluster.awaitReady("reports", "b");
 *   cluster.expire("a");
 *   cluster.awaitActive("reports", "b");
 * }
 * }</pre>
 *
 * <p>A member id also identifies a simulated machine, so an injected fault affects that member in
 * all of its groups.
 *
 * <p>Methods block until their effect is complete. A method that waits for a condition throws
 * {@link AssertionError} after 30 s. This class is not thread-safe.
 */
public final class TestCluster implements AutoCloseable {
  private static final long CLOSE_SECONDS = 15;
  private static final Duration BEYOND_ANY_TIMEOUT = Duration.ofDays(365);

  /** The real time after which a callback counts as blocked, and the clocks advance without it. */
  private static final Duration CALLBACK_TIMEOUT = Duration.ofMillis(500);

  /** Enough for a handover. A service that takes locks all the time never comes to rest. */
  private static final int MAX_EXCHANGES_PER_STEP = 5;

  private record Machine(AdjustableClock clock, AgentRuntime runtime, SimulatedAgents agents) {}

  private final TestCoordinator coordinator;
  private final LongSupplier realNanos;
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private long nanosSinceRenewals;
  private long settledRevision;

  TestCluster(LongSupplier realNanos) {
    this.realNanos = realNanos;
    this.coordinator = new TestCoordinator(realNanos);
  }

  /**
   * Starts a cluster without groups, on a free port of the loopback interface.
   *
   * @return the cluster, which the caller must close
   */
  public static TestCluster start() {
    return new TestCluster(System::nanoTime);
  }

  /** Returns the {@code host:port} address for agents, watches and the CLI. */
  public String endpoint() {
    return coordinator.endpoint();
  }

  /**
   * Creates an {@linkplain TestGroup#activePassive active-passive} group.
   *
   * @throws IllegalStateException if the cluster rejects the group; the message has the reason
   */
  public void createGroup(String name) {
    createGroup(name, TestGroup.activePassive());
  }

  /**
   * Creates a group.
   *
   * @param name the group's name
   * @param kind the group's mode and settings
   * @throws IllegalStateException if the cluster rejects the group; the message has the reason
   */
  public void createGroup(String name, TestGroup kind) {
    coordinator.submit(new GroupCommand.CreateGroup(name, kind.spec()));
  }

  /**
   * Returns a builder for an agent that joins the group as a READY member. The agent reports its
   * member id as its host, and is closed together with the cluster.
   */
  public AgentBuilder agent(String group, String member) {
    return Agent.builder()
        .endpoints(endpoint())
        .runtime(runtimeOf(member))
        .shutdownHook(false)
        .host(member)
        .group(group)
        .member(member)
        .readiness(Readiness.READY);
  }

  /**
   * Returns the runtime of a member's simulated machine. Pass it to an agent that the service
   * builds itself. Otherwise that agent uses the real clock, which this cluster cannot advance or
   * freeze.
   */
  public AgentRuntime runtimeOf(String member) {
    return machines.computeIfAbsent(member, id -> newMachine()).runtime();
  }

  private Machine newMachine() {
    AdjustableClock clock = new AdjustableClock(realNanos);
    AgentRuntime runtime = AgentRuntime.forTests(clock::nanos);
    return new Machine(clock, runtime, new SimulatedAgents(runtime));
  }

  TestCoordinator coordinator() {
    return coordinator;
  }

  // ------------------------------------------------------------------ queries

  /** Returns whether the group exists. */
  public boolean hasGroup(String name) {
    return coordinator.read(state -> state.group(name) != null);
  }

  /**
   * Returns the ids of the group's active members in slot order, according to the coordinator. A
   * member is active if it holds a lease, has started, and is not stopping.
   */
  public List<String> active(String group) {
    return coordinator.read(state -> activeLeases(state, group).map(Lease::member).toList());
  }

  /**
   * Waits until the member is {@linkplain #active active} in the group.
   *
   * @throws AssertionError if that does not happen within 30 s
   */
  public void awaitActive(String group, String member) {
    coordinator.await(
        member + " to be active in " + group,
        state -> activeLeases(state, group).anyMatch(lease -> lease.member().equals(member)));
  }

  /**
   * Waits until the member has joined the group and reported READY.
   *
   * @throws AssertionError if that does not happen within 30 s
   */
  public void awaitReady(String group, String member) {
    coordinator.await(
        member + " to be ready in " + group,
        state ->
            members(state)
                .filter(each -> each.group().equals(group) && each.id().equals(member))
                .anyMatch(each ->
                    each.readiness() == io.baton.coordinator.state.model.MemberReadiness.READY));
  }

  private static Stream<Lease> activeLeases(ClusterState state, String name) {
    return Stream.ofNullable(state.group(name))
        .flatMap(group -> group.slots().values().stream())
        .flatMap(slot -> Stream.ofNullable(slot.lease()))
        .filter(lease -> lease.started() && !lease.isLeaving());
  }

  private static Stream<Member> members(ClusterState state) {
    return state.groups().values().stream()
        .flatMap(group -> group.members().values().stream())
        .filter(Member::isCurrent);
  }

  // ------------------------------------------------------------------ admin operations

  /**
   * Starts a switchover of the group's first slot. This method returns as soon as the release has
   * been requested, so that a test can inspect a pending handover. Use {@link #advanceTime} to let
   * the {@code demote-deadline} expire.
   *
   * @param group the group's name
   * @param to the id of the member to make active
   * @throws IllegalStateException if the cluster rejects the switchover; the message has the reason
   */
  public void switchover(String group, String to) {
    coordinator.submit(new OperatorCommand.Switchover(group, 0, "", to, 0));
  }

  /**
   * Forces a member's pending handovers. The leases that it is releasing are revoked, which
   * interrupts their work. Does nothing if no handover is pending.
   */
  public void forceHandover(String group, String holder) {
    coordinator.submit(
        new OperatorCommand.ForceHandover(new HandoverSelector.OfMember(group, holder)));
  }

  /**
   * Aborts a member's pending handovers. The member keeps its leases, or gets new epochs if {@code
   * onPassive} has begun. Does nothing if no handover is pending.
   */
  public void abortHandover(String group, String holder) {
    coordinator.submit(
        new OperatorCommand.AbortHandover(new HandoverSelector.OfMember(group, holder)));
  }

  // ------------------------------------------------------------------ faults

  /**
   * Drops all messages between the member and the cluster until {@link #heal} is called. Neither
   * side is notified. The member's subscriptions report a stale view after 3 s of real time.
   */
  public void partition(String member) {
    Optional.ofNullable(machines.get(member)).ifPresent(each -> each.agents().setPartitioned(true));
    coordinator.updateNetwork(network -> network.partition(member));
  }

  /**
   * Partitions the member and stops its clock, so that its leases and locks still appear valid to
   * it while other members acquire them. This simulates a process that is paused between checking
   * its lease and acting on it, which only a fence can protect against. The service's threads keep
   * running. Call {@link #heal} to end the freeze.
   *
   * @throws IllegalArgumentException if the member does not use {@linkplain #runtimeOf this
   *     cluster's runtime}
   */
  public void freeze(String member) {
    machineOf(member, "freeze").clock().freeze();
    partition(member);
  }

  /**
   * Makes the member act as if its work had hung for a long time, until {@link #heal} is called. In
   * each group with a {@linkplain TestGroup#maxSilence max-silence}, it becomes UNHEALTHY and
   * {@link Agent#isBroken broken}, and loses its role to a standby. In other groups it keeps its
   * role, as it would in production. The service's threads keep running, and are stopped as usual.
   *
   * @throws IllegalArgumentException if the member does not use {@linkplain #runtimeOf this
   *     cluster's runtime}
   */
  public void stall(String member) {
    machineOf(member, "stall").agents().setStalled(true);
    renew();
    settle();
  }

  private Machine machineOf(String member, String fault) {
    Machine machine = machines.get(member);
    if (machine == null) {
      throw new IllegalArgumentException(
          "cannot %s %s: its agent was not built with agent() or runtimeOf() of this cluster"
              .formatted(fault, member));
    }
    return machine;
  }

  /**
   * Ends a partition, a freeze or a stall. A frozen clock immediately jumps forward by the time
   * that it missed.
   */
  public void heal(String member) {
    Optional.ofNullable(machines.get(member)).ifPresent(machine -> machine.clock().resume());
    Optional.ofNullable(machines.get(member)).ifPresent(each -> each.agents().setStalled(false));
    coordinator.updateNetwork(network -> network.heal(member));
    Optional.ofNullable(machines.get(member))
        .ifPresent(each -> each.agents().setPartitioned(false));
  }

  /**
   * Expires a member's session. This method partitions the member, advances the clocks until the
   * cluster has removed it, and then heals the partition. The member loses its leases and locks,
   * and rejoins automatically.
   *
   * @throws IllegalArgumentException if the member is not present in any group
   */
  public void expire(String member) {
    Predicate<ClusterState> isPresent =
        state -> members(state).anyMatch(m -> m.id().equals(member));
    if (!coordinator.read(isPresent::test)) {
      throw new IllegalArgumentException(member + " is not a member of any group");
    }
    partition(member);
    while (coordinator.read(isPresent::test)) {
      step(maxStepNanos());
    }
    heal(member);
  }

  // ------------------------------------------------------------------ time

  /**
   * Advances the lease clocks of the coordinator and all members by the given time, in addition to
   * the real time that passes. Members that are not partitioned renew along the way, and keep their
   * leases and locks. The time also counts against the deadline of any running callback. Job
   * schedules, health checks and {@code max-silence} keep following real time.
   *
   * <p>This method waits for no timer, unless an agent uses the real clock or has to reconnect. A
   * running callback gets up to half a second of real time, once, so that a quick one does not miss
   * its deadline.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public void advanceTime(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time must not be negative: " + time);
    }
    awaitCallbacks();
    for (long remainingNanos = time.toNanos(); remainingNanos > 0; ) {
      long next = Math.min(remainingNanos, Math.max(1, maxStepNanos() - nanosSinceRenewals));
      step(next);
      remainingNanos -= next;
    }
  }

  /**
   * Returns the largest clock step that costs no connected member its session: a third of the
   * shortest TTL.
   */
  private long maxStepNanos() {
    long ttlMillis =
        coordinator.read(state ->
            state.groups().values().stream()
                .map(Group::info)
                .map(info -> info.spec().ttlMillis())
                .reduce(Duration.ofMinutes(1).toMillis(), Math::min));
    return TimeUnit.MILLISECONDS.toNanos(ttlMillis) / 3;
  }

  /**
   * Advances all clocks by one step. The clocks of partitioned members advance first, so that their
   * leases expire locally before the coordinator grants new ones.
   */
  private void step(long nanos) {
    Map<Boolean, List<Machine>> byPartitioned =
        coordinator.read(state ->
            machines.entrySet().stream()
                .collect(
                    partitioningBy(
                        each -> coordinator.isPartitioned(each.getKey()),
                        mapping(Map.Entry::getValue, toList()))));
    byPartitioned.getOrDefault(true, List.of()).forEach(machine -> machine.clock().advance(nanos));
    coordinator.advanceTime(nanos);
    Map<Long, Long> before = coordinator.read(this::renewals);
    byPartitioned.getOrDefault(false, List.of()).forEach(machine -> machine.clock().advance(nanos));
    renew();
    nanosSinceRenewals += nanos;
    if (nanosSinceRenewals >= maxStepNanos()) {
      nanosSinceRenewals = 0;
      coordinator.await(
          "all members to renew",
          state -> renewals(state).entrySet().stream().noneMatch(before.entrySet()::contains));
      awaitAcknowledgements(); // of the agents that had to reconnect first
      settle();
    }
  }

  /**
   * Lets the members react to the coordinator's decisions, and the coordinator to their reports.
   */
  private void settle() {
    for (int i = 0; i < MAX_EXCHANGES_PER_STEP; i++) {
      awaitCallbacks();
      long revision = coordinator.read(ClusterState::revision);
      if (revision == settledRevision) {
        return;
      }
      settledRevision = revision;
      renew();
    }
  }

  private void awaitCallbacks() {
    machines.values().forEach(machine -> machine.agents().awaitCallbacks(CALLBACK_TIMEOUT));
  }

  /** Exchanges a keepalive with each connected agent, and thereby all messages that precede it. */
  private void renew() {
    machines.values().forEach(machine -> machine.agents().renew());
    awaitAcknowledgements();
  }

  private void awaitAcknowledgements() {
    Set<Long> sessions = coordinator.read(this::renewals).keySet();
    for (Machine machine : machines.values()) {
      machine.agents().awaitAcknowledgements(sessions, TestCoordinator.AWAIT_TIMEOUT);
    }
  }

  /** Returns the latest renewal number of each session that is not partitioned, by session id. */
  private Map<Long, Long> renewals(ClusterState state) {
    Map<Long, Long> last = new HashMap<>();
    for (Member member : members(state).toList()) {
      Session session = state.session(member.session());
      if (session != null) {
        last.put(session.id(), session.renewalNumber());
      }
    }
    members(state)
        .filter(m -> coordinator.isPartitioned(m.id()))
        .forEach(m -> last.remove(m.session()));
    return last;
  }

  /**
   * Heals all partitions, closes all agents, and stops the coordinator. If work is still running
   * after 15 s, the clocks are advanced past the close timeouts, so that a failed test does not
   * wait for a long {@code demote-deadline}.
   */
  @Override
  public void close() {
    machines.keySet().forEach(this::heal);
    List<Machine> all = List.copyOf(machines.values());
    CompletableFuture<Void> giveUp =
        CompletableFuture.runAsync(
            () -> all.forEach(machine -> machine.clock().advance(BEYOND_ANY_TIMEOUT.toNanos())),
            CompletableFuture.delayedExecutor(CLOSE_SECONDS, TimeUnit.SECONDS));
    CompletableFuture.allOf(all.stream().map(TestCluster::close).toArray(CompletableFuture[]::new))
        .join();
    giveUp.cancel(false);
    all.forEach(machine -> machine.agents().exit());
    coordinator.close();
  }

  /**
   * Closes a machine's runtime on a separate thread, so that the close timeouts of all machines run
   * concurrently.
   */
  private static CompletableFuture<Void> close(Machine machine) {
    return CompletableFuture.runAsync(
        machine.runtime()::close, work -> new Thread(work, "baton-test-close").start());
  }
}
