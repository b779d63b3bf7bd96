package io.baton.jepsen.trials.witness;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.trials.TrialResult;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Injects a {@link WitnessFault} into the active one of two members, and checks what the
 * coordinators recorded.
 */
final class WitnessedPair {
  private final LocalCluster cluster;
  private final AdminClient admin;
  private final long ttlMillis;
  private WitnessedHost active;
  private WitnessedHost standby;

  /**
   * The history has been checked up to this revision, so a late report is charged to the next
   * trial.
   */
  private long checkedRevision;

  WitnessedPair(
      LocalCluster cluster,
      AdminClient admin,
      long ttlMillis,
      WitnessedHost first,
      WitnessedHost second) {
    this.cluster = cluster;
    this.admin = admin;
    this.ttlMillis = ttlMillis;
    active = first;
    standby = second;
    checkedRevision = admin.status().getRevision();
  }

  /** Restarts all dead processes, and waits until both members are ready and watched. */
  void recover(boolean withOwnWitness) throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    active.restart(withOwnWitness);
    active.awaitWitness();
    standby.awaitWitness();
    Await.until(
        "an active member and a standby",
        WitnessedHost.TIMEOUT,
        () -> readyMembers() == 2 && active.isActive() != standby.isActive());
    if (standby.isActive()) {
      WitnessedHost former = active;
      active = standby;
      standby = former;
    }
  }

  private long readyMembers() {
    return admin.status().getMembersList().stream()
        .filter(
            member ->
                member.getPresence() == Presence.PRESENCE_PRESENT
                    && member.getReadiness() == Readiness.READINESS_READY)
        .count();
  }

  TrialResult run(WitnessFault fault) throws IOException, InterruptedException {
    ProcessHandle witness = active.awaitWitness();
    String note =
        "%s, %s of %d MB"
            .formatted(
                fault.label(),
                active.hasOwnWitness() ? "own witness" : "sidecar",
                ProcessUsage.of(witness.pid()).residentMegabytes());
    long nanos = inject(fault);
    if (active.hasOwnWitness() && !active.member().isAlive()) {
      Await.until(
          "the dead member's witness to exit",
          WitnessedHost.TIMEOUT,
          () -> WitnessedHost.hasExited(witness));
    }
    List<String> expected = fault.isReported() ? List.of(active.id()) : List.of();
    List<String> reported = newlyReported();
    return TrialResult.of(
        nanos,
        note,
        reported.equals(expected)
            ? List.of()
            : List.of("reported as crashed: " + reported + ", expected: " + expected));
  }

  private List<String> newlyReported() {
    List<String> members = new ArrayList<>();
    for (var event : admin.events(checkedRevision + 1)) {
      checkedRevision = event.getRevision();
      if (event.getType().equals("MEMBER_GONE") && event.getCause() == Cause.CAUSE_CRASHED) {
        members.add(event.getMember());
      }
    }
    return members;
  }

  /** Returns the time until the standby took over, or 0 if it does not have to. */
  private long inject(WitnessFault fault) throws IOException, InterruptedException {
    long start = System.nanoTime();
    return switch (fault) {
      case KILL -> kill(start, "active");
      case SEGFAULT -> {
        active.send("segfault");
        Await.until("the member to crash", WitnessedHost.TIMEOUT, () -> !active.member().isAlive());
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
        cluster.kill9(cluster.awaitLeader(WitnessedHost.TIMEOUT));
        yield kill(start, "active");
      }
      case KILL_WITH_WITNESS -> {
        active.member().freeze(); // so that it cannot restart the witness
        active.killWitness();
        yield kill(start, "active");
      }
      case FREEZE -> freeze(start);
      case PARTITION -> partition(start);
      case SLOW -> {
        ProcessSuspension slow = active.member().starve();
        TimeUnit.MILLISECONDS.sleep(ttlMillis);
        slow.release();
        TimeUnit.MILLISECONDS.sleep(ttlMillis / 5); // a lease that has just lapsed moves now
        yield 0;
      }
      case CLOSE_LOCK_FILE -> {
        active.send("meddle");
        active.await("meddled", start);
        TimeUnit.MILLISECONDS.sleep(ttlMillis / 2);
        yield 0;
      }
    };
  }

  /** Kills the active member, and returns the time until the last of the standby's events. */
  private long kill(long start, String... events) throws InterruptedException {
    long killed = System.nanoTime();
    active.member().kill9();
    long last = killed;
    for (String event : events) {
      long at = standby.await(event, start);
      if (at < killed) {
        throw new IllegalStateException(standby.id() + " was " + event + " before the kill");
      }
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
    if (admin.events(checkedRevision + 1).stream()
        .noneMatch(
            event ->
                event.getType().equals("JOB_INTERRUPTED")
                    && event.getDetailsMap().containsValue("job-" + name))) {
      throw new IllegalStateException("the job's run did not end with the lease");
    }
    // The retry is not timed, because the standby polls the run record.
    if (standby.await("running " + name, start) < killed) {
      throw new IllegalStateException("both members ran the job");
    }
    return nanos;
  }

  private long freeze(long start) throws InterruptedException {
    ProcessSuspension frozen = active.member().freeze();
    long takenOver = standby.await("active", start);
    frozen.release();
    return takenOver - start;
  }

  private long partition(long start) throws InterruptedException {
    active.setPartitioned(true);
    long takenOver = standby.await("active", start);
    if (active.await("passive", start) > takenOver) {
      throw new IllegalStateException("both members were active");
    }
    active.setPartitioned(false);
    return takenOver - start;
  }
}
