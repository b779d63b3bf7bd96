package io.baton.jepsen.kubernetes;

import io.baton.jepsen.kubernetes.node.KubernetesCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the steps of {@code scripts/kubernetes trial} in one cluster. */
public final class TrialMain {
  private static final List<String> DEFAULT_STEPS =
      List.of(
          "admission",
          "cold",
          "warm",
          "embedded",
          "upgrade",
          "lost-volume",
          "evictions",
          "pod-label");

  private final Testbed testbed;
  private final CoordinatorSteps coordinators;
  private final ApplicationSteps applications;
  private boolean installed;

  private TrialMain(Testbed testbed) {
    this.testbed = testbed;
    this.coordinators = new CoordinatorSteps(testbed);
    this.applications = new ApplicationSteps(testbed);
  }

  /** The arguments are the cluster's directory, the manual page, and optionally the steps. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    long start = System.nanoTime();
    boolean passed = false;
    try {
      Manual manual = new Manual(Files.readString(Path.of(args[1])));
      Testbed testbed =
          new Testbed(KubernetesCluster.start(directory), manual, directory.resolve("work"));
      passed =
          new TrialMain(testbed)
              .run(args.length > 2 ? List.of(args).subList(2, args.length) : DEFAULT_STEPS);
    } catch (IOException | InterruptedException | RuntimeException e) {
      System.out.println("FAILED  " + e);
    }
    System.out.printf(
        "The trial %s after %s. The logs are in %s.%n",
        passed ? "passed" : "failed", Testbed.since(start), directory);
    System.exit(passed ? 0 : 1);
  }

  private boolean run(List<String> steps) throws IOException, InterruptedException {
    boolean passed = true;
    for (String step : steps) {
      if (!installed && !step.equals("admission")) {
        installed = report("install");
        if (!installed) {
          return false;
        }
      }
      passed &= report(step);
    }
    return passed;
  }

  private boolean report(String step) throws IOException, InterruptedException {
    long start = System.nanoTime();
    try {
      String summary = execute(step);
      System.out.printf("ok      %-12s %8s  %s%n", step, Testbed.since(start), summary);
      return true;
    } catch (RuntimeException e) {
      System.out.printf("FAILED  %-12s %8s  %s%n", step, Testbed.since(start), e);
      System.out.println(
          testbed.shell(
              """
          kubectl get pods,poddisruptionbudgets -A
          kubectl events -A --types=Warning | tail -n 10
          ls -t ../logs/*/*.log 2>/dev/null | head -n 7 | xargs -r tail -n 4 || true
          """));
      return false;
    }
  }

  private String execute(String step) throws IOException, InterruptedException {
    return switch (step) {
      case "admission" -> applications.admission();
      case "install" -> coordinators.install();
      case "embedded", "warm", "cold" -> applications.failover(step);
      case "pod-label" -> applications.podLabel();
      case "upgrade" -> withApplication().upgrade();
      case "lost-volume" -> withApplication().lostVolume();
      case "evictions" -> withApplication().evictions();
      case "scaling" -> withApplication().scaling();
      case "recovery" -> withApplication().recovery();
      default -> throw new IllegalArgumentException("unknown step " + step);
    };
  }

  private CoordinatorSteps withApplication() throws InterruptedException {
    applications.deployIfNeeded();
    return coordinators;
  }
}
