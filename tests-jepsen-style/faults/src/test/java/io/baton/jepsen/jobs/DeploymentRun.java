package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Takes three Spring instances through what a service meets in ordinary operation. At least one
 * instance is fit at all times. Half of Baton's jobs have a single attempt and no maximum run time,
 * so that no retry hides a run that went to an unfit instance.
 */
final class DeploymentRun {
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Duration TTL = Duration.ofSeconds(10);

  /**
   * Shorter than the period, so that a run that hangs is retried before the next one is overdue.
   */
  private static final Duration MAX_RUN_TIME = Duration.ofSeconds(7);

  /** Longer than the period, so that every job is due during each start. */
  private static final Duration WARM_UP = Duration.ofSeconds(12);

  /** Longer than the connection pool's timeout. */
  private static final Duration DATABASE_OUTAGE = Duration.ofSeconds(45);

  private static final Duration HANG = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** This job runs alone, so an instance can lose its database during a run that has a retry. */
  private static final TrialJob ALONE = job(JobKind.SPRING_RETRY, 5, 6);

  static final List<TrialJob> BATON_JOBS =
      Stream.of(
              IntStream.range(0, 6).mapToObj(i -> job(JobKind.SPRING, i, i % 3)),
              IntStream.range(0, 5).mapToObj(i -> job(JobKind.SPRING_RETRY, i, i % 3)),
              Stream.of(ALONE))
          .flatMap(jobs -> jobs)
          .toList();

  /** A time in which a fault may cost the due times of some jobs. */
  private record Excuse(List<TrialJob> jobs, Instant from, Instant to) {}

  private final Testbed testbed;
  private final RunDatabase database;
  private final SpringProgram program;
  private final List<Machine> machines;
  private final Map<Machine, ChildProcess> instances = new HashMap<>();
  private final List<Excuse> excuses = new ArrayList<>();

  /** Starts everything, and waits until the instances are ready. */
  DeploymentRun(Testbed testbed, String starter) throws Exception {
    this.testbed = testbed;
    machines = Stream.of("a1", "a2", "a3").map(testbed::machine).toList();
    Postgres postgres = Postgres.start(testbed.machine("database"), "max_connections = 400");
    database = testbed.closeAfterwards(new RunDatabase(postgres));
    testbed.startCluster(1);
    testbed.createGroup(
        SpringProgram.GROUP, GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build());
    List<TrialJob> jobs =
        Stream.concat(
                BATON_JOBS.stream(),
                BATON_JOBS.stream().map(DeploymentRun::shedLockTwin).distinct())
            .toList();
    program = new SpringProgram(testbed, postgres, jobs, starter);
    machines.forEach(machine -> start(machine, Duration.ZERO));
    await().until(() -> machines.stream().allMatch(machine -> startups(machine) == 1));
  }

  private static TrialJob job(JobKind kind, int number, int offsetSeconds) {
    return new TrialJob(kind, number, (int) PERIOD.toSeconds(), offsetSeconds);
  }

  /** Returns ShedLock's job with the same schedule. */
  static TrialJob shedLockTwin(TrialJob job) {
    return job(JobKind.SHEDLOCK, job.offsetSeconds(), job.offsetSeconds());
  }

  /** Injects the faults in turn, each at least once, until Baton's jobs had that many due times. */
  void injectFaults(Instant from, int dueTimes) throws Exception {
    Instant end =
        from.plus(PERIOD.multipliedBy((dueTimes + BATON_JOBS.size() - 1) / BATON_JOBS.size()));
    for (int step = 0; step < 4 || Instant.now().isBefore(end); step++) {
      switch (step % 4) {
        case 0 -> cutOffFromDatabase();
        case 1 -> pauseARun();
        case 2 -> hangARun();
        default -> machines.forEach(this::redeploy);
      }
    }
  }

  private void start(Machine machine, Duration warmUp) {
    instances.put(
        machine,
        program.start(
            machine,
            "--trial.warm-up-seconds=" + warmUp.toSeconds(),
            "--trial.max-run-time=" + MAX_RUN_TIME));
  }

  private static long startups(Machine machine) {
    return machine.readLog("spring").lines().filter("trial: ready"::equals).count();
  }

  private void redeploy(Machine machine) {
    log("redeploy " + machine);
    long before = startups(machine);
    var _ = instances.get(machine).stop();
    start(machine, WARM_UP);
    await().pollInterval(Duration.ofMillis(500)).until(() -> startups(machine) > before);
  }

  /** Another instance is redeployed meanwhile, so that only one is fit. */
  private void cutOffFromDatabase() throws InterruptedException {
    Machine victim =
        testbed.machine(await().until(this::runnerOfTheOnlyRun, Optional::isPresent).orElseThrow());
    FaultRepair repair = victim.partitionFrom(List.of(testbed.machine("database")));
    Instant end = Instant.now().plus(DATABASE_OUTAGE);
    sleepUntil(Instant.now().plus(PERIOD));
    redeploy(machines.get((machines.indexOf(victim) + 1) % machines.size()));
    sleepUntil(end);
    repair.repair();
    log(victim + " has its database again");
    sleepUntil(Instant.now().plus(PERIOD));
  }

  /**
   * Returns the machine that has just begun a punctual run of {@link #ALONE}, while no other run is
   * open. A run that loses its database hangs in its socket: with one attempt it cannot commit, and
   * without a maximum run time it holds up its job until the database is back.
   */
  private Optional<String> runnerOfTheOnlyRun() throws SQLException {
    Optional<String> runner = database.busyMachine(ALONE.name());
    if (runner.isEmpty()) {
      return runner;
    }
    Set<DueTime> commits = database.history(Set.of()).commits().keySet();
    Instant next = Instant.now().plusSeconds(1);
    boolean punctual = !ALONE.dueTimes(next.minusSeconds(2), next).isEmpty();
    boolean othersDone =
        BATON_JOBS.stream()
            .filter(job -> !job.equals(ALONE))
            .allMatch(job -> commits.containsAll(job.dueTimes(next.minus(PERIOD), next)));
    return runner.filter(any -> punctual && othersDone);
  }

  private void pauseARun() throws InterruptedException {
    Machine victim = awaitRunOf(job(JobKind.SPRING_RETRY, 1, 1));
    Instant from = Instant.now();
    FaultRepair repair = victim.freeze();
    sleepUntil(from.plus(TTL).plusSeconds(3));
    repair.repair();
    excuses.add(new Excuse(BATON_JOBS, from, Instant.now()));
    sleepUntil(Instant.now().plus(PERIOD));
  }

  private void hangARun() throws InterruptedException, SQLException {
    TrialJob job = job(JobKind.SPRING_RETRY, 0, 0);
    database.orderHang(job, HANG);
    await().until(database::haveHangsBegun);
    log("a run of " + job.name() + " hangs");
    Instant from = Instant.now();
    excuses.add(new Excuse(List.of(job), from, from.plus(MAX_RUN_TIME)));
    sleepUntil(from.plus(HANG).plusSeconds(2));
  }

  private Machine awaitRunOf(TrialJob job) {
    return testbed.machine(
        await().until(() -> database.busyMachine(job.name()), Optional::isPresent).orElseThrow());
  }

  /** Returns whether a pause, or a hung run of this job, overlaps the period of the due time. */
  boolean isExcused(TrialJob job, DueTime due) {
    Instant time = Instant.ofEpochMilli(due.millis());
    return excuses.stream()
        .anyMatch(each ->
            each.jobs().contains(job)
                && time.isBefore(each.to())
                && time.plus(PERIOD).isAfter(each.from()));
  }

  /**
   * Returns what the database shows, once a later due time of each of Baton's jobs has committed.
   */
  JobHistory historyUntil(Instant to) throws SQLException {
    await()
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          Set<DueTime> commits = database.history(Set.of()).commits().keySet();
          return BATON_JOBS.stream()
              .allMatch(
                  job -> job.dueTimes(to, Instant.now()).stream().anyMatch(commits::contains));
        });
    return database.history(Set.of());
  }

  private ConditionFactory await() {
    return Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(100))
        .atMost(TIMEOUT)
        .failFast(() ->
            assertThat(instances.values()).as("the instances").allMatch(ChildProcess::isAlive));
  }

  private static void log(String event) {
    System.out.println(Instant.now() + " " + event);
  }

  private static void sleepUntil(Instant time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
  }
}
