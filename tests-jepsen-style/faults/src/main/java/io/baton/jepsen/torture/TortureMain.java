package io.baton.jepsen.torture;

import io.baton.jepsen.environment.GroupPlans;
import io.baton.jepsen.environment.HostFaults;
import io.baton.jepsen.history.HistoryFile;
import io.baton.jepsen.nemesis.Nemeses;
import io.baton.jepsen.nemesis.Nemesis;
import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.net.TestNetwork;
import io.baton.jepsen.report.CheckSummary;
import io.baton.jepsen.report.CheckerVerdict;
import io.baton.jepsen.report.HtmlReport;
import io.baton.jepsen.report.SummaryLine;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The entry point of {@code scripts/torture}. The exit code is 0 if every checker passed, 1 if one
 * failed, and 2 for a usage error.
 *
 * <p>If the process has its own network namespace ({@code -Dbaton.torture.namespaces=true}), each
 * host is a namespace. Otherwise, the processes communicate through proxies.
 */
public final class TortureMain {
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  private TortureMain() {}

  /** Runs the test, which takes somewhat longer than the requested number of minutes. */
  public static void main(String[] args) {
    List<String> arguments = Arrays.asList(args);
    if (arguments.equals(List.of("--list"))) {
      Nemeses.all().forEach(nemesis -> System.out.println(line(nemesis)));
      return;
    }
    TortureOptions options;
    try {
      options = TortureOptions.parse(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println("torture: " + e.getMessage());
      System.err.print(TortureOptions.USAGE);
      System.exit(EXIT_USAGE);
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
    boolean namespaces = Boolean.getBoolean("baton.torture.namespaces");
    InterruptHandler interruptHandler = InterruptHandler.install(out, options.folder());
    try (HistoryFile history = new HistoryFile(options.folder().resolve("history.jsonl"))) {
      TestNetwork testNetwork =
          namespaces ? new NamespaceNetwork() : new ProxyNetwork(options.folder());
      out.printf("%s, %s%n", options.toCommandLine(), testNetwork.kind());
      if (!namespaces) {
        out.println(
            "skipped: network namespaces: not root, tools missing, or disabled with --proxies");
      }
      HostFaults hosts = new HostFaults(Boolean.getBoolean("baton.torture.mounts"));
      NemesisSelection selection = NemesisSelection.of(options.nemeses(), hosts, options.modes());
      selection.skipped().forEach(reason -> out.println("skipped: " + reason));
      if (selection.nemeses().isEmpty()) {
        hosts.close();
        System.err.println("torture: none of the selected nemeses can run here");
        return EXIT_USAGE;
      }
      TortureResult result =
          TortureRun.run(options, selection.nemeses(), testNetwork, hosts, history, out);
      return report(options, result, selection, history, testNetwork.kind(), out) ? 0 : EXIT_FAILED;
    } finally {
      interruptHandler.close();
    }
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
