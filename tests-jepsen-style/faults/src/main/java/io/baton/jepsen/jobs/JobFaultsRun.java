package io.baton.jepsen.jobs;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.jobs.JobHistory.Outcome;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.trials.TrialLog;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.JobRecord;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One run of the trial: starts the instances, injects faults, and judges the due times. */
final class JobFaultsRun {
  /** How far the first machine's clock is ahead, and the last one's is behind. */
  static final Duration CLOCK_OFFSET = Duration.ofSeconds(15);

  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration FAULT_TIME = TTL.plusSeconds(3);
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(6);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Set<String> REPORTS = Set.of("JOB_MISSED", "JOB_FAILED", "JOB_INTERRUPTED");
  private static final List<JobKind> TARGETS =
      List.of(JobKind.SPRING_RETRY, JobKind.ONCE_TIMER, JobKind.SPRING, JobKind.SHEDLOCK);
  private static final String ROW = "%-30s %9s %13s %15s %9s %8s %10s %13s";

  private final JobNemesis nemesis;
  private final AdminClient admin;
  private final TrialLog log;
  private final Map<JobKind, List<DueTime>> dueTimes = new EnumMap<>(JobKind.class);
  private final Set<DueTime> reported = new HashSet<>();
  private final Map<String, Integer> reportCounts = new TreeMap<>();
  private long nextRevision;

  JobFaultsRun(JobNemesis nemesis, AdminClient admin, TrialLog log) {
    this.nemesis = nemesis;
    this.admin = admin;
    this.log = log;
  }

  void run(List<TrialJob> jobs, Duration length) throws InterruptedException, SQLException {
    admin.create(JobPrograms.GROUP, TTL.toMillis());
    nemesis.machines().forEach(JobMachine::start);
    awaitRegistration(jobs);
    // Only due times that are still ahead on every clock count.
    Instant from = Instant.now().plus(CLOCK_OFFSET).plusSeconds(2);
    Instant to = from.plus(length);
    for (TrialJob job : jobs) {
      dueTimes
          .computeIfAbsent(job.kind(), kind -> new ArrayList<>())
          .addAll(job.dueTimes(from, to));
    }
    log.print("counting the due times from %tT to %tT", from.toEpochMilli(), to.toEpochMilli());
    sleepUntil(from);
    for (int step = 0; Instant.now().plus(RECOVERY_TIME).isBefore(to); step++) {
      injectFault(step);
    }
    // The slowest clock must reach the last due time, because its machine might run that again.
    sleepUntil(to.plus(CLOCK_OFFSET).plus(RECOVERY_TIME));
    report(awaitSettled());
  }

  private void awaitRegistration(List<TrialJob> jobs) throws InterruptedException {
    List<String> names =
        jobs.stream()
            .filter(job -> job.kind().usesBaton() && !job.equals(TrialJob.CRONTAB))
            .map(TrialJob::name)
            .toList();
    var unused =
        Await.value(
            "the jobs to be registered",
            TIMEOUT,
            Duration.ofSeconds(1),
            () -> {
              nemesis.machines().forEach(JobMachine::requireRunning);
              return Optional.of(admin.jobs().stream().map(JobRecord::getName).toList())
                  .filter(registered -> registered.containsAll(names));
            });
  }

  private void injectFault(int step) throws InterruptedException, SQLException {
    JobNemesis.Fault[] faults = JobNemesis.Fault.values();
    JobNemesis.Fault fault = faults[step % faults.length];
    List<JobMachine> victims = nemesis.victims(fault, TARGETS.get(step % TARGETS.size()));
    FaultRepair repair =
        FaultRepair.all(victims.stream().map(victim -> nemesis.inject(fault, victim)).toList());
    log.print(
        "%tT %s %s",
        System.currentTimeMillis(), fault, victims.stream().map(JobMachine::name).toList());
    sleepUntil(Instant.now().plus(FAULT_TIME));
    repair.repair();
    sleepUntil(Instant.now().plus(RECOVERY_TIME));
    nemesis.machines().forEach(JobMachine::requireRunning);
    nemesis.cluster().awaitServing();
    collectReports();
  }

  /** Reads the new events. It is called after each fault, because the history is bounded. */
  private void collectReports() {
    for (Event event : admin.events(nextRevision)) {
      nextRevision = event.getRevision() + 1;
      if (REPORTS.contains(event.getType())) {
        reportCounts.merge(event.getType(), 1, Integer::sum);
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
    log.print("events: %s", reportCounts);
    log.print(
        ROW,
        "",
        "due times",
        "started twice",
        "committed twice",
        "committed",
        "reported",
        "superseded",
        "silently lost");
    dueTimes.forEach(
        (kind, all) ->
            log.print(
                ROW,
                kind.title(),
                all.size(),
                all.stream().filter(history::startedTwice).count(),
                all.stream().filter(history::committedTwice).count(),
                history.count(all, Outcome.COMMITTED),
                history.count(all, Outcome.REPORTED),
                history.count(all, Outcome.SUPERSEDED),
                history.count(all, Outcome.LOST) + history.count(all, Outcome.SKIPPED)));
    dueTimes.forEach((kind, all) -> log.recordViolation(history.violations(kind, all)));
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
  }
}
