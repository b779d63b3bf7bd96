package io.baton.jepsen.upgrade;

import static io.baton.jepsen.upgrade.InstalledRelease.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.HandoverOrderCheck;
import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.FencedRegister;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Three coordinators and three members of one group, each of which may run another version. */
final class MixedCluster {
  static final String GROUP = "service";
  static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  /** Frequent snapshots make each version read and install the other's. */
  private static final String[] FREQUENT_SNAPSHOTS = {
    "--advanced.snapshot-entries=200", "--advanced.kept-entries=100", "--advanced.segment-size=64KB"
  };

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final FencedRegister register;
  private final boolean healthChecks;
  private final Map<String, AgentProcess> members = new TreeMap<>();
  private final List<AgentProcess> allProcesses = new ArrayList<>();

  /** Starts all processes with the given release, and waits until a member is active. */
  MixedCluster(InstalledRelease release, long ttlMillis, boolean healthChecks)
      throws InterruptedException {
    this.healthChecks = healthChecks;
    testbed = release.testbed();
    register = testbed.closeAfterwards(FencedRegister.open());
    cluster =
        testbed.startCluster(
            ClusterPlan.of(3).withHome(release.home()).withFlags(FREQUENT_SNAPSHOTS));
    testbed.admin().create(GROUP, ttlMillis);
    startMembers(MEMBERS, release);
  }

  /** Returns the arguments of a member whose onPassive is slow enough to reveal an overlap. */
  AgentArguments arguments(String group, String id) {
    return new AgentArguments(
        cluster.endpoints(),
        group,
        id,
        id,
        register.address(),
        Integer.MAX_VALUE,
        0,
        "",
        20,
        0,
        0,
        "host-of-" + id,
        "",
        "",
        false,
        healthChecks && group.equals(GROUP));
  }

  /** Starts members, and waits until they are ready and the group has an active member. */
  void startMembers(List<String> ids, InstalledRelease release) throws InterruptedException {
    for (String id : ids) {
      members.put(id, release.startMember(arguments(GROUP, id)));
      allProcesses.add(members.get(id));
    }
    for (String id : ids) {
      var unused = members.get(id).await(Kind.READY, TIMEOUT, 0);
      awaitReady(id);
    }
    var unused = awaitActive();
  }

  void awaitReady(String id) throws InterruptedException {
    awaitMember(id, member -> member.getReadiness() == Readiness.READINESS_READY);
  }

  /** Waits until a member of any group is present, and meets the condition. */
  void awaitMember(String id, Predicate<Member> condition) throws InterruptedException {
    Await.until(
        id + " to join",
        TIMEOUT,
        () ->
            testbed.operator().status().getMembersList().stream()
                .filter(m -> m.getId().equals(id) && m.getPresence() == Presence.PRESENCE_PRESENT)
                .anyMatch(condition));
  }

  /** Shuts a member down gracefully. */
  void stopMember(String id) throws InterruptedException {
    members.get(id).send("close");
    Await.until(id + " to exit", TIMEOUT, () -> !members.get(id).isRunning());
  }

  /** Waits until a member is active by its own account, and returns its id. */
  String awaitActive() throws InterruptedException {
    return Await.value(
        "an active member",
        TIMEOUT,
        () -> MEMBERS.stream().filter(id -> members.get(id).active().isPresent()).findFirst());
  }

  /** Waits until a member is active, and returns the others. */
  List<String> standbys() throws InterruptedException {
    String active = awaitActive();
    return MEMBERS.stream().filter(id -> !id.equals(active)).toList();
  }

  /** Returns how often onActive and onPassive have been called so far. */
  long roleChanges() {
    return allProcesses.stream()
        .flatMap(process -> process.events().stream())
        .map(AgentEvent::kind)
        .filter(kind -> kind == Kind.ACTIVATING || kind == Kind.PASSIVATING)
        .count();
  }

  /** Replaces a member. That takes one handover if it is active, and none otherwise. */
  void replaceMember(String id, InstalledRelease release) throws InterruptedException {
    long expected = roleChanges() + (awaitActive().equals(id) ? 2 : 0);
    stopMember(id);
    startMembers(List.of(id), release);
    assertThat(roleChanges()).as("role changes after replacing " + id).isEqualTo(expected);
  }

  /** Replaces coordinators one at a time, each after the last has caught up. No role may change. */
  void replaceCoordinators(InstalledRelease release, int... indexes) throws InterruptedException {
    long before = roleChanges();
    for (int index : indexes) {
      release.replaceCoordinator(index);
      cluster.awaitServing(index, TIMEOUT);
      long applied = testbed.operator().status().getAppliedIndex();
      Await.until(
          cluster.id(index) + " to catch up",
          TIMEOUT,
          () -> cluster.localStatus(index).filter(s -> s.getAppliedIndex() >= applied).isPresent());
    }
    assertThat(roleChanges()).as("role changes while coordinators restart").isEqualTo(before);
  }

  /** Checks that no roles have overlapped, and that the program linked with every agent. */
  void checkMembers() throws IOException {
    List<ProcessLifetime> lifetimes =
        allProcesses.stream()
            .map(
                each ->
                    new ProcessLifetime(each.member(), each.events(), Long.MAX_VALUE, List.of()))
            .toList();
    assertThat(RoleChecker.findViolations(lifetimes)).isEmpty();
    assertThat(HandoverOrderCheck.violationsIn(lifetimes, Long.MIN_VALUE)).isEmpty();
    assertThat(register.violations()).isEmpty();
    for (AgentProcess member : members.values()) {
      assertThat(Files.readString(member.log()))
          .doesNotContainPattern(
              "\\b(NoSuchMethod|NoSuchField|NoClassDefFound|AbstractMethod|IllegalAccess|Verify"
                  + "|IncompatibleClassChange)Error\\b");
    }
  }
}
