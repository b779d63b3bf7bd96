package io.baton.cli.command.sidecar;

import io.baton.agent.watch.GroupWatch;
import io.baton.cli.command.CliContext;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.RunSettings;
import io.baton.run.api.ApiSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code baton run} for the local API. */
final class ApiOptions {
  @Option(
      names = "--api",
      description =
          "Keep the command running in both roles, and let it ask for the active role, locks and"
              + " job runs over HTTP, on the Unix socket that BATON_SOCKET names.")
  boolean enabled;

  @Option(
      names = "--api-socket",
      paramLabel = "PATH",
      description = "Where to create the socket of --api. Default: in a new temporary directory.")
  @Nullable Path socket;

  @Option(
      names = "--role-optional",
      description =
          "With --api, do not warn if the command does not ask for the active role. Once it has asked, the member keeps the role however long it goes unused.")
  boolean roleOptional;

  /** Adds the local API to the other settings, if it is enabled. */
  RunSettings applyTo(RunSettings settings, CliContext context) {
    if (!enabled) {
      refuseIf(socket != null || roleOptional, "--api-socket and --role-optional need --api");
      return settings;
    }
    refuseIf(settings.command().isEmpty(), "--api needs a command");
    refuseIf(
        !(settings.mode() instanceof RunSettings.Cold),
        "--api cannot be used with --warm or --recipe, because they push the role into the command");
    refuseIf(
        settings.epochFile() != null,
        "--api cannot be used with --epoch-file, because each grant carries its own epoch");
    return settings.withApi(
        new ApiSettings(socket, roleOptional, GroupWatch.builder().endpoints(context.endpoints())));
  }

  private static void refuseIf(boolean invalid, String message) {
    if (invalid) {
      throw CommandFailure.usage(message);
    }
  }
}
