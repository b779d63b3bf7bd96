package io.baton.cli.command.sidecar;

import io.baton.operator.internal.CommandFailure;
import io.baton.run.guard.Containment;
import java.util.Arrays;
import picocli.CommandLine.Option;

/** The {@code --containment} option of the subcommands that supervise a command. */
final class ContainmentOption {
  @Option(
      names = "--containment",
      paramLabel = "LEVEL",
      description =
          "How the command's processes are contained: subreaper or pid-namespace. With"
              + " pid-namespace, the kernel kills the command even if all of Baton's processes are"
              + " dead or frozen, but the command sees different PIDs. Default: subreaper.")
  String containment = Containment.SUBREAPER.optionValue();

  Containment level() {
    return Arrays.stream(Containment.values())
        .filter(level -> level.optionValue().equals(containment))
        .findFirst()
        .orElseThrow(() ->
            CommandFailure.usage(
                "--containment: '" + containment + "' is not subreaper or pid-namespace"));
  }
}
