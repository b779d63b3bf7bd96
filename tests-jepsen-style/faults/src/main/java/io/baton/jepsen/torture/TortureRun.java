package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.CauseChecker;
import io.baton.jepsen.checker.CleanStopChecker;
import io.baton.jepsen.checker.ObservedEvent;
import io.baton.jepsen.checker.ProcessLifetime;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.checker.StubbornWorkChecker;
import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.NotRecoveredException;
import io.baton.jepsen.environment.OnCallOperator;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.environment.Topology;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.nemesis.ClusterRestore;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.torture.TortureOptions.Workload;
import io.baton.jepsen.uptime.FailoverChecker;
import io.baton.jepsen.uptime.LeaderSightings;
import io.baton.jepsen.uptime.LostRole;
import io.baton.jepsen.uptime.UptimeChecker;
import io.baton.jepsen.uptime.Verdict;
import io.baton.jepsen.workload.TargetCluster;
import io.baton.proto.v1.Mode;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Executes a torture run. Workloads run against the cluster continuously. The run repeats a cycle
 * until the time is up: it injects a storm of faults, heals them, waits for recovery, and runs the
 * checkers. One thread controls the run.
 */
public final class TortureRun {
  /** This and the following constants are the checkers' names in reports. */
  static final String EXCLUSION = "exclusion";

  static final String FENCE = "fence";
  static final String CALLBACKS = "callbacks";
  static final String LINEARIZABILITY = "linearizability";
  static final String STALE_READS = "stale reads";
  static final String EPOCHS = "epochs";
  static final String WATCH = "watch";
  static final String CAUSES = "causes";
  static final String STOPS = "stops";
  static final String LOST = "lost acknowledgements";
  static final String UPTIME = "uptime";
  static final String FAILOVERS = "failovers";
  static final String INCIDENTS = "incidents";
  static final String PROGRESS = "progress";
  static final String AGENTS = "agents";
  static final String REPLICAS = "replicas";
  static final String RESOURCES = "resources";
  static final String PROCESSES = "processes";
  static final String FAULTS = "faults";
  static final String HARNESS = "harness";

  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MIN_STORM_MILLIS = 8_000;
  private static final long MAX_STORM_MILLIS = 22_000;
  private static final long CALM_MILLIS = 2_000;

  /** One in so many storms also stalls the log, so that all other faults meet lease extensions. */
  private static final int STORMS_PER_STALL = 3;

  /** The number of trials that are added at the end, while no failover has been judged. */
  private static final int EXTRA_TRIALS = 6;

  /** The default of {@code lease.max-ttl}, for which a group waits if it is new after a restore. */
  private static final Duration RESTORE_WAIT = Duration.ofMinutes(1);

  private final TortureOptions options;
  private final List<Nemesis> nemeses;
  private final NemesisDeck deck;
  private final TestEnvironment env;
  private final PrintStream out;
  private final SplittableRandom random;
  private final HistoryFile history;
  private final ActiveIntervals activeIntervals;
  private final UncaughtExceptions uncaught;
  private final WatchChecker watchChecker = new WatchChecker();
  private final CauseChecker causes;
  private final CleanStopChecker stops = new CleanStopChecker();
  private final StubbornWorkChecker stubbornWork = new StubbornWorkChecker(TOLERANCE_NANOS);
  private final UptimeChecker uptime;
  private final LeaderSightings sightings = new LeaderSightings();
  private final FailoverChecker failovers;
  private final FailoverTrials trials;
  private final CheckerFindings findings;
  private final FaultLog faults;
  private final AtomicLong newest = new AtomicLong();
  private final Set<Long> reportedOverlaps = new HashSet<>();
  private final Queue<Nemesis> scheduled = new ArrayDeque<>(Nemeses.scheduled());
  private int storms;
  private long longestRecoveryNanos;

  private TortureRun(
      TortureOptions options,
      List<Nemesis> nemeses,
      TestEnvironment env,
      ActiveIntervals activeIntervals,
      UncaughtExceptions uncaught,
      PrintStream out) {
    this.options = options;
    this.nemeses = nemeses;
    this.deck = new NemesisDeck(nemeses, options.everyFault);
    this.env = env;
    this.activeIntervals = activeIntervals;
    this.uncaught = uncaught;
    this.out = out;
    this.random = new SplittableRandom(options.seed());
    this.history = env.history();
    this.causes = causesOf(env);
    this.uptime = new UptimeChecker(env.impairments());
    this.failovers =
        new FailoverChecker(
            env.impairments(), env.failures(), sightings, activeIntervals, env::longestTtl);
    this.trials = new FailoverTrials(options, nemeses, env, activeIntervals);
    this.findings = new CheckerFindings(history);
    this.faults = new FaultLog(history);
    scheduled.removeIf(each -> nemeses.stream().noneMatch(n -> n.name().equals(each.name())));
  }

  /**
   * Executes a complete run and returns its result.
   *
   * @param nemeses the nemeses that are available on this machine
   */
  static TortureResult run(
      TortureOptions options,
      List<Nemesis> nemeses,
      Testbed testbed,
      HistoryFile history,
      PrintStream out)
      throws InterruptedException {
    Topology topology =
        new Topology(
            options.coordinators(),
            GroupPlans.generate(
                options.modes(), options.members(), new SplittableRandom(options.seed())),
            options.has(Workload.EXCLUSION),
            options.versions(),
            options.recoveryTimeout());
    ActiveIntervals activeIntervals = new ActiveIntervals(TOLERANCE_NANOS);
    try (UncaughtExceptions uncaught = new UncaughtExceptions();
        TestEnvironment env = TestEnvironment.open(topology, testbed, history, activeIntervals)) {
      return new TortureRun(options, nemeses, env, activeIntervals, uncaught, out).run();
    }
  }

  private static Map<String, String> hostsOf(List<GroupPlan> groupPlans) {
    Map<String, String> hosts = new HashMap<>();
    groupPlans.forEach(t ->
        t.members().forEach(memberPlan -> hosts.put(memberPlan.member(), memberPlan.machine())));
    return hosts;
  }

  private static CauseChecker causesOf(TestEnvironment env) {
    Set<String> allActive =
        env.groupPlans().stream()
            .filter(plan -> plan.mode() == Mode.MODE_ALL_ACTIVE)
            .map(GroupPlan::name)
            .collect(Collectors.toSet());
    return new CauseChecker(env.admin().sentCommands(), hostsOf(env.groupPlans()), allActive);
  }

  private TortureResult run() throws InterruptedException {
    TargetCluster target = new TargetCluster(env.coordinators()::targets, newest, history);
    ResourceLeakChecker resources = new ResourceLeakChecker(env);
    try (LeaderLog leaders = new LeaderLog(target, sightings);
        SchedulingDelayProbe delayProbe = SchedulingDelayProbe.start()) {
      Workloads workloads =
          new Workloads(options, target, env.groupPlans().get(0).name(), watchChecker, random);
      boolean recovered = runStorms(workloads, resources);
      end(workloads, recovered);
      return new TortureResult(
          options,
          env,
          findings,
          faults,
          leaders.terms(),
          activeIntervals,
          watchChecker,
          causes,
          stops,
          uptime,
          failovers,
          trials.areEnabled() && !options.incidents,
          workloads,
          resources,
          storms,
          longestRecoveryNanos,
          recovered,
          history.now(),
          delayProbe.maxDelayMillis(),
          env.starvedShare());
    } catch (InterruptedException e) {
      keepLogs();
      throw e;
    }
  }

  /**
   * Runs storms until the time is up and no fault is pending. Returns false if the cluster did not
   * recover after the last one.
   */
  private boolean runStorms(Workloads workloads, ResourceLeakChecker resources)
      throws InterruptedException {
    long end = System.nanoTime() + (long) (options.minutes() * 60e9);
    boolean recovered = true;
    try {
      if (options.incidents) {
        return runEachAlone(workloads, resources);
      }
      while (recovered
          && !shouldStopEarly()
          && (System.nanoTime() - end < 0 || pendingNemesis().isPresent())) {
        recovered = runStorm(workloads, resources);
        if (recovered) {
          recovered = runTrial(workloads, resources);
        }
      }
      for (int i = 0; i < EXTRA_TRIALS && recovered && failovers.judgedCount() == 0; i++) {
        recovered = runTrial(workloads, resources);
      }
      return recovered;
    } catch (RuntimeException error) {
      findings.add(HARNESS, List.of(UncaughtExceptions.describe(error)));
      return false;
    }
  }

  /** Returns false if the cluster did not recover from one of the faults. */
  private boolean runEachAlone(Workloads workloads, ResourceLeakChecker resources)
      throws InterruptedException {
    IncidentTrials incidents = new IncidentTrials(env, activeIntervals, out);
    for (Nemesis nemesis : nemeses) {
      FaultStorm storm = new FaultStorm(env, faults);
      storm.openWith(nemesis, IncidentTrials.FAULT_MILLIS, random.nextLong());
      incidents.begin();
      storms++;
      storm.run();
      if (!recoverAndCheck(storm, "alone", workloads, resources)) {
        return false;
      }
      findings.add(INCIDENTS, incidents.judge(nemesis.name()));
    }
    return true;
  }

  /** Returns a nemesis that {@code --every-fault} still waits for. */
  private Optional<Nemesis> pendingNemesis() {
    return nemeses.stream()
        .filter(each -> options.everyFault && faults.isPending(each.name()))
        .findFirst();
  }

  private boolean shouldStopEarly() {
    return options.stopOnViolation() && !findings.isEmpty();
  }

  private void end(Workloads workloads, boolean recovered) throws InterruptedException {
    try {
      workloads.stop(recovered, findings);
      boolean healthy = recovered && (!options.restore || shouldStopEarly() || restore(workloads));
      for (List<MemberProcess> all : List.of(env.members(), env.twins())) {
        all.forEach(member -> findings.add(CALLBACKS, findRoleViolations(member)));
      }
      check(workloads);
      checkHistory();
      env.members()
          .forEach(member -> findings.add(STOPS, stops.findViolations(member.lifetimes())));
      checkStubbornWork();
      findings.add(FAULTS, faults.findIneffectiveNemeses());
      if (healthy) {
        findings.add(REPLICAS, env.compareReplicas(options.recoveryTimeout()));
      }
    } catch (IllegalStateException failure) {
      findings.add(REPLICAS, List.of(String.valueOf(failure.getMessage())));
    } catch (RuntimeException error) {
      findings.add(HARNESS, List.of(UncaughtExceptions.describe(error)));
    } finally {
      keepLogs();
    }
  }

  // ------------------------------------------------------------------ storms

  /**
   * Runs one storm, heals the faults, and runs the checkers. Returns false if the cluster did not
   * recover.
   */
  private boolean runStorm(Workloads workloads, ResourceLeakChecker resources)
      throws InterruptedException {
    FaultStorm storm = planStorm();
    injectFaults(storm);
    return recoverAndCheck(storm, "storm " + storms, workloads, resources);
  }

  /** Like {@link #runStorm}, but with the failed holders of a trial, if the run has such trials. */
  private boolean runTrial(Workloads workloads, ResourceLeakChecker resources)
      throws InterruptedException {
    if (!trials.areEnabled() || shouldStopEarly()) {
      return true;
    }
    FaultStorm storm = new FaultStorm(env, faults);
    trials.runNext(storm);
    return recoverAndCheck(storm, "trial", workloads, resources);
  }

  private boolean recoverAndCheck(
      FaultStorm storm, String name, Workloads workloads, ResourceLeakChecker resources)
      throws InterruptedException {
    long stopped = System.nanoTime();
    if (!recover(workloads, storm::awaitBackgroundFaults, options.recoveryTimeout())) {
      return false;
    }
    long recoveryNanos = System.nanoTime() - stopped;
    longestRecoveryNanos = Math.max(longestRecoveryNanos, recoveryNanos);
    TimeUnit.MILLISECONDS.sleep(CALM_MILLIS);
    findings.add(RESOURCES, resources.check());
    workloads.checkWhenHealthy(findings);
    check(workloads);
    checkHistory();
    out.printf(
        "%5.1f min  %s: %s; recovered after %.1f s; %d violations%n",
        history.now() / 60e9,
        name,
        storm.describe(),
        recoveryNanos / 1e9,
        findings.violations().size());
    return true;
  }

  private FaultStorm planStorm() {
    storms++;
    long millis = random.nextLong(MIN_STORM_MILLIS, MAX_STORM_MILLIS);
    boolean allWereDrawn = deck.isExhausted();
    FaultStorm storm = new FaultStorm(env, faults, deck, millis, random.split());
    if (!scheduled.isEmpty()) {
      storm.openWith(scheduled.remove(), millis, random.nextLong());
    } else if (allWereDrawn) {
      // A retry depends on the timing, so it must not change what the seed generates later.
      pendingNemesis().ifPresent(each -> storm.openWith(each, millis, options.seed() + storms));
    }
    for (Nemesis nemesis : nemeses) {
      if (nemesis.name().equals(Nemeses.STALL_LOG) && storms % STORMS_PER_STALL == 0) {
        storm.closeWith(nemesis, random.nextLong(millis / 3), millis, random.nextLong());
      }
    }
    return storm;
  }

  /** Heals all faults, and returns whether the cluster recovers in time. */
  private boolean recover(Workloads workloads, Runnable awaitFaults, Duration timeout)
      throws InterruptedException {
    try {
      env.heal();
      awaitFaults.run();
      env.awaitRecovery(timeout);
      return true;
    } catch (NotRecoveredException failure) {
      findings.add(
          failure.isMember() ? AGENTS : PROGRESS, List.of(String.valueOf(failure.getMessage())));
      return false;
    } catch (IllegalStateException failure) {
      findings.add(PROGRESS, List.of(String.valueOf(failure.getMessage())));
      return false;
    } finally {
      check(workloads);
      history.flush();
    }
  }

  /**
   * Restores the cluster and runs one more storm, in which only the members work. Returns whether
   * the cluster recovered from both.
   */
  private boolean restore(Workloads workloads) throws InterruptedException {
    Duration timeout = options.recoveryTimeout().plus(RESTORE_WAIT);
    long began = System.nanoTime();
    faults.recordStart("restore", "all coordinators", began);
    try {
      ClusterRestore.run(env, timeout);
    } catch (IllegalStateException failure) {
      findings.add(PROGRESS, List.of(String.valueOf(failure.getMessage())));
      return false;
    }
    faults.recordEnd("restore", "all coordinators", began, System.nanoTime());
    if (!recover(workloads, () -> {}, timeout)) {
      return false;
    }
    FaultStorm storm = planStorm();
    injectFaults(storm);
    out.printf(
        "%5.1f min  restore, and storm %d: %s%n", history.now() / 60e9, storms, storm.describe());
    return recover(workloads, storm::awaitBackgroundFaults, timeout);
  }

  /**
   * Runs the storm's faults. A simulated operator is on call during every second storm. In the
   * others, pending decisions wait until the storm is over.
   */
  private void injectFaults(FaultStorm storm) throws InterruptedException {
    if (storms % 2 == 0) {
      storm.run();
    } else {
      OnCallOperator operator = env.startOperator();
      try {
        storm.run();
      } finally {
        operator.close();
      }
    }
  }

  /** Runs the checks that are valid at any time, even while the cluster is unhealthy. */
  private void check(Workloads workloads) {
    for (ActiveIntervals.Overlap overlap : activeIntervals.overlaps()) {
      if (!options.exceedsDriftBound() && reportedOverlaps.add(overlap.newer().epoch())) {
        findings.add(EXCLUSION, overlap.describe(), overlap.newer().fromNanos());
      }
    }
    findings.addNew(FENCE, "epochs of two", activeIntervals.sharedEpochs());
    findings.addNew(FENCE, "let through", env.fencing().acceptedStaleWrites());
    env.databases()
        .forEach((group, database) -> findings.addNew(FENCE, group, database.violations()));
    findings.add(PROCESSES, env.exits().drain());
    findings.add(HARNESS, uncaught.drain());
    workloads.check(findings);
    for (LostRole lost : env.lostRoles()) {
      uptime.judge(lost, System.nanoTime()).ifPresent(verdict -> report(UPTIME, verdict));
    }
    if (options.has(Workload.EXCLUSION)) {
      failovers.judge(System.nanoTime()).forEach(verdict -> report(FAILOVERS, verdict));
    }
  }

  private void report(String checker, Verdict verdict) {
    if (verdict.violation()) {
      findings.add(checker, verdict.text(), verdict.nanos());
    } else {
      history.add("note", verdict.nanos(), Map.of("by", checker, "says", verdict.text()));
    }
  }

  private static List<String> findRoleViolations(MemberProcess member) {
    return member.groupPlan().isSharded()
        ? RoleChecker.findViolationsPerSlot(member.lifetimes())
        : RoleChecker.findViolations(member.lifetimes(), member.groupPlan().isHeldByPeers());
  }

  /**
   * Checks the new events. Call this only after the watchers have caught up, because events that
   * are missing now are never checked.
   */
  private void checkHistory() {
    for (ObservedEvent change : watchChecker.eventsAfter(causes.lastRevision())) {
      causes.onEvent(change);
      stops.onEvent(change);
      stubbornWork.onEvent(change);
    }
    findings.addNew(CAUSES, "causes", causes.violations());
  }

  /** The manual allows the work of an agent of the last release to overlap. */
  private void checkStubbornWork() {
    for (MemberProcess holder : env.members()) {
      List<ProcessLifetime> members =
          env.members().stream()
              .filter(member -> member.group().equals(holder.group()))
              .flatMap(member -> member.lifetimes().stream())
              .toList();
      if (holder.release().isEmpty()) {
        findings.add(
            EXCLUSION, stubbornWork.findViolations(holder.group(), holder.lifetimes(), members));
      }
    }
  }

  private void keepLogs() {
    try {
      TemporaryDirectories.copy(
          env.cluster().directory(), ".log", options.folder().resolve("logs"));
    } catch (UncheckedIOException e) {
      findings.add(HARNESS, List.of("cannot copy the logs: " + e.getMessage()));
    }
    if (!findings.isEmpty()) {
      env.keepFiles();
    }
  }
}
