package io.baton.jepsen.spring;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Entry point of {@code scripts/spring-example}. Arguments: {@code JOBS [VARIANT...]}. */
public final class SpringTrialMain {
  private SpringTrialMain() {}

  public static void main(String[] args) throws Exception {
    List<ExampleVariant> variants =
        args.length > 1
            ? Arrays.stream(args).skip(1).map(ExampleVariant::parse).distinct().toList()
            : List.of(ExampleVariant.values());
    boolean passed = true;
    ExecutorService executor = Executors.newFixedThreadPool(Integer.parseInt(args[0]));
    Path coordinators =
        Files.createDirectory(SpringTrialSettings.path("logs").resolve("coordinators"));
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3), coordinators)) {
      cluster.keepFiles();
      List<Callable<Boolean>> runs = new ArrayList<>();
      variants.forEach(variant -> runs.add(() -> passes(variant, cluster)));
      for (Future<Boolean> run : executor.invokeAll(runs)) {
        passed &= run.get();
      }
    }
    System.out.println(
        (passed ? "Passed" : "FAILED") + ". Logs: " + SpringTrialSettings.path("logs"));
    System.exit(passed ? 0 : 1);
  }

  private static boolean passes(ExampleVariant variant, LocalCluster cluster) {
    try {
      SpringTrialResult outcome =
          SpringTrialRun.run(variant, cluster, line -> print(variant, line));
      boolean passed = variant.isGuarded() ? outcome.isClean() : outcome.showsAllDamage();
      outcome.failovers().forEach(failover -> print(variant, failover.summary()));
      print(variant, (passed ? "as expected: " : "FAILED: ") + outcome.summary());
      return passed;
    } catch (Exception e) {
      print(variant, "FAILED: " + e);
      e.printStackTrace(System.out);
      return false;
    }
  }

  private static void print(ExampleVariant variant, String line) {
    System.out.println(
        "%tT %-14s %s".formatted(LocalTime.now(ZoneId.systemDefault()), variant.label(), line));
  }
}
