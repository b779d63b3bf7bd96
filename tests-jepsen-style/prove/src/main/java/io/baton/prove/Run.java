package io.baton.prove;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The steps of one run, which shows its progress on standard output. */
final class Run {
  private final long startNanos = System.nanoTime();
  private final Forks forks;
  private final Build build;
  private final Recorder recorder;
  private final long seed;
  private final boolean resumes;
  private final Set<Check> reported = new LinkedHashSet<>();
  private Map<String, Duration> methodDurations = Map.of();

  /**
   * Creates a run.
   *
   * @param resumes whether to leave out the checks that have passed with their current inputs
   */
  Run(Forks forks, Recorder recorder, long seed, boolean resumes) {
    this.forks = forks;
    this.build = new Build(forks.selection(), forks.properties());
    this.recorder = recorder;
    this.seed = seed;
    this.resumes = resumes;
  }

  /** Builds the tree, and returns whether that succeeded. */
  boolean compile() throws IOException, InterruptedException {
    reported.add(Check.BUILD_STEP);
    Standing before = recorder.standings(List.of(Check.BUILD_STEP)).get(0);
    Path log = forks.logs().resolve("build.log");
    say("building; the output is in " + log);
    Outcome outcome = build.compile(log);
    finished("", before, seed, outcome, log);
    return outcome.failed() == 0;
  }

  /** Adds Maven's tests to the report, and returns the step that runs them and the classes. */
  List<Check> includeMavenTests() {
    List<Check> checks = new ArrayList<>(List.of(Check.TEST_STEP));
    checks.addAll(recorder.knownMavenClasses());
    reported.addAll(checks);
    return checks;
  }

  /** Runs the checks that {@link #includeMavenTests} returned, and the classes that are new. */
  void testWithMaven(List<Check> known) throws IOException, InterruptedException {
    Map<Check, Standing> due = new HashMap<>();
    due(known).forEach(standing -> due.put(standing.check(), standing));
    if (due.isEmpty()) {
      return;
    }
    Path log = forks.logs().resolve("maven.log");
    say("running Maven's tests; the output is in " + log);
    List<Check> skipped = known.stream().filter(check -> !due.containsKey(check)).toList();
    MavenResults results = build.test(skipped, seed, log);

    methodDurations = results.methodDurations();
    Map<Check, Outcome> outcomes = results.outcomes();
    if (Objects.requireNonNull(outcomes.get(Check.TEST_STEP)).failed() == 0) {
      // A class for which Maven found no tests has moved to another tier.
      due.keySet()
          .forEach(check -> outcomes.putIfAbsent(check, Outcome.of(List.of(), Duration.ZERO)));
    }
    for (Standing now : recorder.standings(outcomes.keySet())) {
      Outcome outcome = Objects.requireNonNull(outcomes.get(now.check()));
      reported.add(now.check());
      recorder.record(due.getOrDefault(now.check(), now), seed, outcome, log);
      if (!outcome.problems().isEmpty()) {
        show("", now.check(), outcome, log);
      }
    }
    say(
        Report.line(
            "maven, " + (outcomes.size() - 1) + " classes", List.copyOf(outcomes.values())));
  }

  /** Returns the selected checks. The areas with the longest checks come first. */
  List<Check> discover() throws IOException, InterruptedException {
    List<Check> checks = new ArrayList<>();
    for (Path module : Build.modules()) {
      checks.addAll(forks.discover(module));
    }
    checks.sort(Comparator.comparingInt((Check check) -> -Area.ALL.indexOf(check.area())));
    reported.addAll(checks);
    return checks;
  }

  /** Returns the checks that this run has to execute. */
  List<Standing> due(List<Check> checks) throws IOException {
    return recorder.standings(checks).stream().filter(this::isDue).toList();
  }

  private boolean isDue(Standing standing) {
    return !resumes || standing.status() != Standing.Status.PASSED;
  }

  /** Installs what the checks need. If that fails, they are skipped, and the run fails. */
  void install(List<Standing> checks) {
    for (Need need : checks.stream().flatMap(c -> c.check().needs().stream()).distinct().toList()) {
      try {
        if (need.isInstallable()) {
          say("installing " + need);
          need.install();
        }
      } catch (IllegalStateException e) {
        say("cannot provide " + need + ": " + e.getMessage());
      }
    }
  }

  /**
   * Runs the checks in that many lanes, and then the isolated ones. Most checks wait more than they
   * compute, so one more lane gives the idle CPUs to those that only compute. No check is retried.
   */
  void execute(List<Standing> checks, int lanes) throws InterruptedException, ExecutionException {
    List<Standing> waiting = new ArrayList<>(checks);
    AtomicInteger ended = new AtomicInteger();
    Predicate<Check> shares = check -> !check.isolated();
    List<Predicate<Check>> shared = new ArrayList<>(Collections.nCopies(lanes, shares));
    if (lanes > 1) {
      shared.add(shares.and(Check::isCpuBound));
    }
    for (List<Predicate<Check>> stage : List.of(shared, List.of(shares.negate()))) {
      List<Callable<Integer>> tasks = new ArrayList<>();
      for (Predicate<Check> lane : stage) {
        tasks.add(() -> runLane(lane, waiting, ended, checks.size()));
      }
      ExecutorService pool = Executors.newCachedThreadPool();
      try {
        for (Future<Integer> task : pool.invokeAll(tasks)) {
          task.get();
        }
      } finally {
        pool.shutdownNow();
      }
    }
  }

  /** Runs the waiting checks that the lane accepts, one at a time, and returns their number. */
  private int runLane(Predicate<Check> lane, List<Standing> waiting, AtomicInteger ended, int total)
      throws IOException, InterruptedException {
    for (int count = 0; ; count++) {
      Standing before;
      synchronized (this) {
        before = waiting.stream().filter(one -> lane.test(one.check())).findFirst().orElse(null);
        if (before == null) {
          return count;
        }
        waiting.remove(before);
      }
      long chosenSeed = resumes ? before.seedToResume(seed) : seed;
      Outcome outcome = forks.run(before.check(), chosenSeed);
      synchronized (this) {
        String position = "%d/%d ".formatted(ended.incrementAndGet(), total);
        finished(position, before, chosenSeed, outcome, forks.log(before.check()));
      }
    }
  }

  /** Returns the report. A check whose inputs have changed during the run is outdated in it. */
  Report report() throws IOException {
    List<Standing> standings = recorder.standings(reported);
    return new Report(
        forks.selection(), recorder.commit(), seed, elapsed(), standings, methodDurations);
  }

  private void finished(String position, Standing before, long usedSeed, Outcome outcome, Path log)
      throws IOException {
    recorder.record(before, usedSeed, outcome, log);
    if (forks.selection().tier().equals(Tier.BENCHMARK) && !position.isEmpty()) {
      Files.copy(log, System.out);
    }
    show(position, before.check(), outcome, log);
  }

  private void show(String position, Check check, Outcome outcome, Path log) {
    say(position + Report.line(check.area() + " " + check.name(), List.of(outcome)));
    if (!outcome.problems().isEmpty()) {
      outcome.problems().forEach(problem -> System.out.println("        " + problem));
      System.out.println("        see " + log);
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private void say(String line) {
    System.out.printf("%6s  %s%n", Report.time(elapsed()), line);
  }
}
