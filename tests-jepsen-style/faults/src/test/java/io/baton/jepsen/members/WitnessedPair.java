package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.coordinators.MutualTls;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Injects a {@link WitnessFault} into the active one of two members. A dead member must be reported
 * as crashed, a live one never, and a dead witness may cost only the TTL.
 */
final class WitnessedPair {
  private final Testbed testbed;
  private final LocalCluster cluster;
  private final long ttlMillis;
  private WitnessedMember active;
  private WitnessedMember standby;

  /** The history has been checked up to this revision. */
  private long checkedRevision;

  private WitnessedPair(Testbed testbed, long ttlMillis) {
    this.testbed = testbed;
    this.cluster = testbed.cluster();
    this.ttlMillis = ttlMillis;
    checkedRevision = testbed.admin().create(WitnessedMain.GROUP, ttlMillis);
    active = new WitnessedMember(testbed, "m1", true);
    standby = new WitnessedMember(testbed, "m2", false);
  }

  /** Starts a cluster, a member with its own witness, and one with a sidecar. */
  static WitnessedPair start(Testbed testbed, int coordinators, boolean tls, Duration ttl)
      throws InterruptedException {
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(coordinators));
    if (tls) {
      MutualTls.require(testbed);
    }
    cluster.startAll();
    cluster.awaitServing();
    if (tls) {
      MutualTls.admitMembers(testbed);
    }
    return new WitnessedPair(testbed, ttl.toMillis());
  }

  /** Restarts all dead processes, and waits until both members are ready and watched. */
  void recover(Random random) throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    active.restart(random.nextBoolean());
    active.awaitWitness();
    standby.awaitWitness();
    await()
        .atMost(TIMEOUT)
        .until(() -> readyMembers() == 2 && active.isActive() != standby.isActive());
    if (standby.isActive()) {
      WitnessedMember former = active;
      active = standby;
      standby = former;
    }
    assertThat(newlyReported()).as("late crash reports").isEmpty();
    // Places the next fault anywhere between two keepalives.
    TimeUnit.MILLISECONDS.sleep(random.nextLong(ttlMillis / 5));
  }

  private long readyMembers() {
    return testbed.operator().groups().members(WitnessedMain.GROUP).stream()
        .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
        .filter(member -> member.getReadiness() == Readiness.READINESS_READY)
        .count();
  }

  /** Returns the nanoseconds until the standby took over, or 0 if it does not have to. */
  long run(WitnessFault fault) throws IOException, InterruptedException {
    ProcessHandle witness = active.awaitWitness();
    long nanos = inject(fault);
    if (active.hasOwnWitness() && !active.process().isAlive()) {
      Await.until(
          "the dead member's witness to exit", TIMEOUT, () -> WitnessedMember.hasExited(witness));
    }
    assertThat(newlyReported())
        .as("members reported as crashed after %s", fault)
        .isEqualTo(fault.isReported() ? List.of(active.machine.name()) : List.of());
    return nanos;
  }

  private List<String> newlyReported() {
    List<Event> events = testbed.admin().events(checkedRevision + 1);
    events.forEach(event -> checkedRevision = event.getRevision());
    return events.stream()
        .filter(event ->
            event.getType().equals("MEMBER_GONE") && event.getCause() == Cause.CAUSE_CRASHED)
        .map(Event::getMember)
        .toList();
  }

  private long inject(WitnessFault fault) throws IOException, InterruptedException {
    long start = System.nanoTime();
    return switch (fault) {
      case KILL -> kill(start, "active");
      case SEGFAULT -> {
        active.send("segfault");
        active.process().awaitExit();
        yield standby.await("active", start) - start;
      }
      case KILL_WITH_LOCK_AND_JOB -> killDuringWork(start);
      case KILL_AFTER_WITNESS_RESTART -> {
        active.killWitness();
        active.restart(active.hasOwnWitness());
        active.awaitWitness();
        yield kill(start, "active");
      }
      case KILL_WITH_LEADER -> {
        cluster.kill9(cluster.awaitLeader(TIMEOUT));
        yield kill(start, "active");
      }
      case KILL_WITH_WITNESS -> {
        active.process().freeze(); // so that it cannot restart the witness
        active.killWitness();
        yield kill(start, "active");
      }
      case FREEZE -> {
        ProcessSuspension frozen = active.process().freeze();
        long takenOver = standby.await("active", start);
        frozen.release();
        yield takenOver - start;
      }
      case PARTITION -> {
        FaultRepair partition = active.machine.isolate();
        long isolated = System.nanoTime();
        long takenOver = standby.await("active", start);
        assertThat(active.await("passive", start)).as("time of onPassive").isLessThan(takenOver);
        partition.repair();
        yield takenOver - isolated;
      }
      case SLOW -> {
        ProcessSuspension slow = active.process().starve();
        TimeUnit.MILLISECONDS.sleep(ttlMillis);
        slow.release();
        TimeUnit.MILLISECONDS.sleep(ttlMillis / 5); // a lease that has just lapsed moves now
        yield 0;
      }
      case CLOSE_LOCK_FILE -> {
        active.send("meddle");
        active.await("meddled", start);
        TimeUnit.MILLISECONDS.sleep(ttlMillis / 2); // a false report would arrive in this time
        yield 0;
      }
    };
  }

  /** Kills the active member, and returns the time until the last of the standby's events. */
  private long kill(long start, String... events) throws InterruptedException {
    long killed = System.nanoTime();
    active.process().kill9();
    long last = killed;
    for (String event : events) {
      long at = standby.await(event, start);
      assertThat(at).as("time at which the standby was %s", event).isGreaterThan(killed);
      last = Math.max(last, at);
    }
    return last - killed;
  }

  private long killDuringWork(long start) throws IOException, InterruptedException {
    String name = Long.toString(checkedRevision);
    String command = "work " + name + " " + System.currentTimeMillis();
    active.send(command);
    active.await("locked " + name, start);
    active.await("running " + name, start);
    standby.send(command);
    TimeUnit.MILLISECONDS.sleep(ttlMillis / 5); // the standby must get neither in this time
    long killed = System.nanoTime();
    long nanos = kill(start, "active", "locked " + name);

    assertThat(testbed.admin().events(checkedRevision + 1))
        .filteredOn(event -> event.getType().equals("JOB_INTERRUPTED"))
        .anyMatch(event -> event.getDetailsMap().containsValue("job-" + name));
    // The retry is not timed, because the standby polls the run record.
    assertThat(standby.await("running " + name, start))
        .as("time of the retry")
        .isGreaterThan(killed);
    return nanos;
  }
}
