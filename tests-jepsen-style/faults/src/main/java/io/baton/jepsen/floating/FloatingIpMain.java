package io.baton.jepsen.floating;

import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.trials.TrialLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * Entry point of {@code scripts/floating-ip}, which provides private network, mount and PID
 * namespaces.
 */
public final class FloatingIpMain {
  private FloatingIpMain() {}

  /** Runs a trial. Arguments: {@code OUTPUT TRIAL [OPTION VALUE]...}. */
  public static void main(String[] args) throws Exception {
    FloatingIpOptions options;
    try {
      options = FloatingIpOptions.parse(List.of(args).subList(1, args.length));
    } catch (IllegalArgumentException e) {
      System.err.println("floating-ip: " + e.getMessage() + "; see --help.");
      System.exit(2);
      return;
    }
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, error) -> {
          error.printStackTrace();
          Runtime.getRuntime().halt(1);
        });
    Path output = Files.createDirectories(Path.of(args[0]));
    TrialLog log = new TrialLog(System.out);
    log.print("the logs are in %s", output);
    // An ordinary user must be able to read the hosts file.
    TestNetwork network = new NamespaceNetwork();
    if (options.trial().equals("faults")) {
      runFaults(options, network, output, log);
    } else {
      CaseTrial.run(new Lab("lab", network, output), options.selected(), log);
    }
    // Shutdown hooks would close the probers' pipes. The processes end with the PID namespace.
    Runtime.getRuntime().halt(log.finish("floating-ip " + options.trial()));
  }

  private static void runFaults(
      FloatingIpOptions options, TestNetwork network, Path output, TrialLog log)
      throws IOException, InterruptedException, ExecutionException {
    log.print("the seed is %d", options.seed());
    List<FaultTrial> trials = new ArrayList<>();
    List<Callable<Callable<Lab>>> preparations = new ArrayList<>();
    for (String system : options.systems()) {
      FaultTrial trial = new FaultTrial(system, options, log);
      trials.add(trial);
      for (int i = 1; i <= Math.min(options.labs(), options.count()); i++) {
        // The name becomes part of interface names, which are limited to 15 characters.
        Lab lab = new Lab((system.equals("baton") ? "baton" : "vrrp") + i, network, output);
        preparations.add(() -> trial.prepare(lab));
      }
    }
    // No measurement begins while other labs are still starting.
    List<Callable<Lab>> runs = inParallel(preparations, Runtime.getRuntime().availableProcessors());
    inParallel(runs, runs.size());
    String tables =
        trials.stream().map(FaultTrial::markdown).collect(Collectors.joining()) + FaultTable.LEGEND;
    Files.writeString(output.resolve("table.md"), tables);
    log.print("%n%s", tables);
  }

  private static <T> List<T> inParallel(List<Callable<T>> tasks, int threadCount)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(threadCount);
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> result : threads.invokeAll(tasks)) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdown();
    }
  }
}
