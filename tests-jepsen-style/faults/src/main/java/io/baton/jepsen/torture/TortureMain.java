package io.baton.jepsen.torture;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.Versions;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.report.CheckSummary;
import io.baton.jepsen.report.CheckerVerdict;
import io.baton.jepsen.report.HtmlReport;
import io.baton.jepsen.report.SummaryLine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Need;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The entry point of {@code scripts/torture}. The exit code is 0 if every checker passed, 1 if one
 * failed, and 2 for a usage error.
 *
 * <p>In the sandbox, each machine is a network namespace. Otherwise, the processes communicate
 * through proxies.
 */
public final class TortureMain {
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  private TortureMain() {}

  /** Runs the test, which takes somewhat longer than the requested number of minutes. */
  public static void main(String[] args) {
    TortureOptions options = new TortureOptions();
    CommandLine parser = options.parser();
    try {
      parser.parseArgs(args);
    } catch (ParameterException e) {
      System.err.println("torture: " + e.getMessage() + "; see --help");
      System.exit(EXIT_USAGE);
    }
    if (parser.isUsageHelpRequested()) {
      parser.usage(System.out);
      return;
    }
    if (options.list) {
      Nemeses.all().forEach(nemesis -> System.out.println(line(nemesis)));
      return;
    }
    try {
      System.exit(run(options, System.out));
    } catch (InterruptedException signalled) {
      // The JVM is already shutting down. Cleanup is complete, and the shutdown hook has printed a
      // message.
      return;
    } catch (UncheckedIOException | IOException e) {
      System.err.println("torture: aborted without a verdict: " + e.getMessage());
      System.exit(EXIT_FAILED);
    }
  }

  /**
   * Returns the nemesis's name, followed by its group modes if it does not apply to all of them.
   */
  private static String line(Nemesis nemesis) {
    return nemesis.modes().equals(Nemesis.ALL_MODES)
        ? nemesis.name()
        : nemesis.name()
            + " (group modes: "
            + nemesis.modes().stream()
                .map(GroupPlans::name)
                .sorted()
                .collect(Collectors.joining(", "))
            + ")";
  }

  /** Runs the test, writes the report, and returns the exit code. */
  static int run(TortureOptions options, PrintStream out) throws InterruptedException, IOException {
    Files.createDirectories(options.folder());
    NemesisSelection selection = NemesisSelection.of(options.nemeses(), options.modes());
    selection.skipped().forEach(reason -> out.println("skipped: " + reason));
    if (selection.nemeses().isEmpty()) {
      System.err.println("torture: none of the selected nemeses can run here");
      return EXIT_USAGE;
    }
    if (options.versions().lacksRelease()) {
      System.err.println(
          "torture: the run needs "
              + Versions.PREVIOUS
              + ", which scripts/prove gate upgrades builds");
      return EXIT_USAGE;
    }
    if (options.restore && options.versions().oldCoordinators() > 0) {
      System.err.println("torture: --restore cannot be combined with --old-coordinators");
      return EXIT_USAGE;
    }
    InterruptHandler interruptHandler = InterruptHandler.install(out, options.folder());
    try (HistoryFile history = new HistoryFile(options.folder().resolve("history.jsonl"));
        Testbed testbed =
            Need.NAMESPACES.isMet() && !options.proxies
                ? new Testbed()
                : new Testbed(ProxyNetwork::new)) {
      String network = testbed.machines().network().kind();
      out.printf("scripts/torture %s (%s)%n", options.toCommandLine(), network);
      if (options.tls) {
        requireTls(testbed);
      }
      TortureResult result = TortureRun.run(options, selection.nemeses(), testbed, history, out);
      return report(options, result, selection, history, network, out) ? 0 : EXIT_FAILED;
    } finally {
      System.clearProperty(Credentials.PROPERTY);
      interruptHandler.close();
    }
  }

  /** The certificates cover many hosts, because each replacement of a coordinator is a new one. */
  private static void requireTls(Testbed testbed) throws InterruptedException {
    Path keys = testbed.directory();
    new OperatorShell(ClusterPlan.of(1).home(), keys, Map.of())
        .run(
            """
            addresses=127.0.0.1,$(seq -f 10.77.1.%g -s , 250)
            baton certs init --ca ca
            baton certs issue coordinator-any --ca ca --to server --host "$(seq -f n%g -s , 250),$addresses"
            baton certs issue admin --ca ca --to client --host "$addresses"
            """);
    Machines machines = testbed.machines();
    machines.setVariable("BATON_TLS_CA", keys + "/server/ca.crt");
    machines.setVariable("BATON_TLS_CERT", keys + "/server/tls.crt");
    machines.setVariable("BATON_TLS_KEY", keys + "/server/tls.key");
    machines.setVariable(Credentials.VARIABLE, keys + "/client");
    System.setProperty(Credentials.PROPERTY, keys + "/client");
  }

  private static boolean report(
      TortureOptions options,
      TortureResult result,
      NemesisSelection selection,
      HistoryFile history,
      String network,
      PrintStream out)
      throws IOException {
    ResultSummary summary = new ResultSummary(result);
    List<SummaryLine> summaryLines = summary.summaryLines(network, selection);
    List<CheckSummary> checks = summary.checks();
    Path page = options.folder().resolve("report.html");
    Files.writeString(
        page, HtmlReport.render(TorturePage.of(result, history, summaryLines, checks)));
    summaryLines.forEach(
        summaryLine -> out.printf("%-36s %s%n", summaryLine.name(), summaryLine.value()));
    for (CheckSummary check : checks) {
      out.printf(
          "%-8s %-24s %,12d %s%n",
          check.verdict(), check.name(), check.count(), check.description());
    }
    result
        .findings()
        .violations()
        .forEach(v -> out.printf("violation of %s: %s%n", v.checker(), v.text()));
    out.println("report: " + page.toAbsolutePath());
    return result.findings().isEmpty()
        && checks.stream().noneMatch(check -> check.verdict() == CheckerVerdict.FAILED);
  }
}
