package io.baton.testkit;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Readiness;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A coordinator in this JVM, with the decisions and the API that ship, and without a disk. Its
 * agents are real ones. A member's id stands for its machine: a fault strikes it in all of its
 * groups.
 *
 * <p>Methods block until what they say is done, and throw {@link AssertionError} after 30 s. One
 * thread at a time uses it.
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
 */
public final class TestCluster implements AutoCloseable {
  private static final long CLOSE_SECONDS = 15;
  private static final Duration BEYOND_ANY_TIMEOUT = Duration.ofDays(365);

  private record Machine(AdjustableClock clock, AgentRuntime runtime) {}

  private final TestCoordinator coordinator = new TestCoordinator();
  private final Map<String, Machine> machines = new LinkedHashMap<>();
  private long turnedSinceRenewals;

  private TestCluster() {}

  /** One without groups, on a free port of the loopback interface. */
  public static TestCluster start() {
    return new TestCluster();
  }

  /** Where agents, watches and the command reach it, host:port. */
  public String endpoint() {
    return coordinator.endpoint();
  }

  /** Makes an {@linkplain TestGroup#activePassive active-passive} group. */
  public void createGroup(String name) {
    createGroup(name, TestGroup.activePassive());
  }

  /**
   * Makes a group.
   *
   * @throws IllegalStateException the cluster refuses it; the message says why
   */
  public void createGroup(String name, TestGroup kind) {
    coordinator.order(new GroupCommand.CreateGroup(name, kind.spec()));
  }

  /**
   * Describes an agent that is a ready member of that group, and is closed with the cluster. It
   * reports its member id as its host.
   */
  public AgentBuilder agent(String group, String member) {
    return Agent.builder()
        .endpoints(endpoint())
        .runtime(runtimeOf(member))
        .host(member)
        .group(group)
        .member(member)
        .readiness(Readiness.READY);
  }

  /** For an agent that the service makes itself: without this it has a clock that nobody turns. */
  public AgentRuntime runtimeOf(String member) {
    return machines.computeIfAbsent(member, id -> newMachine()).runtime();
  }

  private static Machine newMachine() {
    AdjustableClock clock = new AdjustableClock();
    return new Machine(clock, AgentRuntime.forTests(clock::nanos));
  }

  // ------------------------------------------------------------------ looks

  /** Whether the group exists. */
  public boolean hasGroup(String name) {
    return coordinator.look(state -> state.group(name) != null);
  }

  /**
   * Who holds a lease of that group, has started and is not stopping, by slot, as the cluster sees
   * it.
   */
  public List<String> active(String group) {
    return coordinator.look(state -> started(state, group).map(Lease::member).toList());
  }

  /** Waits until that member is among the {@link #active} ones. */
  public void awaitActive(String group, String member) {
    coordinator.await(
        member + " to be active in " + group,
        state -> started(state, group).anyMatch(lease -> lease.member().equals(member)));
  }

  /** Waits until that member has joined, and is a candidate by its own word. */
  public void awaitReady(String group, String member) {
    coordinator.await(
        member + " to be ready in " + group,
        state ->
            members(state)
                .filter(each -> each.group().equals(group) && each.id().equals(member))
                .anyMatch(
                    each -> each.readiness() == io.baton.coordinator.state.model.Readiness.READY));
  }

  private static Stream<Lease> started(ClusterState state, String name) {
    return Stream.ofNullable(state.group(name))
        .flatMap(group -> group.slots().values().stream())
        .flatMap(slot -> Stream.ofNullable(slot.lease()))
        .filter(lease -> lease.started() && !lease.leaving());
  }

  private static Stream<Member> members(ClusterState state) {
    return state.groups().values().stream()
        .flatMap(group -> group.members().values().stream())
        .filter(Member::present);
  }

  // ------------------------------------------------------------------ operators

  /**
   * Orders that the first slot goes to that member. Returns when the release has been requested, so
   * that a test can look at a handover that waits. {@link #turn} lets its {@code demote-deadline}
   * pass.
   *
   * @throws IllegalStateException the cluster refuses; the message says why
   */
  public void switchover(String group, String to) {
    coordinator.order(new OperatorCommand.Switchover(group, 0, "", to, 0));
  }

  /**
   * Stops waiting for that member: revokes its leases that are being released, which interrupts
   * their work. Does nothing if there are none.
   */
  public void forceHandover(String group, String holder) {
    coordinator.order(
        new OperatorCommand.ForceHandover(new HandoverSelector.OfMember(group, holder)));
  }

  /**
   * Withdraws the release requests of that member. It keeps its leases, or gets new epochs if
   * onPassive has begun. Does nothing if there are no requests.
   */
  public void abortHandover(String group, String holder) {
    coordinator.order(
        new OperatorCommand.AbortHandover(new HandoverSelector.OfMember(group, holder)));
  }

  // ------------------------------------------------------------------ faults

  /** Nothing passes between that member and the cluster until {@link #heal}. Nobody is told. */
  public void partition(String member) {
    coordinator.change(network -> network.cut(member));
  }

  /**
   * As {@link #partition}, and that member's clock stands: its leases and locks look valid to it
   * while others get them. So it is for a process that was stopped between a look and the act,
   * which only a fence refuses. The service's threads run on.
   *
   * @throws IllegalArgumentException it does not run on {@link #runtimeOf its runtime}
   */
  public void freeze(String member) {
    Machine machine = machines.get(member);
    if (machine == null) {
      throw new IllegalArgumentException(member + " has no clock of this cluster's");
    }
    machine.clock().stop();
    partition(member);
  }

  /** Ends a partition or a freeze. The member's clock shows at once what it has missed. */
  public void heal(String member) {
    Optional.ofNullable(machines.get(member)).ifPresent(machine -> machine.clock().run());
    coordinator.change(network -> network.mend(member));
  }

  /**
   * Cuts that member off, turns the clock until the cluster has given it up, and heals it. It has
   * lost its leases and locks then, and joins again by itself.
   *
   * @throws IllegalArgumentException it is no member of any group
   */
  public void expire(String member) {
    Predicate<ClusterState> isThere = state -> members(state).anyMatch(m -> m.id().equals(member));
    if (!coordinator.look(isThere::test)) {
      throw new IllegalArgumentException(member + " is no member of any group");
    }
    partition(member);
    while (coordinator.look(isThere::test)) {
      stride(strideNanos());
    }
    heal(member);
  }

  // ------------------------------------------------------------------ time

  /**
   * Turns all clocks forward; they run with real time as well. Members that are not cut off renew
   * on the way, and keep what they hold. For a callback that is running the time passes, too.
   */
  public void turn(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("clocks can't be turned back");
    }
    for (long left = time.toNanos(); left > 0; ) {
      long next = Math.min(left, Math.max(1, strideNanos() - turnedSinceRenewals));
      stride(next);
      left -= next;
    }
  }

  /** Every member renews within so long, and loses nothing by it. */
  private long strideNanos() {
    long ttlMillis =
        coordinator.look(
            state ->
                state.groups().values().stream()
                    .map(Group::info)
                    .map(info -> info.spec().ttlMillis())
                    .reduce(Duration.ofMinutes(1).toMillis(), Math::min));
    return TimeUnit.MILLISECONDS.toNanos(ttlMillis) / 3;
  }

  /** Who is cut off has the time first: its lease has run out before another is given. */
  private void stride(long nanos) {
    Map<Boolean, List<Machine>> byCut =
        coordinator.look(
            state ->
                machines.entrySet().stream()
                    .collect(
                        partitioningBy(
                            each -> coordinator.isCut(each.getKey()),
                            mapping(Map.Entry::getValue, toList()))));
    byCut.getOrDefault(true, List.of()).forEach(machine -> machine.clock().turn(nanos));
    coordinator.turn(nanos);
    Map<Long, Long> before = coordinator.look(this::renewals);
    byCut.getOrDefault(false, List.of()).forEach(machine -> machine.clock().turn(nanos));
    turnedSinceRenewals += nanos;
    if (turnedSinceRenewals >= strideNanos()) {
      turnedSinceRenewals = 0;
      coordinator.await(
          "all members to renew",
          state -> renewals(state).entrySet().stream().noneMatch(before.entrySet()::contains));
    }
  }

  /** The last one of each session that can be heard. */
  private Map<Long, Long> renewals(ClusterState state) {
    Map<Long, Long> last = new HashMap<>();
    for (Member member : members(state).toList()) {
      Session session = state.session(member.session());
      if (session != null) {
        last.put(session.id(), session.renewalNumber());
      }
    }
    members(state).filter(m -> coordinator.isCut(m.id())).forEach(m -> last.remove(m.session()));
    return last;
  }

  /**
   * Heals all members, closes their agents, and stops. If work is still running after 15 s, the
   * clocks are turned past the close timeouts, so that a failed test does not wait for a long
   * {@code demote-deadline}.
   */
  @Override
  public void close() {
    machines.keySet().forEach(this::heal);
    List<Machine> all = List.copyOf(machines.values());
    CompletableFuture<Void> giveUp =
        CompletableFuture.runAsync(
            () -> all.forEach(machine -> machine.clock().turn(BEYOND_ANY_TIMEOUT.toNanos())),
            CompletableFuture.delayedExecutor(CLOSE_SECONDS, TimeUnit.SECONDS));
    CompletableFuture.allOf(all.stream().map(TestCluster::close).toArray(CompletableFuture[]::new))
        .join();
    giveUp.cancel(false);
    coordinator.close();
  }

  /** On a thread of its own, so that the close timeouts of all machines run at the same time. */
  private static CompletableFuture<Void> close(Machine machine) {
    return CompletableFuture.runAsync(
        machine.runtime()::close, work -> new Thread(work, "baton-test-close").start());
  }
}
