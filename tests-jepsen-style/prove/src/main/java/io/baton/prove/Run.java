package io.baton.prove;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The steps of one run, which shows its progress on standard output. */
final class Run {
  private final long startNanos = System.nanoTime();
  private final Forks forks;
  private final List<Outcome> outcomes = new ArrayList<>();

  Run(Forks forks) {
    this.forks = forks;
  }

  /** Runs the Maven step, and returns whether it succeeded. */
  boolean build(boolean verify, List<String> properties) throws IOException, InterruptedException {
    Path log = forks.logs().resolve("maven.log");
    say("running Maven; its output is in " + log + "\n");
    Outcome outcome = Build.run(forks.selection(), verify, properties, log);
    finished("", outcome, log);
    return outcome.failed() == 0;
  }

  /** Returns the selected checks. The areas with the longest checks come first. */
  List<Check> discover() throws IOException, InterruptedException {
    List<Check> checks = new ArrayList<>();
    for (Path module : Build.modules()) {
      checks.addAll(forks.discover(module));
    }
    checks.sort(Comparator.comparing((Check check) -> -Area.ALL.indexOf(check.area())));
    return checks;
  }

  /** Installs what the checks need. If that fails, they are skipped, and the run fails. */
  void install(List<Check> checks) {
    for (Need need : checks.stream().flatMap(c -> c.needs().stream()).distinct().toList()) {
      try {
        if (need.isInstallable()) {
          say("installing " + need + "\n");
          need.install();
        }
      } catch (IllegalStateException e) {
        say("cannot provide " + need + ": " + e.getMessage() + "\n");
      }
    }
  }

  /** Runs the checks in that many lanes, and then the isolated ones. No check is retried. */
  void execute(List<Check> checks, int lanes) throws InterruptedException, ExecutionException {
    int before = outcomes().size();
    for (boolean isolated : new boolean[] {false, true}) {
      List<Callable<Outcome>> tasks = new ArrayList<>();
      for (Check check : checks.stream().filter(one -> one.isolated() == isolated).toList()) {
        tasks.add(
            () -> {
              Outcome outcome = forks.run(check);
              synchronized (this) {
                int number = outcomes.size() + 1 - before;
                finished("%d/%d ".formatted(number, checks.size()), outcome, forks.log(check));
              }
              return outcome;
            });
      }
      ExecutorService pool = Executors.newFixedThreadPool(isolated ? 1 : lanes);
      try {
        for (Future<Outcome> task : pool.invokeAll(tasks)) {
          task.get();
        }
      } finally {
        pool.shutdownNow();
      }
    }
  }

  private synchronized void finished(String position, Outcome outcome, Path log)
      throws IOException {
    outcomes.add(outcome);
    if (forks.selection().tier().equals(Tier.BENCHMARK) && !position.isEmpty()) {
      Files.copy(log, System.out);
    }
    say(position + Report.line(outcome));
    if (!outcome.problems().isEmpty()) {
      outcome.problems().forEach(problem -> System.out.println("        " + problem));
      System.out.println("        see " + log);
    }
  }

  synchronized List<Outcome> outcomes() {
    return List.copyOf(outcomes);
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private void say(String line) {
    System.out.printf("%6s  %s", Report.time(elapsed()), line);
  }
}
