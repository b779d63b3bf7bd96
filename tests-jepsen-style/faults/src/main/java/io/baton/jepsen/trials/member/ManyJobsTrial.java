package io.baton.jepsen.trials.member;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Schedules 10,000 jobs for the same instant on three agents, and checks that each starts once.
 * Their records must then survive a restart of all coordinators, and a restore from a backup.
 */
public final class ManyJobsTrial {
  private static final int JOBS = 10_000;
  private static final int AGENTS = 3;
  private static final String GROUP = "jobs";
  private static final String PAGE = "operations/disaster-recovery.md";
  private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);
  private static final Duration REGISTRATION_TIME = Duration.ofSeconds(45);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final LocalCluster cluster;
  private final AdminClient admin;
  private final TrialLog log;
  private final Instant dueTime =
      Instant.now().plus(REGISTRATION_TIME).truncatedTo(ChronoUnit.SECONDS);
  private final Map<String, Start> starts = new ConcurrentHashMap<>();

  private record Start(String member, long delayMillis) {}

  private ManyJobsTrial(LocalCluster cluster, AdminClient admin, TrialLog log) {
    this.cluster = cluster;
    this.admin = admin;
    this.log = log;
  }

  public static Experiment experiment() {
    return (options, out) -> {
      TrialLog log = new TrialLog(out);
      long ttlMillis = options.ttl().orElse(DEFAULT_TTL).toMillis();
      // The heap is the launcher's default. A restored cluster grants nothing for the maximum TTL.
      ClusterPlan plan =
          ClusterPlan.of(3).withJvmOptions().withFlags("--lease.max-ttl=" + ttlMillis + "ms");
      try (LocalCluster cluster = LocalCluster.started(plan);
          AdminClient admin = new AdminClient(cluster.endpoints())) {
        admin.create(GROUP, ttlMillis);
        new ManyJobsTrial(cluster, admin, log).run();
      }
      return log.finish("jobs");
    };
  }

  private void run() throws InterruptedException {
    try {
      printMemory("without jobs");
      List<JobRecord> records = runJobs();
      killAll();
      startAndCompare("restart", records);
      restore();
      startAndCompare("restore", records);
    } catch (RuntimeException e) {
      cluster.keepFiles();
      log.recordViolation(
          "%s; %d jobs have started; the logs are in %s", e, starts.size(), cluster.directory());
    }
  }

  private List<JobRecord> runJobs() throws InterruptedException {
    Schedule schedule =
        Schedule.of("at " + dueTime, after -> Optional.of(dueTime).filter(after::isBefore));
    List<Agent> agents = new ArrayList<>();
    try {
      for (int i = 1; i <= AGENTS; i++) {
        String member = "agent-" + i;
        Agent agent = startAgent(member);
        agents.add(agent);
        for (int job = 0; job < JOBS; job++) {
          var unused = agent.jobs().schedule(job(job), schedule, task(member));
        }
      }
      var unused = awaitRecords("all jobs to be registered", record -> true);
      log.print("%d jobs were registered %d ms before their due time", JOBS, -millisSinceDue());
      Await.until(
          "all jobs to start", REGISTRATION_TIME.plus(TIMEOUT), () -> starts.size() == JOBS);
      printStarts();
      printMemory("after the last start");
      return awaitRecords(
          "all runs to be recorded as succeeded",
          record -> record.getOutcome() == JobOutcome.JOB_OUTCOME_SUCCEEDED);
    } finally {
      agents.forEach(Agent::close);
    }
  }

  private JobTask task(String member) {
    return run -> {
      Start earlier = starts.putIfAbsent(run.name(), new Start(member, millisSinceDue()));
      if (earlier != null) {
        log.recordViolation("%s started on %s and on %s", run.name(), earlier.member(), member);
      }
    };
  }

  private List<JobRecord> awaitRecords(String description, Predicate<JobRecord> condition)
      throws InterruptedException {
    return Await.value(
        description,
        TIMEOUT,
        Duration.ofSeconds(1),
        () ->
            Optional.of(admin.jobs())
                .filter(records -> records.stream().filter(condition).count() == JOBS));
  }

  private void restore() throws InterruptedException {
    OperatorShell shell = OperatorShell.of(cluster);
    shell.runFromManual(PAGE, "Backups");
    log.print("the backup has %s bytes", shell.run("wc -c <prod.backup").strip());
    killAll();
    shell.run("rm -r n1 n2 n3");
    for (int i = 0; i < cluster.size(); i++) {
      OperatorShell.at(cluster, i).runFromManual(PAGE, "Restoring from a backup");
    }
  }

  private void startAndCompare(String step, List<JobRecord> expected) throws InterruptedException {
    cluster.startAll();
    cluster.awaitServing();
    Set<JobRecord> records = Set.copyOf(admin.jobs());
    long unchanged = expected.stream().filter(records::contains).count();
    log.print("after the %s, %d of %d records are unchanged", step, unchanged, JOBS);
    if (unchanged != JOBS) {
      log.recordViolation("the %s lost or changed %d records", step, JOBS - unchanged);
    }
    // A new agent knows nothing of the runs, so only the records can prevent a second start.
    try (Agent agent = startAgent(step)) {
      for (int job = 0; job < JOBS; job += 100) {
        RunResult result = agent.jobs().runOnce(job(job), dueTime, task(step));
        if (result.status() != RunResult.Status.ALREADY_RUN) {
          log.recordViolation("after the %s, a claim of %s returned %s", step, job(job), result);
        }
      }
    }
    printMemory("after the " + step);
  }

  private void printStarts() {
    long[] delays = starts.values().stream().mapToLong(Start::delayMillis).sorted().toArray();
    Map<String, Integer> perMember = new TreeMap<>();
    starts.values().forEach(start -> perMember.merge(start.member(), 1, Integer::sum));
    log.print(
        "starts after the due time: first %d ms, median %d ms, last %d ms; %s",
        delays[0], delays[JOBS / 2], delays[JOBS - 1], perMember);
    if (delays[0] < 0) {
      log.recordViolation("a job started before its due time");
    }
  }

  private void printMemory(String when) {
    log.print(
        "resident memory of the coordinators %s: %s MB",
        when,
        IntStream.range(0, cluster.size())
            .mapToObj(i -> ProcessUsage.of(cluster.pid(i)).residentMegabytes())
            .toList());
  }

  private Agent startAgent(String member) {
    return Agent.builder()
        .endpoints(String.join(",", cluster.endpoints()))
        .group(GROUP)
        .member(member)
        .start();
  }

  private static Job job(int number) {
    return Job.named("job-" + number).maxLateness(TIMEOUT.multipliedBy(3));
  }

  private long millisSinceDue() {
    return System.currentTimeMillis() - dueTime.toEpochMilli();
  }

  private void killAll() {
    IntStream.range(0, cluster.size()).forEach(cluster::kill9);
  }
}
