package io.baton.cli.command;

import com.google.gson.JsonObject;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.ImpactText;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.DryRunResult;
import picocli.CommandLine.Option;

/** The {@code --dry-run} option of the subcommands that can harm members, and its output. */
public final class DryRunOption {
  @Option(
      names = "--dry-run",
      description =
          "Show who would be affected, without changing anything. The exit code is 0 only if the"
              + " command would be accepted.")
  boolean enabled;

  public boolean isEnabled() {
    return enabled;
  }

  /** Prints the result, and returns the exit code that the real command would have. */
  public static ExitCode print(CliContext context, DryRunResult result) {
    context.printPlain(
        () -> {
          JsonObject json = PlainJson.of(result);
          json.addProperty("dryRun", true);
          return json;
        },
        display -> ImpactText.ofDryRun(result, display));
    return result.getAccepted() ? ExitCode.OK : ExitCode.PRECONDITION;
  }
}
