package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.jobs.JobHistory.Outcome;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListEventsRequest;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Runs jobs on three machines whose clocks differ, injects faults, and counts the runs in
 * PostgreSQL. A run records its start, commits one row a second later, and keeps running briefly.
 * Each fault outlasts the TTL. PostgreSQL never fails, so only four faults can affect ShedLock.
 */
final class JobFaultsRun {
  /** How far the first machine's clock is ahead, and the last one's is behind. */
  private static final Duration CLOCK_OFFSET = Duration.ofSeconds(15);

  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration FAULT_TIME = TTL.plusSeconds(3);
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(6);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Set<String> REPORTS = Set.of("JOB_MISSED", "JOB_FAILED", "JOB_INTERRUPTED");
  private static final List<JobKind> TARGETS =
      List.of(JobKind.SPRING_RETRY, JobKind.ONCE_TIMER, JobKind.SPRING, JobKind.SHEDLOCK);
  private static final String ROW = "%-30s %9s %13s %15s %9s %8s %10s %13s%n";

  private final Testbed testbed;
  private final List<TrialJob> jobs;
  private final JobNemesis nemesis;
  private final Map<JobKind, List<DueTime>> dueTimes = new EnumMap<>(JobKind.class);
  private final Set<DueTime> reported = new HashSet<>();
  private long nextRevision;

  /** Starts everything, and waits until the jobs are registered. */
  JobFaultsRun(Testbed testbed, List<TrialJob> jobs) throws Exception {
    this.testbed = testbed;
    this.jobs = jobs;
    List<Machine> machines = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      machines.add(testbed.machine("a" + i));
      for (String name : List.of("a" + i, "n" + i)) {
        testbed.machine(name).withShim().shiftClock(CLOCK_OFFSET.multipliedBy(2L - i));
      }
    }
    Postgres postgres = Postgres.start(testbed.machine("database"), "max_connections = 400");
    RunDatabase database = testbed.closeAfterwards(new RunDatabase(postgres));
    // A dozen JVMs start at once, which must not keep the coordinators from electing a leader.
    testbed.startCluster(ClusterPlan.of(3).withFlags("--timing.election-timeout=800ms..1600ms"));
    testbed.createGroup(
        SpringProgram.GROUP, GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build());
    nemesis = new JobNemesis(testbed, machines, new JobPrograms(testbed, postgres, jobs), database);
    machines.forEach(nemesis.programs()::start);
    List<String> names =
        jobs.stream()
            .filter(job -> job.kind().usesBaton() && !job.equals(TrialJob.CRONTAB))
            .map(TrialJob::name)
            .toList();
    await()
        .until(() ->
            testbed.operator().jobs().list(SpringProgram.GROUP).stream()
                .map(JobRecord::getName)
                .toList()
                .containsAll(names));
  }

  /**
   * Injects the faults in turn, and asserts that Baton has kept its guarantees for the due times of
   * that period.
   */
  JobHistory run(Duration length) throws Exception {
    // Only due times that are still ahead on every clock count.
    Instant from = Instant.now().plus(CLOCK_OFFSET).plusSeconds(2);
    Instant to = from.plus(length);
    for (TrialJob job : jobs) {
      dueTimes
          .computeIfAbsent(job.kind(), kind -> new ArrayList<>())
          .addAll(job.dueTimes(from, to));
    }
    sleepUntil(from);
    for (int step = 0; step < length.dividedBy(FAULT_TIME.plus(RECOVERY_TIME)); step++) {
      injectFault(step);
    }
    // The slowest clock must reach the last due time, because its machine might run that again.
    sleepUntil(to.plus(CLOCK_OFFSET).plus(RECOVERY_TIME));
    JobHistory history = awaitSettled();
    report(history);
    dueTimes.forEach((kind, all) ->
        assertThat(kind.usesBaton() ? history.violations(kind, all) : List.of())
            .as(kind.title())
            .isEmpty());
    assertThat(nemesis.database().maxClockLead())
        .as("the clock skew that a job saw")
        .isGreaterThan(CLOCK_OFFSET.dividedBy(3));
    return history;
  }

  /** Returns the due times that {@link #run} has counted. */
  List<DueTime> dueTimes(JobKind kind) {
    return dueTimes.get(kind);
  }

  /** Asserts that enough due times have committed for the result to mean something. */
  void assertAQuarterCommitted(JobHistory history) {
    dueTimes.forEach((kind, all) ->
        assertThat(4 * history.count(all, Outcome.COMMITTED))
            .as("4 times the commits of %s", kind)
            .isGreaterThanOrEqualTo(all.size()));
  }

  /** Waits until a job of each kind has committed, at any due time. */
  void awaitCommitsOfEveryKind() {
    for (JobKind kind : dueTimes.keySet()) {
      await()
          .until(() ->
              nemesis.database().history(reported).commits().keySet().stream()
                  .anyMatch(due -> due.job().matches(kind.prefix() + "\\d+")));
    }
  }

  private ConditionFactory await() {
    return Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .failFast(nemesis.programs()::assertRunning);
  }

  private void injectFault(int step) throws InterruptedException, SQLException {
    JobNemesis.Fault[] faults = JobNemesis.Fault.values();
    JobNemesis.Fault fault = faults[step % faults.length];
    List<JobKind> targets = TARGETS.stream().filter(dueTimes::containsKey).toList();
    List<Machine> victims = nemesis.victims(fault, targets.get(step % targets.size()));
    FaultRepair repair =
        FaultRepair.all(victims.stream().map(victim -> nemesis.inject(fault, victim)).toList());
    System.out.printf("%tT %s %s%n", System.currentTimeMillis(), fault, victims);
    sleepUntil(Instant.now().plus(FAULT_TIME));
    repair.repair();
    sleepUntil(Instant.now().plus(RECOVERY_TIME));
    nemesis.programs().assertRunning();
    testbed.cluster().awaitServing();
    collectReports();
  }

  /** Reads the new events. It is called after each fault, because the history is bounded. */
  private void collectReports() {
    ListEventsRequest request =
        ListEventsRequest.newBuilder().setFromRevision(nextRevision).build();
    for (Event event : testbed.operator().history().list(request).getEventsList()) {
      nextRevision = event.getRevision() + 1;
      if (REPORTS.contains(event.getType())) {
        reported.add(
            new DueTime(
                event.getDetailsOrThrow("job"),
                Long.parseLong(event.getDetailsOrThrow("due_millis"))));
      }
    }
  }

  private JobHistory awaitSettled() throws InterruptedException, SQLException {
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (true) {
      collectReports();
      JobHistory history = nemesis.database().history(reported);
      if (Instant.now().isAfter(deadline)
          || dueTimes.entrySet().stream()
              .allMatch(entry -> history.isSettled(entry.getKey(), entry.getValue()))) {
        return history;
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  private void report(JobHistory history) {
    System.out.printf(
        ROW,
        "",
        "due times",
        "started twice",
        "committed twice",
        "committed",
        "reported",
        "superseded",
        "silently lost");
    dueTimes.forEach((kind, all) ->
        System.out.printf(
            ROW,
            kind.title(),
            all.size(),
            all.stream().filter(history::startedTwice).count(),
            all.stream().filter(history::committedTwice).count(),
            history.count(all, Outcome.COMMITTED),
            history.count(all, Outcome.REPORTED),
            history.count(all, Outcome.SUPERSEDED),
            history.count(all, Outcome.LOST) + history.count(all, Outcome.SKIPPED)));
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
  }
}
