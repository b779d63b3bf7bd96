package io.baton.cli;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.output.ProcessStreams;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.operator.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Verifies that the subcommands, flags, defaults and exit codes of every release still work, so
 * that existing scripts do not break.
 */
class ReleasedCommandTest {
  private static final String FILE = "command.txt";

  /**
   * Extracts a default from the help text, for defaults that are only computed when the subcommand
   * runs.
   */
  private static final Pattern DOCUMENTED_DEFAULT =
      Pattern.compile("Default: (?:.* )?([0-9]\\S*?)\\.?$");

  private final CommandLine command = BatonCommand.commandLine(ProcessStreams.ofThisProcess());
  private final Set<String> offered = new TreeSet<>();

  @Test
  void everyReleasedCallDefaultAndExitCodeIsUnchanged() throws IOException {
    recordSubcommand(command);
    for (ExitCode code : ExitCode.values()) {
      offered.add("exit code " + code.number() + " " + code.name());
    }
    // Without --stop-grace the group's demote-deadline applies, so its default must stay the same.
    offered.add(
        "default of baton run --stop-grace: "
            + Duration.ofMillis(GroupSpec.DEFAULT.demoteMillis()));
    Released.guarantees(FILE).forEach(this::call);
    Released.assertKept(FILE, offered);
  }

  /**
   * Records the valid calls of a subcommand and its children: with only the required arguments,
   * with all positional arguments, and with each flag.
   */
  private void recordSubcommand(CommandLine line) {
    CommandSpec spec = line.getCommandSpec();
    String minimalCall =
        Stream.concat(
                spec.positionalParameters().stream().filter(ArgSpec::required).map(p -> "1"),
                spec.requiredArgs().stream()
                    .filter(ArgSpec::isOption)
                    .map(option -> ((OptionSpec) option).longestName() + "=1"))
            .map(" "::concat)
            .collect(Collectors.joining("", spec.qualifiedName(), ""));
    call(minimalCall);
    call(spec.qualifiedName() + " 1".repeat(spec.positionalParameters().size()));
    Map<String, OptionSpec> flags = new HashMap<>(spec.optionsMap());
    flags.putAll(spec.negatedOptionsMap());
    flags.values().removeIf(OptionSpec::inherited);
    flags.forEach(
        (flag, option) -> {
          values(option).forEach(value -> call(minimalCall + " " + flag + value));
          String prefix = "default of " + spec.qualifiedName() + " " + flag + ": ";
          offered.add(prefix + defaultValue(option));
          // A release whose help did not state the default recorded the initial value instead.
          if (option.initialValue() instanceof Duration initial && !initial.isZero()) {
            offered.add(prefix + initial);
          }
        });
    line.getSubcommands().values().forEach(this::recordSubcommand);
  }

  private void call(String call) {
    String[] words = call.split(" ");
    try {
      if (words[0].equals("baton")) {
        command.parseArgs(Stream.of(words).skip(1).toArray(String[]::new));
        offered.add(call);
      }
    } catch (ParameterException refused) {
      // The call is not valid, so it is not recorded as offered.
    }
  }

  private static List<String> values(OptionSpec option) {
    if (option.arity().max() == 0) {
      return List.of("");
    }
    if (option.completionCandidates() == null) {
      boolean time = Set.of(Duration.class, Instant.class).contains(option.type());
      return List.of(time ? "=1s" : "=1");
    }
    List<String> values = new ArrayList<>();
    for (String value : option.completionCandidates()) {
      values.add("=" + value);
      values.add("=" + value.replaceFirst("^[A-Z]+_", ""));
    }
    return values;
  }

  private static String defaultValue(OptionSpec option) {
    Matcher documented = DOCUMENTED_DEFAULT.matcher(String.join(" ", option.description()));
    String value = documented.find() ? documented.group(1) : String.valueOf(option.initialValue());
    return value.isEmpty() ? "nothing" : value;
  }
}
