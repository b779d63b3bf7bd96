package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options and steps shared by subcommands that work on a stopped coordinator's files. The
 * server's {@code baton-recovery} tool does the work.
 */
final class OfflineRecoveryCommand {
  /** The highest epoch that any clock can cause. */
  private static final long MAX_LOCK_EPOCH = 1L << 61;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Configuration file that the coordinators will be started with. Default:"
              + " /etc/baton/baton.yaml, which baton install writes.")
  Path config = Path.of("/etc/baton/baton.yaml");

  @Option(
      names = "--node.id",
      paramLabel = "ID",
      description = "Id of this coordinator, as for baton server.")
  String id = "";

  @Option(
      names = "--node.data-dir",
      paramLabel = "DIR",
      description = "Data directory of this coordinator, as for baton server.")
  Path directory = Path.of("");

  @Option(
      names = "--alone",
      description =
          "Make this coordinator the only one, although the configuration lists others."
              + " Use it on one machine only, and add the others later with baton coordinator add.")
  boolean alone;

  @Option(
      names = "--old-cluster-is-down",
      description =
          "Vouch that all old coordinators are down and stay down, and that the lost changes"
              + " raised no group's ttl or lock-delay. Each group then waits for its own ttl and"
              + " lock-delay instead of lease.max-ttl. Recorded in the history.")
  boolean oldClusterIsDown;

  @Option(
      names = "--min-lock-epoch",
      paramLabel = "EPOCH",
      description =
          "Continue lock epochs above this one, such as the highest that your fences have stored."
              + " Needed if a coordinator's clock was ahead since the backup. Use the same value on"
              + " every coordinator.")
  long minLockEpoch;

  @Option(
      names = "--dry-run",
      description = "Show what would be kept and lost, without changing anything.")
  boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not prompt for confirmation.")
  boolean yes;

  /** Prints the plan, prompts for confirmation, and runs the action. */
  void confirmAndRun(CliContext context, String action, Path file, boolean piped) {
    run(context, piped, arguments(context, "plan-" + action, file));
    if (dryRun) {
      context.printText("Nothing was changed.");
      return;
    }
    if (!yes && !context.streams().interactive()) {
      throw CommandFailure.usage(
          "nothing was changed; confirmation needs a terminal, or use --yes");
    }
    if (!yes
        && !context
            .streams()
            .confirm("All old coordinators must be stopped permanently. Continue?")) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was changed");
    }
    run(context, piped, arguments(context, action, file));
  }

  private String[] arguments(CliContext context, String action, Path file) {
    List<String> arguments =
        new ArrayList<>(List.of(action, file.toString(), "--config=" + config));
    Stream.of("--node.id=" + id, "--node.data-dir=" + directory)
        .filter(flag -> !flag.endsWith("="))
        .forEach(arguments::add);
    if (alone) {
      arguments.add("--alone");
    }
    if (minLockEpoch < 0 || minLockEpoch > MAX_LOCK_EPOCH) {
      throw CommandFailure.usage("--min-lock-epoch: must be between 0 and " + MAX_LOCK_EPOCH);
    }
    if (minLockEpoch != 0) {
      arguments.add("--min-lock-epoch=" + minLockEpoch);
    }
    if (oldClusterIsDown) {
      arguments.add("--vouched-by=" + context.streams().user());
    }
    return arguments.toArray(String[]::new);
  }

  /**
   * Runs the tool, whose first arguments are the action and the backup file.
   *
   * @param piped whether that file is a copy of standard input, whose name would mean nothing to
   *     the user
   */
  static void run(CliContext context, boolean piped, String... arguments) {
    if (context.isMachineReadable()) {
      throw CommandFailure.usage(
          "--output: this subcommand has only text output; use its exit code in scripts");
    }
    ToolProvider tool =
        ToolProvider.findFirst("baton-recovery")
            .orElseThrow(() ->
                new CommandFailure(
                    ExitCode.FAILED,
                    "this subcommand needs the server, which is not installed with this CLI"));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = tool.run(new PrintWriter(out), new PrintWriter(err), arguments);
    String file = arguments[1];
    out.toString().replace(file, piped ? "-" : file).lines().forEach(context::printText);
    if (code != 0) {
      throw new CommandFailure(
          Arrays.stream(ExitCode.values())
              .filter(known -> known.number() == code)
              .findFirst()
              .orElse(ExitCode.FAILED),
          err.toString().replace(file, piped ? "stdin" : file).lines().toList());
    }
  }
}
