package io.baton.jepsen.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.checker.HandoverOrderCheck;
import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.environment.GroupFilledCheck;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One group whose members are processes with an embedded agent, and the fenced register that they
 * write to. The assertions use the callbacks that the members received. Not thread-safe.
 */
public final class MemberGroup implements AutoCloseable {
  /** Long enough to detect a handover that does not wait for {@code onPassive}. */
  static final long ON_PASSIVE_MILLIS = 20;

  static final Duration TIMEOUT = Duration.ofMinutes(2);

  final Testbed testbed;
  final GroupLayout layout;
  final String name;
  final Duration ttl;
  private final FencedRegister register;
  private final List<AgentProcess> members = new ArrayList<>();

  /** The times of the freezes of every process, including the dead ones. */
  private final Map<AgentProcess, List<Long>> freezes = new LinkedHashMap<>();

  private final Map<AgentProcess, Long> kills = new HashMap<>();

  /** Creates the group, and starts its members without waiting for them. */
  public MemberGroup(Testbed testbed, String name, GroupLayout layout, Duration ttl) {
    this.testbed = testbed;
    this.layout = layout;
    this.name = name;
    this.ttl = ttl;
    register =
        testbed.closeAfterwards(
            FencedRegister.open(testbed.machines().network().harnessHost(), write -> {}));
    testbed.operator().groups().create(name, layout.spec().setTtlMillis(ttl.toMillis()).build());
    IntStream.range(0, layout.members).forEach(index -> members.add(start(index)));
  }

  private AgentProcess start(int index) {
    Machine machine = testbed.machine("m" + index);
    String host = hostOf(machine.name());
    AgentProcess process =
        testbed.startAgent(
            machine,
            new AgentArguments(
                testbed.cluster().endpoints(),
                name,
                machine.name(),
                host,
                register.address(),
                ttl.toMillis(),
                0,
                "",
                ON_PASSIVE_MILLIS,
                0,
                layout.weight(index),
                host,
                "",
                layout == GroupLayout.PEERS_AGREE ? machine.address() : "",
                false,
                layout == GroupLayout.HEALTH_CHECKED));
    freezes.put(process, new ArrayList<>());
    return process;
  }

  /** Returns the host name that a member reports. */
  String hostOf(String member) {
    return name + "-" + member;
  }

  /** Restarts all dead coordinators and members, and waits until the group has settled. */
  public void recover() throws InterruptedException {
    testbed.cluster().startAll();
    testbed.cluster().awaitServing();
    for (int i = 0; i < members.size(); i++) {
      if (!members.get(i).isRunning()) {
        members.set(i, start(i));
      }
      members.get(i).await(Kind.READY, TIMEOUT, 0);
    }
    await("the leader's contact with all coordinators")
        .atMost(TIMEOUT)
        .until(() ->
            testbed.operator().status().getCoordinatorsList().stream()
                .allMatch(one -> one.getLastContactMillis() < 500));
    awaitSettled();
  }

  /** Waits until the running members are ready, and serve all slots in the right proportions. */
  public void awaitSettled() {
    await(name + " to settle")
        .atMost(TIMEOUT)
        .during(Duration.ofMillis(500))
        .until(this::isSettled);
  }

  private boolean isSettled() {
    Group group = state();
    List<Member> ready =
        testbed.operator().groups().members(name).stream()
            .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
            .filter(member -> member.getReadiness() == Readiness.READINESS_READY)
            .toList();
    Map<Integer, String> granted = new TreeMap<>();
    GroupFilledCheck.serving(group).forEach((slot, lease) -> granted.put(slot, lease.getMember()));
    return ready.size() == members(AgentProcess::isRunning).size()
        && GroupFilledCheck.mismatch(group, ready).isEmpty()
        && granted.equals(owners())
        && (layout != GroupLayout.PEERS_AGREE || allPeersMayTakeOver(group, ready.size() - 1));
  }

  private static boolean allPeersMayTakeOver(Group group, int peers) {
    return group.getLeases(0).getEpoch() == group.getAgreement().getEpoch()
        && group.getAgreement().getPeersCount() >= peers;
  }

  /** Reads the group from the cluster. */
  Group state() {
    return testbed.operator().groups().get(name);
  }

  /** Returns the member that serves each slot, according to the members. */
  Map<Integer, String> owners() {
    Map<Integer, String> owners = new TreeMap<>();
    members.forEach(one -> one.serving().keySet().forEach(slot -> owners.put(slot, one.member())));
    return owners;
  }

  /** Returns the latest process of each member. */
  public List<AgentProcess> members() {
    return List.copyOf(members);
  }

  List<AgentProcess> members(Predicate<AgentProcess> condition) {
    return members.stream().filter(condition).toList();
  }

  /** Returns the first active member. */
  public AgentProcess active() {
    return members(member -> member.active().isPresent()).get(0);
  }

  /** Returns the members that are not active. */
  public List<AgentProcess> standbys() {
    return members(member -> member.active().isEmpty());
  }

  /** Kills a member, and returns the time just before the signal. */
  public long kill(AgentProcess member) {
    long now = System.nanoTime();
    kills.put(member, now);
    member.kill9();
    return now;
  }

  /** Freezes a member, which the caller must leave frozen until its lease has ended. */
  ProcessSuspension freeze(AgentProcess member) {
    ProcessSuspension suspension = member.freeze();
    freezes.get(member).add(System.nanoTime());
    return suspension;
  }

  /** Waits for such an event of one of the members after the given time. */
  public static AgentEvent awaitEvent(List<AgentProcess> members, Kind kind, long sinceNanos)
      throws InterruptedException {
    return Await.value(
        kind + " of one of " + members.stream().map(AgentProcess::member).toList(),
        TIMEOUT,
        () -> events(members, sinceNanos).filter(event -> event.kind() == kind).findFirst());
  }

  static Stream<AgentEvent> events(List<AgentProcess> members, long sinceNanos) {
    return members.stream()
        .flatMap(member -> member.events().stream())
        .filter(event -> event.nanos() > sinceNanos);
  }

  static void assertRolesUnchanged(List<AgentProcess> members, long sinceNanos) {
    assertThat(events(members, sinceNanos))
        .as("role changes of members that the fault must not affect")
        .noneMatch(event -> event.kind() == Kind.ACTIVATING || event.kind() == Kind.PASSIVATING);
  }

  /** Asserts that no slot ever had two holders, that epochs rose, and that callbacks alternated. */
  public void assertExclusive() {
    assertThat(RoleChecker.findViolationsPerSlot(lifetimes())).isEmpty();
    assertThat(register.violations()).isEmpty();
  }

  /** Asserts that each successor since that time was called after {@code onPassive} returned. */
  void assertGraceful(long sinceNanos) {
    assertThat(HandoverOrderCheck.violationsIn(lifetimes(), sinceNanos)).isEmpty();
  }

  private List<ProcessLifetime> lifetimes() {
    List<ProcessLifetime> lifetimes = new ArrayList<>();
    freezes.forEach((process, frozen) ->
        lifetimes.add(
            new ProcessLifetime(
                process.member(),
                process.events(),
                kills.getOrDefault(process, Long.MAX_VALUE),
                frozen)));
    return lifetimes;
  }

  @Override
  public void close() {
    members.forEach(AgentProcess::close);
  }
}
