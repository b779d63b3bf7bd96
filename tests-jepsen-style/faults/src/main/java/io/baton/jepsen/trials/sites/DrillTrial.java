package io.baton.jepsen.trials.sites;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.TrialOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs the drills of {@code examples/site-drills.md} word for word, with a delay between the sites.
 */
public final class DrillTrial implements Experiment {
  /** The layouts that the guide describes. */
  public enum Layout {
    THREE_SITES("Three sites"),
    TIEBREAKER("Two sites and a tiebreaker"),
    TWO_MACHINES("Two machines and a small third"),
    TWO_SITES("Two sites only");

    final String heading;

    Layout(String heading) {
      this.heading = heading;
    }
  }

  private final List<Layout> layouts;

  public DrillTrial(Layout... layouts) {
    this.layouts = List.of(layouts);
  }

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    if (System.getenv("BATON_TRIALS_NETWORK") == null) {
      throw new IllegalStateException(
          "the drills change routes, so run them with scripts/trials, which creates a private network");
    }
    TrialLog log = new TrialLog(out);
    Path directory = TemporaryDirectories.create("baton-drills-");
    try {
      runDrills(new OperatorShell(ClusterPlan.of(1).home(), directory, Map.of()), log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (log.violationCount() == 0) {
      TemporaryDirectories.delete(directory);
    } else {
      log.print("The machines' files and logs are in %s", directory);
    }
    return log.finish("drills");
  }

  private void runDrills(OperatorShell tools, TrialLog log)
      throws IOException, InterruptedException {
    String page = Files.readString(tools.home().resolve("examples/site-drills.md"));
    List<String> hosts =
        layouts.stream()
            .flatMap(layout -> Drill.parse(page, layout.heading).hosts().stream())
            .distinct()
            .toList();
    installTools(tools, hosts);
    try (SiteNetwork network = new SiteNetwork(tools, hosts)) {
      for (Layout layout : layouts) {
        log.print("%s", layout.heading);
        long startNanos = System.nanoTime();
        try (DrillRun run = new DrillRun(Drill.parse(page, layout.heading), network, tools, log)) {
          run.run();
          log.print("  The drill took %.0f s", (System.nanoTime() - startNanos) / 1e9);
        } catch (IllegalStateException e) {
          log.recordViolation("%s: %s", layout.heading, String.valueOf(e.getMessage()));
        }
      }
    }
  }

  private static void installTools(OperatorShell tools, List<String> hosts)
      throws IOException, InterruptedException {
    for (String name : List.of("boot.sh", "delay.py", "service.sh", "systemctl.sh")) {
      try (InputStream script = DrillTrial.class.getResourceAsStream(name)) {
        Files.copy(Objects.requireNonNull(script, name), tools.directory().resolve(name));
      }
    }
    tools.run(
        """
        install systemctl.sh systemctl
        baton certs init
        baton certs issue coordinator-drill --host %s
        baton certs issue admin
        baton certs issue jobs
        """
            .formatted(String.join(",", hosts)));
  }
}
