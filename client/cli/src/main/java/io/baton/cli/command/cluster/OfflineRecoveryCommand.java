package io.baton.cli.command.cluster;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * What the verbs share that work on a stopped coordinator's files; the server's own tool does it.
 */
final class OfflineRecoveryCommand {
  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The configuration that the coordinators will be started with.")
  String config = "";

  @Option(names = "--node.id", paramLabel = "ID", description = "As for baton server.")
  String id = "";

  @Option(names = "--node.data-dir", paramLabel = "DIR", description = "As for baton server.")
  String directory = "";

  @Option(names = "--dry-run", description = "Say what would be kept and lost, and change nothing.")
  boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  boolean yes;

  /** Says what it will do, asks, and does it. */
  void guide(CliContext context, String action, Path file) {
    run(context, arguments("plan-" + action, file));
    if (dryRun) {
      context.tell("Nothing was changed.");
      return;
    }
    if (!yes && !context.shell().interactive()) {
      throw new CommandFailure(
          ExitCode.USAGE, "nothing was changed, since nobody is there to ask; say --yes");
    }
    if (!yes
        && !context
            .shell()
            .confirmed("Are all old coordinators stopped for good, and shall this be done?")) {
      throw new CommandFailure(ExitCode.FAILED, "nothing was changed");
    }
    run(context, arguments(action, file));
  }

  private String[] arguments(String action, Path file) {
    return Stream.concat(
            Stream.of(action, file.toString(), "--config=" + config),
            Stream.of("--node.id=" + id, "--node.data-dir=" + directory)
                .filter(flag -> !flag.endsWith("=")))
        .toArray(String[]::new);
  }

  static void run(CliContext context, String... arguments) {
    if (context.json()) {
      throw new CommandFailure(
          ExitCode.USAGE, "--output: this verb speaks to people only; scripts go by its exit code");
    }
    ToolProvider tool =
        ToolProvider.findFirst("baton-recovery")
            .orElseThrow(
                () ->
                    new CommandFailure(
                        ExitCode.FAILED, "the server is not installed beside this command"));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = tool.run(new PrintWriter(out), new PrintWriter(err), arguments);
    out.toString().lines().forEach(context::tell);
    if (code != 0) {
      throw new CommandFailure(
          Arrays.stream(ExitCode.values())
              .filter(known -> known.number() == code)
              .findFirst()
              .orElse(ExitCode.FAILED),
          err.toString().lines().toList());
    }
  }
}
