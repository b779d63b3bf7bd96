package io.baton.jepsen.torture;

import io.baton.jepsen.checker.ActiveIntervals;
import io.baton.jepsen.checker.CleanStopChecker;
import io.baton.jepsen.checker.ObservedEvent;
import io.baton.jepsen.checker.PolicyChecker;
import io.baton.jepsen.checker.RoleChecker;
import io.baton.jepsen.checker.WatchChecker;
import io.baton.jepsen.cluster.SchedulingDelayProbe;
import io.baton.jepsen.cluster.TemporaryDirectories;
import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.HostFaults;
import io.baton.jepsen.environment.MemberProcess;
import io.baton.jepsen.environment.NotRecoveredException;
import io.baton.jepsen.environment.OnCallOperator;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.environment.Topology;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.torture.TortureOptions.Workload;
import io.baton.jepsen.workload.TargetCluster;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
  static final String POLICY = "policy";
  static final String STOPS = "stops";
  static final String LOST = "lost acknowledgements";
  static final String PROGRESS = "progress";
  static final String AGENTS = "agents";
  static final String REPLICAS = "replicas";
  static final String RESOURCES = "resources";
  static final String PROCESSES = "processes";
  static final String FAULTS = "faults";
  static final String HARNESS = "harness";

  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long SHORTEST_STORM_MILLIS = 8_000;
  private static final long LONGEST_STORM_MILLIS = 22_000;
  private static final long CALM_MILLIS = 2_000;

  private final TortureOptions options;
  private final List<Nemesis> nemeses;
  private final TestEnvironment scene;
  private final PrintStream out;
  private final SplittableRandom random;
  private final HistoryFile history;
  private final ActiveIntervals beliefs;
  private final UncaughtExceptions uncaught;
  private final WatchChecker deliveries = new WatchChecker();
  private final PolicyChecker policy;
  private final CleanStopChecker stops = new CleanStopChecker();
  private final CheckerFindings findings;
  private final FaultLog faults;
  private final AtomicLong newest = new AtomicLong();
  private final Set<Long> overlapsTold = new HashSet<>();
  private int storms;
  private long longestRepairNanos;

  private TortureRun(
      TortureOptions options,
      List<Nemesis> nemeses,
      TestEnvironment scene,
      ActiveIntervals beliefs,
      UncaughtExceptions uncaught,
      PrintStream out) {
    this.options = options;
    this.nemeses = nemeses;
    this.scene = scene;
    this.beliefs = beliefs;
    this.uncaught = uncaught;
    this.out = out;
    this.random = new SplittableRandom(options.seed());
    this.history = scene.history();
    this.policy = policyOf(scene.teams());
    this.findings = new CheckerFindings(history);
    this.faults = new FaultLog(history);
  }

  /**
   * Executes a complete run and returns its result.
   *
   * @param nemeses the nemeses that are available on this machine
   */
  static TortureResult run(
      TortureOptions options,
      List<Nemesis> nemeses,
      TestNetwork fabric,
      HostFaults hosts,
      HistoryFile history,
      PrintStream out)
      throws InterruptedException {
    Topology cast =
        new Topology(
            options.coordinators(),
            GroupPlans.draw(
                options.modes(), options.members(), new SplittableRandom(options.seed())),
            options.has(Workload.EXCLUSION),
            options.bound());
    ActiveIntervals beliefs = new ActiveIntervals(TOLERANCE_NANOS);
    try (UncaughtExceptions uncaught = new UncaughtExceptions();
        TestEnvironment scene = TestEnvironment.open(cast, fabric, hosts, history, beliefs)) {
      return new TortureRun(options, nemeses, scene, beliefs, uncaught, out).run();
    }
  }

  private static PolicyChecker policyOf(List<GroupPlan> teams) {
    Map<String, String> hosts = new HashMap<>();
    teams.forEach(t -> t.seats().forEach(seat -> hosts.put(seat.member(), seat.machine())));
    return new PolicyChecker(
        hosts, teams.stream().collect(Collectors.toMap(GroupPlan::name, GroupPlan::spec)));
  }

  private TortureResult run() throws InterruptedException {
    TargetCluster target = new TargetCluster(scene.coordinators()::targets, newest, history);
    ResourceLeakChecker resources = new ResourceLeakChecker(scene);
    try (LeaderLog leaders = new LeaderLog(target);
        SchedulingDelayProbe canary = SchedulingDelayProbe.start()) {
      Workloads loads =
          new Workloads(options, target, scene.teams().get(0).name(), deliveries, random);
      boolean whole = runStorms(loads, resources);
      end(loads, whole);
      return new TortureResult(
          options,
          scene,
          findings,
          faults,
          leaders.reigns(),
          beliefs,
          deliveries,
          policy,
          stops,
          loads,
          resources,
          storms,
          longestRepairNanos,
          whole,
          history.now(),
          canary.worstMillis());
    }
  }

  /**
   * Runs storms until the time is up. Returns false if the cluster did not recover after the last
   * one.
   */
  private boolean runStorms(Workloads loads, ResourceLeakChecker resources)
      throws InterruptedException {
    long end = System.nanoTime() + (long) (options.minutes() * 60e9);
    boolean whole = true;
    try {
      while (whole && !isEnough() && System.nanoTime() - end < 0) {
        whole = runStorm(loads, resources);
      }
      return whole;
    } catch (RuntimeException broken) {
      findings.add(HARNESS, List.of(UncaughtExceptions.words(broken)));
      return false;
    }
  }

  private boolean isEnough() {
    return options.stopsWhenBroken() && !findings.none();
  }

  private void end(Workloads loads, boolean whole) throws InterruptedException {
    try {
      loads.end(whole, findings);
      for (List<MemberProcess> all : List.of(scene.members(), scene.twins())) {
        all.forEach(member -> findings.add(CALLBACKS, brokenRoles(member)));
      }
      judge(loads);
      judgePolicy();
      scene.members().forEach(member -> findings.add(STOPS, stops.brokenIn(member.lives())));
      findings.add(FAULTS, faults.inVain());
      if (whole) {
        findings.add(REPLICAS, scene.compareReplicas(options.bound()));
      }
    } catch (IllegalStateException inVain) {
      findings.add(REPLICAS, List.of(String.valueOf(inVain.getMessage())));
    } catch (RuntimeException broken) {
      findings.add(HARNESS, List.of(UncaughtExceptions.words(broken)));
    } finally {
      keepLogs();
    }
  }

  // ------------------------------------------------------------------ storms

  /**
   * Runs one storm, heals the faults, and runs the checkers. Returns false if the cluster did not
   * recover.
   */
  private boolean runStorm(Workloads loads, ResourceLeakChecker resources)
      throws InterruptedException {
    storms++;
    long millis = random.nextLong(SHORTEST_STORM_MILLIS, LONGEST_STORM_MILLIS);
    FaultStorm storm = new FaultStorm(scene, faults, nemeses, millis, random.split());
    rage(storm);
    long stopped = System.nanoTime();
    try {
      scene.mend();
      storm.settle();
      scene.awaitWhole(options.bound());
    } catch (NotRecoveredException inVain) {
      findings.add(
          inVain.isMember() ? AGENTS : PROGRESS, List.of(String.valueOf(inVain.getMessage())));
      return false;
    } catch (IllegalStateException inVain) {
      findings.add(PROGRESS, List.of(String.valueOf(inVain.getMessage())));
      return false;
    } finally {
      judge(loads);
      history.flush();
    }
    long repair = System.nanoTime() - stopped;
    longestRepairNanos = Math.max(longestRepairNanos, repair);
    TimeUnit.MILLISECONDS.sleep(CALM_MILLIS);
    findings.add(RESOURCES, resources.look());
    loads.judgeAll(findings);
    judge(loads);
    judgePolicy();
    out.printf(
        "%5.1f min  storm %d: %s; recovered after %.1f s; %d violations%n",
        history.now() / 60e9, storms, storm.words(), repair / 1e9, findings.violations().size());
    return true;
  }

  /**
   * Runs the storm's faults. A simulated operator is on call during every second storm. In the
   * others, pending decisions wait until the storm is over.
   */
  private void rage(FaultStorm storm) throws InterruptedException {
    if (storms % 2 == 0) {
      storm.rage();
    } else {
      OnCallOperator duty = scene.beginDuty();
      try {
        storm.rage();
      } finally {
        duty.close();
      }
    }
  }

  /** Runs the checks that are valid at any time, even while the cluster is unhealthy. */
  private void judge(Workloads loads) {
    for (ActiveIntervals.Overlap overlap : beliefs.overlaps()) {
      if (!options.isWeak() && overlapsTold.add(overlap.newer().epoch())) {
        findings.add(EXCLUSION, overlap.words(), overlap.newer().fromNanos());
      }
    }
    findings.addNew(FENCE, "epochs of two", beliefs.shared());
    findings.addNew(FENCE, "let through", scene.fencing().letThrough());
    scene
        .databases()
        .forEach((group, database) -> findings.addNew(FENCE, group, database.broken()));
    findings.add(PROCESSES, scene.deaths().drain());
    findings.add(HARNESS, uncaught.drain());
    loads.judge(findings);
  }

  private static List<String> brokenRoles(MemberProcess member) {
    return member.team().isShared()
        ? RoleChecker.brokenInSlots(member.lives())
        : RoleChecker.brokenIn(member.lives());
  }

  /**
   * Checks the new events against the policy. Call this only after the watchers have caught up,
   * because events that are missing now are never checked.
   */
  private void judgePolicy() {
    for (ObservedEvent change : deliveries.after(policy.last())) {
      policy.happened(change);
      stops.happened(change);
    }
    findings.addNew(POLICY, "decisions", policy.wrong());
  }

  private void keepLogs() {
    try {
      TemporaryDirectories.copy(
          scene.cluster().directory(), ".log", options.folder().resolve("logs"));
    } catch (UncheckedIOException e) {
      findings.add(HARNESS, List.of("cannot copy the logs: " + e.getMessage()));
    }
    if (!findings.none()) {
      scene.keepFiles();
      out.println("the cluster's files were kept in " + scene.cluster().directory());
    }
  }
}
