package io.baton.cli.command.sidecar;

import io.baton.cli.command.CliContext;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.run.SignalForwarder;
import io.baton.run.os.InheritedEnvironment;
import io.baton.run.unit.UnitInstallation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of {@code baton run} for existing systemd units. */
final class UnitOptions {
  private static final Duration ADOPTION_TIMEOUT = Duration.ofMinutes(2);

  /** The options that say how to run a command, which is systemd's job for a unit. */
  private static final List<String> FOR_COMMANDS =
      List.of("--api", "--containment", "--epoch-file", "--start-timeout", "--stop-signal");

  private static final Set<String> SAVED_VARIABLES =
      Set.of(
          "BATON_JAVA_HOME",
          "JAVA_HOME",
          "BATON_JAVA_OPTS",
          "BATON_ROLLOUT",
          "BATON_ROLLOUT_TRIAL",
          "BATON_SETTLE_TIME");

  @Option(
      names = "--unit",
      paramLabel = "UNIT",
      description =
          "Run an existing systemd service, target, socket, timer or path in place of a command."
              + " It can then start only on the active member, until --uninstall. Needs root, and"
              + " a ttl of at least 10s. May be repeated.")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--install",
      description =
          "With --unit, enable and start the service baton-run@GROUP with these options, instead"
              + " of running in the foreground.")
  boolean install;

  @Option(
      names = "--uninstall",
      description =
          "Disable baton-run@GROUP, and give the group's units on this machine back to the"
              + " administrator. They stay stopped.")
  boolean uninstall;

  /** Fails if the options contradict each other. */
  void validate(ParseResult parsed, List<String> command) {
    if (uninstall) {
      refuseIf(
          !command.isEmpty() || ownOptions(parsed).size() > 1,
          "--uninstall takes only the group's name");
    } else if (names.isEmpty()) {
      refuseIf(install, "--install needs --unit");
    } else {
      refuseIf(!command.isEmpty(), "--unit cannot be used with a command");
      for (String option : FOR_COMMANDS) {
        refuseIf(parsed.hasMatchedOption(option), "--unit cannot be used with " + option);
      }
    }
  }

  /** Carries out {@code --install} or {@code --uninstall}. */
  void setUp(CliContext context, String group, ParseResult parsed)
      throws IOException, InterruptedException {
    if (InheritedEnvironment.wasSavedByLauncher()) {
      // The launcher has blocked the signals for a supervisor.
      SignalForwarder.start(
          InheritedEnvironment.fromLauncher(),
          signal -> {},
          signal -> Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number()));
    }
    UnitInstallation installation = new UnitInstallation(group);
    context.printText(
        uninstall
            ? installation.uninstall()
            : installation.install(
                names,
                arguments(parsed),
                variables(context),
                context.timeoutOr(ADOPTION_TIMEOUT),
                context::notice));
  }

  /** Returns the options for the service, whose working directory differs from the user's. */
  private static List<String> arguments(ParseResult parsed) {
    List<String> arguments = new ArrayList<>();
    for (OptionSpec option : ownOptions(parsed)) {
      String name = option.longestName();
      if (option.type() != boolean.class) {
        for (String value : option.originalStringValues()) {
          boolean isFile = option.paramLabel().matches("FILE|DIRECTORY");
          arguments.add(name + "=" + (isFile ? Path.of(value).toAbsolutePath() : value));
        }
      } else if (!name.equals("--install") && Boolean.TRUE.equals(option.getValue())) {
        arguments.add(name);
      }
    }
    return arguments;
  }

  private static Map<String, String> variables(CliContext context) {
    Map<String, String> variables = new HashMap<>(context.streams().environment());
    String credentials = variables.getOrDefault("BATON_CREDENTIALS", "");
    variables.keySet().retainAll(SAVED_VARIABLES);
    variables.put("BATON_ENDPOINTS", context.endpoints());
    if (!credentials.isEmpty()) {
      variables.put("BATON_CREDENTIALS", Path.of(credentials).toAbsolutePath().toString());
    }
    return variables;
  }

  private static List<OptionSpec> ownOptions(ParseResult parsed) {
    return parsed.matchedOptionsSet().stream().filter(option -> !option.inherited()).toList();
  }

  private static void refuseIf(boolean invalid, String message) {
    if (invalid) {
      throw CommandFailure.usage(message);
    }
  }
}
