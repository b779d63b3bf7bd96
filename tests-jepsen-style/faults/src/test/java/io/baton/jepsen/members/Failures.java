package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;
import static io.baton.jepsen.members.MemberGroup.assertRolesUnchanged;
import static io.baton.jepsen.members.MemberGroup.awaitEvent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.coordinators.PinnedLoad;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.ProcessSuspension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The scenarios in which a member or the coordinators' leader dies or freezes. Unless stated
 * otherwise, the times run from the fault to the successor's {@code onActive}.
 */
final class Failures {
  private Failures() {}

  /** A standby takes over, and the other active members stay active. */
  static long crash(MemberGroup group) throws InterruptedException {
    AgentProcess victim = group.active();
    List<AgentProcess> standbys = group.standbys();
    long killed = group.kill(victim);

    long activated = awaitEvent(standbys, Kind.ACTIVATING, killed).nanos();
    assertRolesUnchanged(group.members(member -> !standbys.contains(member)), killed);
    return activated - killed;
  }

  /** Kills the active member, and the leader after the delay. Measures from the second kill. */
  static long crashWithLeader(MemberGroup group, long delayMillis) throws InterruptedException {
    List<AgentProcess> standbys = group.standbys();
    int leader = group.testbed.cluster().awaitLeader(TIMEOUT);
    long memberKilled = group.kill(group.active());
    TimeUnit.MILLISECONDS.sleep(delayMillis);
    long leaderKilled = System.nanoTime();
    group.testbed.cluster().kill9(leader);

    return awaitEvent(standbys, Kind.ACTIVATING, memberKilled).nanos() - leaderKilled;
  }

  /** No member takes over before the operator's command, from which the time is measured. */
  static long crashAndFailOverManually(MemberGroup group) throws InterruptedException {
    List<AgentProcess> standbys = group.standbys();
    long killed = group.kill(group.active());
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(group.state().getHeldBackList())
                .anyMatch(held -> held.getRule().equals("MANUAL")));
    assertRolesUnchanged(standbys, killed);

    long requested = System.nanoTime();
    group.testbed.operator().failovers().failover(group.name, "");
    return awaitEvent(standbys, Kind.ACTIVATING, requested).nanos() - requested;
  }

  /** Measures until a watch, such as a request router uses, no longer lists the member. */
  static long crashWhileWatched(MemberGroup group) throws InterruptedException {
    AgentProcess victim = group.active();
    AtomicBoolean listed = new AtomicBoolean();
    GroupWatch watch =
        GroupWatch.builder()
            .endpoints(group.testbed.cluster().harnessEndpoints().toArray(String[]::new))
            .group(group.name)
            .listener(snapshot ->
                listed.set(
                    snapshot.actives().values().stream()
                        .anyMatch(active -> active.member().equals(victim.member()))))
            .open();
    try (watch) {
      Await.until("the watch to list the member", TIMEOUT, listed::get);
      long killed = group.kill(victim);
      Await.until("the watch to drop the member", TIMEOUT, () -> !listed.get());
      long dropped = System.nanoTime();
      assertRolesUnchanged(group.members(), killed);
      return dropped - killed;
    }
  }

  /** The member learns of its loss when it resumes, is fenced, and can become active again. */
  static long freeze(MemberGroup group) throws InterruptedException {
    AgentProcess victim = group.active();
    List<AgentProcess> standbys = group.standbys();
    long epoch = victim.active().orElseThrow().epoch();
    long frozen = System.nanoTime();
    ProcessSuspension suspension = group.freeze(victim);
    // The takeover can come sooner, but the member reports only a pause that exceeds the TTL.
    TimeUnit.MILLISECONDS.sleep(group.ttl.toMillis() + 300);
    AgentEvent successor = awaitEvent(standbys, Kind.ACTIVE, frozen);
    suspension.release();

    assertThat(successor.epoch()).isGreaterThan(epoch);
    assertThat(awaitEvent(List.of(victim), Kind.PAUSED, frozen).details())
        .containsEntry("assert", "threw")
        .containsEntry("write", "refused");
    assertThat(awaitEvent(List.of(victim), Kind.PASSIVE, frozen).epoch()).isEqualTo(epoch);

    group.awaitSettled();
    group.testbed.operator().switchover(group.name, victim.member());
    AgentEvent again = awaitEvent(List.of(victim), Kind.ACTIVE, frozen);
    assertThat(again.epoch()).isGreaterThan(successor.epoch());
    assertThat(again.details()).containsEntry("write", "accepted");
    return awaitEvent(standbys, Kind.ACTIVATING, frozen).nanos() - frozen;
  }

  static long crashLeader(MemberGroup group) throws InterruptedException {
    return loseLeader(group, Machine::killAll);
  }

  static long freezeLeader(MemberGroup group) throws InterruptedException {
    return loseLeader(group, Machine::freeze);
  }

  /** No role changes, and writes continue. Returns the longest gap in acknowledged writes. */
  private static long loseLeader(MemberGroup group, Consumer<Machine> fault)
      throws InterruptedException {
    LocalCluster cluster = group.testbed.cluster();
    try (PinnedLoad load = new PinnedLoad(group.testbed)) {
      load.startClients(Duration.ofMillis(50), false);
      Await.until("the first writes", TIMEOUT, () -> load.writeTimes().size() >= 20);
      Machine leader = group.testbed.machine(cluster.id(cluster.awaitLeader(TIMEOUT)));
      long lost = System.nanoTime();
      fault.accept(leader);
      // The fault outlasts every lease that it could end. An election can delay an expiry.
      TimeUnit.MILLISECONDS.sleep(group.ttl.toMillis() + 1_500);
      int before = load.writeTimes().size();
      Await.until("writes without " + leader, TIMEOUT, () -> load.writeTimes().size() > before);
      group.testbed.machines().heal();

      group.awaitSettled();
      assertRolesUnchanged(group.members(), lost);
      List<Long> times = load.writeTimes();
      return IntStream.range(1, times.size())
          .filter(i -> times.get(i) > lost)
          .mapToLong(i -> times.get(i) - times.get(i - 1))
          .max()
          .orElseThrow();
    }
  }
}
